//! Validates IP addresses and CIDRs.
//!
//! Follows `util/validation/ip.go` of apimachinery, with StrictIPCIDRValidation on. Every field
//! refuses a value that programs read in different ways. Newer fields also require the canonical
//! spelling. Where an update may keep a stored value, the caller skips the check.

use core::net::IpAddr;

use api::names::{self, Cidr, ValidationErrors};
use api::selector::quote;

use super::check::Errors;
use super::path::Path;

/// Validates an IP address, and returns whether it's valid.
pub fn address(e: &mut Errors, at: &Path, text: &str) -> bool {
    let mut complaints = names::ip(text);
    if complaints.is_empty() && e.is_strict() {
        complaints.extend(address_ambiguity(text).map(Into::into));
    }
    report(e, at, text, complaints)
}

/// Validates a CIDR, and returns whether it's valid.
pub fn range(e: &mut Errors, at: &Path, text: &str) -> bool {
    let mut complaints = names::cidr(text);
    if let Some(range) = parse_range(text)
        && e.is_strict()
    {
        if let Some(fault) = range_spelling(text) {
            complaints.push(fault.into());
        } else if range.addr != range.network() {
            complaints.push("must not have bits set beyond the prefix length".into());
        }
    }
    report(e, at, text, complaints)
}

/// Like [`address`], for a field that requires the canonical spelling.
pub fn canonical_address(e: &mut Errors, at: &Path, text: &str) -> bool {
    address(e, at, text)
        && names::parse_ip(text).is_some_and(|ip| is_spelled(e, at, text, &ip.to_string()))
}

/// Like [`range`], for a field that requires the canonical spelling.
pub fn canonical_range(e: &mut Errors, at: &Path, text: &str) -> bool {
    range(e, at, text)
        && parse_range(text).is_some_and(|range| is_spelled(e, at, text, &canonical_text(range)))
}

fn is_spelled(e: &mut Errors, at: &Path, text: &str, canonical: &str) -> bool {
    let is_valid = text == canonical || !e.is_strict();
    if !is_valid {
        e.invalid(at, text, &format!("must be in canonical form ({})", quote(canonical)));
    }
    is_valid
}

fn report(e: &mut Errors, at: &Path, text: &str, complaints: ValidationErrors) -> bool {
    let is_valid = complaints.is_empty();
    e.complaints(at, text, complaints);
    is_valid
}

/// Says why an address that parses is ambiguous. For example, C reads `010.0.0.1` as octal.
pub fn address_ambiguity(text: &str) -> Option<&'static str> {
    match text.parse::<IpAddr>() {
        Err(_) => Some("must not have leading 0s"),
        Ok(ip) if ip != ip.to_canonical() => Some("must not be an IPv4-mapped IPv6 address"),
        Ok(_) => None,
    }
}

/// Says why the spelling of a CIDR that parses is ambiguous.
pub fn range_spelling(text: &str) -> Option<&'static str> {
    let (address, length) = text.split_once('/')?;
    let is_padded = length.len() > 1 && length.starts_with('0');
    match address.parse::<IpAddr>() {
        Ok(ip) if !is_padded => {
            (ip != ip.to_canonical()).then_some("must not have an IPv4-mapped IPv6 address")
        }
        _ => Some("must not have leading 0s in IP or prefix length"),
    }
}

/// Parses a CIDR. A block of IPv4-mapped addresses counts as IPv4, as in Go.
pub fn parse_range(text: &str) -> Option<Cidr> {
    const MAPPED_PREFIX_BITS: u8 = 96;

    let range = names::parse_cidr(text)?;
    let addr = range.addr.to_canonical();
    if addr != range.addr && range.prefix >= MAPPED_PREFIX_BITS {
        return Some(Cidr { addr, prefix: range.prefix - MAPPED_PREFIX_BITS });
    }
    Some(range)
}

/// Formats a CIDR without its host bits.
pub fn canonical_text(range: Cidr) -> String {
    format!("{}/{}", range.network(), range.prefix)
}

/// Rejects special addresses, such as loopback, that cannot be endpoints.
pub fn not_special(e: &mut Errors, at: &Path, text: &str) {
    let Some(address) = names::parse_ip(text) else {
        return e.invalid(at, text, "must be a valid IP address");
    };
    let link_local = match address {
        IpAddr::V4(v4) => v4.is_link_local(),
        IpAddr::V6(v6) => (v6.segments()[0] & 0xffc0) == 0xfe80,
    };
    let link_local_multicast = match address {
        IpAddr::V4(v4) => v4.octets()[..3] == [224, 0, 0],
        IpAddr::V6(v6) => v6.segments()[0] & 0xff0f == 0xff02,
    };
    if address.is_unspecified() {
        e.invalid(at, text, &format!("may not be unspecified ({text})"));
    }
    if address.is_loopback() {
        e.invalid(at, text, "may not be in the loopback range (127.0.0.0/8, ::1/128)");
    }
    if link_local {
        e.invalid(at, text, "may not be in the link-local range (169.254.0.0/16, fe80::/10)");
    }
    if link_local_multicast {
        let why = "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)";
        e.invalid(at, text, why);
    }
}
