//! The event log. It follows the timeline, and shows events after the current time in gray.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Key, LogLine, Micros, TimeCommand};
use web_sys::Element;
use yew::prelude::*;

use crate::display::moment;
use crate::page::{Action, Bus};
use crate::roving_tabindex::move_focus;
use crate::select::Select;
use crate::track::{Filter, Track};

/// How many rows are rendered before the current time. `AFTER` is the number after it.
const BEFORE: usize = 150;
const AFTER: usize = 50;

/// Properties of [`Events`].
#[derive(Clone, PartialEq, Properties)]
pub struct EventsProps {
    /// The run's branches and their events.
    pub track: Rc<Track>,
    /// The branch being viewed, or `None` for the running branch.
    pub branch: Option<u32>,
    /// The simulated time being shown.
    pub at: Micros,
    /// Which events to list.
    pub filter: Filter,
    /// The selected object.
    pub selected: Option<Key>,
    /// Whether the tab is visible.
    pub open: bool,
}

/// Renders the filter and the event list.
#[component]
pub fn Events(props: &EventsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    if !props.open {
        return Html::default();
    }
    let (track, selected) = (&props.track, props.selected.as_deref());
    let all = track.lines(props.branch.unwrap_or(track.runs));
    let all: Vec<&Rc<LogLine>> = all.filter(|line| props.filter.takes(line, selected)).collect();
    let here = all.partition_point(|line| line.at <= props.at);
    let from = here.saturating_sub(BEFORE);
    let rows = all[from..(here + AFTER).min(all.len())].iter().map(|line| (*line).clone());
    let onchoose = {
        let act = bus.act.clone();
        Callback::from(move |index: String| {
            if let Some((filter, _)) =
                index.parse().ok().and_then(|index: usize| Filter::ALL.get(index))
            {
                act.emit(Action::Filter(*filter));
            }
        })
    };
    let options = Filter::ALL.map(|(filter, label)| {
        (AttrValue::from((filter as usize).to_string()), AttrValue::from(label.text()))
    });
    html! {
        <div class="happened">
            <p><label>{ t!("web-events-show") }{ " " }<Select options={options.to_vec()} value={(props.filter as usize).to_string()} {onchoose} /></label>
                <span class="quiet">{ " " }{ t!("web-events-filter-note") }</span></p>
            <Rows rows={rows.collect::<Vec<_>>()} here={here - from} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct RowsProps {
    rows: Vec<Rc<LogLine>>,
    /// The number of rows at or before the current time.
    here: usize,
}

/// Renders the rows, and scrolls to the last one at or before the current time.
#[component]
fn Rows(props: &RowsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let list = use_node_ref();
    {
        let list = list.clone();
        use_effect_with(props.clone(), move |props| {
            let row = list.cast::<Element>().and_then(|list| {
                let row = list.children().item(props.here.checked_sub(1)? as u32)?;
                Some((list, row))
            });
            if let Some((list, row)) = row {
                let (list_box, row_box) =
                    (list.get_bounding_client_rect(), row.get_bounding_client_rect());
                let below = row_box.bottom() - list_box.bottom();
                list.set_scroll_top(list.scroll_top() + below as i32);
            }
        });
    }
    let row = |(i, line): (usize, &Rc<LogLine>)| {
        let (bus, line_) = (bus.clone(), line.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            bus.send.emit(Command::Time(TimeCommand::Go { branch: None, at: line_.at }));
            bus.act.emit(Action::Select(line_.about.clone()));
        });
        let later = (i >= props.here).then_some("later");
        html! {
            <li class={classes!(later, line.warning.then_some("warning"))}>
                <button type="button" class="link" {onclick} tabindex={if i + 1 == props.here { "0" } else { "-1" }}>
                    <b class="when">{ moment(line.at) }</b>{ &line.text }
                </button>
            </li>
        }
    };
    html! {
        <ol class="scroll" ref={list} aria-label={t!("web-events-list")} onkeydown={Callback::from(move_focus)}>
            { for props.rows.iter().enumerate().map(row) }
        </ol>
    }
}
