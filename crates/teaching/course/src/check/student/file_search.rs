//! Supplies a file that `lookup` couldn't: from the text, from a solution, or as the likeliest of several.

use base::path::base_name;
use base::words::shell_quote;
use i18n::t;

use super::{Student, replace_word};
use crate::check::actions::Action;
use crate::check::player::Player;
use crate::check::wording::has_name;
use crate::commands;
use crate::files::{Files, is_yaml, parent, stem};
use crate::lookup::{is_in_solution, location, trimmed};

impl Student {
    /// Supplies a missing file from the text, from a solution or from another folder of the course.
    pub(super) fn find_file(
        &mut self,
        command: &str,
        path: &str,
        files: &dyn Files,
        player: &mut Player,
    ) -> Option<String> {
        let operand = command.split([' ', '=']).find(|word| trimmed(word) == trimmed(path))?;
        let mut candidates = locations(operand, files);
        if candidates.is_empty() && (command.starts_with("cd ") || operand.starts_with("~/")) {
            // The path may start with the folder that the student has cloned the course to.
            let inside = trimmed(operand).split_once('/');
            candidates = inside.map(|(_, path)| locations(path, files)).unwrap_or_default();
        }

        // The page's own manifest is what the student has. A solution may be that of a later lab.
        let is_manifest = |action: &Action| matches!(action, Action::Show(_));
        let is_named = |text: &String| is_yaml(operand) && has_name(text, stem(operand));
        let is_beside_page = candidates.iter().any(|path| parent(path) == parent(&self.chapter));
        if let Some(text) = self.next_manifest.take().filter(|it| is_named(it) && !is_beside_page) {
            self.unused.push(Action::Show(text));
            candidates.clear();
        } else if is_yaml(operand) && self.unused.iter().any(is_manifest) {
            candidates.retain(|path| !is_in_solution(path));
        }

        if let Some(found) = self.closest(&candidates, player) {
            self.notes.push(t!("course-check-found-file", name = operand, path = found));
            return Some(replace_word(command, operand, &player.course_path(&found)));
        }

        let index = self.unused.iter().rposition(is_manifest).filter(|_| is_yaml(operand))?;
        if let Action::Show(text) = self.unused.remove(index) {
            player.save(operand, &text);
            self.notes.push(t!("course-check-saved-manifest", name = operand));
        }
        Some(command.into())
    }

    /// Replaces a file that the student has to complete with the course's solution.
    pub(super) fn use_solution(
        &mut self,
        name: &str,
        files: &dyn Files,
        player: &mut Player,
    ) -> bool {
        let mut solutions = locations(base_name(name), files);
        solutions.retain(|path| is_in_solution(path));
        let Some(path) = self.closest(&solutions, player) else { return false };

        player.save(name, &files.read(&path).unwrap_or_default());
        self.notes.push(t!("course-check-found-file", name, path));
        true
    }

    /// Changes to the folder that a `cd` in a sentence names, wherever the course has it.
    pub fn enter_folder(&mut self, command: &str, files: &dyn Files, player: &mut Player) {
        let ["cd", folder] = commands::words(command)[..] else { return };
        let Some(found) = self.closest(&locations(folder, files), player) else { return };

        let target = player.course_path(&found);
        if !player.is_in_shell() && player.cluster().terminal_path(".") != target {
            self.run_first(&format!("cd {}", shell_quote(&target)), player);
        }
    }

    /// Returns the path that is nearest to the working directory, or else most like the chapter's.
    /// Returns `None` if two are equally good.
    fn closest(&self, paths: &[String], player: &Player) -> Option<String> {
        let directory = player.cluster().terminal_path(".");
        let chapter_words = path_words(&self.chapter);
        let nearness = |path: &&String| {
            let absolute = player.course_path(path);
            let shared = absolute.split('/').zip(directory.split('/')).take_while(|(a, b)| a == b);
            let words = path_words(parent(path));
            (shared.count(), words.iter().filter(|word| chapter_words.contains(word)).count())
        };

        let best = paths.iter().max_by_key(nearness)?;
        let rivals = paths.iter().filter(|path| nearness(path) == nearness(&best));
        (rivals.count() == 1).then(|| best.clone())
    }
}

/// Returns the files and folders of the course whose paths end with a relative path.
fn locations(relative: &str, files: &dyn Files) -> Vec<String> {
    let found = files.paths().iter().filter_map(|path| location(relative, path));
    let mut found: Vec<String> = found.map(String::from).collect();
    found.dedup();
    found
}

/// Returns the words and numbers of a path, in which `004` is the same as `4`.
fn path_words(path: &str) -> Vec<String> {
    let words = path.split(|c: char| !c.is_alphanumeric());
    words.map(|word| word.trim_start_matches('0').to_lowercase()).collect()
}
