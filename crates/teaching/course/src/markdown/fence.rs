//! Tracks fenced code blocks line by line, for the passes that run before the Markdown parser.

/// What a line is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Line {
    Prose,
    Opening,
    Code,
    /// A closing fence, which may be followed by a Killercoda action such as `{{exec}}`.
    Closing,
}

/// The character and length of the open fence, if there is one.
#[derive(Default)]
pub(super) struct Fences(Option<(char, usize)>);

impl Fences {
    pub fn is_open(&self) -> bool {
        self.0.is_some()
    }

    /// Reads the next line.
    pub fn classify(&mut self, line: &str) -> Line {
        // A fence may follow the marker of a quotation or a list item.
        let text = line.trim_start_matches(|c: char| c.is_ascii_digit() || " \t>-*.".contains(c));
        let marker = if text.starts_with('~') { '~' } else { '`' };
        let rest = text.trim_start_matches(marker);
        let length = text.len() - rest.len();

        match self.0 {
            None if length >= 3 && !rest.contains(marker) => {
                self.0 = Some((marker, length));
                Line::Opening
            }
            None => Line::Prose,
            Some((open_marker, open_length)) => {
                let is_bare = rest.trim().is_empty() || rest.trim_start().starts_with("{{");
                if marker != open_marker || length < open_length || !is_bare {
                    return Line::Code;
                }

                self.0 = None;
                Line::Closing
            }
        }
    }
}

/// Returns the whitespace at the start of a line.
pub(super) fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
}
