//! Renders a lesson's text as the static HTML that the page shows until its code has arrived.
//!
//! The elements and classes are those of `web/src/widgets/prose.rs`, so that no line moves then.

use std::rc::Rc;

use base::Instant;
use base::xml::escape;
use protocol::{TextElement, TextNode};
use scenario::{LessonSession, Scenario};

use super::html::{self, span, yaml_token};

/// Inline code up to this length stays on one line.
const UNBROKEN_CODE_MAX: usize = 20;

/// Returns the text of each step, up to the first that differs from student to student. `file` is
/// the text from which the lesson was parsed.
pub fn lesson_steps(lesson: &Rc<Scenario>, file: &str) -> Vec<String> {
    let Some(mut session) = LessonSession::start(lesson.clone(), Instant::START) else {
        return Vec::new();
    };
    session.open(lesson.steps.len(), Instant::START);

    // A text in which a variant has filled something in isn't in the file.
    let letters = |text: &str| String::from_iter(text.chars().filter(|c| c.is_alphanumeric()));
    let file = letters(file);
    let count = lesson.steps.iter().take_while(|step| file.contains(&letters(&step.text))).count();

    let state = session.state(Instant::START);
    state.steps.iter().take(count).map(|step| render(&step.text)).collect()
}

fn render(nodes: &[TextNode]) -> String {
    nodes.iter().map(node).collect()
}

fn node(node: &TextNode) -> String {
    let children = render(node.children());

    match node {
        TextNode::Code(text) if text.len() <= UNBROKEN_CODE_MAX => {
            format!("<code>{}</code>", span("word", text))
        }
        TextNode::Code(text) => format!("<code>{}</code>", command(text)),
        TextNode::Term { text, .. } => format!("<dfn>{}</dfn>", escape(text)),
        TextNode::Action(text, _) => {
            format!(r#"<button class="run" data-label="Run" disabled>{}</button>"#, command(text))
        }
        TextNode::Copy(text) => {
            format!(r#"<button class="run copy" disabled>{}</button>"#, command(text))
        }
        TextNode::Heading { level, .. } => {
            let level = (level + 2).min(6);
            format!("<h{level}>{children}</h{level}>")
        }
        TextNode::Element(TextElement::Item, inner)
            if matches!(inner[..], [TextNode::Action(..)]) =>
        {
            format!(r#"<li class="alone">{children}</li>"#)
        }
        TextNode::Element(TextElement::Table, _) => {
            format!(r#"<div class="wide-table"><table>{children}</table></div>"#)
        }
        TextNode::Yaml { tokens, file_name, .. } => {
            let name = span("mono quiet", file_name.as_deref().unwrap_or("YAML"));
            let code: String = tokens.iter().map(yaml_token).collect();
            format!(r#"<div class="manifest"><p>{name}</p><pre>{code}</pre></div>"#)
        }
        _ => html::node(node, children),
    }
}

/// Renders a command so that it wraps only at spaces.
fn command(text: &str) -> String {
    let words: Vec<String> = text.split(' ').map(|word| span("word", word)).collect();
    format!("<span>{}</span>", words.join(" "))
}

#[cfg(test)]
mod tests {
    use scenario::catalog;

    use super::*;

    #[test]
    fn the_text_is_the_same_in_every_variant() {
        let steps = |address: &str| {
            let file = catalog::text(address).unwrap();
            lesson_steps(&Rc::new(Scenario::parse(&file).unwrap()), &file)
        };

        assert!(steps("service")[0].contains("<button class=\"run\""));
        for name in catalog::incident_names() {
            assert_eq!(steps(name), steps(&catalog::with_variant(name, 7)), "{name}");
        }
    }
}
