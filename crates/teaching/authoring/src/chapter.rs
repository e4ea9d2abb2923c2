//! Converts a tutorial's chapter to a lesson, with one step for each section that has commands.

use api::json::Json;
use course::commands::interaction;
use protocol::{LinkTarget, TextElement, TextNode, YamlToken};

use crate::draft::{StepText, list_mut};
use crate::{Draft, object};

/// The most bytes of images that a chapter embeds, so that the lesson still fits in a link.
const IMAGE_BYTES_MAX: usize = 100_000;

/// A chapter, and access to its course's files.
pub struct ChapterSource<'a> {
    /// The chapter.
    pub chapter: &'a course::Chapter,
    /// The course.
    pub files: &'a dyn course::Files,
    /// Returns whether an ignore file lists a path. The lesson gets that file only if a command names it.
    pub is_ignored: &'a dyn Fn(&str) -> bool,
    /// Returns the `data:` URL of an image file.
    pub image_url: &'a dyn Fn(&str) -> Option<String>,
}

/// Returns the files of a course that a chapter's commands name, and then those in the directories
/// that they name.
pub fn needed_files(chapter: &course::Chapter, paths: &[String]) -> Vec<String> {
    let words = command_words(chapter);
    let mut named = Vec::new();
    let mut inside = Vec::new();
    for path in paths {
        let Some(name) = relative(chapter, path) else { continue };
        let contains_file = |word: &&str| *word == "." || name.starts_with(&format!("{word}/"));

        if words.contains(&name) {
            named.push(path.clone());
        } else if !name.ends_with(".md") && words.iter().any(contains_file) {
            inside.push(path.clone());
        }
    }
    [named, inside].concat()
}

/// Returns the words of a chapter's commands, in the form of relative paths.
fn command_words(chapter: &course::Chapter) -> Vec<&str> {
    let mut words = Vec::new();
    TextNode::visit(&chapter.nodes, &mut |node| {
        if let TextNode::Commands(block) = node {
            let all = block.script.split(|c: char| c.is_whitespace() || "='\",<".contains(c));
            words.extend(all.map(|word| word.trim_end_matches('/').trim_start_matches("./")));
        }
    });
    words
}

fn relative<'a>(chapter: &course::Chapter, path: &'a str) -> Option<&'a str> {
    match chapter.folder.as_str() {
        "" => Some(path),
        folder => path.strip_prefix(folder)?.strip_prefix('/'),
    }
}

impl Draft {
    /// Gives a draft without steps a chapter's title, text, files and commands, and suggests checks.
    /// Returns the files that the commands may need, but that a lesson can't hold.
    pub fn add_chapter(&mut self, source: &ChapterSource<'_>) -> Result<Vec<String>, String> {
        let ChapterSource { chapter, files, is_ignored, .. } = source;
        self.lesson.entry("metadata").set("title", chapter.title.as_str());
        self.lesson.remove("files");

        let words = command_words(chapter);
        let mut left_out = Vec::new();
        for path in needed_files(chapter, files.paths()) {
            let Some(name) = relative(chapter, &path) else { continue };
            if is_ignored(&path) && !words.contains(&name) {
                continue;
            }
            if !files.read(&path).is_some_and(|text| self.add_starter_file(name, &text)) {
                left_out.push(name.to_owned());
            }
        }

        let mut writer =
            Writer { source, text: StepText::default(), solution: Vec::new(), image_bytes: 0 };
        for node in &chapter.nodes {
            if matches!(node, TextNode::Heading { .. }) && !writer.solution.is_empty() {
                list_mut(&mut self.lesson, "steps").push(writer.take_step());
            }
            writer.add(node);
        }
        if writer.solution.is_empty() && !self.steps().is_empty() {
            self.lesson.set("next", writer.text.join());
        } else {
            list_mut(&mut self.lesson, "steps").push(writer.take_step());
        }

        let mut cluster = self.cluster_at(0)?;
        let initial_files = cluster.home_files();
        let watch = cluster.watch_files();
        (0..self.steps().len()).try_for_each(|step| self.suggest_checks(step, &mut cluster))?;

        // A command such as `kubectl apply -f .` names a directory, but reads only some of its files.
        for (name, text) in &initial_files {
            if !words.contains(&name.as_str()) && !watch.has_read(name, text) {
                self.remove_starter_file(name);
            }
        }
        Ok(left_out)
    }
}

/// Writes the nodes of one step as lesson Markdown, and collects their commands.
struct Writer<'a> {
    source: &'a ChapterSource<'a>,
    text: StepText,
    solution: Vec<Json>,
    image_bytes: usize,
}

