//! Tests of the terminal's `problems` command, and of the same list without a page.

use api::Json;
use base::Duration;
use cluster::{Cluster, ProblemsFormat};
use protocol::{ClassCommand, Command, LessonCommand, ProblemList, Start};

use super::classroom::arrived;
use super::page::{Page, running};
use crate::ProblemWatcher;

const BAD_IMAGE: &str = "kubectl set image deployment/web nginx=ngnix:1.27";
const DENY_ALL: &str = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, \
                        metadata: {name: deny-all}, spec: {podSelector: {}}}";

/// The ways to call the command that reach the terminal.
const CALLS: [&str; 7] = [
    "problems",
    "alias p=problems\np",
    "sh -c problems",
    "echo problems > list.sh; sh list.sh",
    "f() { problems; }; f",
    "/usr/bin/problems",
    "timeout 3 watch problems",
];

fn broken(line: &str) -> Page {
    let mut page = running();
    page.finish(line);
    page.until("a problem", |page| page.problems.total > 0);
    page
}

fn output(page: &mut Page, line: &str) -> String {
    page.finish(line);
    page.terminal.clone()
}

/// Returns everything that a list says about its problems.
fn statements(list: &ProblemList) -> Vec<String> {
    let mut statements = Vec::new();
    for problem in &list.problems {
        statements.push(format!("{}: {}", problem.object, problem.title));
        statements.push(problem.cause.clone());
        statements.extend(problem.impacts.iter().map(|impact| impact.text.clone()));
    }
    statements
}

fn assert_lists(text: &str, list: &ProblemList) {
    let mut rest = text;
    for statement in statements(list) {
        assert!(!statement.is_empty(), "{list:?}");
        rest = rest.split_once(&statement).unwrap_or_else(|| panic!("{statement}\n{text}")).1;
    }
}

#[test]
fn a_healthy_cluster_has_nothing_failing() {
    assert_eq!(output(&mut running(), "echo a; problems; echo b"), "a\nNo problems found.\nb\n");
}

#[test]
fn a_workload_that_is_still_starting_is_named() {
    let text =
        output(&mut running(), "kubectl create deployment new --image=redis; sleep 0.2; problems");
    assert!(text.contains("their desired state:\n  - Deployment new"), "{text}");
    assert!(!text.contains("No problems found"), "{text}");
}

#[test]
fn a_call_that_failed_once_is_named_until_it_works_but_is_no_problem() {
    let mut page = running();
    page.finish("kubectl create namespace shop");
    page.finish("kubectl run api -n shop --image=nginx:1.27 --port=80 --expose; sleep 20");
    page.finish(&format!("echo '{DENY_ALL}' | kubectl apply -n shop -f -; sleep 2"));

    page.finish("kubectl exec deployment/web -- curl -m 1 http://api.shop; sleep 20");
    let text = output(&mut page, "problems");
    assert!(text.ends_with("as a problem:\n  - web to api:80: Denied by policy\n"), "{text}");
    assert!(page.problems.total == 0 && !page.problems.is_all_clear(), "{:?}", page.problems);

    page.finish("kubectl delete networkpolicy deny-all -n shop; sleep 5");
    assert_eq!(output(&mut page, "problems"), "No problems found.\n");
}

#[test]
fn a_failing_probe_is_listed_although_a_pod_of_the_previous_revision_is_pending() {
    let manifest = |memory: &str| {
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: httpbin}}\nspec:\n  \
             selector: {{matchLabels: {{app: httpbin}}}}\n  template:\n    \
             metadata: {{labels: {{app: httpbin}}}}\n    spec:\n      containers:\n      \
             - name: httpbin\n        image: mccutchen/go-httpbin\n        \
             resources: {{requests: {{memory: {memory}}}}}\n        \
             readinessProbe: {{httpGet: {{path: /status/503, port: 8080}}}}\n"
        )
    };
    let mut page = running();
    page.send(Command::Apply { yaml: manifest("64Gi") });
    page.until("a problem", |page| page.problems.total > 0);

    // The rollout keeps the old Pod until the new one is ready, and that one still has time to start.
    page.send(Command::Apply { yaml: manifest("64Mi") });
    let text = output(&mut page, "sleep 15; kubectl get pods -l app=httpbin; problems");
    assert!(text.contains("Pending") && text.contains("Running"), "{text}");
    assert!(text.contains("their desired state:\n  - Deployment httpbin"), "{text}");

    let text = output(&mut page, "sleep 30; problems");
    assert!(text.contains("readiness probe") && text.contains("503"), "{text}");
}

#[test]
fn every_way_of_calling_it_prints_the_pages_list() {
    let mut page = broken(BAD_IMAGE);
    for call in CALLS {
        let text = output(&mut page, call);
        assert!(text.contains("Deployment web: ") && text.contains("ngnix"), "{call}: {text}");
    }

    let text = output(&mut page, "problems");
    assert_lists(&text, &page.problems);

    let json = Json::parse(output(&mut page, "problems --json").as_bytes()).unwrap();
    let [problem] = json.get("problems").unwrap().items() else { panic!("{json:?}") };
    let field = |name| problem.get(name).and_then(Json::as_str).unwrap();
    assert_eq!(field("object"), "deployment/default/web");
    assert_eq!(field("cause"), page.problems.problems[0].cause);
}

