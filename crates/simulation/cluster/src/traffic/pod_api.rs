//! Serves the Kubernetes API to clients on the cluster network, with watches that stream.
//!
//! Known deviations:
//! - Only guest code gets a watch's later events. For curl and wget, it ends after the initial ones.
//! - A followed log ends after the existing lines, and connections aren't upgraded for `exec`.

use std::task::Poll;

use api::wire::WatchEvent;
use apiserver::http::Stream;
use base::{BTreeMap, Duration, Instant, Str, lit};
use network::{HttpRequest, HttpResponse, IpAddr, Journey, Origin, Response, Segment};

use super::causes::Author;
use super::clients::Client;
use super::exchanges::{ExchangeId, Server, Side};
use crate::engine::Event;
use crate::parked::Recipient;
use crate::{ApiServerState, Cluster, HttpAnswer, HttpWatch};

/// The API server's processing time per request.
const API_WORK: Duration = Duration::millis(2);
/// How long a watch without `timeoutSeconds` lasts. Upstream picks between 30 and 60 minutes.
const WATCH_TIMEOUT: Duration = Duration::secs(45 * 60);
/// The interval at which a watch is checked for a due bookmark.
const BOOKMARK_CHECK: Duration = Duration::secs(60);

/// The watches that guest code has open, by their exchanges.
pub(crate) type PodWatches = BTreeMap<ExchangeId, PodWatch>;

/// A watch that streams to a container.
#[derive(Clone, Debug)]
pub(crate) struct PodWatch {
    stream: Stream,
    ends: Instant,
    /// The address of the watching Pod.
    reader: IpAddr,
}

impl Cluster {
    /// Handles a request that has reached the API server. Unless that is pending, the journey has its
    /// response. Requests without credentials are anonymous.
    pub(super) fn ask_api(
        &mut self,
        client: Client,
        journey: &mut Journey,
        request: &HttpRequest,
    ) -> Poll<()> {
        let body = request.body.as_bytes();
        self.secret_values.writes.add_request(&request.method, &request.path, body);
        if !self.api_server_state().is_listening() {
            journey.unanswered();
            return Poll::Ready(());
        }
        if !request.tls {
            let text = "Client sent an HTTP request to an HTTPS server.\n";
            journey.answered(API_WORK, HttpResponse::new(400, text));
            return Poll::Ready(());
        }
        if self.api_server_state() == ApiServerState::WithoutEtcd {
            journey.answered(API_WORK, without_etcd(request));
            return Poll::Ready(());
        }

        let wait = journey.wait();
        let mut api_request = apiserver::http::HttpRequest::new(&request.method, &request.path)
            .body(request.body.as_bytes());
        api_request.headers.clone_from(&request.headers);

        // Only guest code streams.
        let author = self.author_of(journey).filter(|_| wait.streams && client.socket().is_some());
        let is_read = request.method == "GET";
        api_request.cause = author.as_ref().map(|author| {
            self.traffic.observations.infer_cause(self.now, &self.server, author, request)
        });

        let response = match self.http_unlogged(&api_request) {
            Err(parked) if client == Client::Immediate => {
                self.parked.set_recipient(parked, Recipient::Nobody);
                journey.skip();
                return Poll::Ready(());
            }
            Err(parked) => {
                let exchange = self.open_exchange(client, Server::Api, journey.clone(), wait);
                self.parked.set_recipient(parked, Recipient::Exchange(exchange));
                return Poll::Pending;
            }
            Ok(HttpAnswer::Response(response)) => {
                if let Some(author) = author.filter(|_| is_read) {
                    self.traffic.observations.observe(self.now, author.ip, &response.body);
                }
                network_response(response)
            }
            Ok(HttpAnswer::Watch(watch)) if let Some(author) = &author => {
                let exchange = self.open_exchange(client, Server::Api, journey.clone(), wait);
                self.open_pod_watch(exchange, author.ip, watch);
                return Poll::Pending;
            }
            Ok(HttpAnswer::Watch(watch)) => {
                self.close_external_watch(watch.id);
                HttpResponse::new(200, text(&watch.first))
            }
        };
        journey.answered(API_WORK, response);
        Poll::Ready(())
    }

