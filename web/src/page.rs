//! The page state and the actions that change it.

mod author;
mod change;
mod class;
mod files;
mod layout;
mod notice;
mod side;
mod step;
mod tutorial;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use protocol::{
    AppliedLine, ClockState, Compared, FollowState, Found, GridOptions, Inspection, Item, Key,
    LessonCard, LessonState, LogLine, Look, Message, Micros, Moment, Problem, Requests, Speed,
    Subscription, Talk, TimeCommand, Trace, UserAction, Value, View, Written,
};
use yew::{AttrValue, Callback};

use crate::board::Board;
use crate::panel::browser::BrowserState;
use crate::panel::crash::Report;
use crate::panel::inspector::GuideState;
use crate::panel::terminal::{self, TerminalAction};
use crate::panel::visit::{Guest, Visit};
use crate::presentation::Presentation;
use crate::track::{Filter, Track};
pub use author::AuthorState;
pub use class::ClassState;
pub use layout::{Divider, Pane, PanelLayout, WindowSize, window_size};
pub use notice::Notice;
pub use side::{Diagnosis, Intent, SideState, SideTab};
pub use tutorial::TutorialState;

/// The state of the simulator worker.
#[derive(Clone, Debug, PartialEq)]
pub enum Phase {
    /// The worker is starting.
    Starting,
    /// The cluster is running.
    Running,
    /// The simulator panicked.
    Crashed(Rc<Report>),
    /// The worker is unavailable. Holds the reason.
    Lost(String),
}

/// A tab of the bottom panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BottomTab {
    /// The terminal.
    Terminal,
    /// The YAML editor.
    Editor,
    /// A web page served by the cluster.
    Browser,
    /// Traced HTTP requests.
    Traffic,
    /// The event log.
    Events,
    /// The differences between two branches.
    Differences,
    /// The list of problems, which is a tab only in the workbench.
    Problems,
    /// The inspector, which is a tab only in the workbench.
    Inspector,
    /// The diagram, which is a tab only in the workbench.
    Diagram,
}

/// The page's mode, chosen in the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The cluster with all panels.
    Play,
    /// The lesson list or the current lesson, next to the cluster.
    Learn,
    /// Only the diagram, enlarged for a projector.
    Present,
}

/// The panel shown below the diagram on a phone. Larger screens show all of them at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MobilePanel {
    /// The inspector.
    Why,
    /// The bottom panel.
    BottomTab,
    /// The diagram sidebar.
    Diagrams,
    /// The lesson panel.
    Lessons,
}

/// A modal dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Creates a share link.
    Share,
    /// Creates a link that answers a question.
    Answer,
    /// Explains what is simulated.
    Fidelity,
    /// Lists the keyboard shortcuts.
    Help,
    /// Configures a new cluster.
    NewCluster,
    /// Opens a file from an address.
    OpenAddress,
    /// Lists the saved runs.
    MyClusters,
    /// Creates class links and grades submissions.
    Teach,
    /// Searches for objects and diagrams.
    Find,
    /// Shows the latest crash report.
    Report,
}

/// The state of the share link that a dialog requested.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShareState {
    /// Whether the link opens at the start of the run instead of the current time.
    pub from_start: bool,
    /// The URL fragment, once the worker has created it.
    pub fragment: Option<Rc<str>>,
    /// The time and state checksum at which the link opens.
    pub moment: Option<Moment>,
    /// The files and Secrets in the link.
    pub contents: Rc<protocol::LinkContents>,
    /// The running lesson from its start, for a class link.
    pub lesson: Option<Rc<class::LessonLink>>,
    /// Whether to copy the link as soon as it's ready.
    pub copies: bool,
    /// The diagram's items when the link was requested.
    pub board: Rc<Board>,
}

/// Text to load into the editor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    /// Incremented for each new draft.
    pub number: u32,
    /// The file name, or empty if the text isn't a file.
    pub name: AttrValue,
    /// The content to edit.
    pub text: Rc<str>,
    /// The editor that a terminal command started, if one did.
    pub program: Option<protocol::EditorProgram>,
}

