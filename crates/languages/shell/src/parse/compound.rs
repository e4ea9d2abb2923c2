//! Compiles the compound commands `[[ ]]`, `if`, `while`, `until`, `for` and `case`.

use super::*;

impl Parser<'_> {
    pub(super) fn test(&mut self) -> Result<(), SyntaxError> {
        self.at += 1;
        let mut parts = Vec::new();
        while !self.eat_word("]]") {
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

    pub(super) fn if_command(&mut self) -> Result<(), SyntaxError> {
        self.at += 1;
        let mut jumps_to_end = Vec::new();
        loop {
            let condition = self.here();
            self.required_list(&["then"])?;
            self.expect("then")?;
            self.mark_tested(condition);

            let jump_to_next = self.emit(Code::IfFail(0));
            self.required_list(&["elif", "else", "fi"])?;
            jumps_to_end.push(self.emit(Code::Jump(0)));
            self.patch_jump(jump_to_next);

            if !self.eat_word("elif") {
                break;
            }
        }

        if self.eat_word("else") {
            self.list(&["fi"])?;
        } else {
            self.emit(Code::Ok);
        }
        self.expect("fi")?;

        self.patch_jumps(&jumps_to_end);
        Ok(())
    }

    /// Compiles the body of the loop that begins at `start`, and ends through the jump at `exit`.
    /// `step` is the arithmetic expression that runs after each iteration.
    fn loop_body(
        &mut self,
        start: usize,
        exit: Option<usize>,
        step: &str,
    ) -> Result<(), SyntaxError> {
        self.skip_separators();
        let has_braces = self.eat_word("{");
        if !has_braces {
            self.expect("do")?;
        }

        let has_words = exit.is_some_and(|at| matches!(self.out.code[at], Code::Next(_)));
        self.loops.push(Loop { has_words, ..Loop::default() });
        let end = if has_braces { "}" } else { "done" };
        self.required_list(&[end])?;
        self.expect(end)?;
        let Loop { breaks, continues, .. } = self.loops.pop().expect("the loop was pushed");

        // A loop's status is that of its body, which a condition would overwrite.
        let status_slot = (!has_words).then_some(self.out.slots);
        self.out.slots += usize::from(!has_words);

        self.patch_jumps(&continues);
        self.out.code.extend(status_slot.map(Code::SaveStatus));
        if !step.is_empty() {
            self.sum(step)?;
        }
        self.jump_back(start);

        self.patch_jumps(&breaks);
        self.out.code.extend(status_slot.map(Code::SaveStatus));
        self.patch_jumps(exit.as_slice());
        self.out.code.extend(status_slot.map(Code::TakeStatus));
        Ok(())
    }

    /// Compiles a loop whose keyword is `while` or `until`.
    pub(super) fn while_loop(&mut self, keyword: &str) -> Result<(), SyntaxError> {
        self.at += 1;
        let start = self.here();
        self.required_list(&["do"])?;
        self.mark_tested(start);

        let exit = self.emit(if keyword == "until" { Code::IfOk(0) } else { Code::IfFail(0) });
        self.loop_body(start, Some(exit), "")
    }

    pub(super) fn for_loop(&mut self) -> Result<(), SyntaxError> {
        self.at += 1;
        if let Some(header) = self.eat_arithmetic() {
            return self.arithmetic_loop(&header);
        }

        let name = self.plain().unwrap_or_default().to_string();
        if !is_name(&name) {
            return Err("sh: syntax error: bad for loop variable".into());
        }
        self.at += 1;
        self.skip_separators();

        let mut words = self.eat_word("in").then(Vec::new);
        if let Some(words) = &mut words {
            while let Some(raw) = self.next_word() {
                words.push(self.compile_word(raw)?);
            }
        }

        self.emit(Code::For(name, words));
        let start = self.emit(Code::Next(0));
        self.loop_body(start, Some(start), "")
    }

    /// Compiles `for (( initializer; condition; step ))`.
    fn arithmetic_loop(&mut self, header: &str) -> Result<(), SyntaxError> {
        let mut expressions = header.splitn(3, ';').map(str::trim);
        let initializer = expressions.next().unwrap_or_default();
        let condition = expressions.next().unwrap_or_default();
        let step = expressions.next().unwrap_or_default();
        self.sum(initializer)?;

        let start = self.here();
        let mut exit = None;
        if !condition.is_empty() {
            self.sum(condition)?;
            exit = Some(self.emit(Code::IfFail(0)));
        }
        self.loop_body(start, exit, step)
    }

    pub(super) fn case(&mut self) -> Result<(), SyntaxError> {
        self.at += 1;
        let Some(raw) = self.next_word() else { return Err(ended("")) };
        let subject = self.compile_word(raw)?;
        self.skip_separators();
        self.expect("in")?;

        let mut jumps_to_end = Vec::new();
        loop {
            self.skip_separators();
            if self.eat_word("esac") {
                break;
            }
            if self.peek().is_none() {
                return Err(ended("esac"));
            }

            let patterns = self.case_patterns()?;
            let jump_to_next = self.emit(Code::Unless(subject.clone(), patterns, 0));
            self.list(&["esac"])?;

            // An item without commands succeeds.
            if self.here() == jump_to_next + 1 {
                self.emit(Code::Ok);
            }
            jumps_to_end.push(self.emit(Code::Jump(0)));
            self.patch_jump(jump_to_next);
            self.eat_op(";;");
        }

        self.emit(Code::Ok);
        self.patch_jumps(&jumps_to_end);
        Ok(())
    }

    /// Compiles the patterns of a `case` item, such as `a | b)`.
    fn case_patterns(&mut self) -> Result<Vec<Word>, SyntaxError> {
        self.eat_op("(");
        let mut patterns = Vec::new();
        while let Some(raw) = self.next_word() {
            patterns.push(self.compile_word(raw)?);
            if !self.eat_op("|") {
                break;
            }
        }

        if !self.eat_op(")") {
            return Err("sh: syntax error: unexpected word (expecting \")\")".into());
        }
        Ok(patterns)
    }
}
