//! The verdict of a chapter, and its first cause.

use course::Check;
use protocol::ChapterVerdict::{
    self, CantTell, Fails, NeedsDownload, NeedsRealCluster, NoCommands, Reference, Works,
    WorksWithHelp, WorksWithStandIn,
};
use protocol::{ChapterReport, CommandResult, Finding};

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
fn a_solution_comes_before_its_verification_and_cleanup_last() {
    let report = check(
        "# Tides\n## Verify\n$ kubectl get ns tides\n## Cleanup\n$ kubectl delete ns tides\n\
         <details><summary>Solution</summary>\n$ kubectl create ns tides\n</details>\n\n\
         ## Bonus\n$ kubectl label ns tides a=b",
        WorksWithHelp,
    );
    let verbs: Vec<_> =
        report.commands.iter().filter_map(|it| it.command.split(' ').nth(1)).collect();
    assert_eq!(verbs, ["create", "get", "label", "delete"]);
    assert!(report.assumptions[0].contains("changed the order"), "{report:#?}");
}

#[test]
fn a_cleanup_between_exercises_stays() {
    let report = check(
        "## One\n$ kubectl create ns a\n## Clean up\n$ kubectl delete ns a\n## Two\n$ kubectl create ns a",
        Works,
    );
    assert!(report.commands.iter().all(|it| it.finding == Finding::None), "{report:#?}");
}

#[test]
fn a_restored_cluster_is_help_until_a_chapter_starts_its_own() {
    let entries = [
        ("1.md", "$ minikube start\n$ minikube delete"),
        ("2.md", "$ kubectl get nodes"),
        ("3.md", "$ kubectl get nodes\n$ minikube delete"),
        ("4.md", "$ minikube start\n$ kubectl get nodes"),
        ("5.md", "$ kubectl get nodes"),
    ];
    check_course(&entries, &[Works, WorksWithHelp, WorksWithHelp, Works, Works]);
}

#[test]
fn a_deletion_that_the_check_skipped_is_help_for_later_chapters() {
    let entries = [
        ("1.md", "$ minikube start\n$ minikube delete\n$ kubectl get nodes"),
        ("2.md", "$ kubectl get nodes"),
    ];
    check_course(&entries, &[WorksWithHelp, WorksWithHelp]);
}

#[test]
fn a_deletion_that_run_does_not_reach_is_help_for_the_next_cluster() {
    for (command, verdicts) in [
        ("kubectl get nodes", [Works, Works, Works]),
        ("kubectl describe node <node-name>", [WorksWithHelp, WorksWithHelp, Works]),
        ("kubectl apply -f https://a.example.net/a.yaml", [NeedsDownload, WorksWithHelp, Works]),
    ] {
        let first = format!("$ kind create cluster\n```sh\n{command}\nkind delete cluster\n```");
        let later = "$ kind create cluster\n$ kubectl get nodes\n$ kind delete cluster";
        check_course(&[("1.md", &first), ("2.md", later), ("3.md", later)], &verdicts);
    }
}

#[test]
fn only_the_first_cause_counts() {
    let text = "$ kubectl get nodes\n$ kubectl apply -f https://files.example.net/a.yaml\n$ kubectl get deploy a";
    let report = check(text, NeedsDownload);
    assert_eq!((report.cause, report.commands[2].finding), (Some(1), Finding::Consequence));

    let report = check(&format!("{text}\n$ kubectl get certificates"), NeedsDownload);
    assert!(report.reason.contains("goes on to use an add-on"), "{report:#?}");
    check("$ kubectl scale deployment a --replicas=2", Fails);
}

#[test]
fn a_typo_is_not_a_consequence() {
    let text =
        "$ kubectl scale deployment a --replicas=2\n$ kubectl scale deploymnet a --replicas=2";
    let report = check(text, Fails);
    assert_eq!((report.cause, report.commands[1].finding), (Some(0), Finding::Failure));
}

#[test]
fn a_saved_file_is_reported() {
    let text =
        format!("Save this as `map.yaml`:\n\n```yaml\n{MAP}```\n$ kubectl apply -f map.yaml");
    let report = check(&text, Works);
    assert!(report.assumptions.iter().any(|it| it.contains("Open in editor")), "{report:#?}");
}

