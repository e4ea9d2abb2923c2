//! Highlights the YAML blocks of lesson text.
//!
//! This works line by line instead of parsing, because a block may be an excerpt or invalid on purpose.
//! Keys inside flow mappings aren't highlighted.

use protocol::YamlToken;

/// Splits YAML into tokens. Together, the tokens other than callouts are `text` without its `# (1)`
/// markers.
pub fn highlight(text: &str) -> Vec<(YamlToken, String)> {
    let mut tokens = Tokens::default();
    // The column of the key or dash that opened the current block scalar.
    let mut scalar_column = None;
    for (number, line) in text.split('\n').enumerate() {
        if number > 0 {
            tokens.push(YamlToken::Plain, "\n");
        }
        let (line, callout) = split_callout(line);
        let indent = line.len() - line.trim_start().len();
        if scalar_column.is_some_and(|column| indent > column || indent == line.len()) {
            tokens.push(YamlToken::Plain, line);
        } else {
            scalar_column = tokens.push_line(line);
        }
        tokens.push(YamlToken::Callout, callout);
    }
    tokens.0
}

#[derive(Default)]
struct Tokens(Vec<(YamlToken, String)>);

impl Tokens {
    /// Adds a token, or extends the last one if it has the same type.
    fn push(&mut self, token: YamlToken, text: &str) {
        match self.0.last_mut() {
            _ if text.is_empty() => {}
            Some((last, joined)) if *last == token => joined.push_str(text),
            _ => self.0.push((token, text.to_owned())),
        }
    }

    /// Adds the tokens of a line. If it opens a block scalar, returns the column that the scalar's lines
    /// are indented beyond.
    fn push_line(&mut self, line: &str) -> Option<usize> {
        let (code, comment) = line.split_at(comment_start(line));
        let entry = code.trim_start().trim_start_matches("- ").trim_start();
        let column = code.len() - entry.len();
        let colon = entry.find(": ").or(entry.strip_suffix(':').map(str::len));
        let key_end = colon.filter(|_| !entry.starts_with(['"', '\'', '{', '['])).unwrap_or(0);
        let (key, value) = entry.split_at(key_end);
        self.push(YamlToken::Plain, &code[..column]);
        self.push(YamlToken::Key, key);
        self.push(YamlToken::Plain, value);
        self.push(YamlToken::Comment, comment);
        let opens_scalar = value.trim_start_matches([':', ' ']).starts_with(['|', '>']);
        opens_scalar.then_some(if key.is_empty() { column.saturating_sub(2) } else { column })
    }
}

/// Splits a trailing `# (1)` off a line. Returns the rest and the number, which is empty if there is
/// none.
fn split_callout(line: &str) -> (&str, &str) {
    let marker = line.trim_end().strip_suffix(')').and_then(|line| line.rsplit_once("# ("));
    match marker {
        Some((rest, number)) if number.parse::<u8>().is_ok() => (rest.trim_end(), number),
        _ => (line, ""),
    }
}

/// Returns the byte offset of a line's comment, or the line's length if it has none.
fn comment_start(line: &str) -> usize {
    let (mut quote, mut previous) = (None, ' ');
    for (offset, c) in line.char_indices() {
        match (quote, c) {
            (None, '#') if previous == ' ' => return offset,
            (None, '"' | '\'') if " [{,".contains(previous) => quote = Some(c),
            (Some(open), _) if c == open && previous != '\\' => quote = None,
            _ => {}
        }
        previous = c;
    }
    line.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn check(text: &str, expected: &str) {
        let shown = highlight(text).into_iter().map(|(token, text)| match token {
            YamlToken::Plain => text,
            YamlToken::Key => format!("<k {text}>"),
            YamlToken::Comment => format!("<c {text}>"),
            YamlToken::Callout => format!("<{text}>"),
        });
        assert_eq!(shown.collect::<String>(), expected);
    }

    #[test]
    fn marks_keys_and_comments() {
        check(
            "spec:\n  - image: nginx:1.27 # new",
            "<k spec>:\n  - <k image>: nginx:1.27 <c # new>",
        );
        check("- http://web:80\n- 'a: b'\n---", "- http://web:80\n- 'a: b'\n---");
        check("a: \"b # c\" # d\ne: it's#f # g", "<k a>: \"b # c\" <c # d>\n<k e>: it's#f <c # g>");
    }

    #[test]
    fn replaces_markers_with_callouts() {
        check("a:   # (1)\n  b: c # d # (12)", "<k a>:<1>\n  <k b>: c <c # d><12>");
        check("a: b # (c)", "<k a>: b <c # (c)>");
    }

    #[test]
    fn block_scalars_are_plain_text() {
        check(
            "- a: |\n    b: c # d\n\n    e # (1)\n  f: g",
            "- <k a>: |\n    b: c # d\n\n    e<1>\n  <k f>: g",
        );
        check("- >\n  a: b\n- c: d", "- >\n  a: b\n- <k c>: d");
    }

    proptest! {
        #[test]
        fn text_without_callouts_is_preserved(text in "[-a:#'\"|>é \n\t]{0,60}") {
            let joined: String = highlight(&text).into_iter().map(|(_, text)| text).collect();
            prop_assert_eq!(joined, text);
        }
    }
}
