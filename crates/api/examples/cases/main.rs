//! Compares this crate with results recorded from a real cluster: `cases [DIR] [--show N]`.
//!
//! Prints `name passed/total` for each known file in DIR. Run by `cargo xtask cases`.

mod library;
mod patches;
mod selectors;

use api::Json;
use std::path::PathBuf;
use std::process::ExitCode;

/// A failed case.
pub struct Failure {
    /// The input.
    pub input: String,
    /// The recorded result.
    pub expected: String,
    /// This crate's result.
    pub got: String,
}

/// Checks one recorded case.
type Check = fn(&Json, &Json) -> Result<(), Failure>;

/// File name, the field that holds the cases (none if the file is a list), and the check.
const FILES: &[(&str, Option<&str>, Check)] = &[
    ("quantity_parse", None, library::quantity_parse),
    ("quantity_arith", None, library::quantity_arith),
    ("int_or_percent", None, library::int_or_percent),
    ("name_validation", None, library::name_validation),
    ("var_expansion", Some("cases"), library::var_expansion),
    ("label_selector", None, selectors::label_selector),
    ("label_selector_struct", None, selectors::label_selector_struct),
    ("field_selector", None, selectors::field_selector),
    ("workload_hashes", None, library::workload_hashes),
    ("strategic_merge_patch", Some("cases"), patches::strategic_merge_patch),
];

/// Compares one aspect of a case.
pub fn same(input: &Json, expected: &str, got: &str) -> Result<(), Failure> {
    if expected == got {
        return Ok(());
    }
    Err(Failure { input: input.to_string(), expected: expected.into(), got: got.into() })
}

/// Returns a string field, or an empty string if it is missing or not a string.
pub fn text<'a>(case: &'a Json, field: &str) -> &'a str {
    case.get(field).and_then(Json::as_str).unwrap_or("")
}

fn main() -> ExitCode {
    let mut dir = PathBuf::from("../shared/cases");
    let mut show = 0;
    let mut args = std::env::args().skip(1);
    while let Some(arg) = args.next() {
        match arg.as_str() {
            "--show" => show = args.next().and_then(|n| n.parse().ok()).unwrap_or(usize::MAX),
            _ => dir = arg.into(),
        }
    }
    let mut all_passed = true;
    for (name, field, check) in FILES {
        let Ok(content) = std::fs::read(dir.join(format!("{name}.json"))) else { continue };
        let document = match Json::parse(&content) {
            Ok(document) => document,
            Err(error) => {
                println!("{name} unreadable: {error}");
                all_passed = false;
                continue;
            }
        };
        let cases = field.and_then(|f| document.get(f)).unwrap_or(&document).items();
        let failures: Vec<Failure> =
            cases.iter().filter_map(|case| check(case, &document).err()).collect();
        println!("{name} {}/{}", cases.len() - failures.len(), cases.len());
        for Failure { input, expected, got } in failures.iter().take(show) {
            println!("  {input}\n    expected {expected}\n    got      {got}");
        }
        all_passed &= failures.is_empty();
    }
    if all_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
