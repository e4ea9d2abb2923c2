//! The diagram's section of the More menu: zoom, table view, export, counts and legend.

use std::rc::Rc;

use diagram::diagrams::application::Level;
use diagram::{Board, Scene, glyph_of, legend};
use i18n::{Message, msg, t};
use protocol::{Item, StatusIcon, View};
use web_sys::Element;
use yew::prelude::*;

use super::toolbar::one_of;
use super::zoom::Zoom;
use super::{export, focus, found};
use crate::app::close_menus;
use crate::deferred;
use crate::display::kind;
use crate::page::{Action, Bus, SideAction};
use crate::panel::resources;
use crate::status_icon::Symbol;

/// The end of a failing call: a disk with a cross cut out of it.
const FAILING_CALL: &str =
    "M13 7a6 6 0 1 0 12 0 6 6 0 1 0-12 0M17 4l2 2 2-2 1 1-2 2 2 2-1 1-2-2-2 2-1-1 2-2-2-2z";

const LEVELS: [(Option<Level>, Message); 4] = [
    (None, msg!("web-canvas-cards-auto")),
    (Some(Level::Standard), msg!("web-canvas-cards-standard")),
    (Some(Level::Compact), msg!("web-canvas-cards-compact")),
    (Some(Level::Tiles), msg!("web-canvas-cards-tiles")),
];

/// Properties of [`Options`].
#[derive(Clone, PartialEq, Properties)]
pub struct OptionsProps {
    /// The current diagram.
    pub view: View,
    /// The diagram's items.
    pub board: Rc<Board>,
    /// The diagram's layout.
    pub scene: Rc<Scene>,
    /// Whether the table view replaces the diagram.
    pub as_table: UseStateHandle<bool>,
    /// The number of problems in the whole cluster.
    pub problems: u32,
    /// The chosen level of the Application map's cards, while the map is shown.
    pub level: Option<UseStateHandle<Option<Level>>>,
    /// The diagram's zoom state.
    pub zoom: Zoom,
    /// Called to fit the whole diagram into the canvas.
    pub fit: Callback<MouseEvent>,
}

/// Renders the options into the header's More menu. An embedded lesson has none, so there they get
/// their own menu.
#[component]
pub fn Options(props: &OptionsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_legend_open = use_state_eq(|| false);
    let host = use_state_eq(|| None::<Element>);
    let set_host = host.setter();
    // After a scene, the header appears only once its code has loaded.
    use_effect_with(bus.loaded_modules, move |_| {
        set_host.set(found("#diagram-options").map(Element::from))
    });

    let options = || deferred::html(|| options(props, &is_legend_open, &bus));
    match (*host).clone() {
        Some(host) => create_portal(options(), host),
        None if crate::query::is_figure() => html! {
            <details class="menu">
                <summary>{ t!("web-header-more") }</summary>
                <div class="popup up diagram-options">{ options() }</div>
            </details>
        },
        None => Html::default(),
    }
}

fn options(props: &OptionsProps, is_legend_open: &UseStateHandle<bool>, bus: &Bus) -> Html {
    let ontoggle = {
        let is_open = is_legend_open.setter();
        Callback::from(move |event: Event| {
            is_open.set(event.target_unchecked_into::<Element>().has_attribute("open"))
        })
    };
    let toggle_table = {
        let as_table = props.as_table.clone();
        Callback::from(move |_: MouseEvent| {
            as_table.set(!*as_table);
            close_menus();
            focus("#more > summary");
        })
    };
    let save = |format: Format| {
        let props = props.clone();
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| save(&props, format, &bus))
    };
    let table_label =
        if *props.as_table { t!("web-canvas-as-diagram") } else { t!("web-canvas-as-table") };
    let counts = &props.board.answer.counts;

    html! {
        <>
            <h2>{ t!("web-diagram") }</h2>
            { props.zoom.buttons(props.fit.clone()) }
            if let Some(level) = props.level.clone() {
                { one_of(t!("web-canvas-cards"), &LEVELS, *level, Callback::from(move |new| level.set(new))) }
            }
            <ul>
                <li><button type="button" onclick={toggle_table}>{ table_label }</button></li>
                <li><button type="button" onclick={save(Format::Svg)}>{ t!("web-canvas-save-svg") }</button></li>
                <li><button type="button" onclick={save(Format::Png)}>{ t!("web-canvas-save-png") }</button></li>
            </ul>
            <details class="legend" {ontoggle}>
                <summary class="more">{ t!("web-legend") }</summary>
                if **is_legend_open {
                    { legend_entries(props) }
                }
            </details>
            if !counts.is_empty() {
                <ul class="counts">{ for counts.iter().map(|count| count_button(count, props, bus)) }</ul>
            }
        </>
    }
}

