//! `kubectl set`: image, env, resources, serviceaccount, selector, subject.

mod env;

use api::quantity::Quantity;
use api::{Json, patch};

use super::selected::{Selected, selected};
use super::{Command, Outcome, get, settle};
use crate::cx::{Cx, STRATEGIC};
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, put};
use crate::load::DryRun;
use crate::resource::{self, Kind};
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "set",
    brief: "Set specific features on objects",
    usage: "kubectl set image TYPE/NAME CONTAINER=IMAGE...\n\
            kubectl set env TYPE/NAME KEY=VALUE... KEY-... [-c CONTAINER] [--list [--resolve]]\n\
            kubectl set env TYPE/NAME --from=configmap/NAME|secret/NAME [--keys=KEY,...] [--prefix=PREFIX]\n\
            kubectl set resources TYPE/NAME --limits=cpu=200m --requests=cpu=100m [-c CONTAINER]\n\
            kubectl set serviceaccount TYPE/NAME NAME\n\
            kubectl set selector service NAME KEY=VALUE\n\
            kubectl set subject rolebinding|clusterrolebinding NAME --user=USER",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("containers").short('c'),
    text("limits"),
    text("requests"),
    text("env").short('e'),
    text("from"),
    text("keys"),
    text("prefix"),
    switch("resolve"),
    text("group"),
    text("serviceaccount"),
    switch("list"),
    switch("all"),
    switch("local"),
    switch("overwrite"),
    text("selector").short('l'),
    text("filename").short('f'),
    text("field-manager"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
];

/// A function that modifies an object and appends any errors to the list.
type Change<'a> = dyn Fn(&mut Cx<'_>, Kind, &mut Json, &mut Vec<Failure>) + 'a;

/// The messages of a `set` subcommand.
struct Wording {
    /// The message for a changed object, such as `image updated`.
    done: &'static str,
    /// The prefix for an error from the server.
    refused: &'static str,
    /// Whether to print `done` even if nothing changed.
    always: bool,
}

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let Some((subcommand, rest)) = args.words.split_first() else {
        return super::help::of(cx, &COMMAND, &[]);
    };
    let args = args.with_words(rest.to_vec());
    let workloads = rest.iter().filter(|word| !is_pair(word)).cloned().collect();
    match subcommand.as_str() {
        "image" => settle::run(cx, &args, workloads, images),
        "env" => settle::run(cx, &args, workloads, env::run),
        "resources" => settle::run(cx, &args, workloads, resources),
        "serviceaccount" | "sa" => account(cx, args),
        "selector" => selector(cx, args),
        "subject" => subject(cx, &args),
        other => fail(format!("unknown command \"{other}\" for \"kubectl set\"")),
    }
}

