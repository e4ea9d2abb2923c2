//! Reads the assets from the `content/` folder of a checkout, so that adding a file needs no code
//! change. The build script uses this to embed them, and a debug build uses it at run time.

use std::path::Path;
use std::{fs, io};

use crate::pack;

/// The folder of `content/` in which each file is an asset.
pub const DATA_FOLDER: &str = "data";

/// The folders of `content/` that each become one asset, `FOLDER.txt`, and so one download.
pub const PACKED_FOLDERS: [&str; 5] = ["bin", "charts", "manifests", "node", "programs"];

/// Lists the assets.
pub fn names(content: &Path) -> Vec<String> {
    let mut names = files_below(&content.join(DATA_FOLDER));
    names.extend(PACKED_FOLDERS.map(|folder| format!("{folder}.txt")));
    names
}

/// Reads one of the assets that [`names`] lists.
pub fn read(content: &Path, name: &str) -> String {
    let read_file = |path: &Path| expect_read(path, fs::read_to_string(path));
    let Some(folder) = name.strip_suffix(".txt").filter(|stem| PACKED_FOLDERS.contains(stem))
    else {
        return read_file(&content.join(DATA_FOLDER).join(name));
    };

    let folder = content.join(folder);
    let mut packed = String::new();
    for path in files_below(&folder) {
        pack::append(&mut packed, &path, &read_file(&folder.join(&path)));
    }
    packed
}

/// Returns the sorted relative paths of the files below `root`, except its own README.
fn files_below(root: &Path) -> Vec<String> {
    let mut files = Vec::new();
    let mut prefixes = vec![String::new()];

    while let Some(prefix) = prefixes.pop() {
        let folder = root.join(&prefix);
        for entry in expect_read(&folder, fs::read_dir(&folder)) {
            let entry = expect_read(&folder, entry);
            let path = format!("{prefix}{}", entry.file_name().display());

            if entry.path().is_dir() {
                prefixes.push(path + "/");
            } else if path != "README.md" && !is_clutter(&path) {
                files.push(path);
            }
        }
    }

    files.sort();
    files
}

/// Returns whether a file manager or an editor left the file behind.
fn is_clutter(path: &str) -> bool {
    [".DS_Store", ".swp", "~"].iter().any(|suffix| path.ends_with(suffix))
}

fn expect_read<T>(path: &Path, result: io::Result<T>) -> T {
    result.unwrap_or_else(|error| panic!("failed to read {}: {error}", path.display()))
}
