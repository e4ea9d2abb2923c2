//! Answers the SQL drivers of Node.js programs.
//!
//! A request is `{commit, insertId, statements: [{text, stamp}]}`. A server keeps nothing about a
//! connection, so each request repeats the earlier changes of its transaction.
//!
//! Known deviations:
//! - Transactions take no locks. Their statements take effect in order, at the time of the commit.
//! - PostgreSQL's `DROP DATABASE` always ends the database's connections, as `WITH (FORCE)` does.
//!   An assumption says so.

use api::json::Json;
use base::Instant;

use super::super::Question;
use super::super::driver::Exchange;
use super::super::sql::Cell;
use super::{Failure, Outcome, Session, Stamp};

impl Session<'_, '_> {
    pub fn answer_driver(&mut self, question: &Question, mut exchange: Exchange) -> String {
        let outcome = match exchange.request.get("server") {
            None => self.log_in(question).map(|()| self.note_authentication()),
            _ if exchange.is_connected() && self.has_lost_database() => {
                exchange.reply.set("terminated", true);
                Ok(())
            }
            _ if exchange.is_connected() => {
                self.run_request(&exchange.request, &mut exchange.reply)
            }
            _ => Ok(()),
        };

        if let Err((number, state, mysql, postgres)) = outcome {
            let mut error = Json::object();
            error.set("number", i64::from(number));
            error.set("state", state);
            error.set("message", if self.mysql { mysql } else { postgres });
            exchange.reply.set("error", error);
        }
        exchange.reply.to_string()
    }

    fn has_lost_database(&self) -> bool {
        !self.mysql && !self.database.is_empty() && !self.databases().contains(&self.database)
    }

    /// Runs a request's statements, and adds the result of the last one to `reply`.
    fn run_request(&mut self, request: &Json, reply: &mut Json) -> Result<(), Failure> {
        let integer = |json: &Json, name: &str| json.get(name).and_then(Json::as_i64).unwrap_or(0);
        let fresh = self.stamp;
        let mut outcome = Outcome::Done("", 0);
        self.insert_id = integer(request, "insertId");

        for statement in request.get("statements").map(Json::items).unwrap_or_default() {
            self.stamp = statement.get("stamp").map_or(fresh, |stamp| Stamp {
                time: Instant(integer(stamp, "time")),
                seed: integer(stamp, "seed") as u64,
                counter: Some(integer(stamp, "counter")),
            });

            let text = statement.get("text").and_then(Json::as_str).unwrap_or_default();
            for (tokens, _) in self.parse(text)? {
                outcome = self.run(&tokens).inspect_err(|why| self.log_error(why, text))?;
            }
        }
        if request.get("commit").and_then(Json::as_bool) == Some(true) {
            self.commit()?;
        }

        let mut stamp = Json::object();
        stamp.set("time", self.stamp.time.0);
        stamp.set("seed", self.stamp.seed as i64);
        stamp.set("counter", self.first_counter);
        reply.set("stamp", stamp);
        reply.set("database", self.database.as_str());
        reply.set("insertId", self.insert_id);
        reply.set("rowId", self.row_id);
        reply.set("changed", self.changed_rows as i64);
        add_outcome(&outcome, reply);
        Ok(())
    }

    fn log_error(&mut self, why: &Failure, statement: &str) {
        if !self.mysql && why.0 != super::UNSUPPORTED {
            self.log(format!("ERROR:  {}", why.3));
            self.log(format!("STATEMENT:  {}", statement.trim()));
        }
    }
}

fn add_outcome(outcome: &Outcome, reply: &mut Json) {
    let (tag, count, result) = match outcome {
        Outcome::Done(tag, count) => (*tag, *count, None),
        Outcome::Rows(result) => ("SELECT", result.rows.len(), Some(result)),
        Outcome::Returned(tag, result) => (*tag, result.rows.len(), Some(result)),
    };
    reply.set("tag", tag);
    reply.set("count", count as i64);

    let Some(result) = result else { return };
    let cell = |cell: &Cell| cell.as_deref().map_or(Json::Null, Json::from);
    let rows = result.rows.iter().map(|row| row.iter().map(cell).collect::<Json>());
    let names = result.columns.iter().map(|column| Json::from(column.name.as_str()));
    let types = result.columns.iter().map(|column| Json::from(column.kind.name()));
    reply.set("names", names.collect::<Json>());
    reply.set("types", types.collect::<Json>());
    reply.set("rows", rows.collect::<Json>());
}
