//! The right panel. Its tabs are the cluster's problems, the run's history and the inspector: an
//! explanation of the selected object's status, and its summary, YAML, events and logs.

mod undrawn;
mod welcome;
mod why;

use std::rc::Rc;

use i18n::t;
use protocol::{Fact, Inspection, Item, Key, Kind, State, StatusIcon, Value, Written};
use yew::prelude::*;

use crate::about;
use crate::canvas::focus;
use crate::deferred;
use crate::display::{KindName, moment};
use crate::icon::{self, icon};
use crate::page::{Action, Bus, Diagnosis, Intent, SideAction, SideState, StageAction};
use crate::panel::faults;
use crate::panel::problems::Problems;
use crate::panel::terminal::program_output;
use crate::roving_tabindex::move_focus;
use crate::status_icon::Symbol;

pub use welcome::{GuideState, Intro, ReplayButton, Welcome};
pub use why::Run;

/// The maximum number of action buttons in the footer. Other destructive actions are in the fault
/// menu.
const ACTIONS_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tab {
    Why,
    Summary,
    Yaml,
    Events,
    Log,
}

/// Properties of [`Inspector`].
#[derive(Clone, PartialEq, Properties)]
pub struct InspectorProps {
    /// The selected object.
    pub selected: Option<Key>,
    /// The selected object's diagram item.
    pub item: Option<Rc<Item>>,
    /// The worker's details for the selected object.
    pub inspection: Option<Rc<Inspection>>,
    /// The origin of the value that the user clicked.
    pub written: Option<Rc<Written>>,
    /// Whether another diagram shows the selected object better.
    pub closer: bool,
    /// Whether a click on the selected component opens its diagram.
    pub can_open: bool,
    /// The state of the welcome panel.
    pub intro: Intro,
    /// The open tab and the cluster's problems.
    pub side: SideState,
    /// Whether problems and explanations may be shown.
    pub diagnosis: Diagnosis,
    /// The simulated time being shown, in seconds.
    pub now_s: u64,
}

/// Renders the right panel. With nothing selected, the inspector shows the welcome panel.
#[component]
pub fn Inspector(props: &InspectorProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let (side, diagnosis, can_open) = (&props.side, props.diagnosis, props.can_open);
    let lists_problems = props.selected.is_none() && !props.intro.is_in_progress();
    let body = match (&props.inspection, &props.item, &props.selected) {
        _ if lists_problems => deferred::panel(
            || html! { <Problems list={side.problems.clone()} {diagnosis} now_s={props.now_s} /> },
        ),
        (Some(inspection), ..) => deferred::panel(|| {
            html! { <ObjectDetails inspection={inspection.clone()} written={props.written.clone()} closer={props.closer}
            {diagnosis} request={side.request} /> }
        }),
        (None, Some(item), _) => {
            deferred::panel(|| html! { <ComponentDetails item={item.clone()} {can_open} /> })
        }
        (None, None, Some(key)) => match undrawn::component(key, &side.problems.problems) {
            Some(item) => {
                deferred::panel(|| html! { <ComponentDetails item={Rc::new(item)} {can_open} /> })
            }
            None => {
                heading(undrawn::kind_word(key), key.rsplit('/').next().unwrap_or_default(), None)
            }
        },
        (None, None, None) => {
            html! { <Welcome intro={props.intro.clone()} now_s={props.now_s} /> }
        }
    };
    let close = bus.act.reform(|_: MouseEvent| {
        focus(crate::canvas::DIAGRAM);
        Action::Side(SideAction::Close)
    });

    html! {
        <aside class="inspector" id="inspector" aria-label={t!("web-details")} tabindex="-1">
            <button type="button" class="button icon close-side" onclick={close} aria-label={t!("web-inspector-close")}
                title={t!("web-inspector-close")}>{ icon(icon::CLOSE) }</button>
            { body }
        </aside>
    }
}

