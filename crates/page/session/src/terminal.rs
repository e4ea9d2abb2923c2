//! Owns the page's terminal commands: starts them as shell sessions in the cluster, and knows where
//! their output goes.

mod attach;
mod output;
mod past;
mod prompts;
mod subject;
mod transcript;

use base::{BTreeMap, Str};
use cluster::report::Report;
use cluster::{CANCEL_LINE, Cluster, Command as Input, Fault};
use i18n::t;
use protocol::{Command, LogLine, Message, SceneMessage, TerminalCommand, TerminalMessage};
use scenario::TimelineEvent;

use crate::browser::{RecentRequests, sender};
use crate::observe::{actions, faults, feed, printed};
use crate::outbox::Outbox;
use crate::run::{BranchChange, Run};
use crate::workspace::Workspace;
use attach::Attaching;
use subject::LatestInput;

/// The first ID of a scene's commands. The page counts its own from 1.
const SCENE_ID_MIN: u32 = 1 << 30;
/// The command that crashes the simulator on purpose, to test crash reporting.
const CRASH: &str = "orrery crash";

/// Where the output of each shell session goes. All maps are by the cluster's session number.
#[derive(Default)]
pub(crate) struct Terminals {
    /// The running commands of the live cluster.
    running: BTreeMap<usize, OutputTarget>,
    /// Those of a copy of the past, on which a command is being tried.
    running_on_copy: BTreeMap<usize, OutputTarget>,
    /// The page's IDs of the live cluster's commands that have exited but still have background jobs.
    background: BTreeMap<usize, u32>,
    /// The state of attaching commands that are in none of these maps, as after a replay.
    attaching: Attaching,
    /// The number of workloads that each running command has created so far.
    created_workloads: BTreeMap<usize, usize>,
    /// The input that may still set the page's subject.
    latest_input: Option<LatestInput>,
    /// The session of a scene's latest command.
    scene_session: usize,
}

/// Where a shell session's output goes.
#[derive(Clone)]
enum OutputTarget {
    /// The terminal command with this ID.
    Line(u32),
    /// An apply from the editor: the manifest, and kubectl's reports so far.
    Editor(Str, Vec<Report>),
}

/// The terminals, with what their commands use.
pub(crate) struct TerminalContext<'a> {
    terminals: &'a mut Terminals,
    run: &'a mut Run,
    workspace: &'a mut Workspace,
    requests: &'a mut RecentRequests,
    out: &'a mut Outbox,
}

/// Converts a page command to a cluster input. Returns `None` for commands that aren't one.
pub(crate) fn input(command: &Command) -> Option<Input> {
    Some(match command {
        Command::Apply { yaml } => Input::Apply(yaml.as_str().into()),
        Command::Terminal(TerminalCommand::Run { line, .. }) => input_of_line(line),
        Command::Fault(fault) => Input::Fault(faults::of_page(fault)?),
        Command::Request { from, url } => {
            Input::Request { from: sender(from).into(), url: url.as_str().into() }
        }
        _ => return None,
    })
}

fn input_of_line(line: &str) -> Input {
    if line.trim() == CRASH {
        return Input::Panic("asked for with `orrery crash`".into());
    }
    Input::Terminal(line.into())
}

impl Terminals {
    pub fn context<'a>(
        &'a mut self,
        run: &'a mut Run,
        workspace: &'a mut Workspace,
        requests: &'a mut RecentRequests,
        out: &'a mut Outbox,
    ) -> TerminalContext<'a> {
        TerminalContext { terminals: self, run, workspace, requests, out }
    }

    /// Returns the number of commands that run in the live cluster.
    pub fn running_count(&self) -> usize {
        self.running.len()
    }

    /// Returns the page's IDs of the live cluster's running commands, by shell session.
    pub fn command_ids(&self) -> BTreeMap<usize, u32> {
        self.running.iter().filter_map(|(session, target)| Some((*session, target.id()?))).collect()
    }

    /// Returns the running commands of the displayed cluster.
    fn displayed(&mut self, run: &Run) -> &mut BTreeMap<usize, OutputTarget> {
        if run.is_live() { &mut self.running } else { &mut self.running_on_copy }
    }
}

impl OutputTarget {
    /// Returns the ID of a terminal command.
    fn id(&self) -> Option<u32> {
        if let OutputTarget::Line(id) = self { Some(*id) } else { None }
    }
}

