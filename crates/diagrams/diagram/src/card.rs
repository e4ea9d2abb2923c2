//! The card that shows a manifest or a command's output, in its own area beside the diagram.
//!
//! [`FigureAreas`] divides a figure between the diagram and the card, and [`Card::layout`] fits the
//! text to the card's area. The page renders the result as HTML, and a still as SVG.

mod areas;
mod layout;
mod table;
#[cfg(test)]
mod tests;

use i18n::t;
use protocol::{CardLine, LineChange, PartSelector, StageCard, StageOutline};

pub use areas::FigureAreas;
pub use layout::{CardLayout, CardRow};

/// The text of a card.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    title: String,
    lines: Vec<CardLine>,
    /// The lines to show if those don't fit.
    excerpt: Option<Vec<CardLine>>,
    /// The words that the stage's sentence names, each with the number of its color.
    colored_words: Vec<(String, usize)>,
    is_output: bool,
}

impl Card {
    /// Returns what a stage shows once its last command has printed `output`, if it shows anything.
    pub fn of_stage(stage: &StageOutline, output: &str) -> Option<Card> {
        let mut card = match stage.card.as_ref().or(stage.earlier_card.as_ref())? {
            StageCard::Manifest { file, lines } => Card::of_manifest(file, lines),
            // The reader has yet to run a command, or it has yet to print.
            StageCard::Output if stage.is_in_story && output.trim().is_empty() => {
                Card::awaiting_output()
            }
            StageCard::Output => Card::of_output(output)?.focused_on(&stage.named_words()),
        };

        // The sentence isn't about an earlier stage's card.
        if stage.card.is_some() {
            for (phrase, color) in stage.colored_phrases() {
                let words = phrase.parts.iter().filter_map(PartSelector::free_words);
                card.colored_words.extend(words.filter_map(|words| Some((words.into(), color?))));
            }
        }
        Some(card)
    }

    /// Returns a card with all of a command's output, unless there is none.
    pub fn of_output(output: &str) -> Option<Card> {
        let is_diff = output.starts_with("diff ");
        let read_line = |line: &str| {
            let (change, text) = if is_diff { split_sign(line) } else { (None, line) };
            CardLine::Text { change, text: text.trim_end().replace('\t', "  ") }
        };
        let lines = Vec::from_iter(output.trim_end().lines().map(read_line));

        (!lines.is_empty()).then(|| Card { lines, ..Card::awaiting_output() })
    }

    /// Returns a card for output, on which nothing has been printed.
    pub fn awaiting_output() -> Card {
        Card {
            title: t!("stage-card-output").into(),
            lines: vec![CardLine::Gap { indent: 0 }],
            excerpt: None,
            colored_words: Vec::new(),
            is_output: true,
        }
    }

    fn of_manifest(file: &str, lines: &[CardLine]) -> Card {
        Card {
            title: if file.is_empty() { t!("stage-card-manifest") } else { file }.into(),
            lines: lines.to_vec(),
            excerpt: None,
            colored_words: Vec::new(),
            is_output: false,
        }
    }

    /// Chooses the lines of an output that contain some words, with a table's header. Of several
    /// lines with the same words, only the outermost count, so that `spec:` is the object's own.
    fn focused_on(mut self, all_words: &[&str]) -> Card {
        let lines = Vec::from_iter(self.texts());
        let indent = |text: &str| text.len() - text.trim_start().len();

        let mut is_wanted = vec![false; lines.len()];
        for words in all_words {
            let matching = lines.iter().enumerate().filter(|(_, (_, text))| text.contains(words));
            let outermost = matching.clone().map(|(_, (_, text))| indent(text)).min();
            for (index, (_, text)) in matching {
                is_wanted[index] |= Some(indent(text)) == outermost;
            }
        }
        if !is_wanted.contains(&true) {
            return self;
        }
        is_wanted[0] |= table::is_header(lines[0].1);

        let excerpt = CardLine::excerpt(&lines, &is_wanted);
        if lines.len() > StageCard::LINES_MAX {
            self.lines = excerpt;
        } else {
            self.excerpt = Some(excerpt);
        }
        self
    }

    /// Returns whether a selector matches a line.
    pub fn has_part(&self, selector: &PartSelector) -> bool {
        let words = selector.free_words();
        words.is_some_and(|words| self.texts().any(|(_, text)| text.contains(words)))
    }

    /// Returns the title and the lines, for those who can't see a picture of the card.
    pub fn text(&self) -> String {
        let rows = self.rows(&self.lines).into_iter().map(|row| row.text);
        Vec::from_iter([self.title.clone()].into_iter().chain(rows)).join("\n")
    }

    fn texts(&self) -> impl Iterator<Item = (Option<LineChange>, &str)> {
        self.lines.iter().filter_map(|line| match line {
            CardLine::Text { change, text } => Some((*change, text.as_str())),
            CardLine::Gap { .. } => None,
        })
    }

    /// Returns one row for each line. Those of a diff start with their sign.
    fn rows(&self, lines: &[CardLine]) -> Vec<CardRow> {
        let is_diff = self.texts().any(|(change, _)| change.is_some());
        let sign = |change| match change {
            Some(LineChange::Added) => "+ ",
            Some(LineChange::Removed) => "− ",
            None if is_diff => "  ",
            None => "",
        };

        let row = |line: &CardLine| match *line {
            CardLine::Text { change, ref text } => {
                let named = self.colored_words.iter().find(|(words, _)| text.contains(words));
                let color = named.map(|(_, color)| *color);
                CardRow {
                    text: format!("{}{text}", sign(change)),
                    change,
                    color,
                    ..CardRow::default()
                }
            }
            CardLine::Gap { indent } => CardRow::gap(sign(None).chars().count() + indent),
        };
        lines.iter().map(row).collect()
    }
}

/// Splits a line of a unified diff into its side and its text.
fn split_sign(line: &str) -> (Option<LineChange>, &str) {
    match line.split_at_checked(1) {
        _ if line.starts_with("--- ") || line.starts_with("+++ ") => (None, line),
        Some(("-", text)) => (Some(LineChange::Removed), text),
        Some(("+", text)) => (Some(LineChange::Added), text),
        Some((" ", text)) => (None, text),
        _ => (None, line),
    }
}
