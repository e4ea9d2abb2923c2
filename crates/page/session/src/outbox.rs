//! Collects what the page is about to get.
//!
//! A layer never calls the one that draws. It asks here for a frame or a refresh, which the next time
//! slice sends.

use protocol::{LogLine, Message, TimeMessage};

/// The messages for the page, and the requests for its next frame.
#[derive(Default)]
pub(crate) struct Outbox {
    messages: Vec<Message>,
    /// The event log lines about the user's actions, for the next frame.
    announced: Vec<LogLine>,
    is_frame_requested: bool,
    is_refresh_requested: bool,
}

impl Outbox {
    pub fn push(&mut self, message: Message) {
        self.messages.push(message);
    }

    pub fn extend(&mut self, messages: impl IntoIterator<Item = Message>) {
        self.messages.extend(messages);
    }

    /// Shows the user a notice.
    pub fn notice(&mut self, text: impl Into<String>) {
        self.push(Message::Notice { text: text.into() });
    }

    /// Shows the user each of these notices.
    pub fn notices(&mut self, texts: impl IntoIterator<Item = String>) {
        self.extend(texts.into_iter().map(|text| Message::Notice { text }));
    }

    /// Tells the page why something can't be opened.
    pub fn refuse(&mut self, reason: String) {
        self.push(Message::Refused { reason });
    }

    /// Tells the page that the run has changed since it last asked for it.
    pub fn request_save(&mut self) {
        self.push(Message::Time(TimeMessage::Elapsed { unsaved_until: None }));
    }

    /// Takes the queued messages, in order.
    pub fn take(&mut self) -> Vec<Message> {
        std::mem::take(&mut self.messages)
    }

    pub fn message_count(&self) -> usize {
        self.messages.len()
    }

    /// Withdraws all messages after the first `count`.
    pub fn truncate(&mut self, count: usize) {
        self.messages.truncate(count);
    }

    /// Adds a line to the next frame's event log.
    pub fn announce(&mut self, line: LogLine) {
        self.announced.push(line);
    }

    /// Moves the announced lines into the cluster's `log`, in order of time.
    pub fn merge_announced(&mut self, log: &mut Vec<LogLine>) {
        log.append(&mut self.announced);
        base::sort::by_key(log, |line| line.at);
    }

    /// Asks for a frame, even if no diagram changes.
    pub fn request_frame(&mut self) {
        self.is_frame_requested = true;
    }

    /// Asks for a frame, and for the lesson and the panels to be evaluated again.
    pub fn request_refresh(&mut self) {
        self.is_refresh_requested = true;
        self.request_frame();
    }

    pub fn is_frame_requested(&self) -> bool {
        self.is_frame_requested
    }

    pub fn take_frame_request(&mut self) -> bool {
        std::mem::take(&mut self.is_frame_requested)
    }

    pub fn take_refresh_request(&mut self) -> bool {
        std::mem::take(&mut self.is_refresh_requested)
    }
}
