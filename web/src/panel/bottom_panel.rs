//! The bottom panel, with tabs for the terminal, editor, browser, traffic and events. It collapses to
//! the command bar. In the workbench, the style sheet arranges the same elements as separate panes.

use i18n::t;
use yew::prelude::*;

use super::workbench::{self, maximize, resize_handle};
use crate::canvas::focus;
use crate::icon::{self, icon};
use crate::page::{
    Action, BottomTab, Bus, Divider, LayoutAction, Pane, PanelLayout, Screen, WindowSize,
};

/// Properties of [`BottomPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct BottomPanelProps {
    /// The open tab. In the workbench, that's the one in the diagram's pane.
    pub bottom_tab: BottomTab,
    /// The panels' layout.
    pub panels: PanelLayout,
    /// The current mode.
    pub screen: Screen,
    /// Whether the workbench is open.
    pub is_workbench: bool,
    /// Whether the workbench can be opened.
    pub allows_workbench: bool,
    /// The number on the Problems tab.
    pub problems: u32,
    /// Whether two branches are being compared.
    pub is_comparing: bool,
    /// Whether an object is selected.
    pub has_selection: bool,
    /// Whether the workbench has an editor.
    pub is_writing: bool,
    /// The visible one of the workbench's panes that share their space, if any do.
    pub front: Option<Pane>,
    /// What the terminal's pane shows after its title.
    #[prop_or_default]
    pub terminal_status: Option<Html>,
    /// The content of each tab, in the order of the tabs.
    pub children: Children,
}

/// Renders the tabs. Inactive tabs stay mounted, so that their text isn't lost.
#[component]
pub fn BottomPanel(props: &BottomPanelProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let editor = (BottomTab::Editor, "dock-editor", t!("web-panel-editor"));
    let tabs = [
        (BottomTab::Terminal, "dock-terminal", t!("web-terminal")),
        editor,
        (BottomTab::Browser, "dock-browser", t!("browser-tab")),
        (BottomTab::Traffic, "dock-traffic", t!("web-panel-traffic")),
        (BottomTab::Events, "dock-events", t!("web-panel-events")),
        (BottomTab::Problems, "dock-problems", t!("web-problems")),
        (BottomTab::Inspector, "dock-inspector", t!("web-app-tab-inspector")),
        (BottomTab::Differences, "dock-differences", t!("web-differences")),
    ];
    let BottomPanelProps { panels, is_workbench, front, .. } = *props;
    let folded = panels.bottom_collapsed && !is_workbench;
    let shown = if folded { BottomTab::Terminal } else { props.bottom_tab };
    let has_pane = |tab: BottomTab| is_workbench && tab.pane() != Pane::Diagram;
    let is_editor_tab = front.is_some() && panels.window != WindowSize::Phone;
    let is_shown = |tab| match tab {
        BottomTab::Editor if is_workbench => props.is_writing,
        _ => tab == shown || has_pane(tab),
    };

    let button = |&(tab, id, title): &(BottomTab, &'static str, &'static str)| {
        let act = bus.act.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            act.emit(Action::Layout(LayoutAction::BottomTab(tab)));
            if tab == BottomTab::Terminal {
                focus("#command");
            } else if tab == BottomTab::Editor && is_workbench {
                focus(".editor .rich");
            }
        });
        let is_in_front = front.is_none_or(|front| [front, Pane::Terminal].contains(&tab.pane()));
        let open = is_shown(tab) && is_in_front;
        html! {
            <button type="button" class={classes!("tab", open.then_some("open"))} {onclick}
                aria-pressed={open.to_string()} aria-controls={(!id.is_empty()).then_some(id)}>
                { title }
                if tab == BottomTab::Problems && props.problems > 0 {
                    { " " }<span class="problem-count">{ props.problems }</span>
                }
            </button>
        }
    };
    let in_bar = tabs.iter().filter(|(tab, ..)| match tab {
        BottomTab::Differences => props.is_comparing,
        BottomTab::Problems => is_workbench,
        BottomTab::Inspector => is_workbench && props.has_selection,
        BottomTab::Traffic if is_workbench => props.screen == Screen::Play || shown == *tab,
        BottomTab::Editor if is_editor_tab => true,
        tab => !has_pane(*tab),
    });
    let fold = {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| {
            bus.set_layout(PanelLayout { bottom_collapsed: true, ..panels });
            focus("#open-terminal");
        })
    };
    let deselect = bus.act.reform(|_: MouseEvent| {
        focus(crate::canvas::DIAGRAM);
        Action::Select(None)
    });

    let label = if is_workbench { t!("web-workbench-label") } else { t!("web-panel-label") };
    html! {
        <section class="dock" aria-label={label}>
            if is_workbench {
                { for [Divider::Text, Divider::Editor, Divider::Terminal].map(|divider| resize_handle(divider, panels, &bus)) }
            } else {
                { resize_handle(Divider::BottomPanel, panels, &bus) }
                if shown == BottomTab::Editor {
                    { resize_handle(Divider::Editor, panels, &bus) }
                }
            }
            <div class="bar">
                <div class="tabs" role="group" aria-label={t!("web-panel-tabs")}>
                    if is_workbench {
                        { button(&(BottomTab::Diagram, "", t!("web-diagram"))) }
                    }
                    { for in_bar.map(button) }
                    if is_workbench && props.has_selection {
                        <button type="button" class="button icon deselect" onclick={deselect} aria-label={t!("web-workbench-deselect")}
                            title={t!("web-workbench-deselect")}>{ icon(icon::CLOSE) }</button>
                    }
                </div>
            </div>
            { for tabs.iter().zip(props.children.iter()).map(|(entry @ &(tab, id, _), child)| html! {
                <div key={id} {id} class={classes!("dockbody", has_pane(tab).then_some("pane"))} hidden={!is_shown(tab)}>
                    if has_pane(tab) {
                        <div class="bar">
                            if tab == BottomTab::Terminal {
                                { button(entry) }
                                if !props.is_writing {
                                    { button(&editor) }
                                }
                                { for props.terminal_status.clone() }
                            }
                            { maximize(tab.pane(), panels, &bus) }
                        </div>
                    }
                    { child }
                </div>
            }) }
            if props.allows_workbench && !is_workbench {
                { workbench::toggle(panels, &bus) }
            }
            <button type="button" class="button icon fold" onclick={fold} aria-expanded="true" aria-label={t!("web-panel-collapse")}>
                <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d="m4 6 4 4 4-4" /></svg>
            </button>
        </section>
    }
}
