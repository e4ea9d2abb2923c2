//! Inserts a part of a diagram into a scene file, in the form that the field at the cursor needs.

use std::ops::Range;

use protocol::EditorReply;

use crate::structure;

/// The fields whose text names a part as `[words](PART)`.
const SENTENCE_FIELDS: [&str; 2] = ["text", "passage"];
/// The fields that are lists of parts.
const LIST_FIELDS: [&str; 2] = ["show", "hide"];

/// Returns the 1-based `line` with `part` in place of the selected 1-based `columns`, as an
/// [`EditorReply::Line`]. The text needn't be valid YAML.
pub fn insert_part(text: &str, line: usize, columns: Range<usize>, part: &str) -> EditorReply {
    let (lines, index) = structure::document(text, line.saturating_sub(1));
    let line = lines[index];
    let start = offset_of(line, columns.start);
    let selection = start..offset_of(line, columns.end).max(start);
    let whole_line = Split::new(line, selection.clone());

    // A sentence can go on for several lines, in which a colon is ordinary text.
    let parents = structure::above(&lines, index, structure::start(line));
    let edited = if parents.last().is_some_and(|key| SENTENCE_FIELDS.contains(key)) {
        whole_line.with_mention(part)
    } else if let Some(field) = Field::at(line, selection.start) {
        field.with_part(selection, part)
    } else if selection.is_empty()
        && selection.start <= structure::start(line)
        && line.contains(':')
    {
        // In front of a key, a part would only break the file.
        whole_line.with("")
    } else {
        whole_line.with(part)
    };

    let column = edited.before.chars().count() as u32 + 1;
    EditorReply::Line { text: edited.before + &edited.after, column }
}

/// Returns the byte offset of a 1-based column.
fn offset_of(line: &str, column: usize) -> usize {
    line.char_indices().nth(column.saturating_sub(1)).map_or(line.len(), |(offset, _)| offset)
}

/// Text after an insertion, on both sides of the cursor.
struct Edited {
    before: String,
    after: String,
}

impl Edited {
    fn between(self, start: &str, end: &str) -> Edited {
        Edited { before: format!("{start}{}", self.before), after: self.after + end }
    }

    fn in_double_quotes(self) -> Edited {
        let escape = |text: String| text.replace('\\', "\\\\").replace('"', "\\\"");
        Edited { before: escape(self.before), after: escape(self.after) }.between("\"", "\"")
    }
}

/// Text around a selection, which may be empty.
#[derive(Clone, Copy)]
struct Split<'a> {
    before: &'a str,
    selected: &'a str,
    after: &'a str,
}

impl<'a> Split<'a> {
    fn new(text: &'a str, selection: Range<usize>) -> Split<'a> {
        let (before, after) = (&text[..selection.start], &text[selection.end..]);
        Split { before, selected: &text[selection], after }
    }

    /// Replaces the selection.
    fn with(self, text: &str) -> Edited {
        Edited { before: format!("{}{text}", self.before), after: self.after.into() }
    }

    /// Names a part in a sentence. The selection becomes its words.
    fn with_mention(self, part: &str) -> Edited {
        if let Some((_, parts)) = self.before.rsplit_once("](")
            && !parts.contains(')')
        {
            return self.with_alternative(part);
        }
        if !self.selected.is_empty() {
            return self.with(&format!("[{}]({part})", self.selected));
        }

        let follows_word = self.before.ends_with(|last: char| !last.is_whitespace() && last != '(');
        let space_before = if follows_word { " " } else { "" };
        let space_after = if self.after.starts_with(char::is_alphanumeric) { " " } else { "" };
        self.with(&format!("{space_before}[{}]({part}){space_after}", name_of(part)))
    }

    /// Replaces the selection in the parentheses of a mention, or else adds a part at their end.
    fn with_alternative(self, part: &str) -> Edited {
        if !self.selected.is_empty() {
            return self.with(part);
        }

        let (rest, after) = self.after.split_at(self.after.find(')').unwrap_or(0));
        let before = format!("{}{rest}", self.before);
        let separator = if before.trim_end().ends_with(['(', '|']) { "" } else { " | " };
        Edited { before: format!("{before}{separator}{part}"), after: after.into() }
    }

    /// Replaces the selection in a list in brackets, or else adds a part at its end.
    fn with_item(self, part: &str) -> Edited {
        let item = if part.contains(['[', '{']) { format!("\"{part}\"") } else { part.into() };
        if !self.selected.is_empty() {
            return self.with(&item);
        }

        let items = [self.before, self.after].concat();
        let items = items.trim_end().trim_end_matches(',');
        let before = if items.is_empty() { item } else { format!("{items}, {item}") };
        Edited { before, after: String::new() }
    }
}

/// Returns the words that a part gets in a sentence: the end of its field's path, or of its key.
fn name_of(part: &str) -> &str {
    match part.split_once('@') {
        Some((_, path)) => protocol::Field::steps(path).last().unwrap_or(path),
        None => part.rsplit(['/', '#']).next().unwrap_or(part),
    }
}

/// A field that can name parts, on one line.
struct Field<'a> {
    line: &'a str,
    is_list: bool,
    /// Whether it's in a mapping in braces, where a plain value can't have brackets.
    is_in_braces: bool,
    /// The offset after its colon.
    colon_end: usize,
}

