//! Converts the Markdown of lesson text into the [`TextNode`]s that the page renders.
//!
//! `pulldown-cmark` parses the text as CommonMark. The page shows headings, paragraphs, flat lists, tables, code blocks, images,
//! strong and emphasized text, `http(s)` links and inline code. HTML and other links stay literal text.
//!
//! A suffix turns inline code into a control: `{run}` runs the command, `{copy}` copies it, and `{do}` performs an action
//! that has no command, as in `` `Unplug kube-scheduler`{do} ``.

pub(crate) mod yaml;

use std::ops::Range;

use base::url::is_web_url;
use protocol::{LinkTarget, TextElement, TextNode, UserAction, YamlToken};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

use crate::actions;

/// Parses Markdown into blocks.
pub fn blocks(text: &str) -> Vec<TextNode> {
    parse(Builder { source: text, ..Builder::default() })
}

/// Like [`blocks`], for a chapter of a guide. Links and strong text can contain other spans, and both `../NAME/` and
/// [`#part-N`](crate::Scene::passage) become a [`LinkTarget::Chapter`].
pub fn guide_blocks(text: &str) -> Vec<TextNode> {
    parse(Builder { source: text, is_guide: true, ..Builder::default() })
}

fn parse(mut builder: Builder<'_>) -> Vec<TextNode> {
    let mut options = Options::ENABLE_TABLES;
    options.set(Options::ENABLE_HEADING_ATTRIBUTES, builder.is_guide);

    let mut events = Parser::new_ext(builder.source, options).into_offset_iter();
    while let Some((event, range)) = events.next() {
        builder.event(event, range, &mut events);
    }
    builder.blocks
}

/// Parses Markdown into a single run of inline nodes, for hints and other text that has no block layout.
pub(crate) fn spans(text: &str) -> Vec<TextNode> {
    let mut runs = Vec::new();

    for block in blocks(text) {
        match block {
            TextNode::Heading { children, .. } => {
                runs.push(vec![TextNode::Element(TextElement::Strong, children)]);
            }
            TextNode::CodeBlock(code) => runs.push(vec![TextNode::Code(code)]),
            TextNode::Yaml { tokens, .. } => {
                let code = tokens.into_iter().filter(|(token, _)| *token != YamlToken::Callout);
                runs.push(vec![TextNode::Code(code.map(|(_, text)| text).collect())]);
            }
            block => runs.extend(runs_of(&block).into_iter().map(<[_]>::to_vec)),
        }
    }

    runs.join(&TextNode::Text(" ".into()))
}

/// Returns the inline nodes of a paragraph, or those of each list item or table cell.
pub(crate) fn runs_of(block: &TextNode) -> Vec<&[TextNode]> {
    use TextElement::{Cell, HeaderCell, Item, Paragraph};

    match block {
        TextNode::Element(Paragraph | Item | HeaderCell | Cell, spans) => vec![spans],
        _ => block.children().iter().flat_map(runs_of).collect(),
    }
}

/// Returns whether every `{do}` in `text` names a known action.
pub(crate) fn has_valid_actions(text: &str) -> bool {
    text.match_indices("`{do}").all(|(end, _)| {
        let action = text[..end].rsplit('`').next().unwrap_or_default();
        actions::fault(action).is_some()
    })
}

/// Parser events, each with its byte range in the source.
type Events<'a> = dyn Iterator<Item = (Event<'a>, Range<usize>)> + 'a;

/// Collects parser events into blocks. Nested lists are flattened into the outermost one, except that
/// a chapter of the guide keeps a second level.
#[derive(Default)]
struct Builder<'a> {
    source: &'a str,
    is_guide: bool,
    /// Whether this builder collects the inside of a span.
    is_nested: bool,
    /// Whether it collects a list inside another list's item.
    is_sublist: bool,
    blocks: Vec<TextNode>,
    /// The spans of the current paragraph or list item.
    spans: Vec<TextNode>,
    /// The finished items of the current list, or cells of the current table row.
    items: Vec<Vec<TextNode>>,
    /// The number of `items[0]`, or `None` in a bulleted list.
    first_number: Option<u32>,
    list_depth: usize,
}

