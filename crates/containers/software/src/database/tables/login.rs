//! Decides whether a client may connect, and keeps the passwords that statements set.
//!
//! Known deviations:
//! - A user can connect from any host, and with any authentication plugin. Each is an assumption.
//! - PostgreSQL also trusts a client in its own Pod that names the Pod's IP, because the Unix socket is
//!   simulated as such a connection. For `psql`, that is an assumption.
//! - Bitnami's PostgreSQL trusts local clients unless its settings have `local-auth`, as those of the
//!   stand-in chart do. A login that relies on that is an assumption.
//! - A password in a file, as with `POSTGRES_PASSWORD_FILE`, isn't checked, which is an assumption.
//! - MySQL's entrypoint exits if `MYSQL_DATABASE` ends in a line break. Here, the server starts without
//!   that database, as the real one does after a restart.

use base::Str;
use network::refusal::abridged;
use network::{LoginError, Refusal};

use super::super::sql::{Reader, Token};
use super::super::{Question, escape, unescape};
use super::accounts::Account;
use super::{Answer, Failure, Outcome, Session, failure, near, unknown_database};

/// The file in the data directory with a name and a password on each line. The last one counts.
const USERS_FILE: &str = ".users";

/// The number of the error for a role that doesn't exist. Drivers don't retry it with a password.
const NO_SUCH_USER: u32 = 1449;

const LOCAL_LOGIN: &str = "the simulated server accepted a local login without the right password. \
    Bitnami's real image refuses that.";

const PASSWORD_FILE: &str = "the simulated server doesn't read a password from a file, so it \
    accepted a login without checking it.";

/// psql's own error if the server asks for a password and it has none.
pub const NO_PASSWORD: &str = "fe_sendauth: no password supplied";

/// The passwords with which a user can log in.
#[derive(PartialEq)]
enum Accepted {
    Only(String),
    /// The server asks for no password, or the simulator doesn't know it.
    Any,
    /// The user doesn't exist.
    Nothing,
}

impl Session<'_, '_> {
    /// Checks the user, the password and the database. The client's error and the server's log are
    /// both worded from the record of a rejection.
    pub fn log_in(&mut self, question: &Question) -> Result<(), Failure> {
        let Err(error) = self.check_login(question) else {
            if self.mysql && !self.is_local() && self.is_limited_to_hosts() {
                self.assume(super::unenforced::ACCOUNT_HOSTS);
            }
            let is_bitnami = self.cx.subject.image.contains("bitnami");
            if is_bitnami && self.is_trusted() && !self.accepts(&question.password) {
                self.cx.assume(LOCAL_LOGIN);
            }
            if self.has_password_file() && !self.is_trusted() && self.accepted() == Accepted::Any {
                self.cx.assume(PASSWORD_FILE);
            }
            return Ok(());
        };

        let failure = self.failure_of(&error, question);
        self.log_rejection(&error, &failure);
        self.cx.refusal = Some(Refusal::login(&self.user, error));
        Err(failure)
    }

    fn check_login(&self, question: &Question) -> Result<(), LoginError> {
        let is_accepted = self.is_trusted() || self.accepts(&question.password);
        let checks_role = !self.mysql && self.is_strict() && self.knows_all_users();
        if !is_accepted || checks_role {
            let users = self.users();
            if !users.contains(&self.user) {
                return Err(LoginError::UnknownUser { known: displayed(&users) });
            }
        }
        if !is_accepted {
            return Err(LoginError::of_password(&question.password));
        }

        // An interactive session connects for each statement, but must outlast its database.
        let is_session =
            self.mysql && question.talks && question.text.to_lowercase().contains(" database");
        if self.database.is_empty() || is_session || self.databases().contains(&self.database) {
            return Ok(());
        }

        let name = self.database.as_str().into();
        Err(LoginError::UnknownDatabase { name, known: displayed(&self.databases()) })
    }

    /// Returns what the client is told. A server that asks for a password doesn't reveal its users.
    fn failure_of(&self, error: &LoginError, question: &Question) -> Failure {
        let user = &self.user;
        if let LoginError::UnknownDatabase { name, .. } = error {
            return unknown_database(name);
        }
        if self.is_trusted() {
            let postgres = format!("role \"{user}\" does not exist");
            return failure(NO_SUCH_USER, "28000", String::new(), postgres);
        }

        let host = if self.is_local() { "localhost".into() } else { self.cx.client.to_string() };
        let (using, postgres) = match question.password.as_str() {
            "" => ("NO", NO_PASSWORD.into()),
            _ => ("YES", format!("password authentication failed for user \"{user}\"")),
        };
        let mysql = format!("Access denied for user '{user}'@'{host}' (using password: {using})");
        failure(1045, "28000", mysql, postgres)
    }

    /// Logs a rejected login, if the server does that at its default verbosity. MySQL 8 doesn't.
    fn log_rejection(&mut self, error: &LoginError, (.., mysql, postgres): &Failure) {
        if self.mysql {
            let image = self.cx.subject.image;
            match error {
                LoginError::UnknownDatabase { .. } => {}
                _ if image.contains("mariadb") => self.log(format!("[Warning] {mysql}")),
                _ if image.contains("mysql:5") => self.log(format!("[Note] {mysql}")),
                _ => {}
            }
            return;
        }

        // A client without a password hangs up before the server decides.
        if postgres == NO_PASSWORD {
            return;
        }

        self.log(format!("FATAL:  {postgres}"));
        if matches!(error, LoginError::UnknownUser { .. }) && !self.is_trusted() && self.is_strict()
        {
            self.log(format!("DETAIL:  Role \"{}\" does not exist.", self.user));
        }
    }

