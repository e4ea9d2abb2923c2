//! `kubectl apply --prune`: deletes previously applied objects that are no longer in the manifests.
//!
//! Known deviations:
//! - No `--applyset`.

use api::Json;

use crate::custom;
use crate::cx::Cx;
use crate::failure::{Result, fail, fail_with};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object};
use crate::load::DryRun;
use crate::report::ErrorKind;
use crate::resource::{self, Kind};
use crate::text::output::{self, Format};

use super::apply::LAST_APPLIED;
use super::delete;

/// The kinds to prune, namespaced ones first.
const KINDS: [&str; 16] = [
    "configmaps",
    "endpoints",
    "pods",
    "replicationcontrollers",
    "secrets",
    "services",
    "jobs",
    "cronjobs",
    "ingresses",
    "daemonsets",
    "deployments",
    "replicasets",
    "statefulsets",
    "persistentvolumeclaims",
    "namespaces",
    "persistentvolumes",
];

/// Checks that the flags say which objects may be pruned.
pub(super) fn check(args: &Args) -> Result<()> {
    match (args.is("all"), args.has("selector")) {
        (true, true) => fail("cannot set --all and --selector at the same time"),
        (false, false) => fail(
            "all resources selected for prune without explicitly passing --all. To prune all \
             resources, pass the --all flag. If you did not mean to prune all resources, specify a \
             label selector",
        ),
        _ => Ok(()),
    }
}

/// Returns the kinds to prune: those in `--prune-allowlist`, or the default ones.
fn kinds(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<Kind>> {
    if !args.has("prune-allowlist") {
        cx.log_warning(
            "prune.go",
            "Deprecated: kubectl apply will no longer prune non-namespaced resources by default when \
             used with the --namespace flag in a future release. To preserve the current behaviour, \
             list the resources you want to target explicitly in the --prune-allowlist flag.",
        );
        return Ok(KINDS.map(resource::known).to_vec());
    }

    let mut kinds = Vec::new();
    for entry in args.all("prune-allowlist") {
        let [group, version, name] = entry.split('/').collect::<Vec<_>>()[..] else {
            return fail(format!(
                "invalid GroupVersionKind format: {entry}, please follow <group/version/kind>"
            ));
        };
        let api_version =
            if group == "core" { version.into() } else { format!("{group}/{version}") };
        match custom::of_object(cx, &api_version, name) {
            Some(kind) => kinds.push(kind),
            None => {
                let message = format!("no matches for kind {name:?} in version {api_version:?}");
                let kind =
                    ErrorKind::UnknownKind { api_version: api_version.into(), kind: name.into() };
                return fail_with(kind, message);
            }
        }
    }
    Ok(kinds)
}

/// Deletes objects that `kubectl apply` created in the namespaces of `applied` and that aren't in
/// `applied`.
pub(super) fn prune(cx: &mut Cx<'_>, args: &Args, applied: &[Json], dry_run: DryRun) -> Result<()> {
    let format = Format::of(args)?;
    let mut namespaces: Vec<&str> =
        applied.iter().map(|manifest| manifest.text("metadata.namespace")).collect();
    namespaces.retain(|namespace| !namespace.is_empty());
    base::sort::naturally(&mut namespaces);
    namespaces.dedup();

    let query = [("labelSelector", args.text("selector").unwrap_or(""))];
    for kind in kinds(cx, args)? {
        let scopes = if kind.namespaced { &namespaces[..] } else { &[""][..] };
        for namespace in scopes {
            for live in cx.list(&kind, namespace, &query)? {
                if !is_obsolete(&live, applied) {
                    continue;
                }

                if dry_run != DryRun::Client {
                    let options = delete_options(args, dry_run)?;
                    let path = resource::path(&kind, namespace, live.text("metadata.name"))?;
                    cx.delete(&path, &options)?;
                }
                let text = output::changed(&format, &live, &dry_run.note("pruned"))?;
                cx.print(&text);
            }
        }
    }
    Ok(())
}

/// Returns whether an earlier `kubectl apply` wrote an object, but this one didn't.
fn is_obsolete(live: &Json, applied: &[Json]) -> bool {
    let uid = live.text("metadata.uid");
    live.look("metadata.annotations").get(LAST_APPLIED).is_some()
        && !applied.iter().any(|manifest| manifest.text("metadata.uid") == uid)
}

fn delete_options(args: &Args, dry_run: DryRun) -> Result<Json> {
    let mut options = object([("propagationPolicy", delete::propagation(args)?.into())]);
    if let Some(seconds) = args.int("grace-period")?.filter(|seconds| *seconds >= 0) {
        options.set("gracePeriodSeconds", seconds);
    }
    if dry_run == DryRun::Server {
        options.set("dryRun", Json::Array(vec!["All".into()]));
    }
    Ok(options)
}
