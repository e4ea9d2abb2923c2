//! Saves and resumes the run of a SCORM package without the lesson file, which the package has.

use base::Str;
use i18n::t;
use protocol::{Message, Start};
use scenario::{Fragment, Origin, Share, parse_fragment};

use crate::{Host, downloads};

/// The SCORM package that the page runs in.
pub(crate) struct Package {
    /// Starts the lesson from its beginning.
    start: Start,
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
}

impl Host {
    /// Boots a cluster for the page, which may pass the result of [`Package::actions`] as a link.
    pub(crate) fn open_or_resume(&mut self, start: &Start, wall: f64) {
        let (package, actions) = match (&self.classroom.package, start) {
            (Some(package), Start::Share(text)) if text.starts_with(Share::ACTIONS_PREFIX) => {
                (package, text)
            }
            _ => return self.open_start(start, wall),
        };

        match package.file.as_ref().and_then(|file| Share::from_actions(actions, file)) {
            Some(run) => self.open_start(&Start::Share(run.to_fragment()), wall),
            None => {
                self.open_start(&package.start.clone(), wall);
                self.out.push(Message::Notice { text: t!("open-lms-work-mismatch").into() });
            }
        }
    }
}

#[cfg(test)]
mod tests;
