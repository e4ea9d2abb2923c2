//! The canvas: the live diagram of the cluster, with its summary, keyboard navigation and suggested
//! commands.

mod animation;
mod draw;
mod export;
mod focus;
mod highlight;
mod map;
mod map_guide;
mod overflow;
mod spotlight;
mod status_bar;
mod table;
mod toolbar;
mod zoom;

use std::rc::Rc;

use diagram::diagrams::{TOP, application};
use diagram::{BATCH_FROM, Board, Scene, Size, cluster_layout, layout, whole};
use i18n::t;
use protocol::{FollowCommand, GridOptions, Key, Stop, View};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

use crate::deferred;
use crate::keys::{Move, Shortcut, shortcut_for};
use crate::page::{
    Action, BottomTab, Bus, Dialog, DialogAction, LayoutAction, PresentAction, Screen, SideAction,
    SideTab, StageAction,
};
use crate::panel::follow;
use crate::panel::inspector::Run;
use animation::Animations;
pub use draw::Drawing;
use draw::SvgDefs;
pub use export::{save_bytes, save_text, still};
pub use focus::focus;
use highlight::HopHighlight;
use map::use_map;
use spotlight::Spotlight;
use status_bar::StatusBar;
use table::{Table, summary};
use toolbar::Toolbar;
pub use toolbar::chooser;
use zoom::{Zoom, use_zoom};

/// The size of a still image. For a projector, a larger canvas scales the diagram up from it.
const DESIGN_SIZE: (f64, f64) = (900.0, 480.0);
/// The maximum automatic scale.
const ZOOM_MAX: f64 = 1.75;
/// The scales to try in Present mode, largest first.
const PRESENT_SCALES: [f64; 3] = [1.5, 1.35, 1.2];

/// Properties of [`Canvas`].
#[derive(Clone, PartialEq, Properties)]
pub struct CanvasProps {
    /// The diagram to show.
    pub view: View,
    /// The diagram's items.
    pub board: Rc<Board>,
    /// The selected object.
    pub selected: Option<Key>,
    /// Whether the clock is running.
    pub playing: bool,
    /// The current hop, while following a change or request.
    pub stop: Option<Stop>,
    /// Whether the page is in Present mode, which enlarges the diagram.
    pub presenting: bool,
    /// Whether the spotlight is on.
    pub spotlight: bool,
    /// Whether to hide the summary, because it would give away the answer to a lesson step.
    #[prop_or_default]
    pub hide_diagnosis: bool,
    /// The number of problems to announce in the status bar.
    #[prop_or_default]
    pub problems: u32,
    /// Whether to shrink the diagram until all of it fits.
    #[prop_or_default]
    pub whole: bool,
    /// The grouping and coloring of the grid view.
    #[prop_or_default]
    pub grid_options: GridOptions,
}

