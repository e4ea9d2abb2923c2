//! The Teach page's classes: it creates class links, and grades submission codes.

use std::rc::Rc;

use i18n::t;
use protocol::{ClassReport, LessonCard};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::card_title;
use super::graders::Graders;
use super::invite::ClassLinkForm;
use super::results::ClassResults;
use crate::kit::icon;
use crate::page::{ShareState, use_language};
use crate::platform::dom::input_value;

/// Properties of [`Classes`].
#[derive(Clone, PartialEq, Properties)]
pub struct ClassesProps {
    /// Whether the page is visible. Its state is preserved while it's hidden.
    pub open: bool,
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The current cluster's share link, if the user came from the Share dialog.
    pub share: ShareState,
}

/// The progress of grading.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Grading {
    #[default]
    Idle,
    /// `total` is 0 until the workers have counted the submissions.
    Running {
        done: u32,
        total: u32,
    },
    /// Grading failed. Holds the reason.
    Failed(String),
    Done(Rc<ClassReport>),
}

/// Renders the form for a class link, the field for submissions, and their results.
#[component]
pub fn Classes(props: &ClassesProps) -> Html {
    use_language();
    let grading = use_state(Grading::default);
    let assigned = use_state_eq(String::new);
    let graders = use_memo((), |()| Graders::new(grading.setter()));
    let text = use_node_ref();
    let codes = use_mut_ref(String::new);

    {
        let graders = graders.clone();
        use_effect_with(props.open, move |_| move || graders.end_if_idle());
    }

    let prepare = {
        let graders = graders.clone();
        Callback::from(move |event: InputEvent| {
            graders.prepare(&event.target_unchecked_into::<HtmlTextAreaElement>().value());
        })
    };

    let grade = {
        let text = text.clone();
        let codes = codes.clone();
        let link = assigned.trim().to_owned();
        Callback::from(move |_: MouseEvent| {
            let Some(field) = text.cast::<HtmlTextAreaElement>() else { return };
            codes.replace(field.value());
            graders.grade(link.clone(), field.value());
        })
    };
    let onassign = {
        let assigned = assigned.setter();
        Callback::from(move |link: String| assigned.set(link))
    };
    let oninput = onassign.reform(|event: InputEvent| input_value(&event));

    if !props.open {
        return Html::default();
    }
    let is_running = matches!(*grading, Grading::Running { .. });

    html! {
        <div class="classes">
            <ClassLinkForm lessons={props.lessons.clone()} share={props.share.clone()} {onassign} />
            <section class="handins">
                { card_title(icon::JOB, t!("web-teach-submissions"), t!("web-teach-submissions-note")) }
                <label for="codes">{ t!("web-teach-paste") }</label>
                <textarea ref={text} id="codes" class="field" rows="3" spellcheck="false" defaultvalue={codes.borrow().clone()}
                    oninput={prepare} />
                <label for="assigned">{ t!("web-teach-assigned") }</label>
                <input id="assigned" type="text" class="field" spellcheck="false" autocomplete="off"
                    placeholder={t!("web-teach-assigned-empty")} value={(*assigned).clone()} {oninput} />
                <p class="row">
                    <button type="button" class="button outlined" onclick={grade} disabled={is_running}>{ t!("web-teach-grade") }</button>
                    <span role="status">{ status_text(&grading) }</span>
                </p>
            </section>
            if let Grading::Done(report) = &*grading {
                <ClassResults report={report.clone()} />
            }
        </div>
    }
}

fn status_text(grading: &Grading) -> String {
    match grading {
        Grading::Idle => String::new(),
        Grading::Running { total: 0, .. } => t!("web-teach-starting").into(),
        Grading::Running { done, total } => t!("web-teach-grading", done, total),
        Grading::Failed(reason) => reason.clone(),
        Grading::Done(report) if report.all.is_empty() => t!("web-teach-no-codes").into(),
        Grading::Done(report) if !report.totals.is_empty() => {
            let solved = report.totals.iter().filter(|total| total.solved == total.count).count();
            t!("web-teach-solved-all", solved, total = report.totals.len())
        }
        Grading::Done(report) if report.by_lesson().len() > 1 => {
            t!("web-teach-different", count = report.by_lesson().len())
        }
        Grading::Done(report) => {
            let solved = report.all.iter().filter(|submission| submission.is_solved()).count();
            t!("web-teach-solved", solved, total = report.all.len())
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::Graded;

    use super::*;

    #[test]
    fn counts_completed_submissions() {
        let graded = |done| Graded { steps: 2, done, ..Graded::default() };
        let all = vec![graded(2), graded(1), Graded::default()];
        let report = ClassReport { all, ..ClassReport::default() };
        assert_eq!(status_text(&Grading::Done(Rc::new(report))), "1 of 3 completed the lesson.");
    }
}
