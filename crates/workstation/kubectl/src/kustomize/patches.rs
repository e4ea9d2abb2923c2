//! Kustomize's `patches`, `patchesStrategicMerge` and `patchesJson6902`.

use api::{Json, patch};

use super::folder::{self, Folder};
use super::merge::merge;
use super::resource::{Id, Resource};
use crate::failure::{Failure, Result, fail};
use crate::json_ext::{JsonExt, put};

/// The fields with which a patch selects its object, each with the option that lets it change them.
const IDENTITY: [(&str, Option<&str>); 4] = [
    ("apiVersion", None),
    ("kind", Some("options.allowKindChange")),
    ("metadata.name", Some("options.allowNameChange")),
    ("metadata.namespace", None),
];

/// Applies an entry of `patchesStrategicMerge`, which is a path or the patch itself.
pub(super) fn apply_path_or_text(
    folder: &mut Folder<'_, '_>,
    text: &str,
    resources: &mut Vec<Resource>,
) -> Result<()> {
    let mut entry = Json::object();
    entry.set(if text.contains(['\n', '{']) { "patch" } else { "path" }, text);
    apply(folder, &entry, resources)
}

/// Applies an entry of `patches`. Without a `target`, each patch applies to the object that it names.
pub(super) fn apply(
    folder: &mut Folder<'_, '_>,
    entry: &Json,
    resources: &mut Vec<Resource>,
) -> Result<()> {
    let text = entry.look("patch").as_str().unwrap_or(entry.text("jsonOp"));
    let patches = match (entry.text("path"), text) {
        ("", "") => return fail("must specify one of patch and path"),
        ("", text) => folder::parse(text, "patch")?,
        (path, "") => folder.documents(path)?,
        _ => return fail("patch and path can't be set at the same time"),
    };

    for patch in &patches {
        let positions = targets(patch, entry.look("target"), resources, folder.compat())?;

        // From the end, so that deleting an object doesn't move the other targets.
        for position in positions.into_iter().rev() {
            let resource = &mut resources[position];
            if patch.text("$patch") == "delete" {
                resources.remove(position);
            } else if patch.is_object() {
                apply_merge_patch(resource, patch, entry);
            } else {
                resource.remember_id();
                apply_json_patch(&mut resource.object, patch)?;
            }
        }
    }
    Ok(())
}

/// Returns the positions of the objects that a patch applies to.
fn targets(
    patch: &Json,
    target: &Json,
    resources: &[Resource],
    compat: compat::Compat,
) -> Result<Vec<usize>> {
    if target.is_null() && !patch.is_object() {
        return fail("must specify a target for JSON patch");
    }

    let id = Id::of(patch);
    let mut positions = Vec::new();
    for (position, resource) in resources.iter().enumerate() {
        let is_target = match target {
            Json::Null if !compat.has(compat::Change::StrictKustomize) => {
                resource.ids().any(|other| other.kind == id.kind && other.name == id.name)
            }
            Json::Null => resource.has_id(&id),
            _ => resource.is_target(target)?,
        };
        if is_target {
            positions.push(position);
        }
    }

    if target.is_null() && positions.len() != 1 {
        let amount = if positions.is_empty() { "no" } else { "multiple" };
        return fail(format!(
            "no resource matches strategic merge patch \"{id}\": {amount} matches for Id {id}; failed \
             to find unique target for patch {id}"
        ));
    }
    Ok(positions)
}

fn apply_merge_patch(resource: &mut Resource, patch: &Json, entry: &Json) {
    if entry.has("options") {
        resource.remember_id();
    }

    let original = &resource.object;
    let kind = crate::resource::of_object(original.text("apiVersion"), original.text("kind"));
    let mut patched = merge(original.clone(), patch, kind.map(|kind| kind.schema));

    for (path, option) in IDENTITY {
        if original.has(path) && !option.is_some_and(|option| entry.is(option)) {
            put(&mut patched, path, original.look(path).clone());
        }
    }
    if !original.has("metadata.namespace") {
        patched.entry("metadata").remove("namespace");
    }
    resource.object = patched;
}

fn apply_json_patch(object: &mut Json, patch: &Json) -> Result<()> {
    // Kustomize's own annotations are in the object at this point, so a patch can always add one.
    let annotations = object.entry("metadata").entry("annotations");
    if annotations.is_null() {
        *annotations = Json::object();
    }

    // Unlike the API server, Kustomize can replace a field that is missing.
    let mut patch = patch.clone();
    for operation in patch.as_array_mut().into_iter().flatten() {
        let last_segment = operation.text("path").rsplit('/').next().unwrap_or_default();
        let is_field = last_segment != "-" && last_segment.parse::<i64>().is_err();
        if is_field && operation.text("op") == "replace" {
            operation.set("op", "add");
        }
    }

    *object = patch::json_patch::apply(object, &patch)
        .map_err(|error| Failure::Plain(error.to_string()))?;
    Ok(())
}
