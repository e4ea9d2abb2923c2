//! Messages that the worker sends to the page.

use serde::{Deserialize, Serialize};

use crate::{
    Answer, ClassReport, EditorMessage, FollowState, Found, Grid, Inspection, Key, LessonCard,
    LessonState, Micros, Op, Question, Requests, Subscription, TerminalMessage, TimeMessage, Trace,
    View,
};

/// How fast virtual time passes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Speed {
    /// This many virtual seconds per wall-clock second.
    Times(f64),
    /// As fast as the computer allows.
    Max,
}

/// The playback state that the timeline shows.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClockState {
    /// Whether the clock is running.
    pub playing: bool,
    /// The requested speed.
    pub speed: Speed,
    /// The measured speed: virtual seconds that passed in the last wall-clock second.
    pub rate: f64,
}

/// An object that a diagram can focus on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The object's key.
    pub key: Key,
    /// The display name, such as `default/web`.
    pub label: String,
}

/// Tells the page to clear a diagram, and names its new focus.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reset {
    /// The object that the diagram now focuses on.
    pub focus: Option<Key>,
}

/// The changes to one diagram in one frame.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewFrame {
    /// The diagram.
    pub view: View,
    /// If set, the page clears the diagram before it applies `ops`.
    pub reset: Option<Reset>,
    /// The diagram's summary, if it changed.
    pub answer: Option<Answer>,
    /// The diagram's grid, if it changed.
    pub grid: Option<Grid>,
    /// The objects that the diagram can focus on, if that list changed.
    pub choices: Option<Vec<Choice>>,
    /// Item changes, in order.
    pub ops: Vec<Op>,
}

/// One line of the activity log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogLine {
    /// The virtual time of the entry.
    pub at: Micros,
    /// The message.
    pub text: String,
    /// The object that the entry is about.
    pub about: Option<Key>,
    /// Whether the entry reports a problem.
    pub warning: bool,
}

/// Everything that changed since the last acknowledged frame.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    /// The sequence number, which the page returns in `Ack`.
    pub seq: u32,
    /// The virtual time of the frame.
    pub at: Micros,
    /// The playback state.
    pub clock: ClockState,
    /// The changes to each subscribed diagram.
    pub views: Vec<ViewFrame>,
    /// The diagrams of the kinds that the cluster has no object of, apart from the system's.
    pub lacking: Vec<View>,
    /// New activity log entries, oldest first.
    pub log: Vec<LogLine>,
    /// Counts of the network requests that Pods have sent since the start.
    pub requests: Requests,
    /// The changes to the diagram of the compared branch, or of the other future.
    pub beside: Vec<ViewFrame>,
    /// The progress of long work, such as starting thousands of Pods.
    pub progress: Option<Progress>,
}

/// The state of a progress bar.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    /// What is being done, as a sentence.
    pub text: String,
    /// How much is done, from 0 to 1.
    pub done: f64,
    /// Whether a run is being opened, which the user can cancel.
    pub is_opening: bool,
}

/// One line of output from applying manifests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppliedLine {
    /// The line as kubectl prints it: `deployment.apps/web configured`.
    pub text: String,
    /// The object that was applied.
    pub key: Option<Key>,
}

/// A diagnostic for the editor's text, with its position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    /// The 1-based line, or 0 if unknown.
    pub line: u32,
    /// The 1-based column, or 0 if unknown.
    pub column: u32,
    /// The error message.
    pub message: String,
    /// How to fix the line, in a plain sentence. Empty if unknown.
    pub advice: String,
}

/// A fingerprint of a run at one time. Runs with equal fingerprints made the same writes at the
/// same times.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moment {
    /// The virtual time.
    pub at: Micros,
    /// The trace hash, in hexadecimal digits.
    pub trace: String,
}

/// The state of a file that the worker failed to download.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Download {
    /// The worker has given up, and refuses whatever needed the file.
    Failed,
    /// The worker can't continue without the file, and keeps trying.
    Retrying,
    /// A retry has succeeded.
    Done,
}

