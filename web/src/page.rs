//! The page's state and its reducer.
//!
//! Each place and activity has a module with its state, its actions and the function that applies them. What
//! belongs to one run is in [`RunState`], which is replaced whole when another run opens.

mod activity;
mod author;
mod browser;
mod bus;
mod card_space;
mod class;
mod conceal;
mod destination;
mod details;
mod diagram_area;
mod dialog;
mod files;
mod layout;
mod learn;
mod lecture;
mod live_sentence;
mod manifest;
mod messages;
mod navigation;
mod notice;
mod notice_action;
mod own_scene;
mod present;
mod run;
mod saving;
mod scene;
mod scene_preview;
mod simulator;
mod sizes;
mod step;
mod still;
pub mod terminal;
#[cfg(test)]
mod testing;
mod time;
mod tour;
mod track;
mod tutorial;
mod view_groups;
mod visit;

use std::rc::Rc;

use protocol::{GridOptions, Key, Message, Question, View};
use yew::Reducible;

use crate::runs::saving_state::SavingState;
pub use activity::{Activity, Allowed, Diagnosis, LessonRules};
pub use author::AuthorState;
pub use browser::BrowserState;
pub use bus::{Bus, use_language};
pub use class::ClassState;
pub use destination::Destination;
pub use details::{DetailsAction, DetailsState};
pub use diagram_area::{DiagramAreaAction, show_all_resources};
pub use dialog::{Dialog, DialogAction, DialogState, ShareState};
pub use files::{Applied, Draft, EditorState};
pub use layout::{Arrangement, Column, LayoutAction, LayoutState, Tab};
pub use learn::LearnState;
pub use lecture::{Deck, LectureState, Move, Position, Route, SceneRun, Slide};
pub use live_sentence::LiveSentence;
pub use manifest::{ManifestPlace, ShownManifest};
pub use navigation::{NavigationAction, NavigationState, Request, Screen};
pub use notice::{Notice, ToastAction, ToastState};
pub use notice_action::NoticeAction;
pub use present::{Overlay, PresentAction, PresentState};
pub use run::{OpeningState, RunState};
pub use saving::use_saving_state;
pub use scene::Picture;
pub use scene_preview::{
    ClickedPart, SceneCheck, SceneCopy, ScenePreviewAction, ScenePreviewState,
};
pub use simulator::{CrashLog, Phase, REPORTS_MAX, SimulatorAction, SimulatorState};
pub use sizes::{Divider, Sizes, WindowSize, is_window_narrow, window_size};
pub use still::Still;
use terminal::screen::{TerminalAction, TerminalScreen};
pub use time::Elsewhere;
pub use tour::{TOUR_SETTING, TOUR_TASKS, TourState};
pub use track::{Filter, Scale, Track};
pub use tutorial::{TutorialAction, TutorialState};
pub use view_groups::{diagram_for_digit, related_tabs};
pub use visit::{Guest, Visit};

/// The state of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The worker.
    pub simulator: SimulatorState,
    /// The current run.
    pub run: RunState,
    /// The run that is about to replace it.
    pub opening: OpeningState,
    /// Which runs have unsaved changes. Components get it as a context too.
    pub saving: Rc<SavingState>,
    /// What the user is doing.
    pub activity: Activity,
    /// The address.
    pub navigation: NavigationState,
    /// The current diagram.
    pub view: View,
    /// The grouping and coloring of the grid view.
    pub grid_options: GridOptions,
    /// The event filter for the log and the timeline.
    pub filter: Filter,
    /// The panes on screen.
    pub layout: LayoutState,
    /// The toasts.
    pub toasts: ToastState,
    /// The open dialog and its content.
    pub dialogs: DialogState,
    /// The terminal's tabs and output.
    pub terminal: Rc<TerminalScreen>,
    /// The editor's files.
    pub editor: EditorState,
    /// The lessons.
    pub learn: LearnState,
    /// Present mode.
    pub present: PresentState,
    /// The progress through the tour for a first visit.
    pub tour: TourState,
    /// The question or answer from the opened link. It outlasts a restart of the link's lesson.
    pub question: Option<Rc<Question>>,
    /// Set while another cluster covers the user's own.
    pub visit: Option<Visit>,
}

