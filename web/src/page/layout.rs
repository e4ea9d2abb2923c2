//! Decides which panes are on screen. The style sheet places them.
//!
//! Only the user changes the diagram's box: by dragging a divider, by expanding a column, or by
//! opening a view that takes the window. Focus, output, a selection and a problem never do.

#[cfg(test)]
mod tests;

use super::{Activity, Divider, Page, Screen, Sizes, WindowSize};

/// The panes that are on screen, and their sizes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LayoutState {
    /// The tab that was opened last. Use [`Page::shows`] to find out what is on screen.
    pub tab: Tab,
    /// The tab that was open before Details, to which closing Details returns.
    behind_details: Tab,
    /// The tab that was open before Diagram.
    behind_diagram: Tab,
    /// Whether a lesson shows the editor, because its step names a file or the user opened one.
    pub has_editor: bool,
    /// Whether the diagram and the layout have been set up for the current lesson step.
    pub has_opened_step: bool,
    /// The column that the user has expanded.
    expanded: Option<Column>,
    /// Whether the user has brought back the terminal beside a view that takes the window.
    keeps_terminal: bool,
    /// The sizes that the user chose.
    pub sizes: Sizes,
    /// The size of the window.
    pub window: WindowSize,
    /// The ID of the last command that ran while the terminal was hidden. Its output can still open it.
    pub background_command: Option<u32>,
    /// Whether the object tree is open.
    pub shows_object_tree: bool,
    /// Whether an embedded figure's manifest is open.
    pub shows_manifest: bool,
}

/// A pane, named after the tab that opens it. Depending on the [`Arrangement`], some panes have a
/// place of their own and need no tab.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// Commands and their output.
    #[default]
    Terminal,
    /// The editor and the file tree.
    Files,
    /// A web page served by the cluster, and the requests that were sent.
    Browser,
    /// The problems, or the selected object.
    Details,
    /// The run's actions, bookmarks and branches.
    History,
    /// The diagram.
    Diagram,
    /// The text of a lesson, a tutorial or an exam's task.
    Text,
}

/// How the style sheet places the panes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// The playground: the terminal on the left, below any other tab, and the diagram on the right.
    Columns,
    /// The text on the left, and the diagram above the terminal. The editor can stand between them.
    Lesson,
    /// The task above the terminal. Any other tab opens beside the terminal.
    Exam,
    /// One pane at a time.
    Phone,
    /// A page, such as the lesson list, covers the cluster.
    Covered,
    /// The diagram, enlarged for a projector.
    Present,
}

/// A part of the window that can be expanded to fill it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// The terminal and the other tabs.
    Tools,
    /// The diagram.
    Diagram,
}

/// An action that changes the layout.
#[derive(Clone, Debug)]
pub enum LayoutAction {
    /// The user has chosen a tab. For Terminal, that closes the tab above it.
    Open(Tab),
    /// Brings a pane on screen, unless it's there already.
    Reveal(Tab),
    /// Gives a column the window, or restores both columns for `None`.
    Expand(Option<Column>),
    /// The user has dragged a divider to this size in pixels, or restored its default.
    Resize(Divider, Option<u16>),
    /// The window was resized. Holds its new size.
    Resized(WindowSize),
    /// Closes the editor, which returns a lesson to the Watch layout.
    CloseEditor,
    /// Opens or closes the object tree.
    ObjectTree(bool),
    /// Opens or closes an embedded figure's manifest.
    ToggleManifest,
}

impl Tab {
    /// Returns the name that the style sheet uses.
    pub fn name(self) -> &'static str {
        match self {
            Tab::Terminal => "terminal",
            Tab::Files => "files",
            Tab::Browser => "browser",
            Tab::Details => "details",
            Tab::History => "history",
            Tab::Diagram => "diagram",
            Tab::Text => "text",
        }
    }
}

impl LayoutState {
    /// Creates the layout that the page starts with.
    pub fn new(sizes: Sizes, window: WindowSize) -> LayoutState {
        LayoutState { sizes, window, ..LayoutState::default() }
    }

    /// Returns the starting layout for the same window.
    pub(super) fn reset(&self) -> LayoutState {
        LayoutState::new(self.sizes, self.window)
    }

    /// Returns to the layout in which an activity or one of its steps begins.
    pub(super) fn begin_reading(&mut self) {
        self.tab = Tab::Text;
        self.expanded = None;
    }

