//! Delivers signals to a container's main process and to its servers.

use base::{Duration, Instant};
use software::server::{Server, Term};

use super::{Container, Host, Process};
use crate::process_table::{ProcessTable, server_pid};

impl Container {
    /// Sends SIGTERM. Any delayed shutdown is scheduled through `wake`.
    pub fn terminate(&mut self, host: &mut Host<'_>) {
        let term = match &self.process {
            Process::Server(server) => server.term,
            Process::Task(..) => Term::Ends(143, Duration::millis(5)),
            Process::Ending(_) | Process::Gone => return,
            Process::Script => {
                let table = self.process_table.as_deref();
                let main = table.map_or(1, |table| table.main);
                let table = table.filter(|table| table.processes.is_alone(main));
                match table
                    .and_then(|table| table.servers.iter().find(|serving| serving.pid == main))
                {
                    Some(serving) => serving.server.term,
                    None => {
                        return self.step(host, &mut |processes, world| {
                            processes.signal(main, "TERM", true, world);
                        });
                    }
                }
            }
        };

        match term {
            Term::Ends(code, after) => {
                (self.process, self.due) = (Process::Ending(code), Some(host.now + after));
            }
            Term::Drains(after) => {
                self.due = Some(host.now + after);
                if self.any_server().is_some_and(|server| !server.draining_rows.is_empty())
                    && let Some(server) = self.server_mut()
                {
                    server.begin_draining();
                }
            }
            Term::Ignores => return,
        }
        self.step(host, &mut |_, _| {});
    }

    /// Sends a signal to the container's server, as `nginx -s` does.
    pub(super) fn signal_server(&mut self, signal: &str, host: &mut Host<'_>) {
        let Some(mut table) = self.process_table.take() else { return };
        self.signal_count += 1;
        self.deliver_signal(server_pid(&table.servers), signal, &mut table, host);
        self.process_table = Some(table);
    }

    /// Delivers a signal that one of the container's processes has sent to the server `pid`.
    pub(super) fn deliver_signal(
        &mut self,
        pid: u32,
        signal: &str,
        table: &mut ProcessTable,
        host: &mut Host<'_>,
    ) {
        match signal {
            "HUP" => self.reload(pid, table, host),
            signal => self.stop_server(pid, signal, table, host.now),
        }
    }

    /// Schedules the exit of the server `pid`, unless it ignores the signal.
    fn stop_server(&mut self, pid: u32, signal: &str, table: &mut ProcessTable, now: Instant) {
        if let Some(serving) = table.servers.iter_mut().find(|serving| serving.pid == pid) {
            if let Some((code, after)) = ending(&serving.server, signal) {
                serving.ends = Some((now + after, code));
            }
        } else if let Process::Server(server) = &self.process
            && signal != "KILL"
            && let Some((code, after)) = ending(server, signal)
        {
            self.process = Process::Ending(code);
            self.due = Some(now + after);
        }
    }
}

/// Returns a server's exit code and shutdown delay for a signal, or `None` if it ignores the
/// signal.
fn ending(server: &Server, signal: &str) -> Option<(i32, Duration)> {
    match (signal, server.term) {
        ("KILL", _) => Some((137, Duration::ZERO)),
        ("TERM" | "QUIT" | "INT", Term::Ends(code, after)) => Some((code, after)),
        ("TERM" | "QUIT" | "INT", Term::Drains(after)) => Some((0, after)),
        _ => None,
    }
}
