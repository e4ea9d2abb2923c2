//! A headless page, through which tests talk to the host.
//!
//! The unit tests and the integration tests both include this file. Each adds its own helpers, and
//! decides in `on_refusal` whether a refused run fails the test.

#![allow(dead_code, reason = "each test binary reads only some of the fields")]

use std::cell::Cell;
use std::collections::BTreeMap;

use diagram::Board;
use protocol::{
    Branch, Command, Compared, DecisionId, FileMessage, FollowState, Frame, Inspection, Item,
    LessonState, LogLine, Look, Manifest, Message, Moment, Op, Problem, Requests, Subscription,
    TerminalMessage, TimeMessage, Trace, View, Written,
};

use super::{CrashRecord, Host};

/// A headless page that records the host's messages and acknowledges every frame.
#[derive(Default)]
pub(crate) struct Page {
    pub(crate) host: Host,
    pub(crate) wall: Cell<f64>,
    pub(crate) items: BTreeMap<View, BTreeMap<String, Item>>,
    pub(crate) boards: BTreeMap<View, Board>,
    /// The diagram that the scenario asks for.
    pub(crate) opening_view: Option<Subscription>,
    /// The decision that a terminal command linked to last.
    pub(crate) linked: Option<DecisionId>,
    /// The state of Follow.
    pub(crate) story: Option<Box<FollowState>>,
    /// The last contents of the Manifest pane.
    pub(crate) sent_manifest: Option<Manifest>,
    /// The subject that a command has set last.
    pub(crate) subject: protocol::Subject,
    pub(crate) terminal: String,
    /// Like `terminal`, but each command of a scene starts it again.
    pub(crate) printed: String,
    pub(crate) code: Option<i32>,
    pub(crate) applied: (Vec<String>, Vec<Problem>),
    pub(crate) inspection: Option<Inspection>,
    pub(crate) trace: Option<Trace>,
    pub(crate) lesson: Option<LessonState>,
    pub(crate) problems: protocol::ProblemList,
    pub(crate) fragment: String,
    pub(crate) saved_title: String,
    /// The run file that came with the last share link.
    pub(crate) shared_file: Option<String>,
    pub(crate) submission: String,
    pub(crate) moment: Option<Moment>,
    /// The question or answer that came with the link.
    pub(crate) question: Option<protocol::Question>,
    /// The lesson editor's draft.
    pub(crate) draft: Option<Box<protocol::DraftView>>,
    pub(crate) edited: String,
    /// How often a command has opened the Resources table.
    pub(crate) resources_opened: usize,
    pub(crate) files: protocol::FileView,
    /// What the browser would have stored of the run's files.
    pub(crate) stored_files: protocol::StoredFiles,
    /// The messages of the tutorial reader, oldest first.
    pub(crate) tutorial: Vec<protocol::TutorialMessage>,
    /// The downloads that the host has asked for, oldest first.
    pub(crate) fetches: Vec<protocol::FetchRequest>,
    /// The text of the last saved run.
    pub(crate) saved: String,
    pub(crate) repeated: Option<(Moment, Option<bool>)>,
    pub(crate) differences: Vec<String>,
    pub(crate) removed_files: Vec<String>,
    pub(crate) record: CrashRecord,
    pub(crate) refused: String,
    pub(crate) notice: String,
    /// The virtual time of the last frame, in microseconds.
    pub(crate) at: u64,
    pub(crate) pulses: usize,
    pub(crate) look: Option<Look>,
    pub(crate) written: Option<Written>,
    pub(crate) compared: Option<Compared>,
    pub(crate) futures: Option<protocol::Futures>,
    /// The commands that the terminal shows as running, by ID, if a test or the host has added them.
    pub(crate) running: BTreeMap<u32, String>,
    /// The commands that the host has attached, oldest first.
    pub(crate) attached: Vec<protocol::AttachedCommand>,
    /// The transcript that the run opened with.
    pub(crate) replayed: Vec<protocol::ReplayedEntry>,
    /// IDs of the terminal commands that were interrupted.
    pub(crate) ended: Vec<u32>,
    /// The live branch's ID, and all branches.
    pub(crate) branches: (u32, Vec<Branch>),
    /// The labels of Undo and Redo.
    pub(crate) undo: [Option<String>; 2],
    pub(crate) requests: Requests,
    pub(crate) log: Vec<LogLine>,
    pub(crate) progress: Option<protocol::Progress>,
    /// The state of the lecture's open step.
    pub(crate) scene: protocol::SceneStatus,
    /// Each report about a goal, in order.
    pub(crate) goals: Vec<protocol::GoalStatus>,
}

impl Page {
    /// Sends a command, and receives what the worker has to say at once.
    pub(crate) fn send(&mut self, command: Command) {
        self.record.before(&self.host, &command);
        self.host.handle(command, &|| self.wall.get(), &|| 0.0);
        self.record.after(&self.host);
        self.receive();
    }

