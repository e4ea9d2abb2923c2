//! Parses a file's `images`, `outside` and `view` sections.

use base::{Duration, Str};
use network::outside::Host;

use crate::read::Fields;

/// The simulated behavior of a container image.
#[derive(Clone, Debug, PartialEq)]
pub struct Image {
    /// The image reference, such as `shop/api:v2`.
    pub name: Str,
    /// The ports that it listens on.
    pub listens: Vec<u16>,
    /// The startup time.
    pub starts_in: Option<Duration>,
    /// The memory usage, in bytes.
    pub memory: Option<i64>,
    /// The fraction of responses that are errors, from 0 to 1.
    pub error_rate: f64,
}

/// The diagram to show and the object to focus on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViewSpec {
    /// The diagram name.
    pub diagram: Str,
    /// The object to focus on, such as `deployment/web`.
    pub focus: Option<Str>,
}

pub(super) fn image(fields: Fields<'_>) -> Option<Image> {
    let name = fields.required_text("name");
    let listens = fields.ports("listens");
    let starts_in = fields.span("startsIn");
    let memory = fields.milli("memory").map(|milli| milli / 1_000);
    let error_rate = fields.fraction("errorRate").unwrap_or(0.0);
    fields.finish();
    Some(Image { name: name?, listens, starts_in, memory, error_rate })
}

pub(super) fn host(fields: Fields<'_>) -> Option<Host> {
    let name = fields.required_text("name");
    let address = fields.text("address").and_then(|text| {
        let ip = text.parse().ok();
        if ip.is_none() {
            fields.report_error("address", format!("{:?} is not an IP address", &*text));
        }
        ip
    });
    let ports = fields.has("listens").then(|| fields.ports("listens"));
    let status = fields.integer("status", 100, 599);
    let says = fields.text(fields.spelling("body", "says")).unwrap_or_default();
    fields.finish();
    let defaults = Host::new(name?);
    let ports = ports.unwrap_or_else(|| defaults.ports.clone());
    let status = status.map_or(defaults.status, |status| status as u16);
    Some(Host { address, ports, status, says, ..defaults })
}

pub(super) fn view(fields: Fields<'_>) -> Option<ViewSpec> {
    let diagram = fields.required_text("diagram");
    let focus = fields.text("focus");
    fields.finish();
    Some(ViewSpec { diagram: diagram?, focus })
}
