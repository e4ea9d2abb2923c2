//! Parses the checks that test effects: `access`, `connections` and `afterReplacingPods`.

use api::json::Json;
use base::Str;
use network::Protocol;

use crate::check::{Access, Connections, Goal, Grant, Peers, Port, Replacement, Subject};
use crate::read::Fields;

/// The fields that name the subject of an `access` check, with the subject's kind.
const SUBJECTS: [(&str, &str); 4] =
    [("serviceAccount", "ServiceAccount"), ("user", "User"), ("group", "Group"), ("role", "Role")];

pub(super) fn access(fields: Fields<'_>) -> Option<Goal> {
    let named = SUBJECTS.iter().filter_map(|(key, kind)| Some(subject(kind, &fields.text(key)?)));
    let mut subjects: Vec<Subject> = named.collect();
    if subjects.len() != 1 || subjects[0].name.is_empty() {
        fields.report_error("", "expected exactly one of serviceAccount, user, group, role");
    }

    let [can, cannot]: [Vec<Grant>; 2] =
        ["can", "cannot"].map(|key| fields.objects(key).into_iter().map(grant).collect());
    let exactly = fields.flag("exactly");
    if can.is_empty() && cannot.is_empty() && !exactly {
        fields
            .report_error("", "an \"access\" check needs \"can\", \"cannot\" or \"exactly: true\"");
    }

    fields.finish();
    Some(Goal::Access(Access { subject: subjects.pop()?, can, cannot, exactly }))
}

fn subject(kind: &'static str, text: &str) -> Subject {
    let (kind, namespace, name) = match (kind, text.split_once('/')) {
        ("ServiceAccount" | "Role", Some((namespace, name))) => (kind, namespace, name),
        ("ServiceAccount", None) => (kind, "default", text),
        ("Role", None) => ("ClusterRole", "", text),
        _ => (kind, "", text),
    };
    Subject { kind, namespace: namespace.into(), name: name.into() }
}

fn grant(fields: Fields<'_>) -> Grant {
    let grant = Grant {
        verbs: fields.texts("verbs"),
        resources: fields.texts("resources"),
        names: fields.texts("names"),
        cluster_role: fields.text("clusterRole"),
        namespace: fields.text("namespace").unwrap_or_default(),
    };

    let has_role = grant.cluster_role.is_some();
    if grant.verbs.is_empty() != has_role || grant.resources.is_empty() != has_role {
        fields.report_error("", "expected either \"verbs\" and \"resources\", or \"clusterRole\"");
    }
    fields.finish();
    grant
}

pub(super) fn connections(fields: Fields<'_>) -> Option<Goal> {
    let [to, from] = ["to", "from"].map(|key| fields.object(key).map(subject_pods));
    if to.is_some() == from.is_some() {
        fields.report_error("", "expected exactly one of to, from");
    }

    let [allowed, denied, optional]: [Vec<Peers>; 3] = ["allowed", "denied", "optional"]
        .map(|key| fields.objects(key).into_iter().map(peers).collect());
    let exactly = fields.flag("exactly");
    if allowed.is_empty() && denied.is_empty() && !exactly {
        let why = "a \"connections\" check needs \"allowed\", \"denied\" or \"exactly: true\"";
        fields.report_error("", why);
    }

    fields.finish();
    let is_ingress = to.is_some();
    Some(Goal::Connections(Connections {
        pods: to.or(from)?,
        is_ingress,
        allowed,
        denied,
        optional,
        exactly,
    }))
}

fn subject_pods(fields: Fields<'_>) -> Peers {
    let namespace = namespace(&fields);
    let labels = fields.text_map("labels").into_iter().collect();
    fields.finish();
    Peers { namespace, labels, ..Peers::default() }
}

fn peers(fields: Fields<'_>) -> Peers {
    let namespace = fields.text("namespace").unwrap_or_default();
    let labels = fields.text_map("labels").into_iter().collect();
    let ports = fields.each("ports", "a list of ports such as 80 or 53/UDP", port);
    let cidr =
        fields.typed("cidr", "a CIDR such as 10.0.0.0/8", |value| value.as_str()?.parse().ok());
    if cidr.is_some() && (fields.has("namespace") || fields.has("labels")) {
        fields.report_error("cidr", "\"cidr\" can't be combined with \"namespace\" or \"labels\"");
    }

    fields.finish();
    Peers { namespace, labels, cidr, ports }
}

fn port(value: &Json) -> Option<Port> {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_ascii_uppercase);
    let (number, protocol) = text.split_once('/').unwrap_or((&text, ""));
    let number = number.parse().ok().filter(|number| *number > 0)?;
    Some(Port { number, protocol: Protocol::of(protocol)? })
}

/// Reads a check's `afterReplacingPods`, which is a boolean or an object.
pub(super) fn replacement(check: &Fields<'_>) -> Option<Replacement> {
    if let Json::Bool(is_set) = check.any("afterReplacingPods")? {
        return is_set.then(|| Replacement { namespace: "default".into(), selector: Str::new() });
    }

    let fields = check.object("afterReplacingPods")?;
    let replacement =
        Replacement { namespace: namespace(&fields), selector: super::selector(&fields) };
    fields.finish();
    Some(replacement)
}

fn namespace(fields: &Fields<'_>) -> Str {
    fields.text("namespace").filter(|name| !name.is_empty()).unwrap_or_else(|| "default".into())
}
