//! The handles that send a request, and the choice of a client for them.

use api::Key;
use api::core::v1::{Pod, Service, ServicePort};
use base::{Str, Url};
use cluster::decisions::NetworkRequest;
use i18n::t;
use network::{Origin, Outcome};
use protocol::{Handle, HandleKind, Program, Syntax, json_string};

use super::SCANNED_MAX;
use super::legs::legs;
use crate::diagrams::inside::Inside;
use crate::diagrams::is_system;
use crate::world::World;

/// The name and the image of the Pod that is started if no running one can send a request.
pub const TEMPORARY_POD: &str = "tmp-client";
const TEMPORARY_IMAGE: &str = "busybox:1.36";
/// The maximum number of Pods whose images are searched for a client program.
const SEARCHED_MAX: usize = 12;
/// The timeout of a request that may get no response, in seconds.
const TIMEOUT: &str = "3";

/// Where a handle's request comes from.
#[derive(Clone)]
pub enum Sender<'a> {
    /// The terminal.
    Terminal,
    /// A running Pod.
    Pod(&'a Pod),
    /// A Pod that is started for the request.
    Temporary {
        /// Its namespace.
        namespace: Str,
        /// Its node, or `None` for any.
        node: Option<Str>,
    },
}

/// A request that a handle sends.
#[derive(Clone)]
pub struct Sending<'a> {
    /// The client.
    pub sender: Sender<'a>,
    /// The URL. Its scheme is `tcp` to only open a connection.
    pub url: String,
    /// The `Host` header, if it isn't the URL's host.
    pub host: Option<Str>,
    /// Whether the client should give up soon, so that a lost packet doesn't block the terminal.
    pub has_timeout: bool,
}

