//! Commands that produce output: `echo`, `printf`, `date`, `expr`, `yes`, and streaming `head` and
//! `tail`.

use api::time::Civil;
use base::{Duration, Instant};

use super::{Cx, Step, text_tool};
use crate::arithmetic::{ArithmeticVariables, sum};
use crate::process::Handle;
use crate::tools::{Conversion, Escapes, expand_escapes};

pub(super) fn echo(cx: &mut Cx<'_, '_>) -> Step {
    let is_flag = |arg: &&&str| {
        arg.len() > 1 && arg.starts_with('-') && arg[1..].chars().all(|c| "neE".contains(c))
    };
    let (flags, words) = cx.args.split_at(cx.args.iter().take_while(is_flag).count());
    let (flags, text) = (flags.concat(), words.join(" "));
    let expands = flags.rfind('e') > flags.rfind('E');
    let (text, is_cut) = if expands { expand_escapes(&text, Escapes::Echo) } else { (text, false) };
    cx.out = text + if is_cut || flags.contains('n') { "" } else { "\n" };
    Step::Done(0)
}

/// The maximum output of `printf`.
const OUTPUT_BYTES_MAX: usize = 1 << 20;

pub(super) fn printf(cx: &mut Cx<'_, '_>) -> Step {
    let all = std::mem::take(&mut cx.args);
    let (variable, args) = match all.as_slice() {
        ["-v", name, args @ ..] => (Some(*name), args),
        args => (None, args),
    };
    let Some((format, mut args)) = args.strip_prefix(&["--"]).unwrap_or(args).split_first() else {
        cx.err = "printf: usage: printf FORMAT [ARG]...\n".into();
        return Step::Done(2);
    };
    // The format is repeated until the arguments are used up.
    loop {
        let before = args.len();
        if let Err(why) = print_format(cx, format, &mut args) {
            cx.err += &format!("printf: {why}\n");
            return Step::Done(1);
        }
        if args.is_empty() || args.len() == before {
            break;
        }
    }
    if let Some(name) = variable {
        cx.process.set(name, std::mem::take(&mut cx.out));
    }
    cx.ended()
}

/// Prints a format once, taking the arguments that it needs.
fn print_format(cx: &mut Cx<'_, '_>, mut format: &str, args: &mut &[&str]) -> Result<(), String> {
    let mut next = || args.split_off_first().map(|arg| arg.to_string());
    while let Some((text, rest)) = format.split_once('%') {
        cx.out += &expand_escapes(text, Escapes::C).0;
        format = rest;
        let conversion = Conversion::parse(&mut format, &mut next);
        if cx.out.len().saturating_add(conversion.width) > OUTPUT_BYTES_MAX {
            cx.out.clear();
            return Err("output too large (the limit is 1 MiB)".into());
        }
        match conversion.kind.ok_or("`%': missing format character")? {
            '%' => cx.out.push('%'),
            kind if "diuxXo".contains(kind) => {
                let text = next().unwrap_or_default();
                let (number, is_valid) = integer(&text);
                if !is_valid {
                    cx.fail(&text, "invalid number");
                }
                cx.out += &conversion.format(&text, number);
            }
            kind if "fFeEgGcsbq".contains(kind) => {
                cx.out += &conversion.format(&next().unwrap_or_default(), 0)
            }
            kind => return Err(format!("`{kind}': invalid format character")),
        }
    }
    cx.out += &expand_escapes(format, Escapes::C).0;
    Ok(())
}

/// Reads the integer or quoted character at the start of an argument, and whether nothing else follows.
fn integer(text: &str) -> (i64, bool) {
    if let Some(rest) = text.strip_prefix(['\'', '"']) {
        return (rest.chars().next().map_or(0, |c| i64::from(u32::from(c))), true);
    }
    let text = text.trim_start();
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    let (radix, digits) = match unsigned.strip_prefix("0x").or(unsigned.strip_prefix("0X")) {
        Some(digits) => (16, digits),
        None => (if unsigned.starts_with('0') { 8 } else { 10 }, unsigned),
    };
    let (digits, rest) =
        digits.split_at(digits.find(|c: char| !c.is_digit(radix)).unwrap_or(digits.len()));
    let number =
        if digits.is_empty() { 0 } else { i64::from_str_radix(digits, radix).unwrap_or(i64::MAX) };
    (if text.starts_with('-') { -number } else { number }, rest.is_empty())
}

