//! The palettes. The browser's wish counts until somebody chooses; the choice is kept in the browser.

use crate::kept;
use i18n::{Message, msg};

/// A palette of `tokens.css`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Dark words on light ground.
    Light,
    /// Light words on dark ground.
    Dark,
    /// Large and strong, to be read from the last row.
    Projector,
}

impl Theme {
    /// Every palette with its name and its words.
    pub const ALL: [(Theme, &'static str, Message); 3] = [
        (Theme::Light, "light", msg!("web-theme-light")),
        (Theme::Dark, "dark", msg!("web-theme-dark")),
        (Theme::Projector, "projector", msg!("web-theme-projector")),
    ];

    fn name(self) -> &'static str {
        Theme::ALL[self as usize].1
    }
}

/// The theme that was chosen, else the one the browser asks for.
pub fn current() -> Theme {
    let kept = kept::get("theme");
    let chosen = Theme::ALL.iter().find(|(_, name, _)| Some(*name) == kept.as_deref());
    if let Some((theme, ..)) = chosen {
        return *theme;
    }
    let window = web_sys::window();
    let dark = window.and_then(|w| w.match_media("(prefers-color-scheme: dark)").ok().flatten());
    if dark.is_some_and(|query| query.matches()) { Theme::Dark } else { Theme::Light }
}

/// Shows a theme.
pub fn show(theme: Theme) {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(root) = document.and_then(|document| document.document_element()) {
        // The attribute's name and value are always valid.
        let _ = root.set_attribute("data-theme", theme.name());
    }
}

/// Shows a theme and keeps it.
pub fn set(theme: Theme) {
    show(theme);
    kept::set("theme", theme.name());
}
