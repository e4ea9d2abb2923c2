//! Questions and answers in share links.
//!
//! A question link opens at the time it was asked, and the actions from then on form the answer. An
//! answer link compares two branches side by side: with and without those actions.

use std::borrow::Cow;
use std::collections::VecDeque;

use base::{Instant, Str};
use cluster::{Cluster, Command as Input, Entry};
use history::BranchId;
use i18n::t;
use protocol::{LinkCommand, Message, Moment, Remedy, Reply};
use scenario::{Question, Share, TimelineEvent, remedy};
use serde::{Deserialize, Serialize};

use crate::feed::micros;
use crate::run::Run;
use crate::{Host, downloads, export_review, saving};

/// Maximum characters in a question, an answer or a name.
const TEXT_CHARS_MAX: usize = 400;
/// Maximum number of actions listed for an answer.
const DONE_MAX: usize = 60;

/// The question, and possibly the answer, that came with a link.
#[derive(Clone, Debug)]
pub struct QuestionThread {
    exchange: Question,
    by: Str,
    /// When the question was asked.
    at: Instant,
    /// The commands before the question.
    before: Vec<Entry>,
    /// The answer's commands. Empty if there is no answer yet.
    done: Vec<Entry>,
    /// The branch that contains the answer's commands.
    with: Option<BranchId>,
    /// Whether the side-by-side comparison has been opened.
    compared: bool,
}

/// A received answer, as a saved run has it. Its commands are on a branch of that run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct SavedAnswer {
    pub question: String,
    pub comment: String,
    author: String,
    about: Option<String>,
    branch: Option<u32>,
}

impl QuestionThread {
    /// Extracts a link's question or answer. `log` is the link's parsed command log.
    pub fn of(share: &Share, log: &[Entry]) -> Option<QuestionThread> {
        let (at, exchange) = (share.asked_at()?, share.talk.clone()?);
        let done = share.done_since(log);
        let before = log[..log.len() - done.len()].to_vec();
        let done = if exchange.says.is_some() { done.to_vec() } else { Vec::new() };
        let exchange = Question {
            asks: sanitize(&exchange.asks),
            says: exchange.says.as_deref().map(sanitize),
            ..exchange
        };
        Some(QuestionThread {
            exchange,
            by: sanitize(&share.by),
            at,
            before,
            done,
            with: None,
            compared: false,
        })
    }

    /// Returns the commands since the question: those of the received answer, or else the user's
    /// own.
    fn since<'a>(&'a self, log: &'a [Entry]) -> &'a [Entry] {
        if self.exchange.says.is_some() { &self.done } else { &log[self.shared(log)..] }
    }

    /// Returns how many leading entries of `log` precede the question. This is less than
    /// `before.len()` if the user branched before the question was asked.
    fn shared(&self, log: &[Entry]) -> usize {
        self.before.iter().zip(log).take_while(|(earlier, other)| earlier == other).count()
    }

    /// Returns the question and its position in `log`, to include in a new share link.
    fn placed(&self, log: &[Entry], says: Option<Str>) -> Question {
        let done = self.shared(log);
        let at = log.get(done).map_or(self.at, |next| next.at.min(self.at));
        Question { asked: Some((at - Instant::START, done as u32)), says, ..self.exchange.clone() }
    }

    /// Returns whether a second replay is still needed. An answer link is replayed twice, with and
    /// without the answer's commands, so that the results can be compared.
    pub fn compares_next(&self) -> bool {
        !self.done.is_empty() && self.with.is_none()
    }

    /// Returns the index in the link's log of the answer's first command, if it has one.
    pub fn answer_start(&self) -> Option<usize> {
        (!self.done.is_empty()).then_some(self.before.len())
    }

    /// Returns the branch that has the answer's commands, once there is one without them.
    pub fn answer_branch(&self) -> Option<BranchId> {
        self.with
    }

    /// Returns whether the question has no answer, and nothing was done in `log` since it was asked.
    pub fn is_untouched(&self, log: &[Entry]) -> bool {
        self.exchange.says.is_none() && self.since(log).is_empty()
    }

