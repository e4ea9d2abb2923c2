//! Makes API requests wait for a quorum when etcd has several members.
//!
//! A write is a Raft log entry and is executed once a quorum has it. A read is executed immediately
//! if there is a leader, and otherwise waits for one. With a single member, nothing waits.
//!
//! Known deviations:
//! - All writes of one step of a kubectl command are one log entry. The step is rolled back at its
//!   first write and repeated once the entry is committed.
//! - Requests from Pods and the API server's own expirations don't wait: they succeed immediately
//!   with a leader and fail immediately without one.
//! - Without a leader, watches stay open but idle. Upstream closes them and clients reconnect.
//! - The API server is not restarted when its `/livez` check fails.

use api::wire::{Request, failure};
use apiserver::http::{HttpRequest, Response};
use apiserver::{Needs, Probed};
use base::{BTreeMap, Duration, Instant, lit};
use etcd::members::{MemberState, Members, NoAnswer};
use sim::Queue;
use terminal::workstation;

use crate::decisions::Topic;
use crate::edge::HttpAnswer;
use crate::engine::Event;
use crate::parked::{ParkedId, Recipient};
use crate::process::Pid;
use crate::timer::Timer;
use crate::{Cluster, ComponentKind, Config, Fault};

/// The etcd members and the requests that wait for them.
#[derive(Clone, Debug)]
pub(crate) struct Quorum {
    members: Members,
    timer: Timer,
    waiting: BTreeMap<u64, Waits>,
    /// Responses that have not been collected yet.
    answers: BTreeMap<u64, Response>,
}

/// A request that is waiting for etcd.
#[derive(Clone, Debug)]
pub(crate) enum Waits {
    /// A request from a cluster component.
    Component { from: Pid, epoch: u32, id: u64, request: Box<Request> },
    /// An external HTTP request. During a replay, its response is discarded.
    Http { request: Box<HttpRequest>, has_client: bool },
    /// A terminal command.
    Command(u64),
}

/// An external request that is waiting for etcd or guest code. Poll it with [`Cluster::answer_later`].
#[derive(Debug)]
pub struct Later(Pending);

#[derive(Debug)]
enum Pending {
    /// A write, identified by its number.
    Write(u64),
    /// A read. It has no side effects, so it is simply retried.
    Read { request: Box<HttpRequest>, until: Instant },
    /// A request that waits for guest code.
    Parked(ParkedId),
}

/// The API server's request timeout.
const REQUEST_MAX: Duration = Duration::secs(60);
/// The maximum number of uncollected responses kept.
const ANSWERS_MAX: usize = 1_000;

impl Quorum {
    /// Creates the etcd members for a configuration, or returns `None` for a single member.
    pub fn of(config: &Config) -> Option<Quorum> {
        (config.etcd_members > 1).then(|| Quorum {
            members: Members::new(config.etcd_members, config.seed),
            timer: Timer::default(),
            waiting: BTreeMap::new(),
            answers: BTreeMap::new(),
        })
    }

    /// Returns whether a request with these needs has to wait.
    fn delays(&self, needs: Needs) -> bool {
        match needs {
            Needs::Nothing => false,
            Needs::Read => !self.members.answers(),
            Needs::Write => true,
        }
    }

    /// Passes a request to the members, and returns its number.
    fn submit(&mut self, now: Instant, needs: Needs, request: Waits) -> u64 {
        let number = match needs {
            Needs::Write => self.members.write(now),
            _ => self.members.read(now),
        };
        self.waiting.insert(number, request);
        number
    }

    /// Keeps the response to an external write until its client collects it.
    pub fn keep_answer(&mut self, number: u64, response: Response) {
        self.answers.insert(number, response);
        if self.answers.len() > ANSWERS_MAX {
            self.answers.pop_first();
        }
    }

    fn set_timer(&mut self, now: Instant, queue: &mut Queue<Event>) {
        let wake_time = self.members.next_wake().map(|at| at.max(now));
        self.timer.set(queue, wake_time, Event::Members);
    }
}

impl Cluster {
    /// Returns the state of each etcd member. Empty for a single-member etcd.
    pub fn etcd_members(&self) -> Vec<MemberState> {
        self.quorum.iter().flat_map(|quorum| quorum.members.states()).collect()
    }

