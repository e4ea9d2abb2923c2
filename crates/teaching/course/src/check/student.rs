//! Does what any student would do between the commands of a text, without having to think.
//!
//! That is filling in the name of a Pod, setting a variable from the setup page, or finding a file
//! in another folder. Each such step is reported as an assumption, and as help that the Run buttons don't give.

mod file_search;
mod git_clone;
mod placeholders;
mod recovery;
mod variables;

use base::BTreeMap;
use i18n::t;

use super::actions::Action;
use super::player::Player;
use crate::commands::{self, Interaction};
use crate::files::Files;
pub(super) use placeholders::is_blank;
pub(super) use variables::lacks_variable;

/// What a student remembers of the course and the current chapter.
#[derive(Default)]
pub(super) struct Student {
    /// The command that sets each variable (`$NAME`) or alias, anywhere in the course.
    definitions: BTreeMap<String, String>,
    /// The path of the current chapter.
    pub chapter: String,
    /// The unnamed manifests and the commands in sentences that the chapter has had so far.
    pub unused: Vec<Action>,
    /// The unnamed manifest right after the current command.
    pub next_manifest: Option<String>,
    /// What was done since the caller last emptied this list.
    pub notes: Vec<String>,
}

impl Student {
    pub fn new(files: &dyn Files) -> Student {
        let mut student = Student::default();
        student.remember_course(files);
        student
    }

    /// Runs a command that the text leaves out, and notes that.
    fn run_first(&mut self, command: &str, player: &mut Player) {
        player.begin_section();
        player.run(command, None);
        self.notes.push(t!("course-check-ran-first", command));
    }
}

/// A command that is ready to be entered.
pub(super) struct Line {
    pub text: String,
    pub interaction: Option<Interaction>,
}

impl Line {
    pub fn new(text: &str) -> Line {
        Line { text: text.into(), interaction: commands::interaction(text) }
    }
}

/// Replaces a word of a command, but not where it's part of a longer one, as `app` is of `apply`.
fn replace_word(command: &str, word: &str, value: &str) -> String {
    let is_in_word = |c: char| c.is_alphanumeric() || "-_.".contains(c);
    let mut replaced = String::new();
    let mut end = 0;

    for (start, _) in command.match_indices(word) {
        let after = &command[start + word.len()..];
        if !command[..start].ends_with(is_in_word) && !after.starts_with(is_in_word) {
            replaced.extend([&command[end..start], value]);
            end = start + word.len();
        }
    }
    replaced + &command[end..]
}
