//! The host's state, and the dispatch of the page's commands.
//!
//! A terminal command passes these functions, which follow each other below:
//!
//! 1. [`Host::handle`] holds it back until the run has opened.
//! 2. `execute` holds it back until its downloads have arrived.
//! 3. `execute_input` chooses its cluster: the live one, a copy of the past or a new branch.
//! 4. `act` runs it there, through a [`CommandContext`].

mod attach;
mod beside;
mod context;
mod displayed;
mod frames;
mod prompts;
mod run_state;
mod time_slice;
mod updates;

use std::collections::VecDeque;

use base::Duration;
use cluster::Command as Input;
use i18n::t;
use protocol::{
    Clock, Command, EditorCommand, EditorMessage, FollowCommand, Message, Question, Start,
    Subscription, TerminalCommand,
};

use crate::classroom::Classroom;
use crate::downloads::Downloads;
use crate::follow::Following;
use crate::futures::Author;
use crate::lesson_forecast::Forecast;
use crate::manifest_pane::ManifestPane;
use crate::opening::needs_open_run;
use crate::resilience::Resilience;
use crate::resources::Resources;
use crate::run::Run;
use crate::scene::Lecture;
pub(crate) use attach::Attaching;
pub(crate) use beside::Beside;
pub(crate) use context::{CommandContext, input, sender};
pub(crate) use displayed::Displayed;
use frames::Frames;
use run_state::RunState;
pub(crate) use time_slice::{SLICE_MS, step_for_slice};
use updates::LastRefresh;

/// The Step button runs until the next write, but for at most this much virtual time.
const STEP_MAX: Duration = Duration::secs(60);

/// Owns a simulated cluster and serves the page's commands.
///
/// `run` and `state` are replaced when another cluster boots. The other fields outlive the run.
pub struct Host {
    /// The version of the running binary, written into submissions and saved runs.
    pub(crate) version: &'static str,
    pub(crate) run: Option<Run>,
    pub(crate) state: RunState,
    /// The default cluster, started early because the page will probably ask for it.
    pub(crate) expected: Option<Run>,
    /// Incremented whenever a cluster boots or another branch becomes live.
    pub(crate) boots: u32,
    /// Whether the page answers each [`protocol::FileMessage::Load`], so that a command can wait for that.
    pub(crate) has_stored_files: bool,
    /// Commands that wait for the run to open, oldest first.
    pub(crate) waiting: VecDeque<Command>,

    /// The messages for the page, in order.
    pub(crate) out: Vec<Message>,
    /// The diagrams that the page subscribes to. The last one is visible.
    pub(crate) views: Vec<Subscription>,
    pub(crate) frames: Frames,
    last_refresh: LastRefresh,
    /// When seek progress was last sent, in wall-clock milliseconds.
    pub(crate) progress_sent_ms: f64,
    /// The question or answer last sent to the page.
    pub(crate) sent_question: Option<Question>,

    pub(crate) classroom: Classroom,
    pub(crate) downloads: Downloads,
    pub(crate) forecast: Forecast,
    pub(crate) lecture: Lecture,
    /// The resilience test, which outlives the run so that its links can be replayed.
    pub(crate) resilience: Resilience,
    resources: Resources,
    /// The Manifest pane, while it's open.
    pub(crate) manifest_pane: Option<ManifestPane>,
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
        Host::new("dev")
    }
}

impl Host {
    /// Creates a host without a cluster. `version` is the version of the running binary.
    pub fn new(version: &'static str) -> Host {
        Host {
            version,
            run: None,
            state: RunState::default(),
            expected: None,
            boots: 0,
            has_stored_files: false,
            waiting: VecDeque::new(),

            out: Vec::new(),
            views: Vec::new(),
            frames: Frames::default(),
            last_refresh: LastRefresh::default(),
            progress_sent_ms: 0.0,
            sent_question: None,

            classroom: Classroom::new(version),
            downloads: Downloads::default(),
            forecast: Forecast::default(),
            lecture: Lecture::default(),
            resilience: Resilience::default(),
            resources: Resources::default(),
            manifest_pane: None,
        }
    }

