//! The handles of the Network policies diagram.

use protocol::{HandleKind, View};

use super::Demo;

/// Starts the Pods `api`, `jobs` and `db`, and a policy with these ingress rules for `db`.
fn with_rules(rules: &str) -> Demo {
    let head =
        r#""apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"db-in"}"#;
    let spec = format!(r#"{{"podSelector":{{"matchLabels":{{"run":"db"}}}},"ingress":{rules}}}"#);
    let commands = [
        "for name in api jobs db; do kubectl run $name --image=nginx:1.27; done",
        &format!(r#"echo '{{{head},"spec":{spec}}}' | kubectl apply -f -"#),
    ];
    Demo::new(&commands, View::NetworkPolicies, Some("namespace/default"))
}

/// Returns the Pods that can connect to `db`.
fn clients(demo: &mut Demo) -> Vec<&'static str> {
    let address = demo.get("pod db", ".status.podIP");
    let connects =
        |pod: &&str| demo.page.run(&format!("kubectl exec {pod} -- curl -s -m 1 {address}")).0 == 0;
    ["api", "jobs"].into_iter().filter(connects).collect()
}

#[test]
fn peers_are_added_and_removed_one_by_one() {
    let mut demo = with_rules("[]");
    demo.press(HandleKind::AddPeer, "api", "");
    assert_eq!(clients(&mut demo), ["api"]);

    let command = demo.press(HandleKind::AddPeer, "jobs", "");
    let body = r#"[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{"matchLabels":{"run":"jobs"}}}}]"#;
    assert_eq!(command, format!("kubectl patch networkpolicy db-in --type=json -p '{body}'"));
    assert_eq!(clients(&mut demo), ["api", "jobs"]);

    demo.press(HandleKind::RemovePeer, "run=api", "");
    assert_eq!(clients(&mut demo), ["jobs"]);

    // A rule without peers would allow everything.
    let command = demo.press(HandleKind::RemovePeer, "run=jobs", "");
    assert!(command.ends_with(r#"'[{"op":"remove","path":"/spec/ingress/0"}]'"#), "{command}");
    assert_eq!(clients(&mut demo), [""; 0]);
}

#[test]
fn a_new_peer_does_not_narrow_a_rule_that_allows_every_source() {
    let mut demo = with_rules(r#"[{"ports":[{"port":9090}]}]"#);
    demo.press(HandleKind::AddPeer, "api", "");

    assert_eq!(clients(&mut demo), ["api"]);
    assert_eq!(demo.get("networkpolicy db-in", ".spec.ingress[0].from"), "");
}

#[test]
fn a_policy_is_deleted() {
    let mut demo = with_rules("[]");
    assert_eq!(demo.press(HandleKind::Delete, "db-in", ""), "kubectl delete networkpolicy db-in");
    assert_eq!(clients(&mut demo), ["api", "jobs"]);
}

#[test]
fn a_diagnosis_step_has_no_handle_that_names_the_policy() {
    let demo = with_rules("[]");
    let board =
        diagram::symptoms_only(View::NetworkPolicies, &demo.page.boards[&View::NetworkPolicies]);
    assert!(board.items().all(|item| item.handles.is_empty()));
}
