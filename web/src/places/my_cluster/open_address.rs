//! The dialog that opens a file or a folder from an address.

use i18n::t;
use protocol::FROM;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::gate::Cleared;
use crate::operations::remote::{call, call_with_retries, minutes_to_wait, open, wait_text};
use crate::page::{Action, Bus, DialogAction};
use crate::runs::location::here;
use crate::runs::saved_runs::JsRecord;
use crate::widgets::buttons::CopyButton;

/// Properties of [`OpenAddress`].
#[derive(Clone, PartialEq, Properties)]
pub struct OpenAddressProps {
    /// The address from the page's URL, or empty if the user has yet to enter one.
    pub address: AttrValue,
}

/// The last attempt to open an address.
enum Attempt {
    /// It's in progress. Holds the reason while it waits for a retry.
    Running(Option<String>),
    /// It needs consent, or has failed.
    Stopped(JsRecord),
}

/// Renders the address field, and the request for consent, the progress or the error.
#[component]
pub fn OpenAddress(props: &OpenAddressProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let address = use_state(|| props.address.to_string());
    let result = use_state(|| None::<Attempt>);
    let attempts = use_mut_ref(|| 0_u32);
    // Cleared when the dialog closes or the address changes, so that a late result is ignored.
    let wanted = use_mut_ref(|| props.address.to_string());
    let download = {
        let (result, wanted) = (result.setter(), wanted.clone());
        move |is_allowed: bool| {
            let (bus, result, wanted) = (bus.clone(), result.clone(), wanted.clone());
            let address = wanted.borrow().clone();
            result.set(Some(Attempt::Running(None)));

            // A download that waits for a retry can outlast the next one for the same address.
            *attempts.borrow_mut() += 1;
            let is_current = {
                let (attempts, attempt) = (attempts.clone(), *attempts.borrow());
                let address = address.clone();
                move || *wanted.borrow() == address && *attempts.borrow() == attempt
            };
            let on_wait = {
                let (result, is_current) = (result.clone(), is_current.clone());
                move |wait| {
                    if is_current() {
                        result.set(Some(Attempt::Running(Some(wait_text(&wait)))));
                    }
                }
            };

            let arguments = [address.trim().into(), is_allowed.into()];
            call_with_retries("download", &arguments, on_wait, move |found| {
                if !is_current() {
                    return;
                }
                if found.text("state") != "done" {
                    return result.set(Some(Attempt::Stopped(found)));
                }
                bus.act.emit(Action::Dialog(DialogAction::Downloaded));
                open(&bus, address.trim(), &found);
            });
        }
    };
    {
        let (download, wanted) = (download.clone(), wanted.clone());
        use_effect_with((), move |()| {
            if !wanted.borrow().is_empty() {
                download(false);
            }
            move || {
                wanted.take();
                call("cancel", &[], drop);
            }
        });
    }
    let oninput = {
        let (address, result) = (address.setter(), result.setter());
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlInputElement>().value();
            wanted.replace(value.clone());
            address.set(value);
            result.set(None);
        })
    };
    let field = |name| match result.as_ref() {
        Some(Attempt::Stopped(result)) => result.text(name),
        _ => String::new(),
    };
    let (state, host) = (field("state"), field("host"));
    let is_asking = state == "ask";
    let message = match result.as_ref() {
        None => t!("web-remote-intro").to_owned(),
        Some(Attempt::Running(None)) => t!("web-remote-loading").to_owned(),
        Some(Attempt::Running(Some(reason))) => reason.clone(),
        Some(Attempt::Stopped(_)) if is_asking => t!("web-remote-consent", host = &host),
        Some(Attempt::Stopped(result)) => {
            let status = result.number("status") as u32;
            let retry = match minutes_to_wait(result) {
                Some(minutes) => t!("web-remote-retry-in", minutes = u32::from(minutes)),
                None => t!("web-remote-retry-later").into(),
            };
            t!("web-remote-error", state = &state, host = &host, status, retry)
        }
    };
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        download(is_asking);
    });
    let site = here();
    let badge = format!("[![Open in Orrery]({site}badge.svg)](<{site}{FROM}{}>)", address.trim());
    html! {
        <form class="remote" {onsubmit}>
            <input type="text" class="field" inputmode="url" required=true aria-label={t!("web-remote-address")}
                placeholder="https://github.com/…/lesson.yaml" value={(*address).clone()} {oninput} />
            <p role="status" class={classes!((!is_asking && !state.is_empty()).then_some("problem"))}>{ message }</p>
            <p class="row">
                <button type="submit" class="button primary">
                    { if is_asking { t!("web-remote-allow", host) } else { t!("web-remote-open").into() } }
                </button>
                if address.starts_with("http") && site.starts_with("http") && site.ends_with('/') {
                    <CopyButton text={Cleared::without_run(badge)} label={t!("web-remote-badge")} />
                }
            </p>
        </form>
    }
}
