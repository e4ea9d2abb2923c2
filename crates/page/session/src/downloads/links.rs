//! Keeps the files of repositories out of links. A link has their addresses and digests instead,
//! and opens only if the same bytes are still there.

#[cfg(test)]
mod compat_tests;

use base::Str;
use cluster::download::{DownloadError, Downloaded, Fetch, Listing, Resource, digest};
use cluster::{Command as Input, Entry, read_log, write_log};
use i18n::t;
use protocol::Start;
use scenario::{Fragment, Share, parse_fragment};

use super::{Opening, explain};
use crate::Host;

/// A link whose log lacks some downloads.
pub(super) struct OpeningLink {
    share: Share,
    log: Vec<Entry>,
}

/// Returns a share without the listings and files of repositories. Other downloads stay, because
/// their URLs have no version.
pub(crate) fn without_repositories(share: Share) -> Share {
    if !share.log.contains(" download \"listing ") {
        return share;
    }
    let Ok(mut log) = read_log(&share.log) else { return share };

    for entry in &mut log {
        let Input::Download { resource, result } = &mut entry.command else { continue };
        let Downloaded::Bytes(text) = &result else { continue };
        let header = match Resource::parse(resource) {
            Resource::Url(_) => continue,
            Resource::File { .. } => String::new(),
            Resource::Listing(_) => Listing::parse(text).unwrap_or_default().header(),
        };
        *result = Downloaded::Omitted { digest: digest(text).into(), header: header.into() };
    }
    Share { log: write_log(&log).into(), ..share }
}

impl OpeningLink {
    /// Returns `None` unless `start` is a link that leaves out downloads.
    pub fn of(start: &Start) -> Option<OpeningLink> {
        let Start::Share(fragment) = start else { return None };
        let Ok(Fragment::Share(share)) = parse_fragment(fragment) else { return None };
        if !share.log.contains(" download-omitted \"") {
            return None;
        }

        // Booting reports what is wrong with a link.
        let (log, _) = share.run().ok()?;
        Some(OpeningLink { share: *share, log })
    }

    /// Puts the downloads that have arrived in the log. Returns whether it has all of them.
    fn restore(&mut self, fetch: &mut Fetch<'_>) -> Result<bool, String> {
        let mut is_complete = true;
        for entry in &mut self.log {
            let Input::Download { resource, result } = &mut entry.command else { continue };
            let Downloaded::Omitted { digest: expected, header } = &result else { continue };
            let text = match Resource::parse(resource) {
                Resource::Listing(_) => pinned_listing(header, fetch),
                _ => fetch(resource),
            };

            let verified = |text: Str| match digest(&text) == expected.as_str() {
                true => Ok(text),
                false => Err(DownloadError::Changed),
            };
            match text.map(|text| text.and_then(verified)) {
                Some(Ok(text)) => *result = Downloaded::Bytes(text),
                Some(Err(error)) => {
                    return Err(t!("download-link-failed", reason = explain(resource, error)));
                }
                None => is_complete = false,
            }
        }
        Ok(is_complete)
    }
}

/// Lists the commit that a listing's header names, wherever its branch is now.
fn pinned_listing(header: &str, fetch: &mut Fetch<'_>) -> Option<Result<Str, DownloadError>> {
    let original = Listing::parse(header).unwrap_or_default();
    let text = fetch(&Resource::Listing(&original.address).to_string())?;
    let files = text.and_then(|text| Listing::parse(&text)).map(|listing| listing.files);
    Some(files.map(|files| Listing { files, ..original }.write().into()))
}

impl Host {
    /// Boots the link's run, or goes on waiting. The error is a message for the user.
    #[inline(never)]
    pub(super) fn advance_link(
        &mut self,
        mut link: Box<OpeningLink>,
        wall: f64,
    ) -> Result<(), String> {
        let client = &mut self.downloads.client;
        if !link.restore(&mut |name| client.fetch(name, &mut self.out))? {
            self.downloads.opening = Some(Opening::Link(link));
            return Ok(());
        }

        // With its files, the run may be too large for a link.
        let share = Share { log: write_log(&link.log).into(), ..link.share };
        let text = match share.to_link() {
            Some(fragment) => fragment,
            None => crate::saving::run_file(&share, "unknown")?,
        };
        self.boot(&Start::Share(text), wall);

        // The page then saves the run, so that a reload needs no download.
        self.state.workspace.mark_downloads_unstored();
        self.out.extend(self.state.workspace.take_unstored_files());
        Ok(())
    }
}
