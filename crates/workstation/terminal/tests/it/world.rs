//! The test harness: runs scripts of commands against an API server and checks their output.

use apiserver::http::{HttpAnswer, HttpRequest, Stream};
use apiserver::{ApiServer, WatchId};
use base::{BTreeMap, Duration, Instant};
use kubectl::{Call, Headers, Home, Progress, Response, Server, Session};
use network::{HttpResponse, Outcome, Payload, Trace};

use crate::line;

/// An API server, a clock, the open watches, and some files.
struct World {
    server: ApiServer,
    now: Instant,
    streams: BTreeMap<u64, (Stream, Vec<Vec<u8>>)>,
    opened: u64,
    files: BTreeMap<String, String>,
    home: Home,
}

fn start(line: &str) -> Session {
    let line = line::parse(line).expect("a simple line");
    terminal::start(Call { words: line.words, stdin: line.stdin, ..Call::default() })
}

/// Runs a script and checks each command's output.
///
/// `$ COMMAND` runs a command, with an optional here-document. Its expected output follows, ending
/// in `(exit N)` if it fails. `$& COMMAND` runs in the background, and its later output is prefixed
/// with `| `. `@ SECONDS` advances the clock. `# TEXT` is a comment.
pub fn check(script: &str) {
    let mut world = World::new();
    let mut background: Option<Session> = None;
    let mut transcript = String::new();
    let mut lines = script.trim_start_matches('\n').lines().peekable();

    while let Some(line) = lines.next() {
        let is_quiet = line.starts_with('#') || line.trim().is_empty();
        if !(is_quiet
            || line.starts_with("$ ")
            || line.starts_with("$& ")
            || line.starts_with("@ "))
        {
            continue;
        }
        transcript.push_str(line);
        transcript.push('\n');

        if let Some(seconds) = line.strip_prefix("@ ") {
            world.now += Duration::secs(seconds.parse().expect("seconds"));
        } else if let Some(command) = line.strip_prefix("$& ") {
            let mut session = start(command);
            transcript.push_str(&world.advance(&mut session).text());
            background = Some(session);
            continue;
        } else if let Some(first) = line.strip_prefix("$ ") {
            let mut command = first.to_string();
            if first.contains("<<EOF") {
                for line in lines.by_ref() {
                    transcript.push_str(line);
                    transcript.push('\n');
                    command.push('\n');
                    command.push_str(line);
                    if line == "EOF" {
                        break;
                    }
                }
            }
            transcript.push_str(&world.run(&command));
            if !transcript.ends_with('\n') {
                transcript.push('\n');
            }
        }

        if let Some(session) = &mut background {
            let progress = world.advance(session);
            for line in progress.text().lines() {
                transcript.push_str(&format!("| {line}\n"));
            }
            if progress.done.is_some() {
                background = None;
            }
        }
    }

    let squeeze = |text: &str| {
        text.trim_start_matches('\n').lines().map(str::trim_end).collect::<Vec<_>>().join("\n")
    };
    let (transcript, wanted) = (squeeze(&transcript), squeeze(script));
    let without_gaps =
        |text: &str| text.lines().filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n");
    assert!(
        without_gaps(&transcript) == without_gaps(&wanted),
        "\n--- wanted\n{wanted}\n--- told\n{transcript}\n"
    );
}

