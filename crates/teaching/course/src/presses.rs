//! Decides what the slides of a chapter run, with one press for each command.
//!
//! Both the scene of a presented deck and the course check take their commands from here.

mod command_kind;
mod manifests;

use base::{BTreeMap, BTreeSet};
use i18n::t;
use protocol::{ChapterSection, CommandBlock, TextElement, TextNode, YamlToken, shell_word};

use crate::Chapter;
use crate::commands::{self, Interaction};
use crate::here_document::write_file;
use command_kind::{concerns_cluster, is_installation};
pub(crate) use manifests::DeckCommands;
use manifests::{ImmutableValues, ObjectId, OwnManifest};

/// The API groups of the files that configure a new cluster.
const CONFIGURATION_GROUPS: [&str; 2] = ["kind.x-k8s.io/", "k3d.io/"];

/// One command that a slide runs.
pub(crate) struct Press<'a> {
    /// The block of commands or the manifest that it comes from.
    pub source: &'a TextNode,
    /// The commands that save the files shown since the last press.
    pub setup: Vec<String>,
    pub command: String,
    /// What the room reads in place of the diagram's summary.
    pub sentence: Option<String>,
}

/// Why a command gets no press, even if the others in its block do.
#[derive(Clone, Copy)]
pub(crate) enum Exclusion {
    Placeholder,
    Editor,
    /// It opens a shell, or is meant for the shell that an earlier command opens.
    Shell,
    /// It concerns the lecturer's own computer, or needs a cloud account.
    Installation,
}

/// Returns the presses of each slide that has a step, in the order of the text.
pub(crate) fn presses(chapter: &Chapter) -> Vec<Vec<Press<'_>>> {
    let deck = DeckCommands::read(&chapter.nodes, &chapter.sections);
    let mut shown = ShownYaml::default();
    let mut slides = Vec::new();

    for (index, section) in chapter.sections.iter().enumerate() {
        let blocks = visible_blocks(&chapter.nodes[section.text.clone()]);
        let mut manifests = BTreeMap::new();
        if plays_manifests(section) {
            manifests = final_manifests(&blocks, index, &deck);
        }

        let mut presses = Vec::new();
        for (position, node) in blocks.into_iter().enumerate() {
            if let Some(manifest) = manifests.remove(&position) {
                presses.extend(shown.manifest_presses(manifest, node));
            }

            match node {
                TextNode::Yaml { tokens, file_name, .. } => {
                    shown.add(file_name.as_deref(), &YamlToken::file_text(tokens));
                }
                TextNode::Commands(block) if section.command_step.is_some() => {
                    for command in unattended(&block.commands) {
                        presses.push(shown.command_press(command, block, node));
                    }
                }
                _ => {}
            }
        }
        if section.command_step.is_some() {
            slides.push(presses);
        }
    }
    slides
}

/// Returns the scripts in the speaker notes. They get no press, but the lecturer may type them.
pub(crate) fn scripts_in_notes(chapter: &Chapter) -> Vec<&str> {
    let mut scripts = Vec::new();
    for node in chapter.sections.iter().flat_map(|section| visible_blocks(&section.notes)) {
        if let TextNode::Commands(block) = node {
            scripts.push(block.script.as_str());
        }
    }
    scripts
}

/// Returns whether a section's text has a command that is worth a press.
pub(crate) fn has_commands(nodes: &[TextNode]) -> bool {
    visible_blocks(nodes).into_iter().any(|node| match node {
        TextNode::Commands(block) => {
            unattended(&commands::split(&block.script)).any(concerns_cluster)
        }
        _ => false,
    })
}

/// Returns whether the text of the section with this index has a manifest that is worth a press.
pub(crate) fn has_own_manifest(nodes: &[TextNode], index: usize, deck: &DeckCommands<'_>) -> bool {
    visible_blocks(nodes).into_iter().any(|node| deck.own_manifest(node, index).is_some())
}

/// Returns for each command of a block why it gets no press, if that is so.
pub(crate) fn exclusions(block: &[String]) -> Vec<Option<Exclusion>> {
    let has_clone = block.iter().any(|command| command.starts_with("git clone"));
    let mut is_in_shell = false;
    let mut exclusions = Vec::new();

    for command in block {
        is_in_shell |= commands::opens_shell(command);
        let enters_clone = has_clone && command.starts_with("cd ");
        exclusions.push(match commands::interaction(command) {
            Some(Interaction::Placeholder) => Some(Exclusion::Placeholder),
            Some(Interaction::Editor) => Some(Exclusion::Editor),
            _ if is_in_shell => Some(Exclusion::Shell),
            _ if enters_clone || is_installation(command) => Some(Exclusion::Installation),
            _ => None,
        });
    }
    exclusions
}

