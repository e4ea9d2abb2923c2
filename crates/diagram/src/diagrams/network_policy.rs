//! Who reaches whom: a row for who asks, a column for who is asked, and beside them the two fences of the way that
//! matters, or the policies.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::tall::{EDGE, acts};
use super::{MARGIN, TOP, WIDE};
use crate::board::{Board, Slot};
use crate::pen::{Painter, n};
use crate::scene::{Scene, Size};
use crate::shapes::PodLook;
use crate::text::{fit, lines, width_of};

const LABEL_W: f64 = 96.0;
const PANEL_W: f64 = 304.0;
/// At least.
const PANEL_H: f64 = 372.0;
const PANEL_Y: f64 = TOP + 10.0;
const HEAD_Y: f64 = TOP + 30.0;
const GRID_Y: f64 = TOP + 60.0;

/// Where rows and columns are: the outside first, then DNS as a column alone, then the groups by slot.
struct Grid {
    /// Where names begin, and how much room they have.
    left: f64,
    names: f64,
    pitch: (f64, f64),
}

impl Grid {
    /// The cells of so many groups: beside the panel, or above it where the room is narrow.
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

    /// The left of a column.
    fn x(&self, column: usize) -> f64 {
        self.left + self.names + column as f64 * self.pitch.0
    }

    /// The top of a row.
    fn y(&self, row: usize) -> f64 {
        GRID_Y + row as f64 * self.pitch.1
    }
}

