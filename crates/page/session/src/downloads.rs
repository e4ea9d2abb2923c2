//! Asks the page for real downloads, and holds back what waits for them: a terminal command, a
//! folder that opens by address, a link, or a file in the editor.
//!
//! The page applies the rules for requests and retries, in `web/storage/remote.js`.
//! [`cluster::download`] decides which requests a resource takes, and how it enters the run.

mod assignments;
#[cfg(test)]
mod class_tests;
mod commands;
mod examples;
mod folders;
mod links;
#[cfg(test)]
mod mock;
#[cfg(test)]
mod tests;

use std::collections::VecDeque;

use base::{BTreeMap, Str, Url};
use cluster::download::{DownloadError, Listing, Request, Resolver, Resource, Unresolved};
use grading::Unavailable;
use i18n::t;
use protocol::{Command, FetchRequest, FetchResult, Message, Start, TerminalCommand};

use crate::Host;
use crate::run::Run;
use crate::workspace::Workspace;
use commands::PreparedCommand;
pub(crate) use examples::log_examples;
pub(crate) use folders::{class_address, opened_course};
pub(crate) use links::without_repositories;

/// The most requests at a time. The time limit of a request that a browser queues would run out.
const IN_FLIGHT_MAX: usize = 6;

/// The downloads in progress, and what waits for them.
#[derive(Default)]
pub(crate) struct Downloads {
    /// Whether the host's owner answers [`Message::Fetch`].
    is_enabled: bool,
    client: Client,
    /// The terminal commands that haven't started, oldest first.
    commands: VecDeque<commands::HeldCommand>,
    opening: Option<Opening>,
}

/// A run that starts once its downloads have arrived.
enum Opening {
    Folder(Box<folders::OpeningFolder>),
    Link(Box<links::OpeningLink>),
    /// A [`Start::Student`].
    Assignment(Start),
}

/// Turns resources into requests for the page.
#[derive(Default)]
struct Client {
    resolver: Resolver,
    /// The unanswered requests, by URL.
    in_flight: BTreeMap<String, Request>,
    /// The host that the page has just given up on, and why. What is queued for that host fails too,
    /// instead of adding to its limit and waiting for retries in turn.
    refusal: Option<(String, DownloadError)>,
}

impl Client {
    /// Returns a [`Resource`], or `None` while it waits for the page.
    fn fetch(&mut self, name: &str, out: &mut Vec<Message>) -> Option<Result<Str, DownloadError>> {
        self.fetch_in_course(name, None, out)
    }

    /// Like [`Client::fetch`], for a command that may clone the open course's repository.
    fn fetch_in_course(
        &mut self,
        name: &str,
        course: Option<&Listing>,
        out: &mut Vec<Message>,
    ) -> Option<Result<Str, DownloadError>> {
        if let Some(text) = examples::manifest(name) {
            return Some(Ok(text));
        }

        let request = match self.resolver.resolve_in_course(name, course) {
            Ok(text) => return Some(Ok(text)),
            Err(Unresolved::Failed(error)) => return Some(Err(error)),
            Err(Unresolved::Needs(request)) => request,
        };

        if self.in_flight.contains_key(&request.url) {
            return None;
        }
        if let Some((host, error)) = &self.refusal
            && host == Url::parse(&request.url).address
        {
            return Some(Err(*error));
        }

        if self.in_flight.len() < IN_FLIGHT_MAX {
            let Request { url, bytes_max, is_immutable } = request.clone();
            self.in_flight.insert(url.clone(), request);
            out.push(Message::Fetch(FetchRequest { url, bytes_max, is_immutable }));
        }
        None
    }

    /// Takes the page's answer to a request. Returns false if there was no such request.
    fn receive(&mut self, result: FetchResult) -> bool {
        let Some(request) = self.in_flight.remove(&result.url) else { return false };
        let body = match result.error {
            None => Ok(result.bytes),
            Some(code) => Err(DownloadError::from_code(&code)),
        };

        if let Err(
            error @ (DownloadError::RateLimited { .. }
            | DownloadError::Throttled { .. }
            | DownloadError::Unanswered
            | DownloadError::Status(502..=504)),
        ) = body
        {
            self.refusal = Some((Url::parse(&request.url).address.into(), error));
        }
        self.resolver.receive(request, body);
        true
    }
}

impl Downloads {
    fn cancel_opening(&mut self, out: &mut Vec<Message>) {
        // The page expects an answer to each boot.
        if let Some(Opening::Link(_) | Opening::Assignment(_)) = self.opening.take() {
            out.push(Message::Refused { reason: t!("download-canceled").into() });
        }
    }

    /// Drops what waits for downloads, because another cluster boots.
    pub(crate) fn abandon(&mut self, out: &mut Vec<Message>) {
        self.cancel_opening(out);
        for command in self.commands.drain(..) {
            out.push(crate::terminal::ended(command.id));
        }
    }

