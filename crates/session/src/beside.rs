//! Side-by-side comparison: keeps a second branch at the displayed time and lists the differences.

use std::collections::VecDeque;

use api::object::{Key as ObjectKey, KindInfo};
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Cluster, Command, Entry};
use history::{BranchId, Comparison};
use i18n::t;
use protocol::{Compared, Differs, Key, Message, Requests, Subscription, TimeMessage, ViewFrame};
use scenario::History;
use viewmodel::{Remembered, Views, key_of, who};

use crate::feed::{Feed, Known, micros};
use crate::run::Run;
use crate::way::Way;
use crate::written::shown;
use crate::{Host, faults};

/// Jumps longer than this seek from a checkpoint instead of simulating forward.
const NEAR: Duration = Duration::secs(10);
/// Maximum number of differences sent to the page.
const TOLD_MAX: usize = 100;

/// The branch that is compared with the displayed one.
pub struct Beside {
    of: BranchId,
    cluster: Cluster,
    /// Log entries of this branch that haven't been replayed yet.
    left: VecDeque<Entry>,
    feed: Feed,
    views: Views,
    /// The seek to the displayed time, while one is in progress.
    pub(crate) way: Option<Way>,
    /// When the branches diverged, and the request counts at that time.
    parted: (Instant, Requests),
    told: Option<Compared>,
}

impl Beside {
    /// Opens branch `of` at the time it diverged from `with`. Returns `None` if the branch doesn't
    /// exist.
    fn open(run: &Run, with: BranchId, of: BranchId, views: &[Subscription]) -> Option<Beside> {
        let parted = run.parted(with, of);
        // One of the two has a checkpoint at the fork, unless it was pruned.
        let begun = [with, of].into_iter().find_map(|id| run.past.kept_at(id, parted)).cloned();
        let seek = || run.past.seek(run.live(), of, parted);
        let mut cluster = begun.or_else(|| Some(seek()?.arrived()))?;
        let (mut feed, mut views_beside) = (run.feed.of_copy(), Views::default());
        views_beside.subscribe(views);
        feed.turn(&mut cluster, &mut views_beside, Remembered::default());
        let left = run.newest(of)?.log()[cluster.log().len()..].iter().cloned().collect();
        let parted = (parted, requests(&cluster));
        Some(Beside { of, cluster, left, feed, views: views_beside, way: None, parted, told: None })
    }

    /// Advances to the displayed time, or to the end of this branch if that is earlier. Starts a
    /// seek if that time is in the past or far ahead.
    fn come(&mut self, run: &Run) {
        let Some(end) = run.newest(self.of).map(Cluster::now) else { return };
        let at = run.cluster.now().min(end);
        let now = self.cluster.now();
        if at < now || at.since(now) > NEAR {
            let seek = run.past.seek(run.live(), self.of, at);
            self.way = seek.map(Way::new);
            return;
        }
        self.way = None;
        while history::step(&mut self.cluster, &mut self.left, at) {}
        self.cluster.run_until(at);
        self.feed.drain(&mut self.cluster, &mut self.views, &mut History::default());
    }

    /// Completes the seek and shows its cluster.
    fn arrive(&mut self, run: &Run) {
        let (Some(way), Some(newest)) = (self.way.take(), run.newest(self.of)) else { return };
        self.cluster = way.arrived();
        self.left = newest.log()[self.cluster.log().len()..].iter().cloned().collect();
        self.feed.turn(&mut self.cluster, &mut self.views, Remembered::default());
    }

