//! The start of an operation: checks that it can run, and creates the new revision.

use api::Json;
use api::time::Time;
use helm::release::Release;
use kubectl::cx::Cx;
use kubectl::failure::{Result, fail};
use kubectl::json_ext::{JsonExt, object, put};

use super::{Action, Operation, Step};
use crate::programs::helm::hooks::HookRun;
use crate::programs::helm::{charts, objects, plain, prepare, releases, storage, structured, word};

/// The number of revisions that are kept by default.
const HISTORY_MAX: i64 = 10;

/// Returns the revision whose objects an action replaces.
pub fn replaced(history: &[Release], action: Action) -> Option<&Release> {
    match action {
        Action::Upgrade => {
            history.iter().rfind(|old| old.status() == "deployed").or(history.last())
        }
        Action::Rollback => history.last(),
        _ => None,
    }
}

impl Operation {
    fn is_dry_run(&self) -> bool {
        self.args.text("dry-run").is_some_and(|mode| !matches!(mode, "none" | "false"))
    }

    pub(super) fn plan(&mut self, cx: &mut Cx<'_>) -> Result<()> {
        if self.action == Action::Install {
            self.choose_name(cx)?;
        }

        let name = word(&self.args, 0).to_string();
        self.history = storage::history(cx, &name)?;
        let last = self.history.last().cloned();
        let status = last.as_ref().map_or("", Release::status);
        let is_absent = matches!(status, "" | "uninstalled");

        if self.action == Action::Upgrade && is_absent && self.args.is("install") {
            if !self.args.has("output") {
                cx.print(&format!("Release {name:?} does not exist. Installing it now.\n"));
            }
            self.action = Action::Install;
            self.prefix = "";
        }

        let replaces = self.args.is("replace") || self.args.is("install");
        match (self.action, status) {
            (Action::Install, "") => {}
            (Action::Install, "uninstalled" | "failed") if replaces => {}
            (Action::Install, _) => {
                return fail("release name check failed: cannot reuse a name that is still in use");
            }
            (Action::Upgrade, _) if is_absent => {
                return fail(format!("{name:?} has no deployed releases"));
            }
            (Action::Upgrade, _) if status.starts_with("pending") => {
                return fail("another operation (install/upgrade/rollback) is in progress");
            }
            (Action::Upgrade, _) => {}
            (Action::Uninstall, "") if self.args.is("ignore-not-found") => return Ok(()),
            (Action::Uninstall, "") => {
                return fail(format!("uninstall: Release not loaded: {name}: release: not found"));
            }
            (_, "") => return fail("release: not found"),
            (Action::Uninstall, _) if self.is_dry_run() => {
                cx.print(&format!("release {name:?} uninstalled\n"));
                return Ok(());
            }
            (Action::Rollback, _) => self.roll_back(cx)?,
            (Action::Uninstall | Action::Test, _) => self.release = last.clone(),
        }

        self.queue_steps(is_absent);
        Ok(())
    }

    fn queue_steps(&mut self, is_absent: bool) {
        let hooks = |event| (!self.args.is("no-hooks")).then(|| Step::Hooks(HookRun::new(event)));
        let waits =
            self.args.text("wait").is_some_and(|mode| !matches!(mode, "false" | "hookOnly"));
        let wait = (waits || self.undoes_failure()).then_some(Step::Wait);
        let (render, apply) = (Some(Step::Render), Some(Step::Apply));
        let crds = (!self.args.is("skip-crds") && !self.is_dry_run()).then_some(Step::InstallCrds);
        let steps = match self.action {
            Action::Install => {
                vec![crds, render, hooks("pre-install"), apply, wait, hooks("post-install")]
            }
            Action::Upgrade => {
                vec![render, hooks("pre-upgrade"), apply, wait, hooks("post-upgrade")]
            }
            Action::Rollback => vec![hooks("pre-rollback"), apply, wait, hooks("post-rollback")],
            // Only the history is left of a release that was uninstalled with `--keep-history`.
            Action::Uninstall if is_absent => Vec::new(),
            Action::Uninstall => {
                vec![hooks("pre-delete"), Some(Step::Delete), wait, hooks("post-delete")]
            }
            Action::Test => vec![hooks("test")],
        };
        self.steps = steps.into_iter().flatten().chain([Step::Finish]).rev().collect();
    }

