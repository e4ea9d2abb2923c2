//! Compares the simulator with recorded results: `cases DIR [--show N]`.
//!
//! Prints `name passed/total` for each known file in DIR, and for each recorded run in the `golden`
//! folder next to it. `cargo xtask cases` runs it.

mod case;
mod cron;
mod deployment;
mod dns;
mod hpa;
mod ingress;
mod library;
mod packets;
mod patches;
mod plugins;
mod selectors;
mod transcripts;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use api::Json;
use lexopt::prelude::*;

use case::{Outcome, Report, text};

/// How to run the cases of a file.
enum Runner {
    /// Checks one case. The file is a list of them, or has one in its `cases` field.
    Case(fn(&Json) -> Outcome),
    /// Checks a whole file, whose cases share their setup.
    File(fn(&Json, &mut Report<'_>)),
}

const FILES: &[(&str, Runner)] = &[
    ("quantity_parse", Runner::Case(library::quantity_parse)),
    ("quantity_arith", Runner::Case(library::quantity_arith)),
    ("int_or_percent", Runner::Case(library::int_or_percent)),
    ("name_validation", Runner::Case(library::name_validation)),
    ("var_expansion", Runner::File(library::var_expansion)),
    ("label_selector", Runner::Case(selectors::label_selector)),
    ("label_selector_struct", Runner::Case(selectors::label_selector_struct)),
    ("field_selector", Runner::Case(selectors::field_selector)),
    ("workload_hashes", Runner::Case(library::workload_hashes)),
    ("strategic_merge_patch", Runner::Case(patches::strategic_merge_patch)),
    ("kubeproxy_flows", Runner::File(packets::run)),
    ("dns_coredns", Runner::File(dns::run)),
    ("ingress_conformance", Runner::File(ingress::run)),
    ("cron_next", Runner::Case(cron::next)),
    ("cron_timezone", Runner::Case(cron::next)),
    ("cronjob_controller", Runner::Case(cron::controller)),
    ("deployment_scale", Runner::Case(deployment::scale)),
    ("hpa_replica_calculator", Runner::Case(hpa::replicas)),
    ("scheduler_filter", Runner::Case(plugins::filter)),
    ("scheduler_score", Runner::Case(plugins::score)),
];

/// The results of a file or a recorded run.
#[derive(Default)]
struct Score {
    name: String,
    passed: usize,
    failures: Vec<String>,
}

impl Score {
    fn add(&mut self, case: &str, outcome: Outcome) {
        match outcome {
            Ok(()) => self.passed += 1,
            Err(error) if case.is_empty() => self.failures.push(error),
            Err(error) => self.failures.push(format!("{case}: {error}")),
        }
    }

    fn total(&self) -> usize {
        self.passed + self.failures.len()
    }
}

fn main() -> Result<()> {
    let mut dir = None;
    let mut show = 0;
    let mut args = lexopt::Parser::from_env();
    while let Some(arg) = args.next()? {
        match arg {
            Long("show") => show = args.value()?.parse()?,
            Value(path) => dir = Some(PathBuf::from(path)),
            other => return Err(other.unexpected().into()),
        }
    }
    let dir = dir.context("usage: cases DIR [--show N]")?;

    let mut scores = score_files(&dir);
    scores.extend(score_runs(&dir.join("../golden")));
    ensure!(!scores.is_empty(), "{} has no recorded cases", dir.display());

    for score in &scores {
        println!("{} {}/{}", score.name, score.passed, score.total());
        for failure in score.failures.iter().take(show) {
            println!("  {failure}");
        }
    }

    scores.retain(|score| score.passed == 0 || !score.failures.is_empty());
    let failed: Vec<_> = scores.into_iter().map(|score| score.name).collect();
    ensure!(failed.is_empty(), "cases failed in {}; use --show N to print them", failed.join(", "));
    Ok(())
}

fn score_files(dir: &Path) -> Vec<Score> {
    let mut scores = Vec::new();
    for (name, runner) in FILES {
        let Ok(content) = std::fs::read(dir.join(format!("{name}.json"))) else { continue };

        let mut score = Score { name: name.to_string(), ..Score::default() };
        match (Json::parse(&content), runner) {
            (Err(error), _) => score.add("unreadable", Err(error.to_string())),
            (Ok(document), Runner::File(run)) => {
                run(&document, &mut |case, outcome| score.add(case, outcome))
            }
            (Ok(document), Runner::Case(check)) => {
                for case in document.get("cases").unwrap_or(&document).items() {
                    let label = format!("{} {}", text(case, "plugin"), text(case, "name"));
                    score.add(label.trim(), check(case));
                }
            }
        }
        scores.push(score);
    }
    scores
}

fn score_runs(dir: &Path) -> Vec<Score> {
    let mut scores = Vec::new();
    for entry in std::fs::read_dir(dir).into_iter().flatten().flatten() {
        let name = format!("golden/{}", entry.file_name().display());
        let mut score = Score { name, ..Score::default() };
        transcripts::run(&entry.path(), &mut |case, outcome| score.add(case, outcome));
        scores.push(score);
    }

    // Some runs have no command that a snapshot alone can answer.
    scores.retain(|score| score.total() > 0);
    scores.sort_by(|a, b| a.name.cmp(&b.name));
    scores
}
