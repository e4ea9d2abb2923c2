//! A run: one simulated cluster with its history, branches, views and lesson.

use std::collections::VecDeque;
use std::rc::Rc;

use base::{BTreeMap, Duration, Instant, Str};
use cluster::{Cluster, Entry, Releases, read_log};
use history::{BranchId, RunHistory};
use i18n::t;
use protocol::{Annotations, Key, LogLine, Message, Moment, Start, Subscription, View, ViewFrame};
use scenario::{
    Fragment, History, InputKind, LessonSession, LinkError, Origin, Replayer, Report, Scenario,
    Share, ViewSpec, Way, catalog, classify, copy, parse_fragment, way_to,
};
use viewmodel::{HistorySnapshot, Views};

use crate::actions;
use crate::branch::{BranchState, SuspendedCluster};
use crate::decisions::{Decisions, Displayed, user_requests};
use crate::feed::{ClusterFacts, Feed};
use crate::futures::SavedFutures;
use crate::host::{Attaching, Beside};
use crate::lesson_editor::LessonEditor;
use crate::questions::QuestionThread;
use crate::resume::PendingRestore;
use crate::saving::LoadingBranch;
use crate::scene::ScenePlayer;
use crate::subject::LatestInput;
use crate::transcript::PendingTranscript;

/// The scenario that the page opens by default.
pub(crate) const DEFAULT: &str = include_str!("default.yaml");
/// The first branch has no name until the user gives it one, so that its label follows the language.
const FIRST_BRANCH_NAME: &str = "";

/// A simulated cluster and all state that is discarded when another one boots.
pub struct Run {
    /// The displayed cluster: the live one, or a historical copy.
    pub cluster: Cluster,
    /// The live cluster, while a historical copy is displayed.
    pub(crate) suspended: Option<Box<SuspendedCluster>>,
    /// The checkpoints of all branches.
    pub past: RunHistory,
    /// The earliest time that history can show.
    pub begun: Instant,
    /// The state of the live branch.
    pub branch_state: BranchState,
    /// The state of the other branches.
    pub(crate) others: BTreeMap<BranchId, BranchState>,
    /// The redo stack: branches that were abandoned by an undo, oldest first.
    pub undone: Vec<BranchId>,
    /// The view model of the diagrams.
    pub views: Views,
    /// What a component's diagram shows besides the latest decision.
    pub(crate) decisions: Decisions,
    /// Running commands, by the cluster's shell session number.
    pub running_commands: BTreeMap<usize, OutputTarget>,
    /// The page's IDs of the live cluster's commands that have exited but still have background jobs,
    /// by session number.
    pub(crate) background_commands: BTreeMap<usize, u32>,
    /// The state of attaching commands that are in neither map, as after a replay.
    pub(crate) attaching: Attaching,
    /// The number of workloads that each running command has created so far.
    pub created_workloads: BTreeMap<usize, usize>,
    /// The input that may still set the page's subject.
    pub(crate) latest_input: Option<LatestInput>,
    /// Commands still to replay, oldest first.
    pub replay: VecDeque<Entry>,
    /// Runs the recorded commands while a link or a run file opens.
    replayer: Option<Replayer>,
    /// Set until the terminal has been sent those commands, if it doesn't have them.
    pub(crate) pending_transcript: Option<PendingTranscript>,
    /// The question or answer that came with the link.
    pub question: Option<QuestionThread>,
    /// The step of the lecture that this run plays.
    pub(crate) scene: Option<ScenePlayer>,
    /// What is shown beside the displayed cluster.
    pub(crate) beside: Beside,
    /// The two futures that the run was saved with, until its replay reaches their fork.
    pub(crate) coming_futures: Option<SavedFutures>,
    /// The saved branch that is being replayed, because a command needs it.
    pub(crate) loading: Option<Box<LoadingBranch>>,
    /// The page's terminal output and bookmarks.
    pub(crate) annotations: Option<Annotations>,
    /// The lesson that is being written.
    pub(crate) editor: Option<Box<LessonEditor>>,
    /// The run fast-forwards to this time before it follows the wall clock.
    pub fast_forward_to: Instant,
    /// Whether to tell the page how the replay compares with the recorded run.
    reports_replay: bool,
    /// The link that opened this run, until its replay finishes.
    pub(crate) opening_link: Option<Box<Share>>,
    /// State to restore when the replay finishes.
    pub(crate) pending_restore: PendingRestore,
    /// The help used in each lesson step. It belongs to no branch, so that Undo doesn't erase it.
    pub(crate) help: Vec<protocol::HelpUsed>,
    /// What Skip ran and replaced, for the transcript of a submission.
    pub(crate) skip_record: scenario::SkipRecord,
    /// The lesson's name, while an exam or a class link [locks](crate::lock) it.
    pub(crate) locked_lesson: Option<String>,
    /// The object that the inspector shows.
    pub inspected: Option<Key>,
    /// The seed of the random number generator.
    pub seed: u64,
    /// The title of the scenario.
    pub(crate) title: Str,
    /// The diagram to show first.
    pub show: Option<Subscription>,
    /// Whether to pause on reaching the opening time.
    pub pause_on_open: bool,
    /// The real time spent so far on reaching the opening time.
    pub opening_ms: f64,
    /// The event log lines of skipped frames, which the page hasn't received yet.
    pub(crate) unsent_log: Vec<LogLine>,
    /// A notice to show when the run opens.
    pub notice: Option<String>,
    pub(crate) feed: Feed,
    pub(crate) origin: Origin,
}

