//! `helm repo` and `helm search`, and the charts of repositories.
//!
//! Known deviations:
//! - The only charts in OCI registries are the [`stand_ins`].
//! - There are no credentials, and Artifact Hub can't be searched.
//! - A chart's digest and provenance aren't checked.

use api::Json;
use base::{Str, Url, bytes};
use helm::repository::{self, URL};
use helm::semver::Version;
use helm::stand_in::{Repository, StandIn};
use helm::{Chart, Files, archive};
use kubectl::ChartRepository;
use kubectl::cx::Cx;
use kubectl::failure::{Result, fail, fail_with, not_simulated};
use kubectl::flags::Args;
use kubectl::json_ext::{JsonExt, scalar};
use kubectl::report::ErrorKind;

use super::{Outcome, plain, print, print_table, stand_ins, unknown_choice, word};

/// A version of a chart in a repository.
struct IndexEntry {
    name: String,
    version: String,
    app_version: String,
    description: String,
    source: ChartSource,
}

enum ChartSource {
    BuiltIn(Files),
    Url(String),
}

pub fn repo(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let name = word(args, 1);
    let added = cx.home.repositories.clone();

    match word(args, 0) {
        "add" if args.words.len() < 3 => fail("\"helm repo add\" requires 2 arguments"),
        "add" => add(cx, name, word(args, 2), args.is("force-update")),
        "list" | "ls" if added.is_empty() && !args.has("output") => {
            cx.eprint("no repositories to show\n");
            Ok(Outcome::Done)
        }
        "list" | "ls" => {
            let row = |added: ChartRepository| vec![added.name.into(), added.url.into()];
            let rows: Vec<_> = added.into_iter().map(row).collect();
            print_table(cx, args, &["NAME", "URL"], &rows)
        }
        "remove" | "rm" if named(cx, name).is_none() => {
            fail(format!("no repo named {name:?} found"))
        }
        "remove" | "rm" => {
            cx.home.repositories.retain(|known| known.name != name);
            print(cx, &format!("{name:?} has been removed from your repositories\n"))
        }
        "update" | "up" if added.is_empty() => fail_with(
            ErrorKind::MissingRepository,
            "no repositories found. You must add one before updating",
        ),
        "update" | "up" => update(cx, &added),
        _ => unknown_choice(args),
    }
}

/// Downloads the index of each added repository again.
fn update(cx: &mut Cx<'_>, added: &[ChartRepository]) -> Result<Outcome> {
    cx.print("Hang tight while we grab the latest from your chart repositories...\n");
    for (index, ChartRepository { name, url, .. }) in added.iter().enumerate() {
        cx.home.repositories[index] = load(cx, name, url)?;
        cx.print(&format!("...Successfully got an update from the {name:?} chart repository\n"));
    }
    print(cx, "Update Complete. ⎈Happy Helming!⎈\n")
}

fn add(cx: &mut Cx<'_>, name: &str, url: &str, is_forced: bool) -> Result<Outcome> {
    match named(cx, name).filter(|_| !is_forced) {
        Some(known) if known.url == url.trim_end_matches('/') => {
            let skipping = "already exists with the same configuration, skipping";
            print(cx, &format!("{name:?} {skipping}\n"))
        }
        Some(_) => fail(format!(
            "repository name ({name}) already exists, please specify a different name"
        )),
        None if is_registry(url) && stand_ins::at(cx, url).is_some() => fail(format!(
            "looks like {url:?} is not a valid chart repository or cannot be reached: an OCI \
             registry has no index. Install from it directly, with `helm install NAME {url}/CHART`"
        )),
        None => {
            let repository = load(cx, name, url)?;
            warn_of_stand_ins(cx, &repository);
            cx.home.repositories.retain(|known| known.name != name);
            cx.home.repositories.push(repository);
            print(cx, &format!("{name:?} has been added to your repositories\n"))
        }
    }
}

/// Returns the repository that `helm repo add` has added under a name.
fn named(cx: &Cx<'_>, name: &str) -> Option<ChartRepository> {
    cx.home.repositories.iter().find(|known| known.name == name).cloned()
}

