//! Runs the statements that create, change and drop tables and their rows.

use super::super::sql::{Cell, Reader, Token};
use super::{Answer, Failure, Outcome, Session, Table, column, failure, near};

/// The words in a column's type that make the database number its rows.
const COUNTERS: [&str; 3] = ["serial", "increment", "identity"];

impl Session<'_, '_> {
    pub(super) fn create_table(&mut self, r: &mut Reader<'_>) -> Answer {
        let may_exist = r.take("if not exists");
        let place = self.path(r)?;
        if self.load(&place).is_ok() {
            let short = place.1.rsplit('.').next().unwrap_or_default();
            let mysql = format!("Table '{short}' already exists");
            let postgres = format!("relation \"{short}\" already exists");
            return match may_exist {
                true => Ok(Outcome::Done("CREATE TABLE", 0)),
                false => Err(failure(1050, "42S01", mysql, postgres)),
            };
        }

        r.expect("(").map_err(|at| near(r.tokens, at))?;
        let columns = column_definitions(r)?;
        if columns.is_empty() {
            return Err(near(r.tokens, r.at));
        }

        self.save(&place, &Table { columns, rows: Vec::new() })?;
        Ok(Outcome::Done("CREATE TABLE", 0))
    }

    pub(super) fn drop_table(&mut self, r: &mut Reader<'_>) -> Answer {
        let may_be_missing = r.take("if exists");
        let place = self.path(r)?;
        match self.load(&place) {
            Err(error) if !may_be_missing => return Err(error),
            _ => drop(self.cx.files.remove(&place.0)),
        }
        Ok(Outcome::Done("DROP TABLE", 0))
    }

    pub(super) fn truncate(&mut self, r: &mut Reader<'_>) -> Answer {
        r.take("table");
        let place = self.path(r)?;
        let table = Table { rows: Vec::new(), ..self.load(&place)? };
        self.save(&place, &table)?;
        Ok(Outcome::Done("TRUNCATE TABLE", 0))
    }

    pub(super) fn insert(&mut self, r: &mut Reader<'_>) -> Answer {
        r.take("ignore");
        r.take("into");
        let place = self.path(r)?;
        let mut table = self.load(&place)?;
        let targets = target_columns(r, &table)?;
        if !r.take("values") {
            r.expect("value").map_err(|at| near(r.tokens, at))?;
        }

        let mut count = 0;
        while r.take("(") {
            let values = self.values(r)?;
            count += 1;
            if values.len() != targets.len() {
                return Err(count_mismatch(count, values.len(), targets.len()));
            }
            table.append(&targets, values);
            r.take(",");
        }
        if count == 0 {
            return Err(near(r.tokens, r.at));
        }

        self.save(&place, &table)?;
        Ok(Outcome::Done("INSERT 0", count))
    }

    /// Evaluates a list of values, up to and including its closing parenthesis.
    fn values(&self, r: &mut Reader<'_>) -> Result<Vec<Cell>, Failure> {
        let mut values = Vec::new();
        while !r.take(")") {
            values.push(self.value(r, None)?);
            if !r.take(",") && r.peek() != ")" {
                return Err(near(r.tokens, r.at));
            }
        }
        Ok(values)
    }

    pub(super) fn update(&mut self, r: &mut Reader<'_>) -> Answer {
        let place = self.path(r)?;
        let mut table = self.load(&place)?;
        r.expect("set").map_err(|at| near(r.tokens, at))?;

        let from = r.at;
        let end = (from..r.tokens.len()).find(
            |at| matches!(&r.tokens[*at], Token::Word(word) if word.eq_ignore_ascii_case("where")),
        );
        r.at = end.unwrap_or(r.tokens.len());
        let hits = self.hits(r, &table)?;

        for (at, _) in hits.iter().enumerate().filter(|(_, hit)| **hit) {
            r.at = from;
            let before = table.rows[at].clone();
            loop {
                let name = r.name().map_err(|at| near(r.tokens, at))?;
                r.expect("=").map_err(|at| near(r.tokens, at))?;
                let cell = self.value(r, Some((&table, &before)))?;
                let position = table.position(&name).ok_or_else(|| column(&name))?;
                table.rows[at][position] = cell;
                if !r.take(",") {
                    break;
                }
            }
        }

        self.save(&place, &table)?;
        Ok(Outcome::Done("UPDATE", hits.iter().filter(|hit| **hit).count()))
    }

