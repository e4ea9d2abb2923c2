//! The shell's lexer.

use crate::parse::{NESTING_MAX, TOO_DEEP};
use crate::tools::{Escapes, expand_escapes};

/// A token of a script.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Token {
    Word(Vec<Raw>),
    Op(&'static str),
    Redirect(u8, &'static str),
    /// An arithmetic command: `(( … ))`.
    Sum(String),
}

/// A piece of a word, before its command substitutions are compiled.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Raw {
    /// Text, and whether it was quoted.
    Text(String, bool),
    /// A parameter expansion.
    Var(Box<RawVar>),
    /// A command substitution, and whether it was quoted.
    Command(String, bool),
    /// An arithmetic expansion: `$(( … ))`.
    Sum(Vec<Raw>),
    /// An array literal: `(a b c)`.
    List(Vec<Vec<Raw>>),
    /// A process substitution: `<(command)`.
    File(String),
}

/// A parameter expansion: `$name` or `${name[index]op…}`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RawVar {
    pub name: String,
    pub index: Option<Vec<Raw>>,
    /// The expansion's operator. See [`crate::parse::Var`].
    pub op: Option<char>,
    /// Whether the operator has a colon, which treats an empty value as unset.
    pub colon: bool,
    pub args: Vec<Vec<Raw>>,
    pub quoted: bool,
}

/// The pseudo file descriptor for redirecting both stdout and stderr.
pub(crate) const BOTH: u8 = 99;

/// A here-document whose body hasn't been read yet.
struct HereDocument {
    /// The index of the token that receives the body.
    token: usize,
    delimiter: String,
    /// Whether the body is expanded, which it is unless the delimiter was quoted.
    expands: bool,
    /// Whether leading tabs are removed (`<<-`).
    strips_tabs: bool,
}

/// Splits a script into tokens.
pub(crate) struct Lexer {
    text: Vec<char>,
    at: usize,
    /// Here-documents whose bodies start on the next line.
    here: Vec<HereDocument>,
    /// The number of enclosing expansions.
    depth: usize,
}

const BREAKS: &str = " \t\r\n;&|()<>";

impl Lexer {
    pub fn new(text: &str) -> Lexer {
        Lexer { text: text.chars().collect(), at: 0, here: Vec::new(), depth: 0 }
    }

    fn peek(&self) -> Option<char> {
        self.text.get(self.at).copied()
    }

    fn next(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.at += 1;
        Some(c)
    }

    fn eat(&mut self, text: &str) -> bool {
        let fits =
            { text.chars() }.enumerate().all(|(i, c)| self.text.get(self.at + i) == Some(&c));
        self.at += if fits { text.chars().count() } else { 0 };
        fits
    }

    /// Skips whitespace, comments and line continuations.
    fn space(&mut self) {
        while let Some(c) = self.peek() {
            match c {
                ' ' | '\t' | '\r' => self.at += 1,
                '\\' if self.text.get(self.at + 1) == Some(&'\n') => self.at += 2,
                '#' => {
                    while self.peek().is_some_and(|c| c != '\n') {
                        self.at += 1;
                    }
                }
                _ => return,
            }
        }
    }

    /// Tokenizes the whole script.
    pub fn all(mut self) -> Result<Vec<Token>, String> {
        self.tokens(false)
    }

    /// Reads the commands of `$( … )`, and returns their text.
    fn substitution(&mut self) -> Result<String, String> {
        let (start, outer) = (self.at, std::mem::take(&mut self.here));
        self.tokens(true)?;
        self.here = outer;
        if !self.eat(")") {
            return Err("sh: syntax error: unexpected end of file (expecting \")\")".into());
        }
        Ok(self.text[start..self.at - 1].iter().collect())
    }