    fn state(&self, cluster: &Cluster) -> protocol::Question {
        let done = self.since(cluster.log()).iter().filter_map(done);
        protocol::Question {
            asks: self.exchange.asks.to_string(),
            about: self.exchange.about.as_deref().map(str::to_owned),
            done: done.take(DONE_MAX).collect(),
            answer: self.exchange.says.as_ref().map(|says| Reply {
                says: says.to_string(),
                by: self.by.to_string(),
                branch: self.with.map(|branch| branch.0),
            }),
        }
    }
}

/// Converts a log entry to an action that the page can offer to repeat.
fn done(entry: &Entry) -> Option<Remedy> {
    TimelineEvent::of(&entry.command).map(|what| remedy(&what))
}

/// Trims user text, removes control characters and limits its length.
fn sanitize(text: &str) -> Str {
    text.trim().chars().filter(|c| !c.is_control()).take(TEXT_CHARS_MAX).collect::<String>().into()
}

impl Run {
    /// Returns the run as it is autosaved for a reload, including an open question, lesson progress
    /// and any draft.
    pub fn kept(&self) -> Share {
        if let Some(share) = self.opening_link.as_ref().filter(|_| self.is_fast_forwarding()) {
            return (**share).clone();
        }

        // A replay runs all events of its last instant, but a time slice can end between them.
        let mut cluster = Cow::Borrowed(self.live());
        let now = cluster.now();
        if cluster.next_event().is_some_and(|next| next <= now) {
            cluster.to_mut().run_until(now);
        }

        let mut share = self.share_at(&cluster);
        if self.is_fast_forwarding() {
            let log: Vec<Entry> = cluster.log().iter().chain(&self.replay).cloned().collect();
            share.log = cluster::write_log(&log).into();
            share.outcomes.clear();
            (share.moment, share.trace) = (Some(self.fast_forward_to - Instant::START), None);
        }

        let open = self.question.as_ref().filter(|question| question.exchange.says.is_none());
        let question = open.map(|question| question.placed(cluster.log(), None));
        let session = self.last_lesson();
        Share {
            talk: question,
            step: session.map(|session| session.at() as u32 + 1),
            opened: session.map(|session| session.opened() - Instant::START),
            standing: self.lesson_progress().or(share.standing),
            recording: self.editor.as_ref().map(|editor| editor.stored.clone()).unwrap_or_default(),
            ..share
        }
    }

    /// Returns the received answer, once the run has its branch. An open question is part of the link.
    pub(crate) fn saved_answer(&self) -> Option<SavedAnswer> {
        let thread = self.question.as_ref().filter(|thread| !thread.compares_next())?;
        Some(SavedAnswer {
            question: thread.exchange.asks.to_string(),
            comment: thread.exchange.says.as_ref()?.to_string(),
            author: thread.by.to_string(),
            about: thread.exchange.about.as_deref().map(str::to_owned),
            branch: thread.with.map(|branch| branch.0),
        })
    }

    /// Shows a saved answer again, unless the run's link has one. Call this after restoring the branches.
    pub(crate) fn restore_answer(&mut self, saved: SavedAnswer) {
        let exchange = Question {
            asks: sanitize(&saved.question),
            about: saved.about.map(Str::from),
            asked: None,
            says: Some(sanitize(&saved.comment)),
        };
        let with = saved.branch.map(BranchId).filter(|id| self.branch_state(*id).is_some());

        self.question.get_or_insert(QuestionThread {
            exchange,
            by: sanitize(&saved.author),
            at: Instant::START,
            before: Vec::new(),
            done: Vec::new(),
            with,
            compared: true,
        });
    }

    /// Returns whether this run comes from the answer to a question about the run `asked`.
    pub(crate) fn answers(&self, asked: &Run) -> bool {
        let Some(question) = &self.question else { return false };
        let log = asked.live().log();

        // A link can end with a request that only it has, for the page that the Browser tab showed.
        let before = match &question.before[..] {
            [rest @ .., Entry { command: Input::Request { .. }, .. }] if !rest.is_empty() => rest,
            all => all,
        };

        // A link can lack downloads and files, so only the times of the entries are comparable.
        question.exchange.says.is_some()
            && (1..=log.len()).contains(&before.len())
            && before.iter().zip(log).all(|(theirs, ours)| theirs.at == ours.at)
            && self.origin.file().trim() == asked.origin.file().trim()
    }

