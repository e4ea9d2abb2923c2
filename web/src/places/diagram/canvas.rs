//! The canvas: the live diagram of the cluster, with its summary, keyboard navigation and suggested
//! commands.

mod animation;
mod buttons;
mod draw;
mod emphasis;
mod empty;
mod export;
mod handles;
mod highlight;
mod keyboard;
mod links;
mod map;
mod map_guide;
mod more_below;
mod on_demand;
mod options;
mod playback;
mod scale;
mod spotlight;
mod summary;
mod table;
mod zoom;

use std::rc::Rc;

use diagram::diagrams::TOP;
use diagram::{BATCH_FROM, Board, Emphasis, Size, stage_size, whole};
use i18n::t;
use protocol::{GridOptions, Key, Stop, View};
use yew::prelude::*;

use crate::page::{Action, Bus, Column, DiagramAreaAction, ManifestPlace, ShownManifest};
use crate::platform::deferred;
use crate::platform::dom::{px, use_size};
use crate::widgets::manifest::{self, DrawnDiagram};
use animation::Animations;
pub use draw::Drawing;
use draw::SvgDefs;
use emphasis::{use_emphasis, use_stage_board};
use handles::Handles;
use highlight::HopHighlight;
use keyboard::on_key;
use map::{Map, use_map};
use on_demand::use_on_demand;
use options::Options;
use playback::use_playback;
use scale::{LastScale, Scaled};
use spotlight::Spotlight;
use summary::Summary;
use table::Table;
use zoom::use_zoom;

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
    /// The clock's speed, from which the speed keys go on.
    pub speed: protocol::Speed,
    /// The current hop, while following a change or request.
    pub stop: Option<Stop>,
    /// Whether the page is in Present mode, which enlarges the diagram.
    pub presenting: bool,
    /// Whether the spotlight is on.
    pub spotlight: bool,
    /// Whether to say that the summary is hidden.
    #[prop_or_default]
    pub hide_diagnosis: bool,
    /// The column that has the window.
    #[prop_or_default]
    pub expanded: Option<Column>,
    /// What to say while the worker hasn't sent the diagram's items.
    #[prop_or_default]
    pub waiting: Option<&'static str>,
    /// Whether to shrink the diagram until all of it fits.
    #[prop_or_default]
    pub whole: bool,
    /// Whether a scene's player is open. In Present mode, and in place of a still, its diagram scrolls
    /// instead of shrinking below 100%.
    #[prop_or_default]
    pub is_scene: bool,
    /// Whether it's the figure of a story's article. Its handles act at once, and it has no links.
    #[prop_or_default]
    pub is_bare_story: bool,
    /// The size of the still that the diagram replaces. It's laid out for that size, and then scaled.
    #[prop_or_default]
    pub pane: Option<Size>,
    /// What the scene's stage changes about the diagram.
    #[prop_or_default]
    pub emphasis: Option<Rc<Emphasis>>,
    /// The position among two diagrams that stand side by side. Neither has a summary.
    #[prop_or_default]
    pub half: Option<usize>,
    /// Whether such a diagram may leave out details. See [`Board::is_brief`].
    #[prop_or_default]
    pub is_brief: bool,
    /// The grouping and coloring of the grid view.
    #[prop_or_default]
    pub grid_options: GridOptions,
    /// The manifest, if the diagram has one.
    #[prop_or_default]
    pub manifest: Option<ShownManifest>,
    /// The terminal's default namespace, which the commands of handles needn't name.
    pub namespace: AttrValue,
}