    /// Reads tokens up to the end, or with `is_nested` up to an unmatched closing parenthesis.
    fn tokens(&mut self, is_nested: bool) -> Result<Vec<Token>, String> {
        let mut out: Vec<Token> = Vec::new();
        // The open parentheses, and `c` for each open `case`, whose patterns end with a parenthesis.
        let mut open = Vec::new();
        loop {
            self.space();
            let Some(c) = self.peek().filter(|c| !is_nested || *c != ')' || !open.is_empty())
            else {
                break;
            };
            if c == '\n' {
                self.at += 1;
                out.push(Token::Op("\n"));
                self.read_here(&mut out)?;
            } else if c == '(' && begins(&out) && self.sum(&mut out) {
                // `sum` has consumed an arithmetic command.
            } else if let Some(redirect) = self.redirect() {
                out.push(Token::Redirect(redirect.0, redirect.1));
                if redirect.1 == "<<" {
                    self.begin_here(&mut out);
                }
            } else if let Some(op) = self.op() {
                match op {
                    "(" => open.push('('),
                    ")" => drop(open.pop_if(|last| *last == '(')),
                    _ => {}
                }
                out.push(Token::Op(op));
            } else {
                let starts = begins(&out);
                let mut word = self.word(&|c| BREAKS.contains(c))?;
                if self.peek() == Some('(') && takes_list(&word) {
                    self.at += 1;
                    word.push(Raw::List(self.list()?));
                }
                match word.as_slice() {
                    [Raw::Text(text, false)] if starts && text == "case" => open.push('c'),
                    [Raw::Text(text, false)] if starts && text == "esac" => drop(open.pop()),
                    _ => {}
                }
                let tests = starts && word == [Raw::Text("[[".into(), false)];
                out.push(Token::Word(word));
                if tests {
                    self.test(&mut out)?;
                }
            }
        }
        self.read_here(&mut out)?;
        Ok(out)
    }

