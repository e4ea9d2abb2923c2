//! The RBAC diagram: which subjects are bound to which roles, and the namespaces where each binding
//! applies.

use api::core::v1::Namespace;
use api::object::Key;
use api::rbac::v1::{ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef};
use base::{List, Str};
use i18n::t;
use protocol::{Answer, Fit, Item, Kind, StatusIcon, Tag};

use super::{DiagramContent, DiagramContext, help, marked, says, shortened};
use crate::item::{fact, of_object, state};
use crate::world::World;

/// The maximum number of rows. Each subject of a binding has one.
const ROWS_MAX: usize = 40;
const NAMESPACES_MAX: usize = 4;
/// The minimum number of namespace columns. Namespaces without bindings fill the rest.
const NAMESPACES_MIN: usize = 3;

/// Builds the items and summary of the RBAC diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let world = cx.world;
    let mut rows = Vec::new();
    for (key, binding) in world.all::<RoleBinding>() {
        let item = of_object(binding, key);
        rows.extend(row(world, item, Some(&key.namespace), &binding.role_ref, &binding.subjects));
    }
    for (key, binding) in world.all::<ClusterRoleBinding>() {
        let item = of_object(binding, key);
        rows.extend(row(world, item, None, &binding.role_ref, &binding.subjects));
    }
    let all = rows.len();
    // Hide the cluster's many built-in bindings.
    rows.retain(|row| row.rank == 0);
    // Group the rows by subject.
    base::sort::by_cached_key(&mut rows, |row| fact_of(row, "subject").to_owned());
    rows.truncate(ROWS_MAX);
    let shown = columns(world, &rows);
    for row in &mut rows {
        let (everywhere, access) = (row.namespace.is_empty(), row.state.word.clone());
        let tag = |key: &str, counts: bool| Tag {
            key: key.into(),
            value: if counts { access.clone() } else { String::new() },
            fit: if counts { Fit::Fits } else { Fit::Plain },
        };
        let mut tags: Vec<Tag> = shown
            .iter()
            .map(|space| tag(space, everywhere || row.namespace == *space.as_str()))
            .collect();
        let cluster_access = fact_of(row, "cluster-wide").to_owned();
        let mut cluster_tag = tag("cluster", everywhere && !cluster_access.is_empty());
        if cluster_tag.fit == Fit::Fits {
            cluster_tag.value = cluster_access;
        }
        tags.push(cluster_tag);
        row.tags = tags;
    }
    let refused = (0..rows.len()).find_map(|at| Some((at, denied_namespace(&rows, at, &shown)?)));
    let mut answer = match (refused, rows.first()) {
        (Some((at, space)), _) => denied_summary(&rows, &rows[at], &shown[space]),
        (None, Some(first)) => allowed_summary(first),
        (None, None) => says(t!("rbac-view-none", count = all)),
    };
    if rows.iter().all(|row| row.namespace.is_empty()) {
        let line = "kubectl create rolebinding ann-edits --clusterrole=edit --user=ann";
        answer.help.push(help(t!("rbac-view-grant"), line));
    }
    if let Some((at, space)) = refused {
        let row = &mut rows[at];
        row.tags[space].fit = Fit::Differs;
        let (who, what) = (fact_of(row, "subject"), fact_of(row, "resource"));
        let asked = format!("{who}: {} {what} in {}", row.state.word, shown[space]);
        row.facts.push(fact("denied request", asked));
    }
    DiagramContent { items: rows, answer: shortened(answer), ..DiagramContent::default() }
}

fn fact_of<'a>(row: &'a Item, name: &str) -> &'a str {
    row.facts.iter().find(|fact| fact.name == name).map_or("", |fact| fact.value.as_str())
}

