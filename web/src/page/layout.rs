//! The arrangement and sizes of the page's panels, which are saved between visits.

use protocol::View;

use super::{BottomTab, Diagnosis, MobilePanel, Page, Screen};
use crate::storage;

/// The narrowest window that has room for the workbench, in pixels.
const WORKBENCH_WIDTH_MIN: f64 = 960.0;

/// The narrowest window that has room for a lesson, the editor and the diagram side by side.
const COLUMNS_WIDTH_MIN: f64 = 1_340.0;

/// The layouts that a window has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WindowWidth {
    /// No workbench.
    Narrow,
    /// A workbench. Beside a lesson, its panes above the terminal are tabs.
    Medium,
    /// A workbench with all panes.
    Wide,
}

/// A pane of the workbench.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    /// The YAML editor.
    Editor,
    /// The terminal.
    Terminal,
    /// The diagram.
    Diagram,
    /// The tabs below the diagram.
    Details,
}

impl Pane {
    const ALL: [Pane; 4] = [Pane::Editor, Pane::Terminal, Pane::Diagram, Pane::Details];

    /// Returns the name used in local storage and in the style sheet.
    pub fn name(self) -> &'static str {
        ["editor", "terminal", "diagram", "details"][self as usize]
    }
}

/// An edge that the user can drag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Divider {
    /// The top of the bottom panel.
    BottomPanel,
    /// The right side of the workbench's editor and terminal.
    Column,
    /// The top of the workbench's terminal.
    Terminal,
    /// The top of the tabs below the workbench's diagram.
    Details,
}

/// The name of each divider's size, in local storage and as a CSS custom property.
const SIZE_NAMES: [&str; 4] = ["dock-height", "column-width", "terminal-height", "details-height"];

/// Which panels are shown, and their sizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PanelLayout {
    /// Whether the bottom panel is collapsed to a single prompt line.
    pub bottom_collapsed: bool,
    /// Whether the inspector is collapsed.
    pub inspector_collapsed: bool,
    /// The size in pixels that the user chose with each [`Divider`].
    pub sizes: [Option<u16>; 4],
    /// Whether Play mode uses the workbench.
    pub workbench_in_play: bool,
    /// Whether lessons, incidents and exams use the workbench.
    pub workbench_in_learn: bool,
    /// The pane that fills the workbench.
    pub maximized: Option<Pane>,
    /// The width of the window. Not saved.
    pub width: WindowWidth,
}

impl Default for PanelLayout {
    fn default() -> PanelLayout {
        PanelLayout::read(&|_| None)
    }
}

impl PanelLayout {
    /// Loads the layout from local storage.
    pub fn load() -> PanelLayout {
        PanelLayout { width: window_width(), ..PanelLayout::read(&storage::get) }
    }

    /// Saves the layout in local storage.
    pub fn save(self) {
        self.write(&mut storage::set);
    }

    fn read(get: &dyn Fn(&str) -> Option<String>) -> PanelLayout {
        let is_folded = |name, default| get(name).map_or(default, |value| value == "folded");
        let maximized = get("maximized");
        PanelLayout {
            bottom_collapsed: is_folded("dock", true),
            inspector_collapsed: is_folded("inspector", false),
            sizes: SIZE_NAMES.map(|name| get(name)?.parse().ok()),
            workbench_in_play: !is_folded("workbench-play", true),
            workbench_in_learn: !is_folded("workbench-learn", false),
            maximized: Pane::ALL.into_iter().find(|pane| Some(pane.name()) == maximized.as_deref()),
            width: WindowWidth::Wide,
        }
    }

    fn write(self, set: &mut dyn FnMut(&str, &str)) {
        for (name, is_folded) in [
            ("dock", self.bottom_collapsed),
            ("inspector", self.inspector_collapsed),
            ("workbench-play", !self.workbench_in_play),
            ("workbench-learn", !self.workbench_in_learn),
        ] {
            set(name, if is_folded { "folded" } else { "open" });
        }
        for (name, size) in SIZE_NAMES.into_iter().zip(self.sizes) {
            set(name, &size.map(|size| size.to_string()).unwrap_or_default());
        }
        set("maximized", self.maximized.map_or("", Pane::name));
    }

