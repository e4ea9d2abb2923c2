//! Kustomize's transformers, which the fields of a kustomization or `transformers` configure.

use api::Json;

use super::field_spec::{Configuration, FieldSpec};
use super::folder::Folder;
use super::resource::{Resource, matches};
use super::{Accumulator, patches, replacements, strings, unsupported_plugin};
use crate::failure::{Result, fail};
use crate::json_ext::{JsonExt, put, scalar};

/// Kinds that never get a name prefix or suffix.
const UNPREFIXED: [&str; 3] = ["Namespace", "CustomResourceDefinition", "APIService"];

/// Runs the transformers that a kustomization's fields ask for, in Kustomize's order.
pub(super) fn from_fields(
    folder: &mut Folder<'_, '_>,
    kustomization: &Json,
    accumulator: &mut Accumulator,
) -> Result<()> {
    let Accumulator { resources, configuration } = accumulator;

    for text in strings(kustomization, "patchesStrategicMerge") {
        patches::apply_path_or_text(folder, text, resources)?;
    }
    for entry in kustomization.list("patches") {
        patches::apply(folder, entry, resources)?;
    }

    let specs = configuration.section("namespace");
    set_namespace(resources, kustomization.text("namespace"), &specs, &Json::Null)?;
    for (field, affix) in [("namePrefix", Affix::Prefix), ("nameSuffix", Affix::Suffix)] {
        let mut specs = configuration.section(field);
        specs.retain(|spec| spec.path != "metadata/name");
        specs.push(FieldSpec::everywhere("metadata/name"));
        add_affix(resources, affix, &scalar(kustomization.look(field)), &specs)?;
    }

    for entry in kustomization.list("labels") {
        let mut specs = FieldSpec::list(entry.look("fields"));
        specs.extend(configuration.section("labels"));
        specs.extend(label_specs(LabelScope::of(entry), configuration));
        add_pairs(resources, entry.look("pairs"), &specs)?;
    }
    let specs = label_specs(LabelScope::Selectors, configuration);
    add_pairs(resources, kustomization.look("commonLabels"), &specs)?;
    let specs = configuration.section("commonAnnotations");
    add_pairs(resources, kustomization.look("commonAnnotations"), &specs)?;

    for entry in kustomization.list("patchesJson6902") {
        patches::apply(folder, entry, resources)?;
    }
    for entry in kustomization.list("replicas") {
        set_replicas(resources, entry, &configuration.section("replicas"))?;
    }
    for entry in kustomization.list("images").iter().chain(kustomization.list("imageTags")) {
        set_image(resources, entry, &configuration.section("images"))?;
    }
    replacements::apply(folder, kustomization.list("replacements"), resources)
}

/// Runs an entry of `transformers`. It changes only the fields in its own `fieldSpecs`.
pub(super) fn from_plugin(
    folder: &mut Folder<'_, '_>,
    plugin: &Json,
    resources: &mut Vec<Resource>,
) -> Result<()> {
    let specs = FieldSpec::list(plugin.look("fieldSpecs"));
    match plugin.text("kind") {
        "AnnotationsTransformer" => add_pairs(resources, plugin.look("annotations"), &specs),
        "ImageTagTransformer" => set_image(resources, plugin.look("imageTag"), &specs),
        "LabelTransformer" => add_pairs(resources, plugin.look("labels"), &specs),
        "NamespaceTransformer" => {
            set_namespace(resources, plugin.text("metadata.namespace"), &specs, plugin)
        }
        "PatchTransformer" | "PatchJson6902Transformer" => {
            patches::apply(folder, plugin, resources)
        }
        "PatchStrategicMergeTransformer" => strings(plugin, "paths")
            .chain(plugin.look("patches").as_str())
            .try_for_each(|text| patches::apply_path_or_text(folder, text, resources)),
        "PrefixSuffixTransformer" | "PrefixTransformer" | "SuffixTransformer" => {
            add_affix(resources, Affix::Prefix, plugin.text("prefix"), &specs)?;
            add_affix(resources, Affix::Suffix, plugin.text("suffix"), &specs)
        }
        "ReplacementTransformer" => {
            replacements::apply(folder, plugin.list("replacements"), resources)
        }
        "ReplicaCountTransformer" => set_replicas(resources, plugin.look("replica"), &specs),
        _ => unsupported_plugin(plugin),
    }
}

