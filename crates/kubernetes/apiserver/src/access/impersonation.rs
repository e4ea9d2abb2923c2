//! User impersonation. The user, each group, each extra field and the UID are authorized
//! separately.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/impersonation.go`.
//!
//! Known deviations:
//! - Only the verb `impersonate` counts. The verbs of ConstrainedImpersonation, such as
//!   `impersonate:user-info`, allow nothing.

use api::authentication::v1::UserInfo;
use base::{Str, lit};

use super::{ACCOUNT_PREFIX, Action, account_groups};
use crate::ApiServer;
use crate::errors::Refusal;
use crate::http_request::{HttpRequest, percent_decode};

const EXTRA: &str = "impersonate-extra-";
const AUTHENTICATION: &str = "authentication.k8s.io";

/// Returns the user named by the request's `Impersonate-*` headers, if any.
pub(super) fn requested_user(request: &HttpRequest) -> Result<Option<UserInfo>, Refusal> {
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

    let has_attributes = !user.groups.is_empty() || !user.uid.is_empty() || !user.extra.is_empty();
    match (user.username.is_empty(), has_attributes) {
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
        mut target: UserInfo,
    ) -> Result<UserInfo, Refusal> {
        let impersonate = Action { verb: "impersonate", ..Action::default() };
        let impersonate_attribute = Action { group: AUTHENTICATION, ..impersonate };
        let account = target.username.strip_prefix(ACCOUNT_PREFIX).and_then(|s| s.split_once(':'));
        match account {
            Some((namespace, name)) => {
                self.authorize(
                    user,
                    &Action { resource: "serviceaccounts", namespace, name, ..impersonate },
                )?;
            }
            None => self.authorize(
                user,
                &Action { resource: "users", name: &target.username, ..impersonate },
            )?,
        }

        for name in &target.groups {
            self.authorize(user, &Action { resource: "groups", name, ..impersonate })?;
        }
        for (key, values) in target.extra.iter() {
            for name in values {
                let extra = Action {
                    resource: "userextras",
                    subresource: key,
                    name,
                    ..impersonate_attribute
                };
                self.authorize(user, &extra)?;
            }
        }
        if !target.uid.is_empty() {
            self.authorize(
                user,
                &Action { resource: "uids", name: &target.uid, ..impersonate_attribute },
            )?;
        }

        // Add the groups that authentication would have given this user.
        if let Some((namespace, _)) = account
            && target.groups.is_empty()
        {
            target.groups = account_groups(namespace);
        }
        let authenticated = lit!("system:authenticated");
        let unauthenticated = lit!("system:unauthenticated");
        if target.username == "system:anonymous" {
            if !target.groups.contains(&unauthenticated) {
                target.groups.push(unauthenticated);
            }
        } else if !target.groups.contains(&authenticated)
            && !target.groups.contains(&unauthenticated)
        {
            target.groups.push(authenticated);
        }
        Ok(target)
    }
}
