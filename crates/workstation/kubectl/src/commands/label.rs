//! `kubectl label` and `kubectl annotate`.

use api::Json;

use super::selected::{Selected, selected};
use super::{Command, Outcome, get};
use crate::cx::{Cx, MERGE};
use crate::failure::{Failure, Result, fail, usage};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object};
use crate::load::DryRun;
use crate::resource;
use crate::text::output::{self, Format};

pub(crate) const LABEL: Command = Command {
    name: "label",
    brief: "Update the labels on a resource",
    usage: "kubectl label TYPE NAME KEY=VALUE... KEY-... [--overwrite] [-l LABELS] [--all] [--list]",
    flags: FLAGS,
    run: |cx, args| run(cx, args, &WORDS_OF_LABEL),
};

pub(crate) const ANNOTATE: Command = Command {
    name: "annotate",
    brief: "Update the annotations on a resource",
    usage: "kubectl annotate TYPE NAME KEY=VALUE... KEY-... [--overwrite] [-l LABELS] [--all] [--list]",
    flags: FLAGS,
    run: |cx, args| run(cx, args, &WORDS_OF_ANNOTATE),
};

const FLAGS: &[Flag] = &[
    switch("overwrite"),
    switch("all"),
    switch("list"),
    switch("local"),
    switch("all-namespaces").short('A'),
    text("selector").short('l'),
    text("field-selector"),
    text("filename").short('f'),
    text("field-manager"),
    text("resource-version"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
];

/// The terms in which `label` and `annotate` differ.
struct Wording {
    command: &'static str,
    /// The singular noun for messages, such as `label`.
    noun: &'static str,
    /// The field under `metadata`.
    field: &'static str,
    set: &'static str,
    removed: &'static str,
    same: &'static str,
    manager: &'static str,
}

static WORDS_OF_LABEL: Wording = Wording {
    command: "label",
    noun: "label",
    field: "labels",
    set: "labeled",
    removed: "unlabeled",
    same: "not labeled",
    manager: "kubectl-label",
};

static WORDS_OF_ANNOTATE: Wording = Wording {
    command: "annotate",
    noun: "annotation",
    field: "annotations",
    set: "annotated",
    removed: "annotated",
    same: "annotated",
    manager: "kubectl-annotate",
};

fn run(cx: &mut Cx<'_>, args: &Args, words: &Wording) -> Result<Outcome> {
    let is_change = |word: &&String| word.contains('=') || word.ends_with('-');
    let at = args.words.iter().position(|word| is_change(&word)).unwrap_or(args.words.len());
    let (named, changes) = args.words.split_at(at);
    if named.is_empty() && !args.has_files() {
        return fail(
            "one or more resources must be specified as <resource> <name> or <resource>/<name>",
        );
    }
    if changes.is_empty() && !args.is("list") {
        return fail(format!("at least one {} update is required", words.noun));
    }
    if let Some(word) = changes.iter().find(|word| !is_change(word)) {
        return usage(words.command, &format!("unexpected argument: {word}"));
    }
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let (all, mut failures) = selected(cx, &args.with_words(named.to_vec()))?;
    if all.is_empty() && failures.is_empty() {
        cx.print("No resources found\n");
    }
    for selected in all {
        match one(cx, args, selected, changes, words, &format, dry_run) {
            Ok(()) => {}
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

fn one(
    cx: &mut Cx<'_>,
    args: &Args,
    selected: Selected,
    changes: &[String],
    words: &Wording,
    format: &Format,
    dry_run: DryRun,
) -> Result<()> {
    let Selected { path, object: current, .. } = selected;
    let now = current.look("metadata").look(words.field).clone();
    if args.is("list") {
        for (key, value) in now.fields() {
            cx.print(&format!("{key}={}\n", value.as_str().unwrap_or("")));
        }
        return Ok(());
    }
    let (mut patch, mut sets, mut removes) = (Json::object(), false, false);
    let mut taken = Vec::new();
    for change in changes {
        match change.split_once('=') {
            Some((key, value)) => {
                let old = now.get(key).and_then(Json::as_str);
                // The change-cause annotation can be overwritten without --overwrite.
                let free = args.is("overwrite") || key == "kubernetes.io/change-cause";
                if let Some(old) = old.filter(|old| *old != value && !free) {
                    taken.push(format!("'{key}' already has a value ({old})"));
                }
                if old != Some(value) {
                    patch.set(key, value);
                }
                sets |= old != Some(value);
            }
            None => {
                let key = change.trim_end_matches('-');
                if now.get(key).is_none() {
                    cx.print(&format!("{} \"{key}\" not found.\n", words.noun));
                    continue;
                }
                patch.set(key, Json::Null);
                removes = true;
            }
        }
    }
    if !taken.is_empty() {
        return match words.noun {
            "label" => fail(format!("{}, and --overwrite is false", taken.join("; "))),
            _ => fail(format!(
                "--overwrite is false but found the following declared annotation(s): {}",
                taken.join("; ")
            )),
        };
    }
    let what = match (sets, removes) {
        (true, _) => words.set,
        (false, true) => words.removed,
        (false, false) => words.same,
    };
    let mut body = object([("metadata", object([(words.field, patch.clone())]))]);
    if let Some(version) = args.text("resource-version") {
        body.entry("metadata").set("resourceVersion", version);
    }
    let changed = if patch.fields().is_empty() {
        current
    } else if dry_run == DryRun::Client || args.is("local") {
        api::patch::merge::apply(current, &body).map_err(|e| Failure::Plain(e.to_string()))?
    } else {
        let manager = args.text("field-manager").unwrap_or(words.manager);
        let query = [("fieldManager", manager), ("dryRun", dry_run.query())];
        cx.patch(&resource::with_query(&path, &query), MERGE, &body)?
    };
    let text = output::changed(format, &changed, &dry_run.note(what))?;
    cx.print(&text);
    Ok(())
}
