//! Findings about a failed request, from the hop of its trace that decided the outcome.

use api::core::v1::{ConfigMap, Node, Pod, Service};
use api::evidence::{Detail, Topic};
use api::meta::v1::ObjectMeta;
use api::{Kind as _, Object};
use base::{Duration, Instant, Str};
use cluster::{Cluster, ComponentKind, EvidenceRecord};
use i18n::t;
use network::trace::NoAddress;
use network::{
    FailedLookup, Hop, HopKind, Nameserver, Origin, Outcome, Place, Protocol, SocketAddr, Trace,
    Transfer, Verdict,
};

use super::containers::{ContainerRef, IMAGES};
use super::pods::READY;
use super::{origins, policies, refusals, services, workloads};
use crate::failures::dependents::has_logged;
use crate::failures::refusals::{alias_target, refusal_origin, service_with_ip};
use crate::finding::field_ref;
use crate::lookup::{self, list, node_fault, stopped};
use crate::{Cause, FieldRef, Finding, chain};

/// How long after a request has failed a process may still be reacting to it.
const REACTION: Duration = Duration::secs(15);

/// The sender of a request.
#[derive(Clone, Copy)]
pub enum Client<'a> {
    Pod(&'a Object),
    Outside,
    /// A sender without settings to read. A failed lookup's own record says who asked.
    Other,
}

/// A request from the Browser tab.
pub struct Visit<'a> {
    /// Its trace.
    pub trace: &'a Trace,
    /// Whether it was sent from outside the cluster.
    pub is_external: bool,
    /// The URL's host.
    pub host: &'a str,
}

/// Returns the findings about a visit, and the addresses of the nested calls that failed.
pub fn of_visit(cluster: &Cluster, visit: &Visit<'_>) -> (Vec<Finding>, Vec<Str>) {
    let client = if visit.is_external { Client::Outside } else { Client::Other };
    let symptom =
        symptom(cluster, FieldRef::named(Pod::INFO, "", "", ""), String::new()).expected();

    let is_refused =
        visit.trace.refusal.is_some() && visit.trace.http().is_some_and(|it| it.status >= 400);
    if !is_refused && !has_failed(visit.trace) && failed_upstream(visit.trace).is_none() {
        return (Vec::new(), Vec::new());
    }
    let finding = read_trace(cluster, visit.trace, client, symptom);

    let calls = std::iter::successors(failed_upstream(visit.trace), |(.., it)| failed_upstream(it));
    let addresses = calls.map(|(_, address, _)| address.clone()).collect();
    (chain::extend(cluster, vec![finding], Vec::new()), addresses)
}

/// Creates the finding that a request failed with `error`, for [`read_trace`] to complete.
pub fn symptom(cluster: &Cluster, place: FieldRef, error: String) -> Finding {
    Finding::observed(cluster, place, "network", "RequestFailed", Cause::Reported(error.into()))
}

/// Returns the Pod's last request that was forbidden or failed around the time `at`.
pub fn last_failed(cluster: &Cluster, object: &Object, at: Instant) -> Option<Finding> {
    let pod = object.get::<Pod>()?;
    let records = cluster.evidence().filter(|record| {
        let subject = &record.evidence.subject;
        let is_from_pod = match record.evidence.topic {
            Topic::Request => subject.uid == pod.metadata.uid,
            Topic::Authorization => {
                subject.namespace == pod.metadata.namespace
                    && subject.name == pod.spec.service_account_name
            }
            _ => false,
        };
        is_from_pod && may_have_caused(record, at)
    });

    // A denial that the Pod hasn't logged may be that of another Pod with its ServiceAccount.
    let record = records.max_by_key(|record| {
        let is_own = record.evidence.topic == Topic::Request || has_logged(cluster, object, record);
        (is_own, record.at)
    })?;
    Some(of_record(cluster, record, Some(object)))
}

/// Like [`last_failed`], for the Pods that `is_client` accepts, which may no longer exist.
pub fn last_failed_among(
    cluster: &Cluster,
    is_client: &dyn Fn(&ObjectMeta) -> bool,
    at: Instant,
) -> Option<Finding> {
    let record = lookup::latest_where(cluster, &|evidence| {
        evidence.topic == Topic::Request && is_client(&evidence.subject)
    })?;
    may_have_caused(record, at).then(|| of_record(cluster, record, None))
}

