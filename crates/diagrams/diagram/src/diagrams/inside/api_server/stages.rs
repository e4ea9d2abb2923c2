//! The six stages inside the API server. Each is a wall with a gate that a request has to pass.

use std::rc::Rc;

use i18n::t;
use protocol::Item;
use protocol::model::inside::api_server::{Finding, Outcome, Part, STAGES};

use super::{Parts, Sent, WATCH_STEP, idle_text, neighbors, part_of};
use crate::area::{Area, Point};
use crate::diagrams::inside::Frame;
use crate::diagrams::inside::wrapped::{Line, draw_lines, height_of, wrap};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Badge, STEEL_HEAD, Steel, small_button_width};
use crate::style::{Anchor, Ink, T12, T13, T14, T15, TextStyle};
use crate::text::{fitting_style, width_of};

/// The stages' shares of the width, by the length of what they usually find.
const WIDTHS: [f64; 6] = [1.19, 1.04, 1.38, 0.82, 1.11, 0.73];
/// The stages' shares of the height, on a phone.
const HEIGHTS: [f64; 6] = [1.0, 1.0, 1.5, 1.0, 1.0, 1.0];
/// The height of the band with the last rejection or the error message.
const BAND_H: f64 = 48.0;
/// The space that a caption and a status need above the line of the last rejection.
const SENDER_H_MIN: f64 = 32.0;
const WALL_W: f64 = 12.0;
const CARD_H_MIN: f64 = 44.0;
const CHANGE_H: f64 = 15.5;
const STORAGE: usize = STAGES.len() - 1;
const RADIUS: f64 = 8.0;
const FINDING_LINES_MAX: usize = 3;
/// On a phone, the last rejection's line is this far to the right of the request's.
const REJECTION_LINE_X: f64 = 30.0;
/// The radii of the badges on that line.
const REJECTED_RADIUS: f64 = 13.0;
const PASSED_RADIUS: f64 = 9.0;
/// The height of a caption above that line.
const CAPTION_H: f64 = 18.0;
/// The size from which a stage's title has larger text, and two lines.
const LARGE_TITLE_FROM_W: f64 = 112.0;
const TWO_LINES_FROM_H: f64 = 30.0;
/// The gap between a badge and its finding, as a share of the component's height.
const CARD_GAP_SHARE: f64 = 0.04;
/// On a phone: the padding, the gap between stages, and the place and size of their badges.
const STACKED_PADDING: f64 = 6.0;
const ROW_GAP: f64 = 3.0;
const STACKED_BADGE_X: f64 = 16.0;
const STACKED_RADIUS_MAX: f64 = 14.0;
const STACKED_H_PER_RADIUS: f64 = 18.0;
/// The gap between a wall and its badge.
const GATE_CLEARANCE: f64 = 5.0;
/// The relative size of the cross of a request that failed between two stages.
const BETWEEN_SCALE: f64 = 0.75;
/// The distance of the last rejection's line from the bottom of the band.
const REJECTION_LINE_INSET: f64 = 15.0;
/// The height of the text and the button of an idle API server.
const IDLE_H: f64 = 100.0;

const MARGIN: f64 = 4.0;
const COLUMN_GAP: f64 = 5.0;
const WALL_H_MIN: f64 = 8.0;
const WALL_RADIUS: f64 = 3.0;
const CARD_FRAME_H: f64 = 12.0;
const MESSAGE_PADDING: f64 = 10.0;
const CAPTION_PADDING: f64 = 6.0;
const NOTE_PADDING: f64 = 8.0;

/// Where the stages are.
pub struct Course {
    component: Area,
    places: Vec<Place>,
    /// The band below the stages. May have no height.
    band: Area,
    /// The radius of a badge.
    radius: f64,
    is_vertical: bool,
}

/// The layout of a request-handling stage.
struct Place {
    whole: Area,
    title: Area,
    badge: Point,
    /// The most space that its finding may take.
    card: Area,
}

