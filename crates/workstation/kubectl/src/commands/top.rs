//! `kubectl top`.
//!
//! Known deviations:
//! - Swap is not shown.

use std::fmt::Write as _;

use api::time::Time;
use api::{Json, Quantity};
use base::{Duration, lit};

use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, scalar};
use crate::resource;
use crate::text::tab::Tabs;

pub(crate) const COMMAND: Command = Command {
    name: "top",
    brief: "Display resource (CPU/memory) usage",
    usage: "kubectl top node|pod [NAME] [-l LABELS] [-A] [--containers] [--sort-by=cpu|memory] [--sum]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("selector").short('l'),
    text("field-selector"),
    switch("all-namespaces").short('A'),
    switch("containers"),
    switch("no-headers"),
    text("sort-by"),
    switch("sum"),
    switch("show-capacity"),
    switch("use-protocol-buffers"),
];

const GROUP: &str = "/apis/metrics.k8s.io";
const METRICS: &str = "/apis/metrics.k8s.io/v1beta1";
/// A Pod that is older than this and has no metrics gets a specific error.
const METRICS_DELAY: Duration = Duration::mins(2);

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let subcommand = match args.words.first().map(String::as_str) {
        Some("node" | "nodes" | "no") => nodes,
        Some("pod" | "pods" | "po") => pods,
        None => return super::help::of(cx, &COMMAND, &[]),
        Some(other) => return fail(format!("unknown command \"{other}\" for \"kubectl top\"")),
    };

    if !matches!(args.text("sort-by"), None | Some("" | "cpu" | "memory")) {
        return fail("--sort-by accepts only cpu or memory");
    }
    if args.words.len() > 1 && args.text("selector").is_some_and(|text| !text.is_empty()) {
        return fail("only one of NAME or --selector can be provided");
    }
    subcommand(cx, args)
}

/// Fetches the metrics of a collection, sorted. Fails without a metrics server.
fn measured(cx: &mut Cx<'_>, args: &Args, collection: &str) -> Result<Vec<Json>> {
    let name = args.words.get(1).map(|name| format!("/{name}")).unwrap_or_default();
    let query = [
        ("labelSelector", args.text("selector").unwrap_or("")),
        ("fieldSelector", args.text("field-selector").unwrap_or("")),
    ];
    if cx.get(GROUP).is_err() {
        return fail("Metrics API not available");
    }

    // The real kubectl doesn't find an unavailable API in discovery.
    let answer = match cx.get(&resource::with_query(&format!("{collection}{name}"), &query)) {
        Err(error) if error.is("ServiceUnavailable") => return fail("Metrics API not available"),
        answer => answer?,
    };
    let mut items = match answer.look("items").as_array() {
        Some(items) => items.to_vec(),
        None => vec![answer],
    };
    base::sort::by_cached_key(&mut items, |item| {
        let field = |key: &str| item.text(key).to_string();
        (busiest(args, item), field("metadata.namespace"), field("metadata.name"))
    });
    Ok(items)
}

/// Returns the `--sort-by` key, which puts the highest usage first.
fn busiest(args: &Args, item: &Json) -> i64 {
    match args.text("sort-by") {
        Some("cpu") => -usage(item, "cpu").milli_value(),
        Some("memory") => -usage(item, "memory").value(),
        _ => 0,
    }
}

/// Returns the usage of a node, a container, or all containers of a Pod.
fn usage(item: &Json, resource: &str) -> Quantity {
    let read = |usage: &Json| Quantity::parse(usage.text(resource)).unwrap_or(Quantity::ZERO);
    if item.has("usage") {
        return read(item.look("usage"));
    }
    let mut sum = Quantity::ZERO;
    for container in item.list("containers") {
        sum.add(&read(container.look("usage")));
    }
    sum
}

/// The CPU and memory usage of a node, Pod or container.
#[derive(Clone, Copy, Default)]
struct Usage {
    millicores: i64,
    bytes: i64,
}

impl Usage {
    fn of(item: &Json) -> Usage {
        Usage { millicores: usage(item, "cpu").milli_value(), bytes: usage(item, "memory").value() }
    }

    fn mebibytes(self) -> i64 {
        self.bytes >> 20
    }
}

/// Returns the share of a node's `resources` that `used` is, in percent.
fn percent(used: i64, resources: &Json, name: &str) -> i64 {
    let total = Quantity::parse(&scalar(resources.look(name))).unwrap_or(Quantity::ZERO);
    let total = if name == "cpu" { total.milli_value() } else { total.value() };
    if total > 0 { used * 100 / total } else { 0 }
}

