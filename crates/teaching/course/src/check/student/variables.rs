//! Sets the variables and aliases that a command uses, from their definitions elsewhere in the course.

use super::{Line, Student};
use crate::check::player::Player;
use crate::files::{Files, has_extension, is_markdown};

impl Student {
    /// Sets the variables that a command reads, if the terminal lacks them and the course has them.
    pub fn define_variables(&mut self, command: &str, player: &mut Player) {
        for name in variables(command) {
            if self.definitions.contains_key(&name) && is_unset(&name, player) {
                self.define(&name, command, player);
            }
        }
    }

    /// Runs the definition of a variable or alias that a command needs. Returns whether it could.
    pub(super) fn define(&mut self, name: &str, command: &str, player: &mut Player) -> bool {
        let Some(text) = self.definitions.get(name).filter(|it| *it != command).cloned() else {
            return false;
        };

        let line = self.fill_in(&text, player).unwrap_or_else(|| Line::new(&text));
        let is_complete = line.interaction.is_none();
        if is_complete {
            self.run_first(&line.text, player);
        }
        is_complete
    }

    /// Notes the first definition of each variable and alias in the course's pages and scripts.
    pub(super) fn remember_course(&mut self, files: &dyn Files) {
        for path in files.paths().iter().rev() {
            let is_script = has_extension(path, &["sh", "env"]);
            let text = (is_script || is_markdown(path)).then(|| files.read(path)).flatten();

            // What a script doesn't export is its own.
            for line in text.iter().flat_map(|text| text.lines().rev()) {
                let line = line.trim().trim_start_matches("$ ");
                if line.starts_with("export ") || line.starts_with("alias ") {
                    self.remember(line);
                }
            }
        }
    }

    /// Notes the variable or alias that a command defines, if it does.
    pub fn remember(&mut self, command: &str) {
        let Some((start, _)) = command.split_once('=') else { return };
        let name = match start.split_once(' ') {
            Some(("alias", name)) => name.to_owned(),
            Some(("export", name)) => format!("${name}"),
            None => format!("${start}"),
            Some(_) => return,
        };

        if !command.ends_with('\\') {
            self.definitions.insert(name, command.into());
        }
    }
}

/// Returns whether a command reads a variable that has no value in the terminal.
pub(in crate::check) fn lacks_variable(command: &str, player: &mut Player) -> bool {
    let is_own = |name: &str| {
        command.contains(&format!("{name}=")) || command.contains(&format!("for {name} "))
    };
    !player.is_in_shell()
        && variables(command).iter().any(|name| !is_own(&name[1..]) && is_unset(name, player))
}

/// Returns the variables that the terminal expands in a command, each with its `$`.
fn variables(command: &str) -> Vec<String> {
    let unquoted = command.split("<<'").next().unwrap_or_default().split('\'').step_by(2);
    let names = unquoted.flat_map(|part| part.split('$').skip(1)).filter_map(|rest| {
        rest.trim_start_matches('{').split(|c: char| !c.is_alphanumeric() && c != '_').next()
    });
    names
        .filter(|name| name.starts_with(char::is_alphabetic))
        .map(|name| format!("${name}"))
        .collect()
}

fn is_unset(variable: &str, player: &mut Player) -> bool {
    player.query(&format!("echo \"{variable}\"")).trim().is_empty()
}
