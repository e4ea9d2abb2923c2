//! Starts the simulator's Web Worker and exchanges commands and messages with it.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use i18n::t;
use protocol::{Clock, Command, Message, TimeMessage};
use serde::{Deserialize, Serialize};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ErrorEvent, MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::Callback;

use crate::gate;
use crate::platform::js::global_function;
use crate::platform::{deferred, language};
use crate::worker::early_message;

/// A shared place for a worker, which is empty until one has started and after it has ended.
pub type WorkerSlot = Rc<RefCell<Option<WorkerHandle>>>;

/// A handle to a running worker. Dropping it terminates the worker.
pub struct WorkerHandle {
    worker: Worker,
    /// Commands queued until the worker sends `Loaded`. `None` afterward.
    waiting: Rc<RefCell<Option<Vec<Command>>>>,
    on_message: Callback<Message>,
    suspension: Rc<Suspension>,
    /// The catalogs that this worker was last sent. Empty for English.
    translation: RefCell<Rc<str>>,
    _onmessage: Closure<dyn FnMut(MessageEvent)>,
    _onerror: Closure<dyn FnMut(ErrorEvent)>,
}

/// The state needed to suspend a worker while the page shows another one, and to resume it later.
#[derive(Default)]
struct Suspension {
    /// Messages buffered while the worker is suspended. `None` while it's active.
    buffered: RefCell<Option<Vec<Message>>>,
    /// The sequence number of the last delivered frame.
    last_seq: Cell<u32>,
    /// Whether the clock was paused in that frame. Before the first one, it runs.
    is_paused: Cell<bool>,
}

impl Suspension {
    /// Buffers a message while suspended. Returns it if it should be delivered now.
    fn route(&self, message: Message) -> Option<Message> {
        // Autosave messages are never buffered.
        let is_autosave = matches!(message, Message::Time(TimeMessage::Kept { .. }));
        if let Some(buffered) = self.buffered.borrow_mut().as_mut()
            && !is_autosave
        {
            buffered.push(message);
            return None;
        }

        if let Message::Frame(frame) = &message {
            self.last_seq.set(frame.seq);
            self.is_paused.set(!frame.clock.playing);
        }
        Some(message)
    }
}

impl WorkerHandle {
    /// Starts a worker. Set `is_secondary` for a secondary worker, which grades submissions or shows a
    /// student's cluster.
    pub fn start(
        on_message: Callback<Message>,
        on_error: Callback<String>,
        is_secondary: bool,
    ) -> Result<WorkerHandle, String> {
        let worker = worker(is_secondary).map_err(|_| t!("web-worker-unsupported").to_owned())?;
        let waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let suspension = Rc::new(Suspension::default());

        let onmessage = {
            let worker = worker.clone();
            let waiting = waiting.clone();
            let on_message = on_message.clone();
            let suspension = suspension.clone();
            let on_error = on_error.clone();
            let unread = Unread::default();
            Closure::new(move |event: MessageEvent| match read(&event, &unread) {
                // The editor script handles these messages, so the page doesn't need to render.
                Some(Ok(Message::Editor(_))) => {}
                Some(Ok(Message::Review(review))) => gate::receive(*review),
                Some(Ok(message)) => {
                    if matches!(message, Message::Crashed { .. }) {
                        gate::fail_all();
                    }
                    if matches!(message, Message::Loaded { .. }) {
                        for command in waiting.take().unwrap_or_default() {
                            post(&worker, &command);
                        }
                    }
                    if let Some(message) = suspension.route(message) {
                        on_message.emit(message);
                    }
                }
                Some(Err(error)) => {
                    on_error.emit(t!("web-worker-bad-message", error));
                }
                None => deliver_later(worker.clone(), event, unread.clone()),
            })
        };

        let onerror = Closure::new(move |event: ErrorEvent| {
            gate::fail_all();
            on_error.emit(t!("web-worker-failed", error = event.message()));
        });
        worker.set_onmessage(Some(onmessage.as_ref().unchecked_ref()));
        worker.set_onerror(Some(onerror.as_ref().unchecked_ref()));

        let handle = WorkerHandle {
            worker,
            waiting,
            on_message,
            suspension,
            translation: RefCell::default(),
            _onmessage: onmessage,
            _onerror: onerror,
        };
        handle.sync_language();
        Ok(handle)
    }

