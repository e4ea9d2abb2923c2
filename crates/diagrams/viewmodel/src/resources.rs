//! The Resources table: the objects of one kind, filtered and sorted, with kubectl's columns.
//!
//! An index of the matching objects is built once per filter and sort column, and then updated
//! from the keys that changed. Cells are rendered only for the rows that the page shows.

mod index;
#[cfg(test)]
mod tests;

use api::object::Key;
use api::selector::Selector;
use api::{KindInfo, Object};
use base::{Instant, Str};
use i18n::t;
use protocol::{Listing, ResourceQuery, ResourceRow, ResourceTable};

use crate::inspect::state_of;
use crate::item::key_of;
use crate::world::World;
use index::{Index, SortValue};

/// The maximum number of rows sent at once.
const ROWS_MAX: u32 = 200;
/// The maximum number of namespaces offered.
const NAMESPACES_MAX: usize = 500;
/// The maximum number of characters in a cell.
const CELL_MAX: usize = 300;
/// The maximum width of a column, in characters.
const WIDTH_MAX: u32 = 56;
/// The heading of the column that `kubectl get -A` adds.
const NAMESPACE: &str = "Namespace";
/// The kinds that come first, and are offered even if they have no objects.
const COMMON: [&str; 14] = [
    "Pod",
    "Deployment",
    "ReplicaSet",
    "StatefulSet",
    "DaemonSet",
    "Job",
    "CronJob",
    "Service",
    "Ingress",
    "ConfigMap",
    "Secret",
    "PersistentVolumeClaim",
    "Node",
    "Namespace",
];

