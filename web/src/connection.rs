//! Connects the page to its worker: chooses the initial cluster, and routes commands and messages.

mod handover;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use i18n::t;
use protocol::{
    Clock, Command, DecisionCommand, FileCommand, Message, Micros, Mode, Start, Subscription,
    TerminalCommand, TerminalMessage, TimeCommand, TimeMessage, View,
};
use yew::prelude::*;

use crate::gate;
use crate::kit::display::moment;
use crate::operations::{backup, lessons, remote, saved_exam, scene_link};
use crate::page::terminal::screen::TerminalAction;
use crate::page::{
    Action, Bus, DialogAction, Draft, Guest, Notice, NoticeAction, Page, Phase, PlaceAction,
    PresentAction, SimulatorAction, ToastAction,
};
use crate::platform::focus::focus;
use crate::platform::query::{self, is_figure};
use crate::platform::window_events::use_window_event;
use crate::platform::{deferred, language};
use crate::runs::autosave::Autosave;
use crate::runs::location::{self, address, write};
use crate::runs::start::start_from_url;
use crate::runs::{lms, run_address, saved_runs, stored_files};
use crate::worker::frame_pacing::FramePacer;
use crate::worker::handle::WorkerHandle;
use handover::use_handover;

type WorkerSlot = Rc<RefCell<Option<WorkerHandle>>>;

/// Starts the worker, and returns the [`Bus`] that components use to reach it.
#[hook]
pub fn use_bus(page: &UseReducerHandle<Page>) -> Bus {
    use_connection(page, None)
}

/// Starts another worker for a page within the page. It opens `start`, saves nothing, and ends with
/// the component.
#[hook]
pub fn use_secondary_bus(page: &UseReducerHandle<Page>, start: Start) -> Bus {
    use_connection(page, Some(start))
}

#[hook]
fn use_connection(page: &UseReducerHandle<Page>, secondary: Option<Start>) -> Bus {
    let dispatch = page.dispatcher();
    let current_language = use_state_eq(AttrValue::default);
    let diagnosis = page.allowed().diagnosis;
    // Handlers keep the callbacks of earlier renders, which must obey the current activity too.
    let current_diagnosis = use_memo((), |()| Cell::new(diagnosis));
    current_diagnosis.set(diagnosis);

    let shared = use_memo((), |()| {
        let worker = WorkerSlot::default();
        let count = Rc::new(Cell::new(0_u32));
        let act = Callback::from(move |act: Action| dispatch.dispatch(act));
        let pacer = {
            let worker = worker.clone();
            FramePacer::new(move |seq| send_to(&worker, Command::Ack { seq }))
        };
        let autosave = {
            let worker = worker.clone();
            Autosave::new(Callback::from(move |()| {
                send_to(&worker, Command::Time(TimeCommand::Keep))
            }))
        };
        let send = {
            let (worker, pacer, autosave) = (worker.clone(), pacer.clone(), autosave.clone());
            let act = act.clone();
            Callback::from(move |command: Command| {
                let diagnosis = current_diagnosis.get();
                if diagnosis.refuses(&command) {
                    let notice = Notice::of(diagnosis.off_text());
                    return act.emit(Action::Toast(ToastAction::Show(notice)));
                }

                autosave.before_command(&command);
                if let Command::Boot { start } = &command {
                    act.emit(booting(start));
                }
                if leaves_displayed_time(&command) {
                    act.emit(Action::Present(PresentAction::Moved));
                }
                send_to(&worker, command.clone());
                autosave.after_command(&command);
                pacer.wake();
            })
        };
        let run = {
            let (act, send) = (act.clone(), send.clone());
            Callback::from(move |line: String| {
                count.set(count.get() + 1);
                act.emit(Action::Terminal(TerminalAction::Run {
                    id: count.get(),
                    line: line.clone(),
                }));
                send.emit(Command::Terminal(TerminalCommand::Run { id: count.get(), line }));
            })
        };
        let visit = {
            let (act, worker, pacer) = (act.clone(), worker.clone(), pacer.clone());
            let (autosave, suspended_worker) = (autosave.clone(), WorkerSlot::default());
            Callback::from(move |to: Option<(Guest, String)>| match to {
                Some((guest, link)) => {
                    if !autosave.is_suspended() {
                        autosave.suspend();
                        *suspended_worker.borrow_mut() = worker.take();
                        suspended_worker.borrow().iter().for_each(WorkerHandle::leave);
                    }
                    act.emit(Action::Guest(Some(guest.clone())));
                    record_visit(&guest, &link);
                    start(&worker, &act, (&pacer, &autosave), Some(Start::Share(link)));
                }
                None if suspended_worker.borrow().is_none() => {}
                None => {
                    *worker.borrow_mut() = suspended_worker.take();
                    autosave.wake();
                    act.emit(Action::Guest(None));
                    worker.borrow().iter().for_each(WorkerHandle::resume);
                }
            })
        };
        let restart = {
            let (act, worker, pacer) = (act.clone(), worker.clone(), pacer.clone());
            let (autosave, visit) = (autosave.clone(), visit.clone());
            Callback::from(move |report: Option<String>| {
                // If another user's cluster is being viewed, "Start fresh" returns to the current
                // user's cluster.
                if report.is_none() && autosave.is_suspended() {
                    return visit.emit(None);
                }
                if report.is_none() {
                    autosave.discard_crashed();
                }
                worker.take();
                act.emit(Action::Simulator(SimulatorAction::Restarted));
                start(
                    &worker,
                    &act,
                    (&pacer, &autosave),
                    report.map(|report| autosave.recovery(report)),
                );
            })
        };
        let end_visit = visit.clone();
        let send = send.reform(move |command| {
            // A visit saves nothing, so what is dropped on it goes to the user's own run.
            if opens_file(&command) {
                end_visit.emit(None);
            }
            command
        });
        let set_language = language_switch(current_language.setter(), &worker, &act, &pacer);
        let current_worker = {
            let worker = worker.clone();
            Callback::from(move |()| worker.borrow().as_ref().map(WorkerHandle::worker))
        };
        let language = AttrValue::default();
        (
            Bus {
                send,
                act,
                run,
                restart,
                visit,
                worker: current_worker,
                language,
                set_language,
                loaded_modules: 0,
                diagnosis,
            },
            worker,
            pacer,
            autosave,
        )
    });
    {
        let shared = shared.clone();
        use_effect_with((), move |()| {
            let (bus, worker, pacer, autosave) = &*shared;
            let is_secondary = secondary.is_some();
            if is_secondary {
                autosave.suspend();
            }

            start(worker, &bus.act, (pacer, autosave), secondary);
            if let Some(code) = language::saved().filter(|_| !is_secondary) {
                bus.set_language.emit(code.into());
            }

            let worker = worker.clone();
            move || drop(worker.take())
        });
    }
    {
        let pacer = shared.2.clone();
        use_window_event("keydown", move |_| pacer.typed());
    }
    use_requested_file(&page.editor.draft, &shared.0.send);
    let loaded_modules = deferred::use_loaded_count();
    Bus { language: (*current_language).clone(), loaded_modules, diagnosis, ..shared.0.clone() }
}