impl Course {
    /// Places the stages from left to right.
    pub fn across(component: Area, margin: f64) -> Course {
        /// The radius of a badge as a share of the component's height, and its limits.
        const RADIUS_SHARE: f64 = 0.068;
        const RADIUS_MIN: f64 = 14.0;
        const RADIUS_MAX: f64 = 21.0;
        /// The same for the distance of the request's line from the top.
        const LINE_SHARE: f64 = 0.28;
        const LINE_Y_MIN: f64 = 56.0;
        const TITLE_H_MAX: f64 = 42.0;

        let (band, stages) = component.inset(margin).padded(0.0, MARGIN).split_bottom(BAND_H, 0.0);
        let radius = (component.h * RADIUS_SHARE).clamp(RADIUS_MIN, RADIUS_MAX);
        let y = component.y + (component.h * LINE_SHARE).max(LINE_Y_MIN);

        let place = |whole: Area| Place {
            whole,
            title: Area { h: (y - radius - whole.y - MARGIN).min(TITLE_H_MAX), ..whole },
            badge: (whole.center_x(), y),
            card: whole.below(y + radius + component.h * CARD_GAP_SHARE),
        };
        let places = stages.columns(&WIDTHS, COLUMN_GAP).into_iter().map(place).collect();
        Course { component, places, band, radius, is_vertical: false }
    }

    /// Places the stages from top to bottom.
    pub(super) fn down(component: Area, parts: &Parts<'_>) -> Course {
        const BAND_FROM_H: f64 = 300.0;
        const IDLE_BAND_H: f64 = 110.0;
        const MESSAGE_BAND_H: f64 = 70.0;
        const GATES_W: f64 = 66.0;
        const TITLE_W: f64 = 106.0;

        let is_rejected = parts.request.is_some_and(|request| request.model.ended_at().is_some());
        let band_h = match parts.request {
            _ if component.h < BAND_FROM_H => 0.0,
            None => IDLE_BAND_H,
            Some(_) if is_rejected => MESSAGE_BAND_H,
            Some(_) if parts.rejection.is_some() => BAND_H,
            Some(_) => 0.0,
        };
        let (band, stages) =
            component.padded(STACKED_PADDING, STACKED_PADDING).split_bottom(band_h, 4.0);
        let radius = (stages.h / STACKED_H_PER_RADIUS).min(STACKED_RADIUS_MAX);

        let place = |whole: Area| {
            let (gates, rest) = whole.split_left(GATES_W, 0.0);
            let (title, card) = rest.split_left(TITLE_W, 2.0);
            Place { whole, title, badge: (gates.x + STACKED_BADGE_X, whole.center_y()), card }
        };
        let heights = if parts.request.is_some() { HEIGHTS } else { [1.0; 6] };
        let places = stages.rows(&heights, ROW_GAP).into_iter().map(place).collect();
        Course { component, places, band, radius, is_vertical: true }
    }

    /// Returns the center of a stage's gate.
    pub fn badge(&self, stage: usize) -> Point {
        self.places[stage].badge
    }

    /// Draws the component and its walls.
    pub(super) fn draw_body(&self, scene: &mut Scene, frame: &Frame<'_>, parts: &Parts<'_>) {
        let is_running = frame.is_running || parts.request.is_some();
        frame.beam(scene, self.component);
        scene.painter().component_body(self.component, is_running);
        if self.is_vertical || parts.request.is_none() {
            return;
        }

        for (stage, Place { title, badge: (x, y), card, .. }) in self.places.iter().enumerate() {
            // The watch cache takes the place of the last wall.
            let has_cache = stage == STORAGE && parts.notified() > 0;
            let end = if has_cache { card.y + 4.0 } else { self.band.bottom() - 2.0 };
            let wall = |top: f64, bottom: f64| Area {
                x: x - WALL_W / 2.0,
                y: top,
                w: WALL_W,
                h: bottom - top,
            };
            let gate = self.radius + GATE_CLEARANCE;
            for wall in [wall(title.bottom(), y - gate), wall(y + gate, end)] {
                if wall.h >= WALL_H_MIN {
                    scene.painter().rounded(wall, WALL_RADIUS, "steel-part");
                }
            }
        }
    }

