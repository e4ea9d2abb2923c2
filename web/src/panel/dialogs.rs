//! The modal dialog that hosts Share, Find, Shortcuts and the other dialogs, and the shared copy
//! button.

use std::rc::Rc;

use i18n::t;
use js_sys::Reflect;
use protocol::{Found, Item, LessonCard, Question, View};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::clipboard::copy;
use crate::keys::{self, HELP};
use crate::page::{Action, Bus, Dialog, DialogAction, ShareState};
use crate::panel::crash::{CrashReport, Report};
use crate::panel::find::{Find, Scope};
use crate::panel::gate::Cleared;
use crate::panel::my_clusters::MyClusters;
use crate::panel::new_cluster::NewCluster;
use crate::panel::remote::OpenAddress;
use crate::panel::share::{AnswerForm, ShareForm};
use crate::panel::teach::Teach;

/// Properties of [`Copy`].
#[derive(Clone, PartialEq, Properties)]
pub struct CopyProps {
    /// The text to copy.
    pub text: Cleared,
    /// The button's label.
    pub label: AttrValue,
    /// Whether to style it as the primary button.
    #[prop_or_default]
    pub primary: bool,
    /// Whether the text was already copied automatically.
    #[prop_or_default]
    pub copied: bool,
}

/// Renders a button that copies text and confirms it.
#[component]
pub fn Copy(props: &CopyProps) -> Html {
    crate::language::use_language();
    let copied = use_state(|| None::<Cleared>);
    let onclick = {
        let (copied, text) = (copied.setter(), props.text.clone());
        Callback::from(move |_: MouseEvent| {
            copied.set(copy(&text).then(|| text.clone()));
        })
    };
    let done = props.copied || copied.as_ref() == Some(&props.text);
    html! {
        <>
            <button type="button" class={classes!("button", props.primary.then_some("primary"))} {onclick}>{ &props.label }</button>
            <span role="status">{ if done { t!("web-copied") } else { "" } }</span>
        </>
    }
}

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
    /// The question from the opened link.
    pub question: Option<Rc<Question>>,
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The current diagram.
    pub view: View,
    /// Whether the current cluster has a lesson.
    pub has_lesson: bool,
    /// The latest search results.
    pub found: Option<Rc<Found>>,
    /// What Find searches besides the objects.
    pub scope: Scope,
    /// The latest crash report.
    pub report: Option<Rc<Report>>,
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
                // The element is already open when one dialog replaces another.
                Some(_) if window.open() => {}
                Some(_) => {
                    let _ = window.show_modal();
                }
                None => window.close(),
            }
        });
    }
    let onclose = {
        let act = bus.act.clone();
        Callback::from(move |_: Event| act.emit(Action::Dialog(DialogAction::Close)))
    };
    let close = {
        let act = bus.act.clone();
        Callback::from(move |_: MouseEvent| act.emit(Action::Dialog(DialogAction::Close)))
    };
    let is_teaching = props.dialog == Some(Dialog::Teach);
    let (title, body) = match props.dialog {
        None => ("", Html::default()),
        Some(Dialog::Share) => {
            let (share, about) = (props.share.clone(), props.about.clone());
            let form = html! { <ShareForm has_lesson={props.has_lesson} {share} {about} view={props.view} /> };
            (t!("web-dialog-share"), form)
        }
        Some(Dialog::Answer) => {
            let form = html! { <AnswerForm share={props.share.clone()} question={props.question.clone()} /> };
            (t!("web-dialog-answer"), form)
        }
        Some(Dialog::Fidelity) => (t!("web-fidelity"), fidelity(&props.version)),
        Some(Dialog::Find) => (
            t!("web-find"),
            html! { <Find found={props.found.clone()} scope={props.scope.clone()} /> },
        ),
        Some(Dialog::Report) => (
            t!("web-dialog-crashed"),
            props
                .report
                .clone()
                .map(|report| html! { <CrashReport {report} /> })
                .unwrap_or_default(),
        ),
        Some(Dialog::Help) => (t!("web-shortcuts"), html! { <Help /> }),
        Some(Dialog::NewCluster) => (t!("web-new-cluster"), html! { <NewCluster /> }),
        Some(Dialog::OpenAddress) => {
            let address = props.address.clone();
            (
                t!("web-remote"),
                html! { <OpenAddress key={address.to_string()} address={address.clone()} /> },
            )
        }
        Some(Dialog::MyClusters) => (t!("web-clusters"), html! { <MyClusters /> }),
        Some(Dialog::Teach) => (t!("web-teach"), Html::default()),
    };
    html! {
        <dialog ref={window} class={classes!("window", is_teaching.then_some("wide"))} aria-labelledby="dialog-title" {onclose}>
            if props.dialog.is_some() {
                <h2 id="dialog-title">{ title }</h2>
                { body }
            }
            // Always mounted, so that grading results survive viewing a student's cluster.
            <div class="teach" hidden={!is_teaching}><Teach open={is_teaching} lessons={props.lessons.clone()}
                share={props.share.clone()} /></div>
            if props.dialog.is_some() {
                <p class="end"><button type="button" class="button" onclick={close}>{ t!("web-close") }</button></p>
            }
        </dialog>
    }
}

fn fidelity(version: &str) -> Html {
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
    let inside = Reflect::get(&js_sys::global(), &"orreryInside".into());
    let url = inside.and_then(|inside| Reflect::get(&inside, &"licenses".into()));
    url.ok().and_then(|url| url.as_string()).unwrap_or_else(|| "licenses.txt".into())
}

/// Renders the list of shortcuts and the switch for single-key shortcuts.
#[component]
fn Help() -> Html {
    crate::language::use_language();
    let on = use_state(keys::enabled);
    let onchange = {
        let on = on.clone();
        Callback::from(move |_: Event| {
            keys::set_enabled(!*on);
            on.set(!*on);
        })
    };
    html! {
        <>
            <p>{ t!("web-dialog-shortcuts-scope") }</p>
            <dl class="facts">
                { for HELP.iter().map(|(key, text)| html! {
                    <><dt><kbd>{ *key }</kbd></dt><dd>{ text.text() }</dd></>
                }) }
            </dl>
            <label class="check"><input type="checkbox" checked={*on} {onchange} />{ t!("web-dialog-shortcuts-enable") }</label>
        </>
    }
}
