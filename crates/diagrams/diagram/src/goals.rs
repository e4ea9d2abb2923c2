//! Shows a lesson's unmet goals in any diagram: pale outlines where missing objects will appear,
//! and a corner flag on objects in the wrong state. Outlines are ordinary items, so layouts need no
//! special handling.

use std::rc::Rc;

use i18n::t;
use protocol::{GoalMarker, Item, Key, Kind, State, StatusIcon};

use crate::board::Board;
use crate::diagrams::node::is_cordoned;
use crate::painter::{Shape, n};
use crate::scene::{Figure, Part, Scene};
use crate::shapes::STATUS_PILL_H;

/// The key prefix of outlines.
const WANTED: &str = "wanted/";
/// The maximum number of outlines per goal.
const OUTLINES_MAX: u32 = 8;
/// The size of the corner flag.
const FLAG: f64 = 15.0;

/// Returns a copy of the board with outlines for the missing objects, or `None` if there are none
/// to add.
pub fn with_outlines(board: &Board) -> Option<Board> {
    let missing = board.aims.iter().filter_map(|aim| match aim {
        GoalMarker::Missing { kind, name, count } => Some((*kind, name, *count)),
        GoalMarker::Wrong(_) => None,
    });

    let mut full: Option<Board> = None;
    let mut number = 0;
    for (kind, name, count) in missing {
        for _ in 0..count.min(OUTLINES_MAX) {
            let current = full.as_ref().unwrap_or(board);
            let Some(parent) = place(current, kind, name) else { break };
            number += 1;
            let outline = outline(kind, name, parent, number);
            full.get_or_insert_with(|| board.clone()).upsert(&outline);
        }
    }
    full
}

fn outline(kind: Kind, name: &str, parent: Option<Key>, number: u32) -> Item {
    let state = State {
        mark: StatusIcon::Plain,
        word: t!("drawing-goal-missing").into(),
        note: String::new(),
    };
    Item {
        key: format!("{WANTED}{number}"),
        kind,
        parent,
        namespace: String::new(),
        name: name.to_owned(),
        label: name.to_owned(),
        spoken: t!("drawing-goal-missing-description", name),
        state,
        rank: 0,
        seat: None,
        model: protocol::Model::None,
        gauges: Vec::new(),
        tags: Vec::new(),
        spans: Vec::new(),
        facts: Vec::new(),
        edges: Vec::new(),
        handles: Vec::new(),
        is_deletable: false,
        is_subject: false,
        is_terminating: false,
    }
}

/// Returns the parent of the next item of a kind: `Some(None)` for the top level, or `None` if the
/// diagram has no place for it.
fn place(board: &Board, kind: Kind, name: &str) -> Option<Option<Key>> {
    let of_kind = |kind: Kind| board.items().filter(move |item| item.kind == kind);
    if kind != Kind::Pod {
        return of_kind(kind).next().map(|like| like.parent.clone());
    }

    let pod_count = |key: &str| board.children(Some(key), Kind::Pod).count();
    let nodes = of_kind(Kind::Node).filter(|node| {
        node.state.mark == StatusIcon::Ready
            && node.model != protocol::Model::ControlPlaneNode
            && !is_cordoned(node)
    });
    if let Some(node) = nodes.min_by_key(|node| pod_count(&node.key)) {
        return Some(Some(node.key.clone()));
    }

    // Use the newest parent that has, or will have, this workload's Pods.
    // The Namespace diagram also shows a neighbor, whose workloads can have the same names.
    let focused = board.focus.as_deref().and_then(|focus| focus.strip_prefix("namespace/"));
    let is_in_focus = |pod: &&Rc<Item>| focused.is_none_or(|namespace| pod.namespace == namespace);
    let pods = of_kind(Kind::Pod).filter(is_in_focus).filter(|pod| workload(pod) == name);
    let holders = pods.filter_map(|pod| board.item(pod.parent.as_deref()?));
    let sets = of_kind(Kind::ReplicaSet).filter(|set| {
        set.parent
            .as_deref()
            .and_then(|key| board.item(key))
            .is_some_and(|owner| owner.name == name)
    });
    let newest = holders.chain(sets).max_by_key(|holder| holder.rank);
    newest.map(|holder| Some(holder.key.clone()))
}

/// Returns the workload name in a Pod's label: the part before the generated suffix.
fn workload(pod: &Rc<Item>) -> &str {
    // The label may start with the namespace.
    let label = pod.label.split_once('/').map_or(pod.label.as_str(), |(_, label)| label);
    label.rsplit_once('-').map_or(label, |(workload, _)| workload)
}

/// Returns whether an item is the outline of a missing object.
pub fn is_outline(item: &Item) -> bool {
    item.key.starts_with(WANTED)
}

/// Styles the outlines in a scene, and flags the items in the wrong state.
pub fn mark(scene: &mut Scene, board: &Board) {
    for part in &mut scene.parts {
        if let Part::Figure(figure) = part
            && figure.key().is_some_and(|key| key.starts_with(WANTED))
        {
            let figure = Rc::make_mut(figure);
            figure.class = format!("{} wanted", figure.class).into();
            figure.shapes.extend(plus(figure));
        }
    }

    for aim in &*board.aims {
        let GoalMarker::Wrong(key) = aim else { continue };
        let Some(figure) = scene.figure(key).cloned() else { continue };
        let right = figure.x + figure.w + 2.0;
        let top = figure.y - 2.0;
        let d = format!("M{} {1}H{2}V{3}Z", n(right - FLAG), n(top), n(right), n(top + FLAG));
        scene.painter().path(d, "flag");
    }
}

