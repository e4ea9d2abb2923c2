//! One view as the page holds it: see [`diagram::Board`].

pub use diagram::Board;
#[cfg(test)]
pub use diagram::sample as tests;
