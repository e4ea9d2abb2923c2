//! `kubectl apply`, client-side and server-side.
//!
//! Known deviations:
//! - No `edit-last-applied`.
//! - `--force` doesn't restore the old object if the new one is rejected too.

use api::Json;
use api::patch;

use super::recreate::Recreation;
use super::{Command, Outcome, get, prune};
use crate::custom;
use crate::cx::{APPLY, Cx, JSON, MERGE, STRATEGIC};
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::JsonExt;
use crate::load::{self, DryRun, Loaded};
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
    let (objects, mut failures) = load::load(cx, args)?;
    let mut recreation = Recreation::new(cx, args, "kubectl-client-side-apply", "configured")?;
    let mut applied = Vec::new();
    for loaded in &objects {
        let outcome = if args.is("server-side") {
            server_side(cx, args, loaded, dry_run, validation)
        } else {
            client_side(cx, args, loaded, dry_run, validation)
        };

        // Only a patch can be forced, so the object must exist.
        let is_rejected =
            outcome.as_ref().is_err_and(|why| why.is("Invalid") || why.is("Conflict"));
        if is_rejected
            && args.is("force")
            && dry_run == DryRun::No
            && cx.get(&loaded.path()?).is_ok()
        {
            let manifest = Loaded { object: remembered(&loaded.object).1, ..loaded.clone() };
            failures.extend(recreation.delete(cx, manifest).err());
            continue;
        }

        let text = outcome.and_then(|(object, what)| {
            let text = output::changed(&format, &object, &what);
            applied.push(object);
            text
        });
        match text {
            Ok(text) => cx.print(&text),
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
        let last_applied =
            object.look("metadata.annotations").get(LAST_APPLIED).and_then(Json::as_str);
        // Upstream intends to report a missing annotation, but prints nothing.
        let Some(last_applied) = last_applied.and_then(|text| Json::parse(text.as_bytes()).ok())
        else {
            continue;
        };
        cx.print(&output::document(&last_applied, args.text("output") != Some("json")));
    }
    Ok(Outcome::Done)
}

