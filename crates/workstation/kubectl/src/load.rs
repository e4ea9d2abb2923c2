//! Loads objects from manifests: `-f FILE`, `-f -` and `-k DIR`.
//!
//! Known deviations:
//! - The URLs of well-known examples aren't fetched, but resolve to an equivalent bundled manifest.

mod examples;
mod ingress_manifest;

pub use examples::example;
pub(crate) use examples::example_kustomization;
pub use ingress_manifest::IngressManifest;

use api::Json;
use api::selector::Selector;
use base::url::is_web_url;

use crate::custom;
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail, fail_with};
use crate::flags::Args;
use crate::json_ext::{JsonExt, put};
use crate::kustomize;
use crate::report::ErrorKind;
use crate::resource::{self, Kind};
use crate::secrets;

/// An object loaded from a manifest.
#[derive(Clone, Debug)]
pub struct Loaded {
    /// The object's kind.
    pub kind: Kind,
    /// Empty for cluster-scoped kinds.
    pub namespace: String,
    /// The object's name.
    pub name: String,
    /// The manifest.
    pub object: Json,
    /// The source file's name, for messages.
    pub source: String,
}

impl Loaded {
    /// Returns the API path of the object's collection.
    pub fn collection(&self) -> String {
        resource::collection(&self.kind, &self.namespace)
    }

    /// Returns the API path of the object. Fails if it has no name.
    pub fn path(&self) -> Result<String> {
        resource::path(&self.kind, &self.namespace, &self.name)
    }
}

/// Loads all objects that `-f` refers to. Also returns the errors for those that couldn't be read.
pub(crate) fn load(cx: &mut Cx<'_>, args: &Args) -> Result<(Vec<Loaded>, Vec<Failure>)> {
    let files: Vec<&str> = args.all("filename").iter().flat_map(|list| list.split(',')).collect();
    let mut objects = Vec::new();
    let mut failures = Vec::new();

    match (args.text("kustomize"), files.is_empty()) {
        (None, true) => return fail("must specify one of -f and -k"),
        (Some(_), false) => return fail("only one of -f or -k can be specified"),
        (Some(folder), true) => {
            for value in kustomize::build(cx, folder, kustomize::LoadRestriction::RootOnly)? {
                read(cx, args, value, folder, &mut objects, &mut failures);
            }
        }
        (None, false) => {}
    }

    for SourceFile { name, text } in &read_files(cx, args, &files)? {
        for document in manifest::documents(text) {
            match document {
                Ok(document) => read(cx, args, document.value, name, &mut objects, &mut failures),
                Err(error) => {
                    cx.server.note_secret(secrets::in_invalid_manifests(text));
                    failures.push(Failure::Plain(error.in_file(name)));
                    break;
                }
            }
        }
    }

    // For `expose`, the selector is that of the new Service.
    if let Some(text) = args.text("selector").filter(|_| args.command != "expose") {
        let selector = Selector::parse(text).or_else(|error| fail(error.to_string()))?;
        objects.retain(|manifest| {
            selector.matches(|key| manifest.object.look("metadata.labels").get(key)?.as_str())
        });
    }

    if objects.is_empty() && failures.is_empty() {
        return fail(format!("no objects passed to {}", args.command));
    }
    Ok((objects, failures))
}

/// The contents of a file, a URL or stdin.
struct SourceFile {
    /// The name for messages.
    name: String,
    text: String,
}

/// Reads the arguments of `-f`.
fn read_files(cx: &mut Cx<'_>, args: &Args, paths: &[&str]) -> Result<Vec<SourceFile>> {
    let mut files = Vec::new();
    for path in paths {
        match *path {
            "-" => match &args.stdin {
                Some(text) => files.push(SourceFile { name: "STDIN".into(), text: text.clone() }),
                None => return fail(format!("no objects passed to {}", args.command)),
            },
            url if is_web_url(url) => {
                files.push(SourceFile { name: url.into(), text: read_url(cx, url)? });
            }
            path => match cx.server.file(path) {
                Some(text) => files.push(SourceFile { name: path.into(), text }),
                None => files.extend(read_directory(cx, path, args.is("recursive"))?),
            },
        }
    }
    Ok(files)
}

/// Returns the bundled manifests for a URL, with their placeholders filled in.
pub fn example_text(url: &str, compat: compat::Compat) -> Option<String> {
    let text = example(url)?;
    if text != assets::text(ingress_manifest::CONTROLLER_FILE) {
        return Some(text.into());
    }
    Some(IngressManifest::at(url, compat.has(compat::Change::IngressWebhook)).text())
}

/// Returns the manifests at a URL. A bundled one comes first, so that it works offline.
pub(crate) fn read_url(cx: &mut Cx<'_>, url: &str) -> Result<String> {
    if let Some(text) = example_text(url, cx.server.compat()) {
        return Ok(text);
    }

    match cx.download(url) {
        Ok(text) => Ok(text.to_string()),
        Err(error) => fail(format!("unable to read URL \"{url}\": {error}")),
    }
}

