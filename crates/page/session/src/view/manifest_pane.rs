//! Serves the Manifest pane from the displayed cluster. It does nothing while the pane is closed.

mod changes;
mod links;

use std::rc::Rc;

use api::Object;
use base::BTreeMap;
use diagnosis::FieldRef;
use editor::{Authored, Listing, ListingSource, Pair};
use i18n::t;
use protocol::{
    Item, Key, Manifest, ManifestDocument, ManifestLine, ManifestQuery, Message, Model, View,
    YamlToken, object_of,
};

use crate::run::Run;
use crate::workspace::Workspace;
use changes::{Change, LastChange, Preview};

/// Minimum milliseconds between the updates that no command asked for.
const UPDATE_MS: f64 = 500.0;
const DOCUMENTS_MAX: usize = 8;
/// A longer manifest shows only its changes after this many lines.
const LINES_MAX: usize = 600;
/// The most objects of a diagram that lines are linked to.
const DRAWN_MAX: usize = 300;

/// The open Manifest pane.
#[derive(Default)]
pub(super) struct ManifestPane {
    query: ManifestQuery,
    sent: Option<Manifest>,
    /// The wall-clock time, the store's revision and the number of the log at the last update.
    updated_ms: f64,
    revision: i64,
    boots: u32,

    last_change: LastChange,
    preview: Preview,
    listings: Listings,
}

impl ManifestPane {
    pub fn with_query(self, query: ManifestQuery) -> ManifestPane {
        ManifestPane { query, sent: None, ..self }
    }

    /// Returns whether the cluster has changed. While the clock runs, that counts only at intervals.
    pub fn is_outdated(&self, run: &Run, is_playing: bool, wall: f64) -> bool {
        let is_early = is_playing && wall - self.updated_ms < UPDATE_MS;
        run.cluster().server().revision() != self.revision && !is_early
    }

    /// Returns the pane's contents, if they have changed.
    pub fn update(
        &mut self,
        run: &Run,
        boots: u32,
        workspace: &Workspace,
        view: View,
        wall: f64,
    ) -> Option<Message> {
        if boots != self.boots {
            *self = ManifestPane { query: self.query.clone(), boots, ..ManifestPane::default() };
        }

        self.updated_ms = wall;
        self.revision = run.cluster().server().revision();

        let manifest = self.contents(run, workspace, view);
        if self.sent.as_ref() == Some(&manifest) {
            return None;
        }
        self.sent = Some(manifest.clone());
        Some(Message::Manifest(Box::new(manifest)))
    }

    fn contents(&mut self, run: &Run, workspace: &Workspace, view: View) -> Manifest {
        let cluster = run.cluster();
        let mut manifest = Manifest { query: self.query.clone(), ..Manifest::default() };

        let mut drawn_keys: Vec<&str> =
            run.views().drawn(view).map(|item| object_of(&item.key)).collect();
        drawn_keys.dedup();
        let Some(subject) = self.subject(run, view, &drawn_keys) else { return manifest };
        let drawn: Vec<Object> = drawn_keys
            .iter()
            .filter_map(|key| place(run, key)?.get(cluster))
            .take(DRAWN_MAX)
            .collect();

        let pairs = editor::pairs(cluster, &subject, &drawn, self.query.hides_causes);
        let changes = match &self.query.preview {
            Some(line) => self.preview.of(cluster, line).unwrap_or_else(|error| {
                manifest.preview_error = diagnosis::hide_secrets(cluster, error, &subject.key);
                &[]
            }),
            // The diff would point at the lines that a faulty release has changed.
            None if self.query.hides_causes => &[],
            None => self.last_change.of(cluster),
        };

        let documents = Documents {
            query: &self.query,
            run,
            workspace,
            subject: &subject,
            drawn: &drawn,
            pairs: &pairs,
            changes,
        };
        let objects = documents.objects();
        manifest.more = objects.len().saturating_sub(DOCUMENTS_MAX) as u32;
        for place in objects.iter().take(DOCUMENTS_MAX) {
            manifest.documents.push(documents.document(place, &mut self.listings));
        }
        self.listings
            .0
            .retain(|(key, _), _| manifest.documents.iter().any(|document| document.key == *key));

        if self.query.has_editor {
            let mut namespace = subject.key.namespace.clone();
            if namespace.is_empty() {
                (_, namespace) = cluster.terminal_context();
            }
            manifest.editor_fields = editor::fields_of_file(&workspace.front(run).text, &namespace);
        }
        manifest
    }

