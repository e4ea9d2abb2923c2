//! Generates a Pod's `/etc/resolv.conf` and `/etc/hosts`.
//!
//! Upstream: `pkg/kubelet/network/dns/dns.go` and `pkg/kubelet/kubelet_pods.go`.
//!
//! Known deviations:
//! - An edit of the node's `/etc/resolv.conf` also applies to the Pods that are already running.
//! - Lookups by the node itself, and those that CoreDNS forwards, don't follow such an edit.

use std::cell::RefCell;
use std::fmt::Write as _;
use std::sync::Arc;

use api::core::v1::PodSpec;
use base::Str;
use network::outside::GATEWAY;
use network::resolver::in_hosts_file;
use network::{IpAddr, ResolvConf};

use crate::kubelet::Kubelet;

/// The maximum number of search domains.
const SEARCH_MAX: usize = 32;
/// The maximum number of nameservers.
const SERVERS_MAX: usize = 3;
/// The value of `ndots` in a file without that option.
const DEFAULT_NDOTS: u8 = 1;
/// The standard localhost entries of a hosts file.
const LOCAL: &str = "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\n\
                     fe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n";

thread_local! {
    /// The latest result of [`search_domains`], which every request by name needs.
    static LAST_SEARCH: RefCell<Option<SearchDomains>> = const { RefCell::new(None) };
}

/// A search list, and what it was built from.
struct SearchDomains {
    namespace: Str,
    cluster_domain: Str,
    node_domains: Vec<Str>,
    domains: Arc<[Str]>,
}

