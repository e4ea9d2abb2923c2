//! Lossless conversion between bytes and strings, so that files and pipes, which hold strings, can
//! carry binary data.
//!
//! Each byte that isn't valid UTF-8 maps to one of the last 256 Unicode code points (U+10FF00 and
//! up).

/// The code point for byte 0.
const FIRST: u32 = 0x10_ff00;

/// Encodes arbitrary bytes as a string.
pub fn text(bytes: &[u8]) -> String {
    let mut out = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        // Binary data can spell a reserved code point by chance, so escape those bytes too.
        let mut valid = chunk.valid();
        while let Some(at) = find_reserved(valid) {
            out.push_str(&valid[..at]);
            escape(&valid.as_bytes()[at..at + 4], &mut out);
            valid = &valid[at + 4..];
        }

        out.push_str(valid);
        escape(chunk.invalid(), &mut out);
    }
    out
}

fn escape(bytes: &[u8], out: &mut String) {
    out.extend(bytes.iter().filter_map(|byte| char::from_u32(FIRST + u32::from(*byte))));
}

/// Returns the offset of the first code point that stands for a byte.
fn find_reserved(text: &str) -> Option<usize> {
    text.find(|character| u32::from(character) >= FIRST)
}

/// Decodes a string made by [`text`] back into bytes.
pub fn bytes(text: &str) -> Vec<u8> {
    let mut out = Vec::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = find_reserved(rest) {
        out.extend_from_slice(&rest.as_bytes()[..at]);
        let code_point = rest[at..].chars().next().map_or(FIRST, u32::from);
        out.push((code_point - FIRST) as u8);
        rest = &rest[at + 4..];
    }
    out.extend_from_slice(rest.as_bytes());
    out
}

/// Returns the length of the decoded bytes.
pub fn len(text: &str) -> usize {
    // Every escaped byte starts with 0xF4 in UTF-8, so a string without that byte needs no
    // decoding.
    if text.as_bytes().contains(&0xf4) { bytes(text).len() } else { text.len() }
}

/// Encodes bytes as lowercase hexadecimal.
pub fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_bytes_round_trip() {
        let all: Vec<u8> = (0..=255).chain("añ世\u{10ff41}".bytes()).collect();
        let kept = text(&all);
        assert_eq!((bytes(&kept), len(&kept)), (all.clone(), all.len()));
    }
}
