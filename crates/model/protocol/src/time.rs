//! Time travel: viewing earlier points of a run, and switching between or comparing its branches.

use serde::{Deserialize, Serialize};

use crate::{Cause, Futures, FuturesCommand, Key, Micros};

/// Identifies a displayed value whose origin the user asks about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Value {
    /// A field path, such as `status.readyReplicas`.
    Field(String),
    /// The name of a summary row, such as `Ready`, or the text of a count in a diagram.
    Named(String),
}

/// Commands for history and branches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TimeCommand {
    /// Shows the cluster at a given time, read-only. The live run is paused meanwhile.
    Go {
        /// The branch, or `None` for the one being shown.
        branch: Option<u32>,
        /// The virtual time. The end of the live branch is the present.
        at: Micros,
    },
    /// Seeks by this many microseconds from the time being shown or sought. Negative values seek
    /// backward.
    Walk(i64),
    /// Seeks to the next or previous write.
    Event {
        /// Whether to seek backward.
        back: bool,
        /// If set, only writes to this object count.
        about: Option<Key>,
    },
    /// Returns to the present.
    Now,
    /// Advances the live run to the next timer.
    Timer,
    /// Makes another branch the live one, resuming where it stopped.
    Switch(u32),
    /// Renames a branch.
    Rename {
        /// The branch ID.
        branch: u32,
        /// The new name.
        name: String,
    },
    /// Deletes a branch that isn't live.
    Delete(u32),
    /// Resumes from just before the last user action.
    Undo,
    /// Returns to the branch that the last undo left.
    Redo,
    /// Shows another branch side by side with the current one, at the same time. `None` ends the
    /// comparison.
    Compare(Option<u32>),
    /// Opens, changes or closes two futures.
    Futures(FuturesCommand),
    /// Asks which component wrote a value, and why.
    Who {
        /// The object.
        key: Key,
        /// The value.
        value: Value,
    },
    /// Selects the time range of the Pod timeline. With `None`, the diagram chooses one.
    TimeRange(Option<(Micros, Micros)>),
    /// Requests the whole run as text, which the page stores to survive a reload.
    Keep,
    /// Replaces the annotations that are saved with a run.
    Annotate {
        /// The number from [`TimeMessage::Annotated`]. Another run may have opened since.
        run: u32,
        /// The annotations.
        annotations: Annotations,
        /// Whether the user has changed them, so that even a run without commands is worth saving.
        is_edit: bool,
    },
}

/// What only the page knows about a run. The worker saves it with the run, in the page's formats.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Annotations {
    /// The terminal's tabs, commands and output.
    pub terminal: String,
    /// The bookmarks, each with the ID of its branch.
    pub bookmarks: Vec<(u32, String)>,
}

impl Annotations {
    /// Ends a record of [`Annotations::terminal`].
    pub const RECORD: char = '\u{1e}';
    /// Separates the fields of a record, which start with its tag and its text.
    pub const FIELD: char = '\u{1f}';

    /// Returns the terminal's commands and output as plain text.
    pub fn terminal_text(&self) -> String {
        let mut text = String::new();
        for record in self.terminal.split(Self::RECORD) {
            let mut fields = record.split(Self::FIELD);
            match (fields.next(), fields.next()) {
                (Some("p"), Some(output)) => text.push_str(output),
                (Some("$" | "!" | "#"), Some(line)) => text.extend(["\n", line, "\n"]),
                _ => {}
            }
        }
        text
    }
}

/// Starts the line of a saved run that has everything besides its current branch.
pub const ATTACHMENTS: &str = "#+ ";

/// Returns the link or run file in a saved run, without the line of [`ATTACHMENTS`].
pub fn current_branch(saved: &str) -> String {
    let lines: Vec<&str> =
        saved.split('\n').filter(|line| !line.starts_with(ATTACHMENTS)).collect();
    lines.join("\n")
}

/// The kind of a [`Milestone`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Sort {
    /// A user changed the cluster.
    UserAction,
    /// A fault was injected or repaired.
    Fault,
    /// A lesson step began.
    Step,
}

/// A notable event on a branch, marked on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Milestone {
    /// The virtual time of the event.
    pub at: Micros,
    /// The description.
    pub text: String,
    /// The kind of event.
    pub sort: Sort,
}

/// One branch of a run's history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Branch {
    /// The branch ID. IDs are never reused.
    pub id: u32,
    /// The display name.
    pub name: String,
    /// The parent branch and the time of the fork.
    pub from: Option<(u32, Micros)>,
    /// The latest time that the branch has reached. Keeps growing for the live branch.
    pub end: Micros,
    /// The branch's milestones since the start of the run.
    pub milestones: Vec<Milestone>,
}

/// Returns the time at which two branches diverged. `from` returns a branch's parent and fork time.
pub fn parted(from: impl Fn(u32) -> Option<(u32, Micros)>, one: u32, other: u32) -> Micros {
    let way = |id: u32| {
        let mut way = vec![(id, Micros::MAX)];
        while let Some(&(id, until)) = way.last()
            && let Some((of, at)) = from(id)
        {
            way.push((of, at.min(until)));
        }
        way
    };
    let others = way(other);
    let shared = |(id, at): (u32, Micros)| {
        others.iter().find(|(its, _)| *its == id).map(|(_, its)| at.min(*its))
    };
    way(one).into_iter().find_map(shared).unwrap_or(0)
}

