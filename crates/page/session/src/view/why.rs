//! The inspector's "Why?" tab: formats each entry of the causal chain from
//! [`history::RunHistory::why`] as a sentence.

mod decision;

use api::json::Json;
use cluster::Cluster;
use history::{BranchId, CauseKind, FieldRef, Link, Observation, Replay, Step};
use i18n::t;
use protocol::{Cause, Key, Value, Written};
use scenario::short;
use viewmodel::{key_of, who};

use crate::observe::actions::quote;
use crate::observe::feed::micros;
use crate::observe::values::{self, shown};
use crate::run::Run;

/// Maximum characters of a component's message.
const MESSAGE_MAX: usize = 200;
/// Maximum number of objects whose unread inputs follow the causes.
const UNREAD_MAX: usize = 3;

/// Explains which writes led to a value at the displayed time of `branch`. The error is a
/// notice for the user.
pub(crate) fn explain_value(
    run: &Run,
    branch: BranchId,
    key: Key,
    value: &Value,
) -> Result<Written, String> {
    let (holder, field) = locate(run.cluster(), &key, value).ok_or(t!("provenance-computed"))?;
    let place = FieldRef::read(run.cluster(), &holder, &field)
        .map_err(|error| t!("provenance-bad-reference", error))?;
    let links = run.past().why(run.cluster(), branch, &place);
    let first = links.first().ok_or(t!("provenance-unknown"))?;

    let mut causes: Vec<Cause> = Vec::new();
    for link in history::shown_links(&links).iter() {
        let mut rows = rows_of(run.cluster(), link);
        // The decision goes with the first row that quotes a message or a command.
        if let Some(row) = rows.iter_mut().find(|row| !row.said.is_empty()) {
            row.decision = decision::behind(run, branch, link);
        }
        causes.extend(rows);
    }

    // A field that the simulator doesn't read may be the real cause.
    let assumptions = history::assumptions_behind(run.cluster(), &links).into_iter();
    let unread = assumptions.filter(|(_, message)| api::unread::is_message(message));
    causes.extend(unread.take(UNREAD_MAX).map(|(object, message)| Cause {
        at: micros(run.now()),
        text: t!("provenance-unread", object),
        said: message.to_string(),
        about: None,
        decision: None,
    }));

    let root_cause = links.last().and_then(|link| link.end.as_ref());
    let is_confirmed = root_cause.is_some_and(|end| end.replay == Replay::Confirmed);
    let replay = if is_confirmed { t!("provenance-confirmed") } else { "" };
    Ok(Written { key, value: title(run.cluster(), &place, first), causes, replay: replay.into() })
}

/// Returns the key of the object that holds a value, and the path of its field. Returns `None` for
/// a computed value, which no field holds.
fn locate(cluster: &Cluster, key: &str, value: &Value) -> Option<(String, String)> {
    // A `#` suffix distinguishes several rows of the same object.
    let key = protocol::object_of(key);
    let place = FieldRef::read(cluster, key, "").ok();
    let object = place.and_then(|FieldRef { kind, key, .. }| {
        cluster.server().get(kind, &key.namespace, &key.name)
    });

    Some(match value {
        Value::Field(field) => (key.into(), values::resolve_column(object.as_ref(), field)),
        Value::Named(name) => {
            let (holder, field) = values::named(cluster, &object?, name)?;
            (key_of(holder.info(), &api::Key::of(holder.meta())), field)
        }
    })
}

/// Names the field or object that was asked about. `first` is the start of its causal chain.
fn title(cluster: &Cluster, asked: &FieldRef, first: &Link) -> String {
    let name = &asked.key.name;
    let is_written = !first.is_decision() && first.place.is_of(asked.kind, &asked.key);
    let is_about_object = asked.path.is_empty();

    // A link without a value doesn't mean a deletion: the creation of a healthy object has none,
    // and neither has a decision about a whole object.
    if is_about_object && is_written && asked.get(cluster).is_none() {
        return t!("provenance-title-deleted", name);
    }
    if is_about_object || (first.after.is_none() && !is_written) {
        return t!("provenance-title-object", name);
    }

    let field = field_of(first);
    match &first.after {
        Some(after) if is_collection(after) => t!("provenance-title-whole", field),
        after => t!("provenance-title-value", field, value = format_value(first, after.as_ref())),
    }
}

/// Formats one entry of the causal chain: its write, the decision behind it and, for the last entry,
/// the root cause.
fn rows_of(cluster: &Cluster, link: &Link) -> Vec<Cause> {
    let change = describe_write(link);
    let row = |text| Cause {
        at: micros(link.at),
        text,
        said: String::new(),
        about: Some(key_of(link.place.kind, &link.place.key)),
        decision: None,
    };

    // Without a decision, the row of a root cause describes the write itself.
    let has_root_cause = link.end.as_ref().is_some_and(|end| !end.act.is_causeless());
    let mut rows = Vec::new();
    if let Some(observation) = &link.evidence {
        if !link.is_decision() && !link.place.path.steps().is_empty() {
            rows.push(row(change.clone()));
        }
        let message = short(&Json::Str(observation.message.clone()), MESSAGE_MAX);
        let said = without_escapes(cluster, link, message);
        rows.push(Cause { said, ..row(describe_observation(link, observation)) });
    } else if !has_root_cause {
        rows.push(row(change.clone()));
    }
    if !rows.is_empty() && !link.explanation.is_empty() {
        rows.push(row(link.explanation.clone()));
    }

    if let Some(end) = &link.end
        && let Some(text) = describe_root_cause(link, &change)
    {
        let wrote_secret = link.place.kind.kind == "Secret";
        let command = link.command().and_then(|number| quote(cluster, number, wrote_secret));
        let said = without_escapes(cluster, link, command.unwrap_or_default());
        rows.push(Cause { at: micros(end.at), said, ..row(text) });
    }
    rows
}