    fn op(&mut self) -> Option<&'static str> {
        [";;", "&&", "||", "|&", ";", "&", "|", "(", ")"].into_iter().find(|op| self.eat(op))
    }

    /// Reads `(( … ))`. Returns false if the parentheses are two nested subshells instead.
    fn sum(&mut self, out: &mut Vec<Token>) -> bool {
        let start = self.at;
        if self.eat("((")
            && let Ok(text) = self.balanced()
            && self.eat(")")
        {
            out.push(Token::Sum(text));
            return true;
        }
        self.at = start;
        false
    }

    /// Reads the words of `[[ … ]]`, where shell operators have different meanings.
    fn test(&mut self, out: &mut Vec<Token>) -> Result<(), String> {
        loop {
            while self.peek().is_some_and(char::is_whitespace) {
                self.at += 1;
            }
            if self.peek().is_none() {
                return Err("sh: syntax error: unexpected end of file (expecting \"]]\")".into());
            }
            let after = self.text.get(self.at + 2).copied();
            if after.is_none_or(|c| BREAKS.contains(c)) && self.eat("]]") {
                out.push(Token::Word(vec![Raw::Text("]]".into(), false)]));
                return Ok(());
            }
            let pattern = out.last() == Some(&Token::Word(vec![Raw::Text("=~".into(), false)]));
            let op = ["&&", "||", "(", ")"].into_iter().find(|op| !pattern && self.eat(op));
            if let Some(op) = op {
                out.push(Token::Op(op));
                continue;
            }
            let word = self.word(&|c| c.is_whitespace() || c == ')' && !pattern)?;
            // A line continuation leaves an empty word.
            out.extend((!word.is_empty()).then_some(Token::Word(word)));
        }
    }

    fn list(&mut self) -> Result<Vec<Vec<Raw>>, String> {
        let mut words = Vec::new();
        loop {
            self.space();
            match self.peek() {
                None => return Err("sh: syntax error: unexpected end of file".into()),
                Some('\n') => self.at += 1,
                Some(')') => {
                    self.at += 1;
                    return Ok(words);
                }
                Some(c) if BREAKS.contains(c) => {
                    return Err(format!("sh: syntax error: unexpected \"{c}\""));
                }
                Some(_) => words.push(self.word(&|c| BREAKS.contains(c))?),
            }
        }
    }

    fn redirect(&mut self) -> Option<(u8, &'static str)> {
        let start = self.at;
        if self.eat("&>>") {
            return Some((BOTH, ">>"));
        }
        if self.eat("&>") {
            return Some((BOTH, ">"));
        }
        let digit = self.peek().and_then(|c| c.to_digit(10));
        self.at += usize::from(digit.is_some());
        let substitutes = matches!(self.text.get(self.at + 1), Some('('));
        let ops = [">>", ">&", ">|", "<<<", "<<", "<&", "<>", ">", "<"];
        let found = ops.into_iter().find(|op| !substitutes && self.eat(op));
        let Some(op) = found else {
            self.at = start;
            return None;
        };
        let default = u8::from(op.starts_with('>'));
        Some((digit.map_or(default, |d| d as u8), op))
    }

    fn begin_here(&mut self, out: &mut Vec<Token>) {
        let strip = self.eat("-");
        while self.eat(" ") {}
        let mut word = String::new();
        let mut quoted = false;
        while let Some(c) = self.peek().filter(|c| !BREAKS.contains(*c)) {
            self.at += 1;
            if matches!(c, '"' | '\'' | '\\') {
                quoted = true;
            } else {
                word.push(c);
            }
        }
        out.push(Token::Word(Vec::new()));
        self.here.push(HereDocument {
            token: out.len() - 1,
            delimiter: word,
            expands: !quoted,
            strips_tabs: strip,
        });
    }

    fn read_here(&mut self, out: &mut [Token]) -> Result<(), String> {
        for document in std::mem::take(&mut self.here) {
            let HereDocument { token: place, delimiter: end, expands, strips_tabs: strip } =
                document;
            let mut body = String::new();
            loop {
                if self.at >= self.text.len() {
                    return Err("sh: syntax error: unexpected end of file (here-document)".into());
                }
                let mut line = String::new();
                while let Some(c) = self.next().filter(|c| *c != '\n') {
                    line.push(c);
                }
                let line = if strip { line.trim_start_matches('\t') } else { &line };
                if line == end {
                    break;
                }
                body.push_str(line);
                body.push('\n');
            }
            out[place] =
                Token::Word(if expands { quoted(&body)? } else { vec![Raw::Text(body, true)] });
        }
        Ok(())
    }

    fn word(&mut self, ends: &dyn Fn(char) -> bool) -> Result<Vec<Raw>, String> {
        let mut out = Vec::new();
        let mut text = String::new();
        while let Some(c) = self.peek() {
            if matches!(c, '<' | '>') && self.text.get(self.at + 1) == Some(&'(') {
                self.at += 2;
                flush(&mut out, &mut text, false);
                out.push(Raw::File(self.nested(Lexer::substitution)?));
                continue;
            }
            if ends(c) {
                break;
            }
            self.at += 1;
            if !"\\'\"$`".contains(c) {
                text.push(c);
                continue;
            }
            flush(&mut out, &mut text, false);
            match c {
                '\\' => match self.next() {
                    Some('\n') | None => {}
                    Some(c) => out.push(Raw::Text(c.into(), true)),
                },
                '\'' => out.push(Raw::Text(self.until('\'', false)?, true)),
                '$' if self.eat("'") => {
                    out.push(Raw::Text(
                        expand_escapes(&self.until('\'', true)?, Escapes::C).0,
                        true,
                    ));
                }
                '$' if self.peek() == Some('"') => {}
                '"' => {
                    out.push(Raw::Text(String::new(), true));
                    self.quoted(&mut out, Some('"'))?;
                }
                c => out.push(self.dollar(c, false)?),
            }
        }
        flush(&mut out, &mut text, false);
        Ok(out)
    }

    fn quoted(&mut self, out: &mut Vec<Raw>, end: Option<char>) -> Result<(), String> {
        let mut text = String::new();
        loop {
            let c = match self.next() {
                None if end.is_none() => break,
                None => return Err("sh: syntax error: unterminated quoted string".into()),
                Some(c) => c,
            };
            match c {
                c if Some(c) == end => break,
                '\\' => match self.next() {
                    Some('\n') => {}
                    None => text.push('\\'),
                    Some(c @ ('"' | '\\' | '$' | '`')) if c != '"' || end.is_some() => text.push(c),
                    Some(c) => text.extend(['\\', c]),
                },
                '$' | '`' => {
                    flush(out, &mut text, true);
                    out.push(self.dollar(c, true)?);
                }
                c => text.push(c),
            }
        }
        flush(out, &mut text, true);
        Ok(())
    }

    fn dollar(&mut self, first: char, is_quoted: bool) -> Result<Raw, String> {
        self.nested(|lexer| lexer.expansion(first, is_quoted))
    }

    fn nested<T>(
        &mut self,
        read: impl FnOnce(&mut Lexer) -> Result<T, String>,
    ) -> Result<T, String> {
        if self.depth >= NESTING_MAX {
            return Err(TOO_DEEP.into());
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }

    fn expansion(&mut self, first: char, is_quoted: bool) -> Result<Raw, String> {
        if first == '`' {
            return Ok(Raw::Command(self.backquoted()?, is_quoted));
        }
        let start = self.at;
        if self.eat("((") {
            let inside = self.balanced()?;
            if self.eat(")") {
                let mut pieces = Vec::new();
                Lexer { depth: self.depth, ..Lexer::new(&inside) }.quoted(&mut pieces, None)?;
                return Ok(Raw::Sum(pieces));
            }
            self.at = start;
        }
        if self.eat("(") {
            let mut text = self.substitution()?;
            // `$(<file)` expands to the file's contents.
            if text
                .trim_start()
                .strip_prefix('<')
                .is_some_and(|rest| rest.split_whitespace().count() == 1)
            {
                text.insert_str(0, "cat ");
            }
            return Ok(Raw::Command(text, is_quoted));
        }
        if self.eat("{") {
            return self.braced(is_quoted);
        }
        let name = self.name();
        Ok(if name.is_empty() {
            Raw::Text("$".into(), is_quoted)
        } else {
            Raw::Var(Box::new(RawVar { name, quoted: is_quoted, ..RawVar::default() }))
        })
    }

    /// Reads the name of a variable or special parameter.
    fn name(&mut self) -> String {
        let mut name = String::new();
        match self.peek() {
            Some(c) if "?$!#@*-".contains(c) || c.is_ascii_digit() => {
                self.at += 1;
                name.push(c);
            }
            _ => {
                while let Some(c) = self.peek().filter(|c| c.is_ascii_alphanumeric() || *c == '_') {
                    name.push(c);
                    self.at += 1;
                }
            }
        }
        name
    }

    fn braced(&mut self, quoted: bool) -> Result<Raw, String> {
        let later = self.text.get(self.at + 1).copied();
        let ends = matches!(later, Some('}' | ':' | '-' | '=' | '+' | '?' | '%') | None);
        let length = !ends && self.eat("#");
        let names = !ends && self.eat("!");
        let mut name = self.name();
        while name.chars().all(|c| c.is_ascii_digit()) && !name.is_empty() {
            let Some(c) = self.peek().filter(char::is_ascii_digit) else { break };
            self.at += 1;
            name.push(c);
        }
        let mut var = RawVar { name, quoted, ..RawVar::default() };
        if self.eat("[") {
            var.index = Some(self.word(&|c| c == ']')?);
            self.eat("]");
        }
        if length {
            var.op = Some('l');
        } else if names {
            var.op = Some(if var.index.is_some() { 'K' } else { '!' });
        }
        if !self.eat("}") {
            self.operation(&mut var)?;
            if !self.eat("}") {
                return Err("sh: syntax error: unterminated \"${\"".into());
            }
        }
        Ok(Raw::Var(Box::new(var)))
    }

    /// Reads the operator and arguments of `${name…}`.
    fn operation(&mut self, var: &mut RawVar) -> Result<(), String> {
        var.colon = self.eat(":");
        let Some(c) = self.peek() else { return Ok(()) };
        if var.colon && !"-=+?".contains(c) {
            var.op = Some('s');
            var.args.push(self.word(&|c| matches!(c, ':' | '}'))?);
            if self.eat(":") {
                var.args.push(self.word(&|c| c == '}')?);
            }
            return Ok(());
        }
        self.at += 1;
        let doubled = "#%^,/".contains(c) && self.eat(&c.to_string());
        var.op = Some(match (c, doubled) {
            ('#', true) => 'H',
            ('%', true) => 'P',
            ('^', true) => 'U',
            (',', true) => 'L',
            ('/', true) => 'G',
            ('/', false) if self.eat("#") => 'B',
            ('/', false) if self.eat("%") => 'E',
            (c, _) => c,
        });
        if c == '/' {
            var.args.push(self.word(&|c| matches!(c, '/' | '}'))?);
            self.eat("/");
        }
        if !"-=+?#%^,/@".contains(c) {
            return Err("sh: syntax error: bad substitution".into());
        }
        var.args.push(self.word(&|c| c == '}')?);
        Ok(())
    }

    /// Reads up to the closing quote `end`. With `escapes`, a backslash escapes the quote.
    fn until(&mut self, end: char, escapes: bool) -> Result<String, String> {
        let mut text = String::new();
        loop {
            match self.next() {
                None => return Err("sh: syntax error: unterminated quoted string".into()),
                Some(c) if c == end => return Ok(text),
                Some('\\') if escapes => {
                    text.push('\\');
                    text.extend(self.next());
                }
                Some(c) => text.push(c),
            }
        }
    }

    fn backquoted(&mut self) -> Result<String, String> {
        let mut text = String::new();
        loop {
            match self.next() {
                None => return Err("sh: syntax error: unterminated quoted string".into()),
                Some('`') => return Ok(text),
                Some('\\') => match self.next() {
                    Some(c @ ('`' | '\\' | '$')) => text.push(c),
                    Some(c) => text.extend(['\\', c]),
                    None => {}
                },
                Some(c) => text.push(c),
            }
        }
    }

    /// Reads up to the matching closing parenthesis.
    fn balanced(&mut self) -> Result<String, String> {
        let mut depth = 1;
        let mut quote = None;
        let mut text = String::new();
        while let Some(c) = self.next() {
            match (quote, c) {
                (Some('"') | None, '\\') => {
                    text.push(c);
                    text.extend(self.next());
                    continue;
                }
                (Some(q), c) if q == c => quote = None,
                (Some(_), _) => {}
                (None, '\'' | '"') => quote = Some(c),
                (None, '(') => depth += 1,
                (None, ')') => {
                    depth -= 1;
                    if depth == 0 {
                        return Ok(text);
                    }
                }
                _ => {}
            }
            text.push(c);
        }
        Err("sh: syntax error: unexpected end of file (expecting \")\")".into())
    }
}

