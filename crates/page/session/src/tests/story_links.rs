//! Tests the links to a story's run, which open in the playground.

use protocol::{Command, FIRST_OWN_SCENE, SceneAddress, SceneCommand, Start, View};

use super::page::Page;

const FILE: &str = "apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: a}
cluster: {nodes: 1, addons: []}
view: {diagram: deployment, focus: deployment/web}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: client}
  spec:
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, 'while true; do wget -q -T 1 -O /dev/null http://10.96.0.80; sleep 1; done']
scene:
  steps:
  - text: First.
    goal:
      text: Create the Service.
      checks: [{expect: {kind: Service, metadata: {name: web}}}]
      solution: kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80
  - text: Second.
    view: {diagram: service, focus: service/web}
    goal:
      text: Create its Pods.
      checks: [{expect: {kind: Deployment, status: {readyReplicas: 1}}}]
      solution: kubectl create deployment web --image=nginx
";

const SECOND: SceneAddress = SceneAddress { scene: FIRST_OWN_SCENE, step: 1, stage: 0 };

/// Returns a reader who has done the second goal after a while, and the time at which its stage opened.
fn reader() -> (Page, u64) {
    let mut page = Page::open(Start::File(FILE.into()));
    page.send(Command::Scene(SceneCommand::Play(SECOND)));
    page.until("the second goal opens", |page| page.scene.is_finished);
    let opening = page.host.state.scene.as_ref().and_then(|it| it.story_opening(SECOND)).unwrap();

    page.pass(5_000.0);
    page.finish("kubectl create deployment web --image=nginx");
    page.pass(15_000.0);
    (page, crate::observe::feed::micros(opening))
}

fn open(fragment: &str) -> Page {
    let mut page = Page::open(Start::Share(fragment.into()));
    page.until("the link opens", |page| page.repeated.is_some() && !page.is_seeking());
    page
}

#[test]
fn a_replay_link_plays_from_its_stage_to_the_same_counts() {
    let (mut reader, opening) = reader();
    reader.send(Command::Scene(SceneCommand::ReplayLink(SECOND)));
    reader.send(Command::Clock(protocol::Clock::Pause));
    reader.pass(500.0);
    let end = reader.moment.clone().unwrap();
    assert!(0 < reader.requests.lost && reader.requests.lost < reader.requests.all);

    let mut viewer = open(&reader.fragment);
    assert_eq!(viewer.repeated, Some((end.clone(), Some(true))));
    assert_eq!(viewer.opening_view.as_ref().map(|it| it.view), Some(View::Service));
    assert!(viewer.question.as_ref().is_some_and(|it| it.asks.contains("replays my attempt")));

    viewer.pass(1_000.0);
    assert!((opening + 500_000..opening + 1_500_000).contains(&viewer.at), "{}", viewer.at);
    assert!(viewer.look.is_some());
    assert_eq!(viewer.pods(), ["pod/default/client"]);

    viewer.until("the replay reaches the present", |page| page.look.is_none());
    assert!(viewer.host.state.timeline.is_playing());
    viewer.send(Command::Clock(protocol::Clock::Pause));
    viewer.pass(500.0);
    assert_eq!(viewer.requests, reader.requests);
}

#[test]
fn an_ordinary_link_opens_at_its_end_without_the_story() {
    let (mut reader, _) = reader();
    reader.send(Command::Share { from_start: false });

    let mut viewer = open(&reader.fragment);
    viewer.finish("kubectl get deployment web");
    assert!(viewer.terminal.contains("1/1"), "{}", viewer.terminal);
    assert!(viewer.look.is_none() && viewer.host.state.scene.is_none());
}

#[test]
fn a_stage_that_has_not_opened_gets_an_ordinary_link() {
    let mut reader = Page::open(Start::File(FILE.into()));
    reader.send(Command::Scene(SceneCommand::ReplayLink(SECOND)));
    reader.until("the link arrives", |page| !page.fragment.is_empty());

    assert!(open(&reader.fragment).look.is_none());
}
