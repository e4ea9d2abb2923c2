//! Plays a scene in place of a page, and keeps what that page would show.

use base::BTreeMap;
use protocol::output::plain_text;
use protocol::{
    Command, FollowCommand, Futures, GoalState, GoalStatus, Message, SceneAddress, SceneCommand,
    SceneMessage, SceneOutline, StageOutline, Subject, Subscription, TerminalMessage, TimeMessage,
    View,
};

use super::{LastCommand, SceneStills, Still};
use crate::{Board, Emphasis};

/// More real time than the longest stage takes.
const STAGE_MS_MAX: u32 = 4 * 3_600_000;
/// The real time after a stage's end, in which its last frame arrives.
const FINAL_MS: u32 = 2_000;
/// The exit code of a command that the scene itself has interrupted.
const INTERRUPTED: i32 = 130;

/// A worker on a virtual clock. It acknowledges its own frames.
pub trait Simulator {
    /// Handles a command, and returns the messages that follow at once.
    fn send(&mut self, command: Command) -> Result<Vec<Message>, String>;

    /// Lets real time pass, and returns the messages of one frame.
    fn pass(&mut self, duration_ms: f64) -> Result<Vec<Message>, String>;
}

/// A simulator, and what a page would know of its scene.
pub struct Viewer<'a> {
    /// The real time between two frames. The default is long, because a still needs only the last.
    pub frame_ms: u32,
    simulator: &'a mut dyn Simulator,
    show: Option<Subscription>,
    boards: BTreeMap<View, Board>,
    futures: Option<Box<Futures>>,
    /// The diagram of the other future.
    beside: Board,
    /// The last command with its ID, unless a new step has begun since.
    command: Option<(u32, LastCommand)>,
    /// The fault that has followed that command.
    fault: Option<LastCommand>,
    is_finished: bool,
    /// Whether a stage has opened since the last subscription.
    has_new_stage: bool,
    /// The latest status of the open stage's goal.
    goal: Option<GoalStatus>,
}

