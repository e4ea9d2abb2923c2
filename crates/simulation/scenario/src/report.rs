//! Run files and crash reports: one text with everything needed to replay a run.
//!
//! The format is a command log for [`cluster::read_log`], with the other data in comments. So the
//! text that the page shows can be saved and passed to `orrery run --replay`.
//!
//! A built-in lesson is named with its edition, as in a link. Any other scenario file is quoted, and
//! releases up to d3f79be5 quoted built-in lessons too.

use std::fmt::Write as _;

use base::{Duration, Str};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cluster::{CommandOutcome, LogError, read_log, write_log};
use i18n::t;

use crate::catalog;
use crate::link::{LinkError, Origin, Share, fields};
use crate::replayer::{read_outcomes, write_outcomes};
use crate::session::LessonProgress;

/// A saved run or a crash report.
#[derive(Clone, Debug, Default, PartialEq)]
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
    pub progress: Option<LessonProgress>,
    /// The address of the built-in lesson that the run starts from. See [`Report::origin`].
    pub lesson: Option<Str>,
    /// The scenario file of any other run. Empty for a bare log.
    pub scenario: String,
    /// The commands, in the format of `cluster::write_log`. The last one may have caused the crash.
    pub log: String,
    /// See [`Share::places`].
    pub places: Vec<u32>,
    /// See [`Share::outcomes`].
    pub outcomes: Vec<CommandOutcome>,
    /// What else a link to the run would hold, such as the diagram, a question or a recording.
    pub extras: Option<Share>,
}

