//! Removes the data of images that editors paste into Markdown as `data:` URLs.
//!
//! The reader shows only their descriptions, and one screenshot can be larger than all the text that a
//! chapter may have.

use super::fence::{Fences, Line};

const PREFIX: &str = "data:image/";
/// What can precede an address in Markdown or HTML, and the characters that end it there.
const DELIMITERS: [(&str, &str); 6] =
    [("](<", ">"), ("](", ") \n"), ("]: <", ">"), ("]:", " \n"), ("=\"", "\""), ("='", "'")];

/// Returns the text with each inline image's address cut to its prefix. Code keeps its own.
pub(crate) fn without_image_data(source: &str) -> String {
    let mut text = String::new();
    let mut fences = Fences::default();
    for line in source.split_inclusive('\n') {
        match fences.classify(line) {
            Line::Prose => push_prose(&mut text, line),
            _ => text.push_str(line),
        }
    }
    text
}

fn push_prose(text: &mut String, line: &str) {
    let mut rest = line;
    let mut is_in_code = false;
    while let Some((before, address)) = rest.split_once(PREFIX) {
        text.extend([before, PREFIX]);
        is_in_code ^= before.matches('`').count() % 2 == 1;
        rest = address;

        let delimiters =
            DELIMITERS.iter().find(|(opening, _)| before.trim_end().ends_with(opening));
        if !is_in_code && let Some((_, closings)) = delimiters {
            let Some(end) = address.find(|c| closings.contains(c)) else { break };
            rest = &address[end..];
        }
    }
    text.push_str(rest);
}
