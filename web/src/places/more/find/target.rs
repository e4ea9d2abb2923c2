//! What a result of Find opens or does.

use protocol::{Command, GUIDE_FOLDER, Key, View};

use crate::operations::{backup, lectures, lessons, sharing};
use crate::page::{
    Action, Bus, DetailsAction, DiagramAreaAction, DialogAction, LayoutAction, Screen, Tab,
};
use crate::platform::focus::{DETAILS, PROMPT, focus};
use crate::platform::theme::{self, Theme};
use crate::runs::saved_runs;

/// What a result opens or does.
#[derive(Clone)]
pub enum Target {
    /// Whatever this action of the page does.
    Action(Action),
    /// Whatever this command of the worker does.
    Command(Command),
    /// The component with this key, in the Cluster diagram.
    Component(Key),
    /// The lesson with this name.
    Lesson(String),
    /// The lecture with this index.
    Lecture(usize),
    /// The illustrated guide.
    Guide,
    /// The tour of the playground.
    Tour,
    /// The Share dialog.
    Share,
    /// A backup of the open run.
    SaveFile,
    /// This theme.
    Theme(Theme),
    /// The language with this code.
    Language(&'static str),
}

impl Target {
    /// Returns whether the result appears in a pane or in the diagram.
    pub fn is_in_workspace(&self) -> bool {
        matches!(
            self,
            Target::Action(Action::Select(_) | Action::DiagramArea(_) | Action::Layout(_))
                | Target::Command(Command::Follow(_))
                | Target::Component(_)
        )
    }

    /// Closes the open dialog, unless another one replaces it, and opens the target.
    pub fn open(self, bus: &Bus) {
        if !matches!(self, Target::Action(Action::Dialog(_)) | Target::Share) {
            bus.act.emit(Action::Dialog(DialogAction::Close));
        }

        match self {
            Target::Action(action) => {
                if let Some(selector) = focus_after(&action) {
                    focus(selector);
                }
                bus.act.emit(action);
            }
            Target::Command(command) => bus.send.emit(command),
            Target::Component(key) => {
                bus.act.emit(Action::DiagramArea(DiagramAreaAction::Show(View::Cluster)));
                bus.act.emit(Action::Select(Some(key)));
            }
            Target::Lesson(name) => lessons::open_lesson(&name, bus),
            Target::Lecture(lecture) => lectures::resume_lecture(lecture),
            Target::Guide => {
                // The browser refuses only an invalid URL.
                if let Some(window) = web_sys::window() {
                    let _ = window.location().set_href(GUIDE_FOLDER);
                }
            }
            Target::Tour => {
                bus.act.emit(Action::Screen(Screen::Play));
                bus.act.emit(Action::Details(DetailsAction::StartTour));
                focus(DETAILS);
            }
            Target::Share => sharing::open_share_dialog(bus, false),
            Target::SaveFile => {
                let id = saved_runs::current().map(|run| run.text("id"));
                backup::download_live(bus, &id.unwrap_or_default());
            }
            Target::Theme(theme) => theme::set(theme),
            Target::Language(code) => bus.set_language.emit(code.into()),
        }
    }
}

/// Returns where the keyboard continues after an action that opens a pane.
fn focus_after(action: &Action) -> Option<&'static str> {
    let Action::Layout(action) = action else { return None };
    Some(match action {
        LayoutAction::Open(Tab::Terminal) => PROMPT,
        LayoutAction::Open(Tab::Files) => ".editor .rich",
        LayoutAction::Open(Tab::Browser) => ".browser-address input",
        LayoutAction::Open(Tab::Details) => "#details-page",
        LayoutAction::Open(Tab::History) => "#history button:enabled",
        LayoutAction::ObjectTree(true) => "[role=treeitem][tabindex='0']",
        _ => return None,
    })
}