/// Runs commands against an API server with this many ConfigMaps, and returns the output of each.
pub fn outputs_with_config_maps(count: usize, commands: &[&str]) -> Vec<String> {
    let mut world = World::new();
    for number in 0..count {
        let body = format!(r#"{{"metadata":{{"name":"c{number:05}"}}}}"#);
        world.http("POST", "/api/v1/namespaces/default/configmaps", JSON, body.as_bytes());
    }
    commands.iter().map(|command| world.run(command)).collect()
}

impl World {
    fn new() -> World {
        let mut server = ApiServer::new(1);
        server.bootstrap(Instant::START);
        let mut world = World {
            server,
            now: Instant::START,
            streams: BTreeMap::new(),
            opened: 0,
            files: BTreeMap::new(),
            home: Home::default(),
        };
        for name in ["default", "kube-system"] {
            let body = format!(r#"{{"metadata":{{"name":"{name}"}}}}"#);
            world.http("POST", "/api/v1/namespaces", JSON, body.as_bytes());
        }
        let account = r#"{"metadata":{"name":"default"}}"#;
        let path = "/api/v1/namespaces/default/serviceaccounts";
        world.http("POST", path, JSON, account.as_bytes());
        world.files.insert("app.conf".into(), "mode=fast\n".into());
        world.now += Duration::secs(60);
        world
    }

    /// Runs a command to completion, for at most one virtual minute.
    fn run(&mut self, command: &str) -> String {
        let mut session = start(command);
        let (mut text, end) = (String::new(), self.now + Duration::secs(60));
        loop {
            let progress = self.advance(&mut session);
            if progress.clear {
                text.push_str("(clear)\n");
            }
            text.push_str(&progress.text());
            match progress.done {
                Some(0) => return text,
                Some(code) => return format!("{text}(exit {code})\n"),
                None => self.now = progress.next.expect("a command that goes on says when"),
            }
            if self.now >= end {
                return text + "(does not end)\n";
            }
        }
    }

    fn advance(&mut self, session: &mut Session) -> Progress {
        let mut home = std::mem::take(&mut self.home);
        let progress = session.advance(self.now, self, &mut home);
        self.home = home;
        progress
    }

    fn request(method: &str, path: &str, headers: Headers<'_>) -> HttpRequest {
        let request = HttpRequest::local(method, path).header("user-agent", "kubectl");
        headers.iter().fold(request, |request, (name, value)| request.header(name, value))
    }
}

const JSON: Headers<'_> = &[("content-type", "application/json")];

impl Server for World {
    fn http(&mut self, method: &str, path: &str, headers: Headers<'_>, body: &[u8]) -> Response {
        let request = World::request(method, path, headers).body(body);
        match self.server.http(self.now, &request) {
            HttpAnswer::Response(response) => {
                Response { code: response.code, headers: response.headers, body: response.body }
            }
            HttpAnswer::Kubelet(forward) => {
                let text = format!("2026-01-01T00:01:00.000000000Z log of {}\n", forward.pod);
                let has_times = forward.query.iter().any(|(k, v)| k == "timestamps" && v == "true");
                let body = if has_times { text.as_str() } else { &text[31..] };
                Response { code: 200, headers: Vec::new(), body: body.into() }
            }
            HttpAnswer::Watch(_) => panic!("a watch is opened by Server::watch"),
        }
    }

    fn watch(&mut self, path: &str, headers: Headers<'_>) -> Result<u64, Response> {
        match self.server.http(self.now, &World::request("GET", path, headers)) {
            HttpAnswer::Watch(stream) => {
                self.opened += 1;
                let first = stream.first.split_inclusive(|b| *b == b'\n').map(<[u8]>::to_vec);
                let first = first.collect();
                self.streams.insert(self.opened, (stream, first));
                Ok(self.opened)
            }
            HttpAnswer::Response(response) => {
                Err(Response { code: response.code, headers: Vec::new(), body: response.body })
            }
            other => panic!("{other:?}"),
        }
    }

    fn poll_watch(&mut self, id: u64) -> Vec<Vec<u8>> {
        for (watch, event) in self.server.take_events() {
            let found = self.streams.values_mut().find(|(stream, _)| stream.id == watch);
            if let Some((stream, lines)) = found {
                lines.push(self.server.frame(self.now, stream, &event));
            }
        }
        self.streams.get_mut(&id).map(|(_, lines)| std::mem::take(lines)).unwrap_or_default()
    }

    fn close_watch(&mut self, id: u64) {
        if let Some((stream, _)) = self.streams.remove(&id) {
            let watch: WatchId = stream.id;
            self.server.unwatch(watch);
        }
    }

    /// Responds by the host's name: `echo` repeats the request, and `slow`, `dropped` and `busy` misbehave.
    fn send(&mut self, from: &str, url: &str, call: network::Call) -> Option<Trace> {
        let Payload::Http(request) = &call.payload else { return None };
        let address = "10.0.0.1:80".parse().unwrap();
        let respond = |status, body: String| {
            Outcome::Answered(network::Response::Http(HttpResponse::new(status, body)))
        };

        let (outcome, seconds) = match request.hostname() {
            "dropped" => (Outcome::ConnectTimeout(address), 30),
            "slow" => (respond(200, "late\n".into()), 3),
            "busy" => (respond(503, "busy\n".into()), 0),
            "echo" => {
                let network::HttpRequest { method, host, path, body, .. } = request;
                let trust = if request.tls { format!(" {:?}", call.trust) } else { String::new() };
                let body = body.replace("\r\n", "|");
                (respond(200, format!("{method} {host}{path}{trust} [{body}]\n")), 0)
            }
            _ => (respond(200, format!("{url} asked from {from:?}\n")), 0),
        };
        Some(Trace { latency: base::Duration::secs(seconds), ..Trace::local(outcome) })
    }

    fn write(&mut self, path: &str, text: &str) -> Result<(), String> {
        self.files.insert(path.into(), text.into());
        Ok(())
    }

    fn file(&mut self, path: &str) -> Option<String> {
        self.files.get(path).cloned()
    }
}
