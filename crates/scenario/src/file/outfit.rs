//! What a file brings along: images, hosts outside of the cluster, and what is shown first.

use base::{Duration, Str};
use network::outside::Host;

use crate::read::Fields;

/// How an image behaves.
#[derive(Clone, Debug, PartialEq)]
pub struct Image {
    /// `shop/api:v2`
    pub name: Str,
    /// Ports it answers on.
    pub listens: Vec<u16>,
    /// How long it takes to start.
    pub starts_in: Option<Duration>,
    /// Memory it takes, in bytes.
    pub memory: Option<i64>,
    /// The share of its answers that are errors.
    pub error_rate: f64,
}

/// What is shown first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViewSpec {
    /// The diagram.
    pub diagram: Str,
    /// The object it is about, such as `deployment/web`.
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
            fields.complain("address", format!("{:?} is not an IP address", &*text));
        }
        ip
    });
    let ports = fields.has("listens").then(|| fields.ports("listens"));
    let status = fields.whole("status", 100, 599);
    let says = fields.text(fields.spelling("body", "says")).unwrap_or_default();
    fields.finish();
    let usual = Host::new(name?);
    let ports = ports.unwrap_or_else(|| usual.ports.clone());
    let status = status.map_or(usual.status, |status| status as u16);
    Some(Host { address, ports, status, says, ..usual })
}

pub(super) fn view(fields: Fields<'_>) -> Option<ViewSpec> {
    let diagram = fields.required_text("diagram");
    let focus = fields.text("focus");
    fields.finish();
    Some(ViewSpec { diagram: diagram?, focus })
}