/// Where a shell session's output goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutputTarget {
    /// The terminal command with this ID.
    Line(u32),
    /// An apply from the editor: the manifest, and kubectl's reports so far.
    Editor(Str, Vec<cluster::report::Report>),
}

/// Converts a scenario's initial view to a subscription. Fails with a notice if the diagram doesn't
/// exist.
pub(crate) fn show(spec: &ViewSpec) -> Result<Subscription, String> {
    let view = View::named(&spec.diagram)
        .ok_or_else(|| t!("open-unknown-diagram", name = spec.diagram))?;
    let focus = spec.focus.as_ref().and_then(|focus| {
        let key = match focus.split('/').count() {
            // A key without a namespace refers to `default`.
            2 => focus.replacen('/', "/default/", 1),
            _ => focus.to_string(),
        };
        [key, focus.to_string()].into_iter().find(|key| viewmodel::subject_of(key).is_some())
    });
    Ok(Subscription::new(view, focus))
}

/// A message that explains why a run can't start.
pub type StartError = String;

impl Run {
    /// Creates the run that `start` describes. Of a scene file, this opens only the cluster.
    pub fn new(start: &Start) -> Result<Run, StartError> {
        match start {
            Start::Default | Start::Bench { .. } => Ok(Run::default_cluster()),
            Start::Sample(file) => {
                let manifests = DEFAULT.find("\nmanifests:").map_or("", |at| &DEFAULT[at..]);
                Run::file(&format!("{}{manifests}", file.trim_end()))
            }
            Start::Largest => Run::file(assets::text("largest.yaml")),
            Start::Lesson(name) => Run::lesson(name, 1),
            Start::Student { lesson, name } => {
                // Only a host can download.
                let assignment = grading::Assignment::resolve(lesson, &mut |_| {
                    Err(grading::Unavailable::Pending)
                });
                Run::for_student(assignment, lesson, name)
            }
            Start::File(text) => Run::file(text),
            Start::Report(text) => Run::from_saved(text),
            Start::Share(text) if Report::is_saved(text) => Run::from_saved(text),
            Start::Share(fragment) => match parse_fragment(fragment) {
                Ok(Fragment::Nothing) => Ok(Run::default_cluster()),
                Ok(Fragment::Lesson { address, step }) => Run::lesson(&address, step),
                Ok(Fragment::Share(share)) => Run::share(&share),
                Err(error) => Err(t!("open-link-error", error)),
            },
        }
    }

