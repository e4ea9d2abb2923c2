//! The audience's QR codes. Each appears only if it's large enough to scan from a distance.

use i18n::t;
use protocol::{Command, SceneAddress};
use yew::prelude::*;

use super::on_click;
use crate::icon::{self, icon};
use crate::page::{Action, Bus, Overlay, Page, PresentAction};
use crate::panel::share::{QrPath, here};

/// The most modules per side of the code in the corner, and of one that fills the screen.
const CORNER_MODULES_MAX: i32 = 33;
const SCREEN_MODULES_MAX: i32 = 105;

/// Renders the corner of the heading: a scene's address and code, or a button for the cluster's code.
pub fn corner(page: &Page, bus: &Bus) -> Html {
    if !is_reachable() {
        return Html::default();
    }
    if page.run.scene.is_none() {
        return html! {
            <button type="button" class="audience button outlined" onclick={show_state(bus)}>
                { icon(icon::QR_CODE) }{ t!("web-share-open-yours") }
            </button>
        };
    }

    let Some(link) = scene_link(page) else { return Html::default() };
    html! {
        <button type="button" class="audience" title={t!("present-enlarge")}
            onclick={on_click(bus, PresentAction::Overlay(Some(Overlay::SceneCode)))}>
            <span>{ t!("present-open-scene") }<b>{ without_scheme(&link) }</b></span>
            <Code {link} modules_max={CORNER_MODULES_MAX} />
        </button>
    }
}

/// Returns a click handler that shows the code for the cluster as it is now.
pub fn show_state(bus: &Bus) -> Callback<MouseEvent> {
    let bus = bus.clone();
    Callback::from(move |_| {
        bus.act.emit(Action::Present(PresentAction::Overlay(Some(Overlay::StateCode))));
        bus.send.emit(Command::Share { from_start: false });
    })
}

/// Renders the scene's code at the size of the screen.
pub fn scene_overlay(page: &Page, bus: &Bus) -> Html {
    let link = scene_link(page).unwrap_or_default();
    let caption = without_scheme(&link).to_owned();
    overlay(html! { <><Code {link} modules_max={SCREEN_MODULES_MAX} /><b>{ caption }</b></> }, bus)
}

/// Renders the code of the cluster's share link at the size of the screen.
pub fn state_overlay(page: &Page, bus: &Bus) -> Html {
    let content = match page.present.link.as_deref() {
        None => html! { <b>{ t!("web-loading") }</b> },
        // The run is too long for a link.
        Some("") => html! { <b>{ t!("present-code-too-dense") }</b> },
        Some(fragment) => html! {
            <Code link={format!("{}{fragment}", here())} modules_max={SCREEN_MODULES_MAX}
                fallback={html! { <b>{ t!("present-code-too-dense") }</b> }} />
        },
    };
    overlay(content, bus)
}

fn overlay(content: Html, bus: &Bus) -> Html {
    html! {
        <button type="button" id="close-overlay" class="large-code" title={t!("web-close")} onclick={on_click(bus, PresentAction::Overlay(None))}>
            { content }
        </button>
    }
}

/// Returns false for a page that was opened from a file, whose address no other device can open.
pub fn is_reachable() -> bool {
    here().starts_with("http")
}

fn scene_link(page: &Page) -> Option<String> {
    let scene = page.lecture()?.slide()?.scene?;
    Some(format!("{}{}", here(), SceneAddress::start_of(scene)))
}

fn without_scheme(link: &str) -> &str {
    link.split_once("://").map_or(link, |(_, rest)| rest)
}

#[derive(Clone, PartialEq, Properties)]
struct CodeProps {
    link: AttrValue,
    modules_max: i32,
    /// What to render in place of a code that has more modules.
    #[prop_or_default]
    fallback: Html,
}

#[component]
fn Code(props: &CodeProps) -> Html {
    crate::language::use_language();
    let code = QrPath::of(&props.link).filter(|code| code.size <= props.modules_max);
    code.map_or_else(|| props.fallback.clone(), QrPath::svg)
}