/// Changes each field of an object that one of the specs finds.
fn change_fields(
    resource: &mut Resource,
    specs: &[FieldSpec],
    change: &mut dyn FnMut(&mut Json) -> Result<()>,
) -> Result<()> {
    let id = resource.id();
    for spec in specs {
        spec.find(&id, &mut resource.object)?.into_iter().try_for_each(&mut *change)?;
    }
    Ok(())
}

/// Moves objects to a namespace. `options` are those of a NamespaceTransformer.
fn set_namespace(
    resources: &mut [Resource],
    namespace: &str,
    specs: &[FieldSpec],
    options: &Json,
) -> Result<()> {
    if namespace.is_empty() {
        return Ok(());
    }
    let set = |field: &mut Json| {
        if !options.is("unsetOnly") || scalar(field).is_empty() {
            *field = namespace.into();
        }
    };

    // Configurations often list these too, but they have their own rules below.
    let mut specs = specs.to_vec();
    specs.retain(|spec| !matches!(spec.path.as_str(), "metadata/namespace" | "subjects/namespace"));

    for resource in resources.iter_mut() {
        resource.remember_id();
        let id = resource.id();
        if !id.is_cluster_scoped() {
            set(resource.object.entry("metadata").entry("namespace"));
        } else if id.kind == "Namespace" && options.is_null() {
            put(&mut resource.object, "metadata.name", namespace);
        }

        // Other subjects follow their ServiceAccount later, as name references.
        let subjects = resource.object.get_mut("subjects").and_then(Json::as_array_mut);
        for subject in subjects.filter(|_| id.kind.ends_with("RoleBinding")).into_iter().flatten() {
            let is_moved = match options.text("setRoleBindingSubjects") {
                "none" => false,
                "allServiceAccounts" => subject.text("kind") == "ServiceAccount",
                _ => subject.text("name") == "default",
            };
            if is_moved {
                set(subject.entry("namespace"));
            }
        }

        change_fields(resource, &specs, &mut |field| {
            if !field.is_object() {
                set(field);
            }
            Ok(())
        })?;
    }
    check_unique(resources)
}

fn check_unique(resources: &[Resource]) -> Result<()> {
    let mut ids: Vec<String> = resources.iter().map(|resource| resource.id().to_string()).collect();
    base::sort::naturally(&mut ids);
    match ids.windows(2).find(|pair| pair[0] == pair[1]) {
        Some(pair) => fail(format!("namespace transformation produces ID conflict: {}", pair[0])),
        None => Ok(()),
    }
}

#[derive(Clone, Copy)]
enum Affix {
    Prefix,
    Suffix,
}

fn add_affix(
    resources: &mut [Resource],
    affix: Affix,
    text: &str,
    specs: &[FieldSpec],
) -> Result<()> {
    if text.is_empty() {
        return Ok(());
    }

    for resource in resources.iter_mut().filter(|resource| !UNPREFIXED.contains(&resource.kind())) {
        let old_id = resource.id();
        change_fields(resource, specs, &mut |field| {
            *field = match affix {
                Affix::Prefix => format!("{text}{}", scalar(field)).into(),
                Affix::Suffix => format!("{}{text}", scalar(field)).into(),
            };
            Ok(())
        })?;

        if resource.name() != old_id.name {
            resource.previous.push(old_id);
            match affix {
                Affix::Prefix => resource.prefixes.push(text.into()),
                Affix::Suffix => resource.suffixes.push(text.into()),
            }
        }
    }
    Ok(())
}

/// Where labels are added. Each scope includes the ones before it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum LabelScope {
    Metadata,
    Templates,
    Selectors,
}

