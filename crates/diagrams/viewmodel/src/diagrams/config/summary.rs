//! The summary of the ConfigMap and Secret diagrams, over all Pods that use the object.

use api::object::Key;
use diagnosis::fixes::Repair;
use i18n::t;
use protocol::model::config::Delivery;
use protocol::{Answer, StatusIcon};

use super::source::Source;
use super::usage::{Freshness, User};
use crate::diagrams::{DiagramContext, Subject, in_namespace, marked, query, says};

/// The longest key name that fits in the summary.
const KEY_LEN_MAX: usize = 12;

/// Returns the summary, which is about the most noteworthy reference of any Pod.
pub fn answer(source: &Source<'_>, users: &[User<'_>]) -> Answer {
    let Subject { kind, key: Key { name, .. } } = source.cx.about;
    let worst = users.iter().filter_map(User::worst).max().unwrap_or(Freshness::Unknown);
    let affected: Vec<&User<'_>> = users.iter().filter(|it| it.worst() == Some(worst)).collect();
    let count = users.len();

    if source.object.is_none() {
        let mark = if worst == Freshness::Missing { StatusIcon::Failed } else { StatusIcon::Plain };
        return marked(mark, t!("summary-config-missing", kind = *kind, name, count));
    }

    let is_confirmed = users.iter().all(User::is_current);
    match worst {
        Freshness::Missing => missing_key(source, affected[0]),
        Freshness::Stale => old_values(source, &affected),
        Freshness::Updating => marked(
            StatusIcon::Creating,
            t!("summary-config-updating", name, count = affected.len()),
        ),
        Freshness::Updated | Freshness::Current if is_confirmed => {
            marked(StatusIcon::Ready, t!("summary-config-current", count, name))
        }
        Freshness::Updated | Freshness::Current | Freshness::Unknown | Freshness::NotStarted => {
            says(t!("summary-config-users", count, kind = *kind, name))
        }
    }
}

fn missing_key(source: &Source<'_>, user: &User<'_>) -> Answer {
    let Subject { kind, key: Key { namespace, name } } = source.cx.about;
    let key = user.with(Freshness::Missing).find_map(|reference| reference.key.clone());
    let text = t!("summary-config-no-key", kind = *kind, name, key = key.unwrap_or_default());

    let line = format!("kubectl describe {} {name}{}", source.resource(), in_namespace(namespace));
    let help = vec![query(t!("config-view-list-keys"), line)];
    Answer { help, ..marked(StatusIcon::Failed, text) }
}

fn old_values(source: &Source<'_>, stale: &[&User<'_>]) -> Answer {
    // A key for which one Pod has both the old value and the new one.
    let both = stale.iter().find_map(|user| {
        let variable = user.with(Freshness::Stale).find(|it| it.delivery == Delivery::Variable)?;
        let is_updated = user.with(Freshness::Updated).any(|file| file.key == variable.key);
        if is_updated { variable.key.as_ref() } else { None }
    });
    let text = match both.filter(|key| key.chars().count() <= KEY_LEN_MAX) {
        Some(key) => t!("summary-config-file-updated", key),
        None => t!("summary-config-stale", count = stale.len(), name = source.cx.about.key.name),
    };

    let restart = deployment(source.cx, &Key::of(&stale[0].pod.metadata))
        .and_then(|owner| source.cx.tried(t!("config-view-restart"), Repair::restart(&owner)));
    Answer { help: restart.into_iter().collect(), ..marked(StatusIcon::NotReady, text) }
}

/// Returns the Deployment that owns a Pod.
fn deployment(cx: &DiagramContext<'_>, pod: &Key) -> Option<Key> {
    let set = cx.world.controller(&Subject { kind: "Pod", key: pod.clone() })?;
    let owner = cx.world.controller(&set)?;
    (owner.kind == "Deployment").then_some(owner.key)
}
