//! Which cluster stands on the stage, and which one runs.
//!
//! While another moment is looked at, a copy has the place of the cluster that runs: whoever reads the cluster reads
//! the copy without knowing.

use std::collections::VecDeque;

use base::{BTreeMap, Duration, Instant};
use cluster::{Cluster, Entry};
use history::{BranchId, Seek};
use protocol::LessonState;
use scenario::{History, Looking, Session};
use viewmodel::Remembered;

use crate::aims;
use crate::deeds::{self, UserAction};
use crate::feed::{Feed, instant, micros};
use crate::run::{Run, Typed};

/// The diagrams look so often at what happens on the way to a moment.
const LOOK: Duration = Duration::millis(250);
/// States of a lesson that are remembered.
const LESSONS_MAX: usize = 1_000;

/// The cluster that runs, while a copy has its place.
pub struct Waiting {
    cluster: Cluster,
    /// What the diagrams remember of it.
    memory: Remembered,
    /// Its lines of the terminal.
    typed: BTreeMap<usize, Typed>,
    /// The eyes on it.
    feed: Feed,
    /// How far that is known which the copy repeats.
    end: Instant,
}

/// What belongs to a branch besides its cluster.
#[derive(Clone, Default)]
pub struct Own {
    /// What happened to objects.
    pub history: History,
    /// The lesson that is followed.
    pub session: Option<Session>,
    /// The same as it was, oldest first.
    pub lessons: VecDeque<(Instant, Session)>,
    /// What was done.
    pub deeds: Vec<UserAction>,
    /// What the diagrams remember of it, while another one runs.
    memory: Remembered,
    /// The eyes on it, then.
    feed: Feed,
}

impl Own {
    /// The lesson as it stood at a moment.
    pub fn lesson(&self, at: Instant) -> Option<&Session> {
        let then = self.lessons.iter().rev().find(|(seen, _)| *seen <= at);
        then.map(|(_, session)| session).or(self.session.as_ref())
    }

    /// Remembers the lesson as it stands.
    pub fn note_lesson(&mut self, now: Instant) {
        self.lessons.extend(self.session.clone().map(|session| (now, session)));
        if self.lessons.len() > LESSONS_MAX {
            self.lessons.pop_front();
        }
    }

    /// What belongs to a branch that begins here, at the moment of a cluster.
    fn until(&self, cluster: &Cluster) -> Own {
        let now = cluster.now();
        let deeds = self.deeds.iter().filter(|deed| deed.number as usize <= cluster.log().len());
        Own {
            history: self.history.until(now),
            session: self.session.as_ref().and(self.lesson(now)).cloned(),
            lessons: self.lessons.iter().filter(|(at, _)| *at <= now).cloned().collect(),
            deeds: deeds.cloned().collect(),
            ..Own::default()
        }
    }
}

impl Run {
    /// The cluster that runs, whatever is on the stage.
    pub fn live(&self) -> &Cluster {
        self.waiting.as_ref().map_or(&self.cluster, |waiting| &waiting.cluster)
    }

    /// Where the copy on the stage ends; none while the cluster itself is there.
    pub fn copy_ends(&self) -> Option<Instant> {
        self.waiting.as_ref().map(|waiting| waiting.end)
    }

    /// A branch as far as it has come.
    pub fn newest(&self, of: BranchId) -> Option<&Cluster> {
        if of == self.past.live() { Some(self.live()) } else { self.past.branch(of)?.left() }
    }

    /// When two branches parted.
    pub fn parted(&self, one: BranchId, other: BranchId) -> Instant {
        let from = |id| self.past.branch(BranchId(id))?.from().map(|(of, at)| (of.0, micros(at)));
        instant(protocol::parted(from, one.0, other.0))
    }

    /// What belongs to a branch.
    pub fn own(&self, of: BranchId) -> Option<&Own> {
        if of == self.past.live() { Some(&self.own) } else { self.others.get(&of) }
    }

    /// The cluster that runs has come further.
    pub fn keep(&mut self) {
        if self.waiting.is_none() {
            self.past.keep(&self.cluster);
        }
    }

    /// The lesson as it stands, and when to look at it again; where a moment of a branch is shown, as it stood then.
    pub fn lesson_state(&mut self, of: Option<BranchId>) -> Option<(LessonState, Option<Instant>)> {
        let now = self.cluster.now();
        if let Some(of) = of {
            return Some((self.own(of)?.lesson(now)?.state(now), None));
        }
        let session = self.own.session.as_mut()?;
        let world = Looking { cluster: &self.cluster, history: &self.own.history };
        session.look(&world);
        let aims = aims::of(&session.lacks(&world));
        let own = self.own.deeds.iter().filter(|deed| deed.at >= session.begun()).count();
        let effort = (own as u32, session.shortest().min(own) as u32);
        Some((LessonState { aims, effort, ..session.state(now) }, session.next_look(now)))
    }

