//! Reads the original files of opened folders and cloned repositories, without involving the run.
//!
//! A repository's file is downloaded when it's first asked for. The browser stores it beside the
//! run, and it enters the log only if a command reads it.

use base::{BTreeMap, BTreeSet, Str, Url};
use cluster::Checkout;
use cluster::download::{DownloadError, Fetch, Listing, Resource};
use i18n::t;
use protocol::{FileMessage, Message};

use super::Workspace;
use crate::run::Run;

/// A file of a folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fetched {
    /// Its contents. A binary file is encoded by [`base::bytes::text`].
    Text(String),
    /// It's listed, and hasn't been requested or hasn't arrived.
    Pending,
    /// Its download has failed, with this message for the user.
    Failed(String),
    /// The folder has no such file.
    Missing,
}

/// Where a downloaded folder comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FolderSource {
    /// The source for people, such as `github.com/OWNER/REPO · main at 3f9c2ab`.
    pub label: String,
    /// The address for `#from/`. On GitHub, it has the commit.
    pub address: String,
    /// The Markdown file that the address named.
    pub start: Option<String>,
}

/// The cloned repositories, and those of their files that were read outside the terminal.
#[derive(Clone, Default)]
pub(super) struct Repositories {
    checkouts: Vec<Checkout>,
    /// The files that have arrived or failed, by resource name.
    files: BTreeMap<Str, Result<Str, DownloadError>>,
    wanted: BTreeSet<Str>,
    /// Whether a wanted file has failed before.
    has_retry: bool,
    /// The files that the browser doesn't have yet, if it's to be told anything.
    unstored: Option<Vec<(String, String)>>,
}

impl Workspace {
    /// Returns the paths of the opened folders and cloned repositories in the home directory.
    pub(crate) fn folder_names(&self) -> Vec<String> {
        let cloned = self.repositories.checkouts.iter().map(|checkout| checkout.directory.clone());
        let mut names: Vec<String> = cloned.collect();
        for folder in &self.folders {
            if !names.contains(&folder.name) {
                names.push(folder.name.clone());
            }
        }
        names
    }

    /// Returns the relative paths of all files that a folder came with, sorted.
    pub(crate) fn folder_paths(&self, folder: &str) -> Vec<String> {
        match self.listing(folder) {
            Some(listing) => listing.files.keys().cloned().collect(),
            None => {
                let files = self.local_files(folder).into_iter();
                files.flat_map(|files| files.keys().map(Str::to_string)).collect()
            }
        }
    }

    /// Returns a file as its folder came with it, without downloading it.
    pub(crate) fn peek(&self, folder: &str, path: &str) -> Fetched {
        match self.listing(folder) {
            Some(listing) => {
                listing.resource(path).map_or(Fetched::Missing, |name| self.fetched(&name))
            }
            None => {
                let text = self.local_files(folder).and_then(|files| files.get(path));
                text.map_or(Fetched::Missing, |text| Fetched::Text(text.to_string()))
            }
        }
    }

    /// Returns whether a file has failed because of its size, which no retry can change.
    pub(crate) fn is_too_large(&self, folder: &str, path: &str) -> bool {
        let name = self.listing(folder).and_then(|listing| listing.resource(path));
        let result = name.and_then(|name| self.repositories.files.get(name.as_str()));
        result == Some(&Err(DownloadError::TooLarge))
    }

    /// Downloads those of a folder's files that are missing, also if they have failed before.
    pub(crate) fn request(&mut self, folder: &str, paths: &[String]) {
        let Some(listing) = self.listing(folder) else { return };
        let names: Vec<String> = paths.iter().filter_map(|path| listing.resource(path)).collect();
        for name in &names {
            self.request_file(name);
        }
    }

    /// Returns where a folder was downloaded from, or `None` for one from the user's computer.
    pub(crate) fn folder_source(&self, folder: &str) -> Option<FolderSource> {
        let Listing { label, address, start, .. } = self.listing(folder)?;
        let start = (!start.is_empty()).then(|| start.clone());
        Some(FolderSource { label: label.clone(), address: address.clone(), start })
    }

    /// Returns a number that changes when a folder opens or closes, or a file arrives or fails.
    pub(crate) fn folders_revision(&self) -> u32 {
        self.folders_revision
    }

    /// Returns the listing of a cloned repository.
    pub(crate) fn listing(&self, folder: &str) -> Option<&Listing> {
        let mut checkouts = self.repositories.checkouts.iter();
        checkouts.find(|checkout| checkout.directory == folder).map(|checkout| &*checkout.listing)
    }

    fn local_files(&self, folder: &str) -> Option<&helm::Files> {
        self.folders.iter().find(|opened| opened.name == folder).map(|opened| &opened.files)
    }

