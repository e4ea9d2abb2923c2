//! What a server needs before it listens: its data directory and its dependencies.
//!
//! Known deviations:
//! - A lock on a data directory excludes only servers on the same node. On a shared volume, the
//!   kubelet records that as an assumption.
//! - Inside its own Pod, a server that is bound to loopback also answers on the Pod's IP address.
//!   A client in the same container records that as an assumption.

use api::evidence::{Detail, FileError};
use base::{Duration, Str};
use images::address::is_loopback;
use images::fill::{Known, fill};
use network::{Call, IpAddr, Origin, Outcome, Payload, To, Trace};
use shell::files::{Files, Kind, READ_ONLY, User, Why};

use crate::server::Server;

/// The file that marks a data directory as initialized. It holds a database's first credentials.
pub(crate) const MARKER: &str = ".initialized";

/// A directory that a server keeps its state in. The messages are templates with `{{dir}}`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DataDir {
    /// The path in the container.
    pub path: Str,
    /// Whether the image declares it as a `VOLUME`, which is writable even without a mount.
    pub is_image_volume: bool,
    /// The error if the directory isn't writable, with `{{why}}`.
    pub denied: Str,
    /// The error if another server uses the directory. Empty if the server takes no lock.
    pub locked: Str,
    /// The error if a new directory contains `lost+found`. Empty if the server accepts that.
    pub unclean: Str,
    /// The log line for a new directory, if any.
    pub created: Str,
    /// The log line for a directory with existing data, if any.
    pub reused: Str,
    /// The paths at which the server refuses a volume while this directory is on none, with the errors.
    pub refused_mounts: Vec<(Str, Str)>,
    /// The names of the empty files in a new directory. One that ends in `/` is a directory.
    pub entries: Vec<Str>,
    /// The files in a new directory that have contents, by name.
    pub files: Vec<(Str, Str)>,
}

/// A host that a server contacts at startup. It exits with code 1 if that fails.
#[derive(Clone, Debug, PartialEq)]
pub struct Requirement {
    /// The host name or IP address.
    pub host: Str,
    /// The port.
    pub port: u16,
    /// Whether it is enough that the name resolves.
    pub only_resolves: bool,
    /// The error to log, with `{{why}}`.
    pub failure: Str,
}

impl DataDir {
    /// Returns the behavior of a program that isn't known in more detail.
    pub fn generic() -> DataDir {
        DataDir {
            path: Str::new(),
            is_image_volume: false,
            denied: base::lit!("fatal: cannot write to {{dir}}: {{why}}"),
            locked: base::lit!("fatal: cannot lock {{dir}}: another process is using it"),
            unclean: Str::new(),
            created: base::lit!("Initialized an empty data directory in {{dir}}"),
            reused: base::lit!("Found existing data in {{dir}}"),
            refused_mounts: Vec::new(),
            entries: Vec::new(),
            files: Vec::new(),
        }
    }

    fn message(&self, template: &str, why: &str) -> String {
        fill(template, &|name| Known::Value(if name == "dir" { &self.path } else { why }.into()))
    }

    /// Opens the directory, creating it if necessary. Returns whether it was already initialized.
    /// If not, it stores `initial`.
    fn open(&self, files: &mut Files<'_>, locked: &[Str], initial: &str) -> Result<bool, String> {
        let (path, marker) = (&self.path, format!("{}/{MARKER}", self.path));
        let denied = |files: &Files<'_>, why| self.message(&self.denied, files.fail(path, why));
        if !self.locked.is_empty() && locked.contains(path) {
            files.set_failure(Some(Detail::LockedDirectory(path.clone())));
            return Err(self.message(&self.locked, ""));
        }
        make_dirs(files, path).map_err(|why| denied(files, why))?;
        if let Some(why) = files.refuses(&marker) {
            return Err(denied(files, why));
        }
        if files.node(&marker).is_some() {
            return Ok(true);
        }
        let leftover = format!("{path}/lost+found");
        if !self.unclean.is_empty() && files.is_dir(&leftover) {
            files.set_failure(Some(Detail::File {
                path: leftover.into(),
                error: FileError::IsDirectory,
            }));
            return Err(self.message(&self.unclean, ""));
        }
        files.write(&marker, initial, false).map_err(|why| denied(files, why))?;
        Ok(false)
    }

    /// Creates what a new directory contains, apart from what is there, such as a restored backup.
    fn populate(&self, files: &mut Files<'_>) -> Result<(), Why> {
        let entries = self.entries.iter().map(|name| (name, ""));
        let texts = self.files.iter().map(|(name, text)| (name, text.as_str()));
        for (name, text) in entries.chain(texts) {
            let entry = name.trim_end_matches('/');
            let path = format!("{}/{entry}", self.path);
            // A name can come from a variable, which may be unset or invalid.
            if entry.is_empty() || entry.contains(['/', '\n']) || files.node(&path).is_some() {
                continue;
            }

            make_dirs(files, &self.path)?;
            if name.ends_with('/') {
                files.make(&path, Kind::Dir, 0o755)?;
            } else {
                files.write(&path, text, false)?;
            }
        }
        Ok(())
    }

