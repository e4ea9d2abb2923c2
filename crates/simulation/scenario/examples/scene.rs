//! Plays scene files, and prints each step's commands, their output and its false claims.
//!
//! `cargo run -p scenario --example scene -- content/lecture/09-labels.yaml`

use std::process::ExitCode;

use scenario::Scene;

fn main() -> ExitCode {
    let mut code = ExitCode::SUCCESS;
    for path in std::env::args().skip(1) {
        if let Err(error) = play(&path) {
            eprintln!("{path}: {error}");
            code = ExitCode::FAILURE;
        }
    }
    code
}

fn play(path: &str) -> Result<(), Box<dyn std::error::Error>> {
    let scene = Scene::parse(&std::fs::read_to_string(path)?)?;
    let reports = scene.verify()?;

    for (step, report) in scene.outline.steps.iter().zip(&reports) {
        print!("## {}: {}\n{}", step.name, step.text, report.transcript);
        report.problems.iter().for_each(|problem| println!("PROBLEM: {problem}"));
    }

    match reports.iter().all(|report| report.problems.is_empty()) {
        true => Ok(()),
        false => Err("a step has problems".into()),
    }
}
