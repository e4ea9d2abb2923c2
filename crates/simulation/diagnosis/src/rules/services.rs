//! Findings about a Service without an address, ready endpoints or a server behind its port.

use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use api::core::v1::{Pod, Service};
use api::discovery::v1::EndpointSlice;
use api::evidence::Topic;
use api::selector::Selector;
use api::well_known::CONTROLLER_REVISION_HASH;
use api::well_known::SERVICE_NAME;
use api::{Json, Key, Kind as _, KindInfo, Object};
use base::Str;
use cluster::Cluster;
use i18n::t;
use network::SocketAddr;

use super::containers::ContainerRef;
use super::pods;
use crate::failures::control_plane::is_cluster_dns;
use crate::lookup::{
    self, has_assumption, is_closed, latest, list, open_port, select, workload_of,
};
use crate::suggest::is_typo;
use crate::verdict::{PortHealth, is_for_monitoring};
use crate::wording::label;
use crate::{Cause, FieldRef, Finding, Path, ServiceHealth};

const WORKLOADS: [&KindInfo; 3] = [Deployment::INFO, StatefulSet::INFO, DaemonSet::INFO];
const POD_NAME_LABEL: &str = "statefulset.kubernetes.io/pod-name";
const POD_INDEX_LABEL: &str = "apps.kubernetes.io/pod-index";

/// Returns the findings about the Service of an EndpointSlice or Endpoints object.
pub fn of_endpoints(cluster: &Cluster, object: &Object) -> Vec<Finding> {
    let name = object.meta().labels.get(SERVICE_NAME).unwrap_or(object.name());
    let service = cluster.server().get(Service::INFO, object.namespace(), name);
    service.map(|service| of(cluster, &service, &Path::default())).unwrap_or_default()
}

/// Returns the findings behind a field of a Service.
pub fn of(cluster: &Cluster, object: &Object, path: &Path) -> Vec<Finding> {
    let Some(service) = object.get::<Service>() else { return Vec::new() };
    let chain = match path.is_status() {
        true => Vec::new(),
        false if !service.has_pod_selector() => {
            Vec::from_iter(unmatched_port(cluster, object, service))
        }
        false => of_backends(cluster, object, service),
    };
    if chain.is_empty() { Vec::from_iter(without_address(cluster, object, service)) } else { chain }
}

/// Lists a Service's EndpointSlices.
pub fn slices(cluster: &Cluster, service: &Service) -> Vec<Object> {
    let label = Str::from(SERVICE_NAME);
    let selector = Selector::from_labels([(&label, &service.metadata.name)]);
    select(cluster, EndpointSlice::INFO, &service.metadata.namespace, selector)
}

/// Checks the Pods in a Service's EndpointSlices.
pub fn health(cluster: &Cluster, service: &Service, slices: &[Object]) -> ServiceHealth {
    ServiceHealth::of(service, slices.iter().filter_map(Object::get), &|key, port| {
        let pod = lookup::get::<Pod>(cluster, key);
        pod.is_some_and(|pod| pod.get().is_some_and(|pod| is_closed(cluster, pod, port)))
    })
}

/// Returns the address of a ready endpoint for the Service's port with this name, and its Pod.
pub fn endpoint(slices: &[Object], port_name: &str) -> Option<(SocketAddr, Key)> {
    slices.iter().filter_map(Object::get::<EndpointSlice>).find_map(|slice| {
        let mut ports = slice.ports.iter();
        let port = ports.find(|port| port.name.as_ref().is_none_or(|name| name == port_name))?;
        let endpoint = slice.endpoints.iter().find(|it| it.is_ready())?;

        let ip = endpoint.addresses.first()?.parse().ok()?;
        let pod = endpoint.target_ref.as_ref().map(|pod| pod.name.clone()).unwrap_or_default();
        let pod = Key::new(slice.metadata.namespace.clone(), pod);
        Some((SocketAddr::new(ip, u16::try_from(port.port?).ok()?), pod))
    })
}

