//! The bottom panel, with tabs for the terminal, editor, traffic and events. It collapses to a
//! single prompt line.

use i18n::t;
use web_sys::Element;
use yew::prelude::*;

use crate::page::{Action, BottomTab, Bus, PanelLayout};

/// Properties of [`BottomPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct BottomPanelProps {
    /// The open tab.
    pub bottom_tab: BottomTab,
    /// Which panels are collapsed.
    pub panels: PanelLayout,
    /// Whether two branches are being compared.
    pub is_comparing: bool,
    /// The terminal, the editor, the traffic panel, the events and the differences, in this order.
    pub children: Children,
}

/// Renders the tabs. Inactive tabs stay mounted, so that their text isn't lost.
#[component]
pub fn BottomPanel(props: &BottomPanelProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let tabs = [
        (BottomTab::Terminal, "dock-terminal", t!("web-terminal")),
        (BottomTab::Editor, "dock-editor", t!("web-panel-editor")),
        (BottomTab::Browser, "dock-browser", t!("browser-tab")),
        (BottomTab::Traffic, "dock-traffic", t!("web-panel-traffic")),
        (BottomTab::Events, "dock-events", t!("web-panel-events")),
        (BottomTab::Differences, "dock-differences", t!("web-differences")),
    ];
    let folded = props.panels.bottom_collapsed;
    let shown = if folded { BottomTab::Terminal } else { props.bottom_tab };
    let tab = |(bottom_tab, id, title): (BottomTab, &str, &'static str)| {
        let act = bus.act.clone();
        let onclick = Callback::from(move |_: MouseEvent| act.emit(Action::BottomTab(bottom_tab)));
        let open = bottom_tab == shown;
        html! {
            <button type="button" class={classes!("tab", open.then_some("open"))} {onclick}
                aria-pressed={open.to_string()} aria-controls={id.to_owned()}>{ title }</button>
        }
    };
    let fold = {
        let (act, panels) = (bus.act.clone(), props.panels);
        Callback::from(move |_: MouseEvent| {
            let panels = PanelLayout { bottom_collapsed: !panels.bottom_collapsed, ..panels };
            panels.save();
            act.emit(Action::SetLayout(panels));
        })
    };
    html! {
        <section class={classes!("dock", folded.then_some("folded"))} aria-label={t!("web-panel-label")}>
            if !folded {
                <ResizeHandle panels={props.panels} />
            }
            <div class="bar"><div class="tabs" role="group" aria-label={t!("web-panel-tabs")}>{ for tabs.into_iter().filter(|(bottom_tab, ..)| props.is_comparing || *bottom_tab != BottomTab::Differences).map(tab) }</div></div>
            { for tabs.iter().zip(props.children.iter()).map(|((bottom_tab, id, _), child)| html! {
                <div key={*id} id={*id} class="dockbody" hidden={*bottom_tab != shown}>{ child }</div>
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
struct ResizeHandleProps {
    panels: PanelLayout,
}

/// Renders the resize handle on the panel's top edge. A double click restores the default height.
#[component]
fn ResizeHandle(props: &ResizeHandleProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let handle = use_node_ref();
    let panels = props.panels;
    let resize = Callback::from(move |height: Option<i32>| {
        let height = height.map(|height| height.clamp(HEIGHT_MIN, HEIGHT_MAX) as u16);
        let panels = PanelLayout { height, ..panels };
        panels.save();
        bus.act.emit(Action::SetLayout(panels));
    });
    let panel_rect = {
        let handle = handle.clone();
        move || Some(handle.cast::<Element>()?.parent_element()?.get_bounding_client_rect())
    };
    let onpointerdown = Callback::from(|event: PointerEvent| {
        // Capture the pointer, so that the drag continues outside the handle.
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    let onpointermove = {
        let (resize, panel_rect) = (resize.clone(), panel_rect.clone());
        Callback::from(move |event: PointerEvent| {
            if event.target_unchecked_into::<Element>().has_pointer_capture(event.pointer_id()) {
                resize.emit(panel_rect().map(|rect| rect.bottom() as i32 - event.client_y()));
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
            resize.emit(panel_rect().map(|rect| rect.height() as i32 + by));
        })
    };
    html! {
        <button type="button" ref={handle} class="grip" aria-label={t!("web-panel-resize")} title={t!("web-panel-resize-hint")}
            {onpointerdown} {onpointermove} {onkeydown} ondblclick={resize.reform(|_| None)} />
    }
}
