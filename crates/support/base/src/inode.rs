//! A simulated file, directory or symlink, as file systems, images and archives hold it.

use crate::{Duration, Instant, Str, bytes};

/// How long before the start of a run every image was built.
const IMAGE_AGE: Duration = Duration::mins(60 * 24 * 78);

/// A file, directory or symlink with its metadata, like an inode.
#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    /// The file type and contents.
    pub kind: Kind,
    /// Permission bits as in `chmod`, including the sticky, setuid and setgid bits.
    pub mode: u16,
    /// The owner's user ID.
    pub uid: u32,
    /// The owner's group ID.
    pub gid: u32,
    /// The modification time. The epoch for files that come with the image.
    pub time: Instant,
}

/// The type and contents of a [`Node`].
#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    /// A regular file: its contents, and a count of further bytes that aren't stored.
    File(Str, u64),
    /// A directory.
    Dir,
    /// A symlink and its target.
    Link(Str),
    /// A whiteout, which hides the path in a lower layer.
    Gone,
}

impl Node {
    /// Creates a node that is owned by root and dated like the image.
    pub fn new(kind: Kind, mode: u16) -> Node {
        Node { kind, mode, uid: 0, gid: 0, time: Instant(0) }
    }

    /// Creates a world-readable file that is owned by root.
    pub fn file(text: impl Into<Str>) -> Node {
        Node::new(Kind::File(text.into(), 0), 0o644)
    }

    /// Returns the contents of a regular file.
    pub fn text(&self) -> Option<&Str> {
        match &self.kind {
            Kind::File(text, _) => Some(text),
            _ => None,
        }
    }

    /// Returns the name of the download that a [`REMOTE`] file stands for.
    pub fn remote(&self) -> Option<&str> {
        self.text()?.strip_prefix(REMOTE)
    }

    /// Returns whether the node is a directory.
    pub fn is_dir(&self) -> bool {
        self.kind == Kind::Dir
    }

    /// Returns the modification time to show. For a file of the image, that is the image's build time.
    pub fn modified(&self) -> Instant {
        if self.time.0 == 0 { Instant::START - IMAGE_AGE } else { self.time }
    }

    /// Returns the size in bytes.
    pub fn size(&self) -> u64 {
        match &self.kind {
            Kind::File(_, size) if self.remote().is_some() => *size,
            Kind::File(text, more) => {
                placeholder_size(text).unwrap_or_else(|| bytes::len(text) as u64) + more
            }
            Kind::Link(to) => to.len() as u64,
            Kind::Dir => 4_096,
            Kind::Gone => 0,
        }
    }
}

/// How a [`placeholder`] begins. Saved runs contain this text, with or without a size after it.
const PLACEHOLDER: &str = "\u{1}withheld";
/// How the contents of a file begin that hasn't been downloaded. The download's name follows.
pub const REMOTE: &str = "\u{1}remote ";

/// Returns the contents of a file that can be listed in place of `text`, but not read.
pub fn placeholder(text: &str) -> String {
    format!("{PLACEHOLDER} {}", bytes::len(text))
}

/// Returns whether a file's contents are a [`placeholder`].
pub fn is_placeholder(text: &str) -> bool {
    text == PLACEHOLDER || placeholder_size(text).is_some()
}

fn placeholder_size(text: &str) -> Option<u64> {
    let size: u32 = text.strip_prefix(PLACEHOLDER)?.strip_prefix(' ')?.parse().ok()?;
    Some(size.into())
}