/// Returns the index of a Service's port that none of its EndpointSlices has.
fn unpublished_port(slices: &[Object], service: &Service) -> Option<usize> {
    let ports = slices.iter().filter_map(Object::get::<EndpointSlice>).flat_map(|it| &it.ports);
    let names: Vec<Str> = ports.map(|port| port.name.clone().unwrap_or_default()).collect();
    service.spec.ports.iter().position(|port| !names.contains(&port.name))
}

/// Finds a port whose name the hand-written endpoints of a Service don't have.
fn unmatched_port(cluster: &Cluster, object: &Object, service: &Service) -> Option<Finding> {
    // Clients of these Services connect to the addresses from DNS, on any port.
    if service.is_headless() || service.spec.type_ == "ExternalName" {
        return None;
    }

    let slices = slices(cluster, service);
    let has_ports =
        slices.iter().filter_map(Object::get::<EndpointSlice>).any(|it| !it.ports.is_empty());
    let index = unpublished_port(&slices, service).filter(|_| has_ports)?;

    let cause = Cause::Risk(t!("risk-endpoints-port", port = service.spec.ports[index].port));
    let finding = Finding::about(cluster, object, "kube-proxy", "PortNotFound", cause);
    Some(finding.because(&format!("spec.ports[{index}].name")))
}

fn without_address(cluster: &Cluster, object: &Object, service: &Service) -> Option<Finding> {
    if service.spec.type_ != "LoadBalancer" || !service.status.load_balancer.ingress.is_empty() {
        return None;
    }
    if cluster.cloud().is_some() {
        return lookup::warning(cluster, object);
    }

    let place = FieldRef::of(object, "status.loadBalancer");
    let cause = Cause::Risk(t!("why-service-no-load-balancer").into());
    Some(
        Finding::observed(cluster, place, "service-controller", "NoLoadBalancer", cause)
            .because("spec.type"),
    )
}

fn of_backends(cluster: &Cluster, object: &Object, service: &Service) -> Vec<Finding> {
    let selector = Selector::from_labels(service.spec.selector.iter());
    let mut selected = select(cluster, Pod::INFO, object.namespace(), selector);
    selected.retain(|pod| pod.get().is_some_and(Pod::is_active));
    if selected.is_empty() {
        return vec![without_pods(cluster, object, service)];
    }

    let health = health(cluster, service, &slices(cluster, service));
    let ready = selected.iter().filter_map(|pod| pod.get::<Pod>()).find(|pod| pod.is_ready());
    if let Some(finding) = ready.and_then(|pod| left_out_port(cluster, object, service, pod)) {
        return vec![finding];
    }

    // Between two crashes, a Pod without probes is ready although it doesn't listen.
    let failing = pods::worst(cluster, &selected).chain;
    let is_restarting = ready.is_some_and(|pod| {
        pod.status.container_statuses.iter().any(|status| status.restart_count > 0)
    });
    if is_restarting && !failing.is_empty() {
        return failing;
    }

    let ports = health.faulty_port().into_iter().chain(&health.ports);
    let ports = ports.filter_map(|port| of_port(cluster, object, port));
    let Some(finding) = ports.min_by_key(|finding| !finding.is_failure()) else { return failing };
    match finding.cause {
        Cause::ClosedPort { .. } if health.fault().is_none() && !failing.is_empty() => failing,
        Cause::ClosedPort { port, .. } if health.fault().is_none() => {
            vec![finding.caused_by(Cause::Risk(t!("why-service-unused-port", port)))]
        }
        _ => vec![finding],
    }
}

/// Explains a closed port of a Service whose other ports work: the one with this name, or the first.
pub fn closed_among_open(
    cluster: &Cluster,
    object: &Object,
    name: Option<&str>,
) -> Option<Finding> {
    let service = object.get::<Service>()?;
    let health = health(cluster, service, &slices(cluster, service));
    let mut closed =
        health.ports.iter().filter(|port| port.is_closed() && health.fault().is_none());
    of_port(cluster, object, closed.find(|port| name.is_none_or(|name| port.name == name))?)
}

