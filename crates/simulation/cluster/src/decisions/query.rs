//! Selects decisions by their sort, position and content.

use std::fmt;
use std::sync::Arc;

use base::Instant;

use super::Decision;

/// The component that makes a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// The API server handles a request.
    ApiServer,
    /// etcd stores a write, or fails to.
    Etcd,
    /// A controller of the controller manager reconciles a key.
    Controllers,
    /// The scheduler runs a scheduling cycle.
    Scheduler,
    /// A controller of the cloud controller manager reconciles a key.
    Cloud,
    /// A kubelet takes a step with a Pod.
    Kubelet,
    /// The network carries a request from a Pod or from outside the cluster.
    Network,
}

impl Topic {
    pub(super) const COUNT: usize = Topic::Network as usize + 1;
}

/// The place of a decision among those of its topic. A replay gives it the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// The time.
    pub at: Instant,
    /// The 1-based number, which orders decisions with the same time.
    pub number: u64,
}

impl Position {
    /// Returns the position before all decisions at a time.
    pub fn start_of(at: Instant) -> Position {
        Position { at, number: 0 }
    }

    /// Returns the position after all decisions at a time.
    pub fn end_of(at: Instant) -> Position {
        Position { at, number: u64::MAX }
    }
}

/// What is known about a decision without its report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sort {
    /// The component.
    pub topic: Topic,
    /// Whether the user sent the request: from the terminal, `kubectl exec` or the Browser tab.
    pub is_from_user: bool,
    /// Whether the request was refused or failed, no node was found, or the step is a warning.
    pub has_failed: bool,
    /// Whether the decision is bookkeeping, such as a status update or a lookup, or is about a system
    /// namespace.
    pub is_routine: bool,
    /// The controller, for a reconcile. Otherwise empty.
    pub controller: &'static str,
}

/// A selection of decisions. A field that is `None` admits any value.
///
/// A search skips the parts of a run that have no decision of the right [`Sort`]. It can't do that
/// for a filter, so give a rare filter narrow bounds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Query {
    /// See [`Sort::topic`].
    pub topic: Topic,
    /// See [`Sort::is_from_user`].
    pub is_from_user: Option<bool>,
    /// See [`Sort::has_failed`].
    pub has_failed: Option<bool>,
    /// See [`Sort::is_routine`].
    pub is_routine: Option<bool>,
    /// See [`Sort::controller`].
    pub controller: Option<&'static str>,
    /// The exclusive lower bound.
    pub after: Option<Position>,
    /// The exclusive upper bound.
    pub before: Option<Position>,
    filter: Option<Filter>,
}

/// A test of a decision's report. Two filters with the same description are the same.
#[derive(Clone)]
struct Filter {
    description: String,
    test: Arc<dyn Fn(&Decision) -> bool + Send + Sync>,
}

impl Query {
    /// Selects all decisions of a topic.
    pub fn all(topic: Topic) -> Query {
        Query {
            topic,
            is_from_user: None,
            has_failed: None,
            is_routine: None,
            controller: None,
            after: None,
            before: None,
            filter: None,
        }
    }

    /// Keeps the decisions about a user's requests.
    pub fn by_user(self) -> Query {
        Query { is_from_user: Some(true), ..self }
    }

    /// Keeps the failures.
    pub fn failed(self) -> Query {
        Query { has_failed: Some(true), ..self }
    }

    /// Drops the failures.
    pub fn succeeded(self) -> Query {
        Query { has_failed: Some(false), ..self }
    }

    /// Drops the routine decisions.
    pub fn notable(self) -> Query {
        Query { is_routine: Some(false), ..self }
    }

    /// Keeps the decisions of one controller.
    pub fn of_controller(self, controller: &'static str) -> Query {
        Query { controller: Some(controller), ..self }
    }

    /// Keeps the decisions after a position.
    pub fn after(self, position: Position) -> Query {
        Query { after: self.after.max(Some(position)), ..self }
    }

    /// Keeps the decisions before a position.
    pub fn before(self, position: Position) -> Query {
        Query { before: Some(self.before.map_or(position, |before| before.min(position))), ..self }
    }

    /// Keeps the decisions that pass a test, which replaces any earlier one. `description` must
    /// contain everything that the test depends on, because it tells queries apart.
    pub fn filter(
        self,
        description: String,
        test: impl Fn(&Decision) -> bool + Send + Sync + 'static,
    ) -> Query {
        Query { filter: Some(Filter { description, test: Arc::new(test) }), ..self }
    }

    /// Returns whether the query has a filter.
    pub fn is_filtered(&self) -> bool {
        self.filter.is_some()
    }

    /// Returns whether a decision is selected.
    pub fn matches(&self, decision: &Decision) -> bool {
        self.admits(&decision.sort)
            && self.spans(decision.position)
            && self.filter.as_ref().is_none_or(|filter| (filter.test)(decision))
    }

    /// Returns whether a position is within the bounds.
    pub fn spans(&self, position: Position) -> bool {
        self.after.is_none_or(|after| after < position)
            && self.before.is_none_or(|before| position < before)
    }

    pub(super) fn admits(&self, sort: &Sort) -> bool {
        self.topic == sort.topic
            && self.is_from_user.is_none_or(|wanted| wanted == sort.is_from_user)
            && self.has_failed.is_none_or(|wanted| wanted == sort.has_failed)
            && self.is_routine.is_none_or(|wanted| wanted == sort.is_routine)
            && self.controller.is_none_or(|wanted| wanted == sort.controller)
    }
}

impl PartialEq for Filter {
    fn eq(&self, other: &Filter) -> bool {
        self.description == other.description
    }
}

impl Eq for Filter {}

impl fmt::Debug for Filter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.description)
    }
}
