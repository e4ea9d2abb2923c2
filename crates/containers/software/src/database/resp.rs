//! The requests of RESP, the protocol that Redis clients speak.
//!
//! A described server keeps nothing about a connection, so the client's end does that in a [`Session`].

use base::bytes;

/// The words of a command.
pub type Command = Vec<String>;

/// Removes one complete command from the front of `input`.
pub fn take_command(input: &mut &[u8]) -> Option<Command> {
    let mut rest = *input;
    let mut words = Vec::new();
    for _ in 0..take_length(&mut rest, b"*")? {
        let length = take_length(&mut rest, b"$")?;
        let (word, after) = rest.split_at_checked(length)?;
        rest = after.strip_prefix(b"\r\n")?;
        words.push(bytes::text(word));
    }

    *input = rest;
    Some(words)
}

fn take_length(input: &mut &[u8], marker: &[u8]) -> Option<usize> {
    let rest = input.strip_prefix(marker)?;
    let (digits, rest) = rest.split_at(rest.iter().position(|byte| !byte.is_ascii_digit())?);
    *input = rest.strip_prefix(b"\r\n")?;
    str::from_utf8(digits).ok()?.parse().ok()
}

/// Repeats a connection's `AUTH` in each of its messages, and keeps commands whole.
#[derive(Clone, Debug, Default)]
pub struct Session {
    /// The latest `AUTH` command, as it was sent.
    login: String,
    has_repeated_login: bool,
    /// Whether the client has sent `QUIT`, after which the server closes the connection.
    pub has_quit: bool,
}

impl Session {
    /// Removes the next message from what a client has written. Text in other protocols goes as it is.
    pub fn take_message(&mut self, unsent: &mut String) -> Option<String> {
        if !unsent.starts_with('*') {
            self.has_repeated_login = false;
            return Some(std::mem::take(unsent)).filter(|text| !text.is_empty());
        }

        let earlier_login = self.login.clone();
        let all = bytes::bytes(unsent);
        let mut rest = &all[..];
        let mut end = 0;
        while let Some(command) = take_command(&mut rest) {
            let start = std::mem::replace(&mut end, all.len() - rest.len());
            match command.first().map(|name| name.to_lowercase()).as_deref() {
                Some("auth") => self.login = bytes::text(&all[start..end]),
                Some("quit") => self.has_quit = true,
                _ => {}
            }
        }

        *unsent = bytes::text(rest);
        self.has_repeated_login = !earlier_login.is_empty();
        (end > 0).then(|| earlier_login + &bytes::text(&all[..end]))
    }

    /// Returns the replies to the commands that the client itself sent.
    pub fn own_replies<'a>(&self, text: &'a str) -> &'a str {
        text.split_once("\r\n").filter(|_| self.has_repeated_login).map_or(text, |(_, rest)| rest)
    }
}
