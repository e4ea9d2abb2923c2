//! The handles of the Pod diagram.

use protocol::{HandleKind, StatusIcon, View};

use super::Demo;

/// Shows the Pod `web` with these containers, in YAML's flow style.
fn web(containers: &str) -> Demo {
    let spec = format!("{{terminationGracePeriodSeconds: 1, containers: [{containers}]}}");
    let pod = format!("{{apiVersion: v1, kind: Pod, metadata: {{name: web}}, spec: {spec}}}");
    let create = format!("echo '{pod}' | kubectl apply -f -");
    Demo::new(&[&create], View::Pod, Some("pod/default/web"))
}

fn obstacle(demo: &Demo, container: &str) -> String {
    demo.handle(HandleKind::Restart, container).command("", "default").unwrap_err()
}

#[test]
fn restart_restarts_one_container() {
    let script = r#"[sh, -c, "trap exit TERM; while true; do sleep 1; done"]"#;
    let mut demo = web(&format!(
        "{{name: nginx, image: nginx}}, {{name: loop, image: busybox, command: {script}}}"
    ));
    let restarts = |demo: &mut Demo, name: &str| {
        demo.get(
            "pod web",
            &format!(r#".status.containerStatuses[?(@.name=="{name}")].restartCount"#),
        )
    };

    let command = demo.press(HandleKind::Restart, "nginx", "");
    assert_eq!(command, "kubectl exec web -c nginx -- sh -c 'kill 1'");
    assert_eq!([restarts(&mut demo, "nginx"), restarts(&mut demo, "loop")], ["1", "0"]);

    demo.press(HandleKind::Restart, "loop", "");
    assert_eq!(restarts(&mut demo, "loop"), "1");

    assert_eq!(demo.press(HandleKind::Delete, "web", ""), "kubectl delete pod web");
    assert_eq!(demo.get("pods", ".items[*].metadata.name"), "");
}

#[test]
fn a_written_file_is_drawn_until_the_restart() {
    let mut demo = web("{name: nginx, image: nginx}");
    demo.run("kubectl exec web -- touch /tmp/cart");
    demo.page.pass(2_000);
    assert!(demo.drawn_text().contains("cart"), "{}", demo.drawn_text());

    demo.press(HandleKind::Restart, "nginx", "");
    assert!(!demo.drawn_text().contains("cart"), "{}", demo.drawn_text());
}

#[test]
fn only_a_failed_pull_shows_its_registry() {
    let failed = web(r#"{name: typo, image: "nginx:nope"}"#).drawn_text();
    assert!(failed.contains("Registry docker.io"), "{failed}");
    assert!(!web("{name: nginx, image: nginx}").drawn_text().contains("Registry"));
}

#[test]
fn restart_says_why_it_cannot_work() {
    let mut demo = web(r#"{name: asleep, image: busybox, command: [sleep, "9999"]},
        {name: bare, image: "registry.k8s.io/pause:3.10"}, {name: typo, image: ngnix}"#);
    assert!(obstacle(&demo, "bare").contains("no shell"));
    assert_eq!(obstacle(&demo, "typo"), "The container isn't running.");
    assert!(obstacle(&demo, "asleep").contains("PID 1 ignores"));

    demo.run("kubectl exec web -c asleep -- sh -c 'kill 1'");
    demo.page.pass(5_000);
    assert_eq!(demo.get("pod web", ".status.containerStatuses[*].restartCount"), "0 0 0");
}

#[test]
fn a_running_init_container_has_no_readiness() {
    let create = "echo '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {\
        initContainers: [{name: setup, image: busybox, command: [sleep, infinity]}], \
        containers: [{name: a, image: nginx}, {name: b, image: nginx}]}}' | kubectl apply -f -";
    let demo = Demo::new(&[create], View::Pod, Some("pod/default/web"));

    let setup = demo.page.boards[&View::Pod].item("container/default/web/setup").unwrap();
    assert_eq!([setup.state.mark, setup.spans[0].mark], [StatusIcon::Ready; 2]);
    assert!(demo.drawn_text().contains("Init container · Running"), "{}", demo.drawn_text());
}
