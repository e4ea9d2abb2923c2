//! `kubectl rollout restart`, `pause` and `resume`.

use api::Json;
use api::time::Time;

use super::targets;
use crate::commands::{Outcome, get};
use crate::cx::{Cx, STRATEGIC};
use crate::failure::{Result, fail};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object};
use crate::resource::{self, Target};
use crate::text::output::{self, Format};

pub(super) fn restart(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let now = Time::from(cx.now).to_string();
    each(cx, args, "restarted", |target, current| {
        let kind = target.kind.kind;
        if !matches!(kind, "Deployment" | "DaemonSet" | "StatefulSet") {
            return fail(format!(
                "{} \"{}\" restarting is not supported",
                target.kind.resource(),
                current.text("metadata.name")
            ));
        }
        if kind == "Deployment" && current.is("spec.paused") {
            return fail(format!(
                "deployments.apps \"{}\" can't restart paused deployment (run rollout resume first)",
                current.text("metadata.name")
            ));
        }

        let annotations = object([("kubectl.kubernetes.io/restartedAt", now.as_str().into())]);
        let meta = object([("annotations", annotations)]);
        Ok(object([("spec", object([("template", object([("metadata", meta)]))]))]))
    })
}

pub(super) fn pause(cx: &mut Cx<'_>, args: &Args, paused: bool) -> Result<Outcome> {
    let (result, no_change) =
        if paused { ("paused", "is already paused") } else { ("resumed", "is not paused") };
    each(cx, args, result, |target, current| {
        let name = current.text("metadata.name");
        let resource = target.kind.resource();
        if target.kind.kind != "Deployment" {
            let verb = if paused { "pausing" } else { "resuming" };
            return fail(format!("{resource} \"{name}\" {verb} is not supported"));
        }
        if current.is("spec.paused") == paused {
            return fail(format!("{resource} \"{name}\" {no_change}"));
        }

        let value = if paused { Json::Bool(true) } else { Json::Null };
        Ok(object([("spec", object([("paused", value)]))]))
    })
}

fn each(
    cx: &mut Cx<'_>,
    args: &Args,
    result: &str,
    change: impl Fn(&Target, &Json) -> Result<Json>,
) -> Result<Outcome> {
    if args.words.is_empty() && !args.has_files() {
        return fail("required resource not specified");
    }

    let format = Format::of(args)?;
    let manager = args.text("field-manager").unwrap_or("kubectl-rollout");
    let mut failures = Vec::new();
    for target in targets(cx, args)? {
        let name = target.name.as_deref().unwrap_or("");
        let path = resource::path(&target.kind, &cx.place.namespace, name)?;
        let outcome = cx.get(&path).and_then(|current| {
            let patch = change(&target, &current)?;
            let path = resource::with_query(&path, &[("fieldManager", manager)]);
            cx.patch(&path, STRATEGIC, &patch)
        });
        match outcome.and_then(|changed| output::changed(&format, &changed, result)) {
            Ok(text) => cx.print(&text),
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}