/// The result of the editor's last apply.
#[derive(Clone, Debug, PartialEq)]
pub struct Applied {
    /// The output lines for the objects that were applied.
    pub lines: Vec<AppliedLine>,
    /// The errors in the manifest.
    pub problems: Vec<Problem>,
}

/// The state of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The state of the worker.
    pub phase: Phase,
    /// The simulated Kubernetes version.
    pub version: String,
    /// The current toast, such as the reason why a link was rejected.
    pub notice: Option<Notice>,
    /// The warning about unsaved work, which other notices don't replace.
    pub warning: Option<Notice>,
    /// The simulated time being shown.
    pub at: Micros,
    /// Whether the clock is running, and its speed.
    pub clock: ClockState,
    /// The progress of long work in the worker.
    pub progress: Option<protocol::Progress>,
    /// The items of each view that the worker has sent.
    pub boards: BTreeMap<View, Rc<Board>>,
    /// The current diagram.
    pub view: View,
    /// The object that each view was asked to focus on.
    pub focus: BTreeMap<View, Key>,
    /// The selected object.
    pub selected: Option<Key>,
    /// Whether the selected object is missing from the current diagram. The page switches diagrams
    /// once the worker confirms that the object exists.
    pub awaiting_selection: bool,
    /// The grouping and coloring of the grid view.
    pub grid_options: GridOptions,
    /// The state of the right panel, and the cluster's problems.
    pub side: SideState,
    /// The objects that the Resources view lists, while it replaces the diagram.
    pub resources: Option<protocol::Listing>,
    /// The visible rows of the Resources view.
    pub table: Rc<protocol::ResourceTable>,
    /// Whether the Resilience test view replaces the diagram.
    pub shows_resilience: bool,
    /// The HTML of the Resilience test view, in parts.
    pub resilience: Rc<Vec<String>>,
    /// The latest search results.
    pub found: Option<Rc<Found>>,
    /// Reports of the crashes that the simulator was restarted after, oldest first.
    pub reports: Vec<Rc<Report>>,
    /// The inspector's data for the selected object.
    pub inspection: Option<Rc<Inspection>>,
    /// The open tab of the bottom panel.
    pub bottom_tab: BottomTab,
    /// The open tab of the workbench's diagram pane.
    pub view_tab: BottomTab,
    /// Whether a lesson shows the editor, because its step names a file or the user opened one.
    pub has_editor: bool,
    /// Whether the diagram and the layout have been set up for the current lesson step.
    pub has_opened_step: bool,
    /// The pane that was opened last. See [`Page::front_pane`].
    pub front: Pane,
    /// The current mode.
    pub screen: Screen,
    /// The panel shown below the diagram on a phone.
    pub sheet: MobilePanel,
    /// Which panels are collapsed.
    pub panels: PanelLayout,
    /// Whether the inspector was collapsed before a branch comparison hid it.
    pub inspector_was_collapsed: Option<bool>,
    /// Whether the object tree is open.
    pub outline: bool,
    /// The open dialog.
    pub dialog: Option<Dialog>,
    /// The terminal's tabs and output.
    pub terminal: Rc<terminal::Screen>,
    /// The text to load into the editor.
    pub draft: Draft,
    /// The editor's tabs, and the file in front.
    pub files: Rc<protocol::FileView>,
    /// The number of the run that `files` belongs to.
    pub files_run: u32,
    /// The result of the editor's last apply.
    pub applied: Option<Rc<Applied>>,
    /// The Browser tab's state.
    pub browser: Rc<BrowserState>,
    /// Traced requests, newest first.
    pub traces: Rc<VecDeque<Rc<Trace>>>,
    /// Recent events, oldest first.
    pub log: Rc<VecDeque<LogLine>>,
    /// The total number of events received, including those dropped from `log`.
    pub logged: u32,
    /// The run's branches and their events.
    pub track: Rc<Track>,
    /// The event filter for the log and the timeline.
    pub filter: Filter,
    /// The point in history being viewed, or `None` for the present.
    pub look: Option<Look>,
    /// The differences from the compared branch.
    pub compared: Option<Rc<Compared>>,
    /// The diagram items of the compared branch.
    pub beside: Rc<Board>,
    /// The origin of the value that the user clicked.
    pub written: Option<Rc<Written>>,
    /// Counts of the requests that Pods have sent since the start.
    pub requests: Requests,
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The course of this site or tab, if there is one.
    pub course: Option<Rc<protocol::Course>>,
    /// The address that the Open from address dialog starts with.
    pub address: AttrValue,
    /// The current lesson.
    pub lesson: Option<Rc<LessonState>>,
    /// The open tutorial.
    pub tutorial: Option<TutorialState>,
    /// The open assignment and the last exam.
    pub class: ClassState,
    /// The lesson being written.
    pub author: Option<AuthorState>,
    /// The submission code, once the worker has created it.
    pub submission: Option<Rc<str>>,
    /// The share link that a dialog requested.
    pub share: ShareState,
    /// The most recent share link, shown as a QR code in Present mode.
    pub link: Option<Rc<str>>,
    /// The presentation's bookmarks.
    pub presentation: Rc<Presentation>,
    /// Whether the user moved the clock or acted since jumping to the current bookmark. Comparing
    /// times wouldn't work, because the simulator may still be seeking.
    pub moved: bool,
    /// The change or request being followed while the clock is paused.
    pub story: Option<Rc<FollowState>>,
    /// The ID of the editor's last change, for its Follow button.
    pub edited: Option<u32>,
    /// Whether the spotlight is on.
    pub spotlight: bool,
    /// Whether the run being opened was restored from storage.
    pub resumed: bool,
    /// The ID of the saved run that is being replaced.
    pub left: Option<String>,
    /// The progress through the guide for a first visit.
    pub guide: GuideState,
    /// The actions of the opened link's author.
    pub link_steps: Rc<Vec<protocol::Milestone>>,
    /// The question or answer from the opened link.
    pub talk: Option<Rc<Talk>>,
    /// Set while viewing another user's cluster.
    pub guest: Option<Visit>,
    /// The benchmark result, as JSON.
    pub bench: Option<Rc<str>>,
}

