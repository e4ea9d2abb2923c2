//! Rights: who is bound to which role, and in which namespaces that counts.

use api::core::v1::Namespace;
use api::object::Key;
use api::rbac::v1::{ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef};
use base::{List, Str};
use i18n::t;
use protocol::{Answer, Fit, Item, Kind, StatusIcon, Tag};

use super::{DiagramContext, Picture, help, marked, says, shortened};
use crate::item::{fact, of_object, state};
use crate::world::World;

/// Bindings that are drawn, and namespaces that have a column.
const ROWS_MAX: usize = 40;
const SPACES_MAX: usize = 4;
/// So many columns are filled up with namespaces in which nobody has a right.
const SPACES_MIN: usize = 3;

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let world = look.world;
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
    // Those that people made come first; the cluster's own are many and rarely asked about.
    rows.retain(|row| row.rank == 0);
    // What somebody may do stands together.
    base::sort::by_cached_key(&mut rows, |row| fact_of(row, "who").to_owned());
    rows.truncate(ROWS_MAX);
    let shown = columns(world, &rows);
    for row in &mut rows {
        let (everywhere, right) = (row.namespace.is_empty(), row.state.word.clone());
        let tag = |key: &str, counts: bool| Tag {
            key: key.into(),
            value: if counts { right.clone() } else { String::new() },
            fit: if counts { Fit::Fits } else { Fit::Plain },
        };
        let mut tags: Vec<Tag> = shown
            .iter()
            .map(|space| tag(space, everywhere || row.namespace == *space.as_str()))
            .collect();
        let beyond = fact_of(row, "cluster-wide").to_owned();
        let mut own = tag("cluster", everywhere && !beyond.is_empty());
        if own.fit == Fit::Fits {
            own.value = beyond;
        }
        tags.push(own);
        row.tags = tags;
    }
    let refused = (0..rows.len()).find_map(|at| Some((at, refusal(&rows, at, &shown)?)));
    let mut answer = match (refused, rows.first()) {
        (Some((at, space)), _) => refuses(&rows, &rows[at], &shown[space]),
        (None, Some(first)) => allows(first),
        (None, None) => says(t!("rbac-view-none", count = all)),
    };
    if rows.iter().all(|row| row.namespace.is_empty()) {
        let line = "kubectl create rolebinding ann-edits --clusterrole=edit --user=ann";
        answer.help.push(help(t!("rbac-view-grant"), line));
    }
    if let Some((at, space)) = refused {
        let row = &mut rows[at];
        row.tags[space].fit = Fit::Differs;
        let (who, what) = (fact_of(row, "who"), fact_of(row, "what for"));
        let asked = format!("{who}: {} {what} in {}", row.state.word, shown[space]);
        row.facts.push(fact("asked", asked));
    }
    Picture { items: rows, answer: shortened(answer), ..Picture::default() }
}

fn fact_of<'a>(row: &'a Item, name: &str) -> &'a str {
    row.facts.iter().find(|fact| fact.name == name).map_or("", |fact| fact.value.as_str())
}

/// The namespaces that have a column: those in which somebody has a right, then others, the default one last.
fn columns(world: &World, rows: &[Item]) -> Vec<Str> {
    let spaces = world.all::<Namespace>().map(|(key, _)| key.name.clone());
    let bound = |space: &Str| rows.iter().any(|row| row.namespace == *space.as_str());
    let (mut used, mut others): (Vec<Str>, Vec<Str>) =
        spaces.filter(|name| !name.starts_with("kube-")).partition(bound);
    base::sort::by_key(&mut others, |name| *name == "default");
    let filling = SPACES_MIN.saturating_sub(used.len());
    used.truncate(SPACES_MAX);
    used.extend(others.into_iter().take(filling));
    base::sort::by_key(&mut used, |name| (*name == "default", step(name)));
    used
}

/// The place of a namespace that is called after a step on the way to the users; others stand behind those.
fn step(name: &str) -> usize {
    const STEPS: [&str; 6] = ["dev", "test", "qa", "stag", "live", "prod"];
    STEPS.iter().position(|step| name.contains(step)).unwrap_or(STEPS.len())
}

/// The rows that give the subject of a row the same right.
fn alike<'a>(rows: &'a [Item], row: &'a Item) -> impl Iterator<Item = &'a Item> {
    let who = fact_of(row, "who");
    rows.iter()
        .filter(move |other| fact_of(other, "who") == who && other.state.word == row.state.word)
}

/// The first namespace in which nothing gives the subject of a row the right that the row gives: one in which somebody
/// has a right tells more.
fn refusal(rows: &[Item], at: usize, spaces: &[Str]) -> Option<usize> {
    let row = rows.get(at).filter(|row| row.state.mark != StatusIcon::Failed)?;
    let given = |space: &Str| {
        alike(rows, row).any(|row| row.namespace.is_empty() || row.namespace == *space.as_str())
    };
    let used = |space: &Str| rows.iter().any(|row| row.namespace == *space.as_str());
    let none = |at: &usize| !given(&spaces[*at]);
    (0..spaces.len()).filter(none).min_by_key(|at| !used(&spaces[*at]))
}

