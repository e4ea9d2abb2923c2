//! Plays the scene file in the editor, for a picture of each stage and the lines of its mistakes.

#[cfg(test)]
mod tests;

use diagram::Size;
use diagram::still::{Still, sentence_html, symbols};
use i18n::t;
use manifest::Position;
use protocol::{PreviewMessage, PreviewRequest, Problem, SceneAddress, StagePicture};
use scenario::{Scene, SceneMistake, SceneSourceMap};

use super::scene_check::review;

/// Answers a request from the editor. Each message is passed to `send` as soon as it's ready.
pub fn preview_scene(request: &PreviewRequest, send: &mut dyn FnMut(PreviewMessage)) {
    let mut problems = match Scene::parse(&request.text) {
        Ok(scene) => play(&scene, request, send),
        Err(invalid) => invalid.0.into_iter().map(parse_problem).collect(),
    };
    base::sort::by_key(&mut problems, |problem| problem.line);
    send(PreviewMessage::Checked(problems));
}

/// Sends the picture of each stage, and returns the mistakes.
fn play(
    scene: &Scene,
    request: &PreviewRequest,
    send: &mut dyn FnMut(PreviewMessage),
) -> Vec<Problem> {
    let source_map = scene.source_map();
    let pane = Size { w: request.width.into(), h: request.height.into() };

    let result = review(scene, &mut |index, still| {
        send(PreviewMessage::Stage(Box::new(picture(scene, &source_map, index, still, pane))));
    });
    let mistakes = result.map_or_else(|refusal| vec![refusal], |review| review.mistakes);
    let locate =
        |mistake: SceneMistake| problem(source_map.position(mistake.place), mistake.message);
    mistakes.into_iter().map(locate).collect()
}

fn picture(
    scene: &Scene,
    source_map: &SceneSourceMap<'_>,
    index: usize,
    mut still: Still,
    pane: Size,
) -> StagePicture {
    let (address, stage) = scene.stages(0).nth(index).expect("the scene has this stage");

    // The check plays on from one step to the next, but each step starts without a command.
    let step_so_far = &scene.steps[index - address.stage..=index];
    if step_so_far.iter().all(|stage| stage.timeline.is_empty()) {
        still.command = None;
    }

    let drawing = still.html(pane);
    let lines = source_map.lines_of(index);
    StagePicture {
        lines: lines.start as u32..lines.end as u32,
        title: title(scene, address),
        sentence: sentence_html(stage),
        drawing: symbols(&drawing) + &drawing + &still.part_targets(pane),
        command: still.command_html(),
    }
}

fn title(scene: &Scene, address: SceneAddress) -> String {
    let step = &scene.outline.steps[address.step];
    let number = address.step + 1;
    let place = t!(
        "scene-preview-stage",
        step = number,
        stage = address.stage + 1,
        count = step.stages.len()
    );

    // A step without a name is called by its number.
    if step.name == number.to_string() { place } else { format!("{place}: {}", step.name) }
}

/// An error about the whole file goes on its first line.
fn parse_problem(error: scenario::Problem) -> Problem {
    problem(error.position.unwrap_or(Position { line: 1, column: 1 }), error.message)
}

fn problem(position: Position, message: String) -> Problem {
    Problem {
        line: position.line as u32,
        column: position.column as u32,
        message,
        advice: String::new(),
    }
}
