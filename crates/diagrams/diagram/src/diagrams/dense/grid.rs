//! The grid of a large cluster: cells in blocks of a hundred, above their legend. All cells of one
//! shade form a single path, to keep the element count low.

use std::rc::Rc;

use protocol::{Count, Grid, GridBlock, StatusIcon};

use crate::area::Area;
use crate::cells::Cells;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{Ink, T12, T13};
use crate::text::width_of;

/// The candidate numbers of cells per block row.
const ACROSS: [usize; 3] = [10, 20, 25];
/// The candidate distances between adjacent cells, largest first.
const PITCHES: [f64; 29] = [
    62., 56., 52., 48., 44., 40., 36., 32., 28., 26., 24., 22., 20., 18., 17., 16., 15., 14., 13.,
    12., 11., 10., 9., 8., 7., 6., 5., 4., 3.,
];
/// Rows line up with zones only if the cells keep this share of their largest possible size.
const ALIGNED_PITCH_MIN: f64 = 0.7;
/// Cells of at least this size show their names.
const NAMED_FROM_PITCH: f64 = 48.0;
/// Cells that are larger than this are two pixels apart instead of one.
const WIDE_GAP_ABOVE_PITCH: f64 = 12.0;
/// The size of the cells if none fits, so that the panel has to grow.
const FALLBACK_PITCH: f64 = 4.0;
/// The gap between blocks, and the most that spare space adds to it across and down.
const GAP: f64 = 12.0;
const GAP_X_MAX: f64 = 3.0 * GAP;
const EXTRA_GAP_Y_MAX: f64 = 18.0;
const HEADING_H: f64 = 19.0;
/// The width that a block's heading needs.
const BLOCK_W_MIN: f64 = 60.0;
const LEGEND_LINE_H: f64 = 19.0;
const PADDING_X: f64 = 12.0;
const PADDING_Y: f64 = 8.0;

/// Draws the grid on a panel that fills an area. Returns the panel, which is taller if even the
/// smallest cells don't fit.
pub fn draw(scene: &mut Scene, grid: &Rc<Grid>, area: Area) -> Area {
    let inner = area.padded(PADDING_X, PADDING_Y);
    let legend_h = draw_legend(&mut Painter::default(), grid, inner);
    let (_, space) = inner.split_bottom(legend_h, 4.0);

    let layout = GridLayout::of(grid, space);
    let blocks_h = layout.rows(grid) as f64 * layout.block_h;
    let excess_h = (blocks_h - space.h).max(0.0);
    let panel = Area { h: area.h + excess_h, ..area };

    // The blocks spread out over the spare width, up to a limit.
    let columns = layout.columns.min(grid.blocks.len()) as f64;
    let gap = ((space.w - columns * layout.block_w()) / (columns - 1.0).max(1.0)).min(GAP_X_MAX);
    let blocks = space.centered(columns * (layout.block_w() + gap) - gap, blocks_h);
    let corner = |block: usize| {
        let (column, row) = layout.place(block, grid);
        let x = blocks.x + column * (layout.block_w() + gap);
        (x.round(), (blocks.y + HEADING_H + row * layout.block_h).round())
    };
    let corners = (0..grid.blocks.len()).map(corner).collect();
    let cells = Cells { grid: grid.clone(), corners, across: layout.across, pitch: layout.pitch };

    scene.painter().panel(panel, Look::Normal);
    draw_blocks(scene.painter(), &cells);
    draw_cells(scene.painter(), &cells);
    draw_legend(scene.painter(), grid, inner.below(inner.bottom() + excess_h - legend_h));
    scene.cells = Some(Rc::new(cells));
    panel
}

/// The arrangement of cells and blocks.
#[derive(Clone, Copy)]
struct GridLayout {
    /// The number of cells per block row, and the distance between them.
    across: usize,
    pitch: f64,
    /// The number of blocks per row.
    columns: usize,
    /// The height of a block with its heading.
    block_h: f64,
    /// Whether each zone has its own column of blocks.
    has_zone_columns: bool,
}

impl GridLayout {
    /// Returns the arrangement with the largest cells that fits.
    fn of(grid: &Grid, space: Area) -> GridLayout {
        let Some(unaligned) = GridLayout::largest(grid, space, 1) else {
            return GridLayout::in_rows(grid, space, 1, ACROSS[1], FALLBACK_PITCH);
        };
        let aligned = GridLayout::largest(grid, space, blocks_per_zone(grid));
        let layout = aligned
            .filter(|aligned| aligned.pitch >= unaligned.pitch * ALIGNED_PITCH_MIN)
            .unwrap_or(unaligned);

        // Distribute the leftover height between the rows.
        let rows = layout.rows(grid) as f64;
        let leftover = (space.h - rows * layout.block_h) / rows;
        GridLayout { block_h: layout.block_h + leftover.clamp(0.0, EXTRA_GAP_Y_MAX), ..layout }
    }

