//! The diagram area's view: a diagram and its object, the Resources view or the Resilience test.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use diagram::Board;
use i18n::t;
use protocol::{
    Difference, FollowState, Frame, GridOptions, Item, Key, Listing, ResilienceMessage,
    ResourceTable, Start, Subject, Subscription, View,
};

use super::conceal::{ShownBoard, ShownTraffic};
use super::destination::Destination;
use super::time::Displayed;
use super::view_groups::view_groups;
use super::{Action, Page, Screen, Tab};
use crate::platform::query;
use crate::runs::start;

/// The state of the diagram area for one run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DiagramAreaState {
    /// The items of each view that the worker has sent. Components use [`Page::board`].
    pub(super) boards: BTreeMap<View, Rc<Board>>,
    /// What the user is working on. The worker finds each diagram's nearest relative of it.
    pub subject: Subject,
    /// The object that each view was last asked to show, for when the subject leads to no other.
    pub focus: BTreeMap<View, Key>,
    /// The entry of `focus` that the open tab has from the previous one. Nobody chose that object, so it
    /// lasts only while the tab is open.
    inherited: Option<(View, Key)>,
    /// The diagram that has just opened. Until its next frame, its board is from an earlier visit.
    awaited: Option<View>,
    /// The diagrams of the kinds that the cluster lacks.
    pub views_without_objects: Vec<View>,
    /// The diagram items of the compared branch, or of the other future.
    pub(super) compared_board: Rc<Board>,
    /// The boards on screen that have something concealed.
    pub(super) concealed_boards: Vec<ShownBoard>,
    /// The same for the Browser tab.
    pub(super) concealed_traffic: Option<ShownTraffic>,
    /// The view that fills the area.
    pub content: AreaContent,
    /// The visible rows of the Resources view.
    pub table: Rc<ResourceTable>,
    /// The HTML of the Resilience test view, in parts.
    pub resilience: Rc<Vec<String>>,
    /// The ID of the terminal command that added an example last.
    example_command: Option<u32>,
    /// The views whose items are those of the scene's previous step, and keep their slots.
    carried: BTreeSet<View>,
}

/// What the diagram area shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum AreaContent {
    /// The page's current diagram.
    #[default]
    Diagram,
    /// The Resources view, and the objects that it lists.
    Resources(Listing),
    /// The Resilience test view.
    Resilience,
}

/// An action that changes the view in the diagram area.
#[derive(Clone, Debug)]
pub enum DiagramAreaAction {
    /// Switches to a diagram.
    Show(View),
    /// Switches to a diagram, and makes the object behind its problem badge the subject.
    ShowProblem(View),
    /// Switches to a diagram with this focus, or else with the subject.
    Open(View, Option<Key>),
    /// Opens a component that the user has clicked, or selects any other item.
    Click(Key),
    /// Sets the object that a diagram focuses on.
    Focus(View, Key),
    /// Focuses a diagram on the example that the last command adds, and keeps the diagram in view.
    FocusExample(View, Key),
    /// Opens the Resources view, or returns to the diagram.
    Resources(Option<Listing>),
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
}

impl DiagramAreaState {
    /// Returns whether a diagram is visible, rather than the Resources view or the Resilience test.
    pub fn shows_diagram(&self) -> bool {
        matches!(self.content, AreaContent::Diagram)
    }

    /// Returns whether the Resilience test view replaces the diagram.
    pub fn shows_resilience(&self) -> bool {
        matches!(self.content, AreaContent::Resilience)
    }

    /// Returns the objects that the Resources view lists, while it replaces the diagram.
    pub fn listing(&self) -> Option<&Listing> {
        if let AreaContent::Resources(listing) = &self.content { Some(listing) } else { None }
    }

    pub(super) fn return_to_diagram(&mut self) {
        self.content = AreaContent::Diagram;
    }

    /// Points a diagram at an object, which becomes the subject. With `None`, it shows its default.
    pub(super) fn set_focus(&mut self, view: View, key: Option<Key>) {
        self.inherited.take_if(|(tab, _)| *tab == view);
        match key.clone() {
            Some(key) => self.focus.insert(view, key),
            None => self.focus.remove(&view),
        };
        self.subject = Subject::object(key);
    }

    /// Forgets the object that a tab has from the previous one, unless that tab is `view`.
    fn forget_inherited(&mut self, view: View) {
        if let Some((tab, key)) = self.inherited.take_if(|(tab, _)| *tab != view)
            && self.focus.get(&tab) == Some(&key)
        {
            self.focus.remove(&tab);
        }
    }

    /// Makes a selected item the subject, unless it's a component, a hop or another part of a drawing.
    pub(super) fn select(&mut self, key: &str) {
        let object = protocol::object_of(key);
        if View::fitting(object).is_some() {
            self.subject = Subject::object(Some(object.into()));
        }
    }

