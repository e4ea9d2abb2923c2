//! Formats times, speeds, statuses and kind names for display.

use i18n::t;
use protocol::{DraftSource, EXAM_PASS_PERCENT, Item, Kind, Micros, Model, Speed, State};

use crate::kit::object_key::resource_of;

/// The clock speeds that the user can choose, slowest first.
pub const SPEEDS: [Speed; 4] =
    [Speed::Times(1.0), Speed::Times(4.0), Speed::Times(16.0), Speed::Max];

const MILLISECOND: Micros = 1_000;
/// One second of simulated time.
pub const SECOND: Micros = 1_000 * MILLISECOND;

/// Formats a speed: `4×` or `max`.
pub fn speed(speed: Speed) -> String {
    match speed {
        Speed::Times(times) => format!("{times}×"),
        Speed::Max => "max".into(),
    }
}

/// Formats a simulated time: `0:04.2`, `12:34.5`, `3:02:01`.
pub fn moment(at: Micros) -> String {
    if at >= 3_600 * SECOND {
        return minutes(at);
    }
    format!("{}.{}", minutes(at), at % SECOND / (SECOND / 10))
}

/// Formats a simulated time in whole seconds: `0:04`, `3:02:01`.
pub fn minutes(at: Micros) -> String {
    let seconds = at / SECOND;
    match seconds / 3_600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    }
}

/// Formats elapsed time as a sentence: `28 seconds ago.`
pub fn span(took: Micros) -> String {
    let seconds = took / SECOND;
    match seconds {
        0..120 => t!("web-time-seconds-ago", count = seconds),
        120..7_200 => t!("web-time-minutes-ago", count = seconds / 60),
        _ => t!("web-time-hours-ago", count = seconds / 3_600),
    }
}

/// Formats a short duration: `0.4 ms`, `12 ms`, `1.5 s`.
pub fn duration(took: Micros) -> String {
    if took < 10 * MILLISECOND {
        format!("{:.1} ms", took as f64 / MILLISECOND as f64)
    } else if took < SECOND {
        format!("{} ms", took / MILLISECOND)
    } else {
        format!("{:.1} s", took as f64 / SECOND as f64)
    }
}

/// Formats a status with its note: `Running, not ready`.
pub fn status(state: &State) -> String {
    match (state.word.as_str(), state.note.as_str()) {
        (word, "") => word.into(),
        ("", note) => note.into(),
        (word, note) => format!("{word}, {note}"),
    }
}

/// What one or several items are called, such as `Pod` and `Pods`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct KindName {
    /// The name of one item.
    pub singular: &'static str,
    plural: &'static str,
}

impl KindName {
    /// Returns what an item is. Its [`Kind`] is only a shape, which an emptyDir shares with a
    /// PersistentVolume, and a Gateway with an Ingress, so its key decides among these.
    pub fn of(item: &Item) -> KindName {
        let (singular, plural) = match (item.kind, resource_of(&item.key)) {
            (_, "volume") => (t!("web-kind-volume"), t!("web-kind-volumes")),
            (Kind::Ingress, "ingress") | (Kind::Pod, "pod") | (Kind::Rule, "rule" | "part") => {
                kinds(item.kind)
            }
            (Kind::Ingress, "gateway") => ("Gateway", "Gateways"),
            (Kind::Ingress, "httproute") => ("HTTPRoute", "HTTPRoutes"),
            (Kind::Ingress, _)
            | (Kind::Node, "part")
            | (Kind::Provider | Kind::Endpoint, "hop") => kinds(Kind::Object),
            (Kind::Rule, _) => (t!("web-kind-routing-rule"), t!("web-kind-routing-rules")),
            (Kind::Pod, _) if matches!(item.model, Model::Peer(_)) => {
                (t!("web-kind-pod-group"), t!("web-kind-pod-groups"))
            }
            _ => kinds(item.kind),
        };
        KindName { singular, plural }
    }

    /// Returns the name for objects that are only counted, and so have no item.
    pub fn of_kind(kind: Kind) -> KindName {
        let (singular, plural) = kinds(kind);
        KindName { singular, plural }
    }

    /// Returns whether the name is only "object".
    pub fn is_generic(self) -> bool {
        self == KindName::of_kind(Kind::Object)
    }

    /// Returns a count with the name, such as `1 Pod` or `3 Pods`.
    pub fn counted(self, count: usize) -> String {
        format!("{count} {}", if count == 1 { self.singular } else { self.plural })
    }
}

/// Returns what an item is, such as `Pod`.
pub fn kind(item: &Item) -> &'static str {
    KindName::of(item).singular
}

/// Names an item in a sentence: `Pod web`, but only `etcd-2`, whose name already says what it is.
pub fn kind_and_name(item: &Item) -> String {
    let name = &item.label;
    let is_component = matches!(
        item.kind,
        Kind::ApiServer
            | Kind::Etcd
            | Kind::ControllerManager
            | Kind::Scheduler
            | Kind::CloudControllerManager
            | Kind::Kubelet
            | Kind::KubeProxy
    );

    if is_component || name.eq_ignore_ascii_case(kind(item)) {
        name.clone()
    } else {
        format!("{} {name}", kind(item))
    }
}

