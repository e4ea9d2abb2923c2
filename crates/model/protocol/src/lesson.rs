//! Lesson state for the page: text blocks, checks, quizzes and lesson commands.

use serde::{Deserialize, Serialize};

use crate::{Key, Kind, Locks, Subscription, TextNode, UserAction};

/// A lesson's entry in the lesson list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonCard {
    /// The name used in links.
    pub name: String,
    /// The title.
    pub title: String,
    /// The estimated duration.
    pub minutes: u32,
    /// The concepts that the lesson covers.
    pub concepts: Vec<String>,
    /// Whether this is an incident: a broken cluster, titled with a user's complaint.
    pub incident: bool,
    /// The ID of the track that a class link assigns it with, or the title of its track in an author's
    /// course. Empty for other custom lessons.
    pub track: String,
    /// An incident's difficulty, from 1 to 3. Otherwise 0.
    pub level: u8,
    /// The number that identifies the lesson in progress codes.
    pub number: u32,
    /// The lesson's translations, as `(language, title)` pairs.
    pub languages: Vec<(String, String)>,
}

/// The type of a token in highlighted YAML.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum YamlToken {
    /// Values, punctuation and whitespace.
    Plain,
    /// A mapping key.
    Key,
    /// A comment.
    Comment,
    /// The number of a callout, written as `# (1)`. It isn't part of the YAML.
    Callout,
}

/// The state of one check in a lesson step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckState {
    /// The description of the check.
    pub text: String,
    /// Whether the check passes.
    pub done: bool,
    /// Whether this is an invariant: it holds at the start and must still hold at the end.
    pub kept: bool,
    /// The reason that the check does not pass yet.
    pub why: String,
}

/// A multiple-choice question at the end of a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quiz {
    /// The question.
    pub ask: Vec<TextNode>,
    /// The answers in display order, each with its index in the lesson file.
    pub options: Vec<(u32, Vec<TextNode>)>,
    /// The chosen answer's index in the lesson file, and whether it is correct.
    pub answered: Option<(u32, bool)>,
    /// Why the chosen answer is right or wrong. May be empty.
    pub explanation: Vec<TextNode>,
}

/// A question that the student answers by selecting a diagram item, before the cluster reveals the
/// outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prediction {
    /// The question.
    pub ask: String,
    /// The kind of item to select, as the prefix of its key.
    pub pick: String,
    /// The keys of the selectable items. Empty once it is too late to answer.
    pub choices: Vec<Key>,
    /// The student's prediction.
    pub picked: Option<String>,
    /// The actual outcome.
    pub came: Option<String>,
    /// Whether the prediction was correct.
    pub right: bool,
}

impl Prediction {
    /// Returns the name of an item as an answer: `web-0`, `shop/web-0`, `kubelet of node-2`.
    pub fn called(key: &str) -> String {
        match key.split_once('/') {
            Some(("part", name)) => name.replacen('/', " of ", 1),
            Some((_, name)) => name.strip_prefix("default/").unwrap_or(name).to_owned(),
            None => key.to_owned(),
        }
    }
}

/// A step's solution, compared with the learner's files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Solution {
    /// The index of the step.
    pub step: u32,
    /// What to do, in order.
    pub actions: Vec<SolutionAction>,
}

/// One part of a [`Solution`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SolutionAction {
    /// A command or a fault.
    Perform(Remedy),
    /// An edit, which [`crate::FileCommand::MakeChange`] makes.
    Change {
        /// The file, or the object that `kubectl edit` opens.
        name: String,
        /// The hunks of a unified diff. Empty if the edit has been made already.
        diff: String,
    },
}

/// One action in a step's solution.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remedy {
    /// A description of the action, or the command as typed.
    pub text: String,
    /// The action, if the page can perform it.
    pub deed: Option<UserAction>,
    /// The highlighted YAML that the action applies. Empty for other actions.
    pub manifest: Vec<(YamlToken, String)>,
}

/// The passage of a step's text that says what to do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepTask {
    /// The index of its block.
    pub block: u32,
    /// Its instruction, without buttons and links.
    pub summary: Vec<TextNode>,
}

