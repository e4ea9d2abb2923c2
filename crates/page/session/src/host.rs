//! Routes each command of the page to the owner of the state that it changes.
//!
//! The host decides nothing about a cluster. It holds commands back until they can run, passes each
//! owner what it needs, and replaces the owners when another run boots.

mod activities;
mod crash_record;
mod files;
mod input;
mod links;
mod opening;
mod time_slice;

use std::collections::VecDeque;

use i18n::t;
use protocol::{Command, EditorCommand, EditorMessage, Message, Start, TimeCommand, TimeMessage};

use crate::activity::classroom::Classroom;
use crate::activity::lesson::LessonPanel;
use crate::activity::lesson_editor::LessonEditor;
use crate::activity::resilience::Resilience;
use crate::activity::scene::{Lecture, ScenePlayer};
use crate::activity::tutorial::Tutorial;
use crate::browser::{Browser, RecentRequests};
use crate::downloads::Downloads;
use crate::import;
use crate::outbox::Outbox;
use crate::run::{Run, SLICE_MS};
use crate::storage::Storage;
use crate::terminal::{TerminalContext, Terminals};
use crate::timeline::{Timeline, TimelineContext};
use crate::view::{self, PageView};
use crate::workspace::Workspace;
pub use crash_record::CrashRecord;
use opening::needs_open_run;

/// Owns a simulated cluster and serves the page's commands.
///
/// `run` and `state` are replaced when another cluster boots. The other fields outlive the run.
pub struct Host {
    /// The version of the running binary, written into submissions and saved runs.
    version: &'static str,
    pub(crate) run: Option<Run>,
    pub(crate) state: RunState,
    /// The default cluster, started early because the page will probably ask for it.
    expected: Option<Run>,
    /// Incremented whenever a cluster boots or another branch becomes live.
    pub(crate) boots: u32,
    /// Whether the page answers each [`protocol::FileMessage::Load`], so that a command can wait for that.
    has_stored_files: bool,
    /// Commands that wait for the run to open, oldest first.
    waiting: VecDeque<Command>,

    pub(crate) out: Outbox,
    view: PageView,
    downloads: Downloads,
    classroom: Classroom,
    pub(crate) lecture: Lecture,
    /// The resilience test, which outlives the run so that its links can be replayed.
    pub(crate) resilience: Resilience,
}

/// The owners that start over when another cluster boots.
#[derive(Default)]
pub(crate) struct RunState {
    /// Tells this run from those that booted before it.
    pub run_number: u32,
    pub workspace: Workspace,
    /// Whether the run may have stored files, for which the terminal's commands wait.
    expects_files: bool,
    /// The wall-clock time at the end of the time slice in which a scene's run opened.
    opened_ms: Option<f64>,
    browser: Browser,
    requests: RecentRequests,
    pub terminals: Terminals,
    pub timeline: Timeline,
    pub storage: Storage,

    lesson: LessonPanel,
    editor: Option<Box<LessonEditor>>,
    pub scene: Option<ScenePlayer>,
    tutorial: Tutorial,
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

