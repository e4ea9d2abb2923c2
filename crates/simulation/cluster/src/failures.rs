//! Remembers the requests and terminal commands that failed recently, and whether they have worked
//! since. Nothing in the simulation reads this.

mod control_plane;

use std::sync::Arc;

use base::{BTreeMap, Duration, Instant, Str};
use kubectl::report::{ErrorKind, ErrorReport, Report};
use network::proxied::Proxied;
use network::trace::Hop;
use network::{HopKind, IpAddr, Origin, SocketAddr, Trace};

use crate::{Cluster, Command};

/// How long a failure is kept.
const KEPT_FOR: Duration = Duration::mins(10);
/// The maximum number of failed requests, and of failed commands, that are kept.
const FAILURES_MAX: usize = 64;
/// The number of the terminal's latest outputs that are searched for a session's error.
const OUTPUTS_MAX: usize = 32;
/// The number of a failed command's lines that are kept.
const LINES_MAX: usize = 20;
/// The number of those lines, from the end, that are searched for the error.
const ERROR_LINES: usize = 4;
/// The exit code after Ctrl-C, which is how a watch ends.
const INTERRUPTED: i32 = 130;

/// The latest failure of the requests from one client to one destination.
#[derive(Clone, Debug)]
pub struct FailedRequest {
    /// The client Pod, or `None` for a client on a node or outside the cluster.
    pub from: Option<api::Key>,
    /// Whether the terminal or the Browser tab sent it, rather than a program in the client Pod.
    pub is_from_user: bool,
    /// The name that the client looked up, or empty.
    pub host: Str,
    /// The address that it connected to. After a failed lookup, that of the DNS server.
    pub address: Option<SocketAddr>,
    /// When the requests began to fail without a success in between.
    pub since: Instant,
    /// How many times they have failed since then. A batch of generated requests may count once.
    pub count: u32,
    /// When the latest one failed.
    pub at: Instant,
    /// Its path and outcome.
    pub trace: Arc<Trace>,
    /// Whether a later request succeeded.
    pub is_over: bool,
    /// The error that the API server reports, if that was the client.
    pub api_server_error: Option<Str>,
    /// Whether this comes from the check of NetworkPolicies at a scrape, which the next one replaces.
    is_from_scrape: bool,
}

impl FailedRequest {
    /// Creates the first failure of a client that isn't a Pod.
    fn new(now: Instant, trace: &Trace) -> FailedRequest {
        let (host, address) = destination(trace);
        FailedRequest {
            from: None,
            is_from_user: false,
            host,
            address,
            since: now,
            count: 1,
            at: now,
            trace: Arc::new(trace.clone()),
            is_over: false,
            api_server_error: None,
            is_from_scrape: false,
        }
    }

    /// Returns whether a later request has the same destination. After a failed lookup, any address
    /// of the name counts.
    fn has_destination(&self, host: &Str, address: Option<SocketAddr>) -> bool {
        self.host == *host && (self.address == address || is_unresolved(&self.trace))
    }

    /// Returns whether a Pod sent the request, or was one of the servers on its path.
    pub fn involves_pod(&self, pod: &api::Key) -> bool {
        let is_at_pod = |hop: &HopKind| match hop {
            HopKind::Arrive { place, .. } | HopKind::Denied { place, .. } => {
                place.pod.as_ref().is_some_and(|it| it.0 == pod.namespace && it.1 == pod.name)
            }
            _ => false,
        };
        self.from.as_ref() == Some(pod)
            || any_call(&self.trace, &|trace| trace.hops.iter().any(|hop| is_at_pod(&hop.what)))
    }

    /// Returns whether the request, or a failed lookup or call on its path, went to an IP address.
    pub fn involves_address(&self, ip: &str) -> bool {
        let Ok(ip) = ip.parse::<IpAddr>() else { return false };
        let is_to_ip = |trace: &Trace| direct_destination(trace).1.is_some_and(|to| to.ip() == ip);
        any_call(&self.trace, &|trace| match trace.split_at_proxies() {
            Some(Proxied { own, forwarded }) => {
                is_to_ip(&own) || forwarded.iter().any(|(_, trace)| is_to_ip(trace))
            }
            None => is_to_ip(trace),
        })
    }
}

/// A terminal command that exited with an error, or reported one.
#[derive(Clone, Debug)]
pub struct FailedCommand {
    /// The command.
    pub command: Command,
    /// Its terminal session.
    pub session: usize,
    /// When it ended.
    pub at: Instant,
    /// Its error, or else the last line that it printed. May be empty.
    pub error: Str,
    /// Its error and the last lines that it printed, newest first.
    pub output: Str,
    /// Whether the API server denied the user, or kubectl got no answer, and no command has
    /// succeeded since. Such an error needn't name an object.
    pub lacks_access: bool,
}

