//! Integration tests of `course`, in one binary so that they link once.

mod blocks;
mod check;
mod decks;
mod detect;
mod limits;
mod lookup;
mod outline;
mod presses;
mod report;
mod sections;
mod settings;
mod site;
mod text;
mod verdicts;

use course::MemoryFiles;
use protocol::{LinkTarget, TextNode};

fn files(entries: &[(&str, &str)]) -> MemoryFiles {
    entries.iter().map(|(path, text)| (path.to_string(), text.to_string())).collect()
}

/// Renders nodes in a compact form, such as `Paragraph(a Strong(b))`.
fn render(nodes: &[TextNode]) -> String {
    nodes.iter().map(render_node).collect()
}

fn render_node(node: &TextNode) -> String {
    match node {
        TextNode::Text(text) => text.clone(),
        TextNode::Code(code) => format!("`{code}`"),
        TextNode::Element(element, children) => format!("{element:?}({})", render(children)),
        TextNode::Heading { level, anchor, children } => {
            format!("H{level}#{anchor}({})", render(children))
        }
        TextNode::Numbered(start, items) => format!("Numbered{start}({})", render(items)),
        TextNode::Link(target, children) => format!("[{}]({})", render(children), address(target)),
        TextNode::Image(target, description) => format!("![{description}]({})", address(target)),
        TextNode::MissingImage { name, description } => format!("![{description}](missing {name})"),
        TextNode::Details { summary, children } => {
            format!("Details({}: {})", render(summary), render(children))
        }
        TextNode::Commands(block) => {
            let name = if block.has_placeholder { "Edit" } else { "Run" };
            let arrow = if block.output.is_empty() { "" } else { " => " };
            format!("{name}({}{arrow}{})", block.script, block.output)
        }
        TextNode::Yaml { is_manifest, file_name, .. } => {
            let name = if *is_manifest { "Manifest" } else { "Yaml" };
            format!("{name}({})", file_name.as_deref().unwrap_or_default())
        }
        TextNode::CodeBlock(code) => format!("Code({code})"),
        TextNode::Term { .. } | TextNode::Action(..) | TextNode::Copy(_) => {
            panic!("only lessons have {node:?}")
        }
    }
}

fn address(target: &LinkTarget) -> String {
    match target {
        LinkTarget::Chapter(path, anchor) => format!("chapter {path}#{anchor}"),
        LinkTarget::File(path) => format!("file {path}"),
        LinkTarget::Guide(address) => format!("guide {address}"),
        LinkTarget::Cluster(url) => format!("cluster {url}"),
        LinkTarget::External(url) => format!("external {url}"),
    }
}
