//! Formats grading results as a text table or as CSV.

use std::fmt::Write as _;

use base::Duration;
use base::text::count_with_noun;
use protocol::{ClassReport, Graded, Micros, StepResult, StudentTotal};
use scenario::format_span;

/// Scripts read the columns by position, so new ones go at the end.
const HEAD: &str = "Name,Lesson,Steps done,Steps,Minutes,Commands,Missing,Notes,\
    Hints,Solutions,Quiz attempts,Step results,Percent,Total percent,Lesson ID\r\n";

/// Formats the results as CSV.
pub(crate) fn csv(all: &[Graded], totals: &[StudentTotal]) -> String {
    let row = |graded: &Graded| {
        let Graded { name, lesson, steps, done, missing, deeds, took, notes, .. } = graded;
        let minutes = *took as f64 / 6e7;
        let [name, lesson, missing] = [name, lesson, missing].map(|text| cell(text));
        let notes = cell(&notes.join(" "));

        let help = graded.help_cells().join(",");
        let results: Vec<&str> = graded.results.iter().map(|result| result.as_str()).collect();
        let results = cell(&results.join(" "));
        let percent = graded.percent;
        let total =
            totals.iter().find(|total| total.name.to_lowercase() == graded.name.to_lowercase());
        let total = total.map_or(percent, |total| total.percent);
        let id = cell(&graded.lesson_id);
        format!(
            "{name},{lesson},{done},{steps},{minutes:.1},{deeds},{missing},{notes},\
             {help},{results},{percent},{total},{id}\r\n"
        )
    };
    std::iter::once(HEAD.to_owned()).chain(all.iter().map(row)).collect()
}

/// Quotes a CSV field. Text that a spreadsheet would treat as a formula gets a leading apostrophe,
/// to prevent CSV injection.
fn cell(text: &str) -> String {
    let text = text.replace(char::is_control, " ").replace('"', "\"\"");
    let text = text.trim();
    let is_formula = text.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    format!("\"{}{text}\"", if is_formula { "'" } else { "" })
}

/// Formats the results as a table for the terminal.
pub fn table(report: &ClassReport) -> String {
    let width = report.all.iter().map(|graded| graded.name.chars().count()).max().unwrap_or(0);
    let mut text = String::new();
    for graded in &report.all {
        let name = if graded.name.is_empty() { "?" } else { &graded.name };
        let summary = if graded.steps == 0 {
            "rejected".to_owned()
        } else {
            format!(
                "{} of {} in {}, {}. {}",
                graded.done,
                graded.steps,
                seconds(graded.took),
                count_with_noun(graded.deeds, "command"),
                graded.missing
            )
        };
        let summary = match report.totals.is_empty() || graded.steps == 0 {
            true => summary,
            false => format!("{}: {summary}", graded.lesson),
        };
        // Writing to a `String` can't fail.
        let _ = writeln!(text, "{name:width$}  {}", summary.trim_end());
        for note in &graded.notes {
            let _ = writeln!(text, "{:width$}  {note}", "");
        }
    }
    let solved = report.all.iter().filter(|graded| graded.is_solved()).count();
    let submissions = count_with_noun(report.all.len(), "submission");
    let _ = writeln!(text, "{submissions}, {solved} solved");
    for place in &report.stopped {
        let (count, names) = (place.names.len(), place.names.join(", "));
        let _ = writeln!(
            text,
            "{}, step {}: {count} stopped here ({names}). {}",
            place.lesson, place.step, place.missing
        );
    }

    for rows in report.by_lesson() {
        write_steps(&mut text, &rows, width);
    }
    if !report.totals.is_empty() {
        text.push_str("\nTotals\n");
    }
    for StudentTotal { name, solved, count, percent, .. } in &report.totals {
        let _ = writeln!(text, "  {name:width$}  {percent:3}%, {solved} of {count} solved");
    }
    printable(&text)
}

/// Writes one lesson's table of students by steps.
fn write_steps(text: &mut String, rows: &[&Graded], width: usize) {
    let _ = write!(text, "\n{} ({})\n  {:width$}", rows[0].lesson, rows[0].lesson_id, "");
    for number in 1..=rows[0].steps {
        let _ = write!(text, "  Step {number:<4}");
    }
    text.push_str("  Score  Hints  Solutions  Quiz attempts\n");

    for graded in rows {
        let _ = write!(text, "  {:width$}", graded.name);
        for result in &graded.results {
            let word = if *result == StepResult::Unreached { "-" } else { result.as_str() };
            let _ = write!(text, "  {word:9}");
        }
        let [hints, solutions, attempts] =
            graded.help_cells().map(|cell| if cell.is_empty() { "?".into() } else { cell });
        let _ =
            writeln!(text, "  {:4}%  {hints:>5}  {solutions:>9}  {attempts:>13}", graded.percent);
    }
}

/// Formats each student's use of help, commands and output for the terminal.
pub fn transcripts(report: &ClassReport) -> String {
    let mut text = String::new();
    for graded in report.all.iter().filter(|graded| !graded.link.is_empty()) {
        let _ = writeln!(text, "\nTranscript of {}: {}", graded.name, graded.lesson);
        for (number, help) in
            (1..).zip(&graded.help).filter(|(_, help)| **help != Default::default())
        {
            let _ = writeln!(text, "  Step {number}: {}", help.describe());
        }

        // Indentation keeps a student's text from passing for a line of the report.
        for entry in &graded.transcript {
            let _ = writeln!(
                text,
                "  [{}] {}$ {}",
                seconds(entry.at),
                entry.source.mark(),
                entry.command.replace('\n', "\n    > ")
            );
            for line in protocol::output::plain_text(&entry.output).lines() {
                let _ = writeln!(text, "    {line}");
            }
        }
    }
    printable(&text)
}

/// Removes the characters with which a student's text could control the teacher's terminal.
fn printable(text: &str) -> String {
    text.replace(|c: char| c.is_control() && !matches!(c, '\n' | '\t'), "")
}

fn seconds(took: Micros) -> String {
    format_span(Duration::secs((took / 1_000_000) as i64))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &str) {
        assert_eq!(cell(text), want);
    }

    #[test]
    fn a_name_is_never_a_formula() {
        check("Anna", "\"Anna\"");
        check("=HYPERLINK(\"http://x\",\"y\")", "\"'=HYPERLINK(\"\"http://x\"\",\"\"y\"\")\"");
        check("\t=1+1", "\"'=1+1\"");
        check("@SUM(A1)", "\"'@SUM(A1)\"");
        check("＝1", "\"'＝1\"");
        check("a\r\n=b", "\"a  =b\"");
        check("Anna, B.;C", "\"Anna, B.;C\"");
    }
}
