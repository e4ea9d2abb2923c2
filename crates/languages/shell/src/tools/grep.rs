//! `grep`, `egrep` and `fgrep`.
//!
//! Known deviations:
//! - With `-P`, a lookbehind must start the pattern and a lookahead must end it, and neither can be negative.

use base::glob;
use base::posix_regex::{self, Regex, Syntax};

use super::{Done, Invocation};

pub(super) const OPTIONS: &str = "i=ignore-case y v=invert-match c=count n=line-number q=quiet q=silent \
    o=only-matching E=extended-regexp P=perl-regexp F=fixed-strings G=basic-regexp w=word-regexp x=line-regexp \
    l=files-with-matches L=files-without-match h=no-filename H=with-filename s=no-messages m:=max-count \
    A:=after-context B:=before-context C:=context e:=regexp f:=file r=recursive R a=text I #C \
    --include: --exclude: --exclude-dir: --no-group-separator --color? --colour? --line-buffered";

/// The names of the empty groups that mark where the reported match starts and ends.
const START: &str = "_start";
const END: &str = "_end";

/// A search and its output so far.
struct Search<'a> {
    invocation: &'a Invocation<'a>,
    patterns: Vec<Regex>,
    most: usize,
    before: usize,
    after: usize,
    /// Whether each line starts with its file's name.
    is_titled: bool,
    /// Whether a group of lines has been printed.
    has_group: bool,
    out: String,
}

pub(super) fn grep(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (patterns, from) = patterns(invocation)?;
    let patterns =
        patterns.iter().map(|pattern| compile(invocation, pattern)).collect::<Result<_, _>>()?;
    let (files, has_directory) = files(invocation, &invocation.words[from..]);
    let around = invocation.number('C')?.unwrap_or(0);
    let chosen = invocation.flags.iter().rfind(|(letter, _)| matches!(letter, 'h' | 'H'));
    let mut search = Search {
        invocation,
        patterns,
        most: invocation.number('m')?.unwrap_or(usize::MAX),
        before: invocation.number('B')?.unwrap_or(around),
        after: invocation.number('A')?.unwrap_or(around),
        is_titled: chosen
            .map_or(has_directory || invocation.words.len() - from > 1, |(letter, _)| {
                *letter == 'H'
            }),
        has_group: false,
        out: String::new(),
    };
    let (mut any, mut errors) = (false, String::new());
    for name in &files {
        match (invocation.read)(name) {
            Some(text) => {
                any |= search.file(if name == "-" { "(standard input)" } else { name }, &text)
            }
            None => errors += &invocation.unreadable(name),
        }
    }
    let found = any && (errors.is_empty() || invocation.has('q'));
    Ok(Done {
        out: search.out,
        status: if found { 0 } else { 1 + i32::from(!errors.is_empty()) },
        err: if invocation.has('s') { String::new() } else { errors },
        files: Vec::new(),
        script: String::new(),
        is_per_line: files.len() == 1 && !"cmnqlLABC".chars().any(|letter| invocation.has(letter)),
    })
}

