//! The version of Kubernetes that Orrery simulates. No other code spells it out.
//!
//! `docs/development/upgrade.md` lists what else changes with it. `xtask` includes this file, so it
//! can't use the rest of the crate.

macro_rules! version {
    (minor = $minor:literal, patch = $patch:literal) => {
        /// The version as components report it, and as the tag of their images: `v1.MINOR.PATCH`.
        pub const FULL: &str = concat!("v1.", $minor, ".", $patch);
        /// The version without its patch number: `v1.MINOR`.
        pub const SHORT: &str = concat!("v1.", $minor);
        /// The minor version.
        pub const MINOR: u32 = $minor;
    };
}

version!(minor = 36, patch = 2);