#[test]
fn a_cluster_without_a_page_has_the_same_list() {
    let caller = "kubectl create deployment caller --image=busybox -- \
                  sh -c 'while true; do wget -qO- http://api:8080; sleep 1; done'";
    for (line, cause) in [
        (BAD_IMAGE, "ngnix"),
        (caller, "can't call api"),
        ("kubectl delete service web", "Service web doesn't exist"),
    ] {
        let mut page = broken(line);
        let text = output(&mut page, "problems");
        assert!(text.contains(cause), "{text}");
        assert_lists(&text, &page.problems);

        let run = page.host.run.as_ref().unwrap();
        let scenario = run.share_at(run.cluster()).scenario().unwrap();
        let mut cluster = Cluster::new(scenario.config());
        cluster.apply_start(&scenario.manifests).unwrap();
        let mut watcher = ProblemWatcher::new(&mut cluster);

        let [entry, ..] = run.cluster().log() else { panic!("the line is in the log") };
        for (until, command) in [(entry.at, Some(&entry.command)), (run.now(), None)] {
            while cluster.step_before(until) {
                watcher.observe(&mut cluster);
            }
            cluster.run_until(until);
            if let Some(command) = command {
                cluster.command(command.clone());
            }
        }
        assert_eq!(watcher.print(&mut cluster, ProblemsFormat::Text), text);
    }
}

#[test]
fn the_list_never_enters_the_run() {
    let mut page = broken(BAD_IMAGE);
    for call in ["problems | cat", "problems > list; cat list", "echo $(problems)"] {
        let text = output(&mut page, call);
        assert!(text.contains("can't be piped") && !text.contains("ngnix"), "{call}: {text}");
    }

    // The cluster itself has only a pointer to the list, in any language.
    let mut cluster = page.host.run.as_ref().unwrap().cluster().clone();
    cluster.command(cluster::Command::Terminal("problems".into()));
    cluster.run_for(Duration::secs(1));
    let text: String = cluster.take_printed().into_iter().map(|output| output.text).collect();
    assert!(text.contains("orrery problems FILE") && !text.contains("ngnix"), "{text}");
}

#[test]
fn an_unknown_argument_is_an_error() {
    let mut page = running();
    assert_eq!(output(&mut page, "problems -A"), "Usage: problems [--json]\n");
    assert_eq!(page.code, Some(2));
}

#[test]
fn the_users_own_command_comes_first() {
    let script = "echo 'echo mine' > problems; chmod +x problems";
    for line in [
        "alias problems='echo mine'\nproblems".to_owned(),
        "problems() { echo mine; }; problems".to_owned(),
        format!("{script}; ./problems"),
        format!("{script}; PATH=$PATH:$PWD; problems"),
    ] {
        assert_eq!(output(&mut running(), &line), "mine\n", "{line}");
    }
}

#[test]
fn an_exam_refuses_every_way_of_calling_it() {
    for (name, is_locked) in [("exam-fix-dns", true), ("exam-fix-dns", false), ("self-heal", true)]
    {
        let mut page = arrived(Start::Share(format!("#lesson/{name}")));
        if is_locked {
            page.send(Command::Class(ClassCommand::Lock(name.into())));
        }

        let expected = output(&mut page, "problems --json");
        assert!(expected.starts_with("problems: This command is off"), "{expected}");
        assert_eq!(expected.lines().count(), 1);
        for call in CALLS {
            let text = output(&mut page, call);
            assert!(text.ends_with(&expected), "{name}, {call}: {text}");
        }
    }
}

#[test]
fn a_lesson_keeps_the_faults_that_it_asks_for() {
    let mut page = arrived(Start::Share("#lesson/service/4".into()));
    page.finish("kubectl set selector service storefront app=website");
    page.until("both kinds", |page| page.problems.total > 0 && page.problems.withheld > 0);

    let text = output(&mut page, "problems");
    assert_lists(&text, &page.problems);
    assert!(text.contains("hidden, because"), "{text}");

    page.send(Command::Lesson(LessonCommand::Leave));
    page.until("all faults are listed", |page| page.problems.withheld == 0);
    assert!(page.problems.total > 1);

    // The hint for a selector names workloads for their labels, which gives no fault away.
    for problem in page.problems.problems.iter().filter(|it| it.object != "Service storefront") {
        for statement in [&format!("{}:", problem.object), &problem.title, &problem.cause] {
            assert!(!text.contains(statement), "{statement}\n{text}");
        }
    }
}

#[test]
fn a_step_that_hides_the_diagnosis_refuses_it() {
    let mut page = arrived(Start::Share("#lesson/service/5".into()));
    assert!(page.lesson.as_ref().unwrap().is_diagnosing());
    let text = output(&mut page, "problems");
    assert_eq!(
        text,
        "problems: This command is off here, so that you can find the cause yourself.\n"
    );
}
