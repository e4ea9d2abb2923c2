//! Rewrites the MDX components that hold blocks, so that CommonMark reads their content as MDX does.
//!
//! MDX has no indented code, so the content of a component may be indented at will.

use super::dialects::MARGIN_MAX;
use super::fence::{Fences, Line, indentation};
use super::html::Arguments;

/// The language of a fence whose content Docusaurus reads as MDX.
const MDX_FENCE: &str = "mdx-code-block";
/// The most lines of one tag.
const TAG_LINES_MAX: usize = 30;
/// Deeper components are left as they are, because each line is compared with the open ones.
const DEPTH_MAX: usize = 32;

/// An open component.
struct Component {
    name: String,
    /// How much more its content is indented than the outermost tag. `None` before its first line.
    excess: Option<usize>,
}

/// Puts each component's tags on lines of their own and outdents its content. A `<CodeBlock>` becomes a fence.
pub(super) fn normalize(source: &str) -> String {
    let lines = unwrap_fences(source);
    let mut text = String::new();
    let mut fences = Fences::default();
    let mut open: Vec<Component> = Vec::new();
    // The indentation of the outermost open component, which may be in a list item.
    let mut margin = "";

    let mut position = 0;
    while let Some(&line) = lines.get(position) {
        position += 1;
        let content = line.trim();
        let depth = indentation(line).len().saturating_sub(margin.len());
        let is_prose = fences.classify(line) == Line::Prose;

        let closed = content.strip_circumfix("</", '>');
        if is_prose && let Some(level) = open.iter().rposition(|it| Some(&*it.name) == closed) {
            open.truncate(level);
            text += &format!("\n{margin}{content}\n\n");
            continue;
        }

        let excess = match open.last_mut() {
            Some(component) if !content.is_empty() => *component.excess.get_or_insert(depth),
            _ => 0,
        };
        let tag = if is_prose && open.len() < DEPTH_MAX {
            opening_tag(&lines[position - 1..])
        } else {
            None
        };
        let Some((name, tag, length)) = tag else {
            text += &line[excess.min(depth)..];
            text.push('\n');
            continue;
        };

        if open.is_empty() {
            margin = indentation(line);
            margin = &margin[..margin.len().min(MARGIN_MAX)];
        }
        if name == "CodeBlock" {
            let block = code_block(&lines[position - 1..], margin);
            let (fence, length) = block.unwrap_or_else(|| (format!("{line}\n"), 1));
            text += &fence;
            position += length - 1;
        } else {
            text += &format!("\n{margin}{tag}\n\n");
            position += length - 1;
            open.push(Component { name: name.into(), excess: None });
        }
    }
    text
}

/// Returns the lines without the fences that only wrap MDX.
fn unwrap_fences(source: &str) -> Vec<&str> {
    let mut fences = Fences::default();
    let mut is_wrapper = false;
    let is_kept = |line: &&str| match fences.classify(line) {
        Line::Opening => {
            is_wrapper = line.trim_end().ends_with(MDX_FENCE);
            !is_wrapper
        }
        Line::Closing => !is_wrapper,
        Line::Code | Line::Prose => true,
    };
    source.lines().filter(is_kept).collect()
}

/// Reads the start tag of a component that fills the first lines. Returns its name, the tag on one
/// line, and the number of lines.
fn opening_tag<'a>(lines: &[&'a str]) -> Option<(&'a str, String, usize)> {
    let rest = lines[0].trim().strip_prefix('<')?;
    let (name, after) = rest.split_at(rest.find([' ', '>']).unwrap_or(rest.len()));
    if name == "CodeBlock" {
        return Some((name, String::new(), 1));
    }

    // `<PodName>` is a placeholder.
    let is_name = name.starts_with(char::is_uppercase)
        && name.contains(char::is_lowercase)
        && name.chars().all(|c| c.is_alphanumeric() || c == '.');
    if !is_name || !(after.contains('=') || name.starts_with("Tab")) {
        return None;
    }

    let length = 1 + lines.iter().take(TAG_LINES_MAX).position(|line| line.contains('>'))?;
    let tag = lines[..length].iter().map(|line| line.trim()).collect::<Vec<_>>().join(" ");
    if !tag.ends_with('>') || tag.ends_with("/>") || tag.contains("</") {
        return None;
    }

    // An expression in braces isn't an attribute to CommonMark, which would show the tag as text.
    let tag = tag.split_once("={").map_or(tag.clone(), |(before, _)| format!("{before}=\"\">"));
    Some((name, tag, length))
}

/// Converts the `<CodeBlock>` that starts the lines to a fence. Also returns the number of its lines.
fn code_block(lines: &[&str], margin: &str) -> Option<(String, usize)> {
    let is_boundary = |(position, line): (usize, &&str)| {
        line.contains("</CodeBlock>") || position > 0 && line.contains("<CodeBlock")
    };
    let length = 1 + lines.iter().enumerate().position(is_boundary)?;
    let element = lines[..length].join("\n");
    let (tag, code) = element.split_once("</CodeBlock>")?.0.split_once('>')?;

    let arguments = Arguments::parse(tag.trim_start());
    let language = arguments.get(&["language", "className"]).unwrap_or("text");
    let title = arguments.get(&["title"]).unwrap_or_default();

    // The code is text, or a string in braces.
    let expression = code.trim().strip_circumfix('{', '}');
    let string = expression.map(str::trim).and_then(|code| code.strip_prefix(['`', '"', '\'']));
    let string = string.and_then(|code| code.strip_suffix(['`', '"', '\'']));
    let code = string.map_or(code.into(), unescape);

    let fence = format!("{margin}````");
    let language = language.trim_start_matches("language-");
    Some((format!("\n{fence}{language} title=\"{title}\"\n{code}\n{fence}\n"), length))
}

/// Resolves the escapes of a JavaScript string.
fn unescape(string: &str) -> String {
    let mut text = String::new();
    let mut characters = string.chars();
    while let Some(character) = characters.next() {
        let escaped = if character == '\\' { characters.next() } else { None };
        match escaped {
            Some('n') => text.push('\n'),
            Some('\n') => {}
            _ => text.push(escaped.unwrap_or(character)),
        }
    }
    text
}
