//! Grades submissions on several workers.
//!
//! Each worker grades a fixed part of the submissions, and the one that finishes last builds the
//! report from all results. So the report doesn't depend on the number of workers or their speed.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{ClassCommand, ClassMessage, Command, GradedRow, GradingPart, Message};
use yew::prelude::*;

use super::classes::Grading;
use crate::operations::job::run_job;
use crate::worker::handle::WorkerSlot;

/// Maximum number of workers. Each has its own memory, with its own copies of the lessons' clusters.
const WORKERS_MAX: usize = 4;
/// How long the text has to stay unchanged before the workers read it ahead of time.
const PREPARE_DELAY_MS: u32 = 20;

/// The grading workers of the Teach page.
pub(super) struct Graders {
    /// The worker of each part. A slot is replaced when its worker ends, which marks any further
    /// messages from that worker as stale.
    workers: [RefCell<WorkerSlot>; WORKERS_MAX],
    job: RefCell<Option<GradingJob>>,
    /// Prepares the workers for the latest text. Replacing it cancels it.
    preparation: RefCell<Option<Timeout>>,
    state: UseStateSetter<Grading>,
}

impl Graders {
    pub fn new(state: UseStateSetter<Grading>) -> Graders {
        Graders {
            workers: Default::default(),
            job: RefCell::default(),
            preparation: RefCell::default(),
            state,
        }
    }

    /// Starts the workers and the lessons that `text` will need, but grades nothing yet.
    pub fn prepare(self: &Rc<Self>, text: &str) {
        let graders = Rc::downgrade(self);
        let text = text.to_owned();
        let start = move || {
            if let Some(graders) = graders.upgrade() {
                graders.prepare_now(&text);
            }
        };
        self.preparation.replace(Some(Timeout::new(PREPARE_DELAY_MS, start)));
    }

    fn prepare_now(self: &Rc<Self>, text: &str) {
        if self.job.borrow().is_some() {
            return;
        }

        let count = worker_count(text, core_count());
        for index in count..WORKERS_MAX {
            self.end(index);
        }
        for first in 0..count {
            let part = GradingPart { text: text.to_owned(), first, of: count };
            self.send(first, ClassCommand::PrepareGrading(part));
        }
    }

    /// Grades the codes in `text` against a class link, which may be empty.
    pub fn grade(self: &Rc<Self>, link: String, text: String) {
        if self.job.borrow().is_some() {
            return;
        }

        let count = worker_count(&text, core_count()).max(1);
        self.job.replace(Some(GradingJob { link, text, parts: vec![Part::default(); count] }));
        self.state.set(Grading::Running { done: 0, total: 0 });
        for index in 0..count {
            self.send_work(index);
        }
    }

    /// Ends the workers that were started ahead of time.
    pub fn end_if_idle(&self) {
        self.preparation.take();
        if self.job.borrow().is_none() {
            for index in 0..WORKERS_MAX {
                self.end(index);
            }
        }
    }

    fn send_work(self: &Rc<Self>, index: usize) {
        let command = self.job.borrow().as_ref().map(|job| job.command(index));
        if let Some(command) = command {
            self.send(index, command);
        }
    }

    /// Sends a command to the worker of a part, and starts one if there is none.
    fn send(self: &Rc<Self>, index: usize, command: ClassCommand) {
        let slot = Rc::clone(&self.workers[index].borrow());
        if let Some(worker) = &*slot.borrow() {
            worker.sync_language();
            return worker.send(Command::Class(command));
        }

        // A worker that can't start reports that at once, so nothing may be borrowed here.
        let graders = Rc::clone(self);
        let own_slot = Rc::clone(&slot);
        let receive = Callback::from(move |message: Message| {
            let is_current = Rc::ptr_eq(&own_slot, &graders.workers[index].borrow());
            if is_current {
                graders.receive(index, message);
            }
            false
        });
        run_job(&slot, Command::Class(command), receive);
    }

    fn receive(self: &Rc<Self>, index: usize, message: Message) {
        let is_lost =
            matches!(message, Message::Crashed { .. } | Message::Class(ClassMessage::Failed(_)));
        if is_lost {
            self.end(index);
        }

        let next = self.job.borrow_mut().as_mut().and_then(|job| job.receive(index, message));
        match next {
            None => {}
            Some(Next::Work) => self.send_work(index),
            Some(Next::End) => self.end(index),
            Some(Next::Show(progress @ Grading::Running { .. })) => self.state.set(progress),
            Some(Next::Show(result)) => {
                self.job.replace(None);
                self.end_if_idle();
                self.state.set(result);
            }
        }
    }

    fn end(&self, index: usize) {
        let slot: WorkerSlot = self.workers[index].take();
        let worker = slot.borrow_mut().take();
        if let Some(worker) = worker {
            // The handle owns the message handler that may be running, which has to return first.
            Timeout::new(0, move || drop(worker)).forget();
        }
    }
}

fn core_count() -> usize {
    web_sys::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize)
}

