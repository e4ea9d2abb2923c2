//! A folder as the `course` crate reads it: its paths, and the decoded text of the files that are there.

use base::{BTreeMap, Str};
use cluster::download::Listing;
use course::Outline;

use crate::run::Run;
use crate::workspace::{Fetched, Workspace};

/// Returns a file as the workspace has it.
type Lookup<'a> = Box<dyn Fn(&str) -> Fetched + 'a>;

/// The files of a course.
pub(crate) struct CourseFiles<'a> {
    /// The paths of all files, downloaded or not.
    pub paths: Vec<String>,
    lookup: Lookup<'a>,
}

impl<'a> CourseFiles<'a> {
    /// Reads a folder of the workspace.
    pub fn new(workspace: &'a Workspace, folder: &'a str) -> CourseFiles<'a> {
        let lookup = move |path: &str| workspace.peek(folder, path);
        let files = CourseFiles { paths: workspace.folder_paths(folder), lookup: Box::new(lookup) };
        match workspace.listing(folder) {
            Some(listing) => files.with_inferences(listing),
            None => files,
        }
    }

    /// Reads files that aren't in the workspace yet.
    pub fn of_map(files: &'a BTreeMap<Str, Str>) -> CourseFiles<'a> {
        let paths = files.keys().map(Str::to_string).collect();
        let lookup = |path: &str| {
            files.get(path).map_or(Fetched::Missing, |text| Fetched::Text(text.to_string()))
        };
        CourseFiles { paths, lookup: Box::new(lookup) }
    }

    /// Reads a listed folder that isn't in the workspace yet, of which `files` have arrived.
    pub fn of_listing(listing: &Listing, files: &'a BTreeMap<Str, Str>) -> CourseFiles<'a> {
        let paths = listing.files.keys().cloned().collect();
        CourseFiles { paths, ..CourseFiles::of_map(files) }.with_inferences(listing)
    }

    /// Reads the Markdown files of a workspace's folder with the user's edits.
    pub fn with_edits(workspace: &'a Workspace, folder: &'a str, run: &'a Run) -> CourseFiles<'a> {
        let CourseFiles { paths, lookup } = CourseFiles::new(workspace, folder);
        let lookup = move |path: &str| {
            if course::may_be_markdown(path)
                && let Some(text) = workspace.edited(folder, path, run)
            {
                return Fetched::Text(text);
            }
            lookup(path)
        };
        CourseFiles { paths, lookup: Box::new(lookup) }
    }

    fn with_inferences(mut self, listing: &Listing) -> CourseFiles<'a> {
        if listing.inferences.is_empty() {
            return self;
        }

        let inferences = listing.inferences.clone();
        let lookup = self.lookup;
        self.paths.push(Outline::INFERENCES_FILE.into());
        self.lookup = Box::new(move |path| match path {
            Outline::INFERENCES_FILE => Fetched::Text(inferences.clone()),
            _ => lookup(path),
        });
        self
    }

    /// Returns a file's bytes, if it has been downloaded.
    pub fn bytes(&self, path: &str) -> Option<Vec<u8>> {
        self.contents(path).map(|contents| base::bytes::bytes(&contents).to_vec())
    }

    /// Returns a file in the workspace's byte encoding, if it has been downloaded.
    fn contents(&self, path: &str) -> Option<String> {
        match (self.lookup)(path) {
            Fetched::Text(contents) => Some(contents),
            Fetched::Pending | Fetched::Failed(_) | Fetched::Missing => None,
        }
    }
}

impl course::Files for CourseFiles<'_> {
    fn paths(&self) -> &[String] {
        &self.paths
    }

    fn read(&self, path: &str) -> Option<String> {
        let contents = self.contents(path)?;
        Some(manifest::read_text(&base::bytes::bytes(&contents)).unwrap_or(contents))
    }

    fn failure(&self, path: &str) -> Option<String> {
        match (self.lookup)(path) {
            Fetched::Failed(reason) => Some(reason),
            Fetched::Text(_) | Fetched::Pending | Fetched::Missing => None,
        }
    }
}
