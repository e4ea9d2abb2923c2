//! An object in a kustomization, with the identities that it has had, and the selectors that match it.

use std::fmt;

use api::selector::Selector;
use api::{Json, KINDS};

use crate::failure::{Failure, Result, fail};
use crate::json_ext::{JsonExt, put, scalar};

/// An object being transformed by kustomizations.
#[derive(Debug, Default)]
pub(super) struct Resource {
    pub object: Json,
    /// The previous identities, oldest first. Patches and references may use any of them.
    pub previous: Vec<Id>,
    /// The name prefixes that were added, innermost first.
    pub prefixes: Vec<String>,
    /// The name suffixes that were added, innermost first.
    pub suffixes: Vec<String>,
    /// Whether the name gets a content hash as its suffix.
    pub is_hashed: bool,
    /// The entries of `vars` that take their value from this object.
    pub vars: Vec<Json>,
}

/// What identifies an object.
#[derive(Clone, Debug)]
pub(super) struct Id {
    pub group: String,
    pub version: String,
    pub kind: String,
    pub namespace: String,
    pub name: String,
}

impl Resource {
    pub fn new(object: Json) -> Resource {
        Resource { object, ..Resource::default() }
    }

    /// Converts the documents of a file, and the items of the lists among them.
    pub fn from_documents(documents: Vec<Json>, source: &str) -> Result<Vec<Resource>> {
        let mut resources = Vec::new();
        for document in documents {
            if document.text("kind").ends_with("List") && document.get("items").is_some() {
                let items = document.list("items").to_vec();
                resources.extend(Resource::from_documents(items, source)?);
                continue;
            }
            if document.is_object() && document.fields().is_empty() {
                continue;
            }

            if let Some(field) = ["kind", "metadata.name"].iter().find(|path| !document.has(path)) {
                return fail(format!(
                    "accumulating resources from '{source}': missing {field} in object"
                ));
            }
            resources.push(Resource::new(document));
        }
        Ok(resources)
    }

    /// Returns the finished object. Kustomize keeps its own state in annotations, so it rewrites
    /// them as strings and drops an empty map.
    pub fn into_object(mut self) -> Json {
        let metadata = self.object.entry("metadata");
        let annotations = metadata.remove("annotations").unwrap_or_default();
        for (key, value) in annotations.fields() {
            metadata.entry("annotations").set(key.clone(), scalar(value));
        }
        self.object
    }

    pub fn kind(&self) -> &str {
        self.object.text("kind")
    }

    pub fn name(&self) -> &str {
        self.object.text("metadata.name")
    }

    pub fn id(&self) -> Id {
        Id::of(&self.object)
    }

    /// Returns every identity, from the original to the current one.
    pub fn ids(&self) -> impl Iterator<Item = Id> {
        self.previous.iter().cloned().chain([self.id()])
    }

    /// Returns whether the object has, or once had, an identity.
    pub fn has_id(&self, id: &Id) -> bool {
        self.ids().any(|candidate| candidate.is(id))
    }

    /// Records the current identity, before a step that may change it.
    pub fn remember_id(&mut self) {
        self.previous.push(self.id());
    }

    pub fn rename(&mut self, name: String) {
        self.remember_id();
        put(&mut self.object, "metadata.name", name);
    }

    /// Returns whether a patch's `target` selects the object, by its original or current identity.
    pub fn is_target(&self, target: &Json) -> Result<bool> {
        let current = self.id();
        let original = self.previous.first().unwrap_or(&current);
        let either = |field: &str, part: fn(&Id) -> &str| -> Result<bool> {
            let pattern = target.text(field);
            Ok(matches(pattern, part(original))? || matches(pattern, part(&current))?)
        };

        Ok(current.has_type(target)?
            && either("name", |id| &id.name)?
            && either("namespace", Id::effective_namespace)?
            && self.has_metadata(target)?)
    }

    /// Returns whether a selector's patterns match any identity of the object.
    pub fn is_identified_by(&self, selector: &Json) -> Result<bool> {
        for id in self.ids() {
            if id.has_type(selector)?
                && matches(selector.text("name"), &id.name)?
                && matches(selector.text("namespace"), id.effective_namespace())?
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns whether the object matches a `labelSelector` and an `annotationSelector`.
    pub fn has_metadata(&self, selector: &Json) -> Result<bool> {
        for (field, path) in
            [("labelSelector", "metadata.labels"), ("annotationSelector", "metadata.annotations")]
        {
            let requirements = Selector::parse(selector.text(field))
                .map_err(|error| Failure::Plain(error.to_string()))?;
            if !requirements.matches(|key| self.object.look(path).get(key)?.as_str()) {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

impl Id {
    pub fn of(object: &Json) -> Id {
        let api_version = object.text("apiVersion");
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        Id {
            group: group.into(),
            version: version.into(),
            kind: object.text("kind").into(),
            namespace: object.text("metadata.namespace").into(),
            name: scalar(object.look("metadata.name")),
        }
    }

    /// Returns whether two identities are the same. No namespace is the same as `default`.
    pub fn is(&self, other: &Id) -> bool {
        self.name == other.name
            && self.kind == other.kind
            && self.group == other.group
            && self.version == other.version
            && self.effective_namespace() == other.effective_namespace()
    }

    /// Returns whether the kind has no namespace. Kustomize assumes that custom resources have one.
    pub fn is_cluster_scoped(&self) -> bool {
        match KINDS.iter().find(|kind| kind.kind == self.kind && kind.group == self.group) {
            Some(kind) => !kind.namespaced,
            None => matches!(self.kind.as_str(), "APIService" | "PodSecurityPolicy"),
        }
    }

    /// Returns the namespace, which is empty only for cluster-scoped kinds.
    pub fn effective_namespace(&self) -> &str {
        match self.namespace.as_str() {
            _ if self.is_cluster_scoped() => "",
            "" => "default",
            namespace => namespace,
        }
    }

    fn has_type(&self, selector: &Json) -> Result<bool> {
        Ok(matches(selector.text("kind"), &self.kind)?
            && matches(selector.text("group"), &self.group)?
            && matches(selector.text("version"), &self.version)?)
    }
}

/// Formats the identity as Kustomize does: `Deployment.v1.apps/web.[noNs]`.
impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Id { group, version, kind, namespace, name } = self;
        let group = if group.is_empty() { "[noGrp]" } else { group };
        let version = if version.is_empty() { "[noVer]" } else { version };
        let namespace = if namespace.is_empty() { "[noNs]" } else { namespace };
        write!(f, "{kind}.{version}.{group}/{name}.{namespace}")
    }
}

/// Returns whether a regular expression matches all of `text`. An empty one matches everything.
pub(super) fn matches(pattern: &str, text: &str) -> Result<bool> {
    if pattern.is_empty() || pattern == text {
        return Ok(true);
    }

    // Most patterns are plain names, and compiling them for every object would be slow.
    if !pattern.contains(['*', '+', '?', '|', '[', '(', '{', '\\', '^', '$']) {
        let is_same = |(wanted, actual)| wanted == b'.' || wanted == actual;
        return Ok(pattern.len() == text.len() && pattern.bytes().zip(text.bytes()).all(is_same));
    }
    base::go_regex::matches(&format!("^(?:{pattern})$"), text).map_err(Failure::Plain)
}