impl Default for Page {
    fn default() -> Page {
        Page {
            simulator: SimulatorState::default(),
            run: RunState::default(),
            opening: OpeningState::default(),
            saving: Rc::default(),
            activity: Activity::default(),
            navigation: NavigationState::default(),
            view: View::Cluster,
            grid_options: GridOptions::default(),
            filter: Filter::default(),
            layout: LayoutState::default(),
            toasts: ToastState::default(),
            dialogs: DialogState::default(),
            terminal: Rc::default(),
            editor: EditorState::default(),
            learn: LearnState::default(),
            present: PresentState::default(),
            tour: TourState::default(),
            question: None,
            visit: None,
        }
    }
}

/// An action for the page's reducer.
#[derive(Clone, Debug)]
pub enum Action {
    /// The worker sent a message.
    Worker(Box<Message>),
    /// The worker or its run is being replaced.
    Simulator(SimulatorAction),
    /// The browser's storage has reported on its writes.
    Saving(SavingState),
    /// Begins a visit, or ends it for `None`.
    Guest(Option<Guest>),
    /// Sets the conditions of the lesson that is about to open.
    LessonRules(LessonRules),
    /// Changes the address.
    Navigation(NavigationAction),
    /// Goes to a screen.
    Screen(Screen),
    /// Selects an object, or clears the selection.
    Select(Option<Key>),
    /// Changes the view in the diagram area.
    DiagramArea(DiagramAreaAction),
    /// Changes Details.
    Details(DetailsAction),
    /// Opens, closes or resizes a pane.
    Layout(LayoutAction),
    /// Opens or closes a dialog.
    Dialog(DialogAction),
    /// Shows or dismisses a toast.
    Toast(ToastAction),
    /// Changes the presentation.
    Present(PresentAction),
    /// Changes the place in the tutorial.
    Tutorial(TutorialAction),
    /// Updates the terminal.
    Terminal(TerminalAction),
    /// Loads text into the editor.
    Edit(String),
    /// Opens the copy of a scene in the editor.
    EditSceneCopy(SceneCopy),
    /// Changes the preview of the scene file in the editor.
    ScenePreview(ScenePreviewAction),
    /// Sets the command whose change the manifest previews.
    Preview(Option<yew::AttrValue>),
    /// Changes the event filter.
    Filter(Filter),
    /// A draft's lesson file has been validated. Holds the file and its errors.
    DraftValidated(String, Vec<protocol::DraftProblem>),
}

impl Action {
    /// Returns the action that shows a notice.
    pub fn toast(notice: Notice) -> Action {
        Action::Toast(ToastAction::Show(notice))
    }
}

impl Reducible for Page {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut page = Rc::unwrap_or_clone(self);
        let screen = page.screen();

        match action {
            Action::Worker(message) => page.receive(*message),
            Action::Simulator(action) => page.apply_simulator(action),
            Action::Saving(saving) => page.set_saving(saving),
            Action::Guest(guest) => page.set_guest(guest),
            Action::LessonRules(rules) => page.run.lesson_rules = rules,
            Action::Navigation(action) => page.apply_navigation(action),
            Action::Screen(screen) => page.switch_screen(screen),
            Action::Select(key) => page.select(key),
            Action::DiagramArea(action) => page.apply_diagram_area(action),
            Action::Details(action) => page.apply_details(action),
            Action::Layout(action) => page.apply_layout(action),
            Action::Dialog(action) => page.apply_dialog(action),
            Action::Toast(action) => page.toasts.apply(action),
            Action::Present(action) => page.apply_present(action),
            Action::Tutorial(action) => page.apply_tutorial(action),
            Action::Terminal(action) => page.apply_terminal(action),
            Action::Edit(text) => page.edit("", &text),
            Action::EditSceneCopy(copy) => page.edit_scene_copy(&copy),
            Action::ScenePreview(action) => page.apply_scene_preview(action),
            Action::Preview(line) => page.run.previewed_command = line,
            Action::Filter(filter) => page.filter = filter,
            Action::DraftValidated(file, errors) => page.draft_validated(&file, errors),
        }

        page.follow_screen(screen);
        page.prepare_boards();
        page.prepare_traffic();
        Rc::new(page)
    }
}
