//! A Gateway API controller (standard channel, v1) that runs in the ingress controller's Pods, or in
//! those of the stand-in for NGINX Gateway Fabric's chart.
//!
//! Known deviations:
//! - All Gateways share those Pods and their address, so they listen only on ports 80 and 443.
//! - Filters other than RequestHeaderModifier, RequestRedirect and URLRewrite are ignored.
//! - An object records those ports and filters, and the other fields in `unread.rs`, as an assumption.

pub mod filter;
pub mod references;
pub mod status;
pub mod table;
pub(super) mod unread;

use std::sync::Arc;

use api::json::Json;
use api::networking::v1::IngressLoadBalancerIngress;
use api::wire::{Cause, Change, Request, Trigger, WatchEvent, WatchSpec};
use api::{Decode, Key, KindInfo, Map, Object};
use base::{BTreeMap, Instant, Str, lit};
use client::Outbox;
use network::{HttpRequest, IpAddr, Mismatch, Miss, Refusal, Reply, Routing};

use super::refusals::{self, Routed, refuse};
use super::{Backend, IngressController, RETRY_AFTER, page, redirect, service_addresses};
use references::References;
use status::Addresses;
use table::{ObjectView, Rule, Table};

/// The API group.
pub const GROUP: &str = "gateway.networking.k8s.io";
/// GatewayClasses with this controller are served.
pub const CONTROLLER: &str = "gateway.nginx.org/nginx-gateway-controller";
/// The bit set in the IDs of requests that write Gateway API statuses.
pub(super) const BIT: u64 = 1 << 62;

const CLASS: &str = "GatewayClass";
const GATEWAY: &str = "Gateway";
const ROUTE: &str = "HTTPRoute";
const GRANT: &str = "ReferenceGrant";

/// The cached Gateway API objects and their routing table.
#[derive(Clone, Debug, Default)]
pub(super) struct Gateways {
    /// The kinds in the order in which they are watched, with their objects.
    watched: Vec<(&'static KindInfo, BTreeMap<Key, Object>)>,
    /// The labels of each namespace.
    pub(super) namespaces: BTreeMap<Str, Map<Str>>,
    pub(super) table: Arc<Table>,
    /// Set when the routing table must be rebuilt.
    stale: Option<Trigger>,
    /// Set when statuses may need updating.
    status_dirty: Option<Trigger>,
    turns: BTreeMap<(Key, usize), usize>,
    /// The status writes in flight, each with its kind index and object key.
    in_flight: BTreeMap<u64, (usize, Key)>,
}

impl Gateways {
    /// Registers and returns a watch if the custom kind is one of the Gateway API kinds in use.
    pub(super) fn served(&mut self, kind: &'static KindInfo) -> Option<WatchSpec> {
        let ours = kind.group == GROUP && [CLASS, GATEWAY, ROUTE, GRANT].contains(&kind.kind);
        // Other API versions serve the same objects.
        if !ours || self.watched.iter().any(|(known, _)| known.kind == kind.kind) {
            return None;
        }
        self.watched.push((kind, BTreeMap::new()));
        Some(WatchSpec::all(kind))
    }

    /// The objects of a kind, which may not be served yet.
    fn all(&self, kind: &str) -> impl Iterator<Item = (&Key, &Object)> {
        self.watched
            .iter()
            .filter(move |(known, _)| known.kind == kind)
            .flat_map(|(_, objects)| objects)
    }

    /// Clears the cached objects of the kind at this index.
    pub(super) fn clear(&mut self, index: usize) {
        if let Some((_, objects)) = self.watched.get_mut(index) {
            objects.clear();
        }
        self.stale = Some(Trigger::Start);
    }

    pub(super) fn apply(&mut self, index: usize, event: WatchEvent) {
        let key = Key::of(event.object.meta());
        let Some((_, objects)) = self.watched.get_mut(index) else { return };
        match event.change {
            Change::Deleted => objects.remove(&key),
            _ => objects.insert(key, event.object),
        };
        self.stale = Some(Trigger::Revision(event.revision));
    }

    /// Handles new labels of a namespace, or its deletion.
    pub(super) fn namespace_changed(
        &mut self,
        name: Str,
        labels: Option<Map<Str>>,
        trigger: Trigger,
    ) {
        match labels {
            Some(labels) => self.namespaces.insert(name, labels),
            None => self.namespaces.remove(&name),
        };
        self.references_changed(trigger);
    }

