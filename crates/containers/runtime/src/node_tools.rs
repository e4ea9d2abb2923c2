//! Calls to the tools that act on a node, on etcd or on the API: `systemctl`, `etcdctl`, kubectl and others.
//!
//! They need the whole cluster, so a shell only prepares the call and delivers the output.

pub mod etcdctl;
pub mod options;
pub mod programs;

use base::path::base_name;
use base::{BTreeMap, Duration, Str, ToolError};
use shell::commands::ProcessRow;
use shell::files::join;
use shell::report::{ErrorKind, ErrorReport};
use shell::{Ask, Env, Files};

use crate::etcd_files::{EtcdFile, write_data_directory};
use crate::resolve::ImageContext;

/// The one tool that acts as the Pod, not as its node.
pub const KUBECTL: &str = "kubectl";
/// The directory with a Pod's ServiceAccount token and namespace.
pub const SERVICE_ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
/// The maximum number of files that a call takes from directories.
const FILES_MAX: usize = 200;

/// The tools that a node has.
pub const NAMES: [&str; 9] = [
    "systemctl",
    "service",
    "journalctl",
    "iptables-save",
    "lsmod",
    "modprobe",
    "crictl",
    "etcdctl",
    "etcdutl",
];

/// An invocation of a tool.
#[derive(Clone, Debug)]
pub struct ToolCall {
    /// The tool's name, without a directory.
    pub name: String,
    /// The arguments.
    pub args: Vec<String>,
    /// The environment variables.
    pub env: Env,
    /// The working directory.
    pub cwd: Str,
    /// The readable files that the arguments and variables name, by the path as it was given.
    /// For kubectl, also its credentials and the contents of named directories, by absolute path.
    /// For `df`, the operands that exist, without contents.
    pub files: BTreeMap<String, Str>,
    /// The whole of stdin, if it was read.
    pub stdin: Option<String>,
    /// The processes of the calling shell, if they run on the node but not in a container.
    pub shell_processes: Vec<ProcessRow>,
}

/// A call from a container, which waits for the output.
#[derive(Clone, Debug)]
pub struct ContainerCall {
    /// The Pod's UID and the container's index.
    pub container: (Str, usize),
    /// The container ID.
    pub instance: Str,
    /// The ID of the waiting shell command.
    pub ask: u64,
    /// The invocation.
    pub call: ToolCall,
    /// The caller's root directory.
    pub root: Option<std::sync::Arc<shell::files::Root>>,
}

/// The result of a tool.
#[derive(Clone, Debug, Default)]
pub struct ToolOutput {
    /// The text for stdout.
    pub out: String,
    /// The text for stderr.
    pub err: String,
    /// The exit status.
    pub status: i32,
    /// Whether the tool is still running, and more output follows.
    pub continues: bool,
    /// How long the tool runs.
    pub takes: Duration,
    /// The path and contents of an etcd snapshot that the tool writes.
    pub snapshot: Option<Box<(String, EtcdFile)>>,
    /// The path and database of an etcd data directory that the tool creates.
    pub data_directory: Option<Box<(String, EtcdFile)>>,
    /// Whether `err` is about something that the real tool supports.
    pub is_not_simulated: bool,
    /// The index of the line of `err` that is a note about a gap in the simulator.
    pub gap_note_line: Option<u8>,
    /// A `kill` command for some of [`ToolCall::shell_processes`], which only their shell can run.
    pub shell_kill: Vec<String>,
}

impl ToolCall {
    /// Prepares the call for a shell command.
    pub fn new(ask: &Ask<'_>, files: &Files<'_>) -> ToolCall {
        let mut env = ask.process.environment();
        env.extend(ask.env.iter().cloned());
        let (args, cwd) = (ask.words[1..].to_vec(), ask.process.cwd.clone());
        let values = args.iter().map(|arg| arg.split_once('=').map_or(&**arg, |(_, value)| value));
        let read = |path: &str| Some((path.to_string(), files.read(&join(&cwd, path))?));
        let name = base_name(&ask.words[0]).to_string();
        let mut found: BTreeMap<String, Str> = BTreeMap::new();
        if name == KUBECTL {
            // An argument such as `--from-file=key=path` ends with the path.
            let paths =
                args.iter().filter_map(|arg| arg.rsplit('=').next()).map(|path| join(&cwd, path));
            let mut pending: Vec<String> =
                paths.filter(|path| path != "/" && files.node(path).is_some()).collect();
            pending.push(SERVICE_ACCOUNT.into());
            for _ in 0..FILES_MAX {
                let Some(path) = pending.pop() else { break };
                pending.extend(files.list(&path).iter().map(|name| join(&path, name)));
                found.extend(files.node(&path).and_then(|_| read(&path)));
            }
        } else if name == "df" {
            let existing = args.iter().filter(|path| files.node(&join(&cwd, path)).is_some());
            found.extend(existing.map(|path| (path.clone(), Str::new())));
        } else {
            found.extend(values.chain(env.values().map(Str::as_str)).filter_map(read));
        }
        let stdin = ask.stdin.map(String::from);
        ToolCall { name, args, env, cwd, files: found, stdin, shell_processes: Vec::new() }
    }
}

