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
const NEAR: Duration = Duration::secs(10);
/// Maximum number of differences sent to the page.
const DIFFERENCES_MAX: usize = 100;

/// The branch that is compared with the displayed one.
pub(crate) struct Comparison {
    pub(super) second: SecondCluster,
    /// The seek to the displayed time, while one is in progress.
    pub(super) seek: Option<SlicedSeek>,
    /// When the branches diverged, and the request counts at that time.
    parted: (Instant, Requests),
    sent: Option<Compared>,
}

impl Comparison {
    /// Opens branch `of` at the time it diverged from `with`. Returns `None` if the branch doesn't
    /// exist.
    pub fn open(run: &Run, with: BranchId, of: BranchId) -> Option<Comparison> {
        let parted = run.parted(with, of);
        // One of the two branches has a checkpoint at the fork, unless it was pruned or reloaded.
        let log = run.newest(of)?.log();
        let mut checkpoints = [with, of].into_iter().filter_map(|id| run.past.kept_at(id, parted));
        let begun = checkpoints.find(|checkpoint| log.starts_with(checkpoint.log())).cloned();
        let seek = || run.past.seek(run.live(), of, parted);
        let cluster = begun.or_else(|| Some(seek()?.finish()))?;

        let parted = (parted, request_counts(&cluster));
        let mut second = SecondCluster::new(of, cluster, &run.feed, run.visible_diagram.as_slice());
        second.follow_log(log);
        Some(Comparison { second, seek: None, parted, sent: None })
    }

    /// Advances to the displayed time, or to the end of this branch if that is earlier. Starts a
    /// seek if that time is in the past or far ahead.
    pub(super) fn advance_to(&mut self, run: &Run) {
        let second = &mut self.second;
        let Some(end) = run.newest(second.branch).map(Cluster::now) else { return };
        let at = run.cluster.now().min(end);
        let now = second.cluster.now();
        if at < now || at.since(now) > NEAR {
            let seek = run.past.seek(run.live(), second.branch, at);
            self.seek = seek.map(SlicedSeek::new);
            return;
        }
        self.seek = None;
        while history::step(&mut second.cluster, &mut second.left, at) {}
        second.cluster.run_until(at);
        second.drain(&mut History::default());
    }

    /// Completes the seek and shows its cluster.
    pub(super) fn finish_seek(&mut self, run: &Run) {
        let newest = run.newest(self.second.branch);
        let (Some(seek), Some(newest)) = (self.seek.take(), newest) else { return };
        self.second.show(seek.finish());
        self.second.follow_log(newest.log());
    }

    /// Returns the differences at the current time, if the page doesn't have them yet.
    pub(super) fn take_update(&mut self, run: &Run) -> Option<Compared> {
        let found = self.compare(run);
        let has_changed = self.sent.as_ref() != Some(&found);
        has_changed.then(|| self.sent.insert(found).clone())
    }

    /// Lists the differences between the two branches at the current time.
    fn compare(&self, run: &Run) -> Compared {
        let clusters = [&run.cluster, &self.second.cluster];
        let found = history::compare(clusters[0], clusters[1]);

        let first_write = found.parted.as_ref().and_then(|(displayed, other)| {
            let earliest = displayed.iter().chain(other).min_by_key(|write| write.time)?;
            let about = key_of(earliest.kind, &earliest.key);
            Some((micros(earliest.time), about, [displayed, other].map(describe_write)))
        });
        let first =
            first_fault(clusters).into_iter().chain(first_write).min_by_key(|first| first.0);

        Compared {
            branch: self.second.branch.0,
            parted: micros(self.parted.0),
            first,
            differs: rows(&found),
            marks: marks(&found),
            count: (found.only_one.count + found.only_other.count + found.differ.count) as u32,
            requests: clusters.map(|cluster| request_counts(cluster).since(self.parted.1)),
        }
    }
}

/// Lists the objects that only one side has, and then the fields that differ.
fn rows(found: &history::Comparison) -> Vec<Differs> {
    let exists = t!("branch-object-exists");
    let only_displayed = found
        .only_one
        .first
        .iter()
        .map(|(kind, key)| row(kind, key, String::new(), [exists.into(), String::new()]));
    let only_other = found
        .only_other
        .first
        .iter()
        .map(|(kind, key)| row(kind, key, String::new(), [String::new(), exists.into()]));

    let fields = found.differ.first.iter().flat_map(|object| {
        object.fields.iter().filter(|field| is_listed(field)).map(|field| {
            let path = field.path.to_string();
            let values = [&field.before, &field.after]
                .map(|value| shown(object.kind.kind, &path, value.as_ref()));
            row(object.kind, &object.key, path, values)
        })
    });
    only_displayed.chain(only_other).chain(fields).take(DIFFERENCES_MAX).collect()
}

fn row(kind: &'static KindInfo, key: &ObjectKey, field: String, sides: [String; 2]) -> Differs {
    Differs { about: key_of(kind, key), title: format!("{} {}", kind.kind, key.name), field, sides }
}

/// Returns how the diagram marks each object that differs.
fn marks(found: &history::Comparison) -> Vec<(Key, Difference)> {
    let history::Comparison { only_one, only_other, differ, .. } = found;
    let added = only_one.first.iter().map(|(kind, key)| (key_of(kind, key), Difference::Added));
    let removed =
        only_other.first.iter().map(|(kind, key)| (key_of(kind, key), Difference::Removed));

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
    write.as_ref().map_or_else(String::new, |write| {
        let by = who(&write.cause.actor);
        format!("{by}: {} {} {}", write.verb, write.kind.kind, write.key.name)
    })
}
