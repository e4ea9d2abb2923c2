//! Interprets the addresses in descriptions, command lines and environment variables.

use base::Url;
use network::IpAddr;

/// Default ports, by keyword in the URL or variable name.
const PORTS: &[(&str, u16)] = &[
    ("https", 443),
    ("http", 80),
    ("postgres", 5432),
    ("pg", 5432),
    ("mysql", 3306),
    ("mariadb", 3306),
    ("redis", 6379),
    ("mongo", 27017),
    ("amqp", 5672),
    ("rabbit", 5672),
    ("nats", 4222),
    ("kafka", 9092),
    ("memcache", 11211),
];

/// Returns the default port of the protocol that a text mentions.
pub fn default_port(text: &str) -> Option<u16> {
    PORTS.iter().find(|(word, _)| text.contains(word)).map(|(_, port)| *port)
}

/// Returns the host and port of `HOST:PORT` or a URL.
pub fn host_and_port(text: &str) -> Option<(&str, u16)> {
    let url = Url::parse(text);
    let port = match url.port {
        Some(port) => port.parse().ok()?,
        None => default_port(url.scheme?)?,
    };
    (!url.host.is_empty()).then_some((url.host, port))
}

/// Returns whether `HOST` or `HOST:PORT` names the loopback interface.
pub fn is_loopback(address: &str) -> bool {
    let host = address.split(':').next().unwrap_or_default();
    let is_loopback_ip = host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback());
    is_loopback_ip || host == "localhost" || address == "::1" || address.starts_with("[::1]")
}
