//! Prints the results of a comparison as they arrive, as a Markdown table or as JSON lines.

use anyhow::{Result, ensure};
use serde_json::json;

use super::driver::{Metric, PER_POD};
use super::plan::Case;

/// The size with which larger clusters' cost per Pod is compared.
const GROWTH_BASE_PODS: usize = 1_000;

/// Where a benchmark runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    /// The `orrery` binary.
    Native,
    /// The page, or only its worker.
    Chromium,
}

/// The result of one build.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cell {
    /// The best measurement.
    Value(f64),
    /// The measurement was lost in the noise, or the operating system doesn't report it.
    Unmeasurable,
    /// The build wasn't run at this size.
    Skipped,
    /// The build lacks the feature.
    Missing,
    /// The benchmark didn't finish.
    Failed,
}

impl Cell {
    /// Creates the cell for a measurement.
    pub fn measured(value: f64) -> Cell {
        if value.is_finite() && value > 0.0 { Cell::Value(value) } else { Cell::Unmeasurable }
    }

    fn value(self) -> Option<f64> {
        if let Cell::Value(value) = self { Some(value) } else { None }
    }
}

/// One metric of one case.
pub struct Row {
    /// Where it ran.
    pub platform: Platform,
    /// What ran.
    pub case: Case,
    /// What was measured.
    pub metric: Metric,
    /// The results of the old and the new build.
    pub cells: [Cell; 2],
}

impl Row {
    /// Records a result of the old (0) or the new (1) build, keeping the better of two values.
    pub fn record(&mut self, side: usize, cell: Cell) {
        self.cells[side] = match (self.cells[side], cell) {
            (Cell::Value(a), Cell::Value(b)) if self.metric.is_rate => Cell::Value(a.max(b)),
            (Cell::Value(a), Cell::Value(b)) => Cell::Value(a.min(b)),
            (best @ Cell::Value(_), Cell::Unmeasurable) => best,
            _ => cell,
        };
    }

    /// Returns whether either build failed.
    pub fn has_failed(&self) -> bool {
        self.cells.contains(&Cell::Failed)
    }

    /// Returns how many times better the new build is.
    fn ratio(&self) -> Option<f64> {
        let (old, new) = (self.cells[0].value()?, self.cells[1].value()?);
        Some(if self.metric.is_rate { new / old } else { old / new })
    }
}

/// The rows printed so far.
pub struct Report<'a> {
    against: &'a str,
    json: bool,
    rows: Vec<Row>,
}

impl Report<'_> {
    /// Prints the table's header.
    pub fn start(against: &str, json: bool) -> Report<'_> {
        if !json {
            println!("A ratio above 1 means that the new build is better.\n");
            println!(
                "| Benchmark | Workload | Platform | Nodes | Pods | Unit | {against} | New | Ratio |"
            );
            println!("|---|---|---|--:|--:|---|--:|--:|--:|");
        }
        Report { against, json, rows: Vec::new() }
    }

    /// Prints a row.
    pub fn add(&mut self, row: Row) {
        let Case { workload, nodes, pods, slowdown, .. } = row.case;
        let (Metric { name, unit, .. }, workload) = (row.metric, workload.name());
        let platform = format!("{:?}", row.platform);
        if self.json {
            let line = json!({
                "benchmark": name, "workload": workload, "platform": platform.to_lowercase(),
                "nodes": nodes, "pods": pods, "slowdown": slowdown, "unit": unit,
                "old": row.cells[0].value(), "new": row.cells[1].value(), "ratio": row.ratio(),
            });
            println!("{line}");
        } else {
            let (old, new) = (text(row.cells[0], self.against), text(row.cells[1], "this build"));
            let ratio = factor(row.ratio());
            let platform =
                if slowdown > 1 { format!("{platform}, {slowdown}× slowdown") } else { platform };
            let conditions = match pods {
                0 => format!("| {platform} | |"),
                _ => format!("{workload} | {platform} | {nodes} | {pods}"),
            };
            println!("| {name} | {conditions} | {unit} | {old} | {new} | {ratio} |");
        }
        self.rows.push(row);
    }

    /// Prints how the cost per Pod grows, and fails if a benchmark did.
    pub fn finish(self) -> Result<()> {
        let growth: Vec<String> = self.rows.iter().filter_map(|row| self.growth(row)).collect();
        if !self.json && !growth.is_empty() {
            println!("\nThe cost per Pod, relative to that at {GROWTH_BASE_PODS} Pods:\n");
            println!("| Benchmark | Workload | Platform | Pods | {} | New |", self.against);
            println!("|---|---|---|--:|--:|--:|\n{}", growth.join("\n"));
        }
        ensure!(!self.rows.iter().any(Row::has_failed), "some benchmarks failed");
        Ok(())
    }

    fn growth(&self, row: &Row) -> Option<String> {
        let Row { platform, case: Case { workload, pods, .. }, metric, .. } = *row;
        if metric.unit != PER_POD || pods <= GROWTH_BASE_PODS {
            return None;
        }
        let base = self.rows.iter().find(|base| {
            (base.platform, base.case.workload, base.case.pods, base.metric)
                == (platform, workload, GROWTH_BASE_PODS, metric)
        })?;
        let growth = |side: usize| Some(row.cells[side].value()? / base.cells[side].value()?);
        let (old, new) = (factor(growth(0)), factor(growth(1)));
        let (name, workload) = (metric.name, workload.name());
        Some(format!("| {name} | {workload} | {platform:?} | {pods} | {old} | {new} |"))
    }
}

