//! Which field of an object a value on the page is: a line of its YAML, a column of a table, a number of a diagram.

mod counts;
mod state;

use api::Object;
use cluster::Cluster;

use crate::editor::levels;

/// Columns of kubectl's tables and the fields that they show; its head tells how it is read.
const COLUMNS: &str = include_str!("values/columns.txt");
/// The row of facts that objects of several kinds have.
const ANY: &str = "*";
/// The lists whose items a summary calls by their names.
const LISTS: [&str; 5] = [
    "status.initContainerStatuses",
    "status.containerStatuses",
    "status.addresses",
    "status.allocatable",
    "spec.taints",
];

/// Each kind with its columns.
pub fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = COLUMNS.lines().filter(|line| !line.starts_with('#'));
    let lines = lines.map(|line| line.split_once(' ').unwrap_or((line, "")));
    lines.flat_map(|(kinds, row)| kinds.split(',').map(move |kind| (kind, row)))
}

/// The headings of a row with their fields.
pub fn columns(row: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    row.split(' ').filter_map(|column| column.split_once('='))
}

/// The kinds whose table may have these headings, the likeliest first.
pub fn kinds_with<'a>(headings: impl Iterator<Item = &'a str>) -> Vec<&'static str> {
    let own = headings.filter(|name| !matches!(*name, "NAMESPACE" | "NAME" | "AGE"));
    let own: Vec<String> = own.map(|name| name.replace(' ', "-")).collect();
    let shared = |row| columns(row).zip(&own).take_while(|((a, _), b)| a == b).count();
    let most = rows().map(|(_, row)| shared(row)).max().unwrap_or(0);
    let fits = |row: &'static str| match most {
        0 => own.is_empty() && row.is_empty(),
        most => shared(row) == most,
    };
    let mut found: Vec<_> = rows().filter(|(_, row)| fits(row)).collect();
    base::sort::by_key(&mut found, |(_, row)| columns(row).count());
    found.into_iter().map(|(kind, _)| kind).collect()
}

/// The field that a column shows. Where that depends on the state of the object it is the heading, for [`settled`].
pub fn of_column(kind: &str, column: &str) -> Option<&'static str> {
    let (column, (_, row)) = (column.replace(' ', "-"), rows().find(|(its, _)| *its == kind)?);
    let (name, field) = columns(row).find(|(name, _)| *name == column)?;
    Some(if field == "?" { name } else { field })
}

/// A field itself, or that which a heading from [`of_column`] shows of an object now.
pub fn settled(object: Option<&Object>, field: &str) -> String {
    match (field, object) {
        ("STATUS", Some(object)) => state::status(object),
        ("RESTARTS", Some(object)) => state::restarts(object),
        ("EXTERNAL-IP", Some(object)) => state::external(object),
        // Of what is gone there is its end to tell.
        ("STATUS" | "RESTARTS" | "EXTERNAL-IP", None) => String::new(),
        _ => field.into(),
    }
}

/// The field that the page calls so, and the object that has it: a fact of the summary, a condition, a container, or a
/// count on the stage. A count is called by its text, as `2 of 3`, or `Ready`. None where no field holds what is shown.
pub fn named(cluster: &Cluster, object: &Object, name: &str) -> Option<(Object, String)> {
    let kind = object.info().singular;
    if name.contains(" of ") || (name == "Ready" && !matches!(kind, "pod" | "node")) {
        return counts::of(cluster, object, name);
    }
    let field = if name.starts_with(char::is_uppercase) {
        let column = name.to_uppercase();
        let known = of_column(kind, &column).or_else(|| of_column(ANY, &column));
        let known = known.map(|field| settled(Some(object), field));
        known.or_else(|| item(object, &LISTS, name)).unwrap_or_else(|| name.into())
    } else {
        let others = ["spec.initContainers", "spec.containers", "status.conditions"];
        item(object, &LISTS, name).or_else(|| item(object, &others, name))?
    };
    (field != "-").then(|| (object.clone(), field))
}

/// The item of this name in the first of some lists that has one.
fn item(object: &Object, lists: &[&str], name: &str) -> Option<String> {
    let document = object.to_json();
    let mut fields = lists.iter().map(|list| format!("{list}[{name}]"));
    fields
        .find(|field| field.parse::<history::Path>().is_ok_and(|path| path.of(&document).is_some()))
}

/// The field that stands in a line of an object's YAML, from 0: `spec.containers[0].image`.
pub fn of_line(yaml: &str, line: usize) -> String {
    let mut way: Vec<(usize, Step<'_>)> = Vec::new();
    for text in yaml.lines().take(line + 1) {
        for level in levels(text) {
            let is_inner = |(indent, step): &(usize, Step<'_>)| match (level.key, step) {
                // The items of a list may begin in the column of its key.
                (None, Step::Key(_)) => *indent > level.indent,
                (None, Step::Item(_)) => *indent > level.indent,
                (Some(_), _) => *indent >= level.indent,
            };
            while way.last().is_some_and(is_inner) {
                way.pop();
            }
            match (level.key, way.last_mut()) {
                (Some(key), _) => way.push((level.indent, Step::Key(key))),
                (None, Some((_, Step::Item(at)))) => *at += 1,
                (None, _) => way.push((level.indent, Step::Item(0))),
            }
        }
    }
    let mut path = String::new();
    for (_, step) in way {
        match step {
            Step::Key(key) if path.is_empty() => path.push_str(key),
            Step::Key(key) => path.extend([".", key]),
            Step::Item(at) => path.push_str(&format!("[{at}]")),
        }
    }
    path
}

enum Step<'a> {
    Key(&'a str),
    Item(usize),
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_has_a_field() {
        let yaml = "kind: Pod\nspec:\n  containers:\n  - image: a\n    ports:\n    - containerPort: 80\n  - image: b\n  nodeName: c\n";
        let want = [
            "kind",
            "spec",
            "spec.containers",
            "spec.containers[0].image",
            "spec.containers[0].ports",
            "spec.containers[0].ports[0].containerPort",
            "spec.containers[1].image",
            "spec.nodeName",
        ];
        let found: Vec<String> = (0..want.len()).map(|line| of_line(yaml, line)).collect();
        assert_eq!(found, want);
    }
}
