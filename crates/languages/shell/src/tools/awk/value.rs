//! awk's values, and their conversions between strings and numbers.

use crate::tools::format::short;

/// An awk value.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Value {
    /// An unassigned variable, which equals both `0` and `""`.
    #[default]
    Unset,
    Text(String),
    Number(f64),
    /// Input, which is compared as a number if it looks like one.
    Input(String),
}

impl From<bool> for Value {
    fn from(yes: bool) -> Value {
        Value::Number(f64::from(u8::from(yes)))
    }
}

impl Value {
    pub fn input(text: &str) -> Value {
        Value::Input(text.into())
    }

    pub fn text(&self) -> String {
        match self {
            Value::Unset => String::new(),
            Value::Text(text) | Value::Input(text) => text.clone(),
            Value::Number(number) => short(*number, 6),
        }
    }

    pub fn number(&self) -> f64 {
        match self {
            Value::Unset => 0.0,
            Value::Number(number) => *number,
            Value::Text(text) | Value::Input(text) => {
                leading_number(text.trim_start()).map_or(0.0, |(number, _)| number)
            }
        }
    }

    /// Returns the value as a number if comparisons treat it as one.
    pub fn as_numeric(&self) -> Option<f64> {
        match self {
            Value::Unset | Value::Number(_) => Some(self.number()),
            Value::Input(text) => {
                let (number, length) = leading_number(text.trim())?;
                (length == text.trim().len()).then_some(number)
            }
            Value::Text(_) => None,
        }
    }

    pub fn is_true(&self) -> bool {
        self.as_numeric().map_or_else(|| !self.text().is_empty(), |number| number != 0.0)
    }
}

/// Parses the decimal number at the start of `text`. Also returns its length.
pub(super) fn leading_number(text: &str) -> Option<(f64, usize)> {
    let digits = |at: usize| at + text[at..].bytes().take_while(u8::is_ascii_digit).count();
    let signed = |at: usize| at + usize::from(text[at..].starts_with(['+', '-']));
    let mut end = digits(signed(0));
    if text[end..].starts_with('.') {
        end = digits(end + 1);
    }
    if text[end..].starts_with(['e', 'E']) && digits(signed(end + 1)) > signed(end + 1) {
        end = digits(signed(end + 1));
    }
    Some((text[..end].parse().ok()?, end))
}