/// Returns the namespaces that get a column, preferring those with a RoleBinding. `default` comes
/// last.
fn columns(world: &World, rows: &[Item]) -> Vec<Str> {
    let spaces = world.all::<Namespace>().map(|(key, _)| key.name.clone());
    let bound = |space: &Str| rows.iter().any(|row| row.namespace == *space.as_str());
    let (mut used, mut others): (Vec<Str>, Vec<Str>) =
        spaces.filter(|name| !name.starts_with("kube-")).partition(bound);
    base::sort::by_key(&mut others, |name| *name == "default");
    let filling = NAMESPACES_MIN.saturating_sub(used.len());
    used.truncate(NAMESPACES_MAX);
    used.extend(others.into_iter().take(filling));
    base::sort::by_key(&mut used, |name| (*name == "default", stage_order(name)));
    used
}

/// Returns a sort key that orders namespaces by deployment stage, from dev to prod. Other names
/// come last.
fn stage_order(name: &str) -> usize {
    const STAGES: [&str; 6] = ["dev", "test", "qa", "stag", "live", "prod"];
    STAGES.iter().position(|stage_order| name.contains(stage_order)).unwrap_or(STAGES.len())
}

/// Returns the rows that grant `row`'s subject the same access level.
fn equivalent_rows<'a>(rows: &'a [Item], row: &'a Item) -> impl Iterator<Item = &'a Item> {
    let who = fact_of(row, "subject");
    rows.iter()
        .filter(move |other| fact_of(other, "subject") == who && other.state.word == row.state.word)
}

/// Returns the index of a namespace where the subject of row `at` lacks that row's access level.
/// Prefers a namespace that has RoleBindings.
fn denied_namespace(rows: &[Item], at: usize, spaces: &[Str]) -> Option<usize> {
    let row = rows.get(at).filter(|row| row.state.mark != StatusIcon::Failed)?;
    let given = |space: &Str| {
        equivalent_rows(rows, row)
            .any(|row| row.namespace.is_empty() || row.namespace == *space.as_str())
    };
    let used = |space: &Str| rows.iter().any(|row| row.namespace == *space.as_str());
    let none = |at: &usize| !given(&spaces[*at]);
    (0..spaces.len()).filter(none).min_by_key(|at| !used(&spaces[*at]))
}

/// Summarizes that the subject lacks the row's access in `space`, and says where it has that
/// access.
fn denied_summary(rows: &[Item], row: &Item, space: &str) -> Answer {
    let (who, what, role) =
        (fact_of(row, "subject"), fact_of(row, "resource"), fact_of(row, "role"));
    let verb = &row.state.word;
    let mut given: Vec<&str> =
        equivalent_rows(rows, row).map(|row| row.namespace.as_str()).collect();
    given.dedup();
    let text = match given.as_slice() {
        [one] => t!("rbac-view-denied-one", who, verb, what, space, role, one),
        [one, other] => t!("rbac-view-denied-two", who, verb, what, space, one, other),
        all => t!("rbac-view-denied-many", count = all.len(), who, verb, what, space),
    };
    marked(StatusIcon::Failed, text)
}

/// Summarizes what a row grants. Used when no namespace shown denies it.
fn allowed_summary(row: &Item) -> Answer {
    let (who, word, space) = (fact_of(row, "subject"), &row.state.word, &row.namespace);
    says(match space.as_str() {
        _ if row.state.mark == StatusIcon::Failed => {
            t!("rbac-view-missing-role", role = fact_of(row, "role"), who)
        }
        "" => t!("rbac-view-allowed-everywhere", verb = word, who),
        space => t!("rbac-view-allowed", verb = word, who, space),
    })
}

