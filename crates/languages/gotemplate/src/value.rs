//! The values that templates work with. Maps are shared and mutable, as in Go.

use std::cell::RefCell;
use std::fmt::{self, Write as _};
use std::rc::Rc;

use api::Json;
use base::{BTreeMap, Str, ToolError};

use crate::reads::{Observer, Reads};

/// The limits for walking a value, which can share its parts and even contain itself.
const DEPTH_MAX: usize = 100;
const NODES_MAX: usize = 2_000_000;

/// A template value.
#[derive(Clone, Default)]
pub enum Value {
    /// `nil`, or a missing key.
    #[default]
    Nil,
    /// A Boolean.
    Bool(bool),
    /// Any of Go's integer types.
    Int(i64),
    /// A `float64`, which is what every number in decoded JSON is.
    Float(f64),
    /// A string.
    Str(Str),
    /// A slice.
    List(Rc<Items>),
    /// A map with string keys.
    Map(Dict),
    /// A value of a named Go type. It behaves like the inner value, and has the methods that the
    /// [`Library`](crate::Library) gives that type.
    Typed(&'static str, Rc<Value>),
}

/// The elements of a slice.
pub struct Items(Vec<Value>);

/// A reference to a map. Clones share their entries.
#[derive(Clone, Default)]
pub struct Dict {
    entries: Rc<RefCell<BTreeMap<Str, Value>>>,
    observer: Option<Rc<Observer>>,
}

impl Dict {
    /// Returns a reference to the same map that records what is read through it, at every depth.
    pub fn observed(&self, reads: &Reads) -> Dict {
        self.with_observer(Observer::new(reads))
    }

    /// Returns whether this reference records its reads.
    pub fn is_observed(&self) -> bool {
        self.observer.is_some()
    }

    fn with_observer(&self, observer: Observer) -> Dict {
        Dict { entries: self.entries.clone(), observer: Some(Rc::new(observer)) }
    }

    /// Returns the value of a key.
    pub fn get(&self, key: &str) -> Option<Value> {
        let value = self.entries.borrow().get(key).cloned();
        let Some(observer) = &self.observer else { return value };

        // To reach a map isn't yet to use any of its entries.
        if let Some(Value::Map(inner)) = &value {
            return Some(Value::Map(inner.with_observer(observer.below(key))));
        }
        observer.below(key).record();
        value
    }

    /// Sets the value of a key.
    pub fn set(&self, key: impl Into<Str>, value: impl Into<Value>) {
        self.entries.borrow_mut().insert(key.into(), value.into());
    }

    /// Removes a key.
    pub fn remove(&self, key: &str) {
        self.entries.borrow_mut().remove(key);
    }

    /// Returns whether there are no entries.
    pub fn is_empty(&self) -> bool {
        self.entries.borrow().is_empty()
    }

    /// Returns whether both refer to the same map.
    pub fn is_same(&self, other: &Dict) -> bool {
        Rc::ptr_eq(&self.entries, &other.entries)
    }

    /// Returns the entries, sorted by key.
    pub fn entries(&self) -> Vec<(Str, Value)> {
        if let Some(observer) = &self.observer {
            observer.record();
        }
        self.entries.borrow().iter().map(|(key, value)| (key.clone(), value.clone())).collect()
    }

    /// Moves the values into `into` if this is the last reference.
    fn release(&mut self, into: &mut Vec<Value>) {
        if let Some(entries) = Rc::get_mut(&mut self.entries) {
            into.extend(std::mem::take(entries.get_mut()).into_values());
        }
    }
}

/// Frees values without recursion, because a template can nest them deeper than the stack allows.
fn free(mut values: Vec<Value>) {
    while let Some(mut value) = values.pop() {
        match &mut value {
            Value::List(items) => {
                if let Some(items) = Rc::get_mut(items) {
                    values.append(&mut items.0);
                }
            }
            Value::Map(dict) => dict.release(&mut values),
            _ => {}
        }
    }
}

impl Drop for Items {
    fn drop(&mut self) {
        free(std::mem::take(&mut self.0));
    }
}

impl Drop for Dict {
    fn drop(&mut self) {
        let mut values = Vec::new();
        self.release(&mut values);
        free(values);
    }
}

impl Value {
    /// Creates a slice.
    pub fn list<T: Into<Value>>(items: impl IntoIterator<Item = T>) -> Value {
        Value::List(Rc::new(Items(items.into_iter().map(Into::into).collect())))
    }

    /// Creates a map.
    pub fn map<K: Into<Str>>(entries: impl IntoIterator<Item = (K, Value)>) -> Value {
        let dict = Dict::default();
        entries.into_iter().for_each(|(key, value)| dict.set(key, value));
        Value::Map(dict)
    }

    /// Creates a value of a named type.
    pub fn typed(name: &'static str, inner: impl Into<Value>) -> Value {
        Value::Typed(name, Rc::new(inner.into()))
    }

    /// Converts JSON as Go decodes it, with every number as a float.
    pub fn decoded(json: &Json) -> Value {
        Value::convert(json, |number| Value::Float(number as f64))
    }

    fn convert(json: &Json, integer: fn(i64) -> Value) -> Value {
        match json {
            Json::Null => Value::Nil,
            Json::Bool(flag) => Value::Bool(*flag),
            Json::Int(number) => integer(*number),
            Json::Float(number) => Value::Float(*number),
            Json::Str(text) => Value::Str(text.clone()),
            Json::Array(items) => {
                Value::list(items.iter().map(|item| Value::convert(item, integer)))
            }
            Json::Object(fields) => Value::map(
                fields.iter().map(|(key, value)| (key.clone(), Value::convert(value, integer))),
            ),
        }
    }

