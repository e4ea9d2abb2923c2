//! Arranges the workloads and their Services in a grid, with callers to the left of what they call.

use protocol::Kind;
use protocol::model::application::WireKind;

use super::cards::{self, TILE_H, TILE_H_ROOMY};
use super::{GAP_X, GAP_Y, Link, Overview, Placed, shelf};
use crate::area::Area;
use crate::scene::Size;

/// The height that a row of the grid needs beyond its least, to name a second Pod.
const COMFORT_H: f64 = 30.0;
/// The most that spare space adds to a row, to a Service's and a workload's width, and to a gap.
const ROW_GROWTH_MAX: f64 = 150.0;
const SERVICE_GROWTH_MAX: f64 = 70.0;
const WORKLOAD_GROWTH_MAX: f64 = 480.0;
const GAP_GROWTH_MAX: f64 = 40.0;

/// A workload with its Services, or a Service alone. The numbers are indexes of cards.
#[derive(Clone, Default)]
struct Block {
    /// An Ingress or a client, drawn above the Service that it leads to.
    docked: Option<usize>,
    services: Vec<usize>,
    workload: Option<usize>,
    /// The length of the longest chain of calls that leads here.
    depth: usize,
    /// The last block of that chain.
    caller: Option<usize>,
    /// Whether the Ingress controller sends requests here.
    is_entered: bool,
    is_connected: bool,
    column: usize,
    row: usize,
}

/// What an arrangement gives up, with the worst first.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Loss {
    /// Whether the rows lack the height to name a second Pod.
    is_low: bool,
    is_stacked: bool,
    is_undocked: bool,
}

/// One arrangement of the cards in a space.
#[derive(Clone)]
pub struct Flow {
    blocks: Vec<Block>,
    space: Area,
    /// Whether Services are above their workloads instead of to the left.
    is_stacked: bool,
    /// Whether Ingresses and clients stay apart from the Services that they lead to.
    is_undocked: bool,
    pub tile_h: f64,
}

/// How far cards reach above and below the line on which requests travel.
#[derive(Clone, Copy, Default)]
struct Reach {
    up: f64,
    down: f64,
}

impl Block {
    fn cards(&self) -> impl Iterator<Item = usize> {
        self.docked.into_iter().chain(self.services.iter().copied()).chain(self.workload)
    }
}

impl Flow {
    /// Returns the clearest arrangement that fits a space.
    pub fn best(overview: &Overview<'_>, space: Area) -> Option<Flow> {
        let mut fitting = Vec::new();
        for is_undocked in [false, true] {
            let mut blocks = blocks(overview, is_undocked);
            // A chain of calls never wraps, because smaller cards are clearer than tangled wires.
            let depth = blocks.iter().map(|block| block.depth).max().unwrap_or(0);
            for columns in depth + 1..=blocks.len().max(1) {
                assign_cells(&mut blocks, columns);
                for is_stacked in [false, true] {
                    let blocks = blocks.clone();
                    let flow = Flow { blocks, space, is_stacked, is_undocked, tile_h: TILE_H };
                    let spare = flow.spare(overview);
                    if spare.w >= 0.0 && spare.h >= 0.0 {
                        // Among equal losses, the arrangement with the most space to spare wins.
                        let slack = (spare.w / space.w).min(spare.h / space.h);
                        fitting.push(((flow.loss(overview), -(slack * 100.0) as i32), flow));
                    }
                }
            }
        }

        let (_, flow) = fitting.into_iter().min_by_key(|(cost, _)| *cost)?;
        let roomy = Flow { tile_h: TILE_H_ROOMY, ..flow.clone() };
        Some(if roomy.row_growth(overview) >= 2.0 * COMFORT_H { roomy } else { flow })
    }

    pub fn loss(&self, overview: &Overview<'_>) -> Loss {
        Loss {
            is_low: self.row_growth(overview) < COMFORT_H,
            is_stacked: self.is_stacked,
            is_undocked: self.is_undocked,
        }
    }

