//! The `xargs` command.
//!
//! Known deviations:
//! - Commands run one at a time, even with `-P`.
//! - With `-L`, a trailing blank doesn't continue a line.

use super::{Cx, Step};
use crate::text::{EXPANSION_BYTES_MAX, count};
use crate::tools::{shell_quoted, unescape};

pub(super) fn xargs(cx: &mut Cx<'_, '_>) -> Step {
    if !cx.running.ended {
        return Step::More;
    }
    let mut command = cx.plain();
    if command.is_empty() {
        command.push("echo".into());
    }
    let text = std::mem::take(&mut cx.running.input);
    let mark = cx
        .options
        .value('I')
        .or(cx.options.value('i').map(|mark| if mark.is_empty() { "{}" } else { mark }));
    let delimiter = if cx.has('0') {
        Some('\0')
    } else {
        cx.value('d').and_then(|text| unescape(&text).chars().next())
    };
    let lines = text.lines().map(str::trim_start).filter(|line| !line.is_empty());
    // Each group is a line for `-L`, and otherwise one item.
    let groups: Vec<Vec<String>> = match delimiter {
        Some(delimiter) => text.split_terminator(delimiter).map(|item| vec![item.into()]).collect(),
        None if mark.is_some() => lines.map(|line| words(line, false)).collect(),
        None if cx.has('L') => lines.map(|line| words(line, true)).collect(),
        None => words(&text, true).into_iter().map(|word| vec![word]).collect(),
    };
    let size = cx.options.value('L').or(cx.options.value('n')).map_or(Some(usize::MAX), count);
    let Some(size) = size.filter(|size| *size > 0) else {
        cx.err = "xargs: invalid number\n".into();
        return Step::Done(1);
    };
    let mut batches: Vec<&[Vec<String>]> =
        groups.chunks(if mark.is_some() { 1 } else { size }).collect();
    if batches.is_empty() && mark.is_none() && !cx.has('r') {
        batches.push(&[]);
    }
    // The exit status is 123 if any command fails.
    let mut script = String::from("_status=0\n");
    for batch in batches {
        let items = batch.concat();
        let words: Vec<String> = match mark {
            Some(mark) => command.iter().map(|word| word.replace(mark, &items.concat())).collect(),
            None => command.iter().cloned().chain(items).collect(),
        };
        if cx.has('t') {
            script += &format!("echo {} >&2\n", shell_quoted(&words.join(" ")));
        }
        script.extend(words.iter().map(|word| base::words::shell_quote(word) + " "));
        script += "< /dev/null || case $? in 126) exit 126;; 127) exit 127;; 255) exit 124;; *) _status=123;; esac\n";
        if script.len() > EXPANSION_BYTES_MAX / 8 {
            cx.err = "xargs: too many commands for the simulator\n".into();
            return Step::Done(1);
        }
    }
    let script = crate::compile(&(script + "exit $_status")).expect("every word is quoted");
    Step::Child(script, Vec::new(), None)
}

/// Removes quotes and backslashes, and with `splits` divides the text at whitespace.
fn words(text: &str, splits: bool) -> Vec<String> {
    let (mut out, mut open, mut quote) = (Vec::new(), None::<String>, None);
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match quote {
            Some(q) if q == c => quote = None,
            None if matches!(c, '\'' | '"') => {
                quote = Some(c);
                open.get_or_insert_default();
            }
            None if c == '\\' => open.get_or_insert_default().extend(chars.next()),
            None if splits && c.is_whitespace() => out.extend(open.take()),
            _ => open.get_or_insert_default().push(c),
        }
    }
    out.extend(open);
    out
}
