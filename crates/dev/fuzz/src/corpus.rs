//! Reads sample inputs from the repository's tests and content.

use std::path::PathBuf;

/// Returns the root of the repository that the working directory is in.
pub fn root() -> PathBuf {
    let directory = std::env::current_dir().expect("there is a working directory");
    let root = directory.ancestors().find(|path| path.join("crates/dev/fuzz").is_dir());
    root.expect("the fuzzer runs inside the repository").into()
}

/// Returns the text of a file, or of each file in a directory, in the order of their names.
pub fn texts(path: &str) -> Vec<String> {
    let path = root().join(path);
    let mut paths = match std::fs::read_dir(&path) {
        Ok(entries) => entries.flatten().map(|entry| entry.path()).collect(),
        Err(_) => vec![path],
    };
    paths.sort();
    paths.iter().filter_map(|path| std::fs::read_to_string(path).ok()).collect()
}

/// Returns the lines of [`texts`], without recorded results.
pub fn lines(path: &str) -> Vec<Vec<u8>> {
    let texts = texts(path);
    let lines = texts.iter().flat_map(|text| text.lines()).filter(|line| !line.starts_with("= "));
    lines.map(|line| line.replace('⏎', "\n").into_bytes()).collect()
}

/// Returns the name and text of each fenced YAML block of a script.
pub fn yaml_blocks(script: &str) -> impl Iterator<Item = (&str, &str)> {
    script.split("```yaml ").skip(1).filter_map(|block| block.split_once("```")?.0.split_once('\n'))
}
