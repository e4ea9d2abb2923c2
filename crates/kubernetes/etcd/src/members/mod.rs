//! A multi-member etcd cluster that orders writes with Raft.
//!
//! Upstream: `server/etcdserver/raft.go` in etcd.
//!
//! There is only one [`crate::Store`], regardless of the number of members. A write is represented
//! in the Raft log by a number, and runs against the store once that number is committed.
//! [`Members`] reports when that happens, or why the request failed. It is a sans-IO state machine
//! that delivers its own messages: call [`Members::advance`] at [`Members::next_wake`].
//!
//! A partition has two sides. Partitioned members can reach each other, but not the other members
//! or the API server.
//!
//! Known deviations:
//! - The API server contacts the leader on its side directly, whereas the real client tries all
//!   endpoints in turn.
//! - Reads are served from the leader's lease and take no time.
//! - A write that returned an error is never applied. Real etcd may still apply it after the
//!   partition heals.
//! - The log retains 500 entries after a snapshot, not 5,000, to keep checkpoints small.
//! - While the cluster is idle, no heartbeats are sent and the members' clocks are paused.

mod rest;

use base::{BTreeMap, Duration, Instant, Rng};
use raft::{Config, Entry, Id, Message, Raft, Role, Stored};
use sim::{Link, Queue, Ticket};

/// The members of an etcd cluster, the network between them, and the pending requests.
#[derive(Clone, Debug)]
pub struct Members {
    members: Vec<Member>,
    /// The link from each member to each member, as a row-major matrix.
    links: Vec<Link>,
    queue: Queue<Event>,
    ticking: Option<Ticket>,
    rng: Rng,
    last_request: u64,
    waiting: BTreeMap<u64, Waiting>,
    /// The pending requests that no leader has accepted yet.
    held: Vec<u64>,
    done: Vec<(u64, Result<(), NoAnswer>)>,
}

/// The maximum number of members that the simulator supports.
pub const MEMBERS_MAX: Id = 7;

/// The reason etcd failed to serve a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoAnswer {
    /// There was no leader or no quorum.
    #[error("etcdserver: request timed out")]
    TimedOut,
    /// The leader that accepted the request lost its leadership.
    #[error("etcdserver: request timed out, possibly due to previous leader failure")]
    LeaderFailed,
    /// The member that received the request stopped.
    #[error("rpc error: code = Unavailable desc = error reading from server: EOF")]
    Stopped,
}

/// The externally observed state of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberState {
    /// The member ID, starting at 1.
    pub id: Id,
    /// Whether its process is running.
    pub running: bool,
    /// Whether it is partitioned from the API server and the members on that side.
    pub cut: bool,
    /// Whether it considers itself the leader.
    pub leads: bool,
    /// Its current term.
    pub term: u64,
    /// The index of its last log entry.
    pub index: u64,
    /// The index of its last applied entry.
    pub applied: u64,
}

#[derive(Clone, Debug)]
struct Member {
    process: Process,
    cut: bool,
    starts: u64,
    /// Whether it exits as soon as it has transferred leadership.
    is_shutting_down: bool,
}

#[derive(Clone, Debug)]
enum Process {
    Runs(Box<Raft>),
    /// A stopped member, with its persisted state.
    Stopped(Stored),
}

#[derive(Clone, Debug)]
enum Event {
    Message(Message),
    Tick,
    Timeout(u64),
}

/// A pending request.
#[derive(Clone, Copy, Debug)]
struct Waiting {
    is_read: bool,
    /// The ID and term of the leader that accepted the request.
    accepted_by: Option<(Id, u64)>,
    timeout: Ticket,
}

