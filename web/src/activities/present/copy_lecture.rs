//! Copies a built-in lecture into a chapter that the user can edit.

use i18n::t;
use protocol::{Command, TutorialCommand};
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::operations::lectures::lecture_title;
use crate::operations::open_run;
use crate::page::Bus;

/// Renders the button that opens a copy of the lecture with this index in a new run.
/// The user's own run stays saved.
pub fn copy_button(lecture: usize, onclose: &Callback<()>, bus: &Bus) -> Html {
    let (onclose, bus) = (onclose.clone(), bus.clone());
    let onclick = move |_| {
        onclose.emit(());
        bus.visit.emit(None);
        open_run::open_new_run(&bus);
        let title = lecture_title(lecture).into();
        bus.send.emit(Command::Tutorial(TutorialCommand::CopyLecture { lecture, title }));
    };

    html! { <button type="button" class="button edit-copy" {onclick}>{ icon(icon::PENCIL) }{ t!("web-notes-edit-copy") }</button> }
}
