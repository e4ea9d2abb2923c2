//! The version of this build, identical in the page and the `orrery` binary.
//!
//! Every source edit recompiles this crate, so only that binary depends on it, and passes the version
//! to the libraries that need it. The page's build computes the version with the same `sources.rs`,
//! and gives it to the worker with the data files.

/// `<package version>+<hash of the shipped sources>`, or the value of `ORRERY_BUILD` if that was set
/// at build time.
pub const VERSION: &str = env!("ORRERY_VERSION");
