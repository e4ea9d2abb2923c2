//! The session's state, and the dispatch of the page's commands.

mod context;
mod time_slice;
mod updates;

use std::collections::VecDeque;

use base::{Duration, Instant};
use cluster::Command as Input;
use protocol::{
    Clock, Command, FollowCommand, Inspection, LessonCommand, LessonState, LogLine, Message,
    Question, Start, Subscription,
};
use scenario::catalog;

use crate::browser::Browser;
use crate::comparison::Comparison;
use crate::downloads::Downloads;
use crate::follow::Following;
use crate::futures::Author;
use crate::history_view::HistoryView;
use crate::lesson_forecast::Forecast;
use crate::milestones::TimerLookahead;
use crate::playback::Playback;
use crate::requests::RecentRequests;
use crate::run::Run;
use crate::saving::SaveReports;
use crate::workspace::Workspace;
pub(crate) use context::{CommandContext, input, sender};
pub(crate) use time_slice::{SLICE_MS, work};

/// The Step button runs until the next write, but for at most this much virtual time.
const STEP_MAX: Duration = Duration::secs(60);

/// Owns a simulated cluster and serves the page's commands.
pub struct Host {
    /// The version of the running binary, written into submissions and saved runs.
    pub(crate) version: &'static str,
    pub(crate) run: Option<Run>,
    /// The default cluster, started early because the page will probably ask for it.
    expected: Option<Run>,
    pub(crate) playback: Playback,
    pub(crate) out: Vec<Message>,
    pub(crate) views: Vec<Subscription>,
    seq: u32,
    in_flight: bool,
    /// Whether a frame is needed even if no diagram changed.
    frame_needed: bool,
    /// When the last frame was sent, in wall-clock milliseconds.
    sent: f64,
    /// The wall-clock time before which a running large cluster sends no update.
    throttled_until_ms: f64,
    announced: Vec<LogLine>,
    refreshed_ms: f64,
    refreshed_revision: i64,
    pub(crate) inspection: Option<Inspection>,
    /// The Resources table, while the page shows it.
    pub(crate) resources: Option<crate::resources::OpenTable>,
    /// The lesson state last sent to the page, and when to evaluate it next.
    pub(crate) lesson: Option<LessonState>,
    pub(crate) lesson_due: Option<Instant>,
    pub(crate) forecast: Forecast,
    /// Incremented whenever a cluster boots or another branch becomes live.
    pub(crate) boots: u32,
    /// The change being followed. The live cluster is paused meanwhile.
    pub(crate) following: Option<Following>,
    /// The historical view, if one is open. The live cluster is paused meanwhile.
    pub(crate) history_view: Option<HistoryView>,
    /// The search for the next timer, while one is in progress.
    pub(crate) timer_lookahead: Option<TimerLookahead>,
    /// The branch being compared with the displayed one.
    pub(crate) comparison: Option<Comparison>,
    /// Traces of recent requests.
    pub(crate) requests: RecentRequests,
    /// The Browser tab's URL and client.
    pub(crate) browser: Browser,
    /// When seek progress was last sent, in wall-clock milliseconds.
    pub(crate) progress_sent_ms: f64,
    /// The question or answer last sent to the page.
    pub(crate) sent_question: Option<Question>,
    pub(crate) classroom: crate::classroom::Classroom,
    /// The run's drafts, opened folders and editor tabs.
    pub(crate) workspace: Workspace,
    pub(crate) downloads: Downloads,
    /// Commands that wait for the run to open, oldest first.
    pub(crate) waiting: VecDeque<Command>,
    pub(crate) save_reports: SaveReports,
    /// The resilience test, which outlives the run so that its links can be replayed.
    pub(crate) resilience: crate::resilience::Resilience,
    /// The reader for a course in one of the opened folders.
    pub(crate) tutorial: crate::tutorial::Tutorial,
    pub(crate) lecture: crate::scene::Lecture,
}

