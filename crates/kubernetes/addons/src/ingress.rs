//! The ingress controller, modeled on ingress-nginx: routes external HTTP requests to Services.
//!
//! Known deviations:
//! - Only the annotations listed in [`annotations`] are supported, and only `ssl-redirect` and the
//!   [`admission`] rules in the controller's ConfigMap. Each Ingress reports the rest as unread inputs.
//! - An Ingress that got past the webhook is served even if it breaks those rules, which is recorded
//!   as an assumption.
//! - External clients don't trust certificates from Secrets, whoever signed them, unless given
//!   `curl --cacert`.
//! - All replicas share one round-robin counter.

pub mod admission;
pub mod annotations;
mod assumptions;
pub mod auth;
mod cache;
pub mod canary;
pub mod certificate;
pub mod config;
pub mod gateway;
pub mod page;
mod refusals;
pub mod rewrite;
pub mod routes;
mod upstreams;

use std::sync::Arc;

use api::core::v1::{Namespace, ObjectReference, Secret, Service};
use api::discovery::v1::EndpointSlice;
use api::networking::v1::{Ingress, IngressClass, IngressLoadBalancerIngress};
use api::wire::{Cause, Change, Request, Trigger, WatchEvent, WatchSpec};
use api::{Key, Kind, KindInfo, Object};
use base::{BTreeMap, Duration, HashMap, Instant, ShardedMap, Str, lit};
use client::{Component, EventSpec, Input, Outbox, Recorder};
use network::{
    Certificate, ChosenBackend, HttpRequest, HttpResponse, IpAddr, Payload, Refusal, Reply,
    Response, Routing,
};

use annotations::Annotations;
use auth::BasicAuth;
pub use config::{Config, Publish};
use gateway::Gateways;
use refusals::{Routed, refuse};
pub use routes::{Backend, PortRef, Route, Routes};

/// The deprecated annotation that preceded `ingressClassName`.
const CLASS_ANNOTATION: &str = "kubernetes.io/ingress.class";
/// The retry delay after a failed status write.
const RETRY_AFTER: Duration = Duration::secs(5);
/// The processing time of one request.
const WORK: Duration = Duration::micros(400);
/// The bit set in the IDs of requests that write Events.
const EVENT_BIT: u64 = 1 << 63;

/// The ingress controller. A copy is cheap.
#[derive(Clone, Debug)]
pub struct IngressController {
    config: Config,
    classes: BTreeMap<Str, Arc<IngressClass>>,
    ingresses: BTreeMap<Key, Arc<Ingress>>,
    services: ShardedMap<Key, Arc<Service>>,
    slices: ShardedMap<Key, Arc<BTreeMap<Str, Arc<EndpointSlice>>>>,
    /// The changed EndpointSlices that nginx doesn't know yet, and whether each was deleted.
    unsynced: BTreeMap<Key, (Arc<EndpointSlice>, bool)>,
    sync_at: Option<Instant>,
    secrets: ShardedMap<Key, Arc<Secret>>,
    /// The certificates from TLS Secrets.
    certificates: ShardedMap<Key, Arc<Certificate>>,
    /// The certificate for hosts that no Secret covers.
    fallback: Arc<Certificate>,
    routes: Arc<Routes>,
    stale: bool,
    turns: HashMap<Backend, usize>,
    /// The number of requests that each canary was considered for.
    canary_turns: HashMap<Backend, usize>,
    /// Added to every round-robin counter.
    skipped_turns: usize,
    /// The cached responses, by host and path.
    cache: Arc<BTreeMap<Str, network::http_cache::Entry>>,
    gateways: Gateways,
    /// The lookups for the last request, until its trace takes them.
    routing: Option<Routing>,
    /// Why the controller refused the last request, until its trace takes that.
    refusal: Option<Refusal>,
    recorder: Recorder,
    /// Ingresses whose status may have to be written.
    status_dirty: BTreeMap<Key, Trigger>,
    in_flight: BTreeMap<u64, Key>,
    sent: u64,
    retry_at: Option<Instant>,
}