    /// Draws the request's line, from the points of its entry to where it ends or to those of its
    /// exit.
    pub(super) fn draw_way(
        &self,
        scene: &mut Scene,
        parts: &Parts<'_>,
        entry: &[Point],
        exit: &[Point],
    ) {
        let Some(request) = parts.request else { return };
        let class = format!("wire bold flush {}", Steel::Active.class());

        let mut points = entry.to_vec();
        for stage in 0..=request.model.ended_at().unwrap_or(STORAGE) {
            points.push(self.badge(stage));
            scene.painter().at_step(stage, |painter| painter.line(&points, class.clone()));
            points = vec![self.badge(stage)];
        }

        if let Some(stage) = failed_after(request) {
            let end = halfway(self.badge(stage), self.badge(stage + 1));
            points.push(end);
            scene.painter().at_step(stage + 1, |painter| {
                painter.line(&points, class);
                painter.badge(end, self.radius * BETWEEN_SCALE, Badge::Refused);
            });
        } else if !parts.written_key().is_empty() {
            points.extend(exit);
            scene.painter().at_step(STAGES.len(), |painter| painter.line(&points, class));
        }
    }

    /// Draws each stage's title, gate and finding. Returns the area of the watch cache, if it has
    /// one.
    pub(super) fn draw_stages(
        &self,
        scene: &mut Scene,
        frame: &Frame<'_>,
        parts: &Parts<'_>,
    ) -> Option<Area> {
        let Some(request) = parts.request else {
            self.draw_idle(scene, frame, parts);
            return None;
        };

        for (stage, (item, outcome)) in parts.stages.iter().zip(&request.model.outcomes).enumerate()
        {
            let place = self.places[stage].local();
            scene.object(item, self.places[stage].whole, RADIUS, &mut |painter, _| {
                let is_reached = *outcome != Outcome::NotReached;
                let color = if is_reached { Ink::OnSteel } else { Ink::OnSteelQuiet };
                self.draw_title(painter, item, place.title, color);

                painter.at_step(stage + 1, |painter| {
                    painter.badge(place.badge, self.radius, badge_of(*outcome));
                    if is_reached && let Some(Part::Stage(finding)) = part_of(item) {
                        self.draw_finding(painter, finding, *outcome, place.card);
                    }
                });
            });
        }

        self.draw_message(scene, request);
        if parts.notified() > 0 { self.draw_cache(scene) } else { None }
    }

    fn draw_idle(&self, scene: &mut Scene, frame: &Frame<'_>, parts: &Parts<'_>) {
        const TEXT_FROM_H: f64 = 90.0;
        const TEXT_H: f64 = 62.0;
        const BUTTON_H: f64 = 30.0;

        for (item, place) in parts.stages.iter().zip(&self.places) {
            let whole = if self.is_vertical {
                place.whole
            } else {
                Area { h: place.card.y - place.whole.y, ..place.whole }
            };
            let place = place.local();
            scene.object(item, whole, RADIUS, &mut |painter, _| {
                let (x, y) = place.badge;
                if frame.is_running {
                    self.draw_title(painter, item, place.title, Ink::OnSteel);
                    painter.badge(place.badge, self.radius, Badge::Waiting);
                } else {
                    self.draw_title(painter, item, place.title, Ink::Quiet);
                    painter.circle(x, y, self.radius - 1.0, "shape-panel is-absent");
                }
            });
        }

        let space =
            if self.is_vertical { self.band } else { self.band.below(self.places[0].card.y) };
        if space.h < TEXT_FROM_H {
            return;
        }
        let (text, button) = space.centered(space.w - 24.0, IDLE_H).split_top(TEXT_H, 4.0);
        let (sentence, color) = idle_text(frame, parts);
        scene.painter().paragraph(text, sentence, T15.bold().ink(color));

        let label = t!("inside-plug");
        let button = button.centered(small_button_width(label, BUTTON_H), BUTTON_H);
        scene.painter().small_button(button, label, frame.plug_handle());
    }

