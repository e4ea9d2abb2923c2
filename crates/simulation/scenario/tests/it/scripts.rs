//! Loads the scripts in `tests/scenarios`.

use std::path::{Path, PathBuf};

use scenario::Script;

/// A script and its source file.
pub struct Written {
    /// The file name without the extension.
    pub name: String,
    /// The path of the file.
    pub path: PathBuf,
    /// The contents of the file.
    pub text: String,
    /// The parsed script.
    pub script: Script,
}

/// Loads all scripts in name order, or only the one named by `SCENARIO`.
pub fn all() -> Vec<Written> {
    guest_native::install();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/scenarios");
    let files = std::fs::read_dir(folder).expect("the folder of scenarios");
    let mut paths: Vec<PathBuf> = files.map(|file| file.expect("a file").path()).collect();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "md"));
    paths.sort();
    let mut all: Vec<Written> = paths.into_iter().map(read).collect();
    if let Ok(selected) = std::env::var("SCENARIO") {
        all.retain(|script| script.name == selected);
    }
    assert!(!all.is_empty(), "there are scenarios");
    all
}

fn read(path: PathBuf) -> Written {
    let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let text = std::fs::read_to_string(&path).expect("a scenario that can be read");
    let script = Script::parse(&name, &text).unwrap_or_else(|error| panic!("{name}: {error}"));
    Written { name, path, text, script }
}