impl<'a> Builder<'a> {
    fn event(&mut self, event: Event<'a>, range: Range<usize>, events: &mut Events<'a>) {
        match event {
            Event::Start(Tag::Heading { id, .. }) => {
                let anchor = id.as_deref().unwrap_or_default().to_owned();
                let children = vec![TextNode::Text(inner_text(events))];
                self.block(TextNode::Heading { level: 1, anchor, children });
            }
            Event::Start(Tag::CodeBlock(kind)) => {
                self.block(code_block(&kind, &inner_text(events)))
            }
            Event::Start(Tag::HtmlBlock) | Event::Rule => {
                if event != Event::Rule {
                    inner_text(events);
                }
                self.text(&one_line(&self.source[range]));
                self.end_run();
            }

            Event::Start(Tag::Table(_)) => {
                self.block(TextNode::Element(TextElement::Table, Vec::new()))
            }
            Event::End(TagEnd::TableCell) => self.items.push(std::mem::take(&mut self.spans)),
            Event::End(TagEnd::TableHead) => self.end_row(TextElement::HeaderCell),
            Event::End(TagEnd::TableRow) => self.end_row(TextElement::Cell),

            Event::Start(Tag::List(_))
                if self.is_guide && self.list_depth > 0 && !self.is_sublist =>
            {
                self.sublist(event, range, events)
            }
            Event::Start(Tag::List(first)) => {
                self.end_run();
                if self.list_depth == 0 {
                    self.first_number = first.map(|number| number as u32);
                }
                self.list_depth += 1;
            }
            Event::End(TagEnd::List(_)) => {
                self.list_depth -= 1;
                if self.list_depth == 0 {
                    self.end_list();
                }
            }

            Event::Start(Tag::Paragraph) if !self.spans.is_empty() => self.text(" "),
            Event::End(TagEnd::Paragraph) if self.list_depth > 0 => {}
            Event::End(TagEnd::Paragraph | TagEnd::Item) => self.end_run(),

            event => self.inline_event(event, range, events),
        }
    }

    /// Adds the list that `start` opens to the current item.
    fn sublist(&mut self, start: Event<'a>, range: Range<usize>, events: &mut Events<'a>) {
        let mut inner =
            Builder { source: self.source, is_guide: true, is_sublist: true, ..Builder::default() };
        inner.event(start, range, events);
        while inner.list_depth > 0
            && let Some((event, range)) = events.next()
        {
            inner.event(event, range, events);
        }
        self.spans.append(&mut inner.blocks);
    }

    fn inline_event(&mut self, event: Event<'a>, range: Range<usize>, events: &mut Events<'a>) {
        let source = &self.source[range.clone()];

        if let Event::Start(Tag::Link { dest_url, .. }) = &event
            && let Some(target) =
                if self.is_guide { guide_target(dest_url) } else { chapter_target(dest_url) }
        {
            let label = self.inner_spans(events);
            self.spans.push(TextNode::Link(target, label));
            return;
        }

        match event {
            Event::Start(Tag::Strong) if self.is_guide => {
                let spans = self.inner_spans(events);
                self.spans.push(TextNode::Element(TextElement::Strong, spans));
            }
            Event::Start(Tag::Strong) => {
                self.spans.push(TextNode::with_text(TextElement::Strong, inner_text(events)));
            }
            // CommonMark also emphasizes inside a word, which would eat the operators of `2*3*4`.
            Event::Start(Tag::Emphasis)
                if !self.source[..range.start].ends_with(char::is_alphanumeric) =>
            {
                self.spans.push(TextNode::with_text(TextElement::Emphasis, inner_text(events)));
            }

            Event::Start(Tag::Image { dest_url, .. }) => {
                let target =
                    if is_web_url(&dest_url) { LinkTarget::External } else { LinkTarget::File };
                self.spans.push(TextNode::Image(target(dest_url.to_string()), inner_text(events)));
            }
            Event::Start(Tag::Link { dest_url, .. }) if is_web_url(&dest_url) => {
                let target = LinkTarget::External(dest_url.to_string());
                match inner_text(events).replace('*', "") {
                    label if label.trim().is_empty() => self.text(source),
                    label => self.spans.push(TextNode::Link(target, vec![TextNode::Text(label)])),
                }
            }
            Event::Start(Tag::Emphasis | Tag::Link { .. }) => {
                inner_text(events);
                self.text(&one_line(source));
            }

            Event::Code(code) => self.spans.push(TextNode::Code(code.to_string())),
            Event::Text(text) => {
                let rest = self.apply_suffix(&text);
                self.text(rest);
            }
            Event::InlineHtml(html) => self.text(&html),
            Event::SoftBreak | Event::HardBreak => self.text(" "),
            _ => {}
        }
    }

