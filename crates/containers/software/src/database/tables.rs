//! Simulates the subset of MySQL and PostgreSQL that tutorials use.
//!
//! Known deviations:
//! - There are no views, triggers, procedures, common table expressions or window functions.
//! - Foreign keys, `CHECK` constraints, PostgreSQL's enums, locks and privileges are not enforced, and
//!   PostgreSQL's sequences skip the IDs in use. Each is logged and reported as an assumption.
//! - A transaction of `psql` or `mysql` ends with the text that they send at once, with an assumption.
//! - SQL that doesn't parse may be valid, so it's reported as a limit of the simulator.

mod accounts;
mod catalog;
mod dialect;
mod driver;
mod export;
mod expression;
mod functions;
mod init_scripts;
mod login;
mod replication;
mod schema;
mod select;
mod show;
mod storage;
mod types;
mod unenforced;
mod write;

use base::words::is_among;
use base::{Instant, Str};

use self::schema::{Column, Table};
use self::storage::Place;
use super::driver::Exchange;
use super::sql::{Cell, Reader, Token, source, statements};
use super::{DbProtocol, Question, Store, WORD};
use crate::server::RequestContext;

/// The error number for SQL that the simulator lacks. Its message names what that is.
const UNSUPPORTED: u32 = 1235;

/// The first words of statements that have no effect here, and that no later result depends on.
const IGNORED: &str = "analyze comment flush grant lock reset revoke set unlock vacuum change stop";
/// The first words of the other statements that the simulator lacks.
const UNSUPPORTED_STATEMENTS: &str = "( call check checkpoint close cluster copy deallocate declare \
    delimiter discard do execute explain fetch kill listen load merge notify optimize prepare \
    refresh reindex release rename savepoint table unlisten values with";

const UNENFORCED_ENUM: &str = "orrery: the simulated database doesn't enforce the values of enum types, and sorts them as text.";

/// The databases of a new MySQL server.
const MYSQL_DATABASES: [&str; 4] = ["information_schema", "mysql", "performance_schema", "sys"];

