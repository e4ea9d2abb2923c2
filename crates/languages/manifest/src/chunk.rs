//! Splits text into documents at `---` separators, before any YAML is parsed.
//!
//! Follows the line reader of `k8s.io/apimachinery/pkg/util/yaml`. JSON objects can be concatenated
//! without a separator.

/// The byte range of one document.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Chunk {
    /// The start offset.
    pub start: usize,
    /// The end offset (exclusive).
    pub end: usize,
    /// The number of lines before the document.
    pub lines_before: usize,
}

/// The next item found in the text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Cut {
    /// A document, which may contain only comments.
    Document(Chunk),
    /// A separator followed by something other than a comment, with its 0-based line.
    BadSeparator { line: usize, rest: String },
}

/// Finds the next document from byte `at`, the start of 0-based line `lines`. Also returns the byte
/// and line to continue from.
pub(crate) fn next(text: &str, at: usize, lines: usize) -> Option<(Cut, usize, usize)> {
    if at >= text.len() {
        return None;
    }
    // Concatenated files may have byte order marks in the middle.
    let at = at + if text[at..].starts_with(MARK) { MARK.len_utf8() } else { 0 };
    let mut chunk = Chunk { start: at, end: at, lines_before: lines };
    let mut line = lines;
    for full in text[at..].split_inclusive('\n') {
        let after = chunk.end + full.len();
        if let Some(rest) = full.strip_prefix("---") {
            let rest = rest.trim();
            if !rest.is_empty() && !rest.starts_with('#') {
                let cut = Cut::BadSeparator { line, rest: rest.to_owned() };
                return Some((cut, after, line + 1));
            }
            if chunk.end > chunk.start {
                return Some(one(text, chunk, after, line + 1));
            }
        }
        chunk.end = after;
        line += 1;
    }
    Some(one(text, chunk, text.len(), line))
}

/// The byte order mark.
pub(crate) const MARK: char = '\u{feff}';

/// Returns one document. If the chunk holds several JSON objects, returns only the first.
fn one(text: &str, chunk: Chunk, after: usize, lines: usize) -> (Cut, usize, usize) {
    let whole = &text[chunk.start..chunk.end];
    match object_end(whole).filter(|end| whole[*end..].trim_start().starts_with('{')) {
        None => (Cut::Document(chunk), after, lines),
        Some(end) => {
            let lines = chunk.lines_before + whole[..end].matches('\n').count();
            let end = chunk.start + end;
            (Cut::Document(Chunk { end, ..chunk }), end, lines)
        }
    }
}

/// Returns the end offset of the JSON object at the start of `text`.
fn object_end(text: &str) -> Option<usize> {
    if !text.trim_start().starts_with('{') {
        return None;
    }
    let (mut depth, mut quoted, mut escaped) = (0_usize, false, false);
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            _ if escaped => escaped = false,
            b'\\' if quoted => escaped = true,
            b'"' => quoted = !quoted,
            b'{' if !quoted => depth += 1,
            b'}' if !quoted => {
                depth = depth.saturating_sub(1);
                if depth == 0 {
                    return Some(at + 1);
                }
            }
            _ => {}
        }
    }
    None
}

/// Returns whether a document has only whitespace, comments and separators.
pub(crate) fn is_blank(chunk: &str) -> bool {
    chunk.trim_start_matches('\u{feff}').lines().all(|line| {
        let line = line.strip_prefix("---").unwrap_or(line).trim();
        line.is_empty() || line.starts_with('#')
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expected: &str) {
        let (mut at, mut lines, mut got) = (0, 0, Vec::new());
        while let Some((cut, next_at, next_lines)) = next(text, at, lines) {
            got.push(match cut {
                Cut::Document(c) => format!("{}:{}", c.lines_before + 1, &text[c.start..c.end]),
                Cut::BadSeparator { line, rest } => format!("{}!{rest}", line + 1),
            });
            (at, lines) = (next_at, next_lines);
        }
        assert_eq!(got.join("|").replace('\n', "~"), expected, "cutting {text:?}");
    }

    #[test]
    fn one_document_is_one_piece() {
        check("a: 1\nb: 2\n", "1:a: 1~b: 2~");
        check("a: 1", "1:a: 1");
        check("", "");
    }

    #[test]
    fn separators_cut_and_are_dropped() {
        check("a: 1\n---\nb: 2\n", "1:a: 1~|3:b: 2~");
        check("a: 1\n--- # two\nb: 2\n---\n", "1:a: 1~|3:b: 2~");
        check("a: 1\r\n---\r\nb: 2\r\n", "1:a: 1\r~|3:b: 2\r~");
    }

    #[test]
    fn json_objects_follow_each_other() {
        check("{\"a\": {}}\n{\"b\": \"}{\"}", "1:{\"a\": {}}|1:~{\"b\": \"}{\"}");
        check("{a: 1}\n---\n{b: 2}", "1:{a: 1}~|3:{b: 2}");
    }

    #[test]
    fn byte_order_marks_are_skipped() {
        check("\u{feff}a: 1\n---\n\u{feff}b: 2\n", "1:a: 1~|3:b: 2~");
    }

    #[test]
    fn a_separator_at_the_start_stays_with_its_document() {
        check("---\na: 1\n---\n---\nb: 2\n", "1:---~a: 1~|4:---~b: 2~");
    }

    #[test]
    fn a_separator_with_text_is_refused() {
        check("a: 1\n--- b\nc: 3\n", "2!b|3:c: 3~");
        check("---a\n", "1!a");
    }

    #[test]
    fn comments_alone_are_blank() {
        assert!(is_blank("---\n# nothing\n\n  # here\n"));
        assert!(!is_blank("# something\na: 1\n"));
    }
}
