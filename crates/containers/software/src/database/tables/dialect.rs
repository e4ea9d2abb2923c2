//! Refuses SQL that the shared engine could run, but that the real database rejects.
//!
//! Known deviations:
//! - PostgreSQL's syntax errors quote a keyword in capitals, however it was typed.

use base::words::is_among;

use super::super::sql::{Reader, Token, source, statements};
use super::schema::{Column, Table};
use super::types::{Kind, Value};
use super::{Failure, Session, column, failure, syntax};

/// The phrases that a database lacks, each with the index of the word at which its parser stops.
type Phrases = &'static [(&'static str, usize)];

const NOT_IN_POSTGRES: Phrases = &[
    ("auto_increment", 0),
    ("autoincrement", 0),
    ("on duplicate key", 1),
    ("insert ignore", 1),
    ("replace into", 0),
    ("on update current_timestamp", 0),
    (") engine =", 1),
];
const NOT_IN_MYSQL_OR_MARIADB: Phrases = &[
    ("autoincrement", 0),
    ("on conflict", 1),
    ("::", 0),
    ("ilike", 0),
    ("default values", 0),
    ("as identity", 1),
    ("create extension", 1),
    ("create type", 1),
];
const NOT_IN_MYSQL: Phrases =
    &[("returning", 0), ("column if not exists", 1), ("index if not exists", 1)];

const MYSQL_TYPES: &str =
    "blob datetime enum longblob longtext mediumint mediumtext tinyint tinytext";
const POSTGRES_TYPES: &str = "bigserial bytea jsonb smallserial timestamptz";
const MYSQL_FUNCTIONS: &str = "curdate database ifnull last_insert_id lcase rand ucase uuid";
const POSTGRES_FUNCTIONS: &str = "current_database gen_random_uuid random uuid_generate_v4";

impl Session<'_, '_> {
    /// Returns whether these checks apply. They don't for the commands of earlier releases.
    pub fn is_strict(&self) -> bool {
        self.cx.compat.has(compat::Change::StrictSql)
    }

    /// Returns whether the server is MySQL itself, and not MariaDB.
    pub fn is_oracle_mysql(&self) -> bool {
        self.mysql && !self.cx.subject.image.contains("mariadb")
    }

    /// Refuses MySQL's quotes around a name in PostgreSQL. Tokens don't keep their kind of quotes.
    pub fn check_quotes(&self, text: &str) -> Result<(), Failure> {
        if self.mysql || !self.is_strict() || !text.contains('`') {
            return Ok(());
        }

        let marked = statements(&text.replace('`', "\0"), false).unwrap_or_default();
        let is_bare = marked.iter().any(|(tokens, _)| find(tokens, "\0").is_some());
        if is_bare { Err(syntax("`")) } else { Ok(()) }
    }

    /// Refuses the other database's syntax.
    pub fn check_syntax(&self, tokens: &[Token]) -> Result<(), Failure> {
        if !self.is_strict() {
            return Ok(());
        }

        let lacking = if self.mysql { NOT_IN_MYSQL_OR_MARIADB } else { NOT_IN_POSTGRES };
        let more: Phrases = if self.is_oracle_mysql() { NOT_IN_MYSQL } else { &[] };
        for (words, offset) in lacking.iter().chain(more) {
            if let Some(start) = find(tokens, words) {
                let at = start + offset;
                return Err(match self.mysql {
                    true => syntax(&source(&tokens[at..], true)),
                    false => syntax(&tokens[at].text().to_uppercase()),
                });
            }
        }

        match tokens {
            _ if self.mysql => Ok(()),
            [verb, ..] if verb.is("describe") || verb.is("use") && self.is_driver => {
                Err(syntax(&verb.text().to_uppercase()))
            }
            // `catalog-queries.js` lists the tables with this statement.
            [verb, name]
                if verb.is("show")
                    && !self.is_driver
                    && is_among(name.text(), "databases tables") =>
            {
                let name = name.text();
                Err(postgres_error(
                    "42704",
                    format!("unrecognized configuration parameter \"{name}\""),
                ))
            }
            [.., limit, _, comma, _] if limit.is("limit") && comma.is(",") => {
                Err(postgres_error("42601", "LIMIT #,# syntax is not supported".into()))
            }
            _ => Ok(()),
        }
    }

    /// Refuses the other database's column types.
    pub fn check_types(&self, columns: &[Column]) -> Result<(), Failure> {
        if !self.is_strict() {
            return Ok(());
        }

        for Column { type_name, .. } in columns {
            let base = type_name.split([' ', '(']).next().unwrap_or_default();
            if self.mysql {
                let lacks_uuid = base == "uuid" && self.is_oracle_mysql();
                if is_among(base, POSTGRES_TYPES) || type_name == "varchar" || lacks_uuid {
                    return Err(syntax(type_name));
                }
            } else if is_among(base, MYSQL_TYPES) || type_name == "double" {
                return Err(postgres_error("42704", format!("type \"{base}\" does not exist")));
            } else if type_name.starts_with("int(") {
                return Err(syntax("("));
            } else if type_name.ends_with(" unsigned") {
                return Err(syntax("UNSIGNED"));
            }
        }
        Ok(())
    }

