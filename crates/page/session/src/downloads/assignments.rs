//! Downloads the lesson and course files that a class link assigns by address.

use cluster::download::DownloadError;
use grading::{Assignment, Unavailable};

use super::Downloads;
use crate::outbox::Outbox;
use crate::workspace::explain_download;

impl Downloads {
    /// Resolves a class link, and requests the files that it still lacks.
    pub(crate) fn assignment(
        &mut self,
        link: &str,
        out: &mut Outbox,
    ) -> Result<Assignment, Unavailable> {
        let Downloads { client, is_enabled, .. } = self;
        Assignment::resolve(link, &mut |url| {
            let result = if *is_enabled {
                client.fetch(url, out).ok_or(Unavailable::Pending)?
            } else {
                Err(DownloadError::NoNetwork)
            };
            let text = result.map_err(|error| explain_download(url, error))?;
            Ok(base::bytes::bytes(&text).to_vec())
        })
    }
}
