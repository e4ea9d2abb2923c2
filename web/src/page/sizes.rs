//! The size of the window, and the sizes that the user has given the panes.

use crate::platform::storage;

/// The smallest window that shows several panes at once, in pixels.
const PANES_WIDTH_MIN: f64 = 768.0;
const PANES_HEIGHT_MIN: f64 = 500.0;

/// The minimum window width for showing a lesson, the editor and the diagram side by side.
const COLUMNS_WIDTH_MIN: f64 = 1_120.0;

/// The size in pixels that the user chose with each [`Divider`]. They are saved between visits, and
/// the style sheet limits them to what the window has room for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sizes([Option<u16>; Divider::ALL.len()]);

/// An edge that the user can drag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Divider {
    /// The edge between the playground's two columns.
    Columns,
    /// The top of the playground's terminal, while another tab is open above it.
    Terminal,
    /// The right side of a lesson's text.
    LessonText,
    /// The right side of a lesson's editor.
    LessonEditor,
    /// The top of a lesson's terminal.
    LessonTerminal,
    /// The bottom of an exam's task.
    Task,
}

/// The layouts that a window has room for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WindowSize {
    /// One pane at a time.
    Phone,
    /// Beside a lesson, the editor and the diagram share a pane.
    Medium,
    /// All panes fit.
    #[default]
    Wide,
}

impl Divider {
    const ALL: [Divider; 6] = [
        Divider::Columns,
        Divider::Terminal,
        Divider::LessonText,
        Divider::LessonEditor,
        Divider::LessonTerminal,
        Divider::Task,
    ];

    /// Returns the name of the divider's size, in local storage and as a CSS custom property. Earlier
    /// releases saved sizes under these names, so they can't change.
    pub fn name(self) -> &'static str {
        match self {
            Divider::Columns => "tools-width",
            Divider::Terminal => "dock-height",
            Divider::LessonText => "text-width",
            Divider::LessonEditor => "column-width",
            Divider::LessonTerminal => "terminal-height",
            Divider::Task => "task-height",
        }
    }
}

impl Sizes {
    /// Loads the sizes from local storage.
    pub fn load() -> Sizes {
        Sizes::read(&storage::get)
    }

    /// Saves one size in local storage. `None` restores the default.
    pub fn save(divider: Divider, size: Option<u16>) {
        storage::set(divider.name(), &size.map(|size| size.to_string()).unwrap_or_default());
    }

    fn read(get: &dyn Fn(&str) -> Option<String>) -> Sizes {
        Sizes(Divider::ALL.map(|divider| get(divider.name())?.parse().ok()))
    }

    pub(super) fn set(&mut self, divider: Divider, size: Option<u16>) {
        self.0[divider as usize] = size;
    }

    /// Returns the chosen sizes as CSS custom properties.
    pub fn style(self) -> String {
        let sizes = Divider::ALL.into_iter().zip(self.0);
        sizes
            .filter_map(|(divider, size)| Some(format!("--{}:{}px;", divider.name(), size?)))
            .collect()
    }
}

/// Classifies the window's size.
pub fn window_size() -> WindowSize {
    let measure = || {
        let window = web_sys::window()?;
        window.inner_width().ok()?.as_f64().zip(window.inner_height().ok()?.as_f64())
    };
    match measure().unwrap_or_default() {
        (..PANES_WIDTH_MIN, _) | (_, ..PANES_HEIGHT_MIN) => WindowSize::Phone,
        (..COLUMNS_WIDTH_MIN, _) => WindowSize::Medium,
        _ => WindowSize::Wide,
    }
}

/// Returns whether the window is too narrow for two panes, however high it is.
pub fn is_window_narrow() -> bool {
    let width = web_sys::window().and_then(|window| window.inner_width().ok()?.as_f64());
    width.is_some_and(|width| width < PANES_WIDTH_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(stored: &[(&str, &str)], style: &str) {
        let get = |name: &str| {
            stored.iter().find(|(key, _)| *key == name).map(|(_, value)| (*value).to_owned())
        };
        assert_eq!(Sizes::read(&get).style(), style);
    }

    #[test]
    fn the_early_prompt_knows_the_size_of_a_desktop() {
        let query =
            format!("(min-width: {PANES_WIDTH_MIN}px) and (min-height: {PANES_HEIGHT_MIN}px)");
        assert!(include_str!("../../loader/early-prompt.js").contains(&query));
    }

    #[test]
    fn the_height_of_the_earlier_bottom_panel_becomes_the_terminals() {
        check(
            &[("dock", "open"), ("inspector", "folded"), ("dock-height", "300")],
            "--dock-height:300px;",
        );
    }

    #[test]
    fn the_sizes_of_the_earlier_workbench_apply_to_lessons() {
        check(
            &[
                ("workbench-play", "open"),
                ("maximized", "diagram"),
                ("dock-height", ""),
                ("column-width", "700"),
                ("terminal-height", "200"),
                ("text-width", "400"),
            ],
            "--text-width:400px;--column-width:700px;--terminal-height:200px;",
        );
    }

    #[test]
    fn a_size_that_is_no_number_is_ignored() {
        check(&[("tools-width", "1px;color:red"), ("task-height", "-5")], "");
    }
}
