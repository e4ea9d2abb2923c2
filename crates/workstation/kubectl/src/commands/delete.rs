//! `kubectl delete`: deletes objects and waits until they are gone.
//!
//! Known deviations:
//! - It polls every half second instead of watching.

use api::Json;
use base::{Duration, Instant};

use super::{Command, Follow, Outcome, Pause, get};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object};
use crate::load::{self, DryRun};
use crate::resource::{self, Kind};

pub(crate) const COMMAND: Command = Command {
    name: "delete",
    brief: "Delete resources by file name, stdin, resource and name, or label selector",
    usage: "kubectl delete TYPE NAME... [--wait=false] [--grace-period=N] [--force] [--cascade=orphan|foreground]\n\
            kubectl delete TYPE -l LABELS | --all\n\
            kubectl delete -f -",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("filename").short('f'),
    switch("recursive").short('R'),
    text("selector").short('l'),
    text("field-selector"),
    switch("all"),
    switch("all-namespaces").short('A'),
    switch("force"),
    switch("now"),
    text("grace-period"),
    optional("cascade", "background"),
    switch("wait"),
    text("timeout"),
    switch("ignore-not-found"),
    optional("dry-run", "unchanged"),
    text("output").short('o'),
    switch("interactive").short('i'),
];

/// An object to delete.
#[derive(Clone, Debug)]
struct DeleteTarget {
    kind: Kind,
    namespace: String,
    name: String,
    uid: String,
    source: Option<String>,
}

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let dry_run = DryRun::of(args)?;
    let (targets, mut failures) = targets(cx, args)?;
    if targets.is_empty() && failures.is_empty() {
        if !args.is("ignore-not-found") {
            cx.print("No resources found\n");
        }
        return Ok(Outcome::Done);
    }

    let mut options = options(args)?;
    if dry_run == DryRun::Server {
        options.set("dryRun", Json::Array(vec!["All".into()]));
    }
    let is_forced = args.is("force") && options.int("gracePeriodSeconds") == 0;
    if is_forced {
        cx.warn(
            "Immediate deletion does not wait for confirmation that the running resource has been \
             terminated. The resource may continue to run on the cluster indefinitely.",
        );
    }

    let mut waiting = Vec::new();
    for mut target in targets {
        let answer = if dry_run == DryRun::Client {
            cx.object(&target.kind, &target.namespace, &target.name)
        } else {
            resource::path(&target.kind, &target.namespace, &target.name)
                .and_then(|path| cx.delete(&path, &options))
        };
        match answer {
            Ok(answer) => {
                target.uid = match answer.text("metadata.uid") {
                    "" => answer.text("details.uid").to_string(),
                    uid => uid.to_string(),
                };
                let name_only = args.text("output") == Some("name");
                cx.print(&result_line(&target, is_forced, dry_run, name_only));
                waiting.push(target);
            }
            Err(failure) if failure.is_not_found() && ignores_missing(args) => {}
            Err(failure) => failures.push(match &target.source {
                Some(source) => failure.when("deleting", source),
                None => failure,
            }),
        }
    }

    let waits = args.on("wait", true) && dry_run == DryRun::No;
    if !waits || waiting.is_empty() {
        return get::end(cx, failures);
    }
    let timeout = args.duration("timeout")?.filter(|span| *span > Duration::ZERO);
    let deadline = timeout.map(|span| cx.now + span);
    waiting.reverse();
    Ok(Outcome::Follow(Box::new(Waiting { left: waiting, failures, deadline })))
}

fn ignores_missing(args: &Args) -> bool {
    args.on("ignore-not-found", args.is("all") || args.has("selector"))
}

/// The error for a command that names no objects.
pub(super) const NO_RESOURCES_GIVEN: &str = "You must provide one or more resources by argument or filename.\n\
    Example resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   \
    '<resource> <name>'\n   '<resource>'";

