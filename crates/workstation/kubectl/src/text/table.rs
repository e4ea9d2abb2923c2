//! Prints server-side tables (`meta.k8s.io/v1` `Table`).
//!
//! Follows the table printer in `k8s.io/cli-runtime`.
//!
//! Known deviations: none.

use std::fmt::Write as _;

use api::Json;

use super::tab::Tabs;
use crate::json_ext::JsonExt;

/// Options that add or hide columns and headers.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Whether to print the columns of `-o wide`.
    pub wide: bool,
    /// Whether to omit the header row.
    pub no_headers: bool,
    /// Whether to add a NAMESPACE column.
    pub namespaces: bool,
    /// Whether to add a LABELS column.
    pub show_labels: bool,
    /// Labels to show as columns (`-L`).
    pub label_columns: Vec<String>,
    /// The kind to prefix each name with, such as `pod`.
    pub prefix: Option<String>,
    /// Whether to add a column for the watch event type.
    pub events: bool,
}

/// A column that the server has defined.
#[derive(Clone, Debug)]
struct Column {
    name: String,
    /// Whether it is shown only with `-o wide`.
    is_wide: bool,
}

/// Prints successive tables of one kind.
#[derive(Clone, Debug)]
pub struct Printer {
    /// The columns and headers to print.
    pub options: Options,
    tabs: Tabs,
    columns: Vec<Column>,
    has_header: bool,
}

impl Printer {
    /// Creates a printer that has printed no header yet.
    pub fn new(options: Options) -> Printer {
        Printer { options, tabs: Tabs::get(), columns: Vec::new(), has_header: false }
    }

    /// Formats a table's rows, with the header only on the first call. `event` is the type of the
    /// watch event that delivered it.
    pub fn print(&mut self, table: &Json, event: &str) -> String {
        self.columns_of(table);
        let mut text = String::new();
        if !self.has_header && !self.options.no_headers {
            self.header(&mut text);
        }
        self.has_header = true;
        for row in table.list("rows") {
            self.row(row, event, &mut text);
        }
        self.tabs.align(&text)
    }

    /// Records a table's column definitions without printing its rows.
    pub fn columns_of(&mut self, table: &Json) {
        let column = |definition: &Json| Column {
            name: definition.text("name").to_string(),
            is_wide: definition.int("priority") != 0,
        };
        let columns: Vec<_> = table.list("columnDefinitions").iter().map(column).collect();
        if !columns.is_empty() {
            self.columns = columns;
        }
    }

    /// Returns whether anything has been printed.
    pub fn is_started(&self) -> bool {
        self.has_header
    }

    fn header(&self, out: &mut String) {
        let mut cells = Vec::new();
        if self.options.events {
            cells.push("EVENT".to_string());
        }
        if self.options.namespaces {
            cells.push("NAMESPACE".to_string());
        }

        for column in &self.columns {
            if self.options.wide || !column.is_wide {
                cells.push(column.name.to_uppercase());
            }
        }
        for label in &self.options.label_columns {
            let name = label.rsplit('/').next().unwrap_or(label);
            cells.push(name.to_uppercase());
        }
        if self.options.show_labels {
            cells.push("LABELS".to_string());
        }
        let _ = writeln!(out, "{}", cells.join("\t"));
    }

    fn row(&self, row: &Json, event: &str, out: &mut String) {
        let meta = row.look("object.metadata");
        let mut cells = Vec::new();
        if self.options.events {
            cells.push(event.to_string());
        }
        if self.options.namespaces {
            cells.push(meta.text("namespace").to_string());
        }

        for (index, (cell, column)) in row.list("cells").iter().zip(&self.columns).enumerate() {
            if column.is_wide && !self.options.wide {
                continue;
            }
            let text = cell_text(cell);
            match (&self.options.prefix, index) {
                (Some(prefix), 0) => cells.push(format!("{prefix}/{text}")),
                _ => cells.push(text),
            }
        }

        for label in &self.options.label_columns {
            let value = meta.look("labels").get(label).and_then(Json::as_str).unwrap_or("");
            cells.push(value.to_string());
        }
        if self.options.show_labels {
            cells.push(labels(meta.look("labels")));
        }
        let _ = writeln!(out, "{}", cells.join("\t"));
    }
}

fn cell_text(cell: &Json) -> String {
    match cell {
        Json::Str(text) => match text.split_once(['\n', '\r', '\u{c}']) {
            Some((line, _)) => format!("{line}..."),
            None => text.replace('\t', " "),
        },
        Json::Null => String::new(),
        other => other.to_string(),
    }
}

/// Formats labels on one line: `a=b,c=d`, or `<none>`.
pub(crate) fn labels(labels: &Json) -> String {
    let mut pairs: Vec<String> = labels
        .fields()
        .iter()
        .map(|(key, value)| format!("{key}={}", value.as_str().unwrap_or("")))
        .collect();
    base::sort::naturally(&mut pairs);
    if pairs.is_empty() { "<none>".into() } else { pairs.join(",") }
}