/// Removes the terminal's escape sequences from a quotation. One of them could have split a Secret's
/// value, so those values are hidden again.
fn without_escapes(cluster: &Cluster, link: &Link, quotation: String) -> String {
    let plain = protocol::output::strip_sequences(&quotation);
    if plain == quotation {
        return quotation;
    }
    diagnosis::hide_secrets(cluster, &plain, &link.place.key)
}

/// Describes what a component reported or waited for, or else what was diagnosed.
fn describe_observation(link: &Link, observation: &Observation) -> String {
    let Observation { by, reason, is_reported, .. } = observation;
    let object = format!("{} {}", link.place.kind.kind, link.place.key.name);
    if *is_reported {
        t!("provenance-decided", actor = who(by), reason, object)
    } else if observation.is_wait() {
        t!("provenance-waited", actor = who(by), object)
    } else {
        t!("provenance-diagnosed", reason, object)
    }
}

/// Describes the root cause of the chain that ends at `link`, whose write is `change`. Returns
/// `None` if there is nothing to add to the earlier rows.
fn describe_root_cause(link: &Link, change: &str) -> Option<String> {
    let has_evidence = link.evidence.is_some();
    Some(match link.end.as_ref()?.act {
        CauseKind::Command(_) if has_evidence => t!("provenance-then-command").into(),
        CauseKind::Command(_) => t!("provenance-cause-command", change),
        CauseKind::Fault(_) if has_evidence => t!("provenance-then-fault").into(),
        CauseKind::Fault(_) => t!("provenance-cause-fault", change),
        CauseKind::Timer => t!("provenance-cause-timer", change),
        CauseKind::Restore => t!("provenance-cause-restore", change),
        CauseKind::Start => t!("provenance-cause-start", change),
        CauseKind::Absent => return None,
        CauseKind::Healthy => t!("provenance-no-problem").into(),
        CauseKind::Inconclusive => t!("provenance-inconclusive").into(),
        CauseKind::Unknown => t!("provenance-cause-unknown").into(),
    })
}

/// Describes the write behind an entry of the causal chain, as a sentence without the final period.
fn describe_write(link: &Link) -> String {
    let place = &link.place;
    let object = format!("{} {}", place.kind.kind, place.key.name);
    // Avoid the sentence "kubectl set …", which would look like a command.
    let actor = if viewmodel::is_kubectl(&link.who) {
        t!("provenance-actor-command").into()
    } else {
        who(&link.who)
    };

    let field = field_of(link);
    if field.is_empty() {
        return if link.is_creation() {
            t!("provenance-created", actor, object)
        } else if link.is_deletion() {
            t!("provenance-deleted", actor, object)
        } else {
            t!("provenance-updated", actor, object)
        };
    }

    let value = format_value(link, link.after.as_ref());
    match (&link.before, &link.after) {
        (None, Some(after)) if link.is_creation() && is_collection(after) => {
            t!("provenance-created-with-field", actor, object, field)
        }
        (None, Some(_)) if link.is_creation() => {
            t!("provenance-created-with-value", actor, object, field, value)
        }
        (Some(_), None) => t!("provenance-removed-field", actor, object, field),
        (_, Some(after)) if is_collection(after) => {
            t!("provenance-updated-field", actor, object, field)
        }
        (None, None) => t!("provenance-left-unset", actor, object, field),
        (None, Some(_)) => t!("provenance-set", actor, object, field, value),
        (Some(before), Some(after)) => {
            let [previous, value] =
                values::differing_parts(before, after).map(|it| format_value(link, Some(&it)));
            t!("provenance-changed", actor, object, field, value, previous)
        }
    }
}

/// Returns whether a value is an array or object, which is too long to quote.
fn is_collection(value: &Json) -> bool {
    matches!(value, Json::Array(_) | Json::Object(_))
}

/// Returns a field's short name, such as `Ready` for a condition, `replicas` or
/// `containers[web].image`.
fn field_of(link: &Link) -> String {
    let steps = link.place.path.steps();
    if let [_, conditions, condition, ..] = steps
        && conditions.name() == "conditions"
    {
        return condition.name().to_string();
    }

    // The short name leaves out the top-level section.
    let is_in_section = match steps {
        [Step::Field(name), _, ..] => matches!(name.as_str(), "spec" | "status" | "metadata"),
        _ => false,
    };
    let path = link.place.path.to_string();
    match path.split_once('.') {
        Some((_, inner)) if is_in_section => inner.to_owned(),
        _ => path,
    }
}

/// Formats a value of the link's field.
fn format_value(link: &Link, value: Option<&Json>) -> String {
    shown(link.place.kind.kind, &link.place.path.to_string(), value)
}
