//! `cut`, `tr`, `column`, `paste`, `base64`, `seq`, `basename` and `dirname`.

use std::ops::RangeInclusive;

use base::bytes;
use base::path::base_name;
use base::posix_regex::CLASSES;

use super::{Done, OUTPUT_BYTES_MAX, TOO_LARGE, TextToolCall, ended, per_line, unescape};
use crate::text::{count, zero_padded};

/// The length at which a `tr` set is truncated.
const LENGTH_MAX: usize = 100_000;

pub(super) fn cut(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let characters = invocation.value('c').or(invocation.value('b'));
    let Some(list) = characters.or(invocation.value('f')) else {
        return Err(invocation.fail("you must specify a list of bytes, characters, or fields"));
    };
    let Some(ranges) = list.split(',').map(range).collect::<Option<Vec<_>>>() else {
        return Err(invocation.fail(format!("invalid field value '{list}'")));
    };
    let is_complement = invocation.has_long("complement");
    let is_selected =
        |index: usize| ranges.iter().any(|range| range.contains(&(index + 1))) != is_complement;

    let delimiter = match invocation.value('d').unwrap_or("\t") {
        "" => "\0",
        delimiter if delimiter.chars().count() == 1 => delimiter,
        _ => return Err(invocation.fail("the delimiter must be a single character")),
    };
    let output_delimiter = invocation.long("output-delimiter").last().unwrap_or(delimiter);

    Ok(per_line(invocation.lines(|line| {
        if characters.is_some() {
            let selected = line.chars().enumerate().filter(|(index, _)| is_selected(*index));
            Some(selected.map(|(_, c)| c).collect())
        } else if line.contains(delimiter) {
            let selected =
                line.split(delimiter).enumerate().filter(|(index, _)| is_selected(*index));
            Some(selected.map(|(_, field)| field).collect::<Vec<_>>().join(output_delimiter))
        } else {
            (!invocation.has('s')).then(|| line.to_string())
        }
    })))
}

/// Parses a `cut` range such as `3`, `2-4`, `-4` or `2-`.
fn range(text: &str) -> Option<RangeInclusive<usize>> {
    let (from, to) = text.split_once('-').unwrap_or((text, text));
    let from = if from.is_empty() { 1 } else { count(from).filter(|n| *n > 0)? };
    let to = if to.is_empty() { usize::MAX } else { count(to)? };
    Some(from..=to)
}

pub(super) fn tr(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let deletes = invocation.has('d');
    let squeezes = invocation.has('s');
    let is_complement = invocation.has('c') || invocation.has('C');

    let Some(from) = invocation.words.first().map(|text| set(text)) else {
        return Err(invocation.fail("missing operand"));
    };
    let to = invocation.words.get(1).map(|text| set(text));
    if to.is_none() && !deletes && !squeezes {
        return Err(invocation.fail(format!("missing operand after '{}'", invocation.words[0])));
    }

    let text = (invocation.read)("-").unwrap_or_default();
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        // Every character of a complement is past the end of the second set, so it maps to the last one.
        let position = from.iter().rposition(|known| *known == c);
        let position =
            if is_complement { position.is_none().then_some(usize::MAX) } else { position };

        let translated = match (position, &to) {
            (Some(_), _) if deletes => continue,
            (Some(position), Some(to)) => to.get(position).or(to.last()).copied().unwrap_or(c),
            _ => c,
        };

        let is_squeezed =
            squeezes && to.as_ref().map_or(position.is_some(), |to| to.contains(&translated));
        if !(is_squeezed && out.ends_with(translated)) {
            out.push(translated);
        }
    }
    Ok(per_line(Done::ok(out)))
}

