//! Adapts the fixes for an object that belongs to a Helm release.
//!
//! A change with kubectl isn't in the release, and makes Helm's next change to that field a conflict.

use api::wire::Trigger;
use api::{Key, Object};
use base::Duration;
use cluster::{Cluster, Invocation};
use i18n::t;
use protocol::Help;

use super::candidates::fix;
use crate::commands::{quoted, within};
use crate::lookup::instant;

/// The annotations with which Helm claims an object.
pub const RELEASE_NAME: &str = "meta.helm.sh/release-name";
const RELEASE_NAMESPACE: &str = "meta.helm.sh/release-namespace";
/// The number of recent writes that are searched for the upgrade.
const WRITES_MAX: usize = 10_000;

/// Puts a rollback first if the last upgrade changed the object, and marks the fixes that edit it.
#[cold]
pub fn fixes(cluster: &Cluster, object: &Object, release: &str, mut fixes: Vec<Help>) -> Vec<Help> {
    let meta = object.meta();
    let is_object = |operand: &String| operand.rsplit('/').next() == Some(meta.name.as_str());
    for fix in &mut fixes {
        if Invocation::all_in(&fix.line).iter().any(|it| it.operands.iter().any(is_object)) {
            fix.label = t!("why-helm-bypassed", label = fix.label);
        }
    }

    if was_upgraded(cluster, object, release) {
        let namespace = meta.annotations.text(RELEASE_NAMESPACE).unwrap_or(&meta.namespace);
        let line = format!("helm rollback {}{}", quoted(release), within(&quoted(namespace)));
        fixes.insert(0, fix(t!("why-helm-roll-back"), line));
    }
    fixes
}

/// Returns whether the command that made the release's latest revision changed an existing object.
fn was_upgraded(cluster: &Cluster, object: &Object, release: &str) -> bool {
    let recent = || cluster.server().writes().take(WRITES_MAX);
    let prefix = format!("sh.helm.release.v1.{release}.v");
    let revision = recent().find(|it| it.kind.kind == "Secret" && it.key.name.starts_with(&prefix));
    let Some(trigger @ Trigger::Command(_)) = revision.map(|it| it.cause.trigger) else {
        return false;
    };

    // A creation timestamp is rounded down to the second.
    let existed_at = instant(object.meta().creation_timestamp) + Duration::secs(1);
    let key = Key::of(object.meta());
    let mut changes = recent().filter(|it| it.kind == object.info() && it.key == key);
    changes.any(|it| it.cause.trigger == trigger && it.time >= existed_at)
}