/// Returns the commands of a block that aren't excluded.
fn unattended(block: &[String]) -> impl Iterator<Item = &str> {
    let commands = block.iter().zip(exclusions(block));
    commands.filter(|(_, exclusion)| exclusion.is_none()).map(|(command, _)| command.as_str())
}

/// Returns the last version of each of a slide's own manifests, by its position among the blocks. A
/// slide may build one up in several versions, of which the earlier ones are incomplete.
fn final_manifests(
    blocks: &[&TextNode],
    section: usize,
    deck: &DeckCommands<'_>,
) -> BTreeMap<usize, OwnManifest> {
    let mut stems = BTreeSet::new();
    let mut manifests = BTreeMap::new();
    for (position, node) in blocks.iter().enumerate().rev() {
        if let Some(manifest) = deck.own_manifest(node, section)
            && stems.insert(manifest.stem.clone())
        {
            manifests.insert(position, manifest);
        }
    }
    manifests
}

fn plays_manifests(section: &ChapterSection) -> bool {
    section.is_slide && section.command_step.is_some() && !section.plays_scene
}

/// The YAML that the slides have shown so far.
#[derive(Default)]
struct ShownYaml {
    /// The commands that write the named files which no press has saved yet, by name.
    unsaved: BTreeMap<String, String>,
    /// The latest configuration of a cluster that has no name.
    configuration: Option<String>,
    /// The objects that have been created for the slides' own manifests.
    applied: BTreeMap<ObjectId, ImmutableValues>,
}

impl ShownYaml {
    fn add(&mut self, name: Option<&str>, text: &str) {
        if let Some(name) = name {
            self.unsaved.insert(name.into(), write_file(name, text));
        } else if CONFIGURATION_GROUPS.iter().any(|group| text.contains(group)) {
            self.configuration = Some(text.into());
        }
    }

    /// Returns the press for a command of a block, which first saves the files above it.
    fn command_press<'a>(
        &mut self,
        command: &str,
        block: &CommandBlock,
        source: &'a TextNode,
    ) -> Press<'a> {
        let words = command.split([' ', '=']);
        if let Some(name) = words.skip_while(|word| *word != "--config").nth(1)
            && let Some(text) = self.configuration.take()
        {
            self.add(Some(name), &text);
        }

        let found_file = block.found_files.iter().find(|(_, path)| command.contains(path.as_str()));
        let sentence = match found_file {
            Some((name, path)) => Some(t!("course-scene-found-file", name, path)),
            None => comment_on(command, &block.script),
        };
        let setup = std::mem::take(&mut self.unsaved).into_values().collect();
        Press { source, setup, command: command.into(), sentence }
    }

    /// Returns the press that applies a manifest, after those that create its missing namespaces.
    fn manifest_presses<'a>(
        &mut self,
        manifest: OwnManifest,
        source: &'a TextNode,
    ) -> Vec<Press<'a>> {
        let mut presses = Vec::new();
        for namespace in &manifest.missing_namespaces {
            if self.applied.insert(ObjectId::of_namespace(namespace), Vec::new()).is_none() {
                let command = format!("kubectl create namespace {}", shell_word(namespace));
                presses.push(Press { source, setup: Vec::new(), command, sentence: None });
            }
        }

        // Slides often show several versions of one object.
        let mut must_recreate = false;
        for (id, values) in manifest.objects {
            let earlier = self.applied.insert(id, values.clone());
            must_recreate |= earlier.is_some_and(|earlier| earlier != values);
        }

        let name = format!("{}.yaml", manifest.stem);
        let verb = if must_recreate { "replace --force" } else { "apply" };
        presses.push(Press {
            source,
            setup: vec![write_file(&name, &manifest.text)],
            command: format!("kubectl {verb} -f {}", shell_word(&name)),
            sentence: None,
        });
        presses
    }
}

/// Returns the author's comment on the line above a command, unless that is a disabled command.
fn comment_on(command: &str, script: &str) -> Option<String> {
    let first_line = command.lines().next()?.trim();
    let lines: Vec<&str> = script.lines().map(str::trim).collect();
    let above = lines.windows(2).find(|pair| pair[1] == first_line)?[0];

    let comment = above.strip_prefix("# ")?.trim();
    (!commands::is_command_after_hash(comment)).then(|| comment.into())
}

/// Returns the commands and files of a text, without those that are collapsed, such as a solution.
fn visible_blocks(nodes: &[TextNode]) -> Vec<&TextNode> {
    let mut blocks = Vec::new();
    for node in nodes {
        match node {
            TextNode::Commands(_) | TextNode::Yaml { .. } => blocks.push(node),
            TextNode::Details { .. } | TextNode::Element(TextElement::OtherTab, _) => {}
            _ => blocks.extend(visible_blocks(node.children())),
        }
    }
    blocks
}
