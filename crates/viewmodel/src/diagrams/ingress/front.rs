//! What lets visitors in, whichever objects say so, and how an Ingress says it.

use api::networking::v1::{Ingress, IngressBackend, IngressClass};
use api::object::Key;
use base::Str;
use i18n::t;
use network::{IpAddr, To};
use protocol::{Answer, Help, Item, StatusIcon};

use crate::diagrams::{DiagramContext, help, in_namespace, marked};
use crate::item::{fact, of_object};
use crate::world::World;

/// How Ingresses named their class before there was a field for it.
const CLASS_ANNOTATION: &str = "kubernetes.io/ingress.class";

/// An Ingress, or a Gateway with the routes that hang on it.
pub struct Front {
    /// Its item.
    pub head: Item,
    /// Where the Services and Secrets are that it names.
    pub namespace: Str,
    /// Where its controller says that it is reached.
    pub door: Option<To>,
    /// The paths that lead on.
    pub ways: Vec<Way>,
    /// Hosts that are reached over HTTPS.
    pub secured: Vec<Secured>,
    /// The Service for what no path is for.
    pub default: Option<Str>,
    /// Why it is served by nobody, as far as the objects say.
    pub unheard: Option<Answer>,
}

/// A host and a path, and where they lead.
pub struct Way {
    /// `shop.example`, `*.shop.example`, or nothing for any host.
    pub host: Str,
    /// The path as the rule has it.
    pub path: Str,
    /// `Prefix`, `Exact` …
    pub kind: Str,
    /// What else a request must have: headers.
    pub headers: Vec<(Str, Str)>,
    /// The Service, unless the rule answers by itself.
    pub service: Option<Str>,
    /// Its port, by number or by name.
    pub port: Port,
    /// Where the rule stands.
    pub text: Place,
    /// Why the rule counts for nothing.
    pub refused: Option<String>,
}

/// A port of a Service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Port {
    /// `80`
    Number(i32),
    /// `http`
    Name(Str),
}

/// A host with the Secret of its certificate.
pub struct Secured {
    /// The host.
    pub host: Str,
    /// The Secret.
    pub secret: Str,
    /// Where its name stands.
    pub text: Place,
}

/// A place in the text of an object that a command can change.
#[derive(Clone)]
pub struct Place {
    /// `ingress`, `httproute`, `gateway`.
    pub kind: &'static str,
    /// The object.
    pub of: Key,
    /// The place, as a JSON patch names it.
    pub at: String,
}

impl Place {
    /// A command that writes something else there, or below.
    pub fn put(&self, label: String, below: &str, value: &str) -> Help {
        self.patch(label, "replace", below, value)
    }

    /// A command that adds something below.
    pub fn add(&self, label: String, below: &str, value: &str) -> Help {
        self.patch(label, "add", below, value)
    }

    /// The rule of an HTTPRoute around one of its backends.
    pub fn rule(&self) -> Place {
        let at = self.at.split("/backendRefs").next().unwrap_or_default().to_owned();
        Place { at, ..self.clone() }
    }

    fn patch(&self, label: String, op: &str, below: &str, value: &str) -> Help {
        let (kind, at, place) = (self.kind, &self.at, in_namespace(&self.of.namespace));
        let change = format!("[{{\"op\":\"{op}\",\"path\":\"{at}{below}\",\"value\":{value}}}]");
        help(
            label,
            format!("kubectl patch {kind} {}{place} --type=json -p '{change}'", self.of.name),
        )
    }
}

impl Way {
    /// `shop.example/api`, or the path alone where all are of one host.
    pub fn name(&self, short: bool) -> String {
        let path = if &*self.path == "/" && !short { "" } else { &self.path };
        let host = host_label(&self.host);
        if short { path.to_owned() } else { format!("{host}{path}") }
    }
}

/// Returns a rule's host as it is displayed. An empty host matches every request.
pub fn host_label(host: &str) -> &str {
    if host.is_empty() { t!("ingress-view-any-host") } else { host }
}

impl Port {
    fn of(backend: &IngressBackend) -> Port {
        let port = backend.service.as_ref().map(|service| &service.port);
        match port {
            Some(port) if port.name.is_empty() => Port::Number(port.number.unwrap_or(0)),
            Some(port) => Port::Name(port.name.clone()),
            None => Port::Number(0),
        }
    }
}

/// The address that a status has.
pub fn door(address: &str) -> Option<To> {
    match address.parse::<IpAddr>() {
        Ok(ip) => Some(To::Ip(ip)),
        Err(_) => (!address.is_empty()).then(|| To::Name(address.into())),
    }
}

/// Where an Ingress is reached.
pub fn door_of(ingress: &Ingress) -> Option<To> {
    let first = ingress.status.load_balancer.ingress.first()?;
    door(if first.ip.is_empty() { &first.hostname } else { &first.ip })
}

