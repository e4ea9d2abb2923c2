//! The modal dialog that hosts Share, Find, Help and the other dialogs.

use std::rc::Rc;

use i18n::t;
use protocol::{Found, Item, View};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::crash::CrashReport;
use crate::page::{Action, Bus, CrashLog, Dialog, DialogAction, ShareState};
use crate::places::more::find::{Find, Scope};
use crate::places::more::help::{Help, fidelity};
use crate::places::more::settings::Settings;
use crate::places::my_cluster::all_clusters::MyClusters;
use crate::places::my_cluster::new_cluster::NewCluster;
use crate::places::my_cluster::open::OpenForm;
use crate::places::my_cluster::open_address::OpenAddress;
use crate::places::share::{AnswerForm, ShareForm};
use crate::platform::focus::focus;

/// Properties of [`Dialogs`].
#[derive(Clone, PartialEq, Properties)]
pub struct DialogsProps {
    /// The open dialog.
    pub dialog: Option<Dialog>,
    /// The address for the Open from address dialog.
    pub address: AttrValue,
    /// The state of the requested share link.
    pub share: ShareState,
    /// The simulated Kubernetes version.
    pub version: AttrValue,
    /// The selected item.
    pub about: Option<Rc<Item>>,
    /// Whether a page, such as the lesson list, covers the cluster.
    pub is_covered: bool,
    /// Whether the tour can start.
    pub offers_tour: bool,
    /// The current diagram.
    pub view: View,
    /// Whether the current cluster has a lesson.
    pub has_lesson: bool,
    /// The latest search results.
    pub found: Option<Rc<Found>>,
    /// What Find searches besides the objects.
    pub scope: Scope,
    /// The latest crash report.
    pub report: Option<Rc<CrashLog>>,
}

/// Renders the open dialog. The native `<dialog>` element traps focus, closes on Escape and
/// restores focus afterward.
#[component]
pub fn Dialogs(props: &DialogsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let window = use_node_ref();

    {
        let window = window.clone();
        use_effect_with(props.dialog, move |dialog| {
            let Some(window) = window.cast::<HtmlDialogElement>() else { return };
            match dialog {
                // When one dialog replaces another, the element stays open, and its focused button is gone.
                Some(_) if window.open() => focus("dialog.window :is(a, button, input)"),
                Some(_) => {
                    // This fails only for a dialog that is open or detached.
                    let _ = window.show_modal();
                }
                None => window.close(),
            }
        });
    }
    let onclose = bus.act.reform(|_: Event| Action::Dialog(DialogAction::Close));
    let close = bus.act.reform(|_: MouseEvent| Action::Dialog(DialogAction::Close));
    let content = props.dialog.map(|dialog| title_and_body(dialog, props));

    html! {
        <dialog ref={window} class="window" aria-labelledby="dialog-title" {onclose}>
            if let Some((title, body)) = content {
                <h2 id="dialog-title">{ title }</h2>
                { body }
                <p class="end"><button type="button" class="button" onclick={close}>{ t!("web-close") }</button></p>
            }
        </dialog>
    }
}

fn title_and_body(dialog: Dialog, props: &DialogsProps) -> (&'static str, Html) {
    match dialog {
        Dialog::Share => (
            t!("web-dialog-share"),
            html! { <ShareForm has_lesson={props.has_lesson} share={props.share.clone()} about={props.about.clone()} view={props.view} /> },
        ),
        Dialog::Answer => {
            (t!("web-dialog-answer"), html! { <AnswerForm share={props.share.clone()} /> })
        }
        Dialog::Fidelity => (t!("web-fidelity"), fidelity(&props.version)),
        Dialog::Find => (
            t!("web-find"),
            html! { <Find found={props.found.clone()} scope={props.scope.clone()} /> },
        ),
        Dialog::Report => {
            let report = props.report.clone().map(|report| html! { <CrashReport {report} /> });
            (t!("web-dialog-crashed"), report.unwrap_or_default())
        }
        Dialog::Help => (
            t!("web-help"),
            html! { <Help offers_tour={props.offers_tour} has_crashed={props.report.is_some()} /> },
        ),
        Dialog::Settings => (t!("web-settings"), html! { <Settings /> }),
        Dialog::NewCluster => (t!("web-new-cluster"), html! { <NewCluster /> }),
        Dialog::OpenAddress if props.address.is_empty() => {
            (t!("web-open"), html! { <OpenForm is_covered={props.is_covered} /> })
        }
        Dialog::OpenAddress => (
            t!("web-remote"),
            html! { <OpenAddress key={props.address.to_string()} address={props.address.clone()} /> },
        ),
        Dialog::MyClusters => (t!("web-clusters"), html! { <MyClusters /> }),
    }
}
