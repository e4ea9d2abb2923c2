//! Side-by-side comparison: keeps a second branch at the displayed time and lists the differences.

use api::object::{Key as ObjectKey, KindInfo};
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Cluster, Command};
use history::BranchId;
use i18n::t;
use protocol::{Compared, Difference, Differs, Key, Message, Requests, Subscription, TimeMessage};
use scenario::History;
use viewmodel::{key_of, who};

use crate::feed::micros;
use crate::replica::Replica;
use crate::run::Run;
use crate::sliced_seek::SlicedSeek;
use crate::why::shown;
use crate::{Host, faults};

/// Jumps longer than this seek from a checkpoint instead of simulating forward.
const NEAR: Duration = Duration::secs(10);
/// Maximum number of differences sent to the page.
const DIFFERENCES_MAX: usize = 100;

/// The branch that is compared with the displayed one.
pub struct Comparison {
    pub(crate) replica: Replica,
    /// The seek to the displayed time, while one is in progress.
    pub(crate) seek: Option<SlicedSeek>,
    /// When the branches diverged, and the request counts at that time.
    parted: (Instant, Requests),
    sent: Option<Compared>,
}

impl Comparison {
    /// Opens branch `of` at the time it diverged from `with`. Returns `None` if the branch doesn't
    /// exist.
    fn open(run: &Run, with: BranchId, of: BranchId, views: &[Subscription]) -> Option<Comparison> {
        let parted = run.parted(with, of);
        // One of the two branches has a checkpoint at the fork, unless it was pruned.
        let begun = [with, of].into_iter().find_map(|id| run.past.kept_at(id, parted)).cloned();
        let seek = || run.past.seek(run.live(), of, parted);
        let cluster = begun.or_else(|| Some(seek()?.finish()))?;

        let parted = (parted, requests(&cluster));
        let mut replica = Replica::new(of, cluster, &run.feed, views);
        replica.follow_log(run.newest(of)?.log());
        Some(Comparison { replica, seek: None, parted, sent: None })
    }

    /// Advances to the displayed time, or to the end of this branch if that is earlier. Starts a
    /// seek if that time is in the past or far ahead.
    fn advance_to(&mut self, run: &Run) {
        let replica = &mut self.replica;
        let Some(end) = run.newest(replica.branch).map(Cluster::now) else { return };
        let at = run.cluster.now().min(end);
        let now = replica.cluster.now();
        if at < now || at.since(now) > NEAR {
            let seek = run.past.seek(run.live(), replica.branch, at);
            self.seek = seek.map(SlicedSeek::new);
            return;
        }
        self.seek = None;
        while history::step(&mut replica.cluster, &mut replica.left, at) {}
        replica.cluster.run_until(at);
        replica.drain(&mut History::default());
    }

    /// Completes the seek and shows its cluster.
    fn finish_seek(&mut self, run: &Run) {
        let newest = run.newest(self.replica.branch);
        let (Some(seek), Some(newest)) = (self.seek.take(), newest) else { return };
        self.replica.show(seek.finish());
        self.replica.follow_log(newest.log());
    }

    /// Lists the differences between the two branches at the current time.
    fn compare(&self, run: &Run) -> Compared {
        let history::Comparison { parted, only_one, only_other, differ } =
            history::compare(&run.cluster, &self.replica.cluster);
        let row = |(kind, key): &(&'static KindInfo, ObjectKey), field: String, sides| Differs {
            about: key_of(kind, key),
            title: format!("{} {}", kind.kind, key.name),
            field,
            sides,
        };
        let sides = |first_side: &str, other: &str| [first_side.to_owned(), other.to_owned()];
        let exists = t!("branch-object-exists");
        let ones =
            only_one.first.iter().map(|unmatched| row(unmatched, String::new(), sides(exists, "")));
        let others = only_other
            .first
            .iter()
            .map(|unmatched| row(unmatched, String::new(), sides("", exists)));
        let fields = differ.first.iter().flat_map(|object| {
            let name = (object.kind, object.key.clone());
            object.fields.iter().filter(|field| is_listed(field)).map(move |field| {
                let both = [&field.before, &field.after].map(|value| shown(value.as_ref()));
                row(&name, field.path.to_string(), both)
            })
        });
        let first = parted.and_then(|(first_side, other)| {
            let earliest = first_side.iter().chain(&other).min_by_key(|write| write.time)?;
            let about = key_of(earliest.kind, &earliest.key);
            Some((micros(earliest.time), about, [&first_side, &other].map(describe_write)))
        });
        let added = only_one.first.iter().map(|(kind, key)| (key_of(kind, key), Difference::Added));
        let removed =
            only_other.first.iter().map(|(kind, key)| (key_of(kind, key), Difference::Removed));
        let changed = differ.first.iter().filter(|object| object.fields.iter().any(is_listed));
        let changed = changed.map(|object| (key_of(object.kind, &object.key), Difference::Changed));
        let marks = added.chain(removed).chain(changed).collect();
        Compared {
            branch: self.replica.branch.0,
            parted: micros(self.parted.0),
            first: first_fault([&run.cluster, &self.replica.cluster])
                .into_iter()
                .chain(first)
                .min_by_key(|first| first.0),
            differs: ones.chain(others).chain(fields).take(DIFFERENCES_MAX).collect(),
            marks,
            count: (only_one.count + only_other.count + differ.count) as u32,
            requests: [&run.cluster, &self.replica.cluster]
                .map(|cluster| requests(cluster).since(self.parted.1)),
        }
    }
}

