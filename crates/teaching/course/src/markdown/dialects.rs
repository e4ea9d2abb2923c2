//! Rewrites the block syntax of site generators as CommonMark and HTML: the admonitions and tabs of
//! MkDocs, Docusaurus and GitHub, and Killercoda's actions.

use super::fence::{Fences, Line, indentation};
use super::inline::{after_attributes, killercoda_action};
use crate::files::is_among;
use crate::sections::scene_comment;

/// The word that marks a code block as runnable, whatever it looks like.
pub(super) const RUN_MARKER: &str = "orrery-run";
const ADMONITIONS: &str =
    "alert note notice info tip hint warning caution danger important callout admonition pageinfo";
/// The deepest indentation that is added to lines, which would otherwise multiply a text's size.
pub(super) const MARGIN_MAX: usize = 40;
/// What separates two groups of tabs.
pub(super) const TAB_GROUP: &str = "\n\n<Tabs>\n\n";
/// The delimiters of comments in HTML and MDX.
const COMMENTS: [(&str, &str); 2] = [("<!--", "-->"), ("{/*", "*/}")];
/// MkDocs indents the content of an admonition by this much.
const INDENT: &str = "    ";

/// A block that holds other blocks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Container {
    Quote,
    Details,
    Tab,
    /// The tab that its group shows first.
    DefaultTab,
}

impl Container {
    pub fn opening(self, title: &str) -> String {
        match self {
            Container::Details => format!("\n<details><summary>{title}</summary>\n\n"),
            Container::Tab | Container::DefaultTab => {
                let marker = if self == Container::DefaultTab { " default" } else { "" };
                format!("\n<TabItem label=\"{}\"{marker}>\n\n", title.replace('"', "&quot;"))
            }
            Container::Quote if title.is_empty() => "\n<blockquote>\n\n".into(),
            Container::Quote => format!("\n<blockquote>\n\n**{title}**\n\n"),
        }
    }

    pub fn closing(self) -> &'static str {
        match self {
            Container::Details => "\n\n</details>\n\n",
            Container::Tab | Container::DefaultTab => "\n\n</TabItem>\n\n",
            Container::Quote => "\n\n</blockquote>\n\n",
        }
    }
}

pub(super) fn is_admonition(name: &str) -> bool {
    is_among(name, ADMONITIONS)
}

/// Returns CommonMark with the same meaning as `source`.
pub(super) fn normalize(source: &str) -> String {
    let mut rewriter = Rewriter::default();
    let mut following = source;
    for line in source.lines() {
        following = following.split_once('\n').unwrap_or_default().1;
        rewriter.read(line, following);
    }
    rewriter.lines.join("\n") + "\n"
}

#[derive(Default)]
struct Rewriter {
    lines: Vec<String>,
    fences: Fences,
    /// The position in `lines` of the last opening fence.
    opening_fence: usize,
    /// The open blocks of MkDocs: the indentation of each marker, and its container.
    indented: Vec<(String, Container)>,
    /// The open `:::` blocks.
    delimited: Vec<Option<Container>>,
    /// What ends the open comment.
    comment_end: Option<&'static str>,
}

impl Rewriter {
    fn read(&mut self, line: &str, following: &str) {
        let line = &self.outdent(line);
        let Some(line) = self.visible_part(line, following) else { return };
        let line = line.as_str();

        match self.fences.classify(line) {
            Line::Opening => {
                self.end_html_block(line);
                self.opening_fence = self.lines.len();
                self.lines.push(line.into());
            }
            Line::Code => self.lines.push(line.into()),
            Line::Closing => {
                let (fence, action) = line.split_at(line.find("{{").unwrap_or(line.len()));
                if matches!(killercoda_action(action), Some(("run", _))) {
                    self.lines[self.opening_fence] += &format!(" {RUN_MARKER}");
                }
                self.close_fence(fence);
            }
            Line::Prose => self.read_prose(line),
        }
    }

