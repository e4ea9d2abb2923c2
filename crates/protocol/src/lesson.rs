//! Lessons as the page shows them: prose in blocks, checks with their state.

use serde::{Deserialize, Serialize};

use crate::{Fault, Key, Kind, Locks, UserAction};

/// A lesson on a card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonCard {
    /// Its name in links.
    pub name: String,
    /// Its title.
    pub title: String,
    /// How long it takes.
    pub minutes: u32,
    /// What it is about.
    pub concepts: Vec<String>,
    /// It is a broken cluster, and its title is the complaint of somebody who uses it.
    pub incident: bool,
    /// Its number in the code of what somebody has done.
    pub number: u32,
    /// Other languages that it speaks, with its title there.
    pub languages: Vec<(String, String)>,
}

/// A piece of a line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Span {
    /// Plain words.
    Text(String),
    /// Words that matter.
    Strong(String),
    /// Words that are stressed.
    Emphasis(String),
    /// Words, and the address on the web that they lead to.
    Link(String, String),
    /// A name or a value.
    Code(String),
    /// A command line that runs when clicked.
    Run(String),
    /// Text that is copied when clicked.
    Copy(String),
    /// Something that breaks or mends a part of the cluster when clicked.
    Do(String, Fault),
}

/// A piece of prose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Block {
    /// A heading inside the text.
    Heading(String),
    /// A paragraph.
    Paragraph(Vec<Span>),
    /// A list.
    List(Vec<Vec<Span>>),
    /// A list that counts, from this number on.
    Numbered(u32, Vec<Vec<Span>>),
    /// Lines of code.
    Code(String),
}

/// One check of a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckState {
    /// What is looked for.
    pub text: String,
    /// It was found.
    pub done: bool,
    /// It is so from the start, and has to be so in the end.
    pub kept: bool,
    /// Why it was not, yet.
    pub why: String,
}

/// A question at the end of a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quiz {
    /// The question.
    pub ask: String,
    /// The answers to choose from.
    pub options: Vec<String>,
    /// What was answered, and whether that was right.
    pub answered: Option<(u32, bool)>,
}

/// A question that is answered on the stage, before the cluster answers it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prediction {
    /// The question.
    pub ask: String,
    /// The kind of item to tap, as keys begin with it.
    pub pick: String,
    /// The keys of the items to choose from; none once it is too late for that.
    pub choices: Vec<Key>,
    /// What was foretold.
    pub picked: Option<String>,
    /// What came.
    pub came: Option<String>,
    /// Both are the same.
    pub right: bool,
}

impl Prediction {
    /// What the item of a key is called as an answer: `web-0`, `shop/web-0`, `kubelet of node-2`.
    pub fn called(key: &str) -> String {
        match key.split_once('/') {
            Some(("part", name)) => name.replacen('/', " of ", 1),
            Some((_, name)) => name.strip_prefix("default/").unwrap_or(name).to_owned(),
            None => key.to_owned(),
        }
    }
}

/// One thing that solves a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remedy {
    /// In words; a command line as it is typed.
    pub text: String,
    /// How the page does it; none where it cannot.
    pub deed: Option<UserAction>,
}

/// One step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepState {
    /// Its name in links.
    pub name: String,
    /// The prose.
    pub text: Vec<Block>,
    /// The checks.
    pub checks: Vec<CheckState>,
    /// The hints that are due.
    pub hints: Vec<Vec<Span>>,
    /// What to foretell.
    pub predict: Option<Prediction>,
    /// Why it cannot be won any more, if that is so.
    pub failed: Option<Vec<Span>>,
    /// What solves it, shown on demand.
    pub solution: Vec<Remedy>,
    /// The question.
    pub quiz: Option<Quiz>,
    /// Every check passed and the question is answered.
    pub done: bool,
}

/// Something that a step still misses, for the stage to show.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GoalMarker {
    /// Items that are to come.
    Missing {
        /// What they are.
        kind: Kind,
        /// Their name; of pods that of their owner.
        name: String,
        /// How many.
        count: u32,
    },
    /// An item that is not yet as it should be.
    Wrong(Key),
}

/// A lesson that runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonState {
    /// Its card.
    pub card: LessonCard,
    /// The step that is open, from 0.
    pub at: u32,
    /// All steps up to the open one, and it.
    pub steps: Vec<StepState>,
    /// How many steps there are.
    pub count: u32,
    /// What to try when it is done.
    pub next: Vec<Block>,
    /// The last step is done.
    pub done: bool,
    /// What the open step still misses.
    pub aims: Vec<GoalMarker>,
    /// How many things were done for the lesson, and how many its shortest way has.
    pub effort: (u32, u32),
}

/// What somebody asks who writes a lesson by doing it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecordCommand {
    /// The lesson starts with the cluster as it is now.
    Begin,
    /// The open step ends here.
    EndStep {
        /// What it tells, in Markdown; its commands where this is empty.
        text: String,
    },
    /// Write the file, open it in the editor, and let the lesson run.
    Write {
        /// The title.
        title: String,
        /// What the last step tells.
        text: String,
    },
    /// Forget what was recorded.
    Discard,
    /// The text of the editor has changed: the lesson that runs goes on with it.
    Revise(String),
}

/// How far a recording is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recording {
    /// The open step, from 1.
    pub step: u32,
    /// What was done in it.
    pub done: Vec<Remedy>,
}

/// What the page asks about lessons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LessonCommand {
    /// Start one, on its own cluster, by its address.
    Start(String),
    /// Open the next step.
    Next,
    /// Answer the question of the open step.
    Answer(u32),
    /// Foretell what the open step asks for, with an item of the stage.
    Predict(Key),
    /// Go back to where the open step began.
    Again,
    /// Begin the lesson anew, at its first step.
    Anew,
    /// Make a code of what was done, for the teacher.
    HandIn {
        /// Whose it is.
        name: String,
        /// What the class link had locked.
        locks: Locks,
    },
    /// Leave; the cluster stays.
    Leave,
    /// Go on with the lesson that was left.
    Return,
}
