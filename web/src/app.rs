//! The root component, which owns the page state and passes it to the panels.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Start, Value, View};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use crate::handed;
use crate::keys::{undoes, wants_terminal, wants_to_find};
use crate::page::{Act, Bus, Dialog, Dock, Folds, Notice, Page, Phase, Screen, Sheet};
use crate::panel::announce::Announce;
use crate::panel::compare::{Differences, Twin};
use crate::panel::count::counted;
use crate::panel::crash::Crash;
use crate::panel::dialogs::Dialogs;
use crate::panel::dock::DockPanel;
use crate::panel::editor::Editor;
use crate::panel::events::Events;
use crate::panel::faults;
use crate::panel::follow::clicked;
use crate::panel::header::Header;
use crate::panel::inspector::{Inspector, deletable};
use crate::panel::learn::Learn;
use crate::panel::moments;
use crate::panel::outline::Outline;
use crate::panel::past::Past;
use crate::panel::rail::Rail;
use crate::panel::talk::TalkBar;
use crate::panel::terminal::{self, Terminal};
use crate::panel::traffic::Traffic;
use crate::panel::visit::VisitBar;
use crate::session;
use crate::stage::{Stage, focus};
use crate::theme::{self, Theme};
use crate::timeline::Timeline;
use crate::tour::Tour;
use crate::wire::{use_bus, use_commands, wanted};

/// Renders the full application.
#[component]
pub fn App() -> Html {
    let page = use_reducer(|| {
        let tour = Rc::new(Tour::left());
        Page { folds: Folds::kept(), tour, ..Page::default() }
    });
    let bus = use_bus(&page);
    use_commands(&page, &bus);
    use_bench(&page);
    use_everywhere(&bus);
    use_palette(page.screen);
    use_wall(&page, &bus);
    use_tour(&page);
    terminal::use_kept(page.guest.is_none().then(|| page.terminal.clone()));
    let cluster = page.board(View::Cluster);
    let running = page.phase == Phase::Running;
    let presenting = page.screen == Screen::Present;
    let headline = presenting.then(|| AttrValue::from(page.board(page.view).answer.text.clone()));
    let stop = page.story.as_ref().map(|story| story.stops[story.at as usize].clone());
    let crashed = matches!(page.phase, Phase::Crashed(_) | Phase::Lost(_));
    let selected = page.selected.as_deref();
    let groups = faults::groups(&cluster, selected, page.inspection.as_deref());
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
                act.emit(Act::Dock(Dock::Terminal));
                focus("#command");
                event.prevent_default();
            }
        })
    };
    let Folds { dock, side, height } = page.folds;
    let style = height.map(|height| format!("--dock-wish: {height}px"));
    let (screen, sheet) = match page.screen {
        Screen::Play => ("playing", page.sheet),
        Screen::Learn => ("learning", page.sheet),
        Screen::Present => ("presenting", page.sheet),
    };
    let class = classes!(
        "desk",
        screen,
        dock.then_some("dock-folded"),
        side.then_some("side-folded"),
        (page.dock == Dock::Editor).then_some("edits"),
        sheet_class(sheet),
        page.look.is_some().then_some("past"),
        page.compared.is_some().then_some("compares")
    );
    let names = page.names();
    let elsewhere = terminal::elsewhere(&page);
    html! {
        <ContextProvider<Bus> context={bus.clone()}>
            <div class={classes!("app", presenting.then_some("present"), page.story.is_some().then_some("follows"),
                ((page.talk.is_some() || page.guest.is_some()) && !presenting).then_some("talks"))} hidden={crashed}
                {onkeydown} onclick={Callback::from(close_others)}>
                <Header version={page.version.clone()} screen={page.screen} outline={page.outline} faults={groups}
                    stopped={!page.reports.is_empty()} />
                if let Some(visit) = page.guest.as_ref().filter(|_| !presenting) {
                    <VisitBar name={visit.name.clone()} />
                } else if let Some(talk) = page.talk.clone().filter(|_| !presenting) {
                    <TalkBar {talk} look={page.look.clone()} track={page.track.clone()} compares={page.compared.is_some()} />
                }
                <main {class} {style}>
                    if presenting {
                        <h1 class="unseen">{ page.view.row().title.text() }</h1>
                    }
                    <Rail view={page.view} />
                    <Outline board={cluster.clone()} selected={page.selected.clone()} open={page.outline} />
                    <section class="lesson" aria-label={t!("web-header-learn")} hidden={page.screen != Screen::Learn}>
                        <Learn lessons={page.lessons.clone()} lesson={page.lesson.clone()} selected={page.selected.clone()}
                            recording={page.recording.clone()} handed={page.handed.clone()} visits={page.guest.is_some()} />
                    </section>
                    if let Some(look) = page.look.clone() {
                        <Past {look} at={page.at} track={page.track.clone()} compares={page.compared.is_some()} />
                    }
                    <Stage view={page.view} board={page.board(page.view)} selected={page.selected.clone()}
                        playing={page.clock.playing} {stop} {presenting} spot={page.spot} sight={page.sight} />
                    if page.compared.is_some() {
                        <Twin view={page.view} board={page.beside.clone()} names={names.clone()} selected={page.selected.clone()} />
                    }
                    { notice(&page, &bus) }
                    <Sheets {sheet} learning={page.screen == Screen::Learn} />
                    <Inspector selected={page.selected.clone()} item={selected.and_then(|key| page.item(key))}
                        inspection={page.inspection.clone()} written={page.written.clone()} folds={page.folds}
                        closer={selected.and_then(View::fitting).is_some_and(|view| view != page.view)}
                        victim={if page.selected.is_none() { deletable(&cluster) } else { None }} />
                    <DockPanel dock={page.dock} folds={page.folds} compares={page.compared.is_some()}>
                        <Terminal screen={page.terminal.clone()} {elsewhere} />
                        <Editor draft={page.draft.clone()} applied={page.applied.clone()} change={page.edited} />
                        <Traffic board={cluster} traces={page.traces.clone()} requests={page.requests} />
                        <Events track={page.track.clone()} at={page.at} branch={page.look.as_ref().map(|look| look.branch)}
                            filter={page.filter} selected={page.selected.clone()}
                            open={page.dock == Dock::Events && !page.folds.dock} />
                        if let Some(compared) = page.compared.clone() {
                            <Differences {compared} {names} />
                        }
                    </DockPanel>
                </main>
                <Timeline at={page.at} clock={page.clock} look={page.look.clone()} track={page.track.clone()} filter={page.filter} selected={page.selected.clone()}
                    enabled={running} story={page.story.clone()} {headline} spot={page.spot} link={page.link.clone()}
                    tour={page.tour.clone()} strays={page.strays()} />
            </div>
            <Announce log={page.log.clone()} logged={page.logged} />
            <Dialogs dialog={page.dialog} share={page.share.clone()} version={page.version.clone()}
                about={selected.and_then(|key| page.item(key))} talk={page.talk.clone()} lessons={page.lessons.clone()}
                view={page.view} teaches={page.lesson.is_some()} found={page.found.clone()}
                report={page.reports.last().cloned()} />
            <Crash phase={page.phase.clone()} reports={page.reports.clone()} />
        </ContextProvider<Bus>>
    }
}

