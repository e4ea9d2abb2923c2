//! The audience's QR codes. Each appears only if it's large enough to scan from a distance, and
//! if another device can open its address.

use i18n::t;
use protocol::{Command, Export, SceneAddress};
use yew::prelude::*;

use super::on_click;
use crate::gate::{Cleared, use_gate};
use crate::kit::icon::{self, icon};
use crate::page::{Action, Bus, Overlay, Page, PresentAction, use_language};
use crate::places::share::{LocalAddress, QrPath};
use crate::platform::focus;
use crate::runs::location::{here, url};

/// The most modules per side of the code in the corner, and of one that fills the screen.
const CORNER_MODULES_MAX: i32 = 33;
const SCREEN_MODULES_MAX: i32 = 105;

/// Renders the corner of the heading: a scene's address and code, or a button for the cluster's code.
pub fn corner(page: &Page, bus: &Bus) -> Html {
    // The notes window and the More menu explain why there is no code.
    if LocalAddress::of(&here()).is_some() {
        return Html::default();
    }
    if page.activity.scene().is_none() {
        return html! {
            <button type="button" class="audience button outlined" onclick={show_state(bus)}>
                { icon(icon::QR_CODE) }{ t!("web-share-open-yours") }
            </button>
        };
    }

    if own_link(page).is_some() {
        return html! {
            <button type="button" class="audience button outlined" onclick={on_click(bus, PresentAction::Overlay(Some(Overlay::SceneCode)))}>
                { icon(icon::QR_CODE) }{ t!("web-share-open-yours") }
            </button>
        };
    }

    let Some(link) = scene_link(page) else { return Html::default() };
    html! {
        <button type="button" class="audience" title={t!("present-enlarge")}
            onclick={on_click(bus, PresentAction::Overlay(Some(Overlay::SceneCode)))}>
            <span class="audience-text">{ t!("present-open-scene") }<b>{ without_scheme(&link) }</b></span>
            <Code link={Cleared::without_run(link.clone())} modules_max={CORNER_MODULES_MAX} />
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
    let Some(link) = scene_link(page) else {
        return link_overlay(
            own_link(page).unwrap_or_default(),
            t!("present-scene-too-dense"),
            bus,
        );
    };
    let caption = without_scheme(&link).to_owned();
    overlay(
        html! { <><Code link={Cleared::without_run(link)} modules_max={SCREEN_MODULES_MAX} /><b>{ caption }</b></> },
        bus,
    )
}

/// Renders an overlay whose content hasn't arrived.
pub fn loading(bus: &Bus) -> Html {
    overlay(html! { <b>{ t!("web-loading") }</b> }, bus)
}

/// Renders the code of the cluster's share link at the size of the screen.
pub fn state_overlay(page: &Page, bus: &Bus) -> Html {
    if let Some(address) = LocalAddress::of(&here()) {
        return explanation(address, bus);
    }

    match page.present.link.clone() {
        None => loading(bus),
        Some(fragment) => link_overlay(&fragment, t!("present-code-too-dense"), bus),
    }
}

/// Renders the code of a share link, which is empty if its contents were too long for one.
fn link_overlay(fragment: &str, too_dense: &'static str, bus: &Bus) -> Html {
    let fallback = html! { <b>{ too_dense }</b> };
    if fragment.is_empty() {
        return overlay(fallback, bus);
    }
    html! { <LinkCode fragment={fragment.to_owned()} {fallback} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct LinkCodeProps {
    fragment: AttrValue,
    fallback: Html,
}

#[component]
fn LinkCode(props: &LinkCodeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let gate = use_gate(&bus.send, Some(Export::Link(props.fragment.to_string())));
    use_effect_with(gate.cleared.is_some(), |_| focus::focus("#close-overlay"));

    if let Some(fragment) = gate.cleared {
        let code = html! { <Code link={url(&fragment)} modules_max={SCREEN_MODULES_MAX} fallback={props.fallback.clone()} /> };
        return overlay(code, &bus);
    }
    html! {
        <section class="window before-code" aria-label={t!("web-gate-title")}>
            { gate.view }
            <p class="end">
                <button type="button" id="close-overlay" class="button" onclick={on_click(&bus, PresentAction::Overlay(None))}>{ t!("web-gate-cancel") }</button>
            </p>
        </section>
    }
}

/// Renders why there is no code, and how to get one.
fn explanation(address: LocalAddress, bus: &Bus) -> Html {
    html! {
        <section class="window before-code" aria-label={t!("web-share-no-qr")}>
            <h2>{ t!("web-share-no-qr") }</h2>
            { address.explanation() }
            <p class="end">
                <button type="button" id="close-overlay" class="button" onclick={on_click(bus, PresentAction::Overlay(None))}>{ t!("web-close") }</button>
            </p>
        </section>
    }
}

fn overlay(content: Html, bus: &Bus) -> Html {
    html! {
        <button type="button" id="close-overlay" class="large-code" title={t!("web-close")} onclick={on_click(bus, PresentAction::Overlay(None))}>
            { content }
        </button>
    }
}

/// Returns false for a page that was opened from a file, which has no address to copy or embed.
pub fn is_reachable() -> bool {
    LocalAddress::of(&here()) != Some(LocalAddress::File)
}

/// Returns the share link of the current scene, unless that is built in.
fn own_link(page: &Page) -> Option<&str> {
    let lecture = page.lecture()?;
    lecture.own_link(lecture.slide()?.scene?)
}

/// Returns a URL that names the current scene without containing it.
fn scene_link(page: &Page) -> Option<String> {
    let scene = page.lecture()?.slide()?.scene?;
    let address = page.present.lecture.fragment_of(SceneAddress::start_of(scene));
    let short = if own_link(page).is_some() {
        page.navigation.source_of(&address)?
    } else {
        address.as_str()
    };
    Some(format!("{}{short}", here()))
}

fn without_scheme(link: &str) -> &str {
    link.split_once("://").map_or(link, |(_, rest)| rest)
}

#[derive(Clone, PartialEq, Properties)]
struct CodeProps {
    link: Cleared,
    modules_max: i32,
    /// What to render in place of a code that has more modules.
    #[prop_or_default]
    fallback: Html,
}

#[component]
fn Code(props: &CodeProps) -> Html {
    use_language();
    let code = QrPath::of(&props.link).filter(|code| code.size <= props.modules_max);
    code.map_or_else(|| props.fallback.clone(), QrPath::svg)
}
