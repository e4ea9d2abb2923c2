//! Things that are too many to be items: cells, and how somebody wants to see them.

use serde::{Deserialize, Serialize};

use crate::{Count, Key};

/// Thousands of things with nothing but a key and a shade, in blocks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grid {
    /// The blocks, in order.
    pub blocks: Vec<GridBlock>,
    /// What each shade means and how many have it. Those without a mark are steps from little to much.
    pub shades: Vec<Count>,
    /// What a cell stands for: `A cell is a node.`
    pub note: String,
}

/// A block of cells.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GridBlock {
    /// What its cells have in common.
    pub name: String,
    /// The shade of each cell, as its place in [`Grid::shades`].
    pub shades: Vec<u32>,
    /// The object of each cell.
    pub keys: Vec<Key>,
}

/// How the cells are coloured and put together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GridOptions {
    /// What the shade of a cell tells.
    pub colour: Colour,
    /// What the cells of a block have in common.
    pub group: Grouping,
}

/// What the shade of a cell tells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Colour {
    /// Whether it works.
    #[default]
    Status,
    /// How long ago it was made.
    Age,
    /// How much processor is asked for.
    Cpu,
    /// How much memory is asked for.
    Memory,
}

/// What the cells of a block have in common.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Grouping {
    /// They are nodes of one zone.
    #[default]
    Zone,
    /// They are pods of one workload.
    Owner,
    /// They are pods of one namespace.
    Namespace,
}
