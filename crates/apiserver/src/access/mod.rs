//! Who asks, and whether they may.
//!
//! Models authentication, impersonation and the RBAC authorizer, for requests over HTTP. The parts of the cluster
//! hand over typed requests and are trusted.
//!
//! Known deviations:
//! - Whoever shows nothing is `kubernetes-admin`. A host that can tell people apart, by their certificates, says in
//!   `X-Remote-User` and its kin who asks, as a proxy in front of kube-apiserver does, and lets no such header in.
//! - Impersonation knows the verb `impersonate` alone, not those that are limited to some actions.
//! - What a role may grant to others (`escalate`, `bind`) is not limited.

mod impersonation;
mod policy;
mod rbac;

use api::Json;
use api::authentication::v1::UserInfo;
use api::core::v1::{Pod, Secret, ServiceAccount};
use api::object::Kind;
use api::wire::failure;
use base::{Instant, List, Str, list, lit};

use crate::ApiServer;
use crate::errors::Refusal;
use crate::http::HttpRequest;
use crate::registry;

pub(crate) use policy::{defaults, parts};
pub(crate) use rbac::{Action, Decision};

/// As whom people and their tools ask.
pub fn admin() -> UserInfo {
    UserInfo {
        username: lit!("kubernetes-admin"),
        groups: list![lit!("system:masters"), lit!("system:authenticated")],
        ..UserInfo::default()
    }
}

/// The header in which a host names the user.
pub const REMOTE_USER: &str = "x-remote-user";
/// A group of the user; there may be several of these headers.
pub const REMOTE_GROUP: &str = "x-remote-group";

impl ApiServer {
    /// The user of a request, after impersonation.
    pub(crate) fn user_of(&self, now: Instant, request: &HttpRequest) -> Result<UserInfo, Refusal> {
        let user = self.authenticated(now, request)?;
        match impersonation::wanted(request)? {
            Some(wanted) => self.impersonated(&user, wanted),
            None => Ok(user),
        }
    }

    fn authenticated(&self, now: Instant, request: &HttpRequest) -> Result<UserInfo, Refusal> {
        if let Some(name) = request.value(REMOTE_USER) {
            let groups = request.values(REMOTE_GROUP).map(Str::from).collect();
            return Ok(UserInfo { username: name.into(), groups, ..UserInfo::default() });
        }
        let header = request.value("authorization").unwrap_or_default();
        match header.split_once(' ') {
            Some((scheme, token)) if scheme.eq_ignore_ascii_case("bearer") => {
                self.token_user(now, token.trim())
            }
            _ => Ok(admin()),
        }
    }

    /// The service account of a token that this cluster made; any other token is refused.
    pub(crate) fn token_user(&self, now: Instant, token: &str) -> Result<UserInfo, Refusal> {
        self.account_of(now, token).ok_or_else(unauthorized)
    }

    fn account_of(&self, now: Instant, token: &str) -> Option<UserInfo> {
        let claims = Json::parse(&pki::token::claims(token)?).ok()?;
        let subject = claims.get("sub").and_then(Json::as_str)?;
        let (namespace, name) = subject.strip_prefix(ACCOUNT_PREFIX)?.split_once(':')?;
        let expires = claims.get("exp").and_then(Json::as_i64).unwrap_or(i64::MAX);
        let account = self.stored(registry::of(ServiceAccount::INFO)?, namespace, name)?;
        let uid = claims.at(&["kubernetes.io", "serviceaccount", "uid"]).and_then(Json::as_str);
        let is_other = uid.is_some_and(|uid| *uid != *account.meta().uid);
        if expires <= now.unix_seconds() || is_other || !self.is_bound(&claims, namespace) {
            return None;
        }
        let mut groups = account_groups(namespace);
        groups.push(lit!("system:authenticated"));
        Some(UserInfo {
            username: subject.into(),
            uid: account.meta().uid.clone(),
            groups,
            ..UserInfo::default()
        })
    }

    /// A token that belongs to a pod or a Secret ends with it.
    fn is_bound(&self, claims: &Json, namespace: &str) -> bool {
        [("pod", Pod::INFO), ("secret", Secret::INFO)].into_iter().all(|(what, info)| {
            let Some(claim) = claims.at(&["kubernetes.io", what]) else { return true };
            let text = |key: &str| claim.get(key).and_then(Json::as_str).unwrap_or_default();
            let row = registry::of(info).expect("registered");
            let object = self.stored(row, namespace, text("name"));
            object.is_some_and(|object| *object.meta().uid == *text("uid"))
        })
    }
}

const ACCOUNT_PREFIX: &str = "system:serviceaccount:";

/// The groups of every service account in a namespace.
fn account_groups(namespace: &str) -> List<Str> {
    list![lit!("system:serviceaccounts"), Str::from(format!("system:serviceaccounts:{namespace}")),]
}

/// 401: what was shown proves nothing.
pub fn unauthorized() -> Refusal {
    failure(401, "Unauthorized", "Unauthorized")
}
