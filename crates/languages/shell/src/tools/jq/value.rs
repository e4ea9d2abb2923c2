//! The value type that jaq evaluates programs on.
//!
//! It takes the place of the `jaq-json` crate, whose values have no size limit and differ from jq's in ways that
//! matter for manifests: `.a.b = 1` fails if `.a` is missing, and `del` reorders keys.

use std::cmp::Ordering;
use std::rc::Rc;

use api::Json;
use jaq_core::box_iter::{BoxIter, box_once};
use jaq_core::path::Opt;
use jaq_core::val::Range;
use jaq_core::{Error, ValR, ValX};

use super::{limits, operations as ops, print};

/// A JSON value that has been charged to the run's budget.
#[derive(Clone, Debug)]
pub(super) struct Value {
    pub json: Rc<Json>,
    /// The size in budget units.
    size: usize,
}

impl Value {
    /// Wraps `json`. If it is too large or too deep, fails the run and returns `null`.
    pub fn new(json: impl Into<Json>) -> Value {
        let json = json.into();
        let size = size_of(&json, 0);
        if size > limits::VALUE_SIZE_MAX {
            limits::exceed(limits::TOO_LARGE);
            return Value::new(Json::Null);
        }
        limits::spend(size + limits::STEP_COST / 2);
        Value { json: Rc::new(json), size }
    }

    /// Converts the result of an operation. Always fails once a limit is exceeded.
    pub fn result(result: Result<Json, String>) -> ValR<Value> {
        let value = Value::new(result.map_err(Error::str)?);
        limits::exceeded().map_or(Ok(value), |message| Err(Error::str(message)))
    }

    /// Returns the JSON, and charges for reading all of it.
    pub fn read(&self) -> &Json {
        limits::spend(self.size);
        &self.json
    }

    fn into_json(self) -> Json {
        limits::spend(self.size);
        Rc::unwrap_or_clone(self.json)
    }

    fn is_container(&self) -> bool {
        matches!(*self.json, Json::Array(_) | Json::Object(_))
    }
}

fn size_of(json: &Json, depth: usize) -> usize {
    let field = |(key, value): &(base::Str, Json)| key.len() / 32 + size_of(value, depth + 1);
    1 + match json {
        _ if depth > limits::VALUE_DEPTH_MAX => limits::VALUE_SIZE_MAX,
        Json::Str(text) => text.len() / 32,
        Json::Array(items) => {
            items.iter().map(|item| size_of(item, depth + 1)).fold(0, usize::saturating_add)
        }
        Json::Object(fields) => fields.iter().map(field).fold(0, usize::saturating_add),
        _ => 0,
    }
    .min(limits::VALUE_SIZE_MAX)
}

impl jaq_core::ValT for Value {
    fn from_num(text: &str) -> ValR<Value> {
        Value::result(
            text.parse().map(ops::number).map_err(|_| format!("Invalid numeric literal {text}")),
        )
    }

    fn from_map<I: IntoIterator<Item = (Value, Value)>>(fields: I) -> ValR<Value> {
        let mut object = Json::object();
        for (key, value) in fields {
            object.set(print::raw(key.read()), value.into_json());
        }
        Value::result(Ok(object))
    }

    fn key_values(self) -> BoxIter<'static, ValR<(Value, Value), Value>> {
        let keys = ops::keys(&self.json);
        if !self.is_container() {
            return box_once(Err(Error::str(ops::error(&self.json, "has no keys"))));
        }
        Box::new(
            keys.into_iter().zip(self.values()).map(|(key, value)| Ok((Value::new(key), value?))),
        )
    }

    fn values(self) -> Box<dyn Iterator<Item = ValR<Value>>> {
        match ops::children(self.into_json()) {
            Ok(items) => Box::new(items.into_iter().map(|item| Value::result(Ok(item)))),
            Err(message) => box_once(Err(Error::str(message))),
        }
    }

    fn index(self, key: &Value) -> ValR<Value> {
        limits::spend(self.json.fields().len() / 8);
        Value::result(ops::index(&self.json, &key.json))
    }

    fn range(self, range: Range<&Value>) -> ValR<Value> {
        self.index(&Value::from(range.start.cloned()..range.end.cloned()))
    }

    fn map_values<'a, I: Iterator<Item = ValX<'a, Value>>>(
        self,
        opt: Opt,
        update: impl Fn(Value) -> I,
    ) -> ValX<'a, Value> {
        if !self.is_container() {
            return opt.fail(self, |value| Error::str(ops::not_iterable(&value.json)).into());
        }
        let first = |json: Json| update(Value::result(Ok(json))?).next().transpose();
        let updated = match self.into_json() {
            Json::Object(fields) => {
                let mut kept = Vec::new();
                for (key, value) in fields {
                    kept.extend(first(value)?.map(|value| (key, value.into_json())));
                }
                kept.into_iter().collect()
            }
            array => {
                let mut kept = Vec::new();
                for item in ops::children(array).unwrap_or_default() {
                    kept.extend(first(item)?.map(Value::into_json));
                }
                Json::Array(kept)
            }
        };
        Ok(Value::result(Ok(updated))?)
    }

    fn map_index<'a, I: Iterator<Item = ValX<'a, Value>>>(
        self,
        key: &Value,
        opt: Opt,
        update: impl Fn(Value) -> I,
    ) -> ValX<'a, Value> {
        let old = match self.clone().index(key) {
            Ok(old) => old,
            Err(error) => return opt.fail(self, |_| error.into()),
        };
        let new = update(old).next().transpose()?.map(Value::into_json);
        let mut json = self.into_json();
        Ok(Value::result(ops::set(&mut json, &key.json, new).map(|()| json))?)
    }

    fn map_range<'a, I: Iterator<Item = ValX<'a, Value>>>(
        self,
        range: Range<&Value>,
        opt: Opt,
        update: impl Fn(Value) -> I,
    ) -> ValX<'a, Value> {
        self.map_index(&Value::from(range.start.cloned()..range.end.cloned()), opt, update)
    }

    fn as_bool(&self) -> bool {
        !matches!(*self.json, Json::Null | Json::Bool(false))
    }

    fn into_string(self) -> Value {
        Value::new(print::raw(self.read()))
    }
}

