//! Splits the fields that an author chose into checks of one fact each, for any kind of object.
//!
//! Names that only connect the parts of a manifest, such as those of containers, ports and volumes,
//! aren't required, because they depend on how the object was created.

use api::json::{Json, items_at, text_at};
use i18n::t;

use super::effects::neighbors;
use super::objects::Subject;
use super::wording::sentence;
use super::{Offer, Suggester};
use crate::{is_among, nested, object, plain};

/// Mappings whose fields make sense only together.
const WHOLE_MAPPINGS: &str =
    "selector podSelector roleRef scaleTargetRef httpGet exec tcpSocket affinity names";
/// Lists in which an additional item grants more access.
const CLOSED_LISTS: &str = "rules subjects ingress egress from to";
const CONTAINER_LISTS: &str = "containers initContainers ephemeralContainers";

/// A value before and after a solution.
#[derive(Clone, Copy)]
pub(super) struct Versions<'a> {
    pub old: Option<&'a Json>,
    pub new: &'a Json,
    /// The part of `new` that the author chose. It's null if there is none.
    pub chosen: &'a Json,
}

impl<'a> Versions<'a> {
    fn field(self, key: &str) -> Versions<'a> {
        let [new, chosen] =
            [self.new, self.chosen].map(|value| value.get(key).unwrap_or(&Json::Null));
        Versions { old: self.old.and_then(|old| old.get(key)), new, chosen }
    }
}

/// Puts a pattern in its place in the object.
type Wrap<'a> = &'a dyn Fn(Json) -> Json;

/// Suggests checks for an object's fields, except the space-separated `covered` ones.
pub(super) fn suggest(
    subject: &Subject,
    root: Versions<'_>,
    covered: &str,
    suggester: &mut Suggester<'_>,
) {
    let name = text_at(root.new, &["metadata", "name"]);
    let mut walker =
        Walker { subject, suggester, covered, name, volumes: Vec::new(), included: Vec::new() };
    walker.mapping("", root, &|pattern| pattern);
}

struct Walker<'a, 'c> {
    subject: &'a Subject,
    suggester: &'a mut Suggester<'c>,
    covered: &'a str,
    /// The object's name.
    name: &'a str,
    /// The chosen volumes of the Pod spec that is being visited.
    volumes: Vec<Json>,
    /// The list items that another check includes, such as the volume of a mount.
    included: Vec<Json>,
}

impl Walker<'_, '_> {
    fn offer(&mut self, fields: &Json, text: Option<String>, offer: Offer) -> bool {
        let text = text.unwrap_or_else(|| sentence(&self.subject.name, fields));
        self.suggester.offer(self.subject.check(fields, Some(text)), offer)
    }

    fn mapping(&mut self, parent: &str, value: Versions<'_>, wrap: Wrap<'_>) {
        if value.new.get("containers").is_some() {
            self.volumes = items_at(value.chosen, &["volumes"]).to_vec();
        }
        let is_container = is_among(parent, CONTAINER_LISTS);
        let has_command = is_container && self.command(value, wrap);
        if is_container {
            self.variable_sources(value, wrap);
        }

        let old = value.old.map(Json::fields).unwrap_or_default();
        let removed = old.iter().filter(|(key, _)| value.new.get(key).is_none());
        for (key, _) in value.new.fields().iter().chain(removed) {
            let is_skipped = is_among(key, self.covered) && matches!(parent, "" | "spec")
                || key == "name" && (is_container || parent == "metadata")
                || key == "selector" && value.new.get("template").is_some()
                || has_command && is_among(key, "command args");
            if !is_skipped {
                self.field(parent, key, value.field(key), &|pattern| wrap(nested(&[key], pattern)));
            }
        }
    }

    fn field(&mut self, parent: &str, key: &str, value: Versions<'_>, wrap: Wrap<'_>) {
        if value.old == Some(value.new) {
            return;
        }

        let shape = if value.new.is_null() { value.old.unwrap_or(value.new) } else { value.new };
        let is_map = is_among(key, "labels annotations data stringData");
        if shape.items().iter().any(Json::is_object) && !is_among(key, CLOSED_LISTS) {
            self.list(key, value, wrap);
        } else if is_map || !value.new.fields().is_empty() && !is_among(key, WHOLE_MAPPINGS) {
            self.mapping(key, value, wrap);
        } else if value.new.is_null() {
            self.offer(&wrap(Json::Null), None, Offer::Required);
        } else if !value.chosen.is_null() {
            // Generators label an object with its own name, each under another key.
            let is_convention = parent == "labels" && value.new.as_str() == Some(self.name)
                || key == "dnsPolicy" && plain(value.new) == "ClusterFirst";
            let offer = if is_convention { Offer::Optional } else { Offer::Required };
            let is_file = value.new.as_str().is_some_and(|text| text.contains('\n'));
            let text = is_file.then(|| t!("suggest-key-contents", name = self.subject.name, key));
            self.offer(&wrap(pattern(key, value.chosen)), text, offer);
        }
    }