    pub(crate) fn receive(&mut self) {
        for message in self.host.take() {
            match message {
                Message::Subject(subject) => self.subject = subject,
                Message::OpenResources => self.resources_opened += 1,
                Message::Frame(frame) => self.receive_frame(*frame),
                Message::Terminal(TerminalMessage::Printed { id, text, code, .. }) => {
                    self.terminal.push_str(&text);
                    self.printed.push_str(&text);
                    self.ended.extend(code.filter(|code| *code == 130).map(|_| id));
                    self.code = code.or(self.code);
                    if code.is_some() {
                        self.running.remove(&id);
                    }
                }
                Message::Terminal(TerminalMessage::Attached(commands)) => {
                    for command in commands.iter().filter(|command| !command.is_background) {
                        self.running.insert(command.id, command.line.clone());
                    }
                    self.attached.extend(commands);
                }
                Message::Terminal(TerminalMessage::Replayed(entries)) => self.replayed = entries,
                Message::Applied { lines, problems } => {
                    self.applied = (lines.into_iter().map(|line| line.text).collect(), problems);
                }
                Message::Inspection(seen) => self.inspection = Some(*seen),
                Message::Trace(trace) => self.trace = Some(*trace),
                Message::Lesson(lesson) => self.lesson = lesson.map(|lesson| *lesson),
                Message::Share { fragment, file, moment } => {
                    self.shared_file = file;
                    (self.fragment, self.moment) = (fragment, moment);
                }
                Message::Submission { code } => self.submission = code,
                Message::Repeated { moment, same, differences, removed_files } => {
                    self.removed_files = removed_files;
                    self.repeated = Some((moment, same));
                    self.differences = differences;
                }
                Message::Question(question) => self.question = question.map(|question| *question),
                Message::Saved { text } => self.saved = text,
                Message::Author(protocol::AuthorMessage::Draft(draft)) => self.draft = draft,
                Message::Terminal(TerminalMessage::Edit { text, .. }) => self.edited = text,
                Message::Files(FileMessage::View(view)) => self.files = view,
                Message::Files(FileMessage::StoreEditor(editor)) => {
                    self.stored_files.editor = editor
                }
                Message::Files(FileMessage::StoreFolders(folders)) => {
                    self.stored_files.folders = folders
                }
                Message::Files(FileMessage::StoreDownloads(files)) => {
                    self.stored_files.downloads.extend(files)
                }
                Message::Fetch(request) => self.fetches.push(request),
                Message::Tutorial(message) => self.tutorial.push(message),
                Message::Ready { show, .. } => {
                    self.opening_view = show;
                    (self.scene, self.futures, self.running, self.attached) = Default::default();
                }
                Message::Time(TimeMessage::Futures(state)) => self.futures = state.map(|it| *it),
                Message::Scene(protocol::SceneMessage::Status(status)) => self.scene = status,
                Message::Scene(protocol::SceneMessage::Goal(status)) => self.goals.push(status),
                Message::Scene(protocol::SceneMessage::Continued { show, .. }) => {
                    self.opening_view = show;
                    self.scene = Default::default();
                }
                Message::Scene(protocol::SceneMessage::Ran { .. }) => self.printed.clear(),
                Message::Decided { decision, .. } => self.linked = Some(decision),
                Message::Manifest(manifest) => self.sent_manifest = Some(*manifest),
                Message::Follow(story) => self.story = story,
                Message::Problems(problems) => self.problems = problems,
                Message::Notice { text } => self.notice = text,
                Message::Refused { reason } | Message::Crashed { message: reason, .. } => {
                    self.on_refusal(reason);
                }
                Message::Time(TimeMessage::Look(look)) => self.look = look,
                Message::Time(TimeMessage::Branches { runs, all, undo }) => {
                    (self.branches, self.undo) = ((runs, all), undo);
                }
                Message::Time(TimeMessage::Kept { fragment, title, .. }) => {
                    self.fragment = fragment;
                    self.saved_title = title;
                }
                Message::Time(TimeMessage::Written(written)) => self.written = Some(written),
                Message::Time(TimeMessage::Compared(found)) => {
                    self.compared = found.map(|found| *found);
                }
                _ => {}
            }
        }
    }

    fn receive_frame(&mut self, frame: Frame) {
        (self.at, self.requests) = (frame.at, frame.requests);
        self.log.extend(frame.log);
        self.progress = frame.progress;

        for view in frame.views {
            self.boards.entry(view.view).or_default().apply(&view);

            let items = self.items.entry(view.view).or_default();
            if view.reset.is_some() {
                items.clear();
            }
            for op in view.ops {
                match op {
                    Op::Upsert(item) => {
                        items.insert(item.key.clone(), *item);
                    }
                    Op::Remove(key) => {
                        items.remove(&key);
                    }
                    Op::Move { key, parent } => {
                        items.get_mut(&key).unwrap().parent = parent;
                    }
                    Op::Pulse(pulse) => {
                        assert!(pulse.path.len() > 1);
                        self.pulses += 1;
                    }
                }
            }
        }

        let ack = Command::Ack { seq: frame.seq };
        self.host.handle(ack, &|| self.wall.get(), &|| 0.0);
    }

    /// Advances the wall clock by `ms` milliseconds, and runs one time slice.
    pub(crate) fn tick(&mut self, ms: f64) {
        self.wall.set(self.wall.get() + ms);
        self.host.slice(&|| self.wall.get());
        self.record.after(&self.host);
        self.receive();
    }
}
