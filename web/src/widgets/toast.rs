//! Toasts: notices, warnings about unsaved work, and the progress of long work.

use gloo_timers::callback::Interval;
use i18n::t;
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::operations::{notice, open_run};
use crate::page::{Action, Bus, Notice, Page, Screen, ToastAction};
use crate::platform::dom::{self, descendants, found};
use crate::platform::window_events::use_window_event;
use crate::platform::{deferred, query};

/// Renders the current notice, below any warnings about unsaved work.
pub fn toasts(page: &Page, bus: &Bus) -> Html {
    let cancel = bus.callback(move |bus, _: MouseEvent| open_run::open_new_run(bus));
    let warning =
        |warning: &Notice| toast(warning, Some(ToastAction::DismissWarning(warning.clone())), bus);

    html! {
        <div class="toasts">
            if let Some(warning) = page.saving_warning() {
                { toast(&warning, None, bus) }
            }
            { for page.toasts.warnings.iter().map(warning) }
            if let Some(notice) = &page.toasts.notice {
                { toast(notice, Some(ToastAction::Dismiss), bus) }
            } else if page.activity.scene().is_none() && let Some(progress) = page.run.time.progress.as_ref() {
                // This is no live region, because it changes too often.
                <div class="toast">
                    <span>{ &progress.text }</span><progress aria-label={progress.text.clone()} value={format!("{:.2}", progress.done)}></progress>
                    // A student's cluster has its own button to leave it.
                    if progress.is_opening && page.visit.is_none() {
                        <button type="button" class="button" onclick={cancel}>{ t!("web-clusters-cancel") }</button>
                    }
                </div>
            } else if is_leaving_scene(page) {
                <div class="toast delayed" role="status">
                    <span>{ t!("web-loading") }</span><progress aria-label={t!("web-loading")}></progress>
                </div>
            }
        </div>
    }
}

/// Returns whether the run or the panels that follow a scene, which downloads neither, are on their way.
fn is_leaving_scene(page: &Page) -> bool {
    let awaits_run = page.navigation.is_opening() && page.activity.scene().is_some();
    let awaits_panels = page.screen() == Screen::Play && !deferred::has(deferred::PLAYGROUND);

    (awaits_run || awaits_panels)
        && !page.navigation.address.run.starts_with(protocol::SCENE)
        && !query::is_figure()
}

/// Renders a toast. Without `dismiss`, it stays for as long as its cause does.
fn toast(notice: &Notice, dismiss: Option<ToastAction>, bus: &Bus) -> Html {
    let close =
        dismiss.map(|action| bus.act.reform(move |_: MouseEvent| Action::Toast(action.clone())));
    let label = match &notice.undo {
        Some(_) => Some(t!("web-undo")),
        None => notice.button.as_ref().map(|action| action.label()),
    };
    let onclick = {
        let notice = notice.clone();
        let close = close.clone();
        bus.callback(move |bus, event: MouseEvent| {
            if let Some(close) = &close {
                close.emit(event);
            }
            if let Some(undo) = &notice.undo {
                bus.perform(undo);
            } else if let Some(action) = &notice.button {
                notice::perform(action, bus);
            }
        })
    };

    html! {
        <div class={classes!("toast", notice.is_error.then_some("bad"))} role={if notice.is_error { "alert" } else { "status" }}>
            <p>{ &notice.text }</p>
            if let Some(label) = label {
                <button type="button" class="button" {onclick}>{ label }</button>
            }
            if let Some(close) = close {
                <button type="button" class="button icon" onclick={close} aria-label={t!("web-close")}>{ icon(icon::CLOSE) }</button>
            }
        </div>
    }
}

/// Keeps the toasts between the header's buttons, which change with the screen and the language.
#[hook]
pub fn use_toast_placement() {
    use_effect(|| place_toasts().unwrap_or_default());
    use_window_event("resize", |_| place_toasts().unwrap_or_default());
}

/// Tells the style sheet how far the buttons reach from each end of the header, if there is a toast.
fn place_toasts() -> Option<()> {
    let toasts = found("main > .toasts").filter(|toasts| toasts.child_element_count() > 0)?;
    let gap = found(".header > :is(.space, .breadcrumb)")?;
    let bounds = gap.get_bounding_client_rect();

    let buttons = descendants(&gap, "button");
    let left = buttons
        .iter()
        .map(|button| button.get_bounding_client_rect().right())
        .fold(bounds.left(), f64::max);
    let right = f64::from(gap.parent_element()?.client_width()) - bounds.right();
    toasts.set_attribute("style", &format!("--header-buttons:{left}px {right}px")).ok()
}

/// Dismisses a notice at the end of its lifetime, unless it has the pointer or the focus, or the
/// page is in the background.
#[hook]
pub fn use_notice_expiry(page: &Page, bus: &Bus) {
    let act = bus.act.clone();
    use_effect_with(page.toasts.notice.clone(), move |notice| {
        let expire = move || {
            let is_hidden = dom::document().is_some_and(|document| document.hidden());
            // A reader may reach an embedded figure long after it has failed to open.
            let held = found(".toast:is(:hover, :focus-within), .embedded .toast.bad");
            if !is_hidden && held.is_none() {
                act.emit(Action::Toast(ToastAction::Dismiss));
            }
        };
        let timer =
            notice.as_ref().and_then(Notice::lifetime_ms).map(|ms| Interval::new(ms, expire));
        move || drop(timer)
    });
}
