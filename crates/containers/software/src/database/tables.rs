//! Simulates the subset of MySQL and PostgreSQL that tutorials use.
//!
//! Known deviations:
//! - A query reads one table, with no joins, grouping or subqueries. Types, keys and constraints
//!   are parsed but not enforced.
//! - Privileges are not enforced, but a wrong password is rejected.

mod catalog;
mod export;
mod replication;
mod select;
mod show;
mod write;

use super::sql::{Cell, EvalError, Reader, Row, Token, holds, statements, value};
use super::{BYTES_MAX, DbProtocol, Question, Store, WORD, escape, unescape};
use crate::server::RequestContext;

/// The databases of a new MySQL server.
const MYSQL_DATABASES: [&str; 4] = ["information_schema", "mysql", "performance_schema", "sys"];

/// The result of a statement.
enum Outcome {
    /// Column headers and rows.
    Rows(Vec<String>, Vec<Vec<Cell>>),
    /// Success, with PostgreSQL's command tag and the number of affected rows.
    Done(&'static str, usize),
}

/// A SQL error: MySQL's error number, SQLSTATE and message, then PostgreSQL's message.
type Failure = (u32, &'static str, String, String);
type Answer = Result<Outcome, Failure>;

#[derive(Clone, Debug, Default)]
struct Table {
    /// The name and type of each column.
    columns: Vec<(String, String)>,
    rows: Vec<Vec<Cell>>,
}

impl Table {
    /// Returns the index of a column. Names ignore case.
    fn position(&self, name: &str) -> Option<usize> {
        self.columns.iter().position(|(column, _)| column.eq_ignore_ascii_case(name))
    }
}

struct Session<'a, 'b> {
    store: &'a Store,
    mysql: bool,
    user: String,
    database: String,
    cx: &'a mut RequestContext<'b>,
}

pub fn answer(store: &Store, question: &Question, cx: &mut RequestContext<'_>) -> String {
    let mysql = store.speaks == DbProtocol::Mysql;
    let default_user = store.setting("user").find(|user| !user.contains(' ') && !user.is_empty());
    let user = match question.user.as_str() {
        "" if mysql => "root",
        "" => default_user.unwrap_or("postgres"),
        user => user,
    };
    let mut session =
        Session { store, mysql, user: user.into(), database: question.database.clone(), cx };
    if !mysql && session.database.is_empty() {
        session.database = user.into();
    }

    if let Some(why) = session.refusal(question) {
        return format!("{WORD}{why}\n");
    }
    if let Some(known) = question.text.strip_prefix(super::replica::DUMP) {
        return store.dump(known, &session.cx.files);
    }
    if let Some(args) = question.text.strip_prefix(super::EXPORT) {
        return session.export(args).unwrap_or_else(|(number, _, message, _)| {
            format!("{WORD}mysqldump: Got error: {number}: {message}\n")
        });
    }

    let parsed = match mysql {
        true => statements(&question.text, true),
        false => statements(&super::dump::plain_sql(&question.text), false),
    };
    let statements = match parsed {
        Ok(statements) => statements,
        Err(rest) => {
            return format!("{WORD}{}\n", session.words(&syntax(&rest), &question.text));
        }
    };

    let mut out = String::new();
    for (tokens, text) in statements {
        match session.run(&tokens) {
            Ok(outcome) => out += &session.show(&outcome, question),
            Err(why) => return format!("{out}{WORD}{}\n", session.words(&why, text.trim())),
        }
    }
    out
}

fn syntax(near: &str) -> Failure {
    let mysql = format!(
        "You have an error in your SQL syntax; check the manual that corresponds to your MySQL server \
         version for the right syntax to use near '{near}' at line 1"
    );
    let word = near.split_whitespace().next().unwrap_or_default();
    let postgres = match word {
        "" => "syntax error at end of input".to_string(),
        word => format!("syntax error at or near \"{word}\""),
    };
    (1064, "42000", mysql, postgres)
}

fn near(tokens: &[Token], at: usize) -> Failure {
    let text = |token: &Token| match token {
        Token::Word(text) | Token::Name(text) | Token::Number(text) => text.clone(),
        Token::Text(text) => format!("'{text}'"),
    };
    let rest: Vec<String> = tokens.iter().skip(at).map(text).collect();
    syntax(&rest.join(" "))
}

fn failure(number: u32, state: &'static str, mysql: String, postgres: String) -> Failure {
    (number, state, mysql, postgres)
}

/// The scope of an expression: built-in values and an optional table row.
struct Scope<'a> {
    facts: &'a dyn Fn(&str) -> Option<String>,
    table: Option<(&'a Table, &'a [Cell])>,
}

impl Row for Scope<'_> {
    fn column(&self, name: &str) -> Option<Cell> {
        let (table, row) = self.table?;
        Some(row.get(table.position(name)?).cloned().flatten())
    }

