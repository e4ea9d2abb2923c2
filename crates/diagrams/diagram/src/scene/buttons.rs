//! A scene's buttons: suggested commands, "+N more", and the footer that holds them.

use std::rc::Rc;

use protocol::Overflow;

use super::{Figure, Folding, Part, Scene};
use crate::area::Area;
use crate::painter::{Class, Painter};
use crate::style::{Ink, T12, T13};
use crate::text::{fit, width_of};

/// The size of a command's button, apart from the width of its text.
const BUTTON_H: f64 = 28.0;
const BUTTON_MARGINS: f64 = 28.0;
const BUTTON_BASELINE: f64 = 18.5;
const RADIUS: f64 = 8.0;
/// The gap after a summary's explanation, and between right-aligned buttons.
const GAP: f64 = 12.0;

impl Scene {
    /// Draws a button that runs a command in the terminal.
    pub fn act(&mut self, x: f64, y: f64, w: f64, label: &str, line: &str) {
        let style = T13.bold().centered().ink(Ink::Accent);
        let mut painter = Painter::default();
        painter.rect(0.0, 0.0, w, BUTTON_H, RADIUS, "act");
        painter.text(w / 2.0, BUTTON_BASELINE, fit(label, w - 12.0, style), style);

        let figure = button(Area { x, y, w, h: BUTTON_H }, RADIUS, painter);
        self.add_button(Figure { run: Some(line.to_owned()), ..figure });
    }

    /// Draws a "+N more" button, which opens the Resources table. Draws nothing if no object is
    /// left out.
    pub fn more(&mut self, [x, y, w, h]: [f64; 4], overflow: Overflow) {
        let Overflow { hidden, failing, .. } = overflow;
        if hidden == 0 {
            return;
        }
        // Old revisions are no reason to draw everything else smaller.
        if overflow.listing.kind != "ReplicaSet" {
            self.folding = Folding::Counts;
        }

        let w = w.max(0.0);
        let h = h.max(0.0);
        let (label, style) = match failing {
            0 => (i18n::t!("drawing-overflow", hidden), T12.bold().centered().ink(Ink::Accent)),
            _ => (
                i18n::t!("drawing-overflow-failing", hidden, failing),
                T12.bold().centered().ink(Ink::Failed),
            ),
        };

        let mut painter = Painter::default();
        painter.rect(0.0, 0.0, w, h, RADIUS, "act");

        // A narrow button keeps the number, and its color still shows that objects are failing.
        let labels = [label, i18n::t!("drawing-overflow", hidden), format!("+{hidden}")];
        let label = labels.iter().find(|label| width_of(label, style) <= w - 8.0);
        painter.fitted(w / 2.0, h / 2.0 + 4.0, w - 4.0, label.unwrap_or(&labels[2]), style);

        let figure = button(Area { x, y, w, h }, RADIUS, painter);
        self.add_button(Figure { overflow: Some(overflow), ..figure });
    }

    /// Draws a text link that runs a command in the terminal, right-aligned at `right`.
    pub fn link(&mut self, right: f64, base: f64, label: &str, line: &str) {
        const H: f64 = 24.0;
        const PADDING: f64 = 8.0;
        const BASELINE: f64 = 16.5;
        const RADIUS: f64 = 4.0;

        let w = width_of(label, T12.bold()) + 2.0 * PADDING;
        let mut painter = Painter::default();
        painter.rect(0.0, 0.0, w, H, RADIUS, "hit");
        painter.text(w - PADDING, BASELINE, label, T12.bold().right().ink(Ink::Accent));

        let area = Area { x: right + PADDING - w, y: base - BASELINE, w, h: H };
        self.add_button(Figure { run: Some(line.to_owned()), ..button(area, RADIUS, painter) });
    }

    fn add_button(&mut self, figure: Figure) {
        self.flush();
        self.parts.push(Part::Figure(Rc::new(figure)));
    }

    /// Draws the buttons for a summary's suggested commands, right-aligned at `x` with their bottom
    /// at `y`.
    pub fn help(&mut self, answer: &protocol::Answer, mut x: f64, y: f64) {
        for help in answer.help.iter().rev() {
            let w = width_of(&help.label, T13.bold()) + BUTTON_MARGINS;
            x -= w;
            self.act(x, y - BUTTON_H, w, &help.label, &help.line);
            x -= GAP;
        }
    }

    /// Returns the total width of the buttons for a summary's suggested commands.
    pub fn help_w(answer: &protocol::Answer) -> f64 {
        answer
            .help
            .iter()
            .map(|help| width_of(&help.label, T13.bold()) + (BUTTON_MARGINS + GAP))
            .sum()
    }

    /// Draws a summary's explanation and buttons from `y` down, between `left` and `right`. They
    /// share a line if they fit. Otherwise, a phone has room only for the buttons. Returns the
    /// bottom y.
    pub fn footer(
        &mut self,
        answer: &protocol::Answer,
        [left, right]: [f64; 2],
        mut y: f64,
    ) -> f64 {
        const LINE: f64 = 18.0;
        const ROW: f64 = 36.0;
        const PHONE_W_MAX: f64 = 400.0;
        self.has_footer = true;

        let w = right - left;
        let buttons = Scene::help_w(answer);
        let mut x = left;
        if buttons > 0.0 && !answer.why.is_empty() && width_of(&answer.why, T13) + buttons <= w {
            self.painter.text(left, y + BUTTON_BASELINE, answer.why.as_str(), T13);
            x += width_of(&answer.why, T13) + GAP;
        } else if !answer.why.is_empty() && (answer.help.is_empty() || w > PHONE_W_MAX) {
            // The footer has at most three rows, so that it leaves a small pane to the diagram.
            let lines_max = if answer.help.is_empty() { 3 } else { 2 };
            for line in crate::text::lines(&answer.why, w, T13, lines_max) {
                self.painter.text(left, y + 13.0, line, T13);
                y += LINE;
            }
            y += 6.0;
        }

        for help in &answer.help {
            let button_w = (width_of(&help.label, T13.bold()) + BUTTON_MARGINS).min(w);
            if x > left && x + button_w > right {
                (x, y) = (left, y + ROW);
            }
            self.act(x, y, button_w, &help.label, &help.line);
            x += button_w + 8.0;
        }
        if answer.help.is_empty() { y } else { y + ROW }
    }

    /// Returns the height that [`Scene::footer`] needs at width `w`.
    pub fn footer_h(answer: &protocol::Answer, w: f64) -> f64 {
        Scene::default().footer(answer, [0.0, w], 0.0)
    }
}

/// Returns the figure of a button that does nothing yet.
fn button(Area { x, y, w, h }: Area, r: f64, painter: Painter) -> Figure {
    let class = Class::Borrowed("press");
    Figure { item: None, run: None, overflow: None, x, y, w, h, r, class, shapes: painter.shapes }
}
