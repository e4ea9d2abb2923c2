//! Alias expansion.
//!
//! Known deviations:
//! - An alias is expanded when its command runs, and not when the command is read.

use base::{BTreeMap, Str};

use crate::tools::shell_quoted;

/// Expands the alias that a command starts with, and those that it leads to. If one has shell syntax,
/// the result is an `eval` command.
pub fn expand_aliases(aliases: &BTreeMap<Str, Str>, mut words: Vec<String>) -> Vec<String> {
    let mut expanded: Vec<String> = Vec::new();
    let mut at = 0;
    // After an alias that ends in a space, the next word may be one too. It's counted from the end.
    let mut next_from_end = None;

    loop {
        let name = words.get(at).filter(|name| !expanded.contains(name));
        let Some(text) = name.and_then(|name| aliases.get(name.as_str())) else {
            let Some(from_end) = next_from_end.take() else { return words };
            at = words.len().saturating_sub(from_end);
            continue;
        };

        expanded.push(words.remove(at));
        let first = text.split_whitespace().next().unwrap_or_default();
        if first.contains('=') || has_syntax(text) {
            let mut code: Vec<String> = words.iter().map(|word| shell_quoted(word)).collect();
            code.insert(at, text.to_string());
            // An alias isn't expanded inside itself.
            if at > 0 || expanded.iter().any(|name| name == first) {
                code.insert(0, "command".into());
            }
            code.insert(0, "eval".into());
            return code;
        }

        if text.ends_with(' ') {
            next_from_end = Some(words.len() - at);
        }
        words.splice(at..at, text.split_whitespace().map(String::from));
    }
}

fn has_syntax(text: &str) -> bool {
    text.contains(|c| "|&;<>()$`\\\"'*~".contains(c))
}