/// Returns the patterns, and the index of the first operand that is a file.
fn patterns(invocation: &Invocation<'_>) -> Result<(Vec<String>, usize), Done> {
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
fn files(invocation: &Invocation<'_>, operands: &[&str]) -> (Vec<String>, bool) {
    let is_recursive = invocation.has('r') || invocation.has('R');
    let (mut files, mut has_directory) = (Vec::new(), false);
    let default = [if is_recursive { "" } else { "-" }];
    for operand in if operands.is_empty() { &default } else { operands } {
        let Some(found) = is_recursive.then(|| invocation.context.walk(operand)).flatten() else {
            files.push(operand.to_string());
            continue;
        };
        has_directory = true;
        let is_excluded = |path: &str| {
            let mut directories = path[operand.len()..].rsplit('/').skip(1);
            directories
                .any(|name| invocation.long("exclude-dir").any(|glob| glob::matches(glob, name)))
        };
        files.extend(found.into_iter().filter(|path| !is_excluded(path)));
    }
    files.retain(|path| {
        let matches = |option| {
            invocation
                .long(option)
                .any(|glob| glob::matches(glob, path.rsplit('/').next().unwrap_or(path)))
        };
        path == "-"
            || !matches("exclude")
                && (invocation.long("include").next().is_none() || matches("include"))
    });
    (files, has_directory)
}

impl Search<'_> {
    /// Searches one file, and returns whether it has a selected line.
    fn file(&mut self, name: &str, text: &str) -> bool {
        let invocation = self.invocation;
        let lines: Vec<&str> = text.split_terminator('\n').collect();
        let (inverts, by_word) = (invocation.has('v'), invocation.has('w') && !invocation.has('x'));
        let matches = |line: &str| match by_word {
            true => self.find(line, 0).is_some(),
            false => self.patterns.iter().any(|regex| regex.is_match(line)),
        };
        let hits: Vec<usize> =
            (0..lines.len()).filter(|i| matches(lines[*i]) != inverts).take(self.most).collect();
        let title = if self.is_titled { name } else { "" };
        if invocation.has('l') || invocation.has('L') {
            if hits.is_empty() == invocation.has('L') && !invocation.has('q') {
                self.out += &format!("{name}\n");
            }
        } else if invocation.has('c') && !invocation.has('q') {
            self.out +=
                &format!("{title}{}{}\n", if self.is_titled { ":" } else { "" }, hits.len());
        } else if !invocation.has('q') {
            self.print(title, &lines, &hits);
        }
        !hits.is_empty()
    }

    /// Prints the selected lines and their context.
    fn print(&mut self, title: &str, lines: &[&str], hits: &[usize]) {
        let invocation = self.invocation;
        let separates = "ABC".chars().any(|letter| invocation.has(letter))
            && invocation.long("no-group-separator").next().is_none();
        let mut shown = 0;
        for (i, hit) in hits.iter().enumerate() {
            let start = hit.saturating_sub(self.before).max(shown);
            if std::mem::replace(&mut self.has_group, true)
                && separates
                && (i == 0 || start > shown)
            {
                self.out += "--\n";
            }
            let next = hits.get(i + 1).copied().unwrap_or(lines.len());
            shown = (hit + 1).saturating_add(self.after).min(next);
            for (at, line) in (start..).zip(&lines[start..shown]) {
                let mark = if at == *hit { ':' } else { '-' };
                let mut prefix =
                    if title.is_empty() { String::new() } else { format!("{title}{mark}") };
                if invocation.has('n') {
                    prefix += &format!("{}{mark}", at + 1);
                }
                let parts = match invocation.has('o') {
                    true if (at == *hit) == invocation.has('v') => Vec::new(),
                    true => self.parts(line),
                    false => vec![*line],
                };
                parts.iter().for_each(|part| self.out.extend([&prefix, *part, "\n"]));
            }
        }
    }

    /// Returns the leftmost match from byte `from` on, and the longest one on a tie.
    fn find(&self, line: &str, from: usize) -> Option<(usize, usize)> {
        let is_word = |c: char| c.is_alphanumeric() || c == '_';
        let found = self.patterns.iter().filter_map(|regex| {
            let mut from = from;
            loop {
                let groups = regex.find_from(line, from)?;
                let mark =
                    |name| groups[regex.group_names().position(|known| known == Some(name))?];
                let (start, end) = groups[0]?;
                if !self.invocation.has('w') || !line[..start].ends_with(is_word) {
                    return Some((
                        mark(START).map_or(start, |at| at.0),
                        mark(END).map_or(end, |at| at.0),
                    ));
                }
                from = start + line[start..].chars().next()?.len_utf8();
            }
        });
        found.min_by_key(|(start, end)| (*start, usize::MAX - end))
    }

    /// Returns the matching parts of a line, for `-o`.
    fn parts<'a>(&self, line: &'a str) -> Vec<&'a str> {
        let (mut parts, mut at) = (Vec::new(), 0);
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

/// Compiles a pattern, anchored to a whole line for `-x` or to the end of a word for `-w`.
fn compile(invocation: &Invocation<'_>, pattern: &str) -> Result<Regex, Done> {
    let ignore_case = invocation.has('i') || invocation.has('y');
    let source = if invocation.has('F') || invocation.name == "fgrep" {
        Ok(regex_lite::escape(pattern))
    } else if invocation.has('P') {
        posix_regex::translate(&with_marks(pattern), Syntax::Extended, ignore_case)
    } else if invocation.has('E') || invocation.name == "egrep" {
        posix_regex::translate(pattern, Syntax::Extended, ignore_case)
    } else {
        posix_regex::translate(pattern, Syntax::Basic, ignore_case)
    };

    let source = source.map(|source| match (invocation.has('x'), invocation.has('w')) {
        (true, _) => format!("^(?:{source})$"),
        (_, true) if !source.contains(END) => format!("(?:{source})(?<{END}>)(?:\\W|$)"),
        _ => source,
    });

    let regex = source.and_then(|source| Regex::build(&source, ignore_case));
    regex.map_err(|error| Done::fail(format!("grep: {error}\n"), 2))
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
    let (mut depth, mut in_bracket, mut chars) = (0, false, pattern.char_indices());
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
