//! HTTP basic authentication, against the htpasswd entries in a Secret.
//!
//! Known deviations:
//! - Only `$apr1$`, `$1$`, `{SHA}` and `{PLAIN}` passwords can be checked. Any other hash, such as
//!   bcrypt, matches no password.
//! - With `auth-type: digest`, every request is rejected.

use api::Key;
use api::core::v1::Secret;
use base::{Str, lit};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use md5::{Digest as _, Md5};
use network::{HttpRequest, HttpResponse};
use sha1::Sha1;

use super::annotations::Annotations;
use super::page;

/// The longest password that is hashed, in bytes.
const PASSWORD_MAX: usize = 256;

/// The authentication settings of an Ingress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BasicAuth {
    /// The Secret with the users, or `None` if the annotations are invalid.
    pub secret: Option<Key>,
    realm: Str,
    is_digest: bool,
    /// Whether each key of the Secret is a user, instead of one htpasswd file named `auth`.
    is_map: bool,
}

impl BasicAuth {
    /// Reads the `auth-*` annotations. The Secret must be in the namespace of the Ingress.
    pub fn new(annotations: Annotations<'_>) -> Option<BasicAuth> {
        let type_ = annotations.text("auth-type")?;
        let ingress_namespace = &annotations.0.namespace;
        let secret = annotations.text("auth-secret").and_then(|secret| {
            let (namespace, name) = secret.split_once('/').unwrap_or((ingress_namespace, &secret));
            (*ingress_namespace == namespace).then(|| Key::new(namespace, name))
        });
        Some(BasicAuth {
            secret: secret.filter(|_| type_ == "basic" || type_ == "digest"),
            realm: annotations.text("auth-realm").unwrap_or_default(),
            is_digest: type_ == "digest",
            is_map: annotations.text("auth-secret-type").is_some_and(|it| it == "auth-map"),
        })
    }

    /// Returns the response that rejects a request, or `None` if its credentials are valid.
    pub fn reject(&self, secret: Option<&Secret>, request: &HttpRequest) -> Option<HttpResponse> {
        let Some(users) = secret.and_then(|secret| self.users(secret)) else {
            return Some(page::error(503));
        };
        let is_valid = credentials(request).is_some_and(|(user, password)| {
            let entry = users.iter().find(|(name, _)| *name == user);
            entry.is_some_and(|(_, hash)| verify(hash, &password) == Some(true))
        });
        if is_valid && !self.is_digest {
            return None;
        }
        let mut response = page::error(401);
        let challenge = format!("Basic realm=\"{}\"", self.realm);
        response.headers.push((lit!("WWW-Authenticate"), challenge.into()));
        Some(response)
    }

    /// Explains why valid credentials are rejected, if the simulator can't check some of them.
    pub fn assumption(&self, secret: &Secret) -> Option<&'static str> {
        let is_unsupported = |(_, hash): &(String, String)| verify(hash, "").is_none();
        (self.is_digest || self.users(secret)?.iter().any(is_unsupported)).then_some(
            "The simulator can't check some passwords in the auth-secret, and rejects those users. \
             Use auth-type basic, with hashes from htpasswd -m or in the form USER:{PLAIN}PASSWORD.",
        )
    }

    /// Returns each user's name and password hash.
    fn users(&self, secret: &Secret) -> Option<Vec<(String, String)>> {
        let text = |bytes: &api::Bytes| String::from_utf8_lossy(&bytes.0).trim().to_owned();
        if self.is_map {
            return Some(
                secret.data.iter().map(|(user, it)| (user.to_string(), text(it))).collect(),
            );
        }
        let file = text(secret.data.get("auth")?);
        let entry = |line: &str| {
            let mut fields = line.trim().split(':');
            Some((fields.next()?.to_owned(), fields.next()?.to_owned()))
        };
        Some(file.lines().filter_map(entry).collect())
    }
}

/// Returns the user and password of a request.
fn credentials(request: &HttpRequest) -> Option<(String, String)> {
    let encoded = request.header("Authorization")?.strip_prefix("Basic ")?;
    let decoded = String::from_utf8(STANDARD.decode(encoded.trim()).ok()?).ok()?;
    let (user, password) = decoded.split_once(':')?;
    (password.len() <= PASSWORD_MAX).then(|| (user.to_owned(), password.to_owned()))
}

/// Checks a password. Returns `None` if the hash has an unsupported format.
fn verify(hash: &str, password: &str) -> Option<bool> {
    if let Some(plain) = hash.strip_prefix("{PLAIN}") {
        return Some(plain == password);
    }
    if let Some(digest) = hash.strip_prefix("{SHA}") {
        return Some(digest == STANDARD.encode(Sha1::digest(password)));
    }
    let magic = ["$apr1$", "$1$"].into_iter().find(|magic| hash.starts_with(magic))?;
    let (salt, digest) = hash[magic.len()..].split_once('$')?;
    Some(digest == md5_crypt(magic, salt.as_bytes(), password.as_bytes()))
}

/// The MD5-based `crypt` of FreeBSD and Apache, which is `htpasswd`'s default.
fn md5_crypt(magic: &str, salt: &[u8], password: &[u8]) -> String {
    const DIGITS: &[u8] = b"./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    let md5 = |parts: &[&[u8]]| -> [u8; 16] { Md5::digest(parts.concat()).into() };
    let mut input = [password, magic.as_bytes(), salt].concat();
    input.extend(md5(&[password, salt, password]).iter().cycle().take(password.len()));
    let mut length = password.len();
    while length > 0 {
        input.push(if length & 1 == 1 { 0 } else { password[0] });
        length >>= 1;
    }
    let mut digest = md5(&[&input]);
    for round in 0..1_000 {
        let (first, last) = match round % 2 {
            0 => (&digest[..], password),
            _ => (password, &digest[..]),
        };
        let unless = |period: u32, part| if round % period == 0 { &[][..] } else { part };
        digest = md5(&[first, unless(3, salt), unless(7, password), last]);
    }
    let groups: [&[usize]; 6] =
        [&[0, 6, 12], &[1, 7, 13], &[2, 8, 14], &[3, 9, 15], &[4, 10, 5], &[11]];
    let encode = |group: &[usize]| {
        let bits = group.iter().fold(0, |bits, at| bits << 8 | usize::from(digest[*at]));
        (0..=group.len()).map(move |digit| char::from(DIGITS[bits >> (6 * digit) & 63]))
    };
    groups.into_iter().flat_map(encode).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn verifies_the_hashes_of_htpasswd_and_openssl() {
        for hash in [
            "$apr1$OFG3Xybp$ckL0FHDAkoXYIlH9.cysT0",
            "{SHA}Ys23Ag/5IOWqZCw9QGaVDdHwH00=",
            "$1$pepper$KeKF3YrARVfsF2hCXbeIn.",
            "{PLAIN}bar",
        ] {
            assert_eq!(
                (verify(hash, "bar"), verify(hash, "")),
                (Some(true), Some(false)),
                "{hash}"
            );
        }
        assert_eq!(verify("bar", "bar"), None);
    }
}
