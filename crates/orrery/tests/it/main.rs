//! Integration tests of `orrery`, in one binary so that they link once.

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
mod trace;
mod windows;