    /// Consumes the rest of the span that just started, and returns the spans inside it.
    fn inner_spans(&self, events: &mut Events<'a>) -> Vec<TextNode> {
        // Two levels are enough for a link in strong text, and limit the recursion.
        let is_guide = !self.is_nested;
        let mut inner =
            Builder { source: self.source, is_guide, is_nested: true, ..Builder::default() };
        while let Some((event, range)) = events.next()
            && !matches!(event, Event::End(_))
        {
            inner.inline_event(event, range, events);
        }
        inner.spans
    }

    /// Turns the preceding inline code into a control if `text` starts with a suffix. Returns the rest of `text`.
    fn apply_suffix<'t>(&mut self, text: &'t str) -> &'t str {
        let Some(last) = self.spans.last_mut() else { return text };
        let (TextNode::Code(code), Some((suffix, rest))) = (&*last, text.split_once('}')) else {
            return text;
        };
        *last = match (suffix, actions::fault(code)) {
            ("{run", _) => run_button(code),
            ("{copy", _) => TextNode::Copy(code.clone()),
            ("{do", Some(fault)) => TextNode::Action(code.clone(), UserAction::Fault(fault)),
            _ => return text,
        };
        rest
    }

    fn text(&mut self, text: &str) {
        match self.spans.last_mut() {
            Some(TextNode::Text(last)) => last.push_str(text),
            _ if text.is_empty() => {}
            _ => self.spans.push(TextNode::Text(text.to_owned())),
        }
    }

    /// Adds a block. One inside a list item splits the list, and the numbering continues after it.
    fn block(&mut self, block: TextNode) {
        self.end_run();
        self.end_list();
        self.blocks.push(block);
    }

    /// Ends the current paragraph or list item.
    fn end_run(&mut self) {
        match std::mem::take(&mut self.spans) {
            spans if spans.is_empty() => {}
            spans if self.list_depth > 0 => self.items.push(spans),
            spans => self.blocks.push(TextNode::Element(TextElement::Paragraph, spans)),
        }
    }

    fn end_list(&mut self) {
        let items = self.take_items(TextElement::Item);

        match self.first_number {
            _ if items.is_empty() => {}
            None => self.blocks.push(TextNode::Element(TextElement::List, items)),
            Some(first) => {
                self.first_number = Some(first.saturating_add(items.len() as u32));
                self.blocks.push(TextNode::Numbered(first, items));
            }
        }
    }

    fn end_row(&mut self, cell: TextElement) {
        let cells = self.take_items(cell);
        if let Some(TextNode::Element(TextElement::Table, rows)) = self.blocks.last_mut() {
            rows.push(TextNode::Element(TextElement::Row, cells));
        }
    }

    fn take_items(&mut self, element: TextElement) -> Vec<TextNode> {
        self.items.drain(..).map(|spans| TextNode::Element(element, spans)).collect()
    }
}

/// Returns the target of a link to another chapter, or to a part of this chapter's figure.
fn guide_target(url: &str) -> Option<LinkTarget> {
    if url.strip_prefix("#part-").is_some_and(|color| color.parse::<u8>().is_ok()) {
        return Some(LinkTarget::Chapter(String::new(), url[1..].to_owned()));
    }

    let name = url.strip_prefix("../")?.trim_end_matches('/');
    let is_name = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    is_name.then(|| LinkTarget::Chapter(name.to_owned(), String::new()))
}

