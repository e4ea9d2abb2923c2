//! The version of this build, identical in the page, the worker and the `orrery` binary.
//!
//! Every source edit recompiles this crate, so only those three binaries depend on it. They pass the
//! version to the libraries that need it.

/// `<package version>+<hash of the shipped sources>`, or the value of `ORRERY_BUILD` if that was set
/// at build time.
pub const VERSION: &str = env!("ORRERY_VERSION");
