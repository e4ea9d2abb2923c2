//! Simulates the internet outside the cluster: public DNS and external servers.
//!
//! A scenario can define its own hosts. In addition, every name under a public suffix resolves and
//! has a web server.
//!
//! Known deviations:
//! - Nonexistent names such as `nosuch.wikipedia.org` resolve too. Only the reserved `example.*`
//!   domains match the real world. A Pod that reaches such a host records an assumption.
//! - A host answers a request for any other name too, which records an assumption on the
//!   ExternalName Service that led there.
//! - Addresses are derived from names, in the benchmarking range 198.18.0.0/15.

use core::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use base::{Duration, Str, lit};

use crate::addr::Cidr;
use crate::dns::{Answer, Code, Question, Record};
use crate::packet::{HttpResponse, Payload, Protocol};
use crate::request::Reply;
use crate::trace::Response;

/// Public top-level domains.
const PUBLIC: &str = " com org net edu gov int mil info biz io dev app ai co me tv cc sh gg xyz site cloud tech \
    at au be br ca ch cl cn cz de dk es eu fi fr gr hu id ie il in ir is it jp kr lt lu lv mx my nl no nz pl pt ro \
    rs ru se sg si sk th tr tw ua uk us vn za ";
/// Second-level labels of public suffixes, such as `co` in `co.uk`.
const SECOND: &str = " co com org net ac gov edu ";
/// Reserved domains, whose only subdomain is `www`.
const RESERVED: [&str; 3] = ["example.com", "example.org", "example.net"];
/// Hosts that are known to exist, with or without `www`. Tutorials test connections with them.
const WELL_KNOWN: &str = "example.com example.org example.net google.com github.com api.github.com \
    raw.githubusercontent.com kubernetes.io k8s.io wikipedia.org httpbin.org deb.debian.org \
    dl-cdn.alpinelinux.org registry.npmjs.org pypi.org";
/// Public DNS resolvers.
const SERVERS: [[u8; 4]; 5] =
    [[1, 1, 1, 1], [1, 0, 0, 1], [8, 8, 8, 8], [8, 8, 4, 4], [9, 9, 9, 9]];
/// The nodes' default gateway, which is also their DNS resolver.
pub const GATEWAY: IpAddr = IpAddr::V4(Ipv4Addr::new(172, 18, 0, 1));
/// The header that marks a response as invented. Proxies pass it on.
pub const STAND_IN_HEADER: &str = "X-Orrery-Stand-In";
/// The response time of an external server.
const WORK: Duration = Duration::millis(20);

/// The network outside the cluster. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outside {
    hosts: Arc<[Host]>,
}

/// An external host defined by a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct Host {
    /// The hostname, such as `api.partner.com`.
    pub name: Str,
    /// The IP address. Derived from the name if unset.
    pub address: Option<IpAddr>,
    /// The open TCP ports.
    pub ports: Vec<u16>,
    /// The status code of HTTP responses.
    pub status: u16,
    /// The body of HTTP responses.
    pub says: Str,
}

impl Host {
    /// Creates a web server with the default ports and an empty page.
    pub fn new(name: impl Into<Str>) -> Host {
        let (name, ports) = (name.into(), vec![80, 443]);
        Host { name, address: None, ports, status: 200, says: Str::new() }
    }

    fn ip(&self) -> IpAddr {
        self.address.unwrap_or_else(|| derived_address(&self.name.to_ascii_lowercase()))
    }
}

impl Outside {
    /// Creates the default external network plus the given hosts.
    pub fn new(hosts: Vec<Host>) -> Outside {
        Outside { hosts: hosts.into() }
    }

    /// Resolves a fully qualified name.
    pub fn resolve(&self, name: &str) -> Option<IpAddr> {
        let name = name.trim_end_matches('.').to_ascii_lowercase();
        let known = self.defined(&name).or_else(|| crate::wildcard_dns::embedded_address(&name));
        known.or_else(|| is_public(&name).then(|| derived_address(&name)))
    }

    /// Resolves a name that the scenario defines.
    pub fn defined(&self, name: &str) -> Option<IpAddr> {
        let name = name.trim_end_matches('.');
        self.hosts.iter().find(|host| host.name.eq_ignore_ascii_case(name)).map(Host::ip)
    }

    /// Returns whether the server at an address goes by a name, and so has a certificate for it.
    /// Of the addresses themselves, only those of the public resolvers are such names.
    pub fn is_own_name(&self, ip: IpAddr, name: &str) -> bool {
        if name.parse() == Ok(ip) {
            return SERVERS.iter().any(|server| ip == IpAddr::from(*server));
        }

        let name = name.trim_end_matches('.').to_ascii_lowercase();
        match self.defined(&name) {
            Some(address) => address == ip,
            None => is_public(&name) && derived_address(&name) == ip,
        }
    }

    /// Returns the name of the scenario's host at an address.
    pub fn defined_name(&self, ip: IpAddr) -> Option<&Str> {
        self.hosts.iter().find(|host| host.ip() == ip).map(|host| &host.name)
    }

    /// Returns whether the simulator only guesses that there is a server at an address.
    pub fn is_guessed(&self, ip: IpAddr) -> bool {
        let is_at_address = |name: &str| {
            derived_address(name) == ip || derived_address(&["www.", name].concat()) == ip
        };
        invented().contains(ip)
            && self.defined_name(ip).is_none()
            && !WELL_KNOWN.split(' ').any(is_at_address)
    }

    /// Returns whether a server accepts TCP connections at an address.
    pub fn listens(&self, at: SocketAddr) -> bool {
        matches!(self.serve(at, Protocol::Tcp, &Payload::Connect), Reply::Respond { .. })
    }

