//! Components that more than one place shows. They reach the page through the [`Bus`](crate::page::Bus).

pub mod buttons;
pub mod faults;
pub mod follow;
pub mod guide_links;
pub mod manifest;
pub mod missing_image;
pub mod program_output;
pub mod prompt;
pub mod prose;
pub mod tab_bar;
pub mod toast;
