//! Renders a chapter. Every node becomes an element that this module chooses, with no attribute
//! from the course except a link's `http` or `https` URL.

use std::rc::Rc;

use i18n::t;
use protocol::{
    Command, CommandBlock, FileCommand, LinkTarget, TextElement, TextNode, TutorialCommand,
    UserAction, YamlToken,
};
use yew::prelude::*;

use super::{Place, edit, send};
use crate::page::{Action, BottomTab, Bus, LayoutAction, TutorialState};
use crate::panel::learn::prose;
use crate::panel::terminal::fill_prompt;

/// Properties of [`Text`].
#[derive(Clone, PartialEq, Properties)]
pub struct TextProps {
    /// The open tutorial.
    pub state: TutorialState,
    /// Runs the commands of a block.
    pub onrun: Callback<Rc<[String]>>,
    /// Called when a link to a chapter is followed.
    pub onnavigate: Callback<Place>,
}

/// Renders the current chapter, or why it isn't there.
#[component]
pub fn Text(props: &TextProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let text = &props.state.text;

    match (&text.nodes, &text.error) {
        (Some(nodes), _) => {
            let renderer = Renderer { props, bus: &bus, section_level: section_level(nodes) };
            html! { <article>{ renderer.nodes(nodes) }</article> }
        }
        (None, Some(error)) => html! {
            <div class="hint failed" role="alert">
                <p>{ error }</p>
                <button type="button" class="link" onclick={send(&bus, TutorialCommand::Show(text.path.clone()))}>{ t!("web-tutorial-retry") }</button>
            </div>
        },
        (None, None) => html! { <p class="quiet">{ t!("web-loading") }</p> },
    }
}

/// Returns the anchor and title of each main section of a chapter.
pub fn sections(nodes: &[TextNode]) -> Vec<(&str, String)> {
    let wanted = section_level(nodes);
    let sections = nodes.iter().filter_map(|node| match node {
        TextNode::Heading { level, anchor, children } if Some(*level) == wanted => {
            Some((anchor.as_str(), plain_text(children)))
        }
        _ => None,
    });
    sections.collect()
}

/// Returns the highest heading level that occurs more than once. A single heading is a title.
fn section_level(nodes: &[TextNode]) -> Option<u8> {
    let is_heading = |node: &TextNode, wanted: u8| matches!(node, TextNode::Heading { level, .. } if *level == wanted);
    (1..=6).find(|level| nodes.iter().filter(|node| is_heading(node, *level)).count() > 1)
}

fn plain_text(nodes: &[TextNode]) -> String {
    let mut text = String::new();
    TextNode::visit(nodes, &mut |node| {
        if let TextNode::Text(part) | TextNode::Code(part) = node {
            text.push_str(part);
        }
    });
    text
}

struct Renderer<'a> {
    props: &'a TextProps,
    bus: &'a Bus,
    section_level: Option<u8>,
}

