//! Computes the version of this build and passes it to the compiler as `ORRERY_VERSION`.

mod sources;

use std::path::Path;
use std::{env, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-env-changed=ORRERY_BUILD");
    let version = match env::var("ORRERY_BUILD").unwrap_or_default().trim() {
        "" => from_sources()?,
        version => version.to_owned(),
    };
    println!("cargo::rustc-env=ORRERY_VERSION={version}");
    Ok(())
}

fn from_sources() -> io::Result<String> {
    // Cargo runs a build script in its package's directory.
    let root = Path::new("../../..");
    for path in sources::shipped(root)? {
        println!("cargo::rerun-if-changed={}", root.join(path).display());
    }
    Ok(format!("{}+{:012x}", env!("CARGO_PKG_VERSION"), sources::hash(root)? >> 16))
}
