//! What databases keep: keys, tables or documents, in files below their data folder. So what lies on a claim
//! is there again for the next server that mounts it.
//!
//! Known deviations:
//! - Every change is on the disk at once. A server takes at most [`BYTES_MAX`] bytes a table or store.
//! - Replicas of PostgreSQL do not follow their primary; those of redis hand every question on to it.

mod documents;
mod guestbook;
mod keys;
mod replica;
mod sql;
mod tables;
#[cfg(test)]
mod tests;

use base::Str;

use crate::server::Desk;

/// What a server keeps, and how it is spoken to.
#[derive(Clone, Debug, PartialEq)]
pub struct Store {
    /// Its language.
    pub speaks: DbProtocol,
    /// The folder of its files.
    pub folder: Str,
    /// Settings, each a name and its value.
    pub set: Vec<Str>,
}

/// The language of a database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DbProtocol {
    /// redis
    Keys,
    /// MySQL and MariaDB
    Mysql,
    /// PostgreSQL
    Postgres,
    /// MongoDB
    Documents,
    /// Whoever connects gets a backup of the databases of MySQL.
    Backup,
    /// The guestbook of the test image agnhost, over HTTP.
    Guestbook,
}

impl DbProtocol {
    /// The language that `images.txt` calls so.
    pub fn of(name: &str) -> Option<DbProtocol> {
        Some(match name {
            "keys" => DbProtocol::Keys,
            "mysql" => DbProtocol::Mysql,
            "postgres" => DbProtocol::Postgres,
            "documents" => DbProtocol::Documents,
            "backup" => DbProtocol::Backup,
            "guestbook" => DbProtocol::Guestbook,
            _ => return None,
        })
    }
}

/// So many bytes a table or a store may have.
const BYTES_MAX: usize = 48 * 1024;

/// A question of a client program: who asks, and for what.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    /// The answer is for a terminal.
    pub pretty: bool,
    /// Somebody talks with the client, and gets a word on everything.
    pub talks: bool,
    /// The text is one command whose words stand apart.
    pub apart: bool,
    /// Only the values are wanted, without heads and lines.
    pub bare: bool,
    /// The user.
    pub user: String,
    /// The password.
    pub password: String,
    /// The database that is used.
    pub database: String,
    /// What is asked.
    pub text: String,
}

/// Between the parts of a question on its way; a text that does not begin with it came from no client program.
const FIELD: char = '\u{1f}';
/// Between words that stand apart, and between output and errors.
pub const WORD: char = '\u{1e}';

impl Question {
    /// As it travels.
    pub fn write(&self) -> String {
        let flag = |yes: bool| if yes { "1" } else { "" };
        let parts = [
            "",
            flag(self.pretty),
            flag(self.talks),
            flag(self.apart),
            flag(self.bare),
            &self.user,
            &self.password,
            &self.database,
            &self.text,
        ];
        parts.join(&FIELD.to_string())
    }

    fn read(text: &str) -> Option<Question> {
        let mut parts = text.strip_prefix(FIELD)?.splitn(8, FIELD).map(str::to_string);
        let mut next = || parts.next().unwrap_or_default();
        Some(Question {
            pretty: !next().is_empty(),
            talks: !next().is_empty(),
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
    /// Answers a text; or says whose business it is, by host and port.
    pub fn answer(&self, text: &str, at: &mut Desk<'_>) -> Result<String, (Str, u16)> {
        let question = Question::read(text);
        match self.speaks {
            DbProtocol::Keys => keys::answer(self, question, text, at),
            DbProtocol::Mysql | DbProtocol::Postgres => Ok(match question {
                Some(question) => tables::answer(self, &question, at),
                None => String::new(),
            }),
            DbProtocol::Guestbook => Ok(String::new()),
            DbProtocol::Backup => Ok(self.backup(&at.files)),
            DbProtocol::Documents => Ok(match question {
                Some(question) => documents::answer(self, &question, at),
                None => String::new(),
            }),
        }
    }

    /// The values of a setting, last first.
    fn setting<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let pairs = self.set.iter().rev().filter_map(|line| line.split_once(' '));
        pairs.filter(move |(own, _)| *own == name).map(|(_, value)| value.trim())
    }
}

/// A value in one line of a file, without tabs and line feeds.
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