/// Formats a result with at least three significant digits.
fn text(cell: Cell, build: &str) -> String {
    match cell {
        Cell::Value(value) => {
            let decimals = [100.0, 10.0, 1.0, 0.1].iter().filter(|limit| value < **limit).count();
            format!("{value:.decimals$}")
        }
        Cell::Unmeasurable => "not measurable".to_owned(),
        Cell::Skipped => "skipped".to_owned(),
        Cell::Missing => format!("not in {build}"),
        Cell::Failed => "failed".to_owned(),
    }
}

fn factor(ratio: Option<f64>) -> String {
    ratio.map(|ratio| format!("{ratio:.2}")).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::driver::definition;
    use crate::bench::plan::Benchmark;
    use crate::bench::workload::Workload;

    fn row(benchmark: Benchmark, pods: usize, runs: &[[f64; 2]]) -> Row {
        let case = Case { benchmark, workload: Workload::Plain, nodes: 1, pods, slowdown: 1 };
        let (platform, metric) = (Platform::Native, definition(&case).0[0]);
        let mut row = Row { platform, case, metric, cells: [Cell::Skipped; 2] };
        for (side, value) in runs.iter().flat_map(|run| run.iter().enumerate()) {
            row.record(side, Cell::measured(*value));
        }
        row
    }

    #[test]
    fn the_ratio_compares_the_best_runs_and_is_above_one_for_an_improvement() {
        assert_eq!(row(Benchmark::Rollout, 1, &[[9.0, 2.0], [6.0, 3.0]]).ratio(), Some(3.0));
        assert_eq!(row(Benchmark::Idle, 1, &[[10.0, 50.0], [8.0, 40.0]]).ratio(), Some(5.0));
        assert_eq!(row(Benchmark::Idle, 1, &[]).ratio(), None);
        assert_eq!(row(Benchmark::NodeLoss, 1, &[[4.0, 2.0], [4.0, -0.1]]).ratio(), Some(2.0));
    }

    #[test]
    fn growth_is_relative_to_the_same_benchmark() {
        let rows = vec![
            row(Benchmark::Startup, 1_000, &[[7.0, 7.0]]),
            row(Benchmark::Rollout, 1_000, &[[2.0, 1.0]]),
        ];
        let report = Report { against: "v1", json: false, rows };
        let line = report.growth(&row(Benchmark::Rollout, 5_000, &[[6.0, 1.5]]));
        assert_eq!(line.as_deref(), Some("| rollout | plain | Native | 5000 | 3.00 | 1.50 |"));
    }
}