/// Renders the diagram, or its table view, between the toolbar and the status bar.
#[component]
pub fn Canvas(props: &CanvasProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let frame = use_node_ref();
    let as_table = use_state(|| false);
    let size = use_size(frame.clone(), *as_table);
    let map = use_map(frame.clone());
    let is_map = props.view == View::Application;
    // Selecting an object counts as looking for the cause.
    let hides_causes = props.hide_diagnosis && props.selected.is_none();
    let board =
        use_memo((props.view, props.board.clone(), hides_causes), |(view, board, hides_causes)| {
            if *hides_causes {
                Rc::new(diagram::symptoms_only(*view, board))
            } else {
                board.clone()
            }
        });
    let drawn = use_memo(
        (
            is_map.then(|| (map.request(), props.selected.clone())),
            props.view,
            (*board).clone(),
            *size,
            props.presenting,
            props.whole,
            (bus.language.clone(), bus.is_complete),
        ),
        |(_, view, board, size, presenting, is_whole, _)| {
            if !is_map && !is_whole {
                return drawn(*view, board, *size, *presenting);
            }
            let fitted = || {
                if is_map {
                    return map.draw(props, *size);
                }
                let (scene, zoom) = whole(*view, board, *size);
                (Rc::new(scene), zoom)
            };
            deferred::run(fitted).unwrap_or_else(|| (Rc::default(), 1.0))
        },
    );
    let larger = use_zoom(frame.clone(), props.view);
    let (scene, zoom) = (drawn.0.clone(), drawn.1 * larger.times);
    let high = (scene.h - TOP).max(0.0);
    let overflows = scene.w * zoom > size.w + 1.0 || high * zoom > size.h + 1.0;
    map::use_retry(&map, is_map);
    let fit = {
        let (larger, map, scale) = (larger.clone(), map.clone(), drawn.1);
        let content = Size { w: scene.w * scale, h: high * scale };
        Callback::from(move |_: MouseEvent| {
            map.rearrange();
            larger.fit(content);
        })
    };
    // In an embedded figure, the wheel scrolls the host page.
    let onwheel = (!props.whole).then(|| larger.wheel());
    let select = {
        let bus = bus.clone();
        Callback::from(move |key: Key| {
            bus.act.emit(match is_map && map::is_tray(&key) {
                true => Action::Stage(StageAction::Focus(View::Application, key)),
                false => Action::Select(Some(key)),
            })
        })
    };
    let onkeydown = {
        let (bus, scene, props) = (bus.clone(), scene.clone(), props.clone());
        let larger = larger.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &bus, &scene, &props, &larger))
    };
    let sum = use_memo((scene.clone(), bus.language.clone()), |(scene, _)| summary(scene.items()));
    let row = props.view.row();
    let title = row.title.text();
    let diagnosis = if props.hide_diagnosis { "" } else { props.board.answer.text.as_str() };
    let (w, h) = (px(scene.w * zoom), px(high * zoom));
    let view_box = AttrValue::from(format!("0 {TOP} {} {high}", scene.w));
    html! {
        <section class="stage" aria-label={t!("web-diagram")}>
            <SvgDefs />
            <p id="stage-summary" class="unseen">{ format!("{diagnosis} {}", *sum) }</p>
            <Toolbar view={props.view} board={props.board.clone()} grid_options={props.grid_options} zoom={larger.clone()} {fit}
                level={is_map.then(|| map.level.clone())} hide_diagnosis={props.hide_diagnosis} />
            if *as_table {
                { deferred::panel(|| html! { <Table scene={scene.clone()} board={is_map.then(|| (*board).clone())} {title} selected={props.selected.clone()} {select} /> }) }
            } else {
                <div class={classes!("canvas", overflows.then_some("larger"))} ref={frame} tabindex="0"
                    role="application" {onkeydown} {onwheel} onpointermove={larger.pan().filter(|_| overflows)}
                    aria-label={t!("web-canvas-label", title, question = row.asks.text())}
                    aria-describedby="stage-summary">
                    if props.board.is_empty() && props.board.grid.blocks.is_empty() {
                        <div class="empty">
                            <p>{ row.empty.text() }</p>
                            if !row.first.is_empty() {
                                <Run line={row.first} run={bus.run.clone()} />
                            } else if let Some(help) = props.board.answer.help.first() {
                                <Run line={help.line.clone()} run={bus.run.clone()} />
                            }
                        </div>
                    }
                    // Large diagrams skip fade-ins, which would blur together and need a compositor
                    // layer each.
                    <svg class={classes!("drawing", (scene.parts.len() >= BATCH_FROM).then_some("batched"),
                        (is_map && map.slides()).then_some("slides"))}
                        aria-hidden="true" width={&w} height={&h} viewBox={&view_box}>
                        <Drawing scene={scene.clone()} selected={props.selected.clone()} {select}
                            run={bus.run.clone()} closer={(!props.whole).then(|| bus.act.reform(|()| Action::Stage(StageAction::OpenDiagram)))} />
                    </svg>
                    // The highlight has its own layer, so that the diagram isn't repainted.
                    if props.stop.is_some() {
                        <svg class="drawing moves" aria-hidden="true" width={w} height={h} viewBox={view_box}>
                            { deferred::html(|| html! { <HopHighlight scene={scene.clone()} stop={props.stop.clone()} /> }) }
                        </svg>
                    }
                    <Animations scene={scene.clone()} {zoom} beat={props.board.beat} pulses={props.board.pulses.clone()} />
                    if props.spotlight {
                        { deferred::html(|| html! { <Spotlight scene={scene.clone()} {zoom} selected={props.selected.clone()} /> }) }
                    }
                </div>
            }
            if is_map && !*as_table {
                { deferred::html(|| map.guide(*size, zoom)) }
            }
            if !props.whole {
                { overflow::overflow_links(&scene, &bus) }
            }
            <StatusBar view={props.view} board={props.board.clone()} {scene} {as_table} problems={props.problems} />
        </section>
    }
}