impl<'a> Sending<'a> {
    /// Creates a request with no options.
    pub fn new(sender: Sender<'a>, url: String) -> Sending<'a> {
        Sending { sender, url, host: None, has_timeout: false }
    }

    /// Repeats a request from the same client. Returns `None` if that client can't send it.
    pub fn again(inside: &Inside<'a>, request: &NetworkRequest) -> Option<Sending<'a>> {
        let sender = match (&request.pod, &request.origin) {
            (Some(key), _) if is_system(&key.namespace) => return None,
            (Some(key), _) => Sender::Pod(inside.cx.world.get(key)?),
            (None, Origin::Outside(_)) => Sender::Terminal,
            (None, _) => return None,
        };

        let trace = &request.trace;
        let routing = legs(trace, None).first().and_then(|leg| leg.routing());
        let host = routing.map(|routing| routing.host.clone());
        let sending = Sending {
            host: host.filter(|host| *host != Url::parse(&request.url).host),
            has_timeout: matches!(
                trace.outcome,
                Outcome::ConnectTimeout(_) | Outcome::AnswerTimeout(_)
            ),
            ..Sending::new(sender, request.url.clone())
        };
        sending.command(inside, &request.url).map(|_| sending)
    }

    /// Creates a request for a Service from a Pod in its namespace, and on `node` if one is given.
    pub fn to_service(
        inside: &Inside<'a>,
        service: &Service,
        node: Option<&Str>,
    ) -> Option<Sending<'a>> {
        let url = url_of(inside.cx.world, service)?;
        let namespace = &service.metadata.namespace;
        let is_usable = |pod: &&Pod| {
            !is_system(namespace)
                && pod.status.phase == "Running"
                && pod.metadata.deletion_timestamp.is_none()
                && pod.metadata.name != TEMPORARY_POD
                && !pod.spec.host_network
                && node.is_none_or(|node| pod.spec.node_name == *node)
        };
        let pods = inside.cx.world.within::<Pod>(namespace).take(SCANNED_MAX).map(|(_, pod)| pod);
        let usable = pods.filter(is_usable);

        // A server that calls itself makes a confusing picture, so it's the last choice.
        let (servers, others): (Vec<&Pod>, Vec<&Pod>) =
            usable.partition(|pod| service.selects(&pod.metadata.labels));
        let candidates = others.into_iter().take(SEARCHED_MAX).chain(servers.into_iter().take(1));
        let temporary = Sender::Temporary { namespace: namespace.clone(), node: node.cloned() };

        let senders = candidates.map(Sender::Pod).chain([temporary]);
        senders
            .map(|sender| Sending::new(sender, url.clone()))
            .find(|sending| sending.command(inside, &url).is_some())
    }

    /// Returns the handle that sends the request.
    pub fn send_handle(&self, inside: &Inside<'_>) -> Option<Handle> {
        let label = t!("request-handle-send", url = self.url);
        Some(Handle { label, ..self.command(inside, &self.url)? })
    }

    /// Returns the handle that sends a request for another URL from the same client.
    pub fn url_handle(&self, inside: &Inside<'_>) -> Option<Handle> {
        if !self.url.starts_with("http") {
            return None;
        }

        let plain = Sending { host: None, ..self.clone() };
        let handle = plain.command(inside, Handle::INPUT)?;

        let label = t!("request-handle-url").into();
        Some(Handle { kind: HandleKind::Url, label, ..handle }.editing(&self.url, Syntax::Word))
    }

    /// Returns an unlabeled handle, with `target` in place of an HTTP URL.
    fn command(&self, inside: &Inside<'_>, target: &str) -> Option<Handle> {
        let handle = |namespace: &str, words: Vec<String>| Handle {
            words,
            ..Handle::new(HandleKind::Send, String::new(), namespace, &[])
        };

        match &self.sender {
            Sender::Terminal => {
                let words = self.client_words(target, &|program| program == "curl")?;
                Some(handle("", words[1..].to_vec()).running(Program::Curl))
            }
            Sender::Pod(pod) => {
                let container =
                    inside.cx.facts.container(pod, &pod.spec.containers.first()?.name)?;
                let client =
                    self.client_words(target, &|program| container.has_program(program))?;
                let exec = ["exec", &pod.metadata.name, "--"].map(String::from);
                Some(handle(&pod.metadata.namespace, [&exec[..], &client].concat()))
            }
            Sender::Temporary { namespace, node } => {
                let image = format!("--image={TEMPORARY_IMAGE}");
                let run = ["run", TEMPORARY_POD, &image, "--rm", "-i", "--restart=Never"];
                let mut words = run.map(String::from).to_vec();
                words.extend(node.iter().map(|node| {
                    format!(r#"--overrides={{"spec":{{"nodeName":{}}}}}"#, json_string(node))
                }));

                words.push("--".into());
                words.extend(self.client_words(target, &|program| program != "curl")?);
                Some(handle(namespace, words))
            }
        }
    }

    /// Returns the command line of the first suitable program that the client has.
    fn client_words(&self, target: &str, has: &dyn Fn(&str) -> bool) -> Option<Vec<String>> {
        let url = Url::parse(&self.url);
        let is_tls = url.scheme == Some("https");
        let header = self.host.as_ref().map(|host| format!("Host: {host}"));
        let timeout = self.has_timeout.then_some(TIMEOUT);

        let mut words = Vec::new();
        match url.scheme? {
            "tcp" if has("nc") => words.extend(["nc", "-zv", "-w", TIMEOUT, url.host, url.port?]),
            "http" | "https" if has("curl") => {
                words.push("curl");
                words.extend(is_tls.then_some("-k"));
                words.extend(timeout.iter().flat_map(|seconds| ["-m", seconds]));
                words.extend(header.iter().flat_map(|header| ["-H", header]));
                words.push(target);
            }
            "http" | "https" if has("wget") => {
                words.extend(["wget", "-qO-"]);
                words.extend(is_tls.then_some("--no-check-certificate"));
                words.extend(timeout.iter().flat_map(|seconds| ["-T", seconds]));
                words.extend(header.iter().flat_map(|header| ["--header", header]));
                words.push(target);
            }
            _ => return None,
        }
        Some(words.into_iter().map(String::from).collect())
    }
}

/// Returns the TCP port of a Service that most likely serves HTTP.
pub fn main_port(service: &Service) -> Option<&ServicePort> {
    let tcp = || service.spec.ports.iter().filter(|port| matches!(&*port.protocol, "" | "TCP"));
    tcp().find(|port| is_http(port)).or_else(|| tcp().next())
}

/// Guesses from its name and number whether a port serves HTTP.
pub fn is_http(port: &ServicePort) -> bool {
    port.name.contains("http") || matches!(port.port, 80 | 443 | 3000 | 5000 | 5678 | 8000..=9090)
}

/// Returns the URL of a Service for a Pod in its namespace.
fn url_of(world: &World, service: &Service) -> Option<String> {
    let has_dns = world.get::<Service>(&Key::new("kube-system", "kube-dns")).is_some();
    let host = if has_dns { &service.metadata.name } else { &service.spec.cluster_ip };

    let port = main_port(service)?;
    Some(match port.port {
        80 => format!("http://{host}"),
        443 => format!("https://{host}"),
        number if is_http(port) => format!("http://{host}:{number}"),
        number => format!("tcp://{host}:{number}"),
    })
}
