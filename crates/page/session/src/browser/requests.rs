//! Traces HTTP requests through the cluster network, whether sent from the page or from the
//! terminal.

use std::collections::VecDeque;
use std::sync::Arc;

use api::Kind as _;
use api::core::v1::{Pod, Service};
use api::selector::Selector;
use base::Instant;
use cluster::Asked;
use cluster::decisions::{Decision, NetworkRequest, Position, Report, Sort};
use network::Trace;
use protocol::{EXTERNAL_CLIENT, FollowState, Key, Message, Subject, View};
use viewmodel::Source as _;

use crate::observe::decisions::user_requests;
use crate::observe::feed;
use crate::observe::source::ClusterSource;
use crate::outbox::Outbox;
use crate::run::{REQUESTS_MAX, Run};

/// The trace ID of the latest dry run. Other IDs start at 1.
const PREVIEW_ID: u32 = 0;
/// The diagram key of the sender for requests from the terminal itself.
const TERMINAL: &str = "client/kubectl";

/// The recent requests, by trace ID.
#[derive(Default)]
pub struct RecentRequests {
    kept: VecDeque<(u32, SentRequest)>,
    /// The latest dry run.
    preview: Option<SentRequest>,
    /// The latest trace ID.
    last_id: u32,
}

/// A request that Follow can step through.
#[derive(Clone)]
pub struct SentRequest {
    /// Its steps.
    pub story: FollowState,
    /// Its path, for the diagram. A dry run is no decision of the cluster, so the page's own trace is
    /// always used.
    pub path: Arc<Decision>,
}

impl RecentRequests {
    /// Returns request `id`, if it is still stored.
    pub fn find(&self, id: u32) -> Option<&SentRequest> {
        if id == PREVIEW_ID {
            return self.preview.as_ref();
        }
        self.kept.iter().find(|(kept_id, _)| *kept_id == id).map(|(_, request)| request)
    }

    /// Returns an empty list that doesn't reuse this one's IDs.
    pub fn for_next_run(&self) -> RecentRequests {
        RecentRequests { last_id: self.last_id, ..RecentRequests::default() }
    }

    fn next_id(&mut self) -> u32 {
        self.last_id += 1;
        self.last_id
    }

    /// Sends a request and reports its trace to the page. Returns the trace and its ID, or `None`
    /// if the sender or the URL is invalid.
    pub(crate) fn send(
        &mut self,
        from: Key,
        url: String,
        run: &mut Run,
        out: &mut Outbox,
    ) -> Option<(u32, Trace)> {
        let at = run.now();
        let trace = match run.cluster_mut().ask(sender(&from), &url) {
            Ok(trace) => trace,
            Err(reason) => {
                out.push(Message::Trace(Box::new(protocol::Trace {
                    id: self.next_id(),
                    branch: run.past().live().0,
                    at: feed::micros(at),
                    from,
                    url,
                    ok: false,
                    result: reason,
                    body: String::new(),
                    took: 0,
                    hops: Vec::new(),
                    services: Vec::new(),
                })));
                return None;
            }
        };

        // A command that is still running didn't send this request.
        run.take_new_decision(View::RequestPath);
        let views = run.views_mut();
        let namespace = sender(&from).split_once('/').map_or("", |(namespace, _)| namespace);
        let key = views.addressed(std::slice::from_ref(&url), namespace);
        out.push(Message::Subject(Subject { key, is_request: true }));

        match sender(&from).split_once('/') {
            Some((namespace, pod)) => {
                views.request_of_user(at, &api::Key::new(namespace, pod), &trace);
            }
            None if sender(&from).is_empty() => views.external_request(at, &trace),
            None => {}
        }
        trace.each_upstream(&mut |server, call| {
            if let Some((namespace, pod)) = server.pod.clone() {
                views.request(at, &api::Key::new(namespace, pod), call);
            }
        });

        Some((self.send_trace(at, from, url, &trace, run, out), trace))
    }

    /// Like [`RecentRequests::send`], but as a dry run. Only the latest one is kept for Follow.
    pub(crate) fn preview(
        &mut self,
        from: &Key,
        url: &str,
        attempt: u32,
        run: &Run,
    ) -> Option<(u32, Trace)> {
        let trace = run.cluster().preview_response(sender(from), url, attempt)?;
        self.preview = Some(steps_of(run, run.now(), from, url, &trace));
        Some((PREVIEW_ID, trace))
    }

    /// Reports the trace of a request that a terminal command sent, and links it to that command.
    pub(crate) fn report_asked(&mut self, line: u32, asked: Asked, run: &Run, out: &mut Outbox) {
        let from =
            if asked.from.is_empty() { TERMINAL.into() } else { format!("pod/{}", asked.from) };
        let number = self.send_trace(asked.at, from, asked.url.to_string(), &asked.trace, run, out);
        out.push(Message::Asked { line, number });
    }

    /// Reports the trace of the latest request that a command has sent from a container, if that is new.
    pub(crate) fn report_from_container(&mut self, run: &Run, out: &mut Outbox) {
        let cluster = run.cluster();
        if !run.is_live() || !run.has_new_request() {
            return;
        }

        if let Some(decision) = cluster.latest_decision(&user_requests()).cloned()
            && let Report::NetworkRequest(request) = &decision.report
            && let Some(pod) = &request.pod
        {
            let from = viewmodel::key_of(Pod::INFO, pod);
            self.send_trace(
                decision.position.at,
                from,
                request.url.clone(),
                &request.trace,
                run,
                out,
            );
        }
    }

