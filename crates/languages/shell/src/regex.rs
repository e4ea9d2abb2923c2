//! POSIX regular expressions for grep, sed, awk, expr and `[[ =~ ]]`, translated for the `regex-lite` crate.
//!
//! Known deviations:
//! - The first alternative that matches wins, not the longest one.
//! - Backreferences, lookaround, `\K` and Unicode classes are rejected with an error.
//! - `\w` and `\b` only know ASCII letters.

use regex_lite::RegexBuilder;

/// A compiled pattern.
#[derive(Clone, Debug)]
pub struct Regex(regex_lite::Regex);

/// The byte ranges of a match and its capture groups. `None` for a group that didn't participate.
pub type Found = Vec<Option<(usize, usize)>>;

/// The maximum size of a compiled pattern.
const COMPILED_BYTES_MAX: usize = 256 << 10;
/// The maximum number of groups. Matching needs memory for every group in every state.
const GROUPS_MAX: usize = 200;
const TOO_BIG: &str = "Regular expression too big";

type Chars<'a> = std::str::Chars<'a>;

impl Regex {
    /// Compiles an extended regular expression (ERE), as `grep -E` does. Errors use GNU grep's wording.
    pub fn new(pattern: &str, ignore_case: bool) -> Result<Regex, String> {
        Regex::build(&translate(pattern, false, ignore_case)?, ignore_case)
    }

    /// Compiles a basic regular expression (BRE), in which `(){}+?|` are operators only after a backslash.
    pub fn basic(pattern: &str, ignore_case: bool) -> Result<Regex, String> {
        Regex::build(&translate(pattern, true, ignore_case)?, ignore_case)
    }

    /// Translates a BRE or ERE to the syntax of [`Regex::build`].
    pub(crate) fn translate(
        pattern: &str,
        basic: bool,
        ignore_case: bool,
    ) -> Result<String, String> {
        translate(pattern, basic, ignore_case)
    }

    /// Compiles a pattern in the syntax of `regex-lite`.
    pub(crate) fn build(pattern: &str, ignore_case: bool) -> Result<Regex, String> {
        let mut builder = RegexBuilder::new(pattern);
        builder
            .case_insensitive(ignore_case)
            .dot_matches_new_line(true)
            .size_limit(COMPILED_BYTES_MAX);
        builder.build().map(Regex).map_err(|error| match error.to_string() {
            why if why.contains("limit") || why.contains("nesting") => TOO_BIG.into(),
            why if why.contains("range") && why.contains("class") => "Invalid range end".into(),
            why => why,
        })
    }

    /// Returns the first match.
    pub fn find(&self, text: &str) -> Option<Found> {
        self.find_from(text, 0)
    }

    /// Returns the first match that starts at or after byte `from`.
    pub fn find_from(&self, text: &str, from: usize) -> Option<Found> {
        self.0.captures_at(text, from).map(spans)
    }

    /// Returns all non-overlapping matches.
    pub fn find_all(&self, text: &str) -> impl Iterator<Item = Found> {
        self.0.captures_iter(text).map(spans)
    }

    /// Returns the name of each group, starting with the whole match.
    pub fn group_names(&self) -> impl Iterator<Item = Option<&str>> {
        self.0.capture_names()
    }

    /// Returns whether the pattern matches anywhere in `text`.
    pub fn is_match(&self, text: &str) -> bool {
        self.0.is_match(text)
    }

    /// Replaces match number `first` (from 1), and with `all` every later one. Returns `None` if there is no such match.
    pub fn replace(
        &self,
        text: &str,
        first: usize,
        all: bool,
        mut with: impl FnMut(&Found) -> String,
    ) -> Option<String> {
        let (mut out, mut done) = (String::new(), None);
        let matches = self.find_all(text).skip(first.saturating_sub(1));
        for found in matches.take(if all { usize::MAX } else { 1 }) {
            let (start, end) = found[0].unwrap_or_default();
            out += &text[done.replace(end).unwrap_or(0)..start];
            out += &with(&found);
        }
        done.map(|done| out + &text[done..])
    }
}

fn spans(captures: regex_lite::Captures<'_>) -> Found {
    captures.iter().map(|group| group.map(|group| (group.start(), group.end()))).collect()
}

