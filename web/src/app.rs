//! The root component, which owns the page state and passes it to the panels.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Value, View};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use crate::autosave;
use crate::canvas::{Canvas, focus};
use crate::connection::{use_bus, use_commands};
use crate::deferred;
use crate::import;
use crate::keys::{undoes, wants_terminal, wants_to_find};
use crate::notice_action::NoticeAction;
use crate::own_cluster::{Showing, use_own_cluster};
use crate::page::{
    Action, BottomTab, Bus, Dialog, DialogAction, Divider, LayoutAction, LayoutState, MobilePanel,
    Notice, Page, Pane, PanelLayout, Phase, PresentAction, PresentState, Screen, ToastAction,
    window_size,
};
use crate::panel::announce::Announce;
use crate::panel::author::{self, Author};
use crate::panel::bottom_panel::BottomPanel;
use crate::panel::browser::Browser;
use crate::panel::command_bar::CommandBar;
use crate::panel::compare::{ComparedCanvas, Differences};
use crate::panel::count::counted;
use crate::panel::crash::Crash;
use crate::panel::dialogs::Dialogs;
use crate::panel::editor::Editor;
use crate::panel::events::Events;
use crate::panel::faults;
use crate::panel::find;
use crate::panel::follow::handle_remote_key;
use crate::panel::futures;
use crate::panel::header::Header;
use crate::panel::history::{History, HistoryBanner};
use crate::panel::inspector::{GuideState, Inspector, Intro};
use crate::panel::learn::Learn;
use crate::panel::mobile_tabs::mobile_tabs;
use crate::panel::object_tree::ObjectTree;
use crate::panel::present::{self, use_lecture_address, use_present_mode};
use crate::panel::question::QuestionBar;
use crate::panel::resilience::Resilience;
use crate::panel::resources::Resources;
use crate::panel::sidebar::{DiagramMenu, Navigation, Sidebar, ViewTabs};
use crate::panel::terminal::{self, Terminal};
use crate::panel::toast::{toasts, use_notice_expiry};
use crate::panel::traffic::Traffic;
use crate::panel::tutorial::{ScenePane, Tutorial};
use crate::panel::visit::VisitBar;
use crate::panel::workbench::use_growth;
use crate::presentation::Presentation;
use crate::theme;
use crate::timeline::Timeline;
use crate::window_events::use_window_event;

