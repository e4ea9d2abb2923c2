//! Asks the page for real downloads, and holds back what waits for them: a terminal command, a
//! folder that opens by address, a link, or a file in the editor.
//!
//! The page applies the rules for requests and retries, in `web/storage/remote.js`.
//! [`cluster::download`] decides which requests a resource takes, and how it enters the run.

mod assignments;
#[cfg(test)]
mod class_tests;
mod commands;
mod folders;
mod links;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;

use std::collections::VecDeque;

use base::{BTreeMap, Str, Url};
use cluster::download::{DownloadError, Listing, Request, Resolver, Unresolved};
use grading::Unavailable;
use i18n::t;
use protocol::{FetchRequest, FetchResult, Message, Start};

use crate::observe::printed;
use crate::outbox::Outbox;
use crate::run::{ParsedLink, Run};
use crate::workspace::{Workspace, examples};
pub(crate) use folders::{DownloadedFolder, class_address, opened_course};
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
    Assignment {
        lesson: String,
        name: String,
    },
}

/// A run whose downloads have all arrived.
pub(crate) enum ReadyRun {
    Folder(Box<DownloadedFolder>),
    /// A link or a run file that has all its downloads in its log.
    Link(String),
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
    fn fetch(&mut self, name: &str, out: &mut Outbox) -> Option<Result<Str, DownloadError>> {
        self.fetch_in_course(name, None, out)
    }

    /// Like [`Client::fetch`], for a command that may clone the open course's repository.
    fn fetch_in_course(
        &mut self,
        name: &str,
        course: Option<&Listing>,
        out: &mut Outbox,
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
    pub fn enable(&mut self) {
        self.is_enabled = true;
    }

    /// Takes the page's answer to a request. Returns false if there was no such request.
    pub fn receive(&mut self, result: FetchResult) -> bool {
        self.client.receive(result)
    }

    /// Gives whatever the user asks for next a request of its own, even to a host that has just failed.
    pub fn forget_refusal(&mut self) {
        self.client.refusal = None;
    }

    /// Starts downloading what `start` leaves out. Returns false if it can boot as it is. `link`
    /// is the link of `start`, if it has one.
    pub fn begin_start(
        &mut self,
        start: &Start,
        link: Option<&ParsedLink>,
        out: &mut Outbox,
    ) -> bool {
        self.cancel_opening(out);
        let opening = match start {
            Start::Student { lesson, name } => {
                Opening::Assignment { lesson: lesson.clone(), name: name.clone() }
            }
            _ if self.is_enabled
                && let Some(link) = link.and_then(links::OpeningLink::of) =>
            {
                Opening::Link(Box::new(link))
            }
            _ => return false,
        };
        self.begin_opening(opening, out);
        true
    }

    /// Starts downloading the folder at an address. The current cluster runs until that succeeds.
    pub fn begin_folder(&mut self, address: &str, out: &mut Outbox) {
        let url = address.split('?').next().unwrap_or_default();
        out.notice(t!("download-opening", url));
        self.begin_opening(Opening::Folder(Box::new(folders::OpeningFolder::new(address))), out);
    }

    fn begin_opening(&mut self, opening: Opening, out: &mut Outbox) {
        self.cancel_opening(out);
        self.client.resolver.expire();
        self.opening = Some(opening);
    }

    /// Returns the run that waits for downloads, once it has them. The error is a message for the user.
    pub fn advance_opening(&mut self, out: &mut Outbox) -> Result<Option<ReadyRun>, String> {
        let Some(mut opening) = self.opening.take() else { return Ok(None) };
        let mut fetch = |name: &str| self.client.fetch(name, out);
        let ready = match &mut opening {
            Opening::Folder(folder) => {
                folder.advance(&mut fetch)?.map(Box::new).map(ReadyRun::Folder)
            }
            Opening::Link(link) => link.advance(&mut fetch)?.map(ReadyRun::Link),
            Opening::Assignment { lesson, name } => match self.assignment(lesson, out) {
                Ok(_) => Some(ReadyRun::Assignment(Start::Student {
                    lesson: lesson.clone(),
                    name: name.clone(),
                })),
                Err(Unavailable::Pending) => None,
                Err(Unavailable::Failed(reason)) => return Err(reason),
            },
        };

        if ready.is_none() {
            self.opening = Some(opening);
        }
        Ok(ready)
    }

    /// Requests the files that the workspace wants. Returns whether one of them has arrived or failed.
    pub fn fetch_files(&mut self, workspace: &mut Workspace, run: &Run, out: &mut Outbox) -> bool {
        if !workspace.wants_files() {
            return false;
        }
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
        if has_changed {
            out.request_refresh();
        }
        has_changed
    }

    fn cancel_opening(&mut self, out: &mut Outbox) {
        // The page expects an answer to each boot.
        if let Some(Opening::Link(_) | Opening::Assignment { .. }) = self.opening.take() {
            out.refuse(t!("download-canceled").into());
        }
    }

    /// Drops what waits for downloads, because another cluster boots.
    pub(crate) fn abandon(&mut self, out: &mut Outbox) {
        self.cancel_opening(out);
        for command in self.commands.drain(..) {
            out.push(printed::ended(command.id));
        }
    }
}
