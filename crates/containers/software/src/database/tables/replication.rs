//! MySQL replication statements, in both the `MASTER`/`SLAVE` and `SOURCE`/`REPLICA` spellings.

use super::super::replica::Source;
use super::super::sql::Reader;
use super::expression::Scope;
use super::{Answer, Failure, Outcome, Session, expect, failure, near, text_rows};

impl Session<'_, '_> {
    /// Runs a replication statement or rejects a write on a read-only replica. `first` is the
    /// already consumed first word. Returns `None` for other statements.
    pub(super) fn replication(&mut self, first: &str, r: &mut Reader<'_>) -> Option<Answer> {
        let old = self.store.source(&self.cx.files);
        let new = match first {
            "change" if r.take("master to") || r.take("replication source to") => {
                self.change(r, old.unwrap_or(Source { port: 3306, ..Source::default() }))
            }
            "start" | "stop" | "reset" if r.take("slave") || r.take("replica") => match old {
                None if first == "start" => {
                    Err(refusal(1200, "The server is not configured as replica"))
                }
                Some(old) if !r.take("all") => Ok(Source { started: first == "start", ..old }),
                _ => Ok(Source::default()),
            },
            "show" if r.take("slave status") => return Some(Ok(status(old, "Master", "Slave"))),
            "show" if r.take("replica status") => {
                return Some(Ok(status(old, "Source", "Replica")));
            }
            "create" | "drop" | "alter" | "truncate" | "insert" | "replace" | "update"
            | "delete" => {
                let option = self.read_only()?;
                let text = format!(
                    "The MySQL server is running with the --{option} option so it cannot execute this statement"
                );
                Err(refusal(1290, &text))
            }
            _ => return None,
        };

        Some(new.map(|source| {
            if first == "start" {
                self.cx.assume(super::unenforced::LOG_POSITIONS);
            }
            self.store.set_source(&source, &mut self.cx.files);
            Outcome::Done("", 0)
        }))
    }

    /// Returns the read-only option that blocks this user's writes, if any.
    fn read_only(&self) -> Option<&'static str> {
        let options = ["super-read-only", "read-only"].into_iter();
        let mut options = options.take(if self.user == "root" { 1 } else { 2 });
        options.find(|name| matches!(self.store.setting(name).next(), Some("on" | "1" | "true")))
    }

    /// Parses source options such as `MASTER_HOST='db', SOURCE_PORT=3306`.
    fn change(&self, r: &mut Reader<'_>, mut source: Source) -> Result<Source, Failure> {
        while !r.done() {
            let name = r.name().map_err(|at| near(r.tokens, at))?.to_lowercase();
            expect(r, "=")?;
            let value = self.value(r, &Scope::default())?.cell.unwrap_or_default();
            match name.split_once('_').map_or("", |(_, what)| what) {
                "host" => source.host = value,
                "port" => source.port = value.parse().map_err(|_| near(r.tokens, r.at - 1))?,
                "user" => source.user = value,
                "password" => source.password = value,
                _ => {}
            }
            r.take(",");
        }
        Ok(source)
    }
}

fn refusal(number: u32, text: &str) -> Failure {
    failure(number, "HY000", text.into(), String::new())
}

fn status(source: Option<Source>, theirs: &str, replica_prefix: &str) -> Outcome {
    let heads = [
        (theirs, "Host"),
        (theirs, "User"),
        (replica_prefix, "IO_Running"),
        (replica_prefix, "SQL_Running"),
    ];
    let row = source.map(|source| {
        let (asks, writes) = match (source.started, source.reached) {
            (true, true) => ("Yes", "Yes"),
            (true, false) => ("Connecting", "Yes"),
            (false, _) => ("No", "No"),
        };
        [source.host, source.user, asks.into(), writes.into()].map(Some).to_vec()
    });
    text_rows(heads.map(|(of, what)| format!("{of}_{what}")).to_vec(), row.into_iter().collect())
}
