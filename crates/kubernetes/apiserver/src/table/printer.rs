//! Gives in-process callers the table printer, and object counts, without a request per row.

use api::Json;
use api::object::{KindInfo, Object};
use base::{Instant, Str};
use etcd::Range;

use super::{Cx, cells, columns};
use crate::{ApiServer, registry};

/// A column of a kind's table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableColumn {
    /// The heading.
    pub name: Str,
    /// Whether only `kubectl get -o wide` shows the column.
    pub is_wide: bool,
    /// Whether the cells give the time since some event.
    pub is_age: bool,
}

/// Returns the columns of a kind's table.
pub fn table_columns(kind: &'static KindInfo) -> Vec<TableColumn> {
    let column = |name: &str, priority: i64, is_age: bool| TableColumn {
        name: name.into(),
        is_wide: priority > 0,
        is_age,
    };
    match registry::of(kind).and_then(|row| row.custom) {
        Some(custom) => {
            let more = custom.columns.iter().map(|c| column(&c.name, c.priority, c.ty == "date"));
            std::iter::once(column("Name", 0, false)).chain(more).collect()
        }
        None => {
            let ages = ["Age", "Last Seen", "First Seen", "Last Schedule"];
            let all = columns::of(kind.kind);
            all.map(|c| column(c.name, c.priority, ages.contains(&c.name))).collect()
        }
    }
}

/// Returns the text of an object's cells, one for each of [`table_columns`].
pub fn table_cells(now: Instant, object: &Object) -> Vec<Str> {
    let text = |cell: Json| match cell {
        Json::Str(text) => text,
        Json::Null => Str::new(),
        other => other.to_string().into(),
    };
    cells(&Cx { now }, object).into_iter().map(text).collect()
}

impl ApiServer {
    /// Returns the storage version of every kind that can be listed, built-in kinds first.
    pub fn stored_kinds(&self) -> Vec<&'static KindInfo> {
        let rows = registry::rows().iter();
        let listed = rows.filter(|row| row.stored.is_none() && row.verbs.contains(&"list"));
        listed.map(|row| row.info).chain(self.custom_kinds()).collect()
    }

    /// Counts the objects of a kind without visiting each. An empty namespace means all namespaces.
    pub fn count(&self, kind: &'static KindInfo, namespace: &str) -> usize {
        let Some(row) = registry::of(kind) else { return 0 };
        let prefix = if namespace.is_empty() { row.root().into() } else { row.key(namespace, "") };
        self.etcd().store().count(&Range::prefix(prefix))
    }
}