    /// Chooses the object whose whole manifest is shown.
    fn subject(&self, run: &Run, view: View, drawn: &[&str]) -> Option<FieldRef> {
        let exists =
            |key: &&str| place(run, key).is_some_and(|place| place.get(run.cluster()).is_some());
        let selected = self.query.selected.as_deref().map(viewmodel::object_key_of);
        let selected = selected.as_deref().filter(exists);

        // These diagrams are about a namespace or the cluster, but explain objects of other kinds.
        let explained: &[&str] = match view {
            View::NetworkPolicies => &["networkpolicy"],
            View::Rbac => &["rolebinding", "clusterrolebinding", "role", "clusterrole"],
            _ => &[],
        };
        let subject = run.views().subject().map(Key::as_str);
        let blamed =
            if self.query.hides_causes { None } else { run.views().drawn(view).find_map(blamed) };
        let mut candidates = subject.into_iter().chain(blamed).chain(drawn.iter().copied());
        let featured = candidates.find(|key| {
            key.split_once('/').is_some_and(|(kind, _)| explained.contains(&kind)) && exists(key)
        });

        let shown = run.views().shown(view);

        // The Cluster diagram is about no object, but its summary names one that has a problem.
        let troubled = match view {
            View::Cluster => run.views().worst_problem_key().map(Key::as_str),
            _ => None,
        };

        let keys = [selected, featured, shown.as_deref(), subject, troubled];
        keys.into_iter().find_map(|key| place(run, key?))
    }
}

/// The last listing of each object, with and without a preview.
#[derive(Default)]
struct Listings(BTreeMap<(Key, bool), (ListingSource, Rc<Listing>)>);

impl Listings {
    fn get(&mut self, key: &str, source: ListingSource) -> Rc<Listing> {
        let slot = (key.to_owned(), source.is_preview);
        if let Some((_, listing)) = self.0.get(&slot).filter(|(known, _)| *known == source) {
            return listing.clone();
        }

        let listing = Rc::new(source.list());
        self.0.insert(slot, (source, listing.clone()));
        listing
    }
}

/// What the documents of one update are made from.
struct Documents<'a> {
    query: &'a ManifestQuery,
    run: &'a Run,
    workspace: &'a Workspace,
    subject: &'a FieldRef,
    drawn: &'a [Object],
    pairs: &'a [Pair],
    changes: &'a [Change],
}

