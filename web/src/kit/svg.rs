//! Helpers for showing a diagram's SVG, and for placing elements over it.

use diagram::Area;
use diagram::diagrams::TOP;

/// Returns an SVG document as a `data:` URL.
pub fn svg_url(svg: &str) -> String {
    let data = js_sys::encode_uri_component(svg);
    format!("data:image/svg+xml;charset=utf-8,{}", String::from(data))
}

/// Converts an area of a diagram to pixels of its canvas.
pub fn to_pixels(area: Area, zoom: f64) -> Area {
    Area { x: area.x * zoom, y: (area.y - TOP) * zoom, w: area.w * zoom, h: area.h * zoom }
}

/// Returns the style that places an element over an area.
pub fn position(Area { x, y, w, h }: Area) -> String {
    format!("left: {x:.1}px; top: {y:.1}px; width: {w:.1}px; height: {h:.1}px")
}