    /// Like [`Run::new`], but continues this default run, which hasn't opened yet, if `start` begins
    /// the same way.
    pub(crate) fn reuse_for(self, start: &Start) -> Result<Run, StartError> {
        match start {
            Start::Default => Ok(self),
            Start::Share(fragment) => match parse_fragment(fragment) {
                Ok(Fragment::Share(share)) => Run::share_within(&share, Share::RUN_MAX, Some(self)),
                _ => Run::new(start),
            },
            _ => Run::new(start),
        }
    }

    /// Creates the default run.
    pub fn default_cluster() -> Run {
        let scenario = Scenario::parse(DEFAULT).expect("the default scenario is valid");
        let origin = Origin::Bare {
            cluster: scenario.cluster.clone(),
            seed: scenario.seed,
            manifests: scenario.manifests.clone(),
        };
        Run::of(&scenario, origin).expect("the default manifests are valid")
    }

    /// Opens the built-in lesson at address `name`, at `step` (1-based).
    pub(crate) fn lesson(name: &str, step: usize) -> Result<Run, StartError> {
        let lesson = catalog::lesson(name).ok_or_else(|| match catalog::exists(name) {
            true => t!("open-link-error", error = LinkError::Download(name.into())),
            false => t!("open-unknown-lesson", name),
        })?;
        let mut run = Run::of(&lesson, Origin::Lesson(name.into()))?;
        run.open_step(lesson, step.saturating_sub(1));
        Ok(run)
    }

    /// Opens `step` (0-based), replaying the solutions of the earlier steps first.
    fn open_step(&mut self, lesson: Scenario, step: usize) {
        if let Some(Way { log, at }) = way_to(&Rc::new(lesson.clone()), step) {
            self.replay = log.into();
            self.fast_forward_to = at;
            self.notice = Some(t!("open-steps-completed", count = step));
        }
        self.begin(lesson, step, self.fast_forward_to);
    }

    fn file(text: &str) -> Result<Run, StartError> {
        match classify(text) {
            InputKind::Run => Run::from_saved(text),
            InputKind::Scenario | InputKind::Lesson => Run::from_scenario(text),
            _ => Run::from_import(text),
        }
    }

    fn from_scenario(text: &str) -> Result<Run, StartError> {
        let scenario = Scenario::parse(text).map_err(|error| t!("open-file-error", error))?;
        let mut run = Run::of(&scenario, Origin::File(text.into()))?;
        run.begin(scenario, 0, run.fast_forward_to);
        Ok(run)
    }

    /// Opens a run file, or replays a crash report up to, but not including, whatever crashed.
    fn from_saved(text: &str) -> Result<Run, StartError> {
        let report = Report::parse(text).map_err(|error| t!("open-file-error", error))?;
        let has_crashed = !Report::is_saved(text);
        let seen = report.seen.ok_or(match has_crashed {
            true => t!("recovery-nothing-to-restore"),
            false => t!("open-file-incomplete"),
        })?;

        let mut run = Run::long_share(&report.to_share())?;
        if has_crashed {
            run.reports_replay = false;
            run.pause_on_open = true;
            run.notice = Some(match read_log(&report.log).unwrap_or_default().get(seen.done) {
                Some(entry) => {
                    t!("recovery-after-command", command = actions::describe(&entry.command))
                }
                None => t!("recovery-after-internal-error").into(),
            });
        } else if seen.at > Share::RUN_MAX {
            run.notice = Some(t!("open-long-run", hours = seen.at.as_micros() / 3_600_000_000));
        }
        Ok(run)
    }

