//! Parses Go templates.

use api::Json;

use super::{Base, Node, Pipe, Term};

/// The maximum nesting depth of actions.
const DEPTH_MAX: usize = 100;

const FUNCTIONS: &[&str] = &[
    "and",
    "base64decode",
    "eq",
    "exists",
    "ge",
    "gt",
    "html",
    "index",
    "le",
    "len",
    "lt",
    "ne",
    "not",
    "or",
    "print",
    "printf",
    "println",
    "slice",
];

#[derive(Clone, Debug, PartialEq)]
enum Token {
    /// An identifier, `.field`, `$variable` or operator.
    Word(String),
    Value(Json),
    Space,
}

/// Literal text, or the tokens of an action.
enum Part {
    Text(String),
    Action(Vec<Token>),
}

pub(super) fn template(text: &str) -> Result<Vec<Node>, String> {
    let mut parser = Parser { parts: parts(text)?.into_iter(), depth: 0 };
    match parser.nodes()? {
        (nodes, Close::Text) => Ok(nodes),
        (_, end) => Err(format!("unexpected {{{{{}}}}}", end.name())),
    }
}

fn parts(text: &str) -> Result<Vec<Part>, String> {
    let (mut parts, mut rest, mut trims) = (Vec::new(), text, false);
    while let Some((before, after)) = rest.split_once("{{") {
        let trims_before = after.starts_with("- ") || after.starts_with("-\n");
        let after = if trims_before { &after[1..] } else { after };
        let before = if trims { before.trim_start() } else { before };
        let before = if trims_before { before.trim_end() } else { before };
        parts.push(Part::Text(before.into()));
        let inside = after.trim_start();
        let (tokens, left) = match inside.strip_prefix("/*") {
            Some(comment) => {
                let (_, left) = comment.split_once("*/").ok_or("unclosed comment")?;
                (Vec::new(), left)
            }
            None => tokens(inside)?,
        };
        let left = left.trim_start();
        trims = left.starts_with('-');
        rest = left.trim_start_matches('-').strip_prefix("}}").ok_or("unclosed action")?;
        parts.push(Part::Action(tokens));
    }
    parts.push(Part::Text(if trims { rest.trim_start() } else { rest }.into()));
    Ok(parts)
}

/// Tokenizes an action. Also returns the text after it.
fn tokens(text: &str) -> Result<(Vec<Token>, &str), String> {
    let (mut all, mut rest) = (Vec::new(), text);
    loop {
        let Some(c) = rest.chars().next() else { return Err("unclosed action".into()) };
        if rest.starts_with("}}") || rest.trim_start().starts_with("-}}") {
            return Ok((all, rest));
        }
        let word = |c: char| c.is_alphanumeric() || c == '_';
        let number =
            c.is_ascii_digit() || c == '-' && rest[1..].starts_with(|c: char| c.is_ascii_digit());
        let long = match c {
            c if c.is_whitespace() => rest.len() - rest.trim_start().len(),
            '"' | '`' | '\'' => {
                let (long, text) = quoted(rest, c)?;
                all.push(Token::Value(text.into()));
                rest = &rest[long..];
                continue;
            }
            _ if number => {
                let end =
                    rest[1..].find(|c: char| !word(c) && c != '.').map_or(rest.len(), |n| n + 1);
                let text = &rest[..end];
                let value = text.parse::<i64>().map(Json::from);
                let value = value.or_else(|_| text.parse::<f64>().map(Json::from));
                all.push(Token::Value(value.map_err(|_| format!("bad number syntax: {text:?}"))?));
                rest = &rest[end..];
                continue;
            }
            '.' | '$' => 1 + rest[1..].find(|c: char| !word(c)).unwrap_or(rest.len() - 1),
            ':' if rest.starts_with(":=") => 2,
            '(' | ')' | '|' | ',' | '=' => 1,
            c if word(c) => rest.find(|c: char| !word(c)).unwrap_or(rest.len()),
            c => return Err(format!("unexpected {c:?} in command")),
        };
        let token = &rest[..long];
        all.push(match token.trim() {
            "" => Token::Space,
            "true" => Token::Value(true.into()),
            "false" => Token::Value(false.into()),
            "nil" => Token::Value(Json::Null),
            token => Token::Word(token.into()),
        });
        rest = &rest[long..];
    }
}

/// Parses the quoted string at the start of `text`. Returns its length in the source and its value.
fn quoted(text: &str, quote: char) -> Result<(usize, String), String> {
    let (mut out, mut chars) = (String::new(), text.char_indices().skip(1));
    while let Some((at, c)) = chars.next() {
        match c {
            c if c == quote => return Ok((at + 1, out)),
            '\\' if quote != '`' => {
                let (_, c) = chars.next().ok_or("unterminated quoted string")?;
                out.push(match c {
                    'n' => '\n',
                    't' => '\t',
                    'r' => '\r',
                    c => c,
                });
            }
            c => out.push(c),
        }
    }
    Err("unterminated quoted string".into())
}

/// The token that ended a list of nodes.
enum Close {
    Text,
    End,
    /// `else`, with the rest of its action.
    Else(Vec<Token>),
}

impl Close {
    fn name(&self) -> &'static str {
        match self {
            Close::Text => "EOF",
            Close::End => "end",
            Close::Else(_) => "else",
        }
    }
}

struct Parser {
    parts: std::vec::IntoIter<Part>,
    depth: usize,
}

