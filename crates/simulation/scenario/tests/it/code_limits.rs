//! Checks that a Node.js program which never has enough ends in a clear result.
//!
//! Using up an event's fuel takes seconds, so the variants of that need `ORRERY_FULL`.

use base::Duration;
use cluster::{Cluster, Command, Config};

const SERVER: &str = r#"require("http").createServer((request, response) => {
  while (request.url === "/loop");
  for (const end = Date.now() + 400; request.url === "/work" && Date.now() < end; );
  response.end("ok");
}).listen(80)"#;
const EXITS: &str = "kubectl get pods -o jsonpath='{..terminated.reason}'";
const LOG: &str = "kubectl logs deploy/app --tail=20";

struct Case(Cluster);

impl Case {
    fn new() -> Case {
        guest_native::install();
        let mut config = Config { nodes: 5, ..Config::default() };
        config.parts.metrics = true;
        Case(Cluster::new(config))
    }

    /// Creates the Deployment `app`, with more fields for its container, and runs it for 30 seconds.
    fn deploy(mut self, code: &str, replicas: u32, fields: &str) -> Case {
        let manifest = format!(
            "---\n{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: app}}, spec: {{replicas: {replicas}, \
             selector: {{matchLabels: {{app: app}}}}, template: {{metadata: {{labels: {{app: app}}}}, spec: {{\
             terminationGracePeriodSeconds: 1, containers: [{{name: app, image: 'node:22', args: [node, -e, {code:?}], \
             resources: {{requests: {{cpu: 10m, memory: 1Mi}}, limits: {{cpu: 500m, memory: 200Mi}}}}, {fields}}}]}}}}}}}}"
        );
        self.0.command(Command::Apply(manifest.into()));
        self.wait(30);
        self
    }

    fn wait(&mut self, seconds: i64) -> &mut Case {
        self.0.run_for(Duration::secs(seconds));
        self
    }

    #[track_caller]
    fn check(&mut self, line: &str, expected: &str) -> &mut Case {
        self.0.take_printed();
        self.0.command(Command::Terminal(line.into()));
        self.wait(3);

        let output: String = self.0.take_printed().into_iter().map(|output| output.text).collect();
        assert!(output.contains(expected), "{line}: {output}");
        self
    }
}

fn run(code: &str) -> Case {
    Case::new().deploy(code, 1, "")
}

#[test]
fn an_endless_loop_uses_its_cpu_limit_until_a_probe_restarts_it() {
    let probe = "livenessProbe: {httpGet: {port: 80}, failureThreshold: 6}";
    Case::new()
        .deploy(SERVER, 1, probe)
        .check("kubectl exec deploy/app -- curl -s -m 1 localhost/loop", "exit code 28")
        .check(LOG, "treated as an endless loop")
        .wait(35)
        .check("kubectl top pods", " 50")
        .wait(40)
        .check("kubectl events", "failed liveness probe")
        .check("kubectl exec deploy/app -- curl -s localhost", "ok");
}

#[test]
fn work_in_a_handler_reaches_the_autoscaler() {
    Case::new()
        .deploy(SERVER, 1, "readinessProbe: {httpGet: {port: 80, path: /work}}")
        .check("kubectl autoscale deploy/app --max=2 --cpu=100%", "autoscaled")
        .wait(60)
        .check("kubectl get deploy/app", "2/2");
}

#[test]
fn endless_recursion_is_an_error() {
    run("(function again() { again() })()").check(LOG, "RangeError").check(EXITS, "Error");
}

#[test]
fn a_leak_shows_in_the_metrics_and_ends_at_the_memory_limit() {
    run("const kept = [Buffer.alloc(50 << 20)]; setInterval(() => kept.push(Buffer.alloc(120 << 20)), 60000)")
        .wait(20)
        .check("kubectl top pods", "90Mi")
        .wait(30)
        .check(EXITS, "OOMKilled");
}

#[test]
fn replicas_beyond_the_limit_are_stand_ins_and_ended_processes_are_released() {
    let mut case = Case::new().deploy(SERVER, 500, "");
    case.wait(60).check("kubectl get deploy/app", "500/500");
    case.check("kubectl events", "runs at most 50 Node.js processes");
    assert_eq!(case.0.code_usage().processes, 50);

    case.0.command(Command::Fault(cluster::Fault::NodeOff("node-1".into())));
    case.check("kubectl delete deploy/app", "deleted").wait(90);
    assert_eq!(case.0.code_usage(), Default::default());
}

#[test]
fn code_is_guessed_for_an_old_submission() {
    let mut case = Case::new();
    case.0.set_compat(compat::Compat::CURRENT.without(compat::Change::RealPrograms));
    case.deploy(r#"consle.log(1); console.log("sum", 2)"#, 1, "")
        .check(LOG, "sum\n")
        .check(EXITS, "Completed");
}

#[test]
fn other_runaway_programs_are_told_which_limit_they_reached() {
    let programs = [
        ("(function again() { setImmediate(again) })()", "they fire late"),
        ("(function again() { fetch('http://localhost:81').catch(again) })()", "runs slower"),
        ("(async () => { for (;;) await 0 })()", "treated as an endless loop"),
        ("for (;;) console.log('x'.repeat(500))", "output is dropped"),
        ("for (const kept = []; ; ) kept.push({})", "OOMKilled"),
        ("for (const kept = []; ; ) kept.push('x'.repeat(1e6))", "OOMKilled"),
    ];
    let count = if std::env::var_os("ORRERY_FULL").is_some() { programs.len() } else { 1 };
    for (code, expected) in &programs[..count] {
        run(code).check(&format!("{LOG}; {EXITS}"), expected);
    }
}
