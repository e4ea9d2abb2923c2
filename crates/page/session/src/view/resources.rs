//! Serves the Resources table from the displayed cluster's API server.

use api::object::Key;
use api::wire::WatchSpec;
use api::{KindInfo, Object};
use base::{Instant, Str};
use cluster::Cluster;
use protocol::{Message, ResourceQuery, ResourceTable};
use viewmodel::{Column, TableSource};

use crate::observe::source::LOOK_BACK;
use crate::run::Run;

/// The Resources table.
#[derive(Default)]
pub(crate) struct Resources {
    /// The rows that the page asked for, while it shows the table.
    query: Option<ResourceQuery>,
    sent: Option<ResourceTable>,
}

impl Resources {
    /// Opens, changes or closes the table. Returns its rows, if it's open.
    pub fn set_query(
        &mut self,
        query: Option<ResourceQuery>,
        run: Option<&mut Run>,
    ) -> Option<Message> {
        *self = Resources { query, sent: None };

        let run = run?;
        if self.query.is_none() {
            run.views_mut().close_resources();
        }
        self.update(run)
    }

    /// Returns the visible rows, if they have changed.
    pub fn update(&mut self, run: &mut Run) -> Option<Message> {
        let (views, cluster) = run.views_and_cluster();
        let table = views.resources(self.query.as_ref()?, &ClusterTables(cluster));
        if self.sent.as_ref() == Some(&table) {
            return None;
        }

        self.sent = Some(table.clone());
        Some(Message::Resources(Box::new(table)))
    }
}

/// Implements [`TableSource`] for a borrowed cluster.
struct ClusterTables<'a>(&'a Cluster);

impl TableSource for ClusterTables<'_> {
    fn now(&self) -> Instant {
        self.0.now()
    }

    fn revision(&self) -> i64 {
        self.0.server().revision()
    }

    fn kinds(&self) -> Vec<&'static KindInfo> {
        self.0.server().stored_kinds()
    }

    fn count(&self, kind: &'static KindInfo, namespace: &str) -> usize {
        self.0.server().count(kind, namespace)
    }

    fn list(&self, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
        let spec = WatchSpec { namespace: namespace.into(), ..WatchSpec::all(kind) };
        self.0.server().list(&spec).map(|list| list.items).unwrap_or_default()
    }

    fn get(&self, kind: &'static KindInfo, key: &Key) -> Option<Object> {
        self.0.server().get(kind, &key.namespace, &key.name)
    }

    fn changed(&self, kind: &'static KindInfo, since: i64) -> Option<Vec<Key>> {
        let mut keys = Vec::new();
        let mut recorded = 0;
        for write in self.0.server().writes().take_while(|write| write.revision > since) {
            recorded += 1;
            if write.kind.kind == kind.kind {
                keys.push(write.key.clone());
            }
        }

        // Events expire without a recorded write, and old writes are forgotten.
        let is_complete = match kind.kind {
            "Event" => since + recorded == self.revision(),
            _ => (0..=LOOK_BACK as i64).contains(&(self.revision() - since)),
        };
        is_complete.then_some(keys)
    }

    fn columns(&self, kind: &'static KindInfo) -> Vec<Column> {
        let columns = apiserver::table_columns(kind).into_iter();
        columns
            .map(|column| Column {
                name: column.name,
                is_wide: column.is_wide,
                is_age: column.is_age,
            })
            .collect()
    }

    fn cells(&self, object: &Object) -> Vec<Str> {
        apiserver::table_cells(self.0.now(), object)
    }
}
