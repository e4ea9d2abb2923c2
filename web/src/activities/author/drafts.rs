//! The list of the user's drafts, and the ways to start one.

use i18n::t;
use protocol::{AuthorCommand, Command, DraftEdit, DraftField, DraftSource, DraftView};
use yew::prelude::*;

use super::{button, send};
use crate::kit::display::edit_label;
use crate::operations::import;
use crate::page::Bus;
use crate::places::my_cluster::all_clusters::MyClusters;
use crate::platform::storage;
use crate::runs::location;

/// Returns a click handler that opens the editor with a new draft.
pub fn open(bus: &Bus, source: DraftSource) -> Callback<MouseEvent> {
    send(bus, AuthorCommand::Open(source))
}

/// Properties of [`MyLessons`].
#[derive(Clone, PartialEq, Properties)]
pub struct MyLessonsProps {
    /// The open lesson or chapter, which can be copied into a draft.
    pub source: Option<DraftSource>,
}

/// Renders the ways to start a draft, and the saved ones.
#[component]
pub fn MyLessons(props: &MyLessonsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let onfile = {
        let bus = bus.clone();
        let command = |_, bytes| Command::Author(AuthorCommand::Open(DraftSource::File(bytes)));
        Callback::from(move |file| import::send_file(&bus, &file, command))
    };

    html! {
        <>
            <MyClusters only_drafts=true />
            <p class="button-row">
                <button type="button" class="button outlined" onclick={open(&bus, DraftSource::Cluster)}>{ t!("web-author-new") }</button>
                { button(t!("web-author-open-file"), import::choose_file(".yaml,.yml,.json", onfile)) }
                if let Some(source) = &props.source {
                    { button(edit_label(source), open(&bus, source.clone())) }
                }
            </p>
        </>
    }
}

/// Moves into the draft what was typed into the recorder of earlier releases, which stored it apart.
#[hook]
pub fn use_old_recorder_fields(draft: &DraftView, bus: &Bus) {
    let (step, send) = (draft.selected, bus.send.clone());
    use_effect_with((), move |()| {
        if location::hash().starts_with(location::DRAFT) {
            return;
        }
        let Some(index) = step else { return };

        let take = |name| {
            let text = storage::get(name).filter(|text| !text.is_empty())?;
            storage::set_for_tab(name, "");
            Some(text)
        };

        let text = take("step-text")
            .and_then(|stored| storage::value_for(&(index + 1).to_string(), &stored));
        for (step, field, text) in
            [(None, DraftField::Title, take("lesson-title")), (step, DraftField::Text, text)]
        {
            if let Some(text) = text {
                send.emit(Command::Author(AuthorCommand::Edit(step, DraftEdit::Set(field, text))));
            }
        }
    });
}