    /// Returns the inner value of a named type, or else the value itself.
    pub fn plain(&self) -> &Value {
        match self {
            Value::Typed(_, inner) => inner,
            other => other,
        }
    }

    /// Returns the elements of a slice.
    pub fn as_list(&self) -> Option<&[Value]> {
        if let Value::List(items) = self.plain() { Some(&items.0) } else { None }
    }

    /// Returns the length of a string in bytes, or of a slice or map.
    pub fn length(&self) -> Option<usize> {
        match self.plain() {
            Value::Str(text) => Some(base::bytes::len(text)),
            Value::List(items) => Some(items.0.len()),
            Value::Map(dict) => Some(dict.entries.borrow().len()),
            _ => None,
        }
    }

    /// Returns whether `if` takes the value as true, which is when it isn't its type's zero value.
    pub fn is_true(&self) -> bool {
        match self.plain() {
            Value::Nil => false,
            Value::Bool(flag) => *flag,
            Value::Int(number) => *number != 0,
            Value::Float(number) => *number != 0.0,
            other => other.length() != Some(0),
        }
    }

    /// Returns the name of the Go type, as `%T` prints it.
    pub fn type_name(&self) -> &'static str {
        match self {
            Value::Nil => "<nil>",
            Value::Bool(_) => "bool",
            Value::Int(_) => "int",
            Value::Float(_) => "float64",
            Value::Str(_) => "string",
            Value::List(_) => "[]interface {}",
            Value::Map(_) => "map[string]interface {}",
            Value::Typed(name, _) => name,
        }
    }

    /// Fails if the value is too large or too deep to walk, or contains itself.
    pub fn check_size(&self) -> Result<(), ToolError> {
        fn fits(value: &Value, depth: usize, budget: &mut usize) -> bool {
            let cost = if let Value::Str(text) = value { 1 + text.len() / 16 } else { 1 };
            *budget = budget.saturating_sub(cost);
            let has_room = depth < DEPTH_MAX && *budget > 0;
            let mut child_fits = |child| fits(child, depth + 1, budget);
            has_room
                && match value.plain() {
                    Value::List(items) => items.0.iter().all(&mut child_fits),
                    Value::Map(dict) => {
                        dict.entries.borrow().values().all(|child| fits(child, depth + 1, budget))
                    }
                    _ => true,
                }
        }
        match fits(self, 0, &mut { NODES_MAX }) {
            true => Ok(()),
            false => Err(ToolError::not_simulated(
                "the value contains itself, or exceeds the simulator's limit on size or depth",
            )),
        }
    }

    /// Converts to JSON as Go encodes it, so that a whole float is written like an integer.
    pub fn to_json(&self) -> Result<Json, ToolError> {
        fn convert(value: &Value) -> Json {
            match value {
                Value::Nil => Json::Null,
                Value::Bool(flag) => Json::Bool(*flag),
                Value::Int(number) => Json::Int(*number),
                Value::Float(number) if number.fract() == 0.0 && number.abs() < 9e18 => {
                    Json::Int(*number as i64)
                }
                Value::Float(number) => Json::Float(*number),
                Value::Str(text) => Json::Str(text.clone()),
                Value::List(items) => Json::Array(items.0.iter().map(convert).collect()),
                Value::Map(dict) => Json::Object(
                    dict.entries().into_iter().map(|(key, value)| (key, convert(&value))).collect(),
                ),
                Value::Typed(_, inner) => convert(inner),
            }
        }
        self.check_size().map(|()| convert(self))
    }

    /// Returns a copy that shares no map with the original.
    pub fn deep_copy(&self) -> Result<Value, ToolError> {
        fn copy(value: &Value) -> Value {
            match value {
                Value::List(items) => Value::list(items.0.iter().map(copy)),
                Value::Map(dict) => {
                    Value::map(dict.entries().into_iter().map(|(key, value)| (key, copy(&value))))
                }
                other => other.clone(),
            }
        }
        self.check_size().map(|()| copy(self))
    }

    fn write(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Nil => f.write_str("<nil>"),
            Value::Bool(flag) => write!(f, "{flag}"),
            Value::Int(number) => write!(f, "{number}"),
            Value::Float(number) => f.write_str(&crate::format::shortest(*number)),
            Value::Str(text) => f.write_str(text),
            Value::List(items) => {
                f.write_char('[')?;
                for (index, item) in items.0.iter().enumerate() {
                    f.write_str(if index > 0 { " " } else { "" })?;
                    item.write(f)?;
                }
                f.write_char(']')
            }
            Value::Map(dict) => {
                f.write_str("map[")?;
                for (index, (key, value)) in dict.entries().iter().enumerate() {
                    write!(f, "{}{key}:", if index > 0 { " " } else { "" })?;
                    value.write(f)?;
                }
                f.write_char(']')
            }
            Value::Typed(_, inner) => inner.write(f),
        }
    }
}

/// Formats like Go's `%v`.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.check_size() {
            Ok(()) => self.write(f),
            Err(why) => write!(f, "%!v({why})"),
        }
    }
}

/// Converts JSON and keeps its integers.
impl From<&Json> for Value {
    fn from(json: &Json) -> Value {
        Value::convert(json, Value::Int)
    }
}

macro_rules! conversions {
    ($($source:ty => $variant:ident),*) => {$(
        impl From<$source> for Value {
            fn from(source: $source) -> Value {
                Value::$variant(source.into())
            }
        }
    )*};
}

conversions!(bool => Bool, i64 => Int, f64 => Float, &str => Str, String => Str, Str => Str, Dict => Map);
