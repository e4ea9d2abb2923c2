//! Loads the objects that a command modifies, from the server or, with `--local`, from files.

use api::Json;

use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::Args;
use crate::json_ext::JsonExt;
use crate::load;
use crate::resource::{self, Kind};

/// An object to modify, in its current state.
pub(super) struct Selected {
    pub kind: Kind,
    pub path: String,
    pub object: Json,
}

/// Loads the objects selected by arguments, a selector or files. Also returns the errors for those
/// that are missing.
pub(super) fn selected(cx: &mut Cx<'_>, args: &Args) -> Result<(Vec<Selected>, Vec<Failure>)> {
    if args.is("all") && args.has("selector") {
        return fail("cannot set --all and --selector at the same time");
    }
    if args.is("local") && (!args.words.is_empty() || !args.has_files()) {
        return fail(
            "you must specify resources by --filename when --local is set.\nExample resource \
             specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'",
        );
    }

    if args.has_files() { from_files(cx, args) } else { from_arguments(cx, args) }
}

fn from_files(cx: &mut Cx<'_>, args: &Args) -> Result<(Vec<Selected>, Vec<Failure>)> {
    let (manifests, mut failures) = load::load(cx, args)?;
    let mut objects = Vec::new();
    for manifest in manifests {
        let path = manifest.path()?;
        let object = if args.is("local") { Ok(manifest.object) } else { cx.get(&path) };
        match object {
            Ok(object) => objects.push(Selected { kind: manifest.kind, path, object }),
            Err(failure) => failures.push(failure),
        }
    }
    Ok((objects, failures))
}

fn from_arguments(cx: &mut Cx<'_>, args: &Args) -> Result<(Vec<Selected>, Vec<Failure>)> {
    let labels = args.text("selector").unwrap_or("");
    let fields = args.text("field-selector").unwrap_or("");

    let mut objects = Vec::new();
    let mut failures = Vec::new();
    for target in resource::targets(cx, &args.words)? {
        let kind = target.kind;
        let namespace = cx.place.namespace.to_string();
        if let Some(name) = &target.name {
            let path = resource::path(&kind, &namespace, name)?;
            match cx.get(&path) {
                Ok(object) => objects.push(Selected { kind, path, object }),
                Err(failure) => failures.push(failure),
            }
            continue;
        }

        if !args.is("all") && labels.is_empty() && fields.is_empty() {
            return fail("resource(s) were provided, but no name was specified");
        }
        let namespace = if args.is("all-namespaces") { String::new() } else { namespace };
        let query = [("labelSelector", labels), ("fieldSelector", fields)];
        for object in cx.list(&kind, &namespace, &query)? {
            let meta = object.look("metadata");
            let path = resource::path(&kind, meta.text("namespace"), meta.text("name"))?;
            objects.push(Selected { kind, path, object });
        }
    }
    Ok((objects, failures))
}
