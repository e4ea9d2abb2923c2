//! Turns a chapter into a lecture.

use std::rc::Rc;

use i18n::t;
use protocol::{ChapterSection, Command, FIRST_OWN_SCENE, SceneAddress, TextNode, TutorialCommand};
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::page::{
    Action, Bus, Deck, Guest, NavigationAction, Position, PresentAction, Slide, TutorialState,
};

/// Renders the header's button, which presents the chapter from the section being read.
pub fn present_button(state: &TutorialState, bus: &Bus) -> Html {
    let is_empty = state.section().is_none();
    let slide = current_slide(state);
    let onclick = bus.act.reform(move |_| Action::Navigation(NavigationAction::Slides(slide)));

    html! {
        <button type="button" class="button outlined present-notes" disabled={is_empty} {onclick}>
            { icon(icon::PLAY) }<span>{ t!("web-notes-present") }</span>
        </button>
    }
}

/// Presents the chapter from a position. Its scenes run in another worker, and the
/// user's cluster waits until they leave.
///
/// A chapter with commands first asks for their scene. Call this again when that has arrived.
pub fn present(state: &TutorialState, position: Position, bus: &Bus) {
    let has_commands = state.text.sections.iter().any(|section| section.command_step.is_some());
    if has_commands && state.command_scene.is_none() {
        return bus.send.emit(Command::Tutorial(TutorialCommand::CommandScene));
    }

    let deck = deck(state);
    // The notes may have become shorter since the address was made.
    let slide = position.slide.min(deck.slides.len().saturating_sub(1));

    bus.visit
        .emit(Some((Guest::Notes, start_link(deck.slides.get(slide).and_then(|it| it.scene)))));
    bus.act.emit(Action::Present(PresentAction::Deck(deck.into(), Position { slide, ..position })));
}

/// Returns the link that starts a worker for a scene. A deck's own scenes reach it only afterward.
pub(super) fn start_link(scene: Option<usize>) -> String {
    let built_in = scene.filter(|scene| *scene < FIRST_OWN_SCENE);
    SceneAddress::start_of(built_in.unwrap_or_default()).to_string()
}

/// Returns a slide for each section. A heading that only groups others has none.
fn deck(state: &TutorialState) -> Deck {
    let sections = &state.text.sections;
    let nodes = state.text.nodes.as_deref().unwrap_or_default();
    // The first step of the commands' scene has none, and stands for the cluster before them.
    let mut last_commands =
        state.command_scene.as_ref().map(|_| SceneAddress::start_of(command_scene(state)));
    let slide = |section: &ChapterSection| {
        if let (Some(address), Some(step)) = (&mut last_commands, section.command_step) {
            address.step = step;
        }

        let mut text = nodes[section.text.clone()].to_vec();
        let mut speaker_notes = section.notes.clone();
        if section.is_text_private {
            speaker_notes.append(&mut text);
        }

        let (scene, steps) = played(state, section);
        // A heading whose scene plays on another slide would leave the screen empty.
        let is_divider = scene.is_none() && text.is_empty() && !section.is_slide;
        if is_divider {
            let children = vec![TextNode::Text(section.title.clone())];
            text.push(TextNode::Heading { level: 1, anchor: String::new(), children });
        }

        Slide {
            group: section.parent.map(|index| sections[index].title.clone()).unwrap_or_default(),
            title: section.title.clone(),
            scene,
            steps,
            last_commands,
            text,
            is_slide: section.is_slide || is_divider,
            speaker_notes,
            ..Slide::default()
        }
    };

    let mut scene_files = state.scene_files.to_vec();
    scene_files.extend(state.command_scene.as_deref().map(str::to_owned));

    let contents = &state.contents;
    let chapter = contents.chapters.iter().find(|entry| entry.path == state.text.path);
    Deck {
        title: chapter.map_or(&contents.title, |entry| &entry.title).clone(),
        slides: sections.iter().filter(|section| section.has_content()).map(slide).collect(),
        images: state.images.clone(),
        scene_files: Rc::new(scene_files),
    }
}

/// Returns the scene of a section's slide, and its [`Slide::steps`].
fn played(state: &TutorialState, section: &ChapterSection) -> (Option<usize>, Vec<usize>) {
    let chosen = state.scene_of(section);
    if chosen.is_some() && chosen != section.scene {
        (chosen, Vec::new())
    } else if section.plays_scene {
        (section.scene, section.steps.clone())
    } else if let Some(step) = section.command_step {
        (Some(command_scene(state)), vec![step])
    } else {
        (None, Vec::new())
    }
}

/// Returns the index of the scene that runs the slides' commands, which follows the chapter's own.
fn command_scene(state: &TutorialState) -> usize {
    FIRST_OWN_SCENE + state.scene_files.len()
}

fn current_slide(state: &TutorialState) -> usize {
    let mut slides = state.text.sections.iter().filter(|section| section.has_content());
    slides.position(|section| state.section() == Some(section)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use protocol::ChapterText;

    use super::*;

    #[test]
    fn a_deck_has_a_slide_for_each_section_with_content() {
        let section = |title: &str, text, scene| ChapterSection {
            title: title.into(),
            anchor: title.into(),
            parent: (title != "Workloads").then_some(0),
            text,
            scene,
            plays_scene: true,
            ..ChapterSection::default()
        };
        let sections = vec![
            section("Workloads", 0..0, None),
            section("Pods", 0..1, Some(9)),
            section("Homework", 1..2, None),
        ];
        let nodes = ["a", "b"].map(|text| TextNode::Text(text.into())).to_vec();
        let text = ChapterText { nodes: Some(nodes.clone()), sections, ..ChapterText::default() };
        let state = TutorialState {
            text: Rc::new(text),
            anchor: "Homework".into(),
            ..TutorialState::default()
        };

        let deck = deck(&state);
        let slides: Vec<_> =
            deck.slides.iter().map(|it| (&*it.group, &*it.title, it.scene)).collect();
        assert_eq!(slides, [("Workloads", "Pods", Some(9)), ("Workloads", "Homework", None)]);
        assert_eq!(deck.slides[current_slide(&state)].text, nodes[1..]);
    }
}
