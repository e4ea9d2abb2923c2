//! `printf` formatting, for the shell and for awk.

use super::unescape;
use crate::text::zero_padded;

/// The maximum number of decimal places.
const PLACES_MAX: usize = 4_096;

/// One conversion of a format, such as `%-10s` or `%05.2f`.
pub(crate) struct Conversion {
    flags: String,
    pub width: usize,
    precision: Option<usize>,
    /// The conversion's letter, or `None` at the end of the format.
    pub kind: Option<char>,
}

impl Conversion {
    /// Parses the conversion after a `%`, and removes it from `format`. `next` yields the arguments for `*`.
    pub fn parse(format: &mut &str, next: &mut dyn FnMut() -> Option<String>) -> Conversion {
        let mut flags = take_while(format, |c| "-+ 0#'".contains(c)).to_string();
        let mut number = |format: &mut &str| match format.strip_prefix('*') {
            Some(rest) => {
                *format = rest;
                next().unwrap_or_default()
            }
            None => take_while(format, |c| c.is_ascii_digit()).to_string(),
        };

        let width = number(format);
        flags.extend(width.starts_with('-').then_some('-'));

        let count = |text: &str| crate::text::count(text.trim_start_matches('-')).unwrap_or(0);
        let precision = format.strip_prefix('.').map(|rest| {
            *format = rest;
            count(&number(format))
        });

        // Length modifiers have no effect.
        take_while(format, |c| "lh".contains(c));
        let mut chars = format.chars();
        let kind = chars.next();
        *format = chars.as_str();
        Conversion { flags, width: count(&width), precision, kind }
    }

    /// Formats an argument. `integer` is its value for the integer conversions.
    pub fn format(&self, argument: &str, integer: i64) -> String {
        let kind = self.kind.unwrap_or('s');
        let mut text = self.convert(kind, argument, integer);

        if let Some(sign) = ['+', ' '].into_iter().find(|sign| self.flags.contains(*sign))
            && "dieEfFgG".contains(kind)
            && !text.starts_with('-')
        {
            text.insert(0, sign);
        }
        self.pad(kind, text)
    }

    /// Converts an argument to text with the precision, but without the width.
    fn convert(&self, kind: char, argument: &str, integer: i64) -> String {
        let float = || argument.trim().parse::<f64>().unwrap_or(0.0);
        let places = self.precision.unwrap_or(6).min(PLACES_MAX);
        let prefix = |prefix| if self.flags.contains('#') && integer != 0 { prefix } else { "" };
        let truncated =
            |text: &str| text.chars().take(self.precision.unwrap_or(usize::MAX)).collect();

        match kind {
            'd' | 'i' => self.digits("", &integer.to_string()),
            'u' => self.digits("", &(integer as u64).to_string()),
            'x' => self.digits(prefix("0x"), &format!("{integer:x}")),
            'X' => self.digits(prefix("0X"), &format!("{integer:X}")),
            'o' => self.digits(prefix("0"), &format!("{integer:o}")),

            'f' | 'F' => format!("{:.places$}", float()),
            'e' => scientific(float(), places),
            'E' => scientific(float(), places).to_ascii_uppercase(),
            'g' => general(float(), places),
            'G' => general(float(), places).to_ascii_uppercase(),

            'c' => argument.chars().take(1).collect(),
            'b' => truncated(&unescape(argument)),
            'q' => shell_quoted(argument),
            _ => truncated(argument),
        }
    }

    /// Extends an integer to the precision, which is its minimum number of digits.
    fn digits(&self, prefix: &str, number: &str) -> String {
        let digits_min = self.precision.unwrap_or(0).min(PLACES_MAX);
        let mut text = zero_padded(number, digits_min + usize::from(number.starts_with('-')));
        text.insert_str(0, prefix);
        text
    }

    /// Extends a text to the width.
    fn pad(&self, kind: char, text: String) -> String {
        let missing = self.width.saturating_sub(text.chars().count());
        if self.flags.contains('-') {
            return text + &" ".repeat(missing);
        }

        // The flag `0` is ignored for strings, and for integers with a precision.
        let ignores_zero =
            "scbq".contains(kind) || "diuxXo".contains(kind) && self.precision.is_some();
        if !self.flags.contains('0') || ignores_zero {
            return " ".repeat(missing) + &text;
        }

        let (sign, digits) = text.split_at(usize::from(text.starts_with(['-', '+', ' '])));
        [sign, &"0".repeat(missing), digits].concat()
    }
}

fn take_while<'a>(text: &mut &'a str, wanted: fn(char) -> bool) -> &'a str {
    let taken;
    (taken, *text) = text.split_at(text.find(|c| !wanted(c)).unwrap_or(text.len()));
    taken
}

/// Expands a `printf` format. `next` yields the argument for a conversion letter, or for `*`.
///
/// Returns `None`, before it allocates the padding, if a conversion would end past `bytes_max`.
pub(super) fn printf(
    mut format: &str,
    bytes_max: usize,
    next: &mut dyn FnMut(char) -> String,
) -> Option<String> {
    let mut out = String::new();
    while let Some((text, rest)) = format.split_once('%') {
        out += text;
        format = rest;
        let conversion = Conversion::parse(&mut format, &mut || Some(next('*')));
        if conversion.width.saturating_add(out.len()) > bytes_max {
            return None;
        }

        let Some(kind) = conversion.kind.filter(|kind| *kind != '%') else {
            out.push('%');
            continue;
        };
        let text = next(kind);
        out += &conversion.format(&text, text.trim().parse::<f64>().unwrap_or(0.0) as i64);
    }
    Some(out + format)
}

/// Quotes a word with backslashes, as `printf %q` does.
pub fn shell_quoted(word: &str) -> String {
    if word.is_empty() {
        return "''".into();
    }
    if word.contains(['\n', '\t']) {
        let escaped = word.replace('\\', "\\\\").replace('\'', "\\'");
        return format!("$'{}'", escaped.replace('\n', "\\n").replace('\t', "\\t"));
    }
    let is_special =
        |at: usize, c: char| " !\"$&'()*,;<>?[\\]^`{|}".contains(c) || at == 0 && "#~".contains(c);
    word.char_indices()
        .flat_map(|(at, c)| is_special(at, c).then_some('\\').into_iter().chain([c]))
        .collect()
}

/// Formats a number as `%e` does.
fn scientific(number: f64, places: usize) -> String {
    let text = format!("{number:.places$e}");
    match text
        .split_once('e')
        .and_then(|(digits, power)| Some((digits, power.parse::<i32>().ok()?)))
    {
        Some((digits, power)) => format!("{digits}e{power:+03}"),
        None => text,
    }
}

/// Formats a number as `%g` does.
fn general(number: f64, digits: usize) -> String {
    let digits = digits.max(1);
    let text = scientific(number, digits - 1);
    let Some((mantissa, power)) = text.split_once('e') else { return text };
    let trim = |text: &str| {
        if text.contains('.') {
            text.trim_end_matches('0').trim_end_matches('.').to_string()
        } else {
            text.into()
        }
    };
    match power.parse::<i32>().unwrap_or(0) {
        power if (-4..digits as i32).contains(&power) => {
            trim(&format!("{number:.*}", (digits as i32 - 1 - power) as usize))
        }
        _ => format!("{}e{power}", trim(mantissa)),
    }
}

/// Formats a number as awk does: an integer in full, and any other with `digits` significant digits.
pub(super) fn short(number: f64, digits: usize) -> String {
    if number == number.trunc() && number.abs() < 1e16 {
        return format!("{}", number as i64);
    }
    general(number, digits)
}
