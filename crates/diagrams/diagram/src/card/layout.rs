//! Fits a card's text to its area, in the largest type that keeps it easy to read.

use std::ops::RangeInclusive;

use protocol::{CardLine, LineChange};

use super::{Card, table};
use crate::Area;
use crate::style::T12;
use crate::text::width_of;

/// The area for which the following font sizes hold. A larger one scales them up.
const USUAL_AREA: (f64, f64) = (424.0, 411.0);
const FONT_SIZE_MAX: f64 = 28.0;
/// The largest size for which output is wrapped.
const WRAPPED_FONT_SIZE_MAX: f64 = 20.0;
/// The size from which output with columns isn't wrapped to make it larger.
const READABLE_FONT_SIZE: f64 = 14.0;
/// The size of text that has to scroll, in a wide figure.
const SCROLLING_FONT_SIZE: f64 = 14.0;
/// The smallest size on any screen.
const FONT_SIZE_MIN: f64 = 12.0;

/// The width that a scroll bar takes from the text.
const SCROLL_BAR_W: f64 = 8.0;
/// How much further the continuation of a wrapped line is indented.
const HANGING_INDENT: usize = 2;
/// The most of a row that the indentation of an aligned continuation takes.
const ALIGNED_INDENT_SHARE_MAX: f64 = 0.6;

/// A card's text, fitted to an area.
#[derive(Clone, Debug, PartialEq)]
pub struct CardLayout {
    /// The file's name, or the word for output.
    pub title: String,
    /// The rows, none of which is wider than the card.
    pub rows: Vec<CardRow>,
    /// The font size of the rows.
    pub font_size: f64,
    /// The factor for the title and the padding.
    pub scale: f64,
    /// The card, which is only as high as its text.
    pub area: Area,
    /// Whether the rows are higher than the card, so that they have to scroll.
    pub overflows: bool,
}

/// One row of a card.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CardRow {
    /// The text.
    pub text: String,
    /// The side of a diff that it belongs to.
    pub change: Option<LineChange>,
    /// The number of the color that it shares with some words of the sentence.
    pub color: Option<usize>,
    /// Whether it marks lines that are left out.
    pub is_gap: bool,
    /// Whether Orrery added this row, so that it isn't part of the quoted text.
    pub is_note: bool,
}

impl CardRow {
    /// Creates the mark for lines that are left out.
    pub(crate) fn gap(indent: usize) -> CardRow {
        CardRow { text: format!("{:indent$}···", ""), is_gap: true, ..CardRow::default() }
    }

    /// Creates a remark about the rows that follow.
    pub(super) fn note(text: &str) -> CardRow {
        CardRow { text: text.into(), is_note: true, ..CardRow::default() }
    }

    /// Returns the height, as a multiple of the font size.
    pub fn pitch(&self) -> f64 {
        CardLayout::LINE_PITCH * if self.is_gap { CardLine::GAP_HEIGHT } else { 1.0 }
    }

    /// Returns the CSS classes.
    pub fn class(&self) -> String {
        let kind = match self.change {
            Some(LineChange::Added) => "card-row is-added",
            Some(LineChange::Removed) => "card-row is-removed",
            None if self.is_gap => "card-row is-gap",
            None if self.is_note => "card-row is-note",
            None => "card-row",
        };
        match self.color {
            Some(color) => format!("{kind} is-named part-{color}"),
            None => kind.into(),
        }
    }

    pub(super) fn with_text(&self, text: String) -> CardRow {
        CardRow { text, ..*self }
    }
}

// `web/styles/card.css` has the same lengths.
impl CardLayout {
    /// The distance between rows, as a multiple of the font size.
    pub(crate) const LINE_PITCH: f64 = 1.25;
    /// The height of the title's row, before scaling.
    pub(crate) const TITLE_H: f64 = 24.0;
    /// The padding to the left and right of the rows, before scaling.
    pub(crate) const PADDING: f64 = 10.0;
    /// The padding below them.
    pub(crate) const BOTTOM_PADDING: f64 = 6.0;
}

/// Returns the height of a card with this many lines in the smallest type.
pub(super) fn height_for_lines(count: usize) -> f64 {
    let text_h = count as f64 * FONT_SIZE_MIN * CardLayout::LINE_PITCH;
    CardLayout::TITLE_H + text_h + CardLayout::BOTTOM_PADDING
}

impl Card {
    /// Fits the text to an area.
    pub fn layout(&self, area: Area) -> CardLayout {
        let whole = self.layout_of(&self.lines, area);
        match &self.excerpt {
            Some(excerpt) if whole.overflows => self.layout_of(excerpt, area),
            _ => whole,
        }
    }

    fn layout_of(&self, lines: &[CardLine], area: Area) -> CardLayout {
        let scale = (area.w / USUAL_AREA.0).min(area.h / USUAL_AREA.1).max(1.0);
        let frame_h = (CardLayout::TITLE_H + CardLayout::BOTTOM_PADDING) * scale;
        let space =
            TextSpace { w: area.w - 2.0 * CardLayout::PADDING * scale, h: area.h - frame_h, scale };

        let rows = self.rows(lines);
        let fitted = if self.is_output { space.fit_output(&rows) } else { space.fit_file(&rows) };
        let overflows = fitted.is_none();
        let (rows, font_size) = fitted.unwrap_or_else(|| space.scrolling(&rows));

        let h = area.h.min(frame_h + height(&rows) * font_size);
        let title = self.title.clone();
        CardLayout { title, rows, font_size, scale, area: Area { h, ..area }, overflows }
    }
}

/// Rows with their font size.
type Fitted = (Vec<CardRow>, f64);

/// The space for a card's rows.
struct TextSpace {
    w: f64,
    h: f64,
    scale: f64,
}

