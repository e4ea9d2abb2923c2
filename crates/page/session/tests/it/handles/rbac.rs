//! The handles of the RBAC diagram.

use protocol::{HandleKind, View};

use super::Demo;

fn with_binding(commands: &[&str]) -> Demo {
    Demo::new(&[&["kubectl create namespace dev"], commands].concat(), View::Rbac, None)
}

fn may_list_pods(demo: &mut Demo, user: &str, namespace: &str) -> bool {
    demo.page.run(&format!("kubectl auth can-i list pods --as={user} -n {namespace}")).0 == 0
}

#[test]
fn a_binding_is_repeated_in_another_namespace_and_deleted() {
    let mut demo = with_binding(&["kubectl create rolebinding ann --clusterrole=view --user=ann"]);

    let command = demo.press(HandleKind::AddBinding, "in dev", "");
    assert_eq!(command, "kubectl create rolebinding ann --clusterrole=view --user=ann -n dev");
    assert!(may_list_pods(&mut demo, "ann", "dev"));

    let command = demo.press(HandleKind::RemoveBinding, "default/ann", "");
    assert_eq!(command, "kubectl delete rolebinding ann");
    assert!(!may_list_pods(&mut demo, "ann", "default"));
}

#[test]
fn a_service_account_keeps_its_namespace_and_the_binding_gets_a_free_name() {
    let mut demo = with_binding(&[
        "kubectl create rolebinding ci --clusterrole=view --serviceaccount=default:bot",
        "kubectl create rolebinding ci --clusterrole=edit --group=testers -n dev",
    ]);

    let command = demo.press(HandleKind::AddBinding, "bot to view in dev", "");
    assert!(command.starts_with("kubectl create rolebinding ci-2 "), "{command}");
    assert!(may_list_pods(&mut demo, "system:serviceaccount:default:bot", "dev"));
}

#[test]
fn a_role_cannot_be_bound_in_another_namespace() {
    let demo = with_binding(&[
        "kubectl create role reader --verb=list --resource=pods",
        "kubectl create rolebinding ann --role=reader --user=ann",
    ]);
    let reason = demo.handle(HandleKind::AddBinding, "in dev").command("", "default").unwrap_err();
    assert!(reason.contains("dev has no Role reader"), "{reason}");
}

#[test]
fn the_bindings_that_kubernetes_needs_cannot_be_deleted() {
    let demo = with_binding(&[
        "kubectl create clusterrolebinding dns --clusterrole=view --serviceaccount=kube-system:dns",
        "kubectl create clusterrolebinding nodes --clusterrole=view --user=ann --group=system:nodes",
        "kubectl create clusterrolebinding ann --clusterrole=view --user=ann",
    ]);

    let items = demo.page.boards[&View::Rbac].items();
    let deletable =
        items.filter(|item| item.is_deletable || item.handle(HandleKind::RemoveBinding).is_some());
    assert_eq!(deletable.map(|item| item.name.as_str()).collect::<Vec<_>>(), ["ann"]);
}
