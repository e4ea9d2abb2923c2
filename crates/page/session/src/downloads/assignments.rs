//! Downloads the lesson and course files that a class link assigns by address.

use cluster::download::DownloadError;
use grading::{Assignment, Unavailable};
use protocol::Start;

use super::{Downloads, Opening, explain};
use crate::Host;

impl Host {
    /// Resolves a class link, and requests the files that it still lacks.
    #[inline(never)]
    pub(crate) fn assignment(&mut self, link: &str) -> Result<Assignment, Unavailable> {
        let Downloads { client, is_enabled, .. } = &mut self.downloads;
        Assignment::resolve(link, &mut |url| {
            let result = match *is_enabled {
                true => client.fetch(url, &mut self.out).ok_or(Unavailable::Pending)?,
                false => Err(DownloadError::NoNetwork),
            };
            let text = result.map_err(|error| explain(url, error))?;
            Ok(base::bytes::bytes(&text).to_vec())
        })
    }

    /// Boots a student's lesson once the assignment's files have arrived.
    pub(super) fn advance_assignment(&mut self, start: Start, wall: f64) -> Result<(), String> {
        let Start::Student { lesson, .. } = &start else { return Ok(()) };
        match self.assignment(lesson) {
            Ok(_) => self.boot(&start, wall),
            Err(Unavailable::Pending) => self.downloads.opening = Some(Opening::Assignment(start)),
            Err(Unavailable::Failed(reason)) => return Err(reason),
        }
        Ok(())
    }
}
