//! Gateways on the controller's pods: HTTPRoutes lead requests as Ingresses do.
//!
//! Models a controller of the Gateway API's standard channel, v1.
//! Known deviations:
//! - A Gateway has no pods of its own: it shares those, and their address, with the Ingresses. So it listens on 80 and 443.
//! - There is no ReferenceGrant: a backend or a certificate of another namespace is refused.
//! - Of the filters it knows RequestHeaderModifier, RequestRedirect and URLRewrite; others change nothing.
//! - A namespace can be selected by its name label only.

pub mod filter;
pub mod status;
pub mod table;

use std::sync::Arc;

use api::json::Json;
use api::wire::{Cause, Change, Request, Trigger, WatchEvent, WatchSpec};
use api::{Decode, Key, KindInfo, Object};
use base::{BTreeMap, Instant, Str, lit};
use client::Outbox;
use network::{HttpRequest, IpAddr, Reply};

use super::{IngressController, RETRY_AFTER, page, redirect, respond};
use status::Addresses;
use table::{Given, Rule, Table};

/// The API group.
pub const GROUP: &str = "gateway.networking.k8s.io";
/// GatewayClasses with this controller are served.
pub const CONTROLLER: &str = "gateway.nginx.org/nginx-gateway-controller";
/// Numbers of requests for statuses of Gateways and their kin have this bit.
pub(super) const BIT: u64 = 1 << 62;

const CLASS: &str = "GatewayClass";
const GATEWAY: &str = "Gateway";
const ROUTE: &str = "HTTPRoute";

/// What the controller knows of the Gateway API, once its kinds are served.
#[derive(Clone, Debug, Default)]
pub(super) struct Gateways {
    /// The kinds in the order in which they are watched, with their objects.
    watched: Vec<(&'static KindInfo, BTreeMap<Key, Object>)>,
    table: Arc<Table>,
    /// Something changed that the table is made of.
    stale: Option<Trigger>,
    /// Statuses may have to be written.
    unsure: Option<Trigger>,
    turns: BTreeMap<(Key, usize), usize>,
    /// Writes under way: the kind's place and the object.
    in_flight: BTreeMap<u64, (usize, Key)>,
}

impl Gateways {
    /// Whether a custom kind is one to watch; then it is the next one.
    pub(super) fn served(&mut self, kind: &'static KindInfo) -> Option<WatchSpec> {
        let ours = kind.group == GROUP && [CLASS, GATEWAY, ROUTE].contains(&kind.kind);
        // Other versions show the same objects.
        if !ours || self.watched.iter().any(|(known, _)| known.kind == kind.kind) {
            return None;
        }
        self.watched.push((kind, BTreeMap::new()));
        Some(WatchSpec::all(kind))
    }

    /// The objects of a kind, which may not be served yet.
    fn all(&self, kind: &str) -> impl Iterator<Item = (&Key, &Object)> {
        self.watched.iter().filter(move |(known, _)| known.kind == kind).flat_map(|(_, all)| all)
    }

    /// Forgets the objects of the kind at this place.
    pub(super) fn clear(&mut self, at: usize) {
        if let Some((_, all)) = self.watched.get_mut(at) {
            all.clear();
        }
        self.stale = Some(Trigger::Start);
    }

    pub(super) fn apply(&mut self, at: usize, event: WatchEvent) {
        let key = Key::of(event.object.meta());
        let Some((_, all)) = self.watched.get_mut(at) else { return };
        match event.change {
            Change::Deleted => all.remove(&key),
            _ => all.insert(key, event.object),
        };
        self.stale = Some(Trigger::Revision(event.revision));
    }

    /// A Service came, went or changed: routes may have a backend now, or have lost it.
    pub(super) fn services_changed(&mut self, trigger: Trigger) {
        if self.all(GATEWAY).next().is_some() {
            self.stale = Some(trigger);
        }
    }

    /// The Secret with the certificate for who greets with this name.
    pub(super) fn secret(&self, server_name: &str) -> Option<&Key> {
        self.table.secret(server_name)
    }

