//! Keeps the files of repositories out of links. A link has their addresses and digests instead,
//! and opens only if the same bytes are still there.

#[cfg(test)]
mod compat_tests;

use base::Str;
use cluster::download::{DownloadError, Downloaded, Fetch, Listing, Resource, digest};
use cluster::{Command as Input, Entry, read_log, write_log};
use i18n::t;
use scenario::Share;

use crate::run::{ParsedLink, run_file};
use crate::workspace::explain_download;

/// A link whose log lacks some downloads.
pub(super) struct OpeningLink {
    share: Share,
    log: Vec<Entry>,
}

/// Returns a share without the listings and files of repositories. Other downloads stay, because
/// their URLs have no version.
pub(crate) fn without_repositories(share: Share) -> Share {
    let Ok(mut log) = read_log(&share.log) else { return share };
    let is_listing = |entry: &Entry| match &entry.command {
        Input::Download { resource, .. } => {
            matches!(Resource::parse(resource), Resource::Listing(_))
        }
        _ => false,
    };
    if !log.iter().any(is_listing) {
        return share;
    }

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
    /// Returns `None` unless the link leaves out downloads.
    pub fn of(link: &ParsedLink) -> Option<OpeningLink> {
        let ParsedLink { share, log, .. } = link;
        let is_omitted = |entry: &Entry| {
            matches!(entry.command, Input::Download { result: Downloaded::Omitted { .. }, .. })
        };
        log.iter().any(is_omitted).then(|| OpeningLink { share: share.clone(), log: log.clone() })
    }

    /// Returns the link with its downloads, once they have all arrived. The error is a message for the user.
    pub fn advance(&mut self, fetch: &mut Fetch<'_>) -> Result<Option<String>, String> {
        if !self.restore(fetch)? {
            return Ok(None);
        }

        // With its files, the run may be too large for a link.
        let share = Share { log: write_log(&self.log).into(), ..self.share.clone() };
        match share.to_link() {
            Some(link) => Ok(Some(link)),
            None => run_file(&share, "unknown").map(Some),
        }
    }

    /// Puts the downloads that have arrived in the log. Returns whether it has all of them.
    fn restore(&mut self, fetch: &mut Fetch<'_>) -> Result<bool, String> {
        let mut is_complete = true;
        for entry in &mut self.log {
            let Input::Download { resource, result } = &mut entry.command else { continue };
            let Downloaded::Omitted { digest: expected, header } = &result else { continue };
            let fetched = match Resource::parse(resource) {
                Resource::Listing(_) => pinned_listing(header, fetch),
                _ => fetch(resource),
            };

            let error = match fetched {
                None => {
                    is_complete = false;
                    continue;
                }
                Some(Ok(text)) if digest(&text) == expected.as_str() => {
                    *result = Downloaded::Bytes(text);
                    continue;
                }
                Some(Ok(_)) => DownloadError::Changed,
                Some(Err(error)) => error,
            };
            return Err(t!("download-link-failed", reason = explain_download(resource, error)));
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