    /// Puts a copy at another moment on the stage. `left` was done later, up to `end`, and is repeated as time passes.
    pub fn show(&mut self, then: Cluster, left: VecDeque<Entry>, end: Instant) {
        let cluster = std::mem::replace(&mut self.cluster, then);
        let eyes = self.feed.of_copy();
        let feed = std::mem::replace(&mut self.feed, eyes);
        let waiting = match self.waiting.take() {
            Some(waiting) => Waiting { end, ..*waiting },
            None => {
                let (memory, typed) = (self.views.memory(), std::mem::take(&mut self.typed));
                Waiting { cluster, memory, typed, feed, end }
            }
        };
        let memory = waiting.memory.clone();
        self.waiting = Some(Box::new(waiting));
        self.replay = left;
        self.cluster.take_printed();
        self.turn(memory);
        self.drain();
        self.views.hush();
    }

    /// The copy comes nearer to a later moment, and the diagrams see what happens on the way; true once it is there.
    pub fn come(&mut self, until: Instant) -> bool {
        let next = until.min(self.cluster.now() + LOOK);
        while self.step_before(next) {}
        self.cluster.run_until(next);
        self.drain();
        let there = next == until;
        if there {
            self.views.hush();
        }
        there
    }

    /// The cluster that runs is on the stage again.
    pub fn back(&mut self) {
        let Some(waiting) = self.waiting.take() else { return };
        let Waiting { cluster, memory, typed, feed, .. } = *waiting;
        (self.cluster, self.typed, self.feed) = (cluster, typed, feed);
        self.replay.clear();
        self.turn(memory);
    }

    /// What is on the stage, a moment of branch `of`, runs from now on as a branch of its own. Returns the lines of the
    /// terminal that belong to what was left.
    pub fn fork(&mut self, of: BranchId, name: &str) -> Vec<u32> {
        let own = self.own(of).map(|own| own.until(&self.cluster)).unwrap_or_default();
        let Some(waiting) = self.waiting.take() else { return Vec::new() };
        let left = self.past.live();
        self.past.fork(&waiting.cluster, of, &self.cluster, name);
        let before = std::mem::replace(&mut self.own, own);
        self.others.insert(left, Own { memory: waiting.memory, feed: waiting.feed, ..before });
        // Of many branches the oldest are given up.
        self.others.retain(|id, _| self.past.branch(*id).is_some());
        self.replay.clear();
        // Lines that ran already at this moment go on.
        let goes_on = |session: &usize| of == left && *session < self.cluster.sessions();
        let (kept, ended): (BTreeMap<_, _>, BTreeMap<_, _>) =
            waiting.typed.into_iter().partition(|(session, _)| goes_on(session));
        self.typed = kept;
        lines(ended)
    }

    /// Another branch runs from now on, from where it was left. Returns the lines of the terminal that belong to the one
    /// before; none if there is no such branch.
    pub fn switch(&mut self, to: BranchId) -> Option<Vec<u32>> {
        self.back();
        let left = self.past.live();
        self.cluster = self.past.switch(&self.cluster, to)?;
        let own = self.others.remove(&to).unwrap_or_default();
        let memory = self.views.memory();
        let before = std::mem::replace(&mut self.own, own);
        let feed = std::mem::replace(&mut self.feed, self.own.feed.clone());
        self.others.insert(left, Own { memory, feed, ..before });
        self.turn(self.own.memory.clone());
        self.views.hush();
        Some(lines(std::mem::take(&mut self.typed)))
    }

    /// The way to the moment of a command of the branch that runs, by its place in the log.
    pub fn way_before(&self, number: u32) -> Option<Seek> {
        let at = self.live().log().get(number.checked_sub(1)? as usize)?.at;
        self.past.seek(self.live(), self.past.live(), at - Duration::micros(1))
    }

    /// The cluster just before that command; `then` is where the way to its moment has led.
    pub fn just_before(&self, number: u32, mut then: Cluster) -> Cluster {
        let done = &self.live().log()[..number as usize];
        let [before @ .., _] = done else { return then };
        let mut left: VecDeque<Entry> = before[then.log().len()..].iter().cloned().collect();
        // Only what was done at the same instant is left: else time stays before it, and nothing of the command is known.
        let until = left.back().map_or(then.now(), |entry| entry.at);
        while history::step(&mut then, &mut left, until) {}
        then
    }

    /// Notes what the last command did, if it changed anything since a revision. Returns its place in the log, where it
    /// can be followed.
    pub fn note_deed(&mut self, revision: i64) -> Option<u32> {
        let deed = deeds::last(&self.cluster, revision)?;
        let number = (!deed.is_fault()).then_some(deed.number);
        self.own.deeds.push(deed);
        self.undone.clear();
        number
    }
}

/// The numbers by which the page knows lines of the terminal.
fn lines(typed: BTreeMap<usize, Typed>) -> Vec<u32> {
    let line = |typed| if let Typed::Line(id) = typed { Some(id) } else { None };
    typed.into_values().filter_map(line).collect()
}