impl IngressController {
    /// Creates a controller that hasn't synced yet.
    pub fn new(config: Config) -> IngressController {
        let fallback = match &config.wildcard_domain {
            Some(domain) => certificate::wildcard(domain, Instant::START),
            None => certificate::fake(Instant::START),
        };

        IngressController {
            config,
            classes: BTreeMap::new(),
            ingresses: BTreeMap::new(),
            services: ShardedMap::default(),
            slices: ShardedMap::default(),
            unsynced: BTreeMap::new(),
            sync_at: None,
            secrets: ShardedMap::default(),
            certificates: ShardedMap::default(),
            fallback: Arc::new(fallback),
            routes: Arc::default(),
            stale: false,
            turns: HashMap::default(),
            canary_turns: HashMap::default(),
            skipped_turns: 0,
            cache: Arc::default(),
            gateways: Gateways::default(),
            routing: None,
            refusal: None,
            recorder: Recorder::new("nginx-ingress-controller", "", "nginx-ingress-controller"),
            status_dirty: BTreeMap::new(),
            in_flight: BTreeMap::new(),
            sent: 0,
            retry_at: None,
        }
    }

    /// Returns the routing table.
    pub fn routes(&self) -> &Arc<Routes> {
        &self.routes
    }

    /// Advances every round-robin counter, as if each backend had served `count` more requests.
    pub fn skip_turns(&mut self, count: usize) {
        self.skipped_turns = count;
    }

    /// Returns the controller's configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Switches to another configuration, which takes effect with the next input.
    pub fn reconfigure(&mut self, now: Instant, config: Config) {
        self.config = config;
        self.invalidate_ingresses(Trigger::Timer);
        self.gateways.references_changed(Trigger::Timer);

        for ingress in self.ingresses.values().cloned().collect::<Vec<_>>() {
            self.report_assumptions(now, &ingress, Trigger::Timer);
        }
    }

    /// Returns the certificate for an SNI name: the Ingress's or Gateway's if it covers the name,
    /// and otherwise the default.
    pub fn certificate(&self, server_name: &str) -> &Arc<Certificate> {
        let secret = self.certificate_secret(server_name);
        secret.and_then(|key| self.certificates.get(key)).unwrap_or(&self.fallback)
    }

    /// Returns the chain that [`Self::certificate`] starts, as PEM, unless it's the controller's own.
    pub fn certificate_chain(&self, server_name: &str) -> Option<&[u8]> {
        let secret = self.secrets.get(self.certificate_secret(server_name)?)?;
        Some(&secret.data.get("tls.crt")?.0[..])
    }

    fn certificate_secret(&self, server_name: &str) -> Option<&Key> {
        let is_for_host =
            |key: &&Key| self.certificates.get(*key).is_some_and(|it| it.is_for(server_name));
        let is_valid = |key: &&Key| self.certificates.get(*key).is_some();

        let own = self.routes.secret(server_name).or_else(|| self.gateways.secret(server_name));
        own.filter(is_for_host).or(self.config.default_certificate.as_ref().filter(is_valid))
    }

    /// Handles a request that arrived at port 80 or 443 of one of the controller's Pods.
    pub fn answer_on(&mut self, port: u16, request: &HttpRequest, client: IpAddr) -> Reply {
        self.refusal = None;
        match (port, request.tls) {
            (443, false) => {
                self.reply(refuse(page::plain_on_tls(), Refusal::Scheme { port, has_tls: true }))
            }
            (80, true) => {
                self.refusal = Some(Refusal::Scheme { port, has_tls: false });
                Reply::Reset
            }
            _ => self.answer(request, client),
        }
    }

    /// Handles a request that arrived on the right port for its scheme.
    pub fn answer(&mut self, request: &HttpRequest, client: IpAddr) -> Reply {
        let routed = self.route(request, client);
        self.reply(routed)
    }