    /// Handles a command. `clock` returns wall-clock milliseconds, and `memory` the bytes in use.
    ///
    /// A command that depends on the cluster's state waits until the run has opened. Opening
    /// another run discards the waiting commands.
    pub fn handle(&mut self, command: Command, clock: &dyn Fn() -> f64, memory: &dyn Fn() -> f64) {
        if (self.is_replaying() && needs_open_run(&command)) || self.needs_files_for(&command) {
            self.waiting.push_back(command);
            let begun = clock();
            while self.is_replaying() && clock() - begun < SLICE_MS {
                self.slice(clock);
            }
            return;
        }

        let boots = self.boots;
        let earlier = self.waiting.len();
        self.execute(command, clock, memory);
        if self.boots != boots {
            self.waiting.drain(..earlier);
        }
    }

    /// Executes a command at once. If that boots a cluster that continues the user's work, the files
    /// follow.
    fn execute(&mut self, command: Command, clock: &dyn Fn() -> f64, memory: &dyn Fn() -> f64) {
        if self.run.as_ref().is_some_and(|run| run.refuses(&command)) {
            return self.notice(t!("export-lesson-locked"));
        }

        let carried =
            self.run.as_ref().and_then(|run| self.state.workspace.carried_by(&command, run));
        let wall = clock();

        match command {
            // Input for the cluster.
            Command::Terminal(command) => {
                if self.downloads.hold(&command, self.run.as_ref(), &mut self.out) {
                    self.advance_held_commands(wall);
                } else {
                    self.execute_input(Command::Terminal(command), wall);
                }
                self.send_files();
            }
            Command::Browser(command) => self.browse(command),

            // Opening and saving a run.
            Command::Boot { start: Start::Bench { nodes, pods } } => {
                let json = bench::page::run(nodes, pods, clock, memory);
                self.out.push(Message::Bench { json });
            }
            Command::Boot { start } => self.open_or_resume(&start, wall),
            Command::Apply { yaml }
                if editor::scenario_problems(&yaml).is_some_and(|problems| problems.is_empty()) =>
            {
                self.boot(&Start::File(yaml), wall);
            }
            Command::Fetched(result) => self.receive_download(result, wall),
            Command::Open(file) => self.open_remote(&file, wall),
            Command::Import { name, bytes } => self.open_local(name, &bytes, wall),
            Command::Link(command) => self.link(command),

            // The clock and history.
            Command::Clock(clock) => {
                self.state.timer_lookahead = None;
                self.forget_stepping_pause();
                self.clock(clock, wall);
            }
            Command::Follow(command) => self.follow(command, wall),
            Command::Decision(command) => self.decision(command, wall),
            Command::Time(command) => self.time(command, wall),

            // What the page shows.
            Command::Ack { seq } => self.frames.acknowledge(seq),
            Command::Subscribe(views) => self.subscribe(views),
            Command::Translation(catalogs) => self.set_translation(&catalogs),
            Command::Find(text) => {
                self.out.extend(self.run.as_ref().map(|run| Message::Found(run.views.find(&text))));
            }
            Command::Resources(query) => {
                self.out.extend(self.resources.set_query(query, self.run.as_mut()));
            }
            Command::Manifest(query) => self.query_manifest(query, wall),
            Command::Files(command) => {
                self.files(command, wall);
                self.send_files();
                self.send_manifest(wall, true);
            }
            Command::Resilience(command) => {
                let run = self.run.as_ref();
                self.resilience.handle(&command, &mut self.state.workspace, run, &mut self.out);
            }

            // Teaching.
            Command::Lesson(command) => self.control_lesson(command, wall),
            Command::Scene(command) => self.scene(command, wall),
            Command::UseScenes(texts) => self.lecture.use_scenes(&texts, &mut self.out),
            Command::Author(command) => self.author(command, wall),
            Command::Tutorial(command) => {
                let run = self.run.as_ref();
                self.state.tutorial.handle(command, &mut self.state.workspace, run, &mut self.out);
                self.update_tutorial();
                self.send_files();
            }
            Command::Class(command) => {
                let run = self.run.as_mut();
                self.classroom.handle(command, run, &mut self.downloads, &mut self.out);
            }
            Command::DrawExam { mix, minutes, began } => {
                let exam = grading::exam::draw(&mix, minutes, began);
                self.out.push(Message::ExamDrawn(exam.to_string()));
            }

            other => self.execute_input(other, wall),
        }

        if let Some(carried) = carried {
            self.out.extend(self.state.workspace.take_over(carried));
        }
    }

