//! Owns a run: one simulated cluster with its history, its branches, its diagrams and its lesson.

mod attachments;
mod beside;
mod branches;
mod comparison;
mod diagrams;
mod futures;
mod lesson;
mod loading;
mod milestones;
mod question;
mod replay;
mod saved_branches;
mod script;
mod second_cluster;
mod sharing;
mod start;
mod time_slice;

use std::collections::VecDeque;

use base::{BTreeMap, Instant, Str};
use cluster::{Cluster, Command as Input, Entry};
use history::{BranchId, RunHistory};
use protocol::{HelpUsed, LogLine, Subscription};
use scenario::{Origin, SkipRecord};
use viewmodel::Views;

use crate::observe::decisions::Decisions;
use crate::observe::feed::Feed;
pub(crate) use attachments::Attachments;
use beside::Beside;
pub(crate) use branches::BranchChange;
use branches::{BranchState, SuspendedCluster};
pub(crate) use comparison::Comparison;
pub(crate) use futures::ChangeAuthor;
use loading::LoadingBranch;
pub(crate) use question::QuestionThread;
use replay::Opening;
pub(crate) use replay::{REQUESTS_MAX, ReplayRecord};
use script::Script;
pub(crate) use sharing::run_file;
pub(crate) use start::{DEFAULT, ParsedLink, StartError, subscription_of};
pub(crate) use time_slice::{SLICE_MS, SlicedSeek};

/// A cluster with more objects than this is large.
const LARGE_OBJECTS: usize = 5_000;

/// A simulated cluster, with everything that is replayed, rewound or saved together with it.
pub(crate) struct Run {
    origin: Origin,
    /// The seed of the random number generator.
    seed: u64,
    title: Str,

    /// The displayed cluster: the live one, or a historical copy.
    cluster: Cluster,
    /// The live cluster, while a historical copy is displayed.
    suspended: Option<Box<SuspendedCluster>>,
    /// The log entries that the displayed cluster has yet to replay, oldest first.
    replay: VecDeque<Entry>,
    /// The run fast-forwards to this time before it follows the wall clock.
    fast_forward_to: Instant,
    opening: Opening,

    /// The checkpoints of all branches.
    past: RunHistory,
    /// The earliest time that history can show.
    begun: Instant,
    /// The state of the live branch.
    branch_state: BranchState,
    /// The state of the other branches.
    others: BTreeMap<BranchId, BranchState>,
    /// The redo stack: branches that were abandoned by an undo, oldest first.
    undone: Vec<BranchId>,
    /// The saved branch that is being replayed, because a command needs it.
    loading: Option<Box<LoadingBranch>>,
    /// Set when another branch becomes live, until the host has taken it.
    branch_change: Option<BranchChange>,
    /// Changes whenever the branches or the two futures may have.
    branches_revision: u32,

    feed: Feed,
    /// The view model of the diagrams.
    views: Views,
    /// What a component's diagram shows besides the latest decision.
    decisions: Decisions,
    /// The event log lines of skipped frames, which the page hasn't received yet.
    unsent_log: Vec<LogLine>,
    /// The diagram that the scenario, the link or the scene asks for.
    first_diagram: Option<Subscription>,
    /// The diagram that the page shows, which is the only one of a second cluster.
    visible_diagram: Option<Subscription>,
    beside: Beside,

    /// The help used in each lesson step. It belongs to no branch, so that Undo doesn't erase it.
    help: Vec<HelpUsed>,
    /// What Skip ran and replaced, for the transcript of a submission.
    skip_record: SkipRecord,
    /// The lesson's name, while an exam or a class link locks it.
    locked_lesson: Option<String>,
    /// The question or answer that came with the link.
    question: Option<QuestionThread>,
    /// What the user has done to the scene that this run plays.
    script: Option<Script>,
    /// The lesson that is being written, as its editor stores it. Empty if there is none.
    draft: Str,
}

impl Run {
    /// Returns the displayed cluster: the live one, or a historical copy.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    pub fn cluster_mut(&mut self) -> &mut Cluster {
        &mut self.cluster
    }

    /// Returns the displayed time.
    pub fn now(&self) -> Instant {
        self.cluster.now()
    }

    /// Returns what the run was created from. A command that shows the user any of it belongs in
    /// [`Run::refuses`].
    pub fn origin(&self) -> &Origin {
        &self.origin
    }

    pub fn seed(&self) -> u64 {
        self.seed
    }

    pub fn title(&self) -> &str {
        &self.title
    }

    pub fn set_title(&mut self, title: &str) {
        self.title = title.into();
    }

    /// Returns the stored form of the lesson that is being written, if one is.
    pub fn draft(&self) -> Option<&Str> {
        (!self.draft.is_empty()).then_some(&self.draft)
    }

    pub fn set_draft(&mut self, draft: Str) {
        self.draft = draft;
    }

    /// Returns whether the displayed cluster is so large that updating the page takes noticeable
    /// time.
    pub(crate) fn is_large(&self) -> bool {
        self.cluster.server().etcd().store().len() > LARGE_OBJECTS
    }

    /// Returns whether nothing has been entered, asked or written in this run.
    pub fn is_untouched(&self) -> bool {
        let has_commands =
            !self.live().log().is_empty() || !self.replay.is_empty() || !self.others.is_empty();
        !has_commands && self.question.is_none() && self.draft.is_empty()
    }

    /// Calls [`Cluster::finish_instant`] on the displayed cluster.
    pub fn finish_instant(&mut self) {
        self.cluster.finish_instant();
    }

    /// Runs a new command on the displayed cluster, and returns its log position. If it changes the
    /// live cluster at once, it becomes an action, and nothing can be redone anymore.
    pub fn command(&mut self, command: Input) -> u32 {
        self.cluster.command(command);
        let number = self.cluster.log().len() as u32;
        if self.suspended.is_none() && self.cluster.effects().contains_key(&number) {
            self.update_actions();
            self.undone.clear();
        }
        number
    }
}
