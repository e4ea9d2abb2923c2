//! The verdicts of chapters and labs, which programs read.

use course::Check;
use protocol::ChapterReport;
use protocol::ChapterVerdict::{
    self, CantTell, Fails, NeedsDownload, NeedsRealCluster, NoCommands, Reference, Works,
    WorksWithHelp, WorksWithStandIn,
};

use crate::files;

const MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tides}\n";

/// Plays a course in whose Markdown each line that starts with `$ ` is a block.
fn play(entries: &[(&str, &str)]) -> Vec<ChapterReport> {
    let expand = |line: &str| match line.strip_prefix("$ ") {
        Some(command) => format!("\n```sh\n{command}\n```\n\n"),
        None => format!("{line}\n"),
    };
    let texts: Vec<String> =
        entries.iter().map(|(_, text)| text.lines().map(expand).collect()).collect();
    let entries: Vec<_> =
        entries.iter().zip(&texts).map(|((path, _), text)| (*path, text.as_str())).collect();

    let mut check = Check::new(&files(&entries)).unwrap();
    while check.step() {}
    check.reports().to_vec()
}

#[track_caller]
fn check_course(entries: &[(&str, &str)], expected: &[ChapterVerdict]) -> Vec<ChapterReport> {
    let reports = play(entries);
    let verdicts: Vec<_> = reports.iter().filter_map(|report| report.verdict).collect();
    assert_eq!(verdicts, expected, "{reports:#?}");
    reports
}

#[track_caller]
fn check(text: &str, expected: ChapterVerdict) -> ChapterReport {
    check_course(&[("lab.md", text)], &[expected]).remove(0)
}

#[test]
fn a_chapter_works_only_if_everything_was_played() {
    let shown = format!("Save this as `map.yaml`:\n\n```yaml\n{MAP}```\n");
    check(&format!("{shown}$ kubectl apply -f map.yaml"), Works);
    check(&format!("{shown}$ kubectl get nodes"), CantTell);
    check("$ kubectl get nodes\n$ kubectl logs <pod>", CantTell);
    check("$ kubectl get nodes\nThen run `kubectl create namespace a`.", CantTell);
    check("Only text.", NoCommands);
}

#[test]
fn an_error_fails_a_chapter_unless_its_section_mentions_one() {
    let command = "$ kubectl create namespace Bad_Name";
    check(command, Fails);
    check(&format!("The API server rejects this name:\n{command}"), CantTell);
    check(&format!("## Errors\n## Names\n{command}"), Fails);
}

#[test]
fn an_error_after_a_step_that_was_left_undone_is_not_judged() {
    check("$ vi app.yaml\n$ kubectl apply -f app.yaml", CantTell);
    check("Create a Pod named `app`.\n$ kubectl logs app", CantTell);
    check("$ kubectl logs app", Fails);
    check_course(&[("1.md", "$ vi a"), ("2.md", "$ kubectl logs app")], &[CantTell, CantTell]);

    assert_eq!(check("$ vi app.yaml\n$ kubectl get pods --export", Fails).cause, Some(1));
}

#[test]
fn an_error_is_harmless_if_the_cluster_is_as_the_command_would_leave_it() {
    check("$ kubectl delete configmap a", WorksWithHelp);
    check("$ kubectl create configmap a\n$ kubectl create configmap a", WorksWithHelp);

    let lab = ("lab.md", "$ kubectl create configmap tides\n$ kubectl create -f map.yaml");
    check_course(&[lab, ("map.yaml", MAP)], &[Fails]);
}

#[test]
fn a_pod_has_to_start_unless_the_text_names_its_status() {
    let run = "$ kubectl run job --image=busybox -- false";
    assert!(check(run, Fails).reason.contains("CrashLoopBackOff"));
    check(&format!("{run}\n## Result\nThe Pod is in CrashLoopBackOff."), CantTell);
}

#[test]
fn orrery_says_what_it_lacks() {
    check("$ kubectl apply -f https://files.invalid/a.yaml\n$ kubectl get deploy a", NeedsDownload);
    check("$ helm install tides oci://charts.invalid/tides", NeedsRealCluster);
    check("$ terraform plan", NeedsRealCluster);
    check("$ frobnicate now", CantTell);
    check("$ kubectl get tides", CantTell);
}

