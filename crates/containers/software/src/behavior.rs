//! The definitions of programs, and their conversion to a server, script or task.

mod describe;

use std::sync::Arc;

use base::{Duration, Str};
use images::{Condition, Listener};
use shell::compile;

use crate::database::Store;
use crate::invocation::{Line, ProgramAction, ends};
use crate::precheck::{Checked, Precheck};
use crate::server::dependencies::Dependencies;
use crate::server::{Answer, DefaultResponse, Row, Server};
use crate::startup::DataDir;
use crate::{config, file_server};

/// The definition of a program in an image.
#[derive(Clone, Debug, Default)]
pub struct Behavior {
    /// The command names that start the program.
    pub names: Vec<Str>,
    /// The subcommands (first arguments) that this definition applies to. Empty matches any.
    pub first: Vec<Str>,
    /// The patterns of the tags that this definition applies to. Empty matches any.
    pub tags: Vec<Str>,
    /// The arguments and variables that this definition applies to.
    pub when: Condition,
    /// The kind of program.
    pub does: ProgramKind,
    /// The listening ports.
    pub ports: Vec<Listener>,
    /// The server template, before the command line is applied.
    pub server: Option<Box<Server>>,
    /// The database settings, each as `name value`.
    pub set: Vec<Str>,
    /// The addresses that the program depends on.
    pub dependencies: Dependencies,
    /// The named texts that routes include with `{{=NAME}}`.
    pub texts: Vec<(Str, Str)>,
    /// The format of the configuration files to read, such as `nginx` or `redis`.
    pub settings: Str,
    /// The flags that set the program's `memory`, `cpu` or `time` usage.
    pub takes: Vec<(Str, Vec<Str>)>,
    /// The flags that set the address to listen on.
    pub binds: Vec<Str>,
    /// The output of `--version`.
    pub version: Str,
    /// Whether the program reads its configuration again on SIGHUP.
    pub reloads: bool,
    /// Whether the program's real work is skipped, which is recorded as an assumption.
    pub is_assumed: bool,
}

/// The kind of a program.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum ProgramKind {
    /// A long-running process, which may listen on ports.
    #[default]
    Serves,
    /// A shell script, or a Node.js program.
    Script(Str),
    /// A built-in script, by its name.
    ScriptFile(Str),
    /// Prints its output and exits.
    Ends {
        /// The exit code.
        code: i32,
        /// The run time.
        takes: Duration,
        /// The simulator's own line about the program, if any.
        note: Str,
        /// The output.
        prints: Str,
    },
    /// A command that signals the server. Holds pairs of an argument and the signal that it selects.
    Signals(Vec<(Str, Str)>),
    /// BusyBox `httpd`.
    FileServer,
}

impl Behavior {
    /// Returns a definition that starts this server again, so that a description can change it.
    pub fn of_server(server: &Server) -> Behavior {
        let listener = |&(number, protocol)| Listener {
            number,
            protocol,
            is_loopback: false,
            from: Vec::new(),
        };
        Behavior {
            ports: server.ports.iter().map(listener).collect(),
            set: server.store.as_ref().map(|store| store.set.clone()).unwrap_or_default(),
            server: Some(Box::new(server.clone())),
            ..Behavior::default()
        }
    }

    /// Returns whether this definition matches a command name, first argument and image tag.
    pub fn fits(&self, name: &str, first: Option<&String>, tag: &str) -> bool {
        self.names.iter().any(|candidate| *candidate == name)
            && (self.tags.is_empty()
                || self.tags.iter().any(|pattern| images::tags::matches(pattern, tag)))
            && (self.first.is_empty()
                || first.is_some_and(|first| self.first.iter().any(|candidate| candidate == first)))
    }

    /// Instantiates the program for a command line.
    pub fn act(&self, line: &Line<'_>) -> ProgramAction {
        let is_server = self.does == ProgramKind::Serves;
        if let Some(action) =
            line.version(&self.version).filter(|_| is_server && self.first.is_empty())
        {
            return action;
        }

        if is_server || self.settings.is_empty() {
            return self.action(line);
        }

        // Other programs of a server read its configuration too, and look up the names in it.
        let mut names = match self.server(line) {
            Ok(server) => server.requires,
            Err(why) => return ProgramAction::Fails(why),
        };
        names.retain(|requirement| requirement.only_resolves);

        let then = match self.action(line) {
            action if names.is_empty() => return action,
            ProgramAction::Ends { prints, code, .. } => Checked::Ends(prints, code),
            ProgramAction::Signals(signal) => Checked::Signals(signal),
            action => return action,
        };
        ProgramAction::Checks(Box::new(Precheck { names, then }))
    }

    /// Returns what the program does if nothing is wrong with its server's configuration.
    fn action(&self, line: &Line<'_>) -> ProgramAction {
        match &self.does {
            ProgramKind::Serves => match self.server(line) {
                Ok(server) => ProgramAction::Serves(Box::new(server)),
                Err(error) => ProgramAction::Fails(error),
            },
            ProgramKind::FileServer => file_server::httpd(line.words, line.folder),
            ProgramKind::Signals(signals) => {
                let is_given = |argument: &Str| line.words.iter().any(|word| argument == word);
                match signals.iter().find(|(argument, _)| is_given(argument)) {
                    Some((_, signal)) => ProgramAction::Signals(signal.clone()),
                    None => ProgramAction::Fails(format!("{}: invalid option", line.words[0])),
                }
            }
            ProgramKind::Ends { code, takes, note, prints } => ProgramAction::Ends {
                takes: *takes,
                note: note.clone(),
                prints: line.fill_output(prints, 0),
                code: *code,
            },
            ProgramKind::Script(text) => run_script(text, line),
            ProgramKind::ScriptFile(name) => {
                let text = images::built_in_script(name).expect("descriptions are validated");
                run_script(text, line)
            }
        }
    }

