//! `grep`, `egrep` and `fgrep`.
//!
//! Known deviations:
//! - With `-P`, a lookbehind must start the pattern and a lookahead must end it, and neither can be negative.

mod backreferences;

use base::path::base_name;
use base::posix_regex::{self, Found, Regex, Syntax};
use base::{ToolError, glob};

use self::backreferences::Matcher;
use super::{Done, TextToolCall};

pub(super) const OPTIONS: &str = "i=ignore-case y v=invert-match c=count n=line-number q=quiet q=silent \
    o=only-matching E=extended-regexp P=perl-regexp F=fixed-strings G=basic-regexp w=word-regexp x=line-regexp \
    l=files-with-matches L=files-without-match h=no-filename H=with-filename s=no-messages m:=max-count \
    A:=after-context B:=before-context C:=context e:=regexp f:=file r=recursive R a=text I #C \
    --include: --exclude: --exclude-dir: --no-group-separator --color? --colour? --line-buffered";

/// The names of the empty groups that mark where the reported match starts and ends.
const START: &str = "_start";
const END: &str = "_end";

/// A compiled pattern.
struct Pattern {
    regex: Regex,
    /// The matcher for a pattern with backreferences, whose `regex` only names the groups.
    matcher: Option<Matcher>,
}

impl Pattern {
    fn find_from(&self, line: &str, from: usize) -> Option<Found> {
        match &self.matcher {
            Some(matcher) => matcher.find_from(line, from),
            None => self.regex.find_from(line, from),
        }
    }

    fn is_match(&self, line: &str) -> bool {
        if self.matcher.is_some() {
            self.find_from(line, 0).is_some()
        } else {
            self.regex.is_match(line)
        }
    }
}

/// A search and its output so far.
struct Search<'a> {
    invocation: &'a TextToolCall<'a>,
    patterns: Vec<Pattern>,
    count_max: usize,
    before: usize,
    after: usize,
    /// Whether each line starts with its file's name.
    is_titled: bool,
    /// Whether a group of lines has been printed.
    has_group: bool,
    out: String,
}

pub(super) fn grep(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (patterns, first_file) = patterns(invocation)?;
    let patterns =
        patterns.iter().map(|pattern| compile(invocation, pattern)).collect::<Result<_, _>>()?;
    let operands = &invocation.words[first_file..];
    let (files, has_directory) = files(invocation, operands);
    let mut search = Search::new(invocation, patterns, has_directory || operands.len() > 1)?;

    let mut has_match = false;
    let mut errors = String::new();
    for name in &files {
        let title = if name == "-" { "(standard input)" } else { name };
        match (invocation.read)(name) {
            Some(text) => has_match |= search.file(title, &text),
            None => errors += &invocation.unreadable(name),
        }
    }

    for matcher in search.patterns.iter().filter_map(|pattern| pattern.matcher.as_ref()) {
        matcher.check_limits().map_err(failure)?;
    }

    let status = match (has_match, errors.is_empty()) {
        (true, true) => 0,
        (true, false) if invocation.has('q') => 0,
        (false, true) => 1,
        (_, false) => 2,
    };
    Ok(Done {
        out: search.out,
        err: if invocation.has('s') { String::new() } else { errors },
        status,
        is_per_line: files.len() == 1 && !"cmnqlLABC".chars().any(|letter| invocation.has(letter)),
        ..Done::default()
    })
}

/// Returns the patterns, and the index of the first operand that is a file.
fn patterns(invocation: &TextToolCall<'_>) -> Result<(Vec<String>, usize), Done> {
    let mut texts: Vec<&str> = invocation.values('e').collect();
    let from = usize::from(texts.is_empty() && !invocation.has('f'));
    if from == 1 {
        let usage = || Done::fail("Usage: grep [OPTION]... PATTERNS [FILE]...\n", 2);
        texts.push(invocation.words.first().ok_or_else(usage)?);
    }

    let mut patterns: Vec<String> =
        texts.iter().flat_map(|text| text.split('\n')).map(String::from).collect();
    for file in invocation.values('f') {
        patterns.extend(invocation.load(file)?.split_terminator('\n').map(String::from));
    }
    Ok((patterns, from))
}

