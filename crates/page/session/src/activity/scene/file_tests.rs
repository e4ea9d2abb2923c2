//! Plays and checks the user's own scene files.

use protocol::{
    Command, FIRST_OWN_SCENE, FileCommand, FolderFiles, SceneAddress, SceneCommand, Start,
};

use super::tests::{buttons, check_file, finish};
use crate::Host;
use crate::check_scene;
use crate::tests::page::Page;

fn file(steps: &[&str]) -> String {
    let head =
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: own}\ncluster: {nodes: 2}";
    format!("{head}\nscene:\n  steps:\n  - {{{}}}\n", steps.join("}\n  - {"))
}

fn play(step: usize) -> SceneCommand {
    SceneCommand::Play(SceneAddress { scene: FIRST_OWN_SCENE, step, stage: 0 })
}

#[test]
fn a_measured_stage_ends_in_the_same_state_however_it_is_reached() {
    check_file(&file(&[
        "text: A, run: [kubectl create deploy web --image=nginx, kubectl get pods]",
        "text: B, stages: [{run: kubectl get pods -w}, {run: [{fail: {node: node-1}}]}, {}]",
        "text: C, run: [touch a; rm -i a, kubectl edit deploy web], fails: true",
        "text: D, run: kubectl scale deploy web --replicas=2, duration: 6m",
        "text: E, timeline: [{at: 0, run: kubectl delete deploy web}]",
    ]));
}

#[test]
fn a_link_to_the_start_plays_the_scene_and_a_link_to_a_moment_does_not() {
    let mut page = Page::open(Start::File(file(&["text: A, run: kubectl get nodes"])));
    page.until("the end", |page| page.scene.is_finished);

    for from_start in [true, false] {
        page.send(Command::Share { from_start });
        let student = Page::open(Start::Share(page.fragment.clone()));
        assert_eq!(student.refused, "");
        assert_eq!(student.host.state.scene.is_some(), from_start);
    }
}

#[test]
fn an_invalid_file_keeps_its_index_and_is_refused_with_its_line() {
    let mut page = Page::open(Start::Default);
    page.send(Command::UseScenes(vec![file(&["run: ls"]), file(&["text: A"])]));
    page.send(Command::Scene(play(0)));
    assert!(page.refused.contains("7:"), "{}", page.refused);

    finish(&mut page, SceneCommand::Play(SceneAddress::start_of(FIRST_OWN_SCENE + 1)));
}

#[test]
fn a_changed_file_does_not_continue_the_old_run() {
    let steps = |name: &str| {
        file(&[
            &format!("text: A, run: kubectl create cm {name}"),
            "text: B, run: kubectl get cm -o name",
        ])
    };
    let mut page = Page::open(Start::File(steps("old")));
    page.until("the end", |page| page.scene.is_finished);

    page.send(Command::UseScenes(vec![steps("new")]));
    finish(&mut page, play(1));
    assert!(page.terminal.contains("configmap/new"), "{}", page.terminal);
}

#[test]
fn the_commands_of_a_scene_reach_only_the_cluster() {
    let text = file(&[
        "text: A",
        "text: B, run: cat own/a.txt; sleep 1; cat own/a.txt",
        "text: C, run: 'kubectl apply -f https://files.example/a.yaml'",
        "text: D, run: orrery crash",
        "text: E, run: kubectl edit namespace default",
    ]);
    let mut page = Page::open_on(Host::default().with_downloads(), Start::File(text));
    page.until("the first step", |page| page.scene.is_finished);
    let files = vec![("a.txt".into(), "private words".into())];
    page.send(Command::Files(FileCommand::OpenFolder(FolderFiles { name: "own".into(), files })));

    for step in 1..5 {
        finish(&mut page, play(step));
    }
    assert!(!page.terminal.contains("private words"), "{}", page.terminal);
    assert!(page.fetches.is_empty() && page.edited.is_empty());
    assert_eq!(page.host.run().unwrap().live().log().len(), 4);

    page.finish("cat own/a.txt");
    assert!(page.terminal.contains("private words"), "{}", page.terminal);
}

#[test]
fn the_check_reports_false_claims_failing_commands_and_missing_parts() {
    let text = file(&[
        "text: 'A [Pod](pod/default/a) starts.', run: kubectl run a --image=nginx",
        "text: 'The [Pod](pod/default/a) is deleted.', run: kubectl delete pod a",
        "text: 'A [typo](pod/default/b)', view: {diagram: cluster}",
        "text: D, run: kubectl get pod a",
        "text: E, checks: [{script: kubectl get pod a}]",
    ]);

    let findings = check_scene(&text).unwrap().validation.findings;
    let steps = Vec::from_iter(findings.iter().map(|finding| finding.step.as_str()));
    assert_eq!(steps, ["3", "4", "5"], "{findings:?}");
    assert!(findings[0].what.contains("node/node-1"), "the valid parts are listed: {findings:?}");
}

#[test]
fn the_check_reports_a_subject_that_never_exists() {
    let text = file(&[
        "text: A, view: {diagram: pod, focus: pod/a}",
        "text: B, view: {diagram: pod, focus: pod/a}, run: kubectl run a --image=nginx",
        "text: C, view: {diagram: pod, focus: pod/typo}",
    ]);

    let findings = check_scene(&text).unwrap().validation.findings;
    assert!(matches!(&findings[..], [only] if only.what.contains("typo")), "{findings:?}");
}

#[test]
fn a_repair_is_offered_only_if_it_works_on_a_fork() {
    // Without its Secret, a new Pod can't start.
    for (last, count) in [("kubectl get pods", 1), ("kubectl delete secret key", 0)] {
        let setup = "text: A, duration: 30s, run: [kubectl create cm c --from-literal=A=1, \
            kubectl create secret generic key --from-literal=B=1, kubectl create deploy web --image=nginx, \
            kubectl set env deploy/web --from=cm/c, kubectl set env deploy/web --from=secret/key]";
        let change = format!(
            "text: B, view: {{diagram: configmap, focus: configmap/c}}, duration: 10s, \
             run: [\"kubectl patch cm c -p 'data: {{A: two}}'\", {last}]"
        );
        let mut page = Page::open(Start::File(file(&[setup, &change])));
        finish(&mut page, play(1));

        assert_eq!(buttons(&mut page, None).len(), count, "{last}");
    }
}

#[test]
fn a_step_past_a_limit_is_refused_and_the_earlier_ones_still_play() {
    for flood in ["run: 'yes'", "timeline: [{at: 1s, run: 'yes'}], duration: 1m"] {
        let text = file(&["text: A, run: ls", &format!("text: B, name: flood, {flood}")]);
        let expected = "step 2 (flood) exceeds a scene's limit";

        let mut page = Page::open(Start::File(text.clone()));
        page.until("the first step", |page| page.scene.is_finished);
        page.send(Command::Scene(play(1)));
        assert!(page.refused.contains(expected), "{}", page.refused);
        assert_eq!(page.host.run().unwrap().live().log().len(), 1);

        assert!(check_scene(&text).unwrap_err().contains(expected));
        let stills = crate::still::stages(&scenario::Scene::parse(&text).unwrap());
        assert!(stills.err().unwrap().contains(expected));
    }
}
