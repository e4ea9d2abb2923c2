//! Key ranges.
//!
//! Upstream: `client/v3/op.go` in etcd.

use base::Str;

/// A half-open range of keys in bytewise order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Range {
    /// The first key of the range.
    pub start: Str,
    /// The upper bound of the range.
    pub end: End,
}

/// The upper bound of a [`Range`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum End {
    /// The range contains only the start key.
    Single,
    /// The range ends before this key.
    Before(Str),
    /// The range has no upper bound.
    Unbounded,
}

impl Range {
    /// Returns the range that contains only `key`.
    pub fn key(key: impl Into<Str>) -> Range {
        Range { start: key.into(), end: End::Single }
    }

    /// Returns the range of keys that start with `prefix`.
    pub fn prefix(prefix: impl Into<Str>) -> Range {
        let start = prefix.into();
        let end = match prefix_end(&start) {
            Some(end) => End::Before(end),
            None => End::Unbounded,
        };
        Range { start, end }
    }

    /// Returns the range `start..end`, which is empty unless `end` is greater than `start`.
    pub fn between(start: impl Into<Str>, end: impl Into<Str>) -> Range {
        Range { start: start.into(), end: End::Before(end.into()) }
    }

    /// Returns the range `start..`.
    pub fn from(start: impl Into<Str>) -> Range {
        Range { start: start.into(), end: End::Unbounded }
    }

    /// Returns the range of all keys.
    pub fn all() -> Range {
        Range { start: Str::new(), end: End::Unbounded }
    }

    /// Returns `true` if `key` is in the range.
    pub fn contains(&self, key: &str) -> bool {
        match &self.end {
            End::Single => *key == *self.start,
            End::Before(end) => *self.start <= *key && *key < **end,
            End::Unbounded => *self.start <= *key,
        }
    }

    /// Returns the exclusive upper bound, or `None` if the range is unbounded.
    pub(crate) fn upper(&self) -> Option<Str> {
        match &self.end {
            // A key's immediate successor is the same key with a zero byte appended.
            End::Single => Some(Str::from(format!("{}\0", self.start))),
            End::Before(end) => Some(end.clone()),
            End::Unbounded => None,
        }
    }
}

/// Returns the smallest string that is greater than every string starting with `prefix`.
///
/// UTF-8 sorts by code point, so it is enough to increment the last character that can be
/// incremented.
fn prefix_end(prefix: &str) -> Option<Str> {
    let mut head = prefix;
    while let Some(last) = head.chars().next_back() {
        head = &head[..head.len() - last.len_utf8()];
        let next = (last..=char::MAX).nth(1);
        if let Some(next) = next {
            return Some(Str::from(format!("{head}{next}")));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{End, Range};
    use base::Str;

    fn check(prefix: &str, end: Option<&str>) {
        let expected = end.map_or(End::Unbounded, |end| End::Before(Str::from(end)));
        assert_eq!(Range::prefix(prefix).end, expected, "{prefix:?}");
    }

    #[test]
    fn prefix_end_increments_the_last_character() {
        check("/registry/pods/", Some("/registry/pods0"));
        check("a", Some("b"));
    }

    #[test]
    fn prefix_end_drops_maximal_characters() {
        check("a\u{10ffff}", Some("b"));
        check("\u{10ffff}", None);
        check("", None);
    }

    #[test]
    fn prefix_end_skips_surrogates() {
        check("\u{d7ff}", Some("\u{e000}"));
    }

    #[test]
    fn a_single_key_contains_only_itself() {
        let range = Range::key("a");
        assert!(range.contains("a") && !range.contains("a\0") && !range.contains(""));
    }
}
