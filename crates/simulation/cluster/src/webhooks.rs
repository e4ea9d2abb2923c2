//! Sends the API server's webhook calls over the cluster network.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/util/webhook/client.go`.
//!
//! Known deviations:
//! - Without a control plane node, calls start on a node that runs no Pod of the webhook, if there is one.
//! - If a webhook's program doesn't run, `caBundle` isn't checked, any HTTP response counts as a valid
//!   one, and a slow response delays only the replies to cluster components.
//! - The watches of external clients aren't logged, so a replay lacks their calls to conversion webhooks.

use api::Kind as _;
use api::core::v1::{Pod, Service};
use api::wire::WatchSpec;
use apiserver::{ApiServer, WebhookCall, WebhookCalls, WebhookResult};
use base::{BTreeMap, Duration, Str, lit};
use network::{CertificateError, Origin, Outcome, Payload, To, Trace, Transfer, Trust};

use crate::Cluster;
use crate::engine::Event;
use crate::parked::{ApiRequest, ParkedId};
use crate::process::Pid;
use crate::traffic::Client;

/// How long watch events wait after their conversion has failed.
const CONVERT_AGAIN: Duration = Duration::secs(1);

/// The progress of one API request through its webhooks.
#[derive(Clone, Debug)]
pub(crate) struct Admission {
    /// The ID that the request has if it is parked.
    pub id: ParkedId,
    calls: WebhookCalls,
    /// The calls that wait for guest code.
    waiting: BTreeMap<usize, WebhookCall>,
    /// The time that the calls to described webhooks would have taken.
    pub latency: Duration,
}

impl Admission {
    pub fn new(id: ParkedId) -> Admission {
        let calls = WebhookCalls::default();
        Admission { id, calls, waiting: BTreeMap::new(), latency: Duration::ZERO }
    }

    pub fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }
}

impl Cluster {
    /// Submits a request until the API server has the results of all webhook calls that it needs.
    /// Returns `None` if one of them waits for guest code, in which case the request must be parked.
    pub(crate) fn with_webhooks<R>(
        &mut self,
        admission: &mut Admission,
        submit: &mut dyn FnMut(&mut ApiServer) -> R,
    ) -> Option<R> {
        self.pause_skipping();

        admission.calls.sends_reviews = self.has_run_code || self.reviews_ingresses();
        while !admission.is_waiting() {
            std::mem::swap(self.server.webhook_calls(), &mut admission.calls);
            let response = submit(&mut self.server);
            admission.calls = std::mem::take(self.server.webhook_calls());
            if admission.calls.wanted.is_empty() {
                self.note_api_request();
                return Some(response);
            }
            self.call_webhooks(admission);
        }
        None
    }

    /// Schedules the conversion of watch events, unless one is under way.
    pub(crate) fn schedule_watch_conversion(&mut self, after: Duration) {
        if !std::mem::replace(&mut self.parked.is_converting_events, true) {
            self.queue.schedule(self.now + after, Event::ConvertWatchEvents);
        }
    }

    /// Passes the API server's watch events through their conversion webhooks.
    pub(crate) fn convert_watch_events(&mut self) {
        let mut admission = self.parked.begin_admission();
        if self.submit_watch_events(&mut admission).is_none() {
            self.park(ApiRequest::WatchEvents, admission);
        }
    }

    /// Converts and sends watch events. Returns `None` if some of them wait for guest code.
    pub(crate) fn submit_watch_events(&mut self, admission: &mut Admission) -> Option<()> {
        let now = self.now;
        self.with_webhooks(admission, &mut |server| server.convert_watch_events(now))?;
        self.end_watch_conversion();
        Some(())
    }

    /// Sends the events that were converted, and tries the others again later.
    pub(crate) fn end_watch_conversion(&mut self) {
        self.parked.is_converting_events = false;
        if self.server.has_unconverted_events() {
            self.schedule_watch_conversion(CONVERT_AGAIN);
        }
        self.pump();
    }

    /// Makes the calls that a request is waiting for, concurrently.
    fn call_webhooks(&mut self, admission: &mut Admission) {
        let mut slowest = Duration::ZERO;
        for (number, webhook) in std::mem::take(&mut admission.calls.wanted).into_iter().enumerate()
        {
            let call = match self.call_to_webhook(&webhook) {
                Ok(call) => call,
                Err(reason) => {
                    admission.calls.finished.push((webhook, WebhookResult::Failed(reason)));
                    continue;
                }
            };

            let client = match webhook.body {
                Some(_) => Client::Webhook { request: admission.id, number },
                None => Client::Immediate,
            };
            admission.waiting.insert(number, webhook);
            if let Some(trace) = self.send_request(client, &call) {
                slowest = slowest.max(trace.latency);
                self.finish_webhook_call(admission, number, &trace);
            }
        }
        admission.latency = admission.latency + slowest;
    }

    /// Records the result of one of a request's calls.
    pub(crate) fn finish_webhook_call(
        &mut self,
        admission: &mut Admission,
        number: usize,
        trace: &Trace,
    ) {
        let Some(call) = admission.waiting.remove(&number) else { return };
        let has_run = trace.has_waited() || self.note_ingress_review(&call, trace);
        let result = result_of(&call, trace, has_run);

        // The status code means nothing if the webhook's program doesn't run.
        match result {
            WebhookResult::Reachable => self.failures.note_api_server_success(trace),
            _ => self.failures.note_api_server_request(self.now, trace),
        }
        admission.calls.finished.push((call, result));
    }

