//! The shell's lexer.

mod expansion;
pub mod outline;

use crate::parse::{NESTING_MAX, SyntaxError, TOO_DEEP, ended};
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

/// An open construct, inside which a `)` doesn't end a command substitution.
#[derive(PartialEq)]
enum Enclosure {
    Parenthesis,
    /// A `case` command, whose patterns end with a parenthesis.
    Case,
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
        let is_next =
            text.chars().enumerate().all(|(offset, c)| self.text.get(self.at + offset) == Some(&c));
        if is_next {
            self.at += text.chars().count();
        }
        is_next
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

    /// Tokenizes the whole script. Also returns the number of characters before each token.
    pub fn all(mut self) -> Result<(Vec<Token>, Vec<usize>), SyntaxError> {
        self.tokens(false)
    }

    /// Reads the commands of `$( … )`, and returns their text.
    fn substitution(&mut self) -> Result<String, SyntaxError> {
        let start = self.at;
        let outer_documents = std::mem::take(&mut self.here);
        self.tokens(true)?;
        self.here = outer_documents;

        if !self.eat(")") {
            return Err(ended(")"));
        }
        Ok(self.text[start..self.at - 1].iter().collect())
    }

    /// Reads tokens up to the end, or with `is_nested` up to an unmatched closing parenthesis.
    fn tokens(&mut self, is_nested: bool) -> Result<(Vec<Token>, Vec<usize>), SyntaxError> {
        let mut out = Vec::new();
        let mut offsets = Vec::new();
        let mut enclosures = Vec::new();

        loop {
            self.space();
            let offset = self.at;
            match self.peek() {
                None => break,
                Some(')') if is_nested && enclosures.is_empty() => break,
                Some('\n') => {
                    self.at += 1;
                    out.push(Token::Op("\n"));
                    self.read_here(&mut out)?;
                }
                Some('(') if begins(&out) && self.sum(&mut out) => {}
                Some(_) => self.token(&mut out, &mut enclosures)?,
            }
            offsets.resize(out.len(), offset);
        }

        self.read_here(&mut out)?;
        Ok((out, offsets))
    }

