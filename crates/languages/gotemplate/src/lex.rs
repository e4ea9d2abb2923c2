//! Splits a template into text and the tokens of its actions.

use base::Str;

const SPACES: [char; 4] = [' ', '\t', '\r', '\n'];

/// A constant in an action.
#[derive(Clone, Debug, PartialEq)]
pub enum Literal {
    Nil,
    Bool(bool),
    Int(i64),
    Float(f64),
    Str(Str),
}

/// A lexical element. Chains such as `.a.b` are attached to the token that they follow.
#[derive(Clone, Debug, PartialEq)]
pub enum Token<'a> {
    Text(&'a str),
    /// `{{`.
    Open,
    /// `}}`.
    Close,
    /// A keyword or a function name, and its fields.
    Word(&'a str, &'a str),
    /// The fields of dot. Empty for dot itself.
    Fields(&'a str),
    /// A variable name with its `$`, and its fields.
    Variable(&'a str, &'a str),
    Literal(Literal),
    LeftParen,
    /// `)` and its fields.
    RightParen(&'a str),
    Pipe,
    Comma,
    /// `:=`.
    Declare,
    /// `=`.
    Assign,
}

/// Returns the tokens with their lines. An error has the line and the message.
pub fn tokens(text: &str) -> Result<Vec<(Token<'_>, u32)>, (u32, String)> {
    let mut lexer = Lexer { rest: text, line: 1, tokens: Vec::new() };
    while !lexer.rest.is_empty() {
        lexer.text_and_action().map_err(|message| (lexer.line, message))?;
    }
    Ok(lexer.tokens)
}

struct Lexer<'a> {
    rest: &'a str,
    line: u32,
    tokens: Vec<(Token<'a>, u32)>,
}

fn is_name(c: char) -> bool {
    c == '_' || c.is_alphanumeric()
}

impl<'a> Lexer<'a> {
    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.line += taken.bytes().filter(|byte| *byte == b'\n').count() as u32;
        self.rest = rest;
        taken
    }

    fn take_while(&mut self, keep: impl Fn(char) -> bool) -> &'a str {
        self.take(self.rest.find(|c| !keep(c)).unwrap_or(self.rest.len()))
    }

    fn eat(&mut self, prefix: &str) -> bool {
        let found = self.rest.starts_with(prefix);
        self.take(if found { prefix.len() } else { 0 });
        found
    }

    fn text_and_action(&mut self) -> Result<(), String> {
        let mut text = self.take(self.rest.find("{{").unwrap_or(self.rest.len()));
        let has_action = self.eat("{{");
        if self.rest.strip_prefix('-').is_some_and(|rest| rest.starts_with(SPACES)) {
            text = text.trim_end_matches(SPACES);
            self.take(2);
        }

        if !text.is_empty() {
            self.tokens.push((Token::Text(text), self.line));
        }
        if self.eat("/*") {
            self.take(self.rest.find("*/").ok_or("unclosed comment")? + 2);
            return self
                .close()
                .then_some(())
                .ok_or("comment ends before closing delimiter".into());
        }

        if has_action {
            self.tokens.push((Token::Open, self.line));
            while !self.close() {
                let token = self.token()?;
                self.tokens.push((token, self.line));
            }
            self.tokens.push((Token::Close, self.line));
        }
        Ok(())
    }

    /// Skips spaces, and consumes the end of the action if it is next.
    fn close(&mut self) -> bool {
        let has_space = !self.take_while(|c| SPACES.contains(&c)).is_empty();
        let trims = has_space && self.eat("-}}");
        if trims {
            self.take_while(|c| SPACES.contains(&c));
        }
        trims || self.eat("}}")
    }

    fn fields(&mut self) -> &'a str {
        if self.rest.starts_with('.') { self.take_while(|c| c == '.' || is_name(c)) } else { "" }
    }

    fn token(&mut self) -> Result<Token<'a>, String> {
        let mut chars = self.rest.chars();
        let first = chars.next().ok_or("unclosed action")?;
        let before_digit = chars.next().is_some_and(|c| c.is_ascii_digit());

        Ok(match first {
            '"' | '\'' | '`' => Token::Literal(self.quoted(first)?),
            _ if first.is_ascii_digit() || "+-.".contains(first) && before_digit => {
                Token::Literal(self.number()?)
            }
            '.' => Token::Fields(self.fields()),
            '$' => {
                let end = self.rest[1..].find(|c| !is_name(c));
                let name = self.take(end.map_or(self.rest.len(), |index| index + 1));
                Token::Variable(name, self.fields())
            }
            _ if is_name(first) => match self.take_while(is_name) {
                "nil" => Token::Literal(Literal::Nil),
                word @ ("true" | "false") => Token::Literal(Literal::Bool(word == "true")),
                word @ ("if" | "with" | "range") => Token::Word(word, ""),
                word => Token::Word(word, self.fields()),
            },
            _ if self.eat("(") => Token::LeftParen,
            _ if self.eat(")") => Token::RightParen(self.fields()),
            _ if self.eat("|") => Token::Pipe,
            _ if self.eat(",") => Token::Comma,
            _ if self.eat(":=") => Token::Declare,
            _ if self.eat("=") => Token::Assign,
            '-' => return Err("bad character U+002D '-'".into()),
            other => return Err(format!("unexpected \"{other}\" in operand")),
        })
    }

    fn number(&mut self) -> Result<Literal, String> {
        let is_part = |at: usize, c: char| {
            is_name(c)
                || c == '.'
                || "+-".contains(c) && (at == 0 || self.rest[..at].ends_with(['e', 'E', 'p', 'P']))
        };
        let end = self.rest.char_indices().find(|(at, c)| !is_part(*at, *c));
        let text = self.take(end.map_or(self.rest.len(), |(at, _)| at));
        crate::number::parse(text)
    }

    fn quoted(&mut self, quote: char) -> Result<Literal, String> {
        self.take(1);
        let mut text = String::new();
        loop {
            text.push_str(
                self.take_while(|c| c != quote && (quote == '`' || c != '\\' && c != '\n')),
            );
            if self.rest.starts_with(quote) {
                break;
            }
            if !self.eat("\\") {
                return Err("unterminated quoted string".into());
            }
            text.push(self.escape().ok_or("invalid syntax")?);
        }
        self.take(1);

        Ok(match quote {
            '\'' => Literal::Int(text.chars().next().ok_or("malformed character constant")? as i64),
            '`' => Literal::Str(text.replace('\r', "").into()),
            _ => Literal::Str(text.into()),
        })
    }

    /// Consumes the rest of an escape sequence, after its backslash.
    fn escape(&mut self) -> Option<char> {
        let first = self.rest.chars().next()?;
        let (digits, radix) = match first {
            'x' => (1..3, 16),
            'u' => (1..5, 16),
            'U' => (1..9, 16),
            '0'..='7' => (0..3, 8),
            _ => {
                let at = "\"'\\nrtabfv".find(first)?;
                self.take(1);
                return Some(char::from(b"\"'\\\n\r\t\x07\x08\x0c\x0b"[at]));
            }
        };
        let code = u32::from_str_radix(self.rest.get(digits.clone())?, radix).ok()?;
        self.take(digits.end);
        char::from_u32(code)
    }
}