    /// Imports objects exported from a real cluster.
    fn from_import(text: &str) -> Result<Run, StartError> {
        let copied = copy(text).map_err(|error| t!("open-import-error", error))?;
        let scenario =
            Scenario::parse(&copied.file).map_err(|error| t!("open-import-error", error))?;
        let mut run = Run::of(&scenario, Origin::File(copied.file.into()))?;
        let count = copied.objects;
        run.notice = Some(match &copied.left_out[..] {
            [] => t!("open-imported", count),
            skipped => t!("open-imported-with-skips", count, skipped = skipped.join(", ")),
        });
        Ok(run)
    }

    pub(crate) fn share(share: &Share) -> Result<Run, StartError> {
        Run::share_within(share, Share::RUN_MAX, None)
    }

    /// Like [`Run::share`], for a run that may be too long for a link.
    pub(crate) fn long_share(share: &Share) -> Result<Run, StartError> {
        Run::share_within(share, Report::RUN_MAX, None)
    }

    fn share_within(
        share: &Share,
        max: Duration,
        preloaded: Option<Run>,
    ) -> Result<Run, StartError> {
        let scenario = share.scenario().map_err(|error| t!("open-link-error", error))?;
        let (log, end) = share.run_within(max).map_err(|error| t!("open-link-error", error))?;

        let first_stop = log.first().map_or(end, |entry| entry.at.min(end));
        let releases = scenario::legacy::releases(share);
        let mut run = match preloaded {
            Some(mut run) if run.origin == share.origin && run.cluster.now() < first_stop => {
                run.cluster.set_releases(releases);
                Run { title: scenario.title.clone(), ..run }
            }
            _ => Run::with_releases(&scenario, share.origin.clone(), releases)?,
        };

        run.opening_link = Some(Box::new(share.clone()));
        if let Some(progress) = &share.standing {
            run.help.clone_from(&progress.help);
            run.skip_record.clone_from(&progress.skip_record);
        }
        // A link to a lesson with no recorded actions opens it from scratch.
        let fresh = share.moment.is_none() && log.is_empty() && !scenario.steps.is_empty();
        let step = share.step.unwrap_or(1).saturating_sub(1) as usize;
        if fresh {
            match &share.origin {
                Origin::Lesson(_) => run.open_step(scenario, step),
                // An external lesson's solutions may never finish, so don't replay them.
                _ => run.begin(scenario, step, run.fast_forward_to),
            }
            return Ok(run);
        }

        run.fast_forward_to = end;
        run.question = QuestionThread::of(share, &log);
        run.replay = log.into();
        run.replayer = Some(Replayer::new(share));
        run.reports_replay = share.moment.is_some();
        if let Some(Ok(shown)) = share.view.as_ref().map(show) {
            run.show = Some(shown);
        }

        run.begin(scenario, step, Instant::START + share.opened.unwrap_or_default());
        run.expect(PendingRestore { progress: share.progress().cloned() });
        if !share.recording.is_empty() {
            run.editor = LessonEditor::restore(&share.recording);
            run.branch_state.session.take_if(|_| run.editor.is_some());
        }
        Ok(run)
    }

    /// Replaces the scenario that this run was created from. The new one must produce the same
    /// initial cluster.
    pub fn set_origin(&mut self, origin: Origin) {
        self.origin = origin;
    }

    /// Returns the scenario file that starts this run. A command that shows the user any of it belongs
    /// in `Run::refuses`.
    pub fn scenario_text(&self) -> String {
        self.origin.file()
    }

    pub(crate) fn of(scenario: &Scenario, origin: Origin) -> Result<Run, StartError> {
        Run::with_releases(scenario, origin, Releases::default())
    }

