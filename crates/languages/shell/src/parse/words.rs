//! Compiles words and assignments.

use super::*;

impl Parser<'_> {
    /// Compiles a word, emitting its command substitutions before the command that uses it.
    pub(super) fn compile_word(&mut self, raw: Vec<Raw>) -> Result<Word, String> {
        let mut out = Word::new();
        for piece in raw {
            out.push(match piece {
                Raw::Text(text, quoted) => Piece::Text(text, quoted),
                Raw::Sum(raw) => Piece::Sum(self.compile_word(raw)?),
                Raw::Var(var) => {
                    let index = var.index.map(|raw| self.compile_word(raw)).transpose()?;
                    let mut args = Vec::new();
                    for arg in var.args {
                        args.push(self.compile_word(arg)?);
                    }
                    let (name, op, colon, quoted) = (var.name, var.op, var.colon, var.quoted);
                    Piece::Var(Box::new(Var { name, index, op, colon, args, quoted }))
                }
                Raw::Command(text, quoted) => Piece::Slot(self.capture(&text)?, quoted),
                Raw::File(text) => Piece::File(self.capture(&text)?),
                Raw::List(_) => return Err("sh: syntax error: unexpected \"(\"".into()),
            });
        }
        Ok(out)
    }

    pub(super) fn capture(&mut self, text: &str) -> Result<usize, String> {
        let slot = self.out.slots;
        self.out.slots += 1;
        let start = self.emit(Code::Nop);
        compile_into(text, self.out, self.depth + 1)?;
        self.child(start, Fork::Capture(slot));
        Ok(slot)
    }

    pub(super) fn assign(&mut self, written: RawAssignment) -> Result<Assign, String> {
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
    pub(super) fn array_element(&mut self, word: Vec<Raw>) -> Result<(Option<Word>, Word), String> {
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

pub(super) fn assignment(raw: &[Raw]) -> Option<RawAssignment> {
    let Some(Raw::Text(text, false)) = raw.first() else { return None };
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')?;
    let (name, mut tail) = text.split_at(end);
    if !is_name(name) {
        return None;
    }
    let (mut index, mut after) = (None, 1);
    if let Some(inner) = tail.strip_prefix('[') {
        let mut index_pieces = Vec::new();
        let mut part = inner;
        loop {
            if let Some((last, rest)) = part.split_once(']') {
                index_pieces.push(Raw::Text(last.into(), false));
                tail = rest;
                break;
            }
            index_pieces.push(Raw::Text(part.into(), false));
            while let Some(piece) = raw.get(after).filter(|p| !matches!(p, Raw::Text(_, false))) {
                index_pieces.push(piece.clone());
                after += 1;
            }
            let Some(Raw::Text(next, false)) = raw.get(after) else { return None };
            part = next;
            after += 1;
        }
        index = Some(index_pieces);
    }
    let add = tail.starts_with("+=");
    let value = tail.strip_prefix(if add { "+=" } else { "=" })?;
    let mut all = vec![Raw::Text(value.into(), false)];
    all.extend_from_slice(&raw[after..]);
    Some(RawAssignment { name: name.into(), index, add, value: all })
}
