//! The bottom panel, with tabs for the terminal, editor, traffic and events. It collapses to a
//! single prompt line.

use i18n::t;
use web_sys::Element;
use yew::prelude::*;

use crate::page::{Act, Bus, Dock, Folds};

/// Properties of [`DockPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct DockProps {
    /// The open tab.
    pub dock: Dock,
    /// Which panels are collapsed.
    pub folds: Folds,
    /// Whether two branches are being compared.
    pub compares: bool,
    /// The terminal, the editor, the traffic panel, the events and the differences, in this order.
    pub children: Children,
}

/// Renders the tabs. Inactive tabs stay mounted, so that their text isn't lost.
#[component]
pub fn DockPanel(props: &DockProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let tabs = [
        (Dock::Terminal, "dock-terminal", t!("web-terminal")),
        (Dock::Editor, "dock-editor", t!("web-panel-editor")),
        (Dock::Traffic, "dock-traffic", t!("web-panel-traffic")),
        (Dock::Events, "dock-events", t!("web-panel-events")),
        (Dock::Differences, "dock-differences", t!("web-differences")),
    ];
    let folded = props.folds.dock;
    let shown = if folded { Dock::Terminal } else { props.dock };
    let tab = |(dock, id, title): (Dock, &str, &'static str)| {
        let act = bus.act.clone();
        let onclick = Callback::from(move |_: MouseEvent| act.emit(Act::Dock(dock)));
        let open = dock == shown;
        html! {
            <button type="button" class={classes!("tab", open.then_some("open"))} {onclick}
                aria-pressed={open.to_string()} aria-controls={id.to_owned()}>{ title }</button>
        }
    };
    let fold = {
        let (act, folds) = (bus.act.clone(), props.folds);
        Callback::from(move |_: MouseEvent| {
            let folds = Folds { dock: !folds.dock, ..folds };
            folds.keep();
            act.emit(Act::Fold(folds));
        })
    };
    html! {
        <section class={classes!("dock", folded.then_some("folded"))} aria-label={t!("web-panel-label")}>
            if !folded {
                <Grip folds={props.folds} />
            }
            <div class="bar"><div class="tabs" role="group" aria-label={t!("web-panel-tabs")}>{ for tabs.into_iter().filter(|(dock, ..)| props.compares || *dock != Dock::Differences).map(tab) }</div></div>
            { for tabs.iter().zip(props.children.iter()).map(|((dock, id, _), child)| html! {
                <div key={*id} id={*id} class="dockbody" hidden={*dock != shown}>{ child }</div>
            }) }
            <button type="button" class="button icon fold" onclick={fold} aria-expanded={(!folded).to_string()}
                aria-label={if folded { t!("web-panel-expand") } else { t!("web-panel-collapse") }}>
                <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
                    <path d={if folded { "m4 10 4-4 4 4" } else { "m4 6 4 4 4-4" }} />
                </svg>
            </button>
        </section>
    }
}

/// The minimum height in pixels. The style sheet also reserves space for the diagram.
const HEIGHT_MIN: i32 = 96;
const HEIGHT_MAX: i32 = 1_200;
/// The height change per arrow key press, in pixels: three lines of text.
const STEP: i32 = 54;

#[derive(Clone, PartialEq, Properties)]
struct GripProps {
    folds: Folds,
}

/// Renders the resize handle on the panel's top edge. A double click restores the default height.
#[component]
fn Grip(props: &GripProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let own = use_node_ref();
    let folds = props.folds;
    let resize = Callback::from(move |height: Option<i32>| {
        let height = height.map(|height| height.clamp(HEIGHT_MIN, HEIGHT_MAX) as u16);
        let folds = Folds { height, ..folds };
        folds.keep();
        bus.act.emit(Act::Fold(folds));
    });
    let dock = {
        let own = own.clone();
        move || Some(own.cast::<Element>()?.parent_element()?.get_bounding_client_rect())
    };
    let onpointerdown = Callback::from(|event: PointerEvent| {
        // Capture the pointer, so that the drag continues outside the handle.
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    let onpointermove = {
        let (resize, dock) = (resize.clone(), dock.clone());
        Callback::from(move |event: PointerEvent| {
            if event.target_unchecked_into::<Element>().has_pointer_capture(event.pointer_id()) {
                resize.emit(dock().map(|dock| dock.bottom() as i32 - event.client_y()));
            }
        })
    };
    let onkeydown = {
        let resize = resize.clone();
        Callback::from(move |event: KeyboardEvent| {
            let by = match &*event.key() {
                "ArrowUp" => STEP,
                "ArrowDown" => -STEP,
                _ => return,
            };
            event.prevent_default();
            resize.emit(dock().map(|dock| dock.height() as i32 + by));
        })
    };
    html! {
        <button type="button" ref={own} class="grip" aria-label={t!("web-panel-resize")} title={t!("web-panel-resize-hint")}
            {onpointerdown} {onpointermove} {onkeydown} ondblclick={resize.reform(|_| None)} />
    }
}
