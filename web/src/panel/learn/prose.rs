//! Renders lesson text, including buttons for the commands and faults in it.

use i18n::t;
use protocol::{Block, Remedy, Span, UserAction, YamlToken};
use yew::prelude::*;

use crate::canvas::focus;
use crate::clipboard::copy;
use crate::icon::{self, icon};
use crate::page::{Action, Bus};

/// Inline code up to this length, such as `app: web`, stays on one line.
const UNBROKEN_CODE_MAX: usize = 20;

/// The context that names the file which the editor shows beside the text.
#[derive(Clone, Default, PartialEq)]
pub struct EditorFile(pub Option<AttrValue>);

/// Renders a heading, paragraph, list, table or code block.
pub fn block(block: &Block, bus: &Bus) -> Html {
    match block {
        Block::Heading(text) => html! { <h3>{ text }</h3> },
        Block::Paragraph(spans) => html! { <p>{ line(spans) }</p> },
        Block::List(items) => {
            // A list item that is only a button needs no bullet.
            let alone =
                |item: &[Span]| matches!(item, [Span::Run(_) | Span::Do(..)]).then_some("alone");
            html! { <ul>{ for items.iter().map(|item| html! { <li class={alone(item)}>{ line(item) }</li> }) }</ul> }
        }
        Block::Numbered(from, items) => html! {
            <ol start={from.to_string()}>{ for items.iter().map(|item| html! { <li>{ line(item) }</li> }) }</ol>
        },
        Block::Table(rows) => {
            let row = |(index, cells): (usize, &Vec<Vec<Span>>)| {
                let tag = if index == 0 { "th" } else { "td" };
                html! { <tr>{ for cells.iter().map(|cell| html! { <@{tag}>{ line(cell) }</@> }) }</tr> }
            };
            table(rows.iter().enumerate().map(row).collect())
        }
        Block::Code(text) => html! { <pre tabindex="0">{ text }</pre> },
        Block::Yaml(tokens, file) => {
            html! { <Manifest tokens={tokens.clone()} file={file.clone().map(AttrValue::from)} bus={bus.clone()} /> }
        }
    }
}

/// Renders rows as a table that scrolls if it's wider than the text.
pub fn table(rows: Html) -> Html {
    html! { <div class="wide-table" tabindex="0"><table><tbody>{ rows }</tbody></table></div> }
}

