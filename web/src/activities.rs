//! One module for each activity. An activity arranges places around its own text and controls.

pub mod author;
pub mod learn;
pub mod present;
pub mod teach;
pub mod tutorial;
