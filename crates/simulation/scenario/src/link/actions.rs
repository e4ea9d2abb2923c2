//! Encodes a run without its lesson file, for the 4,096 characters that a SCORM package may store.
//!
//! The format is `actions.<payload>.<checksum>`. The payload has the fields of a link, but its file
//! is only what precedes the lesson: the line that selects the student's variant. It's compressed
//! against the lesson's starter files, so that an edited one costs little more than the edit.
//!
//! The checksum also covers the lesson's name, starter files and number of steps. A teacher can
//! correct anything else and upload the package again without losing the students' work.

use base::Instant;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cluster::{Command, Entry, write_log};

use super::{Origin, Share, UNPACKED_BYTES_MAX, checksum, compress, fields};
use crate::file::Scenario;

impl Share {
    /// The start of every result of [`Share::to_actions`].
    pub const ACTIONS_PREFIX: &str = "actions.";

    /// Encodes the run for a reader that has the `lesson` file. Returns `None` if it isn't a run of
    /// that lesson, or is too long for a link.
    pub fn to_actions(&self, lesson: &str) -> Option<String> {
        let Origin::File(file) = &self.origin else { return None };
        let origin = Origin::File(file.strip_suffix(lesson)?.into());
        let fields = Share { origin, ..self.clone() }.fields_within_limits()?;

        let dictionary = dictionary(lesson)?;
        let payload = URL_SAFE_NO_PAD.encode(compress::deflate_after(&dictionary, &fields));
        let sum = checksum(&(dictionary + &payload));
        Some(format!("{}{payload}.{sum}", Share::ACTIONS_PREFIX))
    }

    /// Decodes the result of [`Share::to_actions`]. Returns `None` if it's damaged, or belongs to
    /// another lesson.
    pub fn from_actions(text: &str, lesson: &str) -> Option<Share> {
        let (payload, sum) = text.trim().strip_prefix(Share::ACTIONS_PREFIX)?.split_once('.')?;
        let dictionary = dictionary(lesson)?;
        if sum != checksum(&format!("{dictionary}{payload}")) {
            return None;
        }

        let packed = URL_SAFE_NO_PAD.decode(payload).ok()?;
        let fields = compress::inflate_after(&dictionary, &packed, UNPACKED_BYTES_MAX).ok()?;
        let run = fields::read(&fields).ok()?;
        let Origin::File(variant) = &run.origin else { return None };
        Some(Share { origin: Origin::File(format!("{variant}{lesson}").into()), ..run })
    }
}

/// Returns a lesson's name, number of steps and starter files, the latter quoted as in a log.
fn dictionary(lesson: &str) -> Option<String> {
    let Scenario { name, steps, files, .. } = Scenario::parse(lesson).ok()?;
    let entry = |(name, text)| Entry { at: Instant::START, command: Command::File { name, text } };
    let files: Vec<Entry> = files.into_iter().map(entry).collect();
    Some(format!("{name} {}\n{}", steps.len(), write_log(&files)))
}
