//! `sort` and `uniq`.

use std::cmp::Ordering;

use super::{Done, TextToolCall, ended};

/// A sort key and its options.
#[derive(Clone, Default)]
struct Key {
    /// The first and last field, counted from 1. A last field of 0 means the end of the line.
    fields: (usize, usize),
    /// The first and last character of those fields, counted from 1. 0 means the whole field.
    characters: (usize, usize),
    skips_blanks: bool,
    numbers: bool,
    sizes: bool,
    versions: bool,
    fold: bool,
    reverse: bool,
}

pub(super) fn sort(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (texts, missing) = invocation.texts(0);
    let lines: Vec<&str> = texts.iter().flat_map(|(_, text)| text.split_terminator('\n')).collect();
    let keys = keys(invocation)?;

    // Extract each line's keys once, instead of in every comparison.
    let separator = invocation.value('t').and_then(|text| text.chars().next());
    let parts_of = |line| keys.iter().map(|key| key.part(line, separator)).collect();
    let parts: Vec<Vec<&str>> = lines.iter().copied().map(parts_of).collect();
    let by_keys = |a: usize, b: usize| {
        let orders = keys
            .iter()
            .enumerate()
            .map(|(index, key)| key.compare(parts[a][index], parts[b][index]));
        orders.fold(Ordering::Equal, Ordering::then)
    };

    // As a last resort, whole lines are compared.
    let is_stable = invocation.has('u') || invocation.has('s');
    let is_reversed = invocation.has('r');
    let mut order: Vec<usize> = (0..lines.len()).collect();
    base::sort::by(&mut order, |&a, &b| match by_keys(a, b) {
        Ordering::Equal if is_stable => Ordering::Equal,
        Ordering::Equal if is_reversed => lines[b].cmp(lines[a]),
        Ordering::Equal => lines[a].cmp(lines[b]),
        unequal => unequal,
    });

    if invocation.has('c') {
        return match (1..order.len()).find(|index| order[*index] != *index) {
            Some(index) => {
                Err(invocation.fail(format!("-:{}: disorder: {}", index + 1, lines[index])))
            }
            None => Ok(Done::ok("")),
        };
    }
    if invocation.has('u') {
        order.dedup_by(|a, b| by_keys(*a, *b).is_eq());
    }

    let out: String = order.iter().flat_map(|index| [lines[*index], "\n"]).collect();
    match invocation.value('o') {
        Some(file) => Ok(Done { files: vec![(file.into(), out)], ..ended(String::new(), missing) }),
        None => Ok(ended(out, missing)),
    }
}

/// Returns the keys of the `-k` options, or one key for the whole line.
fn keys(invocation: &TextToolCall<'_>) -> Result<Vec<Key>, Done> {
    let letters: String = invocation.flags.iter().map(|(letter, _)| letter).collect();
    let defaults = Key::with_options(&letters);
    if !invocation.has('k') {
        return Ok(vec![defaults]);
    }

    let invalid = |spec| {
        invocation
            .fail(format!("invalid number at field start: invalid count at start of '{spec}'"))
    };
    invocation.values('k').map(|spec| key(spec, &defaults).ok_or_else(|| invalid(spec))).collect()
}

/// Parses a `-k` value such as `2`, `2,3`, `4.1nr` or `5hr,5`.
fn key(spec: &str, defaults: &Key) -> Option<Key> {
    let (from, to) = spec.split_once(',').unwrap_or((spec, ""));
    let field = |text: &str| {
        let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
        crate::text::count(&text[..digits])
    };

    let letters: String = spec.chars().filter(char::is_ascii_alphabetic).collect();
    let base = if letters.is_empty() { defaults.clone() } else { Key::with_options(&letters) };
    let fields = (field(from).filter(|n| *n > 0)?, if to.is_empty() { 0 } else { field(to)? });
    let character = |text: &str| text.split_once('.').map_or(Some(0), |(_, rest)| field(rest));
    Some(Key { fields, characters: (character(from)?, character(to)?), ..base })
}

/// Returns the part of a line that a key's fields cover.
fn part(line: &str, (from, to): (usize, usize), separator: Option<char>) -> &str {
    if from == 0 {
        return line;
    }

    // The end offset of each field.
    let mut ends = Vec::new();
    match separator {
        Some(mark) => ends.extend(line.match_indices(mark).map(|(at, _)| at)),
        None => {
            let mut before = ' ';
            for (at, c) in line.char_indices() {
                if c.is_whitespace() && !before.is_whitespace() {
                    ends.push(at);
                }
                before = c;
            }
        }
    }
    ends.push(line.len());

    let skip = separator.map_or(0, char::len_utf8);
    let start = if from == 1 { 0 } else { ends.get(from - 2).map_or(line.len(), |at| at + skip) };
    let end = if to == 0 { line.len() } else { ends.get(to - 1).copied().unwrap_or(line.len()) };
    line.get(start.min(line.len())..end.max(start).min(line.len())).unwrap_or("")
}

