//! Decides whether a code block holds commands, YAML, a file to save, sample output or other code.
//!
//! The content counts for more than the language, because authors label output as `bash` and
//! here-documents as `yaml`, and leave many blocks unlabeled.

use protocol::{CommandBlock, TextElement, TextNode, YamlToken};

use super::dialects::RUN_MARKER;
use super::fence::indentation;
use super::file_names;
use super::html::Arguments;
use crate::commands::{self, Transcript};
use crate::files::is_among;

const SHELL_LANGUAGES: &str =
    "bash sh shell zsh ksh console terminal shell-session sh-session shellsession shell-script";
const OUTPUT_LANGUAGES: &str = "output out stdout log logs result";
const PLAIN_LANGUAGES: &str = "text txt plain plaintext none";
/// Languages whose statements can look like commands.
const PROGRAMMING_LANGUAGES: &str = "c cpp csharp cs diff docker dockerfile go golang groovy hcl html \
    ini java javascript js json jsx lua make makefile markdown md mermaid nginx perl php properties py \
    python rego ruby rust sql terraform tf toml ts typescript xml";
/// A paragraph with more words says more than "this is the output".
const LABEL_WORDS_MAX: usize = 12;

/// Adds a code block to `siblings`. `introduction` is the text since the last block or heading.
pub(super) fn push(siblings: &mut Vec<TextNode>, info: &str, code: &str, introduction: &str) {
    let code = dedent(code);
    let arguments = Arguments::parse(info.trim_matches(['{', '}', '.', ' ']));
    let label = arguments.positional.first().copied().filter(|label| *label != RUN_MARKER);
    let language = label.unwrap_or_default().split([',', '{', ':', '[']).next().unwrap_or_default();
    let language = language.to_lowercase();
    let is_announced = announces_output(introduction) || is_among(&language, OUTPUT_LANGUAGES);

    let is_marked = arguments.positional.contains(&RUN_MARKER);
    let labeled = || file_names::labeled(&arguments, &code, introduction);
    let saved_file = file_names::to_save(&arguments, &code, introduction).or_else(labeled);
    let saved_file = saved_file.filter(|_| !is_announced);
    let is_script = saved_file
        .as_ref()
        .is_some_and(|name| !is_marked && file_names::is_script(name, &code, introduction));
    let is_requested = is_among(&language, SHELL_LANGUAGES)
        && says_to_run(introduction)
        && commands::starts_script(first_line(&code));
    let is_doubtful = is_announced && !is_requested;
    if !is_script && let Some(block) = command_block(&code, &language, is_doubtful, is_marked) {
        return siblings.push(TextNode::Commands(block));
    }

    let is_plain = language.is_empty()
        || is_among(&language, SHELL_LANGUAGES)
        || is_among(&language, PLAIN_LANGUAGES);
    let is_yaml = is_among(&language, "yaml yml") || is_plain && looks_like_yaml(&code);
    let is_output = is_announced || is_plain && !is_yaml && commands::is_output(first_line(&code));
    if is_output && saved_file.is_none() && attach_output(siblings, &code) {
        return;
    }

    siblings.push(if is_yaml {
        let is_manifest = commands::is_manifest(&code);
        let is_named = is_manifest && !is_announced;
        let mentioned = is_named.then(|| file_names::of_manifest(&arguments, &code, introduction));
        let file_name = mentioned.flatten().or(saved_file);
        TextNode::Yaml { tokens: scenario::highlight_yaml(&code), is_manifest, file_name }
    } else if saved_file.is_some() {
        let tokens = vec![(YamlToken::Plain, code)];
        TextNode::Yaml { tokens, is_manifest: false, file_name: saved_file }
    } else {
        TextNode::CodeBlock(code)
    });
}

/// Converts inline code that stands alone or is marked as runnable.
pub(super) fn inline_command(code: &str, is_marked: bool) -> Option<TextNode> {
    // Markdown has already joined the lines of a continued command.
    let code = code.replace(" \\ ", " ");
    let has_arguments = code.trim().contains(' ');
    let block = command_block(&code, "", false, is_marked).filter(|_| is_marked || has_arguments);
    block.map(TextNode::Commands)
}

/// Returns whether the last line of `text` announces sample output.
pub fn announces_output(text: &str) -> bool {
    const PHRASES: [&str; 11] = [
        "expected",
        "you should see",
        "you will see",
        "you'll see",
        "output:",
        "example output",
        "sample output",
        "output similar",
        "output should",
        "output is similar",
        "output like",
    ];

    let sentence = last_sentence(text).replace("as expected", "").replace("unexpected", "");
    let Some(end) = PHRASES.iter().filter_map(|phrase| sentence.rfind(phrase)).max() else {
        return sentence.trim_matches(['[', ']', ' ']) == "output";
    };

    // In "to get the expected result, run:", the block is what to run.
    !sentence[end..].split([',', ';']).skip(1).any(is_order_to_run)
}

/// Returns whether the last line of `text` tells the reader to run something.
fn says_to_run(text: &str) -> bool {
    let line = text.trim_end().lines().next_back().unwrap_or_default().to_lowercase();
    let last_word = line.trim_end_matches([':', '.']).rsplit(' ').next().unwrap_or_default();
    is_among(last_word, "run running execute") || line.split([',', ';', '.']).any(is_order_to_run)
}