    /// Reports the trace of a request that a link's replay has sent.
    pub(crate) fn report_replayed(&mut self, decision: &Decision, run: &Run, out: &mut Outbox) {
        let Report::NetworkRequest(request) = &decision.report else { return };
        let from = match (&request.pod, &request.origin) {
            (Some(pod), _) => viewmodel::key_of(Pod::INFO, pod),
            (None, network::Origin::Node(node)) => format!("node/{node}"),
            (None, _) => EXTERNAL_CLIENT.into(),
        };
        self.send_trace(decision.position.at, from, request.url.clone(), &request.trace, run, out);
    }

    /// Stores a trace and sends it to the page. Returns its ID.
    fn send_trace(
        &mut self,
        at: Instant,
        from: Key,
        url: String,
        trace: &Trace,
        run: &Run,
        out: &mut Outbox,
    ) -> u32 {
        let request = steps_of(run, at, &from, &url, trace);
        let id = self.next_id();
        if self.kept.len() == REQUESTS_MAX {
            self.kept.pop_front();
        }
        self.kept.push_back((id, request));

        let mut services = services_of(run, trace);
        trace.each_upstream(&mut |_, call| services.extend(services_of(run, call)));
        let branch = run.past().live().0;
        let trace =
            protocol::Trace { branch, services, ..viewmodel::trace(id, at, from, url, trace) };
        out.push(Message::Trace(Box::new(trace)));
        id
    }
}

/// Returns a request's steps for Follow.
fn steps_of(run: &Run, at: Instant, from: &Key, url: &str, trace: &Trace) -> SentRequest {
    let service = run.views().service_asked(trace).map(|key| format!("service/{key}"));
    let stops = viewmodel::of_request(at, from, url, service.as_ref(), trace);
    let story = FollowState { title: url.into(), stops, at: 0 };

    let sender = sender(from);
    let outside = network::Origin::Outside(network::Ipv4Addr::UNSPECIFIED.into());
    let request = NetworkRequest {
        origin: run.cluster().origin(sender).unwrap_or(outside),
        pod: sender.split_once('/').map(|(namespace, name)| api::Key::new(namespace, name)),
        url: url.into(),
        trace: trace.clone(),
    };
    let report = Report::NetworkRequest(Box::new(request));
    let path =
        Decision { position: Position::start_of(at), sort: Sort::of_user_request(trace), report };
    SentRequest { story, path: Arc::new(path) }
}

/// Returns the Service whose cluster IP a request was sent to, and those that select the Pod that
/// got it. A request through an Ingress or a node port never has the cluster IP.
fn services_of(run: &Run, trace: &Trace) -> Vec<Key> {
    let mut services = Vec::from_iter(run.views().service_asked(trace));

    let source = ClusterSource(run.cluster());
    if let Some((namespace, name)) = trace.place.as_ref().and_then(|place| place.pod.clone())
        && let Some(pod) = source.object(Pod::INFO, &api::Key::new(namespace, name))
    {
        for object in source.select(Service::INFO, pod.namespace(), &Selector::default()) {
            if object.get::<Service>().is_some_and(|service| service.selects(&pod.meta().labels)) {
                services.push(api::Key::of(object.meta()));
            }
        }
    }
    services.iter().map(|key| viewmodel::key_of(Service::INFO, key)).collect()
}

/// Converts a diagram key to the network's sender name: `namespace/pod`, a node, or empty for an
/// external client.
pub(crate) fn sender(from: &str) -> &str {
    match from.split_once('/') {
        Some(("pod" | "client", pod)) if pod.contains('/') => pod,
        Some(("node", node)) => node,
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use diagram::{Board, Size, layout, svg};
    use protocol::{Op, Start, View, ViewFrame};

    use crate::tests::page::Page;

    const EXAMPLE: &str = include_str!("../../../../../content/examples/service.yaml");

    /// Checks whether the Service diagram reports a single reused connection when clients run
    /// `command`.
    fn check(command: &str, want: bool) {
        let text = EXAMPLE.replace("busybox:1.36", "curlimages/curl");
        let mut page =
            Page::open(Start::File(text.replace("wget -q -O /dev/null http://web/", command)));
        page.look_at(View::Service);
        page.until("the clients ask", |page| page.requests.all > 30);
        page.pass(500.0);
        let ops =
            page.items[&View::Service].values().map(|item| Op::Upsert(Box::new(item.clone())));
        let (mut board, view, ops) = (Board::default(), View::Service, ops.collect());
        board.apply(&ViewFrame { view, reset: None, answer: None, grid: None, choices: None, ops });
        let drawn = svg(&layout(view, &board, Size { w: 994.0, h: 580.0 }), &board.answer, "");
        assert_eq!(drawn.contains("all requests go to one Pod"), want, "{command}");
    }

    #[test]
    fn a_request_from_a_container_reaches_the_page_with_its_service() {
        let mut page = Page::open(Start::File(EXAMPLE.into()));
        page.until("the clients ask", |page| page.requests.all > page.requests.lost);

        page.run("kubectl exec deploy/client -- wget -qO- web");
        page.until("the request is reported", |page| page.trace.is_some());

        let trace = page.trace.take().unwrap();
        assert!(trace.from.starts_with("pod/default/client-"), "{trace:?}");
        assert!(trace.services.contains(&"service/default/web".to_owned()), "{trace:?}");
    }

    #[test]
    fn the_diagram_reports_a_reused_connection() {
        check("curl -s --rate 5/s web/?[1-999]", true);
        check("curl -s web", false);
    }
}
