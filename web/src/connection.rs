//! Connects the page to its worker: builds the [`Bus`], and routes commands and messages.

mod boot;
mod commands;
mod handover;
mod messages;

use std::cell::Cell;
use std::rc::Rc;

use i18n::t;
use protocol::{
    Clock, Command, DecisionCommand, FileCommand, Mode, Start, TerminalCommand, TimeCommand,
};
use yew::prelude::*;

use crate::page::terminal::screen::TerminalAction;
use crate::page::{Action, Bus, Diagnosis, Guest, Notice, Page, PresentAction, SimulatorAction};
use crate::platform::window_events::use_window_event;
use crate::platform::{deferred, language};
use crate::runs::autosave::Autosave;
use crate::runs::location;
use crate::worker::frame_pacing::FramePacer;
use crate::worker::handle::{WorkerHandle, WorkerSlot};
use boot::start_worker;
pub use commands::use_commands;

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
    let current_language = use_state_eq(AttrValue::default);
    let diagnosis = page.allowed().diagnosis;
    // Handlers keep the callbacks of earlier renders, which must obey the current activity too.
    let current_diagnosis = use_memo((), |()| Cell::new(diagnosis));
    current_diagnosis.set(diagnosis);

    let dispatcher = page.dispatcher();
    let shared = use_memo((), |()| {
        let connection = Connection::new(Callback::from(move |action| dispatcher.dispatch(action)));
        let bus = connection.bus(current_diagnosis, current_language.setter());
        (connection, bus)
    });
    let (connection, bus) = &*shared;

    let starting = connection.clone();
    let set_language = bus.set_language.clone();
    use_effect_with((), move |()| {
        let is_secondary = secondary.is_some();
        if is_secondary {
            starting.autosave.suspend();
        }

        start_worker(&starting, secondary);
        if !is_secondary && let Some(code) = language::saved() {
            set_language.emit(code.into());
        }
        move || drop(starting.worker.take())
    });

    let pacer = connection.pacer.clone();
    use_window_event("keydown", move |_| pacer.typed());
    commands::use_requested_file(&page.editor.draft, &bus.send);

    let loaded_modules = deferred::use_loaded_count();
    Bus { language: (*current_language).clone(), loaded_modules, diagnosis, ..bus.clone() }
}

/// What outlasts the workers of a page. Clones share it.
#[derive(Clone)]
struct Connection {
    /// The worker of the displayed cluster.
    worker: WorkerSlot,
    /// Dispatches an action to the page's reducer.
    act: Callback<Action>,
    pacer: FramePacer,
    autosave: Autosave,
}

impl Connection {
    fn new(act: Callback<Action>) -> Connection {
        let worker = WorkerSlot::default();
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
        Connection { worker, act, pacer, autosave }
    }

    fn bus(&self, diagnosis: Rc<Cell<Diagnosis>>, language: UseStateSetter<AttrValue>) -> Bus {
        let send = self.sender(diagnosis.clone());
        let visit = self.visit_switch();
        let end_visit = visit.clone();
        let worker = self.worker.clone();

        Bus {
            send: send.reform(move |command| {
                // A visit saves nothing, so what is dropped on it goes to the user's own run.
                if opens_file(&command) {
                    end_visit.emit(None);
                }
                command
            }),
            act: self.act.clone(),
            run: self.line_runner(send),
            restart: self.restarter(visit.clone()),
            visit,
            worker: Callback::from(move |()| worker.borrow().as_ref().map(WorkerHandle::worker)),
            language: AttrValue::default(),
            set_language: self.language_switch(language),
            loaded_modules: 0,
            diagnosis: diagnosis.get(),
        }
    }

