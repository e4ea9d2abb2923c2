//! Expands what a site generator would before it reads the Markdown: shortcodes, Liquid tags,
//! included files and variables.
//!
//! Every site defines its own shortcodes, so their meaning is guessed from their names and arguments.

use api::Json;
use i18n::t;

use super::dialects::{Container, MARGIN_MAX, TAB_GROUP, is_admonition};
use super::fence::indentation;
use super::html::Arguments;
use super::links::find_file;
use super::{snippets, without_image_data};
use crate::files::{FileIndex, is_among, is_markdown};
use crate::front_matter;
use crate::generator::Generator;
use crate::settings::Settings;

/// The delimiters of Hugo's shortcodes, Liquid's tags, mdBook's includes and variables.
const DELIMITERS: [(&str, &str); 5] =
    [("{{<", ">}}"), ("{{%", "%}}"), ("{%", "%}"), ("{{#", "}}"), ("{{", "}}")];
/// The Liquid tags that are expanded. Others may be a sample of Jinja in a code block.
const LIQUID_TAGS: &str =
    "raw highlight hint tabs tab code comment include include_relative link fragment";
/// The shortcodes whose content is code, and the arguments that make that so for any other.
const CODE_SHORTCODES: &str = "highlight text code codeblock code-block command terminal";
const LANGUAGE_ARGUMENTS: [&str; 4] = ["codelang", "lang", "language", "syntax"];
const TAB_GROUPS: &str = "tabs tabpane tabset";
const FENCE: &str = "````";
const TAG_BYTES_MAX: usize = 500;
/// How far a shortcode of code may be from its end.
const CODE_BYTES_MAX: usize = 20_000;
const INCLUDE_DEPTH_MAX: usize = 3;
/// Expansion stops at this size, because includes and variables can multiply a text.
const OUTPUT_BYTES_MAX: usize = 1 << 20;
const INCLUDES_MAX: usize = 200;

/// The values and files that a course's templates can use.
pub(crate) struct Templates<'a> {
    index: &'a FileIndex<'a>,
    /// From `orrery.yaml`.
    variables: Vec<(String, String)>,
    /// From the generator's configuration.
    parameters: Vec<(String, String)>,
}

/// A shortcode or variable in a text.
#[derive(Clone, Copy)]
struct Tag<'t> {
    opening: &'static str,
    content: &'t str,
    /// The text that follows it.
    after: &'t str,
}

/// The state of one expansion.
#[derive(Default)]
struct Output {
    text: String,
    /// For each open conditional shortcode, whether its content is shown.
    conditions: Vec<bool>,
    includes: usize,
    /// The name of the shortcode that has opened a fence.
    fenced: Option<String>,
    /// The language that a group of tabs gives its tabs.
    tab_language: Option<String>,
}

impl Output {
    fn is_shown(&self) -> bool {
        self.conditions.last().is_none_or(|is_shown| *is_shown)
    }

    fn push(&mut self, text: &str) {
        if self.is_shown() && self.text.len() < OUTPUT_BYTES_MAX {
            self.text.push_str(text);
        }
    }

    /// Adds lines with the indentation of the current one, so that they stay in its list item.
    fn push_indented(&mut self, text: &str) {
        let line = self.text.rsplit('\n').next().unwrap_or_default();
        let line_start = format!("\n{:.MARGIN_MAX$}", indentation(line));
        self.push(&text.replace('\n', &line_start));
    }

    /// Opens a fence if the shortcode holds code that has none of its own.
    fn open_fence(&mut self, name: &str, arguments: &Arguments<'_>, after: &str) {
        let first = arguments.positional.first().copied().unwrap_or_default();
        let inherited = self.tab_language.as_deref().filter(|_| name == "tab");
        let by_name = is_among(name, CODE_SHORTCODES).then_some(first);
        let Some(language) = arguments.get(&LANGUAGE_ARGUMENTS).or(inherited).or(by_name) else {
            return;
        };

        let is_code =
            arguments.get(&["text"]) != Some("true") && !after.trim_start().starts_with("```");
        if is_code && self.fenced.is_none() && is_paired(name, after) {
            let fence = format!("\n{FENCE}{language}\n");
            self.push_indented(&fence);
            self.fenced = Some(name.into());
        }
    }
}

impl<'a> Templates<'a> {
    pub fn new(index: &'a FileIndex<'a>, settings: &Settings, generator: &Generator) -> Self {
        Templates {
            index,
            variables: settings.variables.clone(),
            parameters: generator.parameters.clone(),
        }
    }

