//! Tests the lines of mistakes and stages, and the parts that the pictures offer.

use protocol::ROWS;

use super::*;
use crate::check_scene;

const HEAD: &str =
    "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: own}\ncluster: {nodes: 2}\n";

/// Returns the pictures and the mistakes of a file.
fn preview(text: &str) -> (Vec<StagePicture>, Vec<Problem>) {
    let mut pictures = Vec::new();
    let mut mistakes = None;
    let request = PreviewRequest { text: text.into(), width: 760, height: 420 };
    preview_scene(&request, &mut |message| match message {
        PreviewMessage::Stage(picture) => pictures.push(*picture),
        PreviewMessage::Checked(problems) => mistakes = Some(problems),
    });
    (pictures, mistakes.expect("the last message has the mistakes"))
}

/// Checks that exactly the lines with a comment `# ! WORDS` are marked, each with a message that has
/// those words, and that `orrery lesson check` reports the same messages.
#[track_caller]
fn check(body: &str) {
    let text = format!("{HEAD}{body}");
    let (_, mistakes) = preview(&text);

    let mut expected = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        expected.extend(line.split_once("# ! ").map(|(_, words)| (number, words)));
    }
    assert_eq!(mistakes.len(), expected.len(), "{mistakes:#?}");
    for (mistake, (line, words)) in mistakes.iter().zip(expected) {
        assert!(mistake.line == line && mistake.message.contains(words), "{line}: {mistakes:#?}");
    }

    let reported = match check_scene(&text) {
        Ok(check) => check.validation.findings.into_iter().map(|finding| finding.what).collect(),
        Err(refusal) => vec![refusal],
    };
    assert_eq!(reported.len(), mistakes.len());
    for Problem { message, .. } in &mistakes {
        assert!(reported.iter().any(|what| what.ends_with(message)), "{message}");
    }
}

