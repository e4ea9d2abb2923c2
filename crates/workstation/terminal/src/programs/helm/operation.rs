//! Runs `install`, `upgrade`, `rollback`, `uninstall` and `test` as a queue of steps, each of which
//! may wait for the cluster.

mod plan;

use api::time::Time;
use base::{Duration, Instant};
use helm::release::Release;
use kubectl::commands::{Follow, Pause};
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result};
use kubectl::flags::Args;
use kubectl::json_ext::{JsonExt, put};

use super::hooks::{self, HookRun};
use super::objects::{self, Goal};
use super::{Outcome, as_helm_error, plain, prepare, releases, stand_ins, storage};

const POLL_INTERVAL: Duration = Duration::millis(500);
const TIMEOUT_DEFAULT: Duration = Duration::mins(5);

/// What is done to a release.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    Install,
    Upgrade,
    Rollback,
    Uninstall,
    Test,
}

#[derive(Clone, Debug)]
enum Step {
    /// Reads the release's history, and queues the other steps.
    Plan,
    InstallCrds,
    /// Renders the chart, and stores the new revision as pending.
    Render,
    Hooks(HookRun),
    /// Applies the new objects, and deletes those that only the previous revision has.
    Apply,
    Delete,
    Wait,
    /// Stores and prints the result.
    Finish,
}

/// A running command that changes or tests a release.
#[derive(Clone, Debug)]
pub struct Operation {
    action: Action,
    args: Args,
    /// The steps that are left, last one first.
    steps: Vec<Step>,
    /// The stored revisions before this operation, oldest first.
    history: Vec<Release>,
    /// The revision that is being worked on, once it has been stored.
    release: Option<Release>,
    timeout: Duration,
    /// When the current step times out.
    deadline: Option<Instant>,
    /// The error of the change that `--rollback-on-failure` is undoing.
    undone: Option<String>,
    /// What precedes the message of an error.
    prefix: &'static str,
}

impl Operation {
    pub fn start(action: Action, args: &Args) -> Result<Outcome> {
        Ok(Outcome::Follow(Box::new(Operation {
            action,
            args: args.clone(),
            steps: vec![Step::Plan],
            history: Vec::new(),
            release: None,
            timeout: args
                .duration("timeout")?
                .unwrap_or(TIMEOUT_DEFAULT)
                .min(Duration::mins(1 << 20)),
            deadline: None,
            undone: None,
            prefix: ["INSTALLATION FAILED: ", "UPGRADE FAILED: ", "", "", ""][action as usize],
        })))
    }

    fn undoes_failure(&self) -> bool {
        self.args.is("rollback-on-failure") || self.args.is("atomic")
    }

    /// Runs a step. Returns what it waits for, if it has to be run again later.
    fn run(&mut self, cx: &mut Cx<'_>, step: &mut Step) -> Result<Option<String>> {
        match (step, self.release.as_mut()) {
            (Step::Plan, _) => self.plan(cx)?,
            (Step::InstallCrds, _) => return prepare::install_crds(cx, &self.args),
            (Step::Render, _) => self.render(cx)?,
            (_, None) => {}
            (Step::Hooks(run), Some(release)) => return run.advance(cx, release),
            (Step::Apply, Some(release)) => {
                let previous = plan::replaced(&self.history, self.action);
                apply(cx, release, previous, self.args.is("force-conflicts"))?;
                stand_ins::record_assumptions(cx, release)?;
            }
            (Step::Delete, Some(release)) => delete(cx, release)?,
            (Step::Wait, Some(release)) => {
                let goal = match self.action {
                    Action::Uninstall => Goal::Gone,
                    _ if self.args.is("wait-for-jobs") => Goal::JobsComplete,
                    _ => Goal::Ready,
                };
                for loaded in objects::of_release(cx, release) {
                    let stays = goal == Goal::Gone && objects::is_kept(&loaded.object);
                    if !stays && let Some(waiting) = objects::pending(cx, &loaded, goal)? {
                        return Ok(Some(waiting));
                    }
                }
            }
            (Step::Finish, Some(_)) => self.finish(cx)?,
        }
        Ok(None)
    }

