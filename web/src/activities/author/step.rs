//! The fields of a step, and those of the lesson as a whole.

use i18n::t;
use protocol::{AuthorCommand, DraftCheck, DraftEdit, DraftField};
use yew::prelude::*;

use super::form::StepForm;
use super::{button, menu, send};
use crate::widgets::prose;

/// Renders the selected step. With `is_formatted`, its text is shown as students see it.
pub fn fields(form: StepForm<'_>, is_formatted: bool) -> Html {
    let is_step = form.draft.selected.is_some();
    let (title, text) = if is_step {
        (t!("web-author-step-title"), t!("web-author-instructions"))
    } else {
        (t!("web-author-lesson-title"), t!("web-author-recap"))
    };

    html! {
        <>
            if is_formatted {
                <div class="prose">{ for form.draft.rendered.iter().map(prose::block) }</div>
            } else {
                <div class="draft-text">{ form.field(DraftField::Title, title) }{ form.field(DraftField::Text, text) }</div>
            }
            if is_step {
                { checks(form) }
                <div class="draft-rows">{ solution(form) }{ hints(form) }{ quiz(form) }{ other(form, t!("web-author-other-step")) }</div>
            } else {
                <div class="draft-rows">
                    { row(t!("web-author-cluster"), t!("web-author-cluster-hint"), record(form), Html::default()) }
                    { other(form, t!("web-author-other-lesson")) }
                </div>
            }
        </>
    }
}

fn row(title: &str, summary: &str, action: Html, content: Html) -> Html {
    html! { <section><div class="draft-row"><b>{ title }</b><span class="quiet">{ summary }</span>{ action }</div>{ content }</section> }
}

/// Renders a row that opens on a click, with a control beside it.
fn expandable(summary: Html, control: Html, content: Html) -> Html {
    html! { <section class="expandable">{ control }<details><summary class="draft-row">{ summary }</summary>{ content }</details></section> }
}

fn editable(title: &str, summary: &str) -> Html {
    html! { <><b>{ title }</b><span class="quiet">{ summary }</span><span class="button">{ t!("web-author-edit") }</span></> }
}

fn record(form: StepForm<'_>) -> Html {
    if form.draft.is_recording {
        button(t!("web-author-stop"), send(form.bus, AuthorCommand::Stop))
    } else {
        button(t!("web-author-record"), send(form.bus, AuthorCommand::Record))
    }
}

fn checks(form: StepForm<'_>) -> Html {
    let checks = &form.draft.checks;
    let add = |yaml: &str| form.edit(DraftEdit::Set(DraftField::Check(checks.len()), yaml.into()));
    let entries = vec![
        (t!("web-author-suggest"), send(form.bus, AuthorCommand::Suggest)),
        (
            t!("web-author-check-object"),
            add("expect: {kind: Deployment, metadata: {name: my-app}, spec: {replicas: 2}}"),
        ),
        (t!("web-author-check-request"), add("request: {get: 'http://my-app/', status: 200}")),
        (t!("web-author-check-command"), add("ran: kubectl get pods")),
        (t!("web-author-check-script"), add("script: test -s answer.txt")),
    ];

    let is_suggested = checks.iter().any(|check| !check.source.is_empty());
    let note = if is_suggested { t!("web-author-suggested") } else { "" };
    let list = html! {
        <div class="draft-rows draft-checks">
            { for checks.iter().enumerate().map(|(index, entry)| check(index, entry, form)) }
            if checks.is_empty() {
                <p class="quiet">{ if form.draft.is_recording { t!("web-author-do-the-task") } else { t!("web-author-no-checks") } }</p>
            }
        </div>
    };
    let label = t!("web-author-add-check");
    row(t!("web-author-checks"), note, menu(label, label, entries, Html::default()), list)
}

fn check(index: usize, check: &DraftCheck, form: StepForm<'_>) -> Html {
    let source = match check.source.as_str() {
        "" => t!("web-author-edit").into(),
        source => t!("web-author-source", source),
    };
    let switch = html! {
        <button type="button" role="switch" aria-checked={check.is_on.to_string()} aria-label={check.text.clone()}
            onclick={form.edit(DraftEdit::ToggleCheck(index))} />
    };
    let content = html! {
        <>
            <div class="draft-item">
                { form.field(DraftField::CheckText(index), t!("web-author-check-text")) }
                { form.delete(DraftField::Check(index), t!("web-author-delete-check")) }
            </div>
            { form.field(DraftField::Check(index), t!("web-author-check-yaml")) }
        </>
    };
    expandable(
        html! { <><span>{ &check.text }</span><small>{ source }</small></> },
        switch,
        content,
    )
}

fn solution(form: StepForm<'_>) -> Html {
    let summary =
        if form.draft.solution.is_empty() { t!("web-author-none") } else { &form.draft.solution };
    let content = form.field(DraftField::Solution, t!("web-author-solution-commands"));
    expandable(editable(t!("web-author-solution"), summary), record(form), content)
}

fn hints(form: StepForm<'_>) -> Html {
    let count = form.count(DraftField::Hint);
    let hint = |index: usize| {
        html! {
            <div class="draft-item">
                { form.field(DraftField::Hint(index), &t!("web-author-hint", number = index + 1)) }
                { form.field(DraftField::HintDelay(index), t!("web-author-hint-delay")) }
                { form.delete(DraftField::Hint(index), t!("web-author-delete-hint")) }
            </div>
        }
    };

    let add = form.edit(DraftEdit::Set(DraftField::Hint(count), String::new()));
    let summary = if count == 0 { t!("web-author-none") } else { t!("web-author-hints-note") };
    row(
        t!("web-author-hints"),
        summary,
        button(t!("web-author-add-hint"), add),
        (0..count).map(hint).collect(),
    )
}

fn quiz(form: StepForm<'_>) -> Html {
    let title = t!("web-author-quiz");
    let add = |label, field| button(label, form.edit(DraftEdit::Set(field, String::new())));
    if form.draft.field(DraftField::Question).is_none() {
        return row(
            title,
            t!("web-author-none"),
            add(t!("web-author-add-quiz"), DraftField::Question),
            Html::default(),
        );
    }

    let count = form.count(DraftField::Option);
    let option = |index: usize| {
        let number = index + 1;
        html! {
            <div class="draft-item">
                <input type="radio" name="answer" checked={index == form.draft.answer} aria-label={t!("web-author-correct", number)}
                    onclick={form.edit(DraftEdit::SetAnswer(index))} />
                { form.field(DraftField::Option(index), &t!("web-author-option", number)) }
                { form.field(DraftField::Explanation(index), t!("web-author-explanation")) }
                if count > 2 {
                    { form.delete(DraftField::Option(index), t!("web-author-delete-option")) }
                }
            </div>
        }
    };
    let content = html! {
        <>
            <div class="draft-item">
                { form.field(DraftField::Question, t!("web-author-question")) }
                { form.delete(DraftField::Question, t!("web-author-delete-quiz")) }
            </div>
            { for (0..count).map(option) }
        </>
    };
    row(
        title,
        t!("web-author-quiz-note"),
        add(t!("web-author-add-option"), DraftField::Option(count)),
        content,
    )
}

fn other(form: StepForm<'_>, summary: &str) -> Html {
    let content = form.field(DraftField::Other, t!("web-author-other-yaml"));
    expandable(editable(t!("web-author-other"), summary), Html::default(), content)
}
