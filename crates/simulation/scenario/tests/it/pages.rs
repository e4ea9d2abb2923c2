//! Runs the scripts in `tests/k8s-docs`, which follow pages of the Kubernetes documentation, and
//! checks their output.
//!
//! Each script does what the page at the same path describes (see the folder's README). A script
//! that covers only part of its page says so in its header: `Not whole: …`.
//!
//! `UPDATE_EXPECT=1` rewrites the scripts whose output differs. `PAGE=word` runs only those with
//! that word in their path.

mod compare;

use std::path::{Path, PathBuf};

use compare::difference;
use scenario::Script;

/// Minimum number of pages that must be covered completely.
const WHOLE_MIN: usize = 90;
const MARK: &str = "Not whole: ";

/// The result of running one page's script.
struct Outcome {
    name: String,
    /// Why the script covers only part of its page, if it does.
    stops: Option<String>,
    /// The failure, if any.
    wrong: Option<String>,
}

#[test]
fn the_pages_of_the_documentation_run() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/k8s-docs");
    let mut paths = Vec::new();
    gather(&root, &mut paths);
    paths.retain(|path| !path.ends_with("README.md"));
    paths.sort();
    let wanted = std::env::var("PAGE").unwrap_or_default();
    paths.retain(|path| path.to_string_lossy().contains(&wanted));
    assert!(!paths.is_empty(), "there are pages with {wanted:?} in their path");

    let outcomes = sweep::in_parallel(&paths, |path| play(&root, path));

    let (mut whole, mut wrong) = (0, Vec::new());
    for Outcome { name, stops, wrong: why } in &outcomes {
        match (why, stops) {
            (Some(why), _) => wrong.push(format!("{name}: {why}")),
            (None, Some(stops)) => println!("{name} stops: {stops}"),
            (None, None) => whole += 1,
        }
    }
    println!("{whole} of {} pages run whole", outcomes.len());
    assert!(wrong.is_empty(), "{}\nUPDATE_EXPECT=1 rewrites them.", wrong.join("\n"));
    assert!(!wanted.is_empty() || whole >= WHOLE_MIN, "only {whole} pages run whole");
}

fn gather(folder: &Path, paths: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).expect("a folder of pages") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            gather(&path, paths);
        } else if path.extension().is_some_and(|ending| ending == "md") {
            paths.push(path);
        }
    }
}

fn play(root: &Path, path: &Path) -> Outcome {
    let name = path.strip_prefix(root).unwrap_or(path).to_string_lossy().into_owned();
    let text = std::fs::read_to_string(path).expect("a page that can be read");
    let stops = text.lines().find_map(|line| line.strip_prefix(MARK)).map(str::to_string);
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let played = Script::parse(&stem, &text).map_err(|why| why.to_string());
    let wrong = match played.and_then(|script| script.play()) {
        Err(why) => Some(why),
        Ok(played) => {
            let differs = difference(&text, &played.text);
            if differs.is_some() && std::env::var_os("UPDATE_EXPECT").is_some() {
                std::fs::write(path, &played.text).expect("the page can be written");
                None
            } else {
                differs.or_else(|| missing(&played.text).filter(|_| stops.is_none()))
            }
        }
    };
    Outcome { name, stops, wrong }
}

/// Finds an output line that reports an unsupported feature. A completely covered page must have
/// none.
fn missing(text: &str) -> Option<String> {
    let signs = ["not part of this terminal", "command not found", "(exit 127)"];
    let line = text.lines().find(|line| signs.iter().any(|sign| line.contains(sign)))?;
    Some(format!("a step is missing: {line}"))
}