impl jaq_std::ValT for Value {
    fn into_seq<S: FromIterator<Value>>(self) -> Result<S, Value> {
        if self.json.as_array().is_none() {
            return Err(self);
        }
        Ok(ops::children(self.into_json())
            .unwrap_or_default()
            .into_iter()
            .map(Value::new)
            .collect())
    }

    fn is_int(&self) -> bool {
        matches!(*self.json, Json::Int(_))
    }

    fn as_isize(&self) -> Option<isize> {
        // Through `i32`, so that 32-bit and 64-bit targets agree.
        i32::try_from(self.json.as_i64()?).ok().map(|number| number as isize)
    }

    fn as_f64(&self) -> Option<f64> {
        self.json.as_f64()
    }

    fn is_utf8_str(&self) -> bool {
        matches!(*self.json, Json::Str(_))
    }

    fn as_bytes(&self) -> Option<&[u8]> {
        self.read().as_str().map(str::as_bytes)
    }

    fn as_sub_str(&self, part: &[u8]) -> Value {
        Value::new(base::bytes::text(part))
    }

    fn from_utf8_bytes(bytes: impl AsRef<[u8]> + Send + 'static) -> Value {
        Value::new(base::bytes::text(bytes.as_ref()))
    }
}

macro_rules! conversions {
    ($($type:ty => $convert:expr),*) => {$(
        impl From<$type> for Value {
            fn from(value: $type) -> Value {
                Value::new($convert(value))
            }
        }
    )*};
}
conversions!(bool => Json::Bool, String => Json::from, f64 => ops::number, isize => integer, usize => integer);

fn integer(number: impl TryInto<i64>) -> Json {
    Json::Int(number.try_into().unwrap_or(i64::MAX))
}

/// A slice as a path element: `{"start": 1, "end": 3}`.
impl From<Range<Value>> for Value {
    fn from(range: Range<Value>) -> Value {
        let mut object = Json::object();
        object.set("start", range.start.map_or(Json::Null, Value::into_json));
        object.set("end", range.end.map_or(Json::Null, Value::into_json));
        Value::new(object)
    }
}

impl FromIterator<Value> for Value {
    fn from_iter<I: IntoIterator<Item = Value>>(items: I) -> Value {
        let mut size = 0;
        let items = items.into_iter().take_while(|item| {
            size += item.size;
            if size > limits::VALUE_SIZE_MAX {
                limits::exceed(limits::TOO_LARGE);
            }
            limits::exceeded().is_none()
        });
        Value::new(Json::Array(items.map(Value::into_json).collect()))
    }
}

macro_rules! operators {
    ($($trait:ident $method:ident $symbol:literal),*) => {$(
        impl std::ops::$trait for Value {
            type Output = ValR<Value>;
            fn $method(self, other: Value) -> ValR<Value> {
                Value::result(ops::arithmetic($symbol, self.read(), other.read()))
            }
        }
    )*};
}
operators!(Add add "+", Sub sub "-", Mul mul "*", Div div "/", Rem rem "%");

impl std::ops::Neg for Value {
    type Output = ValR<Value>;
    fn neg(self) -> ValR<Value> {
        let negated = self.json.as_f64().map(|number| ops::number(-number));
        Value::result(negated.ok_or_else(|| ops::error(&self.json, "cannot be negated")))
    }
}

impl Ord for Value {
    fn cmp(&self, other: &Value) -> Ordering {
        limits::spend(self.size.min(other.size));
        ops::compare(&self.json, &other.json)
    }
}

impl PartialOrd for Value {
    fn partial_cmp(&self, other: &Value) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Value {}

impl std::fmt::Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&print::compact(self.read()))
    }
}
