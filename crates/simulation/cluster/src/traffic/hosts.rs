//! Implements [`Environment`] for the cluster: the servers, DNS, NetworkPolicies and certificates that
//! requests encounter.

use std::sync::Arc;

use addons::policy::{Connection, End, Policies};
use addons::{Dns, IngressController};
use api::core::v1::Pod;
use api::{Kind as _, Object};
use apiserver::ApiServer;
use apiserver::bootstrap::ADDRESS;
use base::{BTreeMap, Duration, Instant, Str};
use client::Component as _;
use kube_proxy::Proxy;
use network::dns::{self, Question};
use network::{
    Call, Certificate, DnsReply, Environment, Fabric, IpAddr, Origin, Outside, Payload, Place,
    Protocol, Refusal, Reply, ResolvConf, Response, SocketAddr,
};
use nodejs::Handler;
use terminal::workstation;

use super::certificates::{api_server_certificate, public_certificate, self_signed_certificate};
use super::system_pods::{SystemPod, SystemPods};
use crate::local_engine;
use crate::node::KUBELET_HEALTH_PORT;
use crate::nodes::Nodes;
use crate::process::{Body, Pid, Process};

/// The CPU time that CoreDNS spends on a query.
const DNS_QUERY_COST: Duration = Duration::micros(50);
/// The CPU time that the ingress controller spends on a request.
const INGRESS_REQUEST_COST: Duration = Duration::micros(200);

const DNS_PORT: u16 = 53;
/// The API server's port on the control plane host.
pub(super) const API_PORT: u16 = 6443;

const OWN_NODE_ASSUMPTION: &str = "This Pod connected to its own node, although no egress rule allows \
    that. The simulator always lets a Pod reach its node, but network plugins such as Calico and Cilium don't.";

/// The read-only cluster state needed to handle requests.
pub(super) struct ClusterView<'a> {
    pub now: Instant,
    pub compat: compat::Compat,
    pub fabric: &'a Fabric,
    pub server: &'a ApiServer,
    pub outside: &'a Outside,
    pub cloud: Option<&'a crate::Cloud>,
    pub nodes: &'a Nodes,
    /// The process ID of the first kubelet.
    pub first: Pid,
    pub system_pods: &'a SystemPods,
}

/// All components that can handle a request at the current time.
pub(super) struct Hosts<'a> {
    pub view: ClusterView<'a>,
    pub kubelets: Kubelets<'a>,
    pub proxy: &'a Proxy,
    pub dns: Option<&'a mut Dns>,
    pub policies: Option<&'a mut Policies>,
    pub ingress: Option<&'a mut IngressController>,
    pub disks: runtime::Disks,
    pub quota: nodejs::Quota,
    pub local_programs: Option<Box<workstation::LocalPrograms>>,
    pub docker: Option<base::Shared<docker::Engine>>,
    /// The kubelets that have to wake up after the requests that they handled.
    pub rescheduled: Vec<Pid>,
    /// The assumptions that the requests relied on, each with the object that it's about.
    pub assumed: Vec<(Object, &'static str)>,
}

/// The kubelets of all nodes.
pub(super) enum Kubelets<'a> {
    /// The real kubelets, whose servers log the requests.
    Real(&'a mut [Process]),
    /// Clones of the kubelets that a dry run touches, by index.
    Copies(&'a [Process], BTreeMap<usize, kubelet::Kubelet>),
}

impl Kubelets<'_> {
    fn process(&self, at: usize) -> Option<&Process> {
        match self {
            Kubelets::Real(all) => all.get(at),
            Kubelets::Copies(all, _) => all.get(at),
        }
    }

    fn get(&self, at: usize) -> Option<&kubelet::Kubelet> {
        // In a dry run, only the copy has seen the request.
        if let Kubelets::Copies(_, copies) = self
            && let Some(copy) = copies.get(&at)
        {
            return Some(copy);
        }

        match &self.process(at)?.body {
            Body::Kubelet(kubelet) => Some(kubelet),
            _ => None,
        }
    }

    fn get_mut(&mut self, at: usize) -> Option<&mut kubelet::Kubelet> {
        let (all, copies) = match self {
            Kubelets::Real(all) => match &mut all.get_mut(at)?.body {
                Body::Kubelet(kubelet) => return Some(kubelet),
                _ => return None,
            },
            Kubelets::Copies(all, copies) => (all, copies),
        };
        if !copies.contains_key(&at) {
            let Body::Kubelet(kubelet) = &all.get(at)?.body else { return None };
            copies.insert(at, kubelet::Kubelet::clone(kubelet));
        }
        copies.get_mut(&at)
    }
}

