//! Follow mode: the caption and navigation for the current hop or bookmark. They replace the
//! timeline's slider, so the diagram doesn't shift.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, FollowCommand, FollowState, View};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent};
use yew::prelude::*;

use crate::canvas::focus;
use crate::page::{Action, Bus, PresentAction, Screen, StageAction};
use crate::panel::bookmarks;
use crate::presentation::Presentation;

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

/// Renders the button that starts following.
#[component]
pub fn Follow(props: &FollowProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let what = props.what;
    let view = match what {
        FollowCommand::Decision(decision) => Some(decision.view),
        _ => None,
    };
    let (label, hint) = match view {
        None => (t!("web-follow"), t!("web-follow-hint")),
        Some(View::ApiServer) => (t!("web-follow-refusal"), View::ApiServer.row().asks.text()),
        Some(view) => (t!("web-follow-path"), view.row().asks.text()),
    };

    let onclick = Callback::from(move |_: MouseEvent| {
        ask(&bus, what);
        if let Some(view) = view {
            bus.act.emit(Action::Stage(StageAction::Show(view)));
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
    pub story: Option<Rc<FollowState>>,
    /// The caption to show when nothing is being followed.
    pub headline: AttrValue,
    /// Whether the page is in Present mode.
    pub presenting: bool,
    /// Whether the spotlight is on.
    pub spotlight: bool,
    /// The presentation's bookmarks.
    pub presentation: Rc<Presentation>,
    /// Whether the user has navigated away from the current bookmark.
    pub off_bookmark: bool,
    /// The bookmarks menu.
    pub list: Html,
}

/// Renders the caption with its progress dots and navigation buttons.
#[component]
pub fn Caption(props: &CaptionProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    {
        // Focus the Next button when following starts, and the diagram when it ends.
        let follows = props.story.is_some();
        let presenting = props.presenting;
        use_effect_with(follows, move |_| {
            if follows {
                focus("#next-hop");
            }
            move || {
                if follows && !presenting {
                    focus(".stage [role=application]");
                }
            }
        });
    }
    let go = |command: FollowCommand| {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| ask(&bus, command))
    };
    let presentation = &props.presentation;
    let shows_bookmarks =
        props.presenting && props.story.is_none() && !presentation.bookmarks.is_empty();
    let text = match &props.story {
        Some(story) => html! { &story.stops[story.at as usize].text },
        None => html! {
            <>
                if let Some(named) = presentation.now().filter(|_| shows_bookmarks) {
                    <strong>{ &named.name }</strong>{ ". " }
                }
                { &props.headline }
            </>
        },
    };
    let (at, last) = match &props.story {
        Some(story) => (story.at, story.at as usize + 1 == story.stops.len()),
        None => (0, false),
    };
    let next = match (&props.story, last) {
        (None, _) => (t!("web-follow-last"), FollowCommand::Change(None)),
        (Some(_), false) => (t!("web-next"), FollowCommand::Go(at + 1)),
        (Some(_), true) => (t!("web-follow-resume"), FollowCommand::End),
    };
    html! {
        <div class="told" role="group" aria-label={t!("web-follow")}>
            <p id="told" role="status">{ text }</p>
            <div class="way-on">
                if let Some(story) = &props.story {
                    { progress_dots(story.at as usize, story.stops.len(), t!("web-follow-hop", number = at + 1, count = story.stops.len()), &story.title) }
                } else if shows_bookmarks {
                    { progress_dots(presentation.at.unwrap_or(presentation.bookmarks.len()), presentation.bookmarks.len(), bookmark_position(presentation), "") }
                    { bookmark_button(&bus, presentation, true) }
                    { bookmark_button(&bus, presentation, false) }
                }
                if props.off_bookmark && props.presenting {
                    { back(&bus, presentation) }
                }
                if props.story.is_some() {
                    <button type="button" id="last-hop" class="button" disabled={at == 0}
                        onclick={go(FollowCommand::Go(at.saturating_sub(1)))}>{ t!("web-back") }</button>
                }
                if !shows_bookmarks {
                    <button type="button" id="next-hop" class="button next" aria-describedby="told" onclick={go(next.1)}>{ next.0 }</button>
                }
                if props.story.is_some() {
                    <button type="button" id="end-follow" class="button" hidden={last}
                        onclick={go(FollowCommand::End)}>{ t!("web-follow-end") }</button>
                }
                if props.presenting {
                    { props.list.clone() }
                    <PresentControls spotlight={props.spotlight} />
                }
            </div>
        </div>
    }
}

/// Renders the button for the next or previous bookmark. A presentation remote triggers it by its
/// ID.
fn bookmark_button(bus: &Bus, presentation: &Rc<Presentation>, back: bool) -> Html {
    let next = presentation.next(back);
    let onclick = {
        let (bus, presentation) = (bus.clone(), presentation.clone());
        Callback::from(move |_: MouseEvent| bookmarks::go(&bus, &presentation, next))
    };
    let (id, class) = if back { ("last-hop", "button") } else { ("next-hop", "button next") };
    let words = match next {
        _ if back => t!("web-back").to_owned(),
        Some(_) => t!("web-next").to_owned(),
        None => t!("web-follow-now").to_owned(),
    };
    html! { <button type="button" {id} {class} aria-describedby="told" {onclick}>{ words }</button> }
}

/// Renders the button that returns to the current bookmark.
fn back(bus: &Bus, presentation: &Rc<Presentation>) -> Html {
    let (bus, presentation) = (bus.clone(), presentation.clone());
    let onclick =
        Callback::from(move |_: MouseEvent| bookmarks::go(&bus, &presentation, presentation.at));
    html! { <button type="button" id="return" class="button" title="Escape" {onclick}>{ t!("web-follow-return") }</button> }
}

/// Returns the accessible label for the position among the bookmarks.
fn bookmark_position(presentation: &Presentation) -> String {
    let count = presentation.bookmarks.len();
    match presentation.at {
        Some(at) => t!("web-bookmark-position", number = at + 1, count),
        None => t!("web-bookmark-count", count),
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

#[derive(Clone, PartialEq, Properties)]
struct PresentControlsProps {
    spotlight: bool,
}

/// Renders the Spotlight and Exit buttons of Present mode.
#[component]
fn PresentControls(props: &PresentControlsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let does = |act: Action| {
        let act_on = bus.act.clone();
        Callback::from(move |_: MouseEvent| act_on.emit(act.clone()))
    };
    html! {
        <>
            <button type="button" id="spotlight" class="button" aria-pressed={props.spotlight.to_string()}
                onclick={does(Action::Present(PresentAction::Spotlight(!props.spotlight)))}>{ t!("web-follow-spotlight") }</button>
            <button type="button" id="leave" class="button" onclick={does(Action::Screen(Screen::Play))}>{ t!("web-follow-exit") }</button>
        </>
    }
}

/// Handles Page Up, Page Down (which presentation remotes send) and Escape outside form fields, by
/// clicking the matching button. Returns whether there was one.
pub fn handle_remote_key(event: &KeyboardEvent) -> bool {
    let buttons: &[&str] = match event.key().as_str() {
        "PageDown" => &["next-hop"],
        "PageUp" => &["last-hop"],
        "Escape" => &["close-output", "return", "end-follow", "leave"],
        _ => return false,
    };
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let busy = |element: Element| {
        matches!(&*element.tag_name(), "INPUT" | "TEXTAREA" | "SELECT")
            || element.closest("dialog, .menu[open]").is_ok_and(|found| found.is_some())
    };
    let document = web_sys::window().and_then(|window| window.document());
    let taken = event.default_prevented() || target.is_some_and(busy);
    let Some(document) = document.filter(|_| !taken) else { return false };
    let button = buttons.iter().find_map(|id| document.get_element_by_id(id));
    let button = button.and_then(|element| element.dyn_into::<HtmlElement>().ok());
    button.iter().for_each(HtmlElement::click);
    button.is_some()
}
