//! Runs one of a teacher's commands outside the teacher's own cluster.

use gloo_timers::callback::Timeout;
use protocol::{ClassMessage, Command, Message};
use yew::Callback;

use crate::operations::remote;
use crate::worker::handle::{WorkerHandle, WorkerSlot};

/// Sends a command to a worker of its own, so that a crash can't take the teacher's cluster along.
/// The worker ends when `handle_message` returns true. Its loss is reported as [`ClassMessage::Failed`].
pub fn run_job(slot: &WorkerSlot, command: Command, handle_message: Callback<Message, bool>) {
    let worker = slot.clone();
    let on_message = Callback::from(move |message: Message| {
        let worker = worker.clone();
        if let Message::Fetch(request) = &message {
            let reply = move |result| {
                if let Some(worker) = &*worker.borrow() {
                    worker.send(Command::Fetched(result));
                }
            };
            remote::fetch(request, Callback::noop(), reply.into());
        } else if handle_message.emit(message) {
            // The handle owns this message handler, which has to return first.
            let finished = worker.take();
            Timeout::new(0, move || drop(finished)).forget();
        }
    });

    let on_lost = on_message.reform(|reason| Message::Class(ClassMessage::Failed(reason)));
    match WorkerHandle::start(on_message, on_lost.clone(), true) {
        Ok(worker) => {
            worker.send(command);
            slot.replace(Some(worker));
        }
        Err(reason) => on_lost.emit(reason),
    }
}