/// The recent failures, oldest first.
#[derive(Clone, Default)]
pub(crate) struct Failures {
    requests: Vec<FailedRequest>,
    commands: Vec<FailedCommand>,
    /// The commands of the running terminal sessions.
    sessions: BTreeMap<usize, Command>,
}

impl Failures {
    /// Notes the result of a program's request. `from` is the namespace and name of the client Pod.
    pub fn note_request(&mut self, now: Instant, from: Option<(&Str, &Str)>, trace: &Trace) {
        self.note_result(now, from, false, trace);
    }

    fn note_result(
        &mut self,
        now: Instant,
        from: Option<(&Str, &Str)>,
        is_from_user: bool,
        trace: &Trace,
    ) {
        let unresolved = as_unresolved(trace);
        let trace = unresolved.as_ref().unwrap_or(trace);
        let has_failed = has_failed(trace);
        if !has_failed && self.requests.is_empty() {
            return;
        }

        self.requests.retain(|failure| now - failure.at < KEPT_FOR);
        let from = from.map(|(namespace, name)| api::Key::new(namespace.clone(), name.clone()));
        if has_failed {
            self.keep(FailedRequest { from, is_from_user, ..FailedRequest::new(now, trace) });
        } else {
            self.note_success(trace, &|it| it.from == from && it.api_server_error.is_none());
        }
    }

    /// Ends the earlier failures at a request's destination that `has_same_client` accepts.
    fn note_success(&mut self, trace: &Trace, has_same_client: &dyn Fn(&FailedRequest) -> bool) {
        let (host, address) = destination(trace);
        for failure in &mut self.requests {
            failure.is_over |= has_same_client(failure) && failure.has_destination(&host, address);
        }
    }

    /// Adds a failure, in place of the last one with the same client and destination. A program's
    /// requests, guessed requests and the user's requests are kept separately.
    fn keep(&mut self, mut failure: FailedRequest) {
        let previous = self.requests.iter().position(|earlier| {
            earlier.from == failure.from
                && earlier.is_from_user == failure.is_from_user
                && earlier.trace.is_guess == failure.trace.is_guess
                && earlier.api_server_error.is_some() == failure.api_server_error.is_some()
                && earlier.has_destination(&failure.host, failure.address)
        });
        let previous = previous.map(|at| self.requests.remove(at));
        if let Some(previous) = previous.filter(|it| !it.is_over) {
            failure.since = previous.since;
            failure.count = previous.count.saturating_add(1);
        }

        if self.requests.len() == FAILURES_MAX {
            self.requests.remove(0);
        }
        self.requests.push(failure);
    }

    /// Notes the command that opens a terminal session.
    pub fn begin_session(&mut self, session: usize, command: &Command) {
        self.sessions.insert(session, command.clone());
    }
}

impl Cluster {
    /// Returns the requests that failed in the last ten minutes, newest first.
    pub fn failed_requests(&self) -> impl Iterator<Item = &FailedRequest> {
        self.failures.requests.iter().rev().filter(|failure| self.now - failure.at < KEPT_FOR)
    }

    /// Returns the commands that failed in the last ten minutes and haven't succeeded since, newest
    /// first. Mistyped ones are left out.
    pub fn failed_commands(&self) -> impl Iterator<Item = &FailedCommand> {
        self.failures.commands.iter().rev().filter(|failure| self.now - failure.at < KEPT_FOR)
    }

    /// Notes the result of a request that the user sent.
    pub(crate) fn note_user_result(&mut self, from: &Origin, trace: &Trace) {
        let pod = match from {
            Origin::Pod(ip) => self.fabric.pod_at(*ip),
            Origin::Node(_) | Origin::Outside(_) => None,
        };
        let from = pod.map(|pod| (&pod.namespace, &pod.name));
        self.failures.note_result(self.now, from, true, trace);
    }

