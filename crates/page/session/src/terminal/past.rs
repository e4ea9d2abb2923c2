//! Tries a command on a throwaway copy of the past, to find out whether it only reads.

use api::wire::Trigger;
use base::Duration;
use cluster::{Cluster, Command as Input};
use protocol::Command;

use super::TerminalContext;

/// How much virtual time a read-only command may take in a historical view.
const TRIAL_MAX: Duration = Duration::secs(5);

impl TerminalContext<'_> {
    /// Runs a command while the past is displayed, and returns true if it has changed nothing.
    /// Otherwise, its output is withdrawn, and the caller must run it again on a new branch.
    pub fn try_read_only(&mut self, command: &Command) -> bool {
        if matches!(command, Command::Fault(_)) {
            return false;
        }

        let displayed = self.run.cluster().clone();
        let message_count = self.out.message_count();
        self.run.end_early_commands();
        let before = self.run.cluster().clone();
        self.run.finish_instant();
        self.execute(command.clone());
        self.run_to_exit(&before);

        let trial = std::mem::replace(self.run.cluster_mut(), displayed);
        self.terminals.running_on_copy.clear();
        self.out.request_refresh();

        // A line can also change a file or a shell variable.
        let is_line = matches!(super::input(command), Some(Input::Terminal(_)));
        let has_changed =
            has_written(&trial, &before) || (is_line && trial.has_local_changes(before));
        if has_changed {
            self.out.truncate(message_count);
        }
        !has_changed
    }

    /// Runs the copy until its commands exit, and sends their output.
    fn run_to_exit(&mut self, before: &Cluster) {
        let until = before.now() + TRIAL_MAX;
        while !self.running().is_empty() && self.run.cluster_mut().step_before(until) {
            self.route_output();
        }

        // Interrupt commands such as watches, which would never exit while the clock is paused.
        for session in self.terminals.running_on_copy.keys() {
            self.run.cluster_mut().command(Input::Interrupt(*session));
        }
        self.route_output();
    }
}

/// Returns whether the commands since `before` have written to the API server or to etcd.
fn has_written(trial: &Cluster, before: &Cluster) -> bool {
    let revision = before.server().revision();
    let number = before.log().len() as u32 + 1;
    let mut writes = trial.server().writes().take_while(|write| write.revision > revision);

    // Drafts that the command needs come before it in the log.
    writes.any(|write| matches!(write.cause.trigger, Trigger::Command(at) if at >= number))
        || trial.etcdctl_writes() > before.etcdctl_writes()
}