impl Parser {
    fn nodes(&mut self) -> Result<(Vec<Node>, Close), String> {
        let mut nodes = Vec::new();
        while let Some(part) = self.parts.next() {
            let tokens = match part {
                Part::Text(text) => {
                    if !text.is_empty() {
                        nodes.push(Node::Text(text));
                    }
                    continue;
                }
                Part::Action(tokens) => tokens,
            };
            let Some(first) = tokens.first() else { continue };
            let Token::Word(word) = first else {
                nodes.push(Node::Print(pipe(&tokens)?));
                continue;
            };
            let rest = &tokens[1..];
            nodes.push(match word.as_str() {
                "end" => return Ok((nodes, Close::End)),
                "else" => return Ok((nodes, Close::Else(rest.to_vec()))),
                "break" => Node::Break,
                "continue" => Node::Continue,
                "if" => self.choice(rest)?,
                "with" | "range" => {
                    let pipe = pipe(rest)?;
                    let (body, end) = self.inner()?;
                    let other = match end {
                        Close::Else(_) => self.last()?,
                        _ => Vec::new(),
                    };
                    if word == "with" {
                        Node::With(pipe, body, other)
                    } else {
                        Node::Range(pipe, body, other)
                    }
                }
                "define" | "template" | "block" => {
                    return Err(format!("{word} is not supported in the simulator"));
                }
                _ => Node::Print(pipe(&tokens)?),
            });
        }
        Ok((nodes, Close::Text))
    }

    fn choice(&mut self, condition: &[Token]) -> Result<Node, String> {
        let (mut arms, mut condition) = (Vec::new(), condition.to_vec());
        loop {
            let test = pipe(&condition)?;
            let (body, end) = self.inner()?;
            arms.push((test, body));
            let Close::Else(rest) = end else { return Ok(Node::If(arms, Vec::new())) };
            let rest: Vec<Token> = rest.into_iter().skip_while(|t| *t == Token::Space).collect();
            match rest.split_first() {
                None => return Ok(Node::If(arms, self.last()?)),
                Some((Token::Word(word), rest)) if word == "if" => condition = rest.to_vec(),
                Some(_) => return Err("unexpected words after else".into()),
            }
        }
    }

    fn inner(&mut self) -> Result<(Vec<Node>, Close), String> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err("actions are nested too deeply".into());
        }
        let inner = self.nodes()?;
        self.depth -= 1;
        if matches!(inner.1, Close::Text) { Err("unexpected EOF".into()) } else { Ok(inner) }
    }

    fn last(&mut self) -> Result<Vec<Node>, String> {
        match self.inner()? {
            (nodes, Close::End) => Ok(nodes),
            (_, end) => Err(format!("expected end; found {{{{{}}}}}", end.name())),
        }
    }
}

fn pipe(tokens: &[Token]) -> Result<Pipe, String> {
    let mut at = 0;
    let pipe = commands(tokens, &mut at, 0)?;
    if at < tokens.len() { Err("unexpected right paren".into()) } else { Ok(pipe) }
}

fn commands(tokens: &[Token], at: &mut usize, depth: usize) -> Result<Pipe, String> {
    if depth > DEPTH_MAX {
        return Err("actions are nested too deeply".into());
    }
    let mut pipe = Pipe::default();
    let sign = |token: &Token| matches!(token, Token::Word(word) if word == ":=" || word == "=");
    if depth == 0
        && let Some(end) = tokens.iter().position(sign)
    {
        for token in &tokens[..end] {
            match token {
                Token::Word(name) if name.starts_with('$') => pipe.sets.push(name.clone()),
                Token::Space => {}
                Token::Word(comma) if comma == "," => {}
                _ => return Err("unexpected := in operand".into()),
            }
        }
        pipe.declares = tokens[end] == Token::Word(":=".into());
        *at = end + 1;
    }
    let mut command: Vec<Term> = Vec::new();
    // A field with no space before it chains onto the previous operand.
    let mut joins = false;
    while let Some(token) = tokens.get(*at) {
        *at += 1;
        let base = match token {
            Token::Space => {
                joins = false;
                continue;
            }
            Token::Value(value) => Base::Value(value.clone()),
            Token::Word(word) => match word.as_str() {
                ")" => {
                    *at -= 1;
                    break;
                }
                "(" => {
                    let group = commands(tokens, at, depth + 1)?;
                    if tokens.get(*at) != Some(&Token::Word(")".into())) {
                        return Err("unclosed left paren".into());
                    }
                    *at += 1;
                    Base::Group(group)
                }
                "|" => {
                    if command.is_empty() {
                        return Err("missing value for command".into());
                    }
                    pipe.commands.push(std::mem::take(&mut command));
                    joins = false;
                    continue;
                }
                "." => Base::Dot,
                name if name.starts_with('$') => Base::Variable(name.into()),
                name if name.starts_with('.') => {
                    let field = name[1..].to_string();
                    match command.last_mut().filter(|_| joins) {
                        Some(last) => last.fields.push(field),
                        None => command.push(Term { base: Base::Dot, fields: vec![field] }),
                    }
                    joins = true;
                    continue;
                }
                name if FUNCTIONS.contains(&name) => Base::Function(name.into()),
                name if name.starts_with(|c: char| c.is_alphabetic()) => {
                    return Err(format!("function {name:?} not defined"));
                }
                other => return Err(format!("unexpected {other:?} in operand")),
            },
        };
        command.push(Term { base, fields: Vec::new() });
        joins = true;
    }
    if command.is_empty() {
        return Err("missing value for command".into());
    }
    pipe.commands.push(command);
    Ok(pipe)
}
