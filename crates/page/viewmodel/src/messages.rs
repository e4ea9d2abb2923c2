//! Reads the facts that Kubernetes gives only in the message of a status, a condition or an event.
//!
//! Diagrams show API objects, so they know what a user of the cluster can know. No field holds these
//! facts, and the components word the messages as upstream does.

use base::Duration;

/// Returns the restart back-off as the kubelet writes it, from `back-off 1m20s restarting …`.
pub fn back_off_text(message: &str) -> Option<&str> {
    message.split_once("back-off ")?.1.split(' ').next()
}

/// Parses the restart back-off in a kubelet message.
pub fn back_off(message: &str) -> Option<Duration> {
    let mut seconds = 0;
    let mut number = String::new();
    for c in back_off_text(message)?.chars() {
        match c {
            '0'..='9' => number.push(c),
            'm' => seconds += 60 * std::mem::take(&mut number).parse::<i64>().ok()?,
            's' => seconds += std::mem::take(&mut number).parse::<i64>().ok()?,
            _ => return None,
        }
    }
    Some(Duration::secs(seconds))
}

/// Returns whether a kubelet event repeats a container's waiting state: `Error: ErrImagePull`.
pub fn repeats_waiting_state(message: &str) -> bool {
    message.starts_with("Error: ")
}

/// Returns the kind of probe that a kubelet event names, in lowercase.
pub fn probe_kind(message: &str) -> Option<&'static str> {
    let message = message.to_lowercase();
    ["readiness", "liveness", "startup"].into_iter().find(|kind| message.contains(kind))
}

/// Returns whether a `Killing` event follows from a failed probe.
pub fn blames_probe(message: &str) -> bool {
    message.contains(" probe")
}

/// Returns whether a `Pulled` event is about an image that the node already had.
pub fn is_image_present(message: &str) -> bool {
    message.contains("already present")
}

/// Returns whether a `BackOff` event is about an image pull, and not a restart.
pub fn is_pull_back_off(message: &str) -> bool {
    message.contains("pulling image")
}

/// Returns whether a `Failed` event is about an image pull, and not a container's start.
pub fn is_pull_failure(message: &str) -> bool {
    message.contains("Image") || message.contains("pull image")
}

/// Returns whether a `ReplicaFailure` condition comes from a ResourceQuota.
pub fn exceeds_quota(message: &str) -> bool {
    message.contains("exceeded quota")
}

/// Returns whether the only exceeded quota in a `ReplicaFailure` condition is the number of Pods.
pub fn exceeds_pod_quota(message: &str) -> bool {
    message.contains("requested: pods=1, used")
}

/// Returns whether an `Unschedulable` condition is about a PersistentVolumeClaim.
pub fn waits_for_claim(message: &str) -> bool {
    message.to_lowercase().contains("persistentvolumeclaim")
}

/// Returns the resource in a scheduler plugin's reason such as `Insufficient cpu`.
pub fn insufficient_resource(reason: &str) -> Option<&str> {
    reason.strip_prefix("Insufficient ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(message: &str, want: Option<i64>) {
        assert_eq!(back_off(message).map(|time| time.0 / 1_000_000), want);
    }

    #[test]
    fn parses_the_back_off_from_the_kubelet_message() {
        check("back-off 10s restarting failed container=a pod=b", Some(10));
        check("back-off 1m20s restarting failed container=a pod=b", Some(80));
        check("back-off 5m0s restarting failed container=a", Some(300));
        check("containers with incomplete status: [a]", None);
        check("back-off soon", None);
    }
}
