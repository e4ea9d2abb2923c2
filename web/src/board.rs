//! Re-exports [`diagram::Board`], the page's copy of the items in one view.

pub use diagram::Board;
#[cfg(test)]
pub use diagram::sample as tests;
