//! Which tags of an image exist, and patterns that select tags.

use base::Str;
use base::glob::{self, Wildcards};
use base::words::edit_distance;

use crate::names;

/// Which tags of an image exist.
#[derive(Clone, Debug, PartialEq)]
pub enum Tags {
    /// Any tag is accepted.
    Any,
    /// Versions up to this major and minor number, plus common named tags such as `latest`.
    UpTo(u32, u32),
    /// Only the tags that match one of these patterns.
    Only(Vec<Str>),
}

impl Tags {
    /// Returns whether a tag exists. An empty one, as in a reference by digest, does.
    pub fn has(&self, tag: &str) -> bool {
        match self {
            _ if tag.is_empty() => true,
            Tags::Any => true,
            Tags::Only(patterns) => patterns.iter().any(|pattern| matches(pattern, tag)),
            Tags::UpTo(major, minor) => {
                let mut parts = tag.split('-');
                let first = parts.next().unwrap_or_default();
                let starts_well = match major_and_minor(first) {
                    Some(version) => version <= (*major, *minor),
                    None => names::has("tagWords", without_version(first)),
                };
                starts_well && !parts.any(is_misspelled)
            }
        }
    }

    /// Returns a part of a tag, such as `new` in `1.27-new`, that [`Tags::has`] accepts without knowing it.
    ///
    /// An image that accepts any tag has its own naming scheme, so only a likely typo counts there.
    pub fn unknown_variant<'t>(&self, tag: &'t str) -> Option<&'t str> {
        let mut variants = tag.split('-').skip(1).map(without_version);
        match self {
            Tags::UpTo(..) => {
                variants.find(|word| !word.is_empty() && !names::has("tagWords", word))
            }
            Tags::Any => variants.find(|word| is_misspelled(word)),
            Tags::Only(_) => None,
        }
    }
}

/// Returns whether a variant, such as `alpine3.20`, is one typo away from a common one. Images have
/// too many variants to reject all that aren't listed.
fn is_misspelled(variant: &str) -> bool {
    let word = without_version(variant);
    let is_near = |known: &str| known.len() >= 4 && edit_distance(known, word) == 1;
    !names::has("tagWords", word) && names::list("tagWords").any(is_near)
}

fn without_version(word: &str) -> &str {
    word.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.')
}

/// Returns whether a tag matches a pattern: a tag, a prefix with `*`, `*part*`, or `>=` and a version. A tag
/// without a version, such as `latest`, counts as the newest, and `8.5` as the newest patch of 8.5.
pub fn matches(pattern: &str, tag: &str) -> bool {
    let minimum = pattern.strip_prefix(">=").map(str::trim);
    match minimum.and_then(|oldest| Some((major_and_minor(oldest)?, patch(oldest).unwrap_or(0)))) {
        Some(oldest) => major_and_minor(tag)
            .is_none_or(|version| (version, patch(tag).unwrap_or(u32::MAX)) >= oldest),
        None => match pattern.strip_circumfix('*', '*') {
            Some(part) => tag.contains(part),
            None => matches_wildcard(pattern, tag),
        },
    }
}

/// Returns whether `text` equals a pattern, in which a trailing `*` stands for any suffix.
pub fn matches_wildcard(pattern: &str, text: &str) -> bool {
    glob::matches_with(Wildcards::TrailingStar, pattern, text)
}

/// Returns the version in a tag (`1.27` for `v1.27-alpine`), or an empty string.
pub fn version(tag: &str) -> &str {
    let tag = tag.strip_prefix('v').unwrap_or(tag);
    let end = tag.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(tag.len());
    &tag[..end]
}

/// Returns the version in a tag with three numbers (`1.27.0` for `1.27-alpine`), or an empty string.
pub fn semver(tag: &str) -> String {
    match version(tag) {
        "" => String::new(),
        short => short.to_owned() + &".0".repeat(2usize.saturating_sub(short.matches('.').count())),
    }
}

fn major_and_minor(tag: &str) -> Option<(u32, u32)> {
    let version = Some(version(tag)).filter(|version| !version.is_empty())?;
    let mut numbers = version.split('.').map(|number| number.parse().unwrap_or(0));
    Some((numbers.next()?, numbers.next().unwrap_or(0)))
}

fn patch(tag: &str) -> Option<u32> {
    version(tag).split('.').nth(2)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(pattern: &str, matching: &str, others: &str) {
        for tag in matching.split(' ') {
            assert!(matches(pattern, tag), "{tag}");
        }
        for tag in others.split(' ') {
            assert!(!matches(pattern, tag), "{tag}");
        }
    }

    #[test]
    fn patterns_select_tags() {
        check("v2", "v2", "v20 v2.1 latest");
        check("*fpm*", "fpm 8.3-fpm-alpine", "8.3 apache");
        check("21.*", "21.04 21.04.01", "21 22.04");
        check(">=18", "18 18.1-alpine v19 latest alpine", "17.6 9.6-alpine");
        check(">=8.5.50", "8.5.50 8.5.100-jre8 8.5 9.0.1", "8.5.49 8.5.5 8.0");
    }
}
