//! Parses DNS names in the cluster domain.

use network::{IpAddr, Ipv4Addr, Ipv6Addr};

/// A parsed name in the cluster's zone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Name<'a> {
    /// The zone itself.
    Apex,
    /// `svc` or `pod`, which have no records of their own.
    Branch,
    /// `namespace.svc` or `namespace.pod`.
    Namespace(&'a str),
    /// A Service, or one of its ports or endpoints.
    Service {
        /// The port from a `_port._protocol` prefix, without the underscore. Empty if absent.
        port: &'a str,
        /// The protocol; empty if not given.
        protocol: &'a str,
        /// One endpoint's host name; empty if not given.
        endpoint: &'a str,
        /// The Service.
        service: &'a str,
        /// The Service's namespace.
        namespace: &'a str,
    },
    /// A Pod record, named by its dashed IP address.
    Pod {
        /// The dashed address, such as `10-244-1-2`.
        address: &'a str,
        /// The namespace.
        namespace: &'a str,
    },
    /// A name that can't exist in the zone.
    Nothing,
}

/// Parses a name. `rest` is the part before the zone, without the trailing dot.
pub fn parse(rest: &str) -> Name<'_> {
    if rest.is_empty() {
        return Name::Apex;
    }

    let labels: Vec<&str> = rest.split('.').collect();
    let (branch, labels) = labels.split_last().expect("a text has at least one part");
    let is_service = match *branch {
        "svc" => true,
        "pod" => false,
        _ => return Name::Nothing,
    };

    match *labels {
        [] => Name::Branch,
        [namespace] => Name::Namespace(namespace),
        [address, namespace] if !is_service => Name::Pod { address, namespace },
        _ if !is_service => Name::Nothing,
        [service, namespace] => {
            Name::Service { port: "", protocol: "", endpoint: "", service, namespace }
        }
        [endpoint, service, namespace] => {
            Name::Service { port: "", protocol: "", endpoint, service, namespace }
        }
        [port, protocol, service, namespace] => Name::Service {
            port: port.strip_prefix('_').unwrap_or(port),
            protocol: protocol.strip_prefix('_').unwrap_or(protocol),
            endpoint: "",
            service,
            namespace,
        },
        _ => Name::Nothing,
    }
}

/// Lowercases a name and adds the trailing dot.
pub fn normal(name: &str) -> String {
    let mut name = name.to_ascii_lowercase();
    if !name.ends_with('.') {
        name.push('.');
    }
    name
}

/// An address as a label: `10-244-1-2`, `5678-abcd--1`.
pub fn dashed(ip: IpAddr) -> String {
    match ip {
        IpAddr::V4(ip) => ip.to_string().replace('.', "-"),
        IpAddr::V6(ip) => {
            let mut text = ip.to_string().replace(':', "-");
            if text.ends_with('-') {
                text.push('0');
            }
            if text.starts_with('-') {
                text.insert(0, '0');
            }
            text
        }
    }
}

/// Parses a dashed label as an IP address.
pub fn undashed(label: &str) -> Option<IpAddr> {
    let v4 = label.matches('-').count() == 3 && !label.contains("--");
    label.replace('-', if v4 { "." } else { ":" }).parse().ok()
}

/// Parses the IP address from a reverse name such as `2.1.244.10.in-addr.arpa.`
pub fn reversed(name: &str) -> Option<IpAddr> {
    if let Some(digits) = name.strip_suffix(".in-addr.arpa.") {
        let text: Vec<&str> = digits.split('.').rev().collect();
        return text.join(".").parse::<Ipv4Addr>().ok().map(IpAddr::V4);
    }

    let digits = name.strip_suffix(".ip6.arpa.")?;
    let digits: Vec<&str> = digits.split('.').rev().collect();
    if digits.len() != 32 || digits.iter().any(|digit| digit.len() != 1) {
        return None;
    }
    let number = u128::from_str_radix(&digits.concat(), 16).ok()?;
    Some(IpAddr::V6(Ipv6Addr::from(number)))
}
