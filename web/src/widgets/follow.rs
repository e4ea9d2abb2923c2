//! Follow mode: the caption and navigation for the current hop. They replace the
//! timeline's slider, so the diagram doesn't shift.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, FollowCommand, FollowState, View};
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

use crate::page::{Action, Bus, DiagramAreaAction};
use crate::platform::dom::found;
use crate::platform::focus::{self, focus};

/// Sends a Follow command to the worker.
pub fn ask(bus: &Bus, command: FollowCommand) {
    bus.send.emit(Command::Follow(command));
}

/// Properties of [`Follow`].
#[derive(Clone, PartialEq, Properties)]
pub struct FollowProps {
    /// The change or the request that this button follows.
    pub what: FollowCommand,
}

/// Renders the button that starts following, unless explanations are off.
#[component]
pub fn Follow(props: &FollowProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    if bus.diagnosis.is_off() {
        return Html::default();
    }

    let what = props.what;
    let view = match what {
        FollowCommand::Decision(decision) => Some(decision.view),
        _ => None,
    };
    let (label, hint) = match view {
        None => (t!("web-follow"), t!("web-follow-hint")),
        Some(View::ApiServer) => (t!("web-follow-refusal"), View::ApiServer.row().asks.text()),
        Some(View::RequestPath) => (t!("web-follow-path"), View::RequestPath.row().asks.text()),
        Some(view) => (t!("web-follow-decision"), view.row().asks.text()),
    };

    let onclick = Callback::from(move |_: MouseEvent| {
        ask(&bus, what);
        if let Some(view) = view {
            bus.act.emit(Action::DiagramArea(DiagramAreaAction::Show(view)));
        }
    });

    html! {
        <button type="button" class="button follow" {onclick} title={hint}>
            <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path d="M2 8h9M8 4.5 11.5 8 8 11.5M14 3v10" /></svg>
            { label }
        </button>
    }
}

/// Properties of [`Caption`].
#[derive(Clone, PartialEq, Properties)]
pub struct CaptionProps {
    /// The change or request being followed.
    pub story: Rc<FollowState>,
}

/// Renders the caption with its progress dots and navigation buttons.
#[component]
pub fn Caption(props: &CaptionProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");

    // Focus the Next button when following starts, and the diagram when it ends.
    use_effect_with((), |()| {
        focus("#next-hop");
        || focus(focus::DIAGRAM)
    });

    let go = |command: FollowCommand| bus.send.reform(move |_| Command::Follow(command));
    let FollowState { title, stops, at } = &*props.story;
    let is_last = *at as usize + 1 == stops.len();
    let (next_label, next) = if is_last {
        (t!("web-follow-resume"), FollowCommand::End)
    } else {
        (t!("web-next"), FollowCommand::Go(at + 1))
    };

    html! {
        <div class="told" role="group" aria-label={t!("web-follow")}>
            <p id="told" role="status">{ &stops[*at as usize].text }</p>
            <div class="way-on">
                { progress_dots(*at as usize, stops.len(), t!("web-follow-hop", number = at + 1, count = stops.len()), title) }
                <button type="button" id="last-hop" class="button" disabled={*at == 0}
                    onclick={go(FollowCommand::Go(at.saturating_sub(1)))}>{ t!("web-back") }</button>
                <button type="button" id="next-hop" class="button next" aria-describedby="told" onclick={go(next)}>{ next_label }</button>
                <button type="button" id="end-follow" class="button" hidden={is_last} onclick={go(FollowCommand::End)}>{ t!("web-follow-end") }</button>
            </div>
        </div>
    }
}

/// Renders `count` progress dots, highlighting the one at index `here`.
fn progress_dots(here: usize, count: usize, label: String, title: &str) -> Html {
    let place = |at: usize| match at.cmp(&here) {
        std::cmp::Ordering::Less => "done",
        std::cmp::Ordering::Equal => "here",
        std::cmp::Ordering::Greater => "",
    };

    html! {
        <span class="beads" role="img" aria-label={label} title={title.to_owned()}>
            { for (0..count).map(|at| html! { <i class={place(at)}></i> }) }
        </span>
    }
}

/// Handles Page Up, Page Down (which presentation remotes send) and Escape outside form fields, by
/// clicking the matching button. Returns whether there was one.
pub fn handle_remote_key(event: &KeyboardEvent) -> bool {
    let buttons: &[&str] = match event.key().as_str() {
        "PageDown" => &["next-hop"],
        "PageUp" => &["last-hop"],
        // The innermost thing that is open closes first.
        "Escape" => &[
            "close-overlay",
            "close-editor",
            "close-output",
            "return",
            "end-follow",
            "end-futures",
            "leave",
        ],
        _ => return false,
    };
    if event.default_prevented() || event.target_dyn_into().is_some_and(has_own_keys) {
        return false;
    }

    let Some(button) = buttons.iter().find_map(|id| found(&format!("#{id}"))) else { return false };
    button.click();
    true
}

fn has_own_keys(element: Element) -> bool {
    matches!(&*element.tag_name(), "INPUT" | "TEXTAREA" | "SELECT")
        || element.closest("dialog, .menu[open]").is_ok_and(|ancestor| ancestor.is_some())
}
