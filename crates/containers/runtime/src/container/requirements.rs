//! Checks a server's requirements over the network, one after another: when it starts, and for a
//! program that tests its configuration.

use base::Str;
use network::Trace;
use software::net::Tool;
use software::precheck::{Checked, Precheck};
use software::server::Server;

use super::{Container, Host, Process};
use crate::process_table::{NO_COMMAND, ScheduledCall};

impl Container {
    /// Returns the server that a process runs. PID 0 is the main process.
    fn server_of(&self, pid: u32) -> Option<&Server> {
        match &self.process {
            Process::Server(server) if pid == 0 => Some(server),
            _ => {
                let mut servers = self.process_table.as_ref()?.servers.iter();
                servers.find(|running| running.pid == pid).map(|running| &*running.server)
            }
        }
    }

    /// Checks the requirement at `index`. After the last one, the server logs that it has started.
    pub(super) fn check_requirement(&mut self, pid: u32, index: usize, host: &Host<'_>) {
        let Some(server) = self.server_of(pid) else { return };
        if let Some((requirement, ip)) = server.requires.get(index).zip(host.ip) {
            let (call, tool) = (requirement.call(ip), Tool::Requires(pid, index));
            return self.plan(ScheduledCall { at: host.now, ask: NO_COMMAND, call, tool });
        }
        let at = host.now.max(self.started + server.starts_in);
        for line in server.greeting.clone() {
            self.log.line(at, line);
        }
    }

    /// Handles the result of a check. The server exits if it failed.
    pub(super) fn requirement_checked(
        &mut self,
        pid: u32,
        index: usize,
        trace: &Trace,
        host: &mut Host<'_>,
    ) {
        let requirement = self.server_of(pid).and_then(|server| server.requires.get(index));
        let Some(error) = requirement.and_then(|requirement| requirement.error(trace)) else {
            self.check_requirement(pid, index + 1, host);
            return self.step(host, &mut |_, _| {});
        };
        self.log.line(host.now, error);
        if pid == 0 {
            return self.end(host.now, 1, "");
        }
        self.step(host, &mut |processes, world| processes.stop(pid, 1, world));
    }

    /// Handles the lookup of a check's first name, for the command `ask`.
    pub(super) fn name_checked(
        &mut self,
        ask: u64,
        mut check: Box<Precheck>,
        trace: &Trace,
        host: &mut Host<'_>,
    ) {
        let error = check.names.remove(0).error(trace);
        if error.is_none()
            && let Some((name, ip)) = check.names.first().zip(host.ip)
        {
            let call = name.call(ip);
            return self.plan(ScheduledCall { at: host.now, ask, call, tool: Tool::Checks(check) });
        }

        let (out, err, status) = match (error, check.then) {
            (Some(error), _) => (Str::new(), error + "\n", 1),
            (None, Checked::Ends(prints, code)) => (prints, String::new(), code),
            (None, Checked::Signals(signal)) => {
                self.signal_server(&signal, host);
                (Str::new(), String::new(), 0)
            }
        };
        self.step(host, &mut |processes, world| {
            processes.answer(ask, &out, &err, Some(status), world)
        });
    }
}
