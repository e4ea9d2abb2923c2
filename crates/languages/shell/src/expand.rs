//! Word expansion: parameters, command substitution, arithmetic, field splitting and globbing.

use base::{Str, glob};

use crate::arithmetic::{ArithmeticVariables, sum};
use crate::braces::expand_braces;
use crate::files::{MISSING, join};
use crate::parse::{Piece, Var, Word};
use crate::process::{Process, Value};
use crate::text::{EXPANSION_BYTES_MAX, replace, strip};
use crate::vm::World;

/// The maximum number of words that a command can expand to.
pub(crate) const WORDS_MAX: usize = 20_000;

/// Gives arithmetic expansion access to a process's variables.
pub(crate) struct ProcessVariables<'a>(pub &'a mut Process);

impl ArithmeticVariables for ProcessVariables<'_> {
    fn get(&mut self, name: &str) -> i64 {
        let text = match name.trim_end_matches(']').split_once('[') {
            Some((name, index)) => {
                let index = self.key(name, index);
                self.0.element(name, &index).unwrap_or_default()
            }
            None => self.0.get(name).unwrap_or_default(),
        };
        self.0.note_expansion(name);

        let text = text.trim();
        let is_octal = text.len() > 1 && text.starts_with('0');
        match text.parse() {
            Ok(number) if !is_octal => number,
            // A value can itself be an expression, whose variables must be plain numbers.
            _ => sum(text, &mut PlainVariables(self.0)),
        }
    }

    fn fail(&mut self, text: &str, why: &'static str) {
        self.0.fatal_error(text.trim(), why);
    }

    fn set(&mut self, name: &str, value: i64) {
        match name.trim_end_matches(']').split_once('[') {
            Some((name, index)) => {
                let index = self.key(name, index);
                self.0.set_element(name, &index, value.to_string().into());
            }
            None => self.0.set(name, value.to_string()),
        }
    }
}

impl ProcessVariables<'_> {
    fn key(&mut self, name: &str, index: &str) -> String {
        if self.0.is_map(name) { index.to_string() } else { sum(index, self).to_string() }
    }
}

/// An arithmetic context that doesn't evaluate or change its variables.
struct PlainVariables<'a>(&'a mut Process);

impl ArithmeticVariables for PlainVariables<'_> {
    fn get(&mut self, name: &str) -> i64 {
        self.0.get(name).and_then(|text| text.trim().parse().ok()).unwrap_or(0)
    }

    fn set(&mut self, _: &str, _: i64) {}

    fn fail(&mut self, text: &str, why: &'static str) {
        self.0.fatal_error(text.trim(), why);
    }
}

impl Process {
    /// Expands a word to one string, without field splitting or globbing.
    pub(crate) fn text(&mut self, word: &Word, world: &mut World<'_>) -> String {
        let mut out = String::new();
        for (i, piece) in word.iter().enumerate() {
            match piece {
                Piece::Text(text, false) if i == 0 && text.starts_with('~') => {
                    out.push_str(&self.home(text));
                }
                piece => out.push_str(&self.values(piece, world).join(" ")),
            }
            if self.is_too_large(out.len()) {
                return String::new();
            }
        }
        out
    }

    /// Returns whether an expansion of this size exceeds the limit, which is a fatal error.
    fn is_too_large(&mut self, bytes: usize) -> bool {
        if bytes > EXPANSION_BYTES_MAX {
            self.fatal_error("expansion", "result too large (the limit is 64 MiB)");
        }
        bytes > EXPANSION_BYTES_MAX
    }