impl Default for Page {
    fn default() -> Page {
        Page {
            phase: Phase::Starting,
            version: String::new(),
            notice: None,
            warning: None,
            at: 0,
            clock: ClockState { playing: true, speed: Speed::Times(1.0), rate: 0.0 },
            progress: None,
            boards: BTreeMap::new(),
            view: View::Cluster,
            focus: BTreeMap::new(),
            selected: None,
            awaiting_selection: false,
            grid_options: GridOptions::default(),
            side: SideState::default(),
            resources: None,
            table: Rc::default(),
            shows_resilience: false,
            resilience: Rc::default(),
            found: None,
            reports: Vec::new(),
            inspection: None,
            bottom_tab: BottomTab::Terminal,
            view_tab: BottomTab::Diagram,
            has_editor: false,
            has_opened_step: false,
            front: Pane::Text,
            screen: Screen::Play,
            sheet: MobilePanel::Why,
            panels: PanelLayout::default(),
            inspector_was_collapsed: None,
            outline: false,
            dialog: None,
            terminal: Rc::default(),
            draft: Draft::default(),
            files: Rc::default(),
            files_run: 0,
            applied: None,
            browser: Rc::default(),
            traces: Rc::default(),
            log: Rc::default(),
            logged: 0,
            track: Rc::default(),
            filter: Filter::default(),
            look: None,
            compared: None,
            beside: Rc::default(),
            written: None,
            requests: Requests::default(),
            lessons: Rc::default(),
            class: ClassState::default(),
            course: None,
            address: AttrValue::default(),
            lesson: None,
            tutorial: None,
            author: None,
            submission: None,
            share: ShareState::default(),
            link: None,
            presentation: Rc::default(),
            moved: false,
            story: None,
            edited: None,
            spotlight: false,
            resumed: false,
            left: None,
            guide: GuideState::default(),
            link_steps: Rc::default(),
            talk: None,
            guest: None,
            bench: None,
        }
    }
}

