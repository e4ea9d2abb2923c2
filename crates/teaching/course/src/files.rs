//! Access to a course's files, and operations on their paths.

use std::cell::RefCell;

use base::BTreeMap;
use base::path::base_name;
pub(crate) use base::words::is_among;
use i18n::t;
use protocol::output::{ESCAPE, strip_sequences};

use crate::detect::{TextKind, has_plain_name, may_be_markdown, text_kind};

/// The names of a folder's own page, without the extension, in lowercase.
const INDEX_NAMES: [&str; 3] = ["readme", "index", "_index"];

/// The files of a course. Paths are relative to its folder.
pub trait Files {
    /// Returns the path of every file, in any order.
    fn paths(&self) -> &[String];

    /// Returns a file's text, or `None` if it doesn't exist or hasn't been downloaded yet.
    fn read(&self, path: &str) -> Option<String>;

    /// Returns why a listed file can't be read, such as the limit that it exceeds.
    fn failure(&self, _path: &str) -> Option<String> {
        None
    }
}

/// Files that are all in memory.
#[derive(Clone, Debug, Default)]
pub struct MemoryFiles {
    paths: Vec<String>,
    texts: BTreeMap<String, String>,
    failures: BTreeMap<String, String>,
}

impl MemoryFiles {
    /// Adds a file with its text, or with the reason why it can't be read.
    pub fn add(&mut self, path: &str, text: Result<String, String>) {
        self.paths.push(path.into());
        match text {
            Ok(text) => self.texts.insert(path.into(), text),
            Err(reason) => self.failures.insert(path.into(), reason),
        };
    }
}

impl FromIterator<(String, String)> for MemoryFiles {
    fn from_iter<I: IntoIterator<Item = (String, String)>>(files: I) -> MemoryFiles {
        let texts: BTreeMap<String, String> = files.into_iter().collect();
        MemoryFiles { paths: texts.keys().cloned().collect(), texts, failures: BTreeMap::new() }
    }
}

impl Files for MemoryFiles {
    fn paths(&self) -> &[String] {
        &self.paths
    }

    fn read(&self, path: &str) -> Option<String> {
        self.texts.get(path).cloned()
    }

    fn failure(&self, path: &str) -> Option<String> {
        self.failures.get(path).cloned()
    }
}

/// Returns a message that names a file and why it can't be read, if that is so.
pub(crate) fn describe_failure(files: &dyn Files, path: &str) -> Option<String> {
    files.failure(path).map(|reason| t!("course-file-unread", path, reason))
}

/// A searchable view of [`Files`], which remembers what is still to download and what was left out.
pub(crate) struct FileIndex<'a> {
    files: &'a dyn Files,
    paths: Vec<&'a str>,
    wanted: RefCell<Vec<String>>,
    omissions: RefCell<Vec<String>>,
    missing_includes: RefCell<Vec<String>>,
}

impl<'a> FileIndex<'a> {
    pub fn new(files: &'a dyn Files) -> FileIndex<'a> {
        let mut paths: Vec<&str> = files.paths().iter().map(String::as_str).collect();
        base::sort::naturally(&mut paths);
        FileIndex {
            files,
            paths,
            wanted: RefCell::default(),
            omissions: RefCell::default(),
            missing_includes: RefCell::default(),
        }
    }

    /// Returns all paths, sorted.
    pub fn paths(&self) -> &[&'a str] {
        &self.paths
    }

    pub fn has_file(&self, path: &str) -> bool {
        self.paths.binary_search(&path).is_ok()
    }

    /// Returns whether a file is Markdown, by its name or else by its text, if that has been downloaded.
    pub fn is_page(&self, path: &str) -> bool {
        if has_plain_name(path) {
            self.peek(path).is_some_and(|text| text_kind(path, &text) == TextKind::Markdown)
        } else {
            is_markdown(path) && self.has_file(path)
        }
    }

    pub fn is_unreadable(&self, path: &str) -> bool {
        self.files.failure(path).is_some()
    }

    pub fn has_folder(&self, folder: &str) -> bool {
        !self.below(folder).is_empty()
    }

    /// Returns the files below a folder, at any depth.
    pub fn below(&self, folder: &str) -> &[&'a str] {
        let prefix = if folder.is_empty() { String::new() } else { format!("{folder}/") };
        let rest = &self.paths[self.paths.partition_point(|path| *path < prefix.as_str())..];
        &rest[..rest.partition_point(|path| path.starts_with(&prefix))]
    }

    /// Returns a folder's own page, such as its README.
    pub fn index_of(&self, folder: &str) -> Option<&'a str> {
        let mut paths = self.below(folder).iter().copied();
        paths.find(|path| parent(path) == folder && is_index(path) && self.is_page(path))
    }

