//! Size-limited container logs.

use std::collections::VecDeque;
use std::fmt::Write as _;

use api::time::{Civil, Time};
use base::{Duration, Instant, Str};
use software::server::AccessLog;

/// The maximum number of lines kept of a server's log.
const LINES_MAX: usize = 2_000;
/// The maximum number of lines kept of a script's output.
const PRINTED_LINES_MAX: usize = 10_000;
/// The maximum length of a line in bytes.
const LINE_BYTES_MAX: usize = 4_096;
/// The maximum disk usage of a log: five rotated files of 10 MiB.
const ON_DISK_MAX: u64 = 50 << 20;

/// The most recent lines of a container's output.
#[derive(Clone, Debug, Default)]
pub struct Log {
    lines: VecDeque<(Instant, Str)>,
    /// The total number of bytes written.
    bytes: u64,
    /// The number of lines dropped.
    gone: u64,
    /// The last line, if it has no newline yet.
    open: Option<Box<(Instant, String)>>,
    /// Set if the container stands for a component that is simulated outside of it.
    pub component: Option<Box<ComponentRun>>,
}

/// The time in which a container stood for a component. The cluster derives the lines about its work.
#[derive(Clone, Debug)]
pub struct ComponentRun {
    /// The component's program, such as `kube-scheduler`.
    pub program: &'static str,
    /// When the container started.
    pub started: Instant,
    /// When it ended, if it has.
    pub ended: Option<Instant>,
}

/// Options for reading a log, like `PodLogOptions`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogOptions {
    /// Return only this many lines from the end.
    pub tail: Option<usize>,
    /// Return only lines written at or after this time.
    pub since: Option<Instant>,
    /// Read the log of the previous container instance.
    pub previous: bool,
    /// Prefix each line with its timestamp.
    pub timestamps: bool,
    /// The maximum number of bytes to return.
    pub limit: Option<usize>,
    /// Return only lines written at or before this time.
    pub until: Option<Instant>,
}

impl LogOptions {
    /// Parses the container name and log options from a request's query parameters.
    pub fn read(query: &[(Str, Str)], now: Instant) -> (Str, LogOptions) {
        let value = |key: &str| query.iter().find(|(name, _)| name == key).map(|(_, value)| value);
        let number = |key: &str| value(key).and_then(|text| text.parse::<i64>().ok());
        let flag =
            |key: &str| value(key).is_some_and(|v| v.as_str() == "true" || v.as_str() == "1");
        let ago = number("sinceSeconds").map(|seconds| now - Duration::secs(seconds.max(0)));
        let since = value("sinceTime").and_then(|text| Time::parse(text).ok()).map(Time::instant);
        let options = LogOptions {
            tail: number("tailLines").map(|lines| lines.max(0) as usize),
            since: since.or(ago),
            previous: flag("previous"),
            timestamps: flag("timestamps"),
            limit: number("limitBytes").map(|bytes| bytes.max(0) as usize),
            until: Some(now),
        };
        (value("container").cloned().unwrap_or_default(), options)
    }
}

/// A read position in a log: the line number and the byte offset in that line.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Mark(u64, usize);

impl AccessLog for Log {
    fn line(&mut self, now: Instant, line: Str) {
        Log::line(self, now, line);
    }
}

impl Log {
    /// Appends text, splitting it into lines.
    pub fn print(&mut self, now: Instant, text: &str) {
        let mut rest = text;
        while !rest.is_empty() {
            let (line, ended, after) = match rest.split_once('\n') {
                Some((line, after)) => (line, true, after),
                None => (rest, false, ""),
            };
            rest = after;
            let line = &line[..line.floor_char_boundary(LINE_BYTES_MAX)];
            match (&mut self.open, ended) {
                (Some(open), _) if open.1.len() < LINE_BYTES_MAX => open.1.push_str(line),
                (Some(_), _) => {}
                (None, false) => self.open = Some(Box::new((now, line.to_string()))),
                (None, true) => self.push(now, line.into(), PRINTED_LINES_MAX),
            }
            if ended && let Some(open) = self.open.take() {
                self.push(open.0, open.1.into(), PRINTED_LINES_MAX);
            }
        }
    }

