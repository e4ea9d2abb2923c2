//! Between the API server and several members of etcd: requests wait here until the members have agreed.
//!
//! A request that writes is an entry of their log, and is carried out once a majority has it. One that only reads is
//! carried out at once while there is a leader, and else waits for one. A cluster whose etcd has a single member has
//! none of this, and nothing there waits.
//!
//! Known deviations:
//! - All that a command of kubectl writes in one turn is one entry: its turn is taken back where it meets the first
//!   write, and repeated when the members have agreed.
//! - Requests that pods make over the cluster's network, and what the API server removes by itself, find either a
//!   leader, and take no time, or none, and fail at once.
//! - Watches stay open without a leader and are silent. Upstream ends them, and clients open them again.
//! - Nobody starts the API server anew because its `/livez` fails.

use api::wire::{Request, failure};
use apiserver::http::{HttpRequest, Response};
use apiserver::{Needs, Probed};
use base::{BTreeMap, Duration, Instant, lit};
use etcd::members::{MemberState, Members, NoAnswer};
use sim::Ticket;

use crate::edge::{HttpAnswer, plain, refused};
use crate::engine::Event;
use crate::process::Pid;
use crate::{Cluster, ComponentKind, Config, Fault};

/// The members of etcd, and what waits for them.
#[derive(Clone, Debug)]
pub(crate) struct Quorum {
    members: Members,
    wake: Option<(Instant, Ticket)>,
    waiting: BTreeMap<u64, Waits>,
    /// Answers that nobody has fetched yet.
    answers: BTreeMap<u64, Response>,
}

/// Who waits.
#[derive(Clone, Debug)]
pub(crate) enum Waits {
    /// A part of the cluster.
    Component { from: Pid, epoch: u32, id: u64, request: Box<Request> },
    /// Somebody outside; in a replay nobody fetches the answer.
    Http { request: Box<HttpRequest>, is_heard: bool },
    /// A command of the terminal.
    Command(u64),
}

/// A request from outside that waits for etcd: [`Cluster::answer_later`] has its answer once there is one.
#[derive(Debug)]
pub struct Later(Pending);

#[derive(Debug)]
enum Pending {
    /// A write, by its number.
    Write(u64),
    /// A read leaves no trace in the model, so whoever asked asks again.
    Read { request: Box<HttpRequest>, until: Instant },
}

/// The API server's limit for a request.
const REQUEST_MAX: Duration = Duration::secs(60);
/// So many answers are kept for clients that may have gone away.
const ANSWERS_MAX: usize = 1_000;

impl Quorum {
    /// The members of a configuration; none where there is but one.
    pub fn of(config: &Config) -> Option<Quorum> {
        (config.etcd_members > 1).then(|| Quorum {
            members: Members::new(config.etcd_members, config.seed),
            wake: None,
            waiting: BTreeMap::new(),
            answers: BTreeMap::new(),
        })
    }
}

impl Cluster {
    /// The members of etcd, in order; none where there is but one.
    pub fn etcd_members(&self) -> Vec<MemberState> {
        self.quorum.iter().flat_map(|quorum| quorum.members.states()).collect()
    }

    /// Answers a request over HTTP, as somebody outside makes it; the error is for one that has to wait for etcd.
    pub fn ask_http(&mut self, mut request: HttpRequest) -> Result<HttpAnswer, Later> {
        if !self.server_running {
            return Ok(HttpAnswer::Response(refused()));
        }
        if !matches!(request.method.as_str(), "GET" | "HEAD") {
            request.command = self.note(crate::edge::logged(&request));
        }
        match self.begin_http(request, true) {
            Ok(request) => {
                let answer = self.http_unlogged(&request);
                self.pump();
                Ok(answer)
            }
            Err(later) => Err(later),
        }
    }

    /// The answer to a request that has waited, or the request again.
    pub fn answer_later(&mut self, later: Later) -> Result<HttpAnswer, Later> {
        match later.0 {
            Pending::Read { .. } if !self.server_running => Ok(HttpAnswer::Response(refused())),
            Pending::Write(number) => {
                let answers = self.quorum.as_mut().map(|quorum| &mut quorum.answers);
                let answer = answers.and_then(|answers| answers.remove(&number));
                answer.map(HttpAnswer::Response).ok_or(Later(Pending::Write(number)))
            }
            Pending::Read { request, until } if self.store_answers() || self.now >= until => {
                Ok(self.http_unlogged(&request))
            }
            read => Err(Later(read)),
        }
    }

    /// Lets a request from outside wait where it has to; else it comes back.
    pub(crate) fn begin_http(
        &mut self,
        request: HttpRequest,
        is_heard: bool,
    ) -> Result<HttpRequest, Later> {
        let Some(needs) = self.must_wait(|| Needs::of_http(&request)) else { return Ok(request) };
        let request = Box::new(request);
        Err(Later(match needs {
            Needs::Write => {
                Pending::Write(self.wait_for_members(needs, Waits::Http { request, is_heard }))
            }
            _ => Pending::Read { request, until: self.now + REQUEST_MAX },
        }))
    }