    /// Returns the position of every card.
    pub fn place<'a>(&self, overview: &Overview<'a>) -> Vec<Placed<'a>> {
        let columns = self.place_columns(overview);
        let reaches = self.reaches(overview);
        let growth = self.row_growth(overview).min(ROW_GROWTH_MAX);

        let mut placed = Vec::new();
        let mut y = self.space.y + (self.spare(overview).h - growth * reaches.len() as f64) / 2.0;
        for (row, reach) in reaches.into_iter().enumerate() {
            let h = reach.up + reach.down + growth;
            let centered = (h / 2.0).min(h - reach.down).max(reach.up);
            let axis = (y + if self.is_stacked { reach.up } else { centered }).round();

            for block in self.blocks.iter().filter(|block| block.row == row) {
                for (side, stack) in self.stacks(block).iter().enumerate() {
                    let cell = Area { y, h, ..columns[2 * block.column + side] };
                    self.place_stack(overview, block, stack, cell, axis, &mut placed);
                }
            }
            y += h + GAP_Y;
        }

        shelf::place(overview, &self.shelved(overview), self.space, self.tile_h, &mut placed);
        placed.into_iter().map(|(card, area)| (overview.cards[card], area)).collect()
    }

    /// Places the cards of one half of a cell around `axis`, the line on which requests travel.
    fn place_stack(
        &self,
        overview: &Overview<'_>,
        block: &Block,
        stack: &[usize],
        cell: Area,
        axis: f64,
        placed: &mut Vec<(usize, Area)>,
    ) {
        let mut top = axis - self.reach(overview, block, stack).up;
        for &card in stack {
            let least_h = cards::least_height(overview.cards[card], self.tile_h);
            let height =
                |room| cards::height(overview.board, overview.cards[card], self.tile_h, room);
            let (y, h) = if Some(card) != block.workload {
                (top + least_h - height(least_h), height(least_h))
            } else if self.is_stacked {
                (top, height(cell.bottom() - top))
            } else {
                let h = height(cell.h);
                ((axis - h / 2.0).min(cell.bottom() - h).max(cell.y), h)
            };
            placed.push((card, Area { y, h, ..cell }));
            top += least_h + GAP_Y;
        }
    }

    /// Shares the spare width between the cards and the gaps, and centers the result.
    fn place_columns(&self, overview: &Overview<'_>) -> Vec<Area> {
        let widths = self.widths(overview);
        // Even positions are the left halves, with Services, and odd ones have the workloads.
        let used =
            |side: usize| widths.iter().skip(side).step_by(2).filter(|w| **w > 0.0).count() as f64;
        let services = used(0);
        let workloads = used(1).max(1.0);
        let gaps = services + workloads - 1.0;

        let spare = self.spare(overview).w;
        let share = spare / (services + workloads + gaps);
        let service_growth = share.min(SERVICE_GROWTH_MAX);
        let gap_growth = (share / 2.0).min(GAP_GROWTH_MAX);
        let rest = spare - services * service_growth - gaps * gap_growth;
        let workload_growth = (rest / workloads).min(WORKLOAD_GROWTH_MAX);
        let gap = GAP_X + gap_growth;

        let mut x = 0.0;
        let mut columns = Vec::new();
        for (index, least_w) in widths.into_iter().enumerate() {
            let w = least_w + if index % 2 == 1 { workload_growth } else { service_growth };
            columns.push(Area { x, w, ..self.space });
            if least_w > 0.0 {
                x += w + gap;
            }
        }

        let left = self.space.centered(x - gap, 0.0).x;
        columns.into_iter().map(|column| column.moved(left, 0.0)).collect()
    }

    /// Returns the cards in the left and the right half of a block's cell, from the top.
    fn stacks(&self, block: &Block) -> [Vec<usize>; 2] {
        let is_left = |card: &usize| !self.is_stacked && Some(*card) != block.workload;
        <[Vec<usize>; 2]>::from(block.cards().partition::<Vec<usize>, _>(is_left))
    }

    fn reach(&self, overview: &Overview<'_>, block: &Block, stack: &[usize]) -> Reach {
        let mut reach = Reach { up: 0.0, down: -GAP_Y };
        for &card in stack {
            let h = cards::least_height(overview.cards[card], self.tile_h) + GAP_Y;
            if Some(card) == block.docked {
                reach.up += h;
            } else {
                reach.down += h;
            }
        }
        Reach { up: reach.up + self.tile_h / 2.0, down: reach.down - self.tile_h / 2.0 }
    }

    /// Returns the least reach of each row.
    fn reaches(&self, overview: &Overview<'_>) -> Vec<Reach> {
        let mut rows: Vec<Reach> = Vec::new();
        for block in &self.blocks {
            rows.resize(rows.len().max(block.row + 1), Reach::default());
            for stack in self.stacks(block) {
                let mut reach = self.reach(overview, block, &stack);
                // A workload beside its Services can extend upward as well.
                if !self.is_stacked && stack.first() == block.workload.as_ref() {
                    reach = Reach { up: reach.down, down: reach.up };
                }
                let row = &mut rows[block.row];
                *row = Reach { up: row.up.max(reach.up), down: row.down.max(reach.down) };
            }
        }
        rows
    }

    /// Returns the least width of each half of each column. An empty one has none.
    fn widths(&self, overview: &Overview<'_>) -> Vec<f64> {
        let mut widths: Vec<f64> = Vec::new();
        for block in &self.blocks {
            widths.resize(widths.len().max(2 * block.column + 2), 0.0);
            for (w, stack) in widths[2 * block.column..].iter_mut().zip(self.stacks(block)) {
                *w = stack.iter().map(|card| overview.widths[*card]).fold(*w, f64::max);
            }
        }
        widths
    }

    /// Returns the cards that are in no block.
    fn shelved(&self, overview: &Overview<'_>) -> Vec<usize> {
        (0..overview.cards.len()).filter(|card| block_of(&self.blocks, *card).is_none()).collect()
    }

    /// Returns the width and height that are left if every card has its least size.
    fn spare(&self, overview: &Overview<'_>) -> Size {
        let widths = self.widths(overview).into_iter().filter(|w| *w > 0.0);
        let w: f64 = widths.map(|w| w + GAP_X).sum();
        let h: f64 = self.reaches(overview).iter().map(|row| row.up + row.down + GAP_Y).sum();
        let shelves = shelf::rows(overview, &self.shelved(overview), self.space.w).len();
        let shelves_h = shelves as f64 * (self.tile_h + GAP_Y);
        Size { w: self.space.w + GAP_X - w, h: self.space.h + GAP_Y - h - shelves_h }
    }

    /// Returns the spare height per row.
    fn row_growth(&self, overview: &Overview<'_>) -> f64 {
        let rows = self.blocks.iter().map(|block| block.row + 1).max().unwrap_or(1);
        self.spare(overview).h / rows as f64
    }
}

