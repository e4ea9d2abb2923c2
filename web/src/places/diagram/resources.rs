//! The Resources view: a list of kinds, the filters, and a live table of the chosen kind.

mod grid;

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Key, Listing, ResourceTable};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::kit::field::Field;
use crate::kit::roving_tabindex::move_focus;
use crate::kit::select::Select;
use crate::page::{Action, Bus, DiagramAreaAction};
use crate::platform::focus::focus;
use crate::widgets::buttons::page_button;
use grid::Grid;

/// The debounce delay for the filters, each change of which visits every object of the kind.
const DEBOUNCE_MS: u32 = 150;

/// Properties of [`Resources`].
#[derive(Clone, PartialEq, Properties)]
pub struct ResourcesProps {
    /// The objects to list.
    pub listing: Listing,
    /// The latest rows from the worker.
    pub table: Rc<ResourceTable>,
    /// The selected object.
    pub selected: Option<Key>,
}

/// Opens the Resources view from a control that it replaces, and moves focus to the table.
pub fn open(bus: &Bus, action: Action) {
    bus.act.emit(action);
    focus(".resources table");
}

/// Renders the Resources view in the diagram's place.
#[component]
pub fn Resources(props: &ResourcesProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let wide = use_state(|| false);
    let timer = use_mut_ref(|| None);
    let selector = use_node_ref();
    let filter = use_node_ref();
    let ResourcesProps { listing, table, selected } = props;

    let change = |edit: fn(&mut Listing, String)| {
        let listing = listing.clone();
        bus.act.reform(move |value| {
            let mut listing = listing.clone();
            edit(&mut listing, value);
            Action::DiagramArea(DiagramAreaAction::Resources(Some(listing)))
        })
    };
    let oninput = {
        let act = bus.act.clone();
        let fields = [selector.clone(), filter.clone()];
        Callback::from(move |_: InputEvent| {
            let [selector, filter] = fields.each_ref().map(text_of);
            let action = DiagramAreaAction::FilterResources { selector, filter };

            let act = act.clone();
            let apply = move || act.emit(Action::DiagramArea(action));
            timer.replace(Some(Timeout::new(DEBOUNCE_MS, apply)));
        })
    };

    let choose_kind = change(|listing, kind| listing.kind = kind);
    let has_kind = table.kinds.iter().any(|(kind, _)| *kind == listing.kind);
    let kind_button = |(at, (kind, count)): (usize, &(String, u32))| {
        let is_open = *kind == listing.kind;
        let name = kind.clone();
        let tabindex = if is_open || (at == 0 && !has_kind) { "0" } else { "-1" };
        html! {
            <li key={kind.as_str()}>
                <button type="button" title={kind.clone()} aria-pressed={is_open.to_string()} {tabindex}
                    onclick={choose_kind.reform(move |_| name.clone())}><span>{ kind }</span>{ " " }<span>{ count }</span></button>
            </li>
        }
    };

    let options = namespace_options(&table.namespaces, &listing.namespace);
    let toggle = {
        let wide = wide.clone();
        Callback::from(move |_| wide.set(!*wide))
    };

    html! {
        <section class="stage resources" aria-label={t!("web-resources")}>
            <div class="filters">
                <h2 class="unseen">{ t!("web-resources") }</h2>
                <Select label={"Namespace"} {options} value={listing.namespace.clone()}
                    onchoose={change(|listing, namespace| listing.namespace = namespace)} />
                <div {oninput}>
                    <label>{ t!("web-resources-filter") }<Field field={filter} value={listing.filter.clone()} maxlength="300" /></label>
                    <label>{ t!("web-resources-selector") }<Field field={selector} value={listing.selector.clone()} maxlength="300" /></label>
                </div>
                <label class="check"><input type="checkbox" checked={*wide} onchange={toggle} />{ t!("web-resources-wide") }</label>
                { page_button("button", t!("web-resources-close"), Action::DiagramArea(DiagramAreaAction::Resources(None)), &bus) }
            </div>
            <ol class="kinds" aria-label={t!("web-resources-kinds")} onkeydown={Callback::from(move_focus)}>
                { for table.kinds.iter().enumerate().map(kind_button) }
            </ol>
            <Grid listing={listing.clone()} wide={*wide} table={table.clone()} selected={selected.clone()} />
        </section>
    }
}

fn text_of(field: &NodeRef) -> String {
    field.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default()
}

/// Returns the options of the namespace menu. The chosen one stays, even once it has been deleted.
fn namespace_options(namespaces: &[String], chosen: &String) -> Vec<(AttrValue, AttrValue)> {
    let is_unlisted = !chosen.is_empty() && !namespaces.contains(chosen);

    let mut options = vec![(AttrValue::default(), t!("web-resources-all-namespaces").into())];
    for name in namespaces.iter().chain(is_unlisted.then_some(chosen)) {
        options.push((name.clone().into(), name.clone().into()));
    }
    options
}
