//! The `date` command, and the dates that other commands parse and print.

use std::ops::Range;

use api::time::{Civil, Time};
use base::{Duration, Instant};

use super::{Cx, Step};

/// `CAP_SYS_TIME`, the capability needed to set the clock.
const SYS_TIME: u64 = 1 << 25;
/// The Unix times of the years 1 to 9999.
const UNIX_SECONDS: Range<i64> = -62_135_596_800..253_402_300_800;
const DAY: Duration = Duration::mins(24 * 60);

const DAYS: [&str; 7] =
    ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

pub(super) fn date(cx: &mut Cx<'_, '_>) -> Step {
    // The only operand is a format, or a time to set.
    let is_time = |word: &str| word.starts_with(|c: char| c == '@' || c.is_ascii_digit());
    cx.err = match cx.options.words[..] {
        [_, extra, ..] => format!("date: extra operand '{extra}'\n"),
        [word] if !word.starts_with('+') && !is_time(word) => {
            format!("date: invalid date '{word}'\n")
        }
        _ => String::new(),
    };
    if !cx.err.is_empty() {
        return Step::Done(1);
    }

    let Some(mut time) = chosen_time(cx) else { return Step::Done(1) };
    if let Some(text) = cx.value('s') {
        if !may_set_clock(cx) {
            cx.err = "date: cannot set date: Operation not permitted\n".into();
        }
        // The clock belongs to the whole simulation, so it isn't changed.
        time = parse_date(&text, time).unwrap_or(time);
    }

    cx.out = format!("{}\n", format_time(time, output_format(cx)));
    cx.ended()
}

fn may_set_clock(cx: &Cx<'_, '_>) -> bool {
    let status = cx.load("/proc/self/status").unwrap_or_default();
    let digits = status.lines().find_map(|line| line.strip_prefix("CapEff:\t"));
    let capabilities = digits.and_then(|digits| u64::from_str_radix(digits, 16).ok());
    capabilities.is_some_and(|capabilities| capabilities & SYS_TIME != 0)
}

/// Returns the format that the operand or the options of `date` select.
fn output_format<'a>(cx: &Cx<'a, '_>) -> &'a str {
    if let Some(format) = cx.options.words.iter().find_map(|word| word.strip_prefix('+')) {
        return format;
    }

    match (cx.options.long("rfc-3339").last(), cx.options.value('I')) {
        (Some("date"), _) => "%F",
        (Some("ns"), _) => "%F %T.%N+00:00",
        (Some(_), _) => "%F %T+00:00",
        (None, Some("" | "date")) => "%F",
        (None, Some("ns")) => "%FT%T,%N+00:00",
        (None, Some(unit)) if unit.starts_with('m') => "%FT%R+00:00",
        (None, Some(_)) => "%FT%T+00:00",
        (None, None) if cx.has('R') => "%a, %d %b %Y %H:%M:%S +0000",
        (None, None) => "%a %b %e %H:%M:%S UTC %Y",
    }
}

/// Returns the time that `-d` or `-r` names, or the current time. Prints an error if there is none.
pub(super) fn chosen_time(cx: &mut Cx<'_, '_>) -> Option<Instant> {
    let (time, problem) = match (cx.value('d'), cx.value('r')) {
        (Some(text), _) => (parse_date(&text, cx.world.now), format!("invalid date '{text}'")),
        (_, Some(path)) => {
            let node = cx.world.files.node(&cx.path(&path));
            (node.map(|node| node.modified()), format!("can't stat '{path}'"))
        }
        _ => return Some(cx.world.now),
    };
    if time.is_none() {
        cx.err = format!("{}: {problem}\n", cx.name);
    }
    time
}