impl Kubelet {
    /// Returns the paths and contents of a Pod's `/etc/resolv.conf` and `/etc/hosts`. Both are
    /// empty until it has a sandbox.
    pub fn etc(&self, uid: &str) -> [(&'static str, Str); 2] {
        let (Some(worker), Some(sandbox)) = (self.agent.workers.get(uid), self.machine.pod(uid))
        else {
            return [("/etc/resolv.conf", Str::new()), ("/etc/hosts", Str::new())];
        };

        let pod = &worker.pod;
        let conf = self.resolver_of(&pod.spec, &pod.metadata.namespace);
        let hosts = hosts_file(
            &pod.spec,
            &sandbox.hostname,
            sandbox.ip.unwrap_or(self.config.internal_ip),
            &format!("{}.svc.{}", pod.metadata.namespace, self.config.cluster_domain),
        );
        [("/etc/resolv.conf", text_of(&conf, &pod.spec).into()), ("/etc/hosts", hosts.into())]
    }

    /// Returns the resolver configuration of a Pod.
    pub fn resolver(&self, uid: &str) -> Option<ResolvConf> {
        let pod = &self.agent.workers.get(uid)?.pod;
        Some(self.resolver_of(&pod.spec, &pod.metadata.namespace))
    }

    /// Looks up `name` in the hosts file of a Pod.
    pub fn known_hosts(&self, uid: &str, name: &str) -> Option<Vec<IpAddr>> {
        let spec = &self.agent.workers.get(uid)?.pod.spec;
        if !may_be_in_hosts_file(spec, &self.machine.pod(uid)?.hostname, name) {
            return None;
        }

        let [_, (_, hosts)] = self.etc(uid);
        let found = in_hosts_file(&hosts, name);
        (!found.is_empty()).then_some(found)
    }

    fn resolver_of(&self, spec: &PodSpec, namespace: &str) -> ResolvConf {
        let cluster = (&self.config.cluster_dns[..], &*self.config.cluster_domain);
        let node = self.host_edits.resolver.clone().unwrap_or_else(node_resolver);
        resolv_conf(spec, namespace, cluster, &node)
    }
}

/// Returns the node's own resolver configuration, which doesn't use cluster DNS.
pub fn node_resolver() -> ResolvConf {
    ResolvConf { servers: vec![GATEWAY], search: [].into(), ndots: DEFAULT_NDOTS }
}

/// Builds the resolver configuration for a Pod's `dnsPolicy` and `dnsConfig`, from the cluster's
/// DNS servers and domain and the node's configuration.
fn resolv_conf(
    spec: &PodSpec,
    namespace: &str,
    (servers, domain): (&[IpAddr], &str),
    node: &ResolvConf,
) -> ResolvConf {
    // A host-network Pod gets cluster DNS only with `ClusterFirstWithHostNet`. `Default` means the
    // node's configuration, and is not the default policy.
    let policy = match spec.dns_policy.as_str() {
        "" | "ClusterFirst" if spec.host_network => "Default",
        "" => "ClusterFirst",
        policy => policy,
    };

    let mut conf = match policy {
        "None" => ResolvConf { servers: Vec::new(), search: [].into(), ndots: DEFAULT_NDOTS },
        "ClusterFirst" | "ClusterFirstWithHostNet" if !servers.is_empty() => {
            let search = search_domains(namespace, domain, &node.search);
            ResolvConf { servers: servers.to_vec(), search, ndots: 5 }
        }
        _ => node.clone(),
    };

    // `dnsConfig` adds to what the policy provides.
    if let Some(dns_config) = &spec.dns_config {
        conf.servers
            .extend(dns_config.nameservers.iter().filter_map(|ip| ip.parse::<IpAddr>().ok()));
        let mut search = conf.search.to_vec();
        search.extend(dns_config.searches.iter().cloned());
        conf.search = unique(search, SEARCH_MAX).into();
        let ndots = dns_config.options.iter().rfind(|option| option.name == "ndots");
        conf.ndots = ndots.and_then(|o| o.value.parse().ok()).unwrap_or(conf.ndots);
    }

    conf.servers = unique(conf.servers, SERVERS_MAX);
    conf
}

/// Returns the search list of a Pod that uses cluster DNS.
fn search_domains(namespace: &str, domain: &str, node_domains: &[Str]) -> Arc<[Str]> {
    LAST_SEARCH.with_borrow_mut(|last| {
        if let Some(last) = last
            && last.namespace == namespace
            && last.cluster_domain == domain
            && last.node_domains == node_domains
        {
            return last.domains.clone();
        }

        let cluster_domains =
            [format!("{namespace}.svc.{domain}"), format!("svc.{domain}"), domain.into()];
        let cluster_domains = cluster_domains.into_iter().map(Str::from);
        let search = SearchDomains {
            namespace: namespace.into(),
            cluster_domain: domain.into(),
            node_domains: node_domains.to_vec(),
            domains: cluster_domains.chain(node_domains.iter().cloned()).collect(),
        };
        last.insert(search).domains.clone()
    })
}

fn unique<T: PartialEq>(items: Vec<T>, limit: usize) -> Vec<T> {
    if items.len() <= 1 {
        return items;
    }

    let mut kept: Vec<T> = Vec::new();
    for item in items {
        if !kept.contains(&item) && kept.len() < limit {
            kept.push(item);
        }
    }
    kept
}

/// Renders `/etc/resolv.conf`, with every option of `dnsConfig` as it is written there.
fn text_of(conf: &ResolvConf, spec: &PodSpec) -> String {
    let mut options = Vec::new();
    if conf.ndots != DEFAULT_NDOTS {
        options.push(("ndots", format!("ndots:{}", conf.ndots)));
    }
    for option in spec.dns_config.iter().flat_map(|dns_config| &dns_config.options) {
        let name = option.name.as_str();
        let colon = if option.value.is_empty() { "" } else { ":" };
        let word = format!("{name}{colon}{}", option.value);
        match options.iter_mut().find(|(known, _)| *known == name) {
            Some((_, earlier)) => *earlier = word,
            None => options.push((name, word)),
        }
    }

    let mut text = ResolvConf { ndots: DEFAULT_NDOTS, ..conf.clone() }.to_string();
    if !options.is_empty() {
        let words: Vec<String> = options.into_iter().map(|(_, word)| word).collect();
        let _ = writeln!(text, "options {}", words.join(" "));
    }
    text
}

/// Rules out most names without rendering the [`hosts_file`].
fn may_be_in_hosts_file(spec: &PodSpec, hostname: &str, name: &str) -> bool {
    let has_prefix = |prefix: &str| {
        name.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
    };
    !spec.host_aliases.is_empty()
        || spec.set_hostname_as_fqdn == Some(true)
        || has_prefix(hostname)
        || has_prefix("localhost")
        || has_prefix("ip6-")
}

/// Renders `/etc/hosts`. `domain` is the DNS suffix of the Pod's namespace.
fn hosts_file(spec: &PodSpec, hostname: &str, ip: IpAddr, domain: &str) -> String {
    let mut text = match spec.host_network {
        true => format!("# Kubernetes-managed hosts file (host network).\n{LOCAL}"),
        false => format!("# Kubernetes-managed hosts file.\n{LOCAL}"),
    };
    let _ = match spec.subdomain.as_str() {
        subdomain if subdomain.is_empty() || spec.hostname_override.is_some() => {
            writeln!(text, "{ip}\t{hostname}")
        }
        subdomain => {
            let suffix = format!(".{subdomain}.{domain}");
            let short = hostname.strip_suffix(suffix.as_str()).unwrap_or(hostname);
            writeln!(text, "{ip}\t{short}{suffix}\t{short}")
        }
    };

    if !spec.host_aliases.is_empty() {
        text.push_str("\n# Entries added by HostAliases.\n");
    }
    for alias in &spec.host_aliases {
        let _ = writeln!(text, "{}\t{}", alias.ip, alias.hostnames.join("\t"));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::core::v1::{HostAlias, PodDNSConfig, PodDNSConfigOption};
    use base::lit;

    fn conf(spec: &PodSpec) -> String {
        let node = ResolvConf {
            servers: vec!["192.168.0.254".parse().unwrap()],
            search: [lit!("example.com")].into(),
            ndots: 1,
        };
        let cluster = ["10.96.0.10".parse().unwrap()];
        text_of(&resolv_conf(spec, "shop", (&cluster, "cluster.local"), &node), spec)
    }

    fn policy(policy: &str, host_network: bool) -> PodSpec {
        PodSpec { dns_policy: policy.into(), host_network, ..PodSpec::default() }
    }

    #[test]
    fn cluster_first_searches_the_own_namespace_first() {
        let want = "search shop.svc.cluster.local svc.cluster.local cluster.local example.com\n\
                    nameserver 10.96.0.10\noptions ndots:5\n";
        assert_eq!(conf(&policy("ClusterFirst", false)), want);
    }

    #[test]
    fn the_search_list_follows_each_input() {
        assert_eq!(search_domains("a", "x", &[]).join(" "), "a.svc.x svc.x x");
        assert_eq!(search_domains("b", "x", &[]).join(" "), "b.svc.x svc.x x");
        assert_eq!(search_domains("b", "y", &[]).join(" "), "b.svc.y svc.y y");
        assert_eq!(search_domains("b", "y", &[lit!("z")]).join(" "), "b.svc.y svc.y y z");
    }

    #[test]
    fn no_name_in_the_hosts_file_is_ruled_out() {
        let mut spec = policy("", false);
        spec.subdomain = "db".into();
        let text = hosts_file(&spec, "db-0", GATEWAY, "shop.svc.cluster.local");

        for name in text.lines().skip(1).flat_map(|line| line.split_whitespace().skip(1)) {
            assert!(may_be_in_hosts_file(&spec, "db-0", &name.to_uppercase()), "{name}");
        }
    }

    #[test]
    fn host_network_pods_use_node_dns_by_default() {
        let node = "search example.com\nnameserver 192.168.0.254\n";
        assert_eq!(conf(&policy("ClusterFirst", true)), node);
        assert_eq!(conf(&policy("Default", false)), node);
        assert!(conf(&policy("ClusterFirstWithHostNet", true)).ends_with("options ndots:5\n"));
    }

    #[test]
    fn a_pod_may_have_settings_of_its_own() {
        let option =
            |name: &str, value: &str| PodDNSConfigOption { name: name.into(), value: value.into() };
        let dns_config = PodDNSConfig {
            nameservers: [lit!("192.0.2.1")].into_iter().collect(),
            searches: [lit!("my.dns.search.suffix")].into_iter().collect(),
            options: [option("ndots", "2"), option("edns0", "")].into_iter().collect(),
        };
        let mut spec = policy("None", false);
        spec.dns_config = Some(Box::new(dns_config));
        let want = "search my.dns.search.suffix\nnameserver 192.0.2.1\noptions ndots:2 edns0\n";
        assert_eq!(conf(&spec), want);
    }

    #[test]
    fn the_hosts_file_has_the_pod_and_its_aliases() {
        let alias = HostAlias {
            ip: "10.1.2.3".into(),
            hostnames: ["foo.remote", "bar.remote"].map(Str::from).into_iter().collect(),
        };
        let mut spec = policy("", false);
        spec.subdomain = "db".into();
        spec.host_aliases = [alias].into_iter().collect();
        let text =
            hosts_file(&spec, "db-0", "10.244.1.2".parse().unwrap(), "shop.svc.cluster.local");
        let end = "10.244.1.2\tdb-0.db.shop.svc.cluster.local\tdb-0\n\n# Entries added by HostAliases.\n\
                   10.1.2.3\tfoo.remote\tbar.remote\n";
        assert!(text.starts_with("# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n"));
        assert!(text.ends_with(end), "{text}");
    }
}
