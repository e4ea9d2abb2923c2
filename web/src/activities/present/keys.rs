//! The keys of Present mode. They work wherever the focus is, and in the window of the speaker notes,
//! because a presentation remote can't move the focus.

mod table;

use std::cell::Cell;

use i18n::t;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

use super::notes;
use super::notes_window::{open_notes, use_notes_window};
use super::projector::{enter_full_screen, use_wake_lock};
use crate::page::{Action, Bus, Move, Notice, Page, PresentAction};
use crate::platform::deferred;
use crate::platform::dom::{found, press};
use crate::platform::focus::{DIAGRAM, focus, focus_now};
use crate::platform::keys::{is_typing, plain_key};
use crate::platform::menus::close_menus;
use crate::platform::window_events::use_window_capture;
use table::{Blank, Focus, KeyAction, KeyContext, action_for};

const COMMAND_LINE: &str = "#present-command";
/// The buttons that Escape presses, in order of priority.
const CLOSE_BUTTONS: [&str; 5] =
    ["#close-overlay", "#close-editor", "#close-output", "#return", "#stop-comparing"];

/// What is being presented, which decides how much Escape may close.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Presented {
    /// A cluster without bookmarks. Escape can leave Present mode.
    #[default]
    Cluster,
    /// A prepared demo, or a scene that the user has changed.
    Demo,
    /// A scene as it was written. Follow is part of it.
    Scene,
}

impl Presented {
    /// Returns what the page presents.
    pub fn of(page: &Page) -> Presented {
        if page.activity.scene().is_some_and(|scene| !scene.status.is_improvised) {
            Presented::Scene
        } else if page.lecture().is_some() || !page.present.presentation.bookmarks.is_empty() {
            Presented::Demo
        } else {
            Presented::Cluster
        }
    }
}

/// Properties of [`Keys`].
#[derive(Clone, PartialEq, Properties)]
pub struct KeysProps {
    /// What is being presented.
    pub presented: Presented,
    /// Whether the page takes the notes window to be open. Only then does it build the content.
    pub has_notes: bool,
    /// The content of the notes window.
    pub children: Html,
}

/// Listens for the keys, keeps the display on, and renders the speaker notes while their window is
/// open.
#[component]
pub fn Keys(props: &KeysProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let state = use_memo((), |()| KeyState::default());
    state.presented.set(props.presented);
    use_wake_lock();

    {
        let state = state.clone();
        use_window_capture("pointerdown", move |_| state.is_tabbing.set(false));
    }
    {
        let state = state.clone();
        use_window_capture("click", move |_| state.unblank());
    }
    {
        let state = state.clone();
        use_effect_with((), move |()| move || state.set_blank(None));
    }
    {
        let (state, bus) = (state.clone(), bus.clone());
        use_window_capture("keydown", move |event| {
            state.on_key(event.unchecked_ref(), state.focus_of(&event), &bus)
        });
    }

    let on_toggle = bus.act.reform(|is_open| Action::Present(PresentAction::NotesWindow(is_open)));
    let on_blocked = bus.act.reform(|()| Action::toast(Notice::bad(t!("present-notes-blocked"))));
    let on_key =
        Callback::from(move |event: KeyboardEvent| state.on_key(&event, Focus::NotesWindow, &bus));
    let notes = use_notes_window(on_key, on_blocked);
    use_effect_with((notes.is_some(), props.has_notes), move |&(is_open, has_notes)| {
        if is_open != has_notes {
            on_toggle.emit(is_open);
        }
    });

    let Some(notes) = notes else { return Html::default() };
    // The marker keeps the overview from showing the notes to the audience as well.
    html! { <><i class="has-notes-window" hidden=true></i>{ create_portal(deferred::panel(|| props.children.clone()), notes) }</> }
}

/// What the listeners of both windows share.
#[derive(Default)]
struct KeyState {
    presented: Cell<Presented>,
    blank: Cell<Option<Blank>>,
    /// A control that was clicked keeps the focus, but only one that Tab has reached keeps its keys.
    is_tabbing: Cell<bool>,
}