/// Applies a change to each selected object.
fn each(cx: &mut Cx<'_>, args: &Args, wording: &Wording, change: &Change<'_>) -> Result<Outcome> {
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let is_local = args.is("local");
    if is_local && dry_run == DryRun::Server {
        return fail(
            "cannot specify --local and --dry-run=server - did you mean --dry-run=client?",
        );
    }
    if args.words.is_empty() && !args.has_files() {
        return fail(
            "one or more resources must be specified as <resource> <name> or <resource>/<name>",
        );
    }

    let (objects, mut failures) = selected(cx, args)?;
    for Selected { kind, path, object: before } in objects {
        let mut after = before.clone();
        let failures_before = failures.len();
        change(cx, kind, &mut after, &mut failures);

        // As Go values, quantities are canonical and an empty list is absent.
        let before = output::typed(kind, &before);
        let after = output::typed(kind, &after);
        if after == before && (!wording.always || failures.len() > failures_before) {
            continue;
        }

        let result = if is_local || dry_run == DryRun::Client {
            Ok(after)
        } else {
            let manager = args.text("field-manager").unwrap_or("kubectl-set");
            let query = [("fieldManager", manager), ("dryRun", dry_run.query())];
            let patch = patch::two_way(before, after, kind.schema);
            let patch = patch.map_err(|error| Failure::Plain(error.to_string()));
            patch
                .and_then(|patch| cx.patch(&resource::with_query(&path, &query), STRATEGIC, &patch))
                .map_err(|failure| match wording.refused {
                    "" => failure,
                    refused => Failure::Raw(format!("{refused} {}", failure.message())),
                })
        };
        let note = dry_run.note(wording.done);
        match result.and_then(|object| output::changed(&format, &object, &note)) {
            Ok(text) => cx.print(&text),
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

/// Modifies an object's Pod spec, if it has one.
fn in_pod_spec(
    kind: Kind,
    object: &mut Json,
    failures: &mut Vec<Failure>,
    change: impl FnOnce(&mut Json, &mut Vec<Failure>),
) {
    let path = match kind.kind {
        "Pod" => "spec",
        "CronJob" => "spec.jobTemplate.spec.template.spec",
        "Deployment"
        | "DaemonSet"
        | "StatefulSet"
        | "ReplicaSet"
        | "ReplicationController"
        | "Job" => "spec.template.spec",
        _ => {
            failures.push(Failure::Raw(format!(
                "error: {}/{} the object is not a pod or does not have a pod template: *{}\n\n",
                kind.plural,
                object.text("metadata.name"),
                kind.schema.go
            )));
            return;
        }
    };

    let mut spec = object.look(path).clone();
    change(&mut spec, failures);
    put(object, path, spec);
}

/// Returns the containers whose names match a pattern, init containers last.
fn containers<'a>(spec: &'a mut Json, pattern: &str) -> Vec<&'a mut Json> {
    let mut regular = Vec::new();
    let mut inits = Vec::new();
    if let Json::Object(fields) = spec {
        for (key, list) in fields {
            let Some(list) = list.as_array_mut() else { continue };
            let matching = list
                .iter_mut()
                .filter(|container| matches_pattern(container.text("name"), pattern));
            match key.as_str() {
                "containers" => regular.extend(matching),
                "initContainers" => inits.extend(matching),
                _ => {}
            }
        }
    }
    regular.extend(inits);
    regular
}

/// Returns whether a name matches a pattern in which `*` is a wildcard.
fn matches_pattern(name: &str, pattern: &str) -> bool {
    match pattern.split_once('*') {
        None => name == pattern,
        Some((start, rest)) => name.strip_prefix(start).is_some_and(|tail| {
            rest.is_empty()
                || tail.char_indices().any(|(index, _)| matches_pattern(&tail[index..], rest))
                || matches_pattern("", rest)
        }),
    }
}

/// Splits the arguments into resources and the changes that follow them.
fn split<'a>(
    words: &'a [String],
    noun: &str,
    is_change: impl Fn(&str) -> bool,
) -> Result<(Vec<String>, &'a [String])> {
    let first_change = words.iter().position(|word| is_change(word)).unwrap_or(words.len());
    let (resources, changes) = words.split_at(first_change);
    if let Some(misplaced) = changes.iter().find(|word| !is_change(word)) {
        return fail(format!("all resources must be specified before {noun} changes: {misplaced}"));
    }
    Ok((resources.to_vec(), changes))
}

/// Returns whether an argument is `KEY=VALUE` or `KEY-`.
fn is_pair(word: &str) -> bool {
    word.find('=').is_some_and(|at| at > 0) || word.len() > 1 && word.ends_with('-')
}

fn images(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let (resources, changes) = split(&args.words, "image", is_pair)?;
    if let Some(word) = changes.iter().find(|word| !word.contains('=')) {
        return fail(format!("invalid image format: {word}"));
    }
    if changes.is_empty() {
        return fail("at least one image update is required");
    }
    let images: Vec<(&str, &str)> =
        changes.iter().filter_map(|change| change.split_once('=')).collect();
    if images.len() > 1 && images.iter().any(|(name, _)| *name == "*") {
        return fail(
            "all containers are already specified by *, but saw more than one \
             container_name=container_image pairs",
        );
    }

    let wording = Wording {
        done: "image updated",
        refused: "failed to patch image update to pod template:",
        always: false,
    };
    let args = args.with_words(resources);
    each(cx, &args, &wording, &|_, kind, object, failures| {
        in_pod_spec(kind, object, failures, |spec, failures| {
            for (name, image) in &images {
                let mut matching = containers(spec, "*");
                matching.retain(|container| *name == "*" || container.text("name") == *name);
                for container in &mut matching {
                    container.set("image", *image);
                }
                if matching.is_empty() {
                    let text = format!("unable to find container named \"{name}\"");
                    failures.push(Failure::Plain(text));
                }
            }
        });
    })
}