    fn route(&mut self, request: &HttpRequest, client: IpAddr) -> Routed {
        let host = request.hostname();
        let path = request.bare_path().into();
        self.routing = Some(Routing { host: host.into(), path, ..Routing::default() });
        if self.config.gateway_service.is_none()
            && let Some(routed) = self.through_gateway(request, client)
        {
            return routed;
        }

        let Some(route) = self.routes.find(host, request.bare_path()) else {
            return match self.config.default_backend.clone() {
                Some(service) => self.proxy_request(
                    request,
                    client,
                    &Backend::first_port(service),
                    false,
                    &Str::new,
                ),
                None => refuse(page::error(404), self.no_rule(request)),
            };
        };
        self.note_rule("Ingress", &route.ingress, &route.host, &route.path);

        let declared = request.header("Content-Length").and_then(|size| size.parse().ok());
        let size = declared.unwrap_or_else(|| base::bytes::len(&request.body) as u64);
        if size > route.body_bytes_max {
            let refusal = Refusal::BodyTooLarge { size, limit: route.body_bytes_max };
            return refuse(page::error(413), refusal);
        }
        if self.redirects(request, &route) {
            let to = format!("https://{host}{}", request.path);
            return Ok(redirect(308, to));
        }
        if !route.source_ranges.is_empty()
            && !route.source_ranges.iter().any(|block| block.contains(client))
        {
            let ingress = self.ingresses.get(&route.ingress);
            let has =
                |name| ingress.is_some_and(|it| Annotations(&it.metadata).text(name).is_some());
            let annotation = if has("allowlist-source-range") {
                "allowlist-source-range"
            } else {
                "whitelist-source-range"
            };
            return refuse(page::error(403), Refusal::SourceDenied { client, annotation });
        }
        if let Some((code, to)) = &route.redirect {
            return Ok(redirect(*code, to.to_string()));
        }
        if let Some(root) = route.app_root.as_ref().filter(|_| request.bare_path() == "/") {
            let scheme = if request.tls { "https" } else { "http" };
            return Ok(redirect(302, format!("{scheme}://{}{root}", request.host)));
        }
        if let Some(auth) = &route.auth {
            let secret = auth.secret.as_ref().and_then(|key| self.secrets.get(key));
            if let Some(rejection) = auth.reject(secret.map(|secret| &**secret), request) {
                let why =
                    if rejection.status == 401 { Refusal::Unauthorized } else { Refusal::NoUsers };
                return refuse(rejection, why);
            }
        }

        let backend = self.backend_for(&route, request);
        let mut next = request.clone();
        next.path = rewrite::apply(&route, &request.path);
        self.proxy_request(&next, client, backend, route.https, &|| route.backend_field())
    }

    /// Removes the lookups that were made for the last request.
    pub fn take_routing(&mut self) -> Option<Routing> {
        self.routing.take()
    }

    fn note_rule(&mut self, kind: &'static str, object: &Key, host: &str, path: &str) {
        if let Some(routing) = &mut self.routing {
            routing.rule = Some(refusals::rule(kind, object, host, path));
        }
    }

    fn note_backend(&mut self, backend: &Backend, has_endpoint: bool) {
        let Some(routing) = &mut self.routing else { return };
        let service = self.services.get(&backend.service);
        routing.backend = Some(ChosenBackend {
            namespace: backend.service.namespace.clone(),
            name: backend.service.name.clone(),
            port: match &backend.port {
                PortRef::Number(number) => number.to_string().into(),
                PortRef::Name(name) => name.clone(),
                PortRef::First => Str::new(),
            },
            has_service: service.is_some(),
            has_port: has_endpoint
                || service.is_some_and(|service| backend.port.find(&service.spec).is_some()),
            has_endpoint,
        });
    }

    /// Proxies a request to one of a backend's Pods. `field` gives the path of the backend in its rule's object.
    fn proxy_request(
        &mut self,
        request: &HttpRequest,
        client: IpAddr,
        to: &Backend,
        tls: bool,
        field: &dyn Fn() -> Str,
    ) -> Routed {
        let endpoint = self.pick(to);
        self.note_backend(to, endpoint.is_some());
        let Some((to, port)) = endpoint else {
            return refuse(page::error(503), Refusal::NoBackend { field: field() });
        };

        let mut next = HttpRequest { tls, ..request.clone() };
        let proto = if request.tls { lit!("https") } else { lit!("http") };
        let client = Str::from(client.to_string());
        next.headers.extend([
            (lit!("X-Real-IP"), client.clone()),
            (lit!("X-Forwarded-For"), client),
            (lit!("X-Forwarded-Host"), request.host.clone()),
            (lit!("X-Forwarded-Port"), if request.tls { lit!("443") } else { lit!("80") }),
            (lit!("X-Forwarded-Proto"), proto.clone()),
            (lit!("X-Forwarded-Scheme"), proto.clone()),
            (lit!("X-Scheme"), proto),
        ]);
        let payload = Payload::Http(next);
        Ok(Reply::Forward { after: WORK, to, port, payload, sees_response: false })
    }

