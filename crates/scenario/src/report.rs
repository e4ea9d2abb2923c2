//! Run files and crash reports: one text with everything needed to replay a run.
//!
//! The format is a command log for [`cluster::read_log`], with the other data in comments. So the
//! text that the page shows can be saved and passed to `orrery run --replay`.

use std::fmt::Write as _;

use base::Duration;

use crate::session::LessonProgress;

/// A saved run or a crash report.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The Orrery version that produced the run.
    pub build: String,
    /// The random seed.
    pub seed: String,
    /// The panic message, or empty if the run didn't crash.
    pub message: String,
    /// The last checkpoint reached without a crash.
    pub seen: Option<Seen>,
    /// The current lesson step, starting at 1, and the time at which it opened.
    pub step: Option<(u32, Duration)>,
    /// The learner's progress in that step.
    pub standing: Option<LessonProgress>,
    /// The scenario file of the run.
    pub scenario: String,
    /// The commands, in the format of `cluster::write_log`. The last one may have caused the crash.
    pub log: String,
}

/// A checkpoint used to verify that a replay matches the original run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seen {
    /// The virtual time since the start.
    pub at: Duration,
    /// The trace hash at that time.
    pub trace: u64,
    /// The number of log entries executed by then.
    pub done: usize,
}

const TITLE: &str =
    "# Orrery stopped. Save this text to a file; it repeats the run: orrery run --replay FILE";
/// The first line of a saved run. It identifies the file type, so it must not change.
const SAVED: &str =
    "# A run of Orrery. Open this file on its page, or repeat it with: orrery run --replay FILE";
const SCENARIO: &str = "#|";
const SEEN: &str = "# seen ";
const STEP: &str = "# step ";
const STANDING: &str = "# standing ";
/// The last line of a saved run. A file without it is truncated.
const END: &str = "# end";

impl Report {
    /// Serializes the report.
    pub fn write(&self) -> String {
        let title = if self.message.is_empty() { SAVED } else { TITLE };
        let mut text = format!("{title}\n# build {}\n# seed {}\n", self.build, self.seed);
        for line in self.message.lines() {
            // Writing to a `String` can't fail.
            let _ = writeln!(text, "# said {line}");
        }
        if let Some(Seen { at, trace, done }) = self.seen {
            let _ = writeln!(text, "{SEEN}{} {trace:016x} {done}", at.as_micros());
        }
        if let Some((step, opened)) = self.step {
            let _ = writeln!(text, "{STEP}{step} {}", opened.as_micros());
        }
        if let Some(standing) = &self.standing {
            let _ = writeln!(text, "{STANDING}{standing}");
        }
        for line in self.scenario.lines() {
            let _ = writeln!(text, "{SCENARIO} {line}");
        }
        text.push_str(&self.log);
        if self.message.is_empty() {
            let _ = writeln!(text, "{END}");
        }
        text
    }

    /// Returns whether `text` is a saved run.
    pub fn is_saved(text: &str) -> bool {
        text.starts_with(SAVED)
    }

    /// Returns whether a saved run is complete rather than truncated.
    pub fn is_whole(text: &str) -> bool {
        text.trim_end().ends_with(END)
    }

    /// Reads the current lesson step and the time at which it opened.
    pub fn read_step(text: &str) -> Option<(u32, Duration)> {
        let rest = text.lines().find_map(|line| line.strip_prefix(STEP))?;
        let (step, opened) = rest.split_once(' ')?;
        Some((step.parse().ok()?, Duration::micros(opened.parse().ok()?)))
    }

    /// Reads the learner's progress in the current step.
    pub fn read_standing(text: &str) -> Option<LessonProgress> {
        LessonProgress::parse(text.lines().find_map(|line| line.strip_prefix(STANDING))?)
    }

    /// Reads the embedded scenario file and the last checkpoint, if present.
    pub fn read(text: &str) -> (Option<String>, Option<Seen>) {
        let mut scenario = String::new();
        let mut seen = None;
        for line in text.lines() {
            if let Some(line) = line.strip_prefix(SCENARIO) {
                scenario.push_str(line.strip_prefix(' ').unwrap_or(line));
                scenario.push('\n');
            } else if let Some(rest) = line.strip_prefix(SEEN) {
                seen = Seen::read(rest);
            }
        }
        (Some(scenario).filter(|text| !text.is_empty()), seen)
    }
}

impl Seen {
    fn read(words: &str) -> Option<Seen> {
        let mut words = words.split_whitespace();
        let at = Duration::micros(words.next()?.parse().ok()?);
        let trace = u64::from_str_radix(words.next()?, 16).ok()?;
        Some(Seen { at, trace, done: words.next()?.parse().ok()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(scenario: &str, log: &str) {
        let seen = Some(Seen { at: Duration::millis(1_500), trace: 0xa1, done: 3 });
        let report = Report {
            build: "dev".into(),
            seed: "7".into(),
            message: "one\ntwo".into(),
            seen,
            step: Some((2, Duration::secs(5))),
            standing: Some(LessonProgress { answer: Some(1), ..LessonProgress::default() }),
            scenario: scenario.into(),
            log: log.into(),
        };
        let text = report.write();
        assert_eq!(Report::read_step(&text), report.step);
        assert_eq!(Report::read_standing(&text), report.standing);
        assert_eq!(Report::read(&text), (Some(scenario.to_owned()), seen), "{text}");
        assert_eq!(cluster::read_log(&text), cluster::read_log(log), "{text}");
    }

    #[test]
    fn a_report_holds_its_scenario_and_is_a_log() {
        check(
            "kind: Scenario\nmanifests: |\n  a: b\n\n  # c\n",
            "5 terminal \"kubectl get pods\"\n",
        );
        check("kind: Scenario\n", "");
    }
    #[test]
    fn distinguishes_a_saved_run_from_a_crash_report() {
        assert!(Report::is_saved(&Report::default().write()));
        let crash = Report { message: "x".into(), ..Report::default() };
        assert!(!Report::is_saved(&crash.write()) && !Report::is_saved("kind: Scenario\n"));
    }
    #[test]
    fn a_bare_log_says_nothing_of_its_scenario() {
        assert_eq!(Report::read("# note\n5 interrupt \"0\"\n"), (None, None));
    }
}
