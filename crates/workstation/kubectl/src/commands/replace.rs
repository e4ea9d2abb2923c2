//! `kubectl replace`.

use super::recreate::Recreation;
use super::{Command, Outcome, apply, delete, get};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::JsonExt;
use crate::load::{self, DryRun, Loaded};
use crate::resource;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "replace",
    brief: "Replace a resource by file name or stdin",
    usage: "kubectl replace -f - [--force]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("filename").short('f'),
    switch("force"),
    switch("save-config"),
    text("grace-period"),
    text("timeout"),
    text("field-manager"),
    optional("cascade", "background"),
    optional("dry-run", "unchanged"),
    optional("validate", "strict"),
    text("output").short('o'),
    text("template"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let (objects, mut failures) = load::load(cx, args)?;
    if args.is("force") && dry_run != DryRun::No {
        return fail("--dry-run can not be used when --force is set");
    }
    if args.is("force") {
        return recreate(cx, args, objects, failures);
    }

    for loaded in &objects {
        let outcome = update(cx, args, loaded, dry_run)
            .and_then(|object| output::changed(&format, &object, &dry_run.note("replaced")));
        match outcome {
            Ok(text) => cx.print(&text),
            Err(failure) => failures.push(failure.when("replacing", &loaded.source)),
        }
    }
    get::end(cx, failures)
}

fn recreate(
    cx: &mut Cx<'_>,
    args: &Args,
    objects: Vec<Loaded>,
    mut failures: Vec<Failure>,
) -> Result<Outcome> {
    let mut recreation = Recreation::new(cx, args, "kubectl-replace", "replaced")?;
    for mut loaded in objects {
        apply::save_config(args, &mut loaded.object);
        let message = delete::deleted(loaded.kind, &loaded.namespace, &loaded.name, "deleted");
        match recreation.delete(cx, loaded.clone()) {
            Ok(true) => cx.print(&format!("{message}\n")),
            Ok(false) => {}
            Err(failure) => failures.push(failure.when("replacing", &loaded.source)),
        }
    }
    recreation.finish(cx, failures)
}

fn update(cx: &mut Cx<'_>, args: &Args, loaded: &Loaded, dry_run: DryRun) -> Result<api::Json> {
    let mut manifest = loaded.object.clone();
    apply::save_config(args, &mut manifest);
    if dry_run == DryRun::Client {
        return Ok(manifest);
    }

    let manager = args.text("field-manager").unwrap_or("kubectl-replace");
    let validation = load::validation(args)?;
    if manifest.text("metadata.resourceVersion").is_empty()
        && let Ok(current) = cx.get(&loaded.path()?)
    {
        // Some kinds require a resourceVersion on update, so use the current one.
        manifest.entry("metadata").set("resourceVersion", current.text("metadata.resourceVersion"));
    }

    let query =
        [("fieldManager", manager), ("fieldValidation", validation), ("dryRun", dry_run.query())];
    cx.put(&resource::with_query(&loaded.path()?, &query), &manifest)
}
