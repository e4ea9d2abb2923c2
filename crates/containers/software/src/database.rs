//! Simulated databases. Data is stored in files under the data directory, so it persists on a
//! PersistentVolume.
//!
//! Known deviations:
//! - Every change is written to disk immediately. A table or key store is limited to `BYTES_MAX`
//!   bytes.
//! - PostgreSQL replicas don't replicate. Redis replicas forward every command to their primary.

pub mod client;
mod driver;
mod dump;
mod guestbook;
mod mongodb;
mod redis;
mod replica;
pub mod resp;
mod sql;
mod tables;
#[cfg(test)]
mod tests;

use base::Str;
use shell::Files;

use crate::server::RequestContext;
use crate::startup::MARKER;

/// The configuration of a database server.
#[derive(Clone, Debug, PartialEq)]
pub struct Store {
    /// The protocol.
    pub speaks: DbProtocol,
    /// The data directory.
    pub folder: Str,
    /// The settings, each as `name value`.
    pub set: Vec<Str>,
}

/// The protocol of a database server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DbProtocol {
    /// Redis.
    Keys,
    /// MySQL and MariaDB
    Mysql,
    /// PostgreSQL
    Postgres,
    /// MongoDB
    Documents,
    /// Streams a backup of the MySQL databases to any client that connects.
    Backup,
    /// The HTTP guestbook of the agnhost test image.
    Guestbook,
}

impl DbProtocol {
    /// Parses a protocol name from a description.
    pub fn of(name: &str) -> Option<DbProtocol> {
        Some(match name {
            "redis" => DbProtocol::Keys,
            "mysql" => DbProtocol::Mysql,
            "postgres" => DbProtocol::Postgres,
            "mongodb" => DbProtocol::Documents,
            "xtrabackup" => DbProtocol::Backup,
            "guestbook" => DbProtocol::Guestbook,
            _ => return None,
        })
    }
}

/// The maximum size of a table or key store in bytes.
const BYTES_MAX: usize = 48 * 1024;

/// The directory with the scripts that an image runs for a new data directory.
pub const INIT_SCRIPTS: &str = "/docker-entrypoint-initdb.d";

/// A query from a database client, with its credentials and output format.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    /// Whether to format the result for a terminal.
    pub pretty: bool,
    /// Whether the session is interactive, so that every statement prints a status line.
    pub talks: bool,
    /// Whether to leave out PostgreSQL's command tags, which only psql prints.
    pub quiet: bool,
    /// Whether `text` is a single command that is already split into arguments.
    pub apart: bool,
    /// Whether to print only values, without headers or borders.
    pub bare: bool,
    /// The user.
    pub user: String,
    /// The password.
    pub password: String,
    /// The selected database.
    pub database: String,
    /// The query text.
    pub text: String,
}

/// Separates the fields of an encoded query. Input that doesn't start with it is raw text from
/// another tool.
const FIELD: char = '\u{1f}';
/// Separates the arguments in a query, and stdout from stderr in a result.
pub const WORD: char = '\u{1e}';

/// Starts a request for a dump. The arguments of `mysqldump` follow.
pub const EXPORT: &str = "\u{1e}export";

/// Returns whether text that a server received comes from a database client.
pub fn is_query(text: &str) -> bool {
    text.starts_with(FIELD)
}

/// Returns whether a result is an error that a real database, which knows far more, may not give.
pub fn is_gap(result: &str) -> bool {
    const SIGNS: [&str; 3] = ["orrery: ", "ReferenceError", "TypeError"];
    let error = result.split_once(WORD).map_or("", |(_, error)| error);
    result.contains("ERR unknown ") || SIGNS.iter().any(|sign| error.contains(sign))
}

/// Returns whether a result says that the client's credentials were rejected.
pub fn is_denied(result: &str) -> bool {
    ["NOAUTH", "Access denied", "connection to server failed"]
        .iter()
        .any(|sign| result.contains(sign))
}

/// Returns whether a result says that a table or a database is missing.
pub fn is_missing_object(result: &str) -> bool {
    let error = result.split_once(WORD).map_or("", |(_, error)| error);
    error.contains(" exist") || error.contains("Unknown database")
}

impl Question {
    /// Encodes the query for sending.
    pub fn write(&self) -> String {
        let flag = |yes: bool| if yes { "1" } else { "" };
        let parts = [
            "",
            flag(self.pretty),
            if self.quiet { "0" } else { flag(self.talks) },
            flag(self.apart),
            flag(self.bare),
            &self.user,
            &self.password,
            &self.database,
            &self.text,
        ];
        parts.join(&FIELD.to_string())
    }