    fn finish(&mut self, cx: &mut Cx<'_>) -> Result<()> {
        let Some(mut release) = self.release.take() else { return Ok(()) };
        let name = release.name().to_string();
        let report = match self.action {
            Action::Test => return self.report_tests(cx, &release),
            Action::Uninstall if self.args.is("keep-history") => {
                release.set_status("uninstalled", "Uninstallation complete");
                put(&mut release.0, "info.deleted", Time::from(cx.now).to_string());
                storage::update(cx, &release).map(|()| format!("release {name:?} uninstalled\n"))?
            }
            Action::Uninstall => {
                self.history.iter().try_for_each(|revision| storage::delete(cx, revision))?;
                format!("release {name:?} uninstalled\n")
            }
            _ => self.mark_deployed(cx, release)?,
        };
        if let Some(why) = self.undone.take() {
            let result =
                if self.action == Action::Rollback { "rolled back" } else { "uninstalled" };
            return Err(plain(format!(
                "release {name} failed, and has been {result} due to rollback-on-failure being set: {why}"
            )));
        }
        cx.print(&report);
        if self.action == Action::Uninstall && self.args.words.len() > 1 {
            self.args.words.remove(0);
            self.steps.push(Step::Plan);
        }
        Ok(())
    }

    /// Makes a revision the deployed one, and returns the text to print.
    fn mark_deployed(&mut self, cx: &mut Cx<'_>, mut release: Release) -> Result<String> {
        let (description, greeting) = match self.action {
            Action::Install => ("Install complete", String::new()),
            Action::Rollback => ("", "Rollback was a success! Happy Helming!\n".into()),
            _ => (
                "Upgrade complete",
                format!("Release {:?} has been upgraded. Happy Helming!\n", release.name()),
            ),
        };
        let custom_description = self.args.text("description").filter(|_| self.undone.is_none());
        release.set_status("deployed", custom_description.unwrap_or(description));
        for old in self.history.iter_mut().filter(|old| old.status() == "deployed") {
            old.set_status("superseded", "");
            storage::update(cx, old)?;
        }
        storage::update(cx, &release)?;

        self.hide_notes(&mut release);
        Ok(match super::structured(&self.args, &release.0)? {
            _ if self.action == Action::Rollback => greeting,
            Some(text) => text,
            None => greeting + &releases::describe(&release, self.args.is("debug"), ""),
        })
    }

    /// Removes the notes from a release that is about to be printed, if `--hide-notes` is set.
    fn hide_notes(&self, release: &mut Release) {
        if self.args.is("hide-notes") && !self.args.has("output") {
            release.0.entry("info").remove("notes");
        }
    }

    /// Implements `--cleanup-on-fail`: deletes the objects that only the failed revision has.
    fn delete_new_objects(&self, cx: &mut Cx<'_>, release: &Release) -> Result<()> {
        let Some(previous) = plan::replaced(&self.history, self.action) else { return Ok(()) };
        let old_objects = objects::of_release(cx, previous);

        for new in objects::of_release(cx, release) {
            if !old_objects.iter().any(|old| objects::is_same(old, &new)) {
                objects::delete(cx, &new)?;
            }
        }
        Ok(())
    }

    fn report_tests(&self, cx: &mut Cx<'_>, release: &Release) -> Result<()> {
        storage::update(cx, release)?;
        cx.print(&releases::summary(release, ""));
        for at in release.hooks_at("test").into_iter().filter(|_| self.args.is("logs")) {
            let pod = hooks::load(cx, release, at)?;
            if let Ok(log) = cx.raw(&format!("{}/log", pod.path()?)) {
                cx.print(&format!("\nPOD LOGS: {}\n{log}\n", pod.name));
            }
        }
        Ok(())
    }