    /// Keeps the previous step's diagrams on screen until this step's arrive.
    pub(super) fn carry_over(&mut self, previous: DiagramAreaState, is_same_scene: bool) {
        self.boards = previous.boards;
        if is_same_scene {
            self.carried = self.boards.keys().copied().collect();
        }
    }

    pub(super) fn apply_frame(&mut self, frame: &Frame) {
        self.views_without_objects.clone_from(&frame.lacking);
        for view in &frame.beside {
            Rc::make_mut(&mut self.compared_board).apply(view);
        }
        for view in &frame.views {
            self.awaited.take_if(|awaited| *awaited == view.view);
            let board = Rc::make_mut(self.boards.entry(view.view).or_default());
            if self.carried.remove(&view.view) {
                board.apply_in_place(view)
            } else {
                board.apply(view)
            }
        }
    }
}

impl Page {
    /// Looks up an item in the current diagram, then in the cluster view.
    pub fn item(&self, key: &str) -> Option<Rc<Item>> {
        [self.view, View::Cluster].into_iter().find_map(|view| self.board(view).item(key).cloned())
    }

    /// Returns the placeholder text until the current diagram's items arrive, or while they are
    /// withheld. Without it, the cluster would look empty.
    pub fn waiting_text(&self) -> Option<&'static str> {
        if self.withholds(self.view) {
            return Some(self.allowed().diagnosis.off_text());
        }

        let boards = &self.run.diagram_area.boards;
        if boards.contains_key(&self.view) {
            return None;
        }

