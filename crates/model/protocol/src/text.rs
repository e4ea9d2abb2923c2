//! The formatted text of lessons and tutorials.
//!
//! Markdown reaches the page as a tree of [`TextNode`]s and never as HTML, so it can't run a
//! script or load anything by itself.
//!
//! Whatever does reach a browser as markup escapes all text: the diagrams, the resilience test's report
//! and the guide's pages. The Browser tab shows a simulated server's HTML in a sandboxed frame.

use serde::{Deserialize, Serialize};

use crate::{UserAction, YamlToken};

/// A node of formatted text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TextNode {
    /// Plain text.
    Text(String),
    /// Inline code.
    Code(String),
    /// A glossary term in bold.
    Term {
        /// The term as the text spells it.
        text: String,
        /// What the glossary says about it.
        definition: String,
    },
    /// A button's label, and the command or fault that it starts.
    Action(String, UserAction),
    /// Text that is copied when clicked.
    Copy(String),
    /// An element that has no attributes, with its children.
    Element(TextElement, Vec<TextNode>),
    /// A heading.
    Heading {
        /// From 1 to 6.
        level: u8,
        /// The fragment that links use for it, unique in the chapter. Empty in a lesson.
        anchor: String,
        /// The text.
        children: Vec<TextNode>,
    },
    /// A numbered list: its first number, and its [`TextElement::Item`]s.
    Numbered(u32, Vec<TextNode>),
    /// A link and its text.
    Link(LinkTarget, Vec<TextNode>),
    /// An image, which is a [`LinkTarget::File`] or [`LinkTarget::External`], and its description.
    Image(LinkTarget, String),
    /// An image that the course doesn't have.
    MissingImage {
        /// The file's name, without its folder.
        name: String,
        /// The description. May be empty.
        description: String,
    },
    /// Collapsed text, such as a hint or a solution.
    Details {
        /// The line that is always visible.
        summary: Vec<TextNode>,
        /// The rest.
        children: Vec<TextNode>,
    },
    /// Shell commands that the student can run.
    Commands(CommandBlock),
    /// Highlighted YAML.
    Yaml {
        /// The text.
        tokens: Vec<(YamlToken, String)>,
        /// Whether it has whole objects, so that it can open in the editor.
        is_manifest: bool,
        /// The lesson's starter file that it shows, or the name under which a chapter saves it.
        file_name: Option<String>,
    },
    /// Any other code block.
    CodeBlock(String),
}

impl TextNode {
    /// Creates an element that contains only plain text.
    pub fn with_text(element: TextElement, text: String) -> TextNode {
        TextNode::Element(element, vec![TextNode::Text(text)])
    }

    /// Returns the nodes directly inside this one, apart from the summary of collapsed text.
    pub fn children(&self) -> &[TextNode] {
        match self {
            TextNode::Element(_, children)
            | TextNode::Heading { children, .. }
            | TextNode::Numbered(_, children)
            | TextNode::Link(_, children)
            | TextNode::Details { children, .. } => children,
            _ => &[],
        }
    }

    /// Returns the items of a bulleted or numbered list, or `None` for any other node.
    pub fn list_items(&self) -> Option<&[TextNode]> {
        match self {
            TextNode::Element(TextElement::List, items) | TextNode::Numbered(_, items) => {
                Some(items)
            }
            _ => None,
        }
    }

    /// Calls `visitor` for each node and all its descendants, in reading order.
    pub fn visit<'a>(nodes: &'a [TextNode], visitor: &mut dyn FnMut(&'a TextNode)) {
        for node in nodes {
            visitor(node);
            if let TextNode::Details { summary, .. } = node {
                TextNode::visit(summary, visitor);
            }
            TextNode::visit(node.children(), visitor);
        }
    }

    /// Joins the plain text, inline code and line breaks of `nodes` and their descendants.
    pub fn plain_text(nodes: &[TextNode]) -> String {
        let mut plain = String::new();
        TextNode::visit(nodes, &mut |node| match node {
            TextNode::Text(text) | TextNode::Code(text) => plain.push_str(text),
            TextNode::Element(TextElement::LineBreak, _) => plain.push('\n'),
            _ => {}
        });
        plain
    }
}

impl YamlToken {
    /// Returns the file that highlighted YAML stands for, without its callouts.
    pub fn file_text(tokens: &[(YamlToken, String)]) -> String {
        let code = tokens.iter().filter(|(token, _)| *token != YamlToken::Callout);
        code.map(|(_, text)| text.as_str()).chain(["\n"]).collect()
    }
}

/// The kind of a [`TextNode::Element`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TextElement {
    /// A paragraph.
    Paragraph,
    /// A quotation, note or warning.
    Quote,
    /// A bulleted list of `Item`s.
    List,
    /// An item of a list.
    Item,
    /// A table of `Row`s.
    Table,
    /// A row of `HeaderCell`s or `Cell`s.
    Row,
    /// A table's header cell.
    HeaderCell,
    /// A table's data cell.
    Cell,
    /// Bold text.
    Strong,
    /// Italic text.
    Emphasis,
    /// Struck-out text.
    Strikethrough,
    /// A line break, without children.
    LineBreak,
    /// A horizontal rule, without children.
    Rule,
    /// A tab that is an alternative to the one that is shown. A check doesn't play it.
    OtherTab,
    /// An image with the size that its author gave it.
    Sized(ImageSize),
}

/// One dimension of an image. The other follows from its proportions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImageSize {
    /// The width in CSS pixels.
    Width(u16),
    /// The height in CSS pixels.
    Height(u16),
    /// The width as a percentage of the text's.
    Percent(u16),
}

/// Where a link leads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinkTarget {
    /// A Markdown file of the course, and a heading's anchor, which may be empty.
    Chapter(String, String),
    /// A page of the built-in guide, by its address relative to the site's root.
    Guide(String),
    /// Another file of the course.
    File(String),
    /// An `http` or `https` URL that is meant for the student's cluster, such as one on localhost.
    Cluster(String),
    /// Any other `http` or `https` URL.
    External(String),
}

/// Commands from a code block, without their prompts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandBlock {
    /// The position among the chapter's command blocks, from 0.
    pub index: u32,
    /// The block as it was written, with its prompts and sample output.
    pub source: String,
    /// The commands and their comments.
    pub script: String,
    /// The complete commands of `script`, in order, with the paths of `found_files`.
    pub commands: Vec<String>,
    /// The files that the course has in another folder: each one's name in `script`, and its path.
    pub found_files: Vec<(String, String)>,
    /// The sample output that the course shows for them. May be empty.
    pub output: String,
    /// Whether the student has to fill something in, such as `<pod-name>`, before running them.
    pub has_placeholder: bool,
}
