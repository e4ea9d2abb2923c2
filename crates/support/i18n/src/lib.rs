//! Interface text from [Fluent](https://projectfluent.org) catalogs in `content/locales`.
//!
//! A crate declares its English catalogs once with [`catalog!`] and looks messages up with [`t!`].
//! English is compiled in. Another language is loaded at run time with [`set_translation`], and
//! falls back to English for any message that it lacks.
//!
//! Text that a simulated component writes (events, logs, kubectl output) never comes from here: a
//! run must not depend on the reader's language.

mod bundle;

use std::cell::Cell;
use std::fmt::Display;
use std::sync::OnceLock;

use bundle::Bundle;

/// Declares the calling crate's English catalogs, by file name without `.ftl`. Call it in the crate
/// root. The first argument is the path from the crate's directory to the repository root.
#[macro_export]
macro_rules! catalog {
    ($root:literal, $($file:literal),+ $(,)?) => {
        static CATALOG: $crate::Catalog = $crate::Catalog::new(|| concat!($(
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/", $root, "/content/locales/en/", $file, ".ftl")),
            "\n"
        ),+));
    };
}

/// Formats a message in the current language.
///
/// `t!("id")` returns `&'static str`. `t!("id", name = value, count)` returns a `String`; each
/// argument implements [`Display`], and a bare `count` is short for `count = count`.
#[macro_export]
macro_rules! t {
    ($id:literal) => { $crate::msg!($id).text() };
    ($id:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::msg!($id).format(&[$((stringify!($name), &$crate::t!(@value $name $($value)?))),+])
    };
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
}

/// Names a [`Message`] without formatting it, for constants and tables.
#[macro_export]
#[allow(clippy::crate_in_macro_def)] // The catalog belongs to the calling crate.
macro_rules! msg {
    ($id:literal) => {
        $crate::Message::new(&crate::CATALOG, $id)
    };
}

/// The named arguments of a message.
pub type Args<'a> = [(&'a str, &'a dyn Display)];

/// A message ID and the catalog that holds its English text. Created by [`msg!`].
#[derive(Clone, Copy)]
pub struct Message {
    catalog: &'static Catalog,
    id: &'static str,
}

impl Message {
    #[doc(hidden)]
    pub const fn new(catalog: &'static Catalog, id: &'static str) -> Message {
        Message { catalog, id }
    }

    /// Returns the text of a message that takes no arguments, or its ID if no catalog has it.
    pub fn text(self) -> &'static str {
        self.bundle().text(self.id).unwrap_or(self.id)
    }

    /// Returns the text with `args` filled in, or the ID if no catalog has the message.
    pub fn format(self, args: &Args<'_>) -> String {
        self.bundle().format(self.id, args).unwrap_or_else(|| self.id.to_owned())
    }

    fn bundle(self) -> &'static Bundle {
        let translation = TRANSLATION.get().filter(|bundle| bundle.contains(self.id));
        translation.unwrap_or_else(|| self.catalog.bundle())
    }
}

impl PartialEq for Message {
    fn eq(&self, other: &Message) -> bool {
        self.id == other.id
    }
}

impl Eq for Message {}

impl std::fmt::Debug for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.id)
    }
}

/// The English messages of one crate, parsed on first use. Created by [`catalog!`].
pub struct Catalog {
    /// A function, so that a split wasm binary loads the text only with the code that reads it.
    source: fn() -> &'static str,
    bundle: OnceLock<Bundle>,
}

impl Catalog {
    #[doc(hidden)]
    pub const fn new(source: fn() -> &'static str) -> Catalog {
        Catalog { source, bundle: OnceLock::new() }
    }

    fn bundle(&self) -> &Bundle {
        self.bundle.get_or_init(|| Bundle::parse((self.source)()))
    }
}

thread_local! {
    static TRANSLATION: Cell<Option<&'static Bundle>> = const { Cell::new(None) };
}

/// Switches this thread to the language whose concatenated catalogs are `source`. An empty string
/// switches back to English.
///
/// The catalog is never freed, because [`Message::text`] returns `'static` references into it.
pub fn set_translation(source: &str) {
    let parse = || &*Box::leak(Box::new(Bundle::parse(source.to_owned().leak())));
    TRANSLATION.set((!source.is_empty()).then(parse));
}

#[cfg(test)]
mod tests {
    use super::*;

    static CATALOG: Catalog = Catalog::new(|| "share = Share\nfind = Find\n");

    #[test]
    fn a_translation_falls_back_to_english() {
        let texts = || ["share", "find"].map(|id| Message::new(&CATALOG, id).text());
        set_translation("share = Teilen");
        assert_eq!(texts(), ["Teilen", "Find"]);
        set_translation("");
        assert_eq!(texts(), ["Share", "Find"]);
    }
}
