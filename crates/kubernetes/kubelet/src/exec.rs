//! Runs commands in containers, for lifecycle hooks, exec probes and `kubectl exec`.
//!
//! Upstream: `pkg/kubelet/lifecycle/handlers.go`.

use base::Str;
use shell::files::{Files, Node};

use crate::kubelet::Kubelet;
use runtime::container::Settings;
use runtime::resolve::tools::{is_simulated_tool, may_be_installed};
use runtime::rootfs;

/// The reason the kubelet runs a command.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Purpose {
    /// A `postStart` hook.
    PostStart,
    /// A `preStop` hook.
    PreStop,
    /// An exec probe, with its index and serial number.
    Probe(usize, u32),
}

/// The immediate result of running a command.
pub(crate) enum ExecResult {
    /// The command exited, with its output and exit code.
    Ended(String, i32),
    /// The command is still running on this stream. [`Kubelet::execs_ended`] handles its exit.
    Running(u32),
}

impl Kubelet {
    /// Returns the runtime's error message if the executable cannot be started in the container.
    pub(crate) fn exec_error(
        &mut self,
        uid: &Str,
        index: usize,
        executable: &str,
    ) -> Option<String> {
        let settings = self.machine.container(uid, index)?.set.clone();
        let now = self.now;
        let error = self
            .machine
            .with_files(uid, &settings, now, |files| missing(executable, &settings, files))??;

        let reason = match error {
            LookupError::NotExecutable => "permission denied".to_owned(),
            LookupError::NoSuchFile => format!("stat {executable}: no such file or directory"),
            LookupError::NotInPath => "executable file not found in $PATH".to_owned(),
        };
        let id = runtime::registry::hex(&format!("{uid}/{index}/{}", now.0));
        Some(format!(
            "failed to exec in container: failed to start exec \"{id}\": OCI runtime exec failed: exec failed: \
             unable to start container process: exec: \"{executable}\": {reason}: unknown"
        ))
    }

    /// Runs a hook or probe command. Returns `None` if the container is not running.
    pub(crate) fn run_command(
        &mut self,
        uid: &Str,
        index: usize,
        command: &[Str],
        purpose: Purpose,
    ) -> Option<ExecResult> {
        self.prepare(uid, index);
        let io = runtime::ExecIo { is_unattended: true, ..runtime::ExecIo::default() };
        let stream = self.machine.exec(uid, index, command, io, self.now)?;
        if self.machine.streams.get(stream)?.ended.is_none() {
            self.agent.execs.insert(stream, (uid.clone(), index, purpose));
            return Some(ExecResult::Running(stream));
        }

        self.machine.streams.finished.retain(|id| *id != stream);
        let (output, status) = self.command_result(stream);
        Some(ExecResult::Ended(output, status))
    }

    fn command_result(&mut self, stream: u32) -> (String, i32) {
        let output = self.machine.streams.take(stream).into_iter().map(|(_, text)| text).collect();
        let closed = self.machine.streams.close(stream);
        (output, closed.and_then(|stream| stream.ended).unwrap_or(137))
    }

    /// Kills a command that has timed out.
    pub(crate) fn abort_exec(&mut self, stream: u32) {
        self.agent.execs.remove(&stream);
        let now = self.now;
        self.machine
            .with_stream(stream, now, |container, host| container.kill_stream(stream, host));
        self.machine.streams.finished.retain(|id| *id != stream);
        self.machine.streams.close(stream);
    }

    /// Handles the hook and probe commands that have exited.
    pub(crate) fn execs_ended(&mut self) {
        for stream in std::mem::take(&mut self.machine.streams.finished) {
            let Some((uid, index, purpose)) = self.agent.execs.remove(&stream) else { continue };
            let (output, status) = self.command_result(stream);
            match purpose {
                Purpose::PostStart => self.post_start_ended(&uid, index, status),
                Purpose::PreStop => self.pre_stop_ended(&uid, index, status),
                Purpose::Probe(place, serial) => {
                    self.probe_ran(&uid, index, place, serial, output, status);
                }
            }
        }
    }

    /// Returns the kubelet-managed files of a Pod: `/etc/resolv.conf` and `/etc/hosts`.
    pub(crate) fn kubelet_files(&self, uid: &Str) -> Vec<(Str, Node)> {
        let files = self.etc(uid);
        files.into_iter().map(|(path, text)| (path[1..].into(), Node::file(text))).collect()
    }

    /// Writes the kubelet-managed files into a container, before a command can read them.
    pub(crate) fn prepare(&mut self, uid: &Str, index: usize) {
        let files = self.kubelet_files(uid);
        let now = self.now;
        self.machine.with_container(uid, index, now, |container, _| {
            for (path, node) in files {
                if !container.files.contains_key(&path) {
                    container.files.insert(path, node);
                }
            }
        });
    }
}

/// Why the runtime can't start an executable.
enum LookupError {
    NotExecutable,
    NoSuchFile,
    NotInPath,
}

/// Returns the error if an executable is missing or lacks execute permission.
fn missing(executable: &str, settings: &Settings, files: &Files<'_>) -> Option<LookupError> {
    let name = executable.rsplit('/').next().unwrap_or_default();
    if executable.contains('/')
        && let Some(node) = files.node(&shell::files::join(&settings.folder, executable))
    {
        return (node.is_dir() || !files.user.may(&node, 1)).then_some(LookupError::NotExecutable);
    }

    let image_context = &settings.image_context;
    let is_one_word = !executable.contains(char::is_whitespace);
    let is_installed =
        files.node(&format!("/usr/bin/{name}")).is_some() || may_be_installed(name, files);
    let image_has_tool = is_simulated_tool(name)
        && image_context.image.shell
        && !rootfs::at(settings.system).lacks(image_context, name);
    let is_own_program = image_context.shadows_tool(executable, &settings.folder);
    if is_one_word
        && (image_has_tool
            || is_own_program
            || is_installed
            || image_context.is_open
            || image_context.has(name)
            || image_context.may_have(executable))
    {
        return None;
    }

    Some(if executable.contains('/') { LookupError::NoSuchFile } else { LookupError::NotInPath })
}
