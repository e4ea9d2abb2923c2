//! The ConfigMap or Secret that the diagram shows, with the items and Value handles of its keys.

use api::Object;
use api::core::v1::{ConfigMap, Secret};
use base::{Duration, Instant, Str};
use i18n::t;
use protocol::model::config::ConfigKey;
use protocol::{Handle, HandleKind, Item, Kind, Model, StatusIcon, Syntax, json_string};

use super::spoken;
use crate::diagrams::service::alike;
use crate::diagrams::{DiagramContext, in_namespace};
use crate::handles::Target;
use crate::item::{fact, key_of_subject, of_object, plain, state};
use crate::memory::{Change, preview};

/// What stands for a Secret's value.
const MASK: &str = "••••••";
/// How long an edit is highlighted.
const EDIT_SHOWN: Duration = Duration::secs(600);
/// A longer value is changed in the editor instead of a one-line field.
const FIELD_LEN_MAX: usize = 60;
/// The number of lines that are sent of a value with several, and their length.
const LINES_MAX: usize = 16;
const LINE_LEN_MAX: usize = 80;

/// A ConfigMap or Secret, which may not exist.
pub struct Source<'a> {
    pub cx: &'a DiagramContext<'a>,
    pub object: Option<&'a Object>,
    pub is_immutable: bool,
    /// The names of the keys.
    pub keys: Vec<Str>,
    /// The value of each key, or `None` if it's binary.
    values: Vec<Option<&'a str>>,
}

/// Returns the key of the item for a key of the object.
pub fn item_key(name: &str) -> String {
    format!("key/{name}")
}

impl<'a> Source<'a> {
    /// Reads the diagram's subject.
    pub fn read(cx: &'a DiagramContext<'a>) -> Source<'a> {
        let object = cx.world.object(cx.about.kind, &cx.about.key);
        let mut entries: Vec<(Str, Option<&str>)> = Vec::new();
        let mut immutable = None;

        if let Some(map) = object.and_then(|object| object.get::<ConfigMap>()) {
            entries
                .extend(map.data.iter().map(|(name, value)| (name.clone(), Some(value.as_str()))));
            entries.extend(map.binary_data.iter().map(|(name, _)| (name.clone(), None)));
            immutable = map.immutable;
        }
        if let Some(secret) = object.and_then(|object| object.get::<Secret>()) {
            let data = secret.data.iter();
            entries.extend(data.map(|(name, value)| (name.clone(), str::from_utf8(&value.0).ok())));
            immutable = secret.immutable;
        }

