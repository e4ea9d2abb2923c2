//! A single-line input that keeps what the user typed when the page renders again.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::platform::dom::input_value;

/// Properties of [`Field`].
#[derive(Clone, PartialEq, Properties)]
pub struct FieldProps {
    /// The initial value. The input is reset only when this property changes.
    pub value: AttrValue,
    /// A reference to the `<input>`, for callers that read its value on demand.
    #[prop_or_default]
    pub field: Option<NodeRef>,
    /// The `aria-label`. Omit it inside a `<label>`.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// The `name` attribute.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    /// The width in characters.
    #[prop_or_default]
    pub size: Option<AttrValue>,
    /// The maximum length in characters.
    #[prop_or_default]
    pub maxlength: Option<AttrValue>,
    /// The minimum and maximum. If set, the input accepts only integers.
    #[prop_or_default]
    pub bounds: Option<(u32, u32)>,
    /// Called with the new value on each `change` event.
    #[prop_or_default]
    pub typed: Callback<String>,
    /// Called when Enter is pressed.
    #[prop_or_default]
    pub enter: Callback<()>,
}

/// Renders the input.
#[component]
pub fn Field(props: &FieldProps) -> Html {
    let fallback_ref = use_node_ref();
    let field = props.field.clone().unwrap_or(fallback_ref);

    // Set the value in an effect, because Yew would reset a `value` attribute on every render.
    use_effect_with(props.value.clone(), {
        let field = field.clone();
        move |value| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                field.set_value(value);
            }
        }
    });

    let onchange = props.typed.reform(|event: Event| input_value(&event));
    let onkeydown = {
        let enter = props.enter.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                enter.emit(());
            }
        })
    };

    html! {
        <input ref={field} type={if props.bounds.is_some() { "number" } else { "text" }} {onchange}
            min={props.bounds.map(|(min, _)| min.to_string())} max={props.bounds.map(|(_, max)| max.to_string())}
            {onkeydown} aria-label={props.label.clone()}
            name={props.name.clone()} size={props.size.clone()} maxlength={props.maxlength.clone()} />
    }
}
