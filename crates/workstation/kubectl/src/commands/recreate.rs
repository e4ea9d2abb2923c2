//! Deletes objects and creates them again, for `replace --force` and `apply --force`.

use api::Json;
use base::{Duration, Instant};

use super::{Follow, Outcome, Pause, apply, delete, get};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object};
use crate::load::{self, DryRun, Loaded};
use crate::text::output::{self, Format};

const POLL_INTERVAL: Duration = Duration::millis(250);
const TIMEOUT_DEFAULT: Duration = Duration::mins(5);

/// The objects that were deleted and still have to be created.
#[derive(Clone, Debug)]
pub(super) struct Recreation {
    args: Args,
    /// The manifests, each with the UID of the deleted object.
    pending: Vec<(Loaded, String)>,
    manager: String,
    /// The word that reports success, such as `replaced`.
    result: &'static str,
    deadline: Instant,
    failures: Vec<Failure>,
}

impl Recreation {
    pub fn new(
        cx: &Cx<'_>,
        args: &Args,
        manager: &str,
        result: &'static str,
    ) -> Result<Recreation> {
        let timeout = args.duration("timeout")?.filter(|timeout| *timeout > Duration::ZERO);
        Ok(Recreation {
            args: args.clone(),
            pending: Vec::new(),
            manager: args.text("field-manager").unwrap_or(manager).into(),
            result,
            deadline: cx.now + timeout.unwrap_or(TIMEOUT_DEFAULT).min(Duration::mins(1 << 20)),
            failures: Vec::new(),
        })
    }

    /// Deletes the object of a manifest, and queues its creation. Returns whether it existed.
    pub fn delete(&mut self, cx: &mut Cx<'_>, manifest: Loaded) -> Result<bool> {
        let mut options = object([("propagationPolicy", delete::propagation(&self.args)?.into())]);
        let grace_period = self.args.int("grace-period")?.filter(|seconds| *seconds >= 0);
        if !cx.server.compat().has(compat::Change::KubectlRequests) {
            options.set("gracePeriodSeconds", grace_period.unwrap_or(0));
        } else if let Some(seconds) = grace_period {
            // `replace` has no immediate deletion.
            let seconds_min = i64::from(self.args.command == "replace");
            options.set("gracePeriodSeconds", seconds.max(seconds_min));
        }
        let response = match cx.delete(&manifest.path()?, &options) {
            Err(failure) if failure.is_not_found() => Json::Null,
            response => response?,
        };

        // An object that lingers is returned whole. For one that is gone, the UID doesn't matter.
        self.pending.push((manifest, response.text("metadata.uid").into()));
        Ok(!response.is_null())
    }

    /// Creates each object once the old one is gone, and then reports the command's failures.
    pub fn finish(mut self, cx: &mut Cx<'_>, failures: Vec<Failure>) -> Result<Outcome> {
        if self.pending.is_empty() {
            return get::end(cx, failures);
        }
        self.failures = failures;
        Ok(Outcome::Follow(Box::new(self)))
    }

    fn create(&self, cx: &mut Cx<'_>, manifest: &Loaded) -> Result<String> {
        let validation = load::validation(&self.args)?;
        let collection = manifest.collection();
        let created = apply::create(
            cx,
            &collection,
            &manifest.object,
            &self.manager,
            DryRun::No,
            validation,
        )?;
        output::changed(&Format::of(&self.args)?, &created, self.result)
    }
}

impl Follow for Recreation {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        while let Some((manifest, uid)) = self.pending.first() {
            if cx.get(&manifest.path()?).is_ok_and(|live| live.text("metadata.uid") == uid) {
                if cx.now >= self.deadline {
                    return fail("timed out waiting for the condition");
                }
                return Ok(Pause::Until(cx.now + POLL_INTERVAL));
            }

            match self.create(cx, manifest) {
                Ok(text) => cx.print(&text),
                Err(failure) => self.failures.push(failure.when("replacing", &manifest.source)),
            }
            self.pending.remove(0);
        }
        get::end(cx, std::mem::take(&mut self.failures)).map(|_| Pause::Over)
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
