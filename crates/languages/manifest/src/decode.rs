//! Detects and decodes the text encoding of a file.

use std::borrow::Cow;

/// The Windows-1252 characters from 0x80 on, where it differs from Latin-1.
const WINDOWS: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";

/// The code point that stands for byte 0 where the terminal stores bytes that aren't UTF-8.
const FIRST_ESCAPED_BYTE: u32 = 0x10_ff00;
/// How many bytes decide whether a file is text. A run file can hold any byte after its first line.
const HEAD_BYTES: usize = 80;
/// Ctrl-Z, which `copy` on Windows appends to the files that it joins.
const END_OF_FILE: char = '\u{1a}';

/// Why a file can't be read as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// The file is an archive, an image or other binary data.
    #[error("the file contains binary data, not text")]
    Binary,
    /// The file ends inside a character.
    #[error("the file is truncated: it ends in the middle of a character")]
    Truncated,
}

#[derive(Clone, Copy)]
enum Encoding {
    /// UTF-8, or Windows-1252 in the lines that aren't valid UTF-8.
    Narrow,
    Utf16(fn([u8; 2]) -> u16),
    Utf32(fn([u8; 4]) -> u32),
}

impl Encoding {
    /// Detects the encoding from the byte order mark or the zero bytes, as in YAML 1.2, section 5.2.
    fn of(bytes: &[u8]) -> Encoding {
        match bytes {
            [0xff, 0xfe, 0, 0, ..] | [1..=0xff, 0, 0, 0, ..] => Encoding::Utf32(u32::from_le_bytes),
            [0, 0, 0xfe, 0xff, ..] | [0, 0, 0, 1..=0xff, ..] => Encoding::Utf32(u32::from_be_bytes),
            [0xff, 0xfe, ..] | [1..=0xff, 0, ..] => Encoding::Utf16(u16::from_le_bytes),
            [0xfe, 0xff, ..] | [0, 1..=0xff, ..] => Encoding::Utf16(u16::from_be_bytes),
            _ => Encoding::Narrow,
        }
    }
}

/// Like [`decode`], but rejects binary data and a file that ends inside a character.
///
/// Use it for files that are parsed. Files that are only passed on must keep their bytes.
pub fn read_text(bytes: &[u8]) -> Result<String, DecodeError> {
    let head = decode(&bytes[..bytes.len().min(HEAD_BYTES)]);
    if head.contains(|c| c < '\t') {
        return Err(DecodeError::Binary);
    }

    let is_truncated = match Encoding::of(bytes) {
        Encoding::Utf16(_) => !bytes.len().is_multiple_of(2),
        Encoding::Utf32(_) => !bytes.len().is_multiple_of(4),
        // After plain ASCII, a single final byte is more likely a letter in Windows-1252.
        Encoding::Narrow => str::from_utf8(bytes).is_err_and(|error| {
            error.error_len().is_none() && !bytes[..bytes.len() - 1].is_ascii()
        }),
    };
    if is_truncated { Err(DecodeError::Truncated) } else { Ok(decode(bytes)) }
}

/// Decodes UTF-8, UTF-16, UTF-32 or Windows-1252, removing any byte order mark and normalizing line
/// endings to `\n`.
pub fn decode(bytes: &[u8]) -> String {
    let text: String = match Encoding::of(bytes) {
        Encoding::Utf16(unit) => {
            let units: Vec<u16> = bytes.as_chunks().0.iter().copied().map(unit).collect();
            String::from_utf16_lossy(&units)
        }
        Encoding::Utf32(unit) => {
            let units = bytes.as_chunks().0.iter().copied().map(unit);
            units.map(|unit| char::from_u32(unit).unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
        }
        Encoding::Narrow => {
            let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
            bytes.split_inclusive(|byte| *byte == b'\n').map(decode_line).collect()
        }
    };
    unix_lines(text.trim_start_matches(crate::chunk::MARK).trim_end_matches(END_OF_FILE))
}

/// Decodes YAML that reaches the parser with its original bytes, as the files of a folder do.
pub(crate) fn readable(text: &str) -> Cow<'_, str> {
    let escaped_byte = |c: char| u8::try_from(u32::from(c).checked_sub(FIRST_ESCAPED_BYTE)?).ok();
    let zeros = text.bytes().take(HEAD_BYTES).filter(|byte| *byte == 0).count();
    let is_wide = zeros > 0 && zeros * 4 >= text.len().min(HEAD_BYTES);
    let has_escapes = !text.is_ascii() && text.contains(|c| escaped_byte(c).is_some());
    let has_lone_return = text.split('\r').skip(1).any(|rest| !rest.starts_with('\n'));
    if !is_wide && !has_escapes && !has_lone_return {
        return Cow::Borrowed(text);
    }

    // A lossy conversion to UTF-8 has left replacement characters for the byte order mark.
    let mut bytes = Vec::with_capacity(text.len());
    for c in text.trim_start_matches(char::REPLACEMENT_CHARACTER).chars() {
        match escaped_byte(c) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend(c.encode_utf8(&mut [0; 4]).bytes()),
        }
    }
    Cow::Owned(decode(&bytes))
}

fn unix_lines(text: &str) -> String {
    // Converting a file to CRLF twice doubles the carriage returns.
    text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace('\r', "\n")
}

fn decode_line(line: &[u8]) -> Cow<'_, str> {
    str::from_utf8(line).map_or_else(|_| line.iter().map(windows).collect(), Cow::Borrowed)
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
    fn binary_and_truncated_files_are_errors() {
        assert_eq!(read_text(b"\x1f\x8b\x08\0"), Err(DecodeError::Binary));
        assert_eq!(read_text(b"\xff\xfea\0b"), Err(DecodeError::Truncated));
        assert_eq!(read_text(b"5 \xe2\x82"), Err(DecodeError::Truncated));
        assert_eq!(read_text(b"caf\xe9").as_deref(), Ok("café"));
    }

    #[test]
    fn the_parser_decodes_files_that_kept_their_bytes() {
        assert_eq!(readable("a: 1\r---\rb: 2\r"), "a: 1\n---\nb: 2\n");
        assert_eq!(readable("a: caf\u{10ffe9}\n"), "a: café\n");
        assert_eq!(readable("\u{10ffff}\u{10fffe}a\0:\0 \0\u{10ffe9}\0\n\0"), "a: é\n");
    }

    #[test]
    fn any_bytes_are_a_text() {
        assert_eq!(
            [&b""[..], b"a", b"\xff\xfea", b"\x9f\xa0"].map(decode),
            ["", "a", "", "Ÿ\u{a0}"]
        );
    }
}
