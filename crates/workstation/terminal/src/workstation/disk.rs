//! The terminal's file system: an ordinary directory tree with a quota, and the files that a scenario provides.

use std::cell::Cell;
use std::ops::Bound;
use std::sync::Arc;

use api::evidence::Detail;
use base::{BTreeMap, Instant, Str};
use kubectl::kubeconfig::HOME;
use shell::Files;
use shell::files::{Below, Kind, Node, Tree, User, is_placeholder, join, placeholder};

use super::FileWatch;
use super::node_mounts::{self, NodeVolumes};
use super::sessions::Sessions;
use super::trial::ResourceRecorder;
use crate::{ClusterAccess, Workstation};

/// The terminal's disk quota in bytes.
const DISK_BYTES: u64 = 32 << 20;
/// The directories that always exist.
const DIRECTORIES: &str = "bin etc etc/bash_completion.d home media mnt opt root run sbin srv tmp \
    usr/bin usr/local/bin usr/local/share usr/share var/lib var/log var/tmp";
/// The files that come with the terminal.
const SYSTEM_FILES: &[(&str, &str)] = &[
    ("/etc/bash_completion", BASH_COMPLETION),
    ("/etc/group", "root:x:0:\n"),
    ("/etc/hostname", "terminal\n"),
    ("/etc/hosts", "127.0.0.1\tlocalhost\n127.0.1.1\tterminal\n"),
    ("/etc/os-release", "NAME=\"Orrery\"\nID=orrery\nPRETTY_NAME=\"Orrery simulated terminal\"\n"),
    ("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n"),
    ("/etc/profile.d/bash_completion.sh", BASH_COMPLETION),
    ("/usr/share/bash-completion/bash_completion", BASH_COMPLETION),
];
/// Stands in for the bash-completion package, which many guides load first.
const BASH_COMPLETION: &str = "# Tab completion is built into this terminal.\n";

/// Ends the placeholder of a file that is executable.
const EXECUTABLE: &str = " executable";

/// Returns a placeholder with which [`put_file`] creates an executable file, if `text` is a script.
/// Browsers don't report file modes, so a `#!` line stands in for the execute bit.
pub fn executable_placeholder(text: &str) -> Option<Str> {
    text.starts_with("#!").then(|| (placeholder(text) + EXECUTABLE).into())
}

/// Returns whether a text comes from [`executable_placeholder`].
pub fn is_executable_placeholder(text: &str) -> bool {
    text.strip_suffix(EXECUTABLE).is_some_and(is_placeholder)
}

/// Returns the contents of a file, which is named as for [`put_file`].
pub fn read_file(cluster: &dyn ClusterAccess, name: &str) -> Option<Str> {
    if let Some((node, path)) = split_node_path(name) {
        let mut tree = cluster.node_files(node)?;
        return Files::of(Arc::make_mut(&mut tree), cluster.now()).read(path);
    }

    let workstation = cluster.workstation();
    let mut tree = workstation.sessions.tree.clone();
    let path = join(HOME, name);
    if !tree.contains_key(&path[1..]) && workstation.is_in_removed_directory(&path) {
        return None;
    }

    let home = workstation.provided_files.clone();
    let provided = ProvidedFiles { home, ..ProvidedFiles::default() };
    Files { below: &provided, ..Files::of(&mut tree, cluster.now()) }.read(&path)
}

/// Adds a file to the terminal, replacing any that a command wrote under that name. A name such
/// as `node-1:/etc/motd` is a file on a node, and one that ends with a slash is a directory.
pub fn put_file(cluster: &mut dyn ClusterAccess, name: &Str, text: &Str) {
    if let Some((node, path)) = split_node_path(name)
        && let Some(mut tree) = cluster.node_files(node)
    {
        if Files::of(Arc::make_mut(&mut tree), cluster.now()).write(path, text, false).is_ok() {
            cluster.set_node_files(node, tree);
        }
        return;
    }

    let workstation = cluster.workstation_mut();
    let path = join(HOME, name);
    if name.ends_with('/') {
        workstation.sessions.tree.entry(path[1..].into()).or_insert(Node::new(Kind::Dir, 0o755));
        return;
    }

    workstation.undo_removals(&path);
    if is_executable_placeholder(text) {
        return create_executable(cluster, name, text.trim_end_matches(EXECUTABLE));
    }

    let needs_upper_layer =
        name.contains('/') || workstation.sessions.tree.contains_key(&path[1..]);
    if needs_upper_layer && write_upper_layer(cluster, &path, text) {
        return;
    }

    // A file that is too large for the upper layer must not stay hidden behind its placeholder.
    let workstation = cluster.workstation_mut();
    if workstation.has_placeholder(name) {
        workstation.sessions.tree.remove(&path[1..]);
    }
    workstation.provided_files.insert(name.clone(), text.clone());
}

