//! Commands that produce output: `echo`, `printf`, `date`, `expr`, `yes`, and streaming `head` and
//! `tail`.

use api::time::Civil;
use base::{Duration, Instant};

use super::{Cx, Step, read_text, text_tool};
use crate::process::Handle;
use crate::text::{ArithmeticVariables, count, sum, zero_padded};
use crate::tools::unescape;

pub(super) fn echo(cx: &mut Cx<'_, '_>) -> Step {
    let (mut newline, mut escapes, mut at) = (true, false, 0);
    let is_flag = |arg: &&&str| {
        arg.len() > 1 && arg.starts_with('-') && arg[1..].chars().all(|c| "neE".contains(c))
    };
    while let Some(flag) = cx.args.get(at).filter(is_flag) {
        newline &= !flag.contains('n');
        escapes |= flag.contains('e');
        at += 1;
    }
    let text = cx.args[at..].join(" ");
    cx.out = if escapes { unescape(&text) } else { text };
    if newline {
        cx.out.push('\n');
    }
    Step::Done(0)
}

/// The maximum number of decimal places.
const PLACES_MAX: usize = 4_096;
/// The maximum output of `printf`.
const OUTPUT_BYTES_MAX: usize = 1 << 20;

pub(super) fn printf(cx: &mut Cx<'_, '_>) -> Step {
    let mut args = cx.args.clone();
    let variable = (args.first() == Some(&"-v")).then(|| {
        let name = args.get(1).copied().unwrap_or_default();
        args.drain(..2.min(args.len()));
        name
    });
    if args.first() == Some(&"--") {
        args.remove(0);
    }
    let Some((format, mut rest)) = args.split_first() else {
        cx.err = "printf: usage: printf FORMAT [ARG]...\n".into();
        return Step::Done(2);
    };
    let format = unescape(&format.replace("%%", "%\u{1}"));
    let mut out = String::new();
    loop {
        let before = rest.len();
        let mut parts = format.split('%');
        out.push_str(parts.next().unwrap_or_default());
        for part in parts {
            if let Some(text) = part.strip_prefix('\u{1}') {
                out.push('%');
                out.push_str(text);
                continue;
            }
            let end = part.find(|c: char| c.is_ascii_alphabetic()).unwrap_or(part.len());
            let mut take = || match rest.split_first() {
                Some((first, others)) => {
                    rest = others;
                    *first
                }
                None => "",
            };
            let form = if part[..end].contains('*') {
                part[..end].replacen('*', take(), 1)
            } else {
                part[..end].to_string()
            };
            let kind = part[end..].chars().next().unwrap_or('s');
            out.push_str(&padded(&form, kind, take()));
            out.push_str(part.get(end + 1..).unwrap_or_default());
            if out.len() > OUTPUT_BYTES_MAX {
                cx.err = "printf: output too large (the limit is 1 MiB)\n".into();
                return Step::Done(1);
            }
        }
        if rest.is_empty() || rest.len() == before {
            break;
        }
    }
    match variable {
        Some(name) => cx.process.set(name, out),
        None => cx.out = out,
    }
    Step::Done(0)
}

/// Formats a `printf` value with flags, width and precision such as `-10`, `05` or `.2`.
fn padded(form: &str, kind: char, value: &str) -> String {
    let left = form.starts_with('-');
    let form = form.trim_start_matches(['-', '+', ' ', '#']);
    let zeros = form.starts_with('0');
    let (width, precision) = form.split_once('.').unwrap_or((form, ""));
    let width = count(width).unwrap_or(0).min(OUTPUT_BYTES_MAX + 1);
    let precise = count(precision);
    let number = || match value.strip_prefix(['\'', '"']) {
        Some(rest) => rest.chars().next().map_or(0, |c| i64::from(u32::from(c))),
        None => sum(value, &mut ExprVariables),
    };
    let text = match kind {
        'd' | 'i' | 'u' => number().to_string(),
        'x' => format!("{:x}", number()),
        'X' => format!("{:X}", number()),
        'o' => format!("{:o}", number()),
        'f' | 'g' | 'e' => {
            let value = value.trim().parse::<f64>().unwrap_or(0.0);
            format!("{value:.*}", precise.unwrap_or(6).min(PLACES_MAX))
        }
        'c' => value.chars().take(1).collect(),
        'b' => unescape(value),
        'q' => value.replace(' ', "\\ "),
        _ => value.chars().take(precise.unwrap_or(usize::MAX)).collect(),
    };
    let missing = width.saturating_sub(text.chars().count());
    match (left, zeros && kind != 's') {
        (true, _) => text + &" ".repeat(missing),
        (_, true) => zero_padded(&text, width),
        _ => " ".repeat(missing) + &text,
    }
}

