//! Tables, `--format` templates, sizes and ages.

use api::Json;
use base::{Duration, Str};
use gotemplate::{Error, Executor, Library, Templates, Value};
use kubectl::text::tab::Tabs;

use super::Args;
use crate::Result;

/// A column's field in templates, and its heading.
pub type Column = (&'static str, &'static str);

/// Prints rows, which have one cell per column, as `--format` and `--quiet` ask.
pub fn table(
    columns: &[Column],
    rows: Vec<Vec<String>>,
    hidden: &str,
    args: &Args,
) -> Result<String> {
    let shown = columns.iter().filter(|(field, _)| *field != hidden);
    let cells: Vec<String> = shown.map(|(field, _)| format!("{{{{.{field}}}}}")).collect();
    let format = match args.text("format") {
        _ if args.is("quiet") => "{{.ID}}".into(),
        None | Some("table") => format!("table {}", cells.join("\t")),
        Some(format) => format.replace("\\t", "\t"),
    };

    let record = |cells: Vec<String>| -> Json {
        columns
            .iter()
            .zip(cells)
            .map(|((field, _), cell)| (Str::from(*field), Json::from(cell)))
            .collect()
    };
    let mut records: Vec<Json> = rows.into_iter().map(record).collect();
    let Some(template) = format.strip_prefix("table") else { return render(&format, &records) };

    records.insert(0, record(columns.iter().map(|(_, heading)| heading.to_string()).collect()));
    Ok(Tabs::get().align(&render(template.trim_start(), &records)?))
}

/// Prints the result of `inspect`: a JSON array, or the template of `--format` for each document.
pub fn documents(documents: Vec<Json>, args: &Args) -> Result<String> {
    match args.text("format") {
        Some(template) => render(template, &documents),
        None => Ok(Json::from(documents).pretty().trim_end().to_owned() + "\n"),
    }
}

/// Renders a template once for each record, on a line of its own.
pub fn render(template: &str, records: &[Json]) -> Result<String> {
    let template = if template == "json" { "{{json .}}" } else { template };
    let mut templates = Templates::default();
    templates
        .parse("format", template, &|name| Functions.has(name))
        .map_err(|error| error.message)?;

    let mut executor = Executor::new(templates, &Functions);
    let mut text = String::new();
    for record in records {
        text += &executor.render("format", &Value::from(record)).map_err(base::ToolError::from)?;
        text.push('\n');
    }
    Ok(text)
}

struct Functions;

impl Library for Functions {
    fn has(&self, name: &str) -> bool {
        matches!(name, "json" | "join" | "lower" | "upper")
    }

    fn call(
        &self,
        _: &mut Executor<'_>,
        name: &str,
        arguments: &[Value],
    ) -> std::result::Result<Value, Error> {
        let text = match (name, arguments) {
            ("json", [value]) => value.to_json()?.to_string(),
            ("lower", [Value::Str(text)]) => text.to_lowercase(),
            ("upper", [Value::Str(text)]) => text.to_uppercase(),
            ("join", [list, Value::Str(separator)]) => {
                let items = list.as_list().unwrap_or_default().iter();
                items.map(Value::to_string).collect::<Vec<_>>().join(separator)
            }
            _ => return Err(format!("wrong number or type of arguments for {name}").into()),
        };
        Ok(text.into())
    }
}

/// Puts text on one line of at most this many characters.
pub fn truncate(text: &str, length_max: usize) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    base::words::abbreviate(&line, length_max)
}

/// Returns an ID as a table shows it.
pub fn short_id(id: &str, args: &Args) -> String {
    if args.is("no-trunc") { id } else { &id[..12] }.into()
}

/// Returns a size in decimal units, with three significant digits.
pub fn size(bytes: u64) -> String {
    let exponent = (bytes.max(1).ilog10() / 3).min(3);
    let value = bytes as f64 / 1_000u64.pow(exponent) as f64;
    let scale = 10u64.pow(2u32.saturating_sub((value as u64).max(1).ilog10())) as f64;
    format!("{}{}", (value * scale).round() / scale, ["B", "kB", "MB", "GB"][exponent as usize])
}

/// Returns a duration in Docker's words.
pub fn age(duration: Duration) -> String {
    match duration.as_secs() {
        ..1 => "Less than a second".into(),
        1 => "1 second".into(),
        seconds @ 2..60 => format!("{seconds} seconds"),
        60..120 => "About a minute".into(),
        seconds @ 120..3_600 => format!("{} minutes", seconds / 60),
        3_600..7_200 => "About an hour".into(),
        seconds @ 7_200..172_800 => format!("{} hours", seconds / 3_600),
        seconds @ 172_800..1_209_600 => format!("{} days", seconds / 86_400),
        seconds => format!("{} weeks", seconds / 604_800),
    }
}