fn is_registry(url: &str) -> bool {
    Url::parse(url).scheme == Some("oci")
}

/// Returns the stand-ins that answer for a repository. An old run may have its real index instead.
fn stand_ins_of(repository: &ChartRepository) -> Option<Repository> {
    if !repository.index.is_empty() {
        return None;
    }
    Repository::at(&repository.url)
}

fn warn_of_stand_ins(cx: &mut Cx<'_>, repository: &ChartRepository) {
    if let Some(charts) = stand_ins_of(repository) {
        cx.warn(&format!("The simulator {}.", stand_ins::contents(charts, &repository.url)));
    }
}

/// Downloads a repository's index, unless the simulator has charts of its own for it.
fn load(cx: &mut Cx<'_>, name: &str, url: &str) -> Result<ChartRepository> {
    let url = url.trim_end_matches('/');
    let mut repository = ChartRepository { name: name.into(), url: url.into(), index: Str::new() };
    if url == URL || stand_ins::at(cx, url).is_some() {
        return Ok(repository);
    }

    repository.index = download(cx, &format!("{url}/index.yaml")).or_else(|failure| {
        fail(format!("can't reach {url}: {}\nThe built-in repository is {URL}", failure.message()))
    })?;
    if let Err(failure) = entries(&repository) {
        return fail(format!("{url} is not a valid chart repository: {}", failure.message()));
    }
    Ok(repository)
}

fn download(cx: &mut Cx<'_>, url: &str) -> Result<Str> {
    if is_registry(url) {
        // `helm repo add` quotes the message in an error of its own.
        let note =
            format!("the simulator can't download from OCI registries; {}", stand_ins::ADVICE);
        cx.report_gap_note(&note);
        return not_simulated(note);
    }
    cx.download(url).map_err(plain)
}

/// Returns a repository's charts by name, each with its newest version first.
fn entries(repository: &ChartRepository) -> Result<Vec<IndexEntry>> {
    if repository.url == URL {
        return repository::entries().into_iter().map(built_in_entry).collect();
    }
    if let Some(charts) = stand_ins_of(repository) {
        return Ok(charts.charts().flat_map(stand_in_entries).collect());
    }

    let documents = manifest::parse(&repository.index).unwrap_or_default();
    let charts = documents.first().and_then(|index| index.value.look("entries").as_object());
    let Some(charts) = charts else { return fail("its index.yaml has no entries") };

    let base = format!("{}/", repository.url);
    let mut entries = Vec::new();
    for (name, versions) in charts {
        for chart in versions.items() {
            let Some(url) = chart.list("urls").first().and_then(Json::as_str) else { continue };
            let field = |name| chart.get(name).map(scalar).unwrap_or_default();
            entries.push(IndexEntry {
                name: name.to_string(),
                version: field("version"),
                app_version: field("appVersion"),
                description: field("description"),
                source: ChartSource::Url(Url::parse(&base).join(url)),
            });
        }
    }

    let version = |entry: &IndexEntry| Version::parse(&entry.version).unwrap_or_default();
    base::sort::by(&mut entries, |a, b| {
        a.name.cmp(&b.name).then_with(|| version(b).compare(&version(a)))
    });
    Ok(entries)
}

fn built_in_entry(entry: repository::Entry) -> Result<IndexEntry> {
    let chart = Chart::load(&entry.files).map_err(plain)?;
    Ok(IndexEntry {
        name: entry.name.into(),
        version: entry.version.into(),
        app_version: chart.field("appVersion").into(),
        description: chart.field("description").into(),
        source: ChartSource::BuiltIn(entry.files),
    })
}

fn stand_in_entries(stand_in: StandIn) -> impl Iterator<Item = IndexEntry> {
    let chart = Chart::load(&stand_in.files(None).unwrap_or_default()).unwrap_or_default();
    stand_in.versions().map(move |known| IndexEntry {
        name: stand_in.name.into(),
        version: known.version.into(),
        app_version: known.app_version.into(),
        description: chart.field("description").into(),
        source: ChartSource::Url(format!("{}:{}", stand_in.address(), known.version)),
    })
}