    /// Returns the chosen sizes as CSS custom properties.
    pub fn style(self) -> String {
        let sizes = SIZE_NAMES.into_iter().zip(self.sizes);
        sizes.filter_map(|(name, size)| Some(format!("--{name}:{}px;", size?))).collect()
    }

    /// Returns this layout with the workbench opened or closed in one mode.
    pub fn with_workbench(mut self, screen: Screen, is_open: bool) -> PanelLayout {
        match screen {
            Screen::Learn => self.workbench_in_learn = is_open,
            _ => self.workbench_in_play = is_open,
        }
        PanelLayout { maximized: None, ..self }
    }
}

/// Classifies the window's width.
pub fn window_width() -> WindowWidth {
    let width = web_sys::window().and_then(|window| window.inner_width().ok()?.as_f64());
    match width.unwrap_or_default() {
        ..WORKBENCH_WIDTH_MIN => WindowWidth::Narrow,
        ..COLUMNS_WIDTH_MIN => WindowWidth::Medium,
        _ => WindowWidth::Wide,
    }
}

impl Page {
    /// Returns whether the workbench can be shown. Comparing branches needs its space for a second
    /// diagram, and the lesson list covers the whole page.
    pub fn allows_workbench(&self) -> bool {
        let has_cluster = match self.screen {
            Screen::Play => true,
            Screen::Learn => self.lesson.is_some() || self.recording.is_some(),
            Screen::Present => false,
        };
        has_cluster && self.panels.width != WindowWidth::Narrow && self.compared.is_none()
    }

    /// Returns whether the editor, the terminal and the diagram are shown together.
    pub fn is_workbench(&self) -> bool {
        let PanelLayout { workbench_in_play, workbench_in_learn, .. } = self.panels;
        self.allows_workbench()
            && if self.screen == Screen::Learn { workbench_in_learn } else { workbench_in_play }
    }

    /// Returns the pane above the terminal, if the workbench shows only one of them at a time.
    pub fn front_pane(&self) -> Option<Pane> {
        let has_tabs = self.screen == Screen::Learn && self.panels.width == WindowWidth::Medium;
        (has_tabs && self.is_workbench()).then_some(self.front)
    }

    /// Returns the pane that fills the workbench. A pane that is a tab can't, except for `vim`.
    pub fn maximized(&self) -> Option<Pane> {
        let is_tab =
            |pane| self.front_pane().is_some() && matches!(pane, Pane::Diagram | Pane::Details);
        self.panels.maximized.filter(|pane| self.is_workbench() && !is_tab(*pane))
    }

    /// Returns the tab below the diagram while nothing is selected. Events would give away the
    /// cause of an incident.
    pub(super) fn usual_details_tab(&self) -> BottomTab {
        let serves_pages = matches!(self.view, View::Service | View::Ingress | View::Application);
        let is_task = self.diagnosis() != Diagnosis::Shown;
        if serves_pages || is_task { BottomTab::Browser } else { BottomTab::Events }
    }

    /// Returns whether a tab's content is on screen.
    pub fn shows(&self, tab: BottomTab) -> bool {
        if self.is_workbench() {
            let is_open = tab.pane() != Pane::Details || tab == self.details_tab;
            let is_in_front = self.front_pane().is_none_or(|front| match tab {
                BottomTab::Terminal => true,
                // The inspector opens beside the diagram.
                BottomTab::Inspector if front == Pane::Diagram => true,
                _ => front == tab.pane(),
            });
            return is_open && self.maximized().map_or(is_in_front, |pane| pane == tab.pane());
        }
        tab == if self.panels.bottom_collapsed { BottomTab::Terminal } else { self.bottom_tab }
    }

