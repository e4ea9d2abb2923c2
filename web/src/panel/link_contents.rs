//! The list of files and Secrets that dialogs show next to a link.

use i18n::t;
use protocol::LinkContents;
use yew::prelude::*;

/// How many names of each kind show before the list is expanded.
const PREVIEW_NAMES_MAX: usize = 3;

/// Renders a link's files and Secrets, or nothing if it has none.
pub fn link_contents(contents: &LinkContents) -> Html {
    let LinkContents { files, secrets } = contents;
    if files.is_empty() && secrets.is_empty() {
        return Html::default();
    }

    html! {
        <section class="link-contents" aria-labelledby="link-contents">
            <p id="link-contents">{ t!("web-share-contents") }</p>
            <dl class="facts">
                { row(t!("web-share-files", count = files.len()), files) }
                { row(t!("web-share-secrets", count = secrets.len()), secrets) }
            </dl>
        </section>
    }
}

fn row(label: String, names: &[String]) -> Html {
    if names.is_empty() {
        return Html::default();
    }

    let (preview, rest) = names.split_at(names.len().min(PREVIEW_NAMES_MAX));
    html! {
        <>
            <dt>{ label.clone() }</dt>
            <dd>
                <code>{ preview.join(", ") }</code>
                if !rest.is_empty() {
                    <details>
                        <summary>{ t!("web-share-more", count = rest.len()) }</summary>
                        <ul tabindex="0" aria-label={label}>
                            { for rest.iter().map(|name| html! { <li><code>{ name.clone() }</code></li> }) }
                        </ul>
                    </details>
                }
            </dd>
        </>
    }
}
