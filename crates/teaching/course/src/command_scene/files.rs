//! Copies the course's files that the slides' commands need into their scene.

use api::Json;
use scenario::{STARTER_BYTES_MAX, STARTER_FILES_MAX, Scene, is_relative_path};

use super::Stage;
use crate::files::{FileIndex, ancestors, has_extension, is_among, is_markdown, join};

/// Files that a command doesn't need just because it names their folder.
const MEDIA: [&str; 9] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "pdf", "mp4", "zip"];

/// Notes which files each press names. Returns them all, then the others in the folders that the
/// presses enter or build on, and last those of the scripts that the lecturer may type.
pub(super) fn needed_files<'a>(
    slides: &mut [Vec<Stage<'a>>],
    typed_scripts: &[&str],
    folder: &str,
    index: &FileIndex<'a>,
) -> Vec<&'a str> {
    let mut search = FileSearch { index, folder: folder.to_owned(), nearby: Vec::new() };
    let mut needed = Vec::new();
    for stage in slides.iter_mut().flatten() {
        stage.files = search.named_by(&stage.press.command);
        needed.extend(&stage.files);
    }
    needed.append(&mut search.nearby);

    for script in typed_scripts {
        search.folder = folder.to_owned();
        needed.extend(search.named_by(script));
    }
    needed.append(&mut search.nearby);

    let mut seen = base::BTreeSet::new();
    needed.retain(|path| seen.insert(*path));
    needed
}

/// Follows commands through a course's folders.
struct FileSearch<'i, 'a> {
    index: &'i FileIndex<'a>,
    /// The working directory.
    folder: String,
    /// The files that no command names, but that one may read.
    nearby: Vec<&'a str>,
}

impl<'a> FileSearch<'_, 'a> {
    /// Returns the files that a command names, by themselves or by their folder.
    fn named_by(&mut self, command: &str) -> Vec<&'a str> {
        let index = self.index;
        let inside = |folder: &str| inputs_in(folder, index);
        let words = command.split(|c: char| c.is_whitespace() || "='\",;<@()".contains(c));

        let mut named = Vec::new();
        let mut previous = "";
        for word in words.filter(|word| !word.is_empty()) {
            let before = std::mem::replace(&mut previous, word);
            if word.starts_with('/') {
                continue;
            }
            let Some(path) = join(&self.folder, word) else { continue };

            if before == "cd" {
                self.nearby.extend(inside(&path));
                self.folder = path;
            } else if let Ok(position) =
                index.paths().binary_search_by(|known| (*known).cmp(path.as_str()))
            {
                named.push(index.paths()[position]);
            } else if is_among(before, "-f --filename") && index.has_folder(&path) {
                named.extend(inside(&path));
            } else if is_among(before, "-k --kustomize kustomize") {
                named.extend(inside(&path));
                // An overlay usually builds on `../base` or `../../base`.
                self.nearby.extend(ancestors(&path).take(2).flat_map(&inside));
            } else if let Some((prefix, _)) = path.split_once('*') {
                self.nearby.extend(inside(crate::files::parent(prefix)));
            } else {
                self.nearby.extend(inside(&path));
            }
        }
        named
    }
}

/// Returns the files below a folder that a command might read.
fn inputs_in<'a>(folder: &str, index: &FileIndex<'a>) -> Vec<&'a str> {
    let paths = index.below(folder).iter().copied();
    let is_hidden = |path: &str| path.split('/').any(|part| part.starts_with('.'));
    let inputs =
        paths.filter(|path| !is_markdown(path) && !has_extension(path, &MEDIA) && !is_hidden(path));
    inputs.take(STARTER_FILES_MAX + 1).collect()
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
