//! The API server: the stages of one request.

mod mutation;
mod stages;

use std::sync::Arc;

use api::core::v1::{Namespace, Pod};
use api::object::{Key, Kind as _};
use cluster::ComponentKind;
use cluster::decisions::{
    ApiRequest, Credential, Decision, Query, Report, RequestReport, Stage, Topic,
};
use i18n::t;
use protocol::model::inside::api_server::{
    Outcome, Part, REJECTION, REQUEST, Request, SENDER, STORE,
};
use protocol::{Answer, Handle, HandleKind, Item, Kind, Model, State, StatusIcon, Syntax, View};

use super::etcd::{PREFIX, free_name, has_quorum, path_of};
use super::outage::Outage;
use super::{Inside, Picture, no_decision};
use crate::diagrams::bounded::is_system;
use crate::diagrams::{marked, says};
use crate::item::{
    component_key, fact, key_of, kind_of, of_object, of_pod, plain, reference, state,
};

/// The most characters of an error message that are sent.
const MESSAGE_MAX: usize = 400;
/// The user that the handle's field starts with.
const SAMPLE_USER: &str = "jane";

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let steps = Query::all(Topic::ApiServer).notable();

    // These are asked during an outage too, so that they stay tracked.
    let decision = choose(inside, &steps);
    // kubectl expects a 404 whenever it checks for an object, as `apply` and `replace --force` do.
    let rejection =
        inside.latest(steps.clone().failed().filter("not 404".to_owned(), |decision| {
            request_of(decision).is_some_and(|request| request.stages.code != 404)
        }));

    let is_served = inside.pinned.is_some() || Outage::of_cluster(inside).is_none();
    let request = if is_served { decision.as_deref().and_then(request_of) } else { None };
    let Some(request) = request else {
        let mut items = vec![sender(inside, None), store(inside, None)];
        items.extend(stages::idle_items());
        return Picture { items, ..Picture::new(no_decision(View::ApiServer), steps) };
    };

    let report = &request.stages;
    let changes = mutation::changes(report);
    let mut items = vec![sender(inside, Some(report)), request_item(REQUEST, report)];
    items.push(object(inside, report));
    items.extend(stages::items(report, &changes));
    items.push(store(inside, Some(report)));
    items.extend(watchers(request));

    if report.refusal.is_none()
        && let Some(rejected) = rejection.as_deref().and_then(request_of)
    {
        items.push(request_item(REJECTION, &rejected.stages));
    }

    let answer = summary(report, !changes.is_empty());
    Picture { items, decision, ..Picture::new(answer, steps) }
}

/// Returns the user's latest request, or else the most instructive one of a component.
fn choose(inside: &Inside<'_>, notable: &Query) -> Option<Arc<Decision>> {
    let creates_pod = |decision: &Decision| {
        request_of(decision).is_some_and(|request| is_pod_creation(&request.stages))
    };

    // A search for a creation that never happened would replay the whole run.
    let world = inside.cx.world;
    let mut namespaces = world.keys("Namespace").filter(|key| !is_system(&key.name));
    let has_pods = namespaces.any(|key| world.within::<Pod>(&key.name).next().is_some());
    let creation = has_pods.then(|| notable.clone().filter("creates a Pod".into(), creates_pod));

    inside.decision(
        [Some(notable.clone().by_user()), creation, Some(notable.clone())].into_iter().flatten(),
    )
}

fn request_of(decision: &Decision) -> Option<&ApiRequest> {
    match &decision.report {
        Report::ApiRequest(request) => Some(request),
        _ => None,
    }
}

fn is_pod_creation(report: &RequestReport) -> bool {
    report.verb == "create" && report.kind == Some(Pod::INFO) && report.subresource.is_empty()
}

fn summary(report: &RequestReport, is_mutated: bool) -> Answer {
    if report.refusal.is_some() {
        let status = status_line(report.code);
        return marked(StatusIcon::Failed, stages::refusal_summary(report, &status));
    }

    let has_passed_all = stages::outcomes(report).iter().all(|it| *it == Outcome::Passed);
    let is_read = report.is_read() && !report.has_passed(Stage::ValidatingAdmission);
    says(match (report.revision, report.kind) {
        _ if report.is_dry_run => t!("summary-apiserver-dry-run").into(),
        (None, _) if is_read => t!("summary-apiserver-read").into(),
        (None, _) => t!("summary-apiserver-nothing-stored").into(),
        (Some(_), Some(kind)) if has_passed_all && is_mutated => {
            t!("summary-apiserver-mutated", kind = kind.kind)
        }
        (Some(revision), Some(kind)) if has_passed_all => {
            t!("summary-apiserver-passed", kind = kind.kind, revision)
        }
        (Some(revision), _) => t!("summary-apiserver-stored", revision),
    })
}

