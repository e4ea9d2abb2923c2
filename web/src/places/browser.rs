//! The Browser tab: a page of the simulated cluster as a user would see it, above the requests that
//! were sent. A selected request's path takes the place of the page.

mod requests;

use std::rc::Rc;

use gloo_timers::callback::Interval;
use i18n::t;
use protocol::{
    BrowserCommand, Choice, Command, EXTERNAL_CLIENT, FollowCommand, Key, Requests, TextElement,
    TextNode, Trace, WebPage,
};
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::kit::field::Field;
use crate::kit::object_key::name_of;
use crate::kit::select::Select;
use crate::page::{Action, BrowserState, Bus};
use crate::platform::focus::focus_now;
use crate::widgets::buttons::page_button;
use crate::widgets::follow::Follow;
use requests::{RequestList, RequestPath, involves};

/// The interval of auto-reload, in wall-clock milliseconds.
const RELOAD_MS: u32 = 1_000;
const DEMO_COMMAND: &str = "kubectl apply -f https://orrery.example/orbit-cafe.yaml";
const DEMO_URL: &str = "http://cafe";
/// Takes the focus from a button that the page replaces. The address would open a phone's keyboard.
const RELOAD_BUTTON: &str = ".browser-bar > button";

#[wasm_bindgen]
extern "C" {
    /// Renders HTML in a sandboxed frame. Defined in `web/loader/start.js`, which loads
    /// `web/browser/sandbox.js` on first use. `navigate` gets the target of a clicked link.
    #[wasm_bindgen(js_name = orreryRenderPage)]
    fn render_page(frame: &Element, html: &str, css: &str, navigate: &JsValue);
}

/// Properties of [`Browser`].
#[derive(Clone, PartialEq, Properties)]
pub struct BrowserProps {
    /// The tab's state.
    pub state: Rc<BrowserState>,
    /// Whether the tab is visible. A hidden tab doesn't reload.
    pub open: bool,
    /// The address that the current lesson step asks for.
    pub lesson_url: Option<AttrValue>,
    /// The requests from this tab and from the terminal, newest first.
    pub traces: Vec<Rc<Trace>>,
    /// The counts of all requests.
    pub requests: Requests,
    /// The selected Service or Pod, to which the list can be limited.
    pub subject: Option<Key>,
    /// The address of the selected object.
    pub subject_url: Option<AttrValue>,
}

/// What the user has chosen to see above the list.
#[derive(Clone, Copy, PartialEq)]
enum UpperPane {
    /// The page, or without one, the path of the newest request.
    Default,
    Page,
    /// The path of the request with this ID.
    Request(u32),
}

/// Returns the first address that a step's text names on its own, outside of a command.
pub fn url_in(text: &[TextNode]) -> Option<AttrValue> {
    let paragraphs = text.iter().filter_map(|block| match block {
        TextNode::Element(TextElement::Paragraph, spans) => Some(spans),
        _ => None,
    });
    paragraphs.flatten().find_map(|span| match span {
        TextNode::Code(code) if code.starts_with("http://") => Some(code.clone().into()),
        _ => None,
    })
}

