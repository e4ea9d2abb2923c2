//! Chooses the write that the etcd diagram is about, and the revisions around it.
//!
//! Leases and Events would push a user's write out of five consecutive columns within seconds. So
//! that write keeps its column, beside the writes that it led to and the newest revision. Stepping
//! shows consecutive revisions.

use std::sync::Arc;

use api::object::KindInfo;
use apiserver::ApiServer;
use apiserver::ledger::WriteRecord;
use base::{BTreeMap, Duration};
use cluster::decisions::{Decision, Query, Topic};

use super::members::{has_quorum, is_outdated};
use super::report_of;
use crate::diagrams::bounded::is_system;
use crate::diagrams::inside::Inside;

const COLUMNS: usize = 5;
/// How long the writes after a user's count as its results, and a component's write is shown.
const HOLD: Duration = Duration::secs(30);
/// How many revisions on each side of a write are searched for notable ones.
const NEIGHBORS_MAX: i64 = 300;
/// How many revisions are searched for those of one kind.
const LOOK_BACK: usize = 50_000;
/// The age from which a write of the kind in focus isn't worth a replay.
const REPLAYED_AGE_MAX: Duration = Duration::secs(300);
/// The most nodes whose heartbeats are slow enough to follow one by one.
const QUIET_NODES_MAX: usize = 16;
/// In a larger cluster, the newest column skips about one revision for this many nodes.
const NODES_PER_STRIDE: i64 = 4;

/// What the diagram shows.
pub struct Selection<'a> {
    /// The write's decision, if it's in reach.
    pub decision: Option<Arc<Decision>>,
    /// The write that the diagram is about. `None` if that failed.
    pub shown: Option<&'a WriteRecord>,
    /// The writes of the columns, oldest first.
    pub columns: Vec<&'a WriteRecord>,
    /// The only kind that is shown.
    pub kind: Option<&'static KindInfo>,
    /// The decisions that Previous and Next go through.
    pub steps: Query,
}

impl<'a> Selection<'a> {
    /// Selects the pinned write, or else the most instructive recent one.
    pub fn of(inside: &Inside<'a>) -> Selection<'a> {
        let server = inside.cluster.server();
        let wanted = inside.cx.wanted.map(|wanted| wanted.kind);
        let kind = api::KINDS.iter().copied().find(|info| Some(info.kind) == wanted);

        if let Some(pinned) = &inside.pinned {
            let shown = write_of(server, pinned);
            let kind = kind.filter(|kind| shown.is_none_or(|write| write.kind.kind == kind.kind));
            let columns =
                ending_at(server, shown.map_or(server.revision(), |it| it.revision), kind);
            let steps = steps(inside, kind);
            return Selection { decision: Some(pinned.clone()), shown, columns, kind, steps };
        }

        let selection = match kind {
            Some(kind) => Selection::of_kind(inside, kind),
            None => Selection::live(inside),
        };
        if has_quorum(inside.cluster) {
            return selection;
        }

        // Only a failure since the last stored write belongs to this outage.
        let last_stored = server.writes().next().map(|write| write.time);
        let failure = inside.latest(Query::all(Topic::Etcd).by_user().failed());
        let decision = failure.filter(|failure| Some(failure.position.at) > last_stored);
        Selection { decision, shown: None, ..selection }
    }

    fn of_kind(inside: &Inside<'a>, kind: &'static KindInfo) -> Selection<'a> {
        let server = inside.cluster.server();
        let columns = ending_at(server, server.revision(), Some(kind));
        let shown = columns.last().copied();

        let steps = steps(inside, Some(kind));
        let recent = shown.filter(|write| inside.cluster.now() - write.time < REPLAYED_AGE_MAX);
        let decision = if recent.is_some() { inside.latest(steps.clone()) } else { None };
        Selection { decision, shown, columns, kind: Some(kind), steps }
    }