    fn is_local(&self) -> bool {
        self.cx.client.is_loopback() || self.cx.ip == Some(self.cx.client)
    }

    /// Returns whether the server asks this client for no password.
    fn is_trusted(&self) -> bool {
        let trusts_local = self.store.setting("local-auth").all(|method| method == "trust");
        !self.mysql
            && (self.is_local() && trusts_local
                || self.store.setting("auth").any(|method| method == "trust"))
    }

    /// Returns the names of the users that the settings and statements have created, sorted.
    fn users(&self) -> Vec<String> {
        let created = self.cx.files.read(&self.data_file(USERS_FILE)).unwrap_or_default();
        let created = created.lines().filter_map(|line| line.split('\t').next());

        let mut users: Vec<String> =
            self.configured_users().map(String::from).chain(created.map(unescape)).collect();
        users.retain(|name| !name.is_empty());
        base::sort::naturally(&mut users);
        users.dedup();
        users
    }

    /// Iterates over the names of the users that the image's entrypoint has created.
    pub fn configured_users(&self) -> impl Iterator<Item = &str> {
        // Without a name, a setting starts with its password, so the settings aren't trimmed here.
        let named =
            self.store.set.iter().filter_map(|line| line.strip_prefix("user ")?.split(' ').next());
        self.mysql.then_some("root").into_iter().chain(named)
    }

    /// Returns whether the real server has no other users. A script or a file could name some.
    fn knows_all_users(&self) -> bool {
        self.store.setting("user").any(|name| !name.is_empty() && !name.contains(' '))
            && !self.has_skipped_setup()
            && !self.has_user_file()
    }

    /// Returns whether a variable such as `MYSQL_USER_FILE` names a file with a user's name.
    fn has_user_file(&self) -> bool {
        let names_file = |name: &Str| name.contains("_USER") && name.ends_with("_FILE");
        self.cx.subject.env.iter().any(|(name, _)| names_file(name))
    }

    /// Returns whether a variable such as `MYSQL_PASSWORD_FILE` names a file with this user's password.
    fn has_password_file(&self) -> bool {
        let is_root = self.mysql && self.user == "root";
        let names_file =
            |name: &Str| name.ends_with("_PASSWORD_FILE") && name.contains("_ROOT_") == is_root;
        self.cx.subject.env.iter().any(|(name, _)| names_file(name))
    }

    /// Returns whether the user exists, and has this password.
    fn accepts(&self, password: &str) -> bool {
        match self.accepted() {
            Accepted::Only(expected) => expected == password,
            Accepted::Any => true,
            Accepted::Nothing => false,
        }
    }

    fn accepted(&self) -> Accepted {
        let users = self.cx.files.read(&self.data_file(USERS_FILE)).unwrap_or_default();
        let prefix = escape(&self.user) + "\t";
        if let Some(expected) = users.lines().rev().find_map(|line| line.strip_prefix(&prefix)) {
            return Accepted::Only(unescape(expected));
        }

        let mut is_admin = self.mysql && self.user == "root";
        for line in self.store.setting("user") {
            match line.split_once(' ') {
                Some((name, expected)) if name == self.user && !is_admin => {
                    return Accepted::Only(expected.into());
                }
                _ => is_admin |= !self.mysql && line == self.user,
            }
        }

        // Without a password in the environment, it comes from a file, or the server asks for none.
        let expected = self.store.setting("password").find(|word| !word.is_empty());
        match expected {
            Some(expected) if is_admin => Accepted::Only(expected.into()),
            None if is_admin || !self.mysql => Accepted::Any,
            _ if self.has_skipped_setup() => Accepted::Any,
            _ if self.has_password_file() && self.may_be_configured() => Accepted::Any,
            _ => Accepted::Nothing,
        }
    }

    /// Returns whether the environment names this user, or a file that could name it.
    fn may_be_configured(&self) -> bool {
        self.has_user_file() || self.configured_users().any(|it| it == self.user)
    }

    /// Runs `CREATE USER`, `ALTER USER` or `GRANT … TO`, from the user's name on.
    pub fn set_password(&mut self, r: &mut Reader<'_>, tag: &'static str) -> Answer {
        r.take("if exists");
        let account = Account::read(&r.tokens[r.at..], self.mysql);
        let user = account.ok_or_else(|| near(r.tokens, r.at))?.name;
        r.until(&["by", "password"]);
        let password = match r.tokens.get(r.at + 1) {
            Some(Token::Text(password)) => password.as_str(),
            _ if tag == "CREATE ROLE" => "",
            _ => return Ok(Outcome::Done(tag, 0)),
        };

        let line = format!("{}\t{}\n", escape(&user), escape(password));
        let path = self.data_file(USERS_FILE);
        let written = self.cx.files.write(&path, &line, true);
        written.map_err(|why| failure(1396, "HY000", why.into(), why.into()))?;
        Ok(Outcome::Done(tag, 0))
    }
}

/// Returns the names for a record, in which a line break has to be visible.
fn displayed(names: &[String]) -> Vec<Str> {
    abridged(&names.iter().map(|name| escape(name)).collect::<Vec<_>>())
}
