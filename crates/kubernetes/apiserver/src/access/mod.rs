//! kube-apiserver's authentication, impersonation and RBAC authorization for HTTP requests.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/server/config.go`.
//!
//! Cluster components send typed requests, which are trusted and skip these steps.
//!
//! Known deviations:
//! - A request without credentials on a [`Transport::Local`] connection is `kubernetes-admin`.
//! - The administrator keeps access without its binding, because only some clusters have a `super-admin.conf`.
//! - Impersonation knows the verb `impersonate` alone, not those that are limited to some actions.
//! - A user with a client certificate has no credential ID in `extra`.

mod authentication;
mod escalation;
mod impersonation;
mod kubelet;
mod namespace_policy;
mod policy;
mod rbac;

use api::authentication::v1::UserInfo;
use api::wire::failure;
use base::{Instant, List, Str, list, lit};

use crate::ApiServer;
use crate::errors::Refusal;
use crate::http_request::HttpRequest;
use crate::stages::Stage;

pub use crate::http_request::Transport;
pub use authentication::bearer_token;
pub(crate) use authentication::replay_headers;
pub(crate) use namespace_policy::namespace_defaults;
pub(crate) use policy::{admin_binding, defaults, lockout_warning, parts};
pub(crate) use rbac::{Action, Decision, subject_of};

/// The administrator's group, and the name of the ClusterRoleBinding that kubeadm creates for it.
pub const ADMIN_GROUP: &str = "kubeadm:cluster-admins";

/// Returns the cluster administrator, `kubernetes-admin`.
pub fn admin() -> UserInfo {
    UserInfo {
        username: lit!("kubernetes-admin"),
        groups: list![Str::from(ADMIN_GROUP), lit!("system:authenticated")],
        ..UserInfo::default()
    }
}

impl ApiServer {
    /// Authenticates a request and returns its user, after impersonation. Fails with 401 for
    /// invalid credentials and 403 for forbidden impersonation.
    pub fn user_of(&self, now: Instant, request: &HttpRequest) -> Result<UserInfo, Refusal> {
        let user = self.authenticate(now, request);
        self.report(|report| report.note(Stage::Authentication, &user));
        let user = user?;
        self.report_user(&user);

        let Some(target) = impersonation::requested_user(request)? else { return Ok(user) };
        let target = self.impersonated(&user, target)?;
        self.report_user(&target);
        self.report(|report| report.impersonator = Some(user.username.clone()));
        Ok(target)
    }

    fn report_user(&self, user: &UserInfo) {
        self.report(|report| {
            report.user = user.username.clone();
            report.groups = user.groups.clone();
        });
    }
}

const ACCOUNT_PREFIX: &str = "system:serviceaccount:";

/// Returns the groups of every ServiceAccount in a namespace.
pub(crate) fn account_groups(namespace: &str) -> List<Str> {
    list![lit!("system:serviceaccounts"), Str::from(format!("system:serviceaccounts:{namespace}")),]
}

/// Formats strings like Go's `%q` does for a slice: `["a" "b"]`.
fn quoted_list(texts: &[Str]) -> String {
    let quoted: Vec<String> = texts.iter().map(|text| crate::go_quoted(text)).collect();
    format!("[{}]", quoted.join(" "))
}

/// 401: the credentials are invalid.
pub fn unauthorized() -> Refusal {
    failure(401, "Unauthorized", "Unauthorized")
}

impl ApiServer {
    /// Returns whether RBAC lets a ServiceAccount list a kind in all namespaces.
    pub fn lets_account_list(&self, namespace: &str, name: &str, kind: &api::KindInfo) -> bool {
        let action =
            Action { verb: "list", group: kind.group, resource: kind.plural, ..Action::default() };
        self.decide(&account_user(namespace, name), &action).allowed
    }
}

/// Returns the user of a ServiceAccount.
pub(crate) fn account_user(namespace: &str, name: &str) -> UserInfo {
    let mut groups = account_groups(namespace);
    groups.push(lit!("system:authenticated"));
    UserInfo {
        username: format!("{ACCOUNT_PREFIX}{namespace}:{name}").into(),
        groups,
        ..UserInfo::default()
    }
}