    /// Creates the callback that sends the user's commands, unless the activity forbids them.
    fn sender(&self, diagnosis: Rc<Cell<Diagnosis>>) -> Callback<Command> {
        let Connection { worker, act, pacer, autosave } = self.clone();
        Callback::from(move |command: Command| {
            let diagnosis = diagnosis.get();
            if diagnosis.refuses(&command) {
                return act.emit(Action::toast(Notice::of(diagnosis.off_text())));
            }

            autosave.before_command(&command);
            if let Command::Boot { start } = &command {
                act.emit(boot::booting(start));
            }
            if leaves_displayed_time(&command) {
                act.emit(Action::Present(PresentAction::Moved));
            }

            send_to(&worker, command.clone());
            autosave.after_command(&command);
            pacer.wake();
        })
    }

    /// Creates [`Bus::run`].
    fn line_runner(&self, send: Callback<Command>) -> Callback<String> {
        let act = self.act.clone();
        let last_id = Cell::new(0_u32);
        Callback::from(move |line: String| {
            last_id.set(last_id.get() + 1);
            act.emit(Action::Terminal(TerminalAction::Run {
                id: last_id.get(),
                line: line.clone(),
            }));
            send.emit(Command::Terminal(TerminalCommand::Run { id: last_id.get(), line }));
        })
    }

    /// Creates [`Bus::visit`].
    fn visit_switch(&self) -> Callback<Option<(Guest, String)>> {
        let connection = self.clone();
        let suspended = WorkerSlot::default();
        Callback::from(move |visit| match visit {
            Some((guest, link)) => connection.begin_visit(guest, link, &suspended),
            None => connection.end_visit(&suspended),
        })
    }

    fn begin_visit(&self, guest: Guest, link: String, suspended: &WorkerSlot) {
        // When one visit follows another, the user's own worker is already suspended.
        if !self.autosave.is_suspended() {
            self.autosave.suspend();
            *suspended.borrow_mut() = self.worker.take();
            if let Some(worker) = &*suspended.borrow() {
                worker.leave();
            }
        }
        self.act.emit(Action::Guest(Some(guest.clone())));

        // Forward and a reload open the visit again from its history entry. Slides are restored from
        // the open notes, so they need none.
        if guest != Guest::Notes {
            let address = location::address().with_mode(Some(Mode::Visit));
            location::push_with_state(&address, &guest.encode(&link));
        }
        start_worker(self, Some(Start::Share(link)));
    }

    fn end_visit(&self, suspended: &WorkerSlot) {
        let Some(own_worker) = suspended.take() else { return };
        *self.worker.borrow_mut() = Some(own_worker);
        self.autosave.wake();
        self.act.emit(Action::Guest(None));

        if let Some(worker) = &*self.worker.borrow() {
            worker.resume();
        }
    }

    /// Creates [`Bus::restart`].
    fn restarter(&self, visit: Callback<Option<(Guest, String)>>) -> Callback<Option<String>> {
        let connection = self.clone();
        Callback::from(move |report: Option<String>| {
            let Connection { worker, act, autosave, .. } = &connection;
            if report.is_none() {
                // On another user's cluster, "Start fresh" returns to the current user's.
                if autosave.is_suspended() {
                    return visit.emit(None);
                }
                autosave.discard_crashed();
            }

            worker.take();
            act.emit(Action::Simulator(SimulatorAction::Restarted));
            start_worker(&connection, report.map(|report| autosave.recovery(report)));
        })
    }

    /// Creates the callback that switches the page and the running worker to another language.
    fn language_switch(&self, current: UseStateSetter<AttrValue>) -> Callback<AttrValue> {
        let Connection { worker, act, pacer, .. } = self.clone();
        let done = Callback::from(move |loaded: Option<AttrValue>| {
            if loaded.is_none() {
                act.emit(Action::toast(Notice::bad(t!("web-notice-language-failed"))));
            }
            if let Some(worker) = &*worker.borrow() {
                worker.sync_language();
            }
            pacer.wake();
            current.set(loaded.unwrap_or_default());
        });
        Callback::from(move |code| language::switch(code, done.clone()))
    }
}

fn send_to(worker: &WorkerSlot, command: Command) {
    if let Some(worker) = &*worker.borrow() {
        worker.send(command);
    }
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

/// Returns whether a command moves away from the time being shown.
fn leaves_displayed_time(command: &Command) -> bool {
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
