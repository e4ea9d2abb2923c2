//! Undoes the encodings that email and chat clients apply to a submission code.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::submission::MARK;

/// Invisible characters that can appear inside a word. NULs come from UTF-16 that was read as
/// UTF-8.
const INVISIBLE: [char; 7] =
    ['\0', '\u{ad}', '\u{200b}', '\u{200c}', '\u{200d}', '\u{2060}', '\u{feff}'];
/// Maximum length of an HTML tag.
const TAG_MAX: usize = 400;
/// Maximum length of an HTML entity.
const ENTITY_MAX: usize = 8;
/// Minimum length of the first line of a base64 body. Mail programs wrap at 60 to 76 characters.
const BASE64_LINE_MIN: usize = 40;

/// Removes base64 and quoted-printable encoding, HTML and invisible characters. Characters that can't
/// be part of a code may become spaces.
pub(crate) fn plain(text: &str) -> String {
    without_escapes(&decode_bodies(text))
}

/// Decodes each block of base64 that has a code in it.
///
/// A pasted body may lack the header that names its encoding, and the lines of a wrapped code can look
/// like base64. So the content decides.
fn decode_bodies(text: &str) -> String {
    let mut out = String::new();
    let mut lines = text.split_inclusive('\n').peekable();
    while let Some(first) = lines.next() {
        let Some(start) = base64_line(first).filter(|line| line.len() >= BASE64_LINE_MIN) else {
            out.push_str(first);
            continue;
        };

        // A block ends with a shorter line or with padding.
        let mut block = first.to_owned();
        let mut encoded = start.to_owned();
        let mut is_open = !start.ends_with('=');
        while is_open && let Some(more) = lines.peek().and_then(|line| base64_line(line)) {
            is_open = more.len() >= start.len() && !more.ends_with('=');
            encoded.push_str(more);
            block.extend(lines.next());
        }

        // A truncated body still has the student's name, and a forwarded email has bodies of its own.
        let bytes = STANDARD.decode(&encoded[..encoded.len() / 4 * 4]).unwrap_or_default();
        let body = decode_bodies(&manifest::decode(&bytes)) + "\n";
        let has_code = without_escapes(&body).to_ascii_lowercase().contains(MARK);
        out.push_str(if has_code { &body } else { &block });
    }
    out
}

/// Returns a line without its quotation marks, if the rest is base64.
fn base64_line(line: &str) -> Option<&str> {
    let line = line.trim_start_matches(['>', ' ', '\t']).trim_end();
    let digits = line.trim_end_matches('=');
    let is_digit = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'+' || byte == b'/';
    (!line.is_empty() && digits.bytes().all(is_digit)).then_some(line)
}

fn without_escapes(text: &str) -> String {
    let text = text.replace("=\r\n", "").replace("=\n", "").replace(INVISIBLE, "");
    let text = unescape(&text, printable);
    unescape(&text, |rest| tag(rest).or_else(|| entity(rest)))
        .replace(['\u{2010}', '\u{2011}'], "-")
}

/// Replaces escape sequences. `escape` returns the decoded character and the remaining text.
fn unescape(mut text: &str, escape: impl Fn(&str) -> Option<(char, &str)>) -> String {
    let mut out = String::new();
    while let Some(first) = text.chars().next() {
        let (meant, rest) = escape(text).unwrap_or((first, &text[first.len_utf8()..]));
        out.push(meant);
        text = rest;
    }
    out
}

/// Decodes a quoted-printable byte such as `=3A`.
fn printable(text: &str) -> Option<(char, &str)> {
    let (digits, rest) = text.strip_prefix('=')?.split_at_checked(2)?;
    let is_digit = |c: char| matches!(c, '0'..='9' | 'A'..='F');
    let byte = u8::from_str_radix(digits, 16).ok().filter(|_| digits.chars().all(is_digit))?;
    Some((if byte.is_ascii() { char::from(byte) } else { ' ' }, rest))
}

/// Turns an HTML tag such as `<br>`, `</div>` or `<p class="x">` into a space. `<handin:…>` isn't a
/// tag.
fn tag(text: &str) -> Option<(char, &str)> {
    let inside = text.strip_prefix('<')?;
    let end = inside.bytes().take(TAG_MAX).position(|byte| byte == b'>')?;
    let name = inside[..end].trim_matches('/').split_whitespace().next()?;
    let is_tag = name == "o:p" || name.bytes().all(|byte| byte.is_ascii_alphanumeric());
    is_tag.then(|| (' ', &inside[end + 1..]))
}

/// Turns an HTML entity such as `&gt;` or `&#8203;` into a space.
fn entity(text: &str) -> Option<(char, &str)> {
    let inside = text.strip_prefix('&')?;
    let end = inside.bytes().take(ENTITY_MAX).position(|byte| byte == b';')?;
    let is_name = inside[..end].bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'#');
    is_name.then(|| (' ', &inside[end + 1..]))
}
