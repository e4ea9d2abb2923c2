//! Scripts: Markdown files of commands and their expected output.
//!
//! Three types of fenced block are interpreted:
//!
//! - `yaml cluster`: scenario fields (`cluster`, `seed`, `images`, `manifests`, …).
//! - `yaml NAME`: a file that commands can read as NAME.
//! - `console`: commands after `$ `, each followed by its output.
//!
//! A command runs in the terminal. It may have a heredoc, and runs in the background if it ends in ` &`. These commands
//! control the simulator instead:
//!
//! | Command | Effect |
//! |---|---|
//! | `run 30s` | Advances virtual time |
//! | `off NODE`, `on NODE` | Powers a node off or on |
//! | `partition NODE`, `reconnect NODE` (or `cut`, `mend`) | Breaks or restores a node's link to the control plane |
//! | `stop`, `start` or `restart COMPONENT [HOST]` | Kills or starts a component: `scheduler`, `kubelet node-1` |
//! | `shutdown COMPONENT [HOST]` | Shuts a component down gracefully |
//! | `machine stop`, `start` or `terminate NODE` | Acts on a node's VM at the cloud provider |
//! | `cloud partition`, `cloud reconnect` (or `cut`, `mend`) | Breaks or restores access to the provider's API |
//! | `crash POD [CONTAINER [CODE]]` | Makes a container's main process exit |
//! | `request URL [from POD]` | Sends a request over the cluster network |
//! | `interrupt` | Sends Ctrl-C to the background commands |

mod command;
mod play;

use base::Str;

pub(crate) use command::ScriptCommand;
pub use play::ScriptOutput;

use crate::Scenario;

/// A parsed script.
#[derive(Clone, Debug)]
pub struct Script {
    /// The scenario that the script starts from.
    pub scenario: Scenario,
    /// The names and contents of the files that its commands can read.
    pub files: Vec<(Str, Str)>,
    blocks: Vec<Block>,
}

/// A syntax error in a script.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {reason}")]
pub struct ScriptError {
    /// The line number, starting at 1.
    pub line: usize,
    /// The error message.
    pub reason: String,
}

#[derive(Clone, Debug)]
enum Block {
    /// Verbatim text, including line endings.
    Text(String),
    Console(Vec<Turn>),
}

/// One command of a console block.
#[derive(Clone, Debug)]
struct Turn {
    /// The text after `$ `, including any heredoc.
    command: String,
    act: ScriptCommand,
}

impl Script {
    /// Parses a script. `name` becomes the scenario's name if it is a valid one.
    pub fn parse(name: &str, text: &str) -> Result<Script, ScriptError> {
        let mut reader = Reader::new(name, text);
        while let Some((at, line)) = reader.lines.next() {
            match line.strip_prefix("```") {
                Some(info) if !info.trim().is_empty() => reader.fence(at, line, info.trim())?,
                _ => reader.text(line),
            }
        }
        reader.finish()
    }
}

/// The state of the script parser.
struct Reader<'a> {
    name: &'a str,
    lines: std::iter::Peekable<std::iter::Enumerate<std::str::SplitInclusive<'a, char>>>,
    cluster: Option<(usize, String)>,
    files: Vec<(Str, Str)>,
    blocks: Vec<Block>,
}

impl<'a> Reader<'a> {
    fn new(name: &'a str, text: &'a str) -> Reader<'a> {
        let lines = text.split_inclusive('\n').enumerate().peekable();
        Reader { name, lines, cluster: None, files: Vec::new(), blocks: Vec::new() }
    }

    fn text(&mut self, line: &str) {
        match self.blocks.last_mut() {
            Some(Block::Text(text)) => text.push_str(line),
            _ => self.blocks.push(Block::Text(line.to_string())),
        }
    }

    /// Parses a fenced block whose opening line is `first`.
    fn fence(&mut self, at: usize, first: &str, info: &str) -> Result<(), ScriptError> {
        let mut body = Vec::new();
        let mut last = None;
        for (_, line) in self.lines.by_ref() {
            if line.trim_end() == "```" {
                last = Some(line);
                break;
            }
            body.push(line);
        }
        let fail = |line: usize, reason: &str| ScriptError { line, reason: reason.to_string() };
        let Some(last) = last else { return Err(fail(at + 1, "the code block is never closed")) };

        if info == "console" {
            let turns = turns(at + 1, &body)?;
            self.blocks.push(Block::Console(turns));
            return Ok(());
        }

        self.text(first);
        body.iter().for_each(|line| self.text(line));
        self.text(last);

        match info.strip_prefix("yaml ").map(str::trim) {
            Some("cluster") if self.cluster.is_some() => {
                Err(fail(at + 1, "a script can have only one `yaml cluster` block"))
            }
            Some("cluster") => {
                self.cluster = Some((at + 1, body.concat()));
                Ok(())
            }
            Some(name) => {
                self.files.push((name.into(), body.concat().into()));
                Ok(())
            }
            None => Ok(()),
        }
    }

    fn finish(self) -> Result<Script, ScriptError> {
        let (line, cluster) = self.cluster.unwrap_or_default();
        const HEAD_LINES: usize = 3;
        // The name usually comes from a file name, which need not be a valid scenario name.
        let name = if crate::file::is_name(self.name) { self.name } else { "script" };
        let text = format!(
            "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: {name:?}}}\n{cluster}"
        );
        let scenario = Scenario::parse(&text).map_err(|invalid| {
            let problem = &invalid.0[0];
            let below = problem.position.map_or(0, |at| at.line.saturating_sub(HEAD_LINES));
            ScriptError { line: line + below, reason: problem.message.clone() }
        })?;
        Ok(Script { scenario, files: self.files, blocks: self.blocks })
    }
}

/// Parses the commands of a console block, skipping their recorded output.
fn turns(first: usize, body: &[&str]) -> Result<Vec<Turn>, ScriptError> {
    let mut turns = Vec::new();
    let mut lines = body.iter().enumerate();
    while let Some((index, line)) = lines.next() {
        let Some(start) = line.strip_prefix("$ ") else {
            if turns.is_empty() {
                let reason = "a console block must start with a `$ ` command".to_string();
                return Err(ScriptError { line: first + index + 1, reason });
            }
            continue;
        };

        let mut command = start.trim_end().to_string();
        if let Some(delimiter) = heredoc_delimiter(&command) {
            for (_, line) in lines.by_ref() {
                command.push('\n');
                command.push_str(line.trim_end_matches('\n'));
                if line.trim_end() == delimiter {
                    break;
                }
            }
        }

        let act = ScriptCommand::of(&command)
            .map_err(|reason| ScriptError { line: first + index + 1, reason })?;
        turns.push(Turn { command, act });
    }
    Ok(turns)
}

/// Returns the word that ends the heredoc which a command line opens, if it opens one.
fn heredoc_delimiter(line: &str) -> Option<String> {
    // `<<<` starts a here-string, not a heredoc.
    let line = line.replace("<<<", "");
    let (_, rest) = line.split_once("<<")?;

    // The line may continue after the delimiter: `cat <<EOF > FILE`.
    let word =
        rest.trim_start_matches('-').trim_start().split([' ', '\t', '>', '|', ';']).next()?;
    Some(word.trim_matches(['\'', '"']).to_owned())
}

#[cfg(test)]
mod tests;
