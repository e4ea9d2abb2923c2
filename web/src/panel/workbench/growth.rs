//! Lets the pane in use grow when its content doesn't fit. This module measures the content, and
//! the style sheet limits the growth to what the diagram can spare.

use web_sys::Element;
use yew::prelude::*;

use crate::canvas::found;
use crate::page::Page;
use crate::window_events::use_window_event;

/// Returns the sizes that the terminal and the editor ask for, as CSS custom properties.
#[hook]
pub fn use_growth(page: &Page) -> String {
    let output_height = use_state_eq(|| 0);
    let line_length = use_state_eq(|| 0);
    let reset = {
        let sizes = [output_height.setter(), line_length.setter()];
        move || sizes.iter().for_each(|size| size.set(0))
    };

    let set_height = output_height.setter();
    use_effect_with(page.terminal.clone(), move |_| {
        if found(".workbench #dock-terminal:focus-within").is_some() {
            let output = found(".shell.open > .scroll > :last-child");
            set_height.set(output.map_or(0, |output| output.offset_height()));
        }
    });

    let set_length = line_length.setter();
    use_window_event("keyup", move |event| {
        if let Some(length) = longest_line(&event) {
            set_length.set(length);
        }
    });

    // Waiting for the click keeps the panes still while a button is down.
    let set_length = line_length.setter();
    let reset_on_click = reset.clone();
    use_window_event("click", move |event| {
        if let Some(length) = longest_line(&event) {
            set_length.set(length);
        } else if found(".stage:focus-within").is_some() {
            reset_on_click();
        }
    });

    let step = page.activity.lesson().map(|lesson| (lesson.card.name.clone(), lesson.at));
    use_effect_with(step, move |_| reset());

    format!("--output-height:{}px;--line-length:{};", *output_height, *line_length)
}

/// Returns the number of characters in the longest rendered line, if an event came from the editor
/// while its text has the focus.
fn longest_line(event: &Event) -> Option<i32> {
    let editor = event.target_dyn_into::<Element>()?.shadow_root()?;
    let lines = editor.query_selector_all(".cm-content:focus > .cm-line").ok()?;
    let texts = (0..lines.length()).filter_map(|index| lines.get(index)?.text_content());
    texts.map(|text| text.chars().count() as i32).max()
}
