//! Sprig's functions for digests, random values and certificates.
//!
//! Known deviations:
//! - Random values come from the simulation's seed, so they aren't secret.
//! - Keys and certificates are the simulated ones of the `pki` crate, and always look like RSA.
//! - `bcrypt` and `htpasswd` return a hash of the right form that no real program accepts.

use base::Duration;
use base::bytes::{self, hex};
use gotemplate::Value;
use pki::generate::{self, Pair};
use sha2::Digest as _;

use super::encoding::{base64, from_base64};
use super::{Args, Entry, Outcome, ok, strings};

pub const FUNCTIONS: &[Entry] = &[
    ("sha1sum", 1, |a| ok(hex(&sha1::Sha1::digest(a.bytes(0)?)))),
    ("sha256sum", 1, |a| ok(hex(&sha2::Sha256::digest(a.bytes(0)?)))),
    ("sha512sum", 1, |a| ok(hex(&sha2::Sha512::digest(a.bytes(0)?)))),
    ("adler32sum", 1, |a| ok(miniz_oxide::mz_adler32_oxide(1, &a.bytes(0)?).to_string())),
    ("randAlphaNum", 1, |a| ok(random_text(a, a.count(0)?, u8::is_ascii_alphanumeric))),
    ("randAlpha", 1, |a| ok(random_text(a, a.count(0)?, u8::is_ascii_alphabetic))),
    ("randNumeric", 1, |a| ok(random_text(a, a.count(0)?, u8::is_ascii_digit))),
    ("randAscii", 1, |a| ok(random_text(a, a.count(0)?, |_| true))),
    ("randBytes", 1, |a| ok(base64(&a.random_bytes(a.count(0)?)))),
    ("uuidv4", 0, |a| ok(a.host.rng.borrow_mut().uuid())),
    ("shuffle", 1, |a| {
        let mut chars: Vec<char> = a.text(0)?.chars().collect();
        (1..chars.len()).for_each(|at| chars.swap(at, a.random(at + 1)));
        ok(chars.into_iter().collect::<String>())
    }),
    ("bcrypt", 1, |a| ok(password_hash(a))),
    ("htpasswd", 2, |a| match a.text(0)? {
        user if user.contains(':') => ok(format!("invalid username: {user}")),
        user => ok(format!("{user}:{}", password_hash(a))),
    }),
    ("genPrivateKey", 1, |a| match a.text(0)? {
        "" | "rsa" | "dsa" | "ecdsa" | "ed25519" => ok(generate::private_key(&a.random_bytes(16))),
        other => ok(format!("Unknown type {other}")),
    }),
    ("genCA", 2, certificate),
    ("genCAWithKey", 3, certificate),
    ("genSelfSignedCert", 4, certificate),
    ("genSelfSignedCertWithKey genSignedCert", 5, certificate),
    ("genSignedCertWithKey", 6, certificate),
    ("buildCustomCert", 2, |a| {
        let (certificate, key) = (from_base64(a.text(0)?)?, from_base64(a.text(1)?)?);
        pki::Certificate::of_pem(&certificate).ok_or("unable to decode certificate")?;
        pair(Pair { certificate: bytes::text(&certificate), key: bytes::text(&key) })
    }),
];

fn random_text(a: &Args<'_>, length: usize, is_allowed: fn(&u8) -> bool) -> String {
    let alphabet: Vec<u8> = (b' '..=b'~').filter(is_allowed).collect();
    (0..length).map(|_| char::from(alphabet[a.random(alphabet.len())])).collect()
}

fn password_hash(a: &Args<'_>) -> String {
    format!("$2a$10${}", random_text(a, 53, u8::is_ascii_alphanumeric))
}

fn pair(pair: Pair) -> Outcome {
    Ok(Value::map([("Cert", pair.certificate.into()), ("Key", pair.key.into())]))
}

/// Takes the common name, then IP addresses and DNS names unless it is a CA, then the days of
/// validity, then the issuer and the key if the function's name says so.
fn certificate(a: &Args<'_>) -> Outcome {
    let is_authority = a.name.starts_with("genCA");
    let mut names = Vec::new();
    for (at, kind) in [(1, "IP"), (2, "DNS")].into_iter().filter(|_| !is_authority) {
        for name in strings::to_strings(a.value(at)?) {
            let parsed = pki::AlternativeName::parse(kind, &name);
            names.push(parsed.ok_or_else(|| format!("error parsing ip: {name}"))?);
        }
    }
    let days = a.int(if is_authority { 1 } else { 3 })?.clamp(0, 1_000_000);
    let key = match a.name.ends_with("WithKey") {
        true => a.text(a.values.len() - 1)?.into(),
        false => generate::private_key(&a.random_bytes(16)),
    };
    let issuer = match a.name.starts_with("genSigned") {
        true => Some(a.dict(4)?.get("Cert").unwrap_or_default().to_string()),
        false => None,
    };
    let usages =
        ["digital signature", "key encipherment", "server auth", "client auth", "cert sign"];
    let terms = pki::Terms {
        serial: &a.random_bytes(16),
        not_before: a.host.options.now,
        not_after: a.host.options.now + Duration::secs(days * 86_400),
        usages: &usages[..4 + usize::from(is_authority)],
    };
    let made = generate::certificate(a.text(0)?, names, key, &terms, issuer.as_deref());
    pair(made.ok_or("error parsing the key or the issuer's certificate")?)
}
