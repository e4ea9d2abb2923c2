//! The Help dialog, with the shortcuts, and the dialog that says what is simulated.

use i18n::t;
use yew::prelude::*;

use super::find::Target;
use crate::page::{Action, Bus, Dialog, DialogAction};
use crate::platform::js::{global, property};
use crate::platform::keys::{self, HELP};
use crate::widgets::guide_links;

/// Properties of [`Help`].
#[derive(Clone, PartialEq, Properties)]
pub struct HelpProps {
    /// Whether the tour can start.
    pub offers_tour: bool,
    /// Whether the simulator has crashed before.
    pub has_crashed: bool,
}

/// Renders the ways to more help, the list of shortcuts and the switch for single-key shortcuts.
#[component]
pub fn Help(props: &HelpProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_enabled = use_state(keys::enabled);
    let onchange = {
        let is_enabled = is_enabled.clone();
        Callback::from(move |_: Event| {
            keys::set_enabled(!*is_enabled);
            is_enabled.set(!*is_enabled);
        })
    };

    let start_tour = bus.callback(move |bus, _: MouseEvent| Target::Tour.open(bus));
    let dialog_button = |label, dialog| {
        let onclick = bus.act.reform(move |_| Action::Dialog(DialogAction::Open(dialog)));
        html! { <button type="button" class="button outlined" {onclick}>{ label }</button> }
    };

    html! {
        <>
            <p class="button-row">
                if props.offers_tour {
                    <button type="button" class="button outlined" onclick={start_tour}>{ t!("guide-start") }</button>
                }
                { for guide_links::contents("button outlined") }
                { dialog_button(t!("web-fidelity"), Dialog::Fidelity) }
                if props.has_crashed {
                    { dialog_button(t!("web-help-crash-report"), Dialog::Report) }
                }
            </p>
            <h3>{ t!("web-shortcuts") }</h3>
            <p>{ t!("web-dialog-shortcuts-scope") }</p>
            <label class="check"><input type="checkbox" checked={*is_enabled} {onchange} />{ t!("web-dialog-shortcuts-enable") }</label>
            <dl class="facts">
                for (key, text) in HELP {
                    <dt><kbd>{ key }</kbd></dt><dd>{ text.text() }</dd>
                }
            </dl>
        </>
    }
}

/// Renders what is simulated, simplified and absent in this version of Kubernetes.
pub fn fidelity(version: &str) -> Html {
    html! {
        <>
            <p>{ t!("web-fidelity-intro", version) }</p>
            <dl class="facts">
                <dt>{ t!("web-fidelity-simulated") }</dt>
                <dd>{ t!("web-fidelity-simulated-list") }</dd>
                <dt>{ t!("web-fidelity-simplified") }</dt>
                <dd>{ t!("web-fidelity-simplified-list") }</dd>
                <dt>{ t!("web-fidelity-absent") }</dt>
                <dd>{ t!("web-fidelity-absent-list") }</dd>
            </dl>
            <p><a class="button" href={licenses_url()} target="_blank">{ t!("web-fidelity-licenses") }</a></p>
        </>
    }
}

/// Returns the URL of the license notices. The single HTML file has them inside.
fn licenses_url() -> String {
    property(&global("orreryInside"), "licenses")
        .as_string()
        .unwrap_or_else(|| "licenses.txt".into())
}
