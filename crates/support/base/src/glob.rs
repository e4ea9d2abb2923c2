//! Glob patterns: those of the POSIX shell, simpler ones, and the dialects of Helm and Docker.

use crate::posix_regex::{CLASSES, regex_literal};

/// The characters that are special in a pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wildcards {
    /// `*`, `?` and `[…]`, as in the shell. A backslash escapes the next character.
    Posix,
    /// Only `*`.
    Star,
    /// Only a `*` at the end of the pattern.
    TrailingStar,
}

/// Returns whether all of `text` matches a POSIX pattern. A wildcard matches slashes too.
pub fn matches(pattern: &str, text: &str) -> bool {
    matches_with(Wildcards::Posix, pattern, text)
}

/// Returns whether all of `text` matches a pattern with the given wildcards.
pub fn matches_with(wildcards: Wildcards, mut pattern: &str, mut text: &str) -> bool {
    // Only the last `*` ever has to match more, so there is one place to go back to.
    let mut pattern_after_star = None;
    let mut text_after_star = text.chars();

    loop {
        let mut characters = text.chars();
        match (Element::split(pattern, wildcards), characters.next()) {
            (None, None) | (Some((Element::Star, "")), _) => return true,
            (Some((Element::Star, rest)), _) => {
                pattern = rest;
                pattern_after_star = Some(rest);
                text_after_star = text.chars();
            }
            (Some((element, rest)), Some(character)) if element.matches(character) => {
                pattern = rest;
                text = characters.as_str();
            }
            (Some(_), None) => return false,
            (_, Some(_)) => {
                let Some(rest) = pattern_after_star else { return false };
                text_after_star.next();
                pattern = rest;
                text = text_after_star.as_str();
            }
        }
    }
}

/// Matches a path against a POSIX pattern, segment by segment. A `**` segment matches any number of
/// directories.
pub fn matches_path(pattern: &str, path: &str) -> bool {
    let patterns: Vec<&str> = pattern.split('/').collect();
    let names: Vec<&str> = path.split('/').collect();
    matches_segments(&patterns, &names)
}

fn matches_segments(patterns: &[&str], names: &[&str]) -> bool {
    match (patterns, names) {
        (["**"], _) => true,
        (["**", rest @ ..], _) => {
            (0..names.len()).any(|skipped| matches_segments(rest, &names[skipped..]))
        }
        ([pattern, patterns @ ..], [name, names @ ..]) => {
            matches(pattern, name) && matches_segments(patterns, names)
        }
        _ => patterns.is_empty() && names.is_empty(),
    }
}

/// A part of a pattern. Each matches one character, except for `*`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Element<'a> {
    /// `*`, which matches any text.
    Star,
    /// `?`, which matches any character.
    Any,
    /// An ordinary or escaped character.
    Literal(char),
    /// A bracket expression.
    Set {
        /// The ranges, classes and single characters between the brackets.
        members: &'a str,
        /// Whether the expression starts with `!` or `^`.
        is_negated: bool,
    },
}

impl<'a> Element<'a> {
    /// Returns the first element of a pattern, and the rest of the pattern.
    pub fn split(pattern: &'a str, wildcards: Wildcards) -> Option<(Element<'a>, &'a str)> {
        let mut characters = pattern.chars();
        let first = characters.next()?;
        let rest = characters.as_str();

        let element = match (first, wildcards) {
            ('*', Wildcards::Posix | Wildcards::Star) => Element::Star,
            ('*', Wildcards::TrailingStar) if rest.is_empty() => Element::Star,
            ('?', Wildcards::Posix) => Element::Any,
            ('\\', Wildcards::Posix) => Element::Literal(characters.next().unwrap_or(first)),
            ('[', Wildcards::Posix) => {
                return Element::split_set(rest).or(Some((Element::Literal(first), rest)));
            }
            _ => Element::Literal(first),
        };
        Some((element, characters.as_str()))
    }

    /// Reads a bracket expression from after its `[`. Returns `None` if it isn't closed.
    fn split_set(pattern: &'a str) -> Option<(Element<'a>, &'a str)> {
        let is_negated = pattern.starts_with(['!', '^']);
        let inside = &pattern[usize::from(is_negated)..];

        // A `]` is a member in the first place, and a class such as `[:digit:]` has its own.
        let ends_class =
            |at: usize| inside[..at].strip_suffix(':').is_some_and(|before| before.contains(':'));
        let (end, _) = inside.match_indices(']').find(|(at, _)| *at > 0 && !ends_class(*at))?;
        Some((Element::Set { members: &inside[..end], is_negated }, &inside[end + 1..]))
    }

    /// Returns whether the element matches a character.
    pub fn matches(self, character: char) -> bool {
        match self {
            Element::Star | Element::Any => true,
            Element::Literal(literal) => literal == character,
            Element::Set { members, is_negated } => set_contains(members, character) != is_negated,
        }
    }
}

/// Returns whether the inside of a bracket expression includes a character.
fn set_contains(members: &str, character: char) -> bool {
    let mut rest = members.chars();
    while let Some(first) = rest.next() {
        let class = rest.as_str().strip_prefix(':').filter(|_| first == '[');
        let mut ahead = rest.clone();

        let is_member = if let Some((name, after)) = class.and_then(|text| text.split_once(']')) {
            rest = after.chars();
            name.strip_suffix(':').is_some_and(|name| class_contains(name, character))
        } else if first == '\\' {
            rest.next().unwrap_or(first) == character
        } else if let (Some('-'), Some(last)) = (ahead.next(), ahead.next()) {
            rest = ahead;
            (first..=last).contains(&character)
        } else {
            first == character
        };

        if is_member {
            return true;
        }
    }
    false
}