/// Returns the cause for a Service without ready endpoints. The next finding gives the reason.
pub fn no_endpoints(service: &Object) -> Cause {
    if is_cluster_dns(service) {
        return Cause::Described(t!("why-request-dns-no-endpoints", name = service.name()));
    }
    Cause::Described(t!("why-request-no-endpoints", name = service.name()))
}

/// Explains why Pods refuse connections to one port of a Service.
pub fn of_port(cluster: &Cluster, object: &Object, port: &PortHealth) -> Option<Finding> {
    let service = object.get::<Service>()?;
    let pod = |key: &Key| lookup::get::<Pod>(cluster, key);
    let refused = |cause, pod: &Object| {
        let finding = Finding::about(cluster, object, "network", "ConnectionRefused", cause);
        Finding { is_assumed: has_assumption(cluster, pod), ..finding }
    };

    if port.is_closed() {
        let server = pod(&port.refusing[0])?;
        let index = service.spec.ports.iter().position(|it| it.name == port.name)?;
        let open_port = open_main_port(cluster, service, server.get()?);
        let cause = Cause::ClosedPort { port: port.target, open_port };

        let mut finding =
            refused(cause, &server).because(&format!("spec.ports[{index}].targetPort"));
        finding.suspects.push(FieldRef::of(&server, "spec.containers"));

        let target = service.spec.ports[index].target_port.as_ref();
        if let Some(container) = ContainerRef::only(server.get()?)
            && !container.spec.command.is_empty()
            && container.server(cluster).is_none()
        {
            finding.origin = t!("why-service-no-server", name = container.spec.name).into();
        } else if let Some(name) = target.and_then(|target| target.as_str()) {
            finding.origin = t!("why-port-name", name, port = port.target).into();

            // If the open port is declared too, the Service has picked the wrong name.
            let mut containers = ContainerRef::all(server.get()?);
            if let Some(open) = open_port
                && !ContainerRef::all(server.get()?).any(|it| it.declares(open))
                && let Some(container) = containers.find(|it| it.declares(port.target))
            {
                let field = container.field(&format!("ports[{name}].containerPort"));
                finding.inputs.insert(0, FieldRef::of(&server, &field));
            }
        }
        return Some(finding);
    }

    // The port is right for some Pods. If the others belong to another workload, it's the selector.
    let servers = port.listening.iter().filter_map(pod).map(|pod| workload_of(cluster, &pod));
    let servers: Vec<FieldRef> = servers.collect();
    let mut refusing = port.refusing.iter().filter_map(pod);
    let other = refusing.find(|pod| !servers.contains(&workload_of(cluster, pod)))?;
    let intruder = label(&workload_of(cluster, &other));
    let cause = Cause::Described(t!("why-service-too-wide", object = intruder, port = port.target));

    let mut finding = refused(cause, &other).because("spec.selector");
    finding
        .suspects
        .extend([FieldRef::of(&other, "metadata.labels"), FieldRef::of(&other, "spec.containers")]);
    Some(finding)
}

/// Returns a port on which a Pod listens, unless the Service uses it for monitoring.
pub fn open_main_port(cluster: &Cluster, service: &Service, pod: &Pod) -> Option<u16> {
    let open = open_port(cluster, pod)?;
    let slices = slices(cluster, service);
    let mut ports = slices.iter().filter_map(Object::get::<EndpointSlice>).flat_map(|it| &it.ports);
    let is_monitored = ports.any(|port| {
        port.port == Some(open.into())
            && is_for_monitoring(port.name.as_deref().unwrap_or_default())
    });
    (!is_monitored).then_some(open)
}

