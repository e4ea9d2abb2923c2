//! Compiles shell scripts to a flat list of instructions.

mod code;
mod compound;
mod socket;
mod words;

use std::sync::Arc;

use crate::lex::{BOTH, Lexer, Raw, Token, is_name, quoted};

pub use code::{
    Assign, Code, Fork, Part, Piece, Redirect, Script, Simple, Startup, Target, Var, Word,
};
pub use socket::CONNECT;
use words::assignment;

/// The maximum nesting of compound commands, expansions and tests, which are handled recursively.
pub(crate) const NESTING_MAX: usize = 40;
pub(crate) const TOO_DEEP: &str = "sh: commands are nested too deeply";

/// Compiles a script. The error is a syntax error as a shell would print it.
pub fn compile(text: &str) -> Result<Arc<Script>, String> {
    let mut out = Script::default();
    compile_into(without_byte_order_mark(text), &mut out, 0)?;
    Ok(Arc::new(out))
}

/// Removes the mark that Windows editors put at the start of a file. Left in place, it would turn
/// `#!/bin/bash` from a comment into a command that starts an interactive shell.
pub(crate) fn without_byte_order_mark(text: &str) -> &str {
    text.trim_start_matches('\u{feff}')
}

/// Returns a script that runs one command, without expanding its words.
pub fn command<S: AsRef<str>>(words: &[S]) -> Arc<Script> {
    let word = |word: &S| vec![Piece::Text(word.as_ref().to_string(), true)];
    let simple = Simple { words: words.iter().map(word).collect(), ..Simple::default() };
    Arc::new(Script { code: vec![Code::Run(Arc::new(simple))], ..Script::default() })
}

fn compile_into(text: &str, out: &mut Script, depth: usize) -> Result<(), String> {
    if depth > 8 {
        return Err(TOO_DEEP.into());
    }
    let tokens = Lexer::new(text).all()?;
    let mut parser = Parser::new(tokens, out, depth);
    parser.list(&[])?;
    match parser.peek() {
        None => Ok(()),
        Some(token) => Err(unexpected(token)),
    }
}

fn unexpected(token: &Token) -> String {
    let what = match token {
        Token::Op("\n") => "newline".to_string(),
        Token::Op(op) | Token::Redirect(_, op) => format!("\"{op}\""),
        Token::Sum(_) => "\"((\"".to_string(),
        Token::Word(raw) => match raw.first() {
            Some(Raw::Text(text, _)) => format!("\"{text}\""),
            _ => "word".to_string(),
        },
    };
    format!("sh: syntax error: unexpected {what}")
}

fn ended(expecting: &str) -> String {
    let more =
        if expecting.is_empty() { String::new() } else { format!(" (expecting \"{expecting}\")") };
    format!("sh: syntax error: unexpected end of file{more}")
}

struct Parser<'a> {
    tokens: Vec<Token>,
    at: usize,
    out: &'a mut Script,
    loops: Vec<Loop>,
    /// The number of enclosing command substitutions, and of compound commands within the last.
    depth: usize,
    nesting: usize,
}

/// An enclosing loop, for `break` and `continue`.
#[derive(Default)]
struct Loop {
    words: bool,
    breaks: Vec<usize>,
    continues: Vec<usize>,
}

const RESERVED: &[&str] = &["then", "else", "elif", "fi", "do", "done", "esac", "}", "in"];
/// Builtins whose arguments are parsed as assignments.
const DECLARES: &[&str] = &["export", "local", "readonly", "declare", "typeset"];

