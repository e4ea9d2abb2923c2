//! Typed access to the fields of a YAML file, collecting every error with its position.

use std::cell::{Cell, RefCell};
use std::fmt;

use api::json::Json;
use base::words::edit_distance;
use base::{Duration, Str};
use manifest::{Document, Position};

use base::span::parse_span;

/// The most errors reported for one file. Finding the position of each parses the file again.
const PROBLEMS_MAX: usize = 50;

/// One error in a file.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// The line and column, if known.
    pub position: Option<Position>,
    /// The error message.
    pub message: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.position {
            Some(at) => write!(f, "{at}: {}", self.message),
            None => f.write_str(&self.message),
        }
    }
}

/// All errors in an invalid file, in line order.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{}", lines(.0))]
pub struct Invalid(pub Vec<Problem>);

fn lines(problems: &[Problem]) -> String {
    problems.iter().map(Problem::to_string).collect::<Vec<_>>().join("\n")
}

/// Collects the errors found while reading one file.
pub(crate) struct Reader<'d> {
    document: &'d Document,
    problems: RefCell<Vec<Problem>>,
    /// The number of errors beyond [`PROBLEMS_MAX`].
    omitted: Cell<usize>,
}

impl<'d> Reader<'d> {
    pub fn new(document: &'d Document) -> Reader<'d> {
        let reader = Reader { document, problems: RefCell::default(), omitted: Cell::new(0) };
        for duplicate in &document.duplicates {
            let message = format!("{:?} is set twice", &*duplicate.key);
            let position = Some(duplicate.position);
            reader.problems.borrow_mut().push(Problem { position, message });
        }
        reader
    }

    /// Returns the top-level fields.
    pub fn root<'r>(&'r self) -> Fields<'r> {
        Fields {
            reader: Diagnostics(self),
            path: String::new(),
            value: &self.document.value,
            known: RefCell::default(),
        }
    }

    /// Returns `value` if no errors were reported, and otherwise the errors.
    pub fn finish<T>(self, value: Option<T>) -> Result<T, Invalid> {
        let mut problems = self.problems.into_inner();
        base::sort::by_key(&mut problems, |problem| problem.position);
        if let omitted @ 1.. = self.omitted.get() {
            let message = format!("and {omitted} more; fix the errors above first");
            problems.push(Problem { position: None, message });
        }
        match value {
            Some(value) if problems.is_empty() => Ok(value),
            _ => Err(Invalid(problems)),
        }
    }
}

/// Records errors at the position of a field path.
#[derive(Clone, Copy)]
struct Diagnostics<'r>(&'r Reader<'r>);

impl Diagnostics<'_> {
    fn report_error(self, path: &str, message: String) {
        if self.0.problems.borrow().len() >= PROBLEMS_MAX {
            return self.0.omitted.set(self.0.omitted.get() + 1);
        }
        let position = self.0.document.locate(path).map(|place| place.mark());
        self.0.problems.borrow_mut().push(Problem { position, message });
    }
}

/// A list element that is either a string shorthand or a full object.
pub(crate) enum Entry<'r> {
    /// The string shorthand.
    Text(Str),
    /// The full object.
    Object(Fields<'r>),
}

/// The fields of one object in a file. Call [`Fields::finish`] after reading them, to report
/// unknown fields.
pub(crate) struct Fields<'r> {
    reader: Diagnostics<'r>,
    path: String,
    value: &'r Json,
    known: RefCell<Vec<&'static str>>,
}

impl<'r> Fields<'r> {
    /// Reports an error at a field, or at the object itself if `key` is empty.
    pub fn report_error(&self, key: &str, message: impl Into<String>) {
        self.reader.report_error(&self.below(key), message.into());
    }

    /// Returns whether further errors would only be counted.
    pub fn has_too_many_errors(&self) -> bool {
        self.reader.0.omitted.get() > 0
    }

