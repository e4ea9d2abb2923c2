//! `help` and `clear`.

use kubectl::Call;
use kubectl::commands::{self, Outcome};
use kubectl::cx::Cx;
use kubectl::failure::Result;

use super::{HelpLine, PROGRAMS};

const SHELL_TOOLS: &str =
    "cat, ls, grep, awk, sed, sort, jq, yq, openssl, watch, for, while, $( ), | and >";

/// Prints the terminal's programs, and then kubectl's commands.
pub(super) fn help(cx: &mut Cx<'_>, _: &Call) -> Result<Outcome> {
    cx.print(&help_text());
    commands::overview(cx)
}

pub(super) fn help_text() -> String {
    let mut text =
        String::from("This terminal is connected to the simulated cluster. You can run:\n\n");
    for HelpLine { usage, summary } in PROGRAMS.iter().filter_map(|program| program.help) {
        text += &format!("  {usage:16}  {summary}\n");
    }
    text + &format!("  {SHELL_TOOLS} as in any shell\n\n")
}

/// Clears the screen.
pub(super) fn clear(cx: &mut Cx<'_>, _: &Call) -> Result<Outcome> {
    cx.clear();
    Ok(Outcome::Done)
}
