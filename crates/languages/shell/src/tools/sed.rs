//! The `sed` stream editor, after GNU sed.
//!
//! Known deviations:
//! - The commands `e`, `R` and `W` are errors, and `l` doesn't wrap lines.

mod parse;

use super::{Done, Invocation, OUTPUT_BYTES_MAX, TOO_LARGE};
use base::posix_regex::Regex;
use parse::{Action, Address, Command, Substitution};

pub(super) const OPTIONS: &str = "n=quiet n=silent e:=expression f:=file E=regexp-extended r i?=in-place \
    s=separate z=null-data u=unbuffered --follow-symlinks";

/// The work that a script's loops may do. A command costs one unit, and one more per 16 bytes of its line.
const LOOP_COST_MAX: usize = 2_000_000;

pub(super) fn sed(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let mut scripts = Vec::new();
    for (letter, value) in invocation.flags.iter().filter(|(letter, _)| "ef".contains(*letter)) {
        scripts.push(if *letter == 'f' { invocation.load(value)? } else { value.clone() });
    }
    let from = usize::from(scripts.is_empty());
    if from == 1 {
        let usage = || Done::fail("Usage: sed [OPTION]... {script} [input-file]...\n", 1);
        scripts.push(invocation.words.first().ok_or_else(usage)?.to_string());
    }
    let commands = parse::script(&scripts.join("\n"), invocation.has('E') || invocation.has('r'));
    let commands = commands.map_err(|why| invocation.fail(why))?;
    if invocation.has('i') && invocation.words.len() == from {
        return Err(invocation.fail("no input files"));
    }
    let (texts, missing) = invocation.texts(from);
    let status = if missing.is_empty() { 0 } else { 2 };
    let is_per_line =
        texts.len() == 1 && !invocation.has('z') && commands.iter().all(Command::is_per_line);
    let mut editor =
        Editor::new(&commands, invocation, Done { status, is_per_line, ..Done::fail(missing, 0) });
    let is_separate = invocation.has('i') || invocation.has('s');
    for files in texts.chunks(if is_separate { 1 } else { texts.len().max(1) }) {
        editor.run(files).map_err(|why| invocation.fail(why))?;
        if let (Some(suffix), [(name, text)]) = (invocation.value('i'), files) {
            if !suffix.is_empty() {
                editor.done.files.push((format!("{name}{suffix}"), text.clone()));
            }
            editor.done.files.push((name.to_string(), std::mem::take(&mut editor.done.out)));
            editor.lacks_newline = false;
        }
        if editor.has_quit {
            break;
        }
    }
    Ok(editor.done)
}

/// The state of a running script.
struct Editor<'a> {
    commands: &'a [Command],
    invocation: &'a Invocation<'a>,
    newline: char,
    /// The input lines, each with its line ending if it has one.
    lines: Vec<&'a str>,
    /// The number of lines read, which is the current line's number.
    number: usize,
    pattern: String,
    hold: String,
    /// Whether the pattern space and the hold space come from a line without a line ending.
    is_unterminated: [bool; 2],
    /// The state of each command's address range.
    ranges: Vec<Range>,
    /// The last regular expression used, which an empty one stands for.
    last_regex: Option<&'a Regex>,
    /// Whether `s` has replaced something since the last line was read or `t` ran.
    has_replaced: bool,
    /// The text of `a` and `r`, which is printed when the cycle ends.
    appended: String,
    /// Whether the last output lacks its line ending, as its input did.
    lacks_newline: bool,
    has_quit: bool,
    loop_cost: usize,
    done: Done,
}

#[derive(Clone, Copy, PartialEq)]
enum Range {
    Unused,
    /// Active since this line.
    Open(usize),
    Closed,
}

/// How a command continues the script.
enum Flow {
    Next,
    Jump(usize),
    /// Ends the cycle, and prints the pattern space unless `-n` is given.
    Print,
    /// Ends the cycle without printing.
    Delete,
}