    /// Reads a file that the result depends on. If it isn't downloaded yet, it becomes wanted.
    pub fn require(&self, path: &str) -> Option<String> {
        let text = self.peek(path);
        let mut wanted = self.wanted.borrow_mut();
        if text.is_none() && self.has_file(path) && !wanted.iter().any(|known| known == path) {
            wanted.push(path.to_owned());
            if let Some(message) = describe_failure(self.files, path) {
                self.omit(message);
            }
        }
        text
    }

    /// Records that a part of the course was left out, with a message that names it and the limit.
    pub fn omit(&self, message: String) {
        let mut omissions = self.omissions.borrow_mut();
        if !omissions.contains(&message) {
            omissions.push(message);
        }
    }

    /// Returns the messages about what was left out.
    pub fn omissions(&self) -> Vec<String> {
        self.omissions.borrow().clone()
    }

    /// Records the name in an include or an import that leads to no file of the course.
    pub fn note_missing_include(&self, name: &str) {
        self.missing_includes.borrow_mut().push(name.into());
    }

    /// Returns the names in the includes and imports that lead to no file of the course.
    pub fn missing_includes(&self) -> Vec<String> {
        self.missing_includes.borrow().clone()
    }

    /// Reads a file if it has been downloaded, with Unix line endings. Markdown loses the color codes
    /// of text that was copied from a terminal.
    pub fn peek(&self, path: &str) -> Option<String> {
        let text = self.has_file(path).then(|| self.files.read(path))??;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        if !text.contains(ESCAPE) || !may_be_markdown(path) {
            return Some(text);
        }

        // Line by line, so that an unfinished sequence can't swallow the rest of the file.
        Some(text.split('\n').map(strip_sequences).collect::<Vec<_>>().join("\n"))
    }

    /// Returns the files that were required and couldn't be read.
    pub fn wanted(&self) -> Vec<String> {
        self.wanted.borrow().clone()
    }
}

/// Returns whether a path names a Markdown file.
pub fn is_markdown(path: &str) -> bool {
    has_extension(path, &["md", "markdown", "mdx"])
}

pub(crate) fn is_yaml(path: &str) -> bool {
    has_extension(path, &["yaml", "yml"])
}

pub(crate) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    let Some((_, found)) = path.rsplit_once('.') else { return false };
    extensions.iter().any(|extension| found.eq_ignore_ascii_case(extension))
}

/// Returns whether a file is its folder's own page.
pub(crate) fn is_index(path: &str) -> bool {
    INDEX_NAMES.iter().any(|name| stem(path).eq_ignore_ascii_case(name)) && may_be_markdown(path)
}

/// Returns the folder of a path, which is empty at the top.
pub(crate) fn parent(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// Returns the file name without its extension.
pub(crate) fn stem(path: &str) -> &str {
    let name = base_name(path);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}

/// Returns the path under which a site generator publishes a file: `a/b` for `a/b.md` and `a/b/index.md`.
pub(crate) fn page_path(path: &str) -> &str {
    if is_index(path) { parent(path) } else { path.rsplit_once('.').map_or(path, |(page, _)| page) }
}

/// Resolves a relative path. Returns `None` if it leaves the course.
pub(crate) fn join(folder: &str, relative: &str) -> Option<String> {
    let mut parts = Vec::new();
    for part in folder.split('/').chain(relative.split('/')) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()?),
            _ => parts.push(part),
        }
    }
    Some(parts.join("/"))
}

/// Returns the folders around a path, innermost first and ending with the empty one.
pub(crate) fn ancestors(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(parent(path)), |folder| (!folder.is_empty()).then(|| parent(folder)))
}
