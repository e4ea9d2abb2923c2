//! Builds text nodes from the events of the Markdown parser and the HTML between them.
//!
//! Both share one stack of open elements, because `<details>` and its end tag are separate HTML blocks
//! with Markdown between them.

use base::BTreeMap;
use i18n::t;
use protocol::{ChapterSection, LinkTarget, TextElement, TextNode};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

use super::deck::Deck;
use super::elements::{finish_element, image, paragraphs, slug, summary_line, without_blanks};
use super::html::{self, Arguments, Token};
use super::inline::{self, is_blank, is_inline};
use super::tabs::{self, Tab};
use super::{Parsed, code, dialects, image_size, plain_text, resolve_link};
use crate::files::{FileIndex, is_among, is_yaml};
use crate::sections::{SceneNames, SceneRequest, scene_comment};

/// Deeper elements are reduced to their content, so that no consumer can run out of stack.
const DEPTH_MAX: usize = 24;

/// Converts CommonMark to nodes, and collects the scenes that its comments name.
pub(super) fn build(
    source: &str,
    heading: Option<&str>,
    path: &str,
    index: &FileIndex<'_>,
) -> Parsed {
    let mut builder = Builder::new(heading, path, index);
    let nodes = builder.read_blocks(source);
    builder.end_section();
    Parsed { nodes, slides: Vec::new(), scene_names: builder.scene_names }
}

/// Converts a deck to nodes, with a rule between two slides.
pub(super) fn build_deck(
    deck: &Deck,
    heading: Option<&str>,
    path: &str,
    index: &FileIndex<'_>,
) -> Parsed {
    let mut builder = Builder::new(heading, path, index);
    builder.is_deck = true;
    let mut nodes = builder.read_blocks("");
    // A lecturer has to see these before presenting, and may never scroll to the end.
    nodes.extend(deck.warnings.iter().map(|warning| crate::notice(warning)));
    let mut slides = Vec::new();

    for (number, slide) in (1_usize..).zip(&deck.slides) {
        if number > 1 {
            nodes.push(TextNode::Element(TextElement::Rule, Vec::new()));
        }
        let start = nodes.len();
        nodes.extend(builder.read_blocks(&dialects::normalize(&slide.text)));

        let mut section = ChapterSection {
            is_slide: true,
            text: start..nodes.len(),
            ..ChapterSection::default()
        };
        let first_heading =
            nodes[start..].iter().find(|node| matches!(node, TextNode::Heading { .. }));
        if let Some(TextNode::Heading { level, anchor, children }) = first_heading {
            section.title = TextNode::plain_text(children).trim().replace('\n', " ");
            section.anchor.clone_from(anchor);
            section.level = *level;
        } else {
            section.anchor = builder.unique_anchor(format!("slide-{number}"));
        }
        if section.title.is_empty() {
            section.title = t!("course-deck-slide", number);
        }

        // If the file isn't a deck after all, its reader needs this text. It stays outside the slide.
        section.notes = builder.read_blocks(&dialects::normalize(&slide.notes));
        if deck.is_guess && !section.notes.is_empty() {
            let summary = vec![TextNode::Text(t!("course-deck-notes").into())];
            nodes.push(TextNode::Details { summary, children: section.notes.clone() });
        }
        section.notes.extend(builder.read_blocks(&dialects::normalize(&slide.comments)));

        builder.section_anchor.clone_from(&section.anchor);
        builder.end_section();
        slides.push(section);
    }
    Parsed { nodes, slides, scene_names: builder.scene_names }
}

/// What an open element becomes.
#[derive(PartialEq)]
enum Kind {
    Element(TextElement),
    /// The level, and the anchor if the author chose one.
    Heading(u8, Option<String>),
    Numbered(u32),
    Link(Option<LinkTarget>),
    /// The address as it was written.
    Image(String),
    /// A table's row of header cells.
    HeaderRow,
    Details,
    Summary,
    /// The label, and whether the tab is the default one.
    Tab(String, bool),
    InlineCode,
    Preformatted,
    /// Blocks without an element around them.
    Group,
    /// Content that isn't shown, such as a script.
    Hidden,
}

