//! Finds the objects that a lesson's checks, commands and manifests refer to, without running them.

use api::json::Json;
use base::Url;
use cluster::Invocation;
use cluster::invocation::kind_named;

use crate::check::Goal;
use crate::file::{Scenario, TimelineEvent};

/// The kind that stands for a cluster component, as in diagram keys.
pub(super) const COMPONENT: &str = "part";
/// The custom kinds that have a diagram.
const GATEWAY_KINDS: [&str; 2] = ["gateway", "httproute"];
/// The kubectl commands whose first argument is the name of a node.
const NODE_COMMANDS: [&str; 3] = ["cordon", "uncordon", "drain"];
/// The programs that take a URL or host.
const CLIENTS: [&str; 3] = ["curl", "wget", "nslookup"];
/// The words that `kubectl create` takes between a kind and a name.
const SUBTYPES: [&str; 7] =
    ["generic", "tls", "docker-registry", "clusterip", "nodeport", "loadbalancer", "externalname"];

/// A reference to one object, or to several of a kind.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Mention {
    /// The kind in lowercase.
    pub kind: String,
    /// Empty for a cluster-scoped kind.
    pub namespace: String,
    /// Empty if the objects are selected by label, or not at all.
    pub name: String,
    /// Label values, hosts and the names of other objects, which link this one to them.
    pub links: Vec<String>,
}

impl Mention {
    /// Creates a mention. An empty namespace is the default one.
    pub fn new(kind: &str, namespace: &str, name: &str) -> Mention {
        let kind = kind.to_ascii_lowercase();
        let namespace = match namespace {
            _ if api::KINDS.iter().any(|info| info.singular == kind && !info.namespaced) => "",
            "" => "default",
            namespace => namespace,
        };
        Mention { kind, namespace: namespace.into(), name: name.into(), links: Vec::new() }
    }

    /// Parses `kind/name` or `kind/namespace/name`.
    pub fn from_key(key: &str) -> Option<Mention> {
        let (kind, rest) = key.split_once('/')?;
        let (namespace, name) = rest.split_once('/').unwrap_or(("", rest));
        Some(Mention::new(kind, namespace, name))
    }

    /// Returns the object's diagram key, if it has a name.
    pub fn key(&self) -> Option<String> {
        let Mention { kind, namespace, name, .. } = self;
        (!name.is_empty()).then(|| match namespace.as_str() {
            "" => format!("{kind}/{name}"),
            _ => format!("{kind}/{namespace}/{name}"),
        })
    }

    /// Returns whether the objects have the same name, or one refers to the other.
    pub fn is_linked_to(&self, other: &Mention) -> bool {
        let is_linked = self.name == other.name
            || self.links.contains(&other.name)
            || other.links.contains(&self.name);
        is_linked && self.namespace == other.namespace
    }
}

/// Returns the objects that a check is about. URLs are looked up among the `known` objects.
pub(super) fn in_goal(goal: &Goal, known: &[Mention]) -> Vec<Mention> {
    match goal {
        Goal::Expect { object, .. } => in_object(object).into_iter().collect(),
        Goal::History { kind, selector, namespace, name, .. } => {
            let values = selector.split(',').filter_map(|term| term.rsplit_once('='));
            let links = values.map(|(_, value)| value.trim().to_owned()).collect();
            vec![Mention { links, ..Mention::new(kind, namespace, name.as_deref().unwrap_or("")) }]
        }
        Goal::StaysAvailable { name, namespace, .. } => {
            vec![Mention::new("Deployment", namespace, name)]
        }
        Goal::Request { url, host, .. } => {
            behind_url(if host.is_empty() { url } else { host }, "", known).into_iter().collect()
        }
        Goal::Ran { words: text, .. } | Goal::Script { text, .. } => in_script(text, known),
        Goal::Component { name, .. } => vec![Mention::new(COMPONENT, "", name)],
        Goal::Access(access) => vec![Mention::new("RoleBinding", &access.subject.namespace, "")],
        Goal::Connections(connections) => {
            vec![Mention::new("NetworkPolicy", &connections.pods.namespace, "")]
        }
        Goal::All(checks) | Goal::Any(checks) => {
            checks.iter().flat_map(|check| in_goal(&check.goal, known)).collect()
        }
    }
}

/// Returns the objects that an action names, including those in the starter files that it uses.
pub(super) fn in_action(action: &TimelineEvent, lesson: &Scenario) -> Vec<Mention> {
    match action {
        TimelineEvent::Apply(yaml) => in_manifests(yaml),
        TimelineEvent::Run(line) => {
            let is_used = |name: &str| line.split_whitespace().any(|word| word == name);
            let files = lesson.files.iter().filter(|(name, _)| is_used(name));
            files.flat_map(|(_, yaml)| in_manifests(yaml)).chain(in_script(line, &[])).collect()
        }
        TimelineEvent::Fail(_) | TimelineEvent::Fix(_) => vec![Mention::new(COMPONENT, "", "")],
    }
}

/// Returns the namespace of the Pod in which a solution of one `kubectl exec` runs, if it names one.
pub(super) fn exec_namespace(solution: &[TimelineEvent]) -> Option<String> {
    let [TimelineEvent::Run(line)] = solution else { return None };
    let command = Invocation::first_in(line);
    let namespace = command.flag("namespace")?;
    (command.kubectl_verb() == "exec").then(|| namespace.into())
}

