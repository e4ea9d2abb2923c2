//! Makes the editor's files available to terminal commands.
//!
//! Typing isn't logged. A file is written to the cluster's terminal, and so to the log, just before
//! a command that may read it.

use std::collections::BTreeMap;

use cluster::{Cluster, Command as Input};

use super::folder::Folder;

/// Files with more bytes than this stay in the editor, because they wouldn't fit in a share link.
const TEXT_MAX: usize = 256 * 1024;

/// The editor's files, by name.
#[derive(Default)]
pub(crate) struct Drafts {
    texts: BTreeMap<String, String>,
    /// Files opened from the terminal, such as with `vi`: their text and the log length at that
    /// time.
    opened: BTreeMap<String, (String, usize)>,
    /// Files that are unchanged since before this cluster booted, so they belong to another one.
    inherited: BTreeMap<String, String>,
    /// The folder that was dropped on the page.
    pub(crate) folder: Folder,
}

impl Drafts {
    /// Replaces the set of editor files.
    pub fn set(&mut self, files: Vec<(String, String)>) {
        self.texts = files.into_iter().filter(|(_, text)| text.len() <= TEXT_MAX).collect();
        self.opened.retain(|name, _| self.texts.contains_key(name));
        self.inherited.retain(|name, text| self.texts.get(name) == Some(text));
    }

    /// Records that the terminal opened a file in the editor.
    pub fn open(&mut self, name: &str, text: &str, cluster: &Cluster) {
        self.texts.remove(name);
        self.inherited.remove(name);
        self.opened.insert(name.into(), (text.into(), cluster.log().len()));
    }

    /// Forgets which files the terminal opened, when another cluster boots. Until they're edited,
    /// the editor's files don't replace that cluster's files of the same name.
    pub fn forget_opened(&mut self) {
        self.opened.clear();
        self.inherited.clone_from(&self.texts);
    }

    /// Returns the files to write before `line` runs: changed files that the terminal opened, and
    /// files that `line` names. Never overwrites an unrelated terminal file with the same name.
    pub fn before(&self, line: &str, cluster: &Cluster) -> Vec<Input> {
        let is_part = |c: char| c.is_alphanumeric() || "-_.".contains(c);
        let is_due = |&(name, text): &(&String, &String)| {
            let opened = self.opened.get(name);
            if opened.is_none() && !line.split(|c| !is_part(c)).any(|word| word == name) {
                return false;
            }
            if self.inherited.contains_key(name) {
                return !cluster.has_file(name);
            }
            let since = cluster.log().iter().skip(opened.map_or(0, |(_, since)| *since));
            let handed = since.rev().find_map(|entry| match &entry.command {
                Input::File { name: written, text } if written == name.as_str() => {
                    Some(text.as_str())
                }
                _ => None,
            });
            match handed.or(opened.map(|(text, _)| text.as_str())) {
                Some(known) => known != text,
                None => !cluster.has_file(name),
            }
        };
        let file =
            |(name, text): (&String, &String)| Input::File { name: name.into(), text: text.into() };
        self.texts
            .iter()
            .filter(is_due)
            .map(file)
            .chain(self.folder.before(line, cluster))
            .collect()
    }
}
