//! Line-oriented tools: `head`, `tail`, `wc`, `nl`, `rev`, `tac`, `fold` and `shuf`.

use base::bytes;

use super::{Done, TextToolCall, ended, per_line};

/// The maximum number of values that `shuf -i` chooses from.
const RANGE_MAX: u64 = 100_000;

pub(super) fn head(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    part(invocation, true)
}

pub(super) fn tail(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    part(invocation, false)
}

/// Prints the first or last lines or bytes of each file.
fn part(invocation: &mut TextToolCall<'_>, from_start: bool) -> Result<Done, Done> {
    let size = invocation.number('c')?;
    let lines = invocation.number('n')?;
    let count = size.or(lines).unwrap_or(10);
    let sign =
        invocation.value('c').or(invocation.value('n')).and_then(|value| value.chars().next());

    let (texts, missing) = invocation.texts(0);
    let titled = (invocation.words.len() > 1 || invocation.has('v')) && !invocation.has('q');
    let mut out = String::new();
    for (i, (name, text)) in texts.iter().enumerate() {
        if titled {
            out += &format!("{}==> {name} <==\n", if i > 0 { "\n" } else { "" });
        }

        let total = if size.is_some() { bytes::len(text) } else { text.lines().count() };
        // The number of lines or bytes before the cut.
        let before = match (from_start, sign) {
            (true, Some('-')) => total.saturating_sub(count),
            (true, _) => count.min(total),
            (false, Some('+')) => count.saturating_sub(1).min(total),
            (false, _) => total.saturating_sub(count),
        };

        if size.is_some() {
            let data = bytes::bytes(text);
            out += &bytes::text(if from_start { &data[..before] } else { &data[before..] });
            continue;
        }
        let cut: usize = text.split_inclusive('\n').take(before).map(str::len).sum();
        out += if from_start { &text[..cut] } else { &text[cut..] };
    }
    Ok(ended(out, missing))
}

pub(super) fn wc(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (texts, missing) = invocation.texts(0);
    let mut columns: Vec<char> = "lwmcL".chars().filter(|letter| invocation.has(*letter)).collect();
    if columns.is_empty() {
        columns = vec!['l', 'w', 'c'];
    }

    let mut rows = Vec::new();
    let mut totals = vec![0; columns.len()];
    for (name, text) in &texts {
        let counts: Vec<usize> = columns.iter().map(|letter| measure(*letter, text)).collect();
        totals.iter_mut().zip(&counts).for_each(|(total, count)| *total += count);
        rows.push((counts, if *name == "-" { "" } else { name }));
    }
    if rows.len() > 1 {
        rows.push((totals, "total"));
    }

    // A single number isn't padded. Otherwise columns fit the largest number, with a wide default
    // for stdin.
    let largest = rows.iter().flat_map(|(counts, _)| counts).max().copied().unwrap_or(0);
    let width = if columns.len() == 1 && rows.len() == 1 {
        0
    } else if invocation.words.is_empty() {
        7
    } else {
        largest.to_string().len()
    };

    let mut out = String::new();
    for (counts, name) in rows {
        let cells: String = counts.iter().map(|count| format!("{count:width$} ")).collect();
        out.extend([(cells + name).trim_end(), "\n"]);
    }
    Ok(ended(out, missing))
}

/// Counts what an option of `wc` asks for.
fn measure(letter: char, text: &str) -> usize {
    match letter {
        'l' => text.matches('\n').count(),
        'w' => text.split_whitespace().count(),
        'm' => text.chars().count(),
        'L' => text.lines().map(|line| line.chars().count()).max().unwrap_or(0),
        _ => bytes::len(text),
    }
}

pub(super) fn nl(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let width = invocation.number('w')?.unwrap_or(6).min(100);
    let numbers_empty_lines = invocation.value('b') == Some("a");
    let separator = invocation.value('s').unwrap_or("\t");

    let mut number = 0;
    Ok(invocation.lines(|line| {
        if line.is_empty() && !numbers_empty_lines {
            return Some(" ".repeat(width + separator.len()));
        }
        number += 1;
        Some(format!("{number:width$}{separator}{line}"))
    }))
}

pub(super) fn rev(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    Ok(per_line(invocation.lines(|line| Some(line.chars().rev().collect()))))
}

pub(super) fn tac(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (text, missing) = invocation.text(0);
    Ok(ended(text.lines().rev().map(|line| format!("{line}\n")).collect(), missing))
}

pub(super) fn fold(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let width = invocation.number('w')?.unwrap_or(80).max(1);
    Ok(invocation.lines(|line| {
        let letters: Vec<char> = line.chars().collect();
        Some(letters.chunks(width).map(String::from_iter).collect::<Vec<_>>().join("\n"))
    }))
}

pub(super) fn shuf(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let mut chance = base::Rng::stream(0, &(invocation.read)("/dev/urandom").unwrap_or_default());
    let (mut lines, missing): (Vec<String>, _) = match invocation.value('i') {
        Some(range) => {
            let ends = range.split_once('-').map(|(a, b)| (a.parse::<u64>(), b.parse::<u64>()));
            let Some((Ok(low), Ok(high))) = ends else {
                return Err(invocation.fail(format!("bad range '{range}'")));
            };
            // Sample a large range by drawing one number from each of `RANGE_MAX` intervals.
            let step = high.saturating_sub(low) / RANGE_MAX + 1;
            let drawn = (0..RANGE_MAX)
                .map_while(|i| low.checked_add(i * step).filter(|from| *from <= high));
            let drawn = drawn.map(|from| from + chance.below(step).min(high - from));
            (drawn.map(|number| number.to_string()).collect(), String::new())
        }
        None if invocation.has('e') => {
            (invocation.words.iter().map(|w| w.to_string()).collect(), "".into())
        }
        None => {
            let (text, missing) = invocation.text(0);
            (text.lines().map(String::from).collect(), missing)
        }
    };
    let mut out = String::new();
    for _ in 0..invocation.number('n')?.unwrap_or(usize::MAX).min(lines.len()) {
        out += &(lines.swap_remove(chance.below(lines.len() as u64) as usize) + "\n");
    }
    Ok(ended(out, missing))
}
