//! Runs a command in the cluster's terminal and collects its output.

use cluster::report::Report;
use cluster::{Cluster, Command};

/// A running terminal command, and all terminal output since it started.
pub struct RunningCommand {
    number: usize,
    /// The output so far.
    pub text: String,
    /// The part of `text` that this command printed, without that of others that still run.
    pub own_text: String,
    /// What the command has reported so far.
    pub reports: Vec<Report>,
}

impl RunningCommand {
    /// Starts a terminal command or a manifest apply.
    pub fn start(cluster: &mut Cluster, command: Command) -> RunningCommand {
        let number = cluster.sessions();
        cluster.command(command);
        RunningCommand { number, text: String::new(), own_text: String::new(), reports: Vec::new() }
    }

    /// Collects new output. Returns the exit code once the command has finished.
    pub fn poll(&mut self, cluster: &mut Cluster) -> Option<i32> {
        let mut code = None;
        for output in cluster.take_printed() {
            self.text.push_str(&output.text);
            if output.session == self.number {
                self.own_text.push_str(&output.text);
                self.reports.extend(output.reports);
                code = output.done.or(code);
            }
        }
        code
    }
}
