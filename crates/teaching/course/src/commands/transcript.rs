//! Separates the commands of a code block from their prompts and sample output.

use terminal::invocation::kind_named;
use terminal::paste;

use super::{PendingCommand, is_assignment, is_command, is_program, is_script, typed_file};
use crate::files::is_among;

/// What kubectl prints after an object's name.
const RESULTS: &str = "created configured unchanged deleted exposed scaled labeled annotated \
    patched edited replaced restarted updated autoscaled cordoned uncordoned drained tainted \
    uninstalled";
/// The lines with which authors show the end of typed input, in lowercase and without spaces.
const INPUT_ENDS: &str = "^d ^c ctrl+d ctrl-d ctrl+c ctrl-c <ctrl+d> <ctrl-d> [ctrl+d] eof";
const WINDOWS_PROGRAMS: &str = "choco winget scoop SET setx";

/// The contents of a shell block.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Transcript {
    /// The commands and their comments, without prompts. Commands for Windows become comments.
    pub script: String,
    /// The lines that the commands printed.
    pub output: String,
}

impl Transcript {
    /// Parses a block. After a prompt or a `---`, every line without a prompt is output. Otherwise,
    /// output lasts from a line that looks like it until the next well-known command.
    pub fn parse(code: &str) -> Transcript {
        let code = with_documents(code);

        // `# kubectl …` is a comment, unless the block has no other command. Then `#` is a root prompt.
        let is_by_root = !code.lines().any(|line| is_command(line) || strip_prompt(line).is_some())
            && code.lines().all(|line| !is_assignment(line));

        let mut script = Vec::new();
        let mut output = Vec::new();
        let mut pending = PendingCommand::default();
        let mut has_prompts = false;
        let mut is_in_output = false;
        let mut is_after_separator = false;

        for line in code.lines() {
            if !pending.is_empty() {
                let continued = line.strip_prefix("> ").or((line == ">").then_some(""));
                let line =
                    continued.filter(|_| has_prompts && !is_redirection(line)).unwrap_or(line);
                pending.push(line);
                script.push(line);
                continue;
            }

            let starts_paragraph =
                std::mem::take(&mut is_after_separator) || output.last().is_some_and(is_blank);
            if line.trim() == "---" && !is_in_output && script.iter().any(is_code) {
                has_prompts = true;
                is_in_output = true;
                is_after_separator = true;
                continue;
            }

            let after_root =
                line.strip_prefix("# ").filter(|rest| is_by_root && is_command_after_hash(rest));
            let prompted = strip_prompt(line).or(after_root);
            has_prompts |= prompted.is_some();

            let is_comment = line.trim_start().starts_with('#');
            if prompted.is_none() && (line.trim().is_empty() || is_comment) {
                let is_printed =
                    is_in_output && (!is_comment || !output.last().is_some_and(is_blank));
                if is_printed {
                    output.push(line)
                } else {
                    script.push(line)
                }
                continue;
            }

            // A lone word below a command is more likely its result than another program.
            let is_lone_word = !line.trim().contains([' ', '/', '=', '$', '('])
                && script.last().is_some_and(|last| !is_blank(last) && !last.starts_with('#'));
            is_in_output |= is_lone_word
                || script.last().is_some_and(|last| is_printed_by(line, last))
                || line.starts_with(' ') && script.last().is_some_and(|last| is_inner_prompt(last));

            // An author may leave the prompt off a command in a paragraph of its own.
            has_prompts &= !(line.starts_with("kubectl ") && starts_paragraph);
            is_in_output = prompted.is_none()
                && !is_for_windows(line)
                && (has_prompts || is_output(line) || is_in_output && !is_command(line));
            if is_in_output {
                output.push(line);
                continue;
            }

            let command = prompted.unwrap_or(line);
            script.push(command);
            if !is_for_windows(command) && !command.trim().is_empty() {
                pending.push(command);
            }
        }

        let script = disable_windows_commands(&script);
        let output = output.join("\n").trim_matches('\n').to_owned();
        Transcript { script: script.trim().to_owned(), output }
    }
}

