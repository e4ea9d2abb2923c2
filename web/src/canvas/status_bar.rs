//! The status bar below the diagram: counts and legend.

use std::rc::Rc;

use diagram::{Board, Scene, glyph_of, legend};
use i18n::t;
use protocol::{Kind, StatusIcon, View};
use yew::prelude::*;

use super::export;
use crate::display::kind;
use crate::page::{Action, Bus, SideAction, SideTab};
use crate::panel::problems::action_button;
use crate::panel::resources;
use crate::status_icon::Symbol;

/// The end of a failing call: a disk with a cross cut out of it.
const FAILING_CALL: &str =
    "M13 7a6 6 0 1 0 12 0 6 6 0 1 0-12 0M17 4l2 2 2-2 1 1-2 2 2 2-1 1-2-2-2 2-1-1 2-2-2-2z";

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
        <div class="says footer">
            if props.problems > 0 {
                { action_button("to-problems", &t!("web-problems-count", total = props.problems), Action::Side(SideAction::Tab(SideTab::Problems)), &bus) }
            }
            <ul class="counts">{ for answer.counts.iter().map(|count| count_button(count, props, &bus)) }</ul>
            { key(props) }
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
        true => bus.act.emit(Action::Side(SideAction::Tab(SideTab::Problems))),
        false => resources::open(&bus, resources::show_all("Pod")),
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

/// Renders the part of the legend that is always visible, as far as there is space.
fn key(props: &StatusBarProps) -> Html {
    let is_map = props.view == View::Application;
    let line = |class: &'static str, end: &'static str, fill: &'static str, text| {
        entry(26, html! { <><path {class} d="M1 7h18" /><path class={fill} d={end} /></> }, text)
    };
    let chip = |(name, text): (&'static str, &'static str)| {
        entry(14, html! { <@{"use"} href={name} /> }, text)
    };
    let chips = [("#k-configmap", "ConfigMap"), ("#k-secret", "Secret"), ("#k-volume", "PVC")];
    html! {
        <ul class="keys">
            if is_map && !props.scene.ways.is_empty() {
                { line("map-edge", "M25 7l-7-4v8z", "map-tip", t!("web-legend-call")) }
                { line("map-edge dashed failing", FAILING_CALL, "map-end", t!("web-legend-failing-call")) }
                { for chips.into_iter().map(chip) }
            }
            // A Pod timeline of steps has no requests.
            if props.view != View::PodTimeline || props.scene.items().all(|item| item.kind != Kind::Cell) {
                { for dots(props.view) }
            }
            if is_map && !props.board.is_empty() {
                <li class="tip">{ t!("web-legend-open-card") }</li>
            }
        </ul>
    }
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
            // The browser reports a blocked download itself.
            crate::deferred::run(|| {
                let (name, still) = (props.view.row().name, props.scene.still(&props.board.pulses));
                match picture {
                    true => export::save_png(name, &still, &props.board.answer),
                    false => export::save_svg(name, &still, &props.board.answer),
                }
            });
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
                { for kinds.into_iter().map(|kind_name| html! {
                    <li>
                        <svg width="24" height="24" aria-hidden="true"><@{"use"} href={format!("#{}", glyph_of(kind_name))} /></svg>
                        { kind(kind_name) }
                    </li>
                }) }
            </ul>
            <ul class="plain">
                { for marks.into_iter().map(|(mark, text)| html! { <li><Symbol {mark} />{ text }</li> }) }
                { for dots(props.view) }
            </ul>
            <div class="ways">
                <button type="button" class="button" onclick={flip}>{ table }</button>
                <button type="button" class="button" onclick={save(false)}>{ t!("web-canvas-save-svg") }</button>
                <button type="button" class="button" onclick={save(true)}>{ t!("web-canvas-save-png") }</button>
            </div>
        </div>
    }
}
