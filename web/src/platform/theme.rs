//! Color themes. The page follows `prefers-color-scheme` until the user picks a theme, which is
//! then saved.

use i18n::{Message, msg};

use crate::platform::dom::root_element;
use crate::platform::{query, storage};

const STORAGE_KEY: &str = "theme";

/// A theme defined in `tokens.css`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
    /// Large, high-contrast text for presentations.
    Projector,
}

impl Theme {
    /// Every theme with its stored name and its label.
    pub const ALL: [(Theme, &'static str, Message); 3] = [
        (Theme::Light, "light", msg!("web-theme-light")),
        (Theme::Dark, "dark", msg!("web-theme-dark")),
        (Theme::Projector, "projector", msg!("web-theme-projector")),
    ];

    fn name(self) -> &'static str {
        Theme::ALL[self as usize].1
    }
}

/// Returns the saved theme, or the browser's preferred one.
pub fn current() -> Theme {
    let saved = storage::get(STORAGE_KEY);
    let chosen = Theme::ALL.iter().find(|(_, name, _)| Some(*name) == saved.as_deref());
    if let Some((theme, ..)) = chosen {
        return *theme;
    }
    if dark_query().is_some_and(|query| query.matches()) { Theme::Dark } else { Theme::Light }
}

/// Returns the media query that matches while the browser prefers a dark theme.
pub fn dark_query() -> Option<web_sys::MediaQueryList> {
    web_sys::window()?.match_media("(prefers-color-scheme: dark)").ok().flatten()
}

/// Applies a theme without saving it. In a figure, the host page chooses the theme instead.
pub fn show(theme: Theme) {
    if query::is_figure() {
        return;
    }

    if let Some(root) = root_element() {
        // Fails only for an invalid attribute name.
        let _ = root.set_attribute("data-theme", theme.name());
    }
}

/// Applies a theme and saves it.
pub fn set(theme: Theme) {
    show(theme);
    storage::set(STORAGE_KEY, theme.name());
}
