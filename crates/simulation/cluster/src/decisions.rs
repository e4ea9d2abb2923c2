//! The decisions of the components, recorded only while a [`Query`] is tracked.
//!
//! The cluster always notes where the latest decision of each sort was made. That is enough for
//! `history` to replay the right part of a run with tracking on. Tracking never changes a run.

mod query;
mod sources;

use std::sync::Arc;

pub use apiserver::stages::{Check, Credential, Grant, QuotaCharge, RequestReport, Stage};
pub use client::decision::{
    Action, Comparison, Counted, EvaluatedNode, NodeReport, PodStep, Reason, Reconciliation,
    SchedulingCycle, StepDetail, WriteResult,
};
pub use client::{CloudAnswer, CloudRequest};
pub use query::{Position, Query, Sort, Topic};
pub(crate) use sources::Sender;

use apiserver::ledger::WriteRecord;
use base::{BTreeMap, Instant, Str};
use etcd::members::MemberState;

use crate::{Cluster, ComponentKind};

/// One recorded decision.
#[derive(Clone, Debug)]
pub struct Decision {
    /// When it was made. A decision that takes time counts when it ends.
    pub position: Position,
    /// Who made it, and how it went.
    pub sort: Sort,
    /// What the component computed.
    pub report: Report,
}

/// What a component computed for a decision.
#[derive(Clone, Debug)]
pub enum Report {
    /// For [`Topic::ApiServer`].
    ApiRequest(Box<ApiRequest>),
    /// For [`Topic::Etcd`].
    EtcdWrite(Box<EtcdWrite>),
    /// For [`Topic::Controllers`] and [`Topic::Cloud`].
    Reconciliation(Reconciliation),
    /// For [`Topic::Scheduler`].
    Scheduling(Box<SchedulingCycle>),
    /// For [`Topic::Kubelet`], with the node.
    PodStep(Str, PodStep),
    /// For [`Topic::Network`].
    NetworkRequest(Box<NetworkRequest>),
}

/// A request to the API server.
#[derive(Clone, Debug)]
pub struct ApiRequest {
    /// What the stages found.
    pub stages: RequestReport,
    /// The components that were sent a watch event for the write, each with its number of processes.
    pub watchers: BTreeMap<ComponentKind, usize>,
}

/// A write to etcd.
#[derive(Clone, Debug)]
pub struct EtcdWrite {
    /// The revision that the write became, or etcd's error.
    pub result: Result<WriteRecord, String>,
    /// The members when the write was committed or failed. Empty with a single member, and for a
    /// write that the simulator doesn't send through Raft.
    pub members: Vec<Vote>,
}

/// An etcd member's part in a write.
#[derive(Clone, Copy, Debug)]
pub struct Vote {
    /// The member's state.
    pub member: MemberState,
    /// Whether its log had the write when that was committed.
    pub has_stored: bool,
}

/// A request over the cluster network.
#[derive(Clone, Debug)]
pub struct NetworkRequest {
    /// The client's address.
    pub origin: network::Origin,
    /// The client Pod, or `None` for a client outside the cluster.
    pub pod: Option<api::Key>,
    /// The URL. Its scheme is `tcp` or `udp` if the request isn't HTTP.
    pub url: String,
    /// The request's path and outcome.
    pub trace: network::Trace,
}

/// A cluster's record of decisions.
#[derive(Clone, Default)]
pub(crate) struct Decisions {
    /// The number of decisions of each topic.
    counts: [u64; Topic::COUNT],
    /// The position of the latest decision of each sort.
    latest: BTreeMap<Sort, Position>,
    tracked: Vec<Tracked>,
    /// The etcd members at the commit whose writes are being executed.
    votes: Vec<Vote>,
    /// The last command that sent a write or was refused, whose later reads are routine.
    deciding_command: Option<u32>,
}

/// A query with its results.
#[derive(Clone)]
struct Tracked {
    query: Query,
    first: Option<Arc<Decision>>,
    latest: Option<Arc<Decision>>,
}

