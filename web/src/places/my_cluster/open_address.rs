//! The dialog that opens a file or a folder from an address.

use i18n::t;
use protocol::FROM;
use yew::prelude::*;

use crate::gate::Cleared;
use crate::operations::remote::{
    Outcome, call, call_with_retries, minutes_to_wait, open, wait_text,
};
use crate::page::{Action, Bus, DialogAction};
use crate::platform::dom::input_value;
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
    /// The user has to allow this host first.
    NeedsConsent { host: String },
    /// It has failed, with this result of `remote.js`.
    Failed(JsRecord),
}

impl Attempt {
    fn message(&self) -> String {
        match self {
            Attempt::Running(None) => t!("web-remote-loading").into(),
            Attempt::Running(Some(reason)) => reason.clone(),
            Attempt::NeedsConsent { host } => t!("web-remote-consent", host),
            Attempt::Failed(result) => {
                let status = result.number("status") as u32;
                let retry = match minutes_to_wait(result) {
                    Some(minutes) => t!("web-remote-retry-in", minutes = u32::from(minutes)),
                    None => t!("web-remote-retry-later").into(),
                };
                t!(
                    "web-remote-error",
                    state = result.text("state"),
                    host = result.text("host"),
                    status,
                    retry
                )
            }
        }
    }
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
        let result = result.setter();
        let wanted = wanted.clone();
        move |is_allowed: bool| {
            let bus = bus.clone();
            let result = result.clone();
            let wanted = wanted.clone();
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
                let result = result.clone();
                let is_current = is_current.clone();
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
                match Outcome::of(&found) {
                    Outcome::Done => {
                        bus.act.emit(Action::Dialog(DialogAction::Downloaded));
                        open(&bus, address.trim(), &found);
                    }
                    Outcome::NeedsConsent => {
                        result.set(Some(Attempt::NeedsConsent { host: found.text("host") }));
                    }
                    Outcome::Status(_) | Outcome::Failed(_) => {
                        result.set(Some(Attempt::Failed(found)));
                    }
                }
            });
        }
    };

    {
        let download = download.clone();
        let wanted = wanted.clone();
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
        let address = address.setter();
        let result = result.setter();
        Callback::from(move |event: InputEvent| {
            let value = input_value(&event);
            wanted.replace(value.clone());
            address.set(value);
            result.set(None);
        })
    };

    let message = result.as_ref().map_or_else(|| t!("web-remote-intro").into(), Attempt::message);
    let is_asking = matches!(*result, Some(Attempt::NeedsConsent { .. }));
    let has_failed = matches!(*result, Some(Attempt::Failed(_)));
    let label = match &*result {
        Some(Attempt::NeedsConsent { host }) => t!("web-remote-allow", host),
        _ => t!("web-remote-open").into(),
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
            <p role="status" class={classes!(has_failed.then_some("problem"))}>{ message }</p>
            <p class="row">
                <button type="submit" class="button primary">{ label }</button>
                if address.starts_with("http") && site.starts_with("http") && site.ends_with('/') {
                    <CopyButton text={Cleared::without_run(badge)} label={t!("web-remote-badge")} />
                }
            </p>
        </form>
    }
}
