//! Turns the code blocks of a written solution into terminal commands.
//!
//! A written solution mixes commands, manifests, YAML excerpts and sample output. Only the first two
//! can be replayed.

use api::Json;

/// A fenced code block.
#[derive(Clone, Debug, PartialEq)]
pub struct CodeBlock {
    /// The first word of the info string, in lowercase. May be empty.
    pub language: String,
    /// The contents.
    pub code: String,
    /// Whether the text before the block introduces it as output.
    pub is_output: bool,
}

/// The replayable part of a solution.
#[derive(Debug, Default, PartialEq)]
pub struct Solution {
    /// The commands, in order.
    pub commands: Vec<String>,
    /// What was left out, and why.
    pub skipped: Vec<String>,
}

const SHELL_LANGUAGES: [&str; 8] = ["", "bash", "sh", "shell", "zsh", "console", "plain", "text"];
const EDITORS: [&str; 5] = ["vi", "vim", "nano", "emacs", "watch"];

/// Converts code blocks to commands. A manifest is written to the file that the solution applies or
/// edits next to it, or else applied directly.
pub fn solution(blocks: &[CodeBlock]) -> Solution {
    let mut solution = Solution::default();
    let mut edited_file = None;
    for (index, block) in blocks.iter().enumerate().filter(|(_, block)| !block.is_output) {
        if is_manifest(&block.code) {
            let next = blocks.get(index + 1).filter(|next| is_shell(next));
            let applied = next.and_then(|next| applied_file(&next.code));
            let target = match (applied, edited_file.take()) {
                (Some(file), _) => format!("cat > {file}"),
                (None, Some(file)) => format!("tee {file} <<'YAML' | kubectl apply --force -f -"),
                (None, None) => "kubectl apply --force -f -".to_owned(),
            };
            let redirect = if target.contains("<<") { "" } else { " <<'YAML'" };
            solution.commands.push(format!("{target}{redirect}\n{}\nYAML", block.code.trim_end()));
        } else if is_shell(block) {
            for command in split(&block.code) {
                let first_line = command.lines().next().unwrap_or_default();
                let words: Vec<&str> = first_line.split_whitespace().collect();
                if let [editor, file] = words[..]
                    && EDITORS.contains(&editor)
                {
                    edited_file = Some(file.to_owned());
                }
                match needs_a_person(&words) {
                    Some(why) => solution.skipped.push(format!("`{first_line}`, which {why}")),
                    None => solution.commands.push(command),
                }
            }
        } else {
            let first_line = block.code.lines().next().unwrap_or_default().trim();
            solution.skipped.push(format!(
                "the block that starts with `{first_line}`, which is neither a command nor a complete manifest"
            ));
        }
    }
    solution
}

/// Splits a shell block into complete commands, without comments and prompts. If the block has
/// prompts, the lines without one are output.
pub fn split(code: &str) -> Vec<String> {
    let has_prompts = code.lines().any(|line| line.starts_with("$ "));
    let (mut commands, mut pending) = (Vec::new(), String::new());
    for line in code.lines() {
        if pending.is_empty() {
            let command = if has_prompts { line.strip_prefix("$ ") } else { Some(line) };
            let command = command.unwrap_or_default().trim();
            if command.is_empty() || command.starts_with('#') {
                continue;
            }
            pending.push_str(command);
        } else {
            pending.push('\n');
            pending.push_str(line);
        }
        if is_complete(&pending) {
            commands.push(std::mem::take(&mut pending));
        }
    }
    commands.extend((!pending.is_empty()).then_some(pending));
    commands
}

fn is_complete(command: &str) -> bool {
    let here_documents_end = command.split("<<").skip(1).all(|rest| {
        let word = rest.trim_start_matches(['-', ' ', '\'', '"', '\\']);
        let end = word.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default();
        end.is_empty() || rest.lines().skip(1).any(|line| line.trim() == end)
    });
    let words: Vec<&str> = command.split_whitespace().collect();
    here_documents_end
        && !command.ends_with('\\')
        && (has_placeholder(&words) || shell::compile(command).is_ok())
}

/// Returns why a command can't run unattended, if it can't.
fn needs_a_person(words: &[&str]) -> Option<&'static str> {
    let words = words.strip_prefix(&["sudo"]).unwrap_or(words);
    let has = |wanted: &[&str]| words.iter().any(|word| wanted.contains(word));
    let is_kubectl = matches!(words.first(), Some(&("kubectl" | "k")));
    let opens_shell = matches!(words.last(), Some(&("sh" | "bash" | "/bin/sh" | "/bin/bash")));
    if has_placeholder(words) {
        Some("has a placeholder")
    } else if words.first().is_some_and(|program| EDITORS.contains(program))
        || is_kubectl && (has(&["edit"]) || opens_shell && has(&["-it", "-ti"]))
    {
        Some("is interactive")
    } else if is_kubectl && (has(&["-w", "--watch"]) || has(&["logs"]) && has(&["-f", "--follow"]))
    {
        Some("never ends")
    } else {
        None
    }
}

