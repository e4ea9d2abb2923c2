//! The items of etcd's grid: revisions, keys, what each write stored, and the API server's watches.

use api::Object;
use api::core::v1::{ConfigMap, Event, Pod};
use apiserver::ApiServer;
use apiserver::ledger::WriteRecord;
use base::{BTreeMap, Str};
use cluster::Cluster;
use i18n::t;
use protocol::model::inside::etcd::{KEY_SPACE, Part, Revision, Row, Value};
use protocol::{Item, Kind, StatusIcon};

use super::columns::Selection;
use super::{PREFIX, model, path_of};
use crate::item::{fact, key_of, linked, plain, reference, state};
use crate::words::replicas;

/// The most characters of a name or a value that are drawn.
const DRAWN_MAX: usize = 16;
/// The most revisions that are searched for a Lease's next renewal.
const RENEWAL_SEARCH_MAX: i64 = 500;

/// Returns the key space, the columns, the rows and the values.
pub fn items(cluster: &Cluster, selection: &Selection<'_>) -> Vec<Item> {
    let server = cluster.server();
    let registered = selection.kind.and_then(apiserver::registry::of);
    let prefix = registered.map_or(PREFIX.into(), |row| format!("{PREFIX}{}/", row.prefix));

    let mut key_space = plain(KEY_SPACE, Kind::Object, &prefix);
    key_space.facts = vec![fact(t!("etcd-fact-current"), server.revision().to_string())];
    let mut items = vec![key_space];
    items.extend((0..selection.columns.len()).map(|column| revision(selection, column)));

    let mut keys: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (column, write) in selection.columns.iter().enumerate() {
        keys.entry(path_of(write.kind, &write.key)).or_default().push(column);
    }

    for ((path, columns), index) in keys.iter().zip(0..) {
        let write = selection.columns[columns[0]];
        let folder = path.strip_prefix(&prefix).unwrap_or(path).trim_end_matches(|c| c != '/');
        let first_segment = folder.split_inclusive('/').next().unwrap_or_default();
        let row = Row {
            row: index,
            folders: vec![folder.into(), first_segment.into()],
            exists: existence(server, write, &selection.columns),
        };

        let key = row_item(server, write, path, row);
        let values = columns.iter().map(|column| value(server, &selection.columns, *column, &key));
        let values: Vec<Item> = values.collect();
        items.push(key);
        items.extend(values);
    }
    items
}

/// Returns the API server's watch on each resource in the columns. It keeps none on Events.
pub fn watches(selection: &Selection<'_>) -> Vec<Item> {
    let mut watches = BTreeMap::new();
    for (write, column) in
        selection.columns.iter().zip(0..).filter(|(it, _)| it.kind.kind != "Event")
    {
        let resource = write.kind.plural;
        let item = Item {
            spoken: t!("etcd-watch", resource),
            state: state(StatusIcon::Plain, t!("etcd-revision", revision = write.revision)),
            model: model(Part::Watch(column)),
            ..plain(&format!("part/kube-apiserver#watch-{resource}"), Kind::Object, resource)
        };

        // The watch stays at the shown write, so that its event is seen.
        let is_shown = selection.shown.is_some_and(|shown| shown.revision == write.revision);
        if is_shown || !watches.get(resource).is_some_and(|(_, is_shown)| *is_shown) {
            watches.insert(resource, (item, is_shown));
        }
    }
    watches.into_values().map(|(item, _)| item).collect()
}

fn revision(selection: &Selection<'_>, column: usize) -> Item {
    let write = selection.columns[column];
    let number = write.revision;
    let previous = column.checked_sub(1).map(|previous| selection.columns[previous].revision);
    let left_out = previous.map_or(0, |previous| number - previous - 1);

    let mut facts = vec![
        fact(t!("etcd-fact-key"), path_of(write.kind, &write.key)),
        fact(t!("etcd-fact-author"), write.cause.actor.as_str()),
    ];
    if left_out > 0 {
        facts.push(fact(t!("etcd-fact-left-out"), left_out.to_string()));
    }

    let revision = Revision {
        column: column as u8,
        is_shown: selection.shown.is_some_and(|shown| shown.revision == number),
        follows_gap: left_out > 0,
        author: write.cause.actor.to_string(),
    };
    Item {
        spoken: t!("etcd-revision", revision = number),
        rank: number,
        facts,
        model: model(Part::Revision(revision)),
        ..plain(&format!("part/etcd#revision-{number}"), Kind::Object, &number.to_string())
    }
}

