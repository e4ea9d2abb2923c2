//! Collects field errors, and provides the checks shared by many kinds.

use api::codec::{Map, Shaped, Value};
use api::int_or_string::IntOrString;
use api::names::{Complaint, ValidationErrors};
use api::selector::quote;
use api::{Object, Quantity, names};
use base::Str;

use super::Ctx;
use super::path::Path;

/// A validation error for one field, like upstream's `field.Error`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldError {
    /// The machine-readable reason, such as `FieldValueInvalid` or `FieldValueRequired`.
    pub reason: &'static str,
    /// The path: `spec.containers[0].name`.
    pub field: Str,
    /// The text after the path: `Invalid value: "x": must be …`, `Required value`.
    pub message: Str,
    /// The rule, if it's one that callers tell apart. A `Status` has only the message for it.
    pub rule: Option<BrokenRule>,
}

/// The rules that a [`FieldError`]'s reason doesn't identify.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokenRule {
    /// The field is required, and the message doesn't say why or when.
    Required,
    /// The value must be a lowercase RFC 1123 label or subdomain.
    Rfc1123,
}

/// The field errors of an object, like upstream's `field.ErrorList`.
#[derive(Debug, Default)]
pub struct Errors {
    list: Vec<FieldError>,
    /// The request that is being validated, for the rules that depend on it.
    pub cx: Ctx,
    /// The stored object, in an update. Some rules let it keep a value that they would refuse in a
    /// new object, which upstream calls ratcheting.
    pub old: Option<Object>,
}

/// A value that can appear in an error message.
pub trait ErrorValue {
    /// Formats the value: strings quoted, structs as JSON.
    fn show(&self) -> String;
}

impl ErrorValue for str {
    fn show(&self) -> String {
        quote(self)
    }
}

impl ErrorValue for Str {
    fn show(&self) -> String {
        quote(self)
    }
}

impl ErrorValue for i32 {
    fn show(&self) -> String {
        self.to_string()
    }
}

impl ErrorValue for i64 {
    fn show(&self) -> String {
        self.to_string()
    }
}

impl ErrorValue for bool {
    fn show(&self) -> String {
        self.to_string()
    }
}

impl ErrorValue for Quantity {
    fn show(&self) -> String {
        quote(&self.to_string())
    }
}

impl ErrorValue for IntOrString {
    fn show(&self) -> String {
        match self {
            IntOrString::Int(number) => number.to_string(),
            IntOrString::Str(text) => quote(text),
        }
    }
}

/// Preformatted text, such as JSON, that is printed unchanged.
pub struct Raw(pub String);

impl ErrorValue for Raw {
    fn show(&self) -> String {
        self.0.clone()
    }
}

/// Formats a value as JSON.
pub fn json(value: &dyn Shaped) -> Raw {
    let mut out = Vec::new();
    value.put(&mut out);
    Raw(String::from_utf8_lossy(&out).into_owned())
}

/// Formats a map as JSON, or `null` if it was omitted.
pub fn json_map<V: Shaped + Clone + Default + PartialEq>(map: &Map<V>) -> Raw {
    if map.is_empty() && !map.was_given() { Raw("null".into()) } else { json(map) }
}

/// Formats a list of strings as JSON, or `null` if it is empty.
pub fn json_list(list: &[Str]) -> Raw {
    if list.is_empty() {
        return Raw("null".into());
    }
    let items: Vec<String> = list.iter().map(|item| json(item).0).collect();
    Raw(format!("[{}]", items.join(",")))
}

impl Errors {
    /// Creates an empty list for a request.
    pub fn new(cx: &Ctx) -> Errors {
        Errors { list: Vec::new(), cx: *cx, old: None }
    }

    /// Returns whether the rules of [`compat::Change::StrictValidation`] apply.
    pub fn is_strict(&self) -> bool {
        self.cx.compat.has(compat::Change::StrictValidation)
    }

    /// Returns the collected errors.
    pub fn take(self) -> Vec<FieldError> {
        self.list
    }

    /// Returns the number of errors.
    pub fn len(&self) -> usize {
        self.list.len()
    }

    /// Adds errors that were found elsewhere.
    pub fn extend(&mut self, errors: Vec<FieldError>) {
        self.list.extend(errors);
    }

    fn push(&mut self, reason: &'static str, at: &Path, word: &str, why: &str) {
        let message = if why.is_empty() { word.into() } else { format!("{word}: {why}") };
        self.list.push(FieldError {
            reason,
            field: at.text(),
            message: message.into(),
            rule: None,
        });
    }