impl<'a> std::ops::Deref for Hosts<'a> {
    type Target = ClusterView<'a>;

    fn deref(&self) -> &ClusterView<'a> {
        &self.view
    }
}

impl Hosts<'_> {
    /// Returns the Pod with the given IP address.
    pub fn pod(&self, ip: IpAddr) -> Option<Object> {
        let site = self.fabric.pod_at(ip)?;
        self.server.get(Pod::INFO, &site.namespace, &site.name)
    }

    pub fn kubelet(&self, node: &str) -> Option<&kubelet::Kubelet> {
        self.kubelets.get(self.nodes.pid(node)? - self.first)
    }

    /// Returns the guest code that listens on an address of a node.
    pub fn handler(&self, node: &str, at: SocketAddr, protocol: Protocol) -> Option<Handler> {
        if node == local_engine::NODE {
            return self.docker.as_ref()?.containers.machine.handler_at(at, protocol);
        }
        self.kubelet(node)?.runtime().handler_at(at, protocol)
    }

    /// See [`runtime::Machine::may_relay`].
    pub fn may_relay(&self, node: &str, at: SocketAddr, protocol: Protocol) -> bool {
        self.kubelet(node).is_some_and(|kubelet| kubelet.runtime().may_relay(at, protocol))
    }

    /// Answers a request between a local container and another one or a Pod, which it can't reach.
    fn answer_locally(
        &mut self,
        place: &Place,
        client: IpAddr,
        payload: &Payload,
    ) -> Option<Reply> {
        self.docker.as_ref()?;
        let is_from_local = local_engine::is_local(self.fabric, client);
        if place.node != local_engine::NODE {
            return (is_from_local && place.pod.is_some()).then_some(Reply::Lost);
        }
        if !is_from_local && !client.is_loopback() {
            return Some(Reply::Lost);
        }
        if matches!(self.kubelets, Kubelets::Copies(..))
            && let Some(handler) = self.handler_at(place)
        {
            return Some(dry_run_reply(&handler, client.is_loopback(), payload));
        }

        self.rescheduled.push(local_engine::PID);
        let machine = &mut self.docker.as_mut()?.containers.machine;
        Some(machine.answer(
            place.at.ip(),
            place.at.port(),
            place.protocol,
            client,
            payload,
            self.view.now,
        ))
    }

    /// Answers a request to a port of a node's kubelet, if that is running.
    #[cold]
    fn answer_as_kubelet(&self, place: &Place, payload: &Payload, now: Instant) -> Option<Reply> {
        let process = self.kubelets.process(self.nodes.pid(&place.node)? - self.first)?;
        let is_health_port = place.at.port() == KUBELET_HEALTH_PORT;
        let is_serving = if is_health_port {
            process.running && place.at.ip().is_loopback()
        } else {
            process.is_reachable()
        };
        if !is_serving || place.protocol != Protocol::Tcp {
            return None;
        }
        let Payload::Http(request) = payload else {
            return Some(Reply::Respond { after: Duration::ZERO, response: Response::Connected });
        };

        let mut review = apiserver::http::HttpRequest::new(&request.method, &request.path);
        review.headers.clone_from(&request.headers);
        let response = if is_health_port {
            match request.bare_path() {
                "/healthz" => network::HttpResponse::new(200, "ok"),
                _ => network::HttpResponse::new(404, "404 page not found\n"),
            }
        } else if !request.tls {
            network::HttpResponse::new(400, "Client sent an HTTP request to an HTTPS server.\n")
        } else if let Some((status, text)) =
            self.server.kubelet_rejection(now, &place.node, &review)
        {
            network::HttpResponse::new(status, text)
        } else {
            self.kubelet(&place.node)?.handle_http_get(now, request.bare_path())
        };
        Some(Reply::Respond { after: Duration::millis(1), response: Response::Http(response) })
    }

    fn handler_at(&self, place: &Place) -> Option<Handler> {
        if is_terminal(place) {
            return self.local_programs.as_ref()?.programs.handler(place.at.port());
        }
        self.handler(&place.node, place.at, place.protocol)
    }

    /// Calls `act` with a node's kubelet, syncing disks before and after.
    pub fn at_node<R>(
        &mut self,
        node: &str,
        act: impl FnOnce(&mut kubelet::Kubelet) -> R,
    ) -> Option<R> {
        let pid = self.nodes.pid(node)?;
        let kubelet = self.kubelets.get_mut(pid - self.first)?;
        let wake = kubelet.next_wake();
        let assumptions = kubelet.runtime().assumed.len();
        kubelet.share_disks(&mut self.disks);
        kubelet.share_quota(&mut self.quota);
        let result = act(kubelet);
        kubelet.share_disks(&mut self.disks);
        kubelet.share_quota(&mut self.quota);
        if kubelet.next_wake() != wake
            || kubelet.runtime().has_output_of_code()
            || kubelet.runtime().assumed.len() > assumptions
        {
            self.rescheduled.push(pid);
        }
        Some(result)
    }

    /// Returns the kubelet and the UID of the Pod that sends a call.
    fn sender<'a>(&'a self, call: &'a Call) -> Option<(&'a kubelet::Kubelet, &'a Str)> {
        if let Some(uid) = &call.host_pod {
            return Some((self.kubelet(super::host_of(self.fabric, &call.from)?)?, uid));
        }

        let Origin::Pod(ip) = call.from else { return None };
        let kubelet = self.kubelet(&self.fabric.pod_at(ip)?.node)?;
        Some((kubelet, kubelet.runtime().uid_at(ip)?))
    }

    /// Returns cluster DNS if one of its Pods listens on `place`.
    fn dns_at(&mut self, place: &Place) -> Option<&mut Dns> {
        let is_dns_pod = self.system_pods.get(place.at.ip()) == Some(SystemPod::Dns);
        let is_listening =
            is_dns_pod && place.at.port() == DNS_PORT && self.nodes.has_power(&place.node);
        if is_listening {
            self.charge_cpu(place, DNS_QUERY_COST);
        }
        self.dns.as_deref_mut().filter(|_| is_listening)
    }

    /// Charges an add-on's work to its Pod at `place`, except in a dry run.
    fn charge_cpu(&mut self, place: &Place, cost: Duration) {
        if let (Kubelets::Real(_), Some(pid)) = (&self.kubelets, self.nodes.pid(&place.node))
            && let Some(kubelet) = self.kubelets.get_mut(pid - self.first)
        {
            kubelet.charge_cpu(place.at.ip(), cost);
        }
    }

    fn is_ingress_controller(&self, place: &Place) -> bool {
        let system_pod = self.system_pods.get(place.at.ip());
        matches!(system_pod, Some(SystemPod::Ingress | SystemPod::Gateway))
            && matches!(place.at.port(), 80 | 443)
    }
}