/// Renders an image from a `data:` URL. One on the web is only linked, because loading it would tell
/// another host who reads the text.
pub fn image(description: &str, address: &str) -> Html {
    if address.starts_with("data:image/") {
        return html! { <img src={address.to_owned()} alt={description.to_owned()} /> };
    }

    let label =
        t!("web-tutorial-image", name = if description.is_empty() { address } else { description });
    match address.starts_with("https://") || address.starts_with("http://") {
        true => span(&Span::Link(label, address.into())),
        false => html! { <span class="quiet">{ label }</span> },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ManifestProps {
    tokens: Vec<(YamlToken, String)>,
    /// The starter file that the block shows.
    file: Option<AttrValue>,
    bus: Bus,
}

/// Renders a YAML block, or only a note while the editor shows the same file with its callouts.
#[component]
fn Manifest(props: &ManifestProps) -> Html {
    let EditorFile(editor_file) = use_context().unwrap_or_default();
    let Some(name) = editor_file.filter(|name| props.file.as_ref() == Some(name)) else {
        return yaml(&props.tokens, props.file.as_deref(), &props.bus);
    };

    let has_callouts = props.tokens.iter().any(|(token, _)| *token == YamlToken::Callout);
    html! {
        <p class={classes!("in-editor", has_callouts.then_some("has-callouts"))}>
            { icon(icon::FILE) }{ t!("web-lesson-in-editor", name) }
        </p>
    }
}

/// Renders highlighted YAML, with a button that opens it in the editor. A starter file is opened through
/// the terminal, so that commands see the user's edits.
fn yaml(tokens: &[(YamlToken, String)], file: Option<&str>, bus: &Bus) -> Html {
    let onclick = {
        let (bus, text) = (bus.clone(), without_callouts(tokens));
        let command = file.map(|name| UserAction::Run(format!("nano {name}")));
        Callback::from(move |_: MouseEvent| match &command {
            Some(command) => bus.perform(command),
            None => bus.act.emit(Action::Edit(text.clone())),
        })
    };
    html! {
        <div class="manifest">
            <p><span class="mono quiet">{ file.unwrap_or("YAML") }</span><button type="button" class="button" {onclick}>{ t!("web-lesson-open-editor") }</button></p>
            { highlighted(tokens) }
        </div>
    }
}

/// Renders highlighted YAML.
pub fn highlighted(tokens: &[(YamlToken, String)]) -> Html {
    let token = |(token, text): &(YamlToken, String)| {
        let class = match token {
            YamlToken::Plain => return html! { text },
            YamlToken::Key => "yaml-key",
            YamlToken::Comment => "quiet",
            YamlToken::Callout => "callout",
        };
        html! { <span {class}>{ text }</span> }
    };
    html! { <pre tabindex="0">{ for tokens.iter().map(token) }</pre> }
}

/// Renders a command so that it wraps only at spaces. Browsers also break lines after a dash, and
/// `-- wait` isn't `--wait`.
pub fn command(text: &str) -> Html {
    let words = text.split_inclusive(char::is_whitespace).map(|piece| {
        let (word, space) = piece.split_at(piece.trim_end().len());
        html! { <><span class="word">{ word }</span>{ space }</> }
    });
    html! { <span>{ for words }</span> }
}

/// Returns the text of a YAML block for the editor.
pub fn without_callouts(tokens: &[(YamlToken, String)]) -> String {
    let code = tokens.iter().filter(|(token, _)| *token != YamlToken::Callout);
    code.map(|(_, text)| text.as_str()).chain(["\n"]).collect()
}

/// Renders inline spans.
pub fn line(spans: &[Span]) -> Html {
    spans.iter().map(span).collect()
}

fn span(span: &Span) -> Html {
    match span {
        Span::Text(text) => html! { text },
        Span::Strong(text) => html! { <strong>{ text }</strong> },
        // The style sheet shows the description on hover or focus, and Escape closes it.
        Span::Term(text, definition) => {
            let onkeydown = Callback::from(|event: KeyboardEvent| {
                if event.key() == "Escape" {
                    focus(".lesson .prose");
                }
            });
            html! { <dfn tabindex="0" aria-description={definition.clone()} {onkeydown}>{ text }</dfn> }
        }
        Span::Emphasis(text) => html! { <em>{ text }</em> },
        Span::Link(text, address) => html! {
            <a href={address.clone()} title={address.clone()} target="_blank" rel="noopener noreferrer">{ text }</a>
        },
        Span::Image(description, address) => image(description, address),
        Span::Code(text) if text.len() <= UNBROKEN_CODE_MAX => {
            html! { <code><span class="word">{ text }</span></code> }
        }
        Span::Code(text) => html! { <code>{ command(text) }</code> },
        Span::Run(line) => does(line, UserAction::Run(line.clone())),
        Span::Do(words, fault) => does(words, UserAction::Fault(fault.clone())),
        Span::Copy(text) => {
            let copied = text.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                copy(&copied);
            });
            html! { <button type="button" class="run copy" title={t!("web-lesson-copy-hint")} {onclick}>{ command(text) }</button> }
        }
    }
}

/// Renders one step of a solution as a button, or as text if the page can't perform it.
pub fn remedy(remedy: &Remedy) -> Html {
    match &remedy.deed {
        Some(deed) => does(&remedy.text, deed.clone()),
        None => html! { &remedy.text },
    }
}

/// Renders one action of a solution, with the manifest that it would apply.
pub fn solution(action: &Remedy) -> Html {
    html! {
        <>
            if !action.manifest.is_empty() {
                <div class="manifest">{ highlighted(&action.manifest) }</div>
            }
            <p class="alone">{ remedy(action) }</p>
        </>
    }
}

fn does(words: &str, deed: UserAction) -> Html {
    html! { <ActionButton words={words.to_owned()} {deed} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct ActionButtonProps {
    words: AttrValue,
    deed: UserAction,
}

/// Renders a button that performs an action, and shows a check mark afterward.
#[component]
fn ActionButton(props: &ActionButtonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let did = use_state(|| None::<UserAction>);
    let title = match props.deed {
        UserAction::Run(_) | UserAction::Open(_) => t!("web-run-hint"),
        UserAction::Fault(_) => t!("web-lesson-fault-hint"),
    };
    // A step opens its file by itself, so the text's command for that counts as done.
    let EditorFile(editor_file) = use_context().unwrap_or_default();
    let opens_editor_file = editor_file.is_some_and(|name| props.words == format!("nano {name}"));
    let ran = opens_editor_file || did.as_ref() == Some(&props.deed);
    let label = if ran { t!("web-lesson-run-again") } else { t!("web-lesson-run") };
    let onclick = {
        let deed = props.deed.clone();
        Callback::from(move |_: MouseEvent| {
            bus.perform(&deed);
            did.set(Some(deed.clone()));
        })
    };
    html! {
        <button type="button" class={classes!("run", ran.then_some("ran"))} {title} data-label={label} {onclick}>{ command(&props.words) }</button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_editor_gets_comments_but_no_callouts() {
        use YamlToken::*;
        let tokens = [(Key, "a"), (Plain, ": b "), (Comment, "# c"), (Callout, "1")];
        assert_eq!(
            without_callouts(&tokens.map(|(token, text)| (token, text.into()))),
            "a: b # c\n"
        );
    }
}
