//! etcd's summaries, against the stored revisions and the members.

use cluster::Cluster;
use cluster::decisions::{EtcdWrite, Report};
use protocol::Model;
use protocol::model::inside::etcd::{KEY_SPACE, Part};

use super::report_of;
use crate::tests::oracle::claim::{Claim, Rule, ensure};

pub const RULES: &[Rule] = &[
    ("summary-etcd-no-api-server", |claim| {
        ensure(!claim.cluster.api_server_state().is_listening(), "the API server runs")
    }),
    ("summary-etcd-stopped", |claim| ensure(claim.cluster.is_etcd_stopped(), "etcd runs")),
    ("summary-etcd-no-write", |claim| {
        let prefix = &claim.board.item(KEY_SPACE).ok_or("no prefix is drawn")?.label;
        let has_prefix = |write: &apiserver::ledger::WriteRecord| {
            let row = apiserver::registry::of(write.kind);
            row.is_some_and(|row| row.key("", "").starts_with(prefix.as_str()))
        };
        ensure(!claim.cluster.server().writes().take(1_000).any(has_prefix), "one has")
    }),
    ("summary-etcd-revision", |claim| {
        let revision = claim.number("revision")? as i64;
        let write = claim.cluster.server().cause_of(revision).ok_or("no such revision exists")?;
        claim.equals("kind", write.kind.kind)?;

        let column = claim.board.item(&format!("part/etcd#revision-{revision}"));
        let is_shown = column.is_some_and(|item| {
            matches!(&item.model, Model::Etcd(part) if matches!(&**part, Part::Revision(it) if it.is_shown))
        });
        ensure(is_shown, "another write is drawn")
    }),
    ("summary-etcd-committed", |claim| claim.equals("total", committed(claim)?)),
    ("summary-etcd-exceeded", |claim| claim.equals("needed", committed(claim)? / 2 + 1)),
    ("summary-etcd-failed", |claim| {
        let write = write_of(claim)?;
        ensure(write.result.is_err(), "the write was stored")?;
        let members = write.members.iter().map(|vote| vote.member);
        claim.equals("count", members.filter(|it| it.running && !it.cut).count())?;
        claim.equals("total", write.members.len())
    }),
    ("summary-etcd-quorum", |claim| ensure(has_quorum(claim)?, "that is no quorum")),
    ("summary-etcd-no-quorum", |claim| ensure(!has_quorum(claim)?, "that is a quorum")),
    ("summary-etcd-election", |claim| {
        let (count, total) = reachable(claim.cluster);
        ensure(2 * count > total, "there is no quorum")?;
        let members = claim.cluster.etcd_members();
        ensure(!members.iter().any(|it| it.leads && it.running && !it.cut), "a member leads")
    }),
];

/// Returns how many members the API server can reach, and how many there are.
pub fn reachable(cluster: &Cluster) -> (usize, usize) {
    let members = cluster.etcd_members();
    (members.iter().filter(|member| member.running && !member.cut).count(), members.len())
}

/// Checks `$count` and `$total` against the members, and returns whether they are a quorum.
fn has_quorum(claim: &Claim<'_>) -> Result<bool, String> {
    let (count, total) = reachable(claim.cluster);
    ensure(claim.cluster.server_running(), "the API server is stopped")?;
    claim.equals("count", count)?;
    claim.equals("total", total)?;
    Ok(2 * count > total)
}

fn write_of<'a>(claim: &Claim<'a>) -> Result<&'a EtcdWrite, String> {
    let Report::EtcdWrite(write) = report_of(claim)? else {
        return Err("the decision is no write".into());
    };
    Ok(write)
}

/// Checks `$revision` and `$count` against a commit, and returns the number of members.
fn committed(claim: &Claim<'_>) -> Result<usize, String> {
    let write = write_of(claim)?;
    claim.equals("revision", write.result.as_ref()?.revision)?;

    let count = write.members.iter().filter(|vote| vote.has_stored).count();
    claim.equals("count", count)?;
    ensure(2 * count > write.members.len(), "that is no majority")?;
    Ok(write.members.len())
}