/// An open element.
struct Frame {
    kind: Kind,
    /// The name of its tag, or `None` for Markdown.
    tag: Option<String>,
    children: Vec<TextNode>,
    summary: Vec<TextNode>,
    /// The group of tabs that follows the children, while it may go on.
    tabs: Vec<Tab>,
    /// Whether its end tag came inside a Markdown element that is still open.
    has_ended: bool,
}

impl Frame {
    fn new(kind: Kind, tag: Option<String>) -> Frame {
        Frame {
            kind,
            tag,
            children: Vec::new(),
            summary: Vec::new(),
            tabs: Vec::new(),
            has_ended: false,
        }
    }
}

struct Builder<'a> {
    index: &'a FileIndex<'a>,
    path: &'a str,
    root: Frame,
    stack: Vec<Frame>,
    /// The number of open Markdown elements beyond [`DEPTH_MAX`].
    skipped_depth: usize,
    /// Whether the Markdown being read was indented like code.
    is_in_indented_block: bool,
    /// How often each anchor has been used.
    anchors: BTreeMap<String, usize>,
    /// The text since the last code block or heading, with a line for each paragraph.
    introduction: String,
    /// The anchor of the last heading.
    section_anchor: String,
    /// The scene that a comment or a fence in or below that heading asks for.
    section_scene: Option<SceneRequest>,
    /// Whether a section ends with its slide, instead of at the next heading.
    is_deck: bool,
    scene_names: SceneNames,
}

