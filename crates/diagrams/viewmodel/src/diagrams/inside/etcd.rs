//! etcd: five revisions, and the members that stored one of them.

mod columns;
mod grid;
mod members;
mod writer;

use api::object::{Key, KindInfo};
use cluster::Cluster;
use cluster::decisions::{Decision, EtcdWrite, Report};
use i18n::t;
use protocol::model::inside::etcd::{API_SERVER, Part};
use protocol::{Kind, Model, StatusIcon};

use self::columns::Selection;
use self::members::Raft;
pub(super) use self::members::has_quorum;
use super::{Inside, Picture};
use crate::diagrams::{marked, says};
use crate::item::{plain, state};

/// The start of every key.
pub(super) const PREFIX: &str = "/registry/";

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let selection = Selection::of(inside);
    let report = selection.decision.as_deref().and_then(report_of);
    let raft = Raft::of(inside, report);
    let is_served = inside.cluster.server_running() || inside.pinned.is_some();

    let mut items = grid::items(inside.cluster, &selection);
    items.extend(raft.iter().flat_map(Raft::items));

    let mut api_server = plain(API_SERVER, Kind::ApiServer, "kube-apiserver");
    if !is_served && !inside.cluster.api_server_state().is_listening() {
        api_server.state = state(StatusIcon::Off, t!("etcd-unplugged"));
    }
    items.push(api_server);
    if is_served {
        items.extend(grid::watches(&selection));
    }
    items.push(writer::item(inside, selection.shown));

    let answer = match (&raft, selection.shown) {
        _ if !is_served && inside.cluster.is_etcd_stopped() => {
            marked(StatusIcon::Off, t!("summary-etcd-stopped"))
        }
        _ if !is_served => marked(StatusIcon::Off, t!("summary-etcd-no-api-server")),
        (Some(raft), _) if let Some(problem) = raft.problem(report) => problem,
        (_, None) => says(t!("summary-etcd-no-write")),
        (Some(raft), Some(write)) => raft.summary(write.revision),
        (None, Some(write)) => {
            says(t!("summary-etcd-revision", kind = write.kind.kind, revision = write.revision))
        }
    };
    Picture { items, decision: selection.decision, ..Picture::new(answer, selection.steps) }
}

fn report_of(decision: &Decision) -> Option<&EtcdWrite> {
    match &decision.report {
        Report::EtcdWrite(write) => Some(write),
        _ => None,
    }
}

/// Returns an object's key in etcd.
pub(super) fn path_of(kind: &'static KindInfo, key: &Key) -> String {
    let row = apiserver::registry::of(kind);
    row.map_or_else(|| key.to_string(), |row| row.key(&key.namespace, &key.name).to_string())
}

/// Returns a name for a handle's sample object that no object of the kind has.
pub(super) fn free_name(cluster: &Cluster, kind: &'static KindInfo, namespace: &str) -> String {
    let numbered = (2..).map(|number| format!("demo-{number}"));
    let mut names = std::iter::once("demo".to_owned()).chain(numbered);
    names.find(|name| cluster.server().get(kind, namespace, name).is_none()).unwrap_or_default()
}

fn model(part: Part) -> Model {
    Model::Etcd(Box::new(part))
}
