//! `kubectl apply --server-side`, and the migration of an object from client-side apply.
//!
//! Upstream: client-go's `util/csaupgrade`.
//!
//! Known deviations:
//! - A migration that meets a conflict isn't retried until the next apply.

use api::Json;

use super::LAST_APPLIED;
use crate::cx::{APPLY, Cx, JSON_PATCH};
use crate::failure::{Result, fail_with};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object};
use crate::load::{DryRun, Loaded};
use crate::report::Change;
use crate::resource;

const DEFAULT_MANAGER: &str = "kubectl";

/// What kubectl prints after the conflicts of a server-side apply.
const CONFLICT_ADVICE: &str = "\
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the `--force-conflicts` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts";

/// The requests about one object.
struct Target<'a> {
    path: String,
    manager: &'a str,
    validation: &'a str,
    dry_run: DryRun,
}

impl Target<'_> {
    fn path_for(&self, manager: &str) -> String {
        let query = [
            ("fieldManager", manager),
            ("fieldValidation", self.validation),
            ("dryRun", self.dry_run.query()),
        ];
        resource::with_query(&self.path, &query)
    }
}

/// Applies one object on the server, and returns the result.
pub(super) fn apply(
    cx: &mut Cx<'_>,
    args: &Args,
    loaded: &Loaded,
    dry_run: DryRun,
    validation: &str,
) -> Result<(Json, Change)> {
    let manager = args.text("field-manager").unwrap_or(DEFAULT_MANAGER);
    let target = Target { path: loaded.path()?, manager, validation, dry_run };
    let force = if args.is("force-conflicts") { "true" } else { "false" };
    let path = resource::with_query(&target.path_for(manager), &[("force", force)]);

    let mut applied = match cx.patch(&path, APPLY, &loaded.object) {
        Err(failure) if failure.is("Conflict") => {
            return fail_with(failure.kind(), format!("{}\n{CONFLICT_ADVICE}", failure.message()));
        }
        result => result?,
    };

    // Applying again removes the fields that only client-side apply had set.
    if migrate(cx, &target, &applied) {
        match cx.patch(&path, APPLY, &loaded.object) {
            Ok(object) => applied = object,
            Err(failure) => {
                let action = "re-apply configuration after performing Server-Side Apply migration";
                warn(cx, &format!("failed to {action}"), &failure.message());
            }
        }
    }
    Ok((applied, Change::ServerSideApplied))
}

/// Gives the fields of client-side apply to the server-side manager. Returns whether there were any.
fn migrate(cx: &mut Cx<'_>, target: &Target<'_>, applied: &Json) -> bool {
    let live = match keep_last_applied(cx, target, applied) {
        Ok(live) => live,
        Err(failure) => {
            let problem = format!("failed to migrate {LAST_APPLIED} for Server-Side Apply");
            warn(cx, &problem, &failure.message());
            return false;
        }
    };

    let entries = live.list("metadata.managedFields");
    let upgraded = upgraded(entries, target.manager);
    if upgraded == entries {
        return false;
    }

    let replace = |path: &str, value: Json| {
        object([("op", "replace".into()), ("path", path.into()), ("value", value)])
    };
    let patch = Json::Array(vec![
        replace("/metadata/managedFields", Json::Array(upgraded)),
        replace("/metadata/resourceVersion", live.text("metadata.resourceVersion").into()),
    ]);
    let result = cx.patch(&target.path_for(target.manager), JSON_PATCH, &patch);
    if let Err(failure) = &result {
        let problem = "server rejected managed fields migration to Server-Side Apply";
        warn(cx, problem, &failure.message());
    }
    result.is_ok()
}

fn warn(cx: &mut Cx<'_>, problem: &str, cause: &str) {
    cx.warn(&format!(
        "{problem}. This is non-fatal and will be retried next time you apply. Error: {cause}"
    ));
}

/// Gives the last-applied annotation a manager of its own, so that it outlasts the migration and
/// client-side apply still works. Returns the object as it is afterwards.
fn keep_last_applied(cx: &mut Cx<'_>, target: &Target<'_>, live: &Json) -> Result<Json> {
    let Some(annotation) = live.look("metadata.annotations").get(LAST_APPLIED) else {
        return Ok(live.clone());
    };
    let entries = live.list("metadata.managedFields");
    let is_kept = entries.iter().any(|entry| owns_last_applied(entry, "Apply"));
    if is_kept || target.manager != DEFAULT_MANAGER {
        return Ok(live.clone());
    }

    let mut metadata = object([
        ("annotations", object([(LAST_APPLIED, annotation.clone())])),
        ("name", live.text("metadata.name").into()),
    ]);
    if live.has("metadata.namespace") {
        metadata.set("namespace", live.text("metadata.namespace"));
    }
    let manifest = object([
        ("apiVersion", live.text("apiVersion").into()),
        ("kind", live.text("kind").into()),
        ("metadata", metadata),
    ]);
    let path = target.path_for("kubectl-last-applied");
    cx.send("PATCH", &path, APPLY, manifest.to_string().as_bytes())
}

fn owns_last_applied(entry: &Json, operation: &str) -> bool {
    let annotations = entry.look("fieldsV1.f:metadata.f:annotations");
    entry.text("operation") == operation && annotations.get(&format!("f:{LAST_APPLIED}")).is_some()
}

/// Returns `managedFields` with the entries of client-side apply merged into that of `manager`.
fn upgraded(entries: &[Json], manager: &str) -> Vec<Json> {
    let (client_side, mut kept): (Vec<Json>, Vec<Json>) =
        entries.iter().cloned().partition(|entry| owns_last_applied(entry, "Update"));

    for mut old in client_side {
        let own = kept.iter_mut().find(|entry| {
            entry.text("manager") == manager
                && entry.text("operation") == "Apply"
                && !entry.has("subresource")
        });
        match own {
            // Another version's fields may have other names.
            Some(own) if own.text("apiVersion") != old.text("apiVersion") => {}
            Some(own) => add_fields(own.entry("fieldsV1"), old.look("fieldsV1")),
            None => {
                old.set("manager", manager);
                old.set("operation", "Apply");
                kept.push(old);
            }
        }
    }
    kept
}

/// Adds one set of fields to another. A field is in a set if it has no children, or the child `.`.
fn add_fields(set: &mut Json, other: &Json) {
    for (key, added) in other.fields() {
        let Some(existing) = set.get_mut(key) else {
            set.set(key.clone(), added.clone());
            continue;
        };

        let needs_dot = existing.fields().is_empty() != added.fields().is_empty();
        add_fields(existing, added);
        if needs_dot {
            existing.set(".", Json::object());
        }
    }
}