/// Returns the singular and plural names of a kind.
fn kinds(kind: Kind) -> (&'static str, &'static str) {
    match kind {
        Kind::Client => (t!("web-kind-client"), t!("web-kind-clients")),
        Kind::ApiServer => (t!("web-kind-api-server"), t!("web-kind-api-servers")),
        Kind::Etcd => ("etcd", t!("web-kind-etcd-members")),
        Kind::ControllerManager => {
            (t!("web-kind-controller-manager"), t!("web-kind-controller-managers"))
        }
        Kind::Scheduler => (t!("web-kind-scheduler"), t!("web-kind-schedulers")),
        Kind::CloudControllerManager => {
            (t!("web-kind-cloud-controller"), t!("web-kind-cloud-controllers"))
        }
        Kind::Provider => (t!("web-kind-provider"), t!("web-kind-providers")),
        Kind::Node => (t!("web-kind-node"), t!("web-kind-nodes")),
        Kind::Kubelet => ("kubelet", "kubelets"),
        Kind::KubeProxy => ("kube-proxy", "kube-proxies"),
        Kind::Waiting => (t!("web-kind-queue"), t!("web-kind-queues")),
        Kind::Pod => ("Pod", "Pods"),
        Kind::Container => (t!("web-kind-container"), t!("web-kind-containers")),
        Kind::Endpoint => (t!("web-kind-endpoint"), t!("web-kind-endpoints")),
        Kind::Rule => (t!("web-kind-rule"), t!("web-kind-rules")),
        Kind::More => (t!("web-kind-more"), t!("web-kind-more")),
        Kind::Deployment => ("Deployment", "Deployments"),
        Kind::ReplicaSet => ("ReplicaSet", "ReplicaSets"),
        Kind::DaemonSet => ("DaemonSet", "DaemonSets"),
        Kind::StatefulSet => ("StatefulSet", "StatefulSets"),
        Kind::Job => ("Job", "Jobs"),
        Kind::CronJob => ("CronJob", "CronJobs"),
        Kind::Service => ("Service", "Services"),
        Kind::Ingress => ("Ingress", "Ingresses"),
        Kind::ConfigMap => ("ConfigMap", "ConfigMaps"),
        Kind::Secret => ("Secret", "Secrets"),
        Kind::Volume => ("PersistentVolume", "PersistentVolumes"),
        Kind::Claim => ("PersistentVolumeClaim", "PersistentVolumeClaims"),
        Kind::StorageClass => ("StorageClass", "StorageClasses"),
        Kind::Namespace => ("Namespace", "Namespaces"),
        _ => (t!("web-kind-object"), t!("web-kind-objects")),
    }
}

/// Formats the points of an exam task that is worth `weight`, such as `1.5 of 3`.
pub fn points(weight: u32, percent: u32) -> String {
    let tenths = (weight * percent + 5) / 10;
    let done = match tenths % 10 {
        0 => (tenths / 10).to_string(),
        tenth => t!("web-results-decimal", whole = tenths / 10, tenth),
    };
    t!("web-teach-steps-done", done, steps = weight)
}

/// Says whether an exam's score reaches the pass mark.
pub fn exam_verdict(percent: u32) -> String {
    match EXAM_PASS_PERCENT.saturating_sub(percent) {
        0 => t!("web-results-passed").to_owned(),
        short => t!("web-results-not-passed", short),
    }
}

/// Returns the label of the button that copies a lesson or a chapter into the editor.
pub fn edit_label(source: &DraftSource) -> &'static str {
    match source {
        DraftSource::Chapter => t!("web-author-edit-chapter"),
        _ => t!("web-author-edit-lesson"),
    }
}

#[cfg(test)]
mod tests {
    use diagram::sample::item;

    use super::*;

    #[test]
    fn an_item_is_named_for_what_it_is_whatever_its_shape() {
        for (key, shape, expected) in [
            ("volume/pod/default/web/html", Kind::Volume, "volume"),
            ("volume/pod/default/web/settings", Kind::ConfigMap, "volume"),
            ("persistentvolume/disk", Kind::Volume, "PersistentVolume"),
            ("ingress/default/shop", Kind::Ingress, "Ingress"),
            ("gateway/default/shop", Kind::Ingress, "Gateway"),
            ("httproute/default/shop", Kind::Ingress, "HTTPRoute"),
            ("rule/0", Kind::Rule, "iptables rule"),
            ("ingress/default/shop#/ Prefix", Kind::Rule, "routing rule"),
            ("hop/1", Kind::Provider, "object"),
            ("part/kube-scheduler#others", Kind::Node, "object"),
        ] {
            assert_eq!(kind(&item(key, shape, None)), expected, "{key}");
        }
    }

    #[test]
    fn formats_times_and_durations() {
        assert_eq!(moment(4_250_000), "0:04.2");
        assert_eq!(moment(10_921_000_000), "3:02:01");
        assert_eq!(
            [1_900_000, 28_000_000, 185_000_000].map(span),
            ["1 second ago.", "28 seconds ago.", "3 minutes ago."]
        );
        assert_eq!(duration(450), "0.5 ms");
        assert_eq!(duration(12_300), "12 ms");
        assert_eq!(duration(1_500_000), "1.5 s");
    }
}