/// Closes every menu.
pub fn close_menus() {
    close_all_menus(None);
}

/// Closes every menu except the one that was clicked.
fn close_others(event: MouseEvent) {
    close_all_menus(event.target().and_then(|target| target.dyn_into().ok()).as_ref());
}

/// Closes every menu except the one that contains `but_around`. Returns whether any menu was open.
fn close_all_menus(but_around: Option<&web_sys::Element>) -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    let own = but_around.and_then(|element| element.closest("details.menu").ok().flatten());
    let open = document.and_then(|d| d.query_selector_all("details.menu[open]").ok());
    let Some(open) = open else { return false };
    for i in 0..open.length() {
        let menu = open.get(i).and_then(|node| node.dyn_into::<web_sys::Element>().ok());
        if let Some(menu) = menu.filter(|menu| own.as_ref() != Some(menu)) {
            // Fails only for an invalid attribute name.
            let _ = menu.remove_attribute("open");
        }
    }
    open.length() > 0
}

/// Renders the current notice as a toast, with its Undo or navigation button if it has one.
pub fn notice(page: &Page, bus: &Bus) -> Html {
    let Some(Notice { bad, text, undo, back }) = page.notice.clone() else {
        return Html::default();
    };
    let dismiss = {
        let act = bus.act.clone();
        Callback::from(move |_: MouseEvent| act.emit(Act::Dismiss))
    };
    let undo = undo.map(|deed| {
        let bus = bus.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            bus.perform(&deed);
            bus.act.emit(Act::Dismiss);
        });
        html! { <button type={t!("web-undo")} class="button" {onclick}>{ "Undo" }</button> }
    });
    let back = back.map(|back| {
        let (bus, words) = (bus.clone(), back.words());
        let onclick = Callback::from(move |_: MouseEvent| {
            bus.act.emit(Act::Dismiss);
            back.go(&bus);
        });
        html! { <button type="button" class="button" {onclick}>{ words }</button> }
    });
    html! {
        <div class={classes!("toast", bad.then_some("bad"))} role={if bad { "alert" } else { "status" }}>
            <p>{ text }</p>
            { undo.unwrap_or_default() }
            { back.unwrap_or_default() }
            <button type="button" class="button" onclick={dismiss}>{ t!("web-close") }</button>
        </div>
    }
}

