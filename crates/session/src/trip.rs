//! Seeks to a point in history and displays it.
//!
//! The most recent target wins. A queued target belongs to the seek that it waits for, so canceling
//! a seek also drops its queued target, and an older target never overrides a newer one.

use std::ops::Range;

use base::{Duration, Instant};
use cluster::Cluster;
use history::BranchId;
use protocol::{Look, Message, TimeMessage};

use crate::Host;
use crate::deeds::UserAction;
use crate::feed::micros;
use crate::host::SLICE_MS;
use crate::run::Run;
use crate::way::Way;

/// A seek that has run for this many milliseconds is canceled by a new target. Shorter seeks finish
/// first, so dragging shows intermediate states.
const PATIENCE_MS: f64 = 200.0;
/// Milliseconds between progress updates.
const TELL_MS: f64 = 100.0;
/// How much time before the target is replayed through the diagrams.
const BEFORE: Duration = Duration::secs(4);
/// The same lead-in for a time range: a Pod that terminated just before it can still cause failed
/// requests in it.
const AROUND: Duration = Duration::secs(1);
/// The resolution of virtual time.
const TICK: Duration = Duration::micros(1);

/// A branch and a time in it.
type Goal = (BranchId, Instant);

/// The state of viewing history instead of the present.
pub struct HistoryView {
    /// The displayed branch.
    pub(crate) of: BranchId,
    /// Whether the clock was running when the view was opened.
    pub(crate) played: bool,
    /// The seek in progress.
    pub(crate) trip: Option<SeekTask>,
}

/// A seek in two phases: replay a hidden copy to the start of the lead-in, then display it and
/// replay to the target.
pub(crate) struct SeekTask {
    goal: Goal,
    what: Purpose,
    /// The virtual time at which the replay started.
    from: Instant,
    /// The first phase, until it finishes.
    way: Option<Way>,
    /// When the seek started, in wall-clock milliseconds.
    begun: f64,
    /// The latest target requested during this seek.
    wish: Option<Goal>,
}

/// What to do at a seek's target.
pub(crate) enum Purpose {
    /// Display it.
    Look,
    /// Show this time range in the Pod timeline.
    TimeRange(Range<Instant>),
    /// Fork there to undo this action.
    Undo(UserAction),
}

impl HistoryView {
    /// Returns the displayed branch.
    pub fn of(&self) -> BranchId {
        self.of
    }
}

impl SeekTask {
    /// Starts a seek to `goal` whose lead-in starts at `from`.
    fn begin(run: &Run, goal: Goal, from: Instant, what: Purpose, wall: f64) -> Option<SeekTask> {
        let seek = run.past.seek(run.live(), goal.0, from.max(run.begun))?;
        Some(SeekTask::new(goal, what, Way::new(seek), wall))
    }

    /// Creates a task from a seek that has already been started.
    pub(crate) fn new(goal: Goal, what: Purpose, way: Way, wall: f64) -> SeekTask {
        SeekTask { goal, what, from: way.now(), way: Some(way), begun: wall, wish: None }
    }

    /// Returns whether this seek is part of an undo.
    pub(crate) fn undoes(&self) -> bool {
        matches!(self.what, Purpose::Undo(_))
    }

    /// Returns the most recently requested target.
    fn end(&self) -> Goal {
        self.wish.unwrap_or(self.goal)
    }
}

impl Host {
    /// Returns the displayed branch and time, or the target of the seek in progress.
    pub(crate) fn bound_for(&self) -> Option<Goal> {
        let run = self.run.as_ref()?;
        Some(match &self.looking {
            Some(HistoryView { trip: Some(trip), .. }) => trip.end(),
            Some(looking) => (looking.of, run.cluster.now()),
            None => (run.past.live(), run.cluster.now()),
        })
    }

    /// Starts a seek to time `at` of branch `of`. Seeking to the end of the live branch returns to
    /// the present.
    pub(crate) fn go(&mut self, of: Option<BranchId>, at: Instant, wall: f64) {
        let Some((bound, _)) = self.bound_for() else { return };
        let Some(run) = self.run.as_ref().filter(|run| !run.is_ahead()) else { return };
        let (live, of) = (run.past.live(), of.unwrap_or(bound));
        let Some(end) = run.newest(of).map(Cluster::now) else { return };
        if of == live && at >= end {
            return self.present(wall);
        }
        self.end_follow(wall);
        let Some(run) = &self.run else { return };
        let played = self.pace.playing();
        self.pace.play(false, wall, run.cluster.now());
        let new = HistoryView { of: live, played, trip: None };
        let looking = self.looking.get_or_insert(new);
        let to = (of, at.min(end).max(run.begun));
        match &mut looking.trip {
            Some(trip) if wall - trip.begun < PATIENCE_MS => trip.wish = Some(to),
            _ => looking.trip = SeekTask::begin(run, to, to.1 - BEFORE, Purpose::Look, wall),
        }
        self.tell_look();
    }

