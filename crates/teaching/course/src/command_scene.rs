//! Writes the commands on a chapter's slides as one live scene, with a step for each slide and a stage
//! for each command. The scene itself chooses the diagrams, and keeps what the lecturer types.

mod files;
mod manifests;

use api::Json;
use base::words::{excerpt, shell_quote};
use base::{BTreeMap, BTreeSet};
use cluster::Invocation;
use i18n::t;
use protocol::{ChapterSection, CommandBlock, TextElement, TextNode, YamlToken, shell_word};

use crate::Chapter;
use crate::check::command_kind::{NETWORK_CLIENTS, has_word, is_dispensable, needs_cloud};
use crate::commands::{self, Interaction};
use crate::files::{FileIndex, Files, ancestors, is_among};
use crate::here_document::write_file;
use files::{below, copy_files, needed_files};
pub(crate) use manifests::DeckCommands;
use manifests::OwnManifest;

/// The fields of a scenario file that describe its cluster.
const CLUSTER_FIELDS: &str =
    "apiVersion cluster seed opens timeline manifests files images outside";
/// Programs that work with the cluster or its images.
const CLUSTER_TOOLS: &str =
    "kubectl helm kustomize kubens minikube kind k3d docker podman crictl etcdctl ssh watch";
/// Programs whose effect a later slide may need.
const PREPARATIONS: &str = "cd mkdir cp mv sed export alias source openssl tee";
/// The API groups of the files that configure a new cluster.
const CONFIGURATION_GROUPS: [&str; 2] = ["kind.x-k8s.io/", "k3d.io/"];
/// The longest sentence of a stage.
const SENTENCE_CHARS_MAX: usize = 160;
/// The most words of a command that name its step, and the length of the longest.
const NAME_WORDS_MAX: usize = 3;
const NAME_WORD_BYTES_MAX: usize = 12;

/// The scene that runs a chapter's commands.
pub struct CommandScene {
    /// The scene file.
    pub text: String,
    /// The unread files that the commands need. Download them and ask again.
    pub wanted: Vec<String>,
}

/// Returns the scene of a chapter's commands. `scenario` is the file of the cluster to run them on.
///
/// The first step runs nothing. It keeps what the lecturer types before the first slide with a command.
pub fn command_scene(chapter: &Chapter, files: &dyn Files, scenario: &str) -> CommandScene {
    let mut file = crate::front_matter::parse_yaml(scenario).unwrap_or_else(Json::object);
    // The reader's run may have begun as a lesson, of which only the cluster matters.
    file.fields_mut().retain(|(key, _)| is_among(key, CLUSTER_FIELDS));
    file.set("kind", "Scenario");
    file.entry("metadata").set("name", "slides");
    let mut slides = slides(chapter);

    let index = FileIndex::new(files);
    let needed = needed_files(&mut slides, &chapter.folder, &index);
    // A scene's files are in its home directory, which stands for the innermost folder that has them all.
    let mut folders = std::iter::once(chapter.folder.as_str()).chain(ancestors(&chapter.folder));
    let home = folders.find(|folder| needed.iter().all(|path| below(folder, path).is_some()));
    let home = home.unwrap_or_default();
    let copied = copy_files(&needed, home, &index, &mut file);

    let mut setup = Vec::new();
    if let Some(folder) = below(home, &chapter.folder).filter(|folder| !folder.is_empty()) {
        setup.push(format!("mkdir -p {0} && cd {0}", shell_quote(folder)));
    }
    if let Some(first) = slides.iter_mut().flatten().next() {
        setup.append(&mut first.setup);
        first.setup = setup;
    }

    let start = Json::from_iter([Json::object()]);
    let mut steps = vec![step(t!("course-scene-start"), t!("course-scene-start-text"), start)];
    for stages in &slides {
        let list = stages.iter().map(|stage| stage.to_json(&copied)).collect();
        steps.push(step(&step_name(stages), t!("course-scene-commands-text"), list));
    }
    file.entry("scene").set("live", true);
    file.entry("scene").set("steps", steps);
    file.entry("metadata").set("title", chapter.title.as_str());
    CommandScene { text: manifest::to_yaml(&file), wanted: index.wanted() }
}

fn step(name: &str, text: &str, stages: Json) -> Json {
    let mut step = Json::object();
    step.set("name", name);
    step.set("text", text);
    step.set("stages", stages);
    step
}

/// Names a step after the start of its first command, such as `kubectl get pods`.
///
/// The slide's heading isn't used, because a link to the scene has none of the slides' text.
fn step_name(stages: &[Stage<'_>]) -> String {
    let words = stages.first().map(|stage| commands::words(&stage.command)).unwrap_or_default();
    let is_plain = |word: &&str| {
        word.len() <= NAME_WORD_BYTES_MAX
            && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };

    let words: Vec<&str> = words.into_iter().take_while(is_plain).take(NAME_WORDS_MAX).collect();
    if words.is_empty() { t!("course-scene-commands").into() } else { words.join(" ") }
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

/// One press.
#[derive(Default)]
struct Stage<'a> {
    /// The commands that save the files shown since the last stage.
    setup: Vec<String>,
    command: String,
    /// What the room reads in place of the diagram's summary.
    sentence: Option<String>,
    /// The course's files that the command names, by themselves or by their folder.
    files: Vec<&'a str>,
}

impl Stage<'_> {
    fn to_json(&self, copied: &[&str]) -> Json {
        let mut stage = Json::object();
        let left_out = self.files.iter().copied().find(|path| !copied.contains(path));
        let warning = left_out.map(|path| t!("course-scene-file-left-out", path));
        if let Some(sentence) = warning.as_ref().or(self.sentence.as_ref()) {
            stage.set("text", excerpt(&scenario::plain_sentence(sentence), SENTENCE_CHARS_MAX));
        }

        let mut run = Vec::new();
        if !self.setup.is_empty() {
            run.push(Json::from(self.setup.join("\n")));
        }
        run.push(Json::from(self.command.as_str()));
        stage.set("run", run);
        stage.set("output", true);

        // A fixed duration leaves the command running, for the later ones that use its port.
        if commands::interaction(&self.command) == Some(Interaction::Tunnel) {
            stage.set("duration", "3s");
        }
        stage
    }
}

