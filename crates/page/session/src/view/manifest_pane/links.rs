//! Puts the ends of pairs on the lines of a manifest.

use editor::{Line, Pair};
use protocol::{Field, Fit, LineChange, ManifestLine};

/// One end of a pair.
pub struct End<'a> {
    path: &'a str,
    partners: &'a [Field],
    pair: &'a Pair,
}

/// Returns the ends that are in one object.
pub fn ends_in<'a>(pairs: &'a [Pair], object: &str) -> Vec<End<'a>> {
    let mut ends = Vec::new();
    for pair in pairs {
        if pair.from.object == object {
            ends.push(End { path: &pair.from.path, partners: &pair.to, pair });
        }
        for field in pair.to.iter().filter(|field| field.object == object) {
            ends.push(End { path: &field.path, partners: std::slice::from_ref(&pair.from), pair });
        }
    }
    ends
}

/// Returns the paths of the lines that show a field. For one that is missing, or inside `{…}`, that is
/// the nearest line around it.
fn showing<'a>(paths: &[&'a str], field: &str) -> Vec<&'a str> {
    let paths = paths.iter().copied().filter(|path| !path.is_empty());
    let mut found: Vec<&str> =
        paths.clone().filter(|path| Field::path_contains(field, path)).collect();
    if found.is_empty() {
        let around = paths.filter(|path| Field::path_contains(path, field));
        found.extend(around.max_by_key(|path| path.len()));
    }
    found
}

/// Returns the lines of a related object that are an end of a pair, or have changed.
pub fn connecting(lines: &[Line], ends: &[End<'_>]) -> Vec<Line> {
    let paths: Vec<&str> = lines.iter().map(|line| line.path.as_str()).collect();
    let mut wanted: Vec<&str> = ends.iter().flat_map(|end| showing(&paths, end.path)).collect();

    // If a label or a key is missing, the others show what there is instead.
    for map in wanted.clone().into_iter().filter(|path| opens_map(path)) {
        wanted.extend(showing(&paths, map));
    }
    editor::excerpt(lines, &|line| {
        line.change.is_some() || (!line.is_continuation && wanted.contains(&line.path.as_str()))
    })
}

/// Returns whether a line opens a selector, labels or data, and so stands for their entries.
fn opens_map(path: &str) -> bool {
    let path = path.to_lowercase();
    path.ends_with("selector") || path.ends_with("labels") || path == "data"
}

/// Gives each line its partners. Only the side of a diff that is in the cluster has any.
pub fn link(lines: &mut [ManifestLine], ends: &[End<'_>], is_preview: bool) {
    let absent = Some(if is_preview { LineChange::Added } else { LineChange::Removed });
    let lines: Vec<_> = lines.iter_mut().filter(|line| line.change != absent).collect();
    let paths: Vec<String> = lines.iter().map(|line| line.path.clone()).collect();
    let paths: Vec<&str> = paths.iter().map(String::as_str).collect();
    let shown: Vec<Vec<&str>> = ends.iter().map(|end| showing(&paths, end.path)).collect();

    for line in lines {
        let is_map = opens_map(&line.path);
        let mut pairs = Vec::new();
        for (end, shown) in ends.iter().zip(&shown) {
            let is_end = shown.contains(&line.path.as_str());
            if is_end || (is_map && Field::path_contains(&line.path, end.path)) {
                line.partners.extend_from_slice(end.partners);
                pairs.push(end.pair);
            }
            if is_end && line.fit != Fit::Differs && end.pair.fit != Fit::Plain {
                line.fit = end.pair.fit;
            }
        }

        // A line has one note, and that of a mismatch matters most.
        let pair = pairs.iter().find(|pair| pair.fit == Fit::Differs).or(pairs.first());
        if let Some(pair) = pair {
            line.about = format!("{} {}", line.about, pair.note).trim().into();
        }
    }
}