    /// Records a failure. Returns it, unless steps were queued that undo the change first.
    fn failed(&mut self, cx: &mut Cx<'_>, step: &Step, mut failure: Failure) -> Result<()> {
        self.steps.clear();
        let Some(mut release) = self.release.take() else { return Err(failure) };
        if let Step::Hooks(run) = step {
            failure = run.abort(cx, &mut release, failure);
        }
        let (name, why) = (release.name().to_string(), failure.message());
        let (noun, undo) = match self.action {
            Action::Test => return self.report_tests(cx, &release).and(Err(failure)),
            Action::Uninstall => return Err(failure),
            Action::Install => ("Release", Action::Uninstall),
            Action::Upgrade => ("Upgrade", Action::Rollback),
            Action::Rollback => ("Rollback", Action::Rollback),
        };
        release.set_status("failed", &format!("{noun} {name:?} failed: {why}"));
        storage::update(cx, &release)?;
        if self.args.is("cleanup-on-fail") {
            self.delete_new_objects(cx, &release)?;
        }

        let good =
            self.history.iter().rfind(|old| matches!(old.status(), "deployed" | "superseded"));
        if !self.undoes_failure() || undo == self.action {
            return Err(failure);
        }
        if undo == Action::Rollback && good.is_none() {
            return Err(failure.reworded(format!(
                "unable to find a previously successful release when attempting to rollback. \
                 original upgrade error: {why}"
            )));
        }
        self.undone = Some(why.to_string());
        self.args.words = vec![name, good.map_or(0, Release::revision).to_string()];
        (self.action, self.steps) = (undo, vec![Step::Plan]);
        Ok(())
    }

    /// Words the error that ends the command. If undoing a change failed too, it has both errors.
    fn final_error(&self, failure: Failure) -> Failure {
        let (undoing, change) = match self.action {
            Action::Rollback => ("rolling back", "upgrade"),
            _ => ("uninstalling", "install"),
        };
        let original = self.undone.as_ref().map(|why| {
            format!(
                "an error occurred while {undoing} the release. original {change} error: {why}: "
            )
        });

        let message =
            format!("{}{}{}", self.prefix, original.unwrap_or_default(), failure.message());
        as_helm_error(failure.reworded(message))
    }
}

impl Follow for Operation {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        while let Some(mut step) = self.steps.pop() {
            let deadline = self.deadline.take().unwrap_or(cx.now + self.timeout);
            let failure = match self.run(cx, &mut step) {
                Ok(None) => continue,
                Ok(Some(_)) if cx.now < deadline => {
                    self.steps.push(step);
                    self.deadline = Some(deadline);
                    return Ok(Pause::Until(deadline.min(cx.now + POLL_INTERVAL)));
                }
                Ok(Some(waiting)) => plain(format!("{waiting}\ncontext deadline exceeded")),
                Err(failure) => failure,
            };
            self.failed(cx, &step, failure).map_err(|why| self.final_error(why))?;
        }
        Ok(Pause::Over)
    }

    /// After Ctrl-C, marks a pending revision as failed so that it doesn't block the next command.
    fn close(&mut self, cx: &mut Cx<'_>) {
        if let Some(mut release) =
            self.release.take().filter(|current| current.status().starts_with("pending"))
        {
            release.set_status(
                "failed",
                &format!("Release {:?} failed: context canceled", release.name()),
            );
            // The command is ending, so there is nowhere to report an error.
            let _ = storage::update(cx, &release);
        }
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}

fn apply(
    cx: &mut Cx<'_>,
    release: &Release,
    previous: Option<&Release>,
    forces: bool,
) -> Result<()> {
    let mut applied = Vec::new();
    for object in release.objects() {
        let loaded = objects::resolve(cx, object)?;
        objects::apply(cx, &loaded, Some(release), forces)?;
        applied.push(loaded);
    }
    for old in previous.map(|previous| objects::of_release(cx, previous)).unwrap_or_default() {
        if !applied.iter().any(|new| objects::is_same(new, &old))
            && objects::live(cx, &old)?.is_some_and(|live| !objects::is_kept(&live))
        {
            objects::delete(cx, &old)?;
        }
    }
    Ok(())
}

fn delete(cx: &mut Cx<'_>, release: &mut Release) -> Result<()> {
    release.set_status("uninstalling", "Deletion in progress (or silently failed)");
    storage::update(cx, release)?;
    let mut kept = String::new();
    for loaded in objects::of_release(cx, release).iter().rev() {
        match objects::is_kept(&loaded.object) {
            true => kept += &format!("[{}] {}\n", loaded.object.text("kind"), loaded.name),
            false => objects::delete(cx, loaded)?,
        }
    }
    if !kept.is_empty() {
        cx.print(&format!("These resources were kept due to the resource policy:\n{kept}\n"));
    }
    Ok(())
}