/// An action for the page's reducer.
#[derive(Clone, Debug)]
pub enum Action {
    /// The worker sent a message.
    Worker(Box<Message>),
    /// The worker is unavailable. Holds the reason.
    Lost(String),
    /// A new worker is starting.
    Restarted,
    /// A saved run is being restored, with its terminal output if there is any.
    Resumed(Option<terminal::Screen>),
    /// The current run is being replaced. Holds its ID among the saved runs.
    Replaced(String),
    /// Shows the named user's cluster, or the current user's if `None`.
    Guest(Option<AttrValue>),
    /// Switches to a diagram.
    Show(View),
    /// Sets the object that a diagram focuses on.
    Focus(View, Key),
    /// Selects an object, or clears the selection.
    Select(Option<Key>),
    /// Selects an object from a list, without leaving the current diagram.
    Open(Key, Intent),
    /// Switches to a diagram and focuses it on an object, without changing the right panel.
    ShowObject(View, Key),
    /// Opens a tab of the right panel.
    SideTab(SideTab),
    /// Opens the Resources view, or returns to the diagram.
    Resources(Option<protocol::Listing>),
    /// Opens the Resilience test view.
    Resilience,
    /// Sets the filters of the Resources view.
    FilterResources {
        /// The label selector.
        selector: String,
        /// The text that rows must contain.
        filter: String,
    },
    /// Opens the diagram that best shows the selected object.
    OpenDiagram,
    /// Changes the grouping or coloring of the grid view.
    GridOptions(GridOptions),
    /// Opens a tab of the bottom panel.
    BottomTab(BottomTab),
    /// Switches modes.
    Screen(Screen),
    /// Chooses the panel below the diagram on a phone.
    MobilePanel(MobilePanel),
    /// Collapses, expands or resizes panels.
    SetLayout(PanelLayout),
    /// The window was resized. Holds its new size.
    Resized(WindowSize),
    /// Shows a pane, where a lesson has room for only one.
    Pane(Pane),
    /// Returns a lesson to the Watch layout.
    CloseEditor,
    /// Opens or closes the object tree.
    ObjectTree(bool),
    /// Opens or closes a dialog.
    Dialog(Option<Dialog>),
    /// Opens the Open from address dialog, which starts downloading unless the address is empty.
    OpenAddress(AttrValue),
    /// Opens the teacher's dialog to assign the lesson at this URL fragment.
    Assign(String),
    /// Opens the Share dialog.
    Share {
        /// Whether the link opens at the start of the run instead of the current time.
        from_start: bool,
    },
    /// Opens a dialog for a question or answer link, which is copied as soon as it's ready.
    ShareAndCopy(Dialog),
    /// Updates the terminal.
    Terminal(TerminalAction),
    /// Loads text into the editor.
    Edit(String),
    /// Records progress through the guide for a first visit.
    Guide(GuideState),
    /// Closes the list of a shared link's steps.
    CloseLinkSteps,
    /// A draft's lesson file has been validated. Holds the file and its errors.
    DraftValidated(String, Vec<protocol::DraftProblem>),
    /// Shows a notice.
    Notify(Notice),
    /// Dismisses the notice.
    Dismiss,
    /// Dismisses the warning about unsaved work.
    DismissWarning,
    /// Turns the spotlight on or off.
    Spotlight(bool),
    /// Changes the event filter.
    Filter(Filter),
    /// Replaces the presentation's bookmarks.
    Presentation(Presentation),
    /// Goes to the bookmark with this index, or to the present for `None`.
    Visit(Option<usize>),
    /// Records that a command changed the displayed time or state, so it no longer matches the
    /// current bookmark.
    Moved,
    /// Bookmarks the time being shown.
    Name,
    /// Adds a bookmark at every milestone on the current branch's timeline.
    BookmarkAll,
}