    /// Brings a tab on screen.
    pub(super) fn open_bottom_tab(&mut self, tab: BottomTab) {
        if !self.is_workbench() {
            (self.bottom_tab, self.sheet) = (tab, MobilePanel::BottomTab);
            self.panels.bottom_collapsed = false;
            return;
        }
        if tab.pane() == Pane::Details {
            self.details_tab = tab;
        }
        self.front = match tab.pane() {
            Pane::Terminal if self.front == Pane::Editor && self.draft.program.is_some() => {
                Pane::Diagram
            }
            Pane::Terminal => self.front,
            pane => pane,
        };
        self.panels.maximized = match (self.panels.maximized, tab.pane()) {
            // The editor takes the terminal's place for `vim`, and gives it back afterward.
            (Some(Pane::Editor | Pane::Terminal), pane @ (Pane::Editor | Pane::Terminal)) => {
                Some(pane)
            }
            (maximized, pane) => maximized.filter(|maximized| *maximized == pane),
        };
    }
}

impl BottomTab {
    /// Returns the workbench pane that holds this tab.
    pub fn pane(self) -> Pane {
        match self {
            BottomTab::Editor => Pane::Editor,
            BottomTab::Terminal => Pane::Terminal,
            _ => Pane::Details,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    fn workbench(maximized: Option<Pane>) -> Page {
        let panels = PanelLayout { workbench_in_play: true, maximized, ..PanelLayout::default() };
        Page { panels, ..Page::default() }
    }

    #[test]
    fn loads_a_layout_saved_before_the_workbench_existed() {
        let saved =
            BTreeMap::from([("dock", "open"), ("inspector", "folded"), ("dock-height", "300")]);
        let layout = PanelLayout::read(&|name| saved.get(name).map(|value| value.to_string()));
        assert!(!layout.bottom_collapsed && layout.inspector_collapsed);
        assert!(layout.workbench_in_learn && !layout.workbench_in_play);
        assert_eq!(layout.style(), "--dock-height:300px;");
    }

    #[test]
    fn a_saved_layout_loads_unchanged() {
        let sizes = [None, Some(700), Some(200), None];
        let layout = PanelLayout { sizes, ..workbench(Some(Pane::Details)).panels };
        let mut saved = BTreeMap::new();
        layout.write(&mut |name, value| drop(saved.insert(name.to_owned(), value.to_owned())));
        assert_eq!(PanelLayout::read(&|name| saved.get(name).cloned()), layout);
    }

    #[test]
    fn using_the_terminal_keeps_the_tab_below_the_diagram() {
        let mut page = workbench(None);
        page.open_bottom_tab(BottomTab::Traffic);
        page.open_bottom_tab(BottomTab::Terminal);
        assert!(
            [BottomTab::Traffic, BottomTab::Terminal, BottomTab::Editor]
                .iter()
                .all(|tab| page.shows(*tab))
        );
        assert!(!page.shows(BottomTab::Events));
    }

    #[test]
    fn an_opened_tab_is_never_behind_a_maximized_pane() {
        for pane in Pane::ALL {
            for tab in [BottomTab::Terminal, BottomTab::Editor, BottomTab::Events] {
                let mut page = workbench(Some(pane));
                page.open_bottom_tab(tab);
                assert!(page.shows(tab), "{tab:?} behind {pane:?}");
            }
        }
    }

    #[test]
    fn beside_a_lesson_a_medium_window_shows_one_pane_above_the_terminal() {
        let mut page = workbench(Some(Pane::Diagram));
        page.panels.width = WindowWidth::Medium;
        assert_eq!(page.front_pane(), None, "Play mode has room for two columns");
        (page.screen, page.recording) =
            (Screen::Learn, Some(protocol::Recording { step: 1, done: Vec::new() }));
        assert_eq!((page.front_pane(), page.maximized()), (Some(Pane::Diagram), None));
        for tab in [BottomTab::Editor, BottomTab::Browser] {
            assert!(!page.shows(tab));
            page.open_bottom_tab(tab);
            page.open_bottom_tab(BottomTab::Terminal);
            assert!(page.shows(tab) && page.shows(BottomTab::Terminal));
        }
        assert!(!page.shows(BottomTab::Editor));
    }

    #[test]
    fn a_narrow_window_has_no_workbench() {
        let mut page = workbench(None);
        page.panels.width = WindowWidth::Narrow;
        assert!(!page.is_workbench() && !page.shows(BottomTab::Editor));
    }
}
