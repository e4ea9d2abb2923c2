//! The RBAC diagram: which subjects are bound to which roles, and the namespaces where each binding
//! applies.

mod handles;
mod summary;

use api::core::v1::Namespace;
use api::object::Key;
use api::rbac::v1::{ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef};
use base::{List, Str};
use i18n::t;
use protocol::model::rbac::{Access, Grant};
use protocol::{Item, Kind, Model, StatusIcon};

use self::summary::Summary;
use super::bounded::{keep, none_of};
use super::{DiagramContent, DiagramContext};
use crate::item::{fact, plain, state};
use crate::world::World;

/// The maximum number of rows for each kind of binding. Each subject of a binding has one.
const ROWS_MAX: usize = 40;
const NAMESPACES_MAX: usize = 20;
/// The maximum number of resources that a tooltip names for each access level.
const RESOURCES_MAX: usize = 6;

/// One subject of a binding.
#[derive(Clone)]
struct Row<'a> {
    item: Item,
    grant: Grant,
    subject: &'a api::rbac::v1::Subject,
    rules: &'a [PolicyRule],
}

impl Row<'_> {
    fn is_same_subject(&self, other: &Row<'_>) -> bool {
        let a = self.subject;
        let b = other.subject;
        a.name == b.name && a.kind == b.kind && a.namespace == b.namespace
    }
}

/// Builds the items and summary of the RBAC diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let world = cx.world;
    let mut rows = Vec::new();
    for (key, binding) in world.all::<RoleBinding>() {
        let item = handles::binding_item(binding, key, &binding.subjects);
        rows.extend(rows_of(world, item, &binding.role_ref, &binding.subjects));
    }
    for (key, binding) in world.all::<ClusterRoleBinding>() {
        let item = handles::binding_item(binding, key, &binding.subjects);
        rows.extend(rows_of(world, item, &binding.role_ref, &binding.subjects));
    }
    // Hide the cluster's many built-in bindings.
    rows.retain(|row| !is_built_in(row));
    base::sort::by_cached_key(&mut rows, |row| row.grant.subject.clone());

    // The example is about the subject in focus, starting with its row.
    let mut namespaces = columns(world, &rows);
    let Summary { answer, mut table, subject } = match row_of_subject(cx, &rows) {
        Some(first) => {
            let same = rows.iter().filter(|row| row.is_same_subject(first));
            let mut own: Vec<Row<'_>> = same.cloned().collect();
            base::sort::by_key(&mut own, |row| row.item.key != first.item.key);
            summary::of(cx, &own, &namespaces)
        }
        None => summary::of(cx, &rows, &namespaces),
    };

    let (denied_row, denied_namespace) = table.denied.clone().unwrap_or_default();
    let mut omitted = none_of("Namespace", "");
    keep(
        &mut namespaces,
        NAMESPACES_MAX,
        &mut omitted,
        |_| false,
        |namespace| **namespace == *denied_namespace,
    );
    table.namespaces = namespaces.iter().map(Str::to_string).collect();
    table.omitted.push(omitted);

    // The example's row and the subject's are sent in addition to the limit.
    let mut sent = base::BTreeSet::new();
    for kind in ["RoleBinding", "ClusterRoleBinding"] {
        let of_kind =
            rows.iter().filter(|row| row.item.namespace.is_empty() != (kind == "RoleBinding"));
        let (example, mut others): (Vec<_>, Vec<_>) =
            of_kind.partition(|row| row.item.key == denied_row || world.is_subject(&row.item.key));
        let mut omitted = none_of(kind, "");
        keep(&mut others, ROWS_MAX, &mut omitted, |_| false, |row| row.grant.access.is_none());
        sent.extend(example.iter().chain(&others).map(|row| row.item.key.clone()));
        table.omitted.push(omitted);
    }

    let row_item = |row: &Row<'_>| {
        let mut item = Item { model: Model::Grant(row.grant.clone()), ..row.item.clone() };
        for access in [Access::Read, Access::Write, Access::Delete] {
            let resources = describe_resources(row.rules, access, RESOURCES_MAX);
            if !resources.is_empty() {
                item.facts.push(fact(access.name(), resources));
            }
        }
        item.handles.extend(
            namespaces.iter().filter_map(|namespace| handles::bind(world, &rows, row, namespace)),
        );
        item
    };
    let mut items: Vec<Item> =
        rows.iter().filter(|row| sent.contains(&row.item.key)).map(row_item).collect();
    if let Some(row) = items.iter_mut().find(|row| row.key == denied_row) {
        row.facts.push(fact(t!("rbac-view-denied-request"), table.request.as_str()));
    }

    if let Some(subject) = subject {
        table.subject_kind = subject.kind.to_string();
        let kind = if subject.kind == "ServiceAccount" { Kind::Account } else { Kind::Client };
        items.push(Item {
            model: Model::AccessTable(table),
            ..plain("rbac/table", kind, &subject.name)
        });
    }
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the row with the binding, role or ServiceAccount that the page is about, or else the
/// focus.
fn row_of_subject<'a, 'world>(
    cx: &DiagramContext<'_>,
    rows: &'a [Row<'world>],
) -> Option<&'a Row<'world>> {
    let subject = cx.world.subject.key.as_deref().and_then(crate::subject_of);
    subject.iter().chain(cx.wanted).find_map(|object| {
        rows.iter().find(|row| match object.kind {
            "ServiceAccount" => {
                row.subject.kind == object.kind && row.subject.name == object.key.name
            }
            "Role" | "ClusterRole" => object.key.name == row.grant.role.as_str(),
            _ => crate::subject_of(&row.item.key).as_ref() == Some(object),
        })
    })
}

