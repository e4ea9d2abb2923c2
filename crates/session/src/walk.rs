//! Walking through time: other moments on the stage, and going on from them.
//!
//! What one asks at another moment is answered by a copy of it. Whatever changes something there goes on from that
//! moment in a branch of its own, and the branch that ran is kept as it was left.

use std::collections::VecDeque;

use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Cluster, Command as Input};
use history::BranchId;
use i18n::t;
use protocol::{Clock, Command, Message, TimeCommand, TimeMessage};
use scenario::Share;
use viewmodel::reference;

use crate::Host;
use crate::deeds::{UserAction, describe};
use crate::feed::instant;
use crate::host::input;
use crate::milestones;
use crate::trip::{HistoryView, Purpose, SeekTask};
use crate::way::Way;

/// What is asked of another moment may take so long there.
const ASK_MAX: Duration = Duration::secs(5);

impl Host {
    /// Carries out a command about time.
    pub(crate) fn time(&mut self, command: TimeCommand, wall: f64) {
        if command != TimeCommand::Keep {
            self.end_undo(wall);
        }
        match command {
            TimeCommand::Go { branch, at } => self.go(branch.map(BranchId), instant(at), wall),
            TimeCommand::Walk(by) => {
                let from = self.bound_for().map(|(_, at)| Instant(at.0.saturating_add(by)));
                from.into_iter().for_each(|at| self.go(None, at, wall));
            }
            TimeCommand::Compare(with) => self.compare(with.map(BranchId), wall),
            TimeCommand::Who { key, value } => self.who_wrote(key, &value),
            TimeCommand::TimeRange(stretch) => {
                self.show_stretch(stretch.map(|(from, to)| instant(from)..instant(to)), wall);
            }
            TimeCommand::Event { back, about } => self.go_to_event(back, about.as_deref(), wall),
            TimeCommand::Now => self.present(wall),
            TimeCommand::Timer => self.scout(wall),
            TimeCommand::Switch(to) => self.switch(BranchId(to), wall),
            TimeCommand::Rename { branch, name } => {
                let name = milestones::short(&name);
                if let Some(run) = self.run.as_mut().filter(|_| !name.is_empty()) {
                    run.past.rename(BranchId(branch), &name);
                }
                self.tell_branches();
            }
            TimeCommand::Undo => self.undo(wall),
            TimeCommand::Redo => match self.run.as_mut().and_then(|run| run.undone.pop()) {
                Some(to) => self.switch(to, wall),
                None => self.notice(t!("notice-nothing-to-redo")),
            },
            TimeCommand::Keep => {
                let view = self.shown();
                let kept = self.run.as_ref().map(|run| Share { view, ..run.kept() });
                let fragment = kept.map(|share| share.to_fragment());
                let kept = |fragment| Message::Time(TimeMessage::Kept { fragment });
                self.out.extend(fragment.map(kept));
            }
        }
    }

    /// The branch that is shown.
    pub(crate) fn shown_branch(&self) -> BranchId {
        let live = self.run.as_ref().map_or(BranchId(0), |run| run.past.live());
        self.looking.as_ref().map_or(live, |looking| looking.of)
    }

    /// The present is on the stage again, and the clock goes on as it did.
    pub(crate) fn present(&mut self, wall: f64) {
        let (Some(run), Some(looking)) = (&mut self.run, self.looking.take()) else { return };
        run.back();
        self.pace.play(looking.played || self.pace.playing(), wall, run.cluster.now());
        self.compare(None, wall);
        self.tell_look();
        self.show_anew();
    }

    /// The moment on the stage has come to where its branch ends.
    pub(crate) fn caught_up(&mut self, wall: f64) {
        let (Some(run), Some(looking)) = (&self.run, &self.looking) else { return };
        if looking.of == run.past.live() {
            return self.present(wall);
        }
        self.pace.play(false, wall, run.cluster.now());
        self.show_anew();
    }

    /// To the next moment at which something was written, or the one before.
    pub(crate) fn go_to_event(&mut self, back: bool, about: Option<&str>, wall: f64) {
        let Some(run) = &self.run else { return };
        if !back && self.looking.is_none() {
            return self.clock(Clock::Step, wall);
        }
        let Some((of, now)) = self.bound_for() else { return };
        let Some(newest) = run.newest(of) else { return };
        let about = about.and_then(reference);
        let counts = |write: &&WriteRecord| match &about {
            Some((kind, key)) => write.kind == *kind && write.key == *key,
            None => !milestones::is_routine(write),
        };
        let to = {
            let mut times = newest.server().writes().filter(counts).map(|write| write.time);
            match back {
                true => times.find(|at| *at < now),
                false => times.take_while(|at| *at > now).last().or(Some(newest.now())),
            }
        };
        match to.filter(|at| *at >= run.begun) {
            Some(at) => self.go(Some(of), at, wall),
            None => self.notice(t!("notice-no-earlier-change")),
        }
    }

