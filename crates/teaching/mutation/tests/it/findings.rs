//! What mutation testing reports for small lessons with known gaps.

use mutation::{Report, Scope, Variants, mutate};
use scenario::Finding;

const HEAD: &str = "\
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: test}
cluster: {nodes: 1, provider: none, addons: []}
manifests: '{apiVersion: v1, kind: ResourceQuota, metadata: {name: cap}, spec: {hard: {secrets: 0}}}'
steps:
- name: task";

const MENU: &str = "
  text: Create the ConfigMap `menu` with `soup=leek`.
  checks: [{expect: {kind: ConfigMap, metadata: {name: menu}}}]";
const COMMAND: &str = "
  solution: [kubectl get pods, kubectl create cm menu --from-literal=soup=leek --from-literal=tea=grün]";
const MANIFEST: &str =
    "{apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: leek}}";

fn report(step: &str, scope: Scope) -> Report {
    mutate(&format!("{HEAD}{step}\n"), scope, Variants::Covering).unwrap()
}

fn names(findings: &[Finding]) -> Vec<&str> {
    findings.iter().map(|finding| finding.what.split('"').nth(1).unwrap_or(&finding.what)).collect()
}

#[track_caller]
fn check(step: &str, expected: &[&str]) {
    assert_eq!(names(&report(step, Scope::Stated).findings), expected);
}

#[test]
fn stated_flags_are_findings_and_others_are_free() {
    let report = report(&format!("{MENU}{COMMAND}"), Scope::All);
    let both =
        |value| ["drop", "change"].map(|verb| format!("{verb} action 2 --from-literal={value}"));
    assert_eq!(names(&report.findings), both("soup=leek"));
    assert_eq!(names(&report.free), both("tea=grün"));
}

#[test]
fn complete_checks_have_no_findings() {
    check(&(MENU.replace("menu}", "menu}, data: {soup: leek}") + COMMAND), &[]);
}

#[test]
fn manifests_and_here_documents_are_mutated() {
    let expected = ["drop ConfigMap/menu data", "change ConfigMap/menu data.soup"];
    check(&format!("{MENU}\n  solution: [{{apply: '{MANIFEST}'}}]"), &expected);
    check(
        &format!("{MENU}\n  solution: [\"kubectl apply -f - <<'EOF'\\n{MANIFEST}\\nEOF\"]"),
        &expected,
    );
}

#[test]
fn a_shown_manifest_states_its_values() {
    let text = format!("\"Write this:\\n```yaml\\n{MANIFEST}\\n```\"");
    let step = MENU.replace("Create the ConfigMap `menu` with `soup=leek`.", &text);
    check(
        &format!("{step}\n  solution: [{{apply: '{MANIFEST}'}}]"),
        &["drop ConfigMap/menu data", "change ConfigMap/menu data.soup"],
    );
}

#[test]
fn an_accepted_change_must_match_a_finding() {
    let accepted =
        "[{change: '* action *=leek', reason: Any soup.}, {change: 'add *', reason: Old.}]";
    let report = report(&format!("{MENU}{COMMAND}\n  accepted: {accepted}"), Scope::Stated);
    assert_eq!((report.accepted, names(&report.findings)), (2, vec!["add *"]));
}

#[test]
fn a_finding_may_be_in_another_variant() {
    let step = MENU.replace("leek", "{soup}") + COMMAND;
    let variants = "\nvariants: {soup: [any, leek]}";
    let report = report(&format!("{step}{variants}"), Scope::Stated);
    assert!(report.findings[0].what.starts_with("in variant 1, a wrong solution passes"));
    check(&format!("{step}\n  accepted: [{{change: '*=leek', reason: Any soup.}}]{variants}"), &[]);
}

#[test]
fn a_dropped_default_is_no_finding() {
    let step = "
  text: Use TCP.
  checks: [{expect: {kind: Service, spec: {ports: [{port: 81, protocol: TCP}]}}}]
  solution:
  - apply: '{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 81, protocol: TCP}]}}'";
    check(step, &[]);
}

#[test]
fn added_permissions_are_findings() {
    let step = "
  text: Allow reading.
  checks: [{expect: {kind: Role, rules: [{verbs: [get]}]}}]
  solution: [kubectl create role reader --verb=get --resource=pods]";
    check(step, &["add action 1 --verb", "add action 1 --resource"]);
}

#[test]
fn deleting_a_safeguard_is_a_finding() {
    let step = r#"
  text: Make it possible to create Secrets.
  checks: [{script: kubectl create secret generic test}]
  solution: ["kubectl patch quota cap -p '{\"spec\":{\"hard\":{\"secrets\":5}}}'"]"#;
    check(step, &["instead delete ResourceQuota/cap"]);
}

#[test]
fn checks_of_spelling_are_findings() {
    let quantity = "
  text: Set a limit.
  checks: [{script: kubectl get quota big -o yaml | grep -q 1Gi}]
  solution: [kubectl create quota big --hard=memory=1Gi]";
    check(quantity, &["respell action 1 --hard=memory=1Gi"]);
}

#[test]
fn a_command_check_accepts_every_name_of_a_kind() {
    let command = "
  text: Look around.
  checks: [{ran: kubectl get pods}]
  solution: [kubectl get pods]";
    check(command, &[]);
}

#[test]
fn a_mistyped_command_passes_unless_it_must_succeed() {
    let step = "
  text: Read `cap`.
  checks: [{ran: kubectl get}]
  solution: [kubectl get quota cap]";
    check(step, &["change action 1 cap"]);
    check(&step.replace("get}", "get, succeeded: true}"), &[]);
}

#[test]
fn malformed_actions_are_survived() {
    let step = r#"
  text: "Say ä ```"
  checks: [{ran: cat}]
  solution: [{apply: "a: [1]\na: 2"}, {apply: "["}, "cat > x <<E\nE", "cat > x <<", "echo > ä '\\"]"#;
    assert!(names(&report(step, Scope::All).findings).contains(&"drop action 1"));
}
