//! An in-memory file system with permissions and symlinks: a writable layer over an image, plus
//! volume mounts.
//!
//! Known deviations:
//! - Only the permissions of a file and its parent directory are checked, not those of other
//!   ancestors.
//! - No file is sparse, and directories and the file system itself take no space.
//! - A file stores at most 8 MiB in the terminal and 1 MiB in a container. A larger write fails. In a container, a file
//!   that outgrows the limit through appends, such as a log, loses its oldest lines, which still count toward its size.

mod capability;
mod path;
mod write;

use std::cell::Cell;
use std::ops::Bound;
use std::sync::Arc;

use api::evidence::{Detail, FileError};
use base::{BTreeMap, Instant, Str};

pub use base::inode::{Kind, Node, REMOTE, is_placeholder, placeholder};
pub use capability::Capability;
pub use path::{clean, join};

/// Nodes by path, without the leading slash. The root has the empty path.
pub type Tree = BTreeMap<Str, Node>;

/// Returns the nodes whose paths start with `start`, each with the rest of its path.
pub fn below<'a>(tree: &'a Tree, start: &'a str) -> impl Iterator<Item = (&'a str, &'a Node)> {
    let nodes = tree.range::<str, _>((Bound::Included(start), Bound::Unbounded));
    nodes.map_while(move |(path, node)| Some((path.strip_prefix(start)?, node)))
}

/// Returns the total size of a tree's files, in bytes.
pub fn size(tree: &Tree) -> u64 {
    tree.values().filter(|node| !node.is_dir()).map(Node::size).sum()
}

/// A volume mount.
#[derive(Clone, Debug, PartialEq)]
pub struct Mount {
    /// The mount point, without a trailing slash.
    pub path: Str,
    /// The index into [`Files::volumes`].
    pub volume: usize,
    /// The mount's `subPath`. Empty for the whole volume.
    pub sub_path: Str,
    /// Whether the mount is read-only.
    pub read_only: bool,
    /// Whether the volume is backed by memory (tmpfs) instead of the disk.
    pub memory: bool,
    /// The size in bytes of a writable tmpfs or a block device. Other volumes share the free space of
    /// the node's disk.
    pub capacity: Option<u64>,
    /// The volume's device, unless it's in memory or on the node's disk.
    pub device: Option<Arc<Device>>,
}

/// A block device or a network share.
#[derive(Clone, Debug, PartialEq)]
pub struct Device {
    /// The name that `df` shows, such as `/dev/sdb`.
    pub name: Str,
    /// The type of its file system, or `None` for a raw block device.
    pub file_system: Option<Str>,
    /// Its figures, if it holds more than the volume.
    pub shared: Option<SharedDisk>,
}

/// A disk of which a volume uses only a part.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SharedDisk {
    /// Its size.
    pub total_bytes: u64,
    /// The space that is used by anything but the volume's stored files.
    pub other_bytes: u64,
}

impl Mount {
    /// Returns the device and the type of the file system, or `None` for a raw block device.
    pub fn file_system(&self) -> Option<(&str, &str)> {
        match &self.device {
            Some(device) => Some((&device.name, device.file_system.as_deref()?)),
            None if self.memory => Some(("tmpfs", "tmpfs")),
            None => Some(("/dev/vda1", "ext4")),
        }
    }
}

/// The bits of a [`Node::mode`] that make a file a block device (`S_IFBLK`).
pub const BLOCK_DEVICE: u16 = 0o060_000;

/// Returns whether a node is a block device.
pub fn is_block_device(node: &Node) -> bool {
    node.mode & 0o170_000 == BLOCK_DEVICE
}

/// A directory that a process has as its root, after `chroot` or a remote login.
#[derive(Clone, Debug, PartialEq)]
pub struct Root {
    /// The volume and the directory in it. The mount point is empty.
    pub mount: Mount,
    /// The hostname that the process sees.
    pub hostname: Str,
    /// Whether the process starts in root's home directory without its parent's variables.
    pub is_login: bool,
}

