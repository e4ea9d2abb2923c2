//! The sections in the lower part of Details, and the links that lead to them.

use i18n::t;
use yew::prelude::*;

use crate::page::{Action, Bus, DetailsAction};
use crate::platform::dom::found;
use crate::platform::focus::{DETAILS, focus};

/// A section of the page.
#[derive(Clone, Copy)]
pub enum Section {
    Manifest,
    Events,
    Logs,
}

impl Section {
    fn title(self) -> &'static str {
        match self {
            Section::Manifest => t!("web-details-manifest"),
            Section::Events => t!("web-details-events"),
            Section::Logs => t!("web-details-logs"),
        }
    }

    /// Returns the selector of the section's heading.
    fn selector(self) -> &'static str {
        match self {
            Section::Manifest => "#details-manifest",
            Section::Events => "#details-events",
            Section::Logs => "#details-logs",
        }
    }

    /// Returns the action that unfolds the section, unless it's always there.
    fn unfold(self) -> Option<Action> {
        match self {
            Section::Manifest => Some(Action::Details(DetailsAction::ShowManifest)),
            Section::Events => Some(Action::Details(DetailsAction::ShowEvents)),
            Section::Logs => None,
        }
    }

    /// Renders the link that unfolds the section and goes to it.
    pub fn link(self, bus: &Bus) -> Html {
        let act = bus.act.clone();
        let onclick = move |_| {
            if let Some(action) = self.unfold() {
                act.emit(action);
            }
            focus(self.selector());
        };
        html! { <button type="button" class="link" {onclick}>{ self.title() }</button> }
    }

    /// Renders the section's heading, followed by `controls`.
    pub fn heading(self, controls: Html) -> Html {
        let id = self.selector().trim_start_matches('#');
        html! {
            <div class="section-heading">
                <h3 {id} tabindex="-1" onfocus={move |_| self.scroll_to()}>{ self.title() }</h3>
                { controls }
            </div>
        }
    }

    /// Scrolls the page, and nothing around it, until the section is at its top.
    pub fn scroll_to(self) {
        let section = found(self.selector()).and_then(|heading| heading.parent_element());
        let (Some(page), Some(section)) = (found(DETAILS), section) else { return };

        let distance =
            section.get_bounding_client_rect().top() - page.get_bounding_client_rect().top();
        page.scroll_by_with_x_and_y(0.0, distance);
    }
}
