//! Finds the manifests that a slide shows, and that the deck's commands leave alone.

use api::Json;
use base::BTreeSet;
use cluster::invocation::kind_named;
use protocol::{ChapterSection, TextNode, YamlToken};

use super::visible_blocks;
use crate::commands::{self, has_word};
use crate::files::is_among;

/// A command that applies a file is taken to mean the manifests on this many slides, up to its own.
const SLIDES_IN_REACH: usize = 4;
const DEFAULT_NAMESPACE: &str = "default";
const INITIAL_NAMESPACES: &str = "default kube-system kube-public kube-node-lease";

/// The fields that an update can't change, as a kind and a path. Few fields in the `spec` of a Pod or a
/// Job can change, so it counts as a whole.
///
/// A PersistentVolumeClaim isn't listed, because deleting one waits for every Pod that uses it.
const IMMUTABLE_FIELDS: &[(&str, &[&str])] = &[
    ("pod", &["spec"]),
    ("job", &["spec"]),
    ("daemonset", &["spec", "selector"]),
    ("deployment", &["spec", "selector"]),
    ("replicaset", &["spec", "selector"]),
    ("statefulset", &["spec", "podManagementPolicy"]),
    ("statefulset", &["spec", "selector"]),
    ("statefulset", &["spec", "serviceName"]),
    ("statefulset", &["spec", "volumeClaimTemplates"]),
];

/// What a deck's own commands do that could collide with applying a manifest.
pub(crate) struct DeckCommands<'a> {
    /// The indexes of the sections with a command that applies a file.
    applying_sections: BTreeSet<usize>,
    /// The kind that each command creates, paired with each of its words, one of which is the name.
    created: BTreeSet<(&'a str, &'a str)>,
}

/// A manifest that gets a press.
#[derive(Clone)]
pub(super) struct OwnManifest {
    pub text: String,
    /// The kind in lowercase and the name of its first object, such as `pod-web`.
    pub stem: String,
    /// The namespaces of its objects that neither a cluster, the manifest itself nor one of the deck's
    /// commands provides.
    pub missing_namespaces: BTreeSet<String>,
    /// Its objects, each with the values of its immutable fields.
    pub objects: Vec<(ObjectId, ImmutableValues)>,
}

/// Identifies an object in a deck's cluster.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ObjectId {
    /// The singular name of the kind, in lowercase.
    kind: &'static str,
    namespace: String,
    name: String,
}

/// The value of each of a kind's [`IMMUTABLE_FIELDS`].
pub(super) type ImmutableValues = Vec<Option<Json>>;

impl ObjectId {
    /// Returns the ID of a Namespace object.
    pub fn of_namespace(name: &str) -> ObjectId {
        ObjectId { kind: "namespace", namespace: DEFAULT_NAMESPACE.into(), name: name.into() }
    }
}

impl<'a> DeckCommands<'a> {
    pub fn read(nodes: &'a [TextNode], sections: &[ChapterSection]) -> DeckCommands<'a> {
        let mut applying_sections = BTreeSet::new();
        let mut created = BTreeSet::new();
        for (index, section) in sections.iter().enumerate() {
            for node in visible_blocks(&nodes[section.text.clone()]) {
                let TextNode::Commands(block) = node else { continue };
                for words in block.script.lines().map(commands::words) {
                    if has_word(&words, "apply create") && has_word(&words, "-f --filename -k") {
                        applying_sections.insert(index);
                    } else if let Some(kind) = created_kind(&words) {
                        created.extend(words.into_iter().map(|word| (kind, word)));
                    }
                }
            }
        }
        DeckCommands { applying_sections, created }
    }

    /// Reads a block of the section with this index, if it has whole objects of built-in kinds that no
    /// command seems to create.
    pub(super) fn own_manifest(&self, node: &TextNode, section: usize) -> Option<OwnManifest> {
        let TextNode::Yaml { tokens, is_manifest: true, .. } = node else { return None };
        let text = YamlToken::file_text(tokens);
        let is_template = text.contains("{{") || !commands::named_placeholders(&text).is_empty();
        let mut appliers = self.applying_sections.range(section..section + SLIDES_IN_REACH);
        if is_template || appliers.next().is_some() {
            return None;
        }

        let mut objects = Vec::new();
        for document in manifest::parse(&text).ok()? {
            let field = |path: &[&str]| document.value.at(path).and_then(Json::as_str);
            let kind = kind_named(field(&["kind"])?)?.singular;
            let name = field(&["metadata", "name"])?;
            if self.created.contains(&(kind, name)) {
                return None;
            }

            let namespace = field(&["metadata", "namespace"]).unwrap_or(DEFAULT_NAMESPACE);
            let id = ObjectId { kind, namespace: namespace.into(), name: name.into() };
            objects.push((id, immutable_values(kind, &document.value)));
        }

        let mut missing_namespaces = BTreeSet::new();
        for (ObjectId { namespace, .. }, _) in &objects {
            let is_provided = is_among(namespace, INITIAL_NAMESPACES)
                || self.created.contains(&("namespace", namespace.as_str()))
                || objects.iter().any(|(id, _)| *id == ObjectId::of_namespace(namespace));
            if !is_provided {
                missing_namespaces.insert(namespace.clone());
            }
        }

        let (ObjectId { kind, name, .. }, _) = objects.first()?;
        Some(OwnManifest { text, stem: format!("{kind}-{name}"), missing_namespaces, objects })
    }
}

fn immutable_values(kind: &str, object: &Json) -> ImmutableValues {
    let fields = IMMUTABLE_FIELDS.iter().filter(|(owner, _)| *owner == kind);
    fields.map(|(_, path)| object.at(path).cloned()).collect()
}

/// Returns the singular name of the kind that a command creates without a file.
fn created_kind(words: &[&str]) -> Option<&'static str> {
    let verb = words.iter().position(|word| is_among(word, "create run expose"))?;
    match words[verb] {
        "run" => Some("pod"),
        "expose" => Some("service"),
        _ => words[verb..].iter().find_map(|word| Some(kind_named(word)?.singular)),
    }
}