    /// Returns the Pod that sends a request, if one does.
    fn author_of(&self, journey: &Journey) -> Option<Author> {
        let Origin::Pod(ip) = *journey.caller() else { return None };
        match journey.host_pod() {
            Some(uid) => {
                let sandbox = self.kubelet(self.fabric.node_at(ip)?)?.runtime().pod(uid)?;
                Some(Author::new(ip, &sandbox.namespace, &sandbox.name))
            }
            None => self.fabric.pod_at(ip).map(|pod| Author::new(ip, &pod.namespace, &pod.name)),
        }
    }

    /// Sends the response to a request that was parked.
    pub(crate) fn send_api_response(
        &mut self,
        exchange: ExchangeId,
        response: apiserver::http::Response,
    ) {
        let response = Response::Http(network_response(response));
        self.send_segment(exchange, Side::Server, Segment::Response(response));
    }

    /// Redirects a new watch to an exchange, and sends the events that it already has.
    fn open_pod_watch(&mut self, exchange: ExchangeId, reader: IpAddr, watch: HttpWatch) {
        let (stream, unread) = self.watches.redirect_to_pod(watch.id, exchange);
        let ends = self.now + stream.timeout.unwrap_or(WATCH_TIMEOUT);
        self.traffic.pod_watches.insert(exchange, PodWatch { stream, ends, reader });

        let headers = vec![
            (lit!("Content-Type"), watch.content_type),
            (lit!("Transfer-Encoding"), lit!("chunked")),
        ];
        let head = HttpResponse { status: 200, headers, body: Str::new() };
        self.send_segment(exchange, Side::Server, Segment::Head(Response::Http(head)));
        for line in watch.first.split_inclusive(|byte| *byte == b'\n') {
            self.traffic.observations.observe(self.now, reader, line);
            self.send_segment(exchange, Side::Server, Segment::Data(text(line)));
        }
        for event in unread {
            self.send_watch_event(exchange, &event);
        }
        self.tick_pod_watch(exchange);
    }

    /// Sends one event of a watch as a chunk.
    pub(crate) fn send_watch_event(&mut self, exchange: ExchangeId, event: &WatchEvent) {
        let Some(watch) = self.traffic.pod_watches.get(&exchange) else { return };
        let line = self.server.frame(self.now, &watch.stream, event);
        self.traffic.observations.observe(self.now, watch.reader, &line);
        self.send_segment(exchange, Side::Server, Segment::Data(text(&line)));
    }

    /// Sends a watch's bookmark if one is due, and ends the watch at its timeout.
    pub(crate) fn tick_pod_watch(&mut self, exchange: ExchangeId) {
        let Some(watch) = self.traffic.pod_watches.get_mut(&exchange) else { return };
        let ends = watch.ends;
        if let Some(bookmark) = self.server.bookmark(self.now, &mut watch.stream) {
            self.send_segment(exchange, Side::Server, Segment::Data(text(&bookmark)));
        }

        if self.now < ends {
            self.queue.schedule(ends.min(self.now + BOOKMARK_CHECK), Event::PodWatch(exchange));
        } else {
            self.close_pod_watch(exchange);
            self.send_segment(exchange, Side::Server, Segment::End);
        }
    }

    /// Closes an exchange's watch, if it has one.
    pub(super) fn close_pod_watch(&mut self, exchange: ExchangeId) {
        if let Some(watch) = self.traffic.pod_watches.remove(&exchange) {
            self.close_external_watch(watch.stream.id);
        }
    }

    /// Resets the connections to the API server, which has stopped.
    pub(crate) fn reset_api_connections(&mut self) {
        self.reset_exchanges(Side::Server, &|_, server| matches!(server, Server::Api));
    }
}

fn network_response(response: apiserver::http::Response) -> HttpResponse {
    HttpResponse { status: response.code, body: text(&response.body), headers: response.headers }
}

fn text(bytes: &[u8]) -> Str {
    String::from_utf8_lossy(bytes).into()
}

/// Returns the response of an API server that can't reach etcd.
fn without_etcd(request: &HttpRequest) -> HttpResponse {
    if let Some(check @ ("healthz" | "livez" | "readyz")) = request.bare_path().strip_prefix('/') {
        let text = format!("[+]ping ok\n[-]etcd failed: reason withheld\n{check} check failed\n");
        return HttpResponse::new(500, text);
    }

    network_response(crate::quorum::timed_out())
}