#[test]
fn optional_parts_and_installations_do_not_count() {
    check("$ brew install helm\n$ helm version\n## Going further\n$ terraform plan", WorksWithHelp);
    check("$ kubectl get nodes\nIf you use AWS, run:\n$ eksctl get cluster", WorksWithHelp);
}

#[test]
fn announced_errors_are_the_lesson() {
    let command = "$ kubectl create namespace Bad_Name";
    check(command, Fails);
    check(&format!("The API server rejects this name:\n{command}"), Works);
    check(&format!("{command}\nRead the error."), Works);
    check(&format!("{command}\nIf you see an error, ask for help."), Fails);
    check("$ kubectl create cm a\n$ kubectl delete cm a\n$ kubectl get cm a", Works);
}

#[test]
fn an_announced_error_has_to_happen() {
    let exec = "$ kubectl exec web -- ls # this should fail";
    let report = check(&format!("$ kubectl run web --image=nginx\n{exec}"), Fails);
    assert_eq!(report.commands[1].result, CommandResult::Ran);

    check(&format!("$ kubectl run web --image=example.com/own:1\n{exec}"), NeedsRealCluster);
}

#[test]
fn a_pod_has_to_start_unless_the_text_says_otherwise() {
    let run = "$ kubectl run job --image=busybox -- false";
    assert!(check(run, Fails).reason.contains("job stays in CrashLoopBackOff"));
    check(&format!("{run}\nWatch it restart."), Works);
}

#[test]
fn reading_from_a_stand_in_is_named() {
    let run = "$ kubectl run shop --image=example.com/shop:1 --port=80";
    check(
        "$ kubectl create deployment tides --image=example.com/tides-operator:1",
        NeedsRealCluster,
    );
    check(&format!("{run}\n$ kubectl get pods"), Works);
    assert_eq!(check(&format!("{run}\n$ kubectl logs shop"), WorksWithStandIn).cause, Some(1));
}

#[test]
fn what_depends_on_the_student_is_not_guessed() {
    check(
        "$ kubectl get nodes\n$ vi app.yaml\n$ kubectl apply -f app.yaml\n$ kubectl get pod app",
        CantTell,
    );
    check("Create a Pod named `app`.\n$ kubectl logs app", CantTell);
    check("Only text.", NoCommands);
    assert_eq!(check("```python\nrun('kubectl get pods')\n```", CantTell).unplayed_blocks, 1);
}

#[test]
fn obvious_steps_are_taken() {
    check(
        "$ kubectl run web --image=nginx\n$ kubectl label pod <pod-name> a=b\n$ kubectl cordon worker-7",
        WorksWithHelp,
    );
    check(&format!("```yaml\n{MAP}```\n$ kubectl get configmap tides"), WorksWithHelp);

    check("$ kubectl create cm a -n <namespace>\n$ kubectl get cm a -n <namespace>", WorksWithHelp);

    let lab = ("lab.md", "$ kubectl create namespace $TEAM");
    check_course(&[lab, ("setup.sh", "export TEAM=blue")], &[WorksWithHelp]);

    let lab = ("lab.md", "$ kubectl apply -f start/map.yaml");
    check_course(&[lab, ("start/map.yaml", "kind:"), ("done/map.yaml", MAP)], &[WorksWithHelp]);
}

#[test]
fn a_course_that_clones_itself_finds_its_files() {
    let text = "$ git clone https://git.example.net/me/harbor.git\n$ cd harbor/k8s\n$ kubectl apply -f map.yaml";
    check_course(&[("lab.md", text), ("k8s/map.yaml", MAP)], &[WorksWithHelp]);
    check(text, NeedsDownload);
}

#[test]
fn an_error_on_the_line_that_clones_the_course_counts() {
    let text = "$ git clone https://git.example.net/me/harbor.git && kubectl create namespace Tides\n\
        $ cd harbor/k8s";
    check_course(&[("lab.md", text), ("k8s/map.yaml", MAP)], &[Fails]);
}

