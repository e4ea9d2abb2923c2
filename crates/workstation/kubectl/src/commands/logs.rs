//! `kubectl logs`.
//!
//! Known deviations:
//! - `-f` polls every half second from the last line's timestamp, and stops when the container
//!   exits.

use api::Json;
use base::Duration;

use super::{Command, Follow, Outcome, Pause};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail, usage};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::JsonExt;
use crate::resource::{self, Target};

pub(crate) const COMMAND: Command = Command {
    name: "logs",
    brief: "Print the logs for a container in a pod",
    usage: "kubectl logs POD [-c CONTAINER] [-f] [-p] [--tail=N] [--timestamps] [--since=5m]\n\
            kubectl logs TYPE/NAME\n\
            kubectl logs -l LABELS [--prefix]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("container").short('c'),
    switch("follow").short('f'),
    switch("previous").short('p'),
    text("tail"),
    switch("timestamps"),
    text("since"),
    text("since-time"),
    text("limit-bytes"),
    switch("all-containers"),
    switch("all-pods"),
    switch("prefix"),
    text("selector").short('l'),
    switch("ignore-errors"),
    text("max-log-requests"),
    text("pod-running-timeout"),
];

const USAGE: &str = "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command";

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    checked(args)?;
    let streams = streams(cx, args)?;

    let has_several_pods = args.has("selector") || args.is("all-pods");
    let tail = args.int("tail")?.unwrap_or(if has_several_pods { 10 } else { -1 });
    let streams_max = args.int("max-log-requests")?.unwrap_or(5);
    if args.is("follow") && has_several_pods && streams.len() as i64 > streams_max {
        return fail(format!(
            "you are attempting to follow {} log streams, but maximum allowed concurrency is \
             {streams_max}, use --max-log-requests to increase the limit",
            streams.len()
        ));
    }

    let options = Options {
        previous: args.is("previous"),
        timestamps: args.is("timestamps"),
        // With --all-pods, lines are prefixed by default.
        prefix: args.on("prefix", args.is("all-pods")),
        tail,
        since: args.duration("since")?.map(|span| span.as_secs().max(1)),
        since_time: args.text("since-time").unwrap_or("").into(),
        limit_bytes: args.text("limit-bytes").unwrap_or("").into(),
    };
    if args.is("follow") && !options.previous {
        return Ok(Outcome::Follow(Box::new(Following { streams, options, is_first: true })));
    }

    for stream in &streams {
        let path = stream.path(&options, &options.since_time, options.timestamps, tail)?;
        let text = match cx.raw(&path) {
            Err(failure) if args.is("ignore-errors") => {
                cx.print_error(&failure);
                continue;
            }
            text => text?,
        };
        let text = prefixed(&text, &stream.prefix(&options));
        cx.print(&text);
    }
    Ok(Outcome::Done)
}

