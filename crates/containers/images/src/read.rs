//! Typed access to the values of a description, with errors that name the field.

use api::Json;
use api::quantity::Quantity;
use base::words::edit_distance;
use base::{Duration, Str};

use crate::fill;

/// The most items in a list or a mapping.
const ITEMS_MAX: usize = 64;
/// The longest text, in bytes.
const TEXT_BYTES_MAX: usize = 64 << 10;
/// The longest duration: about a year.
const DURATION_MAX: Duration = Duration::secs(32_000_000);

/// A mistake in a description.
#[derive(Clone, Debug, PartialEq)]
pub struct Error {
    /// The path of the field, such as `images[0].routes[1].status`.
    pub path: String,
    /// The rest of a sentence that starts with the field, such as "must be a list".
    pub message: String,
}

pub(crate) type Result<T> = std::result::Result<T, Error>;

/// A value, with its place in the file.
pub(crate) struct Value<'a> {
    pub json: &'a Json,
    pub path: String,
    /// Whether the value is part of the catalog. Tests run its costly checks ahead of time.
    pub is_built_in: bool,
}

/// The fields of a mapping. [`Fields::finish`] reports those that weren't read.
pub(crate) struct Fields<'a> {
    object: &'a Value<'a>,
    known: Vec<&'static str>,
}

impl<'a> Fields<'a> {
    fn field(&mut self, key: &'static str) -> Option<Value<'a>> {
        self.known.push(key);
        let json = self.object.json.get(key).filter(|json| !json.is_null())?;
        Some(self.object.child(key, json))
    }

    /// Reads a field. `null` counts as absent.
    pub fn get<T>(
        &mut self,
        key: &'static str,
        read: fn(&Value<'_>) -> Result<T>,
    ) -> Result<Option<T>> {
        self.field(key).as_ref().map(read).transpose()
    }

    /// Like [`Fields::get`], with the type's default for an absent field.
    pub fn or_default<T: Default>(
        &mut self,
        key: &'static str,
        read: fn(&Value<'_>) -> Result<T>,
    ) -> Result<T> {
        Ok(self.get(key, read)?.unwrap_or_default())
    }

    /// Fails if a field wasn't read, or else if one of `required` is absent.
    pub fn finish(self, required: &[&str]) -> Result<()> {
        let Fields { object, known } = self;

        if let Some((key, json)) =
            object.json.fields().iter().find(|(key, _)| !known.contains(&&**key))
        {
            let hint = match nearest(&known, key) {
                Some(name) => format!("did you mean {name:?}?"),
                None => format!("expected one of {}", known.join(", ")),
            };
            return object.child(key, json).fail(&format!("is an unknown field; {hint}"));
        }

        match required.iter().find(|key| object.json.get(key).is_none_or(Json::is_null)) {
            Some(key) => object.child(key, &Json::Null).fail("is missing"),
            None => Ok(()),
        }
    }
}

/// Returns the name that `word` is probably a misspelling of.
fn nearest<'a>(names: &[&'a str], word: &str) -> Option<&'a str> {
    let near = names.iter().copied().filter(|name| edit_distance(name, word) <= 2);
    near.min_by_key(|name| edit_distance(name, word))
}