#[test]
fn earlier_chapters_do_not_spoil_later_ones() {
    let quota = "$ kubectl create quota none --hard=pods=0";
    let lab = ("2.md", "$ kubectl run web --image=nginx");

    let reports =
        check_course(&[("1.md", &format!("# Cheat sheet\n{quota}")), lab], &[Reference, Works]);
    assert_eq!(reports[1].assumptions, [""; 0]);

    let reports = check_course(&[("1.md", quota), lab], &[Works, WorksWithHelp]);
    assert!(reports[1].assumptions[0].contains("fresh cluster"), "{reports:#?}");
}

#[test]
fn a_chapter_may_need_what_the_last_one_cleaned_up() {
    let first = ("1.md", "$ kubectl create cm a\n## Cleanup\n$ kubectl delete cm a");
    let reports =
        check_course(&[first, ("2.md", "$ kubectl label cm a b=c")], &[Works, WorksWithHelp]);
    assert!(reports[1].assumptions[0].contains("without that cleanup"), "{reports:#?}");
}

#[test]
fn a_login_stays_open_while_kubectl_runs_elsewhere() {
    let lab = "$ ssh node-1\n$ systemctl stop kubelet\n$ kubectl get nodes\n$ systemctl start kubelet\n\
               $ kubectl wait node/node-1 --for=condition=Ready --timeout=60s\n$ sleep 90\n\
               $ kubectl wait node/node-1 --for=condition=Ready --timeout=1s";
    let report =
        check_course(&[("lab.md", lab), ("orrery.yaml", "cluster: {nodes: 1}")], &[WorksWithHelp]);
    assert!(report[0].commands.iter().all(|it| it.finding == Finding::None), "{report:#?}");
}

#[test]
fn a_sentence_can_name_the_folder() {
    let lab = ("lab.md", "Run `cd ../b` first.\n$ kubectl apply -f map.yaml");
    check_course(&[lab, ("k8s/a/map.yaml", "kind:"), ("k8s/b/map.yaml", MAP)], &[WorksWithHelp]);
}

#[test]
fn the_reason_is_the_meaningful_line() {
    let text = "$ kubectl run web --image=nginx\n$ kubectl patch pod web -p '{\"spec\":{\"hostname\":\"a\"}}'";
    assert!(check(text, Fails).reason.contains("pod updates may not change"));
}

#[test]
fn a_missing_object_is_harmless_only_in_a_cleanup() {
    check("$ kubectl create cm a\n$ kubectl delete secret a", Fails);
    check("$ kubectl create cm a\n$ kubectl delete secret b", CantTell);
    check("$ kubectl create cm a\n## Cleanup\n$ kubectl delete secret a", WorksWithHelp);
}

#[test]
fn an_empty_search_counts_if_the_text_speaks_of_its_match() {
    check("$ kubectl get ns | grep -i tides\nTides has its own namespace.", CantTell);
    check("$ kubectl get ns\n$ kubectl get ns | grep -i tides", WorksWithHelp);
}

#[test]
fn a_cloud_tool_needs_a_real_cluster() {
    check("$ kubectl get ns\n$ az group create --name <group>", NeedsRealCluster);
    check("First run `gcloud services enable dns`.\n$ kubectl get ns", NeedsRealCluster);
    check("On GKE, you can run `gcloud services list`.\n$ kubectl get ns", Works);
}

#[test]
fn a_namespace_is_created_only_if_the_course_says_so() {
    check("$ kubectl create cm a -n tides", CantTell);
    check("Create the namespace tides.\n$ kubectl create cm a -n tides", WorksWithHelp);
}

#[test]
fn the_manifest_on_the_page_comes_before_a_solution() {
    let commands = "$ kubectl apply -f tides.yaml\n";
    let shown = format!("```yaml\n{MAP}```\n");
    let solution = MAP.replace("tides", "later");
    for (page, expected) in
        [(format!("{shown}{commands}"), Works), (format!("{commands}{shown}"), WorksWithHelp)]
    {
        let page = page + "$ kubectl get cm tides";
        check_course(&[("lab.md", &page), ("solutions/tides.yaml", &solution)], &[expected]);
    }
}

