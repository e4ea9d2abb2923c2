//! `kubectl autoscale`.

use api::{Json, Quantity};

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

    let metrics = metrics(args)?;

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
        if !metrics.is_empty() {
            put(&mut autoscaler, "spec.metrics", Json::Array(metrics.clone()));
        }

        let autoscaler = submit(cx, args, autoscaler, dry_run, "kubectl-autoscale")?;
        let text = output::changed(&format, &autoscaler, &dry_run.note("autoscaled"))?;
        cx.print(&text);
    }
    Ok(Outcome::Done)
}

fn metrics(args: &Args) -> Result<Vec<Json>> {
    let flag = |name| args.text(name).filter(|text| !text.is_empty());
    let percent = args.int("cpu-percent")?.filter(|n| *n > 0).map(|n| format!("{n}%"));
    if percent.is_some() && flag("cpu").is_some() {
        return fail("--cpu-percent and --cpu are mutually exclusive");
    }

    let cpu = percent.as_deref().or(flag("cpu"));
    let mut metrics = Vec::new();
    for (name, amount, default_unit) in [("cpu", cpu, "m"), ("memory", flag("memory"), "Mi")] {
        let Some(amount) = amount else { continue };
        let target = metric_target(name, amount.trim(), default_unit)?;
        let resource = object([("name", name.into()), ("target", target)]);
        metrics.push(object([("type", "Resource".into()), ("resource", resource)]));
    }
    Ok(metrics)
}

/// Parses a percentage, a quantity or a number, which is in `default_unit`.
fn metric_target(resource: &str, amount: &str, default_unit: &str) -> Result<Json> {
    if let Some(number) = amount.strip_suffix('%') {
        let Ok(percent @ 0..) = number.parse::<i32>() else {
            return fail(format!("invalid percentage value: {number}"));
        };
        let percent = i64::from(percent).into();
        return Ok(object([("type", "Utilization".into()), ("averageUtilization", percent)]));
    }

    let unit = if amount.parse::<f64>().is_ok() { default_unit } else { "" };
    let Ok(quantity) = Quantity::parse(&format!("{amount}{unit}")) else {
        return fail(format!("invalid resource {resource} value: {amount}"));
    };
    Ok(object([("type", "AverageValue".into()), ("averageValue", quantity.to_string().into())]))
}