    /// Expands a word to a glob pattern, escaping its quoted parts.
    pub(crate) fn pattern(&mut self, word: &Word, world: &mut World<'_>) -> String {
        let expand_piece = |process: &mut Process, piece: &Piece, world: &mut World<'_>| {
            let text = process.values(piece, world).join(" ");
            if is_quoted(piece) { glob::escape(&text) } else { text }
        };
        word.iter().map(|piece| expand_piece(self, piece, world)).collect()
    }

    fn home(&self, text: &str) -> String {
        let home = self.get("HOME").unwrap_or_default();
        match text.strip_prefix('~') {
            Some(rest) if rest.is_empty() || rest.starts_with('/') => format!("{home}{rest}"),
            _ => text.to_string(),
        }
    }

    /// Expands one piece of a word. `$@` and `${array[@]}` give several values.
    fn values(&mut self, piece: &Piece, world: &mut World<'_>) -> Vec<String> {
        vec![match piece {
            Piece::Text(text, _) => text.clone(),
            Piece::Slot(slot, _) => self.slot(*slot).to_string(),
            Piece::File(slot) => {
                let path = format!("/dev/fd/{}", 63 - slot.min(&50));
                let text = self.slot(*slot);
                let text = if text.is_empty() { text } else { format!("{text}\n").into() };
                // The file is in memory, so the write can't fail.
                let _ = world.files.put(&path, crate::files::Node::file(text));
                path
            }
            Piece::Sum(word) => {
                let text = self.text(word, world);
                sum(&text, &mut ProcessVariables(self)).to_string()
            }
            Piece::Var(var) => return self.variable(var, world),
        }]
    }

    fn variable(&mut self, var: &Var, world: &mut World<'_>) -> Vec<String> {
        let index = match &var.index {
            Some(word) => Some(self.text(word, world)),
            None if matches!(var.name.as_str(), "@" | "*") => Some(var.name.clone()),
            None => None,
        };
        let all = index.as_deref().is_some_and(|index| matches!(index, "@" | "*"));
        if all {
            return self.all_values(var, index.as_deref() == Some("*"), world);
        }
        let value = match index {
            None => self.get(&var.name),
            Some(index) => {
                let mut sums = ProcessVariables(self);
                let index = sums.key(&var.name, &index);
                self.element(&var.name, &index)
            }
        };
        vec![self.changed(var, value, world)]
    }

    /// Expands `$@` or a whole array, applying the expansion's operator to each element.
    fn all_values(&mut self, var: &Var, joined: bool, world: &mut World<'_>) -> Vec<String> {
        let mut values: Vec<Str> = match (var.op, var.index.is_some()) {
            (_, false) => self.args.clone(),
            (Some('K'), true) => self.elements(&var.name).into_iter().map(|(key, _)| key).collect(),
            _ => self.elements(&var.name).into_iter().map(|(_, value)| value).collect(),
        };
        match var.op {
            Some('l') => return vec![values.len().to_string()],
            Some('s') => {
                let mut number = |at: usize| {
                    let word = var.args.get(at)?;
                    let text = self.text(word, world);
                    Some(sum(&text, &mut ProcessVariables(self)))
                };
                let first = match number(0).unwrap_or(0) {
                    first if first < 0 => first + values.len() as i64,
                    // Positional parameters are numbered from 1.
                    first => (first - i64::from(var.index.is_none())).max(0),
                };
                let count = usize::try_from(number(1).unwrap_or(i64::MAX).max(0));
                let rest = values.into_iter().skip(usize::try_from(first).unwrap_or(usize::MAX));
                values = rest.take(count.unwrap_or(usize::MAX)).collect();
            }
            Some('-' | '+' | '=' | '?') => {
                let value = (!values.is_empty()).then(|| join_all(&values));
                if var.op != Some('-') || value.is_none() {
                    return vec![self.changed(var, value, world)];
                }
            }
            Some('K') | None => {}
            Some(_) => {
                let changed = values.into_iter().map(|v| self.changed(var, Some(v), world).into());
                values = changed.collect();
            }
        }
        if joined && var.quoted {
            let separator: String =
                self.get("IFS").map_or(" ".into(), |all| all.chars().take(1).collect());
            return vec![values.iter().map(Str::as_str).collect::<Vec<_>>().join(&separator)];
        }
        values.into_iter().map(|value| value.to_string()).collect()
    }

    /// Applies the operator of a `${name…}` expansion to a value.
    fn changed(&mut self, var: &Var, value: Option<Str>, world: &mut World<'_>) -> String {
        self.note_expansion(&var.name);
        if var.op.is_none() {
            self.causes.expand(&var.name, value.is_some());
        }

        let op = match var.op {
            Some(op) => op,
            None => {
                if value.is_none() && self.flags.unset && !"@*#".contains(&var.name) {
                    self.missing_parameter(&var.name, "parameter not set");
                }
                return value.unwrap_or_default().to_string();
            }
        };
        // `${NAME:-}` is how a script tests a variable under `set -u`.
        if op == '-' && var.args.iter().all(Vec::is_empty) {
            self.causes.expand(&var.name, value.is_some());
        }

        let set = value.clone().filter(|value| !var.colon || !value.is_empty());
        let mut arg = |process: &mut Process, at: usize| {
            var.args.get(at).map(|word| process.text(word, world)).unwrap_or_default()
        };
        let value = value.unwrap_or_default();
        match op {
            '-' => set.map(|v| v.to_string()).unwrap_or_else(|| arg(self, 0)),
            '+' => {
                if set.is_some() {
                    arg(self, 0)
                } else {
                    String::new()
                }
            }
            '=' => set.map(|v| v.to_string()).unwrap_or_else(|| {
                let value = arg(self, 0);
                self.set(&var.name, value.clone());
                value
            }),
            '?' => set.map(|v| v.to_string()).unwrap_or_else(|| {
                let why = arg(self, 0);
                let why = if why.is_empty() { "parameter not set or null".into() } else { why };
                self.missing_parameter(&var.name, &why);
                String::new()
            }),
            'l' => value.chars().count().to_string(),
            '!' => self.get(&value).unwrap_or_default().to_string(),
            '#' | '%' | 'H' | 'P' => {
                let pattern = self.pattern(&var.args[0], world);
                strip(&value, op, &pattern)
            }
            '/' | 'G' | 'B' | 'E' => {
                let pattern = self.pattern(&var.args[0], world);
                let other = var.args.get(1).map(|word| self.text(word, world)).unwrap_or_default();
                let replaced = replace(&value, op, &pattern, &other);
                if self.is_too_large(replaced.len()) { String::new() } else { replaced }
            }
            'U' => value.to_uppercase(),
            'L' => value.to_lowercase(),
            '^' | ',' => {
                let mut chars = value.chars();
                let Some(first) = chars.next() else { return String::new() };
                let first = if op == '^' {
                    first.to_uppercase().to_string()
                } else {
                    first.to_lowercase().to_string()
                };
                first + chars.as_str()
            }
            's' => {
                let (from, len) = (arg(self, 0), var.args.get(1).map(|_| arg(self, 1)));
                let from = sum(&from, &mut ProcessVariables(self));
                let len = len.map(|len| sum(&len, &mut ProcessVariables(self)));
                part(&value, from, len)
            }
            _ => match arg(self, 0).as_str() {
                "Q" => base::words::shell_quote(&value),
                "U" => value.to_uppercase(),
                "L" => value.to_lowercase(),
                _ => {
                    self.fatal_error(&var.name, "bad substitution");
                    String::new()
                }
            },
        }
    }

    /// Expands words to fields, with field splitting and globbing.
    pub(crate) fn fields(&mut self, words: &[Word], world: &mut World<'_>) -> Vec<String> {
        if let Some(fields) = literal_fields(words) {
            return fields;
        }

        let (mut out, mut bytes) = (Vec::new(), 0);
        let separators = self.get("IFS").unwrap_or(base::lit!(" \t\n"));
        let bash = self.flags.bash;
        for word in words.iter().flat_map(|word| expand_braces(word, bash)) {
            let mut fields = Fields::default();
            self.add_word(&word, false, &separators, &mut fields, world);
            if self.is_too_large(bytes + fields.bytes + fields.open.len()) {
                return Vec::new();
            }
            fields.end();
            for pattern in fields.done {
                bytes += pattern.len();
                if out.len() >= WORDS_MAX || bytes > EXPANSION_BYTES_MAX {
                    self.fatal_error("sh", "Argument list too long");
                    return Vec::new();
                }
                if glob::has_wildcard(&pattern) && !self.flags.no_glob {
                    let found = self.glob(&pattern, world);
                    if !found.is_empty() || self.flags.null_glob {
                        out.extend(found);
                        continue;
                    }
                }
                out.push(glob::unescape(&pattern));
            }
        }
        out
    }

    /// Adds a word's pieces to the fields. With `splits_text`, unquoted text is split too, as in `${x:-a b}`.
    fn add_word(
        &mut self,
        word: &Word,
        splits_text: bool,
        separators: &str,
        fields: &mut Fields,
        world: &mut World<'_>,
    ) {
        // An empty string next to a quoted "$@" or "${array[@]}" must not create a field.
        let is_all = |var: &Var| {
            var.name == "@"
                || matches!(var.index.as_deref(), Some([Piece::Text(text, _)]) if text == "@")
        };
        let has_all =
            word.iter().any(|piece| matches!(piece, Piece::Var(var) if var.quoted && is_all(var)));
        for (i, piece) in word.iter().enumerate() {
            match piece {
                Piece::Text(text, true) => {
                    fields.some |= !has_all || !text.is_empty();
                    fields.add(&glob::escape(text));
                }
                Piece::Text(text, false) if splits_text => fields.split(text, separators),
                Piece::Text(text, false) if i == 0 && text.starts_with('~') => {
                    fields.add(&self.home(text))
                }
                Piece::Text(text, false) => fields.add(text),
                Piece::Var(var) if let Some(word) = self.chosen_word(var) => {
                    self.add_word(word, true, separators, fields, world);
                }
                piece => {
                    for (n, value) in self.values(piece, world).iter().enumerate() {
                        // Unquoted values are joined by the first separator, and split again.
                        match separators.get(..1).filter(|_| !is_quoted(piece)) {
                            _ if n == 0 => {}
                            Some(first) => fields.split(first, separators),
                            None => fields.end(),
                        }
                        if is_quoted(piece) {
                            fields.some = true;
                            fields.add(&glob::escape(value));
                        } else {
                            fields.split(value, separators);
                        }
                    }
                }
            }
            if fields.bytes + fields.open.len() > EXPANSION_BYTES_MAX {
                return;
            }
        }
    }

    /// Returns the word that an unquoted `${name:-word}` or `${name:+word}` stands for, which keeps its own quotes.
    fn chosen_word<'a>(&self, var: &'a Var) -> Option<&'a Word> {
        let op = var.op.filter(|op| !var.quoted && matches!(op, '-' | '+'))?;
        let value = match var.index.as_deref() {
            None if matches!(var.name.as_str(), "@" | "*") => self.args.first().cloned(),
            None => self.get(&var.name),
            Some([Piece::Text(text, _)]) if text == "@" => {
                self.elements(&var.name).pop().map(|(_, value)| value)
            }
            Some(_) => return None,
        };
        let is_set = value.is_some_and(|value| !var.colon || !value.is_empty());
        var.args.first().filter(|_| is_set == (op == '+'))
    }

    /// Returns the paths that match a glob pattern, sorted.
    fn glob(&self, pattern: &str, world: &World<'_>) -> Vec<String> {
        let full = pattern.starts_with('/');
        let mut found = vec![if full { "/".to_string() } else { String::new() }];
        for part in pattern.split('/').filter(|part| !part.is_empty()) {
            let mut next = Vec::new();
            for dir in &found {
                let glue = if dir.is_empty() || dir.ends_with('/') { "" } else { "/" };
                if !glob::has_wildcard(part) {
                    let path = format!("{dir}{glue}{}", glob::unescape(part));
                    if world.files.link(&join(&self.cwd, &path)).is_some() {
                        next.push(path);
                    }
                    continue;
                }
                let hidden = part.starts_with('.');
                for name in world.files.list(&world.files.real_path(&join(&self.cwd, dir))) {
                    if glob::matches(part, &name) && name.starts_with('.') == hidden {
                        next.push(format!("{dir}{glue}{name}"));
                    }
                }
            }
            found = next;
            found.truncate(WORDS_MAX);
        }
        if pattern.ends_with('/') {
            found.retain(|path| world.files.is_dir(&join(&self.cwd, path)));
            found.iter_mut().for_each(|path| path.push('/'));
        }
        found
    }

    /// Records a fatal error that aborts the script.
    pub(crate) fn fatal_error(&mut self, name: &str, why: &str) {
        if self.fault.is_none() {
            self.fault = Some(format!("sh: {name}: {why}\n"));
            self.causes.set(None);
        }
    }

    /// Aborts the script because a required parameter isn't set.
    fn missing_parameter(&mut self, name: &str, why: &str) {
        if self.fault.is_none() {
            self.fatal_error(name, why);
            self.causes.require(name);
        }
    }

    /// Changes the working directory. The error is the shell's message.
    pub(crate) fn change_dir(&mut self, to: &str, world: &World<'_>) -> Result<(), String> {
        let path = join(&self.cwd, to);
        let why = match world.files.node(&path) {
            Some(node) if node.is_dir() => {
                let old = std::mem::replace(&mut self.cwd, path.as_str().into());
                self.set("OLDPWD", old);
                self.set("PWD", path);
                return Ok(());
            }
            None if world.files.below.open() => {
                self.cwd = path.as_str().into();
                self.set("PWD", path);
                return Ok(());
            }
            Some(_) => "Not a directory",
            None => MISSING,
        };
        world.files.fail(&path, why);
        Err(format!("sh: cd: can't cd to {to}: {why}\n"))
    }

    /// Expands the right-hand side of an assignment.
    pub(crate) fn value(&mut self, assign: &crate::parse::Assign, world: &mut World<'_>) -> Value {
        match &assign.value {
            Ok(word) => Value::Text(self.text(word, world).into()),
            Err(words) => {
                let mut list: Vec<(Str, Str)> = Vec::new();
                for (key, word) in words {
                    match key {
                        Some(key) => {
                            let (key, value) = (self.text(key, world), self.text(word, world));
                            list.push((key.into(), value.into()));
                        }
                        None => {
                            for value in self.fields(std::slice::from_ref(word), world) {
                                list.push((list.len().to_string().into(), value.into()));
                            }
                        }
                    }
                }
                Value::List(list)
            }
        }
    }
}

