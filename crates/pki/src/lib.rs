//! By what somebody is known: certificates (X.509), the requests for them, and tokens of service accounts.
//!
//! Known deviations:
//! - The model signs without a key. What stands where a signature would is a digest, which [`Certificate::is_sealed`]
//!   and [`token::claims`] know again. Whoever reads this can make one; other programs can read such certificates and
//!   tokens, and find their signatures wrong.
//! - Of the extensions of a certificate only the alternative names, the usages and the mark of a CA are looked at.

mod der;
mod issue;
mod key;
mod name;
pub mod openssl;
pub mod token;

use api::time::Time;
use base::Instant;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest as _, Sha256};

use der::{BOOLEAN, INTEGER, OCTETS, OID, SEQUENCE, TIME, UTC_TIME, Values, only};

pub use issue::{Terms, authority, issue, like};
pub use name::{AlternativeName, Name};

/// The label of a certificate in PEM.
pub const CERTIFICATE: &str = "CERTIFICATE";
/// The label of a request in PEM.
pub const REQUEST: &str = "CERTIFICATE REQUEST";

const BASIC_CONSTRAINTS: &[u8] = &[0x55, 29, 19];
const ALTERNATIVE_NAMES: &[u8] = &[0x55, 29, 17];
const EXTENSION_REQUEST: &[u8] = &[0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 1, 9, 14];
/// Attributes of a request, extensions of a certificate.
const ATTRIBUTES: u8 = 0xa0;
const EXTENSIONS: u8 = 0xa3;

/// A certificate as far as somebody looks at it who meets its owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    /// Whose it is.
    pub subject: Name,
    /// Who signed it.
    pub issuer: Name,
    /// What else the owner is called.
    pub names: Vec<AlternativeName>,
    /// From when it holds.
    pub not_before: Instant,
    /// Until when it holds.
    pub not_after: Instant,
    /// It may sign others.
    pub is_authority: bool,
    /// The model issued it.
    pub is_sealed: bool,
    /// Its public key, what is signed, and the signature, as they were written.
    key_der: Vec<u8>,
    signed_der: Vec<u8>,
    signature: Vec<u8>,
}

impl Certificate {
    /// Reads a certificate in DER; `None` if it is not one.
    pub fn read(bytes: &[u8]) -> Option<Certificate> {
        let mut outer = Values(only(bytes, SEQUENCE)?);
        let before = outer.0;
        let mut parts = Values(outer.content(SEQUENCE)?);
        let signed = &before[..before.len() - outer.0.len()];
        let _algorithm = outer.content(SEQUENCE)?;
        let signature = outer.content(der::BITS)?.get(1..)?.to_vec();
        let mut next = parts.next()?;
        if next.0 == ATTRIBUTES {
            // The version.
            next = parts.next()?;
        }
        if next.0 != INTEGER {
            return None;
        }
        let _algorithm = parts.content(SEQUENCE)?;
        let issuer = Name::read(parts.content(SEQUENCE)?);
        let mut times = Values(parts.content(SEQUENCE)?);
        let (not_before, not_after) = (time(times.next()?)?, time(times.next()?)?);
        let subject = Name::read(parts.content(SEQUENCE)?);
        let key_der = der::value(SEQUENCE, &[parts.content(SEQUENCE)?]);
        let found = parts.find(|part| part.0 == EXTENSIONS);
        let extensions = found.and_then(|part| only(part.1, SEQUENCE)).unwrap_or_default();
        let is_sealed = signature == seal(signed);
        let names = alternative_names(extensions);
        let is_authority = extension(extensions, BASIC_CONSTRAINTS)
            .and_then(|value| only(value, SEQUENCE))
            .and_then(|value| only(value, BOOLEAN))
            .is_some_and(|value| value != [0]);
        Some(Certificate {
            subject,
            issuer,
            names,
            not_before,
            not_after,
            is_authority,
            is_sealed,
            key_der,
            signed_der: signed.to_vec(),
            signature,
        })
    }

    /// Whether the owner of another certificate has signed it within the model.
    fn is_by(&self, other: &Certificate) -> bool {
        let sealed = seal(&[&self.signed_der[..], &other.key_der].concat());
        self.issuer == other.subject
            && (self.is_sealed && other.is_sealed || self.signature == sealed)
    }

    /// Reads the first certificate of a text in PEM.
    pub fn of_pem(text: &[u8]) -> Option<Certificate> {
        Certificate::read(pem(text, CERTIFICATE).first()?)
    }
}