/// The result of a statement.
enum Outcome {
    /// The result of a query.
    Rows(Table),
    /// The command tag of a change, and the rows of its `RETURNING`.
    Returned(&'static str, Table),
    /// Success, with PostgreSQL's command tag and the number of affected rows.
    Done(&'static str, usize),
}

/// A SQL error: MySQL's error number, SQLSTATE and message, then PostgreSQL's message.
type Failure = (u32, &'static str, String, String);
type Answer = Result<Outcome, Failure>;

/// What makes a statement give the same values when its transaction is repeated.
#[derive(Clone, Copy, Default)]
struct Stamp {
    time: Instant,
    seed: u64,
    /// The table's last row number before the statement first ran, if this is a repetition.
    counter: Option<i64>,
}

struct Session<'a, 'b> {
    store: &'a Store,
    mysql: bool,
    user: String,
    database: String,
    /// Whether the client is a program's driver, for which no statement is silently skipped.
    is_driver: bool,
    /// The new text of each table that has uncommitted changes, or `None` if it was dropped.
    changes: Vec<(Place, Option<Str>)>,
    stamp: Stamp,
    /// The last row number before the latest `INSERT`.
    first_counter: i64,
    /// MySQL's `LAST_INSERT_ID()`.
    insert_id: i64,
    /// The number of the first row that the statement inserted, even if it wasn't generated.
    row_id: i64,
    /// The number of rows that the statement gave other values.
    changed_rows: usize,
    /// The work that the query has done, and the nesting of the current expression.
    steps: std::cell::Cell<usize>,
    depth: std::cell::Cell<usize>,
    cx: &'a mut RequestContext<'b>,
}

pub fn answer(store: &Store, question: &Question, cx: &mut RequestContext<'_>) -> String {
    let mut session = Session::new(store, cx);
    session.run_init_scripts();
    session.database.clone_from(&question.database);
    if !question.user.is_empty() {
        session.user.clone_from(&question.user);
    }
    if !session.mysql && session.database.is_empty() {
        session.database.clone_from(&session.user);
    }

    let protocol = if session.mysql { "mysql" } else { "postgres" };
    if let Some(exchange) = Exchange::read(question, protocol, session.cx) {
        session.is_driver = true;
        return session.answer_driver(question, exchange);
    }
    if let Err(why) = session.log_in(question) {
        return format!("{WORD}{}\n", session.refusal(&why));
    }
    if let Some(known) = question.text.strip_prefix(super::replica::DUMP) {
        return store.dump(known, &session.cx.files);
    }
    if let Some(args) = question.text.strip_prefix(super::EXPORT) {
        return session.export(args).unwrap_or_else(|(number, _, message, _)| {
            format!("{WORD}mysqldump: Got error: {number}: {message}\n")
        });
    }
    session.run_script(question)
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

/// Returns the error for a statement that the parser can't read past a token.
fn near(tokens: &[Token], at: usize) -> Failure {
    let rest = tokens.get(at..).filter(|rest| !rest.is_empty()).unwrap_or(tokens);
    unsupported(&format!("the SQL near \"{}\"", source(&rest[..rest.len().min(6)], false)))
}

fn unsupported(what: &str) -> Failure {
    failure(UNSUPPORTED, "42000", what.into(), what.into())
}

/// Consumes an identifier.
fn name(r: &mut Reader<'_>) -> Result<String, Failure> {
    r.name().map_err(|at| near(r.tokens, at))
}

/// Splits a list at its commas. It must have at least one item.
fn list<'t>(r: &Reader<'_>, tokens: &'t [Token]) -> Result<Vec<&'t [Token]>, Failure> {
    if tokens.is_empty() { Err(near(r.tokens, r.at)) } else { Ok(Reader::split(tokens)) }
}

/// Consumes required words or an operator.
fn expect(r: &mut Reader<'_>, words: &str) -> Result<(), Failure> {
    if r.take(words) { Ok(()) } else { Err(near(r.tokens, r.at)) }
}

fn failure(number: u32, state: &'static str, mysql: String, postgres: String) -> Failure {
    (number, state, mysql, postgres)
}

impl<'a, 'b> Session<'a, 'b> {
    /// Starts a session of the administrator.
    fn new(store: &'a Store, cx: &'a mut RequestContext<'b>) -> Self {
        let mysql = store.speaks == DbProtocol::Mysql;
        let admin = store.setting("user").find(|user| !user.contains(' ') && !user.is_empty());
        // JavaScript's numbers must hold the seed exactly.
        let stamp = Stamp { time: cx.now, seed: cx.rng.clone().next_u64() >> 12, counter: None };

        Session {
            store,
            mysql,
            user: if mysql { "root" } else { admin.unwrap_or("postgres") }.into(),
            database: String::new(),
            is_driver: false,
            changes: Vec::new(),
            stamp,
            first_counter: 0,
            insert_id: 0,
            row_id: 0,
            changed_rows: 0,
            steps: Default::default(),
            depth: Default::default(),
            cx,
        }
    }

    fn log(&mut self, line: String) {
        self.cx.log.line(self.cx.now, line.into());
    }

    /// Reports that the server goes on although the real one would behave differently.
    fn note_gap(&mut self, note: &'static str) {
        self.log(note.into());
        self.cx.assume(note);
        self.cx.gap_note = Some(note);
    }

    /// Splits text into statements, each with its tokens and its source.
    fn parse(&self, text: &str) -> Result<Vec<(Vec<Token>, String)>, Failure> {
        let plain = (!self.mysql && !self.is_driver).then(|| super::dump::plain_sql(text));
        let text = plain.as_deref().unwrap_or(text);
        self.check_quotes(text)?;
        statements(text, self.mysql).map_err(|rest| syntax(&rest))
    }

    /// Runs what `psql` or `mysql` sent, and returns their output.
    fn run_script(&mut self, question: &Question) -> String {
        let statements = match self.parse(&question.text) {
            Ok(statements) => statements,
            Err(why) => return format!("{WORD}{}\n", self.words(&why, &question.text)),
        };

        let mut out = String::new();
        let mut is_in_transaction = false;
        for (index, (tokens, text)) in statements.iter().enumerate() {
            let mut outcome = self.run(tokens);
            match outcome {
                Ok(Outcome::Done("BEGIN", _)) => is_in_transaction = true,
                Ok(Outcome::Done("COMMIT" | "ROLLBACK", _)) => is_in_transaction = false,
                _ => {}
            }
            if !is_in_transaction || index + 1 == statements.len() {
                outcome = outcome.and_then(|outcome| self.commit().map(|()| outcome));
            }

            match outcome {
                Ok(outcome) => out += &self.show(&outcome, question),
                Err(why) => return format!("{out}{WORD}{}\n", self.words(&why, text.trim())),
            }
        }

        if is_in_transaction {
            self.assume(unenforced::OPEN_TRANSACTION);
        }
        out
    }

    /// Runs one statement. Its changes to tables wait for [`Session::commit`].
    fn run(&mut self, tokens: &[Token]) -> Answer {
        if !self.is_driver {
            // The statements of a script need different random values.
            self.stamp.seed += self.steps.get() as u64;
        }
        self.steps.set(0);
        self.depth.set(0);
        self.row_id = 0;
        self.changed_rows = 0;

        self.check_syntax(tokens)?;
        let outcome = self.dispatch(&mut Reader { tokens, at: 0 }).map_err(|why| match why.0 {
            1049 | 1054 | 1146 if self.has_skipped_setup() => {
                unsupported("all of the scripts that initialize this database")
            }
            _ => why,
        })?;
        self.note_unenforced(tokens, matches!(outcome, Outcome::Done("OK", _)));
        Ok(outcome)
    }

    fn dispatch(&mut self, r: &mut Reader<'_>) -> Answer {
        let first = r.peek();
        r.at += 1;

        if self.mysql
            && let Some(answer) = self.replication(&first, r)
        {
            return answer;
        }

        match first.as_str() {
            "\\" | "show" => self.look(r),
            "describe" | "desc" => self.describe(r),
            "use" => self.use_database(r),
            "select" => self.select(r, None).map(Outcome::Rows),
            "insert" | "replace" => self.insert(r, first == "replace"),
            "update" => self.update(r),
            "delete" => self.delete(r),
            "truncate" => self.truncate(r),
            "create" if r.take("database") || self.mysql && r.take("schema") => self.create(r),
            "create" if r.take("table") => self.create_table(r),
            "create" if r.take("unique index") => self.create_unique_index(r),
            "create" if r.take("index") => Ok(Outcome::Done("CREATE INDEX", 0)),
            "create" if r.take("user") || r.take("role") => self.create_user(r),
            "create" if r.is_at("type") && r.tokens.iter().any(|token| token.is("enum")) => {
                self.note_gap(UNENFORCED_ENUM);
                Ok(Outcome::Done("CREATE TYPE", 0))
            }
            "create" if ["extension", "schema", "type"].iter().any(|word| r.take(word)) => {
                Ok(Outcome::Done("CREATE", 0))
            }
            "alter" if r.take("user") || r.take("role") => self.alter_user(r),
            "alter" if r.take("table") => self.alter_table(r),
            "drop" if r.take("database") || self.mysql && r.take("schema") => self.drop(r),
            "drop" if r.take("table") => self.drop_table(r),
            "drop" if r.take("user") || r.take("role") => self.drop_users(r),
            "create" => self.skip_definition(r),
            "alter" | "drop" => self.ignore(r.tokens),
            "grant" if r.tokens.iter().any(|token| token.is("identified")) => {
                r.until(&["to"]);
                r.at += 1;
                self.set_password(r, "GRANT")
            }
            "begin" | "start" => Ok(Outcome::Done("BEGIN", 0)),
            "commit" | "end" => Ok(Outcome::Done("COMMIT", 0)),
            "rollback" if !r.take("to") => {
                self.changes.clear();
                Ok(Outcome::Done("ROLLBACK", 0))
            }
            _ if is_among(&first, IGNORED) => Ok(Outcome::Done("OK", 0)),
            _ if is_among(&first, UNSUPPORTED_STATEMENTS) || first == "rollback" => {
                Err(near(r.tokens, 0))
            }
            _ => Err(syntax(&source(r.tokens, self.mysql))),
        }
    }

    /// Skips a definition that isn't simulated, so that dumps load. A program might rely on it.
    fn ignore(&self, tokens: &[Token]) -> Answer {
        if self.is_driver { Err(near(tokens, 0)) } else { Ok(Outcome::Done("OK", 0)) }
    }

    /// Skips a `CREATE` statement, and leaves a trace of one that later results depend on.
    fn skip_definition(&mut self, r: &mut Reader<'_>) -> Answer {
        let outcome = self.ignore(r.tokens)?;

        r.until(&["view", "trigger", "as"]);
        if r.take("trigger") {
            self.note_gap("orrery: the simulated database doesn't run triggers.");
        } else if r.take("view") {
            r.take("if not exists");
            let place = self.path(r)?;
            self.mark_view(&place);
        }
        Ok(outcome)
    }

    fn use_database(&mut self, r: &mut Reader<'_>) -> Answer {
        let name = name(r)?;
        if !self.databases().contains(&name) {
            return Err(unknown_database(&name));
        }
        self.database = name;
        Ok(Outcome::Done("", 0))
    }

    /// Runs `SHOW` statements and psql commands such as `\l` and `\dt`.
    fn look(&self, r: &mut Reader<'_>) -> Answer {
        let word = r.peek();
        r.at += 1;
        match word.as_str() {
            "databases" | "schemas" => Ok(single_column("Database", self.databases())),
            "l" | "list" => Ok(single_column("Name", self.databases())),
            "tables" | "dt" | "d" if r.done() || word == "tables" && !self.is_driver => {
                self.list_tables()
            }
            "d" => self.describe(r),
            "server_version" => Ok(single_column("server_version", vec!["18.1".into()])),
            _ if self.is_driver => Err(near(r.tokens, 0)),
            _ => Ok(Outcome::Rows(Table::default())),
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
        Ok(text_rows(heads, names.into_iter().map(row).collect()))
    }

    fn describe(&self, r: &mut Reader<'_>) -> Answer {
        let place = self.path(r)?;
        let table = self.load(&place)?;
        let heads = if self.mysql { ["Field", "Type"] } else { ["Column", "Type"] };
        let row = |column: Column| vec![Some(column.name), Some(column.type_name)];
        Ok(text_rows(
            heads.map(String::from).to_vec(),
            table.columns.into_iter().map(row).collect(),
        ))
    }
}

fn text_rows(heads: Vec<String>, rows: Vec<Vec<Cell>>) -> Outcome {
    let columns = heads.into_iter().map(|name| Column { name, ..Column::default() }).collect();
    Outcome::Rows(Table { columns, rows, ..Table::default() })
}

fn single_column(head: &str, values: Vec<String>) -> Outcome {
    text_rows(vec![head.into()], values.into_iter().map(|value| vec![Some(value)]).collect())
}

fn no_database() -> Failure {
    failure(1046, "3D000", "No database selected".into(), String::new())
}

fn unknown_database(name: &str) -> Failure {
    let postgres = format!("database \"{name}\" does not exist");
    failure(1049, "42000", format!("Unknown database '{name}'"), postgres)
}

fn column(name: &str) -> Failure {
    let mysql = format!("Unknown column '{name}' in 'field list'");
    failure(1054, "42S22", mysql, format!("column \"{name}\" does not exist"))
}
