//! Calls to webhook servers, which the API server's host carries out.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/util/webhook/client.go`.
//!
//! The API server does no I/O. When a request needs a call whose result isn't known yet, the request
//! fails before it stores anything. The host then makes the call and submits the request again.

use api::apiextensions::v1::CustomResourceDefinition;
use api::core::v1::Service;
use api::wire::failure;
use api::{Json, Kind, KindInfo, Object};
use base::{Duration, Str};

use super::config::text;
use crate::errors::Refusal;
use crate::{ApiServer, Write};

/// The timeout of a conversion webhook, in seconds.
const CONVERSION_TIMEOUT: i64 = 30;

/// An HTTPS request from the API server to a webhook.
#[derive(Clone, Debug, Default)]
pub struct WebhookCall {
    /// The webhook's name.
    pub webhook: Str,
    /// The URL to post to.
    pub url: String,
    /// The Service to connect to, if the webhook isn't given by its URL.
    pub service: Option<Object>,
    /// How long the API server waits for a response.
    pub timeout: Duration,
    /// The AdmissionReview, if the host [sends them](WebhookCalls::sends_reviews).
    pub body: Option<Str>,
    /// The CA certificates to verify the server with, as PEM, or `None` to accept any server.
    pub ca_bundle: Option<Str>,
    /// The UID of the AdmissionReview.
    pub(super) uid: Str,
    /// Tells apart the calls that one request makes to the same webhook.
    pub(super) occasion: String,
}

/// The result of a [`WebhookCall`].
#[derive(Clone, Debug)]
pub enum WebhookResult {
    /// A server responded whose program the simulator doesn't run.
    Reachable,
    /// The webhook's code responded.
    Response(crate::http::Response),
    /// The call failed, with this error of Go's HTTP client.
    Failed(String),
}

/// The webhook calls of one API request.
#[derive(Clone, Debug, Default)]
pub struct WebhookCalls {
    /// The calls that were made, each with its result.
    pub finished: Vec<(WebhookCall, WebhookResult)>,
    /// The calls that the request is waiting for, which run in parallel.
    pub wanted: Vec<WebhookCall>,
    /// Whether calls carry an AdmissionReview. Only a cluster that runs guest code needs them.
    pub sends_reviews: bool,
    /// The UID and name that an earlier submission gave to the new object.
    pub(crate) created: Option<(Str, Str)>,
}

impl WebhookCall {
    fn is_same(&self, other: &WebhookCall) -> bool {
        self.webhook == other.webhook && self.url == other.url && self.occasion == other.occasion
    }

    fn error(&self, why: &str) -> String {
        format!("Post \"{}\": {why}", self.url)
    }
}

/// The response of a webhook's code, and the UID of the review that it was sent.
pub(super) struct ReviewResponse {
    pub uid: Str,
    pub response: crate::http::Response,
}

impl WebhookCalls {
    pub(crate) fn is_waiting(&self) -> bool {
        !self.wanted.is_empty()
    }
}

impl ApiServer {
    /// Returns whether a request might need a webhook call.
    pub fn has_webhooks(&self) -> bool {
        let converts = self.definitions.values().any(|defined| defined.converts_by_webhook());
        converts
            || !self.dynamic.mutating.webhooks.is_empty()
            || !self.dynamic.validating.webhooks.is_empty()
    }

    /// Returns the webhook calls of the current request. The host resets them after each request.
    pub fn webhook_calls(&mut self) -> &mut WebhookCalls {
        &mut self.webhook_calls
    }

