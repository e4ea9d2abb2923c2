//! Other moments of a run, and the branches that it took.

use serde::{Deserialize, Serialize};

use crate::{Cause, Key, Micros};

/// A value that somebody points at.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Value {
    /// A field of the object: `status.readyReplicas`.
    Field(String),
    /// A line of its YAML, from 0.
    Line(u32),
    /// What the page calls it: `Ready`.
    Named(String),
}

/// What the page asks about time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TimeCommand {
    /// Shows a moment, to look at. What runs waits meanwhile.
    Go {
        /// Of which branch; none for the one that is shown.
        branch: Option<u32>,
        /// When. At the end of the branch that runs it is the present.
        at: Micros,
    },
    /// Shows a moment so much later than the one that is shown, or that will be; earlier if it is negative.
    Walk(i64),
    /// Shows the next moment at which something was written, or the one before.
    Event {
        /// The one before.
        back: bool,
        /// Only what was written to this object counts.
        about: Option<Key>,
    },
    /// Shows the present again.
    Now,
    /// What runs goes on at once to where the next timer fires.
    Timer,
    /// Goes on with another branch where it was left.
    Switch(u32),
    /// Calls a branch by another name.
    Rename {
        /// Which one.
        branch: u32,
        /// The name.
        name: String,
    },
    /// Goes on from just before the last thing that was done.
    Undo,
    /// Goes on with the branch that the last undo has left.
    Redo,
    /// Puts another branch beside the one that is shown, in step with it; none takes it away.
    Compare(Option<u32>),
    /// Asks who wrote a value, and why.
    Who {
        /// The object.
        key: Key,
        /// The value.
        value: Value,
    },
    /// Shows a stretch of the run in the lanes of the race; none leaves it to the diagram.
    TimeRange(Option<(Micros, Micros)>),
    /// Asks for a link to what runs, to be kept for a reload.
    Keep,
}

/// What stands out on a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Sort {
    /// Somebody changed something.
    UserAction,
    /// Something broke, or was put right.
    Fault,
    /// A step of a lesson began.
    Step,
}

/// Something that stands out on a branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Milestone {
    /// When.
    pub at: Micros,
    /// What, in words.
    pub text: String,
    /// What sort of thing.
    pub sort: Sort,
}

/// One way that the run took.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Branch {
    /// Its number, which is never used again.
    pub id: u32,
    /// What people call it.
    pub name: String,
    /// The branch that it left, and when.
    pub from: Option<(u32, Micros)>,
    /// How far it has come; the one that runs goes on.
    pub end: Micros,
    /// What stands out on it, since the start of the run.
    pub milestones: Vec<Milestone>,
}

/// When two branches parted; `from` knows which one a branch left, and when.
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

/// The moment that one looks at.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Look {
    /// Of which branch.
    pub branch: u32,
    /// When.
    pub at: Micros,
    /// The present.
    pub now: Micros,
    /// How much of the way there is done, from 0 to 1; none once it is shown.
    pub progress: Option<f64>,
}

/// Who wrote a value, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Written {
    /// The object.
    pub key: Key,
    /// The value with its name: `readyReplicas is 2`.
    pub value: String,
    /// From what is seen back to what caused it; at most five.
    pub causes: Vec<Cause>,
}

/// How often pods asked others over the network.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requests {
    /// All of them.
    pub all: u64,
    /// Those without an answer.
    pub lost: u64,
}

/// Something that two branches do not have alike, at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Differs {
    /// The object.
    pub about: Key,
    /// What it is called: `Pod default/web`.
    pub title: String,
    /// The field; empty for an object that only one has.
    pub field: String,
    /// What it is on the branch that is shown, and on the one beside it.
    pub sides: [String; 2],
}

/// Two branches beside each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Compared {
    /// The one beside the one that is shown.
    pub branch: u32,
    /// When they parted.
    pub parted: Micros,
    /// The first thing that only one of them did: when, to which object, and what each did.
    pub first: Option<(Micros, Key, [String; 2])>,
    /// What differs at this moment; of much the first.
    pub differs: Vec<Differs>,
    /// How many objects differ in all.
    pub count: u32,
    /// Requests since they parted.
    pub requests: [Requests; 2],
}

/// What the worker tells of time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum TimeMessage {
    /// All branches, oldest first, whenever one of them changed.
    Branches {
        /// The branch that runs.
        runs: u32,
        /// All of them.
        all: Vec<Branch>,
        /// What [`TimeCommand::Undo`] would take back, and what [`TimeCommand::Redo`] would do again.
        undo: [Option<String>; 2],
    },
    /// What one looks at; none for the present.
    Look(Option<Look>),
    /// Who wrote the value that was asked about.
    Written(Written),
    /// What differs, as often as it changes; none once nothing is compared.
    Compared(Option<Box<Compared>>),
    /// A link to what runs.
    Kept {
        /// The fragment, with its `#`.
        fragment: String,
    },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn branches_parted_where_the_first_of_them_left_the_other_or_what_both_come_from() {
        let from = |id: u32| [None, Some((0, 20)), Some((1, 15)), Some((0, 30))][id as usize];
        let found = [(0, 1), (0, 2), (2, 1), (3, 2)].map(|(one, other)| parted(from, one, other));
        assert_eq!(found, [20, 15, 15, 15]);
    }
}
