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
    let Some((sub, rest)) = args.words.split_first() else {
        return super::help::of(cx, &COMMAND, &[]);
    };
    let args = args.with_words(rest.to_vec());
    let workloads = rest.iter().filter(|word| !is_pair(word)).cloned().collect();
    match sub.as_str() {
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
fn each(cx: &mut Cx<'_>, args: &Args, words: &Wording, change: &Change<'_>) -> Result<Outcome> {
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
    let (all, mut failures) = selected(cx, args)?;
    for Selected { kind, path, object: before } in all {
        let mut after = before.clone();
        let known = failures.len();
        change(cx, kind, &mut after, &mut failures);
        if after == before && (!words.always || failures.len() > known) {
            continue;
        }
        let shown = if is_local || dry_run == DryRun::Client {
            Ok(output::typed(kind, &after))
        } else {
            let manager = args.text("field-manager").unwrap_or("kubectl-set");
            let query = [("fieldManager", manager), ("dryRun", dry_run.query())];
            let patch = patch::two_way(before, after, kind.schema);
            let patch = patch.map_err(|error| Failure::Plain(error.to_string()));
            patch
                .and_then(|patch| cx.patch(&resource::with_query(&path, &query), STRATEGIC, &patch))
                .map_err(|f| match words.refused {
                    "" => f,
                    refused => Failure::Raw(format!("{refused} {}", f.message())),
                })
        };
        match shown.and_then(|shown| output::changed(&format, &shown, &dry_run.note(words.done))) {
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
    let place = match kind.kind {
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
    let mut spec = object.look(place).clone();
    change(&mut spec, failures);
    put(object, place, spec);
}

/// Returns the containers whose names match a pattern, init containers last.
fn containers<'a>(spec: &'a mut Json, pattern: &str) -> Vec<&'a mut Json> {
    let (mut regular, mut inits) = (Vec::new(), Vec::new());
    if let Json::Object(fields) = spec {
        for (key, list) in fields {
            let Some(list) = list.as_array_mut() else { continue };
            let found = list.iter_mut().filter(|container| fits(container.text("name"), pattern));
            match key.as_str() {
                "containers" => regular.extend(found),
                "initContainers" => inits.extend(found),
                _ => {}
            }
        }
    }
    regular.extend(inits);
    regular
}

/// Returns whether a name matches a pattern in which `*` is a wildcard.
fn fits(name: &str, pattern: &str) -> bool {
    match pattern.split_once('*') {
        None => name == pattern,
        Some((start, rest)) => name.strip_prefix(start).is_some_and(|left| {
            rest.is_empty()
                || left.char_indices().any(|(at, _)| fits(&left[at..], rest))
                || fits("", rest)
        }),
    }
}

/// Splits the arguments into resources and the changes that follow them.
fn split<'a>(
    words: &'a [String],
    what: &str,
    is_change: impl Fn(&str) -> bool,
) -> Result<(Vec<String>, &'a [String])> {
    let at = words.iter().position(|word| is_change(word)).unwrap_or(words.len());
    let (named, changes) = words.split_at(at);
    if let Some(late) = changes.iter().find(|word| !is_change(word)) {
        return fail(format!("all resources must be specified before {what} changes: {late}"));
    }
    Ok((named.to_vec(), changes))
}

/// Returns whether an argument is `KEY=VALUE` or `KEY-`.
fn is_pair(word: &str) -> bool {
    word.find('=').is_some_and(|at| at > 0) || word.len() > 1 && word.ends_with('-')
}

fn images(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let (named, changes) = split(&args.words, "image", is_pair)?;
    if let Some(bad) = changes.iter().find(|word| !word.contains('=')) {
        return fail(format!("invalid image format: {bad}"));
    }
    if changes.is_empty() {
        return fail("at least one image update is required");
    }
    let wished: Vec<(&str, &str)> = changes.iter().filter_map(|c| c.split_once('=')).collect();
    if wished.len() > 1 && wished.iter().any(|(name, _)| *name == "*") {
        return fail(
            "all containers are already specified by *, but saw more than one \
             container_name=container_image pairs",
        );
    }
    let words = Wording {
        done: "image updated",
        refused: "failed to patch image update to pod template:",
        always: false,
    };
    let args = args.with_words(named);
    each(cx, &args, &words, &|_, kind, object, failures| {
        in_pod_spec(kind, object, failures, |spec, failures| {
            for (name, image) in &wished {
                let found = containers(spec, "*")
                    .into_iter()
                    .filter(|container| *name == "*" || container.text("name") == *name)
                    .map(|container| container.set("image", *image))
                    .count();
                if found == 0 {
                    let text = format!("unable to find container named \"{name}\"");
                    failures.push(Failure::Plain(text));
                }
            }
        });
    })
}

fn resources(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let wished = [("limits", amounts(args, "limits")?), ("requests", amounts(args, "requests")?)];
    if wished.iter().all(|(_, amounts)| amounts.is_empty()) {
        return fail(
            "you must specify an update to requests or limits (in the form of --requests/--limits)",
        );
    }
    let pattern = args.text("containers").unwrap_or("*");
    let words = Wording {
        done: "resource requirements updated",
        refused: "failed to patch resources update to pod template",
        always: false,
    };
    each(cx, args, &words, &|_, kind, object, failures| {
        in_pod_spec(kind, object, failures, |spec, failures| {
            let found = containers(spec, pattern);
            if found.is_empty() {
                let text = format!("unable to find container named {pattern}");
                failures.push(Failure::Plain(text));
            }
            for container in found {
                for (field, amounts) in &wished {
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
    let words = Wording {
        done: "serviceaccount updated",
        refused: "failed to patch ServiceAccountName",
        always: true,
    };
    each(cx, &args, &words, &|_, kind, object, failures| {
        in_pod_spec(kind, object, failures, |spec, _| {
            spec.set("serviceAccountName", name.as_str());
        });
    })
}

fn selector(cx: &mut Cx<'_>, mut args: Args) -> Result<Outcome> {
    let Some(text) = args.words.pop() else { return fail("one selector is required") };
    let mut wished = Json::object();
    for part in text.split(',').filter(|part| !part.is_empty()) {
        match part.split_once("==").or_else(|| part.split_once('=')) {
            Some((key, value)) => wished.set(key.trim(), value.trim()),
            None => {
                return fail(format!("match expression [{part}] not supported on this object"));
            }
        }
    }
    let words = Wording { done: "selector updated", refused: "", always: true };
    each(cx, &args, &words, &|_, kind, object, failures| match kind.kind {
        "Service" => object.entry("spec").set("selector", wished.clone()),
        _ => failures
            .push(Failure::Plain("setting a selector is only supported for Services".into())),
    })
}

/// Implements `set subject`, which adds missing users, groups and ServiceAccounts to a binding.
fn subject(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let wished = super::create::subjects(args)?;
    if wished.is_empty() {
        return fail("you must specify at least one value of user, group or serviceaccount");
    }
    let words = Wording {
        done: "subjects updated",
        refused: "failed to patch subjects to rolebinding:",
        always: false,
    };
    each(cx, args, &words, &|_, kind, object, failures| {
        if !matches!(kind.kind, "RoleBinding" | "ClusterRoleBinding") {
            failures.push(Failure::Raw(format!(
                "error: {}/{} setting subjects is only supported for RoleBinding/ClusterRoleBinding\n\n",
                kind.plural,
                object.text("metadata.name"),
            )));
            return;
        }
        let mut subjects = object.list("subjects").to_vec();
        subjects
            .extend(wished.iter().filter(|new| !object.list("subjects").contains(new)).cloned());
        object.set("subjects", Json::Array(subjects));
    })
}