    /// Whether the API server's store can be read.
    pub(crate) fn store_answers(&self) -> bool {
        self.quorum.as_ref().is_none_or(|quorum| quorum.members.answers())
    }

    /// Whether a request can have to wait at all.
    pub(crate) fn may_wait(&self) -> bool {
        self.quorum.is_some()
    }

    /// The needs of a request that has to wait for the members.
    pub(crate) fn must_wait(&self, needs: impl FnOnce() -> Needs) -> Option<Needs> {
        let quorum = self.quorum.as_ref()?;
        let needs = needs();
        let waits = match needs {
            Needs::Nothing => false,
            Needs::Read => !quorum.members.answers(),
            Needs::Write => true,
        };
        waits.then_some(needs)
    }

    /// The answer to a request that cannot wait, where nobody leads the members.
    pub(crate) fn refused_by_store(&self, request: &HttpRequest) -> Option<Response> {
        let needs = self.must_wait(|| Needs::of_http(request))?;
        (!self.store_answers()).then(|| no_answer(request, needs, NoAnswer::TimedOut))
    }

    /// Lets a request wait until the members have agreed; its number.
    pub(crate) fn wait_for_members(&mut self, needs: Needs, waits: Waits) -> u64 {
        let now = self.now;
        let Some(quorum) = &mut self.quorum else { return 0 };
        let number = match needs {
            Needs::Write => quorum.members.write(now),
            _ => quorum.members.read(now),
        };
        quorum.waiting.insert(number, waits);
        self.set_members_wake();
        number
    }

    /// Something is due among the members.
    pub(crate) fn advance_members(&mut self) {
        let now = self.now;
        if let Some(quorum) = &mut self.quorum {
            quorum.wake = None;
            quorum.members.advance(now);
            self.hear_members();
        }
    }

    /// Carries out what the members have agreed on, and refuses what they have not.
    fn hear_members(&mut self) {
        let Some(quorum) = &mut self.quorum else { return };
        self.server.set_answering(Probed::Etcd, quorum.members.answers());
        for (number, agreed) in quorum.members.take_done() {
            let waiting = self.quorum.as_mut().and_then(|quorum| quorum.waiting.remove(&number));
            match waiting {
                Some(Waits::Component { from, epoch, id, request }) => match agreed {
                    Ok(()) if self.server_running => self.carry_out(from, epoch, id, *request),
                    Ok(()) => {}
                    Err(why) => self.reply(from, epoch, id, Err(status(why))),
                },
                Some(Waits::Http { request, is_heard }) => {
                    let response = self.end_http(&request, agreed);
                    if is_heard {
                        self.keep_answer(number, response);
                    }
                }
                Some(Waits::Command(id)) => self.resume_command(id, agreed),
                None => {}
            }
        }
        self.set_members_wake();
    }

    fn end_http(&mut self, request: &HttpRequest, agreed: Result<(), NoAnswer>) -> Response {
        match agreed {
            Ok(()) if !self.server_running => refused(),
            Ok(()) => match self.http_now(request) {
                HttpAnswer::Response(response) => {
                    self.pump();
                    response
                }
                HttpAnswer::Watch(watch) => {
                    self.close_outside(watch.id);
                    plain(400, "a watch writes nothing".into())
                }
            },
            Err(why) => no_answer(request, Needs::Write, why),
        }
    }

    fn keep_answer(&mut self, number: u64, response: Response) {
        if let Some(quorum) = &mut self.quorum {
            quorum.answers.insert(number, response);
            if quorum.answers.len() > ANSWERS_MAX {
                quorum.answers.pop_first();
            }
        }
    }

    fn set_members_wake(&mut self) {
        let Some(quorum) = &mut self.quorum else { return };
        let wanted = quorum.members.next_wake().map(|at| at.max(self.now));
        if quorum.wake.as_ref().map(|(at, _)| *at) == wanted {
            return;
        }
        if let Some((_, ticket)) = quorum.wake.take() {
            self.queue.cancel(ticket);
        }
        quorum.wake = wanted.map(|at| (at, self.queue.schedule(at, Event::Members)));
    }

    /// Breaks or mends a member of etcd. False if the fault is about something else.
    pub(crate) fn break_member(&mut self, fault: &Fault) -> bool {
        let (Some(quorum), now, seed) = (&mut self.quorum, self.now, self.config.seed) else {
            return false;
        };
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
            self.hear_members();
        }
        true
    }
}

/// What the API server makes of etcd's silence.
fn status(why: NoAnswer) -> Box<api::meta::v1::Status> {
    failure(500, "", why.to_string())
}

/// The same over HTTP. A read is tried again until the request itself has taken too long.
pub(crate) fn no_answer(request: &HttpRequest, needs: Needs, why: NoAnswer) -> Response {
    if needs == Needs::Write {
        return apiserver::http::refusal(request, &status(why));
    }
    // Upstream writes this without a type, so clients do not take it for a Status.
    let body = r#"{"metadata":{},"status":"Failure","message":"Timeout: request did not complete within the allotted timeout","reason":"Timeout","details":{},"code":504}"#;
    let headers = vec![(lit!("content-type"), lit!("text/plain; charset=utf-8"))];
    Response { code: 504, headers, body: format!("{body}\n").into_bytes() }
}
