//! Runs one of a teacher's commands outside the teacher's own cluster.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use protocol::{ClassMessage, Command, Message};
use yew::Callback;

use crate::operations::remote;
use crate::worker::handle::WorkerHandle;

/// Sends a command to a worker of its own, so that a crash can't take the teacher's cluster along.
/// The worker ends when `hear` returns true. Its loss is reported as [`ClassMessage::Failed`].
pub fn run_job(
    slot: &Rc<RefCell<Option<WorkerHandle>>>,
    command: Command,
    hear: Callback<Message, bool>,
) {
    let worker = slot.clone();
    let heard = Callback::from(move |message: Message| {
        let worker = worker.clone();
        if let Message::Fetch(request) = &message {
            let reply = move |result| {
                if let Some(worker) = &*worker.borrow() {
                    worker.send(Command::Fetched(result));
                }
            };
            remote::fetch(request, Callback::noop(), reply.into());
        } else if hear.emit(message) {
            // The handle owns this message handler, which has to return first.
            let finished = worker.take();
            Timeout::new(0, move || drop(finished)).forget();
        }
    });

    let lost = heard.reform(|why| Message::Class(ClassMessage::Failed(why)));
    match WorkerHandle::start(heard, lost.clone(), true) {
        Ok(worker) => {
            worker.send(command);
            slot.replace(Some(worker));
        }
        Err(why) => lost.emit(why),
    }
}
