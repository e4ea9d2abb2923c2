//! The effects of a worker's messages outside the page's state, such as saving and downloads.

use std::cell::Cell;

use i18n::t;
use protocol::{
    AuthorMessage, ClassCommand, Command, Export, FileMessage, LessonState, Message, Micros,
    ResilienceMessage, SceneMessage, Subscription, TerminalMessage, TimeMessage, View,
};
use yew::Callback;

use super::{Connection, send_to};
use crate::gate;
use crate::kit::display::moment;
use crate::operations::{backup, lessons, remote, saved_exam, scene_link};
use crate::page::{Action, NavigationAction, Notice, NoticeAction, SimulatorAction};
use crate::platform::deferred;
use crate::platform::query::{self, is_figure};
use crate::runs::{location, run_address, saved_runs, stored_files};

/// Receives the messages of one worker.
pub struct Receiver {
    connection: Connection,
    /// Sends a command straight to the worker, so that it doesn't count as the user's.
    reply: Callback<Command>,
    /// Whether the worker has another cluster than the user's own, which isn't saved.
    is_guest: bool,
    /// Whether the worker is replaying the user's run after a crash.
    is_recovering: Cell<bool>,
    has_lesson: Cell<bool>,
    /// Whether the checks of the lesson's current step have passed.
    has_passed: Cell<bool>,
}

impl Receiver {
    /// Creates the receiver for a worker that is about to start.
    pub fn new(connection: &Connection, replays_crash: bool) -> Receiver {
        let worker = connection.worker.clone();
        let is_guest = connection.autosave.is_suspended();
        Receiver {
            connection: connection.clone(),
            reply: Callback::from(move |command| send_to(&worker, command)),
            is_guest,
            is_recovering: Cell::new(replays_crash && !is_guest),
            has_lesson: Cell::new(false),
            has_passed: Cell::new(false),
        }
    }

    /// Acts on a message, and then passes it to the reducer. An arm that returns keeps it from there.
    pub fn receive(&self, mut message: Message) {
        let Connection { act, pacer, autosave, .. } = &self.connection;
        let reply = &self.reply;

        let mut follow_up = None;
        match &mut message {
            Message::Ready { show, scene, .. } => {
                apply_show_param(show);
                autosave.set_scene(*scene);
                self.run_opened();
            }
            Message::Scene(SceneMessage::Continued { address, .. }) => {
                autosave.set_scene(Some(*address));
            }
            Message::Scene(SceneMessage::Redirected(to)) => {
                if let Some(from) = autosave.redirect(to) {
                    act.emit(Action::Navigation(NavigationAction::Redirected {
                        from,
                        to: to.clone(),
                    }));
                }
            }
            // An embedded figure doesn't show the "Opened at" notice.
            Message::Repeated { same: Some(true) | None, .. } if is_figure() => return,
            Message::Repeated { moment, same: Some(true) | None, .. }
                if !autosave.is_suspended() =>
            {
                follow_up = resumed_earlier(moment.at);
            }
            Message::Frame(frame) => {
                pacer.drawing(frame);
                // The clock pauses once the replay after a crash has finished.
                if !frame.clock.playing && self.is_recovering.take() {
                    autosave.changed();
                }
            }
            // A worker also saves unasked, and a student's run must not replace the teacher's.
            Message::Time(TimeMessage::Kept { .. }) if self.is_guest => return,
            Message::Time(TimeMessage::Kept {
                fragment,
                actions,
                title,
                detail,
                has_progressed,
            }) => {
                let fits =
                    autosave.keep(fragment, actions.as_deref(), title, detail, *has_progressed);
                follow_up = (!fits).then(|| Notice::bad(t!("web-notice-too-long-for-lms")));
                autosave.leave_refused_address();
            }
            Message::Time(TimeMessage::Elapsed { unsaved_until }) => {
                return autosave.elapsed(*unsaved_until);
            }
            Message::Time(TimeMessage::TooLong) if is_figure() => return,
            Message::Terminal(TerminalMessage::Attached(commands)) if !commands.is_empty() => {
                autosave.commands_continued();
            }
            Message::OpenLink(fragment) => location::go(fragment),
            Message::Course(_) => remote::keep_course(),
            Message::Fetch(request) => {
                let notify = act.reform(|text| Action::toast(Notice::of(text)));
                return remote::fetch(request, notify, reply.reform(Command::Fetched));
            }
            Message::Files(FileMessage::SceneLink(link)) => {
                deferred::SCENE.run(|| scene_link::copy_link(link, reply, act));
            }
            Message::Files(message) => {
                stored_files::handle(message, autosave, &reply.reform(Command::Files));
            }
            Message::Refused { .. } => {
                autosave.refused();
                if !self.is_guest && !autosave.is_opening() {
                    self.stay_at_open_run();
                }
            }
            Message::Author(AuthorMessage::Draft(None)) => autosave.draft_closed(),
            Message::NewActivity => autosave.expect_new_activity(),
            Message::Rebuilding => autosave.keep_current_run(),
            Message::Saved { text } => backup::deliver(reply, Export::RunFile(text.clone())),
            Message::Resilience(ResilienceMessage::Download(report)) => {
                gate::download(reply, report.clone(), "resilience-report.html".into(), "text/html");
            }
            Message::Crashed { .. } => autosave.crashed(),
            Message::ExamDrawn(text) => saved_exam::begin(text),
            Message::Lesson(None) => {
                self.has_lesson.set(false);
                if !self.is_guest {
                    gate::set_lesson_locked(false);
                }
            }
            Message::Lesson(Some(lesson)) => self.lesson_changed(lesson),
            _ => {}
        }

        act.emit(Action::Worker(Box::new(message)));
        if let Some(notice) = follow_up {
            act.emit(Action::toast(notice));
        }
    }