fn nodes(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let items = measured(cx, args, &format!("{METRICS}/nodes"))?;
    if items.is_empty() {
        return fail("metrics not available yet");
    }

    let query = [("labelSelector", args.text("selector").unwrap_or(""))];
    let mut nodes = cx.list(&resource::known("nodes"), "", &query)?;
    if let Some(name) = args.words.get(1) {
        nodes.retain(|node| node.text("metadata.name") == name);
    }

    let mut text = String::new();
    if !args.is("no-headers") {
        text.push_str("NAME\tCPU(cores)\tCPU(%)\tMEMORY(bytes)\tMEMORY(%)\t\n");
    }
    let field = if args.is("show-capacity") { "status.capacity" } else { "status.allocatable" };
    for item in &items {
        let name = item.text("metadata.name");
        let usage = Usage::of(item);
        let node = nodes.iter().find(|node| node.text("metadata.name") == name);
        let resources = node.map_or(&Json::Null, |node| node.look(field));
        let _ = writeln!(
            text,
            "{name}\t{}m\t{}%\t{}Mi\t{}%\t",
            usage.millicores,
            percent(usage.millicores, resources, "cpu"),
            usage.mebibytes(),
            percent(usage.bytes, resources, "memory")
        );
    }

    let is_measured = |name: &str| items.iter().any(|item| item.text("metadata.name") == name);
    for name in nodes.iter().map(|node| node.text("metadata.name")) {
        if !is_measured(name) {
            let _ = writeln!(text, "{name}\t<unknown>\t<unknown>\t<unknown>\t<unknown>\t");
        }
    }
    cx.print(&Tabs::get().align(&text));
    Ok(Outcome::Done)
}

fn pods(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let all_namespaces = args.is("all-namespaces");
    let by_container = args.is("containers");
    let path = match all_namespaces {
        true => format!("{METRICS}/pods"),
        false => format!("{METRICS}/namespaces/{}/pods", cx.place.namespace),
    };
    let items = measured(cx, args, &path)?;
    if items.is_empty() {
        return explain_empty(cx, args, all_namespaces);
    }

    let mut text = String::new();
    if !args.is("no-headers") {
        text.push_str(if all_namespaces { "NAMESPACE\t" } else { "" });
        text.push_str(if by_container { "POD\tNAME\t" } else { "NAME\t" });
        text.push_str("CPU(cores)\tMEMORY(bytes)\t\n");
    }
    let mut sum = Usage::default();
    for pod in &items {
        for (label, item) in pod_rows(args, pod) {
            let usage = Usage::of(item);
            sum.millicores += usage.millicores;
            sum.bytes += usage.bytes;
            if all_namespaces {
                let _ = write!(text, "{}\t", pod.text("metadata.namespace"));
            }
            let _ = writeln!(text, "{label}\t{}m\t{}Mi\t", usage.millicores, usage.mebibytes());
        }
    }

    if args.is("sum") {
        // Without headers, upstream doesn't count the columns before the name.
        let columns_before = if args.is("no-headers") {
            1
        } else {
            1 + usize::from(all_namespaces) + usize::from(by_container)
        };
        let gap = "\t".repeat(columns_before);
        let _ = writeln!(text, "{gap}________\t________\t");
        let _ = writeln!(text, "{gap}{}m\t{}Mi\t", sum.millicores, sum.mebibytes());
    }
    cx.print(&Tabs::get().align(&text));
    Ok(Outcome::Done)
}

/// Returns the name cells and metrics of a Pod's rows: its own, or one for each container.
fn pod_rows<'a>(args: &Args, pod: &'a Json) -> Vec<(String, &'a Json)> {
    let name = pod.text("metadata.name");
    if !args.is("containers") {
        return vec![(name.to_string(), pod)];
    }

    let row = |container: &'a Json| (format!("{name}\t{}", container.text("name")), container);
    let mut rows: Vec<_> = pod.list("containers").iter().map(row).collect();
    base::sort::by_cached_key(&mut rows, |(label, container)| {
        (busiest(args, container), label.clone())
    });
    rows
}

/// Explains why there are no Pod metrics: no Pods exist, they are too new, or metrics are
/// unavailable.
fn explain_empty(cx: &mut Cx<'_>, args: &Args, all_namespaces: bool) -> Result<Outcome> {
    let namespace = if all_namespaces { lit!("") } else { cx.place.namespace.clone() };
    let query = [
        ("labelSelector", args.text("selector").unwrap_or("")),
        ("fieldSelector", args.text("field-selector").unwrap_or("")),
    ];
    let pods = cx.list(&resource::known("pods"), &namespace, &query)?;
    for pod in &pods {
        let Ok(created) = Time::parse(pod.text("metadata.creationTimestamp")) else { continue };
        let age = cx.now.since(created.instant());
        if age > METRICS_DELAY {
            let namespace = pod.text("metadata.namespace");
            let name = pod.text("metadata.name");
            let age = age_text(age);
            return fail(format!("Metrics not available for pod {namespace}/{name}, age: {age}"));
        }
    }

    if !pods.is_empty() {
        return fail("metrics not available yet");
    }
    super::get::say_empty(cx, !all_namespaces);
    Ok(Outcome::Done)
}

/// Formats a duration as Go does, such as `1h2m3s`.
fn age_text(age: Duration) -> String {
    let seconds = age.as_secs();
    let (hours, minutes, seconds) = (seconds / 3_600, seconds / 60 % 60, seconds % 60);
    match hours {
        0 => format!("{minutes}m{seconds}s"),
        _ => format!("{hours}h{minutes}m{seconds}s"),
    }
}