    /// Like `DataDir::populate`, for the image's own directory, which its server can always write to.
    pub fn populate_in_image(&self, files: &mut Files<'_>) -> Result<(), Why> {
        let user = std::mem::replace(&mut files.user, User::ROOT);
        let read_only = std::mem::replace(&mut files.read_only, false);
        let result = self.populate(files);
        files.user = user;
        files.read_only = read_only;
        result
    }
}

/// Creates a directory and its parents, like `mkdir -p`.
pub fn make_dirs(files: &mut Files<'_>, path: &str) -> Result<(), Why> {
    for end in path.match_indices('/').skip(1).map(|(at, _)| at).chain([path.len()]) {
        if !files.is_dir(&path[..end]) {
            files.make(&path[..end], Kind::Dir, 0o755)?;
        }
    }
    Ok(())
}

impl Server {
    /// Creates the server's files and opens its data directory. `locked` lists the directories that other servers have
    /// locked. Returns the error that the server exits with, and records a failed access in `files`.
    pub fn open_files(&mut self, files: &mut Files<'_>, locked: &[Str]) -> Result<(), String> {
        for (path, error) in &self.writes {
            if let Some(why) = files.refuses(path) {
                files.fail(path, why);
                let errno = if why == READ_ONLY { "30" } else { "13" };
                return Err(fill(error, &|name| {
                    Known::Value(if name == "why" { why } else { errno }.into())
                }));
            }
        }

        self.take_root_steps(files)?;

        for (index, path) in self.logs.iter().enumerate() {
            let is_access_log = index == 0;
            let is_volume = files.mounted(path).is_some();
            self.logs_to_file |= is_access_log && is_volume;
            if is_volume || is_access_log && self.logs_to_file {
                // A log that can't be written doesn't stop the server.
                let _ = files.write(path, "", true);
                files.set_failure(None);
            }
        }

        let starter = files.user;
        files.user = self.data_user(starter);
        let opened = self.open_data_dir(files, locked);
        files.user = starter;
        opened
    }

    fn open_data_dir(&mut self, files: &mut Files<'_>, locked: &[Str]) -> Result<(), String> {
        let Some(data) = self.data.clone() else { return Ok(()) };

        // An image's own data directory is writable for its user, and lost with the container.
        let is_volume = files.mounted(&data.path).is_some();
        let is_mount_point = |path: &Str| files.mounts.iter().any(|mount| mount.path == *path);
        let refusal = data.refused_mounts.iter().find(|(path, _)| is_mount_point(path));
        if let Some((_, error)) = refusal.filter(|_| !is_volume) {
            return Err(data.message(error, ""));
        }
        if !is_volume && files.read_only && !data.is_image_volume {
            return Err(data.message(&data.denied, files.fail(&data.path, READ_ONLY)));
        }

        let credentials = self.store.as_ref().map(|store| store.credentials()).unwrap_or_default();
        let is_reused = is_volume && data.open(files, locked, &credentials)?;
        if let Some(store) = self.store.as_ref().filter(|_| is_volume && !is_reused) {
            store.schedule_init_scripts(files);
        }

        if !is_reused {
            let written =
                if is_volume { data.populate(files) } else { data.populate_in_image(files) };
            written.map_err(|why| data.message(&data.denied, files.fail(&data.path, why)))?;
        }

        let line = if is_reused { &data.reused } else { &data.created };
        if !line.is_empty() {
            self.greeting.insert(0, data.message(line, "").into());
        }
        Ok(())
    }
}

impl Requirement {
    /// Returns the call that checks the requirement from a Pod.
    pub fn call(&self, from: IpAddr) -> Call {
        let to = match self.host.parse() {
            _ if is_loopback(&self.host) => To::Ip(from),
            Ok(ip) => To::Ip(ip),
            Err(_) => To::Name(self.host.clone()),
        };
        let timeout = Duration::secs(if self.only_resolves { 1 } else { 5 });
        Call {
            timeout,
            detail: false,
            ..Call::new(Origin::Pod(from), to, self.port, Payload::Connect)
        }
    }

    /// Returns the error to log if the call failed.
    pub fn error(&self, trace: &Trace) -> Option<String> {
        let counts = !self.only_resolves || matches!(trace.outcome, Outcome::Unresolved { .. });
        let why = trace.outcome.error().filter(|_| counts)?;
        Some(fill(&self.failure, &|_| Known::Value(why.clone())))
    }
}
