//! Keeps etcd's snapshots, and gives the cluster the data of the directory that etcd's static Pod starts with.
//!
//! When etcd stops, its keys are saved and its database file names them. When it starts with a
//! different database, the store is replaced. The files are described in [`runtime::etcd_files`].
//!
//! Known deviations:
//! - Revisions never go backward, because the history of a run is ordered by them. A restore writes
//!   each difference at a new revision, so no client is left with a stale cache, as can happen
//!   upstream without `--bump-revision`.
//! - A data directory that was copied while etcd ran can't be used. If the copy kept its file times
//!   and the original is gone when etcd stops, it counts as moved.
//! - etcd doesn't notice changes to its directory while it runs.
//! - Restored leases keep their expiry times, and restored Events get a new hour.
//! - With an empty directory, kubelets register their Nodes again without being restarted.

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use api::Object;
use base::{Instant, Str};
use runtime::components::Flags;
use runtime::etcd_files::{DATABASE_PATH, EtcdFile, Summary, WAL_PATH, write_data_directory};
use runtime::machine::HOST;
use runtime::{Container, Sandbox};
use shell::Files;
use shell::files::{Node, Tree, join};
use terminal::programs::UserKeys;

use crate::{Body, Cluster, ComponentKind, Pid};

/// The data directory in etcd's original manifest.
const DEFAULT_DIRECTORY: &str = "/var/lib/etcd";
/// The number of snapshots and closed databases whose keys are kept.
const SAVED_MAX: usize = 50;
/// What etcd logs when its data directory has no member yet.
const EMPTY_START_LINE: &str =
    r#"{"level":"info","msg":"starting an etcd server","member-initialized":false}"#;

/// The saved contents of etcd, and the state of its data directory. They outlive a replaced cluster,
/// as the user's files do.
#[derive(Clone, Default)]
pub(crate) struct EtcdData {
    /// Oldest first.
    saved: VecDeque<(Summary, Rc<Contents>)>,
    /// The ID of the etcd container that is serving.
    container: Option<Str>,
    database: Database,
    /// How often a database has been opened.
    opened: u64,
    /// When a database was last closed.
    pub closed_at: Instant,
    /// What happened, if etcd last started without data.
    pub loss: Option<Str>,
}

/// All keys at one moment.
struct Contents {
    objects: Vec<Object>,
    user_keys: UserKeys,
}

/// The database that the cluster's store belongs to.
#[derive(Clone, Default)]
enum Database {
    /// It's open, but in no directory of a node.
    #[default]
    Ephemeral,
    /// It's open, and this file on the control plane node.
    Open { path: String, file: Node },
    /// etcd has stopped, with these contents.
    Closed(Summary),
}

/// What etcd found in its data directory.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Opened {
    Empty,
    Existing,
}

impl EtcdData {
    /// Returns whether the keys of a snapshot or a closed database are still kept.
    pub fn has(&self, summary: Summary) -> bool {
        self.contents(summary).is_some()
    }

    /// Returns whether etcd has stopped and not started again.
    pub fn is_closed(&self) -> bool {
        matches!(self.database, Database::Closed(_))
    }

    /// Forgets the etcd of the cluster that a new one replaces.
    pub fn detach(&mut self) {
        self.container = None;
        self.loss = None;
        self.database = Database::Ephemeral;
    }

    fn contents(&self, summary: Summary) -> Option<&Rc<Contents>> {
        self.saved.iter().find(|(known, _)| *known == summary).map(|(_, contents)| contents)
    }
}

impl Cluster {
    /// Keeps the current keys, and returns the summary that identifies them.
    pub(crate) fn save_etcd(&mut self) -> Summary {
        self.pause_skipping();
        let objects = self.server.stored_objects();
        let summary = Summary {
            hash: self.trace_hash().wrapping_add(self.user_keys.writes()) as u32,
            revision: self.server.revision(),
            keys: (objects.len() + self.user_keys.key_count()) as u32,
        };

        if !self.etcd_data.has(summary) {
            let contents = Contents { objects, user_keys: self.user_keys.clone() };
            let saved = &mut self.etcd_data.saved;
            saved.push_back((summary, Rc::new(contents)));
            if saved.len() > SAVED_MAX {
                saved.pop_front();
            }
        }
        summary
    }

    /// Creates the data directory of a new control plane node.
    pub(crate) fn create_etcd_directory(&mut self, pid: Pid) {
        self.mark_in_use(pid, DEFAULT_DIRECTORY).expect("a new node has room for etcd");
    }

