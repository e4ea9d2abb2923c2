//! The root component, which owns the page state and arranges the panes.

mod announce;
pub mod crash;
mod dialogs;
mod divider;
pub mod full_app_link;
mod header;
mod keyboard;
mod navigation;
mod panes;
mod saving;
mod tabs;
mod unanswered;
mod visit;
mod window;

use std::rc::Rc;

use i18n::t;
use protocol::View;
use yew::prelude::*;

use crate::activities::present::use_present_mode;
use crate::connection::{use_bus, use_commands};
use crate::operations::remote;
use crate::page::{
    Action, Arrangement, Bus, Column, LayoutAction, LayoutState, Page, Phase, PresentState, Screen,
    Sizes, Tab, TourState, window_size,
};
use crate::platform::dom::found;
use crate::platform::focus::{PROMPT, focus, focus_now};
use crate::platform::{deferred, menus};
use crate::runs::location;
use crate::runs::presentation::Presentation;
use crate::runs::saving_state::SavingState;
use crate::widgets::faults;
use crate::widgets::tab_bar::{TabBar, TabBarProps};
use crate::widgets::toast::{toasts, use_notice_expiry, use_toast_placement};
use announce::Announce;
use crash::Crash;
use divider::dividers;
use navigation::use_navigation;

/// Renders the full application.
#[component]
pub fn App() -> Html {
    let page = use_reducer(|| {
        let presentation = Rc::new(Presentation::load());
        let page = Page {
            layout: LayoutState::new(Sizes::load(), window_size()),
            tour: TourState::load(),
            present: PresentState { presentation, ..PresentState::default() },
            ..Page::default()
        };
        page.loaded_at(location::address())
    });

    let bus = use_bus(&page);
    use_commands(&page, &bus);
    use_navigation(&page, &bus);
    window::use_bench(&page);
    window::use_global_handlers(&bus);
    window::use_theme();
    use_notice_expiry(&page, &bus);
    use_toast_placement();
    use_present_mode(&page, &bus);
    use_course(&page, &bus);
    saving::use_saving(&page, &bus);
    unanswered::use_unanswered_commands(&page, &bus);
    let keyboard = keyboard::use_keyboard();

    let details = &page.run.details;
    let faults = faults::groups(
        &page.board(View::Cluster),
        details.selected.as_deref(),
        details.inspection.as_deref(),
    );

    // Memoized, so that the fault menu renders again only when the groups change.
    let faults = use_memo(faults, Vec::clone);

    let is_presenting = page.screen() == Screen::Present;
    let has_bar = page.visit.is_some() && !is_presenting;
    let class = classes!(
        "app",
        is_presenting.then_some("present"),
        page.run.time.story().is_some().then_some("follows"),
        has_bar.then_some("talks"),
        keyboard.is_some().then_some("above-keyboard"),
    );
    let style = page.layout.sizes.style() + &keyboard.unwrap_or_default();
    let has_crashed = matches!(page.simulator.phase, Phase::Crashed(_) | Phase::Lost(_));
    let act = bus.act.clone();

    html! {
        <ContextProvider<Bus> context={bus.clone()}>
        <ContextProvider<Rc<SavingState>> context={page.saving.clone()}>
            { panes::exam_banner(&page) }
            <div {class} hidden={has_crashed} data-show={page.view.row().name} {style}
                onkeydown={move |event| on_key(&event, &act)} onclick={menus::close_other_menus}>
                { panes::in_playground(&page, || panes::header(&page)) }
                { panes::top_row(&page, &bus) }
                <main class={layout_classes(&page)} data-tab={page.front_tab().name()}>
                    { panes::in_playground(&page, || panes::text(&page, &bus)) }
                    { panes::teach(&page) }
                    { panes::in_playground(&page, || html! { <TabBar ..TabBarProps::of(&page) /> }) }
                    { panes::in_playground(&page, || tabs::panes(&page, &bus)) }
                    { panes::in_playground(&page, || dividers(&page, &bus)) }
                    { panes::stage(&page, faults.clone(), &bus) }
                    { toasts(&page, &bus) }
                    if page.dialogs.first_address.is_some() {
                        <p class="first-address" role="status">{ t!("web-loading") }</p>
                    }
                </main>
                { panes::footer(&page, faults, &bus) }
            </div>
            <Announce log={page.run.time.log.clone()} logged={page.simulator.logged} />
            if deferred::is_mounted(page.dialogs.open.is_some()) {
                { deferred::html(|| panes::dialogs(&page)) }
            }
            <Crash phase={page.simulator.phase.clone()} reports={page.simulator.reports.clone()} />
        </ContextProvider<Rc<SavingState>>>
        </ContextProvider<Bus>>
    }
}

fn on_key(event: &KeyboardEvent, act: &Callback<Action>) {
    if event.key() == "Escape" {
        // If Escape closes a menu, it must not also trigger other shortcuts.
        if menus::close_all_menus(None) {
            event.prevent_default();
        }
    } else if event.ctrl_key() && event.key() == "`" {
        if found(".app.present").is_some() {
            act.emit(Action::Layout(LayoutAction::CloseEditor));
            focus("#present-command");
        } else if found("#command:focus").is_none() || !focus_now(".lesson .prose") {
            // From the prompt, the same key leads back to the task instead.
            act.emit(Action::Layout(LayoutAction::Reveal(Tab::Terminal)));
            focus(PROMPT);
        }
        event.prevent_default();
    }
}

/// Returns the classes with which the style sheet arranges the main area.
fn layout_classes(page: &Page) -> Classes {
    let screen = match page.screen() {
        Screen::Play => "playing",
        Screen::Lessons | Screen::Learn => "learning",
        Screen::Teach => "teaching",
        Screen::Present => "presenting",
    };

    let arrangement = match page.arrangement() {
        Arrangement::Columns => "two-columns",
        Arrangement::Lesson if page.is_writing() => "beside-text write",
        Arrangement::Lesson => "beside-text watch",
        Arrangement::Exam => "below-task",
        Arrangement::Phone => "single-pane",
        Arrangement::Covered => "covered",
        Arrangement::Present => "",
    };
    let expanded = page.expanded().map(|column| match column {
        Column::Tools => "expands-tools",
        Column::Diagram => "expands-diagram",
    });
    let tutorial = page.shown_tutorial();

    classes!(
        "desk",
        screen,
        arrangement,
        expanded,
        page.shows(Tab::Diagram).then_some("shows-diagram"),
        page.shows(Tab::Terminal).then_some("shows-terminal"),
        page.details_floats().then_some("floats-details"),
        tutorial.map(|_| "tutorial"),
        tutorial.filter(|tutorial| tutorial.has_scenes()).map(|_| "has-scenes"),
        page.tutorial_scene().map(|_| "shows-scene"),
        page.shown_author().map(|_| "tutorial author"),
        page.run.time.look().is_some().then_some("past"),
        page.run.time.compared().is_some().then_some("compares"),
    )
}

/// Looks for an author's course whenever the lesson list appears without one.
#[hook]
fn use_course(page: &Page, bus: &Bus) {
    let is_needed =
        page.screen() == Screen::Lessons && page.learn.course.is_none() && page.visit.is_none();
    let bus = bus.clone();
    use_effect_with(is_needed, move |is_needed| {
        if *is_needed {
            remote::load_course(&bus);
        }
    });
}
