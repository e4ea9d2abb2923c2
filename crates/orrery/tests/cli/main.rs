//! Integration tests of `orrery`, in one binary so that they link once.
//!
//! It isn't named `it`, so that xtask can select other packages' `it` without compiling this one.

mod cli;
mod compat;
mod course;
mod download;
mod drill;
mod grade;
mod helm;
mod kube_client;
mod real_kubectl;
mod replay;
mod serve;
mod server;
mod start;
mod trace;
mod windows;
