//! The panels, bars and dialogs around the diagram, one per module.

pub mod announce;
pub mod bookmarks;
pub mod bottom_panel;
pub mod class;
pub mod compare;
pub mod count;
pub mod crash;
pub mod dialogs;
pub mod editor;
pub mod events;
pub mod faults;
pub mod find;
pub mod follow;
pub mod header;
pub mod history;
pub mod inspector;
pub mod learn;
pub mod new_cluster;
pub mod object_tree;
pub mod question;
pub mod share;
pub mod sidebar;
pub mod teach;
pub mod terminal;
pub mod traffic;
pub mod visit;