/// Returns whether a chart's version is in a range. Without one, only prereleases aren't.
fn is_in_range(entry: &IndexEntry, range: Option<&str>) -> bool {
    let version = Version::parse(&entry.version).unwrap_or_default();
    version.satisfies(range.unwrap_or(">=0.0.0")) == Ok(true)
}

/// Returns the newest version of a chart that is in a range, from the repository at `url`. As in a
/// chart's dependencies, `@NAME` and `alias:NAME` stand for an added repository.
pub fn find(cx: &mut Cx<'_>, url: &str, name: &str, range: Option<&str>) -> Result<Files> {
    let repository = match url.strip_prefix('@').or(url.strip_prefix("alias:")) {
        Some(alias) => named(cx, alias).ok_or_else(|| {
            plain(format!("repo {alias} not found")).with_kind(ErrorKind::MissingRepository)
        })?,
        None => load(cx, "", url)?,
    };

    if let Some(charts) = stand_ins_of(&repository) {
        return stand_ins::find(charts, &repository.url, name, range);
    }

    let mut entries = entries(&repository)?.into_iter();
    let Some(entry) = entries.find(|entry| entry.name == name && is_in_range(entry, range)) else {
        return fail(format!(
            "chart {name:?}{} not found in {}. Run `helm search repo --versions` to list its charts",
            range.map(|range| format!(" matching {range}")).unwrap_or_default(),
            repository.url
        ));
    };
    match entry.source {
        ChartSource::BuiltIn(files) => Ok(files),
        ChartSource::Url(url) => fetch(cx, &url, None),
    }
}

/// Returns the chart archive at a URL. In a registry, a tag or else `range` selects the version.
pub fn fetch(cx: &mut Cx<'_>, url: &str, range: Option<&str>) -> Result<Files> {
    if is_registry(url)
        && let Some((registry, reference)) = url.rsplit_once('/')
        && let Some(charts) = stand_ins::at(cx, registry)
    {
        return match reference.split_once(':') {
            _ if reference.contains('@') => {
                not_simulated("the simulator knows no chart by its digest; use --version instead")
            }
            Some((_, tag)) if let Some(range) = range.filter(|range| *range != tag) => {
                fail(format!("chart reference and version mismatch: {range} is not {tag}"))
            }
            Some((name, tag)) => stand_ins::find(charts, registry, name, Some(tag)),
            None => stand_ins::find(charts, registry, reference, range),
        };
    }

    let packed =
        download(cx, url).map_err(|why| why.with_prefix(&format!("failed to fetch {url}")))?;
    archive::unpack(&bytes::bytes(&packed)).map_err(plain)
}

pub fn search(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    match word(args, 0) {
        "hub" => {
            return not_simulated(
                "the simulator can't search Artifact Hub. Find the chart's repository at \
                 https://artifacthub.io, and add it with `helm repo add`",
            );
        }
        "repo" if cx.home.repositories.is_empty() => {
            return fail_with(
                ErrorKind::MissingRepository,
                format!(
                    "no repositories configured. Add the built-in one with `helm repo add orrery {URL}`"
                ),
            );
        }
        "repo" => {}
        _ => return unknown_choice(args),
    }

    let keywords = args.words[1..].join(" ").to_lowercase();
    let mut rows = Vec::new();
    for repository in &cx.home.repositories.clone() {
        warn_of_stand_ins(cx, repository);
        let mut entries = entries(repository)?;
        entries.retain(|entry| is_in_range(entry, args.text("version")));
        entries.dedup_by(|a, b| a.name == b.name && !args.is("versions"));

        for IndexEntry { name, version, app_version, description, .. } in entries {
            let name = format!("{}/{name}", repository.name);
            if format!("{name} {description}").to_lowercase().contains(&keywords) {
                rows.push([name, version, app_version, description].map(Json::from).to_vec());
            }
        }
    }

    if rows.is_empty() && !args.has("output") {
        return print(cx, "No results found\n");
    }
    print_table(cx, args, &["NAME", "CHART VERSION", "APP VERSION", "DESCRIPTION"], &rows)
}
