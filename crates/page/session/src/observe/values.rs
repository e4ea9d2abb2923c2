//! Maps a value on the page (a fact, a table cell or a count in a diagram) to the object field
//! that holds it.

mod counts;
mod state;

use api::{Json, Object};
use cluster::Cluster;

use self::state::StateColumn;

/// The field behind each column of kubectl's tables. The file's header describes its format.
const COLUMNS: &str = include_str!("values/columns.txt");
/// Maximum characters of a quoted value.
const VALUE_MAX: usize = 48;
/// The key of the row that applies to all kinds.
const ANY: &str = "*";
/// The lists whose items the inspector's summary shows by name.
const LISTS: [&str; 5] = [
    "status.initContainerStatuses",
    "status.containerStatuses",
    "status.addresses",
    "status.allocatable",
    "spec.taints",
];

/// The field that a column of a kubectl table shows.
#[derive(Clone, Copy)]
pub enum Field {
    /// The path of a field, or the type of a condition.
    Path(&'static str),
    /// The field depends on the object's state.
    DependsOnState(StateColumn),
    /// No field holds the value.
    Computed,
}

impl Field {
    /// Parses the field of a `HEADING=field` entry in `columns.txt`.
    fn parse(heading: &str, text: &'static str) -> Field {
        match text {
            "?" => {
                let column = StateColumn::from_heading(heading);
                Field::DependsOnState(column.expect("every `?` in columns.txt is a StateColumn"))
            }
            "-" => Field::Computed,
            path => Field::Path(path),
        }
    }

    /// Returns the text for [`protocol::Mention::field`]. The page sends it back when the user
    /// clicks the cell, and [`resolve_column`] reads it.
    pub fn link_text(self) -> &'static str {
        match self {
            Field::Path(path) => path,
            Field::DependsOnState(column) => column.heading(),
            Field::Computed => "-",
        }
    }
}

/// A column of a kubectl table.
pub struct Column {
    /// The heading, with dashes in place of spaces.
    pub heading: &'static str,
    pub field: Field,
}

/// One kind's row of `columns.txt`.
pub struct Row {
    /// The kind's singular name, or [`ANY`].
    pub kind: &'static str,
    /// The `HEADING=field` entries, separated by spaces.
    entries: &'static str,
}

impl Row {
    /// Returns the columns in the order in which kubectl prints them.
    pub fn columns(&self) -> impl Iterator<Item = Column> {
        let entries = self.entries.split(' ').filter_map(|entry| entry.split_once('='));
        entries.map(|(heading, text)| Column { heading, field: Field::parse(heading, text) })
    }
}

/// Returns a row for each kind in `columns.txt`.
pub fn rows() -> impl Iterator<Item = Row> {
    let lines = COLUMNS.lines().filter(|line| !line.starts_with('#'));
    let lines = lines.map(|line| line.split_once(' ').unwrap_or((line, "")));
    lines.flat_map(|(kinds, entries)| kinds.split(',').map(move |kind| Row { kind, entries }))
}

/// Returns the kinds whose table could have these headings, most likely first.
pub fn kinds_with<'a>(headings: impl Iterator<Item = &'a str>) -> Vec<&'static str> {
    let wanted = headings.filter(|name| !matches!(*name, "NAMESPACE" | "NAME" | "AGE"));
    let wanted: Vec<String> = wanted.map(|name| name.replace(' ', "-")).collect();

    // The best rows have the longest prefix in common with the headings.
    let shared_count = |row: &Row| {
        let pairs = row.columns().zip(&wanted);
        pairs.take_while(|(column, heading)| column.heading == heading.as_str()).count()
    };
    let best_count = rows().map(|row| shared_count(&row)).max().unwrap_or(0);

    let mut found: Vec<_> = rows().collect();
    if best_count == 0 {
        found.retain(|row| wanted.is_empty() && row.entries.is_empty());
    } else {
        found.retain(|row| shared_count(row) == best_count);
    }
    base::sort::by_key(&mut found, |row| row.columns().count());
    found.into_iter().map(|row| row.kind).collect()
}

