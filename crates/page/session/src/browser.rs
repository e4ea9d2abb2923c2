//! The Browser tab's requests.
//!
//! Opening a URL sends a real request, which the input log records so that replays repeat it.
//! Auto-reload, style sheets and requests in the past are dry runs: they take the same path, but
//! change nothing and aren't logged. A reply from guest code is read from a fork that runs ahead, so
//! a page also loads while the clock is paused.

mod client;
mod error_page;
mod requests;
#[cfg(test)]
mod tests;
mod url;

use std::borrow::Cow;

use api::core::v1::{Pod, Service};
use api::selector::Selector;
use api::{Key as ObjectKey, Kind as _, Object};
use base::Instant;
use cluster::{Cluster, Command as Input, Entry};
use i18n::t;
use network::{HttpResponse, Trace};
use protocol::{BrowserCommand, Key, Message, UserAction, WebPage};
use viewmodel::{Source as _, key_of};

use crate::observe::source::ClusterSource;
use crate::outbox::Outbox;
use crate::run::Run;
use client::Route;
pub(crate) use requests::{RecentRequests, SentRequest, sender};
use url::Url;

/// The maximum number of redirects followed.
const REDIRECTS_MAX: usize = 5;
/// The maximum number of characters of a body or style sheet that the page gets.
const BODY_CHARS_MAX: usize = 200_000;
/// The maximum number of linked style sheets loaded.
const STYLES_MAX: usize = 4;

/// The Browser tab's current URL and client.
#[derive(Default)]
pub struct Browser {
    url: Option<Url>,
    /// The chosen client, or empty to choose one for each request.
    client: Key,
    /// The number of addresses opened.
    navigations: u32,
    /// The number of pages loaded, which varies the load balancing of dry runs.
    loads: u32,
    /// The displayed cluster's time and trace hash at the last load.
    loaded: Option<(Instant, u64)>,
    /// The logged request that opened the URL. One that was opened in the past has none.
    request: Option<Entry>,
}

/// Returns the last request from the page in a cluster's log.
fn last_request(cluster: &Cluster) -> Option<&Entry> {
    cluster.log().iter().rfind(|entry| matches!(entry.command, Input::Request { .. }))
}

/// Says who requested a URL. `from` is the network's name of the sender.
pub(crate) fn describe_request(from: &str, url: &str) -> String {
    t!("transcript-request", url, client = client::label(&client::key_of_sender(from)))
}

/// Returns the address of the user's Service that most likely serves a web page: one that is exposed
/// outside the cluster, or else one on port 80.
fn suggested_url(cluster: &Cluster) -> Option<String> {
    let rank = |object: &Object| {
        let spec = &object.get::<Service>()?.spec;
        let is_exposed = spec.ports.iter().any(|port| port.node_port != 0);
        let has_http_port = spec.ports.iter().any(|port| port.port == 80);
        Some((object.namespace() != "default", !is_exposed, !has_http_port))
    };

    let mut services = ClusterSource(cluster).select(Service::INFO, "", &Selector::default());
    services.retain(|service| {
        let namespace = service.namespace();
        let is_addon = namespace.starts_with("kube-") || namespace == "ingress-nginx";
        !is_addon && service.name() != "kubernetes"
    });
    services.sort_by_key(rank);
    services.iter().flat_map(viewmodel::open_actions).find_map(|action| match action.deed {
        UserAction::Open(url) => Some(url),
        _ => None,
    })
}

impl Browser {
    /// Handles a command from the Browser tab. Returns whether it has sent a real request.
    pub fn handle(
        &mut self,
        command: BrowserCommand,
        run: &mut Run,
        requests: &mut RecentRequests,
        out: &mut Outbox,
    ) -> bool {
        let moment = (run.now(), run.cluster().trace_hash());
        let is_live = run.is_live() && !run.is_fast_forwarding();
        let is_real = is_live && matches!(command, BrowserCommand::Open(_));

        match command {
            BrowserCommand::Open(text) => {
                self.navigations += 1;
                self.request = None;
                self.url = Url::parse(&text, self.url.as_ref());
                if self.url.is_none() {
                    out.push(Message::WebPage(Box::new(self.invalid_url_page(&text))));
                    return false;
                }
            }
            BrowserCommand::Client(client) => self.client = client,
            BrowserCommand::Refresh if self.url.is_none() => {
                out.push(Message::SuggestedUrl(suggested_url(run.cluster())));
                return false;
            }
            BrowserCommand::Refresh if self.loaded == Some(moment) => return false,
            BrowserCommand::Refresh => {}
        }

        if is_real {
            run.release_decision();
            run.finish_instant();
        }
        self.loaded = Some(moment);
        if let Some(page) = self.load(is_real, run, requests, out) {
            out.push(Message::WebPage(Box::new(page)));
        }
        if is_real {
            self.request = last_request(run.cluster()).cloned();
            out.request_refresh();
        }
        is_real
    }

    fn invalid_url_page(&self, text: &str) -> WebPage {
        WebPage {
            url: text.chars().take(url::CHARS_MAX).collect(),
            navigations: self.navigations,
            status: t!("browser-invalid-url").into(),
            cause: t!("browser-invalid-url-cause").into(),
            ..WebPage::default()
        }
    }

    /// Returns the tab as the log's last request left it, for a run that has just been replayed.
    pub(crate) fn after_replay(cluster: &Cluster) -> Browser {
        let request = last_request(cluster);
        let Some(Entry { command: Input::Request { from, url }, .. }) = request else {
            return Browser::default();
        };
        let Some(url) = Url::parse(url, None) else { return Browser::default() };

        let client = client::key_of_sender(from);
        let is_automatic = client::route(cluster, "", &url).from == client;
        let client = if is_automatic { Key::default() } else { client };
        Browser { url: Some(url), client, request: request.cloned(), ..Browser::default() }
    }