fn targets(cx: &mut Cx<'_>, args: &Args) -> Result<(Vec<DeleteTarget>, Vec<Failure>)> {
    if args.has_files() {
        let (loaded, failures) = load::load(cx, args)?;
        let targets = loaded.into_iter().map(|manifest| DeleteTarget {
            kind: manifest.kind,
            namespace: manifest.namespace,
            name: manifest.name,
            uid: String::new(),
            source: Some(manifest.source),
        });
        return Ok((targets.collect(), failures));
    }

    if args.words.is_empty() {
        return fail(NO_RESOURCES_GIVEN);
    }

    // An empty selector, as from an unset variable, must not select everything.
    let is_set = |flag| args.text(flag).is_some_and(|selector| !selector.is_empty());
    let selects = args.is("all") || is_set("selector") || is_set("field-selector");
    let targets = resource::targets(cx, &args.words)?;
    if selects && targets.iter().any(|target| target.name.is_some()) {
        return fail("name cannot be provided when a selector is specified");
    }

    let mut objects = Vec::new();
    for target in targets {
        let scope = |namespace: &str| match target.kind.namespaced {
            true => namespace.to_string(),
            false => String::new(),
        };
        if let Some(name) = &target.name {
            objects.push(DeleteTarget {
                kind: target.kind,
                namespace: scope(&cx.place.namespace),
                name: name.to_string(),
                uid: String::new(),
                source: None,
            });
            continue;
        }

        if !selects {
            return fail("resource(s) were provided, but no name was specified");
        }
        let namespace =
            if args.is("all-namespaces") { Default::default() } else { cx.place.namespace.clone() };
        let query = [
            ("labelSelector", args.text("selector").unwrap_or("")),
            ("fieldSelector", args.text("field-selector").unwrap_or("")),
        ];
        for (namespace, name) in cx.names(&target.kind, &namespace, &query)? {
            objects.push(DeleteTarget {
                kind: target.kind,
                namespace,
                name,
                uid: String::new(),
                source: None,
            });
        }
    }
    Ok((objects, Vec::new()))
}

/// Returns the propagation policy for `--cascade`.
pub(super) fn propagation(args: &Args) -> Result<&'static str> {
    Ok(match args.text("cascade") {
        None | Some("background" | "true") => "Background",
        Some("foreground") => "Foreground",
        Some("orphan" | "false") => "Orphan",
        Some(other) => {
            return fail(format!(
                "invalid cascade value ({other}). Must be \"background\", \"foreground\", or \"orphan\""
            ));
        }
    })
}

fn options(args: &Args) -> Result<Json> {
    let policy = propagation(args)?;
    let mut grace = args.int("grace-period")?.filter(|seconds| *seconds >= 0);
    if args.is("now") {
        if grace.is_some() {
            return fail("--now and --grace-period cannot be specified together");
        }
        grace = Some(1);
    }
    if grace == Some(0) && !args.is("force") {
        // Without --force, a grace period of 0 becomes 1 second, the shortest graceful deletion.
        grace = Some(1);
    }
    if args.is("force") && grace.is_none() {
        grace = Some(0);
    }

    let mut options = object([("propagationPolicy", policy.into())]);
    if let Some(seconds) = grace {
        options.set("gracePeriodSeconds", seconds);
    }
    Ok(options)
}

fn result_line(target: &DeleteTarget, is_forced: bool, dry_run: DryRun, name_only: bool) -> String {
    if name_only {
        return format!("{}\n", target.kind.named(&target.name));
    }
    let verb = if is_forced { "force deleted" } else { "deleted" };
    format!("{}\n", dry_run.note(&deleted(target.kind, &target.namespace, &target.name, verb)))
}

/// Formats a result such as `pod "web" deleted from default namespace`.
pub(super) fn deleted(kind: Kind, namespace: &str, name: &str, verb: &str) -> String {
    let origin =
        if namespace.is_empty() { String::new() } else { format!(" from {namespace} namespace") };
    format!("{} \"{name}\" {verb}{origin}", kind.word())
}

const POLL_INTERVAL: Duration = Duration::millis(500);

/// Waits for objects to be deleted, starting from the end of the list.
#[derive(Clone, Debug)]
struct Waiting {
    left: Vec<DeleteTarget>,
    failures: Vec<Failure>,
    deadline: Option<Instant>,
}

impl Follow for Waiting {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        while let Some(target) = self.left.last() {
            match cx.object(&target.kind, &target.namespace, &target.name) {
                Ok(object)
                    if target.uid.is_empty() || object.text("metadata.uid") == target.uid =>
                {
                    if self.deadline.is_some_and(|deadline| cx.now >= deadline) {
                        return fail(format!(
                            "timed out waiting for the condition on {}/{}",
                            target.kind.plural, target.name
                        ));
                    }
                    return Ok(Pause::Until(cx.now + POLL_INTERVAL));
                }
                Ok(_) => {}
                Err(failure) if failure.is_not_found() => {}
                Err(failure) => return Err(failure),
            }
            self.left.pop();
        }

        get::end(cx, std::mem::take(&mut self.failures))?;
        Ok(Pause::Over)
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