/// Renders the full application.
#[component]
pub fn App() -> Html {
    let page = use_reducer(|| {
        let presentation = Rc::new(Presentation::load());
        Page {
            layout: LayoutState::new(PanelLayout::load()),
            guide: GuideState::load(),
            present: PresentState { presentation, ..PresentState::default() },
            ..Page::default()
        }
    });
    let bus = use_bus(&page);
    use_commands(&page, &bus);
    use_bench(&page);
    use_global_handlers(&bus);
    use_notice_expiry(&page, &bus);
    use_theme();
    use_present_mode(&page, &bus);
    use_lecture_address(&page, &bus);
    use_saved_bookmarks(&page);
    use_course(&page, &bus);
    use_own_cluster(Showing::of(&page));
    let is_own_run = page.guest.is_none() && page.run.scene.is_none();
    terminal::use_saved_output(is_own_run.then(|| page.terminal.clone()));
    let cluster = page.board(View::Cluster);
    let running = page.simulator.phase == Phase::Running;
    let presenting = page.screen == Screen::Present;
    let stop = page.run.story.as_ref().map(|story| story.stops[story.at as usize].clone());
    let crashed = matches!(page.simulator.phase, Phase::Crashed(_) | Phase::Lost(_));
    let selected = page.run.side.selected.as_deref();
    let groups = faults::groups(&cluster, selected, page.run.side.inspection.as_deref());
    // Memoized, so that the header renders again only when the groups change.
    let groups = use_memo(groups, Vec::clone);
    let onkeydown = {
        let act = bus.act.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                // If Escape closes a menu, it must not also trigger other shortcuts.
                if close_all_menus(None) {
                    event.prevent_default();
                }
            } else if event.ctrl_key() && event.key() == "`" {
                act.emit(Action::Layout(LayoutAction::BottomTab(BottomTab::Terminal)));
                focus("#command");
                event.prevent_default();
            }
        })
    };
    let is_workbench = page.is_workbench();
    // The layout, for the components that have a workbench control.
    let workbench = is_workbench.then_some(page.layout.panels);
    let growth = use_growth(&page);
    let board = page.board(page.view);
    let lesson = page.learn.lesson.as_ref().filter(|_| page.screen == Screen::Learn);
    // On a phone, buttons such as Hint are below every pane, but their result is in the text.
    let show_text = (page.is_single_pane() && page.layout.front != Pane::Text)
        .then(|| bus.act.reform(|_: MouseEvent| Action::Layout(LayoutAction::Pane(Pane::Text))));
    let shows_lesson_text =
        presenting && page.present.shows_lesson_text && page.learn.lesson.is_some();
    let shows_lesson_pane = page.screen == Screen::Learn || shows_lesson_text;
    let names = page.names();
    let step = page.learn.lesson.as_ref().and_then(|lesson| lesson.steps.last());
    let hide_diagnosis = step.is_some_and(|step| step.hide_diagnosis);
    let elsewhere = terminal::elsewhere(&page);
    let navigation = Navigation::of(&page);
    let tutorial_scene = page.tutorial_scene();
    let is_finding = page.dialogs.open == Some(Dialog::Find);
    html! {
        <ContextProvider<Bus> context={bus.clone()}>
            <div class={classes!("app", presenting.then_some("present"), page.run.story.is_some().then_some("follows"),
                ((page.question.is_some() || page.guest.is_some()) && !presenting).then_some("talks"))} hidden={crashed}
                data-show={page.view.row().name} style={page.layout.panels.style()} {onkeydown} onclick={Callback::from(close_other_menus)}>
                <Header version={page.simulator.version.clone()} screen={page.screen} outline={page.layout.outline} faults={groups.clone()}
                    stopped={!page.simulator.reports.is_empty()} {workbench} lesson={lesson.map(|lesson| lesson.card.clone())}
                    tutorial={page.shown_tutorial().cloned()}
                    author={page.shown_author().cloned()} is_viewing={page.guest.is_some()} />
                if let Some(visit) = page.guest.as_ref().filter(|_| !presenting) {
                    { deferred::html(|| html! { <VisitBar name={visit.name.clone()} is_from_editor={visit.is_from_editor()} /> }) }
                } else if let Some(question) = page.question.clone().filter(|_| !presenting) {
                    { deferred::html(|| html! { <QuestionBar {question} look={page.run.time.look.clone()} track={page.run.time.track.clone()} is_comparing={page.run.time.compared.is_some()} /> }) }
                }
                if presenting {
                    // The row keeps its place while the heading's code loads.
                    { deferred::run(|| present::heading(&page, &bus)).unwrap_or_else(|| html! { <div></div> }) }
                }
                <main class={layout_classes(&page)} style={growth} data-maximized={page.maximized().map(|pane| pane.name())}
                    data-front={page.front_pane().map(|pane| pane.name())}>
                    <section class="lesson" aria-label={t!("web-header-learn")} hidden={!shows_lesson_pane} onclick={show_text}>
                        if let Some(state) = page.learn.author.clone() {
                            { deferred::panel(|| html! { <Author {state} /> }) }
                        } else if let Some(state) = page.run.tutorial.clone() {
                            { deferred::panel(|| html! { <Tutorial {state} activity={page.terminal.tab().activity()} /> }) }
                        } else {
                            { deferred::panel(|| html! { <Learn course={page.learn.course.clone()} class={page.learn.class.clone()} lessons={page.learn.lessons.clone()} lesson={page.learn.lesson.clone()} selected={page.run.side.selected.clone()}
                                editor_file={page.editor_file()} submission={page.run.submission.clone()} is_viewing={page.guest.is_some()} /> }) }
                        }
                    </section>
                    <Sidebar navigation={navigation.clone()} offers_tour={!page.guide.has_ended() && !page.needs_side_panel()} />
                    <DiagramMenu navigation={navigation.clone()} {workbench} subject={board.focus.clone()} choices={board.choices.to_vec()} />
                    <ObjectTree board={cluster.clone()} selected={page.run.side.selected.clone()} open={page.layout.outline} />
                    if let Some(look) = page.run.time.look.clone() {
                        { deferred::html(|| html! { <HistoryBanner {look} at={page.run.time.at} track={page.run.time.track.clone()} is_comparing={page.run.time.compared.is_some()} /> }) }
                    }
                    if !page.run.stage.shows_diagram() || page.run.time.futures.is_some() {
                        <div class="view-bar"><ViewTabs ..navigation.clone() /></div>
                    }
                    if page.run.tutorial.is_some() {
                        { deferred::html(|| html! { <ScenePane scene={tutorial_scene} /> }) }
                    }
                    if tutorial_scene.is_some() {
                        // The scene has the page's only diagram, so that shortcuts and IDs lead to it.
                    } else if let Some(listing) = page.run.stage.resources.clone() {
                        { deferred::panel(|| html! { <Resources {listing} table={page.run.stage.table.clone()} selected={page.run.side.selected.clone()} /> }) }
                    } else if page.run.stage.shows_resilience {
                        { deferred::panel(|| html! { <Resilience parts={page.run.stage.resilience.clone()} /> }) }
                    } else if let Some(state) = &page.run.time.futures {
                        { deferred::panel(|| futures::stage(&page, state, &bus)) }
                    } else {
                        <Canvas view={page.view} board={page.board(page.view)} selected={page.run.side.selected.clone()} problems={page.shown_problems().total}
                            playing={page.run.time.clock.playing} {stop} {presenting} {hide_diagnosis} namespace={page.terminal.place.1.clone()} spotlight={page.present.spotlight} grid_options={page.grid_options}
                            {navigation} waiting={page.waiting_text()} has_handles={page.has_handles()}
                            offers_example={page.learn.lesson.is_none() && page.run.tutorial.is_none() && page.run.scene.is_none()} />
                    }
                    if page.run.time.compared.is_some() {
                        { deferred::html(|| html! { <ComparedCanvas view={page.view} board={page.run.stage.beside.clone()} names={names.clone()} selected={page.run.side.selected.clone()} /> }) }
                    }
                    if presenting {
                        { deferred::html(|| present::text_slide(&page)) }
                    }
                    { toasts(&page, &bus) }
                    { mobile_tabs(&page, &bus) }
                    <Inspector selected={page.run.side.selected.clone()} item={selected.and_then(|key| page.item(key))}
                        inspection={page.run.side.inspection.clone()} written={page.run.side.written.clone()} panels={page.layout.panels}
                        side={page.shown_side()} diagnosis={page.diagnosis()} now_s={page.run.time.at / 1_000_000}
                        closer={selected.and_then(View::fitting).is_some_and(|view| view != page.view || page.run.stage.resources.is_some())}
                        intro={Intro::of(&page)} history={History::of(&page)} />
                    if page.shows_command_bar() && !presenting {
                        <CommandBar entry={page.terminal.tab().entries.last().cloned()} panels={page.layout.panels} />
                    }
                    <BottomPanel bottom_tab={if is_workbench { page.layout.view_tab } else { page.layout.bottom_tab }} panels={page.layout.panels}
                        screen={page.screen} {is_workbench} allows_workbench={page.allows_workbench()} problems={page.shown_problems().total}
                        is_comparing={page.run.time.compared.is_some()} front={page.front_pane()} is_writing={page.is_writing()} has_selection={selected.is_some()}
                        terminal_status={page.learn.author.as_ref().map(|state| deferred::html(|| author::recording_mark(state, &bus)))}>
                        { deferred::panel(|| html! { <Terminal screen={page.terminal.clone()} {elsewhere} /> }) }
                        { deferred::panel(|| html! { <Editor files={page.editor.files.clone()} run={page.editor.files_run} applied={page.run.applied.clone()} change={page.run.edited} /> }) }
                        { deferred::panel(|| html! { <Browser state={page.run.traffic.browser.clone()} open={page.shows(BottomTab::Browser)}
                            lesson_url={page.learn.lesson.as_ref().and_then(|lesson| crate::panel::browser::url_in(&lesson.steps.last()?.text))} /> }) }
                        { deferred::panel(|| html! { <Traffic board={cluster} traces={page.run.traffic.traces.clone()} requests={page.run.traffic.requests} /> }) }
                        { deferred::panel(|| html! { <Events track={page.run.time.track.clone()} at={page.run.time.at} branch={page.run.time.look.as_ref().map(|look| look.branch)}
                            filter={page.filter} selected={page.run.side.selected.clone()}
                            open={page.shows(BottomTab::Events)} /> }) }
                        // The right panel covers these two tabs.
                        <p></p>
                        <p></p>
                        if let Some(compared) = page.run.time.compared.clone() {
                            { deferred::html(|| html! { <Differences {compared} {names} /> }) }
                        }
                    </BottomPanel>
                </main>
                if presenting {
                    { deferred::html(|| present::footer(&page, groups, &bus)) }
                } else if tutorial_scene.is_none() {
                    <Timeline at={page.run.time.at} clock={page.run.time.clock} look={page.run.time.look.clone()} track={page.run.time.track.clone()} filter={page.filter}
                        selected={page.run.side.selected.clone()} enabled={running} story={page.run.story.clone()} />
                }
            </div>
            <Announce log={page.run.time.log.clone()} logged={page.simulator.logged} />
            { deferred::html(|| html! { <Dialogs dialog={page.dialogs.open} address={page.dialogs.address.clone()} share={page.dialogs.share.clone()} version={page.simulator.version.clone()}
                about={selected.and_then(|key| page.item(key))} question={page.question.clone()} lessons={page.learn.lessons.clone()}
                view={page.view} has_lesson={page.learn.lesson.is_some()} found={page.dialogs.found.clone()}
                scope={if is_finding { find::Scope::of(&page) } else { find::Scope::default() }}
                report={page.simulator.reports.last().cloned()} /> }) }
            <Crash phase={page.simulator.phase.clone()} reports={page.simulator.reports.clone()} />
        </ContextProvider<Bus>>
    }
}