/// Returns the sender, with the handles that create a Pod under a name that isn't taken.
fn sender(inside: &Inside<'_>, report: Option<&RequestReport>) -> Item {
    let is_usable = |namespace: &&str| {
        !is_system(namespace)
            && inside.cx.world.get::<Namespace>(&Key::new("", *namespace)).is_some()
    };
    let namespace = report.map(|report| report.key.namespace.as_str());
    let namespace = namespace.filter(is_usable).unwrap_or("default");
    let name = free_name(inside.cluster, Pod::INFO, namespace);

    // `--user` needs an entry in the kubeconfig, but an administrator can impersonate any name.
    let impersonated = report.filter(|report| report.impersonator.is_some());
    let user = impersonated.map_or(SAMPLE_USER, |report| &report.user);
    let flag = format!("--as={}", Handle::INPUT);
    let words = ["run", &name, "--image=nginx:1.27", &flag];
    let handles = vec![
        Handle::new(HandleKind::User, t!("handle-create-pod-as").into(), namespace, &words)
            .editing(user, Syntax::Word),
        Handle::new(HandleKind::Send, t!("handle-create-pod").into(), namespace, &words[..3]),
    ];

    let label = report.map_or(t!("apiserver-any-user").into(), short_user);
    let name = report.map(|report| report.user.to_string()).filter(|user| !user.is_empty());
    let name = name.unwrap_or(label.clone());
    let spoken = t!("apiserver-sender", user = name);
    Item { name, spoken, handles, ..plain(SENDER, Kind::Object, &label) }
}

/// Returns the sender's name, with a ServiceAccount as `namespace/name`.
fn short_user(report: &RequestReport) -> String {
    match report.user.strip_prefix("system:serviceaccount:") {
        Some(account) => account.replace(':', "/"),
        None if report.user.is_empty() => t!("apiserver-unknown-user").into(),
        None => report.user.to_string(),
    }
}

/// Returns the verb and the resource, as RBAC names them.
fn action(report: &RequestReport) -> String {
    let verb = report.verb;
    match (report.kind, &*report.subresource) {
        (None, _) => format!("{verb} {}", report.path),
        (Some(kind), "") => format!("{verb} {}", kind.plural),
        (Some(kind), subresource) => format!("{verb} {}/{subresource}", kind.plural),
    }
}

fn status_line(code: u16) -> String {
    let phrase = match code {
        101 => "Switching",
        200 => "OK",
        201 => "Created",
        202 => "Accepted",
        400 => "Bad Request",
        401 => "Unauthorized",
        403 => "Forbidden",
        404 => "Not Found",
        409 => "Conflict",
        410 => "Gone",
        422 => "Invalid",
        500 => "Internal Error",
        _ => return format!("HTTP {code}"),
    };
    format!("{code} {phrase}")
}

fn request_item(key: &str, report: &RequestReport) -> Item {
    let request = Request {
        user: short_user(report),
        action: action(report),
        outcomes: stages::outcomes(report),
        reason: stages::reason(report),
    };

    let mut facts = vec![fact(t!("apiserver-fact-user"), &request.user)];
    if report.credential != Credential::Component {
        facts.push(fact(t!("apiserver-fact-path"), report.path.as_str()));
    }
    if let Some(stage) = report.refused_at {
        facts.push(fact(t!("apiserver-fact-stage"), stages::title(stage)));
    }

    let label = match key {
        REJECTION => t!("apiserver-last-rejection", action = request.action),
        _ => t!("apiserver-request", action = request.action),
    };
    let mark = if report.refusal.is_some() { StatusIcon::Failed } else { StatusIcon::Succeeded };
    Item {
        state: State { mark, word: status_line(report.code), note: message(report) },
        facts,
        model: model(Part::Request(request)),
        ..plain(key, Kind::Object, &label)
    }
}

/// Returns the API server's error message. Once a Secret has been decoded, that can quote its
/// values.
fn message(report: &RequestReport) -> String {
    let Some(refusal) = &report.refusal else { return String::new() };
    let is_authorized = report.refused_at.is_none_or(|stage| stage > Stage::Authorization);
    if is_secret(report) && !report.is_read() && is_authorized {
        return t!("apiserver-secret-message").into();
    }
    crate::abbreviate(&refusal.message, MESSAGE_MAX)
}

