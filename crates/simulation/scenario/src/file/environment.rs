//! Parses a file's `images`, `outside` and `view` sections.

use base::Str;
pub use images::ScenarioImage as Image;
use network::outside::Host;

use crate::read::Fields;

/// The most entries in `images`.
const IMAGES_MAX: usize = 500;

/// The diagram to show and the object to focus on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViewSpec {
    /// The diagram name.
    pub diagram: Str,
    /// The object to focus on, such as `deployment/web`.
    pub focus: Option<Str>,
}

pub(super) fn images(root: &Fields<'_>) -> Vec<Image> {
    let Some(list) = root.any("images") else { return Vec::new() };
    if list.as_array().is_none_or(|entries| entries.len() > IMAGES_MAX) {
        root.report_error(
            "images",
            format!("\"images\" must be a list of at most {IMAGES_MAX} descriptions"),
        );
        return Vec::new();
    }

    let mut images = Vec::new();
    for (index, entry) in list.items().iter().enumerate() {
        match Image::parse(entry, &format!("images[{index}]")) {
            Ok(image) => images.push(image),
            Err(images::Error { path, message }) => {
                root.report_error(&path, format!("{path:?} {message}"))
            }
        }
    }
    images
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
