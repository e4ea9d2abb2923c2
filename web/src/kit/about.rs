//! Descriptions of the Kubernetes components and of what happens when each one is down.

use i18n::t;
use protocol::Kind;

/// Returns a description of a component or diagram element, or an empty string if `kind` has none.
pub fn description(kind: Kind) -> &'static str {
    match kind {
        Kind::Client => t!("web-about-client"),
        Kind::ApiServer => t!("web-about-api-server"),
        Kind::Etcd => t!("web-about-etcd"),
        Kind::ControllerManager => t!("web-about-controller-manager"),
        Kind::Scheduler => t!("web-about-scheduler"),
        Kind::CloudControllerManager => t!("web-about-cloud-controller"),
        Kind::Provider => t!("web-about-provider"),
        Kind::Kubelet => t!("web-about-kubelet"),
        Kind::KubeProxy => t!("web-about-kube-proxy"),
        Kind::Waiting => t!("web-about-unscheduled"),
        Kind::Endpoint => t!("web-about-endpoint"),
        Kind::Rule => t!("web-about-rule"),
        Kind::More => t!("web-about-more"),
        _ => "",
    }
}

/// Returns what happens while a component is down, or an empty string if it can't be unplugged.
pub fn outage_effect(kind: Kind) -> &'static str {
    match kind {
        Kind::ApiServer => t!("web-about-api-server-down"),
        Kind::ControllerManager => t!("web-about-controller-manager-down"),
        Kind::Scheduler => t!("web-about-scheduler-down"),
        Kind::CloudControllerManager => t!("web-about-cloud-controller-down"),
        Kind::Provider => t!("web-about-provider-down"),
        Kind::Kubelet => t!("web-about-kubelet-down"),
        Kind::KubeProxy => t!("web-about-kube-proxy-down"),
        _ => "",
    }
}

/// Returns the labels of the buttons that plug in and unplug a component, in that order.
pub fn plug_labels(kind: Kind) -> Option<[&'static str; 2]> {
    Some(match kind {
        Kind::ApiServer => [t!("web-about-plug-api-server"), t!("web-about-unplug-api-server")],
        Kind::ControllerManager => {
            [t!("web-about-plug-controller-manager"), t!("web-about-unplug-controller-manager")]
        }
        Kind::Scheduler => [t!("web-about-plug-scheduler"), t!("web-about-unplug-scheduler")],
        Kind::CloudControllerManager => {
            [t!("web-about-plug-cloud-controller"), t!("web-about-unplug-cloud-controller")]
        }
        Kind::Provider => [t!("web-about-plug-provider"), t!("web-about-unplug-provider")],
        Kind::Kubelet => [t!("web-about-plug-kubelet"), t!("web-about-unplug-kubelet")],
        Kind::KubeProxy => [t!("web-about-plug-kube-proxy"), t!("web-about-unplug-kube-proxy")],
        _ => return None,
    })
}
