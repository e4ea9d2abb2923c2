//! Checks opening a component, stepping through its decisions and previewing one.

use protocol::{
    Clock, Command, DecisionCommand, DecisionId, FollowCommand, ROWS, Subscription, TimeCommand,
    View,
};

use super::{frame_of, random_cluster, recent_decisions, seeds};
use crate::page::Page;

/// Starts a cluster with a Deployment and a Service, and lets a minute pass.
fn web() -> Page {
    let scenario = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: web}\n\
                    cluster: {nodes: 3, provider: aws}\n";
    let mut page = Page::open_with_view(scenario.into());
    page.run("kubectl create deployment web --image=nginx:1.27 --replicas=3");
    page.run("kubectl expose deployment web --port=80 --type=LoadBalancer");
    page.run("kubectl run client --image=busybox:1.36 -- sleep 3600");
    page.pass(60_000);
    page
}

fn components() -> impl Iterator<Item = View> {
    ROWS.iter().map(|row| row.view).filter(|view| view.is_inside())
}

fn shown(page: &Page, view: View) -> DecisionId {
    frame_of(&page.boards[&view]).decision.unwrap_or_else(|| panic!("{view:?} has no decision"))
}

fn step(page: &mut Page, command: DecisionCommand) {
    page.send(Command::Decision(command));
    page.pass(1);
}

#[test]
fn opening_components_leaves_the_run_unchanged() {
    for seed in seeds() {
        let [closed, opened] = [false, true].map(|opens| {
            let mut page = random_cluster(seed);
            for (view, replicas) in components().zip(1..) {
                page.show(vec![Subscription::new(if opens { view } else { View::Cluster }, None)]);
                page.run(&format!(
                    "kubectl create deployment d{replicas} --image=nginx --replicas={replicas}"
                ));
                page.pass(2_000);
            }
            page.trace_hash()
        });
        assert_eq!(closed, opened, "seed {seed}");
    }
}

#[test]
fn a_component_opens_on_a_decision_from_before_it_was_opened() {
    let mut page = web();
    page.run("kubectl exec client -- wget -q -O- http://web");
    page.pass(30_000);

    for view in components() {
        page.show(vec![Subscription::new(view, None)]);
        assert!(shown(&page, view).at <= page.at);
    }
}

#[test]
fn next_undoes_previous_and_both_move_the_timeline() {
    for view in [View::ApiServer, View::Etcd, View::Controllers, View::Scheduler, View::Kubelet] {
        let mut page = web();
        page.run("kubectl scale deployment web --replicas=6");
        page.pass(10_000);
        page.show(vec![Subscription::new(view, None)]);
        step(&mut page, DecisionCommand::Previous);
        let later = shown(&page, view);

        step(&mut page, DecisionCommand::Previous);
        let earlier = shown(&page, view);
        assert!((earlier.at, earlier.number) < (later.at, later.number), "{view:?}");
        assert_eq!(page.at, earlier.at, "{view:?}");

        step(&mut page, DecisionCommand::Next);
        assert_eq!((shown(&page, view), page.at), (later, later.at), "{view:?}");
    }
}

#[test]
fn next_runs_the_clock_to_a_decision_that_is_still_to_come() {
    let mut page = web();
    page.show(vec![Subscription::new(View::Scheduler, None)]);
    let before = shown(&page, View::Scheduler);

    page.send(Command::Clock(Clock::Pause));
    page.start("sleep 20; kubectl scale deployment web --replicas=4");
    let now = page.at;
    step(&mut page, DecisionCommand::Next);

    assert_eq!(shown(&page, View::Scheduler).number, before.number + 1);
    assert!(page.at >= now + 20_000_000);
}

#[test]
fn the_past_shows_the_decisions_of_its_time() {
    let mut page = web();
    page.show(vec![Subscription::new(View::Scheduler, None)]);
    let (then, at) = (shown(&page, View::Scheduler), page.at);
    page.run("kubectl scale deployment web --replicas=4");
    page.pass(20_000);
    assert_ne!(shown(&page, View::Scheduler), then);

    page.send(Command::Time(TimeCommand::Go { branch: None, at: at - 1_000_000 }));
    page.pass(500);
    assert_eq!(shown(&page, View::Scheduler), then);
}