/// What an Ingress says.
pub fn of_ingress(look: &DiagramContext<'_>, ingress: &Ingress) -> Front {
    let key = &look.about.key;
    let class = class_of(ingress);
    let mut head = of_object(ingress, key);
    head.facts.push(fact("class", class.unwrap_or_default()));
    let door = door_of(ingress);
    let default = ingress.spec.default_backend.as_ref().and_then(|b| b.service.as_ref());
    Front {
        head,
        namespace: key.namespace.clone(),
        unheard: unheard(look.world, ingress, class, door.is_some()),
        door,
        ways: ways(key, ingress),
        secured: secured(key, ingress),
        default: default.map(|service| service.name.clone()),
    }
}

/// All paths of an Ingress; one without rules has its default backend.
pub fn ways(key: &Key, ingress: &Ingress) -> Vec<Way> {
    let way = |host: &Str, path: &Str, kind: &str, backend: &IngressBackend, at: String| Way {
        host: host.clone(),
        path: if path.is_empty() { base::lit!("/") } else { path.clone() },
        kind: kind.into(),
        headers: Vec::new(),
        service: backend.service.as_ref().map(|service| service.name.clone()),
        port: Port::of(backend),
        text: Place { kind: "ingress", of: key.clone(), at },
        refused: None,
    };
    let mut ways = Vec::new();
    for (r, rule) in ingress.spec.rules.iter().enumerate() {
        for (p, path) in rule.http.iter().flat_map(|http| &http.paths).enumerate() {
            let kind = path.path_type.as_deref().unwrap_or("ImplementationSpecific");
            let at = format!("/spec/rules/{r}/http/paths/{p}/backend/service");
            ways.push(way(&rule.host, &path.path, kind, &path.backend, at));
        }
    }
    if let Some(backend) = ingress.spec.default_backend.as_deref().filter(|_| ways.is_empty()) {
        let at = "/spec/defaultBackend/service".into();
        ways.push(way(&Str::new(), &Str::new(), "default", backend, at));
    }
    ways
}

/// All hosts of an Ingress that have a certificate.
pub fn secured(key: &Key, ingress: &Ingress) -> Vec<Secured> {
    let mut found = Vec::new();
    for (i, tls) in ingress.spec.tls.iter().enumerate() {
        let ruled = ingress.spec.rules.iter().map(|rule| &rule.host);
        let ruled = ruled.filter(|host| tls.hosts.is_empty() && !host.is_empty());
        found.extend(tls.hosts.iter().chain(ruled).map(|host| Secured {
            host: host.clone(),
            secret: tls.secret_name.clone(),
            text: Place {
                kind: "ingress",
                of: key.clone(),
                at: format!("/spec/tls/{i}/secretName"),
            },
        }));
    }
    found
}

fn class_of(ingress: &Ingress) -> Option<&str> {
    let named = ingress.spec.ingress_class_name.as_deref();
    named.or_else(|| ingress.metadata.annotations.text(CLASS_ANNOTATION))
}

/// Why no controller answers for the Ingress at all.
fn unheard(
    world: &World,
    ingress: &Ingress,
    class: Option<&str>,
    has_door: bool,
) -> Option<Answer> {
    let known: Vec<&str> = world.all::<IngressClass>().map(|(key, _)| key.name.as_str()).collect();
    let key = Key::of(&ingress.metadata);
    let classes = Classes { kind: "ingress", field: "ingressClassName", merge: "", known };
    let annotated = ingress.spec.ingress_class_name.is_none();
    match class {
        None if !has_door => {
            Some(classes.refuse(&key, t!("ingress-view-no-class", name = key.name)))
        }
        Some(class) if !annotated && !classes.has(class) => Some(classes.missing(&key, class)),
        _ if !has_door => Some(unserved(&key.name, class.unwrap_or_default())),
        _ => None,
    }
}

/// The classes that an object can name, and how a command names one of them.
pub struct Classes<'a> {
    /// `ingress`, `gateway`.
    pub kind: &'static str,
    /// The field of its spec.
    pub field: &'static str,
    /// What `kubectl patch` needs besides for this kind.
    pub merge: &'static str,
    /// The classes there are.
    pub known: Vec<&'a str>,
}

impl Classes<'_> {
    /// Whether a class is there.
    pub fn has(&self, class: &str) -> bool {
        self.known.contains(&class)
    }

    /// What to say of an object whose class is not there.
    pub fn missing(&self, of: &Key, class: &str) -> Answer {
        let kind = if self.kind == "gateway" { "GatewayClass" } else { "IngressClass" };
        self.refuse(of, t!("ingress-view-missing-class", name = of.name, kind, class))
    }

    /// A sentence, and the command that names the first class there is.
    fn refuse(&self, of: &Key, text: String) -> Answer {
        let Classes { kind, field, merge, known } = self;
        let name = |class: &&str| {
            let (name, place) = (&of.name, in_namespace(&of.namespace));
            let change = format!("{{\"spec\":{{\"{field}\":\"{class}\"}}}}");
            let line = format!("kubectl patch {kind} {name}{place}{merge} -p '{change}'");
            help(t!("ingress-view-use-class", class), line)
        };
        let help = known.first().map(name).into_iter().collect();
        Answer { help, ..marked(StatusIcon::Failed, text) }
    }
}

/// What to say of an object that its controller has not taken up.
pub fn unserved(name: &str, class: &str) -> Answer {
    let text = t!("ingress-view-no-address", name, class);
    marked(StatusIcon::Pending, text)
}