impl<'a> Editor<'a> {
    fn new(commands: &'a [Command], invocation: &'a Invocation<'a>, mut done: Done) -> Editor<'a> {
        let files = commands.iter().filter_map(Command::output_file);
        done.files.extend(
            files
                .filter(|name| !name.starts_with("/dev/"))
                .map(|name| (name.into(), String::new())),
        );
        Editor {
            commands,
            invocation,
            newline: if invocation.has('z') { '\0' } else { '\n' },
            lines: Vec::new(),
            number: 0,
            pattern: String::new(),
            hold: String::new(),
            is_unterminated: [false; 2],
            ranges: Vec::new(),
            last_regex: None,
            has_replaced: false,
            appended: String::new(),
            lacks_newline: false,
            has_quit: false,
            loop_cost: 0,
            done,
        }
    }

    /// Runs the script on files that count as one input.
    fn run(&mut self, files: &'a [(&'a str, String)]) -> Result<(), &'static str> {
        let newline = self.newline;
        self.lines = files.iter().flat_map(|(_, text)| text.split_inclusive(newline)).collect();
        (self.number, self.hold, self.is_unterminated) = Default::default();
        let initial = |command: &Command| match command.from {
            Some(Address::Line(0)) => Range::Open(0),
            _ => Range::Unused,
        };
        self.ranges = self.commands.iter().map(initial).collect();
        while !self.has_quit
            && let Some(line) = self.read()
        {
            (self.pattern, self.has_replaced) = (line.into(), false);
            if self.cycle()? && !self.invocation.has('n') {
                self.print_pattern();
            }
            self.flush();
        }
        Ok(())
    }

    /// Runs the commands on the pattern space, and returns whether to print it.
    fn cycle(&mut self) -> Result<bool, &'static str> {
        let (mut at, mut looped_at) = (0, None);
        while let Some(command) = self.commands.get(at) {
            let written: usize = self.done.files.iter().take(8).map(|(_, text)| text.len()).sum();
            let sizes = [
                self.pattern.len(),
                self.hold.len(),
                self.appended.len(),
                self.done.out.len(),
                written / 4,
            ];
            if sizes.iter().any(|size| *size > OUTPUT_BYTES_MAX) {
                return Err(TOO_LARGE);
            }
            // A loop that reads no input may never end.
            if looped_at == Some(self.number) {
                self.loop_cost += 1 + self.pattern.len() / 16;
                if self.loop_cost > LOOP_COST_MAX {
                    return Err("the script exceeded the simulator's limit on steps");
                }
            }
            let flow = match &command.action {
                _ if self.applies(at)? != command.is_negated => self.execute(at)?,
                Action::Block(end) => Flow::Jump(*end),
                _ => Flow::Next,
            };
            match flow {
                Flow::Next => at += 1,
                Flow::Jump(to) if to > at => at = to,
                Flow::Jump(to) => (at, looped_at) = (to, Some(self.number)),
                Flow::Print => break,
                Flow::Delete => return Ok(false),
            }
        }
        Ok(true)
    }

    fn execute(&mut self, at: usize) -> Result<Flow, &'static str> {
        let command = &self.commands[at];
        match &command.action {
            Action::Block(_) | Action::Label(_) => {}
            Action::Simple(name) => return Ok(self.simple(*name)),
            Action::Quit(name, status) => {
                self.has_quit = true;
                self.is_unterminated[0] = false;
                self.done.status = self.done.status.max(*status);
                return Ok(if *name == 'q' { Flow::Print } else { Flow::Delete });
            }
            Action::Branch(name, _, to) => {
                if *name == 'b' || std::mem::take(&mut self.has_replaced) == (*name == 't') {
                    return Ok(Flow::Jump(*to));
                }
            }
            Action::Text('a', text) => self.appended.extend([text, "\n"]),
            Action::Text('i', text) => self.print(text),
            Action::Text('r', file) => {
                self.appended +=
                    &(self.invocation.read)(if file == "/dev/stdin" { "-" } else { file })
                        .unwrap_or_default();
            }
            Action::Text('w', file) => self.write(file),
            Action::Text(_, text) => {
                // A range is replaced once, at its end.
                if !matches!(self.ranges[at], Range::Open(_)) || command.is_negated {
                    self.print(text);
                }
                return Ok(Flow::Delete);
            }
            Action::Transliterate(from, to) => {
                let map = |c| from.iter().position(|known| *known == c).map_or(c, |at| to[at]);
                self.pattern = self.pattern.chars().map(map).collect();
            }
            Action::Substitute(substitution) => self.substitute(substitution)?,
        }
        Ok(Flow::Next)
    }

    /// Runs a command that has no argument.
    fn simple(&mut self, name: char) -> Flow {
        let first_line = self.pattern.find(self.newline);
        match name {
            'g' | 'G' => self.is_unterminated[0] = self.is_unterminated[1],
            'h' | 'H' => self.is_unterminated[1] = self.is_unterminated[0],
            'x' => self.is_unterminated.reverse(),
            _ => {}
        }
        match name {
            'd' => return Flow::Delete,
            'D' => {
                let Some(end) = first_line else { return Flow::Delete };
                self.pattern.drain(..=end);
                self.flush();
                return Flow::Jump(0);
            }
            'n' | 'N' if self.number == self.lines.len() => return Flow::Print,
            'n' | 'N' => {
                if name == 'N' {
                    self.pattern.push(self.newline);
                } else {
                    if !self.invocation.has('n') {
                        self.print_pattern();
                    }
                    self.pattern.clear();
                }
                self.flush();
                let line = self.read().unwrap_or_default();
                self.pattern += line;
            }
            'P' if let Some(end) = first_line => self.print(&String::from(&self.pattern[..end])),
            'p' | 'P' => self.print_pattern(),
            '=' => self.print(&self.number.to_string()),
            'l' => self.print(&unambiguous(&self.pattern)),
            'g' => self.pattern.clone_from(&self.hold),
            'G' => self.pattern += &format!("{}{}", self.newline, self.hold),
            'h' => self.hold.clone_from(&self.pattern),
            'H' => self.hold += &format!("{}{}", self.newline, self.pattern),
            'x' => std::mem::swap(&mut self.pattern, &mut self.hold),
            _ => self.pattern.clear(),
        }
        Flow::Next
    }

    fn substitute(&mut self, substitution: &'a Substitution) -> Result<(), &'static str> {
        let Substitution { regex, replacement, first, all, prints, file } = substitution;
        let (regex, old, mut bytes) = (self.regex(regex)?, &self.pattern, 0);
        let new = regex.replace(old, *first, *all, |found| {
            let group = |group: usize| {
                found.get(group).copied().flatten().map_or("", |(from, to)| &old[from..to])
            };
            let text =
                if bytes > OUTPUT_BYTES_MAX { String::new() } else { filled(replacement, group) };
            bytes += text.len();
            text
        });
        if let Some(new) = new {
            (self.pattern, self.has_replaced) = (new, true);
            if *prints {
                self.print_pattern();
            }
            file.iter().for_each(|file| self.write(file));
        }
        if bytes > OUTPUT_BYTES_MAX { Err(TOO_LARGE) } else { Ok(()) }
    }

    /// Returns whether a command's addresses select the current line, and updates its range.
    fn applies(&mut self, at: usize) -> Result<bool, &'static str> {
        let (command, number) = (&self.commands[at], self.number);
        let (Some(from), to) = (&command.from, &command.to) else { return Ok(true) };
        let Some(to) = to else { return self.selects(from) };
        // The last line of a range that started at `start`, if it is known.
        let end = |start: usize| match to {
            Address::Line(end) => Some(*end),
            Address::After(count) => Some(start.saturating_add(*count)),
            Address::Multiple(step) => Some(start.checked_next_multiple_of(*step).unwrap_or(start)),
            _ => None,
        };
        let is_past_end = matches!(to, Address::Line(end) if number > *end);
        if let Range::Open(start) = self.ranges[at] {
            if end(start).map_or_else(|| self.selects(to), |end| Ok(number >= end))? {
                self.ranges[at] = Range::Closed;
            }
            return Ok(!is_past_end);
        }
        let starts = match from {
            // The first line may have been skipped, such as by `d` or `N`.
            Address::Line(first) => {
                self.ranges[at] == Range::Unused
                    && (number == *first || number > *first && !is_past_end)
            }
            _ => self.selects(from)?,
        };
        let is_over = end(number).is_some_and(|end| end <= number)
            || matches!(to, Address::Last) && number == self.lines.len();
        if starts {
            self.ranges[at] = if is_over { Range::Closed } else { Range::Open(number) };
        }
        Ok(starts)
    }

    fn selects(&mut self, address: &'a Address) -> Result<bool, &'static str> {
        let number = self.number;
        Ok(match address {
            Address::Line(wanted) => *wanted == number,
            Address::Last => number == self.lines.len(),
            Address::Every(first, step) => {
                number >= *first && (number - first).is_multiple_of(*step)
            }
            Address::Pattern(regex) => self.regex(regex)?.is_match(&self.pattern),
            Address::After(_) | Address::Multiple(_) => false,
        })
    }

    fn regex(&mut self, regex: &'a Option<Regex>) -> Result<&'a Regex, &'static str> {
        self.last_regex = regex.as_ref().or(self.last_regex);
        self.last_regex.ok_or("no previous regular expression")
    }

    fn read(&mut self) -> Option<&'a str> {
        let line = self.lines.get(self.number)?;
        self.number += 1;
        self.is_unterminated[0] = !line.ends_with(self.newline);
        Some(line.strip_suffix(self.newline).unwrap_or(line))
    }

    fn print(&mut self, text: &str) {
        self.done.out.extend(std::mem::take(&mut self.lacks_newline).then_some(self.newline));
        self.done.out += text;
        self.done.out.push(self.newline);
    }

    fn print_pattern(&mut self) {
        let pattern = std::mem::take(&mut self.pattern);
        self.print(&pattern);
        self.pattern = pattern;
        self.lacks_newline = self.is_unterminated[0];
        if self.lacks_newline {
            self.done.out.pop();
        }
    }

    /// Prints the text of `a` and `r`.
    fn flush(&mut self) {
        if !self.appended.is_empty() {
            self.done.out.extend(std::mem::take(&mut self.lacks_newline).then_some(self.newline));
            self.done.out += &std::mem::take(&mut self.appended);
        }
    }

    /// Writes the pattern space to a file, for `w`.
    fn write(&mut self, file: &str) {
        let target = match self.done.files.iter_mut().find(|(name, _)| name == file) {
            Some((_, text)) => text,
            None if file == "/dev/stdout" => return self.print_pattern(),
            None if file == "/dev/stderr" => &mut self.done.err,
            None => return,
        };
        target.extend([&self.pattern, "\n"]);
    }
}

