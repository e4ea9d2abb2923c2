//! The status bar below the diagram: object chooser, summary, counts, display options and legend.

use std::rc::Rc;

use diagram::{Board, Scene, glyph_of, legend};
use i18n::{Message, msg, t};
use protocol::{ColorBy, GridOptions, Grouping, Kind, StatusIcon, View};
use yew::prelude::*;

use super::export;
use super::zoom::Zoom;
use crate::display::kind;
use crate::page::{Action, Bus, SideTab};
use crate::panel::problems::action_button;
use crate::panel::resources;
use crate::select::Select;
use crate::status_icon::Symbol;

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

/// Properties of [`StatusBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct StatusBarProps {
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
    /// The diagram's zoom state.
    pub zoom: Zoom,
    /// Whether to hide the summary, because it would give away the answer to a lesson step.
    pub hide_diagnosis: bool,
    /// The number of problems in the whole cluster.
    pub problems: u32,
}

/// Renders the status bar.
#[component]
pub fn StatusBar(props: &StatusBarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let open = use_state(|| false);
    let ontoggle = {
        let open = open.setter();
        Callback::from(move |event: Event| {
            open.set(event.target_unchecked_into::<web_sys::Element>().has_attribute("open"))
        })
    };
    let answer = &props.board.answer;
    html! {
        <div class="says">
            <Chooser view={props.view} board={props.board.clone()} />
            <p>
                if props.hide_diagnosis {
                    <span class="quiet">{ t!("web-lesson-diagnosis-hidden") }</span>
                } else if !answer.text.is_empty() {
                    <Symbol mark={answer.mark} /><span>{ &answer.text }</span>
                }
            </p>
            if props.problems > 0 {
                { action_button("to-problems", &t!("web-problems-count", total = props.problems), Action::SideTab(SideTab::Problems), &bus) }
            }
            <ul class="counts">{ for answer.counts.iter().map(|count| count_button(count, props, &bus)) }</ul>
            if props.view == View::Dense {
                { grid_options(props.grid_options, &bus) }
            }
            if props.scene.cells.is_some() || props.zoom.times != 1.0 {
                { props.zoom.buttons() }
            }
            <details class="menu legend" {ontoggle}>
                <summary>{ t!("web-legend") }</summary>
                if *open {
                    { legend_popup(props) }
                }
            </details>
        </div>
    }
}

/// Renders a count. A count of failures opens Problems, and any other opens Resources.
fn count_button(count: &protocol::Count, props: &StatusBarProps, bus: &Bus) -> Html {
    use StatusIcon::{CrashLoop, Failed, NotReady, Pending};
    let is_problem =
        props.problems > 0 && matches!(count.mark, CrashLoop | Failed | NotReady | Pending);
    let bus = bus.clone();
    let onclick = move |_| match is_problem {
        true => bus.act.emit(Action::SideTab(SideTab::Problems)),
        false => resources::open(&bus, resources::show_all("Pod")),
    };
    html! {
        <li><button type="button" {onclick}><Symbol mark={count.mark} />{ format!("{} {}", count.number, count.word) }</button></li>
    }
}

/// Renders the grid view's grouping and coloring options.
fn grid_options(grid_options: GridOptions, bus: &Bus) -> Html {
    html! {
        <>
            { one_of(t!("web-canvas-group"), &GROUPS, grid_options.group, bus.act.reform(move |group| Action::GridOptions(GridOptions { group, ..grid_options }))) }
            { one_of(t!("web-canvas-color"), &COLORS, grid_options.colour, bus.act.reform(move |colour| Action::GridOptions(GridOptions { colour, ..grid_options }))) }
        </>
    }
}

fn one_of<T: Copy + PartialEq>(
    label: &'static str,
    all: &'static [(T, Message)],
    now: T,
    take: Callback<T>,
) -> Html {
    let options: Vec<(AttrValue, AttrValue)> = all
        .iter()
        .enumerate()
        .map(|(index, (_, label))| (index.to_string().into(), label.text().into()))
        .collect();
    let value = all.iter().position(|(one, _)| *one == now).unwrap_or_default().to_string();
    let onchoose = Callback::from(move |index: String| {
        if let Some((one, _)) = index.parse().ok().and_then(|index: usize| all.get(index)) {
            take.emit(*one);
        }
    });
    html! { <label class="sight">{ label }<Select {label} {options} {value} {onchoose} /></label> }
}

/// Renders the list that chooses which object the diagram focuses on.
#[component]
fn Chooser(props: &ChooserProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    if props.board.choices.len() < 2 {
        return Html::default();
    }
    let view = props.view;
    let onchoose = Callback::from(move |key: String| bus.act.emit(Action::Focus(view, key)));
    let options =
        props.board.choices.iter().map(|choice| {
            (AttrValue::from(choice.key.clone()), AttrValue::from(choice.label.clone()))
        });
    html! {
        <Select class="pick" label={t!("web-canvas-choose", title = view.row().title.text())}
            options={options.collect::<Vec<_>>()}
            value={props.board.focus.clone().unwrap_or_default()} {onchoose} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ChooserProps {
    view: View,
    board: Rc<Board>,
}

/// Renders the legend popup: kind icons, status icons, dot colors, the table toggle and the export
/// buttons.
fn legend_popup(props: &StatusBarProps) -> Html {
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
    let flip = {
        let as_table = props.as_table.clone();
        Callback::from(move |_: MouseEvent| as_table.set(!*as_table))
    };
    let save = |picture: bool| {
        let props = props.clone();
        Callback::from(move |_: MouseEvent| {
            let save = if picture { export::save_png } else { export::save_svg };
            // The browser reports a blocked download itself.
            let still = props.scene.still(&props.board.pulses);
            let _ = save(props.view.row().name, &still, &props.board.answer);
        })
    };
    let table =
        if *props.as_table { t!("web-canvas-as-diagram") } else { t!("web-canvas-as-table") };
    let mut kinds: Vec<Kind> = Vec::new();
    for item in props
        .scene
        .items()
        .filter(|item| View::fitting(&item.key).is_some() && !item.key.contains('#'))
    {
        if kinds.iter().all(|known| glyph_of(*known) != glyph_of(item.kind)) {
            kinds.push(item.kind);
        }
    }
    html! {
        <div class="popup up">
            <p><b>{ props.view.row().asks.text() }</b></p>
            <ul class="plain">
                { for kinds.into_iter().map(|one| html! {
                    <li>
                        <svg width="24" height="24" aria-hidden="true"><@{"use"} href={format!("#{}", glyph_of(one))} /></svg>
                        { kind(one) }
                    </li>
                }) }
            </ul>
            <ul class="plain">
                { for marks.into_iter().map(|(mark, text)| html! { <li><Symbol {mark} />{ text }</li> }) }
                { for legend(props.view).iter().map(|(class, text)| html! {
                    <li>
                        <svg class="symbol" viewBox="-7 -7 14 14" width="14" height="14" aria-hidden="true">
                            <circle class={classes!("dot", *class)} r="4.5" />
                        </svg>
                        { *text }
                    </li>
                }) }
            </ul>
            <div class="ways">
                <button type="button" class="button" onclick={flip}>{ table }</button>
                <button type="button" class="button" onclick={save(false)}>{ t!("web-canvas-save-svg") }</button>
                <button type="button" class="button" onclick={save(true)}>{ t!("web-canvas-save-png") }</button>
                { props.zoom.buttons() }
            </div>
        </div>
    }
}
