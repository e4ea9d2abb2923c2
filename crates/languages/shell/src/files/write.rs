//! Creates, changes and removes files, with the checks of permissions and free space.

use std::sync::Arc;

use base::Str;

use super::{
    Capability, DENIED, DERIVED, FILE_BYTES_MAX, FILES_MAX, FULL, Files, IS_DIR, Kind, MISSING,
    Mount, NOT_DIR, NOT_PERMITTED, Node, ProcessRoot, READ_ONLY, WHOLE_FILE_BYTES_MAX, WRITE, Why,
    clean, size,
};

/// The terminal's quota guards real memory, so a file's size may include this many unstored bytes for
/// free. That is enough for the base image in an image archive.
const UNCHARGED_BYTES_MAX: u64 = 2 << 30;

impl Files<'_> {
    /// Overwrites a file or appends to it.
    pub fn write(&mut self, path: &str, text: &str, append: bool) -> Result<(), Why> {
        self.write_more(path, text, 0, append)
    }

    /// Like [`Self::write`], but also grows the file's size by `more` bytes that aren't stored.
    pub fn write_more(&mut self, path: &str, text: &str, more: u64, add: bool) -> Result<(), Why> {
        self.store(path, text, more, add).map_err(|error| self.fail(path, error))
    }

    fn store(&mut self, path: &str, text: &str, more: u64, add: bool) -> Result<(), Why> {
        if matches!(path, "/dev/null" | "/dev/zero" | "/dev/tty") {
            return Ok(());
        }
        let (path, old) = self.place(path);
        if let Some(node) = old.as_ref().filter(|_| add && !text.is_empty()) {
            self.open(node)?;
        }

        let released = old.as_ref().filter(|node| !add && !node.is_dir()).map_or(0, Node::size);
        let is_whole = self.below.keeps_whole_files();
        let has_quota = is_whole && self.mounted(&path).is_none();
        let charged = if has_quota && more <= UNCHARGED_BYTES_MAX { 0 } else { more };
        let text_bytes = base::bytes::len(text) as u64;
        let volume_free = self.mounted(&path).and_then(|(mount, _)| self.volume_free(mount));
        let available = volume_free.unwrap_or(self.free).saturating_add(released);
        let Some(free) = available.checked_sub(charged.saturating_add(text_bytes)) else {
            // A large write fills its volume before it fails.
            if volume_free.is_some() && text_bytes <= available {
                self.store(&path, text, available - text_bytes, add)?;
            }
            return Err(FULL);
        };
        if path == "/dev/full" {
            return Err(FULL);
        }

        let kept = old.as_ref().and_then(Node::text).filter(|_| add).map_or(0, |old| old.len());
        let fits = if is_whole {
            kept + text.len() <= WHOLE_FILE_BYTES_MAX
        } else {
            text.len() <= FILE_BYTES_MAX
        };
        if !fits {
            return Err("File too large");
        }
        let mut node = match old {
            Some(node) if node.is_dir() => return Err(IS_DIR),
            Some(node) if !self.user.may(&node, WRITE) => {
                self.room(&path)?;
                return Err(DENIED);
            }
            Some(node) => node,
            None => self.new_node(&path, Kind::File(Str::new(), 0), 0o666 & !self.umask)?,
        };
        let (old, counted) = match &node.kind {
            Kind::File(old, counted) if add => (old.as_str(), *counted),
            _ => ("", 0),
        };
        let mut full = [old, text].concat();
        let mut counted = counted + more;
        if full.len() > FILE_BYTES_MAX && !is_whole {
            // Drop the oldest lines.
            let cut = full.ceil_char_boundary(full.len() - FILE_BYTES_MAX / 2);
            let cut = full[cut..].find('\n').map_or(cut, |at| cut + at + 1);
            counted += cut as u64;
            full.drain(..cut);
        }
        node.kind = Kind::File(full.into(), counted);
        node.time = self.now;
        self.put(&path, node)?;
        if volume_free.is_none() {
            self.free = free;
        }
        Ok(())
    }

    /// Replaces a file's contents without checking permissions or free space.
    pub(crate) fn replace_contents(&mut self, path: &str, kind: Kind) -> Result<(), Why> {
        // A device such as `/dev/null` has no node.
        let (path, Some(node)) = self.place(path) else { return Ok(()) };
        self.put(&path, Node { kind, ..node })
    }

    /// Returns the free bytes of a mount with a [`Mount::capacity`].
    pub fn volume_free(&self, mount: &Mount) -> Option<u64> {
        Some(mount.capacity?.saturating_sub(size(self.volumes.get(mount.volume)?)))
    }

    /// Returns the free bytes of a mount with a [`Mount::capacity`].
    #[deprecated(note = "use `Files::volume_free`")]
    pub fn tmpfs_free(&self, mount: &Mount) -> Option<u64> {
        self.volume_free(mount)
    }

    /// Returns the bytes stored in the writable volumes that are backed by memory.
    pub fn tmpfs_used(&self) -> u64 {
        let is_tmpfs = |index| {
            let mut mounts = self.mounts.iter();
            mounts.any(|mount| mount.volume == index && mount.memory && mount.capacity.is_some())
        };
        let volumes = self.volumes.iter().enumerate().filter(|(index, _)| is_tmpfs(*index));
        volumes.map(|(_, tree)| size(tree)).sum()
    }

    /// Builds a new node owned by the current user. Fails if the parent directory doesn't allow it.
    fn new_node(&self, path: &str, kind: Kind, mode: u16) -> Result<Node, Why> {
        let (dir, name) = path.rsplit_once('/').ok_or(MISSING)?;
        if name.is_empty() {
            return Err("File exists");
        }
        let dir = if dir.is_empty() { "/" } else { dir };
        self.room(path)?;
        let parent = match self.node(dir) {
            // That program runs as the same user, so the directory is writable.
            _ if self.is_assumed_in_volume(dir) => Node::new(Kind::Dir, 0o777),
            Some(parent) => parent,
            None if self.below.open() || self.is_writable_parameter(path) => {
                Node::new(Kind::Dir, 0o755)
            }
            None => return Err(MISSING),
        };
        if !parent.is_dir() {
            return Err(NOT_DIR);
        }
        if !self.user.may(&parent, WRITE) {
            return Err(DENIED);
        }
        let inherits = parent.mode & 0o2000 != 0;
        let gid = if inherits { parent.gid } else { self.user.gid };
        let mode = mode | if inherits && kind == Kind::Dir { 0o2000 } else { 0 };
        Ok(Node { kind, mode, uid: self.user.uid, gid, time: self.now })
    }

    /// Returns whether nobody has created a directory in a volume, but an unknown program may have.
    fn is_assumed_in_volume(&self, dir: &str) -> bool {
        self.below.open()
            && self.mounted(dir).is_some_and(|(mount, _)| mount.path != dir)
            && self.written(dir).is_none()
    }

    /// Returns the error that creating a file at `path` would give, if any.
    pub fn refuses(&self, path: &str) -> Option<Why> {
        self.new_node(&clean(path), Kind::Dir, 0o755).err()
    }

    /// Checks that the layer or mount that contains `path` is writable.
    fn room(&self, path: &str) -> Result<(), Why> {
        let fixed = match self.mounted(path) {
            Some((_, key)) if self.root.is_some() && self.below.is_derived(&key) => {
                return Err(DERIVED);
            }
            Some((mount, _)) => mount.read_only,
            None if self.is_writable_parameter(path) => false,
            None if self.below.process_root(path) == Some(ProcessRoot::Writable) => false,
            None => {
                let system = path.starts_with("/proc/") || path.starts_with("/sys/");
                system || self.read_only && !path.starts_with("/dev/")
            }
        };
        if fixed { Err(READ_ONLY) } else { Ok(()) }
    }

    /// Returns whether a path is a kernel parameter that the container may set.
    fn is_writable_parameter(&self, path: &str) -> bool {
        (path.starts_with("/proc/sys/") || path.starts_with("/sys/")) && self.below.is_privileged()
    }

    /// Stores a node at an absolute path whose symlinks are already resolved.
    pub fn put(&mut self, path: &str, node: Node) -> Result<(), Why> {
        self.room(path)?;
        let (tree, key) = match self.mounted(path) {
            Some((mount, inner)) => {
                (Arc::make_mut(self.volumes.get_mut(mount.volume).ok_or(MISSING)?), inner)
            }
            None => (&mut *self.own, path[1..].to_string()),
        };
        if tree.len() >= FILES_MAX && !tree.contains_key(key.as_str()) {
            return Err(FULL);
        }

        base::meter::count(|usage| {
            let bytes =
                |node: &Node| size_of::<Node>() + key.len() + node.text().map_or(0, |it| it.len());
            usage.resize(tree.get(key.as_str()).map_or(0, bytes), bytes(&node));
        });
        tree.insert(key.into(), node);
        Ok(())
    }

    /// Creates a directory or symlink.
    pub fn make(&mut self, path: &str, kind: Kind, mode: u16) -> Result<(), Why> {
        let path = match self.link(path) {
            Some(_) => return Err("File exists"),
            None => self.place(path).0,
        };
        let node = self.new_node(&path, kind, mode);
        node.and_then(|node| self.put(&path, node)).map_err(|error| self.fail(&path, error))
    }

    /// Changes a node's mode or time, which its owner may do.
    pub fn change(&mut self, path: &str, change: impl FnOnce(&mut Node)) -> Result<(), Why> {
        let (path, node) = self.place(path);
        let mut node = node.ok_or_else(|| self.fail(&path, MISSING))?;
        self.room(&path).map_err(|error| self.fail(&path, error))?;
        if self.user.uid != node.uid && !self.user.has(Capability::Fowner) {
            return Err(self.fail(&path, NOT_PERMITTED));
        }
        change(&mut node);
        self.put(&path, node)
    }

    /// Changes a node's owner or group, like `chown`.
    pub fn change_owner(
        &mut self,
        path: &str,
        uid: Option<u32>,
        gid: Option<u32>,
    ) -> Result<(), Why> {
        let (path, node) = self.place(path);
        let node = node.ok_or_else(|| self.fail(&path, MISSING))?;
        let uid = uid.unwrap_or(node.uid);
        let gid = gid.unwrap_or(node.gid);

        // Without the capability, only the owner can choose among their own groups.
        let caller = self.user;
        let is_own_group = [node.gid, caller.gid].contains(&gid) || caller.groups.contains(&gid);
        let stays_own = caller.uid == node.uid && uid == node.uid && is_own_group;
        if !stays_own && !caller.has(Capability::Chown) {
            return Err(self.fail(&path, NOT_PERMITTED));
        }

        self.put(&path, Node { uid, gid, ..node }).map_err(|error| self.fail(&path, error))
    }

    /// Removes a node recursively.
    pub fn remove(&mut self, path: &str) -> Result<(), Why> {
        self.link(path).ok_or(MISSING)?;
        let (dir, name) = path.trim_end_matches('/').rsplit_once('/').unwrap_or(("", path));
        let path = clean(&format!("{}/{name}", self.place(dir).0));
        self.room(&path)?;
        let parent = self.node(path.rsplit_once('/').map_or("/", |(dir, _)| dir));
        if parent.is_some_and(|parent| !self.user.may(&parent, WRITE)) {
            return Err(DENIED);
        }
        if self.visible_mounts().iter().any(|mount| mount.path == path) {
            return Err("Resource busy");
        }

        let mut whiteouts = self.lower_keys(&path);
        let (tree, key) = match self.mounted(&path) {
            Some((mount, inner)) => {
                whiteouts.clear();
                (Arc::make_mut(self.volumes.get_mut(mount.volume).ok_or(MISSING)?), inner)
            }
            None => (&mut *self.own, path[1..].to_string()),
        };

        let inside = format!("{key}/");
        tree.retain(|name, node| {
            let stays = *name != key.as_str() && !name.starts_with(&inside);
            if !stays && !node.is_dir() {
                self.free = self.free.saturating_add(node.size());
            }
            stays
        });

        for whiteout in whiteouts {
            tree.insert(whiteout, Node::new(Kind::Gone, 0));
        }
        Ok(())
    }

    /// Returns the keys of the lower layer's files and directories at or below `path`. Each needs
    /// its own whiteout, because a lookup doesn't check a file's parents.
    fn lower_keys(&self, path: &str) -> Vec<Str> {
        let mut keys = Vec::new();
        if self.below.node(path).is_some() {
            keys.push(Str::from(&path[1..]));
        }

        self.below.names(&format!("{path}/"), &mut |name| {
            let ends = name.match_indices('/').map(|(end, _)| end).chain([name.len()]);
            keys.extend(ends.filter(|end| *end >= path.len()).map(|end| Str::from(&name[1..end])));
        });
        keys
    }
}