/// Implements `apply set-last-applied`, which updates the annotation without applying the manifest.
fn set_last_applied(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let (format, dry_run) = (Format::of(args)?, DryRun::of(args)?);
    let (objects, mut failures) = load::load(cx, args)?;
    for loaded in &objects {
        let (bare, _) = remembered(&loaded.object);
        let mut patch = Json::object();
        patch.entry("metadata").entry("annotations").set(LAST_APPLIED, format!("{bare}\n"));
        let path = resource::with_query(&loaded.path()?, &[("dryRun", dry_run.query())]);
        let changed = cx.get(&loaded.path()?).and_then(|current| {
            let is_new = current.look("metadata.annotations").get(LAST_APPLIED).is_none();
            if is_new && !args.is("create-annotation") {
                return fail(format!(
                    "no last-applied-configuration annotation found on resource: {}, to create the \
                     annotation, run the command with --create-annotation",
                    loaded.name
                ));
            }
            if dry_run == DryRun::Client { Ok(current) } else { cx.patch(&path, MERGE, &patch) }
        });
        match changed
            .and_then(|object| output::changed(&format, &object, &dry_run.note("configured")))
        {
            Ok(text) => cx.print(&text),
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

fn server_side(
    cx: &mut Cx<'_>,
    args: &Args,
    loaded: &Loaded,
    dry_run: DryRun,
    validation: &str,
) -> Result<(Json, String)> {
    let path = resource::with_query(
        &loaded.path()?,
        &[
            ("fieldManager", args.text("field-manager").unwrap_or("kubectl")),
            ("fieldValidation", validation),
            ("force", if args.is("force-conflicts") { "true" } else { "false" }),
            ("dryRun", dry_run.query()),
        ],
    );
    let object = cx.patch(&path, APPLY, &loaded.object).map_err(|failure| {
        if !failure.is("Conflict") {
            return failure;
        }
        Failure::Plain(format!(
            "{}\nPlease review the fields above--they currently have other managers. Here\nare the \
             ways you can resolve this warning:\n* If you intend to manage all of these fields, \
             please re-run the apply\n  command with the `--force-conflicts` flag.\n* If you do not \
             intend to manage all of the fields, please edit your\n  manifest to remove references \
             to the fields that should keep their\n  current managers.\n* You may co-own fields by \
             updating your manifest to match the existing\n  value; in this case, you'll become the \
             manager if the other manager(s)\n  stop managing the field (remove it from their \
             configuration).\nSee https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts",
            failure.message()
        ))
    })?;
    Ok((object, dry_run.note("serverside-applied")))
}

fn client_side(
    cx: &mut Cx<'_>,
    args: &Args,
    loaded: &Loaded,
    dry_run: DryRun,
    validation: &str,
) -> Result<(Json, String)> {
    let source = &loaded.source;
    let (_, applied) = remembered(&loaded.object);
    if loaded.name.is_empty() {
        return fail(format!(
            "error when retrieving current configuration of:\nResource: \"{}, Resource={}\", \
             GroupVersionKind: \"{}, Kind={}\"\nName: \"\", Namespace: \"{}\"\nfrom \
             for: \"{source}\": resource name may not be empty",
            loaded.kind.api_version(),
            loaded.kind.plural,
            loaded.kind.api_version(),
            loaded.kind.kind,
            loaded.namespace
        ));
    }
    let manager = args.text("field-manager").unwrap_or("kubectl-client-side-apply");
    let query =
        [("fieldManager", manager), ("fieldValidation", validation), ("dryRun", dry_run.query())];
    let current = match cx.get(&loaded.path()?) {
        Ok(current) => current,
        Err(failure) if failure.is_not_found() => {
            if dry_run == DryRun::Client {
                return Ok((applied, dry_run.note("created")));
            }
            let created = create(cx, &loaded.collection(), &applied, manager, dry_run, validation);
            let created = created.map_err(|f| f.when("creating", source))?;
            return Ok((created, dry_run.note("created")));
        }
        Err(failure) => return Err(failure),
    };
    let original = current.look("metadata.annotations").get(LAST_APPLIED).and_then(Json::as_str);
    if original.is_none() && dry_run != DryRun::Client {
        cx.warn(&format!(
            "resource {} is missing the {LAST_APPLIED} annotation which is required by kubectl \
             apply. kubectl apply should only be used on resources created declaratively by either \
             kubectl create --save-config or kubectl apply. The missing annotation will be patched \
             automatically.",
            slashed(loaded)
        ));
    }
    let original = original.and_then(|text| Json::parse(text.as_bytes()).ok());
    let patch = three_way(loaded, original.unwrap_or_else(Json::object), &applied, &current)?;
    if patch.fields().is_empty() {
        return Ok((current, dry_run.note("unchanged")));
    }
    if dry_run == DryRun::Client {
        return Ok((current, dry_run.note("configured")));
    }
    let path = resource::with_query(&loaded.path()?, &query);
    let patched = cx.patch(&path, patch_type(loaded), &patch).map_err(|f| {
        let text = format!(
            "error when applying patch:\n{patch}\nto:\nResource: \"{}\", GroupVersionKind: \
             \"{}\"\nName: \"{}\", Namespace: \"{}\"\nfor: \"{source}\": ",
            resource_words(loaded),
            kind_words(loaded),
            loaded.name,
            loaded.namespace
        );
        let when = f.clone().when("patching", source);
        match f {
            Failure::Status(mut status) => {
                status.set("message", text + &when.message());
                Failure::Status(status)
            }
            other => other,
        }
    })?;
    Ok((patched, dry_run.note("configured")))
}

fn resource_words(loaded: &Loaded) -> String {
    format!("{}, Resource={}", group_version(loaded), loaded.kind.plural)
}

fn kind_words(loaded: &Loaded) -> String {
    format!("{}, Kind={}", group_version(loaded), loaded.kind.kind)
}

/// Returns the group and version, such as `apps/v1`, or `/v1` for the core group.
fn group_version(loaded: &Loaded) -> String {
    format!("{}/{}", loaded.kind.group, loaded.kind.version)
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
