//! The list of files and Secrets that dialogs show next to a link or an export.

use i18n::t;
use protocol::{LinkChoices, LinkContents, Review};
use yew::prelude::*;

/// The most names that a row lists of the files that are left out.
const LEFT_OUT_MAX: usize = 200;

/// Renders what an export contains, and which of the user's files it lacks.
pub fn review_contents(review: &Review) -> Html {
    let count = review.left_out.len();
    let label = if review.has_untraced_text {
        t!("web-gate-left-out-unless-applied", count)
    } else {
        t!("web-gate-left-out", count)
    };

    html! {
        <>
            { review.contents.as_ref().map(link_contents).unwrap_or_default() }
            if review.has_applied_manifests {
                <p class="note">{ t!("web-share-applied") }</p>
            }
            if review.lacks_lesson {
                <p class="note">{ t!("web-gate-lacks-lesson") }</p>
            }
            if count > 0 {
                <div class="link-contents left-out"><dl class="facts">
                    { row(label, &review.left_out[..count.min(LEFT_OUT_MAX)], None) }
                </dl></div>
            }
        </>
    }
}

/// Renders the checkboxes that add the open notes to a link and take files out of it.
pub fn link_choices(review: &Review, choices: &UseStateHandle<LinkChoices>) -> Html {
    html! {
        <>
            if let Some(path) = &review.notes {
                { checkbox(t!("web-gate-notes", path), choices.has_notes, choices, |choices| choices.has_notes ^= true) }
            }
            if !review.removable.is_empty() {
                <details>
                    <summary>{ t!("web-gate-choose") }</summary>
                    <div class="removable">{ for review.removable.iter().map(|path| file_checkbox(path.clone(), choices)) }</div>
                    <p class="note quiet">{ t!("web-gate-choose-note") }</p>
                </details>
            }
        </>
    }
}

fn file_checkbox(path: String, choices: &UseStateHandle<LinkChoices>) -> Html {
    let is_included = !choices.removed.contains(&path);
    checkbox(path.clone(), is_included, choices, move |choices| {
        if is_included {
            choices.removed.push(path.clone());
        } else {
            choices.removed.retain(|other| *other != path);
        }
    })
}

fn checkbox(
    label: String,
    checked: bool,
    choices: &UseStateHandle<LinkChoices>,
    toggle: impl Fn(&mut LinkChoices) + 'static,
) -> Html {
    let choices = choices.clone();
    let onchange = move |_| {
        let mut next = (*choices).clone();
        toggle(&mut next);
        choices.set(next);
    };
    html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

/// Renders all files and Secrets of a link, or nothing if it has none.
pub fn link_contents(contents: &LinkContents) -> Html {
    let LinkContents { credentials, positions, files, listed_count, secrets, input_count } =
        contents;
    if *contents == LinkContents::default() {
        return Html::default();
    }

    let credentials_label = t!("web-share-credentials", count = credentials.len());
    let files_label = if credentials.is_empty() {
        t!("web-share-files", count = files.len())
    } else {
        t!("web-share-other-files", count = files.len())
    };

    html! {
        <section class="link-contents" aria-label={t!("web-share-contents")}>
            <p>{ t!("web-share-contents") }</p>
            <dl class="facts">
                { row(credentials_label, credentials, Some(positions)) }
                { row(files_label, files, None) }
                { row(t!("web-share-secrets", count = secrets.len()), secrets, None) }
            </dl>
            if *input_count > 0 {
                <p>{ t!("web-share-inputs", count = *input_count) }</p>
            }
            if *listed_count > 0 {
                <p class="quiet">{ t!("web-share-listed", count = *listed_count) }</p>
            }
        </section>
    }
}

/// Renders a list of names. Only that of the credentials has `positions`.
fn row(label: String, names: &[String], positions: Option<&[(String, String)]>) -> Html {
    if names.is_empty() {
        return Html::default();
    }

    let item = |name: &String| {
        let position = positions.unwrap_or_default().iter().find(|(path, _)| path == name);
        html! {
            <li>
                <code>{ name.clone() }</code>
                if let Some((_, position)) = position {
                    { format!(" ({position})") }
                }
            </li>
        }
    };

    // A long list scrolls, so it has to take the keyboard's focus.
    html! {
        <>
            <dt class={classes!(positions.is_some().then_some("credentials"))}>{ label.clone() }</dt>
            <dd>
                <ul tabindex="0" aria-label={label}>
                    { for names.iter().map(item) }
                </ul>
            </dd>
        </>
    }
}
