//! `kubectl apply`, client-side and server-side.
//!
//! Known deviations:
//! - No `edit-last-applied`.
//! - `--force` doesn't restore the old object if the new one is rejected too.

mod server_side;

use api::Json;
use api::patch;

use super::recreate::Recreation;
use super::{Command, Outcome, get, prune};
use crate::custom;
use crate::cx::{Cx, JSON, MERGE, STRATEGIC};
use crate::failure::{Failure, Result, fail, fail_with};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::JsonExt;
use crate::load::{self, DryRun, Loaded};
use crate::report::{Change, ErrorKind};
use crate::resource;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "apply",
    brief: "Apply a configuration to a resource by file name or stdin",
    usage: "kubectl apply -f - [--server-side] [--dry-run=client|server]   (the manifest goes below the line)\n\
            kubectl apply -f FILE|URL\n\
            kubectl apply view-last-applied TYPE NAME",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("filename").short('f'),
    switch("recursive").short('R'),
    text("kustomize").short('k'),
    text("output").short('o'),
    text("template"),
    switch("server-side"),
    switch("force-conflicts"),
    text("field-manager"),
    optional("dry-run", "unchanged"),
    optional("validate", "strict"),
    switch("overwrite"),
    switch("force"),
    switch("wait"),
    switch("prune"),
    text("prune-allowlist"),
    optional("cascade", "background"),
    text("grace-period"),
    text("timeout"),
    switch("show-managed-fields"),
    switch("openapi-patch"),
    switch("all"),
    switch("create-annotation"),
    text("selector").short('l'),
];

/// The annotation in which client-side apply stores the applied manifest.
pub(crate) const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    match args.words.split_first() {
        Some((sub, names)) if sub == "view-last-applied" => return view(cx, args, names),
        Some((sub, _)) if sub == "set-last-applied" => return set_last_applied(cx, args),
        _ => {}
    }

    if let Some(word) = args.words.first() {
        return fail(format!(
            "Unexpected args: [{}]\nSee 'kubectl apply -h' for help and examples",
            word
        ));
    }
    if args.is("prune") {
        prune::check(args)?;
    }

    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    if args.is("server-side") && dry_run == DryRun::Client {
        return fail(
            "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
        );
    }
    if let Some(flag) =
        ["server-side", "prune"].iter().find(|flag| args.is(flag) && args.is("force"))
    {
        return fail(format!("--force cannot be used with --{flag}"));
    }

    let validation = load::validation(args)?;
    let (mut objects, mut failures) = load::load(cx, args)?;
    for loaded in &mut objects {
        // The cause counts as a part of the manifest, so it's also in the last-applied annotation.
        loaded.object = cx.recorded(&loaded.collection(), &loaded.object);
    }

    let mut recreation = Recreation::new(cx, args, "kubectl-client-side-apply", "configured")?;
    let mut applied = Vec::new();
    for loaded in &objects {
        let outcome = if args.is("server-side") {
            server_side::apply(cx, args, loaded, dry_run, validation)
        } else {
            client_side(cx, args, loaded, dry_run, validation)
        };

        // Only a patch can be forced, so the object must exist.
        let is_rejected =
            outcome.as_ref().is_err_and(|failure| failure.is("Invalid") || failure.is("Conflict"));
        if is_rejected
            && args.is("force")
            && dry_run == DryRun::No
            && cx.get(&loaded.path()?).is_ok()
        {
            let manifest = Loaded { object: remembered(&loaded.object).1, ..loaded.clone() };
            failures.extend(recreation.delete(cx, manifest).err());
            continue;
        }

        match outcome {
            Ok((object, change)) => {
                failures.extend(cx.print_change(&format, &object, change, dry_run).err());
                applied.push(object);
            }
            Err(failure) => failures.push(failure),
        }
    }

    if args.is("prune") && failures.is_empty() {
        prune::prune(cx, args, &applied, dry_run)?;
    }
    recreation.finish(cx, failures)
}