    /// Closes the database when etcd's container stops, and opens one when a container starts.
    pub(crate) fn follow_etcd_container(&mut self, pid: Pid) {
        let id = self.etcd_container().map(|(_, _, container)| container.id.clone());
        if id == self.etcd_data.container {
            return;
        }

        self.etcd_data.container = id;
        self.close_database(pid);

        let Some((uid, sandbox, container)) = self.etcd_container() else { return };
        let directory = host_directory(sandbox, container);
        let uid = uid.clone();
        let pod = sandbox.name.clone();
        let reason = match self.open_database(pid, directory.as_deref()) {
            Ok(opened) => return self.report_start(pid, &uid, opened, directory.as_deref()),
            Err(reason) => reason,
        };

        let now = self.now;
        let line =
            format!(r#"{{"level":"fatal","msg":"failed to open database","error":{reason:?}}}"#);
        self.etcd_data.container = None;
        self.processes.with_kubelet(pid, |kubelet| {
            let machine = kubelet.containers_at(now);
            machine.with_container(&uid, 0, now, |container, _| container.log.line(now, line));
            kubelet.crash(now, "kube-system", &pod, "", 1);
        });
    }

    /// Explains in etcd's log and on its Pod that it has started without data, if it has.
    fn report_start(&mut self, pid: Pid, uid: &Str, opened: Opened, directory: Option<&str>) {
        let assumption = (opened == Opened::Empty).then(|| {
            let cause = match directory {
                Some(directory) => format!("{directory} on the node had no database"),
                None => "--data-dir isn't in a hostPath volume".into(),
            };
            format!(
                "etcd started with an empty data directory, so all earlier objects are gone: {cause}. \
                 The simulator assumes that the kubelets were restarted, so their Nodes are back."
            )
        });

        self.etcd_data.loss = assumption.as_deref().map(Str::from);

        let now = self.now;
        self.processes.with_kubelet(pid, |kubelet| {
            kubelet.set_static_pod_assumption(uid, assumption);
            if opened == Opened::Empty {
                let machine = kubelet.containers_at(now);
                machine.with_container(uid, 0, now, |container, _| {
                    container.log.line(now, EMPTY_START_LINE.to_string())
                });
            }
        });
    }

    /// Returns the UID, sandbox and container of etcd's static Pod, if it's serving.
    fn etcd_container(&self) -> Option<(&Str, &Sandbox, &Container)> {
        if !self.static_pod_serves("etcd") {
            return None;
        }

        let machine = self.kubelet(self.control_plane())?.runtime();
        machine.pods().find_map(|(uid, sandbox)| {
            let node = sandbox.name.strip_prefix("etcd-")?;
            let container = machine.container(uid, 0).filter(|container| container.running())?;
            let is_etcd =
                sandbox.namespace == "kube-system" && self.control_plane().as_str() == node;
            is_etcd.then_some((uid, sandbox, container))
        })
    }

    /// Saves the keys, and records in the database file which they are.
    fn close_database(&mut self, pid: Pid) {
        if self.etcd_data.is_closed() {
            return;
        }

        let summary = self.save_etcd();
        self.etcd_data.closed_at = self.now;
        let database = std::mem::replace(&mut self.etcd_data.database, Database::Closed(summary));
        let Database::Open { path, file } = database else { return };

        self.with_host_files(pid, |files| {
            // A process keeps writing to an open file that is moved.
            let is_in_place = files.node(&path).is_some_and(|node| node.text() == file.text());
            let moved = || files.own.iter().find(|(_, node)| **node == file);
            let path = if is_in_place { path } else { format!("/{}", moved()?.0) };
            EtcdFile::Database(summary, 0).write(files, &path).ok()
        });
    }

    /// Gives the cluster the keys in a directory of the node, or none if etcd has no such directory.
    fn open_database(&mut self, pid: Pid, directory: Option<&str>) -> Result<Opened, &'static str> {
        let Some(directory) = directory else {
            self.replace_store(None);
            self.etcd_data.database = Database::Ephemeral;
            return Ok(Opened::Empty);
        };

        let found = self.with_host_files(pid, |files| read_database(files, directory))?;
        let Some((summary, bump)) = found else {
            self.mark_in_use(pid, directory)?;
            self.replace_store(None);
            return Ok(Opened::Empty);
        };

        let is_current =
            matches!(self.etcd_data.database, Database::Closed(last) if last == summary);
        let contents = self.etcd_data.contents(summary).cloned();
        if contents.is_none() && !is_current {
            return Err("the simulator no longer has the keys of this database");
        }
        self.mark_in_use(pid, directory)?;

        if bump > 0 {
            self.note_writes();
            self.server.bump_revision(summary.revision + bump);
            // The skipped revisions have no writes to look for.
            self.trace.catch_up(&self.server, |_| {});
        }
        if !is_current {
            self.replace_store(contents.as_deref());
        }
        Ok(Opened::Existing)
    }

