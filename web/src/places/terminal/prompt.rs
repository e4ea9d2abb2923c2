//! The prompt of a running program, such as the shell that `ssh` starts.

use super::Piece;
use crate::page::terminal::entry::Entry;

/// A longer unfinished line, in bytes, is mostly output that lacks a final newline.
const PROMPT_BYTES_MAX: usize = 80;
/// The usual endings of the prompts of shells and database clients.
const COMMAND_PROMPT_ENDS: [&str; 3] = ["# ", "$ ", "> "];
/// Words that mark a question for a secret, even if it ends like a command prompt.
const SECRET_WORDS: [&str; 5] = ["pass", "secret", "token", "key", "pin"];

/// Splits the entry of a program that waits for input into its output and its prompt. Returns
/// `None` if it has no prompt that fits beside the input field.
pub fn split_prompt(entry: &Entry) -> Option<(Entry, Vec<Piece>)> {
    let prompt = unfinished_line(entry);
    if prompt.is_empty() || prompt.len() > PROMPT_BYTES_MAX {
        return None;
    }

    let mut output = entry.clone();
    output.split_off(prompt.len() - prompt.trim_end().len());
    let prompt = output.split_off(prompt.trim_end().len());
    Some((output, prompt))
}

/// Returns whether a program asks for a command. Any other input could be a password.
pub fn asks_for_command(entry: &Entry) -> bool {
    let prompt = unfinished_line(entry).to_ascii_lowercase();

    // A shell's prompt names its directory, such as `/run/secrets`.
    let mut words = prompt.split(' ').filter(|word| !word.contains('/'));
    let names_secret = words.any(|word| SECRET_WORDS.iter().any(|secret| word.starts_with(secret)));

    !names_secret && COMMAND_PROMPT_ENDS.iter().any(|ending| prompt.ends_with(ending))
}

/// Returns the output after the last newline. A line never spans two blocks.
fn unfinished_line(entry: &Entry) -> String {
    let pieces = entry.blocks.last().into_iter().flat_map(|block| &block.pieces);
    let text: String = pieces.map(Piece::text).collect();
    text.rsplit('\n').next().unwrap_or_default().into()
}

#[cfg(test)]
mod tests {
    use protocol::output::Link;

    use super::*;

    /// Returns an entry that printed `text`, in which bars enclose an object's name.
    fn printed(text: &str) -> Entry {
        let mut entry = Entry::default();
        for (index, part) in text.split('|').enumerate() {
            let link = Link { key: "node/node-1".into(), field: String::new() };
            entry.add(&Piece { link: (index % 2 == 1).then(|| link.into()), ..Piece::plain(part) });
        }
        entry
    }

    #[test]
    fn the_prompt_leaves_the_output_even_if_it_has_a_link() {
        let split = split_prompt(&printed("|node-1| Ready\nroot@|node-1|:~# "));
        let prompt = printed("root@|node-1|:~#").pieces().cloned().collect();
        assert_eq!(split, Some((printed("|node-1| Ready\n"), prompt)));
    }

    #[test]
    fn finished_and_long_lines_stay_in_the_output() {
        for text in ["", "done\n", &format!("{}/ # ", "x".repeat(PROMPT_BYTES_MAX))] {
            assert_eq!(split_prompt(&printed(text)), None, "{text}");
        }
    }

    #[test]
    fn shells_and_database_clients_ask_for_commands() {
        for text in ["root@|node-1|:~# ", "Password: \n/ $ ", "/run/secrets # ", "mysql> "] {
            assert!(asks_for_command(&printed(text)), "{text}");
        }
    }

    #[test]
    fn any_other_question_could_be_for_a_password() {
        for text in ["", "/ # read -s word\n", "Enter password: ", "Name? ", "API token> "] {
            assert!(!asks_for_command(&printed(text)), "{text}");
        }
    }
}
