//! The sections of the current chapter, with an icon for each that shows a scene.

use i18n::t;
use protocol::ChapterSection;
use yew::prelude::*;

use super::{ChapterLink, scene_menu};
use crate::kit::icon::{self, icon};
use crate::page::TutorialState;

/// The most levels of subsections that are indented.
const DEPTH_MAX: usize = 2;

/// Renders the list.
pub fn outline(state: &TutorialState, onnavigate: &Callback<ChapterLink>) -> Html {
    let sections = &state.text.sections;
    let current = state.section().map(|section| &section.anchor);

    // The chapter's own entry stands for its title, unless that has a scene to mark.
    let is_outermost = |section: &&ChapterSection| section.parent.is_none() && section.level > 0;
    let has_title = sections.iter().filter(is_outermost).count() == 1;
    let is_listed = |section: &&ChapterSection| {
        let is_title = section.level == 0 || has_title && section.parent.is_none();
        !is_title || state.scene_of(section).is_some()
    };

    let entry = |section: &ChapterSection| {
        let parents = std::iter::successors(section.parent, |index| sections[*index].parent);
        let depth = parents.count().saturating_sub(has_title.into()).min(DEPTH_MAX);
        let place = (state.text.path.clone(), section.anchor.clone());

        html! {
            <li>
                <button type="button" data-depth={depth.to_string()} onclick={onnavigate.reform(move |_| place.clone())}
                    aria-current={(current == Some(&section.anchor)).then_some("location")}>
                    <span>{ &section.title }</span>
                    if let Some(scene) = state.scene_of(section) {
                        <i role="img" aria-label={t!("web-notes-live-scene")} title={t!("web-notes-live-scene")}>{ icon(scene_menu::icon_of(scene)) }</i>
                    }
                </button>
            </li>
        }
    };
    html! { <ul class="sections">{ for sections.iter().filter(is_listed).map(entry) }</ul> }
}

/// Renders a button for the section before or after the current one, if the chapter has scenes to
/// step through.
pub fn neighbor(
    state: &TutorialState,
    side: Side,
    onnavigate: &Callback<ChapterLink>,
) -> Option<Html> {
    if !state.has_scenes() {
        return None;
    }
    let current = state.section()?;
    let sections = state.text.sections.iter().filter(|section| section.has_content());
    let is_other = |section: &&ChapterSection| section.anchor != current.anchor;
    let section = match side {
        Side::Before => sections.take_while(is_other).last()?,
        Side::After => sections.skip_while(is_other).nth(1)?,
    };

    let place = (state.text.path.clone(), section.anchor.clone());
    let onclick = onnavigate.reform(move |_| place.clone());
    let title = html! { <span>{ &section.title }</span> };
    Some(match side {
        Side::Before => html! {
            <button type="button" class="button outlined section" aria-label={t!("web-notes-previous", title = &section.title)} {onclick}>
                { icon(icon::LEFT) }{ title }
            </button>
        },
        Side::After => html! {
            <button type="button" class="button primary" aria-label={t!("web-tutorial-next", title = &section.title)} {onclick}>
                { title }{ icon(icon::RIGHT) }
            </button>
        },
    })
}

/// Where a section is, from the current one.
#[derive(Clone, Copy)]
pub enum Side {
    /// Above it.
    Before,
    /// Below it.
    After,
}