    fn fact(&self, name: &str) -> Option<String> {
        (self.facts)(name)
    }
}

impl Session<'_, '_> {
    /// Returns the error message if the connection is rejected, for a wrong password or an unknown
    /// database.
    fn refusal(&self, question: &Question) -> Option<String> {
        let client = self.cx.client;
        let is_local = client.is_loopback() || self.cx.ip == Some(client);
        if self.mysql {
            self.mysql_refusal(question, is_local)
        } else {
            self.postgres_refusal(question, is_local)
        }
    }

    fn mysql_refusal(&self, question: &Question, is_local: bool) -> Option<String> {
        let user = &self.user;
        let is_wrong = if user == "root" {
            self.is_wrong_admin_password(&question.password)
        } else {
            let mut users = self.store.setting("user").filter_map(|line| line.split_once(' '));
            match users.find(|(name, _)| name == user) {
                Some((_, password)) => password != question.password,
                None if self.may_have_other_users() => return None,
                None => true,
            }
        };
        if is_wrong {
            let using = if question.password.is_empty() { "NO" } else { "YES" };
            let host = if is_local { "localhost".to_string() } else { self.cx.client.to_string() };
            return Some(format!(
                "ERROR 1045 (28000): Access denied for user '{user}'@'{host}' (using password: {using})"
            ));
        }

        // An interactive session connects for each statement, but must outlast its database.
        let is_session = question.talks && question.text.to_lowercase().contains(" database");
        let is_known =
            self.database.is_empty() || is_session || self.databases().contains(&self.database);
        (!is_known).then(|| format!("ERROR 1049 (42000): Unknown database '{}'", self.database))
    }

    fn postgres_refusal(&self, question: &Question, is_local: bool) -> Option<String> {
        let failed = "psql: error: connection to server failed:";
        if !is_local && self.is_wrong_admin_password(&question.password) {
            return Some(match question.password.as_str() {
                "" => format!("{failed} fe_sendauth: no password supplied"),
                _ => format!(
                    "{failed} FATAL:  password authentication failed for user \"{}\"",
                    self.user
                ),
            });
        }

        let is_known = self.databases().contains(&self.database);
        (!is_known)
            .then(|| format!("{failed} FATAL:  database \"{}\" does not exist", self.database))
    }

    /// Returns whether the administrator has a password, and it isn't this one.
    fn is_wrong_admin_password(&self, password: &str) -> bool {
        let expected = self.store.setting("password").find(|word| !word.is_empty());
        expected.is_some_and(|expected| expected != password)
    }

    /// Runs `ALTER USER NAME … 'PASSWORD'`, which stores the new password in the data directory.
    fn alter_user(&mut self, r: &mut Reader<'_>) -> Answer {
        let (
            Some(Token::Word(name) | Token::Name(name) | Token::Text(name)),
            Some(Token::Text(password)),
        ) = (r.tokens.get(r.at), r.tokens.last())
        else {
            return Err(near(r.tokens, r.at));
        };
        let mut store = self.store.clone();
        let setting =
            if self.mysql && name != "root" { format!("user {name}") } else { "password".into() };
        store.set.retain(|line| !line.starts_with(&format!("{setting} ")));
        store.set.push(format!("{setting} {password}").into());
        let path = format!("{}/{}", store.folder, crate::startup::MARKER);
        let written = self.cx.files.put(&path, shell::files::Node::file(store.credentials()));
        written.map_err(|why| failure(1396, "HY000", why.into(), why.into()))?;
        Ok(Outcome::Done("ALTER ROLE", 0))
    }

    /// Parses and evaluates the next expression.
    fn value(&self, r: &mut Reader<'_>, table: Option<(&Table, &[Cell])>) -> Result<Cell, Failure> {
        let seen = Scope { facts: &|name| self.fact(name), table };
        value(r, &seen).map_err(|why| wrong(why, r.tokens))
    }

