//! Keeps a guess from becoming the user's failure.
//!
//! The shell tracks whether the exit of a script, probe or hook rests on something that the
//! simulator invented or lacks. If it does, and nobody has described the image, the command is
//! assumed to work.

use std::sync::Arc;

use base::Instant;
use network::{HopKind, IpAddr, Outcome, Protocol, Response, Trace};
use shell::{Basis, Ended};
use software::assumption::Assumption;
use software::database::{is_denied, is_gap, is_missing_object};
use software::invocation::ProcessEnv;
use software::net::Tool;
use software::server::{DefaultResponse, Server};
use software::stand_in;

use super::{Container, Host};
use crate::guesses::{assumption, is_strict};
use crate::process_table::{ProcessTable, RunningServer};
use crate::program::Program;
use crate::resolve::unknown;

impl Container {
    /// Returns the exit code to report for a command that ran through `exec`.
    pub(super) fn exec_status(&mut self, end: &Ended, host: &mut Host<'_>) -> i32 {
        let context = &self.set.image_context;
        let Some(guess) = end.guess.as_ref().filter(|_| !is_strict(context)) else {
            return end.status;
        };

        host.assumed.push(assumption(context, "A probe or hook", "failed", guess));
        self.has_assumed_success = true;
        0
    }

    /// Handles the end of the main script. Returns the container's exit code, or `None` if a server
    /// takes the script's place.
    pub(super) fn script_ended(
        &mut self,
        end: &Ended,
        table: &mut ProcessTable,
        host: &mut Host<'_>,
    ) -> Option<i32> {
        let settings = self.set.clone();
        let context = &settings.image_context;
        if is_strict(context) || !end.is_unattended {
            return Some(end.status);
        }

        // The program that the script didn't really run would have kept the container alive.
        let has_own_programs = context.is_open || context.image.language;
        let has_skipped_server = end.status == 0
            && self.has_skipped_program
            && has_own_programs
            && !context.runs_to_completion;
        match &end.guess {
            Some(guess) => {
                host.assumed.push(assumption(context, "The script", "failed", guess));
                let line =
                    format!("orrery: the script is assumed to work, because it used {guess}.");
                self.log.line(host.now, line);
                self.has_skipped_program = true;
                self.has_assumed_success = true;
            }
            None if has_skipped_server => {}
            None => return Some(end.status),
        }
        if context.runs_to_completion {
            return Some(0);
        }

        let server = self.successor(table, host);
        let listens_at = host.now + server.starts_in;
        server.greeting.iter().for_each(|line| self.log.line(listens_at, line.clone()));

        table.main = table.processes.adopt(settings.title.clone(), host.now);
        let server = Box::new(server);
        table.servers.push(RunningServer { pid: table.main, since: host.now, server, ends: None });
        None
    }

    /// Returns the server that the main script is assumed to start.
    fn successor(&self, table: &ProcessTable, host: &mut Host<'_>) -> Server {
        if !table.servers.is_empty() {
            return Server::new(&[], DefaultResponse::Connects);
        }

        let context = &self.set.image_context;
        let process_env = ProcessEnv::new(&self.set.env, host.hostname, &*context.image);
        let is_declared = |port: &(u16, Protocol)| context.ports.contains(port);
        let mut server = match context.program(&[], &[], &process_env) {
            // On other ports, the script starts another of the image's programs.
            Ok(Program::Server(server))
                if !server.is_stand_in
                    && (context.ports.is_empty() || server.ports.iter().any(is_declared)) =>
            {
                Arc::unwrap_or_clone(server)
            }
            _ => {
                let mut server = unknown::server(context, &[], &process_env);
                server.greeting.push(unknown::greeting(context, &[], &server.ports));
                host.assumed.push(unknown::assumption_of_server(context, &server));
                server
            }
        };

        server.ports.retain(|port| !is_declared(port));
        server.ports.extend(&context.ports);
        server.ports.retain(|port| !host.taken.contains(port));
        server
    }

    /// Returns what the result of a network tool rests on, if that is known.
    pub(super) fn basis_of_call(
        &self,
        tool: &Tool,
        trace: &Trace,
        host: &Host<'_>,
    ) -> Option<Basis> {
        let is_local = |ip: IpAddr| ip.is_loopback() || Some(ip) == host.ip;
        let reached_itself = trace.place.as_ref().is_some_and(|place| is_local(place.at.ip()));
        let is_own_guess =
            reached_itself && (self.set.image_context.is_open || self.has_skipped_program);
        let invented = Basis::Guess(base::lit!("a response that the simulator invented"));

        Some(match &trace.outcome {
            Outcome::Answered(Response::Http(response)) => match response.status {
                _ if response.header(stand_in::HEADER).is_some() => invented,
                ..400 if is_own_guess => invented,
                ..400 => return None,
                _ => Basis::Fact,
            },
            Outcome::Answered(Response::Text(text)) => match tool {
                _ if is_own_guess || *text == stand_in::NO_DATABASE => invented,
                Tool::Nc(..) | Tool::Telnet(..) if text.is_empty() => invented,
                Tool::Asks(ask) if is_gap(text) || ask.inspects_server() && !is_denied(text) => {
                    let query = ask.verb().map_or("a query".into(), |it| format!("the query {it}"));
                    Basis::Guess(
                        format!("{query}, which the simulated database supports only in part")
                            .into(),
                    )
                }
                // A program that didn't run may have created it.
                Tool::Asks(_) if is_missing_object(text) => return None,
                Tool::Asks(ask) if ask.answered(trace).2 != 0 => Basis::Fact,
                _ => return None,
            },
            Outcome::Answered(_) => {
                let is_unresolved = matches!(tool, Tool::Lookup(..))
                    && trace.answers().iter().all(|answer| answer.answers.is_empty());
                return is_unresolved.then_some(Basis::Fact);
            }
            Outcome::Refused(at) if is_local(at.ip()) && self.has_unknown_ports(host.now) => {
                Basis::Guess(base::lit!("a port of a program that the simulator doesn't run"))
            }
            _ => Basis::Fact,
        })
    }

    /// Returns an assumption if a client has reached the container's loopback server on the Pod's IP address.
    pub(super) fn assumption_of_own_address(
        &self,
        tool: &Tool,
        trace: &Trace,
        host: &Host<'_>,
    ) -> Option<Assumption> {
        // A database client that uses a Unix socket is simulated as such a connection.
        let is_tcp_client = matches!(tool, Tool::Http(..) | Tool::Nc(..) | Tool::Telnet(..));
        let at = trace.place.as_ref()?.at;
        if !is_tcp_client || Some(at.ip()) != host.ip || !trace.connected() {
            return None;
        }

        let is_from_pod_ip = trace
            .hops
            .iter()
            .any(|hop| matches!(hop.what, HopKind::Arrive { client, .. } if client == at.ip()));
        let is_loopback = self.servers().any(|server| server.loopback.contains(&at.port()));
        (is_from_pod_ip && is_loopback).then(|| {
            Assumption::from(format!(
                "The simulator lets container {} reach port {} on the Pod's IP address. The server listens \
                 only on 127.0.0.1, so a real cluster refuses that connection.",
                self.set.image_context.container,
                at.port()
            ))
        })
    }

    /// Returns whether a program that isn't run might listen on more ports by now.
    fn has_unknown_ports(&self, now: Instant) -> bool {
        let is_starting =
            self.any_server().is_some() && !self.runs_code() && self.server(now).is_none();
        self.has_skipped_program && !is_starting
    }
}