    /// Sets the rule of the latest error.
    fn set_rule(&mut self, rule: Option<BrokenRule>) {
        if let Some(error) = self.list.last_mut() {
            error.rule = rule;
        }
    }

    /// Reports a missing required field.
    pub fn required(&mut self, at: &Path, why: &str) {
        self.push("FieldValueRequired", at, "Required value", why);
        self.set_rule(why.is_empty().then_some(BrokenRule::Required));
    }

    /// Reports an invalid value.
    pub fn invalid(&mut self, at: &Path, value: &(impl ErrorValue + ?Sized), why: &str) {
        self.push("FieldValueInvalid", at, &format!("Invalid value: {}", value.show()), why);
    }

    /// Reports an invalid value once per message.
    pub fn complaints(&mut self, at: &Path, value: &str, complaints: ValidationErrors) {
        for complaint in complaints {
            self.complaint(at, value, &complaint);
        }
    }

    /// Reports an invalid value with a validator's message.
    pub fn complaint(&mut self, at: &Path, value: &str, complaint: &Complaint) {
        self.invalid(at, value, complaint);
        self.set_rule(complaint.breaks_rfc1123.then_some(BrokenRule::Rfc1123));
    }

    /// Reports a value that is not one of `supported`.
    pub fn unsupported(
        &mut self,
        at: &Path,
        value: &(impl ErrorValue + ?Sized),
        supported: &[&str],
    ) {
        let list: Vec<String> = supported.iter().map(|value| quote(value)).collect();
        let why = match list.is_empty() {
            true => String::new(),
            false => format!("supported values: {}", list.join(", ")),
        };
        let word = format!("Unsupported value: {}", value.show());
        self.push("FieldValueNotSupported", at, &word, &why);
    }

    /// Reports a duplicate value.
    pub fn duplicate(&mut self, at: &Path, value: &(impl ErrorValue + ?Sized)) {
        let word = format!("Duplicate value: {}", value.show());
        self.push("FieldValueDuplicate", at, &word, "");
    }

    /// Reports a reference to something that does not exist.
    pub fn not_found(&mut self, at: &Path, value: &(impl ErrorValue + ?Sized)) {
        self.push("FieldValueNotFound", at, &format!("Not found: {}", value.show()), "");
    }

    /// Reports a forbidden field or value.
    pub fn forbidden(&mut self, at: &Path, why: &str) {
        self.push("FieldValueForbidden", at, "Forbidden", why);
    }

    /// Reports a failure that upstream doesn't attribute to the value.
    pub fn internal(&mut self, at: &Path, why: &str) {
        self.push("InternalError", at, "Internal error", why);
    }

    /// Reports a value longer than `max` bytes.
    pub fn too_long(&mut self, at: &Path, max: usize) {
        let why = format!("may not be more than {max} bytes");
        self.push("FieldValueTooLong", at, "Too long", &why);
    }

    /// Reports a list with more than `max` items.
    pub fn too_many(&mut self, at: &Path, count: usize, max: usize) {
        let items = if max == 1 { "item" } else { "items" };
        let why = format!("must have at most {max} {items}");
        self.push("FieldValueTooMany", at, &format!("Too many: {count}"), &why);
    }

    /// Checks that a number is not negative.
    pub fn not_negative(&mut self, at: &Path, value: i64) {
        if value < 0 {
            self.invalid(at, &value, NEGATIVE);
        }
    }

    /// Checks that an optional number is not negative.
    pub fn not_negative_if(&mut self, at: &Path, value: Option<impl Into<i64>>) {
        if let Some(value) = value {
            self.not_negative(at, value.into());
        }
    }

    /// Checks that a required value is one of `supported`.
    pub fn one_of(&mut self, at: &Path, value: &str, supported: &[&str]) {
        if value.is_empty() {
            self.required(at, "");
        } else if !supported.contains(&value) {
            self.unsupported(at, value, supported);
        }
    }

    /// Checks that an optional value is one of `supported`.
    pub fn one_of_if(&mut self, at: &Path, value: Option<&Str>, supported: &[&str]) {
        if let Some(value) = value
            && !supported.contains(&value.as_str())
        {
            self.unsupported(at, value, supported);
        }
    }

    /// Checks that a required name is a DNS label.
    pub fn label_name(&mut self, at: &Path, value: &str) {
        self.complaints(at, value, names::dns1123_label(value));
    }

