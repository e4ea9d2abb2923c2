//! Lays out the Labels diagram: the Service or Deployment with its selector on top, and below it
//! the matching Pods in a region beside the other Pods. A Service also has its clients and
//! endpoints.

use std::rc::Rc;

use i18n::t;
use protocol::model::labels::{Label, Selection};
use protocol::model::service::Backend;
use protocol::{Item, Kind, Model, StatusIcon};

use super::area::{children, model, of_kind};
use super::containers::CHEVRON_W;
use super::selection::{ChipStyle, Plan, Selected, Source, Split, selector_chip};
use super::subject::{SubjectCard, client_card};
use crate::area::Area;
use crate::board::Board;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{CONTROL_H, Heading, Look};
use crate::style::{T13, T14, T20, T40, TextStyle};
use crate::text::width_of;

/// Below this width, the other Pods are below the region.
const STACKED_BELOW_W: f64 = 400.0;
/// From this height, the cards are large.
const ROOMY_FROM_H: f64 = 310.0;
const PADDING: f64 = 16.0;
const CARD_W_MAX: f64 = 620.0;
/// The height of the cards on top, and the gap below them, in a roomy and in a small pane.
const ROOMY_CARD_H: f64 = 80.0;
const ROOMY_GAP: f64 = 40.0;
const CARD_H: f64 = 52.0;
const GAP: f64 = 24.0;
/// From this height, a card has larger text.
const LARGE_TEXT_FROM_H: f64 = 70.0;
const BODY_H_MIN: f64 = 64.0;
/// From this height, a compact pane has the clients and the endpoints above the subject.
const TWO_ROWS_FROM_H: f64 = 440.0;
const ROW_GAP: f64 = 20.0;
/// The most of its card that the subject's name takes.
const HEADING_W_SHARE: f64 = 0.48;
/// The gaps around the selector's label.
const CHIP_GAP: f64 = 8.0;

const LARGE_HEADING_H: f64 = 52.0;
const HEADING_H: f64 = 40.0;

/// The widths of a Service's clients and endpoints, and of the wires to them.
struct FlankWidths {
    clients: f64,
    endpoints: f64,
    wire: f64,
}

const WIDE: FlankWidths = FlankWidths { clients: 124.0, endpoints: 220.0, wire: 52.0 };
const MEDIUM: FlankWidths = FlankWidths { clients: 72.0, endpoints: 92.0, wire: 24.0 };
const ABOVE: FlankWidths = FlankWidths { clients: 124.0, endpoints: 124.0, wire: 0.0 };

/// Lays out the Labels diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let subject = board.root(Kind::Deployment).or_else(|| board.root(Kind::Service));
    let Some(subject) = subject.map(|slot| &slot.item) else { return scene };
    let selection = model!(subject, Selection);
    let area = Area::of(board, size);

    let is_stacked = area.w < STACKED_BELOW_W;
    let is_roomy = area.h >= ROOMY_FROM_H && !area.is_compact();
    let card = draw_top(&mut scene, board, subject, &selection, area, is_roomy);

    let gap = if is_roomy { ROOMY_GAP } else { GAP };
    let h_min = if is_stacked { Plan::STACKED_H_MIN } else { BODY_H_MIN };
    let body = area.below(card.bottom() + gap).at_least(h_min);
    let selected = Selected {
        board,
        subject,
        selector: &selection.selector,
        split: if is_stacked { Split::Below } else { Split::Beside },
        chip_styles: chip_styles(board),
        details_endpoints: false,
        captions: vec![t!("labels-label-selected", count = selection.matching)],
        others_caption: t!("labels-label-others", count = selection.others),
        empty_text: match selection.selector.as_str() {
            _ if board.hides_causes => "",
            "" => t!("labels-label-no-selector"),
            _ => t!("service-label-no-match"),
        },
    };
    let plan = selected.draw(&mut scene, body, Source::Above(card));

    if !is_stacked {
        draw_cut_wire(&mut scene, board, &plan, card);
    }
    area.finish(scene, board, body.bottom())
}

/// Returns the ways to draw labels. Those that the selector tests come first, and others follow if
/// there is space.
fn chip_styles(board: &Board) -> Vec<ChipStyle> {
    let rows = |is_counted: &dyn Fn(&Item) -> bool| {
        let labels = of_kind(board, Kind::Cell).filter(|label| is_counted(label));
        labels.map(|label| label.rank as usize + 1).max().unwrap_or(1)
    };
    let tested = rows(&|label| label.model != Model::Label(Label::Untested));
    let all = rows(&|_| true).min(tested.max(2));

    let mut styles: Vec<ChipStyle> = (1..=all).rev().map(ChipStyle::Below).collect();
    styles.extend((1..=all).rev().map(ChipStyle::SmallBelow));
    styles.extend([ChipStyle::Beside, ChipStyle::SmallBeside]);
    styles
}