        let (keys, values) = entries.into_iter().unzip();
        Source { cx, object, is_immutable: immutable == Some(true), keys, values }
    }

    pub fn is_secret(&self) -> bool {
        self.cx.about.kind == "Secret"
    }

    /// Returns the resource, as kubectl takes it.
    pub fn resource(&self) -> &'static str {
        if self.is_secret() { "secret" } else { "configmap" }
    }

    /// Returns the value of a key, unless it's missing or binary.
    pub fn text(&self, key: &Str) -> Option<&'a str> {
        self.values[self.keys.iter().position(|name| name == key)?]
    }

    /// Returns an existing key with a similar spelling.
    pub fn near(&self, key: &Str) -> Option<&Str> {
        self.keys.iter().find(|name| alike(name, key))
    }

    /// Returns a value as the diagram shows it. `None` is binary data.
    pub fn display(&self, value: Option<&str>) -> String {
        match value {
            _ if self.is_secret() => MASK.into(),
            Some(text) => preview(text),
            None => t!("config-view-binary").into(),
        }
    }

    /// Returns when the object was created.
    pub fn created(&self) -> Option<Instant> {
        Some(self.object?.meta().creation_timestamp?.instant())
    }

    /// Returns the last edit of a key. An earlier object may have had the same name.
    pub fn last_change(&self, key: &str) -> Option<&'a Change> {
        let about = self.cx.about;
        let change = self.cx.world.memory.last_change(about.kind, &about.key, key);
        change.filter(|change| Some(change.at) >= self.created())
    }

    fn recent_change(&self, key: &str) -> Option<&'a Change> {
        self.last_change(key).filter(|change| self.cx.now.since(change.at) < EDIT_SHOWN)
    }

    /// Returns the time since the last edit, if that was recent.
    pub fn since_edit(&self) -> Option<Duration> {
        let last = self.keys.iter().filter_map(|key| self.recent_change(key)).map(|it| it.at).max();
        last.map(|at| self.cx.now.since(at))
    }

    /// Creates the object's item.
    pub fn item(&self) -> Item {
        let about = self.cx.about;
        let Some(object) = self.object else {
            let kind = if self.is_secret() { Kind::Secret } else { Kind::ConfigMap };
            return Item {
                namespace: about.key.namespace.to_string(),
                spoken: format!("{} {}", self.resource(), about.key),
                state: state(StatusIcon::Plain, t!("absent-missing")),
                ..plain(&key_of_subject(about).unwrap_or_default(), kind, &about.key.name)
            };
        };

        let mut item = of_object(object.resource(), &about.key);
        item.facts.push(fact(t!("config-view-keys"), self.keys.len().to_string()));
        if self.is_immutable {
            item.facts.push(fact("immutable", "true"));
        }
        item
    }

    /// Creates an item for each key. `parent` is the key of the object's item.
    pub fn key_items(&self, parent: &str) -> Vec<Item> {
        let entries = self.keys.iter().zip(&self.values);
        entries
            .map(|(name, value)| Item {
                parent: Some(parent.into()),
                ..self.key_item(name, *value)
            })
            .collect()
    }

    fn key_item(&self, name: &str, value: Option<&str>) -> Item {
        let mut item = plain(&item_key(name), Kind::Cell, name);
        let mut model = ConfigKey { value: self.display(value), ..ConfigKey::default() };
        item.facts.push(fact("value", model.value.as_str()));
        item.handles.push(self.value_handle(name, value));

        if self.is_secret() {
            item.facts.push(fact(t!("config-view-read-with"), self.decode_command(name)));
        } else if let Some(text) = value.filter(|text| text.trim_end().contains('\n')) {
            let start = |line: &str| line.replace('\t', "  ").chars().take(LINE_LEN_MAX).collect();
            model.lines = text.lines().take(LINES_MAX).map(start).collect();
        }

        if let Some(change) = self.recent_change(name) {
            item.state = state(StatusIcon::Plain, t!("config-view-changed"));
            item.state.note = t!("config-view-ago", time = spoken(self.cx.now.since(change.at)));
            model.is_changed = true;
            model.was.clone_from(&change.was);
        }
        Item { model: Model::ConfigKey(model), ..item }
    }

    /// Returns the handle that changes a key's value: in a field if it's short, else in the editor.
    fn value_handle(&self, name: &str, value: Option<&str>) -> Handle {
        let target = Target { resource: self.resource(), key: &self.cx.about.key };
        let label = t!("handle-value", key = name);
        let fits_field =
            |text: &&str| text.len() <= FIELD_LEN_MAX && !text.contains(char::is_control);

        let handle = match value.filter(fits_field) {
            Some(text) => {
                let (field, text) =
                    if self.is_secret() { ("stringData", "") } else { ("data", text) };
                let body = format!(r#"{{"{field}":{{{}:{}}}}}"#, json_string(name), Handle::INPUT);
                target.patch(HandleKind::Value, label, &body).editing(text, Syntax::JsonString)
            }
            None => target.handle(
                HandleKind::Value,
                label,
                &["edit", target.resource, &target.key.name],
            ),
        };
        handle.on(name).unless(self.is_immutable.then_some(t!("handle-immutable")))
    }

    /// Returns the command that prints the decoded value of a Secret's key.
    fn decode_command(&self, name: &str) -> String {
        let secret = &self.cx.about.key;
        let place = in_namespace(&secret.namespace);
        let name = name.replace('.', r"\.");
        format!(
            "kubectl get secret {}{place} -o jsonpath='{{.data.{name}}}' | base64 -d",
            secret.name
        )
    }
}