/// Creates an executable file and its directories. It keeps its mode when its contents are replaced.
fn create_executable(cluster: &mut dyn ClusterAccess, name: &str, text: &str) {
    for (end, _) in name.match_indices('/') {
        put_file(cluster, &name[..=end].into(), &Str::new());
    }

    let path = join(HOME, name);
    if write_upper_layer(cluster, &path, text)
        && let Some(node) = cluster.workstation_mut().sessions.tree.get_mut(&path[1..])
    {
        node.mode = 0o755;
    }
}

/// Writes a file as a command would. Returns whether that succeeded.
fn write_upper_layer(cluster: &mut dyn ClusterAccess, path: &str, text: &str) -> bool {
    let now = cluster.now();
    let provided = ProvidedFiles::default();
    let mut nodes = node_mounts::load(cluster);
    let tree = &mut cluster.workstation_mut().sessions.tree;

    let is_written = files(tree, &provided, &mut nodes, now).write(path, text, false).is_ok();
    if is_written {
        node_mounts::store(cluster, &nodes.volumes);
    }
    is_written
}

/// Adds files to the home directory as [`put_file`] does, but quickly enough for thousands. Returns
/// the directories that it has created around them, with trailing slashes.
pub(super) fn put_trial_files(cluster: &mut dyn ClusterAccess, files: &[(Str, Str)]) -> Vec<Str> {
    let mut directories = Vec::new();
    for (name, text) in files {
        let is_new_script =
            executable_placeholder(text).is_some() && !cluster.workstation().has_had_file(name);
        let workstation = cluster.workstation_mut();
        let path = join(HOME, name);
        let is_hidden = workstation.is_in_removed_directory(&path);
        match workstation.sessions.tree.get_mut(&path[1..]) {
            Some(node) if node.text().is_some() => node.kind = Kind::File(text.clone(), 0),
            None if !is_hidden && is_new_script => {
                let script = Node { mode: 0o755, ..Node::file(text.clone()) };
                workstation.sessions.tree.insert(path[1..].into(), script);
            }
            None if !is_hidden => _ = workstation.provided_files.insert(name.clone(), text.clone()),
            _ => put_file(cluster, name, text),
        }

        // Looking up a directory that has no node lists it, which would count as using its files.
        for (end, _) in name.match_indices('/') {
            let directory = &name[..=end];
            if !cluster.workstation().has_had_file(directory) {
                directories.push(Str::from(directory));
                put_file(cluster, &directory.into(), &Str::new());
            }
        }
    }
    directories
}

/// Splits a name such as `node-1:/etc/motd` into the node and the path.
fn split_node_path(name: &str) -> Option<(&str, &str)> {
    name.split_once(':').filter(|(_, path)| path.starts_with('/'))
}

impl Workstation {
    /// Returns the name of the download that a file of a cloned repository waits for.
    pub fn awaited_download(&self, name: &str) -> Option<&str> {
        self.sessions.tree.get(&join(HOME, name)[1..])?.remote()
    }

    /// Returns whether the disk has, or has lost, a file with this name.
    pub fn has_had_file(&self, name: &str) -> bool {
        self.provided_files.contains_key(name)
            || self.sessions.tree.contains_key(&join(HOME, name)[1..])
    }

    /// Returns whether a file of the home directory can only be listed.
    pub fn has_placeholder(&self, name: &str) -> bool {
        let path = join(HOME, name);
        let text = match self.sessions.tree.get(&path[1..]) {
            Some(node) => node.text(),
            None => self.provided_files.get(name).filter(|_| !self.is_in_removed_directory(&path)),
        };
        text.is_some_and(|text| is_placeholder(text))
    }

    /// Returns the regular files below the home directory, by their paths in it.
    pub fn home_files(&self) -> BTreeMap<Str, Str> {
        let mut files = self.provided_files.clone();
        // The cluster's files are the user's only once a command has changed them.
        for name in super::kubeconfig::PROVIDED {
            files.remove(name);
        }
        files.retain(|name, _| !self.is_in_removed_directory(&join(HOME, name)));

        for (name, node) in shell::files::below(&self.sessions.tree, &format!("{}/", &HOME[1..])) {
            match node.text() {
                Some(text) => files.insert(name.into(), text.clone()),
                None => files.remove(name),
            };
        }
        files
    }

    fn is_in_removed_directory(&self, path: &str) -> bool {
        let mut directories = path.match_indices('/').skip(1).map(|(end, _)| &path[1..end]);
        directories.any(|directory| {
            self.sessions.tree.get(directory).is_some_and(|node| node.kind == Kind::Gone)
        })
    }