    /// Returns the worker itself.
    pub fn worker(&self) -> Worker {
        self.worker.clone()
    }

    /// Sends the page's current translation to the worker, unless it already has it.
    pub fn sync_language(&self) {
        let catalogs = language::catalogs();
        if self.translation.replace(catalogs.clone()) != catalogs {
            self.send(Command::Translation(catalogs.to_string()));
        }
    }

    /// Pauses this worker and buffers its messages while the page shows another one.
    pub fn leave(&self) {
        *self.suspension.buffered.borrow_mut() = Some(Vec::new());
        self.send(Command::Clock(Clock::Pause));
    }

    /// Delivers the buffered messages, and restarts the clock if it was running.
    pub fn resume(&self) {
        let seq = self.suspension.last_seq.get();
        let was_paused = self.suspension.is_paused.get();
        for message in self.suspension.buffered.take().unwrap_or_default() {
            self.on_message.emit(message);
        }

        self.sync_language();
        if !was_paused {
            self.send(Command::Clock(Clock::Play));
        }

        // The acknowledgment of the last frame may have gone to the other worker.
        self.send(Command::Ack { seq });
    }

    /// Sends a command, or queues it until the worker has loaded.
    pub fn send(&self, command: Command) {
        match &mut *self.waiting.borrow_mut() {
            Some(waiting) => waiting.push(command),
            None => post(&self.worker, &command),
        }
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// Gets a worker from the start script's `orreryWorker`, or falls back to Trunk's
/// `worker_loader.js`.
fn worker(is_secondary: bool) -> Result<Worker, JsValue> {
    if let Some(start) = global_function("orreryWorker") {
        return start.call1(&JsValue::NULL, &is_secondary.into())?.dyn_into();
    }

    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    Worker::new_with_options("./worker_loader.js", &options)
}

/// The messages that wait for a module, oldest first.
type Unread = Rc<RefCell<Vec<MessageEvent>>>;

/// Returns `None` if the code that reads this message, or one before it, hasn't loaded yet. Only
/// [early messages](early_message) pass others.
fn read(
    event: &MessageEvent,
    unread: &Unread,
) -> Option<Result<Message, serde_wasm_bindgen::Error>> {
    if !deferred::SCENE.request() {
        return early_message::read(event.data()).map(Ok);
    }
    if !unread.borrow().is_empty() {
        return None;
    }

    let input = serde_wasm_bindgen::Deserializer::from(event.data());
    deferred::attempt(|| deferred::SCENE.run(|| Message::deserialize(input)))
}

/// Handles a message again when the next module arrives, unless its worker has been dropped by then.
fn deliver_later(worker: Worker, event: MessageEvent, unread: Unread) {
    unread.borrow_mut().push(event);
    if unread.borrow().len() > 1 {
        return;
    }

    deferred::when_loaded(move || {
        for event in unread.take() {
            if let Some(handler) = worker.onmessage() {
                // The handler reports its own errors.
                let _ = handler.call1(&worker, &event);
            }
        }
    });
}

fn post(worker: &Worker, command: &Command) {
    if let Ok(value) = command.serialize(&serde_wasm_bindgen::Serializer::new()) {
        // Fails only for values that can't be cloned, and commands are plain data.
        let _ = worker.post_message(&value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buffers_messages_while_suspended() {
        let kept = || {
            Message::Time(TimeMessage::Kept {
                fragment: "#1".into(),
                actions: None,
                title: String::new(),
                detail: String::new(),
                has_progressed: false,
            })
        };
        let notice = || Message::Notice { text: "x".into() };
        let suspension = Suspension::default();
        assert!(suspension.route(notice()).is_some());
        suspension.buffered.replace(Some(Vec::new()));
        assert!(suspension.route(notice()).is_none() && suspension.route(kept()).is_some());
        assert_eq!(suspension.buffered.take().map(|buffered| buffered.len()), Some(1));
        assert!(suspension.route(notice()).is_some());
    }
}