/// An arithmetic context for `expr`, which has no variables.
struct ExprVariables;

impl ArithmeticVariables for ExprVariables {
    fn get(&mut self, _: &str) -> i64 {
        0
    }

    fn set(&mut self, _: &str, _: i64) {}
}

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
    /// `CAP_SYS_TIME`, the capability needed to set the clock.
    const SYS_TIME: u64 = 1 << 25;
    let mut at = cx.world.now;
    if let Some(text) = cx.value("-s").or_else(|| cx.value("--set")) {
        let status = cx.load("/proc/self/status").unwrap_or_default();
        let format_mode = status.lines().find_map(|line| line.strip_prefix("CapEff:\t"));
        let format_mode = format_mode.and_then(|digits| u64::from_str_radix(digits, 16).ok());
        if format_mode.is_none_or(|format_mode| format_mode & SYS_TIME == 0) {
            cx.err = "date: cannot set date: Operation not permitted\n".into();
        }
        // The clock belongs to the whole simulation, so it isn't changed.
        at = parse_date(&text, at).unwrap_or(at);
    }
    if let Some(text) = cx.value("-d").or_else(|| cx.value("--date")) {
        match parse_date(&text, at) {
            Some(other) => at = other,
            None => {
                cx.err = format!("date: invalid date '{text}'\n");
                return Step::Done(1);
            }
        }
    }
    let iso = cx.args.iter().find(|arg| arg.starts_with("-I") || arg.starts_with("--iso"));
    let format = cx.args.iter().find_map(|arg| arg.strip_prefix('+'));
    let format = match (format, iso) {
        (Some(format), _) => format,
        (None, Some(iso)) if iso.ends_with('s') => "%Y-%m-%dT%H:%M:%S+00:00",
        (None, Some(_)) => "%Y-%m-%d",
        (None, None) if cx.has('R') => "%a, %d %b %Y %H:%M:%S +0000",
        (None, None) => "%a %b %e %H:%M:%S UTC %Y",
    };
    cx.out = format!("{}\n", formatted(at, format));
    cx.ended()
}