/// Read access to the API server's objects and its table printer.
pub trait TableSource {
    /// Returns the virtual time.
    fn now(&self) -> Instant;
    /// Returns the current revision.
    fn revision(&self) -> i64;
    /// Returns every stored kind once, built-in kinds first.
    fn kinds(&self) -> Vec<&'static KindInfo>;
    /// Counts the objects of a kind. An empty namespace means all namespaces.
    fn count(&self, kind: &'static KindInfo, namespace: &str) -> usize;
    /// Lists the objects of a kind. An empty namespace means all namespaces.
    fn list(&self, kind: &'static KindInfo, namespace: &str) -> Vec<Object>;
    /// Returns one object.
    fn get(&self, kind: &'static KindInfo, key: &Key) -> Option<Object>;
    /// Returns the objects of a kind that were written after a revision, or `None` if unknown.
    fn changed(&self, kind: &'static KindInfo, since: i64) -> Option<Vec<Key>>;
    /// Returns the columns of a kind.
    fn columns(&self, kind: &'static KindInfo) -> Vec<Column>;
    /// Returns an object's text for each column.
    fn cells(&self, object: &Object) -> Vec<Str>;
}

/// A column of `kubectl get`.
#[derive(Clone, Debug)]
pub struct Column {
    /// The heading.
    pub name: Str,
    /// Whether only `-o wide` shows the column.
    pub is_wide: bool,
    /// Whether the cells give the time since some event.
    pub is_age: bool,
}

/// The state of the open table.
#[derive(Default)]
pub struct Resources(Option<Table>);

/// The objects that match one listing, in the order of one column.
struct Table {
    listing: Listing,
    sort_column: String,
    kind: &'static KindInfo,
    namespace: Str,
    selector: Selector,
    /// The words that a row must contain.
    words: Vec<FilterWord>,
    /// The namespace column, followed by the kind's columns.
    columns: Vec<Column>,
    /// The widest cell seen in each column. Widths never shrink, so that scrolling is steady.
    widths: Vec<u32>,
    index: Index,
    /// The revision that `index` reflects.
    revision: Option<i64>,
}

/// A word of the filter.
struct FilterWord {
    /// The word in lowercase.
    text: String,
    /// Whether a part of a cell isn't enough.
    is_whole_cell: bool,
}

impl FilterWord {
    fn matches(&self, cell: &str) -> bool {
        if self.is_whole_cell {
            cell == self.text
        } else {
            cell.to_ascii_lowercase().contains(&self.text)
        }
    }
}

impl Resources {
    /// Returns the rows that `query` asks for.
    pub fn window(
        &mut self,
        query: &ResourceQuery,
        source: &dyn TableSource,
        world: &World,
        now: Instant,
    ) -> ResourceTable {
        let listing = &query.listing;
        let kinds = named_kinds(source);
        let mut window = ResourceTable {
            kinds: offered_kinds(&kinds, listing, source),
            namespaces: (world.keys("Namespace").take(NAMESPACES_MAX))
                .map(|key| key.name.to_string())
                .collect(),
            ..ResourceTable::default()
        };

        let Some((_, kind)) = kinds.iter().find(|(name, _)| *name == listing.kind) else {
            window.error = t!("resources-unknown-kind", kind = listing.kind);
            return window;
        };

        let cached = self.0.take().filter(|table| {
            table.listing == *listing
                && table.sort_column == query.sort_column
                && std::ptr::eq(table.kind, *kind)
        });
        match cached.map_or_else(|| Table::new(query, kind, source, world), Ok) {
            Ok(table) => {
                let table = self.0.insert(table);
                table.update(source);
                table.fill(&mut window, query, source, world, now);
            }
            Err(error) => window.error = error,
        }
        window
    }
}

/// Names each kind. A kind whose name is taken gets its group: `Service.serving.knative.dev`.
fn named_kinds(source: &dyn TableSource) -> Vec<(String, &'static KindInfo)> {
    let mut kinds: Vec<(String, &'static KindInfo)> = Vec::new();
    for info in source.kinds() {
        let is_taken = kinds.iter().any(|(name, _)| name == info.kind);
        let name =
            if is_taken { format!("{}.{}", info.kind, info.group) } else { info.kind.into() };
        kinds.push((name, info));
    }
    kinds
}

/// Returns the common kinds, then the custom kinds and the other kinds that have objects.
fn offered_kinds(
    kinds: &[(String, &'static KindInfo)],
    listing: &Listing,
    source: &dyn TableSource,
) -> Vec<(String, u32)> {
    let mut offered = Vec::new();
    for (name, info) in kinds {
        let count = source.count(info, if info.namespaced { &listing.namespace } else { "" });
        let common = COMMON.iter().position(|common| common == name);
        let is_custom = !api::KINDS.contains(info);
        if count > 0 || common.is_some() || is_custom || *name == listing.kind {
            let rank = common.unwrap_or(if is_custom { COMMON.len() } else { COMMON.len() + 1 });
            offered.push((rank, name, count));
        }
    }
    base::sort::naturally(&mut offered);
    offered.into_iter().map(|(_, name, count)| (name.clone(), count as u32)).collect()
}

impl Table {
    fn new(
        query: &ResourceQuery,
        kind: &'static KindInfo,
        source: &dyn TableSource,
        world: &World,
    ) -> Result<Table, String> {
        let listing = &query.listing;
        let selector = Selector::parse(&listing.selector)
            .map_err(|error| t!("resources-bad-selector", error))?;

        // A node's name matches only itself, so that `node-1` doesn't list the Pods on `node-10`.
        let is_node = |word: &str| world.object("Node", &Key::new("", word)).is_some();
        let words = listing.filter.split_whitespace().map(|word| FilterWord {
            text: word.to_ascii_lowercase(),
            is_whole_cell: kind.kind == "Pod" && is_node(word),
        });

        let mut columns = source.columns(kind);
        columns.insert(0, Column { name: NAMESPACE.into(), is_wide: false, is_age: false });
        Ok(Table {
            listing: listing.clone(),
            sort_column: query.sort_column.clone(),
            kind,
            namespace: if kind.namespaced { listing.namespace.as_str().into() } else { Str::new() },
            selector,
            words: words.collect(),
            widths: columns.iter().map(|column| column.name.chars().count() as u32).collect(),
            columns,
            index: Index::default(),
            revision: None,
        })
    }

    /// Brings the index up to the current revision.
    fn update(&mut self, source: &dyn TableSource) {
        let changed = self.revision.and_then(|since| source.changed(self.kind, since));
        let entries = match changed {
            Some(mut keys) => {
                base::sort::naturally(&mut keys);
                keys.dedup();
                let value = |key: &Key| self.sort_value(&source.get(self.kind, key)?, source);
                keys.into_iter().map(|key| (value(&key), key)).collect()
            }
            None => {
                self.index = Index::default();
                let entry =
                    |object: Object| (self.sort_value(&object, source), Key::of(object.meta()));
                source.list(self.kind, &self.namespace).into_iter().map(entry).collect()
            }
        };
        self.index.update(entries);
        self.revision = Some(source.revision());
    }

    fn cells(&self, object: &Object, source: &dyn TableSource) -> Vec<Str> {
        let mut cells = source.cells(object);
        cells.insert(0, object.namespace().clone());
        cells.resize(self.columns.len(), Str::new());
        cells
    }

    /// Returns the value that an object is sorted by, or `None` if the filters exclude it.
    fn sort_value(&self, object: &Object, source: &dyn TableSource) -> Option<SortValue> {
        let meta = object.meta();
        let is_in_scope = self.namespace.is_empty() || self.namespace == meta.namespace;
        if !is_in_scope || !self.selector.matches(|key| meta.labels.text(key)) {
            return None;
        }

        // Rendering the cells is the costly part, so avoid it where possible.
        let column = self.columns.iter().rposition(|column| column.name == *self.sort_column);
        if column.is_none() && self.words.is_empty() {
            return Some(SortValue::default());
        }
        let cells = self.cells(object, source);
        // Ages change without a write, so they aren't searched.
        let searched = || cells.iter().zip(&self.columns).filter(|(_, column)| !column.is_age);
        if !self.words.iter().all(|word| searched().any(|(cell, _)| word.matches(cell))) {
            return None;
        }
        Some(column.map_or_else(SortValue::default, |at| {
            SortValue::of(&self.columns[at], &cells[at], meta, source.now())
        }))
    }

    /// Renders the requested rows. A window past the end moves back to the last rows.
    fn fill(
        &mut self,
        window: &mut ResourceTable,
        query: &ResourceQuery,
        source: &dyn TableSource,
        world: &World,
        now: Instant,
    ) {
        let has_namespaces = self.kind.namespaced && self.namespace.is_empty();
        let is_shown = |index: &usize| match index {
            0 => has_namespaces,
            _ => query.wide || !self.columns[*index].is_wide,
        };
        let shown: Vec<usize> = (0..self.columns.len()).filter(is_shown).collect();

        let total = self.index.len() as u32;
        let count = query.count.min(ROWS_MAX).min(total);
        window.total = total;
        window.first = query.first.min(total - count);
        for row in window.first..window.first + count {
            let position = if query.descending { total - 1 - row } else { row };
            let key = self.index.key(position as usize);
            let Some(object) = source.get(self.kind, key) else { continue };

            let cells = self.cells(&object, source);
            for (width, cell) in self.widths.iter_mut().zip(&cells) {
                *width = (*width).max(cell.chars().count() as u32);
            }
            window.rows.push(ResourceRow {
                key: key_of(self.kind, key),
                mark: state_of(&object, world, &world.infra, now).mark,
                cells: shown
                    .iter()
                    .map(|index| crate::abbreviate(&cells[*index], CELL_MAX))
                    .collect(),
            });
        }

        let column = |index: usize| {
            (self.columns[index].name.to_string(), self.widths[index].min(WIDTH_MAX))
        };
        window.columns = shown.into_iter().map(column).collect();
    }
}
