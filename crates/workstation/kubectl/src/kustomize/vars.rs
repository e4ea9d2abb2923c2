//! Kustomize's `vars`, which substitute a field of an object for `$(NAME)`.

use api::Json;
use base::BTreeMap;

use super::field_path;
use super::field_spec::Configuration;
use super::folder::Limits;
use super::resource::{Id, Resource};
use crate::failure::{Result, fail};
use crate::json_ext::{JsonExt, scalar};

type Values = BTreeMap<String, Json>;

/// Attaches variables to the objects that they refer to, which overlays may still change.
pub(super) fn declare(vars: &[Json], resources: &mut [Resource]) -> Result<()> {
    for var in vars {
        let reference = var.look("objref");
        let is_meant = |id: Id| {
            id.kind == reference.text("kind")
                && id.name == reference.text("name")
                && ["", id.effective_namespace()].contains(&reference.text("namespace"))
        };

        let name = var.text("name");
        let mut sources = resources.iter_mut().filter(|resource| resource.ids().any(is_meant));
        match (sources.next(), sources.next()) {
            (Some(source), None) => source.vars.push(var.clone()),
            (None, _) => {
                return fail(format!(
                    "var '{name}' cannot be mapped to a field in the set of known resources"
                ));
            }
            _ => return fail(format!("found several objects for var '{name}'")),
        }
    }
    Ok(())
}

/// Substitutes all variables, in the fields that `varReference` lists.
pub(super) fn expand(
    resources: &mut [Resource],
    configuration: &Configuration,
    limits: &mut Limits,
) -> Result<()> {
    let values = read_values(resources)?;
    if values.is_empty() {
        return Ok(());
    }

    let specs = configuration.section("varReference");
    for resource in resources {
        let id = resource.id();
        for spec in &specs {
            for field in spec.find(&id, &mut resource.object)? {
                let texts: Vec<&mut Json> = match field {
                    Json::Array(items) => items.iter_mut().collect(),
                    Json::Object(fields) => fields.iter_mut().map(|(_, value)| value).collect(),
                    _ => vec![field],
                };
                texts.into_iter().try_for_each(|text| substitute(text, &values, limits))?;
            }
        }
    }
    Ok(())
}

fn read_values(resources: &[Resource]) -> Result<Values> {
    let mut values = Values::new();
    for resource in resources {
        for var in &resource.vars {
            let name = var.text("name");
            let mut fields = var.look("fieldref").fields().iter();
            let path = fields.find(|(key, _)| key.eq_ignore_ascii_case("fieldPath"));
            let path = path.and_then(|(_, path)| path.as_str()).unwrap_or("metadata.name");

            // Variables write an index as `ports[0]`.
            let segments = field_path::split(&path.replace('[', ".["), '.')?;
            let Some(value) = field_path::get(&resource.object, &segments) else {
                return fail(format!(
                    "field specified in var '{name}' not found in corresponding resource"
                ));
            };
            if values.insert(name.into(), value.clone()).is_some() {
                return fail(format!("var '{name}' already encountered"));
            }
        }
    }
    Ok(values)
}

/// Expands `$(NAME)` and `$$` in a string. Unknown names are left for the kubelet.
fn substitute(field: &mut Json, values: &Values, limits: &mut Limits) -> Result<()> {
    let Some(text) = field.as_str() else { return Ok(()) };
    let mut expanded = String::new();
    let mut rest = text;

    while let Some((before, after)) = rest.split_once('$') {
        expanded += before;
        let reference = after.strip_prefix('(').and_then(|inner| inner.split_once(')'));
        let Some((value, tail)) =
            reference.and_then(|(name, tail)| Some((values.get(name)?, tail)))
        else {
            expanded.push('$');
            rest = after.strip_prefix('$').unwrap_or(after);
            continue;
        };

        limits.count_copy(value)?;
        // A field that is only a variable takes its type too.
        if expanded.is_empty() && tail.is_empty() {
            *field = value.clone();
            return Ok(());
        }
        expanded += &scalar(value);
        rest = tail;
    }

    *field = (expanded + rest).into();
    Ok(())
}
