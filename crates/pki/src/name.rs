//! What somebody is called in a certificate.

use core::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::fmt;

use crate::der::{OID, SEQUENCE, SET, UTF8, Values, value};

const COMMON_NAME: &[u8] = &[0x55, 4, 3];
const ORGANIZATION: &[u8] = &[0x55, 4, 10];
/// What openssl calls the parts of a name.
const PARTS: [(&[u8], &str); 7] = [
    (COMMON_NAME, "CN"),
    (&[0x55, 4, 6], "C"),
    (&[0x55, 4, 7], "L"),
    (&[0x55, 4, 8], "ST"),
    (ORGANIZATION, "O"),
    (&[0x55, 4, 11], "OU"),
    (&[0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 1, 9, 1], "emailAddress"),
];

/// A distinguished name: its parts in order, such as `("O", "dev")`. Others than the usual ones are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Name(pub Vec<(&'static str, String)>);

impl Name {
    /// Reads what stands in the sequence of a name.
    pub(crate) fn read(bytes: &[u8]) -> Name {
        let pairs = Values(bytes).flat_map(|(_, set)| Values(set));
        let parts = pairs.filter_map(|(_, pair)| {
            let mut pair = Values(pair);
            let key = pair.content(OID)?;
            let (_, text) = pair.next()?;
            let known = PARTS.iter().find(|(oid, _)| *oid == key)?;
            Some((known.1, String::from_utf8_lossy(text).into_owned()))
        });
        Name(parts.collect())
    }

    /// The name with these parts, each written as `CN=ana`.
    pub fn parse<'a>(parts: impl Iterator<Item = &'a str>) -> Name {
        let known = parts.filter_map(|part| {
            let (key, text) = part.split_once('=')?;
            let known = PARTS.iter().find(|(_, name)| *name == key.trim())?;
            Some((known.1, text.trim().to_string()))
        });
        Name(known.collect())
    }

    /// The whole name in DER.
    pub(crate) fn write(&self) -> Vec<u8> {
        let sets = self.0.iter().flat_map(|(key, text)| {
            let oid = PARTS.iter().find(|(_, name)| name == key).map_or(COMMON_NAME, |part| part.0);
            let pair = [value(OID, &[oid]), value(UTF8, &[text.as_bytes()])].concat();
            value(SET, &[&value(SEQUENCE, &[&pair])])
        });
        value(SEQUENCE, &[&sets.collect::<Vec<u8>>()])
    }

    /// The last common name, which is the user to Kubernetes; empty if there is none.
    pub fn common_name(&self) -> &str {
        self.all("CN").last().unwrap_or_default()
    }

    /// The organizations, which are groups to Kubernetes.
    pub fn organizations(&self) -> impl Iterator<Item = &str> {
        self.all("O")
    }

    fn all(&self, key: &'static str) -> impl Iterator<Item = &str> {
        self.0.iter().filter(move |part| part.0 == key).map(|part| part.1.as_str())
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, (key, text)) in self.0.iter().enumerate() {
            write!(f, "{}{key} = {text}", if at == 0 { "" } else { ", " })?;
        }
        Ok(())
    }
}

/// One of the other names of an owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AlternativeName {
    /// A host; `*.example.com` stands for one label.
    Dns(String),
    /// An address of a host.
    Ip(IpAddr),
    /// An address for mail.
    Email(String),
    /// A URI.
    Uri(String),
}

impl AlternativeName {
    /// The name of a kind that a configuration of openssl writes as `DNS`, `IP`, `email` or `URI`.
    pub fn parse(kind: &str, text: &str) -> Option<AlternativeName> {
        Some(match kind {
            "DNS" => AlternativeName::Dns(text.into()),
            "IP" => AlternativeName::Ip(text.parse().ok()?),
            "email" => AlternativeName::Email(text.into()),
            "URI" => AlternativeName::Uri(text.into()),
            _ => return None,
        })
    }

    /// What openssl prints in front of it.
    pub(crate) fn kind(&self) -> &'static str {
        match self {
            AlternativeName::Dns(_) => "DNS",
            AlternativeName::Ip(_) => "IP Address",
            AlternativeName::Email(_) => "email",
            AlternativeName::Uri(_) => "URI",
        }
    }

    pub(crate) fn write(&self) -> Vec<u8> {
        match self {
            AlternativeName::Email(text) => value(0x81, &[text.as_bytes()]),
            AlternativeName::Dns(text) => value(0x82, &[text.as_bytes()]),
            AlternativeName::Uri(text) => value(0x86, &[text.as_bytes()]),
            AlternativeName::Ip(IpAddr::V4(address)) => value(0x87, &[&address.octets()]),
            AlternativeName::Ip(IpAddr::V6(address)) => value(0x87, &[&address.octets()]),
        }
    }

    pub(crate) fn read((tag, bytes): (u8, &[u8])) -> Option<AlternativeName> {
        let text = || String::from_utf8_lossy(bytes).into_owned();
        Some(match tag & 0x1f {
            1 => AlternativeName::Email(text()),
            2 => AlternativeName::Dns(text()),
            6 => AlternativeName::Uri(text()),
            7 => AlternativeName::Ip(match bytes.len() {
                4 => Ipv4Addr::from(<[u8; 4]>::try_from(bytes).ok()?).into(),
                _ => Ipv6Addr::from(<[u8; 16]>::try_from(bytes).ok()?).into(),
            }),
            _ => return None,
        })
    }
}

impl fmt::Display for AlternativeName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            AlternativeName::Dns(text)
            | AlternativeName::Email(text)
            | AlternativeName::Uri(text) => f.write_str(text),
            AlternativeName::Ip(address) => address.fmt(f),
        }
    }
}