fn is_order_to_run(clause: &str) -> bool {
    let mut words = clause.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let verb = words.find(|word| !is_among(word, "now then next first finally so and please just"));
    verb.is_some_and(|verb| is_among(verb, "run execute type enter try use"))
}

/// Returns the last sentence of a text, in lowercase.
fn last_sentence(text: &str) -> String {
    let line = text.trim_end().lines().next_back().unwrap_or_default();
    line.rsplit(". ").next().unwrap_or_default().to_lowercase()
}

fn command_block(
    code: &str,
    language: &str,
    is_announced: bool,
    is_marked: bool,
) -> Option<CommandBlock> {
    if is_among(language, PROGRAMMING_LANGUAGES) || is_among(language, OUTPUT_LANGUAGES) {
        return None;
    }

    let Transcript { script, output } = Transcript::parse(code);
    let commands = commands::split(&script);
    let first_command = commands.first()?.lines().next()?;

    // Commands come before their output. Otherwise, they are lines of it that look like commands.
    let first = first_line(code);
    let is_prompted = commands::strip_prompt(first).is_some();
    let is_shell = is_among(language, SHELL_LANGUAGES);
    if !is_prompted && output.starts_with(first) && !code.trim_start().starts_with('#') {
        return None;
    }

    let is_known = if is_announced || is_among(language, "yaml yml") {
        let is_kubectl = |command: &String| {
            matches!(commands::words(command)[..], ["kubectl" | "k" | "helm", _, ..])
        };
        is_unmistakable(first_command)
            || commands::starts_script(first_command) && commands.iter().any(is_kubectl)
    } else {
        commands.iter().take(3).any(|command| commands::is_command(first_line(command)))
    };
    let is_labeled = is_shell && !is_announced && commands::may_be_command(first_command);
    let is_runnable = is_prompted || is_marked || is_known || is_labeled;
    let has_placeholder = commands.iter().any(|command| commands::has_placeholder(command));
    is_runnable.then_some(CommandBlock {
        source: code.into(),
        script,
        output,
        has_placeholder,
        ..CommandBlock::default()
    })
}

/// Returns whether a line is a command even where the text or the language suggests something else.
fn is_unmistakable(line: &str) -> bool {
    let words = commands::words(line);
    let is_syntax = |word: &&str| {
        let is_flag = word.starts_with('-') && word.contains(char::is_alphabetic);
        is_flag || is_among(word, "| && > >> do") || word.contains("$(")
    };

    match words[..] {
        ["kubectl" | "k" | "helm" | "cat" | "curl", ..] => true,
        // These also start lines of output, such as `minikube version: v1.36.0`.
        ["minikube" | "kind" | "k3d" | "docker" | "podman" | "git", verb, ..] => {
            commands::is_command(line) && verb.chars().all(|c| c.is_ascii_lowercase() || c == '-')
        }
        _ => commands::is_command(line) && words.iter().any(is_syntax),
    }
}

/// Returns the first line that is neither blank nor a comment.
fn first_line(code: &str) -> &str {
    let is_content = |line: &&str| !line.trim().is_empty() && !line.trim_start().starts_with('#');
    code.lines().find(is_content).unwrap_or_default()
}

fn looks_like_yaml(code: &str) -> bool {
    let mut lines = code.lines().filter(|line| !line.starts_with(['#', '.']) && *line != "---");
    let first = lines.find(|line| !line.trim().is_empty()).unwrap_or_default();
    let key = first.trim_start_matches([' ', '-']).split_once(':').map(|(key, _)| key);
    key.is_some_and(|key| {
        is_among(key, "apiVersion kind metadata spec containers volumes volumeMounts env resources")
    })
}

/// Makes `output` the sample output of the commands before it. A short label between them is dropped,
/// because the page shows its own.
fn attach_output(siblings: &mut Vec<TextNode>, output: &str) -> bool {
    let is_label = |children: &[TextNode]| {
        let text = TextNode::plain_text(children);
        let has_details =
            children.iter().any(|node| matches!(node, TextNode::Code(_) | TextNode::Link(..)));
        announces_output(&text)
            && !has_details
            && !text.contains(". ")
            && text.split_whitespace().count() <= LABEL_WORDS_MAX
    };

    let label_count = match siblings.last() {
        Some(TextNode::Element(TextElement::Paragraph, children)) if is_label(children) => 1,
        _ => 0,
    };
    let kept = siblings.len() - label_count;
    let label = TextNode::plain_text(&siblings[kept..]);
    match siblings[..kept].last_mut() {
        Some(TextNode::Commands(block)) if block.output.is_empty() => {
            block.output = output.to_owned();
            block.source.extend(["\n\n", format!("{label}\n{output}").trim_start_matches('\n')]);
            siblings.truncate(kept);
            true
        }
        _ => false,
    }
}

/// Removes the indentation that all lines share, and the blank lines around them.
pub(super) fn dedent(code: &str) -> String {
    let content = code.lines().filter(|line| !line.trim().is_empty());
    let margin = content.map(|line| indentation(line).len()).min().unwrap_or(0);
    let lines: Vec<&str> = code.lines().map(|line| line.get(margin..).unwrap_or("")).collect();
    lines.join("\n").trim_start_matches('\n').trim_end().to_owned()
}