    /// Expands the text of the file at `path`.
    pub fn expand(&self, text: &str, path: &str) -> String {
        let mut output = Output::default();
        self.expand_into(&mut output, text, path, 0);

        let mut text = output.text;
        for (name, value) in &self.variables {
            // A name such as `YOUR_NAME` or `[pod]` is the placeholder itself.
            let is_literal = !name.starts_with(char::is_alphanumeric)
                || name.contains(['_', '-']) && !name.contains(char::is_lowercase);
            let literal = is_literal.then(|| name.clone());
            for placeholder in [Some(format!("<{name}>")), literal].into_iter().flatten() {
                let count = OUTPUT_BYTES_MAX.saturating_sub(text.len()) / value.len().max(1);
                text = text.replacen(&placeholder, value, count);
            }
        }
        text
    }

    /// Returns whether a page with this front matter is part of the site.
    pub fn is_published(&self, fields: &Json) -> bool {
        front_matter::flatten(fields).iter().all(|(name, value)| match condition(name) {
            Some(expected) => self.is_enabled(value.split_whitespace()) == expected,
            None => !(is_among(name, "draft headless hidden unlisted") && value == "true"),
        })
    }

    fn expand_into(&self, output: &mut Output, text: &str, path: &str, depth: usize) {
        let text = snippets::rewrite(text);
        let mut rest = text.as_str();
        while let Some(start) = rest.find('{') {
            output.push(&rest[..start]);
            rest = &rest[start..];

            match split_tag(rest) {
                Some(tag) if self.expand_tag(output, tag, path, depth) => {
                    rest = tag.after;
                }
                _ => {
                    output.push("{");
                    rest = &rest[1..];
                }
            }
        }
        output.push(rest);
    }

    /// Returns false if the text isn't a tag after all, like the actions of a Helm template.
    fn expand_tag(&self, output: &mut Output, tag: Tag<'_>, path: &str, depth: usize) -> bool {
        let Tag { opening, content: tag, after } = tag;
        if opening == "{{" {
            let name = tag.trim_start_matches("site.");
            let value = self.value(name).or((name == "baseurl").then_some(""));
            value.inspect(|value| output.push(value));
            return value.is_some();
        }

        let (name, arguments) = tag.split_once(char::is_whitespace).unwrap_or((tag, ""));
        let closed =
            name.strip_prefix('/').or(name.strip_prefix("end").filter(|_| opening == "{%"));
        let name = closed.unwrap_or(name).to_lowercase();
        let is_tag = match opening {
            "{%" => is_among(&name, LIQUID_TAGS),
            "{{#" => name == "include",
            _ => !name.starts_with('*'),
        };
        if !is_tag {
            return false;
        }

        let arguments = Arguments::parse(arguments);
        let expected = condition(&name);
        if expected.is_some() || name == "comment" {
            if closed.is_some() {
                output.conditions.pop();
            } else {
                let holds = Some(self.is_enabled(arguments.positional.iter().copied())) == expected;
                output.conditions.push(holds && output.is_shown());
            }
        } else if closed.is_some() {
            if output.fenced.take_if(|fenced| *fenced == name).is_some() {
                output.push_indented(&format!("\n{FENCE}\n"));
            }
            let other = if is_among(&name, TAB_GROUPS) { "\n\n</Tabs>\n\n" } else { "" };
            output.push_indented(container(&name).map_or(other, Container::closing));
        } else if is_among(&name, TAB_GROUPS) {
            output.tab_language = arguments.get(&LANGUAGE_ARGUMENTS).map(str::to_owned);
            output.push_indented(TAB_GROUP);
        } else if let Some(file) = included_file(&name, &arguments) {
            self.include(output, file, &arguments, path, depth);
        } else {
            let text = self.opening_text(&name, &arguments);
            output.push_indented(&text);
            if tag.ends_with('/') {
                output.push_indented(container(&name).map_or("", Container::closing));
            } else if opening != "{{%" || name == "highlight" {
                output.open_fence(&name, &arguments, after);
            }
        }
        true
    }

    fn opening_text(&self, name: &str, arguments: &Arguments<'_>) -> String {
        let first = arguments.positional.first().copied().unwrap_or_default();
        let title = arguments.get(&["title", "header", "name", "label", "summary", "tabName"]);

        match name {
            "param" | "var" => self.value(first).map_or(format!("<{first}>"), str::to_owned),
            "ref" | "relref" => first.to_owned(),
            "link" if is_markdown(first) => format!("/{first}"),
            "link" => format!("[{first}](<{first}>)"),
            "figure" | "img" | "image" => {
                let description = arguments.get(&["alt", "caption", "title"]).unwrap_or_default();
                format!("![{description}](<{}>)", arguments.get(&["src"]).unwrap_or(first))
            }
            _ => match container(name) {
                Some(Container::Quote) => Container::Quote.opening(title.unwrap_or_default()),
                Some(container) => container.opening(title.unwrap_or(first)),
                None => arguments.get(&["text"]).unwrap_or_default().to_owned(),
            },
        }
    }

