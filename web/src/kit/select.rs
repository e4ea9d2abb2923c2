//! A controlled `<select>`, whose selection always follows its `value` property.

use gloo_timers::callback::Timeout;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// How long to wait for `value` to confirm a choice before reverting it. For example, a speed
/// chosen while a cluster is starting is ignored.
const CONFIRMATION_MS: u32 = 1_000;

/// Properties of [`Select`].
#[derive(Clone, PartialEq, Properties)]
pub struct SelectProps {
    /// The `aria-label`. Omit it inside a `<label>`.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// The element ID.
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// The CSS classes.
    #[prop_or_default]
    pub class: Classes,
    /// The value and label of each option.
    pub options: Vec<(AttrValue, AttrValue)>,
    /// The selected value.
    pub value: AttrValue,
    /// Called with the value that the user chose.
    pub onchoose: Callback<String>,
    /// Whether the control is disabled.
    #[prop_or_default]
    pub disabled: bool,
}

/// Renders the `<select>`.
#[component]
pub fn Select(props: &SelectProps) -> Html {
    let list = use_node_ref();

    {
        // Set the `value` property, because browsers ignore the `selected` attribute once the user
        // has made a choice.
        let list = list.clone();
        use_effect_with((props.value.clone(), props.options.clone()), move |(value, _)| {
            if let Some(list) = list.cast::<HtmlSelectElement>() {
                list.set_value(value);
            }
        });
    }

    let expected_value = use_mut_ref(AttrValue::default);
    let revert_timer = use_mut_ref(|| None);
    expected_value.replace(props.value.clone());
    let onchange = {
        let onchoose = props.onchoose.clone();
        Callback::from(move |event: Event| {
            if let Some(list) = event.target_dyn_into::<HtmlSelectElement>() {
                onchoose.emit(list.value());
                let expected_value = expected_value.clone();
                let revert = move || list.set_value(&expected_value.borrow());
                revert_timer.replace(Some(Timeout::new(CONFIRMATION_MS, revert)));
            }
        })
    };

    html! {
        <select ref={list} id={props.id.clone()} class={props.class.clone()} {onchange}
            disabled={props.disabled} aria-label={props.label.clone()}>
            { for props.options.iter().map(|(value, label)| html! {
                <option key={value.to_string()} value={value.clone()}>{ label }</option>
            }) }
        </select>
    }
}