/// Parses a date such as `@1700000000`, `2026-01-02 03:04:05`, `19 Apr 2012 11:14:00`, `5 minutes
/// ago`, `+1 day` or `yesterday`.
fn parse_date(text: &str, now: Instant) -> Option<Instant> {
    /// The Unix times of the years 1 to 9999.
    const SECONDS: std::ops::Range<i64> = -62_135_596_800..253_402_300_800;
    if let Some(seconds) = text.strip_prefix('@') {
        return seconds
            .parse::<i64>()
            .ok()
            .filter(|s| SECONDS.contains(s))
            .map(|s| Instant(s * 1_000_000));
    }
    let day = Duration::mins(24 * 60);
    match text {
        "" | "now" | "today" => return Some(now),
        "yesterday" => return Some(now - day),
        "tomorrow" => return Some(now + day),
        _ => {}
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    if let [day, month, year, time] = words.as_slice()
        && let Some(month) = MONTHS.iter().position(|name| name[..3].eq_ignore_ascii_case(month))
    {
        return parse_date(&format!("{year}-{:02}-{day:0>2}T{time}", month + 1), now);
    }
    if let [count, unit, rest @ ..] = words.as_slice()
        && let Ok(count) = count.parse::<i64>()
    {
        let unit = match unit.trim_end_matches('s') {
            "sec" | "second" => Duration::secs(1),
            "min" | "minute" => Duration::mins(1),
            "hour" => Duration::mins(60),
            "day" => day,
            "week" => day * 7,
            _ => return None,
        };
        let span = unit * count.clamp(-100_000, 100_000);
        return Some(if rest == ["ago"] { now - span } else { now + span });
    }
    let text = text.trim_end_matches('Z').replace(' ', "T");
    let text = if text.len() == 10 { format!("{text}T00:00:00") } else { text };
    api::time::Time::parse(&format!("{text}Z")).ok().map(api::time::Time::instant)
}

/// Formats a time with a `date` format string.
pub fn formatted(at: Instant, format: &str) -> String {
    let c = Civil::from(at);
    let day = DAYS[c.weekday() as usize % 7];
    let month = MONTHS[(c.month as usize + 11) % 12];
    let mut out = String::new();
    let mut chars = format.chars();
    while let Some(ch) = chars.next() {
        if ch != '%' {
            out.push(ch);
            continue;
        }
        let mut letter = chars.next();
        // Modifiers, as in `%3N` and `%-d`.
        let width = letter.and_then(|c| c.to_digit(10));
        let bare = letter == Some('-');
        if bare || width.is_some() {
            letter = chars.next();
        }
        let two = |n: u32| if bare { n.to_string() } else { format!("{n:02}") };
        let (year, hour) = (c.year, c.hour);
        out += &match letter {
            Some('Y') => format!("{year:04}"),
            Some('y') => two((year % 100) as u32),
            Some('m') => two(c.month),
            Some('d') => two(c.day),
            Some('e') => format!("{:>2}", c.day),
            Some('H') => two(hour),
            Some('I') => two((hour + 11) % 12 + 1),
            Some('M') => two(c.minute),
            Some('S') => two(c.second),
            Some('p') => if hour < 12 { "AM" } else { "PM" }.into(),
            Some('F') => formatted(at, "%Y-%m-%d"),
            Some('T') => formatted(at, "%H:%M:%S"),
            Some('R') => formatted(at, "%H:%M"),
            Some('D') => formatted(at, "%m/%d/%y"),
            Some('c') => formatted(at, "%a %b %e %H:%M:%S %Y"),
            Some('s') => at.unix_seconds().to_string(),
            Some('N') => {
                let digits = format!("{:06}000", c.micros);
                digits[..width.map_or(9, |w| w.min(9) as usize)].to_string()
            }
            Some('u') => (c.weekday().max(1) + if c.weekday() == 0 { 6 } else { 0 }).to_string(),
            Some('w') => c.weekday().to_string(),
            Some('a') => day[..3].into(),
            Some('A') => day.into(),
            Some('b' | 'h') => month[..3].into(),
            Some('B') => month.into(),
            Some('Z') => "UTC".into(),
            Some('z') => "+0000".into(),
            Some('n') => "\n".into(),
            Some('t') => "\t".into(),
            Some('%') | None => "%".into(),
            Some(other) => format!("%{other}"),
        };
    }
    out
}

pub(super) fn expr(cx: &mut Cx<'_, '_>) -> Step {
    let value = match cx.args.as_slice() {
        [text, ":", pattern] | ["match", text, pattern] => {
            let found = match crate::regex::Regex::basic(
                &format!("^{}", pattern.trim_start_matches('^')),
                false,
            ) {
                Ok(regex) => regex.find(text).unwrap_or_default(),
                Err(why) => {
                    cx.err = format!("expr: {why}\n");
                    return Step::Done(2);
                }
            };
            let part = |at: usize| found.get(at).copied().flatten();
            match part(1) {
                Some((from, to)) => text[from..to].to_string(),
                None => part(0).map_or(0, |(from, to)| text[from..to].chars().count()).to_string(),
            }
        }
        ["length", text] => text.chars().count().to_string(),
        [text] => text.to_string(),
        [a, op @ ("=" | "!="), b] => i64::from((a == b) == (*op == "=")).to_string(),
        args => sum(&args.join(" "), &mut ExprVariables).to_string(),
    };
    cx.out = format!("{value}\n");
    Step::Done(i32::from(matches!(value.as_str(), "" | "0")))
}

pub(super) fn yes(cx: &mut Cx<'_, '_>) -> Step {
    let text = if cx.args.is_empty() { "y".to_string() } else { cx.args.join(" ") };
    // Every append copies the file, so fill one in large steps.
    let bytes = if matches!(cx.process.stream(1), Handle::File(..)) { 256 << 10 } else { 4_096 };
    cx.out = format!("{text}\n").repeat((bytes / (text.len() + 1)).max(1));
    Step::Again(Duration::ZERO)
}

/// Implements `tail`. With `-f` or `-F`, it follows the file until it is killed.
pub(super) fn tail(cx: &mut Cx<'_, '_>) -> Step {
    let follows = |arg: &&str| {
        arg.starts_with("--follow") || arg.starts_with('-') && arg.contains(['f', 'F'])
    };
    let Some(flag) = cx.args.iter().copied().find(follows) else { return text_tool(cx) };
    let Some(path) = cx.plain().pop().filter(|path| path.parse::<i64>().is_err()) else {
        return text_tool(cx);
    };
    if path == "/dev/null" {
        return Step::RunsForever;
    }
    let retries = flag.contains('F') || cx.args.contains(&"--retry");
    let text = match cx.load(&path) {
        Ok(text) => text,
        Err(_) if retries => return Step::Again(Duration::secs(1)),
        Err(why) => {
            cx.err = format!("tail: can't open '{path}': {why}\ntail: no files\n");
            return Step::Done(1);
        }
    };
    let seen = cx.running.state as usize;
    if seen == 0 {
        // `-fn3` also means `-n3`.
        let more = flag.trim_start_matches(['-', 'f', 'F']);
        let more = (!more.is_empty() && !flag.starts_with("--")).then(|| format!("-{more}"));
        let kept = cx.args.iter().copied().filter(|arg| !follows(arg));
        let args: Vec<&str> = more.as_deref().into_iter().chain(kept).collect();
        read_text(cx, &args);
    }
    if let Some(new) = text.get(seen.saturating_sub(1)..).filter(|_| seen > 0) {
        cx.out = new.to_string();
    }
    cx.running.state = text.len() as i64 + 1;
    Step::Again(Duration::secs(1))
}

/// Implements `head`. Bytes copied from an endless device into a file only count toward its size.
pub(super) fn head(cx: &mut Cx<'_, '_>) -> Step {
    let device = cx.args.iter().any(|arg| matches!(*arg, "/dev/zero" | "/dev/urandom"));
    let count = cx.value("-c").and_then(|text| super::disk::bytes(&text)).filter(|_| device);
    let Some(count) = count.filter(|count| *count > 4_096) else { return text_tool(cx) };
    zeros(cx, count)
}

/// Writes `count` zero bytes to stdout, over several steps if necessary.
pub(super) fn zeros(cx: &mut Cx<'_, '_>, count: u64) -> Step {
    match cx.process.stream(1) {
        Handle::Null => Step::Done(0),
        Handle::File(path, root) => {
            let own_root = std::mem::replace(&mut cx.world.files.root, root);
            let written = cx.world.files.write_more(&path, "", count, true);
            cx.world.files.root = own_root;
            if let Err(why) = written {
                cx.err = format!("{}: write error: {why}\n", cx.name);
            }
            cx.ended()
        }
        _ => {
            let left = count - cx.running.state as u64;
            let now = left.min(1 << 20);
            cx.out = "\0".repeat(now as usize);
            cx.running.state += now as i64;
            if now == left { Step::Done(0) } else { Step::Again(Duration::ZERO) }
        }
    }
}
