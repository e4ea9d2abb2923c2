//! Remembers parsed curl and wget command lines, because Pods run them in loops.
//!
//! Such loops take most of a small cluster's time. They aren't skipped: each request is still
//! routed, draws its random numbers and is logged.

use std::cell::RefCell;

use network::{Call, IpAddr};
use shell::files::Kind;

use super::{ClientFiles, HttpClient, HttpClientCall, Output};

/// The maximum number of commands that are remembered.
const COMMANDS_MAX: usize = 32;
/// The size in bytes above which a command's arguments aren't worth keeping.
const ARGUMENT_BYTES_MAX: usize = 512;

thread_local! {
    static COMMANDS: RefCell<Vec<ParsedCommand>> = const { RefCell::new(Vec::new()) };
}

/// A command that read neither stdin nor a file, and the client and first call that it gave.
struct ParsedCommand {
    name: String,
    args: Vec<String>,
    from: IpAddr,
    wget_trust: network::Trust,
    client: HttpClient,
    call: Box<Call>,
}

/// Like [`HttpClient::start`], but reuses the result of an identical invocation.
pub(super) fn start(
    name: &str,
    invocation: &HttpClientCall<'_>,
    files: &mut dyn ClientFiles,
) -> Result<(HttpClient, Box<Call>), Output> {
    let HttpClientCall { args, stdin, from, wget_trust } = *invocation;
    if !stdin.is_empty() {
        return HttpClient::start(name, invocation, files);
    }

    COMMANDS.with_borrow_mut(|commands| {
        for command in commands.iter().rev() {
            if command.from == from
                && command.args == args
                && command.name == name
                && command.wget_trust == wget_trust
            {
                return Ok((command.client.clone(), command.call.clone()));
            }
        }

        let mut files = WatchedFiles { files, is_used: false };
        let (client, call) = HttpClient::start(name, invocation, &mut files)?;
        let bytes: usize = args.iter().map(|arg| arg.len() + 1).sum();
        if files.is_used || bytes > ARGUMENT_BYTES_MAX {
            return Ok((client, call));
        }

        if commands.len() == COMMANDS_MAX {
            commands.clear();
        }
        commands.push(ParsedCommand {
            name: name.into(),
            args: args.iter().map(|arg| arg.to_string()).collect(),
            from,
            wget_trust,
            client: client.clone(),
            call: call.clone(),
        });
        Ok((client, call))
    })
}

/// Files that note whether they were accessed.
struct WatchedFiles<'a> {
    files: &'a mut dyn ClientFiles,
    is_used: bool,
}

impl ClientFiles for WatchedFiles<'_> {
    fn read(&mut self, path: &str) -> Option<String> {
        self.is_used = true;
        self.files.read(path)
    }

    fn kind(&mut self, path: &str) -> Option<Kind> {
        self.is_used = true;
        self.files.kind(path)
    }

    fn write(&mut self, path: &str, text: &str) -> Result<(), String> {
        self.is_used = true;
        self.files.write(path, text)
    }
}

#[cfg(test)]
mod tests {
    use network::{Origin, Payload, Trust};
    use shell::files::{Files, Node, Tree};

    use super::*;
    use crate::net::http_client::ContainerFiles;

    /// Checks that `curl -d DATA` sends `body`, which is also in stdin or the file that it names.
    fn check(data: &str, host: u8, body: &str) {
        let mut tree = Tree::new();
        tree.insert("body".into(), Node::file(body));
        let mut files = Files::of(&mut tree, base::Instant::START);
        let mut files = ContainerFiles { files: &mut files, folder: "/" };

        let from = IpAddr::from([10, 244, 0, host]);
        let stdin = if data == "@-" { body } else { "" };
        let invocation =
            HttpClientCall { args: &["-d", data, "web"], stdin, from, wget_trust: Trust::Public };
        let (_, call) = start("curl", &invocation, &mut files).unwrap();

        assert_eq!(call.from, Origin::Pod(from));
        assert!(matches!(&call.payload, Payload::Http(request) if request.body == body));
    }

    #[test]
    fn a_repeated_command_follows_each_input() {
        for body in ["old", "new"] {
            check("@body", 1, body);
            check("@-", 1, body);
            check(body, 1, body);
            check(body, 2, body);
        }
    }
}
