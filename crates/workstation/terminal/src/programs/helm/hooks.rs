//! Runs the hooks of a release, one after another.

use api::Json;
use api::time::Time;
use helm::release::{self, Release};
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result, fail};
use kubectl::json_ext::{JsonExt, object};
use kubectl::load::Loaded;

use super::objects::{self, Goal};

/// The progress through the hooks of one event.
#[derive(Clone, Debug)]
pub struct HookRun {
    /// The event, such as `pre-install`.
    pub event: &'static str,
    /// The number of hooks that have succeeded.
    finished: usize,
    /// Whether the next one has been created.
    is_running: bool,
}

impl HookRun {
    pub fn new(event: &'static str) -> HookRun {
        HookRun { event, finished: 0, is_running: false }
    }

    /// Runs hooks until one has to be waited for, and returns what it waits for.
    pub fn advance(&mut self, cx: &mut Cx<'_>, release: &mut Release) -> Result<Option<String>> {
        let order = release.hooks_at(self.event);
        while let Some(&at) = order.get(self.finished) {
            let loaded = load(cx, release, at)?;
            if !self.is_running {
                if delete_if(cx, release, at, "before-hook-creation")?
                    && let Some(waiting) = objects::pending(cx, &loaded, Goal::Gone)?
                {
                    return Ok(Some(waiting));
                }
                let started = object([("started_at", Time::from(cx.now).to_string().into())]);
                record(release, at, started, "Running");
                self.is_running = true;
                objects::apply(cx, &loaded, None, false)?;
            }
            if let Some(waiting) = objects::pending(cx, &loaded, Goal::HookDone)? {
                return Ok(Some(waiting));
            }
            self.complete(cx, release, at, "Succeeded");
            (self.finished, self.is_running) = (self.finished + 1, false);
        }
        self.clean_up(cx, release).map(|()| None)
    }

    /// Records that the current hook failed or timed out, and returns the error to report.
    pub fn abort(&self, cx: &mut Cx<'_>, release: &mut Release, failure: Failure) -> Failure {
        if let Some(&at) =
            release.hooks_at(self.event).get(self.finished).filter(|_| self.is_running)
        {
            self.complete(cx, release, at, "Failed");
            // The hook's own failure matters more than one in cleaning up.
            let _ =
                delete_if(cx, release, at, "hook-failed").and_then(|_| self.clean_up(cx, release));
        }
        match self.event {
            "test" => failure,
            "pre-upgrade" | "post-upgrade" => {
                failure.with_prefix(&format!("{} hooks failed", self.event))
            }
            event => failure.with_prefix(&format!("failed {event}")),
        }
    }

    fn complete(&self, cx: &Cx<'_>, release: &mut Release, at: usize, phase: &str) {
        let mut run = release.0.list("hooks")[at].look("last_run").clone();
        run.set("completed_at", Time::from(cx.now).to_string());
        record(release, at, run, phase);
    }

    fn clean_up(&self, cx: &mut Cx<'_>, release: &Release) -> Result<()> {
        let order = release.hooks_at(self.event);
        let mut succeeded = order.iter().take(self.finished).rev();
        succeeded.try_for_each(|at| delete_if(cx, release, *at, "hook-succeeded").map(drop))
    }
}

/// Returns the object of the hook at a position in the release's `hooks`.
pub fn load(cx: &mut Cx<'_>, release: &Release, at: usize) -> Result<Loaded> {
    let hook = &release.0.list("hooks")[at];
    let path = hook.text("path");
    let Some(object) = release::objects(hook.text("manifest")).pop() else {
        return fail(format!("the hook in {path} has no object"));
    };

    objects::check_metadata(cx, &object).map_err(|why| {
        why.with_prefix(&format!("unable to build kubernetes object for deleting hook {path}"))
    })?;
    objects::resolve(cx, object)
}

fn record(release: &mut Release, at: usize, mut run: Json, phase: &str) {
    run.set("phase", phase);
    if let Some(hooks) = release.0.entry("hooks").as_array_mut() {
        hooks[at].set("last_run", run);
    }
}

/// Deletes a hook's object if the hook has this deletion policy, and returns whether it has.
fn delete_if(cx: &mut Cx<'_>, release: &Release, at: usize, policy: &str) -> Result<bool> {
    let hook = &release.0.list("hooks")[at];
    let applies = match hook.list("delete_policies") {
        // Deleting a CRD would delete all of its objects.
        _ if hook.text("kind") == "CustomResourceDefinition" => false,
        [] => policy == "before-hook-creation",
        policies => policies.contains(&policy.into()),
    };
    if applies {
        let loaded = load(cx, release, at)?;
        objects::delete(cx, &loaded)?;
    }
    Ok(applies)
}
