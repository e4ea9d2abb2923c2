//! Runs commands in a running container, for `kubectl exec`, probes and hooks.

use std::sync::Arc;

use base::Str;
use shell::{Env, Handle, Question, Start, Terminal, command};

use super::{Container, Host, start};
use crate::resolve::unknown;

/// The I/O options of a command that runs in a container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExecIo {
    /// Whether the command can read from stdin.
    pub stdin: bool,
    /// Whether the command has a TTY.
    pub tty: bool,
    /// Whether the command is a probe or a hook, whose errors no user reads.
    pub is_unattended: bool,
}

impl Container {
    /// Returns whether a network call in flight comes from a command that a user runs with `exec`.
    pub fn is_exec_call(&self, id: u64) -> bool {
        let Some(table) = self.process_table.as_ref().filter(|table| !table.streams.is_empty())
        else {
            return false;
        };
        let commands: Vec<u32> = table.streams.iter().map(|(pid, _)| *pid).collect();
        let call = table.calls.iter().find(|(call, ..)| *call == id);
        call.is_some_and(|(_, ask, _)| table.processes.is_attended_below(*ask, &commands))
    }

    /// Runs a command in the container, sending its output to `stream`.
    pub fn exec(&mut self, words: &[Str], stream: u32, io: ExecIo, more: Env, host: &mut Host<'_>) {
        if !io.is_unattended {
            self.note_assumed_tool(words, stream, io, host);
        }

        let set = self.set.clone();
        let process_table = self.process_table();
        let ExecIo { stdin, tty, is_unattended } = io;
        process_table.processes.terminals.insert(stream, Terminal::new(tty, stdin));
        let input = if stdin { Handle::Terminal(stream, 0) } else { Handle::Null };
        let errors = if tty { 1 } else { 2 };
        let mut start = Start {
            script: Some((command(words), Vec::new())),
            streams: [input, Handle::Terminal(stream, 1), Handle::Terminal(stream, errors)],
            ..start(&set, words.join(" ").into(), host.hostname)
        };
        if tty || !more.is_empty() {
            let mut env = more;
            env.extend(start.env.iter().map(|(name, value)| (name.clone(), value.clone())));
            if tty {
                env.insert(base::lit!("TERM"), base::lit!("xterm"));
            }
            start.env = Arc::new(env);
        }
        let pid = process_table.processes.start(start, host.now);
        if is_unattended {
            process_table.processes.set_unattended(pid);
        }
        process_table.streams.push((pid, stream));
        self.step(host, &mut |_, _| {});
    }

    /// Tells the user if a command starts a standard tool that the container's image is only assumed to have.
    fn note_assumed_tool(&self, words: &[Str], stream: u32, io: ExecIo, host: &mut Host<'_>) {
        let context = &self.set.image_context;
        let Some(tool) = words.first().filter(|first| context.is_assumed_tool(first)) else {
            return;
        };

        let note = format!("orrery: the image is unknown, and is assumed to have {tool}.\n");
        host.streams.print(stream, if io.tty { 1 } else { 2 }, &note);
        host.assumed.push(unknown::assumption_of_exec(&context.container).into());
    }

    /// Writes to the stdin of a stream. Stream 0 is the main process.
    pub fn input(&mut self, stream: u32, text: &str, host: &mut Host<'_>) {
        self.step(host, &mut |processes, world| processes.input(stream, text, world));
    }

    /// Returns what a command waits to read from a stream. Stream 0 is the main process.
    pub fn question(&self, stream: u32) -> Option<Question> {
        self.process_table.as_ref()?.processes.question(stream)
    }

    /// Closes the stdin of a stream.
    pub fn close_input(&mut self, stream: u32, host: &mut Host<'_>) {
        self.step(host, &mut |processes, _| processes.close_input(stream));
    }

    /// Kills the command attached to a stream.
    pub fn kill_stream(&mut self, stream: u32, host: &mut Host<'_>) {
        let found = self
            .process_table
            .as_ref()
            .and_then(|process_table| process_table.streams.iter().find(|s| s.1 == stream));
        let Some((pid, _)) = found.copied() else { return };
        self.step(host, &mut |processes, world| {
            processes.signal(pid, "KILL", true, world);
        });
    }
}