/// Turns the text that follows a command such as `cat > role.yaml` into its here-document.
fn with_documents(code: &str) -> String {
    let is_end = |line: &str| is_among(&line.to_lowercase().replace(' ', ""), INPUT_ENDS);
    let is_content = |line: &&str| {
        let is_next =
            line.starts_with("kubectl ") || line.starts_with("k ") || strip_prompt(line).is_some();
        !is_end(line) && (!is_next || line.starts_with(' '))
    };

    let mut text = String::new();
    let mut open = paste::Open::default();
    let mut lines = code.lines().peekable();
    while let Some(line) = lines.next() {
        text += line;

        let is_typed = !open.is_any() && typed_file(strip_prompt(line).unwrap_or(line)).is_some();
        open.take(line);
        if is_typed {
            let content: Vec<&str> = std::iter::from_fn(|| lines.next_if(is_content)).collect();
            let content = content.join("\n");
            if !content.trim().is_empty() {
                text += &format!(" <<'EOF'\n{}\nEOF", content.trim_matches('\n'));
            }
            lines.next_if(|line| is_end(line));
        }
        text.push('\n');
    }
    text
}

/// Returns whether a line can be part of the file that the command above it prints. With options,
/// shell syntax or that file's name, it's more likely another command.
fn is_printed_by(line: &str, command: &str) -> bool {
    let words = super::words(command);
    let prints_file =
        words.iter().any(|word| is_among(word, "cat head tail")) && !command.contains(['>', '|']);
    let is_argument = |word: &str| word.starts_with(['-', '/', '~']) || words.last() == Some(&word);
    prints_file
        && !line.contains(['=', '$', '|', ';', '(', '\\'])
        && !line.split_whitespace().any(is_argument)
}

/// Returns whether a line is an indented command after `#`, which is how authors show a container's shell.
fn is_inner_prompt(line: &str) -> bool {
    line.starts_with(' ') && line.trim_start().strip_prefix("# ").is_some_and(is_command)
}

fn is_blank(line: &&str) -> bool {
    line.trim().is_empty()
}

fn is_code(line: &&str) -> bool {
    !is_blank(line) && !line.trim_start().starts_with('#')
}

/// Tells `> out.yaml` at the end of a continued command from the shell's secondary prompt.
fn is_redirection(line: &str) -> bool {
    matches!(line.split(' ').collect::<Vec<_>>()[..], [">", file] if crate::files::is_yaml(file))
}

/// Returns whether the text after a `#` is a command.
///
/// Many programs are also English words, so a comment such as "# watch the Pods" isn't a command.
/// Neither is a label such as "# docker-compose file".
pub(crate) fn is_command_after_hash(line: &str) -> bool {
    let program = line.split(' ').next().unwrap_or_default();
    is_among(program, "kubectl helm kubeadm docker minikube curl")
        || is_command(line) && line.contains(['/', '-']) && !line.ends_with(" file")
}

/// Returns the command after a prompt, or `None` if the line has no prompt.
pub(crate) fn strip_prompt(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let bare = line.strip_prefix("PS>").or(line.strip_prefix(['$', '>']));
    let is_typed = |command: &&str| is_command(command) && !is_for_windows(line);
    if let Some(command) = bare.map(str::trim_start).filter(is_typed) {
        return Some(command);
    }

    // In `tool run # cat the file`, the `#` starts a comment.
    let command = paste::strip_prompt(line, is_program)?;
    let prompt = &line[..line.len() - command.len()];
    let is_comment =
        prompt.contains(" #") && !prompt.starts_with(['/', '~']) && !prompt.contains('@');
    let is_progress = prompt.starts_with('%') && command.starts_with("Total");
    (!is_comment && !is_progress && !line.starts_with('#')).then_some(command)
}

