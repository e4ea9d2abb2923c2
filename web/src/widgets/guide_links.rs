//! The links to the illustrated guide. Each is `None` where the page has no guide beside it.

use i18n::t;
use protocol::{COURSE_GUIDE_FOLDER, GUIDE_FOLDER, SCENES};
use yew::prelude::*;

use crate::page::use_language;
use crate::platform::{js, query, storage};
use crate::runs::{lms, location};

/// Renders the link to the contents page.
pub fn contents(class: &'static str) -> Option<Html> {
    is_available().then(|| html! { <a {class} href={GUIDE_FOLDER}>{ t!("guide-read") }</a> })
}

/// Renders the link to the guide that `course build` wrote for the course at this address.
pub fn course_contents(address: &str) -> Option<Html> {
    let course = js::global("orreryCourseWithGuide").as_string()?;
    (is_available() && address.starts_with(&course))
        .then(|| html! { <a class="button" href={COURSE_GUIDE_FOLDER}>{ t!("guide-read") }</a> })
}

/// Properties of [`BackToChapter`].
#[derive(Clone, PartialEq, Properties)]
pub struct BackToChapterProps {
    /// The number of the open run. Another run has another address.
    pub run: Option<u32>,
}

/// Renders the link back to the chapter whose figure made the open link. See `web/guide/figure.js`.
#[component]
pub fn BackToChapter(_: &BackToChapterProps) -> Html {
    use_language();
    let origin = storage::get("chapter").unwrap_or_default();
    let (path, link) = origin.split_at(origin.find('#').unwrap_or(0));
    if path.is_empty() || location::hash() != link {
        return Html::default();
    }

    // The chapter is the previous entry, which still has the reader's place and their story.
    let onclick = |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            location::go_back();
        }
    };

    html! {
        <div class="link-question">
            <p class="text">{ t!("guide-own-title") }</p>
            <a class="button" href={path.to_owned()} {onclick}>{ t!("guide-back") }</a>
        </div>
    }
}

/// Renders the link to the chapter of the scene with this index, if that is a built-in one.
pub fn scene_chapter(scene: usize) -> Option<Html> {
    let href = chapter_address(scene)?;
    Some(html! { <a class="scene-chapter" {href}>{ t!("guide-scene-chapter") }</a> })
}

fn chapter_address(scene: usize) -> Option<String> {
    let name = SCENES.get(scene)?;
    is_available().then(|| format!("{GUIDE_FOLDER}{name}/"))
}

/// Returns whether the page may lead to the guide. The single HTML file and a SCORM package have
/// none, and a figure must stay on its page.
pub fn is_available() -> bool {
    let is_single_file = js::global("orreryInside").is_truthy();
    !is_single_file && !lms::is_package() && !query::is_figure()
}