    fn with_releases(
        scenario: &Scenario,
        origin: Origin,
        releases: Releases,
    ) -> Result<Run, StartError> {
        let mut cluster =
            scenario.start_in(releases).map_err(|error| t!("open-manifests-error", error))?;

        let feed = Feed::open(&mut cluster);
        let past = RunHistory::new(&cluster, FIRST_BRANCH_NAME);
        let begun = cluster.now();
        let (show, notice) = match scenario.view.as_ref().map(show) {
            Some(Ok(shown)) => (Some(shown), None),
            Some(Err(notice)) => (None, Some(notice)),
            None => (None, None),
        };

        Ok(Run {
            cluster,
            suspended: None,
            past,
            begun,
            branch_state: BranchState::default(),
            others: BTreeMap::new(),
            undone: Vec::new(),
            views: Views::default(),
            decisions: Decisions::default(),
            running_commands: BTreeMap::new(),
            background_commands: BTreeMap::new(),
            attaching: Attaching::default(),
            created_workloads: BTreeMap::new(),
            latest_input: None,
            replay: VecDeque::new(),
            replayer: None,
            pending_transcript: None,
            question: None,
            scene: None,
            beside: Beside::None,
            coming_futures: None,
            loading: None,
            annotations: None,
            editor: None,
            fast_forward_to: Instant::START + scenario.opens,
            reports_replay: false,
            opening_link: None,
            pending_restore: PendingRestore::default(),
            help: Vec::new(),
            skip_record: Default::default(),
            locked_lesson: None,
            inspected: None,
            seed: scenario.seed,
            title: scenario.title.clone(),
            show,
            // A finding's link shows the moment of the failure.
            pause_on_open: scenario.name == drill::SCENARIO_NAME,
            opening_ms: 0.0,
            unsent_log: Vec::new(),
            notice,
            feed,
            origin,
        })
    }

    /// Starts a lesson at `step`, as of time `opened`, which may be in the future. A scenario
    /// without steps starts no lesson.
    fn begin(&mut self, lesson: Scenario, step: usize, opened: Instant) {
        self.branch_state.session = LessonSession::start(Rc::new(lesson), opened);
        if let Some(session) = &mut self.branch_state.session
            && step > 0
        {
            session.open(step, opened);
            session.set_begun(step, opened);
        }
    }

    /// Forwards pending changes to the views and the object history. A historical copy's changes
    /// are already in the history.
    pub fn drain(&mut self) {
        let mut known = History::default();
        let history =
            if self.suspended.is_some() { &mut known } else { &mut self.branch_state.history };
        self.feed.drain(&mut self.cluster, &mut self.views, history);
    }

    /// Returns whether the run is still fast-forwarding or replaying to its opening time.
    pub fn is_fast_forwarding(&self) -> bool {
        let left = self.cluster.now() < self.fast_forward_to || !self.replay.is_empty();
        self.suspended.is_none() && left
    }

    /// Resets the views after the displayed cluster was replaced.
    pub fn turn(&mut self, memory: HistorySnapshot) {
        self.feed.turn(&mut self.cluster, &mut self.views, memory);
    }

    /// Returns the pending diagram updates and event log lines. `branch` is the displayed one.
    pub fn frame(&mut self, branch: BranchId) -> (Vec<ViewFrame>, Vec<LogLine>) {
        self.feed.set_proof(self.proof_of_repairs());
        let Run { cluster, feed, past, .. } = self;
        let displayed = Displayed { cluster, feed, past, branch };
        let (views, log) = self.decisions.frame(&mut self.views, displayed);
        self.unsent_log.extend(log);
        (views, std::mem::take(&mut self.unsent_log))
    }

    /// Collects the pending event log lines for a later frame, without drawing the diagrams.
    pub(crate) fn skip_frame(&mut self) {
        let log = self.views.skip_frame(&ClusterFacts(&self.feed, &self.cluster));
        self.unsent_log.extend(log);
    }

    /// Returns the share link data for this run at `cluster`'s time.
    pub fn share_at(&self, cluster: &Cluster) -> Share {
        let session = self.branch_state.lesson(cluster.now());
        // A link has no quiz answers, but it says which steps were skipped or rebuilt.
        let progress = session
            .map(LessonSession::progress)
            .filter(|progress| !progress.skipped.is_empty() || progress.rebuilt > 0);
        let share = Share::of_run(self.origin.clone(), cluster);
        Share {
            standing: progress
                .map(|progress| progress.at_start().in_cluster(cluster))
                .or(share.standing),
            step: session.map(|session| session.at() as u32 + 1),
            opened: session.map(|session| session.opened() - Instant::START),
            ..share
        }
    }