impl Documents<'_> {
    /// Lists the subject, the changed objects that belong to the picture, and then the related ones.
    fn objects(&self) -> Vec<FieldRef> {
        let cluster = self.run.cluster();
        let mut related = Vec::new();
        for pair in self.pairs {
            related.extend(place(self.run, &pair.from.object));
            if pair.from.object == self.subject.object() {
                let ends = pair.to.iter().filter_map(|end| place(self.run, &end.object));
                related.extend(ends.filter(|end| {
                    end.get(cluster).is_some_and(|object| !editor::is_from_template(&object))
                }));
            }
        }

        let changed = self.changes.iter().map(|change| change.place.clone()).filter(|place| {
            self.query.preview.is_some()
                || related.contains(place)
                || self
                    .drawn
                    .iter()
                    .any(|object| diagnosis::lookup::is_or_depends_on(cluster, object, place))
        });

        let mut objects = Vec::from_iter(self.subject.get(cluster).map(|_| self.subject.clone()));
        for place in changed.chain(related.clone()) {
            if !objects.contains(&place) {
                objects.push(place);
            }
        }
        objects
    }

    fn document(&self, place: &FieldRef, listings: &mut Listings) -> ManifestDocument {
        let key = place.object();
        let object = place.get(self.run.cluster());
        let source = self.source(place, object.as_ref());
        let has_hidden_values = source.hides_values;
        let is_deleted = source.other.is_none();
        let listing = listings.get(&key, source);

        let is_subject = place == self.subject;
        let ends = links::ends_in(self.pairs, &key);
        let mut lines = if is_subject {
            describe(&listing.lines, place)
        } else if is_deleted {
            let is_identity = |line: &editor::Line| matches!(&*line.path, "kind" | "metadata.name");
            describe(&editor::excerpt(&listing.lines, &is_identity), place)
        } else {
            describe(&links::connecting(&listing.lines, &ends), place)
        };

        let written_count = lines.len();
        if let Some(object) = &object {
            if is_subject && self.query.shows_defaults {
                lines.extend(describe(&listing.defaults(object), place));
            }
            editor::link_copies(
                self.run.cluster(),
                object,
                self.drawn,
                &mut lines[..written_count],
            );
        }
        links::link(&mut lines, &ends, self.query.preview.is_some());

        ManifestDocument {
            key,
            kind: viewmodel::kind_of(place.kind),
            title: title(place),
            file: listing.file.clone(),
            defaults: lines.split_off(written_count),
            lines,
            text: if is_subject { listing.text.clone() } else { None },
            has_hidden_values,
            workload: object.and_then(|object| self.workload(object)),
        }
    }

    fn source(&self, place: &FieldRef, object: Option<&Object>) -> ListingSource {
        let current = object.map(Authored::of);
        let change = self.changes.iter().find(|change| change.place == *place);
        let is_preview = change.is_some() && self.query.preview.is_some();
        let other = match change {
            Some(change) if is_preview => &change.after,
            // The diff ends when something else changes the manifest, such as an autoscaler.
            Some(change) if change.after == current => &change.before,
            _ => &current,
        };

        ListingSource {
            other: other.clone(),
            current,
            is_preview,
            files: if place == self.subject {
                self.workspace.files_naming(place, self.run)
            } else {
                Vec::new()
            },
            hides_values: place.kind.kind == "Secret"
                && self.query.revealed != Some(place.object()),
        }
    }

    /// Returns the key and title of the workload whose template an object comes from.
    fn workload(&self, object: Object) -> Option<(Key, String)> {
        if !editor::is_from_template(&object) {
            return None;
        }

        let own = FieldRef::of(&object, "");
        let top = FieldRef::of(&diagnosis::lookup::top_controller(self.run.cluster(), object), "");
        (top != own).then(|| (top.object(), title(&top)))
    }
}

fn title(place: &FieldRef) -> String {
    format!("{} {}", place.kind.kind, place.key.name)
}

fn describe(lines: &[editor::Line], place: &FieldRef) -> Vec<ManifestLine> {
    let (first, rest) = lines.split_at(lines.len().min(LINES_MAX));
    let changed = rest.iter().filter(|line| line.change.is_some()).take(LINES_MAX);
    let mut shown: Vec<_> =
        first.iter().chain(changed).map(|line| line.describe(place.kind)).collect();

    let count = lines.len() - shown.len();
    if count > 0 {
        let tokens = vec![(YamlToken::Comment, format!("# {}", t!("manifest-more-lines", count)))];
        shown.insert(first.len(), ManifestLine { tokens, ..ManifestLine::default() });
    }
    shown
}

/// Returns the binding or policy that denies the request in a diagram's summary, if this item shows it.
fn blamed(item: &Item) -> Option<&str> {
    match &item.model {
        Model::AccessTable(table) => Some(&table.denied.as_ref()?.0),
        Model::Connection(connection) => {
            let direction = connection.checks.iter().position(|check| check.denied)?;
            Some(&connection.rules.get(direction)?.first()?.object)
        }
        _ => None,
    }
}

fn place(run: &Run, key: &str) -> Option<FieldRef> {
    FieldRef::read(run.cluster(), object_of(key), "").ok()
}
