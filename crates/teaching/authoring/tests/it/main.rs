//! Integration tests of the lesson editor's logic.

mod drafts;
mod suggestions;
