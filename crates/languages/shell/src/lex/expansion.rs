//! Reads the expansions that start with `$` or a backquote.

use super::{Lexer, Raw, RawVar};
use crate::parse::SyntaxError;

impl Lexer {
    /// Reads the rest of an expansion that starts with `first`.
    pub(super) fn dollar(&mut self, first: char, is_quoted: bool) -> Result<Raw, SyntaxError> {
        self.nested(|lexer| lexer.expansion(first, is_quoted))
    }

    fn expansion(&mut self, first: char, is_quoted: bool) -> Result<Raw, SyntaxError> {
        if first == '`' {
            return Ok(Raw::Command(self.backquoted()?, is_quoted));
        }
        if let Some(expression) = self.arithmetic()? {
            return Ok(Raw::Sum(expression));
        }
        if self.eat("(") {
            return Ok(Raw::Command(self.command_substitution()?, is_quoted));
        }
        if self.eat("{") {
            return self.braced(is_quoted);
        }

        let name = self.name();
        if name.is_empty() {
            return Ok(Raw::Text("$".into(), is_quoted));
        }
        Ok(Raw::Var(Box::new(RawVar { name, quoted: is_quoted, ..RawVar::default() })))
    }

    /// Reads the `(( … ))` after a `$`. Reads nothing if it is a substitution that starts with a subshell.
    fn arithmetic(&mut self) -> Result<Option<Vec<Raw>>, SyntaxError> {
        let start = self.at;
        if !self.eat("((") {
            return Ok(None);
        }

        let inside = self.balanced()?;
        if !self.eat(")") {
            self.at = start;
            return Ok(None);
        }

        let mut pieces = Vec::new();
        Lexer { depth: self.depth, ..Lexer::new(&inside) }.quoted(&mut pieces, None)?;
        Ok(Some(pieces))
    }

    fn command_substitution(&mut self) -> Result<String, SyntaxError> {
        let mut commands = self.substitution()?;

        // `$(<file)` expands to the file's contents.
        let redirected = commands.trim_start().strip_prefix('<');
        if redirected.is_some_and(|rest| rest.split_whitespace().count() == 1) {
            commands.insert_str(0, "cat ");
        }
        Ok(commands)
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

    /// Reads `${…}`, from after its opening brace.
    fn braced(&mut self, quoted: bool) -> Result<Raw, SyntaxError> {
        // In `${#}` or `${!:-x}`, the sign is a parameter's name instead of a prefix.
        let second = self.text.get(self.at + 1).copied();
        let may_have_prefix =
            !matches!(second, Some('}' | ':' | '-' | '=' | '+' | '?' | '%') | None);
        let is_length = may_have_prefix && self.eat("#");
        let is_indirect = may_have_prefix && self.eat("!");

        // Only in braces can a positional parameter have several digits.
        let mut name = self.name();
        if name.starts_with(|c: char| c.is_ascii_digit()) {
            while let Some(digit) = self.peek().filter(char::is_ascii_digit) {
                self.at += 1;
                name.push(digit);
            }
        }

        let mut var = RawVar { name, quoted, ..RawVar::default() };
        if self.eat("[") {
            var.index = Some(self.word(&|c| c == ']')?);
            self.eat("]");
        }

        if is_length {
            var.op = Some('l');
        } else if is_indirect {
            var.op = Some(if var.index.is_some() { 'K' } else { '!' });
        }
        if !self.eat("}") {
            self.operation(&mut var)?;
            if !self.eat("}") {
                return Err(SyntaxError::Unterminated(
                    "sh: syntax error: unterminated \"${\"".into(),
                ));
            }
        }
        Ok(Raw::Var(Box::new(var)))
    }

    /// Reads the operator and arguments of `${name…}`.
    fn operation(&mut self, var: &mut RawVar) -> Result<(), SyntaxError> {
        var.colon = self.eat(":");
        let Some(sign) = self.peek() else { return Ok(()) };

        // After a colon, anything but the operators for unset variables is a substring's offset.
        if var.colon && !"-=+?".contains(sign) {
            var.op = Some('s');
            var.args.push(self.word(&|c| matches!(c, ':' | '}'))?);
            if self.eat(":") {
                var.args.push(self.word(&|c| c == '}')?);
            }
            return Ok(());
        }

        if !"-=+?#%^,/@".contains(sign) {
            return Err("sh: syntax error: bad substitution".into());
        }
        self.at += 1;
        var.op = Some(self.operator(sign));

        if sign == '/' {
            var.args.push(self.word(&|c| matches!(c, '/' | '}'))?);
            self.eat("/");
        }
        var.args.push(self.word(&|c| c == '}')?);
        Ok(())
    }

    /// Reads the rest of the operator that starts with `sign`, and returns its code for [`RawVar::op`].
    fn operator(&mut self, sign: char) -> char {
        match sign {
            '#' if self.eat("#") => 'H',
            '%' if self.eat("%") => 'P',
            '^' if self.eat("^") => 'U',
            ',' if self.eat(",") => 'L',
            '/' if self.eat("/") => 'G',
            '/' if self.eat("#") => 'B',
            '/' if self.eat("%") => 'E',
            _ => sign,
        }
    }

    fn backquoted(&mut self) -> Result<String, SyntaxError> {
        let mut text = String::new();
        loop {
            match self.next() {
                None => {
                    return Err(SyntaxError::Unterminated(
                        "sh: syntax error: unterminated quoted string".into(),
                    ));
                }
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
}