impl<'a> Builder<'a> {
    fn new(heading: Option<&str>, path: &'a str, index: &'a FileIndex<'a>) -> Builder<'a> {
        let mut builder = Builder {
            index,
            path,
            root: Frame::new(Kind::Group, None),
            stack: Vec::new(),
            skipped_depth: 0,
            is_in_indented_block: false,
            anchors: BTreeMap::new(),
            introduction: String::new(),
            section_anchor: String::new(),
            section_scene: None,
            is_deck: false,
            scene_names: SceneNames::new(),
        };
        if let Some(title) = heading {
            builder.open(Kind::Heading(1, None), None);
            builder.push_text(title);
            builder.close();
        }

        builder
    }

    /// Reads a text to its end, closes what it leaves open, and takes the nodes so far.
    fn read_blocks(&mut self, source: &str) -> Vec<TextNode> {
        self.read_markdown(source);
        while !self.stack.is_empty() {
            self.close();
        }
        self.end_tabs();

        let mut nodes = paragraphs(std::mem::take(&mut self.root.children));
        inline::decorate(&mut nodes);
        nodes
    }

    fn read_markdown(&mut self, source: &str) {
        let options = Options::ENABLE_TABLES
            | Options::ENABLE_STRIKETHROUGH
            | Options::ENABLE_TASKLISTS
            | Options::ENABLE_HEADING_ATTRIBUTES;
        let mut events = Parser::new_ext(source, options);
        while let Some(event) = events.next() {
            self.read(event, &mut events);
        }
    }

    /// Reads indented code. If it starts with a fence, the author's generator took it for Markdown.
    fn read_indented(&mut self, code: &str) {
        if self.is_in_indented_block || !code.trim_start().starts_with("```") {
            return self.push_code("", code);
        }

        self.is_in_indented_block = true;
        self.read_markdown(&code::dedent(code));
        self.is_in_indented_block = false;
    }

    fn read(&mut self, event: Event<'_>, events: &mut Parser<'_>) {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                self.push_code(&info, &literal_content(events));
            }
            Event::Start(Tag::CodeBlock(_)) => self.read_indented(&literal_content(events)),
            Event::Start(Tag::HtmlBlock) => self.read_html(&literal_content(events)),
            Event::InlineHtml(html) => self.read_html(&html),
            Event::Start(_) if self.stack.len() >= DEPTH_MAX => self.skipped_depth += 1,
            Event::End(_) if self.skipped_depth > 0 => self.skipped_depth -= 1,
            Event::Start(tag) => self.open(self.markdown_kind(tag), None),
            Event::End(_) => self.close_markdown(),
            Event::Text(text) => self.push_text(&text),
            Event::Code(code) => {
                self.introduction.push_str(&code);
                self.push(TextNode::Code(code.into_string()));
            }
            Event::SoftBreak => self.push_soft_break(),
            Event::HardBreak => self.push(TextNode::Element(TextElement::LineBreak, Vec::new())),
            Event::Rule => self.push(TextNode::Element(TextElement::Rule, Vec::new())),
            Event::TaskListMarker(is_checked) => {
                self.push_text(if is_checked { "☑ " } else { "☐ " })
            }
            _ => {}
        }
    }

    fn markdown_kind(&self, tag: Tag<'_>) -> Kind {
        let is_in_header = self.stack.last().is_some_and(|frame| frame.kind == Kind::HeaderRow);
        Kind::Element(match tag {
            Tag::Heading { level, id, .. } => {
                return Kind::Heading(level as u8, id.map(|id| id.to_lowercase()));
            }
            Tag::List(Some(start)) => return Kind::Numbered(start as u32),
            Tag::Link { dest_url, .. } => return Kind::Link(self.resolve(&dest_url)),
            Tag::Image { dest_url, .. } => return Kind::Image(dest_url.into_string()),
            Tag::TableHead => return Kind::HeaderRow,
            Tag::Paragraph => TextElement::Paragraph,
            Tag::BlockQuote(_) => TextElement::Quote,
            Tag::List(None) => TextElement::List,
            Tag::Item => TextElement::Item,
            Tag::Table(_) => TextElement::Table,
            Tag::TableRow => TextElement::Row,
            Tag::TableCell if is_in_header => TextElement::HeaderCell,
            Tag::TableCell => TextElement::Cell,
            Tag::Emphasis => TextElement::Emphasis,
            Tag::Strong => TextElement::Strong,
            Tag::Strikethrough => TextElement::Strikethrough,
            _ => return Kind::Group,
        })
    }

    fn resolve(&self, link: &str) -> Option<LinkTarget> {
        let target = resolve_link(self.index, self.path, link);
        // Slidev serves the folder `public` beside a deck as the site's root, which `./` also means.
        if target.is_none() && self.is_deck && (link.starts_with('/') || link.starts_with("./")) {
            let path = format!("public{}", link.trim_start_matches('.'));
            return resolve_link(self.index, self.path, &path);
        }
        target
    }

    fn read_html(&mut self, source: &str) {
        if let Some(name) = scene_comment(source) {
            self.request_scene(SceneRequest::Name(name.to_owned()));
        }

        for token in html::tokens(source) {
            match token {
                Token::Text(text) if self.is_in(&Kind::Preformatted) => self.push_text(&text),
                Token::Text(text) => self.push_text(&text.replace('\n', " ")),
                Token::Start(name, arguments) => self.open_html(name, &arguments),
                Token::End(name) => self.close_html(&name),
            }
        }
    }

    fn open_html(&mut self, name: String, arguments: &Arguments<'_>) {
        let target = |attribute| self.resolve(&html::decode(arguments.get(&[attribute])?));
        let kind = match name.as_str() {
            "br" => return self.push(TextNode::Element(TextElement::LineBreak, Vec::new())),
            "hr" => return self.push(TextNode::Element(TextElement::Rule, Vec::new())),
            "img" => {
                let description = html::decode(arguments.get(&["alt"]).unwrap_or_default());
                let address = arguments.get(&["src"]).unwrap_or_default();
                let image = image(address, target("src"), description);
                return self.push(image_size::sized(image, image_size::of_tag(arguments)));
            }
            "tabs" => return self.end_tabs(),
            "tabitem" | "tab" => {
                let label = arguments.get(&["label", "title", "value"]).unwrap_or_default();
                Kind::Tab(plain_text(label), arguments.positional.contains(&"default"))
            }
            "a" if arguments.get(&["href"]).is_some() => Kind::Link(target("href")),
            _ => match html_kind(&name) {
                Some(kind) => kind,
                None => return,
            },
        };

        // These end tags are optional.
        let is_sibling = |frame: &Frame| frame.tag.as_ref() == Some(&name);
        if is_among(&name, "p li td th tr") && self.stack.last().is_some_and(is_sibling) {
            self.close();
        }

        // A script stays hidden at any depth.
        if self.stack.len() < DEPTH_MAX || kind == Kind::Hidden && !self.is_in(&Kind::Hidden) {
            self.open(kind, Some(name));
        }
    }

    fn close_html(&mut self, name: &str) {
        let is_open = |frame: &Frame| frame.tag.as_deref() == Some(name) && !frame.has_ended;
        let Some(position) = self.stack.iter().rposition(is_open) else { return };

        if self.stack[position..].iter().all(|frame| frame.tag.is_some()) {
            while self.stack.len() > position {
                self.close();
            }
        } else {
            self.stack[position].has_ended = true;
        }
    }

    fn close_markdown(&mut self) {
        while self.stack.last().is_some_and(|frame| frame.tag.is_some()) {
            self.close();
        }
        self.close();
        while self.stack.last().is_some_and(|frame| frame.has_ended) {
            self.close();
        }
    }

    fn open(&mut self, kind: Kind, tag: Option<String>) {
        if !matches!(kind, Kind::Tab(..)) {
            self.end_tabs();
        }

        match kind {
            Kind::Heading(..) if self.is_deck => self.introduction.clear(),
            Kind::Heading(..) => self.end_section(),
            // A tab's label may name its file.
            Kind::Tab(ref label, _) if is_yaml(label) => self.introduction += &format!("\n{label}"),
            Kind::Element(TextElement::Paragraph | TextElement::Item)
                if !self.introduction.ends_with('\n') =>
            {
                self.introduction.push('\n');
            }
            _ => {}
        }
        self.stack.push(Frame::new(kind, tag));
    }

    /// Adds the group of tabs that has just ended, if any.
    fn end_tabs(&mut self) {
        let frame = self.top();
        if !frame.tabs.is_empty() {
            frame.children.extend(tabs::arrange(std::mem::take(&mut frame.tabs)));
        }
    }

    fn request_scene(&mut self, request: SceneRequest) {
        if self
            .section_scene
            .as_ref()
            .is_some_and(|earlier| !earlier.is_none() && *earlier != request)
        {
            self.push(crate::notice(t!("course-scene-second")));
        }
        self.section_scene = Some(request);
    }

    fn end_section(&mut self) {
        self.introduction.clear();
        if let Some(name) = self.section_scene.take() {
            self.scene_names.insert(self.section_anchor.clone(), name);
        }
    }

    /// Closes the innermost element, and adds it to its parent.
    fn close(&mut self) {
        self.end_tabs();
        let Some(Frame { kind, children, summary, .. }) = self.stack.pop() else { return };
        let nodes = match kind {
            Kind::Element(element) => finish_element(element, children),
            Kind::HeaderRow => finish_element(TextElement::Row, children),
            Kind::Heading(level, anchor) => {
                let anchor = self.unique_anchor(
                    anchor.unwrap_or_else(|| slug(&TextNode::plain_text(&children))),
                );
                self.section_anchor.clone_from(&anchor);
                vec![TextNode::Heading { level, anchor, children }]
            }
            Kind::Numbered(start) => vec![TextNode::Numbered(start, without_blanks(children))],
            Kind::Link(Some(target)) => vec![TextNode::Link(target, children)],
            Kind::Link(None) => children,
            Kind::Image(address) => {
                let (description, size) =
                    image_size::split_description(&TextNode::plain_text(&children));
                vec![image_size::sized(image(&address, self.resolve(&address), description), size)]
            }
            Kind::Details => {
                let default = || vec![TextNode::Text(t!("course-details").into())];
                let summary = if summary.iter().all(is_blank) { default() } else { summary };
                vec![TextNode::Details { summary, children: paragraphs(children) }]
            }
            Kind::Tab(label, is_default) => {
                return self.top().tabs.push(Tab {
                    label,
                    is_default,
                    children: paragraphs(children),
                });
            }
            Kind::Summary if self.top().kind == Kind::Details => {
                return self.top().summary = summary_line(children);
            }
            Kind::Summary | Kind::Group => paragraphs(children),
            Kind::InlineCode if self.is_in(&Kind::Preformatted) => children,
            Kind::InlineCode => vec![TextNode::Code(TextNode::plain_text(&children))],
            Kind::Preformatted => return self.push_code("", &TextNode::plain_text(&children)),
            Kind::Hidden => Vec::new(),
        };

        for node in nodes {
            self.push(node);
        }
    }

    fn top(&mut self) -> &mut Frame {
        self.stack.last_mut().unwrap_or(&mut self.root)
    }

    fn is_in(&self, kind: &Kind) -> bool {
        self.stack.iter().any(|frame| frame.kind == *kind)
    }

    fn push(&mut self, node: TextNode) {
        if !is_blank(&node) {
            self.end_tabs();
        }

        let children = &mut self.top().children;
        match (children.last_mut(), node) {
            (Some(TextNode::Text(text)), TextNode::Text(more)) => text.push_str(&more),
            (last, TextNode::Text(text))
                if text.trim().is_empty()
                    && last.as_deref().is_none_or(|last| !is_inline(last)) => {}
            (_, node) => children.push(node),
        }
    }

    fn push_text(&mut self, text: &str) {
        if !self.is_in(&Kind::Preformatted) {
            self.introduction.push_str(text);
        }
        self.push(TextNode::Text(text.into()));
    }

    /// Adds a space. A paragraph keeps its line ends until it closes, to find commands that fill a line.
    fn push_soft_break(&mut self) {
        if matches!(self.top().kind, Kind::Element(TextElement::Paragraph | TextElement::Item)) {
            self.introduction.push(' ');
            self.push(TextNode::Text("\n".into()));
        } else {
            self.push_text(" ");
        }
    }

    fn push_code(&mut self, info: &str, code: &str) {
        self.end_tabs();
        let introduction = std::mem::take(&mut self.introduction);
        if let Some(request) = SceneRequest::of_fence(info, code) {
            self.request_scene(request);
        } else if !code.trim().is_empty() {
            code::push(&mut self.top().children, info, code, &introduction);
        }
    }

    /// Numbers a repeated anchor, as GitHub does.
    fn unique_anchor(&mut self, anchor: String) -> String {
        let mut unique = anchor.clone();
        while self.anchors.contains_key(&unique) {
            let count = self.anchors.entry(anchor.clone()).or_default();
            *count += 1;
            unique = format!("{anchor}-{count}");
        }
        self.anchors.insert(unique.clone(), 0);
        unique
    }
}

