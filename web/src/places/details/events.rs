//! The list of events, newest first: the cluster's, or those of the selected object.
//!
//! It follows the timeline, and shows events after the displayed time in gray.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, EventRow, Inspection, Key, LogLine, Micros, TimeCommand, object_of};
use yew::prelude::*;

use super::sections::Section;
use crate::kit::display::moment;
use crate::kit::roving_tabindex::move_focus;
use crate::kit::select::Select;
use crate::page::{Action, Bus, DetailsAction, Filter, Page};
use crate::platform::focus::{DETAILS, focus};
use crate::widgets::program_output::program_output;

/// The most lines of the log up to the displayed time.
const PAST_MAX: usize = 150;
/// The most lines of the log after it.
const LATER_MAX: usize = 50;

/// The part of the run's log that the list shows.
#[derive(Clone, PartialEq)]
pub struct Log {
    /// The lines, oldest first.
    lines: Vec<Rc<LogLine>>,
    /// The number of lines up to the displayed time.
    past_count: usize,
    filter: Filter,
}

impl Log {
    /// Collects the lines about the selected object, or else those that pass the filter.
    pub fn of(page: &Page) -> Log {
        let time = &page.run.time;
        let branch = time.look().map_or(time.track.running_branch, |look| look.branch);
        let is_listed = |line: &&Rc<LogLine>| match page.run.details.selected.as_deref() {
            // The log's warnings repeat the object's Events.
            Some(key) => !line.warning && line.about.as_deref() == Some(object_of(key)),
            None => page.filter.matches(line, None),
        };
        let all: Vec<&Rc<LogLine>> = time.track.lines(branch).filter(is_listed).collect();

        let now = all.partition_point(|line| line.at <= time.at);
        let start = now.saturating_sub(PAST_MAX);
        let end = (now + LATER_MAX).min(all.len());
        let lines = all[start..end].iter().map(|line| Rc::clone(line)).collect();
        Log { lines, past_count: now - start, filter: page.filter }
    }
}

/// A line of the log, or an Event of the selected object.
struct ListedEvent<'a> {
    at: Micros,
    text: &'a str,
    is_warning: bool,
    is_later: bool,
    /// The object that a click selects.
    about: Option<&'a Key>,
    event: Option<&'a EventRow>,
}

/// Properties of [`Events`].
#[derive(Clone, PartialEq, Properties)]
pub struct EventsProps {
    /// The lines of the run's log.
    pub log: Log,
    /// The selected object.
    pub inspection: Option<Rc<Inspection>>,
}

/// Renders the filter and the list.
#[component]
pub fn Events(props: &EventsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let rows = rows(&props.log, props.inspection.as_deref());
    let tab_stop = rows.iter().position(|row| !row.is_later).unwrap_or(0);

    let controls = match props.inspection {
        Some(_) => timeline_checkbox(props.log.filter, &bus),
        None => filter_menu(props.log.filter, &bus),
    };

    html! {
        <div class="events">
            { Section::Events.heading(controls) }
            if rows.is_empty() {
                <p class="quiet">{ t!("web-events-none") }</p>
            } else {
                <ol aria-label={t!("web-events-list")} onkeydown={move_focus}>
                    { for rows.iter().enumerate().map(|(index, row)| render(row, index == tab_stop, &bus)) }
                </ol>
            }
        </div>
    }
}

/// Merges the log with the Events of the selected object, newest first.
fn rows<'a>(log: &'a Log, inspection: Option<&'a Inspection>) -> Vec<ListedEvent<'a>> {
    let mut rows = Vec::new();
    for (index, line) in log.lines.iter().enumerate().rev() {
        rows.push(ListedEvent {
            at: line.at,
            text: &line.text,
            is_warning: line.warning,
            is_later: index >= log.past_count,
            about: if inspection.is_none() { line.about.as_ref() } else { None },
            event: None,
        });
    }

    for event in inspection.iter().flat_map(|inspection| &inspection.events) {
        let row = ListedEvent {
            at: event.at,
            text: &event.message,
            is_warning: event.warning,
            is_later: false,
            about: None,
            event: Some(event),
        };
        rows.insert(rows.partition_point(|other| other.at >= event.at), row);
    }
    rows
}