fn is_built_in(row: &Row<'_>) -> bool {
    [&row.grant.role, &row.item.name, &row.grant.subject]
        .iter()
        .any(|name| name.starts_with("system:"))
        || row.item.name.starts_with("kubeadm:")
}

/// Returns the namespaces that can get a column. Those with a RoleBinding come first, and `default`
/// comes last among equals.
fn columns(world: &World, rows: &[Row<'_>]) -> Vec<Str> {
    let bound: base::BTreeSet<&str> = rows.iter().map(|row| row.item.namespace.as_str()).collect();
    let namespaces = world.all::<Namespace>().map(|(key, _)| key.name.clone());
    let mut namespaces: Vec<Str> = namespaces.filter(|name| !name.starts_with("kube-")).collect();
    base::sort::by_cached_key(&mut namespaces, |name| {
        (!bound.contains(name.as_str()), *name == "default", stage_order(name))
    });
    namespaces
}

/// Returns a sort key that orders namespaces by deployment stage, from dev to prod. Other names
/// come last.
fn stage_order(name: &str) -> usize {
    const STAGES: [&str; 6] = ["dev", "test", "qa", "stag", "live", "prod"];
    STAGES.iter().position(|stage| name.contains(stage)).unwrap_or(STAGES.len())
}

/// Returns a row for each subject of a binding.
fn rows_of<'a>(
    world: &'a World,
    binding: Item,
    role: &RoleRef,
    subjects: &'a List<api::rbac::v1::Subject>,
) -> Vec<Row<'a>> {
    let namespace = binding.namespace.as_str();
    let rules = match role.kind.as_str() {
        "Role" => {
            world.get::<Role>(&Key::new(namespace, role.name.clone())).map(|role| &role.rules)
        }
        _ => world.get::<ClusterRole>(&Key::new("", role.name.clone())).map(|role| &role.rules),
    };

    let access = rules.map(|rules| access_level(rules.iter()).unwrap_or(Access::Use));
    let grant = Grant {
        role: role.name.to_string(),
        role_kind: role.kind.to_string(),
        verbs: rules.map_or_else(|| t!("rbac-view-no-role").to_owned(), describe_verbs),
        scope: match namespace {
            "" => t!("rbac-view-all-namespaces").into(),
            namespace => t!("rbac-view-in-namespace", space = namespace),
        },
        access,
        resources: rules
            .zip(access)
            .map(|(rules, access)| describe_resources(rules, access, 1))
            .unwrap_or_default(),
        cluster_access: if namespace.is_empty() {
            rules.and_then(|rules| cluster_access(rules))
        } else {
            None
        },
        ..Grant::default()
    };

    let rows = subjects.iter().enumerate().map(|(index, subject)| {
        let mut item = Item { key: format!("{}#{index}", binding.key), ..binding.clone() };
        item.state = match access {
            Some(access) => state(StatusIcon::Plain, access.name()),
            None => state(StatusIcon::Failed, t!("rbac-view-no-role")),
        };
        item.facts = vec![
            fact(&subject.kind, subject.name.as_str()),
            fact(&role.kind, role.name.as_str()),
            fact(t!("rbac-view-verbs"), grant.verbs.as_str()),
            fact(t!("rbac-view-scope"), grant.scope.as_str()),
        ];

        let cluster_access = grant.cluster_access.map(Access::name);
        item.facts.extend(cluster_access.map(|name| fact(t!("rbac-view-cluster-scoped"), name)));
        let subject_kind = subject.kind.to_string();
        let grant = Grant { subject: subject.name.to_string(), subject_kind, ..grant.clone() };
        Row { item, grant, subject, rules: rules.map_or(&[], |rules| &rules[..]) }
    });
    rows.collect()
}