/// Closes every menu.
pub fn close_menus() {
    close_all_menus(None);
}

/// Closes every menu except the one that was clicked.
fn close_other_menus(event: MouseEvent) {
    close_all_menus(event.target().and_then(|target| target.dyn_into().ok()).as_ref());
}

/// Closes every menu except those that contain `except`. Returns whether any menu was open.
fn close_all_menus(except: Option<&web_sys::Element>) -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    let open = document.and_then(|d| d.query_selector_all("details.menu[open]").ok());
    let Some(open) = open else { return false };
    for i in 0..open.length() {
        let menu = open.get(i).and_then(|node| node.dyn_into::<web_sys::Element>().ok());
        if let Some(menu) = menu.filter(|menu| !menu.contains(except.map(|element| &**element))) {
            // Fails only for an invalid attribute name.
            let _ = menu.remove_attribute("open");
        }
    }
    open.length() > 0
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
    let screen = match page.screen {
        Screen::Play => "playing",
        Screen::Learn => "learning",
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
            page.view.is_inside().then_some("shows-component"),
        )
    } else {
        let has_chosen_height = page.layout.panels.sizes[Divider::BottomPanel as usize].is_some();
        let fits_output = page.layout.bottom_tab == BottomTab::Terminal && !has_chosen_height;
        classes!(
            page.layout.panels.bottom_collapsed.then_some("dock-folded"),
            (page.layout.panels.inspector_collapsed && page.screen != Screen::Learn)
                .then_some("side-folded"),
            (!page.needs_side_panel()).then_some("side-closed"),
            fits_output.then_some("fits-output"),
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
        page.run.time.look.is_some().then_some("past"),
        page.run.time.compared.is_some().then_some("compares"),
    )
}