    /// Whether a command was answered by the moment on the stage, since it only asks. Another one goes on from that
    /// moment in a branch of its own.
    pub(crate) fn is_answered(&mut self, command: &Command, wall: f64) -> bool {
        self.arrive(wall);
        let Some(input) = input(command) else {
            self.present(wall);
            return false;
        };
        let (Some(run), Some(looking)) = (&self.run, &self.looking) else { return false };
        let (kept, of) = (run.cluster.clone(), looking.of);
        if !matches!(input, Input::Fault(_)) {
            let (said, deeds) = (self.out.len(), run.own.deeds.len());
            self.act(command.clone());
            let wrote = self.let_end(&kept);
            let Some(run) = &mut self.run else { return false };
            run.cluster = kept;
            run.typed.clear();
            run.own.deeds.truncate(deeds);
            if !wrote {
                return true;
            }
            self.out.truncate(said);
        }
        self.fork(of, &milestones::short(&describe(&input)), wall);
        false
    }

    /// Lets what was asked come to its end on the copy that answers, and tells what it says. True if it wrote anything.
    fn let_end(&mut self, before: &Cluster) -> bool {
        let Some(mut desk) = self.desk() else { return false };
        let until = before.now() + ASK_MAX;
        while !desk.run.typed.is_empty() && desk.run.cluster.step_before(until) {
            desk.printed();
        }
        // Who waits for what comes would wait for ever where time stands.
        let waiting: Vec<usize> = desk.run.typed.keys().copied().collect();
        waiting.into_iter().for_each(|id| desk.run.cluster.command(Input::Interrupt(id)));
        desk.printed();
        let (revision, number) = (before.server().revision(), before.log().len() as u32 + 1);
        let mut fresh = desk.run.cluster.server().writes().take_while(|w| w.revision > revision);
        fresh.any(|write| write.cause.trigger == Trigger::Command(number))
    }

    /// What is on the stage, a moment of branch `of`, runs from now on as a branch of its own.
    pub(crate) fn fork(&mut self, of: BranchId, name: &str, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let ended = run.fork(of, name);
        self.run_anew(ended, wall);
    }

    /// Another branch runs from now on, from where it was left.
    fn switch(&mut self, to: BranchId, wall: f64) {
        self.end_follow(wall);
        self.present(wall);
        let ended = self.run.as_mut().and_then(|run| run.switch(to));
        ended.into_iter().for_each(|ended| self.run_anew(ended, wall));
    }

    /// Another branch runs: tells everything that is different now. Nobody hears any more of the lines that `ended`.
    fn run_anew(&mut self, ended: Vec<u32>, wall: f64) {
        let played = self.looking.take().is_some_and(|looking| looking.played);
        let Some(run) = &self.run else { return };
        self.pace.play(played || self.pace.playing(), wall, run.cluster.now());
        self.boots += 1;
        self.compare(None, wall);
        (self.lesson, self.lesson_due, self.inspection) = (None, None, None);
        self.out.extend(ended.into_iter().map(crate::terminal::ended));
        if let Some(mut desk) = self.desk() {
            desk.place();
        }
        self.tell_branches();
        self.tell_look();
        self.show_anew();
    }

    /// Sets out to just before the last thing that was done, to go on from there.
    fn undo(&mut self, wall: f64) {
        self.end_follow(wall);
        self.present(wall);
        let Some(run) = self.run.as_ref().filter(|run| !run.is_ahead()) else { return };
        let last = run.own.deeds.last().cloned();
        let Some((deed, seek)) = last.and_then(|deed| {
            let seek = run.way_before(deed.number)?;
            Some((deed, seek))
        }) else {
            return self.notice(t!("notice-nothing-to-undo"));
        };
        let (of, to, played) = (run.past.live(), deed.at, self.pace.playing());
        self.pace.play(false, wall, run.cluster.now());
        let trip = Some(SeekTask::new((of, to), Purpose::Undo(deed), Way::new(seek), wall));
        self.looking = Some(HistoryView { of, played, trip });
    }

    /// What is being taken back is taken back before anything else is done.
    fn end_undo(&mut self, wall: f64) {
        let trip = self.looking.as_ref().and_then(|looking| looking.trip.as_ref());
        if trip.is_some_and(SeekTask::undoes) {
            self.arrive(wall);
        }
    }

    /// Goes on without the last thing that was done; `then` is where the way before it has led.
    pub(crate) fn take_back(&mut self, deed: &UserAction, then: Cluster, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let (left, then) = (run.past.live(), run.just_before(deed.number, then));
        let end = then.now();
        run.show(then, VecDeque::new(), end);
        run.undone.push(left);
        let action = milestones::short(&deed.text());
        self.fork(left, &t!("branch-name-undone", action), wall);
        self.notice(&t!("notice-undone", action));
    }

    pub(crate) fn notice(&mut self, text: &str) {
        self.out.push(Message::Notice { text: text.into() });
    }
}