/// Fields under construction, as glob patterns with their quoted characters escaped.
#[derive(Default)]
struct Fields {
    done: Vec<String>,
    open: String,
    some: bool,
    /// Whether whitespace ended the last field, so that another separator doesn't start an empty one.
    after_blank: bool,
    /// The total size of `done`.
    bytes: usize,
}

impl Fields {
    fn add(&mut self, pattern: &str) {
        self.some |= !pattern.is_empty();
        self.open.push_str(pattern);
    }

    fn end(&mut self) {
        if std::mem::take(&mut self.some) {
            self.bytes += self.open.len();
            self.done.push(std::mem::take(&mut self.open));
        }
    }

    /// Appends text, splitting it at the `IFS` characters. A run of whitespace counts as one
    /// separator.
    fn split(&mut self, text: &str, separators: &str) {
        for c in text.chars() {
            if self.done.len() > WORDS_MAX {
                // The caller rejects this many words.
                return;
            }
            if !separators.contains(c) {
                // A backslash that comes from a variable is a literal.
                self.open.extend((c == '\\').then_some('\\').into_iter().chain([c]));
                self.some = true;
            } else if c.is_whitespace() {
                self.after_blank |= self.some;
                self.end();
            } else {
                self.some |= !std::mem::take(&mut self.after_blank);
                self.end();
            }
        }
    }
}

