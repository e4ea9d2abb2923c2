//! The Browser tab, which loads a page from the simulated cluster and shows it as a user would see
//! it.

use std::rc::Rc;

use i18n::t;
use yew::prelude::*;

/// The Browser tab's part of the page state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BrowserState {}

/// Properties of [`Browser`].
#[derive(Clone, PartialEq, Properties)]
pub struct BrowserProps {
    /// The tab's state.
    pub state: Rc<BrowserState>,
    /// Whether the tab is visible. A hidden tab doesn't reload.
    pub open: bool,
}

/// Renders the address bar, the page and the status line. Fills its container.
#[component]
pub fn Browser(props: &BrowserProps) -> Html {
    html! { <div class="browser" hidden={!props.open}>{ t!("browser-empty") }</div> }
}