        let has_link = || matches!(start::start_from_url(), Start::Share(_));
        let is_replaying = boards.is_empty() && (self.opening.resumed || has_link());
        Some(if is_replaying { t!("web-canvas-replaying") } else { t!("web-loading") })
    }

    /// Returns the views to subscribe to. The cluster view is always included, because the object
    /// tree needs it.
    pub fn subscriptions(&self) -> Vec<Subscription> {
        let mut views = vec![View::Cluster];
        if self.view != View::Cluster {
            views.push(self.view);
        }
        views.into_iter().map(|view| self.subscription(view)).collect()
    }

    fn subscription(&self, view: View) -> Subscription {
        let area = &self.run.diagram_area;
        Subscription {
            grid_options: self.grid_options,
            view,
            subject: area.subject.clone(),
            focus: area.focus.get(&view).cloned().or_else(|| self.shared_focus(view)),
        }
    }

    /// Returns the object that a diagram has chosen, if two sides show it. Otherwise, each side
    /// would choose its own.
    fn shared_focus(&self, view: View) -> Option<Key> {
        let is_shared = self.run.time.is_split() && view == self.view && !view.is_inside();
        if is_shared { self.run.diagram_area.boards.get(&view)?.focus.clone() } else { None }
    }

    pub(super) fn apply_diagram_area(&mut self, action: DiagramAreaAction) {
        if matches!(
            action,
            DiagramAreaAction::Show(_)
                | DiagramAreaAction::Open(..)
                | DiagramAreaAction::Resources(_)
                | DiagramAreaAction::OpenDiagram
        ) {
            self.reveal(Tab::Diagram);
        }

        let area = &mut self.run.diagram_area;
        match action {
            DiagramAreaAction::Show(view) => {
                let previous = self.view;
                let is_previous_current = area.awaited != Some(previous);
                self.show(view);
                self.focus_on_problem();
                if is_previous_current {
                    self.continue_from_tab(previous);
                }
            }
            DiagramAreaAction::ShowProblem(view) => {
                self.apply_diagram_area(DiagramAreaAction::Show(view));
                self.make_problem_the_subject();
            }
            DiagramAreaAction::Open(view, focus) => self.open(view, focus),
            DiagramAreaAction::Click(key) => self.click(key),
            DiagramAreaAction::Focus(view, key) if key.is_empty() => area.set_focus(view, None),
            DiagramAreaAction::Focus(view, key) => area.set_focus(view, Some(key)),
            DiagramAreaAction::FocusExample(view, key) => {
                self.apply_diagram_area(DiagramAreaAction::Focus(view, key));
                self.run.diagram_area.example_command = self.last_command();
            }
            DiagramAreaAction::Resources(Some(listing)) => {
                area.content = AreaContent::Resources(listing)
            }
            DiagramAreaAction::Resources(None) => {
                area.table = Rc::default();
                area.return_to_diagram();
            }
            DiagramAreaAction::Resilience => {
                area.content = AreaContent::Resilience;
                self.begin_wide_view();
            }
            DiagramAreaAction::FilterResources { selector, filter } => {
                if let AreaContent::Resources(listing) = &mut area.content {
                    listing.selector = selector;
                    listing.filter = filter;
                }
            }
            DiagramAreaAction::OpenDiagram => self.open_selected_diagram(),
            DiagramAreaAction::GridOptions(grid_options) => self.grid_options = grid_options,
        }
    }

    pub(super) fn show(&mut self, view: View) {
        if view != self.view {
            self.run.diagram_area.awaited = Some(view);
        }
        self.view = view;
        self.run.details.awaiting_selection = false;
        self.run.diagram_area.return_to_diagram();
        self.run.diagram_area.forget_inherited(view);

        if let Some(board) = self.run.diagram_area.boards.get_mut(&view) {
            Rc::make_mut(board).fit();
        }
    }

    fn open(&mut self, view: View, focus: Option<Key>) {
        self.show(view);
        match focus {
            Some(key) => self.run.diagram_area.set_focus(view, Some(key)),
            None => {
                self.run.diagram_area.focus.remove(&view);
            }
        }
    }

    /// Switches to the diagram and the subject of a step.
    pub(super) fn show_step(&mut self, step: Subscription) {
        self.view = step.view;
        self.run.diagram_area.set_focus(step.view, step.focus);
        // A component's focus may be only a filter for its decisions.
        if step.subject.key.is_some() || step.view.is_inside() {
            self.run.diagram_area.subject = step.subject;
        }
    }

    /// Keeps the object of the previous diagram, if that is another tab of the same group.
    fn continue_from_tab(&mut self, previous: View) {
        let tabs = [previous, self.view].map(Destination::Diagram);
        if previous == self.view
            || !view_groups().any(|group| tabs.iter().all(|tab| group.contains(*tab)))
        {
            return;
        }

        let area = &mut self.run.diagram_area;
        let shown = area.boards.get(&previous).and_then(|board| board.focus.clone());
        if let Some(key) = shown.filter(|key| !key.starts_with("namespace/")) {
            area.focus.insert(self.view, key.clone());
            area.inherited = Some((self.view, key));
        }
    }

    fn click(&mut self, key: Key) {
        match self.opened_by_click(&key) {
            Some((view, focus)) => {
                self.select(None);
                self.open(view, focus);
            }
            None => self.select(Some(key)),
        }
    }

    /// Returns the diagram that a click on a component opens, and its focus.
    pub fn opened_by_click(&self, key: &Key) -> Option<(View, Option<Key>)> {
        // A component's inside explains faults, as Details does.
        if self.allowed().diagnosis.is_off() || self.is_predicting(key) {
            return None;
        }
        View::opening(key).filter(|(view, _)| *view != self.view)
    }

    /// Returns whether an item is a possible answer to the lesson's open prediction.
    fn is_predicting(&self, key: &Key) -> bool {
        let step = self.activity.lesson().and_then(|lesson| lesson.steps.get(lesson.at as usize));
        let prediction = step.and_then(|step| step.predict.as_ref());
        prediction.is_some_and(|prediction| {
            !prediction.choices.is_empty() && key.starts_with(&prediction.pick)
        })
    }

    /// Opens the selected object's diagram. During a lesson, presentation or comparison, or in
    /// Follow mode, keeps the current diagram and focuses it on the object if possible.
    pub(super) fn open_selected_diagram(&mut self) {
        let Some(key) = self.run.details.selected.clone() else { return };

        // This is how a node is chosen among thousands.
        if key.starts_with("node/") && matches!(self.view, View::Kubelet | View::KubeProxy) {
            return self.open(self.view, Some(key));
        }

        if let Some(view) = View::fitting(&key)
            && (view == self.view || self.may_change_diagram())
        {
            self.open(view, Some(key));
        }
    }

    /// Returns whether [`Page::open_selected_diagram`] would open another diagram.
    pub fn can_open_selected_diagram(&self) -> bool {
        let fitting = self.run.details.selected.as_deref().and_then(View::fitting);
        self.may_change_diagram()
            && fitting
                .is_some_and(|view| view != self.view || !self.run.diagram_area.shows_diagram())
    }

    fn may_change_diagram(&self) -> bool {
        self.screen() == Screen::Play
            && self.run.time.story().is_none()
            && self.run.time.compared().is_none()
    }

    /// Shows the Application map after the user has applied workloads, unless something else has
    /// chosen the diagram.
    pub(super) fn show_new_workloads(&mut self) {
        let run = &self.run;
        let is_guided =
            !self.allowed().examples || run.time.story().is_some() || self.view.is_inside();
        let is_chosen = is_guided || self.is_adding_example() || run.time.is_split();
        if !is_chosen && !query::is_figure() {
            self.run.diagram_area.focus.remove(&View::Application);
            self.show(View::Application);
        }
    }

    /// Shows the Resources view, with all Pods unless it's open already.
    pub(super) fn open_resources(&mut self) {
        let open = self.run.diagram_area.listing().cloned();
        let listing = open.unwrap_or_else(|| Listing { kind: "Pod".into(), ..Listing::default() });
        self.apply_diagram_area(DiagramAreaAction::Resources(Some(listing)));
    }

    /// Returns whether the terminal's last command came from a diagram's "Add an example" button.
    pub(super) fn is_adding_example(&self) -> bool {
        self.run.diagram_area.example_command.is_some_and(|id| self.last_command() == Some(id))
    }

    fn last_command(&self) -> Option<u32> {
        self.terminal.tab().entries.last().map(|entry| entry.id)
    }

    /// Stores the state of Follow mode.
    pub(super) fn follow(&mut self, story: Option<Rc<FollowState>>) {
        // Hops between components are animated in the cluster view, and the others enter a component.
        let view_of = |story: &Rc<FollowState>| {
            let inside = story.stops.get(story.at as usize).and_then(|stop| stop.inside);
            inside.map_or(View::Cluster, |inside| inside.view)
        };

        let before = self.run.time.story().map(view_of);
        if let Some(view) = story.as_ref().map(view_of).filter(|view| Some(*view) != before) {
            if self.view != view || !self.run.diagram_area.shows_diagram() {
                self.show(view);
            }
            self.reveal(Tab::Diagram);
        }

        // Follow leaves the component that it entered.
        if story.is_none() && before.is_some_and(|view| view.is_inside() && view == self.view) {
            self.show(View::Cluster);
        }
        self.display(story.map_or(Displayed::Live, Displayed::Following));
    }

    pub(super) fn resilience_changed(&mut self, message: ResilienceMessage) {
        match message {
            ResilienceMessage::View(parts) => self.run.diagram_area.resilience = Rc::new(parts),
            ResilienceMessage::Edit { name, text, line } => {
                self.edit(&name, &text);
                self.editor.draft.line = Some(line);
            }
            // The connection's message handler downloads the file.
            ResilienceMessage::Download(_) => {}
        }
    }

    /// Copies the lesson's goal markers to every diagram.
    pub(super) fn mark_goals(&mut self) {
        let goal_markers = match self.activity.lesson() {
            Some(lesson) if self.allowed().hints => lesson.aims.clone(),
            _ => Vec::new(),
        };
        for board in self.run.diagram_area.boards.values_mut() {
            if *board.aims != goal_markers {
                Rc::make_mut(board).aims = Rc::new(goal_markers.clone());
            }
        }
    }

    /// Copies the differences from the compared branch to every diagram, including that branch's.
    ///
    /// Each side gets only the marks of its own objects, or its placeholder for a missing Service
    /// would get the mark of the other side's Service.
    pub(super) fn mark_differences(&mut self) {
        let marks = self.run.time.compared().map_or(&[][..], |compared| &compared.marks);
        let area = &mut self.run.diagram_area;
        let displayed = area.boards.values_mut().map(|board| (board, Difference::Added));
        for (board, absent) in displayed.chain([(&mut area.compared_board, Difference::Removed)]) {
            let own = marks.iter().filter(|(_, difference)| *difference != absent);
            if !own.clone().eq(board.differences.iter()) {
                Rc::make_mut(board).differences = Rc::new(own.cloned().collect());
            }
        }
    }
}