fn may_have_caused(request: &EvidenceRecord, at: Instant) -> bool {
    let took = request.trace.as_ref().map_or(Duration::ZERO, |trace| trace.latency);
    request.at + took + REACTION > at
}

/// Explains the record of a failed or forbidden request. `pod` is its client, if that still exists.
pub fn of_record(cluster: &Cluster, record: &EvidenceRecord, pod: Option<&Object>) -> Finding {
    let mut finding = Finding::recorded(record, "");
    if let Some(trace) = &record.trace {
        return read_trace(cluster, trace, pod.map_or(Client::Other, Client::Pod), finding);
    }

    let account = pod.map(|pod| FieldRef::of(pod, "spec.serviceAccountName"));
    if finding.inputs.is_empty() {
        finding.inputs.extend(account)
    } else {
        finding.suspects.extend(account)
    }
    finding
}

fn has_failed(trace: &Trace) -> bool {
    !trace.succeeded()
}

/// Returns the server, the address and the trace of a call to a dependency that failed.
fn failed_upstream(trace: &Trace) -> Option<(&Place, &Str, &Trace)> {
    trace.hops.iter().find_map(|hop| match &hop.what {
        HopKind::Upstream { from, to, trace } if has_failed(trace) => Some((from, to, &**trace)),
        _ => None,
    })
}

/// Returns the Pod that sent the innermost of the requests that failed on behalf of a request: a server
/// that calls a dependency, or a proxy.
pub fn failed_caller(cluster: &Cluster, trace: &Trace) -> Option<Object> {
    if let Some((proxy, _)) = request_of_proxy(cluster, trace) {
        return Some(proxy);
    }
    let (server, _, upstream) = failed_upstream(trace)?;
    failed_caller(cluster, upstream).or_else(|| pod_at(cluster, server))
}

/// Returns the Pod at the end of a connection.
pub fn pod_at(cluster: &Cluster, place: &Place) -> Option<Object> {
    let (namespace, name) = place.pod.as_ref()?;
    cluster.server().get(Pod::INFO, namespace, name)
}

/// Completes `finding` with the cause of a failed request and the inputs that decided it.
pub fn read_trace(
    cluster: &Cluster,
    trace: &Trace,
    client: Client<'_>,
    finding: Finding,
) -> Finding {
    if let Some((proxy, upstream)) = request_of_proxy(cluster, trace) {
        return read_trace(cluster, &upstream, Client::Pod(&proxy), finding);
    }

    let mut finding = read_hops(cluster, trace, client, finding);
    let pod = if let Client::Pod(pod) = client { Some(pod) } else { None };
    let Some(origin) = refusal_origin(cluster, trace, pod) else {
        let finding = refusals::explain(cluster, trace, pod, finding);
        return with_outdated_setting(cluster, pod, finding);
    };

    // A name that doesn't resolve may just be the wrong one, so the client's setting stays first.
    let at = if matches!(finding.cause, Cause::UnknownHost(_)) { finding.inputs.len() } else { 0 };
    finding.inputs.splice(at..at, origin.inputs.iter().map(field_ref));
    Finding { origin: origin.message, follows: None, ..finding }
}

/// Adds that the client still has an old value of a setting that decided the failure.
fn with_outdated_setting(cluster: &Cluster, client: Option<&Object>, finding: Finding) -> Finding {
    let Some(pod) = client.and_then(Object::get::<Pod>) else { return finding };
    if !finding.origin.is_empty() || finding.inputs.is_empty() {
        return finding;
    }

    let values =
        ContainerRef::all(pod).flat_map(|it| origins::outdated(cluster, pod, &it.spec.name));
    let mut origins = values.map(|value| value.origin);
    match origins
        .find(|it| it.inputs.iter().any(|input| finding.inputs.contains(&field_ref(input))))
    {
        Some(origin) => Finding { origin: origin.message, ..finding },
        None => finding,
    }
}

/// Returns a proxy and its own failed request, which the client saw only as a 502 or 504.
fn request_of_proxy(cluster: &Cluster, trace: &Trace) -> Option<(Object, Trace)> {
    if trace.http().is_none() || trace.refusal.is_none() {
        return None;
    }

    let (proxy, upstream) = trace.split_at_proxies()?.forwarded.pop()?;
    if upstream.http().is_some() {
        return None;
    }
    Some((pod_at(cluster, &proxy)?, upstream))
}

