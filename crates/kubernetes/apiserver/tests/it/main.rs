//! Integration tests of `apiserver`, in one binary so that they link once.

mod fuzz;
mod http;
mod real_cluster;
mod typed;