/// Returns the action that opens the Resources view on all objects of a kind.
pub fn show_all_resources(kind: &str) -> Action {
    let listing = Listing { kind: kind.into(), ..Listing::default() };
    Action::DiagramArea(DiagramAreaAction::Resources(Some(listing)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tab_forgets_the_object_of_the_previous_tab_when_it_closes() {
        let mut page = Page { view: View::Service, ..Page::default() };
        let built_in = Some("service/default/kubernetes".to_owned());
        let board = page.run.diagram_area.boards.entry(View::Service).or_default();
        Rc::make_mut(board).focus.clone_from(&built_in);

        page.apply_diagram_area(DiagramAreaAction::Show(View::Labels));
        assert_eq!(page.subscriptions()[1].focus, built_in);

        page.show_new_workloads();
        page.apply_diagram_area(DiagramAreaAction::Show(View::Labels));
        assert_eq!(page.subscriptions()[1].focus, None);

        // The Service diagram has had no frame since, so its board still has the old object.
        page.apply_diagram_area(DiagramAreaAction::Show(View::Service));
        page.apply_diagram_area(DiagramAreaAction::Show(View::Labels));
        assert_eq!(page.subscriptions()[1].focus, None);
    }

    #[test]
    fn a_component_offers_its_diagram_only_if_a_click_opens_it() {
        let scheduler = Key::from("part/kube-scheduler");
        let mut page = Page::default();
        assert_eq!(page.opened_by_click(&scheduler), Some((View::Scheduler, None)));

        page.click(scheduler.clone());
        assert_eq!(page.view, View::Scheduler);
        assert_eq!(page.opened_by_click(&scheduler), None);
    }
}