/// Expands the ranges, classes and escapes of a `tr` set.
fn set(text: &str) -> Vec<char> {
    let text: Vec<char> = unescape(text).chars().collect();
    let mut out = Vec::new();
    let mut at = 0;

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

pub(super) fn column(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (text, missing) = invocation.text(0);
    if !invocation.has('t') {
        return Ok(ended(text, missing));
    }

    let separators = invocation.value('s').unwrap_or(" \t");
    let keeps_empty = invocation.has('s');
    let mut rows: Vec<Vec<&str>> = Vec::new();
    for line in text.lines() {
        let cells = line.split(|c| separators.contains(c));
        rows.push(cells.filter(|cell| keeps_empty || !cell.is_empty()).collect());
    }

    let mut widths = vec![0; rows.iter().map(Vec::len).max().unwrap_or(0)];
    for row in &rows {
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = cell.chars().count().max(*width);
        }
    }

    let mut out = String::new();
    for row in &rows {
        let mut line = String::new();
        for (cell, width) in row.iter().zip(&widths) {
            line.extend([cell, " ".repeat(width + 2 - cell.chars().count()).as_str()]);
        }
        out.extend([line.trim_end(), "\n"]);
    }
    Ok(ended(out, missing))
}

pub(super) fn paste(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (texts, missing) = invocation.texts(0);
    let delimiters: Vec<char> = unescape(invocation.value('d').unwrap_or("\t")).chars().collect();

    let mut out = String::new();
    if invocation.has('s') {
        for (_, text) in &texts {
            push_row(&mut out, &text.lines().collect::<Vec<_>>(), &delimiters);
        }
        return Ok(ended(out, missing));
    }

    // Several `-` operands take turns to read stdin.
    let stdin_readers = texts.iter().filter(|(name, _)| *name == "-").count();
    let mut turn = 0;
    let mut columns: Vec<Vec<&str>> = Vec::new();
    for (name, text) in &texts {
        if *name == "-" {
            columns.push(text.lines().skip(turn).step_by(stdin_readers).collect());
            turn += 1;
        } else {
            columns.push(text.lines().collect());
        }
    }

    for row in 0..columns.iter().map(Vec::len).max().unwrap_or(0) {
        let cells: Vec<&str> =
            columns.iter().map(|column| column.get(row).copied().unwrap_or_default()).collect();
        push_row(&mut out, &cells, &delimiters);
    }
    Ok(ended(out, missing))
}

/// Appends a line of cells, using the delimiters in rotation.
fn push_row(out: &mut String, cells: &[&str], delimiters: &[char]) {
    let mut delimiters = delimiters.iter().cycle();
    for (index, cell) in cells.iter().enumerate() {
        if index > 0 {
            out.extend(delimiters.next());
        }
        out.push_str(cell);
    }
    out.push('\n');
}

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

pub(super) fn base64(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (text, missing) = invocation.text(0);
    if invocation.has('d') || invocation.has('D') {
        return Ok(match decode_base64(&text, invocation.has('i')) {
            Ok(decoded) => ended(bytes::text(&decoded), missing),
            Err(partial) => {
                Done { out: bytes::text(&partial), ..Done::fail("base64: invalid input\n", 1) }
            }
        });
    }

    let encoded = encode_base64(&bytes::bytes(&text));
    let width = invocation.number('w')?.unwrap_or(76);
    if width == 0 {
        return Ok(ended(encoded, missing));
    }

    let mut wrapped = String::new();
    for line in encoded.as_bytes().chunks(width) {
        wrapped.extend(line.iter().copied().map(char::from));
        wrapped.push('\n');
    }
    Ok(ended(wrapped, missing))
}

fn encode_base64(data: &[u8]) -> String {
    let mut encoded = String::new();
    for group in data.chunks(3) {
        let byte = |index: usize| u32::from(group.get(index).copied().unwrap_or(0));
        let bits = byte(0) << 16 | byte(1) << 8 | byte(2);

        for index in 0..4 {
            let digit = ALPHABET[(bits >> (18 - 6 * index)) as usize & 63];
            encoded.push(if index <= group.len() { char::from(digit) } else { '=' });
        }
    }
    encoded
}

