//! The row of tabs that chooses a pane, and the button that gives a column the window.

use i18n::t;
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::page::{Action, Arrangement, Bus, Column, LayoutAction, Page, Screen, Tab};
use crate::platform::focus::{EDITOR, PROMPT, focus};
use crate::platform::menus::close_menus;

/// Properties of [`TabBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct TabBarProps {
    /// The tabs in the row.
    tabs: &'static [Tab],
    /// The tabs that a phone has in a menu.
    folded: &'static [Tab],
    /// The tabs that are marked as open.
    open: Vec<Tab>,
    /// The number on the Details tab.
    problems: u32,
    /// Whether the window is a phone's, where focusing a field opens the on-screen keyboard.
    is_phone: bool,
    /// Whether the row ends with the button that expands the tools.
    offers_expand: bool,
    /// The column that has the window.
    expanded: Option<Column>,
}

impl TabBarProps {
    /// Collects the state of the row.
    pub fn of(page: &Page) -> TabBarProps {
        use Tab::{Browser, Details, Diagram, Files, History, Terminal, Text};

        let arrangement = page.arrangement();
        let is_phone = arrangement == Arrangement::Phone;
        let tabs: &[Tab] = match arrangement {
            Arrangement::Phone if page.screen() == Screen::Play => &[Diagram, Terminal, Details],
            Arrangement::Phone => &[Text, Diagram, Terminal, Details],
            Arrangement::Lesson if page.is_writing() => &[Diagram, Browser, Details, History],
            Arrangement::Lesson => &[Diagram, Files, Browser, Details, History],
            Arrangement::Exam => &[Terminal, Diagram, Files, Browser, Details, History],
            _ => &[Terminal, Files, Browser, Details, History],
        };

        let front = page.front_tab();
        let open = if arrangement == Arrangement::Lesson {
            tabs.iter().copied().filter(|tab| page.shows(*tab)).collect()
        } else {
            vec![front]
        };

        // An empty terminal has nothing that needs more room.
        let has_content = front != Terminal || !page.terminal.tab().entries.is_empty();
        let expanded = page.expanded();
        TabBarProps {
            tabs,
            folded: if is_phone { &[Files, Browser, History] } else { &[] },
            open,
            problems: page.shown_problems().total,
            is_phone,
            offers_expand: arrangement == Arrangement::Columns
                && (has_content || expanded.is_some()),
            expanded,
        }
    }
}

/// Renders the row.
#[component]
pub fn TabBar(props: &TabBarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let open_folded = props.folded.iter().find(|tab| props.open.contains(tab));

    html! {
        <div class="tab-bar">
            <div class="tabs" role="group" aria-label={t!("web-workspace-tabs")}>
                { for props.tabs.iter().map(|tab| button(*tab, props, &bus)) }
                if !props.folded.is_empty() {
                    <details class="menu" id="more-tabs">
                        <summary class={classes!("tab", "more", open_folded.map(|_| "open"))}>
                            { open_folded.map_or(t!("web-workspace-more"), |tab| title(*tab)) }
                        </summary>
                        <div class="popup">
                            <ul>{ for props.folded.iter().map(|tab| html! { <li>{ button(*tab, props, &bus) }</li> }) }</ul>
                        </div>
                    </details>
                }
            </div>
            if props.offers_expand {
                { expand_button(Column::Tools, props.expanded, &bus) }
            }
        </div>
    }
}

fn button(tab: Tab, props: &TabBarProps, bus: &Bus) -> Html {
    let is_phone = props.is_phone;
    let is_folded = props.folded.contains(&tab);
    let onclick = bus.act.reform(move |_: MouseEvent| {
        close_menus();
        match tab {
            Tab::Terminal if !is_phone => focus(PROMPT),
            Tab::Files if !is_phone => focus(EDITOR),
            // The menu's buttons disappear with it.
            _ if is_folded => focus("#more-tabs > summary"),
            _ => {}
        }
        Action::Layout(LayoutAction::Open(tab))
    });

    let is_open = props.open.contains(&tab);
    html! {
        <button type="button" class={classes!((!is_folded).then_some("tab"), is_open.then_some("open"))} data-tab={tab.name()} {onclick}
            aria-pressed={is_open.to_string()}>
            { title(tab) }
            if tab == Tab::Details && props.problems > 0 {
                { " " }<span class="problem-count">{ props.problems }</span>
            }
        </button>
    }
}

/// Returns the label of a tab.
pub fn title(tab: Tab) -> &'static str {
    match tab {
        Tab::Terminal => t!("web-terminal"),
        Tab::Files => t!("web-workspace-files"),
        Tab::Browser => t!("browser-tab"),
        Tab::Details => t!("web-details"),
        Tab::History => t!("web-history-tab"),
        Tab::Diagram => t!("web-diagram"),
        Tab::Text => t!("web-workspace-text"),
    }
}

/// Renders the button that gives a column the window, or restores both columns.
pub fn expand_button(column: Column, expanded: Option<Column>, bus: &Bus) -> Html {
    let is_expanded = expanded == Some(column);
    let next = (!is_expanded).then_some(column);
    let onclick = bus.act.reform(move |_: MouseEvent| Action::Layout(LayoutAction::Expand(next)));

    let label = match column {
        Column::Tools => t!("web-workspace-expand"),
        Column::Diagram => t!("web-workspace-expand-diagram"),
    };

    html! {
        <button type="button" class="button icon expand" {onclick} title={label} aria-label={label}
            aria-pressed={is_expanded.to_string()}>
            { icon(if is_expanded { icon::RESTORE } else { icon::MAXIMIZE }) }
        </button>
    }
}