/// Renders the diagram, or its table view, below its summary.
#[component]
pub fn Canvas(props: &CanvasProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let stage_board = use_stage_board(props.board.clone(), props.emphasis.clone());
    let props = &CanvasProps { board: stage_board, ..props.clone() };
    let frame = use_node_ref();
    let as_table = use_state(|| false);
    let size = use_size(frame.clone(), *as_table);
    let manifest = props.manifest.as_ref().filter(|manifest| manifest.is_open);
    let has_manifest_pane =
        manifest.is_some_and(|manifest| manifest.place == ManifestPlace::BesideDiagram);
    let pane = if has_manifest_pane { None } else { props.pane };
    let layout_size = pane.unwrap_or(*size);

    let map = use_map(frame.clone());
    let is_map = props.view == View::Application;
    let system_choice = use_state(|| None);
    let shows_system = props.view == View::Cluster
        && system_choice.unwrap_or_else(|| emphasis::names_system_object(props));
    let toggle_system =
        use_callback(shows_system, move |(), shows| system_choice.set(Some(!shows)));

    let board = use_variant(props, shows_system);
    let drawn = use_layout(props, &board, &map, layout_size, pane.is_some(), &bus);
    let user_zoom = use_zoom(frame.clone(), props.view);
    let pane_scale = pane.map_or(1.0, |pane| (size.w / pane.w).min(size.h / pane.h));
    let zoom = drawn.scale * pane_scale * user_zoom.times;

    let emphasis = if emphasis::is_preview(&props.board) { None } else { props.emphasis.clone() };
    let scene = use_emphasis(
        drawn.scene.clone(),
        emphasis.clone(),
        layout_size.h / drawn.scale,
        zoom,
        pane_scale,
        frame.clone(),
    );
    let playback = use_playback(
        scene.decision,
        emphasis.as_ref().and_then(|emphasis| emphasis.stage.decision),
    );
    let on_demand = use_on_demand(frame.clone(), scene.clone(), props.selected.clone());

    let height = (scene.h - TOP).max(0.0);
    let overflows = !scene.fits(*size, zoom);
    // A scene scrolls to what it talks about by itself.
    let excess_h = if props.is_scene || *as_table { 0.0 } else { height * zoom - size.h };
    let (has_more, onscroll) = more_below::use_more_below(frame.clone(), excess_h);
    map::use_retry(&map, is_map);

    let fit = {
        let user_zoom = user_zoom.clone();
        let map = map.clone();
        let scale = drawn.scale * pane_scale;
        let content = Size { w: scene.w * scale, h: height * scale };
        Callback::from(move |_: MouseEvent| {
            map.rearrange();
            user_zoom.fit(content);
        })
    };

    // In an embedded figure, the wheel scrolls the host page.
    let onwheel = (!props.whole).then(|| user_zoom.wheel());
    let onpointermove = if overflows { user_zoom.pan() } else { None };
    let select = bus.act.reform(move |key: Key| {
        if is_map && map::is_tray(&key) {
            Action::DiagramArea(DiagramAreaAction::Focus(View::Application, key))
        } else {
            Action::DiagramArea(DiagramAreaAction::Click(key))
        }
    });

    let onkeydown = {
        let scene = scene.clone();
        let props = props.clone();
        let user_zoom = user_zoom.clone();
        bus.callback(move |bus, event: KeyboardEvent| {
            on_key(&event, bus, &scene, &props, &user_zoom)
        })
    };

    // A component's items are the stages of a decision, so counting them wouldn't describe it.
    let alternative = use_memo(
        (scene.clone(), board.clone(), props.view, bus.language.clone()),
        |(scene, board, view, _)| {
            if view.is_inside() {
                return Default::default();
            }
            // What a scene's stage hides stays hidden, so this reads the layout before its emphasis.
            let left_out = drawn.scene.left_out(board);
            (table::summary_of_all(scene, &left_out), left_out.items)
        },
    );
    let (counts, left_out) = &*alternative;

    let row = props.view.row();
    let title = row.title.text();
    let diagnosis = props.board.answer.text.as_str();
    let sentence = if props.view.is_inside() { diagnosis } else { counts.as_str() };
    let is_empty = props.board.is_empty() && props.board.grid.blocks.is_empty();
    let has_stage_card = props.emphasis.as_ref().is_some_and(|it| it.stage.card_space.is_some());
    let is_story = props.emphasis.as_ref().is_some_and(|it| it.stage.is_in_story);
    // The knobs stay while a story prepares a stage, so that the layout doesn't change afterward.
    let is_locked = is_story && props.emphasis.as_ref().is_some_and(|it| !it.is_finished);
    let example =
        if props.waiting.is_none() { props.board.answer.example.as_deref() } else { None };

    let (w, h) = (px(scene.w * zoom), px(height * zoom));
    let view_box = AttrValue::from(format!("0 {TOP} {} {height}", scene.w));

    // The second of two diagrams uses the symbols of the first.
    let is_second = props.half == Some(1);
    let (label, summary_id) = if is_second {
        (t!("futures-second-diagram"), "second-summary")
    } else {
        (t!("web-diagram"), "stage-summary")
    };

    let ratio = pane.map(|pane| format!("--pane-ratio: {}", pane.w / pane.h));
    html! {
        <section class={classes!("stage", has_manifest_pane.then_some("has-manifest"), pane.map(|_| "has-pane"))} style={ratio} aria-label={label}>
            if !is_second {
                <SvgDefs />
            }
            <p id={summary_id} class="unseen">{ table::after_sentence(diagnosis, counts) }</p>
            if props.half.is_none() {
                <Summary view={props.view} answer={props.board.answer.clone()} hide_diagnosis={props.hide_diagnosis}>
                    if !props.whole {
                        if !is_empty && let Some(example) = example {
                            { empty::offer(props.view, example, &bus) }
                        }
                        <Options view={props.view} board={props.board.clone()} scene={scene.clone()} as_table={as_table.clone()}
                            grid_options={props.grid_options} expanded={props.expanded} level={is_map.then(|| map.level.clone())} zoom={user_zoom.clone()} {fit} />
                    }
                </Summary>
            }
            if let Some(state) = manifest {
                { deferred::html(|| {
                    let diagram = DrawnDiagram { scene: scene.clone(), zoom, canvas: (!*as_table).then(|| frame.clone()) };
                    manifest::link(state, diagram, props.selected.clone())
                }) }
            }
            if *as_table {
                { deferred::panel(|| html! { <Table scene={scene.clone()} board={is_map.then(|| board.clone())} left_out={left_out.clone()} {title} sentence={sentence.to_owned()} selected={props.selected.clone()} {select} /> }) }
            } else {
                <div class={classes!("canvas", overflows.then_some("larger"), has_more.then_some("has-more"), is_locked.then_some("locked"))} ref={&frame} tabindex="0"
                    role="application" {onkeydown} {onwheel} {onscroll} {onpointermove}
                    onpointerover={on_demand.onpointerover} onpointerleave={on_demand.onpointerleave}
                    onfocusin={on_demand.onfocusin} onfocusout={on_demand.onfocusout}
                    aria-label={t!("web-canvas-label", title, question = row.asks.text())}
                    aria-describedby={summary_id}>
                    if let Some(text) = props.waiting {
                        <p class="waiting" role="status">{ text }</p>
                    } else if is_empty && !has_stage_card && !is_story {
                        { empty::card(props.view, example, &bus) }
                    }
                    // Large diagrams skip fade-ins, which would blur together and need a compositor
                    // layer each.
                    <svg class={classes!("drawing", (scene.parts.len() >= BATCH_FROM).then_some("batched"),
                        (drawn.slides || props.is_bare_story).then_some("slides"), playback.class())} style={playback.style()}
                        aria-hidden="true" width={&w} height={&h} viewBox={&view_box}>
                        <Drawing scene={scene.clone()} selected={props.selected.clone()} {select}
                            run={bus.run.clone()} open={(!props.whole).then(|| bus.act.reform(|()| Action::DiagramArea(DiagramAreaAction::OpenDiagram)))} />
                    </svg>
                    // The highlight has its own layer, so that the diagram isn't repainted.
                    if props.stop.is_some() {
                        <svg class="drawing moves" aria-hidden="true" width={w} height={h} viewBox={view_box}>
                            { deferred::html_in(deferred::SCENE, || html! { <HopHighlight scene={scene.clone()} stop={props.stop.clone()} /> }) }
                        </svg>
                    }
                    <Animations scene={scene.clone()} {zoom} beat={props.board.beat} pulses={props.board.pulses.clone()} />
                    { deferred::html_in(deferred::SCENE, || html! { <Handles scene={scene.clone()} {zoom} namespace={&props.namespace} has_find={!props.whole} {toggle_system}
                        is_bare_story={props.is_bare_story} {is_locked} /> }) }
                    if props.spotlight {
                        { deferred::html_in(deferred::SCENE, || html! { <Spotlight scene={scene.clone()} {zoom} selected={props.selected.clone()} /> }) }
                    }
                </div>
            }
            if is_map && !*as_table {
                { deferred::html_in(deferred::APPLICATION, || map.guide(*size, zoom)) }
            }
            { buttons::drawn_buttons(&scene, &props.board.answer.help, !props.whole, &bus) }
        </section>
    }
}