/// Translates a BRE or ERE, with the common GNU and Perl extensions, to `regex-lite` syntax.
fn translate(pattern: &str, basic: bool, ignore_case: bool) -> Result<String, String> {
    let (mut out, mut chars) = (String::new(), pattern.chars());
    // At the start of a branch there is nothing to repeat, so `*` is a literal.
    let (mut at_start, mut depth, mut groups) = (true, 0_usize, 0);
    while let Some(mut c) = chars.next() {
        let escaped = c == '\\';
        if escaped {
            c = chars.next().ok_or("Trailing backslash")?;
        }
        let special = escaped == (basic && "(){}+?|".contains(c));
        let rest = chars.as_str();
        let was_at_start = std::mem::replace(&mut at_start, special && matches!(c, '(' | '|'));
        match c {
            '(' if special => {
                (depth, groups) = (depth + 1, groups + 1);
                out.push('(');
                if !basic && rest.starts_with('?') {
                    if ["?=", "?!", "?<=", "?<!"].iter().any(|start| rest.starts_with(start)) {
                        return Err(
                            "lookahead and lookbehind are not supported in the simulator".into()
                        );
                    }
                    out.extend(chars.next());
                }
            }
            ')' if special => {
                depth = depth.checked_sub(1).ok_or("Unmatched ) or \\)")?;
                out.push(')');
            }
            '[' if special => bracket(&mut chars, ignore_case, &mut out)?,
            '{' if special
                && !was_at_start
                && rest.starts_with(|c: char| c.is_ascii_digit() || c == ',') =>
            {
                let (counts, after) =
                    rest.split_once(if basic { "\\}" } else { "}" }).ok_or("Unmatched { or \\{")?;
                if counts.contains(|c: char| !c.is_ascii_digit() && c != ',') {
                    return Err("Invalid content of \\{\\}".into());
                }
                out += &format!("{{{}{counts}}}", if counts.starts_with(',') { "0" } else { "" });
                chars = after.chars();
            }
            '*' | '+' | '?' if special && !was_at_start => out.push(c),
            '^' if special && (!basic || was_at_start) => {
                out.push('^');
                at_start = basic;
            }
            '$' if special
                && (!basic
                    || rest.is_empty()
                    || rest.starts_with("\\)")
                    || rest.starts_with("\\|")) =>
            {
                out.push('$');
            }
            '.' | '|' if special => out.push(c),
            '1'..='9' if escaped => {
                return Err("backreferences in patterns are not supported in the simulator".into());
            }
            'K' | 'p' | 'P' if escaped => {
                return Err(format!("\\{c} is not supported in the simulator"));
            }
            'x' if escaped
                && rest
                    .get(..2)
                    .is_some_and(|code| code.bytes().all(|c| c.is_ascii_hexdigit())) =>
            {
                out.extend(['\\', c].into_iter().chain(chars.by_ref().take(2)));
            }
            c if escaped && "bB<>dDsSwWnrt".contains(c) => out.extend(['\\', c]),
            c if ignore_case && !c.is_ascii() => out += &format!("[{}]", both_cases(c)),
            c => literal(c, &mut out),
        }
    }
    match depth {
        _ if groups > GROUPS_MAX => Err(TOO_BIG.into()),
        0 => Ok(out),
        _ => Err("Unmatched ( or \\(".into()),
    }
}

/// Translates a bracket expression. `chars` starts after the `[`.
fn bracket(chars: &mut Chars<'_>, ignore_case: bool, out: &mut String) -> Result<(), String> {
    out.push('[');
    if chars.as_str().starts_with('^') {
        out.extend(chars.next());
    }
    let (start, mut can_start_range) = (out.len(), false);
    loop {
        let c = chars.next().ok_or("Unmatched [, [^, [:, [., or [=")?;
        let rest = chars.as_str();
        let after_character = std::mem::replace(&mut can_start_range, false);
        match c {
            ']' if out.len() > start => break,
            '[' if rest.starts_with(':') => {
                let known =
                    |(name, _): &(&str, &str)| CLASSES.iter().any(|(known, _)| known == name);
                let (name, after) = rest[1..]
                    .split_once(":]")
                    .filter(known)
                    .ok_or("Invalid character class name")?;
                *out += &format!("[:{name}:]");
                *chars = after.chars();
            }
            '-' if after_character && !rest.starts_with(']') => out.push('-'),
            '\\' if rest.starts_with(['d', 's', 'w', 'n', 't', 'r']) => {
                out.push('\\');
                out.extend(chars.next());
            }
            c => {
                // In POSIX, `[\]` is complete, so `\]` is an escape only if another `]` closes the expression.
                let closes = rest.strip_prefix(']').is_some_and(|rest| !rest.contains(']'));
                let escapes =
                    c == '\\' && !closes && rest.starts_with(['\\', ']', '-', '[', '^', '.']);
                let c = if escapes { chars.next().unwrap_or(c) } else { c };
                can_start_range = !out.ends_with('-') || out.ends_with("\\-");
                literal(c, out);
                if ignore_case && !c.is_ascii() && !rest.starts_with('-') {
                    *out += &both_cases(c);
                }
            }
        }
    }
    out.push(']');
    Ok(())
}

fn literal(c: char, out: &mut String) {
    *out += &regex_lite::escape(c.encode_utf8(&mut [0; 4]));
}

/// Returns a character in both cases, because `regex-lite` only folds ASCII.
fn both_cases(c: char) -> String {
    let single = |text: String| if text.chars().count() == 1 { text } else { String::new() };
    format!("{c}{}{}", single(c.to_lowercase().collect()), single(c.to_uppercase().collect()))
}

type Ranges = &'static [(char, char)];

