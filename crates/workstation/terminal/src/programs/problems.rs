//! `problems`, which asks the host application to print its Problems list.
//!
//! The list depends on the interface language, the lesson's step and the exam's lock, and a run must not
//! depend on any of those. So the list never enters the run: no pipe, file or exit code can carry it.

use base::Duration;
use shell::ProgramAction;

use super::{Launch, failed};
use crate::workstation::ProblemsFormat;

const USAGE: &str = "Usage: problems [--json]\n";
const DESCRIPTION: &str = "Lists what is failing in the cluster, with each cause and its impact.\n";
const NOT_A_TERMINAL: &str = "problems: the list can't be piped or redirected. Run `problems` alone, \
    or save the run and pass it to `orrery problems FILE`.\n";

/// Runs `problems`, unless the user has a script of that name.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    if launch.has_directory() || launch.is_on_path() {
        return None;
    }

    let arguments: Vec<&str> = launch.ask.words[1..].iter().map(String::as_str).collect();
    let format = match arguments[..] {
        [] => ProblemsFormat::Text,
        ["--json"] => ProblemsFormat::Json,
        ["-h" | "--help"] => {
            return Some(ProgramAction::success(Duration::ZERO, format!("{USAGE}{DESCRIPTION}")));
        }
        _ => return Some(failed(USAGE.into(), 2)),
    };

    let Some(terminal) = launch.ask.process.terminal.filter(|_| launch.ask.tty) else {
        return Some(failed(NOT_A_TERMINAL.into(), 1));
    };
    launch.cluster.workstation_mut().request_problems(terminal as usize, format);
    Some(ProgramAction::success(Duration::ZERO, String::new()))
}
