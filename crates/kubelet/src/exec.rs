//! Commands that run beside the process of a container: hooks, probes, and what people start there.

use base::Str;
use shell::files::{Files, Node};

use crate::kubelet::Kubelet;
use runtime::container::Settings;
use runtime::{ground, net};

/// What the kubelet itself runs a command for.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Purpose {
    /// The hook after a container's start.
    PostStart,
    /// The hook before its end.
    PreStop,
    /// One of its probes, with the serial number of that look.
    Probe(usize, u32),
}

/// How a command of the kubelet went.
pub(crate) enum Ran {
    /// It has ended: what it printed, and its status.
    Ended(String, i32),
    /// It goes on; [`Kubelet::exec_ended`] takes up its end.
    Goes(u32),
}

impl Kubelet {
    /// Why a command cannot be started in a container, in the words of the runtime.
    pub(crate) fn cannot_run(&mut self, uid: &Str, index: usize, first: &str) -> Option<String> {
        let set = self.machine.container(uid, index)?.set.clone();
        let now = self.now;
        let why = self.machine.look(uid, &set, now, |files| missing(first, &set, files))??;
        let stat =
            if why.starts_with("no such") { format!("stat {first}: ") } else { String::new() };
        let id = runtime::image::hex(&format!("{uid}/{index}/{}", now.0));
        Some(format!(
            "failed to exec in container: failed to start exec \"{id}\": OCI runtime exec failed: exec failed: \
             unable to start container process: exec: \"{first}\": {stat}{why}: unknown"
        ))
    }

    /// Runs a command of the kubelet itself. None where the container does not run.
    pub(crate) fn run_command(
        &mut self,
        uid: &Str,
        index: usize,
        command: &[Str],
        purpose: Purpose,
    ) -> Option<Ran> {
        self.prepare(uid, index);
        let stream = self.machine.exec(uid, index, command, (false, false), self.now)?;
        if self.machine.streams.get(stream)?.ended.is_none() {
            self.agent.execs.insert(stream, (uid.clone(), index, purpose));
            return Some(Ran::Goes(stream));
        }
        self.machine.streams.finished.retain(|id| *id != stream);
        let (out, status) = self.command_result(stream);
        Some(Ran::Ended(out, status))
    }

    fn command_result(&mut self, stream: u32) -> (String, i32) {
        let out = self.machine.streams.take(stream).into_iter().map(|(_, text)| text).collect();
        let closed = self.machine.streams.close(stream);
        (out, closed.and_then(|stream| stream.ended).unwrap_or(137))
    }

    /// Ends a command that takes too long.
    pub(crate) fn cut_off(&mut self, stream: u32) {
        self.agent.execs.remove(&stream);
        let now = self.now;
        self.machine.with_stream(stream, now, |container, host| container.hang_up(stream, host));
        self.machine.streams.finished.retain(|id| *id != stream);
        self.machine.streams.close(stream);
    }

    /// Takes up what commands of the kubelet have ended with.
    pub(crate) fn execs_ended(&mut self) {
        for stream in std::mem::take(&mut self.machine.streams.finished) {
            let Some((uid, index, purpose)) = self.agent.execs.remove(&stream) else { continue };
            let (out, status) = self.command_result(stream);
            match purpose {
                Purpose::PostStart => self.post_start_ended(&uid, index, status),
                Purpose::PreStop => self.pre_stop_ended(&uid, index, status),
                Purpose::Probe(place, serial) => {
                    self.probe_ran(&uid, index, place, serial, out, status);
                }
            }
        }
    }

    /// The files that the kubelet writes for the containers of a pod.
    pub(crate) fn kubelet_files(&self, uid: &Str) -> Vec<(Str, Node)> {
        let files = self.etc(uid);
        files.into_iter().map(|(path, text)| (path[1..].into(), Node::file(text))).collect()
    }

    /// Gives them to a container, before anything in it could look at them.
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

/// Why a program cannot be started: it is not there, or not one.
pub(crate) fn missing(first: &str, set: &Settings, files: &Files<'_>) -> Option<&'static str> {
    let name = first.rsplit('/').next().unwrap_or_default();
    if first.contains('/')
        && let Some(node) = files.node(&shell::files::join(&set.folder, first))
    {
        return (node.is_dir() || !files.user.may(&node, 1)).then_some("permission denied");
    }
    let inside = &set.inside;
    let brought = files.node(&format!("/usr/bin/{name}")).is_some();
    let tool = shell::commands::knows(name) || net::knows(name);
    let there = tool && inside.image.shell && !ground::at(set.system).lacks(&inside.name, name);
    if there || brought || inside.image.open || inside.has(name) {
        return None;
    }
    Some(if first.contains('/') {
        "no such file or directory"
    } else {
        "executable file not found in $PATH"
    })
}
