//! Where the cells of a grid are. They are no figures: which one is at a point is worked out when somebody points.

use std::rc::Rc;

use protocol::Grid;

/// The cells of a scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cells {
    /// What they stand for.
    pub grid: Rc<Grid>,
    /// The left top corner of each block.
    pub(crate) corners: Vec<(f64, f64)>,
    /// Cells of a block side by side.
    pub(crate) across: usize,
    /// The distance from one to the next.
    pub pitch: f64,
}

/// One of them.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cell<'a> {
    /// Its object.
    pub key: &'a str,
    /// Its place in [`Grid::shades`].
    pub shade: usize,
    /// Left.
    pub x: f64,
    /// Top.
    pub y: f64,
}

impl Cell<'_> {
    /// The name of its object.
    pub fn name(&self) -> &str {
        self.key.rsplit('/').next().unwrap_or_default()
    }
}

impl Cells {
    /// All of them, block by block.
    pub fn all(&self) -> impl Iterator<Item = Cell<'_>> {
        self.grid.blocks.iter().zip(&self.corners).flat_map(move |(block, (x, y))| {
            block.keys.iter().zip(&block.shades).enumerate().map(move |(at, (key, shade))| Cell {
                key,
                shade: *shade as usize,
                x: x + (at % self.across) as f64 * self.pitch,
                y: y + (at / self.across) as f64 * self.pitch,
            })
        })
    }

    /// That of an object.
    pub fn of(&self, key: &str) -> Option<Cell<'_>> {
        self.all().find(|cell| cell.key == key)
    }

    /// The one at a point.
    pub fn at(&self, x: f64, y: f64) -> Option<Cell<'_>> {
        let within = 0.0..self.pitch;
        self.all().find(|cell| within.contains(&(x - cell.x)) && within.contains(&(y - cell.y)))
    }

    /// The next one in a direction from that of an object; the first one without an object.
    pub fn neighbour(&self, key: Option<&str>, dx: f64, dy: f64) -> Option<Cell<'_>> {
        let Some(key) = key else { return self.all().next() };
        let from = self.of(key)?;
        let far = |cell: &Cell| crate::scene::far((cell.x - from.x, cell.y - from.y), dx, dy);
        let ahead = self.all().filter_map(|cell| Some((far(&cell)?, cell)));
        ahead.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, cell)| cell)
    }
}