    /// Refuses the other database's functions. `arguments` evaluates those of the call.
    pub fn check_function(
        &self,
        name: &str,
        arguments: &dyn Fn() -> Result<Vec<Value>, Failure>,
    ) -> Result<(), Failure> {
        let lacking = if self.mysql { POSTGRES_FUNCTIONS } else { MYSQL_FUNCTIONS };
        if !self.is_strict() || !is_among(name, lacking) {
            return Ok(());
        }
        if self.mysql {
            let message = format!("FUNCTION {}.{name} does not exist", self.database);
            return Err(failure(1305, "42000", message, String::new()));
        }

        let types: Vec<&str> = arguments()?.iter().map(|value| value.kind.name()).collect();
        Err(postgres_error(
            "42883",
            format!("function {name}({}) does not exist", types.join(", ")),
        ))
    }

    /// Refuses to compare a number with another type in PostgreSQL, which converts only quoted literals.
    pub fn check_operands(&self, left: Kind, operator: &str, right: Kind) -> Result<(), Failure> {
        let is_other =
            |kind: Kind| !kind.is_number() && !matches!(kind, Kind::Unknown | Kind::Opaque);
        let is_mixed = left.is_number() && is_other(right) || right.is_number() && is_other(left);
        if self.mysql || !is_mixed || !self.is_strict() {
            return Ok(());
        }

        let message =
            format!("operator does not exist: {} {operator} {}", left.name(), right.name());
        Err(postgres_error("42883", message))
    }

    /// Refuses a value that the database doesn't convert to a column's type.
    pub fn check_assignment(&self, column: &Column, value: &Value) -> Result<(), Failure> {
        let Column { name, kind, .. } = column;
        let text = value.cell.as_deref().unwrap_or_default();
        if !self.is_strict() {
            return Ok(());
        }

        if self.mysql && kind.is_time() && text.ends_with('Z') {
            let type_name = if *kind == Kind::Date { "date" } else { "datetime" };
            let message =
                format!("Incorrect {type_name} value: '{text}' for column '{name}' at row 1");
            return Err(failure(1292, "22007", message, String::new()));
        }

        // Only PostgreSQL has Booleans.
        if *kind == Kind::Bool && value.kind.is_number()
            || kind.is_number() && value.kind == Kind::Bool
        {
            let message = format!(
                "column \"{name}\" is of type {} but expression is of type {}",
                kind.name(),
                value.kind.name()
            );
            return Err(postgres_error("42804", message));
        }
        Ok(())
    }

    /// Returns whether a name is a column's. In PostgreSQL, a quoted name keeps its case.
    pub fn is_named(&self, column: &Column, name: &str) -> bool {
        column.name == name
            || (self.mysql || !self.is_strict()) && column.name.eq_ignore_ascii_case(name)
    }

    /// Returns the index of the column that a statement writes to.
    pub fn target_column(&self, table: &Table, name: &str) -> Result<usize, Failure> {
        table.columns.iter().position(|it| self.is_named(it, name)).ok_or_else(|| column(name))
    }

    /// Returns the index of the key that `ON CONFLICT (COLUMNS)` names, if `tokens` start with that.
    pub fn conflict_target(
        &self,
        tokens: &[Token],
        table: &Table,
    ) -> Result<Option<usize>, Failure> {
        let mut r = Reader { tokens, at: 0 };
        if !self.is_strict() || !r.take("on conflict") {
            return Ok(None);
        }
        if r.is_at("do update") {
            let message =
                "ON CONFLICT DO UPDATE requires inference specification or constraint name";
            return Err(postgres_error("42601", message.into()));
        }
        if !r.take("(") {
            return Ok(None);
        }

        // Partial indexes and those on expressions aren't stored.
        let names = Reader::split(r.until(&[]));
        if !r.is_at(") do") || names.iter().any(|name| name.len() != 1) || self.has_skipped_setup()
        {
            return Ok(None);
        }

        let is_listed =
            |column: &String| names.iter().any(|name| name[0].text() == column.as_str());
        let key = table
            .keys
            .iter()
            .position(|key| key.columns.len() == names.len() && key.columns.iter().all(is_listed));
        let message =
            "there is no unique or exclusion constraint matching the ON CONFLICT specification";
        key.map(Some).ok_or_else(|| postgres_error("42P10", message.into()))
    }
}

/// Returns the index at which these space-separated words first occur.
pub fn find(tokens: &[Token], words: &str) -> Option<usize> {
    let first = words.split(' ').next()?;
    (0..tokens.len()).find(|&at| tokens[at].is(first) && (Reader { tokens, at }).is_at(words))
}

/// Returns an error that has no counterpart in MySQL.
fn postgres_error(state: &'static str, message: String) -> Failure {
    failure(0, state, String::new(), message)
}
