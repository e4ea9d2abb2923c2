//! Converts the output of a shell session to messages for the page's terminal.

use cluster::{Cluster, TerminalOutput};
use protocol::output::plain_text;
use protocol::{Message, Reads, TerminalMessage};

use super::mentions::mentions;

/// The exit code after SIGINT.
const INTERRUPTED: i32 = 130;

/// Converts a shell session's output to a message for the page.
pub(crate) fn output(cluster: &Cluster, id: u32, output: &TerminalOutput) -> Message {
    let text = format!("{}{}", output.job_notice, output.text);
    let reads = if output.done.is_some() { None } else { reads(output.question, output.reads) };

    Message::Terminal(TerminalMessage::Printed {
        id,
        mentions: mentions(cluster, &text),
        text,
        fresh: output.fresh,
        reads,
        code: output.done,
    })
}

/// Returns what a running session takes the user's next line as.
pub(crate) fn reads(question: Option<shell::Question>, takes_input: bool) -> Option<Reads> {
    match question {
        Some(question) if question.is_hidden => Some(Reads::HiddenAnswer),
        Some(_) => Some(Reads::Answer),
        None => takes_input.then_some(Reads::Commands),
    }
}

/// Returns the message for output that a pager shows.
pub(crate) fn paged(output: &TerminalOutput) -> Option<Message> {
    let pager = output.pager?;
    Some(Message::Terminal(TerminalMessage::Page { pager, text: plain_text(&output.text) }))
}

/// Returns the message that ends a terminal command whose branch is no longer live.
pub(crate) fn ended(id: u32) -> Message {
    exited(id, String::new(), INTERRUPTED)
}

/// Returns the message that ends a terminal command without running it.
pub(crate) fn refused(id: u32, reason: &str) -> Message {
    exited(id, format!("{reason}\n"), 1)
}

fn exited(id: u32, text: String, code: i32) -> Message {
    Message::Terminal(TerminalMessage::Printed {
        id,
        text,
        mentions: Vec::new(),
        fresh: false,
        reads: None,
        code: Some(code),
    })
}
