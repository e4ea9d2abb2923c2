//! `kubectl rollout history` and `undo`.

use api::Json;
use api::patch::strategic;

use super::targets;
use crate::commands::apply::LAST_APPLIED;
use crate::commands::{Outcome, get};
use crate::cx::{Cx, JSON_PATCH, STRATEGIC};
use crate::describe;
use crate::failure::{Failure, Result, fail, not_simulated};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object};
use crate::load::DryRun;
use crate::resource::{self, Target};
use crate::text::output::{self, Format};
use crate::text::tab::Tabs;

const REVISION: &str = "deployment.kubernetes.io/revision";
const CAUSE: &str = "kubernetes.io/change-cause";

/// One revision of a workload.
struct Revision {
    number: i64,
    cause: String,
    /// The Pod template, without the `pod-template-hash` label.
    template: Json,
    /// The Pod template with that label, for display.
    shown: Json,
    /// The patch that rolls back to this revision. Null for Deployments.
    patch: Json,
    /// The annotations of the ReplicaSet.
    annotations: Json,
}

pub(super) fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.words.is_empty() && !args.has_files() {
        return fail("required resource not specified");
    }
    if args.has("output") {
        return not_simulated(
            "--output is not supported for rollout history in the simulator; use --revision=N",
        );
    }

    let wanted = args.int("revision")?.unwrap_or(0);
    let mut failures = Vec::new();
    for target in targets(cx, args)? {
        match history(cx, &target, wanted) {
            Ok(text) => cx.print(&text),
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

/// Formats a workload's list of revisions, or the template of revision `wanted` if that is positive.
fn history(cx: &mut Cx<'_>, target: &Target, wanted: i64) -> Result<String> {
    let name = target.name.as_deref().unwrap_or("");
    if !matches!(target.kind.kind, "Deployment" | "DaemonSet" | "StatefulSet") {
        return fail(format!(
            "error retrieving history for \"{0}\", no visitor method exists for {{{1} {0}}}",
            target.kind.kind, target.kind.group
        ));
    }

    let namespace = cx.place.namespace.clone();
    let workload = cx.object(&target.kind, &namespace, name)?;
    let revisions = revisions(cx, target, &workload)?;
    let full_name = target.kind.named(name);

    if wanted > 0 {
        let Some(revision) = revisions.iter().find(|revision| revision.number == wanted) else {
            return fail("unable to find the specified revision");
        };
        let template = describe::template_raw(&revision.shown);
        return Ok(format!("{full_name} with revision #{wanted}\n{template}\n"));
    }

    if revisions.is_empty() {
        return Ok(format!("{full_name} \nNo rollout history found.\n"));
    }
    let mut text = String::from("REVISION\tCHANGE-CAUSE\n");
    for revision in &revisions {
        let cause = if revision.cause.is_empty() { "<none>" } else { &revision.cause };
        text.push_str(&format!("{}\t{cause}\n", revision.number));
    }
    Ok(format!("{full_name} \n{}\n", Tabs::describe().align(&text)))
}

/// Returns a workload's revisions, oldest first.
fn revisions(cx: &mut Cx<'_>, target: &Target, workload: &Json) -> Result<Vec<Revision>> {
    let uid = workload.text("metadata.uid").to_string();
    let is_owned = |item: &Json| item.controller().is_some_and(|owner| owner.text("uid") == uid);

    let is_deployment = target.kind.kind == "Deployment";
    let kind = resource::known(if is_deployment { "replicasets" } else { "controllerrevisions" });
    let namespace = cx.place.namespace.clone();
    let selector = crate::commands::logs::selector_of(workload);
    let items = cx.list(&kind, &namespace, &[("labelSelector", &selector)])?;

    let mut revisions: Vec<Revision> = items
        .iter()
        .filter(|item| is_owned(item))
        .filter_map(|item| match is_deployment {
            true => of_replica_set(item),
            false => of_controller_revision(item, workload, target),
        })
        .collect();
    base::sort::by_key(&mut revisions, |revision| revision.number);
    Ok(revisions)
}

fn annotation<'a>(item: &'a Json, key: &str) -> &'a str {
    item.look("metadata.annotations").get(key).and_then(Json::as_str).unwrap_or("")
}

fn of_replica_set(set: &Json) -> Option<Revision> {
    let mut shown = set.look("spec.template").clone();
    let cause = annotation(set, CAUSE).to_string();
    let mut template = shown.clone();
    if let Some(labels) = template.entry("metadata").get_mut("labels") {
        labels.remove("pod-template-hash");
    }
    if !cause.is_empty() {
        shown.entry("metadata").entry("annotations").set(CAUSE, cause.clone());
    }
    Some(Revision {
        number: annotation(set, REVISION).parse().ok()?,
        cause,
        template,
        shown,
        patch: Json::Null,
        annotations: set.look("metadata.annotations").clone(),
    })
}

