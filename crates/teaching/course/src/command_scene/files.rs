//! Copies the course's files that the slides' commands need into their scene.

use api::Json;
use scenario::{STARTER_BYTES_MAX, STARTER_FILES_MAX, Scene, is_relative_path};

use super::Stage;
use crate::files::{FileIndex, ancestors, has_extension, is_among, is_markdown, join};

/// Files that a command doesn't need just because it names their folder.
const MEDIA: [&str; 9] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "pdf", "mp4", "zip"];

/// Notes which files each command names. Returns them all, and then the others in the folders that the
/// commands enter or build on.
pub(super) fn needed_files<'a>(
    slides: &mut [Vec<Stage<'a>>],
    folder: &str,
    index: &FileIndex<'a>,
) -> Vec<&'a str> {
    let inside = |folder: &str| {
        let paths = index.below(folder).iter().copied();
        let is_hidden = |path: &str| path.split('/').any(|part| part.starts_with('.'));
        let inputs = paths
            .filter(|path| !is_markdown(path) && !has_extension(path, &MEDIA) && !is_hidden(path));
        inputs.take(STARTER_FILES_MAX + 1).collect::<Vec<&'a str>>()
    };

    let mut folder = folder.to_owned();
    let mut named: Vec<&'a str> = Vec::new();
    let mut nearby: Vec<&'a str> = Vec::new();
    for stage in slides.iter_mut().flatten() {
        let words =
            stage.press.command.split(|c: char| c.is_whitespace() || "='\",;<@()".contains(c));
        let mut previous = "";
        for word in words.filter(|word| !word.is_empty()) {
            let before = std::mem::replace(&mut previous, word);
            if word.starts_with('/') {
                continue;
            }
            let Some(path) = join(&folder, word) else { continue };

            if before == "cd" {
                nearby.extend(inside(&path));
                folder = path;
            } else if let Ok(position) =
                index.paths().binary_search_by(|known| (*known).cmp(path.as_str()))
            {
                stage.files.push(index.paths()[position]);
            } else if is_among(before, "-f --filename") && index.has_folder(&path) {
                stage.files.extend(inside(&path));
            } else if is_among(before, "-k --kustomize kustomize") {
                stage.files.extend(inside(&path));
                // An overlay usually builds on `../base` or `../../base`.
                nearby.extend(ancestors(&path).take(2).flat_map(&inside));
            } else if let Some((prefix, _)) = path.split_once('*') {
                nearby.extend(inside(crate::files::parent(prefix)));
            } else {
                nearby.extend(inside(&path));
            }
        }
        named.extend(&stage.files);
    }

    let mut seen = base::BTreeSet::new();
    named.into_iter().chain(nearby).filter(|path| seen.insert(*path)).collect()
}

/// Adds as many files to a scene as it can hold, and returns their paths.
pub(super) fn copy_files<'a>(
    paths: &[&'a str],
    home: &str,
    index: &FileIndex<'_>,
    scene: &mut Json,
) -> Vec<&'a str> {
    let present = scene.get("files").map_or(0, |files| files.fields().len());
    let mut bytes_left = Scene::BYTES_MAX / 2;
    let mut copied = Vec::new();
    for &path in paths.iter().take(STARTER_FILES_MAX.saturating_sub(present)) {
        if let Some(name) = below(home, path).filter(|name| is_relative_path(name))
            && let Some(text) = index.require(path)
            && text.len() <= STARTER_BYTES_MAX.min(bytes_left)
        {
            bytes_left -= text.len();
            scene.entry("files").set(name, text);
            copied.push(path);
        }
    }
    copied
}

/// Returns a path relative to a folder that contains it.
pub(super) fn below<'a>(folder: &str, path: &'a str) -> Option<&'a str> {
    if folder.is_empty() { Some(path) } else { path.strip_prefix(folder)?.strip_prefix('/') }
}