/// etcd's heartbeat interval, which is one Raft tick.
const TICK: Duration = Duration::millis(100);
/// The range of a message's latency, including the disk write.
const DELAY: (Duration, Duration) = (Duration::micros(500), Duration::micros(2_000));
/// The write timeout: five seconds plus two election timeouts.
const WRITE_MAX: Duration = Duration::secs(7);
/// The read timeout. Reads are retried until the API server's request timeout.
const READ_MAX: Duration = Duration::secs(60);
/// Entries between snapshots. Compaction retains some entries for followers that lag slightly.
const SNAPSHOT_EVERY: u64 = 1_000;
const SNAPSHOT_RETAINS: u64 = 500;

impl Members {
    /// Creates a cluster of `count` members. The first is the leader, as if the others had joined
    /// it.
    pub fn new(count: Id, seed: u64) -> Members {
        let count = count.clamp(1, MEMBERS_MAX);
        let member = |id| Member {
            process: Process::Runs(Box::new(start(id, count, seed, 1, Stored::default()))),
            cut: false,
            starts: 1,
            is_shutting_down: false,
        };

        let mut members = Members {
            members: (1..=count).map(member).collect(),
            links: vec![Link::new(DELAY.0, DELAY.1); usize::from(count) * usize::from(count)],
            queue: Queue::new(),
            ticking: None,
            rng: Rng::stream(seed, "etcd"),
            last_request: 0,
            waiting: BTreeMap::new(),
            held: Vec::new(),
            done: Vec::new(),
        };

        members.elect_first();
        members
    }

    /// Elects the first member without advancing time.
    fn elect_first(&mut self) {
        let mut messages = Vec::new();
        if let Process::Runs(raft) = &mut self.members[0].process {
            raft.campaign();
            messages = raft.ready().messages;
        }

        while !messages.is_empty() {
            for message in std::mem::take(&mut messages) {
                if let Process::Runs(raft) = &mut self.members[index_of(message.to)].process {
                    raft.step(message);
                    messages.extend(raft.ready().messages);
                }
            }
        }
    }

    // Requests.

    /// Submits a write and returns its number. [`Members::take_done`] reports when it may run or
    /// why it failed.
    pub fn write(&mut self, now: Instant) -> u64 {
        self.submit(now, false)
    }

    /// Submits a linearizable read, which completes in the same way as a write.
    pub fn read(&mut self, now: Instant) -> u64 {
        self.submit(now, true)
    }

    /// Returns `true` if a read would be served now.
    pub fn answers(&self) -> bool {
        self.leader().is_some()
    }

    /// Returns the requests that have finished since the last call, in log order.
    pub fn take_done(&mut self) -> Vec<(u64, Result<(), NoAnswer>)> {
        std::mem::take(&mut self.done)
    }

    fn submit(&mut self, now: Instant, is_read: bool) -> u64 {
        self.last_request += 1;
        let limit = if is_read { READ_MAX } else { WRITE_MAX };
        let timeout = self.queue.schedule(now + limit, Event::Timeout(self.last_request));
        self.waiting.insert(self.last_request, Waiting { is_read, accepted_by: None, timeout });
        self.forward_to_leader(now, self.last_request);
        self.last_request
    }

    /// Returns the established leader on the API server's side of the partition.
    fn leader(&self) -> Option<Id> {
        let leads = |member: &Member| match &member.process {
            Process::Runs(raft) if !member.cut && raft.is_established() => Some(raft.id()),
            _ => None,
        };
        self.members.iter().find_map(leads)
    }

    /// Submits a request to the leader, or holds it until there is one.
    fn forward_to_leader(&mut self, now: Instant, number: u64) {
        let leader = self.leader();
        let Some(waiting) = self.waiting.get_mut(&number) else { return };

        // Reads are served from the leader's lease, so they need no log entry.
        if waiting.is_read && leader.is_some() {
            return self.finish(number, Ok(()));
        }

        if let Some(id) = leader
            && let Process::Runs(raft) = &mut self.members[index_of(id)].process
            && raft.propose(number).is_ok()
        {
            waiting.accepted_by = Some((id, raft.term()));
            return self.process_ready(now, id);
        }

        self.held.push(number);
    }