    /// Whether some class of this controller has the Gateway.
    fn is_ours(&self, gateway: &Object) -> bool {
        let class = text(spec(gateway), "gatewayClassName");
        let mut classes = self.all(CLASS).filter(|(key, _)| key.name == class);
        classes.any(|(_, class)| text(spec(class), "controllerName") == CONTROLLER)
    }
}

impl IngressController {
    /// What becomes of a request that a rule of an HTTPRoute is for; nothing if it is for none.
    pub(super) fn through_gateway(
        &mut self,
        request: &HttpRequest,
        client: IpAddr,
    ) -> Option<Reply> {
        let table = Arc::clone(&self.gateways.table);
        let (rule, prefix) = table.find(request)?;
        if let Some((status, to)) = filter::redirect(&rule.filters, request, prefix) {
            return Some(redirect(status, to));
        }
        let turn = self.gateways.turns.entry((rule.route.clone(), rule.number)).or_default();
        let target = rule.choose(*turn);
        *turn = turn.wrapping_add(1);
        let Some(backend) = target.and_then(|target| target.backend.as_ref()) else {
            return Some(respond(page::error(500)));
        };
        let next = filter::changed(&rule.filters, request, prefix);
        Some(self.hand_on(&next, client, backend, false))
    }

    /// Makes the table anew if something changed that it is made of.
    pub(super) fn refresh_gateways(&mut self) {
        let Some(trigger) = self.gateways.stale.take() else { return };
        let known = &self.gateways;
        let gateways = known.all(GATEWAY).map(|(_, one)| one).filter(|one| known.is_ours(one));
        let gateways: Vec<Given<'_>> = gateways.map(given).collect();
        let routes: Vec<Given<'_>> = known.all(ROUTE).map(|(_, one)| given(one)).collect();
        let has_port = |key: &Key, port: u16| {
            let service = self.services.get(key);
            service.is_some_and(|s| s.spec.ports.iter().any(|p| p.port == i32::from(port)))
        };
        let table = Table::new(&gateways, &routes, &has_port);
        let left = |rule: &Rule| (rule.route.clone(), rule.number);
        let left: Vec<(Key, usize)> = table.rules().map(left).collect();
        self.gateways.turns.retain(|key, _| left.contains(key));
        self.gateways.table = Arc::new(table);
        self.gateways.unsure = Some(trigger);
    }

    /// Writes the statuses that are others than they should.
    pub(super) fn write_gateways(&mut self, now: Instant, out: &mut Outbox) {
        if self.retry_at.is_some() || !self.gateways.in_flight.is_empty() {
            return;
        }
        let Some(trigger) = self.gateways.unsure.take() else { return };
        let addresses: Addresses = self
            .published()
            .into_iter()
            .map(|at| if at.ip.is_empty() { (false, at.hostname) } else { (true, at.ip) })
            .collect();
        let mut wanted: Vec<(usize, Key, Object)> = Vec::new();
        for (place, (kind, all)) in self.gateways.watched.iter().enumerate() {
            for (key, object) in all {
                let old = field(object, "status");
                let generation = object.meta().generation;
                let from = status::From { old, generation, now };
                let new = match kind.kind {
                    CLASS if text(spec(object), "controllerName") == CONTROLLER => {
                        Some(status::of_class(&from))
                    }
                    GATEWAY if self.gateways.is_ours(object) => {
                        Some(status::of_gateway(&from, &self.gateways.table, key, &addresses))
                    }
                    ROUTE => status::of_route(&from, &self.gateways.table, key),
                    _ => None,
                };
                let Some(new) = new.filter(|new| new != old) else { continue };
                let mut json = object.to_json();
                json.set("status", new);
                // What the API server gave out is readable, and so is a status of ours.
                let object = Object::decode(kind, json, &mut Decode::new());
                wanted.push((place, key.clone(), object));
            }
        }
        for (place, key, object) in wanted {
            let cause = Cause { actor: lit!("nginx-gateway-controller"), trigger };
            self.sent += 1;
            self.gateways.in_flight.insert(self.sent, (place, key));
            let request = Request::update_status(object).by("nginx-gateway-controller", cause);
            out.send(self.sent | BIT, request);
        }
    }

    /// A status was written, or could not be.
    pub(super) fn gateway_replied(&mut self, now: Instant, id: u64, reply: &api::wire::Reply) {
        if self.gateways.in_flight.remove(&id).is_some() && reply.is_err() {
            self.gateways.unsure = Some(Trigger::Timer);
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

fn given(object: &Object) -> Given<'_> {
    Given { meta: object.meta(), spec: spec(object) }
}

/// A text field, or an empty one.
fn text(of: &Json, name: &str) -> Str {
    of.get(name).and_then(Json::as_str).unwrap_or_default().into()
}

#[cfg(test)]
mod tests;
