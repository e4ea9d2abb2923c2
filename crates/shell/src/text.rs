//! Glob patterns and shell arithmetic.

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
            let end = closing_bracket(p, i)?;
            let set = &p[i + 1..end];
            let not = matches!(set.first(), Some('!' | '^'));
            (in_set(&set[usize::from(not)..], c) != not).then_some(end + 1)
        }
        d => (*d == c).then_some(i + 1),
    }
}

/// Returns the index of the `]` that closes the bracket expression at `i`.
fn closing_bracket(p: &[char], i: usize) -> Option<usize> {
    let mut end = i + 2;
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
pub fn in_set(set: &[char], c: char) -> bool {
    let text: String = set.iter().collect();
    let classes: [(&str, fn(char) -> bool); 8] = [
        ("[:digit:]", |c| c.is_ascii_digit()),
        ("[:alpha:]", char::is_alphabetic),
        ("[:alnum:]", char::is_alphanumeric),
        ("[:upper:]", char::is_uppercase),
        ("[:lower:]", char::is_lowercase),
        ("[:space:]", char::is_whitespace),
        ("[:blank:]", |c| matches!(c, ' ' | '\t')),
        ("[:punct:]", |c| c.is_ascii_punctuation()),
    ];
    if classes.iter().any(|(name, is)| text.contains(name) && is(c)) {
        return true;
    }
    let range = |w: &[char]| w[1] == '-' && (w[0]..=w[2]).contains(&c);
    !text.starts_with("[:") && (set.contains(&c) || set.windows(3).any(range))
}

/// Escapes `text` so that it matches only itself as a glob pattern.
pub fn literal(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if "*?[]\\{,".contains(c) {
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

/// The variables that an arithmetic expression can read and write.
pub trait ArithmeticVariables {
    /// Returns a variable's value, or 0 if it is unset.
    fn get(&mut self, name: &str) -> i64;
    /// Sets a variable.
    fn set(&mut self, name: &str, value: i64);
}

/// Evaluates an arithmetic expression. Invalid parts evaluate to 0.
pub fn sum(text: &str, numbers: &mut dyn ArithmeticVariables) -> i64 {
    let mut calc = Evaluator { text: text.as_bytes(), at: 0, numbers, depth: 0 };
    let mut value = calc.level(0);
    while calc.eat(",") {
        value = calc.level(0);
    }
    value
}

struct Evaluator<'a> {
    text: &'a [u8],
    at: usize,
    numbers: &'a mut dyn ArithmeticVariables,
    depth: usize,
}

/// Binary operators and their precedence. An operator comes before any that is a prefix of it.
const OPS: &[(&str, u8)] = &[
    ("||", 1),
    ("&&", 2),
    ("==", 6),
    ("!=", 6),
    ("<=", 7),
    (">=", 7),
    ("<<", 8),
    (">>", 8),
    ("**", 11),
    ("|", 3),
    ("^", 4),
    ("&", 5),
    ("<", 7),
    (">", 7),
    ("+", 9),
    ("-", 9),
    ("*", 10),
    ("/", 10),
    ("%", 10),
];
const DEPTH_MAX: usize = 256;
/// The maximum nesting of array indexes, each of which is evaluated recursively.
const INDEX_DEPTH_MAX: usize = 8;
const ASSIGNS: &[&str] = &["+=", "-=", "*=", "/=", "%="];

impl Evaluator<'_> {
    fn space(&mut self) {
        while self.text.get(self.at).is_some_and(u8::is_ascii_whitespace) {
            self.at += 1;
        }
    }

    fn eat(&mut self, op: &str) -> bool {
        self.space();
        let fits = self.text[self.at..].starts_with(op.as_bytes());
        self.at += if fits { op.len() } else { 0 };
        fits
    }

    fn level(&mut self, floor: u8) -> i64 {
        self.depth += 1;
        let mut left = self.atom();
        loop {
            self.space();
            let rest = &self.text[self.at..];
            let Some((op, binds)) = OPS.iter().find(|(op, _)| rest.starts_with(op.as_bytes()))
            else {
                break;
            };
            if *binds <= floor {
                break;
            }
            self.at += op.len();
            let right = self.level(if *op == "**" { binds - 1 } else { *binds });
            left = apply(op, left, right);
        }
        if floor == 0 && self.eat("?") {
            let yes = self.level(0);
            self.eat(":");
            let no = self.level(0);
            left = if left != 0 { yes } else { no };
        }
        self.depth -= 1;
        left
    }

    /// Evaluates an operand. Nesting beyond [`DEPTH_MAX`] ends the expression.
    fn atom(&mut self) -> i64 {
        if self.depth > DEPTH_MAX {
            self.at = self.text.len();
            return 0;
        }
        self.depth += 1;
        let value = self.operand();
        self.depth -= 1;
        value
    }

    fn operand(&mut self) -> i64 {
        if self.eat("(") {
            let value = self.level(0);
            self.eat(")");
            return value;
        }
        for (op, by) in [("++", 1), ("--", -1)] {
            if self.eat(op) {
                let name = self.name();
                let value = self.numbers.get(&name).wrapping_add(by);
                self.numbers.set(&name, value);
                return value;
            }
        }
        if self.eat("-") {
            return self.atom().wrapping_neg();
        }
        if self.eat("+") {
            return self.atom();
        }
        if self.eat("!") {
            return i64::from(self.atom() == 0);
        }
        if self.eat("~") {
            return !self.atom();
        }
        let name = self.name();
        if name.is_empty() {
            return 0;
        }
        if name.starts_with(|c: char| c.is_ascii_digit()) {
            return number(&name);
        }
        self.assigned(&name)
    }

    /// Evaluates a variable, or an assignment to it such as `i++`, `n = 5` or `n += 2`.
    fn assigned(&mut self, name: &str) -> i64 {
        let old = self.numbers.get(name);
        for (op, by) in [("++", 1), ("--", -1)] {
            if self.eat(op) {
                self.numbers.set(name, old.wrapping_add(by));
                return old;
            }
        }
        let op = ASSIGNS.iter().find(|op| self.eat(op));
        let plain = op.is_none() && !self.text[self.at..].starts_with(b"==") && self.eat("=");
        if op.is_none() && !plain {
            return old;
        }
        let right = self.level(0);
        let value = op.map_or(right, |op| apply(&op[..1], old, right));
        self.numbers.set(name, value);
        value
    }

    /// Reads a variable name with an optional array index.
    fn name(&mut self) -> String {
        self.space();
        let start = self.at;
        let part = |c: &u8| c.is_ascii_alphanumeric() || matches!(c, b'_' | b'#');
        while self.text.get(self.at).is_some_and(part) {
            self.at += 1;
        }
        if self.at > start && self.text.get(self.at) == Some(&b'[') {
            while self.text.get(self.at).is_some_and(|c| *c != b']') {
                self.at += 1;
            }
            self.at = (self.at + 1).min(self.text.len());
        }
        let name = String::from_utf8_lossy(&self.text[start..self.at]);
        if name.matches('[').count() > INDEX_DEPTH_MAX { String::new() } else { name.into_owned() }
    }
}

/// Parses an integer literal: `12`, `0x1f`, `017` or `2#101`.
fn number(text: &str) -> i64 {
    let (base, digits) = match text.split_once('#') {
        Some((base, digits)) => (base.parse().unwrap_or(10_u32), digits),
        None if text.starts_with("0x") => (16, &text[2..]),
        None if text.starts_with('0') && text.len() > 1 => (8, &text[1..]),
        None => (10, text),
    };
    // As in bash, a literal that is too large wraps around.
    let base = base.clamp(2, 36);
    let push = |value: i64, c: char| {
        Some(value.wrapping_mul(base.into()).wrapping_add(c.to_digit(base)?.into()))
    };
    digits.chars().try_fold(0, push).unwrap_or(0)
}

fn apply(op: &str, left: i64, right: i64) -> i64 {
    match op {
        "||" => i64::from(left != 0 || right != 0),
        "&&" => i64::from(left != 0 && right != 0),
        "==" => i64::from(left == right),
        "!=" => i64::from(left != right),
        "<=" => i64::from(left <= right),
        ">=" => i64::from(left >= right),
        "<" => i64::from(left < right),
        ">" => i64::from(left > right),
        "<<" => left.wrapping_shl(right as u32),
        ">>" => left.wrapping_shr(right as u32),
        "|" => left | right,
        "^" => left ^ right,
        "&" => left & right,
        "+" => left.wrapping_add(right),
        "-" => left.wrapping_sub(right),
        "*" => left.wrapping_mul(right),
        "**" => left.wrapping_pow(right.clamp(0, u32::MAX.into()) as u32),
        "/" => {
            if right == 0 {
                0
            } else {
                left.wrapping_div(right)
            }
        }
        _ => left.checked_rem(right).unwrap_or(0),
    }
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

    struct Four(i64);

    impl ArithmeticVariables for Four {
        fn get(&mut self, name: &str) -> i64 {
            if name == "i" { self.0 } else { 0 }
        }

        fn set(&mut self, _: &str, value: i64) {
            self.0 = value;
        }
    }

    #[test]
    fn arithmetic_follows_precedence() {
        for (text, want) in [
            ("i + 2 * 3", 10),
            ("(i+2)*3 % 5", 3),
            ("1/0", 0),
            ("i >= 4 && !0", 1),
            ("i++ + i", 9),
            ("i += 3, i * 2", 14),
            ("i > 3 ? 10 - 2 - 1 : 0", 7),
            ("2 ** 3 ** 0 + 0x10", 18),
        ] {
            assert_eq!(sum(text, &mut Four(4)), want, "{text}");
        }
    }
}
