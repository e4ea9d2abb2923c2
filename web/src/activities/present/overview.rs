//! The overview: the slides of one lecture in their groups, beside the speaker notes of one.

use std::ops::Range;

use i18n::t;
use protocol::{Command, LECTURES, SceneAddress, SceneCommand};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::{copy_lecture, notes, notes_window, on_click, qr, route, scene_file};
use crate::gate::Cleared;
use crate::kit::icon::{self, icon};
use crate::kit::thumbnail::thumbnail;
use crate::operations::lectures::{lecture_title, open_lecture};
use crate::page::{Action, Bus, LectureState, Move, Page, Position, PresentAction, Slide};
use crate::platform::dom::found;
use crate::platform::focus::{DIAGRAM, focus};
use crate::platform::keys::plain_key;
use crate::platform::query;
use crate::runs::location::here;
use crate::widgets::buttons::CopyButton;

/// The most scenes that fit in two rows of larger cards.
const SHORT_LECTURE_MAX: usize = 8;

/// Renders the overview.
pub fn overview(page: &Page) -> Html {
    html! { <Overview lecture={page.present.lecture.clone()} is_open={page.lecture().is_some()} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct OverviewProps {
    lecture: LectureState,
    /// Whether the lecture is being given. Otherwise the user's own cluster is displayed.
    is_open: bool,
}

#[component]
fn Overview(props: &OverviewProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let OverviewProps { lecture, is_open } = props;
    let is_scene_file = lecture.is_scene_file(lecture.position.slide);
    // Only its address can open a scene file again.
    let previewed =
        use_state_eq(|| if is_scene_file && !is_open { 0 } else { lecture.position.slide });
    let (built_in, range) = lecture_around(lecture, *previewed);
    let first = range.start;
    let current = (*is_open && range.contains(&lecture.position.slide)).then_some(lecture.position);

    let send = bus.send.clone();
    use_effect_with(missing_scene(lecture, *previewed), move |scene| {
        if let Some(scene) = *scene {
            send.emit(Command::Scene(SceneCommand::Outline(scene)));
        }
    });

    let dialog = use_node_ref();
    {
        let dialog = dialog.clone();
        use_effect_with((lecture.scenes.is_empty(), built_in), move |_| {
            // Fails only if the dialog is open already.
            let _ = dialog.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal());
            focus(".slide-card.previewed");
        });
    }

    let close = {
        let act = bus.act.clone();
        Callback::from(move |()| {
            act.emit(Action::Present(PresentAction::Overlay(None)));
            focus(DIAGRAM);
        })
    };
    let choose = {
        let (act, close, is_open) = (bus.act.clone(), close.clone(), *is_open);
        Callback::from(move |slide: usize| {
            close.emit(());
            if is_open {
                act.emit(Action::Present(PresentAction::Move(Move::To(Position::start_of(slide)))))
            } else {
                open_lecture(slide)
            }
        })
    };
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &close))
    };

    let slides = &lecture.deck.slides;
    let card = |(index, slide): (usize, &Slide)| {
        let starts_group = index == first || slides[index - 1].group != slide.group;
        let cards = slides[index..].iter().take_while(|it| it.group == slide.group).take(2).count();
        let preview = previewed.setter();
        let preview = Callback::from(move |()| preview.set(index));
        html! {
            <li class={classes!((!lecture.is_on(lecture.route, index)).then_some("skipped"))}>
                <span class={classes!("slide-group", starts_group.then_some("first"))} style={format!("--cards:{cards}")}>{ if starts_group { slide.group.as_str() } else { "" } }</span>
                <button type="button" class={classes!("slide-card", (*previewed == index).then_some("previewed"))}
                    aria-current={current.filter(|it| it.slide == index).map(|_| "true")} onclick={choose.reform(move |_| index)}
                    onfocus={preview.reform(|_| ())} onpointermove={preview.reform(|_| ())}>
                    { thumbnail(slide.scene) }
                    <span><i>{ lecture.number_of(index) }</i>{ " " }<b>{ &slide.title }</b></span>
                </button>
            </li>
        }
    };
    let current_step = current.filter(|it| it.slide == *previewed).map(|it| it.step);
    let title = match built_in {
        Some(index) => lecture_title(index),
        None if is_scene_file => lecture.slide().map_or("", |slide| slide.title.as_str()),
        None => lecture.deck.title.as_str(),
    };
    let is_short = !lecture.is_from_notes && range.len() <= SHORT_LECTURE_MAX;

    html! {
        <dialog class="lecture-overview" ref={dialog} aria-label={t!("present-overview")} oncancel={close.reform(|_| ())} {onkeydown}>
            <header>
                <h2>{ title }</h2>
                { length(lecture, range.clone(), &bus) }
                { for built_in.map(|index| switch_button(index, lecture.position.slide, previewed.setter())) }
                if built_in.is_some() && qr::is_reachable() {
                    <span class="copy-link"><CopyButton text={Cleared::without_run(format!("{}{}", here(), SceneAddress::start_of(first)))} label={t!("present-copy-link")} /></span>
                }
                if !query::is_figure() {
                    { for built_in.map(|index| copy_lecture::copy_button(index, &close, &bus)) }
                    if lecture.is_scene_file(first) {
                        <button type="button" class="button edit-copy" onclick={scene_file::on_edit_copy(first, &bus)}>{ icon(icon::PENCIL) }{ t!("web-notes-edit-copy") }</button>
                    }
                }
                if let Some(position) = current {
                    <button type="button" class="button primary" onclick={close.reform(|_| ())}>{ t!("present-resume", number = lecture.number_of(position.slide)) }</button>
                } else {
                    <button type="button" class="button primary" onclick={choose.reform(move |_| first)}>{ t!("present-start") }</button>
                }
                <button type="button" class="button icon" aria-label={t!("web-close")} onclick={on_click(&bus, PresentAction::Overlay(None))}>{ icon(icon::CLOSE) }</button>
            </header>
            <div class={classes!("overview-body", is_short.then_some("short-lecture"))}>
                <ol>{ for slides.iter().enumerate().take(range.end).skip(first).map(card) }</ol>
                <section aria-label={t!("present-notes")}>
                    <header>
                        <h2>{ t!("present-notes") }</h2>
                        <button type="button" onclick={|_| notes_window::open_notes()}>{ t!("present-own-window") }{ icon(icon::EXTERNAL) }</button>
                    </header>
                    <div class="scroll" tabindex="0">{ notes::of_slide(lecture, *previewed, current_step, false) }</div>
                </section>
            </div>
        </dialog>
    }
}

