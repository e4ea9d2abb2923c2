//! The Browser tab's list of requests, and the path of the selected one.

use std::rc::Rc;

use i18n::t;
use protocol::{FollowCommand, Hop, Key, Outcome, Requests, StatusIcon, Trace};
use web_sys::Element;
use yew::prelude::*;

use crate::kit::display::{duration, moment};
use crate::kit::icon::{self, icon};
use crate::kit::object_key::name_of;
use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus};
use crate::platform::dom::found;
use crate::widgets::follow::Follow;

/// Returns whether an object sent a request, or the request came to it.
pub fn involves(trace: &Trace, key: &Key) -> bool {
    trace.from == *key
        || trace.services.contains(key)
        || trace.hops.iter().any(|hop| hop.key.as_ref() == Some(key))
}

/// Renders the counts of all requests, which include those that Pods send by themselves.
pub fn totals(requests: Requests) -> Html {
    html! {
        <p class="quiet request-totals">{ t!("web-traffic-totals", all = requests.all, lost = requests.lost) }</p>
    }
}

/// Properties of [`RequestList`].
#[derive(Clone, PartialEq, Properties)]
pub struct RequestListProps {
    /// The requests, newest first.
    pub traces: Vec<Rc<Trace>>,
    /// The ID of the request whose path is shown.
    pub selected: Option<u32>,
    /// Called with the ID of the request that was clicked.
    pub onselect: Callback<u32>,
}

/// Renders one row for each request.
#[component]
pub fn RequestList(props: &RequestListProps) -> Html {
    let row = |trace: &Rc<Trace>| {
        let id = trace.id;
        let mark = if trace.ok { StatusIcon::Ready } else { StatusIcon::Failed };
        html! {
            <li key={id}>
                <button type="button" aria-pressed={(props.selected == Some(id)).to_string()}
                    onclick={props.onselect.reform(move |_| id)}>
                    <Symbol {mark} />
                    <span class="quiet">{ moment(trace.at) }</span>
                    <span>{ &trace.url }</span>
                    <span class={classes!(if trace.ok { "quiet" } else { "problem" })}>{ &trace.result }</span>
                </button>
            </li>
        }
    };

    html! { <ul class="traces">{ for props.traces.iter().map(row) }</ul> }
}

/// Properties of [`RequestPath`].
#[derive(Clone, PartialEq, Properties)]
pub struct RequestPathProps {
    /// The request.
    pub trace: Rc<Trace>,
    /// Called to return to the page.
    pub onclose: Callback<()>,
}

/// Renders a request's result, its hops and the start of its response.
#[component]
pub fn RequestPath(RequestPathProps { trace, onclose }: &RequestPathProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");

    // The hop that dropped a request is usually its last one, which is out of sight.
    let hops = use_node_ref();

    {
        let hops = hops.clone();
        use_effect_with(trace.id, move |_| {
            if let Some(hops) = hops.cast::<Element>() {
                let dropped = found(".hops > .dropped");
                hops.set_scroll_top(dropped.map_or(0, |hop| hop.offset_top()));
            }
        });
    }

    let summary = t!(
        "web-traffic-summary",
        url = trace.url,
        client = client_name(&trace.from),
        duration = duration(trace.took)
    );

    html! {
        <section class="request-path" aria-label={t!("web-traffic-path")}>
            <header>
                <p>
                    <strong class={classes!((!trace.ok).then_some("problem"))}>{ &trace.result }</strong>
                    <span class="quiet">{ summary }</span>
                </p>
                if !trace.hops.is_empty() {
                    <Follow what={FollowCommand::Request(trace.id)} />
                }
                <button type="button" class="button icon plain" onclick={onclose.reform(|_| ())}
                    aria-label={t!("web-traffic-close")} title={t!("web-traffic-close")}>{ icon(icon::CLOSE) }</button>
            </header>
            <div ref={hops} class="scroll" tabindex="0" role="group" aria-label={t!("web-traffic-hops")}>
                <ol class="hops">{ for trace.hops.iter().map(|hop| hop_row(hop, &bus)) }</ol>
                if !trace.body.is_empty() {
                    <pre>{ &trace.body }</pre>
                }
            </div>
        </section>
    }
}

/// Names the sender of a request: a Pod, a node or a client outside the cluster.
fn client_name(key: &str) -> &str {
    if key.starts_with("client/") { t!("web-traffic-outside") } else { name_of(key) }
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
            let onclick = bus.act.reform(move |_: MouseEvent| Action::Select(Some(key.clone())));
            html! { <button type="button" class="link" {onclick}>{ &hop.place }</button> }
        }
        None => html! { <strong>{ &hop.place }</strong> },
    };

    html! {
        <li class={classes!((hop.outcome == Outcome::Dropped).then_some("dropped"))}>
            <Symbol {mark} />
            <div>
                { place }<span class="quiet">{ format!(" {word}, {}", duration(hop.after)) }</span>
                <p>{ &hop.text }</p>
                if !hop.rules.is_empty() {
                    <details>
                        <summary class="more">{ t!("web-traffic-rules") }</summary>
                        <pre>{ hop.rules.join("\n") }</pre>
                    </details>
                }
            </div>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn request() -> Trace {
        let arrival = Hop {
            after: 0,
            place: "web-1".into(),
            key: Some("pod/default/web-1".into()),
            text: String::new(),
            outcome: Outcome::Passed,
            rules: Vec::new(),
        };
        Trace {
            from: "pod/default/client".into(),
            hops: vec![arrival],
            services: vec!["service/default/web".into()],
            ..Trace::default()
        }
    }

    fn check(key: &str, expected: bool) {
        assert_eq!(involves(&request(), &key.into()), expected, "{key}");
    }

    #[test]
    fn a_request_involves_its_client_its_service_and_the_pod_that_got_it() {
        check("pod/default/client", true);
        check("service/default/web", true);
        check("pod/default/web-1", true);
    }

    #[test]
    fn a_request_involves_no_other_object() {
        check("pod/default/web-2", false);
        check("service/shop/web", false);
    }
}
