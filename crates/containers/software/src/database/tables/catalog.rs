//! Which databases a server has.

use super::super::sql::Reader;
use super::{Answer, MYSQL_DATABASES, Outcome, Session, failure, near};

impl Session<'_, '_> {
    pub fn root(&self) -> String {
        format!("{}{}", self.store.folder, if self.mysql { "" } else { "/base" })
    }

    pub fn mark(&self) -> &'static str {
        if self.mysql { "db.opt" } else { "PG_VERSION" }
    }

    pub fn databases(&self) -> Vec<String> {
        let built_in: &[&str] = match self.mysql {
            true => &MYSQL_DATABASES,
            false => &["postgres", "template0", "template1"],
        };
        let root = self.root();
        let made = self.cx.files.list(&root).into_iter();
        let made = made
            .filter(|name| self.cx.files.read(&format!("{root}/{name}/{}", self.mark())).is_some());
        let first = self.store.setting("database").filter(|name| !name.is_empty());
        let first = first.filter(|name| !self.mysql || !name.ends_with('\n'));
        let first = first.filter(|name| self.cx.files.read(&self.tombstone(name)).is_none());
        let mut all: Vec<String> = built_in
            .iter()
            .map(|name| name.to_string())
            .chain(made)
            .chain(first.map(str::to_string))
            .collect();
        base::sort::naturally(&mut all);
        all.dedup();
        all
    }

    pub fn create(&mut self, r: &mut Reader<'_>) -> Answer {
        let lenient = r.take("if not exists");
        let name = r.name().map_err(|at| near(r.tokens, at))?;
        if name.contains('/') {
            return Err(near(r.tokens, r.at - 1));
        }
        if !self.databases().contains(&name) {
            let path = format!("{}/{name}/{}", self.root(), self.mark());
            let written = self.cx.files.write(&path, "18\n", false);
            written.map_err(|why| failure(3, "HY000", why.to_string(), why.to_string()))?;
        } else if !lenient {
            let mysql = format!("Can't create database '{name}'; database exists");
            let postgres = format!("database \"{name}\" already exists");
            return Err(failure(1007, "HY000", mysql, postgres));
        }
        Ok(Outcome::Done("CREATE DATABASE", 1))
    }

    pub fn drop(&mut self, r: &mut Reader<'_>) -> Answer {
        let lenient = r.take("if exists");
        let name = r.name().map_err(|at| near(r.tokens, at))?;
        if name.contains('/') {
            return Err(near(r.tokens, r.at - 1));
        }

        let exists = self.databases().contains(&name);
        if exists && self.store.setting("database").any(|configured| configured == name) {
            let path = self.tombstone(&name);
            let written = self.cx.files.write(&path, "", false);
            written.map_err(|why| failure(3, "HY000", why.to_string(), why.to_string()))?;
        }
        if exists {
            // A database without tables may have no directory.
            let _ = self.cx.files.remove(&format!("{}/{name}", self.root()));
        } else if !lenient {
            let mysql = format!("Can't drop database '{name}'; database doesn't exist");
            let postgres = format!("database \"{name}\" does not exist");
            return Err(failure(1008, "HY000", mysql, postgres));
        }
        Ok(Outcome::Done("DROP DATABASE", 0))
    }

    /// Returns the file that shows that a database from the environment was dropped.
    fn tombstone(&self, name: &str) -> String {
        format!("{}/.dropped-{name}", self.store.folder)
    }
}
