//! Saves and resumes the run of a SCORM package without the lesson file, which the package has.

use base::Str;
use protocol::Start;
use scenario::{Fragment, Origin, Share, parse_fragment};

use crate::downloads;

/// The SCORM package that the page runs in.
pub(crate) struct Package {
    /// Starts the lesson from its beginning.
    pub start: Start,
    /// The lesson file. `None` for a built-in lesson, which a link only names anyway.
    file: Option<Str>,
}

impl Package {
    /// See [`protocol::ClassCommand::Package`].
    pub fn new(lesson: &str, name: &str) -> Package {
        let file = match parse_fragment(lesson) {
            Ok(Fragment::Share(share)) => match share.origin {
                Origin::File(text) => Some(text),
                _ => None,
            },
            _ => None,
        };
        Package { start: Start::Student { lesson: lesson.into(), name: name.into() }, file }
    }

    /// Returns the actions of a run, if it started from the package's lesson file.
    pub fn actions(&self, run: &Share) -> Option<String> {
        let file = self.file.as_ref()?;
        downloads::without_repositories(run.clone()).to_actions(file)
    }

    /// Returns the run that has the result of [`Package::actions`], unless they belong to another
    /// lesson file.
    pub fn resume(&self, actions: &str) -> Option<Start> {
        let run = Share::from_actions(actions, self.file.as_ref()?)?;
        Some(Start::Share(run.to_fragment()))
    }
}

#[cfg(test)]
mod tests;