    fn redirects(&self, request: &HttpRequest, route: &Route) -> bool {
        let secured = self.routes.secret(request.hostname()).is_some();
        let wanted = route.ssl_redirect.unwrap_or(self.config.ssl_redirect);
        !request.tls && (wanted && secured || route.force_ssl_redirect)
    }

    /// Whether an Ingress is of a class that this controller serves.
    fn is_ours(&self, ingress: &Ingress) -> bool {
        if let Some(class) = &ingress.spec.ingress_class_name {
            let class = self.classes.get(class);
            return class.is_some_and(|class| class.spec.controller == self.config.controller);
        }
        match ingress.metadata.annotations.get(CLASS_ANNOTATION) {
            Some(class) => *class == self.config.class,
            None => self.config.watch_without_class,
        }
    }

    fn apply(&mut self, now: Instant, watch: usize, event: WatchEvent) {
        let WatchEvent { change, object, revision } = event;
        if change == Change::Bookmark {
            return;
        }

        let is_deleted = change == Change::Deleted;
        let key = Key::of(object.meta());
        let trigger = Trigger::Revision(revision);
        match watch {
            CLASSES => self.apply_class(key.name, object.arc().filter(|_| !is_deleted), trigger),
            INGRESSES => {
                self.apply_ingress(now, key, object.arc().filter(|_| !is_deleted), trigger)
            }
            SERVICES => self.apply_service(key, object.arc().filter(|_| !is_deleted), trigger),
            SLICES => {
                if let Some(slice) = object.arc::<EndpointSlice>() {
                    self.slice_changed(now, slice, is_deleted);
                }
            }
            SECRETS => self.apply_secret(now, key, object.arc().filter(|_| !is_deleted), trigger),
            NAMESPACES => {
                let labels = (!is_deleted).then(|| object.meta().labels.clone());
                self.gateways.namespace_changed(key.name, labels, trigger);
            }
            _ => {
                if !is_deleted && let Some(message) = gateway::unread::assumption(&object) {
                    let assumption = EventSpec::assumption(object.resource(), message);
                    self.recorder.record(now, &assumption, trigger);
                }
                let event = WatchEvent { change, object, revision };
                self.gateways.apply(watch - BUILTIN_WATCHES, event);
            }
        }
    }

    fn apply_class(&mut self, name: Str, class: Option<Arc<IngressClass>>, trigger: Trigger) {
        self.classes.remove(&name);
        if let Some(class) = class {
            self.classes.insert(name, class);
        }
        self.invalidate_ingresses(trigger);
    }

    fn apply_service(&mut self, key: Key, service: Option<Arc<Service>>, trigger: Trigger) {
        // Every Ingress reports the addresses of the controller's own Service.
        if self.config.publish == Publish::Service(key.clone()) {
            self.invalidate_ingresses(trigger);
        }

        self.services.remove(&key);
        if let Some(service) = service {
            self.services.insert(key, service);
        }
        self.gateways.references_changed(trigger);
    }

    fn apply_ingress(
        &mut self,
        now: Instant,
        key: Key,
        ingress: Option<Arc<Ingress>>,
        trigger: Trigger,
    ) {
        let old = self.ingresses.remove(&key);
        self.stale = true;
        let Some(ingress) = ingress else { return };

        let changed = old.is_none_or(|old| {
            old.spec != ingress.spec || old.metadata.annotations != ingress.metadata.annotations
        });
        if changed && self.is_ours(&ingress) {
            let note = EventSpec {
                about: reference(&ingress),
                type_: lit!("Normal"),
                reason: lit!("Sync"),
                message: lit!("Scheduled for sync"),
            };
            self.recorder.record(now, &note, trigger);
        }

        self.report_assumptions(now, &ingress, trigger);
        self.status_dirty.insert(key.clone(), trigger);
        self.ingresses.insert(key, ingress);
    }

