//! Handles programs that the terminal lacks: editors open the browser's editor, and other tools
//! print a hint.

use super::Outcome;
use crate::cx::Cx;
use crate::failure::{Failure, Result};

const EDITORS: &[&str] = &["vi", "vim", "nvim", "nano", "emacs", "code", "notepad"];

/// Returns whether a program is an editor or has a hint.
pub(super) fn knows(name: &str) -> bool {
    EDITORS.contains(&name) || advice(name).is_some()
}

fn advice(name: &str) -> Option<&'static str> {
    let rows = assets::text("elsewhere.txt").lines().filter_map(|line| line.split_once('\t'));
    rows.into_iter().find(|(names, _)| names.split(' ').any(|known| known == name)).map(|row| row.1)
}

pub(super) fn run(cx: &mut Cx<'_>, name: &str, words: &[String]) -> Result<Outcome> {
    if EDITORS.contains(&name) {
        let Some(file) = words.iter().rev().find(|word| !word.starts_with('-')) else {
            return Err(Failure::Raw(format!("{name}: specify a file to open in the editor")));
        };
        let text = cx.server.file(file).unwrap_or_default();
        cx.eprint(&format!(
            "{file} is open in the editor. Your next command will see the changes.\n"
        ));
        cx.out.edit = Some((file.clone(), text));
        return Ok(Outcome::Done);
    }
    let text = match advice(name) {
        Some(advice) => format!("{name} is not available in this terminal: {advice}\n"),
        None => format!("sh: {name}: command not found; try `help`\n"),
    };
    cx.eprint(&text);
    Err(Failure::Code(127))
}
