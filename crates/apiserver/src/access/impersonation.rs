//! User impersonation. The user, each group, each extra field and the UID are authorized
//! separately.

use api::authentication::v1::UserInfo;
use base::{Str, lit};

use super::{ACCOUNT_PREFIX, Action, account_groups};
use crate::ApiServer;
use crate::errors::Refusal;
use crate::http_request::{HttpRequest, percent_decode};

const EXTRA: &str = "impersonate-extra-";
const AUTHENTICATION: &str = "authentication.k8s.io";

/// Returns the user named by the request's `Impersonate-*` headers, if any.
pub(super) fn wanted(request: &HttpRequest) -> Result<Option<UserInfo>, Refusal> {
    let mut user = UserInfo {
        username: request.value("impersonate-user").unwrap_or_default().into(),
        uid: request.value("impersonate-uid").unwrap_or_default().into(),
        groups: request.values("impersonate-group").map(Str::from).collect(),
        ..UserInfo::default()
    };
    for (name, value) in &request.headers {
        let name = name.to_ascii_lowercase();
        if let Some(key) = name.strip_prefix(EXTRA) {
            let key = percent_decode(key, false);
            let mut values = user.extra.get(&key).cloned().unwrap_or_default();
            values.push(value.clone());
            user.extra.insert(key, values);
        }
    }
    let claims = !user.groups.is_empty() || !user.uid.is_empty() || !user.extra.is_empty();
    match (user.username.is_empty(), claims) {
        (false, _) => Ok(Some(user)),
        (true, false) => Ok(None),
        (true, true) => Err(crate::errors::internal(
            "groups, a uid or extra fields are requested without impersonating a user",
        )),
    }
}

impl ApiServer {
    /// Returns the impersonated user, or 403 unless `user` may impersonate all of its attributes.
    pub(super) fn impersonated(
        &self,
        user: &UserInfo,
        mut other: UserInfo,
    ) -> Result<UserInfo, Refusal> {
        let impersonate = Action { verb: "impersonate", ..Action::default() };
        let beyond = Action { group: AUTHENTICATION, ..impersonate };
        let account = other.username.strip_prefix(ACCOUNT_PREFIX).and_then(|s| s.split_once(':'));
        match account {
            Some((namespace, name)) => {
                self.authorize(
                    user,
                    &Action { resource: "serviceaccounts", namespace, name, ..impersonate },
                )?;
            }
            None => self.authorize(
                user,
                &Action { resource: "users", name: &other.username, ..impersonate },
            )?,
        }
        for name in &other.groups {
            self.authorize(user, &Action { resource: "groups", name, ..impersonate })?;
        }
        for (key, values) in other.extra.iter() {
            for name in values {
                let extra = Action { resource: "userextras", subresource: key, name, ..beyond };
                self.authorize(user, &extra)?;
            }
        }
        if !other.uid.is_empty() {
            self.authorize(user, &Action { resource: "uids", name: &other.uid, ..beyond })?;
        }
        if let Some((namespace, _)) = account
            && other.groups.is_empty()
        {
            other.groups = account_groups(namespace);
        }
        let (known, unknown) = (lit!("system:authenticated"), lit!("system:unauthenticated"));
        if other.username == "system:anonymous" {
            if !other.groups.contains(&unknown) {
                other.groups.push(unknown);
            }
        } else if !other.groups.contains(&known) && !other.groups.contains(&unknown) {
            other.groups.push(known);
        }
        Ok(other)
    }
}