impl<'a> Viewer<'a> {
    /// Creates a viewer that has seen nothing yet.
    pub fn new(simulator: &'a mut dyn Simulator) -> Viewer<'a> {
        Viewer {
            frame_ms: 1_000,
            simulator,
            show: None,
            boards: BTreeMap::new(),
            futures: None,
            beside: Board::default(),
            command: None,
            fault: None,
            is_finished: false,
            has_new_stage: false,
            goal: None,
        }
    }

    /// Plays the scene with the index `scene` from its start to its end, and then opens its task.
    pub fn play(
        &mut self,
        scene: usize,
        outline: &SceneOutline,
        has_task: bool,
    ) -> Result<SceneStills, String> {
        let mut stills = SceneStills::default();
        for (step, step_outline) in outline.steps.iter().enumerate() {
            self.clear_terminal();
            for (stage, stage_outline) in step_outline.stages.iter().enumerate() {
                let command = SceneCommand::Play(SceneAddress { scene, step, stage });
                stills.stages.push(self.watch(command, Some(stage_outline))?);

                let mut goal_end = None;
                let status = self.show_goal(stage_outline, &mut |frame| goal_end = Some(frame))?;
                stills.goals.push(status);
                stills.goal_ends.push(goal_end);
            }
        }

        if has_task {
            stills.task = Some(self.watch(SceneCommand::Task(scene), None)?);
        }
        Ok(stills)
    }

    /// Opens a stage or a task, and returns its still once it has finished.
    pub fn watch(
        &mut self,
        command: SceneCommand,
        stage: Option<&StageOutline>,
    ) -> Result<Still, String> {
        self.watch_frames(command, stage, &mut |_| {})
    }

    /// Like [`Viewer::watch`], and passes each frame on the way to `on_frame`.
    pub fn watch_frames(
        &mut self,
        command: SceneCommand,
        stage: Option<&StageOutline>,
        on_frame: &mut dyn FnMut(Still),
    ) -> Result<Still, String> {
        self.send(Command::Scene(command))?;
        let mut view = self.subscribe()?;

        for _ in 0..STAGE_MS_MAX / self.frame_ms {
            // A story opens a stage only after the goals before it.
            if self.has_new_stage {
                view = self.subscribe()?;
            }
            if self.is_finished {
                for _ in 0..FINAL_MS / self.frame_ms {
                    self.tick()?;
                }
                return Ok(self.still(view, stage));
            }
            self.tick()?;
            on_frame(self.still(view, stage));
        }
        Err("a stage of the scene doesn't end".into())
    }

    /// Has the open goal of a story done, and passes each frame on the way to `on_frame`. Returns the
    /// goal's final status, or `None` if no goal was open.
    pub fn show_goal(
        &mut self,
        stage: &StageOutline,
        on_frame: &mut dyn FnMut(Still),
    ) -> Result<Option<GoalStatus>, String> {
        let Some(address) = self.goal.as_ref().and_then(|goal| goal.stage) else { return Ok(None) };
        let view = self.show.as_ref().map_or(View::Cluster, |show| show.view);
        self.send(Command::Scene(SceneCommand::ShowMe(address)))?;

        for _ in 0..STAGE_MS_MAX / self.frame_ms {
            self.tick()?;
            on_frame(self.still(view, Some(stage)));
            if let Some(status) = self.goal.take_if(|goal| goal.state != GoalState::Open) {
                return Ok(Some(status));
            }
        }
        Err("a goal of the scene doesn't end".into())
    }

    /// Asks for the frames of the open stage's diagram, and returns that diagram.
    fn subscribe(&mut self) -> Result<View, String> {
        self.has_new_stage = false;
        let mut shown = self.show.clone().unwrap_or(Subscription::new(View::Cluster, None));
        let view = shown.view;
        if !view.is_inside() {
            shown.subject = Subject::object(shown.focus.clone());
        }
        self.send(Command::Subscribe(vec![shown]))?;
        Ok(view)
    }

    /// Sends a command. Fails if the simulator refuses it.
    pub fn send(&mut self, command: Command) -> Result<(), String> {
        let messages = self.simulator.send(command)?;
        messages.into_iter().try_for_each(|message| self.receive(message))
    }

    fn tick(&mut self) -> Result<(), String> {
        let messages = self.simulator.pass(self.frame_ms.into())?;
        messages.into_iter().try_for_each(|message| self.receive(message))?;
        self.send(Command::Follow(FollowCommand::End))
    }

    fn still(&self, view: View, stage: Option<&StageOutline>) -> Still {
        let mut board = self.boards.get(&view).cloned().unwrap_or_default();
        let command = self
            .command
            .clone()
            .map(|(_, command)| LastCommand { output: plain_text(&command.output), ..command });
        let output = command.clone().unwrap_or_default().output;
        let emphasis =
            stage.map(|stage| Emphasis { stage: stage.clone(), output, is_finished: true });
        board.shows_system = emphasis.as_ref().is_some_and(|it| it.names_system_object(&board));

        let mut futures = Vec::new();
        if let Some(state) = &self.futures {
            for (index, side) in state.sides.iter().enumerate() {
                let board = if index == state.own_side { &board } else { &self.beside };
                futures.push((side.clone(), board.clone()));
            }
        }

        let is_hidden = stage.is_some_and(|stage| stage.hides_command);
        let command = if is_hidden { None } else { self.fault.clone().or(command) };
        Still { view, board, emphasis, futures, command }
    }

    fn clear_terminal(&mut self) {
        self.command = None;
        self.fault = None;
    }

    fn receive(&mut self, message: Message) -> Result<(), String> {
        match message {
            Message::Frame(frame) => {
                for update in &frame.views {
                    self.boards.entry(update.view).or_default().apply(update);
                }
                for update in &frame.beside {
                    self.beside.apply(update);
                }
            }
            Message::Ready { show, .. } => {
                self.show = show;
                self.is_finished = false;
                self.futures = None;
                self.goal = None;
                self.clear_terminal();
            }
            Message::Scene(SceneMessage::Continued { show, .. }) => {
                self.show = show;
                self.is_finished = false;
                self.has_new_stage = true;
            }
            Message::Scene(SceneMessage::Goal(status)) => self.goal = Some(status),
            Message::Scene(SceneMessage::Status(status)) => self.is_finished = status.is_finished,
            Message::Scene(SceneMessage::Ran { id, line }) => {
                self.command = Some((id, LastCommand { line, ..LastCommand::default() }));
                self.fault = None;
            }
            Message::Terminal(TerminalMessage::Echo { line }) => {
                self.fault = Some(LastCommand { line, ..LastCommand::default() });
            }
            Message::Terminal(TerminalMessage::Printed { id, text, fresh, code, .. }) => {
                if let Some((last_id, command)) = &mut self.command
                    && *last_id == id
                {
                    if fresh {
                        command.output.clear();
                    }
                    command.output.push_str(&text);
                    command.has_failed = code.is_some_and(|code| code != 0 && code != INTERRUPTED);
                }
            }
            Message::Time(TimeMessage::Futures(futures)) => self.futures = futures,
            Message::Refused { reason } => return Err(reason),
            _ => {}
        }
        Ok(())
    }
}
