//! A Job's Pod failure policy, success policy and per-index backoff limit.
//!
//! Upstream: `pkg/controller/job/pod_failure_policy.go` and `pkg/controller/job/success_policy.go`.

use api::batch::v1::{Job, PodFailurePolicyOnExitCodesRequirement, PodFailurePolicyRule};
use api::core::v1::{ContainerStatus, Pod};

use super::indexes::Indexes;
use super::only_replaces_failed;

/// The annotation that counts the earlier failures of a Pod's index.
pub const INDEX_FAILURES: &str = "batch.kubernetes.io/job-index-failure-count";
/// The annotation that counts the index's failures that the failure policy ignored.
pub const INDEX_IGNORED: &str = "batch.kubernetes.io/job-index-ignored-failure-count";

/// Whether the Pod failed, or will be replaced as if it had.
pub fn has_failed(job: &Job, pod: &Pod) -> bool {
    let phase = &*pod.status.phase;
    phase == "Failed"
        || !only_replaces_failed(job)
            && pod.metadata.deletion_timestamp.is_some()
            && phase != "Succeeded"
}

/// The Pod failure policy's action for a failed Pod.
#[derive(Debug, PartialEq)]
pub enum Verdict {
    /// The failure counts toward the backoff limit.
    Count,
    /// The failure is ignored.
    Ignore,
    /// The Pod's index fails without a retry.
    FailIndex,
    /// The whole Job fails, for this reason.
    FailJob(String),
}

/// Returns the action of the first matching rule.
pub fn verdict(job: &Job, pod: &Pod) -> Verdict {
    let rules = job.spec.pod_failure_policy.iter().flat_map(|policy| &policy.rules).enumerate();
    for (index, rule) in rules {
        let Some(description) = matched(rule, pod) else { continue };
        match &*rule.action {
            "Ignore" => return Verdict::Ignore,
            "Count" => return Verdict::Count,
            "FailIndex" if job.spec.backoff_limit_per_index.is_some() => return Verdict::FailIndex,
            "FailJob" => {
                let action = &rule.action;
                return Verdict::FailJob(format!(
                    "{description} matching {action} rule at index {index}"
                ));
            }
            _ => {}
        }
    }
    Verdict::Count
}

/// Returns a description of how the rule matches the Pod, if it does.
fn matched(rule: &PodFailurePolicyRule, pod: &Pod) -> Option<String> {
    let namespace = &pod.metadata.namespace;
    let name = &pod.metadata.name;

    if let Some(codes) = &rule.on_exit_codes {
        let statuses =
            pod.status.container_statuses.iter().chain(&pod.status.init_container_statuses);
        let (container, code) = statuses.filter_map(|status| matched_exit(codes, status)).next()?;
        return Some(format!(
            "Container {} for pod {namespace}/{name} failed with exit code {code}",
            container.name
        ));
    }

    let condition = pod.status.conditions.iter().find(|condition| {
        rule.on_pod_conditions
            .iter()
            .any(|pattern| pattern.type_ == condition.type_ && pattern.status == condition.status)
    })?;
    Some(format!("Pod {namespace}/{name} has condition {}", condition.type_))
}

fn matched_exit<'a>(
    codes: &PodFailurePolicyOnExitCodesRequirement,
    status: &'a ContainerStatus,
) -> Option<(&'a ContainerStatus, i32)> {
    let code = status.state.terminated.as_ref()?.exit_code;
    let named = codes.container_name.as_ref().is_none_or(|name| *name == status.name);
    let listed = codes.values.contains(&code);
    let wanted = match &*codes.operator {
        "In" => listed,
        "NotIn" => !listed,
        _ => false,
    };
    (code != 0 && named && wanted).then_some((status, code))
}

/// Returns the failure message if a failed Pod matches a `FailJob` rule.
pub fn job_failure<'a>(job: &Job, pods: impl Iterator<Item = &'a Pod>) -> Option<String> {
    job.spec.pod_failure_policy.as_ref()?;
    pods.filter(|pod| has_failed(job, pod)).find_map(|pod| match verdict(job, pod) {
        Verdict::FailJob(message) => Some(message),
        _ => None,
    })
}

/// Returns a message that names the success policy rule that is met, if any.
pub fn success(job: &Job, succeeded: &Indexes) -> Option<String> {
    let completions = job.spec.completions.unwrap_or(0);
    let rules = job.spec.success_policy.iter().flat_map(|policy| &policy.rules).enumerate();
    for (index, rule) in rules.filter(|_| succeeded.total() > 0) {
        let met = match (&rule.succeeded_indexes, rule.succeeded_count) {
            (Some(indexes), count) => {
                let required = Indexes::parse(indexes, completions);
                required.common(succeeded) >= count.unwrap_or(required.total())
            }
            (None, Some(count)) => succeeded.total() >= count,
            (None, None) => false,
        };
        if met {
            return Some(format!("Matched rules at index {index}"));
        }
    }
    None
}

/// Returns the counted and ignored failures of the Pod's index, excluding this Pod.
pub fn index_failures(pod: &Pod) -> (i32, i32) {
    let number = |key| pod.metadata.annotations.text(key).and_then(|text| text.parse().ok());
    (number(INDEX_FAILURES).unwrap_or(0), number(INDEX_IGNORED).unwrap_or(0))
}

/// Returns the counted and ignored failures of the index, including this Pod.
pub fn index_failures_with(job: &Job, pod: Option<&Pod>) -> (i32, i32) {
    let Some(pod) = pod else { return (0, 0) };
    let (counted, ignored) = index_failures(pod);
    match verdict(job, pod) {
        Verdict::Ignore => (counted, ignored + 1),
        _ => (counted + 1, ignored),
    }
}

/// Whether the failure of this Pod makes its index fail.
pub fn fails_index(job: &Job, pod: &Pod) -> bool {
    let limit = job.spec.backoff_limit_per_index.unwrap_or(i32::MAX);
    match verdict(job, pod) {
        Verdict::FailIndex => true,
        Verdict::Ignore => false,
        _ => index_failures(pod).0 >= limit,
    }
}