    fn list(&mut self, key: &str, value: Versions<'_>, wrap: Wrap<'_>) {
        let old_items = value.old.map(Json::items).unwrap_or_default();
        let new_items = value.new.items();

        for (new, chosen) in new_items.iter().zip(value.chosen.items()) {
            if chosen.is_null() || old_items.contains(new) || self.included.contains(chosen) {
                continue;
            }
            if !is_among(key, CONTAINER_LISTS) {
                self.item(key, chosen, &|pattern| wrap(vec![pattern].into()));
                continue;
            }

            let old = old_items.iter().find(|old| old.get("name") == new.get("name"));
            self.mapping(key, Versions { old, new, chosen }, &|mut pattern| {
                if new_items.len() > 1 || key != "containers" {
                    pattern.fields_mut().insert(0, ("name".into(), text_at(new, &["name"]).into()));
                }
                wrap(vec![pattern].into())
            });
        }

        for identity in old_items.iter().filter_map(identity) {
            let is_managed = text_at(&identity, &["key"]).starts_with("node.kubernetes.io/")
                || text_at(&identity, &["name"]).starts_with("kube-api-access-");
            let is_renamed = is_among(key, CONTAINER_LISTS) && old_items.len() == new_items.len();
            if !is_managed && !is_renamed {
                let item =
                    identity.fields().first().map(|(_, value)| plain(value)).unwrap_or_default();
                let text = t!("suggest-item-removed", name = self.subject.name, item, list = key);
                let absent = nested(&["$not"], vec![identity].into());
                self.offer(&wrap(absent), Some(text), Offer::Required);
            }
        }
    }

    fn item(&mut self, list: &str, chosen: &Json, wrap: Wrap<'_>) {
        let name = &self.subject.name;
        let mut item = chosen.clone();
        let label =
            if is_among(list, "ports volumes volumeMounts") { item.remove("name") } else { None };
        let mut item = pattern("", &item);

        let mut text = None;
        if list == "volumeMounts"
            && let Some(volume) =
                self.volumes.iter().find(|volume| volume.get("name") == label.as_ref())
        {
            self.included.push(volume.clone());
            let mut volume = volume.clone();
            volume.remove("name");
            item.set("$volume", pattern("", &volume));
        } else if let Some((port, target)) = chosen.get("port").zip(chosen.get("targetPort")) {
            if let Some(node_port) = item.remove("nodePort") {
                let text = t!("suggest-node-port", name, port = node_port);
                self.offer(&wrap(nested(&["nodePort"], node_port)), Some(text), Offer::Required);
            }
            let protocol = chosen.get("protocol").map(plain).filter(|protocol| protocol != "TCP");
            let port =
                protocol.map_or_else(|| plain(port), |protocol| format!("{port}/{protocol}"));
            text = Some(t!("suggest-port", name, port, target = plain(target)));
        }
        self.offer(&wrap(item), text, Offer::Required);

        if list == "ports"
            && let Some(label) = label
        {
            let text = t!("suggest-port-name", name, port = plain(&label));
            self.offer(&wrap(nested(&["name"], label)), Some(text), Offer::Optional);
        }
    }

    /// Suggests that a container gets variables from a ConfigMap or Secret, with `env` or `envFrom`.
    fn variable_sources(&mut self, container: Versions<'_>, wrap: Wrap<'_>) {
        for list in ["env", "envFrom"] {
            let items = container.field(list);
            for (new, chosen) in items.new.items().iter().zip(items.chosen.items()) {
                if !chosen.is_null() && self.variable_source(new, wrap) {
                    self.included.push(chosen.clone());
                }
            }
        }
    }

