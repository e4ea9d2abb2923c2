//! The inline syntax that CommonMark lacks: bare URLs, emoji codes, MkDocs' icons and attribute lists,
//! and Killercoda's actions.

use protocol::{TextElement, TextNode};

use super::html::Arguments;
use super::links::resolve_url;

/// The emoji that courses use to mark notes.
const EMOJI: [(&str, &str); 12] = [
    (":bulb:", "💡"),
    (":warning:", "⚠️"),
    (":exclamation:", "❗"),
    (":question:", "❓"),
    (":information_source:", "ℹ️"),
    (":memo:", "📝"),
    (":white_check_mark:", "✅"),
    (":heavy_check_mark:", "✔️"),
    (":point_right:", "👉"),
    (":rocket:", "🚀"),
    (":tada:", "🎉"),
    (":star:", "⭐"),
];

/// How the codes of the icons of Material for MkDocs start.
const ICON_SETS: [&str; 4] = [":material-", ":octicons-", ":fontawesome-", ":simple-"];

/// Returns what follows an attribute list at the start of a text, such as `{ .md-button }` or `{: width="50%" }`.
pub(super) fn after_attributes(text: &str) -> Option<&str> {
    let (list, rest) = text.strip_prefix('{')?.split_once('}')?;
    let attributes = Arguments::parse(list.trim_start_matches(':'));
    let is_selector = |word: &&str| {
        let name = word.strip_prefix(['.', '#']).unwrap_or_default();
        !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c))
    };

    let is_empty = attributes.positional.is_empty() && attributes.named.is_empty();
    (!is_empty && attributes.positional.iter().all(is_selector)).then_some(rest)
}

/// Splits a leading action such as `{{exec interrupt}}` from `text`. Returns `run`, `copy` or an empty
/// name for it, and the remaining text.
pub fn killercoda_action(text: &str) -> Option<(&'static str, &str)> {
    let (action, rest) = text.strip_prefix("{{")?.split_once("}}")?;
    match action.split_whitespace().next() {
        Some("exec" | "execute") => Some(("run", rest)),
        Some("copy") => Some(("copy", rest)),
        None => Some(("", rest)),
        Some(_) => None,
    }
}

/// Removes the actions after inline code, and returns the code that they offer to run.
pub(super) fn take_actions(nodes: &mut [TextNode]) -> Vec<String> {
    let mut commands = Vec::new();
    for position in 1..nodes.len() {
        if let [TextNode::Code(code), TextNode::Text(text)] = &mut nodes[position - 1..=position]
            && let Some((action, rest)) = killercoda_action(text)
        {
            commands.extend((action == "run").then(|| code.clone()));
            *text = rest.to_owned();
        }
    }
    commands
}

/// Replaces emoji codes, and removes icons with their attributes.
pub(super) fn replace_emoji(text: &str) -> String {
    let mut text = text.to_owned();
    if text.contains(':') {
        for (code, emoji) in EMOJI {
            text = text.replace(code, emoji);
        }
        for set in ICON_SETS {
            text = without_icons(&text, set);
        }
    }
    text
}

fn without_icons(text: &str, set: &str) -> String {
    let mut parts = text.split(set);
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let after_name = part.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '-');
        let Some(rest) = after_name.strip_prefix(':') else {
            plain.extend([set, part]);
            continue;
        };

        let rest = after_attributes(rest).unwrap_or(rest);
        plain += if plain.is_empty() || plain.ends_with(' ') { rest.trim_start() } else { rest };
    }
    plain
}

/// Replaces emoji codes, removes attribute lists, and turns the URLs in text into links.
pub(super) fn decorate(nodes: &mut Vec<TextNode>) {
    for mut node in std::mem::take(nodes) {
        match &mut node {
            TextNode::Text(text) => {
                // An attribute list directly follows its element.
                let rest = after_attributes(text).filter(|_| !nodes.is_empty());
                push_with_links(nodes, &replace_emoji(rest.unwrap_or(text.as_str())));
                continue;
            }
            TextNode::Link(_, children) => {
                for child in children {
                    if let TextNode::Text(text) = child {
                        *text = replace_emoji(text);
                    }
                }
            }
            TextNode::Element(_, children)
            | TextNode::Heading { children, .. }
            | TextNode::Numbered(_, children) => decorate(children),
            TextNode::Details { summary, children } => {
                decorate(summary);
                decorate(children);
            }
            _ => {}
        }
        nodes.push(node);
    }
}

fn push_with_links(nodes: &mut Vec<TextNode>, text: &str) {
    let mut plain = String::new();
    for word in text.split_inclusive(char::is_whitespace) {
        let (before, rest) = word.split_at(word.find("http").unwrap_or(0));
        let url = rest.trim_end().trim_end_matches(['.', ',', ';', ':', '!', '?', ')', '"', '\'']);
        let Some(target) = resolve_url(url).filter(|_| !url.contains(['<', '[', '$', '{'])) else {
            plain.push_str(word);
            continue;
        };

        plain.push_str(before);
        nodes.extend((!plain.is_empty()).then_some(TextNode::Text(plain)));
        nodes.push(TextNode::Link(target, vec![TextNode::Text(url.into())]));
        plain = rest[url.len()..].to_owned();
    }
    nodes.extend((!plain.is_empty()).then_some(TextNode::Text(plain)));
}

/// Returns whether a node is part of a line of text, as opposed to a block.
pub(super) fn is_inline(node: &TextNode) -> bool {
    use TextElement::{Emphasis, LineBreak, Strikethrough, Strong};

    match node {
        TextNode::Text(_) | TextNode::Code(_) | TextNode::Link(..) | TextNode::Image(..) => true,
        TextNode::MissingImage { .. } => true,
        TextNode::Element(element, _) => {
            matches!(element, Strong | Emphasis | Strikethrough | LineBreak | TextElement::Sized(_))
        }
        _ => false,
    }
}

/// Returns whether a node shows nothing.
pub(super) fn is_blank(node: &TextNode) -> bool {
    match node {
        TextNode::Text(text) => text.trim().is_empty(),
        TextNode::Element(element, _) => *element == TextElement::LineBreak,
        _ => false,
    }
}

/// Removes the whitespace at the end of a line, such as that before an end tag.
pub(super) fn trim_end(nodes: &mut [TextNode]) {
    if let Some(TextNode::Text(text)) = nodes.last_mut() {
        text.truncate(text.trim_end().len());
    }
}
