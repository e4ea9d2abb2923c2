//! Graceful termination of containers and Pods: `preStop` hooks, signals, grace periods and the
//! final status.

use base::{Duration, Str};

use crate::exec::Purpose;
use crate::kubelet::Kubelet;
use crate::start::Hook;
use crate::timers::Timer;
use crate::worker::{Job, Stage};

/// The minimum time between SIGTERM and SIGKILL.
const GRACE_MIN: Duration = Duration::secs(2);

impl Kubelet {
    /// Starts terminating a Pod.
    pub(crate) fn terminate(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.stage != Stage::Syncing {
            return;
        }
        worker.stage = Stage::Terminating;
        worker.job = Job::Idle;
        worker.serial += 1;
        worker.queue.clear();
        worker.planned = None;
        let grace = worker.grace;
        self.observe_units(uid);
        self.decide_status(uid);
        let worker = &self.agent.workers[uid];
        let (inits, count) = (worker.inits(), worker.units.len());
        let first: Vec<usize> =
            (0..count).filter(|i| *i >= inits || !worker.is_sidecar(*i)).collect();
        for index in first {
            self.stop_for_termination(uid, index, grace);
        }
        self.check_stopped(uid);
    }

    fn stop_for_termination(&mut self, uid: &Str, index: usize, grace: i64) {
        let runs = self.machine.container(uid, index).is_some_and(|c| c.running());
        if runs && self.agent.workers[uid].units[index].stopping.is_none() {
            let name = self.agent.workers[uid].spec(index).name.clone();
            self.stop_unit(uid, index, grace, format!("Stopping container {name}").into());
        }
    }

    /// Stops a container: runs the `preStop` hook, sends SIGTERM, and sends SIGKILL after the grace
    /// period.
    pub(crate) fn stop_unit(&mut self, uid: &Str, index: usize, grace: i64, text: Str) {
        let now = self.now;
        self.pod_event(uid, Some(index), "Normal", "Killing", text);
        let grace = Duration::secs(grace.max(0));
        let spec = self.agent.workers[uid].spec(index);
        let hook = spec.lifecycle.as_ref().and_then(|lifecycle| lifecycle.pre_stop.clone());
        let hook = hook.filter(|_| grace > Duration::ZERO);
        let hook = hook.map(|hook| self.run_hook(uid, index, &hook, Purpose::PreStop));
        let time = match hook {
            None => Duration::ZERO,
            Some(Hook::Takes(time)) => time.min(grace),
            Some(Hook::Failed(_)) => {
                self.hook_failed(uid, index, "FailedPreStopHook", "PreStopHook failed");
                Duration::ZERO
            }
            Some(Hook::Runs(stream)) => {
                let Some(worker) = self.agent.workers.get_mut(uid) else { return };
                worker.units[index].hook = Some(Box::new((stream, now + grace)));
                grace
            }
        };
        self.set_end(uid, index, time, grace);
        if time > Duration::ZERO {
            self.later(time, Timer::Signal(uid.clone(), index));
        } else {
            self.signal(uid, index);
        }
    }

    /// Schedules SIGKILL for the end of the grace period, but at least [`GRACE_MIN`] after the
    /// hook.
    fn set_end(&mut self, uid: &Str, index: usize, hook: Duration, grace: Duration) {
        let left = Duration((grace - hook).0.max(GRACE_MIN.0));
        let end = self.now + hook + left;
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.units[index].stopping = Some(end);
        self.agent.timers.schedule(end, Timer::Kill(uid.clone(), index));
    }

    /// Handles the completion of a `preStop` hook and sends SIGTERM.
    pub(crate) fn pre_stop_ended(&mut self, uid: &Str, index: usize, status: i32) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let Some((_, until)) = worker.units[index].hook.take().map(|hook| *hook) else { return };
        let runs = self.machine.container(uid, index).is_some_and(|container| container.running());
        if !runs {
            return;
        }
        if status != 0 {
            self.hook_failed(uid, index, "FailedPreStopHook", "PreStopHook failed");
        }
        let left = until.since(self.now);
        self.set_end(uid, index, Duration::ZERO, left);
        self.machine.terminate(uid, index, self.now);
    }

    /// Sends SIGTERM, aborting any `preStop` command that is still running.
    pub(crate) fn signal(&mut self, uid: &Str, index: usize) {
        let unit = self.agent.workers.get_mut(uid).and_then(|worker| worker.units.get_mut(index));
        if let Some((Some(stream), _)) = unit.and_then(|unit| unit.hook.take()).map(|hook| *hook) {
            self.abort_exec(stream);
        }
        let stops =
            |w: &crate::worker::Worker| w.units.get(index).is_some_and(|u| u.stopping.is_some());
        if self.agent.workers.get(uid).is_some_and(stops) {
            self.machine.terminate(uid, index, self.now);
        }
    }

    /// Sends SIGKILL if the grace period has expired.
    pub(crate) fn kill_due(&mut self, uid: &Str, index: usize) {
        let now = self.now;
        let due = |w: &crate::worker::Worker| {
            w.units.get(index).is_some_and(|unit| unit.stopping.is_some_and(|at| at <= now))
        };
        if self.agent.workers.get(uid).is_some_and(due) {
            self.machine.kill(uid, index, now, 137, "");
        }
    }

    /// Reschedules SIGKILL after the grace period was shortened.
    pub(crate) fn shorten_grace_period(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let end = self.now + Duration(Duration::secs(worker.grace).0.max(GRACE_MIN.0));
        for (index, unit) in worker.units.iter_mut().enumerate() {
            if unit.stopping.is_some_and(|at| at > end) {
                unit.stopping = Some(end);
                self.agent.timers.schedule(end, Timer::Kill(uid.clone(), index));
            }
        }
    }

    /// Continues terminating a Pod once its app containers have stopped: sidecars next, then the
    /// sandbox.
    pub(crate) fn check_stopped(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if worker.stage != Stage::Terminating {
            return;
        }
        let runs = |index: &usize| self.machine.container(uid, *index).is_some_and(|c| c.running());
        let count = worker.units.len();
        if (0..count).any(|index| runs(&index) && !worker.is_sidecar(index)) {
            return;
        }
        // Sidecars stop one at a time, in reverse order.
        if let Some(index) = (0..worker.inits()).rev().find(runs) {
            let grace = worker.grace;
            return self.stop_for_termination(uid, index, grace);
        }
        self.machine.stop_sandbox(uid, self.now);
        let tick = self.tick_after(self.now);
        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.stage = Stage::Stopped;
        }
        self.agent.timers.schedule(tick, Timer::Final(uid.clone()));
    }

    /// Computes the final status of a Pod whose containers have all stopped.
    pub(crate) fn finish(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.stage != Stage::Stopped {
            return;
        }
        worker.stage = Stage::Finished;
        self.release_resources(uid);
        self.use_changed(uid);
        self.observe_units(uid);
        self.decide_status(uid);
        let worker = &self.agent.workers[uid];
        if worker.gone {
            return self.forget(uid);
        }
        self.delete_when_written(uid);
    }
}
