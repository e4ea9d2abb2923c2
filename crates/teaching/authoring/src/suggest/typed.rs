//! Separates what the author typed from what kubectl, the API server and controllers filled in.

use api::json::{Json, items_at, text_at};
use api::{Key, KindInfo, Object};
use base::path::base_name;
use base::{BTreeSet, Str};
use cluster::Cluster;

use crate::run_specific::is_run_specific;
use crate::{commands, is_among, plain, start};

/// Fields that the cluster allocates or fills in, unless they are given.
const ASSIGNED: &str = "clusterIP nodePort healthCheckNodePort nodeName volumeName storageClassName \
    serviceAccountName ingressClassName priority preemptionPolicy";
/// Fields that only repeat others, or are never the author's.
const IGNORED: &str = "clusterIPs ipFamilies ipFamilyPolicy serviceAccount claimRef finalizers \
    creationTimestamp timeAdded tls.crt tls.key";
/// Fields that a command implies without spelling out their values.
const IMPLIED: &str = "resources apiGroups kind unschedulable averageUtilization \
    targetCPUUtilizationPercentage configMapKeyRef secretKeyRef";

/// What the author wrote about one object.
#[derive(Default)]
pub(super) struct Typed {
    /// The manifest that was applied last, if any.
    manifest: Option<Json>,
    /// The other commands that wrote the object, and the files that they name.
    text: String,
    /// The words of `text`, in lowercase and without dashes.
    words: BTreeSet<String>,
    /// The file or command that wrote the object last.
    pub source: String,
}

/// A step from a value to one of its children.
#[derive(Clone)]
enum Segment {
    Key(Str),
    Index(usize),
}

impl Typed {
    /// Adds a command that wrote the object.
    pub fn add(&mut self, line: &str, kind: &KindInfo, key: &Key, cluster: &Cluster) {
        self.source = commands::label(line);
        let mut inputs = input_files(line, cluster);
        inputs.extend(commands::stdin(line).map(|text| (self.source.clone(), text.into())));

        for (name, text) in &inputs {
            for document in manifest::parse(text).unwrap_or_default() {
                let mut objects =
                    items_at(&document.value, &["items"]).iter().chain([&document.value]);
                if let Some(manifest) = objects.find(|object| start::is_object(object, kind, key)) {
                    self.manifest = Some(manifest.clone());
                    self.source.clone_from(name);
                    return;
                }
            }
        }

        for text in inputs.iter().map(|(_, text)| text.as_str()).chain([line]) {
            self.text += &format!("{text}\n");
            for word in text.split(|c: char| !c.is_alphanumeric() && c != '-' && c != '.') {
                // `image.tag` names two fields, but `1.27` isn't two numbers.
                let is_number = word.starts_with(|c: char| c.is_ascii_digit());
                self.words.extend(word.split(|c| c == '.' && !is_number).map(normalized));
            }
        }
    }

    /// Returns whether a command other than applying a manifest has this text as whole words.
    pub fn has(&self, value: &str) -> bool {
        self.words.contains(&normalized(value)) && !value.is_empty()
            || value.contains(|c: char| !c.is_alphanumeric() && c != '-')
                && self.text.contains(value)
    }

    /// Returns the fields of `object` that the author chose. If it existed `before`, that includes
    /// any value that isn't a default: `kubectl rollout undo` changes fields without naming them.
    pub fn select(&self, kind: &'static KindInfo, object: &Json, before: Option<&Json>) -> Json {
        let mut selection = Selection { typed: self, kind, object, before, path: Vec::new() };
        selection.visit(object, self.manifest.as_ref()).unwrap_or_else(Json::object)
    }
}

fn normalized(word: &str) -> String {
    word.replace('-', "").to_ascii_lowercase()
}

/// Returns the name and text of the files that a command names, or that are in a directory it applies.
fn input_files(line: &str, cluster: &Cluster) -> Vec<(String, Str)> {
    let mut files = Vec::new();
    for word in line.lines().next().unwrap_or_default().split([' ', '=', ',']) {
        let path = cluster.terminal_path(word.trim_matches(['\'', '"']));
        files.extend(cluster.read_file(&path).map(|text| (base_name(&path).into(), text)));
    }

    for command in commands::last_run(cluster) {
        let Some(directory) = command.flag("filename").or(command.flag("kustomize")) else {
            continue;
        };
        let prefix = cluster.terminal_path(directory) + "/";
        for (name, text) in cluster.home_files() {
            if cluster.terminal_path(&format!("~/{name}")).starts_with(&prefix) {
                files.push((base_name(&name).into(), text));
            }
        }
    }
    files
}

struct Selection<'a> {
    typed: &'a Typed,
    kind: &'static KindInfo,
    object: &'a Json,
    before: Option<&'a Json>,
    path: Vec<Segment>,
}