    pub(super) fn delete(&mut self, r: &mut Reader<'_>) -> Answer {
        r.expect("from").map_err(|at| near(r.tokens, at))?;
        let place = self.path(r)?;
        let mut table = self.load(&place)?;
        let hits = self.hits(r, &table)?;

        let mut is_deleted = hits.iter();
        table.rows.retain(|_| is_deleted.next() == Some(&false));
        self.save(&place, &table)?;
        Ok(Outcome::Done("DELETE", hits.iter().filter(|hit| **hit).count()))
    }
}

impl Table {
    /// Appends a row with values for the columns at `targets`. A counter without a value gets the next one.
    fn append(&mut self, targets: &[usize], values: Vec<Cell>) {
        let mut row: Vec<Cell> = vec![None; self.columns.len()];
        for (target, value) in targets.iter().zip(values) {
            row[*target] = value;
        }

        for (index, (_, kind)) in self.columns.iter().enumerate() {
            if row[index].is_none() && COUNTERS.iter().any(|word| kind.contains(word)) {
                let numbers =
                    self.rows.iter().filter_map(|row| row[index].as_ref()?.parse::<i64>().ok());
                row[index] = Some((numbers.max().unwrap_or(0) + 1).to_string());
            }
        }
        self.rows.push(row);
    }
}

/// Parses the name and type of each column in `CREATE TABLE`, after the opening parenthesis.
fn column_definitions(r: &mut Reader<'_>) -> Result<Vec<(String, String)>, Failure> {
    let mut columns = Vec::new();
    let mut name = None;
    let mut kind = Vec::new();
    let mut depth = 0;

    while let Some(token) = r.tokens.get(r.at) {
        let word = r.peek();
        r.at += 1;
        match word.as_str() {
            "(" => depth += 1,
            ")" if depth > 0 => depth -= 1,
            "," | ")" if depth == 0 => {
                let kind = std::mem::take(&mut kind).join(" ");
                columns.extend(name.take().map(|name| (name, kind)));
                if word == ")" {
                    break;
                }
            }
            "primary" | "unique" | "foreign" | "key" | "constraint" | "index" | "check"
                if name.is_none() =>
            {
                skip_constraint(r)?
            }
            _ => match (token, &name) {
                (Token::Word(word) | Token::Name(word), None) => name = Some(word.clone()),
                (Token::Word(_), Some(_)) if depth == 0 => kind.push(word),
                _ => {}
            },
        }
    }
    Ok(columns)
}

/// Skips a table constraint, up to the comma or parenthesis that ends it.
fn skip_constraint(r: &mut Reader<'_>) -> Result<(), Failure> {
    let mut depth = 0;
    while depth > 0 || !matches!(r.peek().as_str(), "," | ")") {
        depth += i32::from(r.peek() == "(") - i32::from(r.peek() == ")");
        r.at += 1;
        if r.done() {
            return Err(near(r.tokens, r.at));
        }
    }
    Ok(())
}

/// Parses the optional list of columns in `INSERT`, and returns their indexes.
fn target_columns(r: &mut Reader<'_>, table: &Table) -> Result<Vec<usize>, Failure> {
    if !r.take("(") {
        return Ok((0..table.columns.len()).collect());
    }

    let mut targets = Vec::new();
    while !r.take(")") {
        let name = r.name().map_err(|at| near(r.tokens, at))?;
        targets.push(table.position(&name).ok_or_else(|| column(&name))?);
        r.take(",");
    }
    Ok(targets)
}

fn count_mismatch(row: usize, values: usize, targets: usize) -> Failure {
    let mysql = format!("Column count doesn't match value count at row {row}");
    let excess = if values > targets {
        "expressions than target columns"
    } else {
        "target columns than expressions"
    };
    failure(1136, "21S01", mysql, format!("INSERT has more {excess}"))
}
