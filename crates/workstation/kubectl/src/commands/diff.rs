//! `kubectl diff`: shows what applying a manifest would change.
//!
//! Known deviations:
//! - It uses a built-in unified diff, limited to 4,000 lines of YAML per object.

use api::Json;
use shell::tools::unified;

use super::{Command, Outcome, apply};
use crate::cx::{APPLY, Cx};
use crate::failure::{Failure, Result, fail_with};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::JsonExt;
use crate::load::{self, Loaded};
use crate::report::ErrorKind;
use crate::resource;
use crate::text::output;

pub(crate) const COMMAND: Command = Command {
    name: "diff",
    brief: "Diff the live version against a would-be applied version",
    usage: "kubectl diff -f - [--server-side]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("filename").short('f'),
    switch("server-side"),
    switch("force-conflicts"),
    switch("show-managed-fields"),
    text("field-manager"),
    text("concurrency"),
    text("selector").short('l'),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let (objects, mut failures) = load::load(cx, args)?;
    if !failures.is_empty() {
        return Err(failures.remove(0));
    }

    let mut differs = false;
    for loaded in &objects {
        let hunks = compare(cx, args, loaded)?;
        if hunks.is_empty() {
            continue;
        }

        let Loaded { kind, namespace, name, .. } = loaded;
        let version = kind.api_version().replace('/', ".");
        let file = format!("{version}.{}.{namespace}.{name}", kind.kind);
        cx.print(&format!(
            "diff -u -N LIVE/{file} MERGED/{file}\n--- LIVE/{file}\n+++ MERGED/{file}\n{hunks}"
        ));
        differs = true;
    }

    if differs { Err(Failure::Code(1)) } else { Ok(Outcome::Done) }
}

/// Returns the unified diff from the live object to the result of applying its manifest.
fn compare(cx: &mut Cx<'_>, args: &Args, loaded: &Loaded) -> Result<String> {
    let live = match cx.get(&loaded.path()?) {
        Ok(live) => Some(live),
        Err(failure) if failure.is_not_found() => None,
        Err(failure) => return Err(failure),
    };
    let merged = merged(cx, args, loaded, live.as_ref())?;

    let before = live.map(|live| to_yaml(args, live)).unwrap_or_default();
    match unified(&before, &to_yaml(args, merged)) {
        Some(hunks) => Ok(hunks),
        None => fail_with(
            ErrorKind::NotSimulated,
            "the objects are too large to compare in the simulator",
        ),
    }
}

fn to_yaml(args: &Args, mut object: Json) -> String {
    if !args.is("show-managed-fields") {
        output::without_managed_fields(&mut object);
    }
    output::document(&object, true)
}

/// Returns the object that would result from applying the manifest.
fn merged(cx: &mut Cx<'_>, args: &Args, loaded: &Loaded, live: Option<&Json>) -> Result<Json> {
    let manager = args.text("field-manager");
    if args.is("server-side") {
        let force = if args.is("force-conflicts") { "true" } else { "false" };
        let query =
            [("dryRun", "All"), ("fieldManager", manager.unwrap_or("kubectl")), ("force", force)];
        return cx.patch(&resource::with_query(&loaded.path()?, &query), APPLY, &loaded.object);
    }

    let query =
        [("dryRun", "All"), ("fieldManager", manager.unwrap_or("kubectl-client-side-apply"))];
    let Some(live) = live else {
        return cx.post(&resource::with_query(&loaded.collection(), &query), &loaded.object);
    };

    // The last-applied annotation stays as it is, so that the diff doesn't repeat the manifest.
    let (manifest, _) = apply::remembered(&loaded.object);
    let original = apply::last_applied(live).unwrap_or_else(Json::object);
    let mut patch = apply::three_way(loaded, original, &manifest, live)?;
    if patch.fields().is_empty() {
        return Ok(live.clone());
    }

    patch.entry("metadata").set("resourceVersion", live.text("metadata.resourceVersion"));
    let path = resource::with_query(&loaded.path()?, &query);
    cx.patch(&path, apply::patch_type(loaded), &patch)
}