    /// Ends a code block, and indents it like its opening fence. Other parsers allow less indentation,
    /// which in CommonMark would end the list item and turn the following text into code.
    fn close_fence(&mut self, fence: &str) {
        let margin = format!("{:.MARGIN_MAX$}", indentation(&self.lines[self.opening_fence]));
        let code = &mut self.lines[self.opening_fence + 1..];
        if code.iter().any(|line| !line.trim().is_empty() && !line.starts_with(&margin)) {
            code.iter_mut().for_each(|line| line.insert_str(0, &margin));
        }

        let is_indented = fence.starts_with(&margin);
        self.lines.push(if is_indented { fence.into() } else { margin + fence.trim_start() });
    }

    /// Removes the indentation of the open MkDocs blocks, and closes those that the line isn't in.
    fn outdent(&mut self, line: &str) -> String {
        let mut line = line.to_owned();
        for level in 0..self.indented.len() {
            let margin = &self.indented[level].0;
            let inner = line.strip_prefix(margin.as_str());
            match inner.and_then(|inner| inner.strip_prefix(INDENT).or(inner.strip_prefix('\t'))) {
                Some(content) => line = format!("{margin}{content}"),
                None if line.trim().is_empty() || self.fences.is_open() => break,
                None => {
                    for (margin, container) in self.indented.split_off(level).into_iter().rev() {
                        self.push_block(&margin, container.closing());
                    }
                    break;
                }
            }
        }
        line
    }

    /// Leaves out comments, which may contain fences. One that names a scene stays.
    fn visible_part(&mut self, line: &str, following: &str) -> Option<String> {
        if self.fences.is_open() {
            return Some(line.into());
        }

        let is_comment = line.trim_start().starts_with("<!--");
        if is_comment && self.comment_end.is_none() && scene_comment(line).is_some() {
            return Some(line.trim_start().into());
        }

        let mut visible = String::new();
        let mut rest = line;
        loop {
            if let Some(end) = self.comment_end {
                let Some((_, after)) = rest.split_once(end) else { break };
                self.comment_end = None;
                rest = if visible.is_empty() { after.trim_start() } else { after };
            }

            let Some((before, (start, end))) = first_comment(rest, following) else {
                visible += rest;
                break;
            };
            visible += if before.trim().is_empty() { "" } else { before };
            rest = &rest[before.len() + start.len()..];
            self.comment_end = Some(end);
        }

        let is_hidden = self.comment_end.is_some() && visible.is_empty();
        (!is_hidden).then_some(visible)
    }

    fn read_prose(&mut self, line: &str) {
        let margin = indentation(line);
        let text = line.trim();

        let is_import =
            line.starts_with("import ") && text.contains(" from ") && text.contains(['\'', '"']);
        let is_attribute_list = text.starts_with("{:") && text.ends_with('}')
            || margin.len() < INDENT.len() && after_attributes(text) == Some("");
        if is_import || is_attribute_list || matches!(text, "[TOC]" | "[[_TOC_]]" | "[[toc]]") {
            return;
        }

        if let Some((container, title)) = mkdocs_marker(text) {
            if text.starts_with("===!") {
                self.push_block(margin, TAB_GROUP);
            }
            self.push_block(margin, &container.opening(&title));
            self.indented.push((margin.into(), container));
        } else if text.starts_with(":::") {
            self.read_delimiter(margin, text.trim_start_matches(':').trim());
        } else if let Some(block) = text.strip_prefix("///").filter(|_| self.is_block(text)) {
            self.read_delimiter(
                margin,
                &block.trim_start_matches('/').trim().replacen(" |", "", 1),
            );
        } else if let Some((kind, title)) = github_alert(text) {
            self.push_block(margin, &format!("> **{}** {title}\n>", capitalize(kind)));
        } else {
            self.end_html_block(line);
            self.lines.push(line.into());
        }
    }

    /// Returns whether a line of slashes opens or closes a block of MkDocs, as `/// tab | Linux` does.
    fn is_block(&self, text: &str) -> bool {
        match text.trim_start_matches('/').split_whitespace().next() {
            Some(kind) => is_admonition(kind) || is_among(kind, "tab details"),
            None => !self.delimited.is_empty(),
        }
    }

