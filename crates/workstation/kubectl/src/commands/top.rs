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
    let what = match args.words.first().map(String::as_str) {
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
    what(cx, args)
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
    let answer = cx.get(&resource::with_query(&format!("{collection}{name}"), &query))?;
    let mut items = match answer.look("items").as_array() {
        Some(items) => items.to_vec(),
        None => vec![answer],
    };
    base::sort::by_cached_key(&mut items, |item| {
        let place = |key: &str| item.text(key).to_string();
        (busiest(args, item), place("metadata.namespace"), place("metadata.name"))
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
    item.list("containers").iter().for_each(|c| sum.add(&read(c.look("usage"))));
    sum
}

fn amounts(item: &Json) -> (i64, i64) {
    (usage(item, "cpu").milli_value(), usage(item, "memory").value())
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
    let part = if args.is("show-capacity") { "status.capacity" } else { "status.allocatable" };
    for item in &items {
        let name = item.text("metadata.name");
        let (cpu, memory) = amounts(item);
        let node = nodes.iter().find(|node| node.text("metadata.name") == name);
        let total = |key: &str| {
            let text = node.map(|node| scalar(node.look(part).look(key)));
            Quantity::parse(&text.unwrap_or_default()).unwrap_or(Quantity::ZERO)
        };
        let share = |used: i64, total: i64| if total > 0 { used * 100 / total } else { 0 };
        let _ = writeln!(
            text,
            "{name}\t{cpu}m\t{}%\t{}Mi\t{}%\t",
            share(cpu, total("cpu").milli_value()),
            memory >> 20,
            share(memory, total("memory").value())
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
    let (all, apart) = (args.is("all-namespaces"), args.is("containers"));
    let path = match all {
        true => format!("{METRICS}/pods"),
        false => format!("{METRICS}/namespaces/{}/pods", cx.place.namespace),
    };
    let items = measured(cx, args, &path)?;
    if items.is_empty() {
        return none(cx, args, all);
    }
    let mut text = String::new();
    if !args.is("no-headers") {
        text.push_str(if all { "NAMESPACE\t" } else { "" });
        text.push_str(if apart { "POD\tNAME\t" } else { "NAME\t" });
        text.push_str("CPU(cores)\tMEMORY(bytes)\t\n");
    }
    let (mut cpu_sum, mut memory_sum) = (0, 0);
    for item in &items {
        let place =
            if all { format!("{}\t", item.text("metadata.namespace")) } else { String::new() };
        let name = item.text("metadata.name");
        let mut parts: Vec<(String, &Json)> = vec![(name.to_string(), item)];
        if apart {
            let of = |c| (format!("{name}\t{}", JsonExt::text(c, "name")), c);
            parts = item.list("containers").iter().map(of).collect();
            base::sort::by_cached_key(&mut parts, |(name, c)| (busiest(args, c), name.clone()));
        }
        for (label, part) in parts {
            let (cpu, memory) = amounts(part);
            (cpu_sum, memory_sum) = (cpu_sum + cpu, memory_sum + memory);
            let _ = writeln!(text, "{place}{label}\t{cpu}m\t{}Mi\t", memory >> 20);
        }
    }
    if args.is("sum") {
        // Without headers, upstream doesn't count the columns before the name.
        let before =
            if args.is("no-headers") { 1 } else { 1 + usize::from(all) + usize::from(apart) };
        let gap = "\t".repeat(before);
        let _ = writeln!(text, "{gap}________\t________\t");
        let _ = writeln!(text, "{gap}{cpu_sum}m\t{}Mi\t", memory_sum >> 20);
    }
    cx.print(&Tabs::get().align(&text));
    Ok(Outcome::Done)
}

/// Explains why there are no Pod metrics: no Pods exist, they are too new, or metrics are
/// unavailable.
fn none(cx: &mut Cx<'_>, args: &Args, all: bool) -> Result<Outcome> {
    let namespace = if all { lit!("") } else { cx.place.namespace.clone() };
    let query = [
        ("labelSelector", args.text("selector").unwrap_or("")),
        ("fieldSelector", args.text("field-selector").unwrap_or("")),
    ];
    let pods = cx.list(&resource::known("pods"), &namespace, &query)?;
    for pod in &pods {
        let Ok(made) = Time::parse(pod.text("metadata.creationTimestamp")) else { continue };
        let age = cx.now.since(made.instant());
        if age > METRICS_DELAY {
            let (namespace, name) = (pod.text("metadata.namespace"), pod.text("metadata.name"));
            let age = age_text(age);
            return fail(format!("Metrics not available for pod {namespace}/{name}, age: {age}"));
        }
    }
    if !pods.is_empty() {
        return fail("metrics not available yet");
    }
    super::get::say_empty(cx, !all);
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