/// Renders the heading: the kind, the name with its generated suffix dimmed, and the status.
fn heading(place: &str, title: &str, state: Option<&State>) -> Html {
    let (name, id) = title.split_once(" ·").map_or((title, None), |(name, id)| (name, Some(id)));
    html! {
        <div class="subject">
            <p class="note quiet">{ place }</p>
            <h2 title={title.to_owned()}>{ name }{ id.map(|id| html! { <span>{ format!(" ·{id}") }</span> }).unwrap_or_default() }</h2>
            if let Some(state) = state.filter(|state| !state.word.is_empty()) {
                <p class="state">
                    <Symbol mark={state.mark} /><strong>{ &state.word }</strong><span class="quiet">{ &state.note }</span>
                </p>
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ComponentDetailsProps {
    item: Rc<Item>,
    can_open: bool,
}

/// Describes a Kubernetes component, which has no API object: what it does, and what happens while
/// it's down.
#[component]
fn ComponentDetails(props: &ComponentDetailsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let item = &props.item;
    // A load balancer has the cloud provider's shape, but that description doesn't apply to it.
    let name = KindName::of(item);
    let kind = if name == KindName::of_kind(item.kind) { item.kind } else { Kind::Object };
    let (does, without) = (about::description(kind), about::outage_effect(kind));
    let off = item.state.mark == StatusIcon::Off;
    let actions = faults::of(item);
    let place = if without.is_empty() { name.singular } else { t!("web-inspector-component") };

    let key = item.key.clone();
    let open = bus.act.reform(move |_| Action::Stage(StageAction::Click(key.clone())));

    html! {
        <>
            { heading(place, &item.label, Some(&item.state)) }
            if props.can_open {
                <button type="button" class="button closer" onclick={open}>{ t!("web-inspector-open-diagram") }</button>
            }
            <div class="body" tabindex="0" role="region" aria-label={t!("web-details")}>
                <p class="lead">{ if off { without } else { does } }</p>
                if off {
                    <p>{ does }</p>
                }
                <dl class="facts">{ for item.facts.iter().map(|fact| row(fact, &bus)) }</dl>
            </div>
            { footer(&actions, &bus) }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ObjectDetailsProps {
    inspection: Rc<Inspection>,
    closer: bool,
    written: Option<Rc<Written>>,
    diagnosis: Diagnosis,
    request: Option<(u32, Intent)>,
}

/// Renders the tabs and actions for an API object.
#[component]
fn ObjectDetails(props: &ObjectDetailsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let usual = if props.diagnosis == Diagnosis::Shown { Tab::Why } else { Tab::Summary };
    let tab = use_state_eq(|| usual);
    let setter = tab.setter();
    use_effect_with(props.request, move |request| match request {
        Some((_, Intent::Why)) => setter.set(Tab::Why),
        Some((_, Intent::Events)) => setter.set(Tab::Events),
        _ => {}
    });
    let inspection = &props.inspection;

    // Each answer counts, even if it equals the previous one.
    use_effect_with(props.written.as_ref().map(Rc::as_ptr), |_| why::reveal_written());

    let revealed = use_state_eq(|| None::<Key>);
    let set_revealed = revealed.setter();
    use_effect_with(inspection.key.clone(), move |_| set_revealed.set(None));

    let mut tabs = vec![(Tab::Why, t!("web-inspector-why").to_owned())];
    if !inspection.summary.is_empty() {
        tabs.push((Tab::Summary, t!("web-inspector-summary").into()));
    }
    if !inspection.yaml.is_empty() {
        tabs.push((Tab::Yaml, "YAML".into()));
    }
    if !inspection.events.is_empty() || matches!(props.request, Some((_, Intent::Events))) {
        tabs.push((Tab::Events, t!("web-inspector-events", count = inspection.events.len())));
    }
    if !inspection.logs.is_empty() {
        tabs.push((Tab::Log, t!("web-inspector-logs").into()));
    }
    let open = if tabs.iter().any(|(has, _)| *has == *tab) { *tab } else { Tab::Why };
    let part = match open {
        Tab::Why if props.diagnosis.is_off() => html! { props.diagnosis.off_text() },
        Tab::Why => why::why(inspection, props.written.as_deref(), &bus),
        Tab::Summary => summary(inspection, &bus),
        Tab::Yaml => yaml(inspection, &revealed, &bus),
        Tab::Events if inspection.events.is_empty() => html! { t!("web-problems-no-events") },
        Tab::Events => events(inspection),
        Tab::Log => html! {
            { for inspection.logs.iter().map(|log| html! {
                <section><h3>{ &log.container }</h3><pre class="said">{ program_output(&log.text) }</pre></section>
            }) }
        },
    };
    let gone = State {
        mark: StatusIcon::Off,
        word: t!("web-inspector-deleted").into(),
        note: String::new(),
    };
    let state = if inspection.gone { &gone } else { &inspection.state };
    html! {
        <>
            { heading(&inspection.place, &inspection.title, Some(state)) }
            if props.closer && !inspection.gone {
                <button type="button" class="button closer" onclick={bus.act.reform(|_| Action::Stage(StageAction::OpenDiagram))}>{ t!("web-inspector-open-diagram") }</button>
            }
            <div class="tabs" role="group" aria-label={t!("web-inspector-tabs")}>
                { for tabs.into_iter().map(|(of, words)| {
                    let setter = tab.setter();
                    let onclick = Callback::from(move |_: MouseEvent| setter.set(of));
                    html! {
                        <button type="button" class={classes!("tab", (of == open).then_some("open"))} {onclick}
                            aria-pressed={(of == open).to_string()}>{ words }</button>
                    }
                }) }
            </div>
            <div class="body" tabindex="0" role="region" aria-label={t!("web-details")}>
                { props.written.as_ref().map(|written| why::written(written, &bus)).unwrap_or_default() }
                if inspection.gone && open != Tab::Why {
                    <p class="quiet">{ t!("web-inspector-last-known") }</p>
                }
                { part }
                if matches!(open, Tab::Why | Tab::Summary) {
                    { super::assumptions::details(inspection, &bus) }
                }
            </div>
            if !inspection.gone {
                { footer(&inspection.actions, &bus) }
            }
        </>
    }
}

/// Renders the main actions: harmless ones first, the most destructive one last.
fn footer(actions: &[protocol::Action], bus: &Bus) -> Html {
    let harmless = actions.iter().filter(|action| action.expect.is_empty()).take(ACTIONS_MAX - 1);
    let mut shown: Vec<&protocol::Action> = harmless.collect();
    let harms: Vec<&protocol::Action> =
        actions.iter().filter(|action| !action.expect.is_empty()).collect();
    if let Some((last, others)) = harms.split_last() {
        // Actions with long labels appear only in the fault menu.
        let short = others.iter().copied().filter(|action| action.label.len() <= 12);
        shown.extend(short.take(ACTIONS_MAX - 1 - shown.len().min(ACTIONS_MAX - 1)));
        shown.push(last);
    }
    if shown.is_empty() {
        return Html::default();
    }
    html! { <div class="actions">{ for shown.into_iter().enumerate().map(|(at, action)| button(action, at == 0, bus)) }</div> }
}

/// Renders an action's button. A harmless action in `first` position is the primary button.
pub fn button(action: &protocol::Action, first: bool, bus: &Bus) -> Html {
    let harm = !action.expect.is_empty();
    let class = classes!("button", (first && !harm).then_some("primary"), harm.then_some("harm"));
    let title = match &action.deed {
        protocol::UserAction::Run(line) | protocol::UserAction::Open(line) => line.clone(),
        protocol::UserAction::Fault(_) => action.expect.clone(),
    };
    let (bus, action) = (bus.clone(), action.clone());
    let label = action.label.clone();
    let onclick = Callback::from(move |_: MouseEvent| bus.act_on(&action));
    html! { <button type="button" {class} {title} {onclick}>{ label }</button> }
}

/// Renders `text` as a link that selects `key`, or as plain text if there is no key.
fn link(text: &str, key: &Option<Key>, bus: &Bus) -> Html {
    match key.clone() {
        Some(key) => {
            let act = bus.act.clone();
            let onclick =
                Callback::from(move |_: MouseEvent| act.emit(Action::Select(Some(key.clone()))));
            html! { <button type="button" class="link" {onclick}>{ text }</button> }
        }
        None => html! { text },
    }
}

fn row(fact: &Fact, bus: &Bus) -> Html {
    html! { <><dt>{ &fact.name }</dt><dd>{ link(&fact.value, &fact.link, bus) }</dd></> }
}

/// Renders a value as a button that shows who set it. If `stop` is true, the button is its list's
/// tab stop.
pub fn value(text: &str, key: &Key, value: Value, stop: bool, bus: &Bus) -> Html {
    if bus.diagnosis.is_off() {
        return html! { text };
    }

    let (bus, key) = (bus.clone(), key.clone());
    let onclick = Callback::from(move |_: MouseEvent| bus.who(&key, &value));
    html! {
        <button type="button" class="link value" title={t!("web-inspector-who")} tabindex={if stop { "0" } else { "-1" }} {onclick}>
            { text }
        </button>
    }
}

fn summary(inspection: &Inspection, bus: &Bus) -> Html {
    let fact = |at: usize, fact: &Fact| match fact.link {
        Some(_) => row(fact, bus),
        None => {
            let asked = Value::Named(fact.name.clone());
            html! { <><dt>{ fact.label() }</dt><dd>{ value(&fact.value, &inspection.key, asked, at == 0, bus) }</dd></> }
        }
    };
    html! {
        { for inspection.summary.iter().map(|section| html! {
            <section>
                <h3>{ &section.title }</h3>
                <dl class="facts" onkeydown={Callback::from(move_focus)}>
                    { for section.facts.iter().enumerate().map(|(at, entry)| fact(at, entry)) }
                </dl>
            </section>
        }) }
    }
}

/// Renders the YAML tab. `revealed` is the Secret whose values the user has asked for.
fn yaml(inspection: &Inspection, revealed: &UseStateHandle<Option<Key>>, bus: &Bus) -> Html {
    let is_revealed = revealed.as_deref() == Some(inspection.key.as_str());
    let masked = if is_revealed { None } else { inspection.masked_yaml.as_deref() };
    let (set_revealed, key) = (revealed.setter(), inspection.key.clone());
    let toggle_values =
        Callback::from(move |_: MouseEvent| set_revealed.set((!is_revealed).then(|| key.clone())));

    let (act, text) = (bus.act.clone(), inspection.yaml.clone());
    let onclick = Callback::from(move |_: MouseEvent| act.emit(Action::Edit(text.clone())));
    html! {
        <>
            <p>
                if inspection.masked_yaml.is_some() {
                    <button type="button" class="button soft" onclick={toggle_values}>
                        { if is_revealed { t!("web-hide-values") } else { t!("web-show-values") } }
                    </button>
                    { " " }
                }
                if masked.is_none() {
                    <button type="button" class="button soft" {onclick}>{ t!("web-inspector-edit") }</button>
                }
            </p>
            if let Some(masked) = masked {
                <pre class="yaml" tabindex="0">{ masked }</pre>
            } else {
                <pre class="yaml" onkeydown={Callback::from(move_focus)}>
                    { for inspection.yaml.lines().enumerate().map(|(at, text)| written_line(at, text, inspection, bus)) }
                </pre>
            }
            if !inspection.managed.is_empty() {
                <details><summary class="more">{ "managedFields" }</summary><pre class="said">{ &inspection.managed }</pre></details>
            }
        </>
    }
}

/// Renders a line of YAML whose value can be clicked to show who set it.
fn written_line(at: usize, text: &str, inspection: &Inspection, bus: &Bus) -> Html {
    match text.split_once(": ") {
        Some((name, held)) => html! {
            <>{ name }{ ": " }{ value(held, &inspection.key, Value::Line(at as u32), at == 0, bus) }{ "\n" }</>
        },
        None => html! { <>{ text }{ "\n" }</> },
    }
}

fn events(inspection: &Inspection) -> Html {
    html! {
        <ol class="events">
            { for inspection.events.iter().map(|event| html! {
                <li class={classes!(event.warning.then_some("warning"))}>
                    <p>
                        <b class="when">{ moment(event.at) }</b>
                        <strong>{ &event.reason }</strong>
                        <span class="quiet">{ if event.count > 1 { t!("web-inspector-event-count", count = event.count) } else { String::new() } }</span>
                    </p>
                    <p>{ program_output(&event.message) }</p>
                    <p class="note quiet">{ &event.from }</p>
                </li>
            }) }
        </ol>
    }
}
