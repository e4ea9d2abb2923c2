//! Playing a course.

use course::Check;
use protocol::CommandResult::{self, Failed, NeedsRealCluster, NotRun, Ran};

use crate::files;

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\n\
                   spec: {containers: [{name: web, image: nginx}]}\n";

fn play(entries: &[(&str, &str)]) -> Check {
    let mut check = Check::new(&files(entries)).unwrap();
    while check.step() {}
    check
}

fn results(check: &Check) -> Vec<(&str, CommandResult)> {
    let commands = check.reports().iter().flat_map(|report| &report.commands);
    commands.map(|command| (command.command.as_str(), command.result)).collect()
}

#[track_caller]
fn check(expected: &[(&str, CommandResult)]) {
    let text: String = expected.iter().map(|(line, _)| format!("```sh\n{line}\n```\n")).collect();
    let check = play(&[("lab/a.md", &text), ("lab/web.yaml", POD)]);
    assert_eq!(results(&check), expected, "{:#?}", check.reports());
}

#[test]
fn commands_wait_for_the_cluster_and_watches_end() {
    check(&[
        ("kubectl apply -f web.yaml", Ran),
        ("kubectl exec web -- hostname", Ran),
        ("kubectl get pods -w", Ran),
        ("kubectl port-forward web 8080:80", Ran),
        ("curl localhost:8080", Ran),
        ("kubectl auth can-i get pods --as nobody", Ran),
        ("source <(kubectl completion bash)", Ran),
    ]);
}

#[test]
fn failures_are_found_whatever_the_exit_code() {
    check(&[
        ("kubectl get pod missing", Failed),
        ("kubectl get pod missing | cat", Failed),
        ("cat /var/log/missing.log | sort", Failed),
        ("kubectl logs -f missing", Failed),
        ("kubectl port-forward missing 80 &", Failed),
        ("sleep 1000", Failed),
        ("echo '{apiVersion: batch/v1beta1, kind: CronJob}' | kubectl apply -f -", Failed),
        ("terraform plan | cat", NeedsRealCluster),
        ("kubectl get certificates", NeedsRealCluster),
    ]);
}

#[test]
fn commands_that_need_the_student_are_not_run() {
    check(&[
        ("kubectl logs <pod>", NotRun),
        ("kubectl edit namespace default", NotRun),
        ("vi new.yaml", NotRun),
        ("read answer", NotRun),
    ]);
}

#[test]
fn a_script_that_asks_a_question_is_for_the_student() {
    let text = "```sh\nsh ask.sh\n```\n```sh\ntest ! -e answered\n```\n";
    let played =
        play(&[("lab/a.md", text), ("lab/ask.sh", "read -p 'Name? ' N\ntouch answered\n")]);
    assert_eq!(results(&played), [("sh ask.sh", NotRun), ("test ! -e answered", Ran)]);
    assert!(played.reports()[0].commands[0].detail.contains("student's input"));

    check(&[
        ("kubectl apply -f web.yaml", Ran),
        ("kubectl exec -it web -- sh", Ran),
        ("sh -c 'true; read N'", NotRun),
        ("ls /etc/nginx", Ran),
    ]);
}

#[test]
fn commands_follow_the_student_into_a_container() {
    check(&[
        ("kubectl apply -f web.yaml", Ran),
        ("kubectl exec -it web -- sh", Ran),
        ("ls /etc/nginx", Ran),
        ("ls web.yaml", Failed),
        ("exit", Ran),
        ("ls web.yaml", Ran),
        ("kubectl exec -it <target> -- sh", NotRun),
        ("hostname", NotRun),
        ("kubectl exec -it missing -- sh", Failed),
        ("hostname", NotRun),
    ]);
}

#[test]
fn a_shell_can_start_another() {
    check(&[
        ("kubectl apply -f web.yaml", Ran),
        ("kubectl exec -it web -- sh", Ran),
        ("bash", Ran),
        ("ls /etc/nginx", Ran),
        ("exit", Ran),
        ("ls /etc/nginx", Ran),
        ("exit", Ran),
        ("ls web.yaml", Ran),
    ]);
}

