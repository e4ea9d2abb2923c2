//! Rewrites a slide as CommonMark. Content classes, slots, components and the HTML for a layout are
//! reduced to their content.

use base::BTreeSet;

use super::rows::{Row, code_span, nearby, tag};
use super::syntax::Tool;
use crate::files::is_among;
use crate::markdown::fence::indentation;
use crate::markdown::html::{Arguments, is_html_element};

const LAYOUT_ELEMENTS: &str =
    "div p center section figure figcaption header footer main article template textarea script";
const KEPT_ATTRIBUTES: &str = "src alt href width height style class";

/// Rewrites the rows of one slide, or of its notes.
pub(super) struct Markup<'a> {
    tool: Tool,
    /// The names in the deck's end tags, which tell a component from a placeholder such as `<pod>`.
    end_tags: &'a BTreeSet<&'a str>,
    pub text: String,
    /// The addresses of the background images.
    pub backgrounds: Vec<String>,
    /// For each open bracket, whether it belongs to a content class.
    brackets: Vec<bool>,
    /// The indentation that only shows the nesting of tags. `None` directly below a tag.
    margin: Option<usize>,
}

impl<'a> Markup<'a> {
    pub fn new(tool: Tool, end_tags: &'a BTreeSet<&'a str>) -> Markup<'a> {
        Markup {
            tool,
            end_tags,
            text: String::new(),
            backgrounds: Vec::new(),
            brackets: Vec::new(),
            margin: Some(0),
        }
    }

    pub fn push(&mut self, row: &Row<'_>) {
        if row.is_blank() {
            return self.text.push('\n');
        }

        let content = row.text.trim();
        let depth = indentation(&row.text).len();
        let is_tag = !row.is_code && tag(content).is_some();
        let margin =
            if is_tag && depth > 3 { depth } else { self.margin.unwrap_or(depth).min(depth) };
        let is_wrapper = is_tag && depth == margin || class_opening(content) == Some(content);
        self.margin = (!is_wrapper).then_some(margin);

        if row.is_code {
            self.push_code(&row.text, margin);
        } else {
            self.push_line(&row.text[margin..]);
        }
    }

    fn push_code(&mut self, block: &str, margin: usize) {
        let lines: Vec<&str> =
            block.lines().map(|line| &line[margin.min(indentation(line).len())..]).collect();
        let [opening, code @ .., closing] = &lines[..] else {
            self.text.extend([block, "\n"]);
            return;
        };

        // Slidev animates between the blocks inside this one.
        if opening.contains("magic-move") {
            self.text += &(code.join("\n") + "\n");
            return;
        }

        self.text.extend([*opening, "\n"]);
        let has_stars = is_among(opening.trim_matches(['`', ' ']), "yaml yml json bash sh shell");
        for line in code {
            if self.tool == Tool::Remark {
                self.text += &without_highlights(line, has_stars);
            } else {
                self.text += line;
            }
            self.text.push('\n');
        }
        self.text.extend([*closing, "\n"]);
    }

    pub fn push_line(&mut self, line: &str) {
        let content = line.trim();
        let is_slot =
            self.tool == Tool::Slidev && content.starts_with("::") && !content.starts_with(":::");
        if is_slot {
            return self.text.push('\n');
        }

        // The parser of remark and of older reveal.js needs no space after a heading's marker.
        let mut rest = line;
        let title = line.trim_start_matches('#');
        if matches!(self.tool, Tool::Remark | Tool::Reveal)
            && title != line
            && title.starts_with(char::is_alphabetic)
        {
            self.text.extend([&line[..line.len() - title.len()], " "]);
            rest = title;
        }

        while let Some(position) = rest.find(['`', '<', '!', '.', '[', ']']) {
            self.text += &rest[..position];
            rest = &rest[position..];
            rest = &rest[self.push_span(rest, content.starts_with('<'))..];
        }
        // Marp keeps the line breaks of a paragraph.
        let has_break = self.tool == Tool::Marp && !rest.ends_with('\\') && !content.ends_with('>');
        self.text.extend([rest, if has_break { "  \n" } else { "\n" }]);
    }

    /// Rewrites the syntax that starts a text, and returns its length.
    fn push_span(&mut self, text: &str, is_html_line: bool) -> usize {
        if let Some(tag) = tag(text) {
            let replacement = self.rewrite_tag(tag, is_html_line);
            self.text += &replacement;
            return tag.len();
        }
        if let Some(length) = self.push_image(text) {
            return length;
        }

        // `{.items[0]}` is a JSONPath.
        if self.tool == Tool::Remark
            && let Some(class) = class_opening(text)
            && !self.text.ends_with(['{', '\\'])
            && !["0]", "*]", "]"].iter().any(|index| {
                text[class.len()..].starts_with(index) && self.text.ends_with(char::is_alphanumeric)
            })
        {
            self.brackets.push(true);
            return class.len();
        }

        let span = if text.starts_with('`') { code_span(text) } else { &text[..1] };
        if span == "[" {
            self.brackets.push(false);
        }
        if span != "]" || self.brackets.pop() != Some(true) {
            self.text += span;
        }
        span.len()
    }

    /// Reads a background image of Marp, or an image with HackMD's `=300x200`, and returns its length.
    fn push_image(&mut self, text: &str) -> Option<usize> {
        let (description, rest) = nearby(text.strip_prefix("![")?).split_once(']')?;
        let (target, _) = rest.strip_prefix('(')?.split_once(')')?;

        if is_among("bg", description) {
            self.backgrounds.push(target.split(" \"").next()?.into());
        } else if target.contains(' ') && !target.contains(['"', '\'', '<', '(', '=']) {
            // Unlike CommonMark, the parsers of remark and reveal.js allow a space in an address.
            self.text += &format!("![{description}](<{}>)", target.trim());
        } else {
            let (address, size) = target.rsplit_once(" =")?;
            let (width, height) = size.split_once('x')?;
            let size = if width.is_empty() { format!("h:{height}") } else { format!("w:{width}") };
            self.text += &format!("![{description} {size}]({address})");
        }
        Some("![]()".len() + description.len() + target.len())
    }

    fn rewrite_tag(&self, tag: &str, is_html_line: bool) -> String {
        let content = tag[1..tag.len() - 1].trim_matches('/');
        let (name, attributes) = content.split_once(char::is_whitespace).unwrap_or((content, ""));
        let attributes = Arguments::parse(attributes);
        let is_empty = tag.ends_with("/>");
        let boundary = if is_html_line { "\n\n" } else { " " };

        if is_among(name, LAYOUT_ELEMENTS) {
            return boundary.into();
        }
        if is_among(name, "span font small big") {
            return String::new();
        }
        if is_among(name, "iframe video audio source embed") {
            return format!(" {} ", attributes.get(&["src", "data-src"]).unwrap_or_default());
        }
        if is_html_element(name) && name != "Svg" {
            return if tag.starts_with("</") { tag.into() } else { start_tag(name, &attributes) };
        }

        let is_component = is_empty || !attributes.named.is_empty() || self.end_tags.contains(name);
        if !is_component || name.contains('/') {
            return tag.into();
        }
        match attributes.get(&["title", "label", "text", "caption"]) {
            Some(title) => format!("{boundary}{title}{boundary}"),
            // The name stands for what can't be drawn. Those in lowercase are icons and arrows.
            None if is_empty && name.starts_with(char::is_uppercase) => format!("*\\[{name}\\]*"),
            None => String::new(),
        }
    }
}

