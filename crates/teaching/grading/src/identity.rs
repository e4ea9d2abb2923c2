//! Tells lessons apart by their text. A title or a name proves nothing, because a submission brings
//! its own copy of a lesson file.

use base::Str;
use scenario::{Origin, catalog};

/// Returns an ID that is the same for all variants and translations of a lesson: a built-in
/// lesson's name and edition, or the hash of a file.
pub fn lesson_id(origin: &Origin) -> String {
    match origin {
        Origin::Lesson(address) => {
            catalog::for_link(address.split(['~', '.']).next().unwrap_or_default())
        }
        _ => {
            let text = origin.file().replace('\r', "");
            let lines = text.trim().lines().skip_while(|line| is_variant_line(line));
            cluster::download::digest(lines.collect::<Vec<_>>().join("\n").trim())
        }
    }
}

/// Returns the name in a built-in lesson's address.
pub fn name_in(address: &str) -> Str {
    address.split(['@', '~', '.']).next().unwrap_or_default().into()
}

/// Recognizes the line that [`seat`](crate::seat) adds.
fn is_variant_line(line: &str) -> bool {
    line.strip_prefix("variant: ").is_some_and(|number| number.parse::<u64>().is_ok())
}