    pub(super) fn fetched(&self, name: &str) -> Fetched {
        match self.repositories.files.get(name) {
            Some(Ok(text)) => Fetched::Text(text.to_string()),
            Some(Err(error)) => Fetched::Failed(explain_download(name, *error)),
            None => Fetched::Pending,
        }
    }

    pub(super) fn request_file(&mut self, name: &str) {
        if self.downloaded_file(name).is_some() {
            return;
        }

        if self.repositories.files.remove(name).is_some() {
            self.repositories.has_retry = true;
            self.note_folders_changed();
        }
        self.repositories.wanted.insert(name.into());
    }

    pub(super) fn note_folders_changed(&mut self) {
        self.folders_revision = self.folders_revision.wrapping_add(1);
    }

    /// Notices what the live branch has cloned, and requests the file that the editor shows.
    pub(super) fn follow_repositories(&mut self, run: &Run) {
        let checkouts = run.live().checkouts();
        if self.repositories.checkouts != checkouts {
            self.repositories.checkouts = checkouts.to_vec();
            self.note_folders_changed();
        }

        let awaited = run.cluster().awaited_download(&self.editor.front);
        if let Some(name) = awaited.filter(|name| self.fetched(name) == Fetched::Pending) {
            self.request_file(name);
        }
    }

    /// Returns a repository's file by its resource name, if it has arrived.
    pub(crate) fn downloaded_file(&self, name: &str) -> Option<Str> {
        self.repositories.files.get(name)?.clone().ok()
    }

    /// Returns whether files are waiting for [`Workspace::fetch_files`]. Stored ones come first.
    pub(crate) fn wants_files(&self) -> bool {
        self.is_restored && !self.repositories.wanted.is_empty()
    }

    /// Returns whether a file that has failed was requested again since the last call.
    pub(crate) fn take_retry(&mut self) -> bool {
        std::mem::take(&mut self.repositories.has_retry)
    }

    /// Takes the requested files that `fetch` has. Returns whether there were any.
    pub(crate) fn fetch_files(&mut self, fetch: &mut Fetch<'_>) -> bool {
        let revision = self.folders_revision;
        for name in std::mem::take(&mut self.repositories.wanted) {
            match self.downloaded_file(&name).map(Ok).or_else(|| fetch(&name)) {
                None => {
                    self.repositories.wanted.insert(name);
                }
                Some(Ok(text)) => self.add_downloaded_file(name.to_string(), text),
                Some(Err(error)) => {
                    self.repositories.files.insert(name, Err(error));
                    self.note_folders_changed();
                }
            }
        }
        self.folders_revision != revision
    }

    /// Adds a repository's file under its resource name.
    pub(crate) fn add_downloaded_file(&mut self, name: String, text: Str) {
        if self.downloaded_file(&name).is_none() {
            self.repositories.files.insert(name.as_str().into(), Ok(text.clone()));
            self.repositories.unstored.get_or_insert_default().push((name, text.to_string()));
            self.note_folders_changed();
        }
    }

    /// Adds the files that the browser has stored.
    pub(super) fn restore_downloaded_files(&mut self, files: Vec<(String, String)>) {
        let files = files.into_iter().map(|(name, text)| (name.into(), Ok(text.into())));
        self.repositories.files.extend(files);
        self.note_folders_changed();
    }

    /// Has the browser store all downloaded files, and the run with them.
    pub(crate) fn mark_downloads_unstored(&mut self) {
        let files = self.repositories.files.iter();
        let files = files
            .filter_map(|(name, text)| Some((name.to_string(), text.as_ref().ok()?.to_string())));
        self.repositories.unstored = Some(files.collect());
    }

    /// Returns the message that stores the files that have arrived since the last call.
    pub(crate) fn take_unstored_files(&mut self) -> Option<Message> {
        Some(Message::Files(FileMessage::StoreDownloads(self.repositories.unstored.take()?)))
    }
}

/// Says why a resource couldn't be downloaded, in the interface language.
pub(crate) fn explain_download(resource: &str, error: DownloadError) -> String {
    let url = Resource::parse(resource).url();
    let (state, status, minutes) = match error {
        DownloadError::Status(status) => ("status".into(), status, None),
        DownloadError::RateLimited { minutes } => ("limited".into(), 0, minutes),
        DownloadError::Throttled { minutes } => ("throttled".into(), 0, minutes),
        _ => (error.code(), 0, None),
    };
    let retry = match minutes {
        Some(minutes) => t!("download-retry-in", minutes = u32::from(minutes)),
        None => t!("download-retry-later").into(),
    };

    let host = Url::parse(url).address;
    let reason = t!("download-reason", state, host, status = u32::from(status), retry);
    t!("download-failed", url, reason)
}
