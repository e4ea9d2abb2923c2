//! The built-in chart repository and the starter chart, from `content/data/charts.txt`.

use crate::Files;

/// The address of the built-in repository.
pub const URL: &str = "https://charts.orrery.example";

/// Returns each chart's heading, such as `redis 1.0.0`, with its files. A chart starts from the
/// files of the one that its heading names after `from`.
fn all() -> Vec<(&'static str, Files)> {
    let mut charts: Vec<(&str, Files)> = Vec::new();
    for section in assets::text("charts.txt").split("\n##### ").skip(1) {
        let mut parts = section.split("\n=== ");
        let heading = parts.next().unwrap_or_default();
        let (heading, base) = heading.split_once(" from ").unwrap_or((heading, ""));
        let base = charts.iter().find(|(known, _)| *known == base);
        let mut files = base.map(|(_, files)| files.clone()).unwrap_or_default();
        for (path, text) in parts.filter_map(|part| part.split_once('\n')) {
            files.insert(path.into(), format!("{}\n", text.trim_end()).into());
        }
        charts.push((heading, files));
    }
    charts
}

fn named(mut files: Files, name: &str) -> Files {
    files.values_mut().for_each(|text| *text = text.replace("<CHARTNAME>", name).into());
    files
}

/// Returns the files that `helm create` writes.
pub fn starter(name: &str) -> Files {
    named(all().into_iter().next().map(|(_, files)| files).unwrap_or_default(), name)
}

/// A version of a chart in the repository.
pub struct Entry {
    /// The chart's name.
    pub name: &'static str,
    /// The chart's version.
    pub version: &'static str,
    /// The chart's files.
    pub files: Files,
}

/// Returns the repository's charts by name, each with its newest version first.
pub fn entries() -> Vec<Entry> {
    let entry = |(heading, files): (&'static str, Files)| {
        let (name, version) = heading.split_once(' ')?;
        Some(Entry { name, version, files: named(files, name) })
    };
    let mut entries: Vec<Entry> = all().into_iter().rev().filter_map(entry).collect();
    base::sort::by_key(&mut entries, |entry| entry.name);
    entries
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Chart, Options, Values, render};

    #[test]
    fn every_chart_renders_and_has_the_version_of_its_heading() {
        for Entry { name, version, files } in entries() {
            let chart = Chart::load(&files).unwrap();
            assert_eq!((chart.name(), chart.field("version")), (name, version));
            let rendered = render(&chart, &Values::default(), &Options::new("a")).unwrap();
            assert!(!rendered.manifests.is_empty(), "{name}");
        }
        assert_eq!(Chart::load(&starter("garden")).unwrap().name(), "garden");
    }
}
