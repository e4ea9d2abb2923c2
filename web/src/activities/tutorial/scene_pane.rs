//! The scene of the section being read, in place of the student's diagram, terminal and timeline.
//!
//! It has a worker and a [`Page`] of its own, so nothing in it can reach the student's cluster.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{ChapterText, Clock, Command, FIRST_OWN_SCENE, Start};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::scene_menu::scene_menu;
use super::slides::start_link;
use crate::activities::present::scene_stage::scene_stage;
use crate::connection::{use_commands, use_secondary_bus};
use crate::page::{Action, Bus, Deck, Page, Phase, Position, PresentAction, Slide, TutorialState};
use crate::places::timeline::Timeline;
use crate::platform::focus::focus;
use crate::platform::keys::{undoes, wants_terminal};
use crate::platform::window_events::use_window_capture;
use crate::widgets::toast::{toasts, use_notice_expiry};

/// How long a section has to stay on screen before its scene opens, so that scrolling skips it.
const SETTLE_MS: u32 = 150;

/// Properties of [`ScenePane`].
#[derive(Clone, PartialEq, Properties)]
pub struct ScenePaneProps {
    /// The index of the scene, or `None` while the student's own cluster is shown.
    pub scene: Option<usize>,
    /// The open tutorial.
    pub state: TutorialState,
}

/// Renders the pane. Its worker starts with the first scene, and ends with the tutorial.
#[component]
pub fn ScenePane(props: &ScenePaneProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let attempt = use_state(|| 0_u32);
    let is_needed = use_memo((), |()| Cell::new(false));

    is_needed.set(is_needed.get() || props.scene.is_some());
    if !is_needed.get() {
        return Html::default();
    }

    // A new key replaces the worker, which then has the page's language.
    let key = format!("{}/{}", *attempt, bus.language);
    let onretry = Callback::from(move |_| attempt.set(*attempt + 1));
    let deck = props.scene.map(|scene| Rc::new(deck_of(scene, &props.state)));
    html! { <><Player {key} {deck} text={props.state.text.clone()} {onretry} /></> }
}

/// Returns a deck whose only slide plays the current section's steps of a scene.
fn deck_of(scene: usize, state: &TutorialState) -> Deck {
    let section = state.section().filter(|section| section.scene == Some(scene));
    let steps = section.map(|section| section.steps.clone()).unwrap_or_default();
    Deck {
        slides: vec![Slide { scene: Some(scene), steps, ..Slide::default() }],
        scene_files: state.scene_files.clone(),
        ..Deck::default()
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PlayerProps {
    deck: Option<Rc<Deck>>,
    text: Rc<ChapterText>,
    onretry: Callback<MouseEvent>,
}

#[component]
fn Player(props: &PlayerProps) -> Html {
    let outer_bus = use_context::<Bus>().expect("the app provides the bus");
    let page = use_reducer(Page::default);

    let scene = props.deck.as_ref().and_then(|deck| deck.slides.first()?.scene);
    let bus = use_secondary_bus(&page, Start::Share(start_link(scene)));
    let bus = Bus { language: outer_bus.language.clone(), ..bus };
    use_commands(&page, &bus);
    use_notice_expiry(&page, &bus);
    use_scene(props.deck.clone(), &page, &bus);
    use_shortcuts(scene.is_some(), &bus);

    if scene.is_none() {
        return Html::default();
    }

    let menu = scene_menu(scene, &props.text.scenes, &outer_bus);
    let time = &page.run.time;
    // The worker starts in a built-in scene, which has nothing to do with the chapter's own.
    let is_waiting = scene >= Some(FIRST_OWN_SCENE) && page.shows_other_scene();
    let has_failed = match page.simulator.phase {
        Phase::Starting => false,
        // A worker that can't open its first scene starts the default cluster.
        Phase::Running => page.activity.scene().is_none(),
        Phase::Crashed(_) | Phase::Lost(_) => true,
    };

    html! {
        // The window's handler would look up a pressed count in the student's cluster.
        <section class="scene-pane" aria-label={t!("web-notes-live-scene")} onpointerdown={|event: PointerEvent| event.stop_propagation()}>
            if has_failed {
                <div class="scene-failure">
                    <p role="alert">{ t!("web-notes-scene-failed") }</p>
                    <button type="button" class="button outlined" onclick={&props.onretry}>{ t!("web-tutorial-retry") }</button>
                    { menu }
                </div>
            } else if is_waiting {
                <div class="scene-failure"><p class="quiet">{ t!("web-loading") }</p>{ menu }{ toasts(&page, &bus) }</div>
            } else {
                <ContextProvider<Bus> context={bus.clone()}>
                    { scene_stage(&page, &bus, menu) }
                    <Timeline at={time.at} clock={time.clock} look={time.look().cloned()} track={time.track.clone()} filter={page.filter}
                        selected={page.run.details.selected.clone()} enabled={page.activity.scene().is_some()} story={None} />
                </ContextProvider<Bus>>
            }
        </section>
    }
}

/// Plays a scene from its start whenever it appears, and pauses the worker while none is shown.
#[hook]
fn use_scene(deck: Option<Rc<Deck>>, page: &Page, bus: &Bus) {
    let bus = bus.clone();
    let show = bus
        .act
        .reform(|deck: Rc<Deck>| Action::Present(PresentAction::Deck(deck, Position::default())));
    let is_ready = page.activity.scene().is_some();

    // The first scene doesn't wait for the worker, or for the scrolling to end.
    let first = use_memo((), |()| Cell::new(deck.clone()));
    {
        let (deck, show) = (deck.clone(), show.clone());
        use_effect_with((), move |()| {
            if let Some(deck) = deck {
                show.emit(deck);
            }
        });
    }

    use_effect_with(is_ready.then_some(deck), move |wanted| {
        let timer = match wanted.clone() {
            None => None,
            Some(None) => {
                first.take();
                bus.send.emit(Command::Clock(Clock::Pause));
                None
            }
            Some(deck) if first.take() == deck => None,
            Some(Some(deck)) => Some(Timeout::new(SETTLE_MS, move || show.emit(deck))),
        };
        move || drop(timer)
    });
}

/// Takes the shortcuts for Undo and the terminal before they reach the student's hidden cluster.
#[hook]
fn use_shortcuts(is_shown: bool, bus: &Bus) {
    let is_active: Rc<Cell<bool>> = use_memo((), |()| Cell::default());
    is_active.set(is_shown);

    let send = bus.send.clone();
    use_window_capture("keydown", move |event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
        if !is_active.get() {
            return;
        }

        if let Some(command) = undoes(key) {
            send.emit(Command::Time(command));
        } else if wants_terminal(key) {
            focus("#present-command");
        } else {
            return;
        }
        event.prevent_default();
        event.stop_propagation();
    });
}
