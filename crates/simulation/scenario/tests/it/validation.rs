//! Tests that validation finds the problems in faulty lessons.

use scenario::validate;

const HEAD: &str = "\
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: x}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        terminationGracePeriodSeconds: 1
        containers: [{name: web, image: nginx}]
steps:
- name: scale
  text: Ask for three.
";

const THREE: &str = "expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}";
const UP: &str = "kubectl scale deployment web --replicas=3";

/// Asserts the problems found in a lesson whose only step has these extra fields.
fn check(step: &str, expected: &[&str]) {
    let text = format!("{HEAD}{step}");
    let validation = validate(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let found: Vec<String> = validation.findings.iter().map(|flaw| flaw.to_string()).collect();
    let fits = found.len() == expected.len()
        && found.iter().zip(expected).all(|(found, start)| found.starts_with(start));
    assert!(fits, "{found:#?}\nis not\n{expected:#?}");
}

#[test]
fn accepts_a_correct_lesson() {
    let none = "expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 0}}";
    check(
        &format!(
            "  checks: [{{{THREE}}}]\n  solution: [{UP}]\n  hints: [{{when: {{{none}}}, text: Nobody asks.}}]\n  \
             wrong: [{{run: kubectl scale deployment web --replicas=0, hint: Nobody}}]\n"
        ),
        &[],
    );
}

#[test]
fn finds_steps_that_pass_without_action() {
    let two = THREE.replace("3", "2");
    check(
        &format!("  checks: [{{{two}}}]\n  solution: [{UP}]\n"),
        &[
            "step scale: check already passes when the step opens: Deployment web",
            "step scale: the step passes without any action after",
        ],
    );
}

#[test]
fn a_solution_that_does_not_solve_is_found() {
    check(
        &format!(
            "  checks: [{{{THREE}}}]\n  solution: [kubectl scale deployment web --replicas=1]\n"
        ),
        &["step scale: at 1×, the solution doesn't pass the checks. Deployment web"],
    );
}

#[test]
fn finds_hints_that_are_never_triggered() {
    let wrong = "wrong: [{run: kubectl get pods, hint: Gone}]";
    let gone = "{when: {expect: {kind: Deployment}, atLeast: 0, atMost: 0}, text: Gone.}";
    check(
        &format!("  checks: [{{{THREE}}}]\n  solution: [{UP}]\n  hints: [{gone}]\n  {wrong}\n"),
        &[
            "step scale: `kubectl get pods` doesn't trigger the hint \"Gone.\"",
            "step scale: nothing triggers the hint \"Gone.\"",
        ],
    );
}

#[test]
fn finds_alternatives_that_do_not_pass() {
    check(
        &format!(
            "  checks: [{{{THREE}}}]\n  solution: [{UP}]\n  alternatives:\n  \
             - [kubectl get pods, {{run: kubectl scale deploy/web --replicas=3}}]\n  - [kubectl get pods]\n"
        ),
        &["step scale: alternative 2 doesn't pass the checks. Deployment web"],
    );
}

#[test]
fn finds_wrong_solutions_that_pass_after_their_hint() {
    let scaled = "expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}}";
    check(
        &format!(
            "  checks: [{{{THREE}, hold: 20s}}]\n  solution: [{UP}]\n  hints: [{{when: {{{scaled}}}, text: Wait.}}]\n  \
             wrong: [{{run: {UP}, hint: Wait}}]\n"
        ),
        &[&format!("step scale: `{UP}` is listed under \"wrong\" but completes the step")],
    );
}

#[test]
fn solutions_and_script_checks_can_read_starter_files() {
    let script = "grep -q blue base/map.yaml && kubectl get configmap blue";
    check(
        &format!(
            "  checks: [{{script: {script}}}]\n  solution: [kubectl apply -f base/map.yaml]\n\
             files:\n  base/map.yaml: |\n    {{apiVersion: v1, kind: ConfigMap, metadata: {{name: blue}}}}\n"
        ),
        &[],
    );
}

#[test]
fn starter_files_do_not_change_the_trace_hash() {
    let trace = |more: &str| {
        let lesson = scenario::Scenario::parse(&format!("{HEAD}{more}")).expect("a valid lesson");
        scenario::run(&lesson, &[], base::Duration::secs(20)).expect("it starts").trace
    };
    assert_eq!(trace("files: {a.txt: text, b/c.txt: text}\n"), trace(""));
}

#[test]
fn finds_variants_without_the_symptom() {
    let symptom = THREE.replace('3', "\"{count}\"");
    check(
        &format!(
            "  checks: [{{{THREE}}}]\n  solution: [{UP}]\nvariants: {{count: [2, 5]}}\nsymptom: [{{{symptom}}}]\n"
        ),
        &["in variant 1, the symptom is missing when the lesson opens: Deployment web"],
    );
}

#[test]
fn expect_matches_custom_resources() {
    let lesson = "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {name: x}\n\
        cluster: {nodes: 1, addons: [gateway]}\nsteps:\n- name: label\n  text: Label it.\n  checks:\n  \
        - expect: {kind: GatewayClass, metadata: {labels: {a: b}}}\n  \
        - expect: {apiVersion: gateway.networking.k8s.io/v1beta1, kind: GatewayClass, metadata: {name: nginx, labels: {a: b}}}\n  \
        solution: [kubectl label gatewayclass nginx a=b]\n";
    assert_eq!(validate(lesson).map(|validation| validation.findings).ok(), Some(Vec::new()));
}

#[test]
fn an_exam_task_must_not_earn_credit_by_waiting() {
    let late = "timeline: [{at: 60s, run: kubectl create configmap late}]";
    let step = format!(
        "  checks: [{{{THREE}}}, {{expect: {{kind: ConfigMap, metadata: {{name: late}}}}}}]\n  \
         solution: [{UP}]\n{late}\n"
    );
    check(&step, &[]);
    let task = format!("{HEAD}{step}").replace("{name: x}", "{name: exam-pod}");
    let findings = validate(&task).unwrap_or_else(|error| panic!("{error}")).findings;
    assert!(findings[0].what.starts_with("the step earns partial credit"), "{findings:?}");
}
