//! Integration tests, linked into one binary.

mod built_in;
mod findings;
