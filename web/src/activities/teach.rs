//! The Teach page: the lectures, the user's own slides, scenes and lessons, and classes.

mod classes;
mod graders;
mod invite;
mod results;

use std::rc::Rc;

use i18n::t;
use protocol::{DraftSource, LECTURES, LessonCard};
use yew::prelude::*;

use crate::activities::author::MyLessons;
use crate::activities::present::copy_lecture;
use crate::kit::icon::{self, icon};
use crate::kit::thumbnail::thumbnail;
use crate::operations::lectures;
use crate::page::{Action, Bus, DialogAction, Page, Screen, ShareState};
use crate::platform::focus::focus;
use classes::Classes;

/// The scenes whose pictures stand for each lecture, as indexes in [`protocol::SCENES`].
const PICTURED_SCENES: [[usize; 4]; LECTURES.len()] = [[0, 10, 14, 18], [20, 22, 25, 26]];

/// Properties of [`Teach`].
#[derive(Clone, PartialEq, Properties)]
pub struct TeachProps {
    /// Whether the page is on screen.
    is_open: bool,
    /// The built-in lessons.
    lessons: Rc<Vec<LessonCard>>,
    /// The lesson or cluster that the user came to assign.
    share: ShareState,
    /// Whether the lesson editor may open.
    can_author: bool,
    /// The open lesson or chapter, which can be copied into a draft.
    draft_source: Option<DraftSource>,
}

impl TeachProps {
    /// Reads the page's state.
    pub fn of(page: &Page) -> TeachProps {
        let is_open = page.screen() == Screen::Teach;
        TeachProps {
            is_open,
            lessons: page.learn.lessons.clone(),
            share: if is_open { page.dialogs.share.clone() } else { ShareState::default() },
            can_author: page.can_author(),
            draft_source: page.draft_source(),
        }
    }
}

/// Renders the page.
#[component]
pub fn Teach(props: &TeachProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");

    use_effect_with(props.share.has_assignment(), |came_to_assign| {
        if *came_to_assign {
            focus(".invite");
        }
    });

    html! {
        <>
            if props.is_open {
                <div class="teach-banner">
                    <div>
                        <p class="kicker">{ t!("web-teach-kicker") }</p>
                        <h2>{ t!("web-teach-title") }</h2>
                        <p>{ t!("web-teach-intro") }</p>
                    </div>
                    { for (0..LECTURES.len()).map(|lecture| lecture_card(lecture, &bus)) }
                </div>
                <div class="teach-cards">
                    { slides_card(&bus) }
                    { cluster_card(&bus) }
                    <section>
                        { card_title(icon::PENCIL, t!("web-author-my-lessons"), t!("web-teach-lessons-note")) }
                        if props.can_author {
                            <MyLessons source={props.draft_source.clone()} />
                        } else {
                            <p>{ t!("web-teach-lessons-closed") }</p>
                        }
                    </section>
                </div>
            }
            <Classes open={props.is_open} lessons={props.lessons.clone()} share={props.share.clone()} />
        </>
    }
}

fn lecture_card(lecture: usize, bus: &Bus) -> Html {
    let number = lecture + 1;
    let summary =
        if lecture == 0 { t!("web-teach-lecture-first") } else { t!("web-teach-lecture-second") };

    html! {
        <section class="lecture-card">
            <div class="pictures">{ for PICTURED_SCENES[lecture].map(|scene| thumbnail(Some(scene))) }</div>
            <p class="kicker">{ t!("web-teach-lecture-facts", number, count = LECTURES[lecture].len()) }</p>
            <h3>{ lectures::lecture_title(lecture) }</h3>
            <p>{ summary }</p>
            <p class="button-row">
                <button type="button" class="button present-lecture" onclick={move |_| lectures::resume_lecture(lecture)}>
                    { t!("web-teach-present-lecture", number) }
                </button>
                { copy_lecture::copy_button(lecture, &Callback::noop(), bus) }
            </p>
        </section>
    }
}

fn slides_card(bus: &Bus) -> Html {
    let onclick = bus.act.reform(|_| Action::Dialog(DialogAction::OpenAddress("".into())));

    html! {
        <section>
            { card_title(icon::IMAGE, t!("web-teach-slides"), t!("web-teach-slides-note")) }
            <p>{ t!("web-teach-slides-text") }</p>
            <p class="button-row"><button type="button" class="button outlined" {onclick}>{ t!("web-teach-slides-open") }</button></p>
        </section>
    }
}

fn cluster_card(bus: &Bus) -> Html {
    let onclick = bus.act.reform(|_| Action::Screen(Screen::Present));

    html! {
        <section>
            { card_title(icon::MAXIMIZE, t!("web-teach-cluster"), t!("web-teach-cluster-note")) }
            <p>{ t!("web-teach-cluster-text") }</p>
            <p class="button-row"><button type="button" class="button outlined" {onclick}>{ t!("web-teach-present-cluster") }</button></p>
        </section>
    }
}

fn card_title(icon_path: &'static str, title: &str, note: &str) -> Html {
    html! {
        <div class="track-title">
            { icon(icon_path) }
            <h2>{ title }</h2>
            <p class="quiet note">{ note }</p>
        </div>
    }
}
