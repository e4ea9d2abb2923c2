//! Integration tests of `session`, in one binary so that they link once.

mod cells;
mod handles;
mod inside;
mod layout;
mod page;
mod panes;
mod random_apps;
mod suggested_fixes;
