//! Collects what an awk program prints, the files that it writes and the commands that it starts.

use base::BTreeMap;
use base::words::shell_quote;

use super::syntax::Redirection;
use crate::tools::Done;

/// The effects of a program so far.
#[derive(Default)]
pub(super) struct Output {
    /// The standard output since the last command.
    out: String,
    pub err: String,
    /// The contents of each written file, and whether it is still open.
    files: BTreeMap<String, (String, bool)>,
    /// The input for each open `print | COMMAND`.
    pipes: Vec<(String, String)>,
    /// The shell script that runs the commands, and prints the output between them.
    script: String,
    /// The total size of everything above.
    pub bytes: usize,
}

impl Output {
    pub fn print(&mut self, text: &str) {
        self.bytes += text.len();
        self.out += text;
    }

    /// Prints to a file or command. `existing` reads the file that `>>` appends to.
    pub fn redirect(
        &mut self,
        (kind, name): (Redirection, String),
        text: &str,
        existing: &dyn Fn(&str) -> Option<String>,
    ) {
        self.bytes += text.len();
        let buffer = match (kind, name.as_str()) {
            (Redirection::Pipe, _) => {
                let at = self.pipes.iter().position(|(command, _)| *command == name);
                let at = at.unwrap_or_else(|| {
                    self.bytes += name.len();
                    self.pipes.push((name, String::new()));
                    self.pipes.len() - 1
                });
                &mut self.pipes[at].1
            }
            (_, "/dev/null") => return,
            (_, "/dev/stdout" | "-") => &mut self.out,
            (_, "/dev/stderr") => &mut self.err,
            _ => {
                let (contents, is_open) = self.files.entry(name.clone()).or_insert_with(|| {
                    let old = existing(&name).unwrap_or_default();
                    self.bytes += name.len() + old.len();
                    (old, false)
                });
                if !std::mem::replace(is_open, true) && kind == Redirection::Write {
                    contents.clear();
                }
                contents
            }
        };
        buffer.push_str(text);
    }

    /// Closes a file, or runs a command with the input that was printed to it.
    pub fn close(&mut self, name: &str) {
        if let Some((_, is_open)) = self.files.get_mut(name) {
            *is_open = false;
        }
        if let Some(at) = self.pipes.iter().position(|(command, _)| command == name) {
            let (command, input) = self.pipes.remove(at);
            self.run(&command, &input);
        }
    }

    /// Runs a command after the output so far.
    pub fn run(&mut self, command: &str, input: &str) {
        self.flush();
        let line = format!("printf %s {} | sh -c {}\n", shell_quote(input), shell_quote(command));
        self.bytes += line.len();
        self.script += &line;
    }

    fn flush(&mut self) {
        if !self.out.is_empty() {
            self.script += &format!("printf %s {}\n", shell_quote(&std::mem::take(&mut self.out)));
        }
    }

    /// Closes everything, and returns the result of a program that exits with `status`.
    pub fn finish(mut self, status: i32) -> Done {
        for (command, input) in std::mem::take(&mut self.pipes) {
            self.run(&command, &input);
        }
        if !self.script.is_empty() {
            self.flush();
        }
        let files = self.files.into_iter().map(|(name, (text, _))| (name, text)).collect();
        let Output { out, err, script, .. } = self;
        Done { out, err, status, files, script, is_per_line: false }
    }
}
