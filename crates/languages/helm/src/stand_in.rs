//! Orrery's own charts that answer for those in well-known repositories and OCI registries, from
//! `content/charts/stand-ins/`.
//!
//! A stand-in's `Chart.yaml` has the address of the real chart, so it's still recognized after
//! `helm pull`, and as a subchart.

mod notice;
#[cfg(test)]
mod tests;

pub use notice::Notice;
pub(crate) use notice::Observation;

use crate::repository::{fill_in, named, read_chart};
use crate::semver::Version;
use crate::{Chart, Files, text};

/// The folder of `content/charts/` that has a folder for each repository.
const FOLDER: &str = "stand-ins/";
/// The annotation in `Chart.yaml` with the address of the real chart.
const ANNOTATION: &str = "orrery.dev/stand-in-for";

/// A repository or an OCI registry, some of whose charts have stand-ins.
#[derive(Clone, Copy, Debug)]
pub struct Repository {
    /// Its folder in `content/charts/`, with a trailing slash.
    folder: &'static str,
    /// Its addresses, one per line. The first is the registry.
    addresses: &'static str,
}

impl Repository {
    fn all() -> impl Iterator<Item = Repository> {
        assets::folder("charts").filter_map(|(path, addresses)| {
            let folder = path.strip_suffix("addresses.txt")?;
            folder.starts_with(FOLDER).then_some(Repository { folder, addresses })
        })
    }

    /// Returns the repository at an `https://` or `oci://` address.
    pub fn at(url: &str) -> Option<Repository> {
        let url = url.trim_end_matches('/');
        Repository::all().find(|known| known.addresses.lines().any(|address| address == url))
    }

    /// Returns its stand-ins, sorted by name.
    pub fn charts(self) -> impl Iterator<Item = StandIn> {
        assets::folder("charts").filter_map(move |(path, versions)| {
            let name = path.strip_prefix(self.folder)?.strip_suffix("/.versions")?;
            Some(StandIn { name, repository: self, versions })
        })
    }

    /// Returns the stand-in for one of its charts.
    pub fn chart(self, name: &str) -> Option<StandIn> {
        self.charts().find(|chart| chart.name == name)
    }
}

/// The stand-in for all versions of a chart.
#[derive(Clone, Copy, Debug)]
pub struct StandIn {
    /// The chart's name.
    pub name: &'static str,
    repository: Repository,
    /// The text of its `.versions`.
    versions: &'static str,
}

/// A version that the real chart is known to have.
#[derive(Clone, Copy, Debug)]
pub struct KnownVersion {
    /// The chart's version.
    pub version: &'static str,
    /// Its `appVersion`.
    pub app_version: &'static str,
    /// The default tag of its image.
    tag: &'static str,
}

impl KnownVersion {
    fn parsed(&self) -> Version {
        Version::parse(self.version).unwrap_or_default()
    }
}

impl StandIn {
    /// Returns the stand-in that a chart is a copy of, if any.
    fn of(chart: &Chart) -> Option<StandIn> {
        let address = text(chart.metadata.get("annotations")?, ANNOTATION);
        let (url, name) = address.rsplit_once('/')?;
        Repository::at(url)?.chart(name)
    }

    /// Returns the `oci://` address of the real chart.
    pub fn address(self) -> String {
        format!("{}/{}", self.repository.addresses.lines().next().unwrap_or_default(), self.name)
    }

    /// Returns the known versions, newest first.
    pub fn versions(self) -> impl DoubleEndedIterator<Item = KnownVersion> {
        self.versions.lines().filter_map(|line| {
            let mut words = line.split(' ');
            let version = words.next()?;
            let app_version = words.next()?;
            Some(KnownVersion { version, app_version, tag: words.next().unwrap_or(app_version) })
        })
    }

    /// Returns the chart's files in the newest known version that is in a range.
    ///
    /// Only some versions are known. If none of those is in the range, the version that the range
    /// names is assumed to exist, unless its major version is newer than all of them.
    pub fn files(self, range: Option<&str>) -> Option<Files> {
        let range = range.unwrap_or("*");
        let is_in_range = |version: &Version| version.satisfies(range) == Ok(true);
        if let Some(known) = self.versions().find(|known| is_in_range(&known.parsed())) {
            return Some(self.files_like(known, known.version));
        }

        let assumed = Version::first_in(range).filter(is_in_range)?;
        let mut oldest_first = self.versions().rev();
        let closest = oldest_first.find(|known| known.parsed().numbers[0] >= assumed.numbers[0])?;
        Some(self.files_like(closest, &assumed.to_string()))
    }

    /// Returns the files of a known version, under a version number that may be another one.
    fn files_like(self, known: KnownVersion, version: &str) -> Files {
        let folder = format!("{}{}", self.repository.folder, self.name);
        let mut files = named(read_chart(&folder), self.name);
        files.remove(".versions");
        fill_in(&mut files, "<ADDRESS>", &self.address());
        fill_in(&mut files, "<VERSION>", version);
        fill_in(&mut files, "<APPVERSION>", known.app_version);
        fill_in(&mut files, "<TAG>", known.tag);

        // A published chart contains its dependencies.
        let chart = Chart::load(&files).unwrap_or_default();
        for dependency in chart.dependencies() {
            let name = text(dependency, "name");
            let subchart = self.repository.chart(name).and_then(|subchart| subchart.files(None));
            for (path, content) in subchart.unwrap_or_default().iter() {
                files.insert(format!("charts/{name}/{path}").into(), content.clone());
            }
        }
        files
    }
}

/// Returns the sentences that say that a chart is a stand-in, if it is one.
pub fn introduction(chart: &Chart) -> Option<String> {
    let stand_in = StandIn::of(chart)?;
    let mut message = format!(
        "The chart {} is Orrery's stand-in for {}. The real chart has more values and objects, and \
         its templates differ between versions.",
        chart.name(),
        stand_in.address()
    );

    let version = chart.field("version");
    if !stand_in.versions().any(|known| known.version == version) {
        message += &format!(
            " The simulator assumes that version {version} exists, with the app version {}.",
            chart.field("appVersion")
        );
    }
    Some(message)
}