/// Returns the files to search, and whether any of them was found in a directory.
fn files(invocation: &TextToolCall<'_>, operands: &[&str]) -> (Vec<String>, bool) {
    let is_recursive = invocation.has('r') || invocation.has('R');
    let default = [if is_recursive { "" } else { "-" }];
    let matches =
        |option, name: &str| invocation.long(option).any(|pattern| glob::matches(pattern, name));

    let mut files = Vec::new();
    let mut has_directory = false;
    for operand in if operands.is_empty() { &default } else { operands } {
        let Some(mut found) = is_recursive.then(|| invocation.context.walk(operand)).flatten()
        else {
            files.push(operand.to_string());
            continue;
        };

        has_directory = true;
        found.retain(|path| {
            let mut directories = path[operand.len()..].rsplit('/').skip(1);
            !directories.any(|name| matches("exclude-dir", name))
        });
        files.extend(found);
    }

    files.retain(|path| {
        let name = base_name(path);
        let is_included = !invocation.has_long("include") || matches("include", name);
        path == "-" || is_included && !matches("exclude", name)
    });
    (files, has_directory)
}

impl<'a> Search<'a> {
    /// Searches one file, and returns whether it has a selected line.
    fn new(
        invocation: &'a TextToolCall<'a>,
        patterns: Vec<Pattern>,
        has_several_files: bool,
    ) -> Result<Search<'a>, Done> {
        let context = invocation.number('C')?.unwrap_or(0);
        let title_option = invocation.flags.iter().rfind(|(letter, _)| matches!(letter, 'h' | 'H'));

        Ok(Search {
            invocation,
            patterns,
            count_max: invocation.number('m')?.unwrap_or(usize::MAX),
            before: invocation.number('B')?.unwrap_or(context),
            after: invocation.number('A')?.unwrap_or(context),
            is_titled: title_option.map_or(has_several_files, |(letter, _)| *letter == 'H'),
            has_group: false,
            out: String::new(),
        })
    }

    /// Searches one file, and returns whether it has a selected line.
    fn file(&mut self, name: &str, text: &str) -> bool {
        let invocation = self.invocation;
        let inverts = invocation.has('v');
        let by_word = invocation.has('w') && !invocation.has('x');
        let matches = |line: &str| {
            if by_word {
                self.find(line, 0).is_some()
            } else {
                self.patterns.iter().any(|pattern| pattern.is_match(line))
            }
        };

        let lines: Vec<&str> = text.split_terminator('\n').collect();
        let hits: Vec<usize> = (0..lines.len())
            .filter(|index| matches(lines[*index]) != inverts)
            .take(self.count_max)
            .collect();
        if invocation.has('q') {
            return !hits.is_empty();
        }

        let title = if self.is_titled { name } else { "" };
        if invocation.has('l') || invocation.has('L') {
            if hits.is_empty() == invocation.has('L') {
                self.out += &format!("{name}\n");
            }
        } else if invocation.has('c') {
            let colon = if self.is_titled { ":" } else { "" };
            self.out += &format!("{title}{colon}{}\n", hits.len());
        } else {
            self.print(title, &lines, &hits);
        }
        !hits.is_empty()
    }

    /// Prints the selected lines and their context.
    fn print(&mut self, title: &str, lines: &[&str], hits: &[usize]) {
        let has_context = "ABC".chars().any(|letter| self.invocation.has(letter));
        let separates_groups = has_context && !self.invocation.has_long("no-group-separator");

        let mut end = 0;
        for (index, &hit) in hits.iter().enumerate() {
            let start = hit.saturating_sub(self.before).max(end);
            let starts_group = index == 0 || start > end;
            if separates_groups && starts_group && self.has_group {
                self.out += "--\n";
            }
            self.has_group = true;

            // The trailing context stops at the next selected line.
            let next_hit = hits.get(index + 1).copied().unwrap_or(lines.len());
            end = (hit + 1).saturating_add(self.after).min(next_hit);
            for (at, line) in (start..).zip(&lines[start..end]) {
                self.print_line(title, at + 1, line, at == hit);
            }
        }
    }

    /// Prints a selected line or a line of context, or for `-o` its matching parts.
    fn print_line(&mut self, title: &str, number: usize, line: &str, is_selected: bool) {
        let mark = if is_selected { ':' } else { '-' };
        let mut prefix = if title.is_empty() { String::new() } else { format!("{title}{mark}") };
        if self.invocation.has('n') {
            prefix += &format!("{number}{mark}");
        }

        if !self.invocation.has('o') {
            self.out.extend([&prefix, line, "\n"]);
        } else if is_selected != self.invocation.has('v') {
            for part in self.parts(line) {
                self.out.extend([&prefix, part, "\n"]);
            }
        }
    }

    /// Returns the leftmost match from byte `from` on, and the longest one on a tie.
    fn find(&self, line: &str, from: usize) -> Option<(usize, usize)> {
        let matches =
            self.patterns.iter().filter_map(|pattern| self.find_pattern(pattern, line, from));
        matches.min_by_key(|(start, end)| (*start, usize::MAX - end))
    }

    fn find_pattern(
        &self,
        pattern: &Pattern,
        line: &str,
        mut from: usize,
    ) -> Option<(usize, usize)> {
        let is_word = |c: char| c.is_alphanumeric() || c == '_';
        loop {
            let groups = pattern.find_from(line, from)?;
            let (start, end) = groups[0]?;

            // For `-w`, the pattern itself checks only the end of the word.
            if self.invocation.has('w') && line[..start].ends_with(is_word) {
                from = start + line[start..].chars().next()?.len_utf8();
                continue;
            }

            let mark = |name| {
                let (offset, _) =
                    groups[pattern.regex.group_names().position(|known| known == Some(name))?]?;
                Some(offset)
            };
            return Some((mark(START).unwrap_or(start), mark(END).unwrap_or(end)));
        }
    }

    /// Returns the matching parts of a line, for `-o`.
    fn parts<'l>(&self, line: &'l str) -> Vec<&'l str> {
        let mut parts = Vec::new();
        let mut at = 0;
        while let Some((start, end)) = self.find(line, at) {
            at = end;
            if end > start {
                parts.push(&line[start..end]);
            } else if let Some(next) = line[end..].chars().next() {
                at += next.len_utf8();
            } else {
                break;
            }
        }
        parts
    }
}

