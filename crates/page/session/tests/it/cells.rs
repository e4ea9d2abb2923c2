//! Tests the grid view and search on a cluster of the maximum supported size.

use api::wire::{Change, WatchEvent};
use api::{Decode, Json, Object};
use base::{Duration, Instant};
use diagram::{Board, Scene, Size, layout};
use protocol::{ColorBy, GridOptions, Grouping, Subscription, View};
use viewmodel::{NoFacts, Views};

const READY: &str = r#""conditions":[{"type":"Ready","status":"True"}]"#;
const CRASHES: &str =
    r#""containerStatuses":[{"name":"c","state":{"waiting":{"reason":"CrashLoopBackOff"}}}]"#;

#[derive(Default)]
struct Diagram {
    views: Views,
    board: Board,
    nodes: usize,
    now: Instant,
}

impl Diagram {
    /// Creates four-core nodes in two zones, and Pods of three workloads that each request 100m
    /// CPU. `web-1-7` is crashing.
    fn of(nodes: usize, pods: usize) -> Diagram {
        let mut diagram = Diagram { nodes, now: Instant::START, ..Diagram::default() };
        for i in 0..nodes {
            let zone = ["a", "b"][i % 2];
            let node = format!(
                r#"{{"metadata":{{"name":"node-{i}","labels":{{"topology.kubernetes.io/zone":"{zone}"}}}},
                "status":{{"allocatable":{{"cpu":"4"}},{READY}}}}}"#
            );
            diagram.tell(Change::Added, "Node", &node);
        }
        (0..pods).for_each(|i| diagram.pod(Change::Added, i));
        diagram
    }

    fn pod(&mut self, change: Change, i: usize) {
        let (app, node, status) = (i % 3, i % self.nodes, if i == 7 { CRASHES } else { READY });
        let pod = format!(
            r#"{{"metadata":{{"name":"web-{app}-{i}","namespace":"default","labels":{{"app":"web-{app}"}},
            "ownerReferences":[{{"kind":"StatefulSet","name":"web-{app}","controller":true}}]}},
            "spec":{{"nodeName":"node-{node}","containers":[{{"name":"c","resources":{{"requests":{{"cpu":"100m"}}}}}}]}},
            "status":{{"phase":"Running",{status}}}}}"#
        );
        self.tell(change, "Pod", &pod);
    }

    fn tell(&mut self, change: Change, kind: &str, text: &str) {
        let info = api::KINDS.iter().copied().find(|info| info.kind == kind).unwrap();
        let object =
            Object::decode(info, Json::parse(text.as_bytes()).unwrap(), &mut Decode::new());
        self.views.change(self.now, &WatchEvent { change, object, revision: 1 });
    }

    /// Renders the grid one second later, and checks the number of cells of each shade.
    fn check(
        &mut self,
        group: Grouping,
        colour: ColorBy,
        focus: Option<&str>,
        want: &str,
    ) -> Scene {
        let (grid_options, focus) = (GridOptions { colour, group }, focus.map(Into::into));
        self.views.subscribe(&[Subscription {
            grid_options,
            ..Subscription::new(View::AllNodes, focus)
        }]);
        self.now += Duration::secs(1);
        self.views.advance_to(self.now);
        self.views.frame(&NoFacts).0.iter().for_each(|frame| self.board.apply(frame));
        let shades = self.board.grid.shades.iter().filter(|shade| shade.number > 0);
        let shades: Vec<String> =
            shades.map(|shade| format!("{} {}", shade.number, shade.word)).collect();
        assert_eq!(shades.join(", "), want);
        let scenes =
            [390.0, 994.0].map(|w| layout(View::AllNodes, &self.board, Size { w, h: 600.0 }));
        scenes.iter().for_each(|scene| assert_eq!(scene.faults(), [""; 0]));
        let [_, wide] = scenes;
        wide
    }

    fn find(&self, text: &str) -> String {
        let found = self.views.find(text);
        let first = found.hits.first().map_or("", |hit| &hit.key);
        format!("{first} of {}", found.hits.len() + found.more as usize)
    }
}

#[test]
fn one_failing_pod_of_150000_has_its_cell() {
    let mut diagram = Diagram::of(5_000, 150_000);
    diagram.check(Grouping::Zone, ColorBy::Status, None, "4999 ready, 1 with failing Pods");
    assert_eq!(diagram.board.answer.text, "5000 nodes are ready.");
    diagram.check(Grouping::Zone, ColorBy::Cpu, None, "5000 under 80%");
    let scene = diagram.check(
        Grouping::Owner,
        ColorBy::Status,
        None,
        "149999 ready or completed, 1 failing",
    );
    assert_eq!(diagram.board.answer.text, "149999 of 150000 active Pods are ready.");
    assert!(scene.h <= 600.0 && scene.parts.len() < 10, "{} high", scene.h);
    let cells = scene.cells.unwrap();
    assert_eq!((cells.all().count(), &*cells.grid.note), (6_000, "Each cell is 25 Pods."));
    assert_eq!(cells.of("pod/default/web-1-7").unwrap().shade, 3);
    assert_eq!(diagram.find("crash"), "pod/default/web-1-7 of 1");
}

#[test]
fn shades_follow_the_pods() {
    let mut diagram = Diagram::of(30, 300);
    diagram.check(Grouping::Zone, ColorBy::Cpu, None, "30 under 50%");
    diagram.pod(Change::Deleted, 7);
    diagram.pod(Change::Modified, 8);
    diagram.check(Grouping::Zone, ColorBy::Cpu, None, "1 under 25% requested, 29 under 50%");
    diagram.check(Grouping::Zone, ColorBy::Status, None, "30 ready");
    diagram.check(Grouping::Namespace, ColorBy::Memory, None, "299 no request");
}

#[test]
fn a_cell_is_reached_by_pointer_and_keys_and_shows_its_pods() {
    let pod = "pod/default/web-1-4";
    let scene = Diagram::of(300, 6).check(Grouping::Zone, ColorBy::Status, Some(pod), "300 ready");
    let keys: Vec<&str> = scene.items().map(|item| &*item.key).collect();
    assert_eq!(keys, [protocol::model::cluster::ALL_NODES, "node/node-4", pod]);
    let cells = scene.cells.unwrap();
    let cell = cells.of("node/node-4").unwrap();
    assert_eq!(cells.at(cell.x + 2.0, cell.y + 2.0), Some(cell));
    assert_eq!(cells.neighbour(Some(cell.key), 1.0, 0.0).unwrap().name(), "node-6");
    assert_eq!(cells.neighbour(Some(cell.key), 0.0, -1.0), None);
}

#[test]
fn objects_are_found_by_name_kind_label_and_status() {
    let diagram = Diagram::of(30, 30);
    assert_eq!(diagram.find(" Node-2 "), "node/node-2 of 11");
    assert_eq!(diagram.find("po/web-2-29"), "pod/default/web-2-29 of 1");
    assert_eq!(diagram.find("app=web-1 running"), "pod/default/web-1-1 of 9");
    assert_eq!(diagram.find(""), "pod/default/web-1-7 of 1");
    assert_eq!(diagram.find("ウェブ"), " of 0");
}