/// Draws the subject, with a Service's clients and endpoints. Returns the area of the subject.
fn draw_top(
    scene: &mut Scene,
    board: &Board,
    subject: &Rc<Item>,
    selection: &Selection,
    area: Area,
    is_roomy: bool,
) -> Area {
    let row = Area { h: if is_roomy { ROOMY_CARD_H } else { CARD_H }, ..area };
    let flanks = children(board, None, Kind::Client).next().zip(selection.endpoints);
    let is_flanked = !area.is_compact();
    let has_space = is_flanked || area.h >= TWO_ROWS_FROM_H;
    let flanks = if has_space { flanks } else { None };
    let Some((clients, endpoints)) = flanks else {
        let card = row.centered(CARD_W_MAX, row.h);
        draw_subject(scene, board, subject, selection, card);
        return card;
    };

    let widths = if area.is_wide() {
        WIDE
    } else if is_flanked {
        MEDIUM
    } else {
        ABOVE
    };
    let (clients_area, rest) = row.split_left(widths.clients, 0.0);
    let (endpoints_area, between) = rest.split_right(widths.endpoints, 0.0);

    let (card, request, link) = if is_flanked {
        let card = between.inset(widths.wire).centered(CARD_W_MAX, row.h);
        let y = row.center_y();
        (card, [(clients_area.right(), y), (card.x, y)], [(card.right(), y), (endpoints_area.x, y)])
    } else {
        let card = row.moved(0.0, row.h + ROW_GAP);
        let down = |from: Area| [(from.center_x(), from.bottom()), (from.center_x(), card.y)];
        (card, down(clients_area), down(endpoints_area))
    };

    let has_traffic = clients.state.mark == StatusIcon::Ready && endpoints > 0;
    scene.painter().arrow(&request, if has_traffic { Look::Ready } else { Look::Normal });
    scene.route_only(&clients.key, &subject.key, &request);
    scene.painter().wire(&link, Look::Normal);

    client_card(scene, clients, clients_area, "");
    draw_subject(scene, board, subject, selection, card);
    draw_endpoints(scene, board, endpoints, endpoints_area);
    card
}

/// Draws the Service or Deployment with its selector.
fn draw_subject(
    scene: &mut Scene,
    board: &Board,
    subject: &Rc<Item>,
    selection: &Selection,
    card: Area,
) {
    let caption = if subject.kind == Kind::Service { "Service" } else { "Deployment" };
    let heading_h = if card.h >= LARGE_TEXT_FROM_H { LARGE_HEADING_H } else { HEADING_H };
    let inner = card.local().inset(PADDING).centered(card.w, heading_h);
    let heading = Heading { glyph: glyph_of(subject.kind), caption, name: &subject.label };
    let heading_w = (heading.width(inner.h) + CHEVRON_W).min(inner.w * HEADING_W_SHARE);

    let chip_w_max = inner.w - heading_w - 6.0;
    let chip = selector_chip(subject, &selection.selector, chip_w_max);
    let (chip_area, rest) = inner.split_right(chip.width().min(chip_w_max), CHIP_GAP);

    let label = t!("labels-label-selector");
    let label_w = width_of(label, T14) + CHIP_GAP;
    let has_label = rest.w - label_w >= heading_w;
    let title = Area { w: if has_label { rest.w - label_w } else { rest.w }, ..rest };

    let subject_card =
        SubjectCard { item: subject, caption, look: Look::Normal, title, delete: None };
    subject_card.draw(scene, board, card, &|painter| {
        if has_label {
            painter.label(rest.right_center(), label_w, label, T14.quiet().right());
        }
        painter.control(chip_area, &chip);
        painter.shows(chip_area.centered(chip_area.w, CONTROL_H), "spec.selector");
    });
}

