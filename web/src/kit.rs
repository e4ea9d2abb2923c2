//! Small parts that need neither the page's state nor the worker.

pub mod about;
pub mod display;
pub mod field;
pub mod icon;
pub mod object_key;
pub mod readline;
pub mod roving_tabindex;
pub mod select;
pub mod status_icon;
pub mod svg;
pub mod thumbnail;
