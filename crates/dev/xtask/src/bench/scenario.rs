//! Turns a case into a scenario, which any build can run natively and in the browser.
//!
//! Every phase lasts a fixed virtual time, so both builds simulate the same thing. A check at the
//! end confirms that the time was enough.

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::plan::{Benchmark, Case};
use super::workload::{self, Workload};

/// A command that prints the state of each Deployment, for [`check`].
pub const STATUS: &str = "kubectl get deployments --no-headers -o custom-columns=\
    N:.metadata.name,G:.status.observedGeneration,S:.spec.replicas,\
    R:.status.replicas,U:.status.updatedReplicas,A:.status.availableReplicas";

/// The virtual seconds between the end of startup and the timeline's actions. In the browser, the
/// clock of the measurement starts once the nodes are ready, which takes up to 30 seconds.
const MARGIN_S: usize = 35;

/// Returns the virtual seconds in which all Pods become ready. A script's first command runs after
/// one minute, so this is never less.
pub fn startup_s(case: &Case) -> usize {
    60 + case.pods / 1_000
}

/// Returns the virtual seconds of the measured phase, which follows startup.
pub fn phase_s(case: &Case) -> usize {
    let is_mixed = case.workload == Workload::Mixed;
    match case.benchmark {
        Benchmark::Rollout | Benchmark::Seek => {
            MARGIN_S + if is_mixed { 90 } else { 30 } + case.pods / 500
        }
        // Detection, the default toleration, and one node tainted every ten seconds.
        Benchmark::NodeLoss => MARGIN_S + 60 + 300 + 10 * case.nodes.div_ceil(10) + 30,
        // Long enough to outweigh startup, which is subtracted from a native run.
        Benchmark::Idle => 7_200,
        Benchmark::LongIdle => 14_400,
        _ => 0,
    }
}

/// Returns the top-level fields of the scenario file, without its header.
pub fn fields(case: &Case) -> String {
    let at = format!("{}s", startup_s(case) + MARGIN_S);
    let timeline: Vec<Value> = match case.benchmark {
        Benchmark::Rollout | Benchmark::Seek => vec![json!({"at": at, "run": workload::ROLLOUT})],
        Benchmark::NodeLoss => workload::lost_nodes(case.nodes)
            .map(|node| json!({"at": at, "fail": {"node": node}}))
            .collect(),
        _ => Vec::new(),
    };
    let cluster = json!({
        "nodes": case.nodes,
        "cpu": workload::NODE_CORES.to_string(),
        "memory": format!("{}Gi", workload::NODE_MEMORY_GIB),
        "pods": workload::node_capacity(case.nodes, case.pods),
    });

    let manifests: String = case.manifests().lines().map(|line| format!("  {line}\n")).collect();
    let timeline = Value::from(timeline);
    format!("cluster: {cluster}\nopens: 1s\ntimeline: {timeline}\nmanifests: |\n{manifests}")
}

/// Fails unless the output of [`STATUS`] shows that every Deployment has finished its work.
pub fn check(case: &Case, status: &str) -> Result<()> {
    let is_restarted = matches!(case.benchmark, Benchmark::Rollout | Benchmark::Seek);
    let generation = if is_restarted { "2" } else { "1" };
    ensure!(!status.trim().is_empty(), "the cluster has no Deployments");
    for line in status.lines() {
        let is_done = match line.split_whitespace().collect::<Vec<_>>()[..] {
            [_, observed, wanted, total, updated, available] => {
                observed == generation && [total, updated, available] == [wanted; 3]
            }
            _ => false,
        };
        ensure!(
            is_done,
            "a Deployment didn't finish in time \
             (name, generation, desired, total, updated, available): {line}"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_finished_rollout_passes_the_check() {
        let (benchmark, workload) = (Benchmark::Rollout, Workload::Plain);
        let passes = |status| {
            check(&Case { benchmark, workload, nodes: 1, pods: 5, slowdown: 1 }, status).is_ok()
        };
        assert!(passes("a  2  5  5  5  5\nb  2  3  3  3  3\n"));
        assert!(!passes("a  1  5  5  5  5\n"), "never restarted");
        assert!(!passes("a  2  5  5  5  5\nb  2  3  4  3  3\n"), "an old Pod is left");
        assert!(!passes("a  2  5  5  5  <none>\n"), "not available");
        assert!(!passes("error: the server is down\n"));
        assert!(!passes(""));
    }
}
