//! bash's history expansion: `!!`, `!$`, `!n`, `!prefix`, `^old^new` and their relatives.
//!
//! Known deviations:
//! - Only the first line and its backslash continuations are expanded, so never a here-document.
//! - Of the modifiers, only `:h`, `:t`, `:r`, `:e`, `:s` and `:gs` exist, and `&` is plain text.
//! - A `!` before an operator, as in `"<h1>Hi!</h1>"`, is plain text. bash rejects the line.
//! - Typographic quotes protect a `!` as ASCII ones do, because the terminal corrects them later.
//! - There is no `!#` or `%`.

use std::fmt;

use super::command_at;

const OPERATORS: [char; 7] = [';', '&', '|', '<', '>', '(', ')'];

/// Why a line can't be expanded, with the part of it that is at fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExpansionError {
    /// The history has no such command.
    Event(String),
    /// The command has no such word.
    Word(String),
    /// The text to replace doesn't occur.
    Substitution(String),
    /// The modifier is unknown.
    Modifier(String),
}

impl fmt::Display for ExpansionError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::Event(text) => write!(f, "bash: {text}: event not found"),
            Self::Word(text) => write!(f, "bash: {text}: bad word specifier"),
            Self::Substitution(text) => write!(f, "bash: {text}: substitution failed"),
            Self::Modifier(text) => write!(f, "bash: {text}: unrecognized history modifier"),
        }
    }
}

/// Returns whether a line refers to an earlier command.
pub fn needs_history(line: &str) -> bool {
    expand(line, &[], 1).is_err()
}

/// Replaces a line's references to `history`, whose oldest command has the number `first_number`.
pub fn expand(
    line: &str,
    history: &[String],
    first_number: usize,
) -> Result<String, ExpansionError> {
    if line.starts_with('^') {
        return expand(&format!("!!:s{line}"), history, first_number);
    }

    let mut expanded = String::new();
    let mut quoting = Quoting::default();
    let mut rest = line;
    while let Some(character) = rest.chars().next() {
        let before = consumed(line, rest);
        let starts_word = before.is_empty() || before.ends_with(is_delimiter);
        let is_comment = character == '#' && starts_word && quoting.is_plain();
        if is_comment || (character == '\n' && !quoting.is_escaped) {
            break;
        }

        rest = &rest[character.len_utf8()..];
        if character == '!' && !quoting.is_literal() && is_reference(before, rest) {
            let command = take_event(&mut rest, history, first_number)?;
            let selected = take_words(&mut rest, command)?;
            expanded += &take_modifiers(&mut rest, selected)?;
        } else {
            quoting.advance(before, character);
            expanded.push(character);
        }
    }
    Ok(expanded + rest)
}

/// Splits a command into words and operators. Quotes stay.
pub fn words(command: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut quoting = Quoting::default();
    let mut start = 0;

    for (offset, character) in command.char_indices() {
        let word = &command[start..offset];
        if quoting.is_plain() && !continues_word(word, character) {
            words.push(word);
            start = offset;
        }
        quoting.advance(word, character);
    }

    words.push(&command[start..]);
    words.retain(|word| !word.trim().is_empty());
    words
}

fn continues_word(word: &str, next: char) -> bool {
    let operator = word.trim_start_matches(|c: char| c.is_ascii_digit());
    match (operator, next) {
        ("", '<' | '>') | ("<" | ">", '&' | '(') | ("&", '>') | (">&" | "<&", '0'..='9') => true,
        ("<" | "<<" | ">" | "&" | "|" | ";", _) => operator.starts_with(next),
        _ if operator.starts_with(is_delimiter) => false,
        _ => !is_delimiter(next) || (next == '(' && word.ends_with('$')),
    }
}

fn is_delimiter(character: char) -> bool {
    character.is_ascii_whitespace() || OPERATORS.contains(&character)
}

/// The quotes and substitutions that are open at some point of a line.
#[derive(Default)]
struct Quoting {
    /// The characters that close them, innermost last.
    closers: Vec<char>,
    is_escaped: bool,
}

impl Quoting {
    fn is_plain(&self) -> bool {
        self.closers.is_empty() && !self.is_escaped
    }

    fn is_literal(&self) -> bool {
        self.is_escaped || matches!(self.closers.last(), Some('\'' | '’'))
    }

    fn advance(&mut self, before: &str, character: char) {
        match (self.closers.last(), character) {
            _ if self.is_escaped => self.is_escaped = false,
            (Some(closer), _) if *closer == character => {
                self.closers.pop();
            }
            (Some('\'' | '’'), _) | (Some('"'), '\'' | '‘' | '‚') => {}
            (_, '\\') => self.is_escaped = true,
            (_, '\'' | '"' | '`') => self.closers.push(character),
            (_, '‘' | '‚') => self.closers.push('’'),
            (Some(')'), '(') => self.closers.push(')'),
            (_, '(') if before.ends_with(['$', '<', '>']) => self.closers.push(')'),
            _ => {}
        }
    }
}