impl Parser<'_> {
    fn new(tokens: Vec<Token>, out: &mut Script, depth: usize) -> Parser<'_> {
        Parser { tokens, at: 0, out, loops: Vec::new(), depth, nesting: depth * 4 }
    }

    fn peek(&self) -> Option<&Token> {
        self.tokens.get(self.at)
    }

    fn plain(&self) -> Option<&str> {
        match self.peek()? {
            Token::Word(raw) => plain(raw),
            _ => None,
        }
    }

    fn op(&mut self, op: &str) -> bool {
        let fits = matches!(self.peek(), Some(Token::Op(o)) if *o == op);
        self.at += usize::from(fits);
        fits
    }

    fn word_is(&mut self, word: &str) -> bool {
        let fits = self.plain() == Some(word);
        self.at += usize::from(fits);
        fits
    }

    fn need(&mut self, word: &str) -> Result<(), String> {
        if self.word_is(word) {
            return Ok(());
        }
        match self.peek() {
            Some(token) => Err(format!("{} (expecting \"{word}\")", unexpected(token))),
            None => Err(ended(word)),
        }
    }

    fn lines(&mut self) {
        while self.op("\n") || self.op(";") {}
    }

    fn emit(&mut self, code: Code) -> usize {
        self.out.code.push(code);
        self.out.code.len() - 1
    }

    fn here(&self) -> usize {
        self.out.code.len()
    }

    /// Patches the jump at `place` to target the next instruction.
    fn patch_jump(&mut self, place: usize) {
        let way = self.here() as isize - place as isize;
        match &mut self.out.code[place] {
            Code::Jump(to) | Code::IfFail(to) | Code::IfOk(to) | Code::Next(to) => *to = way,
            Code::Fork(_, to) | Code::Define(_, to) | Code::Unless(_, _, to) => *to = way,
            other => unreachable!("{other:?} does not jump"),
        }
    }

    fn back(&mut self, to: usize) {
        let way = to as isize - self.here() as isize;
        self.emit(Code::Jump(way));
    }

    /// Exempts the code since `from` from `set -e`, because its status is tested.
    fn tested(&mut self, from: usize) {
        for code in &mut self.out.code[from..] {
            if *code == Code::Check {
                *code = Code::Nop;
            }
        }
    }

    /// Compiles a command list that must not be empty.
    fn some(&mut self, ends: &[&str]) -> Result<(), String> {
        self.lines();
        if self.plain().is_some_and(|word| ends.contains(&word)) {
            return Err(self.peek().map(unexpected).unwrap_or_default());
        }
        self.list(ends)
    }

    fn list(&mut self, ends: &[&str]) -> Result<(), String> {
        loop {
            self.lines();
            let Some(token) = self.peek() else { return Ok(()) };
            if matches!(token, Token::Op(")" | ";;")) {
                return Ok(());
            }
            if self.plain().is_some_and(|word| ends.contains(&word)) {
                return Ok(());
            }
            let start = self.emit(Code::Nop);
            self.and_or()?;
            if self.op("&") {
                self.child(start, Fork::Job);
            } else if !(self.op(";") || self.op("\n")) {
                match self.peek() {
                    None | Some(Token::Op(")" | ";;")) => return Ok(()),
                    Some(_) if self.plain().is_some_and(|word| ends.contains(&word)) => {}
                    Some(token) => return Err(unexpected(token)),
                }
            }
        }
    }

    /// Makes the code since `start` run in a child process.
    fn child(&mut self, start: usize, fork: Fork) {
        self.emit(Code::End);
        self.out.code[start] = Code::Fork(fork, 0);
        self.patch_jump(start);
    }

    fn and_or(&mut self) -> Result<(), String> {
        let mut start = self.here();
        self.pipeline()?;
        loop {
            let jump = if self.op("&&") {
                Code::IfFail(0)
            } else if self.op("||") {
                Code::IfOk(0)
            } else {
                return Ok(());
            };
            self.tested(start);
            let place = self.emit(jump);
            while self.op("\n") {}
            start = self.here();
            self.pipeline()?;
            self.patch_jump(place);
        }
    }

    fn pipeline(&mut self) -> Result<(), String> {
        let mut not = false;
        while self.word_is("!") {
            not = !not;
        }
        let begin = self.here();
        let compound =
            matches!(self.plain(), Some("if" | "while" | "until" | "for" | "case" | "{"));
        let mut start = self.emit(Code::Nop);
        self.command()?;
        let mut piped = false;
        loop {
            let both = self.op("|&");
            if !both && !self.op("|") {
                break;
            }
            piped = true;
            self.child(start, Fork::Stage { last: false, both });
            while self.op("\n") {}
            start = self.emit(Code::Nop);
            self.command()?;
        }
        if piped {
            self.child(start, Fork::Stage { last: true, both: false });
        }
        if not {
            self.tested(begin);
            self.emit(Code::Not);
        } else if compound && !piped {
            // The commands inside are checked individually. A failure that is exempt there stays exempt.
            self.emit(Code::Nop);
        } else {
            self.emit(Code::Check);
        }
        Ok(())
    }

    fn command(&mut self) -> Result<(), String> {
        if self.nesting >= NESTING_MAX {
            return Err(TOO_DEEP.into());
        }
        self.nesting += 1;
        let result = self.nested_command();
        self.nesting -= 1;
        result
    }

    fn nested_command(&mut self) -> Result<(), String> {
        let word = self.plain().map(str::to_string);
        let place = self.emit(Code::Nop);
        match word.as_deref() {
            Some("if") => self.branch()?,
            Some(kind @ ("while" | "until")) => self.repeat(kind == "until")?,
            Some("for") => self.each()?,
            Some("case") => self.case()?,
            Some("[[") => self.test()?,
            Some("function") => {
                self.at += 1;
                return self.function();
            }
            Some("{") => {
                self.at += 1;
                self.list(&["}"])?;
                self.need("}")?;
            }
            None if self.op("(") => {
                let start = self.emit(Code::Nop);
                self.list(&[])?;
                if !self.op(")") {
                    return Err(self.peek().map_or_else(|| ended(")"), unexpected));
                }
                self.child(start, Fork::Sub);
            }
            None if matches!(self.peek(), Some(Token::Sum(_))) => {
                let Some(Token::Sum(text)) = self.peek().cloned() else { return Ok(()) };
                self.at += 1;
                self.sum(&text)?;
            }
            Some(word) if RESERVED.contains(&word) => {
                return Err(format!("sh: syntax error: unexpected \"{word}\""));
            }
            _ => return self.simple(),
        }
        if matches!(self.peek(), Some(Token::Redirect(..))) {
            // The redirections are compiled after the command but run before it.
            self.emit(Code::Restore);
            let skip = self.emit(Code::Jump(0));
            self.out.code[place] = Code::Jump(0);
            self.patch_jump(place);
            let redirects = self.redirects()?;
            self.emit(Code::Open(redirects));
            self.back(place + 1);
            self.patch_jump(skip);
        }
        Ok(())
    }

    fn sum(&mut self, text: &str) -> Result<(), String> {
        let word = self.compile_word(quoted(text)?)?;
        self.emit(Code::Sum(word));
        Ok(())
    }

    fn simple(&mut self) -> Result<(), String> {
        if let [Some(Token::Word(_)), Some(Token::Op("(")), Some(Token::Op(")"))] =
            [0, 1, 2].map(|i| self.tokens.get(self.at + i))
        {
            return self.function();
        }
        let mut out = Simple::default();
        let mut first = None;
        loop {
            match self.peek().cloned() {
                Some(Token::Word(raw)) => {
                    self.at += 1;
                    let takes = first.as_deref().is_none_or(|word| DECLARES.contains(&word));
                    match assignment(&raw).filter(|_| takes) {
                        Some(written) => {
                            let assign = self.assign(written)?;
                            out.assign.push(assign);
                        }
                        None => {
                            first.get_or_insert(plain(&raw).unwrap_or_default().to_string());
                            let word = self.compile_word(raw)?;
                            out.words.push(word);
                        }
                    }
                }
                Some(Token::Redirect(..)) => out.redirects.extend(self.redirects()?),
                _ => break,
            }
        }
        if out == Simple::default() {
            return Err(self.peek().map_or_else(|| ended(""), unexpected));
        }
        match first.as_deref() {
            Some(word @ ("break" | "continue")) if !self.loops.is_empty() => {
                self.leave_loops(word == "break", out.words.get(1));
            }
            _ => {
                let refused = socket::connect(&mut out).map(|connect| {
                    self.emit(Code::Run(Arc::new(connect)));
                    self.emit(Code::IfFail(0))
                });
                self.emit(Code::Run(Arc::new(out)));
                refused.into_iter().for_each(|place| self.patch_jump(place));
            }
        }
        Ok(())
    }

    fn leave_loops(&mut self, breaks: bool, count: Option<&Word>) {
        let count = match count.map(Vec::as_slice) {
            Some([Piece::Text(text, _)]) => text.parse().unwrap_or(1),
            _ => 1usize,
        };
        let target = self.loops.len() - count.clamp(1, self.loops.len());
        let inner = &self.loops[target + usize::from(!breaks)..];
        let words = inner.iter().filter(|enclosing| enclosing.words).count();
        if words > 0 {
            self.emit(Code::Leave(words));
        }
        self.emit(Code::Ok);
        let place = self.emit(Code::Jump(0));
        let this = &mut self.loops[target];
        if breaks { this.breaks.push(place) } else { this.continues.push(place) }
    }

    fn function(&mut self) -> Result<(), String> {
        let name = self.plain().unwrap_or_default().to_string();
        self.at += 1;
        if self.op("(") {
            self.op(")");
        }
        self.lines();
        let place = self.emit(Code::Define(name, 0));
        let outer = std::mem::take(&mut self.loops);
        self.command()?;
        self.loops = outer;
        self.emit(Code::Return);
        self.patch_jump(place);
        Ok(())
    }

    fn redirects(&mut self) -> Result<Vec<Redirect>, String> {
        let mut out = Vec::new();
        while let Some(Token::Redirect(stream, op)) = self.peek().cloned() {
            self.at += 1;
            let Some(Token::Word(raw)) = self.peek().cloned() else {
                return Err("sh: syntax error: unexpected redirection".into());
            };
            self.at += 1;
            let mut word = self.compile_word(raw)?;
            let to = match op {
                ">" | ">|" | "<>" => Target::Write(word),
                ">>" => Target::Append(word),
                "<" => Target::Read(word),
                "<<<" => {
                    word.push(Piece::Text("\n".into(), true));
                    Target::Text(word)
                }
                "<<" => Target::Text(word),
                _ => Target::Stream(word),
            };
            if stream == BOTH {
                out.push(Redirect { stream: 1, to });
                let first = Target::Stream(vec![Piece::Text("1".into(), false)]);
                out.push(Redirect { stream: 2, to: first });
            } else {
                out.push(Redirect { stream, to });
            }
        }
        Ok(out)
    }
}

fn plain(raw: &[Raw]) -> Option<&str> {
    match raw {
        [Raw::Text(text, false)] => Some(text),
        _ => None,
    }
}