    /// Appends a complete line.
    pub fn line(&mut self, now: Instant, line: impl Into<Str>) {
        if let Some(open) = self.open.take() {
            self.push(open.0, open.1.into(), LINES_MAX);
        }
        self.push(now, line.into(), LINES_MAX);
    }

    /// Corrects the first matching line since the request arrived. Its length doesn't change.
    pub(crate) fn correct(&mut self, correction: &network::StatusCorrection<'_>) {
        let earlier = self.lines.iter().rposition(|(at, _)| *at < correction.arrived);
        for (_, line) in self.lines.iter_mut().skip(earlier.map_or(0, |index| index + 1)) {
            if let Some(corrected) = correction.apply(line.as_str()) {
                *line = corrected.into();
                return;
            }
        }
    }

    /// Returns a copy that also has these lines, each in the place of its time.
    pub fn merged(&self, mut lines: Vec<(Instant, Str)>) -> Log {
        lines.extend(self.lines.iter().cloned());
        base::sort::by_key(&mut lines, |(at, _)| *at);
        Log { lines: lines.into(), ..self.clone() }
    }

    /// Returns whether the log is empty.
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty() && self.open.is_none()
    }

    /// Returns the log as `kubectl logs` prints it.
    pub fn text(&self, options: &LogOptions) -> String {
        let open = self.open.iter().map(|open| (open.0, open.1.as_str(), false));
        let all = self.lines.iter().map(|(at, line)| (*at, line.as_str(), true)).chain(open);
        let wanted = |at: &Instant| {
            options.since.is_none_or(|since| *at >= since)
                && options.until.is_none_or(|until| *at <= until)
        };
        let mut lines: Vec<_> = all.filter(|(at, ..)| wanted(at)).collect();
        if let Some(tail) = options.tail {
            lines.drain(..lines.len().saturating_sub(tail));
        }
        let mut out = String::new();
        for (at, line, ended) in lines {
            if options.timestamps {
                stamp(at, &mut out);
            }
            out.push_str(line);
            if ended {
                out.push('\n');
            }
        }
        if let Some(limit) = options.limit {
            out.truncate(out.floor_char_boundary(limit));
        }
        out
    }

    /// Returns the position at the end of the log.
    pub fn end(&self) -> Mark {
        let open = self.open.as_ref().map_or(0, |open| open.1.len());
        Mark(self.gone + self.lines.len() as u64, open)
    }

    /// Returns the position before the last `lines` lines written up to `now`.
    pub fn before(&self, lines: u64, now: Instant) -> Mark {
        let later = self.lines.iter().rev().take_while(|(at, _)| *at > now).count();
        let count = (self.lines.len() - later) as u64;
        Mark(self.gone + count.saturating_sub(lines), 0)
    }

    /// Returns the output from `mark` up to `now`, and advances `mark`.
    pub fn read(&self, mark: &mut Mark, timestamps: bool, now: Instant) -> String {
        let mut out = String::new();
        let first = mark.0.saturating_sub(self.gone) as usize;
        if mark.0 < self.gone {
            *mark = Mark(self.gone, 0);
        }
        for (at, line) in self.lines.iter().skip(first).take_while(|(at, _)| *at <= now) {
            if timestamps {
                stamp(*at, &mut out);
            }
            out.push_str(line.get(mark.1..).unwrap_or_default());
            out.push('\n');
            *mark = Mark(mark.0 + 1, 0);
        }
        if let Some(open) = self.open.as_ref().filter(|_| !timestamps) {
            out.push_str(open.1.get(mark.1..).unwrap_or_default());
            mark.1 = open.1.len();
        }
        out
    }

    /// Returns the tail of the log, for the `FallbackToLogsOnError` termination message policy.
    pub fn last(&self, lines: usize, bytes: usize) -> String {
        let text = self.text(&LogOptions { tail: Some(lines), ..LogOptions::default() });
        let from = text.len().saturating_sub(bytes);
        let from = (from..text.len()).find(|at| text.is_char_boundary(*at)).unwrap_or(text.len());
        text[from..].to_string()
    }

    /// Returns the disk usage in bytes, after log rotation.
    pub fn size(&self) -> u64 {
        self.bytes.min(ON_DISK_MAX)
    }

    /// Estimates the memory that a clone of the log keeps to itself. Clones share the text of their
    /// lines until the log drops them.
    pub fn clone_bytes(&self) -> usize {
        let text = |(_, line): &(Instant, Str)| 2 * size_of::<usize>() + line.len();
        let text = if self.gone > 0 { self.lines.iter().map(text).sum() } else { 0 };
        self.lines.len() * size_of::<(Instant, Str)>() + text
    }

    fn push(&mut self, at: Instant, line: Str, lines_max: usize) {
        self.bytes += line.len() as u64 + 1;
        let mut dropped = None;
        if self.lines.len() >= lines_max {
            dropped = self.lines.pop_front();
            self.gone += 1;
        }

        base::meter::count(|usage| {
            let bytes = |line: &Str| size_of::<(Instant, Str)>() + line.len();
            usage.resize(dropped.map_or(0, |(_, line)| bytes(&line)), bytes(&line));
            usage.steps += 1;
        });
        self.lines.push_back((at, line));
    }
}

