//! Tells the exercises of a remark slide deck from the commands that only illustrate a slide.

use super::deck::class_opening;
use super::fence::{Fences, Line};
use crate::files::is_among;

/// The lines that open an exercise.
const OPENINGS: &str = ".lab[ .exercise[ .task[ .practice[ .hands-on[";

/// Returns whether a text marks its exercises.
pub(crate) fn has_exercises(source: &str) -> bool {
    source.lines().any(|line| is_among(line.trim(), OPENINGS))
}

/// Returns the text without the commands outside its exercises. YAML stays, because they may apply it.
pub(crate) fn only_exercises(source: &str) -> String {
    let mut text = String::new();
    let mut fences = Fences::default();
    let mut is_yaml = false;
    // The open content classes, from the exercise inward.
    let mut depth = 0;

    for line in source.lines() {
        let kind = fences.classify(line);
        let content = line.trim();
        match kind {
            Line::Opening => is_yaml = content.ends_with("yaml") || content.ends_with("yml"),
            Line::Prose if content == "---" => depth = 0,
            Line::Prose if depth == 0 => depth = usize::from(is_among(content, OPENINGS)),
            Line::Prose if class_opening(content) == Some(content) => depth += 1,
            Line::Prose if content == "]" => depth -= 1,
            _ => {}
        }

        if depth > 0 || kind != Line::Prose && is_yaml {
            text += line;
        } else if kind == Line::Prose {
            // Neither inline code nor an indented block remains.
            text += &content.replace('`', "");
        }
        text.push('\n');
    }
    text
}