/// Returns the field that the column with this heading shows in the table of `kind`.
pub fn of_column(kind: &str, heading: &str) -> Option<Field> {
    let heading = heading.replace(' ', "-");
    let row = rows().find(|row| row.kind == kind)?;
    let column = row.columns().find(|column| column.heading == heading)?;
    Some(column.field)
}

/// Resolves the text of a [`protocol::Value::Field`] to a path. The heading of a [`StateColumn`]
/// becomes the field that it currently shows, and any other text is returned unchanged.
pub fn resolve_column(object: Option<&Object>, text: &str) -> String {
    let Some(column) = StateColumn::from_heading(text) else { return text.into() };
    match object {
        Some(object) => column.resolve(object),
        // The empty path stands for the whole object, so it explains the deletion.
        None => String::new(),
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
        of_summary_row(object, name)?
    } else {
        of_item(object, name)?
    };
    Some((object.clone(), field))
}

/// Returns the field behind a row of the inspector's summary, or `None` if its value is computed.
fn of_summary_row(object: &Object, label: &str) -> Option<String> {
    let heading = label.to_uppercase();
    let field = of_column(object.info().singular, &heading).or_else(|| of_column(ANY, &heading));

    match field {
        Some(Field::Path(path)) => Some(path.into()),
        Some(Field::DependsOnState(column)) => Some(column.resolve(object)),
        Some(Field::Computed) => None,
        // The label names a list item, such as `InternalIP`, or else a condition.
        None => Some(item(object, &LISTS, label).unwrap_or_else(|| label.into())),
    }
}

/// Returns the path of the container, taint or other list item that has this name.
fn of_item(object: &Object, name: &str) -> Option<String> {
    let other_lists = ["spec.initContainers", "spec.containers", "status.conditions"];
    item(object, &LISTS, name).or_else(|| item(object, &other_lists, name))
}

/// Returns the path of item `name` in the first of `lists` that has one.
fn item(object: &Object, lists: &[&str], name: &str) -> Option<String> {
    let document = object.to_json();
    let mut fields = lists.iter().map(|list| format!("{list}[{name}]"));
    fields
        .find(|field| field.parse::<history::Path>().is_ok_and(|path| path.of(&document).is_some()))
}

/// Leaves out the common start of two texts if [`shown`] would otherwise cut them before they differ.
pub fn differing_parts(before: &Json, after: &Json) -> [Json; 2] {
    let (Some(old), Some(new)) = (before.as_str(), after.as_str()) else {
        return [before.clone(), after.clone()];
    };

    // Half of what is shown comes before the difference.
    let common = old.chars().zip(new.chars()).take_while(|(a, b)| a == b).count();
    let is_short = old.chars().count().max(new.chars().count()) <= VALUE_MAX;
    if is_short || common <= VALUE_MAX / 2 {
        return [before.clone(), after.clone()];
    }
    [old, new].map(|text| {
        let rest = text.chars().skip(common - VALUE_MAX / 2);
        Json::from(String::from_iter(std::iter::once('…').chain(rest)).as_str())
    })
}

/// Formats a field's value for display, truncated to [`VALUE_MAX`] characters. A Secret's is masked.
pub fn shown(kind: &str, path: &str, value: Option<&Json>) -> String {
    if value.is_some() && editor::is_masked(kind, path) {
        return editor::MASK.into();
    }
    match value {
        Some(value) => scenario::short(value, VALUE_MAX),
        None => i18n::t!("provenance-unset").into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(before: &str, after: &str, want: [&str; 2]) {
        let parts = differing_parts(&before.into(), &after.into());
        assert_eq!(parts.map(|part| shown("ConfigMap", "data.file", Some(&part))), want);
    }

    #[test]
    fn short_values_are_shown_whole() {
        check("nginx:1.27", "nginx:1.28", ["nginx:1.27", "nginx:1.28"]);
    }

    #[test]
    fn long_values_are_shown_where_they_differ() {
        check(
            "server { listen 80; location / { proxy_pass http://web:8080; } }",
            "server { listen 80; location / { proxy_pass http://web; } }",
            ["… { proxy_pass http://web:8080; } }", "… { proxy_pass http://web; } }"],
        );
    }
}
