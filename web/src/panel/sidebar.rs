//! The sidebar, which lists the diagrams in course order, in groups with an icon each.

use i18n::t;
use protocol::View;
use yew::prelude::*;

use crate::page::{Action, Bus};

/// Properties of [`Sidebar`].
#[derive(Clone, PartialEq, Properties)]
pub struct SidebarProps {
    /// The current diagram.
    pub view: View,
}

/// Renders the sidebar. Only the current group lists its diagrams.
#[component]
pub fn Sidebar(props: &SidebarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let here = props.view.row().group;
    let show = |view: View| {
        let act = bus.act.clone();
        Callback::from(move |_: MouseEvent| act.emit(Action::Show(view)))
    };
    let group = |name: &'static str| {
        let open = name == here;
        let members: Vec<_> = View::of_group(name).collect();
        let Some(first) = members.first() else { return Html::default() };
        html! {
            <li key={name} class={classes!(open.then_some("open"))}>
                <button type="button" class={classes!("lens", open.then_some("open"))} onclick={show(first.view)}
                    title={first.asks.text()} aria-pressed={(first.view == props.view).to_string()}>
                    { silhouette(name) }{ name }
                </button>
                if open && members.len() > 1 {
                    <ul>{ for members.iter().skip(1).map(|row| html! {
                        <li key={row.name}><button type="button" onclick={show(row.view)} title={row.asks.text()}
                            class={classes!("further", (row.view == props.view).then_some("open"))}
                            aria-pressed={(row.view == props.view).to_string()}>{ row.title.text() }</button></li>
                    }) }</ul>
                }
            </li>
        }
    };
    html! {
        <nav class="rail" aria-label={t!("web-diagrams")}><ul>{ for View::groups().map(group) }</ul></nav>
    }
}

/// Renders a group's icon.
fn silhouette(group: &str) -> Html {
    let strokes = match group {
        "Cluster" => {
            "M3 7h22M8 7V3M20 7V3M8 7v4M20 7v4M5 11h6a2 2 0 0 1 2 2v3a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-3a2 2 0 0 1 2-2zM17 11h6a2 2 0 0 1 2 2v3a2 2 0 0 1-2 2h-6a2 2 0 0 1-2-2v-3a2 2 0 0 1 2-2z"
        }
        "Pod" => "M9 4h10a6 6 0 0 1 0 12H9A6 6 0 0 1 9 4zM12 8v4M16 8v4",
        "Deployment" => "M3 17V3h8l2 3h12v11zM8 11.5h12",
        "Service" => "M5 17V3M23 17V3M2 3h24M5 8h18",
        "Ingress" => "M4 17v-5a10 9 0 0 1 20 0v5M10 17v-4a4 4 0 0 1 8 0v4",
        "Storage" => {
            "M6 5c0-1.4 3.6-2.5 8-2.5S22 3.6 22 5s-3.6 2.5-8 2.5S6 6.4 6 5zM6 5v10c0 1.4 3.6 2.5 8 2.5s8-1.1 8-2.5V5"
        }
        "Config" => "M8 2h8l4 4v12H8zM16 2v4h4M11 10h6M11 14h6",
        "Jobs" => "M4 4h9M10 10h9M16 16h8",
        "Namespace" => "M3 3h22v14H3zM3 7.5h9V3",
        _ => "M8 10h.01M14 10h.01M20 10h.01",
    };
    html! { <svg viewBox="0 0 28 20" width="28" height="20" aria-hidden="true"><path d={strokes} /></svg> }
}