    fn apply_secret(
        &mut self,
        now: Instant,
        key: Key,
        secret: Option<Arc<Secret>>,
        trigger: Trigger,
    ) {
        self.secrets.remove(&key);
        self.certificates.remove(&key);
        self.gateways.references_changed(trigger);
        let Some(secret) = secret else { return };
        if let Some(certificate) = certificate::of_secret(&secret) {
            self.certificates.insert(key.clone(), Arc::new(certificate));
        }
        self.secrets.insert(key.clone(), secret);

        let uses_secret = |ingress: &&Arc<Ingress>| {
            ingress.metadata.namespace == key.namespace
                && BasicAuth::new(Annotations(&ingress.metadata))
                    .is_some_and(|auth| auth.secret.as_ref() == Some(&key))
        };
        for ingress in self.ingresses.values().filter(uses_secret).cloned().collect::<Vec<_>>() {
            self.report_assumptions(now, &ingress, trigger);
        }
    }

    /// Marks the routing table and the status of every Ingress as out of date.
    fn invalidate_ingresses(&mut self, trigger: Trigger) {
        self.stale = true;
        let keys = self.ingresses.keys().cloned();
        self.status_dirty.extend(keys.map(|key| (key, trigger)));
    }

    fn replace(&mut self, now: Instant, watch: usize, objects: Vec<Object>, revision: i64) {
        match watch {
            CLASSES => self.classes.clear(),
            INGRESSES => self.ingresses.clear(),
            SERVICES => self.services = ShardedMap::default(),
            SLICES => (self.slices, self.unsynced) = Default::default(),
            SECRETS => (self.secrets, self.certificates) = Default::default(),
            NAMESPACES => self.gateways.namespaces.clear(),
            _ => self.gateways.clear(watch - BUILTIN_WATCHES),
        }

        self.stale = true;
        for object in objects {
            self.apply(now, watch, WatchEvent { change: Change::Added, object, revision });
        }
        if watch == SLICES {
            self.sync_endpoints();
        }
    }

    /// Rebuilds the routing table if its inputs have changed.
    fn refresh(&mut self) {
        if std::mem::take(&mut self.stale) {
            let ours = self.ingresses.values().filter(|ingress| self.is_ours(ingress));
            self.routes = Arc::new(Routes::new(ours.map(|ingress| &**ingress)));
        }
    }

    /// The addresses at which the controller is reached.
    pub fn published(&self) -> Vec<IngressLoadBalancerIngress> {
        match &self.config.publish {
            Publish::Service(key) => {
                self.services.get(key).map(|service| service_addresses(service)).unwrap_or_default()
            }
            Publish::Addresses(addresses) => addresses.iter().map(ip_or_hostname).collect(),
        }
    }

    /// Updates the Ingresses whose status is out of date.
    fn write_status(&mut self, out: &mut Outbox) {
        if self.status_dirty.is_empty() || self.retry_at.is_some() {
            return;
        }

        let wanted: Vec<_> = self.published();
        for (key, trigger) in std::mem::take(&mut self.status_dirty) {
            let Some(ingress) = self.ingresses.get(&key) else { continue };
            let is_equal = ingress.status.load_balancer.ingress.iter().eq(&wanted);
            if is_equal || !self.is_ours(ingress) {
                continue;
            }
            if self.in_flight.values().any(|pending| *pending == key) {
                self.status_dirty.insert(key, trigger);
                continue;
            }

            let mut updated = Ingress::clone(ingress);
            let status = Arc::make_mut(&mut updated.status);
            status.load_balancer.ingress = wanted.iter().cloned().collect();
            let cause = Cause { actor: lit!("nginx-ingress-controller"), trigger };
            let request = Request::update_status(Object::new(updated));
            self.sent += 1;
            self.in_flight.insert(self.sent, key);
            out.send(self.sent, request.by("nginx-ingress-controller", cause));
        }
    }

    fn replied(&mut self, now: Instant, id: u64, reply: &api::wire::Reply) {
        if id & gateway::BIT != 0 {
            return self.gateway_replied(now, id & !gateway::BIT, reply);
        }
        if id & EVENT_BIT != 0 {
            self.recorder.answered(id & !EVENT_BIT, reply);
            return;
        }

        let Some(key) = self.in_flight.remove(&id) else { return };
        if reply.is_err() {
            self.status_dirty.insert(key, Trigger::Timer);
            self.retry_at = Some(now + RETRY_AFTER);
        }
    }
}

