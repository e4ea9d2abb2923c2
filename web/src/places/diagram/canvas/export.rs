//! Exports the diagram as an SVG file, or as a PNG file at twice its size.

use diagram::{STYLE, Scene, svg, svg_text};
use protocol::{Answer, Export};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, HtmlCanvasElement, HtmlImageElement};

use crate::gate::Cleared;
use crate::gate::save::save_blob;
use crate::kit::svg::svg_url;
use crate::platform::dom::{self, root_element};

/// PNG pixels per CSS pixel.
const SCALE: f64 = 2.0;

/// Returns the diagram as an SVG document in the current theme.
pub fn picture(scene: &Scene, answer: &Answer) -> Export {
    let root = root_element();
    let theme = root.and_then(|root| root.get_attribute("data-theme")).unwrap_or_default();

    // The style sheet reads the theme from the root element.
    let start = format!("<svg data-theme=\"{theme}\" ");
    Export::Rendering {
        markup: svg(scene, answer, STYLE).replacen("<svg ", &start, 1),
        text: svg_text(scene, answer),
    }
}

/// Downloads the diagram as a PNG file once the browser has rasterized it. Errors come from the
/// DOM.
pub fn save_png(name: &str, svg: &Cleared) -> Result<(), JsValue> {
    let document = dom::document().ok_or("no document")?;
    let image = HtmlImageElement::new()?;
    let canvas: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();

    let name = format!("{name}.png");
    let drawn = image.clone();
    let ready = Closure::once_into_js(move || {
        // There is no caller left to report to, so a failure just produces no file.
        let _ = paint(&canvas, &drawn, name);
    });
    image.set_onload(Some(ready.unchecked_ref()));
    image.set_src(&svg_url(svg));
    Ok(())
}

fn paint(
    canvas: &HtmlCanvasElement,
    image: &HtmlImageElement,
    name: String,
) -> Result<(), JsValue> {
    let (w, h) = (f64::from(image.width()) * SCALE, f64::from(image.height()) * SCALE);
    canvas.set_width(w as u32);
    canvas.set_height(h as u32);

    let context = canvas.get_context("2d")?.ok_or("no canvas")?;
    let context: web_sys::CanvasRenderingContext2d = context.unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, w, h)?;

    let done = Closure::once_into_js(move |blob: Option<Blob>| {
        if let Some(blob) = blob {
            let _ = save_blob(&name, &blob);
        }
    });
    canvas.to_blob(done.unchecked_ref())
}