impl Renderer<'_> {
    fn nodes(&self, nodes: &[TextNode]) -> Html {
        nodes.iter().map(|node| self.node(node)).collect()
    }

    fn node(&self, node: &TextNode) -> Html {
        match node {
            TextNode::Text(text) => html! { text },
            TextNode::Code(code) if self.props.state.text.inline_commands.contains(code) => {
                self.inline_command(code)
            }
            TextNode::Code(code) => html! { <code>{ prose::command(code) }</code> },
            TextNode::Element(element, children) => self.element(*element, children),
            // The course's title in the header is an h2.
            TextNode::Heading { level, anchor, children } => html! {
                <@{format!("h{}", (level + 2).min(6))} data-anchor={anchor.clone()}
                    data-section={(Some(*level) == self.section_level).then_some("")}>{ self.nodes(children) }</@>
            },
            TextNode::Numbered(first, items) => {
                html! { <ol start={first.to_string()}>{ self.nodes(items) }</ol> }
            }
            TextNode::Link(target, children) => self.link(target, self.nodes(children)),
            TextNode::Image(source, description) => self.image(source, description),
            TextNode::Details { summary, children } => html! {
                <details><summary>{ self.nodes(summary) }</summary>{ self.nodes(children) }</details>
            },
            TextNode::Commands(block) => self.commands(block),
            TextNode::Yaml { tokens, is_manifest, file_name } => {
                self.yaml(tokens, *is_manifest, file_name.as_deref())
            }
            TextNode::CodeBlock(code) => html! { <pre class="block" tabindex="0">{ code }</pre> },
        }
    }

    fn element(&self, element: TextElement, children: &[TextNode]) -> Html {
        let children = self.nodes(children);
        let tag = match element {
            TextElement::LineBreak => return html! { <br /> },
            TextElement::Rule => return html! { <hr /> },
            TextElement::Table => return prose::table(children),
            TextElement::Paragraph => "p",
            TextElement::Quote => "blockquote",
            TextElement::List => "ul",
            TextElement::Item => "li",
            TextElement::Row => "tr",
            TextElement::HeaderCell => "th",
            TextElement::Cell => "td",
            TextElement::Strong => "strong",
            TextElement::Emphasis => "em",
            TextElement::Strikethrough => "s",
        };
        html! { <@{tag}>{ children }</@> }
    }

    fn link(&self, target: &LinkTarget, label: Html) -> Html {
        let (title, follow) = match target {
            LinkTarget::External(url) => {
                return html! { <a href={url.clone()} title={url.clone()} target="_blank" rel="noopener noreferrer">{ label }</a> };
            }
            LinkTarget::Chapter(path, anchor) => {
                let place = (path.clone(), anchor.clone());
                (path, self.props.onnavigate.reform(move |_| place.clone()))
            }
            LinkTarget::File(path) => (path, edit(self.bus, FileCommand::Open(self.in_home(path)))),
            LinkTarget::Cluster(url) => {
                let (bus, action) = (self.bus.clone(), UserAction::Open(url.clone()));
                (url, Callback::from(move |_| bus.perform(&action)))
            }
        };

        // Unlike a button, a link wraps with the text around it.
        let onclick = move |event: MouseEvent| {
            event.prevent_default();
            follow.emit(event);
        };
        html! { <a href="#" title={title.clone()} {onclick}>{ label }</a> }
    }

    fn image(&self, source: &LinkTarget, description: &str) -> Html {
        match source {
            LinkTarget::File(address) | LinkTarget::External(address) => {
                let downloaded = self.props.state.images.get(address);
                prose::image(description, downloaded.map_or(address.as_str(), AttrValue::as_str))
            }
            LinkTarget::Chapter(..) | LinkTarget::Cluster(_) => html! { description },
        }
    }

    /// A sentence may only mention a command, so a click doesn't run it.
    fn inline_command(&self, code: &str) -> Html {
        let (act, line) = (self.bus.act.clone(), code.to_owned());
        let onclick = move |event: MouseEvent| {
            event.prevent_default();
            act.emit(Action::Layout(LayoutAction::BottomTab(BottomTab::Terminal)));
            fill_prompt(&line);
        };
        html! { <a href="#" class="inline-command" title={t!("web-tutorial-inline-hint")} {onclick}><code>{ prose::command(code) }</code></a> }
    }

    fn commands(&self, block: &CommandBlock) -> Html {
        let TutorialState { contents, text, .. } = &self.props.state;
        let has_run = contents
            .progress
            .ran
            .iter()
            .any(|(chapter, index)| *chapter == text.path && *index == block.index);
        let (label, title) = match (block.has_placeholder, has_run) {
            (true, _) => (t!("web-tutorial-fill-in"), t!("web-tutorial-fill-in-hint")),
            (false, true) => (t!("web-lesson-run-again"), t!("web-run-hint")),
            (false, false) => (t!("web-lesson-run"), t!("web-run-hint")),
        };

        let onclick = {
            let (bus, block, onrun) = (self.bus.clone(), block.clone(), self.props.onrun.clone());
            move |_| run(&block, &onrun, &bus)
        };
        html! {
            <div class={classes!("commands", has_run.then_some("ran"), block.has_placeholder.then_some("incomplete"))}>
                <div>
                    <pre>{ for block.script.lines().map(command_line) }</pre>
                    <button type="button" {title} aria-description={block.script.clone()} {onclick}>{ label }</button>
                </div>
                if !block.output.is_empty() {
                    <p>{ t!("web-tutorial-expected") }</p>
                    <pre tabindex="0">{ &block.output }</pre>
                }
            </div>
        }
    }

    fn yaml(&self, tokens: &[(YamlToken, String)], is_manifest: bool, name: Option<&str>) -> Html {
        let text = prose::without_callouts(tokens);
        let onclick = match name {
            Some(name) => {
                let path = format!("{}/{name}", self.props.state.text.directory);
                let name = self.in_home(path.trim_start_matches('/'));
                Some(edit(self.bus, FileCommand::Add { name, text }))
            }
            None => is_manifest.then(|| self.bus.act.reform(move |_| Action::Edit(text.clone()))),
        };

        html! {
            <div class="manifest">
                if let Some(onclick) = onclick {
                    <p>
                        <span class="mono quiet">{ name.unwrap_or("YAML") }</span>
                        <button type="button" class="button" {onclick}>{ t!("web-lesson-open-editor") }</button>
                    </p>
                }
                { prose::highlighted(tokens) }
            </div>
        }
    }

    fn in_home(&self, path: &str) -> String {
        format!("{}/{path}", self.props.state.contents.progress.folder)
    }
}

fn command_line(line: &str) -> Html {
    let is_comment = line.trim_start().starts_with('#');
    html! { <div class={classes!(is_comment.then_some("quiet"))}>{ prose::command(line) }</div> }
}

fn run(block: &CommandBlock, onrun: &Callback<Rc<[String]>>, bus: &Bus) {
    bus.act.emit(Action::Layout(LayoutAction::BottomTab(BottomTab::Terminal)));
    bus.send.emit(Command::Tutorial(TutorialCommand::Ran(block.index)));

    if block.has_placeholder {
        fill_prompt(block.script.trim());
    } else {
        onrun.emit(block.commands.as_slice().into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(levels: &[u8], expected: &[&str]) {
        let heading = |(index, level): (usize, &u8)| TextNode::Heading {
            level: *level,
            anchor: index.to_string(),
            children: Vec::new(),
        };
        let nodes: Vec<_> = levels.iter().enumerate().map(heading).collect();
        let anchors: Vec<_> = sections(&nodes).into_iter().map(|(anchor, _)| anchor).collect();
        assert_eq!(anchors, expected);
    }

    #[test]
    fn sections_are_the_highest_repeated_headings() {
        check(&[1, 2, 3, 3, 2], &["1", "4"]);
        check(&[1, 2, 1], &["0", "2"]);
        check(&[1, 2], &[]);
    }
}