/// Returns the objects in YAML. Text that can't be parsed has none.
pub(super) fn in_manifests(yaml: &str) -> Vec<Mention> {
    let documents = manifest::parse(yaml).unwrap_or_default();
    documents.iter().filter_map(|document| in_object(&document.value)).collect()
}

fn in_object(object: &Json) -> Option<Mention> {
    let metadata = |field| object.at(&["metadata", field]).and_then(Json::as_str).unwrap_or("");
    let kind = object.get("kind")?.as_str()?;

    let mut mention = Mention::new(kind, metadata("namespace"), metadata("name"));
    for part in [object.at(&["metadata", "labels"]), object.get("spec")].into_iter().flatten() {
        collect_strings(part, &mut mention.links);
    }
    Some(mention)
}

fn collect_strings(value: &Json, strings: &mut Vec<String>) {
    strings.extend(value.as_str().filter(|text| !text.is_empty()).map(str::to_owned));
    for child in value.items().iter().chain(value.fields().iter().map(|(_, child)| child)) {
        collect_strings(child, strings);
    }
}

/// Returns the known Service, Ingress or HTTPRoute that serves a URL or host for a client in
/// `namespace`.
fn behind_url(url: &str, namespace: &str, known: &[Mention]) -> Option<Mention> {
    let host = Url::parse(url).host;
    let mut labels = host.split('.');
    let service =
        Mention::new("service", labels.clone().nth(1).unwrap_or(namespace), labels.next()?);

    let serves = |object: &&Mention| match object.kind.as_str() {
        "ingress" | "httproute" => {
            host.contains('.') && object.links.iter().any(|link| link == host)
        }
        "service" => object.key() == service.key(),
        _ => false,
    };
    known.iter().rfind(serves).cloned()
}

/// Returns the objects that a script requests or passes to kubectl.
pub(super) fn in_script(script: &str, known: &[Mention]) -> Vec<Mention> {
    let sends_requests = CLIENTS.iter().any(|client| script.contains(client));
    let mut mentions = Vec::new();
    for command in Invocation::all_in(script) {
        // kubectl may be the argument of a program such as `watch` or `ssh`.
        let words = command.flat_words();
        let command = match words.iter().position(|word| word == "kubectl") {
            Some(start) if !command.is_kubectl() => Invocation::parse(&words[start..]),
            _ => command,
        };

        // The Pod that sends a request is only a means, and a dry run leaves nothing to show.
        let is_ignored = (sends_requests && command.verb == "exec") || command.has("dry-run");
        if let Some(start) = words.iter().position(|word| CLIENTS.contains(&word.as_str())) {
            let namespace = command.flag("namespace").unwrap_or("");
            mentions
                .extend(words[start..].iter().find_map(|word| behind_url(word, namespace, known)));
        } else if words.iter().any(|word| word == "etcdctl") {
            mentions.push(Mention::new(COMPONENT, "", "etcd"));
        } else if command.is_kubectl() && !is_ignored {
            mentions.extend(in_kubectl(&command, ""));
        }
    }
    mentions
}

/// Returns the key of the object that a kubectl command names. `namespace` is that of its context.
pub fn object_named_by(command: &Invocation, namespace: &str) -> Option<protocol::Key> {
    in_kubectl(command, namespace)?.key()
}

/// Returns the object of a kubectl command.
pub(crate) fn in_kubectl(command: &Invocation, namespace: &str) -> Option<Mention> {
    // A custom kind is still joined to its name.
    let mut arguments = vec![command.verb.as_str()];
    arguments.extend(command.operands.iter().flat_map(|operand| operand.splitn(2, '/')));

    let (kind, name) = match arguments[..] {
        ["auth", ..] => ("rolebinding", ""),
        ["explain" | "config", ..] => return None,
        ["expose", _, name, ..] => ("service", command.flag("name").unwrap_or(name)),
        ["autoscale", _, name, ..] => ("hpa", command.flag("name").unwrap_or(name)),
        ["run", name, ..] | ["exec" | "logs" | "attach" | "debug", name] => ("pod", name),
        ["logs" | "port-forward", name, _] if singular(name).is_none() => ("pod", name),
        [verb, name] if NODE_COMMANDS.contains(&verb) => ("node", name),
        ["create", kind, subtype, name, ..] if SUBTYPES.contains(&subtype) => (kind, name),
        ["set" | "rollout", _, kind, name, ..] | [_, kind, name, ..] => (kind, name),
        [_, kind] => (kind, ""),
        _ => return None,
    };

    let is_literal = name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '.'));
    let namespace = command.flag("namespace").unwrap_or(namespace);
    let mention = Mention::new(singular(kind)?, namespace, if is_literal { name } else { "" });
    (!namespace.contains('$')).then_some(mention)
}

/// Resolves any of kubectl's names for a kind.
fn singular(name: &str) -> Option<&'static str> {
    let custom = || GATEWAY_KINDS.into_iter().find(|kind| *kind == name.trim_end_matches('s'));
    kind_named(name).map(|info| info.singular).or_else(custom)
}
