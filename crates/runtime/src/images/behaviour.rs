//! What a program of an image does: rows of `images.txt`, and how they become a server, a script or a task.

use std::sync::Arc;

use base::{Duration, Str};
use network::Protocol;

use super::fill::{Known, fill};
use super::inside::{Act, ProcessEnv};
use super::settings;
use super::store::Store;
use crate::server::{Answer, DefaultResponse, Row, Server};
use crate::shell::compile;

/// A program.
#[derive(Clone, Debug, Default)]
pub struct Behaviour {
    /// The commands that start it.
    pub names: Vec<Str>,
    /// It is about these first arguments only; about every other if there are none.
    pub first: Vec<Str>,
    /// What it does.
    pub does: Does,
    /// The ports on which it listens.
    pub ports: Vec<Port>,
    /// The server without what depends on its command line.
    pub server: Option<Box<Server>>,
    /// Settings of what it keeps.
    pub set: Vec<Str>,
    /// The format of the settings that it reads from files: `nginx`, `redis`.
    pub settings: Str,
    /// Options that name what it takes: `memory`, `cpu`, `time`.
    pub takes: Vec<(Str, Vec<Str>)>,
}

/// What a program does.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Does {
    /// It listens, or only runs.
    #[default]
    Serves,
    /// It is a script.
    Script(Str),
    /// It prints and ends: code, time, text.
    Ends(i32, Duration, Str),
}

/// A port, and where else its number may come from.
#[derive(Clone, Debug, PartialEq)]
pub struct Port {
    /// The usual number.
    pub number: u16,
    /// Its protocol.
    pub protocol: Protocol,
    /// Options, and variables with a `$`.
    pub from: Vec<Str>,
}

/// With what a program is started.
pub struct Line<'a> {
    /// The command line.
    pub words: &'a [String],
    /// The tag of its image.
    pub tag: &'a str,
    /// Variables, files, the host name.
    pub around: &'a ProcessEnv<'a>,
}

impl Line<'_> {
    /// The value of an option: `--port=80` or `--port 80`.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.words.iter().enumerate().skip(1).find_map(|(at, word)| {
            match word.strip_prefix(name)? {
                "" => self.words.get(at + 1).map(String::as_str),
                rest => rest.strip_prefix('='),
            }
        })
    }

    /// The value of an option or, with a `$`, of a variable.
    pub fn value(&self, name: &str) -> Option<&str> {
        match name.strip_prefix('$') {
            Some(name) => self.around.env.get(name).map(Str::as_str).filter(|v| !v.is_empty()),
            None => self.option(name),
        }
    }

    /// A text with all that is known when a program starts.
    pub fn fill(&self, text: &str, port: u16) -> Str {
        if !text.contains("{{") {
            return text.into();
        }
        let known = |name: &str| {
            Known::Value(match name {
                "tag" => self.tag.into(),
                "version" => version(self.tag).into(),
                "words" => self.words.join(" "),
                "args" => self.words[1..].join(" "),
                "port" => port.to_string(),
                _ if name.starts_with(['$', '-']) => self.value(name).unwrap_or_default().into(),
                _ => return Known::Later,
            })
        };
        fill(text, &known).into()
    }
}

/// The numbers of a tag: `1.27` of `v1.27-alpine`; empty if it has none.
pub fn version(tag: &str) -> &str {
    let tag = tag.strip_prefix('v').unwrap_or(tag);
    let end = tag.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(tag.len());
    &tag[..end]
}

impl Port {
    fn number(&self, line: &Line<'_>) -> u16 {
        let named = self.from.iter().find_map(|name| line.value(name));
        let digits = named.and_then(|text| text.rsplit(':').next()?.parse().ok());
        digits.unwrap_or(self.number)
    }
}

impl Behaviour {
    /// Whether a command line starts it.
    pub fn fits(&self, name: &str, first: Option<&String>) -> bool {
        self.names.iter().any(|own| *own == name)
            && (self.first.is_empty()
                || first.is_some_and(|first| self.first.iter().any(|own| own == first)))
    }

    /// What it does with this command line.
    pub fn act(&self, line: &Line<'_>) -> Act {
        match &self.does {
            Does::Serves => Act::Serves(Box::new(self.server(line))),
            Does::Ends(code, takes, prints) => {
                Act::Ends { takes: *takes, prints: line.fill(prints, 0), code: *code }
            }
            Does::Script(text) => match compile(text) {
                Ok(script) => Act::Runs(script, line.words[1..].iter().map(Str::from).collect()),
                Err(why) => {
                    Act::Ends { takes: Duration::ZERO, prints: format!("{why}\n").into(), code: 2 }
                }
            },
        }
    }

    fn server(&self, line: &Line<'_>) -> Server {
        let mut server = match &self.server {
            Some(server) => (**server).clone(),
            None => Server::new(&[], DefaultResponse::Connects),
        };
        server.ports = self.ports.iter().map(|p| (p.number(line), p.protocol)).collect();
        let port = server.ports.first().map_or(0, |(port, _)| *port);
        let host = |text: &Str| {
            let text = line.fill(text, port);
            let known = |name: &str| match name {
                "host" => Known::Value(line.around.hostname.into()),
                _ => Known::Value(String::new()),
            };
            if text.contains("{{") { fill(&text, &known).into() } else { text }
        };
        server.greeting = server.greeting.iter().map(host).collect();
        if let DefaultResponse::Files(_, _, name) = &mut server.says {
            *name = line.fill(name, port);
        }
        if server.rows.iter().any(Row::depends) {
            server.rows = server.rows.iter().map(|row| row.filled(line, port)).collect();
        }
        if let Some(store) = &server.store {
            let set = self.set.iter().map(|text| line.fill(text, port)).collect();
            let folder = line.fill(&store.folder, port);
            server.store = Some(Arc::new(Store { speaks: store.speaks, folder, set }));
        }
        for (what, options) in &self.takes {
            if let Some(value) = options.iter().find_map(|name| line.value(name)) {
                take(&mut server, what, value);
            }
        }
        settings::read(&mut server, &self.settings, line);
        server
    }
}

impl Row {
    /// Whether it depends on how the program is started.
    fn depends(&self) -> bool {
        matches!(&self.answer, Answer::Text(_, text) if text.contains("{{"))
    }

    fn filled(&self, line: &Line<'_>, port: u16) -> Row {
        let answer = match &self.answer {
            Answer::Text(status, text) => Answer::Text(*status, line.fill(text, port)),
            pass @ Answer::Pass(..) => pass.clone(),
        };
        Row { answer, ..self.clone() }
    }
}

/// Memory, processors or time that the command line tells.
fn take(server: &mut Server, what: &str, value: &str) {
    let digits = value.find(|c: char| !c.is_ascii_digit()).unwrap_or(value.len());
    let Ok(number) = value[..digits].parse::<i64>() else { return };
    let unit = value[digits..].chars().next().unwrap_or(' ').to_ascii_lowercase();
    match (what, unit) {
        ("memory", unit) => {
            let shift = "bkmgt".find(unit).map_or(0, |at| at as u32 * 10);
            server.memory = Some(number.saturating_mul(1 << shift));
        }
        ("cpu", _) => server.load = number.saturating_mul(1_000),
        _ => {
            let seconds = match unit {
                'm' => 60,
                'h' => 3_600,
                'd' => 86_400,
                _ => 1,
            };
            server.ends = Some((Duration::secs(number.saturating_mul(seconds)), 0));
        }
    }
}
