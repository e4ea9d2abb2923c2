//! The summaries of the NetworkPolicy diagram. They count the cells of its matrix, so each cell
//! is checked with a connection.

use std::collections::BTreeSet;

use api::core::v1::{Node, Pod, Service};
use network::{Call, HopKind, HttpRequest, IpAddr, Origin, Payload, Protocol, To, Trace};
use protocol::{Item, Kind, StatusIcon};

use super::{connection, denied_by, ip_of};
use crate::tests::oracle::api_objects::ApiObject;
use crate::tests::oracle::claim::{Check, Claim, ensure};
use crate::tests::oracle::messages::Text;

const OUTSIDE: &str = "client/outside";

pub fn no_pods(claim: &Claim<'_>) -> Check {
    let namespace = claim.subject()?;
    claim.equals("space", &namespace.name)?;
    let pods = claim.api.pods_of(namespace);
    ensure(!pods.iter().any(|pod| pod.is_active() && ip_of(pod).is_some()), "it has one")
}

pub fn none(claim: &Claim<'_>) -> Check {
    ensure(claim.api.all("networkpolicy").next().is_none(), "there is one")
}

pub fn allowed(claim: &Claim<'_>) -> Check {
    let cells = checked_cells(claim)?;
    counts_cells(claim, "total", cells.len())?;
    ensure(cells.iter().all(|cell| cell.state.note.is_empty()), "one is denied")
}

pub fn denied(claim: &Claim<'_>) -> Check {
    let mut cells = checked_cells(claim)?;
    counts_cells(claim, "total", cells.len())?;

    let is_partial = claim.argument("extent") == "ports";
    cells.retain(|cell| !cell.state.note.is_empty() && cell.edges[0].live == is_partial);
    counts_cells(claim, "count", cells.len())?;

    let own = format!("{}/", claim.subject()?.name);
    let names = cells.iter().flat_map(|cell| network::trace::policies(&cell.state.note));
    let names: BTreeSet<&str> = names.map(|name| name.strip_prefix(&own).unwrap_or(name)).collect();
    claim.equals("policies", names.len())?;
    claim.equals("first", names.first().ok_or("none is denied")?)?;
    claim.equals("last", names.last().unwrap())
}

/// Checks a number of connections. It includes those of the groups for which the matrix has no room.
fn counts_cells(claim: &Claim<'_>, name: &str, drawn: usize) -> Check {
    if claim.board.items().any(|item| item.kind == Kind::More) {
        return ensure(claim.number(name)? >= drawn, format_args!("{drawn} are drawn"));
    }
    claim.equals(name, drawn)
}

pub fn no_dns(claim: &Claim<'_>) -> Check {
    let from = labeled(claim, "who")?;
    let denials = denials(claim, &from.key, "service/kube-system/kube-dns", None);
    ensure(
        denials.iter().flatten().any(|by| by.starts_with("egress")),
        "no egress to DNS is denied",
    )
}

pub fn blocked(claim: &Claim<'_>) -> Check {
    let (from, to) = (labeled(claim, "from")?, labeled(claim, "to")?);
    let denials = denials(claim, &from.key, &to.key, Some(claim.number("port")? as u16));
    ensure(denials.iter().any(Option::is_some), "no such connection is denied")
}

/// Returns the row of the matrix that an argument names.
fn labeled<'a>(claim: &Claim<'a>, argument: &str) -> Result<&'a Item, String> {
    let label = claim.argument(argument);
    let mut rows = claim.board.items().filter(|item| matches!(item.kind, Kind::Pod | Kind::Client));
    let found = rows.find(|item| Text::parse(&item.label).english == label);
    found.map(|item| -> &Item { item }).ok_or_else(|| format!("{label} isn't drawn"))
}

/// Returns the cells that have a result, if a connection has that result for each of them.
fn checked_cells<'a>(claim: &Claim<'a>) -> Result<Vec<&'a Item>, String> {
    let mut cells: Vec<&Item> = Vec::new();
    for cell in claim.board.items() {
        if cell.kind != Kind::Cell || cell.state.mark == StatusIcon::Unknown {
            continue;
        }

        let said = (!cell.state.note.is_empty()).then(|| cell.state.note.clone());
        let truth = denials(claim, cell.parent.as_ref().unwrap(), &cell.edges[0].to, None);
        ensure(truth.contains(&said), format_args!("{} is denied by {truth:?}", cell.key))?;
        cells.push(cell);
    }
    Ok(cells)
}

