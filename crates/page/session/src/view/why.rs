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

    let assumptions = history::assumptions_behind(run.cluster(), &links).into_iter();
    let unread = assumptions.filter(|(_, message)| api::unread::is_message(message));
    causes.extend(unread.take(UNREAD_MAX).map(|(object, message)| Cause {
        at: micros(run.now()),
        text: t!("provenance-unread", object),
        said: message.to_string(),
        about: None,
        decision: None,
    }));

    let replay = match links.last().and_then(|link| link.end.as_ref()).map(|end| end.replay) {
        Some(Replay::Confirmed) => t!("provenance-confirmed"),
        _ => "",
    };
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
    let is_written = first.verb != "decide" && first.place.is_of(asked.kind, &asked.key);

    // A link without a value doesn't mean a deletion: the creation of a healthy object has none,
    // and neither has a decision about a whole object.
    match &first.after {
        _ if asked.path.is_empty() && is_written && asked.get(cluster).is_none() => {
            t!("provenance-title-deleted", name)
        }
        _ if asked.path.is_empty() => t!("provenance-title-object", name),
        None if !is_written => t!("provenance-title-object", name),
        Some(after) if is_whole(after) => t!("provenance-title-whole", field = field_of(first)),
        after => {
            t!(
                "provenance-title-value",
                field = field_of(first),
                value = shown_in(first, after.as_ref())
            )
        }
    }
}

/// Formats one entry of the causal chain: its write, the decision behind it and, for the last entry,
/// the root cause and the result of the replay without it.
fn rows_of(cluster: &Cluster, link: &Link) -> Vec<Cause> {
    let mut rows = Vec::new();
    let mut add = |at, text: String, said: String| {
        let about = Some(key_of(link.place.kind, &link.place.key));
        // An escape sequence could have split a Secret's value.
        let plain = protocol::output::strip_sequences(&said);
        let said = if plain == said {
            said
        } else {
            diagnosis::hide_secrets(cluster, &plain, &link.place.key)
        };
        rows.push(Cause { at: micros(at), text, said, about, decision: None });
    };

    let change = describe_write(link);
    if let Some(observation) = &link.evidence {
        if link.verb != "decide" && !link.place.path.steps().is_empty() {
            add(link.at, change.clone(), String::new());
        }
        let message = short(&Json::Str(observation.message.clone()), MESSAGE_MAX);
        add(link.at, describe_observation(link, observation), message);
        if !link.explanation.is_empty() {
            add(link.at, link.explanation.clone(), String::new());
        }
    } else if link.end.as_ref().is_none_or(|end| end.act.is_causeless()) {
        add(link.at, change.clone(), String::new());
        if !link.explanation.is_empty() {
            add(link.at, link.explanation.clone(), String::new());
        }
    }

    let Some(end) = &link.end else { return rows };
    let Some(text) = describe_root_cause(link, &change) else { return rows };
    let wrote_secret = link.place.kind.kind == "Secret";
    let command = link.command().and_then(|number| quote(cluster, number, wrote_secret));
    add(end.at, text, command.unwrap_or_default());
    rows
}

/// Describes what a component reported or waited for, or else what was diagnosed.
fn describe_observation(link: &Link, observation: &Observation) -> String {
    let Observation { by, reason, is_reported, .. } = observation;
    let object = format!("{} {}", link.place.kind.kind, link.place.key.name);
    if *is_reported {
        t!("provenance-decided", actor = who(by), reason, object)
    } else if reason.as_str() == "Waiting" {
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
    let actor = if link.who.starts_with("kubectl") {
        t!("provenance-actor-command").into()
    } else {
        who(&link.who)
    };
    let field = field_of(link);
    let value = shown_in(link, link.after.as_ref());

    match (&link.before, &link.after) {
        _ if field.is_empty() => match link.verb {
            "create" => t!("provenance-created", actor, object),
            "delete" => t!("provenance-deleted", actor, object),
            _ => t!("provenance-updated", actor, object),
        },
        (None, Some(after)) if link.verb == "create" && is_whole(after) => {
            t!("provenance-created-with-field", actor, object, field)
        }
        (None, Some(_)) if link.verb == "create" => {
            t!("provenance-created-with-value", actor, object, field, value)
        }
        (Some(_), None) => t!("provenance-removed-field", actor, object, field),
        (_, Some(after)) if is_whole(after) => t!("provenance-updated-field", actor, object, field),
        (None, None) => t!("provenance-left-unset", actor, object, field),
        (None, Some(_)) => t!("provenance-set", actor, object, field, value),
        (Some(before), Some(_)) => {
            t!(
                "provenance-changed",
                actor,
                object,
                field,
                value,
                previous = shown_in(link, Some(before))
            )
        }
    }
}

/// Returns whether a value is an array or object, which is too long to quote.
fn is_whole(value: &Json) -> bool {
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
fn shown_in(link: &Link, value: Option<&Json>) -> String {
    shown(link.place.kind.kind, &link.place.path.to_string(), value)
}
