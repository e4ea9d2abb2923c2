//! Scenario and lesson files, checks and share links.
//!
//! A [`Scenario`] defines how a run starts: a cluster, a seed, image behaviors, manifests and a
//! timeline. A lesson adds steps with text and [`Check`]s. A [`Share`] holds a scenario and the
//! user's actions, compact enough for a link. [`copy`] creates a scenario from the objects of a
//! real cluster.
//!
//! A [`Script`] is a Markdown file of commands and their expected output, which serves as both
//! documentation and a test.
//!
//! Checks read the cluster through the [`World`] trait and never modify it.

mod bind;
pub mod catalogue;
mod check;
mod class;
mod deeds;
mod file;
mod link;
mod names;
mod outcome;
mod proof;
mod prose;
mod read;
mod real;
mod record;
mod report;
mod script;
mod session;
mod short;
mod span;
mod template;
mod typing;
mod world;

i18n::catalog!("../..", "scenario");

pub use bind::{History, Looking};
pub use check::{Check, Goal, Lack, Progress, Verdict};
pub use class::{Grader, HandIn, Rows, plain_name, seat, table};
pub use deeds::remedy;
pub use file::{
    Addon, ClusterSpec, Event, Failed, Fault, Hint, Image, Kind, Leads, Predict, Quiz, Scenario,
    Step, TimelineEvent, Truth, Variant, ViewSpec, Wrong,
};
pub use link::{Fragment, LinkError, Meter, Origin, Share, Talk, Unrepeatable, parse_fragment};
pub use names::{Names, places};
pub use outcome::{Follower, Outcome, run};
pub use proof::{Flaw, Proof, Way, prove, way_to};
pub use prose::blocks;
pub use read::{Invalid, Problem, distance};
pub use real::{Copied, copy};
pub use record::Recorder;
pub use report::{Report, Seen};
pub use script::{Played, Script, ScriptError};
pub use session::{LessonProgress, Session};
pub use short::short;
pub use span::{format_span, parse_span};
pub use world::{Answer, Ask, Change, ChangeKind, Query, World};
