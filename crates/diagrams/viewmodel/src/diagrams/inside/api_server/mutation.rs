//! Compares an object before and after mutating admission, and words the differences.

use api::Json;
use base::{BTreeMap, Str};
use cluster::decisions::RequestReport;
use i18n::t;
use protocol::Fact;

use super::is_secret;
use crate::item::fact;

/// The most characters of a value in a fact.
const VALUE_MAX: usize = 90;
/// The most characters of a value that is drawn.
const DRAWN_VALUE_MAX: usize = 10;
/// The start of the name of the volume with a ServiceAccount's token.
const TOKEN_VOLUME: &str = "kube-api-access-";

/// One field or list item that admission added, changed or removed.
pub struct Change {
    /// The names of the fields that lead to it, without list indexes.
    path: Vec<Str>,
    edit: Edit,
    /// The new value. Null for a removal and in a Secret.
    value: Json,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Edit {
    Added,
    Changed,
    Removed,
}

/// What a change is about, the most instructive first.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Resource(String),
    /// Any other field, which a policy or a webhook has probably set.
    Field(String),
    Account,
    Tolerations,
    Labels,
    Annotations,
    Token,
    Priority,
}

/// Returns what mutating admission changed.
pub fn changes(report: &RequestReport) -> Vec<Change> {
    let Some((before, after)) = &report.mutation else { return Vec::new() };
    let mut changes = Vec::new();
    compare(&[], &before.to_json(), &after.to_json(), &mut changes);

    if is_secret(report) {
        for change in changes.iter_mut() {
            change.value = Json::Null;
        }
    }
    changes
}

/// Returns one short line for each group of related changes.
pub fn words(changes: &[Change]) -> Vec<String> {
    let mut groups: BTreeMap<Subject, Vec<&Change>> = BTreeMap::new();
    for change in changes {
        groups.entry(change.subject()).or_default().push(change);
    }

    let line = |(subject, group): (Subject, Vec<&Change>)| {
        let count = group.len();
        let text = match subject {
            Subject::Resource(text) | Subject::Field(text) => text,
            Subject::Account => "ServiceAccount".into(),
            Subject::Tolerations => t!("apiserver-change-tolerations", count),
            Subject::Labels => t!("apiserver-change-labels", count),
            Subject::Annotations => t!("apiserver-change-annotations", count),
            Subject::Token => t!("apiserver-change-token").into(),
            Subject::Priority => t!("apiserver-change-priority").into(),
        };
        let is_uniform = group.iter().all(|change| change.edit == group[0].edit);
        let edit = if is_uniform { group[0].edit } else { Edit::Changed };
        format!("{} {text}", edit.sign())
    };
    groups.into_iter().map(line).collect()
}

/// Appends the differences between two values at `path` to `changes`.
fn compare(path: &[Str], old: &Json, new: &Json, changes: &mut Vec<Change>) {
    if old == new || path.last().is_some_and(|field| field == "managedFields") {
        return;
    }
    let change = |edit, value: &Json| Change { path: path.to_vec(), edit, value: value.clone() };

    if old.is_object() || new.is_object() {
        let removed = old.fields().iter().filter(|(name, _)| new.get(name).is_none());
        for (name, _) in new.fields().iter().chain(removed) {
            let inner = [path, std::slice::from_ref(name)].concat();
            let [old, new] = [old, new].map(|side| side.get(name).unwrap_or(&Json::Null));
            compare(&inner, old, new, changes);
        }
    } else if old.as_array().is_some() || new.as_array().is_some() {
        for item in new.items() {
            match counterpart(item, old) {
                Some(earlier) => compare(path, earlier, item, changes),
                None => changes.push(change(Edit::Added, item)),
            }
        }
        let removed = old.items().iter().filter(|item| counterpart(item, new).is_none());
        changes.extend(removed.map(|_| change(Edit::Removed, &Json::Null)));
    } else {
        changes.push(match (old, new) {
            (Json::Null, _) => change(Edit::Added, new),
            (_, Json::Null) => change(Edit::Removed, new),
            _ => change(Edit::Changed, new),
        });
    }
}

/// Returns the item of a list that is equal to `item`, or else the one with its name.
fn counterpart<'a>(item: &Json, list: &'a Json) -> Option<&'a Json> {
    let named = || {
        let name = item.get("name")?;
        list.items().iter().find(|other| other.get("name") == Some(name))
    };
    list.items().iter().find(|other| *other == item).or_else(named)
}

impl Edit {
    fn sign(self) -> char {
        match self {
            Edit::Added => '+',
            Edit::Changed => '~',
            Edit::Removed => '-',
        }
    }
}

impl Change {
    /// Returns the field's path with its new value.
    pub fn fact(&self) -> Fact {
        let path: Vec<&str> = self.path.iter().map(Str::as_str).collect();
        let value: String = self.text().chars().take(VALUE_MAX).collect();
        fact(&path.join("."), format!("{} {value}", self.edit.sign()).trim_end())
    }

    fn text(&self) -> String {
        match &self.value {
            Json::Null => String::new(),
            Json::Str(text) => text.to_string(),
            other => other.to_string(),
        }
    }

    fn subject(&self) -> Subject {
        let path: Vec<&str> = self.path.iter().map(Str::as_str).collect();
        let name = self.value.get("name").and_then(Json::as_str);
        let value = self.text();

        match path[..] {
            [.., "resources", "requests", resource] => {
                Subject::Resource(format!("{resource} {value}"))
            }
            [.., "resources", "limits", resource] => {
                Subject::Resource(t!("apiserver-change-limit", resource, value))
            }
            ["spec", "serviceAccount" | "serviceAccountName"] => Subject::Account,
            ["spec", "tolerations"] => Subject::Tolerations,
            ["spec", "priority" | "preemptionPolicy"] => Subject::Priority,
            ["metadata", "labels", _] => Subject::Labels,
            ["metadata", "annotations", _] => Subject::Annotations,
            _ if name.is_some_and(|name| name.starts_with(TOKEN_VOLUME)) => Subject::Token,
            [.., field] => {
                let detail = name.unwrap_or(&value);
                let is_short = (1..=DRAWN_VALUE_MAX).contains(&detail.len());
                Subject::Field(if is_short { format!("{field} {detail}") } else { field.into() })
            }
            [] => Subject::Field(String::new()),
        }
    }
}
