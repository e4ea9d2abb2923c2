//! Copies of MySQL's databases: a backup for a new member, and a replica that follows its source.
//!
//! Known deviations:
//! - There is no binary log. A replica asks its source every second and takes all of its databases if anything
//!   differs, so positions do not count and what was written to the replica itself is lost.
//! - After a restart it follows again from the first connection that it takes.
//! - A backup is a tar archive.

use base::{Duration, Str};
use network::{Call, IpAddr, Origin, Outcome, Payload, Response, To, Trace};
use shell::bytes;
use shell::commands::archive::{self, Member};
use shell::files::{Files, Kind, Node};

use super::{DbProtocol, Question, Store, WORD, escape, unescape};
use crate::image::hex;

/// How a replica's question begins; a digest of what it has follows.
pub(super) const DUMP: &str = "\u{12}dump ";
/// The file that makes a folder a database.
const MARK: &str = "db.opt";

/// Whom a replica follows. It is kept beside the data.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Source {
    pub host: String,
    pub port: u16,
    pub user: String,
    pub password: String,
    /// It was told to follow.
    pub started: bool,
    /// Its last question was answered.
    pub reached: bool,
}

impl Store {
    /// Between two questions of a replica.
    pub const FOLLOWS_EVERY: Duration = Duration::secs(1);

    /// The question for its source, if this is a replica that follows one.
    pub fn ask_source(&self, from: IpAddr, files: &Files<'_>) -> Option<Call> {
        let Source { host, port, user, password, .. } = self.source(files).filter(|s| s.started)?;
        let text = format!("{DUMP}{}", digest(&self.content(files)));
        let payload =
            Payload::Text(Question { user, password, text, ..Question::default() }.write().into());
        let call = Call::new(Origin::Pod(from), To::Name(host.into()), port, payload);
        Some(Call { timeout: Duration::secs(10), detail: false, ..call })
    }

    /// Takes over what the source has answered.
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
        // What cannot be written still differs at the next question.
        for Member { name, .. } in self.content(files) {
            let _ = files.remove(&format!("{}/{name}", self.folder));
        }
        for Member { name, node } in archive::members(&bytes::bytes(text)).0 {
            let _ = files.put(&format!("{}/{name}", self.folder), node_of(files, node));
        }
    }

    /// The answer to a replica that has this digest: nothing if it is up to date.
    pub(super) fn dump(&self, has: &str, files: &Files<'_>) -> String {
        let content = self.content(files);
        if digest(&content) == has { String::new() } else { bytes::text(&archive::pack(&content)) }
    }

    /// The databases, with the folder and the note by which scripts know a backup.
    pub fn backup(&self, files: &Files<'_>) -> String {
        let mut content = self.content(files);
        content.push(Member { name: "mysql".into(), node: Node::new(Kind::Dir, 0o750) });
        let node = Node::file("mysql-bin.000001\t154\n");
        content.push(Member { name: "xtrabackup_binlog_info".into(), node });
        bytes::text(&archive::pack(&content))
    }

    /// The files of all databases that somebody has made, in order.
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

    /// Where that cannot be written there is no source, as `START REPLICA` then says.
    pub(super) fn set_source(&self, source: &Source, files: &mut Files<'_>) {
        let Source { port, started, reached, .. } = source;
        let [host, user, password] =
            [&source.host, &source.user, &source.password].map(|s| escape(s));
        let text = format!("{host}\n{port}\n{user}\n{password}\n{started}\n{reached}\n");
        let _ =
            files.put(&format!("{}/master.info", self.folder), node_of(files, Node::file(text)));
    }
}

/// A node as the server makes it now.
fn node_of(files: &Files<'_>, node: Node) -> Node {
    Node { uid: files.user.uid, gid: files.user.gid, time: files.now, ..node }
}

fn digest(content: &[Member]) -> String {
    let parts = content
        .iter()
        .flat_map(|file| [file.name.as_str(), file.node.text().map_or("", Str::as_str)]);
    hex(&parts.collect::<Vec<_>>().join("\0"))
}