fn read_hops(
    cluster: &Cluster,
    trace: &Trace,
    client: Client<'_>,
    mut finding: Finding,
) -> Finding {
    if let Some((server, _, upstream)) = failed_upstream(trace) {
        let server = pod_at(cluster, server);
        let client = server.as_ref().map_or(Client::Other, Client::Pod);
        return read_trace(cluster, upstream, client, finding);
    }

    // The hops of a successful lookup say nothing about the request itself.
    let resolved = trace
        .hops
        .iter()
        .rposition(|hop| matches!(&hop.what, HopKind::Resolve { found, .. } if !found.is_empty()));
    let mut destination = None;
    let mut is_rejected = false;
    for hop in &trace.hops[resolved.unwrap_or(0)..] {
        let ended_here = || Cause::Reported(t!("finding-request-ended", hop = hop.what).into());
        match &hop.what {
            HopKind::Denied { .. } => {
                return denied(cluster, trace, hop, destination, client, finding);
            }
            HopKind::Link { from, to, cut: true, .. } => {
                let node = if node_fault(cluster, to).is_some() { to } else { from };
                let state = FieldRef::named(Node::INFO, "", node, READY);
                return finding.caused_by(ended_here()).following(state);
            }
            HopKind::Balance { node: None, .. } | HopKind::SourceBlocked { .. } => {
                return finding.caused_by(ended_here());
            }
            HopKind::Tables { to, passage, .. } => {
                destination = destination.or(Some(*to));
                if passage.verdict != Verdict::Accept {
                    is_rejected = true;
                    finding.cause = ended_here();
                }
            }
            HopKind::Nowhere { to } => {
                destination = destination.or(Some(*to));
                finding.cause = ended_here();
            }
            _ => {}
        }
    }

    let service = destination.and_then(|to| service_with_ip(cluster, to.ip()));
    if let Some(lookup) = trace.failed_lookup().filter(|_| trace.http().is_none()) {
        let resolver = service.or_else(|| service_with_ip(cluster, lookup.server()?.ip()));
        return unresolved(cluster, lookup, client, resolver, finding);
    }
    match (service, destination) {
        // A ping has no port.
        (Some(service), Some(to)) if to.port() != 0 => {
            through_service(cluster, trace, &service, to.port(), is_rejected, client, finding)
        }
        _ => at_server(cluster, trace, client, finding),
    }
}

/// Explains a connection to `destination` that NetworkPolicies denied at `hop`.
fn denied(
    cluster: &Cluster,
    trace: &Trace,
    hop: &Hop,
    destination: Option<SocketAddr>,
    client: Client<'_>,
    mut finding: Finding,
) -> Finding {
    let HopKind::Denied { by, place } = &hop.what else { return finding };
    let port = place.at.port();

    // An address that kube-proxy didn't translate leads nowhere, whatever policies allow.
    if let Some(service) = service_with_ip(cluster, place.at.ip())
        && port != 0
    {
        return through_service(cluster, trace, &service, port, true, client, finding);
    }

    let error = finding.observation.message.trim_end_matches('.');
    finding.observation.message = format!("{error}: {}", hop.what).into();

    // Behind the ingress controller, the policy didn't see the client.
    let pod = match client {
        Client::Pod(pod) if refusals::routing(trace).is_none() => Some(pod),
        _ => None,
    };
    let finding = policies::denied(cluster, by, place, pod, finding);

    // No rule needs to allow a `targetPort` on which nothing listens.
    let server = pod_at(cluster, place);
    let server = server.as_ref().and_then(Object::get::<Pod>);
    let is_closed = place.protocol == Protocol::Tcp
        && server.is_some_and(|pod| lookup::is_closed(cluster, pod, port));
    match destination.and_then(|to| service_with_ip(cluster, to.ip())) {
        Some(service) if is_closed => finding.following(FieldRef::of(&service, "")),
        _ => finding,
    }
}

