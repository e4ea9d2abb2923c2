//! Embeds an image in a step. It's scaled down first, because a class link contains the whole lesson.

use i18n::t;
use protocol::{AuthorCommand, Command, DraftEdit};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{CanvasRenderingContext2d, File, HtmlCanvasElement, HtmlImageElement, Url};
use yew::prelude::*;

use super::form::StepForm;
use crate::operations::import;
use crate::page::{Action, Notice};
use crate::platform::dom;

/// The widths to try, in pixels. The first is twice that of a lesson's text.
const WIDTHS: [u32; 4] = [760, 570, 380, 280];
const URL_CHARS_MAX: usize = 40_000;
const QUALITY: f64 = 0.75;

/// Returns a click handler that asks for an image file, and adds it to the selected step.
pub fn choose(form: StepForm<'_>) -> Callback<MouseEvent> {
    let (bus, step) = (form.bus.clone(), form.draft.selected);

    let onfile = Callback::from(move |file: File| {
        let (Ok(image), Ok(address)) =
            (HtmlImageElement::new(), Url::create_object_url_with_blob(&file))
        else {
            return;
        };
        let (bus, loaded) = (bus.clone(), image.clone());
        let onload = Closure::once_into_js(move || {
            let mut urls = WIDTHS.into_iter().filter_map(|width| encode(&loaded, width));
            match urls.find(|url| url.len() <= URL_CHARS_MAX) {
                Some(url) => bus.send.emit(Command::Author(AuthorCommand::Edit(
                    step,
                    DraftEdit::AddImage(file.name(), url),
                ))),
                None => bus.act.emit(Action::toast(Notice::bad(t!("web-author-bad-image")))),
            }
            // Revoking can't fail.
            let _ = Url::revoke_object_url(&loaded.src());
        });

        image.set_onload(Some(onload.unchecked_ref()));
        image.set_onerror(Some(onload.unchecked_ref()));
        image.set_src(&address);
    });
    import::choose_file("image/*", onfile)
}

/// Returns the `data:` URL of an image that is at most `width_max` wide.
fn encode(image: &HtmlImageElement, width_max: u32) -> Option<String> {
    let width = image.natural_width().min(width_max);
    let height = (image.natural_height() * width).checked_div(image.natural_width())?.max(1);

    let canvas: HtmlCanvasElement =
        dom::document()?.create_element("canvas").ok()?.unchecked_into();
    canvas.set_width(width);
    canvas.set_height(height);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.unchecked_into();
    context.set_fill_style_str("white");
    context.fill_rect(0.0, 0.0, width.into(), height.into());
    context
        .draw_image_with_html_image_element_and_dw_and_dh(
            image,
            0.0,
            0.0,
            width.into(),
            height.into(),
        )
        .ok()?;

    // A browser that can't write a format returns PNG.
    let urls = ["image/webp", "image/jpeg"]
        .map(|format| canvas.to_data_url_with_type_and_encoder_options(format, &QUALITY.into()));
    urls.into_iter().flatten().min_by_key(String::len)
}
