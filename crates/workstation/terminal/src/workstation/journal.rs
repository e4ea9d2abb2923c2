//! Lets a step of kubectl, Helm or curl wait for guest code.
//!
//! A step is synchronous, and can make many requests. When one of them has to wait, the command is
//! rolled back to the start of the step, and later runs it again. The journal then supplies the results
//! of what the step has already done, so that nothing happens twice.

use std::any::Any;
use std::sync::Arc;

use base::Instant;
use kubectl::Response;

use crate::ClusterAccess;
use crate::access::{ApiResult, ParkedId, RequestId};

/// The results of a step's actions.
#[derive(Clone, Debug, Default)]
pub struct Journal {
    /// When the step first ran, or `None` if it can't wait, so that nothing is recorded.
    began: Option<Instant>,
    /// The actions of earlier attempts that this one hasn't repeated yet, the next one last.
    earlier: Vec<Action>,
    done: Vec<Action>,
    /// The name of the action that the step waits for.
    waiting: Option<(String, Awaited)>,
}

#[derive(Clone, Debug)]
struct Action {
    name: String,
    result: Arc<dyn Any + Send + Sync>,
}

/// What a step waits for.
#[derive(Clone, Copy, Debug)]
pub enum Awaited {
    /// An API request, whose result is an [`ApiResult`].
    Api(ParkedId),
    /// A request on the cluster network, whose result is an `Option<Trace>`.
    Network(RequestId),
}

impl Journal {
    /// Starts an attempt at a step. Returns the time of the first attempt if the step may wait.
    pub fn begin(&mut self, cluster: &dyn ClusterAccess) -> Option<Instant> {
        self.earlier.extend(self.done.drain(..).rev());
        self.began = self.began.or(cluster.has_run_code().then_some(cluster.now()));
        self.began
    }

    /// Returns whether the step waits for guest code.
    pub fn is_waiting(&self) -> bool {
        self.waiting.is_some()
    }

    /// Records the result that the step waits for, if it has arrived.
    pub fn poll(&mut self, cluster: &mut dyn ClusterAccess) {
        let Some((name, awaited)) = &self.waiting else { return };
        let result: Arc<dyn Any + Send + Sync> = match *awaited {
            Awaited::Api(id) if let Some(result) = cluster.take_api_result(id) => Arc::new(result),
            Awaited::Network(id) if let Some(trace) = cluster.take_call_result(id) => {
                Arc::new(Some(trace))
            }
            _ => return,
        };
        self.done.push(Action { name: name.clone(), result });
        self.waiting = None;
    }

    /// Ends the step, and aborts any request that it waits for.
    pub fn end(&mut self, cluster: &mut dyn ClusterAccess) {
        match std::mem::take(self).waiting {
            Some((_, Awaited::Api(id))) => cluster.cancel_api_request(id),
            Some((_, Awaited::Network(id))) => cluster.cancel_call(id),
            None => {}
        }
    }

    /// Returns the result that an action had in an earlier attempt.
    ///
    /// Actions are matched by name, because another command may have changed what this one reads, such
    /// as the kubeconfig, between two attempts.
    fn repeat(&mut self, name: &str) -> Option<&(dyn Any + Send + Sync)> {
        let position = self.earlier.iter().rposition(|action| action.name == name)?;
        self.done.push(self.earlier.remove(position));
        self.done.last().map(|action| &*action.result)
    }
}

/// A command's access to the cluster, through the journal of its current step.
pub trait Journaled: Sized {
    /// Returns the journal.
    fn journal(&mut self) -> &mut Journal;

    /// Returns the cluster.
    fn cluster(&mut self) -> &mut dyn ClusterAccess;

    /// Performs an action that may have to wait, unless an earlier attempt has. Returns `None` if the
    /// step is waiting, for this action or an earlier one.
    fn awaitable<T: Any + Clone + Send + Sync>(
        &mut self,
        name: [&str; 2],
        act: &mut dyn FnMut(&mut Self) -> Result<T, Awaited>,
    ) -> Option<T> {
        if self.journal().began.is_none() {
            let result = act(self);
            match result {
                // A command that was interrupted cleans up without waiting for the result.
                Err(Awaited::Api(id)) => self.cluster().detach_api_request(id),
                Err(Awaited::Network(id)) => self.cluster().cancel_call(id),
                Ok(_) => {}
            }
            return result.ok();
        }
        if self.journal().is_waiting() {
            return None;
        }

        let name = name.join(" ");
        if let Some(result) = self.journal().repeat(&name) {
            return result.downcast_ref().cloned();
        }
        let result = act(self);
        match result.clone() {
            Ok(result) => self.journal().done.push(Action { name, result: Arc::new(result) }),
            Err(awaited) => self.journal().waiting = Some((name, awaited)),
        }
        result.ok()
    }

    /// Like [`Journaled::awaitable`], for an action that never waits. While the step does, the result
    /// is the default.
    fn once<T: Any + Clone + Default + Send + Sync>(
        &mut self,
        name: [&str; 2],
        act: &mut dyn FnMut(&mut Self) -> T,
    ) -> T {
        self.awaitable(name, &mut |context| Ok(act(context))).unwrap_or_default()
    }

    /// Sends a request to the API server with `send`. While the step waits, the server seems unreachable.
    fn request_once(
        &mut self,
        method: &str,
        path: &str,
        send: &dyn Fn(&mut Self) -> Result<Response, ParkedId>,
    ) -> Response {
        let result = self.awaitable::<ApiResult>([method, path], &mut |context| {
            send(context).map(Err).map_err(Awaited::Api)
        });
        result.and_then(Result::err).unwrap_or_default()
    }

    /// Opens a stream to a container with `open`. Returns `None` while the step waits.
    fn open_once(
        &mut self,
        path: &str,
        open: &dyn Fn(&mut Self) -> Result<ApiResult, ParkedId>,
    ) -> Option<ApiResult> {
        self.awaitable(["open", path], &mut |context| open(context).map_err(Awaited::Api))
    }
}
