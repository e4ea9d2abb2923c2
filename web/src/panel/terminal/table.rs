//! Recognizes output that is a table, whose rows must not wrap.

use super::Piece;

/// The header can follow a few other lines, such as a warning or a border.
const HEADER_LINE_MAX: usize = 3;

/// Returns whether output starts with a table, as kubectl, Helm, docker and etcdctl print them.
///
/// A list of Events doesn't count, because its last column is what the user wants to read.
pub fn is_table(output: &[Piece]) -> bool {
    let mut start = String::new();
    for piece in output {
        start.push_str(piece.text());
        if start.matches('\n').nth(HEADER_LINE_MAX).is_some() {
            break;
        }
    }

    let header = start.lines().take(HEADER_LINE_MAX).find(|line| is_header(line));
    header.is_some_and(|header| !header.trim_end().ends_with("MESSAGE"))
}

fn is_header(line: &str) -> bool {
    let has_columns = ["  ", "\t", " | "].iter().any(|gap| line.trim().contains(gap));
    let mut words = line.split_whitespace().filter(|word| *word != "|");
    let is_heading = |word: &str| word.starts_with(|c: char| c.is_ascii_uppercase());

    // Units can be lowercase, as in `CPU(cores)`.
    let first = words.next().unwrap_or_default();
    has_columns
        && first.len() > 1
        && first.chars().all(|c| c.is_ascii_uppercase() || c == '-')
        && words.next().is_some_and(is_heading)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(output: &str, expected: bool) {
        assert_eq!(is_table(&[Piece::Text(output.into())]), expected, "{output}");
    }

    #[test]
    fn tables_keep_their_rows() {
        check("NAME   STATUS   VOLUME\npersistentvolumeclaim/a   Bound   pv\n", true);
        check("Warning: deprecated\nNAME     CPU(cores)\n", true);
        check("CONTAINER ID   IMAGE\n", true);
        check("+----+\n| ENDPOINT | ID |\n", true);
    }

    #[test]
    fn other_text_wraps() {
        check("Name:         web\nNamespace:    default\n", false);
        check("LAST SEEN   TYPE   REASON   OBJECT   MESSAGE\n", false);
        check("INFO  starting the server\n", false);
        check("", false);
    }
}