/// Draws the number of ready endpoints, and their names if there is space.
fn draw_endpoints(scene: &mut Scene, board: &Board, count: u32, area: Area) {
    const COUNT_W: f64 = 72.0;
    const NAMES_W_MIN: f64 = 100.0;
    const PADDING: f64 = 12.0;
    /// The distances of the caption and the number from the middle, with large and with small text.
    const LARGE_OFFSETS: (f64, f64) = (-21.0, 12.0);
    const OFFSETS: (f64, f64) = (-13.0, 9.0);

    let painter = scene.painter();
    painter.panel(area, if count == 0 { Look::Failed } else { Look::Normal });

    let (number, names) = area.inset(PADDING).split_left(COUNT_W, PADDING / 2.0);
    let is_large = area.h >= LARGE_TEXT_FROM_H;
    let (caption_dy, number_dy) = if is_large { LARGE_OFFSETS } else { OFFSETS };
    // Three large digits wouldn't fit.
    let style = if is_large && count < 100 { T40.bold() } else { T20.bold() };
    painter.label((number.x, area.center_y() + caption_dy), number.w, "Endpoints", T13.quiet());
    painter.label((number.x, area.center_y() + number_dy), number.w, &count.to_string(), style);

    if names.w >= NAMES_W_MIN {
        draw_endpoint_names(painter, board, count, names);
    }
}

/// Lists the ready endpoints, followed by a Pod that has left, which is struck out.
fn draw_endpoint_names(painter: &mut Painter, board: &Board, count: u32, names: Area) {
    const LINE_H: f64 = 20.0;

    let pods = |is_listed: fn(&Backend) -> bool| {
        of_kind(board, Kind::Pod)
            .filter(move |pod| matches!(&pod.model, Model::Backend(backend) if is_listed(backend)))
    };
    let lines_max = ((names.h - 8.0) / LINE_H) as usize;
    let has_spare_line = lines_max > 2 || count < 2;
    let former = if has_spare_line { pods(|backend| backend.has_left).next() } else { None };
    let free = lines_max - usize::from(former.is_some());

    // If they don't all fit, the last line counts the rest.
    let named = if count as usize > free { free - 1 } else { count as usize };
    let mut lines: Vec<(String, TextStyle)> = pods(|backend| backend.routed)
        .take(named)
        .map(|pod| (pod.label.clone(), T13.bold().right()))
        .collect();
    if (1..count as usize).contains(&lines.len()) {
        lines.push((
            t!("shared-label-more", count = count as usize - lines.len()),
            T13.quiet().right(),
        ));
    }
    lines.extend(former.map(|pod| (pod.label.clone(), T13.quiet().right())));

    let list = names.centered(names.w, lines.len() as f64 * LINE_H);
    for (index, (text, style)) in lines.iter().enumerate() {
        let y = list.y + (index as f64 + 0.5) * LINE_H;
        painter.name((list.right(), y), list.w, text, *style);

        if former.is_some() && index + 1 == lines.len() {
            let left = list.right() - width_of(text, *style).min(list.w);
            painter.line(&[(left - 2.0, y + 4.0), (list.right() + 3.0, y - 4.0)], "stem");
        }
    }
}

/// Draws a wire that stops short of a Pod that no longer matches, if that Pod is under the card.
fn draw_cut_wire(scene: &mut Scene, board: &Board, plan: &Plan<'_>, card: Area) {
    /// How much wider than the Pod its caption may be.
    const OVERHANG_W: f64 = 24.0;
    /// The length of wire from which it has a caption.
    const CAPTION_FROM_H: f64 = 48.0;
    /// Half the width of the bar at which the wire stops.
    const BAR_REACH: f64 = 12.0;
    /// The distances between the Pod and the caption, the caption and the bar, and the Pod and the
    /// bar.
    const CAPTION_GAP: f64 = 14.0;
    const CAPTIONED_BAR_GAP: f64 = 16.0;
    const BAR_GAP: f64 = 12.0;

    let first = plan.others.as_ref().and_then(|others| others.placement.pills.first());
    let Some((pod, pill)) = first else { return };
    let x = pill.center_x();
    if !model!(pod, Backend).has_left || !(card.x + PADDING..card.right() - PADDING).contains(&x) {
        return;
    }

    // Without a count, the caption would read as a heading for all Pods that don't match.
    let others = || children(board, None, Kind::Pod);
    let count = others().filter(|pod| model!(pod, Backend).has_left).count();
    let (caption, caption_w) = if count < others().count() {
        (format!("{} ({count})", t!("labels-label-left")), pill.w + OVERHANG_W)
    } else {
        (t!("labels-label-left").to_owned(), pill.w)
    };

    let caption_y = pill.y - CAPTION_GAP;
    let painter = scene.painter();
    let has_caption = pill.y - card.bottom() >= CAPTION_FROM_H
        && painter.label_if_fits((x, caption_y), caption_w, &caption, T14.bold().centered());

    let end = if has_caption { caption_y - CAPTIONED_BAR_GAP } else { pill.y - BAR_GAP };
    painter.wire(&[(x, card.bottom() + 3.0), (x, end)], Look::Absent);
    painter.wire(&[(x - BAR_REACH, end), (x + BAR_REACH, end)], Look::Normal);
}
