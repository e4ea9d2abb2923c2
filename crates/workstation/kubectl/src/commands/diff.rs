//! `kubectl diff`: shows what applying a manifest would change.
//!
//! Known deviations:
//! - It uses a built-in unified diff, limited to 4,000 lines of YAML per object.

use api::Json;
use shell::tools::unified;

use super::{Command, Outcome, apply};
use crate::cx::{APPLY, Cx};
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::JsonExt;
use crate::load::{self, Loaded};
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
        let live = match cx.get(&loaded.path()?) {
            Ok(live) => Some(live),
            Err(failure) if failure.is_not_found() => None,
            Err(failure) => return Err(failure),
        };
        let merged = merged(cx, args, loaded, live.as_ref())?;
        let name = format!(
            "{}.{}.{}.{}",
            loaded.kind.api_version().replace('/', "."),
            loaded.kind.kind,
            loaded.namespace,
            loaded.name
        );
        let yaml = |object: Option<&Json>| {
            object.map_or(String::new(), |object| {
                let mut object = object.clone();
                if !args.is("show-managed-fields") {
                    output::without_managed_fields(&mut object);
                }
                output::document(&object, true)
            })
        };
        let Some(text) = unified(&yaml(live.as_ref()), &yaml(Some(&merged))) else {
            return fail("the objects are too large to compare in the simulator");
        };
        if text.is_empty() {
            continue;
        }
        differs = true;
        cx.print(&format!(
            "diff -u -N LIVE/{name} MERGED/{name}\n--- LIVE/{name}\n+++ MERGED/{name}\n{text}"
        ));
    }
    if differs { Err(Failure::Code(1)) } else { Ok(Outcome::Done) }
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
    let (_, applied) = apply::remembered(&loaded.object);
    let Some(live) = live else {
        return cx.post(&resource::with_query(&loaded.collection(), &query), &applied);
    };
    let annotations = live.look("metadata.annotations");
    let original = annotations.get(apply::LAST_APPLIED).and_then(Json::as_str);
    let original = original.and_then(|text| Json::parse(text.as_bytes()).ok());
    let original = original.unwrap_or_else(Json::object);
    let patch = apply::three_way(loaded, original, &applied, live)?;
    if patch.fields().is_empty() {
        return Ok(live.clone());
    }
    let path = resource::with_query(&loaded.path()?, &query);
    cx.patch(&path, apply::patch_type(loaded), &patch)
}