impl Key {
    /// Returns a key for the whole line, with options such as `nr`.
    fn with_options(letters: &str) -> Key {
        let has = |letter| letters.contains(letter);
        Key {
            skips_blanks: has('b'),
            numbers: has('n') || has('g'),
            sizes: has('h'),
            versions: has('V'),
            fold: has('f'),
            reverse: has('r'),
            ..Key::default()
        }
    }

    /// Returns the part of a line that the key covers.
    fn part<'a>(&self, line: &'a str, separator: Option<char>) -> &'a str {
        let trim = |text: &'a str| if self.skips_blanks { text.trim_start() } else { text };
        let offset =
            |text: &str, count| text.char_indices().nth(count).map_or(text.len(), |(at, _)| at);

        let mut text = trim(part(line, self.fields, separator));
        if self.characters.1 > 0 {
            let last = trim(part(line, (self.fields.1, self.fields.1), separator));
            let dropped = last.len() - offset(last, self.characters.1);
            text = text.get(..text.len().saturating_sub(dropped)).unwrap_or_default();
        }
        &text[offset(text, self.characters.0.saturating_sub(1))..]
    }

    fn compare(&self, a: &str, b: &str) -> Ordering {
        let order = if self.sizes || self.numbers {
            number(a, self.sizes).total_cmp(&number(b, self.sizes))
        } else if self.versions {
            natural(a, b)
        } else if self.fold {
            a.to_uppercase().cmp(&b.to_uppercase())
        } else {
            a.cmp(b)
        };
        if self.reverse { order.reverse() } else { order }
    }
}

/// Parses the number at the start of `text`. With `sizes`, applies a suffix such as `K` or `Mi`.
fn number(text: &str, sizes: bool) -> f64 {
    let text = text.trim_start();
    let length = text
        .char_indices()
        .find(|(at, c)| !(c.is_ascii_digit() || *c == '.' || (*at == 0 && *c == '-')))
        .map_or(text.len(), |(at, _)| at);
    let value: f64 = text[..length].trim_end_matches('.').parse().unwrap_or(0.0);
    let suffix = text[length..].chars().next().filter(|_| sizes);
    let power = suffix.and_then(|c| "KMGTPE".find(c.to_ascii_uppercase()));
    // Adding 0.0 turns -0.0 into 0.0, so that the two sort as equal.
    value * power.map_or(1.0, |power| 1024_f64.powi(power as i32 + 1)) + 0.0
}

/// Compares strings in natural order, treating runs of digits as numbers. This is a total order.
pub fn natural(a: &str, b: &str) -> Ordering {
    let mut a = a.as_bytes();
    let mut b = b.as_bytes();

    while let (Some(a_first), Some(b_first)) = (a.first(), b.first()) {
        let is_number = a_first.is_ascii_digit() && b_first.is_ascii_digit();
        let token_length = |text: &[u8]| {
            if is_number { text.iter().take_while(|c| c.is_ascii_digit()).count() } else { 1 }
        };
        let (a_token, a_rest) = a.split_at(token_length(a));
        let (b_token, b_rest) = b.split_at(token_length(b));

        let order = if is_number { compare_digits(a_token, b_token) } else { a_first.cmp(b_first) };
        if order.is_ne() {
            return order;
        }
        a = a_rest;
        b = b_rest;
    }

    a.len().cmp(&b.len())
}

/// Compares numbers of any length. Of two equal ones, that with fewer leading zeros comes first.
fn compare_digits(a: &[u8], b: &[u8]) -> Ordering {
    let zeros = |digits: &[u8]| digits.iter().take_while(|digit| **digit == b'0').count();
    let a_value = &a[zeros(a)..];
    let b_value = &b[zeros(b)..];
    a_value.len().cmp(&b_value.len()).then(a_value.cmp(b_value)).then(a.len().cmp(&b.len()))
}

/// Adjacent lines that `uniq` considers equal.
struct Group<'a> {
    first_line: &'a str,
    key: String,
    count: usize,
}

pub(super) fn uniq(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let skipped_fields = invocation.number('f')?.unwrap_or(0);
    let chars_max = invocation.number('w')?.unwrap_or(usize::MAX);
    let (text, missing) = invocation.text(0);

    let mut groups: Vec<Group<'_>> = Vec::new();
    for line in text.lines() {
        let rest = if skipped_fields == 0 {
            line
        } else {
            part(line, (skipped_fields.saturating_add(1), 0), None)
        };
        let key: String = rest.chars().take(chars_max).collect();
        let key = if invocation.has('i') { key.to_lowercase() } else { key };

        match groups.last_mut().filter(|group| group.key == key) {
            Some(group) => group.count += 1,
            None => groups.push(Group { first_line: line, key, count: 1 }),
        }
    }

    let mut out = String::new();
    for Group { first_line, count, .. } in groups {
        if invocation.has('d') && count < 2 || invocation.has('u') && count > 1 {
            continue;
        }
        if invocation.has('c') {
            out += &format!("{count:7} ");
        }
        out.extend([first_line, "\n"]);
    }
    Ok(ended(out, missing))
}