#[derive(Clone, Copy)]
enum Format {
    Svg,
    Png,
}

/// Downloads the diagram as a picture. The browser reports a blocked download itself.
fn save(props: &OptionsProps, format: Format, bus: &Bus) {
    let name = props.view.row().name;
    // This leaves out the board's pulses, which may have ended long ago.
    let picture = export::picture(&props.scene, &props.board.answer);
    crate::panel::gate::pass(&bus.send, picture, move |svg| {
        let _ = match format {
            Format::Svg => export::save_text(&format!("{name}.svg"), "image/svg+xml", &svg),
            Format::Png => export::save_png(name, &svg),
        };
    });
}

/// Renders a count. A count of failures opens Problems, and any other opens Resources.
fn count_button(count: &protocol::Count, props: &OptionsProps, bus: &Bus) -> Html {
    use StatusIcon::{CrashLoop, Failed, NotReady, Pending};
    let is_problem =
        props.problems > 0 && matches!(count.mark, CrashLoop | Failed | NotReady | Pending);
    let bus = bus.clone();
    let onclick = move |_| {
        close_menus();
        if is_problem {
            bus.act.emit(Action::Side(SideAction::Problems));
            focus("#inspector");
        } else {
            resources::open(&bus, resources::show_all("Pod"));
        }
    };
    html! {
        <li><button type="button" {onclick}><Symbol mark={count.mark} />{ format!("{} {}", count.number, count.word) }</button></li>
    }
}

/// Renders the legend entries for the dots that move through a diagram.
fn dots(view: View) -> impl Iterator<Item = Html> {
    legend(view).into_iter().map(|(class, text)| {
        entry(14, html! { <circle class={classes!("dot", class)} cx="7" cy="7" r="4.5" /> }, text)
    })
}

fn entry(width: u32, symbol: Html, text: &'static str) -> Html {
    html! { <li><svg class="key" width={width.to_string()} height="14" aria-hidden="true">{ symbol }</svg>{ text }</li> }
}

/// Renders the legend entries for the Application map's calls and chips.
fn map_entries() -> Html {
    let line = |class: &'static str, end: &'static str, fill: &'static str, text| {
        entry(26, html! { <><path {class} d="M1 7h18" /><path class={fill} d={end} /></> }, text)
    };
    let chip = |(name, text): (&'static str, &'static str)| {
        entry(14, html! { <@{"use"} href={name} /> }, text)
    };
    let chips = [("#k-configmap", "ConfigMap"), ("#k-secret", "Secret"), ("#k-volume", "PVC")];
    html! {
        <>
            { line("map-edge", "M25 7l-7-4v8z", "map-tip", t!("web-legend-call")) }
            { line("map-edge dashed failing", FAILING_CALL, "map-end", t!("web-legend-failing-call")) }
            { for chips.into_iter().map(chip) }
            <li>{ t!("web-legend-open-card") }</li>
        </>
    }
}

/// Renders the legend: the diagram's question, kind icons, status icons and dot colors.
fn legend_entries(props: &OptionsProps) -> Html {
    use StatusIcon::*;
    let marks = [
        (Ready, t!("web-legend-ready")),
        (NotReady, t!("web-legend-not-ready")),
        (Pending, t!("web-legend-pending")),
        (Creating, t!("web-legend-creating")),
        (CrashLoop, t!("web-legend-crash-loop")),
        (Terminating, t!("web-legend-terminating")),
        (Succeeded, t!("web-legend-succeeded")),
        (Failed, t!("web-legend-failed")),
        (Off, t!("web-legend-off")),
        (Unknown, t!("web-legend-unknown")),
    ];

    let mut examples: Vec<&Item> = Vec::new();
    for item in props
        .scene
        .items()
        .filter(|item| View::fitting(&item.key).is_some() && !item.key.contains('#'))
    {
        if examples.iter().all(|known| glyph_of(known.kind) != glyph_of(item.kind)) {
            examples.push(item);
        }
    }
    html! {
        <>
            <p><b>{ props.view.row().asks.text() }</b></p>
            <ul class="plain">
                { for examples.into_iter().map(|item| html! {
                    <li>
                        <svg width="24" height="24" aria-hidden="true"><@{"use"} href={format!("#{}", glyph_of(item.kind))} /></svg>
                        { kind(item) }
                    </li>
                }) }
            </ul>
            <ul class="plain">
                { for marks.into_iter().map(|(mark, text)| html! { <li><Symbol {mark} />{ text }</li> }) }
                { for dots(props.view) }
                if props.view == View::Application {
                    { map_entries() }
                }
            </ul>
        </>
    }
}