fn block_of(blocks: &[Block], card: usize) -> Option<usize> {
    blocks.iter().position(|block| block.cards().any(|other| other == card))
}

/// Groups the workloads and the Services that have wires.
fn blocks(overview: &Overview<'_>, is_undocked: bool) -> Vec<Block> {
    let Overview { cards, links, .. } = overview;
    let workloads = (0..cards.len()).filter(|card| cards::is_workload(cards[*card]));
    let mut blocks: Vec<Block> =
        workloads.map(|card| Block { workload: Some(card), ..Block::default() }).collect();

    for service in (0..cards.len()).filter(|card| cards[*card].kind == Kind::Service) {
        let selected = links.iter().find(|link| link.from == service);
        if let Some(block) = selected.and_then(|link| block_of(&blocks, link.to)) {
            blocks[block].services.push(service);
        } else if links.iter().any(|link| link.to == service) {
            blocks.push(Block { services: vec![service], ..Block::default() });
        }
    }

    if !is_undocked {
        dock(&mut blocks, links);
    }
    for block in &mut blocks {
        block.is_entered = block.services.iter().any(|card| overview.is_entered(cards[*card]));
    }
    assign_depths(&mut blocks, links);
    blocks
}

/// Puts each Ingress above a backend, and each client above a Service that has other callers too.
fn dock(blocks: &mut Vec<Block>, links: &[Link]) {
    let of_kind = |kind| links.iter().filter(move |link| link.kind == kind);
    for link in of_kind(WireKind::Backend).chain(of_kind(WireKind::Request)) {
        let Some(target) = block_of(blocks, link.to) else { continue };
        if blocks[target].docked.is_some() || blocks[target].services.is_empty() {
            continue;
        }
        let Some(source) = block_of(blocks, link.from) else {
            blocks[target].docked = Some(link.from);
            continue;
        };

        // A client docks only if it has no other wire.
        let is_called =
            links.iter().any(|other| other.to == link.from && other.kind != WireKind::Config);
        let calls = of_kind(WireKind::Request).filter(|other| other.from == link.from).count();
        let has_other_caller =
            links.iter().any(|other| other.to == link.to && other.from != link.from);
        if blocks[source].workload == Some(link.from)
            && !is_called
            && calls == 1
            && has_other_caller
        {
            blocks[target].docked = Some(link.from);
            blocks.remove(source);
        }
    }
}

