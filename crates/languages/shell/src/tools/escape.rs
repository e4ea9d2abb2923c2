//! Backslash escapes such as `\n`, `\x41` and `\101`, which each tool reads slightly differently.

/// A dialect of backslash escapes.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Escapes {
    /// `echo -e`: an octal number starts with `\0`, and `\c` ends the output.
    Echo,
    /// `printf` and `$'…'`: an octal number has up to three digits, and quotes can be escaped.
    C,
    /// Everything that either of them or awk accepts, except `\c`.
    Any,
}

/// Expands backslash escapes such as `\n`, `\x41`, `\101` and `\0101`.
pub fn unescape(text: &str) -> String {
    expand_escapes(text, Escapes::Any).0
}

/// Expands the escapes of a dialect. Also returns whether `\c` ended the text.
pub(crate) fn expand_escapes(text: &str, dialect: Escapes) -> (String, bool) {
    if !text.contains('\\') {
        return (text.into(), false);
    }
    let (mut out, mut rest) = (Vec::with_capacity(text.len()), text);
    while let Some((before, after)) = rest.split_once('\\') {
        out.extend(base::bytes::bytes(before));
        rest = after;
        // For a numeric escape: the prefix length, the maximum number of digits and the radix.
        let (skip, most, radix) = match rest.chars().next() {
            Some('c') if dialect == Escapes::Echo => return (base::bytes::text(&out), true),
            Some('x') => (1, 2, 16),
            Some('u') => (1, 4, 16),
            Some('U') => (1, 8, 16),
            Some('0') if dialect != Escapes::C => (0, 4, 8),
            _ if dialect != Escapes::Echo => (0, 3, 8),
            _ => (0, 0, 8),
        };
        let digits = rest[skip..].chars().take(most).take_while(|c| c.is_digit(radix)).count();
        if let Ok(code) = u32::from_str_radix(&rest[skip..skip + digits], radix) {
            match char::from_u32(code).filter(|_| rest.starts_with(['u', 'U'])) {
                Some(c) => out.extend(c.encode_utf8(&mut [0; 4]).bytes()),
                None => out.push(code as u8),
            }
            rest = &rest[skip + digits..];
            continue;
        }
        let known = rest.bytes().next().and_then(|letter| match letter {
            b'e' | b'E' => Some(0x1b),
            b'\\' => Some(letter),
            b'"' | b'\'' if dialect != Escapes::Echo => Some(letter),
            b'/' if dialect == Escapes::Any => Some(letter),
            _ => b"abtnvfr".iter().position(|known| *known == letter).map(|at| 7 + at as u8),
        });
        out.push(known.unwrap_or(b'\\'));
        rest = &rest[usize::from(known.is_some())..];
    }
    out.extend(base::bytes::bytes(rest));
    (base::bytes::text(&out), false)
}
