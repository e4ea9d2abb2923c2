//! Replays the author's run, and translates its input log to a scene's actions and files.
//!
//! Unlike a lesson's solution, a demo keeps the commands that fail or only look. Nobody types into a
//! scene, so input becomes a here-document, and Ctrl-C becomes `timeout`.

use base::words::shell_quote;
use base::{Instant, Str};
use cluster::download::Downloaded;
use cluster::{Cluster, Command, CommandOutcome, Entry, write_log};
use course::commands::{Interaction, interaction};
use i18n::t;
use scenario::{Names, STARTER_BYTES_MAX, STARTER_FILES_MAX, Scenario, TimelineEvent};

use super::SceneSource;
use super::state::{self, State};
use crate::commands::{label, quote, with_stdin};
use crate::recording::{
    edit_patches, is_kubectl_edit, request_command, without_tty, write_command,
};

/// What the author did, at the original times.
#[derive(Default)]
pub(super) struct Demo {
    pub steps: Vec<DemoStep>,
    /// The files that the terminal starts with.
    pub files: Vec<(Str, Str)>,
    /// The times at which objects changed, in order.
    pub changes: Vec<Instant>,
    /// Finds the objects with generated names in another run.
    pub names: Names,
    /// A sentence for each input that a scene can't repeat.
    pub omissions: Vec<String>,
    /// The URL and the file name of each example that was downloaded.
    examples: Vec<(Str, String)>,
    /// The scripts that need `chmod` before they run, because a scene's files have no modes.
    scripts: Vec<Str>,
    /// The session of each editor whose line goes on once it closes, and the rest of that line.
    after_editor: Vec<(usize, String)>,
    /// The actions since the last bookmark.
    pending: Vec<Action>,
}

/// A bookmark, and the actions since the previous one.
pub(super) struct DemoStep {
    pub actions: Vec<Action>,
    pub end: Instant,
    pub text: String,
    pub focus: Option<Str>,
    pub state: State,
    /// The outcome of each log entry so far.
    pub outcomes: Vec<CommandOutcome>,
}

/// A command or a fault.
pub(super) struct Action {
    pub at: Instant,
    pub what: TimelineEvent,
    /// The index of the log entry whose exit code it must have, if it's a plain copy.
    pub original: Option<usize>,
    /// When the author pressed Ctrl-C.
    pub interrupted: Option<Instant>,
}

impl Demo {
    pub fn replay(scenario: &Scenario, source: &SceneSource<'_>) -> Result<Demo, String> {
        let mut cluster = super::start(scenario, source.cluster.releases())?;
        let mut demo = Demo { files: scenario.files.clone(), ..Demo::default() };
        let log = &source.cluster.log()[..source.moments.last().map_or(0, |last| last.log_length)];
        let mut mentions = log.to_vec();

        for moment in source.moments {
            let done = cluster.log().len();
            for (index, entry) in log.iter().enumerate().take(moment.log_length).skip(done) {
                demo.changes.extend(state::run_until(&mut cluster, entry.at));
                demo.translate(log, index, &cluster, source.examples_url);
                cluster.command(entry.command.clone());
            }
            demo.changes.extend(state::run_until(&mut cluster, moment.at));

            let text = moment.name.trim().to_owned();
            let focus = moment.view.focus.clone();
            let words = format!("{text} {}", focus.as_deref().unwrap_or_default());
            mentions.push(Entry { at: moment.at, command: Command::Terminal(words.into()) });
            demo.steps.push(DemoStep {
                actions: std::mem::take(&mut demo.pending),
                end: moment.at,
                text,
                focus,
                state: State::of(&cluster),
                outcomes: cluster.outcomes(),
            });
        }

        demo.names = Names::new(&write_log(&mentions), &scenario::places(&mentions, &cluster));
        demo.omissions.dedup();
        Ok(demo)
    }

    /// Adds what stands for the entry with this index, which `cluster` is about to run.
    fn translate(&mut self, log: &[Entry], index: usize, cluster: &Cluster, examples_url: &str) {
        let (at, command) = (log[index].at, &log[index].command);
        let step = self.steps.len() + 1;

        match command {
            Command::Terminal(line) => self.add_line(line, log, index, cluster.sessions()),
            Command::Apply(_) | Command::Fault(_) => match TimelineEvent::of(command) {
                Some(what) => {
                    self.pending.push(Action { at, what, original: Some(index), interrupted: None })
                }
                None => self.omissions.push(t!("record-omitted", step, action = command.words())),
            },
            Command::Request { from, url } => self.run(at, &request_command(from, url)),

            Command::File { name, text } if cluster::is_executable_placeholder(text) => {
                self.scripts.push(name.clone());
            }
            // Like a link, a scene has no contents of the files that no command has read.
            Command::File { name, .. } if command.is_name_only() || is_kubectl_edit(name) => {}
            Command::File { name, text } => self.add_file(name, text, cluster),
            Command::Download { resource, result } => {
                match (resource.strip_prefix(examples_url), result) {
                    (Some(name), Downloaded::Bytes(text)) => {
                        let name = format!("examples/{name}");
                        self.add_file(&name, text, cluster);
                        self.examples.push((resource.clone(), name));
                    }
                    _ => self.omissions.push(t!("record-download", step)),
                }
            }

            Command::Input { session, text } if text == cluster::EDITOR_CLOSED => {
                let mut lines = edit_patches(&log[..index], cluster).unwrap_or_default();
                if let Some(found) = self.after_editor.iter().position(|it| it.0 == *session) {
                    lines.push(self.after_editor.remove(found).1);
                }
                for line in lines {
                    self.run(at, &line);
                }
            }
            // These are part of the line that they were typed into.
            Command::Input { .. } | Command::HiddenInput { .. } | Command::Interrupt(_) => {}
            Command::Http { .. }
            | Command::Open { .. }
            | Command::Feed { .. }
            | Command::Close(_)
            | Command::Panic(_) => self.omissions.push(t!("record-api-client", step)),
        }
    }