    fn run_opened(&self) {
        let Connection { act, autosave, .. } = &self.connection;
        self.has_lesson.set(false);

        if let Some(id) = autosave.ready() {
            act.emit(Action::Simulator(SimulatorAction::Replaced(id)));
        }
        if !self.is_guest {
            act.emit(Action::Navigation(NavigationAction::Opened {
                is_latest: !autosave.is_opening(),
            }));
        }
        if autosave.is_fallback() {
            self.stay_at_open_run();
        }
    }

    /// Returns the address to the run that is open, because another one was refused.
    fn stay_at_open_run(&self) {
        let refusal = NavigationAction::Refused(run_address::current_run());
        self.connection.act.emit(Action::Navigation(refusal));
    }

    fn lesson_changed(&self, lesson: &LessonState) {
        // The rules stay until the lesson closes, although the address changes earlier.
        if !self.has_lesson.replace(true) && !self.is_guest {
            let rules = lessons::rules(&lesson.card.name);
            let is_locked = rules.is_exam || rules.locks_solution;
            gate::set_lesson_locked(is_locked);
            if is_locked {
                self.reply.emit(Command::Class(ClassCommand::Lock(lesson.card.name.clone())));
            }
            self.connection.act.emit(Action::LessonRules(rules));
        }

        // Checks can pass long after the last command, so save again when they do.
        let mut checks = lesson.steps.last().into_iter().flat_map(|step| &step.checks);
        let passes = checks.all(|check| check.done);
        if !self.has_passed.replace(passes) && passes {
            self.connection.autosave.progressed();
        }
    }
}

/// Returns a notice if the run that was restored at `at` had been left running for much longer.
fn resumed_earlier(at: Micros) -> Option<Notice> {
    let reached = saved_runs::current()?.number("unsavedUntil") as Micros;
    let text = t!("web-notice-resumed-earlier", at = moment(at), reached = moment(reached));
    (reached > at).then(|| Notice::of(text).with(NoticeAction::Anew))
}

/// Lets the `show` query parameter override the scenario's initial diagram.
fn apply_show_param(show: &mut Option<Subscription>) {
    let asked = query::param("show").and_then(|name| View::named(&name));
    let other = asked.filter(|view| show.as_ref().is_none_or(|show| show.view != *view));
    if let Some(view) = other {
        *show = Some(Subscription::new(view, None));
    }
}
