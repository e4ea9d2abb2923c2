//! One module for each place on the screen. A place doesn't import another place.

pub mod browser;
pub mod details;
pub mod diagram;
pub mod files;
pub mod history;
pub mod more;
pub mod my_cluster;
pub mod share;
pub mod terminal;
pub mod timeline;
