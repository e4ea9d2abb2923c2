//! Questions and answers that come with links.
//!
//! Whoever opens a question is at its moment, and what is done from there on is the answer. Whoever opens an answer sees
//! two branches of the same time beside each other: with what was done, and without.

use std::collections::VecDeque;

use base::{Instant, Str};
use cluster::{Cluster, Entry};
use history::BranchId;
use i18n::t;
use protocol::{LinkCommand, Message, Remedy, Reply};
use scenario::{Recorder, Report, Seen, Session, Share, Talk, TimelineEvent, remedy};

use crate::Host;
use crate::feed::micros;
use crate::run::Run;

/// Letters of a question, of an answer, and of a name.
const SAID_MAX: usize = 400;
/// Things that were done of which the page is told.
const DONE_MAX: usize = 60;

/// What a link has brought.
#[derive(Clone, Debug)]
pub struct Talking {
    said: Talk,
    by: Str,
    /// When it was asked.
    at: Instant,
    /// What had been done until then.
    before: Vec<Entry>,
    /// What was done for the answer; nothing while there is none.
    done: Vec<Entry>,
    /// Where that is.
    with: Option<BranchId>,
    /// Both ways were shown beside each other.
    compared: bool,
}

impl Talking {
    /// The question or answer of a link, whose log is handed in as it was read.
    pub fn of(share: &Share, log: &[Entry]) -> Option<Talking> {
        let (at, said) = (share.asked_at()?, share.talk.clone()?);
        let done = share.done_since(log);
        let before = log[..log.len() - done.len()].to_vec();
        let done = if said.says.is_some() { done.to_vec() } else { Vec::new() };
        let said = Talk { asks: cut(&said.asks), says: said.says.as_deref().map(cut), ..said };
        Some(Talking { said, by: cut(&share.by), at, before, done, with: None, compared: false })
    }

    /// What was done since the question: for the answer that has come, or for the one that is on its way.
    fn since<'a>(&'a self, log: &'a [Entry]) -> &'a [Entry] {
        if self.said.says.is_some() { &self.done } else { &log[self.shared(log)..] }
    }

    /// How much of a log was done before the question. Who went back behind it has left a part of that.
    fn shared(&self, log: &[Entry]) -> usize {
        self.before.iter().zip(log).take_while(|(one, other)| one == other).count()
    }

    /// The question with its place in a log, for a link that goes on from it.
    fn placed(&self, log: &[Entry], says: Option<Str>) -> Talk {
        let done = self.shared(log);
        let at = log.get(done).map_or(self.at, |next| next.at.min(self.at));
        Talk { asked: Some((at - Instant::START, done as u32)), says, ..self.said.clone() }
    }

    /// Whether the same time is still to run again without what was done for the answer.
    pub fn compares_next(&self) -> bool {
        !self.done.is_empty() && self.with.is_none()
    }

    fn state(&self, cluster: &Cluster) -> protocol::Talk {
        let done = self.since(cluster.log()).iter().filter_map(done);
        protocol::Talk {
            asks: self.said.asks.to_string(),
            about: self.said.about.as_deref().map(str::to_owned),
            at: micros(self.at),
            done: done.take(DONE_MAX).collect(),
            answer: self.said.says.as_ref().map(|says| Reply {
                says: says.to_string(),
                by: self.by.to_string(),
                branch: self.with.map(|branch| branch.0),
            }),
        }
    }
}

/// One thing that was done, as the page does it again.
fn done(entry: &Entry) -> Option<Remedy> {
    TimelineEvent::of(&entry.command).map(|what| remedy(&what))
}

/// A text that people wrote, in a length that people read.
fn cut(text: &str) -> Str {
    text.trim().chars().filter(|c| !c.is_control()).take(SAID_MAX).collect::<String>().into()
}

