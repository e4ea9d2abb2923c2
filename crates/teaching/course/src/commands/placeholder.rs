//! Recognizes the parts of a command that the student has to replace.

use super::words;
use crate::files::is_among;
use crate::markdown::is_html_element;

/// The characters of the suffixes that Kubernetes generates for names.
const SUFFIX_CHARS: &str = "bcdfghjklmnpqrstvwxz0123456789";
/// A name in capitals that has one of these words stands for a value.
const VALUE_WORDS: &str = "NAME IP ID ADDRESS PORT NAMESPACE URL HERE FILE FILENAME PATH DIR DIRECTORY \
    POD PODNAME NODE NODENAME IMAGE RESOURCE TYPE VERSION REVISION";

/// Returns whether a command has something to replace: `<pod>`, `[pod-name]`, `POD_NAME`, `web-xxxxx`,
/// `web-`, `...`, or the generated name of one of the author's Pods.
pub fn has_placeholder(command: &str) -> bool {
    if !named_placeholders(command).is_empty() {
        return true;
    }

    // Quoted text and what follows `--` or a pipe are programs, patterns and data.
    let words = words(command);
    let takes_names =
        words.first().is_some_and(|program| is_among(program, "kubectl k helm curl wget ssh ping"));
    let arguments = words.iter().take_while(|word| !word.contains(['\'', '"']));
    let names = arguments.clone().take_while(|word| !matches!(**word, "--" | "|"));
    let names: Vec<&str> = names.copied().collect();

    arguments.into_iter().any(|word| is_blank_to_fill(word))
        || takes_names
            && (names.iter().any(|word| is_example_name(word)) || has_name_prefix(&names))
}

/// Returns whether an argument is only the start of a generated name, as in `kubectl logs web-`.
fn has_name_prefix(words: &[&str]) -> bool {
    // In these commands, a trailing hyphen removes a key.
    let removes_keys = words.iter().any(|word| is_among(word, "label annotate taint env"));

    words.windows(2).any(|pair| {
        let is_prefix = pair[1].starts_with(char::is_alphabetic)
            && pair[1].ends_with('-')
            && pair[1].chars().all(|c| c.is_ascii_alphanumeric() || "-/".contains(c));
        let is_pod = is_among(pair[0], "pod pods po") || pair[1].starts_with("pod/");
        is_prefix && (is_pod || !removes_keys)
    })
}

/// Returns whether Kubernetes could have generated the last part of a name.
fn is_random_suffix(part: &str) -> bool {
    part.len() == 5 && is_random(part)
}

fn is_random(part: &str) -> bool {
    part.chars().all(|c| SUFFIX_CHARS.contains(c))
}

/// Returns the names of the placeholders in angle brackets.
pub fn named_placeholders(text: &str) -> Vec<&str> {
    let mut names = Vec::new();
    for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
        let line = line.split(" # ").next().unwrap_or_default();
        for (start, _) in line.match_indices('<') {
            let rest = &line[start + 1..];
            let length = rest.find(|c: char| !c.is_alphanumeric() && !"-_ ./:|".contains(c));
            let (name, after) = rest.split_at(length.unwrap_or(rest.len()));

            let is_name = after.starts_with('>')
                && name.starts_with(char::is_alphabetic)
                && !name.ends_with([' ', '/'])
                && !line[..start].ends_with('<');
            if is_name && name != "none" && !is_markup(name, text) {
                names.push(name);
            }
        }
    }
    names
}

/// Returns whether `<name>` is a tag of the HTML or XML that a command writes or searches for.
fn is_markup(name: &str, text: &str) -> bool {
    text.contains(&format!("</{name}>"))
        || is_html_element(name) && (text.contains("</") || is_searched_for(name, text))
        || name == "br"
}

fn is_searched_for(name: &str, text: &str) -> bool {
    text.split_once("grep ").is_some_and(|(_, pattern)| pattern.contains(&format!("<{name}>")))
}

fn is_blank_to_fill(word: &str) -> bool {
    let lowercase = word.to_lowercase();
    let value = word.rsplit(['=', ':']).next().unwrap_or_default();
    let bracketed = value.strip_prefix('[').or(word.strip_prefix('['));
    let is_bracketed = bracketed.is_some_and(|rest| {
        rest.starts_with('-') || rest.starts_with(char::is_alphabetic) && !rest.contains("a-z")
    });

    is_bracketed
        || matches!(word, "..." | "…")
        || ["xxx", "yyy", "x.x.x", "a.b.c.d", "***", "@@", "path/to/"]
            .iter()
            .any(|blank| lowercase.contains(blank))
            && !word.contains(".XXX")
        || ["your_", "your-"].iter().any(|prefix| lowercase.contains(prefix)) && !word.contains('$')
}

fn is_example_name(word: &str) -> bool {
    let is_capitalized = |name: &str| {
        name.chars().all(|c| c.is_ascii_uppercase() || "_-".contains(c))
            && name.split(['_', '-']).any(|part| is_among(part, VALUE_WORDS))
            && !name.ends_with('-')
    };
    let is_generated = |name: &str| match name.rsplitn(3, '-').collect::<Vec<_>>()[..] {
        [suffix, hash, _] => {
            is_random_suffix(suffix) && (8..=10).contains(&hash.len()) && is_random(hash)
        }
        _ => false,
    };

    // Variables and keys are in capitals anyway.
    let (flag, value) = word.split_once('=').unwrap_or_default();
    let takes_value =
        flag.starts_with("--") && !value.contains('=') && !is_among(flag, "--env --keys --prefix");
    if word.contains('=') && !takes_value {
        return false;
    }

    let is_crossed_out =
        word.split(['=', '-', '.', ':', '/']).any(|part| part.eq_ignore_ascii_case("xx"));
    is_crossed_out
        || takes_value && (is_capitalized(value) || is_among(value, "x X N"))
        || !takes_value
            && word.split(['/', ':']).any(|name| is_capitalized(name) || is_generated(name))
}