    /// Makes a directory's database the open one.
    fn mark_in_use(&mut self, pid: Pid, directory: &str) -> Result<(), &'static str> {
        self.etcd_data.opened += 1;
        let database = EtcdFile::InUse(self.etcd_data.opened);
        let path = join(directory, DATABASE_PATH);

        let file = self.with_host_files(pid, |files| {
            write_data_directory(files, directory, database)?;
            files.node(&path).ok_or(shell::files::MISSING)
        })?;
        self.etcd_data.database = Database::Open { path, file };
        Ok(())
    }

    /// Replaces all keys. Without any, the API server creates its bootstrap objects.
    fn replace_store(&mut self, contents: Option<&Contents>) {
        self.pause_skipping();

        // Upstream, these lose their leader Leases and exit, so they remember nothing from before.
        let mut leaders = self.pids_of(ComponentKind::ControllerManager, "");
        leaders.extend(self.pids_of(ComponentKind::Scheduler, ""));
        leaders.retain(|pid| self.processes[*pid].running);
        leaders.iter().for_each(|pid| self.stop(*pid));

        match contents {
            Some(contents) => {
                self.server.restore(self.now, &contents.objects);
                self.user_keys.restore(&contents.user_keys);
            }
            None => {
                self.server.reset(self.now);
                self.user_keys.restore(&UserKeys::default());
            }
        }
        self.pump();

        leaders.iter().for_each(|pid| self.start(*pid));
    }

    /// Calls `act` with the control plane node's filesystem, without waking its kubelet.
    fn with_host_files<R>(&mut self, pid: Pid, act: impl FnOnce(&mut Files<'_>) -> R) -> R {
        let mut tree = match &self.processes[pid].body {
            Body::Kubelet(kubelet) => kubelet.host_files(),
            _ => unreachable!("etcd's node has a kubelet"),
        };

        let result = act(&mut Files::of(Arc::make_mut(&mut tree), self.now));
        self.processes.with_kubelet(pid, |kubelet| kubelet.set_host_files(tree));
        result
    }
}

/// Returns the node's directory that is a container's `--data-dir`, if it's in a `hostPath` volume.
fn host_directory(sandbox: &Sandbox, container: &Container) -> Option<String> {
    let settings = &container.set;
    let args: Vec<&str> = settings.title.split(' ').skip(1).collect();
    let flag = Flags::parse("etcd", &args).ok().and_then(|flags| flags.get("data-dir"));
    let directory = flag.or_else(|| settings.env.get("ETCD_DATA_DIR").map(Str::as_str))?;

    let mut layer = Tree::new();
    let files = Files { mounts: &settings.mounts, ..Files::of(&mut layer, container.started) };
    let (mount, path) = files.mounted(&join(&settings.folder, directory))?;
    (sandbox.disks.get(mount.volume)?.as_str() == HOST).then(|| join("/", &path))
}

/// Returns the contents and the revision bump of a directory's database, or `None` if it has none.
fn read_database(
    files: &Files<'_>,
    directory: &str,
) -> Result<Option<(Summary, i64)>, &'static str> {
    let text = files.read(&join(directory, DATABASE_PATH));
    let has_log = files.node(&join(directory, WAL_PATH)).is_some();

    match text.as_deref().map(EtcdFile::parse) {
        None if !has_log => Ok(None),
        Some(Some(EtcdFile::Database(summary, bump))) if has_log => Ok(Some((summary, bump))),
        Some(None) => Err("invalid database"),
        Some(Some(EtcdFile::InUse(_))) => Err(
            "a data directory that was copied while etcd ran isn't simulated; restore a snapshot instead",
        ),
        _ => Err(
            "an incomplete data directory isn't simulated; create one with `etcdutl snapshot restore`",
        ),
    }
}