/// Returns a plus sign for a Pod outline, positioned where the status icon would be.
fn plus(figure: &Figure) -> Option<Shape> {
    if figure.item.as_ref()?.kind != Kind::Pod {
        return None;
    }
    let [text_left, ..] = figure.shapes.iter().find_map(Shape::text_box)?;

    // The length of each arm, and the distance of their center from the name.
    let (arm, gap) = if figure.h > STATUS_PILL_H { (4.5, 15.0) } else { (3.5, 10.5) };
    let (x, y) = (text_left - gap, figure.h / 2.0);
    let d = format!("M{} {}h{}M{} {}v{}", n(x - arm), n(y), arm * 2.0, n(x), n(y - arm), arm * 2.0);
    (x > arm).then(|| Shape::Path { d, class: "plus".into() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagrams::layout;
    use crate::sample::{board, item};
    use crate::scene::Size;
    use protocol::model::cluster::ClusterNode;
    use protocol::{Model, Op, View};

    const SIZE: Size = Size { w: 994.0, h: 580.0 };

    fn up(key: &str, kind: Kind, parent: Option<&str>) -> Op {
        Op::Upsert(Box::new(item(key, kind, parent)))
    }

    fn aims(aims: Vec<GoalMarker>, ops: Vec<Op>) -> Board {
        let mut board = board(ops);
        board.aims = Rc::new(aims);
        board
    }

    fn missing(kind: Kind, name: &str, count: u32) -> GoalMarker {
        GoalMarker::Missing { kind, name: name.into(), count }
    }

    /// Returns a Deployment with two revisions. The newer one has a Pod.
    fn web() -> Vec<Op> {
        let set = |key: &str, rank| {
            Op::Upsert(Box::new(Item {
                rank,
                ..item(key, Kind::ReplicaSet, Some("deployment/web"))
            }))
        };
        let pod = Item {
            label: "web-…x5tc4".into(),
            ..item("pod/web-x5tc4", Kind::Pod, Some("replicaset/new"))
        };
        vec![
            up("deployment/web", Kind::Deployment, None),
            set("replicaset/old", 1),
            set("replicaset/new", 2),
            Op::Upsert(Box::new(pod)),
        ]
    }

    #[test]
    fn missing_pods_stand_in_the_free_slots_of_the_newest_revision() {
        let board = aims(vec![missing(Kind::Pod, "web", 2)], web());
        let full = with_outlines(&board).expect("two are missing");
        let slots: Vec<usize> =
            full.children(Some("replicaset/new"), Kind::Pod).map(|seat| seat.slot).collect();
        assert_eq!(slots, [0, 1, 2]);
        let scene = layout(View::Deployment, &board, SIZE);
        let outlines = scene.figures().filter(|figure| figure.class.contains("wanted"));
        assert_eq!((outlines.count(), scene.faults()), (2, vec![]));
    }

    #[test]
    fn missing_pods_avoid_a_cordoned_node() {
        let node = |key: &str, is_cordoned| {
            let mut node = item(key, Kind::Node, None);
            node.state.mark = StatusIcon::Ready;
            node.model = Model::ClusterNode(ClusterNode { is_cordoned, ..ClusterNode::default() });
            Op::Upsert(Box::new(node))
        };
        let nodes = vec![node("node/a", true), node("node/b", false)];
        let board = aims(vec![missing(Kind::Pod, "web", 2)], nodes);

        let full = with_outlines(&board).expect("two are missing");
        assert_eq!(full.children(Some("node/b"), Kind::Pod).count(), 2);
    }

    #[test]
    fn missing_pods_stay_in_the_focused_namespace() {
        let mut ops = Vec::new();
        for namespace in ["dev", "prod"] {
            let pod = item(&format!("pod/{namespace}/web-a"), Kind::Pod, Some(namespace));
            ops.push(up(namespace, Kind::Deployment, None));
            ops.push(Op::Upsert(Box::new(Item { namespace: namespace.into(), ..pod })));
        }
        let mut board = aims(vec![missing(Kind::Pod, "web", 1)], ops);
        board.focus = Some("namespace/dev".into());

        let full = with_outlines(&board).expect("one is missing");
        assert_eq!(full.children(Some("dev"), Kind::Pod).count(), 2);
    }

    #[test]
    fn goals_outside_the_diagram_get_no_outline() {
        let board =
            aims(vec![missing(Kind::Service, "web", 1), missing(Kind::Pod, "db", 1)], web());
        assert_eq!(with_outlines(&board), None);
    }
    #[test]
    fn an_item_in_the_wrong_state_is_flagged() {
        let flags = |aims: Vec<GoalMarker>| {
            let scene = layout(View::Deployment, &self::aims(aims, web()), SIZE);
            let loose = scene.parts.iter().filter_map(|part| match part {
                Part::Loose(shapes) => Some(shapes.iter()),
                Part::Figure(_) => None,
            });
            let is_flag = |shapes: &&crate::painter::Shape| matches!(shapes, crate::painter::Shape::Path { class, .. } if class == "flag");
            loose.flatten().filter(is_flag).count()
        };
        assert_eq!(
            flags(vec![
                GoalMarker::Wrong("pod/web-x5tc4".into()),
                GoalMarker::Wrong("pod/none".into())
            ]),
            1
        );
        assert_eq!(flags(Vec::new()), 0);
    }
}