fn compile(invocation: &TextToolCall<'_>, pattern: &str) -> Result<Pattern, Done> {
    let ignore_case = invocation.has('i') || invocation.has('y');
    let compiled = match translate(invocation, pattern, ignore_case) {
        Ok(source) => {
            Regex::build(&source, ignore_case).map(|regex| Pattern { regex, matcher: None })
        }
        Err(error) if error.is_gap => compile_with_backreferences(invocation, pattern, ignore_case),
        Err(error) => Err(error),
    };
    compiled.map_err(failure)
}

#[cold]
fn compile_with_backreferences(
    invocation: &TextToolCall<'_>,
    pattern: &str,
    ignore_case: bool,
) -> Result<Pattern, ToolError> {
    let source = translate(invocation, &backreferences::with_placeholders(pattern), ignore_case)?;
    let regex = Regex::build(&source, ignore_case)?;
    let matcher = Some(Matcher::new(&source, ignore_case)?);
    Ok(Pattern { regex, matcher })
}

fn failure(error: ToolError) -> Done {
    Done::fail(format!("grep: {error}\n"), 2).caused_by(error)
}

/// Translates a pattern, anchored to a whole line for `-x` or to the end of a word for `-w`.
fn translate(
    invocation: &TextToolCall<'_>,
    pattern: &str,
    ignore_case: bool,
) -> Result<String, ToolError> {
    let source = if invocation.has('F') || invocation.name == "fgrep" {
        Ok(regex_lite::escape(pattern))
    } else if invocation.has('P') {
        posix_regex::translate(&with_marks(pattern), Syntax::Extended, ignore_case)
    } else if invocation.has('E') || invocation.name == "egrep" {
        posix_regex::translate(pattern, Syntax::Extended, ignore_case)
    } else {
        posix_regex::translate(pattern, Syntax::Basic, ignore_case)
    };

    source.map(|source| match (invocation.has('x'), invocation.has('w')) {
        (true, _) => format!("^(?:{source})$"),
        (_, true) if !source.contains(END) => format!("(?:{source})(?<{END}>)(?:\\W|$)"),
        _ => source,
    })
}

/// Replaces Perl's `\K`, a leading lookbehind and a trailing lookahead with marks.
fn with_marks(pattern: &str) -> String {
    let mut pattern = pattern.to_string();
    if let Some(end) = pattern.starts_with("(?<=").then(|| group_end(&pattern)).flatten() {
        pattern = format!("(?:{}\\K{}", &pattern[4..end], &pattern[end..]);
    }
    if let Some(at) =
        pattern.rfind("(?=").filter(|at| group_end(&pattern[*at..]) == Some(pattern.len() - at))
    {
        pattern = format!("{}(?<{END}>)(?:{}", &pattern[..at], &pattern[at + 3..]);
    }

    // Splitting at `\\` keeps an escaped backslash from being read as the start of `\K`.
    let parts = pattern.split("\\\\").map(|part| part.replace("\\K", &format!("(?<{START}>)")));
    parts.collect::<Vec<_>>().join("\\\\")
}

/// Returns the length of the group at the start of a pattern.
fn group_end(pattern: &str) -> Option<usize> {
    let mut depth = 0;
    let mut in_bracket = false;
    let mut chars = pattern.char_indices();
    loop {
        match chars.next()? {
            (_, '\\') => drop(chars.next()),
            (_, c @ ('[' | ']')) => in_bracket = c == '[',
            _ if in_bracket => {}
            (_, '(') => depth += 1,
            (at, ')') if depth == 1 => return Some(at + 1),
            (_, ')') => depth -= 1,
            _ => {}
        }
    }
}