/// An arithmetic context for `expr`, which has no variables. Holds the first error.
struct ExprVariables(Option<&'static str>);

impl ArithmeticVariables for ExprVariables {
    fn get(&mut self, _: &str) -> i64 {
        0
    }

    fn set(&mut self, _: &str, _: i64) {}

    fn fail(&mut self, _: &str, why: &'static str) {
        self.0.get_or_insert(why);
    }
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

    let Some(mut at) = chosen_time(cx) else { return Step::Done(1) };
    if let Some(text) = cx.value('s') {
        let status = cx.load("/proc/self/status").unwrap_or_default();
        let format_mode = status.lines().find_map(|line| line.strip_prefix("CapEff:\t"));
        let format_mode = format_mode.and_then(|digits| u64::from_str_radix(digits, 16).ok());
        if format_mode.is_none_or(|format_mode| format_mode & SYS_TIME == 0) {
            cx.err = "date: cannot set date: Operation not permitted\n".into();
        }
        // The clock belongs to the whole simulation, so it isn't changed.
        at = parse_date(&text, at).unwrap_or(at);
    }
    let iso = cx.options.value('I');
    let format = cx.options.words.iter().find_map(|arg| arg.strip_prefix('+'));
    let rfc_3339 = cx.options.long("rfc-3339").last().map(|unit| match unit {
        "date" => "%F",
        "ns" => "%F %T.%N+00:00",
        _ => "%F %T+00:00",
    });
    let format = match (format.or(rfc_3339), iso) {
        (Some(format), _) => format,
        (None, Some("" | "date")) => "%F",
        (None, Some("ns")) => "%FT%T,%N+00:00",
        (None, Some(unit)) if unit.starts_with('m') => "%FT%R+00:00",
        (None, Some(_)) => "%FT%T+00:00",
        (None, None) if cx.has('R') => "%a, %d %b %Y %H:%M:%S +0000",
        (None, None) => "%a %b %e %H:%M:%S UTC %Y",
    };
    cx.out = format!("{}\n", formatted(at, format));
    cx.ended()
}

/// Returns the time that `-d` or `-r` names, or the current time. Prints an error if there is none.
pub(super) fn chosen_time(cx: &mut Cx<'_, '_>) -> Option<Instant> {
    let (time, why) = match (cx.value('d'), cx.value('r')) {
        (Some(text), _) => (parse_date(&text, cx.world.now), format!("invalid date '{text}'")),
        (_, Some(path)) => {
            let node = cx.world.files.node(&cx.path(&path));
            (node.map(|node| node.modified()), format!("can't stat '{path}'"))
        }
        _ => return Some(cx.world.now),
    };
    if time.is_none() {
        cx.err = format!("{}: {why}\n", cx.name);
    }
    time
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
    if let [start, count, unit] = words.as_slice()
        && start.parse::<i64>().is_err()
        && count.starts_with(['+', '-'])
    {
        return parse_date(&format!("{count} {unit}"), parse_date(start, now)?);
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
            let found = match base::posix_regex::Regex::basic(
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
        ["substr", text, from, length] => {
            let number = |text: &str| crate::text::count(text).unwrap_or(0);
            text.chars().skip(number(from).wrapping_sub(1)).take(number(length)).collect()
        }
        args => {
            let is_operator =
                |word: &str| word.len() <= 2 && word.chars().all(|c| "+-*/%()<>=!&|".contains(c));
            // Numbers are decimal even with leading zeros.
            let word = |word: &&str| match word.parse::<i64>() {
                Ok(number) => Some(format!("({number})")),
                Err(_) => {
                    is_operator(word).then(|| if *word == "=" { "==" } else { word }.to_string())
                }
            };
            let mut variables = ExprVariables(None);
            let words: Option<Vec<String>> = args.iter().map(word).collect();
            let value = words.map(|words| sum(&words.join(" "), &mut variables));
            let Some(value) = value.filter(|_| variables.0.is_none()) else {
                cx.err = format!("expr: {}\n", variables.0.unwrap_or("non-integer argument"));
                return Step::Done(2);
            };
            value.to_string()
        }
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
    let follows = cx.has('f') || cx.has('F') || cx.options.long("follow").next().is_some();
    let Some(path) = cx.plain().pop().filter(|_| follows) else { return text_tool(cx) };
    if path == "/dev/null" {
        return Step::RunsForever;
    }
    let retries = cx.has('F') || cx.options.long("retry").next().is_some();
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
        text_tool(cx);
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
    let count = cx.value('c').and_then(|text| super::disk::bytes(&text)).filter(|_| device);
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
