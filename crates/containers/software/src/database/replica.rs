//! Simulates MySQL backups and replication.
//!
//! Known deviations:
//! - There is no binary log. A replica polls its source every second and copies all databases if
//!   anything differs, so log positions are ignored and writes to the replica are lost. An assumption says so.
//! - After a restart, replication resumes when the replica accepts its first connection.
//! - A backup is a tar archive.

use archives::tar::{self, Member};
use base::{Duration, Str, bytes};
use images::hex;
use network::{Call, IpAddr, Origin, Outcome, Payload, Response, To, Trace};
use shell::files::{Files, Kind, Node};

use super::{DbProtocol, Question, Store, WORD, escape, unescape};

/// The prefix of a replica's poll request. A digest of the replica's data follows it.
pub(super) const DUMP: &str = "\u{12}dump ";
/// The file that marks a directory as a database.
const MARK: &str = "db.opt";

/// A replica's replication source, stored in the data directory.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Source {
    pub host: String,
    pub port: u16,
    pub user: String,
    pub password: String,
    /// Whether replication has been started.
    pub started: bool,
    /// Whether the last poll succeeded.
    pub reached: bool,
}

impl Store {
    /// The interval at which a replica polls its source.
    pub const POLL_INTERVAL: Duration = Duration::secs(1);

    /// Returns the call that polls the source, or `None` if replication isn't running.
    pub fn poll_source(&self, from: IpAddr, files: &Files<'_>) -> Option<Call> {
        let Source { host, port, user, password, .. } = self.source(files).filter(|s| s.started)?;
        let text = format!("{DUMP}{}", digest(&self.content(files)));
        let payload =
            Payload::Text(Question { user, password, text, ..Question::default() }.write().into());
        let call = Call::new(Origin::Pod(from), To::Name(host.into()), port, payload);
        Some(Call { timeout: Duration::secs(10), detail: false, ..call })
    }

    /// Applies the source's response to a poll.
    pub fn follow(&self, trace: &Trace, files: &mut Files<'_>) {
        let Some(source) = self.source(files).filter(|source| source.started) else { return };
        let answer = match &trace.outcome {
            Outcome::Answered(Response::Text(text)) if !text.starts_with(WORD) => Some(text),
            _ => None,
        };
        if source.reached != answer.is_some() {
            self.set_source(&Source { reached: answer.is_some(), ..source }, files);
        }
        let Some(text) = answer.filter(|text| !text.is_empty()) else { return };
        // Ignore write errors: the data will still differ, so the next poll retries.
        for Member { name, .. } in self.content(files) {
            let _ = files.remove(&format!("{}/{name}", self.folder));
        }
        for Member { name, node } in tar::members(&bytes::bytes(text)).0 {
            let _ = files.put(&format!("{}/{name}", self.folder), node_of(files, node));
        }
    }

    /// Returns a dump for a replica with the given digest, or an empty string if it is up to date.
    pub(super) fn dump(&self, has: &str, files: &Files<'_>) -> String {
        let content = self.content(files);
        if digest(&content) == has { String::new() } else { bytes::text(&tar::pack(&content)) }
    }

    /// Returns a backup archive, including the `mysql` directory and the XtraBackup metadata file
    /// that init scripts check for.
    pub fn backup(&self, files: &Files<'_>) -> String {
        let mut content = self.content(files);
        content.push(Member { name: "mysql".into(), node: Node::new(Kind::Dir, 0o750) });
        let node = Node::file("mysql-bin.000001\t154\n");
        content.push(Member { name: "xtrabackup_binlog_info".into(), node });
        bytes::text(&tar::pack(&content))
    }

    /// Returns the files of all user databases, sorted.
    fn content(&self, files: &Files<'_>) -> Vec<Member> {
        let mut databases = files.list(&self.folder);
        databases.retain(|name| files.node(&format!("{}/{name}/{MARK}", self.folder)).is_some());
        databases
            .extend(self.setting("database").filter(|name| !name.is_empty()).map(String::from));
        base::sort::naturally(&mut databases);
        databases.dedup();
        let mut all = Vec::new();
        for database in databases {
            let folder = format!("{}/{database}", self.folder);
            all.push(Member { name: format!("{database}/{MARK}"), node: Node::file("") });
            for table in files.list(&folder).into_iter().filter(|name| name != MARK) {
                let node = Node::file(files.read(&format!("{folder}/{table}")).unwrap_or_default());
                all.push(Member { name: format!("{database}/{table}"), node });
            }
        }
        all
    }

    pub(super) fn source(&self, files: &Files<'_>) -> Option<Source> {
        (self.speaks == DbProtocol::Mysql).then_some(())?;
        let text = files.read(&format!("{}/master.info", self.folder))?;
        let mut lines = text.lines().map(unescape);
        Some(Source {
            host: lines.next().filter(|host| !host.is_empty())?,
            port: lines.next()?.parse().ok()?,
            user: lines.next()?,
            password: lines.next()?,
            started: lines.next()? == "true",
            reached: lines.next()? == "true",
        })
    }

    /// Saves the replication source. If the write fails, `START REPLICA` later reports that none is
    /// configured.
    pub(super) fn set_source(&self, source: &Source, files: &mut Files<'_>) {
        let Source { port, started, reached, .. } = source;
        let [host, user, password] =
            [&source.host, &source.user, &source.password].map(|s| escape(s));
        let text = format!("{host}\n{port}\n{user}\n{password}\n{started}\n{reached}\n");
        let _ =
            files.put(&format!("{}/master.info", self.folder), node_of(files, Node::file(text)));
    }
}

/// Sets a file's owner to the server's user and its modification time to now.
fn node_of(files: &Files<'_>, node: Node) -> Node {
    Node { uid: files.user.uid, gid: files.user.gid, time: files.now, ..node }
}

fn digest(content: &[Member]) -> String {
    let parts = content
        .iter()
        .flat_map(|file| [file.name.as_str(), file.node.text().map_or("", Str::as_str)]);
    hex(&parts.collect::<Vec<_>>().join("\0"))
}
