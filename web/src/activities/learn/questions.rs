//! A step's prediction and quiz.

use i18n::t;
use protocol::{Key, LessonCommand, Prediction, Quiz, StatusIcon, TextNode};
use yew::prelude::*;

use super::send_on_click;
use crate::kit::status_icon::Symbol;
use crate::page::Bus;
use crate::platform::focus::focus;
use crate::widgets::prose;

/// Renders a prediction, which is answered with a button or by selecting an object, and its
/// outcome.
pub fn prediction(predict: &Prediction, selected: Option<&Key>, bus: &Bus) -> Html {
    let is_open = predict.came.is_none() && predict.picked.is_none();
    let kind = format!("{}/", predict.pick);
    let chosen = selected.filter(|key| is_open && key.starts_with(&kind));
    let verdict = match (&predict.picked, &predict.came) {
        (_, Some(answer)) if predict.right => t!("web-lesson-predict-right", answer),
        (Some(picked), Some(answer)) => t!("web-lesson-predict-wrong", picked, answer),
        (Some(picked), None) => t!("web-lesson-predict-pending", picked),
        (None, Some(answer)) => t!("web-lesson-predict-answer", answer),
        (None, None) => String::new(),
    };

    let button = |key: &Key, class: &'static str, label: String| {
        let send = send_on_click(bus, LessonCommand::Predict(key.clone()));
        let onclick = Callback::from(move |event| {
            send.emit(event);
            // The clicked button disappears, so keep focus on the question.
            focus(".predict");
        });
        html! { <button key={key.clone()} type="button" {class} {onclick}>{ label }</button> }
    };

    html! {
        <div class="predict" tabindex="-1" role="group" aria-labelledby="predict">
            <p id="predict"><strong>{ &predict.ask }</strong></p>
            <p role="status">{ verdict }</p>
            if !predict.choices.is_empty() {
                <p class="row">{ for predict.choices.iter().map(|key| button(key, "button soft", Prediction::called(key))) }</p>
            }
            if let Some(key) = chosen {
                { button(key, "button primary", t!("web-lesson-predict", name = Prediction::called(key))) }
            }
        </div>
    }
}

/// Renders a quiz, and the explanation of the chosen answer.
pub fn quiz(quiz: &Quiz, bus: &Bus) -> Html {
    let option = |(index, option): &(u32, Vec<TextNode>)| {
        let chosen = quiz.answered.filter(|(answer, _)| answer == index);
        let mark =
            chosen.map(|(_, right)| if right { StatusIcon::Ready } else { StatusIcon::Failed });
        html! {
            <button type="button" class="button soft" aria-pressed={chosen.is_some().to_string()}
                onclick={send_on_click(bus, LessonCommand::Answer(*index))}>
                { mark.map(|mark| html! { <Symbol {mark} /> }).unwrap_or_default() }<span>{ prose::line(option) }</span>
            </button>
        }
    };

    let verdict = match quiz.answered {
        None => "",
        Some((_, true)) => t!("web-lesson-correct"),
        Some((_, false)) => t!("web-lesson-incorrect"),
    };

    html! {
        <fieldset>
            <legend>{ prose::line(&quiz.ask) }</legend>
            { for quiz.options.iter().map(option) }
            <p role="status">
                if !verdict.is_empty() {
                    <strong>{ verdict }</strong>{ " " }{ prose::line(&quiz.explanation) }
                }
            </p>
        </fieldset>
    }
}