/// When to call [`Host::slice`] next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Immediately, because work remains.
    Now,
    /// After this many milliseconds.
    In(i32),
    /// Only after the next command.
    Never,
}

impl Default for Host {
    fn default() -> Host {
        Host {
            version: "dev",
            run: None,
            expected: None,
            playback: Playback::new(0.0, Instant::START),
            out: Vec::new(),
            views: Vec::new(),
            seq: 0,
            in_flight: false,
            frame_needed: false,
            sent: 0.0,
            throttled_until_ms: 0.0,
            announced: Vec::new(),
            refreshed_ms: 0.0,
            refreshed_revision: 0,
            inspection: None,
            resources: None,
            lesson: None,
            lesson_due: None,
            forecast: Forecast::default(),
            boots: 0,
            following: None,
            history_view: None,
            timer_lookahead: None,
            comparison: None,
            requests: RecentRequests::default(),
            browser: Browser::default(),
            progress_sent_ms: 0.0,
            sent_question: None,
            classroom: Default::default(),
            workspace: Workspace::default(),
            downloads: Downloads::default(),
            waiting: VecDeque::new(),
            save_reports: SaveReports::default(),
            resilience: Default::default(),
            tutorial: Default::default(),
            lecture: Default::default(),
        }
    }
}

impl Host {
    /// Creates a host without a cluster. `version` is the version of the running binary.
    pub fn new(version: &'static str) -> Host {
        Host { version, ..Host::default() }
    }

    /// Takes the queued messages for the page, in order.
    pub fn take(&mut self) -> Vec<Message> {
        std::mem::take(&mut self.out)
    }

    /// Returns the current run, or `None` before the first boot.
    pub(crate) fn run(&self) -> Option<&Run> {
        self.run.as_ref()
    }

    /// Returns a counter that changes whenever the command log is replaced.
    pub(crate) fn boots(&self) -> u32 {
        self.boots
    }

    /// Starts building the default cluster while the page is still loading.
    pub fn expect(&mut self) {
        self.expected = Some(Run::default_cluster());
    }

    /// Does all the work of opening the default cluster that doesn't depend on the page.
    pub fn preload(&mut self) {
        catalog::cards();
        self.expect();
        while self.slice(&|| 0.0) == Next::Now {}
    }

    /// Executes a command at once. See [`Host::handle`].
    pub(crate) fn execute(
        &mut self,
        command: Command,
        clock: &dyn Fn() -> f64,
        memory: &dyn Fn() -> f64,
    ) {
        let wall = clock();
        match command {
            Command::Boot { start: Start::Bench { nodes, pods } } => {
                self.out
                    .push(Message::Bench { json: bench::page::run(nodes, pods, clock, memory) });
            }
            Command::Boot { start } => self.open_or_resume(&start, wall),
            Command::Fetched(result) => self.receive_download(result, wall),
            Command::Open(file) => self.open_remote(&file, wall),
            Command::Import { name, bytes } => self.open_local(name, &bytes, wall),
            Command::Ack { seq } => self.in_flight &= seq != self.seq,
            Command::Subscribe(views) => {
                if let Some(run) = &mut self.run {
                    // Follow changes the diagram itself.
                    if self.following.is_none() {
                        run.decisions.resubscribe(&mut run.views, &self.views, &views);
                    }
                    run.views.subscribe(&views);
                }
                self.views = views;
                self.subscribe_replica();
                self.frame_needed = true;
            }
            Command::Clock(clock) => {
                self.forget_stepping_pause();
                self.clock(clock, wall);
            }
            Command::Lesson(LessonCommand::Start(name)) => self.boot(&Start::Lesson(name), wall),
            Command::Lesson(LessonCommand::Again) => self.reset_step(wall),
            Command::Lesson(LessonCommand::Skip) => self.skip_step(wall),
            Command::Lesson(LessonCommand::FastForward) => self.fast_forward(wall),
            Command::Lesson(LessonCommand::Anew) => self.restart_lesson(wall),
            Command::Apply { yaml }
                if editor::scenario_problems(&yaml).is_some_and(|p| p.is_empty()) =>
            {
                self.boot(&Start::File(yaml), wall);
            }
            Command::Scene(command) => self.scene(command, wall),
            Command::Find(text) => {
                self.out.extend(self.run.as_ref().map(|run| Message::Found(run.views.find(&text))));
            }
            Command::Files(command) => self.files(command, wall),
            Command::Resources(query) => self.query_resources(query),
            Command::DrawExam { mix, minutes, began } => {
                let exam = grading::exam::draw(&mix, minutes, began);
                self.out.push(Message::ExamDrawn(exam.to_string()));
            }
            Command::Class(command) => self.class(command),
            Command::Resilience(command) => self.resilience(&command),
            Command::Tutorial(command) => self.tutorial(command),
            Command::Grade(text) => self.grade(&text, None),
            Command::Translation(catalogs) => self.set_translation(&catalogs),
            Command::Browser(command) => self.browse(command),
            Command::Follow(command) => self.follow(command, wall),
            Command::Decision(command) => self.decision(command, wall),
            Command::Time(command) => self.time(command, wall),
            Command::Link(command) => self.link(command),
            Command::Author(command) => self.author(command, wall),
            other if self.hold_for_downloads(&other, wall) => {}
            other => self.execute_input(other, wall),
        }
    }