/// Returns a row for each subject of a binding.
fn row(
    world: &World,
    item: Item,
    space: Option<&Str>,
    role: &RoleRef,
    subjects: &List<api::rbac::v1::Subject>,
) -> Vec<Item> {
    let built_in = role.name.starts_with("system:")
        || item.name.starts_with("system:")
        || item.name.starts_with("kubeadm:");
    let rules = match (role.kind.as_str(), space) {
        ("Role", Some(space)) => {
            let key = Key::new(space.clone(), role.name.clone());
            world.get::<Role>(&key).map(|role| &role.rules)
        }
        _ => world.get::<ClusterRole>(&Key::new("", role.name.clone())).map(|role| &role.rules),
    };
    let (word, mark) = match rules {
        Some(rules) => (access_level(rules), StatusIcon::Plain),
        None => ("none", StatusIcon::Failed),
    };
    let each = subjects.iter().enumerate().map(|(i, subject)| {
        let mut row = item.clone();
        row.key = format!("{}#{i}", item.key);
        row.kind = Kind::Binding;
        row.namespace = space.map_or_else(String::new, |space| space.to_string());
        row.rank = i64::from(built_in || subject.name.starts_with("system:"));
        row.state = state(mark, word);
        row.facts = vec![
            fact("subject", subject.name.as_str()),
            fact("kind", subject.kind.as_str()),
            fact("role", role.name.as_str()),
            fact("verbs", rules.map_or_else(|| t!("rbac-view-no-role").to_owned(), describe_verbs)),
            fact("binding", if space.is_some() { "RoleBinding" } else { "ClusterRoleBinding" }),
            fact(
                "scope",
                space.map_or(t!("rbac-view-all-namespaces").into(), |space| {
                    t!("rbac-view-in-namespace", space)
                }),
            ),
            fact("cluster-wide", rules.map_or("", |rules| cluster_access(rules))),
            fact("resource", rules.map_or("", |rules| example_resource(rules, word))),
        ];
        row
    });
    each.collect()
}

/// Summarizes the verbs that the rules allow, in at most three words.
fn describe_verbs(rules: &List<PolicyRule>) -> String {
    let all = |list: &List<Str>| list.iter().any(|one| one == "*");
    if rules.iter().any(|rule| all(&rule.verbs) && all(&rule.resources)) {
        return t!("rbac-view-everything").into();
    }
    let has = |verbs: &[&str]| {
        rules.iter().any(|rule| {
            rule.verbs.iter().any(|granted| granted == "*" || verbs.contains(&&**granted))
        })
    };
    let words = [
        (t!("rbac-view-read"), has(&["get", "list", "watch"])),
        (t!("rbac-view-write"), has(&["create", "update", "patch"])),
        (t!("rbac-view-delete"), has(&["delete", "deletecollection"])),
    ];
    let words: Vec<&str> =
        words.into_iter().filter(|(_, has)| *has).map(|(word, _)| word).collect();
    if words.is_empty() { t!("rbac-view-other-verbs").into() } else { words.join(", ") }
}

/// Returns an example resource on which the rules grant an access level, preferring `pods`.
fn example_resource<'a>(rules: &'a List<PolicyRule>, word: &str) -> &'a str {
    let allow = |rule: &&PolicyRule| access_level(std::slice::from_ref(*rule)) == word;
    let mut names = rules.iter().filter(allow).flat_map(|rule| &rule.resources).map(Str::as_str);
    let first = names.clone().next().unwrap_or("objects");
    if names.any(|name| name == "pods" || name == "*") { "pods" } else { first }
}

/// Returns the highest access level that the rules grant on cluster-scoped resources, or an empty
/// string. Namespaces are ignored, because even the `view` role can list them.
fn cluster_access(rules: &[PolicyRule]) -> &'static str {
    let is_cluster_scoped = |name: &Str| {
        let wide = |info: &&api::KindInfo| !info.namespaced && info.plural == name.as_str();
        name == "*" || name != "namespaces" && api::KINDS.iter().any(wide)
    };
    let rules = rules.iter().filter(|rule| rule.resources.iter().any(is_cluster_scoped));
    let rules: Vec<PolicyRule> = rules.cloned().collect();
    if rules.is_empty() { "" } else { access_level(&rules) }
}

/// Returns the highest access level that the rules grant: `delete`, `write`, `read` or `use`. These
/// are untranslated keys that the layout compares.
fn access_level(rules: &[PolicyRule]) -> &'static str {
    let has = |verb: &str| {
        rules.iter().any(|rule| rule.verbs.iter().any(|granted| granted == verb || granted == "*"))
    };
    match () {
        () if has("delete") || has("deletecollection") => "delete",
        () if has("update") || has("patch") || has("create") => "write",
        () if has("get") || has("list") || has("watch") => "read",
        () => "use",
    }
}
