//! The run of a hand-in, repeated with somebody who looks at the lesson as the page did.

use std::collections::VecDeque;
use std::rc::Rc;

use i18n::t;
use api::Json;
use base::{Duration, Instant, Str};
use cluster::{Cluster, Entry};

use super::handin::HandIn;
use crate::Looking;
use crate::file::Scenario;
use crate::link::{Share, Unrepeatable};
use crate::names::Names;
use crate::outcome::{Follower, is_restless};
use crate::session::Session;
use crate::world::{Answer, Ask, Change, Query, World};

/// The lesson is not looked at more often.
const LOOK: Duration = Duration::millis(120);
/// And while nothing happens, ever more rarely.
const GAP_MAX: Duration = Duration::secs(64);
/// Events of the model that a run may take: a busy day of a small cluster.
const EVENTS_MAX: u64 = 20_000_000;

/// A cluster as a lesson opens it.
#[derive(Clone)]
pub struct Seat {
    pub lesson: Rc<Scenario>,
    cluster: Cluster,
    follower: Follower,
}

impl Seat {
    /// Starts the cluster of a lesson and lets it run until that opens, or until a moment before. The error says why its
    /// manifests are refused.
    pub fn new(lesson: Rc<Scenario>, until: Instant) -> Result<Seat, String> {
        let (mut cluster, mut follower) = Follower::start(&lesson)?;
        cluster.run_until(until.min(Instant::START + lesson.opens));
        follower.follow(&mut cluster);
        Ok(Seat { lesson, cluster, follower })
    }
}

/// A cluster that is looked at in passing: where the first request gets no answer, the others of its check are not sent.
struct Glance<'a>(Looking<'a>);

impl World for Glance<'_> {
    fn now(&self) -> Instant {
        self.0.now()
    }

    fn objects(&self, query: &Query) -> Vec<Json> {
        self.0.objects(query)
    }

    fn history(&self, kind: &str, after: Instant) -> Vec<Change> {
        self.0.history(kind, after)
    }

    fn requests(&self, ask: Ask<'_>, times: u32) -> Vec<Answer> {
        let first = self.0.requests(ask, times.min(1));
        match first.iter().any(|answer| answer.status.is_some()) && times > 1 {
            true => self.0.requests(ask, times),
            false => first,
        }
    }

    fn script(&self, text: &str) -> Result<(), String> {
        self.0.script(text)
    }

    fn typed(&self, since: Instant) -> Vec<Str> {
        self.0.typed(since)
    }

    fn runs(&self, part: &str, node: &str) -> bool {
        self.0.runs(part, node)
    }
}

/// What was done, as far as that can be told before it is repeated.
pub struct Plan {
    pub log: VecDeque<Entry>,
    names: Names,
    /// The step that was open in the end, from 0, and since when.
    step: usize,
    opened: Instant,
    end: Instant,
    trace: Option<u64>,
}

impl Plan {
    /// Reads a link; the error says why it is not repeated.
    pub fn new(share: &Share, lesson: &Scenario) -> Result<Plan, String> {
        let (log, end) = share.run().map_err(|why| sentence(&why))?;
        let opens = Instant::START + lesson.opens;
        let step = share.step.unwrap_or(1).saturating_sub(1) as usize;
        Ok(Plan {
            names: Names::new(&share.log, &share.places),
            log: log.into(),
            step: step.min(lesson.steps.len().saturating_sub(1)),
            opened: share.opened.map_or(opens, |opened| Instant::START + opened),
            end: if share.moment.is_none() { end.max(opens) } else { end },
            trace: share.trace.filter(|_| share.moment.is_some()),
        })
    }

    /// When the first thing was done.
    pub fn begins(&self) -> Instant {
        self.log.front().map_or(Instant(i64::MAX), |entry| entry.at)
    }
}

/// A reason as a sentence of its own.
fn sentence(why: &Unrepeatable) -> String {
    let mut text = format!("{why}.");
    text.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    text
}

/// A run that is being repeated.
pub struct Replay {
    pub hand_in: HandIn,
    pub session: Session,
    cluster: Cluster,
    follower: Follower,
    plan: Plan,
    /// When to look at the lesson again, and how much later then.
    look_at: Instant,
    gap: Duration,
    revision: i64,
    /// When the lesson was done.
    done_at: Option<Instant>,
}