/// Returns how many workers are worth starting. Only a worker can decode emails, so this is a guess.
fn worker_count(text: &str, cores: usize) -> usize {
    let codes = text.to_ascii_lowercase().matches("handin:").count();
    codes.min(cores.clamp(1, WORKERS_MAX))
}

/// The grading in progress.
struct GradingJob {
    link: String,
    text: String,
    parts: Vec<Part>,
}

#[derive(Clone, Default)]
struct Part {
    /// The number of graded submissions.
    done: u32,
    /// The number of submissions, once the worker has counted them.
    count: Option<u32>,
    rows: Option<Vec<GradedRow>>,
    /// Whether a worker has failed on this part.
    has_failed: bool,
}

/// What to do after a message from a worker.
#[derive(Debug, PartialEq)]
enum Next {
    /// Send [`GradingJob::command`] to the worker, or to its replacement.
    Work,
    /// End the worker.
    End,
    Show(Grading),
}

impl GradingJob {
    /// Returns the command for the worker of a part.
    fn command(&self, index: usize) -> ClassCommand {
        if self.is_graded() {
            let rows = self.parts.iter().filter_map(|part| part.rows.as_ref()).flatten();
            return ClassCommand::JoinGrades(rows.cloned().collect());
        }

        let part = GradingPart { text: self.text.clone(), first: index, of: self.parts.len() };
        ClassCommand::Grade { link: self.link.clone(), part }
    }

    fn is_graded(&self) -> bool {
        self.parts.iter().all(|part| part.rows.is_some())
    }

    fn receive(&mut self, index: usize, message: Message) -> Option<Next> {
        let part_count = self.parts.len();
        let part = self.parts.get_mut(index)?;

        let failure = match message {
            Message::Graded { report: Some(report), .. } => {
                return Some(Next::Show(Grading::Done(Rc::new(*report))));
            }
            Message::Graded { done, of, .. } => {
                part.done = done;
                part.count = Some(of);
                return self.progress().map(Next::Show);
            }
            Message::Class(ClassMessage::GradedPart(rows)) => {
                part.rows = Some(rows);
                return Some(if self.is_graded() { Next::Work } else { Next::End });
            }
            Message::Crashed { message, .. } => {
                // The parts take turns, so this is the position of the submission among all of them.
                let number = part.done as usize * part_count + index + 1;
                t!("web-teach-crashed", number, message)
            }
            Message::Class(ClassMessage::Failed(why)) => why,
            _ => return None,
        };

        // A new worker repeats the part. If that fails too, there is no report, rather than one that
        // lacks submissions.
        let is_repeated = std::mem::replace(&mut part.has_failed, true);
        part.done = 0;
        Some(if is_repeated { Next::Show(Grading::Failed(failure)) } else { Next::Work })
    }

    /// Returns the progress of all parts, once their total is known.
    fn progress(&self) -> Option<Grading> {
        let total: Option<u32> = self.parts.iter().map(|part| part.count).sum();
        let done = self.parts.iter().map(|part| part.done).sum();
        Some(Grading::Running { done, total: total? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn job() -> GradingJob {
        GradingJob { link: String::new(), text: String::new(), parts: vec![Part::default(); 2] }
    }

    fn progress(done: u32, of: u32) -> Message {
        Message::Graded { done, of, report: None }
    }

    fn crash() -> Message {
        Message::Crashed { message: "x".into(), seed: String::new(), log: String::new() }
    }

    fn graded(position: usize) -> Message {
        Message::Class(ClassMessage::GradedPart(vec![GradedRow {
            position,
            ..GradedRow::default()
        }]))
    }

    #[test]
    fn the_number_of_workers_is_bounded_by_cores_and_codes() {
        let count = |codes: usize, cores| worker_count(&"Handin:1 ".repeat(codes), cores);
        assert_eq!(
            [count(30, 0), count(30, 2), count(30, 64), count(1, 8), count(0, 8)],
            [1, 2, 4, 1, 0]
        );
    }

    #[test]
    fn the_part_of_a_lost_worker_is_repeated_and_the_last_worker_joins_all() {
        let mut job = job();
        assert_eq!(job.receive(0, progress(1, 1)), None);
        assert_eq!(
            job.receive(1, progress(0, 1)),
            Some(Next::Show(Grading::Running { done: 1, total: 2 }))
        );
        assert_eq!(job.receive(0, graded(0)), Some(Next::End));

        assert_eq!(job.receive(1, crash()), Some(Next::Work));
        assert!(matches!(job.command(1), ClassCommand::Grade { part, .. } if part.first == 1));
        assert_eq!(job.receive(1, graded(1)), Some(Next::Work));
        assert!(matches!(job.command(1), ClassCommand::JoinGrades(rows) if rows.len() == 2));
    }

    #[test]
    fn a_second_crash_names_the_submission() {
        let mut job = job();
        job.receive(1, crash());
        job.receive(1, progress(2, 9));

        let Some(Next::Show(Grading::Failed(why))) = job.receive(1, crash()) else { panic!() };
        assert!(why.starts_with("Submission 6 crashed the simulator."), "{why}");
    }
}
