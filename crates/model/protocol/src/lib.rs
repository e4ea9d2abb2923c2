//! The messages between the page and the worker: commands, diagram updates and frames.
//!
//! Both sides are built from this crate. A message crosses `postMessage` as plain JavaScript data
//! (structured clone), so every number stays below 2^53: times are whole microseconds of virtual
//! time, and seeds are sent as text.
//!
//! The page contains no Kubernetes logic. The worker formats text, computes statuses, shortens
//! names and assigns each item its parent.

mod address;
mod assumptions;
mod author;
mod browser;
mod class;
mod command;
mod course;
mod course_report;
mod decision;
mod editor;
mod exam;
mod example;
mod export;
mod field;
mod files;
pub mod first_screen;
mod follow;
mod futures;
mod grades;
mod grid;
mod guide;
mod handle;
mod inspect;
mod item;
mod lesson;
mod manifest;
mod message;
pub mod model;
pub mod modules;
pub mod output;
mod path;
mod problems;
mod question;
mod reader;
mod resilience;
mod resources;
mod scene;
mod scene_preview;
mod terminal;
mod text;
mod time;
mod trace;
mod tutorial;
mod view;

pub use address::{Address, Mode};
pub use assumptions::{AssumptionNote, ImageDescription};
pub use author::{
    AuthorCommand, AuthorMessage, DraftCheck, DraftEdit, DraftField, DraftFile, DraftProblem,
    DraftSource, DraftView, NamedBytes,
};
pub use browser::{BrowserCommand, EXTERNAL_CLIENT, WebPage};
pub use class::{
    Assigned, AssignmentOutline, ClassCommand, ClassLink, ClassMessage, GradingPart, Locks,
};
pub use command::{Clock, Command, Fault, Start, Subject, Subscription};
pub use course::{Course, FROM, FetchRequest, FetchResult, RemoteFile};
pub use course_report::{
    ChapterReport, ChapterVerdict, CommandReport, CommandResult, EntryKind, Finding, LabReport,
    ReportEntry, Tally,
};
pub use decision::{DecisionCommand, DecisionId};
pub use editor::{Ask, EditorCommand, EditorMessage, EditorReply, Hint, Template};
pub use exam::{
    CheckResult, EXAM_DOMAINS, EXAM_PASS_PERCENT, EXAM_PRESETS, Exam, ExamResults, ExamTask,
    TaskResult, exam_domain_title,
};
pub use example::Example;
pub use export::{Export, LinkChoices, LinkContents, Review};
pub use field::Field;
pub use files::{
    Callout, CursorRequest, EditorState, FileCommand, FileDraft, FileMessage, FileTab, FileView,
    FolderFiles, SceneBookmark, ShownFile, StoredFiles,
};
pub use follow::{FollowCommand, FollowState, Stop, StopInside};
pub use futures::{FutureSide, Futures, FuturesCommand};
pub use grades::{
    ActionSource, ClassReport, Graded, GradedRow, HelpUsed, StepResult, Stopped, StudentTotal,
    TranscriptEntry,
};
pub use grid::{ColorBy, Grid, GridBlock, GridOptions, Grouping};
pub use guide::{COURSE_GUIDE_FOLDER, GUIDE_FOLDER, chapter_of_lesson};
pub use handle::{
    Effect, Handle, HandleKind, Notch, Program, Step, Syntax, json_string, shell_word,
};
pub use inspect::{
    Action, Cause, EventRow, Fact, Found, Hit, Inspection, Log, Section, UserAction, Verdict,
};
pub use item::{
    Edge, Fit, Gauge, Item, Key, Kind, Op, Pulse, State, StatusIcon, Tag, TimeRange, Tone,
    object_of,
};
pub use lesson::{
    CheckState, GoalMarker, LessonCard, LessonCommand, LessonState, Prediction, Quiz, Remedy,
    Solution, SolutionAction, StepState, StepTask, Wait, YamlToken,
};
pub use manifest::{LineChange, Manifest, ManifestDocument, ManifestLine, ManifestQuery};
pub use message::{
    AppliedLine, Choice, ClockState, Download, Frame, LogLine, Message, Moment, Problem, Progress,
    Reset, Speed, ViewFrame,
};
pub use model::{Listing, Model, Overflow};
pub use path::{ExamStop, LearningPath, PathSection, PathStop, PathUnit, Place, STORY, StopKind};
pub use problems::{ClusterProblem, Impact, ProblemList};
pub use question::{LinkCommand, Question, Reply, Talk};
pub use reader::{
    ChapterText, CourseCheck, TutorialCommand, TutorialContents, TutorialMessage, TutorialProgress,
};
pub use resilience::{ResilienceCommand, ResilienceMessage};
pub use resources::{ResourceQuery, ResourceRow, ResourceTable};
pub use scene::{
    COMPONENT_SCENES, CardLine, CardSpace, FIRST_OWN_SCENE, GoalOutline, GoalState, GoalStatus,
    HandleSelector, LECTURES, ONE_HOUR_SCENES, PartSelector, Phrase, PredictionRole, SCENE,
    SCENE_CLUSTER, SCENES, SECONDS_PER_PRESS, SceneAddress, SceneChoice, SceneCommand,
    SceneMessage, SceneOutline, SceneStatus, StageCard, StageOutline, StepOutline, TaskState,
    minutes_to_present,
};
pub use scene_preview::{PreviewMessage, PreviewRequest, StagePicture};
pub use terminal::{
    AttachedCommand, Completion, EditorProgram, Mention, Reads, ReplayedCommand, ReplayedEntry,
    TerminalCommand, TerminalMessage,
};
pub use text::{CommandBlock, ImageSize, LinkTarget, TextElement, TextNode};
pub use time::{
    ATTACHMENTS, Annotations, Branch, Compared, Difference, Differs, Look, Milestone, Requests,
    Sort, TimeCommand, TimeMessage, Value, Written, current_branch, parted,
};
pub use trace::{Hop, Outcome, Trace};
pub use tutorial::{ChapterEntry, ChapterScene, ChapterSection};
pub use view::{Answer, Count, Help, ROWS, Row, TabPlace, View};

/// A virtual duration, or a virtual time since the cluster started, in microseconds.
pub type Micros = u64;

i18n::catalog!("../../..", "protocol", "path");
