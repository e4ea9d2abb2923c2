//! Lays out the NetworkPolicy diagram: a matrix with sources as rows and destinations as columns.
//!
//! The side panel shows the egress and ingress checks for the highlighted connection, or else lists
//! the policies.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::tall::{EDGE, acts};
use super::{MARGIN, TOP, WIDE, omitted};
use crate::board::{Board, Slot};
use crate::painter::{Painter, n};
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::{fit, lines, width_of};

const LABEL_W: f64 = 96.0;
const PANEL_W: f64 = 304.0;
/// The minimum height of the side panel.
const PANEL_H: f64 = 372.0;
const PANEL_Y: f64 = TOP + 10.0;
const HEAD_Y: f64 = TOP + 30.0;
const GRID_Y: f64 = TOP + 60.0;

/// The geometry of the matrix. External hosts come first, then DNS (as a column only), then the Pod
/// groups by slot.
struct Grid {
    /// The x of the row labels. `names` is their width.
    left: f64,
    names: f64,
    pitch: (f64, f64),
}

impl Grid {
    /// Sizes the matrix for `places` groups: beside the panel, or above it on a narrow canvas.
    fn of(size: Size, places: usize) -> Grid {
        let tall = size.w < WIDE;
        let (left, names) = if tall { (EDGE, 70.0) } else { (MARGIN, LABEL_W) };
        let right = if tall { size.w - EDGE } else { size.w - MARGIN - PANEL_W - 20.0 };
        let wide = ((right - left - names) / (places + 2) as f64).min(84.0);
        let high = (size.h - GRID_Y - 40.0) / (places + 1) as f64;
        let high = match (tall, places) {
            (true, _) => wide.clamp(34.0, 56.0),
            (_, 4) => high.clamp(58.0, 76.0),
            _ => high.clamp(34.0, 48.0),
        };
        Grid { left, names, pitch: (wide, high) }
    }

    /// Returns the x of a column's left edge.
    fn x(&self, column: usize) -> f64 {
        self.left + self.names + column as f64 * self.pitch.0
    }

    /// Returns the y of a row's top edge.
    fn y(&self, row: usize) -> f64 {
        GRID_Y + row as f64 * self.pitch.1
    }
}

