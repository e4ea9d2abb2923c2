//! User actions: the logged commands that changed the cluster.

use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::Instant;
use cluster::{Cluster, Command, Effect, Entry};
use i18n::t;
use protocol::{Milestone, Sort};
use scenario::credentials::refers_to_secret;
use viewmodel::{abbreviate, reference};

use crate::observe::faults;
use crate::observe::feed::micros;
use crate::observe::source::LOOK_BACK;

/// Maximum characters in a timeline label.
const SHORT_MAX: usize = 32;

/// Maximum number of an object's writes to search for the command that caused them.
const WRITES_MAX: usize = 12;
/// Maximum length of a description, which may contain a URL or a file name.
const DESCRIPTION_CHARS_MAX: usize = 200;

/// A command that had an [`Effect`] on the cluster.
#[derive(Clone, Debug)]
pub struct UserAction {
    /// The 1-based position in the command log.
    pub number: u32,
    /// When the command was issued.
    pub at: Instant,
    /// The command.
    command: Command,
}

impl UserAction {
    /// Returns the action for a log entry.
    pub fn of(entry: &Entry, number: u32) -> UserAction {
        UserAction { number, at: entry.at, command: entry.command.clone() }
    }

    /// Describes the action in the interface language.
    pub fn text(&self) -> String {
        describe(&self.command)
    }

    /// Returns the action's time and description.
    pub fn milestone(&self) -> Milestone {
        let is_fault = matches!(self.command, Command::Fault(_));
        let sort = if is_fault { Sort::Fault } else { Sort::UserAction };
        Milestone { at: micros(self.at), text: self.text(), sort }
    }
}

/// Describes a command in the interface language. Terminal commands and HTTP requests aren't
/// translated.
pub fn describe(command: &Command) -> String {
    let text = match command {
        Command::Apply(_) => t!("user-action-apply").into(),
        Command::File { name, .. } => t!("user-action-write-file", name),
        Command::Download { resource, .. } => {
            t!("user-action-download", url = cluster::download::Resource::parse(resource).url())
        }
        Command::Interrupt(_) => t!("user-action-interrupt").into(),
        Command::Fault(fault) => faults::describe(fault),
        Command::Request { url, .. } => t!("user-action-request", url),
        Command::Input { text, .. } if text == cluster::EDITOR_CLOSED => {
            t!("user-action-edit").into()
        }
        Command::Input { .. } | Command::HiddenInput { .. } | Command::Feed { .. } => {
            t!("user-action-input").into()
        }
        Command::Open { path, .. } => t!("user-action-open-stream", path),
        Command::Close(_) => t!("user-action-close-stream").into(),
        Command::Terminal(_) | Command::Http { .. } | Command::Panic(_) => return command.words(),
    };
    abbreviate(&text, DESCRIPTION_CHARS_MAX)
}

/// Describes the command with this number as a cause, without the values of Secrets.
///
/// Set `wrote_secret` if that is already known, because only recent writes are searched.
pub fn quote(cluster: &Cluster, number: u32, wrote_secret: bool) -> Option<String> {
    let command = cluster.command_of(number)?;
    let mut text = describe(command);
    let has_more_lines = matches!(command, Command::Terminal(line) if line.trim().contains('\n'));
    if has_more_lines && !text.ends_with('…') {
        text.push_str(" …");
    }

    // A short or encoded value can't be recognized, so stop where the command's values may begin.
    let is_secret_write = |write: &WriteRecord| {
        write.cause.trigger == Trigger::Command(number)
            && write.kind.kind == "Secret"
            && !write.key.name.starts_with("sh.helm.")
    };
    // Any argument of another program can be a value that is piped to kubectl.
    let is_api_client = text.starts_with("kubectl ") || text.starts_with("helm ");
    let precedes_value = |c: char| "='\"{;|&<(`\n".contains(c) || (c == ' ' && !is_api_client);
    if let Some(start) = text.find(precedes_value)
        && (wrote_secret || cluster.server().writes().take(LOOK_BACK).any(is_secret_write))
    {
        if text.starts_with("helm ") {
            text = mask_helm_values(&text);
        } else {
            text.replace_range(start + 1.., editor::MASK);
        }
    }
    Some(diagnosis::hide_secrets(cluster, &text, &api::Key::new("", "")))
}