fn class_contains(name: &str, character: char) -> bool {
    let Some((_, ranges)) = CLASSES.iter().find(|(known, _)| *known == name) else { return false };
    ranges.iter().any(|&(first, last)| (first..=last).contains(&character))
}

/// Escapes `text` so that it matches only itself as a POSIX pattern.
pub fn escape(text: &str) -> String {
    let mut pattern = String::with_capacity(text.len());
    for character in text.chars() {
        if "*?[]\\".contains(character) {
            pattern.push('\\');
        }
        pattern.push(character);
    }
    pattern
}

/// Removes the escapes from a POSIX pattern.
pub fn unescape(pattern: &str) -> String {
    let mut text = String::with_capacity(pattern.len());
    let mut characters = pattern.chars();
    while let Some(character) = characters.next() {
        let escaped = if character == '\\' { characters.next() } else { None };
        text.push(escaped.unwrap_or(character));
    }
    text
}

/// Returns whether a POSIX pattern has an unescaped wildcard.
pub fn has_wildcard(pattern: &str) -> bool {
    let mut characters = pattern.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' => drop(characters.next()),
            '*' | '?' => return true,
            '[' if characters.as_str().contains(']') => return true,
            _ => {}
        }
    }
    false
}

/// A dialect of globs for paths, in which `*` and `?` stop at slashes and `**` doesn't.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// Matches a whole path. `{a,b}` is a choice, and `[!a]` is a negated set.
    Helm,
    /// Matches a path and everything below it. `**/` also matches no directory.
    Docker,
}

/// Translates a glob to a regular expression in Go's syntax. The result is invalid if the glob is.
pub fn to_regex(dialect: Dialect, pattern: &str) -> String {
    let mut regex = String::from("^");
    let mut characters = pattern.chars().peekable();
    let mut open_braces = 0;

    while let Some(character) = characters.next() {
        open_braces += i32::from(character == '{') - i32::from(character == '}');
        match (character, dialect) {
            ('*', _) if characters.next_if_eq(&'*').is_some() => {
                let is_optional =
                    dialect == Dialect::Docker && characters.next_if_eq(&'/').is_some();
                regex += if is_optional { "(?:.*/)?" } else { ".*" };
            }
            ('*', _) => regex += "[^/]*",
            ('?', _) => regex += "[^/]",
            ('\\', _) => regex.extend(characters.next().map(regex_literal)),

            ('{', Dialect::Helm) => regex += "(?:",
            ('}', Dialect::Helm) => regex.push(')'),
            (',', Dialect::Helm) if open_braces > 0 => regex.push('|'),
            ('[', Dialect::Helm) if characters.next_if_eq(&'!').is_some() => regex += "[^",
            ('.' | '+' | '(' | ')' | '|' | '$', Dialect::Helm) => regex.extend(['\\', character]),

            (_, Dialect::Helm) | ('[' | ']' | '-' | '^', Dialect::Docker) => regex.push(character),
            (_, Dialect::Docker) => regex += &regex_literal(character),
        }
    }

    match dialect {
        Dialect::Helm => regex + "$",
        Dialect::Docker => regex + "(?:/|$)",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_glob_patterns() {
        for (pattern, text, expected) in [
            ("*.html", "index.html", true),
            ("a*b*c", "aXbYbZc", true),
            ("[a-c]?", "bz", true),
            ("[!a]", "a", false),
            ("*", "", true),
            ("web-0", "web-1", false),
            ("\\*", "x", false),
            ("[[:digit:]]*", "7up", true),
            ("[]é]", "é", true),
            ("[a", "[a", true),
        ] {
            assert_eq!(matches(pattern, text), expected, "{pattern} {text}");
        }
    }

    #[test]
    fn simpler_patterns_take_other_wildcards_literally() {
        assert!(matches_with(Wildcards::Star, "drop *[0]*", "drop ports[0].name"));
        assert!(!matches_with(Wildcards::Star, "a?", "ab"));
        assert!(matches_with(Wildcards::TrailingStar, "/api/*", "/api/"));
        assert!(!matches_with(Wildcards::TrailingStar, "*.html", "index.html"));
    }

    #[test]
    fn globs_match_by_directory() {
        assert!(matches_path("*", "a.txt") && !matches_path("*", "dir/a.txt"));
        assert!(matches_path("**", "dir/a.txt") && matches_path("**/*.txt", "a.txt"));
        assert!(matches_path("app*/**/*.json", "app1/x/y/a.json"));
        assert!(!matches_path("app*/*.json", "app1/x/a.json"));
    }

    #[test]
    fn dialects_differ_in_braces_and_double_stars() {
        assert_eq!(to_regex(Dialect::Helm, "**/{a,b}.?"), r"^.*/(?:a|b)\.[^/]$");
        assert_eq!(to_regex(Dialect::Docker, "**/{a,b}.?"), r"^(?:.*/)?\{a,b\}\.[^/](?:/|$)");
    }
}