fn stamp(at: Instant, out: &mut String) {
    let civil = Civil::from(at);
    // Writing to a `String` cannot fail.
    let _ = write!(out, "{civil}.{:06}000Z ", civil.micros);
}

#[cfg(test)]
mod tests {
    use super::*;
    use base::Duration;

    fn log() -> Log {
        let mut log = Log::default();
        let t = Instant::START;
        log.print(t, "one\ntwo\nthr");
        log.print(t + Duration::secs(5), "ee\nfour\n");
        log.print(t + Duration::secs(6), "open");
        log
    }

    fn check(options: LogOptions, want: &str) {
        assert_eq!(log().text(&options), want, "{options:?}");
    }

    #[test]
    fn lines_come_as_printed() {
        check(LogOptions::default(), "one\ntwo\nthree\nfour\nopen");
    }

    #[test]
    fn tail_counts_lines_from_the_end() {
        check(LogOptions { tail: Some(2), ..LogOptions::default() }, "four\nopen");
        check(LogOptions { tail: Some(0), ..LogOptions::default() }, "");
    }

    #[test]
    fn since_and_limit_truncate_output() {
        let since = Some(Instant::START + Duration::secs(1));
        check(LogOptions { since, ..LogOptions::default() }, "four\nopen");
        check(LogOptions { limit: Some(5), ..LogOptions::default() }, "one\nt");
    }

    #[test]
    fn timestamps_are_those_of_the_line() {
        let options = LogOptions { timestamps: true, tail: Some(2), ..LogOptions::default() };
        check(options, "2026-01-01T00:00:05.000000000Z four\n2026-01-01T00:00:06.000000000Z open");
    }

    #[test]
    fn follow_returns_only_new_output() {
        let (mut log, mut mark) = (log(), Mark::default());
        let now = Instant::START + Duration::secs(9);
        assert_eq!(log.read(&mut mark, false, now), "one\ntwo\nthree\nfour\nopen");
        log.print(now, "ed\nmore");
        assert_eq!(log.read(&mut mark, false, now), "ed\nmore");
        assert_eq!(mark, log.end());
    }

    #[test]
    fn a_log_is_bounded() {
        let mut log = Log::default();
        for n in 0..3_000 {
            log.line(Instant::START, n.to_string());
        }
        let text = log.text(&LogOptions::default());
        assert!(text.starts_with("1000\n") && text.ends_with("2999\n"));
    }
}
