//! Compiles words and assignments.

use super::*;
use crate::lex::RawVar;

impl Parser<'_> {
    /// Compiles a word, emitting its command substitutions before the command that uses it.
    pub(super) fn compile_word(&mut self, raw: Vec<Raw>) -> Result<Word, SyntaxError> {
        let mut out = Word::new();
        for piece in raw {
            out.push(match piece {
                Raw::Text(text, quoted) => Piece::Text(text, quoted),
                Raw::Sum(raw) => Piece::Sum(self.compile_word(raw)?),
                Raw::Var(var) => Piece::Var(Box::new(self.compile_var(*var)?)),
                Raw::Command(text, quoted) => Piece::Slot(self.capture(&text)?, quoted),
                Raw::File(text) => Piece::File(self.capture(&text)?),
                Raw::List(_) => return Err("sh: syntax error: unexpected \"(\"".into()),
            });
        }
        Ok(out)
    }

    fn compile_var(&mut self, var: RawVar) -> Result<Var, SyntaxError> {
        let index = var.index.map(|raw| self.compile_word(raw)).transpose()?;
        let mut args = Vec::new();
        for arg in var.args {
            args.push(self.compile_word(arg)?);
        }
        Ok(Var { name: var.name, index, op: var.op, colon: var.colon, args, quoted: var.quoted })
    }

    /// Compiles a command substitution, and returns the slot for its output.
    pub(super) fn capture(&mut self, text: &str) -> Result<usize, SyntaxError> {
        let slot = self.out.slots;
        self.out.slots += 1;
        let start = self.emit(Code::Nop);
        compile_into(text, self.out, self.depth + 1)?;
        self.run_in_child(start, Fork::Capture(slot));
        Ok(slot)
    }

    pub(super) fn assign(&mut self, written: RawAssignment) -> Result<Assign, SyntaxError> {
        let RawAssignment { name, index, add, mut value } = written;
        let index = index.map(|raw| self.compile_word(raw)).transpose()?;
        let value = match value.pop() {
            Some(Raw::List(words)) => {
                let mut list = Vec::new();
                for word in words {
                    list.push(self.array_element(word)?);
                }
                Err(list)
            }
            last => {
                value.extend(last);
                Ok(self.compile_word(value)?)
            }
        };
        Ok(Assign { name, index, add, value })
    }

    /// Compiles `value` or `[key]=value` in an array literal.
    pub(super) fn array_element(
        &mut self,
        word: Vec<Raw>,
    ) -> Result<(Option<Word>, Word), SyntaxError> {
        let mut named = word.clone();
        if let Some(Raw::Text(text, false)) = named.first_mut()
            && text.starts_with('[')
        {
            // With a name in front, this is an assignment to an element.
            text.insert(0, '_');
            if let Some(RawAssignment { index: Some(key), value, .. }) = assignment(&named) {
                return Ok((Some(self.compile_word(key)?), self.compile_word(value)?));
            }
        }
        Ok((None, self.compile_word(word)?))
    }
}

/// An assignment whose words aren't compiled yet.
pub(super) struct RawAssignment {
    name: String,
    index: Option<Vec<Raw>>,
    add: bool,
    value: Vec<Raw>,
}

/// Recognizes a word such as `name=value`, `name+=value` or `name[index]=value`.
pub(super) fn assignment(word: &[Raw]) -> Option<RawAssignment> {
    let [Raw::Text(text, false), pieces @ ..] = word else { return None };
    let name_length = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')?;
    let (name, text) = text.split_at(name_length);
    if !is_name(name) {
        return None;
    }

    let mut rest = Rest { text, pieces };
    let index = if text.starts_with('[') { Some(rest.take_index()?) } else { None };

    let add = rest.text.starts_with("+=");
    let value_start = rest.text.strip_prefix(if add { "+=" } else { "=" })?;
    let mut value = vec![Raw::Text(value_start.into(), false)];
    value.extend_from_slice(rest.pieces);
    Some(RawAssignment { name: name.into(), index, add, value })
}

/// The unread part of a word: some unquoted text, and the pieces after it.
struct Rest<'a> {
    text: &'a str,
    pieces: &'a [Raw],
}

impl Rest<'_> {
    /// Reads `[index]`, which may contain quotes and expansions. Returns `None` if it isn't closed.
    fn take_index(&mut self) -> Option<Vec<Raw>> {
        self.text = &self.text[1..];
        let mut index = Vec::new();
        loop {
            if let Some((inside, after)) = self.text.split_once(']') {
                index.push(Raw::Text(inside.into(), false));
                self.text = after;
                return Some(index);
            }

            // Only unquoted text can hold the closing bracket.
            index.push(Raw::Text(self.text.into(), false));
            self.text = loop {
                match self.pieces.split_off_first()? {
                    Raw::Text(text, false) => break text,
                    piece => index.push(piece.clone()),
                }
            };
        }
    }
}
