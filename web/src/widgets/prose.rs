//! Renders the text of lessons and tutorials, including buttons for the commands and faults in it.
//!
//! Every node becomes an element that this module chooses, with no attribute from the text except
//! a link's `http` or `https` URL and an image's `data:` URL and size.

use base::url::is_web_url;
use i18n::t;
use protocol::{ImageSize, LinkTarget, Remedy, TextElement, TextNode, UserAction, YamlToken};
use yew::prelude::*;

use super::guide_links;
use crate::gate::Cleared;
use crate::gate::clipboard::copy;
use crate::kit::icon::{self, icon};
use crate::page::{Action, Bus};
use crate::platform::focus::focus;

/// Inline code up to this length, such as `app: web`, stays on one line.
const UNBROKEN_CODE_MAX: usize = 20;

/// The context that names the file which the editor shows beside the text.
#[derive(Clone, Default, PartialEq)]
pub struct EditorFile(pub Option<AttrValue>);

/// Renders text for one place on the page.
pub trait Renderer {
    /// Renders a node that looks or acts differently in this place. Returns `None` for the others.
    fn special_node(&self, node: &TextNode) -> Option<Html>;
}

/// Renders nodes and their descendants.
pub fn render(nodes: &[TextNode], renderer: &dyn Renderer) -> Html {
    let html = |node| renderer.special_node(node).unwrap_or_else(|| ordinary_node(node, renderer));
    nodes.iter().map(html).collect()
}

/// Renders a lesson's heading, paragraph, list, table or code block.
pub fn block(block: &TextNode) -> Html {
    render(std::slice::from_ref(block), &LessonText)
}

/// Renders a lesson's inline nodes.
pub fn line(spans: &[TextNode]) -> Html {
    render(spans, &LessonText)
}

/// Renders a lesson, in which every YAML block can open in the editor.
struct LessonText;

impl Renderer for LessonText {
    fn special_node(&self, node: &TextNode) -> Option<Html> {
        match node {
            TextNode::Yaml { tokens, file_name, .. } => {
                let file = file_name.clone().map(AttrValue::from);
                Some(html! { <Manifest tokens={tokens.clone()} {file} /> })
            }
            TextNode::Element(TextElement::List, items) => {
                // A list item that is only a button needs no bullet.
                let item = |item: &TextNode| {
                    let is_alone = matches!(item.children(), [TextNode::Action(..)]);
                    html! { <li class={is_alone.then_some("alone")}>{ render(item.children(), self) }</li> }
                };
                Some(html! { <ul>{ for items.iter().map(item) }</ul> })
            }
            _ => None,
        }
    }
}

fn ordinary_node(node: &TextNode, renderer: &dyn Renderer) -> Html {
    let children = || render(node.children(), renderer);

    match node {
        TextNode::Text(text) => html! { text },
        TextNode::Code(text) if text.len() <= UNBROKEN_CODE_MAX => {
            html! { <code><span class="word">{ text }</span></code> }
        }
        TextNode::Code(text) => html! { <code>{ command(text) }</code> },
        TextNode::Term { text, definition } => term(text, definition),
        TextNode::Action(label, action) => action_button(label, action.clone()),
        TextNode::Copy(text) => copy_button(text),

        TextNode::Link(LinkTarget::External(url), _) => external_link(url, children()),
        TextNode::Link(LinkTarget::Guide(address), _) if guide_links::is_available() => {
            html! { <a href={address.clone()} target="_blank">{ children() }</a> }
        }
        TextNode::Link(..) => children(),
        TextNode::Image(LinkTarget::File(address) | LinkTarget::External(address), description) => {
            image(description, address)
        }
        TextNode::Image(_, description) | TextNode::MissingImage { description, .. } => {
            html! { description }
        }

        TextNode::Element(kind, _) => element(*kind, children()),
        TextNode::Heading { level, .. } => html! { <@{heading_tag(*level)}>{ children() }</@> },
        TextNode::Numbered(first, _) => html! { <ol start={first.to_string()}>{ children() }</ol> },
        TextNode::Details { summary, .. } => html! {
            <details><summary>{ render(summary, renderer) }</summary>{ children() }</details>
        },

        TextNode::Commands(block) => html! { <pre tabindex="0">{ &block.script }</pre> },
        TextNode::CodeBlock(code) => html! { <pre tabindex="0">{ code }</pre> },
        TextNode::Yaml { tokens, .. } => highlighted(tokens),
    }
}

/// Returns the tag of a heading in the text, which ranks below the panel's `h2`.
pub fn heading_tag(level: u8) -> String {
    format!("h{}", (level + 2).min(6))
}