/// Lays out the NetworkPolicy diagram for any canvas width.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let groups: Vec<&Slot> = board.children(None, Kind::Pod).collect();
    let outside = board.root(Kind::Client).map(|seat| &seat.item);
    let dns = board.root(Kind::Service).map(|seat| &seat.item);
    let Some(outside) = outside else { return scene };
    let tall = size.w < WIDE;
    // Reserve space for four or eight groups, so that adding one rarely moves the others.
    let places = if board.capacity(None, Kind::Pod) <= 4 { 4 } else { 8 };
    let grid = Grid::of(size, places);
    let foot = grid.y(places + 1);
    let panel = match tall {
        true => [EDGE, foot + 32.0, size.w - 2.0 * EDGE, PANEL_H - 40.0],
        false => {
            let h = PANEL_H.max(size.h - PANEL_Y - 16.0);
            [size.w - MARGIN - PANEL_W, PANEL_Y, PANEL_W, h]
        }
    };

    let mut columns: Vec<(usize, &Rc<Item>)> = vec![(0, outside)];
    columns.extend(dns.map(|dns| (1, dns)));
    columns.extend(groups.iter().map(|seat| (2 + seat.slot, &seat.item)));
    let mut rows: Vec<(usize, &Rc<Item>)> = vec![(0, outside)];
    rows.extend(groups.iter().map(|seat| (1 + seat.slot, &seat.item)));
    let chosen = highlighted_connection(board, &columns);
    column_headers(&mut scene, &grid, &columns, chosen.as_ref().map(|(.., to)| to.key.as_str()));
    for (row, from) in &rows {
        let highlighted = chosen.as_ref().is_some_and(|(_, chosen, _)| chosen.key == from.key);
        name(&mut scene, &grid, *row, from, highlighted);
        let cells: Vec<&Rc<Item>> =
            board.children(Some(&from.key), Kind::Cell).map(|seat| &seat.item).collect();
        for (column, to) in &columns {
            let leads = |cell: &&&Rc<Item>| cell.edges.iter().any(|tie| tie.to == to.key);
            let at = (grid.x(*column), grid.y(*row));
            match cells.iter().find(leads) {
                Some(item) => cell(&mut scene, item, at, grid.pitch),
                None => {
                    let (w, h) = grid.pitch;
                    scene.painter().circle(
                        at.0 + w / 2.0 - 3.0,
                        at.1 + h / 2.0 - 3.0,
                        2.5,
                        "edgef",
                    );
                }
            }
        }
    }
    let key = match tall {
        true => t!("network-policy-label-legend-short"),
        false => t!("network-policy-label-legend"),
    };
    let [x, y, w, h] = panel;
    let mut room = if tall { w } else { x - MARGIN - 16.0 };
    if let count @ 1.. = omitted(board, "workloads") {
        let more = t!("shared-label-more-workloads", count);
        let (right, width) = (grid.left + room, width_of(&more, "t12 b"));
        scene.painter().text(right, foot + 18.0, more, "t12 b e");
        room -= width + 12.0;
    }
    scene.painter().fitted(grid.left, foot + 18.0, room, key, "t12 q");
    scene.painter().rect(x, y, w, h, 12.0, "trayf");
    match chosen {
        Some((cell, from, to)) => {
            let more = ((h - PANEL_H) / 4.0).clamp(0.0, 14.0);
            direction_checks(&mut scene, ([x, y, w], more), &cell, (&from, &to));
            for seat in board.children(None, Kind::Object) {
                scene.stand_in(&seat.item.key, &cell.key);
            }
        }
        None => policies(&mut scene, board, [x, y, w]),
    }
    if tall {
        scene.h = acts(&mut scene, &board.answer, size.w, y + h + 4.0);
        return scene;
    }
    scene.help(&board.answer, x + w - 14.0, y + h - 12.0);
    scene.h = (y + h).max(foot + 18.0) + 14.0;
    scene
}

/// Returns the cell that the summary describes, with its source and destination.
fn highlighted_connection(
    board: &Board,
    ends: &[(usize, &Rc<Item>)],
) -> Option<(Rc<Item>, Rc<Item>, Rc<Item>)> {
    ends.iter().find_map(|(_, from)| {
        let mut cells = board.children(Some(&from.key), Kind::Cell);
        let cell = &cells.find(|seat| seat.item.state.mark == StatusIcon::Failed)?.item;
        let to = ends.iter().find(|(_, to)| cell.edges.iter().any(|tie| tie.to == to.key))?.1;
        Some((cell.clone(), (*from).clone(), to.clone()))
    })
}

/// Draws the column headers, raising every second one if they would overlap.
fn column_headers(
    scene: &mut Scene,
    grid: &Grid,
    columns: &[(usize, &Rc<Item>)],
    highlighted: Option<&str>,
) {
    let pitch = grid.pitch.0;
    let tight = columns.iter().any(|(_, item)| width_of(&item.label, "t13 b") > pitch - 8.0);
    let painter = scene.painter();
    painter.text(grid.left, HEAD_Y + 20.0, t!("network-policy-label-from"), "t12 q");
    painter.text(
        grid.left + grid.names - 12.0,
        HEAD_Y + 20.0,
        t!("network-policy-label-to"),
        "t12 q e",
    );
    for (column, item) in columns {
        let up = if tight && column % 2 == 1 { 18.0 } else { 0.0 };
        let room = if tight { 2.0 * pitch - 10.0 } else { pitch - 4.0 };
        let x = grid.x(*column) + (pitch - 6.0) / 2.0;
        let text = fit(&item.label, room, "t13 b");
        let class = if highlighted == Some(&item.key) { "t13 b m badt" } else { "t13 b m" };
        if item.kind == Kind::Service {
            let w = width_of(&text, "t13 b") + 4.0;
            scene.item(
                item,
                [x - w / 2.0, HEAD_Y + 7.0 - up, w, 17.0, 4.0],
                "service",
                |painter| {
                    painter.text(w / 2.0, 13.0, text, class);
                },
            );
        } else {
            scene.painter().text(x, HEAD_Y + 20.0 - up, text, class);
        }
    }
}