/// Expands `&`, `\1` and the case conversions in the replacement of an `s` command.
fn filled<'a>(replacement: &str, group: impl Fn(usize) -> &'a str) -> String {
    let (mut out, mut chars) = (String::new(), replacement.chars());
    // The conversion of all following text, and of the next character.
    let (mut case, mut next_case) = ('E', None);
    while let Some(c) = chars.next().filter(|_| out.len() <= OUTPUT_BYTES_MAX) {
        let mut buffer = [0; 4];
        let text = match (c, (c == '\\').then(|| chars.next()).flatten()) {
            ('&', _) => group(0),
            (_, Some(digit @ '0'..='9')) => group(digit as usize - '0' as usize),
            (_, Some(letter @ ('U' | 'L' | 'E'))) => {
                case = letter;
                continue;
            }
            (_, Some(letter @ ('u' | 'l'))) => {
                next_case = Some(letter.to_ascii_uppercase());
                continue;
            }
            (c, escaped) => escaped.unwrap_or(c).encode_utf8(&mut buffer),
        };
        for c in text.chars() {
            match next_case.take().unwrap_or(case) {
                'U' => out.extend(c.to_uppercase()),
                'L' => out.extend(c.to_lowercase()),
                _ => out.push(c),
            }
        }
    }
    out
}

/// Formats a line as the `l` command does.
fn unambiguous(line: &str) -> String {
    let escaped = |byte: u8| match byte {
        b'\\' => "\\\\".into(),
        7..=13 => format!("\\{}", char::from(b"abtnvfr"[usize::from(byte - 7)])),
        b' '..=b'~' => char::from(byte).to_string(),
        _ => format!("\\{byte:03o}"),
    };
    base::bytes::bytes(line).into_iter().map(escaped).collect::<String>() + "$"
}
