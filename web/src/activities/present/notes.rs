//! The speaker notes, in the overview and in a window of their own.

use i18n::t;
use protocol::{SceneChoice, StageOutline, StepOutline};
use yew::prelude::*;

use super::heading;
use super::slide_text::{slide_notes, slide_text};
use crate::kit::display;
use crate::page::{LectureState, Move, Page};
use crate::platform::{deferred, dom};

/// Renders the notes of the slide with this index. `is_private` says that the room can't see them.
pub fn of_slide(
    lecture: &LectureState,
    index: usize,
    current_step: Option<usize>,
    is_private: bool,
) -> Html {
    let Some(slide) = lecture.deck.slides.get(index) else { return Html::default() };
    let scene = lecture.scene_of(index).filter(|scene| !scene.is_blank());
    // In a deck, the author's words replace those of a built-in scene.
    let has_own_notes =
        is_private && lecture.is_from_notes && slide.scene >= Some(protocol::FIRST_OWN_SCENE);
    let steps = (0..lecture.step_count(index))
        .filter_map(|step| Some((step, lecture.step_at(index, step)?)));
    let steps = steps.map(|(index, step)| {
        html! {
            <li class={classes!(step.is_failure.then_some("failure"))} aria-current={(current_step == Some(index)).then_some("step")}>
                <b>{ &step.name }</b><span>{ &step.text }</span>
                if current_step == Some(index) && step.stages.len() > 1 {
                    { stages(step, lecture.position.stage) }
                }
            </li>
        }
    });

    html! {
        <div class="speaker-notes">
            <h3>{ lecture.number_of(index) }{ " " }{ &slide.title }</h3>
            { if lecture.is_from_notes { slide_notes(slide, &lecture.deck, is_private) } else { paragraphs(&slide.notes) } }
            if let Some(scene) = scene {
                if has_own_notes {
                    { paragraphs(&scene.notes) }
                }
                if (has_own_notes || !lecture.is_from_notes) && !scene.question.is_empty() {
                    <aside>
                        <b>{ t!("present-ask") }</b>
                        <p>{ with_code(&scene.question) }</p>
                        <details hidden={scene.answer.is_empty() && scene.choices.is_empty()}>
                            <summary>{ t!("present-answer") }</summary>
                            <p>{ with_code(&scene.answer) }</p>
                            { for scene.choices.iter().map(choice) }
                        </details>
                    </aside>
                }
                <ol>{ for steps }</ol>
                if !scene.docs.is_empty() {
                    <a href={scene.docs.clone()} target="_blank" rel="noreferrer">{ docs_label(&scene.docs) }</a>
                }
            }
        </div>
    }
}

/// Returns the text of a scene's link. Another site must not pass for the Kubernetes documentation.
fn docs_label(url: &str) -> &str {
    if url.starts_with("https://kubernetes.io/") { t!("present-docs") } else { url }
}

fn stages(step: &StepOutline, current: usize) -> Html {
    let rows = step.stages.iter().enumerate().map(|(index, stage)| {
        html! { <p class={classes!("notes-stage", (index == current).then_some("current"))}>{ stage.text() }</p> }
    });
    rows.collect()
}

fn choice(choice: &SceneChoice) -> Html {
    let verdict =
        if choice.is_right { t!("present-notes-right") } else { t!("present-notes-wrong") };
    let separator = if choice.why.is_empty() { "" } else { ": " };
    html! {
        <p class="notes-choice"><b>{ with_code(&choice.text) }</b>{ format!(" ({verdict}){separator}") }{ with_code(&choice.why) }</p>
    }
}

/// Renders the current stage's sentence, and the one that the next press shows.
pub fn cue(lecture: &LectureState) -> Html {
    let current = lecture.stage().map(StageOutline::text);
    let next = lecture.next_stage().map(StageOutline::text).filter(|text| !text.is_empty());
    if current.is_none() && next.is_none() {
        return Html::default();
    }

    html! {
        <div class="notes-cue">
            if let Some(sentence) = current {
                <b>{ sentence }</b>
            }
            if let Some(sentence) = next {
                <p class="quiet">{ t!("present-next-press", sentence) }</p>
            }
        </div>
    }
}

/// Renders the current slide's notes, or else the bookmarks.
pub fn of_presentation(page: &Page) -> Html {
    let Some(lecture) = page.lecture() else { return bookmarks(page) };
    let position = lecture.position;
    let next = lecture.slide_after(position.slide);
    let next = next.and_then(|slide| lecture.deck.slides.get(slide)).map(|slide| &slide.title);

    html! {
        <>
            { of_slide(lecture, position.slide, Some(position.step), true) }
            if let Some(title) = next {
                <p class="up-next">{ t!("present-up-next", title) }</p>
            }
        </>
    }
}

fn bookmarks(page: &Page) -> Html {
    let presentation = &page.present.presentation;
    let rows = presentation.bookmarks.iter().enumerate().map(|(index, bookmark)| {
        html! {
            <li aria-current={(presentation.at == Some(index)).then_some("step")}>
                <b>{ display::minutes(bookmark.at) }</b><span>{ &bookmark.name }</span>
            </li>
        }
    });

    html! {
        <div class="speaker-notes">
            <h3>{ heading::title(page) }</h3>
            <p>{ heading::sentence(page) }</p>
            if presentation.bookmarks.is_empty() {
                <p class="quiet">{ t!("web-bookmark-empty") }</p>
            }
            <ol>{ for rows }</ol>
        </div>
    }
}

/// Renders what covers the diagram: a slide's text, or a message until its scene has opened.
pub fn text_slide(page: &Page) -> Html {
    // The text needn't wait for the worker.
    let lecture = &page.present.lecture;
    match lecture.text_slide() {
        Some(slide) => html! {
            <article class="text-slide" key={lecture.position.slide} tabindex="0">{ deferred::panel(|| slide_text(slide, &lecture.deck)) }</article>
        },
        None if lecture.is_from_notes && page.shows_other_scene() => {
            let error = lecture.scene_of(lecture.position.slide).map(|scene| scene.error.as_str());
            let text = error.filter(|error| !error.is_empty()).unwrap_or(t!("web-loading"));
            html! { <p class="slide-waiting quiet">{ text }</p> }
        }
        None => Html::default(),
    }
}

/// Scrolls a slide's text by most of a screen, toward the slide that `movement` leads to. Returns false
/// if there is no more text that way.
pub fn scroll_text_slide(movement: Move) -> bool {
    let Some(text) = dom::found(".text-slide") else { return false };
    let before = text.scroll_top();
    let distance = text.client_height() * 4 / 5;

    text.set_scroll_top(before + if movement == Move::NextSlide { distance } else { -distance });
    text.scroll_top() != before
}

fn paragraphs(text: &str) -> Html {
    text.split_terminator("\n\n")
        .map(|paragraph| html! { <p>{ with_code(paragraph) }</p> })
        .collect()
}

/// Renders text in which backticks mark code.
fn with_code(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => html! { part },
        _ => html! { <code>{ part }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}
