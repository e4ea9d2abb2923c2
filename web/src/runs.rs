//! The addresses of runs, who they belong to, and their copies in the browser's storage.

pub mod autosave;
pub mod lms;
pub mod location;
pub mod presentation;
pub mod run_address;
pub mod saved_runs;
pub mod saving_state;
pub mod start;
pub mod stored_files;
pub mod student;
