//! The handles of the Job diagram.

use protocol::{HandleKind, Step, View};

use super::Demo;

fn job(spec: &str, command: &str) -> Demo {
    let apply = format!(
        "echo '{{apiVersion: batch/v1, kind: Job, metadata: {{name: import}}, spec: {{{spec}, \
         template: {{spec: {{restartPolicy: Never, terminationGracePeriodSeconds: 1, containers: \
         [{{name: import, image: busybox, command: {command}}}]}}}}}}}}' | kubectl apply -f -"
    );
    Demo::new(&[&apply], View::Job, Some("job/default/import"))
}

#[test]
fn the_stepper_changes_how_many_pods_run() {
    let mut demo = job("completions: 3", "[sleep, 1h]");
    assert_eq!(demo.drawn_text().matches("Not created yet").count(), 2);

    let command = demo.press(HandleKind::Parallelism(Step::Up), "", "");
    assert_eq!(command, r#"kubectl patch job import -p '{"spec":{"parallelism":2}}'"#);
    assert_eq!(demo.get("job import", ".status.active"), "2");

    demo.press(HandleKind::Parallelism(Step::Down), "", "");
    demo.press(HandleKind::Parallelism(Step::Down), "", "");
    assert_eq!(demo.summary().text, "import starts no Pods because its parallelism is 0.");
    assert!(demo.handle(HandleKind::Parallelism(Step::Down), "").command("", "default").is_err());
}

#[test]
fn a_deleted_pod_counts_as_a_failure() {
    let mut demo = job("completions: 1", "[sleep, 1h]");
    let pod = demo.get("pods", ".items[*].metadata.name");

    assert_eq!(demo.press(HandleKind::Delete, "", ""), format!("kubectl delete pod {pod}"));
    assert!(demo.drawn_text().contains("1 failure, 6 retries allowed"), "{}", demo.drawn_text());
}

#[test]
fn a_successful_job_says_so_and_has_nothing_to_change() {
    let demo = job("completions: 1", "[date]");
    let text = demo.drawn_text();
    assert!(text.contains("Complete") && text.contains("0 failures, 6 retries allowed"), "{text}");
    assert!(!text.contains("fails") && !text.contains("Failed"), "{text}");

    let reason = demo.handle(HandleKind::Parallelism(Step::Up), "").command("", "default");
    assert_eq!(reason.unwrap_err(), "The Job has finished, so it starts no more Pods.");
}

#[test]
fn a_work_queue_has_no_completions() {
    let text = job("parallelism: 2", "[sleep, 1h]").drawn_text();
    assert!(text.contains("Work queue") && !text.contains("completion"), "{text}");
}