/// The check knows a stand-in by the wording of its assumption. Each case has one such assumption, so
/// rewording it fails this test.
#[test]
fn assumptions_about_programs_that_are_not_run_mark_a_stand_in() {
    let run = |arguments: &str, expected| {
        check(&format!("$ kubectl run shop {arguments}"), expected);
    };
    run("--image=nginx", Works);

    run("--image=example.com/shop:1 --port=80", WorksWithStandIn);
    run(
        "--image=example.com/shop:1 --command -- sh -c 'shopctl migrate; sleep 3600'",
        WorksWithStandIn,
    );
    run("--image=python:3.12 --restart=Never -- python -c 'print(1)'", WorksWithStandIn);
    run("--image=traefik:v3.1 -- --providers.kubernetesingress", WorksWithStandIn);
    run("--image=bitnami/tomcat", WorksWithStandIn);

    let image = "bitnami/elasticsearch";
    let limits = r#""resources":{"limits":{"memory":"256Mi"}}"#;
    let pod =
        format!(r#"{{"spec":{{"containers":[{{"name":"shop","image":"{image}",{limits}}}]}}}}"#);
    run(&format!("--image={image} --overrides='{pod}'"), WorksWithStandIn);
}

#[test]
fn a_stand_in_for_a_chart_counts_too() {
    let add = "$ helm repo add bitnami https://charts.bitnami.com/bitnami";
    check(&format!("{add}\n$ helm install web bitnami/nginx"), WorksWithStandIn);
}

#[test]
fn leaving_a_shell_and_restoring_the_cluster_are_help() {
    let shell = "$ kubectl run web --image=nginx\n$ kubectl exec -it web -- sh";
    check(&format!("{shell}\n$ kubectl get pods"), WorksWithHelp);
    check(&format!("{shell}\n$ exit\n$ kubectl get pods"), Works);

    let entries = [
        ("1.md", "$ minikube start\n$ minikube delete"),
        ("2.md", "$ kubectl get nodes\n$ minikube delete"),
        ("3.md", "$ minikube start\n$ kubectl get nodes"),
    ];
    check_course(&entries, &[Works, WorksWithHelp, Works]);
}

#[test]
fn a_cheat_sheet_does_not_disturb_later_chapters() {
    let sheet = ("1.md", "# Cheat sheet\n$ kubectl create quota none --hard=pods=0");
    check_course(&[sheet, ("2.md", "$ kubectl run web --image=nginx")], &[Reference, Works]);
}

#[test]
fn a_comment_marker_in_a_sentence_hides_nothing() {
    check("Comments start with <!-- or {/* here.\n$ kubectl get nodes\n<!-- a -->", Works);
    check("Old: <!--\n$ kubectl get nodes\n-->", NoCommands);
}

#[test]
fn the_check_finds_the_files_that_run_finds() {
    let lab = ("lab.md", "$ cd harbor/k8s\n$ kubectl apply -f map.yaml");
    check_course(&[lab, ("k8s/map.yaml", MAP)], &[Works]);

    let lab = ("one/tea.md", "Use [tea.yaml](files/tea.yaml).\n$ kubectl apply -f tea.yaml");
    let reports = check_course(&[lab, ("one/files/tea.yaml", MAP), ("two/tea.yaml", "")], &[Works]);
    assert_eq!(reports[0].commands[0].command, "kubectl apply -f one/files/tea.yaml");
}

#[test]
fn each_lab_of_a_file_has_its_own_verdict() {
    let text = format!(
        "# Labs\n## Lab 1\n$ terraform plan\n## Lab 2\n### Step 1\n$ kubectl get ns\n\
         ## Lab 3\n$ kubectl get ns\n```yaml\n{MAP}```\n## Lab 4\n$ kubectl get ns --export"
    );
    let report = check(&text, Fails);
    let labs: Vec<_> = report.labs.iter().map(|lab| (lab.verdict, lab.cause)).collect();
    assert_eq!(
        labs,
        [(NeedsRealCluster, Some(0)), (Works, None), (CantTell, None), (Fails, Some(3))]
    );
    assert!(!course::report::verdicts_pass(&[report]));
}
