//! The files of the editor as the terminal sees them.
//!
//! Typing is no part of a run. A file becomes one just before a line of the terminal that may read it: then its text is an
//! entry of the log.

use std::collections::BTreeMap;

use cluster::{Cluster, Command as Input};

/// A longer text stays in the editor: no link could hold it.
const TEXT_MAX: usize = 256 * 1024;

/// What the editor holds.
#[derive(Default)]
pub(crate) struct Drafts {
    texts: BTreeMap<String, String>,
    /// Files that the terminal has opened, as with `vi`: their text then, and how long the log was.
    opened: BTreeMap<String, (String, usize)>,
}

impl Drafts {
    /// The editor has these files, and no others.
    pub fn set(&mut self, files: Vec<(String, String)>) {
        self.texts = files.into_iter().filter(|(_, text)| text.len() <= TEXT_MAX).collect();
        self.opened.retain(|name, _| self.texts.contains_key(name));
    }

    /// The terminal hands a file to the editor.
    pub fn open(&mut self, name: &str, text: &str, cluster: &Cluster) {
        self.texts.remove(name);
        self.opened.insert(name.into(), (text.into(), cluster.log().len()));
    }

    /// Another cluster has other files.
    pub fn forget_opened(&mut self) {
        self.opened.clear();
    }

    /// What is to be written before a line runs: changes to what the terminal has opened, and files that the line names.
    /// A file of the terminal that only has the name of one of the editor stays.
    pub fn before(&self, line: &str, cluster: &Cluster) -> Vec<Input> {
        let is_part = |c: char| c.is_alphanumeric() || "-_.".contains(c);
        let is_due = |&(name, text): &(&String, &String)| {
            let opened = self.opened.get(name);
            if opened.is_none() && !line.split(|c| !is_part(c)).any(|word| word == name) {
                return false;
            }
            let since = cluster.log().iter().skip(opened.map_or(0, |(_, since)| *since));
            let handed = since.rev().find_map(|entry| match &entry.command {
                Input::File { name: own, text } if own == name.as_str() => Some(text.as_str()),
                _ => None,
            });
            match handed.or(opened.map(|(text, _)| text.as_str())) {
                Some(known) => known != text,
                None => !cluster.has_file(name),
            }
        };
        let file =
            |(name, text): (&String, &String)| Input::File { name: name.into(), text: text.into() };
        self.texts.iter().filter(is_due).map(file).collect()
    }
}