/// Returns the target of a lesson's link to a chapter of the guide, such as `guide/debugging/#chart`.
fn chapter_target(url: &str) -> Option<LinkTarget> {
    let (page, anchor) = url.split_once('#').unwrap_or((url, ""));
    let name = page.strip_circumfix(protocol::GUIDE_FOLDER, '/')?;
    let is_anchor = anchor.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    (is_anchor && crate::catalog::path().chapter(name).is_some())
        .then(|| LinkTarget::Guide(url.to_owned()))
}

fn run_button(command: &str) -> TextNode {
    TextNode::Action(command.to_owned(), UserAction::Run(command.to_owned()))
}

/// Creates a code block: highlighted if it is marked as YAML, and a button if it is marked `sh run`.
fn code_block(kind: &CodeBlockKind<'_>, code: &str) -> TextNode {
    let code = code.strip_suffix('\n').unwrap_or(code);

    match kind {
        CodeBlockKind::Fenced(info) if matches!(info.split(' ').next(), Some("yaml" | "yml")) => {
            TextNode::Yaml { tokens: yaml::highlight(code), is_manifest: true, file_name: None }
        }
        CodeBlockKind::Fenced(info) if info.split(' ').nth(1) == Some("run") => {
            let item = TextNode::Element(TextElement::Item, vec![run_button(code)]);
            TextNode::Element(TextElement::List, vec![item])
        }
        _ => TextNode::CodeBlock(code.to_owned()),
    }
}

/// Consumes the rest of the element that just started, and returns its text. Spans don't nest, so nested emphasis keeps
/// its asterisks.
fn inner_text(events: &mut Events<'_>) -> String {
    let (mut text, mut depth) = (String::new(), 0);
    for (event, _) in events {
        if depth > 0 && event == Event::End(TagEnd::Emphasis)
            || event == Event::Start(Tag::Emphasis)
        {
            text.push('*');
        }
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) if depth == 0 => break,
            Event::End(_) => depth -= 1,
            Event::Text(part) | Event::Code(part) | Event::InlineHtml(part) => text.push_str(&part),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            _ => {}
        }
    }
    text
}