impl Run {
    /// This run as the browser keeps it for a reload: with the question that is open, and with how far a lesson or a
    /// recording is.
    pub fn kept(&self) -> Share {
        if let Some(share) = self.arriving.as_ref().filter(|_| self.is_ahead()) {
            return (**share).clone();
        }
        let cluster = self.live();
        let open = self.talk.as_ref().filter(|talk| talk.said.says.is_none());
        let talk = open.map(|talk| talk.placed(cluster.log(), None));
        let session = self.last_lesson();
        Share {
            talk,
            step: session.map(|session| session.at() as u32 + 1),
            opened: session.map(|session| session.opened() - Instant::START),
            standing: self.standing(),
            recording: self.recorder.as_ref().map(Recorder::keep).unwrap_or_default().into(),
            ..self.share_at(cluster)
        }
    }

    /// The run as a text to save.
    fn saved(&self, version: &str) -> String {
        let cluster = &self.cluster;
        let session = self.own.lesson(cluster.now());
        let report = Report {
            build: version.into(),
            seed: self.seed.to_string(),
            seen: Some(Seen {
                at: cluster.now() - Instant::START,
                trace: cluster.trace_hash(),
                done: cluster.log().len(),
            }),
            step: session.map(|s| (s.at() as u32 + 1, s.opened() - Instant::START)),
            standing: session.map(Session::standing),
            scenario: self.scenario_text(),
            log: cluster::write_log(cluster.log()),
            ..Report::default()
        };
        report.write()
    }
}

impl Host {
    /// Carries out a command about links.
    pub(crate) fn link(&mut self, command: LinkCommand) {
        let view = self.shown();
        let Some(run) = &mut self.run else { return };
        let here = Share { view, ..run.share_at(&run.cluster) };
        let share = match command {
            LinkCommand::Save => {
                return self.out.push(Message::Saved { text: run.saved(self.version) });
            }
            LinkCommand::Close => {
                run.talk = None;
                return self.tell_talk();
            }
            LinkCommand::Ask { asks, about } => {
                let about = about.map(Str::from);
                let talk = Talk { asks: cut(&asks), about, ..Talk::default() };
                Share { talk: Some(talk), ..here }
            }
            LinkCommand::Answer { says, by } => {
                let log = run.cluster.log();
                let talk = run.talk.as_ref().map(|talk| talk.placed(log, Some(cut(&says))));
                Share { talk, by: cut(&by), ..here }
            }
        };
        let moment = Some(run.moment());
        self.out.push(Message::Share { fragment: share.to_fragment(), moment });
    }

    /// Tells the question or answer, if that changed.
    pub(crate) fn tell_talk(&mut self) {
        let run = self.run.as_ref();
        let state = run.and_then(|run| Some(run.talk.as_ref()?.state(run.live())));
        if self.told != state {
            self.told.clone_from(&state);
            self.out.push(Message::Talk(state.map(Box::new)));
        }
    }

    /// A run was repeated to where it opens. For an answer the same time runs again without it, and then both stand beside
    /// each other.
    pub(crate) fn hear_answer(&mut self, wall: f64) {
        self.tell_talk();
        let Some(run) = &mut self.run else { return };
        let open = |talk: &&mut Talking| !talk.done.is_empty() && !talk.compared;
        let Some(talk) = run.talk.as_mut().filter(open) else { return };
        if let Some(with) = talk.with {
            talk.compared = true;
            self.compare(Some(with), wall);
            return self.tell_talk();
        }
        let (number, end) = (talk.before.len() as u32 + 1, run.cluster.now());
        let with = run.past.live();
        let Some(seek) = run.way_before(number) else { return };
        let then = run.just_before(number, seek.arrived());
        let now = then.now();
        run.past.rename(with, t!("branch-name-with-answer"));
        run.show(then, VecDeque::new(), now);
        run.talk.iter_mut().for_each(|talk| talk.with = Some(with));
        self.fork(with, t!("branch-name-without-answer"), wall);
        self.run.iter_mut().for_each(|run| run.ahead_until = end);
    }
}