/// Reads the manifests in a directory, sorted by file name, and optionally those in its subdirectories.
fn read_directory(cx: &mut Cx<'_>, path: &str, recursive: bool) -> Result<Vec<SourceFile>> {
    if cx.server.folder(path).is_empty() {
        let message = format!("the path \"{path}\" does not exist");
        return fail_with(ErrorKind::MissingFile(path.into()), message);
    }

    let mut files = Vec::new();
    let mut pending = vec![path.to_string()];
    while let Some(entry) = pending.pop() {
        if recursive || entry == path {
            let names = cx.server.folder(&entry).into_iter().rev();
            pending.extend(names.map(|name| format!("{}/{name}", entry.trim_end_matches('/'))));
        }
        if [".yaml", ".yml", ".json"].iter().any(|end| entry.ends_with(end)) {
            files.extend(cx.server.file(&entry).map(|text| SourceFile { name: entry, text }));
        }
    }
    Ok(files)
}

/// Adds a document's object, or those in its `items`, to `objects`.
fn read(
    cx: &mut Cx<'_>,
    args: &Args,
    value: Json,
    source: &str,
    objects: &mut Vec<Loaded>,
    failures: &mut Vec<Failure>,
) {
    if value.text("kind").ends_with("List") && value.look("items").as_array().is_some() {
        // Items of a typed list such as `PodList` may omit their kind.
        let kind = value.text("kind").trim_end_matches("List");
        for item in value.list("items") {
            let mut item = item.clone();
            if !kind.is_empty() && !item.has("kind") {
                item.set("apiVersion", value.text("apiVersion"));
                item.set("kind", kind);
            }
            read(cx, args, item, source, objects, failures);
        }
        return;
    }

    cx.note_manifest(&value);
    match resolve(cx, args, value, source) {
        Ok(loaded) => objects.push(loaded),
        Err(failure) => failures.push(failure),
    }
}

/// Finds an object's kind and namespace.
fn resolve(cx: &mut Cx<'_>, args: &Args, mut value: Json, source: &str) -> Result<Loaded> {
    check_type_fields(&value, source)?;

    let name = value.text("metadata.name").to_string();
    let declared = value.text("metadata.namespace").to_string();
    let version = value.text("apiVersion");
    let kind = value.text("kind");
    let Some(kind) = custom::of_object(cx, version, kind) else {
        if let Some(note) = examples::missing_kind_note(version, kind) {
            cx.warn_of_gap(&note);
        }
        return fail_with(
            ErrorKind::UnknownKind { api_version: version.into(), kind: kind.into() },
            format!(
                "resource mapping not found for name: \"{name}\" namespace: \"{declared}\" from \
                 \"{source}\": no matches for kind \"{kind}\" in version \"{version}\"\nensure \
                 CRDs are installed first"
            ),
        );
    };

    if !kind.namespaced {
        value.entry("metadata").remove("namespace");
        let namespace = String::new();
        return Ok(Loaded { kind, namespace, name, object: value, source: source.into() });
    }

    if !declared.is_empty() && args.has("namespace") && declared != *cx.place.namespace {
        return fail(format!(
            "the namespace from the provided object \"{declared}\" does not match the namespace \
             \"{}\". You must pass '--namespace={declared}' to perform this operation.",
            cx.place.namespace
        ));
    }

    let namespace = if declared.is_empty() { cx.place.namespace.to_string() } else { declared };
    if !args.is("local") {
        put(&mut value, "metadata.namespace", namespace.as_str());
    }
    Ok(Loaded { kind, namespace, name, object: value, source: source.into() })
}

/// Fails if an object lacks `apiVersion` or `kind`.
fn check_type_fields(object: &Json, source: &str) -> Result<()> {
    let problem = match (object.text("apiVersion"), object.text("kind")) {
        ("", "") => "[apiVersion not set, kind not set]",
        ("", _) => "apiVersion not set",
        (_, "") => "kind not set",
        _ => return Ok(()),
    };
    fail(format!(
        "error validating \"{source}\": error validating data: {problem}; if you choose to ignore \
         these errors, turn validation off with --validate=false"
    ))
}

/// The `--dry-run` mode: none, client or server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DryRun {
    No,
    Client,
    Server,
}

impl DryRun {
    /// Parses `--dry-run`.
    pub fn of(args: &Args) -> Result<DryRun> {
        Ok(match args.text("dry-run") {
            None | Some("none" | "false") => DryRun::No,
            Some("client" | "true" | "unchanged") => DryRun::Client,
            Some("server") => DryRun::Server,
            Some(other) => {
                return fail(format!(
                    "Invalid dry-run value ({other}). Must be \"none\", \"server\", or \"client\"."
                ));
            }
        })
    }

    /// Returns the value of the `dryRun` query parameter.
    pub fn query(self) -> &'static str {
        if self == DryRun::Server { "All" } else { "" }
    }

    /// Appends the dry run suffix to a result such as `created`.
    pub fn note(self, what: &str) -> String {
        match self {
            DryRun::No => what.into(),
            DryRun::Client => format!("{what} (dry run)"),
            DryRun::Server => format!("{what} (server dry run)"),
        }
    }
}

/// Returns the `fieldValidation` parameter for `--validate`.
pub(crate) fn validation(args: &Args) -> Result<&'static str> {
    Ok(match args.text("validate") {
        None | Some("true" | "strict" | "") => "Strict",
        Some("warn") => "Warn",
        Some("false" | "ignore") => "Ignore",
        Some(other) => return fail(format!("invalid - validate option \"{other}\"")),
    })
}