fn through_service(
    cluster: &Cluster,
    trace: &Trace,
    object: &Object,
    port: u16,
    is_rejected: bool,
    client: Client<'_>,
    mut finding: Finding,
) -> Finding {
    let Some(service) = object.get::<Service>() else { return finding };
    let reached_pod = trace.place.as_ref().is_some_and(|place| place.pod.is_some());
    if matches!(client, Client::Outside) && !reached_pod {
        return finding.caused_by(Cause::Described(t!("why-request-cluster-ip").into()));
    }

    let Some(used) = service.spec.ports.iter().find(|it| it.port == i32::from(port)) else {
        finding.inputs.push(FieldRef::of(object, "spec.ports"));
        finding.inputs.extend(mention(cluster, client, &format!(":{port}")));
        return finding.caused_by(Cause::NoServicePort { service: object.name().clone(), port });
    };
    if is_rejected {
        return without_endpoints(finding, object);
    }

    // A closed port is harmless until a client uses it, so the Service alone wouldn't report it.
    let finding = at_server(cluster, trace, Client::Other, finding);
    let closed = services::closed_among_open(cluster, object, Some(&used.name));
    if let Some(Finding { cause, inputs, suspects, .. }) = closed {
        return Finding { cause, inputs, suspects, follows: None, ..finding };
    }
    finding.following(FieldRef::of(object, ""))
}

pub(super) fn without_endpoints(finding: Finding, service: &Object) -> Finding {
    finding.caused_by(services::no_endpoints(service)).following(FieldRef::of(service, ""))
}

/// Explains a request that failed at its destination.
fn at_server(
    cluster: &Cluster,
    trace: &Trace,
    client: Client<'_>,
    mut finding: Finding,
) -> Finding {
    let server =
        trace.place.as_ref().and_then(|place| Some((pod_at(cluster, place)?, place.at.port())));
    if let Some((server, port)) = server {
        let name = server.name();
        match trace.outcome {
            Outcome::Refused(_) => {
                finding.cause = Cause::Described(t!("why-request-not-listening", name, port))
            }
            Outcome::Reset(_) | Outcome::AnswerTimeout(_)
                if trace.transfer != Transfer::NotTls
                    && trace.certificate().is_none_or(|(_, error)| error.is_none()) =>
            {
                finding.cause = Cause::Described(t!("why-request-no-response", name, port));
            }
            _ => {}
        }
        if !matches!(client, Client::Pod(client) if client.meta().uid == server.meta().uid) {
            finding.follows = Some(FieldRef::of(&server, "status"));
        }
    }

    if let Outcome::Refused(to) | Outcome::ConnectTimeout(to) = &trace.outcome {
        let address =
            if to.ip().is_loopback() { "localhost".into() } else { format!(":{}", to.port()) };
        finding.inputs.extend(
            mention(cluster, client, &to.ip().to_string())
                .or_else(|| mention(cluster, client, &address)),
        );
    }
    finding
}

/// Explains a failed lookup. `resolver` is the Service that the query went to, if it was one.
fn unresolved(
    cluster: &Cluster,
    lookup: &FailedLookup,
    client: Client<'_>,
    resolver: Option<Object>,
    mut finding: Finding,
) -> Finding {
    let FailedLookup { name, why, .. } = lookup;
    let why = *why;
    let pod = if let Client::Pod(pod) = client { Some(pod) } else { None };
    let namespace = pod.map_or("default", |pod| pod.namespace().as_str());
    let target = ServiceName::parse(cluster, name, namespace);
    let unanswered = Cause::Described(t!("why-request-dns-down", name));

    let has_asked_cluster = match lookup.nameserver {
        Nameserver::Cluster(_) => true,
        Nameserver::Unreachable(_) => resolver.is_some(),
        Nameserver::External(_) | Nameserver::None => false,
    };
    if !has_asked_cluster {
        return without_cluster_dns(cluster, lookup, pod, target.is_some(), finding);
    }

    // Whatever the server did, its configuration may have changed.
    finding.suspects.push(FieldRef::named(ConfigMap::INFO, "", "", ""));
    if why != NoAddress::NoSuchHost {
        let down = stopped(cluster, finding.place.clone(), ComponentKind::Dns);
        finding.faults = down.map(|down| down.faults).unwrap_or_default();
        finding.follows = resolver.map(|service| FieldRef::of(&service, ""));
        let has_answered = why == NoAddress::ServerFailure;
        return if has_answered { finding } else { finding.caused_by(unanswered) };
    }

    if let Some(finding) =
        target.and_then(|target| target.unpublished(cluster, name, pod, &finding))
    {
        return finding;
    }

    // The name may be wrong, or its Service may be gone.
    finding.inputs.extend(mention(cluster, client, name).filter(|_| !name.is_empty()));
    finding.suspects.push(FieldRef::named(Service::INFO, "", "", ""));
    finding.suspects.extend(pod.map(|pod| FieldRef::of(pod, "spec.dnsPolicy")));
    finding.caused_by(Cause::UnknownHost(name.clone()))
}

