//! Undoes the encodings that email and chat clients apply to a submission code.

/// Invisible characters that can appear inside a word. NULs come from UTF-16 that was read as
/// UTF-8.
const INVISIBLE: [char; 7] =
    ['\0', '\u{ad}', '\u{200b}', '\u{200c}', '\u{200d}', '\u{2060}', '\u{feff}'];
/// Maximum length of an HTML tag.
const TAG_MAX: usize = 400;
/// Maximum length of an HTML entity.
const ENTITY_MAX: usize = 8;

/// Removes quoted-printable encoding, HTML and invisible characters. Characters that can't be part
/// of a code may become spaces.
pub(super) fn plain(text: &str) -> String {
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
