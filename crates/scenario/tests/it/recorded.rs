//! Tests that recorded lessons pass `orrery lesson check`.

use base::Duration;
use cluster::{Cluster, Command, ComponentKind, Fault};
use scenario::{Recorder, Scenario, validate};

const FILE: &str = include_str!("../../../session/src/default.yaml");

/// Returns the default cluster, as the page first shows it.
fn sample() -> Cluster {
    let scenario = Scenario::parse(FILE).unwrap();
    let mut cluster = Cluster::new(scenario.config());
    cluster.apply_start(&scenario.manifests).unwrap();
    cluster.run_for(Duration::secs(20));
    cluster
}

/// Runs and records each step's commands. `before` runs before recording starts.
fn record(before: &[Command], steps: &[&[Command]]) -> String {
    let mut cluster = sample();
    let act = |cluster: &mut Cluster, command: &Command| {
        cluster.command(command.clone());
        cluster.run_for(Duration::secs(30));
    };
    before.iter().for_each(|command| act(&mut cluster, command));
    let mut recorder = Recorder::begin(FILE, &cluster, None);
    for step in steps {
        step.iter().for_each(|command| act(&mut cluster, command));
        assert!(recorder.end_step(&cluster, ""), "nothing to check in {step:?}");
    }
    recorder.file("My first lesson")
}

fn check(before: &[Command], steps: &[&[Command]]) -> String {
    let file = record(before, steps);
    let validation = validate(&file).unwrap_or_else(|why| panic!("{why}\n{file}"));
    assert_eq!((validation.findings, validation.steps), (vec![], steps.len()), "{file}");
    file
}

fn run(line: &str) -> Command {
    Command::Terminal(line.into())
}

#[test]
fn scaling_and_a_new_image() {
    let scale = [run("kubectl get pods"), run("kubectl scale deployment web --replicas=5")];
    let image = [run("kubectl set image deployment/web *=nginx:1.28")];
    let file = check(&[], &[&scale, &image]);
    assert!(!file.contains("kubectl get pods"), "what only looks is left out:\n{file}");
}

#[test]
fn a_pod_with_a_generated_name_is_deleted() {
    let cluster = sample();
    let pods = cluster.server().writes().filter(|write| write.kind.kind == "Pod");
    let pod = pods.map(|write| write.key.name.to_string()).find(|name| name.starts_with("web-"));
    let pod = pod.expect("the web Pods exist");
    let file = check(&[], &[&[run(&format!("kubectl delete pod {pod} --wait=false"))]]);
    assert!(!file.contains(&pod), "others have other names:\n{file}");
}

#[test]
fn objects_that_are_made_changed_and_deleted() {
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {a: b}\n";
    let steps: [&[Command]; 3] = [
        &[Command::Apply(map.into())],
        &[run("kubectl patch configmap settings -p '{\"data\":{\"a\":\"c\"}}'")],
        &[run("kubectl delete configmap settings")],
    ];
    check(&[], &steps);
}

#[test]
fn a_component_is_unplugged() {
    let unplug = Command::Fault(Fault::Unplug(ComponentKind::Scheduler, "".into()));
    let plug = Command::Fault(Fault::Plug(ComponentKind::Scheduler, "".into()));
    check(&[], &[&[unplug], &[plug]]);
}

#[test]
fn a_cluster_that_was_prepared_before() {
    let before = [
        run("kubectl create deployment shop --image=nginx --replicas=2"),
        run("kubectl expose deployment shop --port=80"),
        run("kubectl patch service shop -p '{\"spec\":{\"selector\":{\"app\":\"shpo\"}}}'"),
    ];
    let repair =
        [run("kubectl patch service shop -p '{\"spec\":{\"selector\":{\"app\":\"shop\"}}}'")];
    check(&before, &[&repair]);
}

#[test]
fn a_read_only_step_checks_the_command() {
    check(&[], &[&[run("kubectl get endpointslices -o yaml")]]);
}

#[test]
fn checks_omit_run_specific_values() {
    let cluster = sample();
    let pods = cluster.server().writes().filter(|write| write.kind.kind == "Pod");
    let pod = pods.map(|write| write.key.name.to_string()).find(|name| name.starts_with("web-"));
    let pod = pod.expect("the web Pods exist");
    let lines = [
        &format!("kubectl label pod {pod} seen=yes"),
        "kubectl cordon node-1",
        "kubectl taint node node-1 slow=yes:NoExecute",
        "kubectl rollout restart deployment web",
        "kubectl patch service web -p '{\"spec\":{\"type\":\"NodePort\"}}'",
    ];
    let steps = lines.map(|line| [run(line)]);
    let file = check(&[], &steps.each_ref().map(|step| &step[..]));
    for once in ["2026-", "timeAdded", "restartedAt", "nodePort", &pod] {
        assert!(!file.contains(once), "{once} in\n{file}");
    }
    assert!(file.contains("unschedulable: true") && file.contains("type: NodePort"), "{file}");
}

#[test]
fn checks_include_values_that_the_author_chose() {
    let patch = r#"{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}"#;
    let file = check(&[], &[&[run(&format!("kubectl patch service web -p '{patch}'"))]]);
    assert!(file.contains("nodePort: 30080"), "{file}");
}