/// Explains a failed lookup that didn't go to cluster DNS. `pod` is the client, if it's a Pod.
fn without_cluster_dns(
    cluster: &Cluster,
    lookup: &FailedLookup,
    pod: Option<&Object>,
    is_service: bool,
    mut finding: Finding,
) -> Finding {
    let name = &lookup.name;
    let server = lookup.server().map(|at| at.ip().to_string()).unwrap_or_default();
    let other_server = match lookup.nameserver {
        Nameserver::None => t!("refusal-no-nameserver", name),
        Nameserver::Unreachable(_) => t!("refusal-nameserver-silent", name, server),
        _ => t!("refusal-other-nameserver", name, server),
    };

    match (pod, &lookup.client) {
        (None, Origin::Outside(_)) => {
            let sentence = t!("why-request-no-host-outside", name);
            let hosts = if is_service { None } else { hosts_of(cluster, &finding.place) };
            if let Some((field, hosts)) = hosts {
                finding.inputs.push(field);
                finding.origin = t!("refusal-hosts", hosts).into();
            }
            finding.caused_by(Cause::Described(sentence))
        }
        _ if lookup.is_own_choice => finding.caused_by(Cause::Refusal(other_server)),
        (None, Origin::Node(node)) if is_service => {
            finding.caused_by(Cause::Refusal(t!("refusal-node-resolver", name, node, server)))
        }
        (Some(pod), _)
            if is_service || lookup.why != NoAddress::NoSuchHost || server.is_empty() =>
        {
            let has_nameservers = pod.to_json().at(&["spec", "dnsConfig", "nameservers"]).is_some();
            let field = if has_nameservers { "spec.dnsConfig" } else { "spec.dnsPolicy" };
            finding.inputs.push(FieldRef::of(pod, field));
            finding.suspects.push(FieldRef::of(pod, "spec.hostNetwork"));
            if is_service {
                return finding.caused_by(Cause::OtherResolver(name.clone()));
            }
            finding.caused_by(Cause::Described(other_server))
        }
        _ => {
            let setting = pod.and_then(|pod| mention(cluster, Client::Pod(pod), name));
            finding.inputs.extend(setting);
            finding.caused_by(Cause::Refusal(other_server))
        }
    }
}

/// Returns the field that has the hosts of an Ingress or an HTTPRoute, and those hosts.
fn hosts_of(cluster: &Cluster, router: &FieldRef) -> Option<(FieldRef, String)> {
    let object = router.get(cluster)?;
    let document = object.to_json();
    let (field, hosts): (_, Vec<Str>) = match router.kind.kind {
        "Ingress" => {
            let rules = lookup::items(&document, "spec.rules").iter();
            ("spec.rules", rules.filter_map(|it| it.get("host")?.as_str()).map(Str::from).collect())
        }
        _ => {
            let hosts = lookup::items(&document, "spec.hostnames").iter();
            ("spec.hostnames", hosts.filter_map(|it| it.as_str()).map(Str::from).collect())
        }
    };
    (!hosts.is_empty()).then(|| (FieldRef::of(&object, field), crate::listed(&hosts)))
}

/// A DNS name of an existing Service, or of a Pod behind it.
struct ServiceName<'a> {
    service: Object,
    hostname: Option<&'a str>,
}

