//! The card of a stage: the lines of a manifest or an output, in their own area beside the diagram.

use serde::{Deserialize, Serialize};

use crate::LineChange;

/// What a stage shows beside its diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StageCard {
    /// Lines of a manifest.
    Manifest {
        /// The file's name. Empty for the manifests that the scene starts with.
        file: String,
        /// The lines.
        lines: Vec<CardLine>,
    },
    /// The output of the stage's last command.
    Output,
}

impl StageCard {
    /// The most lines that a stage can choose from a manifest, and the most that output has
    /// before it's reduced to the lines that the stage names.
    pub const LINES_MAX: usize = 12;
}

/// One line of a card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CardLine {
    /// A line of the file or the output.
    Text {
        /// Its side in a diff.
        change: Option<LineChange>,
        /// The text, with its indentation.
        text: String,
    },
    /// The mark for lines that are left out.
    Gap {
        /// The indentation of the outermost of those lines.
        indent: usize,
    },
}

impl CardLine {
    /// The height of a gap's mark, as a share of a line's.
    pub const GAP_HEIGHT: f64 = 0.5;

    /// Returns the wanted lines and the keys that they are nested in, with a mark for each gap.
    ///
    /// Nesting is read from the indentation, so this serves both YAML and `kubectl describe`.
    pub fn excerpt(lines: &[(Option<LineChange>, &str)], is_wanted: &[bool]) -> Vec<CardLine> {
        let mut is_kept = is_wanted.to_vec();
        let mut open_depth = 0;
        for (index, (_, text)) in lines.iter().enumerate().rev() {
            let is_parent = is_content(text) && depth(text) < open_depth;
            if is_parent || is_wanted[index] && is_content(text) {
                is_kept[index] = true;
                open_depth = depth(text);
            }
        }

        let mut excerpt = Vec::new();
        for (&(change, text), is_kept) in lines.iter().zip(is_kept) {
            match excerpt.last_mut() {
                _ if is_kept => excerpt.push(CardLine::Text { change, text: text.into() }),
                _ if text.trim().is_empty() => {}
                Some(CardLine::Gap { indent }) => *indent = indent_of(text).min(*indent),
                _ => excerpt.push(CardLine::Gap { indent: indent_of(text) }),
            }
        }
        excerpt
    }
}

/// Returns whether a line is neither blank nor a comment.
fn is_content(line: &str) -> bool {
    line.trim_start().starts_with(|first| first != '#')
}

fn indent_of(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// Orders lines by nesting. An item of a list is inside a key that has the same indentation.
fn depth(line: &str) -> usize {
    2 * indent_of(line) + usize::from(line.trim_start().starts_with("- "))
}

/// The space that all stages of a step keep for their cards, so that the diagram doesn't move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CardSpace {
    /// Enough for this many lines.
    Lines(usize),
    /// Half of the figure, in a step that is about its output and not about its diagram.
    Half,
}

impl CardSpace {
    /// The space for the output of a command that the user types in a step without cards.
    pub const IMPROVISED: CardSpace = CardSpace::Lines(8);
}

#[cfg(test)]
mod tests {
    use super::*;

    const POD: &str = "\
kind: Pod
spec:
  containers:
  - name: web
    image: nginx

  - name: log
# It follows the file.
    image: busybox
    args: [tail]
  restartPolicy: Never";

    /// Checks the excerpt with the lines that have these numbers. `|` separates its lines.
    #[track_caller]
    fn check(numbers: &[usize], expected: &str) {
        let lines = Vec::from_iter(POD.lines().map(|text| (None, text)));
        let is_wanted = Vec::from_iter((1..=lines.len()).map(|number| numbers.contains(&number)));

        let excerpt = CardLine::excerpt(&lines, &is_wanted).into_iter().map(|line| match line {
            CardLine::Text { text, .. } => text,
            CardLine::Gap { indent } => format!("{:indent$}…", ""),
        });
        assert_eq!(Vec::from_iter(excerpt).join("|"), expected);
    }

    #[test]
    fn a_line_keeps_its_keys_and_the_start_of_its_item() {
        check(&[9], "…|spec:|  containers:|  …|  - name: log|…|    image: busybox|  …");
    }

    #[test]
    fn a_sibling_is_no_parent() {
        check(&[1, 11], "kind: Pod|spec:|…|  restartPolicy: Never");
    }

    #[test]
    fn a_blank_line_is_no_gap() {
        check(&[5, 7], "…|spec:|  containers:|  - name: web|    image: nginx|  - name: log|…");
    }
}
