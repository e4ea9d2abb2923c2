//! Reports where a real controller would treat an Ingress differently.

use api::networking::v1::Ingress;
use api::wire::Trigger;
use base::Instant;
use client::EventSpec;

use super::annotations::Annotations;
use super::auth::BasicAuth;
use super::{IngressController, cache};

const TRAEFIK: &str = "ingress-nginx stands in for Traefik, so the simulator follows this Ingress's \
    nginx.ingress.kubernetes.io annotations. Traefik ignores them, and needs a Middleware instead.";

impl IngressController {
    /// Records the assumptions about an Ingress, if this controller serves it.
    pub(super) fn report_assumptions(&mut self, now: Instant, ingress: &Ingress, trigger: Trigger) {
        if !self.is_ours(ingress) {
            return;
        }

        let annotations = Annotations(&ingress.metadata);
        let has_cache = cache::validity(annotations).is_some();
        let mut unread = annotations.unread();
        unread.retain(|name| {
            !has_cache || !name.ends_with("/proxy-buffering") && !name.ends_with(cache::SNIPPET)
        });
        unread.extend(self.config.unread.iter().cloned());

        let auth = BasicAuth::new(annotations).and_then(|auth| {
            auth.assumption(self.secrets.get(auth.secret.as_ref()?)?).map(str::to_owned)
        });
        let messages = [
            api::unread::message(&unread),
            has_cache.then(|| cache::ASSUMPTION.to_owned()),
            auth,
            self.leniency(ingress),
        ];
        for message in messages.into_iter().flatten() {
            self.recorder.record(now, &EventSpec::assumption(ingress, message), trigger);
        }
    }

    /// Says what the simulator serves although the real controller wouldn't.
    fn leniency(&self, ingress: &Ingress) -> Option<String> {
        let annotations = Annotations(&ingress.metadata);
        if self.config.is_traefik {
            return annotations.all().next().map(|_| TRAEFIK.to_owned());
        }

        let rules = &self.config.rules;
        let verdict = match self.config.webhook_port {
            Some(_) => rules.check(ingress),
            None => rules.check_annotations(annotations),
        };
        if let Err(why) = verdict {
            return Some(format!(
                "The simulator serves this Ingress, although ingress-nginx rejects it with its current settings: {}.",
                why.replace('\n', ", ")
            ));
        }

        let skipped = rules.skipped_annotations(annotations);
        (!skipped.is_empty()).then(|| {
            format!(
                "ingress-nginx doesn't accept the value of {}. It ignores such an annotation, or responds with 503 \
                 if that is a source range. The simulator uses as much of the value as it can.",
                api::unread::list(&skipped)
            )
        })
    }
}