/// Returns the largest scale at which the design size fits, rounded down to a step so that it
/// rarely changes.
fn zoom(size: Size) -> f64 {
    let fits = (size.w / DESIGN_SIZE.0).min(size.h / (DESIGN_SIZE.1 - TOP));
    ((fits * 20.0).floor() / 20.0).clamp(1.0, ZOOM_MAX)
}

/// Returns whether diagrams are read from a distance. Otherwise, a larger canvas shows more instead
/// of enlarging the diagram.
fn is_projected(presenting: bool) -> bool {
    presenting || found(":root[data-theme=projector]").is_some()
}

/// Lays out a diagram, and returns the scene and its display scale.
pub fn drawn(view: View, board: &Board, size: Size, presenting: bool) -> (Rc<Scene>, f64) {
    let at = |zoom: f64| {
        let size = Size { w: size.w / zoom, h: size.h / zoom + TOP };
        match view {
            View::Cluster => cluster_layout(board, size),
            _ => deferred::run(|| layout(view, board, size)).unwrap_or_default(),
        }
    };
    let usual = if is_projected(presenting) { zoom(size) } else { 1.0 };
    let larger = PRESENT_SCALES.iter().filter(|zoom| presenting && **zoom > usual);
    let fits = |scene: &Scene, zoom: f64| {
        scene.w * zoom <= size.w + 1.0 && (scene.h - TOP) * zoom <= size.h + 1.0
    };
    let mut larger = larger.map(|zoom| (at(*zoom), *zoom));
    let fitting = larger.find(|(scene, zoom)| fits(scene, *zoom));
    let (scene, zoom) = fitting.unwrap_or_else(|| (at(usual), usual));
    (Rc::new(scene), zoom)
}

/// Formats a length in whole pixels for an attribute.
pub fn px(length: f64) -> AttrValue {
    format!("{}", length.floor()).into()
}

/// Tracks the size available to the diagram. Keeps the last size while the table view is shown.
#[hook]
pub fn use_size(frame: NodeRef, as_table: bool) -> UseStateHandle<Size> {
    let size = use_state(|| Size { w: 900.0, h: 440.0 });
    {
        let size = size.setter();
        use_effect_with((frame, as_table), move |(frame, _)| {
            let element = frame.cast::<Element>();
            let measured = element.clone();
            let measure = Closure::<dyn FnMut()>::new(move || {
                if let Some(element) = &measured {
                    let (w, h) = (element.client_width(), element.client_height());
                    size.set(Size { w: f64::from(w), h: f64::from(h) });
                }
            });
            let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok();
            if let (Some(observer), Some(element)) = (&observer, &element) {
                observer.observe(element);
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                drop(measure);
            }
        });
    }
    size
}

