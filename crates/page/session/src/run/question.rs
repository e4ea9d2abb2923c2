//! Questions and answers in share links.
//!
//! A question link opens at the time it was asked, and the actions from then on form the answer. An
//! answer link compares two branches side by side: with and without those actions.

use base::{Instant, Str};
use cluster::{Cluster, Command as Input, Entry};
use history::BranchId;
use protocol::{Remedy, Reply};
use scenario::{Question, Share, TimelineEvent, remedy};
use serde::{Deserialize, Serialize};

use super::Run;

/// Maximum characters in a question, an answer or a name.
const TEXT_CHARS_MAX: usize = 400;
/// Maximum number of actions listed for an answer.
const ACTIONS_MAX: usize = 60;

/// The question, and possibly the answer, that came with a link.
#[derive(Clone, Debug)]
pub(crate) struct QuestionThread {
    exchange: Question,
    /// The name of whoever answered.
    author: Str,
    /// When the question was asked.
    at: Instant,
    /// The commands before the question.
    before: Vec<Entry>,
    /// The answer's commands. Empty if there is no answer yet.
    answer_log: Vec<Entry>,
    /// The branch that contains the answer's commands.
    answer_branch: Option<BranchId>,
    /// Whether the side-by-side comparison has been opened.
    is_compared: bool,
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
        let at = share.asked_at()?;
        let exchange = share.talk.clone()?;
        let later = share.done_since(log);
        let before = log[..log.len() - later.len()].to_vec();
        let answer_log = if exchange.says.is_some() { later.to_vec() } else { Vec::new() };

