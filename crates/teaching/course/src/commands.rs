//! Recognizes shell commands in the code blocks of a text that was written for people.

mod placeholder;
mod transcript;

use api::Json;
use base::path::base_name;
use terminal::invocation::Invocation;
use terminal::paste::{self, Open};

pub use placeholder::{has_placeholder, named_placeholders};
pub use transcript::Transcript;
pub(crate) use transcript::{is_command_after_hash, is_output, strip_prompt};

use crate::files::{has_extension, is_among, is_yaml};

/// Programs that courses often use, besides those that the terminal has or has a hint for.
const OTHER_PROGRAMS: &str = "kustomize docker podman docker-compose \
    etcdctl ssh-keygen openssl tar unzip exit hostname printenv whoami id ps ping nslookup \
    dig ip route ifconfig nc telnet ab hey httping http psql mysql redis-cli mongosh \
    open tree less diff bash sh";
const EDITORS: &str = "vi vim nvim nano pico emacs code notepad gedit";
const DATABASE_CLIENTS: &str = "mysql mariadb psql mongo mongosh redis-cli sqlite3";
const SHELLS: &str = "sh bash ash zsh";
const SCRIPT_EXTENSIONS: [&str; 6] = ["sh", "bash", "py", "js", "pl", "rb"];
/// The most lines of a loop or other compound command. Each one compiles the command again.
const COMPOUND_LINES_MAX: usize = 200;

/// Splits a script into complete commands, without the comments between them.
pub fn split(script: &str) -> Vec<String> {
    let mut commands = Vec::new();
    let mut pending = PendingCommand::default();
    for line in script.lines() {
        if !pending.is_empty() {
            commands.extend(pending.push(line));
        } else if !line.trim().is_empty() && !line.trim_start().starts_with('#') {
            commands.extend(pending.push(line.trim_start()));
        }
    }

    commands.extend((!pending.is_empty()).then_some(pending.text));
    commands
}

/// A command that may go on in the next line.
#[derive(Default)]
struct PendingCommand {
    text: String,
    open: Open,
    compilations: usize,
}

impl PendingCommand {
    fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// Adds a line. Returns the command if that completes it.
    fn push(&mut self, line: &str) -> Option<String> {
        if !self.is_empty() {
            self.text.push('\n');
        }
        self.text.push_str(line);
        self.open.take(line);
        if self.open.is_any() {
            return None;
        }

        // A placeholder at the end of a line reads as an unfinished redirection.
        self.compilations += 1;
        let is_unfinished = self.compilations < COMPOUND_LINES_MAX
            && !line.trim_end().ends_with('>')
            && matches!(shell::compile(&self.text), Err(shell::SyntaxError::UnexpectedEnd(_)));
        (!is_unfinished).then(|| std::mem::take(self).text.trim_end().to_owned())
    }
}

/// Returns whether a word names a well-known program.
pub(crate) fn is_program(word: &str) -> bool {
    paste::is_known(word) || is_among(word, OTHER_PROGRAMS) || shell::commands::knows(word)
}

/// Returns whether a word is `kubectl` with at most one mistake, such as a letter lost in copying.
pub(crate) fn resembles_kubectl(word: &str) -> bool {
    (6..=8).contains(&word.len())
        && word.bytes().all(|byte| byte.is_ascii_lowercase())
        && base::words::edit_distance(word, "kubectl") <= 1
}

/// Returns whether a line is a command even without a prompt or a language to say so.
pub fn is_command(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let runs_script = word.starts_with("./") || word.ends_with(".sh") && line.trim() != word;
    let is_substitution = is_assignment(word) && word.contains("=$(");
    (is_program(word) || resembles_kubectl(word) || runs_script || is_substitution)
        && !is_output(line)
}

/// Returns whether a line could run a program that isn't well known. A file's name, a token and a line such
/// as `nginx version: 1.27` can't.
pub(crate) fn may_be_command(line: &str) -> bool {
    let words = words(line);
    let Some(program) = words.first() else { return true };
    if program.starts_with(['$', '(']) || program.starts_with("./") || is_script(program) {
        return true;
    }

    // A name may end with a version, as `python3.12` does.
    let name = base_name(program).trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
    let is_name =
        name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-_()".contains(c));
    let is_on_path = !program.contains('/') || program.contains("bin/");
    let has_option = words[1..].iter().any(|word| word.starts_with('-'));
    let is_label = words.get(1).is_some_and(|word| word.ends_with(':'));
    has_option || is_name && is_on_path && !is_label
}

fn is_script(path: &str) -> bool {
    has_extension(path, &SCRIPT_EXTENSIONS)
}

/// Returns whether a line is a command or sets a variable.
pub(crate) fn starts_script(line: &str) -> bool {
    is_command(line) || is_assignment(line.trim_start())
}

/// Returns the file that a command such as `cat > role.yaml` fills from the keyboard.
fn typed_file(command: &str) -> Option<&str> {
    let file = command.trim().strip_prefix("cat")?.trim_start().strip_prefix('>')?;
    let file = file.trim_start_matches(['>', ' ']);
    (!file.is_empty() && !file.contains([' ', '<', '\n', '\\'])).then_some(file)
}

fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| {
        name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
            && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    })
}

/// Returns the words of a command up to its here-document, without `sudo` and leading assignments.
pub(crate) fn words(command: &str) -> Vec<&str> {
    let words = command.split_whitespace().filter(|word| *word != "\\");
    let words = words.skip_while(|word| *word == "sudo" || is_assignment(word));
    words.take_while(|word| !word.starts_with('#') && !word.starts_with("<<")).collect()
}