impl TerminalContext<'_> {
    /// Executes a command of the terminal, or another input, against the displayed cluster. The caller
    /// must have called [`Run::finish_instant`].
    pub fn execute(&mut self, command: Command) {
        let input = input(&command);
        if input.is_some() {
            self.run.skip_link_check();
        }

        match (command, input) {
            (Command::Apply { yaml }, Some(input)) => self.apply(&yaml, input),
            (Command::Terminal(command), _) => self.execute_in_terminal(command),
            (_, Some(Input::Fault(fault))) => self.inject(fault),
            (Command::Request { from, url }, _) => {
                self.requests.send(from, url, self.run, self.out);
            }
            _ => {}
        }
    }

    fn execute_in_terminal(&mut self, command: TerminalCommand) {
        match command {
            TerminalCommand::Run { id, line } => {
                self.out.notices(self.workspace.hand_over(&line, self.run));
                self.start_line(id, input_of_line(&line));
            }
            TerminalCommand::Interrupt { id } => {
                self.send_to_session(id, |_, session| Input::Interrupt(session))
            }
            TerminalCommand::Input { id, text } => {
                self.send_to_session(id, |cluster, session| cluster.typed(session, &text));
            }
            TerminalCommand::CancelLine { id } => {
                self.send_to_session(id, |cluster, session| cluster.typed(session, CANCEL_LINE));
            }
            TerminalCommand::CloseEditor { id } => {
                let text = cluster::EDITOR_CLOSED.into();
                self.send_to_session(id, |_, session| Input::Input { session, text });
            }
            TerminalCommand::Complete { id, line } => self.complete(id, &line),
            TerminalCommand::CompleteInput { id, command, line } => {
                self.complete_input(id, command, &line)
            }
            TerminalCommand::History { id, command } => self.send_history(id, command),
        }
    }

    /// Starts a command line, whose output goes to the terminal command `id`.
    fn start_line(&mut self, id: u32, input: Input) {
        let session = self.run.cluster().sessions();
        self.running().insert(session, OutputTarget::Line(id));
        self.run.skip_earlier_decisions();
        self.enter(input, Some(id));
        // A scene's step has a subject of its own.
        if id < SCENE_ID_MIN {
            self.expect_subject(session);
        }
        self.route_output();
        self.send_prompt();
    }

    /// Sends an input to the shell session of terminal command `id`.
    fn send_to_session(&mut self, id: u32, command: impl FnOnce(&Cluster, usize) -> Input) {
        let Some(session) = self.session_of(id) else { return };

        // A shell or a script that has waited for this input may go on to read files.
        let input = command(self.run.cluster(), session);
        self.out.notices(self.workspace.hand_over_for_input(&input, self.run));

        self.enter(input, Some(id));
        self.expect_subject(session);
        self.route_output();
    }

    fn apply(&mut self, yaml: &str, input: Input) {
        let problems =
            editor::scenario_problems(yaml).unwrap_or_else(|| editor::syntax_problems(yaml));
        if !problems.is_empty() {
            self.out.push(Message::Applied { lines: Vec::new(), problems });
            return;
        }

        let session = self.run.cluster().sessions();
        self.running().insert(session, OutputTarget::Editor(yaml.into(), Vec::new()));
        self.enter(input, None);
        self.expect_subject(session);
        self.route_output();
    }

    fn inject(&mut self, fault: Fault) {
        let text = faults::describe(&fault);
        if self.run.plays_scene() {
            // The scene's last command would otherwise seem to have caused what follows.
            let line = format!("# {text}");
            self.out.push(Message::Terminal(TerminalMessage::Echo { line }));
        }

        let at = feed::micros(self.run.now());
        self.out.announce(LogLine { at, text, about: None, warning: true });
        self.enter(Input::Fault(fault), None);
    }

    /// Executes a cluster input, and notifies the page if it made a change that can be traced in
    /// Follow mode. `line` is the terminal command that it belongs to.
    fn enter(&mut self, input: Input, line: Option<u32>) {
        let number = self.run.command(input);
        if !self.run.is_live() {
            return;
        }
        if line.is_some_and(|id| id < SCENE_ID_MIN) {
            self.run.note_user_command(number);
        }

        if actions::has_written(self.run.cluster(), number)
            && let Some(action) = self.run.actions().last()
        {
            let at = feed::micros(action.at);
            let text = t!("user-action-log-line", action = action.text());
            self.out.announce(LogLine { at, text, about: None, warning: false });
            self.out.push(Message::Changed { line, number, at });
        }
    }

    /// Performs a scene's action and shows it in the terminal.
    ///
    /// Anyone may have written a scene. Like an entry of a scenario's timeline, its command only
    /// reaches the cluster: it gets no downloads, none of the user's files and no editor.
    pub fn perform_for_scene(&mut self, action: &TimelineEvent) {
        self.run.finish_instant();
        self.terminals.scene_session = self.run.cluster().sessions();

        if let TimelineEvent::Run(line) = action {
            let id = SCENE_ID_MIN + self.run.cluster().log().len() as u32;
            self.out.push(Message::Scene(SceneMessage::Ran { id, line: line.to_string() }));
            self.start_line(id, Input::Terminal(line.clone()));
        } else if let Some(input) = action.command() {
            let line = format!("# {}", scenario::remedy(action).text);
            self.out.push(Message::Terminal(TerminalMessage::Echo { line }));
            self.enter(input, None);
        }

        // The earlier steps' actions get their markers with the step's own, once the run has opened.
        if !self.run.is_fast_forwarding() {
            self.run.send_branches(self.out);
        }
    }

    /// Repeats an input that a live scene has recorded, other than a command line.
    pub fn enter_for_scene(&mut self, input: Input) {
        self.run.finish_instant();
        self.enter(input, None);
        self.route_output();
    }

    /// Interrupts a scene's latest command.
    pub fn interrupt_for_scene(&mut self) {
        self.run.finish_instant();
        self.enter(Input::Interrupt(self.terminals.scene_session), None);
        self.route_output();
    }

    /// Ends the commands that have stayed on the previous branch.
    pub fn follow_branch(&mut self, change: BranchChange) {
        let keeps_running = |session: &usize| *session < change.kept_sessions;
        for (session, id) in self.terminals.command_ids() {
            if !keeps_running(&session) {
                self.out.push(printed::ended(id));
            }
        }

        self.terminals.running.retain(|session, _| keeps_running(session));
        self.terminals.background.retain(|session, _| keeps_running(session));
        self.send_prompt();
    }

    fn running(&mut self) -> &mut BTreeMap<usize, OutputTarget> {
        self.terminals.displayed(self.run)
    }

    /// Returns the shell session of a running terminal command.
    fn session_of(&mut self, id: u32) -> Option<usize> {
        let (session, _) = self.running().iter().find(|(_, target)| target.id() == Some(id))?;
        Some(*session)
    }
}
