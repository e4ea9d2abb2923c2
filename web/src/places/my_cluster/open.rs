//! The Open dialog: a file, a folder or an address.

use i18n::t;
use web_sys::{File, FileList};
use yew::prelude::*;

use super::open_address::OpenAddress;
use crate::kit::icon::{self, icon};
use crate::operations::import;
use crate::page::{Action, Bus, DialogAction, Screen};

/// Properties of [`OpenForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct OpenFormProps {
    /// Whether a page, such as the lesson list, covers the cluster.
    pub is_covered: bool,
}

/// Renders the buttons for the browser's file chooser, and the address field.
#[component]
pub fn OpenForm(props: &OpenFormProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_covered = props.is_covered;
    let onfile = bus.callback(move |bus, file: File| {
        uncover(is_covered, bus);
        import::open_file(bus, &file);
    });
    let onfolder = Callback::from(move |files: FileList| {
        uncover(is_covered, &bus);
        import::open_folder(&files);
    });

    html! {
        <>
            <p>{ t!("web-open-intro") }</p>
            <p class="button-row">
                <button type="button" class="button outlined" onclick={import::choose_file("", onfile)}>{ icon(icon::FILE) }{ t!("web-open-file") }</button>
                <button type="button" class="button outlined" onclick={import::choose_folder(onfolder)}>{ icon(icon::FOLDER) }{ t!("web-open-folder") }</button>
            </p>
            <h3 class="separated">{ t!("web-remote") }</h3>
            <OpenAddress address="" />
        </>
    }
}

/// Closes the dialog, and leaves a page that would hide the opened files.
fn uncover(is_covered: bool, bus: &Bus) {
    bus.act.emit(Action::Dialog(DialogAction::Close));
    if is_covered {
        bus.act.emit(Action::Screen(Screen::Play));
    }
}