/// Renders a row as a button that goes to its time.
fn render(row: &ListedEvent<'_>, is_tab_stop: bool, bus: &Bus) -> Html {
    let bus = bus.clone();
    let at = row.at;
    let about = row.about.cloned();
    let onclick = move |_| {
        bus.send.emit(Command::Time(TimeCommand::Go { branch: None, at }));
        if let Some(key) = about.clone() {
            bus.act.emit(Action::Details(DetailsAction::Open(key)));
            focus(DETAILS);
        }
    };

    html! {
        <li class={classes!(row.is_later.then_some("later"), row.is_warning.then_some("warning"))}>
            <button type="button" class="link" title={t!("web-details-go-to-time")} {onclick} tabindex={if is_tab_stop { "0" } else { "-1" }}>
                <b class="when">{ moment(row.at) }</b>
                <span>
                    if let Some(event) = row.event {
                        <strong>{ &event.reason }</strong>{ " " }{ program_output(row.text) }{ " " }
                        <small>
                            { &event.from }
                            if event.count > 1 {
                                { " · " }{ t!("web-events-count", count = event.count) }
                            }
                        </small>
                    } else {
                        { row.text }
                    }
                </span>
            </button>
        </li>
    }
}

/// Renders the menu that filters the cluster's events and the timeline.
fn filter_menu(chosen: Filter, bus: &Bus) -> Html {
    let value_of = |filter: Filter| AttrValue::from((filter as usize).to_string());
    let options = Filter::CHOICES.map(|(filter, label)| (value_of(filter), label.text().into()));

    let act = bus.act.clone();
    let onchoose = Callback::from(move |value: String| {
        if let Some((filter, _)) =
            Filter::CHOICES.iter().find(|(filter, _)| value_of(*filter) == value)
        {
            act.emit(Action::Filter(*filter));
        }
    });

    html! {
        <>
            <span class="note quiet">{ t!("web-events-filter-note") }</span>
            <Select label={t!("web-events-filter")} options={options.to_vec()} value={value_of(chosen)} {onchoose} />
        </>
    }
}

/// Renders the checkbox that limits the timeline to the selected object.
fn timeline_checkbox(filter: Filter, bus: &Bus) -> Html {
    let checked = filter == Filter::Selected;
    let next = if checked { Filter::Everything } else { Filter::Selected };

    html! {
        <label class="check note quiet">
            <input type="checkbox" {checked} onchange={bus.act.reform(move |_| Action::Filter(next))} />
            { t!("web-events-selected") }
        </label>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const POD: &str = "pod/default/web";

    /// Checks the rows at the second 2, newest first. A later row is in parentheses.
    fn check(selected: Option<&str>, filter: Filter, want: &str) {
        let mut page = Page { filter, ..Page::default() };
        page.run.time.at = 2;
        page.run.details.selected = selected.map(Key::from);
        for (at, text, about, warning) in [
            (0, "joined", "node/node-1", false),
            (1, "created", POD, false),
            (2, "failed", POD, true),
            (3, "ready", POD, false),
        ] {
            let line = LogLine { at, text: text.into(), about: Some(about.into()), warning };
            Rc::make_mut(&mut page.run.time.track).add_event(&line);
        }

        let log = Log::of(&page);
        let text = |row: &ListedEvent<'_>| {
            if row.is_later { format!("({})", row.text) } else { row.text.into() }
        };
        assert_eq!(rows(&log, None).iter().map(text).collect::<Vec<_>>().join(" "), want);
    }

    #[test]
    fn the_filter_chooses_among_the_events_of_the_cluster() {
        check(None, Filter::Everything, "(ready) failed created joined");
        check(None, Filter::Warnings, "failed");
    }

    #[test]
    fn a_selection_has_its_own_changes_and_leaves_warnings_to_its_events() {
        check(Some("pod/default/web#nginx"), Filter::Nodes, "(ready) created");
    }
}
