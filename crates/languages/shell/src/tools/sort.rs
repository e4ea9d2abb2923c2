//! `sort` and `uniq`.

use std::cmp::Ordering;

use super::{Done, Invocation, ended};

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

pub(super) fn sort(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (texts, missing) = invocation.texts(0);
    let defaults =
        Key::default().with(&invocation.flags.iter().map(|(flag, _)| *flag).collect::<String>());
    let mut keys = Vec::new();
    for (_, spec) in invocation.flags.iter().filter(|(flag, _)| *flag == 'k') {
        let Some(key) = key(spec, &defaults) else {
            return Err(invocation.fail(format!(
                "invalid number at field start: invalid count at start of '{spec}'"
            )));
        };
        keys.push(key);
    }
    if keys.is_empty() {
        keys.push(defaults.clone());
    }
    let separator = invocation.value('t').and_then(|text| text.chars().next());
    let mut lines: Vec<&str> =
        texts.iter().flat_map(|(_, text)| text.split_terminator('\n')).collect();
    let parts: Vec<Vec<&str>> = lines
        .iter()
        .map(|line| keys.iter().map(|key| key.part(line, separator)).collect())
        .collect();
    let by_keys = |a: usize, b: usize| {
        let orders = keys.iter().enumerate().map(|(i, key)| key.compare(parts[a][i], parts[b][i]));
        orders.fold(Ordering::Equal, Ordering::then)
    };
    let (unique, stable) = (invocation.has('u'), invocation.has('s'));
    let last = |a: &str, b: &str| if defaults.reverse { b.cmp(a) } else { a.cmp(b) };
    let mut order: Vec<usize> = (0..lines.len()).collect();
    base::sort::by(&mut order, |a, b| {
        let order = by_keys(*a, *b);
        if unique || stable { order } else { order.then_with(|| last(lines[*a], lines[*b])) }
    });
    if invocation.has('c') {
        let wrong = (1..order.len()).find(|i| order[*i] != *i);
        return match wrong {
            Some(at) => Err(invocation.fail(format!("-:{}: disorder: {}", at + 1, lines[at]))),
            None => Ok(Done::ok("")),
        };
    }
    if unique {
        order.dedup_by(|a, b| by_keys(*a, *b) == Ordering::Equal);
    }
    lines = order.into_iter().map(|at| lines[at]).collect();
    let out: String = lines.iter().map(|line| format!("{line}\n")).collect();
    match invocation.value('o') {
        Some(file) => Ok(Done { files: vec![(file.into(), out)], ..ended(String::new(), missing) }),
        None => Ok(ended(out, missing)),
    }
}

/// Parses a `-k` value such as `2`, `2,3`, `4.1nr` or `5hr,5`.
fn key(spec: &str, defaults: &Key) -> Option<Key> {
    let (from, to) = spec.split_once(',').unwrap_or((spec, ""));
    let field = |text: &str| {
        let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
        crate::text::count(&text[..digits])
    };
    let letters: String = spec.chars().filter(char::is_ascii_alphabetic).collect();
    let base = if letters.is_empty() { defaults.clone() } else { Key::default().with(&letters) };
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
    fn with(mut self, letters: &str) -> Key {
        let has = |letter| letters.contains(letter);
        self.numbers = has('n') || has('g');
        (self.sizes, self.versions, self.fold) = (has('h'), has('V'), has('f'));
        (self.reverse, self.skips_blanks) = (has('r'), has('b'));
        self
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
    let long = text
        .char_indices()
        .find(|(at, c)| !(c.is_ascii_digit() || *c == '.' || (*at == 0 && *c == '-')))
        .map_or(text.len(), |(at, _)| at);
    let value: f64 = text[..long].trim_end_matches('.').parse().unwrap_or(0.0);
    let suffix = text[long..].chars().next().filter(|_| sizes);
    let power = suffix.and_then(|c| "KMGTPE".find(c.to_ascii_uppercase()));
    // Adding 0.0 turns -0.0 into 0.0, so that the two sort as equal.
    value * power.map_or(1.0, |power| 1024_f64.powi(power as i32 + 1)) + 0.0
}

/// Compares strings in natural order, treating runs of digits as numbers. This is a total order.
pub fn natural(a: &str, b: &str) -> Ordering {
    let (mut a, mut b) = (a.as_bytes(), b.as_bytes());
    loop {
        let (Some(x), Some(y)) = (a.first(), b.first()) else { return a.len().cmp(&b.len()) };
        if x.is_ascii_digit() && y.is_ascii_digit() {
            let run = |t: &[u8]| t.iter().take_while(|c| c.is_ascii_digit()).count();
            let (m, n) = (run(a), run(b));
            let bare = |t: &[u8]| t.iter().take_while(|c| **c == b'0').count();
            let (p, q) = (&a[bare(&a[..m])..m], &b[bare(&b[..n])..n]);
            match p.len().cmp(&q.len()).then(p.cmp(q)).then(m.cmp(&n)) {
                Ordering::Equal => (a, b) = (&a[m..], &b[n..]),
                unequal => return unequal,
            }
        } else if x != y {
            return x.cmp(y);
        } else {
            (a, b) = (&a[1..], &b[1..]);
        }
    }
}

pub(super) fn uniq(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (skip, most) =
        (invocation.number('f')?.unwrap_or(0), invocation.number('w')?.unwrap_or(usize::MAX));
    let (text, missing) = invocation.text(0);
    let key = |line: &str| {
        let rest = if skip == 0 { line } else { part(line, (skip.saturating_add(1), 0), None) };
        let rest: String = rest.chars().take(most).collect();
        if invocation.has('i') { rest.to_lowercase() } else { rest }
    };
    let mut groups: Vec<(&str, String, usize)> = Vec::new();
    for line in text.lines() {
        let key = key(line);
        match groups.last_mut().filter(|(_, known, _)| *known == key) {
            Some((_, _, count)) => *count += 1,
            None => groups.push((line, key, 1)),
        }
    }
    let wanted =
        |count: usize| !(invocation.has('d') && count < 2 || invocation.has('u') && count > 1);
    let row = |(line, _, count): &(&str, String, usize)| match invocation.has('c') {
        true => format!("{count:7} {line}\n"),
        false => format!("{line}\n"),
    };
    Ok(ended(groups.iter().filter(|group| wanted(group.2)).map(row).collect(), missing))
}