#[test]
fn a_command_that_is_broken_everywhere_fails() {
    check("$ minikube dashbord", Fails);
    check(&format!("$ kubectl get ns; {}", "dGlkZXMg".repeat(6)), Fails);
}

#[test]
fn a_deletion_with_an_unknown_flag_is_not_harmless() {
    check("$ kubectl delete configmap a", WorksWithHelp);
    check("$ kubectl delete configmap a --export", Fails);
}

#[test]
fn a_found_path_replaces_only_its_own_word() {
    let lab = ("lab.md", "$ cd /tmp\n$ kubectl apply -f app");
    check_course(&[lab, ("k8s/app/map.yaml", MAP)], &[WorksWithHelp]);
}

#[test]
fn a_second_try_has_the_assumptions_of_the_first() {
    let first = ("1.md", "$ kubectl create quota none --hard=configmaps=0");
    let second = ("2.md", "$ kubectl run shop --image=example.com/shop:1\n$ kubectl create cm a");

    let assumptions =
        check_course(&[first, second], &[Works, WorksWithHelp])[1].assumptions.join("\n");
    for expected in ["fresh cluster", "doesn't run the program"] {
        assert!(assumptions.contains(expected), "{assumptions}");
    }
}

#[test]
fn blocks_in_other_tabs_are_counted() {
    let tab = |name: &str| format!("<TabItem label=\"{name}\">\n$ kubectl get nodes\n</TabItem>\n");
    let tabs = ["Linux", "macOS", "Windows"].map(tab).concat();
    assert_eq!(check(&format!("<Tabs>\n{tabs}</Tabs>"), Works).unplayed_blocks, 2);
}

#[test]
fn a_comment_marker_in_a_sentence_hides_nothing() {
    check("Comments start with <!-- or {/* here.\n$ kubectl get nodes\n<!-- a -->", Works);
    check("Old: <!--\n$ kubectl get nodes\n-->", NoCommands);
}

#[test]
fn a_missing_prerequisite_has_the_cause_of_its_chapter() {
    let install = ("1.md", "$ helm install tides https://charts.example.net/tides-1.0.0.tgz");
    let upgrade = ("2.md", "$ helm create next\n$ helm upgrade tides next");
    check_course(&[install, upgrade], &[NeedsDownload, NeedsDownload]);

    let install = ("1.md", "$ kubectl apply -k github.com/harbor/buoys/deploy");
    let buoy =
        "$ echo '{apiVersion: buoys.io/v1, kind: Buoy, metadata: {name: a}}' | kubectl apply -f -";
    check_course(&[install, ("2.md", buoy)], &[NeedsDownload, NeedsDownload]);

    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: \
               [{name: web, image: nginx, envFrom: [{secretRef: {name: tide-key}}]}]}";
    let entries = [
        ("1/README.md", "$ terraform apply"),
        ("1/main.tf", "name = \"tide-key\""),
        ("2/README.md", "$ kubectl apply -f pod.yaml"),
        ("2/pod.yaml", pod),
    ];
    let reports = check_course(&entries, &[NeedsRealCluster, NeedsRealCluster]);
    assert!(reports[1].reason.contains("tide-key"), "{reports:#?}");
}

#[test]
fn real_errors_are_not_excused() {
    check("$ kubectl annotate ns default a=1\n$ kubectl annotate ns default a=2", Fails);
    check("```\nubectl get nodes\n```", Fails);

    let work = "$ kubectl get nodes\n".repeat(8);
    assert!(
        check(&format!("{work}$ kubectl get cm a"), WorksWithHelp).reason.contains("not found")
    );
    check(&format!("{work}## Verify\n$ kubectl get cm b"), Fails);
}

#[test]
fn a_result_that_the_check_did_not_see_is_not_a_success() {
    let with = |rest: &str, expected| {
        let text = format!("$ kubectl apply -f map.yaml\n{rest}");
        check_course(&[("lab.md", &text), ("map.yaml", MAP)], &[expected]);
    };
    with("Verify it by running `tidectl show all` in the Pod.", CantTell);
    with("Verify it by running `kubectl get configmap tides`.", Works);
    with("Verify it by running `kubectl get configmap tides --export`.", Fails);
    with("## Verify\n$ kubectl get configmap <map>", CantTell);
    with("Now open the Azure portal to see the metrics.", NeedsRealCluster);
}