impl ToolOutput {
    /// Returns a success with this text on stdout.
    pub fn of(out: impl Into<String>) -> ToolOutput {
        ToolOutput { out: out.into(), ..ToolOutput::default() }
    }

    /// Returns a failure with this line on stderr.
    pub fn error(line: impl Into<String>, status: i32) -> ToolOutput {
        ToolOutput { err: line.into() + "\n", status, ..ToolOutput::default() }
    }

    /// Marks the error as one about something that the real tool supports.
    pub fn not_simulated(self) -> ToolOutput {
        ToolOutput { is_not_simulated: true, ..self }
    }

    /// Gives the error the cause of the one that it quotes.
    pub fn caused_by(self, error: &ToolError) -> ToolOutput {
        ToolOutput { is_not_simulated: error.is_gap, ..self }
    }

    /// Returns the error with its cause, if callers tell that apart, or the note about a gap.
    pub fn report(&self) -> Option<ErrorReport> {
        if let Some(index) = self.gap_note_line {
            return self.err.lines().nth(usize::from(index)).map(ErrorReport::gap_note);
        }

        let error = || ErrorReport { kind: ErrorKind::NotSimulated, text: self.err.clone() };
        self.is_not_simulated.then(error)
    }

    /// Writes the tool's file or directory, if it has one. Returns the output, or the error of that write.
    pub fn written(mut self, cwd: &str, files: &mut Files<'_>) -> ToolOutput {
        if let Some((path, database)) = self.data_directory.take().map(|boxed| *boxed)
            && let Err(why) = create_data_directory(files, cwd, &path, database)
        {
            return ToolOutput::error(format!("Error: {why}"), 1);
        }

        let Some((path, snapshot)) = self.snapshot.take().map(|boxed| *boxed) else { return self };
        match snapshot.write(files, &join(cwd, &path)) {
            Ok(()) => self,
            Err(why) => {
                let why = why.to_lowercase();
                ToolOutput::error(format!("Error: could not open {path} (open {path}: {why})"), 5)
            }
        }
    }
}

/// Creates an etcd data directory, unless the path already has files.
fn create_data_directory(
    files: &mut Files<'_>,
    cwd: &str,
    path: &str,
    database: EtcdFile,
) -> Result<(), String> {
    let directory = files.real_path(&join(cwd, path));
    let is_file = files.node(&directory).is_some_and(|node| !node.is_dir());
    if is_file || !files.list(&directory).is_empty() {
        return Err(format!("data-dir {path:?} not empty or could not be read"));
    }

    write_data_directory(files, &directory, database)
        .map_err(|why| format!("mkdir {path}: {}", why.to_lowercase()))
}

/// Returns whether a container's process can run this command as a tool: as root after `chroot` into
/// the node's filesystem, `etcdctl` next to etcd's certificates, or kubectl.
pub(crate) fn is_available(
    words: &[String],
    image_context: &ImageContext,
    cwd: &str,
    files: &Files<'_>,
) -> bool {
    let name = base_name(&words[0]);
    let is_listed = image_context.image.clients.iter().any(|client| client == name);
    match name {
        _ if files.root.is_some() => NAMES.contains(&name) && has_node_root(files),
        "etcdctl" | "etcdutl" => {
            is_listed && files.node("/etc/kubernetes/pki/etcd/ca.crt").is_some()
        }
        KUBECTL if !is_listed => {
            // Manifests inside an unknown image can't be applied.
            let is_unknown = |path: &String| {
                path != "-" && !path.contains("://") && files.node(&join(cwd, path)).is_none()
            };
            let names_file = |pair: &[String]| {
                matches!(&*pair[0], "-f" | "-k" | "--filename") && is_unknown(&pair[1])
            };
            image_context.is_open && !words.windows(2).any(names_file)
        }
        _ => name == KUBECTL,
    }
}

/// Returns whether a container's process has the node's filesystem as its root directory.
pub(crate) fn has_node_root(files: &Files<'_>) -> bool {
    files.root.is_some() && files.node(crate::node_files::SOCKET).is_some()
}

/// Returns whether a command takes its input from stdin.
pub(crate) fn reads_input(words: &[String]) -> bool {
    let reads = |word: &String| matches!(word.as_str(), "-" | "-f-" | "-i") || word.ends_with("=-");
    words.iter().take_while(|word| *word != "--").any(reads)
}
