//! The built-in chart repository and the starter chart, from `content/charts/`.

use base::Str;

use crate::Files;

/// The address of the built-in repository.
pub const URL: &str = "https://charts.orrery.example";

/// Returns the files in a chart's folder, on top of those of the folder that its `.base` names. A
/// file whose name ends with `+` continues the base's file.
pub(crate) fn read_chart(folder: &str) -> Files {
    let chart_files = || {
        assets::folder("charts")
            .filter_map(|(path, text)| Some((path.strip_prefix(folder)?.strip_prefix('/')?, text)))
    };

    let base = chart_files().find(|(path, _)| *path == ".base");
    let mut files = base.map(|(_, base)| read_chart(base.trim())).unwrap_or_default();
    for (path, text) in chart_files().filter(|(path, _)| *path != ".base") {
        match path.strip_suffix('+') {
            Some(path) => {
                let start = files.get(path).map_or("", Str::as_str);
                let whole = format!("{start}{text}");
                files.insert(path.into(), whole.into())
            }
            None => files.insert(path.into(), text.into()),
        };
    }
    files
}

/// Replaces a placeholder in all files.
pub(crate) fn fill_in(files: &mut Files, placeholder: &str, value: &str) {
    files.values_mut().for_each(|text| *text = text.replace(placeholder, value).into());
}

pub(crate) fn named(mut files: Files, name: &str) -> Files {
    fill_in(&mut files, "<CHARTNAME>", name);
    files
}

/// Returns the files that `helm create` writes.
pub fn starter(name: &str) -> Files {
    named(read_chart("starter"), name)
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
    let mut entries = Vec::new();
    for (path, _) in assets::folder("charts") {
        if let Some((folder, "Chart.yaml")) = path.split_once('/')
            && let Some((name, version)) = folder.rsplit_once('-')
        {
            entries.push(Entry { name, version, files: named(read_chart(folder), name) });
        }
    }

    base::sort::by_key(&mut entries, |entry| {
        let numbers: Vec<u32> = entry.version.split('.').flat_map(str::parse).collect();
        (entry.name, std::cmp::Reverse(numbers))
    });
    entries
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Chart, Options, Values, render};

    #[test]
    fn every_chart_renders_and_has_the_version_of_its_folder() {
        for Entry { name, version, files } in entries() {
            let chart = Chart::load(&files).unwrap();
            assert_eq!((chart.name(), chart.field("version")), (name, version));
            let rendered = render(&chart, &Values::default(), &Options::new("a")).unwrap();
            assert!(!rendered.manifests.is_empty(), "{name}");
        }
        assert_eq!(Chart::load(&starter("garden")).unwrap().name(), "garden");
    }
}