/// The read-only lower layer: the image, and virtual files such as `/proc`. It has no symlinks.
pub trait Below {
    /// Returns the node at an absolute path.
    fn node(&self, path: &str) -> Option<Node>;
    /// Calls `add` with each absolute path that starts with `start`.
    fn names(&self, start: &str, add: &mut dyn FnMut(&str));
    /// Returns whether the layer's contents are unknown, in which case a write may assume that its
    /// directory exists.
    fn open(&self) -> bool {
        false
    }
    /// Returns the contents of a file that is generated on demand when it is read.
    fn asked(&self, _path: &str) -> Option<Str> {
        None
    }
    /// Returns whether [`Below::asked`] has invented a file since the last call.
    fn take_invented(&self) -> bool {
        false
    }
    /// Returns whether the kernel's parameters are writable, as in a privileged container.
    fn is_privileged(&self) -> bool {
        false
    }
    /// Returns where a path leads, if it is at or below `/proc/PID/root`.
    fn process_root(&self, _path: &str) -> Option<ProcessRoot> {
        None
    }
    /// Returns whether the host derives the file with this key below [`Files::root`], so that a change
    /// would have no effect.
    fn is_derived(&self, _key: &str) -> bool {
        false
    }
    /// Returns whether the writable layer has a disk to itself, whereas a container's shares its node's.
    fn has_own_disk(&self) -> bool {
        false
    }
    /// Returns whether files may be large, and an append beyond the limit fails instead of dropping old lines.
    fn keeps_whole_files(&self) -> bool {
        false
    }
    /// Returns whether reading a [`REMOTE`] file succeeds, so that a trial run can find the others.
    fn ignores_missing_downloads(&self) -> bool {
        false
    }
    /// Observes an access to the file system, whichever layer serves it.
    fn observe(&self, _access: Access<'_>) {}
    /// Returns where to keep the latest failed access, if the host explains failures.
    fn last_failure(&self) -> Option<&Cell<Option<Detail>>> {
        None
    }
}

/// Where a path at or below `/proc/PID/root` leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessRoot {
    /// To this path, because the process has the same root directory.
    Same(String),
    /// To another root directory, whose files the lower layer provides. The host passes on what is
    /// written there.
    Writable,
    /// To another root directory, which is read-only.
    ReadOnly,
    /// Nowhere, because the caller may not inspect the process.
    Denied,
}

/// What a process asks of the file system.
#[derive(Clone, Copy)]
pub enum Access<'a> {
    /// It looks up this absolute path.
    Lookup(&'a str),
    /// It lists this directory, whose path ends with a slash.
    List(&'a str),
    /// It uses these contents of a file that it has looked up.
    Contents(&'a str),
}

/// An empty lower layer.
pub struct Nothing;

impl Below for Nothing {
    fn node(&self, _: &str) -> Option<Node> {
        None
    }

    fn names(&self, _: &str, _: &mut dyn FnMut(&str)) {}
}

/// A lower layer with unknown contents, in which every parent directory is assumed to exist.
pub struct Anything;

impl Below for Anything {
    fn node(&self, _: &str) -> Option<Node> {
        None
    }

    fn names(&self, _: &str, _: &mut dyn FnMut(&str)) {}

    fn open(&self) -> bool {
        true
    }
}

/// The user and groups that permissions are checked against.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct User {
    /// The user ID.
    pub uid: u32,
    /// The primary group ID.
    pub gid: u32,
    /// The supplementary group IDs.
    pub groups: Vec<u32>,
    /// The capabilities that the user lacks even as root, as a bit mask.
    pub dropped: u64,
}

impl User {
    /// The root user.
    pub const ROOT: &'static User = &User { uid: 0, gid: 0, groups: Vec::new(), dropped: 0 };

    /// Returns whether the user has a permission on a node: 4 is read, 2 is write, 1 is execute.
    pub fn may(&self, node: &Node, bit: u16) -> bool {
        // Even root needs an execute bit.
        if self.has(Capability::DacOverride) {
            return bit != EXECUTE || node.mode & 0o111 != 0;
        }
        if self.has(Capability::DacReadSearch) && (bit == READ || bit == EXECUTE && node.is_dir()) {
            return true;
        }

        let shift = if self.uid == node.uid {
            6
        } else if self.gid == node.gid || self.groups.contains(&node.gid) {
            3
        } else {
            0
        };
        node.mode >> shift & bit != 0
    }
}

/// A container's view of the file system, borrowed while its processes run.
pub struct Files<'a> {
    /// The container's writable layer.
    pub own: &'a mut Tree,
    /// The container's volume mounts.
    pub mounts: &'a [Mount],
    /// The volumes that the mounts refer to.
    pub volumes: &'a mut [Arc<Tree>],
    /// The read-only lower layer.
    pub below: &'a dyn Below,
    /// The user that accesses the files.
    pub user: &'a User,
    /// Whether the root file system is read-only, so that only mounts are writable.
    pub read_only: bool,
    /// The current time, for modification times.
    pub now: Instant,
    /// Free disk space in bytes.
    pub free: u64,
    /// The current process's root directory, which hides all layers and mounts.
    pub root: Option<Arc<Root>>,
    /// The permission bits that the current process leaves out of new files.
    pub umask: u16,
}

