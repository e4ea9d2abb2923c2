//! Opens a repository, an archive or a Markdown file by its address, in a cluster of its own.

use base::words::shell_quote;
use base::{BTreeMap, Str, Url};
use cluster::download::{DownloadError, Downloaded, Listing, Resource, is_pinned_address};
use cluster::{Checkout, Cluster, Command as Input};
use course::Outline;
use i18n::t;
use protocol::Start;

use crate::run::Run;
use crate::workspace::{CourseFiles, Workspace, explain_download};

/// A folder that is being downloaded.
#[derive(Default)]
pub(super) struct OpeningFolder {
    address: String,
    listing: Option<Listing>,
    /// The files that decide on the cluster and the chapters, by path.
    files: BTreeMap<Str, Str>,
    /// The paths of those that have been asked for, and haven't arrived.
    wanted: Vec<String>,
    /// The paths of those that are listed, but can't be had.
    unavailable: Vec<String>,
}

/// A folder that has what its cluster needs.
pub(crate) struct DownloadedFolder {
    scenario: String,
    listing: Listing,
    /// Where the terminal clones it to.
    directory: String,
    files: BTreeMap<Str, Str>,
}

impl DownloadedFolder {
    pub fn start(&self) -> Start {
        Start::File(self.scenario.clone())
    }

    /// Clones the folder in the run that has just booted for it.
    pub fn clone_into(self, run: &mut Run, workspace: &mut Workspace) {
        // A clone is in the log, so that saved runs and links have the folder too.
        let resource = Resource::Listing(&self.listing.address).to_string().into();
        let result = Downloaded::Bytes(self.listing.write().into());
        run.enter_at_opening(Input::Download { resource, result });
        run.enter_at_opening(clone_command(&self.listing, &self.directory));

        for (path, text) in self.files {
            workspace.add_downloaded_file(self.listing.resource(&path).unwrap_or_default(), text);
        }
    }
}

impl OpeningFolder {
    pub fn new(address: &str) -> OpeningFolder {
        OpeningFolder { address: address.into(), ..OpeningFolder::default() }
    }

    /// Returns the folder once its files have arrived. The error is a message for the user.
    pub fn advance(
        &mut self,
        fetch: &mut cluster::download::Fetch<'_>,
    ) -> Result<Option<DownloadedFolder>, String> {
        let Some(mut listing) = self.fetch_wanted(fetch)? else { return Ok(None) };

        let files = self.course_files(&listing);
        let scenario = course::scenario(&files).map_err(|error| t!("open-file-error", error))?;
        let directory = course::outline(&files).folder.or_else(|| course::home_folder(&files));
        let directory = directory.unwrap_or_else(|| listing.name.clone());
        drop(files);

        // The listing is logged, so saved runs and share links get these too.
        if is_pinned_address(&listing.address) {
            let files = CourseFiles::of_listing(&listing, &self.files);
            listing.inferences = Outline::inferences(&files).unwrap_or_default();
        }
        let files = std::mem::take(&mut self.files);
        Ok(Some(DownloadedFolder { scenario, listing, directory, files }))
    }

    /// Returns the listing once all files that the course wants have arrived.
    fn fetch_wanted(
        &mut self,
        fetch: &mut cluster::download::Fetch<'_>,
    ) -> Result<Option<Listing>, String> {
        let listing = match self.listing.take() {
            Some(listing) => listing,
            None => {
                let name = Resource::Listing(&self.address).to_string();
                let Some(text) = fetch(&name) else { return Ok(None) };
                let listing = text.and_then(|text| Listing::parse(&text));
                self.with_linked_inferences(
                    listing.map_err(|error| explain_download(&name, error))?,
                )
            }
        };

        // A file can name further ones, as a table of contents does.
        loop {
            for path in std::mem::take(&mut self.wanted) {
                let name = listing.resource(&path).unwrap_or_default();
                match fetch(&name) {
                    None => self.wanted.push(path),
                    Some(Ok(text)) => {
                        self.files.insert(path.into(), text);
                    }
                    // One chapter mustn't keep the course from opening. Reading it reports this.
                    Some(Err(DownloadError::TooLarge | DownloadError::Status(404))) => {
                        self.unavailable.push(path);
                    }
                    Some(Err(error)) => return Err(explain_download(&name, error)),
                }
            }
            if !self.wanted.is_empty() {
                self.listing = Some(listing);
                return Ok(None);
            }

            let outline = course::outline(&self.course_files(&listing));
            self.wanted = outline.wanted;
            self.wanted.retain(|path| {
                listing.files.contains_key(path)
                    && !self.files.contains_key(path.as_str())
                    && !self.unavailable.contains(path)
            });
            if self.wanted.is_empty() {
                return Ok(Some(listing));
            }
        }
    }

    /// Adds the inferences of a class link, which hold only for the commit that it names.
    fn with_linked_inferences(&self, mut listing: Listing) -> Listing {
        if is_pinned_address(&self.address) {
            listing.inferences = Url::parse(&self.address).query.unwrap_or_default().into();
        }
        listing
    }

    fn course_files(&self, listing: &Listing) -> CourseFiles<'_> {
        let mut files = CourseFiles::of_listing(listing, &self.files);

        // Inferences name the chapters by their positions among all paths.
        if listing.inferences.is_empty() {
            files.paths.retain(|path| !self.unavailable.contains(path));
        }
        files
    }
}

fn clone_command(listing: &Listing, directory: &str) -> Input {
    let address = shell_quote(&listing.address);
    let directory = shell_quote(&format!("./{directory}"));
    Input::Terminal(format!("git clone -q {address} {directory} && cd {directory}").into())
}

/// Returns the folder that a run was opened from.
pub(crate) fn opened_course(cluster: &Cluster) -> Option<&Checkout> {
    // `DownloadedFolder::clone_into` logs the listing first, and the clone second.
    let command = &cluster.log().get(1)?.command;
    let mut checkouts = cluster.checkouts().iter();
    checkouts.find(|checkout| *command == clone_command(&checkout.listing, &checkout.directory))
}

/// Returns the address for a downloaded folder's class link. On GitHub, it has the commit and the
/// [inferences](Outline::inferences).
pub(crate) fn class_address(workspace: &Workspace, folder: &str) -> Option<String> {
    let listing = workspace.listing(folder)?;
    if !is_pinned_address(&listing.address) {
        return Some(listing.address.clone());
    }

    Some(match Outline::inferences(&CourseFiles::new(workspace, folder)) {
        Some(query) => format!("{}?{query}", listing.address),
        None => listing.address.clone(),
    })
}
