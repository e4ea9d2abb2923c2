//! The `sed` stream editor, after GNU sed.
//!
//! Known deviations:
//! - The commands `e`, `R` and `W` are errors, and `l` doesn't wrap lines.

mod parse;

use base::ToolError;
use base::posix_regex::Regex;

use super::{Done, OUTPUT_BYTES_MAX, TOO_LARGE, TextToolCall};
use parse::{Action, Address, Command, Substitution};

pub(super) const OPTIONS: &str = "n=quiet n=silent e:=expression f:=file E=regexp-extended r i?=in-place \
    s=separate z=null-data u=unbuffered --follow-symlinks";

/// The work that a script's loops may do. A command costs one unit, and one more per 16 bytes of its line.
const LOOP_COST_MAX: usize = 2_000_000;

pub(super) fn sed(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (script, first_file) = script(invocation)?;
    let commands = parse::script(&script, invocation.has('E') || invocation.has('r'));
    let commands = commands.map_err(|error| invocation.fail_with(error))?;
    if invocation.has('i') && invocation.words.len() == first_file {
        return Err(invocation.fail("no input files"));
    }

    let (texts, missing) = invocation.texts(first_file);
    let status = if missing.is_empty() { 0 } else { 2 };
    let is_per_line =
        texts.len() == 1 && !invocation.has('z') && commands.iter().all(Command::is_per_line);
    let mut editor =
        Editor::new(&commands, invocation, Done { is_per_line, ..Done::fail(missing, status) });

    let is_separate = invocation.has('i') || invocation.has('s');
    for files in texts.chunks(if is_separate { 1 } else { texts.len().max(1) }) {
        editor.run(files).map_err(|error| invocation.fail_with(error))?;
        if let (Some(backup_suffix), [(name, original)]) = (invocation.value('i'), files) {
            editor.save_in_place(name, original, backup_suffix);
        }
        if editor.has_quit {
            break;
        }
    }
    Ok(editor.done)
}

/// Returns the script, and the index of the first operand that is a file.
fn script(invocation: &TextToolCall<'_>) -> Result<(String, usize), Done> {
    let mut parts = Vec::new();
    for (letter, value) in &invocation.flags {
        match letter {
            'e' => parts.push(value.clone()),
            'f' => parts.push(invocation.load(value)?),
            _ => {}
        }
    }
    if !parts.is_empty() {
        return Ok((parts.join("\n"), 0));
    }

    let usage = || Done::fail("Usage: sed [OPTION]... {script} [input-file]...\n", 1);
    Ok((invocation.words.first().ok_or_else(usage)?.to_string(), 1))
}

/// The state of a running script.
struct Editor<'a> {
    commands: &'a [Command],
    invocation: &'a TextToolCall<'a>,
    newline: char,
    /// The input lines, each with its line ending if it has one.
    lines: Vec<&'a str>,
    /// The number of lines read, which is the current line's number.
    number: usize,
    pattern: Space,
    hold: Space,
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

/// The pattern space or the hold space.
#[derive(Clone, Default)]
struct Space {
    text: String,
    /// Whether it comes from a line without a line ending.
    is_unterminated: bool,
}