/// The point in history that is being viewed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Look {
    /// The branch ID.
    pub branch: u32,
    /// The virtual time being viewed.
    pub at: Micros,
    /// The virtual time of the present.
    pub now: Micros,
    /// The progress of the seek, from 0 to 1. `None` once it has finished.
    pub progress: Option<f64>,
    /// The estimated seconds until a slow seek finishes.
    pub seconds_left: Option<u32>,
}

/// The origin of a value: who wrote it, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Written {
    /// The object.
    pub key: Key,
    /// The field and its value: `readyReplicas is 2`.
    pub value: String,
    /// The chain of causes, from the value back to its root cause.
    pub causes: Vec<Cause>,
    /// What a replay without the root cause showed. Empty if there was no replay.
    pub replay: String,
}

impl Written {
    /// Returns whether one of the causes already has this text.
    pub fn says(&self, text: &str) -> bool {
        self.causes.iter().any(|cause| cause.text.contains(text) || cause.said.contains(text))
    }
}

/// Counts of the network requests from Pods and from outside the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requests {
    /// The total number of requests.
    pub all: u64,
    /// The number of requests that got no response or a server error.
    pub lost: u64,
}

impl Requests {
    /// Returns the requests that were sent after the counts were `earlier`.
    pub fn since(self, earlier: Requests) -> Requests {
        Requests {
            all: self.all.saturating_sub(earlier.all),
            lost: self.lost.saturating_sub(earlier.lost),
        }
    }
}

/// A difference between two branches at one time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Differs {
    /// The object.
    pub about: Key,
    /// The object's display name: `Pod default/web`.
    pub title: String,
    /// The field path. Empty if the object exists on only one branch.
    pub field: String,
    /// The value on the shown branch and on the comparison branch.
    pub sides: [String; 2],
}

/// A comparison of two branches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Compared {
    /// The ID of the comparison branch.
    pub branch: u32,
    /// The time at which the branches diverged.
    pub parted: Micros,
    /// The first divergent write: its time, its object, and what each branch did.
    pub first: Option<(Micros, Key, [String; 2])>,
    /// The differences at the current time, truncated if there are many.
    pub differs: Vec<Differs>,
    /// How each object differs, for marking it in the diagrams. Truncated if there are many.
    pub marks: Vec<(Key, Difference)>,
    /// The total number of objects that differ.
    pub count: u32,
    /// Each branch's request counts since they diverged.
    pub requests: [Requests; 2],
}

/// How an object on the comparison branch differs from the displayed branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Difference {
    /// Only the comparison branch has the object.
    Added,
    /// Only the displayed branch has the object.
    Removed,
    /// Both have the object, with different fields.
    Changed,
}

/// Messages about history and branches.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum TimeMessage {
    /// All branches, oldest first. Sent whenever one changes.
    Branches {
        /// The ID of the live branch.
        runs: u32,
        /// The branches.
        all: Vec<Branch>,
        /// Descriptions of the actions that [`TimeCommand::Undo`] and [`TimeCommand::Redo`] would
        /// affect.
        undo: [Option<String>; 2],
    },
    /// The point in history being viewed, or `None` for the present.
    Look(Option<Look>),
    /// The response to [`TimeCommand::Who`].
    Written(Written),
    /// The current comparison. Sent whenever it changes, and as `None` when it ends.
    Compared(Option<Box<Compared>>),
    /// The two futures of the displayed moment, if it has them. Sent whenever they change.
    Futures(Option<Box<Futures>>),
    /// The number of the run that just booted, and its annotations if it was saved with any.
    Annotated(u32, Option<Annotations>),
    /// The response to [`TimeCommand::Keep`].
    Kept {
        /// The fragment, with its `#`, or a run file if the run is too long for a link, and then
        /// the line of [`ATTACHMENTS`]. [`Start::Share`](crate::Start::Share) opens both.
        fragment: String,
        /// The shorter text for an LMS, if there is one. It has only the current branch, and lacks the
        /// lesson file of a [SCORM package](crate::ClassCommand::Package). There, `Start::Share`
        /// opens this too.
        actions: Option<String>,
        /// The title of the run's scenario.
        title: String,
        /// A description of the last action.
        detail: String,
        /// Whether the number of actions or the lesson's progress differs from the previous one's.
        has_progressed: bool,
    },
    /// The live run has advanced since the page last asked for it.
    Elapsed {
        /// The current time, if the run has been idle for too long to be worth saving.
        unsaved_until: Option<Micros>,
    },
    /// The run no longer fits in a link. Sent once per run.
    TooLong,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn branches_diverge_at_their_earliest_fork() {
        let from = |id: u32| [None, Some((0, 20)), Some((1, 15)), Some((0, 30))][id as usize];
        let found = [(0, 1), (0, 2), (2, 1), (3, 2)].map(|(one, other)| parted(from, one, other));
        assert_eq!(found, [20, 15, 15, 15]);
    }
}