/// Tokenizes text by the rules of double quotes and here-documents.
pub(crate) fn quoted(text: &str) -> Result<Vec<Raw>, String> {
    let mut out = Vec::new();
    Lexer::new(text).quoted(&mut out, None)?;
    Ok(out)
}

/// Returns whether a command can start after these tokens.
fn begins(tokens: &[Token]) -> bool {
    const WORDS: &[&str] =
        &["then", "else", "elif", "if", "do", "while", "until", "!", "{", "for", "time"];
    match tokens.last() {
        None | Some(Token::Op(_) | Token::Sum(_)) => true,
        Some(Token::Redirect(..)) => false,
        Some(Token::Word(raw)) => match raw.as_slice() {
            [Raw::Text(text, false)] => WORDS.contains(&text.as_str()),
            _ => false,
        },
    }
}

/// Returns whether a word is `name=` or `name+=`, which an array literal may follow.
fn takes_list(word: &[Raw]) -> bool {
    let [Raw::Text(text, false)] = word else { return false };
    let name = text.strip_suffix('=').map(|name| name.trim_end_matches('+'));
    name.is_some_and(is_name)
}

/// Returns whether `text` is a valid variable name.
pub(crate) fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

fn flush(out: &mut Vec<Raw>, text: &mut String, quoted: bool) {
    if !text.is_empty() {
        out.push(Raw::Text(std::mem::take(text), quoted));
    }
}
