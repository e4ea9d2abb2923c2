//! The form that moves the user's progress between computers.

use std::rc::Rc;

use i18n::t;
use protocol::LearningPath;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::activities::learn::progress;
use crate::gate::Cleared;
use crate::page::use_language;
use crate::widgets::buttons::CopyButton;

/// Properties of [`ProgressTransfer`].
#[derive(Clone, PartialEq, Properties)]
pub struct ProgressTransferProps {
    /// The learning path.
    pub path: Rc<LearningPath>,
    /// The keys of what is completed.
    pub done: Vec<String>,
    /// Called when a code has added to those.
    pub onimport: Callback<()>,
}

/// Renders the progress code, and the field for importing one from another computer.
#[component]
pub fn ProgressTransfer(props: &ProgressTransferProps) -> Html {
    use_language();
    let is_invalid = use_state(|| false);
    let onchange = {
        let props = props.clone();
        let is_invalid = is_invalid.setter();
        Callback::from(move |event: Event| {
            let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
            let names = progress::read(&props.path, &field.value());
            is_invalid.set(names.is_none());
            if let Some(names) = names {
                progress::add(names);
                props.onimport.emit(());
                field.set_value("");
            }
        })
    };

    let code = progress::code(&props.path, &props.done);
    html! {
        <section>
            <h2>{ t!("web-course-transfer") }</h2>
            <p class="row"><code>{ code.clone() }</code><CopyButton text={Cleared::without_run(code)} label={t!("web-course-copy")} /></p>
            <label>{ t!("web-course-enter") }<input type="text" autocomplete="off" {onchange} aria-invalid={is_invalid.to_string()} /></label>
            <p class="problem" role="status">{ if *is_invalid { t!("web-course-invalid") } else { "" } }</p>
        </section>
    }
}
