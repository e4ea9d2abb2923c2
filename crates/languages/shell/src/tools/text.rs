//! `cut`, `tr`, `column`, `paste`, `base64`, `seq`, `basename` and `dirname`.

use base::posix_regex::CLASSES;

use super::{Done, Invocation, OUTPUT_BYTES_MAX, TOO_LARGE, ended, per_line, unescape};
use crate::text::{count, zero_padded};

/// The length at which a `tr` set is truncated.
const LENGTH_MAX: usize = 100_000;

pub(super) fn cut(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let characters = invocation.value('c').or(invocation.value('b'));
    let Some(list) = characters.or(invocation.value('f')) else {
        return Err(invocation.fail("you must specify a list of bytes, characters, or fields"));
    };
    let ranges: Option<Vec<(usize, usize)>> = list.split(',').map(range).collect();
    let Some(ranges) = ranges else {
        return Err(invocation.fail(format!("invalid field value '{list}'")));
    };
    let complement = invocation.long("complement").next().is_some();
    let takes =
        |at: usize| ranges.iter().any(|(from, to)| (*from..=*to).contains(&(at + 1))) != complement;
    let delimiter = invocation.value('d').unwrap_or("\t").to_string();
    if delimiter.chars().count() > 1 {
        return Err(invocation.fail("the delimiter must be a single character"));
    }
    let delimiter = if delimiter.is_empty() { "\0".into() } else { delimiter };
    let joined = invocation.long("output-delimiter").last().unwrap_or(&delimiter).to_string();
    let (by_character, only) = (characters.is_some(), invocation.has('s'));
    Ok(per_line(invocation.lines(|line| {
        if by_character {
            return Some(
                line.chars().enumerate().filter(|(i, _)| takes(*i)).map(|(_, c)| c).collect(),
            );
        }
        if !line.contains(&delimiter) {
            return (!only).then(|| line.to_string());
        }
        let fields = line.split(delimiter.as_str()).enumerate().filter(|(i, _)| takes(*i));
        Some(fields.map(|(_, field)| field).collect::<Vec<_>>().join(&joined))
    })))
}

/// Parses a `cut` range such as `3`, `2-4`, `-4` or `2-`.
fn range(text: &str) -> Option<(usize, usize)> {
    let (from, to) = text.split_once('-').unwrap_or((text, text));
    let from = if from.is_empty() { 1 } else { count(from).filter(|n| *n > 0)? };
    let to = if to.is_empty() { usize::MAX } else { count(to)? };
    Some((from, to))
}

pub(super) fn tr(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (delete, squeeze) = (invocation.has('d'), invocation.has('s'));
    let complement = invocation.has('c') || invocation.has('C');
    let Some(from) = invocation.words.first().map(|text| set(text)) else {
        return Err(invocation.fail("missing operand"));
    };
    let to = invocation.words.get(1).map(|text| set(text));
    if to.is_none() && !delete && !squeeze {
        return Err(invocation.fail(format!("missing operand after '{}'", invocation.words[0])));
    }
    let text = (invocation.read)("-").unwrap_or_default();
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        let at = match (from.iter().rposition(|known| *known == c), complement) {
            (Some(_), true) => None,
            (None, true) => Some(usize::MAX),
            (at, false) => at,
        };
        let new = match (at, &to) {
            (None, _) => c,
            (Some(_), _) if delete => continue,
            (Some(at), Some(to)) => to.get(at).or(to.last()).copied().unwrap_or(c),
            (Some(_), None) => c,
        };
        let squeezed = squeeze && to.as_ref().map_or(at.is_some(), |to| to.contains(&new));
        if !(squeezed && out.ends_with(new)) {
            out.push(new);
        }
    }
    Ok(per_line(Done::ok(out)))
}

/// Expands the ranges, classes and escapes of a `tr` set.
fn set(text: &str) -> Vec<char> {
    let text: Vec<char> = unescape(text).chars().collect();
    let (mut out, mut at) = (Vec::new(), 0);
    while at < text.len() && out.len() < LENGTH_MAX {
        let rest: String = text[at..].iter().take(12).collect();
        let class = CLASSES.iter().find(|(name, _)| rest.starts_with(&format!("[:{name}:]")));
        if let Some((name, ranges)) = class {
            ranges.iter().for_each(|(from, to)| out.extend(*from..=*to));
            at += name.len() + 4;
        } else if at + 2 < text.len() && text[at + 1] == '-' {
            out.extend(text[at]..=text[at + 2]);
            at += 3;
        } else {
            out.push(text[at]);
            at += 1;
        }
    }
    out
}