/// The context through which components send worker commands and page actions.
#[derive(Clone, PartialEq)]
pub struct Bus {
    /// Sends a command to the worker.
    pub send: Callback<protocol::Command>,
    /// Dispatches an action to the page's reducer.
    pub act: Callback<Action>,
    /// Runs a command in the terminal.
    pub run: Callback<String>,
    /// Starts a new worker. Given a crash log, it replays the run up to just before the crash.
    pub restart: Callback<Option<String>>,
    /// Pauses the current user's cluster and shows another user's. `None` switches back.
    pub visit: Callback<Option<Guest>>,
    /// The code of the interface language, empty for English. Components that use this context
    /// render again when it changes.
    pub language: AttrValue,
    /// Switches the interface language and saves the choice.
    pub set_language: Callback<AttrValue>,
    /// Whether the [deferred](crate::deferred) code has loaded.
    pub is_complete: bool,
}

impl Bus {
    /// Selects an object and asks the worker who set one of its values.
    pub fn who(&self, key: &Key, value: &Value) {
        self.act.emit(Action::Select(Some(key.clone())));
        let (key, value) = (key.clone(), value.clone());
        self.send.emit(protocol::Command::Time(TimeCommand::Who { key, value }));
    }

    /// Applies and saves a layout.
    pub fn set_layout(&self, panels: PanelLayout) {
        panels.save();
        self.act.emit(Action::SetLayout(panels));
    }

    /// Runs a command or injects a fault.
    pub fn perform(&self, deed: &UserAction) {
        match deed {
            UserAction::Run(line) => self.run.emit(line.clone()),
            UserAction::Fault(fault) => self.send.emit(protocol::Command::Fault(fault.clone())),
            UserAction::Open(url) => {
                self.act.emit(Action::BottomTab(BottomTab::Browser));
                crate::panel::browser::open(self, url);
            }
        }
    }

    /// Performs an action. If it's destructive, shows a notice with its expected effect and how to
    /// undo it.
    pub fn act_on(&self, action: &protocol::Action) {
        self.perform(&action.deed);
        if !action.expect.is_empty() {
            let text = action.expect.clone();
            self.act.emit(Action::Notify(Notice { undo: action.undo.clone(), ..Notice::of(text) }));
        }
    }
}

impl Page {
    /// Looks up an item in the current diagram, then in the cluster view.
    pub fn item(&self, key: &str) -> Option<Rc<Item>> {
        let stage = self.boards.get(&self.view).and_then(|board| board.item(key));
        stage.or_else(|| self.boards.get(&View::Cluster)?.item(key)).cloned()
    }

    /// Returns a view's items, which are empty until the worker sends them.
    pub fn board(&self, view: View) -> Rc<Board> {
        self.boards.get(&view).cloned().unwrap_or_default()
    }

    /// Returns the branch and time being shown.
    pub fn shown(&self) -> (u32, Micros) {
        (self.look.as_ref().map_or(self.track.runs, |look| look.branch), self.at)
    }

    /// Returns the names of the shown branch and the compared branch.
    pub fn names(&self) -> [AttrValue; 2] {
        let (shown, _) = self.shown();
        let other = self.compared.as_ref().map_or(shown, |compared| compared.branch);
        let name = |id| self.track.branch(id).map(|branch| branch.name.clone().into());
        [shown, other].map(|id| name(id).unwrap_or_default())
    }

    /// Returns the views to subscribe to. The cluster view is always included, because the object
    /// tree needs it.
    pub fn subscriptions(&self) -> Vec<Subscription> {
        let mut views = vec![View::Cluster];
        if self.view != View::Cluster {
            views.push(self.view);
        }
        views
            .into_iter()
            .map(|view| Subscription {
                grid_options: self.grid_options,
                view,
                focus: self.focus.get(&view).cloned(),
            })
            .collect()
    }

    /// Returns whether the user has navigated away from the current bookmark.
    pub fn off_bookmark(&self) -> bool {
        let Some(named) = self.presentation.now() else { return false };
        self.moved || self.view != named.view || self.selected.is_some() || self.story.is_some()
    }
}
