//! A presentation: bookmarks in a run that are shown one after another.

use protocol::{Micros, View};

use crate::kit::display::minutes;
use crate::platform::storage;
use crate::runs::location;
pub use protocol::SceneBookmark as Bookmark;

/// The maximum number of bookmarks.
const BOOKMARKS_MAX: usize = 60;
/// The maximum length of a bookmark's name, in characters.
const NAME_MAX: usize = 80;
/// Where earlier releases stored the bookmarks, with the URL fragment that they belong to.
const STORAGE_KEY: &str = "tour";
/// JavaScript's numbers, in which a time reaches the worker, are exact below this.
const TIME_LIMIT: Micros = 1 << 53;
/// The URL fragment prefix of a presentation link.
const LINK_PREFIX: &str = "#tour/";

/// The bookmarks of a presentation and the current position in them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// The bookmarks, in chronological order.
    pub bookmarks: Vec<Bookmark>,
    /// The index of the current bookmark. `None` before the first and after the last.
    pub at: Option<usize>,
}

impl Presentation {
    /// Returns the current bookmark.
    pub fn now(&self) -> Option<&Bookmark> {
        self.bookmarks.get(self.at?)
    }

    /// Adds a bookmark, replacing any at the same branch and time.
    pub fn add(&mut self, bookmark: Bookmark) {
        self.bookmarks.retain(|other| (other.branch, other.at) != (bookmark.branch, bookmark.at));
        if self.bookmarks.len() < BOOKMARKS_MAX {
            let place = self.bookmarks.partition_point(|other| other.at <= bookmark.at);
            self.bookmarks.insert(place, bookmark);
        }
        self.at = None;
    }

    /// Returns the name for a new bookmark, with its time if a bookmark at another time has it too.
    pub fn distinct_name(&self, name: String, at: Micros) -> String {
        if self.bookmarks.iter().any(|other| other.name == name && other.at != at) {
            format!("{name} ({})", minutes(at))
        } else {
            name
        }
    }

    /// Returns the index of the next bookmark, or the previous one if `back`. `None` means the
    /// present.
    pub fn next(&self, back: bool) -> Option<usize> {
        let next = match self.at {
            None if back => self.bookmarks.len().checked_sub(1),
            None => Some(0),
            Some(at) if back => at.checked_sub(1),
            Some(at) => Some(at + 1),
        };
        next.filter(|at| *at < self.bookmarks.len())
    }

    /// Encodes the bookmarks for a URL, including only those for which `is_included` returns true (the
    /// ones on the shared branch).
    pub fn write(&self, is_included: impl Fn(&Bookmark) -> bool) -> String {
        let bookmarks = self.bookmarks.iter().filter(|bookmark| is_included(bookmark));
        bookmarks.map(encode).collect::<Vec<_>>().join(",")
    }

    /// Parses the output of [`Presentation::write`], skipping invalid bookmarks.
    pub fn read(text: &str) -> Presentation {
        let mut presentation = Presentation::default();
        for bookmark in text.split(',').take(BOOKMARKS_MAX).filter_map(decode) {
            presentation.add(bookmark);
        }
        presentation
    }

    /// Returns the bookmarks of all branches, as they are saved with the run.
    pub fn save(&self) -> Vec<(u32, String)> {
        let bookmarks = self.bookmarks.iter();
        bookmarks.map(|bookmark| (bookmark.branch, self.write(|other| other == bookmark))).collect()
    }

    /// Reverses [`Presentation::save`].
    pub fn restore(saved: &[(u32, String)]) -> Presentation {
        let mut presentation = Presentation::default();
        for (branch, text) in saved {
            for bookmark in Presentation::read(text).bookmarks {
                presentation.add(Bookmark { branch: *branch, ..bookmark });
            }
        }
        presentation
    }

    /// Loads the bookmarks that an earlier release saved for the URL, or else those encoded in it.
    pub fn load() -> Presentation {
        let hash = location::hash();
        let saved = storage::get(STORAGE_KEY).and_then(|entry| storage::value_for(&hash, &entry));
        saved.map_or_else(|| Presentation::of_link(&hash), |text| Presentation::read(&text))
    }

    /// Returns the bookmarks in a URL fragment. Only a presentation link has any.
    pub fn of_link(fragment: &str) -> Presentation {
        split(fragment).map(|(bookmarks, _)| Presentation::read(bookmarks)).unwrap_or_default()
    }
}

/// Splits a presentation link's fragment into the encoded bookmarks and the run's share link.
pub fn split(hash: &str) -> Option<(&str, &str)> {
    hash.strip_prefix(LINK_PREFIX)?.split_once('/')
}

