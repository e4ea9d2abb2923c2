//! Reads commands from stdin, and prints prompts.

use base::path::base_name;

use crate::parse::{command, compile};
use crate::process::{Process, Until, Wait};
use crate::vm::{Processes, ReadResult, World};

impl Processes {
    /// Reads the next command from stdin, with a prompt if the shell is interactive.
    pub(super) fn next_line(&mut self, at: usize, world: &mut World<'_>) {
        let process = &self.list[at];
        if process.flags.prompts && process.history_owner != process.pid {
            self.start_history(at);
            if let Some(path) = startup_file(&self.list[at], world) {
                return self.list[at].load_script(command(&[".", path.as_str()]));
            }
        }

        if !self.list[at].prompted {
            self.prompt(at, world);
        }

        match self.read(at, 0, Some(Until::LINE)) {
            ReadResult::Text { text, .. } => self.accept_line(at, &text, world),
            ReadResult::Later => self.list[at].wait = Wait::Input(0),
            ReadResult::End => {
                let status = self.list[at].status;
                if self.list[at].flags.prompts {
                    self.print(at, 2, "exit\n", world);
                }
                self.exit(at, status, world);
            }
        }
    }

    /// Adds a line to the command being read, and runs the command if it is complete.
    fn accept_line(&mut self, at: usize, line: &str, world: &mut World<'_>) {
        let process = &mut self.list[at];
        process.prompted = false;
        process.partial.push_str(line);

        let compiled = compile(&process.partial);
        if process.flags.prompts && !compiled.as_ref().is_err_and(|error| error.is_incomplete()) {
            self.histories.entry(process.history_owner).or_default().add(&process.partial);
        }

        match compiled {
            Ok(script) => {
                process.partial.clear();
                process.load_script(script);
            }
            Err(error) if error.is_incomplete() => {}
            Err(error) => {
                process.partial.clear();
                process.status = 2;
                self.print_error(at, &format!("{error}\n"), world);
            }
        }
    }

    /// Prints an interactive shell's prompt.
    pub(crate) fn prompt(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        process.prompted = true;
        if !process.flags.prompts {
            return;
        }

        let prompt =
            if process.partial.is_empty() { primary_prompt(process, world) } else { "> ".into() };
        self.print(at, 2, &prompt, world);
    }
}

/// Returns the path of `~/.bashrc`, if it exists and a new interactive shell reads it.
fn startup_file(process: &Process, world: &World<'_>) -> Option<String> {
    let path = format!("{}/.bashrc", process.get("HOME")?.trim_end_matches('/'));
    let is_read = process.flags.bash && !process.flags.skips_bashrc;
    (is_read && world.files.node(&path).is_some()).then_some(path)
}

/// Expands the escapes of `PS1`.
fn primary_prompt(process: &Process, world: &World<'_>) -> String {
    let home = process.get("HOME").filter(|home| *home != "/").unwrap_or_default();
    let directory = match process.cwd.strip_prefix(home.as_str()) {
        Some(rest) if !home.is_empty() => format!("~{rest}"),
        _ => process.cwd.to_string(),
    };

    let is_root = world.files.user.uid == 0;
    let format = process.get("PS1").unwrap_or(base::lit!("\\$ "));
    format
        .replace("\\w", &directory)
        .replace("\\W", base_name(&directory))
        .replace("\\h", world.hostname())
        .replace("\\u", if is_root { "root" } else { "I have no name!" })
        .replace("\\$", if is_root { "#" } else { "$" })
}