fn is_secret(report: &RequestReport) -> bool {
    report.kind.is_some_and(|kind| kind.kind == "Secret")
}

/// Returns the request's object, as it is at the displayed time.
fn object(inside: &Inside<'_>, report: &RequestReport) -> Item {
    const ABSENT: &str = "part/kube-apiserver#object";
    let Key { namespace, name } = &report.key;

    // The object that has the name of a rejected or unstored one is another object.
    let is_unstored =
        report.verb == "create" && report.subresource.is_empty() && report.revision.is_none();
    let kind =
        report.kind.filter(|kind| !is_unstored && reference(&key_of(kind, &report.key)).is_some());
    let stored = kind.and_then(|kind| inside.cluster.server().get(kind, namespace, name));

    let item = match (&stored, report.kind) {
        (Some(object), _) => match object.get::<Pod>() {
            Some(pod) => of_pod(pod),
            None => {
                Item { kind: kind_of(object.info()), ..of_object(object.resource(), &report.key) }
            }
        },
        (None, Some(kind)) if name.is_empty() => plain(ABSENT, Kind::Object, kind.kind),
        (None, Some(_)) => plain(ABSENT, Kind::Object, name),
        (None, None) => plain(ABSENT, Kind::Object, &report.path),
    };
    Item { model: model(Part::Object), is_deletable: false, ..item }
}

fn store(inside: &Inside<'_>, report: Option<&RequestReport>) -> Item {
    let written = report.filter(|report| report.revision.is_some() && !report.key.name.is_empty());
    let path = written.and_then(|report| Some(path_of(report.kind?, &report.key)));

    let mut item = plain(STORE, Kind::Etcd, "etcd");
    item.facts.extend(path.iter().map(|path| fact(t!("etcd-fact-key"), path)));
    if !has_quorum(inside.cluster) {
        item.state = state(StatusIcon::Failed, t!("etcd-no-quorum"));
    }

    let key = path.unwrap_or_default().trim_start_matches(PREFIX).to_owned();
    Item { model: model(Part::Store(key)), ..item }
}

/// Returns the components that were sent a watch event. Higher ranks come first.
fn watchers(request: &ApiRequest) -> Vec<Item> {
    let mut items = Vec::new();
    for (component, count) in &request.watchers {
        let mut item = watcher(*component, *count as u32);
        item.state.word = t!("apiserver-watcher-notified").into();
        item.facts.push(match component {
            ComponentKind::KubeProxy | ComponentKind::Policies => {
                fact(t!("apiserver-fact-processes"), t!("apiserver-one-for-all-nodes"))
            }
            _ => fact(t!("apiserver-fact-processes"), count.to_string()),
        });
        items.push(item);
    }

    // A kubelet watches only the Pods of its own node.
    let report = &request.stages;
    let pod = report.mutation.as_ref().and_then(|(_, admitted)| admitted.get::<Pod>());
    if report.revision.is_some() && pod.is_some_and(|pod| pod.spec.node_name.is_empty()) {
        let mut item = watcher(ComponentKind::Kubelet, 0);
        item.state.word = t!("apiserver-watcher-unbound").into();
        items.push(item);
    }
    items
}

fn watcher(component: ComponentKind, count: u32) -> Item {
    let own_key = component_key(component.as_str(), "");
    let inner_key = |name: &str| format!("part/kube-apiserver#watcher-{name}");
    let (key, label, rank) = match component {
        ComponentKind::Scheduler => (own_key, t!("apiserver-watcher-scheduler"), 7),
        ComponentKind::ControllerManager => (own_key, t!("apiserver-watcher-controllers"), 6),
        ComponentKind::Kubelet => (inner_key("kubelet"), "kubelet", 5),
        ComponentKind::KubeProxy => (inner_key("kube-proxy"), "kube-proxy", 4),
        ComponentKind::CloudControllerManager => (own_key, t!("apiserver-watcher-cloud"), 3),
        ComponentKind::Dns => (inner_key("dns"), "CoreDNS", 2),
        ComponentKind::Ingress => (inner_key("ingress"), "Ingress", 1),
        ComponentKind::Policies => (inner_key("policies"), t!("apiserver-watcher-policies"), 0),
        ComponentKind::ApiServer | ComponentKind::Etcd(_) => (own_key, component.as_str(), 0),
    };

    Item {
        rank,
        spoken: t!("apiserver-watcher", name = label),
        model: model(Part::Watcher(count)),
        ..plain(&key, Kind::Object, label)
    }
}

fn model(part: Part) -> Model {
    Model::ApiServer(Box::new(part))
}