impl LabelScope {
    /// Returns the scope of an entry of `labels`.
    fn of(entry: &Json) -> LabelScope {
        match (entry.is("includeSelectors"), entry.is("includeTemplates")) {
            (true, _) => LabelScope::Selectors,
            (false, true) => LabelScope::Templates,
            (false, false) => LabelScope::Metadata,
        }
    }
}

fn label_specs(scope: LabelScope, configuration: &Configuration) -> Vec<FieldSpec> {
    let mut specs = vec![FieldSpec::everywhere("metadata/labels")];
    if scope >= LabelScope::Templates {
        specs.extend(configuration.section("templateLabels"));
    }
    if scope == LabelScope::Selectors {
        specs.extend(configuration.section("commonLabels"));
    }
    specs
}

/// Adds labels or annotations.
fn add_pairs(resources: &mut [Resource], pairs: &Json, specs: &[FieldSpec]) -> Result<()> {
    if pairs.fields().is_empty() {
        return Ok(());
    }

    for resource in resources {
        change_fields(resource, specs, &mut |field| {
            pairs.fields().iter().for_each(|(key, value)| field.set(key.clone(), scalar(value)));
            Ok(())
        })?;
    }
    Ok(())
}

fn set_replicas(resources: &mut [Resource], entry: &Json, specs: &[FieldSpec]) -> Result<()> {
    let name = entry.text("name");
    let mut is_found = false;
    for resource in resources.iter_mut().filter(|resource| resource.ids().any(|id| id.name == name))
    {
        change_fields(resource, specs, &mut |field| {
            *field = entry.int("count").into();
            is_found = true;
            Ok(())
        })?;
    }

    if !is_found {
        return fail(format!("resource with name {name} does not match a config with replicas"));
    }
    Ok(())
}

fn set_image(resources: &mut [Resource], entry: &Json, specs: &[FieldSpec]) -> Result<()> {
    let mut change = |field: &mut Json| change_image(field, entry);
    for resource in resources {
        if resource.kind() != "CustomResourceDefinition" {
            container_images(&mut resource.object).into_iter().try_for_each(&mut change)?;
            change_fields(resource, specs, &mut change)?;
        }
    }
    Ok(())
}

/// Returns the `image` fields of all lists of containers, wherever they are.
fn container_images(value: &mut Json) -> Vec<&mut Json> {
    let mut images = Vec::new();
    match value {
        Json::Array(items) => images.extend(items.iter_mut().flat_map(container_images)),
        Json::Object(fields) => {
            for (key, field) in fields {
                match (key.as_str(), field) {
                    ("containers" | "initContainers", Json::Array(containers)) => {
                        images
                            .extend(containers.iter_mut().filter_map(|item| item.get_mut("image")));
                    }
                    (_, field) => images.extend(container_images(field)),
                }
            }
        }
        _ => {}
    }
    images
}

fn change_image(field: &mut Json, entry: &Json) -> Result<()> {
    let Some(image) = field.as_str() else { return Ok(()) };
    let (reference, old_digest) = image.split_once('@').unwrap_or((image, ""));
    // A colon before a slash belongs to the registry's port.
    let (name, old_tag) =
        reference.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).unwrap_or((reference, ""));

    let pattern = entry.text("name");
    if pattern.is_empty() || !(matches(pattern, name)? || pattern == reference) {
        return Ok(());
    }

    let (tag, digest) = match (scalar(entry.look("newTag")), entry.text("digest")) {
        (tag, "") if tag.is_empty() => match entry.text("tagSuffix") {
            "" => (old_tag.into(), old_digest),
            suffix => (format!("{old_tag}{suffix}"), ""),
        },
        version => version,
    };

    let mut image =
        entry.look("newName").as_str().filter(|name| !name.is_empty()).unwrap_or(name).to_string();
    for (separator, part) in [(':', tag.as_str()), ('@', digest)] {
        if !part.is_empty() {
            image.push(separator);
            image.push_str(part);
        }
    }
    *field = image.into();
    Ok(())
}
