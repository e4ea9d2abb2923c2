//! Suggests the checks for one object that a solution created, changed or deleted.

use api::json::{Json, text_at};
use api::{Key, KindInfo};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster::Cluster;
use i18n::t;

use super::typed::Typed;
use super::{Offer, Suggester, effects, fields};
use crate::{commands, is_among, nested, object};

/// How long a status must hold. Right after a change, it still describes the old Pods.
const HOLD: &str = "2s";
const RESTARTED_AT: [&str; 5] =
    ["spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt"];

/// An object that a solution wrote.
pub(crate) struct ObjectChange {
    pub kind: &'static KindInfo,
    pub key: Key,
    typed: Typed,
    /// The object right after the last command, before controllers changed it. `None` if it's deleted.
    written: Option<Json>,
    /// Whether a command was meant to delete it. `kubectl drain` does so only as a side effect.
    was_deleted: bool,
}

impl ObjectChange {
    pub fn new(kind: &'static KindInfo, key: Key) -> ObjectChange {
        ObjectChange { kind, key, typed: Typed::default(), written: None, was_deleted: false }
    }

    /// Records that a command has just written the object.
    pub fn note(&mut self, line: &str, cluster: &Cluster) {
        self.typed.add(line, self.kind, &self.key, cluster);
        self.written = self.get(cluster);
        self.was_deleted |=
            commands::last_run(cluster).any(|it| it.words.iter().any(|word| word == "delete"));
    }

    /// Returns the object in a cluster, unless it's missing or being deleted.
    pub fn get(&self, cluster: &Cluster) -> Option<Json> {
        let object =
            cluster.server().get(self.kind, &self.key.namespace, &self.key.name)?.to_json();
        object.at(&["metadata", "deletionTimestamp"]).is_none().then_some(object)
    }
}

/// The object that checks are about.
pub(super) struct Subject {
    /// The pattern that finds it in any run.
    identity: Json,
    /// Its name in a sentence, such as `Service web`.
    pub name: String,
}

impl Subject {
    fn new(change: &ObjectChange, stored: &Json) -> Subject {
        let kind = change.kind.kind;
        let mut identity = object(&[("kind", kind.into())]);
        let name = match text_at(stored, &["metadata", "generateName"]) {
            prefix
                if prefix.is_empty() || !crate::run_specific::is_run_specific(&change.key.name) =>
            {
                identity.entry("metadata").set("name", change.key.name.clone());
                format!("{kind} {}", change.key.name)
            }
            _ => {
                let (owner, metadata) = effects::owner_of(stored);
                identity.set("metadata", metadata);
                t!("suggest-one-of", kind, owner)
            }
        };

        if !matches!(change.key.namespace.as_str(), "" | "default") {
            identity.entry("metadata").set("namespace", change.key.namespace.clone());
        }
        Subject { identity, name }
    }

    /// Returns the namespace of a namespaced object.
    pub fn namespace(&self) -> &str {
        self.identity.at(&["metadata", "namespace"]).and_then(Json::as_str).unwrap_or("default")
    }

    /// Returns the check that the object has these fields. Without `text`, it describes itself.
    pub fn check(&self, fields: &Json, text: Option<String>) -> Json {
        let mut pattern = self.identity.clone();
        for (key, value) in fields.fields() {
            match key.as_str() {
                "metadata" => pattern.entry(key).fields_mut().extend_from_slice(value.fields()),
                _ => pattern.set(key.clone(), value.clone()),
            }
        }

        // The pattern for a generated name would be described as a regular expression.
        let text = text.or_else(|| {
            self.identity.at(&["metadata", "generateName"])?;
            let mut described = fields.clone();
            described.set("kind", self.name.as_str());
            Some(scenario::Check::from_json(&nested(&["expect"], described)).ok()?.describe())
        });

        let mut check = object(&[("expect", pattern)]);
        if let Some(text) = text {
            check.set("text", text);
        }
        check
    }
}

pub(super) fn suggest(change: &ObjectChange, suggester: &mut Suggester<'_>) {
    let before = change.get(suggester.before);
    let Some(stored) = before.as_ref().or(change.written.as_ref()) else { return };
    let subject = Subject::new(change, stored);
    let name = &subject.name;
    suggester.source.clone_from(&change.typed.source);

    if change.kind.kind == "Pod" && change.typed.has("drain") {
        return suggest_drained(stored, suggester);
    }
    let has_owner = stored.at(&["metadata", "ownerReferences"]).is_some();
    if has_owner && change.was_deleted && change.kind.kind != "Job" {
        return suggester.add(deletion(change, stored, &subject), true);
    }
    let Some(written) = &change.written else {
        let mut check = subject.check(&Json::Null, Some(t!("suggest-deleted", name)));
        check.set("atLeast", 0);
        check.set("atMost", 0);
        suggester.offer(check, Offer::Required);
        return;
    };
    suggester.offer(subject.check(&Json::Null, None), Offer::Required);

    let [old, new] = [before.as_ref().unwrap_or(&Json::Null), written].map(desired_state);
    let mut chosen = change.typed.select(change.kind, &new, before.as_ref().map(|_| &old));
    effects::resolve_target_ports(&mut chosen, written, suggester);
    let covered = effects::suggest(&subject, written, suggester);
    chosen.fields_mut().retain(|(key, _)| !is_among(key, "apiVersion kind"));
    fields::suggest(
        &subject,
        fields::Versions { old: Some(&old), new: &new, chosen: &chosen },
        covered,
        suggester,
    );

    let restart = nested(&RESTARTED_AT, nested(&["$not"], Json::Null));
    suggester.offer(subject.check(&restart, Some(t!("suggest-restarted", name))), Offer::Required);
    if old.get("spec") != new.get("spec") {
        suggest_status(change, &subject, suggester);
    }
}