    /// Lists the differences between the two branches at the current time.
    fn compare(&self, run: &Run) -> Compared {
        let Comparison { parted, only_one, only_other, differ } =
            history::compare(&run.cluster, &self.cluster);
        let row = |(kind, key): &(&'static KindInfo, ObjectKey), field: String, sides| Differs {
            about: key_of(kind, key),
            title: format!("{} {}", kind.kind, key.name),
            field,
            sides,
        };
        let sides = |one: &str, other: &str| [one.to_owned(), other.to_owned()];
        let exists = t!("branch-object-exists");
        let ones = only_one.first.iter().map(|one| row(one, String::new(), sides(exists, "")));
        let others = only_other.first.iter().map(|one| row(one, String::new(), sides("", exists)));
        let fields = differ.first.iter().flat_map(|object| {
            let name = (object.kind, object.key.clone());
            // A node's image list follows from its Pods, and would add many rows.
            let told = object
                .fields
                .iter()
                .filter(|field| !field.path.to_string().starts_with("status.images"));
            told.map(move |field| {
                let both = [&field.before, &field.after].map(|value| shown(value.as_ref()));
                row(&name, field.path.to_string(), both)
            })
        });
        let since = |now: Requests| Requests {
            all: now.all - self.parted.1.all.min(now.all),
            lost: now.lost - self.parted.1.lost.min(now.lost),
        };
        let first = parted.and_then(|(one, other)| {
            let earliest = one.iter().chain(&other).min_by_key(|write| write.time)?;
            let about = key_of(earliest.kind, &earliest.key);
            Some((micros(earliest.time), about, [&one, &other].map(did)))
        });
        Compared {
            branch: self.of.0,
            parted: micros(self.parted.0),
            first: broken([&run.cluster, &self.cluster])
                .into_iter()
                .chain(first)
                .min_by_key(|first| first.0),
            differs: ones.chain(others).chain(fields).take(TOLD_MAX).collect(),
            count: (only_one.count + only_other.count + differ.count) as u32,
            requests: [&run.cluster, &self.cluster].map(|cluster| since(requests(cluster))),
        }
    }
}

/// Finds the first fault after the logs diverge, which can long precede any write that it causes.
/// Returns its time, its target and a description for each side.
fn broken(both: [&Cluster; 2]) -> Option<(u64, Key, [String; 2])> {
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
    Some((micros(at), faults::hit(fault), words))
}

/// Summarizes a write as actor, verb and object. Empty for `None`.
fn did(write: &Option<WriteRecord>) -> String {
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
        self.beside = None;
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
        let beside = Beside::open(run, shown, with, &self.on_stage());
        self.go(Some(shown), at, wall);
        self.beside = beside.filter(|_| self.looking.is_some());
    }

    /// Advances the compared branch to the displayed time.
    pub(crate) fn come_beside(&mut self) {
        if let (Some(run), Some(beside)) = (&self.run, &mut self.beside) {
            beside.come(run);
        }
    }

    /// Completes the compared branch's seek and updates the page.
    pub(crate) fn arrive_beside(&mut self, wall: f64) {
        let (Some(run), Some(beside)) = (&self.run, &mut self.beside) else { return };
        beside.arrive(run);
        self.pace.anchor(wall, run.cluster.now());
        self.tell_look();
        self.show_anew();
    }

    /// Sends the list of differences to the page if it changed.
    pub(crate) fn tell_difference(&mut self) {
        if self.is_on_way() {
            return;
        }
        let (Some(run), Some(beside)) = (&self.run, &mut self.beside) else { return };
        let found = beside.compare(run);
        if beside.told.as_ref() != Some(&found) {
            self.out.push(Message::Time(TimeMessage::Compared(Some(Box::new(found.clone())))));
            beside.told = Some(found);
        }
    }

    /// Returns the pending updates of the comparison diagram.
    pub(crate) fn frame_beside(&mut self) -> Vec<ViewFrame> {
        let Some(beside) = &mut self.beside else { return Vec::new() };
        beside.views.frame(&Known(&beside.feed, &beside.cluster)).0
    }

    /// Makes the next frame carry the comparison diagram in full.
    pub(crate) fn reopen_comparison_views(&mut self) {
        if let Some(beside) = &mut self.beside {
            beside.views.subscribe(&[]);
        }
        self.subscribe_beside();
    }

    /// Switches the comparison diagram to the displayed view.
    pub(crate) fn subscribe_beside(&mut self) {
        let views = self.on_stage();
        if let Some(beside) = &mut self.beside {
            beside.views.subscribe(&views);
        }
    }
}