#[test]
fn manifests_are_saved_and_chapters_share_the_cluster() {
    let first = format!("Save `a.yaml`:\n```yaml\n{POD}```\n`kubectl apply -f a.yaml`");
    let check = play(&[("1.md", &first), ("2.md", "`kubectl get pod web`")]);
    assert_eq!(results(&check), [("kubectl apply -f a.yaml", Ran), ("kubectl get pod web", Ran)]);
    assert_eq!(check.progress(), (2, 2));
}

#[test]
fn the_starter_is_valid_and_lists_what_is_unknown() {
    let text = "# Lab: one\n```\nkubectl run a --image=shop.test/unheard:1 --port=81\n\
                kubectl run c --image=shop.test/unheard:v2\nkubectl run d --image=shop.test/job\n\
                kubectl run b --image=nginx\nkubectl get ns <team>\n```";
    let check = play(&[("a.md", text)]);
    let starter = check.starter();

    assert!(!check.reports()[0].assumptions.is_empty());
    let entry = "# - name: shop.test/unheard\n#   complete: false\n#   tags: [\"1\", v2]\n\
                 #   listens: [81]\n#   routes:\n";
    assert!(
        starter.starts_with("# yaml-language-server: ") && starter.contains(entry),
        "{starter}"
    );
    assert!(starter.contains("# team:") && !starter.contains("nginx"), "{starter}");
    for settings in [starter.clone(), starter.replace("# - ", "- ").replace("#   ", "  ")] {
        course::scenario(&files(&[("a.md", text), ("orrery.yaml", &settings)])).unwrap();
    }
}

#[test]
fn a_folder_without_markdown_is_an_error() {
    assert!(Check::new(&files(&[("a.yaml", POD)])).is_err());
}

#[test]
fn typos_fail_on_any_cluster() {
    check(&[
        ("kuectl get pods | cat", Failed),
        ("kubectl get endpoint", Failed),
        ("kubectl descibe pods", Failed),
        ("kubectl get kservice", NeedsRealCluster),
        ("kubectl neat", NeedsRealCluster),
    ]);
}

#[test]
fn only_errors_that_reach_the_screen_count() {
    check(&[
        ("terraform plan 2> /dev/null || true", Ran),
        ("kubectl get certificates 2> /dev/null", Failed),
        ("terraform plan 2>&1 | sed 's/^/- /'", NeedsRealCluster),
        ("helm install web bitnami/nginx", NeedsRealCluster),
    ]);
}

#[test]
fn errors_of_the_shell_and_of_containers_have_their_cause() {
    check(&[
        ("frobnicate", NeedsRealCluster),
        ("wc --nope web.yaml", NeedsRealCluster),
        ("cat notes.txt", Failed),
        ("kubectl apply -f web.yaml", Ran),
        ("kubectl exec web -- bash -c frobnicate", NeedsRealCluster),
        ("kubectl exec web -- sh -c frobnicate", Failed),
        ("kubectl run tools --image=bitnami/kubectl --command -- sleep 9999", Ran),
        ("kubectl exec tools -- kubectl neat", NeedsRealCluster),
        ("kubectl exec tools -- kubectl descibe pods", Failed),
        ("docker run --rm nginx bash -c frobnicate", NeedsRealCluster),
    ]);
}

#[test]
fn notes_about_gaps_need_a_real_cluster() {
    check(&[
        ("kubectl create deployment big --image=nginx --replicas=300000", NeedsRealCluster),
        ("kubectl get pod missing --server=https://example.test", NeedsRealCluster),
        ("kubectl auth can-i get pods --as nobody --server=https://example.test", Ran),
        ("curl -X POST https://example.com/", NeedsRealCluster),
        ("helm repo add a oci://registry.example.com/a", NeedsRealCluster),
        ("npm install -g http-tunnel-tool; false", NeedsRealCluster),
        ("modprobe nope", NeedsRealCluster),
        ("journalctl --follow -n 1; false", NeedsRealCluster),
        ("ip", NeedsRealCluster),
        ("ip neighbor", NeedsRealCluster),
        ("ip neighbor 2> /dev/null", Failed),
    ]);
}

