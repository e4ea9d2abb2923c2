//! `kubectl apply --prune`: deletes previously applied objects that are no longer in the manifests.
//!
//! Known deviations:
//! - No `--prune-allowlist` or `--applyset`.

use api::Json;

use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object};
use crate::load::DryRun;
use crate::resource;
use crate::text::output::{self, Format};

use super::apply::LAST_APPLIED;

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

/// Deletes objects that `kubectl apply` created in the namespaces of `applied` and that aren't in
/// `applied`.
pub(super) fn prune(cx: &mut Cx<'_>, args: &Args, applied: &[Json], dry_run: DryRun) -> Result<()> {
    let format = Format::of(args)?;
    let mut places: Vec<&str> =
        applied.iter().map(|manifest| manifest.text("metadata.namespace")).collect();
    places.retain(|place| !place.is_empty());
    base::sort::naturally(&mut places);
    places.dedup();
    let query = [("labelSelector", args.text("selector").unwrap_or(""))];
    for word in KINDS {
        let kind = resource::known(word);
        let namespaces = if kind.namespaced { &places[..] } else { &[""][..] };
        for place in namespaces {
            for found in cx.list(&kind, place, &query)? {
                let is_applied = found.look("metadata.annotations").get(LAST_APPLIED).is_some();
                let uid = found.text("metadata.uid");
                if !is_applied
                    || applied.iter().any(|manifest| manifest.text("metadata.uid") == uid)
                {
                    continue;
                }
                if dry_run != DryRun::Client {
                    let mut options = object([("propagationPolicy", "Background".into())]);
                    if dry_run == DryRun::Server {
                        options.set("dryRun", Json::Array(vec!["All".into()]));
                    }
                    let path = resource::path(&kind, place, found.text("metadata.name"));
                    cx.delete(&path, &options)?;
                }
                let text = output::changed(&format, &found, &dry_run.note("pruned"))?;
                cx.print(&text);
            }
        }
    }
    Ok(())
}