#[test]
fn a_preview_shows_a_fork_and_changes_nothing() {
    let mut page = web();
    page.show(vec![Subscription::new(View::Scheduler, None)]);
    page.send(Command::Clock(Clock::Pause));
    let (before, hash) = (shown(&page, View::Scheduler), page.trace_hash());

    let command = "kubectl scale deployment web --replicas=4";
    step(&mut page, DecisionCommand::Preview(Some(command.into())));
    let frame = frame_of(&page.boards[&View::Scheduler]);
    assert_eq!((frame.is_preview, frame.command.as_str()), (true, command));
    assert_eq!(shown(&page, View::Scheduler).number, before.number + 1);

    step(&mut page, DecisionCommand::Preview(None));
    assert_eq!((shown(&page, View::Scheduler), page.trace_hash()), (before, hash));
}

#[test]
fn a_decision_names_the_command_that_led_to_it() {
    let mut page = web();
    let command = "kubectl scale deployment web --replicas=4";
    page.run(command);
    page.pass(5_000);

    for view in [View::ApiServer, View::Scheduler] {
        let boards = recent_decisions(&mut page, Subscription::new(view, None), 1);
        assert_eq!(frame_of(&boards[0]).command, command, "{view:?}");
    }
}

#[test]
fn a_command_links_to_its_refusal_or_its_request() {
    let mut page = web();
    let mut link_of = |command: &str| {
        page.linked = None;
        page.run(command);
        page.linked
    };
    let refusal = link_of("kubectl get pods --as=bob").unwrap();
    assert_eq!(link_of("kubectl get pods"), None);
    let request = link_of("kubectl exec client -- wget -q -O- http://web").unwrap();
    assert_eq!((refusal.view, request.view), (View::ApiServer, View::RequestPath));

    // A later refusal doesn't take the place of the linked one.
    link_of("kubectl get secrets --as=eve").unwrap();
    page.send(Command::Follow(FollowCommand::Decision(refusal)));
    page.show(vec![Subscription::new(View::ApiServer, None)]);
    assert_eq!(shown(&page, View::ApiServer), refusal);
}

#[test]
fn follow_enters_each_component_that_a_change_passes() {
    let mut page = web();
    page.run("kubectl scale deployment web --replicas=4");
    page.pass(20_000);
    page.send(Command::Follow(FollowCommand::Change(None)));

    let mut entered = Vec::new();
    for at in 0..page.story.as_ref().unwrap().stops.len() {
        page.send(Command::Follow(FollowCommand::Go(at as u32)));
        let stop = page.story.as_ref().unwrap().stops[at].clone();
        let view = stop.inside.map_or(View::Cluster, |inside| inside.view);
        page.send(Command::Subscribe(vec![Subscription::new(view, None)]));
        page.pass(1);

        // A reconcile ends a moment after its write, and a kubelet's step may precede its status.
        assert!(
            !view.is_inside() || shown(&page, view).at.abs_diff(stop.at) < 5_000_000,
            "{}",
            stop.text
        );
        entered.push(view);
    }

    entered.dedup();
    use View::{ApiServer, Cluster, Controllers, Etcd, Kubelet, Scheduler};
    let want =
        [Cluster, ApiServer, Etcd, Cluster, Controllers, Scheduler, Kubelet, Controllers, Cluster];
    assert_eq!(entered, want);
}

#[test]
fn the_clock_resumes_after_stepping_when_the_user_returns_or_acts() {
    for returns in [true, false] {
        let mut page = web();
        page.show(vec![Subscription::new(View::Scheduler, None)]);
        step(&mut page, DecisionCommand::Previous);
        if returns {
            page.send(Command::Time(protocol::TimeCommand::Now));
            page.pass(1);
        }

        page.start("kubectl run later --image=nginx");
        page.pass(10_000);

        let has_bound = page.boards[&View::Scheduler].items().any(|item| item.label == "later");
        assert!(has_bound, "returns: {returns}");
    }
}
