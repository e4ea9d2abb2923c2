//! `printf` formatting.

/// Widths and precisions are clamped to this value.
const WIDTH_MAX: usize = 1_000;

/// Expands a `printf` format.
///
/// `next` yields the arguments in order. A conversion without an argument prints an empty string or
/// zero.
pub fn printf(format: &str, mut next: impl FnMut() -> Option<String>) -> String {
    let mut out = String::new();
    let mut chars = format.chars().peekable();
    while let Some(c) = chars.next() {
        if c != '%' {
            out.push(c);
            continue;
        }
        let mut flags = String::new();
        while let Some(flag) = chars.next_if(|c| "-+ 0#".contains(*c)) {
            flags.push(flag);
        }
        let mut number = |next: &mut dyn FnMut() -> Option<String>| {
            if chars.next_if_eq(&'*').is_some() {
                return next().and_then(|text| text.parse().ok());
            }
            let mut digits = String::new();
            while let Some(digit) = chars.next_if(char::is_ascii_digit) {
                digits.push(digit);
            }
            digits.parse::<usize>().ok()
        };
        let width = number(&mut next).unwrap_or(0).min(WIDTH_MAX);
        let dot = chars.next_if_eq(&'.').is_some();
        let places = if dot {
            let mut digits = String::new();
            while let Some(digit) = chars.next_if(char::is_ascii_digit) {
                digits.push(digit);
            }
            Some(digits.parse().unwrap_or(0).min(WIDTH_MAX))
        } else {
            None
        };
        let Some(kind) = chars.next() else {
            out.push('%');
            break;
        };
        if kind == '%' {
            out.push('%');
            continue;
        }
        let text = one(kind, places, &next().unwrap_or_default());
        let text = if flags.contains('+') && !text.starts_with('-') && "dif".contains(kind) {
            format!("+{text}")
        } else {
            text
        };
        let missing = width.saturating_sub(text.chars().count());
        if flags.contains('-') {
            out += &text;
            out.extend(std::iter::repeat_n(' ', missing));
        } else if flags.contains('0') && kind != 's' {
            let (sign, digits) = text.split_at(usize::from(text.starts_with(['-', '+'])));
            out += sign;
            out.extend(std::iter::repeat_n('0', missing));
            out += digits;
        } else {
            out.extend(std::iter::repeat_n(' ', missing));
            out += &text;
        }
    }
    out
}

fn one(kind: char, places: Option<usize>, text: &str) -> String {
    let number = || text.trim().parse::<f64>().unwrap_or(0.0);
    match kind {
        'd' | 'i' | 'u' => format!("{}", number().trunc() as i64),
        'f' | 'F' => format!("{:.*}", places.unwrap_or(6), number()),
        'e' | 'g' | 'G' => short(number(), places.unwrap_or(6)),
        'x' => format!("{:x}", number() as i64),
        'X' => format!("{:X}", number() as i64),
        'o' => format!("{:o}", number() as i64),
        'c' => text.chars().take(1).collect(),
        'b' => super::unescape(text),
        'q' => format!("'{}'", text.replace('\'', "'\\''")),
        _ => text.chars().take(places.unwrap_or(usize::MAX)).collect(),
    }
}

/// Formats a number with `digits` significant digits, like `%g` without an exponent.
pub(super) fn short(number: f64, digits: usize) -> String {
    if number == number.trunc() && number.abs() < 1e16 {
        return format!("{}", number as i64);
    }
    let before = number.abs().log10().floor() as i32 + 1;
    let places = (digits as i32 - before).clamp(0, 17) as usize;
    let text = format!("{number:.places$}");
    if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.').into() } else { text }
}
