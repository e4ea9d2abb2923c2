//! `minikube service` and `minikube tunnel`.

use api::Kind as _;
use api::core::v1::{Pod, Service, ServicePort};
use base::Duration;
use kubectl::failure::{Result, fail};
use kubectl::flags::{Args, Flag, switch, text};
use kubectl::text::tab::Tabs;
use network::IpAddr;
use shell::ProgramAction;

use super::{ClusterToolCall, node, require_running};

pub(super) const FLAGS: &[Flag] =
    &[text("namespace").short('n'), switch("url"), switch("https"), switch("all")];
pub(super) const TUNNEL_FLAGS: &[Flag] = &[switch("cleanup").short('c'), text("bind-address")];

/// How long it takes until Services have the tunnel's address.
const TUNNEL_DELAY: Duration = Duration::secs(2);
/// The exit status for SVC_UNREACHABLE.
const UNREACHABLE_STATUS: i32 = 115;

pub(super) fn list(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let ip = node_ip(call, args)?;
    let services = services_in(call, args.text("namespace").unwrap_or_default());
    call.print_table(&table(&services, ip, args))
}

pub(super) fn show(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let ip = node_ip(call, args)?;
    let namespace = args.text("namespace").unwrap_or("default");
    let mut services = services_in(call, namespace);
    if args.words.is_empty() && !args.is("all") {
        return fail("specify a Service, or --all");
    }

    for name in &args.words {
        let Some(service) = services.iter().find(|service| service.metadata.name == **name) else {
            return fail(format!("Service '{name}' was not found in '{namespace}' namespace"));
        };
        if node_ports(service).next().is_none() {
            return fail(format!(
                "service {namespace}/{name} has no node port; change its type to NodePort, or use `kubectl port-forward`"
            ));
        }
    }
    if !args.is("all") {
        services.retain(|service| args.words.iter().any(|name| service.metadata.name == **name));
    }

    // minikube shows where a Service is before it looks at its Pods.
    let out: String = match args.is("url") {
        true => {
            services.iter().flat_map(node_ports).map(|port| url(ip, port, args) + "\n").collect()
        }
        false => Tabs::get().align(&table(&services, ip, args)),
    };
    let mut exposed = services.iter().filter(|service| node_ports(service).next().is_some());
    if let Some(service) = exposed.find(|service| !has_running_pod(call, service)) {
        let err = format!(
            "X Exiting due to SVC_UNREACHABLE: service not available: no running pod for service {} found\n",
            service.metadata.name
        );
        let status = UNREACHABLE_STATUS;
        return Ok(ProgramAction::Ends { after: Duration::ZERO, out, err, status });
    }

    // A narrow terminal cuts off the table's last column.
    if let Some(port) = services.iter().flat_map(node_ports).next()
        && !args.is("url")
    {
        call.note(&format!("open {} in the Browser tab, or with curl", url(ip, port, args)));
    }
    call.print(out)
}

/// Whether a selected Pod is in the Running phase, ready or not. To minikube, a Service without a
/// selector selects every Pod of its namespace.
fn has_running_pod(call: &ClusterToolCall<'_, '_>, service: &Service) -> bool {
    let objects = call.cluster.list_objects(Pod::INFO, &service.metadata.namespace);
    objects.iter().filter_map(|object| object.get::<Pod>()).any(|pod| {
        pod.status.phase == "Running"
            && (service.spec.selector.is_empty() || service.selects(&pod.metadata.labels))
    })
}

pub(super) fn tunnel(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    if call.cluster.has_own_load_balancers() {
        return fail("this cluster has its own load balancers, and needs no tunnel");
    }

    if args.is("cleanup") && call.cluster.has_tunnel() {
        call.cluster.close_tunnel();
        return call.print_after(TUNNEL_DELAY, "* Stopped the tunnel\n");
    }

    call.cluster.open_tunnel();
    call.note("the tunnel stays open in the background; `minikube tunnel --cleanup` closes it");
    call.print_after(TUNNEL_DELAY, "* Tunnel successfully started\n")
}

fn node_ip(call: &ClusterToolCall<'_, '_>, args: &Args) -> Result<IpAddr> {
    require_running(call, args)?;
    Ok(call.cluster.node_ip(&node(call, args, None)?).expect("a node has an address"))
}

/// Returns the Services of a namespace, or of all for an empty one.
fn services_in(call: &ClusterToolCall<'_, '_>, namespace: &str) -> Vec<Service> {
    let objects = call.cluster.list_objects(Service::INFO, namespace);
    objects.iter().filter_map(|object| object.get::<Service>()).cloned().collect()
}

fn node_ports(service: &Service) -> impl Iterator<Item = &ServicePort> {
    service.spec.ports.iter().filter(|port| port.node_port != 0)
}

fn url(ip: IpAddr, port: &ServicePort, args: &Args) -> String {
    let scheme = if args.is("https") { "https" } else { "http" };
    format!("{scheme}://{ip}:{}", port.node_port)
}

fn table(services: &[Service], ip: IpAddr, args: &Args) -> String {
    let mut rows = String::from("NAMESPACE\tNAME\tTARGET PORT\tURL\n");
    for service in services {
        let names = format!("{}\t{}", service.metadata.namespace, service.metadata.name);
        if node_ports(service).next().is_none() {
            rows += &format!("{names}\tNo node port\t\n");
        }
        for port in node_ports(service) {
            rows += &format!("{names}\t{}\t{}\n", port.port, url(ip, port, args));
        }
    }
    rows
}
