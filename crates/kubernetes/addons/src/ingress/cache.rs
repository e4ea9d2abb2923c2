//! The response cache that `proxy_cache` turns on in an Ingress's `configuration-snippet`.
//!
//! Known deviations:
//! - All replicas share one cache in memory, whose key is the host and the path.
//! - A cached response still advances the round-robin counter.

use std::sync::Arc;

use base::{Instant, Str};
use network::http_cache::{Validity, is_cacheable};
use network::{HttpRequest, HttpResponse, Reply};

use super::annotations::Annotations;
use super::{IngressController, respond};

/// The annotation, without its prefix.
pub(super) const SNIPPET: &str = "configuration-snippet";
/// What an Ingress with a cache reports.
pub(super) const ASSUMPTION: &str = "The simulator follows only proxy_cache and proxy_cache_valid in the annotation \
    configuration-snippet. It assumes that the controller defines the cache zone.";
/// The most responses that are kept.
const ENTRIES_MAX: usize = 256;

/// Returns how long an Ingress's responses are cached, if it turns on the cache.
pub(super) fn validity(annotations: Annotations<'_>) -> Option<Validity> {
    let snippet = annotations.text(SNIPPET)?;
    let lines = snippet.lines().map(|line| line.split('#').next().unwrap_or_default());

    let mut validity = Validity::default();
    let mut has_zone = false;
    for directive in lines.flat_map(|line| line.split(';')) {
        match directive.split_whitespace().collect::<Vec<_>>()[..] {
            ["proxy_cache", zone] => has_zone = zone != "off",
            ["proxy_cache_valid", ref args @ ..] => validity.add(args),
            _ => {}
        }
    }

    // ingress-nginx turns buffering off by default, and nginx caches only what it buffers.
    let is_buffered = annotations.text("proxy-buffering").is_some_and(|value| value == "on");
    (has_zone && is_buffered).then_some(validity)
}

impl IngressController {
    /// Replaces the forwarding of a request with a cached response, if there is a fresh one.
    pub fn through_cache(&self, mut reply: Reply, request: &HttpRequest, now: Instant) -> Reply {
        if let Reply::Forward { sees_response, .. } = &mut reply
            && self.validity_for(request).is_some()
        {
            match self.cache.get(&key(request)).filter(|entry| entry.expires > now) {
                Some(entry) => return respond(entry.response.clone()),
                None => *sees_response = true,
            }
        }
        reply
    }

    /// Stores a backend's response, and passes it on.
    pub fn relay(&mut self, request: &HttpRequest, response: &HttpResponse, now: Instant) -> Reply {
        let validity = self.validity_for(request).filter(|_| request.method == "GET");
        if let Some(entry) = validity.and_then(|validity| validity.entry(response, now)) {
            let cache = Arc::make_mut(&mut self.cache);
            cache.retain(|_, entry| entry.expires > now);
            if cache.len() < ENTRIES_MAX {
                cache.insert(key(request), entry);
            }
        }
        respond(response.clone())
    }

    fn validity_for(&self, request: &HttpRequest) -> Option<Validity> {
        let route = self.routes.find(request.hostname(), request.bare_path())?;
        route.cache.clone().filter(|_| is_cacheable(request))
    }
}

fn key(request: &HttpRequest) -> Str {
    format!("{}{}", request.hostname(), request.path).into()
}
