//! The built-in descriptions in `content/data/images/`.
//!
//! A first visit needs only a few entries, so the files are indexed by their lines, and an entry is
//! parsed when it's used. An entry starts with `- name: NAME` at the start of a line, and its
//! `aliases: [...]`, if any, are on the next line.

use std::sync::OnceLock;

use base::BTreeMap;

use crate::client::{Client, client};
use crate::description::{Description, entry};
use crate::read;

/// The data files with descriptions of images.
pub const FILES: [&str; 9] = [
    "images/tools.yaml",
    "images/web-servers.yaml",
    "images/databases.yaml",
    "images/languages.yaml",
    "images/documentation.yaml",
    "images/cluster.yaml",
    "images/installers.yaml",
    "images/orbit-cafe.yaml",
    "images/demos.yaml",
];

/// The clients that the terminal's programs implement.
const NODE_CLIENTS: [&str; 3] = ["kubectl", "etcdctl", "etcdutl"];

/// The words in a repository's path that suggest a copy of an official image.
const MIRROR_WORDS: [&str; 12] = [
    "library",
    "mirror",
    "mirrors",
    "docker",
    "dockerhub",
    "hub",
    "proxy",
    "cache",
    "official",
    "cimg",
    "amd64",
    "arm64v8",
];

/// The index of the built-in images and client programs.
pub struct Catalog {
    images: Index,
    clients: Index,
}

/// Returns the catalog.
pub fn catalog() -> &'static Catalog {
    static CATALOG: OnceLock<Catalog> = OnceLock::new();
    CATALOG.get_or_init(|| Catalog {
        images: Index::of(&FILES),
        clients: Index::of(&["images/clients.yaml"]),
    })
}

impl Catalog {
    /// Returns the number of images.
    pub fn count(&self) -> usize {
        self.images.entries.len()
    }

    /// Looks up an image by its repository name, or by the longest matching path suffix.
    pub fn position(&self, repository: &str) -> Option<usize> {
        let mut suffix = repository;
        loop {
            if let Some(position) = self.images.positions.get(suffix) {
                // `calico/node` isn't Node.js, and `team/python` is probably an application.
                let is_ambiguous =
                    !suffix.contains('/') && self.images.entries[*position].is_language();
                let path = &repository[..repository.len() - suffix.len()];
                return (!is_ambiguous || is_mirror(path)).then_some(*position);
            }
            suffix = suffix.split_once('/')?.1;
        }
    }

    /// Returns the first name of the image at a position.
    pub fn name(&self, position: usize) -> &'static str {
        self.images.entries[position].name
    }

    /// Parses the description of the image at a position.
    pub fn description(&self, position: usize) -> Description {
        let yaml = self.images.entries[position].yaml;
        read::built_in(yaml, |value| value.list(entry)).remove(0).description
    }

    /// Returns the positions of the Docker Official Images that might have a program, without
    /// parsing any.
    pub fn official_mentioning(&self, program: &str) -> impl Iterator<Item = usize> {
        let mentions =
            move |position: &usize| self.images.entries[*position].yaml.contains(program);
        self.images.versioned.iter().copied().filter(mentions)
    }

    /// Returns the number of client programs.
    pub fn client_count(&self) -> usize {
        self.clients.entries.len()
    }

    /// Looks up a client program by name.
    pub fn client_position(&self, name: &str) -> Option<usize> {
        self.clients.positions.get(name).copied()
    }

    /// Parses the client program at a position.
    pub fn client(&self, position: usize) -> Client {
        read::built_in(self.clients.entries[position].yaml, |value| value.list(client)).remove(0)
    }

    /// Returns whether an image can list this name under `clients`.
    pub(crate) fn has_client(&self, name: &str) -> bool {
        self.clients.positions.contains_key(name) || NODE_CLIENTS.contains(&name)
    }
}

/// Returns whether the path before an image's name is empty, or that of a mirror or a repackager.
fn is_mirror(path: &str) -> bool {
    let is_hint = |word| MIRROR_WORDS.contains(&word) || crate::names::has("repackagers", word);
    path.is_empty() || path.split(['/', '-', '_', '.']).any(is_hint)
}

/// The unparsed entries of some files.
#[derive(Default)]
struct Index {
    entries: Vec<Entry>,
    /// The position of each name and alias.
    positions: BTreeMap<&'static str, usize>,
    /// The positions of the entries that have a `newestVersion`.
    versioned: Vec<usize>,
}

struct Entry {
    name: &'static str,
    /// A list with this entry as its only item.
    yaml: &'static str,
    is_language: OnceLock<bool>,
}

impl Entry {
    fn is_language(&self) -> bool {
        *self.is_language.get_or_init(|| self.yaml.contains("\n  language: true"))
    }
}

impl Index {
    fn of(files: &[&str]) -> Index {
        let mut index = Index::default();
        for file in files {
            let mut rest = assets::text(file);
            while let Some(start) = rest.find("\n- name: ") {
                rest = &rest[start + 1..];
                let length = rest.find("\n- name: ").map_or(rest.len(), |end| end + 1);
                index.add(&rest[..length]);
                rest = &rest[length - 1..];
            }
        }
        index
    }

    fn add(&mut self, yaml: &'static str) {
        let mut lines = yaml.lines();
        let name = lines.next().unwrap_or_default().trim_start_matches("- name: ");
        let aliases = lines.next().and_then(|line| line.strip_circumfix("  aliases: [", ']'));

        let position = self.entries.len();
        for name in aliases.into_iter().flat_map(|aliases| aliases.split(", ")).chain([name]) {
            assert!(self.positions.insert(name, position).is_none(), "{name} is described twice");
        }
        if yaml.contains("\n  newestVersion: ") {
            self.versioned.push(position);
        }
        self.entries.push(Entry { name, yaml, is_language: OnceLock::new() });
    }
}