/// Writes a tag without the attributes of Vue, with which CommonMark would take it for text.
fn start_tag(name: &str, attributes: &Arguments<'_>) -> String {
    let mut tag = format!("<{name}");
    for (key, value) in &attributes.named {
        let key = key.trim_start_matches("data-");
        if is_among(key, KEPT_ATTRIBUTES) {
            tag += &format!(" {key}=\"{}\"", value.replace('"', "&quot;"));
        }
    }
    tag + ">"
}

/// Returns the content class of remark that starts a text, such as `.small[`.
pub(crate) fn class_opening(text: &str) -> Option<&str> {
    const NAME_BYTES_MAX: usize = 80;

    let name = text.strip_prefix('.').filter(|name| name.starts_with(char::is_alphabetic))?;
    let is_name = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    let length = name.bytes().take(NAME_BYTES_MAX).take_while(is_name).count();
    name[length..].starts_with('[').then(|| &text[..length + 2])
}

/// Removes the star and the backticks with which remark highlights code. Highlighted capitals are a
/// placeholder.
fn without_highlights(line: &str, has_stars: bool) -> String {
    let line = match line.strip_prefix('*') {
        Some(rest) if has_stars && rest.starts_with(' ') => format!(" {rest}"),
        Some(rest) if has_stars && rest.starts_with(char::is_alphabetic) => rest.to_owned(),
        _ => line.to_owned(),
    };
    if !line.matches('`').count().is_multiple_of(2) {
        return line;
    }

    let rewrite = |(position, part): (usize, &str)| {
        let is_name = part.len() > 1
            && part.starts_with(char::is_uppercase)
            && part.chars().all(|c| c.is_uppercase() || "-_".contains(c));
        if position % 2 == 1 && is_name { format!("<{part}>") } else { part.to_owned() }
    };
    line.split('`').enumerate().map(rewrite).collect()
}