    fn live(inside: &Inside<'a>) -> Selection<'a> {
        let server = inside.cluster.server();
        let stride = stride(inside);
        let held = held_write(inside);

        // After a fault, a newer write shows what the members do now.
        let is_current = held.as_deref().is_some_and(|held| !is_outdated(inside.cluster, held));
        let decision = if is_current { held.clone() } else { newest_write(inside, stride) };

        let newest = server.revision() - server.revision() % stride;
        let shown = decision.as_deref().and_then(|decision| write_of(server, decision));
        let shown = shown.or(server.cause_of(newest));
        let last = match shown {
            Some(write) if !is_current => write.revision,
            _ => newest,
        };
        let columns = match held.as_deref().and_then(|held| write_of(server, held)) {
            Some(held) => around(server, held, last),
            None => ending_at(server, last, None),
        };
        Selection { decision, shown, columns, kind: None, steps: steps(inside, None) }
    }
}

/// Returns the user's last write, until the components do something that isn't a result of it.
fn held_write(inside: &Inside<'_>) -> Option<Arc<Decision>> {
    let stored = Query::all(Topic::Etcd).succeeded();

    // The API server also allocates addresses and charges quotas in a user's name.
    let is_requested = |decision: &Decision| {
        record_of(decision).is_some_and(|write| {
            !matches!((write.kind.kind, write.verb), ("IPAddress", _) | ("ResourceQuota", "status"))
        })
    };
    let own = inside.latest(stored.clone().by_user().filter("was requested".into(), is_requested));
    let Some(notable) = inside.latest(stored.notable()) else { return own };

    let at = notable.position.at;
    let is_worth_showing = inside.cluster.now() - at < HOLD || stride(inside) > 1;
    own.filter(|own| at < own.position.at + HOLD).or(is_worth_showing.then_some(notable))
}

fn newest_write(inside: &Inside<'_>, stride: i64) -> Option<Arc<Decision>> {
    let stored = Query::all(Topic::Etcd).succeeded();
    if stride == 1 {
        return inside.latest(stored);
    }
    inside.latest(stored.filter(format!("every {stride}"), move |decision| {
        record_of(decision).is_some_and(|write| write.revision % stride == 0)
    }))
}

/// Returns the step in which the newest column advances, so that heartbeats change it every few
/// seconds.
fn stride(inside: &Inside<'_>) -> i64 {
    match inside.cx.world.count("Node") {
        ..=QUIET_NODES_MAX => 1,
        nodes => nodes.next_power_of_two() as i64 / NODES_PER_STRIDE,
    }
}

fn steps(inside: &Inside<'_>, kind: Option<&'static KindInfo>) -> Query {
    let all = Query::all(Topic::Etcd);
    match kind {
        Some(kind) => all.succeeded().filter(format!("writes a {}", kind.kind), |decision| {
            record_of(decision).is_some_and(|write| write.kind.kind == kind.kind)
        }),
        None if stride(inside) > 1 => all.notable(),
        None => all,
    }
}

fn record_of(decision: &Decision) -> Option<&WriteRecord> {
    report_of(decision)?.result.as_ref().ok()
}

fn write_of<'a>(server: &'a ApiServer, decision: &Decision) -> Option<&'a WriteRecord> {
    server.cause_of(record_of(decision)?.revision)
}

/// Returns the last writes up to a revision, of one kind or of any.
fn ending_at<'a>(
    server: &'a ApiServer,
    last: i64,
    kind: Option<&KindInfo>,
) -> Vec<&'a WriteRecord> {
    let earlier = server.writes().skip_while(|write| write.revision > last).take(LOOK_BACK);
    let matching = earlier.filter(|write| kind.is_none_or(|kind| kind.kind == write.kind.kind));

    let mut writes: Vec<&WriteRecord> = matching.take(COLUMNS).collect();
    writes.reverse();
    writes
}

/// Returns a write, the revision `last`, and the writes nearest to the first, notable ones first.
fn around<'a>(server: &'a ApiServer, held: &'a WriteRecord, last: i64) -> Vec<&'a WriteRecord> {
    let write_at = |revision| server.cause_of(revision);
    let later = (held.revision + 1..=held.revision + NEIGHBORS_MAX).filter_map(write_at);
    let earlier = (held.revision - NEIGHBORS_MAX..held.revision).rev().filter_map(write_at);

    let is_near =
        |write: &&WriteRecord| held.time < write.time + HOLD && write.time < held.time + HOLD;
    let notable = later.chain(earlier.clone()).filter(is_near).filter(|write| is_notable(write));

    let mut columns = BTreeMap::new();
    for write in [held].into_iter().chain(write_at(last)).chain(notable).chain(earlier) {
        columns.insert(write.revision, write);
        if columns.len() == COLUMNS {
            break;
        }
    }
    columns.into_values().collect()
}

fn is_notable(write: &WriteRecord) -> bool {
    !matches!(write.kind.kind, "Lease" | "Event")
        && write.verb != "status"
        && !is_system(&write.key.namespace)
}
