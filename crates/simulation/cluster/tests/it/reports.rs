//! Tests what commands report about their results and errors.

use base::Duration;
use cluster::report::{ErrorKind, Rejection, Report};
use cluster::{Cluster, Command, Config};

const MAP: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}";

fn cluster() -> Cluster {
    let mut cluster = Cluster::new(Config { nodes: 0, ..Config::default() });
    cluster.run_for(Duration::secs(5));
    cluster.take_printed();
    cluster
}

fn reports(cluster: &mut Cluster, command: Command) -> Vec<Report> {
    cluster.command(command);
    cluster.run_for(Duration::secs(2));
    cluster.take_printed().into_iter().flat_map(|output| output.reports).collect()
}

#[track_caller]
fn check(cluster: &mut Cluster, command: Command, expected: &str) {
    let describe = |report: &Report| match report {
        Report::Object(object) => {
            let suffix = if object.is_dry_run { " dry" } else { "" };
            format!("{:?} {}/{}{suffix}", object.change, object.namespace, object.name)
        }
        Report::Warning(_) => "warning".into(),
        Report::Error(_) => "error".into(),
        Report::Note(_) => "note".into(),
        Report::EditReopened => "reopened".into(),
    };
    let actual: Vec<String> = reports(cluster, command).iter().map(describe).collect();
    assert_eq!(actual.join(", "), expected);
}

#[track_caller]
fn check_error(cluster: &mut Cluster, line: &str, expected: ErrorKind) {
    let reports = reports(cluster, terminal(line));
    let kinds: Vec<_> = reports.iter().filter_map(Report::error).map(|error| &error.kind).collect();
    assert_eq!(kinds, [&expected], "{line}");
}

fn terminal(line: &str) -> Command {
    Command::Terminal(line.into())
}

#[test]
fn apply_reports_each_change() {
    let cluster = &mut cluster();
    let changed = MAP.replace("}}", "}, data: {b: c}}");
    check(cluster, Command::Apply(MAP.into()), "Created default/a");
    check(cluster, Command::Apply(MAP.into()), "Unchanged default/a");
    check(cluster, Command::Apply(changed.into()), "Configured default/a");
    check(
        cluster,
        Command::Apply(format!("a: b\n---\n{MAP}").into()),
        "Configured default/a, error",
    );
}

#[test]
fn reports_arrive_when_the_output_is_redirected() {
    let cluster = &mut cluster();
    check(
        cluster,
        terminal("kubectl create cm a --dry-run=server > a.txt"),
        "Created default/a dry",
    );
    check(cluster, terminal("kubectl create cm a > /dev/null"), "Created default/a");

    let line = format!("echo '{MAP}' | kubectl apply -f - > /dev/null 2>&1");
    check(cluster, terminal(&line), "warning, Configured default/a");
}

#[test]
fn a_logged_apply_line_ignores_the_kubeconfig() {
    let cluster = &mut cluster();
    check(cluster, terminal("kubectl config set-context --current --namespace=kube-system"), "");
    check(cluster, terminal(&format!("kubectl apply -f -\n{MAP}")), "Created default/a");
}

#[test]
fn errors_have_their_cause() {
    let cluster = &mut cluster();
    let not_found = Rejection {
        reason: "NotFound".into(),
        kind: "pods".into(),
        name: "a".into(),
        causes: Vec::new(),
    };
    check_error(cluster, "kubectl get pod a", ErrorKind::Rejected(not_found));
    check_error(cluster, "kubectl neat", ErrorKind::UnknownCommand("neat".into()));
    check_error(cluster, "kubectl get pods --wide", ErrorKind::UnknownFlag("--wide".into()));
    check_error(cluster, "kubectl get cats", ErrorKind::UnknownResourceType("cats".into()));
    check_error(cluster, "kubectl apply -f a.yaml", ErrorKind::MissingFile("a.yaml".into()));
    check_error(cluster, "kubectl logs ''", ErrorKind::MissingName);
    check_error(cluster, "kubectl delete pod a -i", ErrorKind::NotSimulated);
    check_error(cluster, "terraform plan", ErrorKind::UnavailableProgram);
    check_error(cluster, "git commit", ErrorKind::UnavailableProgram);
}