fn row_item(server: &ApiServer, write: &WriteRecord, path: &str, row: Row) -> Item {
    let mut item = Item {
        name: path.into(),
        spoken: t!("etcd-key", path),
        model: model(Part::Key(row)),
        ..plain(&format!("part/etcd#key-{path}"), Kind::Object, &write.key.name)
    };

    let object = key_of(write.kind, &write.key);
    let exists = server.get(write.kind, &write.key.namespace, &write.key.name).is_some();
    if exists && reference(&object).is_some() {
        item.facts.push(linked(write.kind.kind, write.key.to_string(), object));
    }
    item
}

/// Shortens a value for a cell in the middle, because generated names differ at the end.
pub fn shorten(text: &str) -> String {
    const START: usize = 8;
    const END: usize = 5;

    let chars: Vec<char> = text.chars().collect();
    if chars.len() <= DRAWN_MAX {
        return text.into();
    }
    let start = chars[..START].iter();
    start.chain(&['…']).chain(&chars[chars.len() - END..]).collect()
}

/// What etcd had under a key at some revision.
enum Version {
    Stored(Object),
    Absent,
    /// The revision has been compacted.
    Unknown,
}

impl Version {
    /// Reads the key of a write at a revision.
    fn at(server: &ApiServer, write: &WriteRecord, revision: i64) -> Version {
        let namespace = &write.key.namespace;
        let name = &write.key.name;
        match server.get_at(write.kind, namespace, name, revision) {
            Ok(object) => object.map_or(Version::Absent, Version::Stored),
            // Compaction keeps each key's current version.
            Err(_) => server
                .get(write.kind, namespace, name)
                .filter(|object| revision_of(object) <= revision)
                .map_or(Version::Unknown, Version::Stored),
        }
    }

    fn object(&self) -> Option<&Object> {
        match self {
            Version::Stored(object) => Some(object),
            _ => None,
        }
    }
}

fn revision_of(object: &Object) -> i64 {
    object.meta().resource_version.parse().unwrap_or_default()
}

fn existence(server: &ApiServer, write: &WriteRecord, columns: &[&WriteRecord]) -> Vec<bool> {
    let revisions = columns.iter().map(|column| column.revision);
    let revisions = [columns[0].revision - 1].into_iter().chain(revisions);
    revisions.map(|revision| Version::at(server, write, revision).object().is_some()).collect()
}

/// Returns whether a write's value is still the current one at a later revision.
fn lasts_until(server: &ApiServer, write: &WriteRecord, revision: i64) -> bool {
    // The simulator doesn't store every renewal of a node's Lease, but it logs them all.
    if write.kind.kind == "Lease" {
        let mut later = (write.revision + 1..=revision).filter_map(|it| server.cause_of(it));
        return revision - write.revision <= RENEWAL_SEARCH_MAX
            && !later.any(|other| other.kind == write.kind && other.key == write.key);
    }
    Version::at(server, write, revision)
        .object()
        .is_some_and(|it| revision_of(it) == write.revision)
}

fn value(server: &ApiServer, columns: &[&WriteRecord], column: usize, row: &Item) -> Item {
    let write = columns[column];
    let before = Version::at(server, write, write.revision - 1);
    let after = Version::at(server, write, write.revision);

    let later = columns[column + 1..].iter();
    let span = match after {
        Version::Absent => 0,
        _ => 1 + later.take_while(|later| lasts_until(server, write, later.revision)).count(),
    };
    let Effect { captions, replaced } = effect(write, &before, &after);

    let key = format!("part/etcd#value-{}", write.revision);
    let mut item = plain(&key, Kind::Object, &captions[0]);
    item.parent = Some(row.key.clone());
    item.state.word = t!("etcd-revision", revision = write.revision);
    if !replaced.is_empty() {
        item.facts.push(fact(t!("etcd-fact-replaced"), &replaced));
    }

    let value = Value { column: column as u8, span: span as u8, captions, replaced };
    Item { model: model(Part::Value(value)), ..item }
}