    /// Returns the cluster from which to create a link to the `displayed` one.
    ///
    /// The recipient's tab opens the log's last request. After a rewind, that isn't the page on
    /// screen, so a copy of the cluster requests the page once more.
    pub(crate) fn cluster_to_share<'a>(&self, displayed: &'a Cluster) -> Cow<'a, Cluster> {
        let Some(url) = &self.url else { return Cow::Borrowed(displayed) };
        if self.request.is_some() && self.request.as_ref() == last_request(displayed) {
            return Cow::Borrowed(displayed);
        }

        let route = client::route(displayed, &self.client, url);
        let mut copy = displayed.clone();
        copy.command(Input::Request {
            from: sender(&route.from).into(),
            url: route.url.to_string().into(),
        });
        copy.finish_instant();
        Cow::Owned(copy)
    }

    /// Requests the current URL, following redirects. Returns `None` if there is no URL.
    fn load(
        &mut self,
        is_real: bool,
        run: &mut Run,
        requests: &mut RecentRequests,
        out: &mut Outbox,
    ) -> Option<WebPage> {
        let mut url = self.url.clone()?;
        self.loads = self.loads.wrapping_add(1);

        let mut visited = Vec::new();
        let (route, sent, unfollowed) = loop {
            let route = client::route(run.cluster(), &self.client, &url);
            let sent = if is_real {
                requests.send(route.from.clone(), route.url.to_string(), run, out)
            } else {
                requests.preview(&route.from, &route.url.to_string(), self.loads, run)
            };

            let response = sent.as_ref().and_then(|(_, trace)| trace.http());
            let redirect = response.filter(|response| (300..400).contains(&response.status));
            match redirect.and_then(|response| url.join(response.header("Location")?)) {
                Some(next) if visited.len() < REDIRECTS_MAX => {
                    visited.push(std::mem::replace(&mut url, next));
                }
                next => break (route, sent, next),
            }
        };

        let cluster = run.cluster();
        let mut page = WebPage {
            navigations: self.navigations,
            client: client::label(&route.from),
            clients: client::choices(cluster, &self.client),
            ..WebPage::default()
        };
        match &sent {
            Some((id, trace)) => {
                page.request = Some(*id);
                fill_status(&mut page, trace);
                (page.cause, page.about) = error_page::cause(run, &route, trace);
                if let Some(response) = trace.http() {
                    fill_body(&mut page, response, cluster, &route);
                }
            }
            None => {
                page.status = t!("browser-client-gone").into();
                page.cause = t!("browser-client-gone-cause", client = page.client);
            }
        }

        // The first address stays, so that a reload doesn't start in the middle of the redirects.
        if let Some(next) = unfollowed {
            visited.push(url);
            error_page::too_many_redirects(&mut page, &visited, &next);
            url = visited.swap_remove(0);
        }

        page.url = url.to_string();
        self.url = Some(url);
        Some(page)
    }
}

/// Fills in the status line.
fn fill_status(page: &mut WebPage, trace: &Trace) {
    page.status = error_page::status(trace);
    page.ok = trace.http().is_some_and(|response| response.status < 400);

    // Only a response says which Pod and node have served it.
    let ms = trace.latency.as_millis().max(1);
    let place = trace.http().and(trace.place.as_ref());
    let pod = place.and_then(|place| place.pod.clone());
    page.pod = pod.map(|(namespace, name)| key_of(Pod::INFO, &ObjectKey::new(namespace, name)));
    page.detail = match place.filter(|place| !place.node.is_empty()) {
        Some(place) => t!("browser-detail-node", node = place.node, ms),
        None => t!("browser-detail", ms),
    };
}

/// Fills in the body, and loads the style sheets that it links to on its own host.
fn fill_body(page: &mut WebPage, response: &HttpResponse, cluster: &Cluster, route: &Route) {
    let limited = |text: &str| text.chars().take(BODY_CHARS_MAX).collect::<String>();
    let body = limited(&response.body);
    if body.len() < response.body.len() && page.cause.is_empty() {
        page.cause = t!("browser-truncated", count = BODY_CHARS_MAX);
    }

    // Static file servers label every file as HTML, so look at the body too.
    let may_be_html = response.header("Content-Type").is_none_or(|kind| kind.contains("html"));
    page.is_html = may_be_html && body.contains('<') && !body.trim_start().starts_with(['{', '[']);

    let links = style_links(&body).filter_map(|href| route.url.join(href));
    for url in links.filter(|url| url.host == route.url.host).take(STYLES_MAX) {
        let trace = cluster.preview_response(sender(&route.from), &url.to_string(), 0);
        let sheet = trace.as_ref().and_then(Trace::http).filter(|sheet| sheet.status == 200);
        page.styles.extend(sheet.map(|sheet| limited(&sheet.body)));
    }
    page.body = Some(body);
}

/// Returns the targets of an HTML document's `<link rel="stylesheet">` tags.
fn style_links(html: &str) -> impl Iterator<Item = &str> {
    let tags = html.split("<link").skip(1).filter_map(|rest| rest.split('>').next());
    tags.filter(|tag| tag.contains("stylesheet")).filter_map(|tag| {
        let value = tag.split_once("href=")?.1.trim_start_matches(['"', '\'']);
        value.split(['"', '\'', ' ']).next()
    })
}