/// Summarizes the verbs that the rules allow, in at most three words.
fn describe_verbs(rules: &List<PolicyRule>) -> String {
    let all = |list: &List<Str>| list.iter().any(|entry| entry == "*");
    if rules.iter().any(|rule| all(&rule.verbs) && all(&rule.resources)) {
        return t!("rbac-view-everything").into();
    }
    let words = [
        (t!("rbac-view-read"), Access::Read),
        (t!("rbac-view-write"), Access::Write),
        (t!("rbac-view-delete"), Access::Delete),
    ];
    let words =
        words.into_iter().filter(|(_, access)| rules.iter().any(|rule| has_access(rule, *access)));
    let words: Vec<&str> = words.map(|(word, _)| word).collect();
    if words.is_empty() { t!("rbac-view-other-verbs").into() } else { words.join(", ") }
}

/// Returns what a rule applies to, as `kubectl auth can-i` takes it.
fn targets(rule: &PolicyRule) -> impl Iterator<Item = String> {
    let resources = rule.resources.iter().map(|resource| {
        match (rule.resource_names.first(), rule.api_groups.first()) {
            (Some(name), _) => format!("{resource}/{name}"),
            (_, Some(group)) if resource == "*" && !lists(&rule.api_groups, "") => {
                format!("*.{group}")
            }
            _ => resource.to_string(),
        }
    });
    resources.chain(rule.non_resource_urls.iter().map(Str::to_string))
}

/// Lists the first resources on which the rules grant an access level, and counts the others.
fn describe_resources(rules: &[PolicyRule], access: Access, named_max: usize) -> String {
    let granting = rules.iter().filter(|rule| has_access(rule, access));
    let all: base::BTreeSet<String> = granting.flat_map(targets).collect();
    if all.contains("*") {
        return t!("rbac-view-everything").into();
    }

    let mut names: Vec<&str> = all.iter().map(String::as_str).collect();
    base::sort::by_key(&mut names, |name| *name != "pods");
    names.truncate(named_max);
    match all.len() - names.len() {
        0 => names.join(", "),
        more => format!("{} +{more}", names.join(", ")),
    }
}

/// Returns whether a rule's list has an entry, or the wildcard.
fn lists(entries: &[Str], wanted: &str) -> bool {
    entries.iter().any(|entry| entry == wanted || entry == "*")
}

/// Returns the highest access level that the rules grant on cluster-scoped resources. Namespaces
/// are ignored, because even the `view` role can list them.
fn cluster_access(rules: &[PolicyRule]) -> Option<Access> {
    let is_cluster_scoped = |name: &Str| {
        let wide = |info: &&api::KindInfo| !info.namespaced && info.plural == name.as_str();
        name == "*" || name != "namespaces" && api::KINDS.iter().any(wide)
    };
    access_level(rules.iter().filter(|rule| rule.resources.iter().any(is_cluster_scoped)))
}

/// Returns the highest access level that any of the rules grants, or `None` if there are none.
fn access_level<'a>(rules: impl Iterator<Item = &'a PolicyRule>) -> Option<Access> {
    let levels = [Access::Delete, Access::Write, Access::Read, Access::Use];
    rules.filter_map(|rule| levels.into_iter().find(|access| has_access(rule, *access))).max()
}

/// Returns whether a rule has a verb of an access level.
fn has_access(rule: &PolicyRule, access: Access) -> bool {
    access == Access::Use || verbs_of(access).iter().any(|verb| lists(&rule.verbs, verb))
}

fn verbs_of(access: Access) -> &'static [&'static str] {
    match access {
        Access::Delete => &["delete", "deletecollection"],
        Access::Write => &["update", "patch", "create"],
        Access::Read => &["get", "list", "watch"],
        Access::Use => &[],
    }
}