    /// Reads what follows `:::`, as in `:::tip[Title]` or `::: details Title`.
    fn read_delimiter(&mut self, margin: &str, text: &str) {
        if text.is_empty() {
            let container = self.delimited.pop().flatten();
            return self.push_block(margin, container.map_or("", Container::closing));
        }

        let text = text.trim_start_matches(['{', '.']);
        let (kind, title) = text.split_once([' ', '[', '{', '}']).unwrap_or((text, ""));
        let title = Some(title.trim_matches([' ', ']', '}'])).filter(|title| !title.is_empty());
        let title = title.map_or(capitalize(kind), str::to_owned);

        let container = match kind {
            "details" | "solution" => Some(Container::Details),
            "tab" | "tab-item" => Some(Container::Tab),
            _ => is_admonition(kind).then_some(Container::Quote),
        };
        self.push_block(margin, &container.map(|it| it.opening(&title)).unwrap_or_default());
        self.delimited.push(container);
    }

    /// Adds a blank line between a tag and the Markdown below it, which CommonMark would read as HTML.
    fn end_html_block(&mut self, line: &str) {
        let Some(previous) = self.lines.last() else { return };
        let tag = previous.trim();
        let is_block_tag =
            tag.starts_with('<') && tag.ends_with('>') || tag.ends_with("</summary>");
        let is_inside_element =
            tag.ends_with("<summary>") || tag.contains("<pre") || tag.contains("<code");
        let is_indented_code = !self.fences.is_open()
            && indentation(line).len() >= indentation(previous).len() + INDENT.len();

        let text = line.trim_start();
        if is_block_tag && !is_inside_element && !is_indented_code && !text.starts_with('<') {
            self.lines.push(String::new());
        }
    }

    fn push_block(&mut self, margin: &str, text: &str) {
        self.lines.extend(text.split('\n').map(|line| format!("{margin}{line}")));
    }
}

/// Returns the text before the first comment of a line, and that comment's delimiters.
///
/// The parser handles an HTML comment within a line, which may name a scene. Inline code has no comments,
/// and a delimiter in a sentence is text unless the line or the `following` ones close it.
fn first_comment<'a>(
    line: &'a str,
    following: &str,
) -> Option<(&'a str, (&'static str, &'static str))> {
    let margin = indentation(line).len();
    let mut is_code = false;

    for (position, symbol) in line.match_indices(['`', '<', '{']) {
        is_code ^= symbol == "`";
        let (before, rest) = line.split_at(position);
        let delimiters = COMMENTS.into_iter().find(|(start, _)| rest.starts_with(start));
        let Some((start, end)) = delimiters.filter(|_| !is_code) else { continue };

        // Searching only up to the next comment keeps this linear.
        let after = &rest[start.len()..];
        let is_closed_in = |text: &str| text.split(start).next().is_some_and(|it| it.contains(end));
        let is_comment = match is_closed_in(after) {
            _ if position == margin => true,
            true => start != "<!--",
            false => !after.contains(start) && is_closed_in(following),
        };
        if is_comment {
            return Some((before, (start, end)));
        }
    }
    None
}

/// Parses `!!! note "Title"`, `???+ tip` or `=== "Tab"`. The space is optional.
fn mkdocs_marker(text: &str) -> Option<(Container, String)> {
    let (marker, rest) = text.split_at_checked(3)?;
    let is_selected = rest.trim_start_matches('!').starts_with('+');
    let rest = rest.trim_start_matches(['+', '!']);
    let title = rest.split('"').nth(1);

    let kind = rest.split(' ').next().unwrap_or_default();
    let has_kind = !rest.is_empty() && kind.chars().all(|c| c.is_ascii_alphabetic() || c == '-');
    let container = match marker {
        "!!!" if has_kind => Container::Quote,
        "???" if has_kind => Container::Details,
        "===" if title.is_some() && is_selected => Container::DefaultTab,
        "===" if title.is_some() => Container::Tab,
        _ => return None,
    };
    Some((container, title.map_or_else(|| capitalize(rest), str::to_owned)))
}

/// Parses `> [!NOTE] Title`.
fn github_alert(text: &str) -> Option<(&str, &str)> {
    let (kind, title) = text.strip_prefix('>')?.trim_start().strip_prefix("[!")?.split_once(']')?;
    kind.chars().all(|c| c.is_ascii_alphabetic()).then_some((kind, title))
}

fn capitalize(word: &str) -> String {
    let mut letters = word.trim().chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters.flat_map(char::to_lowercase)).collect()
}