    fn fact(&self, name: &str) -> Option<String> {
        Some(match name {
            "version" | "@@version" if self.mysql => "8.4.7".into(),
            "version" => "PostgreSQL 18.1 on x86_64-pc-linux-gnu, 64-bit".into(),
            "now" | "current_timestamp" | "localtime" => {
                let c = api::time::Civil::from(self.cx.now);
                let date = format!("{:04}-{:02}-{:02}", c.year, c.month, c.day);
                format!("{date} {:02}:{:02}:{:02}", c.hour, c.minute, c.second)
            }
            "database" | "current_database" | "schema" => self.database.clone(),
            "user" | "current_user" if self.mysql => format!("{}@%", self.user),
            "user" | "current_user" => self.user.clone(),
            "@@hostname" => self.cx.hostname.into(),
            "@@server_id" => {
                let digits = self.cx.hostname.rsplit('-').next().unwrap_or_default();
                let usual = digits.parse::<u16>().map_or(1, |ordinal| 100 + u32::from(ordinal));
                self.store.setting("server-id").next().map_or(usual.to_string(), String::from)
            }
            _ => return None,
        })
    }

    /// Parses an optionally qualified table name. Returns its file path and its qualified name.
    fn path(&self, r: &mut Reader<'_>) -> Result<(String, String), Failure> {
        let fault = |at| near(r.tokens, at);
        let mut name = match r.name() {
            Ok(name) => name,
            Err(at) => return Err(fault(at)),
        };
        let mut database = self.database.clone();
        if r.take(".") {
            let inner = r.name().map_err(|at| near(r.tokens, at))?;
            let owner = std::mem::replace(&mut name, inner);
            if self.mysql {
                database = owner;
            }
        }
        if database.is_empty() {
            return Err(no_database());
        }
        if !self.databases().contains(&database) {
            return Err(unknown_database(&database));
        }
        if name.contains('/') {
            return Err(near(r.tokens, r.at));
        }
        let end = if self.mysql { ".ibd" } else { "" };
        Ok((format!("{}/{database}/{name}{end}", self.root()), format!("{database}.{name}")))
    }

    fn load(&self, place: &(String, String)) -> Result<Table, Failure> {
        let (path, name) = place;
        let Some(text) = self.cx.files.read(path) else {
            let short = name.rsplit('.').next().unwrap_or_default();
            let postgres = format!("relation \"{short}\" does not exist");
            return Err(failure(1146, "42S02", format!("Table '{name}' doesn't exist"), postgres));
        };
        let mut lines = text.lines();
        let split = |field: &str| {
            let (name, kind) = field.split_once(' ').unwrap_or((field, ""));
            (unescape(name), unescape(kind))
        };
        let columns = lines.next().unwrap_or_default().split('\t').map(split).collect();
        let cell = |text: &str| (text != "\\N").then(|| unescape(text));
        let rows = lines.map(|line| line.split('\t').map(cell).collect()).collect();
        Ok(Table { columns, rows })
    }

    fn save(&mut self, place: &(String, String), table: &Table) -> Result<(), Failure> {
        let head =
            table.columns.iter().map(|(name, kind)| format!("{} {}", escape(name), escape(kind)));
        let mut text = head.collect::<Vec<_>>().join("\t") + "\n";
        for row in &table.rows {
            let cells = row.iter().map(|cell| cell.as_deref().map_or("\\N".into(), escape));
            text += &(cells.collect::<Vec<String>>().join("\t") + "\n");
        }
        let full = |why: &str| {
            let mysql = format!("The table '{}' is full", place.1);
            failure(1114, "HY000", mysql, format!("could not extend file \"{}\": {why}", place.0))
        };
        if text.len() > BYTES_MAX {
            return Err(full("No space left on device"));
        }
        self.cx.files.write(&place.0, &text, false).map_err(full)
    }

    fn run(&mut self, tokens: &[Token]) -> Answer {
        let mut r = Reader { tokens, at: 0 };
        let first = r.peek();
        r.at += 1;

        if self.mysql
            && let Some(answer) = self.replication(&first, &mut r)
        {
            return answer;
        }
        if self.mysql && (first == "grant" || first == "create" && r.peek() == "user") {
            self.note_other_users();
        }

        match first.as_str() {
            "\\" | "show" => self.look(&mut r),
            "describe" | "desc" | "explain" => self.describe(&mut r),
            "use" => self.use_database(&mut r),
            "create" if r.take("database") || r.take("schema") && self.mysql => self.create(&mut r),
            "alter" if r.take("user") || r.take("role") => self.alter_user(&mut r),
            "create" if r.take("table") => self.create_table(&mut r),
            "drop" if r.take("database") || r.take("schema") && self.mysql => self.drop(&mut r),
            "drop" if r.take("table") => self.drop_table(&mut r),
            "truncate" => self.truncate(&mut r),
            "insert" | "replace" => self.insert(&mut r),
            "select" => self.select(&mut r),
            "update" => self.update(&mut r),
            "delete" => self.delete(&mut r),
            "create" => Ok(Outcome::Done("CREATE", 0)),
            "drop" => Ok(Outcome::Done("DROP", 0)),
            "alter" | "grant" | "flush" | "set" | "begin" | "start" | "commit" | "rollback"
            | "analyze" | "vacuum" | "lock" | "unlock" | "reset" | "stop" | "change"
            | "comment" | "revoke" => Ok(Outcome::Done("OK", 0)),
            _ => Err(near(tokens, 0)),
        }
    }

