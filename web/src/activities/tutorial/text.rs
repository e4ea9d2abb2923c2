//! Renders a chapter, with the links and buttons that act on the course and the cluster.

use std::rc::Rc;

use i18n::t;
use protocol::{
    ChapterSection, Command, CommandBlock, FileCommand, LinkTarget, TextNode, TutorialCommand,
    UserAction, YamlToken,
};
use yew::prelude::*;

use super::scene_menu::icon_of;
use super::{ChapterLink, send};
use crate::page::{Action, Bus, LayoutAction, Tab, TutorialAction, TutorialState};
use crate::places::files::edit_file;
use crate::places::terminal::fill_prompt;
use crate::widgets::missing_image::{LiveImage, missing_image};
use crate::widgets::prose;

/// Properties of [`Text`].
#[derive(Clone, PartialEq, Properties)]
pub struct TextProps {
    /// The open tutorial.
    pub state: TutorialState,
    /// Runs the commands of a block.
    pub onrun: Callback<Rc<[String]>>,
    /// Called when a link to a chapter is followed.
    pub onnavigate: Callback<ChapterLink>,
}

/// Renders the current chapter, or why it isn't there.
#[component]
pub fn Text(props: &TextProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let text = &props.state.text;

    match (&text.nodes, &text.error) {
        (Some(nodes), _) => {
            let block = |(index, node): (usize, &TextNode)| {
                let number = text.sections.partition_point(|section| section.text.start <= index);
                // The rule above a slide without a heading stands in for one.
                if let Some(next) = text.sections.get(number)
                    && number > 0
                    && next.is_slide
                    && next.level == 0
                    && next.text.start == index + 1
                {
                    return html! { <hr data-anchor={next.anchor.clone()} /> };
                }

                let section = text.sections[..number].last();
                prose::render(
                    std::slice::from_ref(node),
                    &ChapterText { props, bus: &bus, section },
                )
            };
            html! { <article>{ for nodes.iter().enumerate().map(block) }</article> }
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

struct ChapterText<'a> {
    props: &'a TextProps,
    bus: &'a Bus,
    /// The section that the nodes are in.
    section: Option<&'a ChapterSection>,
}

impl prose::Renderer for ChapterText<'_> {
    fn special_node(&self, node: &TextNode) -> Option<Html> {
        let state = &self.props.state;

        Some(match node {
            TextNode::Code(code) if state.text.inline_commands.contains(code) => {
                self.inline_command(code)
            }
            TextNode::Heading { level, anchor, children } => {
                let is_current = state.section().is_some_and(|section| section.anchor == *anchor);
                let is_subheading = self
                    .section
                    .is_some_and(|section| section.is_slide && section.anchor != *anchor);
                html! {
                    <@{prose::heading_tag(*level)} data-anchor={anchor.clone()} class={classes!(is_current.then_some("current"), is_subheading.then_some("subheading"))}>
                        { prose::render(children, self) }
                    </@>
                }
            }
            TextNode::Link(target, label) => self.link_in_page(target, label)?,

            TextNode::Image(
                LinkTarget::File(address) | LinkTarget::External(address),
                description,
            ) => {
                let src = state.images.get(address)?.clone();
                html! { <img referrerpolicy="no-referrer" {src} alt={description.clone()} /> }
            }
            TextNode::MissingImage { name, description } => {
                let section = if description.is_empty() { self.section } else { None };
                let caption = section.map_or(description, |section| &section.title);
                missing_image(name, caption, self.live_image())
            }

            TextNode::Commands(block) => self.commands(block),
            TextNode::Yaml { tokens, is_manifest, file_name } => {
                self.yaml(tokens, *is_manifest, file_name.as_deref())
            }
            TextNode::CodeBlock(code) => html! { <pre class="block" tabindex="0">{ code }</pre> },
            _ => return None,
        })
    }
}

impl ChapterText<'_> {
    /// Renders a link to a chapter, a file or the cluster.
    fn link_in_page(&self, target: &LinkTarget, label: &[TextNode]) -> Option<Html> {
        let (title, follow) = match target {
            LinkTarget::External(_) | LinkTarget::Guide(_) => return None,
            LinkTarget::Chapter(path, anchor) => {
                let place = (path.clone(), anchor.clone());
                (path, self.props.onnavigate.reform(move |_| place.clone()))
            }
            LinkTarget::File(path) => {
                (path, edit_file(self.bus, FileCommand::Open(self.in_home(path))))
            }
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
        Some(
            html! { <a href="#" title={title.clone()} {onclick}>{ prose::render(label, self) }</a> },
        )
    }

    fn live_image(&self) -> Option<LiveImage> {
        let section = self.section?;
        let scene = self.props.state.scene_of(section).or(section.live_scene())?;

        let (act, anchor) = (self.bus.act.clone(), AttrValue::from(section.anchor.clone()));
        let onclick = Callback::from(move |_| {
            act.emit(Action::Tutorial(TutorialAction::Read(anchor.clone())));
            act.emit(Action::Tutorial(TutorialAction::ChooseScene(Some(scene))));
        });
        Some(LiveImage { scene_icon: icon_of(scene), onclick })
    }

    /// A sentence may only mention a command, so a click doesn't run it.
    fn inline_command(&self, code: &str) -> Html {
        let (act, line) = (self.bus.act.clone(), code.to_owned());
        let onclick = move |event: MouseEvent| {
            event.prevent_default();
            act.emit(Action::Layout(LayoutAction::Reveal(Tab::Terminal)));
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
            let anchor = self.section.map(|section| AttrValue::from(section.anchor.clone()));
            move |_| {
                // The terminal must not take the place of another section's scene.
                if let Some(anchor) = anchor.clone() {
                    bus.act.emit(Action::Tutorial(TutorialAction::Read(anchor)));
                }
                run(&block, &onrun, &bus);
            }
        };
        html! {
            <div class={classes!("commands", has_run.then_some("ran"), block.has_placeholder.then_some("incomplete"))}>
                <div>
                    <pre>{ for block.script.lines().map(command_line) }</pre>
                    <button type="button" {title} aria-description={block.script.clone()} {onclick}>{ label }</button>
                </div>
                { for block.found_files.iter().map(|(name, path)| html! {
                    <p>{ t!("web-tutorial-found-file", name, path) }</p>
                }) }
                if let Some(name) = self.shown_file(block) {
                    <p>{ t!("web-tutorial-uses-file", name) }</p>
                }
                if !block.output.is_empty() {
                    <p>{ t!("web-tutorial-expected") }</p>
                    <pre tabindex="0">{ &block.output }</pre>
                }
            </div>
        }
    }

    /// Returns the name of a file that a block uses and that the chapter shows.
    fn shown_file(&self, block: &CommandBlock) -> Option<&str> {
        let nodes = self.props.state.text.nodes.as_ref()?;
        let mut names = nodes.iter().filter_map(|node| match node {
            TextNode::Yaml { file_name, .. } => file_name.as_deref(),
            _ => None,
        });
        names.find(|name| block.script.split_whitespace().any(|word| word == *name))
    }

    fn yaml(&self, tokens: &[(YamlToken, String)], is_manifest: bool, name: Option<&str>) -> Html {
        let text = YamlToken::file_text(tokens);
        let onclick = match name {
            Some(name) => {
                Some(edit_file(self.bus, FileCommand::Replace { name: name.into(), text }))
            }
            None => is_manifest.then(|| self.bus.act.reform(move |_| Action::Edit(text.clone()))),
        };

        // The editor applies a manifest to the student's own cluster, so no scene may hide that.
        let onclick = onclick.map(|open| {
            let act = self.bus.act.clone();
            Callback::from(move |event| {
                act.emit(Action::Tutorial(TutorialAction::ChooseScene(None)));
                open.emit(event);
            })
        });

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
    bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Terminal)));
    bus.send.emit(Command::Tutorial(TutorialCommand::Ran(block.index)));

    if block.has_placeholder && !block.found_files.is_empty() {
        fill_prompt(&block.commands.join("\n"));
    } else if block.has_placeholder {
        fill_prompt(block.script.trim());
    } else {
        onrun.emit(block.commands.as_slice().into());
    }
}