/// Returns why the controller has left a port out of a Service's endpoints.
fn left_out_port(
    cluster: &Cluster,
    object: &Object,
    service: &Service,
    pod: &Pod,
) -> Option<Finding> {
    let finding = Finding::recorded(latest(cluster, object, Topic::Origin, "")?, "");
    let port = &service.spec.ports[unpublished_port(&slices(cluster, service), service)?];
    let name = port.target_port.as_ref()?.as_str()?.into();

    // With an origin, the Pods do have a port of that name.
    let cause = Cause::UndefinedPort { name, open_port: open_port(cluster, pod) };
    Some(if finding.origin.is_empty() { finding.caused_by(cause) } else { finding })
}

/// Explains a selector that matches no Pods: either it is wrong, or its workload has none.
pub fn without_pods(cluster: &Cluster, object: &Object, service: &Service) -> Finding {
    let namespace = object.namespace();
    let candidates = servers(cluster, namespace);
    let observed = |cause| match latest(cluster, object, Topic::Status, "") {
        Some(record) => Finding::recorded(record, "").caused_by(cause),
        None => Finding::about(cluster, object, "endpoint-slice-controller", "NoPods", cause)
            .because("spec.selector"),
    };

    let mut workloads = candidates.iter().filter(|object| object.info() != Pod::INFO);
    let is_selected = |workload: &&Object| {
        selects(service, &pod_labels(workload))
            || workload.get().is_some_and(|set| selects_member(service, set))
    };
    if let Some(workload) = workloads.find(is_selected) {
        let replicas = FieldRef::of(workload, "spec.replicas");
        if replicas.path.of(&workload.to_json()).and_then(Json::as_i64) == Some(0) {
            let finding = observed(Cause::ScaledToZero(FieldRef::of(workload, ""))).superseded();
            return Finding { inputs: vec![replicas], ..finding };
        }
        let finding = observed(no_endpoints(object)).superseded();
        return finding.following(FieldRef::of(workload, "status"));
    }

    let intended = intended_workload(cluster, service, &candidates).map(|it| FieldRef::of(it, ""));

    if let Some(resource) = operator_resource(cluster, service).filter(|_| intended.is_none()) {
        let finding = observed(Cause::AwaitsOperator(resource)).superseded();
        return Finding { is_assumed: true, ..finding };
    }

    let selector = service.spec.selector.iter().map(|(key, value)| format!("{key}={value}").into());
    let mut finding = observed(Cause::NoMatchingPods { selector: selector.collect(), intended });
    let kinds = WORKLOADS.into_iter().chain([Pod::INFO]);
    finding.suspects.extend(kinds.map(|kind| FieldRef::named(kind, namespace, "", "")));
    finding
}

/// Lists what a Service can be meant for: the Pods without a controller, and then the workloads.
pub fn servers(cluster: &Cluster, namespace: &str) -> Vec<Object> {
    let mut servers = list(cluster, Pod::INFO, namespace);
    servers.retain(|pod| pod.meta().owner_references.is_empty());
    servers.extend(workloads(cluster, namespace));
    servers
}

/// Lists the workloads whose Pods keep running.
pub fn workloads(cluster: &Cluster, namespace: &str) -> Vec<Object> {
    WORKLOADS.iter().flat_map(|kind| list(cluster, kind, namespace)).collect()
}

/// Returns the labels of a Pod, or of a workload's Pod template.
pub fn pod_labels(object: &Object) -> Json {
    let path = if object.info().kind == "Pod" {
        "metadata.labels"
    } else {
        "spec.template.metadata.labels"
    };
    lookup::value(&object.to_json(), path).cloned().unwrap_or_default()
}

/// Returns whether a Service selects Pods with these labels.
pub fn selects(service: &Service, labels: &Json) -> bool {
    let mut selector = service.spec.selector.iter();
    service.has_pod_selector()
        && selector.all(|(key, value)| labels.get(key).and_then(Json::as_str) == Some(value))
}