/// Where a right ends.
fn refuses(rows: &[Item], row: &Item, space: &str) -> Answer {
    let (who, what, role) = (fact_of(row, "who"), fact_of(row, "what for"), fact_of(row, "role"));
    let verb = &row.state.word;
    let mut given: Vec<&str> = alike(rows, row).map(|row| row.namespace.as_str()).collect();
    given.dedup();
    let text = match given.as_slice() {
        [one] => t!("rbac-view-denied-one", who, verb, what, space, role, one),
        [one, other] => t!("rbac-view-denied-two", who, verb, what, space, one, other),
        all => t!("rbac-view-denied-many", count = all.len(), who, verb, what, space),
    };
    marked(StatusIcon::Failed, text)
}

/// A right that ends nowhere.
fn allows(row: &Item) -> Answer {
    let (who, word, space) = (fact_of(row, "who"), &row.state.word, &row.namespace);
    says(match space.as_str() {
        _ if row.state.mark == StatusIcon::Failed => {
            t!("rbac-view-missing-role", role = fact_of(row, "role"), who)
        }
        "" => t!("rbac-view-allowed-everywhere", verb = word, who),
        space => t!("rbac-view-allowed", verb = word, who, space),
    })
}

/// A row for each subject of a binding.
fn row(
    world: &World,
    item: Item,
    space: Option<&Str>,
    role: &RoleRef,
    subjects: &List<api::rbac::v1::Subject>,
) -> Vec<Item> {
    let own = role.name.starts_with("system:")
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
        Some(rules) => (may(rules), StatusIcon::Plain),
        None => ("none", StatusIcon::Failed),
    };
    let each = subjects.iter().enumerate().map(|(i, subject)| {
        let mut row = item.clone();
        row.key = format!("{}#{i}", item.key);
        row.kind = Kind::Binding;
        row.namespace = space.map_or_else(String::new, |space| space.to_string());
        row.rank = i64::from(own || subject.name.starts_with("system:"));
        row.state = state(mark, word);
        row.facts = vec![
            fact("who", subject.name.as_str()),
            fact("what", subject.kind.as_str()),
            fact("role", role.name.as_str()),
            fact("allows", rules.map_or_else(|| t!("rbac-view-no-role").to_owned(), all_of)),
            fact("binding", if space.is_some() { "RoleBinding" } else { "ClusterRoleBinding" }),
            fact(
                "counts",
                space.map_or(t!("rbac-view-all-namespaces").into(), |space| {
                    t!("rbac-view-in-namespace", space)
                }),
            ),
            fact("cluster-wide", rules.map_or("", |rules| beyond(rules))),
            fact("what for", rules.map_or("", |rules| objects(rules, word))),
        ];
        row
    });
    each.collect()
}

/// Everything that rules allow with objects, in three words at most.
fn all_of(rules: &List<PolicyRule>) -> String {
    let all = |list: &List<Str>| list.iter().any(|one| one == "*");
    if rules.iter().any(|rule| all(&rule.verbs) && all(&rule.resources)) {
        return t!("rbac-view-everything").into();
    }
    let has = |verbs: &[&str]| {
        rules.iter().any(|rule| rule.verbs.iter().any(|own| own == "*" || verbs.contains(&&**own)))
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

/// What rules allow that with: pods, if they are among it.
fn objects<'a>(rules: &'a List<PolicyRule>, word: &str) -> &'a str {
    let allow = |rule: &&PolicyRule| may(std::slice::from_ref(*rule)) == word;
    let mut names = rules.iter().filter(allow).flat_map(|rule| &rule.resources).map(Str::as_str);
    let first = names.clone().next().unwrap_or("objects");
    if names.any(|name| name == "pods" || name == "*") { "pods" } else { first }
}

/// The strongest thing that rules allow with what is in no namespace, such as nodes. The list of namespaces does not count:
/// whoever reads anything may read it.
fn beyond(rules: &[PolicyRule]) -> &'static str {
    let is_wide = |name: &Str| {
        let wide = |info: &&api::KindInfo| !info.namespaced && info.plural == name.as_str();
        name == "*" || name != "namespaces" && api::KINDS.iter().any(wide)
    };
    let rules = rules.iter().filter(|rule| rule.resources.iter().any(is_wide));
    let rules: Vec<PolicyRule> = rules.cloned().collect();
    if rules.is_empty() { "" } else { may(&rules) }
}

/// The strongest thing that rules allow with objects.
fn may(rules: &[PolicyRule]) -> &'static str {
    let has = |verb: &str| {
        rules.iter().any(|rule| rule.verbs.iter().any(|own| own == verb || own == "*"))
    };
    match () {
        () if has("delete") || has("deletecollection") => "delete",
        () if has("update") || has("patch") || has("create") => "write",
        () if has("get") || has("list") || has("watch") => "read",
        () => "use",
    }
}
