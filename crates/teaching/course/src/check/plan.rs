//! Lists a chapter's commands and manifests in the order of the text, each with its line.

use std::collections::VecDeque;

use i18n::t;
use protocol::{CommandBlock, TextElement, TextNode, YamlToken};

use super::source_lines::SourceLines;
use crate::presses::{self, Exclusion, Press};
use crate::{Chapter, commands};

/// A chapter's steps and its prose.
pub(super) struct Plan {
    pub mode: Mode,
    pub steps: Vec<Step>,
    /// The prose, the comments and the sample output of each section, in lowercase.
    pub sections: Vec<String>,
    /// How many blocks have a kubectl command that no step runs.
    pub unplayed_blocks: u32,
}

/// How a chapter is played.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    /// As by a student who presses each **Run** button.
    Tutorial,
    /// As by a lecturer who goes through each press of a deck.
    Presentation,
}

/// One thing that the text has for the student.
#[derive(Clone)]
pub(super) struct Step {
    pub action: Action,
    /// The line in the chapter's file, from 1.
    pub line: Option<u32>,
    /// The index of the chapter's top-level node that it's in.
    pub node: usize,
    /// The index in [`Plan::sections`].
    pub section: usize,
}

/// What the check does in a step.
#[derive(Clone)]
pub(super) enum Action {
    /// Prepares a block as its **Run** button does.
    BeginBlock(CommandBlock),
    /// Runs the script that saves the files for a press.
    Prepare(String),
    /// Runs a command.
    Run(String),
    /// Reports a command that gets no press. Without an exclusion of its own, its whole block gets none.
    Exclude(String, Option<Exclusion>),
    /// Watches for a command that applies this manifest.
    Expect(String),
    /// Only reports this code.
    Skip(String, SkipReason),
}

/// Why the check doesn't play some code.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SkipReason {
    InSentence,
    NoButton,
    InOtherTab,
    IncompleteManifest,
}

impl SkipReason {
    pub fn message(self) -> &'static str {
        match self {
            SkipReason::InSentence => t!("course-check-in-sentence"),
            SkipReason::NoButton => t!("course-check-no-button"),
            SkipReason::InOtherTab => t!("course-check-other-tab"),
            SkipReason::IncompleteManifest => t!("course-check-incomplete-manifest"),
        }
    }
}

impl Plan {
    /// Returns the commands to run.
    pub fn commands(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match &step.action {
            Action::Run(command) => Some(command.as_str()),
            _ => None,
        })
    }

    /// Returns all commands and manifests.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match &step.action {
            Action::Run(text) | Action::Exclude(text, _) | Action::Expect(text) => {
                Some(text.as_str())
            }
            _ => None,
        })
    }
}

/// Returns the plan of a chapter that was read from `source`.
pub(super) fn plan(chapter: &Chapter, source: &str, mode: Mode) -> Plan {
    let presses = match mode {
        Mode::Tutorial => VecDeque::new(),
        Mode::Presentation => presses::presses(chapter).into_iter().flatten().collect(),
    };
    let mut reader = Reader {
        plan: Plan { mode, steps: Vec::new(), sections: vec![String::new()], unplayed_blocks: 0 },
        lines: SourceLines::new(source),
        presses,
        node: 0,
        is_in_other_tab: false,
    };
    for (index, node) in chapter.nodes.iter().enumerate() {
        reader.node = index;
        reader.read(node);
    }

    // A sentence often names a command that a block then runs.
    let mut plan = reader.plan;
    let played: Vec<String> = plan.commands().map(String::from).collect();
    plan.steps.retain(|step| match &step.action {
        Action::Skip(code, SkipReason::InSentence) => {
            !played.iter().any(|command| command.contains(code))
        }
        _ => true,
    });
    plan
}

struct Reader<'a> {
    plan: Plan,
    lines: SourceLines<'a>,
    /// The presses that have no step yet.
    presses: VecDeque<Press<'a>>,
    /// The index of the current top-level node.
    node: usize,
    is_in_other_tab: bool,
}

