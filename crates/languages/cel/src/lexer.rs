//! Splits an expression into tokens, and decodes literals.

use crate::Value;
use crate::ast::Issue;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Ident,
    Number,
    /// A string or bytes literal.
    Quoted,
    /// An operator, punctuation or a keyword.
    Symbol,
    End,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub kind: Kind,
    pub text: &'a str,
    pub at: usize,
}

/// Returns the tokens, ending with [`Kind::End`]. Invalid input is reported and skipped.
pub(crate) fn tokenize<'a>(source: &'a str, issues: &mut Vec<Issue>) -> Vec<Token<'a>> {
    let (mut tokens, mut at) = (Vec::new(), 0);
    loop {
        let rest = source[at..].trim_start_matches([' ', '\t', '\r', '\n', '\x0c']);
        at = source.len() - rest.len();
        if rest.is_empty() {
            tokens.push(Token { kind: Kind::End, text: "<EOF>", at });
            return tokens;
        }
        if rest.starts_with("//") {
            at += rest.find('\n').unwrap_or(rest.len());
            continue;
        }
        let (kind, len) = scan(rest);
        let text = &rest[..len];
        match kind {
            Some(kind) => tokens.push(Token { kind, text, at }),
            None => issues.push(Issue::new(
                at,
                format!("Syntax error: token recognition error at: '{text}'"),
            )),
        }
        at += len;
    }
}

/// Returns the kind of the first token, or `None` if it is invalid, and its length in bytes.
fn scan(text: &str) -> (Option<Kind>, usize) {
    if let Some(literal) = quoted(text) {
        return literal.map_or_else(|len| (None, len), |(_, len)| (Some(Kind::Quoted), len));
    }
    let bytes = text.as_bytes();
    let chars_len = |count| text.chars().take(count).map(char::len_utf8).sum();
    match bytes {
        [b'a'..=b'z' | b'A'..=b'Z' | b'_', ..] => {
            let len =
                text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len());
            let is_keyword = matches!(&text[..len], "true" | "false" | "null" | "in");
            (Some(if is_keyword { Kind::Symbol } else { Kind::Ident }), len)
        }
        [b'0'..=b'9', ..] | [b'.', b'0'..=b'9', ..] => (Some(Kind::Number), number_len(bytes)),
        [b'&', b'&', ..] | [b'|', b'|', ..] | [b'=' | b'!' | b'<' | b'>', b'=', ..] => {
            (Some(Kind::Symbol), 2)
        }
        [b'&' | b'|' | b'=', ..] => (None, chars_len(2)),
        [first, ..] if b"<>+-*/%!?:.,()[]{}".contains(first) => (Some(Kind::Symbol), 1),
        _ => (None, chars_len(1)),
    }
}

fn number_len(bytes: &[u8]) -> usize {
    let run = |from: usize, keep: fn(&u8) -> bool| {
        from + bytes[from..].iter().take_while(|byte| keep(byte)).count()
    };
    let unsigned = |end: usize| end + usize::from(matches!(bytes.get(end), Some(b'u' | b'U')));
    if matches!(bytes, [b'0', b'x', digit, ..] if digit.is_ascii_hexdigit()) {
        return unsigned(run(2, u8::is_ascii_hexdigit));
    }
    let whole = run(0, u8::is_ascii_digit);
    let mut end = whole;
    if let [b'.', b'0'..=b'9', ..] = bytes[end..] {
        end = run(end + 1, u8::is_ascii_digit);
    }
    if let [b'e' | b'E', b'0'..=b'9', ..] | [b'e' | b'E', b'+' | b'-', b'0'..=b'9', ..] =
        bytes[end..]
    {
        end = run(end + 2, u8::is_ascii_digit);
    }
    if end == whole { unsigned(end) } else { end }
}

/// Decodes a number token. The error names the type whose range it exceeds.
pub(crate) fn number(text: &str, negative: bool) -> Result<Value, &'static str> {
    let (digits, radix) = text.strip_prefix("0x").map_or((text, 10), |digits| (digits, 16));
    if let Some(digits) = digits.strip_suffix(['u', 'U']) {
        return u64::from_str_radix(digits, radix).map(Value::Uint).or(Err("uint"));
    }
    let signed = format!("{}{digits}", if negative { "-" } else { "" });
    if radix == 10 && digits.contains(['.', 'e', 'E']) {
        return signed
            .parse()
            .ok()
            .filter(|n: &f64| n.is_finite())
            .map(Value::Double)
            .ok_or("double");
    }
    i64::from_str_radix(&signed, radix).map(Value::Int).or(Err("int"))
}

/// Decodes the string or bytes literal at the start of `text`, if there is one, and returns it with
/// its length. The error is the length up to and including the first invalid character.
pub(crate) fn quoted(text: &str) -> Option<Result<(Value, usize), usize>> {
    let after_bytes = text.strip_prefix(['b', 'B']);
    let after_raw = after_bytes.unwrap_or(text).strip_prefix(['r', 'R']);
    let body = after_raw.or(after_bytes).unwrap_or(text);
    let quote = ["'''", "\"\"\"", "'", "\""].into_iter().find(|quote| body.starts_with(quote))?;
    let mut chars = body[quote.len()..].chars();
    let mut out = Vec::new();
    while !chars.as_str().starts_with(quote) {
        let decoded = match chars.next() {
            Some('\n' | '\r') if quote.len() == 1 => None,
            Some('\\') if after_raw.is_none() => unescape(&mut chars),
            other => other.map(|c| (c, false)),
        };
        match decoded {
            Some((c, true)) if after_bytes.is_some() => out.push(c as u8),
            Some((c, _)) => out.extend(c.encode_utf8(&mut [0; 4]).bytes()),
            None => return Some(Err(text.len() - chars.as_str().len())),
        }
    }
    let value = match after_bytes {
        Some(_) => Value::Bytes(out.into()),
        None => Value::str(String::from_utf8_lossy(&out)),
    };
    Some(Ok((value, text.len() - chars.as_str().len() + quote.len())))
}

/// Decodes what follows a backslash, and returns whether it denotes one byte in a bytes literal.
fn unescape(chars: &mut std::str::Chars<'_>) -> Option<(char, bool)> {
    let first = chars.next()?;
    let (count, radix, start) = match first {
        'x' | 'X' => (2, 16, 0),
        'u' => (4, 16, 0),
        'U' => (8, 16, 0),
        '0'..='3' => (2, 8, first.to_digit(8)?),
        _ => {
            let at = "abfnrtv\\'\"`?".find(first)?;
            return Some((b"\x07\x08\x0c\n\r\t\x0b\\'\"`?"[at].into(), false));
        }
    };
    let code = (0..count)
        .try_fold(start, |code, _| Some(code * radix + chars.next()?.to_digit(radix)?))?;
    Some((char::from_u32(code)?, count == 2))
}