#[test]
fn notes_in_containers_need_a_real_cluster() {
    check(&[
        ("kubectl run cache --image=redis", Ran),
        ("kubectl exec cache -- redis-cli mget $(seq 1001); false", NeedsRealCluster),
        ("kubectl exec cache -- ip", NeedsRealCluster),
        (
            "kubectl exec cache -- sh -c 'yes | head -c 700000 > /tmp/a; cat /tmp/a >> /tmp/a; false'",
            NeedsRealCluster,
        ),
    ]);
}

#[test]
fn gaps_in_patterns_need_a_real_cluster() {
    check(&[
        ("bash -c '[[ aa =~ a(?=a) ]]'", NeedsRealCluster),
        (r"helm list --filter '(a)\1'", NeedsRealCluster),
        (r"crictl ps --name '(a)\1'", NeedsRealCluster),
        ("crictl ps --name '('", Failed),
        (r"journalctl --grep '(a)\1'", NeedsRealCluster),
        ("helm create a", Ran),
        (r"echo '{{ mustRegexMatch `\p{Greek}` `a` }}' > a/templates/a.yaml", Ran),
        ("helm template a", NeedsRealCluster),
    ]);
}

#[test]
fn a_gap_in_a_log_needs_a_real_cluster() {
    check(&[
        (
            r#"kubectl run awk --image=busybox:1.37 --restart=Never -- awk 'BEGIN { "date" | getline }'"#,
            Ran,
        ),
        ("kubectl logs awk; false", NeedsRealCluster),
    ]);
}

#[test]
fn files_of_any_language_are_saved() {
    let text = "Create a file `a.properties`:\n```\nsize=1\n```\n`grep size=1 a.properties`";
    assert_eq!(results(&play(&[("a.md", text)])), [("grep size=1 a.properties", Ran)]);
}

#[test]
fn only_the_exercises_of_a_slide_deck_are_played() {
    let slides = "`ls -a`\n\n.lab[\n.small[\n`ls -l`\n]\n```sh\npwd\n```\n]\n\n```sh\nid\n```";
    let check = play(&[("1.md", slides), ("2.md", "`ls -R`")]);
    assert_eq!(results(&check), [("ls -l", Ran), ("pwd", Ran)]);
}

#[test]
fn a_lost_cluster_is_restored_with_its_platform_and_reported() {
    let check = play(&[
        ("1.md", "`kind create cluster`\n\n`kubectl config unset current-context`"),
        ("2.md", "`kubectl get nodes`\n\n`kind delete cluster`"),
        ("3.md", "`kubectl get node kind-control-plane`"),
    ]);

    let reports = check.reports();
    assert!(results(&check).iter().all(|(_, result)| *result == Ran), "{reports:#?}");
    assert!(reports[1].assumptions[0].contains("context kind-kind"), "{reports:#?}");
    assert!(reports[2].assumptions[0].contains("reset the cluster"), "{reports:#?}");
}

#[test]
fn images_are_built_and_run() {
    check(&[
        ("docker push example.com/web:1", Failed),
        ("echo FROM nginx > Dockerfile", Ran),
        ("docker build -t example.com/web:1 .", Ran),
        ("podman push example.com/web:1", Ran),
        ("docker run -p 8080:80 example.com/web:1", Ran),
        ("curl localhost:8080", Ran),
        ("docker run -it alpine sh", Ran),
        ("cat /etc/alpine-release", Ran),
        ("exit", Ran),
        ("docker compose up", NeedsRealCluster),
    ]);
}