#[test]
fn a_story_has_a_picture_of_each_stage_and_its_unmatched_entries_are_marked() {
    let body = "\
scene:
  steps:
  - text: First.
    omit:
    - node/node-2
    - node/node-3 # ! never matches
    handles:
    - cordon node/*
    - replicas node/* # ! never matches
    goal:
      text: Create a.
      checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}]
      solution: kubectl create cm a
  - text: Second.
";
    check(body);

    let (pictures, _) = preview(&format!("{HEAD}{body}"));
    let has_node = pictures.iter().map(|it| it.drawing.contains("data-part=\"node/node-2\""));
    assert_eq!(Vec::from_iter(has_node), [false, true]);
}

#[test]
fn a_failing_command_is_marked() {
    check(
        "scene:
  steps:
  - text: A
    run: kubectl get pod a # ! exited with code 1
  - text: B
    run:
    - fail: {node: node-2}
    - kubectl get pods --selektor a # ! (error: unknown flag: --selektor)
    - sleep 9999 # ! didn't end
  - text: C
    timeline:
    - {at: 0, run: sleep 3; false} # ! exited with code 1
    - {at: 1s, run: sleep 5}
",
    );
}

#[test]
fn a_false_check_is_marked() {
    check(
        "scene:
  steps:
  - text: A
    stages:
    - {}
    - checks:
      - script: kubectl get nodes
      - script: kubectl get pod a # ! a check fails
",
    );
}

#[test]
fn a_part_that_is_not_drawn_is_marked_where_it_is_written() {
    check(
        "scene:
  steps:
  - name: Inherited
    text: A [Pod](pod/default/a) # ! the part that [Pod] names
    stages:
    - show: [node/node-9] # ! node/node-9
    - text: A [node](node/node-1)
    - text: B [node](node/node-8) # ! the part that [node] names
",
    );
}

#[test]
fn a_subject_that_never_exists_is_marked_where_it_is_written() {
    check(
        "view:
  diagram: pod
  focus: pod/a # ! pod/default/a
scene:
  steps:
  - text: A
  - text: B
    view: {diagram: pod, focus: pod/b} # ! pod/default/b
    stages: [{}]
",
    );
}

#[test]
fn the_mistakes_of_two_futures_are_marked_on_their_side() {
    check(
        "scene:
  steps:
  - text: A
    run: kubectl create configmap a
    duration: 5s
    pause: true
    futures:
      changed: {title: With, fails: true} # ! With: 0 of 0 requests failed
      unchanged:
        title: Without
        checks:
        - script: kubectl get configmap a # ! Without: a check fails
",
    );
}

#[test]
fn the_check_that_a_tasks_solution_does_not_pass_is_marked() {
    check(
        "scene:
  steps:
  - text: A
  chapter:
    task:
      text: Create a and b.
      solution: kubectl create configmap a
      checks:
      - script: kubectl get configmap a
      - script: kubectl get configmap b # ! fails after the solution
",
    );
}

#[test]
fn rejected_manifests_are_marked() {
    check(
        "manifests: | # ! missing
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: a, namespace: missing}
scene:
  steps:
  - text: A
",
    );
}

#[test]
fn a_stage_past_a_limit_is_marked_and_the_earlier_ones_have_pictures() {
    let body =
        "scene:\n  steps:\n  - text: A\n  - {text: B, run: 'yes'} # ! exceeds a scene's limit\n";
    check(body);
    assert_eq!(preview(&format!("{HEAD}{body}")).0.len(), 1);
}

#[test]
fn a_file_that_cannot_be_parsed_is_marked_and_not_played() {
    for (field, words) in [("run: a: b", "not allowed"), ("durtion: 1s", "durtion")] {
        let (pictures, mistakes) =
            preview(&format!("{HEAD}scene:\n  steps:\n  - text: A\n    {field}\n"));
        assert_eq!((pictures.len(), mistakes.len()), (0, 1), "{mistakes:?}");
        assert!(mistakes[0].line == 8 && mistakes[0].message.contains(words), "{mistakes:?}");
    }
}

#[test]
fn every_one_of_many_mistakes_is_marked() {
    let part = |number| format!("  - {{text: A, show: [node/a{number}]}} # ! node/a{number}\n");
    let steps: String = (0..101).map(part).collect();
    check(&format!("scene:\n  steps:\n{steps}"));
}

#[test]
fn the_editors_template_has_no_mistakes() {
    let template = editor::templates().into_iter().find(|template| template.kind == "Scene");
    assert_eq!(preview(&template.unwrap().text).1, []);
}

#[test]
fn each_line_belongs_to_one_stage() {
    let body = "scene:
  steps:
  - text: A <b>
    run: kubectl run a --image=nginx
  - name: Second
    stages:
    - text: B
    - text: C
opens: 20s
";
    let (pictures, _) = preview(&format!("{HEAD}{body}"));

    let lines = Vec::from_iter(pictures.iter().map(|picture| picture.lines.clone()));
    assert_eq!(lines, [1..9, 9..12, 12..15]);
    assert_eq!(pictures[0].sentence, "A &lt;b&gt;");
    assert_eq!(pictures[0].title, "Step 1");
    assert_eq!(pictures[2].title, "Step 2, stage 2: Second");

    let has_command = |picture: &StagePicture| picture.command.contains("kubectl run a");
    assert_eq!(Vec::from_iter(pictures.iter().map(has_command)), [true, false, false]);
}

#[test]
fn the_check_accepts_every_part_that_a_picture_offers() {
    let setup = "scene:
  steps:
  - text: A
    run: [kubectl create deployment web --image=nginx, kubectl expose deployment web --port=80]
";
    let step = |diagram: &str, parts: Vec<String>| {
        format!("  - {{text: A, view: {{diagram: {diagram}}}, show: {parts:?}}}\n")
    };
    let plain: String = ROWS.iter().map(|row| step(row.name, Vec::new())).collect();
    let (pictures, _) = preview(&format!("{HEAD}{setup}{plain}"));

    let mut text = format!("{HEAD}{setup}");
    for (row, picture) in ROWS.iter().zip(&pictures[1..]) {
        text += &step(row.name, offered_parts(picture));
    }
    assert!(text.contains("\"node/node-1\"") && text.contains("web@spec.selector"), "{text}");
    assert_eq!(preview(&text).1, []);
}

#[test]
fn a_hidden_part_is_not_offered() {
    let (pictures, _) =
        preview(&format!("{HEAD}scene:\n  steps:\n  - {{text: A, hide: [node/node-2]}}"));
    let parts = offered_parts(&pictures[0]);
    assert!(
        parts.contains(&"node/node-1".into()) && !parts.contains(&"node/node-2".into()),
        "{parts:?}"
    );
}

fn offered_parts(picture: &StagePicture) -> Vec<String> {
    let attributes = picture.drawing.split("data-part=\"").skip(1);
    let values = attributes.filter_map(|rest| rest.split('"').next());
    values.map(|value| value.replace("&gt;", ">")).collect()
}
