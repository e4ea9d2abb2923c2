//! Keeps a step's task in sight while it's below the visible part of the text.

use i18n::t;
use protocol::StepTask;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::page::use_language;
use crate::platform::dom::{ScrollListener, descendants, use_size};
use crate::widgets::prose::{self, EditorFile};

/// Properties of [`TaskReminder`].
#[derive(Clone, PartialEq, Properties)]
pub struct TaskReminderProps {
    /// The task.
    pub task: StepTask,
    /// The scrolling element, in which each block of the text is one child.
    pub text: NodeRef,
    /// The number of children that come before the first block.
    pub offset: u32,
}

/// Renders the task's summary over the bottom of the text, as a button that scrolls to the task.
/// A click on one of its commands also runs that command, as it does in the text.
#[component]
pub fn TaskReminder(props: &TaskReminderProps) -> Html {
    use_language();
    let is_below = use_state_eq(|| false);
    let child = props.offset + props.task.block;

    // The task moves when the text is resized, and when a manifest in it folds away.
    let size = use_size(props.text.clone(), false);
    let editor_file = use_context::<EditorFile>();
    let set_below = is_below.setter();
    use_effect_with((props.text.clone(), child, *size, editor_file), move |(text, ..)| {
        let measured = text.clone();
        let measure = move || set_below.set(is_out_of_sight(&measured, child).unwrap_or(false));
        measure();

        let listener = text.cast::<HtmlElement>().map(|text| ScrollListener::new(text, measure));
        move || drop(listener)
    });

    let text = props.text.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        // This button is about to disappear. An element in the document can always take the focus.
        if let Some(text) = text.cast::<HtmlElement>() {
            let _ = text.focus();
        }

        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Center);
        if let Some(task) = task_element(&text, child) {
            task.scroll_into_view_with_scroll_into_view_options(&options);
        }
        if let Some(button) = run_button(&text, &event) {
            button.click();
        }
    });

    html! {
        <div class="reminder" data-child={child.to_string()} hidden={!*is_below}>
            <button type="button" {onclick}>
                <b>{ t!("web-lesson-task") }<span>{ t!("web-lesson-task-show") }</span></b>
                <span class="instruction">{ prose::line(&props.task.summary) }</span>
            </button>
        </div>
    }
}

/// Returns the task's paragraph, or the first button of its list.
fn task_element(text: &NodeRef, child: u32) -> Option<Element> {
    let block = format!(":scope > :nth-child({})", child + 1);
    let find = |selector: &str| text.cast::<Element>()?.query_selector(selector).ok()?;
    find(&format!("{block} > li > .run")).or_else(|| find(&block))
}

/// Returns the text's button for the command that was clicked in the summary.
fn run_button(text: &NodeRef, event: &MouseEvent) -> Option<HtmlElement> {
    let command = event.target_dyn_into::<Element>()?.closest("code").ok()??.text_content();
    let buttons = descendants(&text.cast::<Element>()?, ".run");
    buttons.into_iter().find(|button| button.text_content() == command)?.dyn_into().ok()
}

fn is_out_of_sight(text: &NodeRef, child: u32) -> Option<bool> {
    let pane = text.cast::<Element>()?.get_bounding_client_rect();
    let task = task_element(text, child)?.get_bounding_client_rect();

    // A task that is taller than the pane never fits, so it's enough that it starts at the top.
    Some(task.bottom().floor() > pane.bottom() && task.top() > pane.top())
}
