//! Works on a scene's task as a reader does: with its diagram's handles and its text's Run buttons.

use diagram::Size;
use diagram::still::{NARROW, Still, WIDE, figure_layout};
use protocol::{
    Command, Effect, FIRST_OWN_SCENE, Handle, SceneCommand, StageOutline, TaskState, TextNode, View,
};
use scenario::{Scene, SceneTask, TimelineEvent};

use crate::page::Page;
use crate::stages::take_still;

const PANES: [(&str, Size); 2] = [("in the wide figure", WIDE), ("on a phone", NARROW)];

/// The result of solving a task.
pub struct Solved {
    /// The task's start.
    pub picture: Still,
    /// A description of each handle that the reader has seen.
    pub handles: Vec<String>,
    pub errors: Vec<String>,
}

/// Performs the solution of a scene's task, and then each of its wrong moves from the start.
pub fn solve(scene: &Scene, task: &SceneTask) -> Solved {
    let mut page = Page::default();
    page.send(Command::UseScenes(vec![scene.text.to_string()]));
    let picture = start_task(&mut page);

    let mut solved = Solved { picture, handles: Vec::new(), errors: Vec::new() };
    solved.perform_all(task, &task.goal.solution, &mut page);
    let has_passed = (0..SceneTask::WAIT_MAX.as_micros() / 1_000_000).any(|_| {
        page.pass(1_000);
        page.scene.task == Some(TaskState::Passed)
    });
    if !has_passed {
        solved.errors.push("the worker never reports that the task has passed".into());
    }

    // `Scene::verify` checks the replies that these get.
    for wrong in &task.goal.wrong {
        start_task(&mut page);
        solved.perform_all(task, &wrong.actions, &mut page);
    }
    solved
}

fn start_task(page: &mut Page) -> Still {
    take_still(page, SceneCommand::Task(FIRST_OWN_SCENE), &StageOutline::default())
}

impl Solved {
    fn perform_all(&mut self, task: &SceneTask, actions: &[TimelineEvent], page: &mut Page) {
        for (index, action) in actions.iter().enumerate() {
            if index > 0 {
                page.pass(SceneTask::ACTION_INTERVAL.as_micros().unsigned_abs() / 1_000);
            }
            self.list_handles(page);
            match action {
                TimelineEvent::Run(line) if has_run_button(task, line) => page.start(line),
                _ => self.use_handle(action, page),
            }
        }
    }

    fn list_handles(&mut self, page: &Page) {
        let on_phone = drawn_handles(page, self.picture.view, NARROW);
        for handle in drawn_handles(page, self.picture.view, WIDE) {
            let note = if on_phone.contains(&handle) { "" } else { " (not on a phone)" };
            let line = format!("{}{note}: {}", handle.label, describe(&handle));
            if !self.handles.contains(&line) {
                self.handles.push(line);
            }
        }
    }

    fn use_handle(&mut self, action: &TimelineEvent, page: &mut Page) {
        let mut effect = None;
        for (place, pane) in PANES {
            let handles = drawn_handles(page, self.picture.view, pane);
            match handles.into_iter().find(|handle| performs(handle, action)) {
                Some(handle) => effect = Some(handle.effect),
                None => self.errors.push(format!("no handle {place} does: {}", action.words())),
            }
        }

        match (action, effect) {
            (TimelineEvent::Run(line), _) => page.start(line),
            (_, Some(Effect::Fault(fault))) => page.send(Command::Fault(fault)),
            _ => {}
        }
    }
}

/// Returns whether the task's text has this command in a code block that gets a Run button.
fn has_run_button(task: &SceneTask, line: &str) -> bool {
    let is_command =
        |node: &TextNode| matches!(node, TextNode::CodeBlock(code) if code.trim() == line.trim());
    line.starts_with("kubectl ") && scenario::guide_blocks(&task.goal.text).iter().any(is_command)
}

fn drawn_handles(page: &Page, view: View, pane: Size) -> Vec<Handle> {
    let (drawn, _) = figure_layout(view, &page.boards[&view], pane);
    drawn.knobs().iter().map(|placed| Handle::clone(&placed.knob.handle)).collect()
}

/// Returns whether the handle can do exactly this.
fn performs(handle: &Handle, action: &TimelineEvent) -> bool {
    let line = action.words();
    let gives_line = |input: &str| handle.command(input, "default").as_deref() == Ok(line.trim());

    match &handle.effect {
        Effect::Run => gives_line(""),
        Effect::Slide { notches, .. } => notches.iter().any(|notch| gives_line(&notch.value)),
        Effect::Edit { .. } => {
            // The field's text is a piece of the line, in which labels may have become JSON.
            let as_labels = line.replace("\":\"", "=").replace('"', "");
            pieces(&line).into_iter().chain(pieces(&as_labels)).any(gives_line)
        }
        Effect::Fault(fault) => {
            session::cluster_fault(fault).map(cluster::Command::Fault) == action.command()
        }
        Effect::Disabled(_) => false,
    }
}

/// Returns every piece of a line that lies between two separators.
fn pieces(line: &str) -> Vec<&str> {
    let separators = line.match_indices(|c: char| c == ' ' || c.is_ascii_punctuation());
    let edges: Vec<usize> = separators.map(|(at, _)| at).chain([line.len()]).collect();

    let mut pieces = vec![""];
    for (index, start) in edges.iter().enumerate() {
        pieces.extend(edges[index + 1..].iter().map(|end| &line[start + 1..*end]));
    }
    pieces
}

/// Returns what a handle does.
pub fn describe(handle: &Handle) -> String {
    let command = |input: &str| handle.command(input, "default").unwrap_or_else(|why| why);
    match &handle.effect {
        Effect::Run => command(""),
        Effect::Edit { value, .. } => format!("{} (a field with {value:?})", command(value)),
        Effect::Slide { notches, .. } => {
            let values = Vec::from_iter(notches.iter().map(|notch| notch.value.as_str()));
            format!("{} (a slider with {values:?})", command("VALUE"))
        }
        Effect::Fault(fault) => format!("the fault {fault:?}"),
        Effect::Disabled(why) => format!("disabled. {why}"),
    }
}
