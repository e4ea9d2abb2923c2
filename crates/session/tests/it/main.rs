//! Integration tests of `session`, in one binary so that they link once.

mod cells;
mod generated;
mod suggested_fixes;