    /// Sends a share of the displayed moment, as a link and as a run file.
    pub(crate) fn send_link(&self, share: Share, version: &str, out: &mut Vec<Message>) {
        let file = self.shared_file(&share, version);
        let moment = share.moment.zip(share.trace).map(|(since_start, trace)| Moment {
            at: micros(Instant::START + since_start),
            trace: format!("{trace:016x}"),
        });
        let fragment = downloads::without_repositories(share).to_link().unwrap_or_default();
        out.push(Message::Share { fragment, file, moment });
    }
}

impl Host {
    /// Handles a command for questions, answers or saving the run.
    pub(crate) fn link(&mut self, command: LinkCommand) {
        if let LinkCommand::Review { id, export, choices } = &command {
            let review =
                export_review::review(export, choices, self.run.as_ref(), &self.state.workspace);
            return self
                .out
                .push(Message::Review(Box::new(protocol::Review { id: *id, ..review })));
        }

        let view = self.shown();
        let Some(run) = &mut self.run else { return };

        // Saving leaves the cluster exactly as it is.
        if !matches!(command, LinkCommand::Save) {
            run.cluster.run_until(run.cluster.now());
        }

        match command {
            LinkCommand::Save => {
                run.save_file(&self.state.workspace, view, self.version, &mut self.out)
            }
            LinkCommand::Export(stored, files) => saving::export(stored, &files, &mut self.out),
            LinkCommand::Review { .. } => {}
            LinkCommand::Close => {
                run.question = None;
                self.send_question();
            }
            LinkCommand::Ask { asks, about } => {
                let about = about.map(Str::from);
                let question = Question { asks: sanitize(&asks), about, ..Question::default() };
                let cluster = self.state.browser.cluster_to_share(&run.cluster);
                let share = Share { view, talk: Some(question), ..run.share_at(&cluster) };
                run.send_link(share, self.version, &mut self.out);
            }
            LinkCommand::Answer { says, by } => {
                let log = run.cluster.log();
                let question = run
                    .question
                    .as_ref()
                    .map(|question| question.placed(log, Some(sanitize(&says))));
                let share =
                    Share { view, talk: question, by: sanitize(&by), ..run.share_at(&run.cluster) };
                run.send_link(share, self.version, &mut self.out);
            }
        }
    }

    /// Sends the question or answer to the page if it changed.
    pub(crate) fn send_question(&mut self) {
        let run = self.run.as_ref();
        let state = run.and_then(|run| Some(run.question.as_ref()?.state(run.live())));
        if self.sent_question != state {
            self.sent_question.clone_from(&state);
            self.out.push(Message::Question(state.map(Box::new)));
        }
    }

    /// Called when a replay finishes. For an answer link, replays the same period without the
    /// answer, then opens the comparison.
    pub(crate) fn compare_answer(&mut self, wall: f64) {
        self.send_question();
        let Some(run) = &mut self.run else { return };
        let open = |question: &&mut QuestionThread| !question.done.is_empty() && !question.compared;
        let Some(question) = run.question.as_mut().filter(open) else { return };
        if let Some(with) = question.with {
            question.compared = true;
            self.compare(Some(with), wall);
            return self.send_question();
        }

        let (number, end) = (question.before.len() as u32 + 1, run.cluster.now());
        let with = run.past.live();
        let Some(seek) = run.seek_before(number) else { return };
        let then = run.just_before(number, seek.finish());
        let now = then.now();

        run.past.rename(with, t!("branch-name-with-answer"));
        run.show(then, VecDeque::new(), now);
        run.question.iter_mut().for_each(|question| question.with = Some(with));
        self.fork(with, t!("branch-name-without-answer"), wall);
        self.run.iter_mut().for_each(|run| run.fast_forward_to = end);
    }
}