    /// Returns to the tab that Details replaced.
    pub(super) fn close_details(&mut self) {
        if self.tab == Tab::Details {
            self.tab = self.behind_details;
        }
    }
}

impl Page {
    pub(super) fn apply_layout(&mut self, action: LayoutAction) {
        match action {
            LayoutAction::Open(tab) => {
                self.leave_scene_for(tab);
                self.open_tab(tab);
            }
            LayoutAction::Reveal(tab) => {
                self.leave_scene_for(tab);
                self.reveal(tab);
            }
            LayoutAction::Expand(column) => self.expand(column),
            LayoutAction::Resize(divider, size) => self.layout.sizes.set(divider, size),
            LayoutAction::Resized(size) => self.layout.window = size,
            LayoutAction::CloseEditor => self.close_editor(),
            LayoutAction::ObjectTree(is_open) => self.layout.shows_object_tree = is_open,
            LayoutAction::ToggleManifest => self.toggle_manifest(),
        }
    }

    /// Returns how the panes are placed.
    pub fn arrangement(&self) -> Arrangement {
        match self.screen() {
            Screen::Present => Arrangement::Present,
            Screen::Lessons | Screen::Teach => Arrangement::Covered,
            _ if self.layout.window == WindowSize::Phone => Arrangement::Phone,
            Screen::Play => Arrangement::Columns,
            Screen::Learn if matches!(self.activity, Activity::Exam(_)) => Arrangement::Exam,
            Screen::Learn => Arrangement::Lesson,
        }
    }

    /// Returns the open one of the tabs that share a place.
    pub fn front_tab(&self) -> Tab {
        match (self.arrangement(), self.layout.tab) {
            (Arrangement::Columns, Tab::Diagram | Tab::Text) => Tab::Terminal,
            (Arrangement::Exam, Tab::Text) => Tab::Terminal,
            (Arrangement::Phone, Tab::Text) if self.screen() == Screen::Play => Tab::Terminal,
            (Arrangement::Lesson, Tab::Terminal | Tab::Text) => Tab::Diagram,
            (Arrangement::Lesson, Tab::Files) if self.is_writing() => Tab::Diagram,
            (_, tab) => tab,
        }
    }

    /// Returns whether a lesson has the Write layout, in which the editor has a column of its own.
    pub fn is_writing(&self) -> bool {
        self.arrangement() == Arrangement::Lesson
            && self.layout.has_editor
            && self.layout.window == WindowSize::Wide
    }

    /// Returns the column that has the window.
    pub fn expanded(&self) -> Option<Column> {
        if !matches!(
            self.arrangement(),
            Arrangement::Columns | Arrangement::Lesson | Arrangement::Exam
        ) {
            return None;
        }
        if self.view_takes_window() && !self.layout.keeps_terminal {
            return Some(Column::Diagram);
        }
        self.layout.expanded
    }

    /// Returns whether the diagram's place holds two futures, a comparison or the resilience test.
    fn view_takes_window(&self) -> bool {
        self.run.time.is_split() || self.run.diagram_area.shows_resilience()
    }

    /// Returns whether Details lies over a part of the diagram, because it has no place beside it.
    pub fn details_floats(&self) -> bool {
        let shares_place = matches!(self.arrangement(), Arrangement::Exam | Arrangement::Phone);
        let is_from_diagram =
            self.layout.behind_details == Tab::Diagram && self.run.details.selected.is_some();

        self.layout.tab == Tab::Details
            && (self.expanded() == Some(Column::Diagram) || (shares_place && is_from_diagram))
    }

    /// Returns whether a program such as Vim has the editor, which then takes the terminal's place.
    pub fn editor_replaces_terminal(&self) -> bool {
        let has_program =
            self.editor.files.file.as_ref().is_some_and(|file| file.program.is_some());
        has_program
            && self.layout.tab == Tab::Files
            && matches!(self.arrangement(), Arrangement::Columns | Arrangement::Exam)
    }

    /// Returns whether the editor is on screen, or only the diagram has taken its place.
    pub(super) fn is_editing(&self) -> bool {
        let LayoutState { tab, behind_diagram, .. } = self.layout;
        let is_behind_diagram =
            tab == Tab::Files || tab == Tab::Diagram && behind_diagram == Tab::Files;

        match self.arrangement() {
            Arrangement::Covered | Arrangement::Present => self.shows(Tab::Files),
            Arrangement::Columns => tab == Tab::Files,
            _ => self.shows(Tab::Files) || is_behind_diagram,
        }
    }