    /// Returns the backends of the rule that matches a request.
    pub(super) fn backends(&self, request: &HttpRequest) -> Option<Vec<Backend>> {
        let (rule, _) = self.table.find(request)?;
        Some(rule.targets.iter().filter_map(|target| target.backend.clone()).collect())
    }

    /// Says why the closest HTTPRoutes don't take a request that none of them matches.
    pub(super) fn misses(&self, request: &HttpRequest) -> Vec<Miss> {
        let host = request.hostname();
        let mut misses = self.table.misses(request);
        for (key, route) in self.all(ROUTE) {
            let mut hosts = spec(route).get("hostnames").into_iter().flat_map(Json::items);
            if hosts.any(|it| it.as_str() == Some(host)) && !self.table.serves(key, host) {
                let rule = refusals::rule(ROUTE, key, host, "");
                let field = lit!("spec.parentRefs");
                misses.push(Miss { rule, field, mismatch: Mismatch::NotAttached });
            }
        }
        misses
    }

    /// Handles a change of a Service, Secret or namespace, which may resolve or break references.
    pub(super) fn references_changed(&mut self, trigger: Trigger) {
        if self.all(GATEWAY).next().is_some() {
            self.stale = Some(trigger);
        }
    }

    /// Returns the certificate Secret for an SNI name.
    pub(super) fn secret(&self, server_name: &str) -> Option<&Key> {
        self.table.secret(server_name)
    }

    /// Returns the status that this controller gives an object, unless the object already has it.
    fn new_status(
        &self,
        kind: &KindInfo,
        key: &Key,
        object: &Object,
        addresses: &Addresses,
        now: Instant,
    ) -> Option<Json> {
        let old = field(object, "status");
        let context = status::StatusContext { old, generation: object.meta().generation, now };

        let new = match kind.kind {
            CLASS if text(spec(object), "controllerName") == CONTROLLER => {
                status::of_class(&context)
            }
            GATEWAY if self.is_ours(object) => {
                status::of_gateway(&context, &self.table, key, addresses)
            }
            ROUTE => status::of_route(&context, &self.table, key)?,
            _ => return None,
        };
        (new != *old).then_some(new)
    }

    /// Whether the Gateway's class belongs to this controller.
    fn is_ours(&self, gateway: &Object) -> bool {
        let class = text(spec(gateway), "gatewayClassName");
        let mut classes = self.all(CLASS).filter(|(key, _)| key.name == class);
        classes.any(|(_, class)| text(spec(class), "controllerName") == CONTROLLER)
    }
}

impl IngressController {
    /// Handles a request that arrived at port 80 or 443 of a Pod that serves only Gateways.
    pub fn answer_for_gateways(
        &mut self,
        port: u16,
        request: &HttpRequest,
        client: IpAddr,
    ) -> Reply {
        // The wrong scheme is refused before any routing.
        if request.tls != (port == 443) {
            return self.answer_on(port, request, client);
        }

        self.refusal = None;
        let host = request.hostname().into();
        self.routing =
            Some(Routing { host, path: request.bare_path().into(), ..Routing::default() });
        let routed = self.through_gateway(request, client);
        let routed = routed.unwrap_or_else(|| refuse(page::error(404), self.no_rule(request)));
        self.reply(routed)
    }

    /// Returns the addresses at which the Gateways are reached.
    fn gateway_addresses(&self) -> Vec<IngressLoadBalancerIngress> {
        let Some(key) = &self.config.gateway_service else { return self.published() };
        self.services.get(key).map(|service| service_addresses(service)).unwrap_or_default()
    }

    /// Routes a request by HTTPRoute. Returns `None` if no rule matches.
    pub(super) fn through_gateway(
        &mut self,
        request: &HttpRequest,
        client: IpAddr,
    ) -> Option<Routed> {
        let table = Arc::clone(&self.gateways.table);
        let (rule, prefix) = table.find(request)?;
        self.note_rule("HTTPRoute", &rule.route, "", prefix);

        if let Some((status, to)) = filter::redirect(&rule.filters, request, prefix) {
            return Some(Ok(redirect(status, to)));
        }

        let turn = self.gateways.turns.entry((rule.route.clone(), rule.number)).or_default();
        let target = rule.choose(turn.wrapping_add(self.skipped_turns));
        *turn = turn.wrapping_add(1);
        let field = || Str::from(format!("spec.rules[{}].backendRefs", rule.number));
        let Some(backend) = target.and_then(|target| target.backend.as_ref()) else {
            return Some(refuse(page::error(500), Refusal::NoBackend { field: field() }));
        };
        let next = filter::changed(&rule.filters, request, prefix);
        Some(self.proxy_request(&next, client, backend, false, &field))
    }

