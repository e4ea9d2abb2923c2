//! Backslash escapes such as `\n`, `\x41` and `\101`, which each tool reads slightly differently.

use base::bytes;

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

    let mut out = Vec::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, escape)) = rest.split_once('\\') {
        out.extend(bytes::bytes(before));
        if dialect == Escapes::Echo && escape.starts_with('c') {
            return (bytes::text(&out), true);
        }

        if let Some((code, after)) = split_number(escape, dialect) {
            match char::from_u32(code).filter(|_| escape.starts_with(['u', 'U'])) {
                Some(c) => out.extend(c.encode_utf8(&mut [0; 4]).bytes()),
                None => out.push(code as u8),
            }
            rest = after;
        } else if let Some(byte) =
            escape.bytes().next().and_then(|letter| named_byte(letter, dialect))
        {
            out.push(byte);
            rest = &escape[1..];
        } else {
            out.push(b'\\');
            rest = escape;
        }
    }

    out.extend(bytes::bytes(rest));
    (bytes::text(&out), false)
}

/// Reads a hexadecimal or octal escape from after its backslash. Returns its value and the remaining text.
fn split_number(escape: &str, dialect: Escapes) -> Option<(u32, &str)> {
    let (digits, digits_max, radix) = match escape.chars().next()? {
        'x' => (&escape[1..], 2, 16),
        'u' => (&escape[1..], 4, 16),
        'U' => (&escape[1..], 8, 16),
        '0' if dialect != Escapes::C => (escape, 4, 8),
        _ if dialect != Escapes::Echo => (escape, 3, 8),
        _ => return None,
    };

    let length = digits.chars().take(digits_max).take_while(|c| c.is_digit(radix)).count();
    let (digits, rest) = digits.split_at(length);
    Some((u32::from_str_radix(digits, radix).ok()?, rest))
}

/// Returns the byte that an escape of one letter stands for.
fn named_byte(letter: u8, dialect: Escapes) -> Option<u8> {
    Some(match letter {
        b'a' => 0x07,
        b'b' => 0x08,
        b't' => b'\t',
        b'n' => b'\n',
        b'v' => 0x0b,
        b'f' => 0x0c,
        b'r' => b'\r',
        b'e' | b'E' => 0x1b,
        b'\\' => letter,
        b'"' | b'\'' if dialect != Escapes::Echo => letter,
        b'/' if dialect == Escapes::Any => letter,
        _ => return None,
    })
}