    /// Handles an external HTTP request. Returns `Err` with a handle if the request has to wait for
    /// etcd or guest code.
    pub fn ask_http(&mut self, mut request: HttpRequest) -> Result<HttpAnswer, Later> {
        if let Some(response) = self.outage_response() {
            return Ok(HttpAnswer::Response(response));
        }
        let is_read = matches!(request.method.as_str(), "GET" | "HEAD");
        if !is_read {
            request.command = self.inputs.record(self.now, crate::edge::logged(&request));
        }

        let request = self.begin_http(request, true)?;
        let answer = self.http_unlogged(&request);
        self.pump();
        if is_read && answer.is_err() {
            // The request was proxied to guest code, whose state it may change.
            self.inputs.record(self.now, crate::edge::logged(&request));
        }
        answer.map_err(|id| Later(Pending::Parked(id)))
    }

    /// Polls a waiting request. Returns `Err` with the handle if it is still waiting.
    pub fn answer_later(&mut self, later: Later) -> Result<HttpAnswer, Later> {
        match later.0 {
            Pending::Read { .. } if let Some(response) = self.outage_response() => {
                Ok(HttpAnswer::Response(response))
            }
            Pending::Write(number) => {
                let answers = self.quorum.as_mut().map(|quorum| &mut quorum.answers);
                let answer = answers.and_then(|answers| answers.remove(&number));
                answer.map(HttpAnswer::Response).ok_or(Later(Pending::Write(number)))
            }
            Pending::Read { request, until } if self.store_answers() || self.now >= until => {
                self.http_unlogged(&request).map_err(|id| Later(Pending::Parked(id)))
            }
            Pending::Parked(id) => {
                let response = self.parked.take_result(id).and_then(Result::err);
                response.map(HttpAnswer::Response).ok_or(Later(Pending::Parked(id)))
            }
            read => Err(Later(read)),
        }
    }

    /// Queues an external request if it has to wait for etcd, and otherwise returns it unchanged.
    pub(crate) fn begin_http(
        &mut self,
        request: HttpRequest,
        has_client: bool,
    ) -> Result<HttpRequest, Later> {
        self.secret_values.writes.add_request(&request.method, &request.path, &request.body);
        let Some(needs) = self.must_wait(|| Needs::of_http(&request)) else { return Ok(request) };
        let request = Box::new(request);
        Err(Later(match needs {
            Needs::Write => {
                Pending::Write(self.wait_for_members(needs, Waits::Http { request, has_client }))
            }
            _ => Pending::Read { request, until: self.now + REQUEST_MAX },
        }))
    }

    /// Returns whether etcd can serve reads.
    pub(crate) fn store_answers(&self) -> bool {
        self.quorum.as_ref().is_none_or(|quorum| quorum.members.answers())
    }

    /// Returns the kind of etcd access that a request needs, if it has to wait.
    pub(crate) fn must_wait(&self, needs: impl FnOnce() -> Needs) -> Option<Needs> {
        let quorum = self.quorum.as_ref()?;
        let needs = needs();
        quorum.delays(needs).then_some(needs)
    }

    /// Returns the error response for a request that cannot wait, if etcd has no leader.
    pub(crate) fn refused_by_store(&self, request: &HttpRequest) -> Option<Response> {
        let needs = self.must_wait(|| Needs::of_http(request))?;
        (!self.store_answers()).then(|| no_answer(request, needs, NoAnswer::TimedOut))
    }

    /// Queues a request until etcd has a result for it, and returns its number.
    pub(crate) fn wait_for_members(&mut self, needs: Needs, waits: Waits) -> u64 {
        let Some(quorum) = &mut self.quorum else { return 0 };
        let number = quorum.submit(self.now, needs, waits);
        quorum.set_timer(self.now, &mut self.queue);
        number
    }

    /// Advances the etcd members to the current time.
    pub(crate) fn advance_members(&mut self) {
        let now = self.now;
        if let Some(quorum) = &mut self.quorum {
            quorum.timer.clear();
            quorum.members.advance(now);
            self.handle_etcd_results();
        }
    }