/// Returns a stream for each requested container of each requested Pod.
fn streams(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<Stream>> {
    let mut streams = Vec::new();
    for pod in &pods(cx, args)? {
        for container in containers(cx, args, pod)? {
            streams.push(Stream {
                pod: pod.text("metadata.name").into(),
                namespace: pod.text("metadata.namespace").into(),
                container,
                last: String::new(),
                shown: 0,
                is_over: false,
            });
        }
    }
    Ok(streams)
}

/// Rejects conflicting flags before any request is sent.
fn checked(args: &Args) -> Result<()> {
    if args.words.len() > 2 {
        return usage("logs", USAGE);
    }
    if args.has("selector") && !args.words.is_empty() {
        return usage("logs", "only a selector (-l) or a POD name is allowed");
    }
    if args.has("since") && args.has("since-time") {
        return fail("at most one of `sinceTime` or `sinceSeconds` may be specified");
    }
    if args.int("tail")?.is_some_and(|lines| lines < -1) {
        return fail("--tail must be greater than or equal to -1");
    }
    match args.text("since-time") {
        Some(time) if api::time::Time::parse(time).is_err() => fail(format!(
            "parsing time \"{time}\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"{time}\" as \"2006\""
        )),
        _ => Ok(()),
    }
}

/// Returns the Pods whose logs are requested.
fn pods(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<Json>> {
    let namespace = cx.place.namespace.clone();
    let kind = resource::known("pods");
    if let Some(selector) = args.text("selector") {
        let pods = cx.list(&kind, &namespace, &[("labelSelector", selector)])?;
        if pods.is_empty() {
            cx.eprint(&format!("No resources found in {namespace} namespace.\n"));
        }
        return Ok(pods);
    }

    let Some(word) = args.words.first() else { return usage("logs", USAGE) };
    let target = if word.contains('/') {
        resource::targets(cx, std::slice::from_ref(word))?.remove(0)
    } else {
        Target { kind, name: Some(word.as_str().into()), namespace: None }
    };
    let name = target.name.clone().unwrap_or_default();
    let object = cx.object(&target.kind, &namespace, &name).map_err(|failure| {
        if failure.is_not_found() {
            let text = failure.message();
            return Failure::Plain(format!(
                "error from server (NotFound): {text} in namespace \"{namespace}\""
            ))
            .with_kind(failure.kind());
        }
        failure
    })?;
    if target.kind.kind == "Pod" {
        return Ok(vec![object]);
    }

    let mut pods = pods_of(cx, &target, &object, "get the logs from")?;
    if pods.is_empty() {
        return fail(format!(
            "timed out waiting for the condition: {} has no pods",
            target.kind.named(&name)
        ));
    }
    if pods.len() > 1 && !args.is("all-pods") {
        let first = pods[0].text("metadata.name").to_string();
        cx.eprint(&format!("Found {} pods, using pod/{first}\n", pods.len()));
        pods.truncate(1);
    }
    Ok(pods)
}

/// Returns the Pods that an object selects, with running, ready, non-terminating and older Pods
/// first. `action` is for error messages.
pub(crate) fn pods_of(
    cx: &mut Cx<'_>,
    target: &Target,
    object: &Json,
    action: &str,
) -> Result<Vec<Json>> {
    let selector = selector_of(object);
    if selector.is_empty() {
        let kind = format!("*{}.{}", target.kind.version, target.kind.kind);
        return fail(format!("cannot {action} {kind}: selector for {kind} not implemented"));
    }

    let namespace = cx.place.namespace.clone();
    let mut pods =
        cx.list(&resource::known("pods"), &namespace, &[("labelSelector", &selector)])?;
    let rank = |pod: &Json| {
        let is_ready = pod.list("status.conditions").iter().any(|condition| {
            condition.text("type") == "Ready" && condition.text("status") == "True"
        });
        (
            pod.text("spec.nodeName").is_empty(),
            pod.text("status.phase") == "Pending",
            !is_ready,
            !pod.text("metadata.deletionTimestamp").is_empty(),
            pod.text("metadata.creationTimestamp").to_string(),
            pod.text("metadata.name").to_string(),
        )
    };
    base::sort::by_cached_key(&mut pods, rank);
    Ok(pods)
}

/// Returns the label selector of a workload or Service as a string.
pub(crate) fn selector_of(object: &Json) -> String {
    let selector = object.look("spec.selector");
    if selector.fields().iter().all(|(_, value)| value.as_str().is_some()) {
        let pairs = selector.fields().iter();
        return pairs
            .map(|(key, value)| format!("{key}={}", value.as_str().unwrap_or("")))
            .collect::<Vec<_>>()
            .join(",");
    }
    crate::describe::selector(selector)
}

/// Returns the containers whose logs are requested.
fn containers(cx: &mut Cx<'_>, args: &Args, pod: &Json) -> Result<Vec<String>> {
    let names = |path: &str| -> Vec<String> {
        pod.list(path).iter().map(|container| container.text("name").to_string()).collect()
    };
    let init = names("spec.initContainers");
    let main = names("spec.containers");
    let ephemeral = names("spec.ephemeralContainers");
    if args.is("all-containers") {
        return Ok(init.into_iter().chain(main).chain(ephemeral).collect());
    }
    let requested = args.text("container").or(args.words.get(1).map(String::as_str));
    Ok(vec![chosen(cx, pod, requested, false)?])
}

/// Returns the named container, or the default container with a notice that it was chosen.
pub(crate) fn chosen(
    cx: &mut Cx<'_>,
    pod: &Json,
    requested: Option<&str>,
    quiet: bool,
) -> Result<String> {
    let spec = pod.look("spec");
    let mut names = Vec::new();
    let mut descriptions = Vec::new();
    for (list, suffix) in
        [("containers", ""), ("ephemeralContainers", " (ephem)"), ("initContainers", " (init)")]
    {
        for name in spec.list(list).iter().map(|container| container.text("name")) {
            names.push(name);
            descriptions.push(format!("{name}{suffix}"));
        }
    }

    let list = descriptions.join(", ");
    if let Some(name) = requested {
        if !names.contains(&name) {
            return fail(format!(
                "container {name} is not valid for pod {} out of: {list}",
                pod.text("metadata.name")
            ));
        }
        return Ok(name.to_string());
    }

    let chosen = default_container(pod);
    let is_annotated = pod.look("metadata.annotations").get(DEFAULT_CONTAINER).is_some();
    if names.len() > 1 && !is_annotated && !quiet {
        cx.eprint(&format!("Defaulted container \"{chosen}\" out of: {list}\n"));
    }
    Ok(chosen)
}

/// Returns a container's entry in the Pod's status.
pub(crate) fn status_of(pod: &Json, container: &str) -> Json {
    let lists = ["containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"];
    let mut statuses = lists.iter().flat_map(|list| pod.look("status").list(list));
    statuses.find(|status| status.text("name") == container).cloned().unwrap_or_default()
}

const DEFAULT_CONTAINER: &str = "kubectl.kubernetes.io/default-container";

/// Returns the container to use when none is named.
pub(crate) fn default_container(pod: &Json) -> String {
    let annotated = pod.look("metadata.annotations").get(DEFAULT_CONTAINER).and_then(Json::as_str);
    let first = pod.list("spec.containers").first().map_or("", |container| container.text("name"));
    annotated.unwrap_or(first).to_string()
}

#[derive(Clone, Debug)]
struct Options {
    previous: bool,
    timestamps: bool,
    prefix: bool,
    tail: i64,
    since: Option<i64>,
    since_time: String,
    limit_bytes: String,
}

/// The read position in one container's log.
#[derive(Clone, Debug)]
struct Stream {
    pod: String,
    namespace: String,
    container: String,
    /// The timestamp of the last line printed.
    last: String,
    /// The number of lines already printed with that timestamp.
    shown: usize,
    is_over: bool,
}

impl Stream {
    fn path(
        &self,
        options: &Options,
        since_time: &str,
        timestamps: bool,
        tail: i64,
    ) -> Result<String> {
        let path = resource::path(&resource::known("pods"), &self.namespace, &self.pod)? + "/log";
        let flag = |on: bool| if on { "true" } else { "" };
        let tail = if tail >= 0 { tail.to_string() } else { String::new() };
        let since = match options.since {
            Some(seconds) if since_time.is_empty() => seconds.to_string(),
            _ => String::new(),
        };
        Ok(resource::with_query(
            &path,
            &[
                ("container", &self.container),
                ("previous", flag(options.previous)),
                ("timestamps", flag(timestamps)),
                ("tailLines", &tail),
                ("sinceSeconds", &since),
                ("sinceTime", since_time),
                ("limitBytes", &options.limit_bytes),
            ],
        ))
    }

    fn prefix(&self, options: &Options) -> String {
        if options.prefix {
            format!("[pod/{}/{}] ", self.pod, self.container)
        } else {
            String::new()
        }
    }

    /// Returns the log lines added since the last call.
    fn more(&mut self, cx: &mut Cx<'_>, options: &Options, is_first: bool) -> Result<String> {
        let since = if is_first { options.since_time.clone() } else { seconds_of(&self.last) };
        let tail = if is_first { options.tail } else { -1 };
        let text = cx.raw(&self.path(options, &since, true, tail)?)?;

        // `sinceTime` has whole seconds, so the response repeats lines that were already printed.
        let prefix = self.prefix(options);
        let previous_time = self.last.clone();
        let mut seen = 0;
        let mut out = String::new();
        for line in text.lines() {
            let (time, message) = line.split_once(' ').unwrap_or((line, ""));
            if !previous_time.is_empty() {
                if time < previous_time.as_str() {
                    continue;
                }
                if time == previous_time {
                    seen += 1;
                    if seen <= self.shown {
                        continue;
                    }
                }
            }

            self.shown = if time == self.last { self.shown + 1 } else { 1 };
            self.last = time.to_string();
            out.push_str(&prefix);
            out.push_str(if options.timestamps { line } else { message });
            out.push('\n');
        }

        if tail >= 0 {
            self.skip_to_end(cx, options)?;
        }
        Ok(out)
    }

    /// Moves past all existing lines, including those that `--tail` left out.
    fn skip_to_end(&mut self, cx: &mut Cx<'_>, options: &Options) -> Result<()> {
        let unlimited = Options { limit_bytes: String::new(), ..options.clone() };
        let text = cx.raw(&self.path(&unlimited, &options.since_time, true, -1)?)?;

        let times = text.lines().rev().filter_map(|line| line.split(' ').next());
        self.last = times.clone().next().unwrap_or_default().to_string();
        self.shown = times.take_while(|time| *time == self.last).count();
        Ok(())
    }

    /// Returns when to read the log again, or `None` if the container isn't running.
    fn poll_interval(&self, cx: &mut Cx<'_>) -> Option<Duration> {
        let kind = resource::known("pods");
        let pod = cx.object(&kind, &self.namespace, &self.pod).ok()?;
        let is_terminating = pod.has("metadata.deletionTimestamp");
        let interval = if is_terminating { TERMINATING_POLL_INTERVAL } else { POLL_INTERVAL };
        status_of(&pod, &self.container).has("state.running").then_some(interval)
    }
}

/// Truncates a timestamp to whole seconds.
fn seconds_of(time: &str) -> String {
    match time.split_once('.') {
        Some((whole, _)) => format!("{whole}Z"),
        None => time.to_string(),
    }
}

fn prefixed(text: &str, prefix: &str) -> String {
    if prefix.is_empty() {
        return text.to_string();
    }
    text.split_inclusive('\n').map(|line| format!("{prefix}{line}")).collect()
}

const POLL_INTERVAL: Duration = Duration::millis(500);
/// A deleted Pod's log disappears soon after its last lines, which are often the ones of interest.
const TERMINATING_POLL_INTERVAL: Duration = Duration::millis(50);

/// A running `kubectl logs -f`.
#[derive(Clone, Debug)]
struct Following {
    streams: Vec<Stream>,
    options: Options,
    is_first: bool,
}

impl Follow for Following {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        let mut pause = POLL_INTERVAL;
        for stream in &mut self.streams {
            if stream.is_over {
                continue;
            }
            let interval = stream.poll_interval(cx);
            match stream.more(cx, &self.options, self.is_first) {
                Ok(text) => cx.print(&text),
                Err(failure) if self.is_first => return Err(failure),
                Err(_) => stream.is_over = true,
            }
            stream.is_over |= interval.is_none();
            pause = pause.min(interval.unwrap_or(POLL_INTERVAL));
        }

        self.is_first = false;
        if self.streams.iter().all(|stream| stream.is_over) || cx.out.is_full() {
            return Ok(Pause::Over);
        }
        Ok(Pause::Until(cx.now + pause))
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