fn resources(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let updates = [("limits", amounts(args, "limits")?), ("requests", amounts(args, "requests")?)];
    if updates.iter().all(|(_, amounts)| amounts.is_empty()) {
        return fail(
            "you must specify an update to requests or limits (in the form of --requests/--limits)",
        );
    }

    let pattern = args.text("containers").unwrap_or("*");
    let wording = Wording {
        done: "resource requirements updated",
        refused: "failed to patch resources update to pod template",
        always: false,
    };
    each(cx, args, &wording, &|_, kind, object, failures| {
        in_pod_spec(kind, object, failures, |spec, failures| {
            let matching = containers(spec, pattern);
            if matching.is_empty() {
                let text = format!("unable to find container named {pattern}");
                failures.push(Failure::Plain(text));
            }
            for container in matching {
                for (field, amounts) in &updates {
                    for (name, amount) in amounts {
                        container.entry("resources").entry(field).set(*name, *amount);
                    }
                }
            }
        });
    })
}

/// Parses a resource list such as `cpu=200m,memory=512Mi`.
fn amounts<'a>(args: &'a Args, flag: &str) -> Result<Vec<(&'a str, &'a str)>> {
    let parts = args.text(flag).unwrap_or("").split(',').filter(|part| !part.is_empty());
    let pair = |part: &'a str| match part.split_once('=') {
        Some(pair) => match Quantity::parse(pair.1) {
            Ok(_) => Ok(pair),
            Err(error) => fail(error.to_string()),
        },
        None => fail(format!("invalid argument syntax {part}, expected <resource>=<value>")),
    };
    parts.map(pair).collect()
}

fn account(cx: &mut Cx<'_>, mut args: Args) -> Result<Outcome> {
    let Some(name) = args.words.pop() else { return fail("serviceaccount is required") };
    let wording = Wording {
        done: "serviceaccount updated",
        refused: "failed to patch ServiceAccountName",
        always: true,
    };
    each(cx, &args, &wording, &|_, kind, object, failures| {
        in_pod_spec(kind, object, failures, |spec, _| {
            spec.set("serviceAccountName", name.as_str());
        });
    })
}

fn selector(cx: &mut Cx<'_>, mut args: Args) -> Result<Outcome> {
    let Some(text) = args.words.pop() else { return fail("one selector is required") };
    let mut selector = Json::object();
    for part in text.split(',').filter(|part| !part.is_empty()) {
        match part.split_once("==").or_else(|| part.split_once('=')) {
            Some((key, value)) => selector.set(key.trim(), value.trim()),
            None => {
                return fail(format!("match expression [{part}] not supported on this object"));
            }
        }
    }

    let wording = Wording { done: "selector updated", refused: "", always: true };
    each(cx, &args, &wording, &|_, kind, object, failures| match kind.kind {
        "Service" => object.entry("spec").set("selector", selector.clone()),
        _ => failures
            .push(Failure::Plain("setting a selector is only supported for Services".into())),
    })
}

/// Implements `set subject`, which adds missing users, groups and ServiceAccounts to a binding.
fn subject(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let additions = super::create::subjects(args)?;
    if additions.is_empty() {
        return fail("you must specify at least one value of user, group or serviceaccount");
    }
    let wording = Wording {
        done: "subjects updated",
        refused: "failed to patch subjects to rolebinding:",
        always: false,
    };
    each(cx, args, &wording, &|_, kind, object, failures| {
        if !matches!(kind.kind, "RoleBinding" | "ClusterRoleBinding") {
            failures.push(Failure::Raw(format!(
                "error: {}/{} setting subjects is only supported for RoleBinding/ClusterRoleBinding\n\n",
                kind.plural,
                object.text("metadata.name"),
            )));
            return;
        }

        let mut subjects = object.list("subjects").to_vec();
        subjects.extend(
            additions.iter().filter(|subject| !object.list("subjects").contains(subject)).cloned(),
        );
        object.set("subjects", Json::Array(subjects));
    })
}
