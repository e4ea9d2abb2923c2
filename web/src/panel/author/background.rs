//! Runs a command that blocks its worker, without stopping the cluster on screen.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use protocol::{AuthorCommand, AuthorMessage, Command, Message};
use yew::Callback;

use crate::worker_handle::WorkerHandle;

/// A worker that lives until it has answered one command, or is canceled.
#[derive(Clone, Default)]
pub struct Job(Rc<RefCell<Option<WorkerHandle>>>);

impl Job {
    /// Starts the worker. `ondone` gets its answer, or the reason why there is none.
    pub fn start(&self, command: AuthorCommand, ondone: Callback<Result<AuthorMessage, String>>) {
        let job = self.clone();
        let finish = Callback::from(move |result| {
            job.cancel();
            ondone.emit(result);
        });
        let onerror = finish.reform(Err);
        let onmessage = Callback::from(move |message| match message {
            Message::Author(answer) => finish.emit(Ok(answer)),
            Message::Notice { text } | Message::Crashed { message: text, .. } => {
                finish.emit(Err(text))
            }
            _ => {}
        });

        match WorkerHandle::start(onmessage, onerror.clone(), true) {
            Ok(worker) => {
                worker.send(Command::Author(command));
                self.0.replace(Some(worker));
            }
            Err(reason) => onerror.emit(reason),
        }
    }

    /// Terminates the worker, but only after its message handler has returned.
    pub fn cancel(&self) {
        let worker = self.0.take();
        Timeout::new(0, move || drop(worker)).forget();
    }
}