/// Masks each value of a Helm command but `true`, `false` and the name of a Secret, and everything
/// after any shell syntax.
#[cold]
fn mask_helm_values(line: &str) -> String {
    let syntax = line.find(|c: char| "'\"\\${;|&<(`#\n".contains(c));
    let mut words: Vec<String> = Vec::new();
    let mut has_values = false;
    for word in line[..syntax.unwrap_or(line.len())].split_whitespace() {
        let previous = words.last().map_or("", String::as_str);
        let is_name = matches!(previous, "-f" | "-n" | "--namespace" | "--values" | "--version");
        let follows_secret_flag = matches!(previous, "--password" | "--kube-token");
        words.push(match word.split_once('=') {
            _ if follows_secret_flag => editor::MASK.into(),
            Some((_, "true" | "false")) => word.into(),
            Some((key, name)) if refers_to_secret(key) && !name.contains([',', '=']) => word.into(),
            Some((key, _)) => format!("{key}={}", editor::MASK),
            None if has_values && !is_name && !word.starts_with('-') => editor::MASK.into(),
            None => word.into(),
        });
        has_values |= word.contains('=');
    }

    if syntax.is_some() && words.last().is_some_and(|word| !word.ends_with(editor::MASK)) {
        words.push(editor::MASK.into());
    }
    words.join(" ")
}

/// Returns all user actions, oldest first.
pub fn all(cluster: &Cluster) -> Vec<UserAction> {
    let action =
        |number: &u32| Some(UserAction::of(cluster.log().get(*number as usize - 1)?, *number));
    cluster.effects().keys().filter_map(action).collect()
}

/// Returns whether the command with this number wrote to the API, which Follow mode can trace.
pub fn has_written(cluster: &Cluster, number: u32) -> bool {
    cluster.effects().get(&number) == Some(&Effect::ApiWrite)
        && !matches!(cluster.command_of(number), Some(Command::Fault(_)))
}

/// Iterates over the user's recent writes, newest first. A scenario's own commands aren't in the log.
pub fn writes(cluster: &Cluster) -> impl Iterator<Item = &WriteRecord> {
    let logged = 1..=cluster.log().len() as u32;
    cluster.server().writes().take(LOOK_BACK).filter(move |write| {
        matches!(write.cause.trigger, Trigger::Command(number) if logged.contains(&number))
    })
}

/// Returns the log position of the command that caused an object's current state.
pub fn cause_of(cluster: &Cluster, key: &str) -> Option<u32> {
    if cluster.log().is_empty() {
        return None;
    }

    let (kind, key) = reference(key)?;
    let records = cluster.server().writes().take(LOOK_BACK);
    let writes = records.filter(|record| record.kind == kind && record.key == key);
    let number = |revision| match cluster.chain_of_causes(revision).last()?.cause.trigger {
        Trigger::Command(number) if number > 0 => Some(number),
        _ => None,
    };
    writes.take(WRITES_MAX).find_map(|record| number(record.revision))
}

/// Shortens `text` to a timeline label, cutting at a word boundary.
pub fn short(text: &str) -> String {
    let text = text.trim().trim_end_matches('.');
    let text = text.strip_prefix("kubectl ").map_or(text, without_leading_namespace);
    if text.chars().count() <= SHORT_MAX {
        return text.to_owned();
    }
    let cut: String = text.chars().take(SHORT_MAX).collect();
    cut.rsplit_once(' ').map_or(cut.as_str(), |(whole, _)| whole).to_owned()
}

/// Drops a namespace flag from the start of kubectl's arguments, so that the verb comes first.
fn without_leading_namespace(arguments: &str) -> &str {
    match arguments.split_once(' ') {
        Some(("-n" | "--namespace", rest)) => {
            rest.split_once(' ').map_or(arguments, |(_, rest)| rest)
        }
        Some((flag, rest)) if flag.starts_with("-n") || flag.starts_with("--namespace=") => rest,
        _ => arguments,
    }
}

/// Returns whether a write is background activity: a Lease, Node or Event update.
pub fn is_routine(write: &WriteRecord) -> bool {
    matches!(write.kind.kind, "Lease" | "Node" | "Event")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_text_is_cut_between_two_words() {
        assert_eq!(short("kubectl scale deployment web --replicas=4"), "scale deployment web");
        assert_eq!(short("node-2 lost power."), "node-2 lost power");
        assert_eq!(short("ä".repeat(80).as_str()).chars().count(), SHORT_MAX);
    }

    #[test]
    fn a_kubectl_label_starts_with_the_verb() {
        for flag in ["-n shop", "-nshop", "--namespace shop", "--namespace=shop"] {
            assert_eq!(short(&format!("kubectl {flag} delete svc db")), "delete svc db");
        }
    }
}