#[test]
fn the_shell_reports_its_errors() {
    let cluster = &mut cluster();
    check_error(cluster, "frob 2> /dev/null", ErrorKind::UnknownProgram("frob".into()));
    check_error(cluster, "cat a/b.txt", ErrorKind::MissingFile("a/b.txt".into()));
    check_error(cluster, "grep a ../b.txt", ErrorKind::MissingFile("../b.txt".into()));
    check_error(cluster, "wc -l < b.txt", ErrorKind::MissingFile("b.txt".into()));
    check_error(cluster, "ls --nope", ErrorKind::NotSimulated);
    check_error(cluster, "wc --nope", ErrorKind::NotSimulated);
    check(cluster, terminal("test -f b.txt"), "");
}

#[test]
fn tools_report_their_gaps() {
    let cluster = &mut cluster();
    for line in [
        r#"awk 'BEGIN { "date" | getline }'"#,
        r"echo aa | grep -P 'a(?!b)'",
        r"echo aa | sed 's/\(a\)\1/b/'",
        r#"jq -n '"x" | strptime("%j")'"#,
        "find . -nope",
        "set -o nope",
        "kubectx --nope",
        "nc --nope",
        "ssh -Z node",
        "curl --nope",
        "helm create a; echo '{{ until 9999999 }}' > a/templates/a.yaml; helm template a",
        "true | openssl req -new -newkey rsa:2048 -nodes -keyout a.key",
    ] {
        check_error(cluster, line, ErrorKind::NotSimulated);
    }

    check(cluster, terminal(r#"jq -n 'error("not in the simulator")'"#), "");
}

#[test]
fn openssl_and_scp_report_missing_files() {
    let cluster = &mut cluster();
    check_error(cluster, "openssl x509 -in a.crt", ErrorKind::MissingFile("a.crt".into()));
    check_error(cluster, "scp a.txt b.txt", ErrorKind::MissingFile("a.txt".into()));
}

#[test]
fn docker_and_the_cluster_tools_report_their_errors() {
    let cluster = &mut cluster();
    check_error(cluster, "docker logs web", ErrorKind::MissingDockerObject);
    check_error(cluster, "docker push example.com/web:1", ErrorKind::MissingDockerObject);
    check_error(cluster, "docker load -i a.tar", ErrorKind::MissingFile("a.tar".into()));
    check_error(cluster, "docker build .", ErrorKind::MissingBuildInput("Dockerfile".into()));
    check_error(
        cluster,
        r"printf 'FROM nginx\nCOPY site /\n' > Dockerfile; docker build .",
        ErrorKind::MissingBuildInput("site".into()),
    );
    check_error(cluster, "docker compose up", ErrorKind::NotSimulated);
    check_error(cluster, "kind frob", ErrorKind::NotSimulated);
    check_error(cluster, "etcdctl --nope", ErrorKind::NotSimulated);
}

#[test]
fn commands_in_containers_report_their_errors() {
    let cluster = &mut Cluster::new(Config::default());
    cluster.command(terminal("kubectl run web --image=nginx"));
    cluster.run_for(Duration::secs(60));

    check_error(cluster, "kubectl exec web -- bash -c frob", ErrorKind::RemoteExit);
    let kinds: Vec<_> = cluster.container_errors().into_iter().map(|error| error.kind).collect();
    assert!(kinds.contains(&ErrorKind::UnknownProgram("frob".into())), "{kinds:?}");
}

#[test]
fn a_reworded_error_keeps_its_cause() {
    let cluster = &mut cluster();
    check_error(cluster, "kubectl explain cats", ErrorKind::UnknownResourceType("cats".into()));
    check_error(cluster, "helm plugin list", ErrorKind::NotSimulated);
    for command in
        ["install a b/c", "upgrade -i a b/c", "template b/c", "pull b/c", "show values b/c"]
    {
        check_error(cluster, &format!("helm {command}"), ErrorKind::MissingRepository);
    }
    check_error(cluster, "helm search repo a", ErrorKind::MissingRepository);
}

#[test]
fn rejected_initial_manifests_have_their_cause() {
    let error = cluster().apply_start("{apiVersion: a.example/v1, kind: Cat}").unwrap_err();
    let expected =
        ErrorKind::UnknownKind { api_version: "a.example/v1".into(), kind: "Cat".into() };

    let [report] = error.errors().collect::<Vec<_>>()[..] else { panic!("{error:?}") };
    assert_eq!(report.kind, expected);
    assert_eq!(report.text, error.to_string());
}