/// A message from the worker to the page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Message {
    /// The worker has started. Sent before any command arrives.
    Loaded {
        /// The worker's build version.
        build: String,
    },
    /// The cluster is running.
    Ready {
        /// The simulated Kubernetes version.
        version: String,
        /// The seed, as text.
        seed: String,
        /// The built-in lessons.
        lessons: Vec<LessonCard>,
        /// Their order among the chapters of the guide.
        path: crate::LearningPath,
        /// The diagram to show first, if the scenario names one.
        show: Option<Subscription>,
        /// The step of the lecture that the cluster plays, if any.
        scene: Option<crate::SceneAddress>,
    },
    /// A message about the lecture.
    Scene(crate::SceneMessage),
    /// An author's course, from [`Command::Open`](crate::Command::Open).
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Course(Box<crate::Course>),
    /// A new [`Exam`](crate::Exam), as text.
    ExamDrawn(String),
    /// A message about an assignment or an exam.
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Class(crate::ClassMessage),
    /// The requested cluster could not be created, for example from a damaged link. The default
    /// cluster runs instead.
    Refused {
        /// The error message.
        reason: String,
    },
    /// A download failed or recovered. Sent by the worker's loader script.
    Download(Download),
    /// Asks the page for a download, which it answers with [`Command::Fetched`](crate::Command::Fetched).
    Fetch(crate::FetchRequest),
    /// An informational notice about the opened cluster.
    Notice {
        /// The message.
        text: String,
    },
    /// Incremental diagram updates.
    Frame(Box<Frame>),
    /// Terminal output.
    Terminal(TerminalMessage),
    /// The result of applying manifests.
    Applied {
        /// One line per applied document.
        lines: Vec<AppliedLine>,
        /// The errors. A document with an error is not applied at all.
        problems: Vec<Problem>,
    },
    /// A command or an apply from the editor has created several workloads.
    WorkloadsCreated,
    /// The user's command opens the Resources table.
    OpenResources,
    /// The user's command has named or changed an object, or sent a request.
    Subject(crate::Subject),
    /// A response to an editor request.
    Editor(EditorMessage),
    /// A change in the run's files.
    Files(crate::FileMessage),
    /// The inspected object. Sent again whenever it changes.
    Inspection(Box<Inspection>),
    /// Search results.
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Found(Found),
    /// The cluster's problems. Sent whenever they change.
    Problems(crate::ProblemList),
    /// The visible part of the Resources table. Sent whenever it changes.
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Resources(Box<crate::ResourceTable>),
    /// The contents of the open Manifest pane. Sent whenever they change.
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Manifest(Box<crate::Manifest>),
    /// The state or a result of the resilience test.
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Resilience(crate::ResilienceMessage),
    /// The state of the tutorial.
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Tutorial(crate::TutorialMessage),
    /// The trace of a network request.
    Trace(Box<Trace>),
    /// The page that the Browser tab loaded.
    WebPage(Box<crate::WebPage>),
    /// The address that the empty Browser tab offers, if the user has a Service.
    SuggestedUrl(Option<String>),
    /// A user action changed the cluster, and Follow can step through its effects.
    Changed {
        /// The ID of the terminal command, or `None` if the change came from the editor.
        line: Option<u32>,
        /// The command number to pass to Follow.
        number: u32,
        /// The time of the change.
        at: Micros,
    },
    /// A terminal command sent a network request that Follow can step through.
    Asked {
        /// The ID of the terminal command.
        line: u32,
        /// The ID of the request's trace.
        number: u32,
    },
    /// A terminal command led to a decision that a diagram explains: a refusal by the API server, or a
    /// request from a container.
    Decided {
        /// The ID of the terminal command.
        line: u32,
        /// The decision.
        decision: crate::DecisionId,
    },
    /// The state of Follow, sent at each step. `None` when Follow ends and the clock resumes.
    Follow(Option<Box<FollowState>>),
    /// A message about history and branches.
    Time(TimeMessage),
    /// What an export reveals.
    Review(Box<crate::Review>),
    /// A share link.
    Share {
        /// The fragment, with its `#`. Empty if the run is too long for a link.
        fragment: String,
        /// The same as a run file. `None` if the link is only the address of a course.
        file: Option<String>,
        /// The time and fingerprint at which the link opens, or `None` for the start of the run.
        moment: Option<Moment>,
    },
    /// The question or answer from a link. Sent whenever it changes, and as `None` once it is
    /// dismissed.
    #[serde(rename = "Talk")]
    Question(Option<Box<Question>>),
    /// The serialized run. [`Start::File`](crate::Start::File) loads it again.
    Saved {
        /// The file contents.
        text: String,
    },
    /// A link's run has been replayed up to the link's time.
    Repeated {
        /// The fingerprint of the replayed run.
        moment: Moment,
        /// True if the run is identical, false if there are `differences`, and otherwise `None`.
        same: Option<bool>,
        /// A sentence about each command that now behaves differently.
        differences: Vec<String>,
        /// The files that the sender took out of the link. Empty if the run is identical anyway.
        removed_files: Vec<String>,
    },
    /// Asks the page to go to this URL fragment, because the user has pasted or dropped a link.
    OpenLink(String),
    /// The actions of a link's author, oldest first. Sent just before `Repeated`.
    LinkSteps(Vec<crate::Milestone>),
    /// The current lesson, if any.
    #[serde(deserialize_with = "crate::modules::Rest::read_option")]
    Lesson(Option<Box<LessonState>>),
    /// Answers [`crate::FileCommand::ShowSolution`].
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Solution(crate::Solution),
    /// The next [`Message::Ready`] replaces the learner's commands with the lesson's solutions.
    Rebuilding,
    /// The next run belongs to a lesson or tutorial that the user has dropped, and gets its own address.
    NewActivity,
    /// An update for the lesson editor.
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    Author(crate::AuthorMessage),
    /// An answer to [`Command::PreviewScene`](crate::Command::PreviewScene).
    #[serde(deserialize_with = "crate::modules::Rest::read")]
    ScenePreview(crate::PreviewMessage),
    /// A submission code for the teacher.
    #[serde(rename = "HandIn")]
    Submission {
        /// The code.
        code: String,
    },
    /// The progress of one part of the grading, or the report on all parts.
    Graded {
        /// The number of submissions replayed so far.
        done: u32,
        /// The total number of submissions.
        of: u32,
        /// The report, once all submissions are graded.
        #[serde(deserialize_with = "crate::modules::Rest::read_option")]
        report: Option<Box<ClassReport>>,
    },
    /// A benchmark's result, as JSON.
    Bench {
        /// The JSON text.
        json: String,
    },
    /// The simulator violated one of its invariants and stopped.
    Crashed {
        /// The panic message.
        message: String,
        /// The seed.
        seed: String,
        /// The crash report: all actions taken on the cluster, which is enough to replay the run.
        log: String,
    },
}
