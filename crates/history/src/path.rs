//! The way to a value in a document, as people write it: `spec.containers[web].image`.

use std::fmt;
use std::str::FromStr;

use api::Json;
use base::Str;
use i18n::t;

/// The way to a value in an object's document. An empty one leads to the whole object.
///
/// Brackets hold the name of a list's item (or its number, from 0), or a key with dots in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Path(Vec<Step>);

/// One step of a path.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Step {
    /// To a field of an object.
    Field(Str),
    /// To an item of a list, by its name or number.
    Item(Str),
}

impl Step {
    /// The field's name, or the item's.
    pub fn name(&self) -> &Str {
        match self {
            Step::Field(name) | Step::Item(name) => name,
        }
    }
}

/// What tells the items of a list from each other: the first of these fields that all of them have.
const NAMES: [&str; 4] = ["name", "type", "key", "ip"];
/// Longer paths lead nowhere.
const STEPS_MAX: usize = 64;

impl Path {
    /// The steps, from the outermost field on.
    pub fn steps(&self) -> &[Step] {
        &self.0
    }

    /// Whether it leads to something that the parts of the cluster have observed, and nobody has wished for.
    pub fn is_status(&self) -> bool {
        self.0.first().is_some_and(|step| step.name() == "status")
    }

    /// The way to a part of this value.
    pub fn join(&self, step: Step) -> Path {
        let mut steps = self.0.clone();
        steps.push(step);
        Path(steps)
    }

    /// The way to a field of this value.
    pub fn field(&self, name: impl Into<Str>) -> Path {
        self.join(Step::Field(name.into()))
    }

    /// The way to what holds this value; none for the whole object.
    pub fn parent(&self) -> Option<Path> {
        let (_, above) = self.0.split_last()?;
        Some(Path(above.to_vec()))
    }

    /// The ways to the parts of a value that lies there: fields, or items.
    pub(crate) fn parts<'a>(&self, value: &'a Json) -> Vec<(Path, &'a Json)> {
        let fields = value.fields().iter().map(|(name, part)| (Step::Field(name.clone()), part));
        let items = value.items();
        let items = names(items).into_iter().map(Step::Item).zip(items);
        fields.chain(items).map(|(step, part)| (self.join(step), part)).collect()
    }

    /// The value that it leads to.
    pub fn of<'a>(&self, document: &'a Json) -> Option<&'a Json> {
        self.0.iter().try_fold(document, |value, step| match value {
            Json::Array(items) => {
                let names = names(items);
                let at = names.iter().position(|name| name == step.name());
                items.get(at.or_else(|| step.name().parse().ok())?)
            }
            _ => value.get(step.name()),
        })
    }
}

/// A path that cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", t!("field-ref-bad-path"))]
pub struct PathError;

impl FromStr for Path {
    type Err = PathError;

    fn from_str(text: &str) -> Result<Path, PathError> {
        let mut steps = Vec::new();
        let mut rest = text.strip_prefix('.').unwrap_or(text);
        while !rest.is_empty() {
            let step = match rest.strip_prefix('[') {
                Some(inside) => {
                    let (step, after) = inside.split_once(']').ok_or(PathError)?;
                    rest = after;
                    Step::Item(step.trim_matches(['"', '\'']).into())
                }
                None => {
                    let end = rest.find(['.', '[']).unwrap_or(rest.len());
                    let (step, after) = rest.split_at(end);
                    rest = after;
                    Step::Field(step.into())
                }
            };
            rest = match rest.strip_prefix('.') {
                Some("") => return Err(PathError),
                Some(more) => more,
                None => rest,
            };
            if step.name().is_empty() || steps.len() == STEPS_MAX {
                return Err(PathError);
            }
            steps.push(step);
        }
        Ok(Path(steps))
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, step) in self.0.iter().enumerate() {
            match step {
                Step::Field(name) if name.contains(['.', '[']) => write!(f, "[{name}]")?,
                Step::Field(name) if at == 0 => write!(f, "{name}")?,
                Step::Field(name) => write!(f, ".{name}")?,
                Step::Item(name) => write!(f, "[{name}]")?,
            }
        }
        Ok(())
    }
}

/// A name for each item of a list: what tells them from each other, else their numbers.
pub(crate) fn names(items: &[Json]) -> Vec<Str> {
    let by = |field: &str| {
        let mut names = Vec::with_capacity(items.len());
        for item in items {
            let name = item.get(field)?.as_str()?;
            names.push(Str::from(name));
        }
        let mut sorted: Vec<&Str> = names.iter().collect();
        base::sort::by(&mut sorted, |a, b| a.cmp(b));
        let differ = sorted.windows(2).all(|two| two[0] != two[1]);
        differ.then_some(names)
    };
    let found = NAMES.iter().find_map(|field| by(field));
    found.unwrap_or_else(|| (0..items.len()).map(|at| at.to_string().into()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(path: &str, value: &str) {
        let document = Json::parse(
            br#"{"metadata": {"labels": {"app.kubernetes.io/name": "web"}},
                 "spec": {"containers": [{"name": "api"}, {"name": "web", "args": ["a", "b"]}]},
                 "status": {"conditions": [{"type": "Ready", "status": "False"}]}}"#,
        );
        let path: Path = path.parse().unwrap();
        let found = path.of(document.as_ref().unwrap()).and_then(Json::as_str);
        assert_eq!(found.unwrap_or_default(), value, "{path}");
        assert_eq!(path.to_string().parse(), Ok(path));
    }

    #[test]
    fn leads_to_fields_items_and_keys() {
        check("status.conditions[Ready].status", "False");
        check("spec.containers[web].name", "web");
        check(".spec.containers[0].name", "api");
        check("spec.containers[1].args[1]", "b");
        check("metadata.labels[app.kubernetes.io/name]", "web");
        check("metadata.labels.app", "");
        check("spec.containers[db].name", "");
    }

    #[test]
    fn what_is_no_path_is_refused() {
        for text in ["a..b", "a.", "a[b", "[]", "a[]", &"a.".repeat(100)] {
            assert_eq!(text.parse::<Path>(), Err(PathError), "{text}");
        }
    }
}
