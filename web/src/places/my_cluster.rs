//! The My cluster menu: the open cluster's name and whether it's saved, and the ways to another cluster.

pub mod all_clusters;
pub mod new_cluster;
pub mod open;
pub mod open_address;

use i18n::t;
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::operations::{backup, open_run};
use crate::page::{Bus, Dialog, DialogAction, use_saving_state};
use crate::platform::dom::found;
use crate::platform::menus::close_menu;
use crate::runs::run_address;
use crate::runs::saved_runs::{self, JsRecord};
use crate::widgets::buttons::open_dialog;
use all_clusters::{name_of, status_text};

const SUMMARY: &str = "#my-cluster > summary";
/// How many other clusters the menu lists. The dialog has all of them.
const OTHERS_MAX: usize = 4;

/// Properties of [`MyClusterMenu`].
#[derive(Clone, PartialEq, Properties)]
pub struct MyClusterMenuProps {
    /// Whether a preview or another user's cluster covers the user's own.
    pub is_viewing: bool,
}

/// Renders the menu.
#[component]
pub fn MyClusterMenu(props: &MyClusterMenuProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let saving = use_saving_state();
    // The storage doesn't announce a new name or another tab's run, so read it when the menu opens.
    let render = use_force_update();

    let current = saved_runs::current();
    let id = current.as_ref().map(|run| run.text("id")).unwrap_or_default();
    let is_open = found("#my-cluster[open]").is_some();
    let mut others = if is_open { saved_runs::list(&run_address::key()) } else { Vec::new() };
    others.retain(|run| run.text("id") != id);

    let status = match (status_text(&saving, &id), &current) {
        (Some(status), _) => status,
        _ if saving.is_unavailable => t!("web-clusters-unsaved"),
        (None, Some(run)) if !run.text("text").is_empty() => t!("web-clusters-saved"),
        (None, _) => t!("web-clusters-unchanged"),
    };

    let save = bus.callback(move |bus, _: MouseEvent| {
        close_menu(SUMMARY);
        backup::download_live(bus, &id);
    });
    let dialog_item = |label, action| {
        html! { <li><button type="button" onclick={open_dialog(SUMMARY, action, &bus)}>{ label }</button></li> }
    };

    html! {
        <details class="menu" id="my-cluster" ontoggle={move |_| render.force_update()}>
            <summary class="button more" aria-label={t!("web-my-cluster")}>{ icon(icon::FOLDER) }<span>{ t!("web-my-cluster") }</span></summary>
            <div class="popup">
                <p class="current-cluster">
                    <b>{ current.as_ref().map(name_of).unwrap_or_default() }</b>
                    <small class={classes!((!saving.is_working()).then_some("problem"))}>{ status }</small>
                </p>
                <ul>
                    { dialog_item(t!("web-new-cluster"), DialogAction::Open(Dialog::NewCluster)) }
                    { dialog_item(t!("web-open"), DialogAction::OpenAddress(AttrValue::default())) }
                    if !props.is_viewing {
                        <li><button type="button" onclick={save}>{ t!("web-clusters-save") }</button></li>
                    }
                </ul>
                <ul class="other-clusters">
                    { for others.iter().take(OTHERS_MAX).map(|run| other_cluster(run, &bus)) }
                    { dialog_item(t!("web-clusters"), DialogAction::Open(Dialog::MyClusters)) }
                </ul>
            </div>
        </details>
    }
}

fn other_cluster(run: &JsRecord, bus: &Bus) -> Html {
    let id = run.text("id");
    let bus = bus.clone();
    let onclick = move |_| {
        close_menu(SUMMARY);
        open_run::reopen(&bus, &id);
    };

    html! {
        <li><button type="button" class="other-cluster" {onclick}><span>{ name_of(run) }</span><small>{ run.text("detail") }</small></button></li>
    }
}