    /// Executes the requests that etcd committed, and fails those that it didn't.
    fn handle_etcd_results(&mut self) {
        let Some(quorum) = &mut self.quorum else { return };
        self.server.set_answering(Probed::Etcd, quorum.members.answers());

        for (number, etcd_result) in quorum.members.take_done() {
            let waiting = self.quorum.as_mut().and_then(|quorum| quorum.waiting.remove(&number));
            match etcd_result {
                Ok(()) if self.decisions.is_recording(Topic::Etcd) => {
                    self.decisions.begin_commit(self.etcd_members())
                }
                Ok(()) => {}
                Err(error) => {
                    let is_from_user = !matches!(waiting, Some(Waits::Component { .. }));
                    let members = self.etcd_members();
                    self.decisions.note_etcd_failure(self.now, members, error, is_from_user);
                }
            }

            if let Some(request) = waiting {
                self.resume_request(number, request, etcd_result);
            }
            self.decisions.end_commit();
        }

        if let Some(quorum) = &mut self.quorum {
            quorum.set_timer(self.now, &mut self.queue);
        }
    }

    /// Continues a request for which etcd has a result.
    fn resume_request(&mut self, number: u64, request: Waits, etcd_result: Result<(), NoAnswer>) {
        match request {
            Waits::Component { from, epoch, id, request } => match etcd_result {
                Ok(()) if self.server_running => self.execute_request(from, epoch, id, *request),
                Ok(()) => {}
                Err(error) => self.reply(from, epoch, id, Err(status(error))),
            },
            Waits::Http { request, has_client } => match self.end_http(&request, etcd_result) {
                Ok(response) if has_client && let Some(quorum) = &mut self.quorum => {
                    quorum.keep_answer(number, response);
                }
                Ok(_) => {}
                Err(id) if has_client => {
                    self.parked.set_recipient(id, Recipient::EtcdWrite(number))
                }
                Err(id) => self.parked.set_recipient(id, Recipient::Nobody),
            },
            Waits::Command(id) => workstation::resume_command(self, id, etcd_result),
        }
    }

    fn end_http(
        &mut self,
        request: &HttpRequest,
        etcd_result: Result<(), NoAnswer>,
    ) -> Result<Response, ParkedId> {
        Ok(match etcd_result {
            Ok(()) if let Some(response) = self.outage_response() => response,
            Ok(()) => {
                let answer = self.http_now(request)?;
                self.pump();
                self.without_watch(answer)
            }
            Err(error) => no_answer(request, Needs::Write, error),
        })
    }

    /// Applies a fault to an etcd member. Returns `false` if the fault targets something else.
    pub(crate) fn apply_etcd_fault(&mut self, fault: &Fault) -> bool {
        let Some(quorum) = &mut self.quorum else { return false };
        let now = self.now;
        let seed = self.config.seed;

        let component = match fault {
            Fault::CutLink(name) | Fault::MendLink(name) => ComponentKind::parse(name),
            Fault::Unplug(component, _)
            | Fault::ShutDown(component, _)
            | Fault::Plug(component, _) => Some(*component),
            _ => None,
        };
        let Some(ComponentKind::Etcd(id)) = component else { return false };

        if quorum.members.has(id) {
            match fault {
                Fault::Unplug(..) => quorum.members.stop(now, id),
                Fault::ShutDown(..) => quorum.members.shut_down(now, id),
                Fault::Plug(..) => quorum.members.start(now, id, seed),
                _ => quorum.members.set_cut(now, id, matches!(fault, Fault::CutLink(_))),
            }
            self.handle_etcd_results();
        }
        true
    }
}

/// Converts an etcd error into an API `Status`.
fn status(error: NoAnswer) -> Box<api::meta::v1::Status> {
    failure(500, "", error.to_string())
}

/// Converts an etcd error into an HTTP response. Reads are retried until the request times out, so
/// they get a 504.
pub(crate) fn no_answer(request: &HttpRequest, needs: Needs, error: NoAnswer) -> Response {
    if needs == Needs::Write {
        return apiserver::http::refusal(request, &status(error));
    }
    timed_out()
}

/// Returns the response to a request that etcd didn't answer in time.
pub(crate) fn timed_out() -> Response {
    // Upstream omits `kind` here, so clients don't parse the body as a `Status`.
    let body = r#"{"metadata":{},"status":"Failure","message":"Timeout: request did not complete within the allotted timeout","reason":"Timeout","details":{},"code":504}"#;
    let headers = vec![(lit!("content-type"), lit!("text/plain; charset=utf-8"))];
    Response { code: 504, headers, body: format!("{body}\n").into_bytes() }
}
