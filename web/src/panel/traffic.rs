//! The Traffic tab, which sends an HTTP request and shows each hop that it takes.

use std::collections::VecDeque;
use std::rc::Rc;

use i18n::t;
use protocol::{Command, FollowCommand, Hop, Kind, Outcome, Requests, StatusIcon, Trace};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::board::Board;
use crate::display::{duration, moment};
use crate::field::Field;
use crate::page::{Action, Bus};
use crate::panel::follow::Follow;
use crate::select::Select;
use crate::status_icon::Symbol;

/// The maximum number of senders listed. Use `kubectl exec` to send from any other Pod.
const SENDERS_MAX: usize = 60;

/// Properties of [`Traffic`].
#[derive(Clone, PartialEq, Properties)]
pub struct TrafficProps {
    /// The items of the cluster view.
    pub board: Rc<Board>,
    /// Traced requests, newest first.
    pub traces: Rc<VecDeque<Rc<Trace>>>,
    /// Counts of the requests that Pods have sent since the start.
    pub requests: Requests,
}

/// Renders the request form, the request list and the selected trace.
#[component]
pub fn Traffic(props: &TrafficProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let url = use_node_ref();
    let from = use_state(|| None::<String>);
    let open = use_state(|| None::<u32>);
    let of = |kind: Kind| props.board.items().filter(move |item| item.kind == kind);
    let clients = of(Kind::Client).filter(|item| item.key != "client/kubectl");
    let senders: Vec<_> = clients.chain(of(Kind::Pod)).take(SENDERS_MAX).collect();
    let sender = from
        .as_ref()
        .filter(|key| senders.iter().any(|item| item.key == **key))
        .cloned()
        .or_else(|| senders.first().map(|item| item.key.clone()))
        .unwrap_or_default();
    let send = {
        let (from, url, open) = (sender.clone(), url.clone(), open.setter());
        Callback::from(move |()| {
            if let Some(url) = url.cast::<HtmlInputElement>().map(|input| input.value()) {
                open.set(None);
                bus.send.emit(Command::Request { from: from.clone(), url });
            }
        })
    };
    let onchoose = {
        let from = from.setter();
        Callback::from(move |key: String| from.set(Some(key)))
    };
    let options = senders
        .iter()
        .map(|item| (AttrValue::from(item.key.clone()), AttrValue::from(item.label.clone())));
    let chosen = match *open {
        Some(id) => props.traces.iter().find(|trace| trace.id == id),
        None => props.traces.front(),
    };
    html! {
        <div class="traffic">
            <div class="side">
                <p class="row wrap">
                    <label>{ t!("web-traffic-from") }{ " " }<Select options={options.collect::<Vec<_>>()} value={sender} {onchoose} /></label>
                    <label class="grow">{ t!("web-traffic-to") }{ " " }<Field field={url} value="http://web/" enter={send.clone()} /></label>
                    <button type="button" class="button primary" onclick={move |_: MouseEvent| send.emit(())}>{ t!("web-traffic-send") }</button>
                </p>
                <p class="quiet">{ t!("web-traffic-totals", all = props.requests.all, lost = props.requests.lost) }</p>
                <ul class="traces" aria-label={t!("web-traffic-requests")}>
                    { for props.traces.iter().map(|trace| {
                        let (open, id) = (open.setter(), trace.id);
                        let onclick = Callback::from(move |_: MouseEvent| open.set(Some(id)));
                        let mark = if trace.ok { StatusIcon::Ready } else { StatusIcon::Failed };
                        html! {
                            <li key={id}><button type="button" class="link" {onclick}>
                                <Symbol {mark} />{ format!("{} {} {}", moment(trace.at), trace.url, trace.result) }
                            </button></li>
                        }
                    }) }
                </ul>
            </div>
            <div class="scroll" tabindex="0" role="region" aria-label={t!("web-traffic-path")}>
                { match chosen {
                    Some(trace) => html! { <TraceDetails trace={trace.clone()} /> },
                    None => html! { <p class="quiet">{ t!("web-traffic-empty") }</p> },
                } }
            </div>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct TraceDetailsProps {
    trace: Rc<Trace>,
}

/// Renders a request's result and hops.
#[component]
fn TraceDetails(props: &TraceDetailsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let trace = &props.trace;
    html! {
        <>
            <p>
                <strong>{ &trace.result }</strong>
                <span class="quiet">{ " " }{ t!("web-traffic-took", duration = duration(trace.took)) }</span>
                if !trace.hops.is_empty() {
                    <Follow what={FollowCommand::Request(trace.id)} />
                }
            </p>
            <ol class="hops">{ for trace.hops.iter().map(|hop| hop_row(hop, &bus)) }</ol>
            if !trace.body.is_empty() {
                <pre>{ &trace.body }</pre>
            }
        </>
    }
}

fn hop_row(hop: &Hop, bus: &Bus) -> Html {
    let (mark, word) = match hop.outcome {
        Outcome::Passed => (StatusIcon::Succeeded, t!("web-traffic-passed")),
        Outcome::Chosen => (StatusIcon::Ready, t!("web-traffic-selected")),
        Outcome::Rejected => (StatusIcon::Off, t!("web-traffic-skipped")),
        Outcome::Dropped => (StatusIcon::Failed, t!("web-traffic-dropped")),
    };
    let place = match hop.key.clone() {
        Some(key) => {
            let act = bus.act.clone();
            let onclick =
                Callback::from(move |_: MouseEvent| act.emit(Action::Select(Some(key.clone()))));
            html! { <button type="button" class="link" {onclick}>{ &hop.place }</button> }
        }
        None => html! { <strong>{ &hop.place }</strong> },
    };
    html! {
        <li>
            <Symbol {mark} />
            <div>
                { place }<span class="quiet">{ format!(" {word}, {}", duration(hop.after)) }</span>
                <p>{ &hop.text }</p>
                if !hop.rules.is_empty() {
                    <pre>{ hop.rules.join("\n") }</pre>
                }
            </div>
        </li>
    }
}
