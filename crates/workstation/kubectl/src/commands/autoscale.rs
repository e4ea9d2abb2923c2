//! `kubectl autoscale`.

use api::Json;

use super::create::{plain, submit};
use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{object, put};
use crate::load::DryRun;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "autoscale",
    brief: "Auto-scale a deployment, replica set or stateful set",
    usage: "kubectl autoscale TYPE NAME --max=N [--min=N] [--cpu=80%] [--memory=500Mi]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("min"),
    text("max"),
    text("cpu"),
    text("cpu-percent"),
    text("memory"),
    text("name"),
    text("filename").short('f'),
    text("field-manager"),
    switch("save-config"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.has("cpu-percent") {
        cx.eprint(
            "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity \
             format (e.g., '70%' for utilization or '500m' for milliCPU).\n",
        );
    }

    if !args.has("max") {
        return fail("required flag(s) \"max\" not set");
    }
    let min = args.int("min")?.unwrap_or(-1);
    let max = args.int("max")?.unwrap_or(-1);
    if max < 1 {
        return fail(format!("--max=MAXPODS is required and must be at least 1, max: {max}"));
    }
    if max < min {
        return fail(format!(
            "--max=MAXPODS must be larger or equal to --min=MINPODS, max: {max}, min: {min}"
        ));
    }

    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    for target in super::scale::named(cx, args)? {
        let name = target.name.as_deref().unwrap_or("");
        let namespace = cx.place.namespace.clone();
        // Only checks that the target exists.
        cx.object(&target.kind, &namespace, name)?;

        let mut autoscaler =
            plain("autoscaling/v2", "HorizontalPodAutoscaler", args.text("name").unwrap_or(name));
        put(&mut autoscaler, "spec.maxReplicas", max);
        if min > 0 {
            put(&mut autoscaler, "spec.minReplicas", min);
        }
        let reference = object([
            ("apiVersion", target.kind.api_version().into()),
            ("kind", target.kind.kind.into()),
            ("name", name.into()),
        ]);
        put(&mut autoscaler, "spec.scaleTargetRef", reference);
        let metrics = metrics(args)?;
        if !metrics.is_empty() {
            put(&mut autoscaler, "spec.metrics", Json::Array(metrics));
        }

        let autoscaler = submit(cx, args, autoscaler, dry_run, "kubectl-autoscale")?;
        let text = output::changed(&format, &autoscaler, &dry_run.note("autoscaled"))?;
        cx.print(&text);
    }
    Ok(Outcome::Done)
}

fn metrics(args: &Args) -> Result<Vec<Json>> {
    let percent = args.int("cpu-percent")?.filter(|n| *n > 0).map(|n| format!("{n}%"));
    let cpu = percent.or_else(|| args.text("cpu").map(str::to_string));
    let targets = [("cpu", cpu), ("memory", args.text("memory").map(str::to_string))];

    let mut metrics = Vec::new();
    for (name, amount) in targets {
        let Some(amount) = amount else { continue };
        let target = match amount.strip_suffix('%').map(str::parse::<i64>) {
            Some(Ok(percent)) => {
                object([("type", "Utilization".into()), ("averageUtilization", percent.into())])
            }
            Some(Err(_)) => return fail(format!("invalid value for --{name}: {amount}")),
            None => {
                object([("type", "AverageValue".into()), ("averageValue", amount.as_str().into())])
            }
        };
        let resource = object([("name", name.into()), ("target", target)]);
        metrics.push(object([("type", "Resource".into()), ("resource", resource)]));
    }
    Ok(metrics)
}