    fn use_database(&mut self, r: &mut Reader<'_>) -> Answer {
        let name = r.name().map_err(|at| near(r.tokens, at))?;
        if !self.databases().contains(&name) {
            return Err(unknown_database(&name));
        }
        self.database = name;
        Ok(Outcome::Done("", 0))
    }

    /// Evaluates the `WHERE` clause for each row. Without one, all rows match.
    fn hits(&self, r: &mut Reader<'_>, table: &Table) -> Result<Vec<bool>, Failure> {
        if !r.take("where") {
            return Ok(vec![true; table.rows.len()]);
        }
        let from = r.at;
        let nothing =
            Table { columns: table.columns.clone(), rows: vec![vec![None; table.columns.len()]] };
        let mut hits = Vec::new();
        for row in table.rows.iter().chain(&nothing.rows) {
            r.at = from;
            hits.push(holds(&self.value(r, Some((table, row)))?));
        }
        // Drop the dummy row, which ensures that the condition is parsed even for an empty table.
        hits.pop();
        Ok(hits)
    }

    /// Runs `SHOW` statements and psql commands such as `\l` and `\dt`.
    fn look(&self, r: &mut Reader<'_>) -> Answer {
        let word = r.peek();
        r.at += 1;
        match word.as_str() {
            "databases" | "schemas" => Ok(single_column("Database", self.databases())),
            "l" | "list" => Ok(single_column("Name", self.databases())),
            "tables" | "dt" | "d" if r.done() || word == "tables" => self.list_tables(),
            "d" => self.describe(r),
            "server_version" => Ok(single_column("server_version", vec!["18.1".into()])),
            _ => Ok(Outcome::Rows(Vec::new(), Vec::new())),
        }
    }

    fn list_tables(&self) -> Answer {
        if self.database.is_empty() {
            return Err(no_database());
        }
        let mut names = self.cx.files.list(&format!("{}/{}", self.root(), self.database));
        names.retain(|name| name != self.mark());

        if self.mysql {
            let names = names.iter().map(|name| name.trim_end_matches(".ibd").to_string());
            return Ok(single_column(&format!("Tables_in_{}", self.database), names.collect()));
        }

        let heads = ["Schema", "Name", "Type", "Owner"].map(String::from).to_vec();
        let row =
            |name| ["public".into(), name, "table".into(), self.user.clone()].map(Some).to_vec();
        Ok(Outcome::Rows(heads, names.into_iter().map(row).collect()))
    }

    fn describe(&self, r: &mut Reader<'_>) -> Answer {
        let place = self.path(r)?;
        let table = self.load(&place)?;
        let heads = if self.mysql { ["Field", "Type"] } else { ["Column", "Type"] };
        let row = |(name, kind): (String, String)| vec![Some(name), Some(kind)];
        Ok(Outcome::Rows(
            heads.map(String::from).to_vec(),
            table.columns.into_iter().map(row).collect(),
        ))
    }
}

fn single_column(head: &str, values: Vec<String>) -> Outcome {
    Outcome::Rows(vec![head.into()], values.into_iter().map(|value| vec![Some(value)]).collect())
}

fn no_database() -> Failure {
    failure(1046, "3D000", "No database selected".into(), String::new())
}

fn unknown_database(name: &str) -> Failure {
    failure(1049, "42000", format!("Unknown database '{name}'"), String::new())
}

fn column(name: &str) -> Failure {
    let mysql = format!("Unknown column '{name}' in 'field list'");
    failure(1054, "42S22", mysql, format!("column \"{name}\" does not exist"))
}

fn wrong(why: EvalError, tokens: &[Token]) -> Failure {
    match why {
        EvalError::Syntax(at) => near(tokens, at),
        EvalError::Column(name) => column(&name),
        EvalError::Function(name) => {
            let mysql = format!("FUNCTION {name} does not exist");
            failure(1305, "42000", mysql, format!("function {name}() does not exist"))
        }
    }
}
