//! The endpoints that the ingress controller proxies to, and its choice among them.

use std::sync::Arc;

use api::Key;
use api::discovery::v1::EndpointSlice;
use api::well_known::SERVICE_NAME;
use base::{Duration, Instant};
use network::{HttpRequest, IpAddr, Retry, SocketAddr, To};

use super::annotations::NextUpstream;
use super::{Backend, IngressController, PortRef, Route};

/// The time until a change of endpoints reaches the nginx workers.
const SYNCS_IN: Duration = Duration::secs(1);

impl IngressController {
    /// Returns the endpoint to try after a failed connection, if the request's route allows a retry.
    pub fn next_upstream(&self, request: &HttpRequest, retry: &Retry) -> Option<SocketAddr> {
        let (policy, backends) = match self.gateways.backends(request) {
            Some(backends) => (NextUpstream::DEFAULT, backends),
            None => {
                let route = self.routes.find(request.hostname(), request.bare_path())?;
                let canary = route.canary.map(|canary| canary.backend);
                (route.next_upstream, [route.backend].into_iter().chain(canary).collect())
            }
        };
        let is_allowed = if retry.timed_out { policy.on_timeout } else { policy.on_error };
        let lists: Vec<_> = backends.iter().map(|backend| self.endpoints(backend)).collect();
        // The failed endpoint may have been removed since it was picked.
        let endpoints = lists.iter().find(|all| all.contains(&retry.failed)).or(lists.first())?;
        let later = endpoints.iter().find(|at| **at > retry.failed);
        let next = later.or(endpoints.first()).filter(|at| **at != retry.failed)?;
        (is_allowed && retry.attempts < policy.tries).then_some(*next)
    }

    /// Returns the `proxy-read-timeout` of the Ingress that a request matches.
    pub fn read_timeout(&self, request: &HttpRequest) -> Option<base::Duration> {
        self.routes.find(request.hostname(), request.bare_path())?.read_timeout
    }

    /// Chooses between a route's backend and its canary. A canary without endpoints gets nothing.
    pub(super) fn backend_for<'a>(
        &mut self,
        route: &'a Route,
        request: &HttpRequest,
    ) -> &'a Backend {
        let canary = route.canary.as_ref().filter(|it| !self.endpoints(&it.backend).is_empty());
        let Some(canary) = canary else { return &route.backend };
        let turn = self.canary_turns.entry(canary.backend.clone()).or_default();
        let takes = canary.takes(request, turn.wrapping_add(self.skipped_turns));
        *turn = turn.wrapping_add(1);
        if takes { &canary.backend } else { &route.backend }
    }

    /// Picks a backend's next endpoint, round-robin.
    pub(super) fn pick(&mut self, backend: &Backend) -> Option<(To, u16)> {
        let spec = &self.services.get(&backend.service)?.spec;
        if spec.type_ == "ExternalName" {
            let number = match &backend.port {
                PortRef::Number(number) => *number,
                port => u16::try_from(port.find(spec)?.port).ok()?,
            };
            return Some((To::Name(spec.external_name.clone()), number));
        }
        let endpoints = self.endpoints(backend);
        let turn = self.turns.entry(backend.clone()).or_default();
        let at = endpoints.get(turn.wrapping_add(self.skipped_turns) % endpoints.len().max(1))?;
        *turn = turn.wrapping_add(1);
        Some((To::Ip(at.ip()), at.port()))
    }

    /// Returns whether nginx knows of a ready endpoint of a Service.
    pub fn has_endpoint(&self, service: Key) -> bool {
        !self.endpoints(&Backend::first_port(service)).is_empty()
    }

    /// Returns a backend's ready endpoints, in order.
    fn endpoints(&self, backend: &Backend) -> Vec<SocketAddr> {
        let mut found = Vec::new();
        let service = self.services.get(&backend.service);
        let Some(port) = service.and_then(|it| backend.port.find(&it.spec)) else { return found };
        for slice in self.slices.get(&backend.service).iter().flat_map(|slices| slices.values()) {
            let named = slice.ports.iter().find(|p| port.name == p.name.as_deref().unwrap_or(""));
            let number = named.and_then(|p| u16::try_from(p.port?).ok());
            let Some(number) = number else { continue };
            let ready = slice.endpoints.iter().filter(|e| e.is_ready());
            let ips = ready.filter_map(|e| e.addresses.first()?.parse().ok());
            found.extend(ips.map(|ip: IpAddr| SocketAddr::new(ip, number)));
        }
        base::sort::naturally(&mut found);
        found.dedup();
        found
    }

    /// Queues a change of an EndpointSlice. Until the next sync, requests go to the old endpoints.
    pub(super) fn slice_changed(&mut self, now: Instant, slice: Arc<EndpointSlice>, gone: bool) {
        self.unsynced.insert(Key::of(&slice.metadata), (slice, gone));
        self.sync_at.get_or_insert(now + SYNCS_IN);
    }

    /// Applies the queued changes of EndpointSlices.
    pub(super) fn sync_endpoints(&mut self) {
        self.sync_at = None;
        for (_, (slice, gone)) in std::mem::take(&mut self.unsynced) {
            let Some(service) = slice.metadata.labels.get(SERVICE_NAME) else { continue };
            let key = Key::new(slice.metadata.namespace.clone(), service.clone());
            let mut slices = self.slices.remove(&key).unwrap_or_default();
            let by_name = Arc::make_mut(&mut slices);
            if gone {
                by_name.remove(&slice.metadata.name);
            } else {
                by_name.insert(slice.metadata.name.clone(), slice);
            }
            if !slices.is_empty() {
                self.slices.insert(key, slices);
            }
        }
    }
}
