//! Another branch beside the one that is shown, in step with it: a second stage, and what differs.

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

/// A moment that is later than this is sought, not waited for.
const NEAR: Duration = Duration::secs(10);
/// Differences that are told.
const TOLD_MAX: usize = 100;

/// The other branch.
pub struct Beside {
    of: BranchId,
    cluster: Cluster,
    /// What was done to it later.
    left: VecDeque<Entry>,
    feed: Feed,
    views: Views,
    /// The way to the moment that is shown, while it takes.
    pub(crate) way: Option<Way>,
    /// When the two parted, and the requests until then.
    parted: (Instant, Requests),
    told: Option<Compared>,
}

impl Beside {
    /// The other branch where it parted from the one that is shown. None if there is no such branch.
    fn open(run: &Run, with: BranchId, of: BranchId, views: &[Subscription]) -> Option<Beside> {
        let parted = run.parted(with, of);
        // One of the two began there, unless that is long forgotten.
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

    /// Comes to the moment that is shown, or to its own end if that is earlier; sets out if it is far.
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

    /// The way has led to where it should.
    fn arrive(&mut self, run: &Run) {
        let (Some(way), Some(newest)) = (self.way.take(), run.newest(self.of)) else { return };
        self.cluster = way.arrived();
        self.left = newest.log()[self.cluster.log().len()..].iter().cloned().collect();
        self.feed.turn(&mut self.cluster, &mut self.views, Remembered::default());
    }

    /// What differs at this moment.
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
            // Which images lie on a node follows from its pods, and takes many rows.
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

/// The first fault that only one has had, which may be long before any write tells of it: when, what it hit, and its words.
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

/// What a write did, in words.
fn did(write: &Option<WriteRecord>) -> String {
    write.as_ref().map_or_else(String::new, |write| {
        let by = who(&write.cause.actor);
        format!("{by}: {} {} {}", write.verb, write.kind.kind, write.key.name)
    })
}

/// What pods asked of others since the start.
pub fn requests(cluster: &Cluster) -> Requests {
    let (all, lost) = cluster.asked();
    Requests { all, lost }
}

impl Host {
    /// Puts a branch beside the one that is shown, at a moment that both have; none takes it away.
    pub(crate) fn compare(&mut self, with: Option<BranchId>, wall: f64) {
        self.beside = None;
        let Some(run) = &self.run else { return };
        let shown = self.shown_branch();
        let other =
            with.filter(|with| *with != shown).and_then(|with| Some((with, run.newest(with)?)));
        let Some((with, newest)) = other else {
            return self.out.push(Message::Time(TimeMessage::Compared(None)));
        };
        // Where nothing is past yet, time holds at the last moment that both have.
        let at = run.cluster.now().min(newest.now() - Duration::micros(1));
        let at = at.min(run.live().now() - Duration::micros(1));
        let beside = Beside::open(run, shown, with, &self.on_stage());
        self.go(Some(shown), at, wall);
        self.beside = beside.filter(|_| self.looking.is_some());
    }

    /// The other branch comes to the moment that is shown.
    pub(crate) fn come_beside(&mut self) {
        if let (Some(run), Some(beside)) = (&self.run, &mut self.beside) {
            beside.come(run);
        }
    }

    /// The other branch has come to the moment that is shown.
    pub(crate) fn arrive_beside(&mut self, wall: f64) {
        let (Some(run), Some(beside)) = (&self.run, &mut self.beside) else { return };
        beside.arrive(run);
        self.pace.anchor(wall, run.cluster.now());
        self.tell_look();
        self.show_anew();
    }

    /// Tells what differs, if that changed.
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

    /// What is new on the second stage.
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

    /// Shows another diagram on the second stage too.
    pub(crate) fn subscribe_beside(&mut self) {
        let views = self.on_stage();
        if let Some(beside) = &mut self.beside {
            beside.views.subscribe(&views);
        }
    }
}
