//! The test step that uses the page in `dist/` in Chromium.
//!
//! The short run has one test of each main use, which `tests/browser/main-uses.txt` lists, and
//! `--rest` has exactly the others.

use std::collections::BTreeSet;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

use super::{Options, Report, Suite, node};
use crate::{build, native, process, tools};

/// The folder of the tests.
pub const FOLDER: &str = "tests/browser";

/// The most test files that run at once, each with its own Chromium.
const BROWSERS_MAX: usize = 4;

/// Which of the browser tests run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Coverage {
    MainUses,
    Others,
    All,
}

/// The test of one main use.
struct MainUse {
    file: PathBuf,
    name: String,
}

/// Runs the step.
pub fn check(options: &Options, report: &mut Report) -> Result<()> {
    native::build(&["--bin=orrery"])?;
    if !build::dist_is_release()? && options.browser_coverage() != Coverage::MainUses {
        report
            .skipped
            .push("the browser tests that need the release build (use --full)".to_owned());
    }

    let all_files = node::test_files(&[FOLDER])?;
    let main_uses = main_uses()?;
    let names: Vec<_> = main_uses.iter().map(|test| escape_regex(&test.name)).collect();
    let is_main_use = format!("^(?:{})$", names.join("|"));

    match options.browser_coverage() {
        Coverage::All => run(options, report, all_files, None),
        Coverage::Others => {
            let filter = format!("--test-skip-pattern={is_main_use}");
            run(options, report, all_files, Some(filter))
        }
        Coverage::MainUses => {
            let edited: Vec<_> =
                all_files.into_iter().filter(|file| options.has_changed(file)).collect();
            let mut files: BTreeSet<_> = main_uses.into_iter().map(|test| test.file).collect();
            files.retain(|file| !edited.contains(file));

            let filter = format!("--test-name-pattern={is_main_use}");
            let result = run(options, report, files.into_iter().collect(), Some(filter));
            result.and(run(options, report, edited, None))
        }
    }
}

fn run(
    options: &Options,
    report: &mut Report,
    files: Vec<PathBuf>,
    filter: Option<String>,
) -> Result<()> {
    // Without files, Node would search the whole checkout for tests.
    if files.is_empty() {
        return Ok(());
    }

    let concurrency = std::thread::available_parallelism()?.get().min(BROWSERS_MAX);
    let mut runner = node::runner(node::TEST_TIMEOUT, concurrency);
    runner.args(filter).args(files);

    runner.env("ORRERY", native::binary("orrery")).env("CHROME", tools::chromium()?);
    runner.env("ORRERY_PAGE", if build::dist_is_release()? { "release" } else { "play" });
    if options.suite == Suite::Full {
        runner.env("ORRERY_FULL", "1");
    }
    node::test_page(report, runner)
}

/// Reads the list. A name without a test is an error, because Node would just run fewer tests.
fn main_uses() -> Result<Vec<MainUse>> {
    let folder = process::root().join(FOLDER);
    let list = std::fs::read_to_string(folder.join("main-uses.txt"))?;

    let mut tests = Vec::new();
    for line in list.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let unknown =
            || format!("{FOLDER}/main-uses.txt lists `{line}`, but there is no such test");
        let (file, name) = line.split_once(": ").with_context(unknown)?;
        let file = folder.join(file);

        let source = std::fs::read_to_string(&file).with_context(unknown)?;
        ensure!(source.contains(&format!("test(\"{name}\"")), unknown());
        tests.push(MainUse { file, name: name.to_owned() });
    }
    Ok(tests)
}

fn escape_regex(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if r"\^$.*+?()[]{}|/".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A second test of the same name in another file would run in neither half.
    #[test]
    fn each_main_use_names_exactly_one_test() {
        let files = build::read_dir(&process::root().join(FOLDER)).unwrap();
        let sources: String = files.values().map(|file| String::from_utf8_lossy(file)).collect();

        for MainUse { name, .. } in main_uses().unwrap() {
            assert_eq!(sources.matches(&format!("test(\"{name}\"")).count(), 1, "{name}");
        }
    }

    #[test]
    fn punctuation_in_a_name_is_literal() {
        assert_eq!(escape_regex("Why? reads a.yaml (1)"), r"Why\? reads a\.yaml \(1\)");
    }
}