    /// Adds the command line of the entry with this index, with all that its session got later.
    fn add_line(&mut self, line: &str, log: &[Entry], index: usize, session: usize) {
        let at = log[index].at;
        let step = self.steps.len() + 1;
        let input = SessionInput::find(&log[index..], session);
        let mut line = line.trim().to_owned();

        if input.has_password {
            return self.omissions.push(t!("record-password", step, command = label(&line)));
        }
        if interaction(&line) == Some(Interaction::Editor)
            && input.text.is_empty()
            && !line.contains("EDITOR=")
            || input.has_editor
        {
            let rest = line.split_once("&&").or(line.split_once(';'));
            if interaction(&line) != Some(Interaction::Editor) {
                self.omissions.push(t!("record-omitted", step, action = label(&line)));
            } else if let Some((_, rest)) = rest {
                self.after_editor.push((session, rest.trim().into()));
            }
            return;
        }

        for script in std::mem::take(&mut self.scripts) {
            if line.contains(&format!("/{}", base::path::base_name(&script))) {
                self.run(at, &format!("chmod +x ~/{}", quote(&script)));
            } else {
                self.scripts.push(script);
            }
        }
        for (url, name) in &self.examples {
            line = line.replace(&format!("-f {url}"), &format!("-f ~/{name}"));
        }

        let is_compound = line.contains([';', '&', '|', '\n']);
        let SessionInput { text, interrupted, .. } = input;
        if !text.is_empty() {
            line = without_tty(&line);
        }
        if let Some(end) = interrupted {
            let program = if is_compound { format!("sh -c {}", shell_quote(&line)) } else { line };
            line = format!("timeout {} {program}", (end - at).as_secs().max(1));
        } else if is_compound && !text.is_empty() {
            line = format!("{{ {line}\n}}");
        }
        if !text.is_empty() {
            line = with_stdin(&line, &text);
        }

        if !line.is_empty() {
            let original = (text.is_empty() && interrupted.is_none()).then_some(index);
            let what = TimelineEvent::Run(line.into());
            self.pending.push(Action { at, what, original, interrupted });
        }
    }

    /// Makes the scene start with a new file, or else write the file at this time.
    fn add_file(&mut self, name: &str, text: &Str, cluster: &Cluster) {
        let is_new = !cluster.has_had_file(name) || cluster.has_placeholder(name);
        let is_free = self.files.iter().all(|(other, _)| other.as_str() != name);
        let fits = self.files.len() < STARTER_FILES_MAX && text.len() <= STARTER_BYTES_MAX;

        if is_new && is_free && fits && scenario::is_relative_path(name) {
            self.files.push((name.into(), text.clone()));
        } else if cluster.read_file(name).as_ref() != Some(text) {
            self.run(cluster.now(), &write_command(name, text, cluster.invocations()));
        }
    }

    fn run(&mut self, at: Instant, line: &str) {
        let what = TimelineEvent::Run(line.into());
        self.pending.push(Action { at, what, original: None, interrupted: None });
    }
}

/// What the author typed into a running command.
#[derive(Default)]
struct SessionInput {
    text: String,
    has_password: bool,
    has_editor: bool,
    interrupted: Option<Instant>,
}

impl SessionInput {
    fn find(log: &[Entry], wanted: usize) -> SessionInput {
        let mut input = SessionInput::default();
        for entry in log {
            match &entry.command {
                Command::HiddenInput { session, .. } => input.has_password |= *session == wanted,
                Command::Interrupt(session) if *session == wanted => {
                    input.interrupted = Some(entry.at);
                }
                Command::Input { session, text } if *session == wanted => {
                    input.has_editor |= text == cluster::EDITOR_CLOSED;
                    if !text.starts_with(|c: char| c.is_control() && !c.is_whitespace()) {
                        input.text.extend([text.trim_end_matches(char::is_control), "\n"]);
                    }
                }
                _ => {}
            }
        }
        input
    }
}