    /// Shows a time range in the Pod timeline. `None` clears the range.
    pub(crate) fn show_stretch(&mut self, stretch: Option<Range<Instant>>, wall: f64) {
        let Some(stretch) = stretch else {
            self.run.iter_mut().for_each(|run| run.views.set_stretch(None));
            return self.show_anew();
        };
        let Some(run) = &self.run else { return };
        // A range that reaches the present ends just before it, so that the view stays historical.
        let to = stretch.end.min(run.live().now() - TICK);
        self.go(None, to, wall);
        let Some(goal) = self.bound_for() else { return };
        let (Some(run), Some(looking)) = (&self.run, &mut self.looking) else { return };
        let from = stretch.start.min(to) - AROUND;
        looking.trip = SeekTask::begin(run, goal, from, Purpose::TimeRange(stretch), wall);
        self.tell_look();
    }

    /// Advances the seek in progress for one time slice. Returns true while it is unfinished.
    pub(crate) fn walk(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(run) = &mut self.run else { return false };
        let trip = self.looking.as_mut().and_then(|looking| looking.trip.as_mut());
        let beside = self.beside.as_mut().and_then(|beside| beside.way.as_mut());
        let is_own = trip.is_some();
        let there = match (trip, beside) {
            (Some(trip), _) => match &mut trip.way {
                Some(way) => way.walk(clock),
                None => come(run, trip.goal.1, clock),
            },
            (None, Some(way)) => way.walk(clock),
            (None, None) => return false,
        };
        let wall = clock();
        if !there {
            if wall - self.told_way >= TELL_MS {
                self.told_way = wall;
                self.tell_look();
            }
            return true;
        }
        match is_own {
            true => self.go_on(wall),
            false => self.arrive_beside(wall),
        }
        if self.is_coming() { self.walk(clock) } else { self.is_on_way() }
    }

    /// Returns whether the displayed or the compared branch is still seeking.
    pub(crate) fn is_on_way(&self) -> bool {
        self.looking.as_ref().is_some_and(|looking| looking.trip.is_some())
            || self.beside.as_ref().is_some_and(|beside| beside.way.is_some())
    }

    /// Returns whether a seek is in its second phase, replaying the lead-in through the diagrams.
    pub(crate) fn is_coming(&self) -> bool {
        let trip = self.looking.as_ref().and_then(|looking| looking.trip.as_ref());
        trip.is_some_and(|trip| trip.way.is_none())
    }

    /// Finishes the seek to the latest target synchronously, however long that takes.
    pub(crate) fn arrive(&mut self, wall: f64) {
        loop {
            let (Some(run), Some(looking)) = (&mut self.run, &mut self.looking) else { return };
            let Some(trip) = &mut looking.trip else { return };
            if let Some(wish) = trip.wish.take() {
                looking.trip = SeekTask::begin(run, wish, wish.1 - BEFORE, Purpose::Look, wall);
                continue;
            }
            while trip.way.is_none() && !run.come(trip.goal.1) {}
            self.go_on(wall);
        }
    }

    /// Completes the current phase: displays the copy after the first, or ends the seek after the
    /// second.
    fn go_on(&mut self, wall: f64) {
        let (Some(run), Some(looking)) = (&mut self.run, &mut self.looking) else { return };
        let Some(trip) = &mut looking.trip else { return };
        let (of, to) = trip.goal;
        if let Some(way) = trip.way.take() {
            let then = way.arrived();
            let what = std::mem::replace(&mut trip.what, Purpose::Look);
            if let Purpose::Undo(deed) = what {
                looking.trip = None;
                return self.take_back(&deed, then, wall);
            }
            let Some(newest) = run.newest(of) else { return looking.trip = None };
            let left = newest.log()[then.log().len()..].iter().cloned().collect();
            let end = newest.now();
            run.show(then, left, end);
            looking.of = of;
            if let Purpose::TimeRange(stretch) = what {
                run.views.set_stretch(Some(stretch));
            }
            return;
        }
        self.pace.anchor(wall, to);
        let wish = trip.wish.take();
        looking.trip =
            wish.and_then(|wish| SeekTask::begin(run, wish, wish.1 - BEFORE, Purpose::Look, wall));
        self.come_beside();
        self.tell_look();
        self.show_anew();
    }

    /// Sends the displayed branch, time and seek progress to the page.
    pub(crate) fn tell_look(&mut self) {
        let beside = self.beside.as_ref().and_then(|beside| beside.way.as_ref());
        let beside = beside.map(Way::progress);
        let look = self.run.as_ref().zip(self.looking.as_ref()).map(|(run, looking)| {
            let now = run.cluster.now();
            let ((of, at), progress) = match &looking.trip {
                Some(trip) => {
                    let come = trip.way.as_ref().map_or(now, Way::now);
                    (trip.end(), Some(history::share(trip.from, come, trip.goal.1)))
                }
                None => ((looking.of, now), beside),
            };
            Look { branch: of.0, at: micros(at), now: micros(run.live().now()), progress }
        });
        self.out.push(Message::Time(TimeMessage::Look(look)));
    }
}

/// Advances the displayed copy toward `to` for one time slice. Returns true once it gets there.
fn come(run: &mut Run, to: Instant, clock: &dyn Fn() -> f64) -> bool {
    let begun = clock();
    while !run.come(to) {
        if clock() - begun >= SLICE_MS {
            return false;
        }
    }
    true
}
