//! Lets a server read its configuration again on SIGHUP.
//!
//! Known deviations:
//! - The server doesn't look up the names in its new configuration. `nginx -s reload` does that before
//!   it sends the signal, so only `kill -HUP` loads a configuration whose upstream doesn't resolve.

use std::sync::Arc;

use shell::files::Files;
use software::invocation::{ProcessEnv, ProgramAction};
use software::server::Server;

use super::{Container, Host, Process};
use crate::process_table::{FileTree, ProcessTable};
use crate::rootfs::RootFs;

impl Container {
    /// Reloads the server of process `pid`. If the new configuration is invalid, it logs the error
    /// and keeps the old one.
    pub(super) fn reload(&mut self, pid: u32, table: &mut ProcessTable, host: &mut Host<'_>) {
        let running = table.servers.iter_mut().find(|running| running.pid == pid);
        let server = match (running, &mut self.process) {
            (Some(running), _) => &mut *running.server,
            (None, Process::Server(server)) => Arc::make_mut(server),
            (None, _) => return,
        };

        let set = &*self.set;
        let rootfs = RootFs::new(set, host.hostname, host.now, "");
        let mut files = Files {
            mounts: &set.mounts,
            volumes: host.volumes,
            below: &rootfs,
            user: &set.user,
            read_only: set.read_only,
            ..Files::of(&mut self.files, host.now)
        };
        let tree = FileTree(&files);
        let process_env = ProcessEnv::new(&set.env, host.hostname, &tree);
        let action = set.image_context.command(&server.reload_command, None, true, &process_env);
        host.assumed.extend(process_env.into_assumptions());

        match action {
            Some(ProgramAction::Serves(mut new)) => match new.open_files(&mut files, &[]) {
                // Injected faults outlast a reload.
                Ok(()) => {
                    let Server { errors_per_mille, hangs, starts_in, work, .. } = *server;
                    *server = Server { errors_per_mille, hangs, starts_in, work, ..*new };
                    self.reloaded = Some(host.now);
                }
                Err(error) => self.log.line(host.now, error),
            },
            Some(ProgramAction::Fails(error)) => self.log.line(host.now, error),
            _ => {}
        }
    }
}