/// Parses a date such as `@1700000000`, `2026-01-02 03:04:05`, `19 Apr 2012 11:14:00`, `5 minutes
/// ago`, `+1 day` or `yesterday`.
fn parse_date(text: &str, now: Instant) -> Option<Instant> {
    if let Some(seconds) = text.strip_prefix('@') {
        let seconds = seconds.parse().ok().filter(|seconds| UNIX_SECONDS.contains(seconds))?;
        return Some(Instant(seconds * 1_000_000));
    }

    match text {
        "" | "now" | "today" => return Some(now),
        "yesterday" => return Some(now - DAY),
        "tomorrow" => return Some(now + DAY),
        _ => {}
    }

    let words: Vec<&str> = text.split_whitespace().collect();
    match words[..] {
        [day, month, year, time] if let Some(month) = month_number(month) => {
            parse_date(&format!("{year}-{month:02}-{day:0>2}T{time}"), now)
        }
        [start, count, unit] if start.parse::<i64>().is_err() && count.starts_with(['+', '-']) => {
            parse_date(&format!("{count} {unit}"), parse_date(start, now)?)
        }
        [count, unit, ref rest @ ..] if let Ok(count) = count.parse::<i64>() => {
            let span = unit_length(unit)? * count.clamp(-100_000, 100_000);
            Some(if rest == ["ago"] { now - span } else { now + span })
        }
        _ => parse_iso_8601(text),
    }
}

/// Returns the number of a month such as `Apr`, counted from 1.
fn month_number(abbreviation: &str) -> Option<usize> {
    MONTHS
        .iter()
        .position(|name| name[..3].eq_ignore_ascii_case(abbreviation))
        .map(|index| index + 1)
}

fn unit_length(unit: &str) -> Option<Duration> {
    match unit.trim_end_matches('s') {
        "sec" | "second" => Some(Duration::secs(1)),
        "min" | "minute" => Some(Duration::mins(1)),
        "hour" => Some(Duration::mins(60)),
        "day" => Some(DAY),
        "week" => Some(DAY * 7),
        _ => None,
    }
}

/// Parses a date with an optional time of day, in UTC.
fn parse_iso_8601(text: &str) -> Option<Instant> {
    let text = text.trim_end_matches('Z').replace(' ', "T");
    let midnight = if text.len() == "2026-01-02".len() { "T00:00:00" } else { "" };
    Time::parse(&format!("{text}{midnight}Z")).ok().map(Time::instant)
}

/// Formats a time with a `date` format string.
pub fn format_time(time: Instant, format: &str) -> String {
    let civil = Civil::from(time);
    let mut out = String::new();
    let mut chars = format.chars().peekable();

    while let Some(c) = chars.next() {
        if c == '%' {
            let modifier = chars.next_if(|c| *c == '-' || c.is_ascii_digit());
            out += &format_field(time, &civil, chars.next().unwrap_or('%'), modifier);
        } else {
            out.push(c);
        }
    }
    out
}

/// Formats one conversion. The modifier is a precision as in `%3N`, or `-` for no padding.
fn format_field(time: Instant, civil: &Civil, letter: char, modifier: Option<char>) -> String {
    let padded = |number: u32| {
        if modifier == Some('-') { number.to_string() } else { format!("{number:02}") }
    };
    let day_name = DAYS[civil.weekday() as usize % 7];
    let month_name = MONTHS[(civil.month as usize + 11) % 12];

    match letter {
        'Y' => format!("{:04}", civil.year),
        'y' => padded((civil.year % 100) as u32),
        'm' => padded(civil.month),
        'b' | 'h' => month_name[..3].into(),
        'B' => month_name.into(),
        'd' => padded(civil.day),
        'e' => format!("{:>2}", civil.day),

        'a' => day_name[..3].into(),
        'A' => day_name.into(),
        'u' if civil.weekday() == 0 => "7".into(),
        'u' | 'w' => civil.weekday().to_string(),

        'H' => padded(civil.hour),
        'I' => padded((civil.hour + 11) % 12 + 1),
        'p' => if civil.hour < 12 { "AM" } else { "PM" }.into(),
        'M' => padded(civil.minute),
        'S' => padded(civil.second),
        'N' => {
            let digits = modifier.and_then(|digit| digit.to_digit(10)).unwrap_or(9);
            format!("{:06}000", civil.micros)[..digits as usize].into()
        }
        's' => time.unix_seconds().to_string(),
        'Z' => "UTC".into(),
        'z' => "+0000".into(),

        'F' => format_time(time, "%Y-%m-%d"),
        'T' => format_time(time, "%H:%M:%S"),
        'R' => format_time(time, "%H:%M"),
        'D' => format_time(time, "%m/%d/%y"),
        'c' => format_time(time, "%a %b %e %H:%M:%S %Y"),

        'n' => "\n".into(),
        't' => "\t".into(),
        '%' => "%".into(),
        other => format!("%{other}"),
    }
}