    fn include(
        &self,
        output: &mut Output,
        file: &str,
        arguments: &Arguments<'_>,
        path: &str,
        depth: usize,
    ) {
        if !output.is_shown() {
            return;
        }
        if output.includes >= INCLUDES_MAX {
            return self.index.omit(t!("course-includes-too-many", path, max = INCLUDES_MAX));
        }
        output.includes += 1;

        let written = file;
        let (name, selector) = written.split_once(':').unwrap_or((written, ""));
        let Some(file) = find_file(self.index, path, name) else {
            return self.index.note_missing_include(written);
        };
        if depth >= INCLUDE_DEPTH_MAX {
            // A chapter that includes itself has been read already.
            if file != path {
                self.index.omit(t!("course-includes-too-deep", file, max = INCLUDE_DEPTH_MAX));
            }
            return;
        }
        let Some(text) = self.index.require(&file) else { return };
        let Some(text) = snippets::select(&text, selector) else {
            return self.index.note_missing_include(written);
        };

        // A shortcode adds its own fence. Other includes are written inside one.
        if is_markdown(&file) {
            let body = without_image_data(front_matter::split(&text).1);
            self.expand_into(output, &body, path, depth + 1);
        } else if arguments.named.is_empty() {
            output.push_indented(text.trim_end());
        } else {
            let language = file.rsplit('.').next().unwrap_or_default();
            output.push_indented(&format!("\n````{language}\n{}\n````\n", text.trim_end()));
        }
    }

    fn value(&self, name: &str) -> Option<&str> {
        let mut values = self.variables.iter().chain(&self.parameters);
        values.find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value.as_str())
    }

    /// Returns whether any of these variants of the course is turned on: by a value of `true`, or in
    /// a list of what is enabled.
    fn is_enabled<'n>(&self, mut names: impl Iterator<Item = &'n str>) -> bool {
        names.any(|name| match self.value(name).map(str::to_lowercase) {
            // Variables keep their spelling, and YAML has several for each boolean.
            Some(value) if is_among(&value, "true yes y on") => true,
            Some(value) if is_among(&value, "false no n off") => false,
            _ => {
                let mut lists = self.parameters.iter().filter(|(key, _)| key.contains("enabled"));
                lists.any(|(_, list)| is_among(name, list))
            }
        })
    }
}

/// Returns whether the text after a shortcode closes it before opening another with that name.
fn is_paired(name: &str, after: &str) -> bool {
    let nearby = &after[..after.floor_char_boundary(CODE_BYTES_MAX)];
    for (position, _) in nearby.match_indices(name) {
        let before = nearby[..position].trim_end_matches(' ');
        if before.ends_with('/') || before.ends_with("end") {
            return true;
        }
        if ["{{<", "{{%", "{%"].iter().any(|opening| before.ends_with(opening)) {
            return false;
        }
    }
    false
}

/// Reads the tag that starts a text.
fn split_tag(text: &str) -> Option<Tag<'_>> {
    let (opening, closing) = DELIMITERS.iter().find(|(opening, _)| text.starts_with(opening))?;
    let rest = &text[opening.len()..];
    let end = rest[..rest.floor_char_boundary(TAG_BYTES_MAX)].find(closing)?;
    let content = rest[..end].trim_matches([' ', '\n', '-']);
    Some(Tag { opening, content, after: &rest[end + closing.len()..] })
}

/// For a conditional shortcode, returns whether its content is for a variant that is turned on or off.
fn condition(name: &str) -> Option<bool> {
    let name = name.replace(['-', '_'], "");
    let name = name.strip_prefix("only").or(name.strip_prefix("show")).unwrap_or(&name);
    match name {
        "if" | "when" => Some(true),
        "ifnot" | "whennot" | "unless" => Some(false),
        _ => None,
    }
}

fn container(name: &str) -> Option<Container> {
    if is_among(name, "details expand collapse spoiler solution accordion") {
        Some(Container::Details)
    } else if name == "tab" {
        Some(Container::Tab)
    } else {
        is_admonition(name).then_some(Container::Quote)
    }
}

fn included_file<'t>(name: &str, arguments: &Arguments<'t>) -> Option<&'t str> {
    let is_include = name.starts_with("include") || name == "readfile";
    let first = arguments.positional.first().copied().filter(|_| is_include);
    arguments.get(&["file"]).or(first)
}
