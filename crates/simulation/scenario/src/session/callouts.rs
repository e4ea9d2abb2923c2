//! Places the numbered callouts of a step's YAML blocks in the starter file that they show.

use protocol::{Callout, TextNode, YamlToken};

use super::render;
use crate::file::{Scenario, Step};

/// Returns the callouts for the starter file `path`, whose contents are now `text`.
///
/// A callout belongs to a key and not to a line number, so it follows the learner's edits.
pub(super) fn place(lesson: &Scenario, step: &Step, path: &str, text: &str) -> Vec<Callout> {
    let Some((_, original)) = lesson.files.iter().find(|(name, _)| *name == path) else {
        return Vec::new();
    };
    let original: Vec<&str> = original.lines().collect();

    let mut callouts = Vec::new();
    for block in render::blocks(lesson, &step.text) {
        let TextNode::Yaml { tokens, file_name: Some(file), .. } = block else { continue };
        if file != path {
            continue;
        }
        for callout in in_original(&tokens, &original) {
            let line = moved(callout.line, &original, text);
            callouts.extend(line.map(|line| Callout { line, ..callout }));
        }
    }
    callouts
}

/// Finds the lines of a block that have a callout in the file that it's an excerpt of.
fn in_original(tokens: &[(YamlToken, String)], original: &[&str]) -> Vec<Callout> {
    let mut lines = vec![(String::new(), None)];
    for (token, text) in tokens {
        for (position, piece) in text.split('\n').enumerate() {
            lines.extend((position > 0).then(Default::default));
            let Some((code, number)) = lines.last_mut() else { continue };
            match token {
                YamlToken::Plain | YamlToken::Key => code.push_str(piece),
                YamlToken::Callout => *number = piece.parse().ok(),
                YamlToken::Comment => {}
            }
        }
    }

    let mut candidates = (1..).zip(original);
    let mut callouts = Vec::new();
    for (code, number) in lines.iter().filter(|(code, _)| !code.trim().is_empty()) {
        let found = candidates.find(|(_, candidate)| is_same_line(candidate, code));
        callouts.extend(found.zip(*number).map(|((line, _), number)| Callout { line, number }));
    }
    callouts
}

/// Returns whether a line of a file is `code`, apart from its indentation and comment.
fn is_same_line(line: &str, code: &str) -> bool {
    let rest = line.trim().strip_prefix(code.trim()).map(str::trim_start);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('#'))
}

/// Returns where the 1-based `line` of `original` is in `text`: at the same occurrence of its key.
fn moved(line: u32, original: &[&str], text: &str) -> Option<u32> {
    fn key(line: &str) -> &str {
        line.split(':').next().unwrap_or(line)
    }

    let (wanted, earlier) = original[..line as usize].split_last()?;
    let occurrence = earlier.iter().filter(|other| key(other) == key(wanted)).count();
    let mut namesakes = (1..).zip(text.lines()).filter(|(_, other)| key(other) == key(wanted));
    namesakes.nth(occurrence).map(|(line, _)| line)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "a: 1\nlist:\n- name: x  # First.\n- name: y\nb: 2\n";

    #[track_caller]
    fn check(path: &str, text: &str, expected: &[(u32, u32)]) {
        let block = "```yaml\nlist:\n- name: x\n- name: y # (1)\nb: 2 # (2)\n```";
        let lesson = Scenario::parse(&format!(
            "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {{name: x}}\n\
             files: {{a.yaml: {FILE:?}}}\nsteps: [{{name: a, text: {block:?}}}]"
        ))
        .unwrap();

        let callouts = place(&lesson, &lesson.steps[0], path, text);
        let found: Vec<_> = callouts.iter().map(|it| (it.number, it.line)).collect();
        assert_eq!(found, expected);
    }

    #[test]
    fn an_excerpt_has_its_callouts_in_the_whole_file() {
        check("a.yaml", FILE, &[(1, 4), (2, 5)]);
        check("other.yaml", FILE, &[]);
    }

    #[test]
    fn callouts_follow_edits() {
        check("a.yaml", &format!("new: 0\n{}", FILE.replace("b: 2", "b:7")), &[(1, 5), (2, 6)]);
        check("a.yaml", &FILE.replace("- name: y\n", ""), &[(2, 4)]);
    }
}
