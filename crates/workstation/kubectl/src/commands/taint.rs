//! `kubectl taint`.

use api::{Json, names};

use super::{Command, Outcome, get};
use crate::cx::{Cx, STRATEGIC};
use crate::failure::{Result, fail, usage};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object};
use crate::load::{self, DryRun};
use crate::resource;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "taint",
    brief: "Update the taints on one or more nodes",
    usage: "kubectl taint nodes NODE KEY=VALUE:NoSchedule|PreferNoSchedule|NoExecute... KEY[:EFFECT]-... [--overwrite] [--all]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    switch("overwrite"),
    switch("all"),
    text("selector").short('l'),
    text("field-manager"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
    optional("validate", "strict"),
];

#[derive(Debug)]
struct Taint {
    key: String,
    value: String,
    effect: String,
}

impl Taint {
    /// Returns whether a node's taint has this key and effect. An empty effect matches any.
    fn matches(&self, existing: &Json) -> bool {
        existing.text("key") == self.key
            && (self.effect.is_empty() || existing.text("effect") == self.effect)
    }

    fn to_json(&self) -> Json {
        let mut taint =
            object([("effect", self.effect.as_str().into()), ("key", self.key.as_str().into())]);
        if !self.value.is_empty() {
            taint.set("value", self.value.as_str());
        }
        taint
    }
}

/// The taints that the arguments add and remove.
#[derive(Default)]
struct Changes {
    add: Vec<Taint>,
    remove: Vec<Taint>,
}

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let is_change = |word: &String| word.contains([':', '=']) || word.ends_with('-');
    let first_change = args.words.iter().position(is_change).unwrap_or(args.words.len());
    let (resources, changes) = args.words.split_at(first_change);
    if resources.is_empty() {
        return fail(
            "one or more resources must be specified as <resource> <name> or <resource>/<name>",
        );
    }
    if changes.is_empty() {
        return fail("at least one taint update is required");
    }

    let changes = parse(changes)?;
    let targets = super::scale::named(cx, &args.with_words(resources.to_vec()))?;
    if targets.iter().any(|target| target.kind.kind != "Node") {
        return fail("invalid resource type, only nodes are supported");
    }

    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let mut failures = Vec::new();
    for target in targets {
        let name = target.name.as_deref().unwrap_or("");
        match update(cx, args, name, &changes, dry_run) {
            // Unlike other commands, this doesn't say that it was a dry run.
            Ok((node, result)) => cx.print(&output::changed(&format, &node, result)?),
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

fn parse(words: &[String]) -> Result<Changes> {
    let mut changes = Changes::default();
    for change in words {
        let (text, is_removal) = match change.strip_suffix('-') {
            Some(text) => (text, true),
            None => (change.as_str(), false),
        };
        let (head, effect) = text.split_once(':').unwrap_or((text, ""));
        let (key, value) = head.split_once('=').unwrap_or((head, ""));

        let is_known = matches!(effect, "NoSchedule" | "PreferNoSchedule" | "NoExecute");
        if !(is_known || is_removal && effect.is_empty()) {
            let text = format!("invalid taint effect: {effect}, unsupported taint effect");
            return usage("taint", &text);
        }
        if let Some(error) = names::qualified_name(key).first() {
            return usage("taint", &format!("invalid taint spec: {change}, {error}"));
        }

        let taint = Taint { key: key.into(), value: value.into(), effect: effect.into() };
        if is_removal { changes.remove.push(taint) } else { changes.add.push(taint) }
    }
    Ok(changes)
}

/// Changes a node's taints. Returns the node and the word that reports the result.
fn update(
    cx: &mut Cx<'_>,
    args: &Args,
    name: &str,
    Changes { add, remove }: &Changes,
    dry_run: DryRun,
) -> Result<(Json, &'static str)> {
    let path = resource::path(&resource::known("nodes"), "", name)?;
    let node = cx.get(&path)?;
    let existing = node.list("spec.taints");
    let exists = |taint: &&Taint| existing.iter().any(|old| taint.matches(old));
    let clashes: Vec<&str> = add.iter().filter(exists).map(|taint| taint.key.as_str()).collect();

    if !clashes.is_empty() && !args.is("overwrite") {
        return fail(format!(
            "node {name} already has {} taint(s) with same effect(s) and --overwrite is false",
            clashes.join(",")
        ));
    }
    if let Some(Taint { key, effect, .. }) = remove.iter().find(|taint| !exists(taint)) {
        let separator = if effect.is_empty() { "" } else { ":" };
        return fail(format!("taint \"{key}{separator}{effect}\" not found"));
    }

    let mut taints: Vec<Json> = add.iter().map(Taint::to_json).collect();
    let is_untouched = |old: &&Json| !add.iter().chain(remove).any(|change| change.matches(old));
    taints.extend(existing.iter().filter(is_untouched).cloned());

    let value = if taints.is_empty() { Json::Null } else { Json::Array(taints) };
    let patch = object([("spec", object([("taints", value)]))]);
    let tainted = if dry_run == DryRun::Client {
        api::patch::merge::apply(node, &patch).or_else(|error| fail(error.to_string()))?
    } else {
        let manager = args.text("field-manager").unwrap_or("kubectl-taint");
        let query = [
            ("fieldManager", manager),
            ("fieldValidation", load::validation(args)?),
            ("dryRun", dry_run.query()),
        ];
        cx.patch(&resource::with_query(&path, &query), STRATEGIC, &patch)?
    };

    let result = match (add.is_empty(), remove.is_empty()) {
        _ if args.is("overwrite") => "modified",
        (false, false) => "modified",
        (true, _) => "untainted",
        _ => "tainted",
    };
    Ok((tainted, result))
}
