//! Finds the labs of a chapter that has several.

use std::ops::Range;

use protocol::TextNode;

use super::plan::{Action, Plan};
use crate::files::is_among;

const LAB_WORDS: &str = "lab exercise practice assignment scenario question übung aufgabe ejercicio \
    práctica laboratorio actividad exercice atelier tp exercício laboratório esercizio";
/// With this many commands, a chapter's main sections count as labs whatever their titles.
const LONG_CHAPTER_COMMANDS_MIN: usize = 100;

/// A section with commands.
pub(super) struct Lab {
    pub title: String,
    /// Its top-level nodes in the chapter.
    pub nodes: Range<usize>,
}

/// Returns a chapter's labs, or none unless it has several.
pub(super) fn find(nodes: &[TextNode], plan: &Plan) -> Vec<Lab> {
    let commands = plan
        .steps
        .iter()
        .filter(|step| matches!(step.action, Action::Run(_) | Action::Exclude(..)));
    let command_nodes: Vec<usize> = commands.map(|step| step.node).collect();
    let levels = || (1..=6).map(|level| sections(nodes, level, &command_nodes));

    let mut found =
        levels().find(|sections| sections.iter().filter(|lab| names_lab(&lab.title)).count() > 1);
    if found.is_none() && command_nodes.len() >= LONG_CHAPTER_COMMANDS_MIN {
        found = levels().find(|sections| sections.len() > 1);
    }
    found.unwrap_or_default()
}

/// Divides a chapter at the headings down to a level, and returns the parts that have commands.
fn sections(nodes: &[TextNode], level_max: u8, command_nodes: &[usize]) -> Vec<Lab> {
    let mut sections: Vec<Lab> = Vec::new();
    for (index, node) in nodes.iter().enumerate() {
        if let TextNode::Heading { level, children, .. } = node
            && *level <= level_max
        {
            sections.push(Lab { title: TextNode::plain_text(children), nodes: index..index + 1 });
        } else if let Some(section) = sections.last_mut() {
            section.nodes.end = index + 1;
        }
    }

    sections.retain(|section| command_nodes.iter().any(|node| section.nodes.contains(node)));
    sections
}

/// Returns whether a title starts like "Lab 2", "3. Exercise" or "Lab: Services", and unlike "Lab setup".
fn names_lab(title: &str) -> bool {
    let title = title.to_lowercase();
    let first_word = title.split(|c: char| !c.is_alphabetic()).find(|word| !word.is_empty());
    first_word.is_some_and(|word| is_among(word, LAB_WORDS))
        && title.contains(|c: char| c.is_numeric() || ":-–—".contains(c))
}
