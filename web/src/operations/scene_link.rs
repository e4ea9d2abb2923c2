//! Copies the link to a scene.

use i18n::t;
use protocol::{Command, Export, FIRST_OWN_SCENE, SceneAddress};
use yew::prelude::*;

use crate::gate::{self, clipboard};
use crate::page::{Action, Notice};
use crate::runs::location::here;

/// Copies the URL of the scene that has this share link.
pub fn copy_link(link: &str, send: &Callback<Command>, act: &Callback<Action>) {
    copy(link, 0, scene_url, t!("present-scene-link-copied"), send, act);
}

/// Copies what `format` makes of the address of a scene's step, once the link may leave.
pub fn copy(
    link: &str,
    step: usize,
    format: impl Fn(&str) -> String + 'static,
    confirmation: &'static str,
    send: &Callback<Command>,
    act: &Callback<Action>,
) {
    let notify = act.reform(Action::toast);
    if link.is_empty() {
        return notify.emit(Notice::bad(t!("present-scene-too-long")));
    }

    gate::pass(send, Export::Link(link.into()), move |link| {
        let start = SceneAddress { scene: FIRST_OWN_SCENE, step, stage: 0 };
        let text = link.wrap(|link| format(&start.to_fragment(link)));
        if clipboard::copy(&text) {
            notify.emit(Notice::of(confirmation));
        } else {
            notify.emit(Notice::bad(t!("present-scene-link-failed")));
        }
    });
}

/// Returns the URL that opens a scene's address on this page.
pub fn scene_url(address: &str) -> String {
    format!("{}{address}", here())
}