    /// Returns whether an encoded query asks about the server's own state.
    pub fn inspects_server(text: &str) -> bool {
        const STARTS: [&str; 10] = [
            "cluster",
            "config",
            "db.admincommand",
            "db.hello",
            "db.ismaster",
            "db.runcommand",
            "info",
            "role",
            "rs.",
            "show",
        ];
        let query = Question::read(text).unwrap_or_default().text.trim().to_lowercase();
        STARTS.iter().any(|start| query.starts_with(start))
    }

    fn read(text: &str) -> Option<Question> {
        let mut parts = text.strip_prefix(FIELD)?.splitn(8, FIELD).map(str::to_string);
        let mut next = || parts.next().unwrap_or_default();
        let pretty = !next().is_empty();
        let verbosity = next();
        Some(Question {
            pretty,
            talks: verbosity == "1",
            quiet: verbosity == "0",
            apart: !next().is_empty(),
            bare: !next().is_empty(),
            user: next(),
            password: next(),
            database: next(),
            text: next(),
        })
    }
}

impl Store {
    /// Runs a query. Returns the result, or the host and port to forward it to (`Err`).
    pub fn answer(&self, text: &str, at: &mut RequestContext<'_>) -> Result<String, (Str, u16)> {
        let question = Question::read(text);
        let result = match self.speaks {
            DbProtocol::Keys => redis::answer(self, question, text, at),
            DbProtocol::Mysql | DbProtocol::Postgres => Ok(match question {
                Some(question) => {
                    let mut store = self.as_initialized(&at.files);
                    if !at.compat.has(compat::Change::StrictSql) {
                        store.trim_names();
                    }
                    tables::answer(&store, &question, at)
                }
                None => String::new(),
            }),
            DbProtocol::Guestbook => Ok(String::new()),
            DbProtocol::Backup => Ok(self.backup(&at.files)),
            DbProtocol::Documents => Ok(match question {
                Some(question) => mongodb::answer(&self.as_initialized(&at.files), &question, at),
                None => String::new(),
            }),
        };

        if let Some(network::Refusal::Login { is_outdated, .. }) = &mut at.refusal {
            *is_outdated = self.as_initialized(&at.files).credentials() != self.credentials();
        }
        result
    }

    /// Returns the values of a setting, last one first.
    fn setting<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let pairs = self.set.iter().rev().filter_map(|line| line.split_once(' '));
        // A line break at the end of a credential is part of it, but initdb reads a password as a line.
        let is_exact = matches!(name, "user" | "database" | "requirepass")
            || name == "password" && self.speaks != DbProtocol::Postgres;
        let values = pairs.filter(move |(setting_name, _)| *setting_name == name);
        values.map(move |(_, value)| if is_exact { value.trim_matches(' ') } else { value.trim() })
    }

    /// Removes the line breaks that earlier releases ignored, after a database's or a role's name.
    fn trim_names(&mut self) {
        let has_roles = self.speaks == DbProtocol::Postgres;
        for line in &mut self.set {
            if line.starts_with("database ") || has_roles && line.starts_with("user ") {
                *line = line.trim_end().into();
            }
        }
    }

    /// Returns the settings that count only when a data directory is initialized, one per line.
    pub fn credentials(&self) -> String {
        self.set.iter().filter(|line| is_credential(line)).map(|line| escape(line) + "\n").collect()
    }

    /// Returns the store with the credentials of its data directory's first start.
    fn as_initialized(&self, files: &Files<'_>) -> Store {
        let mut store = self.clone();
        if let Some(text) = files.read(&format!("{}/{MARKER}", self.folder)) {
            store.set.retain(|line| !is_credential(line));
            store.set.extend(text.lines().map(|line| Str::from(unescape(line))));
        }
        store
    }
}

fn is_credential(setting: &str) -> bool {
    ["password ", "user ", "database "].iter().any(|name| setting.starts_with(name))
}

/// Escapes backslashes, tabs and newlines, so that a value fits in one field of a data file.
fn escape(text: &str) -> String {
    text.replace('\\', "\\\\").replace('\t', "\\t").replace('\n', "\\n")
}

fn unescape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match c {
            '\\' => match chars.next() {
                Some('t') => out.push('\t'),
                Some('n') => out.push('\n'),
                Some(other) => out.push(other),
                None => {}
            },
            c => out.push(c),
        }
    }
    out
}
