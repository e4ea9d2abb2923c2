//! The dialog that opens a file or a folder from an address.

use std::cell::RefCell;
use std::rc::Rc;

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

/// Downloads the address in the field, and shows how that goes.
#[derive(Clone)]
struct Downloader {
    bus: Bus,
    attempt: UseStateSetter<Option<Attempt>>,
    /// Cleared when the dialog closes, and replaced when the user types, so that a late result is ignored.
    address: Rc<RefCell<String>>,
    /// Counts the downloads. One that waits for a retry can outlast the next one for the same address.
    count: Rc<RefCell<u32>>,
}

impl Downloader {
    fn start(&self, is_allowed: bool) {
        let address = self.address.borrow().clone();
        *self.count.borrow_mut() += 1;
        let number = *self.count.borrow();
        self.attempt.set(Some(Attempt::Running(None)));

        let on_wait = {
            let downloader = self.clone();
            let address = address.clone();
            move |wait| {
                if downloader.is_current(&address, number) {
                    downloader.attempt.set(Some(Attempt::Running(Some(wait_text(&wait)))));
                }
            }
        };

        let downloader = self.clone();
        let arguments = [address.trim().into(), is_allowed.into()];
        call_with_retries("download", &arguments, on_wait, move |result| {
            if downloader.is_current(&address, number) {
                downloader.finish(address.trim(), result);
            }
        });
    }

    fn is_current(&self, address: &str, number: u32) -> bool {
        *self.address.borrow() == address && *self.count.borrow() == number
    }

    fn finish(&self, address: &str, result: JsRecord) {
        match Outcome::of(&result) {
            Outcome::Done => {
                self.bus.act.emit(Action::Dialog(DialogAction::Downloaded));
                open(&self.bus, address, &result);
            }
            Outcome::NeedsConsent => {
                self.attempt.set(Some(Attempt::NeedsConsent { host: result.text("host") }));
            }
            Outcome::Status(_) | Outcome::Failed(_) => {
                self.attempt.set(Some(Attempt::Failed(result)));
            }
        }
    }
}

/// Renders the address field, and the request for consent, the progress or the error.
#[component]
pub fn OpenAddress(props: &OpenAddressProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let address = use_state(|| props.address.to_string());
    let attempt = use_state(|| None::<Attempt>);
    let downloader = Downloader {
        bus,
        attempt: attempt.setter(),
        address: use_mut_ref(|| props.address.to_string()),
        count: use_mut_ref(|| 0),
    };

    {
        let downloader = downloader.clone();
        use_effect_with((), move |()| {
            if !downloader.address.borrow().is_empty() {
                downloader.start(false);
            }
            move || {
                downloader.address.take();
                call("cancel", &[], drop);
            }
        });
    }

    let oninput = {
        let address = address.setter();
        let downloader = downloader.clone();
        Callback::from(move |event: InputEvent| {
            let value = input_value(&event);
            downloader.address.replace(value.clone());
            address.set(value);
            downloader.attempt.set(None);
        })
    };

    let message = attempt.as_ref().map_or_else(|| t!("web-remote-intro").into(), Attempt::message);
    let is_asking = matches!(*attempt, Some(Attempt::NeedsConsent { .. }));
    let has_failed = matches!(*attempt, Some(Attempt::Failed(_)));
    let label = match &*attempt {
        Some(Attempt::NeedsConsent { host }) => t!("web-remote-allow", host),
        _ => t!("web-remote-open").into(),
    };
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        downloader.start(is_asking);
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