            out: Outbox::default(),
            view: PageView::default(),
            downloads: Downloads::default(),
            classroom: Classroom::new(version),
            lecture: Lecture::default(),
            resilience: Resilience::default(),
        }
    }

    /// Makes the terminal's commands wait until the page has sent a saved run's files.
    pub fn with_stored_files(mut self) -> Host {
        self.has_stored_files = true;
        self
    }

    /// Lets the host send [`Message::Fetch`], which its owner must answer.
    pub fn with_downloads(mut self) -> Host {
        self.downloads.enable();
        self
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
        let earlier_count = self.waiting.len();
        self.execute(command, clock, memory);
        if self.boots != boots {
            self.waiting.drain(..earlier_count);
        }
    }

    /// Executes a command at once. If that boots a cluster that continues the user's work, the files
    /// follow.
    fn execute(&mut self, command: Command, clock: &dyn Fn() -> f64, memory: &dyn Fn() -> f64) {
        if self.run.as_ref().is_some_and(|run| run.refuses(&command)) {
            return self.out.notice(t!("export-lesson-locked"));
        }

        let carried =
            self.run.as_ref().and_then(|run| self.state.workspace.carried_by(&command, run));
        let wall = clock();

        match command {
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
            Command::Open(file) => self.import(import::remote(&file), wall),
            Command::Import { name, bytes } => self.import(import::local(name, &bytes), wall),
            Command::Link(command) => self.route_link(command),

            // Input for the cluster.
            Command::Terminal(command) => self.route_terminal(command, wall),
            Command::Browser(command) => self.route_browser(command),

            // The clock and history.
            Command::Clock(button) => self.with_timeline(wall, |timeline| timeline.press(button)),
            Command::Follow(command) => {
                if let Some(run) = &mut self.run {
                    let RunState { timeline, requests, .. } = &mut self.state;
                    timeline.context(run, &mut self.out, wall).follow(command, requests);
                }
            }
            Command::Decision(command) => {
                self.with_timeline(wall, |timeline| timeline.control_decision(command))
            }
            Command::Time(command) => self.route_time(command, wall),

            // What the page shows.
            Command::Ack { seq } => self.view.acknowledge(seq),
            Command::Subscribe(diagrams) => self.view.subscribe(
                diagrams,
                self.run.as_mut(),
                &self.state.timeline,
                &mut self.out,
            ),
            Command::Translation(catalogs) => self.set_translation(&catalogs, wall),
            Command::Find(text) => {
                if let Some(run) = &self.run {
                    self.out.push(Message::Found(run.views().find(&text)));
                }
            }
            Command::Resources(query) => {
                self.view.query_resources(query, self.run.as_mut(), &mut self.out)
            }
            Command::Manifest(query) => {
                self.view.query_manifest(query);
                self.send_manifest(true, wall);
            }
            Command::Files(command) => {
                self.route_files(command, wall);
                self.send_files();
                self.send_manifest(true, wall);
            }

            // Activities.
            Command::Lesson(command) => self.route_lesson(command, wall),
            Command::Scene(command) => self.route_scene(command, wall),
            Command::UseScenes(texts) => self.lecture.use_scenes(&texts, &mut self.out),
            Command::Author(command) => self.route_author(command, wall),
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
            Command::Resilience(command) => {
                let run = self.run.as_ref();
                self.resilience.handle(&command, &mut self.state.workspace, run, &mut self.out);
            }

            other => self.execute_input(other, wall),
        }

        if let Some(carried) = carried {
            self.out.extend(self.state.workspace.take_over(carried));
        }
    }

    fn route_time(&mut self, command: TimeCommand, wall: f64) {
        match command {
            TimeCommand::Keep => self.send_run_to_store(),
            TimeCommand::Annotate { run, annotations, .. } => {
                if self.run.is_some() && run == self.state.run_number {
                    self.state.storage.annotate(annotations, &mut self.out);
                }
            }
            TimeCommand::Who { key, value } => {
                self.with_timeline(wall, |timeline| timeline.finish_undo());
                let Some(run) = &self.run else { return };
                match view::explain_value(run, self.state.timeline.shown_branch(run), key, &value) {
                    Ok(written) => self.out.push(Message::Time(TimeMessage::Written(written))),
                    Err(reason) => self.out.notice(reason),
                }
            }
            command => {
                let Some(run) = &mut self.run else { return };
                let mut timeline = self.state.timeline.context(run, &mut self.out, wall);
                match timeline.load_branch_for(&command) {
                    Ok(must_wait) if must_wait => self.waiting.push_front(Command::Time(command)),
                    Ok(_) => self.with_timeline(wall, |timeline| timeline.handle(command)),
                    Err(reason) => self.out.notice(reason),
                }
            }
        }
    }

    /// Switches the interface language and resends everything that contains text.
    fn set_translation(&mut self, catalogs: &str, wall: f64) {
        i18n::set_translation(catalogs);
        let Some(run) = &mut self.run else { return };

        run.send_branches(&mut self.out);
        self.view.retranslate(run, &mut self.out);
        self.state.lesson.forget();
        if let Some(editor) = &mut self.state.editor {
            editor.invalidate();
        }
        self.with_timeline(wall, |timeline| timeline.send_history_view());
    }

    /// Calls `work` with the timeline, if there is a run. If another branch is live afterward, the other
    /// owners follow.
    fn with_timeline<T: Default>(
        &mut self,
        wall: f64,
        work: impl FnOnce(&mut TimelineContext<'_>) -> T,
    ) -> T {
        let Some(run) = &mut self.run else { return T::default() };
        let result = work(&mut self.state.timeline.context(run, &mut self.out, wall));
        self.follow_branch_change();
        result
    }

    fn follow_branch_change(&mut self) {
        let Some(change) = self.run.as_mut().and_then(Run::take_branch_change) else { return };
        self.boots += 1;
        self.state.lesson.forget();
        self.view.forget_inspection();
        self.with_terminal(|terminal| terminal.follow_branch(change));
    }

    /// Calls `work` with the terminals, if there is a run.
    fn with_terminal<T: Default>(&mut self, work: impl FnOnce(&mut TerminalContext<'_>) -> T) -> T {
        let Some(run) = &mut self.run else { return T::default() };
        let RunState { terminals, workspace, requests, .. } = &mut self.state;
        work(&mut terminals.context(run, workspace, requests, &mut self.out))
    }

    /// Handles a request from the editor and returns the reply.
    pub fn answer(&mut self, command: EditorCommand) -> Message {
        let answer =
            self.state.workspace.answer(command.ask, self.run.as_ref(), self.state.lesson.state());
        Message::Editor(EditorMessage { number: command.number, answer })
    }

    /// Takes the queued messages for the page, in order.
    pub fn take(&mut self) -> Vec<Message> {
        self.out.take()
    }

    /// Returns the current run, or `None` before the first boot.
    pub(crate) fn run(&self) -> Option<&Run> {
        self.run.as_ref()
    }
}
