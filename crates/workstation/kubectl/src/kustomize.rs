//! Kustomize, for `kubectl kustomize DIR` and the `-k DIR` flag.
//!
//! Known deviations:
//! - The fields in [`UNSUPPORTED_FIELDS`] are errors, and so are plugins other than the built-in
//!   generators and transformers.
//! - A remote resource has to be a file. No Git repository is cloned.
//! - Files are read as YAML 1.1, like other manifests, so an unquoted `yes` or `N` is a boolean.
//! - A patch keeps fields without a value, which Kustomize drops.
//! - Deprecated fields cause no warning.
//! - A replacement can't reach into JSON or YAML text inside a string.

mod field_path;
mod field_spec;
mod folder;
pub(crate) mod generate;
mod merge;
mod names;
mod order;
mod patches;
mod replacements;
mod resource;
pub(crate) mod standalone;
#[cfg(test)]
mod tests;
mod transform;
mod vars;

use api::Json;

use crate::cx::Cx;
use crate::failure::{Result, fail, not_simulated};
use crate::json_ext::{JsonExt, scalar};
use field_spec::Configuration;
use folder::{Folder, Limits};
use resource::Resource;

const FIELDS: &str = "apiVersion kind metadata resources bases components configurations \
    configMapGenerator secretGenerator generatorOptions generators patches patchesStrategicMerge \
    patchesJson6902 namespace namePrefix nameSuffix labels commonLabels commonAnnotations replicas \
    images imageTags replacements transformers vars sortOptions helmGlobals";

/// The fields that only the real Kustomize supports, each with advice.
const UNSUPPORTED_FIELDS: [(&str, &str); 6] = [
    ("buildMetadata", "remove it to build without the extra labels and annotations"),
    ("crds", "describe the fields of custom resources in `configurations`"),
    ("helmChartInflationGenerator", HELM_ADVICE),
    ("helmCharts", HELM_ADVICE),
    ("openapi", "change the lists of custom resources with JSON patches"),
    ("validators", "remove it to build without validation"),
];
const HELM_ADVICE: &str = "save the output of `helm template` and list that file in `resources`";

/// Objects with this annotation only provide values for others, and aren't printed.
const LOCAL_CONFIG: &str = "config.kubernetes.io/local-config";
const OBJECTS_MAX: usize = 1_000;

/// Whether a kustomization may read files outside its own directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LoadRestriction {
    RootOnly,
    None,
}

/// What a kustomization has produced so far. A component continues with that of its parent.
#[derive(Debug, Default)]
struct Accumulator {
    resources: Vec<Resource>,
    configuration: Configuration,
}

/// Builds the kustomization in a directory and returns its objects.
pub(crate) fn build(
    cx: &mut Cx<'_>,
    path: &str,
    restriction: LoadRestriction,
) -> Result<Vec<Json>> {
    if let Some(text) = crate::load::example_kustomization(path)
        && cx.server.folder(path).is_empty()
    {
        return folder::parse(text, path);
    }

    let mut limits = Limits::new(restriction);
    let mut folder = Folder::root(cx, path, &mut limits)?;
    let kustomization = read_kustomization(&mut folder)?;
    let mut accumulator = Accumulator::default();
    accumulator.run(&mut folder, &kustomization)?;

    let Accumulator { mut resources, configuration } = accumulator;
    resources.iter_mut().filter(|resource| resource.is_hashed).for_each(generate::add_hash);
    names::update_references(&mut resources, &configuration)?;
    vars::expand(&mut resources, &configuration, &mut limits)?;

    resources.retain(|resource| {
        let marker = resource.object.look("metadata.annotations").get(LOCAL_CONFIG);
        marker.is_none_or(|value| scalar(value) == "false")
    });
    order::sort(&mut resources, kustomization.look("sortOptions"))?;

    let objects: Vec<Json> = resources.into_iter().map(Resource::into_object).collect();
    for object in &objects {
        cx.note_manifest(object);
    }
    Ok(objects)
}

/// Formats objects as `kubectl kustomize` prints them.
pub(crate) fn to_yaml(objects: &[Json]) -> String {
    objects.iter().map(manifest::to_yaml).collect::<Vec<_>>().join("---\n")
}

fn read_kustomization(folder: &mut Folder<'_, '_>) -> Result<Json> {
    let mut kustomization = folder.kustomization()?;

    // Kustomize decodes with Go's JSON package, which ignores the case of field names.
    for (key, value) in kustomization.fields_mut() {
        if let Some((_, advice)) = UNSUPPORTED_FIELDS.iter().find(|(field, _)| *key == **field) {
            if value.items().is_empty() && value.fields().is_empty() {
                continue;
            }
            return not_simulated(format!(
                "the kustomization field \"{key}\" is not supported in the simulator; {advice}"
            ));
        }
        match FIELDS.split_whitespace().find(|field| field.eq_ignore_ascii_case(key)) {
            Some(field) => *key = field.into(),
            None => return fail(format!("invalid Kustomization: json: unknown field \"{key}\"")),
        }
    }

    let version = match kustomization.text("kind") {
        "" | "Kustomization" => "kustomize.config.k8s.io/v1beta1",
        "Component" => "kustomize.config.k8s.io/v1alpha1",
        _ => return folder.invalid("kind should be Kustomization or Component"),
    };
    if !["", version].contains(&kustomization.text("apiVersion"))
        && folder.compat().has(compat::Change::StrictKustomize)
    {
        let kind = kustomization.look("kind").as_str().unwrap_or("Kustomization");
        return folder.invalid(&format!("apiVersion for {kind} should be {version}"));
    }
    Ok(kustomization)
}

