//! Gives each lab its own verdict, in a chapter that has several.

use std::ops::Range;

use i18n::t;
use protocol::{ChapterReport, ChapterVerdict, LabReport, TextNode};

use super::actions::{self, Plan};
use super::attempt::Attempt;
use super::{Check, starter, verdict};
use crate::files::is_among;

const LAB_WORDS: &str = "lab exercise practice assignment scenario question übung aufgabe ejercicio \
    práctica laboratorio actividad exercice atelier tp exercício laboratório esercizio";
/// With this many commands, a chapter's main sections count as labs whatever their titles.
const LONG_CHAPTER_COMMANDS_MIN: usize = 100;

/// A section with commands.
pub(super) struct Lab {
    title: String,
    /// Its top-level nodes in the chapter.
    nodes: Range<usize>,
    /// What its own text says. The steps are played from the chapter's plan.
    plan: Plan,
}

/// Returns a chapter's labs, or none unless it has several.
pub(super) fn find(nodes: &[TextNode], plan: &Plan) -> Vec<Lab> {
    let commands = plan.steps.iter().filter(|step| step.command().is_some());
    let command_nodes: Vec<usize> = commands.map(|step| step.node).collect();
    let levels = || (1..=6).map(|level| sections(nodes, level, &command_nodes));

    let mut found =
        levels().find(|sections| sections.iter().filter(|(title, _)| names_lab(title)).count() > 1);
    if found.is_none() && command_nodes.len() >= LONG_CHAPTER_COMMANDS_MIN {
        found = levels().find(|sections| sections.len() > 1);
    }

    let to_lab = |(title, range): (String, Range<usize>)| Lab {
        title,
        plan: actions::plan(&nodes[range.clone()]),
        nodes: range,
    };
    found.unwrap_or_default().into_iter().map(to_lab).collect()
}

/// Divides a chapter at the headings down to a level, and returns the parts that have commands.
fn sections(
    nodes: &[TextNode],
    level_max: u8,
    command_nodes: &[usize],
) -> Vec<(String, Range<usize>)> {
    let mut sections: Vec<(String, Range<usize>)> = Vec::new();
    for (index, node) in nodes.iter().enumerate() {
        if let TextNode::Heading { level, children, .. } = node
            && *level <= level_max
        {
            sections.push((TextNode::plain_text(children), index..index + 1));
        } else if let Some((_, range)) = sections.last_mut() {
            range.end = index + 1;
        }
    }

    sections.retain(|(_, range)| command_nodes.iter().any(|node| range.contains(node)));
    sections
}

/// Returns whether a title starts like "Lab 2", "3. Exercise" or "Lab: Services", and unlike "Lab setup".
fn names_lab(title: &str) -> bool {
    let title = title.to_lowercase();
    let first_word = title.split(|c: char| !c.is_alphabetic()).find(|word| !word.is_empty());
    first_word.is_some_and(|word| is_among(word, LAB_WORDS))
        && title.contains(|c: char| c.is_numeric() || ":-–—".contains(c))
}

/// Judges each lab by its own commands. Call this before the chapter's verdict marks consequences.
pub(super) fn conclude(
    check: &Check,
    chapter: &ChapterReport,
    attempt: &Attempt,
) -> Vec<LabReport> {
    let mut reports: Vec<LabReport> = Vec::new();
    for lab in &attempt.labs {
        let is_inside = |index: &usize| lab.nodes.contains(&attempt.command_nodes[*index]);
        let indexes: Vec<usize> = (0..chapter.commands.len()).filter(is_inside).collect();
        let mut observations = attempt.observations.of_commands(&indexes);
        observations.shows_stand_in = starter::has_unknown_image(check, &lab.plan.viewed_manifests);

        let commands = indexes.iter().map(|index| chapter.commands[*index].clone()).collect();
        let mut part = ChapterReport {
            commands,
            omissions: chapter.omissions.clone(),
            ..ChapterReport::default()
        };
        if part.commands.iter().all(|command| command.is_optional) {
            continue;
        }
        verdict::conclude(&mut part, &lab.plan, &observations);

        let cause = part.cause.map(|position| position as usize);
        let mut report = LabReport {
            title: lab.title.clone(),
            verdict: part.verdict.unwrap_or(ChapterVerdict::CantTell),
            cause: cause.map(|position| indexes[position] as u32),
            reason: part.reason,
        };
        if report.verdict == ChapterVerdict::Fails
            && cause.is_none_or(|position| !observations.usage_errors.contains(&position))
            && reports.iter().any(|earlier| !earlier.verdict.is_working())
        {
            report.verdict = ChapterVerdict::CantTell;
            report.reason = t!("course-verdict-earlier-lab", detail = report.reason.as_str());
        }
        reports.push(report);
    }
    reports
}
