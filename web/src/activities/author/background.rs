//! Runs a command that blocks its worker, without stopping the cluster on screen.

use gloo_timers::callback::Timeout;
use protocol::{AuthorCommand, AuthorMessage, ClassMessage, Command, Message};
use yew::Callback;

use crate::operations::job::run_job;
use crate::worker::handle::WorkerSlot;

/// A worker that lives until it has answered one command, or is canceled.
#[derive(Clone, Default)]
pub struct BackgroundJob(WorkerSlot);

impl BackgroundJob {
    /// Starts the worker. `ondone` gets its answer, or the reason why there is none.
    pub fn start(&self, command: AuthorCommand, ondone: Callback<Result<AuthorMessage, String>>) {
        let onmessage = move |message| {
            ondone.emit(match message {
                Message::Author(answer) => Ok(answer),
                Message::Notice { text }
                | Message::Crashed { message: text, .. }
                | Message::Class(ClassMessage::Failed(text)) => Err(text),
                _ => return false,
            });
            true
        };
        run_job(&self.0, Command::Author(command), onmessage.into());
    }

    /// Terminates the worker, but only after its message handler has returned.
    pub fn cancel(&self) {
        let worker = self.0.take();
        Timeout::new(0, move || drop(worker)).forget();
    }
}
