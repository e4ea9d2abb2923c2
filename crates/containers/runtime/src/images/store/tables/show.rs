//! Formats query results and errors like the mysql and psql clients.

use super::super::Question;
use super::super::sql::Cell;
use super::{Failure, Outcome, Session};

impl Session<'_, '_> {
    /// Formats an error like the client does.
    pub fn words(&self, why: &Failure, text: &str) -> String {
        let (number, state, mysql, postgres) = why;
        if self.mysql {
            return format!("ERROR {number} ({state}) at line 1: {mysql}");
        }
        format!("ERROR:  {postgres}\nLINE 1: {}", text.lines().next().unwrap_or_default())
    }

    pub fn show(&self, outcome: &Outcome, question: &Question) -> String {
        match outcome {
            Outcome::Done(_, count) if self.mysql && question.talks => {
                let rows = if *count == 1 { "row" } else { "rows" };
                format!("Query OK, {count} {rows} affected (0.01 sec)\n\n")
            }
            Outcome::Done(..) if self.mysql || question.quiet => String::new(),
            Outcome::Done(tag @ ("INSERT 0" | "UPDATE" | "DELETE"), count) => {
                format!("{tag} {count}\n")
            }
            Outcome::Done(tag, _) => format!("{tag}\n"),
            Outcome::Rows(heads, rows) if question.bare || self.mysql && !question.pretty => {
                let between = if self.mysql { "\t" } else { "|" };
                let null = if self.mysql { "NULL" } else { "" };
                let line = |row: &Vec<Cell>| {
                    let cells = row.iter().map(|cell| cell.as_deref().unwrap_or(null));
                    cells.collect::<Vec<_>>().join(between) + "\n"
                };
                let head = (!question.bare && !rows.is_empty()).then(|| heads.join(between) + "\n");
                head.into_iter().chain(rows.iter().map(line)).collect()
            }
            Outcome::Rows(_, rows) if self.mysql && rows.is_empty() => {
                if question.talks {
                    "Empty set (0.00 sec)\n\n".into()
                } else {
                    String::new()
                }
            }
            Outcome::Rows(heads, rows) => self.frame(heads, rows, question.talks),
        }
    }

    /// Formats rows as a table with borders, in the client's style.
    fn frame(&self, heads: &[String], rows: &[Vec<Cell>], talks: bool) -> String {
        let null = if self.mysql { "NULL" } else { "" };
        let text = |cell: &Cell| cell.clone().unwrap_or(null.into());
        let wide = |at: usize| {
            let cells = rows.iter().map(|row| text(&row[at]).chars().count());
            cells.chain([heads[at].chars().count()]).max().unwrap_or(0)
        };
        let widths: Vec<usize> = (0..heads.len()).map(wide).collect();
        let right = |at: usize| {
            !rows.is_empty()
                && rows.iter().all(|row| row[at].as_ref().is_none_or(|c| c.parse::<f64>().is_ok()))
        };
        let count = rows.len();
        let plural = if count == 1 { "row" } else { "rows" };
        let mut out = String::new();
        let join = |cells: Vec<String>, between: &str| cells.join(between);
        let dashes = |widths: &[usize]| widths.iter().map(|w| "-".repeat(w + 2)).collect();
        let cell = |at: usize, text: &str| {
            let width = widths[at];
            if right(at) { format!("{text:>width$}") } else { format!("{text:<width$}") }
        };
        if self.mysql {
            let line = format!("+{}+\n", join(dashes(&widths), "+"));
            let head = heads.iter().zip(&widths).map(|(h, w)| format!("{h:<w$}", w = *w)).collect();
            out += &format!("{line}| {} |\n{line}", join(head, " | "));
            for row in rows {
                let cells = row.iter().enumerate().map(|(at, c)| cell(at, &text(c))).collect();
                out += &format!("| {} |\n", join(cells, " | "));
            }
            let end = format!("{count} {plural} in set (0.00 sec)\n\n");
            return out + &line + if talks { &end } else { "" };
        }
        let head = heads.iter().zip(&widths).map(|(h, w)| format!("{h:^w$}", w = *w)).collect();
        out += &format!(" {} \n{}\n", join(head, " | "), join(dashes(&widths), "+"));
        for row in rows {
            let cells = row.iter().enumerate().map(|(at, c)| cell(at, &text(c))).collect();
            out += &format!(" {}\n", join(cells, " | ").trim_end());
        }
        format!("{out}({count} {plural})\n\n")
    }
}