    fn draw_title(&self, painter: &mut Painter, item: &Rc<Item>, area: Area, color: Ink) {
        let longest_word = item.label.split(' ').max_by_key(|word| word.len()).unwrap_or_default();
        let size = if self.places[0].title.w >= LARGE_TITLE_FROM_W {
            fitting_style(longest_word, area.w, &[T14.bold(), T13.bold()])
        } else {
            T12.bold()
        };
        let style =
            size.ink(color).anchor(if self.is_vertical { Anchor::Left } else { Anchor::Center });
        let words = item.label.splitn(if area.h >= TWO_LINES_FROM_H { 2 } else { 1 }, ' ');
        let lines: Vec<Line> = words.map(|word| (word.into(), style)).collect();
        draw_lines(painter, area, &lines);
    }

    fn draw_finding(
        &self,
        painter: &mut Painter,
        finding: &Finding,
        outcome: Outcome,
        space: Area,
    ) {
        let padding = if finding.changes.is_empty() { 3.0 } else { 5.0 };
        let lines = match outcome {
            Outcome::Skipped => {
                let lines_max = ((space.h / CHANGE_H) as usize).clamp(1, FINDING_LINES_MAX);
                let style = T12.centered().ink(Ink::OnSteelQuiet);
                wrap(&finding.caption, space.w - 2.0 * padding, style, lines_max)
            }
            _ if finding.changes.is_empty() => {
                finding_lines(finding, outcome, space.inset(padding))
            }
            _ => change_lines(&finding.changes, space.padded(padding, 3.0)),
        };

        let h = (height_of(&lines) + CARD_FRAME_H).max(CARD_H_MIN).min(space.h);
        let card = if self.is_vertical { space.centered(space.w, h) } else { Area { h, ..space } };
        match outcome {
            Outcome::Skipped => painter.steel_well(card),
            Outcome::Rejected => painter.rounded(card, RADIUS, "finding steel-failed"),
            _ if finding.changes.is_empty() => painter.rounded(card, RADIUS, "finding"),
            _ => painter.rounded(card, RADIUS, "finding steel-active"),
        }
        draw_lines(painter, card.inset(padding), &lines);
    }

    /// Draws the watch cache below the storage stage, if there is space.
    fn draw_cache(&self, scene: &mut Scene) -> Option<Area> {
        const CACHE_H: f64 = 38.0;
        const ARROW_H: f64 = 24.0;
        const ARROW_H_MIN: f64 = 12.0;

        let space = self.places[STORAGE].card;
        let top = space.y + CARD_H_MIN;
        let cache =
            Area { h: CACHE_H, ..space.below((top + ARROW_H).min(space.bottom() - CACHE_H)) };
        if self.is_vertical || cache.y < top + ARROW_H_MIN {
            return None;
        }

        let (x, y) = cache.center();
        let style = T12.bold().centered().ink(Ink::OnSteel);
        let lines =
            wrap(t!("drawing-apiserver-watch-cache"), cache.w - 2.0 * NOTE_PADDING, style, 2);
        scene.painter().at_step(WATCH_STEP, |painter| {
            painter.pointed(&[(x, top), (x, cache.y)], STEEL_HEAD, Steel::Active.class());
            painter.line(
                &[(cache.right(), y), (self.component.right(), y)],
                "wire flush steel-active",
            );
            painter.steel_part(cache, false);
            draw_lines(painter, cache, &lines);
        });
        Some(cache)
    }

