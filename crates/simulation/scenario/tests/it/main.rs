//! Integration tests of `scenario`, in one binary so that they link once.

mod broken_fields;
mod code_limits;
mod compat;
mod conformance_index;
mod getting_started;
mod lessons;
mod pages;
mod question_links;
mod restarts;
mod scenarios;
mod schema;
mod scripts;
mod settled;
mod timeline;
mod tls_secrets;
mod validation;
