//! `kubectl scale`.

use api::Json;
use base::{Duration, Instant};

use super::{Command, Follow, Outcome, Pause, get};
use crate::cx::{Cx, MERGE};
use crate::failure::{Result, fail, not_simulated};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object, put};
use crate::load::{self, DryRun, Loaded};
use crate::resource::{self, Target};
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "scale",
    brief: "Set a new size for a deployment, replica set, or stateful set",
    usage: "kubectl scale TYPE NAME --replicas=COUNT [--current-replicas=COUNT]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("replicas"),
    text("current-replicas"),
    text("resource-version"),
    text("timeout"),
    text("selector").short('l'),
    text("filename").short('f'),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
    switch("all"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    if !args.has("replicas") {
        return fail("required flag(s) \"replicas\" not set");
    }
    let Some(replicas) = args.int("replicas")?.filter(|count| *count >= 0) else {
        return fail(
            "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0",
        );
    };

    if args.words.is_empty() && !args.has_files() {
        return fail("You must provide one or more resources by argument or filename.");
    }
    let targets = named(cx, args)?;
    if targets.is_empty() {
        return fail("no objects passed to scale");
    }

    let timeout = args.duration("timeout")?.filter(|span| *span > Duration::ZERO);
    let mut failures = Vec::new();
    let mut pending = Vec::new();
    for target in &targets {
        match scale(cx, args, target, replicas, dry_run, &format) {
            Ok(text) if timeout.is_some() && dry_run == DryRun::No => {
                let name = target.name.clone().unwrap_or_default();
                let path = resource::path(&target.kind, &cx.place.namespace, &name)?;
                pending.push(Pending { path, text });
            }
            Ok(text) => cx.print(&text),
            Err(failure) => failures.push(failure),
        }
    }

    let Some(timeout) = timeout.filter(|_| failures.is_empty()) else {
        for Pending { text, .. } in &pending {
            cx.print(text);
        }
        return get::end(cx, failures);
    };
    Ok(Outcome::Follow(Box::new(Scaling { pending, deadline: cx.now + timeout })))
}

/// An object that has been scaled, but whose controller hasn't caught up.
#[derive(Clone, Debug)]
struct Pending {
    path: String,
    /// What to print once it has.
    text: String,
}

/// Waits until the controllers report the new number of replicas, for `--timeout`.
#[derive(Clone, Debug)]
struct Scaling {
    pending: Vec<Pending>,
    deadline: Instant,
}

impl Follow for Scaling {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        while let Some(Pending { path, text }) = self.pending.first() {
            let scale = cx.get(&format!("{path}/scale"))?;
            if scale.int("status.replicas") == scale.int("spec.replicas") {
                cx.print(text);
                self.pending.remove(0);
            } else if cx.now >= self.deadline {
                return fail(format!(
                    "timed out waiting for {:?} to be synced",
                    scale.text("metadata.name")
                ));
            } else {
                return Ok(Pause::Until(cx.now + Duration::secs(1)));
            }
        }
        Ok(Pause::Over)
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}

/// Scales one object, and returns the text to print.
fn scale(
    cx: &mut Cx<'_>,
    args: &Args,
    target: &Target,
    replicas: i64,
    dry_run: DryRun,
    format: &Format,
) -> Result<String> {
    let name = target.name.as_deref().unwrap_or("");
    let path = resource::path(&target.kind, &cx.place.namespace, name)?;
    let mut workload = cx.get(&path)?;

    if dry_run != DryRun::Client {
        let query = [("dryRun", dry_run.query())];
        let scale_path = resource::with_query(&format!("{path}/scale"), &query);
        if args.has("current-replicas") || args.has("resource-version") {
            // An update carries the version that was checked, so nothing can come in between.
            let mut scale = cx.get(&format!("{path}/scale"))?;
            check_preconditions(args, &scale)?;
            put(&mut scale, "spec.replicas", replicas);
            cx.put(&scale_path, &scale)?;
        } else {
            let patch = object([("spec", object([("replicas", replicas.into())]))]);
            cx.patch(&scale_path, MERGE, &patch)?;
        }
        workload = cx.record_cause(&resource::with_query(&path, &query), workload);
    }

    put(&mut workload, "spec.replicas", replicas);
    output::changed(format, &workload, &dry_run.note("scaled"))
}

/// Compares a `Scale` with `--current-replicas` and `--resource-version`.
fn check_preconditions(args: &Args, scale: &Json) -> Result<()> {
    let actual = scale.int("spec.replicas");
    let expected = args.int("current-replicas")?.filter(|count| *count >= 0);
    if let Some(expected) = expected.filter(|expected| *expected != actual) {
        return fail(format!("Expected replicas to be {expected}, was {actual}"));
    }

    let version = scale.text("metadata.resourceVersion");
    if let Some(expected) = args.text("resource-version").filter(|expected| *expected != version) {
        return fail(format!("Expected resource version to be {expected}, was {version}"));
    }
    Ok(())
}

/// Returns a command's targets by name, resolving selectors and `--all`. With files, also switches to their namespace.
pub(crate) fn named(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<Target>> {
    if args.has_files() {
        return named_in_files(cx, args);
    }

    let mut named = Vec::new();
    for target in resource::targets(cx, &args.words)? {
        if target.name.is_some() {
            named.push(target);
            continue;
        }
        if !args.is("all") && args.text("selector").is_none_or(str::is_empty) {
            return fail("resource(s) were provided, but no name was specified");
        }

        let namespace =
            if args.is("all-namespaces") { Default::default() } else { cx.place.namespace.clone() };
        let selector = args.text("selector").unwrap_or("");
        for (_, name) in cx.names(&target.kind, &namespace, &[("labelSelector", selector)])? {
            named.push(Target { kind: target.kind, name: Some(name.into()), namespace: None });
        }
    }
    Ok(named)
}

fn named_in_files(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<Target>> {
    let (manifests, mut failures) = load::load(cx, args)?;
    if !failures.is_empty() {
        return Err(failures.remove(0));
    }

    // The callers send every request to the command's namespace.
    let mut namespaces =
        manifests.iter().map(|manifest| &manifest.namespace).filter(|name| !name.is_empty());
    if let Some(first) = namespaces.next() {
        if namespaces.any(|other| other != first) {
            return not_simulated(format!(
                "in the simulator, the objects passed to {} must be in one namespace",
                args.command
            ));
        }
        cx.place.namespace = first.as_str().into();
    }

    let target =
        |Loaded { kind, name, .. }| Target { kind, name: Some(name.into()), namespace: None };
    Ok(manifests.into_iter().map(target).collect())
}