impl Replay {
    /// Takes a seat. None if the lesson has no steps.
    pub fn new(hand_in: HandIn, seat: Seat, plan: Plan) -> Option<Replay> {
        let opens = Instant::START + seat.lesson.opens;
        let Seat { lesson, cluster, follower } = seat;
        let session = Session::start(lesson, opens)?;
        let revision = cluster.server().revision();
        let mut replay = Replay {
            hand_in,
            session,
            cluster,
            follower,
            plan,
            look_at: opens,
            gap: LOOK,
            revision,
            done_at: None,
        };
        replay.answer();
        Some(replay)
    }

    /// Goes on to the next moment at which there is something to do or to look at. True while it is not at its end. The
    /// error says that it was given up.
    pub fn work(&mut self) -> Result<bool, String> {
        let due = [self.look_at, self.plan.begins(), self.plan.end, self.opens_last()];
        let until = due.into_iter().min().unwrap_or(self.plan.end).max(self.cluster.now());
        while self.cluster.step_before(until.min(self.look_at)) {
            self.notice();
            if self.cluster.events_done() > EVENTS_MAX {
                return Err(t!("submission-too-expensive").into());
            }
        }
        self.cluster.run_until(until.min(self.look_at));
        let now = self.cluster.now();
        while let Some(mut entry) = self.plan.log.pop_front_if(|entry| entry.at <= now) {
            // What else happens at this instant comes first, as it did on the page.
            self.cluster.run_until(now);
            self.plan.names.put(&mut entry, &self.cluster);
            self.cluster.command(entry.command);
            // Nobody reads it, and every copy of the cluster would carry it along.
            self.cluster.take_printed();
            (self.look_at, self.gap) = (now + LOOK, LOOK);
        }
        if now >= self.look_at || now == self.plan.opened || now >= self.plan.end {
            self.look();
        }
        Ok(now < self.plan.end)
    }

    /// When the step that was open in the end was opened, if that is to come.
    fn opens_last(&self) -> Instant {
        let opened = self.plan.opened;
        if opened > self.cluster.now() { opened } else { Instant(i64::MAX) }
    }

    /// Whether anything was written that a lesson may be about; then it is looked at soon.
    fn notice(&mut self) {
        let server = self.cluster.server();
        let revision = server.revision();
        if revision == self.revision {
            return;
        }
        let mut fresh = server.writes().take_while(|write| write.revision > self.revision);
        if fresh.any(|write| !is_restless(write.kind.kind)) {
            self.look_at = self.look_at.min(self.cluster.now() + LOOK);
            self.gap = LOOK;
        }
        self.revision = revision;
    }

    fn look(&mut self) {
        let now = self.cluster.now();
        self.follower.follow(&mut self.cluster);
        // The page may have seen sooner that the checks hold, and the pupil went on as soon as it said so.
        if now == self.plan.opened || now >= self.plan.end {
            self.session.backdate(LOOK);
        }
        if !self.session.is_step_done() {
            let world = Looking { cluster: &self.cluster, history: &self.follower.history };
            // What is missing is told of the end alone.
            match now < self.plan.end {
                true => self.session.look(&Glance(world)),
                false => self.session.look(&world),
            };
        }
        // The page opened each step once the one before was done; of the last one it is known when.
        while self.session.at() < self.plan.step
            && (self.session.at() + 1 < self.plan.step || now >= self.plan.opened)
            && self.session.next(now)
        {
            self.answer();
        }
        if self.session.is_done() {
            self.done_at = self.done_at.or(Some(now));
        }
        let again = now + self.gap;
        self.look_at = self.session.next_look(now).map_or(again, |due| due.min(again));
        self.gap = (self.gap + self.gap).min(GAP_MAX);
    }

    /// Answers the question of the open step: rightly where the page went on, else as it was handed in.
    fn answer(&mut self) {
        let quiz = self.session.scenario().steps[self.session.at()].quiz.as_ref();
        let right = quiz.map(|quiz| quiz.answer);
        let is_last = self.session.at() == self.plan.step;
        let given = if is_last { self.hand_in.answer } else { right };
        if let Some(option) = given {
            self.session.answer(option);
        }
    }

    /// How long it took until the lesson was done, or handed in.
    pub fn took(&self) -> Duration {
        let begun = Instant::START + self.session.scenario().opens;
        self.done_at.unwrap_or(self.plan.end).since(begun).max(Duration::ZERO)
    }

    /// Whether the pupil was further than what was handed in shows.
    pub fn claims_more(&self) -> bool {
        self.session.at() < self.plan.step
    }

    /// Whether the run is the one that was handed in; none where the link does not say.
    pub fn is_same(&self) -> Option<bool> {
        self.plan.trace.map(|trace| trace == self.cluster.trace_hash())
    }
}