/// Builds a presentation link's fragment from encoded bookmarks and a share link.
pub fn join(presentation: &str, fragment: &str) -> String {
    format!("{LINK_PREFIX}{presentation}/{}", fragment.trim_start_matches('#'))
}

/// Writes a bookmark as `time.diagram.focus.name`.
fn encode(bookmark: &Bookmark) -> String {
    let focus = escape(bookmark.focus.as_deref().unwrap_or_default());
    format!("{}.{}.{focus}.{}", bookmark.at, bookmark.view.row().name, escape(&bookmark.name))
}

fn decode(text: &str) -> Option<Bookmark> {
    let mut parts = text.split('.');
    Some(Bookmark {
        branch: 0,
        at: parts.next()?.parse().ok().filter(|at| *at < TIME_LIMIT)?,
        view: View::named(parts.next()?)?,
        focus: Some(unescape(parts.next()?)?).filter(|focus| !focus.is_empty()),
        name: unescape(parts.next()?)?.chars().take(NAME_MAX).collect(),
    })
}

/// Encodes text for a URL: spaces become `_`, and anything but letters, digits and `-` is
/// percent-encoded.
fn escape(text: &str) -> String {
    let byte = |byte: u8| match byte {
        b' ' => "_".to_owned(),
        b'-' => "-".to_owned(),
        byte if byte.is_ascii_alphanumeric() => char::from(byte).to_string(),
        byte => format!("%{byte:02X}"),
    };
    text.bytes().map(byte).collect()
}

fn unescape(text: &str) -> Option<String> {
    let mut bytes = Vec::new();
    let mut rest = text.as_bytes();
    while let [first, after @ ..] = rest {
        rest = after;
        bytes.push(match first {
            b'_' => b' ',
            b'%' => {
                let (digits, after) = rest.split_at_checked(2)?;
                rest = after;
                u8::from_str_radix(std::str::from_utf8(digits).ok()?, 16).ok()?
            }
            byte => *byte,
        });
    }
    String::from_utf8(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bookmark(at: Micros, name: &str) -> Bookmark {
        Bookmark {
            branch: 0,
            at,
            view: View::Service,
            focus: Some("service/a/b".into()),
            name: name.into(),
        }
    }

    fn presentation(names: &[&str]) -> Presentation {
        let mut presentation = Presentation::default();
        for (at, name) in (1..).zip(names) {
            presentation.add(bookmark(at * 10, name));
        }
        presentation
    }

    #[test]
    fn a_repeated_name_gets_its_time() {
        let presentation = presentation(&["scale web"]);
        let name = |name: &str, at| presentation.distinct_name(name.into(), at);

        assert_eq!(name("scale web", 65_000_000), "scale web (1:05)");
        assert_eq!(name("scale web", 10), "scale web");
        assert_eq!(name("drain node-1", 65_000_000), "drain node-1");
    }

    #[test]
    fn bookmarks_round_trip_through_a_url() {
        let presentation = presentation(&["The node dies", "<b>100 %, ä/_.</b>", ""]);
        let text = presentation.write(|_| true);
        assert!(text.bytes().all(|b| b.is_ascii_alphanumeric() || b"%_-.,".contains(&b)), "{text}");
        assert_eq!(Presentation::read(&text), presentation);
        let link = join(&text, "#13.abc.x");
        assert_eq!(split(&link), Some((&*text, "13.abc.x")));
        assert_eq!(split("#13.abc.x"), None);
        assert_eq!(Presentation::read("x,1.none..a,1.pod.%Z.a,5.pod..ok").bookmarks.len(), 1);
    }

    #[test]
    fn steps_through_bookmarks_then_to_the_present() {
        let mut presentation = presentation(&["a", "b"]);
        let mut way = Vec::new();
        for back in [false, false, false, true, true, true] {
            presentation.at = presentation.next(back);
            way.push(presentation.now().map_or("now", |bookmark| &bookmark.name).to_owned());
        }
        assert_eq!(way, ["a", "b", "now", "b", "a", "now"]);
        assert_eq!(Presentation::default().next(false), None);
    }

    #[test]
    fn bookmarks_are_sorted_and_unique_by_time() {
        let mut presentation = presentation(&["a", "b"]);
        presentation.add(bookmark(15, "between"));
        presentation.add(bookmark(20, "instead"));
        let names: Vec<&str> =
            presentation.bookmarks.iter().map(|bookmark| &*bookmark.name).collect();
        assert_eq!(names, ["a", "between", "instead"]);
    }
}
