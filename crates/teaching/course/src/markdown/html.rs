//! Splits the HTML in Markdown into tags and text.

use pulldown_cmark::{Event, Parser};

use crate::files::is_among;

const ELEMENTS: &str = "a abbr article aside audio b big blockquote body br button caption center \
    cite code col colgroup dd del details div dl dt em embed figcaption figure font footer form h1 h2 \
    h3 h4 h5 h6 head header hr html i iframe img input ins kbd li link main mark meta nav noscript ol \
    p picture pre s samp script section small source span strike strong style sub summary sup svg \
    table tbody td textarea tfoot th thead tr tt u ul var video wbr";
const TAG_BYTES_MAX: usize = 2_000;

/// Returns whether a name is that of an HTML element, as opposed to a placeholder such as `<pod>`.
pub(crate) fn is_html_element(name: &str) -> bool {
    is_among(&name.to_ascii_lowercase(), ELEMENTS)
}

/// A piece of HTML.
pub(super) enum Token<'a> {
    /// Text, with its character references decoded.
    Text(String),
    /// A start tag, with its name in lowercase.
    Start(String, Arguments<'a>),
    End(String),
}

/// Splits HTML into tokens, without its comments. A tag that names neither an element nor an MDX
/// component is text.
pub(super) fn tokens(html: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut rest = html;
    while let Some(start) = rest.find('<') {
        tokens.push(Token::Text(decode(&rest[..start])));
        rest = &rest[start + 1..];

        if rest.starts_with(['!', '?']) {
            let end = if rest.starts_with("!--") { "-->" } else { ">" };
            rest = rest.split_once(end).map_or("", |(_, after)| after);
        } else if let Some((token, after)) = split_tag(rest) {
            tokens.push(token);
            rest = after;
        } else {
            tokens.push(Token::Text("<".into()));
        }
    }
    tokens.push(Token::Text(decode(rest)));
    tokens
}

/// Splits the text after a `<` into its tag and the rest.
fn split_tag(text: &str) -> Option<(Token<'_>, &str)> {
    let mut quote = None;
    let (end, _) = text.char_indices().take(TAG_BYTES_MAX).find(|(_, c)| {
        if quote == Some(*c) {
            quote = None;
        } else if quote.is_none() && "\"'".contains(*c) {
            quote = Some(*c);
        }
        quote.is_none() && "<>".contains(*c)
    })?;
    let after = text[end..].strip_prefix('>')?;

    let tag = &text[..end];
    let is_end = tag.starts_with('/');
    let content = tag.trim_matches('/');
    let (name, arguments) = content.split_once(char::is_whitespace).unwrap_or((content, ""));

    // `<TabItem value="a">` is a component, but `<PodName>` is a placeholder.
    let is_component = name.starts_with(char::is_uppercase)
        && name.contains(char::is_lowercase)
        && (is_end || tag.ends_with('/') || arguments.contains('=') || name.starts_with("Tab"));
    if !is_component && !is_html_element(name) {
        return None;
    }

    let name = name.to_lowercase();
    let token =
        if is_end { Token::End(name) } else { Token::Start(name, Arguments::parse(arguments)) };
    Some((token, after))
}

/// Decodes character references such as `&amp;`, with the Markdown parser's table.
pub(super) fn decode(text: &str) -> String {
    let mut parts = text.split('&');
    let mut decoded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '#');
        let Some((name, rest)) = part.split_once(';').filter(|(name, _)| is_name(name)) else {
            decoded.extend(["&", part]);
            continue;
        };

        for event in Parser::new(&format!("&{name};")) {
            if let Event::Text(character) = event {
                decoded.push_str(&character);
            }
        }
        decoded.push_str(rest);
    }
    decoded
}

/// The arguments of a tag, a shortcode or a fence, such as `yaml title="pod.yaml"`.
#[derive(Default)]
pub(super) struct Arguments<'a> {
    pub positional: Vec<&'a str>,
    pub named: Vec<(&'a str, &'a str)>,
}

impl<'a> Arguments<'a> {
    pub fn parse(text: &'a str) -> Arguments<'a> {
        let mut arguments = Arguments::default();
        let mut rest = text.trim_start();
        while !rest.is_empty() {
            let name_length = rest.find(|c: char| !c.is_alphanumeric() && !"-_".contains(c));
            let (name, after_name) = rest.split_at(name_length.unwrap_or(0));
            let assigned = after_name.strip_prefix('=');

            let (value, after) = split_value(assigned.unwrap_or(rest));
            match assigned {
                Some(_) => arguments.named.push((name, value)),
                None => arguments.positional.push(value),
            }
            rest = after.trim_start();
        }
        arguments
    }

    /// Returns the value of the first of these names that is set.
    pub fn get(&self, names: &[&str]) -> Option<&'a str> {
        let value = |name: &&str| self.named.iter().find(|(key, _)| key.eq_ignore_ascii_case(name));
        names.iter().find_map(value).map(|(_, value)| *value)
    }
}

/// Splits a word or a quoted string off the start of a text.
fn split_value(text: &str) -> (&str, &str) {
    match text.chars().next() {
        Some(quote @ ('"' | '\'' | '`')) => text[1..].split_once(quote).unwrap_or((&text[1..], "")),
        _ => text.split_once(char::is_whitespace).unwrap_or((text, "")),
    }
}