fn sheet_class(sheet: Sheet) -> &'static str {
    match sheet {
        Sheet::Why => "sheet-why",
        Sheet::Dock => "sheet-dock",
        Sheet::Diagrams => "sheet-diagrams",
        Sheet::Lessons => "sheet-lessons",
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SheetsProps {
    sheet: Sheet,
    learning: bool,
}

/// Renders the tabs that choose the panel below the diagram on a phone.
#[component]
fn Sheets(props: &SheetsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let tab = |sheet: Sheet, words: &'static str, does: Act| {
        let act = bus.act.clone();
        let onclick = Callback::from(move |_: MouseEvent| act.emit(does.clone()));
        let open = sheet == props.sheet;
        html! {
            <button type="button" class={classes!("tab", open.then_some("open"))} {onclick}
                aria-pressed={open.to_string()}>{ words }</button>
        }
    };
    html! {
        <div class="sheets tabs" role="group" aria-label={t!("web-app-panels")}>
            { tab(Sheet::Why, t!("web-app-tab-inspector"), Act::Sheet(Sheet::Why)) }
            { tab(Sheet::Dock, t!("web-terminal"), Act::Sheet(Sheet::Dock)) }
            { tab(Sheet::Diagrams, t!("web-diagrams"), Act::Sheet(Sheet::Diagrams)) }
            { tab(Sheet::Lessons, t!("web-app-tab-lessons"), Act::Screen(Screen::Learn)) }
        </div>
    }
}

/// Uses the projector theme in Present mode, and the user's theme otherwise.
#[hook]
fn use_palette(screen: Screen) {
    use_effect_with(screen, |screen| match screen {
        Screen::Present => theme::show(Theme::Projector),
        _ => theme::show(theme::current()),
    });
}

/// On entering Present mode, focuses the diagram and requests a share link for the audience.
#[hook]
fn use_wall(page: &UseReducerHandle<Page>, bus: &Bus) {
    let (bus, tour) = (bus.clone(), page.tour.clone());
    use_effect_with(page.screen, move |screen| {
        if *screen == Screen::Present {
            bus.send.emit(Command::Share { from_start: false });
            // Resume the presentation at its current bookmark.
            if tour.at.is_some() {
                moments::go(&bus, &tour, tour.at);
            }
            focus(".stage [role=application]");
        }
    });
}

/// Saves the bookmarks so that they survive a reload.
#[hook]
fn use_tour(page: &UseReducerHandle<Page>) {
    let page = page.clone();
    use_effect_with((page.phase == Phase::Running, page.tour.clone()), move |(running, tour)| {
        if *running && page.guest.is_none() {
            tour.keep(|named| page.track.is_on(page.track.runs, named.branch, named.at));
        }
    });
}

/// Listens for a window event while the component is mounted.
#[hook]
pub fn use_heard(name: &'static str, hear: impl Fn(Event) + 'static) {
    use_heard_while(true, name, hear);
}

/// Listens for a window event while `on` is true.
#[hook]
pub fn use_heard_while(on: bool, name: &'static str, hear: impl Fn(Event) + 'static) {
    use_effect_with(on, move |on| {
        let closure = Closure::<dyn Fn(Event)>::new(hear);
        let window = web_sys::window().filter(|_| *on);
        if let Some(window) = &window {
            // Adding or removing a window listener can't fail.
            let listener = closure.as_ref().unchecked_ref();
            let _ = window.add_event_listener_with_callback(name, listener);
        }
        move || {
            if let Some(window) = &window {
                let listener = closure.as_ref().unchecked_ref();
                let _ = window.remove_event_listener_with_callback(name, listener);
            }
        }
    });
}

/// Installs the window-wide handlers: shortcuts, clicks on counts, URL changes, paste and drop.
#[hook]
fn use_everywhere(bus: &Bus) {
    let own = bus.clone();
    use_heard("pointerdown", move |event: Event| {
        if let Some((key, count)) = counted(&event) {
            own.who(&key, &Value::Named(count));
        }
    });
    let (act, send) = (bus.act.clone(), bus.send.clone());
    use_heard("keydown", move |event: Event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
        if wants_terminal(key) {
            act.emit(Act::Dock(Dock::Terminal));
            focus("#command");
        } else if wants_to_find(key) {
            act.emit(Act::Dialog(Some(Dialog::Find)));
        } else if let Some(command) = undoes(key) {
            send.emit(Command::Time(command));
        } else if !clicked(key) {
            return;
        }
        event.prevent_default();
    });
    let own = bus.clone();
    use_heard("hashchange", move |_| {
        let left = session::left();
        if left.is_some() {
            own.act.emit(Act::Resumed(None));
        }
        own.send.emit(Command::Boot { start: left.map_or_else(wanted, Start::Share) });
    });
    handed::use_handed(bus);
}

/// Exposes the benchmark result to browser automation as `window.__bench`.
#[hook]
fn use_bench(page: &UseReducerHandle<Page>) {
    use_effect_with(page.bench.clone(), |bench| {
        let Some(json) = bench else { return };
        let Some(window) = web_sys::window() else { return };
        if let Ok(value) = js_sys::JSON::parse(json) {
            // Setting a window property can't fail.
            let _ = js_sys::Reflect::set(&window, &"__bench".into(), &value);
        }
    });
}