/// What a write did. See [`Value`].
struct Effect {
    captions: Vec<String>,
    replaced: String,
}

impl Effect {
    fn of(captions: &[&str]) -> Effect {
        Effect { captions: captions.iter().map(|&it| it.into()).collect(), replaced: String::new() }
    }
}

/// Describes a write. The only data that this quotes is a ConfigMap's, never a Secret's.
fn effect(write: &WriteRecord, before: &Version, after: &Version) -> Effect {
    let is_heartbeat = write.kind.kind == "Lease" && write.key.namespace == "kube-node-lease";
    let general = match (before, after) {
        (_, Version::Absent) => return Effect::of(&[t!("etcd-deleted")]),
        (Version::Absent, _) => t!("etcd-created"),
        _ if is_heartbeat && write.cause.actor == "kubelet" && write.verb == "update" => {
            t!("etcd-renewed")
        }
        _ if write.verb == "status" => t!("etcd-status"),
        (Version::Stored(_), Version::Stored(_)) => t!("etcd-updated"),
        _ => return Effect::of(&[t!("etcd-written")]),
    };

    let new = if is_heartbeat { None } else { after.object() };
    let specific = new.and_then(|new| match before {
        Version::Stored(old) => update(old, new),
        Version::Absent => creation(new),
        Version::Unknown => None,
    });
    let mut effect = specific.unwrap_or(Effect::of(&[]));
    effect.captions.push(general.into());
    effect
}

fn creation(new: &Object) -> Option<Effect> {
    if let Some(event) = new.get::<Event>() {
        return Some(Effect::of(&[&event.reason]));
    }
    let (key, value) = new.get::<ConfigMap>()?.data.iter().next()?;
    entry(key, None, value)
}

fn update(old: &Object, new: &Object) -> Option<Effect> {
    if old.meta().deletion_timestamp.is_none() && new.meta().deletion_timestamp.is_some() {
        return Some(Effect::of(&[t!("etcd-marked-for-deletion"), t!("etcd-marked")]));
    }
    if let Some((old, new)) = old.get::<ConfigMap>().zip(new.get::<ConfigMap>())
        && let Some((key, value)) =
            new.data.iter().find(|(key, value)| old.data.get(key) != Some(value))
    {
        return entry(key, old.data.get(key), value);
    }
    if let Some((old, new)) = old.get::<Pod>().zip(new.get::<Pod>())
        && old.spec.node_name != new.spec.node_name
    {
        return Some(Effect::of(&[
            &t!("etcd-bound-to", node = shorten(&new.spec.node_name)),
            t!("etcd-bound"),
        ]));
    }
    if let Some((old, new)) = replicas(old).zip(replicas(new)).filter(|(old, new)| old != new) {
        let captions = vec![format!("replicas: {new}"), t!("etcd-scaled").into()];
        return Some(Effect { captions, replaced: format!("replicas: {old}") });
    }
    (old.meta().labels != new.meta().labels).then(|| Effect::of(&[t!("etcd-labeled")]))
}

/// Describes a ConfigMap's entry, if its value is short enough to draw.
fn entry(key: &str, old: Option<&Str>, new: &str) -> Option<Effect> {
    let is_short = |value: &str| (1..=DRAWN_MAX).contains(&value.len()) && !value.contains('\n');
    let line = |value: &str| format!("{}: {value}", shorten(key));

    let replaced = old.filter(|old| is_short(old)).map(|old| line(old)).unwrap_or_default();
    is_short(new).then(|| Effect { captions: vec![line(new), new.into()], replaced })
}
