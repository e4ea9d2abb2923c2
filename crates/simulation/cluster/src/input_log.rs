//! The input log: all external commands of a run, with their numbers, outcomes and effects.

use apiserver::http::HttpRequest;
use base::{Instant, Shared};

use crate::effects::Effects;
use crate::outcomes::Outcomes;
use crate::{Command, CommandOutcome, Entry};

/// The commands that the cluster has received.
#[derive(Clone, Default)]
pub(crate) struct InputLog {
    entries: Shared<Vec<Entry>>,
    /// The number of the current or most recent command, to which writes are attributed.
    pub current: u32,
    /// The number of a command to skip, in a replay that tests its effect.
    omitted: Option<u32>,
    pub outcomes: Outcomes,
    pub effects: Effects,
    /// The HTTP requests to the API server, while a test records them. They aren't replayed.
    pub http_requests: Option<Vec<HttpRequest>>,
}

impl InputLog {
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Appends a command, makes it the current one and returns its number.
    pub fn record(&mut self, at: Instant, command: Command) -> u32 {
        self.entries.push(Entry { at, command });
        self.current += 1;
        self.current
    }

    /// Keeps a copy of a request, if requests are recorded.
    pub fn note_http_request(&mut self, request: &HttpRequest) {
        if let Some(requests) = &mut self.http_requests {
            requests.push(request.clone());
        }
    }

    /// Returns the outcome of each entry.
    pub fn entry_outcomes(&self) -> Vec<CommandOutcome> {
        (1..=self.entries.len() as u32).map(|number| self.outcomes.get(number)).collect()
    }

    pub fn omit(&mut self, number: u32) {
        self.omitted = Some(number);
    }

    /// Returns whether the current command is to be skipped.
    pub fn is_current_omitted(&self) -> bool {
        self.omitted == Some(self.current)
    }
}