/// Returns the addresses at which a Service is reached.
fn service_addresses(service: &Service) -> Vec<IngressLoadBalancerIngress> {
    let spec = &*service.spec;
    let external_ips = spec.external_ips.iter().map(ip_address);

    match spec.type_.as_str() {
        "LoadBalancer" => {
            let balancers = service.status.load_balancer.ingress.iter();
            let balancers = balancers.map(|balancer| IngressLoadBalancerIngress {
                hostname: balancer.hostname.clone(),
                ..ip_address(&balancer.ip)
            });
            balancers.chain(external_ips).collect()
        }
        "NodePort" if !spec.external_ips.is_empty() => external_ips.collect(),
        "ClusterIP" | "NodePort" => vec![ip_address(&spec.cluster_ip)],
        _ => Vec::new(),
    }
}

fn ip_address(ip: &Str) -> IngressLoadBalancerIngress {
    IngressLoadBalancerIngress { ip: ip.clone(), ..Default::default() }
}

fn ip_or_hostname(address: &Str) -> IngressLoadBalancerIngress {
    match address.parse::<IpAddr>() {
        Ok(_) => ip_address(address),
        Err(_) => IngressLoadBalancerIngress { hostname: address.clone(), ..Default::default() },
    }
}

fn respond(response: HttpResponse) -> Reply {
    Reply::Respond { after: WORK, response: Response::Http(response) }
}

fn redirect(status: u16, to: String) -> Reply {
    let mut response = page::error(status);
    response.headers.push((lit!("Location"), to.into()));
    respond(response)
}

fn reference(ingress: &Ingress) -> ObjectReference {
    let meta = &ingress.metadata;
    ObjectReference {
        api_version: Ingress::INFO.api_version().into(),
        kind: Ingress::INFO.kind.into(),
        name: meta.name.clone(),
        namespace: meta.namespace.clone(),
        resource_version: meta.resource_version.clone(),
        uid: meta.uid.clone(),
        ..ObjectReference::default()
    }
}

const CLASSES: usize = 0;
const INGRESSES: usize = 1;
const SERVICES: usize = 2;
const SLICES: usize = 3;
const SECRETS: usize = 4;
const NAMESPACES: usize = 5;
/// The number of initial watches. Gateway API watches follow once those kinds are served.
const BUILTIN_WATCHES: usize = 6;

impl Component for IngressController {
    fn name(&self) -> &str {
        "nginx-ingress-controller"
    }

    fn interests(&self) -> Vec<WatchSpec> {
        let kinds = [
            IngressClass::INFO,
            Ingress::INFO,
            Service::INFO,
            EndpointSlice::INFO,
            Secret::INFO,
            Namespace::INFO,
        ];
        kinds.map(WatchSpec::all).to_vec()
    }

    fn served(&mut self, kind: &'static KindInfo) -> Option<WatchSpec> {
        self.gateways.served(kind)
    }

    fn handle(&mut self, now: Instant, input: Input, out: &mut Outbox) {
        match input {
            Input::Start => *self = IngressController::new(self.config.clone()),
            Input::Listed { watch, objects, revision } => {
                self.replace(now, watch, objects, revision);
            }
            Input::Watch { watch, events } => {
                for event in events {
                    self.apply(now, watch, event);
                }
            }
            Input::Reply(id, reply) => self.replied(now, id, &reply),
            Input::Wake => self.retry_at = self.retry_at.filter(|at| *at > now),
            Input::Called(..) | Input::Cloud(..) => {}
        }

        if self.sync_at.is_some_and(|at| at <= now) {
            self.sync_endpoints();
        }

        self.refresh();
        self.refresh_gateways();
        self.write_status(out);
        self.write_gateways(now, out);
        for (token, request) in self.recorder.drain() {
            out.send(token | EVENT_BIT, request);
        }
    }

    fn next_wake(&self) -> Option<Instant> {
        self.retry_at.into_iter().chain(self.sync_at).min()
    }
}

#[cfg(test)]
#[path = "ingress/tests.rs"]
mod tests;