pub(super) fn column(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (text, missing) = invocation.text(0);
    if !invocation.has('t') {
        return Ok(ended(text, missing));
    }
    let separators = invocation.value('s').unwrap_or(" \t");
    let split = |line: &str| -> Vec<String> {
        let cells = line.split(|c| separators.contains(c));
        cells.filter(|cell| invocation.has('s') || !cell.is_empty()).map(str::to_string).collect()
    };
    let rows: Vec<Vec<String>> = text.lines().map(split).collect();
    let width = |at: usize| {
        rows.iter()
            .filter_map(|row| row.get(at))
            .map(|cell| cell.chars().count())
            .max()
            .unwrap_or(0)
    };
    let widths: Vec<usize> = (0..rows.iter().map(Vec::len).max().unwrap_or(0)).map(width).collect();
    let row = |row: &Vec<String>| {
        let cells = row
            .iter()
            .zip(&widths)
            .map(|(cell, width)| cell.clone() + &" ".repeat(width + 2 - cell.chars().count()));
        cells.collect::<String>().trim_end().to_string() + "\n"
    };
    Ok(ended(rows.iter().map(row).collect(), missing))
}

pub(super) fn paste(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (texts, missing) = invocation.texts(0);
    let marks: Vec<char> = unescape(invocation.value('d').unwrap_or("\t")).chars().collect();
    let join = |cells: &[&str]| {
        let mut line = String::new();
        for (i, cell) in cells.iter().enumerate() {
            if i > 0 {
                line.extend(marks.get((i - 1) % marks.len().max(1)));
            }
            line += cell;
        }
        line + "\n"
    };
    let columns: Vec<Vec<&str>> = texts.iter().map(|(_, text)| text.lines().collect()).collect();
    if invocation.has('s') {
        return Ok(ended(columns.iter().map(|column| join(column)).collect(), missing));
    }
    // Several `-` operands take turns to read stdin.
    let readers = texts.iter().filter(|(name, _)| *name == "-").count();
    let mut turns = 0..;
    let share = |(column, (name, _)): (Vec<&'_ str>, &(&str, String))| -> Vec<String> {
        let (first, step) =
            if *name == "-" { (turns.next().unwrap_or(0), readers) } else { (0, 1) };
        column.into_iter().skip(first).step_by(step).map(String::from).collect()
    };
    let columns: Vec<Vec<String>> = columns.into_iter().zip(&texts).map(share).collect();
    let rows = columns.iter().map(Vec::len).max().unwrap_or(0);
    let row = |at: usize| {
        join(
            &columns
                .iter()
                .map(|column| column.get(at).map_or("", String::as_str))
                .collect::<Vec<_>>(),
        )
    };
    Ok(ended((0..rows).map(row).collect(), missing))
}

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

pub(super) fn base64(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (text, missing) = invocation.text(0);
    if invocation.has('d') || invocation.has('D') {
        let (mut bits, mut count, mut bytes) = (0_u32, 0, Vec::new());
        for byte in text.bytes().filter(|byte| !byte.is_ascii_whitespace() && *byte != b'=') {
            let Some(value) = ALPHABET.iter().position(|known| *known == byte) else {
                if invocation.has('i') {
                    continue;
                }
                let out = base::bytes::text(&bytes);
                return Ok(Done { out, ..Done::fail("base64: invalid input\n", 1) });
            };
            (bits, count) = (bits << 6 | value as u32, count + 6);
            if count >= 8 {
                count -= 8;
                bytes.push((bits >> count) as u8);
            }
        }
        return Ok(ended(base::bytes::text(&bytes), missing));
    }
    let mut out = String::new();
    for part in base::bytes::bytes(&text).chunks(3) {
        let byte = |at: usize| u32::from(part.get(at).copied().unwrap_or(0));
        let bits = byte(0) << 16 | byte(1) << 8 | byte(2);
        let digit = |at: usize| match at <= part.len() {
            true => char::from(ALPHABET[(bits >> (18 - 6 * at)) as usize & 63]),
            false => '=',
        };
        out.extend((0..4).map(digit));
    }
    let width = invocation.number('w')?.unwrap_or(76);
    if width == 0 || out.is_empty() {
        return Ok(ended(out, missing));
    }
    let mut wrapped = String::new();
    for (i, c) in out.chars().enumerate() {
        if i > 0 && i % width == 0 {
            wrapped.push('\n');
        }
        wrapped.push(c);
    }
    wrapped.push('\n');
    Ok(ended(wrapped, missing))
}

