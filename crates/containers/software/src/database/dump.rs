//! Rewrites the parts of a `pg_dump` file that aren't plain SQL.

/// The starts of lines that set up the session or a sequence, which the simulator doesn't have.
const SKIPPED: [&str; 4] =
    ["SELECT pg_catalog.set_config(", "SELECT pg_catalog.setval(", "\\restrict ", "\\unrestrict "];

/// Turns `COPY … FROM stdin` and its data into `INSERT`, and `\connect` into `USE`.
pub(super) fn plain_sql(text: &str) -> String {
    let mut sql = String::with_capacity(text.len());
    let mut lines = text.lines();

    while let Some(line) = lines.next() {
        let table = line.strip_circumfix("COPY ", " FROM stdin;");
        let database = line.strip_prefix("\\connect ").or_else(|| line.strip_prefix("\\c "));

        if let Some(table) = table {
            let rows: Vec<String> =
                lines.by_ref().take_while(|row| *row != "\\.").map(row).collect();
            if !rows.is_empty() {
                sql += &format!("INSERT INTO {table} VALUES {};\n", rows.join(", "));
            }
        } else if let Some(database) = database {
            sql += &format!("USE {database};\n");
        } else if !SKIPPED.iter().any(|start| line.starts_with(start)) {
            sql.extend([line, "\n"]);
        }
    }
    sql
}

fn row(line: &str) -> String {
    let value = |field: &str| match field {
        "\\N" => "NULL".to_string(),
        field => format!("'{}'", super::unescape(field).replace('\'', "''")),
    };
    format!("({})", line.split('\t').map(value).collect::<Vec<_>>().join(", "))
}
