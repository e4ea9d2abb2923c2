//! Reports what the simulated databases accept but don't enforce.

use super::super::sql::Token;
use super::Session;
use super::dialect::find;

const LOCKS: &str = "orrery: the simulated database takes no locks and has no transaction modes, \
    so transactions don't wait for each other, even with FOR UPDATE.";
const PRIVILEGES: &str = "orrery: the simulated database doesn't check privileges. A real one \
    refuses a user who lacks a GRANT.";
const SCHEMAS: &str = "orrery: the simulated database has one set of tables for all schemas.";
const SKIPPED: &str =
    "orrery: the simulated database has skipped a part of an ALTER or DROP statement.";
pub const SEQUENCES: &str = "orrery: the simulated database numbers new rows after the highest ID. \
    PostgreSQL doesn't skip an ID that an INSERT gave, and can fail with a duplicate key.";
const AUTHENTICATION: &str = "orrery: the simulated database accepts every driver's login method. \
    By default, MySQL 8 and later use caching_sha2_password, which the mysql package lacks, and for \
    which mysql2 needs ssl, serverPublicKey or allowPublicKeyRetrieval.";
pub const OPEN_TRANSACTION: &str = "orrery: the simulated database commits a transaction that is \
    still open at the end of a client's input or line, so a later ROLLBACK undoes nothing.";
pub const ACCOUNT_HOSTS: &str = "orrery: the simulated database lets a user connect from any host. \
    MySQL refuses a client that the host of the account doesn't match.";
pub const LOG_POSITIONS: &str = "orrery: the simulated replica copies all of its source's \
    databases. A real one needs a binary log, the right position in it and a server ID of its own.";
const DATABASE_IN_USE: &str = "orrery: the simulated database doesn't check for other sessions. \
    PostgreSQL refuses to drop a database that has any.";

impl Session<'_, '_> {
    /// Logs a note and records it as an assumption, once for each container.
    pub fn assume(&mut self, note: &'static str) {
        if self.cx.assume(note) {
            self.log(note.into());
        }
    }

    /// Reports the parts of a successful statement that had no effect.
    pub fn note_unenforced(&mut self, tokens: &[Token], is_skipped: bool) {
        let has = |phrases: &str| phrases.split(',').any(|words| find(tokens, words).is_some());
        let starts = |words: &str| words.split(' ').any(|word| tokens[0].is(word));

        // A dump locks its tables too, but nothing else uses them yet.
        if has("for update")
            || self.is_driver && starts("lock")
            || starts("begin start set") && has("serializable,repeatable read,read only")
        {
            self.assume(LOCKS);
        }
        if !self.mysql && has("create schema") {
            self.assume(SCHEMAS);
        }
        if !self.mysql && has("drop database") && !has("force") {
            self.cx.assume(DATABASE_IN_USE);
        }
        if starts("alter drop")
            && (is_skipped && !has("owner to,owned by,if exists")
                || has("drop not null,drop default,drop constraint,drop primary"))
        {
            self.assume(SKIPPED);
        }
        if !self.has_privileges(tokens)
            && (starts("insert replace update truncate create alter drop grant") || has("from"))
        {
            self.assume(PRIVILEGES);
        }
    }

    /// Returns whether the image's entrypoint has given the user all that a statement needs.
    fn has_privileges(&self, tokens: &[Token]) -> bool {
        let administrator = if self.mysql { "root" } else { "postgres" };
        if self.user == administrator {
            return true;
        }
        let is_configured = self
            .store
            .setting("user")
            .any(|line| line.split(' ').next() == Some(self.user.as_str()));
        if !self.mysql || !is_configured {
            return is_configured;
        }

        // `MYSQL_USER` may use only `MYSQL_DATABASE`.
        let is_own = |name: &str| self.store.setting("database").any(|own| own == name);
        match tokens {
            [verb, object, ..] if verb.is("grant") || verb.is("create") && object.is("user") => {
                false
            }
            [_, object, rest @ ..] if object.is("database") || object.is("schema") => {
                rest.iter().any(|token| is_own(token.text()))
            }
            _ => self.database.is_empty() || is_own(&self.database),
        }
    }

    /// Reports a driver's login that the real server's authentication plugin may refuse.
    pub fn note_authentication(&mut self) {
        if self.is_oracle_mysql() && !self.cx.subject.image.contains("mysql:5") {
            self.assume(AUTHENTICATION);
        }
    }
}
