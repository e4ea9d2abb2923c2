//! Pages of the Kubernetes documentation, step by step: the scripts of `tests/k8s-docs` print what they say they print.
//!
//! Each does in our own words and manifests what the page of the same path tells its readers to do. A script that stops
//! before its page ends says so in its head: `Not whole: …`.
//!
//! `UPDATE_EXPECT=1` rewrites those that print something else. `PAGE=word` plays those with the word in their path.

mod likeness;

use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use likeness::difference;
use scenario::Script;

/// How many pages have to run whole.
const WHOLE_MIN: usize = 90;
const MARK: &str = "Not whole: ";

/// What came of a page.
struct Outcome {
    name: String,
    /// Why the script ends before its page, if it does.
    stops: Option<String>,
    /// What is wrong.
    wrong: Option<String>,
}

#[test]
fn the_pages_of_the_documentation_run() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/k8s-docs");
    let mut paths = Vec::new();
    gather(&root, &mut paths);
    paths.sort();
    let wanted = std::env::var("PAGE").unwrap_or_default();
    paths.retain(|path| path.to_string_lossy().contains(&wanted));
    assert!(!paths.is_empty(), "there are pages with {wanted:?} in their path");

    let (next, outcomes) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    let workers = std::thread::available_parallelism().map_or(1, |count| count.get());
    std::thread::scope(|scope| {
        for _ in 0..workers.min(paths.len()) {
            scope.spawn(|| {
                while let Some(path) = paths.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let outcome = play(&root, path);
                    outcomes.lock().expect("no thread has panicked").push(outcome);
                }
            });
        }
    });
    let mut outcomes = outcomes.into_inner().expect("no thread has panicked");
    outcomes.sort_by(|a, b| a.name.cmp(&b.name));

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

/// A line which says that a step is not there: no page that runs whole has one.
fn missing(text: &str) -> Option<String> {
    let signs = ["not part of this terminal", "command not found", "(exit 127)"];
    let line = text.lines().find(|line| signs.iter().any(|sign| line.contains(sign)))?;
    Some(format!("a step is missing: {line}"))
}
