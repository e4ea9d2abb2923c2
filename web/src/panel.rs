//! The panels, bars and dialogs around the diagram, one per module.

pub mod announce;
pub mod class;
pub mod compare;
pub mod count;
pub mod crash;
pub mod dialogs;
pub mod dock;
pub mod editor;
pub mod events;
pub mod faults;
pub mod find;
pub mod follow;
pub mod header;
pub mod inspector;
pub mod learn;
pub mod moments;
pub mod outline;
pub mod past;
pub mod rail;
pub mod settings;
pub mod share;
pub mod talk;
pub mod teach;
pub mod terminal;
pub mod traffic;
pub mod visit;
