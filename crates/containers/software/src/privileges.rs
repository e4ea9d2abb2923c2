//! Checks what a server does as root against the capabilities of its container.
//!
//! Known deviations:
//! - The steps change no owner. A server that has switched to its own user can use all of its data.

use api::evidence::Detail;
use base::Str;
use images::RootStep;
use shell::files::{Capability, Files, User};

use crate::invocation::Line;
use crate::server::Server;

impl Server {
    /// Keeps the privileged steps that a command line leads to, and expands their paths.
    pub(crate) fn select_root_steps(&mut self, line: &Line<'_>) {
        let stays_root = self.processes.as_ref().is_some_and(|titles| titles.worker_user == "root");
        let is_taken =
            |step: &&RootStep| !stays_root && (line.uses_entrypoint || !step.is_in_entrypoint);
        let is_final = |path: &Str| path.starts_with('/') && !path.contains("{{");
        let is_unchanged =
            |step: &RootStep| is_taken(&step) && step.new_volume.iter().all(is_final);
        if self.root_steps.iter().all(is_unchanged) {
            return;
        }

        let expand = |step: &RootStep| RootStep {
            new_volume: step
                .new_volume
                .as_ref()
                .map(|path| shell::files::join(line.folder, &line.fill(path, 0)).into()),
            ..step.clone()
        };
        self.root_steps = self.root_steps.iter().filter(is_taken).map(expand).collect();
    }

    /// Returns whether one of the server's privileged steps needs a capability.
    pub fn needs(&self, capability: Capability) -> bool {
        self.root_steps.iter().any(|step| step.needs.contains(&capability))
    }

    /// Returns the names of the capabilities without which the server has no workers, if it lacks any.
    pub fn capabilities_for_workers(&self, user: &User) -> Option<Str> {
        let steps = self.root_steps.iter().filter(|step| step.hangs && is_refused(step, user));
        let steps: Vec<&RootStep> = steps.collect();
        (!steps.is_empty()).then(|| missing_names(&steps, user))
    }

    /// Takes the privileged steps. Returns the error that the server exits with, and records its cause.
    pub(crate) fn take_root_steps(&mut self, files: &Files<'_>) -> Result<(), String> {
        if self.root_steps.iter().any(|step| is_refused(step, files.user)) {
            return self.fail_root_step(files);
        }
        Ok(())
    }

    #[cold]
    fn fail_root_step(&mut self, files: &Files<'_>) -> Result<(), String> {
        let fails = |step: &&RootStep| {
            is_refused(step, files.user)
                && step.new_volume.as_ref().is_none_or(|path| is_new_volume(path, files))
        };
        let failing: Vec<&RootStep> = self.root_steps.iter().filter(fails).collect();
        let Some(first) = failing.first() else { return Ok(()) };

        let error = first.error.replace("{{dir}}", first.new_volume.as_deref().unwrap_or_default());
        if first.hangs {
            self.hangs = true;
            self.greeting.extend(error.lines().map(Str::from));
            return Ok(());
        }

        files.set_failure(Some(Detail::MissingCapabilities(missing_names(&failing, files.user))));
        Err(error)
    }

    /// Returns the user whose permissions apply to the server's data, if `starter` has started it.
    pub(crate) fn data_user<'u>(&self, starter: &'u User) -> &'u User {
        if starter.uid == 0 && self.needs(Capability::Setuid) { User::ROOT } else { starter }
    }
}

fn is_refused(step: &RootStep, user: &User) -> bool {
    user.uid == 0 && step.needs.iter().any(|capability| !user.has(*capability))
}

fn missing_names(steps: &[&RootStep], user: &User) -> Str {
    let missing = Capability::DEFAULT.into_iter().filter(|capability| {
        !user.has(*capability) && steps.iter().any(|step| step.needs.contains(capability))
    });
    missing.map(Capability::name).collect::<Vec<_>>().join(", ").into()
}

/// Returns whether a directory is on a volume, and no earlier start has given it to the server's user.
fn is_new_volume(path: &str, files: &Files<'_>) -> bool {
    files.mounted(path).is_some()
        && files.node(path).is_none_or(|node| node.uid == 0)
        && files.list(path).iter().all(|name| name == "lost+found")
}