/// Why a run file can't be read.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReportError {
    /// The end of the file, or some of its commands, are missing.
    #[error("{}", t!("run-file-truncated"))]
    Truncated,
    /// The header line with this number is invalid.
    #[error("{}", t!("run-file-damaged", line = .0))]
    Damaged(usize),
    /// The line with this number was copied from a terminal with its color codes.
    #[error("{}", t!("run-file-colored", line = .0))]
    Colored(usize),
    /// A command is invalid.
    #[error(transparent)]
    Log(#[from] LogError),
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

/// How a crash report and a saved run begin. This identifies the file type, so it must not change.
const CRASHED: &str = "# Orrery stopped.";
const SAVED: &str = "# A run of Orrery.";
const SCENARIO: &str = "#|";
/// Starts the line that names a built-in lesson, in place of the scenario.
const LESSON: &str = "# lesson ";
/// The last line of a saved run. A file without it is truncated.
const END: &str = "# end";
/// Chats and issue trackers put a report between lines that start with this.
const FENCE: &str = "```";
/// How an ANSI color code starts.
const COLOR: &str = "\x1b[";

impl Report {
    /// The maximum virtual time that a run file replays.
    pub const RUN_MAX: Duration = Duration::secs(366 * 24 * 3_600);

    /// Converts a share into a run file. `build` is the version that writes it.
    pub fn of(share: &Share, build: &str) -> Result<Report, LinkError> {
        let scenario = share.scenario()?;
        Report::with_start(share, build, scenario.seed, scenario.opens)
    }

    /// Like [`Report::of`], given the scenario's seed and opening time. Parsing a large one is slow.
    pub fn with_start(
        share: &Share,
        build: &str,
        seed: u64,
        opens: Duration,
    ) -> Result<Report, LinkError> {
        let log = read_log(&share.log).map_err(|error| LinkError::Refused(error.to_string()))?;
        let seen = Seen {
            at: share.moment.unwrap_or(opens),
            trace: share.trace.unwrap_or_default(),
            done: log.len(),
        };

        // An empty report blanks out exactly the fields that have their own lines.
        let extras = Report { extras: Some(share.clone()), ..Report::default() }.to_share();
        let report = Report {
            build: build.into(),
            seed: seed.to_string(),
            message: String::new(),
            seen: Some(seen),
            step: share.step.map(|step| (step, share.opened.unwrap_or(opens))),
            progress: share.standing.clone(),
            log: write_log(&log),
            places: share.places.clone(),
            outcomes: share.outcomes.clone(),
            extras: Some(extras).filter(|extras| *extras != Report::default().to_share()),
            ..Report::default()
        };
        Ok(report.with_origin(&share.origin))
    }

    /// Returns what the run starts from, or `None` for a bare log.
    pub fn origin(&self) -> Option<Origin> {
        match &self.lesson {
            Some(address) => Some(Origin::Lesson(address.clone())),
            None if self.scenario.is_empty() => None,
            None => Some(Origin::File(self.scenario.as_str().into())),
        }
    }

    /// Replaces what the run starts from.
    pub fn with_origin(self, origin: &Origin) -> Report {
        let (lesson, scenario) = match origin {
            Origin::Lesson(address) => (Some(address.clone()), String::new()),
            Origin::File(_) | Origin::Bare { .. } => (None, origin.file()),
        };
        Report { lesson, scenario, ..self }
    }

    /// Returns the run up to the last checkpoint, which leaves out a command that crashed.
    pub fn to_share(&self) -> Share {
        let done = self.seen.map_or(usize::MAX, |seen| seen.done);
        Share {
            origin: self.origin().unwrap_or_else(|| Origin::File(Str::new())),
            log: self.log.split_inclusive('\n').take(done).collect::<String>().into(),
            moment: self.seen.map(|seen| seen.at),
            // A run that was saved while it was opening has no trace hash.
            trace: self.seen.map(|seen| seen.trace).filter(|trace| *trace != 0),
            step: self.step.map(|(step, _)| step),
            opened: self.step.map(|(_, opened)| opened),
            standing: self.progress.clone(),
            places: self.places.clone(),
            outcomes: self.outcomes.clone(),
            ..self.extras.clone().unwrap_or_else(|| Share::new(Origin::File(Str::new())))
        }
    }

    /// Serializes the report.
    pub fn write(&self) -> String {
        let mut text = match self.message.is_empty() {
            true => format!("{SAVED} Open this file on its page, or repeat it with"),
            false => format!("{CRASHED} Save this text to a file; it repeats the run"),
        };
        text.push_str(": orrery run --replay FILE\n");

        // Writing to a `String` can't fail.
        for (name, value) in self.headers() {
            let _ = writeln!(text, "# {name} {value}");
        }
        if let Some(address) = &self.lesson {
            let _ = writeln!(text, "{LESSON}{}", catalog::for_link(address));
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

    fn headers(&self) -> Vec<(&'static str, String)> {
        let mut headers = vec![("build", self.build.clone()), ("seed", self.seed.clone())];
        headers.extend(self.message.lines().map(|line| ("said", line.into())));
        if let Some(Seen { at, trace, done }) = self.seen {
            headers.push(("seen", format!("{} {trace:016x} {done}", at.as_micros())));
        }
        if let Some((step, opened)) = self.step {
            headers.push(("step", format!("{step} {}", opened.as_micros())));
        }
        if let Some(progress) = &self.progress {
            headers.push(("standing", progress.to_string()));
        }

        if !self.places.is_empty() {
            let places: Vec<String> = self.places.iter().map(u32::to_string).collect();
            headers.push(("places", places.join(" ")));
        }
        if !self.outcomes.is_empty() {
            headers.push(("outcomes", write_outcomes(&self.outcomes)));
        }
        if let Some(extras) = &self.extras {
            headers.push(("extras", URL_SAFE_NO_PAD.encode(fields::write(extras))));
        }
        headers
    }

    /// Returns whether `text` begins like a saved run or a crash report.
    pub fn has_title(text: &str) -> bool {
        Report::is_saved(text) || first_line(text).starts_with(CRASHED)
    }

    /// Returns whether `text` begins like a saved run.
    pub fn is_saved(text: &str) -> bool {
        first_line(text).starts_with(SAVED)
    }

    /// Parses a saved run, a crash report or a bare command log.
    pub fn parse(text: &str) -> Result<Report, ReportError> {
        Report::parse_lines(text).map_err(|error| {
            text.lines().position(is_colored).map_or(error, |index| ReportError::Colored(index + 1))
        })
    }

    fn parse_lines(text: &str) -> Result<Report, ReportError> {
        if Report::is_saved(text) && !text.lines().any(|line| line.trim_end() == END) {
            return Err(ReportError::Truncated);
        }

        let mut report = Report::default();
        let mut commands = String::new();
        for (line, number) in text.lines().zip(1..) {
            // Among the commands and in a bare log, a comment may only resemble a header.
            let is_in_head =
                !report.build.is_empty() && report.lesson.is_none() && report.scenario.is_empty();

            if let Some(line) = line.strip_prefix(SCENARIO) {
                report.scenario.extend([line.strip_prefix(' ').unwrap_or(line), "\n"]);
            } else if is_in_head && let Some(address) = line.strip_prefix(LESSON).map(str::trim) {
                if !catalog::is_address(address) {
                    return Err(ReportError::Damaged(number));
                }
                report.lesson = Some(catalog::from_link(address, false).into());
            } else if let Some(header) = line.strip_prefix("# ") {
                let is_valid = report.read_header(header.trim_end()).is_some();
                if !is_valid && is_in_head {
                    return Err(ReportError::Damaged(number));
                }
            } else if !line.starts_with(FENCE) {
                commands.push_str(line.trim());
            }
            commands.push('\n');
        }

        let log = read_log(&commands)?;
        let lacks_commands = report.seen.is_some_and(|seen| seen.done > log.len());
        if lacks_commands && first_line(text).starts_with(CRASHED) {
            return Err(ReportError::Truncated);
        }

        // A saved run has no command that crashed, and its owner may have added or removed some.
        if let Some(seen) = report.seen.as_mut().filter(|_| Report::is_saved(text)) {
            seen.done = log.len();
        }
        report.log = write_log(&log);
        Ok(report)
    }

    /// Returns `None` if a known header has an invalid value.
    fn read_header(&mut self, header: &str) -> Option<()> {
        let (name, value) = header.split_once(' ').unwrap_or((header, ""));
        match name {
            "build" => self.build = value.into(),
            "seed" => self.seed = value.into(),
            "said" if self.message.is_empty() => self.message = value.into(),
            "said" => self.message.extend(["\n", value]),
            "seen" => self.seen = Some(Seen::read(value)?),
            "step" => {
                let (step, opened) = value.split_once(' ')?;
                self.step = Some((step.parse().ok()?, Duration::micros(opened.parse().ok()?)));
            }
            "standing" => self.progress = LessonProgress::parse(value),
            "places" => {
                self.places = value
                    .split_whitespace()
                    .map(|place| place.parse().ok())
                    .collect::<Option<_>>()?;
            }
            "outcomes" => self.outcomes = read_outcomes(value)?,
            "extras" => {
                self.extras = Some(fields::read(&URL_SAFE_NO_PAD.decode(value).ok()?).ok()?)
            }
            _ => {}
        }
        Some(())
    }
}

fn first_line(text: &str) -> &str {
    text.lines()
        .map(|line| skip_colors(line).trim())
        .find(|line| !line.is_empty() && !line.starts_with(FENCE))
        .unwrap_or_default()
}

/// Returns a line without the color codes at its start.
fn skip_colors(mut line: &str) -> &str {
    while let Some(code) = line.strip_prefix(COLOR) {
        line = code.split_once(|c: char| c.is_ascii_alphabetic()).map_or("", |(_, rest)| rest);
    }
    line
}

/// Returns whether a line has a color code outside the scenario and the quoted arguments.
fn is_colored(line: &str) -> bool {
    let unquoted = [line.split('"').next(), line.rsplit('"').next()];
    !line.starts_with(SCENARIO) && unquoted.into_iter().flatten().any(|part| part.contains(COLOR))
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
        let seen =
            Some(Seen { at: Duration::millis(1_500), trace: 0xa1, done: log.lines().count() });
        let report = Report {
            build: "dev".into(),
            seed: "7".into(),
            message: "one\ntwo".into(),
            seen,
            step: Some((2, Duration::secs(5))),
            progress: Some(LessonProgress { answer: Some(1), ..LessonProgress::default() }),
            lesson: None,
            scenario: scenario.into(),
            log: log.into(),
            places: vec![2, 0],
            outcomes: vec![CommandOutcome { status: None, objects: 1 }],
            extras: None,
        };
        let text = report.write();
        assert_eq!(Report::parse(&text), Ok(report), "{text}");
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
    fn color_codes_are_named_unless_they_belong_to_a_command() {
        let plain = Report::default().write();
        let colored = format!("\x1b[32m{}", plain.replace('\n', "\x1b[0m\n"));
        assert!(Report::has_title(&colored));
        assert_eq!(Report::parse(&colored), Err(ReportError::Colored(1)));

        check("kind: Scenario\n", "5 terminal \"echo \x1b[32m\"\n");
    }

    #[test]
    fn a_run_file_names_a_built_in_lesson_and_its_edition() {
        for address in ["exam-fix-dns", "exam-fix-dns~3", "self-heal.de", "self-heal@4"] {
            let origin = Origin::Lesson(address.into());
            let text = Report::of(&Share::new(origin.clone()), "dev").unwrap().write();
            assert!(
                text.contains(&format!("\n# lesson {}\n", catalog::for_link(address))),
                "{text}"
            );
            assert!(!text.contains(SCENARIO), "{text}");

            let commented = text.replace(END, "# lesson two\n# step by step\n# end");
            assert_eq!(Report::parse(&commented).unwrap().origin(), Some(origin));
        }
    }

    #[test]
    fn a_lesson_that_was_named_in_its_first_edition_opens_in_that_one() {
        let parse = |name| Report::parse(&format!("{CRASHED}\n# build a\n{LESSON}{name}\n"));
        let first = parse("exam-fix-dns~3").unwrap().origin();
        assert_eq!(first, Some(Origin::Lesson("exam-fix-dns@1~3".into())));
        assert_eq!(parse("../a"), Err(ReportError::Damaged(3)));
    }

    #[test]
    fn a_bare_log_says_nothing_of_its_scenario() {
        let report = Report::parse("# step by step\n5 interrupt \"0\"\n").unwrap();
        assert_eq!((&*report.scenario, report.seen), ("", None));
    }

    #[test]
    fn a_run_file_holds_a_whole_share_and_no_part_of_it_opens() {
        let file = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: a}\n# end\n";
        let share = Share {
            log: "5 terminal \"echo # end\"\n".into(),
            moment: Some(Duration::secs(30)),
            places: vec![2],
            recording: "{\n}".into(),
            ..Share::new(Origin::File(file.into()))
        };
        let text = Report::of(&share, "dev").unwrap().write();
        assert_eq!(Report::parse(&text).unwrap().to_share(), share);

        for end in SAVED.len()..text.len() - 1 {
            assert_eq!(Report::parse(&text[..end]), Err(ReportError::Truncated), "{end}");
        }
    }
}