/// Returns the fields of words that have nothing to expand and are within the limits.
fn literal_fields(words: &[Word]) -> Option<Vec<String>> {
    let mut fields = Vec::with_capacity(words.len());
    let mut bytes = 0;
    for word in words {
        let [Piece::Text(text, is_quoted)] = word.as_slice() else { return None };
        for byte in text.as_bytes() {
            if !is_quoted && matches!(byte, b'*' | b'?' | b'[' | b'\\' | b'{' | b'~') {
                return None;
            }
        }

        // The size limit applies to patterns, in which every character may be escaped.
        bytes += 2 * text.len();
        if text.is_empty() || fields.len() >= WORDS_MAX || bytes > EXPANSION_BYTES_MAX {
            return None;
        }
        fields.push(text.clone());
    }
    Some(fields)
}

fn is_quoted(piece: &Piece) -> bool {
    match piece {
        Piece::Text(_, quoted) | Piece::Slot(_, quoted) => *quoted,
        Piece::Var(var) => var.quoted,
        Piece::Sum(_) | Piece::File(_) => true,
    }
}

fn join_all(values: &[Str]) -> Str {
    values.iter().map(Str::as_str).collect::<Vec<_>>().join(" ").into()
}

/// Returns a substring, as in `${name:from:len}`. A negative offset counts from the end.
fn part(text: &str, from: i64, len: Option<i64>) -> String {
    let chars: Vec<char> = text.chars().collect();
    let count = chars.len() as i64;
    let from = if from < 0 { count + from } else { from };
    let from = if (0..count).contains(&from) { from } else { count };
    let end = match len {
        Some(len) if len < 0 => (count + len).max(from),
        Some(len) => from.saturating_add(len).min(count),
        None => count,
    };
    chars[from as usize..end as usize].iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn substrings_count_from_either_end() {
        assert_eq!(part("shop-web", 0, Some(4)), "shop");
        assert_eq!(part("shop-web", -3, None), "web");
        assert_eq!(part("shop", 9, Some(1)), "");
    }
}
