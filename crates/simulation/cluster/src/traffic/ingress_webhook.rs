//! Installs the `ingress` add-on, and lets the controller's Pods answer as its admission webhook.
//!
//! A scenario's manifests and first commands don't wait for the add-on. So its
//! ValidatingWebhookConfiguration is created only once the controller is ready, and doesn't block them.
//!
//! Known deviations:
//! - No Job creates the webhook's certificate, so `caBundle` is empty. One that is set isn't checked,
//!   which is recorded as an assumption.

use api::networking::v1::Ingress;
use api::wire::{Cause, Request, WatchSpec};
use api::{Decode, Key, Kind as _, KindInfo, Object};
use apiserver::WebhookCall;
use base::{Duration, Instant, lit};
use compat::{Change, Compat};
use kubectl::IngressManifest;
use kubectl::json_ext::JsonExt as _;
use network::{IpAddr, Payload, Place, Reply, Response, Trace};
use terminal::access::PlatformAccess as _;

use super::SystemPod;
use super::hosts::Hosts;
use crate::{Cluster, Command};

/// The port on which the image's stand-in listens, whatever the controller's flags say.
const USUAL_PORT: u16 = 8443;
/// The time that a review takes.
const REVIEW_WORK: Duration = Duration::millis(5);
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

const CA_ASSUMPTION: &str = "The simulator doesn't check the caBundle of this controller's admission \
    webhook, and assumes that the API server trusts the webhook's certificate.";

impl Cluster {
    /// Applies the add-on's manifest as the cluster starts, apart from the webhook's configuration.
    pub(crate) fn install_ingress(&mut self) {
        let compat = match self.log().len() {
            0 => self.config.compat.in_release(self.config.releases.first()),
            _ => self.config.compat,
        };
        let manifest = self.ingress_manifest(compat);

        self.traffic.is_ingress_webhook_pending = manifest.has_webhook;
        self.run(&Command::Apply(manifest.without_configuration().into()));
    }

    /// Returns the add-on's manifest for this cluster.
    pub(crate) fn ingress_manifest(&self, compat: Compat) -> IngressManifest<'static> {
        let is_traefik = self.config.platform.differs_in("traefik");
        IngressManifest {
            has_load_balancer: self.has_own_load_balancers(),
            has_webhook: compat.has(Change::IngressWebhook) && !is_traefik,
            version: None,
        }
    }

    /// Creates the add-on's ValidatingWebhookConfiguration, if that is due.
    pub(crate) fn register_ingress_webhook(&mut self) {
        if !self.traffic.is_ingress_webhook_pending || self.pending_manifests.is_some() {
            return;
        }
        let service = Key::new("ingress-nginx", "ingress-nginx-controller-admission");
        let is_ready = self.ingress_controller().is_some_and(|it| it.has_endpoint(service));
        if !is_ready || !self.server_running || !self.store_answers() {
            return;
        }

        self.traffic.is_ingress_webhook_pending = false;
        self.pause_skipping();
        let cause = Cause { actor: lit!("kubectl"), ..Cause::default() };
        let request = Request::create(configuration()).by("kubectl-client-side-apply", cause);
        // This fails if the user has applied the published manifest meanwhile, which has the same object.
        let _ = self.server.handle(self.now, request);
        self.pump();
    }

    /// Returns whether an ingress controller may be sent AdmissionReviews.
    pub(crate) fn reviews_ingresses(&self) -> bool {
        self.config.compat.has(Change::IngressWebhook)
            && self.traffic.system_pods.has_any(SystemPod::Ingress)
    }

    /// Returns whether a webhook call went to the ingress controller, and records what it assumed.
    pub(crate) fn note_ingress_review(&mut self, call: &WebhookCall, trace: &Trace) -> bool {
        let Some(ip) = trace.place.as_ref().map(|place| place.at.ip()) else { return false };
        if !self.reviews_ingresses() || !self.is_ingress_controller(ip) {
            return false;
        }

        if call.ca_bundle.as_ref().is_some_and(|bundle| !bundle.is_empty())
            && let Some(pod) = self.pod_object(ip)
        {
            self.assume(&pod, CA_ASSUMPTION);
        }
        true
    }
}

impl Hosts<'_> {
    /// Returns the reply of a controller's Pod, if `place` is where its webhook would listen.
    pub(super) fn answer_as_ingress_webhook(
        &mut self,
        place: &Place,
        client: IpAddr,
        payload: &Payload,
        now: Instant,
    ) -> Option<Reply> {
        let port = self.ingress.as_ref()?.config().webhook_port;
        let is_served = port == Some(place.at.port());
        if !is_served && place.at.port() != USUAL_PORT
            || self.system_pods.get(place.at.ip()) != Some(SystemPod::Ingress)
        {
            return None;
        }
        if !is_served {
            return Some(Reply::NotListening);
        }

        // The container has to be listening.
        let mut usual = place.clone();
        usual.at.set_port(USUAL_PORT);
        let connected =
            self.at_node(&place.node, |node| node.answer(now, &usual, client, &Payload::Connect))?;
        let (Reply::Respond { .. }, Payload::Http(request)) = (&connected, payload) else {
            return Some(connected);
        };

        let stored = self.server.list(&WatchSpec::all(Ingress::INFO)).unwrap_or_default();
        let response = self.ingress.as_ref()?.review(request, &stored.items);
        Some(Reply::Respond { after: REVIEW_WORK, response: Response::Http(response) })
    }
}

/// Returns the ValidatingWebhookConfiguration as `kubectl apply` would create it.
fn configuration() -> Object {
    let mut documents = manifest::parse(IngressManifest::configuration()).expect("valid YAML");
    let mut json = documents.remove(0).value;
    let applied = format!("{json}\n");
    json.entry("metadata").entry("annotations").set(LAST_APPLIED, applied);

    let kind = KindInfo::find(json.text("apiVersion"), json.text("kind"));
    Object::decode(kind.expect("a built-in kind"), json, &mut Decode::default())
}
