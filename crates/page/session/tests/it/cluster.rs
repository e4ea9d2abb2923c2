//! Checks what the Cluster diagram shows only on demand: the system's objects, and a node's actions.

use diagram::{Board, Emphasis, Scene, markup};
use protocol::{Command, PartSelector, StageOutline, Start, Subject, Subscription, View};

use crate::page::Page;
use crate::panes::{PANES, PLAY};

/// Returns the default cluster's diagram after a command, with a subject.
fn board(command: &str, subject: Option<&str>) -> Board {
    let mut page = Page::default();
    page.send(Command::Boot { start: Start::Default });
    page.pass(5_000);
    assert_eq!(page.run(command).0, 0, "{command}");
    page.pass(20_000);

    let subject = Subject::object(subject.map(Into::into));
    page.show(vec![Subscription { subject, ..Subscription::new(View::Cluster, None) }]);
    page.boards[&View::Cluster].clone()
}

fn draw(board: &Board) -> Scene {
    PLAY.draw(View::Cluster, board).0
}

/// Returns the namespaces of the drawn Pods, apart from `default`.
fn system_pods(scene: &Scene) -> Vec<&str> {
    let pods = scene.items().filter(|item| item.key.starts_with("pod/"));
    let mut namespaces: Vec<&str> = pods.map(|pod| pod.namespace.as_str()).collect();
    namespaces.retain(|namespace| *namespace != "default");
    namespaces.sort();
    namespaces
}

/// Returns the nodes whose actions are visible without the pointer.
fn nodes_with_actions(scene: &Scene) -> Vec<&str> {
    let asked = scene.figures().filter(|figure| figure.class.contains("asked"));
    asked.filter_map(|figure| figure.key()).collect()
}

fn stage(show: &[PartSelector], hide: &[PartSelector]) -> Emphasis {
    let stage = StageOutline { show: show.into(), hide: hide.into(), ..StageOutline::default() };
    Emphasis { stage, ..Emphasis::default() }
}

#[test]
fn system_objects_are_counted_until_they_are_asked_for() {
    let mut board = board("true", None);
    for pane in PANES {
        let (scene, _) = pane.draw(View::Cluster, &board);
        assert_eq!(pane.errors(View::Cluster, &board), [""; 0]);
        assert_eq!(system_pods(&scene), [""; 0], "{}", pane.name);

        // Four Pods and five Services, all of which the table lists.
        assert_eq!(scene.counts().map(|count| count.hidden).sum::<u32>(), 9);
        let left_out = scene.left_out(&board);
        let listed = left_out.items.iter().filter(|item| !item.namespace.is_empty()).count();
        assert_eq!((listed, left_out.unsent.len()), (9, 0), "{}", pane.name);
    }

    board.shows_system = true;
    let scene = draw(&board);
    assert_eq!(system_pods(&scene), ["ingress-nginx", "kube-system", "kube-system", "kube-system"]);
    assert!(scene.links.iter().any(|link| link.label == "Hide system Pods on node-1"));
    assert_eq!([scene.faults(), scene.overlaps()].concat(), [""; 0]);
}

#[test]
fn a_system_pod_with_a_problem_is_drawn() {
    let command = "kubectl set image -n kube-system deployment/metrics-server '*=ngnix'";
    assert_eq!(system_pods(&draw(&board(command, None))), ["kube-system"]);
}

#[test]
fn the_subject_is_drawn_with_the_pods_of_its_namespace() {
    let board = board("true", Some("deployment/kube-system/coredns"));
    assert_eq!(system_pods(&draw(&board)), ["kube-system"; 3]);
}

#[test]
fn a_stage_can_name_system_objects_or_hide_their_count() {
    let board = board("true", None);
    let part = |key: &str| [PartSelector::Item(key.into())];
    assert!(stage(&part("pod/kube-system/coredns-*"), &[]).names_system_object(&board));
    assert!(!stage(&part("pod/default/*"), &part("service/*")).names_system_object(&board));

    let has_count = |scene: &Scene| scene.texts().iter().any(|it| it.0 == "5 system Services");
    let scene = draw(&board);
    assert!(has_count(&scene));
    assert!(!has_count(&scene.emphasize(&stage(&[], &part("service/*")), PLAY.size.h).scene));
}

#[test]
fn a_node_shows_its_actions_if_it_is_the_subject_or_a_stage_names_them() {
    let scene = draw(&board("true", Some("deployment/default/web")));
    assert_eq!(nodes_with_actions(&scene), [""; 0]);
    assert!(markup("", &scene.figure("node/node-1").unwrap().shapes).contains("knob on-demand"));

    let button = PartSelector::Text { within: "node/node-3".into(), words: "Cordon".into() };
    let emphasized = scene.emphasize(&stage(&[button], &[]), PLAY.size.h);
    assert_eq!(nodes_with_actions(&emphasized.scene), ["node/node-3"]);

    assert_eq!(nodes_with_actions(&draw(&board("true", Some("node/node-2")))), ["node/node-2"]);
}
