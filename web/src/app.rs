//! The root component, which owns the page state and arranges the panes.

mod keyboard;
mod menus;
mod panes;
mod window;

use std::rc::Rc;

use i18n::t;
use protocol::View;
use yew::prelude::*;

use crate::canvas::{focus, focus_now, found};
use crate::connection::{use_bus, use_commands};
use crate::deferred;
use crate::navigation::{self, use_navigation};
use crate::page::{
    Action, BottomTab, Bus, LayoutAction, LayoutState, MobilePanel, Page, PanelLayout, Phase,
    PresentState, SavingState, Screen,
};
use crate::panel::announce::Announce;
use crate::panel::command_bar::{CommandBar, shown_command};
use crate::panel::crash::Crash;
use crate::panel::faults;
use crate::panel::inspector::GuideState;
use crate::panel::mobile_tabs::mobile_tabs;
use crate::panel::present::use_present_mode;
use crate::panel::toast::{toasts, use_notice_expiry, use_toast_placement};
use crate::panel::workbench::use_growth;
use crate::presentation::Presentation;
pub use menus::close_menus;

/// Renders the full application.
#[component]
pub fn App() -> Html {
    let page = use_reducer(|| {
        let presentation = Rc::new(Presentation::load());
        let page = Page {
            layout: LayoutState::new(PanelLayout::load()),
            guide: GuideState::load(),
            present: PresentState { presentation, ..PresentState::default() },
            ..Page::default()
        };
        page.loaded_at(navigation::address())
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
    crate::saving::use_saving(&page, &bus);
    crate::unanswered::use_unanswered_commands(&page, &bus);
    let growth = use_growth(&page, &bus);
    let keyboard = keyboard::use_keyboard();

    let side = &page.run.side;
    let faults = faults::groups(
        &page.board(View::Cluster),
        side.selected.as_deref(),
        side.inspection.as_deref(),
    );
    // Memoized, so that the header renders again only when the groups change.
    let faults = use_memo(faults, Vec::clone);

    let is_presenting = page.screen() == Screen::Present;
    let has_bar = (page.question.is_some() || page.visit.is_some()) && !is_presenting;
    let class = classes!(
        "app",
        is_presenting.then_some("present"),
        page.run.time.story().is_some().then_some("follows"),
        has_bar.then_some("talks"),
        keyboard.is_some().then_some("above-keyboard"),
    );
    let style = page.layout.panels.style() + &keyboard.unwrap_or_default();
    let has_crashed = matches!(page.simulator.phase, Phase::Crashed(_) | Phase::Lost(_));
    let act = bus.act.clone();

    html! {
        <ContextProvider<Bus> context={bus.clone()}>
        <ContextProvider<Rc<SavingState>> context={page.saving.clone()}>
            { panes::exam_banner(&page) }
            <div {class} hidden={has_crashed} data-show={page.view.row().name} {style}
                onkeydown={move |event| on_key(&event, &act)} onclick={menus::close_other_menus}>
                { panes::in_playground(&page, || panes::header(&page, faults.clone())) }
                { panes::top_row(&page, &bus) }
                <main class={layout_classes(&page)} style={growth} data-maximized={page.maximized().map(|pane| pane.name())}
                    data-front={page.front_pane().map(|pane| pane.name())} data-room={page.room_name()}>
                    { panes::in_playground(&page, || panes::text(&page, &bus)) }
                    { panes::stage(&page, &bus) }
                    { toasts(&page, &bus) }
                    { panes::in_playground(&page, || mobile_tabs(&page, &bus)) }
                    { panes::in_playground(&page, || panes::side(&page)) }
                    if page.shows_command_bar() && !is_presenting {
                        { panes::in_playground(&page, || html! { <CommandBar entry={shown_command(&page)} panels={page.layout.panels} /> }) }
                    }
                    { panes::in_playground(&page, || panes::bottom(&page, &bus)) }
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
            act.emit(Action::Layout(LayoutAction::BottomTab(BottomTab::Terminal)));
            focus("#command");
        }
        event.prevent_default();
    }
}

fn mobile_panel_class(sheet: MobilePanel) -> &'static str {
    match sheet {
        MobilePanel::Why => "sheet-why",
        MobilePanel::BottomTab => "sheet-dock",
        MobilePanel::Diagrams => "sheet-diagrams",
        MobilePanel::Lessons => "sheet-lessons",
    }
}

/// Returns the classes with which the style sheet arranges the main area.
fn layout_classes(page: &Page) -> Classes {
    let screen = match page.screen() {
        Screen::Play => "playing",
        Screen::Lessons | Screen::Learn => "learning",
        Screen::Present => "presenting",
    };
    let panes = if page.is_workbench() {
        classes!(
            "workbench",
            if page.is_writing() { "write" } else { "watch" },
            page.shown_tutorial().map(|_| "tutorial"),
            page.shown_tutorial().filter(|it| it.has_scenes()).map(|_| "has-scenes"),
            page.tutorial_scene().map(|_| "shows-scene"),
            page.shown_author().map(|_| "tutorial author"),
            page.is_single_pane().then_some("single-pane"),
            page.shows(BottomTab::Diagram).then_some("shows-diagram"),
        )
    } else {
        classes!(
            page.is_bottom_collapsed().then_some("dock-folded"),
            (page.layout.panels.inspector_collapsed
                && !matches!(page.screen(), Screen::Lessons | Screen::Learn))
            .then_some("side-folded"),
            (!page.needs_side_panel()).then_some("side-closed"),
            (page.layout.bottom_tab == BottomTab::Editor).then_some("edits"),
            mobile_panel_class(page.layout.sheet),
        )
    };

    classes!(
        "desk",
        screen,
        panes,
        page.present.shows_editor.then_some("shows-editor"),
        page.inspects().then_some("inspects"),
        page.run.time.look().is_some().then_some("past"),
        page.run.time.compared().is_some().then_some("compares"),
    )
}

/// Looks for an author's course whenever the lesson list appears without one.
#[hook]
fn use_course(page: &Page, bus: &Bus) {
    let shows_list = page.screen() == Screen::Lessons;
    let bus = bus.clone();
    use_effect_with(
        shows_list && page.learn.course.is_none() && page.visit.is_none(),
        move |is_needed| {
            if *is_needed {
                crate::panel::remote::load_course(&bus);
            }
        },
    );
}
