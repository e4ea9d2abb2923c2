//! Records the failed connections of the API server and metrics-server as failed requests.

use api::admissionregistration::v1::{
    MutatingWebhookConfiguration, ValidatingWebhookConfiguration,
};
use api::apiregistration::v1::APIService;
use api::core::v1::Service;
use api::evidence::{Evidence, Input, Topic};
use api::{Json, Kind as _, Object};
use base::{Instant, Str, lit};
use network::{SocketAddr, Trace};

use super::{FailedRequest, Failures, destination, has_failed};
use crate::webhooks::client_error;
use crate::{Cluster, EvidenceRecord};

impl Failures {
    /// Notes the result of a request that the API server sent to a webhook or a `proxy` target.
    pub fn note_api_server_request(&mut self, now: Instant, trace: &Trace) {
        if !has_failed(trace) {
            return self.note_api_server_success(trace);
        }

        let api_server_error = Some(api_server_error(trace));
        self.keep(FailedRequest { api_server_error, ..FailedRequest::new(now, trace) });
    }

    /// Ends the API server's earlier failures at the destination of a request.
    pub fn note_api_server_success(&mut self, trace: &Trace) {
        let (host, address) = destination(trace);
        for failure in self.requests.iter_mut().filter(|it| it.api_server_error.is_some()) {
            failure.is_over |= failure.host == host && failure.address == address;
        }
    }

    /// Ends the denials of the previous scrape. Those that still hold must be noted again.
    pub fn begin_scrape(&mut self) {
        for failure in &mut self.requests {
            failure.is_over |= failure.is_from_scrape;
        }
    }

    /// Notes a connection to `to` that is denied at a scrape. The client is a Pod, or else the API server.
    pub fn note_denial(
        &mut self,
        now: Instant,
        from: Option<api::Key>,
        to: SocketAddr,
        trace: &Trace,
    ) {
        self.keep(FailedRequest {
            api_server_error: from.is_none().then(|| api_server_error(trace)),
            from,
            address: Some(to),
            is_from_scrape: true,
            ..FailedRequest::new(now, trace)
        });
    }

    fn keep(&mut self, failure: FailedRequest) {
        let previous = self.requests.iter().position(|earlier| {
            earlier.from == failure.from
                && earlier.api_server_error.is_some() == failure.api_server_error.is_some()
                && earlier.host == failure.host
                && earlier.address == failure.address
        });
        self.replace(previous, failure);
    }
}

impl Cluster {
    /// Lists the Services that the API server calls for an APIService or a webhook configuration.
    pub fn called_services(&self, object: &Object) -> Vec<Object> {
        let kind = object.info().kind;
        if kind != "APIService" && !kind.ends_with("WebhookConfiguration") {
            return Vec::new();
        }

        let document = object.to_json();
        let webhooks = document.get("webhooks").map(Json::items).unwrap_or_default();
        let references = webhooks.iter().filter_map(|it| it.at(&["clientConfig", "service"]));
        let services =
            references.chain(document.at(&["spec", "service"])).filter_map(|reference| {
                let namespace = reference.get("namespace")?.as_str()?;
                self.server.get(Service::INFO, namespace, reference.get("name")?.as_str()?)
            });
        services.collect()
    }

    /// Returns whether the cluster itself relies on a Service: for DNS, an aggregated API or a webhook.
    pub fn needs_service(&self, service: &Object) -> bool {
        let is_dns = service.namespace() == "kube-system" && service.name() == "kube-dns";
        let kinds = [
            APIService::INFO,
            MutatingWebhookConfiguration::INFO,
            ValidatingWebhookConfiguration::INFO,
        ];
        let callers = kinds.into_iter().flat_map(|kind| self.objects_in(kind, ""));
        let mut called = callers.flat_map(|caller| self.called_services(&caller));
        is_dns || called.any(|it| it.meta().uid == service.meta().uid)
    }

    /// Returns why the API server has no address for a webhook of a configuration. Such a call never
    /// reaches the network, so with `failurePolicy: Ignore` it leaves no other record.
    pub(super) fn unroutable_webhook(&self, object: &Object) -> Option<EvidenceRecord> {
        if !object.info().kind.ends_with("WebhookConfiguration") {
            return None;
        }

        let document = object.to_json();
        document.get("webhooks")?.items().iter().enumerate().find_map(|(index, webhook)| {
            let reference = webhook.at(&["clientConfig", "service"])?;
            let port = reference.get("port").and_then(Json::as_i64).unwrap_or(443);
            let error = self.server.resolve_service(reference, port).err()?;

            let name = webhook.get("name")?.as_str()?;
            let namespace = reference.get("namespace")?.as_str()?;
            let service = reference.get("name")?.as_str()?;
            let message = format!("The API server can't call webhook {name}: {error}");
            let mut evidence =
                Evidence::new(object.resource(), Topic::Status, "WebhookUnreachable", &message);
            evidence.field(&format!("webhooks[{index}].clientConfig"));
            evidence.suspect(Input::named::<Service>(namespace, service, ""));

            let revision = self.server.revision();
            Some(EvidenceRecord {
                evidence,
                actor: lit!("Orrery"),
                at: self.now,
                revision,
                trace: None,
            })
        })
    }

    /// Returns the API server's latest call to a called Service that failed and hasn't worked since.
    pub fn failed_call(&self, object: &Object) -> Option<&FailedRequest> {
        let services = self.called_services(object);
        let is_called = |address: SocketAddr| {
            let mut services = services.iter().filter_map(Object::get::<Service>);
            services.any(|service| service.spec.cluster_ip.parse() == Ok(address.ip()))
        };
        self.failed_requests().find(|failure| {
            failure.api_server_error.is_some()
                && !failure.is_over
                && failure.address.is_some_and(is_called)
        })
    }
}

fn api_server_error(trace: &Trace) -> Str {
    client_error(trace).unwrap_or_else(|| trace.outcome.to_string()).into()
}
