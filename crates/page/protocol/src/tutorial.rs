//! Tutorials: a course in plain Markdown, read from an opened folder.
//!
//! A chapter reaches the page as a tree of [`TextNode`]s and never as HTML, so it can't run a
//! script or load anything by itself. Paths are relative to the course's folder.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::YamlToken;

/// A node of a chapter's text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TextNode {
    /// Plain text.
    Text(String),
    /// Inline code.
    Code(String),
    /// An element that has no attributes, with its children.
    Element(TextElement, Vec<TextNode>),
    /// A heading.
    Heading {
        /// From 1 to 6.
        level: u8,
        /// The fragment that links use for it, unique in the chapter.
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
        /// The name under which the text tells the student to save it, if any.
        file_name: Option<String>,
    },
    /// Any other code block.
    CodeBlock(String),
}

impl TextNode {
    /// Calls `visitor` for each node and all its descendants, in reading order.
    pub fn visit<'a>(nodes: &'a [TextNode], visitor: &mut dyn FnMut(&'a TextNode)) {
        for node in nodes {
            visitor(node);
            if let TextNode::Details { summary, .. } = node {
                TextNode::visit(summary, visitor);
            }
            if let TextNode::Element(_, children)
            | TextNode::Heading { children, .. }
            | TextNode::Numbered(_, children)
            | TextNode::Link(_, children)
            | TextNode::Details { children, .. } = node
            {
                TextNode::visit(children, visitor);
            }
        }
    }
}

/// A heading of a chapter, and the text up to the next heading of any level.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterSection {
    /// The heading's text.
    pub title: String,
    /// The heading's anchor. Empty for the text before the first heading.
    pub anchor: String,
    /// The heading's level, or 0 for the text before the first heading.
    pub level: u8,
    /// The index of the section that it's a subsection of.
    pub parent: Option<usize>,
    /// The indexes of its text among the chapter's nodes, without the heading.
    pub text: Range<usize>,
    /// Whether that text has commands to run.
    pub has_commands: bool,
    /// The index of the scene about its topic.
    pub scene: Option<usize>,
}

impl ChapterSection {
    /// Returns the scene to show beside the text. Commands need the student's own cluster instead.
    pub fn live_scene(&self) -> Option<usize> {
        self.scene.filter(|_| !self.has_commands)
    }

    /// Returns whether it's more than a heading.
    pub fn has_content(&self) -> bool {
        !self.text.is_empty() || self.scene.is_some()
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
}

/// Where a link leads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinkTarget {
    /// A Markdown file of the course, and a heading's anchor, which may be empty.
    Chapter(String, String),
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
    /// The commands and their comments.
    pub script: String,
    /// The complete commands of `script`, in order.
    pub commands: Vec<String>,
    /// The sample output that the course shows for them. May be empty.
    pub output: String,
    /// Whether the student has to fill something in, such as `<pod-name>`, before running them.
    pub has_placeholder: bool,
}

/// A chapter's entry in a course's table of contents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterEntry {
    /// The Markdown file.
    pub path: String,
    /// The title. Until the file has been downloaded, it comes from a link or the path.
    pub title: String,
}

/// What happened to a course's commands when they were played on a new cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterReport {
    /// The chapter.
    pub chapter: ChapterEntry,
    /// One result for each command, in order.
    pub commands: Vec<CommandReport>,
    /// What the simulator guessed during this chapter.
    pub assumptions: Vec<String>,
    /// What the check couldn't read, and because of which limit. With any, the check doesn't pass.
    pub omissions: Vec<String>,
}

/// What happened to one command of a course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandReport {
    /// The command.
    pub command: String,
    /// How it ended.
    pub result: CommandResult,
    /// The error or the reason. Empty if the command ran.
    pub detail: String,
}

/// How a command of a course ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CommandResult {
    /// It succeeded. Its output isn't compared with the course's text.
    Ran,
    /// It failed, which the course may intend.
    Failed,
    /// It needs a program, an add-on or a download that Orrery doesn't have.
    NeedsRealCluster,
    /// It wasn't run, because it needs the student: a placeholder, an editor or other input.
    NotRun,
}