/// Draws a row header.
fn name(scene: &mut Scene, grid: &Grid, row: usize, item: &Rc<Item>, highlighted: bool) {
    let h = grid.pitch.1 - 6.0;
    let w = grid.names - 10.0;
    scene.item(item, [grid.left, grid.y(row), w, h, 6.0], "group", |painter| {
        painter.rect(0.0, 0.0, w, h, 6.0, "hit");
        let pods = item.facts.iter().find(|fact| fact.name == "pods").map(|fact| &fact.value);
        let two = pods.filter(|_| h > 40.0);
        let base = h / 2.0 + if two.is_some() { -2.0 } else { 4.5 };
        let class = if highlighted { "t13 b badt" } else { "t13 b" };
        painter.text(0.0, base, fit(&item.label, w, "t13 b"), class);
        if let Some(pods) = two {
            painter.text(0.0, base + 16.0, pods.clone(), "t12 q");
        }
    });
}

/// Draws a matrix cell: an arrow if the connection is allowed, or a bar if it is denied.
fn cell(scene: &mut Scene, item: &Rc<Item>, (x, y): (f64, f64), pitch: (f64, f64)) {
    let (w, h) = (pitch.0 - 6.0, pitch.1 - 6.0);
    let bad = item.state.mark == StatusIcon::Failed;
    let open = item.edges.iter().any(|tie| tie.live);
    let ports = super::fact(item, "allowed ports");
    let some = open && !ports.is_empty() && h > 40.0;
    let ground = if bad {
        "miss bad"
    } else if open {
        "card"
    } else {
        "shut"
    };
    scene.item(item, [x, y, w, h, 8.0], "cell", |painter| {
        painter.rect(0.0, 0.0, w, h, 8.0, ground);
        let (cx, cy) = (w / 2.0, h / 2.0 - if some { 8.0 } else { 0.0 });
        if open {
            let (half, tip) = ((w / 2.0 - 8.0).min(16.0), 8.0);
            let (l, r, back) = (n(cx - half), n(cx + half), n(cx + half - tip));
            let (mid, up, down) = (n(cy), n(cy - tip), n(cy + tip));
            painter.path(format!("M{l} {mid}H{r}M{back} {up}L{r} {mid}L{back} {down}"), "way");
        } else {
            let half = (h / 2.0 - 6.0).min(14.0);
            let class = if bad { "badf" } else { "edgef" };
            painter.rect(cx - 2.5, cy - half, 5.0, 2.0 * half, 2.0, class);
        }
        if some {
            let text = t!("network-policy-label-ports", ports);
            painter.text(cx, h - 7.0, fit(&text, w - 4.0, "t12"), "t12 q m");
        }
    });
}