fn of_controller_revision(item: &Json, workload: &Json, target: &Target) -> Option<Revision> {
    let patch = item.look("data").clone();
    let restored = strategic::apply(workload.clone(), patch.clone(), target.kind.0.schema).ok()?;
    let template = restored.look("spec.template").clone();
    let mut shown = template.clone();
    let cause = annotation(item, CAUSE).to_string();
    if !cause.is_empty() {
        shown.entry("metadata").entry("annotations").set(CAUSE, cause.clone());
    }
    Some(Revision {
        number: item.int("revision"),
        cause,
        template,
        shown,
        patch,
        annotations: Json::Null,
    })
}

pub(super) fn undo(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.words.is_empty() && !args.has_files() {
        return fail("required resource not specified");
    }

    let to_revision = args.int("to-revision")?.unwrap_or(0);
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;

    let mut failures = Vec::new();
    for target in targets(cx, args)? {
        let printed = roll_back(cx, &target, to_revision, dry_run).and_then(|text| {
            if format.is_table() {
                return Ok(text);
            }
            let namespace = cx.place.namespace.clone();
            let name = target.name.as_deref().unwrap_or("");
            output::changed(&format, &cx.object(&target.kind, &namespace, name)?, "")
        });
        match printed {
            Ok(text) => cx.print(&text),
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

/// Restores a revision, or the previous one if `to_revision` is 0. Returns the text to print.
fn roll_back(
    cx: &mut Cx<'_>,
    target: &Target,
    to_revision: i64,
    dry_run: DryRun,
) -> Result<String> {
    let name = target.name.as_deref().unwrap_or("");
    if !matches!(target.kind.kind, "Deployment" | "DaemonSet" | "StatefulSet") {
        return fail(format!("no rollbacker has been implemented for \"{}\"", target.kind.kind));
    }

    let namespace = cx.place.namespace.clone();
    let workload = cx.object(&target.kind, &namespace, name)?;
    if !annotation(&workload, LAST_APPLIED).is_empty() {
        cx.warn(&format!(
            "resource {}/{name} was previously managed with 'kubectl apply'. Rolling back will not \
             update the {LAST_APPLIED} annotation, which may cause unexpected behavior on future \
             'kubectl apply' operations. Consider using 'kubectl apply' with your previous \
             configuration file instead.",
            target.kind.plural
        ));
    }
    if workload.is("spec.paused") {
        return fail(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
        );
    }

    let revisions = revisions(cx, target, &workload)?;
    let found = match to_revision {
        0 if revisions.len() < 2 => {
            let kind = target.kind.kind.to_ascii_lowercase();
            return fail(format!("no rollout history found for {kind} \"{name}\""));
        }
        0 => revisions.get(revisions.len() - 2),
        number => revisions.iter().find(|revision| revision.number == number),
    };
    let Some(revision) = found else {
        return fail(format!("unable to find specified revision {to_revision} in history"));
    };
    let full_name = target.kind.named(name);
    if revision.template == *workload.look("spec.template") {
        return Ok(format!(
            "{full_name} skipped rollback (current template already matches revision {})\n",
            revision.number
        ));
    }

    if dry_run != DryRun::Client {
        let query = [("dryRun", dry_run.query())];
        let path = resource::with_query(&resource::path(&target.kind, &namespace, name)?, &query);
        let (content_type, patch) = match target.kind.kind {
            "Deployment" => (JSON_PATCH, deployment_patch(&workload, revision)),
            _ => (STRATEGIC, revision.patch.clone()),
        };
        cx.patch(&path, content_type, &patch).map_err(|failure| {
            Failure::Plain(format!(
                "failed restoring revision {}: {}",
                revision.number,
                failure.message()
            ))
        })?;
    }
    Ok(format!("{full_name} {}\n", dry_run.note("rolled back")))
}

/// Builds the patch that restores a revision's template and annotations, except those that the
/// Deployment controller manages.
fn deployment_patch(workload: &Json, revision: &Revision) -> Json {
    const CONTROLLER_ANNOTATIONS: &[&str] = &[
        LAST_APPLIED,
        REVISION,
        "deployment.kubernetes.io/revision-history",
        "deployment.kubernetes.io/desired-replicas",
        "deployment.kubernetes.io/max-replicas",
        "deprecated.deployment.rollback.to",
    ];

    let mut annotations = Json::object();
    for (key, value) in workload.look("metadata.annotations").fields() {
        if CONTROLLER_ANNOTATIONS.contains(&key.as_str()) {
            annotations.set(key.clone(), value.clone());
        }
    }
    for (key, value) in revision.annotations.fields() {
        if !CONTROLLER_ANNOTATIONS.contains(&key.as_str()) {
            annotations.set(key.clone(), value.clone());
        }
    }

    let replace = |path: &str, value: Json| {
        object([("op", "replace".into()), ("path", path.into()), ("value", value)])
    };
    Json::Array(vec![
        replace("/spec/template", revision.template.clone()),
        replace("/metadata/annotations", annotations),
    ])
}