    /// Executes a command that may be an input of the cluster, which in the past starts a branch.
    pub(crate) fn execute_input(&mut self, command: Command, wall: f64) {
        if input(&command).is_some() || matches!(command, Command::Lesson(_)) {
            self.end_follow(wall);
            self.release_decision();
            self.timer_lookahead = None;
            if self.history_view.is_some() && self.try_read_only(&command, wall) {
                return;
            }
            self.resume_after_stepping(wall);
            if self.run_for_other_side(&command) {
                return;
            }
        }
        self.act(command);
    }

    /// Executes a command against the displayed cluster.
    pub(crate) fn act(&mut self, command: Command) {
        let view = self.shown();
        let Some(run) = &mut self.run else { return };
        let actions = run.branch_state.actions.len();
        // Run simulator events with the same timestamp first, as a replay of the log will.
        run.cluster.run_until(run.cluster.now());
        let input = input(&command);
        if input.is_some() {
            run.skip_link_check();
        }
        let Some(mut context) = self.context() else { return };
        match (command, input) {
            (Command::Apply { yaml }, Some(input)) => context.apply(&yaml, input),
            (Command::Terminal(command), _) => context.terminal(command),
            (_, Some(Input::Fault(fault))) => context.fault(fault),
            (Command::Request { from, url }, _) => drop(context.request(from, url)),
            (Command::Share { from_start }, _) => context.share(from_start, view),
            (Command::Inspect(key), _) => {
                context.run.inspected = key;
                self.inspection = None;
            }
            (Command::Lesson(command), _) => {
                context.lesson(&command);
                self.lesson = None;
            }
            _ => {}
        }
        if let Some(run) = self.run.as_mut().filter(|run| run.branch_state.actions.len() > actions)
        {
            // In the past, a command is only tried on a copy.
            if run.suspended.is_none() {
                run.mark_improvised();
                self.mark_change(Author::User);
            }
            self.send_branches();
        }
        self.send_question();
        self.request_refresh();
    }