    /// Makes sure that the arguments start with a valid release name.
    fn choose_name(&mut self, cx: &mut Cx<'_>) -> Result<()> {
        match (self.args.words.len(), self.args.is("generate-name")) {
            (1, false) => return fail("must either provide a name or specify --generate-name"),
            (1, true) => {
                let chart = charts::load(cx, &self.args, prepare::chart_argument(&self.args))?;
                self.args.words.insert(0, format!("{}-{}", chart.name(), cx.now.unix_seconds()));
            }
            (_, true) => return fail("cannot set --generate-name and also specify a name"),
            _ => {}
        }
        helm::check_release_name(word(&self.args, 0)).map_err(plain)
    }

    fn next_revision(&self) -> i64 {
        self.history.last().map_or(0, Release::revision).saturating_add(1)
    }

    pub(super) fn render(&mut self, cx: &mut Cx<'_>) -> Result<()> {
        let current = replaced(&self.history, self.action);
        let identity = (word(&self.args, 0), self.next_revision());
        let mut release = prepare::release(cx, &self.args, identity, current)?;
        match self.action {
            Action::Install => release.set_status("pending-install", "Initial install underway"),
            _ => release.set_status("pending-upgrade", "Preparing upgrade"),
        }
        if self.args.is("create-namespace") && !self.is_dry_run() {
            let metadata = object([("name", release.namespace().into())]);
            let manifest =
                [("apiVersion", "v1".into()), ("kind", "Namespace".into()), ("metadata", metadata)];
            let namespace = objects::resolve(cx, object(manifest))?;
            if objects::live(cx, &namespace)?.is_none() {
                objects::apply(cx, &namespace, None, false)?;
            }
        }
        self.store(cx, release)
    }

    /// Copies an earlier revision as the next one.
    fn roll_back(&mut self, cx: &mut Cx<'_>) -> Result<()> {
        let revision = match word(&self.args, 1) {
            "" | "0" => self.next_revision() - 2,
            text => text
                .parse()
                .map_err(|_| plain(format!("could not convert revision to a number: {text:?}")))?,
        };
        let Some(mut release) = self.history.iter().find(|old| old.revision() == revision).cloned()
        else {
            return fail(format!("release has no {revision} version"));
        };
        release.0.set("version", self.next_revision());
        release.0.entry("info").remove("deleted");
        release.set_status("pending-rollback", &format!("Rollback to {revision}"));
        self.store(cx, release)
    }

    /// Stores a new revision and drops the oldest ones. A dry run prints it instead.
    fn store(&mut self, cx: &mut Cx<'_>, mut release: Release) -> Result<()> {
        let now = Json::from(Time::from(cx.now).to_string());
        let first = replaced(&self.history, self.action)
            .map_or(&now, |old| old.0.look("info.first_deployed"));
        put(&mut release.0, "info.first_deployed", first.clone());
        put(&mut release.0, "info.last_deployed", now);
        if self.is_dry_run() {
            release.0.entry("info").set("description", "Dry run complete");
            self.hide_notes(&mut release);
            let text = structured(&self.args, &release.0)?;
            cx.print(&text.unwrap_or_else(|| releases::describe(&release, true, "")));
            return Ok(());
        }
        storage::create(cx, &release)?;
        self.release = Some(release);
        let kept = self.args.int("history-max")?.unwrap_or(HISTORY_MAX);
        while kept > 0 && self.history.len() as i64 >= kept.max(2) {
            let oldest =
                self.history.iter().position(|old| old.status() != "deployed").unwrap_or(0);
            storage::delete(cx, &self.history.remove(oldest))?;
        }
        Ok(())
    }
}