impl Environment for Hosts<'_> {
    fn hosts(&self, call: &Call, name: &str) -> Option<Vec<IpAddr>> {
        if name == "localhost" {
            return Some(vec![IpAddr::V4(network::Ipv4Addr::LOCALHOST)]);
        }
        match call.from {
            Origin::Pod(ip)
                if let Some(engine) = &self.docker
                    && local_engine::is_local(self.fabric, ip) =>
            {
                Some(vec![engine.containers.address(name).or_else(|| self.outside.resolve(name))?])
            }
            Origin::Pod(_) | Origin::Node(_) => {
                let (kubelet, uid) = self.sender(call)?;
                kubelet.known_hosts(uid, name)
            }
            // External clients use public DNS, which has the cloud provider's records.
            Origin::Outside(_) => {
                let published = self.cloud.and_then(|cloud| cloud.resolve(name));
                let defined = || self.outside.defined(name).map(|ip| vec![ip]);
                let public = || self.outside.resolve(name).map(|ip| vec![ip]);
                published.or_else(defined).or_else(|| self.ingress_host(name)).or_else(public)
            }
        }
    }

    fn config(&self, call: &Call) -> Option<ResolvConf> {
        match self.sender(call) {
            Some((kubelet, uid)) => kubelet.resolver(uid),
            None => {
                super::host_of(self.fabric, &call.from).map(|_| kubelet::Kubelet::node_resolver())
            }
        }
    }

    fn host_pod(&self, place: &Place) -> Option<Str> {
        super::host_pod_at(self.kubelet(&place.node)?, place).cloned()
    }

    fn query(&mut self, place: &Place, name: &str) -> Option<DnsReply> {
        let published = self.cloud.and_then(|cloud| cloud.resolve(name));
        if place.node.is_empty() {
            self.outside.is_resolver(place.at).then_some(())?;
            let found = published.or_else(|| self.outside.resolve(name).map(|ip| vec![ip]));
            return Some(found.map_or(DnsReply::NoSuchName, DnsReply::Addresses));
        }
        let dns = self.dns_at(place)?;
        Some(published.map_or_else(|| dns.addresses(place.at.ip(), name), DnsReply::Addresses))
    }

    fn look_up(&mut self, place: &Place, question: &Question) -> Option<dns::Answer> {
        let published = self.cloud.and_then(|cloud| cloud.resolve(&question.name));
        let answer = match place.node.is_empty() {
            true => {
                self.outside.is_resolver(place.at).then(|| self.outside.answer(question, 300))?
            }
            false => self.dns_at(place)?.query(place.at.ip(), &question.name, question.kind),
        };
        let Some(ips) = published else { return Some(answer) };
        let mut answer = dns::Answer::of(dns::Code::Success);
        let fitting = ips.into_iter().filter(|ip| question.kind.fits(*ip));
        answer.answers.extend(fitting.map(|ip| dns::Record::address(&question.name, 60, ip)));
        Some(answer)
    }

    fn answer(&mut self, place: &Place, client: IpAddr, payload: &Payload, now: Instant) -> Reply {
        if self.is_api_server(place) {
            return Reply::Respond { after: Duration::ZERO, response: Response::Connected };
        }
        if let Some(local) = self.local_programs.as_mut().filter(|_| is_terminal(place)) {
            return local.answer(place, client, payload);
        }
        if place.node.is_empty() {
            return self.answer_outside(place, payload);
        }
        if let Some(reply) = self.answer_locally(place, client, payload) {
            return reply;
        }
        if !self.nodes.has_power(&place.node) {
            return Reply::Lost;
        }
        if !self.nodes.contains(&place.node) {
            return Reply::NotListening;
        }

        if matches!(place.at.port(), crate::proxy::KUBELET_PORT | KUBELET_HEALTH_PORT)
            && place.pod.is_none()
            && let Some(reply) = self.answer_as_kubelet(place, payload, now)
        {
            return reply;
        }

        // kube-proxy serves its own endpoints and the health check node ports.
        if place.pod.is_none()
            && let Payload::Http(request) = payload
            && let Some(response) = self.proxy.serve_http(&place.node, place.at, &request.path, now)
        {
            return Reply::Respond {
                after: Duration::millis(1),
                response: Response::Http(response),
            };
        }
        if place.pod.is_none()
            && let Some(response) =
                self.proxy.rules(&place.node).health_check(&place.node, place.at.port())
        {
            return Reply::Respond {
                after: Duration::millis(1),
                response: Response::Http(response),
            };
        }

        if matches!(self.kubelets, Kubelets::Copies(..))
            && let Some(handler) = self.handler_at(place)
        {
            let is_local = client.is_loopback() || client == place.at.ip();
            if handler.refuses_loopback && client.is_loopback() {
                return Reply::NotListening;
            }
            return dry_run_reply(&handler, is_local, payload);
        }

        if let Some(reply) = self.answer_as_ingress_webhook(place, client, payload, now) {
            return reply;
        }
        if place.pod.is_none() && matches!(place.at.port(), 80 | 443) {
            self.note_host_network_controller(place);
        }

        let ask = |all_hosts: &mut Self, place: &Place, payload: &Payload| {
            let reply =
                all_hosts.at_node(&place.node, |node| node.answer(now, place, client, payload));
            reply.unwrap_or(Reply::NotListening)
        };
        if let Payload::Relayed(exchange) = payload
            && self.is_ingress_controller(place)
            && let Some(controller) = &mut self.ingress
        {
            return controller.relay(&exchange.0, &exchange.1, now);
        }
        // Requests in a batch have no traces, so they leave their lookups behind.
        self.take_routing(place);
        let request = match payload {
            Payload::Http(request)
                if self.ingress.is_some() && self.is_ingress_controller(place) =>
            {
                request
            }
            _ => return ask(self, place, payload),
        };

        // Check that the container is listening, then let the ingress controller respond.
        self.charge_cpu(place, INGRESS_REQUEST_COST);
        let mut http_port = place.clone();
        http_port.at.set_port(80);
        let system_pod = self.system_pods.get(place.at.ip());
        match (ask(self, &http_port, &Payload::Connect), &mut self.ingress) {
            (Reply::Respond { .. }, Some(controller)) => {
                let port = place.at.port();
                let reply = match system_pod {
                    Some(SystemPod::Gateway) => {
                        controller.answer_for_gateways(port, request, client)
                    }
                    _ => controller.answer_on(port, request, client),
                };
                let reply = controller.through_cache(reply, request, now);
                if let Some(refusal) = controller.refusal().cloned() {
                    self.log_refusal(place, client, request, &refusal);
                }
                reply
            }
            (other, _) => other,
        }
    }

    fn refusal(&mut self, place: &Place, reply: &Reply) -> Option<Arc<Refusal>> {
        let is_closed = matches!(reply, Reply::NotListening);
        if self.is_ingress_controller(place) {
            let refusal = self.ingress.as_mut()?.take_refusal()?;
            return (!is_closed).then(|| Arc::new(refusal));
        }

        let machine = self.kubelet(&place.node)?.runtime();
        if is_closed {
            return Some(Arc::new(machine.closed_port(place.at, place.protocol)));
        }
        machine.last_refusal(place.at)
    }

    fn log_refusal(
        &mut self,
        place: &Place,
        client: IpAddr,
        request: &network::HttpRequest,
        refusal: &Refusal,
    ) {
        let now = self.now;
        let is_nginx = self.is_ingress_controller(place);
        let entry = runtime::ErrorEntry { now, client, request, refusal };
        self.at_node(&place.node, |node| node.log_refusal(place.at, &entry, is_nginx));
    }

    fn correct_log(&mut self, place: &Place, correction: &network::StatusCorrection<'_>) {
        if !self.is_ingress_controller(place) {
            self.at_node(&place.node, |node| node.correct_log(place.at, correction));
        }
    }

    fn take_routing(&mut self, place: &Place) -> Option<network::Routing> {
        let routing = self.ingress.as_mut()?.take_routing();
        routing.filter(|_| self.is_ingress_controller(place))
    }

    fn next_upstream(
        &self,
        place: &Place,
        request: &network::HttpRequest,
        retry: &network::Retry,
    ) -> Option<network::SocketAddr> {
        let controller = self.ingress.as_deref().filter(|_| self.is_ingress_controller(place))?;
        controller.next_upstream(request, retry)
    }

    fn read_timeout(&self, place: &Place, request: &network::HttpRequest) -> Option<Duration> {
        self.ingress.as_deref().filter(|_| self.is_ingress_controller(place))?.read_timeout(request)
    }

    fn listens_locally(&self, port: u16) -> bool {
        self.local_programs.as_ref().is_some_and(|local| local.programs.handler(port).is_some())
    }

    fn is_api_server(&self, place: &Place) -> bool {
        place.at.port() == API_PORT && ADDRESS.parse() == Ok(place.at.ip())
    }

    fn admits(&mut self, from: &Origin, client: IpAddr, place: &Place) -> Result<Option<Str>, Str> {
        if self.policies.as_ref().is_none_or(|policies| policies.is_empty()) {
            return Ok(None);
        }

        let sender = match from {
            Origin::Pod(ip) => self.fabric.pod_at(*ip).map(|site| (*ip, site)),
            _ => None,
        };

        // Traffic from a Pod's own node, or from the Pod itself, is always allowed.
        let is_exempt = match (&sender, &place.pod) {
            (None, None) => true,
            (None, Some(_)) => *from == Origin::Node(place.node.clone()),
            (Some(_), None) => false,
            (Some((ip, _)), Some(_)) => *ip == place.at.ip(),
        };
        if is_exempt {
            return Ok(None);
        }

        let is_to_own_node =
            place.pod.is_none() && sender.is_some_and(|(_, site)| site.node == place.node);
        let sender = sender.and_then(|(ip, _)| Some((ip, self.pod(ip)?)));
        let receiver = place.pod.as_ref().and_then(|_| self.pod(place.at.ip()));
        let pod = sender.as_ref().and_then(|(_, object)| object.get());
        let from = End { ip: sender.as_ref().map_or(client, |(ip, _)| *ip), pod };
        let connection = Connection {
            from,
            seen: End { ip: client, pod: pod.filter(|_| from.ip == client) },
            to: End { ip: place.at.ip(), pod: receiver.as_ref().and_then(Object::get) },
            port: place.at.port(),
            protocol: place.protocol,
        };
        let verdict = self.policies.as_deref_mut().map_or(Ok(None), |it| it.admits(&connection));

        // A Pod also reaches its own node. That leaves out the API server, so that a policy has the
        // same effect on it wherever the Pod runs.
        let is_enforced =
            self.is_api_server(place) && self.compat.has(compat::Change::StrictConnections);
        if is_to_own_node && !is_enforced {
            if let (Err(_), Some((_, pod))) = (verdict, sender) {
                self.assumed.push((pod, OWN_NODE_ASSUMPTION));
            }
            return Ok(None);
        }
        verdict
    }

    fn lacks_tls(&self, place: &Place) -> bool {
        if is_external(place) {
            return place.at.port() == 80 && self.outside.listens(place.at);
        }
        self.handler_at(place).is_some_and(|handler| handler.certificate.is_none())
            || self.kubelet(&place.node).is_some_and(|it| it.runtime().is_plain_port(place.at))
    }

    fn is_issued_by(&self, place: &Place, server_name: &str, authorities: &str) -> bool {
        let trusted = pki::Certificate::all_of_pem(authorities.as_bytes());
        if self.is_api_server(place) {
            return trusted.iter().any(|root| root.is_cluster_signed && root.is_authority);
        }

        if let Some(controller) =
            self.ingress.as_deref().filter(|_| self.is_ingress_controller(place))
            && self.compat.has(compat::Change::StrictConnections)
        {
            let chain = controller.certificate_chain(server_name).unwrap_or_default();
            return pki::Certificate::is_chain_trusted(
                &pki::Certificate::all_of_pem(chain),
                &trusted,
            );
        }

        // Of other servers, only guest code presents a certificate with a signature to check.
        let chain = self.handler_at(place).and_then(|handler| handler.certificate);
        let chain = pki::Certificate::all_of_pem(chain.unwrap_or_default().as_bytes());
        chain.is_empty() || pki::Certificate::is_chain_trusted(&chain, &trusted)
    }

    fn certificate(&mut self, place: &Place, server_name: &str) -> Option<Arc<Certificate>> {
        if self.is_api_server(place) {
            let service = self.server.options().service_range.api_server();
            return Some(Arc::new(api_server_certificate(service)));
        }
        let asked = || match server_name {
            "" => Str::from(place.at.ip().to_string()),
            name => Str::from(name),
        };
        if is_external(place) {
            let name = self.external_name(place.at.ip(), asked());
            let listens = self.outside.listens(place.at);
            return listens.then(|| Arc::new(public_certificate(name, self.now)));
        }
        if let Some(controller) =
            self.ingress.as_deref().filter(|_| self.is_ingress_controller(place))
        {
            return Some(controller.certificate(server_name).clone());
        }
        if let Some(handler) = self.handler_at(place) {
            let chain = handler.certificate?;
            return addons::ingress::certificate::of_pem(chain.as_bytes()).map(Arc::new);
        }
        // The simulator doesn't know whether a Pod's server uses TLS, so guess from the port.
        let speaks = matches!(place.at.port(), 443 | 6443 | 8443 | 9443 | 10250);
        speaks.then(|| Arc::new(self_signed_certificate(asked(), self.now)))
    }
}

/// Returns whether a place is the `localhost` of the user's machine.
fn is_terminal(place: &Place) -> bool {
    place.node.is_empty() && place.at.ip().is_loopback()
}

/// Returns whether a place is a host on the internet.
fn is_external(place: &Place) -> bool {
    place.node.is_empty() && !place.at.ip().is_loopback()
}

/// Returns as much of a handler's reply as is known without running it.
fn dry_run_reply(handler: &Handler, is_local_client: bool, payload: &Payload) -> Reply {
    match payload {
        _ if handler.is_loopback && !is_local_client => Reply::NotListening,
        _ if handler.has_tls_mismatch(payload) => Reply::Reset,
        Payload::Connect => Reply::Respond { after: Duration::ZERO, response: Response::Connected },
        // A dry run never waits, so it needs no socket.
        _ => Reply::Pending(0),
    }
}
