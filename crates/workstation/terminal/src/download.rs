//! Real downloads: what a command asks for, and the HTTP requests that get it.
//!
//! A command never waits for the network. The host application finds out in a trial run which
//! [`Resource`]s a command needs, gets them through a [`Resolver`], and logs them before it.

mod address;
mod listing;
mod resolver;

use std::fmt;

use base::Str;
use sha2::{Digest as _, Sha256};

pub use address::{is_folder_address, is_pinned_address};
pub use kubectl::DownloadError;
pub use listing::Listing;
pub use resolver::{Request, Resolver, Unresolved};

/// Something to download. Its text form is its name in the input log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource<'a> {
    /// Whatever is at a URL now.
    Url(&'a str),
    /// The [`Listing`] of the repository, archive or Markdown file at an address.
    Listing(&'a str),
    /// A file of a listing.
    File {
        /// The size in bytes that the listing states.
        size: u64,
        /// The URL. For a file in an archive, the fragment is the path.
        url: &'a str,
    },
}

impl<'a> Resource<'a> {
    /// Parses the text form.
    pub fn parse(name: &'a str) -> Resource<'a> {
        let file = || {
            let (size, url) = name.strip_prefix("file ")?.split_once(' ')?;
            Some(Resource::File { size: size.parse().ok()?, url })
        };
        let listing = name.strip_prefix("listing ").map(Resource::Listing);
        listing.or_else(file).unwrap_or(Resource::Url(name))
    }

    /// Returns the URL or address.
    pub fn url(self) -> &'a str {
        match self {
            Resource::Url(url) | Resource::Listing(url) | Resource::File { url, .. } => url,
        }
    }
}

impl fmt::Display for Resource<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Resource::Url(url) => formatter.write_str(url),
            Resource::Listing(address) => write!(formatter, "listing {address}"),
            Resource::File { size, url } => write!(formatter, "file {size} {url}"),
        }
    }
}

/// Returns the first 96 bits of a text's SHA-256 hash, which links hold instead of the text.
pub fn digest(text: &str) -> String {
    base::bytes::hex(&Sha256::digest(text.as_bytes())[..12])
}

/// The result of a download, as the log has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Downloaded {
    /// The contents, encoded by [`base::bytes::text`].
    Bytes(Str),
    /// The reason for a failure.
    Failed(DownloadError),
    /// What a link holds instead of a repository's bytes. A host that can't restore them replays
    /// this as a failure.
    Omitted {
        /// The [`digest`] of the contents.
        digest: Str,
        /// The [header](Listing::header) of a listing, which has the commit. Empty for a file.
        header: Str,
    },
}

impl From<Result<Str, DownloadError>> for Downloaded {
    fn from(result: Result<Str, DownloadError>) -> Downloaded {
        result.map_or_else(Downloaded::Failed, Downloaded::Bytes)
    }
}