/// Returns whether a line looks like something that a program printed.
pub(crate) fn is_output(line: &str) -> bool {
    let code = line.split(" #").next().unwrap_or_default().trim();
    let words: Vec<&str> = code.split_whitespace().collect();
    let Some(first) = words.first().copied() else { return false };
    if is_assignment(first) || matches!(first, "kubectl" | "k" | "." | "[" | "[[") {
        return false;
    }

    let starts_like_program = first
        .starts_with(|c: char| c.is_ascii_lowercase() || "/~$(".contains(c))
        || first.starts_with("./")
        || first.starts_with("../");
    let columns = code.split("  ").filter(|column| !column.is_empty()).count();
    // Tables have at least three spaces between their columns.
    let is_spaced_command = is_program(first) && !code.contains("   ");
    let is_table_row = columns > 2 && !code.contains(" -") && !is_spaced_command
        || columns > 1 && !is_program(first);
    let is_label = first.ends_with([':', ',', '/']) || first.contains("://");
    let opens_section = words.get(1) == Some(&"{") && !first.ends_with("()");
    !starts_like_program
        || is_label
        || opens_section
        || is_table_row
        || is_object_name(first)
        || is_result(&words)
}

/// Returns whether a word names an object as kubectl prints it, such as `deployment.apps/web`.
fn is_object_name(word: &str) -> bool {
    let Some((resource, name)) = word.split_once('/') else { return false };
    let kind = resource.split('.').next().unwrap_or_default();
    kind_named(kind).is_some_and(|info| info.singular == kind)
        && !name.contains('/')
        && !is_script(name)
}

/// Returns whether words are a result of kubectl, such as `pod/web created` or `pod "web" deleted`.
fn is_result(words: &[&str]) -> bool {
    match words {
        [_, name, verb, ..] if name.starts_with('"') && name.ends_with('"') => {
            is_among(verb, RESULTS) || *verb == "successfully"
        }
        [object, rest @ ..] if object.contains('/') && !object.starts_with(['.', '/', '~']) => {
            rest.iter().any(|word| is_among(word, RESULTS) || is_among(word, "condition rolled"))
        }
        _ => false,
    }
}

/// Returns whether a line works only in PowerShell or `cmd.exe`.
fn is_for_windows(line: &str) -> bool {
    let line = line.trim();
    let mut words = line.split_whitespace();
    let first = words.next().unwrap_or_default();

    let is_cmdlet = |word: &str| {
        word.split_once('-').is_some_and(|(verb, noun)| {
            is_among(
                verb,
                "Get Set New Remove Invoke Select Write Out Start Add ConvertTo ConvertFrom",
            ) && noun.starts_with(|c: char| c.is_ascii_uppercase())
                && !noun.ends_with(':')
        })
    };
    let assigns = first.len() > 1
        && first.starts_with('$')
        && (first.contains('=') || words.next() == Some("="));

    assigns
        || is_among(first, WINDOWS_PROGRAMS)
        || first.ends_with(".ps1")
        || first.ends_with(".exe")
        || line.contains(".\\") && !line.contains(['\'', '"', '{'])
        || line.ends_with(" `")
        || line.split('|').any(|stage| stage.split_whitespace().next().is_some_and(is_cmdlet))
}

/// Comments out each paragraph that has a command for Windows, because its other commands depend on it.
fn disable_windows_commands(lines: &[&str]) -> String {
    let mut script = String::new();
    for paragraph in lines.split_inclusive(is_blank) {
        let has_document = paragraph.iter().any(|line| line.contains("<<"));
        let is_disabled = !has_document && paragraph.iter().any(|line| is_for_windows(line));
        for line in paragraph {
            if is_disabled && !is_blank(line) && !line.starts_with('#') {
                script.push_str("# ");
            }
            script.push_str(line);
            script.push('\n');
        }
    }
    script
}