    /// Draws the API server's message for a request that it rejected, or else the short reason.
    fn draw_message(&self, scene: &mut Scene, request: Sent<'_>) {
        let Some(stage) = request.model.ended_at() else { return };
        let message = &request.item.state.note;
        if message.is_empty() || self.band.h < BAND_H {
            return;
        }

        let text = self.band.inset(MESSAGE_PADDING);
        let lines_of = |words: &str, size: TextStyle, lines_max: usize| {
            wrap(words, text.w, size.centered().ink(Ink::SteelFailed), lines_max)
        };
        let mut whole = [T14, T12].into_iter().map(|size| lines_of(message, size, usize::MAX));
        let fitting = whole.find(|lines| height_of(lines) <= text.h);
        let lines = fitting.unwrap_or_else(|| lines_of(&request.model.reason, T14, 2));

        scene.painter().at_step(stage + 2, |painter| {
            painter.steel_well(self.band);
            draw_lines(painter, text, &lines);
        });
    }

    /// Draws the last rejected request on a line of its own. `side` is the column for its sender.
    pub(super) fn draw_rejection(&self, scene: &mut Scene, parts: &Parts<'_>, side: Option<Area>) {
        if self.band.h <= 0.0 {
            return;
        }
        let Some(rejection) = parts.rejection else { return };
        let Some(last) = rejection.model.ended_at() else { return };

        let y = self.band.bottom() - REJECTION_LINE_INSET;
        let side = side.filter(|side| y - side.y >= SENDER_H_MIN);
        let gate = |stage: usize| match self.badge(stage) {
            (x, y) if self.is_vertical => (x + REJECTION_LINE_X, y),
            (x, _) => (x, y),
        };
        let start = match side {
            Some(side) => (side.right(), y),
            None if self.is_vertical => (gate(0).0, self.component.y),
            None => (self.band.x + 4.0, y),
        };
        let between = failed_after(rejection).map(|stage| halfway(gate(stage), gate(stage + 1)));
        let end = between.unwrap_or(gate(last));
        scene.painter().line(&[start, end], "wire flush steel-idle");

        let reason =
            if parts.hides_causes { &rejection.model.action } else { &rejection.model.reason };
        if self.is_vertical {
            self.draw_rejection_note(scene, rejection, reason);
        } else if let Some(side) = side {
            neighbors::draw_rejected_sender(scene, rejection, side, y);
            self.draw_reason(scene.painter(), reason, end, self.band.x);
        } else {
            let caption_end = self.draw_rejection_caption(scene, rejection);
            self.draw_reason(scene.painter(), reason, end, caption_end);
        }

        for (stage, outcome) in rejection.model.outcomes.iter().enumerate().take(last + 1) {
            let radius =
                if *outcome == Outcome::Rejected { REJECTED_RADIUS } else { PASSED_RADIUS };
            scene.painter().badge(gate(stage), radius, badge_of(*outcome));
        }
        if let Some(cross) = between {
            scene.painter().badge(cross, REJECTED_RADIUS, Badge::Refused);
        }
    }

    /// Draws a reason after its cross, or else above the line and right of `free_from`.
    fn draw_reason(&self, painter: &mut Painter, reason: &str, (x, y): Point, free_from: f64) {
        const PADDING: f64 = 8.0;
        /// The part of a well on the line that the cross covers.
        const CROSS_W: f64 = 12.0;
        const WELL_H: f64 = 24.0;

        let style = T13.bold().ink(Ink::SteelFailed);
        let w = width_of(reason, style) + 2.0 * PADDING;

        let well = if x + CROSS_W + w <= self.band.right() {
            Area { x, y: y - WELL_H / 2.0, w: w + CROSS_W, h: WELL_H }
        } else {
            Area { x: self.band.right() - w, y: self.band.y + 1.0, w, h: CAPTION_H }
        };
        if well.x >= free_from || well.center_y() == y {
            painter.steel_well(well);
            painter.label((well.right() - w + PADDING, well.center_y()), w, reason, style);
        }
    }

