//! Tests memory and disk pressure.

use api::core::v1::Node;
use base::Str;

use runtime::machine::StoredImage;

use super::bench::{Bench, pod, sh};

fn condition(bench: &Bench, wanted: &str) -> Str {
    let node = bench.get::<Node>("node-1").expect("it is registered");
    let found = node.status.conditions.iter().find(|condition| condition.type_ == wanted);
    found.expect("it is told").status.clone()
}

/// Returns a Pod's phase, reason and the first sentence of its message.
fn end(bench: &Bench, name: &str) -> String {
    let pod = bench.pod(name);
    let message = pod.status.message.split(". ").next().unwrap_or_default();
    format!("{} {} {message}", pod.status.phase, pod.status.reason)
}

fn stress(memory: &str, more: &str) -> String {
    format!(
        r#"{{"name":"c","image":"polinux/stress","command":["stress"],"args":["--vm","1","--vm-bytes","{memory}"]{more}}}"#
    )
}

#[test]
fn pods_above_their_requests_are_evicted_first() {
    let mut bench = Bench::new();
    let asks = r#","resources":{"requests":{"memory":"5Gi"}}"#;
    bench.put(&pod("modest", &stress("4500M", asks), ""));
    bench.run(15.0);
    assert_eq!(condition(&bench, "MemoryPressure"), "False");
    bench.put(&pod("greedy", &stress("3500M", ""), ""));
    bench.run(30.0);
    assert_eq!(end(&bench, "greedy"), "Failed Evicted The node was low on resource: memory");
    assert_eq!(end(&bench, "modest"), "Running  ");
    assert_eq!(condition(&bench, "MemoryPressure"), "True");
    let disrupted = |name: &str| {
        bench.pod(name).status.conditions.iter().any(|known| known.type_ == "DisruptionTarget")
    };
    assert!(disrupted("greedy") && !disrupted("modest"));
    bench.put(&pod("late", &sh("c", "sleep 99"), ""));
    bench.run(5.0);
    let why = "Failed Evicted Pod was rejected: The node had condition: [MemoryPressure]";
    assert_eq!(end(&bench, "late"), why);
    bench.run(330.0);
    assert_eq!(condition(&bench, "MemoryPressure"), "False");
}

/// Runs a script in a Pod with additional spec fields, and checks the Pod's final status.
fn check_disk(script: &str, resources: &str, more: &str, expect: &str) -> Bench {
    let mut bench = Bench::new();
    let container = sh("c", script).replace(r#""command""#, &format!(r#"{resources}"command""#));
    bench.put(&pod("writer", &container, more));
    bench.run(40.0);
    assert_eq!(end(&bench, "writer"), expect);
    bench
}

#[test]
fn ephemeral_storage_limits_are_enforced() {
    let write = "dd if=/dev/zero of=/d/x bs=1M count=30; sleep 999";
    let mount = r#""volumeMounts":[{"name":"d","mountPath":"/d"}],"#;
    let volume = |options: &str| format!(r#","volumes":[{{"name":"d","emptyDir":{{{options}}}}}]"#);
    let why = r#"Failed Evicted Usage of EmptyDir volume "d" exceeds the limit "20Mi""#;
    check_disk(write, mount, &volume(r#""sizeLimit":"20Mi""#), why);
    check_disk(write, mount, &volume(r#""sizeLimit":"40Mi""#), "Running  ");
    check_disk(write, mount, &volume(""), "Running  ");
    let limit = r#""resources":{"limits":{"ephemeral-storage":"20Mi"}},"#;
    let why = "Failed Evicted Pod ephemeral local storage usage exceeds the total limit of containers 20Mi";
    check_disk("dd if=/dev/zero of=/x bs=1M count=30; sleep 999", limit, "", why);
}

/// Adds an unused image of `size` GiB to the node.
fn left_over(bench: &mut Bench, name: &str, size: i64) {
    let since = bench.kubelet.now;
    let stored = StoredImage { id: "sha256:1".into(), size: size << 30, since };
    bench.kubelet.machine.images.insert(name.into(), stored);
}

#[test]
fn unused_images_are_removed_before_pods_are_evicted() {
    let check = |age: f64, script: &str, expect: &str, pressed: &str| {
        let mut bench = Bench::new();
        left_over(&mut bench, "old", 6);
        bench.run(age);
        bench.put(&pod("writer", &sh("c", script), ""));
        bench.run(40.0);
        assert_eq!(end(&bench, "writer"), expect, "{script} after {age} s");
        assert_eq!(condition(&bench, "DiskPressure"), pressed, "{script} after {age} s");
        bench
    };
    let fills = "dd if=/dev/zero of=/x bs=1G count=66; sleep 999";
    let bench = check(130.0, fills, "Running  ", "True");
    assert!(!bench.kubelet.machine.images.contains_key("old"));
    let why = "Failed Evicted The node was low on resource: ephemeral-storage";
    check(1.0, fills, why, "True");
    // Periodic image garbage collection frees space before the eviction threshold is reached.
    let half = "dd if=/dev/zero of=/x bs=1G count=59; sleep 999";
    let mut bench = check(1.0, half, "Running  ", "False");
    left_over(&mut bench, "new", 0);
    bench.run(300.0);
    assert_eq!(bench.kubelet.machine.images.len(), 2, "one left over, and that of the pod");
}

#[test]
fn a_pod_that_fills_the_disk_is_evicted() {
    let write = "dd if=/dev/zero of=/x bs=1G count=72; sleep 999";
    let why = "Failed Evicted The node was low on resource: ephemeral-storage";
    let bench = check_disk(write, "", "", why);
    assert_eq!(condition(&bench, "DiskPressure"), "True");
}
