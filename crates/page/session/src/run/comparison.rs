//! Side-by-side comparison: keeps a second branch at the displayed time and lists the differences.

use api::object::{Key as ObjectKey, KindInfo};
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Cluster, Command};
use history::BranchId;
use i18n::t;
use protocol::{Compared, Difference, Differs, Key, Requests};
use scenario::History;
use viewmodel::{key_of, who};

use super::second_cluster::SecondCluster;
use super::{Run, SlicedSeek};
use crate::observe::faults;
use crate::observe::feed::{micros, request_counts};
use crate::observe::values::shown;

/// Jumps longer than this seek from a checkpoint instead of simulating forward.
const SIMULATED_JUMP_MAX: Duration = Duration::secs(10);
/// Maximum number of differences sent to the page.
const DIFFERENCES_MAX: usize = 100;

/// The branch that is compared with the displayed one.
pub(crate) struct Comparison {
    pub(super) second: SecondCluster,
    /// The seek to the displayed time, while one is in progress.
    pub(super) seek: Option<SlicedSeek>,
    /// When the branches diverged.
    parted: Instant,
    /// The request counts at that time.
    requests_at_fork: Requests,
    sent: Option<Compared>,
}

impl Comparison {
    /// Opens `branch` at the time it diverged from the `displayed` one. Returns `None` if it doesn't
    /// exist.
    pub fn open(run: &Run, displayed: BranchId, branch: BranchId) -> Option<Comparison> {
        let parted = run.parted(displayed, branch);
        let log = run.newest(branch)?.log();

        // One of the two branches has a checkpoint at the fork, unless it was pruned or reloaded.
        let mut checkpoints =
            [displayed, branch].into_iter().filter_map(|id| run.past.kept_at(id, parted));
        let cluster = match checkpoints.find(|checkpoint| log.starts_with(checkpoint.log())) {
            Some(checkpoint) => checkpoint.clone(),
            None => run.past.seek(run.live(), branch, parted)?.finish(),
        };

        let requests_at_fork = request_counts(&cluster);
        let mut second =
            SecondCluster::new(branch, cluster, &run.feed, run.visible_diagram.as_slice());
        second.follow_log(log);
        Some(Comparison { second, seek: None, parted, requests_at_fork, sent: None })
    }

    /// Advances to the displayed time, or to the end of this branch if that is earlier. Starts a
    /// seek if that time is in the past or far ahead.
    pub(super) fn advance_to(&mut self, run: &Run) {
        let second = &mut self.second;
        let Some(end) = run.newest(second.branch).map(Cluster::now) else { return };
        let at = run.cluster.now().min(end);
        let now = second.cluster.now();
        if at < now || at.since(now) > SIMULATED_JUMP_MAX {
            let seek = run.past.seek(run.live(), second.branch, at);
            self.seek = seek.map(SlicedSeek::new);
            return;
        }

        self.seek = None;
        while history::step(&mut second.cluster, &mut second.pending, at) {}
        second.cluster.run_until(at);
        second.drain(&mut History::default());
    }

    /// Completes the seek and shows its cluster.
    pub(super) fn finish_seek(&mut self, run: &Run) {
        let Some(seek) = self.seek.take() else { return };
        let Some(newest) = run.newest(self.second.branch) else { return };
        self.second.show(seek.finish());
        self.second.follow_log(newest.log());
    }

    /// Returns the differences at the current time, if the page doesn't have them yet.
    pub(super) fn take_update(&mut self, run: &Run) -> Option<Compared> {
        let compared = self.compare(run);
        if self.sent.as_ref() == Some(&compared) {
            return None;
        }
        Some(self.sent.insert(compared).clone())
    }

    /// Lists the differences between the two branches at the current time.
    fn compare(&self, run: &Run) -> Compared {
        let clusters = [&run.cluster, &self.second.cluster];
        let differences = history::compare(clusters[0], clusters[1]);

        let first_write = differences.parted.as_ref().and_then(|(displayed, other)| {
            let earliest = displayed.iter().chain(other).min_by_key(|write| write.time)?;
            let about = key_of(earliest.kind, &earliest.key);
            Some((micros(earliest.time), about, [displayed, other].map(describe_write)))
        });
        let first = first_fault(clusters).into_iter().chain(first_write).min_by_key(|(at, ..)| *at);

        Compared {
            branch: self.second.branch.0,
            parted: micros(self.parted),
            first,
            differs: rows(&differences),
            marks: marks(&differences),
            count: (differences.only_one.count
                + differences.only_other.count
                + differences.differ.count) as u32,
            requests: clusters.map(|cluster| request_counts(cluster).since(self.requests_at_fork)),
        }
    }
}

/// Lists the objects that only one side has, and then the fields that differ.
fn rows(differences: &history::Comparison) -> Vec<Differs> {
    let exists = t!("branch-object-exists");
    let only_displayed = differences.only_one.first.iter().map(|object| (object, [exists, ""]));
    let only_other = differences.only_other.first.iter().map(|object| (object, ["", exists]));
    let objects = only_displayed
        .chain(only_other)
        .map(|((kind, key), sides)| row(kind, key, String::new(), sides.map(String::from)));

    let fields = differences.differ.first.iter().flat_map(|object| {
        object.fields.iter().filter(|field| is_listed(field)).map(|field| {
            let path = field.path.to_string();
            let values = [&field.before, &field.after]
                .map(|value| shown(object.kind.kind, &path, value.as_ref()));
            row(object.kind, &object.key, path, values)
        })
    });
    objects.chain(fields).take(DIFFERENCES_MAX).collect()
}

fn row(kind: &'static KindInfo, key: &ObjectKey, field: String, sides: [String; 2]) -> Differs {
    Differs { about: key_of(kind, key), title: format!("{} {}", kind.kind, key.name), field, sides }
}

/// Returns how the diagram marks each object that differs. As in any diff, the marks read from left
/// to right, and the displayed branch is on the left.
fn marks(differences: &history::Comparison) -> Vec<(Key, Difference)> {
    let history::Comparison { only_one, only_other, differ, .. } = differences;
    let added = only_other.first.iter().map(|(kind, key)| (key_of(kind, key), Difference::Added));
    let removed = only_one.first.iter().map(|(kind, key)| (key_of(kind, key), Difference::Removed));

    let changed = differ.first.iter().filter(|object| object.fields.iter().any(is_listed));
    let changed = changed.map(|object| (key_of(object.kind, &object.key), Difference::Changed));
    added.chain(removed).chain(changed).collect()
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
    let Some(write) = write else { return String::new() };
    let actor = who(&write.cause.actor);
    format!("{actor}: {} {} {}", write.verb, write.kind.kind, write.key.name)
}
