//! Decides whether a text is a deck, and for which tool.
//!
//! The front matter decides, or else syntax that only one tool has. A deck for reveal.js may have
//! neither, and is recognized by separators that cut all of it into pieces of a slide's size.

use super::markup::class_opening;
use super::properties::{Properties, REMARK_PROPERTIES, directives, property};
use super::rows::{Marker, Row};
use super::separators::Separators;
use super::slidev::{slide_head, split_yaml_head};
use super::syntax::{Syntax, Tool, ends_in_paragraph};
use crate::files::is_among;

const SLIDEV_SETTINGS: &str =
    "highlighter drawings mdc comark colorSchema canvasWidth routerMode lineNumbers";
const SLIDEV_PROPERTIES: &str =
    "layout transition class src hide hideInToc disabled clicks level background";
const REVEAL_SETTINGS: &str =
    "revealOptions slideOptions separator verticalSeparator notesSeparator highlightTheme";
/// The words in a path that suggest a deck.
const DECK_NAMES: &str = "slide slides deck decks presentation presentations talk talks folien";
/// The size of a full slide.
const SLIDE_LINES_MAX: usize = 24;
const SLIDE_BYTES_MAX: usize = 1_000;

/// How a text was recognized as a deck.
pub(super) struct Recognition {
    pub syntax: Syntax,
    /// Whether only its shape says so.
    pub is_guess: bool,
}

