//! A run in one text: all that repeats it, and after a crash what the model said.
//!
//! It is a log that [`cluster::read_log`] reads; what else a replay needs stands in its comments. So the text
//! that the page shows, copied into a file, is what `orrery run --replay` takes.

use std::fmt::Write as _;

use base::Duration;

use crate::session::LessonProgress;

/// A run, as it is saved, or reported after a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The build that crashed.
    pub build: String,
    /// Where chance came from.
    pub seed: String,
    /// What the model said when it crashed; empty for a run that goes well.
    pub message: String,
    /// The last moment that was reached without a crash.
    pub seen: Option<Seen>,
    /// The open step of a lesson, counted from 1, and since when.
    pub step: Option<(u32, Duration)>,
    /// Where somebody stands in it.
    pub standing: Option<LessonProgress>,
    /// The scenario file of the run.
    pub scenario: String,
    /// What was done, as `cluster::write_log` writes it. The last line may be what crashed.
    pub log: String,
}

/// A moment of a run, told from those of other runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seen {
    /// Since the start.
    pub at: Duration,
    /// The trace hash.
    pub trace: u64,
    /// How many lines of the log were done.
    pub done: usize,
}

const TITLE: &str =
    "# Orrery stopped. Save this text to a file; it repeats the run: orrery run --replay FILE";
/// How the text of a run begins that somebody saved.
const SAVED: &str =
    "# A run of Orrery. Open this file on its page, or repeat it with: orrery run --replay FILE";
const SCENARIO: &str = "#|";
const SEEN: &str = "# seen ";
const STEP: &str = "# step ";
const STANDING: &str = "# standing ";
/// The last line of a run that somebody saved: one without it was cut.
const END: &str = "# end";

impl Report {
    /// The text to copy.
    pub fn write(&self) -> String {
        let title = if self.message.is_empty() { SAVED } else { TITLE };
        let mut text = format!("{title}\n# build {}\n# seed {}\n", self.build, self.seed);
        for line in self.message.lines() {
            // Writing to a string cannot fail; the same below.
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

    /// Whether a text is a run that somebody saved.
    pub fn is_saved(text: &str) -> bool {
        text.starts_with(SAVED)
    }

    /// Whether nothing is missing of a run that somebody saved.
    pub fn is_whole(text: &str) -> bool {
        text.trim_end().ends_with(END)
    }

    /// The open step of the lesson in a text, and since when.
    pub fn read_step(text: &str) -> Option<(u32, Duration)> {
        let rest = text.lines().find_map(|line| line.strip_prefix(STEP))?;
        let (step, opened) = rest.split_once(' ')?;
        Some((step.parse().ok()?, Duration::micros(opened.parse().ok()?)))
    }

    /// Where somebody stands in that step.
    pub fn read_standing(text: &str) -> Option<LessonProgress> {
        LessonProgress::parse(text.lines().find_map(|line| line.strip_prefix(STANDING))?)
    }

    /// What a replay needs besides the log: the scenario, where the text holds one, and the last moment.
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
    fn a_run_that_goes_well_is_told_from_a_crash() {
        assert!(Report::is_saved(&Report::default().write()));
        let crash = Report { message: "x".into(), ..Report::default() };
        assert!(!Report::is_saved(&crash.write()) && !Report::is_saved("kind: Scenario\n"));
    }
    #[test]
    fn a_bare_log_says_nothing_of_its_scenario() {
        assert_eq!(Report::read("# note\n5 interrupt \"0\"\n"), (None, None));
    }
}
