//! Glob patterns, and helpers for numbers in text.

/// The maximum size of an expanded word or command line.
pub(crate) const EXPANSION_BYTES_MAX: usize = 64 << 20;

/// Parses a count. One that is too large saturates, so that the result doesn't depend on the pointer width.
pub(crate) fn count(text: &str) -> Option<usize> {
    let digits = text.strip_prefix('+').unwrap_or(text);
    let valid = !digits.is_empty() && digits.bytes().all(|c| c.is_ascii_digit());
    valid.then(|| digits.parse().unwrap_or(usize::MAX))
}

/// Pads a number with zeros after its sign. Unlike `format!`, this accepts any width.
pub(crate) fn zero_padded(number: &str, width: usize) -> String {
    let (sign, digits) = number.split_at(usize::from(number.starts_with('-')));
    [sign, &"0".repeat(width.saturating_sub(number.len())), digits].concat()
}

/// Returns whether `text` matches a glob pattern with `*`, `?` and `[…]`. A backslash escapes the
/// next character.
pub fn fits(pattern: &str, text: &str) -> bool {
    let (p, t): (Vec<char>, Vec<char>) = (pattern.chars().collect(), text.chars().collect());
    let (mut i, mut j, mut star) = (0, 0, None);
    while j < t.len() {
        if p.get(i) == Some(&'*') {
            star = Some((i, j));
            i += 1;
            continue;
        }
        if let Some(next) = one(&p, i, t[j]) {
            i = next;
            j += 1;
            continue;
        }
        let Some((si, sj)) = star else { return false };
        star = Some((si, sj + 1));
        i = si + 1;
        j = sj + 1;
    }
    p[i..].iter().all(|c| *c == '*')
}

fn one(p: &[char], i: usize, c: char) -> Option<usize> {
    match p.get(i)? {
        '?' => Some(i + 1),
        '\\' if i + 1 < p.len() => (p[i + 1] == c).then_some(i + 2),
        '[' => {
            let Some(end) = closing_bracket(p, i) else { return (c == '[').then_some(i + 1) };
            let set = &p[i + 1..end];
            let not = matches!(set.first(), Some('!' | '^'));
            (in_set(&set[usize::from(not)..], c) != not).then_some(end + 1)
        }
        d => (*d == c).then_some(i + 1),
    }
}

/// Returns the index of the `]` that closes the bracket expression at `i`.
fn closing_bracket(p: &[char], i: usize) -> Option<usize> {
    let mut end = i + 2 + usize::from(matches!(p.get(i + 1), Some('!' | '^')));
    // A character class such as `[:digit:]` has its own closing bracket.
    while *p.get(end)? != ']' || p[end - 1] == ':' && p[i + 1..end - 1].contains(&':') {
        end += 1;
    }
    Some(end)
}

/// A glob pattern that is matched against the start or the end of a text, in one pass.
struct Anchored {
    pattern: Vec<char>,
    /// The index of each element of the pattern, in matching order.
    elements: Vec<usize>,
}

/// The result of [`Anchored::scan`].
struct Scan {
    /// The length of the match in bytes.
    length: Option<usize>,
    /// Whether a `*` was reached. If that gives no match, no later start in the text does either.
    reached_star: bool,
}

impl Anchored {
    fn new(pattern: &str, from_end: bool) -> Anchored {
        let pattern: Vec<char> = pattern.chars().collect();
        let (mut elements, mut at) = (Vec::new(), 0);
        while let Some(c) = pattern.get(at) {
            elements.push(at);
            at = 1 + match c {
                '\\' => at + 1,
                '[' => closing_bracket(&pattern, at).unwrap_or(at),
                _ => at,
            };
        }
        if from_end {
            elements.reverse();
        }
        Anchored { pattern, elements }
    }

    /// Finds the shortest or longest match at the start of `text`.
    fn scan(&self, mut text: impl Iterator<Item = char>, longest: bool) -> Scan {
        let is_star =
            |state: usize| self.elements.get(state).is_some_and(|at| self.pattern[*at] == '*');
        let mut scan = Scan { length: None, reached_star: false };
        // Each state is a number of matched elements. The states are in ascending order.
        let (mut states, mut length) = (vec![0], 0);
        while !states.is_empty() {
            while let Some(star) =
                states.iter().position(|state| is_star(*state) && !states.contains(&(state + 1)))
            {
                // A `*` can match anything that an earlier state can.
                let state = states[star];
                states.splice(..=star, [state, state + 1]);
                scan.reached_star = true;
            }
            if states.last() == Some(&self.elements.len()) {
                scan.length = Some(length);
                if !longest {
                    break;
                }
            }
            let Some(c) = text.next() else { break };
            length += c.len_utf8();
            states.retain_mut(|state| {
                if is_star(*state) {
                    return true;
                }
                let element = self.elements.get(*state);
                *state += 1;
                element.is_some_and(|at| one(&self.pattern, *at, c).is_some())
            });
            states.dedup();
        }
        scan
    }
}

