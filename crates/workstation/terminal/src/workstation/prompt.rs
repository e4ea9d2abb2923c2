//! Tab completion and the command history, at the terminal's prompt and in a session's shell.

use base::{BTreeMap, Str};
use kubectl::{Completion, command_start};
use shell::commands::{History, Query};

use super::context::{EtcdResult, Watches};
use super::kubeconfig;
use super::sessions::{Directory, with_sessions};
use crate::{ClusterAccess, Workstation, programs};

/// The characters that need a backslash in a completed word.
const SPECIAL: &str = " \\'\"`$&|;<>()*?!";

/// Returns the tab completions for a command line, which may send requests to the API server.
pub fn complete(cluster: &mut dyn ClusterAccess, line: &str) -> Completion {
    let sessions = &cluster.workstation().sessions;
    let directory = Directory::local(sessions.working_directory());
    let aliases = sessions.state.as_ref().map(|state| state.aliases.clone()).unwrap_or_default();
    complete_program(cluster, line, &directory, &aliases)
}

/// Returns the tab completions for a line of a session's shell, which may be on a node or in a
/// container. `ask` puts a query to that shell.
pub fn complete_input(
    cluster: &mut dyn ClusterAccess,
    session: usize,
    line: &str,
    ask: &dyn Fn(Query<'_>) -> Vec<String>,
) -> Completion {
    let start = command_start(line);
    let from = start + last_word_start(&line[start..]);
    let word = line[from..].replace('\\', "");
    let is_command = matches!(line[start..from].trim(), "" | "sudo") && !word.contains('/');

    // A node has the terminal's programs, which know their own arguments.
    let processes = &cluster.workstation().sessions.processes;
    if !is_command
        && processes.is_at_prompt(session as u32) == Some(true)
        && let Some(shell) = processes.interactive_shell(session as u32)
    {
        let directory = Directory { path: shell.cwd.clone(), root: shell.root.clone() };
        let aliases = shell.aliases.clone();
        let completion = complete_program(cluster, line, &directory, &aliases);
        if !completion.choices.is_empty() {
            return completion;
        }
    }

    let mut words = ask(if is_command { Query::Commands(&word) } else { Query::Paths(&word) });
    base::sort::by(&mut words, |a, b| a.cmp(b));
    words.dedup();
    Completion { from, choices: words.iter().map(|word| (escaped(word), String::new())).collect() }
}

fn complete_program(
    cluster: &mut dyn ClusterAccess,
    line: &str,
    directory: &Directory,
    aliases: &BTreeMap<Str, Str>,
) -> Completion {
    let home = kubeconfig::prompt_home(cluster);
    let now = cluster.now();
    let expanded = match line[command_start(line)..].trim_start().split_once(' ') {
        Some((name, rest)) if aliases.contains_key(name) => {
            format!("{} {rest}", shell::expand_aliases(aliases, vec![name.into()]).join(" "))
        }
        _ => line.into(),
    };

    let completion = with_sessions(cluster, |sessions, cluster| {
        let mut watches = Watches::default();
        sessions.with_context(cluster, 0, directory, &mut watches, EtcdResult::Not, |context| {
            programs::complete(&expanded, now, context, &home)
        })
    });
    // Both lines end with the word that is completed.
    Completion { from: line.len() - (expanded.len() - completion.from), ..completion }
}

fn last_word_start(command: &str) -> usize {
    let mut breaks = command.rmatch_indices([' ', '\t', '=', '<', '>']);
    breaks.find(|(at, _)| !command[..*at].ends_with('\\')).map_or(0, |(at, _)| at + 1)
}

fn escaped(word: &str) -> String {
    let mut text = String::new();
    for c in word.chars() {
        if SPECIAL.contains(c) {
            text.push('\\');
        }
        text.push(c);
    }
    text
}

impl Workstation {
    /// Adds a command line to what `history` lists at the terminal's prompt.
    pub fn add_to_history(&mut self, line: &str) {
        self.sessions.processes.add_to_history(line);
    }

    /// Returns what `history` lists at the terminal's prompt.
    pub fn history(&self) -> History {
        self.sessions.processes.history()
    }
}
