//! The `read` and `mapfile` builtins.
//!
//! Known deviations:
//! - A backslash doesn't continue a line, and counts as a character for `-n`.
//! - With `-s`, the terminal still echoes the line break, because the page finds prompts by lines.
//! - `-t` doesn't expire while no input arrives, and an answer in the page's terminal is always in time.

use base::{Duration, Str};

use super::{Cx, Step};
use crate::process::{Until, Value};
use crate::text::count;

/// The exit status when `read -t` times out: 128 plus SIGALRM.
const TIMEOUT_STATUS: i32 = 142;

/// Returns the character that ends a record. `-d ''` means a zero byte.
fn delimiter(cx: &Cx<'_, '_>) -> char {
    cx.options.value('d').map_or('\n', |text| text.chars().next().unwrap_or('\0'))
}

pub(super) fn read(cx: &mut Cx<'_, '_>) -> Step {
    let length =
        cx.options.value('n').or(cx.options.value('N')).and_then(count).unwrap_or(usize::MAX);
    let until = Until { delimiter: if cx.has('N') { '\0' } else { delimiter(cx) }, length };
    if !cx.running.ended {
        return wait_for_record(cx, until);
    }

    let text = std::mem::take(&mut cx.running.input);
    let line = classify(cx, text.strip_suffix(until.delimiter).unwrap_or(&text));

    let names = cx.plain();
    if let Some(name) = cx.value('a') {
        let fields = fields(&line, usize::MAX).into_iter().enumerate();
        let list = fields.map(|(index, field)| (index.to_string().into(), field)).collect();
        cx.process.put(&name, Value::List(list));
    } else if names.is_empty() {
        cx.process.set("REPLY", text_of(&line));
    } else {
        let mut fields = fields(&line, names.len()).into_iter();
        for name in &names {
            cx.process.set(name, fields.next().unwrap_or_default());
        }
    }

    // EOF before the end of the record is a failure, although the variables are set.
    Step::Done(i32::from(until.end_in(&text).is_none()))
}

/// Asks for a record, after printing the prompt the first time.
fn wait_for_record(cx: &mut Cx<'_, '_>, until: Until) -> Step {
    if cx.running.state == 0 {
        cx.running.state = 1;
        cx.running.hides_input = cx.has('s');
        cx.running.has_timeout = cx.value('t').is_some();
        if cx.process.flags.tty {
            cx.err = cx.value('p').unwrap_or_default();
            cx.running.key_count = (until.length < usize::MAX).then_some(until.length);
        }
    } else if cx.running.has_timeout
        && let Some(seconds) = cx.value('t').and_then(|text| text.parse::<f64>().ok())
    {
        let timeout = Duration::micros((seconds.clamp(0.0, 1e10) * 1e6) as i64);
        return Step::Later(timeout, TIMEOUT_STATUS);
    }

    let stream = cx.value('u').and_then(|text| text.parse().ok()).unwrap_or(0);
    Step::Line(stream, until)
}

/// A character of a record.
struct Character {
    value: char,
    /// Whether it is in `IFS` and wasn't escaped.
    is_separator: bool,
}

/// Finds the separators in a record, and removes its backslashes unless `-r` is given.
fn classify(cx: &Cx<'_, '_>, record: &str) -> Vec<Character> {
    let separators = cx.process.get("IFS").unwrap_or(base::lit!(" \t\n"));
    let mut line = Vec::new();
    let mut chars = record.chars();
    while let Some(value) = chars.next() {
        if value == '\\' && !cx.has('r') {
            line.extend(chars.next().map(|value| Character { value, is_separator: false }));
        } else {
            line.push(Character { value, is_separator: separators.contains(value) });
        }
    }
    line
}

fn text_of(characters: &[Character]) -> Str {
    characters.iter().map(|character| character.value).collect::<String>().into()
}

fn is_blank(character: &&Character) -> bool {
    character.is_separator && character.value.is_whitespace()
}

fn skip_blanks(text: &[Character]) -> &[Character] {
    &text[text.iter().take_while(is_blank).count()..]
}

/// Splits a line into at most `count_max` fields, the last of which takes the rest.
fn fields(line: &[Character], count_max: usize) -> Vec<Str> {
    let trailing_blanks = line.iter().rev().take_while(is_blank).count();
    let mut rest = skip_blanks(&line[..line.len() - trailing_blanks]);

    let mut fields = Vec::new();
    while !rest.is_empty() {
        let length = rest.iter().take_while(|character| !character.is_separator).count();
        let (field, after) = rest.split_at(length);

        // Blanks and at most one other separator make up one delimiter.
        let after = match skip_blanks(after) {
            [first, others @ ..] if first.is_separator => skip_blanks(others),
            after => after,
        };

        if fields.len() + 1 == count_max && !after.is_empty() {
            fields.push(text_of(rest));
            break;
        }
        fields.push(text_of(field));
        rest = after;
    }
    fields
}

pub(super) fn mapfile(cx: &mut Cx<'_, '_>) -> Step {
    if !cx.running.ended {
        return Step::More;
    }

    let delimiter = delimiter(cx);
    let trims = cx.has('t');
    let lines = cx.running.input.split_inclusive(delimiter);
    let lines = lines.map(|line| line.strip_suffix(delimiter).filter(|_| trims).unwrap_or(line));
    let list = lines.enumerate().map(|(i, line)| (i.to_string().into(), line.into())).collect();

    let name = cx.plain().pop().unwrap_or("MAPFILE".into());
    cx.process.put(&name, Value::List(list));
    Step::Done(0)
}
