//! Test harness: a Raft group with simulated disks, an unreliable network and fault injection.

use std::collections::{BTreeMap, VecDeque};

use base::Rng;
use raft::{Body, Config, Entry, Id, Message, Raft, Ready, Role, Stored};

pub struct Group {
    rng: Rng,
    config: Config,
    members: Vec<Member>,
    /// In-flight messages with their arrival ticks.
    network: Vec<(u64, Message)>,
    now: u64,
    /// Which side of the partition each member is on.
    sides: Vec<bool>,
    /// Message loss in percent.
    loss: u64,
    /// Maximum message delay in ticks.
    delay: u64,
    proposed: u64,
    /// The longest applied log so far, which every member must agree with.
    agreed: Vec<Entry>,
    /// The leader of each term.
    leaders: BTreeMap<u64, Id>,
    /// The length of `agreed` when each read was requested.
    reads: BTreeMap<u64, usize>,
}

struct Member {
    /// `None` while the member is stopped.
    raft: Option<Raft>,
    /// The member's persisted state.
    disk: Stored,
    /// Reads that wait until an index is applied.
    reads: Vec<(u64, u64)>,
}

impl Group {
    pub fn new(seed: u64) -> Group {
        let mut rng = Rng::new(seed);
        let size = 1 + rng.below(7) as Id;
        let mut config = Config::new(size);
        // Use small limits so that the tests hit them often.
        (config.entries_max, config.under_way_max) = (3, 4);
        let (loss, delay) = (rng.below(30), 1 + rng.below(6));
        let member = |id| {
            let raft = Raft::new(id, config, Stored::default(), Rng::new(rng.next_u64()));
            Member { raft: Some(raft), disk: Stored::default(), reads: Vec::new() }
        };
        let members = (1..=size).map(member).collect();
        Group {
            members,
            config,
            network: Vec::new(),
            now: 0,
            sides: vec![false; size.into()],
            loss,
            delay,
            proposed: 0,
            agreed: Vec::new(),
            leaders: BTreeMap::new(),
            reads: BTreeMap::new(),
            rng,
        }
    }

    /// Runs for `ticks` ticks while injecting random faults.
    pub fn suffer(&mut self, ticks: u32) {
        for _ in 0..ticks {
            let place = self.rng.below(self.members.len() as u64) as usize;
            match self.rng.below(60) {
                0 => self.stop(place),
                1..=3 => self.start(place),
                4 => self.sides = self.sides.iter().map(|_| self.rng.below(2) == 0).collect(),
                5 => self.sides.fill(false),
                6 => self.transfer(place),
                7..=9 => self.compact(place),
                10..=14 => self.read(place),
                15..=35 => self.propose(place),
                _ => {}
            }
            self.tick();
        }
        self.compare_logs();
    }

    /// Restarts all members and heals the network.
    pub fn mend(&mut self) {
        (self.loss, self.delay) = (0, 1);
        self.sides.fill(false);
        (0..self.members.len()).for_each(|place| self.start(place));
    }

    /// Asserts that within a few election timeouts a leader commits a proposal and all members
    /// apply the same log.
    pub fn agree(&mut self) {
        const PATIENCE: u32 = 400;
        self.proposed += 1;
        let last = self.proposed;
        for _ in 0..PATIENCE {
            let taken = self.agreed.iter().any(|entry| entry.data == last);
            let all = self.agreed.len() as u64;
            if taken && self.members.iter().all(|member| member.disk.applied == all) {
                return self.compare_logs();
            }
            let leads = |member: &Member| {
                member.raft.as_ref().is_some_and(|raft| raft.role() == Role::Leader)
            };
            if !taken && let Some(leader) = self.members.iter().position(leads) {
                self.with(leader, |raft| raft.propose(last).unwrap_or(()));
            }
            self.tick();
        }
        panic!("nobody agrees although all is mended");
    }

    fn tick(&mut self) {
        self.now += 1;
        for place in 0..self.members.len() {
            self.with(place, Raft::tick);
        }
        let (now, network) = (self.now, std::mem::take(&mut self.network));
        let (due, later) = network.into_iter().partition(|(at, _)| *at <= now);
        self.network = later;
        for (_, message) in due {
            self.with(usize::from(message.to) - 1, |raft| raft.step(message));
        }
    }

