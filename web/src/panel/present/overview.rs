//! The overview: all slides in their groups, beside the speaker notes of one.

use i18n::t;
use protocol::{Command, SceneAddress, SceneCommand};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::thumbnail::thumbnail;
use super::{DIAGRAM, keys, notes, on_click, open_lecture, qr};
use crate::canvas::{focus, found};
use crate::icon::{self, icon};
use crate::keys::plain_key;
use crate::page::{Action, Bus, LectureState, Move, Page, Position, PresentAction, Slide};
use crate::panel::dialogs::Copy;
use crate::panel::gate::Cleared;
use crate::panel::share::here;
use crate::panel::tutorial;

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
    let current = is_open.then_some(lecture.position);
    let previewed = use_state_eq(|| lecture.position.slide);

    let dialog = use_node_ref();
    {
        let (dialog, send) = (dialog.clone(), bus.send.clone());
        use_effect_with(lecture.scenes.is_empty(), move |is_missing| {
            if *is_missing {
                send.emit(Command::Scene(SceneCommand::Outline));
            }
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
            match is_open {
                true => act.emit(Action::Present(PresentAction::Move(Move::To(Position {
                    slide,
                    step: 0,
                })))),
                false => open_lecture(slide),
            }
        })
    };
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &close))
    };

    let slides = &lecture.deck.slides;
    let card = |(index, slide): (usize, &Slide)| {
        let starts_group = index == 0 || slides[index - 1].group != slide.group;
        let cards = slides[index..].iter().take_while(|it| it.group == slide.group).take(2).count();
        let preview = previewed.setter();
        let preview = Callback::from(move |()| preview.set(index));
        html! {
            <li>
                <span class={classes!("slide-group", starts_group.then_some("first"))} style={format!("--cards:{cards}")}>{ if starts_group { slide.group.as_str() } else { "" } }</span>
                <button type="button" class={classes!("slide-card", (*previewed == index).then_some("previewed"))}
                    aria-current={current.filter(|it| it.slide == index).map(|_| "true")} onclick={choose.reform(move |_| index)}
                    onfocus={preview.reform(|_| ())} onpointermove={preview.reform(|_| ())}>
                    { thumbnail(slide.scene) }
                    <span><i>{ index + 1 }</i>{ " " }<b>{ &slide.title }</b></span>
                </button>
            </li>
        }
    };
    let current_step = current.filter(|it| it.slide == *previewed).map(|it| it.step);

    html! {
        <dialog class="lecture-overview" ref={dialog} aria-label={t!("present-overview")} oncancel={close.reform(|_| ())} {onkeydown}>
            <header>
                <h2>{ &lecture.deck.title }</h2>
                <p>{ length(lecture) }</p>
                if !lecture.is_from_notes && qr::is_reachable() {
                    <span class="copy-link"><Copy text={Cleared::without_run(format!("{}{}", here(), SceneAddress::default()))} label={t!("present-copy-link")} /></span>
                }
                if !lecture.is_from_notes && !crate::query::is_figure() {
                    { tutorial::copy_button(&close, &bus) }
                }
                if let Some(position) = current {
                    <button type="button" class="button primary" onclick={close.reform(|_| ())}>{ t!("present-resume", number = position.slide + 1) }</button>
                } else {
                    <button type="button" class="button primary" onclick={choose.reform(|_| 0)}>{ t!("present-start") }</button>
                }
                <button type="button" class="button icon" aria-label={t!("web-close")} onclick={on_click(&bus, PresentAction::Overlay(None))}>{ icon(icon::CLOSE) }</button>
            </header>
            <div class="overview-body">
                <ol>{ for slides.iter().enumerate().map(card) }</ol>
                <section aria-label={t!("present-notes")}>
                    <header>
                        <h2>{ t!("present-notes") }</h2>
                        <button type="button" onclick={|_| keys::open_notes()}>{ t!("present-own-window") }{ icon(icon::EXTERNAL) }</button>
                    </header>
                    <div class="scroll" tabindex="0">{ notes::of_slide(lecture, *previewed, current_step) }</div>
                </section>
            </div>
        </dialog>
    }
}

/// Describes the length of the lecture.
fn length(lecture: &LectureState) -> String {
    let count = lecture.deck.slides.len();
    if lecture.scenes.is_empty() {
        return t!("web-loading").into();
    }
    if lecture.is_from_notes {
        return t!("present-slide-count", count);
    }

    let minutes: u32 = lecture.scenes.iter().map(|scene| scene.minutes).sum();
    t!("present-length", count, minutes)
}

fn on_key(event: &KeyboardEvent, close: &Callback<()>) {
    match plain_key(event).as_deref() {
        Some("o") => close.emit(()),
        Some("s") => keys::open_notes(),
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