    /// Returns the arrangement with the largest cells that keeps each `zone` blocks together.
    fn largest(grid: &Grid, space: Area, zone: usize) -> Option<GridLayout> {
        PITCHES.into_iter().find_map(|pitch| {
            let in_rows =
                ACROSS.map(|across| GridLayout::in_rows(grid, space, zone, across, pitch));
            let in_columns =
                in_rows.into_iter().filter_map(|layout| layout.in_zone_columns(grid, space, zone));

            // Prefer the fewest empty positions, and then square blocks, which show clusters of
            // failures best.
            let fitting = in_columns.chain(in_rows).filter(|layout| layout.fits(grid, space));
            fitting.min_by_key(|layout| (layout.empty_positions(grid), layout.across))
        })
    }

    /// Arranges the blocks so that each zone starts a new row, or each row holds whole zones.
    fn in_rows(grid: &Grid, space: Area, zone: usize, across: usize, pitch: f64) -> GridLayout {
        let cells_max = grid.blocks.iter().map(|block| block.keys.len()).max().unwrap_or(0);
        let block_h = cells_max.div_ceil(across) as f64 * pitch + HEADING_H;

        let fitting = ((space.w + GAP) / (across as f64 * pitch + GAP)).floor().max(1.0) as usize;
        let is_aligned =
            |columns: &usize| columns.is_multiple_of(zone) || zone.is_multiple_of(*columns);
        let columns = (1..=fitting).rev().find(is_aligned).unwrap_or(1);
        GridLayout { across, pitch, columns, block_h, has_zone_columns: false }
    }

    /// Rearranges the blocks into one column per zone, if all columns fit.
    fn in_zone_columns(self, grid: &Grid, space: Area, zone: usize) -> Option<GridLayout> {
        let columns = grid.blocks.len() / zone;
        let fits = columns as f64 * (self.block_w() + GAP) <= space.w + GAP;
        (zone > 1 && columns > 1 && fits).then_some(GridLayout {
            columns,
            has_zone_columns: true,
            ..self
        })
    }

    fn fits(&self, grid: &Grid, space: Area) -> bool {
        (BLOCK_W_MIN..=space.w).contains(&self.block_w())
            && self.rows(grid) as f64 * self.block_h <= space.h
    }

    fn empty_positions(&self, grid: &Grid) -> usize {
        self.columns * self.rows(grid) - grid.blocks.len()
    }

    fn rows(&self, grid: &Grid) -> usize {
        grid.blocks.len().div_ceil(self.columns)
    }

    /// Returns the column and row of a block.
    fn place(&self, block: usize, grid: &Grid) -> (f64, f64) {
        let (column, row) = if self.has_zone_columns {
            (block / self.rows(grid), block % self.rows(grid))
        } else {
            (block % self.columns, block / self.columns)
        };
        (column as f64, row as f64)
    }

    fn block_w(&self) -> f64 {
        self.across as f64 * self.pitch
    }
}

/// Returns the number of blocks per zone, or 1 if the zones differ.
fn blocks_per_zone(grid: &Grid) -> usize {
    let zone = |block: &GridBlock| block.name.rsplit_once(' ').map(|(zone, _)| zone.to_owned());
    let runs: Vec<usize> =
        grid.blocks.chunk_by(|a, b| zone(a) == zone(b)).map(<[GridBlock]>::len).collect();
    let first = runs.first().copied().unwrap_or(1);
    if runs.iter().all(|run| *run == first) { first } else { 1 }
}

/// Returns the CSS class of a shade.
fn fill(at: usize, shade: &Count) -> &'static str {
    match shade.mark {
        StatusIcon::Plain => ["step1", "step2", "step3", "step4"][at.min(3)],
        StatusIcon::Ready => "cell-ready",
        StatusIcon::Creating => "fill-creating",
        StatusIcon::NotReady => "fill-warning",
        _ => "fill-failed",
    }
}

