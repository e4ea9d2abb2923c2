//! Refuses to create a user that exists.
//!
//! Known deviations:
//! - `CREATE USER` reads only the first user of a list, and a rollback doesn't undo it.
//! - A user who was dropped or renamed can be created again, but can still log in until then.

use super::super::escape;
use super::super::sql::{Reader, Token};
use super::{Answer, Failure, Outcome, Session, failure, near};

/// The file in the data directory with a line for each account that a statement has created (`+`) or
/// removed (`-`). The last one counts.
const ACCOUNTS_FILE: &str = ".accounts";

const STILL_LOGS_IN: &str =
    "orrery: the simulated database still accepts the logins of a user who was dropped or renamed.";

/// A PostgreSQL role or a MySQL account. MySQL can have the same name once for each host.
pub(super) struct Account {
    pub name: String,
    host: String,
}

impl Account {
    /// Reads `NAME`, or MySQL's `NAME@HOST`, from the start of the tokens.
    pub fn read(tokens: &[Token], is_mysql: bool) -> Option<Account> {
        // Without quotes, the `@` is part of a word.
        let mut text = tokens.first()?.text().to_owned();
        for token in &tokens[1..] {
            let starts_host = matches!(token, Token::Word(word) if word.starts_with('@'));
            if !starts_host && !text.ends_with('@') {
                break;
            }
            text += token.text();
        }

        let (name, host) = match text.rsplit_once('@') {
            Some(parts) if is_mysql => parts,
            _ => (text.as_str(), "%"),
        };
        Some(Account { name: name.into(), host: host.into() })
    }

    fn key(&self) -> String {
        escape(&format!("{}@{}", self.name, self.host))
    }
}

impl Session<'_, '_> {
    /// Runs `CREATE USER` or `CREATE ROLE`, from the words after those.
    pub fn create_user(&mut self, r: &mut Reader<'_>) -> Answer {
        let is_lenient = r.take("if not exists");
        let account =
            Account::read(&r.tokens[r.at..], self.mysql).ok_or_else(|| near(r.tokens, r.at))?;

        // A driver repeats the earlier statements of its transaction, which have had their effect.
        if self.is_strict() && self.stamp.counter.is_none() && self.has_account(&account) {
            if is_lenient {
                return Ok(Outcome::Done("CREATE ROLE", 0));
            }
            let Account { name, host } = account;
            let mysql = format!("Operation CREATE USER failed for '{name}'@'{host}'");
            let postgres = format!("role \"{name}\" already exists");
            return Err(failure(1396, "HY000", mysql, postgres));
        }

        self.note_account('+', &account)?;
        self.set_password(r, "CREATE ROLE")
    }

    /// Runs `ALTER USER` or `ALTER ROLE`, from the words after those.
    pub fn alter_user(&mut self, r: &mut Reader<'_>) -> Answer {
        if r.tokens.get(r.at + 1).is_some_and(|token| token.is("rename")) {
            self.free_name(&r.tokens[r.at..])?;
        }
        self.set_password(r, "ALTER ROLE")
    }

    /// Skips `DROP USER` or `DROP ROLE`, but lets its users be created again.
    pub fn drop_users(&mut self, r: &mut Reader<'_>) -> Answer {
        let outcome = self.ignore(r.tokens)?;

        r.take("if exists");
        for tokens in Reader::split(&r.tokens[r.at..]) {
            self.free_name(tokens)?;
        }
        Ok(outcome)
    }

    /// Notes that the account at the start of the tokens no longer exists, if it did.
    fn free_name(&mut self, tokens: &[Token]) -> Result<(), Failure> {
        let Some(account) = Account::read(tokens, self.mysql).filter(|it| self.has_account(it))
        else {
            return Ok(());
        };
        self.assume(STILL_LOGS_IN);
        self.note_account('-', &account)
    }

    /// Returns whether the session's user has accounts, and all of them name a host.
    pub fn is_limited_to_hosts(&self) -> bool {
        let changes = self.cx.files.read(&self.data_file(ACCOUNTS_FILE)).unwrap_or_default();
        let created = format!("+{}@", escape(&self.user));
        changes.lines().any(|line| line.starts_with(&created))
            && !self.has_account(&Account { name: self.user.clone(), host: "%".into() })
    }

    fn has_account(&self, account: &Account) -> bool {
        let key = account.key();
        let changes = self.cx.files.read(&self.data_file(ACCOUNTS_FILE)).unwrap_or_default();
        if let Some(change) = changes.lines().rfind(|line| line.get(1..) == Some(key.as_str())) {
            return change.starts_with('+');
        }

        let Account { name, host } = account;
        let is_usual_host = host == "%" || name == "root" && host == "localhost";
        is_usual_host && self.configured_users().any(|user| user == name)
    }

    fn note_account(&mut self, sign: char, account: &Account) -> Result<(), Failure> {
        if !self.is_strict() {
            return Ok(());
        }
        let path = self.data_file(ACCOUNTS_FILE);
        let written = self.cx.files.write(&path, &format!("{sign}{}\n", account.key()), true);
        written.map_err(|why| failure(1396, "HY000", why.into(), why.into()))
    }
}
