//! Compiles the compound commands `[[ ]]`, `if`, `while`, `until`, `for` and `case`.

use super::*;

impl Parser<'_> {
    pub(super) fn test(&mut self) -> Result<(), String> {
        self.at += 1;
        let mut parts = Vec::new();
        while !self.word_is("]]") {
            match self.peek().cloned() {
                Some(Token::Word(raw)) => parts.push(Part::Word(self.compile_word(raw)?)),
                Some(Token::Op(op)) => parts.push(Part::Op(op)),
                Some(token) => return Err(unexpected(&token)),
                None => return Err(ended("]]")),
            }
            self.at += 1;
        }
        self.emit(Code::Test(Arc::new(parts)));
        Ok(())
    }

    pub(super) fn branch(&mut self) -> Result<(), String> {
        let mut ends = Vec::new();
        self.at += 1;
        loop {
            let start = self.here();
            self.some(&["then"])?;
            self.need("then")?;
            self.tested(start);
            let skip = self.emit(Code::IfFail(0));
            self.some(&["elif", "else", "fi"])?;
            ends.push(self.emit(Code::Jump(0)));
            self.patch_jump(skip);
            if self.word_is("elif") {
                continue;
            }
            if self.word_is("else") {
                self.list(&["fi"])?;
            } else {
                self.emit(Code::Ok);
            }
            self.need("fi")?;
            break;
        }
        ends.into_iter().for_each(|place| self.patch_jump(place));
        Ok(())
    }

    /// Compiles a loop body. `step` is the arithmetic expression that runs after each iteration.
    pub(super) fn body(
        &mut self,
        start: usize,
        leave: Option<usize>,
        step: &str,
    ) -> Result<(), String> {
        self.lines();
        let braces = self.word_is("{");
        if !braces {
            self.need("do")?;
        }
        let words = leave.is_some_and(|at| matches!(self.out.code[at], Code::Next(_)));
        self.loops.push(Loop { words, ..Loop::default() });
        let end = if braces { "}" } else { "done" };
        self.some(&[end])?;
        self.need(end)?;
        let this = self.loops.pop().expect("the loop was pushed");
        this.continues.into_iter().for_each(|place| self.patch_jump(place));
        let slot = (!words).then_some(self.out.slots);
        self.out.slots += usize::from(!words);
        self.out.code.extend(slot.map(Code::SaveStatus));
        if !step.is_empty() {
            self.sum(step)?;
        }
        self.back(start);
        this.breaks.into_iter().for_each(|place| self.patch_jump(place));
        self.out.code.extend(slot.map(Code::SaveStatus));
        leave.into_iter().for_each(|place| self.patch_jump(place));
        self.out.code.extend(slot.map(Code::TakeStatus));
        Ok(())
    }

    pub(super) fn repeat(&mut self, until: bool) -> Result<(), String> {
        self.at += 1;
        let start = self.here();
        self.some(&["do"])?;
        self.tested(start);
        let leave = self.emit(if until { Code::IfOk(0) } else { Code::IfFail(0) });
        self.body(start, Some(leave), "")
    }

    pub(super) fn each(&mut self) -> Result<(), String> {
        self.at += 1;
        if let Some(Token::Sum(text)) = self.peek().cloned() {
            self.at += 1;
            let mut parts = text.splitn(3, ';').map(str::trim);
            let mut part = || parts.next().unwrap_or_default();
            let (first, holds, step) = (part(), part(), part());
            self.sum(first)?;
            let start = self.here();
            let leave = if holds.is_empty() {
                None
            } else {
                self.sum(holds)?;
                Some(self.emit(Code::IfFail(0)))
            };
            return self.body(start, leave, step);
        }
        let name = self.plain().unwrap_or_default().to_string();
        if !is_name(&name) {
            return Err("sh: syntax error: bad for loop variable".into());
        }
        self.at += 1;
        self.lines();
        let mut words = None;
        if self.word_is("in") {
            let mut all = Vec::new();
            while let Some(Token::Word(raw)) = self.peek().cloned() {
                self.at += 1;
                all.push(self.compile_word(raw)?);
            }
            words = Some(all);
        }
        self.emit(Code::For(name, words));
        let start = self.emit(Code::Next(0));
        self.body(start, Some(start), "")
    }

    pub(super) fn case(&mut self) -> Result<(), String> {
        self.at += 1;
        let Some(Token::Word(raw)) = self.peek().cloned() else { return Err(ended("")) };
        self.at += 1;
        let word = self.compile_word(raw)?;
        self.lines();
        self.need("in")?;
        let mut ends = Vec::new();
        loop {
            self.lines();
            if self.word_is("esac") {
                break;
            }
            if self.peek().is_none() {
                return Err(ended("esac"));
            }
            self.op("(");
            let mut patterns = Vec::new();
            while let Some(Token::Word(raw)) = self.peek().cloned() {
                self.at += 1;
                patterns.push(self.compile_word(raw)?);
                if !self.op("|") {
                    break;
                }
            }
            if !self.op(")") {
                return Err("sh: syntax error: unexpected word (expecting \")\")".into());
            }
            let skip = self.emit(Code::Unless(word.clone(), patterns, 0));
            self.list(&["esac"])?;
            if self.here() == skip + 1 {
                self.emit(Code::Ok);
            }
            ends.push(self.emit(Code::Jump(0)));
            self.patch_jump(skip);
            self.op(";;");
        }
        self.emit(Code::Ok);
        ends.into_iter().for_each(|place| self.patch_jump(place));
        Ok(())
    }
}