    /// Names the last rejection above its line. Returns where the text ends.
    fn draw_rejection_caption(&self, scene: &mut Scene, rejection: Sent<'_>) -> f64 {
        const STYLE: TextStyle = T12.ink(Ink::OnSteelQuiet);
        let caption = rejection_caption(rejection);
        let w = (width_of(&caption, STYLE) + 2.0 * CAPTION_PADDING).min(self.band.w);

        let area = Area { y: self.band.y + 1.0, w, h: CAPTION_H, ..self.band };
        scene.object(rejection.item, area, RADIUS, &mut |painter, area| {
            painter.steel_well(area);
            painter.label(
                (CAPTION_PADDING, area.center_y()),
                w - 2.0 * CAPTION_PADDING,
                &caption,
                STYLE,
            );
        });
        area.right() + 4.0
    }

    fn draw_rejection_note(&self, scene: &mut Scene, rejection: Sent<'_>, reason: &str) {
        // The request's own line passes on the left.
        let (_, area) = self.band.split_left(REJECTION_LINE_X, 0.0);
        let mut lines = wrap(
            &rejection_caption(rejection),
            area.w - 2.0 * NOTE_PADDING,
            T12.ink(Ink::OnSteelQuiet),
            1,
        );
        lines.extend(wrap(
            reason,
            area.w - 2.0 * NOTE_PADDING,
            T12.bold().ink(Ink::SteelFailed),
            2,
        ));

        scene.object(rejection.item, area, RADIUS, &mut |painter, area| {
            painter.steel_well(area);
            draw_lines(painter, area.inset(NOTE_PADDING), &lines);
        });
    }
}

impl Place {
    /// Returns the place in the coordinates of its figure.
    fn local(&self) -> Place {
        let (dx, dy) = (-self.whole.x, -self.whole.y);
        Place {
            whole: self.whole.local(),
            title: self.title.moved(dx, dy),
            badge: (self.badge.0 + dx, self.badge.1 + dy),
            card: self.card.moved(dx, dy),
        }
    }
}

/// Returns the stage after which a request failed, if no stage rejected it.
fn failed_after(request: Sent<'_>) -> Option<usize> {
    if request.model.rejected_at().is_some() { None } else { request.model.ended_at() }
}

fn halfway(from: Point, to: Point) -> Point {
    (from.0.midpoint(to.0), from.1.midpoint(to.1))
}

fn badge_of(outcome: Outcome) -> Badge {
    match outcome {
        Outcome::Passed => Badge::Passed,
        Outcome::Rejected => Badge::Refused,
        Outcome::Skipped => Badge::Skipped,
        Outcome::NotReached => Badge::Waiting,
    }
}

fn rejection_caption(rejection: Sent<'_>) -> String {
    format!("{}: {}", t!("drawing-apiserver-last-rejection"), rejection.item.state.word)
}

/// Returns a finding's caption and value. The caption is left out if both don't fit.
fn finding_lines(finding: &Finding, outcome: Outcome, space: Area) -> Vec<Line> {
    let color = if outcome == Outcome::Rejected { Ink::Failed } else { Ink::Normal };
    let size = fitting_style(&finding.value, space.w - 4.0, &[T14.bold(), T13.bold(), T12.bold()]);
    let lines_max = ((space.h / CHANGE_H) as usize).clamp(1, FINDING_LINES_MAX);

    let value = wrap(&finding.value, space.w, size.centered().ink(color), lines_max);
    let both = [wrap(&finding.caption, space.w, T12.centered().quiet(), 2), value.clone()].concat();
    if height_of(&both) <= space.h { both } else { value }
}

/// Returns as many changes as fit, and counts the rest.
fn change_lines(changes: &[String], space: Area) -> Vec<Line> {
    const LINES_MAX: usize = 6;
    let lines_max = ((space.h / CHANGE_H) as usize).clamp(1, LINES_MAX);

    let mut lines = Vec::new();
    for (index, change) in changes.iter().enumerate() {
        let wrapped = wrap(change, space.w, T12.bold().ink(Ink::Accent), 2);
        let left = changes.len() - index;
        if lines.len() + wrapped.len() + usize::from(left > 1) > lines_max {
            lines.push((t!("drawing-apiserver-more", count = left), T12.quiet()));
            break;
        }
        lines.extend(wrapped);
    }
    lines
}
