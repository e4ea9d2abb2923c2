//! The timeline of a range in which no Pod started or terminated: a lane per actor and object,
//! linked to the write that triggered it.

use std::ops::Range;

use api::wire::Trigger;
use base::{BTreeSet, Instant};
use i18n::t;
use protocol::{Edge, Item, Kind, StatusIcon};

use super::{STEPS_MAX, axis, seconds, span, writer};
use crate::diagrams::{DiagramContent, DiagramContext, says};
use crate::inspect::Write;
use crate::item::{key_of, plain};

/// The maximum number of writes considered. The latest are kept.
const WRITES_MAX: usize = 500;
const HEAD: &str = "lane/stretch";

/// Builds the timeline of the writes in a range. Returns `None` if there are none.
pub(super) fn draw(cx: &DiagramContext<'_>, within: &Range<Instant>) -> Option<DiagramContent> {
    let writes = cx.facts.writes(within, WRITES_MAX);
    let mut lanes: Vec<Vec<&Write>> = Vec::new();
    for write in writes.iter().rev() {
        let is_same_lane = |other: &Write| {
            other.key == write.key && other.kind == write.kind && other.actor == write.actor
        };
        match lanes.iter_mut().find(|lane| is_same_lane(lane[0])) {
            Some(lane) => lane.push(write),
            None => lanes.push(vec![write]),
        }
    }

    // Prefer user writes and writes in a causal chain over routine ones.
    let causes: BTreeSet<i64> = writes.iter().filter_map(cause).collect();
    let is_in_chain = |write: &&Write| cause(write).is_some() || causes.contains(&write.revision);
    base::sort::by_key(&mut lanes, |lane| (!lane[0].by_hand, !lane.iter().any(is_in_chain)));

    let first = lanes.first()?[0];
    let length = seconds(within.end.since(within.start));
    let mut answer = says(t!(
        "summary-timeline-write",
        actor = crate::who(&first.actor),
        verb = first.verb,
        kind = first.kind.kind,
        name = first.key.name
    ));

    lanes.truncate(STEPS_MAX);
    base::sort::by_key(&mut lanes, |lane| lane[0].revision);
    let all = writes.len();
    let shown = lanes.iter().map(Vec::len).sum::<usize>();
    answer.why = if shown == all && shown < WRITES_MAX {
        t!("pod-timeline-write-count", all, length)
    } else {
        t!("pod-timeline-writes-shown", shown, all)
    };

    let mut head = Item {
        model: axis(within, cx.now, ""),
        ..plain(HEAD, Kind::Object, t!("pod-timeline-writes"))
    };
    let spans = writes.iter().rev().map(|write| span(write.at, None, StatusIcon::Plain, ""));
    head.spans.extend(spans);
    let items =
        std::iter::once(head).chain(lanes.iter().map(|writes| lane(writes, &lanes))).collect();
    Some(DiagramContent { items, answer, ..DiagramContent::default() })
}

fn lane(writes: &[&Write], all: &[Vec<&Write>]) -> Item {
    let key = |first: &Write| format!("{}#{}", key_of(first.kind, &first.key), first.revision);
    let first = writes[0];
    let (who, below) = writer(&first.actor);
    let from =
        all.iter().find(|lane| lane.iter().any(|write| Some(write.revision) == cause(first)));
    let edge = from.map(|lane| Edge {
        to: key(lane[0]),
        word: t!("pod-timeline-after").into(),
        live: true,
    });

    let mut item = Item {
        parent: Some(HEAD.into()),
        rank: -first.revision,
        spans: writes.iter().map(|write| span(write.at, None, StatusIcon::Plain, "")).collect(),
        edges: edge.into_iter().collect(),
        ..plain(&key(first), Kind::Cell, &who)
    };
    item.spans[0].word = describe(first);
    item.state.word = describe(first);
    item.state.note = below.into();
    item
}

/// Returns the revision that triggered a write.
fn cause(write: &Write) -> Option<i64> {
    match write.trigger {
        Trigger::Revision(revision) => Some(revision),
        _ => None,
    }
}

/// Describes a write, such as `created Service web`.
fn describe(write: &Write) -> String {
    t!("pod-timeline-write", verb = write.verb, kind = write.kind.kind, name = write.key.name)
}