impl Accumulator {
    /// Runs the steps of one kustomization, in Kustomize's order.
    fn run(&mut self, folder: &mut Folder<'_, '_>, kustomization: &Json) -> Result<()> {
        for entry in strings(kustomization, "resources").chain(strings(kustomization, "bases")) {
            self.add_entry(folder, entry)?;
        }
        for path in strings(kustomization, "configurations") {
            for document in folder.documents(path)? {
                self.configuration.add(&document);
            }
        }

        generate::from_fields(folder, kustomization, &mut self.resources)?;
        for plugin in plugins(folder, kustomization, "generators")? {
            generate::from_plugin(folder, &plugin, &mut self.resources)?;
        }

        for path in strings(kustomization, "components") {
            self.add_component(folder, path)?;
        }

        transform::from_fields(folder, kustomization, self)?;
        for plugin in plugins(folder, kustomization, "transformers")? {
            transform::from_plugin(folder, &plugin, &mut self.resources)?;
        }
        vars::declare(kustomization.list("vars"), &mut self.resources)
    }

    /// Adds an entry of `resources`: a manifest file or another kustomization's directory.
    fn add_entry(&mut self, folder: &mut Folder<'_, '_>, entry: &str) -> Result<()> {
        if !folder.is_directory(entry) {
            let mut resources = Resource::from_documents(folder.documents(entry)?, entry)?;
            if !folder.compat().has(compat::Change::StrictKustomize) {
                resources.retain(|resource| !self.contains(resource));
            }
            return self.append(resources);
        }

        let mut base_folder = folder.enter(entry)?;
        let kustomization = read_kustomization(&mut base_folder)?;
        if kustomization.text("kind") == "Component" {
            return fail(format!(
                "accumulating resources: expected kind != 'Component' for path '{entry}'"
            ));
        }

        let mut base = Accumulator::default();
        base.run(&mut base_folder, &kustomization)?;
        self.configuration.merge(base.configuration);
        self.append(base.resources)
    }

    fn add_component(&mut self, folder: &mut Folder<'_, '_>, path: &str) -> Result<()> {
        let mut component_folder = folder.enter(path)?;
        let component = read_kustomization(&mut component_folder)?;
        if component.text("kind") != "Component" {
            return fail(format!(
                "accumulating components: expected kind 'Component' for path '{path}' but got \
                 'Kustomization'"
            ));
        }
        self.run(&mut component_folder, &component)
    }

    fn contains(&self, resource: &Resource) -> bool {
        let id = resource.id();
        self.resources.iter().any(|other| other.name() == id.name && other.id().is(&id))
    }

    fn append(&mut self, resources: Vec<Resource>) -> Result<()> {
        for resource in resources {
            if self.contains(&resource) {
                let id = resource.id();
                return fail(format!(
                    "accumulating resources: may not add resource with an already registered id: {id}"
                ));
            }
            if self.resources.len() >= OBJECTS_MAX {
                return not_simulated(format!(
                    "the simulator limits a kustomization to {OBJECTS_MAX} objects"
                ));
            }
            self.resources.push(resource);
        }
        Ok(())
    }
}

/// Loads the configurations in `generators` or `transformers`. An entry is YAML text or a path.
fn plugins(folder: &mut Folder<'_, '_>, kustomization: &Json, field: &str) -> Result<Vec<Json>> {
    let mut loaded = Accumulator::default();
    for entry in strings(kustomization, field) {
        if entry.contains('\n') {
            loaded.append(Resource::from_documents(folder::parse(entry, field)?, field)?)?;
        } else {
            loaded.add_entry(folder, entry)?;
        }
    }

    let plugins: Vec<Json> = loaded.resources.into_iter().map(|plugin| plugin.object).collect();
    match plugins.iter().find(|plugin| plugin.text("apiVersion") != "builtin") {
        Some(plugin) => unsupported_plugin(plugin),
        None => Ok(plugins),
    }
}

fn unsupported_plugin<T>(plugin: &Json) -> Result<T> {
    not_simulated(format!(
        "the Kustomize plugin {} is not supported in the simulator",
        plugin.text("kind")
    ))
}

/// Returns the strings in the list at `path`.
fn strings<'a>(value: &'a Json, path: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    value.list(path).iter().filter_map(Json::as_str)
}