impl Writer<'_> {
    fn add(&mut self, node: &TextNode) {
        match node {
            TextNode::Heading { children, .. } if self.text.body.is_empty() => {
                self.text.heading = self.nodes(children);
            }
            _ => {
                let markdown = self.node(node);
                self.text.body += &format!("{}\n\n", markdown.trim());
            }
        }
    }

    fn take_step(&mut self) -> Json {
        let text = std::mem::take(&mut self.text).join();
        object(&[("text", text.into()), ("solution", std::mem::take(&mut self.solution).into())])
    }

    fn nodes(&mut self, nodes: &[TextNode]) -> String {
        nodes.iter().map(|node| self.node(node)).collect()
    }

    fn node(&mut self, node: &TextNode) -> String {
        match node {
            TextNode::Text(text) => ["\\", "*", "`", "[", "<"]
                .iter()
                .fold(text.clone(), |text, c| text.replace(c, &format!("\\{c}"))),
            TextNode::Code(code) if code.contains('`') => format!("`` {code} ``"),
            TextNode::Code(code) => format!("`{code}`"),
            // The solution follows only one tab of a group.
            TextNode::Element(TextElement::OtherTab, children) => {
                let length = self.solution.len();
                let text = self.nodes(children);
                self.solution.truncate(length);
                text
            }
            TextNode::Element(element, children) => self.element(*element, children),
            TextNode::Heading { children, .. } => format!("\n## {}\n", self.nodes(children)),
            TextNode::Numbered(first, items) => self.list(Some(*first), items),
            TextNode::Link(LinkTarget::External(url), label) => {
                format!("[{}](<{url}>)", self.nodes(label))
            }
            TextNode::Link(_, label) => self.nodes(label),
            TextNode::Image(target, description) => self.image(target, description),
            TextNode::MissingImage { description, .. } => {
                self.node(&TextNode::Text(description.clone()))
            }
            TextNode::Details { summary, children } => {
                format!("\n{}\n{}", self.nodes(summary), self.nodes(children))
            }
            TextNode::Commands(block) => {
                let unattended =
                    block.commands.iter().filter(|command| interaction(command).is_none());
                self.solution.extend(unattended.map(|command| Json::from(command.as_str())));
                fence(if block.has_placeholder { "sh" } else { "sh run" }, &block.script)
                    + &fence("", &block.output)
            }
            TextNode::Yaml { tokens, file_name, .. } => {
                let code = tokens.iter().filter(|(token, _)| *token != YamlToken::Callout);
                let yaml: String = code.map(|(_, text)| text.as_str()).collect();
                if let Some(name) = file_name {
                    let command = format!("cat > {}", crate::commands::quote(name));
                    self.solution.push(crate::commands::with_stdin(&command, &yaml).into());
                }
                fence("yaml", &yaml)
            }
            TextNode::CodeBlock(code) => fence("", code),
            // Only lessons have these.
            TextNode::Term { text, .. } | TextNode::Action(text, _) | TextNode::Copy(text) => {
                text.clone()
            }
        }
    }

    fn element(&mut self, element: TextElement, children: &[TextNode]) -> String {
        if element == TextElement::List {
            return self.list(None, children);
        }

        let text = self.nodes(children);
        match element {
            TextElement::Strong => format!("**{text}**"),
            TextElement::Emphasis => format!("*{text}*"),
            TextElement::Strikethrough => format!("~~{text}~~"),
            TextElement::Sized(_) => text,
            TextElement::LineBreak => " ".into(),
            TextElement::Cell | TextElement::HeaderCell => {
                format!(" {} |", text.trim().replace('\n', " ").replace('|', "\\|"))
            }
            TextElement::Row => format!("|{text}\n"),
            TextElement::Table => {
                let (header, rows) = text.split_once('\n').unwrap_or_default();
                format!("\n{header}\n|{}\n{rows}", "---|".repeat(header.matches(" |").count()))
            }
            _ => format!("\n{text}\n"),
        }
    }

    fn list(&mut self, first_number: Option<u32>, items: &[TextNode]) -> String {
        let mut markdown = String::from("\n");
        for (offset, item) in (0..).zip(items) {
            let marker = first_number
                .map_or("- ".into(), |first| format!("{}. ", first.saturating_add(offset)));
            let text =
                self.node(item).trim().replace('\n', &format!("\n{}", " ".repeat(marker.len())));
            markdown += &format!("{marker}{text}\n");
        }
        markdown
    }

    fn image(&mut self, target: &LinkTarget, description: &str) -> String {
        let (LinkTarget::File(address) | LinkTarget::External(address)) = target else {
            return description.into();
        };
        match (self.source.image_url)(address)
            .filter(|url| self.image_bytes + url.len() <= IMAGE_BYTES_MAX)
        {
            Some(url) => {
                self.image_bytes += url.len();
                self.text.embed(description, &url)
            }
            None => format!("![{description}](<{address}>)"),
        }
    }
}

fn fence(info: &str, code: &str) -> String {
    let mut fence = String::from("```");
    while code.contains(&fence) {
        fence.push('`');
    }
    if code.is_empty() {
        String::new()
    } else {
        format!("\n{fence}{info}\n{}\n{fence}\n", code.trim_end())
    }
}
