//! Plays a `git clone` of the course's own repository by copying the course's files.

use base::path::base_name;
use i18n::t;

use super::Student;
use super::file_search::{locations, trimmed};
use crate::check::actions::Step;
use crate::check::player::Player;
use crate::commands;
use crate::files::{Files, is_markdown};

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
        if !is_own_address(address, later_steps, files) {
            return false;
        }

        let target = operands.next().filter(|word| word.starts_with(|c: char| !"-&;".contains(c)));
        let folder = target.copied().unwrap_or(base_name(address));
        for path in files.paths().iter().filter(|path| !is_markdown(path)) {
            player.save(&format!("{folder}/{path}"), &files.read(path).unwrap_or_default());
        }

        self.notes.push(t!("course-check-own-clone", address));
        true
    }
}

/// Returns whether a repository's address is that of the course itself.
fn is_own_address(address: &str, later_steps: &[Step], files: &dyn Files) -> bool {
    let name = base_name(address);
    let is_in_course = |path: &str| {
        let path = path.strip_prefix(name).unwrap_or(path);
        !is_markdown(path) && !locations(trimmed(path), files).is_empty()
    };

    let mut commands = later_steps.iter().filter_map(Step::command);
    let uses_course_file = commands.any(|command| match commands::words(command)[..] {
        ["cd", folder] => folder.starts_with(name) && is_in_course(folder),
        _ => commands::applied_path(command).is_some_and(is_in_course),
    });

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
    uses_course_file || pages.any(names_course)
}
