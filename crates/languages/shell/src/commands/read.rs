//! The `read` and `mapfile` builtins.
//!
//! Known deviations:
//! - A backslash doesn't continue a line, and counts as a character for `-n`.

use base::{Duration, Str};

use super::{Cx, Step};
use crate::process::{Until, Value};
use crate::text::count;

/// Returns the character that ends a record. `-d ''` means a zero byte.
fn delimiter(cx: &Cx<'_, '_>) -> char {
    cx.options.value('d').map_or('\n', |text| text.chars().next().unwrap_or('\0'))
}

pub(super) fn read(cx: &mut Cx<'_, '_>) -> Step {
    let length =
        cx.options.value('n').or(cx.options.value('N')).and_then(count).unwrap_or(usize::MAX);
    let until = Until { delimiter: if cx.has('N') { '\0' } else { delimiter(cx) }, length };
    if !cx.running.ended {
        if cx.running.state == 0 {
            cx.running.state = 1;
            if cx.process.flags.tty {
                cx.err = cx.value('p').unwrap_or_default();
            }
        } else if let Some(seconds) = cx.value('t').and_then(|text| text.parse::<f64>().ok()) {
            return Step::Later(Duration::micros((seconds.clamp(0.0, 1e10) * 1e6) as i64), 142);
        }
        return Step::Line(cx.value('u').and_then(|text| text.parse().ok()).unwrap_or(0), until);
    }
    let text = std::mem::take(&mut cx.running.input);
    let status = i32::from(until.end_in(&text).is_none());
    let mut chars = text.strip_suffix(until.delimiter).unwrap_or(&text).chars();
    let separators = cx.process.get("IFS").unwrap_or(base::lit!(" \t\n"));
    // Each character, and whether it separates fields.
    let mut line: Vec<(char, bool)> = Vec::new();
    while let Some(c) = chars.next() {
        match c {
            '\\' if !cx.has('r') => line.extend(chars.next().map(|c| (c, false))),
            c => line.push((c, separators.contains(c))),
        }
    }
    let names = cx.plain();
    if let Some(name) = cx.value('a') {
        let fields = fields(&line, usize::MAX).into_iter().enumerate();
        cx.process.put(
            &name,
            Value::List(fields.map(|(i, field)| (i.to_string().into(), field)).collect()),
        );
    } else if names.is_empty() {
        cx.process.set("REPLY", line.iter().map(|(c, _)| c).collect::<String>());
    } else {
        let mut fields = fields(&line, names.len()).into_iter();
        names.iter().for_each(|name| cx.process.set(name, fields.next().unwrap_or_default()));
    }
    Step::Done(status)
}

/// Splits a line into at most `most` fields, the last of which takes the rest.
fn fields(line: &[(char, bool)], most: usize) -> Vec<Str> {
    let is_blank = |(c, separates): &&(char, bool)| *separates && c.is_whitespace();
    let blanks = |text: &[(char, bool)]| text.iter().take_while(is_blank).count();
    let line = &line[..line.len() - line.iter().rev().take_while(is_blank).count()];
    let (mut fields, mut rest) = (Vec::new(), &line[blanks(line)..]);
    while !rest.is_empty() {
        let (field, mut after) =
            rest.split_at(rest.iter().take_while(|(_, separates)| !separates).count());
        after = &after[blanks(after)..];
        if let [(_, true), others @ ..] = after {
            after = &others[blanks(others)..];
        }
        let takes_rest = fields.len() + 1 == most && !after.is_empty();
        fields.push(
            if takes_rest { rest } else { field }.iter().map(|(c, _)| c).collect::<String>().into(),
        );
        rest = if takes_rest { &[] } else { after };
    }
    fields
}

pub(super) fn mapfile(cx: &mut Cx<'_, '_>) -> Step {
    if !cx.running.ended {
        return Step::More;
    }
    let (delimiter, trims) = (delimiter(cx), cx.has('t'));
    let lines = cx.running.input.split_inclusive(delimiter);
    let lines = lines.map(|line| line.strip_suffix(delimiter).filter(|_| trims).unwrap_or(line));
    let list = lines.enumerate().map(|(i, line)| (i.to_string().into(), line.into())).collect();
    let name = cx.plain().pop().unwrap_or("MAPFILE".into());
    cx.process.put(&name, Value::List(list));
    Step::Done(0)
}
