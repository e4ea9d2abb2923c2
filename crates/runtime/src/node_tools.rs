//! Calls to the tools that act on a node or on etcd, such as `systemctl` and `etcdctl`.
//!
//! They need the whole cluster, so a shell only prepares the call and delivers the output.

use base::{BTreeMap, Duration, Str};
use shell::files::join;
use shell::{Ask, Env, Files};

/// The tools that a node has.
pub const NAMES: [&str; 6] = ["systemctl", "service", "journalctl", "crictl", "etcdctl", "etcdutl"];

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
    pub files: BTreeMap<String, Str>,
}

/// A call from a container, which waits for the output.
#[derive(Clone, Debug)]
pub struct ContainerCall {
    /// The Pod's UID and the container's index.
    pub container: (Str, usize),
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
    /// How long the tool runs.
    pub takes: Duration,
    /// The path and contents of a file that the tool writes.
    pub file: Option<(String, String)>,
}

impl ToolCall {
    /// Prepares the call for a shell command.
    pub fn new(ask: &Ask<'_>, files: &Files<'_>) -> ToolCall {
        let mut env = ask.process.environment();
        env.extend(ask.env.iter().cloned());
        let (args, cwd) = (ask.words[1..].to_vec(), ask.process.cwd.clone());
        let values = args.iter().map(|arg| arg.split_once('=').map_or(&**arg, |(_, value)| value));
        let read = |path: &str| Some((path.to_string(), files.read(&join(&cwd, path))?));
        let files = values.chain(env.values().map(Str::as_str)).filter_map(read).collect();
        let name = ask.words[0].rsplit('/').next().unwrap_or_default().into();
        ToolCall { name, args, env, cwd, files }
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

    /// Writes the tool's file, if it has one. Returns the output, or the error of that write.
    pub fn written(mut self, cwd: &str, files: &mut Files<'_>) -> ToolOutput {
        let Some((path, text)) = self.file.take() else { return self };
        match files.write(&join(cwd, &path), &text, false) {
            Ok(()) => self,
            Err(why) => {
                let why = why.to_lowercase();
                ToolOutput::error(format!("Error: could not open {path} (open {path}: {why})"), 5)
            }
        }
    }
}

/// Returns whether a container's process can reach its node with this tool: as root after `chroot`
/// into the node's filesystem, or with `etcdctl` next to etcd's certificates.
pub(crate) fn is_available(name: &str, image: &str, files: &Files<'_>) -> bool {
    match files.root {
        Some(_) => NAMES.contains(&name) && files.node(crate::node_files::SOCKET).is_some(),
        None => {
            image == "etcd"
                && matches!(name, "etcdctl" | "etcdutl")
                && files.node("/etc/kubernetes/pki/etcd/ca.crt").is_some()
        }
    }
}
