//! Kustomize's `configMapGenerator` and `secretGenerator`.

use api::Json;

use super::folder::Folder;
use super::resource::Resource;
use super::{strings, unsupported_plugin};
use crate::commands::encoded;
use crate::failure::{Result, fail};
use crate::json_ext::{JsonExt, object, put, scalar};
use crate::secrets::SecretEntry;

/// Kustomize breaks longer base64 text into lines, and the name's hash depends on that.
const BASE64_COLUMNS: usize = 70;

/// Runs the generators in a kustomization's fields.
pub(super) fn from_fields(
    folder: &mut Folder<'_, '_>,
    kustomization: &Json,
    resources: &mut Vec<Resource>,
) -> Result<()> {
    for (field, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
        for generator in kustomization.list(field) {
            let resource =
                generate(folder, kind, generator, kustomization.look("generatorOptions"))?;
            absorb(resource, generator.text("behavior"), resources)?;
        }
    }
    Ok(())
}

/// Runs an entry of `generators`.
pub(super) fn from_plugin(
    folder: &mut Folder<'_, '_>,
    plugin: &Json,
    resources: &mut Vec<Resource>,
) -> Result<()> {
    let Some(kind @ ("ConfigMap" | "Secret")) = plugin.text("kind").strip_suffix("Generator")
    else {
        return unsupported_plugin(plugin);
    };

    let mut generator = plugin.clone();
    for field in ["name", "namespace"].into_iter().filter(|field| !plugin.has(field)) {
        generator.set(field, plugin.look("metadata").text(field));
    }
    let resource = generate(folder, kind, &generator, &Json::Null)?;
    absorb(resource, plugin.text("behavior"), resources)
}

/// Adds a generated object, or combines it with the one from a base.
fn absorb(resource: Resource, behavior: &str, resources: &mut Vec<Resource>) -> Result<()> {
    let id = resource.id();
    let is_update = matches!(behavior, "merge" | "replace");
    let Some(existing) = resources.iter_mut().find(|existing| existing.has_id(&id)) else {
        if is_update {
            return fail(format!("id {id} does not exist; cannot merge or replace"));
        }
        resources.push(resource);
        return Ok(());
    };
    if !is_update {
        return fail(format!("id {id} exists; behavior must be merge or replace"));
    }

    if behavior == "replace" {
        existing.object.remove("data");
        existing.object.remove("binaryData");
    }
    for path in ["data", "binaryData", "metadata.labels", "metadata.annotations"] {
        for (key, value) in resource.object.look(path).fields() {
            path.split('.').fold(&mut existing.object, Json::entry).set(key.clone(), value.clone());
        }
    }
    for field in ["immutable", "type"].into_iter().filter(|field| resource.object.has(field)) {
        existing.object.set(field, resource.object.look(field).clone());
    }
    existing.is_hashed &= resource.is_hashed;
    Ok(())
}

fn generate(
    folder: &mut Folder<'_, '_>,
    kind: &str,
    generator: &Json,
    shared_options: &Json,
) -> Result<Resource> {
    if generator.text("name").is_empty() {
        return fail(format!("a {} must have a name", kind.to_lowercase()));
    }
    let mut manifest = object([("apiVersion", "v1".into()), ("kind", kind.into())]);
    for field in ["name", "namespace"].into_iter().filter(|field| !generator.text(field).is_empty())
    {
        manifest.entry("metadata").set(field, generator.text(field));
    }

    let options = [shared_options, generator.look("options")];
    for field in ["labels", "annotations"] {
        for (key, value) in options.iter().flat_map(|options| options.look(field).fields()) {
            manifest.entry("metadata").entry(field).set(key.clone(), scalar(value));
        }
    }
    if options.iter().any(|options| options.is("immutable")) {
        manifest.set("immutable", true);
    }

    if kind == "Secret" {
        put(&mut manifest, "type", generator.look("type").as_str().unwrap_or("Opaque"));
        manifest.set("data", Json::object());
    }
    let entries = entries(folder, generator)?;
    if kind == "Secret" {
        // The build may still fail, and the Secret doesn't have its final name yet.
        let values = entries.iter().map(|(key, value)| SecretEntry::new("", key, value));
        folder.cx.server.note_secret(values.collect());
    }
    for (key, value) in entries {
        if manifest.look("data").get(&key).is_some() {
            let name = generator.text("name");
            return fail(format!("configmap {name} illegally repeats the key `{key}`"));
        }
        let value = if kind == "Secret" { base64_lines(&value) } else { value };
        manifest.entry("data").set(key, value);
    }

    let is_hashed = !options.iter().any(|options| options.is("disableNameSuffixHash"));
    Ok(Resource { is_hashed, ..Resource::new(manifest) })
}

fn base64_lines(text: &str) -> String {
    let base64 = scalar(&encoded(text));
    if base64.len() < BASE64_COLUMNS {
        return base64;
    }
    let lines = base64.as_bytes().chunks(BASE64_COLUMNS);
    lines.map(|line| String::from_utf8_lossy(line).into_owned() + "\n").collect()
}

/// Returns the keys and values from a generator's env files, literals and files.
fn entries(folder: &mut Folder<'_, '_>, generator: &Json) -> Result<Vec<(String, String)>> {
    let mut entries = Vec::new();
    for path in strings(generator, "envs").chain(generator.look("env").as_str()) {
        let text = folder.text(path)?;
        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim_start);
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let (key, value) = line.split_once('=').unwrap_or((line, ""));
            entries.push((key.into(), value.into()));
        }
    }

    for literal in strings(generator, "literals") {
        let Some((key, value)) = literal.split_once('=') else {
            return fail(format!("invalid literal source {literal}, expected key=value"));
        };
        let unquoted = |quote: char| value.strip_circumfix(quote, quote);
        entries.push((key.into(), unquoted('"').or(unquoted('\'')).unwrap_or(value).into()));
    }

    for file in strings(generator, "files") {
        let (key, path) =
            file.split_once('=').unwrap_or((file.rsplit('/').next().unwrap_or(file), file));
        entries.push((key.into(), folder.text(path)?));
    }
    Ok(entries)
}

/// Appends a content hash to the name, so that changing the content rolls out the Pods that refer
/// to it.
pub(super) fn add_hash(resource: &mut Resource) {
    let mut hash_input =
        object([("data", "".into()), ("kind", resource.kind().into()), ("name", "".into())]);
    for field in ["data", "type", "binaryData", "stringData"] {
        if resource.object.has(field) {
            hash_input.set(field, resource.object.look(field).clone());
        }
    }
    resource.rename(format!("{}-{}", resource.name(), content_hash(hash_input)));
}

/// Returns the suffix that kustomize and `kubectl create --append-hash` derive from an object's fields.
pub(crate) fn content_hash(fields: Json) -> String {
    let text = fields.sorted().to_string();
    let sum = shell::tools::run("sha256sum", &[], &|_| Some(text.clone())).unwrap_or_default().out;
    // Replace vowels and vowel-like digits, so that the hash can't spell a word.
    let letter = |c| "013ae".find(c).map_or(c, |at| char::from(b"ghkmt"[at]));
    sum.chars().take(10).map(letter).collect()
}