/// Applies the user's theme.
#[hook]
fn use_theme() {
    use_effect_with((), |()| {
        let apply = || theme::show(theme::current());
        apply();

        // The system's theme can change while the page is open.
        let listener = Closure::<dyn Fn()>::new(apply);
        let query = theme::dark_query();
        if let Some(query) = &query {
            query.set_onchange(Some(listener.as_ref().unchecked_ref()));
        }
        move || {
            if let Some(query) = &query {
                query.set_onchange(None);
            }
            drop(listener);
        }
    });
}

/// Looks for an author's course whenever the lesson list appears without one.
#[hook]
fn use_course(page: &Page, bus: &Bus) {
    let shows_list =
        page.screen == Screen::Learn && page.learn.lesson.is_none() && page.run.tutorial.is_none();
    let bus = bus.clone();
    use_effect_with(
        shows_list && page.learn.course.is_none() && page.guest.is_none(),
        move |is_needed| {
            if *is_needed {
                crate::panel::remote::load_course(&bus);
            }
        },
    );
}

/// Saves the bookmarks so that they survive a reload.
#[hook]
fn use_saved_bookmarks(page: &UseReducerHandle<Page>) {
    let page = page.clone();
    use_effect_with(
        (page.simulator.phase == Phase::Running, page.present.presentation.clone()),
        move |(running, presentation)| {
            if *running && page.guest.is_none() && page.run.scene.is_none() {
                presentation.keep(|named| {
                    page.run.time.track.is_on(page.run.time.track.runs, named.branch, named.at)
                });
            }
        },
    );
}

