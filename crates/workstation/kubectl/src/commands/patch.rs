//! `kubectl patch`.

use api::{Json, patch};

use super::selected::{Selected, selected};
use super::{Command, Outcome, get};
use crate::custom;
use crate::cx::{Cx, JSON_PATCH, MERGE, STRATEGIC};
use crate::failure::{Failure, Result, fail, missing_file};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::load::DryRun;
use crate::resource::{self, Kind};
use crate::secrets;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "patch",
    brief: "Update fields of a resource",
    usage: "kubectl patch TYPE NAME -p PATCH [--type=strategic|merge|json] [--subresource=status|scale]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("patch").short('p'),
    text("patch-file"),
    text("type"),
    text("subresource"),
    text("filename").short('f'),
    text("field-manager"),
    switch("local"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let patch = Patch::of(cx, args)?;

    // The patch isn't sent in a dry run, or if the Secret can't be read.
    let target = args.words.first().and_then(|word| word.split('/').next()).unwrap_or_default();
    if resource::kind_named(target, []).is_some_and(|kind| kind.kind == "Secret") {
        cx.server.note_secret(secrets::in_body("", &patch.body));
    }

    let (objects, mut failures) = selected(cx, args)?;
    for selected in objects {
        match patch.apply(cx, args, selected, dry_run) {
            Ok(Patched { before, after }) => {
                cx.note_manifest(&after);
                // Unlike other commands, this doesn't say that it was a dry run.
                let result = if before == after { "patched (no change)" } else { "patched" };
                let text = output::changed(&format, &after, result)?;
                cx.print(&text);
            }
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

/// The patch that the flags describe.
struct Patch {
    content_type: &'static str,
    /// The patch as JSON text. The server reports any syntax error in it.
    body: String,
}

/// An object before and after a patch.
struct Patched {
    before: Json,
    after: Json,
}

impl Patch {
    fn of(cx: &mut Cx<'_>, args: &Args) -> Result<Patch> {
        let text = patch_text(cx, args)?;
        let content_type = match args.text("type").map(str::to_ascii_lowercase).as_deref() {
            None | Some("strategic") => STRATEGIC,
            Some("merge") => MERGE,
            Some("json") => JSON_PATCH,
            Some(other) => {
                return fail(format!(
                    "--type must be one of [json merge strategic], not \"{other}\""
                ));
            }
        };
        Ok(Patch { content_type, body: to_json(&text)? })
    }

    /// Patches an object, or its `--subresource`.
    fn apply(
        &self,
        cx: &mut Cx<'_>,
        args: &Args,
        selected: Selected,
        dry_run: DryRun,
    ) -> Result<Patched> {
        let Selected { kind, mut path, object: mut before } = selected;
        if let Some(subresource) = args.text("subresource") {
            path = format!("{path}/{subresource}");
            before = cx.get(&path)?;
        }

        let after = if dry_run == DryRun::Client || args.is("local") {
            let Ok(patch) = Json::parse(self.body.as_bytes()) else {
                return fail("unable to parse the patch");
            };
            locally(kind, before.clone(), self.content_type, patch)?
        } else {
            let manager = args.text("field-manager").unwrap_or("kubectl-patch");
            let query = [("fieldManager", manager), ("dryRun", dry_run.query())];
            let path = resource::with_query(&path, &query);
            let patched = cx.send("PATCH", &path, self.content_type, self.body.as_bytes())?;
            cx.record_cause(&path, patched)
        };
        Ok(Patched { before, after })
    }
}

/// Returns the text of `--patch` or `--patch-file`.
fn patch_text(cx: &mut Cx<'_>, args: &Args) -> Result<String> {
    match (args.text("patch"), args.text("patch-file")) {
        (Some(_), Some(_)) => fail("cannot specify --patch and --patch-file together"),
        (Some(text), None) => Ok(text.to_string()),
        (None, Some(path)) => match cx.server.file(path) {
            Some(text) => Ok(text),
            None => missing_file(
                path,
                format!("unable to read patch file: open {path}: no such file or directory"),
            ),
        },
        (None, None) => {
            fail("must specify --patch or --patch-file containing the contents of the patch")
        }
    }
}

/// Applies a patch on the client, without contacting the server.
pub(super) fn locally(kind: Kind, object: Json, content_type: &str, patch: Json) -> Result<Json> {
    let patched = match content_type {
        JSON_PATCH => patch::json_patch::apply(&object, &patch),
        STRATEGIC if !custom::is_custom(kind) => {
            patch::strategic::apply(object, patch, kind.schema)
        }
        _ => patch::merge::apply(object, &patch),
    };
    patched.map_err(|error| Failure::Plain(error.to_string()))
}

/// Converts a YAML patch to JSON. JSON is passed through unchanged.
fn to_json(text: &str) -> Result<String> {
    if text.trim_start().starts_with(['{', '[']) {
        return Ok(text.to_string());
    }
    match manifest::parse(text) {
        Ok(documents) if documents.len() == 1 => Ok(documents[0].value.to_string()),
        Ok(_) => fail(format!("unable to parse {text:?}: one document is expected")),
        Err(error) => fail(format!("unable to parse {text:?}: {error}")),
    }
}