fn on_key(event: &KeyboardEvent, bus: &Bus, scene: &Scene, props: &CanvasProps, zoom: &Zoom) {
    let Some(key) = shortcut_for(event) else { return };
    // Leave Escape to the global handler, which returns to the bookmark or exits Present mode.
    if matches!(key, Shortcut::Close) && (props.presenting || props.selected.is_none()) {
        return;
    }
    event.prevent_default();
    let selected = props.selected.as_deref();
    let to = match key {
        Shortcut::Go(to) => {
            let (dx, dy) = match to {
                Move::Left => (-1.0, 0.0),
                Move::Right => (1.0, 0.0),
                Move::Up => (0.0, -1.0),
                Move::Down => (0.0, 1.0),
            };
            if let Some(cell) =
                scene.cells.as_ref().and_then(|cells| cells.neighbour(selected, dx, dy))
            {
                return bus.act.emit(Action::Select(Some(cell.key.into())));
            }
            match props.view {
                View::Application => application::neighbor(scene, selected, dx, dy),
                _ => scene.neighbour(selected, dx, dy),
            }
        }
        Shortcut::Owner => selected
            .and_then(|key| props.board.item(key))
            .and_then(|item| item.parent.as_deref())
            .and_then(|key| scene.figure(key)),
        Shortcut::Child => scene.figures().find(|figure| {
            let parent = figure.item.as_ref().and_then(|item| item.parent.as_deref());
            selected.is_some() && parent == selected
        }),
        Shortcut::Close => return bus.act.emit(Action::Select(None)),
        Shortcut::Inspect => {
            if selected.is_some() {
                bus.act.emit(Action::Side(SideAction::Tab(SideTab::Inspector)));
            }
            return focus("#inspector");
        }
        Shortcut::Break => {
            // In a lesson, the fault menu is inside the More menu.
            if let Some(menu) = found("#more:has(#faults)") {
                // Fails only for an invalid attribute name.
                let _ = menu.set_attribute("open", "");
            }
            return focus("#faults > summary");
        }
        Shortcut::OpenDiagram
            if props.view == View::Application && selected.is_some_and(map::is_tray) =>
        {
            return bus.act.emit(Action::Stage(StageAction::Focus(
                props.view,
                selected.unwrap_or_default().into(),
            )));
        }
        Shortcut::OpenDiagram => return bus.act.emit(Action::Stage(StageAction::OpenDiagram)),
        Shortcut::Zoom(by) => return zoom.step(by),
        Shortcut::ObjectTree => return focus("[role=treeitem][tabindex='0']"),
        Shortcut::Trace => {
            bus.act.emit(Action::Layout(LayoutAction::BottomTab(BottomTab::Traffic)));
            return focus("#dock-traffic input");
        }
        Shortcut::Follow if props.stop.is_some() => return press("#next-hop"),
        Shortcut::Follow => return follow::ask(bus, FollowCommand::Change(None)),
        Shortcut::Present => return bus.act.emit(Action::Screen(Screen::Present)),
        Shortcut::Name => return bus.act.emit(Action::Present(PresentAction::Bookmark)),
        Shortcut::Help => return bus.act.emit(Action::Dialog(DialogAction::Open(Dialog::Help))),
        Shortcut::Diagram(group) => {
            if let Some(view) = of_group(group, props.view) {
                bus.act.emit(Action::Stage(StageAction::Show(view)));
            }
            return;
        }
        Shortcut::Time(playback) => {
            return bus.send.emit(playback.command(props.playing));
        }
        Shortcut::Speed(by) => return crate::timeline::nudge_speed(by),
    };
    if let Some(key) = to.and_then(|figure| figure.key()) {
        bus.act.emit(Action::Select(Some(key.to_owned())));
    }
}

/// Returns the diagram for a group's shortcut: its first, or the next one if the group is already
/// open.
fn of_group(group: usize, now: View) -> Option<View> {
    let views: Vec<View> = View::of_group(View::groups().nth(group)?).map(|row| row.view).collect();
    let at = views.iter().position(|view| *view == now);
    Some(views[at.map_or(0, |at| (at + 1) % views.len())])
}

/// Clicks the first element that matches `selector`.
fn press(selector: &str) {
    found(selector).iter().for_each(HtmlElement::click);
}

/// Returns the first element that matches `selector`.
pub fn found(selector: &str) -> Option<HtmlElement> {
    let document = web_sys::window().and_then(|window| window.document());
    document.and_then(|d| d.query_selector(selector).ok().flatten())?.dyn_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn group_shortcut_cycles_through_diagrams() {
        assert_eq!(of_group(0, View::Pod), Some(View::Cluster));
        assert_eq!(of_group(0, View::Cluster), Some(View::NodeResources));
        assert_eq!(of_group(0, View::AllNodes), Some(View::Cluster));
        assert_eq!(of_group(8, View::Cluster), Some(View::Application));
        assert_eq!(of_group(42, View::Cluster), None);
    }
    #[test]
    fn scale_grows_with_the_canvas() {
        assert_eq!(zoom(Size { w: 390.0, h: 300.0 }), 1.0);
        assert_eq!(zoom(Size { w: 1_000.0, h: 600.0 }), 1.1);
        assert_eq!(zoom(Size { w: 4_000.0, h: 2_000.0 }), ZOOM_MAX);
    }
}