#[test]
fn a_stand_in_counts_if_the_text_has_the_student_look_at_it() {
    let run = "$ kubectl run shop --image=example.com/shop:1 --port=80";
    check(&format!("{run}\nThen visit the shop's page."), WorksWithStandIn);
    check(&format!("{run}\n$ curl http://<address>"), WorksWithStandIn);

    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: shop}\nspec:\n  containers:\n  \
               - name: shop\n    image: example.com/shop:1\n";
    let shown = format!("$ kubectl get nodes\n```yaml\n{pod}```\n");
    check(&shown, Works);
    check(&format!("{shown}Port-forward to it and curl it."), WorksWithStandIn);
}

/// The check knows a stand-in by the wording of its assumption. Each case has one such assumption, so
/// rewording it fails this test.
#[test]
fn assumptions_about_programs_that_are_not_run_mark_a_stand_in() {
    let run = |arguments: &str, expected| {
        check(&format!("$ kubectl run shop {arguments}\nThen visit the shop's page."), expected);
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
fn examples_and_placeholders_are_not_taken_literally() {
    check(
        "$ kubectl config set-credentials ann --token=s3cr3t\n$ kubectl config set-context ann --user=ann\n\
         $ kubectl config use-context ann\n$ kubectl get nodes",
        WorksWithHelp,
    );

    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: << yours >>}";
    let entries = [("lab.md", "$ kubectl apply -f map.yaml"), ("map.yaml", map)];
    assert_eq!(check_course(&entries, &[CantTell])[0].assumptions, [""; 0]);
}

#[test]
fn a_path_may_start_with_the_folder_of_the_clone() {
    let lab = ("lab.md", "$ cd harbor/k8s\n$ kubectl apply -f map.yaml");
    check_course(&[lab, ("k8s/map.yaml", MAP)], &[Works]);
}

#[test]
fn a_remote_base_of_a_kustomization_is_a_download() {
    let base = ("app/kustomization.yaml", "resources: ['github.com/harbor/buoys//deploy?ref=v1']");
    check_course(&[("lab.md", "$ kubectl apply -k app"), base], &[NeedsDownload]);
}

#[test]
fn a_linked_file_needs_no_help() {
    let lab = ("one/tea.md", "Use [tea.yaml](files/tea.yaml).\n$ kubectl apply -f tea.yaml");
    let reports = check_course(&[lab, ("one/files/tea.yaml", MAP), ("two/tea.yaml", "")], &[Works]);
    assert_eq!(reports[0].commands[0].command, "kubectl apply -f one/files/tea.yaml");
}

#[test]
fn waiting_within_a_block_and_leaving_a_shell_are_help() {
    let run = "kubectl run web --image=nginx";
    let exec = "kubectl exec web -- ls";
    check(&format!("```sh\n{run}\n{exec}\n```"), WorksWithHelp);
    check(&format!("```sh\n{run}\nkubectl wait pod/web --for=condition=Ready\n{exec}\n```"), Works);

    let shell = format!("$ {run}\n$ kubectl exec -it web -- sh");
    check(&format!("{shell}\n$ kubectl get pods"), WorksWithHelp);
    check(&format!("{shell}\n$ exit\n$ kubectl get pods"), Works);
}

#[test]
fn only_what_is_known_to_exist_needs_a_real_cluster() {
    for command in [
        "frobnicate now",
        "minikube enable addons ingress",
        "kubectl list pods",
        "kubectl get tides",
    ] {
        check(&format!("$ {command}"), CantTell);
    }
    check("$ kubectl krew list", NeedsRealCluster);
}

#[test]
fn an_exposed_stand_in_counts_in_any_language() {
    for (image, expected) in [("example/shop", WorksWithStandIn), ("nginx", Works)] {
        let expose = "$ kubectl expose deploy shop --name=tienda --port=80 --type=NodePort";
        check(
            &format!("$ kubectl create deploy shop --image={image}\n{expose}\nAbre el navegador."),
            expected,
        );
    }
}

#[test]
fn an_empty_list_is_not_the_table_in_the_text() {
    let get = "$ kubectl get deployments -n kube-public";
    check(get, Works);
    for lead in ["", "La salida es:\n"] {
        check(&format!("{get}\n{lead}```\nNAME   READY\nweb    1/1\n```"), CantTell);
    }
}

#[test]
fn a_deletion_that_never_ends_is_not_harmless() {
    let patch = r#"$ kubectl patch cm a -p '{"metadata":{"finalizers":["a.io/b"]}}'"#;
    check(&format!("$ kubectl create cm a\n{patch}\n$ kubectl delete cm a"), Fails);
}

#[test]
fn a_chart_is_a_download_only_if_the_course_adds_its_repository() {
    let install = "$ helm install tea nowhere/tea";
    check(install, Fails);
    let add = ("1.md", "$ helm repo add nowhere https://charts.example.net");
    check_course(&[add, ("2.md", install)], &[NeedsDownload, NeedsDownload]);
}

#[test]
fn a_stand_in_for_a_chart_is_not_taken_for_an_image() {
    let add = "$ helm repo add bitnami https://charts.bitnami.com/bitnami";
    let install = format!("{add}\n$ helm install web bitnami/nginx");
    let reason = check(&install, WorksWithStandIn).reason;
    assert!(reason.contains("Helm chart") && !reason.contains("image"), "{reason}");

    let run = "$ kubectl run shop --image=example.com/shop:1 --port=80\n$ kubectl logs shop";
    let reason = check(&format!("{install}\n{run}"), WorksWithStandIn).reason;
    assert!(reason.contains("Helm chart") && reason.contains("image"), "{reason}");
}

#[test]
fn a_chart_that_the_page_cannot_fetch_is_not_a_download() {
    let add = "$ helm repo add bitnami https://charts.bitnami.com/bitnami";
    check(&format!("{add}\n$ helm install ci bitnami/jenkins"), NeedsRealCluster);
    check("$ helm install ci oci://registry-1.docker.io/bitnamicharts/jenkins", NeedsRealCluster);
    check("$ helm install tides oci://charts.example.net/tides", NeedsRealCluster);
}

#[test]
fn another_repository_is_not_taken_for_the_course() {
    let text = "$ git clone https://github.com/example/other\n$ cd other/labs/tea\n$ kubectl apply -f map.yaml";
    check_course(&[("lab.md", text), ("tea/map.yaml", MAP)], &[NeedsDownload]);
}

#[test]
fn each_lab_of_a_file_has_its_own_verdict() {
    let text = "# Labs\n## Lab 1\n$ terraform plan\n## Lab 2\n### Step 1\n$ kubectl get ns\n\
                ## Lab 3\n$ kubectl label cm a b=c\n## Lab 4\n$ kubectl get ns --export";
    let report = check(text, NeedsRealCluster);
    let labs: Vec<_> = report.labs.iter().map(|lab| (lab.verdict, lab.cause)).collect();
    assert_eq!(
        labs,
        [(NeedsRealCluster, Some(0)), (Works, None), (CantTell, Some(2)), (Fails, Some(3))]
    );
    assert!(!course::report::verdicts_pass(&[report]));
}

#[test]
fn a_quoted_log_and_commands_in_sentences_prove_nothing() {
    check("The log shows the error:\n$ node ./server.js", CantTell);
    check("Deploy the shop, and use `kubectl get pods` to see it.", CantTell);
    check("Use `kubectl create namespace a` to begin.", WorksWithHelp);
}

#[test]
fn freeing_the_port_of_an_earlier_tunnel_is_help() {
    let entries = [
        ("1.md", "$ kubectl proxy"),
        ("2.md", "$ kubectl proxy --port=8002"),
        ("3.md", "$ kubectl proxy"),
    ];
    check_course(&entries, &[Works, Works, WorksWithHelp]);
}
