//! Records why the ingress controller responds to a request without calling a backend.

use api::Key;
use api::networking::v1::Ingress;
use base::Str;
use network::refusal::FOUND_MAX;
use network::{HttpRequest, HttpResponse, MatchedRule, Mismatch, Miss, Refusal, Reply};

use super::{CLASS_ANNOTATION, IngressController, Routes, respond};

/// How routing ends: with a redirect or a backend, or with an error page and its reason.
pub(super) type Routed = Result<Reply, Box<Refused>>;

/// An error page, and why the controller responds with it.
pub(super) struct Refused {
    response: HttpResponse,
    refusal: Refusal,
}

pub(super) fn refuse(response: HttpResponse, refusal: Refusal) -> Routed {
    Err(Box::new(Refused { response, refusal }))
}

/// Describes a rule of an Ingress, an HTTPRoute or a Gateway.
pub(super) fn rule(kind: &'static str, object: &Key, host: &str, path: &str) -> MatchedRule {
    let Key { namespace, name } = object.clone();
    MatchedRule { kind, namespace, name, host: host.into(), path: path.into() }
}

impl IngressController {
    /// Returns why the controller refused the last request, if it did.
    pub fn refusal(&self) -> Option<&Refusal> {
        self.refusal.as_ref()
    }

    /// Removes that record.
    pub fn take_refusal(&mut self) -> Option<Refusal> {
        self.refusal.take()
    }

    /// Returns the reply to a routed request, and keeps the reason for a refusal.
    pub(super) fn reply(&mut self, routed: Routed) -> Reply {
        routed.unwrap_or_else(|refused| {
            self.refusal = Some(refused.refusal);
            respond(refused.response)
        })
    }

    /// Records why each of the closest rules didn't take a request.
    #[cold]
    pub(super) fn no_rule(&self, request: &HttpRequest) -> Refusal {
        let host = request.hostname();
        let path = request.bare_path();

        let mut misses = self.routes.misses(host, path);
        misses.extend(self.gateways.misses(request));
        let foreign = self.ingresses.values().filter(|ingress| !self.is_ours(ingress));
        misses.extend(foreign.filter_map(|ingress| other_class(ingress, host, path)));

        base::sort::by_key(&mut misses, |miss| miss.mismatch);
        misses.dedup();
        misses.truncate(FOUND_MAX);
        Refusal::NoRule { host: host.into(), path: path.into(), misses }
    }
}

/// Returns a miss if an Ingress that the controller doesn't serve would have taken a request.
fn other_class(ingress: &Ingress, host: &str, path: &str) -> Option<Miss> {
    ingress.spec.rules.iter().find(|rule| rule.host == host)?;
    let route = Routes::new([ingress].into_iter()).find(host, path)?;

    let is_annotated = ingress.spec.ingress_class_name.is_none()
        && ingress.metadata.annotations.contains_key(CLASS_ANNOTATION);
    let field: Str = if is_annotated {
        format!("metadata.annotations[{CLASS_ANNOTATION}]").into()
    } else {
        "spec.ingressClassName".into()
    };
    let rule = rule("Ingress", &route.ingress, host, &route.path);
    Some(Miss { rule, field, mismatch: Mismatch::Class })
}
