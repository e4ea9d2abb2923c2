//! The Events section of `kubectl describe`.

use api::Json;

use super::sheet::Describer;
use crate::cx::Cx;
use crate::failure::Result;
use crate::json_ext::JsonExt;
use crate::resource;
use crate::text::human;

/// Appends an object's events.
pub(super) fn of(cx: &mut Cx<'_>, object: &Json, sheet: &mut Describer) -> Result<()> {
    let meta = object.look("metadata");
    let uid = match object.text("kind") {
        // The kubelet uses the node's name as the UID in its node events.
        "Node" => meta.text("name"),
        _ => meta.text("uid"),
    };
    let selector = [
        ("involvedObject.name", meta.text("name")),
        ("involvedObject.namespace", meta.text("namespace")),
        ("involvedObject.kind", object.text("kind")),
        ("involvedObject.uid", uid),
    ];

    let mut events = search(cx, meta.text("namespace"), &selector)?;
    if object.text("kind") == "Node" && uid != meta.text("uid") {
        let mut selector = selector;
        selector[3].1 = meta.text("uid");
        events.extend(search(cx, "", &selector)?);
    }
    print(cx, events, sheet);
    Ok(())
}

fn search(cx: &mut Cx<'_>, namespace: &str, selector: &[(&str, &str)]) -> Result<Vec<Json>> {
    let fields: Vec<String> = selector
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|(field, value)| format!("{field}={value}"))
        .collect();
    cx.list(
        &resource::known("events"),
        namespace,
        &[("fieldSelector", &fields.join(",")), ("limit", "500")],
    )
}

fn print(cx: &Cx<'_>, mut events: Vec<Json>, sheet: &mut Describer) {
    if events.is_empty() {
        sheet.line(0, "Events:\t<none>");
        return;
    }

    base::sort::by_cached_key(&mut events, |event| human::instant(event.look("lastTimestamp")));
    sheet.line(0, "Events:");
    sheet.line(1, "Type\tReason\tAge\tFrom\tMessage");
    sheet.line(1, "----\t------\t----\t----\t-------");
    for event in &events {
        let path = event.text("involvedObject.fieldPath");
        let message = event.text("message").trim();
        let message = match path {
            "" => message.to_string(),
            path => format!("{path}: {message}"),
        };
        sheet.line(
            1,
            format!(
                "{}\t{}\t{}\t{}\t{}",
                event.text("type"),
                event.text("reason"),
                interval(cx, event),
                source(event),
                message.replace(['\n', '\t'], " "),
            ),
        );
    }
}

/// Formats an event's age, such as `5s` or `5s (x3 over 1m)`.
pub(crate) fn interval(cx: &Cx<'_>, event: &Json) -> String {
    let first = match human::instant(event.look("eventTime")) {
        Some(_) => human::since(cx.now, event.look("eventTime")),
        None => human::since(cx.now, event.look("firstTimestamp")),
    };
    if event.has("series") {
        let last = human::since(cx.now, event.look("series.lastObservedTime"));
        return format!("{last} (x{} over {first})", event.int("series.count"));
    }
    if event.int("count") > 1 {
        let last = human::since(cx.now, event.look("lastTimestamp"));
        return format!("{last} (x{} over {first})", event.int("count"));
    }
    first
}

/// Returns the component that reported an event.
pub(crate) fn source(event: &Json) -> &str {
    match event.text("source.component") {
        "" => event.text("reportingComponent"),
        component => component,
    }
}