/// Returns whether a Service selects one Pod of a StatefulSet by its name or ordinal. The controller
/// adds those labels, so the template lacks them. The Pod needn't exist yet.
pub fn selects_member(service: &Service, set: &StatefulSet) -> bool {
    let selector = &service.spec.selector;
    let suffix = selector.text(POD_NAME_LABEL).and_then(|name| name.rsplit('-').next());
    let ordinal = suffix.or(selector.text(POD_INDEX_LABEL));
    let Some(ordinal) = ordinal.and_then(|text| text.parse::<i64>().ok()) else { return false };

    let start = i64::from(set.spec.ordinals.as_ref().map_or(0, |it| it.start));
    let end = start + i64::from(set.spec.replicas.unwrap_or(1));
    (start..end).contains(&ordinal)
        && selector.iter().all(|(key, value)| match key.as_str() {
            POD_NAME_LABEL => value.as_str() == format!("{}-{ordinal}", set.metadata.name),
            POD_INDEX_LABEL => value.as_str() == ordinal.to_string(),
            _ => set.spec.template.metadata.labels.get(key) == Some(value),
        })
}

/// Returns whether a workload's controller adds a label to its Pods.
pub fn is_added_label(workload: &Object, key: &str) -> bool {
    matches!(
        (workload.info().kind, key),
        ("Deployment", "pod-template-hash")
            | ("StatefulSet", POD_NAME_LABEL | POD_INDEX_LABEL | CONTROLLER_REVISION_HASH)
            | ("DaemonSet", CONTROLLER_REVISION_HASH | "pod-template-generation")
    )
}

/// Finds the one workload that a Service was evidently meant for: it has the Service's name, or it
/// has no Service and its labels differ only by typing errors. Sharing some labels isn't enough,
/// because all parts of an application do.
pub fn intended_workload<'a>(
    cluster: &Cluster,
    service: &Service,
    candidates: &'a [Object],
) -> Option<&'a Object> {
    let stem = |name: &'_ str| -> String {
        let suffixes = ["-service", "-svc", "-deployment", "-deploy", "-pod"];
        suffixes.iter().find_map(|suffix| name.strip_suffix(suffix)).unwrap_or(name).to_owned()
    };
    let services = list(cluster, Service::INFO, &service.metadata.namespace);
    let is_misspelled = |labels: &Json| {
        let is_taken = services.iter().filter_map(Object::get).any(|other| selects(other, labels));
        !is_taken
            && service.spec.selector.iter().all(|(key, value)| {
                labels.fields().iter().any(|(label, text)| {
                    let text = text.as_str().unwrap_or_default();
                    label == key && (text == value || is_typo(value, text))
                        || text == value && is_typo(key, label)
                })
            })
    };

    let namesake = candidates.iter().find(|it| stem(it.name()) == stem(&service.metadata.name));
    namesake.or_else(|| {
        let mut similar = candidates.iter().filter(|it| is_misspelled(&pod_labels(it)));
        similar.next().filter(|_| similar.next().is_none())
    })
}

/// Returns whether a Service has no Pods only because operators don't run.
pub fn awaits_operator(cluster: &Cluster, object: &Object, service: &Service) -> bool {
    operator_resource(cluster, service).is_some()
        && matches!(without_pods(cluster, object, service).cause, Cause::AwaitsOperator(_))
}

/// Finds a custom resource whose name the selector mentions. Its operator would create the Pods.
fn operator_resource(cluster: &Cluster, service: &Service) -> Option<FieldRef> {
    let kinds = cluster.server().custom_kinds().into_iter();
    let kinds = kinds.filter(|kind| kind.namespaced && !kind.group.ends_with("k8s.io"));
    let mut resources = kinds.flat_map(|kind| list(cluster, kind, &service.metadata.namespace));

    let resource = resources.find(|resource| {
        service.spec.selector.iter().any(|(_, value)| value.contains(resource.name().as_str()))
    })?;
    Some(FieldRef::of(&resource, ""))
}
