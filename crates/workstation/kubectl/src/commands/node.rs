//! `kubectl cordon` and `uncordon`.

use api::Json;

use super::{Command, Outcome, get};
use crate::cx::{Cx, STRATEGIC};
use crate::failure::{Result, usage};
use crate::flags::{Args, Flag, optional, text};
use crate::json_ext::{JsonExt, object};
use crate::load::DryRun;
use crate::resource;

pub(crate) const CORDON: Command = Command {
    name: "cordon",
    brief: "Mark a node as unschedulable",
    usage: "kubectl cordon NODE... | -l LABELS",
    flags: FLAGS,
    run: |cx, args| run(cx, args, true),
};

pub(crate) const UNCORDON: Command = Command {
    name: "uncordon",
    brief: "Mark a node as schedulable",
    usage: "kubectl uncordon NODE... | -l LABELS",
    flags: FLAGS,
    run: |cx, args| run(cx, args, false),
};

const FLAGS: &[Flag] = &[text("selector").short('l'), optional("dry-run", "unchanged")];

fn run(cx: &mut Cx<'_>, args: &Args, unschedulable: bool) -> Result<Outcome> {
    let dry_run = DryRun::of(args)?;
    let mut failures = Vec::new();
    for name in nodes(cx, args)? {
        if let Err(failure) = mark(cx, &name, unschedulable, dry_run) {
            failures.push(failure);
        }
    }
    get::end(cx, failures)
}

/// Returns the names of the nodes that a command selects.
pub(super) fn nodes(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<String>> {
    if let Some(selector) = args.text("selector") {
        let nodes = cx.list(&resource::known("nodes"), "", &[("labelSelector", selector)])?;
        return Ok(nodes.iter().map(|node| node.text("metadata.name").to_string()).collect());
    }

    if args.words.is_empty() {
        return usage(&args.command, &format!("USAGE: {} NODE [flags]", args.command));
    }
    let without_kind = |word: &String| match word.split_once('/') {
        Some((_, name)) => name.to_string(),
        None => word.clone(),
    };
    Ok(args.words.iter().map(without_kind).collect())
}

/// Cordons or uncordons a node and prints the result.
pub(super) fn mark(
    cx: &mut Cx<'_>,
    name: &str,
    unschedulable: bool,
    dry_run: DryRun,
) -> Result<()> {
    let path = resource::path(&resource::known("nodes"), "", name)?;
    let node = cx.get(&path)?;
    let result = if unschedulable { "cordoned" } else { "uncordoned" };
    if node.is("spec.unschedulable") == unschedulable {
        cx.print(&format!("node/{name} {}\n", dry_run.note(&format!("already {result}"))));
        return Ok(());
    }

    if dry_run != DryRun::Client {
        let value = if unschedulable { Json::Bool(true) } else { Json::Null };
        let patch = object([("spec", object([("unschedulable", value)]))]);
        let path = resource::with_query(&path, &[("dryRun", dry_run.query())]);
        cx.patch(&path, STRATEGIC, &patch)?;
    }
    cx.print(&format!("node/{name} {}\n", dry_run.note(result)));
    Ok(())
}
