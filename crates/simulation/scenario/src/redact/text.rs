//! Finds credentials inside text: URLs, connection strings, scripts and configuration files.

use std::ops::Range;
use std::sync::LazyLock;

use regex_lite::Regex;

use super::names;

/// Syntaxes that identify a credential, which is in the last group. If a pattern has a group `name`,
/// that must be a credential's name. Matching is slow, so each pattern comes with substrings of
/// which a text must contain one.
const PATTERNS: &[(&[&str], &str)] = &[
    // A URL's password, which may have an unescaped `@`, `#` or `/`, but isn't a port and a path.
    (&["@"], r#"://[^\s:/"']*:((?:\d*[^\s\d/?,"'][^\s"'@]*|\d+)(?:@[^\s/?,;"'@]*)*)@"#),
    // A token in place of a URL's user, as in a Sentry DSN.
    (&["@"], r"(?:https?|nats|rediss?)://([\w.~%-]{12,})(?::|:x-oauth-basic)?@"),
    // The DSNs of Go's MySQL driver and of Oracle, and others without a scheme.
    (&["@tcp(", "@unix(", "@(", "@/"], r#"\w:([^\s"'/][^\s"':]*)@(?:tcp\(|unix\(|\(|/\w)"#),
    (&["jdbc:oracle"], r"jdbc:oracle:\w+:\w+/([^\s@]+)@"),
    (&["@"], r"^[\w.-]+:([^\s/:]+)@[\w.-]+(?::\d+(?:/|$)|/)"),
    (&["PRIVATE KEY"], r"(?s)-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----\s*(.*?)\s*(?:-----END|$)"),
    // A PEM private key in base64.
    (&["LS0tLS1CRUdJTi"], r"(LS0tLS1CRUdJTiB(?:QUklW|SU0EgUFJJ|FQyBQUklW|PUEVOU1NI)[\w+/=]+)"),
    (&["Bearer "], r"Bearer ([\w.~+/=-]{16,})"),
    (&["eyJ"], r"\b(eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*)"),
    // The tokens and webhook URLs of well-known services.
    (
        &["ghp_", "gho_", "ghs_", "_pat_", "glpat-"],
        r"\b((?:gh[pos]_|github_pat_|glpat-)[\w-]{16,})",
    ),
    (&["xox", "k_live_", "AIza", "hvs."], r"\b((?:xox[abp]-|[sr]k_live_|AIza|hvs\.)[\w-]{16,})"),
    (&["AKIA", "sk-"], r"\b(AKIA[A-Z0-9]{16}|sk-[\w-]*\w{24}[\w-]*)"),
    (&["hook"], r"(?:hooks\.slack\.com/\w+|\.com/api/webhooks|office\.com/webhookb2)/([\w/@-]+)"),
    // Password hashes, as in an htpasswd file.
    (&["$2", "$apr1$", "$6$"], r"(\$(?:2[aby]|apr1|6)\$[\w./$]{16,})"),
    (&["'"], r"(?i)\b(?:identified (?:with \w+ )?by|password) '([^'\n]+)'"),
    (&["login "], r"\blogin \S+ password (\S+)"),
    // Short flags, whose meaning depends on the program.
    (&[" -p"], r#"\b(?:mysql|mariadb)[a-z-]*(?: [^\n|;&]*?)? -p('[^']+'|"[^"]+"|[^\s;"']+)"#),
    (
        &[" -p "],
        r#"(?:^|[\s"']|bin/)(?:mongo(?:sh|dump|restore)?|sshpass|login)(?: [^\n|;&]*?)?? -p ('[^']+'|"[^"]+"|[^\s;"']+)"#,
    ),
    (&[" -a "], r#"\b(?:redis|valkey)-cli[^\n|;&]*? -a ('[^']+'|"[^"]+"|[^\s;"']+)"#),
    (
        &["curl", "etcdctl"],
        r#"\b(?:curl|etcdctl)[^\n|;&]*? (?:-u ?|--user[ =])["']?[^\s:]*:([^\s;"']+)"#,
    ),
    // A variable's default, as in `${DB_PASSWORD:-value}`.
    (&["${"], r"\$\{(?<name>[\w.]+):[-=]?([^\s}?+=-][^\s}]*)\}"),
    // A name and a value in separate fields of YAML, JSON or XML.
    (
        &["value"],
        r#"\b(?:name|key)"?[:=] *["']?(?<name>[\w.-]+)["']?,?\s*"?value"?[:=] *('[^'\n]*'|"[^"\n]*"|[^\s,}]+)"#,
    ),
    (&["<value>"], r"<name>(?<name>[\w.-]+)</name>\s*<value>([^<]+)"),
];

/// How far the end of a value is searched for, which bounds the work on very long lines.
const VALUE_BYTES_MAX: usize = 16 * 1024;
const QUOTES: [char; 2] = ['"', '\''];
const BLANKS: [char; 2] = [' ', '\t'];

/// Returns the byte ranges of the credentials in a text. They may overlap.
pub(super) fn find(text: &str) -> Vec<Range<usize>> {
    [find_by_syntax(text), find_by_name(text)].concat()
}

/// Returns the byte ranges of the credentials that [`PATTERNS`] match.
pub(super) fn find_by_syntax(text: &str) -> Vec<Range<usize>> {
    static REGEXES: LazyLock<Vec<Regex>> = LazyLock::new(|| {
        let regexes = PATTERNS.iter().map(|(_, pattern)| Regex::new(pattern));
        regexes.collect::<Result<_, _>>().expect("the patterns are valid")
    });

    let mut ranges = Vec::new();
    for (index, (hints, _)) in PATTERNS.iter().enumerate() {
        if !hints.iter().any(|hint| text.contains(hint)) {
            continue;
        }

        for groups in REGEXES[index].captures_iter(text) {
            let Some(group) = groups.get(groups.len() - 1) else { continue };
            let value = group.as_str().trim_matches(QUOTES);
            let is_credential = match groups.name("name") {
                Some(name) => names::is_credential(name.as_str(), value),
                None => !value.is_empty() && !names::is_reference(value),
            };
            if is_credential {
                ranges.push(range_in(text, value));
            }
        }
    }
    ranges
}

/// Returns the position of `slice`, which must be borrowed from `text`.
pub(super) fn range_in(text: &str, slice: &str) -> Range<usize> {
    let start = slice.as_ptr().addr() - text.as_ptr().addr();
    start..start + slice.len()
}

/// Removes an HTTP authentication scheme from the start of a value.
pub(super) fn without_scheme(value: &str) -> &str {
    let schemes = ["Bearer", "Basic", "Token", "ApiKey"];
    match value.split_once(' ') {
        Some((word, rest)) if schemes.iter().any(|scheme| scheme.eq_ignore_ascii_case(word)) => {
            rest
        }
        _ => value,
    }
}

pub(super) fn is_name_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '_' | '.' | '-')
}

/// Finds the values that are assigned to names such as `password`.
fn find_by_name(text: &str) -> Vec<Range<usize>> {
    let mut ranges: Vec<Range<usize>> = Vec::new();
    for line in text.lines() {
        let mut open_quote = None;
        for piece in line.split_inclusive(|c| !is_name_character(c)) {
            let name = piece.trim_end_matches(|c| !is_name_character(c));
            let is_covered =
                ranges.last().is_some_and(|last| range_in(text, name).start < last.end);
            if name.len() > 1 && !is_covered && names::suggests_credential(name) {
                let position = range_in(line, name);
                let limit = line.floor_char_boundary(position.end + VALUE_BYTES_MAX);
                let mention = Mention {
                    before: &line[..position.start],
                    name,
                    after: &line[position.end..limit],
                    following_lines: &text[range_in(text, line).end..],
                    open_quote,
                };
                let value = mention.value().filter(|value| names::is_credential(name, value));
                ranges.extend(value.map(|value| range_in(text, value)));
            }

            match piece.chars().next_back().filter(|last| QUOTES.contains(last)) {
                quote if open_quote.is_none() => open_quote = quote,
                quote if quote == open_quote => open_quote = None,
                _ => {}
            }
        }
    }
    ranges
}

/// A credential's name in a line of unknown format.
struct Mention<'a> {
    before: &'a str,
    name: &'a str,
    after: &'a str,
    following_lines: &'a str,
    /// The quote of the string that contains the name.
    open_quote: Option<char>,
}

impl<'a> Mention<'a> {
    /// Returns the value that the line assigns to the name, if any.
    fn value(&self) -> Option<&'a str> {
        if self.before.ends_with('$') || self.before.ends_with("${") {
            return None;
        }
        if self.before.ends_with('<') {
            return Some(self.after.strip_prefix('>')?.split_once("</")?.0.trim());
        }

        let rest = self.after_separator()?.trim_start_matches(BLANKS);
        if matches!(rest.trim_end(), "|" | "|-" | "|+" | ">" | ">-") {
            return Some(self.block_scalar());
        }

        // In `echo "Password: "`, the quote ends a string instead of starting one.
        if !self.is_quoted() && self.open_quote.is_some_and(|quote| rest.starts_with(quote)) {
            return None;
        }
        match quoted(rest) {
            Some(value) => Some(without_scheme(value)),
            None => self.unquoted(without_scheme(rest)),
        }
    }

    fn is_quoted(&self) -> bool {
        self.before.ends_with(QUOTES) && self.after.trim_start_matches('\\').starts_with(QUOTES)
    }

    fn starts_line(&self) -> bool {
        self.before.trim_end_matches([' ', '\t', '-', '#']).is_empty()
    }

    /// Skips the `=`, `:` or other separator. Returns `None` if the name isn't assigned to.
    fn after_separator(&self) -> Option<&'a str> {
        let after = match self.is_quoted() {
            true => self.after.trim_start_matches(['\\', '"', '\'', ']']),
            false => self.after,
        };
        let rest = after.trim_start_matches(BLANKS);
        let is_flag = self.name.starts_with('-');

        if let Some(value) = ["=>", ":=", "="].iter().find_map(|sign| rest.strip_prefix(sign)) {
            // A shell's `PASSWORD= command` assigns nothing.
            let is_empty = after.starts_with("= ") && !self.name.contains(char::is_lowercase);
            return (!is_empty && !value.starts_with(['=', '~'])).then_some(value);
        }
        if let Some(value) = rest.strip_prefix(':') {
            // Without a space, this is usually a host and a port, or an image and a tag.
            let is_header = self.name == "Authorization" || self.name.starts_with("X-");
            return (value.starts_with(BLANKS) || self.is_quoted() || is_header).then_some(value);
        }
        if let Some(value) = rest.strip_prefix(',').filter(|_| self.is_quoted()) {
            // A list of arguments, or a call such as PHP's `define('DB_PASSWORD', 'value')`.
            let is_call = self.before.trim_end_matches(['"', '\'', ' ']).ends_with('(');
            let argument = quoted(value.trim_start())?;
            return (is_call || is_flag && !argument.starts_with('-')).then_some(value);
        }

        // Only a space follows: a flag, or a directive such as Redis's `requirepass value`.
        let is_single = !rest.trim_end().contains(' ') || rest.starts_with(QUOTES);
        let is_directive = is_single && (self.starts_line() || self.before.ends_with("_header "));
        let has_operand =
            after.starts_with(BLANKS) && !rest.starts_with(['-', '|', '&', '<', '>', '\\']);
        (has_operand && (is_flag || is_directive)).then_some(rest)
    }

    /// Returns the value at the start of `rest`, which has no quotes to delimit it.
    fn unquoted(&self, rest: &'a str) -> Option<&'a str> {
        if self.before.ends_with(';') && rest.starts_with('{') && !names::is_reference(rest) {
            // ODBC quotes with braces.
            return Some(rest[1..].split_once('}')?.0);
        }
        if rest.starts_with(['{', '[']) || rest.starts_with("# ") || is_expression(rest) {
            return None;
        }

        let is_shell_word = self.name.starts_with('-')
            || self.after.starts_with('=')
                && (!self.name.contains(char::is_lowercase) || rest.contains('='));
        let allows_spaces = self.before.ends_with(';') || self.starts_line() && !is_shell_word;
        let is_in_braces = !self.starts_line() && !self.after.starts_with('=');

        let end = rest.char_indices().find(|&(index, character)| {
            let tail = &rest[index + character.len_utf8()..];
            match character {
                ' ' | '\t' => !allows_spaces || tail.starts_with('#') || rest.starts_with('$'),
                ',' | '}' | ']' if is_in_braces => true,
                // These can be part of a password, unless another setting follows.
                ';' | '&' | ',' => {
                    let next = tail.trim_start_matches(|c| is_name_character(c) || c == ' ');
                    tail.is_empty() || tail.starts_with([' ', '&']) || next.starts_with('=')
                }
                ')' => self.before.contains("$("),
                '\\' => self.open_quote.is_some(),
                _ => Some(character) == self.open_quote,
            }
        });
        Some(rest[..end.map_or(rest.len(), |(index, _)| index)].trim_end())
    }

    /// Returns the following lines that are indented further than the name, as in YAML.
    fn block_scalar(&self) -> &'a str {
        let lines = self.following_lines.split_inclusive('\n').take_while(|line| {
            let content = line.trim_start();
            content.is_empty() || line.len() - content.len() > self.before.len()
        });
        self.following_lines[..lines.map(str::len).sum()].trim()
    }
}

/// Returns the contents of the string literal at the start of a text.
fn quoted(text: &str) -> Option<&str> {
    let quote = ["\"", "'", "\\\""].into_iter().find(|quote| text.starts_with(quote))?;
    let rest = &text[quote.len()..];
    let mut candidates = rest.match_indices(quote).map(|(end, _)| &rest[..end]);
    candidates.find(|value| (value.len() - value.trim_end_matches('\\').len()).is_multiple_of(2))
}

/// Returns whether a text starts with program code that gets a value, such as `getenv("PASSWORD")`.
fn is_expression(text: &str) -> bool {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_alphabetic() || c == '.' || c == '_');
    let openings = ["()", "(\"", "('", "[\"", "['"];
    text.starts_with("process.env.") || openings.iter().any(|opening| rest.starts_with(opening))
}
