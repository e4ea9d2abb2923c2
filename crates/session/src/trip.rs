//! On the way to another moment, which is on the stage in the end.
//!
//! What was wished last decides where that is. A wish belongs to the way that it waits for, so whatever gives up a way
//! gives up what was wished meanwhile, and no older wish comes true after a newer one.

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

/// A way that takes longer is given up for a newer wish, in milliseconds: who drags sees what is near at once.
const PATIENCE_MS: f64 = 200.0;
/// The page is told so often how far a way is.
const TELL_MS: f64 = 100.0;
/// The diagrams see what happened in so much time before a moment.
const BEFORE: Duration = Duration::secs(4);
/// The same before a stretch: who left shortly before may still cost requests in it.
const AROUND: Duration = Duration::secs(1);
/// The shortest time there is.
const TICK: Duration = Duration::micros(1);

/// A moment of a branch.
type Goal = (BranchId, Instant);

/// What one looks at in place of the present.
pub struct HistoryView {
    /// The branch.
    pub(crate) of: BranchId,
    /// Time passed when it began.
    pub(crate) played: bool,
    /// The way to another moment, while it takes.
    pub(crate) trip: Option<SeekTask>,
}

/// A way: first a copy goes to where the diagrams begin to look, then it comes to the goal on the stage.
pub(crate) struct SeekTask {
    goal: Goal,
    what: Purpose,
    /// Where it began.
    from: Instant,
    /// The first part, until it is done.
    way: Option<Way>,
    /// When it began, by the wall.
    begun: f64,
    /// The newest moment that was asked for meanwhile.
    wish: Option<Goal>,
}

/// What a way is for.
pub(crate) enum Purpose {
    /// The moment is looked at.
    Look,
    /// Everything that happened in a stretch is shown in the lanes of the race.
    TimeRange(Range<Instant>),
    /// What was done is taken back there.
    Undo(UserAction),
}

impl HistoryView {
    /// The branch.
    pub fn of(&self) -> BranchId {
        self.of
    }
}

impl SeekTask {
    /// Sets out to look at a moment; the diagrams will see what happened since `from`.
    fn begin(run: &Run, goal: Goal, from: Instant, what: Purpose, wall: f64) -> Option<SeekTask> {
        let seek = run.past.seek(run.live(), goal.0, from.max(run.begun))?;
        Some(SeekTask::new(goal, what, Way::new(seek), wall))
    }

    /// Sets out on a way.
    pub(crate) fn new(goal: Goal, what: Purpose, way: Way, wall: f64) -> SeekTask {
        SeekTask { goal, what, from: way.now(), way: Some(way), begun: wall, wish: None }
    }

    /// What it takes back.
    pub(crate) fn undoes(&self) -> bool {
        matches!(self.what, Purpose::Undo(_))
    }

    /// Where it will end, as far as is known.
    fn end(&self) -> Goal {
        self.wish.unwrap_or(self.goal)
    }
}

impl Host {
    /// The moment that is shown, or will be.
    pub(crate) fn bound_for(&self) -> Option<Goal> {
        let run = self.run.as_ref()?;
        Some(match &self.looking {
            Some(HistoryView { trip: Some(trip), .. }) => trip.end(),
            Some(looking) => (looking.of, run.cluster.now()),
            None => (run.past.live(), run.cluster.now()),
        })
    }

    /// Sets out to a moment; that at the end of what runs is the present.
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

    /// Shows everything that happened in a stretch of the run in the lanes of the race.
    pub(crate) fn show_stretch(&mut self, stretch: Option<Range<Instant>>, wall: f64) {
        let Some(stretch) = stretch else {
            self.run.iter_mut().for_each(|run| run.views.set_stretch(None));
            return self.show_anew();
        };
        let Some(run) = &self.run else { return };
        // Where nothing is past yet, time holds just before the present.
        let to = stretch.end.min(run.live().now() - TICK);
        self.go(None, to, wall);
        let Some(goal) = self.bound_for() else { return };
        let (Some(run), Some(looking)) = (&self.run, &mut self.looking) else { return };
        let from = stretch.start.min(to) - AROUND;
        looking.trip = SeekTask::begin(run, goal, from, Purpose::TimeRange(stretch), wall);
        self.tell_look();
    }

    /// Brings the way to another moment further, for as long as a slice lasts; true while it takes.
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

    /// Whether the moment that was asked for is not yet on the stage, or not yet beside it.
    pub(crate) fn is_on_way(&self) -> bool {
        self.looking.as_ref().is_some_and(|looking| looking.trip.is_some())
            || self.beside.as_ref().is_some_and(|beside| beside.way.is_some())
    }

    /// Whether the copy on the stage is on its way to the moment that was asked for.
    pub(crate) fn is_coming(&self) -> bool {
        let trip = self.looking.as_ref().and_then(|looking| looking.trip.as_ref());
        trip.is_some_and(|trip| trip.way.is_none())
    }

    /// Puts the moment on the stage at once that was asked for last, however far it still is.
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

    /// A part of the way is done: the copy is put on the stage, or has come to the goal there.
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

    /// Tells what one looks at.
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

/// Lets the copy on the stage come to a moment, for as long as a slice lasts; true once it is there.
fn come(run: &mut Run, to: Instant, clock: &dyn Fn() -> f64) -> bool {
    let begun = clock();
    while !run.come(to) {
        if clock() - begun >= SLICE_MS {
            return false;
        }
    }
    true
}