    /// Returns whether a pane is on screen.
    pub fn shows(&self, tab: Tab) -> bool {
        let front = self.front_tab();

        match (self.arrangement(), tab) {
            (Arrangement::Covered, _) => tab == Tab::Text,
            (Arrangement::Present, Tab::Files) => self.present.shows_editor,
            (Arrangement::Present, _) => tab == Tab::Diagram,
            (Arrangement::Lesson | Arrangement::Exam, Tab::Text) => true,
            (_, Tab::Diagram | Tab::Details) if self.details_floats() => true,
            _ if self.expanded() == Some(Column::Diagram) => tab == Tab::Diagram,
            (_, Tab::Diagram) if self.expanded() == Some(Column::Tools) => false,
            (Arrangement::Phone, _) => tab == front,
            (_, Tab::Terminal) => !self.editor_replaces_terminal(),
            (Arrangement::Columns, Tab::Diagram) => true,
            (Arrangement::Lesson, Tab::Diagram) => matches!(front, Tab::Diagram | Tab::Details),
            (Arrangement::Lesson, Tab::Files) if self.is_writing() => true,
            _ => tab == front,
        }
    }

    /// Brings a pane on screen, and changes as little as possible for that.
    pub(super) fn reveal(&mut self, tab: Tab) {
        self.layout.has_editor |= tab == Tab::Files;
        self.make_room_for(tab);
        if !self.shows(tab) {
            self.open_tab(tab);
        }
    }

    /// Brings a tab to the front.
    pub(super) fn open_tab(&mut self, tab: Tab) {
        // A presentation has its own command line, and shows no other tab than the editor.
        if self.present.shows_editor && tab != Tab::Files {
            return;
        }
        self.layout.has_editor |= tab == Tab::Files;
        self.make_room_for(tab);

        if tab == Tab::Details && self.layout.tab != Tab::Details {
            self.layout.behind_details = self.layout.tab;
        }
        if tab == Tab::Diagram && self.layout.tab != Tab::Diagram {
            self.layout.behind_diagram = self.layout.tab;
        }
        self.layout.tab = tab;
    }

    /// Restores both columns if the expanded one hides a pane.
    fn make_room_for(&mut self, tab: Tab) {
        // A lesson's tabs open in the diagram's place.
        let is_in_diagram_column = tab == Tab::Diagram
            || (self.arrangement() == Arrangement::Lesson
                && matches!(tab, Tab::Browser | Tab::History));

        let is_hidden = match self.expanded() {
            Some(Column::Tools) => is_in_diagram_column,
            Some(Column::Diagram) => !matches!(tab, Tab::Diagram | Tab::Details | Tab::Text),
            None => false,
        };
        if is_hidden {
            self.expand(None);
        }
    }

    fn expand(&mut self, column: Option<Column>) {
        self.layout.expanded = column;
        self.layout.keeps_terminal = self.view_takes_window() && column != Some(Column::Diagram);

        match (column, self.arrangement()) {
            (Some(Column::Diagram), _) => self.layout.close_details(),
            (Some(Column::Tools), Arrangement::Lesson) if !self.shows(Tab::Details) => {
                self.layout.tab = Tab::Terminal;
            }
            _ => {}
        }
    }

    /// Shows a view that takes the window. The user's own choice of a column returns after it.
    pub(super) fn begin_wide_view(&mut self) {
        self.layout.keeps_terminal = false;
        self.layout.close_details();
        self.reveal(Tab::Diagram);
    }

    /// Shows a view that would take the window, although the user didn't ask for it.
    pub(super) fn begin_view_beside_terminal(&mut self) {
        self.layout.keeps_terminal = true;
    }

    /// Hides a presentation's editor, and returns a lesson to the Watch layout.
    pub(super) fn close_editor(&mut self) {
        self.present.shows_editor = false;
        self.layout.has_editor = false;
        if self.layout.tab == Tab::Files {
            self.layout.tab = Tab::Terminal;
        }
        if self.layout.behind_details == Tab::Files {
            self.layout.behind_details = Tab::Terminal;
        }
    }
}