    /// Builds the network call to a webhook. The error is that of Go's HTTP client.
    fn call_to_webhook(&self, webhook: &WebhookCall) -> Result<network::Call, String> {
        let mut call = crate::traffic::call_of(&webhook.url).ok_or("invalid URL")?;
        match &call.to {
            // No webhook runs on the API server's own host.
            To::Ip(ip) if ip.is_loopback() => {
                return Err(Outcome::Refused((*ip, call.port).into()).to_string());
            }
            To::Name(name) => call.server_name = Some(name.clone()),
            _ => {}
        }

        let service = webhook.service.as_ref().and_then(|service| service.get::<Service>());
        if let Some(Service { spec, .. }) = service {
            call.to = spec
                .cluster_ip
                .parse()
                .map_or_else(|_| To::Name(spec.external_name.clone()), To::Ip);
        }
        call.from = self.webhook_client(service);
        call.timeout = webhook.timeout;
        call.detail = false;
        if webhook.ca_bundle.is_some() {
            call.trust = Trust::Given;
            call.authorities.clone_from(&webhook.ca_bundle);
        }

        if let Payload::Http(request) = &mut call.payload {
            request.method = lit!("POST");
            if let Some(review) = &webhook.body {
                request.body = review.clone();
                request.headers = vec![
                    (lit!("User-Agent"), lit!("kube-apiserver-admission")),
                    (lit!("Content-Length"), review.len().to_string().into()),
                    (lit!("Accept"), lit!("application/json, */*")),
                    (lit!("Content-Type"), lit!("application/json")),
                ];
            } else if self.has_run_code {
                // A request without a review could crash a correct handler.
                call.payload = Payload::Connect;
            }
        }
        Ok(call)
    }

    /// Picks the host that acts as the API server's. A Pod's own node would be exempt from
    /// NetworkPolicies, so those of the Service's Pods come last.
    fn webhook_client(&self, service: Option<&Service>) -> Origin {
        if self.config.control_plane_node {
            return Origin::Node(self.control_plane().clone());
        }

        let pods = service.filter(|service| service.has_pod_selector()).and_then(|service| {
            let labels = api::selector::Selector::from_labels(service.spec.selector.iter());
            let namespace = service.metadata.namespace.clone();
            self.server.list(&WatchSpec { namespace, labels, ..WatchSpec::all(Pod::INFO) }).ok()
        });
        let pods = pods.unwrap_or_default().items;
        let hosts_pod = |node: &Str| {
            pods.iter().filter_map(|pod| pod.get::<Pod>()).any(|pod| pod.spec.node_name == *node)
        };

        let is_up = |(name, pid): &(&Str, Pid)| {
            self.nodes.has_power(name) && !self.processes[*pid].link.is_partitioned()
        };
        let nodes = || self.nodes.iter().filter(is_up).map(|(name, _)| name);
        match nodes().find(|node| !hosts_pod(node)).or_else(|| nodes().next()) {
            Some(node) => Origin::Node(node.clone()),
            None => Origin::Outside(apiserver::bootstrap::ADDRESS.parse().expect("an address")),
        }
    }
}

/// Interprets the trace of a webhook call. `has_run` says whether the server has read the review.
fn result_of(call: &WebhookCall, trace: &Trace, has_run: bool) -> WebhookResult {
    if trace.latency >= call.timeout {
        return WebhookResult::Failed("context deadline exceeded".into());
    }
    match (client_error(trace), trace.http()) {
        (Some(reason), _) => WebhookResult::Failed(reason),
        (None, Some(response)) if has_run => {
            WebhookResult::Response(crate::proxy::api_response(response))
        }
        (None, _) => WebhookResult::Reachable,
    }
}

/// Returns the error that Go's HTTP client reports for a request, if it failed.
pub(crate) fn client_error(trace: &Trace) -> Option<String> {
    if let Some((certificate, Some(error))) = trace.certificate() {
        let reason = match error {
            CertificateError::SelfSigned | CertificateError::UnknownIssuer => {
                "signed by unknown authority".into()
            }
            CertificateError::NotYet | CertificateError::Expired => {
                "has expired or is not yet valid".into()
            }
            CertificateError::WrongName(host) if !certificate.names.is_empty() => {
                let names: Vec<&str> = certificate.names.iter().map(Str::as_str).collect();
                format!("is valid for {}, not {host}", names.join(", "))
            }
            CertificateError::WrongName(host) if certificate.subject.contains(host.as_str()) => {
                "relies on legacy Common Name field, use SANs instead".into()
            }
            CertificateError::WrongName(host) => {
                format!("is not valid for any names, but wanted to match {host}")
            }
        };
        return Some(format!("tls: failed to verify certificate: x509: certificate {reason}"));
    }

    match (&trace.outcome, &trace.transfer) {
        (_, Transfer::NotTls) => Some("http: server gave HTTP response to HTTPS client".into()),
        (Outcome::Reset(_), Transfer::Awaited) => Some("EOF".into()),
        (Outcome::Reset(_), Transfer::Partial(_)) => Some("unexpected EOF".into()),
        (outcome, _) => outcome.error(),
    }
}