    /// Returns the URL fragment of a link to the start of this run.
    pub fn link_to_start(&self) -> String {
        if let Some(player) = self.scene.as_ref().filter(|player| !player.link.is_empty()) {
            return player.link.clone();
        }

        let step =
            self.branch_state.lesson(self.cluster.now()).map(|session| session.at() as u32 + 1);
        let share = Share { step, ..Share::new(self.origin.clone()) };
        share.short().unwrap_or_else(|| share.to_fragment())
    }

    /// Returns the current time and trace hash.
    pub fn moment(&self) -> Moment {
        let at = crate::feed::micros(self.cluster.now());
        Moment { at, trace: format!("{:016x}", self.cluster.trace_hash()) }
    }

    /// Finishes the initial replay. For a link, returns the messages that list its author's actions
    /// and say whether the replay matched.
    pub fn finish_opening(&mut self) -> Vec<Message> {
        self.reopen_futures();
        let replayer = self.replayer.take();
        // An answer link is replayed twice, the second time without the answer's commands.
        if !self.question.as_ref().is_some_and(QuestionThread::compares_next) {
            self.opening_link = None;
        }
        self.update_actions();

        let Some(replayer) = replayer.filter(|_| self.reports_replay) else { return Vec::new() };
        let verification = replayer.verify(&self.cluster);
        let differences: Vec<String> = verification
            .differences
            .iter()
            .map(|difference| difference.describe_unnumbered(actions::describe))
            .collect();
        let same = match differences.is_empty() {
            true => verification.same_trace.filter(|same| *same),
            false => Some(false),
        };

        let mut removed_files = Vec::new();
        if same != Some(true) {
            removed_files = crate::export_review::removed_files(self.cluster.log());
        }

        let steps = self.branch_state.actions.iter().map(actions::UserAction::milestone).collect();
        vec![
            Message::LinkSteps(steps),
            Message::Repeated { moment: self.moment(), same, differences, removed_files },
        ]
    }

    /// Replays the remaining commands as they are written, and doesn't verify the result. This is
    /// for commands that come from the running version.
    pub fn skip_link_check(&mut self) {
        self.replayer = None;
        self.pending_transcript = None;
    }

    /// Has the terminal show the replayed commands, unless they recover from a crash or are a draft's.
    pub(crate) fn request_transcript(&mut self) {
        if self.reports_replay && self.editor.is_none() && !self.replay.is_empty() {
            self.pending_transcript = Some(PendingTranscript::default());
            if !self.cluster.is_tracking(&user_requests()) {
                self.cluster.track(user_requests(), None);
            }
        }
    }

    /// Runs the next simulator event or replayed command that is due by `until`. Returns false if
    /// there is none. A caller that stops earlier must call [`Cluster::finish_skipping`].
    pub fn step_before(&mut self, until: Instant) -> bool {
        if self.step_to_fork(until) {
            return true;
        }
        if self.beside.futures().is_none() {
            return self.run_next(until);
        }

        // A command may have sent a request since the last event.
        self.count_requests();
        let has_stepped = self.run_next(until);
        self.count_requests();
        has_stepped
    }

    pub(crate) fn run_next(&mut self, until: Instant) -> bool {
        self.note_replayed_request();

        let next = self.replay.front().map(|entry| entry.at).filter(|at| *at <= until);
        let (Some(replayer), Some(at)) = (&mut self.replayer, next) else {
            return history::skip(&mut self.cluster, &mut self.replay, until);
        };

        if !self.cluster.skip_before(at)
            && let Some(entry) = self.replay.pop_front()
        {
            if let Some(transcript) = &mut self.pending_transcript {
                transcript.sessions.insert(self.cluster.log().len(), self.cluster.sessions());
            }
            replayer.issue(entry, &mut self.cluster);
        }
        true
    }
}