    /// Prepares a call to the server in a `clientConfig`. The error is that of Go's HTTP client.
    pub(super) fn webhook_call(
        &self,
        name: &Str,
        client: &Json,
        timeout_seconds: i64,
    ) -> Result<WebhookCall, String> {
        let reference = client.get("service");
        let port = reference.and_then(|service| service.get("port")?.as_i64()).unwrap_or(443);
        let base = reference.map_or(text(client, "url").into(), |service| {
            let path = Some(text(service, "path")).filter(|path| !path.is_empty()).unwrap_or("/");
            format!(
                "https://{}.{}.svc:{port}{path}",
                text(service, "name"),
                text(service, "namespace")
            )
        });
        let url = format!("{base}?timeout={timeout_seconds}s");

        let timeout = Duration::secs(timeout_seconds);
        let call = WebhookCall { webhook: name.clone(), url, timeout, ..WebhookCall::default() };
        let service = reference.map(|service| self.resolve_service(service, port)).transpose();
        Ok(WebhookCall { service: service.map_err(|why| call.error(&why))?, ..call })
    }

    /// Returns the response to a call, or `None` if the server is only known to be reachable. A call
    /// that hasn't been made yet fails, and is handed to the host with the review for a new UID.
    pub(super) fn call_webhook(
        &mut self,
        mut call: WebhookCall,
        review: &dyn Fn(&str) -> Option<Json>,
    ) -> Result<Option<ReviewResponse>, String> {
        let calls = &mut self.webhook_calls;
        if let Some((sent, result)) = calls.finished.iter().find(|(sent, _)| sent.is_same(&call)) {
            return match result {
                WebhookResult::Reachable => Ok(None),
                WebhookResult::Response(response) => {
                    Ok(Some(ReviewResponse { uid: sent.uid.clone(), response: response.clone() }))
                }
                WebhookResult::Failed(why) => Err(call.error(why)),
            };
        }

        let error = call.error("connect: network is unreachable");
        if !calls.wanted.iter().any(|wanted| wanted.is_same(&call)) {
            if calls.sends_reviews {
                call.uid = self.review_rng.uuid().into();
                call.body = review(&call.uid).map(|review| review.to_string().into());
            }
            calls.wanted.push(call);
        }
        Err(error)
    }

    fn resolve_service(&self, reference: &Json, port: i64) -> Result<Object, String> {
        let name = text(reference, "name");
        let object = self.get(Service::INFO, text(reference, "namespace"), name);
        let spec = &object
            .as_ref()
            .and_then(Object::get::<Service>)
            .ok_or(format!("service \"{name}\" not found"))?
            .spec;
        if spec.cluster_ip == "None" {
            return Err("cannot route to service with ClusterIP \"None\"".into());
        }
        let has_port = spec.type_ == "ExternalName"
            || spec.ports.iter().any(|known| i64::from(known.port) == port);
        object
            .filter(|_| has_port)
            .ok_or(format!("no service port {port} found for service \"{name}\""))
    }

    /// Calls the conversion webhook of a custom kind, if it has one, for an object of version `from`.
    pub(crate) fn call_conversion_webhook(
        &mut self,
        write: &Write,
        from: &KindInfo,
    ) -> Result<(), Refusal> {
        let name = Str::from(from.resource());
        let converts =
            self.definitions.get(&name).is_some_and(|defined| defined.converts_by_webhook());
        let Some(definition) =
            converts.then(|| self.get(CustomResourceDefinition::INFO, "", &name)).flatten()
        else {
            return Ok(());
        };

        let json = definition.to_json();
        let client =
            json.at(&["spec", "conversion", "webhook", "clientConfig"]).unwrap_or(&Json::Null);
        let call = self.webhook_call(&name, client, CONVERSION_TIMEOUT);
        call.and_then(|call| self.call_webhook(call, &|_| None)).map_err(|why| {
            failure(
                500,
                "",
                format!(
                    "conversion webhook for {}, Kind={} failed: {why}",
                    from.api_version(),
                    from.kind
                ),
            )
        })?;

        let message = "The conversion webhook is reachable, but the simulator doesn't run its program and assumes \
                       that the versions have the same fields. Set spec.conversion.strategy to None to state that.";
        self.assume(write, &definition, message.into());
        Ok(())
    }
}