/// The file mode creation mask that processes start with.
pub const UMASK: u16 = 0o022;

/// The permission bit for reading, as [`User::may`] takes it.
pub(crate) const READ: u16 = 4;
/// The permission bit for writing.
pub(crate) const WRITE: u16 = 2;
/// The permission bit for executing.
pub(crate) const EXECUTE: u16 = 1;

/// An error message, as `strerror` words it.
pub type Why = &'static str;

/// The message for `ENOENT`.
pub const MISSING: Why = "No such file or directory";
/// The message for `EACCES`.
pub const DENIED: Why = "Permission denied";
/// The message for reading a [`placeholder`].
pub const WITHHELD: Why = "Only this file's name was shared, not its contents. \
    Ask its author for it, or if it's yours, open it in the editor and name it in a command";
/// The message for reading a [`REMOTE`] file.
pub const NOT_DOWNLOADED: Why = "The file hasn't been downloaded. Run `cat` on it and try again";
/// The message for `EROFS`.
pub const READ_ONLY: Why = "Read-only file system";
/// The message for changing a file that [is derived](Below::is_derived).
const DERIVED: Why = "Changing this file isn't simulated on a node";
const FULL: Why = "No space left on device";
const IS_DIR: Why = "Is a directory";
const NOT_DIR: Why = "Not a directory";
const NOT_PERMITTED: Why = "Operation not permitted";

/// Returns the typed form of an error, if it has one.
pub fn file_error(error: Why) -> Option<FileError> {
    Some(match error {
        MISSING => FileError::NotFound,
        DENIED | NOT_PERMITTED => FileError::PermissionDenied,
        READ_ONLY => FileError::ReadOnly,
        FULL => FileError::NoSpace,
        IS_DIR => FileError::IsDirectory,
        NOT_DIR => FileError::NotADirectory,
        _ => return None,
    })
}

/// The maximum number of bytes stored per file.
pub(crate) const FILE_BYTES_MAX: usize = 1 << 20;
/// The maximum size of a file with [`Below::keeps_whole_files`].
const WHOLE_FILE_BYTES_MAX: usize = 8 << 20;
const LINKS_MAX: usize = 16;
const FILES_MAX: usize = 20_000;