/// Installs the window-wide handlers: shortcuts, clicks on counts, URL changes, paste and drop.
#[hook]
fn use_global_handlers(bus: &Bus) {
    let handler_bus = bus.clone();
    use_window_event("pointerdown", move |event: Event| {
        if let Some((key, count)) = counted(&event) {
            handler_bus.who(&key, &Value::Named(count));
        }
    });
    let (act, send) = (bus.act.clone(), bus.send.clone());
    use_window_event("keydown", move |event: Event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
        if wants_terminal(key) {
            act.emit(Action::Layout(LayoutAction::BottomTab(BottomTab::Terminal)));
            focus("#command");
        } else if wants_to_find(key) {
            act.emit(Action::Dialog(DialogAction::Open(Dialog::Find)));
        } else if let Some(command) = undoes(key) {
            send.emit(Command::Time(command));
        } else if !handle_remote_key(key) {
            return;
        }
        event.prevent_default();
    });
    let handler_bus = bus.clone();
    use_window_event("hashchange", move |_| autosave::open_url(&handler_bus));
    let act = bus.act.clone();
    use_window_event("orrery-save-failed", move |_| {
        let notice = Notice::unsaved(t!("web-notice-save-failed"));
        act.emit(Action::Toast(ToastAction::Show(notice.with(NoticeAction::SaveFile))));
    });
    let act = bus.act.clone();
    use_window_event("orrery-save-stalled", move |_| {
        let notice = Notice::unsaved(t!("web-notice-save-stalled"));
        act.emit(Action::Toast(ToastAction::Show(notice.with(NoticeAction::SaveFile))));
    });
    let act = bus.act.clone();
    use_window_event("orrery-download-failed", move |_| {
        act.emit(Action::Toast(ToastAction::Show(Notice::bad(t!("web-notice-download-failed")))));
    });
    let act = bus.act.clone();
    use_window_event("orrery-editor-closed", move |_| {
        act.emit(Action::Layout(LayoutAction::CloseEditor));
        act.emit(Action::Present(PresentAction::CloseEditor));
    });
    let act = bus.act.clone();
    use_window_event("resize", move |_| {
        act.emit(Action::Layout(LayoutAction::Resized(window_size())))
    });
    import::use_import(bus);
}

/// Exposes the benchmark result to browser automation as `window.__bench`.
#[hook]
fn use_bench(page: &UseReducerHandle<Page>) {
    use_effect_with(page.simulator.bench.clone(), |bench| {
        let Some(json) = bench else { return };
        let Some(window) = web_sys::window() else { return };
        if let Ok(value) = js_sys::JSON::parse(json) {
            // Setting a window property can't fail.
            let _ = js_sys::Reflect::set(&window, &"__bench".into(), &value);
        }
    });
}