        let exchange = Question {
            asks: sanitize(&exchange.asks),
            says: exchange.says.as_deref().map(sanitize),
            ..exchange
        };
        Some(QuestionThread {
            exchange,
            author: sanitize(&share.by),
            at,
            before,
            answer_log,
            answer_branch: None,
            is_compared: false,
        })
    }

    /// Returns the question for a new link.
    pub fn ask(text: &str, about: Option<String>) -> Question {
        Question { asks: sanitize(text), about: about.map(Str::from), ..Question::default() }
    }

    /// Returns a share of the displayed moment with an answer, if the run has a question.
    pub fn answer(run: &Run, text: &str, author: &str) -> Share {
        let log = run.cluster.log();
        let talk = run.question.as_ref().map(|thread| thread.for_link(log, Some(sanitize(text))));
        Share { talk, by: sanitize(author), ..run.share_at(&run.cluster) }
    }

    /// Returns the question for a saved run's link, unless it has been answered.
    pub(super) fn unanswered(&self, log: &[Entry]) -> Option<Question> {
        self.exchange.says.is_none().then(|| self.for_link(log, None))
    }

    /// Returns the received answer, once the run has its branch.
    pub(super) fn to_saved(&self) -> Option<SavedAnswer> {
        if self.compares_next() {
            return None;
        }
        Some(SavedAnswer {
            question: self.exchange.asks.to_string(),
            comment: self.exchange.says.as_ref()?.to_string(),
            author: self.author.to_string(),
            about: self.exchange.about.as_deref().map(str::to_owned),
            branch: self.answer_branch.map(|branch| branch.0),
        })
    }

    /// Restores a saved answer. `run` must have its branches already.
    pub(super) fn from_saved(saved: SavedAnswer, run: &Run) -> QuestionThread {
        let says = Some(sanitize(&saved.comment));
        QuestionThread {
            exchange: Question { says, ..QuestionThread::ask(&saved.question, saved.about) },
            author: sanitize(&saved.author),
            at: Instant::START,
            before: Vec::new(),
            answer_log: Vec::new(),
            answer_branch: saved.branch.map(BranchId).filter(|id| run.branch_state(*id).is_some()),
            is_compared: true,
        }
    }

    /// Returns whether this is the answer to a question that was asked in a run with this log.
    pub(super) fn answers(&self, log: &[Entry]) -> bool {
        // A link can end with a request that only it has, for the page that the Browser tab showed.
        let before = match &self.before[..] {
            [rest @ .., Entry { command: Input::Request { .. }, .. }] if !rest.is_empty() => rest,
            all => all,
        };

        // A link can lack downloads and files, so only the times of the entries are comparable.
        self.exchange.says.is_some()
            && (1..=log.len()).contains(&before.len())
            && before.iter().zip(log).all(|(theirs, ours)| theirs.at == ours.at)
    }

    /// Notes that the answer's commands are on this branch, and that the live one lacks them.
    pub fn set_answer_branch(&mut self, branch: BranchId) {
        self.answer_branch = Some(branch);
    }

    /// Returns the answer's branch, once, when both branches are ready to be compared.
    pub fn take_due_comparison(&mut self) -> Option<BranchId> {
        let branch = self.answer_branch?;
        let was_compared = std::mem::replace(&mut self.is_compared, true);
        (!was_compared).then_some(branch)
    }

    /// Returns the commands since the question: those of the received answer, or else the user's
    /// own.
    fn since<'a>(&'a self, log: &'a [Entry]) -> &'a [Entry] {
        if self.exchange.says.is_some() { &self.answer_log } else { &log[self.shared_count(log)..] }
    }

    /// Returns how many leading entries of `log` precede the question. This is less than
    /// `before.len()` if the user branched before the question was asked.
    fn shared_count(&self, log: &[Entry]) -> usize {
        self.before.iter().zip(log).take_while(|(earlier, other)| earlier == other).count()
    }

    /// Returns the question and its position in `log`, to include in a new share link.
    fn for_link(&self, log: &[Entry], says: Option<Str>) -> Question {
        let count = self.shared_count(log);
        let at = log.get(count).map_or(self.at, |next| next.at.min(self.at));
        Question { asked: Some((at - Instant::START, count as u32)), says, ..self.exchange.clone() }
    }

    /// Returns whether a second replay is still needed. An answer link is replayed twice, with and
    /// without the answer's commands, so that the results can be compared.
    pub fn compares_next(&self) -> bool {
        !self.answer_log.is_empty() && self.answer_branch.is_none()
    }

    /// Returns the index in the link's log of the answer's first command, if it has one.
    pub fn answer_start(&self) -> Option<usize> {
        (!self.answer_log.is_empty()).then_some(self.before.len())
    }

    /// Returns the branch that has the answer's commands, once there is one without them.
    pub fn answer_branch(&self) -> Option<BranchId> {
        self.answer_branch
    }

    /// Returns whether the question has no answer, and nothing was done in `log` since it was asked.
    pub fn is_untouched(&self, log: &[Entry]) -> bool {
        self.exchange.says.is_none() && self.since(log).is_empty()
    }

    /// Returns the thread as the page shows it.
    pub fn state(&self, cluster: &Cluster) -> protocol::Question {
        let actions = self.since(cluster.log()).iter().filter_map(repeatable_action);
        protocol::Question {
            asks: self.exchange.asks.to_string(),
            about: self.exchange.about.as_deref().map(str::to_owned),
            done: actions.take(ACTIONS_MAX).collect(),
            answer: self.exchange.says.as_ref().map(|says| Reply {
                says: says.to_string(),
                by: self.author.to_string(),
                branch: self.answer_branch.map(|branch| branch.0),
            }),
        }
    }
}

/// Converts a log entry to an action that the page can offer to repeat.
fn repeatable_action(entry: &Entry) -> Option<Remedy> {
    TimelineEvent::of(&entry.command).map(|event| remedy(&event))
}

/// Trims user text, removes control characters and limits its length.
fn sanitize(text: &str) -> Str {
    text.trim().chars().filter(|c| !c.is_control()).take(TEXT_CHARS_MAX).collect::<String>().into()
}