    /// Feeds an input to a member and processes its output.
    fn with(&mut self, place: usize, input: impl FnOnce(&mut Raft)) {
        let Some(raft) = &mut self.members[place].raft else { return };
        input(raft);
        let ready = raft.ready();
        if raft.role() == Role::Leader {
            let (term, id) = (raft.term(), raft.id());
            let first = *self.leaders.entry(term).or_insert(id);
            assert_eq!(first, id, "term {term} has one leader");
            let is_newest = self.leaders.last_key_value().is_some_and(|(last, _)| *last == term);
            let has_all = raft.last_index() >= self.agreed.len() as u64;
            assert!(has_all || !is_newest, "a new leader has all that is committed");
        }
        let member = &mut self.members[place];
        keep(&mut member.disk, &ready);
        member.reads.extend(ready.reads);
        if let Some((first, entries)) = ready.committed {
            for (index, entry) in (first as usize..).zip(entries) {
                match self.agreed.get(index - 1) {
                    Some(agreed) => assert_eq!(entry, *agreed, "entry {index} is the same for all"),
                    None => self.agreed.push(entry),
                }
                assert!(index <= self.agreed.len(), "nothing is left out");
            }
        }
        let applied = member.disk.applied;
        for (number, index) in member.reads.extract_if(.., |(_, index)| *index <= applied) {
            let known = self.reads[&number] as u64;
            assert!(index >= known, "a read sees all that was committed before it");
        }
        for message in ready.messages {
            self.send(message);
        }
    }

    fn send(&mut self, message: Message) {
        let side = |id: Id| self.sides[usize::from(id) - 1];
        if side(message.from) != side(message.to) {
            return;
        }
        // Occasionally duplicate a message.
        let copies = 1 + u64::from(self.loss > 0 && self.rng.below(20) == 0);
        for _ in 0..copies {
            if self.rng.below(100) >= self.loss {
                self.network.push((self.now + self.rng.below(self.delay), message.clone()));
            }
        }
    }

    /// Stops a member but keeps its disk.
    fn stop(&mut self, place: usize) {
        let member = &mut self.members[place];
        member.reads.clear();
        if let Some(raft) = member.raft.take() {
            assert_eq!(
                raft.into_stored(),
                member.disk,
                "what was handed out is all there is to store"
            );
        }
    }

    fn start(&mut self, place: usize) {
        let member = &mut self.members[place];
        if member.raft.is_none() {
            let rng = Rng::new(self.rng.next_u64());
            let id = place as Id + 1;
            member.raft = Some(Raft::new(id, self.config, member.disk.clone(), rng));
        }
    }

    fn propose(&mut self, place: usize) {
        self.proposed += 1;
        let data = self.proposed;
        self.with(place, |raft| raft.propose(data).unwrap_or(()));
    }

    fn read(&mut self, place: usize) {
        let number = self.reads.len() as u64 + 1;
        self.reads.insert(number, self.agreed.len());
        self.with(place, |raft| raft.read(number).unwrap_or(()));
    }

    fn transfer(&mut self, place: usize) {
        let to = 1 + self.rng.below(self.members.len() as u64) as Id;
        self.with(place, |raft| raft.transfer(to).unwrap_or(()));
    }

    /// Compacts a member's log. The snapshot's state is the number of entries it covers.
    fn compact(&mut self, place: usize) {
        let member = &mut self.members[place];
        let Some(raft) = &mut member.raft else { return };
        let applied = member.disk.applied;
        raft.compact(applied, applied, self.rng.below(8));
        member.disk = raft.clone().into_stored();
    }

    /// Checks the Log Matching property: logs that share an entry are identical up to that entry.
    fn compare_logs(&self) {
        let logs = self.members.iter().map(|member| &member.disk);
        let logs: Vec<(u64, &VecDeque<Entry>)> =
            logs.map(|disk| (disk.before.index + 1, &disk.entries)).collect();
        for (place, (first, log)) in logs.iter().enumerate() {
            for (other_first, other) in &logs[place + 1..] {
                let start = *first.max(other_first);
                let suffix = log.iter().skip((start - first) as usize);
                let pairs: Vec<(&Entry, &Entry)> =
                    suffix.zip(other.iter().skip((start - other_first) as usize)).collect();
                let last = pairs.iter().rposition(|(a, b)| a.term == b.term);
                let before = last.map_or(&[][..], |last| &pairs[..=last]);
                assert!(before.iter().all(|(a, b)| a == b), "logs match up to what they share");
            }
        }
    }
}

/// Persists a member's output to its disk.
fn keep(disk: &mut Stored, ready: &Ready) {
    if let Some((term, vote)) = ready.vote {
        (disk.term, disk.vote) = (term, vote);
    }
    if let Some(snapshot) = ready.snapshot {
        assert_eq!(snapshot.state, snapshot.last.index, "the state belongs to its place");
        (disk.snapshot, disk.before) = (snapshot, snapshot.last);
        disk.entries.clear();
        disk.applied = snapshot.last.index;
    }
    if let Some((first, entries)) = &ready.entries {
        disk.entries.truncate((first - disk.before.index - 1) as usize);
        disk.entries.extend(entries);
    }
    if let Some((first, entries)) = &ready.committed {
        disk.applied = first + entries.len() as u64 - 1;
    }
    let sent = ready.messages.iter().filter(|message| matches!(message.body, Body::Append { .. }));
    assert!(sent.count() <= 64, "nobody is flooded");
}