    /// Returns whether the address is a public DNS resolver or the nodes' resolver.
    pub fn is_resolver(&self, at: SocketAddr) -> bool {
        let known = SERVERS.iter().any(|ip| at.ip() == IpAddr::from(*ip));
        at.port() == 53 && (known || at.ip() == GATEWAY)
    }

    /// Returns whether CoreDNS can forward queries to an address: a resolver, or a host that the
    /// scenario defines.
    pub fn resolves(&self, ip: IpAddr) -> bool {
        self.is_resolver(SocketAddr::new(ip, 53)) || self.hosts.iter().any(|host| host.ip() == ip)
    }

    /// Returns public DNS's response to a question.
    pub fn answer(&self, question: &Question, ttl: u32) -> Answer {
        let Some(ip) = self.resolve(&question.name) else { return Answer::of(Code::NameError) };
        let mut answer = Answer::of(Code::Success);
        if question.kind.fits(ip) {
            answer.answers.push(Record::address(&question.name, ttl, ip));
        }
        answer
    }

    /// Handles a request to an external address.
    pub fn serve(&self, at: SocketAddr, protocol: Protocol, payload: &Payload) -> Reply {
        let name = match payload {
            Payload::Http(request) => request.hostname(),
            _ => "",
        };
        let mut here: Vec<&Host> = self.hosts.iter().filter(|host| host.ip() == at.ip()).collect();
        if here.len() > 1 && here.iter().any(|host| host.name == name) {
            here.retain(|host| host.name == name);
        }
        let resolver = self.is_resolver(SocketAddr::new(at.ip(), 53));
        let (ports, status, says): (&[u16], u16, Str) = match here.first() {
            Some(host) => (&host.ports, host.status, host.says.clone()),
            None if resolver => (&[53, 443], 200, Str::new()),
            None if invented().contains(at.ip()) => (&[80, 443], 200, page(name)),
            None => return Reply::Lost,
        };
        if protocol != Protocol::Tcp || !ports.contains(&at.port()) {
            return Reply::NotListening;
        }
        let response = match payload {
            Payload::Http(_) => {
                let mut response = HttpResponse::new(status, says);
                response.headers.push((lit!("Content-Type"), lit!("text/html; charset=utf-8")));
                if here.is_empty() {
                    response.headers.push((STAND_IN_HEADER.into(), lit!("true")));
                }
                Response::Http(response)
            }
            Payload::Connect => Response::Connected,
            _ => return Reply::Reset,
        };
        Reply::Respond { after: WORK, response }
    }
}

fn page(name: &str) -> Str {
    format!("<!doctype html>\n<html>\n<head><title>{name}</title></head>\n<body><h1>{name}</h1></body>\n</html>\n")
        .into()
}

fn invented() -> Cidr {
    Cidr::new(IpAddr::V4(Ipv4Addr::new(198, 18, 0, 0)), 15)
}

/// Derives a stable IP address from a name.
fn derived_address(name: &str) -> IpAddr {
    let hash = base::fnv::fnv32a(name.as_bytes());
    invented().nth(u64::from(hash % 131_070 + 1)).unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED))
}

/// Returns whether a name is under a public suffix. The name must be lowercase, without a trailing
/// dot.
fn is_public(name: &str) -> bool {
    let listed = |list: &str, label: &str| {
        !label.is_empty() && list.split_ascii_whitespace().any(|known| known == label)
    };
    let labels: Vec<&str> = name.split('.').collect();
    let sound = labels.iter().all(|label| !label.is_empty() && label.len() <= 63);
    let [.., second, last] = labels[..] else { return false };
    let registered = labels.len() > 2 || last.len() > 2 || !listed(SECOND, second);
    if let Some(kept) = RESERVED.iter().find(|kept| name.ends_with(*kept)) {
        return name.strip_suffix(kept).is_some_and(|rest| matches!(rest, "" | "www."));
    }
    sound && registered && listed(PUBLIC, last)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dns::Type;

    fn check(name: &str, exists: bool) {
        assert_eq!(Outside::default().resolve(name).is_some(), exists, "{name}");
    }

    #[test]
    fn names_below_public_domains_exist() {
        check("info.cern.ch.", true);
        check("WWW.bbc.co.uk", true);
        check("www.example.com", true);
        check("nowhere.example.com", false);
        check("db.default", false);
        check("web", false);
        check("co.uk", false);
        check("a..com", false);
    }

    #[test]
    fn a_scenario_says_what_a_host_answers() {
        let mut host = Host::new("api.partner");
        (host.says, host.status) = ("busy".into(), 503);
        let outside = Outside::new(vec![host]);
        let ip = outside.resolve("Api.partner.").unwrap();
        assert_eq!(outside.resolve("api.partner"), Some(ip));
        let get = Payload::Http(crate::HttpRequest::get("api.partner", "/"));
        let ask = |port| outside.serve(SocketAddr::new(ip, port), Protocol::Tcp, &get);
        let Reply::Respond { response: Response::Http(said), .. } = ask(443) else { panic!() };
        assert_eq!((said.status, &*said.body), (503, "busy"));
        assert!(matches!(ask(22), Reply::NotListening));
    }

    #[test]
    fn public_servers_answer_questions() {
        let outside = Outside::default();
        let question = Question { name: "kubernetes.io".into(), kind: Type::A };
        assert_eq!(outside.answer(&question, 300).answers.len(), 1);
        let known = |ip: &str| outside.is_resolver(ip.parse().unwrap());
        assert_eq!(
            (known("8.8.8.8:53"), known("8.8.8.8:443"), known("8.7.6.5:53")),
            (true, false, false)
        );
    }
}