/// Reads the text of a code block or an HTML block, and its end.
fn literal_content(events: &mut Parser<'_>) -> String {
    let parts = events.map_while(|event| match event {
        Event::Text(text) | Event::Html(text) => Some(text.into_string()),
        _ => None,
    });
    parts.collect()
}

/// Returns what an HTML element becomes, or `None` if only its content counts.
fn html_kind(name: &str) -> Option<Kind> {
    Some(Kind::Element(match name {
        "script" | "style" | "iframe" | "svg" | "head" | "textarea" => return Some(Kind::Hidden),
        "p" | "div" | "center" | "figure" | "section" | "dt" | "dd" => return Some(Kind::Group),
        "details" => return Some(Kind::Details),
        "summary" => return Some(Kind::Summary),
        "code" | "kbd" | "tt" | "samp" => return Some(Kind::InlineCode),
        "pre" => return Some(Kind::Preformatted),
        "ol" => return Some(Kind::Numbered(1)),
        "h1" | "h2" | "h3" | "h4" | "h5" | "h6" => {
            return Some(Kind::Heading(name.as_bytes()[1] - b'0', None));
        }
        "blockquote" | "aside" | "admonition" | "callout" => TextElement::Quote,
        "ul" => TextElement::List,
        "li" => TextElement::Item,
        "table" => TextElement::Table,
        "tr" => TextElement::Row,
        "th" => TextElement::HeaderCell,
        "td" => TextElement::Cell,
        "b" | "strong" => TextElement::Strong,
        "i" | "em" => TextElement::Emphasis,
        "s" | "del" | "strike" => TextElement::Strikethrough,
        _ => return None,
    }))
}
