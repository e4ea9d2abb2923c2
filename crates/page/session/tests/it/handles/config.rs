//! The handles of the ConfigMap and Secret diagrams, and the values that they show.

use protocol::{Effect, HandleKind, Model, View};

use super::Demo;
use crate::panes::PLAY;

/// The longest time that the kubelet takes to update a mounted file.
const SYNC_MS: u64 = 90_000;

/// Shows the object `web` after `create`. A Pod reads its key `greeting` from a variable, from a
/// file, and from a file that is mounted with `subPath`.
fn web(view: View, create: &str) -> Demo {
    let (resource, volume, selector) = match view {
        View::Secret => ("secret", "secret: {secretName: web}", "secretKeyRef"),
        _ => ("configmap", "configMap: {name: web}", "configMapKeyRef"),
    };
    let pod = format!(
        "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: web}}, spec: {{volumes: [{{name: v, {volume}}}], \
         containers: [{{name: nginx, image: nginx, \
         env: [{{name: GREETING, valueFrom: {{{selector}: {{name: web, key: greeting}}}}}}], \
         volumeMounts: [{{name: v, mountPath: /web}}, {{name: v, mountPath: /fixed, subPath: greeting}}]}}]}}}}' \
         | kubectl apply -f -"
    );
    Demo::new(&[create, &pod], view, Some(&format!("{resource}/default/web")))
}

/// Returns the value and the status of a file or variable.
fn shown(demo: &Demo, name: &str) -> String {
    let mut items = demo.page.boards[&demo.view].items();
    let item = items.find(|item| item.name == name).unwrap_or_else(|| panic!("no {name}"));
    let Model::ConfigReference(reference) = &item.model else { panic!("{item:?}") };
    format!("{}: {}", reference.value, item.state.word)
}

#[test]
fn a_new_value_reaches_the_file_and_after_a_restart_the_variable() {
    let mut demo =
        web(View::ConfigMap, "kubectl create configmap web --from-literal=greeting=hello");
    assert_eq!(shown(&demo, "GREETING"), "hello: Up to date");

    let command = demo.press(HandleKind::Value, "greeting", "hola");
    assert_eq!(command, r#"kubectl patch configmap web -p '{"data":{"greeting":"hola"}}'"#);
    demo.page.pass(SYNC_MS);
    assert_eq!(shown(&demo, "/web/greeting"), "hola: Updated without a restart");
    assert_eq!(shown(&demo, "/fixed"), "hello: Old until the container restarts");
    assert_eq!(shown(&demo, "GREETING"), "hello: Old until the container restarts");

    demo.press(HandleKind::Restart, "nginx", "");
    assert_eq!(shown(&demo, "GREETING"), "hola: Up to date");
    assert_eq!(shown(&demo, "/fixed"), "hola: Up to date");
    assert_eq!(demo.run("kubectl exec web -- sh -c 'echo $GREETING; cat /fixed'"), "hola\nhola");

    assert_eq!(demo.press(HandleKind::Delete, "pod", ""), "kubectl delete pod web");
    assert_eq!(demo.page.boards[&demo.view].answer.text, "No container reads the ConfigMap web.");
}

#[test]
fn a_pod_reads_the_root_certificate_from_its_token_volume() {
    let focus = Some("configmap/default/kube-root-ca.crt");
    let demo = Demo::new(&["kubectl run web --image=nginx"], View::ConfigMap, focus);

    let file = shown(&demo, "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt");
    assert!(file.ends_with("Up to date"), "{file}");
    let summary = &demo.page.boards[&demo.view].answer.text;
    assert_eq!(summary, "1 Pod uses the current values of kube-root-ca.crt.");
}

#[test]
fn a_secret_changes_without_showing_its_values() {
    let mut demo =
        web(View::Secret, "kubectl create secret generic web --from-literal=greeting=first-secret");
    let effect = demo.handle(HandleKind::Value, "greeting").effect;
    assert!(matches!(effect, Effect::Edit { value, .. } if value.is_empty()));

    let command = demo.press(HandleKind::Value, "greeting", "next-secret");
    assert_eq!(
        command,
        r#"kubectl patch secret web -p '{"stringData":{"greeting":"next-secret"}}'"#
    );
    assert_eq!(
        demo.run("kubectl get secret web -o jsonpath='{.data.greeting}' | base64 -d"),
        "next-secret"
    );
    assert_eq!(shown(&demo, "GREETING"), "••••••: Old until the container restarts");

    let sent = format!("{:?}", demo.page.boards[&demo.view]);
    assert!(!sent.contains("first-secret") && !sent.contains("next-secret"));
}

#[test]
fn several_lines_open_the_editor_and_an_immutable_value_is_locked() {
    let create = r#"echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {greeting: "a\nb"}}' | kubectl apply -f -"#;
    let mut demo = web(View::ConfigMap, create);
    let command = |demo: &Demo| demo.handle(HandleKind::Value, "greeting").command("", "default");
    assert_eq!(command(&demo).unwrap(), "kubectl edit configmap web");

    demo.run(r#"kubectl patch configmap web -p '{"immutable":true}'"#);
    demo.page.pass(1_500);
    assert!(command(&demo).unwrap_err().contains("immutable"));
}

#[test]
fn a_missing_object_is_drawn_with_the_pod_that_needs_it() {
    let demo = web(View::ConfigMap, "true");
    let board = &demo.page.boards[&demo.view];
    assert_eq!(board.answer.text, "Pod web hasn't started: FailedMount.");
    assert_eq!(shown(&demo, "GREETING"), ": ConfigMap not found");
    assert!(PLAY.draw(demo.view, board).0.items().any(|item| item.key == "pod/default/web"));
}