    /// Rebuilds the routing table if its inputs have changed.
    pub(super) fn refresh_gateways(&mut self) {
        let Some(trigger) = self.gateways.stale.take() else { return };

        let known = &self.gateways;
        let gateways =
            known.all(GATEWAY).map(|(_, gateway)| gateway).filter(|gateway| known.is_ours(gateway));
        let gateways: Vec<ObjectView<'_>> = gateways.map(object_view).collect();
        let routes: Vec<ObjectView<'_>> =
            known.all(ROUTE).map(|(_, route)| object_view(route)).collect();
        let has_port = |key: &Key, port: u16| {
            let service = self.services.get(key);
            service.is_some_and(|service| {
                service.spec.ports.iter().any(|service_port| service_port.port == i32::from(port))
            })
        };
        let grants: Vec<ObjectView<'_>> =
            known.all(GRANT).map(|(_, grant)| object_view(grant)).collect();
        let has_secret = |key: &Key| self.secrets.get(key).is_some();
        let references = References {
            has_port: &has_port,
            has_secret: self.config.needs_listener_secrets.then_some(&has_secret),
            namespaces: &known.namespaces,
            grants: &grants,
        };
        let table = Table::new(&gateways, &routes, references);

        let rule_id = |rule: &Rule| (rule.route.clone(), rule.number);
        let remaining: Vec<(Key, usize)> = table.rules().map(rule_id).collect();
        self.gateways.turns.retain(|id, _| remaining.contains(id));
        self.gateways.table = Arc::new(table);
        self.gateways.status_dirty = Some(trigger);
    }

    /// Updates the statuses that are out of date.
    pub(super) fn write_gateways(&mut self, now: Instant, out: &mut Outbox) {
        if self.retry_at.is_some() || !self.gateways.in_flight.is_empty() {
            return;
        }
        let Some(trigger) = self.gateways.status_dirty.take() else { return };
        let addresses: Addresses =
            self.gateway_addresses()
                .into_iter()
                .map(|address| {
                    if address.ip.is_empty() {
                        (false, address.hostname)
                    } else {
                        (true, address.ip)
                    }
                })
                .collect();

        for (index, (kind, objects)) in self.gateways.watched.iter().enumerate() {
            for (key, object) in objects {
                let Some(status) = self.gateways.new_status(kind, key, object, &addresses, now)
                else {
                    continue;
                };
                let mut json = object.to_json();
                json.set("status", status);
                // Decoding can't fail: the object came from the API server, and we generated the
                // status.
                let object = Object::decode(kind, json, &mut Decode::new());

                let cause = Cause { actor: lit!("nginx-gateway-controller"), trigger };
                let request = Request::update_status(object).by("nginx-gateway-controller", cause);
                self.sent += 1;
                self.gateways.in_flight.insert(self.sent, (index, key.clone()));
                out.send(self.sent | BIT, request);
            }
        }
    }

    /// Handles the reply to a status write.
    pub(super) fn gateway_replied(&mut self, now: Instant, id: u64, reply: &api::wire::Reply) {
        if self.gateways.in_flight.remove(&id).is_some() && reply.is_err() {
            self.gateways.status_dirty = Some(Trigger::Timer);
            self.retry_at = Some(now + RETRY_AFTER);
        }
    }
}

static NOTHING: Json = Json::Null;

fn field<'a>(object: &'a Object, name: &str) -> &'a Json {
    object.custom().and_then(|custom| custom.get(name)).unwrap_or(&NOTHING)
}

fn spec(object: &Object) -> &Json {
    field(object, "spec")
}

fn object_view(object: &Object) -> ObjectView<'_> {
    ObjectView { meta: object.meta(), spec: spec(object) }
}

/// Returns a string field, or an empty string.
fn text(object: &Json, name: &str) -> Str {
    object.get(name).and_then(Json::as_str).unwrap_or_default().into()
}

#[cfg(test)]
mod tests;