/// Implements `apply view-last-applied`.
fn view(cx: &mut Cx<'_>, args: &Args, names: &[String]) -> Result<Outcome> {
    let mut args = args.clone();
    args.words = names.to_vec();
    for target in super::scale::named(cx, &args)? {
        let name = target.name.clone().unwrap_or_default();
        let namespace = cx.place.namespace.clone();
        let object = cx.object(&target.kind, &namespace, &name)?;

        // Upstream intends to report a missing annotation, but prints nothing.
        let Some(last_applied) = last_applied(&object) else { continue };
        cx.print(&output::document(&last_applied, args.text("output") != Some("json")));
    }
    Ok(Outcome::Done)
}

/// Implements `apply set-last-applied`, which updates the annotation without applying the manifest.
fn set_last_applied(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let (objects, mut failures) = load::load(cx, args)?;

    for loaded in &objects {
        let result = match replace_last_applied(cx, args, loaded, dry_run) {
            Ok(Some(object)) => cx.print_change(&format, &object, Change::Configured, dry_run),
            Ok(None) => {
                cx.print(&format!("set-last-applied {}: no changes required.\n", loaded.name));
                Ok(())
            }
            Err(failure) => Err(failure),
        };
        failures.extend(result.err());
    }
    get::end(cx, failures)
}

/// Stores a manifest in its object's annotation. Returns the object, unless it had that already.
fn replace_last_applied(
    cx: &mut Cx<'_>,
    args: &Args,
    loaded: &Loaded,
    dry_run: DryRun,
) -> Result<Option<Json>> {
    let current = cx.get(&loaded.path()?)?;
    if last_applied_text(&current).is_none() && !args.is("create-annotation") {
        return fail(format!(
            "no last-applied-configuration annotation found on resource: {}, to create the \
             annotation, run the command with --create-annotation",
            loaded.name
        ));
    }
    if last_applied(&current).as_ref() == Some(&loaded.object) {
        return Ok(None);
    }
    if dry_run == DryRun::Client {
        return Ok(Some(current));
    }

    let manifest = loaded.object.clone().sorted();
    let mut patch = Json::object();
    patch.entry("metadata").entry("annotations").set(LAST_APPLIED, format!("{manifest}\n"));
    let path = resource::with_query(&loaded.path()?, &[("dryRun", dry_run.query())]);
    cx.patch(&path, MERGE, &patch).map(Some)
}

/// Creates or patches one object, and returns the result.
fn client_side(
    cx: &mut Cx<'_>,
    args: &Args,
    loaded: &Loaded,
    dry_run: DryRun,
    validation: &str,
) -> Result<(Json, Change)> {
    if loaded.name.is_empty() {
        return fail_with(ErrorKind::MissingName, missing_name_message(loaded));
    }

    let (_, applied) = remembered(&loaded.object);
    let manager = args.text("field-manager").unwrap_or("kubectl-client-side-apply");
    let current = match cx.get(&loaded.path()?) {
        Ok(current) => current,
        Err(failure) if failure.is_not_found() => {
            let created = create(cx, &loaded.collection(), &applied, manager, dry_run, validation)
                .map_err(|failure| failure.when("creating", &loaded.source))?;
            return Ok((created, Change::Created));
        }
        Err(failure) => return Err(failure),
    };

    if last_applied_text(&current).is_none() {
        cx.warn(&format!(
            "resource {} is missing the {LAST_APPLIED} annotation which is required by kubectl \
             apply. kubectl apply should only be used on resources created declaratively by either \
             kubectl create --save-config or kubectl apply. The missing annotation will be patched \
             automatically.",
            slashed(loaded)
        ));
    }

    let original = last_applied(&current).unwrap_or_else(Json::object);
    let patch = three_way(loaded, original, &applied, &current)?;
    if patch.fields().is_empty() {
        return Ok((current, Change::Unchanged));
    }
    if dry_run == DryRun::Client {
        let patched = super::patch::locally(loaded.kind, current, patch_type(loaded), patch)?;
        return Ok((patched, Change::Configured));
    }

    let query =
        [("fieldManager", manager), ("fieldValidation", validation), ("dryRun", dry_run.query())];
    let path = resource::with_query(&loaded.path()?, &query);
    let patched = cx
        .patch(&path, patch_type(loaded), &patch)
        .map_err(|failure| with_patch(failure, loaded, &patch))?;
    Ok((patched, Change::Configured))
}