/// Lays it out.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let groups: Vec<&Slot> = board.children(None, Kind::Pod).collect();
    let outside = board.root(Kind::Client).map(|seat| &seat.item);
    let dns = board.root(Kind::Service).map(|seat| &seat.item);
    let Some(outside) = outside else { return scene };
    let tall = size.w < WIDE;
    // Room is kept for four groups, or for eight.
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
    let chosen = way_that_matters(board, &columns);
    heads(&mut scene, &grid, &columns, chosen.as_ref().map(|(.., to)| to.key.as_str()));
    for (row, from) in &rows {
        let matters = chosen.as_ref().is_some_and(|(_, chosen, _)| chosen.key == from.key);
        name(&mut scene, &grid, *row, from, matters);
        let cells: Vec<&Rc<Item>> =
            board.children(Some(&from.key), Kind::Cell).map(|seat| &seat.item).collect();
        for (column, to) in &columns {
            let leads = |cell: &&&Rc<Item>| cell.ties.iter().any(|tie| tie.to == to.key);
            let at = (grid.x(*column), grid.y(*row));
            match cells.iter().find(leads) {
                Some(item) => cell(&mut scene, item, at, grid.pitch),
                None => {
                    let (w, h) = grid.pitch;
                    scene.pen().circle(at.0 + w / 2.0 - 3.0, at.1 + h / 2.0 - 3.0, 2.5, "edgef");
                }
            }
        }
    }
    let key = match tall {
        true => t!("network-policy-label-legend-short"),
        false => t!("network-policy-label-legend"),
    };
    let [x, y, w, h] = panel;
    let room = if tall { w } else { x - MARGIN - 16.0 };
    scene.pen().fitted(grid.left, foot + 18.0, room, key, "t12 q");
    scene.pen().rect(x, y, w, h, 12.0, "trayf");
    match chosen {
        Some((cell, from, to)) => {
            let more = ((h - PANEL_H) / 4.0).clamp(0.0, 14.0);
            fences(&mut scene, ([x, y, w], more), &cell, (&from, &to));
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

/// The way that the answer is about, with who asks and who is asked.
fn way_that_matters(
    board: &Board,
    ends: &[(usize, &Rc<Item>)],
) -> Option<(Rc<Item>, Rc<Item>, Rc<Item>)> {
    ends.iter().find_map(|(_, from)| {
        let mut cells = board.children(Some(&from.key), Kind::Cell);
        let cell = &cells.find(|seat| seat.item.state.mark == StatusIcon::Failed)?.item;
        let to = ends.iter().find(|(_, to)| cell.ties.iter().any(|tie| tie.to == to.key))?.1;
        Some((cell.clone(), (*from).clone(), to.clone()))
    })
}

/// Who is asked. Where names have no room side by side, every other one stands higher.
fn heads(scene: &mut Scene, grid: &Grid, columns: &[(usize, &Rc<Item>)], matters: Option<&str>) {
    let pitch = grid.pitch.0;
    let tight = columns.iter().any(|(_, item)| width_of(&item.label, "t13 b") > pitch - 8.0);
    let pen = scene.pen();
    pen.text(grid.left, HEAD_Y + 20.0, t!("network-policy-label-from"), "t12 q");
    pen.text(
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
        let class = if matters == Some(&item.key) { "t13 b m badt" } else { "t13 b m" };
        if item.kind == Kind::Service {
            let w = width_of(&text, "t13 b") + 4.0;
            scene.item(item, [x - w / 2.0, HEAD_Y + 7.0 - up, w, 17.0, 4.0], "service", |pen| {
                pen.text(w / 2.0, 13.0, text, class);
            });
        } else {
            scene.pen().text(x, HEAD_Y + 20.0 - up, text, class);
        }
    }
}

/// Who asks.
fn name(scene: &mut Scene, grid: &Grid, row: usize, item: &Rc<Item>, matters: bool) {
    let h = grid.pitch.1 - 6.0;
    let w = grid.names - 10.0;
    scene.item(item, [grid.left, grid.y(row), w, h, 6.0], "group", |pen| {
        pen.rect(0.0, 0.0, w, h, 6.0, "hit");
        let pods = item.facts.iter().find(|fact| fact.name == "pods").map(|fact| &fact.value);
        let two = pods.filter(|_| h > 40.0);
        let base = h / 2.0 + if two.is_some() { -2.0 } else { 4.5 };
        let class = if matters { "t13 b badt" } else { "t13 b" };
        pen.text(0.0, base, fit(&item.label, w, "t13 b"), class);
        if let Some(pods) = two {
            pen.text(0.0, base + 16.0, pods.clone(), "t12 q");
        }
    });
}

/// Whether one reaches the other.
fn cell(scene: &mut Scene, item: &Rc<Item>, (x, y): (f64, f64), pitch: (f64, f64)) {
    let (w, h) = (pitch.0 - 6.0, pitch.1 - 6.0);
    let bad = item.state.mark == StatusIcon::Failed;
    let open = item.ties.iter().any(|tie| tie.live);
    let ports = super::fact(item, "allowed ports");
    let some = open && !ports.is_empty() && h > 40.0;
    let ground = if bad {
        "miss bad"
    } else if open {
        "card"
    } else {
        "shut"
    };
    scene.item(item, [x, y, w, h, 8.0], "cell", |pen| {
        pen.rect(0.0, 0.0, w, h, 8.0, ground);
        let (cx, cy) = (w / 2.0, h / 2.0 - if some { 8.0 } else { 0.0 });
        if open {
            let (half, tip) = ((w / 2.0 - 8.0).min(16.0), 8.0);
            let (l, r, back) = (n(cx - half), n(cx + half), n(cx + half - tip));
            let (mid, up, down) = (n(cy), n(cy - tip), n(cy + tip));
            pen.path(format!("M{l} {mid}H{r}M{back} {up}L{r} {mid}L{back} {down}"), "way");
        } else {
            let half = (h / 2.0 - 6.0).min(14.0);
            let class = if bad { "badf" } else { "edgef" };
            pen.rect(cx - 2.5, cy - half, 5.0, 2.0 * half, 2.0, class);
        }
        if some {
            let text = t!("network-policy-label-ports", ports);
            pen.text(cx, h - 7.0, fit(&text, w - 4.0, "t12"), "t12 q m");
        }
    });
}

/// The way that matters: out of one, into the other.
fn fences(
    scene: &mut Scene,
    ([x, top, panel_w], more): ([f64; 3], f64),
    cell: &Item,
    (from, to): (&Rc<Item>, &Rc<Item>),
) {
    let fact = |name: &str| super::fact(cell, name);
    let (left, w) = (x + 16.0, panel_w - 32.0);
    let line = left + 60.0;
    let pen = scene.pen();
    pen.fitted(left, top + 32.0, w, &cell.label, "t20 b");
    pen.text(left, top + 54.0, t!("network-policy-label-both"), "t13 q");
    let mut y = top + 68.0;
    end(pen, left, y, from);
    y += 32.0;
    let mut passes = true;
    for (way, lets, who) in [("egress", "egress reason", from), ("ingress", "ingress reason", to)] {
        let shut = fact(way) == "denied";
        let says = lines(fact(lets), w - 62.0, "t12", 2);
        let h = 38.0 + says.len().max(1) as f64 * 16.0;
        let class = if passes { "edge" } else { "edge gone" };
        let long = 24.0 + more;
        if shut && passes {
            // Nothing comes further than the cross.
            pen.down(line, y, y + long / 2.0 - 4.0, class);
            pen.cross(line, y + long / 2.0 + 1.0, 6.0);
        } else {
            pen.down(line, y, y + long, class);
        }
        y += long;
        pen.rect(left, y, w, h, 8.0, if shut { "bads" } else { "card" });
        pen.glyph("k-policy", left + 12.0, y + h / 2.0 - 15.0, 30.0);
        let (name, verdict) = (&who.label, fact(way));
        let head = match way {
            "egress" => t!("network-policy-label-egress", name, verdict),
            _ => t!("network-policy-label-ingress", name, verdict),
        };
        let bold = if shut { "t13 b badt" } else { "t13 b" };
        pen.text(left + 52.0, y + 22.0, fit(&head, w - 60.0, "t13 b"), bold);
        let quiet = if shut { "t12" } else { "t12 q" };
        for (i, says) in says.iter().enumerate() {
            pen.text(left + 52.0, y + 40.0 + i as f64 * 16.0, says.clone(), quiet);
        }
        y += h;
        passes &= !shut;
    }
    let foot = y + 20.0 + more;
    pen.down(line, y, foot, if passes { "edge" } else { "edge gone" });
    end(pen, left, foot, to);
}

fn end(pen: &mut Painter, x: f64, y: f64, item: &Item) {
    let one = item.facts.iter().find(|fact| fact.name == "example Pod");
    let label = one.map_or_else(|| item.label.clone(), |fact| fact.value.clone());
    let pod = Item { label, ..item.clone() };
    pen.pod(x, y, 190.0, 32.0, &pod, PodLook::default());
    if item.kind == Kind::Client {
        pen.glyph("k-client", x + 6.0, y + 8.0, 16.0);
    }
}

/// All policies, where no way needs a word.
fn policies(scene: &mut Scene, board: &Board, [x, top, panel_w]: [f64; 3]) {
    const ROW: f64 = 50.0;
    let (left, w) = (x + 16.0, panel_w - 32.0);
    let seats: Vec<&Slot> = board.children(None, Kind::Object).collect();
    scene.pen().text(left, top + 32.0, "NetworkPolicies", "t20 b");
    if seats.is_empty() {
        scene.pen().text(left, top + 56.0, t!("network-policy-label-none"), "t13 q");
    }
    for seat in seats {
        let y = top + 50.0 + seat.slot as f64 * ROW;
        let facts = seat.item.facts.iter().filter(|fact| fact.name != "pods");
        let rules: Vec<String> =
            facts.map(|fact| format!("{}: {}", fact.name, fact.value)).collect();
        scene.item(&seat.item, [left, y, w, ROW - 6.0, 8.0], "policy", |pen| {
            pen.rect(0.0, 0.0, w, ROW - 6.0, 8.0, "card");
            pen.glyph("k-policy", 10.0, 10.0, 24.0);
            pen.fitted(44.0, 18.0, w - 52.0, &seat.item.label, "t13 b");
            pen.fitted(44.0, 35.0, w - 52.0, &rules.join(" · "), "t12 q");
        });
    }
}