impl<'a> ServiceName<'a> {
    /// Reads `[HOSTNAME.]SERVICE[.NAMESPACE[.svc…]]`, for a client in `home`.
    fn parse(cluster: &Cluster, name: &'a str, home: &str) -> Option<ServiceName<'a>> {
        let labels: Vec<&'a str> = name.split('.').take_while(|label| *label != "svc").collect();
        let read = |hostname, service, namespace: &str| {
            let service = cluster.server().get(Service::INFO, namespace, service)?;
            Some(ServiceName { service, hostname })
        };

        match labels[..] {
            [service] => read(None, service, home),
            [first, second] => {
                read(None, first, second).or_else(|| read(Some(first), second, home))
            }
            [hostname, service, namespace] => read(Some(hostname), service, namespace),
            _ => None,
        }
    }

    /// Explains why the Service doesn't publish the name. Returns `None` if the name is just wrong.
    fn unpublished(
        &self,
        cluster: &Cluster,
        name: &Str,
        client: Option<&Object>,
        symptom: &Finding,
    ) -> Option<Finding> {
        let service = self.service.get::<Service>()?;
        let mut finding = symptom.clone().caused_by(Cause::UnpublishedName(name.clone()));

        if let Some(target) = alias_target(service, name) {
            finding.inputs.push(FieldRef::of(&self.service, "spec.externalName"));
            finding.suspects.push(FieldRef::named(Service::INFO, "", "", ""));
            let sentence = t!("why-request-alias", name = self.service.name(), target);
            return Some(finding.caused_by(Cause::Described(sentence)));
        }

        let namespace = self.service.namespace();
        let pods = list(cluster, Pod::INFO, namespace);
        let member = pods.iter().filter_map(|it| Some((it, it.get::<Pod>()?))).find(|(_, pod)| {
            self.hostname.is_some_and(|it| pod.metadata.name == it || pod.spec.hostname == it)
        });
        if let Some(hostname) = self.hostname.filter(|_| member.is_none()) {
            return withheld(cluster, namespace, hostname, client, finding);
        }

        let is_unready_member =
            |pod: &Pod| !pod.is_ready() && service.selects(&pod.metadata.labels);
        if !service.is_headless() {
            member?;
            finding.inputs.push(FieldRef::of(&self.service, "spec.clusterIP"));
        } else if let Some((member, pod)) = member
            && pod.spec.subdomain != *self.service.name()
        {
            let set =
                lookup::owner(cluster, member.meta()).filter(|it| it.info().kind == "StatefulSet");
            let setting = set.map(|set| FieldRef::of(&set, "spec.serviceName"));
            finding.inputs.push(setting.unwrap_or_else(|| FieldRef::of(member, "spec.subdomain")));
        } else if client.and_then(Object::get).is_some_and(is_unready_member) {
            // The members wait for names that appear only once they are ready.
            finding.inputs.push(FieldRef::of(&self.service, "spec.publishNotReadyAddresses"));
        } else {
            finding.follows = Some(FieldRef::of(&self.service, ""));
        }
        Some(finding)
    }
}

/// Explains the name of a Pod that its controller holds back. If the client is a Pod that the
/// controller waits for, neither can go on.
fn withheld(
    cluster: &Cluster,
    namespace: &str,
    name: &str,
    client: Option<&Object>,
    finding: Finding,
) -> Option<Finding> {
    services::workloads(cluster, namespace).iter().find_map(|workload| {
        let wait = &workloads::current_wait(cluster, workload)?.evidence;
        let (Detail::Withheld(names) | Detail::KeptOutdated { withheld: names, .. }) = &wait.detail
        else {
            return None;
        };
        names.iter().find(|it| *it == name)?;

        let place = FieldRef::of(workload, "status");
        let finding = Finding { origin: crate::sentence(&wait.message).into(), ..finding.clone() };
        Some(match client.is_some_and(|pod| lookup::is_or_depends_on(cluster, pod, &place)) {
            true => Finding { inputs: wait.inputs.iter().map(field_ref).collect(), ..finding },
            false => finding.following(place),
        })
    })
}

/// Returns the setting of a client that contains an address: the origin of a variable or a mounted
/// file, an argument, its command or its image description.
pub fn mention(cluster: &Cluster, client: Client<'_>, address: &str) -> Option<FieldRef> {
    let Client::Pod(object) = client else { return None };

    let in_container = ContainerRef::all(object.get()?).find_map(|container| {
        let values = origins::values(cluster, &container, &Detail::None);
        let value = values.iter().find(|value| value.text.contains(address));
        let contains = |words: &[Str]| words.iter().any(|word| word.contains(address));
        let field = match value {
            Some(value) if !value.name.starts_with('/') => None,
            _ if contains(&container.spec.args) => Some("args"),
            _ => contains(&container.spec.command).then_some("command"),
        };
        let field = field.map(|field| FieldRef::of(object, &container.field(field)));
        field.or_else(|| value?.origin.inputs.first().map(field_ref))
    });
    let is_described = lookup::text(&object.to_json(), IMAGES).contains(address);
    in_container.or(is_described.then(|| FieldRef::of(object, IMAGES)))
}