/// Returns false for a node's image list, which is derived from its Pods and would add many rows.
fn is_listed(field: &history::Change) -> bool {
    !field.path.to_string().starts_with("status.images")
}

/// Finds the first fault after the logs diverge, which can long precede any write that it causes.
/// Returns its time, its target and a description for each side.
fn first_fault(both: [&Cluster; 2]) -> Option<(u64, Key, [String; 2])> {
    let shared = both[0].log().iter().zip(both[1].log()).take_while(|(a, b)| a == b).count();
    let faults = both.iter().enumerate().filter_map(|(side, cluster)| {
        cluster.log()[shared..].iter().find_map(|entry| match &entry.command {
            Command::Fault(fault) => Some((entry.at, side, fault)),
            _ => None,
        })
    });
    let (at, side, fault) = faults.min_by_key(|(at, ..)| *at)?;
    let mut words = <[String; 2]>::default();
    words[side] = faults::describe(fault).trim_end_matches('.').into();
    Some((micros(at), faults::target(fault), words))
}

/// Summarizes a write as actor, verb and object. Empty for `None`.
fn describe_write(write: &Option<WriteRecord>) -> String {
    write.as_ref().map_or_else(String::new, |write| {
        let by = who(&write.cause.actor);
        format!("{by}: {} {} {}", write.verb, write.kind.kind, write.key.name)
    })
}

/// Returns the total and failed counts of requests that Pods have sent.
pub fn requests(cluster: &Cluster) -> Requests {
    let (all, lost) = cluster.asked();
    Requests { all, lost }
}

impl Host {
    /// Starts comparing with branch `with`, at a time that both branches have reached. `None` ends
    /// the comparison.
    pub(crate) fn compare(&mut self, with: Option<BranchId>, wall: f64) {
        self.comparison = None;
        let Some(run) = &self.run else { return };
        let shown = self.shown_branch();
        let other =
            with.filter(|with| *with != shown).and_then(|with| Some((with, run.newest(with)?)));
        let Some((with, newest)) = other else {
            return self.out.push(Message::Time(TimeMessage::Compared(None)));
        };
        // Pause at the latest time that both branches have, just before the present.
        let at = run.cluster.now().min(newest.now() - Duration::micros(1));
        let at = at.min(run.live().now() - Duration::micros(1));
        let comparison = Comparison::open(run, shown, with, &self.visible_views());
        self.seek_to(Some(shown), at, wall);
        self.comparison = comparison.filter(|_| self.history_view.is_some());
    }

    /// Advances the compared branch to the displayed time.
    pub(crate) fn advance_comparison(&mut self) {
        if let (Some(run), Some(comparison)) = (&self.run, &mut self.comparison) {
            comparison.advance_to(run);
        }
    }

    /// Completes the compared branch's seek and updates the page.
    pub(crate) fn finish_comparison_seek(&mut self, wall: f64) {
        let (Some(run), Some(comparison)) = (&self.run, &mut self.comparison) else { return };
        comparison.finish_seek(run);
        self.playback.anchor(wall, run.cluster.now());
        self.send_history_view();
        self.request_refresh();
    }

    /// Sends the list of differences to the page if it changed.
    pub(crate) fn send_differences(&mut self) {
        if self.is_seeking() {
            return;
        }
        let (Some(run), Some(comparison)) = (&self.run, &mut self.comparison) else { return };
        let found = comparison.compare(run);
        if comparison.sent.as_ref() != Some(&found) {
            self.out.push(Message::Time(TimeMessage::Compared(Some(Box::new(found.clone())))));
            comparison.sent = Some(found);
        }
    }
}