    /// Executes a command that may be an input of the cluster, which in the past starts a branch.
    pub(crate) fn execute_input(&mut self, command: Command, wall: f64) {
        if input(&command).is_some() || matches!(command, Command::Lesson(_)) {
            self.end_follow(wall);
            self.release_decision();
            self.state.timer_lookahead = None;
            if self.state.displayed.past().is_some() && self.try_read_only(&command, wall) {
                return;
            }
            self.resume_after_stepping(wall);
            self.update_scene_player(|player| player.has_user_input = true);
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
        let last_action = run.branch_state.actions.last().map(|action| action.number);

        // Run simulator events with the same timestamp first, as a replay of the log will.
        run.cluster.run_until(run.cluster.now());
        let input = input(&command);
        if input.is_some() {
            run.skip_link_check();
        }

        let Some(mut context) = self.context() else { return };
        match (command, input) {
            (Command::Apply { yaml }, Some(input)) => context.apply(&yaml, input),
            (Command::Terminal(TerminalCommand::CompleteInput { id, command, line }), _) => {
                context.complete_input(id, command, &line)
            }
            (Command::Terminal(TerminalCommand::History { id, command }), _) => {
                context.send_history(id, command)
            }
            (Command::Terminal(command), _) => context.terminal(command),
            (_, Some(Input::Fault(fault))) => context.fault(fault),
            (Command::Request { from, url }, _) => drop(context.request(from, url)),
            (Command::Share { from_start }, _) => context.share(from_start, view),
            (Command::Inspect(key), _) => {
                context.run.inspected = key;
                self.state.inspection = None;
            }
            (Command::Lesson(command), _) => {
                context.lesson(&command);
                self.state.lesson = None;
            }
            _ => {}
        }

        if let Some(run) = &mut self.run
            && run.branch_state.actions.last().map(|action| action.number) > last_action
        {
            run.mark_improvised();
            self.mark_change(Author::User);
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
            frames: &mut self.frames,
            browser: &self.state.browser,
            requests: &mut self.state.requests,
            workspace: &mut self.state.workspace,
        })
    }

    /// Starts, pauses or steps the clock, or sets its speed.
    pub(crate) fn clock(&mut self, clock: Clock, wall: f64) {
        if let Some(at) = self.state.displayed.following().map(Following::at) {
            match clock {
                Clock::Step => return self.follow(FollowCommand::Go(at + 1), wall),
                Clock::Play => return self.end_follow(wall),
                Clock::Pause => return,
                Clock::Speed(_) | Clock::SpeedFor(..) => {}
            }
        }
        if clock == Clock::Step && self.state.displayed.past().is_some() {
            return self.go_to_event(false, None, wall);
        }

        let Some(run) = &mut self.run else { return };
        let now = run.cluster.now();
        match clock {
            Clock::Play => self.state.playback.play(true, wall, now),
            Clock::Pause => self.state.playback.play(false, wall, now),
            Clock::Speed(speed) => self.state.playback.set_speed(speed, wall, now),
            Clock::SpeedFor(speed, span) => {
                self.state.playback.set_speed_for(speed, span, wall, now)
            }
            Clock::Step => {
                let until = now + STEP_MAX;
                let before = run.cluster.server().revision();
                while run.step_before(until) && run.cluster.server().revision() == before {}
                run.cluster.finish_skipping();
                self.state.playback.play(false, wall, run.cluster.now());
            }
        }
        self.frames.request();
    }

    /// Handles a request from the editor and returns the reply.
    pub fn answer(&mut self, command: EditorCommand) -> Message {
        let answer =
            self.state.workspace.answer(command.ask, self.run.as_ref(), self.state.lesson.as_ref());
        Message::Editor(EditorMessage { number: command.number, answer })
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

    /// Shows the user a notice.
    pub(crate) fn notice(&mut self, text: &str) {
        self.out.push(Message::Notice { text: text.into() });
    }
}
