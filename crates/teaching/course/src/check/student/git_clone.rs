//! Plays a `git clone` of the course's own repository by copying the course's files.

use base::path::base_name;
use i18n::t;

use super::Student;
use crate::check::actions::Step;
use crate::check::player::Player;
use crate::commands;
use crate::files::{FileIndex, Files, is_markdown, join};

impl Student {
    /// Copies the course to where a command would clone it. Returns false for any other command.
    pub fn clone_course(
        &mut self,
        command: &str,
        later_steps: &[Step],
        files: &dyn Files,
        player: &mut Player,
    ) -> bool {
        let words = commands::words(command);
        let ["git", "clone", arguments @ ..] = &words[..] else { return false };

        let mut operands = arguments.iter().skip_while(|word| !word.contains(':'));
        let Some(url) = operands.next() else { return false };
        let address = url.trim_end_matches('/').trim_end_matches(".git");
        let target = operands.next().filter(|word| word.starts_with(|c: char| !"-&;".contains(c)));
        let folder = target.copied().unwrap_or(base_name(address));

        let lines = [command].into_iter().chain(later_steps.iter().filter_map(Step::command));
        let is_own = match first_path_in(folder, lines) {
            Some(path) => has_path(&FileIndex::new(files), &path),
            None => is_own_address(address, files),
        };
        if !is_own {
            return false;
        }

        for path in files.paths().iter().filter(|path| !is_markdown(path)) {
            player.save(&format!("{folder}/{path}"), &files.read(path).unwrap_or_default());
        }

        self.notes.push(t!("course-check-own-clone", address));
        true
    }
}

/// Returns the first path inside a clone that the commands change to or apply.
fn first_path_in<'a>(clone: &str, lines: impl Iterator<Item = &'a str>) -> Option<String> {
    let prefix = join("", clone)? + "/";
    let mut directory = String::new();
    for command in lines.flat_map(|line| line.split("&&")) {
        let path = if let ["cd", folder] = commands::words(command)[..] {
            directory = join(&directory, folder)?;
            Some(directory.clone())
        } else {
            commands::applied_path(command).and_then(|path| join(&directory, path))
        };

        if let Some((_, inside)) = path.unwrap_or_default().split_once(&prefix) {
            return Some(inside.into());
        }
    }
    None
}

fn has_path(index: &FileIndex<'_>, path: &str) -> bool {
    !path.is_empty() && !is_markdown(path) && (index.has_file(path) || index.has_folder(path))
}

/// Returns whether the course's files give a repository's address as their own.
fn is_own_address(address: &str, files: &dyn Files) -> bool {
    let name = base_name(address);
    let index = FileIndex::new(files);
    let is_in_course = |path: &str| has_path(&index, path.trim_end_matches('/'));

    // A site's configuration has the address, and links to the repository have paths of the course.
    let repository = address.rsplit(['/', ':']).nth(1).map(|owner| format!("{owner}/{name}"));
    let repository = repository.unwrap_or(address.into());
    let names_course = |path: &String| {
        let text = files.read(path).unwrap_or_default();
        text.split(&repository).skip(1).any(|rest| {
            let link = rest.split(|c: char| c.is_whitespace() || ")\"'#".contains(c)).next();
            let target = link.unwrap_or_default().splitn(4, '/').nth(3);
            !is_markdown(path) || target.is_some_and(is_in_course)
        })
    };

    let mut pages = files.paths().iter().filter(|path| is_markdown(path) || !path.contains('/'));
    pages.any(names_course)
}
