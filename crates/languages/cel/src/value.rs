//! Runtime values, with their equality and order.

use core::net::IpAddr;
use std::cmp::Ordering;
use std::sync::Arc;

use api::Json;
use api::quantity::Quantity;
use base::Str;

use crate::library::authz::AccessCheck;
use crate::library::semver::Version;
use crate::library::url::Url;

/// A CEL value. Clones share their contents.
#[derive(Clone, Debug)]
pub enum Value {
    /// `null`
    Null,
    /// A `bool`.
    Bool(bool),
    /// An `int`.
    Int(i64),
    /// A `uint`.
    Uint(u64),
    /// A `double`.
    Double(f64),
    /// A `string`.
    Str(Str),
    /// `bytes`
    Bytes(Arc<[u8]>),
    /// A duration in nanoseconds.
    Duration(i64),
    /// A time as seconds and nanoseconds since 1970.
    Timestamp(i64, u32),
    /// A list.
    List(Arc<Collection>),
    /// A map or an object.
    Map(Arc<Collection>),
    /// An optional, which is a collection of at most one item.
    Optional(Arc<Collection>),
    /// A type, by name.
    Type(Str),
    /// A resource quantity.
    Quantity(Arc<Quantity>),
    /// A URL.
    Url(Arc<Url>),
    /// An IP address.
    Ip(IpAddr),
    /// An IP address with a prefix length.
    Cidr(IpAddr, u8),
    /// A semantic version.
    Semver(Arc<Version>),
    /// A named string format.
    Format(Str),
    /// An authorization check that is being built.
    Authorizer(Arc<AccessCheck>),
    /// Whether an authorization check passed, and why.
    Decision(bool, Str),
}

/// The `x-kubernetes-list-type` of a list, which decides how it is compared and concatenated.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum ListKind {
    /// Order matters.
    #[default]
    Atomic,
    /// Items are unique and unordered.
    Set,
    /// Items are unordered and identified by these fields.
    Map(Vec<Str>),
}

/// The contents of a list, map or optional.
#[derive(Debug, Default)]
pub struct Collection {
    /// A map's keys, in order.
    pub(crate) keys: Vec<Value>,
    pub(crate) items: Vec<Value>,
    pub(crate) kind: ListKind,
    /// See [`Value::weight`].
    weight: u64,
    depth: usize,
}

impl Collection {
    fn new(keys: Vec<Value>, items: Vec<Value>, kind: ListKind) -> Arc<Collection> {
        let weight = keys.iter().chain(&items).map(Value::weight).fold(1, u64::saturating_add);
        let depth = 1 + items.iter().map(Value::depth).max().unwrap_or(0);
        Arc::new(Collection { keys, items, kind, weight, depth })
    }

    /// Looks up a key of a map.
    pub(crate) fn get(&self, key: &Value) -> Option<&Value> {
        self.keys.binary_search_by(|known| known.key_order(key)).ok().map(|at| &self.items[at])
    }
}

impl Value {
    /// Creates a string.
    pub fn str(text: impl Into<Str>) -> Value {
        Value::Str(text.into())
    }

    /// Creates an ordinary list.
    pub fn list(items: Vec<Value>) -> Value {
        Value::list_of(ListKind::Atomic, items)
    }

    /// Creates a list of the given kind.
    pub fn list_of(kind: ListKind, items: Vec<Value>) -> Value {
        Value::List(Collection::new(Vec::new(), items, kind))
    }

    /// Creates a map. Of entries with equal keys, the last one counts.
    pub fn map(mut entries: Vec<(Value, Value)>) -> Value {
        entries.reverse();
        base::sort::by(&mut entries, |a, b| a.0.key_order(&b.0));
        entries.dedup_by(|a, b| a.0 == b.0);
        let (keys, items) = entries.into_iter().unzip();
        Value::Map(Collection::new(keys, items, ListKind::Atomic))
    }

    /// Creates an optional.
    pub fn optional(value: Option<Value>) -> Value {
        Value::Optional(Collection::new(Vec::new(), value.into_iter().collect(), ListKind::Atomic))
    }

    /// Converts JSON without a schema.
    pub fn from_json(json: &Json) -> Value {
        match json {
            Json::Null => Value::Null,
            Json::Bool(value) => Value::Bool(*value),
            Json::Int(value) => Value::Int(*value),
            Json::Float(value) => Value::Double(*value),
            Json::Str(text) => Value::Str(text.clone()),
            Json::Array(items) => Value::list(items.iter().map(Value::from_json).collect()),
            Json::Object(fields) => Value::map(
                fields
                    .iter()
                    .map(|(key, value)| (Value::str(key), Value::from_json(value)))
                    .collect(),
            ),
        }
    }