/// Returns an object without its status and bookkeeping, and with a Secret's data as text.
fn desired_state(stored: &Json) -> Json {
    let mut state = stored.clone();
    state.remove("status");

    let metadata = state.entry("metadata");
    metadata.fields_mut().retain(|(key, _)| is_among(key, "name labels annotations"));
    if let Some(annotations) = metadata.get_mut("annotations") {
        let is_bookkeeping = |key: &str| {
            key.ends_with("/last-applied-configuration")
                || key.starts_with("deployment.kubernetes.io/")
        };
        annotations.fields_mut().retain(|(key, _)| !is_bookkeeping(key));
    }

    if text_at(stored, &["kind"]) == "Secret" {
        for (key, value) in state.remove("data").iter().flat_map(Json::fields) {
            let bytes = STANDARD.decode(text_at(value, &[])).unwrap_or_default();
            match String::from_utf8(bytes) {
                Ok(text) => state.entry("stringData").set(key.clone(), text),
                Err(_) => state.entry("data").set(key.clone(), value.clone()),
            }
        }
    }
    state
}

/// Returns the check for deleting an object that its controller replaces.
fn deletion(change: &ObjectChange, stored: &Json, subject: &Subject) -> Json {
    let mut history = object(&[("event", "Deleted".into()), ("kind", change.kind.kind.into())]);
    if crate::run_specific::is_run_specific(&change.key.name) {
        history.set("selector", commands::selector(stored.at(&["metadata", "labels"])));
    } else {
        history.set("name", change.key.name.clone());
    }
    if let Some(namespace) = subject.identity.at(&["metadata", "namespace"]) {
        history.set("namespace", namespace.clone());
    }
    object(&[("history", history), ("text", t!("suggest-deleted", name = subject.name).into())])
}

/// Suggests that the object works. No count is repeated here if it can be avoided, because the author
/// may turn off the check of the replicas.
fn suggest_status(change: &ObjectChange, subject: &Subject, suggester: &mut Suggester<'_>) {
    let Some(settled) = change.get(suggester.after) else { return };
    let name = &subject.name;
    let replicas = settled.at(&["spec", "replicas"]).cloned().unwrap_or(Json::Null);
    let condition = |kind: &str, field: &str, value: &str| {
        nested(
            &["conditions"],
            vec![object(&[("type", kind.into()), (field, value.into())])].into(),
        )
    };
    let ready = t!("suggest-pods-ready", name);

    let (status, text) = match change.kind.kind {
        _ if replicas == Json::Int(0) => return,
        "Deployment" => {
            let mut status = condition("Progressing", "reason", "NewReplicaSetAvailable");
            status.set("unavailableReplicas", Json::Null);
            (status, ready)
        }
        "StatefulSet" | "ReplicaSet" => (object(&[("readyReplicas", replicas)]), ready),
        "DaemonSet" => {
            let some = nested(&["$atLeast"], 1.into());
            (object(&[("numberReady", some), ("numberUnavailable", Json::Null)]), ready)
        }
        "Job" => (condition("Complete", "status", "True"), t!("suggest-completed", name)),
        "Pod" if text_at(&settled, &["status", "phase"]) == "Succeeded" => {
            (nested(&["phase"], "Succeeded".into()), t!("suggest-completed", name))
        }
        "Pod" => (condition("Ready", "status", "True"), t!("suggest-ready", name)),
        "PersistentVolumeClaim" => (nested(&["phase"], "Bound".into()), t!("suggest-bound", name)),
        _ => return,
    };

    let mut check = subject.check(&nested(&["status"], status), Some(text));
    check.set("hold", HOLD);
    suggester.offer(check, Offer::Invariant);
}

/// Suggests that no replicas are left on an evicted Pod's node, which tells draining from cordoning.
fn suggest_drained(evicted: &Json, suggester: &mut Suggester<'_>) {
    let node = text_at(evicted, &["spec", "nodeName"]);
    let namespace = text_at(evicted, &["metadata", "namespace"]);
    if namespace == "kube-system" {
        return;
    }

    let owner =
        nested(&["kind", "$anyOf"], vec![Json::str("ReplicaSet"), Json::str("StatefulSet")].into());
    let pod = object(&[
        ("kind", "Pod".into()),
        (
            "metadata",
            object(&[("namespace", namespace.into()), ("ownerReferences", vec![owner].into())]),
        ),
        ("spec", nested(&["nodeName"], node.into())),
    ]);

    let text = t!("suggest-drained", node, namespace);
    let check = object(&[
        ("expect", pod),
        ("atLeast", 0.into()),
        ("atMost", 0.into()),
        ("text", text.into()),
    ]);
    suggester.offer(check, Offer::Required);
}
