//! Updates references to the objects that kustomizations have renamed or moved.

use api::Json;

use super::field_spec::{Configuration, FieldSpec, NAME_REFERENCE};
use super::resource::{Id, Resource};
use crate::failure::{Result, fail};
use crate::json_ext::JsonExt;

/// The naming history of an object.
struct History {
    id: Id,
    previous: Vec<Id>,
    prefixes: Vec<String>,
    suffixes: Vec<String>,
}

/// The search for the objects that one field of one object refers to.
struct Search<'a> {
    referrer: &'a History,
    candidates: Vec<&'a History>,
}

/// Updates every reference to one of the objects.
pub(super) fn update_references(
    resources: &mut [Resource],
    configuration: &Configuration,
) -> Result<()> {
    let histories: Vec<History> = resources.iter().map(History::of).collect();
    let specs = configuration.section(NAME_REFERENCE);

    for (resource, referrer) in resources.iter_mut().zip(&histories) {
        let role_kind = resource.object.text("roleRef.kind").to_string();
        for spec in &specs {
            let fields = spec.find(&referrer.id, &mut resource.object)?;
            if fields.is_empty() {
                continue;
            }

            let mut search = Search::new(referrer, spec, &histories);
            if spec.path == "roleRef/name" && !role_kind.is_empty() {
                search.candidates.retain(|candidate| candidate.id.kind == role_kind);
            }
            fields.into_iter().try_for_each(|field| search.update(field))?;
        }
    }
    Ok(())
}

impl History {
    fn of(resource: &Resource) -> History {
        History {
            id: resource.id(),
            previous: resource.previous.clone(),
            prefixes: resource.prefixes.clone(),
            suffixes: resource.suffixes.clone(),
        }
    }

    /// Returns whether the same overlays renamed both objects. Unless `is_strict`, having no prefix
    /// or no suffix matches any.
    fn has_same_affixes(&self, other: &History, is_strict: bool) -> bool {
        let is_same =
            |ours: &[String], theirs: &[String]| match ours.is_empty() != theirs.is_empty() {
                true => !is_strict,
                false => ours.ends_with(theirs) || theirs.ends_with(ours),
            };
        is_same(&self.prefixes, &other.prefixes) && is_same(&self.suffixes, &other.suffixes)
    }
}

impl<'a> Search<'a> {
    fn new(referrer: &'a History, spec: &FieldSpec, histories: &'a [History]) -> Search<'a> {
        let namespace = referrer.id.effective_namespace();
        let is_visible = |id: &Id| {
            namespace.is_empty()
                || ["", namespace].contains(&id.effective_namespace())
                || id.kind == "ServiceAccount" && referrer.id.kind == "RoleBinding"
        };
        let is_candidate = |history: &&History| {
            history.previous.iter().any(|id| spec.referent.matches(id)) && is_visible(&history.id)
        };
        Search { referrer, candidates: histories.iter().filter(is_candidate).collect() }
    }

    /// Updates a name, a mapping with `name` and `namespace`, or a list of either.
    fn update(&self, field: &mut Json) -> Result<()> {
        match field {
            Json::Array(items) => items.iter_mut().try_for_each(|item| self.update(item))?,
            Json::Str(name) => {
                if let Some(referent) = self.select(name, self.candidates.clone())? {
                    *field = referent.name.as_str().into();
                }
            }
            Json::Object(_) => {
                let candidates = self.in_namespace(field.text("namespace"));
                if let Some(referent) = self.select(field.text("name"), candidates)? {
                    field.set("name", referent.name.as_str());
                    if !referent.namespace.is_empty() {
                        field.set("namespace", referent.namespace.as_str());
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Returns the candidates that started in a namespace, or else those that are there now.
    fn in_namespace(&self, namespace: &str) -> Vec<&'a History> {
        let mut candidates = self.candidates.clone();
        let started_there =
            |history: &&History| history.previous[0].effective_namespace() == namespace;

        if candidates.iter().any(started_there) {
            candidates.retain(started_there);
        } else if !namespace.is_empty() {
            candidates.retain(|history| history.id.effective_namespace() == namespace);
        }
        candidates
    }

    /// Returns the current identity of the candidate that once had a name.
    fn select(&self, name: &str, mut candidates: Vec<&'a History>) -> Result<Option<&'a Id>> {
        candidates.retain(|history| history.previous.iter().any(|id| id.name == name));

        // Several overlays of one base each have their own copy of an object.
        for is_strict in [false, true] {
            if candidates.len() > 1 {
                candidates.retain(|history| history.has_same_affixes(self.referrer, is_strict));
            }
        }

        if candidates.windows(2).any(|pair| pair[0].id.name != pair[1].id.name) {
            let ids: Vec<String> =
                candidates.iter().map(|history| history.id.to_string()).collect();
            return fail(format!(
                "updating name reference in '{}': found multiple possible referrals: {}",
                self.referrer.id,
                ids.join(", ")
            ));
        }
        Ok(candidates.first().map(|history| &history.id))
    }
}
