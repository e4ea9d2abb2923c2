//! The editor's text fields, which send their changes to the worker.

use protocol::{AuthorCommand, Command, DraftEdit, DraftField, DraftView};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::page::Bus;
use crate::platform::focus;

/// The height limit of a field, in browsers that can't fit it to its text.
const ROWS_MAX: usize = 16;

/// Creates the controls of the selected step.
#[derive(Clone, Copy)]
pub struct StepForm<'a> {
    pub draft: &'a DraftView,
    pub bus: &'a Bus,
}

impl StepForm<'_> {
    /// Returns a click handler that changes the step.
    pub fn edit(self, edit: DraftEdit) -> Callback<MouseEvent> {
        super::send(self.bus, AuthorCommand::Edit(self.draft.selected, edit))
    }

    /// Returns the length of the list that has a field.
    pub fn count(self, field: fn(usize) -> DraftField) -> usize {
        (0..).take_while(|index| self.draft.field(field(*index)).is_some()).count()
    }

    /// Renders a field, and the reason if its text was rejected.
    pub fn field(self, field: DraftField, label: &str) -> Html {
        let step = self.draft.selected;
        let value = self.draft.field(field).unwrap_or_default().to_owned();
        let rejected = self.draft.rejected.as_ref().filter(|(rejected, _)| *rejected == field);
        html! {
            <>
                <Input {step} {field} {value} label={label.to_owned()} />
                if let Some((_, reason)) = rejected {
                    <p class="problem" role="alert">{ reason }</p>
                }
            </>
        }
    }

    /// Renders the button that deletes the item that has a field.
    pub fn delete(self, field: DraftField, label: &'static str) -> Html {
        let onclick = self.edit(DraftEdit::Delete(field));
        html! { <button type="button" class="button icon plain" aria-label={label} title={label} {onclick}>{ icon(icon::CLOSE) }</button> }
    }
}

#[derive(Clone, PartialEq, Properties)]
struct InputProps {
    step: Option<usize>,
    field: DraftField,
    value: String,
    label: AttrValue,
}

/// Renders a field. Prose is sent as it's typed. Code is sent on leaving the field, because it's
/// invalid most of the time before that.
#[component]
fn Input(props: &InputProps) -> Html {
    use DraftField::{Check, Hint, HintDelay, Other, Solution, Text};

    let bus = use_context::<Bus>().expect("the app provides the bus");
    let InputProps { step, field, .. } = *props;
    let node = use_node_ref();
    {
        // While the author types, the worker's copy is behind the field.
        let node = node.clone();
        use_effect_with(props.value.clone(), move |value| {
            let input = node.cast::<HtmlTextAreaElement>();
            if let Some(input) = input.filter(|input| input.matches(":focus") != Ok(true)) {
                input.set_value(value);
            }
        });
    }

    {
        // A hint, quiz or option that was just added may be below the fold.
        let node = node.clone();
        let is_new = props.value.is_empty()
            && matches!(field, Hint(_) | DraftField::Question | DraftField::Option(2..));
        use_effect_with((), move |()| {
            if is_new && let Some(input) = node.cast::<HtmlTextAreaElement>() {
                // Focusing an attached element can't fail.
                let _ = input.focus();
            }
        });
    }
    let onkeydown = move |event: KeyboardEvent| {
        if field == DraftField::Title && event.key() == "Enter" {
            event.prevent_default();
            focus::focus(".draft-text textarea");
        }
    };

    let onedit = bus.send.reform(move |event: Event| {
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        Command::Author(AuthorCommand::Edit(step, DraftEdit::Set(field, text)))
    });
    let is_code = matches!(field, Other | Solution | Check(_) | HintDelay(_));
    let oninput = (!is_code).then(|| onedit.reform(|event: InputEvent| event.into()));
    let is_multiline = matches!(field, Text | Other | Solution | Check(_) | Hint(_));
    let rows =
        props.value.lines().map(|line| line.len() / 60 + 1).sum::<usize>().clamp(2, ROWS_MAX);

    html! {
        <@{if is_multiline { "textarea" } else { "input" }} ref={node} class={classes!("draft-field", is_code.then_some("mono"))}
            rows={is_multiline.then(|| rows.to_string())} spellcheck={(!is_code).to_string()} autocomplete="off"
            aria-label={props.label.clone()} placeholder={props.label.clone()} {onkeydown} {oninput} onchange={is_code.then_some(onedit)} />
    }
}
