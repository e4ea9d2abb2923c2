//! The choices for a scene's question, which take the place of the command line.

use i18n::t;
use protocol::{PredictionRole, SceneChoice, SceneOutline};
use yew::prelude::*;

use super::heading::described_stage;
use super::on_click;
use crate::kit::icon::{self, icon};
use crate::page::{Bus, Page, PresentAction};

const CHECK: &str = "M5 13l5 5L19 7";

/// Renders the choices, if the current stage asks or answers the question.
pub fn choices(page: &Page, bus: &Bus) -> Option<Html> {
    let (prediction, all) = offered(page)?;
    let picked = page.present.lecture.picked();

    let button = |((index, choice), letter): ((usize, &SceneChoice), char)| {
        let is_picked = picked == Some(index);
        let (class, verdict) = match prediction {
            PredictionRole::Answer if choice.is_right => {
                (Some("is-right"), verdict(CHECK, t!("present-choice-right")))
            }
            PredictionRole::Answer if is_picked => {
                (Some("is-wrong"), verdict(icon::CLOSE, t!("present-choice-wrong")))
            }
            _ => (None, Html::default()),
        };
        html! {
            <button type="button" class={classes!(class)} aria-pressed={is_picked.to_string()} onclick={on_click(bus, PresentAction::Pick(index))}>
                <b>{ letter.to_string() }</b><span>{ &choice.text }</span>{ verdict }
            </button>
        }
    };

    // The style sheet derives the largest type that fits from these numbers.
    let characters: usize = all.iter().map(|choice| choice.text.chars().count()).sum();
    let style = format!("--choices: {}; --characters: {characters}", all.len());
    Some(html! {
        <div class="scene-choices" role="group" aria-label={t!("present-choices")} {style}>
            { for all.iter().enumerate().zip('A'..='Z').map(button) }
        </div>
    })
}

/// Returns why the picked choice is wrong, once the stage gives the answer.
pub fn explanation(page: &Page) -> Option<String> {
    let (PredictionRole::Answer, all) = offered(page)? else { return None };
    let choice = all.get(page.present.lecture.picked()?)?;
    (!choice.is_right).then(|| t!("present-choice-why-wrong", why = choice.why))
}

fn offered(page: &Page) -> Option<(PredictionRole, &[SceneChoice])> {
    let mut prediction = described_stage(page)?.prediction?;
    let lecture = page.lecture()?;
    let scene = lecture.scene_of(lecture.position.slide)?;

    // No later press would give the answer, so the pick does.
    if lecture.picked().is_some() && omits_answer(scene, &lecture.slide()?.steps) {
        prediction = PredictionRole::Answer;
    }
    (!scene.choices.is_empty()).then_some((prediction, scene.choices.as_slice()))
}

/// Returns whether a slide that plays these steps, or all if none is named, lacks the question's answer.
fn omits_answer(scene: &SceneOutline, steps: &[usize]) -> bool {
    let played = steps.iter().filter_map(|index| scene.steps.get(*index));
    let mut stages = played.flat_map(|step| &step.stages);
    !steps.is_empty() && !stages.any(|stage| stage.prediction == Some(PredictionRole::Answer))
}

fn verdict(path: &'static str, label: &'static str) -> Html {
    html! { <>{ icon(path) }<span class="unseen">{ label }</span></> }
}

#[cfg(test)]
mod tests {
    use protocol::{StageOutline, StepOutline};

    use super::*;

    #[test]
    fn a_range_of_steps_can_end_before_the_answer() {
        let step = |prediction| StepOutline {
            stages: vec![StageOutline { prediction: Some(prediction), ..StageOutline::default() }],
            ..StepOutline::default()
        };
        let steps = vec![step(PredictionRole::Ask), step(PredictionRole::Answer)];
        let scene = SceneOutline { steps, ..SceneOutline::default() };

        assert!(omits_answer(&scene, &[0]));
        assert!(!omits_answer(&scene, &[0, 1]));
        assert!(!omits_answer(&scene, &[]));
    }
}