/// Returns whether a word contains something like `<pod-name>`, outside quotes.
fn has_placeholder(words: &[&str]) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c))
    };
    words.iter().take_while(|word| !word.contains(['\'', '"']) && !word.starts_with("<<")).any(
        |word| {
            let inside = word.split_once('<').and_then(|(_, rest)| rest.split_once('>'));
            inside.is_some_and(|(name, _)| is_name(name))
        },
    )
}

/// Returns whether a block holds commands. Its first word decides, because authors label here-documents
/// as YAML and leave other blocks unlabeled.
pub fn is_shell(block: &CodeBlock) -> bool {
    let mut lines = block.code.lines().map(str::trim);
    let Some(line) = lines.find(|line| !line.is_empty() && !line.starts_with('#')) else {
        return SHELL_LANGUAGES.contains(&&*block.language);
    };
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_program = word.contains('=')
        || word.starts_with(|c: char| c.is_ascii_lowercase() || "$/~".contains(c))
        || word.starts_with("./");
    let is_labeled = SHELL_LANGUAGES.contains(&&*block.language);
    is_program && !word.ends_with(':') && (is_labeled || word == "kubectl" || line.contains("<<"))
}

fn is_manifest(code: &str) -> bool {
    let is_object = |document: &Json| {
        let has = |path: &[&str]| document.at(path).and_then(Json::as_str).is_some();
        has(&["apiVersion"]) && has(&["kind"]) && has(&["metadata", "name"])
    };
    let is_excerpt = code.lines().any(|line| line.trim() == "...");
    let documents = manifest::parse(code).unwrap_or_default();
    !is_excerpt
        && !documents.is_empty()
        && documents.iter().all(|document| is_object(&document.value))
}

/// Returns the YAML file that a block's first command passes to `kubectl -f`.
fn applied_file(code: &str) -> Option<String> {
    let first = split(code).into_iter().next()?;
    let mut words = first.split_whitespace().skip_while(|word| *word != "-f").skip(1);
    let is_file = |word: &&str| word.ends_with(".yaml") || word.ends_with(".yml");
    words.next().filter(is_file).filter(|file| !file.contains(['<', ':'])).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}";

    fn check(blocks: &[(&str, &str)], commands: &[&str], skipped: usize) {
        let block = |(language, code): &(&str, &str)| CodeBlock {
            language: (*language).into(),
            code: format!("{code}\n"),
            is_output: false,
        };
        let solution = solution(&blocks.iter().map(block).collect::<Vec<_>>());
        assert_eq!(solution.commands, commands);
        assert_eq!(solution.skipped.len(), skipped, "{:?}", solution.skipped);
    }

    #[test]
    fn commands_that_span_lines_stay_whole() {
        let commands =
            ["a \\\n  -b", "cat <<'EOF' | c\nx\n\nEOF", "for i in 1; do\n d\ndone", "e '\n'"];
        check(&[("bash", &format!("# first\n{}", commands.join("\n\n")))], &commands, 0);
    }

    #[test]
    fn output_after_a_prompt_is_not_a_command() {
        check(&[("", "$ kubectl get pods\nNAME\n$ ls")], &["kubectl get pods", "ls"], 0);
    }

    #[test]
    fn a_manifest_is_applied_whatever_its_label() {
        let command = format!("kubectl apply --force -f - <<'YAML'\n{POD}\nYAML");
        check(&[("yaml", POD), ("bash", POD)], &[&command, &command], 0);
    }

    #[test]
    fn a_manifest_goes_into_the_file_that_is_applied_next() {
        let apply = "kubectl apply -f a.yaml";
        check(
            &[("yaml", POD), ("sh", apply)],
            &[&format!("cat > a.yaml <<'YAML'\n{POD}\nYAML"), apply],
            0,
        );
    }

    #[test]
    fn a_here_document_labeled_as_yaml_is_a_command() {
        let command = format!("kubectl apply -f - <<EOF\n{POD}\nEOF");
        check(&[("yaml", &command)], &[&command], 0);
    }

    #[test]
    fn excerpts_and_commands_that_need_a_person_are_reported() {
        let commands = "kubectl edit pod a\nkubectl logs <pod>\nkubectl get pods -w\nvim a\nls";
        check(&[("yaml", "spec:\n  replicas: 2"), ("", "NAME  AGE"), ("", commands)], &["ls"], 6);
    }
}
