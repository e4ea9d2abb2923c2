//! The control plane components of the cluster diagram.

use i18n::t;
use protocol::model::cluster::CONTROL_PLANE;
use protocol::{Edge, Item, Kind, Model, StatusIcon};

use crate::infra::{Component, Member};
use crate::item::{component_key, fact, plain, state};
use crate::status::running;

/// Returns the item that stands for the whole control plane.
pub fn control_plane_item() -> Item {
    plain(CONTROL_PLANE, Kind::Object, t!("cluster-view-control-plane-title"))
}

/// Returns the item of a control plane component, or of the cloud provider.
pub fn component_item(part: &Component) -> Item {
    let membership = fact(t!("cluster-view-component-of"), t!("cluster-view-control-plane"));
    let member = if part.running { part.member } else { None };
    let joined = |member: Member| Edge {
        to: component_key("kube-apiserver", ""),
        word: String::new(),
        live: member.joined,
    };
    Item {
        state: match member {
            Some(Member { joined: false, .. }) => {
                state(StatusIcon::NotReady, t!("cluster-view-etcd-partitioned"))
            }
            Some(Member { leads: true, .. }) => {
                state(StatusIcon::Ready, t!("cluster-view-etcd-leader"))
            }
            Some(_) => state(StatusIcon::Ready, t!("cluster-view-etcd-follower")),
            None => running(part.running),
        },
        model: match member {
            Some(Member { joined: true, leads: true, .. }) => Model::EtcdLeader,
            _ => Model::None,
        },
        facts: Vec::from_iter((part.kind != Kind::Provider).then_some(membership)),
        edges: member.map(joined).into_iter().collect(),
        ..plain(&component_key(&part.name, ""), part.kind, &part.name)
    }
}
