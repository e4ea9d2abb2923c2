//! Tests of a story's HTML, with stills that were made up instead of played.

use diagram::Board;
use diagram::still::LastCommand;
use protocol::{GoalState, View};

use super::*;

const FILE: &str = r#"apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: demo, title: A <demo>}
files: {a.yaml: "kind: Pod # <one>\n"}
scene:
  values: {pod: kubectl get pods -o name}
  steps:
  - text: First.
    passage: One.
    listing: a.yaml
    goal:
      text: Break it.
      buttons: [{text: <Break>, run: kubectl create cm a}]
      checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}]
      hints: [{after: 5s, text: "Try `{pod}`, {unknown} or [this](https://a.example/{pod})."}]
      success: You lost **{failed|customer|customers}**.
  - text: Second.
  - text: Third.
    duration: 60s
    goal: {text: Hold on., success: "{percent}%"}
"#;

fn still(command: &str) -> Still {
    let command = Some(LastCommand { line: command.into(), ..LastCommand::default() });
    let board = Board::default();
    Still { view: View::Cluster, board, emphasis: None, futures: Vec::new(), command }
}

fn guide<'a>(scene: &'a Scene, name: &str, folder: &'static str) -> Guide<'a> {
    let entry =
        Entry { scene, index: 0, name: name.into(), section: "", address: None, lesson: None };
    Guide { title: "Guide".into(), description: String::new(), folder, entries: vec![entry] }
}

fn render(file: &str, name: &str, folder: &'static str) -> String {
    let values = vec![("failed|customer|customers".into(), "<6> customers".into())];
    let passed =
        GoalStatus { state: GoalState::Passed, reply: Some(1), values, ..GoalStatus::default() };
    let stills = SceneStills {
        stages: vec![still("first"), still("first"), still("third")],
        goals: vec![Some(passed), None, None],
        ..SceneStills::default()
    };
    guide(&Scene::parse(file).unwrap(), name, folder).chapter(0, &stills).1
}

#[track_caller]
fn check(part: &str, count: usize) {
    let page = render(FILE, "demo", protocol::COURSE_GUIDE_FOLDER);
    assert_eq!(page.matches(part).count(), count, "{page}");
}

#[test]
fn every_reply_is_a_template_with_empty_placeholders() {
    check("<template data-role=", 3);
    check(r#"You lost <strong><span data-value="failed|customer|customers"></span></strong>"#, 1);
    check(r#"<code><span data-value="pod"></span></code>, {unknown} or"#, 1);
}

#[test]
fn a_links_address_gets_no_span() {
    check(r#"<span data-value="pod">"#, 1);
}

#[test]
fn the_article_has_the_recorded_reply_with_its_numbers() {
    check(r#"<div class="recorded-reply"><p>You lost"#, 1);
    check("&lt;6&gt; customers</span>", 1);
    check("come from one run", 1);
}

#[test]
fn a_still_that_repeats_the_previous_one_is_left_out() {
    check(r#"data-stage="2/1"></section>"#, 1);
    check("<code>third</code>", 1);
}

#[test]
fn a_listing_is_highlighted_and_the_authors_text_stays_text() {
    check(r#"<figcaption>a.yaml</figcaption><pre><span class="yaml-key">kind"#, 1);
    check("&lt;one&gt;", 1);
    check("&lt;Break&gt;</button>", 1);
}

#[test]
fn only_a_last_goal_with_a_duration_can_be_tried_again() {
    check("try-again", 1);
    let later_goal =
        "  - {text: Again., goal: {text: Wait., checks: [{expect: {kind: Pod}}], solution: ls}}\n";
    let file = FILE.replace("  - text: Second.\n", "") + later_goal;
    assert!(!render(&file, "demo", protocol::GUIDE_FOLDER).contains("try-again"));
}

#[test]
fn the_page_names_the_file_with_its_link_instead_of_repeating_it() {
    let scene = Scene::parse(FILE).unwrap();
    let (path, address) = guide(&scene, "demo", "guide/").story_link(0).unwrap();
    assert_eq!(scene.link(), Some(format!("#{address}")));

    check(&format!(r#"data-link="{}""#, path.strip_prefix("guide/demo/").unwrap()), 1);
    check(&address, 0);
}

#[test]
fn a_built_in_story_presents_the_lectures_scene_of_its_name() {
    assert!(render(FILE, "pod", protocol::GUIDE_FOLDER).contains("#scene/pod\""));
    assert!(!render(FILE, "pod", protocol::COURSE_GUIDE_FOLDER).contains("#scene/pod\""));
}
