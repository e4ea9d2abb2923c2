//! Downloads the lesson and course files that a class link assigns by address.

use cluster::download::DownloadError;
use grading::{Assignment, Unavailable};
use protocol::Message;

use super::{Downloads, explain};

impl Downloads {
    /// Resolves a class link, and requests the files that it still lacks.
    #[inline(never)]
    pub(crate) fn assignment(
        &mut self,
        link: &str,
        out: &mut Vec<Message>,
    ) -> Result<Assignment, Unavailable> {
        let Downloads { client, is_enabled, .. } = self;
        Assignment::resolve(link, &mut |url| {
            let result = match *is_enabled {
                true => client.fetch(url, out).ok_or(Unavailable::Pending)?,
                false => Err(DownloadError::NoNetwork),
            };
            let text = result.map_err(|error| explain(url, error))?;
            Ok(base::bytes::bytes(&text).to_vec())
        })
    }
}
