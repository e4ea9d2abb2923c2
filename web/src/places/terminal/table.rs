//! Recognizes output that is a table, whose rows must not wrap.
//!
//! Output doesn't say which stream it came from, and saved output has no reports, so its text decides.

use super::Piece;

/// A line with this many cells is a row even without a header, as after `grep` or `--no-headers`.
const CELLS_MIN: usize = 4;

/// Finds tables anywhere in a command's output, as kubectl, Helm, docker, `ps` and databases print them.
///
/// A list of Events doesn't count, because its last column is what the user wants to read.
#[derive(Default)]
pub struct TableFinder {
    /// Whether the previous line was part of a table.
    in_table: bool,
}

impl TableFinder {
    /// Returns whether each line belongs to a table. The next call continues the same output.
    pub fn classify(&mut self, output: &[Piece]) -> Vec<bool> {
        let text: String = output.iter().map(Piece::text).collect();
        text.lines().map(|line| self.is_row(line.trim())).collect()
    }

    fn is_row(&mut self, line: &str) -> bool {
        // Standard error can interrupt a table.
        if line.starts_with("Warning: ") {
            return false;
        }

        let is_row = has_columns(line)
            && !is_about_events(line)
            && (self.in_table || is_header(line) || has_many_cells(line));
        self.in_table = is_row || is_border(line);
        self.in_table
    }
}

fn has_columns(line: &str) -> bool {
    ["  ", "\t", "| "].iter().any(|gap| line.contains(gap))
}

fn cells(line: &str) -> impl Iterator<Item = &str> {
    line.split("  ")
        .flat_map(|part| part.split(" | "))
        .map(str::trim)
        .filter(|cell| !cell.is_empty())
}

fn has_many_cells(line: &str) -> bool {
    cells(line).count() >= CELLS_MIN
}

fn is_about_events(line: &str) -> bool {
    cells(line).any(|cell| matches!(cell, "MESSAGE" | "Normal" | "Warning"))
}

fn is_border(line: &str) -> bool {
    (line.contains("-+") || line.contains("-|")) && line.chars().all(|c| "+-|".contains(c))
}

fn is_header(line: &str) -> bool {
    let mut words = line.split_whitespace().filter(|word| *word != "|");
    let is_heading = |word: &str| word.starts_with(|c: char| c.is_ascii_uppercase());

    // Units can be lowercase, as in `CPU(cores)`.
    let first = words.next().unwrap_or_default();
    first.len() > 1
        && !matches!(first, "TRACE" | "DEBUG" | "INFO" | "WARN" | "WARNING" | "ERROR" | "FATAL")
        && first.chars().all(|c| c.is_ascii_uppercase() || c == '-')
        && words.next().is_some_and(is_heading)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(output: &str, expected: bool) {
        let rows = TableFinder::default().classify(&[Piece::plain(output)]);
        assert_eq!(rows.contains(&true), expected, "{output}");
    }

    /// Checks that exactly the lines that start with `>` belong to a table.
    #[track_caller]
    fn check_rows(output: &str) {
        let mut finder = TableFinder::default();
        for line in output.lines() {
            let rows = finder.classify(&[Piece::plain(line.trim_start_matches('>'))]);
            assert_eq!(rows, [line.starts_with('>')], "{line}");
        }
    }

    #[test]
    fn a_table_can_be_anywhere_and_the_text_around_it_wraps() {
        check_rows("/ # ls\nbin\netc\n/ # ps\n>PID   USER\n>    1 root   sh\n/ # cat a\nb  c");
        check_rows("Warning: a\n>NAME   AGE\nWarning: b\n>web    1s\nerror: c");
        check_rows("mysql> select 1;\n>+---+\n>| 1 |\n>+---+\n1 row in set");
        check_rows(">web-1   1/1   Running   0   5s");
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
        check("INFO  Starting the server\n", false);
        check("5s   Warning   Failed   pod/web   Failed to pull image\n", false);
        check("", false);
    }
}