    /// Returns the whole document, for fields that depend on another section.
    pub fn file(&self) -> &'r Json {
        &self.reader.0.document.value
    }

    fn below(&self, key: &str) -> String {
        match (self.path.is_empty(), key.is_empty()) {
            (_, true) => self.path.clone(),
            (true, _) => key.to_owned(),
            _ => format!("{}.{key}", self.path),
        }
    }

    /// Returns a field's raw value and marks the field as known. `null` counts as absent.
    pub fn any(&self, key: &'static str) -> Option<&'r Json> {
        self.known.borrow_mut().push(key);
        self.value.get(key).filter(|value| !value.is_null())
    }

    /// Returns whether the field is set and not `null`.
    pub fn has(&self, key: &str) -> bool {
        self.value.get(key).is_some_and(|value| !value.is_null())
    }

    /// Rejects a field that a shared reader has read, but that this object can't have. If it isn't
    /// set, the message about an unknown field no longer suggests it.
    pub fn reject(&self, key: &'static str, message: &str) {
        if self.has(key) {
            self.report_error(key, message);
        } else {
            self.known.borrow_mut().retain(|known| *known != key);
        }
    }

    /// Returns whether the field is a list.
    pub fn has_list(&self, key: &str) -> bool {
        self.value.get(key).is_some_and(|value| value.as_array().is_some())
    }

    /// Returns the spelling of a renamed field that this object uses: `old` if only that is set, otherwise `key`.
    pub fn spelling(&self, key: &'static str, old: &'static str) -> &'static str {
        if self.has(old) && !self.has(key) { old } else { key }
    }

    /// Reads a field with `read`. `wanted` describes a valid value for the error message.
    pub fn typed<T>(
        &self,
        key: &'static str,
        wanted: &str,
        read: impl Fn(&'r Json) -> Option<T>,
    ) -> Option<T> {
        let value = self.any(key)?;
        let typed = read(value);
        if typed.is_none() {
            let found = match value {
                Json::Str(text) => format!("{:?}", &**text),
                Json::Array(_) => "a list".to_owned(),
                Json::Object(_) => "an object".to_owned(),
                other => other.to_string(),
            };
            self.report_error(key, format!("{:?} must be {wanted}, not {found}", self.below(key)));
        }
        typed
    }

    fn required<T>(&self, key: &'static str, value: Option<T>) -> Option<T> {
        if value.is_none() && !self.has(key) {
            self.report_error("", format!("{:?} is missing", self.below(key)));
        }
        value
    }

    pub fn text(&self, key: &'static str) -> Option<Str> {
        self.typed(key, "a string", |value| match value {
            Json::Str(text) => Some(text.clone()),
            _ => None,
        })
    }

    pub fn required_text(&self, key: &'static str) -> Option<Str> {
        self.required(key, self.text(key))
    }

    pub fn integer(&self, key: &'static str, low: i64, high: i64) -> Option<i64> {
        let wanted = match high {
            i64::MAX => format!("an integer of at least {low}"),
            high => format!("an integer from {low} to {high}"),
        };
        self.typed(key, &wanted, |value| {
            // The YAML parser already reads `3.0` as an integer, but the JSON parser doesn't.
            let whole = value.as_f64().filter(|n| n.fract() == 0.0 && n.abs() < i64::MAX as f64);
            value.as_i64().or(whole.map(|n| n as i64)).filter(|n| (low..=high).contains(n))
        })
    }

    pub fn span(&self, key: &'static str) -> Option<Duration> {
        self.typed(key, "a duration such as 90s or 1m30s", |value| match value {
            Json::Int(0) => Some(Duration::ZERO),
            value => parse_span(value.as_str()?),
        })
    }

    pub fn required_span(&self, key: &'static str) -> Option<Duration> {
        self.required(key, self.span(key))
    }

    /// Reads a quantity such as `500m` or `8Gi`, in thousandths.
    pub fn milli(&self, key: &'static str) -> Option<i64> {
        self.typed(key, "a quantity such as 2, 500m or 8Gi", |value| {
            let text = match value {
                Json::Str(text) => text.to_string(),
                Json::Int(n) => n.to_string(),
                Json::Float(n) => n.to_string(),
                _ => return None,
            };
            let quantity = api::quantity::Quantity::parse(&text).ok()?;
            Some(quantity.milli_value()).filter(|n| *n >= 0)
        })
    }

    /// Reads an enum field, given its allowed spellings.
    pub fn word<T: Copy>(&self, key: &'static str, words: &[(&str, T)]) -> Option<T> {
        let names: Vec<&str> = words.iter().map(|(name, _)| *name).collect();
        let wanted = format!("one of {}", names.join(", "));
        self.typed(key, &wanted, |value| {
            words.iter().find(|(name, _)| Some(*name) == value.as_str()).map(|(_, value)| *value)
        })
    }

    pub fn required_word<T: Copy>(&self, key: &'static str, words: &[(&str, T)]) -> Option<T> {
        self.required(key, self.word(key, words))
    }

    /// Reads a boolean that defaults to false.
    pub fn flag(&self, key: &'static str) -> bool {
        self.boolean(key).unwrap_or_default()
    }

    pub fn boolean(&self, key: &'static str) -> Option<bool> {
        self.typed(key, "true or false", Json::as_bool)
    }

    pub fn texts(&self, key: &'static str) -> Vec<Str> {
        self.each(key, "a list of strings", |value| match value {
            Json::Str(text) => Some(text.clone()),
            _ => None,
        })
    }

    /// Reads a mapping whose values are strings, in file order.
    pub fn text_map(&self, key: &'static str) -> Vec<(Str, Str)> {
        let Some(map) = self.object(key) else { return Vec::new() };
        let mut entries = Vec::new();
        for (name, value) in map.value.fields() {
            match value {
                Json::Str(text) => entries.push((name.clone(), text.clone())),
                _ => self.report_error(key, format!("{:?} must be a string", map.below(name))),
            }
        }
        entries
    }

    pub fn ports(&self, key: &'static str) -> Vec<u16> {
        self.each(key, "a list of port numbers", |value| {
            u16::try_from(value.as_i64()?).ok().filter(|port| *port > 0)
        })
    }

    /// Like [`Self::typed`], for each element of a list.
    pub fn each<T>(
        &self,
        key: &'static str,
        wanted: &str,
        read: impl Fn(&'r Json) -> Option<T>,
    ) -> Vec<T> {
        let Some(items) = self.typed(key, wanted, Json::as_array) else { return Vec::new() };
        let mut out = Vec::new();
        for (i, item) in items.iter().enumerate() {
            match read(item) {
                Some(value) => out.push(value),
                None => self.reader.report_error(
                    &format!("{}[{i}]", self.below(key)),
                    format!("{:?} must be {wanted}, but contains {item}", self.below(key)),
                ),
            }
        }
        out
    }

    pub fn object(&self, key: &'static str) -> Option<Fields<'r>> {
        let value = self.typed(key, "an object", |value| value.is_object().then_some(value))?;
        Some(self.fields(self.below(key), value))
    }

    pub fn required_object(&self, key: &'static str) -> Option<Fields<'r>> {
        self.required(key, self.object(key))
    }

    /// Reads a list whose elements are strings or objects.
    pub fn entries(&self, key: &'static str) -> Vec<Entry<'r>> {
        self.elements(key, "a string or an object", |path, item| self.entry(path, item))
    }

    /// Reads a list of non-empty lists whose elements are strings or objects.
    pub fn entry_lists(&self, key: &'static str) -> Vec<Vec<Entry<'r>>> {
        self.elements(key, "a non-empty list of strings or objects", |path, list| {
            let items = list.as_array().filter(|items| !items.is_empty())?.iter().enumerate();
            items.map(|(i, item)| self.entry(format!("{path}[{i}]"), item)).collect()
        })
    }

    fn entry(&self, path: String, item: &'r Json) -> Option<Entry<'r>> {
        match item {
            Json::Str(text) => Some(Entry::Text(text.clone())),
            item => item.is_object().then(|| Entry::Object(self.fields(path, item))),
        }
    }

    pub fn objects(&self, key: &'static str) -> Vec<Fields<'r>> {
        self.elements(key, "an object", |path, item| {
            item.is_object().then(|| self.fields(path, item))
        })
    }

    fn elements<T>(
        &self,
        key: &'static str,
        wanted: &str,
        read: impl Fn(String, &'r Json) -> Option<T>,
    ) -> Vec<T> {
        let Some(items) = self.typed(key, "a list", Json::as_array) else { return Vec::new() };
        let mut out = Vec::new();
        for (i, item) in items.iter().enumerate() {
            let path = format!("{}[{i}]", self.below(key));
            match read(path.clone(), item) {
                Some(element) => out.push(element),
                None => self
                    .reader
                    .report_error(&path, format!("{path:?} must be {wanted}, not {item}")),
            }
        }
        out
    }

    fn fields(&self, path: String, value: &'r Json) -> Fields<'r> {
        Fields { reader: self.reader, path, value, known: RefCell::default() }
    }

    /// Reports every field that wasn't read as unknown.
    pub fn finish(self) {
        let known = self.known.borrow();
        for (key, _) in self.value.fields() {
            if known.contains(&&**key) {
                continue;
            }
            let near = known.iter().filter(|name| edit_distance(name, key) <= 2);
            let hint = match near.min_by_key(|name| edit_distance(name, key)) {
                Some(name) => format!("did you mean {name:?}?"),
                None => format!("expected one of {}", known.join(", ")),
            };
            self.report_error(key, format!("unknown field {:?}; {hint}", self.below(key)));
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::Scenario;

    #[test]
    fn thousands_of_errors_are_counted_instead_of_listed() {
        let addons = ["unknown"; 3_000].join(", ");
        let head = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: x}";
        let errors =
            Scenario::parse(&format!("{head}\ncluster: {{addons: [{addons}]}}\n")).unwrap_err().0;
        assert_eq!(errors.len(), 51);
        assert_eq!(errors[50].message, "and 2950 more; fix the errors above first");
    }
}