impl<'a> Field<'a> {
    /// Finds the last such field that starts before the cursor, or else the line's first.
    fn at(line: &'a str, cursor: usize) -> Option<Field<'a>> {
        let content_start = structure::start(line);
        let has_braces = line[content_start..].starts_with('{') || line.contains(": [{");

        let mut found = None;
        for (colon, _) in line.match_indices(':') {
            let before_key =
                line[..colon].trim_end_matches(|letter: char| letter.is_ascii_lowercase());
            let key = &line[before_key.len()..colon];
            let is_key = before_key.len() == content_start
                || has_braces && before_key.trim_end().ends_with(['{', ',']);
            let is_list = LIST_FIELDS.contains(&key);

            let names_parts = is_key && (is_list || SENTENCE_FIELDS.contains(&key));
            if names_parts && (found.is_none() || before_key.len() <= cursor) {
                found =
                    Some(Field { line, is_list, is_in_braces: has_braces, colon_end: colon + 1 });
            }
        }
        found
    }

    /// Returns the line with a part in this field. A cursor outside its value counts as at its end.
    fn with_part(&self, selection: Range<usize>, part: &str) -> Edited {
        let Value { content, is_enclosed } = self.value();
        let is_inside = content.start <= selection.start && selection.end <= content.end;
        let selection = if is_inside { selection } else { content.end..content.end };
        let value = Split {
            before: &self.line[content.start..selection.start],
            selected: &self.line[selection.clone()],
            after: &self.line[selection.end..content.end],
        };

        let mut edited =
            if self.is_list { value.with_item(part) } else { value.with_mention(part) };
        if !is_enclosed && self.is_list {
            edited = edited.between("[", "]");
        } else if !is_enclosed && (self.is_in_braces || edited.before.starts_with('[')) {
            edited = edited.in_double_quotes();
        }

        let space = if content.start == self.colon_end { " " } else { "" };
        edited
            .between(&format!("{}{space}", &self.line[..content.start]), &self.line[content.end..])
    }

    fn value(&self) -> Value {
        let rest = self.line[self.colon_end..].trim_start();
        let start = self.line.len() - rest.len();

        let is_enclosed =
            if self.is_list { rest.starts_with('[') } else { rest.starts_with(['"', '\'']) };
        if is_enclosed {
            return Value { content: start + 1..start + closing_offset(rest), is_enclosed };
        }

        let end = if self.is_in_braces { rest.find([',', '}']) } else { rest.find(" #") };
        Value { content: start..start + end.unwrap_or(rest.len()), is_enclosed }
    }
}

/// Where a field's value is on its line.
struct Value {
    /// The offsets, without any quotes or brackets around it.
    content: Range<usize>,
    /// Whether a sentence has quotes, or a list has brackets.
    is_enclosed: bool,
}

/// Returns the offset of the quote or bracket that closes the one at the start, or else the length.
fn closing_offset(text: &str) -> usize {
    let is_list = text.starts_with('[');
    let mut quote = None;
    let mut characters = text.char_indices().peekable();

    while let Some((offset, character)) = characters.next() {
        let next = characters.peek().map(|(_, next)| *next);
        match (quote, character, next) {
            (None, ']', _) => return offset,
            (None, '"' | '\'', _) => quote = Some(character),
            (Some('"'), '\\', _) | (Some('\''), '\'', Some('\'')) => {
                characters.next();
            }
            (Some(open), ..) if open == character && is_list => quote = None,
            (Some(open), ..) if open == character => return offset,
            _ => {}
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    const POD: &str = "pod/default/a";
    const PORT: &str = "service/default/web@spec.ports[0].port";

    /// Inserts a part into the last line, where `^` is the cursor or each end of the selection.
    /// `expected` is that line afterward. The result must be valid YAML.
    #[track_caller]
    fn check(text: &str, part: &str, expected: &str) {
        let (earlier, line) = text.rsplit_once('\n').unwrap_or(("", text));
        let column = |offset: usize| line[..offset].replace('^', "").chars().count() + 1;
        let columns = column(line.find('^').unwrap())..column(line.rfind('^').unwrap());

        let reply = insert_part(&text.replace('^', ""), text.lines().count(), columns, part);
        let EditorReply::Line { mut text, column } = reply else { panic!("{reply:?}") };
        manifest::parse(&format!("{earlier}\n{text}")).unwrap();
        text.insert(offset_of(&text, column as usize), '^');
        assert_eq!(text, expected);
    }

    #[test]
    fn a_sentence_gets_the_name_and_the_part() {
        check("- text: Für ^ gilt.", POD, "- text: Für [a](pod/default/a)^ gilt.");
        check("- text: The Pod^", POD, "- text: The Pod [a](pod/default/a)^");
        check("- text: Its ^opens.", PORT, &format!("- text: Its [port]({PORT}) ^opens."));
    }

    #[test]
    fn selected_words_name_the_part() {
        check("text: The ^new Pod^ runs.", POD, "text: The [new Pod](pod/default/a)^ runs.");
    }

    #[test]
    fn a_mention_gets_only_the_part() {
        check("text: A [Pod](^) runs.", POD, "text: A [Pod](pod/default/a^) runs.");
        check("text: A [Pod](^typo^)", POD, "text: A [Pod](pod/default/a^)");
        check("text: Two [Pods](b^c).", POD, "text: Two [Pods](bc | pod/default/a^).");
    }

    #[test]
    fn a_sentence_is_quoted_where_yaml_would_read_a_list() {
        check("text:^", POD, "text: \"[a](pod/default/a)^\"");
        check("text: ^It^ is \"up\" # ok", POD, r#"text: "[It](pod/default/a)^ is \"up\"" # ok"#);
        check("- {text: A ^, run: ls}", POD, "- {text: \"A [a](pod/default/a)^\", run: ls}");
    }

    #[test]
    fn a_cursor_outside_the_value_counts_as_at_its_end() {
        check("text: 'It''s'^", POD, "text: 'It''s [a](pod/default/a)^'");
        check("- te^xt: \"A \\\"b\"", POD, "- text: \"A \\\"b [a](pod/default/a)^\"");
    }

    #[test]
    fn a_passage_of_several_lines_needs_no_quotes() {
        check("- passage: |\n    ^It^ runs.", POD, "    [It](pod/default/a)^ runs.");
        check("- passage: |\n    show: ^", POD, "    show: [a](pod/default/a)^");
    }

    #[test]
    fn a_list_gets_another_item() {
        check("show: ^", POD, "show: [pod/default/a^]");
        check("hide: [no^de/b]", POD, "hide: [node/b, pod/default/a^]");
        check("show: [\"b@c[0]\"]^", PORT, &format!("show: [\"b@c[0]\", \"{PORT}\"^]"));
        check("show: [^typo^, b]", POD, "show: [pod/default/a^, b]");
        check("show:\n- ^", POD, "- pod/default/a^");
        check(
            "- {text: A, show: [^], run: ls}",
            POD,
            "- {text: A, show: [pod/default/a^], run: ls}",
        );
    }

    #[test]
    fn nothing_is_inserted_in_front_of_another_key() {
        check("^apiVersion: orrery.dev/v1", POD, "^apiVersion: orrery.dev/v1");
    }

    #[test]
    fn any_other_field_gets_the_bare_part() {
        check("view: {diagram: pod, focus: ^}", POD, "view: {diagram: pod, focus: pod/default/a^}");
        check("run: echo text:^", POD, "run: echo text:pod/default/a^");
    }
}
