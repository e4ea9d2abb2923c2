//! Finds the mistakes in a scenario's timeline, whose output a figure doesn't show.

use base::{BTreeMap, Duration, Instant};
use scenario::{HistoryRecorder, Scenario, Share};
use wasm_bindgen::prelude::wasm_bindgen;

/// How long the last command has to fail.
const LAST_COMMAND_WAIT: Duration = Duration::secs(10);

/// Plays a scenario's whole timeline, and describes each entry that fails or comes too early.
/// Returns nothing for a text that isn't a valid scenario.
#[wasm_bindgen(js_name = timelineWarnings)]
pub fn timeline_warnings(source: &str) -> Vec<String> {
    let Ok(scenario) = Scenario::parse(source) else { return Vec::new() };
    if scenario.timeline.is_empty() {
        return Vec::new();
    }
    let Ok((mut cluster, _)) = HistoryRecorder::start(&scenario) else { return Vec::new() };

    // An entry that has waited for the manifests has a later time than in the file.
    let times: Vec<Duration> = cluster.commands().map(|(_, at, _)| at - Instant::START).collect();
    let last = times.iter().copied().max().unwrap_or_default();

    let mut warnings = Vec::new();
    let applied = cluster.since_start();
    if times.iter().any(|at| *at < applied) {
        warnings.push(format!(
            "the timeline starts before the manifests are applied, which is after {:.1} seconds",
            applied.as_secs_f64()
        ));
    }

    let end = Instant::START + last.min(Share::RUN_MAX) + LAST_COMMAND_WAIT;
    cluster.run_for(end.max(cluster.now()).since(cluster.now()));

    let mut texts: BTreeMap<usize, String> = BTreeMap::new();
    for output in cluster.take_printed() {
        let text = texts.entry(output.session).or_default();
        text.push_str(&output.text);
        if let Some(code) = output.done.filter(|code| *code != 0) {
            warnings.push(format!("a timeline command exits with code {code}: {}", text.trim()));
        }
    }
    warnings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(entry: &str, expected: &[&str]) {
        let warnings = timeline_warnings(&format!(
            "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: a}}\ncluster: {{nodes: 1}}\n\
             manifests: '{{apiVersion: v1, kind: ConfigMap, metadata: {{name: a}}}}'\ntimeline: [{entry}]"
        ));
        assert_eq!(warnings.len(), expected.len(), "{warnings:?}");
        assert!(warnings.iter().zip(expected).all(|(it, part)| it.contains(part)), "{warnings:?}");
    }

    #[test]
    fn a_command_that_fails_or_comes_too_early_is_reported() {
        check("{at: 60s, run: kubectl delete cm a}", &[]);
        check("{at: 60s, run: kubectl delete cm b}", &["configmaps \"b\" not found"]);
        check("{at: 1s, run: kubectl delete cm a}", &[]);
        check("{at: 1s, run: kubectl delete cm b}", &["before the manifests are applied"]);
    }
}