/// Draws the highlighted connection: the source's egress check, then the destination's ingress
/// check.
fn direction_checks(
    scene: &mut Scene,
    ([x, top, panel_w], more): ([f64; 3], f64),
    cell: &Item,
    (from, to): (&Rc<Item>, &Rc<Item>),
) {
    let fact = |name: &str| super::fact(cell, name);
    let (left, w) = (x + 16.0, panel_w - 32.0);
    let line = left + 60.0;
    let painter = scene.painter();
    painter.fitted(left, top + 32.0, w, &cell.label, "t20 b");
    painter.text(left, top + 54.0, t!("network-policy-label-both"), "t13 q");
    let mut y = top + 68.0;
    end(painter, left, y, from);
    y += 32.0;
    let mut passes = true;
    for (direction, reason, who) in
        [("egress", "egress reason", from), ("ingress", "ingress reason", to)]
    {
        let denied = fact(direction) == "denied";
        let text = lines(fact(reason), w - 62.0, "t12", 2);
        let h = 38.0 + text.len().max(1) as f64 * 16.0;
        let class = if passes { "edge" } else { "edge gone" };
        let long = 24.0 + more;
        if denied && passes {
            // End the line at a cross before the first check that denies the connection.
            painter.down(line, y, y + long / 2.0 - 4.0, class);
            painter.cross(line, y + long / 2.0 + 1.0, 6.0);
        } else {
            painter.down(line, y, y + long, class);
        }
        y += long;
        painter.rect(left, y, w, h, 8.0, if denied { "bads" } else { "card" });
        painter.glyph("k-policy", left + 12.0, y + h / 2.0 - 15.0, 30.0);
        let (name, verdict) = (&who.label, fact(direction));
        let head = match direction {
            "egress" => t!("network-policy-label-egress", name, verdict),
            _ => t!("network-policy-label-ingress", name, verdict),
        };
        let bold = if denied { "t13 b badt" } else { "t13 b" };
        painter.text(left + 52.0, y + 22.0, fit(&head, w - 60.0, "t13 b"), bold);
        let quiet = if denied { "t12" } else { "t12 q" };
        for (i, text) in text.iter().enumerate() {
            painter.text(left + 52.0, y + 40.0 + i as f64 * 16.0, text.clone(), quiet);
        }
        y += h;
        passes &= !denied;
    }
    let foot = y + 20.0 + more;
    painter.down(line, y, foot, if passes { "edge" } else { "edge gone" });
    end(painter, left, foot, to);
}

fn end(painter: &mut Painter, x: f64, y: f64, item: &Item) {
    let one = item.facts.iter().find(|fact| fact.name == "example Pod");
    let label = one.map_or_else(|| item.label.clone(), |fact| fact.value.clone());
    let pod = Item { label, ..item.clone() };
    painter.pod(x, y, 190.0, 32.0, &pod, PodStyle::default());
    if item.kind == Kind::Client {
        painter.glyph("k-client", x + 6.0, y + 8.0, 16.0);
    }
}

/// Lists the NetworkPolicies. Used when no connection is highlighted.
fn policies(scene: &mut Scene, board: &Board, [x, top, panel_w]: [f64; 3]) {
    const ROW: f64 = 50.0;
    let (left, w) = (x + 16.0, panel_w - 32.0);
    let seats: Vec<&Slot> = board.children(None, Kind::Object).collect();
    scene.painter().text(left, top + 32.0, "NetworkPolicies", "t20 b");
    if let Some(more) = board.item("omitted/policies") {
        scene.painter().text(left + w, top + 32.0, fit(&more.label, 90.0, "t12"), "t12 q e");
    }
    if seats.is_empty() {
        scene.painter().text(left, top + 56.0, t!("network-policy-label-none"), "t13 q");
    }
    for seat in seats {
        let y = top + 50.0 + seat.slot as f64 * ROW;
        let facts = seat.item.facts.iter().filter(|fact| fact.name != "pods");
        let rules: Vec<String> =
            facts.map(|fact| format!("{}: {}", fact.name, fact.value)).collect();
        scene.item(&seat.item, [left, y, w, ROW - 6.0, 8.0], "policy", |painter| {
            painter.rect(0.0, 0.0, w, ROW - 6.0, 8.0, "card");
            painter.glyph("k-policy", 10.0, 10.0, 24.0);
            painter.fitted(44.0, 18.0, w - 52.0, &seat.item.label, "t13 b");
            painter.fitted(44.0, 35.0, w - 52.0, &rules.join(" · "), "t12 q");
        });
    }
}