impl Space {
    /// Appends a line ending and the other space.
    fn append(&mut self, newline: char, other: &Space) {
        self.text.push(newline);
        self.text += &other.text;
        self.is_unterminated = other.is_unterminated;
    }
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
    fn new(
        commands: &'a [Command],
        invocation: &'a TextToolCall<'a>,
        mut done: Done,
    ) -> Editor<'a> {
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
            pattern: Space::default(),
            hold: Space::default(),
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
    fn run(&mut self, files: &'a [(&'a str, String)]) -> Result<(), ToolError> {
        let newline = self.newline;
        self.lines = files.iter().flat_map(|(_, text)| text.split_inclusive(newline)).collect();
        self.number = 0;
        self.hold = Space::default();

        let initial = |command: &Command| match command.from {
            Some(Address::Line(0)) => Range::Open(0),
            _ => Range::Unused,
        };
        self.ranges = self.commands.iter().map(initial).collect();

        while !self.has_quit
            && let Some(line) = self.read()
        {
            self.pattern.text = line.into();
            self.has_replaced = false;
            if self.cycle()? && !self.invocation.has('n') {
                self.print_pattern();
            }
            self.flush();
        }
        Ok(())
    }

    /// Replaces a file with the output so far, for `-i`. With a suffix, the original is kept too.
    fn save_in_place(&mut self, name: &str, original: &str, backup_suffix: &str) {
        if !backup_suffix.is_empty() {
            self.done.files.push((format!("{name}{backup_suffix}"), original.into()));
        }
        self.done.files.push((name.into(), std::mem::take(&mut self.done.out)));
        self.lacks_newline = false;
    }

    /// Runs the commands on the pattern space, and returns whether to print it.
    fn cycle(&mut self) -> Result<bool, ToolError> {
        let mut at = 0;
        let mut line_of_last_loop = None;

        while let Some(command) = self.commands.get(at) {
            self.check_sizes()?;

            // A loop that reads no input may never end.
            if line_of_last_loop == Some(self.number) {
                let cost = 1 + self.pattern.text.len() / 16;
                base::meter::count(|usage| usage.steps += cost as u64);
                self.loop_cost += cost;
                if self.loop_cost > LOOP_COST_MAX {
                    return Err(ToolError::not_simulated(
                        "the script exceeded the simulator's limit on steps",
                    ));
                }
            }

            let flow = match &command.action {
                _ if self.applies(at)? != command.is_negated => self.execute(at)?,
                Action::Block(end) => Flow::Jump(*end),
                _ => Flow::Next,
            };
            match flow {
                Flow::Next => at += 1,
                Flow::Jump(target) => {
                    if target <= at {
                        line_of_last_loop = Some(self.number);
                    }
                    at = target;
                }
                Flow::Print => break,
                Flow::Delete => return Ok(false),
            }
        }
        Ok(true)
    }

    fn check_sizes(&self) -> Result<(), ToolError> {
        let buffers = [&self.pattern.text, &self.hold.text, &self.appended, &self.done.out];
        let written_bytes: usize = self.done.files.iter().take(8).map(|(_, text)| text.len()).sum();

        let is_too_large = buffers.iter().any(|buffer| buffer.len() > OUTPUT_BYTES_MAX)
            || written_bytes / 4 > OUTPUT_BYTES_MAX;
        if is_too_large { Err(TOO_LARGE.into()) } else { Ok(()) }
    }

    fn execute(&mut self, at: usize) -> Result<Flow, ToolError> {
        let command = &self.commands[at];
        match &command.action {
            Action::Block(_) | Action::Label(_) => {}
            Action::Simple(name) => return Ok(self.simple(*name)),
            Action::Quit(name, status) => {
                self.has_quit = true;
                self.pattern.is_unterminated = false;
                self.done.status = self.done.status.max(*status);
                return Ok(if *name == 'q' { Flow::Print } else { Flow::Delete });
            }
            Action::Branch(name, _, target) => {
                if *name == 'b' || std::mem::take(&mut self.has_replaced) == (*name == 't') {
                    return Ok(Flow::Jump(*target));
                }
            }

            Action::Text('a', text) => self.appended.extend([text, "\n"]),
            Action::Text('i', text) => self.print(text),
            Action::Text('r', file) => {
                let file = if file == "/dev/stdin" { "-" } else { file };
                self.appended += &(self.invocation.read)(file).unwrap_or_default();
            }
            Action::Text('w', file) => self.write(file),
            Action::Text(_, text) => {
                // `c` replaces a range once, at its end.
                if !matches!(self.ranges[at], Range::Open(_)) || command.is_negated {
                    self.print(text);
                }
                return Ok(Flow::Delete);
            }

            Action::Transliterate(from, to) => {
                let map = |c| from.iter().position(|known| *known == c).map_or(c, |at| to[at]);
                self.pattern.text = self.pattern.text.chars().map(map).collect();
            }
            Action::Substitute(substitution) => self.substitute(substitution)?,
        }
        Ok(Flow::Next)
    }

    /// Runs a command that has no argument.
    fn simple(&mut self, name: char) -> Flow {
        let first_line_end = self.pattern.text.find(self.newline);
        match name {
            'd' => return Flow::Delete,
            'D' => {
                let Some(end) = first_line_end else { return Flow::Delete };
                self.pattern.text.drain(..=end);
                self.flush();
                return Flow::Jump(0);
            }

            'n' | 'N' if self.number == self.lines.len() => return Flow::Print,
            'n' => {
                if !self.invocation.has('n') {
                    self.print_pattern();
                }
                self.pattern.text.clear();
                self.append_next_line();
            }
            'N' => {
                self.pattern.text.push(self.newline);
                self.append_next_line();
            }

            'P' if let Some(end) = first_line_end => {
                self.print(&String::from(&self.pattern.text[..end]))
            }
            'p' | 'P' => self.print_pattern(),
            '=' => self.print(&self.number.to_string()),
            'l' => self.print(&unambiguous(&self.pattern.text)),

            'g' => self.pattern = self.hold.clone(),
            'G' => self.pattern.append(self.newline, &self.hold),
            'h' => self.hold = self.pattern.clone(),
            'H' => self.hold.append(self.newline, &self.pattern),
            'x' => std::mem::swap(&mut self.pattern, &mut self.hold),
            _ => self.pattern.text.clear(),
        }
        Flow::Next
    }

    fn append_next_line(&mut self) {
        self.flush();
        let line = self.read().unwrap_or_default();
        self.pattern.text += line;
    }

    fn substitute(&mut self, substitution: &'a Substitution) -> Result<(), ToolError> {
        let Substitution { regex, replacement, first, all, prints, file } = substitution;
        let regex = self.regex(regex)?;
        let old = &self.pattern.text;

        let mut bytes = 0;
        let new = regex.replace(old, *first, *all, |found| {
            let group = |index: usize| {
                found.get(index).copied().flatten().map_or("", |(from, to)| &old[from..to])
            };
            let text =
                if bytes > OUTPUT_BYTES_MAX { String::new() } else { filled(replacement, group) };
            bytes += text.len();
            text
        });

        if let Some(new) = new {
            self.pattern.text = new;
            self.has_replaced = true;
            if *prints {
                self.print_pattern();
            }
            if let Some(file) = file {
                self.write(file);
            }
        }
        if bytes > OUTPUT_BYTES_MAX { Err(TOO_LARGE.into()) } else { Ok(()) }
    }

    /// Returns whether a command's addresses select the current line, and updates its range.
    fn applies(&mut self, at: usize) -> Result<bool, ToolError> {
        let command = &self.commands[at];
        let Some(from) = &command.from else { return Ok(true) };
        let Some(to) = &command.to else { return self.selects(from) };

        let number = self.number;
        let is_past_end = matches!(to, Address::Line(end) if number > *end);
        if let Range::Open(start) = self.ranges[at] {
            let ends = match last_line(start, to) {
                Some(end) => number >= end,
                None => self.selects(to)?,
            };
            if ends {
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
        if starts {
            let is_one_line = last_line(number, to).is_some_and(|end| end <= number)
                || matches!(to, Address::Last) && number == self.lines.len();
            self.ranges[at] = if is_one_line { Range::Closed } else { Range::Open(number) };
        }
        Ok(starts)
    }

    fn selects(&mut self, address: &'a Address) -> Result<bool, ToolError> {
        let number = self.number;
        Ok(match address {
            Address::Line(wanted) => *wanted == number,
            Address::Last => number == self.lines.len(),
            Address::Every(first, step) => {
                number >= *first && (number - first).is_multiple_of(*step)
            }
            Address::Pattern(regex) => self.regex(regex)?.is_match(&self.pattern.text),
            Address::After(_) | Address::Multiple(_) => false,
        })
    }

    fn regex(&mut self, regex: &'a Option<Regex>) -> Result<&'a Regex, ToolError> {
        self.last_regex = regex.as_ref().or(self.last_regex);
        self.last_regex.ok_or_else(|| "no previous regular expression".into())
    }

    fn read(&mut self) -> Option<&'a str> {
        let line = self.lines.get(self.number)?;
        self.number += 1;
        self.pattern.is_unterminated = !line.ends_with(self.newline);
        Some(line.strip_suffix(self.newline).unwrap_or(line))
    }

    fn print(&mut self, text: &str) {
        self.done.out.extend(std::mem::take(&mut self.lacks_newline).then_some(self.newline));
        self.done.out += text;
        self.done.out.push(self.newline);
    }

    fn print_pattern(&mut self) {
        let pattern = std::mem::take(&mut self.pattern.text);
        self.print(&pattern);
        self.pattern.text = pattern;
        self.lacks_newline = self.pattern.is_unterminated;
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
        target.extend([&self.pattern.text, "\n"]);
    }
}

/// Returns the last line of a range that starts at line `start`, if that is known in advance.
fn last_line(start: usize, end: &Address) -> Option<usize> {
    match end {
        Address::Line(end) => Some(*end),
        Address::After(count) => Some(start.saturating_add(*count)),
        Address::Multiple(step) => Some(start.checked_next_multiple_of(*step).unwrap_or(start)),
        _ => None,
    }
}

/// Expands `&`, `\1` and the case conversions in the replacement of an `s` command.
fn filled<'a>(replacement: &str, group: impl Fn(usize) -> &'a str) -> String {
    let mut out = String::new();
    let mut chars = replacement.chars();

    // The conversion of all following text, and of the next character.
    let mut case = 'E';
    let mut next_case = None;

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
