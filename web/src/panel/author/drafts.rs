//! The list of the user's drafts, and the ways to start one.

use i18n::t;
use protocol::{AuthorCommand, Command, DraftEdit, DraftField, DraftSource, DraftView};
use yew::prelude::*;

use super::{button, send};
use crate::page::Bus;
use crate::panel::my_clusters::MyClusters;
use crate::{import, run_address, storage};

/// Returns a click handler that opens the editor with a new draft.
pub fn open(bus: &Bus, source: DraftSource) -> Callback<MouseEvent> {
    send(bus, AuthorCommand::Open(source))
}

/// Renders the My lessons tab.
#[component]
pub fn MyLessons() -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let onfile = {
        let bus = bus.clone();
        let command = |_, bytes| Command::Author(AuthorCommand::Open(DraftSource::File(bytes)));
        Callback::from(move |file| import::send_file(&bus, &file, command))
    };

    html! {
        <section class="course-wide">
            <h2>{ t!("web-author-my-lessons") }</h2>
            <p class="row">
                <button type="button" class="button primary" onclick={open(&bus, DraftSource::Cluster)}>{ t!("web-author-new") }</button>
                { button(t!("web-author-open-file"), import::choose_file(".yaml,.yml,.json", onfile)) }
            </p>
            <MyClusters only_drafts=true />
        </section>
    }
}

/// Moves into the draft what was typed into the recorder of earlier releases, which stored it apart.
#[hook]
pub fn use_old_recorder_fields(draft: &DraftView, bus: &Bus) {
    let (step, send) = (draft.selected, bus.send.clone());
    use_effect_with((), move |()| {
        let Some(index) = step.filter(|_| !run_address::hash().starts_with(run_address::DRAFT))
        else {
            return;
        };
        let take = |name| {
            let text = storage::get(name).filter(|text| !text.is_empty())?;
            storage::set_for_tab(name, "");
            Some(text)
        };

        let text =
            take("step-text").and_then(|stored| run_address::of(&(index + 1).to_string(), &stored));
        for (step, field, text) in
            [(None, DraftField::Title, take("lesson-title")), (step, DraftField::Text, text)]
        {
            if let Some(text) = text {
                send.emit(Command::Author(AuthorCommand::Edit(step, DraftEdit::Set(field, text))));
            }
        }
    });
}