    /// Checks that a value is a DNS subdomain.
    pub fn subdomain(&mut self, at: &Path, value: &str) {
        self.complaints(at, value, names::dns1123_subdomain(value));
    }

    /// Checks that the name of a kind is a DNS-1035 label, apart from its case.
    pub fn kind_name(&mut self, at: &Path, kind: &str) {
        let complaints = names::dns1035_label(&kind.to_lowercase()).join(",");
        if !complaints.is_empty() {
            let why = format!("may have mixed case, but should otherwise match: {complaints}");
            self.invalid(at, kind, &why);
        }
    }

    /// Reports an invalid value once, with all its messages.
    pub fn joined_complaints(&mut self, at: &Path, value: &str, complaints: ValidationErrors) {
        if !complaints.is_empty() {
            let breaks_rfc1123 = complaints.iter().any(|complaint| complaint.breaks_rfc1123);
            self.complaint(at, value, &Complaint { message: complaints.join(","), breaks_rfc1123 });
        }
    }

    /// Checks that a value is a qualified name, such as `example.com/name`.
    pub fn qualified(&mut self, at: &Path, value: &str) {
        self.complaints(at, value, names::qualified_name(value));
    }

    /// Validates label keys and values.
    pub fn labels(&mut self, at: &Path, labels: &Map<Str>) {
        for (key, value) in labels.iter() {
            self.qualified(at, key);
            self.complaints(at, value, names::label_value(value));
        }
    }

    /// Validates annotation keys and their total size.
    pub fn annotations(&mut self, at: &Path, annotations: &Map<Str>) {
        let mut size = 0;
        for (key, value) in annotations.iter() {
            self.complaints(at, key, names::qualified_name(&key.to_lowercase()));
            size += key.len() + value.len();
        }
        if size > ANNOTATIONS_MAX {
            self.too_long(at, ANNOTATIONS_MAX);
        }
    }

    /// Validates a port number or name.
    pub fn port(&mut self, at: &Path, port: &IntOrString) {
        match port {
            IntOrString::Int(number) => self.port_number(at, *number),
            IntOrString::Str(name) => self.complaints(at, name, names::port_name(name)),
        }
    }

    /// Validates a port number.
    pub fn port_number(&mut self, at: &Path, port: i32) {
        for complaint in names::port_number(port.into()) {
            self.invalid(at, &port, &complaint);
        }
    }

    /// Checks that a value is a non-negative integer or percentage.
    pub fn count_or_percent(&mut self, at: &Path, value: &IntOrString) {
        match value {
            IntOrString::Int(number) => self.not_negative(at, (*number).into()),
            IntOrString::Str(text) => self.complaints(at, text, names::percent(text)),
        }
    }

    /// Checks that a percentage is at most 100%.
    pub fn at_most_all(&mut self, at: &Path, value: &IntOrString) {
        if percent_of(value).is_some_and(|percent| percent > 100) {
            self.invalid(at, value, "must not be greater than 100%");
        }
    }

    /// Checks that a quantity is not negative.
    pub fn amount(&mut self, at: &Path, amount: &Quantity) {
        if amount.sign() < 0 {
            self.invalid(at, amount, NEGATIVE);
        }
    }

    /// Checks that a quantity is greater than zero.
    pub fn positive_amount(&mut self, at: &Path, amount: &Quantity) {
        if amount.sign() <= 0 {
            self.invalid(at, amount, NOT_POSITIVE);
        }
    }

    /// Checks that an immutable field is unchanged.
    pub fn immutable(&mut self, at: &Path, new: &dyn Shaped, old: &dyn Shaped) {
        if !new.same(old) {
            self.invalid(at, &json(new), IMMUTABLE);
        }
    }
}

/// The message for a negative number.
pub const NEGATIVE: &str = "must be greater than or equal to 0";
/// The message for a number that is not positive.
pub const NOT_POSITIVE: &str = "must be greater than zero";
/// The message for a change to an immutable field.
pub const IMMUTABLE: &str = "field is immutable";

const ANNOTATIONS_MAX: usize = 256 * 1024;

fn percent_of(value: &IntOrString) -> Option<i64> {
    let text = value.as_str()?;
    if !names::percent(text).is_empty() {
        return None;
    }
    text.strip_suffix('%')?.parse().ok()
}

/// Returns the integer, or the numeric part of a percentage.
pub fn count_of(value: &IntOrString) -> i64 {
    percent_of(value).unwrap_or_else(|| value.int().into())
}