pub(super) fn recognize(
    head: &Properties<'_>,
    rows: &[Row<'_>],
    separators: Separators,
    path: &str,
) -> Option<Recognition> {
    if head.get("slides") == Some("false") {
        return None;
    }

    let known = declared_tool(head).or_else(|| evident_tool(rows));
    let count = |marker: &str| rows.iter().filter(|row| row.prose().starts_with(marker)).count();
    let has_remark_notes = rows.iter().any(|row| row.prose() == "???")
        && count("???") >= count("Note:") + count("Notes:");
    let tool = known.unwrap_or(if has_remark_notes { Tool::Remark } else { Tool::Reveal });
    let is_guess = known.is_none() && !head.is_true("slides");

    let mut syntax = Syntax::new(tool, head, rows, separators);
    if tool == Tool::Reveal && syntax.split(rows).len() == 1 {
        let gaps = rows.windows(4).filter(|it| {
            it[..3]
                .iter()
                .all(|row| row.text.is_empty() && row.comments.is_empty() && row.notes.is_empty())
                && !it[3].is_blank()
        });
        syntax.splits_at_gaps = gaps.count() > 1;
        if !syntax.splits_at_gaps && !is_guess {
            syntax.heading_levels = vec![1, 2];
        }
    }

    let path = path.to_lowercase();
    let is_suggested = head.has("theme transition")
        || path.split(|c: char| !c.is_alphabetic()).any(|word| is_among(word, DECK_NAMES));
    let is_deck = !is_guess || has_deck_shape(&syntax, rows, is_suggested);
    is_deck.then_some(Recognition { syntax, is_guess })
}

fn declared_tool(head: &Properties<'_>) -> Option<Tool> {
    if head.is_true("marp")
        || head.has("headingDivider _class")
        || head.is_true("paginate") && head.has("theme")
    {
        Some(Tool::Marp)
    } else if head.has(REVEAL_SETTINGS) || head.get("type") == Some("slide") {
        Some(Tool::Reveal)
    } else {
        (head.has(SLIDEV_SETTINGS) && head.has("theme class transition")).then_some(Tool::Slidev)
    }
}

/// Returns the tool whose syntax the text uses most often.
fn evident_tool(rows: &[Row<'_>]) -> Option<Tool> {
    let mut signs: Vec<Tool> = rows.iter().filter_map(sign_in).collect();

    // Other texts may have a line that looks like a property, so it counts only at the top of a slide.
    let parts: Vec<&[Row<'_>]> = rows.split(|row| row.prose() == "---").collect();
    let notes = rows.iter().filter(|row| row.prose() == "???").count();
    if parts.len() + notes > 1 {
        signs.extend(parts.iter().filter_map(|part| sign_at_top(part)));
    }
    if notes > 1 && parts.len() >= notes {
        signs.extend(std::iter::repeat_n(Tool::Remark, notes));
    }

    let count = |tool: &Tool| signs.iter().filter(|sign| *sign == tool).count();
    let tools = [Tool::Marp, Tool::Slidev, Tool::Reveal, Tool::Remark];
    tools.into_iter().filter(|tool| signs.contains(tool)).max_by_key(count)
}

fn sign_in(row: &Row<'_>) -> Option<Tool> {
    let line = row.prose().trim_start();
    let is_for_reveal = |comment: &&str| {
        [".slide:", ".element"].iter().any(|it| comment.trim_start().starts_with(it))
    };
    let is_for_marp = |comment: &&str| {
        directives(comment)
            .has("_class paginate _paginate headingDivider _backgroundColor _footer $theme $size")
    };
    let is_section =
        line.starts_with("<section data-markdown") || row.marker == Some(Marker::HiddenSection);

    if is_section || !row.notes.is_empty() || row.comments.iter().any(is_for_reveal) {
        Some(Tool::Reveal)
    } else if line.starts_with("![bg ") || row.comments.iter().any(is_for_marp) {
        Some(Tool::Marp)
    } else if line.starts_with("<v-click") || line == "::right::" {
        Some(Tool::Slidev)
    } else {
        (class_opening(line) == Some(line) || line.starts_with(".center[")).then_some(Tool::Remark)
    }
}

fn sign_at_top(part: &[Row<'_>]) -> Option<Tool> {
    if split_yaml_head(part).0.has("layout hide hideInToc disabled") {
        return Some(Tool::Slidev);
    }

    let lines = part.iter().skip_while(|row| row.is_blank());
    let top = Properties(lines.map_while(|row| property(row.prose())).collect());
    if matches!(top.get("layout"), Some("true" | "false")) {
        return Some(Tool::Remark);
    }

    let is_only_properties =
        slide_head(part).is_some() && part.iter().all(|row| row.heading_level().is_none());
    if is_only_properties && top.has(SLIDEV_PROPERTIES) && !top.has("background-image") {
        return Some(Tool::Slidev);
    }
    let is_remark =
        top.has("class template background-image") && is_among(top.0[0].0, REMARK_PROPERTIES);
    is_remark.then_some(Tool::Remark)
}

/// The measurements of what may be a slide, without its notes.
struct Shape {
    /// How many slides its text would fill.
    size: usize,
    /// The headings that follow text.
    later_headings: usize,
    has_code: bool,
    has_notes: bool,
    has_heading: bool,
    /// Whether its separator may underline a heading instead.
    is_underlined: bool,
}

impl Shape {
    fn of(part: &[Row<'_>], syntax: &Syntax) -> Option<Shape> {
        let notes = part.iter().position(|row| syntax.notes_start(row).is_some());
        let shown: Vec<&Row<'_>> =
            part[..notes.unwrap_or(part.len())].iter().filter(|row| !row.is_blank()).collect();
        let lines: usize = shown.iter().map(|row| row.text.lines().count()).sum();
        let bytes: usize = shown.iter().map(|row| row.text.len()).sum();
        let body = shown.iter().skip_while(|row| row.heading_level().is_some());

        (lines > 0).then(|| Shape {
            size: lines.div_ceil(SLIDE_LINES_MAX).max(bytes.div_ceil(SLIDE_BYTES_MAX)),
            later_headings: body.filter(|row| row.heading_level().is_some()).count(),
            has_code: shown.iter().any(|row| row.is_code),
            has_heading: shown.iter().any(|row| row.text.starts_with('#')),
            has_notes: notes.is_some(),
            is_underlined: ends_in_paragraph(part) && shown[0].heading_level().is_none(),
        })
    }
}

fn has_deck_shape(syntax: &Syntax, rows: &[Row<'_>], is_suggested: bool) -> bool {
    let shapes: Vec<Shape> =
        syntax.split(rows).into_iter().filter_map(|part| Shape::of(part, syntax)).collect();
    let count = |test: fn(&Shape) -> bool| shapes.iter().filter(|shape| test(shape)).count();
    let total = shapes.len();
    let notes = count(|shape| shape.has_notes);
    let later_headings: usize = shapes.iter().map(|shape| shape.later_headings).sum();
    if total < 2 || count(|shape| shape.is_underlined) * 2 > total {
        return false;
    }

    // If most pieces end in speaker notes, those must stay off the screen, however long the slides are.
    if notes > 2 && notes * 2 > total && later_headings <= total {
        return true;
    }
    if is_suggested || notes > 1 && notes * 4 >= total {
        return count(|shape| shape.size > 2) * 5 <= total && later_headings <= total;
    }

    // A lab with a rule after each step has code in most of them, and few steps.
    let is_lab = count(|shape| shape.has_code) * 2 > total && total < 20;
    !syntax.splits_at_gaps
        && !is_lab
        && count(|shape| shape.has_heading) * 3 >= total
        && (total > 3 || later_headings == 0 && (total > 2 || notes > 0))
        && count(|shape| shape.size > 1) * 5 <= total
        && later_headings * 3 <= total
}
