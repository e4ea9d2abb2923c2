//! Renders the text nodes of lessons and scenes as static HTML.
//!
//! All text is escaped. The only attributes that come from it are the address of a link to the web
//! or to another chapter, a heading's anchor and an image's `data:` URL.

use base::url::is_web_url;
use base::xml::escape;
use protocol::{LinkTarget, TextElement, TextNode, YamlToken};
use scenario::Listing;

use crate::files::has_extension;

/// Renders nodes and their descendants. A button becomes its label.
pub fn html(nodes: &[TextNode]) -> String {
    nodes.iter().map(|each| node(each, html(each.children()))).collect()
}

/// Renders a chapter's Markdown.
pub(super) fn blocks(markdown: &str) -> String {
    html(&scenario::guide_blocks(markdown))
}

/// Renders a sentence in which only code is marked, such as a question or one of its choices.
pub(super) fn sentence(text: &str) -> String {
    let mut rendered = String::new();
    let mut rest = text.trim();
    while let Some((before, after)) = rest.split_once('`')
        && let Some((code, after)) = after.split_once('`')
    {
        rendered += &format!("{}<code>{}</code>", escape(before), escape(code));
        rest = after;
    }
    rendered + &escape(rest)
}

/// Renders a link. `label` is HTML.
pub(super) fn link(address: &str, label: &str) -> String {
    format!(r#"<a href="{}">{label}</a>"#, escape(address))
}

/// Renders a block of code.
pub(super) fn code_block(code: &str) -> String {
    format!("<pre>{}</pre>", escape(code.trim_end()))
}

/// Renders one of a scene's files under its name.
pub(super) fn listing(Listing { name, text }: &Listing) -> String {
    let is_yaml = has_extension(name, &["yaml", "yml"]);
    let code = if is_yaml {
        yaml_block(&scenario::highlight_yaml(text.trim_end()))
    } else {
        code_block(text)
    };
    format!(r#"<figure class="listing"><figcaption>{}</figcaption>{code}</figure>"#, escape(name))
}

fn yaml_block(tokens: &[(YamlToken, String)]) -> String {
    let code = tokens.iter().filter(|(token, _)| *token != YamlToken::Callout);
    format!("<pre>{}</pre>", String::from_iter(code.map(yaml_token)).trim_end())
}

/// Renders a token with the class that the page gives it.
pub(super) fn yaml_token((token, text): &(YamlToken, String)) -> String {
    match token {
        YamlToken::Plain => escape(text),
        YamlToken::Key => span("yaml-key", text),
        YamlToken::Comment => span("quiet", text),
        YamlToken::Callout => span("callout", text),
    }
}

pub(super) fn span(class: &str, text: &str) -> String {
    format!(r#"<span class="{class}">{}</span>"#, escape(text))
}

/// Renders one node, given the HTML of its children.
pub(super) fn node(node: &TextNode, children: String) -> String {
    match node {
        TextNode::Text(text) => escape(text),
        TextNode::Term { text, .. } => format!("<strong>{}</strong>", escape(text)),
        TextNode::Code(text) | TextNode::Copy(text) | TextNode::Action(text, _) => {
            format!("<code>{}</code>", escape(text))
        }

        TextNode::Link(LinkTarget::External(url), _) if is_web_url(url) => link(url, &children),
        TextNode::Link(LinkTarget::Chapter(name, part), _) if name.is_empty() => {
            format!(r#"<b class="{}">{children}</b>"#, escape(part))
        }
        TextNode::Link(LinkTarget::Chapter(name, _), _) => link(&format!("../{name}/"), &children),
        TextNode::Link(..) | TextNode::Details { .. } => children,

        TextNode::Image(LinkTarget::File(url), text) if url.starts_with("data:image/") => {
            format!(r#"<img src="{}" alt="{}">"#, escape(url), escape(text))
        }
        // Loading the image would tell another host who reads the text.
        TextNode::Image(LinkTarget::External(url), text) if is_web_url(url) => {
            link(url, &escape(if text.is_empty() { url } else { text }))
        }
        TextNode::Image(_, description) | TextNode::MissingImage { description, .. } => {
            escape(description)
        }

        TextNode::Element(kind, _) => element(*kind, children),
        TextNode::Heading { anchor, .. } if !anchor.is_empty() => {
            format!(r#"<h2 id="{}">{children}</h2>"#, escape(anchor))
        }
        TextNode::Heading { .. } => format!("<h2>{children}</h2>"),
        TextNode::Numbered(first, _) => format!(r#"<ol start="{first}">{children}</ol>"#),
        TextNode::Commands(block) => code_block(&block.script),
        TextNode::CodeBlock(code) => code_block(code),
        TextNode::Yaml { tokens, .. } => yaml_block(tokens),
    }
}

fn element(element: TextElement, children: String) -> String {
    let tag = match element {
        TextElement::LineBreak => return "<br>".into(),
        TextElement::Rule => return "<hr>".into(),
        TextElement::Sized(_) | TextElement::OtherTab => return children,
        TextElement::Paragraph => "p",
        TextElement::Quote => "blockquote",
        TextElement::List => "ul",
        TextElement::Item => "li",
        TextElement::Table => "table",
        TextElement::Row => "tr",
        TextElement::HeaderCell => "th",
        TextElement::Cell => "td",
        TextElement::Strong => "strong",
        TextElement::Emphasis => "em",
        TextElement::Strikethrough => "s",
    };
    format!("<{tag}>{children}</{tag}>")
}