    /// Converts to JSON. Values that JSON lacks become strings, as by `string()`, or else null.
    pub fn to_json(&self) -> Json {
        let text = |value| crate::library::convert::to_string(value).unwrap_or_default();
        match self {
            Value::Bool(value) => Json::Bool(*value),
            Value::Int(value) => Json::Int(*value),
            Value::Uint(value) => {
                i64::try_from(*value).map_or(Json::Float(*value as f64), Json::Int)
            }
            Value::Double(value) if value.is_finite() => Json::Float(*value),
            Value::List(list) => list.items.iter().map(Value::to_json).collect(),
            Value::Map(map) => map
                .keys
                .iter()
                .zip(&map.items)
                .map(|(key, value)| (text(key), value.to_json()))
                .collect(),
            Value::Optional(inner) => inner.items.first().map(Value::to_json).unwrap_or_default(),
            other => crate::library::convert::to_string(other).map(Json::Str).unwrap_or_default(),
        }
    }

    /// Returns the name of the value's type.
    pub fn type_name(&self) -> &'static str {
        match self {
            Value::Null => "null_type",
            Value::Bool(_) => "bool",
            Value::Int(_) => "int",
            Value::Uint(_) => "uint",
            Value::Double(_) => "double",
            Value::Str(_) => "string",
            Value::Bytes(_) => "bytes",
            Value::Duration(_) => "google.protobuf.Duration",
            Value::Timestamp(..) => "google.protobuf.Timestamp",
            Value::List(_) => "list",
            Value::Map(_) => "map",
            Value::Optional(_) => "optional_type",
            Value::Type(_) => "type",
            Value::Quantity(_) => "kubernetes.Quantity",
            Value::Url(_) => "kubernetes.URL",
            Value::Ip(_) => "net.IP",
            Value::Cidr(..) => "net.CIDR",
            Value::Semver(_) => "kubernetes.Semver",
            Value::Format(_) => "kubernetes.NamedFormat",
            Value::Authorizer(_) => "kubernetes.authorization.Authorizer",
            Value::Decision(..) => "kubernetes.authorization.Decision",
        }
    }

    /// Returns the number of bytes, items or entries.
    pub(crate) fn size(&self) -> Option<usize> {
        match self {
            Value::Str(text) => Some(text.len()),
            Value::Bytes(bytes) => Some(bytes.len()),
            Value::List(inner) | Value::Map(inner) => Some(inner.items.len()),
            _ => None,
        }
    }

    /// Returns a measure of the work to traverse the whole value, counting shared parts each time.
    pub(crate) fn weight(&self) -> u64 {
        match self {
            Value::List(inner) | Value::Map(inner) | Value::Optional(inner) => inner.weight,
            other => 1 + other.size().unwrap_or(0) as u64 / 16,
        }
    }

    pub(crate) fn depth(&self) -> usize {
        match self {
            Value::List(inner) | Value::Map(inner) | Value::Optional(inner) => inner.depth,
            _ => 0,
        }
    }

    /// Orders numbers of any type, and other values of the same type.
    pub(crate) fn compare(&self, other: &Value) -> Option<Ordering> {
        use Value::*;
        match (self, other) {
            (Int(a), Int(b)) | (Duration(a), Duration(b)) => Some(a.cmp(b)),
            (Uint(a), Uint(b)) => Some(a.cmp(b)),
            (Int(a), Uint(b)) => Some(i128::from(*a).cmp(&i128::from(*b))),
            (Double(a), Double(b)) => a.partial_cmp(b),
            (Double(a), Int(b)) => a.partial_cmp(&(*b as f64)),
            (Double(a), Uint(b)) => a.partial_cmp(&(*b as f64)),
            (Uint(_), Int(_)) | (Int(_) | Uint(_), Double(_)) => {
                other.compare(self).map(Ordering::reverse)
            }
            (Bool(a), Bool(b)) => Some(a.cmp(b)),
            (Str(a), Str(b)) => Some(a.cmp(b)),
            (Bytes(a), Bytes(b)) => Some(a.cmp(b)),
            (Timestamp(a, a_nanos), Timestamp(b, b_nanos)) => Some((a, a_nanos).cmp(&(b, b_nanos))),
            _ => None,
        }
    }

    pub(crate) fn key_order(&self, other: &Value) -> Ordering {
        let rank = |value: &Value| {
            if let Value::Uint(_) | Value::Double(_) = value { "int" } else { value.type_name() }
        };
        self.compare(other).unwrap_or_else(|| rank(self).cmp(rank(other)))
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        use Value::*;
        match (self, other) {
            (Null, Null) => true,
            (List(a), List(b)) if a.kind != ListKind::Atomic => {
                a.items == b.items
                    || a.items.len() == b.items.len()
                        && b.items.iter().all(|item| a.items.contains(item))
            }
            (List(a), List(b)) | (Map(a), Map(b)) | (Optional(a), Optional(b)) => {
                a.keys == b.keys && a.items == b.items
            }
            (Type(a), Type(b)) | (Format(a), Format(b)) => a == b,
            (Quantity(a), Quantity(b)) => a == b,
            (Url(a), Url(b)) => a == b,
            (Ip(a), Ip(b)) => a == b,
            (Cidr(a, a_len), Cidr(b, b_len)) => (a, a_len) == (b, b_len),
            (Semver(a), Semver(b)) => a.compare(b).is_eq(),
            _ => self.compare(other) == Some(Ordering::Equal),
        }
    }
}
