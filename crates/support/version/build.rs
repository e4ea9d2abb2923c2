//! Computes the version of this build and passes it to the compiler as `ORRERY_VERSION`.

mod sources;

use std::io;
use std::path::Path;

fn main() -> io::Result<()> {
    // Cargo runs a build script in its package's directory.
    let root = Path::new("../../..");

    println!("cargo::rerun-if-env-changed=ORRERY_BUILD");
    for path in sources::shipped(root)? {
        watch(&root.join(path))?;
    }

    println!("cargo::rustc-env=ORRERY_VERSION={}", sources::version(root)?);
    Ok(())
}

/// Reruns this script when `path` changes. Cargo scans a directory in full, so this leaves out the
/// tens of thousands of files in `web/nodejs/node_modules`.
fn watch(path: &Path) -> io::Result<()> {
    if path.ends_with("web") || path.ends_with("web/nodejs") {
        for name in sources::entries(path)? {
            watch(&path.join(name))?;
        }
    } else {
        println!("cargo::rerun-if-changed={}", path.display());
    }
    Ok(())
}
