//! Fields of API objects, which connect the shapes of a diagram to the lines of a manifest.

use serde::{Deserialize, Serialize};

use crate::{Key, object_of};

/// A field of an object.
///
/// A path looks like `spec.containers[web].ports[0].containerPort`, and is empty for the whole object.
/// Brackets hold a map's key, a list item's index or `name`, or `*` for any of them. The worker gives
/// both the index and the name, as in `containers[0=web]`, so a layout can use the one that it knows.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Field {
    /// The object. A `#` suffix is ignored.
    pub object: Key,
    /// The path in that object.
    pub path: String,
}

impl Field {
    /// Creates a reference to a field.
    pub fn new(object: &str, path: &str) -> Field {
        Field { object: object.into(), path: path.into() }
    }

    /// Returns whether `other` is this field or a part of it.
    pub fn contains(&self, other: &Field) -> bool {
        object_of(&self.object) == object_of(&other.object)
            && Field::path_contains(&self.path, &other.path)
    }

    /// Like [`Field::contains`], for two paths in one object.
    pub fn path_contains(outer: &str, inner: &str) -> bool {
        let mut inner = Field::steps(inner);
        Field::steps(outer).all(|step| inner.next().is_some_and(|other| is_same(step, other)))
    }

    /// Returns the path with each list item given by its index alone: `containers[0].image`.
    pub fn path_by_index(&self) -> String {
        let mut path = String::new();
        for part in self.path.split_inclusive(']') {
            match part.split_once('=') {
                Some((until_index, _)) => path.extend([until_index, "]"]),
                None => path.push_str(part),
            }
        }
        path
    }

    /// Splits a path into its keys and list items, without the brackets.
    pub fn steps(mut path: &str) -> impl Iterator<Item = &str> {
        std::iter::from_fn(move || {
            let (step, rest) = match path.strip_prefix('[') {
                Some(inside) => inside.split_once(']')?,
                None if path.is_empty() => return None,
                None => path.split_at(path.find(['.', '[']).unwrap_or(path.len())),
            };
            path = rest.strip_prefix('.').unwrap_or(rest);
            Some(step)
        })
    }
}

fn is_same(step: &str, other: &str) -> bool {
    let is_called = |item: &str, name: &str| name == "*" || item.split('=').any(|it| it == name);
    step == other || is_called(step, other) || is_called(other, step)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(outer: &str, inner: &str, want: bool) {
        let contains = Field::new("pod/a/b#1", outer).contains(&Field::new("pod/a/b", inner));
        assert_eq!(contains, want, "{outer} {inner}");
    }

    #[test]
    fn a_field_contains_itself_and_its_parts() {
        check("", "spec", true);
        check("spec.selector", "spec.selector.app", true);
        check("spec.selector.app", "spec.selector", false);
        check("metadata.labels[app]", "metadata.labels.app", true);
        check("metadata.labels.app", "metadata.labels[app.kubernetes.io/name]", false);
    }

    #[test]
    fn a_path_by_index_has_no_names_of_items() {
        let field = Field::new("pod/a/b", "spec.containers[0=web].env[2=A].labels[app].value");
        assert_eq!(field.path_by_index(), "spec.containers[0].env[2].labels[app].value");
    }

    #[test]
    fn a_list_item_goes_by_its_index_or_name() {
        for item in ["0", "web", "*", "0=web"] {
            check(&format!("containers[{item}]"), "containers[0=web].image", true);
        }
        for item in ["1", "db", "1=web"] {
            check(&format!("containers[{item}]"), "containers[0=web].image", false);
        }
    }
}