/// The state of one lesson step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepState {
    /// The name used in links.
    pub name: String,
    /// The step's text.
    pub text: Vec<TextNode>,
    /// The task, which the page keeps in sight while the text is scrolled above it.
    pub task: Option<StepTask>,
    /// The checks.
    pub checks: Vec<CheckState>,
    /// The hints that have been revealed so far.
    pub hints: Vec<Vec<TextNode>>,
    /// The number of further hints that the learner can ask for.
    pub hints_left: u32,
    /// The prediction question, if any.
    pub predict: Option<Prediction>,
    /// The explanation, if the step can no longer be completed.
    pub failed: Option<Vec<TextNode>>,
    /// The solution as the lesson file has it. The page shows a [`Solution`] instead.
    pub solution: Vec<Remedy>,
    /// The quiz, if any.
    pub quiz: Option<Quiz>,
    /// Whether to hide the summary under the diagram, which would name the fault.
    pub hide_diagnosis: bool,
    /// Whether the learner skipped the step, which then earns nothing.
    pub skipped: bool,
    /// Whether every check passed and the quiz is answered.
    pub done: bool,
}

/// An unmet goal of the current step, which diagrams highlight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GoalMarker {
    /// Items that still have to be created.
    Missing {
        /// The kind of the items.
        kind: Kind,
        /// Their name, or for Pods the name of their owner.
        name: String,
        /// The number of missing items.
        count: u32,
    },
    /// An item that is not yet in the required state.
    Wrong(Key),
}

/// The state of the current lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonState {
    /// The lesson's metadata.
    pub card: LessonCard,
    /// The 0-based index of the current step.
    pub at: u32,
    /// All steps up to and including the current one.
    pub steps: Vec<StepState>,
    /// The total number of steps.
    pub count: u32,
    /// Suggestions to show after the lesson is complete.
    pub next: Vec<TextNode>,
    /// Whether the last step is complete.
    pub done: bool,
    /// The unmet goals of the current step.
    pub aims: Vec<GoalMarker>,
    /// The number of actions taken so far, and the number in the steps' own solutions.
    pub effort: (u32, u32),
    /// The current step's diagram, and the object in focus.
    pub show: Option<Subscription>,
    /// The file that the current step opens in the editor.
    pub file: Option<String>,
    /// Whether the diagrams offer handles in the current step.
    pub has_handles: bool,
    /// Set if the current step's checks will pass without another command.
    pub wait: Option<Wait>,
}

impl LessonState {
    /// Returns whether the current step is a diagnosis that the learner has yet to solve.
    pub fn is_diagnosing(&self) -> bool {
        self.steps.last().is_some_and(|step| step.hide_diagnosis)
    }

    /// Returns the number of steps that were completed, and not skipped.
    pub fn steps_earned(&self) -> u32 {
        let passed = (0..).zip(&self.steps).filter(|(index, step)| *index < self.at || step.done);
        passed.filter(|(_, step)| !step.skipped).count() as u32
    }
}

/// What a correct solution is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Wait {
    /// The kubelet's next attempt to pull an image or restart a container.
    Backoff,
    /// Anything else, such as a rollout.
    Cluster,
}

/// Commands that control a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LessonCommand {
    /// Starts the lesson with this link, on a new cluster.
    Start(String),
    /// Opens the next step.
    Next,
    /// Answers the current step's quiz with an option's index in the lesson file.
    Answer(u32),
    /// Answers the current step's prediction with a diagram item.
    Predict(Key),
    /// Reveals the next hint.
    Hint,
    /// Runs the current step's solution and opens the next step.
    Skip,
    /// Speeds up the clock until the checks pass. See [`LessonState::wait`].
    FastForward,
    /// Rewinds to a start of the current step from which it can be solved.
    Again,
    /// Restarts the lesson from its first step.
    Anew,
    /// Creates a submission code for the teacher.
    #[serde(rename = "HandIn")]
    Submit {
        /// The student's name.
        name: String,
        /// The features that the class link hid.
        locks: Locks,
    },
    /// Leaves the lesson and keeps the cluster.
    Leave,
    /// Resumes the lesson that was left.
    Return,
}