/// Returns the scene whose text the worker has yet to send for a slide's notes.
fn missing_scene(lecture: &LectureState, slide: usize) -> Option<usize> {
    if lecture.scenes.is_empty() {
        return Some(0);
    }
    if lecture.scene_of(slide)?.is_blank() { lecture.deck.slides[slide].scene } else { None }
}

/// Returns the index of a slide's lecture, if that is built in, and the lecture's slides.
fn lecture_around(lecture: &LectureState, slide: usize) -> (Option<usize>, Range<usize>) {
    match LECTURES.iter().position(|range| range.contains(&slide)) {
        Some(index) if !lecture.is_from_notes => (Some(index), LECTURES[index].clone()),
        _ if lecture.is_scene_file(slide) => (None, slide..slide + 1),
        _ => (None, 0..lecture.deck.slides.len()),
    }
}

/// Renders the button that shows the other lecture's slides. The open scene stays open.
fn switch_button(shown: usize, current_slide: usize, preview: UseStateSetter<usize>) -> Html {
    let other = (shown + 1) % LECTURES.len();
    let slides = &LECTURES[other];
    let slide = if slides.contains(&current_slide) { current_slide } else { slides.start };

    html! {
        <button type="button" class="button" title={lecture_title(other)} onclick={move |_| preview.set(slide)}>
            { t!("lecture-number", number = other + 1) }
        </button>
    }
}

/// Renders the length of the lecture that has these slides.
fn length(lecture: &LectureState, slides: Range<usize>, bus: &Bus) -> Html {
    if lecture.scenes.is_empty() {
        html! { <p>{ t!("web-loading") }</p> }
    } else if lecture.is_scene_file(slides.start) {
        html! { <p></p> }
    } else if lecture.is_from_notes {
        html! { <p>{ t!("present-slide-count", count = slides.len()) }</p> }
    } else {
        route::length(lecture, slides, bus)
    }
}

fn on_key(event: &KeyboardEvent, close: &Callback<()>) {
    match plain_key(event).as_deref() {
        Some("o") => close.emit(()),
        Some("s") => notes_window::open_notes(),
        Some("ArrowRight" | "PageDown") => focus_card("li:has(> .previewed) + li"),
        Some("ArrowLeft" | "PageUp") => focus_card("li:has(+ li > .previewed)"),
        _ => return,
    }
    event.prevent_default();
}

/// Focuses the card in a list item, if there is one.
fn focus_card(item: &str) {
    // A visible button always takes the focus.
    let _ = found(&format!(".lecture-overview {item} > .slide-card")).map(|card| card.focus());
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::*;
    use crate::page::Deck;

    #[test]
    fn only_the_built_in_slides_are_two_lectures() {
        let deck = Rc::new(Deck { slides: vec![Slide::default(); 28], ..Deck::default() });
        let mut lecture = LectureState { deck, ..LectureState::default() };
        assert_eq!(lecture_around(&lecture, 19), (Some(0), 0..20));
        assert_eq!(lecture_around(&lecture, 20), (Some(1), 20..28));

        lecture.is_from_notes = true;
        assert_eq!(lecture_around(&lecture, 20), (None, 0..28));
    }
}