    /// Requests the files that the workspace wants. Returns whether one of them has arrived or failed.
    fn fetch_files(
        &mut self,
        workspace: &mut Workspace,
        run: &Run,
        out: &mut Vec<Message>,
    ) -> bool {
        if workspace.take_retry() {
            self.client.resolver.expire();
        }

        let has_changed = workspace.fetch_files(&mut |name| match run.live().downloaded(name) {
            Ok(text) => Some(Ok(text)),
            Err(_) if !self.is_enabled => Some(Err(DownloadError::NoNetwork)),
            Err(_) => self.client.fetch(name, out),
        });

        // Storing rewrites all of them, so it waits for the rest.
        if !workspace.wants_files() {
            out.extend(workspace.take_unstored_files());
        }
        has_changed
    }
}

impl Host {
    /// Lets the host send [`Message::Fetch`], which its owner must answer.
    pub fn with_downloads(mut self) -> Host {
        self.downloads.is_enabled = true;
        self
    }

    /// Continues whatever waits for a request.
    #[inline(never)]
    pub(crate) fn receive_download(&mut self, result: FetchResult, wall: f64) {
        if !self.downloads.client.receive(result) {
            return;
        }

        self.fetch_wanted_files();
        self.advance_opening(wall);
        self.advance_held_commands(wall);
        self.classroom.retry_waiting(self.run.as_mut(), &mut self.downloads, &mut self.out);

        // Whatever the user asks for next gets a request of its own.
        self.downloads.client.refusal = None;
    }

    /// Boots a cluster for the page, after downloading what its link leaves out.
    pub(crate) fn open_start(&mut self, start: &Start, wall: f64) {
        self.downloads.cancel_opening(&mut self.out);
        if matches!(start, Start::Student { .. }) {
            return self.begin_opening(Opening::Assignment(start.clone()), wall);
        }
        match links::OpeningLink::of(start).filter(|_| self.downloads.is_enabled) {
            Some(link) => self.begin_opening(Opening::Link(Box::new(link)), wall),
            None => self.boot(start, wall),
        }
    }

    fn begin_opening(&mut self, opening: Opening, wall: f64) {
        self.downloads.cancel_opening(&mut self.out);
        self.downloads.client.resolver.expire();
        self.downloads.opening = Some(opening);
        self.advance_opening(wall);
    }

    fn advance_opening(&mut self, wall: f64) {
        let result = match self.downloads.opening.take() {
            Some(Opening::Folder(folder)) => self.advance_folder(*folder, wall),
            Some(Opening::Link(link)) => self.advance_link(link, wall),
            Some(Opening::Assignment(start)) => self.advance_assignment(start, wall),
            None => Ok(()),
        };

        if let Err(reason) = result {
            self.out.push(Message::Refused { reason });
            if self.run.is_none() {
                self.boot(&Start::Default, wall);
            }
        }
    }

    /// Downloads the files that the editor or a tutorial has asked for. Returns whether one of them
    /// has arrived or failed.
    pub(crate) fn fetch_wanted_files(&mut self) -> bool {
        let Some(run) = self.run.as_ref().filter(|_| self.state.workspace.wants_files()) else {
            return false;
        };

        let has_changed = self.downloads.fetch_files(&mut self.state.workspace, run, &mut self.out);
        if has_changed {
            self.request_refresh();
        }
        has_changed
    }

    /// Boots a student's lesson once the assignment's files have arrived.
    fn advance_assignment(&mut self, start: Start, wall: f64) -> Result<(), String> {
        let Start::Student { lesson, .. } = &start else { return Ok(()) };
        match self.downloads.assignment(lesson, &mut self.out) {
            Ok(_) => self.boot(&start, wall),
            Err(Unavailable::Pending) => self.downloads.opening = Some(Opening::Assignment(start)),
            Err(Unavailable::Failed(reason)) => return Err(reason),
        }
        Ok(())
    }

    /// Starts the held commands, in order, as far as their downloads have arrived.
    #[inline(never)]
    pub(crate) fn advance_held_commands(&mut self, wall: f64) {
        while let Some(run) = &self.run
            && let Some(command) =
                self.downloads.take_prepared_command(&self.state.workspace, run, &mut self.out)
        {
            let PreparedCommand { id, line, preparation } = command;
            let failure = preparation.failed_file().map(|(name, error)| explain(name, error));
            self.out.extend(failure.map(|text| Message::Notice { text }));

            // In the past, the command may run twice: on a copy, and then on a new branch.
            self.state.workspace.due_downloads = preparation.inputs(&run.cluster);
            self.execute_input(Command::Terminal(TerminalCommand::Run { id, line }), wall);
            self.state.workspace.due_downloads.clear();
            self.request_save();
        }
    }
}

/// Says why a resource couldn't be downloaded, in the interface language.
pub(crate) fn explain(resource: &str, error: DownloadError) -> String {
    let url = Resource::parse(resource).url();
    let (state, status, minutes) = match error {
        DownloadError::Status(status) => ("status".into(), status, None),
        DownloadError::RateLimited { minutes } => ("limited".into(), 0, minutes),
        DownloadError::Throttled { minutes } => ("throttled".into(), 0, minutes),
        _ => (error.code(), 0, None),
    };
    let retry = match minutes {
        Some(minutes) => t!("download-retry-in", minutes = u32::from(minutes)),
        None => t!("download-retry-later").into(),
    };

    let host = Url::parse(url).address;
    let reason = t!("download-reason", state, host, status = u32::from(status), retry);
    t!("download-failed", url, reason)
}
