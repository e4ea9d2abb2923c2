//! Prints hints for programs that the terminal lacks.

use kubectl::commands::Outcome;
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result};
use kubectl::report::ErrorKind;
use runtime::resolve::tools::is_unsimulated;
use shell::ProgramAction;

use super::Launch;

/// Returns whether a program has a hint.
pub(super) fn knows(name: &str) -> bool {
    advice(name).is_some()
}

fn advice(name: &str) -> Option<&'static str> {
    let rows = assets::text("elsewhere.txt").lines().filter_map(|line| line.split_once('\t'));
    rows.into_iter().find(|(names, _)| names.split(' ').any(|known| known == name)).map(|row| row.1)
}

/// Returns the error for a package that can't be installed, or for one of its programs.
pub(super) fn package_message(name: &str) -> String {
    message(name, advice(name).or_else(|| advice("apt")).unwrap_or_default())
}

/// Fails for a tool such as `mkfifo`, which a real machine has and the shell doesn't implement, unless
/// the user has a script of that name.
pub(super) fn reject_standard_tool(launch: &Launch<'_, '_>) -> Option<ProgramAction> {
    let name = launch.name;
    let is_lacking = is_unsimulated(name) && !launch.has_directory() && !launch.is_on_path();
    is_lacking.then(|| {
        ProgramAction::not_simulated(format!("{name}: this program isn't simulated\n"), 127)
    })
}

fn message(name: &str, advice: &str) -> String {
    format!("{name} is not available in this terminal: {advice}\n")
}

pub(super) fn run(cx: &mut Cx<'_>, name: &str) -> Result<Outcome> {
    let (kind, text) = match advice(name) {
        Some(advice) => (ErrorKind::UnavailableProgram, message(name, advice)),
        None => {
            // A phone's keyboard and a word processor both capitalize the first letter of a line.
            let lowercase = name.to_ascii_lowercase();
            let hint = if super::exists(&lowercase) {
                format!("names are case-sensitive, so try `{lowercase}`")
            } else {
                "try `help`".into()
            };
            (
                ErrorKind::UnknownProgram(name.into()),
                format!("sh: {name}: command not found; {hint}\n"),
            )
        }
    };
    cx.print_error(&Failure::Raw(text).with_kind(kind));
    Err(Failure::Code(127))
}
