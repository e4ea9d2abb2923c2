//! The menu of the diagram's options: zoom, size, table view, export, legend and counts.

use std::rc::Rc;

use diagram::diagrams::application::Level;
use diagram::{Board, Scene, glyph_of, legend};
use i18n::{Message, msg, t};
use protocol::{ColorBy, GridOptions, Grouping, Item, StatusIcon, View};
use yew::prelude::*;

use super::export;
use super::zoom::Zoom;
use crate::gate::{self, save};
use crate::kit::display::kind;
use crate::kit::icon::{self, icon};
use crate::kit::select::Select;
use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, Column, DiagramAreaAction, LayoutAction, show_all_resources};
use crate::places::diagram::resources;
use crate::platform::deferred;
use crate::platform::focus::focus;
use crate::platform::menus::{close_menus, track_open};

/// The end of a failing call: a disk with a cross cut out of it.
const FAILING_CALL: &str =
    "M13 7a6 6 0 1 0 12 0 6 6 0 1 0-12 0M17 4l2 2 2-2 1 1-2 2 2 2-1 1-2-2-2 2-1-1 2-2-2-2z";

const LEVELS: [(Option<Level>, Message); 4] = [
    (None, msg!("web-canvas-cards-auto")),
    (Some(Level::Standard), msg!("web-canvas-cards-standard")),
    (Some(Level::Compact), msg!("web-canvas-cards-compact")),
    (Some(Level::Tiles), msg!("web-canvas-cards-tiles")),
];
const COLORS: [(ColorBy, Message); 4] = [
    (ColorBy::Status, msg!("web-canvas-color-status")),
    (ColorBy::Age, msg!("web-canvas-color-age")),
    (ColorBy::Cpu, msg!("web-canvas-color-cpu")),
    (ColorBy::Memory, msg!("web-canvas-color-memory")),
];
const GROUPS: [(Grouping, Message); 3] = [
    (Grouping::Zone, msg!("web-canvas-group-zone")),
    (Grouping::Owner, msg!("web-canvas-group-owner")),
    (Grouping::Namespace, msg!("web-canvas-group-namespace")),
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
    /// The grouping and coloring of the grid view.
    pub grid_options: GridOptions,
    /// The column that has the window.
    pub expanded: Option<Column>,
    /// The chosen level of the Application map's cards, while the map is shown.
    pub level: Option<UseStateHandle<Option<Level>>>,
    /// The diagram's zoom state.
    pub zoom: Zoom,
    /// Called to fit the whole diagram into the canvas.
    pub fit: Callback<MouseEvent>,
}

/// Renders the button, and the menu that it opens.
#[component]
pub fn Options(props: &OptionsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_open = use_state_eq(|| false);
    let is_legend_open = use_state_eq(|| false);
    let label = t!("web-canvas-options");

    html! {
        <details class="menu" id="options" ontoggle={track_open(&is_open)}>
            <summary class="button icon" title={label} aria-label={label}>{ icon(icon::SLIDERS) }</summary>
            if deferred::is_mounted(*is_open) {
                <div class="popup">{ deferred::panel(|| options(props, &is_legend_open, &bus)) }</div>
            }
        </details>
    }
}

/// Closes the menu, whose focused button disappears with it.
fn close() {
    close_menus();
    focus("#options > summary");
}

fn options(props: &OptionsProps, is_legend_open: &UseStateHandle<bool>, bus: &Bus) -> Html {
    let expand = bus.act.reform(|_: MouseEvent| {
        close();
        Action::Layout(LayoutAction::Expand(Some(Column::Diagram)))
    });
    let toggle_table = {
        let as_table = props.as_table.clone();
        Callback::from(move |_: MouseEvent| {
            as_table.set(!*as_table);
            close();
        })
    };

    let save = |format: Format| {
        let props = props.clone();
        bus.callback(move |bus, _: MouseEvent| save(&props, format, bus))
    };
    let table_label =
        if *props.as_table { t!("web-canvas-as-diagram") } else { t!("web-canvas-as-table") };
    let counts = &props.board.answer.counts;

    html! {
        <>
            { props.zoom.buttons(props.fit.clone()) }
            if let Some(level) = props.level.clone() {
                { one_of(t!("web-canvas-cards"), &LEVELS, *level, Callback::from(move |new| level.set(new))) }
            }
            if props.view == View::AllNodes {
                { grid_options(props.grid_options, bus) }
            }
            <ul>
                // The diagram's bar has the button that restores the terminal.
                if props.expanded != Some(Column::Diagram) {
                    <li class="expand"><button type="button" onclick={expand}>{ t!("web-workspace-expand-diagram") }</button></li>
                }
                <li><button type="button" onclick={toggle_table}>{ table_label }</button></li>
                <li><button type="button" onclick={save(Format::Svg)}>{ t!("web-canvas-save-svg") }</button></li>
                <li><button type="button" onclick={save(Format::Png)}>{ t!("web-canvas-save-png") }</button></li>
            </ul>
            <details class="legend" ontoggle={track_open(is_legend_open)}>
                <summary class="more">{ t!("web-legend") }</summary>
                if **is_legend_open {
                    { legend_entries(props) }
                }
            </details>
            if !counts.is_empty() {
                <ul class="counts">{ for counts.iter().map(|count| count_button(count, bus)) }</ul>
            }
        </>
    }
}

/// Renders the grid view's grouping and coloring.
fn grid_options(options: GridOptions, bus: &Bus) -> Html {
    let choose =
        bus.act.reform(|options| Action::DiagramArea(DiagramAreaAction::GridOptions(options)));
    let choose_group = choose.reform(move |group| GridOptions { group, ..options });
    let choose_color = choose.reform(move |colour| GridOptions { colour, ..options });

    html! {
        <>
            { one_of(t!("web-canvas-group"), &GROUPS, options.group, choose_group) }
            { one_of(t!("web-canvas-color"), &COLORS, options.colour, choose_color) }
        </>
    }
}

/// Renders a labeled list of options.
fn one_of<T: Copy + PartialEq>(
    label: &'static str,
    all: &'static [(T, Message)],
    current: T,
    choose: Callback<T>,
) -> Html {
    let options: Vec<(AttrValue, AttrValue)> = all
        .iter()
        .enumerate()
        .map(|(index, (_, label))| (index.to_string().into(), label.text().into()))
        .collect();

    let value =
        all.iter().position(|(option, _)| *option == current).unwrap_or_default().to_string();
    let onchoose = Callback::from(move |index: String| {
        if let Some((option, _)) = index.parse().ok().and_then(|index: usize| all.get(index)) {
            choose.emit(*option);
        }
    });
    html! { <label class="sight">{ label }<Select {label} {options} {value} {onchoose} /></label> }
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
    gate::pass(&bus.send, picture, move |svg| {
        let _ = match format {
            Format::Svg => save::save_text(&format!("{name}.svg"), "image/svg+xml", &svg),
            Format::Png => export::save_png(name, &svg),
        };
    });
}

/// Renders a count, which opens Resources.
fn count_button(count: &protocol::Count, bus: &Bus) -> Html {
    let bus = bus.clone();
    let onclick = move |_| {
        close_menus();
        resources::open(&bus, show_all_resources("Pod"));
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

    // One object of each kind shows its icon.
    let mut examples: Vec<&Item> = Vec::new();
    let is_object = |key: &str| View::fitting(key).is_some() && !key.contains('#');
    for item in props.scene.items().filter(|item| is_object(&item.key)) {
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