impl<'a> Files<'a> {
    /// Creates a file system from one tree, accessed as root, with no mounts or lower layer.
    pub fn of(tree: &'a mut Tree, now: Instant) -> Files<'a> {
        Files {
            own: tree,
            mounts: &[],
            volumes: &mut [],
            below: &Nothing,
            user: User::ROOT,
            read_only: false,
            now,
            free: 1 << 40,
            root: None,
            umask: UMASK,
        }
    }

    /// Returns the node at a path, following symlinks, like `stat`.
    pub fn node(&self, path: &str) -> Option<Node> {
        self.place(path).1
    }

    /// Returns the node at a path without following a final symlink, like `lstat`.
    pub fn link(&self, path: &str) -> Option<Node> {
        let path = clean(path);
        let (dir, name) = path.rsplit_once('/')?;
        let dir = self.place(if dir.is_empty() { "/" } else { dir }).0;
        self.at(&clean(&format!("{dir}/{name}")))
    }

    /// Returns a path with its symlinks resolved, like `realpath`.
    pub fn real_path(&self, path: &str) -> String {
        self.place(path).0
    }

    /// Resolves symlinks. Returns the resolved path and its node, if any.
    fn place(&self, path: &str) -> (String, Option<Node>) {
        let mut path = self.through_var_run(self.through_proc(clean(path)));
        for _ in 0..LINKS_MAX {
            match self.at(&path) {
                Some(Node { kind: Kind::Link(to), .. }) => {
                    let dir = path.rsplit_once('/').map_or("", |(dir, _)| dir);
                    path = join(dir, &to);
                }
                Some(node) => return (path, Some(node)),
                None => match self.resolve_first_link(&path) {
                    Some(other) => path = other,
                    None => return (path, None),
                },
            }
        }
        (path, None)
    }

    /// Follows `/proc/PID/root` of a process that has the same root directory.
    fn through_proc(&self, path: String) -> String {
        match self.below.process_root(&path) {
            Some(ProcessRoot::Same(inner)) => inner,
            _ => path,
        }
    }

    /// Maps a path under `/run` to a volume under `/var/run`, which most images link to `/run`.
    fn through_var_run(&self, path: String) -> String {
        let first =
            |path: &str, start| Some(path.strip_prefix(start)?.split('/').next()?.to_owned());
        let Some(name) = first(&path, "/run/") else { return path };
        let has = |start| {
            self.visible_mounts()
                .iter()
                .any(|mount| first(&mount.path, start).as_ref() == Some(&name))
        };
        if has("/var/run/") && !has("/run/") { format!("/var{path}") } else { path }
    }

    /// Resolves the first symlink in an absolute path. Returns `None` if there is none.
    fn resolve_first_link(&self, path: &str) -> Option<String> {
        for end in 1..path.len() {
            if path.as_bytes()[end] != b'/' {
                continue;
            }

            let node = match self.mounted(&path[..end]) {
                Some((mount, inner)) => {
                    self.volumes.get(mount.volume).and_then(|tree| tree.get(inner.as_str()))
                }
                None => self.own.get(&path[1..end]),
            };
            if let Some(Node { kind: Kind::Link(to), .. }) = node {
                let dir = path[..end].rsplit_once('/').map_or("", |(dir, _)| dir);
                return Some(clean(&format!("{}/{}", join(dir, to), &path[end..])));
            }
        }
        None
    }

    /// Returns the node stored at exactly this path, including a whiteout.
    fn written(&self, path: &str) -> Option<Node> {
        match self.mounted(path) {
            // A process is still itself after `chroot`.
            Some(_) if matches!(path, "/proc/self/status" | "/proc/net/listening") => {
                self.below.node(path)
            }
            Some((mount, inner)) => self.volumes.get(mount.volume)?.get(inner.as_str()).cloned(),
            None => {
                self.below.observe(Access::Lookup(path));
                self.own.get(&path[1..]).cloned().or_else(|| self.below.node(path))
            }
        }
    }

    fn at(&self, path: &str) -> Option<Node> {
        match self.written(path) {
            Some(Node { kind: Kind::Gone, .. }) => None,
            Some(node) => Some(node),
            None => self.implied(path).then(|| Node::new(Kind::Dir, 0o755)),
        }
    }

    /// Returns whether a path is an implicit directory: it has children but no node.
    fn implied(&self, path: &str) -> bool {
        let start = [path.trim_end_matches('/'), "/"].concat();
        path == "/"
            || self.visible_mounts().iter().any(|m| m.path == path || m.path.starts_with(&start))
            || self.holds(path, &start)
    }

    /// Returns whether a directory has any entries.
    fn holds(&self, path: &str, start: &str) -> bool {
        if self.mounted(path).is_some() || below(self.own, &start[1..]).next().is_some() {
            return !self.list(path).is_empty();
        }
        let mut has_entries = false;
        self.below.names(start, &mut |_| has_entries = true);
        has_entries
    }

    /// Records that an access failed, and returns the error: `error`, unless the path is forbidden.
    pub fn fail(&self, path: &str, error: Why) -> Why {
        let is_denied = self.below.process_root(path) == Some(ProcessRoot::Denied);
        let error = if is_denied { DENIED } else { error };
        let failure = |error| Detail::File { path: clean(path).into(), error };
        self.set_failure(file_error(error).map(failure));
        error
    }

    /// Replaces the record of the latest failed access.
    pub fn set_failure(&self, failure: Option<Detail>) {
        if let Some(record) = self.below.last_failure() {
            record.set(failure);
        }
    }

    /// Removes and returns the record of the latest failed access.
    pub fn take_failure(&self) -> Option<Detail> {
        self.below.last_failure()?.take()
    }

    /// Returns the contents of a file that may be absent, or `None` if it can't be read.
    pub fn read(&self, path: &str) -> Option<Str> {
        self.contents(path).ok()
    }

    /// Returns the contents of a file, or records and returns the reason that it can't be read.
    pub fn load(&self, path: &str) -> Result<Str, Why> {
        self.contents(path).map_err(|error| self.fail(path, error))
    }

    /// Like [`Self::load`], but records nothing.
    pub fn contents(&self, path: &str) -> Result<Str, Why> {
        let Some(node) = self.node(path) else {
            let asked = self.mounted(path).is_none().then(|| self.below.asked(path)).flatten();
            return asked.ok_or(MISSING);
        };
        match &node.kind {
            _ if !self.user.may(&node, READ) => Err(DENIED),
            Kind::File(text, _) => {
                base::meter::count(|usage| usage.text_bytes += text.len() as u64);
                self.open(&node).map(|()| text.clone())
            }
            _ => Err(IS_DIR),
        }
    }

    /// Announces that a node's contents are used, and fails for a [`placeholder`]. Call it before
    /// taking them from a [`Node`] instead of [`Self::load`].
    pub fn open(&self, node: &Node) -> Result<(), Why> {
        let Some(text) = node.text() else { return Ok(()) };
        self.below.observe(Access::Contents(text));
        if node.remote().is_some() && !self.below.ignores_missing_downloads() {
            return Err(NOT_DOWNLOADED);
        }
        if is_placeholder(text) { Err(WITHHELD) } else { Ok(()) }
    }

    /// Returns whether a path is a directory.
    pub fn is_dir(&self, path: &str) -> bool {
        self.node(path).is_some_and(|node| node.is_dir())
    }

    /// Returns the names in a directory, sorted.
    pub fn list(&self, path: &str) -> Vec<String> {
        let path = self.through_var_run(self.through_proc(clean(path)));
        let prefix = if path == "/" { path.clone() } else { format!("{path}/") };
        let mut names = self.stored_names(&path, &prefix);

        // A mount point appears in its parent even if no node exists for it.
        for mount in self.visible_mounts() {
            let name =
                mount.path.strip_prefix(prefix.as_str()).and_then(|rest| rest.split('/').next());
            names.extend(name.filter(|name| !name.is_empty()).map(str::to_string));
        }

        base::sort::naturally(&mut names);
        names.dedup();
        names
    }

    /// Returns the names that the volume or the layers have in a directory, in any order and with
    /// repetitions. `prefix` is the path with a trailing slash.
    fn stored_names(&self, path: &str, prefix: &str) -> Vec<String> {
        let mut names = Vec::new();
        let mut whiteouts = Vec::new();
        let mut add = |relative: &str, is_whiteout: bool| {
            let name = relative.split('/').next().unwrap_or_default();
            if is_whiteout && name == relative {
                whiteouts.push(name.to_string());
            } else if !is_whiteout && !name.is_empty() {
                names.push(name.to_string());
            }
        };

        match self.mounted(path) {
            Some((mount, inner)) => {
                let prefix = if inner.is_empty() { inner } else { format!("{inner}/") };
                if let Some(tree) = self.volumes.get(mount.volume) {
                    below(tree, &prefix)
                        .for_each(|(relative, node)| add(relative, node.kind == Kind::Gone));
                }
            }
            None => {
                self.below.observe(Access::List(prefix));
                below(self.own, &prefix[1..])
                    .for_each(|(relative, node)| add(relative, node.kind == Kind::Gone));
                self.below.names(prefix, &mut |path| add(&path[prefix.len()..], false));
            }
        }

        names.retain(|name| !whiteouts.contains(name));
        names
    }

    fn visible_mounts(&self) -> &[Mount] {
        self.root.as_ref().map_or(self.mounts, |root| std::slice::from_ref(&root.mount))
    }

    /// Returns the mount that contains a path, and the path inside its volume.
    pub fn mounted(&self, path: &str) -> Option<(&Mount, String)> {
        let mut innermost: Option<&Mount> = None;
        for mount in self.visible_mounts() {
            let length = mount.path.len();
            if matches!(path.as_bytes().get(length), None | Some(b'/'))
                && path.starts_with(mount.path.as_str())
                && innermost.is_none_or(|other| other.path.len() <= length)
            {
                innermost = Some(mount);
            }
        }

        let mount = innermost?;
        let rest = path[mount.path.len()..].trim_start_matches('/');
        let inner = match (mount.sub_path.as_str(), rest) {
            ("", rest) => rest.to_string(),
            (sub, "") => sub.to_string(),
            (sub, rest) => format!("{sub}/{rest}"),
        };
        Some((mount, inner))
    }
}

#[cfg(test)]
mod tests;