/// Returns whether a `!` between these texts is more than negation, `$!`, `${!name}` or `[!a]`.
fn is_reference(before: &str, after: &str) -> bool {
    let is_shell_syntax = before.ends_with('$')
        || (before.ends_with("${") && after.contains('}'))
        || (before.ends_with('[') && after.contains(']'));
    !is_shell_syntax
        && after.starts_with(|c: char| !is_delimiter(c) && !"=\"“”«»\u{a0}".contains(c))
}

fn take_event<'a>(
    rest: &mut &str,
    history: &'a [String],
    first_number: usize,
) -> Result<&'a str, ExpansionError> {
    let start = *rest;
    let mut commands = history.iter().map(String::as_str);

    let command = if take(rest, "!") || rest.starts_with(['$', '^', '*', ':']) {
        commands.next_back()
    } else if take(rest, "-") {
        take_number(rest).and_then(|age| command_at(history, age))
    } else if let Some(number) = take_number(rest) {
        number.checked_sub(first_number).and_then(|index| commands.nth(index))
    } else if take(rest, "?") {
        let part = take_delimited(rest, '?');
        commands.rfind(|command| command.contains(&part))
    } else {
        let prefix = take_until(rest, |c| is_delimiter(c) || ":^$*-\"".contains(c));
        commands.rfind(|command| command.starts_with(prefix))
    };
    command.ok_or_else(|| ExpansionError::Event(format!("!{}", consumed(start, rest))))
}

/// Applies a word designator such as `$` or `:2-3`, if there is one.
fn take_words(rest: &mut &str, command: &str) -> Result<String, ExpansionError> {
    const SIGNS: [char; 4] = ['^', '$', '*', '-'];

    let start = *rest;
    match rest.strip_prefix(':') {
        Some(after) if after.starts_with(|c: char| c.is_ascii_digit() || SIGNS.contains(&c)) => {
            *rest = after
        }
        _ if rest.starts_with(SIGNS) => {}
        _ => return Ok(command.into()),
    }

    let words = words(command);
    let last = words.len().saturating_sub(1);
    let selected = if take(rest, "*") {
        words.get(1..)
    } else if take(rest, "$") {
        words.get(last..)
    } else {
        let first = if take(rest, "^") { 1 } else { take_number(rest).unwrap_or(0) };
        let end = if take(rest, "*") || take(rest, "-$") {
            last
        } else if take(rest, "-") {
            take_number(rest).unwrap_or(last.saturating_sub(1))
        } else {
            first
        };
        words.get(first..=end)
    };
    Ok(selected.ok_or_else(|| ExpansionError::Word(consumed(start, rest).into()))?.join(" "))
}

fn take_modifiers(rest: &mut &str, mut text: String) -> Result<String, ExpansionError> {
    loop {
        let start = *rest;
        if !take(rest, ":") {
            return Ok(text);
        }

        let count = if take(rest, "g") { usize::MAX } else { 1 };
        text = match take_character(rest) {
            Some('h') => text[..text.rfind('/').unwrap_or(text.len())].into(),
            Some('t') => text[text.rfind('/').map_or(0, |slash| slash + 1)..].into(),
            Some('r') => text[..text.rfind('.').unwrap_or(text.len())].into(),
            Some('e') => text[text.rfind('.').unwrap_or(0)..].into(),
            Some('s') => {
                let delimiter = take_character(rest).unwrap_or('/');
                let old = take_delimited(rest, delimiter);
                let new = take_delimited(rest, delimiter);
                if old.is_empty() || !text.contains(&old) {
                    return Err(ExpansionError::Substitution(consumed(start, rest).into()));
                }
                text.replacen(&old, &new, count)
            }
            other => return Err(ExpansionError::Modifier(other.into_iter().collect())),
        };
    }
}

/// Returns the part of `start` that precedes its tail `rest`.
fn consumed<'a>(start: &'a str, rest: &str) -> &'a str {
    &start[..start.len() - rest.len()]
}

fn take(rest: &mut &str, prefix: &str) -> bool {
    let Some(after) = rest.strip_prefix(prefix) else { return false };
    *rest = after;
    true
}

fn take_character(rest: &mut &str) -> Option<char> {
    let character = rest.chars().next().filter(|c| *c != '\n')?;
    *rest = &rest[character.len_utf8()..];
    Some(character)
}

fn take_until<'a>(rest: &mut &'a str, is_end: fn(char) -> bool) -> &'a str {
    let (taken, after) = rest.split_at(rest.find(is_end).unwrap_or(rest.len()));
    *rest = after;
    taken
}

fn take_number(rest: &mut &str) -> Option<usize> {
    let digits = take_until(rest, |c| !c.is_ascii_digit());
    (!digits.is_empty()).then(|| digits.parse().unwrap_or(usize::MAX))
}

/// Takes text up to an unescaped `delimiter`, which is optional at the end of the line.
fn take_delimited(rest: &mut &str, delimiter: char) -> String {
    let mut text = String::new();
    while let Some(character) = take_character(rest).filter(|c| *c != delimiter) {
        if character == '\\' && rest.starts_with(delimiter) {
            text.extend(take_character(rest));
        } else {
            text.push(character);
        }
    }
    text
}