/// Decodes Base64. The error holds the bytes before the first invalid character.
fn decode_base64(text: &str, ignores_garbage: bool) -> Result<Vec<u8>, Vec<u8>> {
    let mut decoded = Vec::new();
    let mut bits = 0_u32;
    let mut bit_count = 0;

    for digit in text.bytes().filter(|byte| !byte.is_ascii_whitespace() && *byte != b'=') {
        let value = match ALPHABET.iter().position(|known| *known == digit) {
            Some(value) => value as u32,
            None if ignores_garbage => continue,
            None => return Err(decoded),
        };

        bits = bits << 6 | value;
        bit_count += 6;
        if bit_count >= 8 {
            bit_count -= 8;
            decoded.push((bits >> bit_count) as u8);
        }
    }
    Ok(decoded)
}

pub(super) fn seq(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let sequence =
        Sequence::parse(&invocation.words).ok_or_else(|| invocation.fail("invalid number"))?;
    let Sequence { first, step, last, .. } = sequence;
    let length = ((last - first) * step.signum()).div_euclid(step.abs()) + 1;
    if length > OUTPUT_BYTES_MAX as i128 / 2 {
        return Err(invocation.fail(TOO_LARGE));
    }

    let widest = sequence.format(first).len().max(sequence.format(last).len());
    let width = if invocation.has('w') { widest } else { 0 };
    let separator = invocation.value('s').unwrap_or("\n");

    let mut out = String::new();
    for index in 0..length {
        let number = zero_padded(&sequence.format(first + index * step), width);
        out += &match invocation.value('f') {
            Some(format) => {
                super::format::printf(format, OUTPUT_BYTES_MAX, &mut |_| number.clone())
                    .ok_or_else(|| invocation.fail(TOO_LARGE))?
            }
            None => number,
        };

        out += if index + 1 < length { separator } else { "\n" };
        if out.len() > OUTPUT_BYTES_MAX {
            return Err(invocation.fail(TOO_LARGE));
        }
    }
    Ok(Done::ok(out))
}

/// The operands of `seq`, as fixed-point numbers so that steps add up exactly.
struct Sequence {
    first: i128,
    step: i128,
    last: i128,
    /// The number of decimal places.
    places: usize,
}

impl Sequence {
    fn parse(words: &[&str]) -> Option<Sequence> {
        let decimals = |word: &&str| word.split_once('.').map_or(0, |(_, fraction)| fraction.len());
        let places = words.iter().map(decimals).max().unwrap_or(0);
        let numbers: Vec<i128> =
            words.iter().map(|word| scaled(word, places)).collect::<Option<_>>()?;

        let unit = scaled("1", places)?;
        match numbers[..] {
            [last] => Some(Sequence { first: unit, step: unit, last, places }),
            [first, last] => Some(Sequence { first, step: unit, last, places }),
            [first, step, last] if step != 0 => Some(Sequence { first, step, last, places }),
            _ => None,
        }
    }

    fn format(&self, number: i128) -> String {
        let mut text = zero_padded(&number.to_string(), self.places + 1 + usize::from(number < 0));
        if self.places > 0 {
            text.insert(text.len() - self.places, '.');
        }
        text
    }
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

pub(super) fn basename(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (paths, suffix) = match (invocation.words.as_slice(), invocation.value('s')) {
        ([], _) => return Err(invocation.fail("missing operand")),
        (paths, suffix) if suffix.is_some() || invocation.has('a') => (paths, suffix),
        ([_, _, extra, ..], _) => return Err(invocation.fail(format!("extra operand '{extra}'"))),
        (words, _) => (&words[..1], words.get(1).copied()),
    };
    let line = |path: &&str| {
        let name = base_name(path.trim_end_matches('/'));
        let bare = name.strip_suffix(suffix.unwrap_or("")).filter(|bare| !bare.is_empty());
        format!(
            "{}\n",
            if name.is_empty() && !path.is_empty() { "/" } else { bare.unwrap_or(name) }
        )
    };
    Ok(Done::ok(paths.iter().map(line).collect::<String>()))
}

pub(super) fn dirname(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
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