fn element(element: TextElement, children: Html) -> Html {
    let tag = match element {
        TextElement::LineBreak => return html! { <br /> },
        TextElement::Rule => return html! { <hr /> },
        // A table scrolls if it's wider than the text.
        TextElement::Table => {
            return html! { <div class="wide-table" tabindex="0"><table><tbody>{ children }</tbody></table></div> };
        }
        TextElement::Sized(size) => {
            let (class, length) = match size {
                ImageSize::Width(length) => ("image-width", length),
                ImageSize::Height(length) => ("image-height", length),
                ImageSize::Percent(length) => ("image-percent", length),
            };
            return html! { <span {class} style={format!("--length: {length}")}>{ children }</span> };
        }
        TextElement::OtherTab => "div",
        TextElement::Paragraph => "p",
        TextElement::Quote => "blockquote",
        TextElement::List => "ul",
        TextElement::Item => "li",
        TextElement::Row => "tr",
        TextElement::HeaderCell => "th",
        TextElement::Cell => "td",
        TextElement::Strong => "strong",
        TextElement::Emphasis => "em",
        TextElement::Strikethrough => "s",
    };
    html! { <@{tag}>{ children }</@> }
}

fn external_link(url: &str, label: Html) -> Html {
    html! { <a href={url.to_owned()} title={url.to_owned()} target="_blank" rel="noopener noreferrer">{ label }</a> }
}

/// Renders an image from a `data:` URL. One on the web is only linked, because loading it would tell
/// another host who reads the text.
pub fn image(description: &str, address: &str) -> Html {
    if address.starts_with("data:image/") {
        return html! { <img src={address.to_owned()} alt={description.to_owned()} /> };
    }

    let label =
        t!("web-tutorial-image", name = if description.is_empty() { address } else { description });
    if is_web_url(address) {
        external_link(address, html! { label })
    } else {
        html! { <span class="quiet">{ label }</span> }
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ManifestProps {
    tokens: Vec<(YamlToken, String)>,
    /// The starter file that the block shows.
    file: Option<AttrValue>,
}

/// Renders a YAML block, or only a note while the editor shows the same file with its callouts.
#[component]
fn Manifest(props: &ManifestProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let EditorFile(editor_file) = use_context().unwrap_or_default();
    let Some(name) = editor_file.filter(|name| props.file.as_ref() == Some(name)) else {
        return yaml(&props.tokens, props.file.as_deref(), &bus);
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
        let bus = bus.clone();
        let text = YamlToken::file_text(tokens);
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
    html! { <pre tabindex="0">{ for tokens.iter().map(yaml_token) }</pre> }
}

/// Renders one token of YAML.
pub fn yaml_token((token, text): &(YamlToken, String)) -> Html {
    let class = match token {
        YamlToken::Plain => return html! { text },
        YamlToken::Key => "yaml-key",
        YamlToken::Comment => "quiet",
        YamlToken::Callout => "callout",
    };
    html! { <span {class}>{ text }</span> }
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

/// The style sheet shows the definition on hover or focus, and Escape closes it.
fn term(text: &str, definition: &str) -> Html {
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if event.key() == "Escape" {
            focus(".lesson .prose");
        }
    });
    html! { <dfn tabindex="0" aria-description={definition.to_owned()} {onkeydown}>{ text }</dfn> }
}

fn copy_button(text: &str) -> Html {
    let copied = Cleared::on_screen(text.to_owned());
    let onclick = Callback::from(move |_: MouseEvent| {
        copy(&copied);
    });
    html! { <button type="button" class="run copy" title={t!("web-lesson-copy-hint")} {onclick}>{ command(text) }</button> }
}

/// Renders one step of a solution as a button, or as text if the page can't perform it.
fn remedy(remedy: &Remedy) -> Html {
    match &remedy.deed {
        Some(deed) => action_button(&remedy.text, deed.clone()),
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

fn action_button(text: &str, deed: UserAction) -> Html {
    html! { <ActionButton text={text.to_owned()} {deed} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct ActionButtonProps {
    text: AttrValue,
    deed: UserAction,
}

/// Renders a button that performs an action, and shows a check mark afterward.
#[component]
fn ActionButton(props: &ActionButtonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let performed = use_state(|| None::<UserAction>);
    let title = match props.deed {
        UserAction::Run(_) | UserAction::Open(_) => t!("web-run-hint"),
        UserAction::Fault(_) => t!("web-lesson-fault-hint"),
    };

    // A step opens its file by itself, so the text's command for that counts as done.
    let EditorFile(editor_file) = use_context().unwrap_or_default();
    let opens_editor_file = editor_file.is_some_and(|name| props.text == format!("nano {name}"));
    let has_run = opens_editor_file || performed.as_ref() == Some(&props.deed);
    let label = if has_run { t!("web-lesson-run-again") } else { t!("web-lesson-run") };
    let onclick = {
        let deed = props.deed.clone();
        Callback::from(move |_: MouseEvent| {
            bus.perform(&deed);
            performed.set(Some(deed.clone()));
        })
    };

    html! {
        <button type="button" class={classes!("run", has_run.then_some("ran"))} {title} data-label={label} {onclick}>{ command(&props.text) }</button>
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
            YamlToken::file_text(&tokens.map(|(token, text)| (token, text.into()))),
            "a: b # c\n"
        );
    }
}
