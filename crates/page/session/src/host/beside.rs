//! What the page shows beside the displayed cluster.

use protocol::{Message, TimeMessage};

use super::Host;
use crate::comparison::Comparison;
use crate::futures::Futures;
use crate::run::Run;
use crate::second_cluster::SecondCluster;

/// The second cluster, which is kept at the displayed time.
#[derive(Default)]
pub(crate) enum Beside {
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
    /// Replaces the second cluster, and tells the page that the previous one has closed.
    pub(crate) fn show_beside(&mut self, next: Beside, out: &mut Vec<Message>) {
        match std::mem::replace(&mut self.beside, next) {
            Beside::None => {}
            Beside::Branch(_) => out.push(Message::Time(TimeMessage::Compared(None))),
            Beside::Future(futures) => futures.close(self, out),
        }
    }

    /// Lends the second cluster to `work`, together with the rest of the run.
    pub(crate) fn with_beside<T>(&mut self, work: impl FnOnce(&mut Beside, &mut Run) -> T) -> T {
        let mut beside = std::mem::take(&mut self.beside);
        let result = work(&mut beside, self);
        self.beside = beside;
        result
    }
}

impl Host {
    /// Returns to one cluster.
    pub(crate) fn close_beside(&mut self) {
        if let Some(run) = self.run.as_mut().filter(|run| !matches!(run.beside, Beside::None)) {
            run.show_beside(Beside::None, &mut self.out);
            self.send_branches();
        }
    }
}