/// Creates the callback that switches the page and the running worker to another language.
fn language_switch(
    current: UseStateSetter<AttrValue>,
    worker: &WorkerSlot,
    act: &Callback<Action>,
    pacer: &FramePacer,
) -> Callback<AttrValue> {
    let (worker, act, pacer) = (worker.clone(), act.clone(), pacer.clone());
    let done = Callback::from(move |loaded: Option<AttrValue>| {
        if loaded.is_none() {
            act.emit(Action::Toast(ToastAction::Show(Notice::bad(t!(
                "web-notice-language-failed"
            )))));
        }
        worker.borrow().iter().for_each(WorkerHandle::sync_language);
        pacer.wake();
        current.set(loaded.unwrap_or_default());
    });
    Callback::from(move |code| language::switch(code, done.clone()))
}

fn booting(start: &Start) -> Action {
    Action::Simulator(SimulatorAction::Booting { is_default: matches!(start, Start::Default) })
}

fn opens_file(command: &Command) -> bool {
    match command {
        Command::Import { name, .. } => !name.is_empty(),
        Command::Files(
            FileCommand::OpenFolder(_) | FileCommand::Upload { .. } | FileCommand::UploadAll(_),
        ) => true,
        _ => false,
    }
}

fn send_to(worker: &WorkerSlot, command: Command) {
    if let Some(link) = &*worker.borrow() {
        link.send(command);
    }
}

