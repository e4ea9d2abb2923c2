//! Checks the table against the schema, and that each `assumption` row is reported.

use api::{Decode, Json};
use base::{Instant, lit};

use super::*;
use crate::{ApiServer, Write, registry};

/// One place where a field occurs in a kind.
struct Place {
    kind: &'static KindInfo,
    path: Vec<&'static api::schema::Field>,
    /// The name of its row, such as `PodSpec.hostPID`.
    name: String,
}

impl Place {
    fn names(&self) -> Vec<&'static str> {
        self.path.iter().map(|field| field.name).collect()
    }

    /// Returns an object in which only this field is set.
    fn object(&self, mut value: Json) -> Object {
        for field in self.path.iter().rev() {
            if matches!(field.ty, Ty::List(_)) {
                value = Json::from(vec![value]);
            }
            let mut parent = Json::object();
            parent.set(field.name, value);
            value = parent;
        }

        let mut object = Object::decode(self.kind, value, &mut Decode::new());
        let meta = object.edit().meta_mut();
        meta.name = lit!("sample");
        meta.uid = lit!("1");
        if self.kind.namespaced {
            meta.namespace = lit!("default");
        }
        object
    }
}

fn places() -> Vec<Place> {
    let mut places = Vec::new();
    for kind in api::KINDS.iter().copied().filter(|kind| is_covered(kind)) {
        let mut pending = vec![(kind.schema, Vec::new())];
        while let Some((schema, above)) = pending.pop() {
            for field in schema.fields.iter().filter(|field| field.name != "metadata") {
                let mut path = above.clone();
                path.push(field);
                if exception(schema, field.name).is_none() {
                    pending.extend(struct_of(field.ty).map(|inner| (inner, path.clone())));
                }
                places.push(Place {
                    kind,
                    path,
                    name: format!("{}.{}", schema.name(), field.name),
                });
            }
        }
    }
    places
}

fn rows() -> base::BTreeMap<String, Support> {
    let mut rows = base::BTreeMap::new();
    let lines = TABLE.lines().filter_map(|line| line.split('#').next());
    for line in lines.filter(|line| !line.is_empty()) {
        let row = Row::parse(line).unwrap_or_else(|| panic!("invalid row: {line}"));
        let name = format!("{}.{}", row.type_name, row.field);
        assert!(!rows.contains_key(&name), "{name} has two rows");
        rows.insert(name, row.support);
    }
    rows
}

/// Returns a value that isn't exempt. For a list, that is one item.
fn sample(ty: Ty, unless: &str) -> Json {
    match ty {
        Ty::List(item) => sample(*item, unless),
        Ty::Bool => Json::Bool(unless != "true"),
        Ty::Struct(schema) => {
            let field = schema.fields.iter().find(|field| matches!(field.ty, Ty::Str)).unwrap();
            let mut value = Json::object();
            value.set(field.name, "other");
            value
        }
        Ty::Map(_) => map_with("other"),
        _ => Json::str("other"),
    }
}

/// Returns the value that a word after `unless` stands for.
fn exempt(ty: Ty, word: &str) -> Json {
    match ty {
        Ty::Bool => Json::Bool(word == "true"),
        Ty::Map(_) => map_with(word),
        _ => Json::str(word),
    }
}

fn map_with(key: &str) -> Json {
    let mut map = Json::object();
    map.set(key, "other");
    map
}

/// Stores an object without validating it, and returns the messages of its assumptions.
fn recorded(object: Object) -> Vec<String> {
    let mut server = ApiServer::new(1);
    let write = Write::internal(Instant::START, "create", lit!("test"));
    let row = registry::of(object.info()).unwrap();
    assert!(server.put(&write, row, None, object).is_ok());

    let unread = server.assumptions().into_iter().filter(|it| it.lists_unread());
    unread.map(|it| it.message.to_string()).collect()
}

#[test]
fn every_field_has_a_row() {
    let rows = rows();
    for place in places() {
        let row = rows.get(&place.name).unwrap_or_else(|| panic!("{} has no row", place.name));
        assert_eq!(of(place.kind, &place.names()), Some(*row), "{}", place.name);
    }
}

#[test]
fn every_row_has_a_field() {
    let places = places();
    for name in rows().keys() {
        assert!(places.iter().any(|place| place.name == *name), "{name} isn't a field");
    }
}

#[test]
fn every_assumption_row_is_recorded_unless_its_value_is_exempt() {
    let mut places = places();
    places.retain(|place| is_reporting(place.kind) && place.path[0].name != "status");

    for (name, support) in rows().iter() {
        let Support::Assumption { unless } = *support else { continue };
        assert!(places.iter().any(|place| place.name == *name), "no kind reports {name}");

        for place in places.iter().filter(|place| place.name == *name) {
            let ty = place.path.last().unwrap().ty;
            let messages = recorded(place.object(sample(ty, unless)));
            let ending = format!(": {}.", place.names().join(".").trim_start_matches("spec."));
            assert_eq!(messages.len(), 1, "{name}");
            assert!(messages[0].replace("[0]", "").ends_with(&ending), "{name}: {messages:?}");

            for word in unless.split_whitespace() {
                assert!(recorded(place.object(exempt(ty, word))).is_empty(), "{name}: {word}");
            }
        }
    }
}