/// Draws the blocks' headings, and outlines the blocks with failures.
fn draw_blocks(painter: &mut Painter, cells: &Cells) {
    const OUTLINE_OFFSET: f64 = 3.0;
    /// What the outline adds to a block's size, which already includes the gap after its last cell.
    const OUTLINE_EXTRA: f64 = 4.0;

    let grid = &cells.grid;
    let w = cells.across as f64 * cells.pitch;
    for (block, &(x, y)) in grid.blocks.iter().zip(&cells.corners) {
        let mut marks = block.shades.iter().map(|shade| grid.shades[*shade as usize].mark);
        let has_failures = marks.any(|mark| mark == StatusIcon::Failed);

        let style = if has_failures { T12.bold().ink(Ink::Failed) } else { T12.quiet() };
        painter.fitted(x, y - 6.0, w + GAP - 4.0, &block.name, style);
        if has_failures {
            let h = block.keys.len().div_ceil(cells.across) as f64 * cells.pitch;
            let outline = Area {
                x: x - OUTLINE_OFFSET,
                y: y - OUTLINE_OFFSET,
                w: w + OUTLINE_EXTRA,
                h: h + OUTLINE_EXTRA,
            };
            painter.rounded(outline, 4.0, "outline-failed");
        }
    }
}

/// Draws the cells, with their names if they are large.
fn draw_cells(painter: &mut Painter, cells: &Cells) {
    let grid = &cells.grid;
    let pitch = cells.pitch;
    let side = pitch as i32 - if pitch > WIDE_GAP_ABOVE_PITCH { 2 } else { 1 };
    let square = format!("h{side}v{side}h-{side}z");
    for (index, shade) in grid.shades.iter().enumerate() {
        let shaded = cells.all().filter(|cell| cell.shade == index);
        let path: String =
            shaded.map(|cell| format!("M{} {}{square}", cell.x as i32, cell.y as i32)).collect();
        painter.path(path, format!("cells {}", fill(index, shade)));
    }

    if pitch < NAMED_FROM_PITCH {
        return;
    }
    for cell in cells.all() {
        let is_pale =
            matches!(fill(cell.shade, &grid.shades[cell.shade]), "cell-ready" | "step1" | "step2");
        let style = if is_pale { T12.centered() } else { T12.bold().centered().ink(Ink::OnFill) };
        let half = f64::from(side) / 2.0;
        painter.fitted(cell.x + half, cell.y + half + 4.5, 2.0 * half - 4.0, cell.name(), style);
    }
}

/// Draws the legend from the top of an area, wrapping as needed. Returns its height.
fn draw_legend(painter: &mut Painter, grid: &Grid, area: Area) -> f64 {
    const SWATCH: f64 = 10.0;
    const WORD_GAP: f64 = 5.0;
    const ENTRY_GAP: f64 = 14.0;

    let mut x = area.x;
    let mut y = area.y + LEGEND_LINE_H / 2.0;
    let mut advance = |w: f64| {
        if x > area.x && x + w > area.right() {
            (x, y) = (area.x, y + LEGEND_LINE_H);
        }
        let start = (x, y);
        x += w + ENTRY_GAP;
        start
    };

    for (index, shade) in grid.shades.iter().enumerate().filter(|(_, shade)| shade.number > 0) {
        let number = shade.number.to_string();

        let (x, y) = advance(
            width_of(&number, T13.bold()) + width_of(&shade.word, T13) + (SWATCH + 2.0 * WORD_GAP),
        );
        painter.rect(x, y - SWATCH / 2.0, SWATCH, SWATCH, 2.0, fill(index, shade));
        painter.words(
            x + (SWATCH + WORD_GAP),
            y + 4.5,
            WORD_GAP,
            &[(&number, T13.bold()), (&shade.word, T13)],
        );
    }

    let (x, y) = advance(width_of(&grid.note, T12));
    painter.label((x, y), area.w, &grid.note, T12.quiet());
    y + LEGEND_LINE_H / 2.0 - area.y
}

#[cfg(test)]
mod tests {
    use super::*;

    fn grid(zones: usize, blocks_per_zone: usize) -> Grid {
        let block = |at: usize| GridBlock {
            name: format!("zone {} · {}", at / blocks_per_zone, at % blocks_per_zone + 1),
            keys: vec![Default::default(); 100],
            shades: vec![0; 100],
        };
        Grid { blocks: (0..zones * blocks_per_zone).map(block).collect(), ..Grid::default() }
    }

    #[test]
    fn any_number_of_blocks_per_zone_fits_a_laptop_screen() {
        let size = Area { w: 654.0, h: 476.0, ..Area::default() };
        for zones in 1..=6 {
            for blocks in 1..=51 / zones {
                let grid = grid(zones, blocks);
                let layout = GridLayout::of(&grid, size);
                let height = layout.rows(&grid) as f64 * layout.block_h;
                assert!(height <= size.h, "{zones} zones of {blocks} blocks are {height} high");
            }
        }
    }
}
