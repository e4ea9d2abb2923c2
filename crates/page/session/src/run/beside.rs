//! What the page shows beside the displayed cluster: another branch, or the other of two futures.

use cluster::Command as Input;
use protocol::{Command, Message, TerminalCommand, TimeMessage};
use scenario::StepFutures;

use super::futures::{ChangeAuthor, Futures, SavedFutures};
use super::second_cluster::SecondCluster;
use super::{Comparison, Run};
use crate::outbox::Outbox;

/// The second cluster, which is kept at the displayed time.
#[derive(Default)]
pub(super) enum Beside {
    #[default]
    None,
    /// Another branch, with its differences.
    Branch(Box<Comparison>),
    /// The other of two futures.
    Future(Box<Futures>),
}

impl Beside {
    pub fn comparison(&self) -> Option<&Comparison> {
        if let Beside::Branch(comparison) = self { Some(comparison) } else { None }
    }

    pub fn comparison_mut(&mut self) -> Option<&mut Comparison> {
        if let Beside::Branch(comparison) = self { Some(comparison) } else { None }
    }

    pub fn futures(&self) -> Option<&Futures> {
        if let Beside::Future(futures) = self { Some(futures) } else { None }
    }

    pub fn futures_mut(&mut self) -> Option<&mut Futures> {
        if let Beside::Future(futures) = self { Some(futures) } else { None }
    }

    pub fn cluster_mut(&mut self) -> Option<&mut SecondCluster> {
        match self {
            Beside::None => None,
            Beside::Branch(comparison) => Some(&mut comparison.second),
            Beside::Future(futures) => Some(&mut futures.other),
        }
    }
}

impl Run {
    /// Returns whether a second cluster is shown.
    pub fn has_beside(&self) -> bool {
        !matches!(self.beside, Beside::None)
    }

    /// Returns to one cluster, and tells the page.
    pub fn close_beside(&mut self, out: &mut Outbox) {
        match std::mem::take(&mut self.beside) {
            Beside::None => return,
            Beside::Branch(_) => out.push(Message::Time(TimeMessage::Compared(None))),
            Beside::Future(futures) => futures.close(self, out),
        }
        self.send_branches(out);
    }

    /// Calls `work` with the second cluster and the rest of the run, so that it can change both.
    fn with_beside<T>(&mut self, work: impl FnOnce(&mut Beside, &mut Run) -> T) -> T {
        let mut beside = std::mem::take(&mut self.beside);
        let result = work(&mut beside, self);
        self.beside = beside;
        result
    }

    pub fn is_comparing(&self) -> bool {
        self.beside.comparison().is_some()
    }

    /// Shows another branch. Nothing may be beside the run yet.
    pub fn show_comparison(&mut self, comparison: Comparison) {
        self.beside = Beside::Branch(Box::new(comparison));
    }

    /// Advances the compared branch to the displayed time.
    pub fn advance_comparison(&mut self) {
        self.with_beside(|beside, run| {
            if let Beside::Branch(comparison) = beside {
                comparison.advance_to(run);
            }
        });
    }

    /// Returns the progress of the compared branch's seek, from 0 to 1, if one is in progress.
    pub fn comparison_seek_progress(&self) -> Option<f64> {
        Some(self.beside.comparison()?.seek.as_ref()?.progress())
    }

    /// Advances that seek for one time slice. Returns true once it has finished.
    pub fn advance_comparison_seek(&mut self, clock: &dyn Fn() -> f64) -> bool {
        self.with_beside(|beside, run| {
            let Beside::Branch(comparison) = beside else { return true };
            let is_finished =
                comparison.seek.as_mut().is_none_or(|seek| seek.advance(&run.feed, clock));
            if is_finished {
                comparison.finish_seek(run);
            }
            is_finished
        })
    }

    /// Sends the differences from the compared branch, if they have changed.
    pub fn send_differences(&mut self, out: &mut Outbox) {
        if let Some(differences) =
            self.with_beside(|beside, run| beside.comparison_mut()?.take_update(run))
        {
            out.push(Message::Time(TimeMessage::Compared(Some(Box::new(differences)))));
        }
    }

    pub fn futures(&self) -> Option<&Futures> {
        self.beside.futures()
    }

    pub fn futures_mut(&mut self) -> Option<&mut Futures> {
        self.beside.futures_mut()
    }

    /// Forks the live cluster. Without a `step`, the user's next action is the change.
    pub fn open_futures(&mut self, step: Option<StepFutures>, out: &mut Outbox) {
        self.close_beside(out);
        self.beside = Beside::Future(Box::new(Futures::open(self, step)));
    }

    /// Returns the two futures that are open, or about to open again.
    pub fn saved_futures(&self) -> Option<SavedFutures> {
        self.futures().map(Futures::to_saved).or_else(|| self.opening.futures.clone())
    }

    /// Opens the saved futures, if there are any, with the present as their fork.
    pub(super) fn reopen_futures(&mut self) {
        if let Some(saved) = self.opening.futures.take() {
            self.beside = Beside::Future(Box::new(Futures::from_saved(&saved, self)));
        }
    }

    /// See [`Futures::mark_change`].
    pub fn mark_change(&mut self, author: ChangeAuthor) {
        if let Some(futures) = self.beside.futures_mut() {
            futures.mark_change(&self.cluster, author);
        }
    }

    /// See [`Futures::toggle`].
    pub fn toggle_change(&mut self, position: usize, out: &mut Outbox) -> bool {
        self.with_beside(|beside, run| {
            beside.futures_mut().is_some_and(|futures| futures.toggle(position, run, out))
        })
    }

    /// Counts the live cluster's new requests, if it's one of two futures.
    pub(super) fn count_requests(&mut self) {
        if self.is_live()
            && let Some(futures) = self.beside.futures_mut()
        {
            futures.count_requests(&self.cluster);
        }
    }

    /// Advances the other future toward the displayed time, for one time slice.
    pub fn advance_futures(&mut self, clock: &dyn Fn() -> f64, out: &mut Outbox) {
        self.with_beside(|beside, run| {
            if let Beside::Future(futures) = beside {
                futures.advance(run, out, clock);
            }
        });
    }

    /// Sends the state of the two futures, if it has changed. `are_shown` is false at a moment that has
    /// only one.
    pub fn send_futures(&mut self, are_shown: bool, out: &mut Outbox) {
        out.extend(
            self.with_beside(|beside, run| beside.futures_mut()?.take_update(run, are_shown)),
        );
    }

    /// Runs the command of a handle on the other side. Both sides get it, but its output comes from
    /// the side that has the handle's object. Returns false for any other input.
    pub fn run_for_other_side(&mut self, command: &Command, out: &mut Outbox) -> bool {
        if !self.futures_mut().is_some_and(Futures::take_is_using_other) {
            return false;
        }
        let Command::Terminal(TerminalCommand::Run { id, line }) = command else { return false };

        self.finish_instant();
        if let Some(futures) = self.beside.futures_mut() {
            futures.show_other_output(self.cluster.sessions(), *id);
        }
        self.command(Input::Terminal(line.as_str().into()));
        self.mark_improvised();

        self.send_branches(out);
        out.request_refresh();
        true
    }
}
