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
    let is_local = args.is("local");
    if is_local && (!args.words.is_empty() || !args.has_files()) {
        return fail(
            "you must specify resources by --filename when --local is set.\nExample resource \
             specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'",
        );
    }
    let (mut all, mut failures) = (Vec::new(), Vec::new());
    if args.has_files() {
        let (loaded, bad) = load::load(cx, args)?;
        failures = bad;
        for manifest in loaded {
            let path = manifest.path()?;
            let object = if is_local { Ok(manifest.object) } else { cx.get(&path) };
            match object {
                Ok(object) => all.push(Selected { kind: manifest.kind, path, object }),
                Err(failure) => failures.push(failure),
            }
        }
        return Ok((all, failures));
    }
    let selector = |flag: &str| args.text(flag).unwrap_or("").to_string();
    let (labels, fields) = (selector("selector"), selector("field-selector"));
    for target in resource::targets(cx, &args.words)? {
        let (kind, namespace) = (target.kind, cx.place.namespace.to_string());
        if let Some(name) = &target.name {
            let path = resource::path(&kind, &namespace, name)?;
            match cx.get(&path) {
                Ok(object) => all.push(Selected { kind, path, object }),
                Err(failure) => failures.push(failure),
            }
            continue;
        }
        if !args.is("all") && labels.is_empty() && fields.is_empty() {
            return fail("resource(s) were provided, but no name was specified");
        }
        let namespace = if args.is("all-namespaces") { String::new() } else { namespace };
        let query = [("labelSelector", labels.as_str()), ("fieldSelector", fields.as_str())];
        for object in cx.list(&kind, &namespace, &query)? {
            let meta = object.look("metadata");
            let path = resource::path(&kind, meta.text("namespace"), meta.text("name"))?;
            all.push(Selected { kind, path, object });
        }
    }
    Ok((all, failures))
}
