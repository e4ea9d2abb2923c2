//! Tokens of service accounts: JSON Web Tokens.

use api::Json;
use base::{Duration, Instant, Str};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::seal;

/// Who issues them, and for whom they are good where nobody else is named.
pub const ISSUER: &str = "https://kubernetes.default.svc.cluster.local";
/// The time of the tokens that every pod gets. They are good for much longer: programs may forget to read them again.
const POD_SECONDS: i64 = 3_607;
const POD_SECONDS_MORE: i64 = 365 * 86_400;

/// What a token of a service account says.
#[derive(Clone, Debug)]
pub struct Claims<'a> {
    /// The account's namespace.
    pub namespace: &'a str,
    /// Its name.
    pub account: &'a str,
    /// Its uid, if that is known.
    pub account_uid: Option<&'a str>,
    /// For whom it is good.
    pub audiences: &'a [Str],
    /// From when it holds.
    pub from: Instant,
    /// For how long.
    pub seconds: i64,
    /// What it lives and dies with, and where that is: `pod` and [`about`] it.
    pub bound: Vec<(&'static str, Json)>,
    /// Tells it from others.
    pub id: String,
}

/// An object as claims name it.
pub fn about(name: &Str, uid: Option<&Str>) -> Json {
    let mut json = Json::object();
    json.set("name", name.clone());
    if let Some(uid) = uid {
        json.set("uid", uid.clone());
    }
    json
}

impl Claims<'_> {
    /// The token that says so.
    pub fn token(&self) -> String {
        let is_pods = self.bound.iter().any(|(what, _)| *what == "pod");
        let own = self.audiences.iter().all(|audience| *audience == ISSUER);
        let longer = is_pods && own && self.seconds == POD_SECONDS;
        let seconds = if longer { POD_SECONDS_MORE } else { self.seconds };
        let from = self.from.unix_seconds();
        let uid = self.account_uid.map(Str::from);
        let mut kubernetes = Json::object();
        kubernetes.set("namespace", self.namespace);
        for (what, claim) in &self.bound {
            kubernetes.set(*what, claim.clone());
        }
        kubernetes.set("serviceaccount", about(&self.account.into(), uid.as_ref()));
        if longer {
            kubernetes.set("warnafter", from + self.seconds);
        }
        let mut claims = Json::object();
        let audiences = self.audiences.iter().map(|audience| Json::Str(audience.clone()));
        claims.set("aud", Json::Array(audiences.collect()));
        claims.set("exp", (self.from + Duration::secs(seconds)).unix_seconds());
        claims.set("iat", from);
        claims.set("iss", ISSUER);
        claims.set("jti", self.id.as_str());
        claims.set("kubernetes.io", kubernetes);
        claims.set("nbf", from);
        claims.set("sub", format!("system:serviceaccount:{}:{}", self.namespace, self.account));
        issue(&claims.to_string())
    }
}

/// The token that makes these claims, a JSON object.
pub fn issue(claims: &str) -> String {
    let head = URL_SAFE_NO_PAD.encode(r#"{"alg":"RS256","kid":"orrery"}"#);
    let signed = format!("{head}.{}", URL_SAFE_NO_PAD.encode(claims));
    let seal = URL_SAFE_NO_PAD.encode(seal(signed.as_bytes()));
    format!("{signed}.{seal}")
}

/// What a token claims, as JSON; `None` if [`issue`] did not make it.
pub fn claims(token: &str) -> Option<Vec<u8>> {
    let (signed, given) = token.rsplit_once('.')?;
    let (_, claims) = signed.split_once('.')?;
    let is_ours = URL_SAFE_NO_PAD.decode(given).ok()? == seal(signed.as_bytes());
    URL_SAFE_NO_PAD.decode(claims).ok().filter(|_| is_ours)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_its_own_tokens_are_believed() {
        let token = issue(r#"{"sub":"a"}"#);
        assert_eq!(claims(&token).as_deref(), Some(&br#"{"sub":"a"}"#[..]));
        let other = issue(r#"{"sub":"b"}"#);
        let (head, seal) = (&token[..token.len() - 10], &other[other.len() - 10..]);
        for wrong in ["", "garbage", "a.b.c", "..", &format!("{head}{seal}"), &token[1..]] {
            assert_eq!(claims(wrong), None, "{wrong}");
        }
    }
}