/// Renders the tab. Fills its container.
#[component]
pub fn Browser(props: &BrowserProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let page = props.state.page.as_ref();

    // The newer of a selection and an opened address decides whether the list is limited.
    let shown = use_state_eq(|| UpperPane::Default);
    let is_limited = use_state_eq(|| true);

    {
        let shown = shown.setter();
        let is_limited = is_limited.setter();
        use_effect_with(page.map(|page| page.navigations), move |_| {
            shown.set(UpperPane::Default);
            is_limited.set(false);
        });
    }

    {
        let is_limited = is_limited.setter();
        use_effect_with(props.subject.clone(), move |_| is_limited.set(true));
    }

    let limit = if *is_limited { props.subject.as_ref() } else { None };
    let listed = props.traces.iter().filter(|trace| limit.is_none_or(|key| involves(trace, key)));
    let traces: Vec<_> = listed.cloned().collect();
    let selected = match *shown {
        UpperPane::Request(id) => traces.iter().find(|trace| trace.id == id).cloned(),
        UpperPane::Default if page.is_none() => traces.first().cloned(),
        UpperPane::Default | UpperPane::Page => None,
    };
    let selected_id = selected.as_ref().map(|trace| trace.id);

    let show = Callback::from(move |next: UpperPane| shown.set(next));
    let onselect = show.reform(move |id| {
        // A click on the selected request returns to the page.
        if Some(id) == selected_id { UpperPane::Page } else { UpperPane::Request(id) }
    });
    let onclose = show.reform(|()| {
        focus_now(".traces [aria-pressed=true]");
        UpperPane::Page
    });
    let checked = *is_limited;
    let onchange = move |_: Event| is_limited.set(!checked);

    html! {
        <div class="browser">
            <AddressBar state={props.state.clone()} open={props.open} />
            if let Some(trace) = selected {
                <RequestPath {trace} {onclose} />
            } else if let Some(page) = page {
                { content(page, &bus) }
                { status_line(page, &bus) }
            } else {
                { empty(props, &bus) }
            }
            <section class="requests" aria-label={t!("web-traffic-requests")}>
                <header>
                    <h2>{ t!("web-traffic-requests") }</h2>
                    if let Some(key) = &props.subject {
                        <label class="check">
                            <input type="checkbox" {checked} {onchange} /><span>{ t!("web-traffic-only", name = name_of(key)) }</span>
                        </label>
                    }
                    { requests::totals(props.requests) }
                </header>
                if traces.is_empty() {
                    <p class="quiet traces">{ t!("web-traffic-empty") }</p>
                } else {
                    <RequestList {traces} selected={selected_id} {onselect} />
                }
                if page.is_some() {
                    <p class="quiet request-note">{ t!("web-traffic-dry-runs") }</p>
                }
            </section>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct AddressBarProps {
    state: Rc<BrowserState>,
    open: bool,
}

/// Renders the address bar, and reloads the page while Auto-reload is on.
#[component]
fn AddressBar(props: &AddressBarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let address = use_node_ref();
    let reloads = use_state(|| true);
    let page = props.state.page.as_ref();

    let is_empty = page.is_none();
    let send = bus.send.clone();
    use_effect_with((props.open, *reloads, is_empty), move |&(is_open, reloads, is_empty)| {
        let refresh = move || send.emit(Command::Browser(BrowserCommand::Refresh));
        if is_open && is_empty {
            refresh();
        }
        let timer = (is_open && (reloads || is_empty)).then(|| Interval::new(RELOAD_MS, refresh));
        move || drop(timer)
    });

    {
        // A typed address can redirect to the page that is already open, which leaves the URL as it was.
        let address = address.clone();
        use_effect_with(page.map(|page| (page.navigations, page.url.clone())), move |opened| {
            if let (Some(input), Some((_, url))) = (address.cast::<HtmlInputElement>(), opened) {
                input.set_value(url);
            }
        });
    }

    let enter = {
        let address = address.clone();
        bus.callback(move |bus, ()| {
            if let Some(input) = address.cast::<HtmlInputElement>() {
                bus.browse(&input.value());
            }
        })
    };
    let onchange = {
        let reloads = reloads.clone();
        Callback::from(move |_: Event| reloads.set(!*reloads))
    };

    html! {
        <div class="browser-bar">
            <button type="button" class="button icon plain" onclick={enter.reform(|_| ())}
                aria-label={t!("browser-reload")} title={t!("browser-reload")}>
                <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path d="M13.5 8a5.500 5.500 0 1 1-2-4.200M12.500 1.500v3h-3" /></svg>
            </button>
            <div class="browser-address">
                <Field field={address} label={t!("browser-address")} {enter}
                    value={page.map_or("http://", |page| &page.url).to_owned()} />
                <ClientSelect state={props.state.clone()} />
            </div>
            <label class="browser-switch">
                <input type="checkbox" role="switch" checked={*reloads} {onchange} />{ t!("browser-auto-reload") }
            </label>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ClientSelectProps {
    state: Rc<BrowserState>,
}

/// Renders the list of clients. The automatic choice shows which client it used.
#[component]
fn ClientSelect(props: &ClientSelectProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let chosen = use_state(AttrValue::default);
    let page = props.state.page.as_ref();

    {
        // The worker forgets the choice when it boots another cluster, which also clears the page.
        let chosen = chosen.setter();
        use_effect_with(page.is_none(), move |is_empty| {
            if *is_empty {
                chosen.set(AttrValue::default());
            }
        });
    }

    let automatic = match page.filter(|page| chosen.is_empty() && !page.client.is_empty()) {
        Some(page) => t!("browser-client-chosen", client = page.client).into(),
        None => t!("browser-client-automatic").into(),
    };
    let mut options: Vec<(AttrValue, AttrValue)> =
        vec![("".into(), automatic), (EXTERNAL_CLIENT.into(), t!("browser-client-outside").into())];
    for Choice { key, label } in page.iter().flat_map(|page| &page.clients) {
        options.push((key.clone().into(), label.clone().into()));
    }

    let value = (*chosen).clone();
    let url = page.map(|page| page.url.clone());
    let onchoose = Callback::from(move |key: String| {
        chosen.set(key.clone().into());
        bus.send.emit(Command::Browser(BrowserCommand::Client(key)));
        // That reloads with a dry run, whose path the list wouldn't have.
        if let Some(url) = &url {
            bus.browse(url);
        }
    });
    html! { <Select label={t!("browser-client")} {options} {value} {onchoose} /> }
}

/// Renders a button that calls `act`.
fn button(class: &'static str, label: String, bus: &Bus, act: impl Fn(&Bus) + 'static) -> Html {
    let bus = bus.clone();
    html! { <button type="button" {class} onclick={move |_: MouseEvent| act(&bus)}>{ label }</button> }
}

/// Renders a button that selects an object.
fn inspect(class: &'static str, label: &str, key: &str, bus: &Bus) -> Html {
    page_button(class, label, Action::Select(Some(key.into())), bus)
}

fn empty(props: &BrowserProps, bus: &Bus) -> Html {
    let urls = [&props.lesson_url, &props.subject_url, &props.state.suggested_url];
    let offer = urls.into_iter().find_map(Option::clone).map(|url| {
        let label = t!("browser-open", url = url.as_str());
        let load = move |bus: &Bus| {
            bus.browse(&url);
            focus_now(RELOAD_BUTTON);
        };
        button("button primary", label, bus, load)
    });

    let demo = |bus: &Bus| {
        bus.run.emit(DEMO_COMMAND.into());
        bus.perform(&protocol::UserAction::Open(DEMO_URL.into()));
        focus_now(RELOAD_BUTTON);
    };

    html! {
        <div class="browser-message">
            <p>{ t!("browser-empty") }</p>
            <p>
                { offer }
                if props.lesson_url.is_none() {
                    { button("button", t!("browser-demo").into(), bus, demo) }
                }
            </p>
        </div>
    }
}

/// Renders the response with any cause below it, or the error page if there is no response.
fn content(page: &WebPage, bus: &Bus) -> Html {
    let about = page.about.as_ref().map(|about| inspect("button", &about.label, &about.key, bus));
    let Some(body) = &page.body else {
        return html! {
            <div class="browser-message">
                <h2>{ &page.status }</h2>
                <p>{ &page.cause }</p>
                <p>{ about }</p>
            </div>
        };
    };

    html! {
        <>
            if page.is_html {
                <Sandbox html={body.clone()} css={page.styles.clone()} />
            } else {
                <pre class="browser-text" tabindex="0" role="region" aria-label={t!("browser-page")}>{ body }</pre>
            }
            if !page.cause.is_empty() {
                <div class="browser-cause" tabindex="0" role="note"><p>{ &page.cause }</p>{ about }</div>
            }
        </>
    }
}

fn status_line(page: &WebPage, bus: &Bus) -> Html {
    html! {
        <div class="browser-status">
            <b class={if page.ok { "ok" } else { "bad" }} role="status">{ &page.status }</b>
            if let Some(pod) = &page.pod {
                <span>{ t!("browser-from") }</span>
                { inspect("browser-pod", name_of(pod), pod, bus) }
            }
            <span class="browser-detail">{ &page.detail }</span>
            if let Some(id) = page.request {
                <Follow what={FollowCommand::Request(id)} />
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SandboxProps {
    html: AttrValue,
    css: AttrValue,
}

/// Renders an HTML response in a frame that can't run scripts or send requests.
#[component]
fn Sandbox(props: &SandboxProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let frame = use_node_ref();
    let navigate =
        use_memo((), |()| Closure::<dyn Fn(String)>::new(move |url: String| bus.browse(&url)));

    {
        let frame = frame.clone();
        use_effect_with(props.clone(), move |SandboxProps { html, css }| {
            if let Some(frame) = frame.cast::<Element>() {
                render_page(&frame, html, css, (*navigate).as_ref());
            }
        });
    }
    html! { <iframe ref={frame} class="browser-page" sandbox="allow-same-origin" title={t!("browser-page")} /> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_suggests_the_address_that_it_names() {
        let code = |text: &str| TextNode::Code(text.into());
        let text = [TextNode::Element(
            TextElement::Paragraph,
            vec![code("curl http://web"), code("http://cafe")],
        )];
        assert_eq!(url_in(&text).as_deref(), Some("http://cafe"));
    }
}
