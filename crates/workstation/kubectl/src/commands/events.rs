//! `kubectl events`.

use std::fmt::Write as _;

use api::Json;

use super::watch::Watch;
use super::{Command, Follow, Outcome, Pause};
use crate::cx::{Cx, JSON};
use crate::describe;
use crate::failure::{Failure, Result};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::JsonExt;
use crate::resource;
use crate::text::human;
use crate::text::output::Format;
use crate::text::tab::Tabs;

pub(crate) const COMMAND: Command = Command {
    name: "events",
    brief: "List events",
    usage: "kubectl events [--for=TYPE/NAME] [--types=Normal,Warning] [-A] [-w]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    switch("all-namespaces").short('A'),
    text("for"),
    text("types"),
    switch("watch").short('w'),
    switch("no-headers"),
    text("output").short('o'),
    text("template"),
    text("chunk-size"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let format = Format::of(args)?;
    let all_namespaces = args.is("all-namespaces");
    let namespace = if all_namespaces { Default::default() } else { cx.place.namespace.clone() };
    let selector = field_selector(cx, args)?;
    let path = resource::collection(&resource::known("events"), &namespace);
    let path = resource::with_query(&path, &[("fieldSelector", &selector)]);
    let list = cx.get(&path)?;

    let types = args.text("types").unwrap_or("").split(',');
    let types: Vec<String> = types.filter(|name| !name.is_empty()).map(str::to_string).collect();
    let items = list.list("items").iter();
    let mut events: Vec<Json> = items.filter(|event| has_type(event, &types)).cloned().collect();
    base::sort::by_cached_key(&mut events, |event| {
        human::instant(event.look("lastTimestamp")).or(human::instant(event.look("eventTime")))
    });

    if !format.is_table() {
        for event in &mut events {
            event.set("apiVersion", "v1");
            event.set("kind", "Event");
        }
        super::get::print(cx, args, events, &format, false)?;
        return Ok(Outcome::Done);
    }
    if events.is_empty() && !args.is("watch") {
        let text = match all_namespaces {
            true => "No events found.\n".to_string(),
            false => format!("No events found in {namespace} namespace.\n"),
        };
        cx.print(&text);
        return Ok(Outcome::Done);
    }

    let mut text = String::new();
    if !args.is("no-headers") {
        let first = if all_namespaces { "NAMESPACE\t" } else { "" };
        let _ = writeln!(text, "{first}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE");
    }
    for event in &events {
        row(cx, event, all_namespaces, &mut text);
    }
    let mut tabs = Tabs::get();
    let text = tabs.align(&text);
    cx.print(&text);

    if !args.is("watch") {
        return Ok(Outcome::Done);
    }
    let watch = Watch::open(cx, &path, list.text("metadata.resourceVersion"), JSON)?;
    Ok(Outcome::Follow(Box::new(Watching { watch, tabs, all_namespaces, types })))
}

/// Returns the field selector for `--for`.
fn field_selector(cx: &mut Cx<'_>, args: &Args) -> Result<String> {
    let Some(word) = args.text("for") else { return Ok(String::new()) };
    let target = resource::targets(cx, &[word.to_string()])?.remove(0);
    let name = target.name.unwrap_or_default();
    Ok(format!("involvedObject.kind={},involvedObject.name={name}", target.kind.kind))
}

/// Returns whether an event passes `--types`. An empty list selects every event.
fn has_type(event: &Json, types: &[String]) -> bool {
    types.is_empty() || types.iter().any(|name| name.eq_ignore_ascii_case(event.text("type")))
}

fn row(cx: &Cx<'_>, event: &Json, all_namespaces: bool, out: &mut String) {
    if all_namespaces {
        let _ = write!(out, "{}\t", event.text("metadata.namespace"));
    }
    let object =
        format!("{}/{}", event.text("involvedObject.kind"), event.text("involvedObject.name"));
    let _ = writeln!(
        out,
        "{}\t{}\t{}\t{object}\t{}",
        describe::interval(cx, event),
        event.text("type"),
        event.text("reason"),
        event.text("message").trim().replace(['\n', '\t'], " ")
    );
}

/// A running `kubectl events --watch`.
#[derive(Clone, Debug)]
struct Watching {
    watch: Watch,
    tabs: Tabs,
    all_namespaces: bool,
    types: Vec<String>,
}

impl Follow for Watching {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        let mut text = String::new();
        for event in self.watch.events(cx.server) {
            match event.change.as_str() {
                "BOOKMARK" | "DELETED" => continue,
                "ERROR" => return Err(Failure::Status(Box::new(event.object))),
                _ => {}
            }
            if has_type(&event.object, &self.types) {
                row(cx, &event.object, self.all_namespaces, &mut text);
            }
        }

        if !text.is_empty() {
            let text = self.tabs.align(&text);
            cx.print(&text);
        }
        Ok(if cx.out.is_full() { Pause::Over } else { Pause::Events })
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        self.watch.close(cx.server);
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
