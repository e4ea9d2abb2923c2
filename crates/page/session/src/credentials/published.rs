//! Checks the files that the command line turns into a link or a site, as the page checks its exports.

use base::{Duration, Instant};
use cluster::Cluster;
use course::Files;
use course::site::Listing;
use protocol::LinkContents;
use scenario::credentials::counts_by_name;
use scenario::{Origin, Replayer, Scenario, Scene};

use super::inventory::Inventory;

/// How long the last command may take to write a Secret.
const TAIL: Duration = Duration::secs(10);

/// Returns a warning about the likely credentials in a link to the file at `path`, if it has any.
pub fn link_warning(path: &str, origin: &Origin) -> Option<String> {
    let mut inventory = Inventory::default();
    inventory.add_origin(origin);
    if let Some(cluster) = play(&origin.file()) {
        inventory.add_cluster(&cluster);
    }
    warning(path, &inventory.finish())
}

/// Returns a warning for each of a site's files and scenes that has likely credentials.
pub fn course_warnings(listing: &Listing) -> Vec<String> {
    // These are about the files that count by their names.
    let mut warnings = listing.warnings();

    let files: &dyn Files = listing.texts();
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
        let last = scene.steps.len() - 1;
        (log, _) = scenario::within_scene_limits(|| scene.log_through(last))?.ok()?;
    }
    let timeline = scenario.timeline.iter().map(|event| Instant::START + event.at);
    let end = timeline.chain(log.iter().map(|entry| entry.at)).max()? + TAIL;

    scenario::within_scene_limits(|| {
        let mut replayer = Replayer::default();
        let mut cluster = replayer.start(&scenario).ok()?;
        for entry in log {
            replayer.issue(entry, &mut cluster);
        }
        cluster.run_until(end.max(cluster.now()));
        Some(cluster)
    })?
}