/// Returns the calls in a command as the terminal reads it, which is with plain spaces, quotes and dashes.
pub(crate) fn invocations(command: &str) -> Vec<Invocation> {
    Invocation::all_in(terminal::script(command).as_deref().unwrap_or(command))
}

/// Returns whether a command has one of the words in a space-separated list.
pub(crate) fn has_word(words: &[&str], list: &str) -> bool {
    words.iter().any(|word| is_among(word, list))
}

/// Why a command doesn't simply run to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interaction {
    /// The student has to fill something in first.
    Placeholder,
    /// It opens an editor.
    Editor,
    /// It opens a shell in a container or on a node.
    Shell,
    /// It prints until it's interrupted.
    Watch,
    /// It keeps a connection open for later commands, like `kubectl port-forward`.
    Tunnel,
}

/// Returns why a command needs a person, if it does.
pub fn interaction(command: &str) -> Option<Interaction> {
    let words = words(command);
    let has = |list: &str| has_word(&words, list);
    let program = words.first().copied().unwrap_or_default();

    let is_kubectl = matches!(program, "kubectl" | "k");
    let mut calls = if is_kubectl { invocations(command) } else { Vec::new() };
    calls.retain(Invocation::is_kubectl);
    let has_verb = |list: &str| calls.iter().any(|call| is_among(&call.verb, list));

    let is_watch = is_among(program, "watch while top")
        || command.contains("while true")
        || command.contains("while sleep")
        || has_verb("attach")
        || calls
            .iter()
            .any(|call| call.has("watch") || call.has("watch-only") || call.has("follow"))
        || has("logs tail journalctl") && has("-f --follow --follow=true")
        || has("ping") && !words.iter().any(|word| word.starts_with("-c"));
    // The flags that detach may be combined, as in `-dp`.
    let is_detached = has("--detach")
        || words
            .iter()
            .any(|word| word.starts_with('-') && !word.starts_with("--") && word.contains('d'));
    let is_local_server =
        is_among(program, "docker podman") && has("run") && has("-p -P --publish") && !is_detached;
    let is_tunnel = is_local_server
        || has_verb("port-forward proxy")
        || program == "minikube" && has("tunnel service dashboard");

    if has_placeholder(command) {
        Some(Interaction::Placeholder)
    } else if is_among(program, EDITORS) || typed_file(command).is_some() || has_verb("edit") {
        Some(Interaction::Editor)
    } else if opens_shell(command) {
        Some(Interaction::Shell)
    } else if is_tunnel {
        Some(Interaction::Tunnel)
    } else {
        is_watch.then_some(Interaction::Watch)
    }
}

/// Returns whether a command opens a shell in a container or on a node.
pub(crate) fn opens_shell(command: &str) -> bool {
    let words = words(command);
    let is_attached = words.iter().any(|word| is_among(word, "-it -ti -i --stdin --tty"));
    let program = words.iter().skip_while(|word| **word != "--").nth(1).or(words.last());
    let has_script = words.iter().skip_while(|word| **word != "--").any(|word| *word == "-c");
    let runs_shell = program.is_some_and(|program| is_among(base_name(program), SHELLS));

    match words[..] {
        ["ssh", _] | ["ssh", "-i", _, _] | ["minikube", "ssh"] => true,
        ["vagrant", "ssh"] | ["vagrant", "ssh", _] | ["multipass", "shell", ..] => true,
        ["gcloud", "compute", "ssh", ..] => {
            !words.iter().any(|word| *word == "--" || word.starts_with("--command"))
        }
        ["kubectl" | "k" | "docker" | "podman", ..] => is_attached && runs_shell && !has_script,
        _ => false,
    }
}

/// Returns whether a command starts a database client that reads statements from the keyboard.
pub(crate) fn opens_client(command: &str) -> bool {
    let words = words(command);
    words.first().is_some_and(|program| is_among(program, DATABASE_CLIENTS))
        && !words
            .iter()
            .any(|word| word.starts_with(['<', '|']) || is_among(word, "-c -e -f --eval"))
}

/// Returns the file that a command opens in an editor.
pub fn edited_file(command: &str) -> Option<String> {
    match words(command)[..] {
        [editor, file] if is_among(editor, EDITORS) => Some(file.to_owned()),
        _ => typed_file(command).filter(|_| !command.contains(">>")).map(str::to_owned),
    }
}

/// Returns what a command passes to `-f`.
pub(crate) fn applied_path(command: &str) -> Option<&str> {
    words(command).into_iter().skip_while(|word| *word != "-f").nth(1)
}

/// Returns the YAML file that a command passes to `-f`.
pub fn applied_file(command: &str) -> Option<String> {
    let file = applied_path(command)?;
    (is_yaml(file) && !file.contains(['<', ':'])).then(|| file.to_owned())
}

/// Returns whether YAML consists of whole objects, as opposed to an excerpt.
pub fn is_manifest(yaml: &str) -> bool {
    let is_object = |document: &Json| {
        let has = |path: &[&str]| document.at(path).and_then(Json::as_str).is_some();
        has(&["apiVersion"]) && has(&["kind"]) && has(&["metadata", "name"])
    };

    let documents = manifest::parse(yaml).unwrap_or_default();
    !has_ellipsis(yaml)
        && !documents.is_empty()
        && documents.iter().all(|document| is_object(&document.value))
}

/// Returns whether a line of a block stands for something that was left out.
pub(crate) fn has_ellipsis(code: &str) -> bool {
    code.lines().any(|line| {
        matches!(line.trim_matches([' ', '#', '[', ']', '(', ')', '-']), "..." | "…" | "....")
    })
}