/// Returns whether `c` matches the inside of a bracket expression: ranges, classes or single
/// characters.
pub fn in_set(mut set: &[char], c: char) -> bool {
    loop {
        let class_end =
            set.starts_with(&['[', ':']).then(|| set.iter().position(|c| *c == ']')).flatten();
        let (is_in, length) = match (set, class_end) {
            ([], _) => return false,
            (_, Some(end)) => {
                let name: String = set[2..end].iter().collect();
                let class = crate::regex::CLASSES
                    .iter()
                    .find(|(known, _)| name.strip_suffix(':') == Some(known));
                (
                    class.is_some_and(|(_, ranges)| {
                        ranges.iter().any(|(from, to)| (from..=to).contains(&&c))
                    }),
                    end + 1,
                )
            }
            (['\\', escaped, ..], _) => (*escaped == c, 2),
            ([from, '-', to, ..], _) => ((from..=to).contains(&&c), 3),
            ([single, ..], _) => (*single == c, 1),
        };
        if is_in {
            return true;
        }
        set = &set[length..];
    }
}

/// Escapes `text` so that it matches only itself as a glob pattern.
pub fn literal(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if "*?[]\\".contains(c) {
            out.push('\\');
        }
        out.push(c);
    }
    out
}

/// Removes the escapes from a glob pattern.
pub fn unquoted(pattern: &str) -> String {
    let mut out = String::with_capacity(pattern.len());
    let mut chars = pattern.chars();
    while let Some(c) = chars.next() {
        out.push(if c == '\\' { chars.next().unwrap_or(c) } else { c });
    }
    out
}

/// Returns whether a pattern has an unescaped wildcard.
pub fn has_wildcard(pattern: &str) -> bool {
    let mut chars = pattern.chars();
    while let Some(c) = chars.next() {
        match c {
            '\\' => drop(chars.next()),
            '*' | '?' => return true,
            '[' if chars.as_str().contains(']') => return true,
            _ => {}
        }
    }
    false
}

/// Implements `${name#pattern}` and related forms. `op` is `#` or `H` for the shortest or longest
/// prefix, `%` or `P` for the shortest or longest suffix.
pub fn strip(value: &str, op: char, pattern: &str) -> String {
    let (from_end, longest) = (matches!(op, '%' | 'P'), matches!(op, 'H' | 'P'));
    let pattern = Anchored::new(pattern, from_end);
    if from_end {
        value[..value.len() - pattern.scan(value.chars().rev(), longest).length.unwrap_or(0)].into()
    } else {
        value[pattern.scan(value.chars(), longest).length.unwrap_or(0)..].into()
    }
}

/// Implements `${name/pattern/other}` with longest matches. `op` is `/` for the first match, `G`
/// for all, `B` for a prefix, `E` for a suffix.
pub fn replace(value: &str, op: char, pattern: &str, other: &str) -> String {
    let pattern = Anchored::new(pattern, op == 'E');
    if op == 'E' {
        let length = pattern.scan(value.chars().rev(), true).length;
        return length
            .map_or(value.into(), |length| [&value[..value.len() - length], other].concat());
    }
    if op == 'B' {
        let length = pattern.scan(value.chars(), true).length;
        return length.map_or(value.into(), |length| [other, &value[length..]].concat());
    }
    let (mut out, mut rest) = (String::new(), value);
    while let Some(c) = rest.chars().next().filter(|_| out.len() <= EXPANSION_BYTES_MAX) {
        let scan = pattern.scan(rest.chars(), true);
        match scan.length.filter(|length| *length > 0) {
            Some(length) => {
                out.push_str(other);
                rest = &rest[length..];
                if op != 'G' {
                    break;
                }
            }
            None if scan.reached_star => break,
            None => {
                out.push(c);
                rest = &rest[c.len_utf8()..];
            }
        }
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_glob_patterns() {
        for (pattern, text, want) in [
            ("*.html", "index.html", true),
            ("a*b*c", "aXbYbZc", true),
            ("[a-c]?", "bz", true),
            ("[!a]", "a", false),
            ("*", "", true),
            ("web-0", "web-1", false),
            ("\\*", "x", false),
            ("[[:digit:]]*", "7up", true),
        ] {
            assert_eq!(fits(pattern, text), want, "{pattern} {text}");
        }
    }

    #[test]
    fn parts_are_stripped_and_replaced() {
        assert_eq!(strip("web-12", 'H', "*-"), "12");
        assert_eq!(strip("a/b/c", '#', "*/"), "b/c");
        assert_eq!(strip("a/b/c", '%', "/*"), "a/b");
        assert_eq!(strip("a/b/c", 'P', "/*"), "a");
        assert_eq!(replace("a-b-c", '/', "-", "+"), "a+b-c");
        assert_eq!(replace("a-b-c", 'G', "-", ""), "abc");
        assert_eq!(replace("a-b-c", 'E', "-c", "!"), "a-b!");
    }

    #[test]
    fn stripping_agrees_with_whole_matches() {
        let mut rng = base::Rng::stream(1, "globs");
        let mut draw = |parts: &[&str], most: u64| -> String {
            (0..rng.below(most)).map(|_| parts[rng.below(parts.len() as u64) as usize]).collect()
        };
        for _ in 0..5_000 {
            let pattern = draw(&["a", "b", "*", "*", "?", "[!a]", "\\*"], 6);
            let text = draw(&["a", "b", "*"], 8);
            let heads = || (0..=text.len()).filter(|at| fits(&pattern, &text[..*at]));
            let tails = || (0..=text.len()).filter(|at| fits(&pattern, &text[*at..]));
            for (op, want) in [
                ('#', &text[heads().min().unwrap_or(0)..]),
                ('H', &text[heads().max().unwrap_or(0)..]),
                ('%', &text[..tails().max().unwrap_or(text.len())]),
                ('P', &text[..tails().min().unwrap_or(text.len())]),
            ] {
                assert_eq!(strip(&text, op, &pattern), want, "{text} {op} {pattern}");
            }
        }
    }
}
