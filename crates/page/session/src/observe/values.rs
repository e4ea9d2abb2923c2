//! Maps a value on the page (a fact, a table cell or a count in a diagram) to the object field
//! that holds it.

mod counts;
mod state;

use api::Object;
use cluster::Cluster;

/// The field behind each column of kubectl's tables. The file's header describes its format.
const COLUMNS: &str = include_str!("values/columns.txt");
/// Maximum characters of a quoted value.
const VALUE_MAX: usize = 48;
/// The key of the row that applies to all kinds.
const ANY: &str = "*";
/// The field of a column that depends on the object's state.
const DEPENDS_ON_STATE: &str = "?";
/// The field of a column that no field holds.
const COMPUTED: &str = "-";
/// The lists whose items the inspector's summary shows by name.
const LISTS: [&str; 5] = [
    "status.initContainerStatuses",
    "status.containerStatuses",
    "status.addresses",
    "status.allocatable",
    "spec.taints",
];

/// Returns each kind with its row of `columns.txt`.
pub fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = COLUMNS.lines().filter(|line| !line.starts_with('#'));
    let lines = lines.map(|line| line.split_once(' ').unwrap_or((line, "")));
    lines.flat_map(|(kinds, row)| kinds.split(',').map(move |kind| (kind, row)))
}

/// Returns the heading and field of each column in a row.
pub fn columns(row: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    row.split(' ').filter_map(|column| column.split_once('='))
}

/// Returns the kinds whose table could have these headings, most likely first.
pub fn kinds_with<'a>(headings: impl Iterator<Item = &'a str>) -> Vec<&'static str> {
    let wanted = headings.filter(|name| !matches!(*name, "NAMESPACE" | "NAME" | "AGE"));
    let wanted: Vec<String> = wanted.map(|name| name.replace(' ', "-")).collect();

    // The best rows have the longest prefix in common with the headings.
    let shared_count = |row| {
        columns(row).zip(&wanted).take_while(|((heading, _), wanted)| heading == wanted).count()
    };
    let best_count = rows().map(|(_, row)| shared_count(row)).max().unwrap_or(0);

    let mut found: Vec<_> = rows().collect();
    if best_count == 0 {
        found.retain(|(_, row)| wanted.is_empty() && row.is_empty());
    } else {
        found.retain(|(_, row)| shared_count(row) == best_count);
    }
    base::sort::by_key(&mut found, |(_, row)| columns(row).count());
    found.into_iter().map(|(kind, _)| kind).collect()
}

/// Returns the field that a column shows. If that depends on the object's state, returns the
/// heading, which [`resolve_column`] resolves.
pub fn of_column(kind: &str, column: &str) -> Option<&'static str> {
    let column = column.replace(' ', "-");
    let (_, row) = rows().find(|(other, _)| *other == kind)?;
    let (name, field) = columns(row).find(|(name, _)| *name == column)?;
    Some(if field == DEPENDS_ON_STATE { name } else { field })
}

/// Resolves a heading from [`of_column`] to the field that it currently shows. Other fields are
/// returned unchanged.
pub fn resolve_column(object: Option<&Object>, field: &str) -> String {
    match (field, object) {
        ("STATUS", Some(object)) => state::status(object),
        ("RESTARTS", Some(object)) => state::restarts(object),
        ("EXTERNAL-IP", Some(object)) => state::external(object),
        // For a deleted object, the empty path explains the deletion.
        ("STATUS" | "RESTARTS" | "EXTERNAL-IP", None) => String::new(),
        _ => field.into(),
    }
}

/// Returns the object and field that hold a value shown on the page: a summary row, a condition, a
/// container or a count. For a count, `name` is its text, such as `2 of 3`, or `Ready`. Returns
/// `None` if no field holds the value.
pub fn named(cluster: &Cluster, object: &Object, name: &str) -> Option<(Object, String)> {
    let kind = object.info().singular;
    let is_count = counts::numbers(name).count() >= 2;
    if is_count || (name == "Ready" && !matches!(kind, "pod" | "node")) {
        return counts::of(cluster, object, name);
    }

    // The label of a row is capitalized. Any other name is that of an item, such as a container.
    let field = if name.starts_with(char::is_uppercase) {
        let column = name.to_uppercase();
        let known = of_column(kind, &column).or_else(|| of_column(ANY, &column));
        let known = known.map(|field| resolve_column(Some(object), field));
        known.or_else(|| item(object, &LISTS, name)).unwrap_or_else(|| name.into())
    } else {
        let others = ["spec.initContainers", "spec.containers", "status.conditions"];
        item(object, &LISTS, name).or_else(|| item(object, &others, name))?
    };
    (field != COMPUTED).then(|| (object.clone(), field))
}

/// Returns the path of item `name` in the first of `lists` that has one.
fn item(object: &Object, lists: &[&str], name: &str) -> Option<String> {
    let document = object.to_json();
    let mut fields = lists.iter().map(|list| format!("{list}[{name}]"));
    fields
        .find(|field| field.parse::<history::Path>().is_ok_and(|path| path.of(&document).is_some()))
}

/// Formats a field's value for display, truncated to [`VALUE_MAX`] characters. A Secret's is masked.
pub fn shown(kind: &str, path: &str, value: Option<&api::Json>) -> String {
    if value.is_some() && editor::is_masked(kind, path) {
        return editor::MASK.into();
    }
    match value {
        Some(value) => scenario::short(value, VALUE_MAX),
        None => i18n::t!("provenance-unset").into(),
    }
}
