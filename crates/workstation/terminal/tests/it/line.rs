//! A minimal command-line parser, so that these tests need no shell.

/// A parsed command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The words, unquoted.
    pub words: Vec<String>,
    /// The here-document that becomes stdin.
    pub stdin: Option<String>,
}

/// Parses a line as a shell does, with quotes, backslashes, comments and a here-document.
///
/// `cat <<EOF | kubectl …` is treated as `kubectl … <<EOF`.
pub fn parse(text: &str) -> Result<Line, String> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut heredoc: Option<String> = None;
    let mut rest = text.char_indices().peekable();
    let mut body_at = text.len();

    while let Some((at, c)) = rest.next() {
        match c {
            '\n' => {
                body_at = at + 1;
                break;
            }
            ' ' | '\t' | '\r' => words.extend(word.take()),
            '\'' => single_quoted(&mut rest, word.get_or_insert_default())?,
            '"' => double_quoted(&mut rest, word.get_or_insert_default())?,
            '\\' => match rest.next() {
                Some((_, '\n')) | None => {}
                Some((_, c)) => word.get_or_insert_default().push(c),
            },
            '#' if word.is_none() => {
                let end = text[at..].find('\n').map_or(text.len(), |n| at + n + 1);
                body_at = end;
                break;
            }
            '<' if word.is_none() && text[at..].starts_with("<<") => {
                rest.next();
                if rest.peek().is_some_and(|(_, c)| *c == '-') {
                    rest.next();
                }
                heredoc = Some(heredoc_word(&mut rest));
            }
            '|' if heredoc.is_some() && words == ["cat"] && word.is_none() => words.clear(),
            c => word.get_or_insert_default().push(c),
        }
    }
    words.extend(word);

    let body = &text[body_at.min(text.len())..];
    let stdin = match heredoc {
        Some(end) => Some(until(body, &end)),
        None => (!body.trim().is_empty()).then(|| body.to_string()),
    };
    Ok(Line { words, stdin })
}

type Chars<'a> = std::iter::Peekable<std::str::CharIndices<'a>>;

fn single_quoted(rest: &mut Chars<'_>, word: &mut String) -> Result<(), String> {
    loop {
        match rest.next() {
            Some((_, '\'')) => return Ok(()),
            Some((_, c)) => word.push(c),
            None => return Err("sh: a single quote is not closed".into()),
        }
    }
}

fn double_quoted(rest: &mut Chars<'_>, word: &mut String) -> Result<(), String> {
    loop {
        match rest.next() {
            Some((_, '"')) => return Ok(()),
            Some((_, '\\')) => match rest.next() {
                Some((_, c @ ('"' | '\\' | '$' | '`'))) => word.push(c),
                Some((_, '\n')) => {}
                Some((_, c)) => word.extend(['\\', c]),
                None => return Err("sh: a double quote is not closed".into()),
            },
            Some((_, c)) => word.push(c),
            None => return Err("sh: a double quote is not closed".into()),
        }
    }
}

/// Reads a here-document's delimiter, without its quotes.
fn heredoc_word(rest: &mut Chars<'_>) -> String {
    while rest.peek().is_some_and(|(_, c)| matches!(c, ' ' | '\t')) {
        rest.next();
    }
    let mut word = String::new();
    while let Some((_, c)) = rest.peek() {
        match c {
            ' ' | '\t' | '\n' | '|' | ';' => break,
            '\'' | '"' => {}
            c => word.push(*c),
        }
        rest.next();
    }
    word
}

/// Returns the lines before the line `end`.
fn until(body: &str, end: &str) -> String {
    let lines = body.split_inclusive('\n');
    lines.take_while(|line| line.trim() != end).collect()
}
