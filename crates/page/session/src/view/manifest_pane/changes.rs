//! Finds what a command changes, from the API server's record of writes.
//!
//! A preview runs the command on a fork, and reads the same record there.

use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{BTreeMap, Duration, Instant};
use cluster::{Cluster, Command};
use diagnosis::FieldRef;
use editor::Authored;

use crate::observe::source::LOOK_BACK;

/// The most writes of one command that are examined.
const WRITES_MAX: usize = 200;
/// How long a previewed command may take to write, and how many simulator events.
const PREVIEW_TIME_MAX: Duration = Duration::secs(2);
const PREVIEW_EVENTS_MAX: usize = 2_000;

/// An object before and after a command. `None` means that it doesn't exist, or is being deleted.
pub struct Change {
    pub place: FieldRef,
    pub before: Option<Authored>,
    pub after: Option<Authored>,
}

/// The fields that the user's last command changed. They are kept here, because etcd compacts its history.
#[derive(Default)]
pub struct LastChange {
    /// The revision and time of the command's last write.
    written: Option<(i64, Instant)>,
    changes: Vec<Change>,
}

impl LastChange {
    pub fn of(&mut self, cluster: &Cluster) -> &[Change] {
        let last = crate::observe::actions::writes(cluster).next();
        let written = last.map(|write| (write.revision, write.time));
        if written != self.written {
            self.written = written;
            self.changes =
                last.map(|write| changes(cluster, write.cause.trigger)).unwrap_or_default();
            self.changes.retain(|change| change.before.is_some() && change.after.is_some());
        }
        &self.changes
    }
}

/// The result of the command that was previewed last.
#[derive(Default)]
pub struct Preview {
    line: String,
    revision: i64,
    changes: Vec<Change>,
    error: Option<String>,
}

impl Preview {
    /// Returns what a command line would change, or the output with which it would fail.
    pub fn of(&mut self, cluster: &Cluster, line: &str) -> Result<&[Change], &str> {
        if self.line != line || self.revision != cluster.server().revision() {
            *self = Preview::run(cluster, line);
        }
        self.error.as_deref().map_or(Ok(&self.changes), Err)
    }

    fn run(cluster: &Cluster, line: &str) -> Preview {
        let revision = cluster.server().revision();
        let session = cluster.sessions();
        let mut fork = cluster.clone();
        fork.command(Command::Terminal(line.into()));
        let trigger = Trigger::Command(fork.log().len() as u32);

        // With several etcd members, writes take time.
        let mut text = String::new();
        let mut code = None;
        for _ in 0..PREVIEW_EVENTS_MAX {
            for output in fork.take_printed().iter().filter(|output| output.session == session) {
                text += &output.text;
                code = code.or(output.done);
            }
            if code.is_some() || !fork.step_before(cluster.now() + PREVIEW_TIME_MAX) {
                break;
            }
        }

        let has_failed = code.is_some_and(|code| code != 0);
        let error = has_failed.then(|| protocol::output::plain_text(&text).trim().to_owned());
        Preview { line: line.into(), revision, changes: changes(&fork, trigger), error }
    }
}

fn changes(cluster: &Cluster, trigger: Trigger) -> Vec<Change> {
    let writes = cluster.server().writes().take(LOOK_BACK);
    let mut by_object: BTreeMap<_, Vec<&WriteRecord>> = BTreeMap::new();
    for write in writes.filter(|write| write.cause.trigger == trigger).take(WRITES_MAX) {
        by_object.entry((write.kind.kind, &write.key)).or_default().push(write);
    }

    by_object.values().filter_map(|writes| change_of(cluster, writes)).collect()
}

/// Returns the net effect of some writes to one object, which are listed newest first.
fn change_of(cluster: &Cluster, writes: &[&WriteRecord]) -> Option<Change> {
    let WriteRecord { kind, key, revision, .. } = writes.first()?;
    // The record's version of the kind may not be the one that kubectl shows.
    let place = FieldRef::read(cluster, &viewmodel::key_of(kind, key), "").ok()?;
    let version_at = |revision: i64| {
        let object =
            cluster.server().get_at(place.kind, &key.namespace, &key.name, revision).ok()?;
        let object = object.filter(|object| object.meta().deletion_timestamp.is_none());
        Some(object.as_ref().map(Authored::of))
    };

    let before = version_at(writes.last()?.revision - 1)?;
    let after = version_at(*revision)?;
    let has_changed =
        before.as_ref().map(|before| &before.fields) != after.as_ref().map(|after| &after.fields);
    has_changed.then_some(Change { place, before, after })
}
