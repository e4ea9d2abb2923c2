//! The types of the type checker.

use std::fmt;
use std::sync::Arc;

use api::schema::{Schema, Ty};
use base::Str;

/// A CEL type.
#[derive(Clone, Debug, PartialEq)]
pub enum Type {
    /// Any type, checked at run time.
    Dyn,
    /// The type of an expression that has already been reported as invalid.
    Error,
    /// A type without parameters, such as `int` or `kubernetes.Quantity`.
    Named(&'static str),
    /// `list`, `map`, `optional_type` or `type`, with its parameters.
    Generic(&'static str, Arc<[Type]>),
    /// An object with named fields.
    Object(Str, Fields),
    /// A type that the checker has yet to infer.
    Variable(usize),
}

/// The fields of an object type.
#[derive(Clone, Debug)]
pub enum Fields {
    /// The listed fields.
    Declared(Arc<[(Str, Type)]>),
    /// The fields of a built-in API type.
    Api(&'static Schema),
    /// Any field, of type `dyn`.
    Open,
}

/// Object types are compared by name alone.
impl PartialEq for Fields {
    fn eq(&self, _: &Fields) -> bool {
        true
    }
}

impl Type {
    /// `bool`
    pub const BOOL: Type = Type::Named("bool");
    /// `int`
    pub const INT: Type = Type::Named("int");
    /// `double`
    pub const DOUBLE: Type = Type::Named("double");
    /// `string`
    pub const STRING: Type = Type::Named("string");
    /// `bytes`
    pub const BYTES: Type = Type::Named("bytes");
    /// `null_type`
    pub const NULL: Type = Type::Named("null");
    /// `google.protobuf.Duration`
    pub const DURATION: Type = Type::Named("duration");
    /// `google.protobuf.Timestamp`
    pub const TIMESTAMP: Type = Type::Named("timestamp");
    /// The type of `authorizer`.
    pub const AUTHORIZER: Type = Type::Named("kubernetes.authorization.Authorizer");
    /// The type of `authorizer.requestResource`.
    pub const RESOURCE_CHECK: Type = Type::Named("kubernetes.authorization.ResourceCheck");

    /// `list(item)`
    pub fn list(item: Type) -> Type {
        Type::Generic("list", Arc::new([item]))
    }

    /// `map(key, value)`
    pub fn map(key: Type, value: Type) -> Type {
        Type::Generic("map", Arc::new([key, value]))
    }

    /// `optional_type(value)`
    pub fn optional(value: Type) -> Type {
        Type::Generic("optional_type", Arc::new([value]))
    }

    /// An object type with the given fields.
    pub fn object(name: &str, fields: &[(&str, Type)]) -> Type {
        let fields = fields.iter().map(|(name, ty)| (Str::from(*name), ty.clone()));
        Type::Object(name.into(), Fields::Declared(fields.collect()))
    }

    /// Returns the type of a field of a built-in kind.
    pub fn of_api(ty: Ty) -> Type {
        match ty {
            Ty::Bool => Type::BOOL,
            Ty::Int32 | Ty::Int64 => Type::INT,
            Ty::Float => Type::DOUBLE,
            Ty::Str => Type::STRING,
            Ty::Bytes => Type::BYTES,
            Ty::Time | Ty::MicroTime => Type::TIMESTAMP,
            Ty::Struct(schema) if !schema.is_open() => {
                Type::Object(schema.definition.into(), Fields::Api(schema))
            }
            Ty::List(item) => Type::list(Type::of_api(*item)),
            Ty::Map(value) => Type::map(Type::STRING, Type::of_api(*value)),
            _ => Type::Dyn,
        }
    }

    /// Returns the parameters if this is the named generic type.
    pub(crate) fn parameters(&self, generic: &str) -> Option<&[Type]> {
        match self {
            Type::Generic(name, parameters) if *name == generic => Some(parameters),
            _ => None,
        }
    }

    pub(crate) fn is_dyn(&self) -> bool {
        matches!(self, Type::Dyn | Type::Error)
    }

    /// Returns whether `null` is a value of this type.
    pub(crate) fn is_nullable(&self) -> bool {
        match self {
            Type::Named(name) => {
                name.contains('.') || matches!(*name, "null" | "duration" | "timestamp")
            }
            Type::Generic(name, _) => *name == "optional_type",
            _ => true,
        }
    }
}

impl Fields {
    pub(crate) fn get(&self, name: &str) -> Option<Type> {
        match self {
            Fields::Declared(fields) => {
                fields.iter().find(|field| field.0 == name).map(|field| field.1.clone())
            }
            Fields::Api(schema) => match schema.field(name) {
                Some(field) => Some(Type::of_api(field.ty)),
                None => (matches!(name, "apiVersion" | "kind")
                    && schema.field("metadata").is_some())
                .then_some(Type::STRING),
            },
            Fields::Open => Some(Type::Dyn),
        }
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Type::Dyn | Type::Variable(_) => f.write_str("dyn"),
            Type::Error => f.write_str("!error!"),
            Type::Named(name) => f.write_str(name),
            Type::Object(name, _) => f.write_str(name),
            Type::Generic(name, parameters) => write!(f, "{name}({})", join(parameters)),
        }
    }
}

/// Formats types, separated by commas.
pub(crate) fn join(types: &[Type]) -> String {
    types.iter().map(Type::to_string).collect::<Vec<_>>().join(", ")
}