impl KeyState {
    fn on_key(&self, event: &KeyboardEvent, focused: Focus, bus: &Bus) {
        let Some(key) = plain_key(event) else { return };
        if key == "Tab" {
            self.is_tabbing.set(true);
        }

        let has_place = self.presented.get() != Presented::Cluster;
        let context = KeyContext { focus: focused, blank: self.blank.get(), has_place };
        let Some(action) = action_for(&key, context) else { return };
        match action {
            // Holding the key must not make the screen flicker.
            KeyAction::Blank(_) | KeyAction::Unblank if event.repeat() => {}
            // These two keys go on to the command line.
            KeyAction::Blank(Blank::Typed) => return self.set_blank(Some(Blank::Typed)),
            KeyAction::KeepTyping => return self.set_blank(None),

            KeyAction::Blank(blank) => self.set_blank(Some(blank)),
            KeyAction::Unblank => self.unblank(),
            KeyAction::Next => step(event, "#next-hop", Move::NextSlide, bus),
            KeyAction::Previous => step(event, "#last-hop", Move::PreviousSlide, bus),
            KeyAction::FullScreen => enter_full_screen(bus),
            KeyAction::Close => close(self.presented.get(), bus),
            KeyAction::Press(button) => press(button),
            KeyAction::Notes => open_notes(),
            KeyAction::CommandLine => {
                bus.act.emit(Action::Present(PresentAction::ShowCluster));
                focus(COMMAND_LINE);
            }
            KeyAction::Faults => open_faults(),
        }
        event.prevent_default();
        event.stop_propagation();
    }

    fn focus_of(&self, event: &Event) -> Focus {
        let has = |selector: &str| found(selector).is_some();
        let is_tabbing = self.is_tabbing.get();

        if has("#present-command[type=text]:focus:placeholder-shown") {
            Focus::EmptyCommandLine
        } else if is_tabbing && has("[type=range]:focus, [role=slider]:focus, pre:focus") {
            Focus::Slider
        } else if has("[type=range]:focus") {
            Focus::Diagram
        } else if has("input:not([type=radio]):focus, textarea:focus") {
            Focus::Text
        } else if has("dialog[open], select:focus") {
            Focus::Popup
        } else if is_typing(event) {
            Focus::Text
        } else if is_tabbing && has("summary:focus, button:focus") {
            Focus::Button
        } else {
            Focus::Diagram
        }
    }

    /// Shows the screen again, and removes the character that a remote has typed.
    fn unblank(&self) {
        if self.blank.get() == Some(Blank::Typed)
            && let Some(field) = found(COMMAND_LINE).map(JsCast::unchecked_into::<HtmlInputElement>)
            && field.value().len() == 1
        {
            field.set_value("");
        }
        self.set_blank(None);
    }

    fn set_blank(&self, blank: Option<Blank>) {
        self.blank.set(blank);
        let Some(root) = found("html") else { return };
        // Fails only for an invalid attribute name.
        let _ = match blank {
            Some(Blank::Requested) => root.set_attribute("data-blank", ""),
            Some(Blank::Typed) => root.set_attribute("data-blank", "delayed"),
            None => root.remove_attribute("data-blank"),
        };
    }
}

/// Presses a step button, or with Shift, changes the slide.
fn step(event: &KeyboardEvent, button: &str, slide_move: Move, bus: &Bus) {
    // In the overview, Next starts the slide that the lecturer has moved to.
    let chosen = found(".slide-card:focus:not([aria-current])");
    if let (Move::NextSlide, Some(card)) = (slide_move, chosen) {
        return card.click();
    }
    return_to_diagram(bus);

    // The first press of a remote only returns from the QR code.
    if found("#close-overlay").is_some() {
        press("#close-overlay");
    } else if event.shift_key() {
        bus.act.emit(Action::Present(PresentAction::Move(slide_move)));
    } else if !notes::scroll_text_slide(slide_move) {
        press(button);
    }
}

/// Closes the topmost thing that the presenter has opened.
fn close(presented: Presented, bus: &Bus) {
    let has_popup = found("dialog[open], .menu[open], .handle-preview").is_some();
    return_to_diagram(bus);
    if has_popup {
        return;
    }

    if let Some(button) = CLOSE_BUTTONS.into_iter().find_map(found) {
        button.click();
    } else if presented != Presented::Scene {
        press("#end-follow");
    }
}

/// Closes menus, dialogs and a handle's field, and focuses the diagram.
fn return_to_diagram(bus: &Bus) {
    close_menus();
    press(".handle-backdrop");
    if found(".lecture-overview").is_some() {
        bus.act.emit(Action::Present(PresentAction::Overlay(None)));
    }
    while let Some(dialog) = found("dialog[open]") {
        dialog.unchecked_into::<HtmlDialogElement>().close();
    }

    // A slider's preview ends with its focus, which has to happen before the next command.
    focus_now(DIAGRAM);
    focus(DIAGRAM);
}

/// Opens the fault menu, and focuses its first entry.
fn open_faults() {
    if let Some(menu) = found("#present-faults") {
        // Fails only for an invalid attribute name.
        let _ = menu.set_attribute("open", "");
        focus("#present-faults li button");
    }
}
