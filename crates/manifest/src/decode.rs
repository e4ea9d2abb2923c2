//! Detects and decodes the text encoding of a file.

/// The Windows-1252 characters from 0x80 on, where it differs from Latin-1.
const WINDOWS: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";

/// Decodes a file, removing any byte order mark and normalizing line endings to `\n`.
///
/// The encoding is UTF-16 if the byte order mark or zero bytes indicate it, Windows-1252 if the
/// file is not valid UTF-8, and UTF-8 otherwise. The web UI uses the same rule.
pub fn decode(bytes: &[u8]) -> String {
    let wide = |unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes.as_chunks().0.iter().copied().map(unit).collect();
        String::from_utf16_lossy(&units)
    };
    let text = match bytes {
        [0xff, 0xfe, ..] | [1..=0xff, 0, ..] => wide(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0xff, ..] => wide(u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => {
            str::from_utf8(rest).map_or_else(|_| rest.iter().map(windows).collect(), str::to_owned)
        }
    };
    text.trim_start_matches(crate::chunk::MARK).replace("\r\n", "\n")
}

fn windows(byte: &u8) -> char {
    let mapped = byte.checked_sub(0x80).and_then(|at| WINDOWS.chars().nth(at.into()));
    mapped.unwrap_or(char::from(*byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_however_it_was_saved() {
        let saved = "title: „Grüße“ für 5 €\r\n";
        let check =
            |bytes: &[u8]| assert_eq!(decode(bytes), "title: „Grüße“ für 5 €\n", "{bytes:?}");
        for text in [saved.to_owned(), format!("\u{feff}{saved}")] {
            check(text.as_bytes());
            check(&text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>());
            check(&text.encode_utf16().flat_map(u16::to_be_bytes).collect::<Vec<u8>>());
        }
        check(b"title: \x84Gr\xfc\xdfe\x93 f\xfcr 5 \x80\r\n");
    }

    #[test]
    fn any_bytes_are_a_text() {
        assert_eq!(
            [&b""[..], b"a", b"\xff\xfea", b"\x9f\xa0"].map(decode),
            ["", "a", "", "Ÿ\u{a0}"]
        );
    }
}