impl Reader<'_> {
    fn read(&mut self, node: &TextNode) {
        let was_in_other_tab = self.is_in_other_tab;
        match node {
            TextNode::Heading { .. } => self.plan.sections.push(String::new()),
            TextNode::Element(TextElement::OtherTab, _) => self.is_in_other_tab = true,
            TextNode::Commands(block) => self.read_commands(node, block),
            TextNode::Yaml { tokens, is_manifest, file_name } => {
                self.read_yaml(
                    node,
                    YamlToken::file_text(tokens),
                    *is_manifest,
                    file_name.is_some(),
                );
            }
            TextNode::CodeBlock(code) => {
                let start = self.lines.find_block(code);
                self.skip_kubectl_lines(code, start, "");
                self.add_prose(code);
            }
            TextNode::Code(code) => self.read_inline_code(code),
            TextNode::Text(text) => self.read_text(text),
            _ => {}
        }

        for child in node.children() {
            self.read(child);
        }
        self.is_in_other_tab = was_in_other_tab;
    }

    fn read_commands(&mut self, node: &TextNode, block: &CommandBlock) {
        let start = self.lines.find_block(&block.source);
        if self.is_in_other_tab {
            self.plan.unplayed_blocks += u32::from(block.script.contains("kubectl "));
        } else {
            self.push(Action::BeginBlock(block.clone()), start);
        }

        let lines = command_offsets(block).into_iter().map(|offset| Some(start? + offset));
        let commands = block.commands.iter().cloned().zip(lines);
        if self.is_in_other_tab {
            for (command, line) in commands {
                self.push(Action::Skip(command, SkipReason::InOtherTab), line);
            }
        } else if self.plan.mode == Mode::Tutorial {
            for (command, line) in commands {
                self.push(Action::Run(command), line);
            }
        } else {
            for ((command, line), exclusion) in commands.zip(presses::exclusions(&block.commands)) {
                if exclusion.is_none() && self.has_press(node) {
                    self.push_press(line);
                } else {
                    self.push(Action::Exclude(command, exclusion), line);
                }
            }
        }
        self.skip_kubectl_lines(&block.source, start, &block.script);

        for (_, comment) in block.script.lines().filter_map(|line| line.split_once("# ")) {
            self.add_prose(comment);
        }
        self.add_prose(&block.output);
    }

    /// Lists the kubectl commands in a block's `code` that aren't in the `script` that its button runs.
    fn skip_kubectl_lines(&mut self, code: &str, start: Option<u32>, script: &str) {
        let step_count = self.plan.steps.len();
        for (offset, line) in (0..).zip(code.lines()) {
            let command = without_prompt(line);
            if command.starts_with("kubectl ")
                && !script.lines().any(|played| played.trim() == command)
            {
                let action = Action::Skip(command.into(), SkipReason::NoButton);
                self.push(action, start.map(|start| start + offset));
            }
        }
        self.plan.unplayed_blocks += u32::from(self.plan.steps.len() > step_count);
    }

    fn read_yaml(&mut self, node: &TextNode, text: String, is_manifest: bool, is_saved: bool) {
        let line = self.lines.find_block(&text);
        if self.is_in_other_tab {
            return;
        }

        let has_key = |key: &str| text.lines().any(|line| line.starts_with(key));
        if self.has_press(node) {
            while self.has_press(node) {
                self.push_press(line);
            }
        } else if is_manifest {
            self.push(Action::Expect(text), line);
        } else if !is_saved && has_key("kind:") && has_key("metadata:") {
            self.push(Action::Skip(text, SkipReason::IncompleteManifest), line);
        }
    }

    fn read_inline_code(&mut self, code: &str) {
        self.add_prose(code);
        if !code.contains(char::is_whitespace) || !commands::is_command(code) {
            return;
        }

        let line = self.lines.find_inline(code);
        if changes_cluster(code) {
            self.push(Action::Skip(code.into(), SkipReason::InSentence), line);
        }
    }

    /// Reads plain text. Code that its author didn't mark as code ends up here.
    fn read_text(&mut self, text: &str) {
        self.add_prose(text);

        let command = without_prompt(text);
        if command.starts_with("kubectl ") && changes_cluster(command) {
            let line = self.lines.find_paragraph(text);
            self.push(Action::Skip(command.into(), SkipReason::NoButton), line);
        }
    }

    fn add_prose(&mut self, text: &str) {
        if let Some(section) = self.plan.sections.last_mut() {
            section.extend([text.to_lowercase().as_str(), " "]);
        }
    }

    /// Returns whether the next press comes from this node.
    fn has_press(&self, node: &TextNode) -> bool {
        self.presses.front().is_some_and(|press| std::ptr::eq(press.source, node))
    }

    /// Adds the steps of the next press.
    fn push_press(&mut self, line: Option<u32>) {
        let Some(press) = self.presses.pop_front() else { return };
        if !press.setup.is_empty() {
            self.push(Action::Prepare(press.setup.join("\n")), line);
        }
        self.push(Action::Run(press.command), line);
    }

    fn push(&mut self, action: Action, line: Option<u32>) {
        let section = self.plan.sections.len() - 1;
        self.plan.steps.push(Step { action, line, node: self.node, section });
    }
}

/// Returns how many lines below the start of its block each command starts.
fn command_offsets(block: &CommandBlock) -> Vec<u32> {
    let lines: Vec<&str> = block.source.lines().map(without_prompt).collect();
    let mut offsets = Vec::new();
    let mut next = 0;

    for command in commands::split(&block.script) {
        let first = command.lines().next().unwrap_or_default().trim();
        let rest = lines.get(next..).unwrap_or_default();

        // A root prompt reads like a comment, and `cat > FILE` has gained a here-document.
        let exact = rest.iter().position(|line| *line == first);
        let similar = || {
            let is_similar = |line: &&str| line.ends_with(first) || first.starts_with(line);
            rest.iter().position(|line| !line.is_empty() && is_similar(line))
        };

        let offset = next + exact.or_else(similar).unwrap_or(0);
        offsets.push(offset as u32);
        next = offset + 1;
    }
    offsets
}

fn without_prompt(line: &str) -> &str {
    commands::strip_prompt(line).unwrap_or(line).trim()
}

/// Returns whether code is a whole kubectl or Helm command that may change something. `kubectl apply -f`
/// and `kubectl create deployment` only name a command.
fn changes_cluster(code: &str) -> bool {
    let command = commands::invocations(code).into_iter().next().unwrap_or_default();
    let has_file = ["filename", "kustomize"].iter().any(|flag| command.flag(flag).is_some());
    let has_target = command.operands.len() > 1
        || !command.operands.is_empty() && !command.flags.is_empty()
        || has_file;
    command.is_api_client() && !command.is_read_only() && has_target
}