/// Returns the stages of each slide that has a step.
fn slides<'a>(chapter: &Chapter) -> Vec<Vec<Stage<'a>>> {
    let deck = DeckCommands::read(&chapter.nodes, &chapter.sections);
    let mut shown = ShownYaml::default();
    let mut slides = Vec::new();

    for (index, section) in chapter.sections.iter().enumerate() {
        let blocks = visible_blocks(&chapter.nodes[section.text.clone()]);
        let mut manifests = BTreeMap::new();
        if plays_manifests(section) {
            manifests = final_manifests(&blocks, index, &deck);
        }

        let mut stages = Vec::new();
        for (position, node) in blocks.into_iter().enumerate() {
            if let Some(manifest) = manifests.remove(&position) {
                stages.extend(shown.manifest_stages(manifest));
            }

            match node {
                TextNode::Yaml { tokens, file_name, .. } => {
                    shown.add(file_name.as_deref(), &YamlToken::file_text(tokens));
                }
                TextNode::Commands(block) if section.command_step.is_some() => {
                    stages.extend(unattended(&block.commands).map(|it| shown.stage(it, block)));
                }
                _ => {}
            }
        }
        if section.command_step.is_some() {
            slides.push(stages);
        }
    }
    slides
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
    /// The commands that write the named files which no stage has saved yet, by name.
    unsaved: BTreeMap<String, String>,
    /// The latest configuration of a cluster that has no name.
    configuration: Option<String>,
    /// The stems of the objects that have been created for the slides' own manifests.
    applied: BTreeSet<String>,
}

impl ShownYaml {
    fn add(&mut self, name: Option<&str>, text: &str) {
        if let Some(name) = name {
            self.unsaved.insert(name.into(), write_file(name, text));
        } else if CONFIGURATION_GROUPS.iter().any(|group| text.contains(group)) {
            self.configuration = Some(text.into());
        }
    }

    /// Returns the stage for a command of a block, which first saves the files above it.
    fn stage<'a>(&mut self, command: &str, block: &CommandBlock) -> Stage<'a> {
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
        Stage { setup, command: command.into(), sentence, files: Vec::new() }
    }

    /// Returns the stage that applies a manifest, after one that creates its namespace if need be.
    fn manifest_stages<'a>(&mut self, manifest: OwnManifest) -> Vec<Stage<'a>> {
        let mut stages = Vec::new();
        if let Some(namespace) = &manifest.missing_namespace
            && self.applied.insert(format!("namespace-{namespace}"))
        {
            let command = format!("kubectl create namespace {}", shell_word(namespace));
            stages.push(Stage { command, ..Stage::default() });
        }

        // Slides often show several versions of one Pod.
        let name = format!("{}.yaml", manifest.stem);
        let is_repeated = !self.applied.insert(manifest.stem);
        let verb = if is_repeated && manifest.is_immutable { "replace --force" } else { "apply" };
        stages.push(Stage {
            setup: vec![write_file(&name, &manifest.text)],
            command: format!("kubectl {verb} -f {}", shell_word(&name)),
            ..Stage::default()
        });
        stages
    }
}

/// Returns the author's comment on the line above a command, unless that is a disabled command.
fn comment_on(command: &str, script: &str) -> Option<String> {
    let first_line = command.lines().next()?.trim();
    let lines: Vec<&str> = script.lines().map(str::trim).collect();
    let above = lines.windows(2).find(|pair| pair[1] == first_line)?[0];

    let comment = above.strip_prefix("# ")?.trim();
    (!commands::is_command(comment)).then(|| comment.into())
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

/// Returns the commands of a block that need no person. Those after a shell are meant for that shell.
fn unattended(block: &[String]) -> impl Iterator<Item = &str> {
    let outside = block.iter().map(String::as_str).take_while(|it| !commands::opens_shell(it));
    let has_clone = block.iter().any(|command| command.starts_with("git clone"));
    outside.filter(move |command| {
        let interaction = commands::interaction(command);
        let needs_person =
            matches!(interaction, Some(Interaction::Placeholder | Interaction::Editor));
        let enters_clone = has_clone && command.starts_with("cd ");
        !(needs_person || enters_clone || is_installation(command))
    })
}

/// Returns whether a command sets up a computer, or needs a cloud account.
fn is_installation(command: &str) -> bool {
    let words = commands::words(command);
    match words[..] {
        ["kubectl" | "k", ..] => false,
        ["git", "clone", ..] => true,
        _ => is_dispensable(&words) || needs_cloud(command),
    }
}

/// Returns whether a command uses the cluster, or prepares a variable or a file for one that does.
fn concerns_cluster(command: &str) -> bool {
    let words = commands::words(command);
    let is_concerned = |call: &Invocation| {
        let lists = [CLUSTER_TOOLS, NETWORK_CLIENTS, PREPARATIONS];
        lists.iter().any(|list| is_among(&call.program, list))
    };

    let is_assignment = words.is_empty();
    is_assignment
        || command.starts_with("./")
        || command.contains("<<")
        || has_word(&words, "> >>")
        || Invocation::all_in(command).iter().any(is_concerned)
}