    /// Submits the held requests to the leader.
    fn forward_held(&mut self, now: Instant) {
        if !self.held.is_empty() && self.leader().is_some() {
            let held = std::mem::take(&mut self.held);
            held.into_iter().for_each(|number| self.forward_to_leader(now, number));
        }
    }

    fn finish(&mut self, number: u64, answer: Result<(), NoAnswer>) {
        if let Some(waiting) = self.waiting.remove(&number) {
            self.queue.cancel(waiting.timeout);
            self.done.push((number, answer));
        }
    }

    fn time_out(&mut self, number: u64) {
        let Some(waiting) = self.waiting.get(&number) else { return };
        let still_leads = |(id, term): (Id, u64)| match &self.members[index_of(id)].process {
            Process::Runs(raft) => raft.role() == Role::Leader && raft.term() == term,
            Process::Stopped(_) => false,
        };

        let why = match waiting.accepted_by {
            Some(accepted_by) if !still_leads(accepted_by) => NoAnswer::LeaderFailed,
            _ => NoAnswer::TimedOut,
        };
        self.finish(number, Err(why));
    }

    // Time.

    /// Returns when [`Members::advance`] should next be called.
    pub fn next_wake(&self) -> Option<Instant> {
        self.queue.peek_time()
    }

    /// Processes everything that is due by `now`.
    pub fn advance(&mut self, now: Instant) {
        while let Some((at, event)) = self.queue.pop_until(now) {
            match event {
                Event::Message(message) => {
                    let to = message.to;
                    self.with(at, to, |raft| raft.step(message));
                }
                Event::Tick => self.tick(at),
                Event::Timeout(number) => self.time_out(number),
            }

            self.finish_shutdowns(at);
            self.forward_held(at);
        }
    }

    fn tick(&mut self, now: Instant) {
        self.ticking = None;
        for id in 1..=self.members.len() as Id {
            self.with(now, id, Raft::tick);
        }
        if !self.is_at_rest() {
            self.begin_ticking(now);
        }
    }

    fn begin_ticking(&mut self, now: Instant) {
        if self.ticking.is_none() {
            self.ticking = Some(self.queue.schedule(now + TICK, Event::Tick));
        }
    }

    /// Feeds an input to a member, if it is running, and processes its output.
    fn with(&mut self, now: Instant, id: Id, input: impl FnOnce(&mut Raft)) {
        if let Process::Runs(raft) = &mut self.members[index_of(id)].process {
            input(raft);
            self.process_ready(now, id);
        }
    }

    fn process_ready(&mut self, now: Instant, id: Id) {
        let count = self.members.len();
        let Process::Runs(raft) = &mut self.members[index_of(id)].process else { return };
        let ready = raft.ready();

        for message in ready.messages {
            let link = &mut self.links[index_of(message.from) * count + index_of(message.to)];
            if let Some(at) = link.deliver_at(now, &mut self.rng) {
                self.queue.schedule(at, Event::Message(message));
            }
        }

        let Some((first, entries)) = ready.committed else { return };
        let applied = first + entries.len() as u64 - 1;
        if applied / SNAPSHOT_EVERY > (first - 1) / SNAPSHOT_EVERY {
            raft.compact(applied, applied, SNAPSHOT_RETAINS);
        }

        for Entry { data, .. } in entries {
            // Only the member that accepted the request responds to it.
            let accepted_by = self.waiting.get(&data).and_then(|waiting| waiting.accepted_by);
            if accepted_by.is_some_and(|(leader, _)| leader == id) {
                self.finish(data, Ok(()));
            }
        }
    }

    // Failures and recovery.

    /// Returns `true` if a member with this ID exists.
    pub fn has(&self, id: Id) -> bool {
        id > 0 && index_of(id) < self.members.len()
    }