impl Cluster {
    /// Starts to record the decisions that match a query. `earlier` is its latest match so far.
    pub fn track(&mut self, query: Query, earlier: Option<Arc<Decision>>) {
        self.decisions.tracked.push(Tracked { query, first: None, latest: earlier });
        self.server.set_reporting(self.decisions.is_recording(Topic::ApiServer));
    }

    /// Stops tracking all queries but these.
    pub fn track_only(&mut self, queries: &[Query]) {
        self.decisions.tracked.retain(|tracked| queries.contains(&tracked.query));
        self.server.set_reporting(self.decisions.is_recording(Topic::ApiServer));
    }

    /// Returns whether a query is tracked.
    pub fn is_tracking(&self, query: &Query) -> bool {
        self.decisions.find(query).is_some()
    }

    /// Returns the latest decision that matches a tracked query.
    pub fn latest_decision(&self, query: &Query) -> Option<&Arc<Decision>> {
        self.decisions.find(query)?.latest.as_ref()
    }

    /// Returns the first decision that has matched a query since it was tracked.
    pub fn first_decision(&self, query: &Query) -> Option<&Arc<Decision>> {
        self.decisions.find(query)?.first.as_ref()
    }

    /// Returns the position of the latest decision of a query's sort, even if it wasn't recorded.
    /// The query's bounds and filter don't count.
    pub fn last_decided(&self, query: &Query) -> Option<Position> {
        let latest = self.decisions.latest.iter();
        latest.filter(|(sort, _)| query.admits(sort)).map(|(_, position)| *position).max()
    }

    /// Returns a position after all decisions of a topic so far, and before or at the next one.
    pub fn next_position(&self, topic: Topic) -> Position {
        self.decisions.next_position(self.now, topic)
    }

    /// Notes the request that the API server has just handled, before its watch events are routed.
    pub(crate) fn note_api_request(&mut self) {
        let Some(stages) = self.server.take_report() else { return };

        self.decisions.note_api_request(self.now, stages, |revision| {
            let mut watchers = BTreeMap::new();
            for pid in self.watches.notified_processes(&self.server, revision) {
                *watchers.entry(self.processes[pid].component).or_default() += 1;
            }
            watchers
        });
    }

    /// Notes a request of the terminal or the Browser tab, once its outcome is known.
    pub(crate) fn note_user_request(&mut self, call: &network::Call, trace: &network::Trace) {
        self.note_user_result(&call.from, trace);

        let destination = network::Destination::of(call);
        self.decisions.note_network_request(
            self.now,
            &self.fabric,
            Sender::User,
            &call.from,
            &destination,
            trace,
        );
    }
}

impl Decisions {
    /// Returns whether any tracked query has this topic.
    pub fn is_recording(&self, topic: Topic) -> bool {
        self.tracked.iter().any(|tracked| tracked.query.topic == topic)
    }

    fn find(&self, query: &Query) -> Option<&Tracked> {
        self.tracked.iter().find(|tracked| tracked.query == *query)
    }

    fn next_position(&self, now: Instant, topic: Topic) -> Position {
        Position { at: now, number: self.counts[topic as usize] + 1 }
    }

    /// Counts a decision. Returns its position if a tracked query may match it, in which case the
    /// caller must pass its report to [`Decisions::record`].
    fn count(&mut self, now: Instant, sort: Sort) -> Option<Position> {
        let position = self.next_position(now, sort.topic);
        self.counts[sort.topic as usize] = position.number;
        self.latest.insert(sort, position);

        let mut queries = self.tracked.iter().map(|tracked| &tracked.query);
        queries.any(|query| query.admits(&sort) && query.spans(position)).then_some(position)
    }

    fn record(&mut self, position: Position, sort: Sort, report: Report) {
        let decision = Arc::new(Decision { position, sort, report });
        for tracked in &mut self.tracked {
            if tracked.query.matches(&decision) {
                tracked.first.get_or_insert_with(|| decision.clone());
                tracked.latest = Some(decision.clone());
            }
        }
    }
}
