//! Keeps a tab's output scrolled to its end, until the user scrolls up.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::page::terminal::screen::TerminalTab;
use crate::platform::dom::{matches_selector, scroll_to_nearest, use_size};

/// Output auto-scrolls while the user is within this many pixels of the bottom.
const NEAR_END_PX: i32 = 12;

/// The reference and the listeners to put on the element that scrolls.
pub struct OutputScrolling {
    pub node: NodeRef,
    pub onscroll: Callback<Event>,
    pub onfocusin: Callback<FocusEvent>,
    pub onfocusout: Callback<FocusEvent>,
    /// Follows the output again and brings it on screen, which it may not be on a phone.
    pub show_output: Callback<()>,
}

/// Follows the output of a tab.
#[hook]
pub fn use_output_scrolling(tab: &Rc<TerminalTab>) -> OutputScrolling {
    let node = use_node_ref();
    let follows = use_mut_ref(|| true);

    {
        // A new command shows its output, even if it came from a button in a lesson.
        let follows = follows.clone();
        let newest = tab.entries.last().map(|entry| entry.id);
        use_effect_with(newest, move |_| *follows.borrow_mut() = true);
    }

    // Resizing rewraps the lines, which moves the end of the output.
    let size = use_size(node.clone(), false);

    {
        let node = node.clone();
        let follows = follows.clone();
        use_effect_with((tab.clone(), *size), move |_| {
            if *follows.borrow()
                && let Some(element) = node.cast::<Element>()
            {
                element.set_scroll_top(element.scroll_height());
            }
        });
    }

    let onscroll = use_scroll_handler(follows.clone());
    let (onfocusin, onfocusout) = use_return_to_end(node.clone(), follows.clone());
    let show_output = {
        let node = node.clone();
        Callback::from(move |()| {
            *follows.borrow_mut() = true;
            if let Some(element) = node.cast::<Element>() {
                scroll_to_nearest(&element);
            }
        })
    };
    OutputScrolling { node, onscroll, onfocusin, onfocusout, show_output }
}

/// Returns the handler that stops following when the user scrolls up, and resumes at the end.
#[hook]
fn use_scroll_handler(follows: Rc<RefCell<bool>>) -> Callback<Event> {
    let last_top = use_mut_ref(|| 0);
    let last_height = use_mut_ref(|| 0);

    Callback::from(move |event: Event| {
        let Some(element) = event.target_dyn_into::<Element>() else { return };
        let top = element.scroll_top();
        let height = element.client_height();
        let is_near_end = element.scroll_height() - top - height < NEAR_END_PX;
        let is_resized = ![0, height].contains(&last_height.replace(height));
        let has_moved_up = top < last_top.replace(top);

        // More output can arrive before this event, and a resize moves the output too. So only
        // scrolling up stops following.
        if (has_moved_up && !is_resized) || is_near_end {
            *follows.borrow_mut() = is_near_end;
        }
    })
}

/// Returns the output's `focusin` and `focusout` handlers. Tab scrolls to each of its stops, so output
/// that was at its end when the keyboard entered it returns there when the focus leaves.
#[hook]
fn use_return_to_end(
    node: NodeRef,
    follows: Rc<RefCell<bool>>,
) -> (Callback<FocusEvent>, Callback<FocusEvent>) {
    let should_return = use_mut_ref(|| false);

    let onfocusin = {
        let node = node.clone();
        let follows = follows.clone();
        let should_return = should_return.clone();
        Callback::from(move |event: FocusEvent| {
            let target = event.target_dyn_into::<Element>();
            let is_keyboard =
                target.is_some_and(|target| matches_selector(&target, ":focus-visible"));
            if !is_keyboard || crosses_edge(&event, &node) {
                *should_return.borrow_mut() = is_keyboard && *follows.borrow();
            }
        })
    };

    let onfocusout = Callback::from(move |event: FocusEvent| {
        if crosses_edge(&event, &node)
            && should_return.take()
            && let Some(element) = node.cast::<Element>()
        {
            *follows.borrow_mut() = true;
            element.set_scroll_top(element.scroll_height());
        }
    });
    (onfocusin, onfocusout)
}

/// Returns whether the focus comes from, or goes to, an element outside `container`.
fn crosses_edge(event: &FocusEvent, container: &NodeRef) -> bool {
    let (Some(container), Some(other)) = (container.get(), event.related_target()) else {
        return false;
    };
    !container.contains(other.dyn_ref())
}
