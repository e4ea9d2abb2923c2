//! What two futures add to diagrams side by side: a switch for the change, and the requests.

mod tally;

use i18n::t;
use protocol::{Command, DecisionCommand, Futures, FuturesCommand, TimeCommand};
use yew::prelude::*;

use super::compare::SideContent;
use crate::kit::display::minutes;
use crate::page::Bus;
use crate::widgets::buttons::on_futures_click;
use tally::{ChartScale, Tally};

/// Returns the sentence that says what the sides differ in, or how to make them differ.
pub fn sentence(futures: &Futures) -> String {
    match &futures.change {
        // The titles of a scene name its change.
        _ if futures.is_scripted => t!("futures-switch-note", time = minutes(futures.forked)),
        Some(change) => t!("futures-change", change),
        None => t!("futures-prompt", time = minutes(futures.forked)),
    }
}

/// Describes the future at position `index`.
pub(super) fn side(futures: &Futures, index: usize, bus: &Bus) -> SideContent {
    let side = &futures.sides[index];
    let place = if index == 0 { t!("futures-first") } else { t!("futures-second") };
    let controls = html! {
        <>
            if side.own_actions > 0 {
                <p>{ t!("futures-own-actions", count = side.own_actions) }</p>
            }
            <button type="button" class="future-switch" role="switch" aria-checked={side.is_on.to_string()} disabled={futures.change.is_none()}
                aria-label={t!("futures-switch", place)} title={t!("futures-switch-hint")}
                onclick={on_futures_click(bus, FuturesCommand::Toggle(index))}>
                <svg viewBox="0 0 24 24" aria-hidden="true">
                    <path d={if side.is_on { "m7 12.5 3.5 3.5 6.5-8" } else { "M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8" }} />
                </svg>
                { if side.is_on { t!("futures-on") } else { t!("futures-off") } }
            </button>
        </>
    };

    SideContent {
        is_own: index == futures.own_side,
        is_future: true,
        // A scene has made its change, but the user may need any handle for theirs.
        is_brief: futures.is_scripted,
        is_replaying: side.is_replaying,
        label: place,
        title: side.title.clone().into(),
        controls,
        footer: html! { <Tally requests={side.requests} seconds={side.seconds.clone()} scale={ChartScale::of(futures)} /> },
    }
}

/// Returns a bus that tells the worker which side a handle's command or fault comes from.
pub(super) fn bus_of_side(bus: &Bus, index: usize, is_own: bool) -> Bus {
    let announce =
        bus.send.reform(move |()| Command::Time(TimeCommand::Futures(FuturesCommand::Use(index))));

    let run = {
        let announce = announce.clone();
        bus.run.reform(move |line| {
            announce.emit(());
            line
        })
    };

    let send = bus.send.clone();
    let send = Callback::from(move |command| match command {
        // A slider's preview would appear on the other side.
        Command::Decision(DecisionCommand::Preview(_)) if !is_own => {}
        Command::Fault(_) => {
            announce.emit(());
            send.emit(command);
        }
        _ => send.emit(command),
    });
    Bus { run, send, ..bus.clone() }
}
