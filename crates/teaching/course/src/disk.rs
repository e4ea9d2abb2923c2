//! The rules by which `orrery` and the npm package read a course's files from a disk.

use crate::{SETTINGS_FILES, TextKind, is_markdown, may_be_markdown, text_kind};

/// Larger files aren't read, because the terminal's disk couldn't hold many of them.
const FILE_MIB_MAX: u64 = 4;
/// The same for Markdown, most of which may be inline images.
const MARKDOWN_MIB_MAX: u64 = 32;

/// Returns why a file isn't read, if it's too large.
pub fn size_error(name: &str, size_bytes: u64) -> Option<String> {
    let mib_max = if is_markdown(name) { MARKDOWN_MIB_MAX } else { FILE_MIB_MAX };
    (size_bytes > mib_max << 20)
        .then(|| format!("The file is larger than the limit of {mib_max} MiB."))
}

/// Converts the files that Orrery reads from any encoding, and keeps the bytes of the others.
pub fn decode(name: &str, bytes: &[u8]) -> String {
    if holds_markdown(name, bytes) || SETTINGS_FILES.contains(&name) {
        manifest::decode(bytes)
    } else {
        base::bytes::text(bytes)
    }
}

/// Returns whether a file is Markdown, by its name or its content.
pub fn holds_markdown(name: &str, bytes: &[u8]) -> bool {
    let is_prose = |text: String| text_kind(name, &text) == TextKind::Markdown;
    is_markdown(name) || may_be_markdown(name) && manifest::read_text(bytes).is_ok_and(is_prose)
}