const DIGITS: Ranges = &[('0', '9')];
const SPACES: Ranges = &[(' ', ' '), ('\t', '\r')];

/// The POSIX character classes, such as `[:digit:]`.
pub(crate) const CLASSES: &[(&str, Ranges)] = &[
    ("alnum", &[('0', '9'), ('A', 'Z'), ('a', 'z')]),
    ("alpha", &[('A', 'Z'), ('a', 'z')]),
    ("blank", &[(' ', ' '), ('\t', '\t')]),
    ("cntrl", &[('\0', '\u{1f}'), ('\u{7f}', '\u{7f}')]),
    ("digit", DIGITS),
    ("graph", &[('!', '~')]),
    ("lower", &[('a', 'z')]),
    ("print", &[(' ', '~')]),
    ("punct", &[('!', '/'), (':', '@'), ('[', '`'), ('{', '~')]),
    ("space", SPACES),
    ("upper", &[('A', 'Z')]),
    ("xdigit", &[('0', '9'), ('A', 'F'), ('a', 'f')]),
];

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the first match and its groups, joined by `|`. An unmatched group is `-`.
    fn check(pattern: &str, text: &str, want: &str) {
        let regex = Regex::new(pattern, false).expect("the pattern is valid");
        let show = |found: Found| {
            let group = |g: &Option<(usize, usize)>| g.map_or("-", |(from, to)| &text[from..to]);
            found.iter().map(group).collect::<Vec<_>>().join("|")
        };
        assert_eq!(regex.find(text).map(show).as_deref().unwrap_or("none"), want, "{pattern}");
    }

    #[test]
    fn finds_the_leftmost_match() {
        check("h.*o", "oh hello you", "h hello yo");
        check("h.*?o", "oh hello you", "h hello");
        check("a|bc+", "xbccc", "bccc");
        check("^b", "ab", "none");
        check("b$", "ab", "b");
        check("", "ab", "");
    }

    #[test]
    fn captures_groups() {
        check("-([0-9]+)$", "shop-web-37", "-37|37");
        check("(a)|(b)", "b", "b|-|b");
        check("(?:ab)+(c)", "ababc", "ababc|c");
    }

    #[test]
    fn supports_counted_repetition() {
        check("^[a-z]{2,3}$", "abcd", "none");
        check("x{2}", "axxx", "xx");
        check("(ab){1,}", "zabab", "abab|ab");
        check("(a*)*b", "aaab", "aaab|aaa");
    }

    #[test]
    fn supports_bracket_expressions() {
        check("[[:digit:]]+", "ab12", "12");
        check(r"[^\s,]+", " ,ab c", "ab");
        check(r"\d+\.\d", "v1.36.2", "1.3");
        check("[]x-]+", "a-]x", "-]x");
        check(r"\bweb\b", "webs web", "web");
    }

    #[test]
    fn basic_syntax_escapes_operators() {
        let regex = Regex::basic(r"\(a+\)\{2\}", false).expect("the pattern is valid");
        assert!(regex.is_match("a+a+") && !regex.is_match("aaaa"));
    }

    #[test]
    fn replaces_one_or_all() {
        let regex = Regex::new("o", false).expect("the pattern is valid");
        assert_eq!(regex.replace("foo boo", 1, true, |_| "0".into()).as_deref(), Some("f00 b00"));
        assert_eq!(regex.replace("foo boo", 3, false, |_| "0".into()).as_deref(), Some("foo b0o"));
        assert_eq!(regex.replace("bar", 1, true, |_| "0".into()), None);
        let empty = Regex::new("x*", false).expect("the pattern is valid");
        assert_eq!(empty.replace("ab", 1, true, |_| "-".into()).as_deref(), Some("-a-b-"));
    }

    #[test]
    fn pathological_patterns_are_bounded() {
        let text = "a".repeat(5_000);
        check("(a+)+(a+)+(a+)+$x", &text, "none");
        assert!(Regex::new(&format!("{}a", "(".repeat(500)), false).is_err());
        assert!(Regex::new("((a{99}){99}){99}", false).is_err());
        assert!(Regex::new("a{1", false).is_err() && Regex::new("[a", false).is_err());
    }

    #[test]
    fn translates_posix_literals() {
        check("*a{b}", "*a{b}", "*a{b}");
        check("[[a&&]+", "x[&a", "[&a");
        check(r"a{,2}\/\<b", "aaa/b", "aa/b");
        assert!(Regex::new("über", true).is_ok_and(|regex| regex.is_match("ÜBER")));
        assert!(
            Regex::basic("^*a", false)
                .is_ok_and(|regex| regex.is_match("*a") && !regex.is_match("a"))
        );
    }

    #[test]
    fn unsupported_syntax_is_an_error() {
        for pattern in [r"(a)\1", "a(?=b)", "(?<!a)b", r"a\Kb", r"\p{L}"] {
            assert!(
                Regex::new(pattern, false).is_err_and(|why| why.contains("not supported")),
                "{pattern}"
            );
        }
    }
}
