//! The row above the diagram, with its one-sentence summary. The row's height is fixed, so that no
//! text moves the diagram.

use std::rc::Rc;

use i18n::t;
use protocol::{Answer, StatusIcon, View};
use yew::prelude::*;

use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, DetailsAction};
use crate::platform::focus::{self, focus};

/// Properties of [`Summary`].
#[derive(Clone, PartialEq, Properties)]
pub struct SummaryProps {
    /// The current diagram.
    pub view: View,
    /// The diagram's summary.
    pub answer: Rc<Answer>,
    /// Whether to hide the summary, because it would give away the answer to a lesson step.
    pub hide_diagnosis: bool,
    /// The buttons at the end of the row.
    pub children: Html,
}

/// Renders the row.
#[component]
pub fn Summary(props: &SummaryProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");

    html! {
        <div class="says">
            <h2 class="unseen">{ props.view.row().title.text() }</h2>
            <p>
                if props.hide_diagnosis {
                    <span class="quiet">{ t!("web-lesson-diagnosis-hidden") }</span>
                } else if !props.answer.text.is_empty() {
                    { sentence(&props.answer, &bus) }
                }
            </p>
            { props.children.clone() }
        </div>
    }
}

/// Renders the sentence. One that names a problem is a button, which opens that problem in Details.
fn sentence(answer: &Answer, bus: &Bus) -> Html {
    // The style sheet makes a long sentence smaller.
    let style = format!("--characters: {}", answer.text.chars().count());
    let content = html! {
        <>
            if !matches!(answer.mark, StatusIcon::Plain | StatusIcon::Ready) {
                <Symbol mark={answer.mark} />
            }
            <span {style} title={answer.text.clone()}>{ &answer.text }</span>
        </>
    };
    let Some(key) = answer.problem.clone() else { return content };

    let onclick = bus.act.reform(move |_: MouseEvent| {
        focus(focus::DETAILS);
        Action::Details(DetailsAction::Open(key.clone()))
    });
    html! { <button type="button" {onclick} aria-description={t!("web-canvas-open-problem")}>{ content }</button> }
}