    /// Notes the result of a terminal session, whose last output has been printed.
    pub(crate) fn note_command_result(&mut self, session: usize, status: i32) {
        let Some(command) = self.failures.sessions.remove(&session) else { return };
        let latest = self.workstation.printed.iter().rev().take(OUTPUTS_MAX);
        let outputs = latest.filter(|output| output.session == session);
        let reports = outputs.clone().flat_map(|output| output.reports.iter().rev());
        let errors: Vec<&ErrorReport> = reports.filter_map(Report::error).collect();
        let report = errors.first().copied();

        let commands = &mut self.failures.commands;
        commands.retain(|failure| failure.command != command);
        if report.is_none() && matches!(status, 0 | INTERRUPTED) {
            return commands.iter_mut().for_each(|failure| failure.lacks_access = false);
        }
        if report.is_some_and(is_mistyped) {
            return;
        }

        let lines = outputs.flat_map(|output| output.text.lines().rev());
        let lines: Vec<&str> = lines.take(LINES_MAX).collect();
        let is_exit_code = |line: &str| {
            errors.iter().any(|it| it.kind == ErrorKind::RemoteExit && it.text.trim() == line)
        };
        let mut printed = lines
            .iter()
            .copied()
            .filter(|line| !line.trim().is_empty() && !is_exit_code(line.trim()));

        // A program may follow its error with the position or a hint.
        let is_error = |line: &&str| line.to_ascii_lowercase().contains("error:");
        let error_line = printed.clone().take(ERROR_LINES).find(is_error);
        let last_line = error_line.or_else(|| printed.next());
        let reported = report.filter(|it| it.kind != ErrorKind::RemoteExit).map(|it| &*it.text);
        let mut records = self.workstation.invocations.of_session(session).iter();
        let has_kubectl_failed =
            records.any(|it| it.invocation.is_kubectl() && it.status != Some(0));
        let lacks_access = report.is_some_and(|report| match &report.kind {
            ErrorKind::Rejected(it) => !matches!(&*it.reason, "NotFound" | "AlreadyExists"),
            kind => *kind == ErrorKind::Other && has_kubectl_failed,
        });

        if commands.len() == FAILURES_MAX {
            commands.remove(0);
        }
        let error: Str = reported.or(last_line).unwrap_or_default().trim().into();
        let output = format!("{error}\n{}", lines.join("\n")).into();
        commands.push(FailedCommand {
            command,
            session,
            at: self.now,
            error,
            output,
            lacks_access,
        });
    }
}

fn has_failed(trace: &Trace) -> bool {
    trace.outcome.error().is_some()
        || trace.is_login_refused()
        || trace.http().is_some_and(|response| response.status >= 400)
        || trace.certificate().is_some_and(|(_, error)| error.is_some()) && trace.http().is_none()
}

/// Returns whether `wanted` accepts a request, or one of the failed calls that servers made for it.
fn any_call(trace: &Trace, wanted: &dyn Fn(&Trace) -> bool) -> bool {
    wanted(trace)
        || trace.hops.iter().any(|hop| match &hop.what {
            HopKind::Upstream { trace, .. } => has_failed(trace) && any_call(trace, wanted),
            _ => false,
        })
}

/// Returns the name that a request's client looked up, and the address that it then connected to.
/// Where a proxy sent the request from there makes no difference.
fn destination(trace: &Trace) -> (Str, Option<SocketAddr>) {
    trace.hops_to_proxy().map_or_else(|| direct_destination(trace), destination_of_hops)
}

/// Like [`destination`], for a request that no proxy has forwarded.
fn direct_destination(trace: &Trace) -> (Str, Option<SocketAddr>) {
    match &trace.outcome {
        network::Outcome::Unresolved { name, server, .. } => (name.clone(), *server),
        _ => destination_of_hops(&trace.hops),
    }
}

fn destination_of_hops(hops: &[Hop]) -> (Str, Option<SocketAddr>) {
    let mut host = Str::new();
    let mut address = None;
    for hop in hops {
        match &hop.what {
            HopKind::Resolve { name, found, .. } => {
                host = name.clone();
                address = address.filter(|_| found.is_empty());
            }
            HopKind::LookedUp(_, name) => host = name.clone(),
            HopKind::Tables { to, .. } | HopKind::Nowhere { to } => address = address.or(Some(*to)),
            _ => {}
        }
    }
    (host, address)
}

/// Restates a DNS tool's query as a failed lookup, if every answer was an error.
fn as_unresolved(trace: &Trace) -> Option<Trace> {
    let lookup = trace.failed_lookup().filter(|_| !trace.answers().is_empty())?;
    Some(Trace { outcome: lookup.outcome(), ..trace.clone() })
}

fn is_unresolved(trace: &Trace) -> bool {
    matches!(trace.outcome, network::Outcome::Unresolved { .. })
}

/// Returns whether an error lies with the command line, so that it says nothing about the cluster.
fn is_mistyped(error: &ErrorReport) -> bool {
    matches!(
        error.kind,
        ErrorKind::UnknownCommand(_)
            | ErrorKind::UnknownFlag(_)
            | ErrorKind::UnknownResourceType(_)
            | ErrorKind::MissingName
    )
}
