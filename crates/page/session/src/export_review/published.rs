//! Checks the files that the command line turns into a link or a site, as the page checks its exports.

use base::{Duration, Instant};
use cluster::Cluster;
use course::Files;
use protocol::LinkContents;
use scenario::credentials::counts_by_name;
use scenario::{Origin, Scenario, Scene};

use super::inventory::Inventory;

/// How long the last command may take to write a Secret.
const TAIL: Duration = Duration::secs(10);
/// The simulator events after which a file isn't played any further.
const EVENTS_MAX: u64 = 1_000_000;

/// Returns a warning about the likely credentials in a link to the file at `path`, if it has any.
pub fn link_warning(path: &str, origin: &Origin) -> Option<String> {
    let mut inventory = Inventory::default();
    inventory.add_origin(origin);
    if let Some(cluster) = play(&origin.file()) {
        inventory.add_cluster(&cluster);
    }
    warning(path, &inventory.finish())
}

/// Returns a warning for each of a course's texts and scenes that has likely credentials. The site's
/// [listing](course::site::Listing::warnings) warns about the files that count by their names.
pub fn course_warnings(files: &dyn Files) -> Vec<String> {
    let mut warnings = Vec::new();
    for (path, text) in course::guide::scene_texts(files, &course::outline(files)) {
        // A scene file is one of the texts below. Chapters can also contain scenes.
        if course::may_be_markdown(&path) {
            warnings.extend(link_warning(&path, &Origin::File(text.into())));
        }
    }

    for path in files.paths() {
        let text = files.read(path).unwrap_or_default();
        if scenario::is_scenario(&text) && !course::may_be_markdown(path) {
            warnings.extend(link_warning(path, &Origin::File(text.into())));
        } else if !counts_by_name(path, &text) {
            let mut inventory = Inventory::default();
            inventory.add_file(path, &text);
            warnings.extend(warning(path, &inventory.finish()));
        }
    }
    warnings
}

fn warning(path: &str, contents: &LinkContents) -> Option<String> {
    if contents.credentials.is_empty() {
        return None;
    }

    let mut warning =
        format!("warning: {path} has likely credentials, which every recipient can read:");
    for place in &contents.credentials {
        warning += &match contents.positions.iter().find(|(file, _)| file == place) {
            Some((_, position)) => format!("\n  {place} ({position})"),
            None => format!("\n  {place}"),
        };
    }
    Some(warning)
}

/// Runs a file's timeline and its scene, if it has commands and can be played. The check treats the
/// commands that haven't run like those of a stored run.
fn play(text: &str) -> Option<Cluster> {
    let scenario = Scenario::parse(text).ok()?;
    let mut log = Vec::new();
    if scenario::is_scene(text) {
        let scene = Scene::parse(text).ok()?.timed().ok()?;
        log = scene.log_before(scene.steps.len());
    }
    let timeline = scenario.timeline.iter().map(|event| Instant::START + event.at);
    let end = timeline.chain(log.iter().map(|entry| entry.at)).max()? + TAIL;

    let mut cluster = Cluster::new(scenario.config());
    cluster.apply_start(&scenario.manifests).ok()?;
    for entry in log {
        advance(&mut cluster, entry.at)?;
        cluster.command(entry.command);
    }
    advance(&mut cluster, end)?;
    Some(cluster)
}

/// Runs a cluster until a time, without keeping its output. Returns `None` at the limit on events.
fn advance(cluster: &mut Cluster, until: Instant) -> Option<()> {
    while cluster.step_before(until) {
        cluster.take_printed();
        if cluster.events_done() > EVENTS_MAX {
            return None;
        }
    }
    cluster.run_until(until.max(cluster.now()));
    Some(())
}