    /// Returns the state of every member, in ID order.
    pub fn states(&self) -> impl Iterator<Item = MemberState> {
        (1..).zip(&self.members).map(|(id, member)| {
            let state = MemberState {
                id,
                running: false,
                cut: member.cut,
                leads: false,
                term: 0,
                index: 0,
                applied: 0,
            };
            match &member.process {
                Process::Stopped(_) => state,
                Process::Runs(raft) => MemberState {
                    running: true,
                    leads: raft.role() == Role::Leader,
                    term: raft.term(),
                    index: raft.last_index(),
                    applied: raft.committed(),
                    ..state
                },
            }
        })
    }

    /// Kills a member's process. The requests it was handling are not served.
    pub fn stop(&mut self, now: Instant, id: Id) {
        let member = &mut self.members[index_of(id)];
        member.is_shutting_down = false;
        let Process::Runs(raft) = &member.process else { return };
        member.process = Process::Stopped(Raft::clone(raft).into_stored());

        let was_accepted_here =
            |waiting: &Waiting| waiting.accepted_by.is_some_and(|(leader, _)| leader == id);
        let numbers: Vec<u64> = self
            .waiting
            .iter()
            .filter(|(_, waiting)| was_accepted_here(waiting))
            .map(|(number, _)| *number)
            .collect();
        numbers.into_iter().for_each(|number| self.finish(number, Err(NoAnswer::Stopped)));
        self.begin_ticking(now);
    }

    /// Shuts a member down gracefully. A leader transfers leadership first.
    pub fn shut_down(&mut self, now: Instant, id: Id) {
        let is_cut = self.members[index_of(id)].cut;
        let mut others = (1..).zip(&self.members);
        let is_reachable = |member: &Member| {
            member.cut == is_cut
                && !member.is_shutting_down
                && matches!(member.process, Process::Runs(_))
        };
        let successor = others.find(|(other, member)| *other != id && is_reachable(member));
        let successor = successor.map(|(other, _)| other);

        self.members[index_of(id)].is_shutting_down = true;
        if let Some(successor) = successor {
            // The transfer fails harmlessly if this member isn't the leader.
            self.with(now, id, |raft| raft.transfer(successor).unwrap_or(()));
        }

        self.begin_ticking(now);
        self.finish_shutdowns(now);
    }

    /// Stops the members that are shutting down and have transferred leadership.
    fn finish_shutdowns(&mut self, now: Instant) {
        for id in 1..=self.members.len() as Id {
            let member = &self.members[index_of(id)];
            let is_transferring =
                matches!(&member.process, Process::Runs(raft) if raft.is_handing_over());
            if member.is_shutting_down && !is_transferring {
                self.stop(now, id);
            }
        }
    }

    /// Restarts a member from its persisted state.
    pub fn start(&mut self, now: Instant, id: Id, seed: u64) {
        let count = self.members.len() as Id;
        let member = &mut self.members[index_of(id)];
        let Process::Stopped(stored) = &mut member.process else { return };
        let stored = std::mem::take(stored);
        member.starts += 1;
        member.process = Process::Runs(Box::new(start(id, count, seed, member.starts, stored)));
        self.begin_ticking(now);
    }

    /// Partitions a member from the cluster, or reconnects it.
    pub fn set_cut(&mut self, now: Instant, id: Id, cut: bool) {
        self.members[index_of(id)].cut = cut;
        let sides: Vec<bool> = self.members.iter().map(|member| member.cut).collect();
        for (from, row) in self.links.chunks_mut(sides.len()).enumerate() {
            for (to, link) in row.iter_mut().enumerate() {
                link.set_partitioned(sides[from] != sides[to]);
            }
        }
        self.begin_ticking(now);
        self.forward_held(now);
    }
}

fn start(id: Id, count: Id, seed: u64, starts: u64, stored: Stored) -> Raft {
    let rng = Rng::stream(seed, &format!("etcd-{id}/{starts}"));
    Raft::new(id, Config { reads_by_lease: true, ..Config::new(count) }, stored, rng)
}

fn index_of(id: Id) -> usize {
    usize::from(id) - 1
}

#[cfg(test)]
mod tests;
