//! kube-apiserver's authenticator chain: client certificate, bearer token, then anonymous.
//!
//! Follows `pkg/kubeapiserver/authenticator`. Headers alone never make a request the administrator's: the code that
//! received the request must grant that with a [`Transport`].

use api::Json;
use api::authentication::v1::UserInfo;
use api::core::v1::{Pod, Secret, ServiceAccount};
use api::object::Kind;
use base::{Instant, Str, list, lit};

use super::{ACCOUNT_PREFIX, account_groups, admin, unauthorized};
use crate::errors::Refusal;
use crate::http_request::{HttpRequest, Transport};
use crate::{ApiServer, registry, stages};

/// The header that names the user on a [`Transport::Local`] request.
const REMOTE_USER: &str = "x-remote-user";
/// The repeatable header that names the groups of [`REMOTE_USER`].
const REMOTE_GROUP: &str = "x-remote-group";
/// The prefix of the WebSocket subprotocol in which browsers send a bearer token.
const TOKEN_PROTOCOL: &str = "base64url.bearer.authorization.k8s.io.";

/// The one credential that decides who sent a request.
enum Credential {
    /// The transport grants administrator access.
    Admin,
    /// The transport vouches for this user.
    User(UserInfo),
    /// A bearer token that has not been verified yet.
    Token(String),
}

impl Credential {
    fn kind(&self) -> stages::Credential {
        match self {
            Credential::User(user) if user.username == "system:anonymous" => {
                stages::Credential::Anonymous
            }
            Credential::Admin | Credential::User(_) => stages::Credential::Certificate,
            Credential::Token(_) => stages::Credential::Token,
        }
    }

    fn of(request: &HttpRequest) -> Credential {
        let is_local = match &request.transport {
            Transport::Certificate(user) => return Credential::User((**user).clone()),
            Transport::Local => true,
            Transport::Untrusted => false,
        };

        if is_local && let Some(name) = request.value(REMOTE_USER) {
            let groups = request.values(REMOTE_GROUP).map(Str::from).collect();
            let user = UserInfo { username: name.into(), groups, ..UserInfo::default() };
            return Credential::User(user);
        }
        match bearer_token(request) {
            Some(token) => Credential::Token(token),
            None if is_local && request.value("authorization").is_none() => Credential::Admin,
            None => Credential::User(UserInfo {
                username: lit!("system:anonymous"),
                groups: list![lit!("system:unauthenticated")],
                ..UserInfo::default()
            }),
        }
    }
}

/// Returns the request's bearer token, from the `Authorization` header or a WebSocket subprotocol.
///
/// As upstream, an empty token or another scheme such as `Basic` counts as no token.
pub fn bearer_token(request: &HttpRequest) -> Option<String> {
    let mut words = request.value("authorization").unwrap_or_default().trim().split(' ');
    if let (Some(scheme), Some(token)) = (words.next(), words.next())
        && scheme.eq_ignore_ascii_case("bearer")
        && !token.is_empty()
    {
        return Some(token.into());
    }

    let mut protocols = request.values("sec-websocket-protocol").flat_map(|list| list.split(','));
    let encoded = protocols.find_map(|protocol| protocol.trim().strip_prefix(TOKEN_PROTOCOL))?;
    let decoded =
        crate::base64::decode_url(encoded).and_then(|bytes| String::from_utf8(bytes).ok());
    // A malformed token must fail verification instead of counting as absent.
    let is_well_formed =
        |token: &String| !token.is_empty() && token.bytes().all(|byte| byte.is_ascii_graphic());
    Some(decoded.filter(is_well_formed).unwrap_or_else(|| "malformed".into()))
}

/// Returns the headers that authenticate a [`Transport::Local`] request as the sender of `request`.
pub(crate) fn replay_headers(request: &HttpRequest) -> Vec<(&'static str, Str)> {
    match Credential::of(request) {
        Credential::Admin => Vec::new(),
        Credential::Token(token) => vec![("authorization", format!("Bearer {token}").into())],
        Credential::User(user) => {
            let groups = user.groups.iter().map(|group| (REMOTE_GROUP, group.clone()));
            [(REMOTE_USER, user.username.clone())].into_iter().chain(groups).collect()
        }
    }
}

impl ApiServer {
    /// Returns the sender of a request, before impersonation, or 401 if its credentials are invalid.
    pub(super) fn authenticate(
        &self,
        now: Instant,
        request: &HttpRequest,
    ) -> Result<UserInfo, Refusal> {
        let credential = Credential::of(request);
        self.report(|report| report.credential = credential.kind());

        match credential {
            Credential::Admin => Ok(admin()),
            Credential::User(user) if !user.username.is_empty() => Ok(user),
            Credential::Token(token) if is_for_api_server(&token) => self.token_user(now, &token),
            Credential::User(_) | Credential::Token(_) => Err(unauthorized()),
        }
    }

    /// Returns the ServiceAccount user of a valid token issued by this cluster, or 401.
    pub(crate) fn token_user(&self, now: Instant, token: &str) -> Result<UserInfo, Refusal> {
        self.account_of(now, token).ok_or_else(unauthorized)
    }

    fn account_of(&self, now: Instant, token: &str) -> Option<UserInfo> {
        let claims = Json::parse(&pki::token::claims(token)?).ok()?;
        let subject = claims.get("sub").and_then(Json::as_str)?;
        let (namespace, name) = subject.strip_prefix(ACCOUNT_PREFIX)?.split_once(':')?;

        // A token ends with its ServiceAccount. The UID keeps it from working for a new account
        // with the same name.
        let expires = claims.get("exp").and_then(Json::as_i64).unwrap_or(i64::MAX);
        let account = self.stored(registry::of(ServiceAccount::INFO)?, namespace, name)?;
        let uid = claims.at(&["kubernetes.io", "serviceaccount", "uid"]).and_then(Json::as_str);
        let was_recreated = uid.is_some_and(|uid| *uid != *account.meta().uid);
        if expires <= now.unix_seconds() || was_recreated || !self.is_bound(&claims, namespace) {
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

    /// Returns whether the Pod or Secret that a token is bound to, if any, still exists.
    fn is_bound(&self, claims: &Json, namespace: &str) -> bool {
        [("pod", Pod::INFO), ("secret", Secret::INFO)].into_iter().all(|(claim_name, info)| {
            let Some(claim) = claims.at(&["kubernetes.io", claim_name]) else { return true };
            let text = |key: &str| claim.get(key).and_then(Json::as_str).unwrap_or_default();
            let row = registry::of(info).expect("registered");
            let object = self.stored(row, namespace, text("name"));
            object.is_some_and(|object| *object.meta().uid == *text("uid"))
        })
    }
}

/// Returns whether the API server is one of the token's audiences. Legacy tokens have no `aud` claim and pass.
fn is_for_api_server(token: &str) -> bool {
    let claims = pki::token::claims(token).and_then(|claims| Json::parse(&claims).ok());
    claims.is_some_and(|claims| {
        let is_api_server = |audience: &Json| audience.as_str() == Some(pki::token::ISSUER);
        claims.get("aud").is_none_or(|audiences| audiences.items().iter().any(is_api_server))
    })
}
