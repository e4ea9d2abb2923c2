//! The summary of the RBAC diagram: an example request, and the API server's decision about it.

use api::authorization::v1::ResourceAttributes;
use api::rbac::v1::{PolicyRule, Subject};
use base::Str;
use i18n::t;
use protocol::model::rbac::{AccessTable, Grant};
use protocol::{Answer, StatusIcon};

use super::{Row, has_access, lists, verbs_of};
use crate::diagrams::{DiagramContext, marked, says};

/// The maximum number of rows, and of namespaces, in which a denied request is looked for.
const TRIED_MAX: usize = 8;

/// The summary, and the example request that illustrates it.
pub struct Summary<'a> {
    pub answer: Answer,
    pub table: AccessTable,
    /// The subject that makes the request, or `None` if there are no rows.
    pub subject: Option<&'a Subject>,
}

/// A request that a row's role is meant to allow.
struct Example<'a> {
    verb: &'a str,
    group: &'a str,
    /// The resource, which may have a subresource.
    resource: &'a str,
    /// The name of one object, or nothing.
    name: &'a str,
}

/// Returns the summary. A missing role comes first, and then a request that is denied somewhere.
pub fn of<'a>(cx: &DiagramContext<'_>, rows: &[Row<'a>], namespaces: &[Str]) -> Summary<'a> {
    let Some(first) = rows.first() else {
        let count = cx.world.count("RoleBinding") + cx.world.count("ClusterRoleBinding");
        let answer = says(t!("summary-rbac-none", count));
        return Summary { answer, table: AccessTable::default(), subject: None };
    };
    if let Some(row) = rows.iter().find(|row| row.grant.access.is_none()) {
        return binding(row);
    }

    let mut namespaced = rows.iter().filter(|row| !row.item.namespace.is_empty()).take(TRIED_MAX);
    let denied = namespaced.find_map(|row| denied(cx, row, namespaces));
    denied.or_else(|| allowed(cx, first)).unwrap_or_else(|| binding(first))
}

/// Names the first namespace in which the subject can't do what the row allows in its own.
fn denied<'a>(cx: &DiagramContext<'_>, row: &Row<'a>, namespaces: &[Str]) -> Option<Summary<'a>> {
    let example = Example::of(row)?;
    let own = &row.item.namespace;
    if !example.is_allowed(cx, row, own)? {
        return None;
    }

    let others = namespaces.iter().filter(|space| *space != own.as_str());
    let space = others.take(TRIED_MAX).find(|it| example.is_allowed(cx, row, it) == Some(false))?;

    let Grant { subject: who, role, .. } = &row.grant;
    let verb = example.verb;
    let what = example.target();
    let table = AccessTable {
        request: format!("{verb} {what} in {space}"),
        denied: Some((row.item.key.clone(), space.to_string())),
        ..AccessTable::default()
    };
    let answer = says(t!("summary-rbac-denied", who, verb, what, space, role, own));
    Some(Summary { answer, table, subject: Some(row.subject) })
}

/// Names a request that a row allows.
fn allowed<'a>(cx: &DiagramContext<'_>, row: &Row<'a>) -> Option<Summary<'a>> {
    let example = Example::of(row)?;
    let space = row.item.namespace.as_str();
    if !example.is_allowed(cx, row, space)? {
        return None;
    }

    let verb = example.verb;
    let what = example.target();
    let scope = if space.is_empty() { "cluster" } else { "namespace" };
    let text = t!("summary-rbac-allowed", who = row.grant.subject, verb, what, scope, space);
    let request = format!("{verb} {what}");
    let table = AccessTable { request, allowed: true, ..AccessTable::default() };
    Some(Summary { answer: says(text), table, subject: Some(row.subject) })
}

/// States a binding for which there is no example.
fn binding<'a>(row: &Row<'a>) -> Summary<'a> {
    let Grant { subject: who, role, access, .. } = &row.grant;
    let (mark, state) = match access {
        Some(_) => (StatusIcon::Plain, "exists"),
        None => (StatusIcon::Failed, "missing"),
    };

    let request = t!("rbac-view-request-missing", role);
    Summary {
        answer: marked(mark, t!("summary-rbac-binding", who, role, state)),
        table: AccessTable { request, ..AccessTable::default() },
        subject: Some(row.subject),
    }
}

impl<'a> Example<'a> {
    /// Returns a request with the row's highest access level, preferably for Pods.
    fn of(row: &Row<'a>) -> Option<Example<'a>> {
        let access = row.grant.access?;
        let granting = row.rules.iter().filter(|rule| has_access(rule, access));
        let requests = granting.flat_map(|rule| rule.resources.iter().map(move |it| (rule, it)));
        let is_for_pods = |rule: &PolicyRule, resource: &Str| {
            (resource == "pods" || resource == "*") && lists(&rule.api_groups, "")
        };
        let (rule, resource) = requests.min_by_key(|(rule, it)| !is_for_pods(rule, it))?;

        let verb = verbs_of(access).iter().copied().find(|verb| lists(&rule.verbs, verb));
        let (group, resource) = if is_for_pods(rule, resource) {
            ("", "pods")
        } else {
            (rule.api_groups.first()?.as_str(), resource.as_str())
        };
        Some(Example {
            verb: verb.or(rule.verbs.first().map(Str::as_str))?,
            group,
            resource,
            name: rule.resource_names.first().map_or("", Str::as_str),
        })
    }

    /// Formats what the request is for: `pods`, `deployments.apps`, `pods/log` or `secrets "db"`.
    fn target(&self) -> String {
        let mut text = self.resource.to_owned();
        if !self.group.is_empty() {
            text.insert_str(text.find('/').unwrap_or(text.len()), &format!(".{}", self.group));
        }
        if self.name.is_empty() { text } else { format!("{text} \"{}\"", self.name) }
    }

    /// Asks the API server whether the row's subject may make the request in a namespace.
    fn is_allowed(&self, cx: &DiagramContext<'_>, row: &Row<'_>, namespace: &str) -> Option<bool> {
        let (resource, subresource) = self.resource.split_once('/').unwrap_or((self.resource, ""));
        let request = ResourceAttributes {
            verb: self.verb.into(),
            group: self.group.into(),
            resource: resource.into(),
            subresource: subresource.into(),
            name: self.name.into(),
            namespace: namespace.into(),
            ..ResourceAttributes::default()
        };

        // A ServiceAccount without a namespace is in its binding's.
        let mut subject = row.subject.clone();
        if subject.namespace.is_empty() {
            subject.namespace = row.item.namespace.as_str().into();
        }
        cx.facts.is_allowed(&subject, request)
    }
}
