//! Opens a repository, an archive or a Markdown file by its address, in a cluster of its own.

use base::words::shell_quote;
use base::{BTreeMap, Str, Url};
use cluster::download::{DownloadError, Downloaded, Listing, Resource, is_pinned_address};
use cluster::{Checkout, Cluster, Command as Input, Entry};
use course::Outline;
use i18n::t;
use protocol::{Message, Start};

use super::{Opening, explain};
use crate::Host;
use crate::course_files::CourseFiles;
use crate::workspace::Workspace;

/// A folder whose cluster hasn't started.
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

impl Host {
    /// Starts opening the folder at an address. The current cluster runs until that succeeds.
    pub(crate) fn open_folder_address(&mut self, address: &str, wall: f64) {
        let url = address.split('?').next().unwrap_or_default();
        self.out.push(Message::Notice { text: t!("download-opening", url) });
        let folder = OpeningFolder {
            address: address.into(),
            listing: None,
            files: BTreeMap::new(),
            wanted: Vec::new(),
            unavailable: Vec::new(),
        };
        self.begin_opening(Opening::Folder(Box::new(folder)), wall);
    }

    /// Boots the folder's cluster, or goes on waiting. The error is a message for the user.
    #[inline(never)]
    pub(super) fn advance_folder(
        &mut self,
        mut folder: OpeningFolder,
        wall: f64,
    ) -> Result<(), String> {
        let client = &mut self.downloads.client;
        let listing = folder.advance(&mut |name| client.fetch(name, &mut self.out))?;
        let Some(mut listing) = listing else {
            self.downloads.opening = Some(Opening::Folder(Box::new(folder)));
            return Ok(());
        };

        let files = folder.course_files(&listing);
        let scenario = course::scenario(&files).map_err(|error| t!("open-file-error", error))?;
        let directory = course::outline(&files).folder.or_else(|| course::home_folder(&files));
        let directory = directory.unwrap_or_else(|| listing.name.clone());
        drop(files);

        // The listing is logged, so saved runs and share links get these too.
        if is_pinned_address(&listing.address) {
            let files = CourseFiles::of_listing(&listing, &folder.files);
            listing.inferences = Outline::inferences(&files).unwrap_or_default();
        }

        let boots = self.boots;
        self.boot(&Start::File(scenario), wall);
        let Some(run) = self.run.as_mut().filter(|_| self.boots != boots) else { return Ok(()) };

        // A clone is in the log, so that saved runs and links have the folder too.
        let resource = Resource::Listing(&listing.address).to_string().into();
        let result = Downloaded::Bytes(listing.write().into());
        let inputs = [Input::Download { resource, result }, clone_command(&listing, &directory)];
        let at = run.fast_forward_to.max(run.cluster.now());
        run.replay.extend(inputs.map(|command| Entry { at, command }));

        self.state.workspace.mark_downloads_unstored();
        for (path, text) in folder.files {
            self.state
                .workspace
                .add_downloaded_file(listing.resource(&path).unwrap_or_default(), text);
        }
        self.out.extend(self.state.workspace.take_unstored_files());
        Ok(())
    }
}

impl OpeningFolder {
    /// Returns the listing once all files that the course wants have arrived.
    fn advance(
        &mut self,
        fetch: &mut cluster::download::Fetch<'_>,
    ) -> Result<Option<Listing>, String> {
        let listing = match self.listing.take() {
            Some(listing) => listing,
            None => {
                let name = Resource::Listing(&self.address).to_string();
                let Some(text) = fetch(&name) else { return Ok(None) };
                let listing = text.and_then(|text| Listing::parse(&text));
                self.with_linked_inferences(listing.map_err(|error| explain(&name, error))?)
            }
        };

        loop {
            for path in std::mem::take(&mut self.wanted) {
                let name = listing.resource(&path).unwrap_or_default();
                match fetch(&name) {
                    None => self.wanted.push(path),
                    Some(Ok(text)) => drop(self.files.insert(path.into(), text)),
                    // One chapter mustn't keep the course from opening. Reading it reports this.
                    Some(Err(DownloadError::TooLarge | DownloadError::Status(404))) => {
                        self.unavailable.push(path);
                    }
                    Some(Err(error)) => return Err(explain(&name, error)),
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
    let command = &cluster.log().get(1)?.command;
    let mut checkouts = cluster.checkouts().iter();
    checkouts.find(|checkout| *command == clone_command(&checkout.listing, &checkout.directory))
}

/// Returns the address for a downloaded folder's class link. On GitHub, it has the commit and the
/// [inferences](Outline::inferences).
#[inline(never)]
pub(crate) fn class_address(workspace: &Workspace, folder: &str) -> Option<String> {
    let listing = workspace.listing(folder)?;
    let files = is_pinned_address(&listing.address).then(|| CourseFiles::new(workspace, folder));
    let inferences = files.and_then(|files| Outline::inferences(&files));

    Some(match inferences {
        Some(query) => format!("{}?{query}", listing.address),
        None => listing.address.clone(),
    })
}