/// Returns the board with the options that this canvas adds to it.
#[hook]
fn use_variant(props: &CanvasProps, shows_system: bool) -> Rc<Board> {
    let is_half = props.half.is_some();
    let is_brief = is_half && props.is_brief;

    let board = use_memo((props.board.clone(), shows_system, is_half, is_brief), |(board, ..)| {
        let mut board = board.clone();
        if shows_system {
            Rc::make_mut(&mut board).shows_system = true;
        }
        if is_half {
            let board = Rc::make_mut(&mut board);
            board.is_half = true;
            board.is_brief = is_brief;
        }
        board
    });
    (*board).clone()
}

/// Lays the diagram out again whenever anything that it depends on has changed. `has_pane` says that
/// `size` is that of a still.
#[hook]
fn use_layout(
    props: &CanvasProps,
    board: &Rc<Board>,
    map: &Map,
    size: Size,
    has_pane: bool,
    bus: &Bus,
) -> Rc<Scaled> {
    let CanvasProps { view, presenting, .. } = *props;
    let is_map = view == View::Application;
    let is_whole = props.whole && !(props.is_scene && has_pane && props.emphasis.is_some());
    let is_stage = has_pane || (props.is_scene && presenting && !props.whole);

    let last_scale = use_mut_ref(LastScale::default);
    let map_inputs = is_map.then(|| (map.request(), props.selected.clone()));
    // A layout has translated text, and is empty until its module has loaded.
    let code = (bus.language.clone(), bus.loaded_modules);
    let inputs = (map_inputs, view, board.clone(), size, presenting, is_whole, is_stage, code);

    use_memo(inputs, |_| {
        if is_map {
            let drawn = deferred::APPLICATION.run(|| map.draw(props, size));
            let (scene, scale) = drawn.unwrap_or((Rc::default(), 1.0));
            return Scaled { scene, scale, slides: map.slides() };
        }

        let can_scroll = is_stage && !is_whole && !board.is_half;
        let room = if can_scroll { stage_size(view, size) } else { size };
        let scaled = last_scale.borrow_mut().draw(view, board, room, presenting, is_stage);

        // An audience can't scroll. But a crowded diagram would become too small to read.
        let is_shown_whole = is_whole || (presenting && !is_stage && board.len() < BATCH_FROM);
        if is_shown_whole
            && !scaled.scene.fits(size, scaled.scale)
            && let Some((scene, scale)) = deferred::SCENE.run(|| whole(view, board, size))
        {
            return Scaled { scene: Rc::new(scene), scale, slides: false };
        }
        scaled
    })
}