/// Connects the members of two rows in each way, and returns the policies that deny that, if any.
fn denials(claim: &Claim<'_>, from: &str, to: &str, port: Option<u16>) -> BTreeSet<Option<String>> {
    let sources: Vec<IpAddr> = pods(claim, from).into_iter().filter_map(ip_of).collect();
    let mut calls = Vec::new();
    if from == OUTSIDE {
        calls.extend(ingress_requests(claim));
        calls.extend(service_connections(claim));
    }
    for source in sources {
        let call = |to, port| connection(Origin::Pod(source), to, port);
        if to == OUTSIDE {
            calls.push(call("192.0.2.1".parse().unwrap(), 443));
        } else if let Some(dns) = claim.api.get(to).filter(|object| object.kind == "service") {
            let ip = dns.typed::<Service>().spec.cluster_ip.parse().unwrap();
            calls.push(Call { protocol: Protocol::Udp, ..call(ip, 53) });
        }

        for pod in pods(claim, to) {
            let Some(ip) = ip_of(pod).filter(|ip| *ip != source) else { continue };
            let ports = port.map_or_else(|| ports_of(claim, pod), |port| vec![port]);
            calls.extend(ports.into_iter().map(|port| call(ip, port)));
        }
    }

    let traces = claim.cluster.try_requests(&calls, true);
    let destinations = pods(claim, to);
    let mut denials = BTreeSet::new();
    for trace in &traces {
        let by = if arrives_at(trace, &destinations) { None } else { denied_by(trace) };
        denials.insert(by.map(str::to_owned));
    }
    // Without a route, no policy applies.
    if calls.is_empty() {
        denials.insert(None);
    }
    denials
}

/// Returns whether a request got to one of some Pods. An Ingress controller's own request may still be denied.
fn arrives_at(trace: &Trace, pods: &[&ApiObject]) -> bool {
    trace.hops.iter().any(|hop| {
        matches!(&hop.what, HopKind::Arrive { place, .. }
            if pods.iter().any(|pod| ip_of(pod) == Some(place.at.ip())))
    })
}

/// Returns the Pods of the workload that a row is named after, or those with the labels of its Pod.
fn pods<'a>(claim: &Claim<'a>, row: &str) -> Vec<&'a ApiObject> {
    let mut pods = match claim.api.get(row) {
        Some(pod) if pod.kind == "pod" => {
            let is_alike = |it: &&ApiObject| it.object.meta().labels == pod.object.meta().labels;
            claim
                .api
                .all("pod")
                .filter(|it| it.namespace == pod.namespace)
                .filter(is_alike)
                .collect()
        }
        Some(service) if service.kind == "service" => Vec::new(),
        Some(workload) => claim.api.pods_of(workload),
        // The workload has been deleted, and its Pods are next.
        None => {
            let prefix = format!("pod/{}-", protocol::object_of(row).split_once('/').unwrap().1);
            claim.api.all("pod").filter(|pod| pod.key.starts_with(&prefix)).collect()
        }
    };
    pods.retain(|pod| pod.is_active());
    pods
}

/// Returns the ports that a Pod declares or that Services target, and 80.
fn ports_of(claim: &Claim<'_>, pod: &ApiObject) -> Vec<u16> {
    let declared = pod.typed::<Pod>().spec.containers.iter().flat_map(|it| &it.ports);
    let services = claim.api.all("service").filter(|service| service.namespace == pod.namespace);
    let targets = services.flat_map(|service| &service.typed::<Service>().spec.ports);
    let targets = targets.filter_map(|port| port.target_port.as_ref()?.to_string().parse().ok());

    let ports: BTreeSet<u16> =
        declared.map(|port| port.container_port as u16).chain(targets).chain([80]).collect();
    ports.into_iter().collect()
}

fn external_client() -> Origin {
    Origin::Outside("203.0.113.9".parse().unwrap())
}

/// Returns a connection to each port of a load balancer, and to each node port of each node.
fn service_connections(claim: &Claim<'_>) -> Vec<Call> {
    let nodes = claim.api.all("node").flat_map(|node| &node.typed::<Node>().status.addresses);
    let node_ips: Vec<IpAddr> = nodes.filter_map(|it| it.address.parse().ok()).collect();

    let mut calls = Vec::new();
    for service in claim.api.all("service").map(ApiObject::typed::<Service>) {
        for port in &service.spec.ports {
            let balancers = service.status.load_balancer.ingress.iter();
            for ip in balancers.filter_map(|it| it.ip.parse().ok()) {
                calls.push(connection(external_client(), ip, port.port as u16));
            }
            if port.node_port != 0 {
                let call = |ip: &IpAddr| connection(external_client(), *ip, port.node_port as u16);
                calls.extend(node_ips.iter().map(call));
            }
        }
    }
    calls
}

/// Returns a request for each rule of an Ingress.
fn ingress_requests(claim: &Claim<'_>) -> Vec<Call> {
    let from = external_client();
    let mut calls = Vec::new();
    for ingress in claim.api.all("ingress").map(ApiObject::typed::<api::networking::v1::Ingress>) {
        let Some(address) = ingress.status.load_balancer.ingress.first() else { continue };
        let to =
            To::Name(if address.ip.is_empty() { &address.hostname } else { &address.ip }.clone());
        let tls = !ingress.spec.tls.is_empty();

        for rule in &ingress.spec.rules {
            for path in rule.http.iter().flat_map(|http| &http.paths) {
                let request = HttpRequest { tls, ..HttpRequest::get(&*rule.host, &*path.path) };
                let port = if tls { 443 } else { 80 };
                calls.push(Call::new(from.clone(), to.clone(), port, Payload::Http(request)));
            }
        }
    }
    calls
}