    /// Returns the context for executing a command, or `None` before the first boot.
    pub(crate) fn context(&mut self) -> Option<CommandContext<'_>> {
        let run = self.run.as_mut()?;
        Some(CommandContext {
            version: self.version,
            run,
            out: &mut self.out,
            announced: &mut self.announced,
            requests: &mut self.requests,
            workspace: &mut self.workspace,
        })
    }

    /// Forces the next time slice to refresh the inspector and the lesson, and to send a frame.
    pub(crate) fn request_refresh(&mut self) {
        self.refreshed_ms = f64::NEG_INFINITY;
        self.refreshed_revision = -1;
        self.frame_needed = true;
    }

    /// Switches the interface language and resends everything that contains text.
    fn set_translation(&mut self, catalogs: &str) {
        i18n::set_translation(catalogs);
        let Some(run) = &mut self.run else { return };
        // A view that is reopened is sent in full.
        run.views.subscribe(&[]);
        run.views.subscribe(&self.views);
        run.views.retranslate_problems();
        self.reopen_replica_views();
        (self.inspection, self.lesson) = (None, None);
        self.send_branches();
        self.send_history_view();
        self.send_question();
        self.invalidate_draft();
        self.request_refresh();
    }

    pub(crate) fn boot(&mut self, start: &Start, wall: f64) {
        let expected = self.expected.take();
        let run = match start {
            Start::Student { lesson, name } => {
                Run::for_student(self.assignment(lesson), lesson, name)
            }
            _ => expected.map_or_else(|| Run::new(start), |run| run.reuse_for(start)),
        };
        let run = match run {
            Ok(run) => run,
            Err(reason) => {
                self.out.push(Message::Refused { reason });
                // Keep the current cluster if there is one.
                if self.run.is_some() {
                    return;
                }
                Run::default_cluster()
            }
        };
        self.replace_run(run, wall);
    }

    /// Makes `run` the current one, and tells the page.
    pub(crate) fn replace_run(&mut self, run: Run, wall: f64) {
        self.abandon_downloads();
        self.playback = Playback::new(wall, run.cluster.now());
        self.following = None;
        self.requests.clear();
        self.browser = Browser::default();
        self.tutorial = Default::default();
        (self.history_view, self.timer_lookahead, self.comparison) = (None, None, None);
        self.boots += 1;
        self.save_reports = SaveReports::default();
        self.enter_scene(&run);
        self.out.push(Message::Ready {
            version: "v1.36".into(),
            seed: run.seed.to_string(),
            lessons: catalog::cards(),
            show: run.show.clone(),
            scene: run.scene_address(),
        });
        self.out.extend(run.notice.clone().map(|text| Message::Notice { text }));
        let lesson = run
            .branch_state
            .session
            .as_ref()
            .map(|session| Box::new(session.state(run.cluster.now())));
        self.out.push(Message::Lesson(lesson));
        if run.editor.is_none() && self.run.as_ref().is_some_and(|old| old.editor.is_some()) {
            self.out.push(Message::Author(protocol::AuthorMessage::Draft(None)));
        }
        self.inspection = None;
        (self.lesson, self.lesson_due) = (None, None);
        self.run = Some(run);
        self.load_files();
        if let Some(run) = &mut self.run {
            run.views.subscribe(&self.views);
        }
        self.context().iter_mut().for_each(CommandContext::send_prompt);
        self.send_branches();
        self.send_question();
        self.update_draft();
        self.frame_needed = true;
    }

    pub(crate) fn clock(&mut self, clock: Clock, wall: f64) {
        if let Some(at) = self.following.as_ref().map(Following::at) {
            match clock {
                Clock::Step => return self.follow(FollowCommand::Go(at + 1), wall),
                Clock::Play => return self.end_follow(wall),
                Clock::Pause => return,
                Clock::Speed(_) | Clock::SpeedFor(..) => {}
            }
        }
        if clock == Clock::Step && self.history_view.is_some() {
            return self.go_to_event(false, None, wall);
        }
        let Some(run) = &mut self.run else { return };
        let now = run.cluster.now();
        match clock {
            Clock::Play => self.playback.play(true, wall, now),
            Clock::Pause => self.playback.play(false, wall, now),
            Clock::Speed(speed) => self.playback.set_speed(speed, wall, now),
            Clock::SpeedFor(speed, span) => self.playback.set_speed_for(speed, span, wall, now),
            Clock::Step => {
                let (until, before) = (now + STEP_MAX, run.cluster.server().revision());
                while run.step_before(until) && run.cluster.server().revision() == before {}
                run.cluster.finish_skipping();
                self.playback.play(false, wall, run.cluster.now());
            }
        }
        self.frame_needed = true;
    }
}