impl<'a> Value<'a> {
    /// Wraps a value that a user wrote.
    pub fn new(json: &'a Json, path: &str) -> Value<'a> {
        Value { json, path: path.into(), is_built_in: false }
    }

    fn child<'b>(&self, key: &str, json: &'b Json) -> Value<'b> {
        Value { json, path: format!("{}.{key}", self.path), is_built_in: self.is_built_in }
    }

    pub fn error(&self, message: &str) -> Error {
        Error { path: self.path.clone(), message: message.into() }
    }

    pub fn fail<T>(&self, message: &str) -> Result<T> {
        Err(self.error(message))
    }

    pub fn fields(&'a self) -> Result<Fields<'a>> {
        match self.json.is_object() {
            true => Ok(Fields { object: self, known: Vec::new() }),
            false => self.fail("must be a mapping"),
        }
    }

    fn items(&self) -> Result<Vec<Value<'a>>> {
        let Some(items) = self.json.as_array().filter(|items| items.len() <= ITEMS_MAX) else {
            return self.fail(&format!("must be a list of at most {ITEMS_MAX} items"));
        };

        let item = |(index, json)| Value { json, path: format!("{}[{index}]", self.path), ..*self };
        Ok(items.iter().enumerate().map(item).collect())
    }

    pub fn list<T>(&self, read: fn(&Value<'_>) -> Result<T>) -> Result<Vec<T>> {
        self.items()?.iter().map(read).collect()
    }

    /// Reads a mapping with free keys, in file order.
    pub fn map<T>(&self, read: fn(&Value<'_>) -> Result<T>) -> Result<Vec<(Str, T)>> {
        let Some(fields) = self.json.as_object().filter(|fields| fields.len() <= ITEMS_MAX) else {
            return self.fail(&format!("must be a mapping of at most {ITEMS_MAX} keys"));
        };

        fields.iter().map(|(key, json)| Ok((key.clone(), read(&self.child(key, json))?))).collect()
    }
}

/// Reads a string, a number or a boolean as text.
pub(crate) fn text(value: &Value<'_>) -> Result<Str> {
    match value.json {
        Json::Str(text) if text.len() > TEXT_BYTES_MAX => value.fail("must be at most 64 KiB long"),
        Json::Str(text) => Ok(text.clone()),
        Json::Int(_) | Json::Float(_) | Json::Bool(_) => Ok(value.json.to_string().into()),
        _ => value.fail(
            "must be a string; put quotes around text that starts with { or [, or contains a colon",
        ),
    }
}

pub(crate) fn texts(value: &Value<'_>) -> Result<Vec<Str>> {
    value.list(text)
}

/// Reads a tag or a version. YAML would turn an unquoted `1.10` into 1.1.
pub(crate) fn quoted(value: &Value<'_>) -> Result<Str> {
    match value.json {
        Json::Str(_) => text(value),
        _ => value.fail("must be a string; put quotes around a number, as in \"1.0\""),
    }
}

/// Reads text with placeholders. A misspelled one would silently expand to nothing.
pub(crate) fn template(value: &Value<'_>) -> Result<Str> {
    let template = text(value)?;
    let Some(name) = fill::unknown_placeholder(&template) else { return Ok(template) };

    let known = fill::PLACEHOLDERS.join(", ");
    value.fail(&format!(
        "has the unknown placeholder {{{{{name}}}}}; use $VARIABLE, /FILE or one of {known}"
    ))
}

pub(crate) fn script(value: &Value<'_>) -> Result<Str> {
    let script = text(value)?;
    if !value.is_built_in
        && !is_javascript(&script)
        && let Err(why) = shell::compile(&script)
    {
        return value.fail(&format!("must be a shell script: {why}"));
    }
    Ok(script)
}

/// Returns whether a script's `#!` line names Node.js.
pub fn is_javascript(script: &str) -> bool {
    let line = script.lines().next().and_then(|line| line.strip_prefix("#!"));
    line.is_some_and(|line| line.split([' ', '/']).any(|word| word == "node"))
}

pub(crate) fn absolute_path(value: &Value<'_>) -> Result<Str> {
    match text(value)? {
        path if path.starts_with('/') => Ok(shell::files::clean(&path).into()),
        _ => value.fail("must be an absolute path"),
    }
}

/// Reads a mapping from absolute paths to text.
pub(crate) fn files(value: &Value<'_>) -> Result<Vec<(Str, Str)>> {
    let files = value.map(text)?;
    let is_wrong = |path: &Str| {
        path.len() < 2 || !path.starts_with('/') || shell::files::clean(path) != **path
    };
    match files.iter().find(|(path, _)| is_wrong(path)) {
        Some((path, _)) => {
            value.child(path, value.json).fail("must be the absolute path of a file")
        }
        None => Ok(files),
    }
}

pub(crate) fn flag(value: &Value<'_>) -> Result<bool> {
    value.json.as_bool().ok_or_else(|| value.error("must be true or false"))
}

pub(crate) fn integer(value: &Value<'_>, min: i64, max: i64) -> Result<i64> {
    let number = text(value).ok().and_then(|text| text.parse().ok());
    let number = number.filter(|number| (min..=max).contains(number));
    number.ok_or_else(|| value.error(&format!("must be an integer from {min} to {max}")))
}

pub(crate) fn exit_code(value: &Value<'_>) -> Result<i32> {
    Ok(integer(value, 0, 255)? as i32)
}

pub(crate) fn duration(value: &Value<'_>) -> Result<Duration> {
    let duration = text(value).ok().and_then(|text| base::span::parse_span(&text));
    let duration = duration.filter(|duration| *duration <= DURATION_MAX);
    duration.ok_or_else(|| value.error("must be a duration, such as 500ms, 20s or 2m"))
}

/// Reads a duration, or a minimum and a maximum.
pub(crate) fn latency(value: &Value<'_>) -> Result<(Duration, Duration)> {
    if value.json.as_array().is_none() {
        return duration(value).map(|duration| (duration, duration));
    }

    match value.list(duration)?[..] {
        [min, max] if min <= max => Ok((min, max)),
        _ => value.fail("must be a duration, or a minimum and a maximum such as [45ms, 60ms]"),
    }
}

fn quantity(value: &Value<'_>) -> Result<Quantity> {
    let quantity = text(value).ok().and_then(|text| Quantity::parse(&text).ok());
    let quantity = quantity.filter(|quantity| quantity.sign() >= 0);
    quantity.ok_or_else(|| value.error("must be a quantity, such as 300Mi or 250m"))
}

pub(crate) fn bytes(value: &Value<'_>) -> Result<i64> {
    Ok(quantity(value)?.value().min(1 << 50))
}

pub(crate) fn millicores(value: &Value<'_>) -> Result<i64> {
    Ok(quantity(value)?.milli_value().min(1 << 20))
}

/// Reads one of the given words.
pub(crate) fn word(value: &Value<'_>, words: &[&str]) -> Result<Str> {
    let word = text(value).ok().filter(|word| words.contains(&word.as_str()));
    word.ok_or_else(|| value.error(&format!("must be one of {}", words.join(", "))))
}

/// Parses a data file, or one entry of it.
///
/// # Panics
/// Panics if the text is invalid, which the tests rule out.
pub(crate) fn built_in<T>(yaml: &str, read: fn(&Value<'_>) -> Result<T>) -> T {
    let documents = manifest::parse_strict(yaml).unwrap_or_else(|why| panic!("{why} in {yaml}"));
    let value = Value { json: &documents[0].value, path: String::new(), is_built_in: true };
    read(&value).unwrap_or_else(|error| panic!("{} {} in {yaml}", error.path, error.message))
}