impl Selection<'_> {
    /// Returns the chosen part of `value`. `written` is what the manifest has in its place.
    fn visit(&mut self, value: &Json, written: Option<&Json>) -> Option<Json> {
        let is_injected = text_at(value, &["name"]).starts_with("kube-api-access-")
            || text_at(value, &["key"]).starts_with("node.kubernetes.io/") && written.is_none();
        if is_injected || is_among(self.key(0), IGNORED) && !self.is_in_map() {
            return None;
        }

        let mut fields = Vec::new();
        for (key, child) in value.fields() {
            let written = written.and_then(|written| match key.as_str() {
                "stringData" => written.get(key).or(written.get("data")),
                _ => written.get(key),
            });
            self.path.push(Segment::Key(key.clone()));
            fields.extend(self.visit(child, written).map(|child| (key.clone(), child)));
            self.path.pop();
        }
        if !value.fields().is_empty() {
            return (!fields.is_empty()).then_some(Json::Object(fields));
        }

        if !value.items().iter().any(Json::is_object) {
            let is_empty_default = written.is_some() && value.is_object() && self.is_default(value);
            let is_chosen = written.is_some() && !is_empty_default || self.is_chosen(value);
            let is_stable = !is_run_specific(&plain(value)) || written == Some(value);
            return (is_chosen && (is_stable || self.typed.has(&plain(value))))
                .then(|| value.clone());
        }

        // An item without chosen fields stays as a null, so that the indexes still match.
        let mut items = Vec::new();
        let written = written.map(Json::items).unwrap_or_default();
        for (index, item) in value.items().iter().enumerate() {
            let has_name = |other: &&Json| other.get("name") == item.get("name");
            let mut written_item = written.get(index).filter(has_name);
            if written_item.is_none() && item.get("name").is_some() {
                written_item = written.iter().find(has_name);
            }
            self.path.push(Segment::Index(index));
            items.push(self.visit(item, written_item).unwrap_or(Json::Null));
            self.path.pop();
        }
        items.iter().any(|item| !item.is_null()).then_some(Json::Array(items))
    }

    /// Returns whether the author chose a value that no manifest has.
    fn is_chosen(&self, value: &Json) -> bool {
        let key = self.key(0);
        let names_key = self.typed.has(key);
        let names_value = match value {
            Json::Array(items) => items.iter().any(|item| self.typed.has(&plain(item))),
            // Helm and Kustomize take the tag apart from the name.
            Json::Str(image) if key == "image" => {
                image.rsplit(':').next().is_some_and(|tag| self.typed.has(tag))
            }
            _ => self.typed.has(&plain(value)),
        };

        if is_among(self.key(1), "labels annotations") {
            return ["=", ":", "\":"]
                .iter()
                .any(|end| self.typed.text.contains(&format!("{key}{end}")));
        }
        if self.is_in_map() {
            return names_key || self.before.is_some() || self.typed.text.contains("--from-");
        }
        if is_among(key, ASSIGNED) {
            return names_value && plain(value) != "default" && plain(value) != "0";
        }
        let is_service_port = self.kind.kind == "Service" && is_among(key, "port targetPort");
        let is_wildcard_path = key == "pathType" && self.typed.text.contains('*');
        if names_key && names_value
            || is_service_port
            || is_wildcard_path
            || self.key(1) == "selector"
        {
            return true;
        }

        let existed = self.before.is_some_and(|before| self.find(before).is_some());
        let is_implied = is_among(key, IMPLIED) && self.typed.manifest.is_none();
        existed && !value.is_object()
            || (names_value || is_implied || self.before.is_some()) && !self.is_default(value)
    }

    /// Returns whether the current key is the user's own, as in a ConfigMap's `data`.
    fn is_in_map(&self) -> bool {
        is_among(self.key(1), "data stringData binaryData hard limits requests")
            && !self.key(0).starts_with("tls.")
    }

    /// Returns the key this many levels above the current value.
    fn key(&self, levels: usize) -> &str {
        match self.path.iter().rev().nth(levels) {
            Some(Segment::Key(key)) => key,
            _ => "",
        }
    }

    fn find<'j>(&self, root: &'j Json) -> Option<&'j Json> {
        self.path.iter().try_fold(root, |value, segment| match segment {
            Segment::Key(key) => value.get(key),
            Segment::Index(index) => value.items().get(*index),
        })
    }

    /// Returns whether the API server would fill in the current value if it were missing.
    fn is_default(&self, value: &Json) -> bool {
        let Some((Segment::Key(key), parents)) = self.path.split_last() else { return false };
        if key.ends_with("Selector") {
            return false;
        }

        let mut without = self.object.clone();
        let parent = parents.iter().try_fold(&mut without, |value, segment| match segment {
            Segment::Key(key) => value.get_mut(key),
            Segment::Index(index) => value.as_array_mut()?.get_mut(*index),
        });
        parent.and_then(|parent| parent.remove(key));

        let mut defaulted = Object::decode(self.kind, without, &mut Default::default());
        apiserver::defaults::apply(&mut defaulted);
        key != "emptyDir" && self.find(&defaulted.to_json()) == Some(value)
    }
}