    fn server(&self, line: &Line<'_>) -> Result<Server, String> {
        let mut server = match &self.server {
            Some(server) => (**server).clone(),
            None => Server::new(&[], DefaultResponse::Connects),
        };
        server.ports = self.ports.iter().map(|p| (line.port(p).0, p.protocol)).collect();
        let port = server.ports.first().map_or(0, |(port, _)| *port);
        let bound = self.binds.iter().find_map(|name| Some((name, line.value(name)?)));
        let is_local = bound.is_some_and(|(name, addresses)| line.binds_loopback(name, addresses));
        let ports = self.ports.iter().map(|listener| line.port(listener));
        let local = ports.filter(|(_, is_loopback)| is_local || *is_loopback);
        server.loopback.extend(local.map(|(number, _)| number));
        if self.reloads {
            server.reload_command = line.words.to_vec();
        }

        self.fill_templates(&mut server, line, port);
        self.dependencies.add_to(&mut server, line);

        if let Some(store) = &server.store {
            let set = self.set.iter().map(|text| line.fill(text, port)).collect();
            let folder = line.fill(&store.folder, port);
            server.store = Some(Arc::new(Store { speaks: store.speaks, folder, set }));
        }
        if let Some(data) = server.data.take().filter(|data| !data.denied.is_empty()) {
            let path = shell::files::join(line.folder, &line.fill(&data.path, port)).into();
            let is_excused = line.words.iter().any(|word| word.contains("lost+found"));
            let unclean = if is_excused {
                Str::new()
            } else {
                line.fill_with(&data.unclean, port, &self.texts)
            };
            let entries = data.entries.iter().map(|name| line.fill(name, port)).collect();
            let files = data.files.iter().map(|(name, text)| (name.clone(), line.fill(text, port)));
            let files = files.collect();
            let data = DataDir { path, unclean, entries, files, ..DataDir::clone(&data) };
            server.data = Some(Arc::new(data));
        }
        for (what, options) in &self.takes {
            if let Some(value) = options.iter().find_map(|name| line.value(name)) {
                take(&mut server, what, value);
            }
        }
        config::read(&mut server, &self.settings, line)?;
        server.loaded_files = line.process_env.take_loaded_files();
        server.select_root_steps(line);
        server.refuses_loopback |= line.process_env.inputs.excludes_loopback();
        Ok(server)
    }

    /// Expands the placeholders of a server's logs and responses that are known at startup.
    fn fill_templates(&self, server: &mut Server, line: &Line<'_>, port: u16) {
        let expand = |text: &str| line.fill_with(text, port, &self.texts);

        server.greeting = server.greeting.iter().map(|text| line.fill_output(text, port)).collect();
        server.each = expand(&server.each);
        if let DefaultResponse::Files(_, _, name) = &mut server.says {
            *name = line.fill(name, port);
        }
        let fill_row = |row: &Row| line.meets(&row.when).then(|| row.filled(&expand));
        if server.rows.iter().any(Row::depends) {
            server.rows = server.rows.iter().filter_map(fill_row).collect();
        }

        server.triggers.retain(|trigger| line.meets(&trigger.description.when));
        for trigger in &mut server.triggers {
            trigger.rows = trigger.rows.iter().filter_map(fill_row).collect();
            if let Some(log) = &mut trigger.description.log {
                *log = line.fill_output(log, port);
            }
        }
    }
}

impl Row {
    /// Returns whether the route has a condition or placeholders.
    fn depends(&self) -> bool {
        matches!(&self.answer, Answer::Text(_, text) if text.contains("{{"))
            || matches!(self.answer, Answer::Calls(_) | Answer::Proxy(_))
            || !self.when.is_empty()
    }

    fn filled(&self, expand: &dyn Fn(&str) -> Str) -> Row {
        let answer = match &self.answer {
            Answer::Text(status, text) => Answer::Text(*status, expand(text)),
            Answer::Calls(route) => Answer::Calls(Arc::new(route.expanded(expand))),
            Answer::Proxy(urls) => Answer::proxy(urls.iter().map(|url| expand(url)).collect()),
            pass @ (Answer::Pass(..) | Answer::Balance(_)) => pass.clone(),
        };
        Row { answer, ..self.clone() }
    }
}

/// Starts a script with the interpreter that its first line selects.
fn run_script(text: &str, line: &Line<'_>) -> ProgramAction {
    if images::is_javascript(text) {
        return ProgramAction::RunsJavaScript(text.into());
    }

    match compile(text) {
        Ok(script) => ProgramAction::Runs(script, line.words[1..].iter().map(Str::from).collect()),
        Err(error) => ends(0, format!("{error}\n"), 2),
    }
}

/// Applies a `memory`, `cpu` or `time` flag to a server.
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