fn one_line(text: &str) -> String {
    text.lines().map(str::trim).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn show_span(span: &TextNode) -> String {
        let label = TextNode::plain_text(span.children());

        match span {
            TextNode::Text(text) => text.clone(),
            TextNode::Element(TextElement::Strong, _) => format!("<b {label}>"),
            TextNode::Element(TextElement::Emphasis, _) => format!("<i {label}>"),
            TextNode::Link(LinkTarget::External(url), _) => format!("<a {label} {url}>"),
            TextNode::Link(LinkTarget::Guide(address), _) => format!("<guide {label} {address}>"),
            TextNode::Image(LinkTarget::File(address), text) => format!("<img {text} {address}>"),
            TextNode::Code(text) => format!("<c {text}>"),
            TextNode::Copy(text) => format!("<copy {text}>"),
            TextNode::Action(text, UserAction::Run(_)) => format!("<run {text}>"),
            TextNode::Action(text, UserAction::Fault(_)) => format!("<do {text}>"),
            other => panic!("{other:?} isn't expected in a line"),
        }
    }

    fn show_block(block: &TextNode) -> String {
        let runs = runs_of(block).into_iter().map(|spans| spans.iter().map(show_span).collect());
        let runs = runs.collect::<Vec<String>>().join("/");

        match block {
            TextNode::Heading { children, .. } => format!("H {}", TextNode::plain_text(children)),
            TextNode::Element(TextElement::Paragraph, _) => format!("P {runs}"),
            TextNode::Element(TextElement::List, _) => format!("L {runs}"),
            TextNode::Numbered(first, _) => format!("{first} {runs}"),
            TextNode::Element(TextElement::Table, rows) => format!("T{} {runs}", rows.len()),
            TextNode::CodeBlock(text) => format!("C {text}"),
            TextNode::Yaml { tokens, .. } => format!("Y {}", tokens[0].1),
            other => panic!("{other:?} isn't expected as a block"),
        }
    }

    fn check(text: &str, expected: &str) {
        let shown: Vec<_> = blocks(text).iter().map(show_block).collect();
        assert_eq!(shown.join(" | "), expected, "{text:?}");
    }

    #[test]
    fn parses_blocks() {
        check("Delete one\npod.\n\nWatch.\n", "P Delete one pod. | P Watch.");
        check("# Self-healing\nText", "H Self-healing | P Text");
        check("- a\n- b\n  more\n1. c\n", "L a/b more | 1 c");
        check("```\nkubectl get\n  pods\n```\nafter", "C kubectl get\n  pods | P after");
    }

    #[test]
    fn a_link_can_lead_to_a_chapter_of_the_guide() {
        check("[a](guide/debugging/#chart)", "P <guide a guide/debugging/#chart>");
        for other in ["[a](guide/none/)", "[a](guide/../pod/)", "[a](guide/pod/#a/b)"] {
            check(other, &format!("P {other}"));
        }
    }

    #[test]
    fn a_list_counts_from_its_first_number() {
        check("Do this:\n1. a\n2. b\n\n```\nc\n```\n3. d", "P Do this: | 1 a/b | C c | 3 d");
        check("Or:\n* a\n* b", "P Or: | L a/b");
        check("It listens on port\n80. That is all.", "P It listens on port 80. That is all.");
    }

    #[test]
    fn parses_emphasis_and_keeps_literal_asterisks() {
        check("It *is*, and **so *it* is**.", "P It <i is>, and <b so *it* is>.");
        for stars in ["Five: * * * * *", "2*3*4", "*.a.example and *.b.example", "a ** b"] {
            check(stars, &format!("P {stars}"));
        }
    }

    #[test]
    fn only_http_urls_become_links() {
        check("See [`pods`](https://a.example/b_(c)).", "P See <a pods https://a.example/b_(c)>.");
        for other in ["[a](javascript:alert(1))", "[a](data:text/html,b)", "[a](//b)", "a[0](b"] {
            check(other, &format!("P {other}"));
        }
    }

    #[test]
    fn code_can_be_run_or_copied() {
        check(
            "Type `kubectl get pods`{run} or `x`{copy}, **not** `y`.",
            "P Type <run kubectl get pods> or <copy x>, <b not> <c y>.",
        );
    }

    #[test]
    fn parses_do_actions() {
        check(
            "`Unplug kube-scheduler`{do}, `Fly`{do}",
            "P <do Unplug kube-scheduler>, <c Fly>{do}",
        );
    }

    #[test]
    fn unclosed_markup_and_html_are_text() {
        check("a ` b ** c <b>d</b> {run}", "P a ` b ** c <b>d</b> {run}");
    }

    #[test]
    fn parses_tables_and_images() {
        check("| a | b |\n|---|---|\n| `c` | |\n\nd", "T2 a/b/<c c>/ | P d");
        check("![a][b]\n\n[b]: data:image/png;base64,AA", "P <img a data:image/png;base64,AA>");
    }

    #[test]
    fn html_blocks_are_text() {
        check("<script>\nalert(1)\n</script>\n\nafter", "P <script> alert(1) </script> | P after");
        check("<javascript:alert(1)> [a][b]\n\n[b]: file:///c", "P <javascript:alert(1)> [a][b]");
    }

    #[test]
    fn nested_blocks_are_flattened() {
        check("1. a\n   ```\n   b\n   ```\n2. c\n   - d", "1 a | C b | 2 c/d");
        check("> a\n\n- b\n\n  c\n- d", "P a | L b c/d");
    }

    #[test]
    fn only_blocks_marked_as_yaml_are_highlighted() {
        check("```yaml\nkind: Pod # (1)\n```\n1. a\n\n```sh\nb: c\n```", "Y kind | 1 a | C b: c");
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "([-#`*{}runcopy 1.é\n\\[\\]()]|\\]\\(http://){0,60}") {
            blocks(&text);
        }
    }
}