pub(super) fn seq(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let decimals = |word: &&str| word.split_once('.').map_or(0, |(_, fraction)| fraction.len());
    let places = invocation.words.iter().map(decimals).max().unwrap_or(0);
    let numbers: Option<Vec<i128>> =
        invocation.words.iter().map(|word| scaled(word, places)).collect();
    let one = scaled("1", places);
    let (first, step, last) = match (numbers.as_deref(), one) {
        (Some(&[last]), Some(one)) => (one, one, last),
        (Some(&[first, last]), Some(one)) => (first, one, last),
        (Some(&[first, step, last]), Some(_)) if step != 0 => (first, step, last),
        _ => return Err(invocation.fail("invalid number")),
    };
    let length = ((last - first) * step.signum()).div_euclid(step.abs()) + 1;
    let text = |number: i128| {
        let mut text = zero_padded(&number.to_string(), places + 1 + usize::from(number < 0));
        if places > 0 {
            text.insert(text.len() - places, '.');
        }
        text
    };
    let width = if invocation.has('w') { text(first).len().max(text(last).len()) } else { 0 };
    let separator = invocation.value('s').unwrap_or("\n");
    let mut out = String::new();
    for i in 0..length {
        let number = zero_padded(&text(first + i * step), width);
        out += &match invocation.value('f') {
            Some(format) => {
                super::format::printf(format, OUTPUT_BYTES_MAX, &mut |_| number.clone())
                    .ok_or_else(|| invocation.fail(TOO_LARGE))?
            }
            None => number,
        };
        out += if i + 1 < length { separator } else { "\n" };
        if out.len() > OUTPUT_BYTES_MAX || length > OUTPUT_BYTES_MAX as i128 / 2 {
            return Err(invocation.fail(TOO_LARGE));
        }
    }
    Ok(Done::ok(out))
}

/// Parses a decimal number exactly, as a multiple of 10 to the power of `-places`. At most 30 digits are accepted.
fn scaled(word: &str, places: usize) -> Option<i128> {
    let (digits, exponent) = word.split_once(['e', 'E']).unwrap_or((word, "0"));
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let shift = u32::try_from(places - fraction.len()).ok()?.checked_add(exponent.parse().ok()?)?;
    let number: i128 = [whole, fraction].concat().parse().ok()?;
    number
        .checked_mul(10_i128.checked_pow(shift)?)
        .filter(|number| number.unsigned_abs() < 10_u128.pow(30))
}

pub(super) fn basename(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (paths, suffix) = match (invocation.words.as_slice(), invocation.value('s')) {
        ([], _) => return Err(invocation.fail("missing operand")),
        (paths, suffix) if suffix.is_some() || invocation.has('a') => (paths, suffix),
        ([_, _, extra, ..], _) => return Err(invocation.fail(format!("extra operand '{extra}'"))),
        (words, _) => (&words[..1], words.get(1).copied()),
    };
    let line = |path: &&str| {
        let name = path.trim_end_matches('/').rsplit('/').next().unwrap_or("");
        let bare = name.strip_suffix(suffix.unwrap_or("")).filter(|bare| !bare.is_empty());
        format!(
            "{}\n",
            if name.is_empty() && !path.is_empty() { "/" } else { bare.unwrap_or(name) }
        )
    };
    Ok(Done::ok(paths.iter().map(line).collect::<String>()))
}

pub(super) fn dirname(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    if invocation.words.is_empty() {
        return Err(invocation.fail("missing operand"));
    }
    let line = |path: &&str| {
        let parent = path.trim_end_matches('/').rsplit_once('/');
        match parent.map(|(parent, _)| parent.trim_end_matches('/')) {
            None if !path.starts_with('/') => ".\n".into(),
            None | Some("") => "/\n".into(),
            Some(parent) => format!("{parent}\n"),
        }
    };
    Ok(Done::ok(invocation.words.iter().map(line).collect::<String>()))
}
