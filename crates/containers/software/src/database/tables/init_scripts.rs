//! Runs the scripts in `/docker-entrypoint-initdb.d` for a new data directory.
//!
//! Known deviations:
//! - They run when the first client connects, and one that fails doesn't end the container. The log says so.
//! - Only SQL files run. After any other script, a missing table or user is the simulator's limit.
//!   An assumption says that the script succeeds.

use shell::Files;

use super::super::{DbProtocol, INIT_SCRIPTS, Store};
use super::{Session, UNSUPPORTED};

/// The files in the data directory that show that the scripts are due, have run, or didn't all run.
const PENDING: &str = ".init-pending";
const DONE: &str = ".init-done";
const SKIPPED: &str = ".init-skipped";

const FAILED: &str = "orrery: a real database exits after this error. The simulated one keeps \
    running, without the rest of its initialization scripts.";
const ASSUMED: &str = "the simulated database has skipped a part of its initialization scripts, and \
    assumes that it succeeds. A real database exits if a script fails.";

impl Store {
    /// Notes that the data directory on a volume is new, if the container has scripts for that.
    pub fn schedule_init_scripts(&self, files: &mut Files<'_>) {
        let is_sql = matches!(self.speaks, DbProtocol::Mysql | DbProtocol::Postgres);
        if is_sql && !files.list(INIT_SCRIPTS).is_empty() {
            // A directory that isn't writable has stopped the server already.
            let _ = files.write(&format!("{}/{PENDING}", self.folder), "", false);
            files.set_failure(None);
        }
    }
}

impl Session<'_, '_> {
    /// Runs the scripts if they are pending. The session must be the administrator's.
    pub fn run_init_scripts(&mut self) {
        let mut names = self.cx.files.list(INIT_SCRIPTS);
        if names.is_empty() {
            return;
        }

        // Without a volume, every container starts with a new data directory.
        let [pending, done] = [PENDING, DONE].map(|name| self.data_file(name));
        let files = &mut self.cx.files;
        let is_new = files.mounted(&pending).is_none() || files.node(&pending).is_some();
        if !is_new || files.node(&done).is_some() || files.write(&done, "", false).is_err() {
            return;
        }

        names.retain(|name| !name.starts_with('.'));
        base::sort::naturally(&mut names);
        let database = self.store.setting("database").find(|name| !name.is_empty());
        let database = database.unwrap_or_default().to_string();

        for name in names {
            let path = format!("{INIT_SCRIPTS}/{name}");
            if name.ends_with(".sql") {
                self.log(format!("/usr/local/bin/docker-entrypoint.sh: running {path}"));
                self.database.clone_from(&database);
                if !self.run_init_script(&path) {
                    return;
                }
            } else if name.ends_with(".sh") || name.contains(".sql.") {
                self.skip_setup(format!("orrery: the simulator doesn't run {path}."));
            } else {
                self.log(format!("/usr/local/bin/docker-entrypoint.sh: ignoring {path}"));
            }
        }
    }

    /// Runs one file. Returns `false` after an error that the real database would give too.
    fn run_init_script(&mut self, path: &str) -> bool {
        let text = self.cx.files.read(path).unwrap_or_default();
        let Ok(statements) = self.parse(&text) else {
            self.skip_setup(format!("orrery: the simulator can't read {path}."));
            return true;
        };

        for (tokens, text) in statements {
            let Err(why) = self.run(&tokens).and_then(|_| self.commit()) else { continue };
            let message = self.words(&why, text.trim());
            if why.0 != UNSUPPORTED {
                self.log(message);
                self.note_gap(FAILED);
                return false;
            }
            self.skip_setup(message);
        }
        true
    }

    /// Logs that a part of the database's setup didn't run, and remembers it.
    fn skip_setup(&mut self, notice: String) {
        self.log(notice);
        self.cx.assume(ASSUMED);
        let marker = self.data_file(SKIPPED);
        let _ = self.cx.files.write(&marker, "", false);
    }

    /// Returns whether the real database may have tables or users that this one lacks.
    pub fn has_skipped_setup(&self) -> bool {
        self.cx.files.node(&self.data_file(SKIPPED)).is_some()
    }
}
