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

mod actions;
pub mod advice;
pub mod catalog;
mod check;
pub mod credentials;
mod file;
mod import;
mod input;
pub mod legacy;
mod link;
mod markdown;
mod names;
mod old_paths;
mod outcome;
mod read;
pub mod redact;
mod replayer;
mod report;
mod scene;
mod script;
mod session;
mod short;
mod simulation;
mod template;
mod terminal;
mod validation;
mod world;

i18n::catalog!("../../..", "scenario", "scenario-checks");

pub use actions::remedy;
pub use base::span::{format_span, parse_span};
#[doc(hidden)]
pub use catalog as catalogue;
pub use check::{
    Access, Check, Connections, Failure, Goal, Grant, Mismatch, Peers, Port, Progress, Replacement,
    Subject, Verdict, equivalence, phrase,
};
pub use file::{
    AcceptedChange, Addon, ClusterSpec, Event, Failed, Fault, Feedback, Hint, Image, Kind, Predict,
    PredictionAnswer, Quiz, STARTER_BYTES_MAX, STARTER_FILES_MAX, Scenario, Step, TimelineEvent,
    Variant, ViewSpec, WrongSolution,
};
pub use file::{is_relative_path, parse_course};
pub use import::{ImportedCluster, copy, make_portable};
pub use input::{InputKind, classify, explain_mistake, has_workloads, is_scenario};
pub use link::{CHECKSUM_CHARS, checksum};
pub use link::{
    Fragment, LinkError, LinkSize, Origin, Question, ReplayError, Share, Talk, parse_fragment,
};
pub use markdown::yaml::highlight as highlight_yaml;
pub use markdown::{blocks, guide_blocks};
pub use names::{Names, generated_names, places};
pub use old_paths::*;
pub use outcome::{Checkpoint, HistoryRecorder, Outcome, assumptions, is_high_churn, replay, run};
pub use read::{Invalid, Problem};
pub use replayer::{Difference, Replayer, Verification};
pub use report::{Report, ReportError, Seen};
pub use scene::{
    Chapter, GoalAttempt, GoalButton, Interrupt, Listing, Recording, Reply, ReplyRole, Scene,
    SceneField, SceneGoal, SceneMistake, ScenePlace, SceneSourceMap, SceneStep, SceneTask,
    SceneTimer, ScriptValues, Skip, StageOpening, StepFuture, StepFutures, StepReport, Story,
    StoryEvent, StoryRehearsal, Timing, WrongMove, is_query, is_scene, plain_sentence,
    within_scene_limits, without_change,
};
pub use script::{Script, ScriptError, ScriptOutput};
pub use session::{
    LessonProgress, LessonSession, ReplacedCommand, Session, SkipRecord, object_named_by,
};
pub use short::short;
pub use simulation::{CheckContext, History};
pub use terminal::RunningCommand;
pub use validation::{
    Finding, Rehearsal, Validation, Way, validate, validate_first_variant, way_to,
};
pub use world::{Answer, Ask, Change, ChangeKind, Query, World};
