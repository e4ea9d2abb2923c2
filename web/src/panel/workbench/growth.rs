//! Reports which pane is in use, and measures content that doesn't fit. The style sheet limits a
//! pane's growth to what the diagram can spare.
//!
//! Focus alone resizes nothing, because it moves while a mouse button is down.

use web_sys::Element;
use yew::prelude::*;

use crate::canvas::found;
use crate::page::{Action, Bus, LayoutAction, Page, PaneUse};
use crate::window_events::use_window_event;

/// Matches while a command comes from the prompt or a lesson's text, and no click is under way.
const CAN_GROW: &str = ".workbench:not(:active) :is(#dock-terminal:focus-within, .lesson:hover)";
/// A prompt whose terminal could have more room. Keys in any other needn't render the page.
const SMALL_PROMPT: &str = ":is([data-room=shared], [data-room=component], [data-room=futures]) .prompt :is(textarea, input)";
/// The diagram's background and its tab. A click on an object or a handle may be the first of several.
const BACKGROUND: &str = ".canvas, .canvas > svg, .dock > .bar .tab:not([aria-controls])";
/// The places where a click leads to the prompt, and where no second click follows.
const PROMPT: &str = ".shell, .prompt :is(textarea, input), [aria-controls=dock-terminal]";

/// Returns the sizes that the terminal and the editor ask for, as CSS custom properties.
#[hook]
pub fn use_growth(page: &Page, bus: &Bus) -> String {
    let output_height = use_state_eq(|| 0);
    let line_length = use_state_eq(|| 0);
    let reset = {
        let sizes = [output_height.setter(), line_length.setter()];
        move || sizes.iter().for_each(|size| size.set(0))
    };

    let height = output_height.clone();
    use_effect_with(page.terminal.clone(), move |_| {
        if found(CAN_GROW).is_some() {
            let output = found(".shell.open > .scroll > :last-child");
            height.set(output.map_or(0, |output| output.offset_height()).max(*height));
        }
    });

    let report = bus.act.reform(|input| Action::Layout(LayoutAction::Use(input)));
    let on_typing = {
        let report = report.clone();
        move |event: Event| {
            if is_at(&event, SMALL_PROMPT) {
                report.emit(PaneUse::Prompt);
            }
        }
    };
    use_window_event("keydown", on_typing.clone());
    use_window_event("input", on_typing);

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
        } else if is_at(&event, BACKGROUND) {
            reset_on_click();
            report.emit(PaneUse::Background);
        } else if is_at(&event, PROMPT) {
            report.emit(PaneUse::Prompt);
        }
    });

    let step = page.activity.lesson().map(|lesson| (lesson.card.name.clone(), lesson.at));
    use_effect_with(step, move |_| reset());

    format!("--output-height:{}px;--line-length:{};", *output_height, *line_length)
}

fn is_at(event: &Event, selector: &str) -> bool {
    event.target_dyn_into::<Element>().is_some_and(|target| target.matches(selector) == Ok(true))
}

/// Returns the number of characters in the longest rendered line, if an event came from the editor
/// while its text has the focus.
fn longest_line(event: &Event) -> Option<i32> {
    let editor = event.target_dyn_into::<Element>()?.shadow_root()?;
    let lines = editor.query_selector_all(".cm-content:focus > .cm-line").ok()?;
    let texts = (0..lines.length()).filter_map(|index| lines.get(index)?.text_content());
    texts.map(|text| text.chars().count() as i32).max()
}
