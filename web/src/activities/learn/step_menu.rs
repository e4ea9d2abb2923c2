//! The lesson panel's header: the menu of the steps so far, and the progress bar.

use i18n::t;
use protocol::{LessonCommand, LessonState, StepState, TextNode};
use yew::prelude::*;

use super::send_on_click;
use crate::page::Bus;
use crate::platform::dom::found;

/// Renders the menu and the bar. `shown` is the index of the step on screen, and `onshow` changes it.
pub fn step_menu(lesson: &LessonState, shown: u32, onshow: &Callback<u32>, bus: &Bus) -> Html {
    let entry = |(index, step): (u32, &StepState)| {
        html! {
            <li>
                <button type="button" aria-current={(index == shown).then_some("step")} onclick={onshow.reform(move |_| index)}>
                    <span>{ format!("{}. {}", index + 1, title(step)) }</span>
                    if step.skipped { <small>{ t!("web-lesson-skipped") }</small> }
                </button>
            </li>
        }
    };

    let segment = |index: u32| match lesson.steps.get(index as usize) {
        None => "",
        Some(step) if step.skipped => "skipped",
        Some(_) if index < lesson.at || lesson.done => "done",
        Some(_) => "here",
    };
    let close = Callback::from(|_: MouseEvent| {
        if let Some(menu) = found(".step-menu") {
            // Fails only for an invalid attribute name.
            let _ = menu.remove_attribute("open");
        }
    });

    html! {
        <>
            <details class="menu step-menu">
                <summary class="more">{ t!("web-lesson-position", number = shown + 1, count = lesson.count) }</summary>
                <div class="popup" onclick={close}>
                    <ul>
                        { for (0..).zip(&lesson.steps).map(entry) }
                        <li><button type="button" onclick={send_on_click(bus, LessonCommand::Anew)} title={t!("web-lesson-restart-hint")}>{ t!("web-lesson-restart") }</button></li>
                    </ul>
                </div>
            </details>
            <p class="steps" role="img" aria-label={t!("web-lesson-position", number = lesson.at + 1, count = lesson.count)}>
                { for (0..lesson.count).map(|index| html! { <i class={segment(index)}></i> }) }
            </p>
        </>
    }
}

fn title(step: &StepState) -> String {
    match step.text.first() {
        Some(TextNode::Heading { children, .. }) => TextNode::plain_text(children),
        _ => step.name.clone(),
    }
}