    /// Returns the absolute path that `path` stands for at the terminal's prompt.
    pub fn absolute_path(&self, path: &str) -> String {
        let directory = self.sessions.working_directory();
        match path.strip_prefix('~') {
            Some(rest) => join(HOME, &format!("./{rest}")),
            None => join(directory, path),
        }
    }

    /// Recreates what a command has removed on the way to `path`, since that would hide a new file.
    fn undo_removals(&mut self, path: &str) {
        let tree = &mut self.sessions.tree;
        for (end, _) in path.match_indices('/').skip(1) {
            let directory = tree.get_mut(&path[1..end]);
            if let Some(node) = directory.filter(|node| node.kind == Kind::Gone) {
                *node = Node::new(Kind::Dir, 0o755);
                self.provided_files.retain(|name, _| !join(HOME, name).starts_with(&path[..=end]));
            }
        }

        if let Some(node) = tree.get_mut(&path[1..]).filter(|node| node.kind == Kind::Gone) {
            *node = Node::file("");
        }
    }
}

impl Sessions {
    /// Returns the lower layer of the shells' files.
    pub fn provided_files(&self, workstation: &Workstation) -> ProvidedFiles {
        ProvidedFiles {
            home: workstation.provided_files.clone(),
            watch: self.watch.clone(),
            recorder: self.downloads.recorder.clone(),
            last_failure: Cell::default(),
        }
    }
}

/// Returns the terminal's view of its files and of the nodes' volumes.
pub(super) fn files<'a>(
    tree: &'a mut Tree,
    provided: &'a ProvidedFiles,
    nodes: &'a mut NodeVolumes,
    now: Instant,
) -> Files<'a> {
    for folder in DIRECTORIES.split_whitespace() {
        if !tree.contains_key(folder) {
            let mode = if folder.ends_with("tmp") { 0o1777 } else { 0o755 };
            tree.insert(folder.into(), Node::new(Kind::Dir, mode));
        }
    }

    let free = DISK_BYTES.saturating_sub(tree.values().map(estimated_size).sum());
    Files {
        own: tree,
        mounts: &nodes.mounts,
        volumes: &mut nodes.volumes,
        below: provided,
        user: User::ROOT,
        read_only: false,
        now,
        free,
        root: None,
        umask: shell::files::UMASK,
    }
}

/// This runs before every command, so it doesn't decode binary files to get their exact size.
fn estimated_size(node: &Node) -> u64 {
    match &node.kind {
        Kind::File(..) if node.remote().is_some() => 0,
        Kind::File(text, _) => text.len() as u64,
        _ => 0,
    }
}

/// The terminal's lower layer: the system files, and the host application's files in the home directory.
#[derive(Default)]
pub(super) struct ProvidedFiles {
    home: BTreeMap<Str, Str>,
    watch: Option<Arc<FileWatch>>,
    recorder: Option<Arc<ResourceRecorder>>,
    last_failure: Cell<Option<Detail>>,
}

impl Below for ProvidedFiles {
    fn last_failure(&self) -> Option<&Cell<Option<Detail>>> {
        Some(&self.last_failure)
    }

    fn node(&self, path: &str) -> Option<Node> {
        if let Some((_, text)) = SYSTEM_FILES.iter().find(|(known, _)| *known == path) {
            return Some(Node::file(*text));
        }
        let name = path.strip_prefix(HOME)?.strip_prefix('/')?;
        self.home.get(name).map(|text| Node::file(text.clone()))
    }

    fn names(&self, start: &str, add: &mut dyn FnMut(&str)) {
        SYSTEM_FILES
            .iter()
            .filter(|(path, _)| path.starts_with(start))
            .for_each(|(path, _)| add(path));
        let home = format!("{HOME}/");
        let Some(prefix) = start.strip_prefix(&home).or(home.starts_with(start).then_some(""))
        else {
            return;
        };
        let names = self.home.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        for (name, _) in names.take_while(|(name, _)| name.starts_with(prefix)) {
            add(&format!("{home}{name}"));
        }
    }

    fn observe(&self, access: shell::files::Access<'_>) {
        self.watch.iter().for_each(|watch| watch.observe(access));
        if let (Some(recorder), shell::files::Access::Contents(text)) = (&self.recorder, access)
            && let Some(resource) = text.strip_prefix(shell::files::REMOTE)
        {
            recorder.record(resource);
        }
    }

    fn ignores_missing_downloads(&self) -> bool {
        self.recorder.is_some()
    }

    fn is_derived(&self, key: &str) -> bool {
        runtime::machine::is_derived(key)
    }

    fn has_own_disk(&self) -> bool {
        true
    }

    fn keeps_whole_files(&self) -> bool {
        true
    }
}