    /// Returns whether an item of `env` or `envFrom` has a check that accepts the other form too.
    fn variable_source(&mut self, item: &Json, wrap: Wrap<'_>) -> bool {
        let is_secret = item.get("secretRef").or(item.at(&["valueFrom", "secretKeyRef"])).is_some();
        let (kind, whole, single) = if is_secret {
            ("Secret", "secretRef", "secretKeyRef")
        } else {
            ("ConfigMap", "configMapRef", "configMapKeyRef")
        };
        let Some(reference) = item.get(whole).or(item.at(&["valueFrom", single])) else {
            return false;
        };
        let source = text_at(reference, &["name"]);

        // Each variable, with its key.
        let mut variables: Vec<(String, String)> = Vec::new();
        let prefix = text_at(item, &["prefix"]);
        if let Some(key) = reference.get("key") {
            variables.push((text_at(item, &["name"]).into(), plain(key)));
        } else {
            let sources = neighbors(
                &nested(&["metadata", "namespace"], self.subject.namespace().into()),
                kind,
                self.suggester,
            );
            let stored =
                sources.iter().find(|stored| text_at(stored, &["metadata", "name"]) == source);
            let data = stored.and_then(|stored| stored.get("data")).map(Json::fields);
            for (key, _) in data.unwrap_or_default() {
                variables.push((format!("{prefix}{key}"), key.to_string()));
            }
        }
        let Some((variable, key)) = variables.first() else { return false };

        let env = variables.iter().map(|(variable, key)| {
            let reference = object(&[("name", source.into()), ("key", key.as_str().into())]);
            object(&[
                ("name", variable.as_str().into()),
                ("valueFrom", nested(&[single], reference)),
            ])
        });
        let mut forms = vec![nested(&["env"], env.collect())];
        // `envFrom` can put a prefix before a key, but can't rename it.
        if let Some(prefix) = variable.strip_suffix(key.as_str()) {
            let mut item = nested(&[whole, "name"], source.into());
            item.set("prefix", if prefix.is_empty() { Json::Null } else { prefix.into() });
            forms.push(nested(&["envFrom"], vec![item].into()));
        }

        let names: Vec<&str> = variables.iter().map(|(variable, _)| variable.as_str()).collect();
        let name = &self.subject.name;
        let text = t!("suggest-variable-source", name, variables = names.join(", "), kind, source);
        let forms = forms.into_iter().map(|form| self.subject.check(&wrap(form), None));
        let check = object(&[("any", forms.collect()), ("text", text.into())]);
        self.suggester.offer(check, Offer::Required)
    }

    /// Suggests a container's command line, however it's divided into `command` and `args`.
    fn command(&mut self, container: Versions<'_>, wrap: Wrap<'_>) -> bool {
        let words = items_at(container.chosen, &["command"])
            .iter()
            .chain(items_at(container.chosen, &["args"]));
        let words: Vec<String> = words.map(plain).collect();
        let line = match &words[..] {
            [] => return false,
            [shell, flag, script] if shell.ends_with("sh") && flag == "-c" => script.clone(),
            _ => words.join(" "),
        };
        self.offer(&wrap(nested(&["$command"], line.into())), None, Offer::Required)
    }
}

/// Returns the field that tells a list item from the others.
fn identity(item: &Json) -> Option<Json> {
    let mut keys = ["mountPath", "port", "containerPort", "name", "key", "host"].into_iter();
    keys.find_map(|key| Some(object(&[(key, item.get(key)?.clone())])))
}

/// Converts chosen fields to a pattern, in which selectors and lists of values allow no additions.
fn pattern(key: &str, chosen: &Json) -> Json {
    let exactly = |value| nested(&["$exactly"], value);
    match chosen {
        Json::Object(fields) if fields.is_empty() && key.ends_with("Selector") => {
            exactly(Json::object())
        }
        Json::Object(fields) if fields.is_empty() => nested(&["$not"], Json::Null),
        Json::Object(fields) => {
            fields.iter().map(|(key, value)| (key.clone(), pattern(key, value))).collect()
        }
        Json::Array(items) => {
            let patterns =
                items.iter().filter(|item| !item.is_null()).map(|item| pattern("", item));
            let is_closed =
                is_among(key, CLOSED_LISTS) || key == "ports" || !items.iter().any(Json::is_object);
            if is_closed && key != "command" {
                exactly(patterns.collect())
            } else {
                patterns.collect()
            }
        }
        // Whether a file ends with a newline depends on the editor.
        Json::Str(text) if text.ends_with('\n') => {
            nested(&["$anyOf"], vec![chosen.clone(), text.trim_end().into()].into())
        }
        _ => chosen.clone(),
    }
}