/// A request for a certificate (PKCS #10).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// For whom.
    pub subject: Name,
    /// What else the owner is called.
    pub names: Vec<AlternativeName>,
    /// Subject and public key as they were written.
    subject_der: Vec<u8>,
    key_der: Vec<u8>,
    names_der: Option<Vec<u8>>,
}

impl Request {
    /// Reads the first request of a text in PEM; `None` if there is none.
    pub fn of_pem(text: &[u8]) -> Option<Request> {
        let bytes = pem(text, REQUEST).into_iter().next()?;
        let mut parts = Values(only(only(&bytes, SEQUENCE)?, SEQUENCE)?);
        let _version = parts.content(INTEGER)?;
        let subject = parts.content(SEQUENCE)?;
        let key = parts.content(SEQUENCE)?;
        let attributes = parts.find(|part| part.0 == ATTRIBUTES).unwrap_or_default().1;
        let wanted = Values(attributes).find_map(|(_, attribute)| {
            let mut attribute = Values(attribute);
            let is_it = attribute.content(OID)? == EXTENSION_REQUEST;
            let (_, set) = attribute.next().filter(|_| is_it)?;
            only(set, SEQUENCE)
        });
        let extensions = wanted.unwrap_or_default();
        Some(Request {
            subject: Name::read(subject),
            names: alternative_names(extensions),
            subject_der: der::value(SEQUENCE, &[subject]),
            key_der: der::value(SEQUENCE, &[key]),
            names_der: extension(extensions, ALTERNATIVE_NAMES).map(<[u8]>::to_vec),
        })
    }
}

/// The blocks of a text in PEM that have this label, decoded.
pub fn pem(text: &[u8], label: &str) -> Vec<Vec<u8>> {
    let text = String::from_utf8_lossy(text);
    let (begin, end) = (format!("-----BEGIN {label}-----"), format!("-----END {label}-----"));
    let blocks = text.split(&*begin).skip(1).filter_map(|rest| rest.split_once(&*end));
    let decoded = blocks.filter_map(|(body, _)| {
        let body: String = body.split_whitespace().collect();
        STANDARD.decode(body).ok()
    });
    decoded.collect()
}

/// One block in PEM.
pub fn to_pem(bytes: &[u8], label: &str) -> String {
    format!("-----BEGIN {label}-----\n{}-----END {label}-----\n", wrapped(bytes))
}

/// Base 64 in lines of 64.
fn wrapped(bytes: &[u8]) -> String {
    bytes.chunks(48).map(|line| STANDARD.encode(line) + "\n").collect()
}

/// What stands where a signature would, as long as one by a key of 2,048 bits.
fn seal(signed: &[u8]) -> Vec<u8> {
    (0..8u8)
        .flat_map(|part| Sha256::new().chain_update(signed).chain_update([part]).finalize())
        .collect()
}

/// The content of an extension.
fn extension<'a>(extensions: &'a [u8], wanted: &[u8]) -> Option<&'a [u8]> {
    Values(extensions).find_map(|(_, extension)| {
        let mut parts = Values(extension);
        let is_it = parts.content(OID)? == wanted;
        // Whether the extension is critical may stand in between.
        parts.find(|part| is_it && part.0 == OCTETS).map(|part| part.1)
    })
}

fn alternative_names(extensions: &[u8]) -> Vec<AlternativeName> {
    let list = extension(extensions, ALTERNATIVE_NAMES).and_then(|value| only(value, SEQUENCE));
    Values(list.unwrap_or_default()).filter_map(AlternativeName::read).collect()
}

/// `260101000000Z`, or with four digits for the year.
fn time((tag, text): (u8, &[u8])) -> Option<Instant> {
    let text = std::str::from_utf8(text).ok().filter(|text| text.is_ascii())?;
    let (year, rest) = match tag {
        UTC_TIME if text.len() == 13 => {
            let century = if *text < *"50" { "20" } else { "19" };
            (format!("{century}{}", &text[..2]), &text[2..])
        }
        TIME if text.len() == 15 => (text[..4].to_string(), &text[4..]),
        _ => return None,
    };
    let part = |at: usize| &rest[at..at + 2];
    let text = format!("{year}-{}-{}T{}:{}:{}Z", part(0), part(2), part(4), part(6), part(8));
    Time::parse(&text).ok().map(Time::instant)
}
