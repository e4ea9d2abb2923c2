//! Finds the commands that wait for the user to type something.
//!
//! A command asks by blocking on its terminal, whether it runs on the user's machine, on a node or in
//! a container. Nothing in the simulation reads the result.

use base::BTreeMap;
use shell::Question;

use crate::Workstation;

/// Returns what a command in a Pod waits to read from the stream with an ID.
pub type StreamQuestions<'a> = &'a dyn Fn(u32) -> Option<Question>;

/// What is known about the running sessions, by their numbers.
#[derive(Clone, Default)]
pub(super) struct Questions {
    /// The stream that each has opened last.
    streams: BTreeMap<usize, u32>,
    /// The questions that the host application has been told about.
    pub announced: BTreeMap<usize, Question>,
}

impl Workstation {
    /// Returns what a command of a session waits to read.
    pub fn question(&self, session: usize, in_stream: StreamQuestions<'_>) -> Option<Question> {
        self.blocked_on(session, in_stream).filter(|question| !question.awaits_user)
    }

    /// Returns whether a command of a session waits for [`shell::terminal::USER_PRESENT`].
    pub fn awaits_user(&self, session: usize, in_stream: StreamQuestions<'_>) -> bool {
        self.blocked_on(session, in_stream).is_some_and(|question| question.awaits_user)
    }

    fn blocked_on(&self, session: usize, in_stream: StreamQuestions<'_>) -> Option<Question> {
        if self.sessions.lines.get(session)?.reads {
            return in_stream(*self.questions.streams.get(&session)?);
        }

        let terminal = session as u32;
        let local = self.sessions.processes.question(terminal);
        local.or_else(|| self.docker.as_ref()?.containers.question(terminal))
    }

    /// Notes that a session's input may go to a stream from now on.
    pub(super) fn note_stream(&mut self, session: usize, stream: u32) {
        self.questions.streams.insert(session, stream);
    }

    /// Adds an output for each session whose question has changed, because asking needn't print.
    pub(super) fn announce_questions(&mut self, in_stream: StreamQuestions<'_>) {
        let terminals = &self.sessions.processes.terminals;
        self.questions.streams.retain(|session, _| terminals.contains_key(&(*session as u32)));

        let mut current = BTreeMap::new();
        let mut changed = Vec::new();
        for session in terminals.keys().map(|terminal| *terminal as usize) {
            let question = self.question(session, in_stream);
            if question.as_ref() != self.questions.announced.get(&session) {
                changed.push(session);
            }
            current.extend(question.map(|question| (session, question)));
        }

        self.questions.announced = current;
        for session in changed {
            if self.printed.iter().all(|output| output.session != session) {
                self.print(session, "");
            }
        }
    }
}
