//! The line at the top of Details, which names what the page is about and doesn't scroll.

use i18n::t;
use protocol::{Inspection, State, StatusIcon};
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, DetailsAction};
use crate::platform::focus::{DETAILS, DIAGRAM, focus};

/// The contents of the heading.
pub struct Heading {
    /// The status. If it has a word, that comes first.
    pub state: State,
    /// The kind and its location: `Pod on node-1`.
    pub place: String,
    /// The name of the object, or the title of the page.
    pub title: String,
    /// Links that precede the Close button.
    pub links: Html,
}

impl Heading {
    /// Creates a heading that is only a title.
    pub fn plain(title: &str) -> Heading {
        Heading::marked(StatusIcon::Plain, title)
    }

    /// Creates a heading with a status icon.
    pub fn marked(mark: StatusIcon, title: &str) -> Heading {
        let state = State { mark, ..State::default() };
        Heading { state, place: String::new(), title: title.into(), links: Html::default() }
    }

    /// Creates the heading of an API object.
    pub fn of_object(inspection: &Inspection) -> Heading {
        let state = inspection.state.clone();
        Heading { state, place: inspection.place.clone(), ..Heading::plain(&inspection.title) }
    }

    /// Renders the heading. With a selection, it also leads back to the problems.
    pub fn render(self, has_selection: bool, bus: &Bus) -> Html {
        let Heading { state, place, title, links } = self;
        let back = bus.act.reform(|_: MouseEvent| {
            focus(DETAILS);
            Action::Details(DetailsAction::Problems)
        });
        let close = bus.act.reform(|_: MouseEvent| {
            focus(DIAGRAM);
            Action::Details(DetailsAction::Close)
        });

        // "Pod web" reads as one phrase, but a place of several words needs a dot before the title.
        let needs_separator = place.contains(' ');

        html! {
            <div class="details-heading">
                <Symbol mark={state.mark} />
                <div class="names">
                    if state.word.is_empty() {
                        <h2 class="first">{ title }</h2>
                        <span>{ place }</span>
                    } else {
                        <strong class="first">{ state.word }</strong>
                        if !state.note.is_empty() {
                            <span class="state-note">{ state.note }</span>
                        }
                        <div class={classes!(needs_separator.then_some("located"))}>
                            <span>{ place }</span>{ " " }<h2>{ title }</h2>
                        </div>
                    }
                </div>
                { links }
                if has_selection {
                    <button type="button" class="button plain back" onclick={back} aria-label={t!("web-details-back")}>
                        { icon(icon::LEFT) }<span>{ t!("web-problems") }</span>
                    </button>
                }
                <button type="button" class="button plain icon" onclick={close} aria-label={t!("web-details-close")}
                    title={t!("web-details-close")}>{ icon(icon::CLOSE) }</button>
            </div>
        }
    }
}
