//! `kubectl label` and `kubectl annotate`.

use api::{Json, names};

use super::selected::{Selected, selected};
use super::{Command, Outcome, get};
use crate::cx::{Cx, MERGE};
use crate::failure::{Failure, Result, fail, usage};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::JsonExt;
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
    set_and_removed: &'static str,
    same: &'static str,
    manager: &'static str,
}

impl Wording {
    fn is_label(&self) -> bool {
        self.field == "labels"
    }

    /// Returns the word that reports a merge patch of the labels or annotations.
    fn result(&self, patch: &Json) -> &'static str {
        let removals = patch.fields().iter().filter(|(_, value)| value.is_null()).count();
        match patch.fields().len() {
            0 => self.same,
            _ if removals == 0 => self.set,
            all if removals == all => self.removed,
            _ => self.set_and_removed,
        }
    }
}

static WORDS_OF_LABEL: Wording = Wording {
    command: "label",
    noun: "label",
    field: "labels",
    set: "labeled",
    removed: "unlabeled",
    set_and_removed: "modified",
    same: "not labeled",
    manager: "kubectl-label",
};

static WORDS_OF_ANNOTATE: Wording = Wording {
    command: "annotate",
    noun: "annotation",
    field: "annotations",
    set: "annotated",
    removed: "annotated",
    set_and_removed: "annotated",
    same: "annotated",
    manager: "kubectl-annotate",
};

fn run(cx: &mut Cx<'_>, args: &Args, wording: &Wording) -> Result<Outcome> {
    let is_change = |word: &&String| word.contains('=') || word.ends_with('-');
    let first_change =
        args.words.iter().position(|word| is_change(&word)).unwrap_or(args.words.len());
    let (resources, changes) = args.words.split_at(first_change);

    if resources.is_empty() && !args.has_files() {
        return fail(
            "one or more resources must be specified as <resource> <name> or <resource>/<name>",
        );
    }
    if changes.is_empty() && !args.is("list") {
        return fail(format!("at least one {} update is required", wording.noun));
    }
    if let Some(word) = changes.iter().find(|word| !is_change(word)) {
        return usage(wording.command, &format!("unexpected argument: {word}"));
    }
    if wording.is_label() {
        check_label_values(changes)?;
    }

    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let (objects, mut failures) = selected(cx, &args.with_words(resources.to_vec()))?;
    if objects.is_empty() && failures.is_empty() {
        cx.print("No resources found\n");
    }
    for selected in objects {
        if let Err(failure) = update(cx, args, selected, changes, wording, &format, dry_run) {
            failures.push(failure);
        }
    }
    get::end(cx, failures)
}

fn check_label_values(changes: &[String]) -> Result<()> {
    for change in changes {
        let Some((_, value)) = change.split_once('=') else { continue };
        let errors = names::label_value(value);
        if !errors.is_empty() {
            return fail(format!("invalid label value: {change:?}: {}", errors.join(";")));
        }
    }
    Ok(())
}

fn update(
    cx: &mut Cx<'_>,
    args: &Args,
    selected: Selected,
    changes: &[String],
    wording: &Wording,
    format: &Format,
    dry_run: DryRun,
) -> Result<()> {
    let Selected { path, object: current, .. } = selected;
    let existing = current.look("metadata").look(wording.field).clone();
    if args.is("list") {
        for (key, value) in existing.fields() {
            cx.print(&format!("{key}={}\n", value.as_str().unwrap_or("")));
        }
        return Ok(());
    }

    let patch = patch_of(cx, args, &existing, changes, wording)?;
    let result = wording.result(&patch);
    let is_unchanged = patch.fields().is_empty();
    let mut body = Json::object();
    if !is_unchanged {
        body.entry("metadata").set(wording.field, patch);
    }
    if let Some(version) = args.text("resource-version") {
        body.entry("metadata").set("resourceVersion", version);
    }

    // `annotate` sends even an empty patch.
    let changed = if is_unchanged && wording.is_label() {
        current
    } else if dry_run == DryRun::Client || args.is("local") {
        api::patch::merge::apply(current, &body)
            .map_err(|error| Failure::Plain(error.to_string()))?
    } else {
        let manager = args.text("field-manager").unwrap_or(wording.manager);
        let query = [("fieldManager", manager), ("dryRun", dry_run.query())];
        cx.patch(&resource::with_query(&path, &query), MERGE, &body)?
    };
    let text = output::changed(format, &changed, &dry_run.note(result))?;
    cx.print(&text);
    Ok(())
}

/// Builds the merge patch for `KEY=VALUE` and `KEY-` arguments, without those that change nothing.
fn patch_of(
    cx: &mut Cx<'_>,
    args: &Args,
    existing: &Json,
    changes: &[String],
    wording: &Wording,
) -> Result<Json> {
    let mut patch = Json::object();
    let mut conflicts = Vec::new();
    for change in changes {
        let Some((key, value)) = change.split_once('=') else {
            let key = change.trim_end_matches('-');
            match existing.get(key) {
                Some(_) => patch.set(key, Json::Null),
                None if wording.is_label() => cx.print(&format!("label \"{key}\" not found.\n")),
                None => {}
            }
            continue;
        };
        let old = existing.get(key).and_then(Json::as_str);
        if old == Some(value) {
            continue;
        }

        // The change-cause annotation can be overwritten without --overwrite.
        let may_overwrite = args.is("overwrite") || key == "kubernetes.io/change-cause";
        if let Some(old) = old
            && !may_overwrite
        {
            conflicts.push(format!("'{key}' already has a value ({old})"));
        }
        patch.set(key, value);
    }
    if conflicts.is_empty() {
        return Ok(patch);
    }

    let conflicts = conflicts.join("; ");
    fail(match wording.noun {
        "label" => format!("{conflicts}, and --overwrite is false"),
        _ => format!(
            "--overwrite is false but found the following declared annotation(s): {conflicts}"
        ),
    })
}