/// Starts a worker and boots `requested` if given, else the saved run, else the cluster that the URL
/// names.
fn start(
    worker: &WorkerSlot,
    act: &Callback<Action>,
    (pacer, autosave): (&FramePacer, &Autosave),
    requested: Option<Start>,
) {
    let heard = {
        let (act, pacer, autosave) = (act.clone(), pacer.clone(), autosave.clone());
        let recovers =
            Cell::new(matches!(requested, Some(Start::Report(_))) && !autosave.is_suspended());
        let has_lesson = Cell::new(false);
        let passed = Cell::new(false);
        let is_guest = autosave.is_suspended();
        let worker = worker.clone();
        let reply = Callback::from(move |command| send_to(&worker, command));
        let send_files = reply.reform(Command::Files);
        let send_download = reply.reform(Command::Fetched);
        Callback::from(move |mut message: Message| {
            let mut follow_up = None;
            match &mut message {
                Message::Ready { show, scene, .. } => {
                    apply_show_param(show);
                    autosave.set_scene(*scene);
                    has_lesson.set(false);
                    autosave
                        .ready()
                        .into_iter()
                        .for_each(|id| act.emit(Action::Simulator(SimulatorAction::Replaced(id))));
                    if !is_guest {
                        let is_latest = !autosave.is_opening();
                        act.emit(Action::Place(PlaceAction::Opened { is_latest }));
                    }
                    if autosave.is_fallback() {
                        act.emit(Action::Place(PlaceAction::Refused(run_address::current_run())));
                    }
                }
                Message::Scene(protocol::SceneMessage::Continued { address, .. }) => {
                    autosave.set_scene(Some(*address));
                }
                Message::Scene(protocol::SceneMessage::Redirected(to)) => {
                    if let Some(from) = autosave.redirect(to) {
                        act.emit(Action::Place(PlaceAction::Redirected { from, to: to.clone() }));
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
                    if !frame.clock.playing && recovers.take() {
                        autosave.changed();
                    }
                }
                // A worker also saves unasked, and a student's run must not replace the teacher's.
                Message::Time(TimeMessage::Kept { .. }) if is_guest => return,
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
                    let notify =
                        act.reform(|text| Action::Toast(ToastAction::Show(Notice::of(text))));
                    return remote::fetch(request, notify, send_download.clone());
                }
                Message::Files(protocol::FileMessage::SceneLink(link)) => {
                    deferred::SCENE.run(|| scene_link::copy_link(link, &reply, &act));
                }
                Message::Files(message) => stored_files::handle(message, &autosave, &send_files),
                Message::Refused { .. } => {
                    autosave.refused();
                    if !is_guest && !autosave.is_opening() {
                        act.emit(Action::Place(PlaceAction::Refused(run_address::current_run())));
                    }
                }
                Message::Author(protocol::AuthorMessage::Draft(None)) => autosave.draft_closed(),
                Message::NewActivity => autosave.expect_new_activity(),
                Message::Rebuilding => autosave.keep_current_run(),
                Message::Saved { text } => {
                    backup::deliver(&reply, protocol::Export::RunFile(text.clone()));
                }
                Message::Resilience(protocol::ResilienceMessage::Download(report)) => {
                    let name = "resilience-report.html".into();
                    gate::download(&reply, report.clone(), name, "text/html");
                }
                Message::Crashed { .. } => autosave.crashed(),
                Message::ExamDrawn(text) => saved_exam::begin(text),
                Message::Lesson(None) => {
                    has_lesson.set(false);
                    if !is_guest {
                        gate::set_lesson_locked(false);
                    }
                }
                Message::Lesson(Some(lesson)) => {
                    // The rules stay until the lesson closes, although the address changes earlier.
                    if !has_lesson.replace(true) && !is_guest {
                        let rules = lessons::rules(&lesson.card.name);
                        let is_locked = rules.is_exam || rules.locks_solution;
                        gate::set_lesson_locked(is_locked);
                        if is_locked {
                            let lock = protocol::ClassCommand::Lock(lesson.card.name.clone());
                            reply.emit(Command::Class(lock));
                        }
                        act.emit(Action::LessonRules(rules));
                    }
                    // Checks can pass long after the last command, so save again when they do.
                    let mut checks = lesson.steps.last().into_iter().flat_map(|step| &step.checks);
                    let passes = checks.all(|check| check.done);
                    if !passed.replace(passes) && passes {
                        autosave.progressed();
                    }
                }
                _ => {}
            }
            act.emit(Action::Worker(Box::new(message)));
            follow_up
                .into_iter()
                .for_each(|notice| act.emit(Action::Toast(ToastAction::Show(notice))));
        })
    };
    let lost = {
        let act = act.clone();
        Callback::from(move |why: String| act.emit(Action::Simulator(SimulatorAction::Lost(why))))
    };
    match WorkerHandle::start(heard, lost, autosave.is_suspended()) {
        Ok(link) => {
            if requested.is_none()
                && run_address::saved_run().is_none()
                && let Some(address) = run_address::take_address("")
            {
                act.emit(Action::Dialog(DialogAction::OpenAddress(address.into())));
            }
            let left = run_address::saved_run().filter(|_| requested.is_none());
            if left.is_some() {
                act.emit(Action::Simulator(SimulatorAction::Resumed));
            } else if let Some(link) = run_address::unclaimed().filter(|_| requested.is_none()) {
                let notice = Notice::of(t!("web-notice-unclaimed"));
                act.emit(Action::Toast(ToastAction::Show(Notice {
                    back: Some(NoticeAction::Unclaimed(link)),
                    ..notice
                })));
            } else if requested.is_none() && run_address::names_unknown_run() {
                let notice = Notice::bad(t!("web-notice-unknown-run"));
                act.emit(Action::Toast(ToastAction::Show(notice)));
            }
            if requested.is_none()
                && let Some(id) = run_address::latest_elsewhere()
            {
                let notice = Notice::of(t!("web-notice-latest")).with(NoticeAction::Latest(id));
                act.emit(Action::Toast(ToastAction::Show(notice)));
            }
            let start = requested.or(left.map(Start::Share)).unwrap_or_else(start_from_url);
            autosave.begin(&start);
            act.emit(booting(&start));
            if let Some(package) = lms::package_command() {
                link.send(package);
            }
            link.send(Command::Boot { start });
            *worker.borrow_mut() = Some(link);
        }
        Err(why) => act.emit(Action::Simulator(SimulatorAction::Lost(why))),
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

/// Tells the worker which views are open, which object is selected and which step to play.
#[hook]
pub fn use_commands(page: &UseReducerHandle<Page>, bus: &Bus) {
    use_handover(page, bus);

    let running = page.simulator.phase == Phase::Running;
    {
        let (send, views) = (bus.send.clone(), page.subscriptions());
        use_effect_with((running, views), move |(running, views)| {
            if *running {
                send.emit(Command::Subscribe(views.clone()));
            }
        });
    }
    {
        // A deck's own scenes reach each new worker before any request for one of their stages.
        let (send, files) = (bus.send.clone(), page.present.lecture.deck.scene_files.clone());
        let is_alive = running || page.simulator.phase == Phase::Starting;
        use_effect_with((is_alive, files), move |(is_alive, files)| {
            if *is_alive && !files.is_empty() {
                send.emit(Command::UseScenes(files.to_vec()));
            }
        });
    }
    {
        let send = bus.send.clone();
        use_effect_with(page.present.lecture.request, move |request| {
            request.iter().for_each(|request| send.emit(Command::Scene(*request)));
        });
    }

    // A scene has no Details, so a tap on an object must not download the worker's code for it.
    let inspects = page.activity.scene().is_none() || deferred::has(deferred::REST);
    let selected = if inspects { page.run.side.selected.clone() } else { None };
    let send = bus.send.clone();
    use_effect_with((running, selected), move |(running, selected)| {
        if *running {
            send.emit(Command::Inspect(selected.clone()));
        }
    });
}

/// Adds the history entry of a visit, from which Forward and a reload can open it again.
pub fn record_visit(guest: &Guest, link: &str) {
    // Slides are restored from the open notes, so they need no link.
    if *guest != Guest::Notes {
        write(&address().with_mode(Some(Mode::Visit)), true, &guest.encode(link).into());
    }
}

/// Returns whether a command moves away from the time being shown.
pub fn leaves_displayed_time(command: &Command) -> bool {
    match command {
        Command::Time(
            TimeCommand::Keep
            | TimeCommand::Annotate { .. }
            | TimeCommand::Who { .. }
            | TimeCommand::Rename { .. },
        ) => false,
        Command::Time(_)
        | Command::Clock(Clock::Play | Clock::Step)
        | Command::Terminal(TerminalCommand::Run { .. })
        | Command::Follow(_)
        | Command::Decision(DecisionCommand::Previous | DecisionCommand::Next)
        | Command::Fault(_) => true,
        _ => false,
    }
}

/// Adds the text that the user chose to edit to the run's files, and focuses the editor.
#[hook]
pub fn use_requested_file(draft: &Draft, send: &Callback<Command>) {
    let send = send.clone();
    use_effect_with(draft.clone(), move |draft| {
        if draft.number == 0 {
            return;
        }

        // A command's file is in the tree already.
        if draft.program.is_none() {
            let file =
                FileCommand::Add { name: draft.name.to_string(), text: draft.text.to_string() };
            send.emit(Command::Files(file));
        }
        focus(".editor .rich");
    });
}
