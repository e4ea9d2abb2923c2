//! The simulator's Web Worker: starting it, and exchanging commands and messages with it.

pub mod early_message;
pub mod frame_pacing;
pub mod handle;
