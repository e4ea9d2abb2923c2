//! Asks once for a course whether to load its images from other hosts.
//!
//! `web/storage/remote.js` remembers the answer for the tab, as it does for downloads.

use std::collections::BTreeSet;

use base::Url;
use i18n::t;
use yew::prelude::*;

use crate::operations::remote;
use crate::page::{Action, Bus, TutorialAction, TutorialState};
use crate::platform::query;

/// Properties of [`ImageConsent`].
#[derive(Clone, PartialEq, Properties)]
pub struct ImageConsentProps {
    /// The open tutorial.
    pub state: TutorialState,
}

/// Renders the question above a chapter that has such images, unless it's answered or the site forbids them.
#[component]
pub fn ImageConsent(props: &ImageConsentProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let may_ask = use_state_eq(|| false);

    let mut addresses = props.state.web_images();
    addresses.retain(|address| !props.state.images.contains_key(*address));
    let hosts: BTreeSet<&str> = addresses.iter().map(|address| Url::parse(address).host).collect();

    let course = props.state.course_key();
    let request = {
        let course = course.clone();
        let may_ask = may_ask.setter();
        Callback::from(move |is_allowed| request_consent(&course, is_allowed, &may_ask, &bus))
    };

    // The student may have agreed before a reload.
    let recall = request.clone();
    use_effect_with((course, !hosts.is_empty()), move |(_, is_needed)| {
        if *is_needed && !query::is_figure() {
            recall.emit(false);
        }
    });

    if hosts.is_empty() || !*may_ask {
        return Html::default();
    }

    let hosts = Vec::from_iter(hosts).join(", ");
    html! {
        <div class="hint image-consent">
            <p>{ t!("web-tutorial-images-question", hosts) }</p>
            <button type="button" class="button outlined" onclick={request.reform(|_| true)}>{ t!("web-tutorial-images-allow") }</button>
        </div>
    }
}

/// Shows the images if the student has just allowed them, or did so earlier in this tab.
fn request_consent(course: &str, is_allowed: bool, may_ask: &UseStateSetter<bool>, bus: &Bus) {
    let arguments = [course.into(), is_allowed.into()];
    let action = Action::Tutorial(TutorialAction::AllowWebImages(course.into()));
    let may_ask = may_ask.clone();
    let act = bus.act.clone();

    remote::call("imageConsent", &arguments, move |answer| {
        let state = answer.text("state");
        may_ask.set(state == "ask");
        if state == "done" {
            act.emit(action);
        }
    });
}
