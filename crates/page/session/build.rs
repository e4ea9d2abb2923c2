//! Lists the manifests in `content/diagram-examples`, so that a new one needs no registration.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

const DIRECTORY: &str = "../../../content/diagram-examples";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={DIRECTORY}");

    let mut files = Vec::new();
    for entry in fs::read_dir(DIRECTORY)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.ends_with(".yaml") {
            files.push((name, fs::read_to_string(entry.path())?));
        }
    }
    files.sort();

    let out = Path::new(&env::var("OUT_DIR")?).join("diagram_examples.rs");
    Ok(fs::write(out, format!("&{files:?}"))?)
}