impl TextSpace {
    /// Fits a manifest. Its lines wrap only as a last resort, because their indentation matters.
    fn fit_file(&self, rows: &[CardRow]) -> Option<Fitted> {
        self.unwrapped(rows, FONT_SIZE_MIN)
            .or_else(|| self.wrapped(rows, FONT_SIZE_MIN..=FONT_SIZE_MIN, Continuation::Compact))
    }

    /// Fits output. It stays as it was printed if that is readable, and is otherwise rearranged.
    fn fit_output(&self, rows: &[CardRow]) -> Option<Fitted> {
        let readable = READABLE_FONT_SIZE * self.scale;
        let largest = WRAPPED_FONT_SIZE_MAX * self.scale;

        // Text without columns or indentation loses nothing by wrapping, so it doesn't shrink first.
        let is_prose = rows.iter().all(|row| !row.text.contains(table::COLUMN_GAP));
        if is_prose {
            return self
                .unwrapped(rows, largest)
                .or_else(|| self.wrapped(rows, FONT_SIZE_MIN..=largest, Continuation::Compact));
        }

        self.unwrapped(rows, readable)
            .or_else(|| self.unwrapped(&table::fold(rows, usize::MAX), readable))
            .or_else(|| self.wrapped(rows, readable..=largest, Continuation::Aligned))
            .or_else(|| self.wrapped(rows, FONT_SIZE_MIN..=largest, Continuation::Compact))
    }

    /// Returns the rows in the largest type that fits, unless that is smaller than `font_size_min`.
    fn unwrapped(&self, rows: &[CardRow], font_size_min: f64) -> Option<Fitted> {
        let longest = rows.iter().map(|row| row.text.chars().count()).max().unwrap_or(0);
        let fitting = (self.w / (longest as f64 * character_width())).min(self.h / height(rows));
        let font_size = fitting.min(FONT_SIZE_MAX * self.scale).floor();
        (font_size >= font_size_min).then(|| (rows.to_vec(), font_size))
    }

    /// Returns the wrapped rows in the largest of these font sizes that fits.
    fn wrapped(
        &self,
        rows: &[CardRow],
        font_sizes: RangeInclusive<f64>,
        continuation: Continuation,
    ) -> Option<Fitted> {
        // Wrapping only adds rows.
        let largest = font_sizes.end().min(self.h / height(rows));
        let font_sizes = (font_sizes.start().ceil() as u32..=largest as u32).rev().map(f64::from);
        let mut candidates =
            font_sizes.map(|size| (wrap(rows, columns(self.w, size), continuation), size));
        candidates.find(|(rows, font_size)| height(rows) * font_size <= self.h)
    }

    fn scrolling(&self, rows: &[CardRow]) -> Fitted {
        let is_low = self.h < USUAL_AREA.1 / 2.0;
        let font_size = if is_low { FONT_SIZE_MIN } else { SCROLLING_FONT_SIZE * self.scale };
        (wrap(rows, columns(self.w - SCROLL_BAR_W, font_size), Continuation::Aligned), font_size)
    }
}

/// Returns the width of a character, as a multiple of the font size.
fn character_width() -> f64 {
    width_of("0", T12.mono()) / T12.size()
}

fn columns(w: f64, font_size: f64) -> usize {
    (w / (font_size * character_width())) as usize
}

/// Returns the height of some rows, as a multiple of the font size.
fn height(rows: &[CardRow]) -> f64 {
    rows.iter().map(CardRow::pitch).sum()
}

/// Where a wrapped line continues.
#[derive(Clone, Copy)]
enum Continuation {
    /// Below its value, so that the keys of `kubectl describe` keep a column of their own.
    Aligned,
    /// Near the left edge, which takes the fewest rows.
    Compact,
}

impl Continuation {
    /// Returns the indentation of a line's later rows, which is less than `columns`.
    fn indent(self, line: &str, columns: usize) -> usize {
        let below_start = line.len() - line.trim_start().len() + HANGING_INDENT;
        match self {
            Continuation::Compact => below_start.min(columns / 4),
            Continuation::Aligned => {
                let indent_max = (columns as f64 * ALIGNED_INDENT_SHARE_MAX) as usize;
                match value_column(line).map(|column| column + HANGING_INDENT) {
                    Some(below_value) if below_value <= indent_max => below_value,
                    _ => below_start.min(indent_max),
                }
            }
        }
    }
}

/// Returns the column of the value, in a line such as `Image:    nginx`.
fn value_column(line: &str) -> Option<usize> {
    let (_, padded_value) = line.split_once(":  ")?;
    Some(line.chars().count() - padded_value.trim_start().chars().count())
}

/// Folds the tables, and breaks the other long rows, after a space where possible.
fn wrap(rows: &[CardRow], columns: usize, continuation: Continuation) -> Vec<CardRow> {
    let columns = columns.max(1);
    let mut wrapped = Vec::new();

    for row in table::fold(rows, columns) {
        let hanging = " ".repeat(continuation.indent(&row.text, columns));

        let mut indent = "";
        let mut rest = row.text.as_str();
        while let Some((limit, next)) = rest.char_indices().nth(columns - indent.len()) {
            // A value starts in the row of its key, even if its first word is too long for that row.
            let earliest = (limit / 3).max(hanging.len() - indent.len());
            let space = rest[..limit].rfind(' ').filter(|at| *at > earliest && next != ' ');
            let (start, end) = rest.split_at(space.unwrap_or(limit));
            // A deep indentation would otherwise become a blank row.
            if !start.trim().is_empty() {
                wrapped.push(row.with_text(format!("{indent}{}", start.trim_end())));
            }
            indent = &hanging;
            rest = end.trim_start();
        }
        wrapped.push(row.with_text(format!("{indent}{rest}")));
    }
    wrapped
}