    /// Reads a redirection, an operator or a word.
    fn token(
        &mut self,
        out: &mut Vec<Token>,
        enclosures: &mut Vec<Enclosure>,
    ) -> Result<(), SyntaxError> {
        if let Some((stream, op)) = self.redirect() {
            out.push(Token::Redirect(stream, op));
            if op == "<<" {
                self.begin_here(out);
            }
            return Ok(());
        }

        if let Some(op) = self.op() {
            match op {
                "(" => enclosures.push(Enclosure::Parenthesis),
                ")" => drop(enclosures.pop_if(|last| *last == Enclosure::Parenthesis)),
                _ => {}
            }
            out.push(Token::Op(op));
            return Ok(());
        }

        let mut word = self.word(&|c| BREAKS.contains(c))?;
        if self.peek() == Some('(') && takes_list(&word) {
            self.at += 1;
            word.push(Raw::List(self.list()?));
        }

        // A reserved word counts only where a command starts.
        let reserved = match word.as_slice() {
            [Raw::Text(text, false)] if begins(out) => text.as_str(),
            _ => "",
        };
        match reserved {
            "case" => enclosures.push(Enclosure::Case),
            "esac" => drop(enclosures.pop()),
            _ => {}
        }

        let starts_test = reserved == "[[";
        out.push(Token::Word(word));
        if starts_test { self.test(out) } else { Ok(()) }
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
    fn test(&mut self, out: &mut Vec<Token>) -> Result<(), SyntaxError> {
        loop {
            while self.peek().is_some_and(char::is_whitespace) {
                self.at += 1;
            }
            if self.peek().is_none() {
                return Err(ended("]]"));
            }

            let after = self.text.get(self.at + 2).copied();
            if after.is_none_or(|c| BREAKS.contains(c)) && self.eat("]]") {
                out.push(Token::Word(vec![Raw::Text("]]".into(), false)]));
                return Ok(());
            }

            // Parentheses and `|` belong to a regular expression.
            let is_regex = out.last() == Some(&Token::Word(vec![Raw::Text("=~".into(), false)]));
            let op = ["&&", "||", "(", ")"].into_iter().find(|op| !is_regex && self.eat(op));
            if let Some(op) = op {
                out.push(Token::Op(op));
                continue;
            }

            let word = self.word(&|c| c.is_whitespace() || c == ')' && !is_regex)?;
            // A line continuation leaves an empty word.
            out.extend((!word.is_empty()).then_some(Token::Word(word)));
        }
    }

    fn list(&mut self) -> Result<Vec<Vec<Raw>>, SyntaxError> {
        let mut words = Vec::new();
        loop {
            self.space();
            match self.peek() {
                None => return Err(ended("")),
                Some('\n') => self.at += 1,
                Some(')') => {
                    self.at += 1;
                    return Ok(words);
                }
                Some(c) if BREAKS.contains(c) => {
                    return Err(SyntaxError::Invalid(format!(
                        "sh: syntax error: unexpected \"{c}\""
                    )));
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

        // `<(` starts a process substitution.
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

    /// Reads a here-document's delimiter, and leaves an empty word for its body.
    fn begin_here(&mut self, out: &mut Vec<Token>) {
        let strips_tabs = self.eat("-");
        while self.eat(" ") {}

        let mut delimiter = String::new();
        let mut expands = true;
        while let Some(c) = self.peek().filter(|c| !BREAKS.contains(*c)) {
            self.at += 1;
            if matches!(c, '"' | '\'' | '\\') {
                expands = false;
            } else {
                delimiter.push(c);
            }
        }

        self.here.push(HereDocument { token: out.len(), delimiter, expands, strips_tabs });
        out.push(Token::Word(Vec::new()));
    }

    /// Reads the bodies of the pending here-documents into their tokens.
    fn read_here(&mut self, out: &mut [Token]) -> Result<(), SyntaxError> {
        for document in std::mem::take(&mut self.here) {
            let body = self.here_body(&document)?;
            let word = if document.expands { quoted(&body)? } else { vec![Raw::Text(body, true)] };
            out[document.token] = Token::Word(word);
        }
        Ok(())
    }

    fn here_body(&mut self, document: &HereDocument) -> Result<String, SyntaxError> {
        let mut body = String::new();
        while self.at < self.text.len() {
            let mut line = String::new();
            while let Some(c) = self.next().filter(|c| *c != '\n') {
                line.push(c);
            }

            let line = if document.strips_tabs { line.trim_start_matches('\t') } else { &line };
            if line == document.delimiter {
                return Ok(body);
            }
            body.push_str(line);
            body.push('\n');
        }
        let message = "sh: syntax error: unexpected end of file (here-document)";
        Err(SyntaxError::UnexpectedEnd(message.into()))
    }

    /// Reads a word, up to an unquoted character for which `ends` is true.
    fn word(&mut self, ends: &dyn Fn(char) -> bool) -> Result<Vec<Raw>, SyntaxError> {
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
            if "\\'\"$`".contains(c) {
                flush(&mut out, &mut text, false);
                self.quote_or_expansion(c, &mut out)?;
            } else {
                text.push(c);
            }
        }

        flush(&mut out, &mut text, false);
        Ok(out)
    }

    /// Reads the rest of an escape, a quoted string or an expansion that starts with `first`.
    fn quote_or_expansion(&mut self, first: char, out: &mut Vec<Raw>) -> Result<(), SyntaxError> {
        match first {
            '\\' => match self.next() {
                Some('\n') | None => {}
                Some(c) => out.push(Raw::Text(c.into(), true)),
            },
            '\'' => out.push(Raw::Text(self.until('\'', false)?, true)),
            '$' if self.eat("'") => {
                let (text, _) = expand_escapes(&self.until('\'', true)?, Escapes::C);
                out.push(Raw::Text(text, true));
            }
            // `$"…"` asks for a translation, and is otherwise the same as `"…"`.
            '$' if self.peek() == Some('"') => {}
            '"' => {
                // Even an empty string makes a field.
                out.push(Raw::Text(String::new(), true));
                self.quoted(out, Some('"'))?;
            }
            _ => out.push(self.dollar(first, false)?),
        }
        Ok(())
    }

    fn quoted(&mut self, out: &mut Vec<Raw>, end: Option<char>) -> Result<(), SyntaxError> {
        let mut text = String::new();
        loop {
            let c = match self.next() {
                None if end.is_none() => break,
                None => {
                    return Err(SyntaxError::Unterminated(
                        "sh: syntax error: unterminated quoted string".into(),
                    ));
                }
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

    fn nested<T>(
        &mut self,
        read: impl FnOnce(&mut Lexer) -> Result<T, SyntaxError>,
    ) -> Result<T, SyntaxError> {
        if self.depth >= NESTING_MAX {
            return Err(TOO_DEEP.into());
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }

    /// Reads up to the closing quote `end`. With `escapes`, a backslash escapes the quote.
    fn until(&mut self, end: char, escapes: bool) -> Result<String, SyntaxError> {
        let mut text = String::new();
        loop {
            match self.next() {
                None => {
                    return Err(SyntaxError::Unterminated(
                        "sh: syntax error: unterminated quoted string".into(),
                    ));
                }
                Some(c) if c == end => return Ok(text),
                Some('\\') if escapes => {
                    text.push('\\');
                    text.extend(self.next());
                }
                Some(c) => text.push(c),
            }
        }
    }

    /// Reads up to the matching closing parenthesis.
    fn balanced(&mut self) -> Result<String, SyntaxError> {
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
        Err(ended(")"))
    }
}

/// Tokenizes text by the rules of double quotes and here-documents.
pub(crate) fn quoted(text: &str) -> Result<Vec<Raw>, SyntaxError> {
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
