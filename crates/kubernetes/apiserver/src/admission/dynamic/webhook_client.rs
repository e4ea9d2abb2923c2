//! Calls to webhook servers, which the API server's host carries out.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/util/webhook/client.go`.
//!
//! The API server does no I/O. When a request needs a call whose result isn't known yet, the request
//! fails before it stores anything. The host then makes the call and submits the request again.

use api::core::v1::Service;
use api::{Json, Kind, KindInfo, Object};
use base::{BTreeMap, Duration, Str};

use super::config::text;
use crate::http::Response;
use crate::{ApiServer, go_quoted};

/// The prefix of the annotations that ask cert-manager to fill in `caBundle`.
const CA_INJECTION: &str = "cert-manager.io/inject-";
/// The most bytes of an error response that a message quotes.
const QUOTED_BYTES_MAX: usize = 2_048;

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
    /// The AdmissionReview or ConversionReview, if the host [sends them](WebhookCalls::sends_reviews).
    pub body: Option<Str>,
    /// The CA certificates to verify the server with, as PEM, or `None` to accept any server.
    pub ca_bundle: Option<Str>,
    /// The UID of the review.
    pub(super) uid: Str,
    /// Tells apart the calls that one request makes to the same webhook.
    pub(crate) occasion: String,
}

/// The result of a [`WebhookCall`].
#[derive(Clone, Debug)]
pub enum WebhookResult {
    /// A server responded whose program the simulator doesn't run.
    Reachable,
    /// The webhook's code responded.
    Response(Response),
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
    /// Whether calls carry a review. Only guest code and the ingress controller read them.
    pub sends_reviews: bool,
    /// The UID and name that an earlier submission gave to the new object.
    pub(crate) created: Option<(Str, Str)>,
    /// The objects that conversion webhooks have returned, by a hash of what they were sent.
    pub(crate) converted: BTreeMap<u64, Object>,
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
pub(crate) struct ReviewResponse {
    pub uid: Str,
    response: Response,
}

impl ReviewResponse {
    /// Parses the body of a successful response. The error is that of client-go.
    pub(crate) fn body(&self) -> Result<Json, String> {
        let response = &self.response;
        let mut headers = response.headers.iter();
        let header = headers.find(|(name, _)| name.eq_ignore_ascii_case("content-type"));
        let content_type = header.map_or("", |(_, value)| value.as_str());

        if !(200..=206).contains(&response.code) {
            return Err(status_error(response, content_type));
        }
        if response.body.is_empty() {
            let code = response.code;
            return Err(format!(
                "0-length response with status code: {code} and content type: {content_type}"
            ));
        }
        Json::parse(&response.body)
            .map_err(|why| format!("couldn't get version/kind; json parse error: {why}"))
    }
}

impl WebhookCalls {
    pub(crate) fn is_waiting(&self) -> bool {
        !self.wanted.is_empty()
    }
}

impl ApiServer {
    /// Returns whether a request for a kind might need a webhook call.
    pub fn has_webhooks(&self, kind: &KindInfo) -> bool {
        let converts = self.definitions.values().any(|defined| defined.converts_by_webhook());
        converts || self.dynamic.may_call_webhook(kind)
    }

    /// Returns the webhook calls of the current request. The host resets them after each request.
    pub fn webhook_calls(&mut self) -> &mut WebhookCalls {
        &mut self.webhook_calls
    }

    /// Prepares a call to the server in a `clientConfig`. The error is that of Go's HTTP client.
    pub(crate) fn webhook_call(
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
    pub(crate) fn call_webhook(
        &mut self,
        mut call: WebhookCall,
        review: &dyn Fn(&str) -> Json,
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
                call.body = Some(review(&call.uid).to_string().into());
            }
            calls.wanted.push(call);
        }
        Err(error)
    }

    /// Returns the Service that a `clientConfig` refers to, or why it can't be called on this port.
    pub fn resolve_service(&self, reference: &Json, port: i64) -> Result<Object, String> {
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
}

/// Returns the CA certificates to verify a webhook's server with, or `None` if cert-manager is asked
/// to fill them in. `owner` is the object that has the `clientConfig`.
pub(crate) fn ca_bundle(owner: &Object, client: &Json) -> Option<Str> {
    let encoded = text(client, "caBundle");
    let mut annotations = owner.meta().annotations.keys();
    if encoded.is_empty() && annotations.any(|name| name.starts_with(CA_INJECTION)) {
        return None;
    }

    let bundle = crate::base64::decode(encoded).unwrap_or_default();
    Some(String::from_utf8_lossy(&bundle).into())
}

/// Returns the assumption about a webhook that has no [`ca_bundle`].
pub(crate) fn injected_ca_assumption(webhook: &str) -> Str {
    format!(
        "The simulator doesn't run cert-manager's CA injector, and assumes that the API server \
         trusts the certificate of webhook {webhook}. Set caBundle to have it verified."
    )
    .into()
}

/// Words an HTTP error status as client-go does.
fn status_error(response: &Response, content_type: &str) -> String {
    let body = String::from_utf8_lossy(&response.body[..response.body.len().min(QUOTED_BYTES_MAX)]);
    let is_text = content_type.is_empty() || content_type.starts_with("text/");
    let body = if is_text { body.trim() } else { "unknown" };
    match response.code {
        400 => "the server rejected our request for an unknown reason".into(),
        401 => "the server has asked for the client to provide credentials".into(),
        403 => body.into(),
        404 => "the server could not find the requested resource".into(),
        405 => "the server does not allow this method on the requested resource".into(),
        503 => "the server is currently unable to handle the request".into(),
        500.. => format!(
            "an error on the server ({}) has prevented the request from succeeding",
            go_quoted(body)
        ),
        code => format!(
            "the server responded with the status code {code} but did not return more information"
        ),
    }
}