/// Gives each block a greater depth than its callers, ignoring the calls that close a cycle.
fn assign_depths(blocks: &mut [Block], links: &[Link]) {
    let mut calls: Vec<Link> = Vec::new();
    for link in
        links.iter().filter(|link| matches!(link.kind, WireKind::Request | WireKind::Selector))
    {
        if let (Some(from), Some(to)) = (block_of(blocks, link.from), block_of(blocks, link.to))
            && !leads_to(&calls, to, from)
        {
            calls.push(Link { from, to, kind: link.kind });
            blocks[from].is_connected = true;
            blocks[to].is_connected = true;
        }
    }

    for _ in 0..blocks.len() {
        for call in &calls {
            // A mere client doesn't come between the controller and its backend.
            let is_aside = blocks[call.to].is_entered && blocks[call.from].services.is_empty();
            let is_step = call.kind == WireKind::Request && !is_aside;
            let depth = blocks[call.from].depth + usize::from(is_step);
            if depth > blocks[call.to].depth {
                blocks[call.to].depth = depth;
                blocks[call.to].caller = Some(call.from);
            }
        }
    }
}

fn leads_to(calls: &[Link], from: usize, to: usize) -> bool {
    from == to || calls.iter().any(|call| call.from == from && leads_to(calls, call.to, to))
}

/// Puts each block in the column of its depth, level with its caller if that cell is free. Blocks
/// without calls fill the cells that are left.
fn assign_cells(blocks: &mut [Block], columns: usize) {
    let is_unconnected = |block: &Block| !block.is_connected && !block.is_entered;

    // Callers come before what they call, so that their rows are known.
    let mut order: Vec<usize> = (0..blocks.len()).collect();
    base::sort::by_key(&mut order, |at| {
        let block = &blocks[*at];
        (
            is_unconnected(block),
            block.depth,
            !block.is_entered,
            block.docked.is_none(),
            block.services.is_empty(),
        )
    });

    let mut taken = Vec::new();
    for at in order {
        let block = &blocks[at];
        let row = block.caller.map_or(0, |caller| blocks[caller].row);
        let step = if is_unconnected(block) { 1 } else { columns };

        let mut cell = row * columns + block.depth;
        while taken.contains(&cell) {
            cell += step;
        }
        taken.push(cell);
        blocks[at].column = cell % columns;
        blocks[at].row = cell / columns;
    }
}