fn missing_name_message(loaded: &Loaded) -> String {
    let Loaded { kind, namespace, source, .. } = loaded;
    let version = kind.api_version();
    format!(
        "error when retrieving current configuration of:\nResource: \"{version}, Resource={}\", \
         GroupVersionKind: \"{version}, Kind={}\"\nName: \"\", Namespace: \"{namespace}\"\nfrom \
         for: \"{source}\": resource name may not be empty",
        kind.plural, kind.kind
    )
}

/// Adds the patch and its target to the API server's error.
fn with_patch(failure: Failure, loaded: &Loaded, patch: &Json) -> Failure {
    let mut failure = failure.when("patching", &loaded.source);
    if let Failure::Status(status) = &mut failure {
        let Loaded { kind, namespace, name, source, .. } = loaded;

        // The core group is empty here: `/v1`.
        let version = format!("{}/{}", kind.group, kind.version);
        let message = format!(
            "error when applying patch:\n{patch}\nto:\nResource: \"{version}, Resource={}\", \
             GroupVersionKind: \"{version}, Kind={}\"\nName: \"{name}\", Namespace: \
             \"{namespace}\"\nfor: \"{source}\": {}",
            kind.plural,
            kind.kind,
            status.text("message")
        );
        status.set("message", message);
    }
    failure
}

fn last_applied_text(object: &Json) -> Option<&str> {
    object.look("metadata.annotations").get(LAST_APPLIED)?.as_str()
}

/// Returns the manifest that was last applied to a live object.
pub(super) fn last_applied(object: &Json) -> Option<Json> {
    Json::parse(last_applied_text(object)?.as_bytes()).ok()
}

/// Returns the resource and name, such as `deployments/web`.
fn slashed(loaded: &Loaded) -> String {
    format!("{}/{}", loaded.kind.plural, loaded.name)
}

/// Returns the last-applied configuration for an object, and the object with that annotation added.
pub(crate) fn remembered(object: &Json) -> (Json, Json) {
    let mut bare = object.clone();
    let annotations = bare.entry("metadata").entry("annotations");
    if annotations.is_null() {
        *annotations = Json::object();
    }
    annotations.remove(LAST_APPLIED);
    let bare = bare.sorted();

    let mut full = bare.clone();
    let last_applied = format!("{bare}\n");
    full.entry("metadata").entry("annotations").set(LAST_APPLIED, last_applied);
    (bare, full)
}

/// Returns the patch content type for an object. Custom resources don't support strategic merge
/// patches.
pub(crate) fn patch_type(loaded: &Loaded) -> &'static str {
    if custom::is_custom(loaded.kind) { MERGE } else { STRATEGIC }
}

/// Computes the three-way patch that updates the live object to the manifest and removes previously
/// applied fields that the manifest no longer has.
pub(crate) fn three_way(
    loaded: &Loaded,
    original: Json,
    applied: &Json,
    current: &Json,
) -> Result<Json> {
    let mut current = current.clone();
    output::without_managed_fields(&mut current);
    if custom::is_custom(loaded.kind) {
        return Ok(patch::merge::three_way(&original, applied, &current));
    }
    match patch::three_way(original, applied.clone(), current, loaded.kind.0.schema) {
        Ok(patch) => Ok(patch),
        Err(error) => fail(format!("error creating patch for {}: {error}", slashed(loaded))),
    }
}

/// Creates an object with the given field manager.
pub(crate) fn create(
    cx: &mut Cx<'_>,
    collection: &str,
    object: &Json,
    manager: &str,
    dry_run: DryRun,
    validation: &str,
) -> Result<Json> {
    if dry_run == DryRun::Client {
        return Ok(object.clone());
    }

    let path = resource::with_query(
        collection,
        &[("fieldManager", manager), ("fieldValidation", validation), ("dryRun", dry_run.query())],
    );

    // Allow re-creating an object that was saved with `get -o yaml`.
    let mut object = object.clone();
    if let Some(metadata) = object.get_mut("metadata") {
        metadata.remove("resourceVersion");
    }
    cx.request("POST", &path, Some((JSON, &object)), JSON)
}

/// Adds the last-applied annotation if `--save-config` is set.
pub(crate) fn save_config(args: &Args, object: &mut Json) {
    if args.is("save-config") {
        *object = remembered(object).1;
    }
}
